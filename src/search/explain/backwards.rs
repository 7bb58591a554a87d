//! The way back from a wrong or missing value to the lines of a script, as in the Whyline, \[Ko2008\].
//!
//! It begins at the write of a wrong value, or at the branches that kept a missing one from being stored or sent. Forks show which of
//! these are causes. From there it follows what each line has read.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::Explainer;
use super::facts::{Fact, FactKind, Facts, is_about};
use crate::base::sort;
use crate::message::NodeId;
use crate::protocol::script::{BUILT_IN_FIELDS, Token, Write};
use crate::runs::room::Room;
use crate::search::replay::SentMessage;
use crate::search::source::{calls, computes, fields_of_this};
use crate::search::what_if::Variation;
use crate::search::witness::{Wanted, Witness, has_mark};
use crate::simulation::question::Judgement;

/// The most lines that an explanation names.
const NAMED_LINES_MAX: usize = 4;
/// The most of them that forks confirm.
const CAUSES_MAX: usize = 2;
/// The most steps that are searched for branches.
const SEARCHED_STEPS_MAX: usize = 400;
/// The most facts that are changed in forks.
const FORKED_FACTS_MAX: usize = 80;
/// How often a fact is tried in calls that are alike. Once is too little if the call picks a peer at random.
const TRIES_PER_FACT: u32 = 2;

/// The facts at which the way back begins, the nearest to the witness first.
#[derive(Default)]
pub(super) struct Trail {
    /// Those without which a fork has brought the value.
    pub(super) causes: Vec<Fact>,
    /// The conditions among them that help only if they are reversed at all nodes, and for good.
    pub(super) always_reversed: Vec<Fact>,
    pub(super) others: Vec<Fact>,
}

