//! The choice of a rumor and a span, and the curves that a run gives for it.

use std::rc::Rc;

use super::ranking::Ranking;
use super::{Bar, Curves, bars, periods, stretch};
use crate::analysis::curves::band::Band;
use crate::analysis::spread::{Spread, SpreadEvent};
use crate::base::time::{SimTime, Span};
use crate::simulation::Simulation;
use crate::simulation::metrics::{Point, coverage_steps};

/// The most nodes in the chart of accusations.
const ACCUSERS_MAX: usize = 20;

/// The inputs of the charts.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ChartInputs<'a> {
    /// The run at its live edge.
    pub live: &'a Simulation,
    /// The rumor; `None`: all news.
    pub spread: Option<&'a Spread>,
    /// The selected range of the run.
    pub range: Option<(SimTime, SimTime)>,
    /// The results of other seeds.
    pub band: Option<&'a Rc<Band>>,
}

impl ChartInputs<'_> {
    /// Returns the range of time in the charts: the selected one, or the time in which something happens.
    pub(crate) fn window(&self) -> (SimTime, SimTime) {
        if let Some(range) = self.range {
            return range;
        }
        let (from, mut until) = match self.spread {
            None => (SimTime::ZERO, self.live.now()),
            Some(spread) => {
                let from = spread.began_at;
                let whole = spread.duration(self.live).as_micros();
                // A margin makes the end visible.
                (from, from + Span::from_micros(whole + whole / 10 + 1_000))
            }
        };
        if let Some((at, _)) = self.band.and_then(|band| band.points.last()) {
            until = until.max(*at);
        }
        (from, until)
    }

    /// Returns the data of the charts, without theory; `rumors` are those to choose from.
    pub(crate) fn curves(&self, words: String, rumors: Vec<(u64, String)>) -> Curves {
        let (from, until) = self.window();
        let (per, mut words_per) = stretch(from, until, self.live.round());
        if self.live.settings().gossip().is_none() && per >= self.live.round() {
            words_per = format!("{} s", per.as_secs_f64());
        }
        let (share, bars, load) = match self.spread {
            None => {
                // Points are some time apart, but the current values are known.
                let now = self.live.point();
                let noted = self.live.series().points();
                let noted = noted.iter().copied();
                let points: Vec<Point> = noted
                    .filter(|point| point.at < now.at)
                    .chain([now])
                    .collect();
                (
                    coverage_steps(&points),
                    bars(&points, (from, until.min(now.at)), per),
                    self.load_of_all(),
                )
            }
            Some(spread) => {
                let steps = spread.steps(self.live.coverage().up());
                let share = steps
                    .iter()
                    .map(|step| (step.at, step.share_ppm()))
                    .collect();
                (
                    share,
                    bars_of(spread, (from, until.min(self.live.now())), per),
                    self.load_of(spread),
                )
            }
        };
        Curves {
            rumor: self.spread.map(|spread| spread.rumor),
            words,
            rumors,
            from,
            until,
            now: self.live.now(),
            share,
            bars,
            per: words_per,
            load,
            accusers: match self.spread {
                None => self.accusers(),
                Some(_) => Ranking::default(),
            },
            known_by: match self.spread {
                None => self.known_by(),
                Some(_) => Ranking::default(),
            },
            band: self.band.cloned(),
            ..Curves::default()
        }
    }

    fn load_of_all(&self) -> Ranking {
        let network = self.live.network();
        let load = self.live.members().ids().iter().map(|&id| {
            let tally = network.port_tally(id);
            (id, [tally.sent, tally.delivered])
        });
        Ranking::new(self.live, load)
    }

    fn load_of(&self, spread: &Spread) -> Ranking {
        let members = self.live.members();
        let mut load = vec![[0; 2]; members.len()];
        for (_, node, happening) in &spread.happened {
            let (delivery, has_arrived) = match happening {
                SpreadEvent::First(delivery) | SpreadEvent::Again(delivery) => (delivery, true),
                SpreadEvent::Lost(delivery) => (delivery, false),
                _ => continue,
            };
            if let Some(place) = delivery.from.and_then(|from| members.place(from)) {
                load[place][0] += 1;
            }
            if let (true, Some(place)) = (has_arrived, members.place(*node)) {
                load[place][1] += 1;
            }
        }
        Ranking::new(self.live, members.ids().iter().copied().zip(load))
    }

    /// Returns the in-degree of each node.
    fn known_by(&self) -> Ranking {
        let members = self.live.members();
        if !self.live.choice().about_membership().has_partial_views() {
            return Ranking::default();
        }
        let mut known = vec![0; members.len()];
        let peers = members.values().flat_map(|member| member.node.peers());
        for place in peers.filter_map(|peer| members.place(*peer)) {
            known[place] += 1;
        }
        let ids = members.ids().iter().copied();
        Ranking::new(
            self.live,
            ids.zip(known).map(|(id, known)| (id, [known, 0])),
        )
    }

    /// Returns the accusations that each node made by itself, false ones and right ones; empty if there were no false ones.
    fn accusers(&self) -> Ranking {
        let members = self.live.members();
        if members.values().all(|member| member.accused.1 == 0) {
            return Ranking::default();
        }
        let accused = members.iter().map(|(id, member)| {
            let (rightly, wrongly) = member.accused;
            (id, [wrongly.into(), rightly.into()])
        });
        let accused = accused.filter(|(_, parts)| *parts != [0; 2]);
        let mut accused = Ranking::new(self.live, accused);
        // The rest made few accusations.
        accused.nodes.truncate(ACCUSERS_MAX);
        accused
    }
}

/// Returns the copies of one rumor by outcome and period.
fn bars_of(spread: &Spread, (from, until): (SimTime, SimTime), per: Span) -> Vec<Bar> {
    let empty = |(from, until)| Bar {
        from,
        until,
        news: 0,
        repeats: 0,
        lost: 0,
    };
    let mut bars: Vec<Bar> = periods(from, until, per).map(empty).collect();
    for (at, _, happening) in &spread.happened {
        let place = bars.partition_point(|bar| bar.until <= *at);
        // The last bar includes its end.
        let is_last = bars.last().is_some_and(|bar| bar.until == *at);
        let place = if is_last { bars.len() - 1 } else { place };
        let Some(bar) = bars.get_mut(place).filter(|bar| bar.from <= *at) else {
            continue;
        };
        match happening {
            SpreadEvent::First(_) => bar.news += 1,
            SpreadEvent::Again(_) => bar.repeats += 1,
            SpreadEvent::Lost(_) => bar.lost += 1,
            _ => {}
        }
    }
    bars
}
