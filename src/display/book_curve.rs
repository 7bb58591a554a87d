//! The spread of the followed book, as the Spread view shows it: how many had heard when, and what it has cost.

use std::rc::Rc;

use super::book_trace::{BookTrace, Count};
use super::news::Audience;
use crate::base::english::{counted, grouped, listed};
use crate::base::sort;
use crate::base::time::{SimTime, tenths};
use crate::command::{Command, NodeRef, Setting};
use crate::message::NodeId;
use crate::settings::RETRY_JOIN;
use crate::simulation::{BookOutcomes, Simulation, Status};

/// The most nodes whose names are on the curve.
const NAMED_MAX: usize = 12;
/// The most names in the list of those without the book, and the most actions in the chart.
const LISTED_MAX: usize = 4;
const ACTIONS_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct BookCurve {
    pub from: SimTime,
    pub until: SimTime,
    /// The time up to which the counts are known.
    pub known_until: SimTime,
    pub counts: Vec<Count>,
    /// The time at which the book left its owner.
    pub first_sent_at: Option<SimTime>,
    /// The nodes in the order in which they heard; empty in a large room.
    pub hearers: Vec<(SimTime, Rc<str>)>,
    /// The commands in this range of time, and in a small room the nodes that lost the book, in words.
    pub actions: Vec<(SimTime, String)>,
}

impl BookCurve {
    /// `giver` names the source of the command at an index.
    pub(crate) fn of(
        trace: &BookTrace,
        live: &Simulation,
        (from, until): (SimTime, SimTime),
        giver: &dyn Fn(usize) -> &'static str,
    ) -> Self {
        let mut hearers = Vec::new();
        let mut losses = Vec::new();
        if trace.nodes.len() <= NAMED_MAX {
            for (id, node) in &trace.nodes {
                let name = live.directory().label(*id);
                for holding in &node.holdings {
                    hearers.push((holding.from, Rc::clone(&name)));
                    if (from..=until).contains(&holding.until) {
                        losses.push((holding.until, format!("{name} no longer has it")));
                    }
                }
            }
            sort::sort_by_key(&mut hearers, |(at, _)| *at);
        }

        let commands = live.commands().iter().enumerate().filter(|(_, given)| {
            let at = given.moment.at;
            let is_beginning = at == SimTime::ZERO
                || Some(at) == trace.began_at() && matches!(given.command, Command::Book { .. });
            // The page gives this one by itself, with the first join.
            let is_by_page = matches!(given.command, Command::Set(Setting::Number(RETRY_JOIN, _)));
            (trace.began_at().unwrap_or(from).min(from)..=until).contains(&at)
                && !is_beginning
                && !is_by_page
        });
        let unlisted = commands
            .clone()
            .nth(ACTIONS_MAX)
            .map(|(_, given)| (given.moment.at, "more commands follow".to_owned()));
        let actions = commands.take(ACTIONS_MAX).map(|(index, given)| {
            (
                given.moment.at,
                format!(
                    "{} {}",
                    giver(index).to_lowercase(),
                    with_names(&given.command, live).past_tense()
                ),
            )
        });

        let mut actions = Vec::from_iter(actions.chain(unlisted).chain(losses));
        sort::sort_by_key(&mut actions, |(at, _)| *at);

        Self {
            from,
            until,
            known_until: trace.read_until.min(until),
            counts: trace.counts.clone(),
            first_sent_at: trace.news.first_sent_at(live).or(trace.first_sent_at),
            hearers,
            actions,
        }
    }

    pub(crate) fn count_at(&self, at: SimTime) -> Option<Count> {
        let later = self.counts.partition_point(|count| count.at <= at);
        Some(self.counts[later.checked_sub(1)?])
    }

    /// Returns the count at an instant, in words.
    pub(crate) fn reading(&self, at: SimTime) -> String {
        match self.count_at(at) {
            _ if at > self.known_until => "the run has not got here yet".to_owned(),
            Some(count) => format!(
                "{} of {}",
                grouped(count.heard as u64),
                grouped(count.alive as u64)
            ),
            None => "nobody yet".to_owned(),
        }
    }

