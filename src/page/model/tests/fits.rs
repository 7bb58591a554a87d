//! Choosing a protocol fits the visitor's room to it.

use std::collections::BTreeSet;

use super::{Tab, UNDO, caption, open};
use crate::analysis::joining::add_node_command;
use crate::analysis::snapshot::Status;
use crate::base::time::Span;
use crate::page::action::tests::pressed;
use crate::page::action::{Action, StageAction, View};
use crate::page::faults::lasting::{open_end, repair_commands};
use crate::page::model::Event;
use crate::page::remake::begin_again::{FITTED_MAX, fitted_config};
use crate::page::rules::action::RulesAction;
use crate::page::rules::rule_numbers::RulePiece;
use crate::page::rules::suited_protocol;
use crate::page::rules::view::RulesFold;
use crate::page::subject::recovery::damage;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::protocol::guide::{Entry, entries};
use crate::runs::link::Extent;
use crate::runs::showcase::Timing;

pub(super) fn named(name: &str) -> Entry {
    entries()
        .find(|entry| entry.about.name == name)
        .expect(name)
}

pub(super) fn choose(tab: &mut Tab, entry: Entry) {
    tab.act(Action::Rules(RulesAction::Fit(
        entry,
        fitted_config(entry, tab.model.snapshot.nodes.len()).into(),
    )));
    assert_eq!(
        tab.model.feedback.echo.refused(),
        None,
        "{}",
        entry.about.name
    );
}

pub(super) fn click(tab: &mut Tab, line: &str) {
    tab.act(pressed(line));
}

fn people(tab: &Tab) -> Vec<(String, u16, String, Status)> {
    let nodes = tab.model.snapshot.nodes.iter();
    nodes
        .map(|node| {
            (
                node.name.to_string(),
                node.port,
                node.favourite.to_string(),
                node.status,
            )
        })
        .collect()
}

fn links(tab: &Tab) -> BTreeSet<(usize, usize)> {
    tab.model
        .snapshot
        .links
        .iter()
        .map(|&(a, b, _)| (a.min(b), a.max(b)))
        .collect()
}

fn chips(tab: &Tab) -> BTreeSet<String> {
    tab.model
        .room
        .faults
        .iter()
        .map(|fault| fault.label.clone())
        .collect()
}

