//! The selected view and what it is focused on: part of the run, lanes, an event.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::state::{LOG_ROWS, LaneState};
use crate::analysis::book_trace::BookTrace;
use crate::analysis::exchange::Exchange;
use crate::analysis::highlight::Pointed;
use crate::analysis::lanes::labels::Annotations;
use crate::analysis::lanes::subject::{SUBJECT, Subject, carrier_event, carriers_in};
use crate::analysis::lanes::tree::Tree;
use crate::analysis::lanes::{
    self, EventStep, LaneLog, LaneOptions, Range, RumorColours, SPANS, is_of, lanes, step, window,
    zoomed,
};
use crate::analysis::snapshot::keep_if_equal;
use crate::base::time::{SimTime, Span, tenths};
use crate::page::action::{LanesAction, View};
use crate::page::caption::Notice;
use crate::page::room::view::RoomView;
use crate::page::side_views::{BookFacts, DiagramFacts, RoomFacts, SideViews};

impl LaneState {
    /// Drops the log that it has read.
    pub(super) fn forget(&mut self) {
        self.log = LaneLog::default();
        self.read = None;
    }
}

impl Model {
    /// Returns what Knowledge, Messages and Spread need of the page; nothing while another view is open.
    pub(crate) fn side_views(&self, room: &RoomView) -> SideViews {
        let view = self.stage.view;
        if matches!(view.kind(), View::Both | View::Compare) {
            return SideViews::default();
        }

        let follows_wave = self.selection.follows_wave() && view != View::Matrix;
        let with_heard = |tree: &Rc<Tree>| (Rc::clone(tree), tree.heard_by(self.snapshot.now));
        SideViews {
            room: RoomFacts::of(&self.snapshot, room, follows_wave),
            book: BookFacts {
                missing: Rc::clone(&self.book.missing),
                curve: self.book.curve.clone(),
                tree: self.book.tree.as_ref().map(with_heard),
                bill: self.book.bill.clone(),
                is_replaying: self.book.is_replaying(),
            },
            diagram: DiagramFacts {
                rumor_colours: Rc::clone(&self.lanes.colours),
                annotations: Rc::clone(&self.lanes.annotations),
                has_other_talk: self.lanes.has_other_talk,
                fits_subject: self.lanes.emphasized.map(|_| !self.lanes.is_span_chosen),
            },
        }
    }

    /// Switches to a view.
    pub(super) fn show_view(&mut self, view: View) {
        self.stage.view = view;
        if view == View::Compare {
            // Another tab may have saved runs since.
            self.list_stored_runs();
        }
        if view != View::Lanes {
            self.lanes.forget();
        }
        if view.kind() == View::Both {
            self.stage.room = view;
        }
    }

    /// Selects a part of the run, or all of it.
    pub(super) fn select_range(&mut self, range: Option<Range>) {
        // It may have been drawn from right to left.
        self.selection.range = range.map(|(from, until)| (from.min(until), from.max(until)));
        self.inspector.log.rows = LOG_ROWS;
        self.changed(Change::Run);
        let said = match self.selection.range {
            None => "All of the run.".to_owned(),
            Some((from, until)) => format!("Only from {} to {}.", tenths(from), tenths(until)),
        };
        self.say(said);
    }

    /// Returns the exchange that the room follows, unless the user has chosen a wave for this view.
    pub(super) fn exchange_in_view(&self) -> Option<&Exchange> {
        let exchange = self.story.subject.tracker.exchange()?;
        (self.story.room.exchange.is_some() && !self.selection.follows_wave()).then_some(exchange)
    }

