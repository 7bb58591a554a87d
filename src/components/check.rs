//! The place Check: a configuration and its circumstances beside the answer, which follows every change.

use yew::prelude::*;

use super::widgets::controls::small;
use super::widgets::dialogs::Window;
use crate::base::time::Span;
use crate::check::safety::{Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::experiments::job::Job;
use crate::page::action::Action;

mod answer;
mod copy;
mod examples;
mod figures;
mod question;
mod reading;

use copy::CopyButton;

/// The page's data.
#[derive(Debug, Default)]
pub struct SafetyWindow {
    /// The question.
    pub question: Question,
    /// The address of a link to it.
    pub address: String,
    /// What was read from it.
    pub read: Option<Configuration>,
    /// The error: a sentence without a full stop.
    pub trouble: Option<String>,
    /// The check, with its results so far.
    pub job: Option<Job<SafetyCheck>>,
}

/// The page. `within` is the time in which a crash has to be noticed, and `copied` the result of the last copying.
pub(crate) fn check_page(
    dispatch: &Callback<Action>,
    window: &SafetyWindow,
    within: Option<Span>,
    copied: Option<Result<(), ()>>,
) -> Html {
    let question = &window.question;
    let is_blank = question.text.trim().is_empty() && question.system.is_none();
    let report = window.job.as_ref().map(|job| (job, job.work.report()));
    let rows = window.read.as_ref().map(reading::rows).unwrap_or_default();
    let system = window.read.as_ref().map(|read| read.system.name);
    html! {
        <div class="check">
            <h2 class="unseen">{ "Is my setting safe?" }</h2>
            <question::Form {dispatch} question={question.clone()} {within} {system} marks={reading::marks(&rows)} />
            <section class="check-answer" aria-label="Answer">
                if is_blank {
                    { examples::invitation(dispatch) }
                } else {
                    { answer::answer(dispatch, window, report.as_ref(), within, copied) }
                    if let Some(read) = &window.read { { reading::table(read, &rows) } }
                    { small("note", "The answer holds for the model, not for your load, addresses, ports, other versions, or failures \
                        other than crashes, pauses, splits and lost messages.") }
                }
            </section>
        </div>
    }
}

/// The Share dialog of this place.
pub(crate) fn share_check(
    dispatch: &Callback<Action>,
    window: &SafetyWindow,
    copied: Option<Result<(), ()>>,
) -> Html {
    html! {
        <Window {dispatch} title="Share">
            if window.job.is_some() {
                { small("note", "The link has the system, the circumstances and the values of the gossip settings. \
                    It has no text of your configuration.") }
                <div class="share-link">
                    <textarea
                        id="share-link"
                        aria-label="Link"
                        readonly=true
                        rows="3"
                        spellcheck="false"
                        value={window.address.clone()}
                    />
                    <CopyButton {dispatch} class="primary" label="Copy link" text={window.address.clone()} {copied} />
                </div>
            } else {
                <p>{ "There is no answer to share yet. Paste a configuration, or choose a system." }</p>
            }
        </Window>
    }
}
