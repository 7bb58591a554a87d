//! The place Experiments: each experiment with a sentence and a ready example.

use yew::prelude::*;

use crate::components::widgets::controls::button;
use crate::page::action::{Action, Dialog, RunAction, Side, SweepAction, TimeAction, View};

const SWEEP: &str = "loss 0%..80% by 20%, ttl 1..5, seeds 20";
const OTHER_RUN: &str = "loss 30%";

#[derive(PartialEq, Properties)]
pub(crate) struct OverviewProps {
    pub(crate) dispatch: Callback<Action>,
    /// The title of the run in the playground.
    pub(crate) title: AttrValue,
}

#[component]
pub(crate) fn Overview(props: &OverviewProps) -> Html {
    let dispatch = &props.dispatch;
    let open = |class, label: &'static str, dialog| {
        button(dispatch, class, label, Action::Dialog(Some(dialog)))
    };
    let compare = {
        let dispatch = dispatch.clone();
        move |_: MouseEvent| {
            dispatch.emit(Action::View(View::Compare));
            dispatch.emit(Action::Runs(RunAction::Vary(
                Side::Other,
                OTHER_RUN.to_owned(),
            )));
            dispatch.emit(Action::Time(TimeAction::Play));
        }
    };
    let experiment = |title: &'static str,
                      sentence: &'static str,
                      example: &'static str,
                      buttons: Html| {
        html! { <li><h3>{ title }</h3><p>{ sentence }</p><p class="example">{ example }</p><div>{ buttons }</div></li> }
    };
    html! {
        <>
            <div class="place-top">
                <div>
                    <h2>{ "Experiments" }</h2>
                    <p>
                        { format!("The first three experiments use the room in your playground, “{}”.", props.title) }
                    </p>
                </div>
            </div>
            <ul class="experiments">
                { experiment(
                "Sweep settings", "Runs your room with every combination of some settings, each with many seeds, and \
                    shows where it stops working.",
                "How much loss can each TTL from 1 to 5 take?",
                html! { <>
                    { button(dispatch, "primary", "Run this sweep", Action::Sweep(SweepAction::Begin(SWEEP.to_owned()))) }
                    { open("quiet", "Try many settings", Dialog::Sweep) }
                </> },
            ) }
                { experiment(
                "Compare two runs", "Shows your run beside one with a single change, on one clock, and finds the first \
                    moment at which they differ.",
                "What changes if three messages in ten are lost?",
                html! { <>
                    <button type="button" onclick={compare}>{ format!("Compare with {OTHER_RUN}") }</button>
                    { button(dispatch, "quiet", "Compare with another setting…", Action::View(View::Compare)) }
                </> },
            ) }
                { experiment(
                "Compare protocols", "Lets every protocol spread the same news in your room, with the same faults.",
                "Which is the fastest, and which needs the fewest messages?",
                open("", "Compare all protocols", Dialog::Contest),
            ) }
                { experiment(
                "Published results", "Repeats experiments from the papers with 1,000 nodes, and puts the results beside the printed ones.",
                "How many never hear a rumor, if its tellers lose interest?",
                open("", "Check against published results", Dialog::Papers),
            ) }
                { experiment(
                "Find a bug", "Tries a protocol in many small rooms with faults, and explains the smallest run in which it fails.",
                "Can infect and die miss a node?",
                open("", "Find a bug", Dialog::Bugs),
            ) }
            </ul>
        </>
    }
}
