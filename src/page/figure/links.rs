//! The lines between the people of a lesson's picture.

use super::messages::RECENT;
use super::states::{are_apart, opinion};
use super::{FigureInputs, is_alive};
use crate::base::sort;
use crate::message::Liveness;
use crate::simulation::journal::EventKind;
use crate::teaching::lesson::Count;
use crate::teaching::lesson::presentation::Arrangement;

/// The most links for each person that are drawn: more would hide everything else.
const DENSITY_MAX: usize = 4;

/// The look of a line, in the order in which lines are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stroke {
    Spare,
    Cut,
    Known,
    Used,
    Told,
    Lost,
    Doubt,
    Apart,
}

impl Stroke {
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Spare => "line-spare",
            Self::Cut => "line-cut",
            Self::Known => "line-known",
            Self::Used => "line-used",
            Self::Told => "line-told",
            Self::Lost | Self::Doubt => "line-doubt",
            Self::Apart => "line-apart",
        }
    }

    pub(crate) fn words(self) -> &'static str {
        match self {
            Self::Spare => "dropped line",
            Self::Cut => "cut",
            Self::Known => "know each other",
            Self::Used => "line for news",
            Self::Told => "brought the news",
            Self::Lost => "connection just lost",
            Self::Doubt => "accusation",
            Self::Apart => "think each other dead",
        }
    }
}

/// A line between two people, the smaller index first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    pub ends: (usize, usize),
    pub stroke: Stroke,
}

/// Returns the links between peers; none if there are too many.
pub(super) fn of_peers(subject: &FigureInputs<'_>) -> Vec<Link> {
    let snapshot = subject.snapshot;
    if snapshot.links.len() > DENSITY_MAX * snapshot.nodes.len() {
        return Vec::new();
    }
    let peers = snapshot.links.iter().enumerate();
    let links = peers.map(|(at, &(a, b, _))| {
        let stroke = match snapshot.marks.iter().find(|mark| mark.link == at) {
            Some(mark) if mark.ways.iter().all(|way| way.is_cut) => Stroke::Cut,
            Some(mark) if mark.is_of_use() => Stroke::Used,
            Some(mark) if mark.is_spare() => Stroke::Spare,
            _ => Stroke::Known,
        };
        let is_broken = stroke == Stroke::Used && !(is_alive(snapshot, a) && is_alive(snapshot, b));
        link(a, b, if is_broken { Stroke::Spare } else { stroke })
    });
    links.collect()
}

fn link(a: usize, b: usize, stroke: Stroke) -> Link {
    let ends = (a.min(b), a.max(b));
    Link { ends, stroke }
}

/// Returns all lines; `tellers` has the person who told each one.
pub(super) fn of(
    subject: &FigureInputs<'_>,
    about: Option<usize>,
    tellers: &[Option<usize>],
) -> Vec<Link> {
    let theme = subject.theme;
    let count = tellers.len();
    let is_tree = subject.show.arrangement == Some(Arrangement::Tree);
    let mut links = of_peers(subject);
    let has_roles = links.iter().any(|link| link.stroke == Stroke::Used);
    match (theme.count, about) {
        // Here the opinions matter, and peers follow from them.
        (Some(Count::FalseAlarms | Count::Deaths | Count::Apart), _) => links.clear(),
        _ if is_tree => links.retain(|link| link.stroke == Stroke::Used),
        _ => {}
    }
    let mut special = Vec::new();
    match (theme.count, about) {
        (Some(Count::FalseAlarms), Some(about)) => {
            let is_accused = |at: &usize| {
                let opinion = opinion(subject.run, about, *at);
                opinion.is_some_and(|is| is != Liveness::Alive)
            };
            let accused = (0..count).filter(is_accused);
            special.extend(accused.map(|at| link(about, at, Stroke::Doubt)));
        }
        (Some(Count::Apart), _) => {
            let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
            let apart = pairs.filter(|&(a, b)| are_apart(subject, a, b));
            special.extend(apart.map(|(a, b)| link(a, b, Stroke::Apart)));
        }
        (Some(Count::Unlinked), _) => {
            let run = subject.run;
            let members = subject.run.members();
            let entries = run.journal().latest_first().map(|(_, entry)| entry);
            let recent = entries.take_while(|entry| entry.at + RECENT > run.now());
            special.extend(recent.filter_map(|entry| match entry.what {
                EventKind::Unlinked(peer) => {
                    let a = members.place(entry.node)?;
                    let b = members.place(peer)?;
                    Some(link(a, b, Stroke::Lost))
                }
                _ => None,
            }));
        }
        (counted, _) => {
            let is_spread = matches!(counted, Some(Count::Heard | Count::Frozen));
            if !has_roles && (is_tree || is_spread && !theme.names_books) {
                let told = tellers.iter().enumerate();
                special.extend(told.filter_map(|(at, by)| Some(link(at, (*by)?, Stroke::Told))));
            }
        }
    }
    special.extend(links);
    sort::sort_by_key(&mut special, |link| {
        (link.ends, std::cmp::Reverse(link.stroke))
    });
    special.dedup_by_key(|link| link.ends);
    special.retain(|link| link.ends.0 != link.ends.1);
    special
}
