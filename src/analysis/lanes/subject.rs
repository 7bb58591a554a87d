//! The diagram of what the room follows: the messages of one book, or those of one exchange.

use super::labels::{Annotations, Label, Tone};
use super::lines::{claims, distance_covered, in_flight};
use super::reading::{LatestRumors, StatusChange};
use super::{
    Arrangement, Event, LINES_MAX, LaneLog, LaneOptions, LaneOrder, LanePlace, LaneUse, Lanes,
    MessageLine, MessageOutcome, REPEATS_MAX, Range, TOLD_MAX, arrangement, choose_lines,
    empty_diagram, idle, is_one_of, landed_messages, lane_places, lanes_between, latest_events,
    lines_in_flight,
};
use crate::analysis::book_trace::{BookTrace, Carrier, Fate, NodeTrace};
use crate::analysis::exchange::Exchange;
use crate::base::sort;
use crate::base::time::{SimTime, seconds};
use crate::message::NodeId;
use crate::simulation::Simulation;

/// The rumor id of the subject's lines. A book has many ids, and an exchange may have none.
pub(crate) const SUBJECT: u64 = u64::MAX;
/// The most nodes with named lanes in the diagram of a book. In a crowd, the lanes are thin, so that all are in sight.
const NAMED_MAX: usize = 24;

/// What a diagram is about. If there are both, it has the messages of the exchange, and shows who had the book.
#[derive(Clone, Copy)]
pub(crate) struct Emphasis<'a> {
    pub book: Option<&'a BookTrace>,
    pub exchange: Option<&'a Exchange>,
    /// The messages that belong to the book without carrying it.
    pub causes: Option<&'a Exchange>,
    /// All other messages are drawn too, faintly.
    pub has_other_talk: bool,
}

impl Emphasis<'_> {
    /// Returns the diagram. The arguments are those of [`lanes`](super::lanes).
    pub(crate) fn diagram(
        self,
        run: &Simulation,
        live: &Simulation,
        log: &LaneLog,
        look: &LaneOptions<'_>,
    ) -> (Lanes, Annotations) {
        let members = run.members();
        let is_crowd = self.exchange.is_none()
            && members.len() > NAMED_MAX
            && *look.arrangement == Arrangement::default();
        let found = LaneUse::of(run, log, look);
        let (seated, merged) = self.seats(run, live, look, &found, is_crowd);
        let places = lane_places(run, look.arrangement, &seated, merged);
        let place_of = |id: NodeId| {
            members
                .place(id)
                .map_or(LanePlace::None, |place| places[place])
        };

        let mut lanes = empty_diagram(run, live, look, &found, &seated, merged);
        let mut annotations = Annotations {
            is_crowd,
            ..Annotations::default()
        };
        if let Some(trace) = self.book {
            set_idle_times(&mut lanes, trace);
            annotations.add_book(&lanes, trace, live);
        }
        if let Some(exchange) = self.exchange {
            add_exchange(&mut lanes, &mut annotations, exchange, &place_of);
        } else if let Some(trace) = self.book {
            add_book(&mut lanes, &mut annotations, trace, run, &place_of);
            if let Some(causes) = self.causes {
                add_exchange(&mut lanes, &mut annotations, causes, &place_of);
            }
        }

        if self.has_other_talk {
            add_other_talk(&mut lanes, run, live, log, look, &place_of);
        } else {
            lanes.untold_until = None;
        }
        if let Some(trace) = self.sole_book() {
            let carriers = || carriers_in(trace, look.window);
            let selected = || carriers().find(|carrier| Some(carrier.entry) == look.event);
            lanes.event = look
                .event
                .and_then(|_| Some(carrier_event(selected()?, trace, live)));
            if look.wants_words {
                let latest = carriers()
                    .rev()
                    .filter(|carrier| carrier.at <= run.now().min(lanes.until))
                    .take(TOLD_MAX);
                lanes.told = latest
                    .map(|carrier| carrier_event(carrier, trace, live))
                    .collect();
            }
        } else if look.wants_words {
            lanes.told = latest_events(live, (lanes.from, lanes.until.min(lanes.now)), &place_of);
        }
        (lanes, annotations)
    }

    /// Returns the book if the diagram has no other messages, and so needs no log.
    pub(crate) fn sole_book(&self) -> Option<&BookTrace> {
        self.book
            .filter(|_| self.exchange.is_none() && !self.has_other_talk)
    }

    /// Returns the nodes with a lane each, from the top down, and the number of those that share one.
    fn seats(
        self,
        run: &Simulation,
        live: &Simulation,
        look: &LaneOptions<'_>,
        found: &LaneUse<'_>,
        is_crowd: bool,
    ) -> (Vec<NodeId>, usize) {
        let heard_at = |id: NodeId| {
            let node = self.book.and_then(|trace| trace.nodes.get(&id));
            node.and_then(NodeTrace::first_heard_at)
                .unwrap_or(SimTime::MAX)
                .as_micros()
        };
        let mut claims = claims(run, live, look, found);
        for claim in &mut claims {
            if is_crowd || look.arrangement.order == LaneOrder::Heard {
                claim.rank = heard_at(claim.id);
                claim.need = claim.rank;
            }
            claim.is_near |= self.exchange.is_some_and(|exchange| {
                exchange.acts[0].node == claim.id
                    || exchange.arrows.iter().any(|arrow| arrow.to == claim.id)
            });
        }
        if !is_crowd {
            return arrangement::seated(look.arrangement, &claims);
        }

        sort::sort_by_key(&mut claims, |claim| claim.rank);
        (claims.iter().map(|claim| claim.id).collect(), 0)
    }
}

