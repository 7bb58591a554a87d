//! The view *What if* on the page, and the sweeps of a room.

use super::fits::{choose, named};
use super::{Tab, UNDO, caption, open};
use crate::base::time::SimTime;
use crate::experiments::sweep::Gauge;
use crate::network::Loss;
use crate::page::action::{Action, StageAction, View};
use crate::page::experiments::action::SweepAction;
use crate::page::rules::suited_protocol;
use crate::page::time::action::TimeAction;
use crate::page::what_if::action::WhatIfAction;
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

#[track_caller]
fn assert_says(tab: &Tab, words: &str) {
    let said = format!("{} {}", caption(tab), tab.model.caption().second_line);
    assert!(said.contains(words), "{said}");
}

/// Chooses a protocol, gives some commands, and asks a question.
fn asked(protocol: &str, lines: &str, subject: &str, value: &str) -> Tab {
    let mut tab = open("?explore");
    choose(&mut tab, named(protocol));
    tab.give(lines);
    tab.act(Action::WhatIf(WhatIfAction::Open));
    let index = view(&tab).subjects.iter().position(|(_, it)| it == subject);
    tab.act(Action::WhatIf(WhatIfAction::Ask(index.expect(subject))));
    let values = view(&tab).values.clone().unwrap().others;
    act(
        &mut tab,
        WhatIfAction::Choose(
            values
                .iter()
                .find(|(_, words)| words == value)
                .expect(value)
                .0,
        ),
    );
    tab
}

