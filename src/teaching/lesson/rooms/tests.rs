//! Proves the rooms of the puzzles.

use std::collections::{BTreeMap, BTreeSet};

use super::*;
use crate::analysis::snapshot::Snapshotter;
use crate::base::rng::{Fingerprint, Seed};
use crate::draw::geometry::nearest_gap;
use crate::draw::layout::untangle::{clearance, crossings};
use crate::draw::people::mentions;
use crate::page::picture::seat_plan::SeatPlan;
use crate::teaching::lesson::puzzle::game::{Game, Outcome};
use crate::teaching::lesson::puzzle::notation;
use crate::teaching::lesson::puzzle::solver::Solver;
use crate::test_support::cases;

fn puzzles() -> impl Iterator<Item = PuzzleRoom> {
    LISTS
        .iter()
        .map(|(slug, _)| PuzzleRoom::named(slug).expect(slug))
}

fn begin(room: PuzzleRoom) -> Game {
    Game::begin(&room.lesson()).expect("a puzzle")
}

/// Returns whether no links cross or touch a person, and all have space for a message, on a phone and on a laptop.
fn is_drawn_clearly(game: &Game) -> bool {
    let snapshot = Snapshotter::default().snapshot(game.run());
    let links: Vec<_> = snapshot.links.iter().map(|&(a, b, _)| (a, b)).collect();
    let plan = SeatPlan::of(game.run());

    [(378.0, 330.0), (900.0, 380.0)].into_iter().all(|size| {
        let seating = plan.seated(game.run().members().ids(), size, 1.0, true);
        let spots = seating.spots();
        crossings(&spots, &links) == 0
            && clearance(&spots, &links) > 1.8 * seating.disc()
            && nearest_gap(&seating.seats) > 64.0
    })
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_room_is_as_hard_as_its_original_and_seldom_falls_to_the_solution_of_another() {
    let count = cases(8, ROOM_COUNT as u64) as usize;

    for puzzle in puzzles() {
        let fewest_moves = Solver::solve(&begin(puzzle)).fewest_moves();
        let rooms: Vec<Game> = (0..count).map(|nth| begin(puzzle.nth(nth))).collect();

        let mut solutions: BTreeMap<String, usize> = BTreeMap::new();
        for (nth, room) in rooms.iter().enumerate() {
            let findings = Solver::solve(room);
            let name = puzzle.nth(nth).options();
            assert_eq!(findings.fewest_moves(), fewest_moves, "{name}");
            assert!(4 * findings.winning_ways <= findings.ways, "{name}");
            assert!(is_drawn_clearly(room), "{name}");
            *solutions
                .entry(notation::write(&findings.solution.unwrap()))
                .or_default() += 1;
        }

        let mut copied_wins = 0;
        for (solution, owners) in solutions {
            let plays = rooms
                .iter()
                .filter_map(|room| Some(room.played_out(&notation::read(room, &solution)?)));
            copied_wins += owners
                * (plays
                    .filter(|play| play.outcome() == Some(&Outcome::Won))
                    .count()
                    - 1);
        }
        let pairs = count * (count - 1);
        println!("{}: {copied_wins} of {pairs} copies win", puzzle.options());
        assert!(
            count < ROOM_COUNT || 5 * copied_wins <= pairs,
            "too many copies win"
        );
    }
}

#[test]
fn the_words_of_a_room_name_nobody_who_has_changed_places() {
    for puzzle in puzzles() {
        let lesson = puzzle.next().lesson();
        let hints = begin(puzzle.next()).puzzle().hints.join(" ");
        let words = [lesson.why, lesson.question, lesson.answer, hints].join(" ");
        assert_eq!(
            mentions(
                &words,
                &[
                    "grace", "edsger", "leslie", "frances", "tony", "donald", "radia", "ken"
                ]
            ),
            [],
            "{words}"
        );
    }
}

#[test]
fn the_released_rooms_never_change() {
    let mut fingerprint = Fingerprint::new(Seed(0));
    for puzzle in puzzles() {
        assert_eq!(
            puzzle.all_links().collect::<BTreeSet<_>>().len(),
            ROOM_COUNT
        );
        puzzle
            .all_links()
            .for_each(|links| fingerprint.add_text(links));
    }
    assert_eq!(fingerprint.to_string(), "57dbd18872edb692");
}

#[test]
fn a_number_names_a_room_or_is_told_which_there_are() {
    let bridge = PuzzleRoom::named("bridge").unwrap();
    let next = |number| bridge.numbered(number).map(|room| room.next().options());

    assert_eq!(bridge.next().options(), "lesson=bridge&room=1");
    assert_eq!(next("17").unwrap(), "lesson=bridge&room=18");
    assert_eq!(next("64").unwrap(), "lesson=bridge&room=1");
    for number in ["0", "65", "x"] {
        assert!(
            next(number).unwrap_err().contains("room=1 to room=64"),
            "{number}"
        );
    }

    let zombie = PuzzleRoom::named("zombie").unwrap();
    assert!(zombie.numbered("1").unwrap_err().contains("only one room"));
}
