//! The Messages view as a space-time diagram: a lane for every node, time from left to right, a slanted line for every message.
//!
//! The past is read from the run at the current instant. In a replay, the future is read from the run at its live edge. Everything comes
//! from the journal, so the diagram agrees with the log and covers the same time.

use std::rc::Rc;

use crate::analysis::narration::{Narrator, told_apart};
use crate::base::english::plural;
use crate::base::sort;
use crate::base::time::{SimTime, seconds};
use crate::draw::geometry::{Spot, away_from_line};
use crate::message::{Message, NodeId};
use crate::simulation::journal::{Entry, NOBODY};
use crate::simulation::{Simulation, Status};

use self::reading::{LatestRumors, StatusChange};

pub(crate) use self::arrangement::{Arrangement, LANES_MAX, LaneOrder, LaneSeat};
pub(crate) use self::colours::RumorColours;
pub(crate) use self::drawing::{Plan, sheet};
pub(crate) use self::events::{Event, EventStep, TOLD_MAX, event, is_of, step};
pub(crate) use self::reading::LaneLog;
pub(crate) use self::window::{Range, SPANS, Zoom, ticks, window, zoomed};
pub(crate) use lines::followed;
use lines::{claims, distance_covered, ended, in_flight};

pub(crate) mod arrangement;
mod colours;
pub(crate) mod drawing;
mod events;
pub(crate) mod labels;
mod lines;
mod reading;
pub(crate) mod subject;
pub(crate) mod tree;
mod window;

/// The most lines of messages that brought news or were not delivered, and of those in flight; if there are more, only every n-th is
/// drawn.
pub(crate) const LINES_MAX: usize = 1_000;
/// The most lines of repeats; if there are more, only every n-th is drawn.
pub(crate) const REPEATS_MAX: usize = 800;
/// The most rumors to choose from.
pub(crate) const RUMORS_MAX: usize = 30;

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MessageOutcome {
    /// It was a repeat.
    Repeat,
    /// It was a request for peers, or an answer.
    Other,
    /// It brought news.
    News,
    /// It was lost, dropped or undeliverable.
    Lost,
    /// It is in flight, or waits.
    InFlight,
}

impl MessageOutcome {
    /// All outcomes, in drawing order.
    pub(crate) const ALL: [Self; 5] = [
        Self::Repeat,
        Self::Other,
        Self::News,
        Self::Lost,
        Self::InFlight,
    ];

    /// Returns its name in CSS.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Repeat => "repeat",
            Self::Other => "other",
            Self::News => "news",
            Self::Lost => "lost",
            Self::InFlight => "in-flight",
        }
    }
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MessageLine {
    /// Its number.
    pub number: u64,
    /// The lane it left; `None` if a person delivered it.
    pub from: Option<usize>,
    /// The lane of its receiver.
    pub to: usize,
    /// The time it was sent.
    pub sent_at: SimTime,
    /// The time it reached its receiver or was lost; the current instant if it is in flight.
    pub landed_at: SimTime,
    /// The time of its end: later than its arrival if it waited there.
    pub until: SimTime,
    /// The distance it had covered by then, in thousandths.
    pub come: u32,
    /// Its outcome.
    pub fate: MessageOutcome,
    /// The rumor it carries, if any; all copies of a rumor share this id.
    pub rumor: Option<u64>,
    /// The number of the log entry about its end; `None` if it is in flight.
    pub entry: Option<u64>,
    /// Its end is in the future of the current instant.
    pub is_to_come: bool,
}

/// A time during which a node was inactive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Idle {
    /// Its start.
    pub from: SimTime,
    /// Its end.
    pub until: SimTime,
    /// The reason: frozen or dead.
    pub status: Status,
    /// It is in the future of the current instant.
    pub is_to_come: bool,
}

/// A lane, of one node or of several.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lane {
    /// The node; `None` if several share the lane.
    pub id: Option<NodeId>,
    /// Its name.
    pub name: Rc<str>,
    /// The node's state; a shared lane is always up.
    pub status: Status,
    /// The time it was created; zero for a shared lane.
    pub born_at: SimTime,
    /// The times of inactivity, in order.
    pub idle: Vec<Idle>,
    /// The user has pinned it to the top.
    pub is_pinned: bool,
}

