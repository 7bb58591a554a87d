//! Protocols written as scripts in Rhai, which run in the page and in the terminal alike.
//!
//! A script defines functions that are called when something happens at a node ([`HOOKS`]). Its state is the map `this`. The node's
//! tables follow `this.books`.

use std::rc::Rc;

use rhai::{Dynamic, Map};

use super::{
    Arrival, Context, CustomProtocol, DrawKey, Forwarding, Host, KnownBook, Report, Verdict,
};
use crate::base::heap::RC_OVERHEAD;
use crate::message::{BookId, CustomPacket, Message, NodeId, Place};

use answers::Answers;
use books::{BooksChange, read_row, row_of};
pub(crate) use budget::Budget;
use budget::InvariantState;
pub use engine::{BYTES_MAX, Call, HOOKS, Mistake, Outgoing, Program, STEPS_MAX, Turn, Unmet};
pub(crate) use engine::{Condition, Token, Tokens, Trace};
use engine::{IdSource, ON_REQUEST, TimerRequest};
pub(crate) use findings::{Finding, Findings};
use memory::{GrowthWatch, SizeLimit, Timers};
use messages::{Content, lost_field, of_message, prepared};
use values::{brief, heap_bytes, map_of, port_text, to_json};

mod answers;
mod books;
mod budget;
mod engine;
mod findings;
mod json;
mod marked;
mod memory;
mod messages;
pub mod values;

/// The purposes of random draws: choosing peers for a rumor, as built-in protocols do, and everything else.
const ABOUT_NEWS: u8 = 1;
const ANY: u8 = 2;

/// The work of writing or reading a byte of a message.
const BYTE_WORK: u64 = 10;

/// The work of the network and the log for a rumor, and for any other message.
const RUMOR_WORK: u64 = 1_000;
const DATA_WORK: u64 = 4_000;
/// The most IDs that are kept in `this.seen`.
const SEEN_MAX: usize = 600;

/// The length of a value on a node's card, in characters.
const FACT_CHARS: usize = 24;

/// Built-in protocols as scripts, to read and to change: their names and texts.
pub const EXAMPLES: [(&str, &str); 3] = [
    ("Flooding", include_str!("../../protocols/flooding.rhai")),
    (
        "Infect and die",
        include_str!("../../protocols/infect-and-die.rhai"),
    ),
    (
        "Anti-entropy",
        include_str!("../../protocols/anti-entropy.rhai"),
    ),
];

/// A node's copy of a script, with its state.
#[derive(Clone, Debug)]
pub struct Script {
    program: Rc<Program>,
    /// The map `this`.
    state: Dynamic,
    /// The nodes in `this.peers`; with the node itself if it can contact everybody.
    pool: Rc<[NodeId]>,
    /// The number of calls, which makes the random draws of each different.
    calls: u64,
    /// Whether all of `this.books` may differ from the stored table, not only the row that a rumor is about.
    may_all_rows_differ: bool,
    /// The favourite and the version that its own row of `this.books` is known to have.
    own_row: Option<(BookId, u64)>,
    /// The latest message that has arrived.
    latest_arrival: Option<Arrival>,
    books_change: Option<BooksChange>,
    timers: Timers,
    size_limit: SizeLimit,
    growth_watch: GrowthWatch,
    answers: Answers,
}

/// The messages of a call that can be sent, each with its receiver.
type Messages = Vec<(NodeId, Content)>;

/// A limit of the room that a call has exceeded.
struct Exceeded {
    why: String,
    /// The place of the message or the timer that is to blame.
    place: Option<Place>,
}

impl Exceeded {
    /// Returns a function that blames a place for a reason.
    fn at(place: Option<Place>) -> impl Fn(String) -> Self + Copy {
        move |why| Self { why, place }
    }
}

impl CustomProtocol for Script {
    fn name(&self) -> &str {
        self.program.name()
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        let cx = &mut *node.cx;

        let mut books = Map::new();
        let known = cx.me.books().iter();
        for (origin, row) in known.filter(|(_, row)| row.book != BookId::GONE) {
            let title = cx.around.directory.title(row.book);
            let port = port_text(origin).to_string();
            books.insert(port.into(), row_of(title, row.version));
        }
        let seen = Dynamic::from_array(Vec::new());
        self.state = map_of([
            ("port", port_text(cx.me.id())),
            ("books", books.into()),
            ("seen", seen),
        ]);
        self.own_row = None;
        self.update_favourite(cx);
        let book = cx.around.directory.title(cx.me.favourite()).to_string();
        self.books_change = Some(BooksChange::of(self.program.place_of("on_start"), None));
        warn(self.program.warnings().to_vec(), cx);
        self.handle("on_start", vec![book.into()], node);
        self.begin_answers(node.cx);
    }

