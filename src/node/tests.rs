use std::collections::BTreeSet;

use std::rc::Rc;

use uuid::{Builder, Uuid};

use super::*;
use crate::base::names::SHELF;
use crate::base::rng::Seed;
use crate::base::rng::{Purpose, Stream};
use crate::message::directory::Directory;
use crate::message::{Message, VERSION_MAX};
use crate::protocol::packets::{LIST, REQUEST};
use crate::protocol::settings::Settings;
use crate::protocol::settings::{self, CACHE, PEERS, REPICK, period};
use crate::protocol::{Memory, ProtocolConfig};

const ME: NodeId = NodeId(81);
const ADA: NodeId = NodeId(82);
const BOB: NodeId = NodeId(83);
const CY: NodeId = NodeId(84);
const STRANGER: NodeId = NodeId(NodeId::FIRST_STRANGER);

const NOW: SimTime = SimTime::from_micros(5_000_000);
const GOSSIP: Span = Span::from_secs(2);
const DUNE: BookId = BookId(0);
const EMMA: BookId = BookId(6);

/// A node with its settings. It gossips every 2 s, finds up to 8 peers by itself, and likes Dune.
struct TestNode {
    node: Node,
    seed: Seed,
    settings: Settings,
    choice: ProtocolConfig,
}

fn node(id: NodeId) -> TestNode {
    TestNode {
        node: Node::new(id, DUNE),
        seed: Seed(7),
        settings: Settings::default(),
        choice: ProtocolConfig::default(),
    }
}

impl TestNode {
    fn with_peers(mut self, peers: &[NodeId]) -> Self {
        for &peer in peers {
            self.tell(Input::Link(peer));
        }
        self
    }

    /// Adds a row to its table: `origin` likes `book`, as of `version`.
    fn knowing(mut self, origin: NodeId, version: u64, book: BookId) -> Self {
        let row = KnownBook {
            book,
            version,
            heard_at: SimTime::ZERO,
            source: Source::Hand,
            hops: 3,
            copy: 0,
        };
        self.node.state.books.put(origin, row);
        self
    }

    fn with(mut self, change: impl FnOnce(&mut Settings)) -> Self {
        change(&mut self.settings);
        self
    }

    /// Returns it with a limit to the peers that it finds by itself.
    fn wanting(self, peers: u64) -> Self {
        self.with(|s| s.set(PEERS, peers))
    }

    fn tell(&mut self, input: Input<'_>) -> Vec<Output> {
        let mut out = Vec::new();
        let around = NodeEnv {
            seed: self.seed,
            rules: &self.settings,
            choice: &self.choice,
            directory: &Directory::default(),
            everybody: None,
            custom: None,
        };
        self.node.handle(NOW, input, around, &mut out);
        out
    }

    /// Delivers `packet` as copy 9, after `hops` links.
    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, hops: u32) -> Vec<Output> {
        self.tell(Input::Receive {
            from,
            copy: 9,
            hops,
            packet,
        })
    }

    fn hear(&mut self, from: NodeId, message: Message) -> Vec<Output> {
        self.receive(Some(from), &Packet::Rumor(Kind::RUMOR, message), 2)
    }

    fn come_back(&mut self, blank: bool) -> Vec<Output> {
        self.node
            .reincarnate(if blank { Memory::Blank } else { Memory::Books });
        self.tell(Input::Start)
    }
}

/// Returns a rumor from `origin`, with a uuid that depends on origin and version.
fn rumor(origin: NodeId, version: u64) -> Message {
    Message {
        uuid: Uuid::from_u128(u128::from(origin.0) << 64 | u128::from(version)),
        origin,
        version,
        ttl: 4,
        book: EMMA,
    }
}

/// Returns the id of the `nth` message that a node creates under seed 7: from two draws, which are used
/// only once.
fn minted(id: NodeId, nth: u64) -> Uuid {
    let stream = Stream::new(Seed(7), Purpose::Uuid, u64::from(id.0));
    let [high, low] = [0, 1].map(|half| u128::from(stream.draw(2 * nth + half).bits()));
    Builder::from_random_bytes((high << 64 | low).to_be_bytes()).into_uuid()
}

fn heard(message: Message, verdict: Verdict, onward: Forwarding) -> Output {
    Output::Report(Report::Heard {
        message,
        verdict,
        onward,
        learned: false,
    })
}

fn heard_and_learned(message: Message, verdict: Verdict, onward: Forwarding) -> Output {
    Output::Report(Report::Heard {
        message,
        verdict,
        onward,
        learned: true,
    })
}

fn to(peers: &[NodeId]) -> Forwarding {
    Forwarding::Forwarded(Rc::from(peers))
}

