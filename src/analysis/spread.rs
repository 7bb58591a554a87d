//! The spread of a rumor, read from the journal: first deliveries with their time and sender, repeats and losses.
//!
//! Reading continues where it stopped, so a running simulation only costs its new entries. Parts that the journal has dropped are missing
//! here, and marked as missing.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::time::{SimTime, Span};
use crate::message::{Liveness, Message, NodeId};
use crate::node::Verdict;
use crate::protocol::Memory;
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind, Journal, Transit};
use crate::simulation::metrics::Usefulness;

/// The most rumors that are stored; the oldest are forgotten first.
pub(crate) const RUMORS_MAX: usize = 4_096;

/// A rumor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BegunRumor {
    /// Its first message.
    pub message: Message,
    /// The number of the entry with which it began, or of the first that mentions it.
    pub entry: u64,
    /// The number of nodes it was news to.
    pub news: u32,
    /// Its cost so far.
    pub cost: RumorCost,
    /// Its beginning is in the journal.
    pub is_whole: bool,
}

/// The cost of a rumor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct RumorCost {
    /// The time at which the journal first mentions it.
    pub since: SimTime,
    /// The number of copies that arrived.
    pub copies: u32,
    /// The number of nodes that heard it from another.
    pub told: u32,
    /// The most links that any copy crossed.
    pub hops: u32,
}

/// The rumors in a run's journal.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rumors {
    by_id: BTreeMap<u64, BegunRumor>,
    /// Their ids, by the entries with which they began.
    by_entry: BTreeMap<u64, u64>,
    next: u64,
}

impl Rumors {
    /// Reads the new entries of a log, and makes room by forgetting mere repeats. A flood has thousands of those for each new book.
    pub(crate) fn read_sparing_news(&mut self, journal: &Journal) {
        // If there is little to forget, it is not tried again for each entry.
        let mut is_worthwhile = true;
        self.read_with(journal, |rumors| {
            if is_worthwhile && rumors.by_entry.len() == RUMORS_MAX {
                rumors.forget_old_repeats();
                is_worthwhile = rumors.by_entry.len() < RUMORS_MAX * 7 / 8;
            }
        });
    }

    /// Forgets the rumors of the older half that were news to nobody, except for the first about each book.
    fn forget_old_repeats(&mut self) {
        let mut books = BTreeSet::new();
        let older_half = Vec::from_iter(self.by_entry.values().take(RUMORS_MAX / 2).copied());
        for key in older_half {
            let BegunRumor {
                message,
                entry,
                news,
                ..
            } = self.by_id[&key];
            let is_first = books.insert((message.origin, message.version));
            if news == 0 && !is_first {
                self.by_id.remove(&key);
                self.by_entry.remove(&entry);
            }
        }
    }

    fn read_with(&mut self, journal: &Journal, mut before_entry: impl FnMut(&mut Self)) {
        self.next = self.next.max(journal.dropped());
        while let Some(entry) = journal.get(self.next) {
            before_entry(self);
            match &entry.what {
                EventKind::Gossiped { message, to } if !to.is_empty() => {
                    self.add(message, true, entry.at);
                }
                EventKind::Heard {
                    transit,
                    message,
                    verdict,
                    ..
                } => {
                    self.add(message, transit.from.is_none(), entry.at);
                    if let Some(heading) = self.by_id.get_mut(&message.key()) {
                        // Handwritten messages cost no node anything.
                        let is_sent = u32::from(transit.from.is_some());
                        heading.cost.copies += is_sent;
                        if let Verdict::New { .. } = verdict {
                            heading.news += 1;
                            heading.cost.told += is_sent;
                            heading.cost.hops = heading.cost.hops.max(transit.hops * is_sent);
                        }
                    }
                }
                _ => {}
            }
            self.next += 1;
        }
    }

