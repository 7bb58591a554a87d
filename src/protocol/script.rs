//! Protocols written as scripts in Rhai, which run in the page and in the terminal alike.
//!
//! A script defines functions that are called when something happens at a node ([`HOOKS`]). Its state is the map `this`. The node's
//! tables follow `this.books`.

use std::rc::Rc;

use rhai::{Dynamic, Map};
use uuid::Uuid;

use super::{
    Arrival, Context, CustomProtocol, DrawKey, Forwarding, Host, KnownBook, Report, Verdict,
};
use crate::base::heap::RC_OVERHEAD;
use crate::message::{BookId, CustomPacket, Message, NodeId, Place};

use answers::AnswerState;
use books::{PendingBookWrites, new_row, read_row};
pub(crate) use budget::{Budget, ProtocolStatus};
pub(crate) use engine::{
    Binding, CallTrace, ClosedMap, ConditionResult, Construct, Fact, JudgeProgram, Objection,
    Ruling, STATUS_WORDS, StatementStart, TraceEvent, Unordered, Write,
};
pub(crate) use engine::{Call, CallState, Program, UncheckedMessage, UnmetExpectation};
use engine::{IdSource, TimerRequest};
pub(crate) use findings::{EventReport, Finding};
use language::ON_REQUEST;
pub(crate) use language::{BUILT_IN_FIELDS, CLOCK_CAVEAT};
use memory::{GrowthWatch, SizeGuard, TimerValues};
use messages::{MessageContent, extra_field_warning, prepare_message, rumor_to_map};
pub(crate) use mistake::Diagnostic;
pub(crate) use tokens::{Token, Tokens};
pub(crate) use tutor::{TextEdit, all_safe_changes, has_safe_advice};
use values::{brief, heap_bytes, map_of, port_text, to_json};

mod answers;
mod books;
mod budget;
mod engine;
mod findings;
mod json;
pub(crate) mod language;
mod memory;
mod messages;
mod mistake;
mod tokens;
mod tutor;
pub(crate) mod values;

/// The purpose of the random draws that choose peers for a rumor, as in the built-in protocols.
const PURPOSE_RUMOR_PEERS: u8 = 1;
/// The purpose of the first choice of peers in a round, as in the built-in protocols.
const PURPOSE_ROUND_PEERS: u8 = 0;
/// The purpose of the draws of `random` and `shuffle`, and of all choices of peers without a key of their own.
const PURPOSE_OTHER: u8 = 2;

/// The work of writing or reading a byte of a message.
const MESSAGE_BYTE_WORK: u64 = 10;

/// The work of the network and the log for a rumor.
const RUMOR_MESSAGE_WORK: u64 = 1_000;
/// The same for any other message.
const DATA_MESSAGE_WORK: u64 = 4_000;
/// The most IDs that are kept in `this.seen`.
const SEEN_IDS_MAX: usize = 600;

/// The length of a value on a node's card, in characters.
const CARD_VALUE_CHARS_MAX: usize = 24;

/// Built-in protocols as scripts, to read and to change: their names and texts.
pub(crate) const EXAMPLES: [(&str, &str); 3] = [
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
pub(crate) struct Script {
    program: Rc<Program>,
    /// The map `this`.
    state: Dynamic,
    /// The nodes that random draws choose from: those in `this.peers`, and the node itself if it can contact everybody.
    peer_candidates: Rc<[NodeId]>,
    /// The number of calls so far. It gives each call different random draws.
    call_count: u64,
    /// Whether all of `this.books` may differ from the stored table, not only the row that a rumor is about.
    may_all_rows_differ: bool,
    /// What the node's own row of `this.books` is known to contain; `None` if the script may have changed it.
    favourite_in_own_row: Option<Favourite>,
    /// The latest message that has arrived.
    latest_arrival: Option<Arrival>,
    /// The writes to `this.books` during the current event.
    pending_book_writes: Option<PendingBookWrites>,
    timers: TimerValues,
    size_guard: SizeGuard,
    growth_watch: GrowthWatch,
    answer_state: AnswerState,
}

/// A version of a node's favourite book.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Favourite {
    book: BookId,
    version: u64,
}

