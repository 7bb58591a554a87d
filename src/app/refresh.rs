//! Prepares what the page shows of the session: snapshots, captions and the open panel.

use std::rc::Rc;

use yew::AttrValue;

use super::App;
use super::browser::{self, document};
use crate::analysis::why::{why, why_alive};
use crate::base::english::capital;
use crate::base::time::{SimTime, Span};
use crate::display::caption;
use crate::display::geometry::{Density, FULL_CARDS_MAX};
use crate::display::highlight::{Highlights, Pointed};
use crate::display::matrix::{Matrix, Topic, matrix};
use crate::display::snapshot::cards::{TABLE_ROWS_MAX, Viewer};
use crate::display::snapshot::{self, Frame, keep_if_equal};
use crate::history::timeline;
use crate::message::{HOME, NodeId, WireMessage};
use crate::page::action::{Dialog, Place, Tab, Theme, View};
use crate::page::notices::{self, Words};
use crate::page::room::following::playground_titles;
use crate::page::story::Story;

use crate::scenario::link::Extent;
use crate::simulation::Simulation;

/// The caption's addition where an opened run ends.
const ENDED: &str = "The recording ends here; press Play to go on.";
/// The time for which the cross of a lost message is shown, in real milliseconds.
const CROSS_MS: f64 = 900.0;
/// The most log rows on the page.
pub(super) const LOG_ROWS_MAX: usize = 400;
/// The most nodes whose matrix is updated with everything else during playback; larger ones have
/// millions of cells.
const MATRIX_AT_ONCE_MAX: usize = 500;
/// The interval between updates of a larger matrix, in milliseconds.
const MATRIX_MS: f64 = 1_000.0;

