//! Tests of the story: its sentences, its offers and its pace.

use super::*;
use crate::base::time::Span;
use crate::display::caption::YOU;
use crate::display::snapshot::Snapshotter;
use crate::history::session::Session;
use crate::page::action::RoomAction;
use crate::scenario::file::SCENARIOS;
use crate::test_support::{give, played};

/// A user in front of the page, while time runs at real speed.
struct Visit {
    run: Simulation,
    opening: usize,
    showcase: Option<Showcase>,
    snapshotter: Snapshotter,
    teller: Storyteller,
    now_ms: f64,
    /// The captions so far, each with the time at which its sentences appeared.
    captions: Vec<(f64, String)>,
}

impl Visit {
    fn to(run: Simulation) -> Self {
        let opening = run.commands().len();
        let mut visit = Self {
            run,
            opening,
            showcase: None,
            snapshotter: Snapshotter::default(),
            teller: Storyteller::default(),
            now_ms: 0.0,
            captions: Vec::new(),
        };
        visit.look();
        visit
    }

    fn first_rumor() -> Self {
        Self::to(
            Session::scenario(0, None)
                .expect(SCENARIOS[0].slug)
                .run()
                .clone(),
        )
    }

    fn look(&mut self) {
        let snapshot = self.snapshotter.snapshot(&self.run, 0);
        let situation = Situation {
            run: &self.run,
            snapshot: &snapshot,
            opening: self.opening,
            giver: &|_| YOU,
            task: None,
            showcase: self.showcase,
            tried: None,
        };
        self.teller.look(situation, true);
        if self
            .teller
            .advance(self.teller.story(situation), self.now_ms)
        {
            self.captions.push((self.now_ms, self.caption()));
        }
    }

    /// Returns the caption, with its offer in brackets.
    fn caption(&self) -> String {
        let story = self.teller.shown().expect("a story");
        let offer = story
            .offer
            .as_ref()
            .map(|offer| format!(" [{}]", offer.label));
        story.text() + &offer.unwrap_or_default()
    }

    fn wait(&mut self, seconds: u64) -> String {
        for _ in 0..seconds * 4 {
            self.run
                .run_until(self.run.now() + Span::from_millis(250), u64::MAX);
            self.now_ms += 250.0;
            self.look();
        }
        self.caption()
    }

    fn give(&mut self, line: &str) -> String {
        give(&mut self.run, line);
        self.look();
        self.caption()
    }

    fn accept_offer(&mut self) -> String {
        let offer = self.teller.shown().and_then(|story| story.offer.clone());
        match offer.expect("an offer").action {
            Action::Room(RoomAction::Try(line)) => return self.give(&line),
            Action::Room(RoomAction::NewFavourite(id)) => {
                let line = favourite::command(&self.snapshotter.snapshot(&self.run, 0), id);
                return self.give(&line.expect("a title"));
            }
            Action::Room(RoomAction::Dare { origin, outsider }) => {
                self.teller.dare(&self.run, origin, outsider);
            }
            other => panic!("{other:?} is no offer of this test"),
        }
        self.look();
        self.caption()
    }
}

#[test]
fn the_first_room_says_that_it_worked_and_then_keeps_still() {
    let mut visit = Visit::first_rumor();
    assert_eq!(
        visit.caption(),
        "Everyone passes on what they hear. They know 20% of all favourites."
    );
    assert_eq!(
        visit.wait(40),
        "Everyone knows everything. It took 6.6 s. [Give Ada a new favourite]"
    );
    assert_eq!(visit.captions.len(), 2, "{:?}", visit.captions);
}

#[test]
fn it_tells_who_is_left_out_and_why_and_offers_the_remedy() {
    for (fault, outcome) in [
        (
            "freeze edsger",
            "Grace, Barbara and Leslie have heard. Edsger is frozen, and still believes Dune. [Thaw Edsger]",
        ),
        (
            "kill grace\nkill leslie",
            "Nobody has heard. Grace and Leslie are dead. Edsger and Barbara are cut off. [Restart everyone]",
        ),
        (
            "partition ada,grace | edsger,barbara,leslie",
            "Grace has heard. Edsger, Barbara and Leslie are cut off, and \
            still believe Dune. [Heal the network]",
        ),
    ] {
        let mut visit = Visit::first_rumor();
        visit.wait(10);
        for line in fault.lines() {
            visit.give(line);
        }
        visit.give("book ada Solaris");
        assert_eq!(visit.wait(15), format!("Ada now likes Solaris. {outcome}"));
        visit.accept_offer();
        assert!(
            visit
                .wait(20)
                .contains("Everyone has heard that Ada now likes Solaris."),
            "{}",
            visit.caption()
        );
    }
}

#[test]
fn a_sentence_stays_for_four_seconds_while_its_numbers_count_up() {
    let mut visit = Visit::to(played(
        "set gossip 1s\nlatency 300ms\nset peers 0\nset topology line\nnew 5\nrun 5s",
    ));
    assert!(
        visit
            .give("book 8001 Solaris")
            .ends_with(" now likes Solaris. 1 of 5 has heard."),
        "an action is told at once"
    );
    assert!(
        visit
            .wait(3)
            .ends_with(" now likes Solaris. 5 of 5 have heard."),
        "{}",
        visit.caption()
    );
    assert!(
        visit.wait(1).contains("Everyone has heard. It took "),
        "{}",
        visit.caption()
    );
}