fn send(to: NodeId, packet: Packet, hops: u32) -> Output {
    Output::Send { to, packet, hops }
}

/// Returns the outputs for a rumor that was heard after two links and is forwarded to `peers`.
fn forwarded(message: Message, verdict: Verdict, learned: bool, peers: &[NodeId]) -> Vec<Output> {
    let report = Report::Heard {
        message,
        verdict,
        onward: to(peers),
        learned,
    };
    let ttl = message.ttl - 1;
    let onward = Packet::Rumor(Kind::RUMOR, Message { ttl, ..message });
    let sent = peers.iter().map(|peer| send(*peer, onward.clone(), 3));
    [Output::Report(report)].into_iter().chain(sent).collect()
}

/// Returns the outputs of a node that asks an introducer.
fn asked(introducer: NodeId) -> [Output; 2] {
    let report = Output::Report(Report::Asked { introducer });
    [report, send(introducer, REQUEST, 1)]
}

/// Returns the first outputs of an introducer that answers ada with some peers and a number of books.
fn answered(peers: &[NodeId], books: u32) -> [Output; 2] {
    let report = Report::Answered {
        newcomer: ADA,
        peers: peers.len() as u32,
        books,
    };
    let list = Packet::Peers(LIST, peers.into());
    [Output::Report(report), send(ADA, list, 1)]
}

const FIRST: Verdict = Verdict::New { before: None };

// -- rumors --

#[test]
fn news_is_forwarded_to_all_peers_but_the_sender_with_a_lower_ttl_and_one_more_hop() {
    let mut me = node(ME).with_peers(&[ADA, BOB, CY]).wanting(0);
    for ttl in [2, 3, 4, 128, 255] {
        let news = Message {
            ttl,
            ..rumor(NodeId(1_000 + u32::from(ttl)), 1)
        };
        assert_eq!(
            me.hear(ADA, news),
            forwarded(news, FIRST, false, &[BOB, CY])
        );
    }
}

#[test]
fn the_table_says_how_news_arrived() {
    let mut me = node(ME);
    me.hear(ADA, rumor(BOB, 5));
    let row = KnownBook {
        book: EMMA,
        version: 5,
        heard_at: NOW,
        source: Source::Node(ADA),
        hops: 2,
        copy: 9,
    };
    assert_eq!(me.node.books().get(BOB), Some(&row));
    me.receive(None, &Packet::Rumor(Kind::RUMOR, rumor(CY, 1)), 0);
    let source = me.node.books().get(CY).map(|row| (row.source, row.hops));
    assert_eq!(source, Some((Source::Hand, 0)));
}

#[test]
fn newer_news_replaces_older_and_reports_its_version() {
    let mut me = node(ME).knowing(BOB, 5, DUNE);
    let news = rumor(BOB, 6);
    assert_eq!(
        me.hear(ADA, news)[0],
        heard_and_learned(news, Verdict::New { before: Some(5) }, to(&[BOB]))
    );
    let row = me.node.books().get(BOB).map(|row| (row.version, row.book));
    assert_eq!(row, Some((6, EMMA)));
}

#[test]
fn news_that_is_not_newer_is_stale_changes_no_row_and_is_forwarded() {
    for version in [0, 4, 5] {
        let mut me = node(ME).with_peers(&[ADA, BOB]).knowing(BOB, 5, DUNE);
        let late = rumor(BOB, version);
        let expected = forwarded(late, Verdict::Stale { known: 5 }, false, &[BOB]);
        assert_eq!(me.hear(ADA, late), expected, "version {version}");
        let row = me.node.books().get(BOB).map(|row| (row.version, row.book));
        assert_eq!(row, Some((5, DUNE)), "version {version}");
    }
}

#[test]
fn a_message_seen_before_is_a_duplicate_from_any_sender() {
    let mut me = node(ME).with_peers(&[ADA, BOB]);
    let news = rumor(CY, 1);
    me.hear(ADA, news);
    let again = Message { ttl: 2, ..news };
    assert_eq!(
        me.hear(BOB, again),
        [heard(again, Verdict::Duplicate, Forwarding::Kept)]
    );
}

#[test]
fn an_echo_of_its_own_gossip_is_a_duplicate() {
    let mut me = node(ME).with_peers(&[ADA]);
    me.tell(Input::Start);
    me.tell(Input::Timer(Timer::Gossip(1)));
    let echo = Message {
        uuid: minted(ME, 0),
        ..rumor(ME, 1)
    };
    assert_eq!(
        me.hear(ADA, echo),
        [heard(echo, Verdict::Duplicate, Forwarding::Kept)]
    );
}

