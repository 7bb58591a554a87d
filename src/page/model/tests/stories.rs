//! Under a chosen protocol, the page tells that protocol's story and not that of a book.

use super::browser::Tab;
use super::caption_laws::guest_of;
use super::fits::{choose, named};
use super::open;
use crate::analysis::diagnosis::{Awaited, Lack, Remedy, diagnose};
use crate::analysis::joining::add_node_command;
use crate::analysis::standing::Standing;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::faults::action::FaultAction;
use crate::page::subject::action::FollowAction;
use crate::page::subject::prospect::Prospects;
use crate::page::subject::recovery::{damage, is_due};
use crate::page::toolbar::action::RunAction;
use crate::protocol::guide::entries;
use crate::test_support::{cases, played};

/// Opens a room of so many people under a protocol, and lets it settle.
fn room(protocol: &str, people: usize, seed: u64) -> Tab {
    let mut tab = open("?explore");
    for _ in 0..seed {
        tab.act(Action::Runs(RunAction::FreshSeed));
    }
    if people > 5 {
        tab.give(&format!("new {}", people - 5));
    }
    choose(&mut tab, named(protocol));
    tab.give("run 15 rounds");
    tab
}

fn split(tab: &mut Tab) {
    tab.act(Action::Faults(FaultAction::Split));
}

fn line(tab: &Tab) -> String {
    tab.model.caption().second_line
}

fn accept(tab: &mut Tab) {
    let button = tab.model.caption().button.expect("a button");
    tab.act(button.action);
    assert_eq!(tab.model.feedback.echo.refused(), None);
}

#[test]
fn a_split_set_names_the_one_whose_update_is_stuck() {
    for name in ["Edsger", "Barbara", "Leslie"] {
        let mut tab = room("crdt", 5, 0);
        split(&mut tab);
        tab.give(&format!("book {name} Kim"));
        for _ in 0..4 {
            tab.give("run 4 rounds");
            assert_eq!(
                line(&tab),
                format!("{name}'s news cannot reach everyone: Ada and Grace are cut off.")
            );
        }
    }
}