#[test]
fn without_the_user_no_sentence_goes_sooner_in_a_restless_room() {
    for size in [6, 14] {
        let mut visit = Visit::to(played(&format!(
            "set gossip 1s\nset repick 9s\nnew {size}\nevery 3s for 1s freeze 8002"
        )));
        visit.wait(30);
        let captions = &visit.captions;
        assert!(
            captions.len() > 2
                && captions
                    .windows(2)
                    .all(|pair| pair[1].0 - pair[0].0 >= 4_000.0),
            "{captions:?}"
        );
    }
}

#[test]
fn a_dare_is_lost_or_won() {
    let mut visit = Visit::first_rumor();
    visit.wait(10);
    visit.accept_offer();
    assert!(
        visit
            .wait(15)
            .ends_with("2 hops. [Can you keep the next one from Barbara?]"),
        "{}",
        visit.caption()
    );
    assert_eq!(
        visit.accept_offer(),
        "Keep Ada's next book from Barbara. First freeze or kill somebody, or split the \
        room. [Give Ada a new favourite]"
    );
    assert_eq!(
        visit.give("freeze leslie"),
        "Keep Ada's next book from Barbara. Leslie is frozen. [Give Ada a new favourite]"
    );
    visit.accept_offer();
    let lost = visit.wait(20);
    assert!(
        lost.starts_with("Barbara has heard of ")
            && lost.contains("after all, from Edsger.")
            && lost.ends_with("[Try again]"),
        "{lost}"
    );
    visit.accept_offer();
    visit.give("kill edsger");
    visit.accept_offer();
    let won = visit.wait(20);
    assert!(
        won.starts_with("You kept ")
            && won.contains(" from Barbara. Grace has heard. Leslie is frozen. Edsger is dead."),
        "{won}"
    );
}

#[test]
fn news_that_stalls_is_not_called_settled_for_everyone() {
    let mut visit = Visit::to(played(
        "set gossip 1s\nlatency 50ms\nset peers 0\nset topology line\nset ttl 2\nnew 14",
    ));
    let caption = visit.wait(8);
    assert!(
        caption.contains("3 of 14 have heard.")
            && caption.ends_with(" and 10 others have not, and the news has stalled."),
        "{caption}"
    );
    assert!(visit.teller.shown().is_some_and(|story| story.is_stuck));
}

#[test]
fn the_wait_ends_when_the_news_leaves() {
    let mut visit = Visit::first_rumor();
    visit.wait(10);
    visit.give("book ada Solaris");
    let run = &mut visit.run;
    let news = News::last_changed(run).expect("a change");
    let wait = news.wait(run).expect("a round");
    run.run_until(run.now() + wait - Span::from_micros(1), u64::MAX);
    assert!(!news.is_in_flight(run));
    run.run_until(run.now() + Span::from_micros(1), u64::MAX);
    assert_eq!((news.is_in_flight(run), news.wait(run)), (true, None));
}

#[test]
fn each_protocols_scenario_explains_its_idea_and_then_what_its_task_does() {
    for entry in crate::protocol::guide::entries() {
        let showcase = Showcase::of(&entry);
        let mut visit = Visit::to(
            Session::scenario(showcase.index, None)
                .expect("a room")
                .run()
                .clone(),
        );
        visit.showcase = Some(showcase);
        let mut aside_after = |lines: &str| {
            for piece in crate::command::statements(lines).filter(|piece| !piece.text.is_empty()) {
                visit.give(piece.text);
            }
            visit.teller.interrupt();
            visit.look();
            visit.teller.shown().expect("a story").aside.clone()
        };
        let (_, task) = showcase.scenario().task().expect("a task");
        let asides = [aside_after(""), aside_after(task), aside_after("new 1")];
        assert_eq!(
            asides,
            [showcase.idea(), showcase.effect_of_task(), String::new()]
        );
        // Three lines of the caption.
        assert!(
            asides[..2]
                .iter()
                .all(|aside| (40..=145).contains(&aside.len())),
            "{asides:?}"
        );
    }
}

#[test]
fn the_caption_of_a_question_keeps_up_with_the_meter() {
    let mut visit = Visit::to(played(
        "protocol mail over swim\nset gossip 1s\nlatency 50ms\nset topology complete\nnew 5\nrun 5s",
    ));
    visit.give("kill 8002");
    for _ in 0..3 {
        let caption = visit.wait(1);
        assert_eq!(
            caption,
            QuestionView::of(&visit.run)
                .expect("a doubt")
                .caption
                .to_string()
        );
    }
    assert!(visit.caption().contains("suspect"), "{}", visit.caption());
}

#[test]
fn several_nodes_are_named_as_people() {
    let mut visit = Visit::first_rumor();
    assert!(
        visit
            .give("freeze 8002..8003")
            .starts_with("You froze Grace and Edsger. "),
        "{}",
        visit.caption()
    );
}

#[test]
fn a_large_room_follows_news_that_leaves_at_once() {
    for seed in 1..=4 {
        let mut visit = Visit::to(played(&format!(
            "seed {seed}\nset gossip 20s\nlatency 200ms\nset ttl 2\nset topology random 1\nnew 30"
        )));
        visit.wait(3);
        assert!(
            visit
                .teller
                .followed()
                .is_some_and(|it| it.audience.heard > 1),
            "{}",
            visit.caption()
        );
    }
}
