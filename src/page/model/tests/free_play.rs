//! Tests of what spawning, killing, freezing and splitting show in free play.

use super::browser::Tab;
use super::visitor::checklist::Checklist;
use super::visitor::oracle;
use super::{UNDO, caption, open};
use crate::analysis::diagnosis::missing;
use crate::analysis::joining::add_node_command;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::page::action::tests::pressed;
use crate::page::action::{Action, Dialog, Place};
use crate::page::caption::Caption;
use crate::page::faults::action::FaultAction;
use crate::page::first_minute::path::Step;
use crate::page::room::action::RoomAction;
use crate::page::subject::forecast::Fate;
use crate::page::toolbar::action::RunAction;
use crate::page::write::action::WriteAction;
use crate::protocol::Membership;
use crate::runs::link::Extent;
use crate::simulation::Status;
use crate::test_support::cases;

/// Opens the home page, and waits until everyone knows every book.
fn settled() -> Tab {
    let mut tab = open("");
    tab.give("run 9s");
    tab
}

fn add_node(tab: &mut Tab) {
    tab.act(Action::from(add_node_command(&tab.model.snapshot)));
}

fn story(tab: &Tab) -> &Caption {
    tab.model.pacer.shown()
}

/// Presses the caption's button, which has this label, and lets its effect come.
#[track_caller]
fn press_offer(tab: &mut Tab, label: &str) {
    let offer = story(tab)
        .button
        .clone()
        .unwrap_or_else(|| panic!("{}", caption(tab)));
    assert_eq!(offer.label, label, "{}", caption(tab));
    tab.act(offer.action);
    tab.give("run 14s");
}

fn own_commands(tab: &Tab) -> Vec<String> {
    let session = &tab.model.session;
    let own = &session.run().commands()[session.history.beginning().commands().len()..];
    own.iter().map(|given| given.command.to_string()).collect()
}

