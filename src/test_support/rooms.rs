//! Generated rooms for property tests: built-in protocols or a script, 2 to 80 nodes, up to three faults, newcomers and restarts.

use super::played;
use crate::base::rng::mix;
use crate::base::time::Span;
use crate::command::{Statement, parse, statements};
use crate::protocol::{Dissemination, Membership, ProtocolConfig, ProtocolInfo};
use crate::simulation::{Ran, Simulation};

/// The work, about one unit for each event and each message, that a room may take while it is generated.
const GENERATING_WORK_MAX: u64 = 30_000;
/// Right scripts that repair what was lost: about books, and with each kind of question.
const SCRIPTS: [&str; 7] = [
    include_str!("../../protocols/anti-entropy.rhai"),
    include_str!("../../protocols/scuttlebutt.rhai"),
    include_str!("../../tests/protocols/inbox.rhai"),
    include_str!("../../tests/protocols/counter/counts.rhai"),
    include_str!("../../tests/protocols/broadcast/repair.rhai"),
    include_str!("../../tests/protocols/register.rhai"),
    include_str!("../../tests/protocols/alive/heartbeats.rhai"),
];

/// A run, and the command lines that repeat it.
#[derive(Clone)]
pub(crate) struct Room {
    pub lines: String,
    pub run: Simulation,
    /// The run's work after which no more time passes.
    work_max: u64,
}

impl Room {
    /// Returns the room of a seed, just after its last command. Consecutive seeds go through all pairs of protocols.
    pub(crate) fn of(seed: u64) -> Self {
        let mut dice = Dice(mix(seed));
        let news = &Dissemination::ALL[seed as usize % Dissemination::ALL.len()];
        let members =
            &Membership::ALL[seed as usize / Dissemination::ALL.len() % Membership::ALL.len()];
        let nodes = match dice.below(20) {
            0 => 65 + dice.below(16),
            1 => 13 + dice.below(52),
            _ => 2 + dice.below(11),
        };

        let lines = format!("seed {seed}\nprotocol {}\n", dice.protocols(news, members));
        Self::generate(lines, nodes, dice)
    }

    /// Returns a small room that runs a script, or a built-in protocol whose nodes replicate a value.
    pub(crate) fn with_script_or_value(seed: u64) -> Self {
        let mut dice = Dice(mix(seed));
        let protocol = match SCRIPTS.get(seed as usize % (SCRIPTS.len() + 2)) {
            Some(code) => format!("script mine\n```\n{code}```"),
            None => format!(
                "protocol crdt {} {} over {}",
                dice.pick(&["g-set", "pn-counter", "lww", "or-set"]),
                dice.pick(&["state", "delta", "op"]),
                dice.pick(&["fixed", "everyone"])
            ),
        };
        let lines = format!(
            "seed {seed}\nset gossip 1s\nlatency {}\n{protocol}\n",
            dice.pick(&["50ms", "900ms"])
        );
        Self::generate(lines, 2 + dice.below(4), dice)
    }

    fn generate(lines: String, nodes: usize, mut dice: Dice) -> Self {
        let mut room = Self {
            run: played(&lines),
            lines,
            work_max: GENERATING_WORK_MAX,
        };
        let topology = dice.pick(&[
            "line", "ring", "star", "tree", "grid", "random 1", "random 2", "bridge",
        ]);
        room.give(&format!("set topology {topology}"));
        for setting in [
            "set peers 0",
            "set peers 2",
            "set ttl 2",
            "set rounds synchronous",
            "latency uniform 10ms..400ms",
        ] {
            if dice.below(6) == 0 {
                room.give(setting);
            }
        }
        if dice.0.is_multiple_of(2) {
            room.give("set retry-join off");
        }
        if !room.give(&format!("new {nodes}")) {
            room.give("set topology line");
            room.give(&format!("new {nodes}"));
        }

        for _ in 0..3 {
            for lines in [dice.change(nodes), dice.fault(nodes)] {
                if room.run.check_takes_requests().is_ok() {
                    room.give(&format!("request {}", dice.pair(nodes).0));
                }
                if dice.below(2) == 0 {
                    continue;
                }
                for line in lines.lines() {
                    room.wait(*dice.pick(&[0, 0, 0, 1, 3, 12]));
                    room.give(line);
                }
            }
        }
        room
    }

