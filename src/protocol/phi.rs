//! Phi accrual failure detector: a continuous level of suspicion instead of a yes or no. \[Hayashibara2004\].
//!
//! Once a round each node sends a *heartbeat* to every member. The intervals between a member's last thousand heartbeats show how
//! long its silences normally are. Phi measures how unusual the current silence is: it is -log10 of the probability that a
//! heartbeat arrives even later (section 4.1). At a phi of 8 that probability is one in a hundred million, and the member counts
//! as dead.
//!
//! The paper assumes *normally* distributed intervals. So does Akka, which also accepts a pause, because otherwise a single lost
//! heartbeat is enough. Cassandra assumes *exponentially* distributed intervals, so that phi is the silence in mean intervals
//! divided by ln 10. It accepts no pause: at a phi of 8 it waits for 18 mean intervals anyway. The standard deviation is at
//! least a tenth of a round, as in Akka.
//!
//! The first heartbeat of a member is expected after one round, as in Akka. Its silence counts from then on.
//!
//! The node does not recompute phi all the time. It computes the time at which phi will reach the threshold, and sets a timer.
//!
//! # Differences
//!
//! - Every node sends its heartbeats directly to all members, so each member measures the intervals between them itself. In Cassandra
//!   and chitchat, heartbeats travel by gossip, and arrive less regularly.
//! - A node starts with no measured intervals for a new member, and assumes a mean of one round until it has measured one. Akka starts
//!   with two made-up intervals, one a quarter shorter than expected and one a quarter longer. chitchat starts with five intervals of 5
//!   s. So both are more patient with a new member.
//! - With `normal`, phi is computed from the exact normal distribution. So it reaches 8 when a silence exceeds the mean interval
//!   plus the acceptable pause by 5.6 standard deviations. Akka uses an approximation, which reaches 8 at 5.2 standard deviations.
//! - With `exponential`, phi reaches 8 after a silence of 18 mean intervals. In chitchat it reaches 8 after eight mean intervals,
//!   because chitchat does not divide phi by ln 10.

use std::collections::VecDeque;

use super::guide::{self, Effects, Fit, Guide, NO_UNIT, Piece, Purpose, Wiring};
use super::members::begin_with_peers;
use super::safeguard::{CRASH, Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Layer, Mark, MemberView, NodeState, PacketKind, Peering, Protocol,
    ProtocolConfig, ProtocolInfo, ProtocolOption, Reach, Reason, Report, SuspicionHistory,
};
use crate::base::time::{SimTime, Span};
use crate::message::{Kind, Liveness, NodeId, Opinion, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const SEND_HEARTBEAT: u8 = 1;
    pub(super) const RECORD_ARRIVAL: u8 = 2;
    pub(super) const DECLARE_DEAD: u8 = 3;
    pub(super) const REVIVE: u8 = 4;
}

names! { kinds: BEAT }
names! { options: THRESHOLD = "threshold", DISTRIBUTION = "exponential", PAUSE = "pause" }
names! { words of DISTRIBUTION: EXPONENTIAL = "exponential", DEADLINE = "deadline" }
names! { words of PAUSE: MILLIS = "pause-ms" }
names! { timers: THRESHOLD_REACHED }

/// The number of parts of a window, and the number of intervals in a part. The oldest part is dropped as a whole, so only its
/// sums have to be stored.
const PARTS: usize = 10;
const PART_LENGTH: u64 = 100;
/// The number of intervals that are also stored individually, for charts.
const RECENT: usize = 100;
/// The number of latest heartbeats among which those that ended a presumed death are remembered.
const HISTORY_BEATS: u32 = 2 * RECENT as u32;
/// ln 10, in millionths.
const LN_10: u64 = 2_302_585;
/// The numbers of standard deviations that a normal distribution exceeds with a probability of 10^-1, 10^-2 and so on, in
/// millionths.
const DEVIATIONS: [u64; 16] = [
    1_281_552, 2_326_348, 3_090_232, 3_719_016, 4_264_891, 4_753_424, 5_199_338, 5_612_001,
    5_997_807, 6_361_341, 6_706_023, 7_034_484, 7_348_796, 7_650_628, 7_941_345, 8_222_082,
];

