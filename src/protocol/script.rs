//! Protocols written as scripts in Rhai, which run in the page and in the terminal alike.
//!
//! A script defines functions that are called when something happens at a node ([`HOOKS`]). Its state is the map `this`. The node's
//! tables follow `this.books`.

use std::collections::BTreeMap;
use std::rc::Rc;

use rhai::{Dynamic, Map};

use super::{
    Arrival, Context, CustomProtocol, Dissemination, DrawKey, Forwarding, Host, KnownBook, Report,
    Source, Verdict,
};
use crate::base::heap::RC_OVERHEAD;
use crate::message::{BookId, CustomPacket, Message, NodeId, Place};

use books::{read_row, row_of};
pub(crate) use budget::Budget;
pub use engine::{BYTES_MAX, Call, HOOKS, Mistake, Outgoing, Program, STEPS_MAX, Turn, Unmet};
pub(crate) use engine::{Condition, Trace};
pub(crate) use findings::{Finding, Findings};
use messages::{Content, lost_field, of_message, prepared};
use values::{brief, heap_bytes, map_of, of_json, port_text, to_json};

mod books;
mod budget;
mod engine;
mod findings;
mod marked;
mod messages;
pub mod values;

/// The purposes of random draws: choosing peers for a rumor, as built-in protocols do, and everything else.
const ABOUT_NEWS: u8 = 1;
const ANY: u8 = 2;

/// The work of writing or reading a byte of a message, and of comparing a row of `this.books` with the node's table.
const BYTE_WORK: u64 = 10;
const ROW_WORK: u64 = 200;
/// The work of the network and the log for a rumor, and for any other message.
const RUMOR_WORK: u64 = 1_000;
const DATA_WORK: u64 = 4_000;
/// The bytes of a row in the node's table.
const ROW_BYTES: u64 = 64;
/// The work after which a node's state is measured again. It can grow by at most eight bytes for each unit.
const UNMEASURED_MAX: u64 = 50_000;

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
    /// Whether all of `this.books` may differ from the node's table, not only the row that a rumor is about.
    is_unchecked: bool,
    /// The favourite and the version that its own row of `this.books` is known to have.
    own_row: Option<(BookId, u64)>,
    /// The latest message that has arrived.
    latest: Option<Arrival>,
    /// The latest place at which `this.books` may have changed since the believed table followed it.
    books_changed_at: Option<Place>,
    /// The values of the timers that it waits for and their bytes, by number; the bytes of all; and the number of the latest.
    timers: BTreeMap<u32, (Dynamic, u64)>,
    timer_bytes: u64,
    latest_timer: u32,
    /// The work since the state was last measured.
    unmeasured: u64,
}

impl CustomProtocol for Script {
    fn name(&self) -> &str {
        self.program.name()
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        let cx = &mut *node.cx;
        let own = port_text(cx.me.id());
        let mut books = Map::new();
        let known = cx.me.books().iter();
        for (origin, row) in known.filter(|(_, row)| row.book != BookId::GONE) {
            let title = cx.around.directory.title(row.book);
            let port = port_text(origin).to_string();
            books.insert(port.into(), row_of(title, row.version));
        }
        let seen = Dynamic::from_array(Vec::new());
        self.state = map_of([("port", own), ("books", books.into()), ("seen", seen)]);
        self.own_row = None;
        self.update_favourite(cx);
        let book = cx.around.directory.title(cx.me.favourite()).to_string();
        self.books_changed_at = Some(self.program.place_of("on_start"));
        warn(self.program.warnings().to_vec(), cx);
        self.act("on_start", vec![book.into()], node);
    }

    fn news(&mut self, node: &mut Host<'_, '_>) {
        self.update_favourite(node.cx);
        self.act("on_news", Vec::new(), node);
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        self.act("on_timer", Vec::new(), node);
    }

    fn timer(&mut self, number: u32, node: &mut Host<'_, '_>) {
        let (what, bytes) = self.timers.remove(&number).unwrap_or_default();
        self.timer_bytes -= bytes;
        self.act("on_wake", vec![what], node);
    }

