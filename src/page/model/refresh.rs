//! Prepares what the page shows of the session: snapshots, highlights and the open panel.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::state::LOG_ROWS_MAX;
use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::snapshot::cards::{LogFocus, Viewer};
use crate::analysis::snapshot::{self, Frame, keep_if_equal};
use crate::analysis::why::{why, why_alive};
use crate::base::time::{SimTime, Span};
use crate::draw::geometry::Density;
use crate::message::{HOME, NodeId, WireMessage};
use crate::page::action::{Place, Tab, View};
use crate::page::env::Effect;
use crate::page::knowledge::matrix::{Matrix, Topic, matrix};
use crate::page::subject::following::playground_titles;
use crate::runs::timeline;
use crate::simulation::Simulation;

/// The time for which the cross of a lost message is shown, in real milliseconds.
const CROSS_MS: f64 = 900.0;
/// The most nodes whose matrix is updated with everything else during playback; larger ones have
/// millions of cells.
const MATRIX_AT_ONCE_MAX: usize = 500;
/// The interval between updates of a larger matrix, in milliseconds.
const MATRIX_MS: f64 = 1_000.0;

impl Model {
    /// Takes a snapshot of the run. An embedded page reports its summary.
    pub(super) fn refresh_snapshot(&mut self) {
        self.snapshot = self.snapshotter.snapshot(self.session.run());

        if self.mode.is_embedded {
            let summary = &self.snapshot.summary;
            self.effects.push(Effect::Report {
                time_us: summary.time_us,
                agreement: summary.coverage,
                messages: summary.sent,
            });
        }
    }

    /// Updates the timeline's strip, with its marks and the name of the run.
    pub(super) fn refresh_strip(&mut self) {
        let history = &self.session.history;
        let mut strip = timeline::strip(history);
        strip.can_undo |= !self.rooms.earlier.is_empty();
        strip.can_redo |= !self.rooms.later.is_empty();
        keep_if_equal(&mut self.strip, strip);
    }

    /// Updates the matrix. While time passes, that of a large room is updated only every [`MATRIX_MS`].
    pub(super) fn refresh_matrix(&mut self) {
        let is_due = self.snapshot.nodes.len() <= MATRIX_AT_ONCE_MAX
            || !self.session.is_moving()
            || self.pace.refreshed_ms - self.knowledge.at_ms >= MATRIX_MS;
        if self.stage.view == View::Matrix && is_due {
            self.knowledge.at_ms = self.pace.refreshed_ms;
            let matrix = self.matrix();
            keep_if_equal(&mut self.knowledge.matrix, matrix);
        }
    }

    /// Returns the matrix with the chosen topic and order.
    pub(super) fn matrix(&self) -> Matrix {
        let knowledge = &self.knowledge;
        matrix(self.session.run(), knowledge.order, knowledge.topic)
    }

    /// Updates what depends on the selected node: the full cards, and the open panel if there is one. In *What if* it also updates the
    /// lists of runs.
    pub(super) fn refresh_panel(&mut self) {
        let is_writing = self.place() == Place::Write;
        let selected = self.node_for_panel(is_writing);
        let named = self.story.room.named_card.map(|card| card.node);
        self.refresh_open_cards(named.or(selected));
        self.refresh_cards(selected);
        if self.stage.view == View::Compare {
            self.refresh_run_lists();
        }

        // The panel of the user's protocol takes the inspector's place.
        if is_writing {
            self.refresh_inspector_tab(Tab::Node, selected);
        } else if self.inspector.is_open {
            self.refresh_inspector_tab(self.inspector.tab, selected);
        }
    }

    /// Returns the node that the open panel is about. Without a selection, the panel of the user's protocol shows the first node.
    fn node_for_panel(&self, is_writing: bool) -> Option<NodeId> {
        // Beside a judge's sentence, the first node would look like the culprit.
        let may_show_first_node = is_writing && self.ruling().is_none();
        if may_show_first_node && self.selection.node.is_none() {
            return self.snapshot.nodes.first().map(|node| node.id);
        }
        self.selection.node
    }