    fn news(&mut self, node: &mut Host<'_, '_>) {
        self.update_favourite(node.cx);
        self.handle("on_news", Vec::new(), node);
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        self.handle("on_timer", Vec::new(), node);
    }

    fn timer(&mut self, number: u32, node: &mut Host<'_, '_>) {
        if let Some(value) = node.request.take() {
            node.cx.out.findings().request = Some(value);
            let request = map_of([("value", i64::from(value).into())]);
            return self.handle(ON_REQUEST, vec![request], node);
        }
        let what = self.timers.take(number);
        self.handle("on_wake", vec![what], node);
    }

    fn peer(&mut self, peer: NodeId, is_peer: bool, node: &mut Host<'_, '_>) {
        self.handle("on_peer", vec![port_text(peer), is_peer.into()], node);
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        let is_rumor = node.cx.arrival.is_some_and(|arrival| arrival.is_rumor);
        let sender = from.map_or(Dynamic::UNIT, port_text);
        self.latest_arrival = node.cx.arrival;
        match packet.rumors.first().filter(|_| is_rumor) {
            Some(rumor) => self.handle_rumor(*rumor, sender, node),
            None if node.cx.out.budget.is_stopped => {}
            None => {
                node.cx.out.budget.work += BYTE_WORK * packet.data.len() as u64;
                let sent = self.call(
                    "on_message",
                    vec![json::parse(&packet.data), sender],
                    None,
                    node.cx,
                );
                learn_all(self.unstored_rows(None, node.cx), node.cx);
                send(sent, None, node);
            }
        }
        self.end_event(node.cx);
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        let Ok(state) = self.state.as_map_ref() else {
            return Vec::new();
        };
        let is_shown = |key: &str| !["port", "peers", "books"].contains(&key);
        let fact = |value: &Dynamic| match (value.as_array_ref(), value.as_map_ref()) {
            (Ok(list), _) => list.len().to_string(),
            (_, Ok(map)) => map.len().to_string(),
            _ => brief(&to_json(value), FACT_CHARS),
        };
        let shown = state.iter().filter(|(key, _)| is_shown(key));
        let facts = shown.map(|(key, value)| format!("{key}: {}", fact(value)));
        vec![("remembers", facts.collect::<Vec<_>>().join(", "))]
    }

    fn variables(&self) -> serde_json::Value {
        to_json(&self.state)
    }

    fn heap_bytes(&self) -> usize {
        heap_bytes(&self.state) + self.timers.heap_bytes() + size_of_val(&*self.pool) + RC_OVERHEAD
    }
}

impl Script {
    /// Returns the protocol of a program.
    #[must_use]
    pub fn new(program: Rc<Program>) -> Self {
        Self {
            program,
            state: Map::new().into(),
            pool: Rc::default(),
            calls: 0,
            may_all_rows_differ: false,
            own_row: None,
            latest_arrival: None,
            books_change: None,
            timers: Timers::default(),
            size_limit: SizeLimit::default(),
            growth_watch: GrowthWatch::default(),
            answers: Answers::default(),
        }
    }

    /// Updates `this.peers` if the node's peers have changed.
    fn update_peers(&mut self, cx: &Context<'_>) {
        let is_changed = *self.pool != *cx.pool();
        if is_changed {
            self.pool = cx.pool().into();
        }
        put_peers(&mut self.state, is_changed, cx);
    }

    /// Updates the node's own row in `this.books` if it has a new favourite.
    fn update_favourite(&mut self, cx: &Context<'_>) {
        let version = cx.me.version();
        let own_row = (cx.me.favourite(), version);
        if self.own_row.replace(own_row) == Some(own_row) {
            return;
        }
        let title = cx.around.directory.title(cx.me.favourite());
        let port = port_text(cx.me.id()).to_string();
        let is_current =
            |row: &Dynamic| read_row(row).is_some_and(|row| row.0 == version && *row.1 == **title);
        if let Ok(mut state) = self.state.as_map_mut()
            && let Some(books) = state.get_mut("books")
            && let Ok(mut books) = books.as_map_mut()
            && !books.get(port.as_str()).is_some_and(is_current)
        {
            books.insert(port.into(), row_of(title, version));
        }
    }

