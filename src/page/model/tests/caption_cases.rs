//! Captions that were once false, each with the steps that lead there.

use super::browser::{Browser, Tab};
use super::caption_laws::{difference_elsewhere, guest_of};
use super::caption_rules::{FORGED, take};
use super::{open, printed};
use crate::analysis::why::why;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::action::tests::pressed;
use crate::page::faults::action::FaultAction;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::runs::link::Extent;
use crate::test_support::played;

fn after(address: &str, steps: &[&str]) -> Tab {
    let mut tab = open(address);
    for step in steps {
        match *step {
            "Split" => tab.act(Action::Faults(FaultAction::Split)),
            _ => take(&mut tab, step, &mut |_| {}),
        }
    }
    tab.act(Action::Time(TimeAction::Pause));
    tab
}

/// Takes steps in the room of the home page, once all have heard each other.
fn in_ring(steps: &[&str]) -> Tab {
    after("?explore", &[&["run 12s"], steps].concat())
}

fn said(tab: &Tab) -> String {
    let caption = tab.model.caption();
    format!("{} | {}", printed(&caption), caption.second_line)
}

#[track_caller]
fn assert_says(tab: &Tab, present: &[&str], absent: &[&str]) {
    let said = said(tab);
    assert!(
        present.iter().all(|it| said.contains(it)) && !absent.iter().any(|it| said.contains(it)),
        "{said}"
    );
}

/// Returns a tab whose room has had the lines of a file typed.
fn typed(lines: &str) -> Tab {
    let mut tab = open("?scenario=empty-room");
    lines.lines().for_each(|line| tab.give(line));
    tab
}

#[test]
fn the_wall_is_blamed_if_a_restart_would_not_help() {
    let steps = [
        "book ada Kim",
        "link ada edsger",
        "kill grace",
        "freeze leslie",
        "Split",
        "run 30s",
    ];
    let tab = in_ring(&steps);
    assert_says(
        &tab,
        &["Edsger and Barbara are cut off", "[Heal the network]"],
        &["depend"],
    );

    let answer = why(tab.model.session.run(), NodeId(8003), NodeId(8001)).expect("both are there");
    assert!(
        answer.sentence.ends_with("Try: heal."),
        "{}",
        answer.sentence
    );
}

#[test]
fn no_fault_is_blamed_alone_if_both_ways_have_two() {
    let tab = after(
        "?explore",
        &[
            "run 12s",
            "book ada Kim",
            "kill grace",
            "freeze leslie",
            "Split",
            "run 30s",
        ],
    );
    assert_says(&tab, &["[End all faults] | Several faults"], &["depend"]);
}

#[test]
fn faults_that_must_all_end_are_blamed_together() {
    let mut tab = typed(
        "set topology line; set peers 0; set gossip 1s; new 4\nrun 5s\nkill 8002\nfreeze 8003\ncut 8003 <-> 8004\nbook 8001 Kim\nrun 10s",
    );
    let findings = &tab
        .model
        .story
        .subject
        .followed()
        .expect("a book")
        .stop
        .as_ref()
        .expect("a stop")
        .diagnosis
        .findings;
    assert!(
        findings.iter().all(|finding| !finding.cause.blames_fault()),
        "{findings:?}"
    );
    assert_says(&tab, &["everal faults"], &[]);

    tab.give("restart 8002");
    tab.give("run 10s");
    assert_says(&tab, &["everal faults"], &["cut off", "depends"]);
}

#[test]
fn a_loss_at_a_wall_that_still_stands_is_told_as_past() {
    let tab = in_ring(&[
        "protocol mail over everyone",
        "run 10s",
        "Split",
        "book ada Kim",
        "run 30s",
    ]);
    assert_says(
        &tab,
        &["lost on the way", "still split"],
        &["cut off", "Heal the network"],
    );
}

#[test]
fn a_cause_that_no_thaw_mends_comes_before_a_frozen_node() {
    let tab = in_ring(&["set ttl 1", "freeze barbara", "book ada Kim", "run 20s"]);
    assert_says(&tab, &["[Raise the TTL", "Barbara is frozen"], &["Thaw"]);
}

#[test]
fn a_forecast_tries_the_end_of_a_fault_before_the_book_leaves() {
    let tab = in_ring(&["protocol plumtree", "run 30s", "kill grace", "Split"]);
    assert_says(&tab, &["cut off"], &["everal faults"]);
}

