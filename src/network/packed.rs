//! A compact encoding of everything in flight. Hundreds of snapshots of a run are kept, and few are ever resumed.
//!
//! A message in flight is a row of numbers, most of which equal those of another message that its sender sent at the
//! same instant. Each row is therefore encoded as a difference from an earlier one: a mask of the numbers that differ,
//! and their differences.

use uuid::Uuid;

use super::queue::{Queue, QueueEntry};
use super::{DeliveryOutcome, Flight, FlightStage, HeldMessage, Network, Pending, Port};
use crate::base::heap::RC_OVERHEAD;
use crate::base::rng::mix;
use crate::base::time::SimTime;
use crate::message::{BookId, Kind, Message, NodeId, Packet};

/// Everything in flight, taken out of the network.
#[derive(Clone, Debug)]
pub(crate) struct Flights<W> {
    pending: Vec<Option<Pending<W>>>,
    free: Vec<u32>,
    queue: Queue,
}

/// Everything in flight, encoded.
#[derive(Clone, Debug)]
pub(crate) struct Packed<W> {
    /// For each slot, 0 if it holds no rumor; otherwise the distance back to the reference row, and the differences
    /// from it. Then the free slots, the next one to be used last.
    bytes: Box<[u8]>,
    slots: usize,
    free: usize,
    /// Timers: slot, node, incarnation and payload.
    timers: Box<[(u32, NodeId, u32, W)]>,
    /// Messages other than rumors, by slot.
    others: Box<[(u32, Flight)]>,
    /// Queue entries that no row implies.
    dues: Box<[QueueEntry]>,
    window: u64,
}

/// The length of a row. The numbers that differ most often come first, which keeps the mask short.
const ROW_LEN: usize = 21;
type Row = [u64; ROW_LEN];

/// The sequence number of a message that is not in the queue, or is due at another time than its end.
const NOT_DUE: u64 = u64::MAX;

/// The number of reference rows kept of each kind.
const REFERENCES: usize = 4_096;

fn row_of(flight: &Flight, message: &Message, sequence: u64) -> Row {
    let (high, low) = message.uuid.as_u64_pair();
    // No node has number 0.
    let from = flight.from.map_or(0, |from| from.0);
    let fate = match flight.fate {
        DeliveryOutcome::Arrives => 0,
        DeliveryOutcome::Lost => 1,
        DeliveryOutcome::Cut => 2,
    };
    let stage = match flight.stage {
        FlightStage::Moving => 0,
        FlightStage::Held => 1,
        FlightStage::Crossed => 2,
        FlightStage::Served => 3,
    };
    let flags = u64::from(flight.is_copy) | u64::from(flight.is_touched) << 1;
    [
        flight.number,
        flight.to.0.into(),
        flight.account.into(),
        flight.arrives_at.as_micros(),
        flight.sent_at.as_micros(),
        // The two grow together, so their difference is small.
        sequence.wrapping_add(1).wrapping_sub(flight.number),
        flight.parent,
        from.into(),
        flight.hops.into(),
        message.ttl.into(),
        fate | stage << 2 | flags << 4,
        flight.ends_early.into(),
        flight
            .progress_at
            .as_micros()
            .wrapping_sub(flight.sent_at.as_micros()),
        flight.bytes.into(),
        high,
        low,
        message.origin.0.into(),
        message.version,
        message.book.0.into(),
        flight.done_ppm.into(),
        flight.incarnation.into(),
    ]
}