    fn add(&mut self, message: &Message, is_whole: bool, since: SimTime) {
        let key = message.key();
        if self.by_id.contains_key(&key) {
            return;
        }
        let heading = BegunRumor {
            message: *message,
            entry: self.next,
            news: 0,
            cost: RumorCost {
                since,
                ..RumorCost::default()
            },
            is_whole,
        };
        self.by_id.insert(key, heading);
        self.by_entry.insert(self.next, key);
        if self.by_entry.len() > RUMORS_MAX
            && let Some((_, oldest)) = self.by_entry.pop_first()
        {
            self.by_id.remove(&oldest);
        }
    }

    /// Returns a rumor by its id.
    pub(crate) fn get(&self, rumor: u64) -> Option<&BegunRumor> {
        self.by_id.get(&rumor)
    }

    /// Returns the rumors about a version of a node's favourite, oldest first.
    pub(crate) fn about(
        &self,
        origin: NodeId,
        version: u64,
    ) -> impl DoubleEndedIterator<Item = &BegunRumor> {
        let all = self
            .by_entry
            .values()
            .filter_map(|rumor| self.by_id.get(rumor));
        all.filter(move |heading| {
            (heading.message.origin, heading.message.version) == (origin, version)
        })
    }

    /// Returns the ids of the later rumors that repeated the news of this one, and brought it to further nodes.
    pub(crate) fn useful_repeats(&self, first: &BegunRumor) -> Vec<u64> {
        let all = self.about(first.message.origin, first.message.version);
        let useful = all.filter(|heading| heading.entry > first.entry && heading.news > 0);
        useful.map(|heading| heading.message.key()).collect()
    }

    /// Returns the rumors that were news to a node, latest first.
    pub(crate) fn with_news(&self) -> impl Iterator<Item = (u64, &BegunRumor)> {
        let latest = self.by_entry.values().rev();
        latest.filter_map(|rumor| {
            let heading = self.by_id.get(rumor)?;
            (heading.news > 0).then_some((*rumor, heading))
        })
    }
}

/// An event in the spread of a rumor: the end of a copy, or a change of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SpreadEvent {
    /// The node heard it for the first time.
    First(Delivery),
    /// The node heard it again.
    Again(Delivery),
    /// A copy for the node was lost, cut off, dropped or undeliverable.
    Lost(Delivery),
    /// The node began it, or received it as a handwritten message.
    Began,
    /// The node was created.
    Created,
    /// The node was killed, or left for good.
    Killed,
    /// The node was restarted, with its knowledge (`false`) or without.
    Restarted(bool),
    /// The node gained a peer.
    Befriended(NodeId),
}

/// The transport of a copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Delivery {
    /// The number of the message.
    pub number: u64,
    /// The sender; `None` if it was handwritten.
    pub from: Option<NodeId>,
    /// The time it was sent.
    pub sent_at: SimTime,
    /// The number of links it had crossed on arrival.
    pub hops: u32,
}

impl Delivery {
    pub(crate) fn of(transit: &Transit) -> Self {
        Self {
            number: transit.number,
            from: transit.from,
            sent_at: transit.sent_at,
            hops: transit.hops,
        }
    }
}

/// The spread of a rumor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Spread {
    /// The id used to trace it.
    pub rumor: u64,
    /// Its first message.
    pub message: Message,
    /// The journal had its beginning and everything since.
    pub is_whole: bool,
    /// The time at which it began, or at which the journal first mentions it.
    pub began_at: SimTime,
    /// The events since then, in order: time, node, event.
    pub happened: Vec<(SimTime, NodeId, SpreadEvent)>,
    /// The nodes that have heard it, in order of id.
    heard: BTreeSet<NodeId>,
    /// The ids of later rumors whose copies count as copies of this one.
    repeats: Vec<u64>,
    /// Every rumor with the origin and the version of `message` counts, whatever its id.
    is_of_book: bool,
    next: u64,
}

