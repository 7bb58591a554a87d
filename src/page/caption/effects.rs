//! What the visitor's last action does to the protocol that runs.

use super::facts::Facts;
use super::faults;
use super::parts::{Headline, Kind, Line};
use crate::command::Command;
use crate::message::{Liveness, NodeId};
use crate::network::{LinkSetting, Loss};
use crate::page::subject::forecast::Impact;
use crate::protocol::guide::{Effects, Purpose, running};
use crate::protocol::{Layer, Question};
use crate::simulation::{Simulation, Status};

/// Says what the last action does to the protocol, and reminds of the faults that last.
pub(super) fn of_last_action(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let effect = sentence(facts).filter(|_| headline.kind == Kind::Room)?;
    Some(Line::if_fitting(effect)?.also(faults::lasting_faults(facts)))
}

/// Returns the effect of the last action for a line that names an obstacle. What a repair usually does would there be a false promise.
pub(super) fn of_last_fault(facts: &Facts<'_>) -> Option<String> {
    let command = &facts.actions.last()?.command;
    sentence(facts).filter(|_| Impact::of(facts.run, command) != Some(Impact::Repair))
}

/// Returns what the protocol does to a restarted node, if one is thought dead because its new heartbeats are behind its old ones.
pub(super) fn of_restart(facts: &Facts<'_>) -> Option<&'static str> {
    let effects = running(facts.run.choice(), Layer::Membership)?
        .guide
        .effects
        .as_ref()?;
    effects.restart.filter(|_| is_behind_old_count(facts.run))
}

fn is_behind_old_count(run: &Simulation) -> bool {
    let running = |id| {
        run.members()
            .get(id)
            .filter(|member| member.status == Status::Up)
    };
    let judges = run
        .members()
        .values()
        .filter(|member| member.status == Status::Up);
    let beliefs = judges
        .filter_map(|judge| Some(judge.node.membership().members()?.iter()))
        .flatten();
    beliefs
        .filter(|belief| belief.said.is == Liveness::Dead)
        .any(|belief| {
            let beat =
                running(belief.said.about).and_then(|member| member.node.membership().heartbeat());
            beat.is_some_and(|beat| beat < belief.said.number)
        })
}

/// Returns the sentence about the last action; `None` if the action says it all, or a protocol's scenario tells its effect.
fn sentence(facts: &Facts<'_>) -> Option<String> {
    let command = &facts
        .actions
        .last_of_visitor()
        .filter(|_| facts.showcase_progress.is_none())?
        .command;
    // These sentences say what the running nodes do.
    let has_running_node = facts
        .run
        .members()
        .values()
        .any(|it| it.status == Status::Up);
    let of_protocol = effects(facts)
        .filter(|_| has_running_node)
        .and_then(|effects| effect_of(command, effects));
    of_protocol
        .map(str::to_owned)
        .or_else(|| on_messages(facts, command))
}

/// Returns the effects on the protocol that the room's question is about. In a room about books, that is the membership protocol.
fn effects(facts: &Facts<'_>) -> Option<&'static Effects> {
    let layer = match facts.question.as_ref().map(|view| view.question) {
        None | Some(Question::Alive) => Layer::Membership,
        Some(_) => Layer::Dissemination,
    };
    running(facts.run.choice(), layer)?.guide.effects.as_ref()
}

/// Returns the protocol's own sentence for a kind of fault.
fn effect_of(command: &Command, effects: &Effects) -> Option<&'static str> {
    match command {
        Command::Kill(_) | Command::Remove(_) => Some(effects.crash),
        Command::Freeze(_) => Some(effects.pause),
        Command::Partition(_) => Some(effects.split),
        Command::Heal(None) => Some(effects.heal),
        Command::Restart { .. } => effects.restart,
        Command::Links(LinkSetting::Loss(Some(loss)), _) if *loss != Loss::NONE => {
            Some(effects.loss)
        }
        _ => None,
    }
}

/// Returns what a command does to messages, whatever they carry.
fn on_messages(facts: &Facts<'_>, command: &Command) -> Option<String> {
    let run = facts.run;
    let purpose = running(run.choice(), Layer::Dissemination).map(|entry| entry.guide.purpose);
    let has_rounds = run.settings().gossip().is_some();
    let floods_in_rounds = run.choice().about().floods && has_rounds;

    let sentence = match (command, Impact::of(run, command)) {
        (Command::Kill(_), Some(Impact::Without(dead))) if is_unnoticed(run, &dead) => &format!(
            "Messages to {} are lost, and no sender notices.",
            facts.names(&dead)
        ),
        (Command::Freeze(_), Some(Impact::Without(frozen))) => {
            &format!("Messages to {} wait until the thaw.", facts.names(&frozen))
        }
        (Command::Partition(_), _) => "No message gets from one side to another.",
        (Command::Heal(None), _) if floods_in_rounds => {
            "Each node tells its own book again in its next round."
        }
        (Command::Heal(None), _) if has_rounds && purpose == Some(Purpose::Repair) => {
            "The next comparisons make up for what was missed."
        }
        (Command::Links(LinkSetting::Loss(_), _), Some(Impact::Conditions(_)))
            if floods_in_rounds =>
        {
            "A lost book has to come by another way, or in another round."
        }
        (Command::Book { .. } | Command::Delete(_), _)
            if run.news_question() == Question::Average =>
        {
            "A favourite changes nothing here: this protocol only computes an average."
        }
        (Command::Set(_), Some(_)) => &format!("That {}.", command.meaning()),
        _ => return None,
    };
    Some(sentence.to_owned())
}

/// Returns whether running nodes still have a dead one as a peer, and their protocols have no means to find out.
fn is_unnoticed(run: &Simulation, dead: &[NodeId]) -> bool {
    let protocol = run.choice().about();
    let mut running = run
        .members()
        .iter()
        .filter(|(_, member)| member.status == Status::Up);
    let is_unaware = running.any(|(id, member)| {
        member.node.membership().is_idle(run.choice())
            && dead.iter().any(|node| run.can_tell(id, *node))
    });
    is_unaware && !protocol.is_custom && !protocol.is_connected
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn a_restart_is_blamed_only_until_the_new_count_has_passed_the_old() {
        let room = "set gossip 1s; set topology complete; protocol mail over heartbeat fail 9 cleanup 1000; new 4; run 40s; kill 8004";
        for (later, is_blamed) in [
            ("run 20s", false),
            ("run 20s; restart 8004; run 5s", true),
            ("run 20s; restart 8004; isolate 8004; run 60s", false),
        ] {
            let run = played(&format!("{room}; {later}").replace("; ", "\n"));
            assert_eq!(
                run.doubt_about(NodeId(8004)).count(Liveness::Dead),
                3,
                "{later}"
            );
            assert_eq!(is_behind_old_count(&run), is_blamed, "{later}");
        }
    }
}
