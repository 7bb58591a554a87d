//! A finished run as a small picture of dots, which can be drawn at any instant.

use std::collections::BTreeMap;

use super::book_trace::BookTrace;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::draw::geometry::{Size, Spot, on_circle, px, segment};
use crate::draw::layout::rings::Rings;
use crate::draw::svg::Shape;
use crate::message::{Liveness, NodeId};
use crate::simulation::journal::EventKind;
use crate::simulation::{Simulation, Status};
use journeys::{Journey, Kind};

mod journeys;

/// The size of the picture, in pixels.
pub(crate) const SIZE: Size = (380.0, 330.0);
/// The most messages in flight that have a dot.
const MOVING_MAX: usize = 300;
/// The time for which the line of a message stays after its end, unless it stays for good.
const AFTERGLOW: Span = Span::from_millis(400);
/// The radius of a round picture, in pixels.
const RADIUS_PX: f64 = 144.0;

/// The arrangement of the nodes. None depends on who hears the book.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seats {
    AroundOwner,
    /// In rings by their distance from the book's owner. The links are drawn.
    ByLinks,
    /// Evenly on a disc around the book's owner.
    Crowd,
    /// In two circles, with a wall between them.
    Halves {
        healed_at: SimTime,
    },
}

/// What the picture says of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Mark {
    /// It has the book, or thinks that the crashed node is dead.
    Heard,
    /// It has the book, and no longer tells it.
    Stopped,
    /// It runs, but some node suspects it.
    Suspected,
    /// It runs, but some node has declared it dead. The mark stays, as it does in the count.
    Condemned,
    Crashed,
}

/// A time during which the node at an index has a mark.
#[derive(Clone, Copy, Debug)]
struct Spell {
    node: usize,
    mark: Mark,
    from: SimTime,
    until: SimTime,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Film {
    pub from: SimTime,
    pub until: SimTime,
    /// The end of the split, if there is one.
    pub healed_at: Option<SimTime>,
    places: Vec<Spot>,
    /// The radius of a node, in pixels.
    radius: f64,
    /// The path data of the links.
    links: String,
    spells: Vec<Spell>,
    journeys: Vec<Journey>,
    /// The ways of the book and the crosses stay. Between random nodes they would soon cover the picture.
    keeps_ways: bool,
}

impl Film {
    /// Returns the spread of the first node's book.
    pub(crate) fn of_book(run: &Simulation, trace: &BookTrace, seats: Seats) -> Self {
        let mut film = Self::seated(run, seats);
        film.from = trace.began_at().unwrap_or_default();
        for (node, id) in run.members().ids().iter().enumerate() {
            let heard = trace.nodes[id]
                .holdings
                .iter()
                .map(|it| (Mark::Heard, it.from, it.until));
            let deaths = trace.nodes[id]
                .statuses
                .iter()
                .filter(|(_, status)| *status == Status::Dead);
            let crashed = deaths.map(|(at, _)| (Mark::Crashed, *at, SimTime::MAX));
            film.spells
                .extend(heard.chain(crashed).map(|(mark, from, until)| Spell {
                    node,
                    mark,
                    from,
                    until,
                }));
        }

        film.journeys = journeys::of_book(run, trace);
        if film.keeps_ways {
            // Only a loss that mattered has a cross.
            let has_heard = |node: usize| {
                trace.nodes[&run.members().ids()[node]]
                    .first_heard_at()
                    .is_some()
            };
            film.journeys
                .retain(|journey| journey.kind != Kind::Lost || !has_heard(journey.to));
        }
        let last_end = film.journeys.iter().map(|journey| journey.ended_at).max();
        film.until = last_end.unwrap_or(film.from) + AFTERGLOW;
        film
    }