/// The state of the detector at one node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    members: MemberView,
    beat: u32,
    /// In order of number.
    arrivals: Vec<ArrivalHistory>,
}

/// The heartbeats of one member.
#[derive(Clone, Debug)]
struct ArrivalHistory {
    of: NodeId,
    /// The time of the last heartbeat. Before the first one, the time at which it is expected.
    last: SimTime,
    window: Window,
    recent: VecDeque<u32>,
    /// The number of heartbeats so far. Only the timer that was set after the last one is valid.
    count: u32,
    /// The silences during which the member was considered dead, each with the number of the heartbeat that ended it.
    deaths: Vec<(u32, Span)>,
}

const SAFEGUARDS: &[Safeguard] = &[
    // Everybody talks to everybody in each round, so long runs would keep the visitor waiting.
    Safeguard {
        number: Number::InRules("threshold"),
        subject: "the threshold",
        named: ["threshold {}"; 3],
        reason: "A late heartbeat looks like the beginning of a crash.",
        compared: [1, 16],
        danger: Condition::new(
            "when delays suddenly vary up to 2.6 s",
            "run 5 rounds; latency uniform 100ms..2600ms",
        )
        .within(10),
        harm: Quantity::FalseVerdict,
        price: Price::Under(
            Condition {
                commands: "run 5 rounds; kill 8002",
                ..CRASH
            },
            Quantity::Time,
        ),
    },
    Safeguard::ROUND_OF_DETECTOR,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "phi",
        version: 2,
        is: "Doubt grows with silence. Akka expects Gaussian intervals and forgives a pause; Cassandra expects exponential ones.",
        paper: "Hayashibara et al. 2004; Akka; Cassandra",
        kinds: &[PacketKind::answer("a heartbeat", "heartbeat")],
        options: &[
            ProtocolOption::new(&["threshold"]).number(1, 16, 8).also(&["phi_convict_threshold", "phi_threshold"])
                .is("Phi threshold (Akka, Cassandra: 8)"),
            ProtocolOption::new(&["exponential", "normal", "deadline"])
                .is("Distribution of heartbeat intervals (Cassandra: exponential, Akka: normal), or a deadline: \
                    the pause alone counts (Redis, Hazelcast)"),
            ProtocolOption::new(&["pause", "pause-ms"]).number(0, 100_000_000, 3).also(&["acceptable_heartbeat_pause"])
                .is("Acceptable pause in rounds or milliseconds, not with exponential (Akka: 3 s; Cassandra has none)"),
        ],
        keeps_watch: true,
        writes_to_strangers: true,
        round: Some(Span::from_secs(1)),
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Detect,
        title: "Phi accrual",
        tagline: "Akka, Cassandra",
        scenario: "growing-doubt",
        goes_on: Some("nodes go on sending heartbeats, to notice a failure."),
        fit: |_| Fit::new("mail over phi normal pause 2", Wiring::Complete, 1_000, 200),
        rules: &[
            "Each round, send everyone a heartbeat.",
            "Learn each node's rhythm. The later its next beat, the higher your doubt, φ.",
            "φ reaches the threshold? That node is dead.",
            "A heartbeat from a dead node brings it back.",
        ],
        rules_with_numbers: &[(
            3,
            &[
                Piece::Words("φ reaches "),
                Piece::Number("threshold", &[1, 2, 4, 8, 12, 16], NO_UNIT),
                Piece::Words("? That node is dead."),
            ],
        )],
        rule_for_options,
        title_for_options: |options| {
            (options.word(DISTRIBUTION) == DEADLINE).then_some("A fixed timeout")
        },
        arrows: &["heartbeat"],
        safeguards: SAFEGUARDS,
        labels: &["Threshold", "Distribution", "Acceptable pause"],
        effects: Some(Effects {
            restart: None,
            crash: "Nobody is told. Each missing heartbeat raises the doubt, φ.",
            pause: "A frozen node sends no heartbeats, so the doubt rises as after a crash.",
            split: "No heartbeat crosses the wall, so each side's doubt of the other rises.",
            heal: "Heartbeats can cross again, and one is enough to bring a node back.",
            loss: "Each lost heartbeat raises the doubt, φ, until the next one arrives.",
        }),
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        begin_with_peers(self, cx);
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        self.linked(introducer, true, cx);
        cx.report(Report::Asked { introducer });
        self.send_heartbeat(introducer, cx);
    }

    fn linked(&mut self, peer: NodeId, is_peer: bool, cx: &mut Context<'_>) {
        self.arrivals.retain(|arrivals| arrivals.of != peer);
        if is_peer {
            self.set(peer, Liveness::Alive, Reason::Given, cx);
        } else {
            self.members.forget(peer);
        }
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        if self.beat == 0 {
            // A first round by hand may come long after heartbeats, whose timers still run and go by their counts.
            let kept = cx.rules().gossip().is_none().then(|| self.arrivals.clone());
            self.start(cx);
            if let Some(arrivals) = kept {
                self.arrivals = arrivals;
            }
        }
        self.beat += 1;
        // To dead members too: it costs little, and a member that returns must hear from this node.
        let all: Vec<NodeId> = self.members.iter().map(|known| known.said.about).collect();
        for to in all {
            self.send_heartbeat(to, cx);
            if let Err(member_index) = self.member_index(to) {
                let expected = ArrivalHistory::new(to, cx.now + cx.rounds(1));
                expected.set_timer(cx);
                self.arrivals.insert(member_index, expected);
            }
        }
    }

    fn receive(&mut self, from: Option<NodeId>, _: &Packet, cx: &mut Context<'_>) {
        let Some(from) = from else { return };
        let was_alive = self.members.thinks(from, Liveness::Alive);
        if was_alive {
            let does = if cx.word(DISTRIBUTION) == DEADLINE {
                "notes the time"
            } else {
                "resets φ"
            };
            cx.rule(rule::RECORD_ARRIVAL, does).concerns(from);
        } else {
            cx.rule(rule::REVIVE, "takes {about} back").concerns(from);
        }
        self.set(from, Liveness::Alive, Reason::Word, cx);
        let member_index = self.member_index(from).unwrap_or_else(|member_index| {
            self.arrivals
                .insert(member_index, ArrivalHistory::new(from, cx.now));
            member_index
        });
        let arrivals = &mut self.arrivals[member_index];
        if arrivals.count > 0 {
            arrivals.add(cx.now.since(arrivals.last), was_alive);
        }
        arrivals.last = cx.now;
        arrivals.count += 1;
        arrivals.set_timer(cx);
    }

    fn wake(&mut self, _: u8, about: NodeId, nth: u32, cx: &mut Context<'_>) {
        if self
            .member_index(about)
            .is_ok_and(|member_index| self.arrivals[member_index].count == nth)
        {
            cx.rule(rule::DECLARE_DEAD, "declares {about} dead");
            self.set(about, Liveness::Dead, Reason::Silence, cx);
        }
    }

    fn clock_ahead(&mut self, by: Span, cx: &mut Context<'_>) {
        let chosen = Options::of(cx);
        let is_silent = |arrivals: &&ArrivalHistory| {
            let silence = cx.now.since(arrivals.last) + by;
            silence
                > arrivals
                    .window
                    .sums()
                    .distribution(chosen)
                    .silence(chosen.threshold)
        };
        let silent = self.arrivals.iter().filter(is_silent);
        let silent: Vec<NodeId> = silent.map(|arrivals| arrivals.of).collect();
        for about in silent {
            self.set(about, Liveness::Dead, Reason::Silence, cx);
        }
    }

    fn members(&self) -> Option<&MemberView> {
        Some(&self.members)
    }

    fn doubt(
        &self,
        about: NodeId,
        now: SimTime,
        choice: &ProtocolConfig,
        round: Span,
    ) -> Option<SuspicionHistory> {
        let arrivals = &self.arrivals[self.member_index(about).ok()?];
        Some(arrivals.doubt(now, Options::new(choice, round)))
    }

    fn evidence(
        &self,
        about: NodeId,
        now: SimTime,
        choice: &ProtocolConfig,
        round: Span,
    ) -> Option<String> {
        // Against a fixed timeout, phi plays no part.
        if choice.option(Layer::Membership, DISTRIBUTION).0 == DEADLINE {
            return None;
        }

        let arrivals = &self.arrivals[self.member_index(about).ok()?];
        let distribution = arrivals
            .window
            .sums()
            .distribution(Options::new(choice, round));
        Some(match distribution.phi(now.since(arrivals.last)) {
            ..0.05 => "φ 0.0".to_owned(),
            phi @ ..9.95 => format!("φ {phi:.1}"),
            phi @ ..99.5 => format!("φ {phi:.0}"),
            _ => "φ 99+".to_owned(),
        })
    }

    fn mark(&self, about: NodeId, at: Circumstances<'_>) -> Option<Mark> {
        let arrivals = &self.arrivals[self.member_index(about).ok()?];
        let chosen = Options::new(at.config, at.round);
        Some(Mark::Level {
            name: "φ",
            value: arrivals
                .window
                .sums()
                .distribution(chosen)
                .phi(at.now.since(arrivals.last)),
            threshold: chosen.threshold,
        })
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        self.members.facts()
    }

    fn heap_bytes(&self) -> usize {
        let arrivals = self.arrivals.iter();
        let of_each = arrivals.map(|arrivals| {
            arrivals.window.0.len() * size_of::<Sums>()
                + arrivals.recent.len() * size_of::<u32>()
                + size_of_val(&*arrivals.deaths)
        });
        self.members.heap_bytes() + size_of_val(&*self.arrivals) + of_each.sum::<usize>()
    }
}

