//! The rules under the picture: whose they are, their numbers and switches, and whether they are open.

use std::rc::Rc;

use crate::analysis::snapshot::keep_if_equal;
use crate::command::Command;
use crate::page::action::{Action, Place, View};
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::remake::begin_again::{
    FITTED_MAX, FloodingRoom, fitted, showcase_with_own_options,
};
use crate::page::remake::replacing::replace_run;
use crate::page::rules::acting_rules::{ActingRules, RuleWatch};
use crate::page::rules::action::RulesAction;
use crate::page::rules::rule_numbers::RuleNumbers;
use crate::page::rules::switches::Switches;
use crate::page::rules::view::RulesFold;
use crate::page::subject::following::UNFOLLOWED_MAX;
use crate::page::toolbar::action::RunAction;
use crate::protocol::guide::{Entry, running};
use crate::protocol::{Layer, ProtocolConfig};
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;

pub(crate) mod acting_rules;
pub(crate) mod action;
pub(crate) mod geometry;
pub(crate) mod rule_numbers;
pub(crate) mod switches;
pub(crate) mod view;

#[derive(Default)]
pub(crate) struct Rules {
    /// Whether the user has opened them or folded them.
    is_wanted: Option<bool>,
    watch: RuleWatch,
    /// The room that flooding gets back when it is chosen again.
    flooding_room: Option<FloodingRoom>,
}

impl Feature for Rules {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        // The meter, the cards and *What if* depend on them too.
        cx.route.place().has_room()
    }

    /// They are the rules of the exchange that is followed, or else of the protocol that the room is about.
    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        let exchange = cx.story.subject.tracker.exchange();
        let run = cx.session.run();
        let protocol = exchange.map_or_else(
            || running(run.choice(), layer_in_front(cx.session)),
            |exchange| exchange.protocol,
        );
        let config = exchange.map_or(run.choice(), |exchange| &exchange.acts[0].config);

        cx.room.has_wide_picture =
            cx.session.showcase().is_some() && cx.route.place() != Place::Write;
        cx.room.rules.set(
            protocol.filter(|entry| !entry.guide.rules.is_empty()),
            config,
        );
        cx.room.rules.fold = self.fold(cx);
        cx.room.rules.done_task = cx.story.subject.done_task;
        if !cx.mode.is_embedded {
            // An exchange from before a switch has the rules as they were then.
            let shown = cx.room.rules.entry.filter(|_| config == run.choice());
            keep_if_equal(&mut cx.room.rules.numbers, RuleNumbers::of(run, shown));
        }
        cx.room.rules.switches = switches(cx).map(Rc::new);
        cx.room.rules.acting = self.acting(cx).unwrap_or_default();
    }

    fn forget_run(&mut self) {
        self.is_wanted = None;
        self.watch = RuleWatch::default();
    }
}

impl Rules {
    /// Opens them, or folds them to their heading.
    pub(crate) fn show(&mut self, is_wanted: bool, cx: &mut Cx<'_>) {
        if cx.route.has_lesson() {
            return;
        }
        self.is_wanted = Some(is_wanted);
        if is_wanted && cx.stage.view != View::Picture {
            cx.show_view(View::Both);
        }
        cx.changed(Changed::Run);
    }

    /// Starts a new run with the same people, in a room that suits a protocol. A room that was playing plays on.
    pub(crate) fn fit_room(&mut self, entry: Entry, config: ProtocolConfig, cx: &mut Cx<'_>) {
        cx.ask(Request::CloseDialog);
        if cx.snapshot.nodes.len() > FITTED_MAX {
            return cx.ask(Request::Give(Command::Protocol(config)));
        }

        let history = &cx.session.history;
        self.flooding_room = FloodingRoom::of(history, cx.snapshot).or(self.flooding_room.take());
        replace_run(
            fitted(
                history,
                cx.snapshot,
                entry,
                config,
                self.flooding_room.as_ref(),
            ),
            cx,
        );
        cx.ask(Request::LastLine(Some(
            Command::Protocol(config).to_string(),
        )));

        // The visitor is still at the rules, to try the next value.
        if cx.room.chosen_protocol == Some(entry) {
            if let Some(is_wanted) = self.is_wanted {
                cx.act(Action::Rules(RulesAction::Show(is_wanted)));
            }
            cx.show_view(cx.stage.view);
            cx.changed(Changed::Run);
        }
    }

