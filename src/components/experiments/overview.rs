//! The place Experiments: each experiment with a sentence and a ready example.

use yew::prelude::*;

use crate::components::widgets::controls::{button, send_all_on_click};
use crate::experiments::sweep::Gauge;
use crate::page::action::{Action, StageAction, View};
use crate::page::experiments::action::SweepAction;
use crate::page::experiments::pages::Experiment;
use crate::page::experiments::state::EXAMPLE_SWEEP;
use crate::page::write::action::{BugAction, WriteAction};
use crate::protocol::Dissemination;

/// The protocol that the example searches for a bug.
const SEARCHED_PROTOCOL: &str = "infect-and-die";

#[derive(PartialEq, Properties)]
pub(crate) struct OverviewProps {
    pub(crate) dispatch: Callback<Action>,
    /// The title of the run in the playground.
    pub(crate) run_title: AttrValue,
}

/// The list of experiments.
#[component]
pub(crate) fn Overview(props: &OverviewProps) -> Html {
    let dispatch = &props.dispatch;
    let page_button = |class, label: &'static str, experiment: Experiment| {
        button(dispatch, class, label, Action::Experiment(experiment))
    };
    // The gauge of time shows what loss costs. The share of runs that converge in the end would hide it.
    let sweep_actions = [
        SweepAction::Begin(EXAMPLE_SWEEP.to_owned()),
        SweepAction::Show(Gauge::TIME),
    ]
    .map(Action::Sweep);
    // The list of the search begins with the playground's protocol.
    let searched = Dissemination::ALL
        .iter()
        .position(|protocol| protocol.name == SEARCHED_PROTOCOL);
    let search_actions = [
        Action::Experiment(Experiment::Bugs),
        Action::Write(WriteAction::Bugs(BugAction::Protocol(
            searched.map_or(0, |index| index + 1),
        ))),
    ];
    let experiments = [
        ExperimentCard {
            title: "Sweep settings",
            description: "Runs your room with every combination of some settings, each with many seeds, and shows where it stops working.",
            example_question: "How much time does loss cost, and does a higher TTL win it back?",
            buttons: vec![
                html! {
                    <button type="button" class="primary" onclick={send_all_on_click(dispatch, sweep_actions)}>
                        { "Run this sweep" }
                    </button>
                },
                page_button("quiet", "Try many settings", Experiment::Sweep),
            ],
        },
        ExperimentCard {
            title: "What if",
            description: "Replays your room beside the same room with one change, and tells whether the result was luck.",
            example_question: "What if three messages in ten were lost?",
            buttons: vec![button(
                dispatch,
                "",
                "Ask what if",
                Action::Stage(StageAction::View(View::Compare)),
            )],
        },
        ExperimentCard {
            title: "Compare protocols",
            description: "Lets every protocol spread the same news among forty people, or in your room once you have changed it.",
            example_question: "Which is the fastest, and which needs the fewest messages?",
            buttons: vec![page_button(
                "",
                "Compare all protocols",
                Experiment::Contest,
            )],
        },
        ExperimentCard {
            title: "Published results",
            description: "Repeats experiments from the papers with 1,000 nodes, and puts the results beside the printed ones.",
            example_question: "How many never hear a rumor, if its tellers lose interest?",
            buttons: vec![page_button(
                "",
                "Check against published results",
                Experiment::Papers,
            )],
        },
        ExperimentCard {
            title: "Find a bug",
            description: "Tries a protocol in many small rooms with faults, and explains the smallest run in which it fails.",
            example_question: "Can infect and die miss a node?",
            buttons: vec![html! {
                <button type="button" onclick={send_all_on_click(dispatch, search_actions)}>{ "Find a bug" }</button>
            }],
        },
    ];
    html! {
        <>
            <div class="place-top">
                <div>
                    <h2>{ "Experiments" }</h2>
                    <p>{ format!("Your room is the one in the playground, “{}”.", props.run_title) }</p>
                </div>
            </div>
            <ul class="experiments">{ for experiments.map(ExperimentCard::view) }</ul>
        </>
    }
}

/// An entry of the overview.
struct ExperimentCard {
    title: &'static str,
    description: &'static str,
    /// The question that its first button answers.
    example_question: &'static str,
    buttons: Vec<Html>,
}

impl ExperimentCard {
    fn view(self) -> Html {
        html! {
            <li>
                <h3>{ self.title }</h3>
                <p>{ self.description }</p>
                <p class="example">{ self.example_question }</p>
                <div>{ for self.buttons }</div>
            </li>
        }
    }
}
