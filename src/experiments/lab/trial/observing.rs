//! Quantities that are observed after each round of a trial.

use std::collections::BTreeSet;

use super::{LabRun, ROUND, WATCHED, kill_percent};
use crate::base::sort;
use crate::base::stats::Estimate;
use crate::command::{Command, NodeRef, Target};
use crate::experiments::lab::Observation;
use crate::message::{Kind, Liveness, NodeId, Opinion, Packet};
use crate::node::{Input, NodeEnv, Output};
use crate::protocol::Belief;
use crate::simulation::Status;

impl LabRun {
    /// Returns the belief of one node about another.
    fn belief(&self, of: NodeId, about: NodeId) -> Option<&Belief> {
        let member = self.run.members().get(of)?;
        member.node.membership().members()?.get(about)
    }

    /// Observes the run after a round; returns whether the observation is complete.
    pub(super) fn observe(&mut self, observed: Observation) -> bool {
        /// The rounds after which shares and states are read, and after which the silent node is killed.
        const ROUNDS: u64 = 50;
        let [first, second] = WATCHED;
        match observed {
            Observation::Timer => true,
            // Nobody can have probed before the first round, and the result of a probe is known in the next.
            Observation::Detection => {
                self.seen[0] = self.rounds as f64 - 1.0;
                let mut ids = self.run.members().ids().iter();
                ids.any(|id| self.believes(*id, first, Liveness::Dead))
            }
            Observation::Reconnection => {
                self.seen[0] = self.rounds as f64;
                self.believes(first, second, Liveness::Alive)
                    || self.believes(second, first, Liveness::Alive)
            }
            Observation::FailedProbes => {
                let members = self.run.members().values();
                let members = members.filter_map(|member| member.node.membership().members());
                let (asked, in_vain) = members.fold((0, 0), |(asked, in_vain), counts| {
                    (asked + counts.asked, in_vain + counts.in_vain)
                });
                self.seen[0] = f64::from(in_vain) / f64::from(asked.max(1));
                self.rounds == ROUNDS
            }
            Observation::Silence => {
                let since = self.belief(second, first).map(|belief| belief.since);
                if self.rounds == ROUNDS {
                    self.last = since.unwrap_or(self.last);
                    let silence = Command::Kill(Target::Node(NodeRef::Port(8001)));
                    let done = self.run.apply(&silence);
                    done.expect("BUG: the first node is missing");
                }
                let silence = since.unwrap_or(self.last).since(self.last).as_micros() as f64;
                let means = silence / ROUND.as_micros() as f64;
                // Heartbeats are regular here, so the deviation is the smallest allowed: a tenth of a round.
                self.seen[0] = if self.settings.get("law") == "normal" {
                    (means - 1.0) * 10.0
                } else {
                    means
                };
                self.believes(second, first, Liveness::Dead)
            }
            Observation::Gaps => {
                self.seen[0] += self.gaps() as f64;
                self.rounds == ROUNDS
            }
            Observation::Tree => self.tree(),
            Observation::Failure => self.failure(),
            Observation::Views => {
                if self.rounds == ROUNDS {
                    self.seen = [self.in_degree_deviation(), self.clustering()];
                }
                self.rounds == ROUNDS
            }
            Observation::Mesh => {
                let degrees = self.run.members().values().map(|member| {
                    let node = &member.node;
                    let role = |peer: &&NodeId| node.dissemination().role(**peer) == Some("mesh");
                    node.peers().iter().filter(role).count() as f64
                });
                // Meshes are empty at first, and take a few more rounds to fill.
                if self.rounds == 10 {
                    self.seen = [f64::MAX, 0.0];
                }
                if self.rounds >= 10 {
                    let [least, most] = self.seen;
                    self.seen = degrees.fold([least, most], |[least, most], degree| {
                        [least.min(degree), most.max(degree)]
                    });
                }
                self.rounds == ROUNDS
            }
            Observation::States => {
                let members = self.run.members().values();
                let states = members.filter_map(|member| {
                    let records = member.node.dissemination().records()?;
                    let events = records
                        .iter()
                        .map(|record| (record.origin, record.version, record.book));
                    Some(events.collect::<Vec<_>>())
                });
                let different = sort::set_of(states);
                self.seen[0] = different.len() as f64;
                self.rounds == ROUNDS
            }
        }
    }

    /// Returns the number of updates that nodes lack although they have a later one from the same origin.
    fn gaps(&self) -> usize {
        let members = self.run.members();
        let records = |id: NodeId| members.get(id)?.node.dissemination().records();
        let of = |id: &NodeId| {
            let held = records(*id)?;
            let lacking = held.digest().map(|(origin, latest)| {
                let all = records(origin).map_or(&[][..], |records| records.of(origin));
                let said = all.iter().filter(|said| said.version <= latest);
                said.filter(|said| held.get(origin, said.version).is_none())
                    .count()
            });
            Some(lacking.sum::<usize>())
        };
        members.ids().iter().filter_map(of).sum()
    }

