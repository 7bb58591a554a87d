//! The followed book in the views beside the room: its trace, and the replay that reads what the log has dropped.

use std::rc::Rc;

use super::Model;
use crate::analysis::book_trace::BookTrace;
use crate::analysis::exchange::Exchange;
use crate::analysis::lanes::tree::Tree;
use crate::analysis::news::{Audience, News};
use crate::base::time::SimTime;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::page::action::View;
use crate::page::spread::book_curve::{Bill, BookCurve, missing_in_words};
use crate::page::subject::following::usual_news;
use crate::runs::history::{History, RunId};
use crate::simulation::Simulation;

#[derive(Default)]
pub(crate) struct FollowedBook {
    /// The run that the trace belongs to.
    run: Option<RunId>,
    pub(super) trace: Option<BookTrace>,
    /// An earlier state of the run, and the time up to which the views need its log.
    replay: Option<(Box<Simulation>, SimTime)>,
    /// The messages that belong to the book without carrying it, and the number of commands and the end of the time that they cover.
    pub(super) causes: Option<Exchange>,
    causes_of: Option<(usize, SimTime)>,
    pub curve: Option<Rc<BookCurve>>,
    pub tree: Option<Rc<Tree>>,
    pub bill: Option<Rc<Bill>>,
    /// The sentence about the nodes without the book.
    pub missing: Rc<str>,
}

impl FollowedBook {
    pub(crate) fn is_replaying(&self) -> bool {
        self.replay.is_some()
    }

    /// Replays until `is_late` returns true, or the trace has all that it needs. Returns whether it has.
    pub(super) fn work(&mut self, live: &Simulation, is_late: &dyn Fn() -> bool) -> bool {
        let (Some(trace), Some((past, needed_until))) = (&mut self.trace, &mut self.replay) else {
            return true;
        };
        let slice = || {
            let followed = past.follow_until(live, SimTime::MAX, WORK_PER_LOOK);
            followed.expect("BUG: a run does not follow itself");
            trace.read(past);
            (trace.can_read(live) || trace.read_until > *needed_until).then_some(())
        };
        let is_done = in_slices(is_late, slice).is_some();
        if is_done {
            self.replay = None;
        }
        is_done
    }

    /// Reads on in the log, or begins another trace. `audience` is that of the live edge.
    fn read(&mut self, history: &History, audience: &Audience) {
        let run = history.current();
        let news = audience.news;
        if self.run != Some(run.id) || self.trace.as_ref().is_none_or(|trace| trace.news != news) {
            // The tables tell when a book began only while its owner has it.
            let earliest = audience.hearers().map(|(_, hearing)| hearing.at).min();
            let began_at = earliest
                .filter(|_| audience.has(audience.origin))
                .unwrap_or(SimTime::ZERO);
            *self = Self {
                run: Some(run.id),
                trace: Some(BookTrace::begin(&history.checkpoint_before(began_at), news)),
                ..Self::default()
            };
        }

        if let Some(trace) = self
            .trace
            .as_mut()
            .filter(|trace| trace.can_read(run.live()))
        {
            trace.read(run.live());
        }
    }

    /// Updates the causes, for the time in which the book spreads. A flood has none, and a crowd has no space for them.
    fn find_causes(&mut self, history: &History) {
        let live = history.current().live();
        let protocol = live.choice().about();
        let trace = self
            .trace
            .as_ref()
            .filter(|_| live.is_marked() && !protocol.floods);
        let Some(trace) = trace else {
            self.causes = None;
            self.causes_of = None;
            return;
        };

        let (from, until) = trace.window(trace.last_heard_at, live);
        let commands = live.commands().len();
        if self
            .causes_of
            .is_none_or(|(given, covered)| given != commands || covered < until)
        {
            // The window grows with each node that hears.
            let covered = until + until.since(from) + live.round();
            let began_at = trace.began_at().unwrap_or(from);
            // A digest may be on its way before the book is picked.
            let replay = history.retrace(began_at - live.round(), covered);
            self.causes = Exchange::of_causes(&replay, trace.news);
            self.causes_of = Some((commands, covered));
        }
    }

