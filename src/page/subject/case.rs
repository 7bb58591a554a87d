//! The case in which one of flooding's rules matters, as ordinary commands for the visitor's own room.
//!
//! Candidates are played on two copies of the run, with the rule and without it. One counts only if the harm comes in just the second.

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use crate::analysis::news::News;
use crate::analysis::snapshot::Snapshot;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, CommandLine, MessageAction, Moment, NodeRef, Setting, Statement};
use crate::message::NodeId;
use crate::page::room::favourite;
use crate::page::room::rehearsal::Rehearsal;
use crate::page::rules::switches::Rule;
use crate::protocol::settings::{DEDUP, GOSSIP, TTL};
use crate::runs::trial::Stop;
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Ran, Simulation, Status};

/// The most nodes, the most origins that are tried, and the most [work](Simulation::work) of a search. It runs between two frames.
const NODES_MAX: usize = 64;
const ORIGINS_MAX: usize = 3;
const WORK_MAX: u64 = 200_000;
/// The most looks at a copy while waiting for something.
const LOOKS_MAX: usize = 200;
/// The time that the class gets to see one state before the next comes.
const BEAT: Span = Span::from_millis(1_500);
/// The numbers of links that are added to make loops, and the TTLs that keep their copies countable.
const ADDED_LINKS: [usize; 4] = [0, 2, 3, 5];
const LOW_TTLS: [u8; 2] = [4, 3];

/// What happens without the rule.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) enum Harm {
    /// This node is cut off during the only wave.
    Missed(NodeId),
    OnlyPeersHear,
    /// The messages of one wave, with the rule and without it.
    Copies {
        with: u64,
        without: u64,
    },
    Storm,
    /// So many nodes go back to this book.
    OldBook(News, usize),
}

/// A case that is ready to be given to the run for which it was found.
#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub rule: Rule,
    pub harm: Harm,
    pub lines: Vec<CommandLine>,
    /// The book that it gives.
    pub news: News,
    pub title: String,
    /// The time from which its result can be seen.
    pub result_at: SimTime,
    /// The number of the run's commands before it, and its own.
    pub(super) first: usize,
    pub(super) commands: Vec<TimedCommand>,
}

impl Case {
    /// Returns `None` if the room has no such case, or if it takes too long to find.
    pub(super) fn find(run: &Simulation, snapshot: &Snapshot, rule: Rule) -> Option<Self> {
        // A schedule or a new pick would take the result away.
        if run.members().len() > NODES_MAX
            || !run.schedules().all().is_empty()
            || run.settings().repick().is_some()
        {
            return None;
        }

        let running = run.ids_where(|member| member.status == Status::Up);
        let work_left = Cell::new(WORK_MAX);
        running.iter().take(ORIGINS_MAX).find_map(|&origin| {
            let others = running.iter().copied().filter(|id| *id != origin).collect();
            let search = Search {
                run,
                snapshot,
                rule,
                origin,
                others,
                work_left: &work_left,
            };
            match rule {
                Rule::Rounds => search
                    .others
                    .iter()
                    .rev()
                    .find_map(|outsider| search.missed_wave(*outsider)),
                Rule::Forward => search
                    .beyond_peers(None)
                    .or_else(|| search.beyond_peers(Some(*search.others.last()?))),
                Rule::Uuid => search.most_copies(),
                Rule::Ttl => loops().find_map(|(links, ttl)| search.storm(links, ttl)),
                Rule::Version => search.late_message(),
                Rule::Refute | Rule::Peers | Rule::RetryJoin => None,
            }
        })
    }

    /// Returns its lasting changes to the room, each with the index that it gets in the run. They come before its first book.
    pub(super) fn preparations(&self) -> impl Iterator<Item = (usize, Command)> {
        let indexed = (self.first..).zip(self.commands.iter().map(|given| given.command.clone()));
        let before_book =
            indexed.take_while(|(_, command)| !matches!(command, Command::Book { .. }));
        before_book.filter(|(_, command)| is_preparation(command))
    }

    /// Returns whether a run has got its commands so far, and no others. The run then goes as the copy did.
    pub(super) fn is_running_in(&self, run: &Simulation) -> bool {
        let given = run.commands().get(self.first..).unwrap_or_default();
        let is_same = |(a, b): (&TimedCommand, &TimedCommand)| {
            a.moment.at == b.moment.at && a.command == b.command
        };
        (1..=self.commands.len()).contains(&given.len())
            && given.iter().zip(&self.commands).all(is_same)
    }
}