/// Returns the messages of a book that were under way in a range of time.
pub(crate) fn carriers_in(
    trace: &BookTrace,
    (from, until): Range,
) -> impl DoubleEndedIterator<Item = &Carrier> {
    let first = trace.carriers.partition_point(|carrier| carrier.at < from);
    trace.carriers[first..]
        .iter()
        .filter(move |carrier| carrier.transit.sent_at <= until)
}

/// Returns the end of a message in words. It needs no log.
pub(crate) fn carrier_event(carrier: &Carrier, trace: &BookTrace, live: &Simulation) -> Event {
    let directory = live.directory();
    let transit = &carrier.transit;
    let sender = transit
        .from
        .map_or("you".into(), |from| directory.label(from));
    let receiver = directory.label(transit.to);
    let title = directory.title(trace.news.book);
    let sentence = match carrier.fate {
        Fate::News => format!("{receiver} heard of {title} from {sender}."),
        Fate::NoNews => format!("{sender} told {receiver} of {title}, which was no news."),
        Fate::Lost(loss) => format!(
            "A message with {title} from {sender} to {receiver} did not arrive: {}.",
            loss.word()
        ),
    };

    Event {
        number: carrier.entry,
        at: carrier.at,
        node: transit.to,
        message: Some(transit.number),
        timed: format!("{}: {sentence}", seconds(carrier.at)),
        sentence,
    }
}

/// Takes the times at which nodes were created, frozen or dead from the trace, because the log may have dropped them.
fn set_idle_times(lanes: &mut Lanes, trace: &BookTrace) {
    for lane in &mut lanes.lanes {
        let Some((id, node)) = lane.id.and_then(|id| trace.nodes.get_key_value(&id)) else {
            continue;
        };
        let changes = Vec::from_iter(
            node.statuses
                .iter()
                .map(|&(at, status)| StatusChange::to(status, *id, at)),
        );
        lane.born_at = changes.first().map_or(SimTime::ZERO, |change| change.at);
        lane.idle = idle(
            &changes,
            trace.read_until,
            (lanes.from, lanes.until),
            lanes.now,
        );
    }
}

/// Adds the messages of a book: all that were news, and as many of the others as the limits allow.
fn add_book(
    lanes: &mut Lanes,
    annotations: &mut Annotations,
    trace: &BookTrace,
    run: &Simulation,
    place_of: &dyn Fn(NodeId) -> LanePlace,
) {
    let Lanes {
        from, until, now, ..
    } = *lanes;
    let flights = run
        .network()
        .flights_unsorted()
        .filter(|flight| flight.sent_at <= until && trace.news.is_in(&flight.packet));
    let flights = Vec::from_iter(flights);
    let carriers = Vec::from_iter(
        carriers_in(trace, (from, until)).filter(|carrier| carrier.at <= now || now < until),
    );
    let news_count = carriers
        .iter()
        .filter(|carrier| carrier.fate == Fate::News)
        .count();
    let message_count = flights.len() + carriers.len();
    let every_news = news_count.div_ceil(LINES_MAX).max(1) as u64;
    let every_other = (message_count - news_count).div_ceil(REPEATS_MAX).max(1) as u64;

    for flight in flights
        .into_iter()
        .filter(|flight| is_one_of(flight.number, every_other))
    {
        let line = in_flight(flight, now, place_of, &mut lanes.among);
        lanes.lines.extend(line.map(|line| MessageLine {
            rumor: Some(SUBJECT),
            ..line
        }));
    }
    for &Carrier {
        entry,
        at,
        transit,
        fate,
    } in carriers
    {
        let Some((from, to)) = lanes_between(transit.from, transit.to, place_of, &mut lanes.among)
        else {
            continue;
        };
        if !is_one_of(
            transit.number,
            if fate == Fate::News {
                every_news
            } else {
                every_other
            },
        ) {
            continue;
        }

        let line = MessageLine {
            number: transit.number,
            from,
            to,
            sent_at: transit.sent_at,
            landed_at: transit.arrives_at.min(at),
            until: at,
            come: distance_covered(&transit, at),
            fate: match fate {
                Fate::News => MessageOutcome::News,
                Fate::NoNews => MessageOutcome::Repeat,
                Fate::Lost(_) => MessageOutcome::Lost,
            },
            rumor: Some(SUBJECT),
            entry: Some(entry),
            is_to_come: at > now,
        };
        if let Fate::Lost(loss) = fate {
            annotations.add_loss(lanes, &line, loss);
        } else if !line.is_to_come
            && !annotations.is_crowd
            && trace
                .nodes
                .get(&transit.to)
                .is_some_and(|node| !node.had_book_at(at))
        {
            annotations.labels.push(Label::on_lane(
                lanes,
                to,
                at,
                Tone::Aside,
                "does not accept it",
            ));
        }
        lanes.lines.push(line);
    }

    lanes.messages = message_count as u64;
    annotations.add_remarks(lanes, trace);
    if every_news > 1 {
        annotations.omissions +=
            &format!("Of the messages with news, 1 in {every_news} is drawn. ");
    }
    if every_other > 1 {
        annotations.omissions +=
            &format!("Of the messages that were no news or lost, 1 in {every_other} is drawn. ");
    }
    if let Some(at) = trace.full_at.filter(|at| *at < until) {
        annotations.omissions += &format!("After {} only news is drawn. ", seconds(at));
    }
}

