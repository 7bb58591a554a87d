//! The same rumor among 10, 1,000 and 100,000 people, to see how little longer it takes.
//!
//! Each room is a scenario in the command language. Its outcome says for each node when it heard the rumor and from which node, so the
//! picture at any instant is a function of the outcome alone, and no log is needed.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::base::sort;
use crate::base::time::Span;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::FIRST_PORT;
use crate::message::NodeId;
use crate::protocol::Source;
use crate::runs::job::JobSpec;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::{Simulation, Status};

/// The rounds after which a run ends. Only a rumor that each node tells to a single other lasts that long.
const ROUNDS: u64 = 100;
/// The protocol and the settings of all rooms.
const ROOM: &str = include_str!("crowd/room.txt");

/// A room of the experiment.
#[derive(Debug)]
pub(crate) struct Size {
    /// The number of nodes.
    pub nodes: u32,
    /// Two halves of them, as ports. Above 65,535 nodes, two share a port, beginning with the last ports.
    halves: &'static str,
    /// A tenth of them, without the first.
    tenth: &'static str,
}

/// The rooms.
pub(crate) const SIZES: [Size; 3] = [
    Size {
        nodes: 10,
        halves: "8001..8005 | 8006..8010",
        tenth: "8010",
    },
    Size {
        nodes: 1_000,
        halves: "8001..8500 | 8501..9000",
        tenth: "8901..9000",
    },
    Size {
        nodes: 100_000,
        halves: "1..40535 | 40536..65535",
        tenth: "60536..65535",
    },
];

/// What happens in the rooms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CrowdConditions {
    /// The seed of all random draws.
    pub seed: u64,
    /// The number of others that each node tells.
    pub fanout: u32,
    /// The share of messages that are lost, in percent.
    pub loss: u32,
    /// The number of rounds for which the room is split into two halves; 0 if it is not.
    pub split: u32,
    /// Whether a tenth of the nodes has crashed.
    pub has_crash: bool,
}

impl Default for CrowdConditions {
    /// With this seed the rumor survives its first rounds in all three rooms, also with a split or with half of the messages lost.
    fn default() -> Self {
        Self {
            seed: 17,
            fanout: 3,
            loss: 0,
            split: 0,
            has_crash: false,
        }
    }
}

impl CrowdConditions {
    /// Returns the room as commands, one a line. A message takes a second, so that each second is a round.
    pub(crate) fn commands(&self, size: &Size) -> String {
        let Self {
            seed,
            fanout,
            loss,
            split,
            has_crash,
        } = *self;
        let given = |is_given: bool, line: String| if is_given { line } else { String::new() };
        [
            format!("seed {seed}\n"),
            ROOM.replace("FANOUT", &fanout.to_string()),
            given(loss > 0, format!("loss {loss}%\n")),
            format!("new ada:{FIRST_PORT}\nnew {}\n", size.nodes - 1),
            given(has_crash, format!("kill {}\n", size.tenth)),
            given(split > 0, format!("partition {}\n", size.halves)),
            "book ada \"Dune\"\n".to_owned(),
            given(split > 0, format!("at {split}s heal\n")),
        ]
        .concat()
    }

    /// Returns the room as a file that opens in the page.
    pub(crate) fn scenario(&self, size: &Size) -> String {
        let commands = self.commands(size);
        format!(
            "# A rumor among {}\n#\n# Press Play: each second, everyone who has just heard tells {} others.\n\n{commands}",
            size.nodes, self.fanout
        )
    }
}

/// The experiment: a job with a piece for each room.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Crowds {
    /// What happens in the rooms.
    pub given: CrowdConditions,
    /// The results so far, in the order of [`SIZES`].
    #[serde(skip)]
    pub outcomes: Vec<Rc<CrowdSpread>>,
}

/// The spread of the rumor in a room. The nodes are in order of their ports.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CrowdSpread {
    /// The round in which each node heard, [`NEVER`] or [`DEAD`].
    pub rounds: Vec<u8>,
    /// The node from which each one heard; for the others, and for the first, the node itself.
    pub from: Vec<u32>,
    /// The name and port of each node.
    people: Vec<String>,
    /// The number of messages that were sent.
    pub sent: u64,
    /// The number of messages that did not arrive.
    pub lost: u64,
    /// The size of all messages in bytes.
    pub bytes: u64,
    /// Whether the rumor was still spreading when the run ended.
    pub goes_on: bool,
}

/// In place of a round: the node never heard.
pub(crate) const NEVER: u8 = u8::MAX;
/// In place of a round: the node had crashed.
pub(crate) const DEAD: u8 = NEVER - 1;

