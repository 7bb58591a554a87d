//! What *Messages* and *Spread* know of how news has travelled: the trace of the followed book, and that of one rumor.
//!
//! Where the log has dropped a part of that, a replay reads it again.

use std::rc::Rc;

use crate::analysis::exchange::Exchange;
use crate::analysis::narration::{Narrator, told_apart};
use crate::analysis::news::{Audience, News};
use crate::analysis::snapshot::keep_if_equal;
use crate::analysis::spread::Spread;
use crate::page::action::View;
use crate::page::feature::Cx;
use crate::page::side_views::book::FollowedBook;
use crate::page::subject::following::Choice;
use crate::runs::history::RunId;
use crate::runs::log_replay::{LogDigest, LogReplay};
use crate::runs::rumor_replay::RumorReplay;
use crate::simulation::Simulation;

/// The most rumors in the selection list.
const OFFERED_MAX: usize = 30;

#[derive(Default)]
pub(crate) struct Trace {
    pub book: FollowedBook,
    /// The rumor that is followed.
    pub rumor: Option<u64>,
    /// The room's choice of news at the time when the user chose that rumor. Until it changes, the views do not follow the room.
    wave_chosen_under: Option<Choice>,
    /// The latest rumor about a stranger that the views have followed by themselves.
    stranger_rumor: Option<u64>,
    /// The rumors in the selection list, the latest first.
    pub offered: Rc<Vec<(u64, String)>>,

    pub digest: LogDigest,
    /// The replay that closes a gap in the digest.
    log_replay: Option<LogReplay>,
    pub spread: Option<Spread>,
    /// The log has dropped its beginning, and no replay has brought that back so far.
    is_spread_cut: bool,
    /// The later rumors with the same news that are part of it.
    repeats: Vec<u64>,
    /// The replay of that rumor from its beginning.
    rumor_replay: Option<RumorReplay>,
    /// A rumor that has no beginning, as its replay has shown.
    without_beginning: Option<(RunId, u64)>,
    /// The progress of the replay, in percent.
    pub replay_percent: Option<u64>,
    /// Grows when the digest or the spread is replaced, which outdates all that was computed from them.
    pub edition: u64,
}

impl Trace {
    /// Returns whether the user has chosen the copies of one message.
    pub(crate) fn follows_wave(&self) -> bool {
        self.wave_chosen_under.is_some()
    }

    /// Follows one wave, or again what the room follows.
    pub(super) fn choose_wave(&mut self, rumor: Option<u64>, room_choice: Choice) {
        self.rumor = rumor;
        self.wave_chosen_under = rumor.map(|_| room_choice);
    }

    pub(super) fn forget_wave(&mut self) {
        self.wave_chosen_under = None;
    }

    /// Drops what it has read of a run, and keeps the choice of a rumor.
    pub(super) fn forget_reading(&mut self) {
        *self = Self {
            rumor: self.rumor,
            wave_chosen_under: self.wave_chosen_under,
            edition: self.edition + 1,
            ..Self::default()
        };
    }

    /// Returns whether there is no rumor to show. One without its beginning would show a spread that never happened.
    pub(crate) fn is_without_rumor(&self) -> bool {
        self.rumor.is_none() || self.digest.has_gap || self.is_spread_cut
    }

    /// Returns the spread of the rumor, unless its beginning is being replayed.
    pub(crate) fn settled_spread(&self) -> Option<&Spread> {
        self.spread.as_ref().filter(|_| self.rumor_replay.is_none())
    }

