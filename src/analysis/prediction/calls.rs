//! The prediction for push, pull and push-pull among everyone: its conditions, and its place in the run's time.

use super::{Prediction, TheoryKind, conditions, require};
use crate::analysis::random_calls::RandomCalls;
use crate::analysis::spread::Spread;
use crate::base::ratio::ClockDrift;
use crate::base::time::{SimTime, Span, elapsed};
use crate::command::{Command, Scope};
use crate::network::{Latency, Loss, Ratio};
use crate::protocol::GossipDirection;
use crate::protocol::settings::Rounds;
use crate::simulation::{NodeEntry, Simulation};

/// The fewest nodes, and the most loss, with which the curves were compared with runs.
const NODES_MIN: u32 = 20;
const LOSS_MAX: Ratio = Ratio::from_ppm(300_000);

/// The most rounds of a curve.
const ROUNDS_MAX: f64 = 60.0;

/// Predicts the spread of a rumor, or returns the condition that fails.
pub(super) fn predict(
    calls: GossipDirection,
    before: &Simulation,
    live: &Simulation,
    spread: &Spread,
    until: SimTime,
) -> Result<Prediction, String> {
    let round = before.settings().gossip().ok_or("there are no rounds")?;
    let theory = of_room(calls, before, round)?;

    let steps = spread.steps(live.coverage().up());
    let finish = steps.iter().find(|step| step.holders >= step.up);
    conditions(
        before,
        live,
        spread,
        finish.map_or(live.now(), |step| step.at),
    )?;
    let is_newest = live
        .favourite_of(spread.message.origin)
        .is_some_and(|(_, version)| version == spread.message.version);
    require(
        finish.is_some() || is_newest,
        "a newer favourite has overtaken this one",
    )?;

    let too_early = "it appears after a third of the nodes have heard";
    let third = steps
        .iter()
        .find(|step| step.holders * 3 >= step.up)
        .ok_or(too_early)?;
    // A synchronous round counts as a whole.
    let round_began = |at| before.settings().round_began(at);
    let met_at =
        round_began(third.at).map_or(third.at, |began| began + round - Span::from_micros(1));
    require(met_at <= live.now() || finish.is_some(), too_early)?;
    let met = steps
        .iter()
        .rfind(|step| step.at <= met_at)
        .unwrap_or(third);

    let start = round_began(spread.began_at).unwrap_or(spread.began_at);
    let in_rounds = |at: SimTime| {
        (at.max(start).since(start).as_secs_f64() / round.as_secs_f64()).min(ROUNDS_MAX)
    };
    let in_time =
        |rounds: f64| start + Span::from_micros((rounds * round.as_micros() as f64).round() as u64);
    let curve = theory.curve_through(
        (in_rounds(met_at), f64::from(met.share_ppm()) / 1e6),
        in_rounds(until),
    );

    Ok(Prediction {
        kind: TheoryKind::Aligned,
        why: explanation(theory, round),
        curve: curve
            .into_iter()
            .map(|(rounds, share)| (in_time(rounds), share))
            .collect(),
        sd: Vec::new(),
        serf: Vec::new(),
    })
}

/// Returns a room as the theory sees it, or the assumption that it does not meet.
fn of_room(calls: GossipDirection, run: &Simulation, round: Span) -> Result<RandomCalls, String> {
    let links = &run.network().links;
    let up = run.coverage().up();
    require(
        run.choice().knows_everybody(),
        "it assumes that any node can call any other",
    )?;
    require(
        up >= NODES_MIN,
        &format!("it needs at least {NODES_MIN} nodes; among fewer, chance decides"),
    )?;
    require(up as usize == run.members().len(), "a node was dead")?;
    // Here a node calls once a round, so its clock sets the pace.
    let is_punctual = |member: &NodeEntry| member.health.faults().drift == ClockDrift::default();
    require(
        run.members().values().all(is_punctual),
        "it assumes that all rounds are equally long, and a clock drifts",
    )?;

    let mut commands = run.commands().iter();
    let is_uneven = commands.any(
        |given| matches!(&given.command, Command::Links(_, scope) if *scope != Scope::Everywhere),
    );
    require(!is_uneven, "some links were given their own settings")?;
    require(links.duplicate == Ratio::NONE, "messages may be duplicated")?;

    let loss = match links.loss {
        Loss::Each(share) if share.ppm() <= LOSS_MAX.ppm() => share,
        _ => {
            return Err(format!(
                "it assumes at most {LOSS_MAX} loss, without bursts"
            ));
        }
    };
    let (least, most) = match *links.latency() {
        Latency::Constant(span) => (span, span),
        Latency::Uniform { min, max } => (min, max),
        _ => return Err("it assumes a constant or uniform latency".to_owned()),
    };
    require(
        most + most < round,
        "it assumes that a call and its answer fit into a round",
    )?;

    Ok(RandomCalls {
        calls,
        rounds: run.settings().rounds(),
        latency: (least + most).as_secs_f64() / 2.0 / round.as_secs_f64(),
        arriving: 1.0 - f64::from(loss.ppm()) / 1e6,
    })
}

