//! The picture of the room: its seats, its lines, and the messages that move in it.

use crate::analysis::news::News;
use crate::analysis::snapshot;
use crate::analysis::snapshot::titles::Titles;
use crate::analysis::snapshot::{CutLinks, Frame, keep_if_equal};
use crate::base::time::Span;
use crate::draw::layout::Layout;
use crate::page::feature::{Changed, Cx, Feature};
use crate::page::figure::Figure;
use crate::page::picture::action::PictureAction;
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::seat_plan::Planner;
use crate::page::picture::suspicions::suspicions;
use crate::page::subject::following::playground_titles;
use crate::simulation::Simulation;

pub(crate) mod action;
pub(crate) mod animation;
pub(crate) mod dragged_seats;
pub(crate) mod implied_links;
pub(crate) mod notes;
pub(crate) mod seat_plan;
pub(crate) mod shade;
pub(crate) mod suspicions;

/// The time for which the cross of a lost message is shown, in real milliseconds.
const CROSS_MS: f64 = 900.0;

#[derive(Default)]
pub(crate) struct Picture {
    /// `None` chooses one that suits the room.
    layout: Option<Layout>,
    planner: Planner,
    /// The user has clicked something in it, and needs no more invitation.
    is_clicked: bool,
}

impl Feature for Picture {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        // A lesson draws its own.
        cx.route.place().has_room()
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Clock]
    }

    fn refresh(&mut self, changed: Changed, cx: &mut Cx<'_>) {
        let run = cx.session.run();
        if changed == Changed::Run {
            // People keep their seats while another view is open, and *What if* uses them.
            cx.room.seats = self.planner.update(run);
        }
        if changed == Changed::Run && cx.stage.has_picture() {
            let lines = (!cx.story.subject.is_about_book()).then(|| suspicions(run));
            keep_if_equal(&mut cx.room.suspicions, lines.unwrap_or_default());
            keep_if_equal(&mut cx.room.implied_links, implied_links(run));
            keep_if_equal(&mut cx.room.cuts, CutLinks::of(run));
        }

        // The labels of an exchange take the place of the titles.
        let has_titles = cx.room.exchange.is_none();
        let followed = cx.room.highlighted_news().map(|news| news.origin);
        show_frame(
            || {
                if has_titles {
                    playground_titles(run, followed)
                } else {
                    Vec::new()
                }
            },
            cx,
        );
    }

    fn forget_run(&mut self) {
        self.planner = Planner::default();
    }
}

impl Picture {
    pub(crate) fn layout(&self) -> Option<Layout> {
        self.layout
    }

    pub(crate) fn is_clicked(&self) -> bool {
        self.is_clicked
    }

    pub(crate) fn update(&mut self, action: &PictureAction) {
        match action {
            PictureAction::Layout(layout) => self.layout = *layout,
            PictureAction::Clicked => self.is_clicked = true,
        }
    }

    /// Lets the people of a lesson keep their seats in the playground.
    pub(crate) fn keep_seats(&mut self, run: &Simulation, figure: &Figure) {
        if figure.people.len() == run.members().len() {
            self.planner
                .keep_lesson(run, &figure.plan, &figure.widths());
        }
    }
}

/// Gives the animation the moving parts of the run, and the titles for its messages. In a view without a picture only the clock moves.
pub(crate) fn show_frame(titles: impl FnOnce() -> Titles, cx: &Cx<'_>) {
    let run = cx.session.run();
    if run.is_amid_command() {
        return;
    }
    if !cx.stage.has_picture() {
        return cx.animation.show(Frame {
            now: run.now(),
            ..Frame::default()
        });
    }

    cx.animation.set_titles(titles());
    let mut frame = frame_of(run, cx.room.highlighted_news(), cx);
    frame.stop_at_cuts(run);
    if cx.room.is_news_quiet() {
        frame.hide_idle_news(run);
    }
    cx.animation.show(frame);
}

/// Returns the moving parts of a run. A lost message stays among them for [`CROSS_MS`] of real time at the chosen speed.
pub(crate) fn frame_of(run: &Simulation, followed: Option<News>, cx: &Cx<'_>) -> Frame {
    let factor = cx.session.playback.speed().factor.unwrap_or(1.0);
    let ago = Span::from_micros((CROSS_MS * 1_000.0 * factor) as u64);
    snapshot::frame_following(run, run.now() - ago, followed)
}