/// Adds the messages of an exchange so far, with their words, and what its nodes did without a message.
fn add_exchange(
    lanes: &mut Lanes,
    annotations: &mut Annotations,
    exchange: &Exchange,
    place_of: &dyn Fn(NodeId) -> LanePlace,
) {
    let now = lanes.now;
    let lines_before = lanes.lines.len();
    for arrow in exchange
        .arrows
        .iter()
        .filter(|arrow| exchange.acts[arrow.act].at <= now)
    {
        let act = &exchange.acts[arrow.act];
        let Some((from, to)) = lanes_between(Some(act.node), arrow.to, place_of, &mut lanes.among)
        else {
            continue;
        };
        let loss = arrow.loss.filter(|(at, _)| *at <= now);
        let (until, fate) = match (loss, arrow.read_at.filter(|at| *at <= now)) {
            (Some((at, _)), _) => (at, MessageOutcome::Lost),
            (None, Some(at)) if arrow.is_news => (at, MessageOutcome::News),
            (None, Some(at)) => (at, MessageOutcome::Other),
            (None, None) => (now, MessageOutcome::InFlight),
        };
        let landed_at = arrow.arrives_at.min(until);
        let come = (landed_at.since(act.at).as_micros() * 1_000)
            .checked_div(arrow.arrives_at.since(act.at).as_micros());
        let line = MessageLine {
            number: arrow.number,
            from,
            to,
            sent_at: act.at,
            landed_at,
            until,
            come: come.unwrap_or(1_000) as u32,
            fate,
            rumor: Some(SUBJECT),
            entry: None,
            is_to_come: false,
        };

        annotations.add_words(lanes, &line, &arrow.words);
        if let Some((_, loss)) = loss {
            annotations.add_loss(lanes, &line, loss);
        }
        lanes.lines.push(line);
    }
    lanes.messages += (lanes.lines.len() - lines_before) as u64;

    for step in exchange.steps_by(now).iter().filter(|step| !step.is_loss) {
        let act = &exchange.acts[step.act];
        if let LanePlace::Own(lane) = place_of(act.node)
            && act.sent.is_empty()
            && act.learned.is_empty()
        {
            annotations.labels.push(Label::on_lane(
                lanes,
                lane,
                step.at,
                Tone::Aside,
                &step.phrase,
            ));
        }
    }
}

/// Adds the messages of the log that are not drawn yet.
fn add_other_talk(
    lanes: &mut Lanes,
    run: &Simulation,
    live: &Simulation,
    log: &LaneLog,
    look: &LaneOptions<'_>,
    place_of: &dyn Fn(NodeId) -> LanePlace,
) {
    let subject_lines = std::mem::take(&mut lanes.lines);
    let mut numbers = Vec::from_iter(subject_lines.iter().map(|line| line.number));
    sort::sort(&mut numbers);

    lanes.among = 0;
    let flying = lines_in_flight(run, place_of, &mut lanes.among);
    let landed = landed_messages(
        log,
        look,
        run.now(),
        place_of,
        &mut LatestRumors::new(0),
        &mut lanes.among,
    );
    choose_lines(lanes, flying, &landed, live, place_of);
    lanes
        .lines
        .retain(|line| numbers.binary_search(&line.number).is_err());
    lanes.lines.extend(subject_lines);
}