fn explanation(theory: RandomCalls, round: Span) -> String {
    let (name, deed, left) = match theory.calls {
        GossipDirection::Push => ("push", "tells", "u·exp(u − 1)"),
        GossipDirection::Pull => ("pull", "asks", "u²"),
        GossipDirection::PushPull => ("push-pull", "tells and asks", "u²·exp(u − 1)"),
    };
    let rounds = if theory.rounds == Rounds::Synchronous {
        ""
    } else {
        " Here nodes call at different times; the curve allows for that, and for latency."
    };
    let loss = if theory.arriving < 1.0 {
        " The curve allows for loss."
    } else {
        ""
    };

    format!(
        "Theory of {name} (Demers 1987, Karp 2000): it assumes many nodes, and each {deed} a random other every {}. \
         If a share u has not heard, a synchronous round leaves {left}.{rounds}{loss} \
         The first few take a random time, so the curve is shifted to meet this run where a third have heard.",
        elapsed(round)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::prediction;
    use crate::message::NodeId;
    use crate::test_support::{at, cases, give, played, rumors};

    /// Returns the run before a new favourite, the run when all have heard it, and its spread.
    fn spread_in(seed: u64, room: &str) -> (Simulation, Simulation, Spread) {
        let mut run = played(&format!(
            "seed {seed}\nset gossip off\n{room}\nset gossip 1s\nrun 1.9s"
        ));
        give(&mut run, "book 8001 Kim");

        let before = run.clone();
        while run.coverage().holders(NodeId(8001)) < run.coverage().up()
            && run.now() < at(40_000)
            && run.step()
        {}

        let rumors = rumors(&run);
        let first = rumors.about(NodeId(8001), 2).next().expect(room);
        let spread = Spread::with_repeats(first, &[], run.journal()).expect(room);
        (before, run, spread)
    }

    /// Returns the largest gap between the mean of 100 runs and that of their curves, around the time when a third have heard.
    fn largest_gap(room: &str, calls: GossipDirection) -> f64 {
        let mut gaps = [0.0; 12];
        for seed in 0..100 {
            let (before, run, spread) = spread_in(seed, room);
            let curve = predict(
                calls,
                &before,
                &run,
                &spread,
                run.now() + Span::from_secs(9),
            )
            .expect(room)
            .curve;
            let steps = spread.steps(run.coverage().up());
            let third = steps
                .iter()
                .find(|step| step.holders * 3 >= step.up)
                .expect(room);

            for (round, gap) in (0..).zip(&mut gaps) {
                let now = (third.at + Span::from_secs(round) - Span::from_millis(3_500))
                    .max(spread.began_at);
                let heard = steps
                    .iter()
                    .rfind(|step| step.at <= now)
                    .expect(room)
                    .share_ppm();
                let (_, expected) = curve.iter().rfind(|(at, _)| *at <= now).expect(room);
                *gap += (f64::from(heard) / 1e6 - expected) / 100.0;
            }
        }
        gaps.into_iter().map(f64::abs).fold(0.0, f64::max)
    }

    #[test]
    #[ignore = "slow"]
    fn each_curve_of_random_calls_follows_the_mean_of_100_seeds() {
        let tables = "anti-entropy";
        let rumor = "rumor counter 20";
        let rooms = [
            (tables, 20, ""),
            (rumor, 50, "loss 30%"),
            (rumor, 120, ""),
            (tables, 20, "loss 30%; latency uniform 100ms..450ms"),
            (rumor, 20, "loss 30%; latency 1ms"),
            (tables, 60, ""),
            (rumor, 500, ""),
        ];

        for (protocol, nodes, links) in &rooms[..rooms.len().min(cases(3, 7) as usize)] {
            for (way, calls) in [
                ("push", GossipDirection::Push),
                ("pull", GossipDirection::Pull),
                ("push-pull", GossipDirection::PushPull),
            ] {
                for rounds in ["synchronous", "staggered", "poisson"] {
                    let room = format!(
                        "set rounds {rounds}; protocol {protocol} {way} over everyone; new {nodes}; {links}"
                    );
                    let gap = largest_gap(&room, calls);
                    println!("{gap:.3} {room}");
                    assert!(gap < 0.01 + 1.2 / f64::from(*nodes), "{gap} in {room}");
                }
            }
        }

        let wrong = largest_gap(
            "protocol rumor counter 20 push over everyone; new 50",
            GossipDirection::Pull,
        );
        assert!(
            wrong > 0.1,
            "the curve of pull passes for that of push: {wrong}"
        );
    }

    #[test]
    fn only_a_room_that_meets_the_assumptions_gets_a_curve() {
        for (room, words) in [
            (
                "anti-entropy push over everyone; new 20",
                "Theory of push (",
            ),
            (
                "anti-entropy over everyone; new 20",
                "Theory of push-pull (",
            ),
            (
                "rumor pull counter 20 over everyone; new 20",
                "Theory of pull (",
            ),
            ("rumor over everyone; new 20", "never lose interest"),
            (
                "rumor counter 20 fanout 2 over everyone; new 20",
                "one partner",
            ),
            ("anti-entropy over fixed; new 20", "any other"),
            (
                "anti-entropy over everyone; new 20; drift 8004 +200%",
                "a clock drifts",
            ),
            ("anti-entropy over everyone; new 5", "at least 20"),
            (
                "anti-entropy over everyone; new 20; latency 1s",
                "fit into a round",
            ),
            (
                "anti-entropy over everyone; new 20; isolate 8004",
                "were cut",
            ),
        ] {
            let (before, run, spread) = spread_in(1, &format!("protocol {room}"));
            let Prediction {
                why, curve, serf, ..
            } = prediction::predict(&before, &run, &spread, run.now());

            assert!(why.contains(words) && serf.is_empty(), "{room}: {why}");
            assert_eq!(curve.is_empty(), !words.starts_with("Theory"), "{room}");
        }
    }
}
