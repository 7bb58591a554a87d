//! The explanation of news that never reaches a node.
//!
//! It follows one favourite to a peer of that node. Then it names the [condition](super::critical_condition) of the script that stops it
//! there, or else tells what the two nodes [keep doing](super::routine).

use super::{AFTER, CHAIN_MAX, Story};
use crate::base::english::plural;
use crate::base::sort;
use crate::base::time::Span;
use crate::experiments::bugs::fairness::living_nodes;
use crate::experiments::bugs::replay::{Sent, Step};
use crate::experiments::bugs::report::roughly;
use crate::experiments::bugs::tables::News;
use crate::message::NodeId;
use crate::simulation::Simulation;

/// News that a node lacks, and a peer that has it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub(super) news: News,
    pub(super) lacking: NodeId,
    pub(super) holder: NodeId,
}

impl Gap {
    fn is_closed(self, run: &Simulation) -> bool {
        run.holds_newest(self.lacking, self.news.origin)
    }

    /// Returns whether a node learns the news in a step, or makes it.
    fn is_learned(self, node: NodeId, step: &Step) -> bool {
        step.node == Some(node)
            && step
                .learned()
                .chain(step.picked())
                .any(|learned| learned == self.news)
    }
}

/// Returns the number of favourites that nodes lack, and the gaps of the one that is told: one for each peer that could help.
fn missing_favourites(run: &Simulation) -> (usize, Vec<Gap>) {
    let (nodes, mut missing) = (living_nodes(run), Vec::new());
    for &origin in &nodes {
        let Some((book, version)) = run.favourite_of(origin) else {
            continue;
        };
        let news = News {
            origin,
            book,
            version,
        };
        let (holders, lacking): (Vec<NodeId>, Vec<NodeId>) = nodes
            .iter()
            .partition(|node| run.holds_newest(**node, origin));
        for lacking in lacking {
            let peers = holders
                .iter()
                .filter(|holder| run.can_tell(**holder, lacking));
            missing.push(Vec::from_iter(peers.map(|&holder| Gap {
                news,
                lacking,
                holder,
            })));
        }
    }
    // The later versions are those that the case was made for.
    sort::sort_by_key(&mut missing, |gaps| {
        std::cmp::Reverse(gaps.first().map(|gap| gap.news.version))
    });
    (
        missing.len(),
        missing.into_iter().next().unwrap_or_default(),
    )
}

impl<'a> Story<'a> {
    pub(super) fn tell_disagreement(&mut self, waited: Span) -> String {
        let (replay, steps) = (self.replay, &self.replay.steps);
        let (missing, gaps) = missing_favourites(&replay.room);
        let Some(&first) = gaps.first() else {
            return "Some nodes never learn all favourites.".to_owned();
        };
        let Gap { news, lacking, .. } = first;
        (self.news, self.decisive) = (vec![news], replay.last_fault_step());
        let learned = steps
            .iter()
            .rposition(|step| first.is_learned(lacking, step));
        let forgotten = learned.map(|learned| self.tell_forgetting(first, learned));

        // Before this, any change would also change which messages the commands hit.
        let since = replay.last_intercepted().max(forgotten.unwrap_or_default());
        let gap_at =
            |node: Option<NodeId>| gaps.iter().copied().find(|gap| node == Some(gap.holder));
        let has_news =
            |step: &Step| gap_at(step.node).is_some_and(|gap| gap.is_learned(gap.holder, step));
        let born = if gap_at(Some(news.origin)).is_some() && news.version == 1 {
            None
        } else {
            steps.iter().position(has_news)
        };
        let since = since.max(born.unwrap_or_default());
        let calm = replay.last_fault_step().max(since);
        if self.tell_overwriting(news) {
            return self.lack_sentence(first, learned.is_some(), waited, missing as u64 - 1);
        }
        let is_about_it = |sent: &Sent| sent.from == lacking || replay.carries(sent, news);
        let is_near = |at: &usize| {
            let step = &steps[*at];
            let is_holder =
                || gap_at(step.node).is_some() && replay.arrived(step).is_none_or(is_about_it);
            step.node == Some(lacking) || is_holder()
        };
        // A slow link may matter far from where the news stops.
        let slow = replay
            .slow_messages()
            .filter(|sent| replay.carries(sent, news))
            .filter_map(Sent::arrival);
        let near = slow.chain(
            (calm..steps.len())
                .chain((since..calm).rev())
                .filter(is_near),
        );
        let critical = self
            .what_if
            .critical_condition(near, &|run| first.is_closed(run));

        let stopped = self.carriers(news, lacking).find(|sent| sent.is_stopped());
        let deciding = critical.as_ref().map(|critical| &steps[critical.step]);
        let gap = deciding.and_then(|step| {
            gap_at(step.node).or(gap_at(replay.arrived(step).map(|sent| sent.from)))
        });
        let gap = gap
            .or(gap_at(stopped.map(|sent| sent.from)))
            .unwrap_or(first);
        self.tell_path(gap.holder, news, steps.len());
        if let Some(sent) = stopped {
            self.tell_stopped(sent, news);
        }
        let critical_step = critical.as_ref().map(|critical| critical.step);
        self.tell_stale_answer(gap, critical_step);
        // A condition only shows where the news stops. If an earlier message has made it so, that is the cause.
        let after_stop = stopped.map_or(replay.last_intercepted(), |sent| since.max(sent.step + 1));
        let change = self
            .what_if
            .harmful_change((after_stop..steps.len()).filter(is_near), &|run| {
                first.is_closed(run)
            });
        match (
            change.filter(|change| Some(change.step) != critical_step),
            critical,
        ) {
            (Some(change), _) => {
                let otherwise = format!(
                    "{} would learn {}",
                    self.name(lacking),
                    self.with_owner(news)
                );
                self.tell_harmful_change(&change, &otherwise);
            }
            (None, Some(critical)) => self.tell_critical_condition(gap, &critical),
            (None, None) => self.tell_routine(gap, calm),
        }
        self.tell_wrong_row(gap);
        self.lack_sentence(first, learned.is_some(), waited, missing as u64 - 1)
    }

