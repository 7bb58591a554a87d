//! Why a play has ended as it did: the way that the news took, and the rules that decided it.

use std::collections::BTreeSet;

use super::game::{Game, Outcome};
use super::goal::{PuzzleGoal, living};
use super::moves::{MoveKind, Subject};
use crate::analysis::diagnosis::{Lack, Wording, diagnose};
use crate::base::english::{capital, listed, whole};
use crate::base::time::{SimTime, tenths};
use crate::journal::{Entry, EventKind};
use crate::message::{BookId, Mass, Message, NodeId, Packet};
use crate::protocol::{Forwarding, Layer, Verdict};
use crate::simulation::Simulation;
use crate::simulation::trail::{Act, By};

/// The account of a play that is over.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Review {
    /// What has become of the goal, in a sentence.
    pub result: String,
    /// Why it was missed, in sentences.
    pub reason: String,
    /// The people through whom the deciding message came, in order.
    pub way: Vec<NodeId>,
    /// The numbers of the rules that decided it.
    pub rules: Vec<u8>,
}

/// Returns the layer whose rules decide about a goal.
pub(crate) fn deciding_layer(goal: &PuzzleGoal) -> Layer {
    match goal {
        PuzzleGoal::Suspects { .. } => Layer::Membership,
        _ => Layer::Dissemination,
    }
}

/// Returns the node whose news the book of the goal is, once somebody has picked it or heard of it. It may be outside the room.
pub(crate) fn origin(game: &Game) -> Option<NodeId> {
    let run = game.run();
    let book = game.puzzle().goal.book(run)?;
    let owner = run
        .members()
        .iter()
        .find(|(_, member)| member.node.favourite() == book);

    hearings(run, book)
        .next()
        .map(|(_, message)| message.origin)
        .or(owner.map(|(id, _)| id))
}

/// Returns whether the TTL of a copy that arrives after `hops` links is too low for the longest way that the room could have.
pub(crate) fn may_run_out(run: &Simulation, ttl: u8, hops: u32) -> bool {
    run.choice().about().floods && usize::from(ttl) + hops as usize <= run.members().len()
}

/// Returns the message that first brought each person the book of the goal, with its TTL, if that [may run out](may_run_out).
pub(crate) fn first_ttls(game: &Game) -> Vec<(Subject, u8)> {
    let run = game.run();
    let first_ttl = |&to: &NodeId| {
        let (entry, message) = first_hearing(run, to, game.puzzle().goal.book(run)?)?;
        let transit = entry.what.arrival()?;
        let subject = Subject::Message {
            number: transit.number,
            from: transit.from?,
            to,
        };
        may_run_out(run, message.ttl, transit.hops).then_some((subject, message.ttl))
    };

    run.members().ids().iter().filter_map(first_ttl).collect()
}

impl Review {
    /// Reviews a play that began as `start`.
    pub(crate) fn of(game: &Game, start: &Game) -> Self {
        let goal = &game.puzzle().goal;
        if let Some(Outcome::CannotTell(why)) = game.outcome() {
            return Self {
                result: "Cannot tell who has won.".to_owned(),
                ..Self::because(whole(why))
            };
        }

        let result = result(goal, game.run());
        if game.outcome() == Some(&Outcome::Won) {
            return Self {
                result,
                ..Self::default()
            };
        }

        let run = retraced(game);
        let review = match goal {
            PuzzleGoal::Lacks { .. } => Self::of_news(game, &run, start),
            PuzzleGoal::Knows { .. } | PuzzleGoal::AllKnow { .. } => Self::of_lack(game, &run),
            PuzzleGoal::HearsTwice { .. } => Self::of_repeat(goal, &run),
            PuzzleGoal::Suspects { .. } => Self::of_answer(goal, &run, start),
            PuzzleGoal::AllGuessAbove(limit) => Some(Self::of_guesses(&run, *limit)),
        };
        Self {
            result,
            ..review.unwrap_or_default()
        }
    }

    fn because(reason: String) -> Self {
        Self {
            reason,
            ..Self::default()
        }
    }

