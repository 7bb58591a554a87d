//! The middle of the page: the current view.

use std::rc::Rc;

use yew::prelude::*;

use super::cards::Cards;
use super::knowledge::Knowledge;
use super::messages::Messages;
use super::messages::tree::MessageTree;
use super::picture::{PictureFrame, PictureProps};
use super::question::AnswerChart;
use super::rules::WithRules;
use super::spread::Spread;
use super::subject::{Waves, follow_menu};
use super::what_if::WhatIf;
use super::widgets::controls::button;
use crate::analysis::snapshot::Snapshot;
use crate::command::Command;
use crate::components::node_form::NodeForm;
use crate::draw::geometry::{FULL_CARDS_MAX, WHOLE_TABLES_MAX};
use crate::page::action::{Action, View};
use crate::page::appearance::Appearance;
use crate::page::model::features::Features;
use crate::page::node_form::form::NodeFormView;
use crate::page::picture::animation::Animation;
use crate::page::room::view::RoomView;
use crate::page::selection::Selection;
use crate::page::side_views::room_facts::RoomFacts;
use crate::protocol::Question;

/// What all views on the stage share, and the features that have the rest.
pub(crate) struct Stage<'a> {
    pub features: &'a Features,
    pub view: View,
    /// The run at the current instant.
    pub snapshot: &'a Rc<Snapshot>,
    pub room: Rc<RoomView>,
    /// The moving messages.
    pub moving: &'a Animation,
    pub selection: &'a Selection,
    pub appearance: &'a Appearance,
    pub is_presenting: bool,
}

/// The stage of a room without nodes, with the form and the buttons that add some.
fn empty_stage(dispatch: &Callback<Action>, form: Option<Rc<NodeFormView>>) -> Html {
    let add_button =
        |label, count| button(dispatch, "", label, Action::from(Command::new_nodes(count)));
    html! {
        <div class="stage empty">
            <NodeForm {dispatch} view={form} />
            <p>{ "Or begin with " }{ add_button("Five people", 5) }{ add_button("Twelve people", 12) }</p>
        </div>
    }
}