#[test]
fn a_newer_message_in_its_own_name_makes_it_raise_its_version_and_keep_its_book() {
    let mut me = node(ME).with_peers(&[ADA, BOB]);
    let forged = rumor(ME, 7);
    assert_eq!(
        me.hear(ADA, forged),
        [heard(
            forged,
            Verdict::Forged { version: 8 },
            Forwarding::Kept
        )]
    );
    assert_eq!((me.node.version(), me.node.favourite()), (8, DUNE));
    assert_eq!(me.node.books().len(), 0, "a node is not in its own table");
}

#[test]
fn an_older_message_in_its_own_name_is_stale_and_is_not_forwarded() {
    for version in [0, 1] {
        let mut me = node(ME).with_peers(&[ADA, BOB]);
        let old = rumor(ME, version);
        assert_eq!(
            me.hear(ADA, old),
            [heard(old, Verdict::Stale { known: 1 }, Forwarding::Kept)],
            "version {version}"
        );
        assert_eq!(me.node.version(), 1);
    }
}

#[test]
fn a_message_with_a_spent_ttl_is_read_but_not_forwarded() {
    for ttl in [0, 1] {
        let mut me = node(ME).with_peers(&[ADA, BOB, CY]);
        let last = Message {
            ttl,
            ..rumor(CY, 1)
        };
        assert_eq!(
            me.hear(ADA, last),
            [heard(last, FIRST, Forwarding::Expired)],
            "ttl {ttl}"
        );
        assert_eq!(me.node.known_version(CY), Some(1), "ttl {ttl}");
    }
}

#[test]
fn without_other_peers_news_is_not_forwarded() {
    let mut me = node(ME).with_peers(&[ADA]).wanting(0);
    let news = rumor(BOB, 1);
    assert_eq!(
        me.hear(ADA, news),
        [heard(news, FIRST, Forwarding::NobodyElse)]
    );
    let mut hermit = node(ME).wanting(0);
    assert_eq!(
        hermit.receive(None, &Packet::Rumor(Kind::RUMOR, news), 0),
        [heard(news, FIRST, Forwarding::NobodyElse)]
    );
}

#[test]
fn a_message_injected_by_a_person_goes_to_every_peer() {
    let mut me = node(ME).with_peers(&[ADA, BOB]).wanting(0);
    let news = rumor(STRANGER, 0);
    let onward = Packet::Rumor(Kind::RUMOR, Message { ttl: 3, ..news });
    assert_eq!(
        me.receive(None, &Packet::Rumor(Kind::RUMOR, news), 0),
        [
            heard(news, FIRST, to(&[ADA, BOB])),
            send(ADA, onward.clone(), 1),
            send(BOB, onward, 1),
        ]
    );
}

#[test]
fn an_unknown_origin_becomes_a_peer_while_there_is_room_and_is_told_at_once() {
    let mut me = node(ME).with_peers(&[ADA, CY]).wanting(3);
    let news = rumor(BOB, 1);
    assert_eq!(me.hear(ADA, news), forwarded(news, FIRST, true, &[BOB, CY]));
    assert_eq!(me.node.peers(), [ADA, BOB, CY]);

    let one_too_many = rumor(NodeId(85), 1);
    assert_eq!(
        me.hear(ADA, one_too_many)[0],
        heard(one_too_many, FIRST, to(&[BOB, CY]))
    );
    assert_eq!(me.node.peers(), [ADA, BOB, CY]);
}

#[test]
fn an_origin_heard_of_through_its_own_message_becomes_a_peer_but_is_not_told_back() {
    let mut me = node(ME);
    let news = rumor(ADA, 1);
    assert_eq!(
        me.hear(ADA, news),
        [heard_and_learned(news, FIRST, Forwarding::NobodyElse)]
    );
    assert_eq!(me.node.peers(), [ADA]);
}

#[test]
fn a_message_dropped_from_a_small_cache_is_forwarded_again_but_is_no_news() {
    let mut me = node(ME)
        .with_peers(&[ADA, BOB])
        .with(|s| s.set(CACHE, 1))
        .wanting(0);
    let first = rumor(CY, 1);
    let second = rumor(BOB, 1);
    me.hear(ADA, first);
    me.hear(ADA, second);
    let expected = forwarded(first, Verdict::Stale { known: 1 }, false, &[BOB]);
    assert_eq!(me.hear(ADA, first), expected);
    assert_eq!((me.node.seen().len(), me.node.seen().forgotten()), (1, 2));
}

// -- membership --

#[test]
fn joining_makes_the_introducer_a_peer_and_asks_it() {
    let mut me = node(ME);
    assert_eq!(me.tell(Input::Join(ADA)), asked(ADA));
    assert_eq!(me.node.peers(), [ADA]);
    assert_eq!(me.tell(Input::Join(ADA)), asked(ADA), "it may ask again");
    assert_eq!(me.node.peers(), [ADA]);
}

