//! A visitor who plays at random in the playground, under one protocol.

use super::browser::Tab;
use super::fits::choose;
use super::{UNDO, open};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::page::action::Action;
use crate::page::action::tests::pressed;
use crate::page::faults::action::FaultAction;
use crate::page::room::action::RoomAction;
use crate::page::rules::switches::Rule;
use crate::page::time::action::TimeAction;
use crate::protocol::guide::Entry;
use crate::simulation::Status;

/// The rooms in which a visit begins: the home page's, and two larger ones with a quicker pace.
const ROOMS: [&str; 3] = [
    "?explore",
    "?explore#set gossip 1s; latency uniform 50ms..150ms; set topology ring; new 7",
    "?explore#set gossip 1s; latency 100ms; new 14",
];

/// Commands that people type, or give through a menu. `A` and `B` stand for two nodes.
const LINES: [&str; 20] = [
    "loss 30%",
    "loss 0%",
    "loss 100% A -> B",
    "latency uniform 100ms..400ms",
    "cut A <-> B",
    "hold A -> B",
    "isolate A",
    "link A B",
    "unlink A B",
    "remove A",
    "kill A; restart A amnesia",
    "delete A",
    "set ttl 2",
    "slow A 2s",
    "lie A version",
    "new tod",
    "gossip A",
    "every 3s for 2s kill A",
    "calm",
    "send A {\"uuid\":\"x\",\"address\":\"127.0.0.1\",\"port\":B,\"version\":9,\"ttl\":4,\"payload\":\"Kim\"}",
];

/// One thing that the visitor does.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Move {
    /// A click or a typed line that gives commands.
    Change(Action),
    /// A press of the caption's button.
    Accept,
    /// Watching for so many rounds, and then pausing.
    Watch(u64),
    Undo,
}

pub(super) struct Player {
    pub tab: Tab,
    /// The moves so far, in words, for the report of a failure.
    pub moves: Vec<String>,
    dice: Stream,
}

impl Player {
    /// Opens a room, and switches it to a protocol.
    pub(super) fn new(protocol: Entry, seed: u64) -> Self {
        let address = ROOMS[seed as usize % ROOMS.len()];
        let mut tab = open(address);
        let config = protocol.applied_to(*tab.model.session.run().choice());
        let line = format!("run 2 rounds; protocol {config}");
        tab.give(&line);
        let salt = u64::from(protocol.number) * 2 + protocol.layer as u64;
        Self {
            tab,
            moves: vec![address.to_owned(), line],
            dice: Stream::new(Seed(seed), Purpose::Name, salt),
        }
    }

    /// Opens a room, and fits it to a protocol, as the dialog does.
    pub(super) fn fitted(protocol: Entry, seed: u64) -> Self {
        let mut player = Self::new(protocol, seed);
        choose(&mut player.tab, protocol);
        player.moves.push(format!("use {}", protocol.about.name));
        player
    }

    /// Picks the next move. The room may refuse it.
    pub(super) fn choose(&self) -> Move {
        let dice = self.dice.inner(self.moves.len() as u64);
        let draw = |nth, below: usize| dice.draw(nth).below(below.max(1) as u32) as usize;
        let run = self.tab.model.session.run();
        let pick = |nth, status| {
            let ids = run.ids_where(|member| member.status == status);
            ids.get(draw(nth, ids.len())).copied()
        };
        let command = |line: String| Move::Change(pressed(&line));
        let (Some(a), Some(b)) = (pick(1, Status::Up), pick(2, Status::Up)) else {
            return Move::Accept;
        };
        let port = |id: crate::message::NodeId| id.port().expect("a node of the room").to_string();

        match draw(0, 30) {
            0..3 => Move::Change(Action::Room(RoomAction::NewFavourite(a))),
            3 => command("new 1".to_owned()),
            4..6 => command(format!("kill {}", port(a))),
            6..8 => command(format!("freeze {}", port(a))),
            8..10 if run.network().links.is_whole() => {
                Move::Change(Action::Faults(FaultAction::Split))
            }
            8..10 => command("heal".to_owned()),
            10 if let Some(dead) = pick(3, Status::Dead) => {
                command(format!("restart {}", port(dead)))
            }
            11 if let Some(frozen) = pick(3, Status::Frozen) => {
                command(format!("thaw {}", port(frozen)))
            }
            12 if run.choice().about().floods => {
                let rule = Rule::NUMBERED[draw(3, Rule::NUMBERED.len())];
                command(rule.command(run, !rule.is_on(run)).to_string())
            }
            10..16 => command(
                LINES[draw(3, LINES.len())]
                    .replace('A', &port(a))
                    .replace('B', &port(b)),
            ),
            16..20 => Move::Accept,
            20 => Move::Undo,
            _ => Move::Watch([1, 2, 5, 12][draw(3, 4)]),
        }
    }

    pub(super) fn make(&mut self, chosen: &Move) {
        self.moves.push(format!("{chosen:?}"));
        let tab = &mut self.tab;
        match chosen {
            Move::Change(action) => tab.act(action.clone()),
            Move::Accept => {
                if let Some(button) = tab.model.caption().button {
                    tab.act(button.action);
                }
            }
            Move::Watch(rounds) => drop(tab.try_to_give(&format!("run {rounds} rounds"))),
            Move::Undo => tab.act(UNDO),
        }
        tab.act(Action::Time(TimeAction::Pause));
    }
}