    /// Gives the commands of a line. Returns whether all were given.
    pub(crate) fn give_all(&mut self, line: &str) -> bool {
        statements(line).all(|it| self.give(it.text))
    }

    /// Gives a command, unless the run refuses it. Returns whether it was given.
    pub(crate) fn give(&mut self, line: &str) -> bool {
        let Statement::Do(command) = parse(line).expect(line).expect(line).line.statement else {
            panic!("{line} is no command");
        };
        let is_given = self.run.apply(&command).is_ok();
        if is_given {
            self.lines += &format!("{line}\n");
        }
        is_given
    }

    /// Allows so much more work from now on.
    pub(crate) fn allow(&mut self, work: u64) {
        self.work_max = self.run.work() + work;
    }

    /// Lets rounds pass. Returns whether the allowed work was enough.
    pub(crate) fn wait(&mut self, rounds: u64) -> bool {
        let work = self.work_max.saturating_sub(self.run.work());
        if rounds == 0 || work == 0 {
            return rounds == 0;
        }

        let end = self.run.now() + Span::from_micros(rounds * self.run.round().as_micros());
        let ran = self.run.run_until(end, work);
        self.lines += &format!("run to {}\n", self.run.moment());
        ran == Ran::ToTheEnd
    }
}

struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(1);
        (mix(self.0) % bound as u64) as usize
    }

    fn pick<'a, T>(&mut self, all: &'a [T]) -> &'a T {
        &all[self.below(all.len())]
    }

    /// Returns the words that choose two protocols, with options that fit together.
    fn protocols(&mut self, news: &ProtocolInfo, members: &ProtocolInfo) -> String {
        loop {
            let words = format!(
                "{} over {}",
                self.with_options(news),
                self.with_options(members)
            );
            if ProtocolConfig::read(&Vec::from_iter(words.split(' '))).is_ok() {
                return words;
            }
        }
    }

    fn with_options(&mut self, protocol: &ProtocolInfo) -> String {
        let mut words = vec![protocol.name.to_owned()];
        for option in protocol.options {
            if self.below(protocol.options.len() + 2) < 2 {
                let (least, most, usual) = option.number.unwrap_or_default();
                let number = *self.pick(&[usual / 2, usual, usual + 3]);
                words.push(
                    option.write((self.below(option.words.len()), number.clamp(least, most))),
                );
            }
        }
        words.join(" ")
    }

    /// Returns the ports of two nodes, often neighbours.
    fn pair(&mut self, nodes: usize) -> (usize, usize) {
        let first = self.below(nodes);
        let any = 1 + self.below(nodes - 1);
        (
            8001 + first,
            8001 + (first + self.pick(&[1, nodes - 1, any])) % nodes,
        )
    }

    fn change(&mut self, nodes: usize) -> String {
        let (a, b) = self.pair(nodes);
        match self.below(8) {
            0 | 1 => format!("new 1 join {a}"),
            2 | 3 => format!(
                "kill {a}\nrestart {a} {}",
                self.pick(&["", "", "blank", "amnesia"])
            ),
            4 => {
                let news = self.pick(Dissemination::ALL);
                let members = self.pick(Membership::ALL);
                format!("protocol {}", self.protocols(news, members))
            }
            _ => format!("book {a} \"Volume {b}\""),
        }
    }

    fn fault(&mut self, nodes: usize) -> String {
        let (a, b) = self.pair(nodes);
        let arrow = self.pick(&["->", "<->"]);
        match self.below(12) {
            0 => format!("kill {a}"),
            1 => format!("freeze {a}"),
            2 => format!("isolate {a}"),
            3 => format!("isolate {a}\nheal"),
            4 => format!(
                "partition 8001..{} | {}..{}",
                a.min(b),
                a.min(b) + 1,
                8000 + nodes
            ),
            5 | 6 => format!("cut {a} {arrow} {b}"),
            7 => format!("hold {a} {arrow} {b}"),
            8 => format!("loss 100% {} {a}", self.pick(&["from", "to"])),
            9 => "loss 30%".to_owned(),
            10 => format!("remove {a}"),
            _ => format!("unlink {a} {b}"),
        }
    }
}