/// The messages of a call that can be sent, each with its receiver and its line.
type PreparedMessages = Vec<(NodeId, MessageContent, usize)>;

/// A limit of the room that a call has exceeded.
struct LimitExceeded {
    reason: String,
    /// The place of the message or the timer that is to blame.
    place: Option<Place>,
}

impl LimitExceeded {
    /// Returns a function that turns a reason into an exceeded limit at `place`.
    fn at(place: Option<Place>) -> impl Fn(String) -> Self + Copy {
        move |reason| Self { reason, place }
    }
}

impl CustomProtocol for Script {
    fn name(&self) -> &str {
        self.program.name()
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        let cx = &mut *node.cx;

        let mut books = Map::new();
        let stored_rows = cx.me.books().iter();
        for (origin, row) in stored_rows.filter(|(_, row)| row.book != BookId::GONE) {
            let title = cx.env.directory.title(row.book);
            let port = port_text(origin).to_string();
            books.insert(port.into(), new_row(title, row.version));
        }
        let seen_ids = Dynamic::from_array(Vec::new());
        self.state = map_of([
            ("port", port_text(cx.me.id())),
            ("books", books.into()),
            ("seen", seen_ids),
        ]);
        self.favourite_in_own_row = None;
        self.write_own_row(cx);
        let favourite_title = cx.env.directory.title(cx.me.favourite()).to_string();
        self.pending_book_writes = Some(PendingBookWrites::new(
            self.program.function_place("on_start"),
            None,
        ));
        add_warnings(self.program.warnings().to_vec(), cx);
        self.handle_non_message_event("on_start", vec![favourite_title.into()], node);
        self.init_answers(node.cx);
    }

    fn news(&mut self, node: &mut Host<'_, '_>) {
        self.write_own_row(node.cx);
        self.handle_non_message_event("on_news", Vec::new(), node);
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        self.handle_non_message_event("on_timer", Vec::new(), node);
    }

    fn timer(&mut self, timer_id: u32, node: &mut Host<'_, '_>) {
        // A request arrives as a timer without an ID of the script.
        if let Some(value) = node.request.take() {
            node.cx.out.event_report().request_value = Some(value);
            let request = map_of([("value", i64::from(value).into())]);
            return self.handle_non_message_event(ON_REQUEST, vec![request], node);
        }
        let value = self.timers.take(timer_id);
        self.handle_non_message_event("on_wake", vec![value], node);
    }

    fn peer(&mut self, peer: NodeId, is_peer: bool, node: &mut Host<'_, '_>) {
        self.handle_non_message_event("on_peer", vec![port_text(peer), is_peer.into()], node);
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        let is_rumor = node.cx.arrival.is_some_and(|arrival| arrival.is_rumor);
        let sender = from.map_or(Dynamic::UNIT, port_text);
        self.latest_arrival = node.cx.arrival;
        match packet.rumors.first().filter(|_| is_rumor) {
            Some(rumor) => self.handle_rumor(*rumor, sender, node),
            None if node.cx.out.protocol_status.is_stopped => {}
            None => {
                node.cx.out.budget.work_done += MESSAGE_BYTE_WORK * packet.data.len() as u64;
                let to_send = self.run_hook(
                    "on_message",
                    vec![json::parse_lossy(&packet.data), sender],
                    None,
                    node.cx,
                );
                store_and_report_rows(self.take_unstored_rows(None, node.cx), node.cx);
                send_all(to_send, None, node);
            }
        }
        self.end_event(node.cx);
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        let Ok(state) = self.state.as_map_ref() else {
            return Vec::new();
        };
        let is_shown = |key: &str| !["port", "peers", "books"].contains(&key);
        let summarize = |value: &Dynamic| match (value.as_array_ref(), value.as_map_ref()) {
            (Ok(list), _) => list.len().to_string(),
            (_, Ok(map)) => map.len().to_string(),
            _ => brief(&to_json(value), CARD_VALUE_CHARS_MAX),
        };
        let shown_fields = state.iter().filter(|(key, _)| is_shown(key));
        let facts = shown_fields.map(|(key, value)| format!("{key}: {}", summarize(value)));
        vec![("remembers", facts.collect::<Vec<_>>().join(", "))]
    }

