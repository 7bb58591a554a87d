//! The count of what a run has tried.

use super::SearchRun;
use crate::command::{Command, Memory, MessageAction, Scope};
use crate::network::LinkSetting;
use crate::protocol::script::Script;
use crate::search::fairness::living_nodes;
use crate::search::faults::FaultKind;
use crate::search::report::{ReachedLimit, Tried};
use crate::search::verdict::Verdict;

impl SearchRun {
    /// Returns what the run has tried.
    pub(in crate::search) fn count_tried(&self, verdict: &Verdict) -> Tried {
        let node_count = self.room.members().len() as u64;
        let traffic = self.room.network().tally();
        let reached_limit = match verdict {
            Verdict::ReachedScriptLimit(mistake) => Some(ReachedLimit {
                nodes: node_count,
                mistake: mistake.clone(),
            }),
            _ => None,
        };
        let mut tried = Tried {
            runs: 1,
            unclear: matches!(verdict, Verdict::Unjudged).into(),
            limited: reached_limit.is_some().into(),
            limit: reached_limit,
            nodes: node_count,
            time_us: self.room.now().as_micros(),
            messages: traffic.sent,
            favourites: self.favourite_picks.len() as u64,
            requests: self.room.requests().taken().len() as u64,
            has_changed_answer: self.has_changed_answer(),
            faults: vec![0; FaultKind::ALL.len()],
            criterion: self.subject.criterion,
            unrepeated: None,
            unreached: self
                .room
                .script()
                .filter(|_| self.subject.criterion.is_some())
                .and_then(|it| it.unreached_statements()),
            reads_clock: self.subject.reads_clock,
        };
        tried.faults[FaultKind::Loss as usize] = traffic.lost + traffic.dropped;
        tried.faults[FaultKind::Duplicate as usize] = traffic.duplicated;
        for timed in self.room.commands() {
            if let Some((fault, count)) = self.faults_caused_by(&timed.command) {
                tried.faults[fault as usize] += count;
            }
        }
        // A run that fails may end before a restart, so its dead nodes are not counted as crashes.
        if !matches!(verdict, Verdict::Failed(_)) {
            tried.faults[FaultKind::Crash as usize] =
                node_count - living_nodes(&self.room).len() as u64;
        }
        tried
    }

    /// Returns whether some node has ever changed its answer to the question `"same"`.
    fn has_changed_answer(&self) -> bool {
        let members = self.room.members().values();
        members
            .filter_map(|member| member.node.dissemination().script())
            .any(Script::has_changed_answer)
    }

    /// Returns the kind and the number of the faults that a command has caused, unless the network counts them.
    fn faults_caused_by(&self, command: &Command) -> Option<(FaultKind, u64)> {
        Some(match command {
            Command::New { .. } if self.plan.is_random => (FaultKind::Join, 1),
            Command::Links(LinkSetting::Latency(_), Scope::Link(_)) => (FaultKind::Lag, 1),
            Command::Intercept {
                messages: (first, last),
                link,
                action: MessageAction::Delay(_),
            } => {
                let links = self.room.find_links(link).unwrap_or_default().into_iter();
                let delayed_count_on = |link| {
                    (self.room.network().sent_on(link).min(*last) + 1).saturating_sub(*first)
                };
                (FaultKind::Reorder, links.map(delayed_count_on).sum())
            }
            Command::Partition(_) | Command::Cut(_) => (FaultKind::Partition, 1),
            Command::Freeze(_) => (FaultKind::Freeze, 1),
            Command::Restart {
                memory: Memory::Books,
                ..
            } => (FaultKind::Restart, 1),
            Command::Restart { .. } => (FaultKind::Amnesia, 1),
            _ => return None,
        })
    }
}
