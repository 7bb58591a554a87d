//! The fields of a message, and what each meant to its receiver.

use std::cmp::Ordering;

use serde_json::Value;

use super::arrival::{Arrival, VALUE_CHARS_MAX, units};
use super::{Field, name};
use crate::base::text::{printable, quoted};
use crate::base::time::tenths;
use crate::message::{CustomPacket, HOME, Message, NodeId, Opinion, Packet};
use crate::protocol::guide::{VERSION, running};
use crate::protocol::script::values::brief;
use crate::protocol::settings::DEDUP;
use crate::protocol::{Forwarding, Layer, Membership, Verdict, kind, subject};
use crate::simulation::Simulation;
use crate::simulation::journal::Transit;

/// The meaning of a field that the receiver has not read.
const SKIPPED: &str = "not looked at";

/// Returns the fields of a packet. They have meanings once it has arrived.
pub(super) fn of(
    run: &Simulation,
    transit: Transit,
    packet: &Packet,
    arrival: Option<&Arrival<'_>>,
) -> Vec<Field> {
    let reader = Reader {
        run,
        transit,
        packet,
        arrival,
    };
    let brief = kind(packet.kind()).brief.replace("{}", "");
    let brief = brief.trim_matches([' ', ':', ',']);

    let mut fields = Vec::new();
    if !brief.is_empty() && !matches!(packet, Packet::Custom(..)) {
        fields.push(field("kind", brief, ""));
    }

    match packet {
        Packet::Rumor(_, rumor) => fields.extend(reader.rumor(rumor)),
        Packet::Rumors(_, rumors) => fields.extend(rumors.iter().map(|rumor| reader.book(rumor))),
        Packet::Versions(_, digest) => fields.extend(
            digest
                .iter()
                .map(|&(origin, number)| reader.version(origin, number)),
        ),
        Packet::Peers(_, peers) => fields.extend(peers.iter().map(|peer| reader.peer(*peer, ""))),
        Packet::Opinions(_, number, opinions) => fields.extend(reader.opinions(*number, opinions)),
        Packet::Mass(.., mass) => fields.extend([
            field("sum", units(mass.sum), ""),
            field("weight", units(mass.weight), ""),
        ]),
        Packet::Request(_, line) => fields.push(field("request", *line, "")),
        Packet::Custom(_, custom) => {
            fields.extend(data(custom));
            fields.extend(custom.rumors.iter().map(|rumor| reader.book(rumor)));
        }
    }
    fields
}

fn field(name: impl Into<String>, value: impl Into<String>, meaning: impl Into<String>) -> Field {
    Field {
        name: name.into(),
        value: value.into(),
        meaning: meaning.into(),
    }
}

/// Returns the fields of a script's message. Other data is only named.
fn data(custom: &CustomPacket) -> Vec<Field> {
    match serde_json::from_slice(&custom.data) {
        Ok(Value::Object(map)) => {
            let entry = |(key, value): (&String, &Value)| {
                field(printable(key), brief(value, VALUE_CHARS_MAX), "")
            };
            map.iter().map(entry).collect()
        }
        Ok(value) => vec![field("value", brief(&value, VALUE_CHARS_MAX), "")],
        Err(_) => vec![field("kind", custom.label(), "")],
    }
}

struct Reader<'a> {
    run: &'a Simulation,
    transit: Transit,
    packet: &'a Packet,
    arrival: Option<&'a Arrival<'a>>,
}

