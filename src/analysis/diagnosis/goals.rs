//! Why a run does not reach its goal: the diagnosis of the rumor that it waits for, in one sentence with a remedy.

use super::{
    Barrier, Cause, Diagnosis, Finding, Lack, Outlook, Wording, blockage, blocks, diagnose,
    is_long_ago,
};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::message::{Liveness, NodeId};
use crate::protocol::Question;
use crate::simulation::question::Doubt;
use crate::simulation::{EMPTY_ROOM, Goal, Obstacle, Simulation, Status, Tellers};

/// The most causes in a sentence.
const CAUSES_MAX: usize = 3;
/// The most rumors that are examined for the cause of a disagreement.
const RUMORS_MAX: usize = 4;

/// What keeps a run from a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Explanation {
    /// The reason and what to try, without a full stop.
    pub sentence: String,
    /// The command that removes it, if the sentence names one.
    pub remedy: Option<String>,
}

impl Simulation {
    /// Returns why a goal can never be met without a command, if that is certain, and what to try. The text is a
    /// sentence without a full stop.
    pub(crate) fn why_unreachable(&self, goal: Goal) -> Option<String> {
        unreachable(self, goal).map(|explanation| explanation.sentence)
    }
}

/// Returns why a room stands still, with the command that ends that; `None` if it moves.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
pub(crate) fn standstill(run: &Simulation) -> Option<Explanation> {
    let is_still =
        is_long_ago(run, run.coverage().progressed_at()) && run.schedules().all().is_empty();
    if !is_still || !run.tells_favourites() && run.script_question().is_none() {
        return None;
    }
    unreachable(run, Goal::Agreement).or_else(|| likely(run, Goal::Agreement))
}

/// Returns the causes that keep a run from a goal now, certain or not.
pub(crate) fn likely(run: &Simulation, goal: Goal) -> Option<Explanation> {
    if goal == Goal::Agreement && run.script_question().is_some() {
        return of_answers(run, Outlook::Open);
    }
    awaited(run, goal, None)
        .find_map(|(origin, diagnosis)| explain(run, goal, Some(origin), &diagnosis))
}

/// Returns the obstacles that keep nodes from the right answer, if the outlook behind one of them is no better than `best`.
pub(crate) fn of_answers(run: &Simulation, best: Outlook) -> Option<Explanation> {
    let found = blockage(run).filter(|it| {
        it.diagnosis
            .obstacles()
            .any(|finding| finding.outlook >= best)
    })?;
    match run.doubt() {
        Some(doubt) => of_false_alarm(run, &doubt, &found.diagnosis.findings[0]),
        None => explain(run, Goal::Agreement, found.source, &found.diagnosis),
    }
}

/// Explains why nodes suspect a running node. A detour may still clear the suspect, so nothing is called stuck.
fn of_false_alarm(run: &Simulation, doubt: &Doubt, finding: &Finding) -> Option<Explanation> {
    let wording = Wording::of(run);
    let suspect = doubt.about;
    let doubters = doubt.witnesses.iter().filter(|it| it.is != Liveness::Alive);
    let doubters = Vec::from_iter(doubters.map(|it| it.node));

    let mut cause = wording.sentence(finding, &finding.nodes);
    let mut behind_cut = doubters.clone();
    behind_cut.retain(|node| run.barrier(*node, suspect) == Some(Barrier::Cut));
    let is_cut_off = finding.cause == Cause::CutOff(Barrier::Cut) && finding.nodes == [suspect];
    if is_cut_off && (1..doubters.len()).contains(&behind_cut.len()) {
        cause += &format!(" from {}", wording.names(&behind_cut));
    }

    let remedy = finding.remedy(run)?;
    Some(Explanation {
        sentence: format!(
            "the news that {} is alive has not reached {}: {cause}; {}",
            wording.name(suspect),
            wording.names(&doubters),
            remedy.advice(run)
        ),
        remedy: Some(remedy.line(run)),
    })
}