    fn variables(&self) -> serde_json::Value {
        to_json(&self.state)
    }

    fn heap_bytes(&self) -> usize {
        heap_bytes(&self.state)
            + self.timers.heap_bytes()
            + size_of_val(&*self.peer_candidates)
            + RC_OVERHEAD
    }
}

impl Script {
    /// Returns the protocol of a program.
    #[must_use]
    pub(crate) fn new(program: Rc<Program>) -> Self {
        Self {
            program,
            state: Map::new().into(),
            peer_candidates: Rc::default(),
            call_count: 0,
            may_all_rows_differ: false,
            favourite_in_own_row: None,
            latest_arrival: None,
            pending_book_writes: None,
            timers: TimerValues::default(),
            size_guard: SizeGuard::default(),
            growth_watch: GrowthWatch::default(),
            answer_state: AnswerState::default(),
        }
    }

    /// Returns the title and version in a node's own row of `this.books`. They are those of its favourite, unless the script has
    /// overwritten them.
    pub(crate) fn own_row(&self, me: NodeId) -> Option<(Rc<str>, u64)> {
        let row = books::row_about(&self.state, me)?;
        Some((row.title.as_str().into(), row.version))
    }

    /// Updates `this.peers` if the node's peers have changed.
    fn update_peers(&mut self, cx: &Context<'_>) {
        let have_peers_changed = *self.peer_candidates != *cx.pool();
        if have_peers_changed {
            self.peer_candidates = cx.pool().into();
        }
        write_peers(&mut self.state, have_peers_changed, cx);
    }

    /// Updates the node's own row in `this.books` if it has a new favourite.
    fn write_own_row(&mut self, cx: &Context<'_>) {
        let version = cx.me.version();
        let favourite = Favourite {
            book: cx.me.favourite(),
            version,
        };
        if self.favourite_in_own_row.replace(favourite) == Some(favourite) {
            return;
        }
        let title = cx.env.directory.title(cx.me.favourite());
        let port = port_text(cx.me.id()).to_string();
        let is_current = |row: &Dynamic| {
            read_row(row).is_some_and(|row| row.version == version && *row.title == **title)
        };
        if let Ok(mut state) = self.state.as_map_mut()
            && let Some(books) = state.get_mut("books")
            && let Ok(mut books) = books.as_map_mut()
            && !books.get(port.as_str()).is_some_and(is_current)
        {
            books.insert(port.into(), new_row(title, version));
        }
    }

    /// Calls a hook if the script defines it, applies its effects and logs its mistakes. Returns the messages to send. `peers_draw_key`
    /// keys the call's first random choice of peers.
    fn run_hook(
        &mut self,
        hook: &str,
        arguments: Vec<Dynamic>,
        peers_draw_key: Option<DrawKey>,
        cx: &mut Context<'_>,
    ) -> PreparedMessages {
        if !self.program.has_hook(hook) || cx.out.protocol_status.is_stopped {
            return Vec::new();
        }
        self.update_peers(cx);
        let call_state = self.next_call_state(peers_draw_key, cx);
        let (mut call_state, result) =
            self.program
                .call(hook, arguments, &mut self.state, call_state);
        self.apply_unbudgeted_effects(&mut call_state, cx);
        cx.out.budget.begin_call(hook);
        let mut mistakes = Vec::new();
        let to_send = self.apply_budgeted_effects(&mut call_state, &mut mistakes, cx);
        mistakes.extend(result.err());
        let to_send = to_send.unwrap_or_else(|LimitExceeded { reason, place }| {
            cx.out.protocol_status.is_stopped = true;
            let blamed_hook = cx.out.budget.overworked_hook().unwrap_or(hook);
            let place = place.filter(|_| blamed_hook == hook);
            let place = place.unwrap_or_else(|| self.program.function_place(blamed_hook));
            mistakes.push(Diagnostic::new(
                place,
                &format!("the script was stopped at all nodes: {reason}"),
            ));
            Vec::new()
        });
        for mistake in mistakes {
            cx.report(Report::Noted {
                text: mistake.sentence.as_str().into(),
                place: Some(mistake.place),
            });
            cx.out.event_report().latest_error = Some(mistake);
        }
        to_send
    }