/// Returns the running nodes that lack the newest favourite of a node.
fn lacking(tab: &Tab, index: usize) -> usize {
    let run = tab.model.session.run();
    let owner = &tab.model.snapshot.nodes[index];
    run.ids_where(|member| {
        member.status == Status::Up
            && member.node.id() != owner.id
            && member.node.known_version(owner.id) != Some(owner.version)
    })
    .len()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_protocol_works_in_rooms_of_all_sizes_after_another_and_with_a_dead_node() {
    let mut faults = Vec::new();
    for count in [3, 5, 12, 30] {
        for (entry, before) in entries().zip(entries().skip(7).chain(entries())) {
            let name = format!("{} among {count}", entry.about.name);
            let mut tab = open(&format!("?explore#new {count}"));
            choose(&mut tab, before);
            tab.give("run 2 rounds; kill 8002");
            let were = people(&tab);

            choose(&mut tab, entry);
            assert_eq!(people(&tab), were, "{name}");
            assert_eq!(suited_protocol(&tab.model.session), Some(entry), "{name}");
            assert!(
                entry.guide.rules.is_empty() || tab.model.room.rules.entry == Some(entry),
                "{name}"
            );
            let run = tab.model.session.run();
            faults.extend(
                Timing::of(run)
                    .objection(run.choice())
                    .filter(|_| !entry.about.floods)
                    .map(|it| format!("{name}: {}", it.sentence)),
            );

            tab.give("run 20 rounds");
            let line = add_node_command(&tab.model.snapshot);
            tab.act(line);
            assert!(
                caption(&tab).starts_with("You added "),
                "{name}: {}",
                caption(&tab)
            );
            tab.give("run 10 rounds; book 8001 Holes; run 20 rounds");
            // Some protocols leave a few out by design.
            let allowed = count / 10;
            if tab.model.session.run().tells_favourites() && lacking(&tab, 0) > allowed {
                faults.push(format!("{name}: {}", caption(&tab)));
            }
            if tab.model.session.run().tells_favourites() && lacking(&tab, count) > allowed {
                faults.push(format!("{name}: the newcomer's book has stopped"));
            }
            if entry.about.keeps_watch
                && tab
                    .model
                    .snapshot
                    .doubts
                    .iter()
                    .skip(2)
                    .any(|doubts| *doubts != [0, 0])
            {
                faults.push(format!("{name}: a living node is doubted"));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn left_alone_a_fitted_room_makes_no_false_verdict_and_loses_no_node() {
    let mut faults = Vec::new();
    for entry in entries().filter(|entry| entry.about.is_about_members()) {
        for count in [5, 12] {
            let mut tab = open(&format!("?explore#new {count}"));
            choose(&mut tab, entry);
            for _ in 0..20 {
                tab.act(Action::Runs(RunAction::FreshSeed));
                let mut run = tab.model.session.run().clone();
                let harm = (0..100).find_map(|round| {
                    run.run_until(run.now() + run.round(), u64::MAX);
                    // An overlay has to form first.
                    damage(&run).filter(|_| round >= 10)
                });
                faults.extend(harm.map(|it| {
                    format!(
                        "{} among {count}, at {}: {it:?}",
                        entry.about.name,
                        run.now()
                    )
                }));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn lasting_faults_come_along_and_undo_returns_to_the_old_run() {
    let mut tab = open("?explore");
    tab.give("run 9s; book ada \"Kim; or #1\"; freeze leslie; slow edsger 1s; hold ada -> grace; flap barbara up 4s down 1s");
    for line in [
        "loss 20%",
        "latency 1s",
        "partition ada,grace | edsger,barbara,leslie",
    ] {
        click(&mut tab, line);
    }
    let (were, faults, now) = (people(&tab), chips(&tab), tab.model.snapshot.now);

    for name in ["swim", "gossipsub"] {
        choose(&mut tab, named(name));
        assert_eq!(
            (people(&tab), chips(&tab)),
            (were.clone(), faults.clone()),
            "{name}"
        );
        assert!(
            tab.model
                .snapshot
                .nodes
                .iter()
                .any(|node| node.health.has_faults_by_hand())
        );
        assert_eq!(
            tab.model.session.run().round().to_string(),
            "5s",
            "the round adapts to the latency"
        );
    }

    tab.act(UNDO);
    tab.act(UNDO);
    assert_eq!(
        (
            tab.model.snapshot.choice.about().name,
            tab.model.snapshot.now
        ),
        ("flooding", now)
    );
    tab.act(Action::Time(TimeAction::Redo));
    assert_eq!(suited_protocol(&tab.model.session), Some(named("swim")));
}

#[test]
fn undo_returns_even_to_an_untouched_room() {
    let mut tab = open("");
    choose(&mut tab, named("gossipsub"));
    assert!(tab.model.features.time.strip().can_undo);
    assert!(tab.model.session.playback.is_playing);
    let caption = tab.model.caption();
    assert!(
        caption
            .second_line
            .starts_with("A new run with the same people, who are all linked."),
        "{caption:?}"
    );

    tab.act(UNDO);
    assert!(
        tab.model
            .features
            .first_minute
            .path_in_sight(&tab.model.route, tab.model.mode)
            .is_some()
    );
}

#[test]
fn flooding_gets_back_its_partner_its_links_and_its_timing() {
    let mut tab = open("?explore");
    tab.give("link ada edsger; set ttl 2; set gossip 3s; protocol flooding over fixed");
    let before = (
        links(&tab),
        tab.model.snapshot.settings.clone(),
        tab.model.snapshot.choice,
    );

    choose(&mut tab, named("swim"));
    choose(&mut tab, named("introducer"));
    choose(&mut tab, named("flooding"));
    assert_eq!(
        (
            links(&tab),
            tab.model.snapshot.settings.clone(),
            tab.model.snapshot.choice
        ),
        before
    );
}

#[test]
fn the_chosen_protocol_of_a_pair_survives_a_reload_and_a_link() {
    for name in ["swim", "piggyback"] {
        let mut tab = open("?explore");
        choose(&mut tab, named(name));
        tab.give("run 3s");
        tab.wait(2_000);
        let guest = open(&tab.hash());
        tab.reload();
        for tab in [&tab, &guest] {
            assert_eq!(tab.model.room.rules.entry, Some(named(name)));
        }
    }
}

#[test]
fn a_number_for_news_starts_afresh_and_one_for_members_changes_the_running_room() {
    for (name, seconds) in [("gossipsub", "0s"), ("swim", "3s")] {
        let mut tab = open("?explore");
        choose(&mut tab, named(name));
        tab.give("run 3s");
        let numbers = tab.model.room.rules.numbers.clone();
        let RulePiece::Number(number) = &numbers.rules[0].1[1] else {
            panic!("{numbers:?}")
        };

        assert_ne!(number.current, number.values[0].value);
        tab.act(number.values[0].action.clone());
        let RulePiece::Number(changed) = &tab.model.room.rules.numbers.rules[0].1[1] else {
            panic!()
        };
        assert_eq!(
            (changed.current, &*tab.model.snapshot.now.to_string()),
            (number.values[0].value, seconds),
            "{name}"
        );
    }
}

#[test]
fn a_very_large_room_switches_while_it_runs() {
    let mut tab = open("?explore");
    tab.give(&format!("set gossip off; new {FITTED_MAX}; run 1s"));
    let now = tab.model.snapshot.now;
    assert!(tab.model.snapshot.nodes.len() > FITTED_MAX && now.as_micros() > 0);
    choose(&mut tab, named("mail"));
    assert_eq!(
        (
            tab.model.snapshot.choice.about().name,
            tab.model.snapshot.now
        ),
        ("mail", now)
    );
}

#[test]
fn another_option_changes_nothing_else() {
    let mut tab = open("?explore");
    tab.give("new 5");
    choose(&mut tab, named("plumtree"));
    tab.give("set gossip 10s; set cache 77; unlink ada grace; run 1s");
    let room = |tab: &Tab| {
        let settings = tab
            .model
            .snapshot
            .settings
            .iter()
            .filter(|(name, _)| *name != "protocol");
        (Vec::from_iter(settings.cloned()), links(tab))
    };
    let before = room(&tab);
    choose(&mut tab, named("plumtree"));
    assert_eq!(
        (tab.model.snapshot.now.as_micros(), room(&tab)),
        (0, before)
    );
}

#[test]
fn flooding_reaches_those_who_have_come_under_another_protocol() {
    let mut tab = open("?explore");
    choose(&mut tab, named("rumor"));
    tab.give("new 12");
    choose(&mut tab, named("flooding"));
    tab.give("set peers 0; book ada Kim; run 60s");
    assert_eq!(lacking(&tab, 0), 0);
}

#[test]
fn a_chosen_latency_keeps_its_chip_under_flooding_and_ends_for_good() {
    let mut tab = open("?explore");
    let latency = |tab: &Tab| tab.model.session.run().links_by_hand().latency().clone();
    let own = latency(&tab);
    click(&mut tab, "latency 2s");
    let chosen = chips(&tab);
    for name in ["swim", "flooding", "rumor"] {
        choose(&mut tab, named(name));
        assert_eq!(
            (chips(&tab), latency(&tab).to_string()),
            (chosen.clone(), "2s".to_owned()),
            "{name}"
        );
    }

    let end = tab.model.room.faults[0].end.clone();
    tab.act(end);
    choose(&mut tab, named("flooding"));
    assert_eq!((chips(&tab).len(), latency(&tab)), (0, own));
}

#[test]
fn a_newcomer_does_not_inherit_a_fault_that_all_had_before_it() {
    let mut tab = open("?explore");
    tab.give("slow all 1s; lie ada version; drift grace +10%; new jimmy:81");
    let faults = |tab: &Tab| {
        let members = tab.model.session.run().members().values();
        Vec::from_iter(members.map(|member| member.health.manual_faults()))
    };
    let before = faults(&tab);
    choose(&mut tab, named("rumor"));
    assert_eq!(faults(&tab), before);
}

#[test]
fn a_room_that_has_grown_has_no_numbers_of_its_own_to_show() {
    let mut tab = open("?explore");
    choose(&mut tab, named("infect-and-die"));
    tab.give("new 3");
    tab.act(Action::Rules(RulesAction::ShowMe(named("infect-and-die"))));
    assert!(tab.model.session.showcase().is_some());
}

#[test]
fn repair_everything_ends_more_faults_than_are_listed() {
    let mut tab = open("?explore");
    tab.give("new 45; hold 8001 -> 8002..8050; loss 30%");
    assert_eq!(open_end(chips(&tab).len()), "+");
    let commands = repair_commands(&tab.model.session.history);
    tab.give(&crate::command::one_line(&commands));
    assert_eq!((chips(&tab).len(), open_end(0)), (0, ""));
}

#[test]
fn another_number_leaves_the_view_and_the_rules_as_they_are() {
    let mut tab = open("?explore");
    choose(&mut tab, named("gossipsub"));
    tab.act(Action::Stage(StageAction::View(View::Picture)));
    tab.act(Action::Rules(RulesAction::Show(true)));
    let RulePiece::Number(number) = tab.model.room.rules.numbers.rules[0].1[1].clone() else {
        panic!()
    };

    tab.act(number.values[0].action.clone());
    let look = |tab: &Tab| (tab.model.stage.view, tab.model.room.rules.fold);
    assert_eq!(look(&tab), (View::Picture, RulesFold::Open));
    choose(&mut tab, named("swim"));
    assert_eq!(look(&tab), (View::Both, RulesFold::OpenIfTheyFit));
}

#[test]
fn flooding_does_not_get_the_settings_of_another_room() {
    let link = open("?scenario=tell-a-few")
        .model
        .session
        .link(Extent::Moment, None);
    let other_rooms = [
        Event::Act(super::scenario("tell-a-few")),
        Event::Address(format!("#{link}")),
    ];
    for other_room in other_rooms {
        let mut tab = open("?explore");
        tab.give("set gossip 7s");
        choose(&mut tab, named("swim"));
        tab.send(other_room);
        assert_eq!(tab.model.snapshot.nodes.len(), 16);

        choose(&mut tab, named("flooding"));
        assert_ne!(tab.model.session.run().round(), Span::from_secs(7));
    }
}

#[test]
fn a_fit_says_how_to_get_back_and_undo_names_no_other_run() {
    let mut tab = open("?explore");
    tab.give("kill grace");
    choose(&mut tab, named("swim"));
    let echo = tab.model.feedback.echo.text().to_string();
    assert!(echo.contains("Undo brings back the previous run"), "{echo}");

    // An untouched scenario is not stored, so the stored run before is not the one that Undo brings back.
    tab.act(super::scenario("tell-a-few"));
    choose(&mut tab, named("swim"));
    assert!(tab.model.features.time.strip().can_undo);
}

#[test]
fn a_chosen_latency_has_the_first_chip() {
    let mut tab = open("?explore");
    for line in ["loss 20%", "isolate ada", "latency 1s"] {
        click(&mut tab, line);
    }
    assert_eq!(tab.model.room.faults[0].label, "Latency 1s");
}