#[test]
fn a_newcomer_gets_the_other_peers_and_every_book_under_new_ids_for_one_link() {
    let mut me = node(ME)
        .with_peers(&[BOB, CY])
        .knowing(CY, 4, EMMA)
        .knowing(STRANGER, 0, DUNE);
    let book = |nth, origin, version, book| {
        Packet::Rumor(
            Kind::RUMOR,
            Message {
                uuid: minted(ME, nth),
                origin,
                version,
                ttl: 1,
                book,
            },
        )
    };
    let out = me.receive(Some(ADA), &REQUEST, 1);
    assert_eq!(out[..2], answered(&[BOB, CY], 3));
    assert_eq!(
        out[2..],
        [
            send(ADA, book(0, ME, 1, DUNE), 1),
            send(ADA, book(1, CY, 4, EMMA), 4),
            send(ADA, book(2, STRANGER, 0, DUNE), 4),
        ]
    );
    assert_eq!(me.node.peers(), [ADA, BOB, CY]);
}

#[test]
fn a_newcomer_is_not_told_about_itself() {
    let mut me = node(ME).with_peers(&[ADA, BOB]).knowing(ADA, 2, EMMA);
    let out = me.receive(Some(ADA), &REQUEST, 1);
    assert_eq!(out[..2], answered(&[BOB], 1));
    assert_eq!(out.len(), 3, "its own book is all that is left to tell");
}

#[test]
fn a_newcomer_becomes_a_peer_even_if_no_more_are_wanted() {
    let mut me = node(ME).wanting(0);
    me.receive(Some(ADA), &REQUEST, 1);
    assert_eq!(me.node.peers(), [ADA]);
}

#[test]
fn a_node_takes_all_offered_peers_while_it_has_room_for_them() {
    let mut me = node(ME).with_peers(&[BOB]);
    let offered = Packet::Peers(LIST, Rc::from([CY, ME, ADA, BOB]));
    let introduced = |learned: &[NodeId]| {
        [Output::Report(Report::Introduced {
            by: BOB,
            learned: Rc::from(learned),
        })]
    };
    assert_eq!(me.receive(Some(BOB), &offered, 1), introduced(&[ADA, CY]));
    assert_eq!(me.node.peers(), [ADA, BOB, CY]);
    assert_eq!(me.receive(Some(BOB), &offered, 1), introduced(&[]));
}

#[test]
fn with_room_for_some_offered_peers_a_node_picks_at_random_and_reproducibly() {
    let offered: Rc<[NodeId]> = (100..120).map(NodeId).collect();
    let learned_by = |id: NodeId| {
        let mut me = node(id).with_peers(&[BOB]).wanting(5);
        let out = me.receive(Some(BOB), &Packet::Peers(LIST, Rc::clone(&offered)), 1);
        let [Output::Report(Report::Introduced { by: BOB, learned })] = &out[..] else {
            panic!("{out:?}");
        };
        assert_eq!(me.node.peers()[1..], learned[..], "in order of number");
        learned.to_vec()
    };
    assert_eq!(learned_by(ME), [101, 104, 105, 113].map(NodeId));
    assert_eq!(learned_by(ME), learned_by(ME));
    assert_ne!(learned_by(ME), learned_by(CY), "each node draws for itself");
}

#[test]
fn a_second_draw_gives_other_peers() {
    let offered: Rc<[NodeId]> = (100..120).map(NodeId).collect();
    let mut me = node(ME).wanting(4);
    let mut selections = BTreeSet::new();
    for _ in 0..10 {
        me.receive(Some(BOB), &Packet::Peers(LIST, Rc::clone(&offered)), 1);
        let selection = me.node.peers().to_vec();
        assert_eq!(selection.len(), 4);
        selection.iter().for_each(|&peer| {
            me.tell(Input::Unlink(peer));
        });
        selections.insert(selection);
    }
    assert_eq!(selections.len(), 10);
}

#[test]
fn without_room_no_peer_is_learned() {
    let mut me = node(ME).with_peers(&[BOB]).wanting(1);
    assert_eq!(
        me.receive(Some(BOB), &Packet::Peers(LIST, Rc::from([ADA, CY])), 1),
        [Output::Report(Report::Introduced {
            by: BOB,
            learned: Rc::from([]),
        })]
    );
}