/// The diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Lanes {
    /// Its start.
    pub from: SimTime,
    /// Its end.
    pub until: SimTime,
    /// The current instant, which may be outside.
    pub now: SimTime,
    /// The lanes, from the top down.
    pub lanes: Vec<Lane>,
    /// The number of nodes that share the last lane.
    pub merged: usize,
    /// The number of hidden lanes.
    pub hidden: usize,
    /// The messages, in order of arrival, latest first.
    pub lines: Vec<MessageLine>,
    /// The number of messages between these lanes, drawn or not.
    pub messages: u64,
    /// The n of "every n-th is drawn", for important messages and for repeats: 1 draws all.
    pub every: (u64, u64),
    /// The number of messages within the shared lane, which are not drawn.
    pub among: u64,
    /// The time before which the log has nothing; `None` if it is complete.
    pub untold_until: Option<SimTime>,
    /// The latest rumors: id and description.
    pub rumors: Vec<(u64, String)>,
    /// The selected event.
    pub event: Option<Event>,
    /// The latest events of these lanes in words, at most [`TOLD_MAX`]; empty unless they were requested.
    pub told: Vec<Event>,
}

/// The user's settings for the diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Aspect {
    /// The arrangement of the lanes.
    pub arrangement: Arrangement,
    /// The number of the selected event.
    pub event: Option<u64>,
    /// The whole page follows the selected event in time.
    pub leads: bool,
    /// The diagram is shown as a table.
    pub is_table: bool,
}

/// The inputs of the diagram.
pub(crate) struct LaneOptions<'a> {
    /// The range of time.
    pub window: Range,
    /// The arrangement of the lanes.
    pub arrangement: &'a Arrangement,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The traced rumor.
    pub following: Option<u64>,
    /// Returns how many favourites a node is behind, by its index in order of creation.
    pub lag: &'a dyn Fn(usize) -> u32,
    /// The number of the selected event.
    pub event: Option<u64>,
    /// The events are needed in words.
    pub wants_words: bool,
}

impl Lanes {
    /// Returns the horizontal position of an instant, in thousandths of the width.
    pub(crate) fn x(&self, at: SimTime) -> f64 {
        let whole = self.until.since(self.from).as_micros().max(1) as f64;
        let from = at.as_micros() as f64 - self.from.as_micros() as f64;
        from * 1_000.0 / whole
    }

    /// Returns the instant at a horizontal position, in thousandths of the width.
    pub(crate) fn at(&self, x: f64) -> SimTime {
        let whole = self.until.since(self.from).as_micros() as f64;
        let micros = self.from.as_micros() as f64 + x.clamp(0.0, 1_000.0) * whole / 1_000.0;
        SimTime::from_micros(micros.round() as u64)
    }

    /// Returns the two ends of a message's line: horizontal position, and lane from 0.
    pub(crate) fn ends(&self, line: &MessageLine) -> ((f64, f64), (f64, f64)) {
        let to = line.to as f64;
        // A handwritten message comes from above.
        let from = line.from.map_or(to - 0.5, |from| from as f64);
        let come = f64::from(line.come) / 1_000.0;
        let end = from + (to - from) * come;
        ((self.x(line.sent_at), from), (self.x(line.landed_at), end))
    }

    /// Returns the line nearest to a position, if it is closer than `within`. `scale` converts thousandths and lanes to the same unit.
    pub(crate) fn nearest(
        &self,
        place: (f64, f64),
        scale: (f64, f64),
        within: f64,
    ) -> Option<&MessageLine> {
        let to = |(x, y): (f64, f64)| Spot::at(x * scale.0, y * scale.1);
        let distance = |line: &MessageLine| {
            let (a, b) = self.ends(line);
            away_from_line(to(place), (to(a), to(b)))
        };
        let near = self.lines.iter().map(|line| (distance(line), line));
        let (nearest, line) = near.min_by(|(a, _), (b, _)| a.total_cmp(b))?;
        (nearest <= within).then_some(line)
    }

    /// Returns what is not drawn, in sentences; empty if everything is.
    pub(crate) fn left_out(&self) -> String {
        let mut said = Vec::new();
        if let Some(at) = self.untold_until {
            said.push(format!(
                "Shaded: the log no longer has the time before {}.",
                seconds(at.min(self.until))
            ));
        }
        if self.every != (1, 1) && self.every != (0, 0) {
            let one_of = |every: u64| match every {
                1 => "all".to_owned(),
                n => format!("1 of {n}"),
            };
            let (strong, weak) = self.every;
            said.push(format!(
                "Shown: {} with news, lost or in flight, {} repeats; zoom in for more.",
                one_of(strong),
                one_of(weak)
            ));
        }
        if self.among > 0 {
            said.push(format!(
                "{} not shown.",
                plural(
                    self.among,
                    "message among the others is",
                    "messages among the others are"
                )
            ));
        }
        said.join(" ")
    }