    /// Calls a function of the script, if it has one with that name, and returns the messages that it sent. `peers_key` is the key of its
    /// first choice of peers.
    fn call(
        &mut self,
        function: &str,
        arguments: Vec<Dynamic>,
        peers_key: Option<DrawKey>,
        cx: &mut Context<'_>,
    ) -> Messages {
        if !self.program.has(function) || cx.out.budget.is_stopped {
            return Vec::new();
        }
        self.update_peers(cx);
        let turn = self.next_turn(peers_key, cx);
        let (mut turn, result) = self
            .program
            .call(function, arguments, &mut self.state, turn);
        self.take_effects(&mut turn, cx);
        let mut mistakes = Vec::new();
        let sent = self.carry_out(&mut turn, &mut mistakes, cx);
        mistakes.extend(result.err());
        let sent = sent.unwrap_or_else(|Exceeded { why, place }| {
            cx.out.budget.is_stopped = true;
            let place = place.unwrap_or_else(|| self.program.place_of(function));
            mistakes.push(Mistake::new(
                place,
                &format!("the script was stopped at all nodes: {why}"),
            ));
            Vec::new()
        });
        for Mistake { place, sentence } in mistakes {
            cx.report(Report::Noted {
                text: sentence.into(),
                place: Some(place),
            });
        }
        sent
    }

    /// Returns what the next call can use.
    fn next_turn(&mut self, peers_key: Option<DrawKey>, cx: &Context<'_>) -> Turn {
        self.calls += 1;
        Turn {
            draws: Some(cx.draws(self.program.built_in_twin().unwrap_or(cx.protocol))),
            peers_key,
            next_key: Some(DrawKey {
                nth: self.calls,
                ..cx.round_key(ANY)
            }),
            pool: Rc::clone(&self.pool),
            ids: Some(IdSource {
                seed: cx.around.seed,
                node: cx.me.id(),
                next: cx.me.uuids_drawn,
            }),
            now: cx.now,
            ..Turn::default()
        }
    }

    /// Takes over what a call has done that cannot exceed a limit of the room.
    fn take_effects(&mut self, turn: &mut Turn, cx: &mut Context<'_>) {
        if let Some(change) = turn.books_change.take() {
            change.add_to(&mut self.books_change);
            self.own_row = None;
        }
        turn.warnings
            .extend(self.growth_watch.look(&self.state, &self.program, cx.now));
        warn(std::mem::take(&mut turn.warnings), cx);
        cx.out.budget.has_forgotten |= self.forget_old_ids(cx.around.rules.cache() as usize);
        while turn.ids.is_some_and(|ids| cx.me.uuids_drawn < ids.next) {
            cx.mint();
        }
        for text in &turn.printed {
            let text = text.as_str().into();
            cx.report(Report::Noted { text, place: None });
        }
    }

    /// Sets the timers of a call, and returns its messages. Those that cannot be sent are added to the `mistakes`.
    fn carry_out(
        &mut self,
        turn: &mut Turn,
        mistakes: &mut Vec<Mistake>,
        cx: &mut Context<'_>,
    ) -> Result<Messages, Exceeded> {
        let last_timer = turn.timers.last().map(|timer| timer.place);
        let cause = turn
            .sent
            .last()
            .map(|outgoing| outgoing.place)
            .or(last_timer);
        cx.out
            .budget
            .spend(turn.work, cx.now)
            .map_err(Exceeded::at(cause))?;
        let mut timers = Vec::new();
        for TimerRequest {
            after,
            value,
            place,
        } in turn.timers.drain(..)
        {
            let bytes = self
                .program
                .bytes_of(&value)
                .map_err(Exceeded::at(Some(place)))?;
            timers.push((after, self.timers.add(value, bytes)));
        }
        self.size_limit.add_call(turn.work, turn.growth);
        if let Err(why) = self
            .size_limit
            .check(&self.state, &self.timers, &self.program, cx)
        {
            // Nothing else should have to go through a state that is too large.
            (self.state, self.timers) = (Map::new().into(), Timers::default());
            return Err(Exceeded { why, place: None });
        }
        Budget::check_timers(self.timers.len()).map_err(Exceeded::at(last_timer))?;
        let sent = self.prepare_messages(&turn.sent, mistakes, cx)?;
        for (after, number) in timers {
            cx.wake(after, 0, cx.me.id(), number);
        }
        Ok(sent)
    }

