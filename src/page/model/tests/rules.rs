//! Tests of flooding's switches, the cases that they stage, and the captions for a class's "what if".

use super::browser::Tab;
use super::{UNDO, caption, open};
use crate::analysis::news::News;
use crate::base::time::Span;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::caption::Caption;
use crate::page::cards::contents::RowState;
use crate::page::rules::action::RulesAction;
use crate::page::rules::switches::{Rule, Switch};
use crate::page::rules::view::RulesFold;
use crate::page::time::action::TimeAction;
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Simulation, Status};
use crate::test_support::{cases, played};

const STAGE: Action = Action::Rules(RulesAction::StageCase);

fn settled() -> Tab {
    let mut tab = open("");
    tab.give("run 9s");
    tab
}

fn story(tab: &Tab) -> &Caption {
    tab.model.pacer.shown()
}

fn switch(tab: &Tab, rule: Rule) -> &Switch {
    let switches = tab.model.room.rules.switches.as_ref().unwrap();
    switches
        .numbered
        .iter()
        .chain(&switches.more)
        .find(|it| it.rule == rule)
        .unwrap()
}

fn flip(tab: &mut Tab, rule: Rule) {
    tab.act(Action::from(switch(tab, rule).command.clone()));
}

/// Presses the caption's button, and watches until it has another.
#[track_caller]
fn press_and_watch(tab: &mut Tab) {
    let offer = story(tab).button.clone();
    tab.act(
        offer
            .unwrap_or_else(|| panic!("no button: {}", caption(tab)))
            .action,
    );
    for _ in 0..60 {
        if story(tab).button.is_none() {
            tab.wait(500);
        }
    }
}

#[track_caller]
fn assert_says(tab: &Tab, words: &str) {
    let said = format!("{} {}", caption(tab), story(tab).second_line)
        .replace(['\u{2068}', '\u{2069}'], "");
    assert!(said.contains(words), "{said}");
}

fn forgery(to: &str, address: &str, version: u64, title: &str) -> String {
    format!(
        r#"send {to} {{"uuid": "{title}", "address": "{address}", "port": "8001", "version": {version}, "ttl": 4, "payload": "{title}"}}"#
    )
}

#[test]
fn each_rule_has_its_case_on_the_home_page_and_undo_takes_that_back_whole() {
    let results = [
        "has missed Solaris for good",
        "Nobody passes it on to Edsger and Barbara",
        "against 10 with",
        "A storm",
        "back on 4 cards",
    ];
    for (rule, result) in Rule::NUMBERED.into_iter().zip(results) {
        let mut tab = settled();
        flip(&mut tab, rule);
        let count = tab.model.session.run().commands().len();
        press_and_watch(&mut tab);
        let room = &tab.model.room;
        assert_eq!(
            (
                &*room.followed_news.as_ref().unwrap().audience.title,
                room.rules.fold
            ),
            ("Solaris", RulesFold::OpenIfTheyFit)
        );
        assert_says(&tab, result);

        tab.act(UNDO);
        assert_eq!(tab.model.session.run().commands().len(), count);
        assert!(!switch(&tab, rule).is_on);
    }
}

#[test]
fn the_repair_restores_the_room_and_offers_the_same_case_with_the_rule() {
    for (rule, result) in [(Rule::Uuid, "took 10 messages"), (Rule::Ttl, "No storm")] {
        let mut tab = settled();
        let before = tab.model.snapshot.clone();
        flip(&mut tab, rule);
        press_and_watch(&mut tab);
        press_and_watch(&mut tab);
        assert_eq!(
            (&tab.model.snapshot.settings, &tab.model.snapshot.links),
            (&before.settings, &before.links)
        );

        press_and_watch(&mut tab);
        assert_says(&tab, result);
    }
}