#[test]
fn another_protocol_starts_with_its_own_timer_and_not_with_an_old_one() {
    let mut me = node(ME);
    me.choice = ProtocolConfig::read(&["push-sum"]).expect("there is one");
    let wake = |nth| Output::Wake {
        after: Span::ZERO,
        timer: Timer::Protocol(nth),
    };
    assert_eq!(me.tell(Input::ProtocolChanged), [wake(1)]);
    assert_eq!(me.tell(Input::ProtocolChanged), [wake(2)]);
    let mass = |me: &TestNode| me.node.dissemination().mass().expect("it has one").weight;
    for (nth, weight) in [(1, 0), (2, 1 << 40)] {
        me.tell(Input::Timer(Timer::Protocol(nth)));
        assert_eq!(mass(&me), weight, "timer {nth}");
    }
}

#[test]
fn requests_and_answers_without_a_sender_have_no_effect() {
    let mut me = node(ME);
    for packet in [REQUEST, Packet::Peers(LIST, Rc::from([ADA]))] {
        assert_eq!(me.receive(None, &packet, 0), [Output::Report(Report::Read)]);
    }
    assert_eq!(me.node.peers(), []);
}

#[test]
fn peers_set_by_hand_are_reported_only_if_that_changes_something() {
    let mut me = node(ME).wanting(0);
    let linked = Output::Report(Report::Linked(ADA));
    assert_eq!(me.tell(Input::Link(ADA)), [linked]);
    assert_eq!(me.tell(Input::Link(ADA)), []);
    let unlinked = Output::Report(Report::Unlinked(ADA));
    assert_eq!(me.tell(Input::Unlink(ADA)), [unlinked]);
    assert_eq!(me.tell(Input::Unlink(ADA)), []);
    assert_eq!(me.node.peers(), []);
}

#[test]
fn a_node_is_never_its_own_peer_and_never_sends_to_itself() {
    let mut me = node(ME);
    assert_eq!(me.tell(Input::Link(ME)), []);
    assert_eq!(me.tell(Input::Join(ME)), []);
    me.receive(Some(ADA), &Packet::Peers(LIST, Rc::from([ME])), 1);
    me.hear(ADA, rumor(ME, 3));
    assert_eq!(me.node.peers(), []);
    let started = me.tell(Input::Start);
    assert!(
        !started.iter().any(|o| matches!(o, Output::Send { .. })),
        "{started:?}"
    );
}

#[test]
fn the_number_of_peers_has_a_bound() {
    let mut me = node(ME).wanting(1_000);
    for peer in 0..PEERS_MAX as u32 {
        me.tell(Input::Link(NodeId(10_000 + peer)));
    }
    assert_eq!(me.node.peers().len(), PEERS_MAX);
    assert_eq!(me.tell(Input::Link(ADA)), []);
    let news = rumor(ADA, 1);
    assert!(
        matches!(
            me.hear(BOB, news)[0],
            Output::Report(Report::Heard { learned: false, .. })
        ),
        "it learned one more than the limit"
    );
    assert_eq!(me.node.peers().len(), PEERS_MAX);
}

/// Returns a node with the most peers possible, from 10000 on.
fn full() -> TestNode {
    let peers: Vec<NodeId> = (10_000..).map(NodeId).take(PEERS_MAX).collect();
    node(ME).with_peers(&peers)
}

#[test]
fn a_newcomer_replaces_a_random_peer_of_a_full_introducer() {
    let mut me = full();
    let before = me.node.peers().to_vec();
    let out = me.receive(Some(ADA), &REQUEST, 1);
    assert_eq!(out[..2], answered(&before, 1));
    let dropped = |me: &TestNode, before: &[NodeId]| -> Vec<NodeId> {
        let is_gone = |peer: &&NodeId| !me.node.peers().contains(peer);
        before.iter().filter(is_gone).copied().collect()
    };
    assert_eq!(me.node.peers().len(), PEERS_MAX);
    assert!(me.node.peers().contains(&ADA), "it is no peer");
    assert!(me.node.peers().is_sorted(), "out of order");
    let first = dropped(&me, &before);
    assert_eq!(first.len(), 1);

    let before = me.node.peers().to_vec();
    me.receive(Some(ADA), &REQUEST, 1);
    assert_eq!(me.node.peers(), before, "it is a peer already");

    let mut selections = BTreeSet::from_iter(first);
    for newcomer in 20_000..20_020 {
        let before = me.node.peers().to_vec();
        me.receive(Some(NodeId(newcomer)), &REQUEST, 1);
        selections.extend(dropped(&me, &before));
    }
    assert_eq!(selections.len(), 21);
    let early = selections.iter().filter(|peer| peer.0 < 10_500).count();
    assert!((4..=17).contains(&early), "{selections:?} are not random");
}