#[test]
fn a_split_is_not_blamed_on_missing_joins() {
    let tab = in_ring(&[
        "latency 100ms; set gossip 1s; protocol flooding over swim; run 30s",
        "Split",
        "run 60s",
    ]);
    assert_says(&tab, &["You split the room"], &["has not formed", "join"]);
}

#[test]
fn the_end_of_all_faults_is_named_as_that() {
    let faults = ["kill grace", "freeze leslie", "Split", "run 1s"];
    let tab = in_ring(&[&faults[..], &["heal; thaw; restart all"]].concat());
    assert_says(&tab, &["You ended all faults."], &[]);

    let tab = in_ring(&[&faults[..], &["heal; restart all"]].concat());
    assert_says(&tab, &["You restarted all dead nodes."], &[]);

    let tab = in_ring(&["freeze grace; freeze leslie", "thaw grace", "thaw leslie"]);
    assert_says(&tab, &["You thawed Leslie."], &[]);
}

#[test]
fn the_grown_room_says_that_it_has_undone_the_faults() {
    let mut tab = open("");
    for step in ["[Tell Ada]", "play 12", "[Next]", "kill grace", "step 3"] {
        take(&mut tab, step, &mut |_| {});
    }
    assert_says(&tab, &["60 people", "Your changes were undone first."], &[]);
}

#[test]
fn a_fault_is_blamed_only_for_the_nodes_that_its_end_helps() {
    let tab = in_ring(&["Split", "loss 100%", "book ada Kim", "run 10s"]);
    let stop = tab
        .model
        .story
        .subject
        .followed()
        .and_then(|it| it.stop.clone())
        .expect("a stop");
    let sizes = Vec::from_iter(
        stop.diagnosis
            .findings
            .iter()
            .map(|it| (it.cause.blames_fault(), it.nodes.len())),
    );
    assert_eq!(sizes, [(false, 3), (true, 1)], "{}", said(&tab));
}

#[test]
fn all_lost_copies_count_while_the_loss_lasts() {
    let tab = in_ring(&[
        "protocol infect-and-die",
        "run 10s",
        "loss 100%",
        "book ada Kim",
        "run 10s",
    ]);
    assert_says(&tab, &["2 messages were lost"], &[]);
}

#[test]
fn what_happens_only_on_a_copy_is_not_told_as_past() {
    let tab = after("?explore", &["protocol rumor", "run 10s", "Split"]);
    assert_says(&tab, &["You split the room"], &["lost interest"]);
}

#[test]
fn a_heal_promises_nothing_beside_an_obstacle() {
    let tab = in_ring(&[
        "protocol anti-entropy",
        "run 30s",
        "book ada Kim; kill ada",
        "Split",
        "heal",
        "run 60s",
    ]);
    assert_says(&tab, &["Ada, who is dead"], &["make up for"]);
}

#[test]
fn an_action_comes_before_the_replay_of_a_showcase() {
    let tab = after("?scenario=friends-in-reserve", &["run 10ms", "Split"]);
    assert_says(&tab, &["You split the room"], &[]);
}

#[test]
fn joins_of_one_instant_are_named_together() {
    let tab = in_ring(&["join edsger ada; join barbara ada"]);
    assert_says(&tab, &["You made Edsger and Barbara ask Ada"], &[]);
}

#[test]
fn the_picture_counts_those_that_have_forgotten_the_dead() {
    let tab = after(
        "?explore",
        &[
            "protocol flooding over heartbeat",
            "run 20s",
            "loss 100%",
            "run 240s",
        ],
    );
    assert_says(&tab, &["4 of 4 think Ada is dead"], &[]);
    assert_eq!(
        tab.model.room.doubt_counts(&tab.model.snapshot.doubts, 0),
        [0, 4]
    );
}

#[test]
#[ignore = "slow"]
fn nothing_is_blamed_beyond_the_budget() {
    let tab = typed(
        "set gossip 1s; set ttl 20; set topology random 3; new 140\n\
        isolate 8002; hold 8001 -> 8002; loss 100% to 8002\nbook 8001 Kim\nrun 6s",
    );
    assert_says(&tab, &["too large to try out"], &["cut off", "Heal"]);
}