pub(super) fn is_preparation(command: &Command) -> bool {
    matches!(
        command,
        Command::Link(..)
            | Command::Unlink(..)
            | Command::Set(Setting::Number(GOSSIP | TTL | DEDUP, _))
    )
}

/// Returns the numbers of added links and the TTLs to try, the smallest change first.
fn loops() -> impl Iterator<Item = (usize, u8)> {
    ADDED_LINKS
        .into_iter()
        .flat_map(|links| LOW_TTLS.map(|ttl| (links, ttl)))
}

/// The two copies of a run that get the same commands.
struct Twins {
    with: Rehearsal,
    without: Rehearsal,
}

impl Twins {
    fn give(&mut self, command: Command) {
        self.with.give(command.clone());
        self.without.give(command);
    }

    fn switch_off(&mut self, rule: Rule) {
        if rule.is_on(&self.with.run) {
            self.give(rule.command(&self.with.run, false));
        }
    }
}

/// The search for a case with the books of one origin.
struct Search<'a> {
    run: &'a Simulation,
    snapshot: &'a Snapshot,
    rule: Rule,
    origin: NodeId,
    /// The other running nodes.
    others: Vec<NodeId>,
    work_left: &'a Cell<u64>,
}

impl Search<'_> {
    fn name(&self, id: NodeId) -> NodeRef {
        self.run.directory().by_name(id)
    }

    fn twins(&self) -> Twins {
        let [with, without] = [true, false].map(|is_on| {
            let mut copy = Rehearsal::of(self.run);
            if self.rule.is_on(self.run) != is_on {
                copy.give(self.rule.command(self.run, is_on));
                copy.given.clear();
            }
            copy
        });
        Twins { with, without }
    }

    /// Gives the origin a new book, which leaves at once.
    fn send_book(&self, twins: &mut Twins) -> Option<News> {
        twins.give(favourite::command(self.run, self.snapshot, self.origin)?);
        twins.give(Command::Gossip(self.name(self.origin).into()));
        News::newest(&twins.with.run, self.origin)
    }

    fn case(&self, twins: Twins, harm: Harm, news: News, result_at: SimTime) -> Case {
        let real = if self.rule.is_on(self.run) {
            twins.with
        } else {
            twins.without
        };
        let first = self.run.commands().len();
        let commands = real.run.commands()[first..].to_vec();
        let line = |(command, given): (Command, &TimedCommand)| CommandLine {
            at: (given.moment.at > self.run.now()).then_some(Moment::end_of(given.moment.at)),
            statement: Statement::Do(command),
        };
        Case {
            rule: self.rule,
            harm,
            lines: real.given.into_iter().zip(&commands).map(line).collect(),
            news,
            result_at,
            title: real.run.directory().title(news.book).to_string(),
            first,
            commands,
        }
    }

    /// Lets time pass in a copy; `None` if the work is used up.
    fn run_to(&self, copy: &mut Simulation, at: SimTime) -> Option<()> {
        let before = copy.work();
        let ran = copy.run_until(at, self.work_left.get());
        self.work_left.set(
            self.work_left
                .get()
                .saturating_sub(copy.work() - before + 1),
        );
        (ran == Ran::ToTheEnd && self.work_left.get() > 0).then_some(())
    }

    /// Brings both copies to a round time for the next commands, and returns it.
    fn run_both_to(&self, twins: &mut Twins, earliest: SimTime) -> Option<SimTime> {
        let at = SimTime::ZERO + rounded_up(earliest.since(SimTime::ZERO));
        self.run_to(&mut twins.with.run, at)?;
        self.run_to(&mut twins.without.run, at)?;
        Some(at)
    }

    /// Lets time pass in a copy until something holds, and returns that time; `None` if a storm or the end of its patience comes first.
    fn wait(
        &self,
        copy: &mut Simulation,
        mut holds: impl FnMut(&Simulation) -> bool,
    ) -> Option<SimTime> {
        let hop = copy.network().links.latency().usual_most().as_micros();
        let round = copy.settings().gossip().map_or(0, Span::as_micros);
        let step = Span::from_micros((hop / 4).max(round / 40).max(10_000));
        for _ in 0..LOOKS_MAX {
            if holds(copy) {
                return Some(copy.now());
            }
            if copy.has_storm() {
                return None;
            }
            self.run_to(copy, copy.now() + step)?;
        }
        None
    }

    /// Returns the running nodes that lack the origin's newest book.
    fn lacking(&self, run: &Simulation) -> Vec<NodeId> {
        self.others
            .iter()
            .copied()
            .filter(|id| !run.holds_newest(*id, self.origin))
            .collect()
    }

    fn missed_wave(&self, outsider: NodeId) -> Option<Case> {
        // `heal` would end the visitor's own cuts too.
        if !self.run.network().links.is_whole() {
            return None;
        }
        let mut twins = self.twins();
        twins.give(Command::Isolate(self.name(outsider)));
        let news = self.send_book(&mut twins)?;

        let over_at = self.wait(&mut twins.without.run, |run| {
            Stop::Landed(Some(news)).holds_in(run)
        })?;
        if self.lacking(&twins.without.run) != [outsider] {
            return None;
        }
        let healed_at = self.run_both_to(&mut twins, over_at + BEAT)?;
        twins.give(Command::HEAL);

        self.wait(&mut twins.with.run, |run| self.lacking(run).is_empty())?;
        Some(self.case(twins, Harm::Missed(outsider), news, healed_at))
    }

    /// Where everyone is the origin's peer, one node has to be `unlinked` first.
    fn beyond_peers(&self, unlinked: Option<NodeId>) -> Option<Case> {
        let mut twins = self.twins();
        if let Some(peer) = unlinked {
            twins.give(Command::Unlink(self.name(self.origin), self.name(peer)));
        }
        let news = self.send_book(&mut twins)?;

        let have_peers_heard = |run: &Simulation| {
            self.lacking(run)
                .iter()
                .all(|id| !run.can_tell(self.origin, *id))
        };
        let result_at = self.wait(&mut twins.without.run, have_peers_heard)?;
        let unheard = self.lacking(&twins.without.run);
        if unheard.is_empty() {
            return None;
        }
        // The origin may still add peers.
        self.run_to(
            &mut twins.without.run,
            result_at + self.run.round() + self.run.round() + BEAT,
        )?;
        self.wait(&mut twins.with.run, |run| self.lacking(run).is_empty())?;
        (self.lacking(&twins.without.run) == unheard)
            .then(|| self.case(twins, Harm::OnlyPeersHear, news, result_at))
    }

    /// Returns twins without rounds, with a low TTL, and with more links. A loop through the origin would end there.
    fn with_loops(&self, link_count: usize, ttl: u8) -> Option<Twins> {
        let run = self.run;
        let mut strangers = Vec::new();
        for (index, &b) in self.others.iter().enumerate() {
            let earlier = self.others[..index]
                .iter()
                .filter(|a| !run.can_tell(**a, b) && !run.can_tell(b, **a));
            strangers.extend(earlier.map(|a| (*a, b)));
        }
        // Two nodes with a common peer make the shortest loop.
        let has_common_peer = |&(a, b): &(NodeId, NodeId)| {
            self.others
                .iter()
                .any(|it| run.can_tell(*it, a) && run.can_tell(*it, b))
        };
        let (close, far): (Vec<_>, Vec<_>) = strangers.into_iter().partition(has_common_peer);

        let mut twins = self.twins();
        twins.switch_off(Rule::Rounds);
        if run.settings().ttl() != ttl {
            twins.give(Command::set(TTL, ttl));
        }
        for &(a, b) in [close, far].concat().get(..link_count)? {
            twins.give(Command::Link(self.name(a), self.name(b)));
        }
        Some(twins)
    }

    /// Returns the first case in which the messages double, or else the first in which there are more.
    fn most_copies(&self) -> Option<Case> {
        let mut weak = None;
        for case in loops().filter_map(|(links, ttl)| self.copies(links, ttl)) {
            if matches!(case.harm, Harm::Copies { with, without } if without >= 2 * with) {
                return Some(case);
            }
            weak.get_or_insert(case);
        }
        weak
    }

    fn copies(&self, link_count: usize, ttl: u8) -> Option<Case> {
        let mut twins = self.with_loops(link_count, ttl)?;
        let news = self.send_book(&mut twins)?;
        let late = self.wait(&mut twins.without.run, |run| {
            Stop::Landed(Some(news)).holds_in(run)
        })?;
        let early = self.wait(&mut twins.with.run, |run| {
            Stop::Landed(Some(news)).holds_in(run)
        })?;

        // Earlier messages may still become a storm, which would bury the count.
        self.wait(&mut twins.without.run, have_all_landed)?;

        let with = news.messages(&twins.with.run)?;
        let without = news.messages(&twins.without.run)?;
        let result_at = if self.rule.is_on(self.run) {
            early
        } else {
            late
        };
        (without > with).then(|| self.case(twins, Harm::Copies { with, without }, news, result_at))
    }

    fn storm(&self, link_count: usize, ttl: u8) -> Option<Case> {
        let mut twins = self.with_loops(link_count, ttl)?;
        // Messages that have left with a higher TTL would make a storm even with the rule.
        if self.run.settings().ttl() > ttl && !have_all_landed(self.run) {
            let with = self.wait(&mut twins.with.run, have_all_landed)?;
            let without = self.wait(&mut twins.without.run, have_all_landed)?;
            self.run_both_to(&mut twins, with.max(without))?;
        }
        twins.switch_off(Rule::Uuid);
        let news = self.send_book(&mut twins)?;

        let over_at = self.wait(&mut twins.with.run, have_all_landed)?;
        self.wait(&mut twins.without.run, Simulation::has_storm)?;
        Some(self.case(twins, Harm::Storm, news, over_at))
    }

    /// Tries delays across a round, because a round that comes with the old wave hides it.
    fn late_message(&self) -> Option<Case> {
        let mut plain = self.twins();
        self.send_book(&mut plain)?;
        let heard_at = self.wait(&mut plain.with.run, |run| self.lacking(run).is_empty())?;

        let quarter = self.run.round().as_micros() / 4;
        let delays = (0..4).map(|nth| {
            rounded_up(heard_at.since(self.run.now()) + BEAT + Span::from_micros(nth * quarter))
        });
        let mut weak = None;
        for case in delays.filter_map(|delay| self.delayed_by(delay)) {
            if matches!(case.harm, Harm::OldBook(_, count) if count == self.others.len()) {
                return Some(case);
            }
            weak.get_or_insert(case);
        }
        weak
    }

    fn delayed_by(&self, delay: Span) -> Option<Case> {
        let old = News::newest(self.run, self.origin)?;
        let mut twins = self.twins();
        twins.give(Command::Gossip(self.name(self.origin).into()));
        let flights = twins.with.run.network().flights_unsorted();
        let sent = flights.filter(|flight| {
            old.is_in(&flight.packet) && self.run.network().find(flight.number).is_none()
        });
        let mut numbers = Vec::from_iter(sent.map(|flight| flight.number));
        sort::sort(&mut numbers);
        for number in numbers {
            twins.give(Command::message(number, MessageAction::Delay(delay)));
        }
        // With one time for both books, the origin's log would not show their order.
        self.run_both_to(&mut twins, self.run.now() + Span::from_millis(200))?;
        let news = self.send_book(&mut twins)?;

        let copy = &mut twins.without.run;
        self.run_to(
            copy,
            self.run.now() + Span::from_micros(delay.as_micros() - 1),
        )?;
        if !self.lacking(copy).is_empty() {
            return None;
        }
        let mut most = 0;
        let mut result_at = copy.now();
        self.wait(copy, |run| {
            let count = self
                .others
                .iter()
                .filter(|id| News::in_table(run, **id, self.origin) == Some(old))
                .count();
            if count > most {
                most = count;
                result_at = run.now();
            }
            Stop::Landed(Some(old)).holds_in(run)
        })?;

        self.run_to(&mut twins.with.run, result_at)?;
        let is_shown = most > 0
            && self.lacking(&twins.with.run).is_empty()
            && news.is_newest(&twins.without.run);
        is_shown.then(|| self.case(twins, Harm::OldBook(old, most), news, result_at))
    }
}

fn have_all_landed(run: &Simulation) -> bool {
    Stop::Landed(None).holds_in(run)
}

/// Rounds a time up to tenths of a second, so that its command is easy to read.
fn rounded_up(span: Span) -> Span {
    Span::from_micros(span.as_micros().next_multiple_of(100_000))
}