    /// Tells how the news has reached the person.
    fn of_news(game: &Game, run: &Simulation, start: &Game) -> Option<Self> {
        let goal = &game.puzzle().goal;
        let (who, book) = (*goal.people(run).first()?, goal.book(run)?);
        let way = way_to(run, who, book);
        let mut reason = format!("It came {}.", route(run, &way)?);

        let (entry, message) = first_hearing(run, who, book)?;
        if let EventKind::Heard {
            verdict: Verdict::New { before },
            ..
        } = &entry.what
            && matches!(game.puzzle().allowance.kind, MoveKind::Restart(_))
        {
            let had = before.map_or("none".to_owned(), |version| {
                format!("only version {version}")
            });
            reason += &format!(
                " It had version {}, and {} had {had}.",
                message.version,
                name(run, who)
            );
        } else if run.choice().about().floods && message.ttl == 1 {
            reason += " Its TTL was just enough.";
        }

        let rules = repairs(goal, run, start);
        if rules.is_empty() {
            let mut lost = run
                .journal()
                .entries()
                .filter_map(|entry| entry.what.undelivered());
            let repeated = lost.find_map(|(transit, packet)| {
                let link = [transit.from?, transit.to];
                (packet.rumor()?.book == book && way.windows(2).any(|pair| pair == link))
                    .then_some(link)
            });
            if let Some([from, to]) = repeated {
                reason += &format!(
                    " {} had not given up, and told {} again.",
                    name(run, from),
                    name(run, to)
                );
            }
        }
        Some(Self {
            reason: reason + &repair_sentence(&rules),
            way,
            rules,
            ..Self::default()
        })
    }

    /// Tells how an answer of the other person has come back.
    fn of_answer(goal: &PuzzleGoal, run: &Simulation, start: &Game) -> Option<Self> {
        let whom = *goal.people(run).last()?;
        let chain = deciding_chain(goal, run);
        let mut way: Vec<NodeId> = chain
            .iter()
            .map(|act| act.node)
            .skip_while(|node| *node != whom)
            .collect();
        way.dedup();

        let rules = repairs(goal, run, start);
        let reason = format!(
            "An answer came {}.{}",
            route(run, &way)?,
            repair_sentence(&rules)
        );
        Some(Self {
            reason,
            way,
            rules,
            ..Self::default()
        })
    }

    /// Tells why people lack the book.
    fn of_lack(game: &Game, run: &Simulation) -> Option<Self> {
        let goal = &game.puzzle().goal;
        let (book, lacking) = (goal.book(run)?, lacking(goal, run));
        let origin = origin(game)?;

        if run
            .favourite_of(origin)
            .is_some_and(|(favourite, _)| favourite != book)
        {
            return Some(Self::of_outdated(game, run, origin));
        }

        let is_spent = |entry: &Entry| {
            matches!(
                entry.what,
                EventKind::Heard {
                    onward: Forwarding::Expired,
                    ..
                }
            )
        };
        let borders = |node| lacking.iter().any(|other| run.can_tell(node, *other));
        if let Some((entry, _)) =
            hearings(run, book).find(|(entry, _)| is_spent(entry) && borders(entry.node))
        {
            return Some(Self {
                way: way_to(run, entry.node, book),
                rules: rules_at(run, entry),
                ..Self::because(format!("The TTL ran out at {}.", name(run, entry.node)))
            });
        }

        if !living(run).any(|node| goal.is_known_by(run, node) && borders(node)) {
            return Some(Self::because(
                "No link leads there from anyone who has it and is alive.".to_owned(),
            ));
        }

        // The diagnosis knows only the news of people in the room.
        run.members().get(origin)?;
        let diagnosis = diagnose(run, Lack::Rumor(origin));
        let finding = diagnosis.of(*lacking.first()?)?;
        Some(Self::because(whole(
            &Wording {
                run,
                as_people: true,
            }
            .sentence(finding, &finding.nodes),
        )))
    }

    /// Tells why a book that its origin has deleted or replaced has not come back.
    fn of_outdated(game: &Game, run: &Simulation, origin: NodeId) -> Self {
        let goal = &game.puzzle().goal;
        let is_holder = |node| {
            goal.book(run)
                .and_then(|book| first_hearing(run, node, book))
                .is_some()
        };
        let moved_at = game.commands().first().map_or(SimTime::MAX, |(at, _)| *at);

        let correction = run.journal().entries().find_map(|entry| match &entry.what {
            EventKind::Heard {
                message,
                transit,
                verdict: Verdict::New { before: Some(_) },
                ..
            } if entry.at >= moved_at
                && message.origin == origin
                && is_holder(entry.node)
                && Some(message.book) != goal.book(run) =>
            {
                Some((entry, transit.from?, message.book))
            }
            _ => None,
        });

        match correction {
            Some((entry, teller, newer)) => {
                let what = if newer == BookId::GONE {
                    "the deletion"
                } else {
                    "a newer book"
                };
                let reason = format!(
                    "{} had it, but {} still knew of {what}, and passed that on.",
                    name(run, entry.node),
                    name(run, teller)
                );
                Self {
                    way: vec![teller, entry.node],
                    rules: rules_at(run, entry),
                    ..Self::because(reason)
                }
            }
            None if living(run).any(|node| goal.is_known_by(run, node)) => {
                Self::because("It has not got there in time.".to_owned())
            }
            None => Self::because("Nobody who is alive has a copy to pass on.".to_owned()),
        }
    }