    fn seated(run: &Simulation, seats: Seats) -> Self {
        let members = run.members();
        let count = members.len();
        let mut film = Self {
            radius: (46.0 / (count as f64).sqrt()).clamp(2.0, 7.0),
            keeps_ways: matches!(seats, Seats::AroundOwner | Seats::ByLinks),
            ..Self::default()
        };
        match seats {
            Seats::Crowd => {
                film.places = on_disc(count);
                film.radius = (66.0 / (count as f64).sqrt()).min(9.0);
            }
            Seats::AroundOwner => {
                film.places = [centre()]
                    .into_iter()
                    .chain(in_circle(count - 1, centre(), RADIUS_PX))
                    .collect();
            }
            Seats::ByLinks => {
                let mut links = Vec::new();
                for (node, member) in members.values().enumerate() {
                    links.extend(
                        member
                            .node
                            .peers()
                            .iter()
                            .filter_map(|peer| Some((node, members.place(*peer)?))),
                    );
                }
                let seating = Rings::along(0, count, links.iter().copied())
                    .seated(SIZE, 0.5)
                    .seating;
                film.places = seating.seats.iter().map(|seat| seat.place).collect();
                let once = links.iter().filter(|(a, b)| a < b);
                film.links = once
                    .map(|&(a, b)| line(film.places[a], film.places[b]))
                    .collect();
            }
            Seats::Halves { healed_at } => {
                let half =
                    |share: f64| in_circle(count / 2, Spot::at(share * SIZE.0, SIZE.1 / 2.0), 70.0);
                film.places = half(0.23).chain(half(0.77)).collect();
                film.healed_at = Some(healed_at);
            }
        }
        film
    }

    /// Marks each node from the end of its last message with the book. That suits a run in which all have stopped telling.
    pub(crate) fn mark_last_calls(&mut self) {
        let ends = self
            .journeys
            .iter()
            .filter(|journey| journey.kind != Kind::Call);
        let last_ends = sort::map_of(ends.map(|journey| (journey.from, journey.ended_at)));
        let spell = |(node, from)| Spell {
            node,
            mark: Mark::Stopped,
            from,
            until: SimTime::MAX,
        };
        self.spells.extend(last_ends.into_iter().map(spell));
    }

    /// Returns what the nodes think of each other, in a run in which the first of them crashes.
    pub(crate) fn of_crash(
        run: &Simulation,
        victim: NodeId,
        (crashed_at, until): (SimTime, SimTime),
    ) -> Self {
        let members = run.members();
        let mut spells = vec![Spell {
            node: 0,
            mark: Mark::Crashed,
            from: crashed_at,
            until: SimTime::MAX,
        }];
        // The spell of each node's opinion about another, as an index.
        let mut opinions = BTreeMap::<(NodeId, NodeId), usize>::new();
        for entry in run
            .journal()
            .entries()
            .take_while(|entry| entry.at <= until)
        {
            let EventKind::Believes { about, is, .. } = entry.what else {
                continue;
            };
            if let Some(index) = opinions.remove(&(entry.node, about)) {
                spells[index].until = entry.at;
            }

            let (id, mark, from) = match is {
                Liveness::Dead if about == victim => {
                    (entry.node, Mark::Heard, entry.at.max(crashed_at))
                }
                Liveness::Dead => (about, Mark::Condemned, entry.at),
                Liveness::Suspect if about != victim => (about, Mark::Suspected, entry.at),
                Liveness::Suspect | Liveness::Alive => continue,
            };
            if let Some(node) = members.place(id) {
                opinions.insert((entry.node, about), spells.len());
                spells.push(Spell {
                    node,
                    mark,
                    from,
                    until: if entry.node == victim {
                        crashed_at
                    } else {
                        SimTime::MAX
                    },
                });
            }
        }

        spells.retain(|spell| spell.from < spell.until);
        Self {
            until,
            spells,
            journeys: journeys::calls(run)
                .filter(|journey| journey.ended_at + AFTERGLOW <= until)
                .collect(),
            keeps_ways: false,
            ..Self::seated(run, Seats::AroundOwner)
        }
    }