#[test]
fn sides_that_have_dropped_each_other_do_not_depend_on_the_dead() {
    for membership in ["cyclon", "hyparview", "heartbeat"] {
        let switch =
            format!("latency 100ms; set gossip 1s; protocol flooding over {membership}; run 30s");
        let split =
            "kill edsger; run 30s; partition ada,grace,edsger | barbara,leslie; run 60s; heal";
        let tab = in_ring(&[&switch, split, "book ada Holes", "run 120s"]);
        assert_says(
            &tab,
            &[if membership == "heartbeat" {
                "The false verdicts stay"
            } else {
                "The room stays apart"
            }],
            &["depend", "Restart"],
        );
    }
}

#[test]
fn a_staged_case_outlasts_a_reload_and_a_link() {
    let mut tab = after(
        "?explore",
        &["run 20s", "set versions off", "[Let an old]", "play 30"],
    );
    assert_says(&tab, &["The old book, Dune, is back on 4 cards"], &[]);
    assert_eq!(difference_elsewhere(&mut tab), None);
}

#[test]
fn a_released_address_with_a_viewpoint_has_its_headline() {
    let address = include_str!("../../../../tests/released/addresses/a6d0a50.txt");
    let tab = Browser::default().open(address.trim_end());
    assert_says(&tab, &["The old book, Dune, is back on 4 cards"], &[]);
}

#[test]
fn a_link_from_the_first_minute_has_the_same_subject_and_greets_a_first_visitor() {
    let mut tab = after(
        "",
        &[
            "[Tell Ada]",
            "play 3",
            "kill grace",
            "freeze leslie",
            "Split",
            "run 30s",
        ],
    );
    tab.act(pressed("new 1"));
    tab.give("run 30s");
    assert_eq!(difference_elsewhere(&mut tab), None);

    let guest = guest_of(&tab);
    assert_says(&guest, &["Someone added", "Several faults"], &[]);
    assert!(
        guest
            .model
            .caption()
            .notes
            .concat()
            .contains("simulation of a gossip protocol")
    );
    assert!(!guest.query().contains("seen"), "{}", guest.query());
}

#[test]
fn a_viewpoint_that_does_not_fit_is_ignored() {
    let address = |tab: &Tab| tab.shared_address(Extent::Moment);
    let seen = address(&in_ring(&["book grace Kim", "run 1s"]));
    let other = address(&in_ring(&["kill ada", "run 2s"]));
    let parameter =
        &seen[seen.find("?seen=").expect("a parameter")..seen.find('#').expect("a link")];
    let link = &other[other.find('#').expect("a link")..];

    let plain = said(&Browser::default().open(link));
    for query in [parameter, "?seen=", "?seen=%%%", "?seen=e30"] {
        let tab = Browser::default().open(&format!("{query}{link}"));
        assert_eq!(
            (said(&tab), tab.model.feedback.echo.refused()),
            (plain.clone(), None),
            "{query}"
        );
    }
}

#[test]
fn a_changed_option_is_named_with_both_values() {
    let tab = in_ring(&[
        "protocol flooding over cyclon view 4",
        "run 1s",
        "protocol flooding over cyclon view 6",
    ]);
    assert_says(
        &tab,
        &["You set Cyclon's “View size” to 6, from 4."],
        &["Flooding"],
    );
}

#[test]
fn each_fault_is_named_with_its_effect_on_the_protocol() {
    let steps = [
        ("kill grace", "You killed Grace."),
        ("freeze ada", "You froze Ada."),
        ("Split", "You split"),
        ("heal", "You healed"),
    ];
    for protocol in [
        "crdt",
        "push-sum",
        "averaging",
        "flooding over swim",
        "flooding over phi",
        "flooding over heartbeat",
    ] {
        let mut tab = in_ring(&[
            &format!("latency 100ms; set gossip 1s; protocol {protocol}"),
            "run 30s",
        ]);
        let layer = usize::from(protocol.contains("over"));
        let layer = [
            crate::protocol::Layer::Dissemination,
            crate::protocol::Layer::Membership,
        ][layer];
        let entry = crate::protocol::guide::running(tab.model.session.run().choice(), layer)
            .expect(protocol);
        let effects = entry.guide.effects.as_ref().expect(protocol);

        for ((step, action), effect) in
            steps
                .into_iter()
                .zip([effects.crash, effects.pause, effects.split, effects.heal])
        {
            match step {
                "Split" => tab.act(Action::Faults(FaultAction::Split)),
                _ => tab.give(step),
            }
            assert_says(&tab, &[action, effect], &[]);
        }
    }
}

