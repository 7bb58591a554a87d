//! The messages that belong to the spread of a book without carrying it: its announcements, the requests and digests that have led to a
//! delivery, and the answers to a delivery, such as "I knew that".

use std::collections::{BTreeMap, BTreeSet};

use super::{ACTS_MAX, Exchange};
use crate::analysis::news::News;
use crate::message::Packet;
use crate::protocol::{Layer, PacketMark, kind};
use crate::simulation::Simulation;
use crate::simulation::trail::{Act, Sent, Trail};

impl Exchange {
    /// Returns those messages of a replay, and the waits between them; `None` if there are none.
    pub(crate) fn of_causes(replay: &Simulation, news: News) -> Option<Self> {
        let trail = replay.trail()?;
        let sent = trail.acts.iter().flat_map(|act| &act.sent);
        let carriers = BTreeSet::from_iter(
            sent.filter(|sent| news.is_in(&sent.packet))
                .map(|sent| sent.number),
        );
        let has_carrier = |act: &Act| act.arrival.is_some_and(|number| carriers.contains(&number));

        let mut messages = BTreeSet::new();
        let mut waits = BTreeSet::new();
        let since_first_carrier =
            trail.acts.iter().enumerate().skip_while(|(_, act)| {
                !act.sent.iter().any(|sent| carriers.contains(&sent.number))
            });
        for (index, act) in since_first_carrier {
            if has_carrier(act) {
                messages.extend(
                    act.sent
                        .iter()
                        .filter(|sent| is_answer(sent))
                        .map(|sent| sent.number),
                );
            }
            messages.extend(
                act.sent
                    .iter()
                    .filter(|sent| is_announcement(act, sent, news))
                    .map(|sent| sent.number),
            );
            // A node may wait and ask in vain, which belongs to the story too.
            let is_waiting = act.layer == Layer::Dissemination
                && act.awaits.is_some()
                && act.about == Some(news.origin);
            if is_waiting {
                waits.insert(index);
                messages.extend(act.sent.iter().map(|sent| sent.number).chain(act.arrival));
            }
            if act
                .learned
                .iter()
                .any(|message| News::in_message(message) == news)
            {
                messages.extend(
                    causes(trail, act)
                        .take_while(|cause| !has_carrier(cause))
                        .filter_map(|cause| cause.arrival),
                );
            }
        }
        messages.retain(|number| !carriers.contains(number));

        let mut acts = Vec::new();
        let mut places = BTreeMap::new();
        for (index, act) in trail.acts.iter().enumerate() {
            let sent = Vec::from_iter(
                act.sent
                    .iter()
                    .filter(|sent| messages.contains(&sent.number))
                    .cloned(),
            );
            let is_wait = waits.contains(&index) && act.sent.is_empty();
            if (is_wait || !sent.is_empty()) && acts.len() < ACTS_MAX {
                let cause = act.cause.and_then(|cause| places.get(&cause).copied());
                places.insert(index, acts.len());
                acts.push(Act {
                    cause,
                    sent,
                    tables: None,
                    ..act.clone()
                });
            }
        }
        if acts.is_empty() {
            return None;
        }

        let mut exchange = Self {
            title: String::new(),
            protocol: None,
            acts,
            arrows: Vec::new(),
            steps: Vec::new(),
            has_beginning: true,
            has_end: true,
            chosen: None,
            subject: news.origin,
            news: Some(news),
            path: Vec::new(),
            stops: Vec::new(),
        };
        exchange.add_arrows(replay, trail);
        exchange.add_steps(replay);
        // Where an answer brings another book, that is no news of this one.
        for arrow in &mut exchange.arrows {
            arrow.is_news = false;
        }
        Some(exchange)
    }
}

/// Returns the acts of the protocol for news that have led to an act, the latest first.
fn causes<'a>(trail: &'a Trail, act: &Act) -> impl Iterator<Item = &'a Act> {
    let indexes = std::iter::successors(act.cause, |index| trail.acts[*index].cause);
    indexes
        .map(|index| &trail.acts[index])
        .take_while(|cause| cause.layer == Layer::Dissemination)
}

/// Returns whether a message names the book. The digests of a protocol that compares tables do so for ever, and do not count.
fn is_announcement(act: &Act, sent: &Sent, news: News) -> bool {
    let names_book = matches!(&sent.packet, Packet::Versions(_, ids) if ids.contains(&(news.origin, news.version)));
    names_book && act.layer == Layer::Dissemination && act.config.about().chooses_links
}

fn is_answer(sent: &Sent) -> bool {
    let of_packet = sent.packet.kind();
    of_packet.is_of_dissemination()
        && sent.packet.rumors().is_empty()
        && kind(of_packet).mark == PacketMark::Answer
}
