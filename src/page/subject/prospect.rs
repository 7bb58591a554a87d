//! The prospect of one piece of news: whether it has stopped, by the diagnosis, and the marks that show the cause in the picture.

use std::cell::RefCell;
use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use super::forecast::Forecast;
use super::recovery::{Damage, Outcome, damage, reunion, verdict_count};
use super::shortcuts::{Shortcut, shortcuts};
use crate::analysis::diagnosis::blame::verified;
use crate::analysis::diagnosis::joins::{Unformed, stranded};
use crate::analysis::diagnosis::{
    Awaited, Blockage, Cause, Cure, Diagnosis, Finding, Lack, Outlook, Remedy, blockage, diagnose,
    is_quiet, missing, verified_blockage,
};
use crate::analysis::news::{Audience, News};
use crate::base::time::SimTime;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::rules::switches::Rule;
use crate::simulation::{Goal, Obstacle, Simulation};

/// The most links that are marked.
const MARKED_MAX: usize = 200;

/// The rounds for which the result of a rehearsal holds. A rehearsal is expensive, and its sentence should stay long enough to be read.
const REHEARSAL_ROUNDS: u64 = 10;
/// The rounds without any news after which a missing book no longer counts as on its way.
const OVERDUE_ROUNDS: u64 = 10;

/// News that can go no further.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Stop {
    /// It has at least one finding, and none that is on its way. It blames a fault only if the end of that helps.
    pub diagnosis: Diagnosis,
    /// What the diagnosis said before that was tried out, and the period in which it was tried.
    untried: (Diagnosis, u64),
    /// The links on which it ends for that cause, as indexes of sender and receiver.
    pub ends: Vec<(usize, usize)>,
}

impl Stop {
    /// Returns the cause that explains most.
    pub(crate) fn cause(&self) -> &Cause {
        &self.diagnosis.findings[0].cause
    }

    /// Returns the TTL, if that setting is the cause.
    pub(crate) fn ttl(&self) -> Option<u8> {
        match self.cause() {
            Cause::TtlRanOut { ttl, .. } => *ttl,
            _ => None,
        }
    }

    /// Returns whether only frozen and dead nodes lack the news.
    pub(crate) fn has_reached_all_running(&self) -> bool {
        let mut findings = self.diagnosis.findings.iter();
        findings.all(|it| matches!(it.cause, Cause::Frozen | Cause::Dead))
    }
}

/// What a diagnosis was made for. It is made again when any of this changes.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Occasion {
    news: News,
    commands: usize,
    heard: usize,
    is_in_flight: bool,
    half_rounds: u64,
}

/// An answer about the whole room, and when it was found.
#[derive(Debug)]
pub(crate) struct Dated<T> {
    commands: usize,
    period: u64,
    answer: T,
}

type Latest<T> = RefCell<Option<Dated<T>>>;

/// Returns the latest answer, or finds a new one after a command or in another period.
pub(crate) fn refreshed<T: Clone>(
    latest: &Latest<T>,
    run: &Simulation,
    period: u64,
    find: impl FnOnce(&Simulation) -> T,
) -> T {
    let commands = run.commands().len();
    let mut latest = latest.borrow_mut();
    latest.take_if(|it| (it.commands, it.period) != (commands, period));
    latest
        .get_or_insert_with(|| Dated {
            commands,
            period,
            answer: find(run),
        })
        .answer
        .clone()
}

/// Keeps the latest answers, because a diagnosis takes too long for every frame.
#[derive(Debug, Default)]
pub(crate) struct Prospects {
    of_news: RefCell<Option<(Occasion, Option<Rc<Stop>>)>>,
    of_room: Latest<Option<Divide>>,
    of_answers: Latest<Option<Blockage>>,
    of_verified_answers: Latest<Option<(Blockage, Awaited)>>,
    /// The last divide that was tried out, and the finding that came of it.
    of_divide: Latest<(Divide, Finding)>,
    of_other_books: Latest<Option<Divide>>,
    of_next_book: Latest<Option<Forecast>>,
    of_cluster: Latest<Option<Unformed>>,
    of_shortcuts: Latest<Vec<Shortcut>>,
    of_newcomers: Latest<Option<Finding>>,
    of_damage: Latest<Option<Damage>>,
    of_verdicts: Latest<u64>,
    of_repair: Latest<Option<Outcome>>,
    of_cures: Latest<Rc<RefCell<Vec<Tried>>>>,
}

