//! The theory that fits a rumor of a run, the reason for the choice, and its prediction.
//!
//! Each theory has conditions. They are checked one by one, on the run as it was when the rumor began and on everything that happened
//! while it spread. The first one that fails is reported.

use std::collections::BTreeMap;

use crate::analysis::spread::{Spread, SpreadEvent};
use crate::analysis::theory::{BIRTH_NODES_MAX, BirthProcess, flood};
use crate::base::ratio::ClockDrift;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::NodeId;
use crate::network::{Latency, LinkSetting, Loss, Ratio};
use crate::protocol::settings::SWITCHES;
use crate::simulation::{FaultSet, NodeEntry, Simulation, Status};

mod calls;

/// The number of points on a smooth curve.
const INSTANTS: u32 = 120;

/// A theory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TheoryKind {
    /// Exact: shortest paths on the links of the room.
    Distances,
    /// Exact mean: the pure birth process in a room where every node knows every other.
    Birth,
    /// Not exact: the curve of push, pull or push-pull through one point of the run; or none, if no theory fits.
    Aligned,
}

impl TheoryKind {
    /// Returns the label of its curve.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Distances => "exact: shortest paths",
            Self::Birth => "exact mean: Markov chain",
            Self::Aligned => "theory",
        }
    }
}

/// The prediction for a rumor of a run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Prediction {
    /// The theory.
    pub kind: TheoryKind,
    /// The reason for this theory, and the condition of a better one that fails, in sentences.
    pub why: String,
    /// The share of the running nodes that have heard it, 0 to 1, in order of time: a step function for [`TheoryKind::Distances`],
    /// otherwise a line from point to point. Empty if no theory fits.
    pub curve: Vec<(SimTime, f64)>,
    /// Its standard deviation at the same points; empty if it is unknown.
    pub sd: Vec<f64>,
    /// Always empty in a prediction: Serf's formula describes none of the protocols.
    pub serf: Vec<(SimTime, f64)>,
}

/// Predicts the spread of a rumor up to an instant, from the run as it was when the rumor began and as it is at its live edge.
pub(crate) fn predict(
    before: &Simulation,
    live: &Simulation,
    spread: &Spread,
    until: SimTime,
) -> Prediction {
    let node = before
        .members()
        .values()
        .find(|member| member.status != Status::Dead);
    let calls = node.and_then(|member| member.node.dissemination().random_calls(before.choice()));
    let predicted = match calls {
        Some(calls) => calls::predict(calls, before, live, spread, until),
        None => of_flood(before, live, spread, until),
    };

    predicted.unwrap_or_else(|why| Prediction {
        kind: TheoryKind::Aligned,
        why: format!("No curve from theory: {why}."),
        curve: Vec::new(),
        sd: Vec::new(),
        serf: Vec::new(),
    })
}

/// Predicts a flood exactly, or returns the condition that fails.
fn of_flood(
    before: &Simulation,
    live: &Simulation,
    spread: &Spread,
    until: SimTime,
) -> Result<Prediction, String> {
    let elsewhere = "there is one for flooding, and for nodes that push or pull their news \
        with one partner a round and never lose interest";
    require(before.choice().about().floods, elsewhere)?;
    require(
        !SWITCHES
            .into_iter()
            .any(|switch| before.is_switched_off(switch)),
        "one of flooding's rules was switched off",
    )?;
    require(
        !before.choice().knows_everybody(),
        "every node knows every other without links",
    )?;

    let root = conditions(before, live, spread, spread.last_at())?;
    let is_safe = |(from, to)| before.network().links.ways(from, to).0 == Loss::NONE;
    require(links(before).all(is_safe), "messages may be lost")?;

    distances(before, spread, root)
        .or_else(|why| birth(before, spread, until).map_err(|other| format!("{why}; {other}")))
}

/// Returns an error unless a condition holds.
fn require(holds: bool, otherwise: &str) -> Result<(), String> {
    if holds {
        Ok(())
    } else {
        Err(otherwise.to_owned())
    }
}

