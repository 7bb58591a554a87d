//! The view *Messages*: who told whom, as a space-time diagram or as a tree.

use std::rc::Rc;

use crate::analysis::book_trace::BookTrace;
use crate::analysis::highlight::Pointed;
use crate::analysis::lanes::labels::Annotations;
use crate::analysis::lanes::subject::{Emphasis, SUBJECT, carrier_event, carriers_in};
use crate::analysis::lanes::{
    self, Aspect, EventStep, LaneLog, LaneOptions, Lanes, Range, RumorColours, SPANS, is_of, lanes,
    step, window, zoomed,
};
use crate::analysis::snapshot::keep_if_equal;
use crate::base::time::{SimTime, Span};
use crate::draw::svg::Svg;
use crate::page::action::{Action, SelectAction};
use crate::page::feature::{Changed, Cx, Request};
use crate::page::messages::action::MessagesAction;
use crate::page::messages::tree::{TreeState, TreeView};
use crate::page::side_views::trace::Trace;
use crate::page::write::step::WriteStep;
use crate::runs::history::RunId;
use crate::runs::session::Session;

pub(crate) mod action;
pub(crate) mod tree;

/// The span of time that the diagram shows at first, as an index of [`SPANS`].
const FIRST_SPAN: usize = 2;

/// What the diagram shows.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct MessagesView {
    pub lanes: Rc<Lanes>,
    /// The user's arrangement of the diagram.
    pub aspect: Rc<Aspect>,
    /// The zoom level, an index of [`SPANS`].
    pub span: usize,
    /// The rumor id of the lines that stand out.
    pub following: Option<u64>,
    pub rumor_colours: Rc<RumorColours>,
    pub annotations: Rc<Annotations>,
    /// The messages beside those of the followed book or exchange are drawn too.
    pub has_other_talk: bool,
    /// Whether the diagram shows the time of what is followed; `None` if nothing is.
    pub fits_subject: Option<bool>,
}

pub(crate) struct Messages {
    view: MessagesView,
    /// The user has chosen the span. Until then the diagram shows the time of the followed book or exchange.
    is_span_chosen: bool,
    /// The log as read for the diagram, and the run it belongs to.
    log: LaneLog,
    read: Option<RunId>,
    tree: TreeState,
}

impl Default for Messages {
    fn default() -> Self {
        Self {
            view: MessagesView {
                span: FIRST_SPAN,
                ..MessagesView::default()
            },
            is_span_chosen: false,
            log: LaneLog::default(),
            read: None,
            tree: TreeState::default(),
        }
    }
}

impl Messages {
    pub(crate) fn view(&self) -> &MessagesView {
        &self.view
    }

    pub(crate) fn tree_view(&self) -> &TreeView {
        self.tree.view()
    }

    pub(crate) fn forget_log(&mut self) {
        self.log = LaneLog::default();
        self.read = None;
    }

    pub(crate) fn forget_run(&mut self) {
        self.forget_log();
        self.is_span_chosen = false;
        self.view.aspect = Rc::default();
    }