fn flight_of(row: &Row) -> (Flight, u64) {
    // These numbers came from 32-bit values.
    let small = |at: usize| row[at] as u32;
    let state = row[10];
    let message = Message {
        uuid: Uuid::from_u64_pair(row[14], row[15]),
        origin: NodeId(small(16)),
        version: row[17],
        ttl: row[9] as u8,
        book: BookId(small(18)),
    };
    let flight = Flight {
        number: row[0],
        parent: row[6],
        from: (small(7) != 0).then_some(NodeId(small(7))),
        to: NodeId(small(1)),
        packet: Packet::Rumor(Kind::RUMOR, message),
        bytes: small(13),
        account: small(2),
        hops: small(8),
        sent_at: SimTime::from_micros(row[4]),
        arrives_at: SimTime::from_micros(row[3]),
        ends_early: small(11),
        fate: match state & 3 {
            0 => DeliveryOutcome::Arrives,
            1 => DeliveryOutcome::Lost,
            _ => DeliveryOutcome::Cut,
        },
        stage: match state >> 2 & 3 {
            0 => FlightStage::Moving,
            1 => FlightStage::Held,
            2 => FlightStage::Crossed,
            _ => FlightStage::Served,
        },
        is_copy: state >> 4 & 1 == 1,
        is_touched: state >> 5 & 1 == 1,
        done_ppm: small(19),
        progress_at: SimTime::from_micros(row[12].wrapping_add(row[4])),
        incarnation: small(20),
    };
    (flight, row[5].wrapping_add(row[0]).wrapping_sub(1))
}

/// Writes a number as a varint: seven bits in each byte.
fn write(bytes: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

fn read(bytes: &mut std::slice::Iter<'_, u8>) -> u64 {
    let mut number = 0;
    let mut shift = 0;
    for &byte in bytes {
        number |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            break;
        }
        shift += 7;
    }
    number
}

/// Writes a row as its differences from another.
fn write_row(bytes: &mut Vec<u8>, row: &Row, other: &Row) {
    let pairs = row.iter().zip(other).enumerate();
    let mut mask = pairs.fold(0, |mask, (at, (a, b))| mask | u64::from(a != b) << at);
    write(bytes, mask);
    while mask != 0 {
        let at = mask.trailing_zeros() as usize;
        mask &= mask - 1;
        let by = row[at].wrapping_sub(other[at]) as i64;
        // Zigzag encoding keeps small negative differences short.
        write(bytes, (by << 1 ^ by >> 63) as u64);
    }
}

fn read_row(bytes: &mut std::slice::Iter<'_, u8>, row: &mut Row) {
    let mask = read(bytes);
    for (at, number) in row.iter_mut().enumerate() {
        if mask >> at & 1 == 1 {
            let by = read(bytes);
            *number = number.wrapping_add(by >> 1 ^ (by & 1).wrapping_neg());
        }
    }
}

/// Returns the index of the reference row with the same sender and time of sending.
fn sibling_at(row: &Row) -> usize {
    mix(row[4] ^ row[7] << 48) as usize % REFERENCES
}

/// Returns the index of the reference row with the same content.
fn rumor_at(row: &Row) -> usize {
    mix(row[15]) as usize % REFERENCES
}

/// Returns the row of the rumor in a slot; all zeros if there is none.
fn row_at<W>(pending: &[Option<Pending<W>>], sequences: &[u64], slot: Option<usize>) -> Row {
    let at = slot.and_then(|slot| Some((pending[slot].as_ref()?, sequences[slot])));
    match at {
        Some((Pending::Flight(flight), sequence)) => match &flight.packet {
            Packet::Rumor(Kind::RUMOR, message) => row_of(flight, message, sequence),
            _ => [0; ROW_LEN],
        },
        _ => [0; ROW_LEN],
    }
}

