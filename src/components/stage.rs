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
use crate::analysis::curves::Curves;
use crate::analysis::highlight::Highlights;
use crate::analysis::lanes::tree::Tree;
use crate::analysis::lanes::{Aspect, Lanes, Range};
use crate::analysis::snapshot::Snapshot;
use crate::analysis::snapshot::cards::CardViews;
use crate::command::Command;
use crate::components::node_form::NodeForm;
use crate::draw::geometry::{Density, FULL_CARDS_MAX, WHOLE_TABLES_MAX};
use crate::draw::layout::Layout;
use crate::message::NodeId;
use crate::page::action::{Action, View};
use crate::page::chart::tree::Across;
use crate::page::knowledge::matrix::{Matrix, RowOrder};
use crate::page::node_form::form::NodeFormView;
use crate::page::panels::{PanelData, SeedRunsStatus};
use crate::page::picture::animation::Animation;
use crate::page::room::rounds::RoundBars;
use crate::page::room::view::{RoomView, TypedTitles};
use crate::page::side_views::SideViews;
use crate::page::what_if::WhatIfView;
use crate::protocol::Question;

/// The data of all views on the stage.
pub(crate) struct Stage<'a> {
    /// The run at the current instant.
    pub snapshot: &'a Rc<Snapshot>,
    /// The moving messages.
    pub moving: &'a Animation,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The current view.
    pub view: View,
    /// The picture's layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The size of the cards; `None` chooses one that fits.
    pub density: Option<Density>,
    /// The factor by which text is scaled; 1 is the default.
    pub text: f64,
    /// Projector mode is on.
    pub is_presenting: bool,
    /// Messages are drawn without motion.
    pub is_still: bool,
    /// The dark theme is on; canvases read their colours again when this changes.
    pub is_dark: bool,
    /// The knowledge matrix; updated only while it is shown.
    pub matrix: &'a Rc<Matrix>,
    /// The order of its rows.
    pub order: RowOrder,
    /// The cell that "Why?" was asked about.
    pub asked: Option<(NodeId, NodeId)>,
    /// The highlighted nodes and messages.
    pub lit: &'a Rc<Highlights>,
    /// The space-time diagram; updated only while it is shown.
    pub lanes: &'a Rc<Lanes>,
    /// The user's arrangement of the diagram.
    pub lanes_aspect: &'a Rc<Aspect>,
    /// The duration that the diagram shows, as an index into its list of spans.
    pub lane_span: usize,
    /// The selected range of the run.
    pub range: Option<Range>,
    /// The id of the rumor that the user follows in the charts.
    pub following: Option<u64>,
    /// The charts and the tree; updated only while they are shown.
    pub charts: Charts<'a>,
    pub playground: PlaygroundData,
}

/// The data of the room and of the views beside it.
pub(crate) struct PlaygroundData {
    pub room: Rc<RoomView>,
    pub cards: CardViews,
    pub round_bars: RoundBars,
    pub typed_titles: Rc<TypedTitles>,
    pub node_form: Option<Rc<NodeFormView>>,
    /// The data of the menu of all runs.
    pub runs: Option<PanelData>,
    pub what_if: Option<Rc<WhatIfView>>,
    pub side_views: SideViews,
}