impl App {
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
            browser::report(summary.time_us, summary.coverage, summary.sent);
        }
        let mut strip = timeline::strip(&self.session.history);
        strip.before = self.stored_runs.before().map(str::to_owned);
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
        self.refresh_title();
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
        // The panel of the user's protocol takes the inspector's place, and always shows a node.
        let is_writing = self.place() == Place::Write;
        let first = self.snapshot.nodes.first().filter(|_| is_writing);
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
        let (panel, log) = (&mut self.inspector.panel, &mut self.inspector.log);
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
                panel.held = Some((self.session.history.held(), browser::memory_bytes()));
            }
            Tab::Flights => {
                let (rows, total) = snapshot::flights(simulation, &log.filter.text);
                (panel.flights, panel.flights_total) = (Rc::new(rows), total);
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
        self.snapshotter
            .update_cards(run, &self.snapshot, open, viewer);
        self.story.room.update_verdicts(&self.snapshotter.cards());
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
        let (simulation, command) = (self.session.run(), self.send_command());
        let draft = &mut self.send_panel.draft;
        // The effect of a delivery stays visible until the user goes back before it or to another run.
        let (run, now) = (self.session.history.current().id, simulation.now());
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
        draft.outcome = Some(outcome.map(Rc::new).map_err(AttrValue::from));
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
        if let Some(puzzle) = &self.lesson.puzzle {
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

    pub(super) fn refresh_shared(&mut self) {
        let extent = match self.overlays.dialog {
            Some(Dialog::Share(extent)) => extent,
            Some(Dialog::Code) => Extent::default(),
            _ => return,
        };
        let copied = self.overlays.shared.copied;
        self.overlays.shared = self.share(extent);
        self.overlays.shared.copied = copied;
    }

    // -- words --

    pub(super) fn refresh_words(&mut self) {
        let is_playing = self.session.playback.is_playing;
        if self.is_in_short_seek() {
            return;
        }
        if let Some(words) = self.progress_caption() {
            self.texts.words = words;
            return;
        }
        self.texts.task = self.open_task();
        if is_playing && self.story.teller.shown().is_some() {
            return;
        }
        let run = self.session.run();
        let opening = self.session.history.beginning().commands().len();
        let is_at_start =
            run.now() == SimTime::ZERO && run.events() == 0 && run.commands().len() <= opening;
        // A bare title is not worth the first seconds of the story.
        let has_introduction = !is_playing || !self.session.story.is_empty();
        if is_at_start && has_introduction && self.path_in_sight().is_none() {
            return self.introduce();
        }
        let mut story = self.current_story();
        if !is_playing {
            let is_outranked =
                story.is_attempt || story.is_trouble || self.story.teller.tells_step();
            if let Some(incident) = self.incident().filter(|_| !is_outranked) {
                story = Story {
                    offer: story.offer,
                    named: story.named,
                    aside: story.aside,
                    ..Story::plain(incident)
                };
            }
            if self.is_at_recorded_end() {
                story.left_out = format!("{} {ENDED}", story.left_out)
                    .trim_start()
                    .to_owned();
            }
        }
        self.show_story(story);
    }

    /// Shows the beginning of the scenario's text.
    fn introduce(&mut self) {
        let first = self.session.story.first().map_or("", String::as_str);
        let sentence = first.split_inclusive(". ").take(2).collect::<String>();
        let title = &self.session.title;
        let stop = if title.ends_with(['?', '!', '.']) {
            ""
        } else {
            "."
        };
        let text = format!("{title}{stop} {}", sentence.trim_end());
        let notes = self
            .session
            .notes
            .iter()
            .map(|note| capital(note) + ".")
            .collect();
        let offer = self
            .task_offer()
            .filter(|_| !self.session.playback.is_playing);
        self.show_story(Story {
            offer,
            ..Story::plain(text)
        });
        self.texts.words.notes = notes;
    }

    /// Returns the caption with the notes on what was opened that it does not contain already.
    pub(super) fn caption_with_notes(&self) -> Words {
        let mut words = self.texts.words.clone();
        let later = self.texts.notes.iter().map(|note| capital(note) + ".");
        for note in std::mem::take(&mut words.notes).into_iter().chain(later) {
            if !words.text.contains(&note) && !words.notes.contains(&note) {
                words.notes.push(note);
            }
        }
        words
    }

    /// Replaces the caption at once.
    pub(super) fn caption(&mut self, text: String) {
        self.show_story(Story::plain(text));
    }

    /// Describes the command, mistake or suspicion at which the run stands.
    fn incident(&self) -> Option<String> {
        let history = &self.session.history;
        let opening = history.beginning().commands().len();
        let giver = |place| history.current().command_source(place);
        caption::incident(self.session.run(), &self.snapshot, opening, &giver)
    }

    pub(super) fn state_in_words(&self) -> String {
        let run = self.session.run();
        let round = run.now().as_micros() / run.round().as_micros().max(1);
        let state = notices::state(&run.summary(), round);
        if self.is_at_recorded_end() {
            format!("{state} {ENDED}")
        } else {
            state
        }
    }

    /// Returns whether the position is where the run ended when it was recorded.
    fn is_at_recorded_end(&self) -> bool {
        self.session.history.current().recorded_end() == Some(self.session.run().now())
    }

    /// Tells screen readers a text. A lesson has [its own words](Self::announce_lesson), which nothing may cut short.
    pub(super) fn say(&mut self, text: impl Into<AttrValue>) {
        if !self.route.has_lesson() {
            self.texts.spoken = text.into();
        }
    }

    /// Announces the command bar's message.
    pub(super) fn say_echo(&mut self) {
        self.say(self.bar.echo.text());
    }

    fn refresh_title(&self) {
        let is_playing = self.session.playback.is_playing;
        let state = if is_playing { "running" } else { "paused" };
        let title = match self.place() {
            place if place == Place::Playground || self.route.has_lesson() => {
                format!("{} ({state}) - Watercooler", self.session.title)
            }
            place => {
                let name = self
                    .route
                    .experiment()
                    .map_or(place.label(), |page| page.title);
                format!("{name} - Watercooler")
            }
        };
        let document = document();
        if document.title() != title {
            document.set_title(&title);
        }
    }

    pub(super) fn apply_display(&mut self) {
        let (look, is_presenting) = (&mut self.appearance, self.mode.is_presenting);
        look.is_still = look.display.still || browser::prefers("(prefers-reduced-motion: reduce)");
        look.is_dark = match look.display.theme {
            // Dark colours look washed out on projectors.
            Theme::System => !is_presenting && browser::prefers("(prefers-color-scheme: dark)"),
            Theme::Light => false,
            Theme::Dark => true,
        };
        let Some(root) = document().document_element() else {
            return;
        };
        let text = look.display.text.to_string();
        let room = if is_presenting { "projector" } else { "desk" };
        // Without these attributes the page has the usual size, which is measured already.
        let differs = |name: &str, value: &str, usual: &str| {
            root.get_attribute(name).as_deref().unwrap_or(usual) != value
        };
        let is_resized = differs("data-text", &text, "100") || differs("data-room", room, "desk");
        let theme = if look.is_dark { "dark" } else { "light" };
        let motion = if look.is_still { "still" } else { "moving" };
        for (name, value) in [
            ("data-text", text.as_str()),
            ("data-room", room),
            ("data-theme", theme),
            ("data-motion", motion),
        ] {
            // Valid names and values on the page's own root: no call can fail.
            let _ = root.set_attribute(name, value);
        }
        if is_resized {
            browser::measure_again("app");
        }
    }
}