    /// Returns the environment of the next call: its random draws, peers, message IDs and time.
    fn next_call_state(&mut self, peers_draw_key: Option<DrawKey>, cx: &Context<'_>) -> CallState {
        self.call_count += 1;
        CallState {
            draws: Some(
                cx.draws(
                    self.program
                        .reference_protocol_index()
                        .unwrap_or(cx.protocol),
                ),
            ),
            peers_draw_key,
            next_draw_key: Some(DrawKey {
                nth: self.call_count,
                ..cx.round_key(PURPOSE_OTHER)
            }),
            peer_candidates: Rc::clone(&self.peer_candidates),
            id_source: Some(IdSource {
                seed: cx.env.seed,
                node: cx.me.id(),
                next_number: cx.me.uuids_drawn,
            }),
            now: cx.now,
            ..CallState::default()
        }
    }

    /// Applies those effects of a call that are not charged to the room's budget: changed books, warnings, used IDs and printed lines. Also
    /// trims `this.seen`.
    fn apply_unbudgeted_effects(&mut self, call_state: &mut CallState, cx: &mut Context<'_>) {
        if let Some(writes) = call_state.pending_book_writes.take() {
            writes.merge_into(&mut self.pending_book_writes);
            self.favourite_in_own_row = None;
        }
        call_state.warnings.extend(self.growth_watch.measure_if_due(
            &self.state,
            &self.program,
            cx.now,
        ));
        add_warnings(std::mem::take(&mut call_state.warnings), cx);
        cx.out.protocol_status.has_dropped_seen_ids |=
            self.forget_old_ids(cx.env.rules.cache() as usize);
        // The node skips the IDs that the call has used.
        while call_state
            .id_source
            .is_some_and(|id_source| cx.me.uuids_drawn < id_source.next_number)
        {
            cx.mint();
        }
        for text in &call_state.printed {
            let text = text.as_str().into();
            cx.report(Report::Noted { text, place: None });
        }
    }

    /// Charges a call to the room's budget, sets its timers and returns its messages. Invalid messages are added to `mistakes`.
    fn apply_budgeted_effects(
        &mut self,
        call_state: &mut CallState,
        mistakes: &mut Vec<Diagnostic>,
        cx: &mut Context<'_>,
    ) -> Result<PreparedMessages, LimitExceeded> {
        let last_timer_place = call_state.timers.last().map(|timer| timer.place);
        let last_effect_place = call_state
            .sent
            .last()
            .map(|outgoing| outgoing.place)
            .or(last_timer_place);
        cx.out
            .budget
            .add_work(call_state.work, cx.now)
            .map_err(LimitExceeded::at(last_effect_place))?;
        let mut timers_to_set = Vec::new();
        for TimerRequest {
            delay,
            value,
            place,
        } in call_state.timers.drain(..)
        {
            let bytes = self
                .program
                .bytes_of(&value)
                .map_err(LimitExceeded::at(Some(place)))?;
            timers_to_set.push((delay, self.timers.add(value, bytes)));
        }
        self.size_guard
            .note_call(call_state.work, call_state.growth_bytes);
        if let Err(reason) = self
            .size_guard
            .check(&self.state, &self.timers, &self.program, cx)
        {
            // Nothing else should have to go through a state that is too large.
            self.state = Map::new().into();
            self.timers = TimerValues::default();
            return Err(LimitExceeded {
                reason,
                place: None,
            });
        }
        Budget::check_timer_count(self.timers.len())
            .map_err(LimitExceeded::at(last_timer_place))?;
        let to_send = self.prepare_and_charge_messages(&call_state.sent, mistakes, cx)?;
        for (delay, timer_id) in timers_to_set {
            cx.wake(delay, 0, cx.me.id(), timer_id);
        }
        Ok(to_send)
    }