fn results(tab: &Tab) -> [String; 2] {
    rooms(tab).each_ref().map(|room| room.result.to_string())
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_number_is_asked_about_under_its_danger_and_the_pictures_stop_at_the_first_harm() {
    let mut tab = asked("swim", "run 5s", "the number of helpers", "0");
    assert_says(&tab, "With no helpers, a living node is declared dead in ");
    assert_says(&tab, "when one message in ten is lost. With 3 helpers, in ");
    assert_says(
        &tab,
        "Helpers find a way round a lost ping. With the change, the room sends ",
    );
    let [ours, theirs] = results(&tab);
    assert!(
        ours == "Nobody is wrongly declared dead"
            && theirs.ends_with("is declared dead, and is alive"),
        "{ours}; {theirs}"
    );
    assert_eq!(rooms(&tab)[0].snapshot.now, rooms(&tab)[1].snapshot.now);
    assert!(
        rooms(&tab)[1].reason.contains("has declared "),
        "{}",
        rooms(&tab)[1].reason
    );

    act(&mut tab, WhatIfAction::Keep);
    let run = tab.model.session.run();
    assert!(run.choice().to_string().contains("helpers 0") && run.network().links.is_whole());
    assert_eq!(
        (
            run.links_by_hand().loss,
            tab.model.session.history.current().left()
        ),
        (Loss::NONE, 0)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_fault_of_the_visitor_comes_first_and_one_that_tests_nothing_leads_to_the_danger() {
    let barely_slower = asked("phi", "run 20s; kill grace", "the threshold", "12");
    assert_says(
        &barely_slower,
        "With threshold 12, all have noticed the crash after ",
    );

    let mut calm = asked("swim", "run 5s", "the suspicion in rounds", "1");
    act(&mut calm, WhatIfAction::Stage(false));
    assert_says(&calm, "Nothing in your room tests this number.");

    let mut tab = asked("swim", "run 5s; kill grace", "the suspicion in rounds", "1");
    assert_says(
        &tab,
        "in your room. But nothing there tests what this number guards against.",
    );
    assert_eq!(
        (titles(&tab)[0], &*rooms(&tab)[0].subtitle),
        ("Your room: a suspicion of 4 rounds", "With your seed")
    );

    tab.act(tab.model.caption().button.unwrap().action);
    finish(&mut tab);
    assert_says(&tab, "a living node is declared dead in ");
    assert_says(&tab, "all have noticed the crash after ");
    assert!(view(&tab).remarks[0].contains("Your faults are left out."));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_loss_has_the_harm_of_the_rooms_protocol() {
    let tab = asked("swim", "run 1s", "the loss", "30%");
    assert_says(&tab, "With loss 30%, a living node is declared dead in ");
    assert!(
        !tab.model.caption().second_line.contains("go on sending"),
        "both do"
    );
}

#[test]
fn a_run_with_a_rare_harm_is_not_called_typical() {
    let tab = asked("infect-and-die", "run 1s", "the fanout", "4");
    let [ours, theirs] = rooms(&tab).each_ref().map(|room| &*room.subtitle);
    assert!(
        ours.contains("such run") && theirs == "A typical run",
        "{ours}; {theirs}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_question_about_a_fault_counts_the_wait_for_its_repair() {
    let mut tab = open("?explore");
    tab.give(
        "run 10s; book ada Kim; isolate leslie; run 1s; freeze grace; run 1s; thaw grace; run 30s",
    );
    act(&mut tab, WhatIfAction::Open);
    tab.give("heal");
    ask(&mut tab, "Grace had not frozen");
    assert!(
        !view(&tab).charts.as_ref().unwrap()[0]
            .title
            .contains("repair")
    );
    act(&mut tab, WhatIfAction::Type("latency 100ms".to_owned()));
    assert!(
        view(&tab).charts.as_ref().unwrap()[0]
            .title
            .contains("repair")
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_node_that_is_forgotten_too_early_has_the_rooms_own_reason() {
    let tab = asked("heartbeat", "run 1s", "the rounds until cleanup", "10");
    assert_eq!(
        rooms(&tab)[1].reason,
        "Grace is forgotten too early, and comes back from the others' lists."
    );
    assert!(
        view(&tab)
            .remarks
            .contains(&"That value also makes “Dead after” 10.".to_owned()),
        "{:?}",
        view(&tab).remarks
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn after_a_healed_split_the_healing_is_measured() {
    let lines = "run 5s; partition ada,grace | edsger,barbara,leslie; run 25s; heal";
    let tab = asked(
        "memberlist",
        lines,
        "the time between push-pulls in ms",
        "0",
    );
    assert!(
        view(&tab).remarks[0].starts_with("False verdicts are counted from the fault at 5.0 s"),
        "{:?}",
        view(&tab).remarks
    );
    assert!(
        rooms(&tab).iter().all(|room| room.snapshot.summary.up == 5)
            && view(&tab).subjects.len() < 12
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_danger_that_needs_more_nodes_says_so_and_any_room_can_grow() {
    let tab = asked("hyparview", "run 1s", "the number of spares", "1");
    assert_eq!(
        view(&tab).danger,
        Some(("when half the nodes crash, among 12 nodes".to_owned(), true))
    );
    assert_eq!(rooms(&tab)[0].snapshot.nodes.len(), 12);
    let choice = rooms(&tab)[1].snapshot.choice.to_string();
    assert!(choice.ends_with("active 3 passive 1"), "{choice}");

    let mut tab = asked(
        "anti-entropy",
        "loss 10%; run 1s; kill grace",
        "the number of nodes",
        "32",
    );
    assert_says(&tab, "With 32 nodes, all agree after ");
    assert!(
        view(&tab).charts.as_ref().unwrap()[1]
            .title
            .contains(" of one node ")
    );
    act(&mut tab, WhatIfAction::Keep);
    assert_eq!(
        (
            tab.model.snapshot.summary.up,
            tab.model.session.run().links_by_hand().loss.to_string()
        ),
        (32, "10%".to_owned())
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_typed_change_is_timed_from_the_heal_names_what_it_resets_and_has_no_rate_for_a_burst() {
    let split = "partition ada,grace | edsger,barbara,leslie; book leslie Kim; run 10 rounds; heal; run 10 rounds";
    for (protocol, lines, change, words) in [
        (
            "anti-entropy",
            split,
            "protocol anti-entropy push",
            "counted from the repair",
        ),
        (
            "rumor",
            "run 1s",
            "protocol rumor pull",
            "With “protocol rumor pull”, which also resets to counter 2, ",
        ),
        ("rumor", "run 1s", "pull; blind", "With “pull; blind”, "),
        (
            "plumtree",
            "run 1s",
            "at 9s kill barbara",
            "This is the second book after the fault.",
        ),
        (
            "mail",
            "run 1s",
            "at 9s isolate barbara; at 20s heal",
            "somebody is left out in 20 of 20 runs",
        ),
        (
            "crdt",
            "run 1s",
            "protocol crdt op",
            "As it is, the nodes go on sending after that.",
        ),
    ] {
        let mut tab = open("?explore");
        choose(&mut tab, named(protocol));
        tab.give(lines);
        act(&mut tab, WhatIfAction::Type(change.to_owned()));
        assert_says(&tab, words);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_remarks_say_how_much_later_than_the_book_the_repair_is() {
    let remarks = |lines| {
        let tab = asked("flooding", lines, "the protocol", "Rumor mongering");
        view(&tab).remarks.clone()
    };
    let thawed = remarks("run 8s; freeze edsger; book ada Kim; run 1s; thaw edsger; run 10s");
    assert_eq!(
        thawed[1],
        "The median times begin at the repair, 1.0 s later."
    );
    let healthy = remarks("run 8s; book ada Kim; run 10s");
    assert!(!healthy.concat().contains("repair"), "{healthy:?}");
}

#[test]
fn another_run_is_compared_with_your_room() {
    let mut tab = open("?explore");
    tab.give("run 8s; freeze edsger; book ada Kim; run 10s");
    tab.act(Action::Time(TimeAction::Seek(SimTime::from_micros(
        9_000_000,
    ))));
    tab.give("thaw edsger; run 10s");
    tab.act(Action::Stage(StageAction::View(View::Compare)));
    finish(&mut tab);
    assert_says(&tab, "In run A, 1 of 5 has not heard");
    assert_says(&tab, "In your room, all 5 hear");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_tree_is_mended_before_it_races() {
    let tab = asked("plumtree", "run 1s", "the protocol", "Flooding");
    assert!(
        view(&tab)
            .remarks
            .iter()
            .any(|remark| remark.contains("mends its tree"))
    );
    let time = &view(&tab).charts.as_ref().unwrap()[0].columns[0].figure;
    assert!(
        time.trim_end_matches(" s").parse::<f64>().unwrap() < 3.0,
        "it waits for no announcement: {time}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_value_of_a_chart_opens_a_run_with_its_harm() {
    let mut tab = answered(TELL_A_FEW);
    let column = view(&tab).charts.as_ref().unwrap()[0].columns[1].clone();
    act(&mut tab, WhatIfAction::OpenRun(column.run.unwrap()));
    tab.give("run 60s");
    let followed = tab
        .model
        .room
        .followed_news
        .as_ref()
        .expect("the book is followed");
    assert!(
        !followed.audience.is_complete()
            && tab.model.snapshot.choice.to_string().contains("fanout 2")
    );
}

#[test]
fn the_address_opens_an_answered_question_and_changes_nothing() {
    let tab = answered(TELL_A_FEW);
    assert_eq!(
        titles(&tab),
        ["As in your room: fanout 4", "What if: fanout 2"]
    );
    assert_says(&tab, "With fanout 2, somebody is left out in ");
    assert!(
        view(&tab)
            .charts
            .iter()
            .flatten()
            .all(|chart| chart.columns.len() == 6)
    );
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
#[cfg_attr(feature = "quick-tests", ignore)]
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
fn its_runs_go_on_while_the_room_plays() {
    let mut tab = open(TELL_A_FEW);
    tab.act(Action::Time(TimeAction::Play));
    // Without a clock, a frame does a single slice of the work.
    tab.wait(90_000);
    let (progress, _) = view(&tab).progress.clone().expect("runs are left");
    assert!(
        tab.model.session.playback.is_playing
            && progress.ends_with("of 120 runs")
            && !progress.starts_with('0'),
        "{progress}"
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
    assert!(
        heard(&tab)[0] == 16 && (2..16).contains(&heard(&tab)[1]),
        "{:?}",
        heard(&tab)
    );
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
    let mut tab = open("?scenario=tell-a-few");
    tab.act(Action::Sweep(SweepAction::Begin(
        "fanout 1,2,3,4,6,8, seeds 20".to_owned(),
    )));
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

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_refused_change_is_no_question_after_another_view() {
    let mut tab = open("?explore");
    act(&mut tab, WhatIfAction::Type("set topology ring".to_owned()));
    tab.act(Action::Stage(StageAction::View(View::Both)));
    act(&mut tab, WhatIfAction::Open);
    assert!(
        view(&tab)
            .subjects
            .iter()
            .all(|(_, subject)| !subject.contains("ring"))
    );
}

#[test]
fn another_question_ends_the_keeping_of_the_one_before() {
    let mut tab = asked("mail", "run 5s", "the loss", "30%");
    tab.act(Action::WhatIf(WhatIfAction::Keep));
    act(&mut tab, WhatIfAction::Choose(1));
    assert_eq!(
        tab.model.session.run().links_by_hand().loss.to_string(),
        "0%"
    );
}