    /// Updates the runs that *What if* lists: those in the browser's storage, and those in the history.
    fn refresh_run_lists(&mut self) {
        let panel = &mut self.inspector.panel;
        keep_if_equal(&mut panel.kept, self.stored_runs.others().collect());
        panel.kept_newer = self.stored_runs.newer;
        panel.is_storage_refused = self.stored_runs.is_refused();
        panel.runs = Rc::new(timeline::runs(&self.session.history));
    }

    /// Updates the data of one tab of the inspector.
    fn refresh_inspector_tab(&mut self, tab: Tab, selected: Option<NodeId>) {
        let run = self.session.run();
        let panel = &mut self.inspector.panel;
        match tab {
            Tab::Node => panel.detail = selected.and_then(|id| self.snapshotter.detail(run, id)),
            Tab::Log => self.refresh_log_tab(selected),
            Tab::Run => {
                panel.budget = Some(Rc::new(snapshot::traffic(run)));
                panel.held = Some((self.session.history.held(), self.env.memory_bytes()));
            }
            Tab::Flights => {
                let (rows, total) = snapshot::flights(run, &self.inspector.log.filter.text);
                panel.flights = Rc::new(rows);
                panel.flights_total = total;
            }
            Tab::Send => self.refresh_draft(),
        }
    }

    /// Updates the inspector's log, and the details of the node that it is limited to.
    fn refresh_log_tab(&mut self, selected: Option<NodeId>) {
        let run = self.session.run();
        let panel = &mut self.inspector.panel;
        let log = &mut self.inspector.log;
        log.filter.node = if log.is_of_selected { selected } else { None };
        log.filter.range = self.selection.range;
        panel.detail = log
            .filter
            .node
            .and_then(|id| self.snapshotter.detail(run, id));

        // One extra row tells whether there are more.
        let mut rows = snapshot::log(run, &log.filter, log.rows + 1);
        panel.log_has_more = rows.len() > log.rows && log.rows < LOG_ROWS_MAX;
        rows.truncate(log.rows);
        panel.log = Rc::new(rows);

        let length = run.journal().length();
        panel.log_held_back = log.filter.before.map_or(0, |before| length - before);
        panel.log_dropped = run.journal().dropped();
    }

    /// Updates the full cards: all of them, or during playback those in sight and that of the selected node. Also updates the room's
    /// verdicts and the cards' round bars.
    fn refresh_cards(&mut self, selected: Option<NodeId>) {
        let run = self.session.run();
        if run.is_amid_command() {
            return;
        }

        let mut open = self.story.room.full_card_nodes.to_vec();
        // Beside the editor, the selected node has a panel with its card's content.
        open.extend(selected.filter(|id| self.place() == Place::Write && !open.contains(id)));
        let in_sight = self.nodes_with_cards_in_sight(selected);
        let viewer = self.session.playback.is_playing.then_some(Viewer {
            now_ms: self.pace.refreshed_ms,
            in_sight: &in_sight,
        });
        let lists_all = self.stage.density == Some(Density::Full);
        self.snapshotter.focus_logs(self.log_focus());
        self.snapshotter
            .update_cards(run, &self.snapshot, &open, lists_all, viewer);
        let cards = self.snapshotter.cards();
        self.story.room.update_verdicts(&cards);

        let nodes: Vec<NodeId> = cards.contents().map(|card| card.id).collect();
        let speed = self.session.playback.speed();
        self.story.round_bars = self.story.round_bars.updated(run, &nodes, speed);
    }

