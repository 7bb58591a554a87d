//! One exchange: a message with all that it caused, also through timeouts. It is read off a replay with a trail, which goes beyond the
//! present, so its steps are known before they happen.

use std::collections::BTreeMap;

use crate::analysis::news::News;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Packet};
use crate::protocol::Layer;
use crate::protocol::guide::{Entry, running};
use crate::simulation::Simulation;
use crate::simulation::journal::loss::Loss;
use crate::simulation::trail::{Act, By, Trail};

pub(crate) use target::{Promise, Target};

mod causes;
pub(crate) mod drawing;
pub(crate) mod inset;
mod target;
pub(crate) mod view;
pub(crate) mod words;

/// The most acts of an exchange; later ones are left out.
const ACTS_MAX: usize = 2_000;
/// The real time for all steps of an exchange, and the least and the most for one, in seconds.
const READING_S: f64 = 24.0;
const STEP_S: (f64, f64) = (0.6, 2.2);
/// The most real time for a long wait between two steps, and for the wait before the first, in seconds.
const WAIT_S: f64 = 4.0;
const LEAD_IN_S: f64 = 0.8;

/// A message of an exchange.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Arrow {
    pub number: u64,
    /// The index of the act that sent it.
    pub act: usize,
    pub to: NodeId,
    /// What it says.
    pub words: String,
    /// When it reaches its receiver, or would.
    pub arrives_at: SimTime,
    /// When its receiver reads it.
    pub read_at: Option<SimTime>,
    /// When and how it ends before it is read.
    pub loss: Option<(SimTime, Loss)>,
    /// It tells its receiver something new.
    pub is_news: bool,
}

/// Something that happens in an exchange.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Step {
    pub at: SimTime,
    /// The index of the act, or of the one that sent the lost message.
    pub act: usize,
    /// It is the loss of a message.
    pub is_loss: bool,
    /// What the node does, without its name.
    pub phrase: String,
    pub sentence: String,
}

/// The pace of playback on the way to the next step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Stride {
    /// Simulated seconds per real one.
    pub rate: f64,
    /// The simulated time until that step.
    pub left: Span,
}

/// An exchange, from its first act to its last.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Exchange {
    /// Its name: `Ada's ping to Edsger`.
    pub title: String,
    /// The protocol whose rules it follows; `None` for a script.
    pub protocol: Option<Entry>,
    /// In order of time. Causes are indexes into this list.
    pub acts: Vec<Act>,
    pub arrows: Vec<Arrow>,
    /// In order of time, and never empty.
    pub steps: Vec<Step>,
    /// The replay has reached its first act, and its last.
    pub has_beginning: bool,
    pub has_end: bool,
    /// The number of the message that was asked for.
    chosen: Option<u64>,
    /// The node that it is about, or whose news it is about.
    subject: NodeId,
    /// The news that it spreads, if that is a single piece.
    pub news: Option<News>,
    /// The acts that lead to the one that was asked for, from that one backwards.
    path: Vec<usize>,
    /// The instants at which the steps can be seen best. Steps of one kind that follow each other closely share one.
    stops: Vec<SimTime>,
}

impl Exchange {
    /// Returns the exchange that a replay has for a target.
    pub(crate) fn find(replay: &Simulation, target: &Target) -> Option<Self> {
        let trail = replay.trail()?;
        let all = &trail.acts;
        let key = target.act(replay)?;
        let path: Vec<usize> = std::iter::successors(Some(key), |act| all[*act].cause).collect();
        let members = trail.exchange(key);
        let root = members[0];

        let mut acts = Vec::<Act>::new();
        let mut places = BTreeMap::new();
        for &index in &members {
            let act = &all[index];
            let cause = act.cause.and_then(|cause| places.get(&cause).copied());
            if acts.len() < ACTS_MAX || path.contains(&index) || act.cause == Some(key) {
                places.insert(index, acts.len());
                let about = act.about.or_else(|| acts[cause?].about);
                // The other protocol of a node has rules of its own, with the same numbers.
                let (by, does) = if act.layer == all[root].layer {
                    (act.by, act.does)
                } else {
                    (By::Nothing, "")
                };
                acts.push(Act {
                    cause,
                    about,
                    by,
                    does,
                    ..act.clone()
                });
            }
        }
        let path: Vec<usize> = path.iter().map(|act| places[act]).collect();
        if matches!(target, Target::Promise { .. }) {
            // The rest would only repeat the rules, or go on for ever.
            let flight = all[key]
                .sent
                .iter()
                .chain(&all[root].sent)
                .find_map(|sent| trail.journeys.get(sent.number));
            let flight = flight.map_or(Span::ZERO, |journey| {
                journey.arrives_at.since(journey.sent_at)
            });
            let spreading = acts
                .iter()
                .filter(|act| !act.learned.is_empty() && act.tables.is_none());
            let end = spreading
                .map(|act| act.at)
                .fold(all[key].at + flight, SimTime::max);
            cut_off(&mut acts, end);
        }

        let first = &acts[0];
        let mut packets = acts
            .iter()
            .flat_map(|act| &act.sent)
            .map(|sent| &sent.packet);
        let rumor = packets.find(|packet| matches!(packet, Packet::Rumor(..)));
        let is_about_news = first.layer == Layer::Dissemination;
        let news = rumor
            .and_then(News::in_packet)
            .or_else(|| News::newest(replay, first.about?))
            .filter(|_| is_about_news);
        let mut exchange = Self {
            title: String::new(),
            protocol: running(&first.config, first.layer),
            subject: news
                .map(|news| news.origin)
                .or(acts[path[0]].about)
                .unwrap_or(first.node),
            has_beginning: !first.is_reaction,
            has_end: acts.len() == members.len() && replay.has_exchange_ended(key),
            chosen: match target {
                Target::Message { number, .. } => Some(trail.journeys.original(*number)),
                Target::Deed { .. } | Target::Join { .. } | Target::Promise { .. } => None,
            },
            news,
            path,
            arrows: Vec::new(),
            steps: Vec::new(),
            stops: Vec::new(),
            acts,
        };
        exchange.add_arrows(replay, trail);
        exchange.add_steps(replay);
        exchange.title = words::title(replay, &exchange);
        exchange.stops = exchange.stops();
        Some(exchange).filter(|exchange| !exchange.steps.is_empty())
    }