    pub(crate) fn forget_flooding_room(&mut self) {
        self.flooding_room = None;
    }

    fn fold(&self, cx: &Cx<'_>) -> RulesFold {
        let view = cx.stage.view;
        let is_wanted = self
            .is_wanted
            .or((cx.session.showcase().is_some() && view == View::Both).then_some(true));
        let needs_picture = view == View::Picture
            || cx.mode.is_presenting
            || cx.snapshot.nodes.len() > UNFOLLOWED_MAX;

        match is_wanted {
            _ if cx.route.place() == Place::Write => RulesFold::Absent,
            Some(true) if view != View::Cards => RulesFold::Open,
            _ if cx.mode.is_embedded => RulesFold::Absent,
            None if view == View::Both && !needs_picture => RulesFold::OpenIfTheyFit,
            _ => RulesFold::Folded,
        }
    }

    /// Returns the rules that act at present, if they can be seen. Flooding's switches light up by themselves.
    fn acting(&mut self, cx: &Cx<'_>) -> Option<ActingRules> {
        let rules = &cx.room.rules;
        let is_open = matches!(rules.fold, RulesFold::Open | RulesFold::OpenIfTheyFit);
        let entry = rules
            .entry
            .filter(|entry| is_open && cx.room.exchange.is_none() && !entry.about.floods)?;
        Some(self.watch.acting(
            &cx.session.history,
            entry.layer,
            cx.session.playback.speed().factor,
        ))
    }
}

/// Opens a protocol's scenario, or only its room if the visitor has chosen other options, of which its story would be false.
pub(crate) fn show_protocol(entry: Entry, cx: &mut Cx<'_>) {
    let Some(file) = showcase_with_own_options(&cx.session.history, entry) else {
        return cx.act(Action::Runs(RunAction::Scenario(
            Showcase::of(&entry).index,
        )));
    };
    cx.ask(Request::CloseDialog);
    match Session::of_script(file, None, None) {
        Ok(session) => cx
            .requests
            .extend([Request::Replace(Box::new(session)), Request::Play]),
        Err(why) => cx.refuse(why),
    }
}

/// Returns the layer whose protocol the room is about.
fn layer_in_front(session: &Session) -> Layer {
    let run = session.run();
    let membership = run.choice().about_membership();
    match session.showcase() {
        Some(showcase) => showcase.layer(),
        None if let Some(chosen) = run
            .chosen_protocol()
            .filter(|it| !it.guide.rules.is_empty()) =>
        {
            chosen.layer
        }
        None if membership.is_about_members() => Layer::Membership,
        None => Layer::Dissemination,
    }
}

fn switches(cx: &Cx<'_>) -> Option<Switches> {
    let room = &*cx.room;
    let floods = room.rules.entry.map(|entry| entry.about.floods);
    let is_about_other_protocol = cx.session.showcase().is_some() && floods == Some(false);
    if is_about_other_protocol || cx.route.place() == Place::Write {
        return None;
    }

    let followed = room
        .followed_news
        .as_ref()
        .map(|it| it.audience.news.origin);
    let mut switches = Switches::of(
        cx.session.run(),
        followed,
        cx.session.playback.speed().factor,
    )?;
    // An exchange has a pace of its own, and its caption names one rule at a time.
    if let Some(exchange) = room.exchange.as_ref().filter(|exchange| !exchange.is_over) {
        for (number, switch) in (1..).zip(&mut switches.numbered) {
            switch.is_lit = floods == Some(true) && exchange.lit_rules.contains(&number);
        }
    }
    Some(switches)
}

/// Returns the protocol that the room suits: the one that it was fitted to, that of its scenario, or flooding.
pub(crate) fn suited_protocol(session: &Session) -> Option<Entry> {
    let config = session.run().choice();
    let of_scenario = session
        .showcase()
        .map(Showcase::entry)
        .filter(|entry| entry.is_in(config));
    let flooding = running(config, Layer::Dissemination).filter(|entry| entry.about.floods);
    session.run().chosen_protocol().or(of_scenario).or(flooding)
}