impl Reach for State {
    fn peering(&self) -> Peering {
        Peering::Contacts
    }

    fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
        let mut contacts = self.members.all(Liveness::Dead);
        contacts.extend(at.me.introducer().filter(|_| self.beat == 0));
        contacts
    }
}

fn rule_for_options(number: u8, options: guide::Options<'_>) -> Option<&'static str> {
    Some(match (number, options.word(DISTRIBUTION)) {
        (2, DEADLINE) => "Note when each node's last heartbeat came.",
        (3, DEADLINE) => "The pause is longer than allowed? That node is dead.",
        _ => return None,
    })
}

impl ArrivalHistory {
    fn new(of: NodeId, last: SimTime) -> Self {
        Self {
            of,
            last,
            window: Window::default(),
            recent: VecDeque::new(),
            count: 0,
            deaths: Vec::new(),
        }
    }

    /// Adds the silence that a heartbeat has ended. Silences of presumed deaths are kept apart, because they are no regular
    /// intervals.
    fn add(&mut self, silence: Span, was_alive: bool) {
        if was_alive {
            let interval = u32::try_from(silence.as_micros()).unwrap_or(u32::MAX);
            self.window.add(interval);
            self.recent.push_back(interval);
            if self.recent.len() > RECENT {
                self.recent.pop_front();
            }
        } else {
            let count = self.count;
            self.deaths.retain(|(beat, _)| beat + HISTORY_BEATS > count);
            self.deaths.push((count + 1, silence));
        }
    }

    /// Sets the timer for when phi will reach the threshold.
    fn set_timer(&self, cx: &mut Context<'_>) {
        let chosen = Options::of(cx);
        let silence = self
            .window
            .sums()
            .distribution(chosen)
            .silence(chosen.threshold);
        // Without rounds, no heartbeat is expected.
        if silence > Span::ZERO {
            let dead_at = self.last + silence;
            cx.wake(
                dead_at.since(cx.now),
                THRESHOLD_REACHED,
                self.of,
                self.count,
            );
        }
    }

    /// Returns the history of phi, as far back as individual intervals are stored.
    fn doubt(&self, now: SimTime, chosen: Options) -> SuspicionHistory {
        /// The number of segments for one silence, because phi does not grow linearly with the normal distribution.
        const PARTS: u64 = 12;
        let mut doubt = SuspicionHistory {
            name: State::ABOUT.name,
            is: "With each step of 1, a heartbeat comes that late ten times less often.",
            threshold: chosen.threshold.into(),
            ..SuspicionHistory::default()
        };
        // From the latest heartbeat backwards: each silence with the distribution that was known before it.
        let mut silences = Vec::new();
        let mut began = self.last;
        let mut silence = now.since(self.last);
        let mut known = self.window.sums();
        let mut recent = self.recent.iter().rev();
        for beat in (self.count.saturating_sub(HISTORY_BEATS)..=self.count).rev() {
            silences.push((began, silence, known.distribution(chosen)));
            let death = self.deaths.iter().find(|(ended_by, _)| *ended_by == beat);
            silence = if let Some((_, silence)) = death {
                *silence
            } else if let Some(&interval) = recent.next() {
                known.remove(interval);
                Span::from_micros(interval.into())
            } else {
                break;
            };
            began = began - silence;
        }
        for (began, silence, distribution) in silences.into_iter().rev() {
            let too_long = distribution.silence(chosen.threshold);
            // After that phi is far above the threshold, and needs no detail.
            let end = silence.min(too_long + too_long);
            let parts = (0..=PARTS).map(|part| Span::from_micros(end.as_micros() * part / PARTS));
            let mut after: Vec<Span> = parts.chain([silence]).collect();
            if silence >= too_long {
                after.push(too_long);
                doubt.crossed.push(began + too_long);
            }
            after.sort_unstable();
            after.dedup();
            let levels = after
                .into_iter()
                .map(|after| (began + after, distribution.phi(after)));
            doubt.levels.extend(levels);
        }
        doubt
    }
}

/// The options of the protocol and the length of a round.
#[derive(Clone, Copy)]
struct Options {
    threshold: u32,
    /// One of the words of the option.
    distribution: usize,
    pause: Span,
    round: Span,
}

impl Options {
    fn new(choice: &ProtocolConfig, round: Span) -> Self {
        let [(_, threshold), (distribution, _), (unit, pause)] =
            [THRESHOLD, DISTRIBUTION, PAUSE].map(|option| choice.option(Layer::Membership, option));
        Self {
            threshold,
            distribution,
            pause: match unit {
                MILLIS => Span::from_millis(pause.into()),
                _ => Span::from_micros(round.as_micros().saturating_mul(pause.into())),
            },
            round,
        }
    }

    fn of(cx: &Context<'_>) -> Self {
        Self::new(cx.env.choice, cx.rounds(1))
    }
}

/// The last thousand intervals between heartbeats, as sums of a hundred each.
#[derive(Clone, Debug, Default)]
struct Window(VecDeque<Sums>);

impl Window {
    fn add(&mut self, interval: u32) {
        if self.0.back().is_none_or(|part| part.count == PART_LENGTH) {
            self.0.push_back(Sums::default());
        }
        if self.0.len() > PARTS {
            self.0.pop_front();
        }
        if let Some(part) = self.0.back_mut() {
            part.add(interval);
        }
    }

    fn sums(&self) -> Sums {
        let parts = self.0.iter();
        parts.fold(Sums::default(), |all, part| Sums {
            count: all.count + part.count,
            total: all.total + part.total,
            squares: all.squares + part.squares,
        })
    }
}

/// The sums from which the mean and the standard deviation of intervals are computed, in microseconds.
#[derive(Clone, Copy, Debug, Default)]
struct Sums {
    count: u64,
    total: u64,
    squares: u128,
}

impl Sums {
    fn add(&mut self, interval: u32) {
        self.count += 1;
        self.total += u64::from(interval);
        self.squares += u128::from(interval).pow(2);
    }

    fn remove(&mut self, interval: u32) {
        self.count -= 1;
        self.total -= u64::from(interval);
        self.squares -= u128::from(interval).pow(2);
    }

    /// Returns the distribution of silences that these intervals suggest.
    fn distribution(&self, chosen: Options) -> Distribution {
        // Before the first interval, the length of a round.
        let mean = self.total.checked_div(self.count);
        let mean = mean.unwrap_or(chosen.round.as_micros());
        match chosen.distribution {
            EXPONENTIAL => {
                let deviation = None;
                return Distribution { mean, deviation };
            }
            // Practically a step: phi passes any threshold at that moment.
            DEADLINE => {
                return Distribution {
                    mean: chosen.pause.as_micros(),
                    deviation: Some(1),
                };
            }
            _ => {}
        }
        let count = u128::from(self.count.max(1));
        let variance = (self.squares * count - u128::from(self.total).pow(2)) / count.pow(2);
        let min_deviation = chosen.round.as_micros() / 10;
        let deviation = u64::try_from(variance).unwrap_or(u64::MAX).isqrt();
        Distribution {
            mean: mean.saturating_add(chosen.pause.as_micros()),
            deviation: Some(deviation.max(min_deviation)),
        }
    }
}

/// The distribution of silences, in microseconds.
struct Distribution {
    /// The mean, with the accepted pause.
    mean: u64,
    /// The standard deviation; only for the normal distribution.
    deviation: Option<u64>,
}

impl Distribution {
    /// Returns the length of silence at which phi reaches that value. Section 4.1.
    fn silence(&self, phi: u32) -> Span {
        let Some(deviation) = self.deviation else {
            return Span::from_micros(self.mean.saturating_mul(u64::from(phi) * LN_10) / 1_000_000);
        };
        let deviations = DEVIATIONS[(phi.max(1) as usize - 1).min(DEVIATIONS.len() - 1)];
        Span::from_micros(self.mean + deviation.saturating_mul(deviations) / 1_000_000)
    }

    /// Returns phi after that length of silence, in floating point. Only for charts and cards.
    fn phi(&self, silence: Span) -> f64 {
        /// The maximum phi. Smaller probabilities are 0 in floating point.
        const PHI_MAX: f64 = 300.0;
        let silence = silence.as_micros() as f64;
        let mean = self.mean as f64;
        let Some(deviation) = self.deviation else {
            return silence * 1e6 / (mean.max(1.0) * LN_10 as f64);
        };
        let deviations = (silence - mean) / deviation.max(1) as f64;
        let chance = libm::erfc(deviations / std::f64::consts::SQRT_2) / 2.0;
        (-libm::log10(chance)).min(PHI_MAX)
    }
}

impl State {
    /// Returns the index of a member's heartbeats, or the index at which to insert them.
    fn member_index(&self, of: NodeId) -> Result<usize, usize> {
        self.arrivals
            .binary_search_by_key(&of, |arrivals| arrivals.of)
    }

    fn set(&mut self, about: NodeId, is: Liveness, why: Reason, cx: &mut Context<'_>) {
        let by = cx.me.id();
        let number = 0;
        let said = Opinion {
            about,
            is,
            number,
            by,
        };
        cx.believe(&mut self.members, said, why);
    }

    fn send_heartbeat(&self, to: NodeId, cx: &mut Context<'_>) {
        let none = [].into();
        cx.sending_rule(rule::SEND_HEARTBEAT, "sends a heartbeat to {to}")
            .send(to, Packet::Opinions(BEAT, self.beat, none));
    }
}