impl<W: Clone> Flights<W> {
    /// Encodes it.
    pub(crate) fn packed(&self) -> Packed<W> {
        let mut sequences = vec![NOT_DUE; self.pending.len()];
        let mut dues = Vec::new();
        for due in self.queue.all() {
            let slot = due.slot as usize;
            match &self.pending[slot] {
                Some(Pending::Flight(flight))
                    if matches!(flight.packet, Packet::Rumor(Kind::RUMOR, _))
                        && flight.ends_at() == due.at =>
                {
                    sequences[slot] = due.sequence;
                }
                _ => dues.push(due),
            }
        }
        let mut bytes = Vec::with_capacity(self.pending.len() * 16);
        let mut timers = Vec::new();
        let mut others = Vec::new();
        let mut siblings = vec![None; REFERENCES];
        let mut rumors = vec![None; REFERENCES];
        for (slot, pending) in self.pending.iter().enumerate() {
            match pending {
                Some(Pending::Flight(flight)) => {
                    if let Packet::Rumor(Kind::RUMOR, message) = &flight.packet {
                        let row = row_of(flight, message, sequences[slot]);
                        let rumor = rumors[rumor_at(&row)].replace(slot);
                        let sibling = siblings[sibling_at(&row)].replace(slot);
                        let mut reference = sibling;
                        let mut other = row_at(&self.pending, &sequences, sibling);
                        if (other[4], other[7]) != (row[4], row[7]) {
                            reference = rumor;
                            other = row_at(&self.pending, &sequences, rumor);
                        }
                        let back = reference.map_or(slot + 1, |reference| slot - reference);
                        write(&mut bytes, back as u64);
                        write_row(&mut bytes, &row, &other);
                        continue;
                    }
                    others.push((slot as u32, flight.clone()));
                }
                Some(Pending::Timer {
                    node,
                    incarnation,
                    payload,
                }) => {
                    timers.push((slot as u32, *node, *incarnation, payload.clone()));
                }
                None => {}
            }
            write(&mut bytes, 0);
        }
        for &slot in &self.free {
            write(&mut bytes, slot.into());
        }
        Packed {
            bytes: bytes.into(),
            slots: self.pending.len(),
            free: self.free.len(),
            timers: timers.into(),
            others: others.into(),
            dues: dues.into(),
            window: self.queue.window(),
        }
    }
}

impl<W: Clone> Packed<W> {
    /// Decodes it. Every entry is back in its slot.
    pub(crate) fn unpacked(&self) -> Flights<W> {
        let mut bytes = self.bytes.iter();
        let mut pending: Vec<Option<Pending<W>>> = Vec::with_capacity(self.slots);
        let mut sequences = Vec::with_capacity(self.slots);
        let mut dues = self.dues.to_vec();
        for slot in 0..self.slots {
            let back = read(&mut bytes) as usize;
            if back == 0 {
                pending.push(None);
                sequences.push(NOT_DUE);
                continue;
            }
            let mut row = row_at(&pending, &sequences, slot.checked_sub(back));
            read_row(&mut bytes, &mut row);
            let (flight, sequence) = flight_of(&row);
            if sequence != NOT_DUE {
                dues.push(QueueEntry {
                    at: flight.ends_at(),
                    sequence,
                    slot: slot as u32,
                });
            }
            pending.push(Some(Pending::Flight(flight)));
            sequences.push(sequence);
        }
        for (slot, flight) in &self.others {
            pending[*slot as usize] = Some(Pending::Flight(flight.clone()));
        }
        for (slot, node, incarnation, payload) in &self.timers {
            pending[*slot as usize] = Some(Pending::Timer {
                node: *node,
                incarnation: *incarnation,
                payload: payload.clone(),
            });
        }
        let free = (0..self.free).map(|_| read(&mut bytes) as u32).collect();
        Flights {
            pending,
            free,
            queue: Queue::restored(self.window, dues),
        }
    }

    /// Returns the memory it takes, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.bytes.len()
            + size_of_val(&*self.timers)
            + size_of_val(&*self.others)
            + size_of_val(&*self.dues)
            + 4 * RC_OVERHEAD
    }
}