    /// Returns the selected node, and the nodes whose full cards are on the screen. A node may be listed twice.
    fn nodes_with_cards_in_sight(&self, selected: Option<NodeId>) -> Vec<NodeId> {
        let mut in_sight = Vec::from_iter(selected);
        let has_cards = self.stage.view == View::Cards
            || self.stage.view == View::Both && self.place() != Place::Write;
        if has_cards {
            let ids = self.session.run().members().ids();
            let listed = ids.get(self.stage.cards_in_sight.clone());
            in_sight.extend(listed.unwrap_or_default());
            in_sight.extend(self.story.room.full_card_nodes.iter());
        }
        in_sight
    }

    /// Returns what the logs keep in sight. In a puzzle, and beside a script, every message matters.
    fn log_focus(&self) -> LogFocus {
        let room = &self.story.room;
        let ids = self.session.run().members().ids();
        let news = room
            .followed_news
            .as_ref()
            .map(|followed| followed.audience.news);
        let arrows = room.exchange.iter().flat_map(|exchange| &exchange.arrows);

        LogFocus {
            book: news.map(|news| (news.origin, news.version)),
            title: news.map(|news| news.book),
            is_about_book: self.story.subject.is_about_book(),
            is_under_judge: self.is_under_judge(),
            exchange: arrows
                .filter_map(|arrow| {
                    Some((*ids.get(arrow.from)?, *ids.get(arrow.to)?, arrow.sent_at))
                })
                .collect(),
            front: room.rules.map(|entry| entry.layer),
            is_news_quiet: room.is_news_quiet(),
            is_everything: self.place() == Place::Write || self.screens.lesson.puzzle.is_some(),
            has_unnoticed: self.place() == Place::Write,
        }
    }

    /// Notes the cards that have come into sight, and updates them.
    pub(super) fn show_cards(&mut self, indexes: std::ops::Range<usize>) {
        self.stage.cards_in_sight = indexes;
        if self.session.playback.is_playing {
            self.changed(Change::Panel);
        }
    }

    /// Updates what the handwritten message would do, and what it has done.
    fn refresh_draft(&mut self) {
        let command = self.send_command();
        let delivered = self.delivery_in_sight();
        let parsed = WireMessage::read(&self.send_panel.draft.text).ok();
        let about = parsed
            .as_ref()
            .and_then(|parsed| self.origin_in_room(&parsed.message));

        let run = self.session.run();
        let draft = &mut self.send_panel.draft;
        draft.delivered = delivered;
        draft.about = about;
        let outcome = match command {
            Ok((receiver, command)) => {
                draft.notes = Rc::new(parsed.map(|parsed| parsed.notes).unwrap_or_default());
                snapshot::Preview::of(run, receiver, &command, draft.delivered.is_some())
            }
            Err(why) => Err(why),
        };
        draft.outcome = Some(outcome.map(Rc::new).map_err(Rc::from));
    }

    /// Returns the time and the effect of the handwritten message's last delivery, if that was to the selected node. It stays visible
    /// until the user goes back before it or to another run.
    fn delivery_in_sight(&self) -> Option<(SimTime, Rc<snapshot::Preview>)> {
        let (run_id, delivered_at, happened) = self.send_panel.delivered.as_ref()?;
        let is_in_sight = *run_id == self.session.history.current().id
            && Some(happened.node) == self.selection.node
            && *delivered_at <= self.session.run().now();
        is_in_sight.then(|| (*delivered_at, Rc::clone(happened)))
    }

    /// Returns the node of the room whose address and port a handwritten message has.
    fn origin_in_room(&self, wire: &WireMessage) -> Option<NodeId> {
        if wire.address != HOME {
            return None;
        }
        let origin = self
            .snapshot
            .nodes
            .iter()
            .find(|node| node.port == wire.port)?;
        Some(origin.id)
    }

    /// Answers the question about a cell.
    pub(super) fn refresh_answer(&mut self) {
        let explain = match (self.stage.view, self.knowledge.topic) {
            (View::Matrix, Topic::Alive) => why_alive,
            _ => why,
        };
        let cell = self.selection.cell;
        let answer = cell.and_then(|(node, origin)| explain(self.session.run(), node, origin));
        self.inspector.panel.answer = answer.map(Rc::new);
    }

