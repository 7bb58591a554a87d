//! The spread of the followed book, as the Spread view shows it: how many had heard when, and what it has cost.

use std::rc::Rc;

use crate::analysis::book_trace::{BookTrace, Count};
use crate::analysis::curves::band::Band;
use crate::analysis::news::Audience;
use crate::base::english::{counted, grouped, listed};
use crate::base::sort;
use crate::base::time::{SimTime, tenths};
use crate::command::{Command, NodeRef};
use crate::message::NodeId;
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
            (trace.began_at().unwrap_or(from).min(from)..=until).contains(&at) && !is_beginning
        });
        let unlisted = commands
            .clone()
            .nth(ACTIONS_MAX)
            .map(|(_, given)| (given.moment.at, "more commands follow".to_owned()));
        let actions = commands.take(ACTIONS_MAX).map(|(index, given)| {
            let deed = deed(&given.command, live);
            (
                given.moment.at,
                format!("{} {deed}", giver(index).to_lowercase()),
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

    /// Returns the numbers of nodes that had heard under other seeds: the 5th, 50th and 95th percentile at each instant.
    ///
    /// The band has shares of the living, whose number can change.
    pub(crate) fn counts_of(&self, band: &Band) -> Vec<(SimTime, [usize; 3])> {
        let points = band.points.iter().filter_map(|(at, shares)| {
            let alive = self.count_at(*at)?.alive;
            Some((
                *at,
                shares.map(|ppm| (f64::from(ppm) * alive as f64 / 1e6).round() as usize),
            ))
        });
        points.collect()
    }

    /// Says where this run differs most from those with other seeds, and whether it leaves their range there.
    pub(crate) fn luck_in_words(&self, band: &Band) -> String {
        let known = self
            .counts_of(band)
            .into_iter()
            .filter(|(at, _)| *at <= self.known_until);
        let readings =
            known.filter_map(|(at, others)| Some((at, self.count_at(at)?.heard, others)));
        let furthest = readings.max_by_key(|&(_, heard, [low, median, high])| {
            (
                heard.abs_diff(heard.clamp(low, high)),
                heard.abs_diff(median),
            )
        });
        let Some((at, heard, [low, median, high])) = furthest else {
            return String::new();
        };
        let at = tenths(at);

        if heard == median {
            return "This run is typical: it follows the median of the other runs.".to_owned();
        }
        // The range can be wide, as where a rumor often dies young. So the median is named too.
        if (low..=high).contains(&heard) {
            return format!(
                "This run stays in the range of 9 of 10 other runs. It is furthest from their median at {at}, \
                 when {heard} had heard instead of {median}."
            );
        }

        let luck = if heard < low { "unlucky" } else { "lucky" };
        let range = if low == high {
            low.to_string()
        } else {
            format!("{low} to {high}")
        };
        format!(
            "This run was {luck}: at {at}, {heard} had heard, against {range} in 9 of 10 other runs."
        )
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

/// Returns a command in the past tense, with names in place of ports, because the chart shows no ports.
fn deed(command: &Command, run: &Simulation) -> String {
    let mut named = command.clone();
    match &mut named {
        Command::NewMany { count, .. } => {
            return format!("added {}", counted((*count).into(), "node"));
        }
        Command::New { join, .. } => *join = None,
        _ => {}
    }
    named.for_each_node(&mut |node| {
        if let NodeRef::Port(_) = node
            && let Some(id) = run.meant(node)
        {
            *node = NodeRef::Name(run.directory().label(id).to_string());
        }
    });
    named.past_tense()
}

/// Returns sentences about the nodes without the book, and about the dead, which the meter does not count; empty if there are none.
pub(crate) fn missing_in_words(run: &Simulation, audience: &Audience) -> String {
    let mut missing = Vec::new();
    let mut dead = Vec::new();
    for ((id, member), hearing) in run.members().iter().zip(&audience.hearings) {
        let name = run.directory().label(id);
        match (member.status, hearing) {
            (Status::Dead, _) => dead.push(name.to_string()),
            // Frozen nodes come first, because they may explain the others.
            (Status::Frozen, None) => missing.insert(0, format!("{name} (frozen)")),
            (Status::Up, None) => missing.push(name.to_string()),
            (_, Some(_)) => {}
        }
    }

    let lists = [("Without it now", missing), ("Dead, and not counted", dead)];
    let lists = lists.into_iter().filter(|(_, names)| !names.is_empty());
    let sentences = lists.map(|(lead, names)| format!("{lead}: {}.", short_list(names)));
    Vec::from_iter(sentences).join(" ")
}

/// Returns a list in words, with a number in place of its later names if it is long.
fn short_list(mut names: Vec<String>) -> String {
    if names.len() > LISTED_MAX {
        let others = names.split_off(LISTED_MAX - 1);
        names.push(counted(others.len() as u64, "other"));
    }
    listed(&names)
}

/// The messages that have carried a book up to the current instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Bill {
    /// The number that the meter shows.
    pub messages: u64,
    /// The number that *What if* shows once all have heard.
    pub until_all_heard: Option<u64>,
    /// All had heard once before. Then a node came, or forgot the book.
    pub had_all_heard_earlier: bool,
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
    pub(crate) fn of(run: &Simulation, audience: &Audience, counts: &[Count]) -> Option<Self> {
        let news = audience.news;
        let cost = news.cost(run, false)?;
        let at_last_hearing = news.cost(run, true)?;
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
            had_all_heard_earlier: counts.iter().any(|count| {
                count.at < audience.last_heard_at() && count.heard > 1 && count.heard == count.alive
            }),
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
        let again = if self.had_all_heard_earlier {
            " again"
        } else {
            ""
        };
        match self.until_all_heard {
            Some(count) => format!(
                "for it so far. It took {} until all had heard{again}",
                grouped(count)
            ),
            None => "for it so far".to_owned(),
        }
    }
}
