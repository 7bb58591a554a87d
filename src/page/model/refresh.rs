//! Prepares what the page shows of the session: snapshots, highlights and the open panel.

use std::rc::Rc;

use super::Model;
use super::state::LOG_ROWS_MAX;
use crate::analysis::why::{why, why_alive};
use crate::base::time::Span;
use crate::display::geometry::{Density, FULL_CARDS_MAX};
use crate::display::highlight::{Highlights, Pointed};
use crate::display::matrix::{Matrix, Topic, matrix};
use crate::display::snapshot::cards::{LogFocus, TABLE_ROWS_MAX, Viewer};
use crate::display::snapshot::{self, Frame, keep_if_equal};
use crate::history::timeline;
use crate::message::{HOME, NodeId, WireMessage};
use crate::page::action::{Place, Tab, View};
use crate::page::env::Effect;
use crate::page::room::following::playground_titles;

use crate::simulation::Simulation;

/// The time for which the cross of a lost message is shown, in real milliseconds.
const CROSS_MS: f64 = 900.0;
/// The most nodes whose matrix is updated with everything else during playback; larger ones have
/// millions of cells.
const MATRIX_AT_ONCE_MAX: usize = 500;
/// The interval between updates of a larger matrix, in milliseconds.
const MATRIX_MS: f64 = 1_000.0;

impl Model {
    pub(super) fn refresh(&mut self) {
        let run = self.session.run();
        if run.is_amid_command() {
            // The state within a command is not shown; the command is soon finished.
            return self.refresh_words();
        }
        let members = run.members().len();
        let rows = match members {
            0..=FULL_CARDS_MAX => TABLE_ROWS_MAX,
            _ => self.stage.density.map_or(0, Density::rows),
        };
        self.snapshot = self.snapshotter.snapshot(run, rows);
        if self.mode.is_embedded {
            let summary = &self.snapshot.summary;
            self.effects.push(Effect::Report {
                time_us: summary.time_us,
                agreement: summary.coverage,
                messages: summary.sent,
            });
        }
        // Undo makes a new run too, but that is nothing to know.
        let history = &self.session.history;
        let mut strip = timeline::strip_with_marks(history, history.marks_without_undos());
        strip.before = self.stored_runs.before().map(str::to_owned);
        let is_by_undo_alone = history.current().fork.is_some() && !history.is_on_chosen_fork();
        if is_by_undo_alone && self.stage.view != View::Compare {
            strip.run.clear();
        }
        keep_if_equal(&mut self.strip, strip);
        self.refresh_lesson();
        self.refresh_following();
        self.refresh_rumors();
        let is_due = members <= MATRIX_AT_ONCE_MAX
            || !self.session.is_moving()
            || self.pace.refreshed_ms - self.knowledge.at_ms >= MATRIX_MS;
        if self.stage.view == View::Matrix && is_due {
            self.knowledge.at_ms = self.pace.refreshed_ms;
            let matrix = self.matrix();
            keep_if_equal(&mut self.knowledge.matrix, matrix);
        }
        if self.stage.view == View::Lanes {
            self.refresh_lanes();
        }
        self.refresh_charts();
        self.refresh_comparison();
        self.refresh_words();
        self.refresh_panel();
        self.refresh_form();
        self.refresh_message();
        self.refresh_answer();
        self.refresh_frame();
        if !self.session.is_moving() {
            self.refresh_shared();
        }
    }

    /// Returns the matrix with the chosen topic and order.
    pub(super) fn matrix(&self) -> Matrix {
        let knowledge = &self.knowledge;
        matrix(self.session.run(), knowledge.order, knowledge.topic)
    }