    /// Returns the index of a node's lane, its own or the shared one.
    pub(crate) fn lane_of(&self, id: NodeId) -> Option<usize> {
        let lane_index = self.lanes.iter().position(|lane| lane.id == Some(id));
        lane_index.or_else(|| self.lanes.iter().position(|lane| lane.id.is_none()))
    }
}

/// Returns the diagram of a run at the current instant, with its future from `live`, the same run at its live edge; `log` is what was
/// read from the log of `live`.
pub(crate) fn lanes(
    run: &Simulation,
    live: &Simulation,
    log: &LaneLog,
    look: &LaneOptions<'_>,
) -> Lanes {
    let (from, until) = look.window;
    let now = run.now();
    let found = LaneUse::of(run, log, look);
    let (seated, merged) = arrangement::seated(look.arrangement, &claims(run, live, look, &found));
    let mut lanes = empty_diagram(run, live, look, &found, &seated, merged);

    let places = lane_places(run, look.arrangement, &seated, merged);
    let members = run.members();
    let place_of = |id: NodeId| {
        members
            .place(id)
            .map_or(LanePlace::None, |place| places[place])
    };
    let flying = lines_in_flight(run, &place_of, &mut lanes.among);
    let mut rumors = LatestRumors::new(RUMORS_MAX);
    let landed = landed_messages(log, look, now, &place_of, &mut rumors, &mut lanes.among);
    lanes.rumors = rumors_in_words(&rumors, live);
    choose_lines(&mut lanes, flying, &landed, live, &place_of);

    if look.wants_words {
        lanes.told = latest_events(live, (from, until.min(now)), &place_of);
    }
    lanes
}

/// Returns a diagram without messages. The `seated` nodes have a lane each, and `merged` others share one.
fn empty_diagram(
    run: &Simulation,
    live: &Simulation,
    look: &LaneOptions<'_>,
    found: &LaneUse<'_>,
    seated: &[NodeId],
    merged: usize,
) -> Lanes {
    let (from, until) = look.window;
    let mut lanes = Vec::from_iter(seated.iter().map(|id| lane(run, live, look, *id, found)));
    if merged > 0 {
        lanes.push(shared_lane(merged));
    }

    Lanes {
        from,
        until,
        now: run.now(),
        lanes,
        merged,
        hidden: look.arrangement.count(LaneSeat::Hidden),
        event: look.event.and_then(|number| event(live, number)),
        untold_until: untold_until(live).filter(|at| *at > from),
        ..Lanes::default()
    }
}

/// Returns the lane that `merged` nodes share.
fn shared_lane(merged: usize) -> Lane {
    let name = match merged {
        1 => "1 other".to_owned(),
        n => format!("{n} others"),
    };
    Lane {
        id: None,
        name: name.into(),
        status: Status::Up,
        born_at: SimTime::ZERO,
        idle: Vec::new(),
        is_pinned: false,
    }
}

/// Returns the lane of each node, by its index. The `seated` nodes have their own lanes, and `merged` others share the lane below those.
fn lane_places(
    run: &Simulation,
    arrangement: &Arrangement,
    seated: &[NodeId],
    merged: usize,
) -> Vec<LanePlace> {
    let members = run.members();
    let mut places = vec![LanePlace::None; members.len()];
    if merged > 0 {
        for (place, id) in members.ids().iter().enumerate() {
            if arrangement.seat(*id) != Some(LaneSeat::Hidden) {
                places[place] = LanePlace::Shared(seated.len());
            }
        }
    }
    for (at, id) in seated.iter().enumerate() {
        if let Some(place) = members.place(*id) {
            places[place] = LanePlace::Own(at);
        }
    }
    places
}

/// Returns the lines of the messages in flight, latest first. Messages within the shared lane are only counted, in `among`.
fn lines_in_flight(
    run: &Simulation,
    place_of: &dyn Fn(NodeId) -> LanePlace,
    among: &mut u64,
) -> Vec<MessageLine> {
    let now = run.now();
    let mut flying = Vec::new();
    for flight in run.network().flights_unsorted() {
        flying.extend(in_flight(flight, now, place_of, among));
    }
    sort::sort_by_key(&mut flying, |line| std::cmp::Reverse(line.number));
    flying
}

/// A message that has ended, with only the data needed to choose among them: there may be a hundred times as many as are drawn.
struct Landed {
    /// The number of the log entry about its end.
    entry: u64,
    /// The number of the message.
    message: u64,
    /// It is no repeat, or it carries the traced rumor.
    is_strong: bool,
}

