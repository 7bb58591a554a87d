//! Plays every scenario as a visitor would, and compares what the page says with `tests/data/transcripts/`.
//!
//! A line has the run's time, the meter, the caption and its `[buttons]`. Below it, `|` marks a new second line of the caption. `>` marks
//! what the visitor does. Of lines that differ only in their numbers, the first and the last are kept.

use super::browser::Tab;
use super::{open, printed, scenario};
use crate::base::english::percent;
use crate::base::time::{SimTime, tenths};
use crate::page::action::Action;
use crate::page::caption::scene::task_button;
use crate::page::first_minute::path::Step;
use crate::page::model::Model;
use crate::page::time::action::TimeAction;
use crate::protocol::guide::entries;
use crate::runs::scenario::{SCENARIOS, Scenario};
use crate::test_support::played;

const PLAY: Action = Action::Time(TimeAction::Play);

/// What the page says at one moment.
#[derive(Default, PartialEq)]
struct Reading {
    meter: String,
    caption: String,
    aside: String,
}

impl Reading {
    fn of(model: &Model) -> Self {
        let caption = model.caption();
        Self {
            meter: meter(model),
            caption: printed(&caption),
            aside: format!("{} {}", caption.second_line, caption.notes.join(" ")),
        }
    }

    fn without_numbers(&self) -> String {
        [&*self.meter, &self.caption, &self.aside]
            .concat()
            .replace(char::is_numeric, "")
    }
}

fn meter(model: &Model) -> String {
    let room = &model.room;
    if let Some(question) = model.features.cards.view().contents.clone().question() {
        question.meter.to_string()
    } else if let Some(standing) = &room.standing {
        format!("{} {}", standing.figures, standing.counted)
    } else if let Some(count) = room.heard_count(&model.snapshot) {
        format!("{} of {} heard", count.heard, count.alive)
    } else {
        format!("{} known", percent(model.snapshot.summary.coverage))
    }
}

/// A visit, and what the page has said during it.
struct Transcript {
    tab: Tab,
    lines: Vec<String>,
    latest: Reading,
    /// The last line differs from the one before only in its numbers.
    is_counting: bool,
}

impl Transcript {
    fn at(address: &str) -> Self {
        Self {
            tab: open(address),
            lines: Vec::new(),
            latest: Reading::default(),
            is_counting: false,
        }
    }

    fn read(&mut self) {
        let reading = Reading::of(&self.tab.model);
        if reading == self.latest {
            return;
        }

        let is_counting = reading.without_numbers() == self.latest.without_numbers();
        if is_counting && self.is_counting {
            self.lines.pop();
        }

        let time = tenths(self.tab.model.snapshot.now);
        self.lines.push(format!(
            "{time:>7}  {:<15}  {}",
            reading.meter, reading.caption
        ));
        if !is_counting && reading.aside != self.latest.aside && !reading.aside.trim().is_empty() {
            self.lines
                .push(format!("{:>25} {}", "|", reading.aside.trim()));
        }
        self.latest = reading;
        self.is_counting = is_counting;
    }

    /// Notes what the visitor has done, and what the page says then.
    fn note(&mut self, step: &str) {
        assert_eq!(self.tab.model.feedback.echo.refused(), None, "{step}");
        self.lines.push(format!("\n> {step}"));
        self.latest = Reading::default();
        self.read();
    }

    fn press(&mut self, label: &str, action: impl Into<Action>) {
        self.tab.act(action);
        self.note(label);
    }

    fn accept_offer(&mut self) {
        let story = self.tab.model.pacer.shown();
        let offer = story.button.clone().expect("an offer");
        self.press(&offer.label, offer.action);
    }

    fn give(&mut self, line: &str) {
        self.tab.give(line);
        self.note(&format!("watercooler {line}"));
    }

    /// Watches for some seconds of the run's time.
    fn watch(&mut self, seconds: u64) {
        let now = |tab: &Tab| tab.model.session.run().now().as_micros();
        let end = now(&self.tab) + seconds * 1_000_000;
        while now(&self.tab) < end {
            if !self.tab.model.session.is_moving() {
                self.press("Play", PLAY);
            }
            assert!(self.tab.now_ms < 1e6, "time stands still");

            self.tab.frame();
            self.read();
        }
    }