    /// Updates the highlights: those of the open message or the thing under the pointer, or else those of the inspector's answer
    /// to *Why?* A lesson has its own highlights.
    pub(super) fn refresh_lit(&mut self) {
        let open_message = self.story.room.open_message.map(Pointed::Message);
        let mut lit = if self.route.has_lesson() {
            self.heard_in_lesson()
        } else if let Some(pointed) = open_message.or(self.selection.pointed) {
            Highlights::of(self.session.run(), pointed)
        } else if let Some(answer) = &self.inspector.panel.answer {
            Highlights::of_chain(answer.node, answer.origin, &answer.chain)
        } else {
            Highlights::default()
        };
        if self.mode.is_presenting {
            lit.named = self.nodes_to_name_first(&lit);
        }
        keep_if_equal(&mut self.selection.lit, lit);
    }

    /// Returns the nodes under the pointer, or else those in the caption. While time passes they stay the same, so that no name moves.
    fn nodes_to_name_first(&self, lit: &Highlights) -> Vec<NodeId> {
        if self.selection.pointed.is_some() && !self.route.has_lesson() {
            return lit.nodes.clone();
        }
        if self.session.is_moving() {
            return self.selection.lit.named.clone();
        }

        // Right after a command or a suspicion the caption tells of that event, so the event's nodes come first.
        let mut named = nodes_of_present_entry(self.session.run());
        named.extend(&self.story.pacer.shown().named);
        named
    }

    /// Gives the animation the moving parts of the run, and the titles for its messages.
    pub(super) fn refresh_frame(&self) {
        let run = self.session.run();
        if run.is_amid_command() {
            return;
        }

        if let Some(puzzle) = &self.screens.lesson.puzzle {
            let mut frame = self.frame_of(run);
            self.animation
                .set_titles(puzzle.label_messages(run, &mut frame));
            self.animation.show(frame);
        } else if matches!(self.stage.view, View::Both | View::Picture) {
            self.refresh_message_titles(run);
            let mut frame = self.frame_of(run);
            frame.stop_at_cuts(run);
            if self.story.room.is_news_quiet() {
                frame.hide_idle_news(run);
            }
            self.animation.show(frame);
        } else {
            // In views without a picture only the clock moves.
            self.animation.show(Frame {
                now: run.now(),
                ..Frame::default()
            });
        }
    }

    /// Gives the animation the titles for the messages in the picture. Outside a lesson, there are none while an exchange is followed.
    fn refresh_message_titles(&self, run: &Simulation) {
        let titles = if self.route.has_lesson() {
            self.lesson_titles()
        } else if self.story.room.exchange.is_some() {
            Vec::new()
        } else {
            let followed = self.followed_news().map(|news| news.origin);
            playground_titles(run, followed)
        };
        self.animation.set_titles(titles);
    }

    /// Returns the moving parts of a run. A lost message stays among them for [`CROSS_MS`] of real time at the chosen speed.
    pub(super) fn frame_of(&self, run: &Simulation) -> Frame {
        let factor = self.session.playback.speed().factor.unwrap_or(1.0);
        let ago = Span::from_micros((CROSS_MS * 1_000.0 * factor) as u64);
        snapshot::frame_following(run, run.now() - ago, self.followed_news())
    }
}

/// Returns the nodes that the latest entry of the journal is about: those that its command names, or else its own. Returns none if time
/// has passed since that entry.
fn nodes_of_present_entry(run: &Simulation) -> Vec<NodeId> {
    let Some((_, entry)) = run.journal().latest_first().next() else {
        return Vec::new();
    };
    if entry.at != run.now() {
        return Vec::new();
    }

    match entry.what.line() {
        Some(line) => line.nodes.clone(),
        None => vec![entry.node],
    }
}
