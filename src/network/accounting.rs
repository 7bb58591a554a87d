//! Traffic accounting: counts messages, and returns the traffic of links, of nodes and in total.
//!
//! The first [`ACCOUNTS_MAX`](super::ACCOUNTS_MAX) links have an account each in the ledger. A message on any other link is
//! counted at the port of its sender and at that of its receiver, so the sums stay exact.

use super::Rate;
use super::ledger::{AccountId, End, Faults, Link};
use super::{Account, Amount, Flight, Multicast, Network};
use crate::message::NodeId;
use crate::protocol::Layer;

/// The flag of a message on a link without an account. The other bits are the receiver that it was sent to.
const NO_ACCOUNT_FLAG: AccountId = 1 << 31;

/// Message counts of one port.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct PortTally {
    /// Messages sent from it.
    pub sent: u64,
    /// Messages delivered to it.
    pub delivered: u64,
    /// Messages sent from it that a cut stopped.
    pub cut: u64,
}

/// The outcomes of all messages so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Sent by nodes or injected by a person.
    pub sent: u64,
    /// Favourites that rode on sent messages. Each has an outcome of its own.
    pub riders: u64,
    /// Duplicates made in transit.
    pub duplicated: u64,
    /// Delivered to the receiver.
    pub delivered: u64,
    /// Lost in transit, at random.
    pub lost: u64,
    /// Stopped by a cut, an isolation or a partition.
    pub cut: u64,
    /// Arrived at a node that was killed or never existed.
    pub dead: u64,
    /// Dropped at a limit, such as that of the messages in flight, or by a person.
    pub dropped: u64,
}

impl Tally {
    /// Returns whether every message is accounted for, given the number in flight.
    #[must_use]
    pub fn is_balanced(self, in_flight: u64) -> bool {
        self.begun() == self.ended() + in_flight
    }

    /// Returns the number of all that has set out: messages, riders and duplicates.
    #[must_use]
    pub fn begun(self) -> u64 {
        self.sent + self.riders + self.duplicated
    }

    /// Returns the number of messages that are no longer in flight.
    #[must_use]
    pub fn ended(self) -> u64 {
        self.delivered + self.lost + self.cut + self.dead + self.dropped
    }
}

/// What is needed to count a message.
#[derive(Clone, Copy, Debug)]
pub(super) struct AccountingInfo {
    account: AccountId,
    from: Option<NodeId>,
    bytes: u32,
}

impl Flight {
    #[inline(always)]
    pub(super) fn accounting_info(&self) -> AccountingInfo {
        AccountingInfo {
            account: self.account,
            from: self.from,
            bytes: self.bytes,
        }
    }
}

impl AccountingInfo {
    /// Returns the sender and the receiver that the message was sent to, if their link has no account.
    #[inline(always)]
    fn other_link(self) -> Option<(NodeId, NodeId)> {
        let to = (self.account & NO_ACCOUNT_FLAG != 0)
            .then_some(NodeId(self.account & !NO_ACCOUNT_FLAG))?;
        Some((self.from?, to))
    }
}

impl<W: Clone> Network<W> {
    /// Counts `count` copies of a message as sent, in the totals and at the sender. Returns the sender's place among the ports.
    #[inline(always)]
    pub(super) fn count_sent(&mut self, message: &Multicast<'_>, count: u64) -> usize {
        let amount = Amount::of(count, message.bytes);
        self.ledger.count_sent(amount);
        self.recent
            .count(self.now, message.packet.kind().layer(), amount);
        if !message.packet.brings_news() {
            self.ledger.note_control(amount);
        }
        let (index, port) = self
            .ports
            .entry(message.from)
            .expect("BUG: a node sends before its port is opened");
        port.sent += count;
        index
    }

