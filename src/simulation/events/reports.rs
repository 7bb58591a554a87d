//! The reports of nodes: they are counted, checked and logged.

use std::rc::Rc;

use crate::message::{Liveness, Message, NodeId, Packet};
use crate::network::Flight;
use crate::node::{Forwarding, Report, Verdict};
use crate::protocol::{Answer, Layer, Mark, Reason};
use crate::simulation::fingerprint::fingerprint_heard;
use crate::simulation::journal::note::{Note, Outline};
use crate::simulation::journal::{EventKind, Transit};
use crate::simulation::{Cause, Simulation, Status};

impl Simulation {
    /// Counts, checks and logs a node's report. `is_usefulness_counted` is set once the usefulness of the current message has been
    /// counted, because one message may bring several rumors.
    ///
    /// In WebAssembly it is not inlined, so that the page is smaller.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn report(
        &mut self,
        id: NodeId,
        report: &Report,
        cause: Cause<'_>,
        is_usefulness_counted: &mut bool,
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
                if !*is_usefulness_counted {
                    *is_usefulness_counted = true;
                    self.usefulness.count(*verdict, onward);
                }
                self.check_verdict(id, message.origin, message.version, *verdict);
            }
            (Report::Read, Cause::Arrival(flight)) => {
                // A packet with rumors, none of which the node reported as heard, counts as one stale message.
                if let Some(message) = flight.packet.rumors().first() {
                    let known = message.version;
                    self.usefulness
                        .count(Verdict::Stale { known }, &Forwarding::Kept);
                }
            }
            _ => {
                self.log_report(id, report, cause);
                return;
            }
        }

        // A run that is only measured needs no entry for these two reports, but counts the same work as `log` does.
        if self.mode.is_only_measured() {
            self.work += 1;
        } else {
            self.log_report(id, report, cause);
        }
    }

    /// Turns a node's report into an entry of the journal. Also counts the reports of gossip, mistakes and accusations.
    #[inline(never)]
    fn log_report(&mut self, id: NodeId, report: &Report, cause: Cause<'_>) {
        let event_kind = match *report {
            Report::Read => {
                let flight = arrived_flight(cause);
                EventKind::Read(Transit::of(flight), flight.packet.clone())
            }
            Report::Unread => {
                let flight = arrived_flight(cause);
                EventKind::Unread(Transit::of(flight), flight.packet.clone())
            }
            Report::Stopped(message) => EventKind::Stopped(message),
            Report::Heard {
                ref message,
                verdict,
                ref onward,
                learned,
            } => {
                let flight = arrived_flight(cause);
                if self.journal.is_brief() {
                    // A brief journal would drop the entry, so it is not built. The work and the fingerprint still count it.
                    self.work += 1;
                    let now = self.now();
                    fingerprint_heard(
                        &mut self.fingerprint,
                        now,
                        id,
                        flight.number,
                        message,
                        verdict,
                        onward,
                    );
                    return;
                }
                if flight.from.is_some() && matches!(verdict, Verdict::New { .. }) {
                    self.book_costs.note_news(message);
                }
                EventKind::Heard {
                    transit: transit_of_rumor(flight, message),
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
                transit: Transit::of(arrived_flight(cause)),
                peers,
                books,
            },
            Report::Introduced { by: _, ref learned } => EventKind::Introduced {
                transit: Transit::of(arrived_flight(cause)),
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

        let needs_note = !self.journal.is_brief() && event_kind.arrival().is_some();
        let is_no_news = matches!(event_kind, EventKind::Read(..));
        self.log(id, event_kind);
        if needs_note {
            self.annotate_arrival(arrived_flight(cause), is_no_news);
        }
    }

    /// Adds a note for the cards' logs to the arrival that was just logged: the receiver's new guess after a `Mass` packet, its
    /// objection, a merge that `is_no_news` to its table, or else an outline of the packet.
    fn annotate_arrival(&mut self, flight: &Flight, is_no_news: bool) {
        let note = match flight.packet {
            Packet::Mass(..) => self
                .answer(flight.to)
                .and_then(|answer| Some(Note::Guess(answer.number()? as f32))),
            Packet::Rumors(..) if is_no_news && let Some(merge) = self.merge(flight.to) => {
                Some(merge)
            }
            ref packet => self
                .objection(flight)
                .or(Some(Note::Packet(Outline::of(packet)))),
        };
        self.journal.annotate(note);
    }

    /// Returns a note if the packet that a node has just read changed its replica.
    fn merge(&self, id: NodeId) -> Option<Note> {
        let has_merged = self.members.get(id)?.node.dissemination().has_merged();
        has_merged.then(|| match self.answer(id) {
            Some(Answer::Books(books)) => Note::Merged(u32::try_from(books.len()).ok()),
            _ => Note::Merged(None),
        })
    }

    /// Returns a note if a packet is the first to have raised its receiver's incarnation to what it is now.
    fn objection(&mut self, flight: &Flight) -> Option<Note> {
        let mut opinions = flight.packet.opinions().iter();
        let accusation =
            opinions.find(|said| said.about == flight.to && said.is != Liveness::Alive)?;
        let incarnation = accusation.number.checked_add(1)?;
        if self.mark(flight.to, Layer::Membership, flight.to)
            != Some(Mark::Incarnation(incarnation))
        {
            return None;
        }

        let is_first = self.noted_objections.insert(flight.to, incarnation) != Some(incarnation);
        is_first.then_some(Note::Objection(incarnation))
    }

    /// Counts a suspicion or a verdict of death that a node has reached itself, and whether it is right. A frozen node counts as dead,
    /// because it is as silent.
    fn count_accusation(&mut self, id: NodeId, about: NodeId, is: Liveness, because: Reason) {
        let is_own_evidence = because == Reason::Silence;
        if is == Liveness::Alive || !is_own_evidence {
            return;
        }

        let is_wrong = self
            .members
            .get(about)
            .is_some_and(|accused| accused.status == Status::Up);
        if is == Liveness::Dead && !is_wrong {
            self.found_dead += 1;
        }
        if let Some(accuser) = self.members.get_mut(id) {
            let (rightly, wrongly) = &mut accuser.accused;
            if is_wrong {
                *wrongly += 1;
            } else {
                *rightly += 1;
            }
        }
    }
}

/// Returns the message whose arrival a report is about. Panics if the node acted for another reason.
#[inline(always)]
fn arrived_flight(cause: Cause<'_>) -> &Flight {
    match cause {
        Cause::Arrival(flight) => flight,
        Cause::Other => panic!("BUG: a node answers a message that did not arrive"),
    }
}

/// Returns the journey of one rumor in a message that has arrived.
#[inline(always)]
fn transit_of_rumor(flight: &Flight, rumor: &Message) -> Transit {
    let mut transit = Transit::of(flight);
    if let Packet::Rumors(..) = flight.packet {
        // Each rumor in the packet has its own number of hops.
        transit.hops = rumor.crossed();
    }
    transit
}