/// Returns the node where a rumor began if the conditions of all theories hold up to `last`, otherwise the one that fails.
fn conditions(
    before: &Simulation,
    live: &Simulation,
    spread: &Spread,
    last: SimTime,
) -> Result<NodeId, String> {
    require(spread.is_whole, "the log no longer has its beginning")?;
    let happened = spread.happened.iter();
    let mut began = happened.filter(|(.., what)| *what == SpreadEvent::Began);
    let Some(&(_, root, _)) = began.next() else {
        return Err("the log does not say where it began".to_owned());
    };
    require(began.next().is_none(), "it began in several places")?;

    // Commands at the very instant at which it began belong to the initial conditions.
    let mut later = live.commands().iter().skip(before.commands().len());
    let disturbing = later.find(|given| {
        given.moment.at <= last
            && !matches!(given.command, Command::Send { .. } | Command::Book { .. })
    });
    if let Some(given) = disturbing {
        let command = &given.command;
        return Err(format!("the command “{command}” changed the room"));
    }
    let mut members = before.members().values();
    let is_frozen = members.any(|member| member.status == Status::Frozen);
    require(!is_frozen, "a node was frozen")?;
    // A drifting clock changes when a rumor begins, but not how it spreads.
    let is_well = |member: &NodeEntry| {
        let drift = ClockDrift::default();
        let faults = member.health.faults();
        FaultSet { drift, ..faults } == FaultSet::default()
    };
    let are_well = before.members().values().all(is_well);
    require(are_well, "a node had a fault")?;
    let network = before.network();
    let schedules = before.schedules().all();
    require(schedules.is_empty(), "a schedule caused faults")?;
    require(network.links.is_whole(), "links were cut")?;
    require(network.holds().is_empty(), "messages were held")?;
    let is_plain = !network.links.is_shaped();
    require(is_plain, "links had a bandwidth or kept an order")?;

    Ok(root)
}

/// Returns the links between running nodes, one direction each, in order.
fn links(run: &Simulation) -> impl Iterator<Item = (NodeId, NodeId)> {
    let is_up = |id: NodeId| {
        run.members()
            .get(id)
            .is_some_and(|member| member.status != Status::Dead)
    };
    let up = run.members().iter().filter(move |(id, _)| is_up(*id));
    up.flat_map(move |(id, member)| {
        let peers = member.node.peers().iter().copied();
        peers
            .filter(move |peer| is_up(*peer))
            .map(move |peer| (id, peer))
    })
}

/// Predicts by shortest paths, if every link takes a fixed time.
fn distances(before: &Simulation, spread: &Spread, root: NodeId) -> Result<Prediction, String> {
    let ways = &before.network().links;
    let fixed = |from: NodeId, to: NodeId| match ways.ways(from, to).1 {
        // Measured latencies between two cities are constant.
        Latency::Constant(_) | Latency::Cities | Latency::Regions => Some(ways.least(from, to)),
        Latency::Uniform { .. }
        | Latency::Normal { .. }
        | Latency::Exponential { .. }
        | Latency::Lognormal { .. }
        | Latency::Empirical(_) => None,
    };
    if let Some((from, to)) = links(before).find(|(from, to)| fixed(*from, *to).is_none()) {
        let latency = ways.ways(from, to).1;
        return Err(format!("latencies vary: {latency}"));
    }
    // Peers that were added while it spread count from then on.
    let mut made: BTreeMap<NodeId, Vec<(SimTime, NodeId)>> = BTreeMap::new();
    for (at, node, happening) in &spread.happened {
        if let SpreadEvent::Befriended(peer) = happening {
            made.entry(*node).or_default().push((*at, *peer));
        }
    }
    let is_up = |id: NodeId| {
        before
            .members()
            .get(id)
            .is_some_and(|m| m.status == Status::Up)
    };
    let origin = spread.message.origin;
    let heard = flood(root, links_max(spread), |node, after| {
        // A node does not pass on its own favourite when it hears it from others.
        if node == origin && node != root {
            return Vec::new();
        }
        let now = spread.began_at + after;
        let peers = before
            .members()
            .get(node)
            .map_or(&[][..], |member| member.node.peers());
        let made = made.get(&node).into_iter().flatten();
        let made = made.filter(|(at, _)| *at <= now).map(|(_, peer)| *peer);
        let told = peers
            .iter()
            .copied()
            .chain(made)
            .filter(|peer| is_up(*peer));
        told.filter_map(|peer| Some((peer, fixed(node, peer)?)))
            .collect()
    });
    let up = f64::from(before.coverage().up().max(1));
    let mut at: Vec<Span> = heard.values().map(|(after, _)| *after).collect();
    sort::sort(&mut at);
    let mut curve: Vec<(SimTime, f64)> = Vec::new();
    for (count, after) in (1_u32..).zip(at) {
        let point = (spread.began_at + after, f64::from(count) / up);
        match curve.last_mut() {
            Some(last) if last.0 == point.0 => *last = point,
            _ => curve.push(point),
        }
    }
    let depth = heard.values().map(|(_, hops)| *hops).max().unwrap_or(0);
    Ok(Prediction {
        kind: TheoryKind::Distances,
        why: format!(
            "Exact: every link takes a fixed time and nothing is lost, so the rumor arrives by a shortest path; \
             the furthest of {} nodes is {depth} links away.",
            heard.len()
        ),
        curve,
        sd: Vec::new(),
        serf: Vec::new(),
    })
}