#[test]
fn a_full_node_drops_a_random_peer_for_its_introducer() {
    let mut me = full();
    assert_eq!(me.tell(Input::Join(ADA)), asked(ADA));
    assert_eq!(me.node.peers().len(), PEERS_MAX);
    assert!(me.node.peers().contains(&ADA), "the introducer is no peer");
    let before = me.node.peers().to_vec();
    assert_eq!(me.tell(Input::Join(ADA)), asked(ADA));
    assert_eq!(me.node.peers(), before, "it is a peer already");
}

// -- timers --

fn wakes(out: &[Output]) -> Vec<(Timer, Span)> {
    let wake = |output: &Output| match output {
        Output::Wake { after, timer } => Some((*timer, *after)),
        Output::Ring { .. } | Output::Send { .. } | Output::Rider { .. } | Output::Report(_) => {
            None
        }
    };
    out.iter().filter_map(wake).collect()
}

#[test]
fn a_started_node_sets_its_gossip_timer_within_the_first_period() {
    let mut phases = BTreeSet::new();
    for port in 1..=200 {
        let out = node(NodeId(port)).tell(Input::Start);
        let [Output::Wake { after, timer }] = out[..] else {
            panic!("{out:?}");
        };
        assert_eq!(timer, Timer::Gossip(1));
        assert!(after < GOSSIP, "{after}");
        phases.insert(after);
    }
    assert_eq!(phases.len(), 200, "nodes gossip at the same time");
    let early = phases.iter().filter(|p| **p < Span::from_secs(1)).count();
    assert!((70..130).contains(&early), "{early} in the first half");
}

#[test]
fn a_started_node_sets_its_repick_timer_within_the_second_period() {
    let every = Span::from_secs(3);
    for port in 1..=50 {
        let mut one = node(NodeId(port)).with(|s| s.set(REPICK, period(Some(every))));
        let wakes = wakes(&one.tell(Input::Start));
        let [(Timer::Gossip(1), _), (Timer::Repick(1), after)] = wakes[..] else {
            panic!("{wakes:?}");
        };
        assert!((every..every + every).contains(&after), "{after}");
    }
}

#[test]
fn periods_that_are_off_set_no_timer() {
    let mut me = node(ME).with(|s| s.set(settings::GOSSIP, period(None)));
    assert_eq!(me.tell(Input::Start), []);
    assert_eq!(me.tell(Input::GossipChanged), []);
    assert_eq!(me.tell(Input::RepickChanged), []);
}

#[test]
fn the_gossip_timer_tells_every_peer_the_favourite_and_is_set_again() {
    let mut me = node(ME).with_peers(&[ADA, BOB]);
    me.tell(Input::Start);
    let message = |nth| Message {
        uuid: minted(ME, nth),
        origin: ME,
        version: 1,
        ttl: 8,
        book: DUNE,
    };
    for nth in 0..3 {
        assert_eq!(
            me.tell(Input::Timer(Timer::Gossip(1))),
            [
                Output::Report(Report::Gossiped {
                    message: message(nth),
                    to: Rc::from([ADA, BOB]),
                }),
                send(ADA, Packet::Rumor(Kind::RUMOR, message(nth)), 1),
                send(BOB, Packet::Rumor(Kind::RUMOR, message(nth)), 1),
                Output::Wake {
                    after: GOSSIP,
                    timer: Timer::Gossip(1),
                },
            ]
        );
    }
}

#[test]
fn without_peers_gossip_reaches_no_node_and_goes_on() {
    let mut me = node(ME);
    me.tell(Input::Start);
    let out = me.tell(Input::Timer(Timer::Gossip(1)));
    assert!(
        matches!(&out[..], [Output::Report(Report::Gossiped { to, .. }), Output::Wake { .. }] if to.is_empty()),
        "{out:?}"
    );
}

#[test]
fn a_new_gossip_period_restarts_the_timer_and_voids_the_old_one() {
    let mut me = node(ME).with_peers(&[ADA]);
    me.tell(Input::Start);
    me.settings
        .set(settings::GOSSIP, period(Some(Span::from_millis(500))));
    let again = wakes(&me.tell(Input::GossipChanged));
    let [(Timer::Gossip(2), after)] = again[..] else {
        panic!("{again:?}");
    };
    assert!(after < Span::from_millis(500), "{after}");
    assert_eq!(me.tell(Input::Timer(Timer::Gossip(1))), [], "an old token");
    assert_eq!(me.tell(Input::Timer(Timer::Gossip(3))), [], "no token yet");
    let out = me.tell(Input::Timer(Timer::Gossip(2)));
    assert_eq!(
        wakes(&out),
        [(Timer::Gossip(2), Span::from_millis(500))],
        "the new period"
    );
    me.settings.set(settings::GOSSIP, period(None));
    assert_eq!(me.tell(Input::GossipChanged), []);
    assert_eq!(me.tell(Input::Timer(Timer::Gossip(2))), [], "gossip is off");
}