/// The data of the charts and the tree.
pub(crate) struct Charts<'a> {
    /// The charts.
    pub curves: &'a Rc<Curves>,
    /// The state of the runs with other seeds.
    pub seeds: &'a SeedRunsStatus,
    /// The tree.
    pub tree: &'a Rc<Tree>,
    /// The rumors to choose from, latest first.
    pub offered: &'a Rc<Vec<(u64, String)>>,
    /// The tree's horizontal axis.
    pub across: Across,
    /// The progress, in percent, of replaying the run to find the rumor's beginning; `None` if that is not needed.
    pub retold: Option<u64>,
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
            return empty_stage(dispatch, self.playground.node_form.clone());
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
        let content = match view {
            View::Matrix => self.knowledge_view(dispatch),
            View::Curves => self.spread_view(dispatch),
            View::Tree => self.tree_view(dispatch),
            View::Compare => self.what_if_view(dispatch),
            View::Lanes => self.messages_view(dispatch),
            View::Both | View::Cards | View::Picture => self.room_view(dispatch),
        };
        let news_colour = self.playground.side_views.room.news_colour;
        let style = news_colour.map(|colour| format!("--rumor: var(--person-{colour})"));
        html! { <div {class} {style}>{ content }</div> }
    }

    /// The menu of what is followed, for the last row of the page. Only the views of one book's messages offer its waves.
    pub(crate) fn follow_menu(&self, dispatch: &Callback<Action>) -> Html {
        let has_waves = matches!(self.view, View::Lanes | View::Curves | View::Tree);
        let waves = Waves {
            offered: if has_waves { self.charts.offered } else { &[] },
            is_followed: has_waves && self.playground.side_views.room.follows_wave,
            rumor: self.following,
        };
        let room = &self.playground.room;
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
            selected: self.selected,
            lit: Rc::clone(self.lit),
            layout: self.layout,
            text: self.text,
            is_still: self.is_still,
            is_dark: self.is_dark,
            side: None,
        }
    }

    fn what_if_view(&self, dispatch: &Callback<Action>) -> Html {
        let PlaygroundData { what_if, runs, .. } = &self.playground;
        html! {
            <WhatIf {dispatch} view={what_if.clone()} picture_props={self.picture_props(dispatch)} runs={runs.clone()} />
        }
    }

    /// The picture, the cards, or both.
    fn room_view(&self, dispatch: &Callback<Action>) -> Html {
        let Self {
            snapshot,
            selected,
            view,
            density,
            text,
            is_presenting,
            lit,
            ..
        } = *self;
        let PlaygroundData {
            room,
            cards,
            round_bars,
            typed_titles,
            ..
        } = &self.playground;
        let cards = html! {
            <Cards
                {dispatch}
                {snapshot}
                {selected}
                {density}
                {text}
                {lit}
                {is_presenting}
                {room}
                contents={cards.clone()}
                round_bars={round_bars.clone()}
                {typed_titles}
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
        let PlaygroundData { room, cards, .. } = &self.playground;
        let needs_picture = room.exchange.is_some() || room.allowed_actions.is_some();
        !needs_picture
            && cards
                .question()
                .is_some_and(|view| !view.is_of_script && view.question == Question::Average)
    }

    fn knowledge_view(&self, dispatch: &Callback<Action>) -> Html {
        let Self {
            matrix,
            order,
            selected,
            asked,
            lit,
            is_dark,
            is_presenting,
            ..
        } = *self;
        let room = self.playground.side_views.room.clone();
        html! { <Knowledge {dispatch} {matrix} {order} {selected} {asked} {lit} {is_dark} {is_presenting} {room} /> }
    }

    fn spread_view(&self, dispatch: &Callback<Action>) -> Html {
        let SideViews { room, book, .. } = &self.playground.side_views;
        html! {
            <Spread
                {dispatch}
                curves={self.charts.curves}
                seeds={self.charts.seeds.clone()}
                replay_percent={self.charts.retold}
                now={self.snapshot.now}
                selected={self.selected}
                lit={self.lit}
                room={room.clone()}
                book={book.clone()}
            />
        }
    }

    fn tree_view(&self, dispatch: &Callback<Action>) -> Html {
        let SideViews { room, book, .. } = &self.playground.side_views;
        let tree = self.charts.tree;
        html! {
            <MessageTree
                {dispatch}
                {tree}
                heard_count={tree.heard_by(self.snapshot.now)}
                across={self.charts.across}
                replay_percent={self.charts.retold}
                selected={self.selected}
                lit={self.lit}
                room={room.clone()}
                book={book.clone()}
            />
        }
    }

    fn messages_view(&self, dispatch: &Callback<Action>) -> Html {
        let SideViews {
            room,
            book,
            diagram,
        } = &self.playground.side_views;
        html! {
            <Messages
                {dispatch}
                lanes={self.lanes}
                aspect={self.lanes_aspect}
                span={self.lane_span}
                range={self.range}
                following={self.following}
                selected={self.selected}
                lit={self.lit}
                room={room.clone()}
                diagram={diagram.clone()}
                is_replaying={book.is_replaying}
            />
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
