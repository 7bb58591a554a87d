//! The reports of nodes: they are counted, checked and logged.

use std::rc::Rc;

use crate::journal::note::{Note, Outline};
use crate::journal::{EventKind, Transit};
use crate::message::{Liveness, NodeId, Packet};
use crate::network::Flight;
use crate::node::{Forwarding, Report, Verdict};
use crate::protocol::Reason;
use crate::simulation::fingerprint::fingerprint_heard;
use crate::simulation::{Cause, Simulation, Status};

impl Simulation {
    /// Counts, checks and logs a node's report. `is_counted` tells whether the usefulness of the current message has been counted; one
    /// message may bring several rumors.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn report(
        &mut self,
        id: NodeId,
        report: &Report,
        cause: Cause<'_>,
        is_counted: &mut bool,
    ) {
        match (report, cause) {
            (
                Report::Heard {
                    message,
                    verdict,
                    onward,
                    ..
                },
                _,
            ) => {
                if !std::mem::replace(is_counted, true) {
                    self.usefulness.count(*verdict, onward);
                }
                self.check_verdict(id, message.origin, message.version, *verdict);
            }
            (Report::Read, Cause::Arrival(flight)) => {
                if let Some(message) = flight.packet.rumors().first() {
                    let known = message.version;
                    self.usefulness
                        .count(Verdict::Stale { known }, &Forwarding::Kept);
                }
            }
            _ => return self.log_report(id, report, cause),
        }
        if self.mode.is_only_measured() {
            self.work += 1;
        } else {
            self.log_report(id, report, cause);
        }
    }

    /// Logs a node's report.
    #[inline(never)]
    fn log_report(&mut self, id: NodeId, report: &Report, cause: Cause<'_>) {
        let flight = match cause {
            Cause::Arrival(flight) => Some(flight),
            Cause::Other => None,
        };
        let flight = || flight.expect("BUG: a node answers a message that did not arrive");
        let what = match *report {
            Report::Read => EventKind::Read(Transit::of(flight()), flight().packet.clone()),
            Report::Unread => EventKind::Unread(Transit::of(flight()), flight().packet.clone()),
            Report::Stopped(message) => EventKind::Stopped(message),
            Report::Heard {
                ref message,
                verdict,
                ref onward,
                learned,
            } => {
                let flight = flight();
                if self.journal.is_brief() {
                    self.work += 1;
                    let place = (self.now(), id);
                    return fingerprint_heard(
                        &mut self.fingerprint,
                        place,
                        flight.number,
                        message,
                        verdict,
                        onward,
                    );
                }
                let mut transit = Transit::of(flight);
                if let Packet::Rumors(..) = flight.packet {
                    // Each rumor in the packet has its own number of hops.
                    transit.hops = message.crossed();
                }
                EventKind::Heard {
                    transit,
                    message: *message,
                    verdict,
                    onward: onward.clone(),
                    learned,
                }
            }
            Report::Gossiped { message, ref to } => {
                if !to.is_empty() {
                    self.coverage.told(id, self.network.now());
                }
                EventKind::Gossiped {
                    message,
                    to: Rc::clone(to),
                }
            }
            Report::Answered {
                newcomer: _,
                peers,
                books,
            } => EventKind::Answered {
                transit: Transit::of(flight()),
                peers,
                books,
            },
            Report::Introduced { by: _, ref learned } => EventKind::Introduced {
                transit: Transit::of(flight()),
                learned: Rc::clone(learned),
            },
            Report::Asked { introducer } => EventKind::Asked { introducer },
            Report::Picked { book, version } => EventKind::Picked { book, version },
            Report::Noted { ref text, place } => {
                self.mistakes += u64::from(place.is_some());
                EventKind::Noted {
                    text: Rc::clone(text),
                    place,
                }
            }
            Report::Linked(peer) => EventKind::Linked(peer),
            Report::Unlinked(peer) => EventKind::Unlinked(peer),
            Report::Believes { about, is, because } => {
                self.count_accusation(id, about, is, because);
                EventKind::Believes { about, is, because }
            }
        };
        let is_arrival = !self.journal.is_brief() && what.arrival().is_some();
        self.log(id, what);
        if is_arrival {
            self.annotate_arrival(flight());
        }
    }

    /// Notes what the log of a card needs to know about the arrival that was just logged.
    fn annotate_arrival(&mut self, flight: &Flight) {
        let note = match flight.packet {
            Packet::Mass(..) => self
                .answer(flight.to)
                .and_then(|answer| Some(Note::Guess(answer.number()? as f32))),
            ref packet => Some(Note::Packet(Outline::of(packet))),
        };
        self.journal.annotate(note);
    }

    /// Counts a node's own suspicions, and whether they are right. A frozen node counts as dead, because it is as
    /// silent.
    fn count_accusation(&mut self, id: NodeId, about: NodeId, is: Liveness, because: Reason) {
        let by_itself = because == Reason::Silence;
        if is == Liveness::Alive || !by_itself {
            return;
        }
        let accused = self.members.get(about).map(|member| member.status);
        self.found_dead += u64::from(is == Liveness::Dead && accused != Some(Status::Up));
        if let Some(member) = self.members.get_mut(id) {
            let (rightly, wrongly) = &mut member.accused;
            *if accused == Some(Status::Up) {
                wrongly
            } else {
                rightly
            } += 1;
        }
    }
}