impl Reader<'_> {
    fn label(&self, node: NodeId) -> String {
        self.run.directory().label(node).to_string()
    }

    /// Returns what a field meant to the receiver; nothing before the message has arrived.
    fn meaning(&self, meaning: impl FnOnce(&Arrival<'_>) -> Option<String>) -> String {
        self.arrival.and_then(meaning).unwrap_or_default()
    }

    /// Returns the six fields of the exercise. A protocol without a TTL has five.
    fn rumor(&self, rumor: &Message) -> Vec<Field> {
        let wire = self.run.directory().write_out(rumor);
        let origin = name(self.run, rumor.origin);
        let machine = if wire.address == HOME {
            "in this room"
        } else {
            "outside this room"
        };
        let whose = if rumor.origin == self.transit.to {
            format!("{origin}'s own news")
        } else if self.run.directory().name(rumor.origin).is_some() {
            format!("news about {origin}")
        } else {
            "news about a stranger".to_owned()
        };

        let mut fields = vec![
            field(
                "uuid",
                printable(&wire.uuid),
                self.meaning(|arrival| self.uuid(arrival, rumor)),
            ),
            field("address", printable(&wire.address), machine),
            field("port", wire.port.to_string(), whose),
            field(
                "version",
                wire.version.to_string(),
                self.meaning(|arrival| version(arrival, rumor)),
            ),
        ];
        if self.run.choice().about().floods
            || self.run.script().is_some()
            || self.transit.from.is_none()
        {
            fields.push(field(
                "ttl",
                wire.ttl.to_string(),
                self.meaning(|arrival| ttl(arrival, rumor)),
            ));
        }
        fields.push(field(
            "payload",
            quoted(&wire.payload),
            self.meaning(|arrival| payload(arrival, rumor)),
        ));
        fields
    }

    fn uuid(&self, arrival: &Arrival<'_>, rumor: &Message) -> Option<String> {
        let [knew_it, knows_it] = arrival.nodes.map(|node| node.seen().has(rumor.uuid));
        let first_copy = arrival.first_copy(rumor).map(|(at, sender)| {
            let sender = sender.map_or("you".to_owned(), |sender| name(self.run, sender));
            format!("at {}, from {sender}", tenths(at))
        });
        let is_duplicate = matches!(arrival.verdict(rumor.origin), Some((Verdict::Duplicate, _)));

        Some(match first_copy {
            Some(first) if is_duplicate => format!("seen before: {first}"),
            None if is_duplicate => "seen before".to_owned(),
            _ if knew_it && arrival.after.is_switched_off(DEDUP) => {
                "seen before, but that rule is off".to_owned()
            }
            Some(first) if !knew_it && !knows_it => {
                format!("came {first}, but this protocol does not go by uuids")
            }
            None if !knew_it && !knows_it => return None,
            Some(first) => format!("came {first}, but was forgotten"),
            None => "not seen before".to_owned(),
        })
    }

    /// Returns one of several rumors as a field.
    fn book(&self, rumor: &Message) -> Field {
        let book = format!(
            "{} v{}",
            self.run.directory().title(rumor.book),
            rumor.version
        );
        let meaning = self.meaning(|arrival| Some(compared(arrival, rumor.origin, rumor.version)));
        field(self.label(rumor.origin), book, meaning)
    }

    /// Returns what the number beside each node in the packet is.
    fn unit(&self) -> &'static str {
        let kind = self.packet.kind();
        let layer = if kind.protocol < Membership::FIRST {
            Layer::Dissemination
        } else {
            Layer::Membership
        };
        let sender = running(self.run.choice(), layer).filter(|entry| {
            let first = if layer == Layer::Membership {
                Membership::FIRST
            } else {
                0
            };
            entry.number == kind.protocol - first
        });
        sender.map_or("number", |entry| (entry.guide.unit)(kind))
    }

    fn version(&self, origin: NodeId, number: u64) -> Field {
        let unit = self.unit();
        let meaning =
            self.meaning(|arrival| (unit == VERSION).then(|| compared(arrival, origin, number)));
        field(self.label(origin), format!("{unit} {number}"), meaning)
    }

    fn peer(&self, peer: NodeId, detail: &str) -> Field {
        let meaning =
            self.meaning(
                |arrival| match arrival.nodes.map(|node| node.peers().contains(&peer)) {
                    [true, _] => Some("a peer already".to_owned()),
                    [false, true] => Some("a new peer".to_owned()),
                    [false, false] => None,
                },
            );
        let port = self.run.directory().address(peer).1;
        field(self.label(peer), format!("port {port}{detail}"), meaning)
    }

    fn opinions(&self, number: u32, opinions: &[Opinion]) -> Vec<Field> {
        let mut fields = Vec::new();
        if number > 0 {
            fields.push(field("number", number.to_string(), ""));
        }

        // The first opinion only names the subject.
        let subject = subject(self.packet);
        fields.extend(subject.map(|node| field("about", self.label(node), "")));
        let opinions = opinions.iter().skip(usize::from(subject.is_some()));
        fields.extend(opinions.map(|opinion| self.opinion(opinion)));
        fields
    }

    fn opinion(&self, opinion: &Opinion) -> Field {
        let unit = self.unit();
        let about = opinion.about;
        let detail = if unit.is_empty() {
            String::new()
        } else {
            format!(", {unit} {}", opinion.number)
        };
        if !self.run.choice().about_membership().keeps_watch {
            return self.peer(about, &detail);
        }

        let meaning = self.meaning(|arrival| {
            let [before, after] = arrival.nodes.map(|node| {
                let said = node.membership().members()?.get(about)?.said;
                Some((said.is, said.number))
            });
            let meaning = if about == self.transit.to {
                "about the receiver itself"
            } else if before == Some((opinion.is, opinion.number)) {
                "known already"
            } else if before == after {
                "changed nothing"
            } else {
                "new"
            };
            Some(meaning.to_owned())
        });
        field(
            self.label(about),
            format!("{}{detail}", opinion.is.word()),
            meaning,
        )
    }
}

