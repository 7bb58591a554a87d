//! The rules for when a room has come to rest.

use super::LOOKS;
use crate::analysis::news::{Audience, News};
use crate::protocol::guide::running;
use crate::protocol::{Layer, Question};
use crate::simulation::{Simulation, Status};

/// The most rounds for which a room is measured, or waits to settle.
pub(crate) const ROUNDS_MAX: u64 = 30;
/// The rounds that a failure detector or an overlay needs to settle.
const MEMBERSHIP_ROUNDS: u64 = 10;

/// A state of a room that is waited for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stop {
    /// No message with this book is on its way to a running node; with `None`, no message with any book. A round may still send one.
    Landed(Option<News>),
    /// No message is in flight, and no running node has anything left to tell.
    Quiet,
    /// All who are not dead have heard this book.
    Heard(News),
    /// The protocols have done what they can, or have had [`ROUNDS_MAX`] rounds for that. It holds only after whole rounds, so that what
    /// comes next finds each node at the same point of its round in every room.
    Settled,
}

impl Stop {
    /// Returns whether it holds in a run that has had so many looks since its last command.
    pub(crate) fn holds(self, run: &Simulation, looks: u64) -> bool {
        match self {
            Self::Landed(news) => run.network().flights_unsorted().all(|flight| {
                let has_book = news.map_or(!flight.packet.rumors().is_empty(), |news| {
                    news.is_in(&flight.packet)
                });
                !has_book || run.status_of(flight.to) != Some(Status::Up)
            }),
            Self::Quiet => !never_rests(run) && !is_telling(run) && run.network().in_flight() == 0,
            Self::Heard(news) => {
                Audience::of(run, news).is_none_or(|audience| audience.is_complete())
            }
            Self::Settled => looks.is_multiple_of(LOOKS) && has_settled(run, looks / LOOKS),
        }
    }

    /// Returns whether it holds now. [`Settled`](Self::Settled) takes time, so only a trial can tell that.
    pub(crate) fn holds_in(self, run: &Simulation) -> bool {
        self.holds(run, 0)
    }
}

fn has_settled(run: &Simulation, rounds: u64) -> bool {
    let membership = run.choice().about_membership();
    if rounds >= ROUNDS_MAX {
        true
    } else if membership.is_about_members() {
        rounds >= MEMBERSHIP_ROUNDS && (never_rests(run) || !is_telling(run))
    } else if never_rests(run) {
        is_all_right(run)
    } else {
        Stop::Quiet.holds_in(run)
    }
}

/// Returns whether nodes talk about their books or values in every round, news or not. A script may.
pub(crate) fn never_rests(run: &Simulation) -> bool {
    let protocol = running(run.choice(), Layer::Dissemination);
    run.settings().gossip().is_some() && protocol.is_none_or(|entry| entry.guide.never_rests)
}

/// Returns whether a running node has news to tell in its next round.
pub(crate) fn is_telling(run: &Simulation) -> bool {
    let mut running = run.members().values().filter(|it| it.status == Status::Up);
    run.settings().gossip().is_some()
        && running.any(|member| member.node.dissemination().has_news())
}

/// Returns whether every node knows all books, or has the right answer to the room's question.
pub(crate) fn is_all_right(run: &Simulation) -> bool {
    match run.news_question() {
        Question::Books => run.coverage().is_complete(),
        question => run.poll(question).is_all_right(),
    }
}