impl Explainer<'_> {
    /// Returns the steps from one on. Those after the faults come first: they show what keeps the run as it is.
    pub(super) fn calm_steps_first(&self, first: usize) -> impl Iterator<Item = usize> + use<> {
        let calm = self.replay.last_intervention_step().max(first);
        let end = self.replay.steps.len().min(calm + SEARCHED_STEPS_MAX);
        (calm..end).chain((first..calm).rev())
    }

    /// Returns the facts that have kept a value from a node, given the steps of that node and of those that hold the value.
    pub(super) fn trail_of_missing_value(
        &self,
        witness: &Witness<'_>,
        steps: &mut dyn Iterator<Item = usize>,
    ) -> Trail {
        let Some(facts) = self.facts else {
            return Trail::default();
        };
        let steps = Vec::from_iter(steps.take(SEARCHED_STEPS_MAX));
        let near = self.facts_at_witness(facts, witness);
        let far = self.facts_on_the_way(facts, witness, &steps);
        let Trail {
            causes,
            always_reversed,
            ..
        } = self.confirmed(facts, witness, &near, &far);

        let is_answer_first = near.is_empty() && matches!(witness.wanted, Wanted::Death(_));
        let mut others = near;
        others.retain(|it| causes.is_empty() || it.write().is_some());
        if causes.is_empty() && witness.vanishing_step.is_none() {
            let drops_copy = |it: &Write| {
                has_mark("", &it.before, &witness.mark) && !has_mark("", &it.after, &witness.mark)
            };
            let drops = steps
                .iter()
                .flat_map(|it| facts.writes(*it))
                .filter(|it| it.write().is_some_and(drops_copy));
            others.extend(drops.max_by_key(|it| it.step_index).cloned());

            // A branch that sometimes lets a message out does not explain a silence, unless it has stopped the value.
            let results = sort::set_of(
                steps
                    .iter()
                    .flat_map(|it| facts.trace(*it).conditions())
                    .map(|(_, it)| it),
            );
            others.extend(far.into_iter().filter(|fact| {
                let is_lasting = match fact.kind {
                    FactKind::Condition(condition) => !results.contains(&condition.opposite()),
                    _ => matches!(fact.kind, FactKind::EmptyLoop(_)),
                };
                let message = self.replay.arrived_in(&self.replay.steps[fact.step_index]);
                (is_lasting || message.is_some_and(|it| witness.is_carried_by(it)))
                    && calls(&facts.skipped_by(fact), "send")
            }));

            let mut sent = steps
                .iter()
                .flat_map(|it| self.replay.sent_in(&self.replay.steps[*it]));
            let without_value = sent.find(|it| {
                it.link() == (witness.holder, witness.lacking_node) && !witness.is_carried_by(it)
            });
            others.extend(without_value.and_then(|it| facts.sending(it)));
        }
        if witness.losing_step().is_some()
            || matches!(witness.wanted, Wanted::Member(_) | Wanted::Death(_))
        {
            let step_index = witness.losing_step().or(causes
                .first()
                .map(|it| it.step_index)
                .filter(|it| self.replay.steps[*it].node == Some(witness.lacking_node)));
            let step_index = step_index.unwrap_or(self.last_step_of(witness.lacking_node));
            let place = others.len().min(usize::from(!is_answer_first));
            others.splice(place..place, facts.answer_after(step_index));
        }
        Trail {
            causes,
            always_reversed,
            others,
        }
    }

    pub(super) fn last_step_of(&self, node: NodeId) -> usize {
        let last = self
            .replay
            .steps
            .iter()
            .rposition(|it| it.node == Some(node));
        last.unwrap_or(self.decisive_step)
    }

    /// Returns what a node has written or not stored when it lost a value, and when the value came to it.
    fn facts_at_witness(&self, facts: &Facts<'_>, witness: &Witness<'_>) -> Vec<Fact> {
        let fields = self.judged_fields();
        let mark = witness.state_mark();
        let arrivals = Vec::from_iter(witness.carriers().filter_map(SentMessage::arrival_step));
        let calm = self.replay.last_intervention_step();
        let arrivals = match witness.wanted {
            // The first news of a dead node may be from its lifetime.
            Wanted::Death(_) => [arrivals.get(arrivals.len() / 4), None],
            _ if witness.vanishing_step.is_some() => [None, None],
            _ => [
                arrivals.first(),
                arrivals.iter().skip(1).find(|it| **it > calm),
            ],
        };

        let mut found = Vec::new();
        for step_index in witness
            .losing_step()
            .into_iter()
            .chain(arrivals.into_iter().flatten().copied())
        {
            let mut writes = facts.writes_to(step_index, &fields, &mark);
            if writes.is_empty() && witness.vanishing_step.is_some() {
                writes = facts.writes_to(step_index, &fields, "");
            }
            if let Some(write) = writes.first() {
                found.push(write.clone());
                found.extend(facts.guards(write).into_iter().take(1));
                continue;
            }

            found.extend(facts.obstacles(step_index, &fields));
            found.extend(facts.idle_write(step_index, &fields));
        }
        // A timeout does what it should if the signs of life were ignored.
        if matches!(witness.wanted, Wanted::Member(_)) {
            sort::sort_by_key(&mut found, |it| {
                it.write().is_some_and(|write| !write.after.is_null())
            });
        }
        found
    }

    /// Returns the branches in some steps, and what messages have changed there, such as a cursor.
    /// They are in order of the way back: the reactions of the witness, the steps of the holders, and the rounds of the witness.
    fn facts_on_the_way(
        &self,
        facts: &Facts<'_>,
        witness: &Witness<'_>,
        steps: &[usize],
    ) -> Vec<Fact> {
        let replay = self.replay;
        let fields = self.judged_fields();
        // Without an earlier write a node may just fail to notice an outage, which is no cure.
        let last_arrival = witness
            .carriers()
            .filter_map(SentMessage::arrival_step)
            .max();
        let writes_after = last_arrival
            .max(replay.last_outage_step())
            .max(Some(witness.held_since));
        let is_bookkeeping =
            |field: &str| !fields.contains(&field) && !BUILT_IN_FIELDS.contains(&field);

        let mut found = Vec::new();
        let mut counts = BTreeMap::new();
        for &step_index in steps {
            let step = &replay.steps[step_index];
            let message = replay
                .arrived_in(step)
                .map(|it| (it.from, it.kind(), witness.is_carried_by(it)));
            let mut in_step = facts.branches(step_index);
            // A branch that skips nothing is an obstacle only if it replaces or removes something.
            in_step.retain(|branch| {
                let mut removals = facts
                    .writes(step_index)
                    .iter()
                    .filter(|it| it.write().is_some_and(|it| !it.before.is_null()));
                facts.skipped_by(branch).iter().any(Token::is_name)
                    || matches!(branch.kind, FactKind::Condition(it) if it.is_true)
                        && removals.any(|it| facts.guards(it).first() == Some(branch))
            });
            if message.is_some() && Some(step_index) > writes_after {
                let writes = facts.writes(step_index).iter();
                in_step.extend(
                    writes
                        .filter(|it| it.write().is_some_and(|it| is_bookkeeping(&it.path[0])))
                        .cloned(),
                );
            }
            for fact in in_step {
                let condition = if let FactKind::Condition(it) = fact.kind {
                    Some(it)
                } else {
                    None
                };
                let count = counts
                    .entry((step.node, message, fact.line, condition))
                    .or_insert(0);
                *count += 1;
                if *count <= TRIES_PER_FACT {
                    found.push(fact);
                }
            }
        }

        let is_at_witness = |index: usize| replay.steps[index].node == Some(witness.lacking_node);
        sort::sort_by_key(&mut found, |it| {
            let is_round = replay.steps[it.step_index]
                .call
                .as_ref()
                .is_some_and(|call| call.function == "on_timer");
            let distance = match (is_at_witness(it.step_index), it.write()) {
                (true, Some(_)) => 0,
                (true, None) if !is_round => 1,
                (false, None) => 2,
                (false, Some(_)) => 3,
                (true, None) => 4,
            };
            (
                facts.checks_message_kind(it),
                distance,
                Reverse(it.step_index),
            )
        });
        found
    }

    /// Returns the first facts without which the node would get the value.
    fn confirmed(
        &self,
        facts: &Facts<'_>,
        witness: &Witness<'_>,
        near: &[Fact],
        far: &[Fact],
    ) -> Trail {
        // Before the last interception, a change would also change which messages the commands hit.
        let first_step = self.replay.last_interception_step();
        let far = far.iter().filter(|it| it.step_index >= first_step);
        let candidates = near.iter().chain(far).take(FORKED_FACTS_MAX);
        let forks = self
            .what_if
            .forks_before(candidates.clone().map(|it| it.step_index));
        let mut causes = Vec::<Fact>::new();
        let mut always_reversed = Vec::new();
        let mut reversed = BTreeSet::new();
        for fact in candidates.clone() {
            // Beside a cause at the witness others help by chance, and so does taking a message for one of another kind.
            let step = &self.replay.steps[fact.step_index];
            let is_unprompted =
                step.node == Some(witness.lacking_node) && step.arrived_message_number.is_none();
            let is_needless = |cause: &Fact| {
                cause.line == fact.line
                    || is_unprompted
                    || near.contains(cause) && !near.contains(fact)
                    || facts.checks_message_kind(fact)
            };
            if causes.len() == CAUSES_MAX || causes.iter().any(is_needless) {
                continue;
            }

            // Anything that silences the nodes makes them drop a dead member.
            let needs_all_right =
                matches!(witness.wanted, Wanted::Death(_)) && !near.contains(fact);
            let is_cured = |room: &Room| {
                witness.is_made_up_in(room)
                    && (!needs_all_right || matches!(room.judge(), Some(Judgement::AllRight)))
            };
            let helps = |change| {
                self.what_if
                    .helps(&forks[&fact.step_index], change, &is_cured)
            };
            // A reversal at all nodes helps by way of the holder, if that meets the same condition.
            let is_at_witness =
                |it: &Fact| self.replay.steps[it.step_index].node == Some(witness.lacking_node);
            let is_left_to_holder = is_at_witness(fact)
                && !near.contains(fact)
                && candidates
                    .clone()
                    .any(|it| it.kind == fact.kind && !is_at_witness(it));
            let is_cause = match &fact.kind {
                FactKind::Condition(it) if helps(Variation::ReverseOnce(*it)) => true,
                FactKind::Condition(it) => {
                    let is_cause = !is_left_to_holder
                        && reversed.insert(*it)
                        && helps(Variation::ReverseAlways(*it));
                    always_reversed.extend(is_cause.then(|| fact.clone()));
                    is_cause
                }
                FactKind::Write(write) => {
                    !near.contains(fact) && helps(Variation::KeepField(&write.path[0]))
                }
                _ => false,
            };
            if is_cause {
                causes.push(fact.clone());
            }
        }
        Trail {
            causes,
            always_reversed,
            others: Vec::new(),
        }
    }

    /// Returns the facts to name: those nearest to the beginnings of a trail. It passes over lines that only hand a value on.
    pub(super) fn follow(&self, facts: &Facts<'_>, trail: &Trail, mark: &str) -> Vec<Fact> {
        let fields = self.judged_fields();
        let mut open = Vec::new();
        let mut visited = Vec::new();
        let mut named = Vec::new();
        let mut lines = sort::set_of(self.named_lines.iter().copied());
        let is_telling = |fact: &Fact| match fact.kind {
            FactKind::Condition(_)
            | FactKind::EmptyLoop(_)
            | FactKind::Write(_)
            | FactKind::IdleWrite(_) => true,
            _ => computes(&facts.code_of(fact)),
        };
        let add = |open: &mut Vec<(usize, Fact)>,
                   mut distance: usize,
                   spacing: usize,
                   next: Vec<Fact>| {
            let mut added = BTreeSet::new();
            for fact in next.into_iter().filter(|it| added.insert(it.line)) {
                let length = spacing * usize::from(is_telling(&fact));
                // A constant is as good as a part of the line that reads it.
                let is_constant = matches!(fact.kind, FactKind::Defines(..));
                open.push((distance.saturating_sub(2 * usize::from(is_constant)), fact));
                distance += length;
            }
        };

        // Between two beginnings there is room for what the first one has read.
        add(&mut open, 0, 2, trail.causes.clone());
        add(
            &mut open,
            NAMED_LINES_MAX * trail.causes.len(),
            2,
            trail.others.clone(),
        );
        while let Some(nearest) = (0..open.len())
            .min_by_key(|it| open[*it].0)
            .filter(|_| lines.len() < NAMED_LINES_MAX)
        {
            let (distance, fact) = open.remove(nearest);
            // A cause is named as such, also if another fact of its line is nearer.
            let fact = trail
                .causes
                .iter()
                .find(|it| it.line == fact.line)
                .cloned()
                .unwrap_or(fact);
            if visited.contains(&fact.line) {
                continue;
            }
            visited.push(fact.line);

            let mut next = Vec::new();
            if matches!(fact.kind, FactKind::Write(_) | FactKind::Send(_)) {
                let mut guards = facts.guards(&fact);
                guards.retain(|it| !facts.checks_message_kind(it));
                next.extend(guards.into_iter().take(if distance == 0 { 2 } else { 1 }));
            }
            next.extend(facts.inputs(&fact, mark));

            let is_other_item = |it: &Write| {
                let is_item =
                    it.path.len() > 1 && (fields.contains(&&*it.path[0]) || it.after.is_object());
                is_item && !mark.is_empty() && !is_about(it, mark)
            };
            next.retain(|it| !it.write().is_some_and(is_other_item));
            // A message that has the missing favourite is as it should be.
            let message = self.replay.arrived_in(&self.replay.steps[fact.step_index]);
            let is_right = message
                .zip(self.relevant_news.first())
                .is_some_and(|(it, news)| self.replay.visibly_carries(it, *news));
            next.retain(|it| {
                !(visited.contains(&it.line) || is_right && matches!(it.kind, FactKind::Message(_)))
            });
            add(
                &mut open,
                distance + usize::from(is_telling(&fact)),
                1,
                next,
            );

            if is_telling(&fact) && (lines.insert(fact.line) || trail.causes.contains(&fact)) {
                named.push(fact);
            }
        }
        named
    }

    /// Returns the line that sends a message, and the branches that keep it from being answered, or the sender from being satisfied.
    pub(super) fn trail_of_message(&self, facts: &Facts<'_>, message: &SentMessage) -> Trail {
        let mut others = Vec::from_iter(facts.sending(message));
        let function = others
            .first()
            .map_or("", |it| facts.source.function_at(it.line).0);
        let fields = Vec::from_iter(fields_of_this(facts.source.function(function)));
        if let Some(step_index) = message
            .arrival_step()
            .filter(|it| facts.trace(*it).sends.is_empty())
        {
            let mut branches = facts.branches(step_index).into_iter();
            others.splice(
                ..0,
                branches.find(|it| calls(&facts.skipped_by(it), "send")),
            );
        }
        let exchange = self.replay.reply_to(message).into_iter().chain([message]);
        for step_index in exchange.filter_map(SentMessage::arrival_step) {
            others.extend(facts.idle_write(step_index, &fields));
            others.extend(facts.obstacles(step_index, &fields));
        }
        Trail {
            others,
            ..Trail::default()
        }
    }
}