/// Returns the messages between the lanes that have ended, latest first. The same pass over the log collects the `rumors`, and counts the
/// messages within the shared lane in `among`.
fn landed_messages(
    log: &LaneLog,
    look: &LaneOptions<'_>,
    now: SimTime,
    place_of: &dyn Fn(NodeId) -> LanePlace,
    rumors: &mut LatestRumors,
    among: &mut u64,
) -> Vec<Landed> {
    let (from, until) = look.window;
    let mut landed: Vec<Landed> = Vec::new();
    // The log entry of a loss may be written before the message would have arrived.
    for end in log.latest_first(from) {
        let is_to_come = end.at > now;
        // A diagram that ends now has no future: it shows the state at this instant.
        if end.sent_at > until || is_to_come && until <= now {
            continue;
        }
        if let Some(rumor) = end.rumor
            && !is_to_come
        {
            rumors.add(rumor, end);
        }
        if lanes_between(end.from, end.to, place_of, among).is_none() {
            continue;
        }

        let is_followed = look.following.is_some() && look.following == end.rumor;
        let is_strong = !end.is_repeat || is_followed;
        match landed.last_mut() {
            // A message with several pieces of news is one line, that of the traced rumor if it is among them.
            Some(last) if last.message == end.message => {
                last.is_strong |= is_strong;
                if is_followed {
                    last.entry = end.entry;
                }
            }
            _ => landed.push(Landed {
                entry: end.entry,
                message: end.message,
                is_strong,
            }),
        }
    }
    landed
}

/// Returns the id and the description of each rumor to choose from.
fn rumors_in_words(rumors: &LatestRumors, live: &Simulation) -> Vec<(u64, String)> {
    let narrator = Narrator::of(live);
    let rumors = rumors.found.iter().filter_map(|found| {
        let (.., message) = ended(live.journal().get(found.entry)?)?;
        Some((found.rumor, narrator.rumor(message?), found.since))
    });
    told_apart(rumors.collect())
}

/// Gives a diagram its lines: those of all messages, or of every n-th if there are too many.
fn choose_lines(
    lanes: &mut Lanes,
    mut flying: Vec<MessageLine>,
    landed: &[Landed],
    live: &Simulation,
    place_of: &dyn Fn(NodeId) -> LanePlace,
) {
    // Repeats are left out first, the traced rumor last.
    let weak = landed.iter().filter(|end| !end.is_strong).count();
    let every = |lines: usize, most: usize| lines.div_ceil(most).max(1) as u64;
    let of_strong = every(flying.len() + landed.len() - weak, LINES_MAX);
    let of_weak = every(weak, REPEATS_MAX);
    lanes.messages = (flying.len() + landed.len()) as u64;
    lanes.every = (of_strong, of_weak);

    flying.retain(|line| is_one_of(line.number, of_strong));
    lanes.lines = flying;
    for end in landed {
        if is_one_of(end.message, if end.is_strong { of_strong } else { of_weak }) {
            let entry = live.journal().get(end.entry);
            let line = entry.and_then(|entry| line(end.entry, entry, lanes.now, place_of));
            lanes.lines.extend(line);
        }
    }
}

/// Returns the latest events of the lanes in a range of time, at most [`TOLD_MAX`].
fn latest_events(
    live: &Simulation,
    (from, until): Range,
    place_of: &dyn Fn(NodeId) -> LanePlace,
) -> Vec<Event> {
    // An event without a node belongs to all lanes.
    let is_here = |entry: &Entry| entry.node == NOBODY || place_of(entry.node) != LanePlace::None;
    let end = live.journal().first_after(until);
    let latest = live.journal().latest_before(end);
    let latest = latest.take_while(|(_, entry)| entry.at >= from);
    latest
        .filter(|(_, entry)| is_here(entry))
        .take(TOLD_MAX)
        .filter_map(|(number, _)| event(live, number))
        .collect()
}

/// Returns whether a message is among every n-th. Consecutive numbers often share a sender, so they are mixed: the selection then covers
/// all nodes.
fn is_one_of(message: u64, every: u64) -> bool {
    every == 1 || (message.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32).is_multiple_of(every)
}