/// Returns whether a wait for agreement has served its purpose, whatever favourites are missing: all replicas have the right value.
pub(crate) fn have_replicas_converged(run: &Simulation, goal: Goal) -> bool {
    goal == Goal::Agreement
        && run.news_question() == Question::Value
        && run.poll(Question::Value).is_all_right()
}

/// Returns the reason why a goal can never be met, including a TTL that is too low and tellers that have stopped. These are told once the
/// news has gone as far as it will in the wait, which began `since` then.
pub(crate) fn certain(run: &Simulation, goal: Goal, since: SimTime) -> Option<Explanation> {
    if let Some(explanation) = unreachable(run, goal) {
        return Some(explanation);
    }

    // A flood goes as far as it can in every round. Other news may pause, so half of the wait has to pass without any.
    let progressed = run.coverage().progressed_at();
    let is_still = is_long_ago(run, progressed)
        && run.now().since(progressed) >= progressed.max(since).since(since);
    if !is_still && !run.choice().about().floods {
        return None;
    }

    let rumors = if is_still { RUMORS_MAX } else { 1 };
    awaited(run, goal, None)
        .take(rumors)
        .find_map(|(origin, diagnosis)| {
            let is_certain = diagnosis.obstacles().any(|it| it.outlook == Outlook::Never);
            let is_over = diagnosis.has_stopped() || is_long_ago(run, since);
            (is_certain && is_over).then(|| explain(run, goal, Some(origin), &diagnosis))?
        })
}

fn unreachable(run: &Simulation, goal: Goal) -> Option<Explanation> {
    let (why, remedy) = match run.obstacle(goal)? {
        Obstacle::EmptyRoom => (EMPTY_ROOM.to_owned(), None),
        Obstacle::AllDead => (
            "no node is up, so nothing will change; restart all brings them back".to_owned(),
            Some("restart all"),
        ),
        Obstacle::AllFrozen => (
            "every running node is frozen, so nothing will change; thaw lets them go on".to_owned(),
            Some("thaw"),
        ),
        Obstacle::ScriptMistake => (
            format!(
                "the script has an error: {}",
                run.answer_mistake()?.mistake.text_with_script_place()
            ),
            None,
        ),
        Obstacle::NoLoss => ("no link loses messages; try loss 10%".to_owned(), None),
        Obstacle::UnknownBook => (
            "no running node knows that book; make it someone's favourite first".to_owned(),
            None,
        ),
        Obstacle::Unreachable { from, to } if matches!(goal, Goal::Title { .. }) => {
            return blocked(run, goal, from, to);
        }
        Obstacle::Unreachable { from, .. } => {
            let (origin, diagnosis) = awaited(run, goal, Some(from)).next()?;
            return explain(run, goal, Some(origin), &diagnosis);
        }
        Obstacle::Silent if let Some((origin, diagnosis)) = awaited(run, goal, None).next() => {
            return diagnosis
                .has_stopped()
                .then(|| explain(run, goal, Some(origin), &diagnosis))?;
        }
        Obstacle::Silent if !run.choice().about().tells_favourites => (
            "this wait is for books, and the protocol spreads none; write run 60s to see the nodes' answers".to_owned(),
            None,
        ),
        Obstacle::Silent => (
            "nobody passes on any news; give someone a new favourite, or choose another protocol"
                .to_owned(),
            None,
        ),
        Obstacle::NoEvents if let Some(explanation) = likely(run, goal) => {
            return Some(explanation);
        }
        Obstacle::NoEvents => (
            "no event is left, so nothing will change; give a command, like set gossip 1s"
                .to_owned(),
            None,
        ),
    };
    Some(Explanation {
        sentence: why,
        remedy: remedy.map(str::to_owned),
    })
}

