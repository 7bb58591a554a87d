//! The check of the puzzles in a file, as notes and as JSON.

use serde::Serialize;

use super::output::print_notes;
use crate::base::text::printable;
use crate::teaching::lesson::Lesson;
use crate::teaching::lesson::puzzle::game::Game;
use crate::teaching::lesson::puzzle::is_puzzle;
use crate::teaching::lesson::puzzle::solver::{Findings, Solver};

/// The result of a check.
#[derive(Serialize)]
pub(super) struct PuzzleReport {
    /// Null if there is no solution, or if the check cannot tell.
    fewest_moves: Option<usize>,
    /// The moves of the shortest win that was found, as lines for the file.
    solution: Option<Vec<String>>,
    ways: u64,
    winning_ways: u64,
    /// The reason why not all ways were judged.
    cannot_tell: Option<String>,
    /// The warning that the solution depends on the seed.
    #[serde(skip_serializing_if = "Option::is_none")]
    luck: Option<String>,
}

impl PuzzleReport {
    fn of(findings: Findings) -> Self {
        let lines = |game: &Game| {
            game.commands()
                .iter()
                .map(|(at, command)| format!("at {at} {command}"))
                .collect()
        };

        Self {
            fewest_moves: findings.fewest_moves(),
            solution: findings.solution.as_ref().map(lines),
            ways: findings.ways,
            winning_ways: findings.winning_ways,
            luck: findings.luck_warning(),
            cannot_tell: findings.doubt,
        }
    }
}

/// Checks every puzzle of a file and prints the results. Returns that of the first. The lessons' check prints mistakes in lines.
pub(super) fn check_puzzles(file_name: &str, text: &str) -> Option<PuzzleReport> {
    if !is_puzzle(text) {
        return None;
    }

    let lessons = match Lesson::read_all(text) {
        Ok(lessons) => lessons,
        Err(mistake) => {
            return Some(PuzzleReport::of(Findings {
                doubt: Some(mistake),
                ..Findings::default()
            }));
        }
    };
    let mut first = None;
    for lesson in &lessons {
        let Ok(start) = Game::begin(lesson) else {
            continue;
        };
        let findings = Solver::solve(&start);

        let place = match lessons.len() {
            1 => file_name.to_owned(),
            _ => format!("{file_name}: {}", printable(&lesson.title)),
        };
        print_notes(
            &place,
            [findings.verdict()]
                .iter()
                .chain(&findings.solution_sentence())
                .chain(&findings.luck_warning()),
        );
        first.get_or_insert(findings);
    }
    first.map(PuzzleReport::of)
}

#[cfg(test)]
mod tests {
    use super::check_puzzles;

    #[test]
    fn the_report_of_a_broken_puzzle_has_its_mistake() {
        let text =
            include_str!("../../lessons/puzzles/bridge.txt").replace("barbara lacks", "eva lacks");
        let report = check_puzzles("own.txt", &text).unwrap();

        assert_eq!(report.fewest_moves, None);
        assert!(report.cannot_tell.unwrap().contains("there is no node eva"));
    }
}
