//! Tests that whole pictures can be read: seats, names, links, and the arrows and labels of exchanges.

use super::find;
use crate::analysis::exchange::drawing::{Drawing, Kind};
use crate::analysis::exchange::view::ExchangeView;
use crate::analysis::exchange::{Exchange, Target};
use crate::analysis::snapshot::Snapshotter;
use crate::base::rng::mix;
use crate::base::time::{SimTime, Span};
use crate::command::{Moment, Until};
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, Size};
use crate::draw::layout::untangle::{Pair, clearance, crossings};
use crate::page::picture::implied_links::{implied_links, is_implied};
use crate::page::picture::seat_plan::{Planner, SeatPlan};
use crate::protocol::guide::entries;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;
use crate::test_support::{cases, give, played};

/// The picture at 1280x720: beside the rules, beside full cards, and beside the tiles of a large room.
const BESIDE_RULES: Size = (768.0, 352.0);
const BESIDE_CARDS: Size = (385.0, 350.0);
const BESIDE_TILES: Size = (656.0, 368.0);

struct Picture {
    seating: Bodies,
    size: Size,
    /// The links that are drawn, and those of a tree or a mesh.
    links: Vec<Pair>,
    used: Vec<Pair>,
}

impl Picture {
    fn of(run: &Simulation, plan: &SeatPlan, size: Size) -> Self {
        let ids = run.members().ids();
        let snapshot = Snapshotter::default().snapshot(run);
        let seating = if snapshot.sides.is_empty() {
            plan.seated(ids, size, 1.0, size == BESIDE_RULES)
        } else {
            plan.seated_apart(ids, &snapshot.sides, size, 1.0)
        };

        let names: Vec<&str> = snapshot.nodes.iter().map(|node| &*node.name).collect();
        let seating = Bodies::fitted(seating, &names, size, 1.0);

        let is_implied = is_implied(ids.len(), snapshot.links.len(), &snapshot.marks);
        let ends = |link: usize| (snapshot.links[link].0, snapshot.links[link].1);
        Self {
            links: (0..snapshot.links.len())
                .filter(|link| !is_implied(*link))
                .map(ends)
                .chain(implied_links(run))
                .collect(),
            used: snapshot
                .marks
                .iter()
                .filter(|mark| mark.is_of_use())
                .map(|mark| ends(mark.link))
                .collect(),
            seating,
            size,
        }
    }

    fn in_playground(run: &Simulation) -> Self {
        Self::of(
            run,
            &SeatPlan::of(run),
            if run.members().len() > 24 {
                BESIDE_TILES
            } else {
                BESIDE_CARDS
            },
        )
    }

    /// Returns what is wrong with the names and these labels.
    fn fault_of_words(&self, labels: &[Area]) -> Option<&'static str> {
        let all: Vec<Area> = self.seating.areas().chain(labels.iter().copied()).collect();
        if self.seating.pills.is_none() {
            return Some("the names do not fit");
        }
        (0..all.len())
            .any(|at| all[..at].iter().any(|other| other.overlaps(all[at])))
            .then_some("words cover words")
    }

    fn fault(&self, view: &ExchangeView) -> Option<&'static str> {
        let spots = self.seating.spots();
        let disc = self.seating.disc().min(self.seating.size(0).1 / 2.0);
        let drawing = Drawing::of(view, &self.seating, Vec::new(), self.size, 1.0);
        let changed: Vec<Pair> = view.changed_links.iter().map(|&(a, b, _)| (a, b)).collect();
        if clearance(&spots, &[&self.links[..], &view.spares, &changed].concat()) < disc {
            return Some("a link runs through a person");
        }
        for way in &drawing.lines {
            let mut pieces = (0..20).map(|nth| {
                (
                    way.at(f64::from(nth) / 20.0),
                    way.at(f64::from(nth + 1) / 20.0),
                )
            });
            if pieces.any(|piece| self.seating.touches(piece, 0.0)) {
                return Some("an arrow runs through a person");
            }
        }

        let steps = drawing
            .labels
            .iter()
            .filter(|label| matches!(label.kind, Kind::Step(_)) && !label.words.is_empty());
        let said: Vec<_> = steps.map(|label| (&label.number, &label.words)).collect();
        if said.len() > 3 || (0..said.len()).any(|at| said[..at].contains(&said[at])) {
            return Some("too many words");
        }
        if said.is_empty() && !view.arrows.is_empty() && !view.is_over {
            return Some("no words");
        }
        self.fault_of_words(&Vec::from_iter(
            drawing.labels.iter().map(|label| label.area),
        ))
    }
}

fn go_to(session: &mut Session, at: SimTime) {
    session
        .begin_seek(&Until::To(Moment::end_of(at)))
        .expect("a time");
    session.advance(&|| false);
}

fn opened(protocol: &str) -> (Showcase, Session) {
    let showcase = Showcase::of(
        &entries()
            .find(|entry| entry.about.name == protocol)
            .expect(protocol),
    );
    (
        showcase,
        Session::scenario(showcase.index, None).expect(protocol),
    )
}