/// The cure that was found for a finding, if any.
#[derive(Debug)]
struct Tried {
    awaited: Awaited,
    cause: Option<Discriminant<Cause>>,
    first_node: NodeId,
    cure: Option<Cure>,
}

/// The nodes that an obstacle keeps from the news of an origin.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Divide {
    pub origin: NodeId,
    pub finding: Finding,
}

impl Prospects {
    /// Returns the nodes that keep the room from agreeing because they are cut off, even while other news spreads.
    pub(crate) fn cut_off(&self, run: &Simulation) -> Option<Divide> {
        let divide = refreshed(&self.of_room, run, half_rounds(run), smaller_side)?;
        Some(self.verified(run, divide))
    }

    /// Returns what keeps nodes from the right answer to the room's question, and what they are waiting for.
    pub(crate) fn blockage(&self, run: &Simulation) -> Option<(Blockage, Awaited)> {
        refreshed(&self.of_answers, run, half_rounds(run), blockage)?;
        refreshed(
            &self.of_verified_answers,
            run,
            rehearsal_period(run),
            verified_blockage,
        )
    }

    /// Returns some running nodes that still lack a book, once the room has stopped learning.
    pub(crate) fn left_behind(&self, run: &Simulation) -> Option<Divide> {
        let is_still = is_quiet(run, run.coverage().progressed_at());
        let divide = is_still
            .then(|| refreshed(&self.of_other_books, run, half_rounds(run), first_lack))??;
        Some(self.verified(run, divide))
    }

    /// Returns a divide that blames a fault only if its end helps.
    fn verified(&self, run: &Simulation, divide: Divide) -> Divide {
        self.of_divide
            .borrow_mut()
            .take_if(|latest| latest.answer.0 != divide);
        let try_out = |run: &Simulation| {
            let diagnosis = Diagnosis {
                findings: vec![divide.finding.clone()],
            };
            let finding = verified(run, diagnosis, &Awaited::BookOf(divide.origin))
                .findings
                .remove(0);
            (divide.clone(), finding)
        };
        let (_, finding) = refreshed(&self.of_divide, run, rehearsal_period(run), try_out);
        Divide { finding, ..divide }
    }

    /// Returns the commands that have brought the nodes of a finding what they are waiting for, on a copy of the run.
    pub(crate) fn cure(
        &self,
        run: &Simulation,
        finding: &Finding,
        awaited: &Awaited,
    ) -> Option<Cure> {
        // The evidence of a cause grows with every loss, and does not change its cure.
        self.tried(
            run,
            &finding.nodes,
            awaited,
            Some(discriminant(&finding.cause)),
            || {
                // While a membership protocol keeps the room apart, no other remedy gets a book across.
                let is_book = matches!(awaited, Awaited::BookOf(_) | Awaited::NextBookOf(_));
                let has_members = run.choice().about_membership().is_about_members();
                let reunion = (is_book && has_members).then(|| reunion(run)).flatten();
                reunion.or_else(|| Some(vec![finding.remedy(run)?]))
            },
        )
    }

    /// Returns the same for a trouble that has a remedy, but no finding.
    pub(crate) fn cure_by(
        &self,
        run: &Simulation,
        remedy: Remedy,
        nodes: &[NodeId],
        awaited: &Awaited,
    ) -> Option<Cure> {
        self.tried(run, nodes, awaited, None, || Some(vec![remedy]))
    }

    fn tried(
        &self,
        run: &Simulation,
        nodes: &[NodeId],
        awaited: &Awaited,
        cause: Option<Discriminant<Cause>>,
        first_steps: impl FnOnce() -> Option<Vec<Remedy>>,
    ) -> Option<Cure> {
        let known = refreshed(&self.of_cures, run, self.period_of_remedies(run), |_| {
            Rc::default()
        });
        let mut known = known.borrow_mut();
        let first_node = *nodes.first()?;
        let is_same =
            |it: &&Tried| (&it.awaited, it.cause, it.first_node) == (awaited, cause, first_node);
        if let Some(tried) = known.iter().find(is_same) {
            return tried.cure.clone();
        }

        let cure =
            first_steps().and_then(|steps| Cure::of(run, nodes, awaited, steps, commands_of));
        known.push(Tried {
            awaited: awaited.clone(),
            cause,
            first_node,
            cure: cure.clone(),
        });
        cure
    }

