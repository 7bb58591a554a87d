//! Why a play has ended as it did: the way that the news took, and the rules that decided it.

use std::collections::BTreeSet;

use super::game::{Game, Outcome};
use super::goal::{PuzzleGoal, living};
use super::moves::{Move, MoveKind, MoveTarget};
use crate::analysis::diagnosis::{Lack, Wording, diagnose};
use crate::base::english::{capital, listed, whole};
use crate::base::time::{SimTime, tenths};
use crate::message::{BookId, Liveness, Mass, Message, NodeId, Packet};
use crate::protocol::{Forwarding, Layer, Memory, Verdict};
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind};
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
        PuzzleGoal::Suspects { .. } | PuzzleGoal::ThinksDead { .. } => Layer::Membership,
        _ => Layer::Dissemination,
    }
}

/// Returns the node whose news the book of the goal is, once somebody has picked it or heard of it. It may be outside the room.
pub(crate) fn origin(goal: &PuzzleGoal, run: &Simulation) -> Option<NodeId> {
    let book = goal.book(run)?;
    let picked = run
        .journal()
        .entries()
        .find(|entry| matches!(entry.what, EventKind::Picked { book: it, .. } if it == book));
    let owner = run
        .members()
        .iter()
        .find(|(_, member)| member.node.favourite() == book);

    hearings(run, book)
        .next()
        .map(|(_, message)| message.origin)
        .or(picked.map(|entry| entry.node))
        .or(owner.map(|(id, _)| id))
}

/// Returns whether the TTL of a copy that arrives after `hops` links is too low for the longest way that the room could have.
pub(crate) fn may_run_out(run: &Simulation, ttl: u8, hops: u32) -> bool {
    run.choice().about().floods && usize::from(ttl) + hops as usize <= run.members().len()
}

/// Returns the message that first brought each person the book of the goal, with its TTL, if that [may run out](may_run_out).
pub(crate) fn first_ttls(game: &Game) -> Vec<(MoveTarget, u8)> {
    let run = game.run();
    let first_ttl = |&to: &NodeId| {
        let (entry, message) = first_hearing(run, to, game.goal().book(run)?)?;
        let transit = entry.what.arrival()?;
        let subject = MoveTarget::Message {
            number: transit.number,
            from: transit.from?,
            to,
        };
        may_run_out(run, message.ttl, transit.hops).then_some((subject, message.ttl))
    };

    run.members().ids().iter().filter_map(first_ttl).collect()
}

/// Returns the message that a person took for new although it was the second with the book, if that is the goal.
pub(crate) fn second_copy(game: &Game) -> Option<MoveTarget> {
    let run = game.run();
    let goal @ PuzzleGoal::HearsTwice { .. } = game.goal() else {
        return None;
    };

    let to = *goal.people(run).first()?;
    let is_new = |entry: &Entry| {
        !matches!(
            entry.what,
            EventKind::Heard {
                verdict: Verdict::Duplicate,
                ..
            }
        )
    };
    let mut copies =
        hearings(run, goal.book(run)?).filter(|(entry, _)| entry.node == to && is_new(entry));
    let transit = copies.nth(1)?.0.what.arrival()?;
    Some(MoveTarget::Message {
        number: transit.number,
        from: transit.from?,
        to,
    })
}

