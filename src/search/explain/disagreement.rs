//! The explanation of news that never reaches a node.
//!
//! It follows one favourite to a peer of that node. Then it names the [lines](super::backwards) of the script that stop it
//! there, or else says what the two nodes [keep doing](super::steady_state).

use super::{CHAIN_MESSAGES_MAX, Explainer, SentencePosition, Slot};
use crate::analysis::diagnosis::Lack;
use crate::base::english::plural;
use crate::base::sort;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::search::fairness::living_nodes;
use crate::search::replay::{Replay, SentMessage, Step};
use crate::search::report::rough_duration;
use crate::search::tables::News;
use crate::search::witness::Witness;
use crate::simulation::Simulation;

/// News that a node lacks, and a peer that has it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub(super) news: News,
    pub(super) lacking_node: NodeId,
    pub(super) holder: NodeId,
}

impl Gap {
    fn is_closed(self, simulation: &Simulation) -> bool {
        simulation.holds_newest(self.lacking_node, self.news.origin)
    }

    fn witness(self, replay: &Replay) -> Witness<'_> {
        let mut steps = replay.steps.iter();
        let held_since = steps.position(|step| self.is_news_learned_in(self.holder, step));
        Witness::of_favourite(
            replay,
            self.news,
            self.lacking_node,
            self.holder,
            held_since.unwrap_or(0),
        )
    }

    /// Returns whether a node learns the news in a step, or makes it.
    fn is_news_learned_in(self, node: NodeId, step: &Step) -> bool {
        step.node == Some(node)
            && step
                .learned_news()
                .chain(step.new_favourite())
                .any(|learned| learned == self.news)
    }
}

/// The favourite of one node that another lacks, as the explanation follows it.
struct MissingNews {
    /// One for each peer that could help. There is at least one.
    gaps: Vec<Gap>,
    /// The number of other favourites that some node lacks.
    other_favourite_count: u64,
}

impl MissingNews {
    fn first_gap(&self) -> Gap {
        self.gaps[0]
    }

    fn gap_at_holder(&self, node: Option<NodeId>) -> Option<Gap> {
        self.gaps
            .iter()
            .copied()
            .find(|gap| node == Some(gap.holder))
    }

    /// Returns the step in which the first of the holders gets the news; `None` if one has it from the start.
    fn first_holding_step(&self, steps: &[Step]) -> Option<usize> {
        let news = self.first_gap().news;
        if news.version == 1 && self.gap_at_holder(Some(news.origin)).is_some() {
            return None;
        }
        steps.iter().position(|step| {
            self.gap_at_holder(step.node)
                .is_some_and(|gap| gap.is_news_learned_in(gap.holder, step))
        })
    }

    /// Returns whether a step is at the node that lacks the news, or at a holder and not about something else.
    fn concerns(&self, step: &Step, replay: &Replay) -> bool {
        let Gap {
            news, lacking_node, ..
        } = self.first_gap();
        let is_relevant = |message: &SentMessage| {
            message.from == lacking_node || replay.carries_or_teaches(message, news)
        };
        step.node == Some(lacking_node)
            || self.gap_at_holder(step.node).is_some()
                && replay.arrived_in(step).is_none_or(is_relevant)
    }
}

/// Returns the missing favourite with the highest version; `None` if none is missing, or no peer has it.
fn find_missing_news(simulation: &Simulation) -> Option<MissingNews> {
    let nodes = living_nodes(simulation);
    let mut gap_groups = Vec::new();
    let mut missing_favourite_count = 0_u64;
    for &origin in &nodes {
        let Some((book, version)) = simulation.favourite_of(origin) else {
            continue;
        };
        let news = News {
            origin,
            book,
            version,
        };
        let (holders, lacking_nodes): (Vec<NodeId>, Vec<NodeId>) = nodes
            .iter()
            .partition(|node| simulation.holds_newest(**node, origin));
        missing_favourite_count += u64::from(!lacking_nodes.is_empty());
        for lacking_node in lacking_nodes {
            let peers = holders
                .iter()
                .filter(|holder| simulation.can_tell(**holder, lacking_node));
            gap_groups.push(Vec::from_iter(peers.map(|&holder| Gap {
                news,
                lacking_node,
                holder,
            })));
        }
    }
    // A later version comes from a command, and shrinking has left only the commands that the bug needs.
    sort::sort_by_key(&mut gap_groups, |gaps| {
        std::cmp::Reverse(gaps.first().map(|gap| gap.news.version))
    });
    let other_favourite_count = missing_favourite_count.checked_sub(1)?;
    let gaps = gap_groups.swap_remove(0);
    (!gaps.is_empty()).then_some(MissingNews {
        gaps,
        other_favourite_count,
    })
}