    /// Lets the first node broadcast one piece of news after another; returns whether the last has spread.
    fn tree(&mut self) -> bool {
        if self.has_news() || self.run.network().in_flight() > 0 {
            return false;
        }
        let done = self.broadcasts;
        if done < self.settings.number("flood") {
            self.broadcasts += 1;
            self.news_sent_before = self.news_sent();
            self.pick(8001, ["Dune", "Emma"][done as usize % 2]);
            return false;
        }
        let heard = self.heard().len();
        let news_sent = (self.news_sent() - self.news_sent_before) as f64;
        let (origin, _) = self.rumor();
        let members = self.run.members().values();
        let hops = members.filter_map(|member| Some(member.node.books().get(origin)?.hops));
        let farthest = hops.max().unwrap_or(0);
        self.seen = [news_sent / (heard as f64 - 1.0) - 1.0, farthest.into()];
        true
    }

    /// Kills many nodes at once, measures the largest component ten rounds later, and then the reach of new news.
    fn failure(&mut self) -> bool {
        /// The rounds of the failure, of the first measurement and of the second.
        const ROUNDS: [u64; 3] = [20, 30, 50];
        let up = self.run.ids_where(|member| member.status == Status::Up);
        if self.rounds == ROUNDS[0] {
            kill_percent(&mut self.run, self.settings.number("fail"));
        } else if self.rounds == ROUNDS[1] {
            self.seen[0] = self.run.greatest_part() as f64 / up.len() as f64;
            self.pick(up[0].port().unwrap_or_default(), "Emma");
            self.first = up[0];
        } else if self.rounds == ROUNDS[2] {
            let heard = self.run.coverage().holders(self.first);
            self.seen[1] = f64::from(heard) / up.len() as f64;
            return true;
        }
        false
    }

    /// Returns the standard deviation of the in-degree.
    fn in_degree_deviation(&self) -> f64 {
        let members = self.run.members();
        let mut known = vec![0.0; members.len()];
        let peers = members.values().flat_map(|member| member.node.peers());
        for place in peers.filter_map(|peer| members.place(*peer)) {
            known[place] += 1.0;
        }
        let mut estimate = Estimate::default();
        known.into_iter().for_each(|degree| estimate.add(degree));
        estimate.deviation()
    }

    /// Returns the mean clustering coefficient; links count in both directions.
    fn clustering(&self) -> f64 {
        let members = self.run.members();
        let mut linked = vec![BTreeSet::new(); members.len()];
        for (index, member) in members.values().enumerate() {
            let peers = member.node.peers().iter();
            for other in peers.filter_map(|peer| members.place(*peer)) {
                linked[index].insert(other);
                linked[other].insert(index);
            }
        }
        let share = |all: &BTreeSet<usize>| {
            let pairs = all.len() * all.len().saturating_sub(1);
            let closed = all.iter().map(|one| linked[*one].intersection(all).count());
            closed.sum::<usize>() as f64 / pairs.max(1) as f64
        };
        linked.iter().map(share).sum::<f64>() / self.nodes
    }

    fn believes(&self, of: NodeId, about: NodeId, is: Liveness) -> bool {
        let belief = self.belief(of, about);
        belief.is_some_and(|belief| belief.said.is == is)
    }

    /// Sends a copy of a node the suspicions of several others, and returns its timeout relative to the timeout with all expected
    /// confirmations.
    pub(super) fn timer(&self) -> f64 {
        let wait = |confirmations: u64| {
            let run = &self.run;
            let mut out = Vec::new();
            let around = NodeEnv {
                seed: run.seed(),
                rules: run.settings(),
                choice: run.choice(),
                directory: run.directory(),
                everybody: None,
                custom: None,
            };
            let [observer, suspect] = WATCHED;
            let member = run.members().get(observer);
            let mut node = (*member.expect("BUG: the first node is missing").node).clone();
            let protocol = node.membership_timer(0, suspect).protocol;
            let kind = Kind { protocol, index: 1 };
            let accusers = run.members().ids().iter().skip(2);
            for (copy, &by) in (1..).zip(accusers.take(confirmations as usize + 1)) {
                let said = Opinion {
                    about: suspect,
                    is: Liveness::Suspect,
                    number: 0,
                    by,
                };
                let input = Input::Receive {
                    from: Some(by),
                    copy,
                    hops: 1,
                    packet: &Packet::Opinions(kind, 0, [said].into()),
                };
                node.handle(run.now(), input, around, &mut out);
            }
            let waits = out.iter().rev().find_map(|output| match output {
                Output::Wake { after, .. } => Some(after.as_micros() as f64),
                _ => None,
            });
            waits.unwrap_or(0.0)
        };
        wait(self.settings.number("confirmations")) / wait(self.settings.number("k"))
    }

    fn pick(&mut self, port: u16, title: &str) {
        let pick = Command::Book {
            target: Target::Node(NodeRef::Port(port)),
            title: title.to_owned(),
        };
        let done = self.run.apply(&pick);
        done.expect("BUG: the node that picks a book is not up");
    }
}
