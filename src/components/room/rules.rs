//! The rules of the room's protocol, beside the picture.

use std::rc::Rc;

use yew::prelude::*;

use super::read_the_code::read_the_code;
use crate::components::widgets::controls::button;
use crate::page::action::{Action, RoomAction};
use crate::page::room_view::RoomView;

#[derive(PartialEq, Properties)]
pub(crate) struct BelowRulesProps {
    pub dispatch: Callback<Action>,
    pub room: Rc<RoomView>,
    pub children: Html,
}

/// Its children, below the rules if those are shown. The rule that the exchange has just applied is lit.
#[component]
pub(crate) fn BelowRules(props: &BelowRulesProps) -> Html {
    let room = &props.room;
    let Some(entry) = room.rules.filter(|_| room.shows_rules) else {
        return props.children.clone();
    };
    let exchange = room.exchange.as_deref();
    let rules = (1..).zip(&room.rule_texts).map(|(number, rule)| {
        let is_lit = room.lit_rules.contains(&number)
            || exchange.is_some_and(|exchange| exchange.lit_rules.contains(&number));
        let is_applied = exchange.is_some_and(|exchange| exchange.applied_rules.contains(&number));
        html! {
            <li class={is_applied.then_some("applied")} aria-current={is_lit.then_some("step")}>
                <span class="rule-number">{ number }</span>
                { *rule }
            </li>
        }
    });
    html! {
        <div class="beside-picture">
            <section class="rules" aria-labelledby="rules-title">
                <header>
                    <h2 id="rules-title">{ format!("{}: the rules", room.rules_title) }</h2>
                    { read_the_code(&props.dispatch, &entry) }
                    { button(&props.dispatch, "inline hide-rules", "Hide", Action::Room(RoomAction::ShowRules(false))) }
                </header>
                <ol>{ for rules }</ol>
                if let Some(task) = room.done_task {
                    <p class="done-task">{ "You tried: " }<strong>{ task }</strong></p>
                }
            </section>
            { props.children.clone() }
        </div>
    }
}