#[test]
fn a_frozen_node_seems_dead_only_to_those_who_think_so() {
    let tab = in_ring(&[
        "latency 100ms; set gossip 1s; protocol flooding over swim",
        "run 30s",
        "freeze grace",
    ]);
    assert_says(&tab, &["Nobody suspects Grace now."], &["seems dead"]);
}

#[test]
fn a_protocol_that_has_not_begun_has_no_answers() {
    for protocol in ["averaging", "push-sum", "crdt"] {
        let tab = after("?explore", &["run 12s", &format!("protocol {protocol}")]);
        assert_says(&tab, &["has not begun"], &["0.0", "new favourite"]);
        assert_eq!(
            tab.model
                .features
                .cards
                .view()
                .contents
                .clone()
                .question()
                .expect("a question")
                .meter
                .to_string(),
            "No answer yet"
        );
    }
}

#[test]
fn an_average_offers_what_matters_to_it() {
    let mut tab = after(
        "?explore",
        &["run 12s", "protocol push-sum", "[Adjust]", "run 2s"],
    );
    assert_says(&tab, &["[Lose 30%"], &[]);

    tab.give("run 40s");
    take(&mut tab, "[Add a node]", &mut |_| {});
    tab.give("run 60s");
    assert_says(&tab, &["You added", "Every guess"], &[]);
}

#[test]
fn a_detour_that_uses_up_the_ttl_is_named() {
    let tab = after(
        "?explore",
        &[
            "run 14s; link grace leslie; set ttl 2; latency 4s ada -> leslie; book ada Solaris",
            "run 5m",
        ],
    );
    assert_says(
        &tab,
        &[
            "4 of 5",
            "A detour reached Leslie first, with its TTL spent",
            "[Raise the TTL to 3]",
        ],
        &[],
    );
}

#[test]
fn a_ghost_entry_is_named() {
    const ROOM: &str = "seed 1998\nlatency uniform 100ms..200ms\nset gossip 500ms\nset topology complete\n\
        protocol mail over heartbeat fail 9 cleanup CLEANUP\nnew 4\nrun 3s\nkill 8003\nrun 20s";

    for (cleanup, is_named) in [("9", true), ("30", false)] {
        let mut tab = Tab::with_room(played(&ROOM.replace("CLEANUP", cleanup)));
        tab.give("run 1s");
        assert_eq!(
            said(&tab).contains("is forgotten too early"),
            is_named,
            "{}",
            said(&tab)
        );
    }
}

#[test]
fn a_button_goes_with_its_sentence() {
    let mut tab = typed("set topology line; set gossip 1s; set ttl 3; new 8\nrun 20s");
    assert_says(&tab, &["Nodes have added peers", "fixed links]"], &[]);

    tab.give("set cache 1; run 10s");
    assert_says(&tab, &["forget which messages"], &["fixed links"]);
}

#[test]
fn only_a_staged_case_is_one() {
    let tab = after(
        "?explore",
        &[
            "set versions off; set versions on",
            "set gossip off",
            "book ada Emma",
            "gossip ada",
        ],
    );
    assert_says(&tab, &[], &["still has", "rules back"]);
}

#[test]
fn a_case_that_faults_would_hide_offers_their_end_first() {
    let tab = in_ring(&[
        "Split",
        "set forward off",
        "[End the faults first]",
        "[Send a new book]",
        "play 15",
    ]);
    assert_says(&tab, &["peers have heard"], &[]);
}

#[test]
fn a_frozen_node_does_not_hide_one_that_still_waits() {
    let tab = typed(
        "set topology complete; new 7; run 5s; freeze 8007; latency 60s to 8006\nbook 8001 Kim; run 15s",
    );
    assert_says(&tab, &["5 of 7"], &["Every running node"]);
}

#[test]
fn a_lost_copy_is_not_called_a_duplicate() {
    let tab = typed(
        "new ada; new bob; new cy; new dee; link ada bob,cy; link cy bob; link bob dee\n\
         set peers 0; set ttl 2; loss 99% ada -> bob\nbook ada Kim; run 10s",
    );
    assert_says(&tab, &["Kim"], &["duplicate"]);
}

