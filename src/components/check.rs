//! The Check page: a configuration and its circumstances beside the answer, which follows every change.

use yew::prelude::*;

use super::widgets::controls::paragraph;
use super::widgets::dialogs::ModalDialog;
use crate::base::time::Span;
use crate::components::widgets::copy::CopyButton;
use crate::page::action::Action;
use crate::page::check::state::CheckPageState;

mod answer;
mod examples;
mod figures;
mod question;
mod reading;

/// The page. `detection_goal` is the time in which a crash has to be noticed, and `copy_result` tells whether the last copying worked.
pub(crate) fn check_page(
    dispatch: &Callback<Action>,
    state: &CheckPageState,
    detection_goal: Option<Span>,
    copy_result: Option<Result<(), ()>>,
) -> Html {
    let question = &state.question;
    let is_blank = question.text.trim().is_empty() && question.system.is_none();
    let job_and_answer = state.job.as_ref().map(|job| (job, job.work.report()));
    let mentions = state
        .read
        .as_ref()
        .map(reading::mentions)
        .unwrap_or_default();
    let system_name = state
        .read
        .as_ref()
        .map(|configuration| configuration.system.name);
    let asks_rejoin = state
        .read
        .as_ref()
        .is_some_and(|it| it.system.asked_rejoin().is_some());
    html! {
        <div class="check">
            <h2 class="unseen">{ "Is my setting safe?" }</h2>
            <question::QuestionForm
                {dispatch}
                question={question.clone()}
                {detection_goal}
                detected_system={system_name}
                {asks_rejoin}
                marks={reading::marks(&mentions)}
            />
            <section class="check-answer" aria-label="Answer">
                <span id="check-answer" tabindex="-1" />
                if is_blank {
                    { examples::empty_state(dispatch) }
                } else {
                    { answer::answer_panel(dispatch, state, job_and_answer.as_ref(), detection_goal, copy_result) }
                    if let Some(configuration) = &state.read { { reading::mentions_table(configuration, &mentions) } }
                }
            </section>
        </div>
    }
}

/// The Share dialog of this page.
pub(crate) fn share_check_dialog(
    dispatch: &Callback<Action>,
    state: &CheckPageState,
    copy_result: Option<Result<(), ()>>,
) -> Html {
    html! {
        <ModalDialog {dispatch} title="Share">
            if state.job.is_some() {
                { paragraph("note", "The link has the system, the circumstances and the values of the gossip settings. \
                    It has no text of your configuration.") }
                <div class="share-link">
                    <textarea
                        id="share-link"
                        aria-label="Link"
                        readonly=true
                        rows="3"
                        spellcheck="false"
                        value={state.address.clone()}
                    />
                    <CopyButton
                        {dispatch}
                        class="primary"
                        label="Copy link"
                        text={state.address.clone()}
                        {copy_result}
                    />
                </div>
            } else {
                <p>{ "There is no answer to share yet. Paste a configuration, or choose a system." }</p>
            }
        </ModalDialog>
    }
}