    /// Returns the chart in sentences, for screen readers.
    pub(crate) fn in_words(&self) -> String {
        let mut events = self.actions.clone();
        events.extend(
            self.first_sent_at
                .map(|at| (at, "it is first sent".to_owned())),
        );
        events.extend(
            self.hearers
                .iter()
                .map(|(at, name)| (*at, format!("{name} has it"))),
        );
        let half = self
            .counts
            .iter()
            .find(|count| 2 * count.heard >= count.alive)
            .filter(|_| self.hearers.is_empty());
        let counts = half.into_iter().chain(self.counts.last());
        events.extend(counts.map(|count| {
            (
                count.at,
                format!("{} of {} have it", count.heard, count.alive),
            )
        }));
        sort::sort_by_key(&mut events, |(at, _)| *at);

        let sentences = events
            .iter()
            .map(|(at, what)| format!("At {} {what}.", tenths(*at)));
        sentences.collect::<Vec<_>>().join(" ")
    }
}

/// Returns a command with names in place of ports, because the chart shows no ports.
fn with_names(command: &Command, run: &Simulation) -> Command {
    let mut named = command.clone();
    if let Command::New { join, .. } | Command::NewMany { join, .. } = &mut named {
        *join = None;
    }
    named.for_each_node(&mut |node| {
        if let NodeRef::Port(_) = node
            && let Some(id) = run.meant(node)
        {
            *node = NodeRef::Name(run.directory().label(id).to_string());
        }
    });
    named
}

/// Returns a sentence that names the nodes without the book; empty if there are none.
pub(crate) fn missing_in_words(run: &Simulation, audience: &Audience) -> String {
    let missing = run
        .members()
        .iter()
        .zip(&audience.hearings)
        .filter(|(_, hearing)| hearing.is_none());
    let mut missing = Vec::from_iter(missing.map(|((id, member), _)| (id, member.status)));
    // Frozen and dead nodes come first, because they may explain the others.
    sort::sort_by_key(&mut missing, |(_, status)| *status == Status::Up);
    let named_count = if missing.len() > LISTED_MAX {
        LISTED_MAX - 1
    } else {
        missing.len()
    };
    let mut names = Vec::from_iter(missing[..named_count].iter().map(|&(id, status)| {
        let name = run.directory().label(id);
        match status {
            Status::Up => name.to_string(),
            Status::Frozen => format!("{name} (frozen)"),
            Status::Dead => format!("{name} (dead)"),
        }
    }));
    if names.is_empty() {
        return String::new();
    }

    let other_count = (missing.len() - named_count) as u64;
    if other_count > 0 {
        names.push(counted(other_count, "other"));
    }
    format!("Without it now: {}.", listed(&names))
}

/// The messages that have carried a book up to the current instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Bill {
    /// The number that the meter shows.
    pub messages: u64,
    /// The number that Compare shows once all have heard.
    pub until_all_heard: Option<u64>,
    /// The messages that only asked for news or announced it. They are not among the others.
    pub questions: u64,
    pub outcomes: BookOutcomes,
    pub no_news: u64,
    pub in_flight: u64,
    /// The senders with their names, the busiest first; empty in a large room.
    pub senders: Vec<(NodeId, Rc<str>, u64)>,
}

impl Bill {
    /// Returns `None` unless the book is its owner's newest, and its messages can be counted.
    pub(crate) fn of(run: &Simulation, audience: &Audience) -> Option<Self> {
        let news = audience.news;
        let cost = run.book_cost(news.origin, news.version, false)?;
        let at_last_hearing = run.book_cost(news.origin, news.version, true)?;
        let (outcomes, senders) = run.book_outcomes(news.origin)?;
        let flights = run.network().flights_unsorted();
        let in_flight = flights
            .filter(|flight| flight.from.is_some() && news.is_in(&flight.packet))
            .count() as u64;

        let mut senders = Vec::from_iter(
            senders
                .iter()
                .map(|&(id, count)| (id, run.directory().label(id), count)),
        );
        sort::sort_by_key(&mut senders, |(.., count)| std::cmp::Reverse(*count));
        Some(Self {
            messages: cost.copies,
            until_all_heard: audience.is_complete().then_some(at_last_hearing.copies),
            questions: cost.questions,
            no_news: (cost.copies + outcomes.duplicated)
                .saturating_sub(outcomes.news + outcomes.lost + in_flight),
            outcomes,
            in_flight,
            senders,
        })
    }

    /// Returns the words that follow the number of messages.
    pub(crate) fn scope(&self) -> String {
        match self.until_all_heard {
            Some(count) => format!(
                "for it so far. It took {} until all had heard",
                grouped(count)
            ),
            None => "for it so far".to_owned(),
        }
    }
}