    /// Returns messages ready for the network, and counts their cost. Those that cannot be sent are added to the `mistakes`.
    fn prepare_and_charge_messages(
        &self,
        outgoing_messages: &[UncheckedMessage],
        mistakes: &mut Vec<Diagnostic>,
        cx: &mut Context<'_>,
    ) -> Result<PreparedMessages, LimitExceeded> {
        let mut prepared = Vec::with_capacity(outgoing_messages.len());
        let mut latest_rumor = None;
        for outgoing in outgoing_messages {
            let exceeded_here = LimitExceeded::at(Some(outgoing.place));
            let message = prepare_message(outgoing, &mut latest_rumor, &self.program, cx);
            // Most calls send copies of one rumor, so only the first is examined.
            if prepared.is_empty() && matches!(message, Ok((_, MessageContent::Rumor(_)))) {
                add_warnings(Vec::from_iter(extra_field_warning(outgoing)), cx);
            }
            let (work, bytes) = match &message {
                Ok((_, MessageContent::Rumor(_))) => (RUMOR_MESSAGE_WORK, 0),
                Ok((_, MessageContent::Data(packet))) => {
                    (DATA_MESSAGE_WORK, packet.data.len() as u64)
                }
                Err(_) => (
                    DATA_MESSAGE_WORK,
                    self.program
                        .bytes_of(&outgoing.message)
                        .map_err(exceeded_here)?,
                ),
            };
            cx.out
                .budget
                .add_work(work + MESSAGE_BYTE_WORK * bytes, cx.now)
                .map_err(exceeded_here)?;
            match message {
                Ok(message) => {
                    cx.out
                        .budget
                        .add_bytes_in_flight(bytes)
                        .map_err(exceeded_here)?;
                    let (to, content) = message;
                    prepared.push((to, content, outgoing.place.line));
                }
                Err(mistake) => mistakes.push(mistake),
            }
        }
        Ok(prepared)
    }

    /// Drops the oldest items of `this.seen`, as the cache of all nodes does. Returns whether there were any.
    fn forget_old_ids(&mut self, cache_size: usize) -> bool {
        if let Ok(mut state) = self.state.as_map_mut()
            && let Some(Ok(mut seen_ids)) = state.get_mut("seen").map(Dynamic::as_array_mut)
        {
            let excess = seen_ids.len().saturating_sub(cache_size.min(SEEN_IDS_MAX));
            return seen_ids.drain(..excess).count() > 0;
        }
        false
    }

    /// Calls the hook for an event that is not a message, and sends what it has sent.
    fn handle_non_message_event(
        &mut self,
        hook: &str,
        arguments: Vec<Dynamic>,
        node: &mut Host<'_, '_>,
    ) {
        self.may_all_rows_differ = true;
        let peers_draw_key = (hook == "on_timer").then(|| node.cx.round_key(PURPOSE_ROUND_PEERS));
        let to_send = self.run_hook(hook, arguments, peers_draw_key, node.cx);
        send_all(to_send, None, node);
        self.end_event(node.cx);
    }

    /// Drops the cached answer, updates the believed table from `this.books`, and checks the invariant.
    fn end_event(&mut self, cx: &mut Context<'_>) {
        self.prepare_next_answer(cx);
        if let Some(writes) = self.pending_book_writes.take()
            && let Some(reason) =
                books::update_believed_table(&self.state, &writes, self.latest_arrival, cx)
        {
            add_warnings(vec![Diagnostic::new(writes.place, &reason)], cx);
        }
        let status = &cx.out.protocol_status;
        if self.program.has_invariant() && !status.is_stopped && !status.has_broken_invariant {
            self.check_invariant(cx);
        }
    }

