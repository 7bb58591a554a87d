//! Chooses the arrangement of a lesson's picture.

use super::FigureInputs;
use super::links::{Stroke, of_peers};
use super::states::parts;
use crate::analysis::snapshot::Snapshot;
use crate::base::english::counted;
use crate::base::time::SimTime;
use crate::draw::layout::figure::Plan;
use crate::draw::layout::walls::SIDES_MAX;
use crate::teaching::lesson::Count;
use crate::teaching::lesson::presentation::Arrangement;

/// The most people on a ring, and the most columns, unless the lesson asks for them.
const RING_MAX: usize = 24;
const COLUMNS_MAX: usize = 7;

/// Returns whether a partition has people on several sides, and few enough sides for walls.
pub(super) fn is_split(snapshot: &Snapshot) -> bool {
    let sides = &snapshot.sides;
    sides.iter().any(|side| *side != sides[0]) && has_few(sides)
}

fn has_few(groups: &[u32]) -> bool {
    groups.iter().all(|group| (*group as usize) < SIDES_MAX)
}

/// Returns the arrangement; `tellers` has the person who told each one.
pub(super) fn of(
    subject: &FigureInputs<'_>,
    about: Option<usize>,
    tellers: &[Option<usize>],
    before: &Plan,
) -> Plan {
    let snapshot = subject.snapshot;
    let count = tellers.len();
    let chosen = subject.show.arrangement;
    let peers = of_peers(subject);
    let ends = |is_taken: fn(Stroke) -> bool| -> Vec<(usize, usize)> {
        let taken = peers.iter().filter(|link| is_taken(link.stroke));
        taken.map(|link| link.ends).collect()
    };
    let plain = if count > RING_MAX {
        Plan::Rows
    } else {
        Plan::Ring
    };
    let is_in_all = |at: &usize| peers.iter().all(|it| it.ends.0 == *at || it.ends.1 == *at);
    let hub = (0..count).find(is_in_all).filter(|_| peers.len() > 2);
    let is_about_opinions = matches!(
        subject.theme.count,
        Some(Count::FalseAlarms | Count::Deaths)
    );
    // Columns count the steps that the news will take, which is often what the question asks.
    let is_question = subject.run.now() == SimTime::ZERO;
    match (chosen, about) {
        _ if count == 0 => Plan::Ring,
        // A wall matters more than any arrangement.
        _ if is_split(snapshot) => Plan::Groups(snapshot.sides.to_vec()),
        (Some(Arrangement::Ring), _) => Plan::Ring,
        (Some(Arrangement::Rows), _) => Plan::Rows,
        (Some(Arrangement::Star), _) => Plan::Around(about.or(hub).unwrap_or(0)),
        (Some(Arrangement::Groups), _) => match (parts(subject), before) {
            (parts, _) if parts.contains(&1) && has_few(&parts) => Plan::Groups(parts),
            (_, Plan::Groups(groups)) if groups.len() == count && !is_connecting(subject) => {
                before.clone()
            }
            _ => plain,
        },
        (Some(Arrangement::Hops), _) => {
            Plan::Columns(columns(about, count, &ends(|_| true), "no link"))
        }
        (Some(Arrangement::Tree), _) => {
            let mut links = ends(|stroke| stroke == Stroke::Used);
            if links.is_empty() {
                let told = tellers.iter().enumerate();
                links.extend(told.filter_map(|(at, by)| Some((at, (*by)?))));
            }
            Plan::Columns(columns(about, count, &links, "not told"))
        }
        (None, Some(about)) if is_about_opinions && count <= RING_MAX => Plan::Around(about),
        (None, _) if count <= RING_MAX && (is_question || about.is_none()) => {
            hub.map_or(plain, Plan::Around)
        }
        (None, Some(_)) if !is_question && !peers.is_empty() => {
            let columns = columns(about, count, &ends(|_| true), "no link");
            match columns.len() {
                3..=COLUMNS_MAX if count <= 2 * RING_MAX => Plan::Columns(columns),
                _ => plain,
            }
        }
        (None, _) => plain,
    }
}

/// Returns whether the lesson counts who is cut off, so that old groups would mislead.
fn is_connecting(subject: &FigureInputs<'_>) -> bool {
    subject.theme.count == Some(Count::Alone)
}

/// Returns people by their number of links from one of them, each near the one before; those whom no link reaches come last.
fn columns(
    origin: Option<usize>,
    count: usize,
    links: &[(usize, usize)],
    rest: &str,
) -> Vec<(String, Vec<usize>)> {
    let mut column = vec![origin.unwrap_or(0)];
    let mut left: Vec<usize> = (0..count).filter(|at| *at != column[0]).collect();
    let mut columns = Vec::new();
    while !column.is_empty() {
        let mut next = Vec::new();
        for &from in &column {
            let is_linked =
                |to: &usize| links.contains(&(from, *to)) || links.contains(&(*to, from));
            next.extend(left.iter().copied().filter(is_linked));
            left.retain(|at| !is_linked(at));
        }
        let heading = match columns.len() {
            0 => String::new(),
            steps => counted(steps as u64, "step"),
        };
        columns.push((heading, std::mem::replace(&mut column, next)));
    }
    if !left.is_empty() {
        columns.push((rest.to_owned(), left));
    }
    columns
}
