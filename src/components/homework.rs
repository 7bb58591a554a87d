//! The student's side of a homework: the name, the puzzles, and the file to hand in.

use yew::prelude::*;

use super::widgets::storage_expiry::storage_expiry;
use crate::base::english::whole;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::target_value;
use crate::components::widgets::lucide::{self, icon};
use crate::page::action::{Action, SelectAction};
use crate::page::homework::action::HomeworkAction;
use crate::teaching::homework::Homework;
use crate::teaching::homework::hand_in::HandIn;

pub(super) use setting::SetHomework;

pub(crate) mod marking;
mod setting;

const NAME_FIELD: &str = "student-name";

#[derive(PartialEq, Properties)]
pub(crate) struct HomeworkPageProps {
    pub dispatch: Callback<Action>,
    pub homework: Homework,
    pub typed_name: String,
    /// The student's wins, or what is wrong with the name.
    pub hand_in: Result<HandIn, String>,
    /// The wins of all names on this device.
    pub on_device: Vec<HandIn>,
    /// Why wins may be lost.
    pub warning: Option<&'static str>,
}

/// The page.
#[component]
pub(crate) fn HomeworkPage(props: &HomeworkPageProps) -> Html {
    let dispatch = &props.dispatch;
    let homework = &props.homework;
    let hand_in = props.hand_in.as_ref().ok();
    let solved_count = hand_in.map_or(0, |hand_in| hand_in.moves.len());

    let puzzles = homework.puzzles.iter().enumerate().map(|(index, room)| {
        let is_solved =
            hand_in.is_some_and(|hand_in| hand_in.moves.contains_key(room.puzzle().slug));
        let action = match hand_in {
            Some(_) => Action::Homework(HomeworkAction::Play(index)),
            None => Action::Select(SelectAction::Focus(NAME_FIELD)),
        };
        html! {
            <li>
                <button type="button" onclick={send_on_click(dispatch, action)}>
                    <strong>{ room.puzzle().title() }</strong>
                    if is_solved {
                        <span class="solved">{ icon(lucide::CHECK) }{ "solved" }</span>
                    } else {
                        <span>{ if hand_in.is_some() { "Play" } else { "Name first" } }</span>
                    }
                </button>
            </li>
        }
    });

    let oninput = dispatch
        .reform(|event: InputEvent| Action::Homework(HomeworkAction::Name(target_value(&event))));
    let on_download = send_on_click(dispatch, Action::Homework(HomeworkAction::HandIn));

    let is_other = |other: &&HandIn| hand_in.is_none_or(|it| it.student.key != other.student.key);
    let others = props.on_device.iter().filter(is_other).map(|other| {
        let name = &other.student.name;
        let action = Action::Homework(HomeworkAction::Name(name.clone()));
        html! {
            <button type="button" onclick={send_on_click(dispatch, action)}>
                <span translate="no">{ name }</span>
                { format!(" ({} solved)", other.moves.len()) }
            </button>
        }
    });
    let others: Vec<Html> = others.collect();
    let has_others = !others.is_empty();
    let expiry = storage_expiry("wins").filter(|_| solved_count > 0 && props.warning.is_none());

    html! {
        <>
            <div class="place-top"><h2>{ homework.title() }</h2></div>
            <label for={NAME_FIELD}>{ "Your name or number" }</label>
            <input
                id={NAME_FIELD}
                type="text"
                autocomplete="name"
                spellcheck="false"
                value={props.typed_name.clone()}
                {oninput}
            />
            if let Some(why) = props.hand_in.as_ref().err().filter(|_| !props.typed_name.trim().is_empty()) {
                <p class="trouble" role="alert">{ whole(why) }</p>
            }
            <p>
                { "Your rooms and your wins belong to this name, so check its spelling first. " }
                { "Nothing leaves your device until you hand in the file." }
            </p>
            if has_others { <p class="homework-names">{ "Wins on this device:" }{ for others }</p> }
            if let Some(warning) = props.warning { <p class="trouble">{ warning }</p> }
            <ul class="homework-puzzles">{ for puzzles }</ul>
            if hand_in.is_some() && solved_count == 0 && has_others {
                <p>
                    { "This name has no wins. If you have played under another spelling, press it above before you download." }
                </p>
            }
            if let Some(expiry) = expiry {
                <p>{ expiry }{ "Download your file before then." }</p>
            }
            <div class="homework-total">
                <p>{ format!("{solved_count} of {} solved", homework.puzzles.len()) }</p>
                <button type="button" class="primary" disabled={hand_in.is_none()} onclick={on_download}>
                    { "Download to hand in" }
                </button>
            </div>
        </>
    }
}

/// The toolbar above a puzzle of a homework.
pub(crate) fn homework_toolbar(
    dispatch: &Callback<Action>,
    homework: &Homework,
    part: usize,
    student: &str,
) -> Html {
    html! {
        <section class="room-tools" aria-label="The homework">
            <button
                type="button"
                class="quiet"
                onclick={send_on_click(dispatch, Action::Homework(HomeworkAction::List))}
            >
                { icon(lucide::CHEVRON_LEFT) }
                { "Homework" }
            </button>
            { format!("Puzzle {} of {}: {}", part + 1, homework.puzzles.len(), homework.puzzles[part].puzzle().title()) }
            <span class="note student">{ "Playing as " }<b translate="no">{ student.to_owned() }</b></span>
        </section>
    }
}