    /// Calls the script's `fn invariant()`, and adds the result to the event's report.
    fn check_invariant(&self, cx: &mut Context<'_>) {
        let mut state = self.state.clone();
        let have_peers_changed = *self.peer_candidates != *cx.pool();
        write_peers(&mut state, have_peers_changed, cx);
        let call_state = CallState {
            now: cx.now,
            ..CallState::default()
        };
        let (call_state, violation) = self.program.check_invariant(state, call_state);
        cx.out.protocol_status.has_broken_invariant = violation.is_some();
        let event_report = cx.out.event_report();
        event_report.invariant_work += call_state.work;
        event_report.warnings.extend(call_state.warnings);
        event_report.invariant_violation = violation;
    }

    /// Calls `on_message` with a rumor, stores the rows that the script has changed, and logs what the node has made of the rumor.
    fn handle_rumor(&mut self, rumor: Message, sender: Dynamic, node: &mut Host<'_, '_>) {
        let cx = &mut *node.cx;
        let is_first_copy = cx.see(rumor.uuid);
        let is_about_itself = rumor.origin == cx.me.id();
        let verdict_about_itself = (is_about_itself && is_first_copy).then(|| cx.take(&rumor));
        let is_new_peer = self.program.learns_peers()
            && is_first_copy
            && !is_about_itself
            && cx.meet(rumor.origin);
        let rumor_map = rumor_to_map(&rumor, cx.env.directory, &self.program);
        let to_send = self.run_hook("on_message", vec![rumor_map, sender], None, cx);
        self.name_introducer_in_error(&rumor, cx);
        let forwarding = forwarding_of(&rumor, &to_send, is_first_copy && !is_about_itself);
        let mut rows = self.take_unstored_rows(Some(rumor.origin), cx);
        let origin_row_index = rows.iter().position(|(origin, _)| *origin == rumor.origin);
        match origin_row_index.map(|index| rows.remove(index)) {
            Some((_, row)) => {
                let message = Message {
                    version: row.version,
                    book: row.book,
                    ..rumor
                };
                store_and_report_row(message, row, forwarding, is_new_peer, cx);
            }
            None => {
                let known_version = cx.me.known_version(rumor.origin).unwrap_or_default();
                let verdict = if is_first_copy {
                    verdict_about_itself.unwrap_or(Verdict::Stale {
                        known: known_version,
                    })
                } else {
                    Verdict::Duplicate
                };
                cx.report(Report::Heard {
                    message: rumor,
                    verdict,
                    onward: forwarding,
                    learned: is_new_peer,
                });
            }
        }
        store_and_report_rows(rows, cx);
        // A rumor cannot change a node's own favourite, whatever the script makes of it.
        self.write_own_row(cx);
        node.has_news |= matches!(verdict_about_itself, Some(Verdict::Forged { .. }));
        send_all(to_send, Some(rumor), node);
    }

    /// Adds to the error of this event, if there is one, that the rumor is one of the books with which an introducer welcomes a node.
    fn name_introducer_in_error(&self, rumor: &Message, cx: &mut Context<'_>) {
        let sender = cx.arrival.and_then(|arrival| arrival.from);
        let introducer = cx
            .me
            .introducer()
            .filter(|it| rumor.ttl == 1 && Some(*it) == sender);
        if let Some(introducer) = introducer
            && let Some(error) = cx
                .out
                .event_report
                .as_mut()
                .and_then(|it| it.latest_error.as_mut())
            && let Some(clause) = self
                .program
                .introducer_clause(&cx.env.directory.label(introducer))
        {
            error.add(&clause);
        }
    }

    /// Returns the rows of `this.books` that differ from the stored table after a message. After a rumor only the row of `rumor_origin` is
    /// compared, unless another kind of event has happened since the previous message.
    fn take_unstored_rows(
        &mut self,
        rumor_origin: Option<NodeId>,
        cx: &mut Context<'_>,
    ) -> Vec<(NodeId, KnownBook)> {
        if cx.out.protocol_status.is_stopped {
            return Vec::new();
        }
        let may_all_differ = std::mem::take(&mut self.may_all_rows_differ);
        books::unstored_rows(&self.state, rumor_origin.filter(|_| !may_all_differ), cx)
    }
}

