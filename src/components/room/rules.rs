//! The rules of the room's protocol: above the cards, or in a spare cell among them. Those of flooding have switches.

use std::rc::Rc;

use yew::prelude::*;

use super::read_the_code::read_the_code;
use crate::base::sort;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::handlers::{state_setter, target_value, use_select_synced_to};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, RoomAction};
use crate::page::room::switches::{Rule, Switch, Switches};
use crate::page::room_view::RoomView;
use crate::protocol::guide::{Entry, entries};

/// The TTLs to choose from, besides the room's own.
const TTLS: [u8; 9] = [1, 2, 3, 4, 5, 6, 8, 12, 20];

#[derive(PartialEq, Properties)]
pub(crate) struct BelowRulesProps {
    pub dispatch: Callback<Action>,
    pub room: Rc<RoomView>,
    pub children: Html,
}

/// Its children, below the rules if those are shown.
#[component]
pub(crate) fn BelowRules(props: &BelowRulesProps) -> Html {
    let BelowRulesProps {
        dispatch,
        room,
        children,
    } = props;
    let Some(entry) = room.rules.filter(|_| room.shows_rules) else {
        return children.clone();
    };
    html! {
        <div class="beside-picture">
            <div class="all-rules">
                <Rules {dispatch} {room} {entry} />
                // A room that floods over a failure detector has the rules of both.
                if !entry.about.floods { { for switched_rules(dispatch, room) } }
            </div>
            { children.clone() }
        </div>
    }
}

/// The rules that have switches, if the room has any.
pub(super) fn switched_rules(dispatch: &Callback<Action>, room: &Rc<RoomView>) -> Option<Html> {
    room.switches.as_ref()?;
    let entry = entries().find(|entry| entry.about.floods)?;
    Some(html! { <Rules {dispatch} {room} {entry} /> })
}

#[derive(PartialEq, Properties)]
struct RulesProps {
    dispatch: Callback<Action>,
    room: Rc<RoomView>,
    entry: Entry,
}

/// The panel of one protocol. The rule that has just acted is lit.
#[component]
fn Rules(props: &RulesProps) -> Html {
    let RulesProps {
        dispatch,
        room,
        entry,
    } = props;
    let is_first = room.shows_rules && room.rules == Some(*entry);
    let title = if !room.shows_rules {
        "Every node follows these rules".to_owned()
    } else {
        format!(
            "{}: the rules",
            if is_first {
                room.rules_title
            } else {
                entry.guide.title
            }
        )
    };
    let switches = room.switches.as_ref().filter(|_| entry.about.floods);

    html! {
        <section class={classes!("rules", switches.map(|_| "switched"))} aria-label={title.clone()}>
            <header>
                <h2>{ title }</h2>
                if switches.is_none() { { read_the_code(dispatch, entry) } }
                if is_first {
                    { button(dispatch, "inline hide-rules", "Hide", Action::Room(RoomAction::ShowRules(false))) }
                }
            </header>
            if let Some(switches) = switches {
                <SwitchList {dispatch} {switches} entry={*entry} />
            } else {
                <ol>{ for (1..).zip(&room.rule_texts).map(|(number, text)| plain_rule(room, number, text)) }</ol>
            }
            if let Some(task) = room.done_task.filter(|_| is_first) {
                <p class="done-task">{ "You tried: " }<strong>{ task }</strong></p>
            }
        </section>
    }
}

fn plain_rule(room: &RoomView, number: u8, text: &'static str) -> Html {
    let exchange = room.exchange.as_deref();
    let is_lit = room.lit_rules.contains(&number)
        || exchange.is_some_and(|exchange| exchange.lit_rules.contains(&number));
    let is_applied = exchange.is_some_and(|exchange| exchange.applied_rules.contains(&number));
    html! {
        <li class={is_applied.then_some("applied")} aria-current={is_lit.then_some("step")}>
            <span class="rule-number">{ number }</span>
            { text }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct SwitchListProps {
    dispatch: Callback<Action>,
    switches: Rc<Switches>,
    entry: Entry,
}

/// The numbered rules, or in their place the others: a cell has no space for both.
#[component]
fn SwitchList(props: &SwitchListProps) -> Html {
    let SwitchListProps {
        dispatch,
        switches,
        entry,
    } = props;
    let shows_more = use_state_eq(|| false);
    let is_more = *shows_more;
    let shown = if is_more {
        &switches.more
    } else {
        &switches.numbered
    };
    html! {
        <Toolbar class="switches" label="Rules">
            <ol>{ for shown.iter().map(|switch| switch_row(props, switch)) }</ol>
            <div class="rules-links">
                <button type="button" class="inline" onclick={state_setter(&shows_more).reform(move |_| !is_more)}>
                    { if is_more { "Main rules" } else { "More rules" } }
                </button>
                { read_the_code(dispatch, entry) }
            </div>
        </Toolbar>
    }
}

fn switch_row(props: &SwitchListProps, switch: &Switch) -> Html {
    let SwitchListProps {
        dispatch,
        switches,
        entry,
    } = props;
    let rule = switch.rule;
    let index = Rule::NUMBERED.iter().position(|it| *it == rule);
    let id = format!("rule-{}", rule as usize);
    let words = match rule {
        Rule::Ttl if switch.is_on => "Stop a message after".to_owned(),
        Rule::Peers if switch.is_on => format!("{}, up to {}.", rule.label(), switches.peer_limit),
        _ => format!("{}.", rule.label()),
    };
    html! {
        <li key={key_of(rule as usize)} aria-current={switch.is_lit.then_some("step")}>
            if let Some(index) = index { <span class="rule-number">{ index + 1 }</span> }
            <button
                type="button"
                role="switch"
                id={id.clone()}
                aria-label={rule.label()}
                aria-checked={switch.is_on.to_string()}
                title={switch.command.clone()}
                onclick={send_on_click(dispatch, Action::Command(switch.command.clone()))}
            />
            <span class="rule-words">
                <label for={id} title={index.map(|index| entry.guide.rules[index])}>{ words }</label>
                if rule == Rule::Ttl && switch.is_on { <TtlField {dispatch} ttl={switches.ttl} /> }
            </span>
            if let Some(field) = rule.field() { <code translate="no">{ field }</code> }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct TtlFieldProps {
    dispatch: Callback<Action>,
    ttl: u8,
}

/// The end of the TTL's rule, with its number to choose.
#[component]
fn TtlField(props: &TtlFieldProps) -> Html {
    let select = use_select_synced_to(props.ttl.to_string(), true);
    let mut ttls = Vec::from_iter(TTLS.into_iter().chain([props.ttl]));
    sort::sort(&mut ttls);
    ttls.dedup();
    let option = |ttl: u8| {
        html! {
            <option key={key_of(usize::from(ttl))} value={ttl.to_string()} selected={ttl == props.ttl}>{ ttl }</option>
        }
    };
    let onchange = props
        .dispatch
        .reform(|event: Event| Action::Command(format!("set ttl {}", target_value(&event))));
    html! {
        <>
            { " " }
            <select ref={select} aria-label="TTL" {onchange}>{ for ttls.into_iter().map(option) }</select>
            { if props.ttl == 1 { " hop." } else { " hops." } }
        </>
    }
}