    /// Returns a number that changes when a remedy has to be tried again: after some rounds, and when it would need other links.
    fn period_of_remedies(&self, run: &Simulation) -> u64 {
        rehearsal_period(run) << 32
            | refreshed(&self.of_verdicts, run, half_rounds(run), verdict_count)
    }

    /// Returns what the last command changes for the next book.
    pub(crate) fn forecast(&self, run: &Simulation) -> Option<Forecast> {
        // Without new peers, the ways stay as they are.
        let period = if run.may_gain_peers() {
            rehearsal_period(run)
        } else {
            0
        };
        // A failure detector gives a peer back within a round. In a crowd that happens too often to follow.
        let peer_counts = run
            .members()
            .values()
            .map(|member| member.node.peers().len() as u64);
        let links = if run.detects_failures() && run.is_marked() {
            peer_counts.sum()
        } else {
            0
        };
        refreshed(&self.of_next_book, run, period << 32 | links, Forecast::of)
    }

    pub(crate) fn damage(&self, run: &Simulation) -> Option<Damage> {
        refreshed(&self.of_damage, run, half_rounds(run), damage)
    }

    /// Returns how the last repair has ended, once that is known.
    pub(crate) fn outcome(&self, run: &Simulation) -> Option<Outcome> {
        let state = self.damage(run).map_or(0, |damage| damage as u64 + 1);
        refreshed(
            &self.of_repair,
            run,
            self.period_of_remedies(run) << 2 | state,
            Outcome::of,
        )
    }

    /// Returns the newest node that has not got into the room.
    pub(crate) fn stranded(&self, run: &Simulation) -> Option<Finding> {
        let finding = refreshed(&self.of_newcomers, run, half_rounds(run), stranded)?;
        let is_waiting = run
            .pending_joins()
            .any(|join| finding.cause == Cause::Unjoined(join));
        is_waiting.then_some(finding)
    }

    pub(crate) fn shortcuts(&self, run: &Simulation) -> Vec<Shortcut> {
        let link_count: usize = run
            .members()
            .values()
            .map(|member| member.node.peers().len())
            .sum();
        refreshed(&self.of_shortcuts, run, link_count as u64, shortcuts)
    }

    pub(crate) fn unformed(&self, run: &Simulation) -> Option<Unformed> {
        refreshed(&self.of_cluster, run, half_rounds(run), Unformed::of)
    }

    /// Returns why the news has stopped; `None` while it spreads, if it is outdated, or if everyone has it.
    pub(crate) fn stop(&self, run: &Simulation, audience: &Audience) -> Option<Rc<Stop>> {
        let news = audience.news;
        if !news.is_newest(run) || audience.hearings.iter().all(Option::is_some) {
            return None;
        }
        let occasion = Occasion {
            news,
            commands: run.commands().len(),
            heard: audience.heard,
            is_in_flight: news.is_in_flight(run),
            half_rounds: half_rounds(run),
        };
        let mut latest = self.of_news.borrow_mut();
        let stop = match latest.take() {
            Some((before, stop)) if before == occasion => stop,
            Some((before, stop)) if before.commands == occasion.commands => {
                examine(run, audience, stop)
            }
            _ => examine(run, audience, None),
        };
        latest.insert((occasion, stop)).1.clone()
    }
}

/// Returns the commands of a remedy. A flood's rounds come back as its switch brings them back, with their former length.
pub(crate) fn commands_of(remedy: Remedy, run: &Simulation) -> Vec<Command> {
    match remedy {
        Remedy::StartGossip if run.choice().about().floods => vec![Rule::Rounds.command(run, true)],
        _ => remedy.commands(run),
    }
}

/// Returns the number of periods of [`REHEARSAL_ROUNDS`] since the last command.
fn rehearsal_period(run: &Simulation) -> u64 {
    let since = run
        .commands()
        .last()
        .map_or(SimTime::ZERO, |given| given.moment.at);
    run.now().since(since).as_micros() / (REHEARSAL_ROUNDS * run.round().as_micros()).max(1)
}

fn half_rounds(run: &Simulation) -> u64 {
    run.now().as_micros() * 2 / run.round().as_micros().max(1)
}