/// Returns the line of the message that a log entry ends.
fn line(
    number: u64,
    entry: &Entry,
    now: SimTime,
    place_of: &dyn Fn(NodeId) -> LanePlace,
) -> Option<MessageLine> {
    let (transit, fate, rumor) = ended(entry)?;
    let (from, to) = lanes_between(transit.from, transit.to, place_of, &mut 0)?;
    Some(MessageLine {
        number: transit.number,
        from,
        to,
        sent_at: transit.sent_at,
        landed_at: transit.arrives_at.min(entry.at),
        until: entry.at,
        come: distance_covered(transit, entry.at),
        fate,
        rumor: rumor.map(Message::key),
        entry: Some(number),
        is_to_come: entry.at > now,
    })
}

/// Returns the time before which the log has nothing, unless it is complete.
fn untold_until(live: &Simulation) -> Option<SimTime> {
    let journal = live.journal();
    let first = journal.get(journal.dropped())?;
    (journal.dropped() > 0).then_some(first.at)
}

/// The lane in which a node's messages are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LanePlace {
    /// In its own lane.
    Own(usize),
    /// A shared lane.
    Shared(usize),
    /// None.
    None,
}

/// Returns the two lanes of a message; `None` if it is not drawn. Messages within the shared lane are counted.
fn lanes_between(
    from: Option<NodeId>,
    to: NodeId,
    place_of: &dyn Fn(NodeId) -> LanePlace,
    among: &mut u64,
) -> Option<(Option<usize>, usize)> {
    match (from.map(place_of), place_of(to)) {
        (Some(LanePlace::None), _) | (_, LanePlace::None) => None,
        (Some(LanePlace::Shared(_)), LanePlace::Shared(_)) => {
            *among += 1;
            None
        }
        (from, LanePlace::Own(to) | LanePlace::Shared(to)) => {
            let from = from.and_then(|from| match from {
                LanePlace::Own(lane) | LanePlace::Shared(lane) => Some(lane),
                LanePlace::None => None,
            });
            Some((from, to))
        }
    }
}

fn lane(
    run: &Simulation,
    live: &Simulation,
    look: &LaneOptions<'_>,
    id: NodeId,
    found: &LaneUse<'_>,
) -> Lane {
    let changes = found.log.changes.iter().copied();
    let changes: Vec<StatusChange> = changes.filter(|change| change.node == id).collect();
    let born = changes.iter().find(|change| change.is_creation);
    Lane {
        id: Some(id),
        name: live.directory().label(id),
        status: run
            .members()
            .get(id)
            .map_or(Status::Up, |member| member.status),
        // If the log no longer has it, the node was created before everything on display.
        born_at: born.map_or(SimTime::ZERO, |change| change.at),
        idle: idle(&changes, live.now(), look.window, run.now()),
        is_pinned: look.arrangement.seat(id) == Some(LaneSeat::Pinned),
    }
}

/// Data about all nodes from a single pass over the log. A pass per node would take far longer.
struct LaneUse<'a> {
    log: &'a LaneLog,
    /// The number of messages in the range that each node sent or received, by index; empty if every node has its own lane.
    messages: Vec<u64>,
}

impl<'a> LaneUse<'a> {
    fn of(run: &Simulation, log: &'a LaneLog, look: &LaneOptions<'_>) -> Self {
        let members = run.members();
        let (from, until) = look.window;
        let counts = look.arrangement.order == LaneOrder::Created && members.len() > LANES_MAX;
        if !counts {
            let messages = Vec::new();
            return Self { log, messages };
        }
        let mut messages = vec![0; members.len()];
        for end in log.latest_first(from).filter(|end| end.at <= until) {
            for id in [Some(end.to), end.from].into_iter().flatten() {
                if let Some(place) = members.place(id) {
                    messages[place] += 1;
                }
            }
        }
        Self { log, messages }
    }
}

/// Returns a node's times of inactivity; one that spans `now` is split there.
fn idle(changes: &[StatusChange], ends_at: SimTime, (from, end): Range, now: SimTime) -> Vec<Idle> {
    let mut idle = Vec::new();
    let before = changes.first().map_or(Status::Up, |change| change.was);
    let mut since = SimTime::ZERO;
    let mut status = before;
    let ends = (ends_at, Status::Up);
    let changes = changes.iter().map(|change| (change.at, change.became));
    for (at, became) in changes.chain([ends]) {
        let parts = [(since, at.min(now), false), (since.max(now), at, true)];
        for (since, until, is_to_come) in parts {
            let since = since.max(from);
            let until = until.min(end);
            if status != Status::Up && since < until {
                idle.push(Idle {
                    from: since,
                    until,
                    status,
                    is_to_come,
                });
            }
        }
        since = at;
        status = became;
    }
    idle
}

#[cfg(test)]
mod tests;
