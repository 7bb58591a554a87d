//! Tests of the puzzles' format, game and check, and the proofs for the built-in ones.

use super::game::{Game, Outcome};
use super::review::Review;
use super::solver::{Findings, Solver};
use super::{goal, is_puzzle, moves};
use crate::base::time::Span;
use crate::command::Moment;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::journal::EventKind;
use crate::teaching::lesson::built_in::{PUZZLES, chapters, named_in_line};
use crate::teaching::lesson::lint::describe_problems;
use crate::teaching::lesson::{LESSONS, Lesson, find_built_in};

/// Two ways of equal length lead from Ada to Dot.
const DIAMOND: &str = r#"# Diamond
latency 1s; set peers 0; set gossip off; protocol flooding over fixed
new ada; new bob; new cyd; new dot
link ada bob; link ada cyd; link bob dot; link cyd dot
send ada {"uuid": "a1", "address": "196.18.1.0", "port": "80", "ttl": 4, "payload": "Solaris"}
run 10s
# question: Keep it from Dot.
# goal: dot lacks "Solaris"
# moves: 2 drop
# turns: 0.5s, 1.5s
"#;

fn begin(text: &str) -> Game {
    Game::begin(&Lesson::read(text, 0).unwrap()).unwrap()
}

fn check(text: &str) -> Findings {
    Solver::solve(&begin(text))
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_built_in_puzzle_takes_all_its_moves_and_few_ways_win() {
    assert_eq!(PUZZLES.len(), 24);
    let with_several_moves = PUZZLES.iter().filter(|it| begin(it.text).moves_left() > 1);
    assert!(with_several_moves.count() >= 8);

    for (index, built_in) in PUZZLES.iter().enumerate() {
        let slug = built_in.slug;
        let start = begin(built_in.text);
        let findings = Solver::solve(&start);

        assert_eq!(describe_problems(built_in.text), [""; 0], "{slug}");
        assert_eq!(
            findings.fewest_moves(),
            Some(start.moves_left()),
            "{slug}: {}",
            findings.verdict()
        );
        assert!(
            index < 2 || findings.winning_ways * 4 < findings.ways,
            "{slug}: {}",
            findings.verdict()
        );
        if chapters().any(|(_, indexes)| indexes.end == index + 1) {
            assert!(
                findings.winning_ways * 50 <= findings.ways,
                "{slug}: {}",
                findings.verdict()
            );
            assert_eq!(findings.luck_warning(), None, "{slug}");
        }
        assert_eq!(start.puzzle().hints.len(), 2, "{slug}");
        assert!(
            built_in.lesson().answer.contains('*'),
            "{slug} names no idea"
        );

        // The solution also works as plain commands, and "never" outlasts the play.
        let solution = findings.solution.unwrap();
        let lines: Vec<String> = solution
            .commands()
            .iter()
            .map(|(at, command)| format!("at {at} {command}"))
            .collect();
        let text = built_in
            .text
            .replacen("\nrun ", &format!("\n{}\nrun ", lines.join("\n")), 1);
        for goal in &start.puzzle().goals {
            let mut run = ScenarioFile::parse(&text)
                .unwrap()
                .begin(None, &[])
                .unwrap();
            let more = Span::from_secs(if goal.has_deadline() { 0 } else { 300 });
            run.run_to_in(Moment::end_of(solution.run().now() + more), u64::MAX)
                .unwrap();
            assert!(goal.holds(&run.simulation), "{slug}: {goal:?}");
        }
    }
}

fn built_in(slug: &str) -> Lesson {
    let (series, index) = find_built_in(slug).unwrap();
    series[index].lesson()
}

#[test]
fn patience_says_that_a_message_can_be_delayed_again_as_its_solution_does() {
    let lesson = built_in("patience");
    let solution = check(&lesson.text).solution.unwrap();

    let moves = solution.moves();
    let is_repeated = |made: &moves::Move| {
        moves
            .iter()
            .any(|other| other.subject == made.subject && other.turn != made.turn)
    };
    assert!(moves.iter().any(is_repeated), "{moves:?}");
    assert!(lesson.why.contains("the same message in several turns"));
}

#[test]
fn twins_says_after_which_books_people_talk() {
    let lesson = built_in("twins");
    let game = begin(&lesson.text).played_out(&[]);

    let mut picked = Vec::new();
    let mut picked_before_talk = Vec::new();
    for entry in game.run().journal().entries() {
        match entry.what {
            EventKind::Picked { book, .. } => picked.push(&**game.run().directory().title(book)),
            _ if entry.what.transit().is_some() => picked_before_talk.push(picked.len()),
            _ => {}
        }
    }
    picked_before_talk.dedup();

    assert_eq!((picked_before_talk, picked[5]), (vec![4, 6], "Solaris"));
    assert!(
        lesson
            .why
            .contains("talk only after her fourth pick, and after Solaris, her sixth")
    );
}

#[test]
fn every_lesson_with_one_room_ends_with_a_puzzle_of_its_own() {
    let lessons = LESSONS.iter().filter(|lesson| lesson.slug != "race");
    let puzzles = lessons
        .map(|lesson| named_in_line(&lesson.lesson(), "puzzle", PUZZLES).expect(lesson.slug));
    assert_eq!(
        puzzles.collect::<std::collections::BTreeSet<_>>().len(),
        LESSONS.len() - 1
    );
}

#[test]
fn each_set_of_moves_that_can_be_made_is_tried_once() {
    // No move, four single drops, and four pairs: a dropped message has no successor to drop.
    assert_eq!(
        check(DIAMOND).verdict(),
        "the puzzle takes 2 moves, and is won in 4 of 9 ways"
    );

    let freezing = DIAMOND
        .replace("2 drop", "3 freeze\n# protected: ada, dot")
        .replace(", 1.5s", "");
    assert_eq!(
        check(&freezing).verdict(),
        "the puzzle takes 2 moves, and is won in 1 of 4 ways"
    );
    assert_eq!(
        check(&freezing).solution_sentence().unwrap(),
        "a solution: at 500ms freeze Bob, at 500ms freeze Cyd"
    );

    // A link that is cut already cannot be cut again: 1 + 8 + (28 - 4) ways.
    assert_eq!(check(&DIAMOND.replace("2 drop", "2 cut")).ways, 33);
}

#[test]
fn the_check_warns_of_a_puzzle_that_is_none() {
    for (from, to, fewest, verdict) in [
        (
            "2 drop",
            "1 drop",
            None,
            "the puzzle cannot be won in any of its 5 ways",
        ),
        ("2 drop", "2 delay 50s", None, "the puzzle cannot be won"),
        (
            "0.5s, 1.5s",
            "9s",
            None,
            "the puzzle cannot be won: no turn has a move",
        ),
        (
            "lacks",
            "knows",
            Some(0),
            "the puzzle is won by doing nothing",
        ),
    ] {
        let findings = check(&DIAMOND.replace(from, to));
        assert_eq!(findings.fewest_moves(), fewest, "{to}");
        assert!(
            findings.verdict().starts_with(verdict),
            "{}",
            findings.verdict()
        );
    }
}

#[test]
fn a_goal_that_does_not_suit_the_room_gets_its_own_advice() {
    for (goal, advice) in [
        ("all guess above 3", "computes an average"),
        ("ada suspects dot", "failure detector"),
        ("ada lacks \"Solaris\"", "already has the book"),
    ] {
        let verdict = check(&DIAMOND.replace("dot lacks \"Solaris\"", goal)).verdict();
        assert!(verdict.contains(advice), "{verdict}");
    }
}

#[test]
fn a_play_that_never_settles_is_no_win() {
    let text = DIAMOND
        .replace("\"ttl\": 4", "\"ttl\": 1")
        .replace("run 10s", "every 1s for 500ms cut bob -> dot\nrun 10s");
    let findings = check(&text);

    assert!(matches!(
        begin(&text).played_out(&[]).outcome(),
        Some(Outcome::CannotTell(_))
    ));
    assert_eq!((findings.fewest_moves(), findings.winning_ways), (None, 0));
    assert!(findings.verdict().starts_with("cannot tell"));
}

/// Returns the diamond with other goals and moves.
fn diamond(goals: &str, moves: &str) -> String {
    DIAMOND
        .replace("dot lacks \"Solaris\"", goals)
        .replace("2 drop", moves)
}

#[test]
fn all_goals_have_to_be_met() {
    for (goals, wins, result) in [
        (
            "bob, cyd lack \"Solaris\"",
            1,
            "Bob and Cyd never get Solaris.",
        ),
        (
            "dot lacks \"Solaris\"\n# goal: bob knows \"Solaris\"",
            2,
            "Dot never gets Solaris. Bob has Solaris.",
        ),
    ] {
        let start = begin(&diamond(goals, "2 drop"));
        let findings = Solver::solve(&start);
        assert_eq!(findings.winning_ways, wins, "{goals}");
        assert_eq!(
            Review::of(&findings.solution.unwrap(), &start).result,
            result
        );
    }
}

#[test]
fn the_deadline_of_one_goal_does_not_end_another_that_holds_for_ever() {
    let text = diamond(
        "bob knows \"Solaris\"\n# goal: dot lacks \"Solaris\"",
        "2 delay 50s",
    );
    assert_eq!(check(&text).winning_ways, 0);
}

#[test]
fn moves_of_all_kinds_can_be_made_in_one_turn() {
    let moves = format!("2 {}", moves::EXAMPLES.join(" or "));
    let text = DIAMOND
        .replace("2 drop", &moves)
        .replace(", 1.5s", "")
        .replace("run 10s", "cut cyd -> dot\nrun 10s");
    let findings = check(&text);

    // 27 moves, and their pairs without the 27 that are made on the same thing.
    assert_eq!((findings.ways, findings.doubt), (1 + 27 + (351 - 27), None));
}

#[test]
fn a_book_that_was_there_before_the_first_turn_is_never_lacked() {
    for before in ["", "at 1.1s kill bob\nat 1.2s restart bob amnesia\n"] {
        let text = diamond("bob lacks \"Solaris\"", "1 restart amnesia").replace("0.5s, ", "");
        let verdict = check(&text.replace("run 10s", &format!("{before}run 10s"))).verdict();
        assert!(verdict.contains("already has the book"), "{verdict}");
    }
}

#[test]
fn the_untold_news_of_a_dead_person_keeps_no_room_busy() {
    assert_eq!(
        check(include_str!(
            "../../../../tests/data/cases/puzzles/silent.txt"
        ))
        .fewest_moves(),
        Some(1)
    );
}

#[test]
fn the_check_warns_if_luck_decides() {
    assert!(
        check(include_str!(
            "../../../../tests/data/cases/puzzles/chance.txt"
        ))
        .luck_warning()
        .is_some()
    );
    assert_eq!(check(DIAMOND).luck_warning(), None);
}

#[test]
fn the_check_yields_when_it_is_late() {
    let mut solver = Solver::new(&begin(DIAMOND));
    solver.advance(&|| true);
    assert!(solver.findings().is_none());

    solver.advance(&|| false);
    assert_eq!(solver.findings().unwrap().ways, 9);
}

#[test]
fn a_mistake_is_reported_with_its_line() {
    for (from, to, expected) in [
        (
            "dot lacks",
            "dott lacks",
            "line 8: there is no node dott; did you mean dot?",
        ),
        (
            "lacks",
            "misses",
            "line 8: dot misses \"Solaris\" is no goal; these are: barbara lacks",
        ),
        (
            "lacks \"Solaris",
            "lacks \"Solaros",
            "line 8: no command has the title",
        ),
        (
            "# goal",
            "# gaol",
            "line 8: a lesson has no line # gaol:; did you mean # goal:?",
        ),
        (
            "new dot",
            "new dot; new 7",
            "line 8: a puzzle has 1 to 10 people, and this one has 11",
        ),
        (
            "2 drop",
            "4 drop",
            "line 9: the moves begin with their number, from 1 to 3",
        ),
        ("2 drop", "2 delay", "line 9: a delay needs a time"),
        (
            "2 drop",
            "2 drops",
            "line 9: 2 drops is no move; did you mean 2 drop?",
        ),
        (
            "2 drop",
            "1 drop, 1 cut",
            "line 9: several kinds of moves share one number",
        ),
        (
            "1.5s",
            "1.5s\n# turns: 1s",
            "line 11: this # turns: replaces the one above",
        ),
        ("2 drop", "2 drop or", "line 9: a kind of move is missing"),
        (
            "2 drop",
            "2 drop or kil",
            "line 9: 2 kil is no move; did you mean 2 kill?",
        ),
        ("dot lacks", "bob,, dot lack", "line 8: bob,, dot lack"),
        (
            "# goal",
            "# goal: bob, eve lack \"Solaris\"\n# goal",
            "line 8: there is no node eve",
        ),
        (
            "# moves: 2 drop\n",
            "",
            "line 7: the puzzle needs its moves",
        ),
        ("0.5s, 1.5s", ",", "line 10: the puzzle needs its turns"),
        (
            "1.5s",
            "0.5s",
            "line 10: 0.5s is not after the turn before it",
        ),
        (
            "1.5s",
            "10s",
            "line 10: the run has to end after the turn at 10s",
        ),
        (
            "1.5s",
            "1.5s\n# protected: eve",
            "line 11: there is no node eve",
        ),
        (
            "1.5s",
            "1.5s\n# failure: none",
            "line 11: there is no real failure none",
        ),
        (
            "1.5s",
            "1.5s\n# at 2s: Look.",
            "line 11: # at has no effect in a puzzle",
        ),
    ] {
        let problems = describe_problems(&DIAMOND.replace(from, to));
        assert!(
            problems.iter().any(|problem| problem.starts_with(expected)),
            "{to}: {problems:?}"
        );
    }
}

#[test]
fn a_lesson_may_still_have_a_comment_about_its_goal() {
    assert!(!is_puzzle(&format!(
        "{}# goal: understand gossip\n",
        LESSONS[0].text
    )));
}

#[test]
fn the_manual_has_every_goal_and_move_and_a_true_example() {
    let page = include_str!("../../../../docs/authors.md");
    for example in goal::EXAMPLES {
        assert!(
            goal::PuzzleGoal::parse(example).is_ok() && page.contains(&format!("| `{example}`")),
            "{example}"
        );
    }
    for example in moves::EXAMPLES {
        assert!(
            moves::Allowance::parse(&format!("1 {example}")).is_ok()
                && page.contains(&format!("| `{example}`")),
            "{example}"
        );
    }
    for puzzle in PUZZLES {
        assert!(
            include_str!("../../../../docs/lessons.md").contains(&format!(
                "[{}](http://127.0.0.1:8080/?lesson={})",
                puzzle.title(),
                puzzle.slug
            )),
            "{}",
            puzzle.slug
        );
    }

    let example = page
        .split("```")
        .skip(1)
        .step_by(2)
        .find(|block| is_puzzle(block))
        .unwrap();
    let findings = check(example);
    assert_eq!(describe_problems(example), [""; 0]);
    assert_eq!(findings.luck_warning(), None);
    for sentence in [findings.verdict(), findings.solution_sentence().unwrap()] {
        assert!(page.contains(&sentence), "{sentence}");
    }
}