impl Review {
    /// Reviews a play that began as `start`.
    pub(crate) fn of(game: &Game, start: &Game) -> Self {
        let goal = game.goal();
        if let Some(Outcome::CannotTell(why)) = game.outcome() {
            return Self {
                result: "Cannot tell who has won.".to_owned(),
                ..Self::because(whole(why))
            };
        }

        let result = result(game);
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
            PuzzleGoal::HearsTwice { .. } => {
                Self::of_repeat(goal, &run).or_else(|| Self::of_too_few(game, &run))
            }
            PuzzleGoal::Suspects { .. } | PuzzleGoal::ThinksDead { .. } => {
                Self::of_opinions(goal, &run)
                    .or_else(|| Self::of_helpers(game, &run))
                    .or_else(|| Self::of_answer(goal, &run, start))
                    .or_else(|| Self::of_silence(goal, &run, start))
            }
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
        let goal = game.goal();
        let who = *goal.people(run).first()?;
        let book = goal.book(run)?;
        let way = way_to(run, who, book);
        let mut reason = format!("It came {}.", route(run, &way)?);

        let (entry, message) = first_hearing(run, who, book)?;
        if let EventKind::Heard {
            verdict: Verdict::New { before },
            ..
        } = &entry.what
            && game.puzzle().allowance.has_restart()
        {
            let had = before.map_or("none".to_owned(), |version| {
                format!("only version {version}")
            });
            reason += &format!(
                " It had version {}, and {} had {had}.",
                message.version,
                name(run, who)
            );

            let is_outbid = |entry: &Entry| {
                entry.node == message.origin
                    && matches!(
                        entry.what,
                        EventKind::Heard {
                            verdict: Verdict::Forged { .. },
                            ..
                        }
                    )
            };
            if run.journal().entries().any(is_outbid) {
                reason += &format!(
                    " {} had heard of a higher version, and counted on above it.",
                    name(run, message.origin)
                );
            }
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

    /// Tells who has doubted the other person, if anybody has.
    fn of_opinions(goal: &PuzzleGoal, run: &Simulation) -> Option<Self> {
        let &[who, whom] = goal.people(run).as_slice() else {
            return None;
        };
        let holders = |opinion: Liveness| -> Vec<NodeId> {
            let is_it = |entry: &&Entry| matches!(entry.what, EventKind::Believes { about, is, .. } if (about, is) == (whom, opinion));
            let nodes: BTreeSet<NodeId> = run
                .journal()
                .entries()
                .filter(is_it)
                .map(|entry| entry.node)
                .collect();
            nodes.into_iter().collect()
        };
        let suspecting = holders(Liveness::Suspect);
        let condemning = holders(Liveness::Dead);
        let other = name(run, whom);

        let reason = if condemning.contains(&who)
            || suspecting.contains(&who) && goal.is_met_by(Liveness::Suspect)
        {
            // That was over before the first turn.
            return None;
        } else if !condemning.is_empty() {
            format!(
                "{} thought {other} dead, but {} did not.",
                names(run, &condemning),
                name(run, who)
            )
        } else if suspecting.is_empty() {
            return None;
        } else if goal.is_met_by(Liveness::Suspect) {
            format!("Only {} suspected {other}.", names(run, &suspecting))
        } else {
            format!(
                "{} suspected {other}, but no suspicion lasted long enough.",
                names(run, &suspecting)
            )
        };
        Some(Self::because(reason))
    }

    /// Tells the longest time between two messages that the person has read from the other.
    fn of_silence(goal: &PuzzleGoal, run: &Simulation, start: &Game) -> Option<Self> {
        let &[who, whom] = goal.people(run).as_slice() else {
            return None;
        };
        let is_word = |entry: &&Entry| {
            entry.node == who && entry.what.arrival().is_some_and(|it| it.from == Some(whom))
        };
        let times: Vec<SimTime> = run
            .journal()
            .entries()
            .filter(is_word)
            .map(|entry| entry.at)
            .collect();
        let gaps = times.windows(2).filter(|pair| pair[1] > start.run().now());
        let (gap, end) = gaps
            .rev()
            .map(|pair| (pair[1].since(pair[0]), pair[1]))
            .max_by_key(|(gap, _)| *gap)?;

        let reason = format!(
            "{}'s longest wait between two messages from {} took {}, and ended at {}.",
            name(run, who),
            name(run, whom),
            tenths(SimTime::ZERO + gap),
            tenths(end)
        );
        Some(Self {
            way: vec![whom, who],
            ..Self::because(reason)
        })
    }

    /// Tells how a third person whom the moves have touched still gets answers, if the moves have left the goal's people alone.
    fn of_helpers(game: &Game, run: &Simulation) -> Option<Self> {
        let people = game.goal().people(run);
        let touched: Vec<NodeId> = game
            .moves()
            .iter()
            .flat_map(|it| it.subject.ends())
            .collect();
        if touched.iter().any(|node| people.contains(node)) {
            return None;
        }

        let whom = *people.last()?;
        let label = |node| run.directory().label(node).to_string();
        let ways = touched.iter().filter_map(|&node| {
            let way = way_of_answer(
                &PuzzleGoal::Suspects {
                    who: label(node),
                    whom: label(whom),
                },
                run,
            )?;
            (way.len() > 2).then_some((node, way))
        });
        let (node, way) =
            ways.max_by_key(|(node, _)| touched.iter().filter(|other| *other == node).count())?;

        let reason = format!("{} got an answer {}.", name(run, node), route(run, &way)?);
        Some(Self {
            way,
            ..Self::because(reason)
        })
    }

    /// Tells how an answer of the other person has come back.
    fn of_answer(goal: &PuzzleGoal, run: &Simulation, start: &Game) -> Option<Self> {
        let way = way_of_answer(goal, run)?;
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
        let goal = game.goal();
        let book = goal.book(run)?;
        let lacking = lacking(goal, run);
        let origin = origin(goal, run)?;
        let who = *lacking.first()?;
        if let Some(review) = Self::of_arrived_copy(game, run, who) {
            return Some(review);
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
        let is_open = |from, to| run.can_tell(from, to) && !run.network().links.is_cut(from, to);
        let borders = |node| lacking.iter().any(|other| is_open(node, *other));
        if let Some((entry, _)) =
            hearings(run, book).find(|(entry, _)| is_spent(entry) && borders(entry.node))
        {
            return Some(Self {
                way: way_to(run, entry.node, book),
                rules: rules_at(run, entry),
                ..Self::because(format!("The TTL ran out at {}.", name(run, entry.node)))
            });
        }

        if let Some(review) = Self::of_missing_copy(game, run, who) {
            return Some(review);
        }
        if run
            .favourite_of(origin)
            .is_some_and(|(favourite, _)| favourite != book)
        {
            return Self::of_outdated(game, run, origin);
        }
        if !living(run).any(|node| goal.is_known_by(run, node) && borders(node)) {
            return Some(Self::because(
                "No link leads there from anyone who has it and is alive.".to_owned(),
            ));
        }

        // The diagnosis knows only the news of people in the room.
        run.members().get(origin)?;
        let diagnosis = diagnose(run, Lack::Rumor(origin));
        let finding = diagnosis.of(who)?;
        Some(Self::because(whole(
            &Wording {
                run,
                as_people: true,
            }
            .sentence(finding, &finding.nodes),
        )))
    }

    /// Tells why a person has not kept the book, if it was there during the play.
    fn of_arrived_copy(game: &Game, run: &Simulation, who: NodeId) -> Option<Self> {
        let book = game.goal().book(run)?;
        let (last, message) = hearings(run, book)
            .filter(|(entry, _)| entry.node == who)
            .last()?;
        let is_in_play = |entry: &&Entry| entry.at >= game.puzzle().turns[0];

        if let EventKind::Heard {
            verdict: Verdict::Stale { known },
            ..
        } = last.what
            && known > message.version
            && is_in_play(&last)
        {
            let reason = format!(
                "It arrived with version {}, but {} had version {known} by then.",
                message.version,
                name(run, who)
            );
            return Some(Self {
                rules: rules_at(run, last),
                ..Self::because(reason)
            });
        }

        let (gain, _) = hearings(run, book)
            .filter(|(entry, _)| entry.node == who && is_gain(entry))
            .last()?;
        let later = run
            .journal()
            .entries()
            .skip_while(|entry| !std::ptr::eq(*entry, gain));
        let (entry, review) =
            later
                .filter(|entry| entry.node == who)
                .find_map(|entry| match entry.what {
                    EventKind::Restarted { memory } if memory != Memory::Books => Some((
                        entry,
                        Self::because(format!(
                            "{} had it, and lost it in the restart.",
                            name(run, who)
                        )),
                    )),
                    _ => Some((
                        entry,
                        Self::of_replacement(run, entry, message.origin, message.version)?,
                    )),
                })?;
        is_in_play(&entry).then_some(review)
    }

    /// Tells what has become of the last copy that was sent to a person during the play, and has not arrived.
    fn of_missing_copy(game: &Game, run: &Simulation, who: NodeId) -> Option<Self> {
        let book = game.goal().book(run)?;
        let to = name(run, who);
        let has_book = |packet: &Packet| packet.rumors().iter().any(|rumor| rumor.book == book);
        if run
            .network()
            .flights_unsorted()
            .any(|flight| flight.to == who && has_book(&flight.packet))
        {
            return Some(Self::because(format!(
                "A copy was sent, but {to} has not read it in time."
            )));
        }

        let mut in_play = run
            .journal()
            .latest_first()
            .take_while(|(_, entry)| entry.at >= game.puzzle().turns[0]);
        in_play.find_map(|(_, entry)| {
            let (transit, _) = entry
                .what
                .undelivered()
                .filter(|(transit, packet)| transit.to == who && has_book(packet))?;
            let subject = MoveTarget::Message {
                number: transit.number,
                from: transit.from?,
                to: who,
            };
            let is_moved = |it: &Move| (it.kind, it.subject) == (MoveKind::Drop, subject);
            let from = name(run, transit.from?);
            let reason = match entry.what {
                _ if game.moves().iter().any(is_moved) => {
                    format!("You dropped it on its way from {from} to {to}.")
                }
                EventKind::Cut(..) => format!("{from} sent it to {to} while their link was cut."),
                EventKind::Dead(..) => {
                    format!("The copy from {from} to {to} was lost in the crash.")
                }
                _ => format!("It was lost on its way from {from} to {to}."),
            };
            Some(Self {
                way: vec![transit.from?, who],
                ..Self::because(reason)
            })
        })
    }

    /// Tells of an entry in which a newer row has replaced this version of an origin.
    fn of_replacement(
        run: &Simulation,
        entry: &Entry,
        origin: NodeId,
        version: u64,
    ) -> Option<Self> {
        let EventKind::Heard {
            message,
            transit,
            verdict: Verdict::New { before },
            ..
        } = &entry.what
        else {
            return None;
        };
        if message.origin != origin || *before != Some(version) {
            return None;
        }

        let teller = transit.from?;
        let what = if message.book == BookId::GONE {
            "the deletion"
        } else {
            "a newer book"
        };
        let holder = name(run, entry.node);
        let by = name(run, teller);
        let reason = if teller == origin {
            format!("{holder} had it, but then {what} came from {by}.")
        } else {
            format!("{holder} had it, but {by} still knew of {what}, and passed that on.")
        };
        Some(Self {
            way: vec![teller, entry.node],
            rules: rules_at(run, entry),
            ..Self::because(reason)
        })
    }

    /// Tells why nobody has passed on a book that its origin has deleted or replaced.
    fn of_outdated(game: &Game, run: &Simulation, origin: NodeId) -> Option<Self> {
        let goal = game.goal();
        let holders: Vec<NodeId> = living(run)
            .filter(|node| goal.is_known_by(run, *node))
            .collect();
        if !holders.is_empty() {
            return Some(Self::because(format!(
                "It has only got as far as {}.",
                names(run, &holders)
            )));
        }

        let none_left = "Nobody who is alive has a copy to pass on.";
        let Some((_, wanted)) = hearings(run, goal.book(run)?)
            .next()
            .filter(|_| run.forwards_news())
        else {
            return Some(Self::because(none_left.to_owned()));
        };

        let in_play = || {
            run.journal()
                .entries()
                .filter(|entry| entry.at >= game.puzzle().turns[0])
        };
        let of_older = |entry: &Entry| match &entry.what {
            EventKind::Heard {
                message,
                transit,
                verdict: Verdict::New { before: Some(0) },
                ..
            } if message.origin == origin && message.version < wanted.version => {
                let teller = name(run, transit.from?);
                let title = run.directory().title(message.book);
                Some(Self::because(format!(
                    "{none_left} {teller} brought back {title}, an older book."
                )))
            }
            _ => None,
        };

        in_play()
            .find_map(|entry| Self::of_replacement(run, entry, origin, wanted.version))
            .or_else(|| in_play().find_map(of_older))
            .or_else(|| Some(Self::because(none_left.to_owned())))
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

        // A repeat for somebody else comes close only where people forget in time.
        let gaps = gaps.filter(|(_, entry, _)| {
            run.settings().forget().is_some() || goal.people(run).contains(&entry.node)
        });
        let (gap, entry, teller) = gaps.max_by_key(|(gap, ..)| *gap)?;
        let who = name(run, entry.node);
        let gap = tenths(SimTime::ZERO + gap);
        let reason = if run.settings().forget().is_some() {
            format!(
                "You came closest at {who}, who got a duplicate {gap} after the first copy, and still remembered it."
            )
        } else {
            format!(
                "At {} {who} got a duplicate from {}, remembered the message, and ignored it.",
                tenths(entry.at),
                name(run, teller)
            )
        };
        Some(Self {
            way: vec![teller, entry.node],
            rules: rules_at(run, entry),
            ..Self::because(reason)
        })
    }

    /// Tells why a person has got no duplicate.
    fn of_too_few(game: &Game, run: &Simulation) -> Option<Self> {
        let who = *game.goal().people(run).first()?;
        let way = way_to(run, who, game.goal().book(run)?);

        let touched = game.moves().iter().rev().map(|it| it.subject.ends()[1]);
        let mut receivers = std::iter::once(who).chain(touched);
        receivers
            .find_map(|node| Self::of_missing_copy(game, run, node))
            .or_else(|| {
                let reason = match route(run, &way) {
                    Some(route) => format!("Only one copy came, {route}."),
                    None => format!("Nobody passed it on to {}.", name(run, who)),
                };
                Some(Self {
                    way,
                    ..Self::because(reason)
                })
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
        let guess = sum / weight;
        let weight = weight / Mass::ONE as f64;
        Self::because(format!(
            "That is not above {limit}. The room lost a guess of {guess:.1} with weight {weight:.2}, and averages the rest."
        ))
    }
}

/// Returns the sentences about the goals that have decided a play. People of whom the same is said share one.
fn result(game: &Game) -> String {
    let run = game.run();
    let is_met = game.outcome() == Some(&Outcome::Won);
    let goals: Vec<&PuzzleGoal> = game.goals_with(is_met).collect();
    let is_alike =
        |a: &&PuzzleGoal, b: &&PuzzleGoal| state(a, is_met, &[], run) == state(b, is_met, &[], run);

    let sentences = goals.chunk_by(is_alike).map(|alike| {
        let people: Vec<NodeId> = alike
            .iter()
            .filter_map(|goal| goal.people(run).first().copied())
            .collect();
        state(alike[0], is_met, &people, run)
    });
    sentences.collect::<Vec<_>>().join(" ")
}

/// Returns the sentence about a goal, said of these people.
fn state(goal: &PuzzleGoal, is_met: bool, people: &[NodeId], run: &Simulation) -> String {
    let named = goal.people(run);
    let who = names(run, people);
    let whom = names(run, named.get(1..).unwrap_or_default());
    let has_arrived = named.iter().any(|node| goal.times_heard(run, *node) > 0);
    let has_it = named.iter().any(|node| goal.is_known_by(run, *node));
    let (s, has, does) = if people.len() == 1 {
        ("s", "has", "does")
    } else {
        ("", "have", "do")
    };

    match (goal, is_met) {
        (PuzzleGoal::Lacks { title, .. }, true) if has_arrived => {
            format!("{who} ignore{s} {title}.")
        }
        (PuzzleGoal::Lacks { title, .. }, true) => format!("{who} never get{s} {title}."),
        (PuzzleGoal::Lacks { title, .. }, false) | (PuzzleGoal::Knows { title, .. }, true) => {
            format!("{who} {} {title}.", if has_it { has } else { "had" })
        }
        (PuzzleGoal::Knows { title, .. }, false) => format!("{who} lack{s} {title}."),
        (PuzzleGoal::AllKnow { title }, true)
            if run.members().len() > run.coverage().up() as usize =>
        {
            format!("Everyone alive has {title}.")
        }
        (PuzzleGoal::AllKnow { title }, true) => format!("Everyone has {title}."),
        (PuzzleGoal::AllKnow { title }, false) => match lacking(goal, run).as_slice() {
            [] => "Nobody is left.".to_owned(),
            [one] => format!("{} lacks {title}.", name(run, *one)),
            several => format!("{} lack {title}.", names(run, several)),
        },
        (PuzzleGoal::HearsTwice { title, .. }, true) => {
            format!("{who} got {title} twice, and did not recognise the duplicate.")
        }
        (PuzzleGoal::HearsTwice { title, .. }, false) => {
            format!("{who} did not take {title} for a new message twice.")
        }
        (PuzzleGoal::Suspects { .. }, true) => format!("{who} suspect{s} {whom}."),
        (PuzzleGoal::Suspects { .. }, false) => format!("{who} {does} not suspect {whom}."),
        (PuzzleGoal::ThinksDead { .. }, true) => format!("{who} think{s} {whom} dead."),
        (PuzzleGoal::ThinksDead { .. }, false) => format!("{who} {does} not think {whom} dead."),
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
    let acts = acts(run);
    let people = goal.people(run);
    let book = goal.book(run);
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

/// Returns the people through whom the last answer of the other person of a goal has come back.
fn way_of_answer(goal: &PuzzleGoal, run: &Simulation) -> Option<Vec<NodeId>> {
    let whom = *goal.people(run).last()?;
    let chain = deciding_chain(goal, run);
    let answer = chain.iter().rposition(|act| act.node == whom)?;

    let mut way: Vec<NodeId> = chain[answer..].iter().map(|act| act.node).collect();
    way.dedup();
    Some(way)
}

/// Returns the rules that have made up for the moves: they led to the outcome, and do not in a play without moves.
fn repairs(goal: &PuzzleGoal, run: &Simulation, start: &Game) -> Vec<u8> {
    let rules = |run: &Simulation| -> BTreeSet<u8> {
        deciding_chain(goal, run)
            .into_iter()
            .filter_map(|act| rule_of(act, deciding_layer(goal)))
            .collect()
    };

    // A play without moves may end before this goal is decided, and then there is nothing to compare with.
    let usual = rules(&retraced(&start.played_out(&[])));
    if usual.is_empty() {
        return Vec::new();
    }
    rules(run).difference(&usual).copied().collect()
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

fn is_gain(entry: &Entry) -> bool {
    matches!(
        entry.what,
        EventKind::Heard {
            verdict: Verdict::New { .. },
            ..
        }
    )
}

/// Returns the first arrival of a book that a node has kept, or else the first of all.
fn first_hearing(run: &Simulation, node: NodeId, book: BookId) -> Option<(&Entry, Message)> {
    let own =
        hearings(run, book).filter(|(entry, message)| entry.node == node && message.origin != node);
    own.min_by_key(|(entry, _)| !is_gain(entry))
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
        [first, only, _] => Some(format!(
            "from {} through {}",
            name(run, *first),
            name(run, *only)
        )),
        [first, between @ .., last, _] => {
            let between: Vec<String> = between.iter().map(|node| name(run, *node)).collect();
            Some(format!(
                "from {} through {} and {}",
                name(run, *first),
                between.join(", "),
                name(run, *last)
            ))
        }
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
