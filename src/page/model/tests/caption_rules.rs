//! Visits that reach the rules of the caption. The tables in `page/caption/` fail their tests if one is never reached.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use super::browser::Tab;
use super::caption_laws::{VISITS, guest_of, is_short};
use super::write::judged;
use super::{open, printed};
use crate::analysis::exchange::Target;
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::first_minute::path::Step;
use crate::page::model::Event;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::page::write::action::WriteAction;

pub(super) const FORGED: &str = r#"send grace {"uuid":"x","address":"127.0.0.1","port":8001,"version":9,"ttl":4,"payload":"Kim"}"#;
const SILENT: &str = "script quiet \"fn on_timer() { }\"";
const FAULTY: &str = "script faulty \"fn on_timer() { [1][2] }\"";
const MUTE: &str =
    "script mute \"const QUESTION = `members`; fn on_timer() { } fn answer() { [this.port] }\"";

/// The address of each visit, and its steps. See [`take`] for those.
#[rustfmt::skip]
const TOURS: &[(&str, &[&str])] = &[
    ("", &["[Tell Ada]", "play 12", "[Next]", "freeze grace", "[Give Ada]", "play 12", "kill edsger"]),
    ("", &["[Tell Ada]", "play 12", "[Next]", "freeze grace; freeze leslie", "[Give Ada]", "play 30", "[Next]", "play 15", "[Next]"]),
    ("", &["cut ada <-> grace", "step 2", "[Give Ada]"]),
    ("", &["step 3", "play 15", "step 4", "back"]),
    ("?explore", &["run 10s", "key .", "kill all", "restart ada", "restart all", "freeze all"]),
    ("?explore", &["run 20s", "book ada Kim", "run 20s", "[Can you]", "freeze barbara", "kill edsger"]),
    ("?explore", &["run 20s", "book ada Kim", "run 20s", "book ada Emma", "follow the book"]),
    ("?explore", &["run 7s", "follow a message", "play 4"]),
    ("?explore", &["run 20s", "set versions off", "[Let an old]", "play 30"]),
    ("?explore", &["set ttl 12; run 7s; set expire off", "[Try it without]", "play 20",
        "set dedup on; set expire on", "run 20s", "kill ada"]),
    ("?explore", &["run 20s", "cut ada <-> grace", "[Try it]", "run 20s"]),
    ("?explore", &["run 20s; book ada Kim; run 20s; book ada We; run 20s", "kill ada; restart ada amnesia", "run 20s"]),
    ("?explore", &["run 20s; protocol mail over fixed", "book ada Kim", "run 20s", "link grace barbara; link grace leslie",
        "book grace We", "run 30s"]),
    ("?explore", &["run 20s; protocol mail over everyone; run 1s", "cut ada -> grace; book ada Kim; run 9s; heal",
        "book grace We", "run 30s"]),
    ("?explore", &["run 20s", "loss 100%", "begin new 1", "run 13s"]),
    ("?explore", &["book ada Emma; run 20s; set refute off", FORGED, "run 20s"]),
    ("?explore#new 1", &["run 2s"]),
    ("#w2.damaged", &[]),
    ("?explore", &["run 10s", SILENT, "run 20s"]),
    ("?explore", &["run 10s", FAULTY, "play 8"]),
    ("?explore", &["run 10s", MUTE, "freeze all"]),
    ("?explore", &["protocol flooding over swim; set gossip 500ms", "run 1s", "latency 2s", "run 5s"]),
    ("?explore", &["set cache 1; set gossip 1s; link ada edsger", "run 20s"]),
    ("?explore", &["begin run 100h"]),
    ("?explore", &["kill ada", "come back"]),
    ("?explore", &["run 3s; kill ada", "share"]),
    ("?scenario=empty-room", &["set topology line; set gossip 1s; set ttl 3; new 8", "run 20s"]),
    ("?scenario=empty-room", &["set gossip 500ms; protocol mail over heartbeat fail 9 cleanup 9; set topology complete; new 4",
        "run 3s; kill 8003; run 20s"]),
    ("?scenario=to-tell-or-to-ask", &["run 22s"]),
    ("?lesson=cyclon&present=1", &["key PageDown"; 7]),
    ("?scenario=swapping-peers", &["run 10s", "[Try]", "run 20s"]),
    ("?write", &["judge"]),
];