impl Spread {
    /// Reads the spread of a rumor from the log, together with the [repeats](Rumors::useful_repeats) of the rumor.
    pub(crate) fn with_repeats(
        heading: &BegunRumor,
        repeats: &[u64],
        journal: &Journal,
    ) -> Option<Self> {
        let first = heading.entry.max(journal.dropped());
        let mut spread = Self {
            rumor: heading.message.key(),
            repeats: repeats.to_vec(),
            is_of_book: false,
            message: heading.message,
            is_whole: heading.is_whole && first == heading.entry,
            began_at: journal.get(first)?.at,
            happened: Vec::new(),
            heard: BTreeSet::new(),
            next: first,
        };
        spread.read(journal);
        Some(spread)
    }

    /// Returns the spread of a rumor that has not begun, to be read from the beginning of a journal.
    #[must_use]
    pub(crate) fn awaited(heading: &BegunRumor) -> Self {
        Self {
            rumor: heading.message.key(),
            message: heading.message,
            is_whole: true,
            began_at: SimTime::ZERO,
            happened: Vec::new(),
            heard: BTreeSet::new(),
            repeats: Vec::new(),
            is_of_book: false,
            next: 0,
        }
    }

    /// Lets it follow one version of its origin's favourite through all rounds.
    pub(crate) fn follow_book(&mut self, version: u64) {
        self.message.version = version;
        self.is_of_book = true;
    }

    pub(crate) fn set_repeats(&mut self, repeats: &[u64]) {
        self.repeats = repeats.to_vec();
    }

    /// Removes everything before the rumor's beginning from a spread that was created by `awaited`. Without a beginning, the first
    /// delivery counts.
    #[must_use]
    pub(crate) fn begun(mut self) -> Self {
        let is_of_it = |happening: &SpreadEvent| {
            matches!(
                happening,
                SpreadEvent::Began
                    | SpreadEvent::First(_)
                    | SpreadEvent::Again(_)
                    | SpreadEvent::Lost(_)
            )
        };
        let first = self.happened.iter().position(|(.., what)| is_of_it(what));
        if let Some(first) = first {
            self.happened.drain(..first);
            self.began_at = self.happened[0].0;
            self.is_whole = self.happened[0].2 == SpreadEvent::Began;
        }
        self
    }

    /// Returns the time at which it began; `None` if it has not, or the journal no longer has it.
    pub(crate) fn began(&self) -> Option<SimTime> {
        let mut happened = self.happened.iter();
        let began = happened.find(|(.., happening)| *happening == SpreadEvent::Began);
        began.map(|(at, ..)| *at)
    }

    /// Reads the new entries of the journal. If the journal has dropped some of them, the spread is no longer complete.
    pub(crate) fn read(&mut self, journal: &Journal) {
        if self.next < journal.dropped() {
            self.next = journal.dropped();
            self.is_whole = false;
        }
        while let Some(entry) = journal.get(self.next) {
            self.next += 1;
            self.read_entry(entry);
        }
    }

