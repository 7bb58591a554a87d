//! The moves of a play as a text, for addresses and homework: `1.8006_1.8007`.

use super::game::Game;
use super::moves::{Allowance, Move, MoveKind, MoveTarget};

/// Returns the moves of a play.
pub(crate) fn write(game: &Game) -> String {
    let words: Vec<String> = game
        .moves()
        .iter()
        .map(|it| written(*it, &game.puzzle().allowance))
        .collect();
    words.join("_")
}

/// Reads moves; `None` unless they can be made one after the other from the first turn.
pub(crate) fn read(start: &Game, text: &str) -> Option<Vec<Move>> {
    let mut moves = Vec::new();
    for word in text.split('_') {
        let turn: usize = word.split('.').next()?.parse().ok()?;
        let game = start.replayed(&moves, turn.checked_sub(1)?);

        let is_meant = |option: &Move| {
            written(*option, &start.puzzle().allowance) == word && Some(option) > moves.last()
        };
        let found = game.options().find(is_meant)?;
        moves.push(found);
    }
    Some(moves)
}

/// Returns a move as an address has it: its turn, its people or the number of its message, and its kind if there is a choice.
fn written(
    Move {
        turn,
        kind,
        subject,
    }: Move,
    allowance: &Allowance,
) -> String {
    let turn = turn + 1;
    let place = match subject {
        MoveTarget::Person(node) => format!("{turn}.{}", node.0),
        MoveTarget::Pair(a, b) => format!("{turn}.{}-{}", a.0, b.0),
        MoveTarget::Message { number, .. } => format!("{turn}.{number}"),
    };

    match kind {
        _ if allowance.kinds.len() == 1 => place,
        MoveKind::Delay(span) => format!("{place}.delay{span}"),
        MoveKind::Restart { has_amnesia: true } => format!("{place}.amnesia"),
        _ => format!("{place}.{}", kind.verb()),
    }
}