static REACHED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let toured = TOURS
        .iter()
        .flat_map(|(address, steps)| tour(address, steps));
    toured.chain(VISITS.1.iter().copied()).collect()
});

/// Fails unless each rule is reached: by one of the examples, which are typed at `?explore`, or by the visits of these tests.
pub(crate) fn assert_reached(rules: impl Iterator<Item = &'static str>, examples: &[&str]) {
    let by_examples = BTreeSet::from_iter(
        examples
            .iter()
            .flat_map(|example| tour("?explore", &[example])),
    );
    let unreached =
        Vec::from_iter(rules.filter(|rule| !by_examples.contains(rule) && !REACHED.contains(rule)));
    assert!(
        unreached.is_empty(),
        "No visit reaches {unreached:?}. Add an example, or move the rule before the one that hides it."
    );
}

/// Makes a visit, and returns the rules of all captions in it.
fn tour(address: &str, steps: &[&str]) -> BTreeSet<&'static str> {
    let mut tab = open(address);
    let mut rules = BTreeSet::new();
    let mut look = |tab: &Tab| {
        let caption = tab.model.caption();
        assert!(
            is_short(&tab.model),
            "too long: {} | {}",
            caption.headline(),
            caption.second_line
        );
        rules.extend(caption.rules);
    };

    look(&tab);
    for step in steps {
        take(&mut tab, step, &mut look);
        look(&tab);
        let caption = tab.model.caption();
        println!(
            "{step}\n    {} | {}",
            printed(&caption),
            caption.second_line
        );
    }
    rules
}

/// Takes a step of a visit. Any step that is not listed here is typed.
pub(super) fn take(tab: &mut Tab, step: &str, look: &mut dyn FnMut(&Tab)) {
    match step.split_once(' ').unwrap_or((step, "")) {
        _ if let Some(label) = step
            .strip_prefix('[')
            .and_then(|rest| rest.strip_suffix(']')) =>
        {
            let caption = tab.model.caption();
            let button = caption
                .button
                .iter()
                .chain(&caption.other_button)
                .find(|button| button.label.starts_with(label));
            tab.act(
                button
                    .unwrap_or_else(|| panic!("no {step} in {}", printed(&caption)))
                    .action
                    .clone(),
            );
        }
        ("play", seconds) => {
            tab.act(Action::Time(TimeAction::Play));
            for _ in 0..seconds.parse::<u32>().expect("seconds") * 2 {
                tab.wait(500);
                look(tab);
            }
            tab.act(Action::Time(TimeAction::Pause));
        }
        ("begin", lines) => {
            tab.send(Event::Act(Action::Bar(BarAction::Enter(lines.to_owned()))));
            tab.wait(1_500);
        }
        ("key", key) => tab.press(key),
        ("step", number) => {
            tab.act(Step::ALL[number.parse::<usize>().expect("a number") - 1].action());
        }
        ("back", "") => drop(tab.back()),
        ("follow", "the book") => {
            let ids = tab.model.session.run().members().ids();
            tab.act(Action::Follow(FollowAction::Row {
                holder: ids[1],
                origin: ids[0],
            }));
        }
        ("follow", "a message") => {
            let flight = tab
                .model
                .session
                .run()
                .network()
                .flights_unsorted()
                .next()
                .expect("a message");
            let target = Target::Message {
                number: flight.number,
                sent_at: flight.sent_at,
            };
            assert!(tab.model.follow_exchange(Some(target)));
        }
        ("share", "") => *tab = guest_of(tab),
        ("come", "back") => {
            tab.wait(1_000);
            *tab = tab.open_other("");
        }
        ("judge", "") => {
            *tab = judged("not_yet(\"Too few.\")");
            for action in [WriteAction::Run, WriteAction::Try, WriteAction::Show(0)] {
                tab.act(Action::Write(action));
                tab.wait(5_000);
                look(tab);
            }
        }
        _ => tab.give(step),
    }
}