#[test]
fn a_message_with_a_set_has_as_many_books_as_the_set() {
    let mut tab = room("crdt", 5, 0);
    tab.give("book ada Emma; book edsger Kim; delete edsger; run 20 rounds");
    assert!(tab.model.caption().headline().contains("6 books"));

    let cards = &tab.model.features.cards.view().contents;
    let counts = Vec::from_iter(cards.contents().filter_map(|card| {
        card.log
            .iter()
            .find(|line| line.content.ends_with(" books"))
    }));
    assert!(
        counts.iter().any(|line| line.content == "6 books"),
        "{counts:?}"
    );
    assert!(
        counts.iter().all(|line| line.content.as_str() <= "6 books"),
        "{counts:?}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn after_a_healed_split_the_room_recovers_by_itself_or_by_the_button() {
    let mut reunited = 0;
    let mut recovered = 0;
    for entry in entries().filter(|entry| entry.about.is_about_members()) {
        for (people, seed) in (0..cases(2, 10)).flat_map(|seed| [(5, seed), (12, seed)]) {
            let mut tab = room(entry.about.name, people, seed);
            split(&mut tab);
            tab.give("run 40 rounds; heal; run 60 rounds");
            let case = format!("{} among {people}, seed {seed}", entry.about.name);

            if damage(tab.model.session.run()).is_some() {
                assert_eq!(
                    tab.model.caption().rules[1],
                    "recovery::lasting_damage",
                    "{case}: {}",
                    line(&tab)
                );
                accept(&mut tab);
                tab.give("run 40 rounds");
                reunited += 1;
            }
            assert_eq!(
                damage(tab.model.session.run()),
                None,
                "{case}: {}",
                line(&tab)
            );
            recovered += usize::from(line(&tab).starts_with("The room has recovered"));
        }
    }
    assert!(
        reunited > 4 && recovered > reunited,
        "{reunited}, {recovered}"
    );
}

#[test]
fn no_recovery_is_told_during_a_fault_or_without_one() {
    let mut tab = room("swim", 5, 0);
    tab.give("freeze ada; freeze grace; thaw ada");
    assert!(!line(&tab).contains("recovered"));

    let mut tab = room("hyparview", 5, 0);
    let mut links = ["grace", "edsger", "barbara", "leslie"].into_iter();
    assert!(links.any(|other| tab.try_to_give(&format!("link ada {other}")).is_none()));
    assert!(!line(&tab).contains("recovered"));
}

#[test]
fn a_restarted_node_that_stays_dead_has_its_reason_and_no_remedy_that_wears_off() {
    let mut tab = room("heartbeat", 5, 0);
    tab.give("run 30 rounds; kill edsger; run 20 rounds; restart edsger");
    assert_eq!(
        line(&tab),
        "The false verdicts stay. A restarted node counts from 1 again, so its heartbeats look old."
    );
    assert_eq!(tab.model.caption().button, None);

    // By now Edsger knows nobody, and a join would wear off too.
    tab.give("book grace Kim; run 12 rounds");
    assert!(line(&tab).contains("counts from 1 again"), "{}", line(&tab));

    tab.give(
        "link edsger ada; link edsger grace; link edsger barbara; link edsger leslie; run 2 rounds",
    );
    assert_eq!(damage(tab.model.session.run()), None);
    assert!(!line(&tab).contains("recovered"));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn one_button_brings_a_book_across_a_cluster_that_has_parted() {
    for (protocol, label) in [
        ("swim", "Heal, link them, and switch protocols"),
        ("heartbeat", "Heal, link them, and switch protocols"),
        ("phi", "Heal, and switch to a protocol that repairs"),
        ("hyparview", "Heal, and let them join again"),
    ] {
        for is_healed in [false, true] {
            let mut tab = room(protocol, 5, 0);
            split(&mut tab);
            tab.give("book leslie Kim; run 40 rounds");
            assert_eq!(tab.model.caption().button.expect(protocol).label, label);
            if is_healed {
                tab.give("heal; run 20 rounds");
            }

            accept(&mut tab);
            tab.give("run 40 rounds");
            let run = tab.model.session.run();
            assert!(
                run.coverage().is_complete() && damage(run).is_none(),
                "{protocol}, {is_healed}"
            );
        }
    }
}

#[test]
fn the_wall_is_the_whole_reason_only_if_the_owners_side_has_heard() {
    let is_whole_reason = |lines| {
        let mut tab = room("heartbeat", 5, 0);
        split(&mut tab);
        tab.give(lines);
        line(&tab).contains("each side spreads only what it has")
    };
    assert!(is_whole_reason("book leslie Kim; run 40 rounds"));
    assert!(!is_whole_reason(
        "loss 100%; book leslie Kim; run 1s; loss 0%; run 40 rounds"
    ));
}

#[test]
fn a_book_has_its_remedy_where_the_false_verdicts_have_none() {
    let mut tab = room("heartbeat", 5, 0);
    tab.give("run 60s; kill grace; book edsger Kim; run 40s; restart grace; run 20s");
    assert!(line(&tab).contains("counts from 1 again"), "{}", line(&tab));
    accept(&mut tab);
    tab.give("run 60s");
    assert!(tab.model.session.run().coverage().is_complete());
}

#[test]
fn those_who_doubt_others_are_not_said_to_suspect_nothing() {
    let mut tab = room("heartbeat", 5, 0);
    split(&mut tab);
    tab.give("run 40s");
    assert!(line(&tab).contains(" trust"), "{}", line(&tab));
}

#[test]
fn the_restart_stays_the_reason_after_a_later_repair() {
    let mut tab = room("heartbeat", 5, 0);
    tab.give("run 300 rounds; kill edsger; run 30 rounds; restart edsger; run 30 rounds; freeze ada; thaw ada; run 5 rounds");
    assert!(line(&tab).contains("counts from 1 again"), "{}", line(&tab));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_reunion_has_a_link_for_every_verdict_whenever_it_is_pressed() {
    let mut presses = 0;
    for rounds in 1..25 {
        let mut tab = room("swim", 12, 0);
        split(&mut tab);
        tab.give("book leslie Kim; run 6 rounds");
        // Without a command, the caption may keep what it has tried out.
        for _ in 0..rounds {
            tab.give("run 1 round");
            tab.model.caption();
        }
        if tab
            .model
            .caption()
            .button
            .is_some_and(|button| button.label.contains("link them"))
        {
            accept(&mut tab);
            tab.give("run 45 rounds");
            assert_eq!(
                damage(tab.model.session.run()),
                None,
                "after {rounds} rounds"
            );
            presses += 1;
        }
    }
    assert!(presses > 10, "{presses}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_cure_that_is_kept_has_as_many_links_as_a_new_one() {
    let mut tab = room("swim", 12, 0);
    split(&mut tab);
    tab.give("book leslie Kim");
    let (mut run, leslie) = (tab.model.session.run().clone(), NodeId(8005));
    let kept = Prospects::default();
    let mut counts = Vec::new();
    for _ in 0..20 {
        run.run_until(run.now() + run.round(), u64::MAX);
        let Some(finding) = diagnose(&run, Lack::Rumor(leslie))
            .findings
            .into_iter()
            .next()
        else {
            continue;
        };
        let [old, new] = [&kept, &Prospects::default()].map(|prospects| {
            let steps = prospects
                .cure(&run, &finding, &Awaited::BookOf(leslie))?
                .steps;
            Some(
                steps
                    .iter()
                    .filter(|step| matches!(step, Remedy::Link(..)))
                    .count(),
            )
            .filter(|count| *count > 0)
        });
        counts.extend(old.zip(new));
    }
    assert!(
        counts.len() > 3 && counts.iter().all(|(old, new)| old == new),
        "{counts:?}"
    );
}

#[test]
fn a_remedy_without_a_finding_is_tried_out_too() {
    let is_offered = |lines: &str, remedy, awaited| {
        let run = played(&lines.replace("; ", "\n"));
        Prospects::default()
            .cure_by(&run, remedy, &[NodeId(8003)], &awaited)
            .is_some_and(|cure| cure.steps == [remedy])
    };
    for (more, helps) in [("run 1s", true), ("unlink 8002 8003", false)] {
        let line = format!("set gossip off; set peers 0; set topology line; new 3; {more}");
        assert_eq!(
            is_offered(
                &line,
                Remedy::StartGossip,
                Awaited::NextBookOf(NodeId(8001))
            ),
            helps,
            "{more}"
        );
    }
    for (more, helps) in [("run 1s", true), ("isolate 8003", false)] {
        let ring = format!(
            "set gossip 1s; set topology ring; protocol piggyback over swim; new 8; {more}"
        );
        assert_eq!(
            is_offered(&ring, Remedy::JoinAll, Awaited::Members),
            helps,
            "{more}"
        );
    }
}

#[test]
fn no_outcome_is_told_while_a_node_is_frozen_or_a_schedule_runs() {
    for (lines, is_told) in [
        ("", true),
        ("freeze ada; ", false),
        ("every 500s for 1s kill ada; ", false),
    ] {
        let mut tab = room("phi", 5, 0);
        tab.give(&format!(
            "{lines}freeze grace; run 1s; thaw grace; run 20 rounds"
        ));
        assert_eq!(is_due(tab.model.session.run()), is_told, "{lines}");
    }
}

#[test]
fn a_newcomer_is_no_recovery() {
    let mut tab = room("swim", 5, 0);
    tab.give("freeze grace; run 1s; thaw grace; run 20 rounds");
    assert!(line(&tab).contains("recovered"), "{}", line(&tab));
    tab.give("new jimmy; link jimmy ada; run 40 rounds");
    assert!(!line(&tab).contains("recovered"), "{}", line(&tab));
}

#[test]
fn an_overlay_has_not_settled_while_links_lead_to_the_dead() {
    let mut tab = room("cyclon", 5, 0);
    for (lines, is_settled) in [("kill grace", false), ("run 30 rounds", true)] {
        tab.give(lines);
        let standing = Standing::of(tab.model.session.run());
        assert_eq!(
            (
                standing.is_settled,
                standing.headline.contains("to the dead")
            ),
            (is_settled, !is_settled)
        );
    }
}

#[test]
fn the_dead_are_not_said_to_have_the_value() {
    let mut tab = room("crdt", 5, 0);
    tab.give("kill grace; book edsger Kim; run 10 rounds");
    assert!(
        tab.model
            .caption()
            .headline()
            .contains("The living have the same value: 6 books."),
        "{}",
        tab.model.caption().headline()
    );
}

#[test]
fn a_room_about_its_members_tells_of_them_until_the_visitor_gives_a_book() {
    let mut tab = room("hyparview", 5, 0);
    for (lines, state) in [
        ("new 1; run 9 rounds", "All 6 are connected."),
        ("freeze ada", "The 5 running nodes are connected."),
        (
            "thaw ada; isolate ada",
            "Only cut links hold the room together.",
        ),
        ("heal; book grace Kim; run 20 rounds", "Everyone has heard"),
        ("kill grace", "You killed Grace."),
    ] {
        tab.give(lines);
        let headline = tab.model.caption().headline();
        assert!(headline.contains(state), "{lines}: {headline}");
        assert_eq!(tab.model.room.standing.is_some(), !lines.contains("book"));
    }
}

#[test]
fn a_card_names_the_peers_that_it_swaps() {
    let mut tab = room("cyclon", 5, 0);
    let mut offers = Vec::new();
    for _ in 0..10 {
        tab.give("run 200ms");
        let lines = tab
            .model
            .features
            .cards
            .view()
            .contents
            .contents()
            .flat_map(|card| &card.log);
        offers
            .extend(lines.filter_map(|line| line.content.strip_prefix("swap ").map(str::to_owned)));
    }
    assert!(
        !offers.is_empty() && offers.iter().all(|names| names.contains(", ")),
        "{offers:?}"
    );
}

#[test]
fn a_set_begins_with_what_the_table_has() {
    let mut tab = open("?explore");
    tab.give("run 20s; protocol crdt over everyone; run 1ms");
    for card in tab.model.features.cards.view().contents.contents() {
        assert_eq!(card.answer.as_ref().map(|it| &*it.value), Some("5 books"));
    }
}

#[test]
fn a_merge_says_what_it_brought_even_if_the_table_knew_it_all() {
    // Only Leslie's table still has Ada's former favourite.
    let mut tab = open("?explore");
    tab.give("run 20s; isolate leslie; book ada Kim; run 20s; heal; protocol crdt over everyone; run 10 rounds");
    for card in tab.model.features.cards.view().contents.contents().take(4) {
        let merges = card
            .log
            .iter()
            .filter(|line| line.outcome.starts_with("now "));
        assert_eq!(
            Vec::from_iter(merges.map(|line| &*line.outcome)),
            ["now 6"],
            "{:?}",
            card.log
        );
    }
}

#[test]
fn a_remedy_that_takes_several_steps_is_one_button() {
    for (protocol, lines, label) in [
        ("mail", "freeze edsger; book ada Kim", "Thaw Edsger"),
        (
            "mail",
            "kill edsger; book ada Kim",
            "Restart Edsger, and switch to a protocol that repairs",
        ),
        ("scuttlebutt", "kill edsger; book ada Kim", "Restart Edsger"),
        (
            "scuttlebutt",
            "kill edsger; isolate edsger; book ada Kim",
            "End all faults",
        ),
    ] {
        let mut tab = room(protocol, 5, 0);
        tab.give(&format!("{lines}; run 20 rounds"));
        assert_eq!(tab.model.caption().button.expect(lines).label, label);
        accept(&mut tab);
        tab.give("run 20 rounds");
        assert!(tab.model.session.run().coverage().is_complete(), "{lines}");
    }
}

#[test]
fn a_remedy_for_an_answer_or_a_newcomer_ends_the_fault_behind_the_first() {
    for (protocol, lines) in [
        ("crdt", "freeze edsger; isolate edsger; book ada Kim"),
        (
            "introducer",
            "new jimmy; freeze ada; cut ada <-> jimmy; join jimmy ada",
        ),
    ] {
        let mut tab = room(protocol, 5, 0);
        tab.give(&format!("{lines}; run 10 rounds"));
        assert_eq!(
            tab.model.caption().button.expect(lines).label,
            "End all faults",
            "{}",
            line(&tab)
        );
    }
}

#[test]
fn each_finding_has_its_own_cure() {
    let mut tab = room("scuttlebutt", 5, 0);
    tab.give("freeze grace; kill edsger; book ada Kim; run 10 rounds");
    let (run, ada) = (tab.model.session.run(), NodeId(8001));
    let prospects = Prospects::default();
    let findings = diagnose(run, Lack::Rumor(ada)).findings;
    let cures = findings
        .iter()
        .map(|finding| prospects.cure(run, finding, &Awaited::BookOf(ada)));
    let cures = Vec::from_iter(cures.flatten().map(|cure| cure.steps));
    assert!(cures.len() == 2 && cures[0] != cures[1], "{cures:?}");
}

#[test]
fn a_remedy_that_does_not_help_is_not_offered() {
    // After ten rounds the deletion is forgotten, so that a restart brings the book back instead.
    let mut tab =
        open("?explore#set gossip 1s; protocol anti-entropy forget 10 over everyone; new 6");
    tab.give("run 8s; kill 8006; delete 8001; run 6s");
    let label = |tab: &Tab| {
        tab.model
            .caption()
            .button
            .map(|it| it.label)
            .unwrap_or_default()
    };
    assert!(label(&tab).starts_with("Restart "), "{}", label(&tab));

    tab.give("run 30s");
    assert!(!label(&tab).starts_with("Restart "), "{}", label(&tab));
}

#[test]
fn a_set_in_flight_names_its_peers() {
    let mut tab = room("cyclon", 5, 0);
    let mut titles = Vec::new();
    for _ in 0..10 {
        tab.give("run 200ms");
        titles.extend(crate::analysis::snapshot::titles::titles(
            tab.model.session.run(),
            None,
        ));
    }
    assert!(
        titles
            .iter()
            .any(|(_, title)| title.starts_with("swap ") && title.contains(", ")),
        "{titles:?}"
    );
    assert!(
        titles.iter().all(|(_, title)| !title.contains("node")),
        "{titles:?}"
    );
}

#[test]
fn the_partner_is_named_where_it_leaves_a_newcomer_out() {
    let mut tab = room("heartbeat", 5, 0);
    tab.act(Action::from(add_node_command(&tab.model.snapshot)));
    tab.give("run 30s");
    tab.act(Action::Follow(FollowAction::BookOf(NodeId(8001))));
    assert!(
        line(&tab).ends_with("Direct mail does not repeat the news."),
        "{}",
        line(&tab)
    );
}

#[test]
fn the_caption_says_what_the_chosen_protocol_goes_on_doing() {
    for (protocol, doing) in [
        ("cyclon", "swapping peers"),
        ("heartbeat", "heartbeats"),
        ("scuttlebutt", "version numbers"),
    ] {
        let mut tab = room(protocol, 5, 0);
        tab.give("book grace Kim; run 15 rounds");
        assert!(
            line(&tab).starts_with("Messages still fly: ") && line(&tab).contains(doing),
            "{}",
            line(&tab)
        );
    }
}

#[test]
fn the_meter_has_the_rate_of_a_protocol_whose_cost_is_not_that_of_a_book() {
    let rate = |protocol| {
        let tab = room(protocol, 5, 0);
        let per_round = tab.model.session.run().round().as_secs_f64();
        tab.model
            .room
            .protocol_rate
            .map(|rate| (rate.messages * per_round / 5.0).round())
    };
    // For each node and round: an offer and its answer, one set, and a heartbeat to each of the others.
    assert_eq!(
        ["cyclon", "crdt", "phi", "fixed", "rumor"].map(rate),
        [Some(2.0), Some(1.0), Some(4.0), Some(0.0), None]
    );
    assert!(rate("scuttlebutt") >= Some(1.0));
}

#[test]
fn behind_a_wall_the_remedy_for_a_lost_book_heals_too() {
    let mut tab = room("gossipsub", 5, 0);
    split(&mut tab);
    tab.give("run 20s; book ada Kim; run 40s");
    accept(&mut tab);
    tab.give("run 20 rounds");
    assert!(tab.model.session.run().coverage().is_complete());
}

#[test]
fn a_node_that_is_dead_beyond_a_wall_is_not_restarted_without_a_heal() {
    let mut tab = room("scuttlebutt", 5, 0);
    split(&mut tab);
    tab.give("book leslie Kim; run 30s; kill ada; run 30s");
    assert_eq!(
        tab.model.caption().button.expect("a remedy").label,
        "End all faults"
    );
}

#[test]
fn an_average_is_nobodys_news_and_a_restart_brings_a_new_number() {
    let mut tab = room("averaging", 5, 0);
    split(&mut tab);
    tab.act(Action::from(add_node_command(&tab.model.snapshot)));
    tab.give("run 30s");
    assert!(
        line(&tab).contains("cut off") && !line(&tab).contains("news"),
        "{}",
        line(&tab)
    );

    tab.give("heal; kill edsger; run 9s; restart edsger");
    assert!(line(&tab).contains("newly drawn number"), "{}", line(&tab));
}

#[test]
fn where_nobody_passes_news_on_only_its_owner_can_tell_the_outsider() {
    let mut tab = room("mail", 5, 0);
    tab.act(Action::Follow(FollowAction::Dare {
        origin: NodeId(8005),
        outsider: NodeId(8004),
    }));
    tab.give("freeze grace");
    assert_eq!(line(&tab), "Barbara can still hear it from Leslie.");
}

fn grown(protocol: &str, newcomers: usize, seed: u64) -> Tab {
    let mut tab = room(protocol, 5, seed);
    for _ in 0..newcomers {
        tab.act(Action::from(add_node_command(&tab.model.snapshot)));
    }
    tab.give("run 15 rounds");
    tab
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_overlay_that_has_grown_carries_a_book_to_all_or_says_that_it_is_apart() {
    for (protocol, seed) in
        (0..cases(3, 20)).flat_map(|seed| [("cyclon", seed), ("hyparview", seed)])
    {
        let mut tab = grown(protocol, 7, seed);
        if damage(tab.model.session.run()).is_some() {
            assert!(
                line(&tab).starts_with("The room stays apart"),
                "{protocol}, {seed}: {}",
                line(&tab)
            );
        } else if protocol == "cyclon" {
            tab.give("book leslie Kim; run 30 rounds");
            assert!(tab.model.session.run().coverage().is_complete(), "{seed}");
        }
    }
}

#[test]
fn a_room_has_not_recovered_while_two_nodes_have_never_met() {
    let mut tab = room("phi", 5, 0);
    tab.give("kill grace; run 20s");
    tab.act(Action::from(add_node_command(&tab.model.snapshot)));
    tab.give("run 20s; restart grace; run 60s");
    assert!(
        tab.model.caption().headline().contains("do not know yet")
            && !line(&tab).contains("recovered"),
        "{}",
        line(&tab)
    );
}

#[test]
fn a_long_split_stays_the_reason_under_a_detector_that_forgets() {
    let mut tab = room("memberlist", 5, 0);
    tab.give("book grace Kim; run 10s");
    split(&mut tab);
    tab.give("run 200s");
    assert!(!line(&tab).contains("repeat"), "{}", line(&tab));
}

#[test]
fn a_guest_is_greeted_beside_the_reason_and_the_remedy() {
    let mut tab = open("?explore");
    tab.give("run 20s; freeze edsger; book ada Kim; run 20s");
    let caption = guest_of(&tab).model.caption();
    assert_eq!(
        caption.second_line,
        "Edsger is frozen, and still believes Dune."
    );
    assert_eq!(caption.button.expect("a remedy").label, "Thaw Edsger");
    assert_eq!(
        caption.notes,
        ["Someone has shared this simulation of a gossip protocol."]
    );
}

#[test]
fn an_overlay_has_words_for_a_stranger_and_for_a_room_that_hardly_runs() {
    for (lines, words) in [
        ("new jimmy; run 5s", "Jimmy knows nobody"),
        ("freeze; run 1s", "nobody talks"),
        ("kill 8002..8005; run 1s", "Only one node is running"),
    ] {
        let mut tab = room("cyclon", 5, 0);
        tab.give(lines);
        let caption = tab.model.caption();
        let said = format!("{} {}", caption.headline(), caption.second_line);
        assert!(said.contains(words), "{lines}: {said}");
    }
}
