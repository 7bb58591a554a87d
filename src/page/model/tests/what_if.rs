//! The view *What if* on the page, and the sweep that it leads to.

use super::fits::{choose, named};
use super::{Tab, UNDO, caption, open};
use crate::analysis::measures::MeasureId;
use crate::experiments::sweep::Gauge;
use crate::page::action::{Action, StageAction, View};
use crate::page::experiments::action::SweepAction;
use crate::page::rules::suited_protocol;
use crate::page::time::action::TimeAction;
use crate::page::what_if::action::{Axis, WhatIfAction};
use crate::page::what_if::shown::ShownRoom;
use crate::page::what_if::view::WhatIfView;

const TELL_A_FEW: &str = "?scenario=tell-a-few&view=compare";

pub(super) fn finish(tab: &mut Tab) {
    while tab.model.is_working() || tab.model.session.is_seeking() {
        tab.frame();
    }
}

pub(super) fn act(tab: &mut Tab, action: WhatIfAction) {
    tab.act(Action::WhatIf(action));
    finish(tab);
}

fn answered(address: &str) -> Tab {
    let mut tab = open(address);
    finish(&mut tab);
    tab
}

#[track_caller]
pub(super) fn view(tab: &Tab) -> &WhatIfView {
    tab.model.features.what_if.view().expect("a question")
}

#[track_caller]
pub(super) fn rooms(tab: &Tab) -> &[ShownRoom; 2] {
    view(tab).rooms.as_ref().expect("rooms")
}

pub(super) fn titles(tab: &Tab) -> [&str; 2] {
    rooms(tab).each_ref().map(|room| &*room.title)
}

pub(super) fn ask(tab: &mut Tab, subject: &str) {
    let index = view(tab).subjects.iter().position(|(_, it)| it == subject);
    act(tab, WhatIfAction::Ask(index.expect(subject)));
}

#[test]
fn the_address_opens_an_answered_question_and_changes_nothing() {
    let tab = answered(TELL_A_FEW);
    assert_eq!(titles(&tab), ["Your room: fanout 4", "What if: fanout 2"]);
    let said = caption(&tab);
    assert!(
        said.starts_with("With fanout 2, 2 of 16 never hear. It saves 36 messages."),
        "{said}"
    );
    let verdict = tab.model.caption().second_line;
    assert!(
        verdict.contains("20 other seeds typically give"),
        "{verdict}"
    );

    let chart = view(&tab).chart.as_ref().unwrap();
    assert!(chart.columns.len() == 6 && chart.columns.iter().all(|(_, dots)| dots.len() == 20));
    assert_eq!(
        (
            view(&tab).progress.clone(),
            tab.model.session.history.runs().len()
        ),
        (None, 1)
    );
    assert!(!tab.model.features.time.strip().can_undo);
}

#[test]
fn the_question_follows_the_room_but_not_its_clock() {
    let mut tab = answered(TELL_A_FEW);
    ask(&mut tab, "the loss");
    tab.give("run 20s");
    assert!(!tab.model.is_working());

    tab.give("kill 8005");
    finish(&mut tab);
    assert_eq!(titles(&tab)[1], "What if: loss 30%");
    assert_eq!(
        view(&tab).rooms.as_ref().unwrap()[0]
            .result
            .strong
            .split(' ')
            .next_back(),
        Some("15")
    );
    assert!(view(&tab).remarks[0].contains("picks a new book in both rooms"));

    tab.give("stop");
    assert!(
        caption(&tab).contains("needs two nodes") && tab.model.features.what_if.view().is_none()
    );
}

#[test]
fn it_is_answered_while_the_room_plays() {
    let mut tab = open(TELL_A_FEW);
    tab.act(Action::Time(TimeAction::Play));
    // Without a clock, a frame does a single slice of the work.
    tab.wait(20_000);
    assert!(
        tab.model.session.playback.is_playing && caption(&tab).starts_with("With fanout 2"),
        "{}",
        caption(&tab)
    );
}

#[test]
fn a_kept_change_is_the_visitors_room_until_undo() {
    let mut tab = open("?explore");
    choose(&mut tab, named("infect-and-die"));
    tab.give("run 3s; kill grace; run 4s");
    let before = tab.model.session.run().recording();

    act(&mut tab, WhatIfAction::AskAbout("Fanout"));
    let asked = titles(&tab)[1]
        .strip_prefix("What if: ")
        .unwrap()
        .to_owned();
    act(&mut tab, WhatIfAction::Keep);
    let run = tab.model.session.run();
    assert!(
        run.choice().to_string().contains(&asked),
        "{}",
        run.choice()
    );
    assert_eq!(
        (run.now(), run.commands().len()),
        (before.end.at, before.commands.len())
    );
    assert_eq!(
        tab.model.session.history.current().left(),
        0,
        "the added book is not kept"
    );
    assert_eq!(
        (tab.model.stage.view, suited_protocol(&tab.model.session)),
        (View::Both, Some(named("infect-and-die")))
    );

    tab.act(UNDO);
    assert_eq!(tab.model.session.run().recording(), before);
}