    /// Returns the book or the exchange that the diagram is about.
    fn lanes_subject(&self) -> Option<Subject<'_>> {
        let book = self.book.trace.as_ref();
        let exchange = self.exchange_in_view();
        (book.is_some() || exchange.is_some()).then_some(Subject {
            book,
            exchange,
            causes: self.book.causes.as_ref(),
            has_other_talk: self.lanes.has_other_talk,
        })
    }

    pub(super) fn show_other_talk(&mut self, is_shown: bool) {
        self.lanes.has_other_talk = is_shown;
        self.changed(Change::Run);
    }

    pub(super) fn fit_subject(&mut self) {
        self.lanes.is_span_chosen = false;
        self.selection.range = None;
        self.changed(Change::Run);
    }

    /// Returns the time in which the followed exchange, book or wave took place, with a margin before it.
    fn time_of_subject(&self) -> Option<Range> {
        let (from, until) = match (self.exchange_in_view(), &self.book.trace) {
            (Some(exchange), _) => (exchange.start(), exchange.end()),
            (None, Some(trace)) => {
                trace.window(trace.last_heard_at, self.session.history.current().live())
            }
            (None, None) => self.lanes.log.time_of(
                self.selection
                    .rumor
                    .filter(|_| self.selection.follows_wave())?,
            )?,
        };
        let margin = Span::from_micros(until.since(from).as_micros() / 40 + 1);
        Some((from - margin, until + margin))
    }

    /// Returns the part of the run that the diagram shows.
    pub(super) fn lanes_window(&self) -> Range {
        if self.selection.range.is_none()
            && !self.lanes.is_span_chosen
            && let Some(range) = self.time_of_subject()
        {
            return range;
        }

        let goes_to = self.session.history.current().goes_to();
        let (span, _) = SPANS[self.lanes.span];
        let now = self.session.run().now();
        window(self.selection.range, span, now, goes_to)
    }

    pub(super) fn act_on_lanes(&mut self, action: LanesAction) {
        match action {
            LanesAction::Zoom(zoom) => {
                let goes_to = self.session.history.current().goes_to();
                let range = zoomed(self.lanes_window(), zoom, self.session.run().now(), goes_to);
                if range.is_none() {
                    self.lanes.span = SPANS.len() - 1;
                    self.lanes.is_span_chosen = true;
                }
                return self.select_range(range);
            }
            LanesAction::Step(step) => return self.go_to_event(step),
            LanesAction::Span(span) => return self.set_lane_span(span),
            LanesAction::OtherTalk(is_shown) => return self.show_other_talk(is_shown),
            LanesAction::FitSubject => return self.fit_subject(),
            LanesAction::Across(axis) => return self.across(axis),
            LanesAction::Seat(id, seat) => self.aspect().arrangement.put(id, seat),
            LanesAction::TakeBack(seat) => self.aspect().arrangement.take_back(seat),
            LanesAction::Order(order) => self.aspect().arrangement.order = order,
            LanesAction::Event(event) => self.aspect().event = event,
            LanesAction::Leads(leads) => self.aspect().leads = leads,
            LanesAction::Table(is_table) => self.aspect().is_table = is_table,
        }
        self.changed(Change::Run);
    }

    fn aspect(&mut self) -> &mut lanes::Aspect {
        Rc::make_mut(&mut self.lanes.aspect)
    }

    /// Moves to another event of the selected node, or of all nodes.
    fn go_to_event(&mut self, way: EventStep) {
        let history = &self.session.history;
        let leads = self.lanes.aspect.leads;
        // If the playhead follows, the search covers the whole run.
        let within = match self.selection.range {
            None if leads => (SimTime::ZERO, history.live_at()),
            _ => self.lanes_window(),
        };
        let arrangement = &self.lanes.aspect.arrangement;
        let selected = self.selection.node;
        let wanted = |entry: &crate::simulation::journal::Entry| match selected {
            Some(id) => is_of(entry, id),
            None => arrangement.seat(entry.node) != Some(lanes::LaneSeat::Hidden),
        };
        let live = history.current().live();
        let now = self.session.run().now();
        let here = self.lanes.aspect.event;
        let event = match self.lanes_subject().as_ref().and_then(Subject::sole_book) {
            Some(trace) => self.step_in_book(trace, within, way),
            None => step(live, within, &wanted, here, now, way)
                .and_then(|number| lanes::event(live, number)),
        };
        let Some(event) = event else {
            let said = match way {
                EventStep::Next | EventStep::Last => "No later event here.",
                EventStep::Previous | EventStep::First => "No earlier event here.",
            };
            return self.say(said);
        };
        let number = event.number;
        self.aspect().event = Some(number);
        let words = event.timed;
        if leads {
            self.seek(event.at);
            self.notify(Notice::Event(words.clone()));
        }
        self.changed(Change::Run);
        self.say(words);
        self.trace(Some(Pointed::Entry(number)));
    }

    /// Returns the message of a book that is one step away from the selected one. Without a selection, the steps begin at either end.
    fn step_in_book(
        &self,
        trace: &BookTrace,
        within: Range,
        way: EventStep,
    ) -> Option<lanes::Event> {
        let here = self.lanes.seen.event.as_ref().map(|event| event.number);
        let mut carriers = carriers_in(trace, within).filter(|carrier| {
            self.selection
                .node
                .is_none_or(|id| carrier.transit.to == id || carrier.transit.from == Some(id))
        });
        let carrier = match (way, here) {
            (EventStep::Next, Some(here)) => carriers.find(|carrier| carrier.entry > here),
            (EventStep::Previous, Some(here)) => carriers.rfind(|carrier| carrier.entry < here),
            (EventStep::First | EventStep::Next, _) => carriers.next(),
            (EventStep::Last | EventStep::Previous, _) => carriers.next_back(),
        };
        Some(carrier_event(
            carrier?,
            trace,
            self.session.history.current().live(),
        ))
    }

    /// Updates the space-time diagram.
    pub(super) fn refresh_lanes(&mut self) {
        if self.stage.view != View::Lanes {
            return;
        }

        let run = self.session.history.current();
        if self.lanes.read != Some(run.id) {
            self.lanes.forget();
            self.lanes.read = Some(run.id);
        }
        let needs_log = self
            .lanes_subject()
            .is_none_or(|subject| subject.sole_book().is_none());
        if needs_log {
            self.lanes.log.read(run.live().journal());
        } else {
            self.lanes.forget();
        }

        let subject = self.lanes_subject();
        let wave = self
            .selection
            .rumor
            .filter(|_| self.selection.follows_wave());
        let emphasized = subject.map(|_| SUBJECT).or(wave);
        let nodes = &self.snapshot.nodes;
        let lag = |at: usize| nodes.get(at).map_or(0, |it| it.of.saturating_sub(it.knows));
        let look = LaneOptions {
            window: self.lanes_window(),
            arrangement: &self.lanes.aspect.arrangement,
            selected: self.selection.node,
            following: emphasized,
            lag: &lag,
            event: self.lanes.aspect.event,
            wants_words: self.lanes.aspect.is_table,
        };
        let live = self.session.history.current().live();
        let (lanes, annotations) = if let Some(subject) = subject {
            subject.diagram(self.session.run(), live, &self.lanes.log, &look)
        } else {
            let mut lanes = lanes(self.session.run(), live, &self.lanes.log, &look);
            if wave.is_some() && !self.lanes.has_other_talk {
                lanes.lines.retain(|line| line.rumor == wave);
            }
            let annotations = if wave.is_some() {
                Annotations::default()
            } else {
                Annotations::of_all_talk(&lanes, live)
            };
            (lanes, annotations)
        };

        if needs_log {
            keep_if_equal(
                &mut self.lanes.colours,
                RumorColours::of(&lanes, self.session.run(), live),
            );
        }
        self.lanes.emphasized = emphasized;
        keep_if_equal(&mut self.lanes.annotations, annotations);
        keep_if_equal(&mut self.lanes.seen, lanes);
    }
}
