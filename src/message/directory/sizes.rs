//! The sizes of packets on the wire.

use super::{DELETED, Directory, digits, json_bytes};
use crate::message::{HOME, Liveness, Message, NodeId, Opinion, Packet};

impl Directory {
    /// Returns the size of a packet in bytes, as JSON on one line: a rumor as it is written out, several
    /// as a list, nodes as a list of `"address:port"`, versions and opinions as an object with those as
    /// keys, a request as the line itself. A custom packet is its name, its rumors as a list, and its data.
    pub(crate) fn wire_bytes(&self, packet: &Packet) -> u32 {
        let label = |id: NodeId| {
            let (address, port) = self.address_bytes(id);
            address + digits(port.into()) + "\":\",".len() as u32
        };
        // There is one comma less than there are entries.
        let list = |bytes: u32, entries: usize| (bytes + 2).saturating_sub(u32::from(entries > 0));
        match packet {
            Packet::Rumor(_, message) => self.rumor_bytes(message),
            Packet::Request(_, line) => u32::try_from(line.len()).unwrap_or(u32::MAX),
            Packet::Rumors(_, all) => {
                let bytes = all.iter().map(|message| self.rumor_bytes(message) + 1);
                list(bytes.sum(), all.len())
            }
            Packet::Peers(_, peers) => list(peers.iter().map(|id| label(*id)).sum(), peers.len()),
            Packet::Versions(_, all) => {
                let entry = |(id, version): &(NodeId, u64)| label(*id) + 1 + digits(*version);
                list(all.iter().map(entry).sum(), all.len())
            }
            Packet::Opinions(_, _, all) => {
                // "127.0.0.1:8001":"suspect 3 127.0.0.1:8002",
                let entry = |said: &Opinion| {
                    let by = match said.is {
                        Liveness::Suspect => label(said.by) - 2,
                        Liveness::Alive | Liveness::Dead => 0,
                    };
                    let number = digits(said.number.into());
                    label(said.about) + 4 + said.is.word().len() as u32 + number + by
                };
                list(all.iter().map(entry).sum(), all.len())
            }
            Packet::Custom(_, packet) => {
                let bytes = packet
                    .rumors
                    .iter()
                    .map(|message| self.rumor_bytes(message) + 1);
                let content = packet.name.len() + packet.data.len();
                list(bytes.sum(), packet.rumors.len())
                    + u32::try_from(content).unwrap_or(u32::MAX / 2)
            }
            Packet::Mass(..) => r#"{"sum":0.000000000000,"weight":0.000000000000}"#.len() as u32,
        }
    }

    /// Returns the length of a node's address in JSON, in bytes, and its port.
    #[inline]
    fn address_bytes(&self, id: NodeId) -> (u32, u16) {
        match id.port() {
            Some(port) => (HOME.len() as u32, port),
            None => {
                let (address, port) = self.address(id);
                (json_bytes(address), port)
            }
        }
    }

    #[inline]
    fn rumor_bytes(&self, message: &Message) -> u32 {
        const FIXED: u32 =
            r#"{"uuid":"","address":"","port":"","version":,"ttl":,"payload":""}"#.len() as u32;
        const UUID: u32 = 36;
        let uuid = if self.spellings.is_empty() {
            UUID
        } else {
            match self.spelling(message.uuid) {
                Ok(at) => json_bytes(&self.spellings[at].1),
                Err(_) => UUID,
            }
        };
        let (address, port) = self.address_bytes(message.origin);
        FIXED
            + uuid
            + address
            + digits(port.into())
            + digits(message.version)
            + digits(message.ttl.into())
            + match self.title_bytes.get(message.book.0 as usize) {
                Some(bytes) => *bytes,
                None => DELETED.len() as u32,
            }
    }
}