    fn peer(&mut self, peer: NodeId, is_peer: bool, node: &mut Host<'_, '_>) {
        self.act("on_peer", vec![port_text(peer), is_peer.into()], node);
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        let is_rumor = node.cx.arrival.is_some_and(|arrival| arrival.is_rumor);
        let sender = from.map_or(Dynamic::UNIT, port_text);
        self.latest = node.cx.arrival;
        match packet.rumors.first().filter(|_| is_rumor) {
            Some(rumor) => self.hear(*rumor, sender, node),
            None if node.cx.out.budget.is_stopped => {}
            None => {
                node.cx.out.budget.work += BYTE_WORK * packet.data.len() as u64;
                let data = serde_json::from_slice(&packet.data).unwrap_or_default();
                let sent = self.call("on_message", vec![of_json(&data), sender], None, node.cx);
                learn_all(self.learned(None, node.cx), node.cx);
                send(sent, None, node);
            }
        }
        self.settle(node.cx);
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        let Ok(state) = self.state.as_map_ref() else {
            return Vec::new();
        };
        let is_own = |key: &str| !["port", "peers", "books"].contains(&key);
        let fact = |value: &Dynamic| match (value.as_array_ref(), value.as_map_ref()) {
            (Ok(list), _) => list.len().to_string(),
            (_, Ok(map)) => map.len().to_string(),
            _ => brief(&to_json(value), FACT_CHARS),
        };
        let own = state.iter().filter(|(key, _)| is_own(key));
        let own = own.map(|(key, value)| format!("{key}: {}", fact(value)));
        vec![("remembers", own.collect::<Vec<_>>().join(", "))]
    }

    fn variables(&self) -> serde_json::Value {
        to_json(&self.state)
    }

