//! Runs of the playground's own protocols: memberlist for the systems that probe, and those that only spread news.
//!
//! A large room holds many trials: one node in twenty crashes or pauses at once. A crash also shows how long a pause could have been.

use serde::{Deserialize, Serialize};

use super::{Conditions, Fault, Guess, SILENCES_MAX, SafetyOutcome, Silence, rounded};
use crate::analysis::detection::Absences;
use crate::analysis::measures::{MeasureId, Values};
use crate::base::english::grouped;
use crate::base::rng::Seed;
use crate::base::time::Span;
use crate::check::words::time;
use crate::message::{Liveness, NodeId};
use crate::protocol::Reason;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::journal::EventKind;

/// The largest room for crashes and pauses.
const ROOM_MAX: u32 = 1_000;
/// The largest room for splits, in which each node suspects half of all, and for a node that is cut off.
const SPLIT_ROOM_MAX: u32 = 32;
/// The largest room for news, in which each node sends a message to all.
const NEWS_ROOM_MAX: u32 = 100;
/// The number of crashes, and of pauses, that are wanted.
const TRIALS: u32 = 40;
/// The length of a split in rounds.
const SPLIT: f64 = 60.0;
/// The rounds before the fault. The traffic at rest is counted in the second half of them.
const CALM: f64 = 8.0;
/// The number of calm runs, and the hours that their nodes add up to. No false death in 90 hours shows, with 95% confidence, that a node
/// has less than one a day.
const CALM_RUNS: usize = 4;
const CALM_HOURS: f64 = 90.0;
/// The most probes of a calm run.
const CALM_PROBES_MAX: f64 = 450_000.0;
/// The false deaths after which a calm run has shown their rate.
const DEATHS_ENOUGH: u32 = 12;
/// The rounds in which a message can still arrive.
const AFTERMATH: f64 = 10.0;
/// The most work of a run, for each node and for each pair of nodes. Runs with the defaults of any system need less than a tenth of it.
const NODE_WORK_MAX: u64 = 50_000;
const PAIR_WORK_MAX: u64 = 5_000;
/// The work for each node between two looks at a run. It decides where a run ends, so it is part of the results.
const WORK_PER_LOOK: u64 = 4;
const FIRST_PORT: u32 = 8_001;

/// A protocol of the playground with its settings.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Room {
    /// The arguments of the command `protocol`.
    pub(crate) protocol: String,
    /// The length of a round in milliseconds.
    pub(crate) round: u64,
    /// What the runs need to know about its probes; `None` if nodes only spread news.
    pub(crate) probes: Option<Probes>,
    /// The peers of each node, if it does not know all others.
    pub(crate) peers: Option<u32>,
}

/// The settings that decide how long a run has to be.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Probes {
    /// The shortest suspicion in a small room.
    pub(crate) suspicion: f64,
    /// The longest one, as a multiple of that.
    pub(crate) longest: f64,
    /// Whether suspicions do not grow with the room, and expire only at the node that raised them.
    pub(crate) is_fixed: bool,
    /// The time between two calls to lost nodes, if runs have to show whether a split heals.
    pub(crate) reconnect: Option<f64>,
    /// The sizes of its messages at rest, if they have been measured.
    pub(crate) sizes: Option<Sizes>,
}

/// The bytes that a node sends at rest.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sizes {
    /// Those of any message.
    pub(crate) message: f64,
    /// Those that exchanges of full lists add in a second, among the real number of nodes.
    pub(crate) lists: f64,
    /// The messages in a second of those exchanges that a run leaves out, because it has at most one in a round.
    pub(crate) left_out: f64,
}

/// The commands of a run, and the beginning and the end of its fault.
pub(crate) struct Scene {
    pub(crate) text: String,
    pub(crate) at: f64,
    end: f64,
}

impl Room {
    /// Returns a room with rounds of that many milliseconds.
    pub(crate) fn new(protocol: &str, round: f64, probes: Option<Probes>) -> Self {
        Self {
            protocol: protocol.to_owned(),
            round: round.round() as u64,
            probes,
            peers: None,
        }
    }

    fn rounds(&self, count: f64) -> f64 {
        count * self.round as f64 / 1e3
    }

    pub(crate) fn split_length(&self) -> f64 {
        self.rounds(SPLIT)
    }