    /// Returns messages ready for the network, and counts their cost. Those that cannot be sent are added to the `mistakes`.
    fn prepare_messages(
        &self,
        all: &[Outgoing],
        mistakes: &mut Vec<Mistake>,
        cx: &mut Context<'_>,
    ) -> Result<Messages, Exceeded> {
        let (mut sent, mut latest_rumor) = (Vec::with_capacity(all.len()), None);
        for outgoing in all {
            let blame = Exceeded::at(Some(outgoing.place));
            let message = prepared(outgoing, &mut latest_rumor, cx);
            if sent.is_empty() && matches!(message, Ok((_, Content::Rumor(_)))) {
                warn(Vec::from_iter(lost_field(outgoing)), cx);
            }
            let (work, bytes) = match &message {
                Ok((_, Content::Rumor(_))) => (RUMOR_WORK, 0),
                Ok((_, Content::Data(packet))) => (DATA_WORK, packet.data.len() as u64),
                Err(_) => (
                    DATA_WORK,
                    self.program.bytes_of(&outgoing.message).map_err(blame)?,
                ),
            };
            cx.out
                .budget
                .spend(work + BYTE_WORK * bytes, cx.now)
                .map_err(blame)?;
            match message {
                Ok(message) => {
                    cx.out.budget.send(bytes).map_err(blame)?;
                    sent.push(message);
                }
                Err(mistake) => mistakes.push(mistake),
            }
        }
        Ok(sent)
    }

    /// Drops the oldest items of `this.seen`, as the cache of all nodes does. Returns whether there were any.
    fn forget_old_ids(&mut self, cache: usize) -> bool {
        if let Ok(mut state) = self.state.as_map_mut()
            && let Some(Ok(mut seen)) = state.get_mut("seen").map(Dynamic::as_array_mut)
        {
            let old = seen.len().saturating_sub(cache.min(SEEN_MAX));
            return seen.drain(..old).count() > 0;
        }
        false
    }

    /// Handles an event that is not a message.
    fn handle(&mut self, function: &str, arguments: Vec<Dynamic>, node: &mut Host<'_, '_>) {
        self.may_all_rows_differ = true;
        let peers_key = (function == "on_timer").then(|| node.cx.round_key(0));
        let sent = self.call(function, arguments, peers_key, node.cx);
        send(sent, None, node);
        self.end_event(node.cx);
    }

    /// Lets the believed table follow `this.books`, and checks the invariant. Neither has an effect on the run.
    fn end_event(&mut self, cx: &mut Context<'_>) {
        self.forget_answer(cx);
        if let Some(change) = self.books_change.take()
            && let Some(why) = books::follow(&self.state, &change, self.latest_arrival, cx)
        {
            warn(vec![Mistake::new(change.place, &why)], cx);
        }
        let budget = &cx.out.budget;
        if self.program.has_invariant()
            && !budget.is_stopped
            && budget.invariant != InvariantState::Failed
        {
            self.check_invariant(cx);
        }
    }

    fn check_invariant(&self, cx: &mut Context<'_>) {
        let mut state = self.state.clone();
        put_peers(&mut state, *self.pool != *cx.pool(), cx);
        let turn = Turn {
            now: cx.now,
            ..Turn::default()
        };
        let (turn, broken) = self.program.check_invariant(state, turn);
        let is_first = cx.out.budget.invariant == InvariantState::Untried;
        cx.out.budget.invariant = if broken.is_some() {
            InvariantState::Failed
        } else {
            InvariantState::Holds
        };
        let findings = cx.out.findings();
        findings.work += turn.work;
        // A script may be older than invariants, and have a helper of that name.
        let helper = broken
            .as_ref()
            .filter(|_| is_first)
            .and_then(|_| self.program.invariant_as_helper());
        if let Some(warning) = helper {
            findings.warnings.push(warning);
        } else {
            findings.warnings.extend(turn.warnings);
            findings.broken = broken;
        }
    }

    /// Handles a rumor.
    fn handle_rumor(&mut self, rumor: Message, sender: Dynamic, node: &mut Host<'_, '_>) {
        let cx = &mut *node.cx;
        let is_first = cx.see(rumor.uuid);
        let is_own = rumor.origin == cx.me.id();
        let forged = (is_own && is_first).then(|| cx.take(&rumor));
        let is_new_peer =
            self.program.learns_peers() && is_first && !is_own && cx.meet(rumor.origin);
        let value = of_message(&rumor, cx.around.directory, &self.program);
        let sent = self.call("on_message", vec![value, sender], None, cx);
        let onward = forwarding(&rumor, &sent, is_first && !is_own);
        let mut rows = self.unstored_rows(Some(rumor.origin), cx);
        let place = rows.iter().position(|(origin, _)| *origin == rumor.origin);
        match place.map(|place| rows.remove(place)) {
            Some((_, row)) => {
                let message = Message {
                    version: row.version,
                    book: row.book,
                    ..rumor
                };
                learn(message, row, onward, is_new_peer, cx);
            }
            None => {
                let known = cx.me.known_version(rumor.origin).unwrap_or_default();
                let verdict = if is_first {
                    forged.unwrap_or(Verdict::Stale { known })
                } else {
                    Verdict::Duplicate
                };
                cx.report(Report::Heard {
                    message: rumor,
                    verdict,
                    onward,
                    learned: is_new_peer,
                });
            }
        }
        learn_all(rows, cx);
        // A rumor cannot change a node's own favourite, whatever the script makes of it.
        self.update_favourite(cx);
        node.has_news |= matches!(forged, Some(Verdict::Forged { .. }));
        send(sent, Some(rumor), node);
    }