    /// Tells of the repeat that came longest after the first copy.
    fn of_repeat(goal: &PuzzleGoal, run: &Simulation) -> Option<Self> {
        let book = goal.book(run)?;
        let gaps = hearings(run, book).filter_map(|(entry, _)| match &entry.what {
            EventKind::Heard {
                transit,
                verdict: Verdict::Duplicate,
                ..
            } => {
                let (first, _) = first_hearing(run, entry.node, book)?;
                Some((entry.at.since(first.at), entry, transit.from?))
            }
            _ => None,
        });

        let (gap, entry, teller) = gaps.max_by_key(|(gap, ..)| *gap)?;
        let (who, gap) = (name(run, entry.node), tenths(SimTime::ZERO + gap));
        let reason = format!(
            "You came closest at {who}, who got a repeat {gap} after the first copy, and still remembered it."
        );
        Some(Self {
            way: vec![teller, entry.node],
            rules: rules_at(run, entry),
            ..Self::because(reason)
        })
    }

    /// Tells what the lost messages have taken out of the totals.
    fn of_guesses(run: &Simulation, limit: f64) -> Self {
        let lost = run
            .journal()
            .entries()
            .filter_map(|entry| match entry.what.undelivered()? {
                (_, Packet::Mass(.., mass)) => Some(mass),
                _ => None,
            });
        let (sum, weight) = lost.fold((0.0, 0.0), |(sum, weight), mass| {
            (sum + mass.sum as f64, weight + mass.weight as f64)
        });

        if weight == 0.0 {
            return Self::because(format!("That is not above {limit}. No message was lost."));
        }
        let (guess, weight) = (sum / weight, weight / Mass::ONE as f64);
        Self::because(format!(
            "That is not above {limit}. The room lost a guess of {guess:.1} with weight {weight:.2}, and averages the rest."
        ))
    }
}

/// Returns the sentence about the state of a goal.
fn result(goal: &PuzzleGoal, run: &Simulation) -> String {
    let people = goal.people(run);
    let who = names(run, &people[..people.len().min(1)]);
    let whom = names(run, people.get(1..).unwrap_or_default());
    let has_arrived = people.iter().any(|node| goal.times_heard(run, *node) > 0);

    match (goal, goal.holds(run)) {
        (PuzzleGoal::Lacks { title, .. }, true) if has_arrived => format!("{who} ignores {title}."),
        (PuzzleGoal::Lacks { title, .. }, true) => format!("{who} never gets {title}."),
        (PuzzleGoal::Lacks { title, .. }, false) | (PuzzleGoal::Knows { title, .. }, true) => {
            format!("{who} has {title}.")
        }
        (PuzzleGoal::AllKnow { title }, true) => format!("Everyone has {title}."),
        (PuzzleGoal::Knows { title, .. } | PuzzleGoal::AllKnow { title }, false) => {
            match lacking(goal, run).as_slice() {
                [] => "Nobody is left.".to_owned(),
                [one] => format!("{} lacks {title}.", name(run, *one)),
                several => format!("{} lack {title}.", names(run, several)),
            }
        }
        (PuzzleGoal::HearsTwice { title, .. }, true) => {
            format!("{who} got {title} twice, and had forgotten the first copy.")
        }
        (PuzzleGoal::HearsTwice { title, .. }, false) => {
            format!("{who} did not hear {title} twice.")
        }
        (PuzzleGoal::Suspects { .. }, true) => format!("{who} suspects {whom}."),
        (PuzzleGoal::Suspects { .. }, false) => format!("{who} does not suspect {whom}."),
        (PuzzleGoal::AllGuessAbove(_), _) => match run.poll(run.news_question()).range() {
            Some([lowest, highest]) if highest - lowest < 0.05 => {
                format!("Everyone guesses {lowest:.1}.")
            }
            Some([lowest, _]) => format!("The lowest guess is {lowest:.1}."),
            None => "Nobody has a guess.".to_owned(),
        },
    }
}

/// Returns the people who should have the book of a goal, and lack it.
fn lacking(goal: &PuzzleGoal, run: &Simulation) -> Vec<NodeId> {
    match goal {
        PuzzleGoal::AllKnow { .. } => living(run)
            .filter(|node| !goal.is_known_by(run, *node))
            .collect(),
        _ => goal.people(run),
    }
}