fn agrees(tab: &Tab) -> bool {
    missing(tab.model.session.run()).next().is_none()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn newcomers_get_in_whatever_was_lost_or_broken_when_they_came() {
    for seed in 1..=cases(6, 100) {
        for (fault, end) in [
            ("loss 20%", "loss 0%"),
            ("loss 100%", "loss 0%"),
            ("partition ada,grace | 8003..8005", "heal"),
            ("freeze grace,leslie", "thaw"),
        ] {
            let mut tab = open("");
            tab.act(Action::Runs(RunAction::Seed(seed.to_string())));
            tab.give(fault);
            for _ in 0..7 {
                add_node(&mut tab);
                tab.give("run 500ms");
            }
            tab.give(&format!("{end}; run 120s"));
            assert!(agrees(&tab), "seed {seed}, {fault}: {}", caption(&tab));
        }
    }
}

#[test]
fn a_join_brings_no_other_command_along() {
    let mut tab = settled();
    tab.give("new jimmy join ada");
    assert_eq!(own_commands(&tab), ["new jimmy join ada"]);
}

#[test]
fn a_node_that_is_added_during_a_split_is_on_its_introducers_side() {
    let mut tab = settled();
    tab.act(Action::Faults(FaultAction::Split));
    add_node(&mut tab);

    assert!(
        caption(&tab).starts_with("You added Frances."),
        "{}",
        caption(&tab)
    );
    assert_eq!(tab.model.snapshot.sides.iter().max(), Some(&1));
    tab.give("run 3s");
    assert_eq!(tab.model.snapshot.nodes[5].knows, 6);
    tab.act(UNDO);
    assert_eq!(own_commands(&tab).len(), 1);
}

#[test]
fn a_join_that_fails_is_explained_and_mended_by_one_press() {
    let mut tab = settled();
    tab.give("kill ada; new jimmy join ada");
    assert_eq!(
        caption(&tab),
        "You added Jimmy. Jimmy has not got in. Jimmy wants to join through Ada, but Ada is dead."
    );
    press_offer(&mut tab, "Let Jimmy join through Grace");
    assert!(agrees(&tab));

    let mut tab = settled();
    tab.give("set retry-join off; loss 100%; new jimmy join ada; loss 0%; run 30s");
    assert!(
        caption(&tab).ends_with("the request or its answer was lost, and retry-join is off."),
        "{}",
        caption(&tab)
    );
    press_offer(&mut tab, "Let newcomers ask again");
    assert!(agrees(&tab));
}

#[test]
fn a_kill_and_one_press_show_the_way_around_it() {
    let mut tab = settled();
    tab.give("kill grace");
    assert_eq!(
        caption(&tab),
        "You killed Grace. Ada's next book can still go round by Leslie."
    );
    assert_eq!(
        story(&tab).second_line,
        "Messages to Grace are lost, and no sender notices."
    );

    press_offer(&mut tab, "Try it: give Ada a new book");
    assert_eq!(
        story(&tab).second_line,
        "Grace is dead. The book went round by Leslie."
    );
    press_offer(&mut tab, "Restart Grace");
    assert!(agrees(&tab));
}

#[test]
fn a_split_and_two_presses_show_halves_that_disagree_and_then_agree() {
    for address in ["", "?explore"] {
        let mut tab = open(address);
        tab.give("run 9s");
        tab.act(Action::Faults(FaultAction::Split));
        assert!(
            caption(&tab)
                .contains("cannot reach everyone. Edsger, Barbara and Leslie are cut off."),
            "{}",
            caption(&tab)
        );

        press_offer(&mut tab, "Try it: give Ada a new book");
        assert!(!agrees(&tab));
        press_offer(&mut tab, "Heal the network");
        assert!(
            caption(&tab).ends_with("Everyone has heard that Ada now likes Solaris."),
            "{}",
            caption(&tab)
        );
    }
}

#[test]
fn each_fault_is_tried_out_where_it_matters_and_then_repaired() {
    for (fault, origin, repair) in [
        ("cut edsger barbara", "Edsger", "Heal the network"),
        ("freeze barbara", "Edsger", "Thaw Barbara"),
        ("hold grace -> ada", "Grace", "Release what is held"),
        ("loss 5%", "Ada", "Turn the loss off"),
        ("set ttl 1", "Ada", "Raise the TTL to 2"),
    ] {
        let mut tab = settled();
        tab.give(fault);
        press_offer(&mut tab, &format!("Try it: give {origin} a new book"));
        press_offer(&mut tab, repair);
        assert!(
            agrees(&tab) && tab.model.snapshot.faults.is_empty(),
            "{fault}"
        );
    }
}

#[test]
fn a_link_that_cannot_carry_a_message_is_no_way_of_the_book() {
    for fault in [
        "cut ada <-> grace",
        "kill grace",
        "freeze grace",
        "loss 100% to grace",
        "unlink ada grace",
    ] {
        let mut tab = settled();
        let has_way = |tab: &Tab| {
            tab.model
                .room
                .followed_news
                .as_ref()
                .unwrap()
                .ways
                .contains(&(0, 1))
        };
        assert!(has_way(&tab));
        tab.give(fault);
        assert!(!has_way(&tab), "{fault}");
    }
}

#[test]
fn the_first_minute_steps_back_and_returns_with_its_step() {
    let mut tab = settled();
    tab.give("new jimmy join ada; run 3s");
    assert!(!format!("{:?}", story(&tab)).contains("Tell"));

    tab.act(Step::Spread.action());
    assert_eq!(story(&tab).lead, "Nobody is in charge. Everyone finds out.");
}

#[test]
fn start_afresh_brings_the_first_room_and_undo_the_changed_one() {
    for address in ["", "#new 5"] {
        let mut tab = open(address);
        assert!(!tab.model.session.can_start_afresh());
        tab.give("run 3s; new 2; run 3s");
        assert!(tab.model.session.can_start_afresh());

        tab.act(Action::Runs(RunAction::StartAfresh));
        tab.give("run 10s");
        assert_eq!(
            (
                tab.model.snapshot.nodes.len(),
                tab.model.session.can_start_afresh()
            ),
            (5, false),
            "{address}"
        );
        tab.act(UNDO);
        assert_eq!(tab.model.snapshot.nodes.len(), 7, "{address}");
    }
}

#[test]
fn a_room_that_was_built_is_shared_at_this_moment() {
    let mut tab = settled();
    add_node(&mut tab);
    assert_eq!(
        tab.model.sharing().usual_dialog(),
        Dialog::Share(Extent::Moment)
    );
}

#[test]
fn a_script_that_sends_nothing_is_named_with_the_way_back() {
    let mut tab = settled();
    tab.act(Action::Go(Place::Write));
    tab.act(Action::Write(WriteAction::Run));
    tab.act(Action::Go(Place::Playground));
    tab.give("book ada Holes; run 7s");

    assert_eq!(story(&tab).lead, "Your script has sent nothing.");
    press_offer(&mut tab, "Go back to flooding");
    assert!(agrees(&tab));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_cluster_that_has_not_formed_says_so() {
    let mut tab = open("#protocol piggyback over swim; new 24");
    tab.give("run 20s");
    assert!(
        story(&tab)
            .second_line
            .starts_with("The cluster has not formed"),
        "{:?}",
        story(&tab)
    );
    press_offer(&mut tab, "Let all join through one node");
}

#[test]
fn a_heal_that_does_not_reunite_says_so_and_offers_what_does() {
    let mut tab = open("#protocol flooding over swim; new ada; new 4 join ada");
    tab.give("run 20s");
    tab.act(Action::Faults(FaultAction::Split));
    tab.give("run 30s; heal; run 1s");
    assert!(
        story(&tab)
            .second_line
            .contains("have declared each other dead"),
        "{:?}",
        story(&tab)
    );

    tab.act(story(&tab).button.clone().unwrap().action);
    tab.give("book ada Kim; run 30s");
    assert!(agrees(&tab));
}

/// Returns the home page after a visitor has pressed some of its buttons at random.
fn after_random_play(membership: &str, seed: u64, mut after_each: impl FnMut(&mut Tab)) -> Tab {
    let dice = Stream::new(Seed(seed), Purpose::Topology, 0);
    let mut tab = open("");
    tab.act(Action::Runs(RunAction::Seed(seed.to_string())));
    tab.give(&format!(
        "latency uniform 20ms..200ms; set gossip 2s; protocol flooding over {membership}; run 9s"
    ));

    for step in 0..8_u64 {
        let draw = |nth: u64, below: usize| dice.draw(4 * step + nth).below(below as u32) as usize;
        let [a, b] = [1, 2].map(|nth| 8001 + draw(nth, tab.model.snapshot.nodes.len()));
        match draw(0, 10) {
            0..3 => add_node(&mut tab),
            3 => tab.act(Action::Faults(FaultAction::Split)),
            4 => tab.act(pressed(&format!("kill {a}"))),
            5 => tab.act(pressed(&format!("freeze {a}"))),
            6 => tab.act(pressed(&format!("cut {a} <-> {b}"))),
            7 => tab.act(pressed("loss 30%")),
            8 => tab.act(pressed("heal")),
            _ => tab.act(pressed(&format!("book {a} Volume{step}"))),
        }
        after_each(&mut tab);
        tab.give(["run 100ms", "run 4s", "run 30s"][draw(3, 3)]);
    }
    tab
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn once_every_fault_has_ended_all_learn_all_or_the_caption_says_why_not() {
    let mut faults = Vec::new();
    for membership in Membership::ALL {
        for seed in 0..cases(6, 60) {
            let mut tab = after_random_play(membership.name, seed, |_| {});
            if let Err(fault) = oracle::check_recovery(&mut tab, &mut Checklist::default()) {
                faults.push(format!(
                    "seed {seed}: {}\n{}",
                    fault.evidence,
                    own_commands(&tab).join("; ")
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_forecast_comes_true_when_it_is_tried_out() {
    let mut counts = [0; 2];
    for membership in Membership::ALL {
        for seed in 0..cases(4, 40) {
            after_random_play(membership.name, seed, |tab| {
                let Some(forecast) = tab
                    .model
                    .story
                    .subject
                    .prospects()
                    .forecast(tab.model.session.run())
                else {
                    return;
                };
                tab.act(Action::Room(RoomAction::NewFavourite(forecast.origin)));
                tab.give("run 24s");

                let run = tab.model.session.run();
                let has_heard = |id: &_| run.holds_newest(*id, forecast.origin);
                let (kind, holds) = match &forecast.fate {
                    Fate::Blocked(finding) => (0, !finding.nodes.iter().any(has_heard)),
                    Fate::Arrives { .. } => (
                        1,
                        run.ids_where(|member| member.status == Status::Up)
                            .iter()
                            .all(has_heard),
                    ),
                    Fate::Unknown => return,
                };
                assert!(holds, "{forecast:?}\n{}", tab.model.session.to_script());
                counts[kind] += 1;
            });
        }
    }
    assert!(counts.iter().all(|count| *count >= 10), "{counts:?}");
}

#[test]
fn an_action_is_named_even_if_the_book_stays_stuck() {
    let mut tab = settled();
    tab.act(Action::Faults(FaultAction::Split));
    for line in [
        "book ada Solaris",
        "run 9s",
        "kill ada",
        "run 4s",
        "heal",
        "run 1s",
    ] {
        tab.give(line);
    }
    let said = caption(&tab);
    assert!(
        said.starts_with("You healed the network. Solaris has stopped"),
        "{said}"
    );
    assert!(
        said.contains("a node repeats no book but its own"),
        "{said}"
    );
}

#[test]
fn a_fault_that_still_holds_is_named_after_another_action() {
    for (fault, then, aside) in [
        ("freeze", "thaw ada", "Grace and 3 others are still frozen."),
        (
            "loss 90%",
            "book ada Solaris",
            "The loss of messages is still 90%.",
        ),
        (
            "partition ada,grace | 8003..8005",
            "book ada Solaris",
            "The room is still split, so each side spreads only what it has.",
        ),
    ] {
        let mut tab = settled();
        tab.give(fault);
        assert!(!story(&tab).second_line.contains("still"));
        tab.give(then);
        assert!(
            story(&tab).second_line.ends_with(aside),
            "{:?}",
            story(&tab)
        );
    }
}

#[test]
fn a_dead_node_is_not_blamed_for_sides_that_have_given_each_other_up() {
    let mut tab = open("?scenario=ping-ask-suspect");
    tab.give("run 36s");
    tab.act(Action::Faults(FaultAction::Split));
    tab.give("run 30s");
    tab.give("heal");
    let said = format!("{} {}", caption(&tab), story(&tab).second_line);
    assert!(
        said.contains("have declared each other dead") && !said.contains("depend on"),
        "{said}"
    );
}

#[test]
fn a_line_that_is_no_way_around_the_dead_is_explained() {
    let mut tab = settled();
    add_node(&mut tab);
    tab.give("run 8s; kill barbara; book edsger Solaris; run 14s");
    assert!(caption(&tab).ends_with("is one-way."), "{}", caption(&tab));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_rumor_that_has_died_out_is_not_blamed_on_the_dead() {
    let mut died_out = 0;
    for seed in 1..=20 {
        let mut tab = open("");
        tab.act(Action::Runs(RunAction::Seed(seed.to_string())));
        tab.give("run 10s; protocol rumor; run 9s; kill grace; run 8s; book ada Solaris");
        for _ in 0..12 {
            tab.give("run 5s");
            assert!(
                !caption(&tab).contains("on Grace"),
                "{seed}: {}",
                caption(&tab)
            );
        }
        died_out += usize::from(caption(&tab).contains("lost interest"));
    }
    assert!(died_out > 0);
}