/// Compares a version with the one that the receiver had.
fn compared(arrival: &Arrival<'_>, origin: NodeId, version: u64) -> String {
    let Some(known) = arrival.nodes[0].known_version(origin) else {
        return "no row for it yet".to_owned();
    };

    match version.cmp(&known) {
        Ordering::Greater => format!("newer than {known}"),
        Ordering::Equal => "the same as in the row".to_owned(),
        Ordering::Less => format!("older than {known}"),
    }
}

fn is_skipped(arrival: &Arrival<'_>, rumor: &Message) -> bool {
    !arrival.is_by_script()
        && matches!(arrival.verdict(rumor.origin), Some((Verdict::Duplicate, _)))
}

fn version(arrival: &Arrival<'_>, rumor: &Message) -> Option<String> {
    if is_skipped(arrival, rumor) {
        return Some(SKIPPED.to_owned());
    }
    arrival
        .verdict(rumor.origin)
        .map(|_| compared(arrival, rumor.origin, rumor.version))
}

fn ttl(arrival: &Arrival<'_>, rumor: &Message) -> Option<String> {
    if is_skipped(arrival, rumor) {
        return Some(SKIPPED.to_owned());
    }
    if !arrival.is_by_script() && !arrival.after.choice().about().floods {
        return Some("this protocol has none".to_owned());
    }

    Some(match arrival.verdict(rumor.origin)?.1 {
        Forwarding::Forwarded(_) => format!("{} when passed on", arrival.passed_on()?.ttl),
        Forwarding::Expired => "used up".to_owned(),
        Forwarding::NobodyElse => "nobody else to tell".to_owned(),
        Forwarding::Kept => "not passed on".to_owned(),
    })
}

fn payload(arrival: &Arrival<'_>, rumor: &Message) -> Option<String> {
    let (verdict, _) = arrival.verdict(rumor.origin)?;
    let has_it = arrival.nodes[1]
        .row(rumor.origin)
        .is_some_and(|row| row.book == rumor.book);
    let is_stored = has_it && matches!(verdict, Verdict::New { .. });
    Some(if is_stored { "stored" } else { "not stored" }.to_owned())
}
