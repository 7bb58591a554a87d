//! The rules of the room's protocol, under the picture. They hold its numbers, and those of flooding have switches.

use std::rc::Rc;

use yew::prelude::*;

use super::rules::read_the_code::read_the_code;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::{
    store_on_click, target_selected_index, use_select_synced_to,
};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::size::{use_size, use_style_flag};
use crate::components::widgets::toolbar::Toolbar;
use crate::draw::geometry::Size;
use crate::page::action::Action;
use crate::page::room::view::RoomView;
use crate::page::rules::action::RulesAction;
use crate::page::rules::geometry::rules_fit;
use crate::page::rules::rule_numbers::{OtherOption, RuleNumber, RuleNumbers, RulePiece};
use crate::page::rules::switches::{Rule, Switch, Switches};
use crate::page::rules::view::RulesFold;
use crate::page::what_if::action::WhatIfAction;

pub(crate) mod protocol_dialog;
pub(crate) mod read_the_code;

#[derive(PartialEq, Properties)]
pub(crate) struct WithRulesProps {
    pub dispatch: Callback<Action>,
    pub room: Rc<RoomView>,
    /// The factor by which text is scaled.
    pub text: f64,
    pub children: Html,
}

/// A column with its children and the rules.
#[component]
pub(crate) fn WithRules(
    WithRulesProps {
        dispatch,
        room,
        text,
        children,
    }: &WithRulesProps,
) -> Html {
    let column = use_node_ref();
    let size = use_size(&column);
    // Above the cards, open rules would push those out of sight.
    let is_stacked = use_style_flag(&column, size, "--is-stacked");
    let is_open = match room.rules.fold {
        // A protocol that the visitor has chosen is there to be read, so its rules would rather scroll.
        RulesFold::OpenIfTheyFit => {
            !is_stacked && (room.chosen_protocol.is_some() || fit_under_picture(room, size, *text))
        }
        fold => fold == RulesFold::Open,
    };
    let has_rules = room.rules.fold != RulesFold::Absent
        && (room.rules.entry.is_some() || room.rules.numbers.round.is_some());

    html! {
        <div class="rules-column" ref={column}>
            { children.clone() }
            if has_rules { <Rules {dispatch} {room} {is_open} /> }
        </div>
    }
}

fn fit_under_picture(room: &RoomView, size: Size, text: f64) -> bool {
    if has_switches_in_front(room) {
        return rules_fit(Rule::NUMBERED.map(Rule::label).into_iter(), size, text);
    }
    rules_fit(
        room.rules.texts.iter().copied().chain(["A round every"]),
        size,
        text,
    )
}

fn has_switches_in_front(room: &RoomView) -> bool {
    room.rules.switches.is_some() && room.rules.entry.is_some_and(|entry| entry.about.floods)
}

#[derive(PartialEq, Properties)]
struct RulesProps {
    dispatch: Callback<Action>,
    room: Rc<RoomView>,
    is_open: bool,
}

/// The panel. *More* shows the partner, other options and other rules in place of the numbered ones. The rule that has just acted is lit.
#[component]
fn Rules(
    RulesProps {
        dispatch,
        room,
        is_open,
    }: &RulesProps,
) -> Html {
    let wants_more = use_state_eq(|| false);
    let name = if room.rules.entry.is_some() {
        room.rules.title
    } else {
        "This script"
    };
    let title = format!("{name}: the rules");
    let has_more = room.rules.switches.is_some() || !room.rules.numbers.more.is_empty();
    let shows_more = *wants_more && has_more;
    let in_front = has_switches_in_front(room);
    let rows = |switches: &Switches, shown: &[Switch]| {
        Vec::from_iter(
            shown
                .iter()
                .map(|switch| switch_row(dispatch, room, switches, switch)),
        )
    };

    let rules = match room.rules.switches.as_deref() {
        _ if !is_open => Html::default(),
        Some(switches) if in_front || shows_more => {
            // A room that floods over a failure detector has the rules of both.
            let numbered = if in_front && shows_more {
                &[][..]
            } else {
                &switches.numbered
            };
            let more = if shows_more { &switches.more[..] } else { &[] };
            html! { <ol class="switches">{ for [rows(switches, numbered), rows(switches, more)].concat() }</ol> }
        }
        _ if shows_more => Html::default(),
        _ => html! {
            <>
                <ol>
                    { for (1..).zip(&room.rules.texts).map(|(number, text)| plain_rule(dispatch, room, number, text)) }
                </ol>
                { numbers_line(dispatch, &room.rules.numbers) }
            </>
        },
    };
    let fold = send_on_click(dispatch, Action::Rules(RulesAction::Show(!is_open)));

    html! {
        <section class={classes!("rules", is_open.then_some("open"))} aria-label={title.clone()}>
            <Toolbar label="Rules">
                <header>
                    if room.is_puzzle() {
                        <h2>{ title }</h2>
                    } else {
                        <h2>
                            <button
                                type="button"
                                class="fold-rules"
                                aria-expanded={is_open.to_string()}
                                onclick={fold}
                            >
                                { title }
                            </button>
                        </h2>
                    }
                    if *is_open && has_more {
                        <button type="button" class="inline" onclick={store_on_click(&wants_more, !shows_more)}>
                            { if shows_more { "Back" } else { "More" } }
                        </button>
                    }
                    if let Some(entry) = room.rules.entry.filter(|_| *is_open && !room.is_puzzle()) {
                        { read_the_code(dispatch, &entry, "Code") }
                    }
                </header>
                { rules }
                if *is_open && shows_more { { other_options(dispatch, &room.rules.numbers.more) } }
            </Toolbar>
            if let Some(task) = room.rules.done_task.filter(|_| *is_open) {
                <p class="done-task">{ "You tried: " }<strong>{ task }</strong></p>
            }
        </section>
    }
}

