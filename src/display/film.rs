//! A finished run as a small picture of dots, which can be drawn at any instant.

use std::collections::{BTreeMap, BTreeSet};

use super::book_trace::{BookTrace, Fate};
use super::geometry::{Size, Spot, distance, on_circle, px, segment};
use super::layout::rings::Rings;
use super::svg::Shape;
use crate::base::time::{SimTime, Span};
use crate::journal::EventKind;
use crate::message::{Liveness, NodeId};
use crate::simulation::Simulation;

/// The size of the picture, in pixels.
pub(crate) const SIZE: Size = (380.0, 330.0);
/// The most messages without news that are drawn at once.
const MOVING_MAX: usize = 300;
/// The distance of a cross from its sender, in pixels.
const NEAR_PX: f64 = 15.0;

/// The arrangement of the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seats {
    AroundOwner,
    /// In rings by their distance from the book's owner. The links are drawn.
    ByLinks,
    /// In rings by the hops that the book took to them, and outside if it never came.
    ByHops,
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

/// A message with the book, from its sender to the place at which it ended.
#[derive(Clone, Copy, Debug)]
struct Journey {
    from: Spot,
    to: Spot,
    sent_at: SimTime,
    ended_at: SimTime,
    fate: Fate,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Film {
    pub from: SimTime,
    pub until: SimTime,
    /// The end of the split, if there is one.
    pub healed_at: Option<SimTime>,
    places: Vec<Spot>,
    /// The path data of the links.
    links: String,
    spells: Vec<Spell>,
    journeys: Vec<Journey>,
}

impl Film {
    /// Returns the spread of the first node's book.
    pub(crate) fn of_book(run: &Simulation, trace: &BookTrace, seats: Seats) -> Self {
        let members = run.members();
        let count = members.len();
        let mut film = Self {
            from: trace.began_at().unwrap_or_default(),
            ..Self::default()
        };
        let mut ways = Vec::new();
        for (node, id) in members.ids().iter().enumerate() {
            for holding in &trace.nodes[id].holdings {
                film.spells.push(Spell {
                    node,
                    mark: Mark::Heard,
                    from: holding.from,
                    until: holding.until,
                });
                ways.extend(
                    holding
                        .teller
                        .and_then(|teller| Some((members.place(teller)?, node))),
                );
            }
        }

        match seats {
            Seats::ByHops => film.places = in_rings(count, ways),
            Seats::AroundOwner => {
                film.places = [centre()]
                    .into_iter()
                    .chain(in_circle(count - 1, centre(), 150.0))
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
                film.places = in_rings(count, links.clone());
                film.links = links
                    .iter()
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

        for carrier in &trace.carriers {
            let place = |id| Some(film.places[members.place(id)?]);
            let Some((from, to)) = carrier
                .transit
                .from
                .and_then(place)
                .zip(place(carrier.transit.to))
            else {
                continue;
            };
            let ended_at = carrier.transit.arrives_at;
            film.until = film.until.max(ended_at);
            let share = match carrier.fate {
                Fate::Lost(_) if film.healed_at.is_some() => {
                    (centre().x - from.x) / (to.x - from.x)
                }
                // Such a message may go right across the picture, so its cross stays near its sender. Only a loss that mattered has one.
                Fate::Lost(_) if seats == Seats::ByHops => {
                    if trace.nodes[&carrier.transit.to].first_heard_at().is_some() {
                        continue;
                    }
                    (NEAR_PX / distance(from, to)).min(0.6)
                }
                Fate::Lost(_) => 0.6,
                Fate::News | Fate::NoNews => 1.0,
            };
            film.journeys.push(Journey {
                from,
                to: from.towards(to, share),
                sent_at: carrier.transit.sent_at,
                ended_at,
                fate: carrier.fate,
            });
        }
        film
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
        let places = [centre()]
            .into_iter()
            .chain(in_circle(members.len() - 1, centre(), 140.0))
            .collect();
        Self {
            until,
            places,
            spells,
            ..Self::default()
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

    /// Returns the number of nodes that have had a mark by an instant.
    pub(crate) fn count_so_far(&self, mark: Mark, now: SimTime) -> usize {
        let spells = self
            .spells
            .iter()
            .filter(|spell| spell.mark == mark && spell.from <= now);
        BTreeSet::from_iter(spells.map(|spell| spell.node)).len()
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
        let radius = (46.0 / (self.places.len() as f64).sqrt()).clamp(2.0, 7.0);
        let dots = |nodes: &mut dyn Iterator<Item = usize>, extra: f64| -> String {
            nodes
                .map(|node| {
                    disc(
                        self.places[node],
                        radius + extra + if node == 0 { 3.0 } else { 0.0 },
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
            BTreeSet::from_iter(spells.map(|spell| spell.node))
        };
        let heard = marked(Mark::Heard);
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
        shapes.extend(self.messages(now, radius));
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
            Shape::path("film-heard", dots(&mut heard.into_iter(), 0.0)),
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

    /// Returns the ways that the news has taken, the messages in flight, and the crosses of those that were lost.
    fn messages(&self, now: SimTime, radius: f64) -> [Shape; 3] {
        let mut ways = String::new();
        let mut moving = Vec::new();
        let mut crosses = String::new();
        for journey in self
            .journeys
            .iter()
            .filter(|journey| journey.sent_at <= now)
        {
            let share = now.since(journey.sent_at).as_secs_f64()
                / journey.ended_at.since(journey.sent_at).as_secs_f64();
            let place = journey.from.towards(journey.to, share.min(1.0));
            // A wall stops messages in every round, so those crosses do not stay.
            let is_past = self
                .healed_at
                .is_some_and(|at| now >= at.min(journey.ended_at + Span::from_secs(1)));
            match journey.fate {
                Fate::News => ways += &line(journey.from, place),
                _ if share < 1.0 => moving.push(place),
                Fate::Lost(_) if !is_past => crosses += &cross(place, 3.5),
                Fate::Lost(_) | Fate::NoNews => {}
            }
        }

        let moving = moving
            .into_iter()
            .take(MOVING_MAX)
            .map(|place| disc(place, radius.min(4.0) / 2.0));
        [
            Shape::path("film-way", ways),
            Shape::path("film-moving", moving.collect()),
            Shape::path("film-lost", crosses),
        ]
    }
}

/// Returns the path data of a mark for the legend, in a square of 16 pixels.
pub(crate) fn sample(class: &str) -> &'static str {
    match class {
        "film-way" => "M0 8H16",
        "film-lost" => "M4 4l8 8m0-8l-8 8",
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

/// Returns the places of nodes in rings around the first. Two long chains are a ring of nodes, and sit in a circle.
fn in_rings(count: usize, ways: Vec<(usize, usize)>) -> Vec<Spot> {
    let rings = Rings::along(0, count, ways.into_iter());
    if !rings.are_readable() && !rings.has_unlinked {
        return in_circle(count, centre(), 150.0).collect();
    }
    rings
        .seated(SIZE, 0.5)
        .seating
        .seats
        .iter()
        .map(|seat| seat.place)
        .collect()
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
