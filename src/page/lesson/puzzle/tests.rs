//! Tests of the open puzzle, played as a user does.

use super::view::PuzzleView;
use super::*;
use crate::analysis::snapshot::frame;
use crate::base::rng::mix;
use crate::message::Liveness;
use crate::page::lesson::action::LessonAction::{Back, Finish, Hint, Next};
use crate::page::route::Address;
use crate::simulation::Goal;
use crate::simulation::journal::{Entry, EventKind};
use crate::teaching::lesson::built_in::PUZZLES;
use crate::teaching::lesson::find_built_in;
use crate::test_support::{cases, played};

fn open(slug: &str) -> OpenPuzzle {
    let (series, index) = find_built_in(slug).unwrap();
    OpenPuzzle::of(&series[index].lesson(), false).unwrap()
}

impl OpenPuzzle {
    fn shown(&self) -> PuzzleView {
        self.view(self.game.run().now(), "Next puzzle")
    }

    /// Presses a button and lets the page's room play, which has to end where the play does.
    fn press(&mut self, action: LessonAction) {
        self.act(&action);
        self.check(&|| false);

        let mut session = self.session().unwrap();
        for frame in 0..1_000 {
            if self.towards.is_none() || self.look(session.run().now()) {
                return assert_eq!(
                    session.run().fingerprint(),
                    self.game.run().fingerprint(),
                    "{}",
                    self.lesson.title
                );
            }
            session.play_on(f64::from(frame) * 50.0, Goal::Nothing, &|| false);
        }
        panic!("{} plays for ever", self.lesson.title);
    }