    /// Returns the first difference from its file; `BLESS=1` updates that.
    fn difference(&self, name: &str) -> Option<String> {
        let file = format!("tests/data/transcripts/{name}.txt");
        let actual = format!("{}\n", self.lines.join("\n").trim_start());
        let expected = std::fs::read_to_string(&file).unwrap_or_default();
        if std::env::var_os("BLESS").is_some() {
            std::fs::write(&file, &actual).expect("the file can be written");
            return None;
        }

        (actual != expected).then(|| {
            let mut pairs = expected.lines().zip(actual.lines());
            let (old, new) = pairs.find(|(old, new)| old != new).unwrap_or_default();
            format!("{file} is out of date; BLESS=1 updates it\n-{old}\n+{new}")
        })
    }
}

fn play(room: &Scenario) -> Transcript {
    let mut visit = Transcript::at("?explore");
    visit.press(&room.title(), scenario(room.slug));
    visit.watch(played(room.text).now().as_micros() / 1_000_000 + 6);

    let model = &visit.tab.model;
    if let Some(task) = task_button(&model.story, &model.session) {
        visit.press(&task.label, task.action);
        visit.watch(25);
    } else {
        assert_eq!(room.task(), None, "{} does not offer its task", room.slug);
    }
    visit
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_scenario() {
    let differences = SCENARIOS
        .iter()
        .filter_map(|room| play(room).difference(room.slug));
    let differences = Vec::from_iter(differences);
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_first_minute() {
    let mut visit = Transcript::at("");
    visit.note("The first visit");
    visit.watch(8);
    visit.accept_offer();
    visit.watch(14);

    // The first attempt leaves a way open.
    for block in ["freeze leslie", "cut edsger <-> barbara"] {
        visit.accept_offer();
        visit.give(block);
        visit.accept_offer();
        visit.watch(16);
    }

    visit.accept_offer();
    visit.watch(28);

    visit.tab.act(Step::Crowd.action());
    visit.tab.back();
    visit.note("Next: a crowd, and Back");
    visit.watch(6);
    visit.accept_offer();

    assert_eq!(visit.difference("visit-first-minute"), None);
}

#[test]
fn the_exercise_by_hand() {
    let mut visit = Transcript::at("?explore");
    visit.press("Empty room", scenario("empty-room"));
    for line in [
        "new jimmy:81",
        "new tod:82",
        "join tod 81",
        "book jimmy gatsby",
        "freeze tod",
        "book jimmy dune",
        "thaw tod",
        "freeze all",
        "thaw all",
        "kill jimmy",
        "book tod emma",
        "kill all",
    ] {
        visit.give(line);
        visit.watch(9);
    }

    visit.press(
        "Back to the start",
        Action::Time(TimeAction::Seek(SimTime::ZERO)),
    );
    visit.watch(10);

    assert_eq!(visit.difference("visit-exercise"), None);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_protocol_in_a_plan_takes_at_most_twelve_presses() {
    let names = Vec::from_iter(entries().map(|entry| entry.guide.scenario));
    let mut visit = Transcript::at(&format!("?lesson={}&present=1", names.join(",")));

    for name in names {
        let part = visit.tab.model.route.clone();
        let mut presses = 0;
        visit.note(&format!("Page Down through {name}"));
        while visit.tab.model.route == part {
            visit.is_counting = false;
            visit.read();
            visit.tab.press("PageDown");
            presses += 1;
            assert!(presses <= 12, "{name}");
        }
    }

    assert_eq!(visit.difference("visit-plan"), None);
}

#[test]
fn a_remote_in_the_playground() {
    let mut visit = Transcript::at("?scenario=empty-room&present=1");
    visit.give("new 8; at 10s freeze 8005; at 11s book 8001 Ulysses; at 20s thaw 8005");
    for key in [["PageDown"; 5].as_slice(), &["PageUp"; 4]].concat() {
        visit.tab.press(key);
        visit.note(key);
    }

    assert_eq!(visit.difference("visit-remote"), None);
}
