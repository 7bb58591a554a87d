//! The explanations of wrong answers to a script's question.

use super::{CHAIN_MESSAGES_MAX, Explainer, Slot};
use crate::analysis::diagnosis::Lack;
use crate::analysis::question::script::describe_with;
use crate::base::english::whole;
use crate::base::time::Span;
use crate::message::{Liveness, NodeId};
use crate::protocol::Question;
use crate::search::report::{BugKind, rough_duration};
use crate::search::witness::{Wanted, Witness};
use crate::simulation::journal::{Entry, EventKind};
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};

impl Explainer<'_> {
    /// Returns the wrong answer at the end of the run.
    fn wrong_answer(&self) -> Option<WrongAnswer> {
        match self.replay.room.judge()? {
            Judgement::Wrong(wrong) | Judgement::Bug(wrong) => Some(wrong),
            Judgement::AllRight | Judgement::Mistake(_) => None,
        }
    }

    /// Returns the heading of a bug, if that of its kind would claim a truth that there is not, or that a lost leader was never found.
    pub(super) fn own_title(&self, kind: BugKind) -> Option<&'static str> {
        let question = self.replay.room.news_question();
        if question == Question::Leader && matches!(kind, BugKind::WrongAnswers | BugKind::Late) {
            return Some("The nodes have no lasting leader");
        }

        let is_unchanged = self
            .wrong_answer()
            .is_some_and(|it| it.flaw == Flaw::Unchanged);
        let title = if is_unchanged {
            "The answers never change"
        } else {
            "The nodes never agree"
        };
        (kind == BugKind::WrongAnswers && !question.has_truth()).then_some(title)
    }

    /// Returns `Ada lacks the value 3`.
    fn wrong_answer_clause(&self, wrong: &WrongAnswer) -> String {
        describe_with(&self.replay.room, wrong, &|node| self.node_name(node))
    }

    /// Narrates an answer that no delay explains, and returns the last sentence.
    pub(super) fn explain_impossible_answer(&mut self, polled_answer: &WrongAnswer) -> String {
        let wrong = self.wrong_answer().unwrap_or_else(|| polled_answer.clone());
        self.narrate_earlier_arrivals(wrong.node);
        self.narrate_wrong_value(wrong.node, "");
        whole(&self.wrong_answer_clause(&wrong))
    }

    /// Narrates the last few messages that have changed a node's answer before the decisive step.
    fn narrate_earlier_arrivals(&mut self, node: NodeId) {
        let changes = self
            .replay
            .answer_changes(node)
            .filter(|change| change.step_index < self.decisive_step);
        let arrived_numbers: Vec<u64> = changes
            .filter_map(|change| self.replay.steps[change.step_index].arrived_message_number)
            .collect();
        for number in arrived_numbers.into_iter().rev().take(CHAIN_MESSAGES_MAX) {
            self.narrate_message(number, 0);
        }
    }

    /// Narrates a mistake in `fn answer()`, and returns the last sentence.
    pub(super) fn explain_answer_mistake(&mut self) -> String {
        let finding = match self.replay.room.judge() {
            Some(Judgement::Mistake(finding)) => Some(finding),
            _ => self.replay.room.answer_mistake().cloned(),
        };
        let Some(finding) = finding else {
            return "answer() fails.".to_owned();
        };
        let lead_up_clause = self.narrate_last_event(Some(finding.node));
        let citation = self.blame_line(Some(finding.mistake.place.line), " at");
        whole(&format!(
            "{lead_up_clause}, answer() fails{citation}: {}",
            finding.mistake.sentence
        ))
    }

    /// Narrates how an answer has become wrong, and returns the last sentence.
    pub(super) fn explain_late_answer(&mut self, waited: Span) -> String {
        let Some(wrong) = self.wrong_answer() else {
            let state = if self.replay.room.news_question().has_truth() {
                "are wrong"
            } else {
                "differ"
            };
            return format!("Some answers {state} {waited} after the last fault or request.");
        };
        let (clause, cause) = self.narrate_witness(wrong);
        format!("{clause}, {waited} after the last fault or request.{cause}")
    }

    /// Says why the answers never become right, and returns the last sentence.
    pub(super) fn explain_wrong_answers(&mut self, waited: Span) -> String {
        let state = match self.replay.room.news_question() {
            Question::Leader => "No leader lasts,",
            question if question.has_truth() => "Not all answers are right",
            _ => "That is still so",
        };
        let still_wrong_sentence = format!(
            "{state} even after {} without a fault.",
            rough_duration(waited)
        );
        let Some(wrong) = self.wrong_answer() else {
            if self.replay.room.news_question() == Question::Leader {
                return format!(
                    "The leader keeps changing, even after {} without a fault.",
                    rough_duration(waited)
                );
            }
            return still_wrong_sentence;
        };
        self.decisive_step = self.replay.last_fault_step();
        let is_flapping = self.try_narrate_flapping(&wrong);
        let (clause, cause) = self.narrate_witness(wrong);
        if is_flapping {
            return format!(
                "The answers do not stay right, even after {} without a fault.",
                rough_duration(waited)
            );
        }
        format!("{clause}. {still_wrong_sentence}{cause}")
    }

    /// Goes backwards from a node with a wrong answer. Returns the clause about that answer, and the cause that the log shows.
    fn narrate_witness(&mut self, wrong: WrongAnswer) -> (String, String) {
        if matches!(wrong.flaw, Flaw::Inexact { .. }) {
            return self.narrate_inexact_average(&wrong);
        }

        let replay = self.replay;
        let room = &self.replay.room;
        let fields = self.judged_fields();
        let witness = Witness::of_answers(replay, &wrong, &|it| fields.contains(&it));
        let wrong = room
            .script_question()
            .and_then(|question| {
                let poll = room.poll(question);
                room.wrong_answer(&poll, poll.reply(witness.lacking_node)?)
            })
            .unwrap_or(wrong);

        self.narrate_loss(&witness);
        let nodes = [witness.holder, witness.lacking_node].map(Some);
        let mut steps = self
            .calm_steps_first(witness.held_since)
            .filter(|index| nodes.contains(&replay.steps[*index].node));
        let trail = self.trail_of_missing_value(&witness, &mut steps);
        self.narrate_missing_value(&witness, &trail);

        let lack = Lack::Answer(&wrong, self.time_of(witness.held_since));
        let mut cause = self.cause_sentence(lack, wrong.node);
        if cause.is_empty() {
            cause = self.unused_link_sentence(&witness).unwrap_or_default();
        }
        (self.wrong_answer_clause(&wrong), cause)
    }

    /// Says, after a space, that the holder of a value has sent nothing at all to the peer that lacks it.
    fn unused_link_sentence(&self, witness: &Witness<'_>) -> Option<String> {
        let room = &self.replay.room;
        let from = witness.holder;
        let to = witness.lacking_node;
        let is_unused = room.can_tell(from, to)
            && !room.network().has_written(from, to)
            && witness.carriers().next().is_none();

        let from = self.node_name(from);
        let to = self.node_name(to);
        is_unused.then(|| format!(" {from} never sends to {to}, who is one of {from}'s peers."))
    }

    /// The same for an average, of which no node holds the missing part. It begins at the first message that is lost, if there is one.
    fn narrate_inexact_average(&mut self, wrong: &WrongAnswer) -> (String, String) {
        let replay = self.replay;
        if let Some(lost) = replay.messages.values().find(|it| it.is_undelivered()) {
            self.narrate_message(lost.flight.number, 0);
            self.decisive_step = lost.sending_step;
            self.narrate_giving_away(lost);
        } else {
            let is_copy = |number| {
                replay
                    .original_message(number)
                    .is_some_and(|it| it.flight.number != number)
            };
            let duplicate = replay
                .steps
                .iter()
                .position(|step| step.arrived_message_number.is_some_and(is_copy));
            self.decisive_step = duplicate.unwrap_or(self.last_step_of(wrong.node));
            self.narrate_wrong_value(
                replay.steps[self.decisive_step].node.unwrap_or(wrong.node),
                "",
            );
        }

        let lack = Lack::Answer(wrong, self.time_of(replay.last_fault_step()));
        (
            self.wrong_answer_clause(wrong),
            self.cause_sentence(lack, wrong.node),
        )
    }

    /// Says that a node keeps dropping a living member and taking it back, if it does so after the last fault.
    fn try_narrate_flapping(&mut self, wrong: &WrongAnswer) -> bool {
        let replay = self.replay;
        let Some(Wanted::Member(member)) = Wanted::from_flaw(&wrong.flaw) else {
            return false;
        };
        // The log has what the polls have seen, also between the node's steps.
        let takes_for_dead = |entry: &Entry| {
            entry.node == wrong.node
                && matches!(entry.what, EventKind::Believes { about, is: Liveness::Dead, .. } if about == member)
        };
        let taken_for_dead_steps: Vec<usize> = (replay.last_intervention_step()
            ..replay.steps.len())
            .filter(|index| {
                replay.steps[*index]
                    .entries
                    .iter()
                    .any(|(_, entry)| takes_for_dead(entry))
            })
            .collect();
        let [first_step, _, ..] = taken_for_dead_steps[..] else {
            return false;
        };
        let name = self.node_name(wrong.node);
        let member_name = self.node_name(member);
        let sentence = format!(
            "{name} takes {member_name} for dead again and again, and for alive in between."
        );
        self.sentences
            .insert(Slot::Effect.in_step(first_step), sentence);
        self.decisive_step = first_step;
        true
    }

    /// Narrates the step in which a node's answer has turned wrong about a member. A command has its own sentence.
    fn narrate_loss(&mut self, witness: &Witness<'_>) {
        let Some(step_index) = witness
            .losing_step()
            .filter(|it| self.replay.steps[*it].command.is_none())
        else {
            return;
        };
        let (member, belief) = match witness.wanted {
            Wanted::Member(node) => (node, "dead"),
            Wanted::Death(node) => (node, "alive again"),
            _ => return,
        };
        let sentence = format!(
            "{} takes {} for {belief}.",
            self.node_name(witness.lacking_node),
            self.node_name(member)
        );
        self.sentences
            .entry(Slot::Effect.in_step(step_index))
            .or_insert(sentence);
        self.decisive_step = step_index;
    }
}