    /// Returns the last sentence about a favourite that is missing so long after the last fault.
    pub(super) fn tell_late_favourite(&mut self, after: Span) -> String {
        let (_, gaps) = missing_favourites(&self.replay.room);
        let Some(&Gap {
            news,
            lacking,
            holder,
        }) = gaps.first()
        else {
            return format!(
                "Some favourites are missing {after} after the last fault or new favourite."
            );
        };
        self.news = vec![news];
        self.tell_path(holder, news, self.replay.steps.len());
        format!(
            "{} has not learned that {}, {after} after the last fault or new favourite.",
            self.name(lacking),
            self.likes(news)
        )
    }

    /// Returns the messages to a node that contain some news.
    pub(super) fn carriers(
        &self,
        news: News,
        to: NodeId,
    ) -> impl Iterator<Item = &'a Sent> + use<'a> {
        let replay = self.replay;
        let is_one = move |sent: &&Sent| sent.flight.to == to && replay.carries(sent, news);
        replay.messages.values().filter(is_one)
    }

    /// Returns the last sentence.
    fn lack_sentence(
        &self,
        Gap { news, lacking, .. }: Gap,
        has_known: bool,
        waited: Span,
        others: u64,
    ) -> String {
        let (name, likes) = (self.name(lacking), self.likes(news));
        let member = self.replay.room.members().get(lacking);
        let lack = match member.and_then(|member| member.node.books().get(news.origin)) {
            Some(row) => {
                let (book, version) = (row.book, row.version);
                let kept = self.likes(News {
                    book,
                    version,
                    ..news
                });
                format!(
                    "{name} keeps believing that {kept}, not {}",
                    self.book(news)
                )
            }
            None if has_known => {
                format!("{name} has forgotten that {likes}, and never learns it again")
            }
            None => format!("{name} never learns that {likes}"),
        };
        let others = match others {
            0 => String::new(),
            _ => format!(
                "; {} missing somewhere too",
                plural(others, "other favourite is", "other favourites are")
            ),
        };
        format!(
            "{lack}, even after {} without a fault{others}.",
            roughly(waited)
        )
    }

    /// Tells how a node has learned the news in a step, and lost it again. Returns the step after that.
    fn tell_forgetting(&mut self, Gap { news, lacking, .. }: Gap, learned: usize) -> usize {
        let steps = &self.replay.steps;
        self.tell_path(lacking, news, steps.len());
        let forgets =
            |at: &usize| steps[*at].node == Some(lacking) && steps[*at].forgotten.contains(&news);
        // Otherwise it is a restart, which has a sentence of its own.
        let Some(step) = (learned..steps.len()).find(forgets) else {
            return learned + 1;
        };
        let when = self.tell_lead_up(step, lacking, 1);
        let line = self.blame_line(self.changing_line(&steps[step], "books"), ", at");
        let (name, news) = (self.name(lacking), self.with_owner(news));
        self.sentences.insert(
            (step, AFTER),
            format!("{when}, {name} forgets {news}{line}."),
        );
        self.decisive = step;
        step + 1
    }