    fn heap_bytes(&self) -> usize {
        let timers = self.timers.values();
        let timers = timers.map(|own| 2 * size_of_val(own) + heap_bytes(&own.0));
        heap_bytes(&self.state) + timers.sum::<usize>() + size_of_val(&*self.pool) + RC_OVERHEAD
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
            is_unchecked: false,
            own_row: None,
            latest: None,
            books_changed_at: None,
            timers: BTreeMap::new(),
            timer_bytes: 0,
            latest_timer: 0,
            unmeasured: 0,
        }
    }

    /// Updates `this.peers` if the node's peers have changed.
    fn update_peers(&mut self, cx: &Context<'_>) {
        let is_changed = *self.pool != *cx.pool();
        if is_changed {
            self.pool = cx.pool().into();
        }
        if let Ok(mut state) = self.state.as_map_mut()
            && (is_changed || !state.contains_key("peers"))
        {
            let peers = cx.peers_but(None);
            let peers: Vec<Dynamic> = peers.iter().copied().map(port_text).collect();
            state.insert("peers".into(), peers.into());
        }
    }

    /// Updates the node's own row in `this.books` if it has a new favourite.
    fn update_favourite(&mut self, cx: &Context<'_>) {
        let version = cx.me.version();
        let own_row = (cx.me.favourite(), version);
        if self.own_row.replace(own_row) == Some(own_row) {
            return;
        }
        let title = cx.around.directory.title(cx.me.favourite());
        let own = port_text(cx.me.id()).to_string();
        let is_it =
            |row: &Dynamic| read_row(row).is_some_and(|(is, own)| is == version && *own == **title);
        if let Ok(mut state) = self.state.as_map_mut()
            && let Some(books) = state.get_mut("books")
            && let Ok(mut books) = books.as_map_mut()
            && !books.get(own.as_str()).is_some_and(is_it)
        {
            books.insert(own.into(), row_of(title, version));
        }
    }

    /// Calls a function of the script, if it has one with that name, and returns the messages that it sent.
    fn call(
        &mut self,
        function: &str,
        given: Vec<Dynamic>,
        key: Option<DrawKey>,
        cx: &mut Context<'_>,
    ) -> Vec<(NodeId, Content)> {
        if !self.program.has(function) || cx.out.budget.is_stopped {
            return Vec::new();
        }
        self.update_peers(cx);
        self.calls += 1;
        let other = DrawKey {
            nth: self.calls,
            ..cx.round_key(ANY)
        };
        let program = Rc::clone(&self.program);
        let turn = Turn {
            draws: Some(cx.draws(program.number().unwrap_or(cx.protocol))),
            keys: [key, Some(other)],
            pool: Rc::clone(&self.pool),
            ids: Some((cx.around.seed, cx.me.id(), cx.me.uuids_drawn)),
            now: cx.now,
            ..Turn::default()
        };
        let (mut turn, done) = program.call(function, given, &mut self.state, turn);
        self.books_changed_at = turn.books_changed_at.or(self.books_changed_at);
        self.own_row = self.own_row.filter(|_| turn.books_changed_at.is_none());
        warn(std::mem::take(&mut turn.warnings), cx);
        cx.out.budget.has_forgotten |= self.forget_old(cx.around.rules.cache() as usize);
        while turn.ids.is_some_and(|(.., next)| cx.me.uuids_drawn < next) {
            cx.mint();
        }
        for text in &turn.printed {
            let text = text.as_str().into();
            cx.report(Report::Noted { text, place: None });
        }
        let (mut sent, mut mistakes) = (Vec::new(), Vec::new());
        let within = self.carry_out(&mut turn, &mut sent, &mut mistakes, cx);
        mistakes.extend(done.err());
        if let Err((why, place)) = within {
            cx.out.budget.is_stopped = true;
            sent.clear();
            mistakes.push(Mistake::new(
                place.unwrap_or_else(|| program.place_of(function)),
                &format!("the script was stopped at all nodes: {why}"),
            ));
        }
        for Mistake { place, sentence } in mistakes {
            cx.report(Report::Noted {
                text: sentence.into(),
                place: Some(place),
            });
        }
        sent
    }

    /// Sets the timers of a call and prepares its messages.
    ///
    /// # Errors
    /// The limit of the room that the call has exceeded, and the place of the message or timer that is to blame.
    fn carry_out(
        &mut self,
        turn: &mut Turn,
        sent: &mut Vec<(NodeId, Content)>,
        mistakes: &mut Vec<Mistake>,
        cx: &mut Context<'_>,
    ) -> Result<(), (String, Option<Place>)> {
        let timer = turn.timers.last().map(|(.., place)| *place);
        let cause = turn.sent.last().map(|own| own.place).or(timer);
        let at = |place: Option<Place>| move |why| (why, place);
        cx.out.budget.spend(turn.work, cx.now).map_err(at(cause))?;
        let mut timers = Vec::new();
        for (after, what, place) in turn.timers.drain(..) {
            let bytes = self.program.bytes_of(&what).map_err(at(Some(place)))?;
            self.latest_timer = self.latest_timer.wrapping_add(1);
            self.timers.insert(self.latest_timer, (what, bytes));
            self.timer_bytes += bytes;
            timers.push((after, self.latest_timer));
        }
        self.unmeasured += turn.work;
        if self.unmeasured > UNMEASURED_MAX {
            self.unmeasured = 0;
            if let Err(why) = self.measure(cx) {
                // Nothing else should have to go through a state that is too large.
                (self.state, self.timer_bytes) = (Map::new().into(), 0);
                self.timers.clear();
                return Err((why, None));
            }
        }
        Budget::wait_for(self.timers.len()).map_err(at(timer))?;
        let mut latest = None;
        for outgoing in &turn.sent {
            let at = at(Some(outgoing.place));
            let message = prepared(outgoing, &mut latest, cx);
            if sent.is_empty() && matches!(message, Ok((_, Content::Rumor(_)))) {
                warn(Vec::from_iter(lost_field(outgoing)), cx);
            }
            let (work, bytes) = match &message {
                Ok((_, Content::Rumor(_))) => (RUMOR_WORK, 0),
                Ok((_, Content::Data(packet))) => (DATA_WORK, packet.data.len() as u64),
                Err(_) => (
                    DATA_WORK,
                    self.program.bytes_of(&outgoing.message).map_err(at)?,
                ),
            };
            let work = work + BYTE_WORK * bytes;
            cx.out.budget.spend(work, cx.now).map_err(at)?;
            match message {
                Ok(message) => {
                    cx.out.budget.send(bytes).map_err(at)?;
                    sent.push(message);
                }
                Err(mistake) => mistakes.push(mistake),
            }
        }
        for (after, number) in timers {
            cx.wake(after, 0, cx.me.id(), number);
        }
        Ok(())
    }

    /// Checks the size of what the node remembers.
    fn measure(&self, cx: &mut Context<'_>) -> Result<(), String> {
        /// The number of bytes that are measured for a unit of work.
        const BYTES_PER_WORK: u64 = 16;
        let bytes = self.program.bytes_of(&self.state)?;
        cx.out.budget.work += bytes / BYTES_PER_WORK;
        let table = ROW_BYTES * cx.me.books().len() as u64;
        let within = cx.out.budget.remember(bytes + table + self.timer_bytes);
        within.map_err(|why| {
            let state = self.state.as_map_ref().ok();
            let fields = state.iter().flat_map(|state| state.iter());
            let largest = fields.max_by_key(|(_, value)| self.program.bytes_of(value).ok());
            match largest.filter(|_| bytes > self.timer_bytes) {
                Some((name, _)) => format!("{why}, above all in this.{name:.40}"),
                None => format!("{why}, and give wake smaller values"),
            }
        })
    }

    /// Drops the oldest items of `this.seen`, as the cache of all nodes does. Without that a long run ends with too many. Returns
    /// whether there were any.
    fn forget_old(&mut self, cache: usize) -> bool {
        /// Fewer than a node can remember.
        const SEEN_MAX: usize = 600;
        if let Ok(mut state) = self.state.as_map_mut()
            && let Some(Ok(mut seen)) = state.get_mut("seen").map(Dynamic::as_array_mut)
        {
            let old = seen.len().saturating_sub(cache.min(SEEN_MAX));
            return seen.drain(..old).count() > 0;
        }
        false
    }

    /// Calls a function that does not handle a message.
    fn act(&mut self, function: &str, given: Vec<Dynamic>, node: &mut Host<'_, '_>) {
        self.is_unchecked = true;
        let key = (function == "on_timer").then(|| node.cx.round_key(0));
        let sent = self.call(function, given, key, node.cx);
        send(sent, None, node);
        self.settle(node.cx);
    }

    /// Ends an event: lets the believed table follow `this.books`, and checks the invariant. Neither has an effect on the run.
    fn settle(&mut self, cx: &mut Context<'_>) {
        if let Some(place) = self.books_changed_at.take()
            && let Some(why) = books::follow(&self.state, self.latest, cx)
        {
            warn(vec![Mistake::new(place, &why)], cx);
        }
        let budget = cx.out.budget;
        if !self.program.has_invariant() || budget.is_stopped || budget.is_broken {
            return;
        }
        let mut copy = Self {
            state: self.state.clone(),
            pool: Rc::clone(&self.pool),
            ..Self::new(Rc::clone(&self.program))
        };
        copy.update_peers(cx);
        let turn = Turn {
            now: cx.now,
            ..Turn::default()
        };
        let (turn, broken) = self.program.check(copy.state, turn);
        cx.out.budget.is_broken = broken.is_some();
        let findings = cx.out.findings();
        findings.warnings.extend(turn.warnings);
        findings.work += turn.work;
        findings.broken = broken;
    }

    /// Handles a rumor.
    fn hear(&mut self, rumor: Message, sender: Dynamic, node: &mut Host<'_, '_>) {
        let cx = &mut *node.cx;
        let is_first = cx.see(rumor.uuid);
        let is_own = rumor.origin == cx.me.id();
        let forged = (is_own && is_first).then(|| cx.take(&rumor));
        // Of the built-in protocols only flooding learns peers from rumors, and a script with the name of one does the same.
        let number = self.program.number().map(usize::from);
        let learns = number.is_none_or(|number| Dissemination::ALL[number].floods);
        let learned = learns && is_first && !is_own && cx.meet(rumor.origin);
        let value = of_message(&rumor, cx.around.directory, &self.program);
        let sent = self.call("on_message", vec![value, sender], None, cx);
        let to = sent.iter().filter_map(|(to, content)| match content {
            Content::Rumor(message) if message.uuid == rumor.uuid => Some(*to),
            _ => None,
        });
        let to: Rc<[NodeId]> = to.collect();
        let onward = match () {
            () if !to.is_empty() => Forwarding::Forwarded(to),
            () if is_first && !is_own && rumor.ttl <= 1 => Forwarding::Expired,
            () => Forwarding::Kept,
        };
        let mut rows = self.learned(Some(rumor.origin), cx);
        let place = rows.iter().position(|(origin, _)| *origin == rumor.origin);
        match place.map(|place| rows.remove(place)) {
            Some((_, row)) => {
                let message = Message {
                    version: row.version,
                    book: row.book,
                    ..rumor
                };
                learn(message, row, onward, learned, cx);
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
                    learned,
                });
            }
        }
        learn_all(rows, cx);
        // A rumor cannot change a node's own favourite, whatever the script makes of it.
        self.update_favourite(cx);
        node.has_news |= matches!(forged, Some(Verdict::Forged { .. }));
        send(sent, Some(rumor), node);
    }

    /// Returns the rows of `this.books` that differ from the node's [stored table](books).
    ///
    /// After a rumor only the row that it is `about` is compared, unless other rows are new: most messages are rumors, and comparing all
    /// rows takes longer than the script. Changes of other rows are found after the next round.
    fn learned(&mut self, about: Option<NodeId>, cx: &mut Context<'_>) -> Vec<(NodeId, KnownBook)> {
        if cx.out.budget.is_stopped {
            return Vec::new();
        }
        let is_unchecked = std::mem::take(&mut self.is_unchecked);
        let Ok(state) = self.state.as_map_ref() else {
            return Vec::new();
        };
        let books = state.get("books").map(Dynamic::as_map_ref);
        let (Some(Ok(books)), Some(arrival)) = (books, cx.arrival) else {
            return Vec::new();
        };
        let directory = cx.around.directory;
        let about = about.and_then(|about| Some((about, about.port()?.to_string())));
        let about = about.filter(|(about, port)| {
            let is_known = *about == cx.me.id() || cx.me.books().get(*about).is_some();
            let is_new = !is_known && books.contains_key(port.as_str());
            // The node's table does not have its own row.
            !is_unchecked && books.len() <= cx.me.books().len() + 1 + usize::from(is_new)
        });
        cx.out.budget.work += ROW_WORK * about.as_ref().map_or(books.len() as u64, |_| 1);
        let changed = |port: &str, row: &Dynamic| {
            let origin = directory.at_port(port.parse().ok()?);
            let (version, title) = read_row(row)?;
            let known = cx.me.books().get(origin);
            let is_known = |known: &KnownBook| {
                known.version == version && **directory.title(known.book) == *title
            };
            if origin == cx.me.id() || known.is_some_and(is_known) {
                return None;
            }
            let row = KnownBook {
                book: directory.find_book(&title)?,
                version,
                heard_at: cx.now,
                source: arrival.from.map_or(Source::Hand, Source::Node),
                hops: arrival.hops,
                copy: arrival.copy,
            };
            Some((origin, row)).filter(|_| known.is_none_or(|known| !known.is(version, row.book)))
        };
        if let Some((_, port)) = about {
            let row = books.get(port.as_str());
            return Vec::from_iter(row.and_then(|row| changed(&port, row)));
        }
        let rows = books.iter();
        rows.filter_map(|(port, row)| changed(port, row)).collect()
    }
}

