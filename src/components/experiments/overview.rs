//! The place Experiments: each experiment with a sentence and a ready example.

use yew::prelude::*;

use super::sweep::EXAMPLE;
use crate::components::widgets::controls::{button, press_all};
use crate::experiments::sweep::Gauge;
use crate::page::action::{Action, Dialog, RunAction, Side, SweepAction, TimeAction, View};

/// The setting with which the example compares the run.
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
    // The time shows the price of loss; the share of runs that converge in the end would hide it.
    let sweep = [
        SweepAction::Begin(EXAMPLE.to_owned()),
        SweepAction::Show(Gauge::TIME),
    ]
    .map(Action::Sweep);
    let compare = [
        Action::View(View::Compare),
        Action::Runs(RunAction::Vary(Side::Other, OTHER_RUN.to_owned())),
        Action::Time(TimeAction::Play),
    ];
    let experiments = [
        Experiment {
            title: "Sweep settings",
            about: "Runs your room with every combination of some settings, each with many seeds, and shows where it stops working.",
            example: "How much time does loss cost, and does a higher TTL win it back?",
            buttons: vec![
                html! { <button type="button" class="primary" onclick={press_all(dispatch, sweep)}>{ "Run this sweep" }</button> },
                open("quiet", "Try many settings", Dialog::Sweep),
            ],
        },
        Experiment {
            title: "Compare two runs",
            about: "Shows your run beside one with a single change, on one clock, and finds the first moment at which they differ.",
            example: "What changes if three messages in ten are lost?",
            buttons: vec![
                html! { <button type="button" onclick={press_all(dispatch, compare)}>{ format!("Compare with {OTHER_RUN}") }</button> },
                button(
                    dispatch,
                    "quiet",
                    "Compare with another setting…",
                    Action::View(View::Compare),
                ),
            ],
        },
        Experiment {
            title: "Compare protocols",
            about: "Lets every protocol spread the same news among forty people, or in your room once you have changed it.",
            example: "Which is the fastest, and which needs the fewest messages?",
            buttons: vec![open("", "Compare all protocols", Dialog::Contest)],
        },
        Experiment {
            title: "Published results",
            about: "Repeats experiments from the papers with 1,000 nodes, and puts the results beside the printed ones.",
            example: "How many never hear a rumor, if its tellers lose interest?",
            buttons: vec![open("", "Check against published results", Dialog::Papers)],
        },
        Experiment {
            title: "Find a bug",
            about: "Tries a protocol in many small rooms with faults, and explains the smallest run in which it fails.",
            example: "Can infect and die miss a node?",
            buttons: vec![open("", "Find a bug", Dialog::Bugs)],
        },
    ];
    html! {
        <>
            <div class="place-top">
                <div>
                    <h2>{ "Experiments" }</h2>
                    <p>{ format!("Your room is the one in the playground, “{}”.", props.title) }</p>
                </div>
            </div>
            <ul class="experiments">{ for experiments.map(Experiment::card) }</ul>
        </>
    }
}

/// An entry of the overview.
struct Experiment {
    title: &'static str,
    about: &'static str,
    /// The question that its first button answers.
    example: &'static str,
    buttons: Vec<Html>,
}

impl Experiment {
    fn card(self) -> Html {
        html! {
            <li>
                <h3>{ self.title }</h3>
                <p>{ self.about }</p>
                <p class="example">{ self.example }</p>
                <div>{ for self.buttons }</div>
            </li>
        }
    }
}