#[test]
fn a_dot_opens_as_the_run_that_it_stands_for() {
    for address in [TELL_A_FEW, "?scenario=one-letter-each&view=compare"] {
        let mut tab = answered(address);
        let dot = view(&tab).chart.as_ref().unwrap().columns[1].1[7].clone();
        act(&mut tab, WhatIfAction::OpenDot(dot.piece));
        tab.give("run 60s");

        let followed = tab
            .model
            .room
            .followed_news
            .as_ref()
            .expect("the book is followed");
        assert_eq!(followed.audience.heard.to_string(), dot.words, "{address}");
    }
}

#[test]
fn the_work_can_be_stopped_and_ends_with_the_view() {
    let mut tab = open(TELL_A_FEW);
    act(&mut tab, WhatIfAction::Run(false));
    assert_eq!(
        view(&tab)
            .progress
            .as_ref()
            .map(|(_, is_running)| *is_running),
        Some(false)
    );
    act(&mut tab, WhatIfAction::Run(true));
    assert_eq!(view(&tab).progress, None);

    tab.act(Action::WhatIf(WhatIfAction::Choose(0)));
    assert!(tab.model.is_working());
    tab.act(Action::Stage(StageAction::View(View::Both)));
    assert!(!tab.model.is_working() && !caption(&tab).starts_with("With"));
}

#[test]
fn both_pictures_replay_from_the_event_to_the_result() {
    let mut tab = answered(TELL_A_FEW);
    let heard = |tab: &Tab| {
        let rooms = view(tab).rooms.as_ref().unwrap();
        rooms.each_ref().map(|it| {
            it.room
                .followed_news
                .as_ref()
                .map_or(0, |followed| followed.audience.heard)
        })
    };
    tab.act(Action::WhatIf(WhatIfAction::Replay));
    tab.wait(300);
    assert_eq!(heard(&tab), [1, 1]);
    finish(&mut tab);
    assert_eq!(heard(&tab), [16, 14]);
}

fn conclusion(tab: &mut Tab) -> String {
    finish(tab);
    let sweep = &tab.model.features.experiments.sweep();
    sweep
        .job
        .as_ref()
        .expect("a sweep")
        .work
        .conclusion(sweep.outcome)
        .expect("a conclusion")
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_sweep_opens_on_the_rooms_own_measure() {
    let mut tab = answered(TELL_A_FEW);
    act(&mut tab, WhatIfAction::Sweep);
    let mut conclusions = vec![conclusion(&mut tab)];
    for (scenario, sweep) in [
        ("giving-half-away", "loss 0%,30%"),
        ("counting-heartbeats", "fail 3,9"),
        ("swapping-peers", "loss 0%,30%"),
    ] {
        tab = open(&format!("?scenario={scenario}"));
        tab.act(Action::Sweep(SweepAction::Begin(format!(
            "{sweep}, seeds 10"
        ))));
        conclusions.push(conclusion(&mut tab));
    }
    assert_eq!(
        conclusions,
        [
            "Nodes that heard the latest book: typically from 31% with fanout 1, to 100% with fanout 8.",
            "Error of the worst guess: typically from 0% with loss 0%, to 6% with loss 30%.",
            "Time until all have noticed a crash: typically from 2.2 s with fail 3, to 6.8 s with fail 9.",
            "Nodes that stay connected: typically from 42% with loss 30%, to 100% with loss 0%."
        ]
    );

    tab.act(Action::Sweep(SweepAction::Show(Gauge::TIME)));
    tab.act(Action::Sweep(SweepAction::Begin(
        "loss 0%,10%, seeds 2".to_owned(),
    )));
    assert_eq!(tab.model.features.experiments.sweep().outcome, Gauge::TIME);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_sweep_of_a_question_opens_on_the_measure_of_its_chart() {
    let mut tab = open("?explore");
    tab.give("run 10s; book ada Kim; run 20s");
    act(&mut tab, WhatIfAction::Open);
    ask(&mut tab, "the loss");
    act(&mut tab, WhatIfAction::Show(Axis::Time));
    tab.act(Action::WhatIf(WhatIfAction::Sweep));
    assert_eq!(
        tab.model.features.experiments.sweep().outcome,
        Gauge::Measure(MeasureId::TimeToAgree as usize)
    );
}

#[test]
fn a_sweep_says_why_it_cannot_vary_the_size() {
    let mut tab = open("?explore");
    tab.act(Action::Sweep(SweepAction::Begin("n 5,10".to_owned())));
    let trouble = tab
        .model
        .features
        .experiments
        .sweep()
        .trouble
        .clone()
        .unwrap();
    assert!(
        trouble.starts_with("n cannot be varied in this room"),
        "{trouble}"
    );
}
