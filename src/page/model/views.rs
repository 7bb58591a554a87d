//! The selected view and what it is focused on: part of the run, lanes, an event.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::state::{LOG_ROWS, LaneState};
use crate::base::time::tenths;
use crate::display::highlight::Pointed;
use crate::display::lanes::{
    self, EventStep, LaneLog, LaneOptions, Range, RumorColours, SPANS, is_of, lanes, step, window,
    zoomed,
};
use crate::display::snapshot::keep_if_equal;
use crate::page::action::{LanesAction, View};

impl LaneState {
    /// Drops the log that it has read.
    pub(super) fn forget(&mut self) {
        self.log = LaneLog::default();
        self.read = None;
    }
}

impl Model {
    /// Switches to a view.
    pub(super) fn show_view(&mut self, view: View) {
        self.stage.view = view;
        if view == View::Compare {
            // Another tab may have saved runs since.
            self.list_stored_runs();
        } else {
            self.comparison.hide();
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

    /// Returns the part of the run that the diagram shows.
    fn window(&self) -> Range {
        let goes_to = self.session.history.current().goes_to();
        let (span, _) = SPANS[self.lanes.span];
        let now = self.session.run().now();
        window(self.selection.range, span, now, goes_to)
    }

    pub(super) fn act_on_lanes(&mut self, action: LanesAction) {
        match action {
            LanesAction::Zoom(zoom) => {
                let goes_to = self.session.history.current().goes_to();
                let range = zoomed(self.window(), zoom, self.session.run().now(), goes_to);
                if range.is_none() {
                    self.lanes.span = SPANS.len() - 1;
                }
                return self.select_range(range);
            }
            LanesAction::Step(step) => return self.go_to_event(step),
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
            None if leads => (crate::base::time::SimTime::ZERO, history.live_at()),
            _ => self.window(),
        };
        let arrangement = &self.lanes.aspect.arrangement;
        let selected = self.selection.node;
        let wanted = |entry: &crate::journal::Entry| match selected {
            Some(id) => is_of(entry, id),
            None => arrangement.seat(entry.node) != Some(lanes::LaneSeat::Hidden),
        };
        let live = history.current().live();
        let now = self.session.run().now();
        let here = self.lanes.aspect.event;
        let Some(number) = step(live, within, &wanted, here, now, way) else {
            let said = match way {
                EventStep::Next | EventStep::Last => "No later event here.",
                EventStep::Previous | EventStep::First => "No earlier event here.",
            };
            return self.say(said);
        };
        let event = lanes::event(live, number);
        self.aspect().event = Some(number);
        let Some(event) = event else { return };
        let words = event.timed;
        if leads {
            self.seek(event.at);
            self.caption(words.clone());
        }
        self.changed(Change::Run);
        self.say(words);
        self.trace(Some(Pointed::Entry(number)));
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
        self.lanes.log.read(run.live().journal());
        let nodes = &self.snapshot.nodes;
        let lag = |at: usize| nodes.get(at).map_or(0, |it| it.of.saturating_sub(it.knows));
        let look = LaneOptions {
            window: self.window(),
            arrangement: &self.lanes.aspect.arrangement,
            selected: self.selection.node,
            following: self.selection.rumor,
            lag: &lag,
            event: self.lanes.aspect.event,
            wants_words: self.lanes.aspect.is_table,
        };
        let live = self.session.history.current().live();
        let mut lanes = lanes(self.session.run(), live, &self.lanes.log, &look);
        self.follow_book_in(&mut lanes);

        let live = self.session.history.current().live();
        keep_if_equal(
            &mut self.lanes.colours,
            RumorColours::of(&lanes, self.session.run(), live),
        );
        keep_if_equal(&mut self.lanes.seen, lanes);
    }
}
