//! The commands that give a node an input: a book, a round, a message, a peer, another time.

use std::rc::Rc;

use super::pending::{Checked, Refusal, Steps, effect};
use super::{Cause, Simulation, Status};
use crate::base::time::Span;
use crate::command::{NodeRef, Target};
use crate::message::{BookId, NodeId, WireMessage};
use crate::node::{Input, PEERS_MAX};

impl Simulation {
    /// Returns the targets, which must be up; for others the error says what to do first.
    fn find_up(&self, target: &Target) -> Result<Vec<NodeId>, Refusal> {
        let nobody = "no node is up and running; thaw or restart all first";
        self.find_all(target, &[Status::Up], nobody, |name, status| match status {
            Status::Dead => format!("{name} is dead; restart {name} first"),
            Status::Frozen | Status::Up => format!("{name} is frozen; thaw {name} first"),
        })
    }

    pub(super) fn choose_book(&self, target: &Target, title: Option<&str>) -> Checked {
        let ids = self.find_up(target)?;
        title.map_or(Ok(()), |title| self.directory.check_book(title))?;
        let title = title.map(str::to_owned);
        effect(move |run| {
            let book = match title {
                Some(title) => Rc::make_mut(&mut run.directory).add_book(&title),
                None => BookId::GONE,
            };
            run.update_many(ids.len(), |run| {
                for id in ids {
                    run.input(id, Input::Pick(book), Cause::Other);
                }
            });
        })
    }

    pub(super) fn give_round(&self, target: &Target) -> Checked {
        let ids = self.find_up(target)?;
        effect(move |run| {
            run.settings.note_round_by_hand();
            for id in ids {
                run.input(id, Input::Round, Cause::Other);
            }
        })
    }

    pub(super) fn put_clock_ahead(&self, target: &Target, ahead: Span) -> Checked {
        let ids = self.find_up(target)?;
        effect(move |run| {
            for id in ids {
                run.input(id, Input::ClockAhead(ahead), Cause::Other);
            }
        })
    }

    pub(super) fn send_by_hand(&self, target: &Target, message: &WireMessage) -> Checked {
        let nobody = "every node is dead; restart all first";
        let ids = self.find_all(target, &[Status::Up, Status::Frozen], nobody, |name, _| {
            format!("{name} is dead; restart {name} first")
        })?;
        self.directory.check_message(message)?;
        let wire = message.clone();
        Ok(Box::new(move |run| {
            let message = Rc::make_mut(&mut run.directory).add_message(&wire);
            run.note_manual_forgery(&message);
            Steps::Inject { to: ids, message }
        }))
    }

    pub(super) fn join(&self, node: &NodeRef, introducer: &NodeRef) -> Checked {
        let ids = self.find_up(&Target::Node(node.clone()))?;
        let introducer = self.find(introducer)?;
        if ids.contains(&introducer) {
            return Err(format!(
                "{} cannot join through itself",
                self.name(introducer)
            ));
        }
        effect(move |run| {
            for id in ids {
                run.input(id, Input::Join(introducer), Cause::Other);
            }
        })
    }

    /// Returns a node and others, none of which is dead.
    fn find_peers(&self, a: &NodeRef, b: &NodeRef) -> Result<(NodeId, Vec<NodeId>), Refusal> {
        let a = self.find(a)?;
        let mut others = self.find_some(b)?;
        others.retain(|b| *b != a);
        if others.is_empty() {
            return Err(format!("{} cannot be its own peer", self.name(a)));
        }
        for &id in [a].iter().chain(&others) {
            if self.member(id).status == Status::Dead {
                let name = self.name(id);
                return Err(format!("{name} is dead; restart {name} first"));
            }
        }
        Ok((a, others))
    }

    fn knows(&self, a: NodeId, b: NodeId) -> bool {
        self.member(a).node.peers().binary_search(&b).is_ok()
    }

    pub(super) fn link(&self, a: &NodeRef, b: &NodeRef) -> Checked {
        let (a, mut others) = self.find_peers(a, b)?;
        let names = format!("{} and {}", self.name(a), self.name(others[0]));
        others.retain(|&b| !self.knows(a, b) || !self.knows(b, a));
        if others.is_empty() {
            return Err(format!("{names} are peers already"));
        }
        let new = others.iter().filter(|b| !self.knows(a, **b)).count();
        let more = others.iter().map(|&b| (b, usize::from(!self.knows(b, a))));
        for (id, more) in [(a, new)].into_iter().chain(more) {
            if more > 0 && self.member(id).node.peers().len() + more > PEERS_MAX {
                let name = self.name(id);
                return Err(format!(
                    "{name} has {PEERS_MAX} peers, the limit; unlink one first"
                ));
            }
        }
        effect(move |run| {
            for b in others {
                run.input(a, Input::Link(b), Cause::Other);
                run.input(b, Input::Link(a), Cause::Other);
            }
        })
    }

    pub(super) fn unlink(&self, a: &NodeRef, b: &NodeRef) -> Checked {
        let (a, mut others) = self.find_peers(a, b)?;
        let names = format!("{} and {}", self.name(a), self.name(others[0]));
        others.retain(|&b| self.knows(a, b) || self.knows(b, a));
        if others.is_empty() {
            return Err(format!("{names} are not peers"));
        }
        effect(move |run| {
            for b in others {
                run.input(a, Input::Unlink(b), Cause::Other);
                run.input(b, Input::Unlink(a), Cause::Other);
            }
        })
    }
}