    /// Returns the exchange that the room follows, unless the user has chosen a wave.
    pub(crate) fn exchange<'a>(&self, cx: &Cx<'a>) -> Option<&'a Exchange> {
        let exchange = cx.story.subject.tracker.exchange()?;
        (cx.room.exchange.is_some() && !self.follows_wave()).then_some(exchange)
    }

    /// Returns the book that the views are about: that of the exchange, or else the one that the room follows.
    fn news(&self, cx: &Cx<'_>) -> Option<News> {
        if self.follows_wave() {
            return None;
        }
        match self.exchange(cx) {
            Some(exchange) => exchange.news,
            // While a node is doubted, the room is about that, unless the visitor has made a book its subject.
            None => cx
                .room
                .highlighted_news()
                .filter(|_| !cx.room.asks_who_is_alive),
        }
    }

    /// Reads on in the run. Returns the audience of the book at the live edge, if a book is traced.
    pub(super) fn read(&mut self, cx: &Cx<'_>) -> Option<Audience> {
        self.read_rumors(cx);
        // The diagram shows only what the log still has.
        if cx.stage.view != View::Lanes {
            self.find_rumor(cx);
        }
        self.list_rumors(cx.session.history.current().live());
        self.read_book(cx)
    }

    /// Reads the rumors, and follows that of the room's news unless the user has chosen otherwise.
    fn read_rumors(&mut self, cx: &Cx<'_>) {
        let live = cx.session.history.current().live();
        self.digest.read(live);
        if self.digest.has_gap && cx.stage.view != View::Lanes && self.log_replay.is_none() {
            self.log_replay = Some(LogReplay::of(live));
            self.replay_percent = Some(0);
        }

        let room_choice = cx.room.follow_choice;
        self.wave_chosen_under
            .take_if(|choice| *choice != room_choice);
        if let Some(rumor) = self.new_stranger_rumor(live) {
            self.choose_wave(Some(rumor), room_choice);
        }
        if !self.follows_wave() {
            // A flood repeats news under new ids, and the charts begin with the first.
            let first = self
                .news(cx)
                .and_then(|news| self.digest.rumors.about(news.origin, news.version).next());
            self.rumor = first.map(|heading| heading.message.key());
        }
    }

    fn read_book(&mut self, cx: &Cx<'_>) -> Option<Audience> {
        let history = &cx.session.history;
        let live = history.current().live();
        // The log cannot show a book that a script sends in a format of its own.
        let news = self
            .news(cx)
            .filter(|news| !live.may_hide_book_of(news.origin));
        let Some(audience) = news.and_then(|news| Audience::of(live, news)) else {
            self.book = FollowedBook::default();
            return None;
        };

        self.book.read(history, &audience);
        if cx.stage.view == View::Lanes {
            self.book.find_causes(history);
        }
        Some(audience)
    }

    /// Returns who has the traced book at the current instant.
    pub(crate) fn present_audience(&self, run: &Simulation) -> Option<Audience> {
        Audience::of(run, self.book.trace.as_ref()?.news)
    }

    /// Returns the latest rumor once, if it is about nobody in the room. The room cannot follow such a message by hand.
    fn new_stranger_rumor(&mut self, live: &Simulation) -> Option<u64> {
        let (rumor, heading) = self.digest.rumors.with_news().next()?;
        let origin = heading.message.origin;
        let is_stranger =
            live.members().get(origin).is_none() && !live.directory().has_left(origin);
        (is_stranger && self.stranger_rumor.replace(rumor) != Some(rumor)).then_some(rumor)
    }

    /// Updates the selection list: the latest rumors with news, and the followed one.
    fn list_rumors(&mut self, live: &Simulation) {
        let followed = self
            .rumor
            .and_then(|rumor| Some((rumor, self.digest.rumors.get(rumor)?)));
        let mut latest: Vec<_> = self.digest.rumors.with_news().take(OFFERED_MAX).collect();
        latest.extend(followed.filter(|followed| !latest.contains(followed)));

        let narrator = Narrator::of(live);
        let latest = latest
            .into_iter()
            .map(|(rumor, heading)| (rumor, narrator.rumor(&heading.message), heading.cost.since));
        let offered = told_apart(latest.collect());
        keep_if_equal(&mut self.offered, offered);
    }

    /// Shows another rumor.
    fn follow(&mut self, spread: Option<Spread>) {
        self.edition += u64::from(self.spread.is_some() || spread.is_some());
        self.spread = spread;
    }

    /// Chooses the rumor to show: the followed one, or the latest with news. It does not change while
    /// time passes.
    fn find_rumor(&mut self, cx: &Cx<'_>) {
        // A book that has not left its owner has no rumor yet, and no other stands in for it.
        let is_awaited = self.news(cx).is_some() && self.rumor.is_none();
        let live = cx.session.history.current().live();

        if self.digest.has_gap || is_awaited {
            self.rumor_replay = None;
            self.replay_percent = self.replay_percent.filter(|_| self.digest.has_gap);
            return self.follow(None);
        }

        let followed = self.rumor;
        let followed = followed.filter(|rumor| self.digest.rumors.get(*rumor).is_some());
        let shown = self.spread.as_ref().map(|spread| spread.rumor);
        let stays = shown.filter(|_| cx.session.is_moving());
        let latest = || {
            self.digest
                .rumors
                .with_news()
                .next()
                .map(|(rumor, _)| rumor)
        };
        let wanted = followed.or(stays).or_else(latest);
        let heading = wanted.and_then(|rumor| self.digest.rumors.get(rumor));
        // The room counts who has heard the news, under whichever id.
        let is_of_room = followed.is_some() && self.wave_chosen_under.is_none();
        let repeats = heading
            .filter(|_| is_of_room)
            .map_or(Vec::new(), |heading| {
                self.digest.rumors.useful_repeats(heading)
            });
        match self
            .spread
            .as_mut()
            .filter(|_| wanted == shown && self.repeats == repeats)
        {
            Some(spread) => spread.read(live.journal()),
            None => {
                let spread = heading
                    .and_then(|heading| Spread::with_repeats(heading, &repeats, live.journal()));
                self.follow(spread);
                self.repeats = repeats;
                self.rumor_replay = None;
                self.replay_percent = None;
            }
        }
        self.begin_rumor_replay(cx);
    }

    /// Starts to replay the rumor if the log no longer has its beginning.
    fn begin_rumor_replay(&mut self, cx: &Cx<'_>) {
        let history = &cx.session.history;
        let run = history.current();

        let has_lost = run.live().journal().dropped() > 0;
        let spread = self.spread.as_ref();
        let cut = spread.filter(|spread| has_lost && !spread.is_whole);
        let of = cut.map(|spread| (run.id, spread.rumor));
        // Such a rumor has no beginning: a message was edited.
        let of = of.filter(|of| self.without_beginning != Some(*of));
        self.is_spread_cut = of.is_some();
        if self.rumor_replay.as_ref().map(RumorReplay::of) == of {
            return;
        }
        let heading = of.and_then(|(_, rumor)| self.digest.rumors.get(rumor));
        self.rumor_replay = heading.and_then(|heading| {
            let replay = RumorReplay::new(
                run.id,
                history.before(heading.cost.since),
                run.live(),
                heading,
            )?;
            Some(replay.with_repeats(&self.repeats))
        });
        self.replay_percent = self.rumor_replay.as_ref().map(|_| 0);
    }

    /// Returns whether the open view waits for a replay.
    pub(super) fn is_replaying(&self, view: View) -> bool {
        self.book.is_replaying()
            || view != View::Lanes && (self.log_replay.is_some() || self.rumor_replay.is_some())
    }

    /// Advances the first replay that is needed; returns whether it is over.
    pub(super) fn replay(&mut self, live: &Simulation, is_late: &dyn Fn() -> bool) -> bool {
        if self.book.is_replaying() {
            return self.book.work(live, is_late);
        }

        if let Some(replay) = self.log_replay.take_if(|replay| replay.work(live, is_late)) {
            self.digest = replay.into_digest();
            self.edition += 1;
        } else if let Some(replay) = &self.log_replay {
            self.replay_percent = Some(replay.percent(live));
            return false;
        } else if let Some(replay) = self
            .rumor_replay
            .take_if(|replay| replay.work(live, is_late))
        {
            let of = replay.of();
            let spread = replay.told();
            self.without_beginning = (!spread.is_whole).then_some(of);
            self.follow(Some(spread));
        } else if let Some(replay) = &self.rumor_replay {
            self.replay_percent = Some(replay.percent(live));
            return false;
        }
        self.replay_percent = None;
        true
    }
}