impl<'a> Explainer<'a> {
    /// Narrates how far one missing favourite comes, and returns the last sentence.
    pub(super) fn explain_disagreement(&mut self, waited: Span) -> String {
        let replay = self.replay;
        let Some(missing) = find_missing_news(&replay.room) else {
            return "Some nodes never learn all favourites.".to_owned();
        };
        let gap = missing.first_gap();
        self.relevant_news = vec![gap.news];
        self.decisive_step = replay.last_fault_step();
        let learning_step = replay
            .steps
            .iter()
            .rposition(|step| gap.is_news_learned_in(gap.lacking_node, step));
        let first_lacking_step = learning_step.map(|index| self.narrate_forgetting(gap, index));
        if self.try_narrate_own_row_overwritten(gap.news) {
            self.narrate_wrong_value(gap.news.origin, &gap.news.origin.to_string());
        } else {
            // Before the last interception, any change would also change which messages the commands hit.
            let earliest_steps = [
                Some(replay.last_interception_step()),
                first_lacking_step,
                missing.first_holding_step(&replay.steps),
            ];
            self.narrate_where_news_stops(
                &missing,
                earliest_steps
                    .into_iter()
                    .flatten()
                    .max()
                    .unwrap_or_default(),
            );
        }
        self.missing_news_sentence(
            gap,
            learning_step.is_some(),
            waited,
            missing.other_favourite_count,
        )
    }

    /// Narrates how far the news comes, and looks for the reason from a step on.
    fn narrate_where_news_stops(&mut self, missing: &MissingNews, first_step: usize) {
        let replay = self.replay;
        let steps = &self.replay.steps;
        let Gap {
            news, lacking_node, ..
        } = missing.first_gap();
        let first_calm_step = replay.last_fault_step().max(first_step);
        // A slow link may matter far from where the news stops.
        let slow_arrivals = replay
            .messages_on_slow_links()
            .filter(|message| replay.carries_or_teaches(message, news))
            .filter_map(SentMessage::arrival_step);
        let steps_at_gap = self
            .calm_steps_first(missing.first_holding_step(steps).unwrap_or(0))
            .filter(|index| missing.concerns(&steps[*index], replay));
        let trail = self.trail_of_missing_value(
            &missing.first_gap().witness(replay),
            &mut slow_arrivals.chain(steps_at_gap),
        );
        let critical_step = trail.causes.first().map(|fact| fact.step_index);
        let undelivered = self
            .messages_with_news(news, lacking_node)
            .find(|message| message.is_undelivered());

        // Of several holders, the explanation follows the one that has most to do with the bug.
        let sender = |message: Option<&SentMessage>| message.map(|message| message.from);
        let holder_candidates = [
            critical_step.and_then(|index| steps[index].node),
            critical_step.and_then(|index| sender(replay.arrived_in(&steps[index]))),
            sender(undelivered),
        ];
        let gap = holder_candidates
            .into_iter()
            .find_map(|node| missing.gap_at_holder(node))
            .unwrap_or(missing.first_gap());
        self.narrate_path_of_news(gap.holder, news, steps.len());
        if let Some(message) = undelivered {
            self.narrate_undelivered(message, news);
        }
        self.narrate_stale_reply(gap, critical_step);

        if critical_step.is_none() {
            self.narrate_steady_state(gap, first_calm_step);
            self.narrate_wrong_row(gap);
        }
        self.narrate_missing_value(&gap.witness(replay), &trail);
    }

    /// Returns the last sentence about a favourite that is missing so long after the last fault.
    pub(super) fn explain_late_favourite(&mut self, waited: Span) -> String {
        let Some(Gap {
            news,
            lacking_node,
            holder,
        }) = find_missing_news(&self.replay.room).map(|missing| missing.first_gap())
        else {
            return format!(
                "Some favourites are missing {waited} after the last fault or new favourite."
            );
        };
        self.relevant_news = vec![news];
        self.narrate_path_of_news(holder, news, self.replay.steps.len());
        format!(
            "{} has not learned that {}, {waited} after the last fault or new favourite.",
            self.node_name(lacking_node),
            self.likes_clause(news)
        )
    }