    /// Updates what depends on the selected node: the full cards, and the open panel if there is one.
    pub(super) fn refresh_panel(&mut self) {
        // The panel of the user's protocol takes the inspector's place, and shows a node even if none is selected. Beside a judge's
        // sentence, that node would look like the culprit.
        let is_writing = self.place() == Place::Write;
        let shows_any = is_writing && self.ruling().is_none();
        let first = self.snapshot.nodes.first().filter(|_| shows_any);
        let selected = self.selection.node.or(first.map(|node| node.id));
        let named = self.story.room.named_card.map(|card| card.node);
        self.refresh_open_cards(named.or(selected));
        self.refresh_cards(selected);
        let simulation = self.session.run();
        if self.stage.view == View::Compare {
            let panel = &mut self.inspector.panel;
            keep_if_equal(&mut panel.kept, self.stored_runs.others().collect());
            panel.kept_newer = self.stored_runs.newer;
            panel.is_storage_refused = self.stored_runs.is_refused();
            panel.runs = Rc::new(timeline::runs(&self.session.history));
        }
        if !self.inspector.is_open && !is_writing {
            return;
        }
        let tab = if is_writing {
            Tab::Node
        } else {
            self.inspector.tab
        };
        let panel = &mut self.inspector.panel;
        let log = &mut self.inspector.log;
        match tab {
            Tab::Faults | Tab::History => {}
            Tab::Node => {
                panel.detail = selected.and_then(|id| self.snapshotter.detail(simulation, id));
            }
            Tab::Log => {
                log.filter.node = selected.filter(|_| log.is_of_selected);
                panel.detail = log
                    .filter
                    .node
                    .and_then(|id| self.snapshotter.detail(simulation, id));
                log.filter.range = self.selection.range;
                let mut rows = snapshot::brief_log(simulation, &log.filter, log.rows + 1);
                panel.log_has_more = rows.len() > log.rows && log.rows < LOG_ROWS_MAX;
                rows.truncate(log.rows);
                panel.log = Rc::new(rows);
                let length = simulation.journal().length();
                panel.log_held_back = log.filter.before.map_or(0, |before| length - before);
                panel.log_dropped = simulation.journal().dropped();
            }
            Tab::Run => {
                panel.budget = Some(Rc::new(snapshot::traffic(simulation)));
                panel.held = Some((self.session.history.held(), self.env.memory_bytes()));
            }
            Tab::Flights => {
                let (rows, total) = snapshot::flights(simulation, &log.filter.text);
                panel.flights = Rc::new(rows);
                panel.flights_total = total;
            }
            Tab::Send => self.refresh_draft(),
        }
    }