#[test]
fn a_new_repick_period_restarts_the_timer_and_voids_the_old_one() {
    let every = Span::from_secs(3);
    let mut me = node(ME).with(|s| s.set(REPICK, period(Some(GOSSIP))));
    me.tell(Input::Start);
    me.settings.set(REPICK, period(Some(every)));
    let again = wakes(&me.tell(Input::RepickChanged));
    let [(Timer::Repick(2), after)] = again[..] else {
        panic!("{again:?}");
    };
    assert!((every..every + every).contains(&after), "{after}");
    assert_eq!(me.tell(Input::Timer(Timer::Repick(1))), [], "an old token");
    let out = me.tell(Input::Timer(Timer::Repick(2)));
    assert_eq!(wakes(&out), [(Timer::Repick(2), every)], "the new period");
    me.settings.set(REPICK, period(None));
    assert_eq!(me.tell(Input::RepickChanged), []);
    assert_eq!(me.tell(Input::Timer(Timer::Repick(2))), [], "repick is off");
}

#[test]
fn a_new_period_of_one_timer_does_not_affect_the_other() {
    let mut me = node(ME)
        .with_peers(&[ADA])
        .with(|s| s.set(REPICK, period(Some(GOSSIP))));
    me.tell(Input::Start);
    me.tell(Input::GossipChanged);
    let picks = me.tell(Input::Timer(Timer::Repick(1)));
    assert_eq!(wakes(&picks), [(Timer::Repick(1), GOSSIP)]);
    me.tell(Input::RepickChanged);
    let gossips = me.tell(Input::Timer(Timer::Gossip(2)));
    assert_eq!(wakes(&gossips), [(Timer::Gossip(2), GOSSIP)]);
}

#[test]
fn timers_of_an_earlier_incarnation_are_void() {
    let mut me = node(ME)
        .with_peers(&[ADA])
        .with(|s| s.set(REPICK, period(Some(GOSSIP))));
    me.tell(Input::Start);
    let wakes = wakes(&me.come_back(false));
    assert_eq!(
        wakes.iter().map(|&(timer, _)| timer).collect::<Vec<_>>(),
        [Timer::Gossip(2), Timer::Repick(2)]
    );
    assert_eq!(me.tell(Input::Timer(Timer::Gossip(1))), []);
    assert_eq!(me.tell(Input::Timer(Timer::Repick(1))), []);
    assert_eq!(me.node.version(), 1);
}

#[test]
fn each_incarnation_has_its_own_offset_in_the_period() {
    let mut me = node(ME);
    let mut places: Vec<_> = wakes(&me.tell(Input::Start));
    for _ in 0..9 {
        places.extend(wakes(&me.come_back(false)));
    }
    let places: BTreeSet<Span> = places.into_iter().map(|(_, after)| after).collect();
    assert_eq!(places.len(), 10);
}

// -- favourites --

#[test]
fn a_new_favourite_is_a_new_version() {
    let mut me = node(ME);
    for (book, version) in [(EMMA, 2), (DUNE, 3), (DUNE, 4)] {
        let picked = Report::Picked { book, version };
        assert_eq!(me.tell(Input::Pick(book)), [Output::Report(picked)]);
        assert_eq!((me.node.favourite(), me.node.version()), (book, version));
        assert_eq!(me.node.known_version(ME), Some(version));
    }
}