/// Returns the exchange that a scenario promises, after doing its task if it is to be broken.
fn promised(session: &mut Session, showcase: Showcase, is_broken: bool) -> Exchange {
    for command in showcase.task().iter().filter(|_| is_broken) {
        session.apply(command).expect("its task");
    }
    let promise = showcase.promise(is_broken).expect("a promise");
    let since = session.run().now();
    find(
        &session.history,
        &Target::Promise {
            promise,
            layer: showcase.layer(),
            since,
        },
    )
    .expect("an exchange")
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_step_of_every_protocol_can_be_read() {
    let mut faults = Vec::new();
    for name in entries().map(|entry| entry.about.name) {
        let (showcase, mut session) = opened(name);
        let mut planner = Planner::default();
        for is_broken in [false, true] {
            let exchange = promised(&mut session, showcase, is_broken);
            loop {
                let run = session.run();
                let plan = planner.update(run).expect("a small room");
                for size in [BESIDE_RULES, BESIDE_CARDS] {
                    let fault =
                        Picture::of(run, &plan, size).fault(&ExchangeView::of(&exchange, run));
                    faults.extend(
                        fault.map(|fault| {
                            format!("{name} in {size:?}, broken: {is_broken}: {fault}")
                        }),
                    );
                }
                let Some(stop) = exchange.stop_after(run.now()) else {
                    break;
                };
                go_to(&mut session, stop);
            }
            go_to(&mut session, exchange.end() + Span::from_millis(1));
        }
    }
    faults.sort();
    faults.dedup();
    assert_eq!(faults, [""; 0]);
}

#[test]
fn the_finished_tree_has_no_crossing_and_the_mesh_at_most_two() {
    for (name, most) in [("plumtree", 0), ("gossipsub", 2)] {
        let (_, mut session) = opened(name);
        let plan = SeatPlan::of(session.run());
        for seconds in [10, 20, 60] {
            go_to(&mut session, SimTime::ZERO + Span::from_secs(seconds));
            let Picture {
                seating,
                used,
                links,
                ..
            } = Picture::of(session.run(), &plan, BESIDE_RULES);
            assert!(
                used.len() >= 5 && crossings(&seating.spots(), &used) <= most,
                "{name} at {seconds} s"
            );
            assert_eq!(
                links == used,
                name == "gossipsub",
                "only links between all are left out"
            );
        }
    }
}

#[test]
fn words_about_a_death_do_not_outlast_it() {
    let (showcase, mut session) = opened("phi");
    go_to(&mut session, SimTime::ZERO + Span::from_secs(12));
    let exchange = promised(&mut session, showcase, true);
    let mut verdicts = |at| {
        go_to(&mut session, at);
        let Picture { seating, size, .. } =
            Picture::of(session.run(), &SeatPlan::of(session.run()), BESIDE_RULES);
        let labels = Drawing::of(
            &ExchangeView::of(&exchange, session.run()),
            &seating,
            Vec::new(),
            size,
            1.0,
        )
        .labels;
        labels
            .iter()
            .filter(|label| label.words == "declares Grace dead")
            .count()
    };
    let last = exchange.steps.last().expect("a step").at;
    assert_eq!(
        [verdicts(last), verdicts(last + Span::from_secs(10))],
        [1, 0]
    );
}

#[test]
fn trees_and_rings_of_up_to_thirty_can_be_read() {
    let mut faults = Vec::new();
    for count in (2..=30)
        .rev()
        .step_by(29 / cases(4, 29).clamp(1, 29) as usize)
    {
        let room = |topology| {
            played(&format!(
                "seed {count}\nprotocol mail over fixed\nset peers 0\nset topology {topology}\nnew {count}"
            ))
        };
        let mut grown = room("line");
        for node in 1..count {
            give(
                &mut grown,
                &format!("unlink {} {}", 8000 + node, 8001 + node),
            );
            give(
                &mut grown,
                &format!(
                    "link {} {}",
                    8001 + mix(100 * count + node) % node,
                    8001 + node
                ),
            );
        }
        for (kind, run) in [
            ("ring", room("ring")),
            ("tree", room("tree")),
            ("star", room("star")),
            ("random tree", grown),
        ] {
            let picture = Picture::in_playground(&run);
            let crossing =
                (crossings(&picture.seating.spots(), &picture.links) > 0).then_some("links cross");
            faults.extend(
                picture
                    .fault(&ExchangeView::default())
                    .or(crossing)
                    .map(|fault| format!("{kind} of {count}: {fault}")),
            );
        }
    }
    assert_eq!(faults, [""; 0]);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn dense_and_split_rooms_have_all_their_names() {
    let mut faults = Vec::new();
    for count in [12, 17, 24, 30] {
        for topology in ["complete", "random 2", "grid"] {
            for then in [
                String::new(),
                format!("partition 8001..8006 | 8007..{}", 8000 + count),
            ] {
                let run = played(&format!(
                    "set peers 0\nset gossip off\nset topology {topology}\nnew {count}\n{then}"
                ));
                faults.extend(
                    Picture::in_playground(&run)
                        .fault_of_words(&[])
                        .map(|fault| format!("{topology} {count} {then}: {fault}")),
                );
            }
        }
    }
    assert_eq!(faults, [""; 0]);
}