    /// Waits for the first turn with a move whose words end like this, and makes it.
    fn choose(&mut self, words: &str) {
        while self.review.is_none() {
            match self.options().iter().position(|it| {
                self.allowance()
                    .object(self.game.run(), *it)
                    .ends_with(words)
            }) {
                Some(index) => return self.press(LessonAction::Move(index)),
                None => self.press(Next),
            }
        }
        panic!("{} has no move {words}", self.lesson.title);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_puzzle_explains_a_loss_and_shows_a_solution_after_two_hints() {
    for built_in in PUZZLES {
        let mut puzzle = open(built_in.slug);
        assert!(!puzzle.actions().is_empty(), "{}", built_in.slug);
        puzzle.press(Finish);
        assert!(
            !puzzle.is_won() && !puzzle.shown().text.is_empty(),
            "{}",
            built_in.slug
        );

        puzzle.press(Hint);
        puzzle.press(Hint);
        assert_eq!(
            (puzzle.shown().hints.len(), puzzle.shown().hint_label),
            (2, Some("Show a solution"))
        );

        puzzle.press(Hint);
        while puzzle.review.is_none() {
            assert_eq!(puzzle.actions(), []);
            puzzle.press(Next);
        }
        assert!(puzzle.is_won() && !puzzle.is_solved(), "{}", built_in.slug);
    }
}

#[test]
fn a_loss_names_the_way_or_the_rule() {
    let cases: [(&str, &str, &str, &[u8]); 13] = [
        (
            "hearsay",
            "Edsger and Leslie",
            "Edsger got an answer from Barbara through",
            &[],
        ),
        (
            "patience",
            "Barbara to Ada",
            "took 3.8 s, and ended at 6.8 s.",
            &[],
        ),
        (
            "exile",
            "Ada and Grace",
            "Grace thought Barbara dead, but Ada did not.",
            &[],
        ),
        (
            "spare",
            "Radia and Ken",
            "No link leads there from anyone who has it and is alive.",
            &[],
        ),
        (
            "shortcut",
            "Barbara and Ken",
            "The TTL ran out at Frances.",
            &[4],
        ),
        (
            "amnesia",
            "Ada",
            "It had version 5, and Barbara had only version 4.",
            &[],
        ),
        (
            "late",
            "Ada to Edsger",
            "It came from Ada through Grace, Leslie, Frances and Radia. Its TTL was just enough.",
            &[],
        ),
        (
            "average",
            "Ada",
            "The room lost a guess of 19.0 with weight 0.50",
            &[],
        ),
        (
            "zombie",
            "Frances",
            "Frances had it, but Barbara still knew of the deletion",
            &[3],
        ),
        (
            "echo",
            "Donald to Grace",
            "at Leslie, who got a duplicate 2.0 s after the first copy",
            &[3],
        ),
        (
            "suspect",
            "Ada to Barbara",
            "An answer came from Barbara through Edsger.",
            &[2, 3],
        ),
        (
            "young",
            "Frances to Barbara",
            "Frances had not given up, and told Barbara again.",
            &[],
        ),
        (
            "tree",
            "Edsger to Barbara",
            "Rules 3, 4 and 5 repaired the damage.",
            &[3, 4, 5],
        ),
    ];

    for (slug, words, reason, rules) in cases {
        let mut puzzle = open(slug);
        puzzle.choose(words);
        puzzle.press(Finish);
        assert!(
            puzzle.shown().text.contains(reason),
            "{slug}: {}",
            puzzle.shown().text
        );
        assert_eq!(puzzle.lit_rules(), rules, "{slug}");
    }
}

#[test]
fn a_loss_shows_the_ttls_only_where_they_matter() {
    let labels = |slug, words| {
        let mut puzzle = open(slug);
        puzzle.choose(words);
        puzzle.press(Finish);
        puzzle
            .final_labels()
            .into_iter()
            .map(|(_, label)| label)
            .collect::<Vec<_>>()
    };

    assert_eq!(
        labels("late", "Radia to Barbara"),
        ["delayed, TTL 1", "TTL 5", "TTL 4", "TTL 3", "TTL 2"]
    );
    assert_eq!(labels("echo", "Donald to Grace"), ["delayed here"]);
}

#[test]
fn the_news_of_every_puzzle_is_adas_own() {
    for built_in in PUZZLES {
        let puzzle = open(built_in.slug);
        let ada = puzzle.game.run().members().ids()[0];
        assert_eq!(
            puzzle.origin,
            puzzle.game.goal().title().map(|_| ada),
            "{}",
            built_in.slug
        );
    }
}

#[test]
fn the_result_tells_of_a_missing_move_and_of_an_ignored_book() {
    let mut puzzle = open("amnesia");
    puzzle.press(Finish);
    assert_eq!(
        puzzle.shown().lead,
        "Not solved: you made no move. Barbara has Solaris."
    );

    puzzle.press(LessonAction::Again);
    while puzzle.game.has_next_turn() {
        puzzle.press(Next);
    }
    puzzle.choose("Ada");
    puzzle.press(Finish);
    assert_eq!(puzzle.shown().lead, "Solved! Barbara ignores Solaris.");
}

#[test]
fn undo_after_a_loss_gives_the_last_move_back_in_its_turn() {
    let mut puzzle = open("late");
    puzzle.choose("Edsger to Tony");
    puzzle.press(Finish);

    puzzle.press(Back);
    assert_eq!(
        (puzzle.shown().turn.as_str(), puzzle.shown().moves_left),
        ("Turn 2 of 5", 1)
    );

    puzzle.press(Back);
    assert_eq!(puzzle.shown(), open("late").shown());
}

#[test]
fn a_shared_solution_is_watched_and_does_not_count_as_solved() {
    let mut mine = open("narrow");
    mine.choose("Tony");
    mine.choose("Frances");
    assert_eq!(mine.solution(), None);
    mine.press(Finish);
    assert_eq!(mine.solution().unwrap(), "1.8006_1.8007");

    let mut theirs = open("narrow");
    theirs.watch("1.8006_1.8007").unwrap();
    assert_eq!(
        theirs.shown().text,
        "The move now: freeze Frances and Tony."
    );
    theirs.press(Next);
    assert!(theirs.is_won() && !theirs.is_solved());

    for moves in [
        "",
        "1.8004",
        "2.8006",
        "1.8006_1.8006",
        "1.8005_1.8006_1.8007",
    ] {
        assert!(open("narrow").watch(moves).is_err(), "{moves}");
    }
}

#[test]
fn every_released_solution_still_wins() {
    for address in include_str!("../../../../tests/data/links/moves.txt").lines() {
        let (slug, _) = address["?lesson=".len()..].split_once('&').unwrap();
        let mut puzzle = open(slug);
        puzzle
            .watch(&Address::read(address).moves.unwrap())
            .expect(address);

        let (_, moves) = puzzle.watched.unwrap();
        let outcome = puzzle.start.played_out(&moves).outcome().cloned();
        assert_eq!(outcome, Some(Outcome::Won), "{address}");
    }
}

#[test]
fn only_mixed_moves_have_their_kind_in_an_address() {
    let mut mine = open("ghost");
    for words in ["Grace with amnesia", "Frances", "Barbara with amnesia"] {
        mine.choose(words);
    }
    mine.press(Finish);
    let moves = mine.solution().unwrap();
    assert_eq!(moves, "1.8005.restart_1.8002.amnesia_1.8003.amnesia");

    let mut theirs = open("ghost");
    theirs.watch(&moves).unwrap();
    theirs.press(Next);
    assert!(theirs.is_won());
}

#[test]
fn a_solution_first_stops_at_its_first_move() {
    let mut puzzle = open("late");
    for _ in 0..3 {
        puzzle.press(Hint);
    }
    assert_eq!(
        puzzle.shown().text,
        "The move now: delay the message from Leslie to Frances."
    );
}

#[test]
fn an_older_book_is_not_called_newer_and_its_owner_forgets_a_deletion_too() {
    let mut puzzle = open("zombie");
    let notes = |puzzle: &OpenPuzzle| puzzle.highlights(puzzle.game.run()).notes.len();
    assert_eq!(notes(&puzzle), 7);
    puzzle.press(Next);
    puzzle.press(Next);
    assert_eq!(notes(&puzzle), 3, "only the dead have a row");

    puzzle.choose("Leslie");
    puzzle.press(Finish);
    assert!(
        puzzle
            .shown()
            .text
            .ends_with("Leslie brought back Emma, an older book.")
    );
}

#[test]
fn a_loss_tells_what_became_of_the_persons_own_copy() {
    let lessons = Lesson::read_all(include_str!(
        "../../../../tests/data/cases/puzzles/stale.txt"
    ))
    .unwrap();
    for (words, reason) in [
        ("Cyd", "You dropped it on its way from Ada to Cyd."),
        ("Bob", "Cyd had it, but then a newer book came from Ada."),
    ] {
        let mut puzzle = OpenPuzzle::of(&lessons[0], false).unwrap();
        puzzle.choose(words);
        puzzle.press(Finish);
        assert_eq!(puzzle.shown().text, reason);
    }
}

#[test]
fn an_added_link_stands_out() {
    let mut puzzle = open("shortcut");
    puzzle.choose("Grace and Frances");
    assert_eq!(
        puzzle.highlights(puzzle.game.run()).links,
        [(NodeId(8002), NodeId(8006))]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn random_losses_in_every_puzzle_have_a_reason() {
    for built_in in PUZZLES {
        let start = open(built_in.slug).start;
        for seed in 0..cases(12, 60) {
            let mut game = start.clone();
            let mut draw = seed;
            while game.outcome().is_none() {
                draw = mix(draw.wrapping_add(1));
                let options: Vec<Move> = game.options().collect();
                match options.get(draw as usize % (options.len() * 3 / 2 + 1)) {
                    Some(option) => {
                        game = start.replayed(&[game.moves(), &[*option]].concat(), option.turn);
                    }
                    None => game.pass(),
                }
            }

            let is_explained = game.outcome() == Some(&Outcome::Won)
                || !Review::of(&game, &start).reason.is_empty();
            assert!(is_explained, "{}: {:?}", built_in.slug, game.moves());
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_stored_play_goes_on_where_it_was_and_can_be_taken_back() {
    for built_in in PUZZLES {
        let mut mine = open(built_in.slug);
        while mine.review.is_none() {
            // The last option of every other turn.
            match mine.options().len().checked_sub(1) {
                Some(last) if mine.game.turn().is_multiple_of(2) => {
                    mine.press(LessonAction::Move(last));
                }
                _ => mine.press(Next),
            }
            if mine.game.moves().is_empty() {
                continue;
            }

            let mut again = open(built_in.slug);
            again.resume(&mine.play_so_far().unwrap());
            assert_eq!(again.shown(), mine.shown(), "{}", built_in.slug);
            assert_eq!(
                again.game.run().fingerprint(),
                mine.game.run().fingerprint()
            );

            while !again.earlier.is_empty() {
                again.act(&Back);
            }
            assert_eq!(again.play_so_far().unwrap(), "");
            assert_eq!(again.game.turn(), 0);
        }
    }
}

#[test]
fn plays_of_version_1_go_on() {
    for (play, moves, is_won) in [("0 1.8006", 1, false), ("over 1.8006_1.8007", 2, true)] {
        let mut puzzle = open("narrow");
        puzzle.resume(play);

        assert_eq!(puzzle.play_so_far().unwrap(), play);
        assert_eq!(
            (puzzle.game.moves().len(), puzzle.is_solved()),
            (moves, is_won)
        );
    }
}

#[test]
fn watched_moves_are_no_play_and_a_damaged_play_is_ignored() {
    let mut puzzle = open("narrow");
    for play in ["", "0", "0 1.8004", "over x"] {
        puzzle.resume(play);
        assert_eq!(puzzle.play_so_far().unwrap(), "", "{play}");
    }

    puzzle.watch("1.8006_1.8007").unwrap();
    puzzle.press(Next);
    assert_eq!(puzzle.play_so_far(), None);
}

/// Returns a puzzle at the end of its solution.
fn won(slug: &str) -> OpenPuzzle {
    let mut puzzle = open(slug);
    while puzzle.watched.is_none() {
        puzzle.press(Hint);
    }
    while puzzle.review.is_none() {
        puzzle.press(Next);
    }
    puzzle
}

impl OpenPuzzle {
    /// Returns the titles of the messages in the picture, each with whether it has the colour of the goal's book.
    fn messages(&self) -> Vec<(String, bool)> {
        let run = self.game.run();
        let mut frame = frame(run, run.now());
        let titles = self.label_messages(run, &mut frame);
        let is_coloured = |number| {
            frame
                .dots
                .iter()
                .any(|dot| dot.number == number && dot.origin.is_some())
        };
        titles
            .into_iter()
            .map(|(number, title)| (title, is_coloured(number)))
            .collect()
    }

    /// Returns the words beside people, each after the name.
    fn notes(&self) -> Vec<String> {
        let run = self.game.run();
        let notes = self.highlights(run).notes.into_iter();
        notes
            .map(|(node, note)| format!("{} {note}", run.directory().label(node)))
            .collect()
    }
}

#[test]
fn only_a_win_draws_the_verdict_and_doubts_are_spoken_between_turns() {
    let won = won("exile");
    let mut lost = open("exile");
    assert_eq!(
        (won.suspicions(won.game.run()).len(), won.opened_links()),
        (1, Some("healed"))
    );

    lost.choose("Ada and Grace");
    lost.press(Next);
    lost.press(Next);
    assert!(
        lost.shown()
            .text
            .starts_with("Grace thinks Barbara dead. Pick"),
        "{}",
        lost.shown().text
    );
    lost.press(Finish);
    assert!(!lost.is_won() && lost.suspicions(lost.game.run()).is_empty());
}

#[test]
fn a_second_copy_and_restarts_are_marked() {
    let puzzle = won("reboot");
    assert_eq!(puzzle.messages(), [("second copy".to_owned(), true)]);
    assert_eq!(puzzle.notes(), ["grace restarted", "leslie restarted"]);
    assert_eq!(
        puzzle.highlights(puzzle.game.run()).links,
        [(NodeId(8005), NodeId(8002))]
    );
}

#[test]
fn another_book_has_another_colour_and_stands_beside_those_who_have_it() {
    let puzzle = open("window");
    let messages = puzzle.messages();
    assert!(
        messages.len() == 4
            && messages
                .iter()
                .all(|(title, is_coloured)| *is_coloured == (title == "Solaris")),
        "{messages:?}"
    );
    assert_eq!(puzzle.notes(), ["ken Dune"]);
}

#[test]
fn a_queue_is_drawn_in_its_order() {
    let puzzle = open("queue");
    let text = puzzle.lesson.text.replace("slow ada 1s", "slow ada 20s");
    let run = played(&text);

    let titles = puzzle.label_messages(&run, &mut frame(&run, run.now()));
    let titles = Vec::from_iter(titles.into_iter().map(|(_, title)| title));
    assert_eq!(
        titles[..3],
        ["no. 1 in queue", "no. 2 in queue", "no. 3 in queue"]
    );
    assert!(
        won("queue")
            .messages()
            .contains(&("no. 1 in queue".to_owned(), true))
    );
}

#[test]
fn a_puzzle_refers_to_no_other_since_a_homework_may_have_it_alone() {
    for puzzle in PUZZLES {
        let lesson = puzzle.lesson();
        let ends_with_again = lesson
            .question
            .split(". ")
            .next()
            .unwrap()
            .ends_with("again");
        assert!(
            !ends_with_again && !lesson.why.contains("fix"),
            "{}",
            puzzle.slug
        );
    }
}

#[test]
fn the_closing_words_of_exile_and_ghost_hold() {
    let exile = open("exile")
        .lesson
        .text
        .replace("swim suspicion 8 retry 1", "memberlist");
    let moves = "at 0.9s cut ada <-> grace\nat 100s heal ada <-> grace\nrun 200s";
    let run = played(&exile.replace("run 28s", moves));
    let says_dead = |entry: &Entry| {
        matches!(
            entry.what,
            EventKind::Believes {
                about: NodeId(8004),
                is: Liveness::Dead,
                ..
            }
        )
    };
    let believers = Vec::from_iter(
        run.journal()
            .entries()
            .filter(|entry| says_dead(entry))
            .map(|entry| entry.node),
    );
    assert!(
        believers.contains(&NodeId(8002)) && !believers.contains(&NodeId(8001)),
        "{believers:?}"
    );

    // All who knew of the deletion have forgotten it, or are dead.
    let ghost = open("ghost");
    for (last, is_back) in [("restart tony", false), ("restart tony amnesia", true)] {
        let moves = format!(
            "at 14.7s kill grace,barbara\nat 14.7s restart grace amnesia\nat 14.7s restart barbara amnesia\n\
            at 14.7s restart frances\nat 30s {last}\nrun 50s"
        );
        let run = played(&ghost.lesson.text.replace("run 30s", &moves));
        assert_eq!(
            ghost.game.goal().is_known_by(&run, NodeId(8003)),
            is_back,
            "{last}"
        );
    }
}

#[test]
fn the_book_of_a_dead_person_stands_beside_them() {
    for (turns, has_book) in [(0, false), (2, true)] {
        let mut puzzle = open("window");
        for _ in 0..turns {
            puzzle.press(Next);
        }
        let kill = puzzle
            .options()
            .iter()
            .position(|it| puzzle.allowance().object(puzzle.game.run(), *it) == "Donald");
        puzzle.press(LessonAction::Move(kill.unwrap()));
        puzzle.press(Finish);

        let mut notes = puzzle.notes();
        notes.retain(|note| note.contains("Solaris"));
        assert_eq!(
            notes,
            Vec::from_iter(has_book.then_some("donald has Solaris"))
        );
    }
}