    fn read_entry(&mut self, entry: &Entry) {
        let is_this = |message: &Message| {
            if self.is_of_book {
                return (message.origin, message.version)
                    == (self.message.origin, self.message.version);
            }
            message.uuid == self.message.uuid || self.repeats.contains(&message.key())
        };
        let happening = match &entry.what {
            EventKind::Gossiped { message, .. }
                if is_this(message) && !self.repeats.contains(&message.key()) =>
            {
                // The original text: copies may be changed on the way.
                if self.heard.is_empty() {
                    self.message = *message;
                }
                self.heard.insert(entry.node);
                SpreadEvent::Began
            }
            EventKind::Heard {
                transit,
                message,
                verdict,
                learned,
                ..
            } => {
                let befriended = SpreadEvent::Befriended(message.origin);
                if !is_this(message) {
                    if !learned {
                        return;
                    }
                    befriended
                } else {
                    if *learned {
                        self.happened.push((entry.at, entry.node, befriended));
                    }
                    if self.heard.is_empty() && transit.from == Some(message.origin) {
                        self.begin_at(transit.sent_at);
                    }
                    let delivery = Delivery::of(transit);
                    let is_first = *verdict != Verdict::Duplicate && self.heard.insert(entry.node);
                    match (is_first, transit.from) {
                        (true, None) => SpreadEvent::Began,
                        (true, Some(_)) => SpreadEvent::First(delivery),
                        (false, _) => SpreadEvent::Again(delivery),
                    }
                }
            }
            what if let Some((transit, said)) = what.undelivered()
                && said.rumors().iter().any(is_this)
// Like a table that arrives, a lost one counts only if it had this news for its receiver.
&& (said.rumor().is_some() || !self.heard.contains(&entry.node)) =>
            {
                SpreadEvent::Lost(Delivery::of(transit))
            }
            EventKind::Introduced { learned, .. } => {
                for peer in learned.iter() {
                    let befriended = SpreadEvent::Befriended(*peer);
                    self.happened.push((entry.at, entry.node, befriended));
                }
                return;
            }
            EventKind::Linked(peer)
            | EventKind::Believes {
                about: peer,
                is: Liveness::Alive,
                ..
            } => SpreadEvent::Befriended(*peer),
            EventKind::Created => SpreadEvent::Created,
            EventKind::Killed { .. } | EventKind::Left { was_up: true, .. } => SpreadEvent::Killed,
            EventKind::Restarted { memory } => SpreadEvent::Restarted(*memory != Memory::Books),
            _ => return,
        };
        self.happened.push((entry.at, entry.node, happening));
    }

    /// Adds the beginning at the origin, for a protocol that does not log it.
    fn begin_at(&mut self, sent_at: SimTime) {
        let origin = self.message.origin;
        let place = self.happened.partition_point(|(at, ..)| *at < sent_at);

        self.happened
            .insert(place, (sent_at, origin, SpreadEvent::Began));
        self.heard.insert(origin);
        self.began_at = self.began_at.min(sent_at);
    }

    /// Returns the time at which the last copy arrived or was lost; the beginning if there was none.
    pub(crate) fn last_at(&self) -> SimTime {
        let copies = self.happened.iter().rev().find(|(_, _, happening)| {
            matches!(
                happening,
                SpreadEvent::First(_)
                    | SpreadEvent::Again(_)
                    | SpreadEvent::Lost(_)
                    | SpreadEvent::Began
            )
        });
        copies.map_or(self.began_at, |(at, ..)| *at)
    }

    /// Returns the time for which it spread. Tables carry it for ever, so copies long after the last news do not count. While a
    /// node of the run still lacks it, the wait counts too.
    pub(crate) fn duration(&self, run: &Simulation) -> Span {
        const ROUNDS_AFTER: u64 = 10;

        let news = self
            .happened
            .iter()
            .rfind(|(.., what)| matches!(what, SpreadEvent::First(_)));
        let told = news.map_or(Span::ZERO, |(at, ..)| at.since(self.began_at));
        let after = told.max(Span::from_micros(
            run.round().as_micros().saturating_mul(ROUNDS_AFTER),
        ));

        let steps = self.steps(run.coverage().up());
        let end = if steps.iter().any(|step| step.holders == step.up) {
            self.last_at()
        } else {
            // More than as long again would squeeze the curve.
            run.now()
                .min(self.last_at() + self.last_at().since(self.began_at))
        };
        end.since(self.began_at).min(told + after)
    }