impl Stage<'_> {
    pub(crate) fn view(&self, dispatch: &Callback<Action>) -> Html {
        let snapshot = self.snapshot;
        let view = self.view;
        if snapshot.nodes.is_empty() {
            return empty_stage(dispatch, self.features.node_form.view());
        }
        let class = match view {
            View::Both | View::Cards | View::Picture => classes!(
                "stage",
                view.label().to_lowercase(),
                crowd_class(snapshot.nodes.len())
            ),
            View::Compare => classes!("stage", "what-if-stage"),
            _ => classes!("stage", "matrix-stage", "side-view"),
        };

        let (content, news_colour) = match view {
            View::Both | View::Cards | View::Picture => (self.room_view(dispatch), None),
            View::Compare => (self.what_if_view(dispatch), None),
            View::Matrix | View::Lanes | View::Curves | View::Tree => {
                let room =
                    RoomFacts::of(snapshot, &self.room, self.features.side_views.trace(), view);
                let news_colour = room.news_colour;
                (self.side_view(dispatch, room), news_colour)
            }
        };
        let style = news_colour.map(|colour| format!("--rumor: var(--person-{colour})"));
        html! { <div {class} {style}>{ content }</div> }
    }

    /// The menu of what is followed, for the last row of the page. Only the views of one book's messages offer its waves.
    pub(crate) fn follow_menu(&self, dispatch: &Callback<Action>) -> Html {
        let has_waves = matches!(self.view, View::Lanes | View::Curves | View::Tree);
        let side_views = &self.features.side_views;
        let trace = side_views.trace();
        let waves = Waves {
            offered: if has_waves { &trace.offered } else { &[] },
            is_followed: has_waves && trace.follows_wave(),
            rumor: if self.view == View::Lanes {
                side_views.messages().view().following
            } else {
                trace.rumor
            },
        };
        let room = &self.room;
        // Some rooms are about their members, whatever books those have.
        let is_about_members = self.view.kind() == View::Both
            && room.standing.is_some()
            && room.followed_news.is_none()
            && room.exchange.is_none();
        html! {
            if self.view != View::Compare && !self.snapshot.nodes.is_empty() && !is_about_members {
                { follow_menu(dispatch, self.snapshot, room, &waves) }
            }
        }
    }

    fn picture_props(&self, dispatch: &Callback<Action>) -> PictureProps {
        PictureProps {
            dispatch: dispatch.clone(),
            snapshot: Rc::clone(self.snapshot),
            moving: self.moving.clone(),
            selected: self.selection.node,
            lit: Rc::clone(&self.selection.lit),
            layout: self.features.picture.layout(),
            text: self.appearance.scale,
            is_still: self.appearance.is_still,
            is_dark: self.appearance.is_dark,
            side: None,
        }
    }

    fn what_if_view(&self, dispatch: &Callback<Action>) -> Html {
        let Features {
            what_if,
            stored_runs,
            ..
        } = self.features;
        html! {
            <WhatIf
                {dispatch}
                view={what_if.view().cloned()}
                picture_props={self.picture_props(dispatch)}
                runs={stored_runs.view().clone()}
            />
        }
    }

    /// The picture, the cards, or both.
    fn room_view(&self, dispatch: &Callback<Action>) -> Html {
        let Self {
            snapshot,
            view,
            is_presenting,
            ref room,
            ..
        } = *self;
        let text = self.appearance.scale;
        let cards = html! {
            <Cards
                {dispatch}
                view={self.features.cards.view().clone()}
                {snapshot}
                selected={self.selection.node}
                {text}
                lit={&self.selection.lit}
                {is_presenting}
                {room}
            />
        };
        let picture_props = self.picture_props(dispatch);

        let picture = if view == View::Both && self.shows_average() {
            html! { <div class="picture-room"><AnswerChart {text} /></div> }
        } else {
            html! { <PictureFrame {picture_props} room_view={room} /> }
        };
        let with_rules = |content: Html| {
            html! { <WithRules {dispatch} {room} {text}>{ content }</WithRules> }
        };

        match view {
            View::Both if room.is_puzzle() => html! { <>{ picture }{ with_rules(cards) }</> },
            View::Both => html! { <>{ with_rules(picture) }{ cards }</> },
            View::Cards => html! { <>{ with_rules(cards) }</> },
            _ => html! { <>{ with_rules(picture) }</> },
        }
    }

    /// Returns whether the chart of a built-in protocol's guesses takes the picture's place. That of an exchange has the chart beside it.
    fn shows_average(&self) -> bool {
        let room = &self.room;
        let cards = &self.features.cards.view().contents;
        let needs_picture = room.exchange.is_some() || room.allowed_actions.is_some();
        !needs_picture
            && cards
                .question()
                .is_some_and(|view| !view.is_of_script && view.question == Question::Average)
    }

    /// The view beside the room that is open.
    fn side_view(&self, dispatch: &Callback<Action>, room: RoomFacts) -> Html {
        let Selection {
            node: selected,
            cell: asked,
            range,
            ref lit,
            ..
        } = *self.selection;
        let side_views = &self.features.side_views;
        let replay_percent = side_views.trace().replay_percent;
        let is_replaying = side_views.trace().book.is_replaying();

        match self.view {
            View::Matrix => html! {
                <Knowledge
                    {dispatch}
                    view={self.features.knowledge.view().clone()}
                    {selected}
                    {asked}
                    {lit}
                    is_dark={self.appearance.is_dark}
                    is_presenting={self.is_presenting}
                    {room}
                />
            },
            View::Curves => html! {
                <Spread
                    {dispatch}
                    view={side_views.spread().view().clone()}
                    {replay_percent}
                    {is_replaying}
                    now={self.snapshot.now}
                    {selected}
                    {lit}
                    {room}
                />
            },
            View::Tree => html! {
                <MessageTree
                    {dispatch}
                    view={side_views.messages().tree_view().clone()}
                    {replay_percent}
                    {is_replaying}
                    {selected}
                    {lit}
                    {room}
                />
            },
            _ => html! {
                <Messages
                    {dispatch}
                    view={side_views.messages().view().clone()}
                    {range}
                    {selected}
                    {lit}
                    {room}
                    {is_replaying}
                />
            },
        }
    }
}

/// Returns the CSS class that divides the width between picture and cards.
pub(crate) fn crowd_class(node_count: usize) -> Option<&'static str> {
    match node_count {
        0..=4 => Some("crowd-few"),
        5..=6 => None,
        7..=WHOLE_TABLES_MAX => Some("crowd-small"),
        _ if node_count <= FULL_CARDS_MAX => Some("crowd-medium"),
        _ => Some("crowd-large"),
    }
}