    /// Returns the time at which a node first has a mark.
    pub(crate) fn first(&self, mark: Mark) -> Option<SimTime> {
        self.spells
            .iter()
            .filter(|spell| spell.mark == mark)
            .map(|spell| spell.from)
            .min()
    }

    /// Returns the latest time up to an instant at which a node got a mark.
    pub(crate) fn latest(&self, mark: Mark, now: SimTime) -> Option<SimTime> {
        let spells = self
            .spells
            .iter()
            .filter(|spell| spell.mark == mark && spell.from <= now);
        spells.map(|spell| spell.from).max()
    }

    /// Returns the number of nodes that have had a mark by an instant.
    pub(crate) fn count_so_far(&self, mark: Mark, now: SimTime) -> usize {
        let spells = self
            .spells
            .iter()
            .filter(|spell| spell.mark == mark && spell.from <= now);
        sort::set_of(spells.map(|spell| spell.node)).len()
    }

    /// Returns whether no node gets a mark within that time before or after an instant.
    pub(crate) fn is_quiet(&self, now: SimTime, within: Span) -> bool {
        !self
            .spells
            .iter()
            .any(|spell| (now - within..=now + within).contains(&spell.from))
    }

    /// Returns the picture at an instant. Each kind of mark is one path.
    pub(crate) fn shapes(&self, now: SimTime) -> Vec<Shape> {
        let dots = |nodes: &mut dyn Iterator<Item = usize>, extra: f64| -> String {
            nodes
                .map(|node| {
                    disc(
                        self.places[node],
                        self.radius + extra + if node == 0 { 3.0 } else { 0.0 },
                    )
                })
                .collect()
        };
        let marked = |mark| {
            let spells = self.spells.iter().filter(|spell| {
                spell.mark == mark
                    && spell.from <= now
                    && (now < spell.until || mark == Mark::Condemned)
            });
            sort::set_of(spells.map(|spell| spell.node))
        };
        let heard = marked(Mark::Heard);
        let stopped = marked(Mark::Stopped);
        let unheard = dots(
            &mut (0..self.places.len()).filter(|node| !heard.contains(node)),
            0.0,
        );
        // A rim stays on those who heard only after the split, so that the last picture tells the story too.
        let late = self.spells.iter().filter(|spell| {
            self.healed_at
                .is_some_and(|at| (at..=now).contains(&spell.from))
        });
        let wall = self
            .healed_at
            .filter(|at| now < *at)
            .map(|_| segment((centre().x, 40.0), (centre().x, SIZE.1 - 40.0)));

        let mut shapes = vec![
            Shape::path("film-link", self.links.clone()),
            Shape::path("film-wall", wall.unwrap_or_default()),
        ];
        shapes.extend(self.messages(now));
        shapes.extend([
            Shape::path(
                "film-suspected",
                dots(&mut marked(Mark::Suspected).into_iter(), 5.0),
            ),
            Shape::path(
                "film-condemned",
                dots(&mut marked(Mark::Condemned).into_iter(), 5.0),
            ),
            Shape::path(
                if self.healed_at.is_some() {
                    "film-old"
                } else {
                    "film-unheard"
                },
                unheard,
            ),
            Shape::path("film-old", dots(&mut late.map(|spell| spell.node), 3.0)),
            Shape::path(
                "film-heard",
                dots(&mut heard.difference(&stopped).copied(), 0.0),
            ),
            Shape::path("film-stopped", dots(&mut stopped.into_iter(), 0.0)),
            Shape::path(
                "film-crashed",
                marked(Mark::Crashed)
                    .into_iter()
                    .map(|node| cross(self.places[node], 6.0))
                    .collect(),
            ),
        ]);
        shapes
    }

