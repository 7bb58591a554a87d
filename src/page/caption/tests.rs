//! Tests of the story: its sentences, its offers and its pace.

use super::*;
use crate::analysis::question::QuestionView;
use crate::base::time::Span;
use crate::page::action::Action;
use crate::page::model::tests::browser::{Browser, Tab};
use crate::page::subject::Subject;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;
use crate::test_support::{give, played};

/// A user who reads the caption of the real page, while time runs at real speed.
pub(crate) struct Visit {
    pub tab: Tab,
}

impl Visit {
    fn to(run: Simulation) -> Self {
        Self::playing(Tab::with_room(run))
    }

    pub(crate) fn at(address: &str) -> Self {
        Self::playing(Browser::default().open(address))
    }

    fn first_rumor() -> Self {
        Self::at("?explore")
    }

    fn playing(mut tab: Tab) -> Self {
        tab.act(Action::Time(TimeAction::Play));
        Self { tab }
    }

    pub(crate) fn run(&self) -> &Simulation {
        self.tab.model.session.run()
    }

    pub(crate) fn subject(&self) -> &Subject {
        &self.tab.model.story.subject
    }

    pub(crate) fn shown(&self) -> &Caption {
        self.tab.model.pacer.shown()
    }

    /// Returns the headline, with its button in brackets.
    pub(crate) fn caption(&self) -> String {
        let button = self
            .shown()
            .button
            .as_ref()
            .map(|button| format!(" [{}]", button.label));
        self.shown().spoken() + &button.unwrap_or_default()
    }

    /// Waits so long, and then for the next update of the page.
    pub(crate) fn wait(&mut self, seconds: u64) -> String {
        self.tab.wait(seconds * 1_000);
        while self.tab.model.snapshot.now < self.run().now() {
            self.tab.frame();
        }
        self.caption()
    }

    /// Waits so long, and returns the times at which the sentences of the caption changed.
    fn watch(&mut self, seconds: u64) -> Vec<f64> {
        let sentences = |visit: &Self| visit.shown().steady_sentences();
        let until_ms = self.tab.now_ms + seconds as f64 * 1_000.0;
        let mut changes = Vec::new();
        while self.tab.now_ms < until_ms {
            let before = sentences(self);
            self.tab.frame();
            changes.extend((sentences(self) != before).then_some(self.tab.now_ms));
        }
        changes
    }

    pub(crate) fn give(&mut self, lines: &str) -> String {
        self.tab.give(lines);
        self.caption()
    }

    pub(crate) fn accept_offer(&mut self) -> String {
        let offer = self.shown().button.clone();
        self.press(offer.expect("an offer").action)
    }

    pub(crate) fn press(&mut self, action: impl Into<Action>) -> String {
        self.tab.act(action);
        assert_eq!(self.tab.model.feedback.echo.refused(), None);
        self.caption()
    }
}