/// Returns the number of links that a rumor may cross from its first node.
fn links_max(spread: &Spread) -> u32 {
    let ttl = u32::from(spread.message.ttl);
    // A handwritten message counts as having crossed its first link.
    let is_handed = spread
        .happened
        .iter()
        .any(|(_, node, what)| *what == SpreadEvent::Began && *node != spread.message.origin);
    if is_handed {
        ttl.saturating_sub(1)
    } else {
        ttl
    }
}

/// Predicts by the pure birth process, if every node knows every other and all latencies are exponential with the same mean.
fn birth(before: &Simulation, spread: &Spread, until: SimTime) -> Result<Prediction, String> {
    let ways = &before.network().links;
    let up = before.coverage().up();
    let Latency::Exponential { mean } = ways.latency() else {
        return Err("the Markov chain needs exponential latencies".to_owned());
    };
    let others = u64::from(up) * u64::from(up.saturating_sub(1));
    let is_complete = links(before).count() as u64 == others;
    require(
        is_complete,
        "the Markov chain needs every node to know every other",
    )?;
    let is_usual = |(from, to)| ways.ways(from, to).1 == ways.latency();
    let is_even = links(before).all(is_usual);
    require(is_even, "the Markov chain needs one latency for all links")?;
    let is_doubled = |command: &Command| {
        let share = match command {
            Command::Links(LinkSetting::Duplicate(share), _) => *share,
            _ => None,
        };
        share.is_some_and(|share| share != Ratio::NONE)
    };
    let mut commands = before.commands().iter();
    let has_doubles = commands.any(|given| is_doubled(&given.command));
    require(!has_doubles, "the Markov chain does not allow duplicates")?;
    let deepest = spread.happened.iter().filter_map(|(.., what)| match what {
        SpreadEvent::First(delivery) => Some(delivery.hops),
        _ => None,
    });
    let has_arrived = deepest.max().unwrap_or(0) < links_max(spread);
    require(
        has_arrived,
        "the TTL ran out, which the Markov chain does not allow",
    )?;
    let chain = BirthProcess::new(up, *mean).ok_or(format!(
        "the Markov chain is computed for at most {BIRTH_NODES_MAX} nodes"
    ))?;
    let every = until.since(spread.began_at).as_secs_f64() / f64::from(INSTANTS);
    let informed = chain.informed(every, INSTANTS as usize + 1);
    let (end, sd) = chain.finish();
    let n = f64::from(up);
    Ok(Prediction {
        kind: TheoryKind::Birth,
        why: format!(
            "Exact mean: every node knows every other, nothing is lost, and exponential latencies have no memory. \
             So with k of {up} informed, the next one hears it at rate k ({up} - k) / {mean}. All have heard it after \
             {end:.3} s on average, with a standard deviation of {sd:.3} s."
        ),
        curve: instants(spread.began_at, until)
            .zip(informed.iter().map(|(mean, _)| mean / n))
            .collect(),
        sd: informed.iter().map(|(_, sd)| sd / n).collect(),
        serf: Vec::new(),
    })
}

fn instants(from: SimTime, until: SimTime) -> impl Iterator<Item = SimTime> {
    let whole = until.since(from).as_micros();
    (0..=u64::from(INSTANTS))
        .map(move |i| from + Span::from_micros(whole * i / u64::from(INSTANTS)))
}