fn warn(warnings: Vec<Mistake>, cx: &mut Context<'_>) {
    if !warnings.is_empty() {
        cx.out.findings().warnings.extend(warnings);
    }
}

/// Sends messages. `arrived` is the rumor that caused them.
fn send(sent: Vec<(NodeId, Content)>, arrived: Option<Message>, node: &mut Host<'_, '_>) {
    let (own, arrived) = (node.cx.me.id(), arrived.map(|rumor| rumor.uuid));
    let mut told: Vec<(Message, Vec<NodeId>)> = Vec::new();
    for (to, content) in &sent {
        if let Content::Rumor(message) = content
            && message.origin == own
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

/// Takes a row of `this.books` over into the node's table.
fn learn(
    message: Message,
    row: KnownBook,
    onward: Forwarding,
    learned: bool,
    cx: &mut Context<'_>,
) {
    let before = cx.me.known_version(message.origin);
    cx.me.put(cx.round_began(), message.origin, row);
    let verdict = Verdict::New { before };
    cx.report(Report::Heard {
        message,
        verdict,
        onward,
        learned,
    });
}

/// Takes rows over that no rumor was about.
fn learn_all(rows: Vec<(NodeId, KnownBook)>, cx: &mut Context<'_>) {
    for (origin, row) in rows {
        learn(cx.rumor(origin, row), row, Forwarding::Kept, false, cx);
    }
}

#[cfg(test)]
mod tests;