    pub(crate) fn update(&mut self, action: MessagesAction, trace: &Trace, cx: &mut Cx<'_>) {
        match action {
            MessagesAction::Zoom(zoom) => {
                let goes_to = cx.session.history.current().goes_to();
                let range = zoomed(
                    self.window(trace, cx),
                    zoom,
                    cx.session.run().now(),
                    goes_to,
                );
                if range.is_none() {
                    self.choose_span(SPANS.len() - 1);
                }
                return cx.act(Action::Select(SelectAction::Range(range)));
            }
            MessagesAction::Span(span) if span < SPANS.len() => {
                self.choose_span(span);
                return cx.act(Action::Select(SelectAction::Range(None)));
            }
            // The index after the last of `SPANS` stands for the selected part of the run, which is set already.
            MessagesAction::Span(_) => return,
            MessagesAction::Step(step) => return self.go_to_event(step, trace, cx),
            MessagesAction::FitSubject => {
                self.is_span_chosen = false;
                cx.ask(Request::ForgetRange);
            }
            MessagesAction::OtherTalk(is_shown) => self.view.has_other_talk = is_shown,
            MessagesAction::Across(axis) => self.tree.set_axis(axis),
            MessagesAction::Seat(id, seat) => self.aspect().arrangement.put(id, seat),
            MessagesAction::TakeBack(seat) => self.aspect().arrangement.take_back(seat),
            MessagesAction::Order(order) => self.aspect().arrangement.order = order,
            MessagesAction::Event(event) => self.aspect().event = event,
            MessagesAction::Leads(leads) => self.aspect().leads = leads,
            MessagesAction::Table(is_table) => self.aspect().is_table = is_table,
        }
        cx.changed(Changed::Run);
    }

    fn choose_span(&mut self, span: usize) {
        self.view.span = span;
        self.is_span_chosen = true;
    }

    fn aspect(&mut self) -> &mut lanes::Aspect {
        Rc::make_mut(&mut self.view.aspect)
    }

    /// Returns the book or the exchange that the diagram is about.
    fn subject<'a>(&self, trace: &'a Trace, cx: &Cx<'a>) -> Option<Emphasis<'a>> {
        let book = trace.book.trace.as_ref();
        let exchange = trace.exchange(cx);
        (book.is_some() || exchange.is_some()).then_some(Emphasis {
            book,
            exchange,
            causes: trace.book.causes.as_ref(),
            has_other_talk: self.view.has_other_talk,
        })
    }

    /// Returns the time in which the followed exchange, book or wave took place, with a margin before it.
    fn time_of_subject(&self, trace: &Trace, cx: &Cx<'_>) -> Option<Range> {
        let (from, until) = match (trace.exchange(cx), &trace.book.trace) {
            (Some(exchange), _) => (exchange.start(), exchange.end()),
            (None, Some(book)) => {
                book.window(book.last_heard_at, cx.session.history.current().live())
            }
            (None, None) => self
                .log
                .time_of(trace.rumor.filter(|_| trace.follows_wave())?)?,
        };
        let margin = Span::from_micros(until.since(from).as_micros() / 40 + 1);
        Some((from - margin, until + margin))
    }

    /// Returns the part of the run that the diagram shows.
    fn window(&self, trace: &Trace, cx: &Cx<'_>) -> Range {
        if cx.selection.range.is_none()
            && !self.is_span_chosen
            && let Some(range) = self.time_of_subject(trace, cx)
        {
            return range;
        }

        let goes_to = cx.session.history.current().goes_to();
        let (span, _) = SPANS[self.view.span];
        let now = cx.session.run().now();
        window(cx.selection.range, span, now, goes_to)
    }

    /// Moves to another event of the selected node, or of all nodes.
    fn go_to_event(&mut self, way: EventStep, trace: &Trace, cx: &mut Cx<'_>) {
        let history = &cx.session.history;
        let leads = self.view.aspect.leads;
        // If the playhead follows, the search covers the whole run.
        let within = match cx.selection.range {
            None if leads => (SimTime::ZERO, history.live_at()),
            _ => self.window(trace, cx),
        };
        let arrangement = &self.view.aspect.arrangement;
        let selected = cx.selection.node;
        let wanted = |entry: &crate::simulation::journal::Entry| match selected {
            Some(id) => is_of(entry, id),
            None => arrangement.seat(entry.node) != Some(lanes::LaneSeat::Hidden),
        };
        let live = history.current().live();
        let now = cx.session.run().now();
        let here = self.view.aspect.event;
        let event = match self
            .subject(trace, cx)
            .as_ref()
            .and_then(Emphasis::sole_book)
        {
            Some(book) => self.step_in_book(book, within, way, cx),
            None => step(live, within, &wanted, here, now, way)
                .and_then(|number| lanes::event(live, number)),
        };
        let Some(event) = event else {
            let said = match way {
                EventStep::Next | EventStep::Last => "No later event here.",
                EventStep::Previous | EventStep::First => "No earlier event here.",
            };
            return cx.say(said);
        };
        let number = event.number;
        self.aspect().event = Some(number);
        let words = event.timed;
        if leads {
            cx.ask(Request::Seek(event.at));
            cx.ask(Request::TellEvent(words.clone()));
        }
        cx.changed(Changed::Run);
        cx.say(words);
        cx.ask(WriteStep::Trace(Some(Pointed::Entry(number))));
    }