fn plain_rule(
    dispatch: &Callback<Action>,
    room: &RoomView,
    number: u8,
    text: &'static str,
) -> Html {
    let exchange = room.exchange.as_deref();
    let is_lit = room.rules.lit.contains(&number)
        || room.rules.acting.lit.contains(&number)
        || exchange.is_some_and(|exchange| exchange.lit_rules.contains(&number));
    let is_applied = room.rules.acting.busy.contains(&number)
        || exchange.is_some_and(|exchange| exchange.applied_rules.contains(&number));
    let with_numbers = room
        .rules
        .numbers
        .rules
        .iter()
        .find(|(rule, _)| *rule == number);
    let piece = |piece: &RulePiece| match piece {
        RulePiece::Words(words) => html! { { words } },
        RulePiece::Number(number) => html! { <NumberField {dispatch} number={number.clone()} /> },
    };
    html! {
        <li class={is_applied.then_some("applied")} aria-current={is_lit.then_some("step")}>
            <span class="rule-number">{ number }</span>
            <span>if let Some((_, pieces)) = with_numbers { { for pieces.iter().map(piece) } } else { { text } }</span>
        </li>
    }
}

/// The partner, and the options that no rule holds. The tooltip explains each.
fn other_options(dispatch: &Callback<Action>, options: &[OtherOption]) -> Html {
    let row = |option: &OtherOption| {
        let fields = option.fields.iter().map(
            |number| html! { <NumberField {dispatch} number={number.clone()} has_question=false /> },
        );
        html! { <li title={option.is}><span>{ option.label }</span>{ for fields }</li> }
    };
    html! { if !options.is_empty() { <ul class="other-options">{ for options.iter().map(row) }</ul> } }
}

/// The numbers that no rule has in its words.
pub(super) fn numbers_line(dispatch: &Callback<Action>, numbers: &RuleNumbers) -> Html {
    let all = [
        ("A round every ", &numbers.round),
        ("Fanout ", &numbers.fanout),
        ("TTL ", &numbers.ttl),
    ];
    let fields = all.into_iter().filter_map(|(words, number)| {
        let number = number.clone()?;
        Some(html! { <span>{ words }<NumberField {dispatch} {number} /></span> })
    });
    html! { <p class="rule-numbers">{ for fields }</p> }
}

fn switch_row(
    dispatch: &Callback<Action>,
    room: &RoomView,
    switches: &Switches,
    switch: &Switch,
) -> Html {
    let rule = switch.rule;
    let index = Rule::NUMBERED.iter().position(|it| *it == rule);
    let id = format!("rule-{}", rule as usize);
    let label = |words: String| html! { <label for={id.clone()}>{ words }</label> };
    let around = |before: &str, number: &RuleNumber, after: &str| {
        html! { <>{ label(before.to_owned()) }<NumberField {dispatch} number={number.clone()} />{ after }</> }
    };
    let words = match (rule, &room.rules.numbers.round, &room.rules.numbers.ttl) {
        (Rule::Rounds, Some(round), _) if switch.is_on => {
            around("Every ", round, ", tell your peers your book.")
        }
        (Rule::Ttl, _, Some(ttl)) if switch.is_on => around(
            "Stop a message after ",
            ttl,
            if ttl.current == 1 { " hop." } else { " hops." },
        ),
        (Rule::Peers, ..) if switch.is_on => {
            label(format!("{}, up to {}.", rule.label(), switches.peer_limit))
        }
        _ => label(format!("{}.", rule.label())),
    };

    html! {
        <li key={key_of(rule as usize)} aria-current={switch.is_lit.then_some("step")}>
            // An exchange names the rules by their numbers.
            if let Some(index) = index.filter(|_| room.exchange.is_some()) {
                <span class="rule-number">{ index + 1 }</span>
            }
            <button
                type="button"
                role="switch"
                id={id.clone()}
                aria-label={rule.label()}
                aria-checked={switch.is_on.to_string()}
                title={switch.command.to_string()}
                onclick={send_on_click(dispatch, Action::from(switch.command.clone()))}
            />
            <span class="rule-words">{ words }</span>
            if let Some(field) = rule.field() { <code translate="no">{ field }</code> }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct NumberFieldProps {
    dispatch: Callback<Action>,
    number: RuleNumber,
    /// Its label names one question of *What if*, to which the last choice leads.
    #[prop_or(true)]
    has_question: bool,
}

/// A number in a rule, with its values to choose from.
#[component]
fn NumberField(
    NumberFieldProps {
        dispatch,
        number,
        has_question,
    }: &NumberFieldProps,
) -> Html {
    let select = use_select_synced_to(number.current.to_string());
    let options = number.values.iter().map(|it| {
        html! {
            <option key={key_of(it.value)} value={it.value.to_string()} selected={it.value == number.current}>
                { &it.words }
            </option>
        }
    });
    let own = number.values.iter().find(|it| it.value == number.current);
    let values = number.values.clone();
    let label = number.label;
    let dispatch = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        let chosen = values.get(target_selected_index(&event));
        dispatch.emit(
            chosen.map_or(Action::WhatIf(WhatIfAction::AskAbout(label)), |chosen| {
                chosen.action.clone()
            }),
        );
    });
    html! {
        <select class="rule-value" ref={select} aria-label={number.label} {onchange}>
            { for options }
            if let Some(own) = own.filter(|_| *has_question) {
                <option value="what-if">{ format!("Why {}?", own.words) }</option>
            }
        </select>
    }
}