    fn add_arrows(&mut self, replay: &Simulation, trail: &Trail) {
        let learners = self.acts.iter().filter(|act| !act.learned.is_empty());
        let with_news: Vec<u64> = learners.filter_map(|act| act.arrival).collect();
        for (index, act) in self.acts.iter().enumerate() {
            for sent in &act.sent {
                let Some(journey) = trail.journeys.get(sent.number) else {
                    continue;
                };
                self.arrows.push(Arrow {
                    number: sent.number,
                    act: index,
                    to: journey.to,
                    words: words::arrow(replay, act, sent),
                    arrives_at: journey.arrives_at,
                    read_at: journey.read_at,
                    loss: journey.loss,
                    is_news: with_news.contains(&sent.number),
                });
            }
        }
    }

    fn add_steps(&mut self, replay: &Simulation) {
        let acts = (0..self.acts.len()).filter_map(|act| words::step(replay, self, act));
        let losses = self
            .arrows
            .iter()
            .filter_map(|arrow| words::loss(replay, self, arrow));
        let mut steps: Vec<Step> = acts.chain(losses).collect();
        sort::sort_by_key(&mut steps, |step| step.at);
        self.steps = steps;
    }

    fn stops(&self) -> Vec<SimTime> {
        let flights = self
            .arrows
            .iter()
            .map(|arrow| arrow.arrives_at.since(self.acts[arrow.act].at));
        let close = flights.min().unwrap_or(Span::ZERO);
        let mut stops: Vec<SimTime> = Vec::new();
        let mut leader: Option<&Step> = None;
        for step in &self.steps {
            let joins = leader.is_some_and(|leader| {
                self.kind(leader) == self.kind(step) && step.at.since(leader.at) < close
            });
            match stops.last_mut() {
                Some(stop) if joins || *stop == step.at => *stop = step.at,
                _ => stops.push(step.at),
            }
            leader = if joins { leader } else { Some(step) };
        }
        stops
    }

    pub(crate) fn start(&self) -> SimTime {
        self.steps[0].at
    }

    /// Returns the instant at which its last step has been in sight for a moment, and its messages have arrived.
    pub(crate) fn end(&self) -> SimTime {
        let last = self.stops[self.stops.len() - 1];
        let mean = last.since(self.start()).as_micros() / self.stops.len() as u64;
        let delivered = self.arrows.iter().filter(|arrow| arrow.loss.is_none());
        let seen = last + Span::from_micros((mean / 2).clamp(20_000, 200_000));
        delivered
            .map(|arrow| arrow.arrives_at)
            .fold(seen, SimTime::max)
    }

    /// Returns the instant that shows it best: the message of the act that was asked for is on its way.
    pub(crate) fn telling_moment(&self) -> SimTime {
        let at = self.acts[self.path[0]].at;
        let arrow = self.arrows.iter().find(|arrow| arrow.act == self.path[0]);
        at + Span::from_micros(
            arrow.map_or(0, |arrow| arrow.arrives_at.since(at).as_micros() * 9 / 10),
        )
    }

    /// Returns the rules of the acts that lead to the one that was asked for, in order.
    #[cfg(test)]
    pub(crate) fn rules_on_path(&self) -> Vec<By> {
        self.path
            .iter()
            .rev()
            .map(|act| self.acts[*act].by)
            .collect()
    }