    /// Counts a message on its link. Returns its account, and the number for its random draws, which no other message on its link has.
    #[inline(always)]
    pub(super) fn count_on_link(
        &mut self,
        sender: usize,
        (from, to): Link,
        bytes: u32,
    ) -> (AccountId, u64) {
        let of_link = match self.ledger.link(sender, (from, to)) {
            None => self.ledger.open_link(sender, (from, to)),
            found => found,
        };
        let (account, sent) = match of_link {
            Some(number) => (number, &mut self.ledger.entry(number).sent),
            // A custom protocol may send to any number, but no node has one this high.
            None => (
                NO_ACCOUNT_FLAG | to.0.min(!NO_ACCOUNT_FLAG),
                &mut self.port(from).others_sent,
            ),
        };
        sent.add(bytes);
        (account, sent.messages - 1)
    }

    /// Counts the end of a message.
    #[inline(always)]
    pub(super) fn count_end(&mut self, accounting_info: AccountingInfo, end: End) {
        let bytes = accounting_info.bytes;
        self.ledger.count_end(bytes, end);
        if end != End::Delivered {
            self.count_rare(accounting_info, |faults| &mut faults.gone[end as usize]);
        } else if let Some(port) = accounting_info
            .other_link()
            .and_then(|(_, to)| self.ports.get_mut(to))
        {
            port.others_delivered.add(bytes);
        }
    }

    /// Counts the latest message on a link as a rider instead. Its bytes stay counted.
    #[inline(never)]
    pub(crate) fn count_rider(&mut self, from: NodeId, to: NodeId) {
        self.ledger.count_rider();
        self.recent.count_rider();
        self.port(from).sent -= 1;

        let sender = self.ports.place(from);
        let account = sender.and_then(|sender| self.ledger.link(sender, (from, to)));
        let rider = AccountingInfo {
            account: account.unwrap_or(NO_ACCOUNT_FLAG | to.0),
            from: Some(from),
            bytes: 0,
        };
        self.count_rare(rider, |faults| &mut faults.riders);
    }

    /// Returns what the protocol on a layer has sent a second, over the last ten to twenty seconds.
    pub(crate) fn rate(&self, layer: Layer) -> Rate {
        self.recent.rate(self.now, layer)
    }

    /// Counts a duplicate of a message.
    pub(super) fn count_duplicate(&mut self, copy: AccountingInfo) {
        self.ledger.count_duplicate(copy.bytes);
        self.count_rare(copy, |faults| &mut faults.duplicated);
    }

    /// Adds a message to one of its link's counters that many links never need.
    #[inline(never)]
    fn count_rare(
        &mut self,
        accounting_info: AccountingInfo,
        counter: impl Fn(&mut Faults) -> &mut Amount,
    ) {
        let count = |faults: &mut Faults| counter(faults).add(accounting_info.bytes);
        let Some((from, to)) = accounting_info.other_link() else {
            return count(self.ledger.entry(accounting_info.account).faults());
        };
        count(&mut self.extra(from).others[0]);
        if self.ports.get(to).is_some() {
            count(&mut self.extra(to).others[1]);
        }
    }

    /// Returns, for each node with links that have no account of their own, the sums of its outgoing and incoming
    /// messages on those links.
    pub(crate) fn other_accounts(&self) -> impl Iterator<Item = (NodeId, Account, Account)> {
        let mut in_flight = vec![[Amount::default(); 2]; self.ports.len()];
        for flight in self.flights_unsorted() {
            let Some((from, to)) = flight.accounting_info().other_link() else {
                continue;
            };
            for (side, id) in [from, to].into_iter().enumerate() {
                if let Some(index) = self.ports.place(id) {
                    in_flight[index][side].add(flight.bytes);
                }
            }
        }
        let ports = self.ports.iter().zip(in_flight);
        ports.filter_map(|((id, port), in_flight)| {
            let [out, into] = port
                .extra
                .as_ref()
                .map(|extra| extra.others)
                .unwrap_or_default();
            let out = out.with_sent(port.others_sent, in_flight[0]);
            let into = into.with_delivered(port.others_delivered, in_flight[1]);
            (out.sent.messages + into.sent.messages > 0).then_some((id, out, into))
        })
    }