    /// Returns the message of a book that is one step away from the selected one. Without a selection, the steps begin at either end.
    fn step_in_book(
        &self,
        trace: &BookTrace,
        within: Range,
        way: EventStep,
        cx: &Cx<'_>,
    ) -> Option<lanes::Event> {
        let here = self.view.lanes.event.as_ref().map(|event| event.number);
        let mut carriers = carriers_in(trace, within).filter(|carrier| {
            cx.selection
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
            cx.session.history.current().live(),
        ))
    }

    /// Updates the space-time diagram. Returns the end of the time that it shows.
    pub(crate) fn draw_diagram(&mut self, trace: &Trace, cx: &Cx<'_>) -> SimTime {
        let run = cx.session.history.current();
        if self.read != Some(run.id) {
            self.forget_log();
            self.read = Some(run.id);
        }
        let needs_log = self
            .subject(trace, cx)
            .is_none_or(|subject| subject.sole_book().is_none());
        if needs_log {
            self.log.read(run.live().journal());
        } else {
            self.forget_log();
        }

        let window = self.window(trace, cx);
        let subject = self.subject(trace, cx);
        let wave = trace.rumor.filter(|_| trace.follows_wave());
        let emphasized = subject.map(|_| SUBJECT).or(wave);
        let nodes = &cx.snapshot.nodes;
        let lag = |at: usize| nodes.get(at).map_or(0, |it| it.of.saturating_sub(it.knows));
        let look = LaneOptions {
            window,
            arrangement: &self.view.aspect.arrangement,
            selected: cx.selection.node,
            following: emphasized,
            lag: &lag,
            event: self.view.aspect.event,
            wants_words: self.view.aspect.is_table,
        };
        let live = cx.session.history.current().live();
        let (lanes, annotations) = if let Some(subject) = subject {
            subject.diagram(cx.session.run(), live, &self.log, &look)
        } else {
            let mut lanes = lanes(cx.session.run(), live, &self.log, &look);
            if wave.is_some() && !self.view.has_other_talk {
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
                &mut self.view.rumor_colours,
                RumorColours::of(&lanes, cx.session.run(), live),
            );
        }
        self.view.following = emphasized;
        keep_if_equal(&mut self.view.annotations, annotations);
        keep_if_equal(&mut self.view.lanes, lanes);
        self.view.fits_subject = emphasized.map(|_| !self.is_span_chosen);
        window.1
    }

    /// Updates the tree. Returns the end of the time that it is about.
    pub(crate) fn draw_tree(&mut self, trace: &Trace, cx: &Cx<'_>) -> SimTime {
        self.tree.draw(trace, cx);
        self.window(trace, cx).1
    }

    /// Draws the diagram for a file.
    pub(crate) fn sheet(&self, trace: &Trace, session: &Session) -> Svg {
        let title = match &trace.book.trace {
            Some(book) => format!(
                "{}: {}",
                session.title,
                session.run().directory().title(book.news.book)
            ),
            None => session.title.clone(),
        };
        lanes::sheet(&self.view.lanes, &title, self.view.following)
    }

    /// Selects no event, because its number means another one in another run.
    pub(crate) fn forget_event(&mut self) {
        self.aspect().event = None;
    }
}
