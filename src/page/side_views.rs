//! The views *Messages* and *Spread*, which read one trace of what is followed.

use crate::analysis::news::News;
use crate::page::action::View;
use crate::page::feature::{Changed, Cx, Feature, Work};
use crate::page::messages::Messages;
use crate::page::messages::action::MessagesAction;
use crate::page::room::view::RoomView;
use crate::page::side_views::book::FollowedBook;
use crate::page::side_views::trace::Trace;
use crate::page::spread::SpreadCharts;
use crate::page::spread::action::SpreadAction;
use crate::page::subject::following::usual_news;
use crate::runs::history::RunId;
use crate::simulation::Simulation;

pub(crate) mod book;
pub(crate) mod room_facts;
pub(crate) mod trace;

#[derive(Default)]
pub(crate) struct SideViews {
    /// The run that the trace and the views have read.
    run: Option<RunId>,
    trace: Trace,
    messages: Messages,
    spread: SpreadCharts,
    /// The latest work was a replay for the trace.
    has_replayed: bool,
}

impl Feature for SideViews {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.shows_room() && cx.stage.is_view_of_spread()
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Selection, Changed::Charts]
    }

    fn refresh(&mut self, changed: Changed, cx: &mut Cx<'_>) {
        let view = cx.stage.view;
        if changed == Changed::Selection {
            if view == View::Lanes {
                self.messages.draw_diagram(&self.trace, cx);
            } else if view == View::Curves {
                self.spread.draw(&self.trace, cx);
            }
            return;
        }

        let history = &cx.session.history;
        if self.run.replace(history.current().id) != Some(history.current().id) {
            self.trace.forget_reading();
            self.spread = SpreadCharts::default();
        }
        if view != View::Lanes {
            self.messages.forget_log();
        }

        let audience = self.trace.read(cx);
        let shown_until = match view {
            View::Lanes => self.messages.draw_diagram(&self.trace, cx),
            View::Tree => self.messages.draw_tree(&self.trace, cx),
            _ => self.spread.draw(&self.trace, cx),
        };
        if let Some(audience) = audience {
            self.trace.book.plan_replay(history, &audience, shown_until);
        }
    }

    fn hide(&mut self) {
        self.trace.book = FollowedBook::default();
        self.messages.forget_log();
    }

    fn forget_run(&mut self) {
        self.run = None;
        self.trace.forget_wave();
        self.trace.forget_reading();
        self.messages.forget_run();
        self.spread = SpreadCharts::default();
    }

    fn offer_work(&mut self, cx: &Cx<'_>) -> Option<Work> {
        if self.trace.is_replaying(cx.stage.view) {
            return Some(Work::FOR_VIEW);
        }
        (cx.stage.view == View::Curves && self.spread.has_work()).then_some(Work::EXTRA)
    }

    fn work(&mut self, _: f64, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        self.has_replayed = self.trace.is_replaying(cx.stage.view);
        if self.has_replayed {
            self.trace
                .replay(cx.session.history.current().live(), is_late)
        } else {
            self.spread.work(is_late, cx)
        }
    }

    fn show_work(&mut self, is_done: bool, cx: &mut Cx<'_>) {
        if !self.has_replayed {
            self.spread.show_work(cx);
        }
        // Until the replay of a rumor is over, only its progress changes.
        if is_done || !self.has_replayed || self.trace.book.is_replaying() {
            cx.changed(Changed::Charts);
        }
    }
}

impl SideViews {
    pub(crate) fn trace(&self) -> &Trace {
        &self.trace
    }

    pub(crate) fn messages(&self) -> &Messages {
        &self.messages
    }

    pub(crate) fn spread(&self) -> &SpreadCharts {
        &self.spread
    }

    pub(crate) fn update_messages(&mut self, action: MessagesAction, cx: &mut Cx<'_>) {
        self.messages.update(action, &self.trace, cx);
    }

    pub(crate) fn update_spread(&mut self, action: &SpreadAction, cx: &mut Cx<'_>) {
        self.spread.update(action, &self.trace, cx);
    }

    /// Follows one wave, or again what the room follows.
    pub(crate) fn follow_wave(&mut self, rumor: Option<u64>, cx: &mut Cx<'_>) {
        self.trace.choose_wave(rumor, cx.room.follow_choice);
        cx.changed(Changed::Run);
    }

    pub(crate) fn forget_event(&mut self) {
        self.messages.forget_event();
    }

    pub(crate) fn forget_wave(&mut self) {
        self.trace.forget_wave();
    }
}

/// Returns the book for these views while the caption is about none, because all books at once cannot be read.
pub(crate) fn default_book(run: &Simulation, room: &RoomView) -> Option<News> {
    let is_about_books = run.tells_favourites()
        && !run.choice().about_membership().keeps_watch
        && room.standing.is_none();
    if !is_about_books {
        return None;
    }
    let shown = room
        .highlighted_news()
        .and_then(|news| News::newest(run, news.origin));
    shown.or_else(|| usual_news(run))
}