    /// Returns the messages to a node that contain some news.
    pub(super) fn messages_with_news(
        &self,
        news: News,
        to: NodeId,
    ) -> impl Iterator<Item = &'a SentMessage> + use<'a> {
        let replay = self.replay;
        let has_news = move |message: &&SentMessage| {
            message.flight.to == to && replay.carries_or_teaches(message, news)
        };
        replay.messages.values().filter(has_news)
    }

    /// Returns the last sentence.
    fn missing_news_sentence(
        &self,
        Gap {
            news, lacking_node, ..
        }: Gap,
        has_forgotten: bool,
        waited: Span,
        other_favourite_count: u64,
    ) -> String {
        let name = self.node_name(lacking_node);
        let likes = self.likes_clause(news);
        let member = self.replay.room.members().get(lacking_node);
        let belief = match member.and_then(|member| member.node.books().get(news.origin)) {
            Some(row) => {
                let book = row.book;
                let version = row.version;
                let stale_belief = self.likes_clause(News {
                    book,
                    version,
                    ..news
                });
                format!(
                    "{name} keeps believing that {stale_belief}, not {}",
                    self.versioned_title(news)
                )
            }
            None if has_forgotten => {
                format!("{name} has forgotten that {likes}, and never learns it again")
            }
            None => format!("{name} never learns that {likes}"),
        };
        let others_clause = match other_favourite_count {
            0 => String::new(),
            _ => format!(
                "; {} missing somewhere too",
                plural(
                    other_favourite_count,
                    "other favourite is",
                    "other favourites are"
                )
            ),
        };
        format!(
            "{belief}, even after {} without a fault{others_clause}.{}",
            rough_duration(waited),
            self.cause_sentence(
                Lack::RumorAt {
                    node: lacking_node,
                    origin: news.origin
                },
                lacking_node
            )
        )
    }

    /// Narrates how a node has learned the news in a step, and lost it again. Returns the step after that.
    fn narrate_forgetting(
        &mut self,
        Gap {
            news, lacking_node, ..
        }: Gap,
        learning_step: usize,
    ) -> usize {
        let steps = &self.replay.steps;
        self.narrate_path_of_news(lacking_node, news, steps.len());
        let is_forgotten_in = |index: &usize| {
            steps[*index].node == Some(lacking_node) && steps[*index].forgotten_rows.contains(&news)
        };
        // Otherwise it is a restart, which has a sentence of its own.
        let Some(step_index) = (learning_step..steps.len()).find(is_forgotten_in) else {
            return learning_step + 1;
        };
        let lead_up_clause = self.narrate_lead_up(step_index, lacking_node, 1);
        let citation = self.blame_line(self.line_that_changes_books(step_index), ", at");
        let name = self.node_name(lacking_node);
        let title = self.title_with_origin(news);
        self.sentences.insert(
            Slot::Effect.in_step(step_index),
            format!("{lead_up_clause}, {name} forgets {title}{citation}."),
        );
        self.decisive_step = step_index;
        step_index + 1
    }

    /// Narrates how a node has come by another book with the version of the news, or a higher one, unless that step has its sentence.
    fn narrate_wrong_row(
        &mut self,
        Gap {
            news, lacking_node, ..
        }: Gap,
    ) {
        let steps = &self.replay.steps;
        let stored_row = |(index, step): (usize, &Step)| {
            let row = step
                .learned_news()
                .find(|row| row.origin == news.origin && step.node == Some(lacking_node))?;
            Some((index, row))
        };
        let last_stored = steps.iter().enumerate().rev().find_map(stored_row);
        let is_wrong = |(index, row): &(usize, News)| {
            *row != news
                && row.version >= news.version
                && !self.sentences.contains_key(&Slot::Effect.in_step(*index))
        };
        let Some((index, row)) = last_stored.filter(is_wrong) else {
            return;
        };
        let lead_up_clause = self.narrate_lead_up(index, lacking_node, 1);
        let sentence = format!(
            "{lead_up_clause}, {} stores that {}.",
            self.node_name(lacking_node),
            self.likes_clause(row)
        );
        self.sentences.insert(Slot::Effect.in_step(index), sentence);
    }