/// Returns the obstacle to the first book that a running node lacks.
fn first_lack(run: &Simulation) -> Option<Divide> {
    let (node, origin) = missing(run).next()?;
    let mut finding = diagnose(run, Lack::Rumor(origin)).of(node)?.clone();
    if finding.cause == Cause::OnItsWay {
        // A way is open whenever the diagnosis looks, but not when the book comes by.
        let waited = run.now().since(
            run.coverage()
                .progressed_at()
                .max(run.commands().last()?.moment.at),
        );
        if waited.as_micros() < OVERDUE_ROUNDS * run.round().as_micros() {
            return None;
        }
        finding.cause = Cause::CannotTell(None);
    }
    Some(Divide { origin, finding })
}

/// Returns the finding about the smaller side of an obstacle that divides the room for certain.
fn smaller_side(run: &Simulation) -> Option<Divide> {
    let Obstacle::Unreachable { from, to } = run.obstacle(Goal::Agreement)? else {
        return None;
    };

    let divides = |it: &Finding| {
        it.outlook != Outlook::Open
            && matches!(
                it.cause,
                Cause::CutOff(_) | Cause::NoReply(_) | Cause::Behind(_)
            )
    };
    let side_without = |origin| {
        diagnose(run, Lack::Rumor(origin))
            .findings
            .into_iter()
            .find(divides)
            .map(|finding| Divide { origin, finding })
    };
    [from, to]
        .into_iter()
        .filter_map(side_without)
        .min_by_key(|it| it.finding.nodes.len())
}

fn examine(run: &Simulation, audience: &Audience, before: Option<Rc<Stop>>) -> Option<Rc<Stop>> {
    let mut diagnosis = diagnose(run, Lack::Rumor(audience.news.origin));
    // What a schedule does may be over in a moment.
    let is_final =
        diagnosis.has_stopped() && (run.schedules().all().is_empty() || audience.is_complete());
    let first = diagnosis.findings.first()?;
    let is_on_its_way = match &first.cause {
        // The cut is over, and the protocol tries again.
        Cause::Lost(copies) => {
            first.outlook == Outlook::Open
                && !run.choice().about().is_custom
                && copies.iter().all(|it| it.was_cut)
        }
        cause => *cause == Cause::OnItsWay,
    };
    // Nodes that are down do not stop a book that is on its way to the others.
    let mut of_running = diagnosis
        .findings
        .iter()
        .filter(|it| !matches!(it.cause, Cause::Frozen | Cause::Dead));
    let has_no_other_obstacle = matches!([of_running.next(), of_running.next()], [Some(only), None] if only.cause == Cause::OnItsWay);
    let is_stalled =
        !is_on_its_way && !has_no_other_obstacle && is_quiet(run, audience.last_heard_at());
    if !is_final && !is_stalled {
        return None;
    }
    diagnosis.findings.retain(|it| it.cause != Cause::OnItsWay);
    let untried = (diagnosis.clone(), rehearsal_period(run));
    if let Some(same) = before.filter(|before| before.untried == untried) {
        return Some(same);
    }

    let diagnosis = verified(run, diagnosis, &Awaited::BookOf(audience.news.origin));
    let first = &diagnosis.findings[0];
    let members = run.members();
    let into = |nodes: &[NodeId]| {
        let tellers = members
            .iter()
            .enumerate()
            .filter(|(at, _)| audience.has(*at));
        let links = tellers
            .flat_map(|(_, (id, teller))| teller.node.peers().iter().map(move |peer| (id, *peer)));
        links
            .filter(|(_, to)| nodes.contains(to))
            .take(MARKED_MAX)
            .collect()
    };
    let ends: Vec<(NodeId, NodeId)> = match &first.cause {
        Cause::Lost(copies) => copies
            .iter()
            .filter_map(|copy| Some((copy.from?, copy.to)))
            .take(MARKED_MAX)
            .collect(),
        Cause::TtlRanOut { .. } => into(&first.nodes),
        Cause::Behind(down) => into(down),
        _ => Vec::new(),
    };
    let ends = ends
        .into_iter()
        .filter_map(|(from, to)| members.place(from).zip(members.place(to)))
        .collect();
    Some(Rc::new(Stop {
        ends,
        diagnosis,
        untried,
    }))
}