/// Sets `this.peers` in a state, if it is missing or the peers have changed.
fn write_peers(state: &mut Dynamic, have_peers_changed: bool, cx: &Context<'_>) {
    if let Ok(mut state) = state.as_map_mut()
        && (have_peers_changed || !state.contains_key("peers"))
    {
        let peers = cx.peers_but(None);
        let peers: Vec<Dynamic> = peers.iter().copied().map(port_text).collect();
        state.insert("peers".into(), peers.into());
    }
}

/// Returns whether a node has forwarded a rumor, judging by the messages that it sent.
fn forwarding_of(
    rumor: &Message,
    to_send: &PreparedMessages,
    is_first_copy_about_other: bool,
) -> Forwarding {
    let receivers = to_send.iter().filter_map(|(to, content, _)| match content {
        MessageContent::Rumor(message) if message.uuid == rumor.uuid => Some(*to),
        _ => None,
    });
    let receivers: Vec<NodeId> = receivers.collect();
    if !receivers.is_empty() {
        Forwarding::Forwarded(receivers.into())
    } else if is_first_copy_about_other && rumor.ttl <= 1 {
        Forwarding::Expired
    } else {
        Forwarding::Kept
    }
}

/// Adds warnings to the report of the current event.
fn add_warnings(warnings: Vec<Diagnostic>, cx: &mut Context<'_>) {
    if !warnings.is_empty() {
        cx.out.event_report().warnings.extend(warnings);
    }
}

/// Hands a call's messages to the network. `trigger` is the rumor whose arrival caused the call.
fn send_all(messages: PreparedMessages, trigger: Option<Message>, node: &mut Host<'_, '_>) {
    node.cx.out.protocol_status.has_sent |= !messages.is_empty();
    let trigger_id = trigger.map(|rumor| rumor.uuid);
    report_started_rumors(&messages, trigger_id, node.cx);
    for (to, content, line) in messages {
        node.cx.line(line);
        match content {
            MessageContent::Rumor(message) => {
                let row = node.cx.me.row(message.origin);
                let hops = if Some(message.uuid) == trigger_id {
                    node.cx.hops()
                } else {
                    row.map_or(0, |row| row.hops)
                };
                node.cx.tell(&[to], message, hops + 1);
            }
            MessageContent::Data(packet) => node.send(to, packet),
        }
    }
}

/// Logs each rumor that the node starts about itself, with all its receivers. The one with `trigger_id` is only forwarded.
fn report_started_rumors(
    messages: &PreparedMessages,
    trigger_id: Option<Uuid>,
    cx: &mut Context<'_>,
) {
    let mut started: Vec<(Message, Vec<NodeId>)> = Vec::new();
    for (to, content, _) in messages {
        if let MessageContent::Rumor(message) = content
            && message.origin == cx.me.id()
            && Some(message.uuid) != trigger_id
        {
            match started
                .iter_mut()
                .find(|(rumor, _)| rumor.uuid == message.uuid)
            {
                Some((_, receivers)) => receivers.push(*to),
                None => started.push((*message, vec![*to])),
            }
        }
    }
    for (message, receivers) in started {
        cx.report(Report::Gossiped {
            message,
            to: receivers.into(),
        });
    }
}

/// Puts a row of `this.books` into the stored table, and reports the message that it came with.
fn store_and_report_row(
    message: Message,
    row: KnownBook,
    forwarding: Forwarding,
    is_new_peer: bool,
    cx: &mut Context<'_>,
) {
    let previous_version = cx.me.known_version(message.origin);
    cx.me.put(cx.round_began(), message.origin, row);
    let verdict = Verdict::New {
        before: previous_version,
    };
    cx.report(Report::Heard {
        message,
        verdict,
        onward: forwarding,
        learned: is_new_peer,
    });
}

/// Stores rows that have changed without a rumor about their origins.
fn store_and_report_rows(rows: Vec<(NodeId, KnownBook)>, cx: &mut Context<'_>) {
    for (origin, row) in rows {
        let is_new_peer = false;
        store_and_report_row(
            cx.rumor(origin, row),
            row,
            Forwarding::Kept,
            is_new_peer,
            cx,
        );
    }
}

#[cfg(test)]
mod tests;