    /// Returns the lines of the messages by their kind, the dots of those in flight, and the crosses of those that were lost.
    fn messages(&self, now: SimTime) -> [Shape; 5] {
        let [mut calls, mut repeats, mut ways, mut crosses] = [const { String::new() }; 4];
        let mut moving = Vec::new();
        for journey in self
            .journeys
            .iter()
            .filter(|journey| journey.sent_at <= now)
        {
            let stays = self.keeps_ways && matches!(journey.kind, Kind::News | Kind::Lost);
            if !stays && now >= journey.ended_at + AFTERGLOW {
                continue;
            }

            let (from, to) = (self.places[journey.from], self.places[journey.to]);
            let reach = match journey.kind {
                Kind::Lost if self.healed_at.is_some() => (centre().x - from.x) / (to.x - from.x),
                Kind::Lost => 0.6,
                _ => 1.0,
            };
            let flight = journey.ended_at.since(journey.sent_at).as_secs_f64();
            let share = (now.since(journey.sent_at).as_secs_f64() / flight).min(1.0);
            let place = from.towards(to, reach * share);
            match journey.kind {
                Kind::News => ways += &line(from, place),
                Kind::Repeat => repeats += &line(from, place),
                Kind::Call => calls += &line(from, place),
                Kind::Lost if share >= 1.0 => crosses += &cross(place, 3.5),
                Kind::Lost => {}
            }
            moving.extend((share < 1.0).then_some(place));
        }

        let moving = moving
            .into_iter()
            .take(MOVING_MAX)
            .map(|place| disc(place, self.radius.min(4.0) / 2.0));
        [
            Shape::path("film-call", calls),
            Shape::path("film-repeat", repeats),
            Shape::path("film-way", ways),
            Shape::path("film-moving", moving.collect()),
            Shape::path("film-lost", crosses),
        ]
    }
}

/// Returns the path data of a mark for the legend, in a square of 16 pixels.
pub(crate) fn sample(class: &str) -> &'static str {
    match class {
        "film-way" | "film-repeat" | "film-call" | "film-link" => "M0 8H16",
        "film-lost" | "film-crashed" => "M4 4l8 8m0-8l-8 8",
        _ => "M3 8a5 5 0 1 0 10 0a5 5 0 1 0-10 0",
    }
}

fn centre() -> Spot {
    Spot::at(SIZE.0 / 2.0, SIZE.1 / 2.0)
}

fn in_circle(count: usize, centre: Spot, radius: f64) -> impl Iterator<Item = Spot> {
    (0..count).map(move |index| {
        let (x, y) = on_circle(index as f64 / count as f64, radius);
        Spot::at(centre.x + x, centre.y + y)
    })
}

/// Returns places like the seeds of a sunflower, the first in the middle.
fn on_disc(count: usize) -> Vec<Spot> {
    /// The golden angle, as a part of a turn.
    const TURN: f64 = 0.381_966;
    let place = |index: usize| {
        // The first node is larger than the others.
        let area = if index == 0 {
            0.0
        } else {
            (index as f64 + 0.5) / count as f64
        };
        let (x, y) = on_circle((index as f64 * TURN).fract(), RADIUS_PX * area.sqrt());
        Spot::at(centre().x + x, centre().y + y)
    };
    (0..count).map(place).collect()
}

fn line(from: Spot, to: Spot) -> String {
    segment((from.x, from.y), (to.x, to.y))
}

/// Returns the path data of a circle.
pub(crate) fn disc(Spot { x, y }: Spot, radius: f64) -> String {
    let [left, y, radius, diameter] =
        [x - radius, y, radius, 2.0 * (radius * 10.0).round() / 10.0].map(px);
    format!(
        "M{left} {y}a{radius} {radius} 0 1 0 {diameter} 0a{radius} {radius} 0 1 0 -{diameter} 0"
    )
}

fn cross(Spot { x, y }: Spot, arm: f64) -> String {
    segment((x - arm, y - arm), (x + arm, y + arm))
        + &segment((x - arm, y + arm), (x + arm, y - arm))
}