    /// Returns the instant of the next step, or after the last one the end.
    pub(crate) fn stop_after(&self, now: SimTime) -> Option<SimTime> {
        self.stops
            .iter()
            .copied()
            .chain([self.end()])
            .find(|stop| *stop > now)
    }

    /// Returns at most `count` instants that sum it up, one for each kind of step. It prefers the last steps to what was asked for.
    pub(crate) fn key_stops(&self, count: usize) -> Vec<SimTime> {
        let distance = |step: &Step| {
            self.path
                .iter()
                .position(|act| *act == step.act && !step.is_loss)
        };
        let later = self.stops.iter().filter(|stop| **stop > SimTime::ZERO);
        let mut told = Vec::from_iter(later.filter_map(|stop| Some((*stop, self.step_at(*stop)?))));
        sort::sort_by_key(&mut told, |(_, step)| distance(step).is_none());

        let mut distinct: Vec<(SimTime, &Step)> = Vec::new();
        for (stop, step) in told {
            if distinct
                .iter()
                .all(|(_, other)| self.kind(other) != self.kind(step))
            {
                distinct.push((stop, step));
            }
        }
        sort::sort_by_key(&mut distinct, |(_, step)| {
            distance(step).unwrap_or(usize::MAX)
        });

        let mut stops = Vec::from_iter(distinct.iter().take(count).map(|(stop, _)| *stop));
        sort::sort_by_key(&mut stops, |stop| *stop);
        stops
    }

    /// Returns the instant of the previous step.
    pub(crate) fn stop_before(&self, now: SimTime) -> Option<SimTime> {
        self.stops.iter().copied().rfind(|stop| *stop < now)
    }

    /// Returns the pace at which each step can be read; `None` once the exchange is over.
    pub(crate) fn stride(&self, now: SimTime) -> Option<Stride> {
        let next = if now < self.start() {
            self.start()
        } else {
            self.stop_after(now)?
        };
        let left = next.since(now);
        let rate = if now < self.start() {
            // It slows down as it comes near.
            (3.0 * left.as_secs_f64() / LEAD_IN_S).max(1.0)
        } else {
            let previous = self.stops.iter().copied().rfind(|stop| *stop <= now);
            let length = next.since(previous.unwrap_or(self.start())).as_secs_f64();
            // The steps that share the first stop need no time of their own.
            let least = previous.map_or(STEP_S.0 / 2.0, |_| {
                (READING_S / self.stops.len() as f64).clamp(STEP_S.0, STEP_S.1)
            });
            length / length.clamp(least, WAIT_S)
        };
        Some(Stride { rate, left })
    }

    /// Returns the steps up to an instant.
    pub(crate) fn steps_by(&self, now: SimTime) -> &[Step] {
        &self.steps[..self.steps.partition_point(|step| step.at <= now)]
    }

    /// Returns the step to tell at an instant. Of several alike that share a stop it is the one on the way to what was asked for, or else
    /// the first.
    pub(crate) fn step_at(&self, now: SimTime) -> Option<&Step> {
        let steps = self.steps_by(now);
        let last = steps.last()?;
        let before = self.stop_before(last.at);
        let alike = || {
            steps
                .iter()
                .filter(|step| Some(step.at) > before && self.kind(step) == self.kind(last))
        };
        alike()
            .find(|step| self.path.contains(&step.act))
            .or_else(|| alike().next())
    }

    /// Returns that step with all others that its node takes at the same instant.
    pub(crate) fn steps_at(&self, now: SimTime) -> Vec<&Step> {
        let place = |step: &Step| (step.at, self.acts[step.act].node, step.is_loss);
        let told = self.step_at(now).map(place);
        self.steps
            .iter()
            .filter(|step| Some(place(step)) == told)
            .collect()
    }

    fn kind(&self, step: &Step) -> (By, &'static str, bool) {
        let act = &self.acts[step.act];
        (act.by, act.does, step.is_loss)
    }

    /// Returns the number and the text of the rule of a step.
    pub(crate) fn rule_of(&self, step: &Step) -> Option<(u8, &'static str)> {
        let act = &self.acts[step.act];
        let By::Rule(number) = act.by else {
            return None;
        };
        let text = running(&act.config, act.layer)?.rule(number, &act.config)?;
        (!step.is_loss).then_some((number, text))
    }
}

/// Empties the acts after an instant, except those that only take in a message that was sent by then.
fn cut_off(acts: &mut [Act], end: SimTime) {
    let mut kept: Vec<bool> = Vec::new();
    for act in acts {
        let is_receipt = |cause: usize| act.arrival.is_some() && act.sent.is_empty() && kept[cause];
        let stays = act.at <= end || act.cause.is_some_and(is_receipt);
        kept.push(stays);
        if !stays {
            act.by = By::Nothing;
            act.does = "";
            act.awaits = None;
            act.tables = None;
            (act.sent, act.learned, act.links) = Default::default();
        }
    }
}