    /// Returns the shortest suspicion among that many nodes.
    fn suspicion(&self, nodes: u32) -> f64 {
        match &self.probes {
            Some(probes) if probes.is_fixed => probes.suspicion,
            Some(probes) => probes.suspicion * libm::log10(nodes.into()).max(1.0),
            None => 0.0,
        }
    }

    pub(super) fn guess(&self, nodes: u32) -> Guess {
        let [survives, notices] = [0.6, 3.0].map(|it| self.suspicion(nodes) + self.rounds(it));
        Guess { survives, notices }
    }

    /// Returns the number of nodes in a run, and of those that the fault hits.
    fn size(&self, nodes: u32, fault: Fault) -> (u32, u32) {
        let room = match fault {
            _ if self.probes.is_none() => nodes.min(NEWS_ROOM_MAX),
            Fault::CutOff | Fault::Split | Fault::Calm => nodes.min(SPLIT_ROOM_MAX),
            Fault::Crash | Fault::Pause | Fault::Outage => nodes.min(ROOM_MAX),
        };
        let hit = match fault {
            Fault::Crash | Fault::Pause => (room / 20).min(SILENCES_MAX as u32),
            Fault::CutOff | Fault::Calm => 1,
            Fault::Split => room / 2,
            Fault::Outage => room / 10,
        };
        (room, hit.max(1))
    }

    /// Returns what the traffic of a room that only spreads news counts, to follow "This counts".
    pub(crate) fn traffic_of_news(&self, nodes: u32) -> String {
        let (room, _) = self.size(nodes, Fault::Outage);
        let lasts = time(self.rounds(CALM + AFTERMATH));
        format!(
            "runs in which each of {room} nodes publishes two short messages in about {lasts}, as JSON without headers. Longer rounds \
            make these runs longer, and so the rate lower. Your cluster's traffic is not given: it depends on what you publish"
        )
    }

    pub(super) fn runs(&self, given: Conditions) -> Vec<Fault> {
        let Some(probes) = &self.probes else {
            let (room, _) = self.size(given.nodes, Fault::Outage);
            return vec![Fault::Outage; (800 / room).min(TRIALS) as usize];
        };
        let count = (TRIALS / self.size(given.nodes, Fault::Crash).1) as usize;
        let splits = probes.reconnect.map_or(0, |_| 9);
        let all = [
            (Fault::Crash, count),
            (Fault::Pause, count),
            (Fault::CutOff, 7),
            (Fault::Split, splits),
            (Fault::Calm, CALM_RUNS * usize::from(given.loss > 0)),
        ];
        let runs = all.map(|(fault, count)| std::iter::repeat_n(fault, count));
        runs.into_iter().flatten().collect()
    }

    pub(super) fn extrapolated(&self, nodes: u32) -> Option<String> {
        let most = grouped(ROOM_MAX.into());
        let small = SPLIT_ROOM_MAX;
        let news = NEWS_ROOM_MAX;
        Some(match self.probes {
            None if nodes > news => format!("All figures are extrapolated from {news} nodes."),
            Some(_) if nodes > ROOM_MAX => format!(
                "Pauses and crashes are extrapolated from {most} nodes; splits, isolation and false deaths from {small}."
            ),
            Some(_) if nodes > small => {
                format!("Splits, isolation and false deaths are extrapolated from {small} nodes.")
            }
            _ => return None,
        })
    }