    /// Updates the full cards: all of them, or during playback those in sight and that of the selected node.
    fn refresh_cards(&mut self, selected: Option<NodeId>) {
        let run = self.session.run();
        if run.is_amid_command() {
            return;
        }
        let open = &self.story.room.full_card_nodes;
        let mut in_sight: Vec<NodeId> = selected.into_iter().collect();
        if self.stage.view == View::Cards
            || self.stage.view == View::Both && self.place() != Place::Write
        {
            let listed = run.members().ids().get(self.stage.cards_in_sight.clone());
            in_sight.extend(listed.into_iter().flatten().chain(open.iter()));
        }
        let viewer = self.session.playback.is_playing.then_some(Viewer {
            now_ms: self.pace.refreshed_ms,
            in_sight: &in_sight,
        });
        self.snapshotter.focus_logs(self.log_focus());
        self.snapshotter
            .update_cards(run, &self.snapshot, open, viewer);
        let cards = self.snapshotter.cards();
        self.story.room.update_verdicts(&cards);

        let nodes: Vec<NodeId> = cards.contents().map(|card| card.id).collect();
        let speed = self.session.playback.speed();
        self.story.round_bars = self.story.round_bars.updated(run, &nodes, speed);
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
            is_about_book: self.story.teller.is_about_book(),
            is_under_judge: self.is_under_judge(),
            exchange: arrows
                .filter_map(|arrow| {
                    Some((*ids.get(arrow.from)?, *ids.get(arrow.to)?, arrow.sent_at))
                })
                .collect(),
            is_everything: self.place() == Place::Write || self.screens.lesson.puzzle.is_some(),
        }
    }

    /// Notes the cards that have come into sight, and updates them.
    pub(super) fn show_cards(&mut self, indexes: std::ops::Range<usize>) {
        self.stage.cards_in_sight = indexes;
        if self.session.playback.is_playing {
            self.refresh_panel();
        }
    }

    /// Updates what the handwritten message would do, and what it has done.
    fn refresh_draft(&mut self) {
        let simulation = self.session.run();
        let command = self.send_command();
        let draft = &mut self.send_panel.draft;
        // The effect of a delivery stays visible until the user goes back before it or to another run.
        let run = self.session.history.current().id;
        let now = simulation.now();
        let delivered = self
            .send_panel
            .delivered
            .as_ref()
            .filter(|(of, at, happened)| {
                (*of, Some(happened.before.id)) == (run, self.selection.node) && *at <= now
            });
        draft.delivered = delivered.map(|(_, at, happened)| (*at, Rc::clone(happened)));
        let read = WireMessage::read(&draft.text).ok();
        draft.about = read.as_ref().and_then(|read| {
            let is_here = read.message.address == HOME;
            let mut nodes = self.snapshot.nodes.iter();
            Some(
                nodes
                    .find(|node| is_here && node.port == read.message.port)?
                    .id,
            )
        });
        let outcome = command.and_then(|(id, command)| {
            draft.notes = Rc::new(read.map(|read| read.notes).unwrap_or_default());
            snapshot::Preview::of(simulation, id, &command, draft.delivered.is_some())
        });
        draft.outcome = Some(outcome.map(Rc::new).map_err(Rc::from));
    }

    /// Answers the question about a cell, and highlights the path of the answer.
    pub(super) fn refresh_answer(&mut self) {
        let why = match (self.stage.view, self.knowledge.topic) {
            (View::Matrix, Topic::Alive) => why_alive,
            _ => why,
        };
        let cell = self.selection.cell;
        let answer = cell.and_then(|(node, origin)| why(self.session.run(), node, origin));
        self.inspector.panel.answer = answer.map(Rc::new);
        self.refresh_lit();
    }

    /// Updates the highlights: those of the open message or the thing under the pointer, or else of the answer.
    pub(super) fn refresh_lit(&mut self) {
        let open_message = self.story.room.open_message.map(Pointed::Message);
        let mut lit = match open_message.or(self.selection.pointed) {
            _ if self.route.has_lesson() => self.heard_in_lesson(),
            Some(pointed) => Highlights::of(self.session.run(), pointed),
            None => match &self.inspector.panel.answer {
                Some(answer) => Highlights::of_chain(answer.node, answer.origin, &answer.chain),
                None => Highlights::default(),
            },
        };
        if self.mode.is_presenting {
            lit.named = self.named_first(&lit);
        }
        keep_if_equal(&mut self.selection.lit, lit);
    }

    /// Returns the nodes under the pointer, or else those in the caption. While time passes they stay the same, so that no name moves.
    fn named_first(&self, lit: &Highlights) -> Vec<NodeId> {
        if self.selection.pointed.is_some() && !self.route.has_lesson() {
            return lit.nodes.clone();
        }
        if self.session.is_moving() {
            return self.selection.lit.named.clone();
        }

        // At a command or a suspicion the caption tells of that event.
        let run = self.session.run();
        let latest = run.journal().latest_first().next().map(|(_, entry)| entry);
        let mut named = match latest.filter(|entry| entry.at == run.now()) {
            Some(entry) => entry
                .what
                .line()
                .map_or(vec![entry.node], |line| line.nodes.clone()),
            None => Vec::new(),
        };
        named.extend(
            self.story
                .teller
                .shown()
                .iter()
                .flat_map(|story| &story.named),
        );
        named
    }

    pub(super) fn refresh_frame(&self) {
        if self.session.run().is_amid_command() {
            return;
        }
        let run = self.session.run();
        if let Some(puzzle) = &self.screens.lesson.puzzle {
            let mut frame = self.frame_of(run);
            self.animation
                .set_titles(puzzle.label_messages(run, &mut frame));
            return self.animation.show(frame);
        }
        let has_picture = matches!(self.stage.view, View::Both | View::Picture | View::Compare);
        if has_picture {
            let followed = self.followed_news().map(|news| news.origin);
            self.animation.set_titles(if self.route.has_lesson() {
                self.lesson_titles()
            } else if self.story.room.exchange.is_some() {
                Vec::new()
            } else {
                playground_titles(run, followed)
            });
        }
        self.animation.show(if has_picture {
            self.frame_of(run)
        } else {
            // In other views only the clock moves.
            Frame {
                now: run.now(),
                ..Frame::default()
            }
        });
    }

    /// Returns the moving parts of a run.
    pub(super) fn frame_of(&self, run: &Simulation) -> Frame {
        let factor = self.session.playback.speed().factor.unwrap_or(1.0);
        let ago = Span::from_micros((CROSS_MS * 1_000.0 * factor) as u64);
        snapshot::frame_following(run, run.now() - ago, self.followed_news())
    }
}
