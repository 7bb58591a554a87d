//! The inspector: the run, its log, the messages in flight, and a message of your own.

use std::rc::Rc;

use crate::analysis::snapshot;
use crate::analysis::snapshot::{FlightRow, LogFilter, LogRow, NodeView, TrafficView};
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::inspector::action::{InspectorAction, LogAction, Tab};
use crate::page::inspector::send::{HandwrittenMessage, Sender};
use crate::runs::history::CheckpointUsage;

pub(crate) mod action;
pub(crate) mod send;

/// The number of log rows shown at first, and of those that "more" adds.
const LOG_ROWS: usize = 40;
/// The most log rows on the page.
const LOG_ROWS_MAX: usize = 400;

/// What the inspector shows. Only the data of the open tab is up to date.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct InspectorView {
    pub tab: Tab,
    /// The filter of the lists, and the end of a log that is paused.
    pub filter: LogFilter,
    /// The log shows the selected node alone.
    pub is_log_of_selected: bool,
    pub draft: HandwrittenMessage,
    /// The selected node in full.
    pub detail: Option<Rc<NodeView>>,

    /// The log, latest first.
    pub log: Rc<Vec<Rc<LogRow>>>,
    /// The number of new entries that the paused log does not show yet.
    pub log_held_back: u64,
    /// There are older entries to show.
    pub log_has_more: bool,
    /// The number of old entries that were dropped because the log is bounded.
    pub log_dropped: u64,
    /// The messages in flight.
    pub flights: Rc<Vec<FlightRow>>,
    /// The number of all messages in flight, before the filter and the limit on rows.
    pub flights_total: usize,
    /// The traffic of the run, in messages and bytes.
    pub budget: Option<Rc<TrafficView>>,
    /// The memory that the checkpoints for going back use, and the bytes that the whole page uses.
    pub held: Option<(CheckpointUsage, u64)>,
}

#[derive(Default)]
pub(crate) struct Inspector {
    view: InspectorView,
    is_open: bool,
    /// How often the user has asked for more rows of the log.
    extension_count: usize,
    sender: Sender,
}

impl Feature for Inspector {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        self.is_open && cx.mode.has_inspector(cx.route.place())
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Selection, Changed::Panel]
    }

    fn forget_run(&mut self) {
        self.sender = Sender::default();
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        let run = cx.session.run();
        let view = &mut self.view;
        match view.tab {
            Tab::Node | Tab::Log => self.read_log(cx),
            Tab::Run => {
                view.budget = Some(Rc::new(snapshot::traffic(run)));
                view.held = Some((cx.session.history.held(), cx.env.memory_bytes()));
            }
            Tab::Flights => {
                let (rows, total) = snapshot::flights(run, &view.filter.text);
                view.flights = Rc::new(rows);
                view.flights_total = total;
            }
            Tab::Send => self.sender.preview(&mut view.draft, cx),
        }
    }

    fn forget_moment(&mut self) {
        self.view.filter.before = None;
    }
}

impl Inspector {
    pub(crate) fn view(&self) -> &InspectorView {
        &self.view
    }

    pub(crate) fn is_open(&self) -> bool {
        self.is_open
    }

    pub(crate) fn close(&mut self) {
        self.is_open = false;
    }

    /// Lets the log show as few rows as at first.
    pub(crate) fn shorten_log(&mut self) {
        self.extension_count = 0;
    }

    pub(crate) fn update(&mut self, action: InspectorAction, cx: &mut Cx<'_>) {
        match action {
            InspectorAction::Tab(tab) => self.open(tab),
            InspectorAction::Toggle => self.is_open = !self.is_open,
            InspectorAction::OpenLog(node) => {
                cx.ask(Request::Select(Some(node)));
                self.open(Tab::Node);
            }
            InspectorAction::Log(action) => self.update_log(action, cx),
            InspectorAction::Draft(action) => self.sender.update(action, &mut self.view.draft, cx),
        }
        cx.changed(Changed::Panel);
    }

    /// Opens a tab. [`Tab::Node`] stands for the log, limited to the selected node.
    fn open(&mut self, tab: Tab) {
        if tab == Tab::Node {
            self.view.is_log_of_selected = true;
            self.view.tab = Tab::Log;
        } else {
            self.view.tab = tab;
        }
        self.is_open = true;
    }

    fn update_log(&mut self, action: LogAction, cx: &Cx<'_>) {
        match action {
            LogAction::Filter(text) => self.view.filter.text = text,
            LogAction::OfSelected(is_of_selected) => self.view.is_log_of_selected = is_of_selected,
            // A held log shows only the entries so far, so that it stands still while the run goes on.
            LogAction::Hold(true) => {
                self.view.filter.before = Some(cx.session.run().journal().length());
            }
            LogAction::Hold(false) => {
                self.view.filter.before = None;
                self.shorten_log();
            }
            LogAction::More => self.extension_count += 1,
        }
    }

    /// Updates the log, and the details of the node that it is limited to.
    fn read_log(&mut self, cx: &Cx<'_>) {
        let run = cx.session.run();
        let view = &mut self.view;
        view.filter.node = cx.selection.node.filter(|_| view.is_log_of_selected);
        view.filter.range = cx.selection.range;
        view.detail = view
            .filter
            .node
            .and_then(|id| cx.snapshotter.detail(run, id));

        let row_count = (LOG_ROWS * (self.extension_count + 1)).min(LOG_ROWS_MAX);
        // One extra row tells whether there are more.
        let mut rows = snapshot::log(run, &view.filter, row_count + 1);
        view.log_has_more = rows.len() > row_count && row_count < LOG_ROWS_MAX;
        rows.truncate(row_count);
        view.log = Rc::new(rows);

        let length = run.journal().length();
        view.log_held_back = view.filter.before.map_or(0, |before| length - before);
        view.log_dropped = run.journal().dropped();
    }
}