/// Returns the run of a play with its trail, which says by which rules people acted.
fn retraced(game: &Game) -> Simulation {
    let mut run = game.run().unbegun_with_trail();
    let mut commands = game.run().commands().iter();
    let replayed = commands.try_for_each(|given| {
        run.run_to(given.moment)
            .and_then(|()| run.apply(&given.command))
    });

    replayed
        .and_then(|()| run.run_to(game.run().moment()))
        .map_or_else(|_| game.run().clone(), |()| run)
}

fn acts(run: &Simulation) -> &[Act] {
    run.trail().map_or(&[], |trail| &trail.acts)
}

fn rule_of(act: &Act, layer: Layer) -> Option<u8> {
    match act.by {
        By::Rule(number) if act.layer == layer => Some(number),
        _ => None,
    }
}

/// Returns the last rule that the arrival in an entry has set off, if any.
fn rules_at(run: &Simulation, entry: &Entry) -> Vec<u8> {
    let number = entry.what.arrival().map(|transit| transit.number);
    let mut set_off = acts(run).iter().rev().filter(|act| act.arrival == number);
    Vec::from_iter(set_off.find_map(|act| rule_of(act, Layer::Dissemination)))
}

/// Returns the acts, from cause to effect, that brought the person of a goal its book, or an answer of the other person.
fn deciding_chain<'a>(goal: &PuzzleGoal, run: &'a Simulation) -> Vec<&'a Act> {
    let (acts, people, book) = (acts(run), goal.people(run), goal.book(run));
    let chain_to = |act: &'a Act| {
        let mut chain: Vec<&Act> =
            std::iter::successors(Some(act), |act| acts.get(act.cause?)).collect();
        chain.reverse();
        chain
    };
    let mut own = acts
        .iter()
        .rev()
        .filter(|act| Some(&act.node) == people.first());

    let chain = match people[..] {
        [who, whom] => own
            .map(chain_to)
            .find(|chain| chain[0].node == who && chain.iter().any(|act| act.node == whom)),
        _ => own
            .find(|act| act.learned.iter().any(|message| Some(message.book) == book))
            .map(chain_to),
    };
    chain.unwrap_or_default()
}

/// Returns the rules that have made up for the moves: they led to the outcome, and do not in a play without moves.
fn repairs(goal: &PuzzleGoal, run: &Simulation, start: &Game) -> Vec<u8> {
    let rules = |run: &Simulation| -> BTreeSet<u8> {
        deciding_chain(goal, run)
            .into_iter()
            .filter_map(|act| rule_of(act, deciding_layer(goal)))
            .collect()
    };

    rules(run)
        .difference(&rules(&retraced(&start.played_out(&[]))))
        .copied()
        .collect()
}

/// Returns the sentence about [`repairs`], after a space; empty if there are none.
fn repair_sentence(rules: &[u8]) -> String {
    let numbers: Vec<String> = rules.iter().map(u8::to_string).collect();
    match numbers.as_slice() {
        [] => String::new(),
        [one] => format!(" Rule {one} repaired the damage."),
        several => format!(" Rules {} repaired the damage.", listed(several)),
    }
}

/// Returns the arrivals of a book, in order.
fn hearings(run: &Simulation, book: BookId) -> impl Iterator<Item = (&Entry, Message)> {
    run.journal()
        .entries()
        .filter_map(move |entry| match entry.what {
            EventKind::Heard { message, .. } if message.book == book => Some((entry, message)),
            _ => None,
        })
}

fn first_hearing(run: &Simulation, node: NodeId, book: BookId) -> Option<(&Entry, Message)> {
    hearings(run, book).find(|(entry, message)| entry.node == node && message.origin != node)
}

/// Returns the people through whom a book first came to a node, from its source to that node.
fn way_to(run: &Simulation, node: NodeId, book: BookId) -> Vec<NodeId> {
    let teller = |hearer: &NodeId| first_hearing(run, *hearer, book)?.0.what.arrival()?.from;
    let mut way: Vec<NodeId> = std::iter::successors(Some(node), teller)
        .take(run.members().len())
        .collect();
    way.reverse();
    way
}

/// Returns a way in words, like `from Ada through Grace`; `None` if it crosses no link.
fn route(run: &Simulation, way: &[NodeId]) -> Option<String> {
    match way {
        [] | [_] => None,
        [first, _] => Some(format!("straight from {}", name(run, *first))),
        [first, between @ .., _] => Some(format!(
            "from {} through {}",
            name(run, *first),
            names(run, between)
        )),
    }
}

fn name(run: &Simulation, node: NodeId) -> String {
    capital(&run.directory().label(node))
}

/// Returns the names of people as a list in a sentence.
pub(crate) fn names(run: &Simulation, nodes: &[NodeId]) -> String {
    listed(
        &nodes
            .iter()
            .map(|node| name(run, *node))
            .collect::<Vec<_>>(),
    )
}