#[test]
fn the_way_back_outlasts_a_reload_and_other_cases() {
    let mut tab = settled();
    tab.give("set ttl 6; run 6s");
    let before = tab.model.snapshot.clone();
    flip(&mut tab, Rule::Uuid);
    press_and_watch(&mut tab);
    flip(&mut tab, Rule::Uuid);
    tab.give("book grace Kim; gossip grace; run 5s");
    tab.reload();
    assert_says(
        &tab,
        "The room still has no rounds, a TTL of 4 and 2 more links.",
    );
    assert!(story(&tab).other_button.is_some());

    flip(&mut tab, Rule::Uuid);
    flip(&mut tab, Rule::Ttl);
    press_and_watch(&mut tab);
    assert_says(&tab, "A storm");
    press_and_watch(&mut tab);
    assert_eq!(
        (&tab.model.snapshot.settings, &tab.model.snapshot.links),
        (&before.settings, &before.links)
    );
    assert_eq!(story(&tab).other_button, None);
}

/// Gives commands to a run at their times. Returns the most running nodes that have lost the new book again, and the run after 12 s.
fn replay(mut run: Simulation, commands: &[TimedCommand]) -> (usize, Simulation) {
    for given in commands {
        if given.moment.at > run.now() {
            run.run_until(given.moment.at, u64::MAX);
        }
        run.apply(&given.command).unwrap();
    }
    let mut fewest = usize::MAX;
    let mut relapses = 0;
    for _ in 0..600 {
        if run.network().in_flight() < 3_000 {
            run.run_until(run.now() + Span::from_millis(20), u64::MAX);
        }
        fewest = fewest.min(lacking(&run));
        relapses = relapses.max(lacking(&run) - fewest);
    }
    assert_eq!(run.invariants().violations().next(), None);
    (relapses, run)
}