#[test]
fn a_wall_is_blamed_even_if_the_way_behind_it_is_very_slow() {
    let tab = typed(
        "set topology complete; new 3; latency 5m to 8003; isolate 8003\nbook 8001 Kim; run 10s",
    );
    assert_says(&tab, &["cut off"], &["even if all faults"]);
}

#[test]
fn a_held_link_is_no_chance() {
    let tab = typed(
        "new ada; new grace; new tod; protocol flooding over everyone; hold ada -> tod; freeze grace\nbook ada Kim; run 10s",
    );
    assert_says(&tab, &["Kim"], &["y chance"]);
}

#[test]
fn a_script_is_not_called_silent_before_it_has_had_a_round() {
    for pause in ["set gossip off", "freeze all"] {
        let tab = in_ring(&[pause, "script quiet \"fn on_timer() { }\"", "run 10s"]);
        assert_says(&tab, &[], &["has sent nothing"]);
    }
}

#[test]
fn no_node_is_said_to_drop_links_while_all_are_frozen() {
    let frozen = |whom: &str| in_ring(&["protocol flooding over cyclon", "run 5s", whom]);
    assert_says(&frozen("freeze grace"), &["drop their links"], &[]);
    assert_says(&frozen("freeze all"), &[], &["drop their links"]);
}

#[test]
fn a_total_loss_is_not_blamed_on_an_earlier_fault() {
    assert_says(
        &in_ring(&["freeze grace", "loss 100%"]),
        &[],
        &["still cannot"],
    );
}

fn dared(steps: &[&str]) -> Tab {
    dared_in(in_ring(&[]), steps)
}

fn dared_in(mut tab: Tab, steps: &[&str]) -> Tab {
    tab.act(Action::Follow(FollowAction::Dare {
        origin: NodeId(8001),
        outsider: NodeId(8004),
    }));
    steps
        .iter()
        .for_each(|step| take(&mut tab, step, &mut |_| {}));
    tab
}

#[test]
fn a_dare_is_not_won_while_the_secret_is_under_way() {
    let with = |fault| dared(&["freeze edsger", fault, "book ada Kim", "run 30s"]);
    assert_says(&with("latency 60s leslie -> barbara"), &[], &["You kept"]);
    assert_says(
        &with("cut leslie -> barbara"),
        &["You kept Kim from Barbara"],
        &[],
    );
}

#[test]
fn a_dare_knows_how_far_a_flood_goes() {
    assert_says(&dared(&["set ttl 1"]), &["Nobody can pass"], &[]);
    assert_says(
        &dared_in(in_ring(&["set forward off"]), &["freeze grace"]),
        &["Nobody can pass"],
        &[],
    );
    assert_says(
        &dared(&["set ttl 2"]),
        &["can still hear it from Leslie."],
        &[],
    );
}

#[test]
fn a_teller_that_has_left_is_not_the_visitor() {
    assert_says(
        &dared(&["freeze edsger", "book ada Kim", "run 12s", "remove leslie"]),
        &[],
        &["from you"],
    );
}

#[test]
fn a_corrected_forgery_is_an_aside_while_another_book_is_followed() {
    let forged = in_ring(&["book ada Emma", "run 20s", FORGED, "run 3s"]);
    assert_says(&forged, &["Ada heard of the false version 9"], &[]);

    let elsewhere = in_ring(&[
        "book ada Emma",
        "run 20s",
        FORGED,
        "book grace We",
        "run 3s",
    ]);
    assert_says(&elsewhere, &["Meanwhile, Ada has answered a forgery"], &[]);
}

#[test]
fn one_of_two_faults_is_not_blamed_for_a_node_that_is_also_slow() {
    let tab = typed(
        "set gossip 1s; latency uniform 50ms..150ms; set topology ring; new 7\nrun 2s; protocol flooding over hyparview\nrun 5s\n\
         partition 8001..8003 | 8004..8007; set ttl 2; freeze 8005\nrun 13s\nbook 8006 Kim; slow 8001 2s\nrun 2s",
    );
    let stop = tab.model.story.subject.pictured().unwrap().stop.as_ref();
    let findings = &stop.expect("a stop").diagnosis.findings;
    assert!(
        findings.iter().all(|finding| !finding.cause.blames_fault()),
        "{findings:?}"
    );
}