    pub(crate) fn scene(&self, given: Conditions, fault: Fault, nth: u64) -> Scene {
        let (room, hit) = self.size(given.nodes, fault);
        let last_hit = FIRST_PORT + hit - 1;
        let last = FIRST_PORT + room - 1;
        let range = |first: u32, last: u32| match last - first {
            0 => first.to_string(),
            _ => format!("{first}..{last}"),
        };
        let victims = range(FIRST_PORT, last_hit);
        let others = range(last_hit + 1, last);
        let millis = |time: f64| (time * 1e3).round();
        // The moment within a round differs from run to run.
        let at = millis(self.rounds(CALM + (nth * 37 % 100) as f64 / 100.0));
        let patience = |nodes| self.guess(nodes).survives;
        let calm = CALM_HOURS * 3_600.0 / CALM_RUNS as f64;
        let lasts = match fault {
            // A smaller room has less patience.
            Fault::Pause => given.pause.as_secs_f64() * patience(room) / patience(given.nodes),
            Fault::Split => self.split_length(),
            Fault::Calm => calm.min(self.rounds(CALM_PROBES_MAX)) / f64::from(room),
            Fault::Crash | Fault::CutOff | Fault::Outage => 0.0,
        };
        let end = at + millis(lasts);
        let kill = format!("at {at}ms kill {victims}\n");
        let what = match fault {
            Fault::Crash => kill,
            Fault::Pause => format!("at {at}ms freeze {victims}\nat {end}ms thaw {victims}\n"),
            Fault::CutOff => format!("at {at}ms isolate {victims}\n"),
            Fault::Split => format!("at {at}ms partition {victims} | {others}\nat {end}ms heal\n"),
            Fault::Outage => format!("{kill}at {at}ms book {others} \"News\"\n"),
            Fault::Calm => String::new(),
        };
        let latency = given.latency.as_micros();
        let loss = f64::from(given.loss) / 1e4;
        let least = latency / 2;
        let most = latency + latency / 2;
        let seed = Seed(1).nth(nth).0;
        let round = self.round;
        let protocol = &self.protocol;
        let topology = match self.peers {
            Some(peers) if peers < room - 1 => format!("regular {peers}"),
            _ => "complete".to_owned(),
        };
        let text = format!(
            "seed {seed}\nlatency uniform {least}us..{most}us\nloss {loss}%\nset gossip {round}ms\nset topology {topology}\n\
             protocol {protocol}\nnew {room}\n{what}"
        );
        let [at, end] = [at, end].map(|millis| millis / 1e3);
        Scene { text, at, end }
    }

    pub(super) fn begin(&self, given: Conditions, fault: Fault, nth: u64) -> RoomRun {
        let Scene { text, at, end } = self.scene(given, fault, nth);
        let (room, hit) = self.size(given.nodes, fault);
        let patience = self.probes.as_ref().map_or(0.0, |probes| match fault {
            Fault::Split => self.rounds(300.0) + 20.0 * probes.reconnect.unwrap_or(0.0),
            Fault::Calm => 0.0,
            // Each node gets its turn to probe within two passes.
            _ => self.suspicion(room) * probes.longest + self.rounds(60.0),
        });
        // Ninety days, which a scenario can have.
        let until = (end + patience + self.rounds(AFTERMATH)).min(7.776e6);
        let script = ScenarioFile::parse(&format!("{text}run {}ms\n", (until * 1e3).round()));
        let scheduled = script.and_then(|script| script.begin(None, &[]));
        let mut scheduled = scheduled.expect("BUG: a scene is a scenario");
        scheduled.simulation.measure_only();
        let watched = if fault == Fault::Split { room } else { hit };
        let mut alive = Watched::default();
        alive.opinions.resize(room as usize, Liveness::Alive);
        RoomRun {
            scheduled,
            fault,
            room: self.clone(),
            given,
            nodes: room as usize,
            at,
            end,
            entries_read: 0,
            watched: vec![alive; watched as usize],
            calm: None,
            outcome: SafetyOutcome::default(),
        }
    }
}

#[derive(Debug)]
pub(crate) struct RoomRun {
    scheduled: ScheduledRun,
    fault: Fault,
    room: Room,
    given: Conditions,
    nodes: usize,
    /// The beginning and the end of the fault.
    at: f64,
    end: f64,
    /// The number of entries of the journal that have been read.
    entries_read: u64,
    /// The nodes that the fault hits, which are the first ones; in a split, all.
    watched: Vec<Watched>,
    /// A time at rest, and the messages until then.
    calm: Option<(f64, u64)>,
    outcome: SafetyOutcome,
}

/// The opinions of all nodes about one.
#[derive(Clone, Debug, Default)]
struct Watched {
    opinions: Vec<Liveness>,
    /// The numbers of nodes that suspect it and that think it dead.
    suspecting: usize,
    convicting: usize,
    /// The most that thought it dead at once.
    most: usize,
    /// The nodes that suspected it because of their own probe, and whether one of them declared it dead.
    accusers: Vec<usize>,
    is_convicted: bool,
    /// The times of the first suspicion and the first conviction, and that at which all running nodes agreed.
    suspected: Option<f64>,
    first: Option<f64>,
    all: Option<f64>,
}