fn lacking(run: &Simulation) -> usize {
    let origin = News::last_changed(run).unwrap().origin;
    run.ids_where(|it| it.status == Status::Up && !run.holds_newest(it.node.id(), origin))
        .len()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn in_generated_rooms_a_case_hurts_only_without_its_rule() {
    let room_count = cases(20, 420) as usize;
    let mut staged = [0; 5];
    for seed in 0..room_count {
        let topology = [
            "ring", "line", "star", "tree", "random 2", "complete", "grid",
        ][seed % 7];
        let peers = [0, 8, 3][seed % 3];
        let fault = [
            "",
            "latency uniform 20ms..200ms",
            "kill 8002",
            "",
            "freeze 8003",
            "loss 10%",
            "",
            "",
            "cut 8001 -> 8002",
            "",
            "",
        ][seed % 11];
        let room = format!(
            "seed {seed}\nset topology {topology}\nset peers {peers}\nnew {}\nrun 4s\n{fault}\nrun 1s",
            3 + seed % 10
        );

        for (index, rule) in Rule::NUMBERED.into_iter().enumerate() {
            let before = played(&room);
            let mut tab = Tab::with_room(before.clone());
            flip(&mut tab, rule);
            if story(&tab)
                .button
                .as_ref()
                .is_none_or(|offer| offer.action != STAGE)
            {
                continue;
            }
            staged[index] += 1;
            tab.act(STAGE);
            // Some commands are planned for later. A storm ends the wait.
            tab.try_to_give("run 3s");

            let commands = &tab.model.session.run().commands()[before.commands().len()..];
            assert!(
                commands
                    .iter()
                    .any(|it| matches!(it.command, Command::Gossip(_))),
                "{rule:?} in {room}"
            );
            let harm = |commands| {
                let (relapses, run) = replay(before.clone(), commands);
                match rule {
                    Rule::Uuid => {
                        News::last_changed(&run).unwrap().messages(&run).unwrap() as usize
                    }
                    Rule::Ttl => run
                        .network()
                        .flights_unsorted()
                        .filter(|it| !it.waits())
                        .count(),
                    Rule::Version => relapses,
                    _ => lacking(&run),
                }
            };
            let without = harm(commands);
            let with = harm(&commands[1..]);
            assert!(
                without > with && (with == 0 || rule == Rule::Uuid),
                "{rule:?}: {without} and {with} in {room}"
            );
        }
    }
    println!("staged {staged:?} of {room_count}");
    assert!(
        staged.iter().all(|count| 2 * count >= room_count),
        "{staged:?}"
    );
}

#[test]
fn a_room_without_the_case_has_no_button_and_another_protocol_no_switch() {
    let mut tab = open("#new 3");
    flip(&mut tab, Rule::Ttl);
    assert_says(&tab, "Nodes now ignore the TTL.");
    assert_eq!(story(&tab).button, None);

    tab.give("protocol flooding over swim");
    flip(&mut tab, Rule::Rounds);
    assert_says(&tab, "The rounds of SWIM stop too");
    assert_eq!(
        switch(&tab, Rule::Rounds).command.to_string(),
        "set gossip 1s"
    );
    tab.give("protocol rumor");
    assert_eq!(tab.model.room.rules.switches, None);
}

#[test]
fn a_storm_stops_playback_a_seek_and_a_redo() {
    let mut tab = open("#new 12; run 6s");
    let assert_stopped = |tab: &Tab| {
        assert_says(tab, "A storm");
        assert!(
            !tab.model.session.is_moving()
                && tab.model.session.run().network().in_flight() < 30_000
        );
    };
    flip(&mut tab, Rule::Uuid);
    tab.act(Action::Time(TimeAction::Play));
    tab.wait(3_000);
    assert_stopped(&tab);
    assert!(tab.try_to_give("run 60s").unwrap().contains("paused at"));
    assert_stopped(&tab);

    tab.act(story(&tab).other_button.clone().unwrap().action);
    tab.give("run 5s");
    tab.act(Action::Time(TimeAction::Redo));
    assert_stopped(&tab);
}

#[test]
fn redo_brings_back_the_repair_of_a_storm_and_its_time() {
    for doublings in 0..3 {
        let mut tab = settled();
        flip(&mut tab, Rule::Uuid);
        flip(&mut tab, Rule::Ttl);
        press_and_watch(&mut tab);
        for _ in 0..doublings {
            assert!(tab.try_to_give("run 60s").unwrap().contains("paused at"));
        }
        let repaired_at = tab.model.snapshot.now;
        tab.act(story(&tab).button.clone().unwrap().action);
        tab.give("run 40s");
        let calm = tab.model.session.run().clone();

        tab.act(UNDO);
        assert_says(&tab, "A storm");
        assert!(tab.model.snapshot.now >= repaired_at);

        tab.act(Action::Time(TimeAction::Redo));
        let run = tab.model.session.run();
        assert_eq!(tab.model.feedback.echo.refused(), None);
        assert_eq!((run.now(), run.summary()), (calm.now(), calm.summary()));
    }
}

#[test]
fn putting_the_rules_back_switches_on_all_that_the_visitor_has_switched_off() {
    for second in [Rule::Forward, Rule::Ttl, Rule::Version] {
        let mut tab = settled();
        let before = tab.model.snapshot.clone();
        flip(&mut tab, Rule::Uuid);
        press_and_watch(&mut tab);
        flip(&mut tab, second);

        let offer = story(&tab).other_button.clone().unwrap();
        assert_eq!(offer.label, "Put rules and links back");
        tab.act(offer.action);
        assert_eq!(tab.model.snapshot.settings, before.settings);
    }
}

#[test]
fn a_storm_of_nodes_that_forget_pauses_too() {
    for forgetting in ["set cache 2", "set forget 10ms"] {
        let mut tab = open("?explore#new 12; latency uniform 50ms..200ms");
        tab.give(&format!("run 5s; set expire off; {forgetting}"));
        tab.act(Action::Time(TimeAction::Play));
        for _ in 0..100 {
            tab.frame();
            assert!(tab.model.session.run().network().in_flight() < 20_000);
        }
        assert!(!tab.model.session.is_moving());
        assert_says(&tab, "Nodes forget UUIDs");

        tab.act(story(&tab).button.clone().unwrap().action);
        tab.give("run 10s");
        assert!(!tab.model.session.run().has_storm());
    }
}

#[test]
fn undo_and_redo_return_to_the_pause_of_a_storm() {
    let mut tab = open("?explore#new 8");
    tab.give("run 3s");
    tab.give("set dedup off");
    tab.act(Action::Time(TimeAction::Play));
    while tab.model.session.is_moving() {
        tab.frame();
    }
    let paused = tab.model.session.run().fingerprint();

    tab.give("undo");
    tab.give("redo");
    assert_eq!(tab.model.session.run().fingerprint(), paused);
}

#[test]
fn the_rules_light_up_as_the_followed_book_meets_them() {
    let mut tab = settled();
    tab.give("set gossip 1h; run 5s; book ada Kim; gossip ada");
    let lit = |tab: &Tab| {
        Vec::from_iter(
            Rule::NUMBERED
                .into_iter()
                .filter(|rule| switch(tab, *rule).is_lit),
        )
    };
    assert_eq!(lit(&tab), [Rule::Rounds]);
    tab.give("run 1300ms");
    assert_eq!(lit(&tab), [Rule::Forward, Rule::Version]);
    tab.give("run 2s");
    assert!(lit(&tab).contains(&Rule::Uuid));
    tab.give("run 3s");
    assert_eq!(lit(&tab), []);
}

#[test]
fn the_log_keeps_the_refusal_of_an_old_book() {
    let mut tab = settled();
    flip(&mut tab, Rule::Version);
    flip(&mut tab, Rule::Version);
    press_and_watch(&mut tab);
    assert_says(&tab, "Dune came late, and nobody believed it");

    tab.give("run 20s");
    let cards = tab.model.features.cards.view().contents.clone();
    let log = &cards.card(NodeId(8002)).unwrap().content.log;
    assert!(log.iter().any(|line| line.outcome == "old: v1, has v2"));
}

#[test]
fn the_caption_names_what_decides_unseen() {
    let forged = forgery("grace", crate::message::HOME, 999_999, "Kim");
    for (lines, words) in [
        (
            &*forged,
            "gave the true book version 1000000: “Correct lies",
        ),
        (
            &format!("set refute off; {forged}"),
            "Switched off: “Correct lies about yourself”",
        ),
        (
            "book ada Kim; run 9s; kill ada; restart ada amnesia",
            "The others have v2",
        ),
        (
            "book ada Kim; run 9s; kill ada; restart ada amnesia; book ada Holes",
            "Kim and Holes both have version 2",
        ),
        (
            "kill ada; restart ada blank",
            "has kept its own book and that book's version",
        ),
        (
            "remove ada; new tod:8001 join grace",
            "A real node could not tell the two apart",
        ),
        ("lie grace version", "look newer than it is"),
        (
            "lie grace version; run 9s; at 37s honest grace",
            "Ada's Dune has version 1",
        ),
        (
            "lie grace version; run 9s; book ada Kim",
            "Grace passes on true titles",
        ),
        ("set topology complete", "The present links stay"),
        ("new tod join grace", "A newcomer asks one node, here Grace"),
        (
            "book ada Kim; gossip ada; run 300ms; kill grace",
            "heard that Ada now likes Kim",
        ),
        ("clock ada 30s", "Flooding reads no clock"),
        ("drift ada +10%", "Flooding reads no clock"),
        (
            "set forward off; book ada Kim",
            "forwarding, a book reaches only the peers of Ada",
        ),
        (
            "set ttl 1; set expire off; book ada Kim",
            "Everyone has heard",
        ),
    ] {
        let mut tab = settled();
        tab.give(&format!("{lines}; run 20s"));
        assert_says(&tab, words);
    }
}

#[test]
fn two_books_of_a_stranger_with_one_version_are_marked() {
    let mut tab = settled();
    let is_disputed = |tab: &Tab| {
        tab.model
            .features
            .cards
            .view()
            .contents
            .clone()
            .contents()
            .all(|card| card.table[5].state == RowState::Disputed)
    };
    let [first, second] =
        [("ada", "Kim"), ("edsger", "Holes")].map(|(to, title)| forgery(to, "10.0.0.1", 3, title));
    tab.give(&format!("{first}; {second}; run 9s"));
    assert_says(&tab, "Kim and Holes both have version 3");
    assert!(is_disputed(&tab));

    tab.give(&format!("{}; run 9s", forgery("ada", "10.0.0.1", 4, "We")));
    assert!(!is_disputed(&tab));
}

#[test]
fn added_peers_are_named_where_they_stretch_a_ttl() {
    let mut tab = open("#set topology tree; set ttl 2; new 15");
    tab.give("run 9s; book 8001 Kim; run 9s");
    assert_says(&tab, "would reach only 7 of 15");

    tab.act(story(&tab).other_button.clone().unwrap().action);
    super::what_if::finish(&mut tab);
    assert_eq!(super::what_if::rooms(&tab)[1].result.strong, "7 of 15");
}