/// Returns the origins of the rumors that a goal waits for, each with its diagnosis for the nodes that have to hear it. For agreement they
/// are the `suspect`, or else the rumors that the fewest have heard.
fn awaited(
    run: &Simulation,
    goal: Goal,
    suspect: Option<NodeId>,
) -> impl Iterator<Item = (NodeId, Diagnosis)> {
    let origins = match goal {
        Goal::Favourite { origin, .. } => vec![origin],
        Goal::Agreement if run.tells_favourites() => {
            suspect.map_or_else(|| least_known(run), |origin| vec![origin])
        }
        _ => Vec::new(),
    };

    origins.into_iter().map(move |origin| {
        if let Goal::Favourite { node, .. } = goal {
            return (origin, diagnose(run, Lack::RumorAt { node, origin }));
        }
        let mut diagnosis = diagnose(run, Lack::Rumor(origin));
        diagnosis
            .findings
            .retain(|finding| finding.cause != Cause::Dead);
        (origin, diagnosis)
    })
}

fn least_known(run: &Simulation) -> Vec<NodeId> {
    let coverage = run.coverage();
    let mut origins = run.ids_where(|member| member.status != Status::Dead);
    origins.retain(|id| coverage.holders(*id) < coverage.up());
    sort::sort_by_key(&mut origins, |id| coverage.holders(*id));
    origins.truncate(RUMORS_MAX);
    origins
}

/// Explains why no news at all gets from one node to another.
fn blocked(run: &Simulation, goal: Goal, from: NodeId, to: NodeId) -> Option<Explanation> {
    let members = run.members();
    let teller = members.place(from)?;
    let at = members.place(to)?;
    let cause = match members.get(to)?.status {
        Status::Frozen => Cause::Frozen,
        Status::Dead => Cause::Dead,
        Status::Up => {
            blocks::causes(run, &Tellers::these(run, vec![teller]), &[at]).swap_remove(at)?
        }
    };
    let findings = vec![Finding {
        cause,
        nodes: vec![to],
        outlook: Outlook::Never,
    }];
    explain(run, goal, Some(from), &Diagnosis { findings })
}

fn explain(
    run: &Simulation,
    goal: Goal,
    origin: Option<NodeId>,
    diagnosis: &Diagnosis,
) -> Option<Explanation> {
    let wording = Wording::of(run);
    diagnosis.obstacles().next()?;
    if have_replicas_converged(run, goal) {
        let why = "every node is right already: the missing favourites do not change the value";
        return Some(Explanation {
            sentence: why.to_owned(),
            remedy: None,
        });
    }

    // A script may speak again, so it is not called stuck.
    if let [
        only @ Finding {
            cause: Cause::Silent { .. },
            ..
        },
    ] = &diagnosis.findings[..]
    {
        let sentence = format!(
            "{}; Find a bug, or watercooler find-bug, looks for the reason",
            wording.sentence(only, &only.nodes)
        );
        return Some(Explanation {
            sentence,
            remedy: None,
        });
    }

    let causes = diagnosis.obstacles().take(CAUSES_MAX);
    let causes: Vec<String> = causes.map(|it| wording.sentence(it, &it.nodes)).collect();
    let remedies = Vec::from_iter(
        diagnosis
            .obstacles()
            .take(CAUSES_MAX)
            .filter_map(|it| it.remedy(run)),
    );
    let mut advice: Vec<String> = Vec::new();
    for clause in remedies.iter().map(|it| it.advice(run)) {
        if !advice.contains(&clause) {
            advice.push(clause);
        }
    }
    let advice = if advice.is_empty() {
        String::new()
    } else {
        format!("; {}", advice.join(", and "))
    };
    let subject = origin.map_or("the room".to_owned(), |origin| {
        format!("news from {}", wording.name(origin))
    });
    Some(Explanation {
        sentence: format!("{subject} is stuck: {}{advice}", causes.join("; ")),
        remedy: remedies.first().map(|remedy| remedy.line(run)),
    })
}