    /// Returns the rows of `this.books` that differ from the stored table, after a message that may be a rumor `about` a node. Changes
    /// of other rows during a rumor are found after the next round.
    fn unstored_rows(
        &mut self,
        about: Option<NodeId>,
        cx: &mut Context<'_>,
    ) -> Vec<(NodeId, KnownBook)> {
        if cx.out.budget.is_stopped {
            return Vec::new();
        }
        let may_all_differ = std::mem::take(&mut self.may_all_rows_differ);
        books::unstored_rows(&self.state, about.filter(|_| !may_all_differ), cx)
    }
}

/// Sets `this.peers` in a state, if it is missing or the peers have changed.
fn put_peers(state: &mut Dynamic, is_changed: bool, cx: &Context<'_>) {
    if let Ok(mut state) = state.as_map_mut()
        && (is_changed || !state.contains_key("peers"))
    {
        let peers = cx.peers_but(None);
        let peers: Vec<Dynamic> = peers.iter().copied().map(port_text).collect();
        state.insert("peers".into(), peers.into());
    }
}

/// Returns what a node has done with a rumor, which may be news to it, by the messages that it sent.
fn forwarding(rumor: &Message, sent: &Messages, is_news: bool) -> Forwarding {
    let receivers = sent.iter().filter_map(|(to, content)| match content {
        Content::Rumor(message) if message.uuid == rumor.uuid => Some(*to),
        _ => None,
    });
    let receivers: Vec<NodeId> = receivers.collect();
    if !receivers.is_empty() {
        Forwarding::Forwarded(receivers.into())
    } else if is_news && rumor.ttl <= 1 {
        Forwarding::Expired
    } else {
        Forwarding::Kept
    }
}

fn warn(warnings: Vec<Mistake>, cx: &mut Context<'_>) {
    if !warnings.is_empty() {
        cx.out.findings().warnings.extend(warnings);
    }
}

/// Sends messages. `arrived` is the rumor that caused them.
fn send(sent: Messages, arrived: Option<Message>, node: &mut Host<'_, '_>) {
    let (sender, arrived) = (node.cx.me.id(), arrived.map(|rumor| rumor.uuid));
    let mut told: Vec<(Message, Vec<NodeId>)> = Vec::new();
    for (to, content) in &sent {
        if let Content::Rumor(message) = content
            && message.origin == sender
            && Some(message.uuid) != arrived
        {
            match told
                .iter_mut()
                .find(|(other, _)| other.uuid == message.uuid)
            {
                Some((_, receivers)) => receivers.push(*to),
                None => told.push((*message, vec![*to])),
            }
        }
    }
    for (message, to) in told {
        node.cx.report(Report::Gossiped {
            message,
            to: to.into(),
        });
    }
    for (to, content) in sent {
        match content {
            Content::Rumor(message) => {
                let row = node.cx.me.row(message.origin);
                let hops = if Some(message.uuid) == arrived {
                    node.cx.hops()
                } else {
                    row.map_or(0, |row| row.hops)
                };
                node.cx.tell(&[to], message, hops + 1);
            }
            Content::Data(packet) => node.send(to, packet),
        }
    }
}

/// Puts a row of `this.books` into the stored table, and reports the message that it came with.
fn learn(
    message: Message,
    row: KnownBook,
    onward: Forwarding,
    is_new_peer: bool,
    cx: &mut Context<'_>,
) {
    let before = cx.me.known_version(message.origin);
    cx.me.put(cx.round_began(), message.origin, row);
    let verdict = Verdict::New { before };
    cx.report(Report::Heard {
        message,
        verdict,
        onward,
        learned: is_new_peer,
    });
}

/// Stores rows that no rumor was about.
fn learn_all(rows: Vec<(NodeId, KnownBook)>, cx: &mut Context<'_>) {
    for (origin, row) in rows {
        learn(cx.rumor(origin, row), row, Forwarding::Kept, false, cx);
    }
}

#[cfg(test)]
mod tests;