    /// Returns the number of running nodes that hold the rumor, at every instant at which it changed, in order; `up` is the number of
    /// running nodes at the end.
    ///
    /// A node holds a rumor from its first delivery until it is killed, and again if it is restarted with its knowledge. After a restart
    /// without it, the node holds the rumor only once it hears it again.
    pub(crate) fn steps(&self, up: u32) -> Vec<CurveStep> {
        let change = |happening: &SpreadEvent| match happening {
            SpreadEvent::Created | SpreadEvent::Restarted(_) => 1,
            SpreadEvent::Killed => -1,
            _ => 0,
        };
        let changes: i64 = self.happened.iter().map(|(.., what)| change(what)).sum();
        let mut up = i64::from(up) - changes;
        // The nodes that hold it: `false` while they are dead.
        let mut holders: BTreeMap<NodeId, bool> = BTreeMap::new();
        let mut held = 0_u32;
        let mut steps: Vec<CurveStep> = Vec::new();
        for (at, node, happening) in &self.happened {
            up += change(happening);
            let is_holding = holders.get(node).copied();
            let holds = match happening {
                SpreadEvent::Began | SpreadEvent::First(_) | SpreadEvent::Again(_) => Some(true),
                SpreadEvent::Killed if is_holding.is_some() => Some(false),
                SpreadEvent::Restarted(false) if is_holding.is_some() => Some(true),
                SpreadEvent::Restarted(true) => None,
                _ => is_holding,
            };
            held -= u32::from(is_holding == Some(true));
            held += u32::from(holds == Some(true));
            match holds {
                Some(holds) => holders.insert(*node, holds),
                None => holders.remove(node),
            };
            let step = CurveStep {
                at: *at,
                holders: held,
                up: u32::try_from(up).unwrap_or(0),
            };
            match steps.last_mut() {
                Some(last) if (last.holders, last.up) == (step.holders, step.up) => {}
                Some(last) if last.at == *at => *last = step,
                _ => steps.push(step),
            }
        }
        steps
    }

    /// Returns its copies by outcome: first deliveries are news, all later ones are duplicates.
    pub(crate) fn usefulness(&self) -> (Usefulness, u64) {
        let mut usefulness = Usefulness::default();
        let mut lost = 0;
        for (.., happening) in &self.happened {
            match happening {
                SpreadEvent::First(_) => usefulness.new += 1,
                SpreadEvent::Again(_) => usefulness.duplicates += 1,
                SpreadEvent::Lost(_) => lost += 1,
                _ => {}
            }
        }
        (usefulness, lost)
    }
}

/// The number of nodes that held a rumor, from an instant on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CurveStep {
    /// The instant.
    pub at: SimTime,
    /// The number of running nodes that held it.
    pub holders: u32,
    /// The number of running nodes.
    pub up: u32,
}

impl CurveStep {
    /// Returns the share of the running nodes that held it, in parts per million.
    pub(crate) fn share_ppm(&self) -> u32 {
        let share = (u64::from(self.holders) * 1_000_000).checked_div(u64::from(self.up));
        share.map_or(0, |share| u32::try_from(share).unwrap_or(u32::MAX))
    }
}

