//! Tests of what experiments and views count in a room that has been used.

use super::browser::Tab;
use super::open;
use crate::experiments::sweep::Gauge;
use crate::page::action::{Action, View};
use crate::page::experiments::action::{ContestAction, SweepAction};
use crate::page::experiments::pages::Experiment;
use crate::page::faults::action::FaultAction;

fn sweep(tab: &mut Tab, action: SweepAction) -> String {
    tab.act(Action::Sweep(action));
    tab.wait(5_000);

    let job = tab.model.features.experiments.sweeping();
    job.and_then(|job| job.conclusion(Gauge::TIME))
        .expect("a finished sweep")
}

fn begin() -> SweepAction {
    SweepAction::Begin("loss 0%, seeds 5".to_owned())
}

#[test]
fn a_sweep_counts_from_the_book_and_says_so() {
    let mut tab = open("?explore");
    tab.give("run 60s; book ada Kim; run 30s");

    assert_eq!(
        sweep(&mut tab, begin()),
        "Counted from the last change (at 60.0 s you gave ada a new favourite, \"Kim\"), \
         agreement typically takes 5.5 s and 30 messages with loss 0%."
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn experiments_name_a_split_and_run_without_it() {
    let mut tab = open("?explore");
    tab.act(Action::Faults(FaultAction::Split));
    let commands = tab.model.session.run().commands().to_vec();

    assert!(sweep(&mut tab, begin()).contains("the room is split"));
    assert!(sweep(&mut tab, SweepAction::WithoutFaults).starts_with("Counted from the start"));

    for (action, words) in [
        (Action::Experiment(Experiment::Contest), "the room is split"),
        (
            Action::Contest(ContestAction::WithoutFaults),
            "Everyone heard soonest",
        ),
    ] {
        tab.act(action);
        while tab
            .model
            .features
            .experiments
            .contest()
            .is_some_and(|job| !job.is_over())
        {
            tab.wait(100);
        }

        let job = tab.model.features.experiments.contest();
        let conclusion = job.and_then(|job| job.work.conclusion()).expect(words);
        assert!(conclusion.contains(words), "{conclusion}");
    }
    assert_eq!(tab.model.session.run().commands(), commands);

    // Under flooding, each of the five books has a fifth of the messages.
    let comparison = &tab.model.features.experiments.contest().unwrap().work;
    let flooding = comparison.cost(0).unwrap();
    assert_eq!(
        flooding
            .with_book
            .map(|count| (flooding.messages + count / 2) / count),
        Some(5)
    );
    assert!(comparison.share_of_book().is_some());

    tab.act(Action::Contest(ContestAction::Open(0)));
    tab.give("run 1s");
    assert_eq!(tab.model.stage.view, View::Compare);
    assert_eq!(tab.model.snapshot.nodes.len(), 5);
    assert!(tab.model.session.run().network().links.is_whole());
}

#[test]
fn an_experiment_without_the_split_is_shared_without_it() {
    let mut tab = open("?explore");
    tab.act(Action::Faults(FaultAction::Split));
    sweep(&mut tab, begin());
    let conclusion = sweep(&mut tab, SweepAction::WithoutFaults);

    let address = tab.shared_address(crate::runs::link::Extent::Commands);
    let mut other = open(&address[address.find('#').expect("a link")..]);
    assert_eq!(sweep(&mut other, SweepAction::Run(true)), conclusion);
}
