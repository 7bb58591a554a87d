//! The answers to "Why does this node think the other is alive, suspect or dead?" and "Who doubts it?": the chain back
//! to the node that first noticed.

use super::Answer;
use crate::base::english::{capital, counted};
use crate::base::time::{Span, seconds};
use crate::message::{Liveness, NodeId};
use crate::protocol::{Belief, Reason};
use crate::simulation::{Simulation, Status};

/// The most nodes named in the chain.
const TELLERS_MAX: usize = 6;

/// Returns the reason for a node's opinion of another, and whether it is correct.
///
/// Returns `None` if one of them is not in the room.
pub(crate) fn why_alive(run: &Simulation, node: NodeId, about: NodeId) -> Option<Answer> {
    let name = |id: NodeId| run.directory().label(id).to_string();
    let asked = run.members().get(node)?;
    run.members().get(about)?;
    let who = name(node);
    let other = name(about);
    let answer = |question: String, sentence: String| {
        Some(Answer {
            node,
            origin: about,
            question,
            sentence,
            chain: Vec::new(),
            chances: Vec::new(),
        })
    };
    if node == about {
        let sentence = "A node always knows its own state.".to_owned();
        return answer(format!("What does {who} think of itself?"), sentence);
    }
    let Some(known) = belief(run, node, about) else {
        let sentence = match asked.node.membership().members() {
            None => "Its protocol does not watch other nodes.".to_owned(),
            Some(_) => format!("It has never heard of {other}, or has forgotten it."),
        };
        return answer(format!("What does {who} think of {other}?"), sentence);
    };
    let question = match known.said.is {
        Liveness::Alive => format!("Why does {who} think {other} is alive?"),
        Liveness::Suspect => format!("Why does {who} suspect that {other} is dead?"),
        Liveness::Dead => format!("Why does {who} think {other} is dead?"),
    };
    let since = seconds(known.since);
    let sentence = format!("Since {since}: {}", reason(run, node, known));
    answer(question, sentence)
}

/// Returns the nodes that think a node dead, or else those that suspect it, and why; `None` if there are none.
pub(crate) fn why_doubted(run: &Simulation, about: NodeId) -> Option<String> {
    let up = run.members().iter();
    let up = up.filter(|(id, member)| member.status == Status::Up && *id != about);
    let beliefs = up.filter_map(|(id, _)| Some((id, belief(run, id, about)?)));
    let beliefs: Vec<(NodeId, &Belief)> = beliefs.collect();
    let doubts = [
        ("thought dead", Liveness::Dead),
        ("suspected", Liveness::Suspect),
    ];
    doubts.into_iter().find_map(|(how, is)| {
        let doubters = || beliefs.iter().filter(|(_, belief)| belief.said.is == is);
        // A node that noticed by itself gives the shortest reason.
        let order =
            |(id, held): &&(NodeId, &Belief)| (held.because != Reason::Silence, held.since, *id);
        let (first, known) = doubters().min_by_key(order)?;
        let others = match doubters().count() as u64 - 1 {
            0 => String::new(),
            others => format!(" and {}", counted(others, "other")),
        };
        let name = run.directory().label(*first);
        let reason = reason(run, *first, known);
        Some(format!(
            "{} by {name}{others}, because {reason}",
            capital(how)
        ))
    })
}

fn belief(run: &Simulation, of: NodeId, about: NodeId) -> Option<&Belief> {
    let member = run.members().get(of)?;
    member.node.membership().members()?.get(about)
}

/// Returns the chain of nodes that led to an opinion, and whether it is correct.
fn reason(run: &Simulation, node: NodeId, known: &Belief) -> String {
    let name = |id: NodeId| run.directory().label(id).to_string();
    let about = known.said.about;
    let other = name(about);
    let mut told = Vec::new();
    let mut at = node;
    let mut last = known;
    while let Reason::Told(by) = last.because {
        told.push(format!("{} heard it from {}", name(at), name(by)));
        let same = belief(run, by, about)
            .filter(|held| held.said.number == last.said.number && held.said.is == last.said.is);
        let Some(tellers_belief) = same.filter(|_| told.len() < TELLERS_MAX) else {
            // Since then that node has changed its opinion, or has heard it again from a node that it told.
            at = by;
            break;
        };
        at = by;
        last = tellers_belief;
    }
    let source = name(at);
    told.push(match last.because {
        Reason::Given => format!("{source} was told so at the start"),
        Reason::Word => format!("{source} has heard from {other} itself"),
        Reason::Silence => format!("{source} got no answer from {other}"),
        Reason::Told(_) | Reason::Answer => format!("{source}'s reason is no longer known"),
    });
    let slowness = |id: NodeId| {
        let member = run.members().get(id)?;
        Some(member.health.faults().slow).filter(|slow| *slow > Span::ZERO)
    };
    let status = run.members().get(about).map(|member| member.status);
    let is_so = (known.said.is == Liveness::Alive) == (status == Some(Status::Up));
    let mut sentence = told.join("; ");
    sentence += &match status {
        _ if is_so => ". That is correct.".to_owned(),
        Some(Status::Up) => match slowness(about) {
            Some(slow) => format!(". But {other} is only slow: it needs {slow} for each message."),
            None => format!(". But {other} is up and well."),
        },
        Some(Status::Frozen) => format!(". But {other} is frozen."),
        Some(Status::Dead) | None => format!(". But {other} is dead."),
    };
    // A slow node reads answers too late.
    if let Some(slow) = slowness(at).filter(|_| !is_so) {
        sentence += &format!(
            " In fact {source} is slow: it needs {slow} for each message, so it reads answers too late."
        );
    }
    sentence
}

#[cfg(test)]
mod tests;