/// Returns the number of a rumor's copies in flight.
pub(crate) fn in_flight(run: &Simulation, message: &Message) -> u64 {
    let flights = run.network().flights_unsorted();
    let of = flights.filter(|flight| {
        flight
            .packet
            .rumors()
            .iter()
            .any(|other| other.uuid == message.uuid)
    });
    of.count() as u64
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::base::rng::Seed;
    use crate::command::{Statement, parse};
    use crate::test_support::{at, latest_spread as spread, rumors};

    impl Rumors {
        /// Reads the new entries of a journal.
        pub(crate) fn read(&mut self, journal: &Journal) {
            self.read_with(journal, |_| {});
        }
    }

    impl Spread {
        /// Returns the spread of a rumor as far as the journal has it; `None` if it has nothing.
        pub(crate) fn of(rumor: u64, heading: &BegunRumor, journal: &Journal) -> Option<Self> {
            Some(Self {
                rumor,
                ..Self::with_repeats(heading, &[], journal)?
            })
        }

        /// Returns the number of nodes that have heard it, including its origin.
        pub(crate) fn reached(&self) -> usize {
            self.heard.len()
        }
    }

    /// Applies commands, each at its time, and runs until an instant.
    pub(crate) fn run_with(seed: u64, lines: &[&str], until: SimTime) -> Simulation {
        let mut run = Simulation::new(Seed(seed));
        for line in lines {
            let read = parse(line).expect("a line").expect("a command");
            let Statement::Do(command) = read.line.statement else {
                panic!("{line} is no command");
            };
            if let Some(moment) = read.line.at {
                run.run_to(moment).expect("a moment to come");
            }
            run.apply(&command).expect("a command that can be given");
        }
        run.run_until(until, u64::MAX);
        run
    }

    fn run(lines: &[&str], until_ms: u64) -> Simulation {
        run_with(1, lines, at(until_ms))
    }

    /// Ada, grace and edsger all know each other; the only rumor is a handwritten message to ada.
    const TRIANGLE: [&str; 10] = [
        "set gossip off",
        "set peers 0",
        "new ada:81",
        "new grace:82",
        "new edsger:83",
        "link ada grace",
        "link ada edsger",
        "link grace edsger",
        "latency 300ms edsger -> grace",
        r#"at 1s send ada {"uuid":"x","address":"10.0.0.1","port":"80","version":1,"ttl":4,"payload":"Dune"}"#,
    ];

    fn told(spread: &Spread) -> Vec<(u64, u32, char)> {
        let letter = |happening: &SpreadEvent| match happening {
            SpreadEvent::Began => 'b',
            SpreadEvent::First(_) => 'f',
            SpreadEvent::Again(_) => 'a',
            SpreadEvent::Lost(_) => 'l',
            SpreadEvent::Killed => 'k',
            SpreadEvent::Restarted(_) => 'r',
            SpreadEvent::Created | SpreadEvent::Befriended(_) => '.',
        };
        let happened = spread.happened.iter();
        let told = happened.map(|(at, node, what)| (at.as_micros() / 1_000, node.0, letter(what)));
        told.filter(|(.., letter)| *letter != '.').collect()
    }

    #[test]
    fn messages_dropped_by_hand_or_by_a_full_queue_are_lost() {
        let mut lines = TRIANGLE.to_vec();
        lines.push("message 2 drop");
        assert_eq!(spread(&run(&lines, 2_000)).usefulness().1, 1);
        let newer = |n: &str| {
            let line = TRIANGLE[9].replace("\"x\"", &format!("\"{n}\""));
            line.replace("\"version\":1", &format!("\"version\":{n}"))
        };
        let second = newer("2");
        let third = newer("3");
        let mut crowded = TRIANGLE.to_vec();
        crowded.insert(9, "bandwidth 1B/s queue 1 ada -> grace");
        crowded.extend([&*second, &*third]);
        let run = run(&crowded, 2_000);
        let is_crowded = |entry: &&Entry| matches!(entry.what, EventKind::Crowded(..));
        assert_eq!(run.journal().entries().filter(is_crowded).count(), 1);
        assert_eq!(spread(&run).usefulness().1, 1);
    }

    #[test]
    fn first_deliveries_and_repeats_are_read_from_the_journal() {
        let spread = spread(&run(&TRIANGLE, 2_000));
        assert_eq!(
            told(&spread),
            [
                (1_000, 81, 'b'),
                (1_100, 82, 'f'),
                (1_100, 83, 'f'),
                (1_200, 83, 'a'),
                (1_400, 82, 'a')
            ]
        );
        assert!(spread.is_whole, "its beginning is in the journal");
        assert_eq!((spread.reached(), spread.last_at()), (3, at(1_400)));
        let (usefulness, lost) = spread.usefulness();
        assert_eq!((usefulness.new, usefulness.duplicates, lost), (2, 2, 0));
    }

    #[test]
    fn in_every_protocol_the_curve_counts_the_same_nodes_as_the_meter() {
        let all = crate::protocol::Dissemination::ALL.iter();
        for about in all.filter(|about| about.tells_favourites && !about.rides_along) {
            let text = format!(
                "protocol {}\nset gossip 1s\nnew 5\nrun 20s\nbook 8001 Kim\nrun 20s",
                about.name
            );
            let run = crate::test_support::played(&text);
            let holders = spread(&run).steps(5).last().map(|step| step.holders);

            assert_eq!(
                holders,
                Some(run.coverage().holders(NodeId(8001))),
                "{text}"
            );
        }
    }

    #[test]
    fn reading_step_by_step_gives_the_same() {
        let whole = run(&TRIANGLE, 2_000);
        let early = run(&TRIANGLE, 1_150);
        let mut rumors = rumors(&early);
        let mut spread = spread(&early);
        assert_eq!(
            (spread.reached(), in_flight(&early, &spread.message)),
            (3, 2)
        );
        spread.read(whole.journal());
        rumors.read(whole.journal());
        assert_eq!(spread, self::spread(&whole));
        assert_eq!(
            rumors.get(spread.rumor).map(|heading| heading.news),
            Some(3)
        );
    }

    #[test]
    fn with_its_repeats_a_rumor_reaches_all_who_have_its_news() {
        let run = crate::test_support::played(
            "set gossip 1s\nset peers 0\nnew a:1\nnew b:2\nnew c:3\nlink a b\nrun 3s\nlink b c\nrun 3s",
        );
        let mut rumors = Rumors::default();
        rumors.read(run.journal());
        let first = rumors.about(NodeId(1), 1).next().expect("a has gossiped");
        let repeats = rumors.useful_repeats(first);
        let reached = |repeats| {
            Spread::with_repeats(first, repeats, run.journal()).map(|spread| spread.reached())
        };
        assert_eq!(
            (repeats.len(), reached(&[]), reached(&repeats)),
            (1, Some(2), Some(3))
        );
    }

    #[test]
    fn dead_nodes_hold_nothing_and_restarted_ones_hold_what_they_knew() {
        let mut lines = TRIANGLE.to_vec();
        lines.extend([
            "at 1.5s kill grace",
            "at 1.6s restart grace",
            "at 1.7s kill edsger",
            "at 1.8s restart edsger blank",
            "at 1.9s new leslie:84",
        ]);
        let run = run(&lines, 2_000);
        let steps = spread(&run).steps(run.coverage().up());
        let told: Vec<_> = steps
            .iter()
            .map(|step| (step.at.as_micros() / 1_000, step.holders, step.up))
            .collect();
        assert_eq!(
            told,
            [
                (1_000, 1, 3),
                (1_100, 3, 3),
                (1_500, 2, 2),
                (1_600, 3, 3),
                (1_700, 2, 2),
                (1_800, 2, 3),
                (1_900, 2, 4)
            ]
        );
        assert_eq!(steps[5].share_ppm(), 666_666);
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn entries_dropped_before_they_are_read_are_known_to_be_missing() {
        let mut run = run(&["set gossip 50ms", "new 30"], 300);
        let mut spread = spread(&run);
        assert!(spread.is_whole);
        run.run_until(SimTime::from_micros(2_000_000), u64::MAX);
        assert!(run.journal().dropped() > 0);
        spread.read(run.journal());
        assert!(!spread.is_whole);
        // Reading continues with the remaining entries.
        assert_eq!(spread.next, run.journal().length());
    }

    #[test]
    fn dropped_entries_are_unknown() {
        let mut run = run(&TRIANGLE, 2_000);
        let all = spread(&run);
        run.run_until(SimTime::from_micros(3_000_000), u64::MAX);
        // As if the rumor had begun in a dropped entry.
        let heading = BegunRumor {
            message: all.message,
            entry: 0,
            news: 3,
            cost: RumorCost::default(),
            is_whole: false,
        };
        assert_eq!(Spread::of(all.rumor, &heading, &Journal::default()), None);
        let part = Spread::of(all.rumor, &heading, run.journal()).expect("a part");
        assert!(!part.is_whole, "it is not complete");
    }
}