    /// Tells how a node has come by another book with the version of the news, or a higher one, unless that step has its sentence.
    fn tell_wrong_row(&mut self, Gap { news, lacking, .. }: Gap) {
        let steps = &self.replay.steps;
        let stored = |(at, step): (usize, &Step)| {
            let row = step
                .learned()
                .find(|row| row.origin == news.origin && step.node == Some(lacking))?;
            Some((at, row))
        };
        let last = steps.iter().enumerate().rev().find_map(stored);
        let is_wrong = |(at, row): &(usize, News)| {
            *row != news
                && row.version >= news.version
                && !self.sentences.contains_key(&(*at, AFTER))
        };
        let Some((at, row)) = last.filter(is_wrong) else {
            return;
        };
        let (when, deciding) = (self.tell_lead_up(at, lacking, 1), self.line);
        let line = self.blame_line(self.changing_line(&steps[at], "books"), ", at");
        let sentence = format!(
            "{when}, {} stores that {}{line}.",
            self.name(lacking),
            self.likes(row)
        );
        self.sentences.insert((at, AFTER), sentence);
        self.line = deciding.or(self.line);
    }

    /// Tells that a script has replaced the news in the row of its own node, which no card shows. Returns whether it has.
    fn tell_overwriting(&mut self, news: News) -> bool {
        let (steps, port) = (&self.replay.steps, news.origin.to_string());
        let version = |(at, step): (usize, &Step)| {
            let call = step
                .call
                .as_ref()
                .filter(|_| step.node == Some(news.origin))?;
            Some((at, call.field("books")?[&port]["version"].as_u64()?))
        };
        let versions: Vec<(usize, u64)> = steps.iter().enumerate().filter_map(version).collect();
        let last = versions
            .iter()
            .rposition(|(_, version)| *version == news.version);
        let Some(&[(step, _), (_, older), ..]) = last.map(|last| &versions[last..]) else {
            return false;
        };
        if older > news.version {
            return false;
        }
        let when = self.tell_lead_up(step, news.origin, 1);
        let line = self.blame_line(self.changing_line(&steps[step], "books"), ", at");
        let (name, book) = (self.name(news.origin), self.book(news));
        let sentence =
            format!("{when}, {name}'s own row goes back from {book} to version {older}{line}.");
        self.sentences.insert((step, AFTER), sentence);
        self.decisive = step;
        true
    }

    /// Tells of a message with the news that does not arrive, and of its repeats that a partition or a crash stops.
    fn tell_stopped(&mut self, stopped: &Sent, news: News) {
        self.tell_message(stopped.flight.number, 0);
        self.decisive = stopped.step;
        let is_retry = |sent: &&Sent| sent.step > stopped.step && sent.is_like(stopped);
        let retries: Vec<&Sent> = self
            .carriers(news, stopped.flight.to)
            .filter(is_retry)
            .collect();
        // Messages that a command drops have sentences of their own.
        if let [_, .., last] = retries[..]
            && retries.iter().all(|sent| sent.is_blocked())
        {
            let (from, times) = (self.name(stopped.from), retries.len());
            let sentence = format!("{from} sends it {times} more times, but it never arrives.");
            self.sentences
                .entry((last.step, last.flight.number))
                .or_insert(sentence);
        }
    }

    /// Tells of an answer to a message from before the news, if the news would get through without that answer. That goes without
    /// saying in the step whose condition is told.
    fn tell_stale_answer(&mut self, gap: Gap, told: Option<usize>) {
        let replay = self.replay;
        let Some(learned) = replay
            .steps
            .iter()
            .position(|step| gap.is_learned(gap.holder, step))
        else {
            return;
        };
        let is_stale = |sent: &&Sent| {
            sent.link() == (gap.lacking, gap.holder)
                && sent.arrival() > Some(learned)
                && replay
                    .answered_by(sent)
                    .is_some_and(|asked| asked.step < learned)
        };
        let stale = replay.messages.values().filter(is_stale).take(CHAIN_MAX);
        let harmful =
            self.what_if
                .harmful_arrivals(stale.filter_map(Sent::arrival), None, &|run| {
                    gap.is_closed(run)
                });
        let Some((&step, Some(sent))) = harmful
            .first()
            .map(|step| (step, replay.arrived(&replay.steps[*step])))
        else {
            return;
        };
        self.tell_message(sent.flight.parent, 0);
        let (holder, lacking) = (self.name(gap.holder), self.name(gap.lacking));
        let what = self.message_name(&sent.flight.packet);
        let mut sentence = format!(
            "Only now {holder} gets {what} from {lacking}, the answer to the earlier message."
        );
        if told != Some(step) {
            sentence += &format!(
                " Without it, {lacking} would learn {}.",
                self.with_owner(gap.news)
            );
        }
        self.sentences.insert((step, 0), sentence);
        self.decisive = step;
    }
}