impl<W: Clone> Network<W> {
    /// Returns the memory in bytes of a snapshot whose messages in flight were [taken out](Self::take_flights). Data shared
    /// with `other` is not counted.
    pub(crate) fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        let ports = self.ports.values().map(Port::bytes);
        self.ledger
            .heap_bytes_beside(other.map(|other| &other.ledger))
            + self
                .link_states
                .heap_bytes_beside(other.map(|other| &other.link_states))
            + self.held.len() * size_of::<(u32, HeldMessage)>()
            + ports.sum::<usize>()
    }

    /// Takes out everything in flight, so that the rest can be copied without it. Until it is put back, the accounts of
    /// links count it as delivered.
    pub(crate) fn take_flights(&mut self) -> Flights<W> {
        Flights {
            pending: std::mem::take(&mut self.pending),
            free: std::mem::take(&mut self.free),
            queue: std::mem::take(&mut self.queue),
        }
    }

    /// Puts everything in flight back.
    pub(crate) fn put_flights(&mut self, flights: Flights<W>) {
        self.pending = flights.pending;
        self.free = flights.free;
        self.queue = flights.queue;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::{Purpose, Seed, Stream};

    /// Returns a random number of up to `bits` bits; each length is equally likely.
    fn any(stream: Stream, n: &mut u64, bits: u32) -> u64 {
        *n += 2;
        let length = stream.draw(*n).below(bits + 1);
        let all = stream.draw(*n + 1).bits();
        all.checked_shr(64 - length).unwrap_or(0)
    }

    #[test]
    fn decoding_restores_everything_in_flight() {
        let stream = Stream::new(Seed(5), Purpose::Latency, 0);
        let mut n = 0;
        let mut any = |bits| any(stream, &mut n, bits);
        let kind_at = |index| Kind { protocol: 0, index };
        let mut flights: Flights<u64> = Network::new(Seed(1)).take_flights();
        for slot in 0..3_000_u32 {
            let kind = any(10) % 12;
            if kind == 0 {
                flights.pending.push(None);
                flights.free.push(slot);
                continue;
            }
            let arrives_at = SimTime::from_micros(any(40) + u64::from(u32::MAX));
            let number = |any: u64| NodeId(any as u32);
            let packet = match kind {
                1 => Packet::Request(kind_at(3), "GET /peers"),
                2 => Packet::Peers(kind_at(4), [number(any(16)), number(any(32))].into()),
                _ => Packet::Rumor(
                    Kind::RUMOR,
                    Message {
                        uuid: Uuid::from_u64_pair(any(64), any(64)),
                        origin: number(any(32)),
                        version: any(64),
                        ttl: any(8) as u8,
                        book: BookId(any(32) as u32),
                    },
                ),
            };
            let flight = Flight {
                number: any(64),
                parent: any(64),
                from: Some(number(any(32))).filter(|from| from.0 != 0),
                to: number(any(32)),
                packet,
                bytes: any(32) as u32,
                account: any(32) as u32,
                hops: any(32) as u32,
                sent_at: SimTime::from_micros(any(40)),
                arrives_at,
                ends_early: any(32) as u32,
                fate: [
                    DeliveryOutcome::Arrives,
                    DeliveryOutcome::Lost,
                    DeliveryOutcome::Cut,
                ][any(8) as usize % 3],
                stage: [
                    FlightStage::Moving,
                    FlightStage::Held,
                    FlightStage::Crossed,
                    FlightStage::Served,
                ][any(8) as usize % 4],
                is_copy: any(1) == 1,
                is_touched: any(1) == 1,
                done_ppm: any(20) as u32,
                progress_at: SimTime::from_micros(any(40)),
                incarnation: any(32) as u32,
            };
            let at = match any(2) {
                0 => None,
                1 => Some(SimTime::from_micros(any(40))),
                _ => Some(flight.ends_at()),
            };
            let sequence = any(62);
            if let Some(at) = at {
                flights.queue.push(QueueEntry { at, sequence, slot });
            }
            flights.pending.push(Some(match kind {
                3 => Pending::Timer {
                    node: flight.to,
                    incarnation: flight.incarnation,
                    payload: any(64),
                },
                _ => Pending::Flight(flight),
            }));
        }
        flights.free.reverse();
        let mut again = flights.packed().unpacked();
        assert_eq!(
            format!("{:?}", again.pending),
            format!("{:?}", flights.pending)
        );
        assert_eq!(again.free, flights.free);
        loop {
            let next = flights.queue.pop_until(SimTime::MAX);
            assert_eq!(again.queue.pop_until(SimTime::MAX), next);
            if next.is_none() {
                break;
            }
        }
    }
}