    /// Starts or ends the replay. It is needed for a gap that is in sight, or in which the book's audience has changed.
    fn plan_replay(&mut self, history: &History, audience: &Audience, shown_until: SimTime) {
        let live = history.current().live();
        let Some(trace) = &self.trace else { return };
        let count = trace.count();
        let is_up_to_date = trace.began_at().is_some()
            && (count.heard, count.alive) == (audience.heard, audience.alive);
        let needed_until = if is_up_to_date {
            shown_until.max(audience.last_heard_at())
        } else {
            live.now()
        };

        let past = self.replay.take().map(|(past, _)| past);
        if !trace.can_read(live) && trace.read_until <= needed_until {
            let past =
                past.unwrap_or_else(|| Box::new(history.checkpoint_before(trace.read_until)));
            self.replay = Some((past, needed_until));
        }
    }
}

impl Model {
    /// Returns whether the view can show the spread of one book.
    pub(super) fn is_view_of_spread(&self) -> bool {
        matches!(self.stage.view, View::Lanes | View::Tree | View::Curves)
    }

    /// Returns the book for such a view while the caption is about none, because all books at once cannot be read.
    pub(super) fn default_book(&self) -> Option<News> {
        let run = self.session.run();
        let is_about_books = run.tells_favourites()
            && !run.choice().about_membership().keeps_watch
            && self.story.room.standing.is_none();
        if !self.is_view_of_spread() || !is_about_books {
            return None;
        }
        let shown = self
            .followed_news()
            .and_then(|news| News::newest(run, news.origin));
        shown.or_else(|| usual_news(run))
    }

    /// Returns the book that those views are about: that of the exchange, or else the one that the room follows.
    pub(super) fn book_in_view(&self) -> Option<News> {
        if !self.is_view_of_spread() || self.selection.follows_wave() {
            return None;
        }
        match self.exchange_in_view() {
            Some(exchange) => exchange.news,
            // While a node is doubted, the room is about that, unless the visitor has made a book its subject.
            None => self
                .followed_news()
                .filter(|_| !self.story.room.asks_who_is_alive),
        }
    }

    /// Updates the trace of that book, its curve and its cost.
    pub(super) fn refresh_followed_book(&mut self) {
        let history = &self.session.history;
        let live = history.current().live();
        // The log cannot show a book that a script sends in a format of its own.
        let news = self
            .book_in_view()
            .filter(|news| !live.may_hide_book_of(news.origin));
        let Some(audience) = news.and_then(|news| Audience::of(live, news)) else {
            self.book = FollowedBook::default();
            return;
        };

        let run = self.session.run();
        let present = Audience::of(run, audience.news).filter(|_| self.stage.view != View::Lanes);
        self.book.read(history, &audience);
        if self.stage.view == View::Lanes {
            self.book.find_causes(history);
        }
        let counts = self
            .book
            .trace
            .as_ref()
            .map_or(&[][..], |trace| &trace.counts);
        self.book.bill = present
            .as_ref()
            .and_then(|present| Bill::of(run, present, counts))
            .map(Rc::new);
        self.book.missing = present
            .map(|present| missing_in_words(run, &present))
            .unwrap_or_default()
            .into();

        self.book.curve = self
            .book
            .trace
            .as_ref()
            .filter(|_| self.stage.view == View::Curves)
            .map(|trace| {
                let fitting = self
                    .charts
                    .with_other_seeds(trace.window(trace.count().at, live));
                let window = self.selection.range.unwrap_or(fitting);
                Rc::new(BookCurve::of(trace, live, window, &|index| {
                    history.current().command_source(index)
                }))
            });
        let trace = self
            .book
            .trace
            .as_ref()
            .filter(|_| self.stage.view == View::Tree);
        let tree = trace.map(|trace| Tree::of_book(trace, live.directory()));
        if self.book.tree.as_deref() != tree.as_ref() {
            self.book.tree = tree.map(Rc::new);
        }

        let shown_until = self
            .book
            .curve
            .as_ref()
            .map_or_else(|| self.lanes_window().1, |curve| curve.until);
        self.book.plan_replay(history, &audience, shown_until);
    }
}