    /// Returns the outcomes of all messages so far.
    #[must_use]
    pub fn tally(&self) -> Tally {
        self.ledger.tally(|amount| amount.messages)
    }

    /// Returns the outcomes of all messages so far, in bytes.
    #[must_use]
    pub fn tally_of_bytes(&self) -> Tally {
        self.ledger.tally(|amount| amount.bytes)
    }

    /// Returns the control traffic that nodes sent: requests and replies that carry no news. Duplicates are not
    /// counted.
    pub(crate) fn control(&self) -> Amount {
        self.ledger.control()
    }

    /// Returns the account of each link, and of the messages that a person injected at each node (sender `None`), in
    /// order of the senders' creation and then of the receivers' numbers. A message stays on the account of the link it
    /// was sent on, even if a person redirects it. Links first used after [`ACCOUNTS_MAX`](super::ACCOUNTS_MAX) others are left out: see
    /// [`other_accounts`](Self::other_accounts).
    pub(crate) fn accounts(&self) -> impl Iterator<Item = (Option<NodeId>, NodeId, Account)> {
        let links = self.ledger.links().filter_map(|(from, to, number)| {
            let index = self.ports.place(from)?;
            Some((index, false, to, Some(from), number))
        });
        let by_hand = self.ports.iter().enumerate();
        let by_hand = by_hand.filter_map(|(index, (id, port))| {
            let number = port.extra.as_ref()?.by_hand?;
            Some((index, true, id, None, number))
        });
        let mut all: Vec<_> = links.chain(by_hand).collect();
        all.sort_unstable();
        let mut in_flight = vec![Amount::default(); self.ledger.len()];
        for flight in self.flights_unsorted() {
            if flight.account & NO_ACCOUNT_FLAG == 0 {
                in_flight[flight.account as usize].add(flight.bytes);
            }
        }
        all.into_iter().map(move |(_, _, to, from, number)| {
            (
                from,
                to,
                self.ledger.account(number, in_flight[number as usize]),
            )
        })
    }

    /// Limits the number of further links that get their own account.
    #[cfg(test)]
    pub(crate) fn count_links(&mut self, most: u32) {
        self.ledger.links_left = most;
    }

    /// Returns the message counts of a port.
    pub(crate) fn port_tally(&self, id: NodeId) -> PortTally {
        self.ports
            .get(id)
            .map(|port| PortTally {
                sent: port.sent,
                delivered: port.delivered,
                cut: port.extra.as_ref().map_or(0, |extra| extra.cut),
            })
            .unwrap_or_default()
    }

    /// Returns whether a node has ever sent a message to another. May also be true if the sender has links without an
    /// account of their own.
    pub(crate) fn has_written(&self, from: NodeId, to: NodeId) -> bool {
        let (Some(sender), Some(port)) = (self.ports.place(from), self.ports.get(from)) else {
            return false;
        };
        port.others_sent.messages > 0 || self.ledger.link(sender, (from, to)).is_some()
    }

    /// Returns the number of messages in flight, including those that are held or wait at a paused port.
    #[must_use]
    pub fn in_flight(&self) -> usize {
        usize::try_from(self.ledger.in_flight().messages).unwrap_or(usize::MAX)
    }

    /// Returns the messages in flight and their bytes.
    pub(crate) fn amount_in_flight(&self) -> Amount {
        self.ledger.in_flight()
    }

    /// Returns whether the totals balance, in messages and in bytes, and `flight` is on an account. Constant time.
    #[inline(always)]
    pub(crate) fn is_balanced(&self, flight: Option<&Flight>) -> bool {
        let has_account = |flight: &Flight| {
            ((flight.account as usize) < self.ledger.len())
                | (flight.account & NO_ACCOUNT_FLAG != 0)
        };
        self.ledger.is_balanced() && flight.is_none_or(has_account)
    }
}