impl Watched {
    /// Notes the new opinion of a node; `running` is the number of nodes that the fault spares.
    fn note(&mut self, by: usize, is: Liveness, is_direct: bool, time: f64, running: usize) {
        let was = std::mem::replace(&mut self.opinions[by], is);
        let count = |count: usize, of| count + usize::from(is == of) - usize::from(was == of);
        self.suspecting = count(self.suspecting, Liveness::Suspect);
        self.convicting = count(self.convicting, Liveness::Dead);
        self.most = self.most.max(self.convicting);
        match is {
            Liveness::Alive => {}
            Liveness::Suspect => {
                self.suspected.get_or_insert(time);
                self.accusers.extend(is_direct.then_some(by));
            }
            Liveness::Dead => {
                self.first.get_or_insert(time);
                self.is_convicted |= self.accusers.contains(&by);
                self.all = self.all.or((self.convicting >= running).then_some(time));
            }
        }
    }
}

fn place(node: NodeId) -> Option<usize> {
    usize::from(node.port()?).checked_sub(FIRST_PORT as usize)
}

impl RoomRun {
    pub(super) fn advance(&mut self) -> Option<SafetyOutcome> {
        let work = WORK_PER_LOOK * self.nodes as u64;
        let done = self.scheduled.finish_within(Span::MAX, work);
        let is_done = done.expect("BUG: the commands of a scene fit its room");
        let is_whole = self.read_journal();
        let run = &self.scheduled.simulation;
        let now = run.now().as_micros() as f64 / 1e6;
        let sent = run.network().tally().sent;
        match self.calm {
            _ if now < self.at / 2.0 => {}
            None => self.calm = Some((now, sent)),
            Some((since, before)) if since < now && now < self.at => {
                let rate = (sent - before) as f64 / (now - since) / self.nodes as f64;
                self.outcome.messages = (self.fault == Fault::Crash).then(|| rounded(rate));
            }
            Some(_) => {}
        }
        let is_over = self.is_over(now);
        let nodes = self.nodes as u64;
        // A calm run counts as several usual ones.
        let rounds = ((self.end - self.at) / self.room.rounds(1.0)) as u64;
        let stretches = 1 + u64::from(self.fault == Fault::Calm) * rounds / 300;
        let is_too_much =
            self.scheduled.work() / stretches > nodes * (NODE_WORK_MAX + nodes * PAIR_WORK_MAX);
        let has_gaps = !is_whole || self.scheduled.simulation.has_overflowed();
        self.outcome.is_unfinished = has_gaps || is_too_much && !is_done && !is_over;
        (is_done || is_over || self.outcome.is_unfinished).then(|| self.finish(now))
    }

    /// Reads the new opinions; returns false if the journal has dropped some that matter.
    fn read_journal(&mut self) -> bool {
        let run = &self.scheduled.simulation;
        let journal = run.journal();
        let has_gap = self.entries_read < journal.dropped();
        self.entries_read = self.entries_read.max(journal.dropped());
        let hit = self.watched.len();
        while let Some(entry) = journal.get(self.entries_read) {
            self.entries_read += 1;
            let EventKind::Believes { about, is, because } = &entry.what else {
                continue;
            };
            let Some((by, about)) = place(entry.node).zip(place(*about)) else {
                continue;
            };
            let time = entry.at.as_micros() as f64 / 1e6;
            let is_direct = *because == Reason::Silence;
            let is_verdict = is_direct && *is == Liveness::Dead && time >= self.at;
            match self.fault {
                Fault::Split => {
                    self.watched[about].note(by, *is, is_direct, time, self.nodes);
                    if time >= self.end && self.outcome.after.is_none() && self.is_whole() {
                        self.outcome.after = Some(rounded(time - self.end));
                    }
                }
                Fault::CutOff if by < hit && is_verdict => {
                    self.outcome.after.get_or_insert(rounded(time - self.at));
                }
                Fault::Crash | Fault::Pause if about < hit && by >= hit && time >= self.at => {
                    self.watched[about].note(by, *is, is_direct, time - self.at, self.nodes - hit);
                }
                Fault::Calm => self.outcome.false_deaths += u32::from(is_verdict),
                Fault::Crash if about >= hit => self.outcome.false_deaths += u32::from(is_verdict),
                _ => {}
            }
        }
        !has_gap || self.room.probes.is_none() || (run.now().as_micros() as f64) < self.at * 1e6
    }

