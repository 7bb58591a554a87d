//! Tests that walk the path through the first minute.

use super::{Path, Step};
use crate::analysis::news::{Audience, News};
use crate::base::time::Span;
use crate::page::action::Action;
use crate::page::caption::tests::Visit;
use crate::page::first_minute::action::PathAction;
use crate::page::time::action::TimeAction;
use crate::test_support::cases;

fn arrive() -> Visit {
    let mut visit = Visit::at("");
    // The first rumor takes that long at its slow pace.
    visit.wait(8);
    visit
}

fn path(visit: &Visit) -> &Path {
    visit
        .tab
        .model
        .features
        .first_minute
        .path()
        .expect("a path")
}

fn next_step(visit: &Visit) -> Option<Action> {
    Some(visit.shown().button.clone()?.action)
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_means_of_blocking_leads_on_to_sixty_people_and_the_crowd() {
    for means in [
        "freeze leslie; freeze edsger",
        "kill leslie; kill edsger",
        "kill grace; freeze leslie",
        "cut barbara <-> leslie; cut barbara <-> edsger",
        "partition ada,grace | edsger,barbara,leslie",
    ] {
        let mut visit = arrive();
        assert_eq!(
            visit.caption(),
            "Nobody is in charge. Everyone finds out. [Tell Ada]"
        );

        visit.press(Action::Path(PathAction::Tell(" It; \"We\" ".to_owned())));
        let spread = visit.wait(12);
        assert!(
            spread.starts_with("Ada now likes It; \"We\". Everyone has heard"),
            "{spread}"
        );

        assert!(
            visit
                .accept_offer()
                .starts_with("Keep Ada's next book from Barbara.")
        );
        assert!(
            visit.shown().second_line.starts_with("First click"),
            "nothing was broken"
        );
        assert!(
            visit.give(means).ends_with("[Give Ada a new favourite]"),
            "{means}"
        );
        visit.accept_offer();
        let won = visit.wait(20);
        assert!(
            won.starts_with("You kept ") && won.ends_with("[Next: grow it]"),
            "{won}"
        );

        visit.accept_offer();
        let news = News::last_changed(visit.run()).expect("a favourite");
        let leaves_at = visit.run().now() + news.wait(visit.run()).expect("a round");
        let grown = visit.wait(28);
        assert!(
            grown.starts_with("12 times the people") && grown.ends_with("[Next: a crowd]"),
            "{grown}"
        );

        let audience = Audience::of(visit.run(), news).expect("its origin");
        let took = audience.last_heard_at().since(leaves_at);
        assert_eq!(
            (audience.heard, &*audience.title),
            (60, "It; \"We\""),
            "{means}"
        );
        assert!(
            took > Span::from_secs(4) && took < Span::from_secs(12),
            "{took}"
        );

        let aside = &visit.shown().second_line;
        assert!(aside.starts_with("It took "), "{aside}");
    }
}

#[test]
fn a_command_before_the_first_step_gets_its_caption_and_its_own_offer() {
    let caption = arrive().give("freeze grace");

    assert!(
        caption.starts_with("You froze Grace.")
            && caption.ends_with("[Try it: give Ada a new book]"),
        "{caption}"
    );
}

#[test]
fn a_foul_or_a_loss_can_be_tried_again() {
    let mut visit = arrive();
    visit.press(Step::Block.action());

    assert!(
        visit
            .give("kill barbara")
            .starts_with("Killing Barbara does not count.")
    );
    visit.accept_offer();
    visit.give("freeze leslie");
    visit.accept_offer();
    assert!(
        visit.wait(20).ends_with("[Try again]"),
        "{}",
        visit.caption()
    );

    visit.accept_offer();
    visit.give("freeze edsger");
    visit.accept_offer();
    assert!(
        visit.wait(20).ends_with("[Next: grow it]"),
        "{}",
        visit.caption()
    );
}

#[test]
fn a_step_that_was_undone_says_so_and_begins_again() {
    let mut visit = arrive();

    let growing = visit.press(Step::Grow.action());
    assert!(growing.ends_with("1 of 60 has heard."), "{growing}");

    visit.press(Action::Time(TimeAction::Undo));
    assert!(
        visit.wait(1).ends_with("[Next: grow it]"),
        "{}",
        visit.caption()
    );
    assert_eq!(visit.accept_offer(), growing);
}

#[test]
fn a_favourite_from_a_card_counts_as_the_visitors() {
    let mut visit = arrive();

    visit.give("book grace Kim");
    assert!(
        visit.wait(12).ends_with("[Next: block it]"),
        "{}",
        visit.caption()
    );
    visit.accept_offer();
    assert_eq!(path(&visit).title(), "Kim");
}

const MISCHIEF: [&str; 34] = [
    "kill ada",
    "kill grace,leslie",
    "kill all",
    "freeze ada",
    "freeze barbara",
    "freeze",
    "remove ada",
    "remove barbara",
    "remove all",
    "isolate ada",
    "cut ada -> grace",
    "hold ada <-> leslie",
    "partition ada,grace | edsger,barbara,leslie",
    "unlink ada grace; unlink ada leslie",
    "loss 100%",
    "loss 100% from ada",
    "latency 90s",
    "bandwidth 1B/s",
    "slow grace 60s; slow leslie 60s",
    "lie grace ttl; lie leslie version",
    "every 2s for 1s kill ada",
    "churn 60/min down 9s",
    "set ttl 1",
    "set gossip off",
    "set repick 2s",
    "protocol averaging",
    "protocol infect-and-die fanout 1 over swim",
    "script idle \"fn on_timer() {}\"",
    "new jimmy:81",
    "new 12",
    "book ada Kim",
    "book edsger We",
    "delete ada",
    r#"send barbara {"uuid": "x", "address": "127.0.0.1", "port": "8001", "version": 99, "ttl": 1, "payload": "No"}"#,
];

/// Gives those of some commands that the room takes.
fn meddle(visit: &mut Visit, lines: &str) {
    for piece in crate::command::statements(lines) {
        visit.tab.try_to_give(piece.text);
    }
}

/// Waits as long as a visitor would have to, and returns the next step.
fn wait_for_next_step(visit: &mut Visit) -> Option<Action> {
    (0..32).find_map(|_| {
        visit.wait(1);
        next_step(visit)
    })
}

/// Takes the next steps until the one that leaves this step, and returns it. The visitor knows how to block, and nothing else.
fn finish_step(visit: &mut Visit, context: &str) -> Action {
    const PRESSES_MAX: usize = 8;

    let onward = path(visit).step.next().action();
    for _ in 0..PRESSES_MAX {
        // The caption then belongs to the room, and the step's own button is the way back.
        if path(visit).has_stepped_back(visit.tab.model.session.run()) {
            let step = path(visit).step;
            visit.tab.act(step.action());
        }
        let Some(next) = wait_for_next_step(visit) else {
            panic!("no next step after {context}: {}", visit.caption());
        };
        if next == onward.clone() {
            return onward;
        }

        println!("{}", visit.caption());
        let story = visit.shown();
        if story.lead.starts_with("Keep ") {
            let outsider = story.named[0].port().expect("a node");
            meddle(visit, &format!("isolate {outsider}"));
        }
        visit.press(next);
        visit.wait(13);
    }
    panic!(
        "the next steps do not help after {context}: {}",
        visit.caption()
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_rule_that_is_switched_while_news_is_blocked_leaves_a_way_on() {
    for switch in ["set gossip off", "set forward off", "set refute off"] {
        let mut visit = arrive();
        visit.press(Step::Block.action());
        meddle(&mut visit, "partition ada,grace | edsger,barbara,leslie");
        visit.give(switch);

        finish_step(&mut visit, switch);
    }
}

#[test]
#[ignore = "slow"]
fn after_any_commands_there_is_a_next_step_and_it_helps() {
    for case in 0..cases(12, 2 * MISCHIEF.len() as u64) {
        let mut visit = arrive();
        let mut context = Vec::new();

        for (index, current) in [Step::Spread, Step::Block, Step::Grow]
            .into_iter()
            .enumerate()
        {
            assert_eq!(path(&visit).step, current);

            // With all cases, every command meets every step, alone and among others.
            let case = case as usize;
            let count = MISCHIEF.len();
            for other in 0..=case / count {
                let pick = (case * (1 + 4 * other) + 11 * index + 7 * other) % count;
                context.push((current, MISCHIEF[pick]));
                meddle(&mut visit, MISCHIEF[pick]);
            }

            let onward = finish_step(&mut visit, &format!("{context:?}"));
            visit.tab.act(onward);
        }
    }
}