#[test]
fn repicking_makes_a_version_with_another_book_and_repeats_after_a_period() {
    let every = Span::from_secs(3);
    let mut me = node(ME).with(|s| s.set(REPICK, period(Some(every))));
    me.tell(Input::Start);
    let mut picked = BTreeSet::new();
    for version in 2..1_502 {
        let before = me.node.favourite();
        let out = me.tell(Input::Timer(Timer::Repick(1)));
        let book = me.node.favourite();
        assert_eq!(
            out,
            [
                Output::Report(Report::Picked { book, version }),
                Output::Wake {
                    after: every,
                    timer: Timer::Repick(1),
                },
            ]
        );
        assert_ne!(book, before, "the same book again");
        picked.insert(book.0);
    }
    let last = picked.last().copied().unwrap_or_default();
    assert!((last as usize) < SHELF.len(), "{last} is not on the shelf");
    assert!(picked.len() > SHELF.len() * 9 / 10, "{}", picked.len());
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_book_that_is_not_on_the_shelf_can_be_followed_by_any_that_is() {
    let mut me = node(ME).with(|s| s.set(REPICK, period(Some(GOSSIP))));
    me.tell(Input::Start);
    let mut picked = BTreeSet::new();
    for _ in 0..SHELF.len() * 10 {
        me.tell(Input::Pick(BookId(100_000)));
        me.tell(Input::Timer(Timer::Repick(1)));
        picked.insert(me.node.favourite().0 as usize);
    }
    assert_eq!(picked, (0..SHELF.len()).collect());
}

#[test]
fn the_version_stops_at_its_maximum() {
    let mut me = node(ME).with_peers(&[ADA]);
    let most = |uuid, version| Message {
        uuid: Uuid::from_u128(uuid),
        ..rumor(ME, version)
    };
    let forged = most(1, VERSION_MAX - 1);
    let verdict = Verdict::Forged {
        version: VERSION_MAX,
    };
    assert_eq!(
        me.hear(ADA, forged),
        [heard(forged, verdict, Forwarding::Kept)]
    );
    let picked = Report::Picked {
        book: EMMA,
        version: VERSION_MAX,
    };
    assert_eq!(me.tell(Input::Pick(EMMA)), [Output::Report(picked)]);
    let again = most(2, VERSION_MAX);
    let verdict = Verdict::Stale { known: VERSION_MAX };
    assert_eq!(
        me.hear(ADA, again),
        [heard(again, verdict, Forwarding::Kept)]
    );

    let mut me = node(ME);
    let verdict = Verdict::Forged {
        version: VERSION_MAX,
    };
    assert_eq!(
        me.hear(ADA, again),
        [heard(again, verdict, Forwarding::Kept)]
    );
    assert_eq!(me.node.version(), VERSION_MAX);
}

// -- incarnations --

#[test]
fn a_restart_keeps_books_and_peers_and_forgets_the_messages_seen() {
    let mut me = node(ME).with_peers(&[ADA]);
    me.tell(Input::Start);
    me.tell(Input::Pick(EMMA));
    me.hear(ADA, rumor(BOB, 3));
    me.node.reincarnate(Memory::Books);
    assert_eq!((me.node.version(), me.node.favourite()), (2, EMMA));
    assert_eq!(me.node.incarnation(), 1);
    assert_eq!(me.node.known_version(BOB), Some(3));
    assert_eq!(me.node.peers(), [ADA, BOB]);
    assert_eq!(me.node.seen().len(), 0, "the cache survived the restart");
    let again = rumor(BOB, 3);
    assert_eq!(
        me.hear(ADA, again)[0],
        heard(again, Verdict::Stale { known: 3 }, to(&[BOB])),
        "not a duplicate, because the cache is empty; not news, because the book is known"
    );
}

#[test]
fn a_blank_restart_keeps_only_its_version_and_its_introducer() {
    let mut me = node(ME).with_peers(&[ADA, BOB]).knowing(CY, 2, DUNE);
    me.tell(Input::Join(BOB));
    me.tell(Input::Pick(EMMA));
    me.node.reincarnate(Memory::Blank);
    assert_eq!(me.node.books().len(), 0, "books survived a blank restart");
    assert_eq!(me.node.peers(), []);
    assert_eq!((me.node.version(), me.node.favourite()), (2, EMMA));
    let started = me.tell(Input::Start);
    assert_eq!(started[1..], asked(BOB));
    assert_eq!(me.node.peers(), [BOB]);
    let picked = Report::Picked {
        book: DUNE,
        version: 3,
    };
    assert_eq!(me.tell(Input::Pick(DUNE)), [Output::Report(picked)]);
}

#[test]
fn every_incarnation_asks_the_latest_introducer_again() {
    let mut me = node(ME);
    me.tell(Input::Join(ADA));
    me.tell(Input::Join(BOB));
    for blank in [false, true, false] {
        let out = me.come_back(blank);
        assert_eq!(out[1..], asked(BOB));
    }
}

#[test]
fn no_message_id_is_drawn_twice_in_any_incarnation() {
    let mut me = node(ME).with_peers(&[ADA, BOB]).knowing(CY, 1, EMMA);
    let mut drawn = BTreeSet::new();
    let mut count = 0;
    let mut collect = |out: Vec<Output>| {
        for output in out {
            if let Output::Send {
                to: ADA,
                packet: Packet::Rumor(Kind::RUMOR, message),
                ..
            } = output
            {
                assert_eq!(message.uuid.get_version_num(), 4);
                drawn.insert(message.uuid);
                count += 1;
            }
        }
    };
    me.tell(Input::Start);
    for life in 0..5 {
        let token = me.node.gossip_token;
        for _ in 0..50 {
            collect(me.tell(Input::Timer(Timer::Gossip(token))));
            collect(me.receive(Some(ADA), &REQUEST, 1));
        }
        me.come_back(life % 2 == 0);
        me.tell(Input::Link(ADA));
    }
    assert_eq!(drawn.len(), count);
    assert!(count >= 500, "only {count} were drawn");
}