    /// Says that a script has replaced the news in the row of its own node, which no card shows. Returns whether it has.
    fn try_narrate_own_row_overwritten(&mut self, news: News) -> bool {
        let steps = &self.replay.steps;
        let row_key = news.origin.to_string();
        let own_version_in = |(index, step): (usize, &Step)| {
            let call = step
                .call
                .as_ref()
                .filter(|_| step.node == Some(news.origin))?;
            Some((
                index,
                call.field_before("books")?[&row_key]["version"].as_u64()?,
            ))
        };
        // A call has the state before its step, so the guilty step is the last one that still has the news.
        let versions: Vec<(usize, u64)> = steps
            .iter()
            .enumerate()
            .filter_map(own_version_in)
            .collect();
        let last_index_with_news = versions
            .iter()
            .rposition(|(_, version)| *version == news.version);
        let Some(&[(step_index, _), (_, next_version), ..]) =
            last_index_with_news.map(|index| &versions[index..])
        else {
            return false;
        };
        if next_version > news.version {
            return false;
        }
        let lead_up_clause = self.narrate_lead_up(step_index, news.origin, 1);
        let citation = self.blame_line(self.line_that_changes_books(step_index), ", at");
        let name = self.node_name(news.origin);
        let title = self.versioned_title(news);
        let sentence = format!(
            "{lead_up_clause}, {name}'s own row goes back from {title} to version {next_version}{citation}."
        );
        self.sentences
            .insert(Slot::Effect.in_step(step_index), sentence);
        self.decisive_step = step_index;
        true
    }

    /// Narrates a message with the news that does not arrive, and its retries that a partition or a crash stops.
    fn narrate_undelivered(&mut self, undelivered: &SentMessage, news: News) {
        self.narrate_message(undelivered.flight.number, 0);
        self.decisive_step = undelivered.sending_step;
        let is_retry = |message: &&SentMessage| {
            message.sending_step > undelivered.sending_step
                && message.has_same_link_and_kind(undelivered)
        };
        let retries: Vec<&SentMessage> = self
            .messages_with_news(news, undelivered.flight.to)
            .filter(is_retry)
            .collect();
        // Messages that a command drops have sentences of their own.
        if let [_, .., last] = retries[..]
            && retries.iter().all(|message| message.is_blocked())
        {
            let from = self.node_name(undelivered.from);
            let retry_count = retries.len();
            let sentence =
                format!("{from} sends it {retry_count} more times, but it never arrives.");
            self.sentences
                .entry(SentencePosition::of_sending(last))
                .or_insert(sentence);
        }
    }

    /// Narrates a reply to a message from before the news, if the news would get through without it. The sentence leaves that out if the
    /// reply arrives in the critical step, whose own sentence says it.
    fn narrate_stale_reply(&mut self, gap: Gap, critical_step: Option<usize>) {
        let replay = self.replay;
        let Some(learning_step) = replay
            .steps
            .iter()
            .position(|step| gap.is_news_learned_in(gap.holder, step))
        else {
            return;
        };
        let is_stale = |message: &&SentMessage| {
            message.link() == (gap.lacking_node, gap.holder)
                && message.arrival_step() > Some(learning_step)
                && replay
                    .message_replied_to(message)
                    .is_some_and(|earlier| earlier.sending_step < learning_step)
        };
        let stale_replies = replay
            .messages
            .values()
            .filter(is_stale)
            .take(CHAIN_MESSAGES_MAX);
        let harmful_steps = self.what_if.harmful_arrival_steps(
            stale_replies.filter_map(SentMessage::arrival_step),
            None,
            &|simulation| gap.is_closed(simulation),
        );
        let Some((&step_index, Some(message))) = harmful_steps
            .first()
            .map(|index| (index, replay.arrived_in(&replay.steps[*index])))
        else {
            return;
        };
        self.narrate_message(message.flight.parent, 0);
        let holder_name = self.node_name(gap.holder);
        let lacking_node_name = self.node_name(gap.lacking_node);
        let message_name = self.message_name(&message.flight.packet);
        let mut sentence = format!(
            "Only now {holder_name} gets {message_name} from {lacking_node_name}, the answer to the earlier message."
        );
        if critical_step != Some(step_index) {
            sentence += &format!(
                " Without it, {lacking_node_name} would learn {}.",
                self.title_with_origin(gap.news)
            );
        }
        self.sentences
            .insert(Slot::Trigger.in_step(step_index), sentence);
        self.decisive_step = step_index;
    }
}
