//! The messages that each node's newest favourite has cost. The log cannot tell: it is bounded, and omits most rows of a table.

use super::{RunMode, Simulation};
use crate::base::time::SimTime;
use crate::message::node_map::NodeMap;
use crate::message::{BookId, Message, NodeId, Packet};
use crate::network::Flight;
use crate::protocol::is_question_about_news;

/// The most nodes among which a book's messages are counted by sender. The memory for that grows with the square of their number.
const SENDERS_MAX: usize = 24;

/// What has become of the messages that carried one favourite. The others were no news, or are in flight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct BookOutcomes {
    pub news: u64,
    /// Those that were not delivered, for any reason.
    pub lost: u64,
    /// The second copies that the network has made. No node has sent them, but they have an outcome too.
    pub duplicated: u64,
}

/// The messages for one favourite, since it was picked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct BookCost {
    /// The messages that carried it, alone or in a table.
    pub copies: u64,
    /// The messages that asked for any news or compared versions, and those that announced or requested this favourite.
    pub questions: u64,
}

impl BookCost {
    pub(crate) fn messages(self) -> u64 {
        self.copies + self.questions
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct BookCosts {
    accounts: NodeMap<Account>,
    /// The number of questions that were about no particular favourite.
    open_questions: u64,
    /// The number of packets in a script's own format, in which the simulation cannot see the favourites.
    opaque_packets: u64,
}

#[derive(Clone, Debug, Default)]
struct Account {
    version: u64,
    /// After a restart, one version can stand for two books.
    book: Option<BookId>,
    /// The open questions that came before it, or that count as its copies.
    uncounted_questions: u64,
    /// The opaque packets that came before it. Any later one may have carried it.
    earlier_opaque_packets: u64,
    /// The messages that carried or named it.
    own: BookCost,
    /// The whole cost when a node last learned it.
    at_last_hearing: BookCost,
    /// The time of the first message that carried it.
    first_sent_at: Option<SimTime>,
    outcomes: BookOutcomes,
    /// The number of copies that each node has sent; `None` in a large room.
    senders: Option<Vec<(NodeId, u64)>>,
}

impl Account {
    fn count_sender(&mut self, from: NodeId, copies: u64) {
        let Some(senders) = self.senders.as_mut().filter(|_| copies > 0) else {
            return;
        };
        if let Some((_, count)) = senders.iter_mut().find(|(id, _)| *id == from) {
            *count += copies;
        } else if senders.len() < SENDERS_MAX {
            senders.push((from, copies));
        } else {
            self.senders = None;
        }
    }

    fn cost(&self, open_questions: u64) -> BookCost {
        BookCost {
            questions: self.own.questions + open_questions.saturating_sub(self.uncounted_questions),
            ..self.own
        }
    }
}

impl BookCosts {
    /// Notes that a node has learned a favourite.
    pub(super) fn note_hearing(&mut self, origin: NodeId, version: u64) {
        let open_questions = self.open_questions;
        if let Some(account) = self.account(origin, version) {
            account.at_last_hearing = account.cost(open_questions);
        }
    }

    /// Notes that a message from a node was news of a favourite.
    pub(super) fn note_news(&mut self, message: &Message) {
        if let Some(account) = self.account_of(message) {
            account.outcomes.news += 1;
        }
    }

    /// Counts an outcome for each favourite in a message. A message by hand has cost nothing.
    pub(super) fn note_outcome(&mut self, flight: &Flight, count: fn(&mut BookOutcomes)) {
        for rumor in flight
            .packet
            .rumors()
            .iter()
            .filter(|_| flight.from.is_some())
        {
            if let Some(account) = self.account_of(rumor) {
                count(&mut account.outcomes);
            }
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let senders = self
            .accounts
            .values()
            .filter_map(|account| account.senders.as_deref());
        self.accounts.len() * size_of::<Account>() + senders.map(size_of_val).sum::<usize>()
    }

    fn account_of(&mut self, message: &Message) -> Option<&mut Account> {
        self.account(message.origin, message.version)
            .filter(|account| account.book == Some(message.book))
    }

    fn account(&mut self, origin: NodeId, version: u64) -> Option<&mut Account> {
        self.accounts
            .get_mut(origin)
            .filter(|account| account.version == version)
    }
}

impl Simulation {
    /// Returns the cost of a favourite until the last node had heard it, or so far if some have not.
    ///
    /// `None` unless it is the newest, or if a script may have sent it in a format of its own.
    pub(crate) fn book_cost(
        &self,
        origin: NodeId,
        version: u64,
        have_all_heard: bool,
    ) -> Option<BookCost> {
        let costs = &self.book_costs;
        let account = costs
            .accounts
            .get(origin)
            .filter(|account| account.version == version)?;
        if self.may_hide_book_of(origin) {
            return None;
        }

        Some(if have_all_heard {
            account.at_last_hearing
        } else {
            account.cost(costs.open_questions)
        })
    }

    /// Returns whether it is this book whose messages are counted for a node.
    pub(crate) fn counts_book(&self, origin: NodeId, book: BookId) -> bool {
        let account = self.book_costs.accounts.get(origin);
        account.is_some_and(|account| account.book == Some(book))
    }

    /// Returns whether a script may have sent a node's newest favourite in a format of its own.
    pub(crate) fn may_hide_book_of(&self, origin: NodeId) -> bool {
        let costs = &self.book_costs;
        costs
            .accounts
            .get(origin)
            .is_some_and(|account| costs.opaque_packets > account.earlier_opaque_packets)
    }

    /// Returns the outcomes of the messages with a node's newest favourite, and in a small room the number that each node has sent.
    pub(crate) fn book_outcomes(&self, origin: NodeId) -> Option<(BookOutcomes, &[(NodeId, u64)])> {
        let account = self.book_costs.accounts.get(origin)?;
        let senders = account
            .senders
            .as_deref()
            .filter(|_| self.members.len() <= SENDERS_MAX);
        Some((account.outcomes, senders.unwrap_or_default()))
    }

    /// Returns the time at which a message first carried a favourite; `None` if none has yet, or if it is not the newest.
    pub(crate) fn book_first_sent_at(&self, origin: NodeId, version: u64) -> Option<SimTime> {
        let account = self.book_costs.accounts.get(origin)?;
        account.first_sent_at.filter(|_| account.version == version)
    }

    /// Starts to count for a node's favourite, unless that has begun. Only a run with a whole log counts.
    pub(super) fn open_book_account(&mut self, origin: NodeId) {
        let version = self.member(origin).node.version();
        let book = Some(self.member(origin).node.favourite());
        let costs = &mut self.book_costs;
        let is_open = costs
            .account(origin, version)
            .is_some_and(|account| account.book == book);
        if self.mode != RunMode::Full || is_open {
            return;
        }

        let account = Account {
            version,
            book,
            uncounted_questions: costs.open_questions,
            earlier_opaque_packets: costs.opaque_packets,
            senders: (self.members.len() <= SENDERS_MAX).then(Vec::new),
            ..Account::default()
        };
        match costs.accounts.get_mut(origin) {
            Some(earlier) => *earlier = account,
            None => costs.accounts.add(origin, account),
        }
    }

    /// Counts a packet that goes to so many nodes.
    #[inline(never)]
    pub(super) fn count_for_books(&mut self, from: NodeId, packet: &Packet, receivers: u64) {
        // A tree or a mesh announces and requests each favourite by name.
        let names_books = self.choice.about().chooses_links;
        let is_push_pull = || {
            self.member(from)
                .node
                .dissemination()
                .is_push_pull(packet, &self.choice)
        };
        let open_questions = receivers
            * u64::from(!names_books && (is_question_about_news(packet) || is_push_pull()));

        let sent_at = (receivers > 0).then_some(self.now());
        let costs = &mut self.book_costs;
        costs.open_questions += open_questions;
        if matches!(packet, Packet::Custom(_, custom) if custom.rumors.is_empty()) {
            costs.opaque_packets += receivers;
        }
        for rumor in packet.rumors() {
            if let Some(account) = costs.account_of(rumor) {
                account.own.copies += receivers;
                account.count_sender(from, receivers);
                account.first_sent_at = account.first_sent_at.or(sent_at);
                account.uncounted_questions += open_questions;
            }
        }

        if names_books
            && let Packet::Versions(kind, named) = packet
            && kind.is_of_dissemination()
        {
            for &(origin, version) in named.iter() {
                if let Some(account) = costs.account(origin, version) {
                    account.own.questions += receivers;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Dissemination;
    use crate::test_support::{latest_spread, played};

    fn told(protocol: &str, before: u32, after: u32) -> Simulation {
        played(&format!(
            "set gossip 1s\nprotocol {protocol}\nnew 20\nrun {before}s\nbook 8001 Kim\nrun {after}s"
        ))
    }

    #[test]
    fn a_rumor_costs_its_copies_in_the_log_and_nothing_of_other_books_or_of_membership() {
        let run = told("rumor counter 1 over swim", 30, 30);
        let (copies, _) = latest_spread(&run).usefulness();
        let cost = run.book_cost(NodeId(8001), 2, false).expect("the newest");

        assert_eq!(
            (cost.copies, cost.questions),
            (copies.new + copies.duplicates, 0)
        );
        assert_eq!(run.book_cost(NodeId(8001), 1, false), None);
    }

    #[test]
    fn a_book_is_not_charged_for_an_older_one_with_its_version() {
        let run = played(
            "latency 1s\nset gossip off\nset topology ring\nnew 4\nbook 8001 Kim\ngossip 8001\nkill 8002\n\
             kill 8001\nrestart 8001 amnesia\nbook 8001 Jazz\nrun 5s",
        );
        let cost = run.book_cost(NodeId(8001), 2, false).expect("the newest");
        let (outcomes, _) = run.book_outcomes(NodeId(8001)).expect("an account");
        assert_eq!((cost.copies, outcomes), (0, BookOutcomes::default()));
    }

    #[test]
    fn the_cost_is_unknown_while_a_script_sends_its_own_format() {
        let code = "fn on_timer() { for peer in this.peers { send(peer, #{ books: this.books }); } }\nfn on_message(m, from) { }";
        let room =
            format!("set gossip 1s\nscript mine\n```\n{code}\n```\nnew 3\nrun 3s\nbook 8001 Kim");
        let copies = |then: &str| {
            let run = played(&format!("{room}\n{then}"));
            run.book_cost(NodeId(8001), 2, false)
                .map(|cost| cost.copies)
        };

        assert_eq!(copies(""), Some(0));
        assert_eq!(copies("run 3s"), None);
        assert!(copies("protocol flooding\nrun 3s") > Some(0));
    }

    #[test]
    fn each_call_of_push_pull_counts_once_with_or_without_the_book() {
        let run = told("anti-entropy push-pull over everyone", 15, 20);
        let all = run.effort().expect("all agree").messages;
        let cost = run.book_cost(NodeId(8001), 2, true).expect("the newest");

        assert!(
            cost.questions > 0 && (all / 2..all).contains(&cost.messages()),
            "{cost:?} of {all}"
        );
    }

    #[test]
    fn pull_pays_for_its_questions_from_the_pick_until_all_have_heard() {
        for (before, after) in [(15, 20), (60, 40)] {
            let run = told("anti-entropy pull over everyone", before, after);
            let rounds = run.effort().expect("all agree").time.as_micros() / 1_000_000;
            let cost = run.book_cost(NodeId(8001), 2, true).expect("the newest");

            assert!(
                (20 * rounds..=20 * (rounds + 1)).contains(&cost.questions),
                "{cost:?} in {rounds}"
            );
            assert!((19..cost.questions).contains(&cost.copies), "{cost:?}");
        }
    }

    #[test]
    fn every_protocol_that_spreads_books_has_a_time_until_all_have_heard() {
        let spreading = Dissemination::ALL
            .iter()
            .filter(|about| about.tells_favourites && !about.rides_along);
        for protocol in spreading
            .map(|about| about.name)
            .chain(["anti-entropy pull", "rumor pull"])
        {
            let run = told(&format!("{protocol} over everyone"), 0, 20);
            assert!(run.coverage().latency().is_some(), "{protocol}");
        }
    }
}