    /// Returns whether no node doubts another. With loss there are always some suspicions.
    fn is_whole(&self) -> bool {
        let mut all = self.watched.iter();
        all.all(|one| one.convicting == 0 && (one.suspecting == 0 || self.given.loss > 0))
    }

    /// Returns whether a paused node counts as declared dead: not only by a few nodes that missed its objection.
    fn is_harmed(&self, one: &Watched) -> bool {
        let others = self.nodes - self.watched.len();
        match &self.room.probes {
            Some(probes) if probes.is_fixed => one.is_convicted,
            _ => one.most >= others.div_ceil(3).max(2).min(others),
        }
    }

    fn is_over(&self, now: f64) -> bool {
        let mut all = self.watched.iter();
        match self.fault {
            Fault::Crash => all.all(|one| one.all.is_some()),
            Fault::Pause => {
                let is_back = now > self.end + self.room.rounds(2.0);
                all.all(|one| self.is_harmed(one) || is_back && one.suspecting == 0)
            }
            Fault::CutOff => self.outcome.after.is_some(),
            Fault::Split => self.outcome.after.is_some() || now > self.end && self.is_whole(),
            Fault::Outage => false,
            Fault::Calm => self.outcome.false_deaths >= DEATHS_ENOUGH,
        }
    }

    fn finish(&self, now: f64) -> SafetyOutcome {
        let mut outcome = self.outcome;
        let room = self.nodes as u32;
        let nodes = self.given.nodes;
        let longer = self.room.suspicion(nodes) - self.room.suspicion(room);
        let probes = self.room.probes.as_ref();
        let exposure = rounded((now - self.at).max(0.0) * f64::from(room));
        match self.fault {
            Fault::Calm => outcome.exposure = exposure,
            Fault::Crash => {
                outcome.exposure = exposure;
                if let (Some(messages), Some(sizes)) = (
                    &mut outcome.messages,
                    probes.and_then(|probes| probes.sizes),
                ) {
                    *messages += sizes.left_out;
                    outcome.bytes = Some((*messages * sizes.message + sizes.lists).round());
                }
                for one in &self.watched {
                    // An objection needs as long to spread as the news of a death, but those who heard the suspicion late wait longer.
                    let spread =
                        |first| f64::min(one.all.unwrap_or(first) - first, self.room.rounds(0.5));
                    outcome.add(one.first.map(|first| Silence {
                        limit: first + longer - spread(first),
                        suspected: one.suspected,
                        first: first + longer,
                        all: one.all.map(|all| all + longer),
                    }));
                }
            }
            Fault::Pause => {
                let is_fixed = probes.is_some_and(|probes| probes.is_fixed);
                for one in &self.watched {
                    let is_harmed = self.is_harmed(one);
                    outcome.tried += 1;
                    outcome.harmed += u32::from(is_harmed);
                    outcome.missed += u32::from(!is_harmed && !is_fixed && one.most > 0);
                }
            }
            Fault::CutOff => {
                let longer = longer * probes.map_or(1.0, |probes| probes.longest);
                outcome.after = outcome.after.map(|after| rounded(after + longer));
            }
            Fault::Split => outcome.after = outcome.after.or(self.is_whole().then_some(0.0)),
            Fault::Outage => {
                let values = Values::of(&self.scheduled.simulation, &Absences::default(), None);
                let value = |id| values.value(id).map(|value| value as f64 / 1e6);
                // News needs a hop more for each multiple of nodes.
                let hops = libm::log(nodes.into()) / libm::log(room.into());
                outcome.tried = 1;
                outcome.harmed = u32::from(values.value(MeasureId::MissingNews) > Some(0));
                outcome.after = value(MeasureId::HeardByAll).map(|after| rounded(after * hops));
                outcome.repeats = value(MeasureId::RepeatsPerNews);
                outcome.messages = value(MeasureId::MessageRate);
                outcome.bytes = value(MeasureId::ByteRate);
            }
        }
        outcome
    }
}