impl CrowdSpread {
    /// Returns a room in which nobody has heard yet.
    #[must_use]
    pub(crate) fn before(size: &Size) -> Self {
        Self {
            rounds: vec![NEVER; size.nodes as usize],
            from: (0..size.nodes).collect(),
            people: Vec::new(),
            sent: 0,
            lost: 0,
            bytes: 0,
            goes_on: false,
        }
    }

    /// Reads the spread of the first node's favourite from the books of all nodes.
    fn of(run: &Simulation) -> Self {
        let teller = run.directory().at_port(FIRST_PORT);
        let mut ids = run.members().ids().to_vec();
        sort::sort_by_key(&mut ids, |id| (id.port(), *id));
        let place = |id: NodeId| ids.binary_search_by_key(&(id.port(), id), |id| (id.port(), *id));
        let mut rounds = Vec::new();
        let mut from = Vec::new();
        let mut people = Vec::new();
        for (at, id) in ids.iter().enumerate() {
            let member = run.members().get(*id);
            let row = member.and_then(|member| member.node.books().get(teller));
            let is_dead = member.is_none_or(|member| member.status == Status::Dead);
            let (round, source) = match row {
                _ if *id == teller => (0, at),
                _ if is_dead => (DEAD, at),
                None => (NEVER, at),
                Some(row) => {
                    let source = match row.source {
                        Source::Node(source) => place(source).unwrap_or(at),
                        Source::Hand => at,
                    };
                    let round = row.heard_at.as_micros() / Span::from_secs(1).as_micros();
                    (round as u8, source)
                }
            };
            rounds.push(round);
            from.push(source as u32);
            people.push(format!(
                "{}:{}",
                run.directory().label(*id),
                id.port().unwrap_or(0)
            ));
        }
        let messages = run.network().tally();
        let bytes = run.network().tally_of_bytes();
        Self {
            rounds,
            from,
            people,
            sent: messages.sent,
            lost: messages.sent - messages.delivered,
            bytes: bytes.sent,
            goes_on: run.network().in_flight() > 0,
        }
    }

    /// Returns the number of nodes that had heard after each round, the last round included in which somebody did.
    pub(crate) fn heard(&self) -> Vec<u32> {
        let mut heard = vec![0];
        for round in self.rounds.iter().map(|round| usize::from(*round)) {
            if round < usize::from(DEAD) {
                heard.resize(heard.len().max(round + 1), 0);
                heard[round] += 1;
            }
        }
        let mut all = 0;
        for count in &mut heard {
            all += *count;
            *count = all;
        }
        heard
    }

    /// Returns the name and port of a node.
    pub(crate) fn person(&self, at: usize) -> &str {
        self.people.get(at).map_or("", String::as_str)
    }

    /// Returns the way of the rumor to a node, beginning with the node itself.
    pub(crate) fn way(&self, at: usize) -> Vec<usize> {
        let next = |at: &usize| Some(self.from[*at] as usize).filter(|from| from != at);
        std::iter::successors(Some(at), next).collect()
    }

    /// Returns the nodes that first heard from a node.
    pub(crate) fn told_by(&self, at: usize) -> Vec<usize> {
        let all = self.from.iter().enumerate();
        let told = all.filter(|(to, from)| **from as usize == at && *to != at);
        told.map(|(to, _)| to).collect()
    }
}

impl JobSpec for Crowds {
    const KIND: &'static str = "crowds";
    type Piece = ScheduledRun;
    type Outcome = CrowdSpread;

    fn order(&self) -> String {
        serde_json::to_string(self).expect("BUG: an order is numbers")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        serde_json::from_str(order).map_err(|why| why.to_string())
    }

    fn needs(&self, number: u64) -> bool {
        number < SIZES.len() as u64
    }

    fn begin(&self, number: u64) -> ScheduledRun {
        let commands = self.given.commands(&SIZES[number as usize]);
        let script = ScenarioFile::parse(&format!("{commands}run {ROUNDS}s\n"));
        let scheduled = script.and_then(|script| script.begin(None, &[]));
        let mut scheduled = scheduled.expect("BUG: a room is a scenario");
        scheduled.simulation.measure_only();
        scheduled
    }

    fn go_on(&self, scheduled: &mut ScheduledRun) -> Option<CrowdSpread> {
        let done = scheduled.finish_within(Span::MAX, WORK_PER_LOOK);
        let is_done = done.expect("BUG: the commands of a room fit it");
        is_done.then(|| CrowdSpread::of(&scheduled.simulation))
    }

    fn take(&mut self, outcome: CrowdSpread) {
        self.outcomes.push(Rc::new(outcome));
    }
}

#[cfg(test)]
mod tests;