#[test]
fn the_first_room_says_that_it_worked_and_then_keeps_still() {
    let mut visit = Visit::first_rumor();
    assert!(
        visit.caption().starts_with("First rumor. "),
        "{}",
        visit.caption()
    );
    visit.wait(12);
    assert_eq!(visit.watch(30), [0.0; 0]);
    assert_eq!(
        visit.caption(),
        "Everyone knows everything. It took 6.6 s. [Try: Give Ada a new favourite]"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn it_tells_who_is_left_out_and_why_and_offers_the_remedy() {
    for (fault, outcome) in [
        (
            "freeze edsger",
            "Ada now likes Solaris. Grace, Barbara and Leslie have heard. Edsger is frozen, and still believes Dune. [Thaw Edsger]",
        ),
        (
            "kill grace\nkill leslie",
            "Solaris has stopped at 1 of 3. Grace and Leslie are dead. Edsger and Barbara depend on Grace and Leslie for the news. \
            [Restart all]",
        ),
        (
            "partition ada,grace | edsger,barbara,leslie",
            "Solaris has stopped at 2 of 5. Edsger, Barbara and Leslie are cut off. [Heal the network]",
        ),
    ] {
        let mut visit = Visit::first_rumor();
        visit.wait(10);
        for line in fault.lines() {
            visit.give(line);
        }
        visit.give("book ada Solaris");
        assert_eq!(visit.wait(15), outcome);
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
    assert!(visit.wait(2).contains("It took"), "{}", visit.caption());
}

#[test]
fn news_that_begins_again_after_amnesia_gets_no_duration() {
    let mut visit = Visit::first_rumor();
    visit.give("book ada Solaris");
    assert!(visit.wait(20).contains(" hops"), "{}", visit.caption());

    for line in ["kill ada", "restart ada amnesia", "book ada Solaris"] {
        visit.give(line);
    }
    let caption = visit.wait(15);
    assert!(caption.contains("Everyone has heard."), "{caption}");
    assert!(!caption.contains(" took "), "{caption}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn without_the_user_no_sentence_goes_sooner_in_a_restless_room() {
    for size in [6, 14] {
        let mut visit = Visit::to(played(&format!(
            "set gossip 1s\nset repick 9s\nnew {size}\nevery 3s for 1s freeze 8002"
        )));
        let captions = visit.watch(30);
        assert!(
            captions.len() > 2 && captions.windows(2).all(|pair| pair[1] - pair[0] >= 4_000.0),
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
        "Keep Ada's next book from Barbara. First click the people in between and freeze or kill them, or cut their \
        links. [Give Ada a new favourite]"
    );
    assert_eq!(
        visit.give("freeze leslie"),
        "Keep Ada's next book from Barbara. You froze Leslie. [Give Ada a new favourite]"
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
            && won.contains(" from Barbara. Edsger is dead. Leslie is frozen. Barbara depends on Edsger and Leslie for the news."),
        "{won}"
    );
}

/// Returns the first room at the moment when the user has accepted its dare.
fn dared() -> Visit {
    let mut visit = Visit::first_rumor();
    for seconds in [10, 15] {
        visit.wait(seconds);
        visit.accept_offer();
    }
    visit
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn stopping_the_outsider_does_not_win_the_dare() {
    for (before, after, says) in [
        ("freeze barbara", "", "Freezing Barbara does not count."),
        ("", "freeze barbara", "Freezing Barbara does not count."),
        ("kill barbara", "", "Killing Barbara does not count."),
    ] {
        let mut visit = dared();
        for line in [before, "book ada Kim", after]
            .into_iter()
            .filter(|line| !line.is_empty())
        {
            visit.give(line);
        }
        assert!(visit.wait(20).starts_with(says), "{}", visit.caption());
    }
}

#[test]
fn what_the_user_attempts_outranks_a_remedy() {
    let mut visit = dared();

    assert_eq!(
        visit.give("kill leslie; kill edsger"),
        "Keep Ada's next book from Barbara. You killed Edsger. [Give Ada a new favourite]"
    );
    assert_eq!(
        visit.give("new jimmy:81; freeze ada"),
        "Keep Ada's next book from Barbara. Ada has to run, or there is no news. [Thaw Ada]"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_trouble_of_the_room_is_its_one_next_step_and_that_helps() {
    for (lines, says) in [
        (
            "new jimmy:81",
            "You added Jimmy. Jimmy knows nobody yet. [Let Jimmy join through Ada]",
        ),
        ("kill all", "No node is running. [Restart all]"),
        (
            "protocol flooding over swim; set gossip 1s",
            "[Make the rounds longer]",
        ),
    ] {
        let mut visit = Visit::first_rumor();
        visit.wait(10);

        let caption = visit.give(lines);
        assert!(caption.ends_with(says), "{caption}");

        visit.accept_offer();
        let caption = visit.wait(30);
        assert!(
            !caption.ends_with(says) && visit.run().coverage().converged_at().is_some(),
            "{caption}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_button_that_grows_the_room_knows_a_ttl_that_reaches_everyone() {
    let ttl_after_growing = |run: &crate::simulation::Simulation, line| {
        crate::page::room::rehearsal::growth(run, &crate::test_support::commands_in(line))?.ttl
    };

    let mut raised = 0;
    for seed in 1..=8 {
        let session = Session::scenario(0, Some(crate::base::rng::Seed(seed))).expect("a room");
        let mut run = session.run().clone();
        assert_eq!(ttl_after_growing(&run, "new 1"), None);

        for _ in 0..2 {
            if let Some(ttl) = ttl_after_growing(&run, "new 12") {
                give(&mut run, &format!("set ttl {ttl}"));
                raised += 1;
            }
            give(&mut run, "new 12");
            run.run_until(run.now() + Span::from_secs(40), u64::MAX);
            assert!(run.coverage().converged_at().is_some(), "seed {seed}");
        }

        give(&mut run, "set ttl 1");
        assert_eq!(ttl_after_growing(&run, "kill ada"), None);
        assert_eq!(ttl_after_growing(&run, "new ada"), None, "it is refused");
    }
    assert!(raised >= 8, "{raised}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_grown_first_room_names_the_ttl_before_a_frozen_node_and_its_remedy_works() {
    let mut visit = Visit::first_rumor();
    visit.wait(10);
    visit.give("new 55");
    visit.give("freeze 8060");
    let caption = visit.wait(14);
    assert!(
        caption.contains("Dune has stopped at 9 of 60. The TTL ran out after 4 hops")
            && caption.contains("[Raise the TTL to"),
        "{caption}"
    );
    let followed = visit.subject().followed().expect("a large room");
    assert!(
        followed.rings.is_some()
            && followed
                .stop
                .as_ref()
                .is_some_and(|stop| stop.ttl() == Some(4))
    );
    visit.accept_offer();
    assert!(
        visit.wait(20).contains("Every running node has heard"),
        "{}",
        visit.caption()
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn caption_why_not_and_terminal_name_each_cause_alike() {
    use crate::analysis::diagnosis::{Lack, diagnose};
    const LINE: &str = "set gossip 1s\nset peers 0\nlatency 50ms\nset topology line\n";
    const ALL: &str = "seed 5\nset gossip 1s\nlatency 50ms\n";
    let script = |on_timer: &str, on_message: &str| {
        let message = |id| {
            format!(
                "#{{ uuid: {id}, address: `127.0.0.1`, port: this.port, version: 1, ttl: 9, payload: this.book }}"
            )
        };
        let on_timer = on_timer
            .replace("FRESH", &message("`${this.port}-${now()}`"))
            .replace("SAME", &message("`${this.port}`"));
        format!(
            "{LINE}script s \"fn on_start(book) {{ this.book = book; }} fn on_timer() {{ {on_timer} }} \
             fn on_message(m, from) {{ {on_message} }}\"\nnew 3"
        )
    };
    let rooms = [
        ("frozen", format!("{LINE}new 4\nfreeze 8004")),
        (
            "could tell it",
            format!("{LINE}new 3\nrun 5s\nbook 8001 Kim\nfreeze 8001"),
        ),
        (
            "for the news",
            format!("{LINE}new 5\nrun 5s\nfreeze 8002\nbook 8001 Kim"),
        ),
        (
            "cut off",
            format!("{LINE}new 5\nrun 5s\ncut 8001 -> 8002\nbook 8001 Kim"),
        ),
        (
            "messages there are held",
            format!("{LINE}new 5\nrun 5s\nhold 8001 -> 8002\nbook 8001 Kim"),
        ),
        (
            "no chain of peers leads",
            format!("{LINE}new 5\nrun 5s\nunlink 8002 8003\nbook 8001 Kim"),
        ),
        (
            "the TTL ran out after 2 hops",
            format!("{LINE}set ttl 2\nnew 14"),
        ),
        (
            "lost on the way",
            format!("{ALL}protocol mail over everyone\nloss 30%\nnew 9"),
        ),
        (
            "the tellers lost interest",
            format!("{ALL}protocol rumor blind counter 1 over everyone\nnew 9"),
        ),
        (
            "never told",
            format!("{ALL}protocol infect-and-die fanout 1 over everyone\nnew 9"),
        ),
        ("it was never sent", format!("{LINE}set gossip off\nnew 3")),
        ("it was never sent", script("", "")),
        (
            "it arrived and was refused",
            script("for peer in this.peers { send(peer, FRESH); }", "").replace("new 3", "new 2"),
        ),
        (
            "under the same ID",
            script(
                "for peer in this.peers { send(peer, SAME); }",
                "this.books[m.port] = #{ book: m.payload, version: m.version };",
            ),
        ),
        (
            "it was known and forgotten",
            format!(
                "{ALL}protocol mail over everyone\nnew 3\nrun 5s\nkill 8003\nrestart 8003 blank"
            ),
        ),
    ];
    for (cause, room) in rooms {
        let mut visit = Visit::to(played(&room));
        let caption = visit.wait(16);
        let origin = visit.shown().topic.expect(&caption).origin;
        let node = diagnose(visit.run(), Lack::Rumor(origin)).findings[0].nodes[0];
        let why_not = crate::analysis::why::why(visit.run(), node, origin)
            .expect(&room)
            .sentence;
        let file =
            crate::runs::scenario::ScenarioFile::parse(&format!("{room}\nrun until converged"))
                .expect(&room);
        let terminal = file
            .begin(None, &[])
            .expect(&room)
            .finish()
            .expect_err(&room)
            .sentence;
        for said in [caption, why_not, terminal] {
            assert!(
                said.to_lowercase().contains(&cause.to_lowercase()),
                "{cause}: {said}"
            );
        }
    }
}

#[test]
fn the_caption_of_the_whole_room_names_who_is_cut_off() {
    let mut visit = Visit::first_rumor();
    for caption in [
        visit.give("cut grace <-> edsger; cut edsger <-> barbara"),
        visit.wait(12),
    ] {
        assert!(
            caption.ends_with("of all favourites. Edsger is cut off. [Heal the network]"),
            "{caption}"
        );
    }

    visit.accept_offer();
    assert!(visit.wait(20).contains("Everyone knows everything."));
}

#[test]
fn a_caption_is_about_one_thing() {
    let room = "set gossip 1s\nlatency 100ms\nnew 12\nrun 5s";
    for (lines, says) in [
        (
            "kill 8012",
            ". Every running node has heard that Kiran now likes Solaris. ",
        ),
        (
            "freeze all",
            ". Time passes, but nobody talks. [Thaw everyone]",
        ),
    ] {
        let mut visit = Visit::to(played(room));
        visit.give("book 8001 Solaris");
        visit.give(lines);
        assert!(visit.wait(9).contains(says), "{}", visit.caption());
    }
    let mut visit = Visit::to(played("set gossip 9s\nnew 12"));
    assert!(
        visit
            .give("kill 8001..8004")
            .contains(" and 3 others. The room knows "),
        "{}",
        visit.caption()
    );
}

#[test]
fn the_caption_of_a_question_never_mixes_two_states() {
    let rooms = [
        "protocol mail over swim\nset topology complete\nnew 5\nrun 5s\nkill 8002\nrun 1s\nkill 8003".to_owned(),
        "script s \"const QUESTION = `set`; fn on_start(b) { this.all = []; } fn on_request(r) { this.all.push(r.value); } \
         fn answer() { this.all } fn on_timer() { send(random_peer(), 1); }\"\nnew 3\nevery 1s request all".to_owned(),
    ];
    for room in rooms {
        let mut visit = Visit::to(played(&format!("set gossip 1s\nlatency 50ms\n{room}")));
        for _ in 0..15 {
            let caption = visit.wait(1);
            let view = QuestionView::of(visit.run()).expect("a question");
            let states = [
                view.caption.rest,
                format!("{}.", view.meter),
                "Nobody suspects".to_owned(),
            ];
            assert!(
                caption.starts_with(&view.caption.strong)
                    && states.iter().any(|it| caption.contains(it)),
                "{caption}"
            );
        }
    }
}

#[test]
fn the_wait_ends_when_the_news_leaves() {
    let mut visit = Visit::first_rumor();
    visit.wait(10);
    visit.give("book ada Solaris");
    let run = &mut visit.run().clone();
    let news = News::last_changed(run).expect("a change");
    let wait = news.wait(run).expect("a round");
    run.run_until(run.now() + wait - Span::from_micros(1), u64::MAX);
    assert!(!news.is_in_flight(run));
    run.run_until(run.now() + Span::from_micros(1), u64::MAX);
    assert_eq!((news.is_in_flight(run), news.wait(run)), (true, None));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_protocols_scenario_explains_its_idea_and_then_what_its_task_does() {
    for entry in crate::protocol::guide::entries() {
        let showcase = Showcase::of(&entry);
        let mut visit = Visit::at(&format!("?scenario={}", showcase.scenario().slug));
        visit.press(Action::Follow(FollowAction::LeaveExchange));
        let mut aside_after = |lines: &str| {
            visit.give(lines);
            visit.press(Action::Follow(FollowAction::LeaveExchange));
            visit.shown().second_line.clone()
        };
        let (_, task) = showcase.scenario().task().expect("a task");
        let asides = [aside_after(""), aside_after(task), aside_after("new 1")];
        assert_eq!(asides[..2], [showcase.idea(), showcase.effect_of_task()]);
        assert!(!asides[..2].contains(&asides[2]), "{asides:?}");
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
        let meter = QuestionView::of(visit.run()).expect("a doubt").meter;
        let count = if meter.strong.starts_with("0 ") {
            "Nobody suspects".to_owned()
        } else {
            meter.to_string()
        };
        assert!(caption.contains(&count), "{caption}");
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
                .subject()
                .followed()
                .is_some_and(|it| it.audience.heard > 1),
            "{}",
            visit.caption()
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_room_with_a_question_names_the_node_that_is_in_the_way() {
    let counter = format!(
        "script counts\n```\n{}```",
        include_str!("../../../tests/protocols/counter/counts.rhai")
    );
    for (protocol, news) in [
        (&*counter, "request 8001 5"),
        ("protocol crdt g-set", "book 8001 Zork"),
    ] {
        for (fault, ending) in [
            ("freeze 8003", "Alba is frozen. [Thaw Alba]"),
            ("isolate 8003", "Alba is cut off. [Heal the network]"),
            (
                "kill 8002",
                "Alba depends on Ivo for the news. [Restart Ivo]",
            ),
        ] {
            let mut visit = Visit::to(played(&format!(
                "set gossip 1s; set topology line\n{protocol}\nnew 3; run 9s; {fault}; {news}"
            )));
            let caption = visit.wait(12);
            assert!(caption.ends_with(ending), "{caption}");
            visit.accept_offer();
            visit.wait(20);
            assert!(
                visit.run().poll(visit.run().news_question()).is_all_right(),
                "{caption}"
            );
        }
    }
}

#[test]
fn a_living_node_that_seems_dead_is_said_to_be_cut_off() {
    let caption = Visit::to(played(
        "protocol flooding over phi; new 4; run 9s; isolate 8002; run 40s",
    ))
    .wait(1);
    assert!(
        caption.ends_with("Ivo is cut off. [Heal the network]"),
        "{caption}"
    );
}
