//! The cards: each node's table of books, its peers and its log.
//!
//! `contents` reads them from the run, and `geometry` decides how much of that fits.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::analysis::card_log::LogFocus;
use crate::analysis::snapshot::NodeView;
use crate::analysis::snapshot::keep_if_equal;
use crate::command::Command;
use crate::draw::geometry::{Density, FULL_CARDS_MAX};
use crate::message::NodeId;
use crate::page::action::{Place, View};
use crate::page::cards::action::CardsAction;
use crate::page::cards::contents::{CardReader, CardViews, Viewer};
use crate::page::cards::geometry::card::SHARED_ROW_COUNT;
use crate::page::cards::geometry::pane::open_cards;
use crate::page::feature::{Changed, Cx, Feature};
use crate::page::room::rounds::RoundBars;
use crate::simulation::Simulation;

pub(crate) mod action;
pub(crate) mod contents;
pub(crate) mod excerpt;
pub(crate) mod geometry;
pub(crate) mod opinion;
pub(crate) mod row_state;
pub(crate) mod short_log;

/// The most people of a story whose cards open, and the most whose names the picture always shows.
const NAMED_MAX: usize = 2;
const LABELLED_MAX: usize = 4;

/// What the cards show.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct CardsView {
    pub contents: CardViews,
    /// The size of the cards; `None` chooses one that fits.
    pub density: Option<Density>,
    pub round_bars: RoundBars,
    /// The favourites that are typed on cards and not set yet. They outlast their fields and their room.
    pub typed_titles: Rc<BTreeMap<NodeId, TypedTitle>>,
    /// The nodes with full cards in a large room.
    pub full_card_nodes: Rc<Vec<NodeId>>,
    /// The nodes whose rows all cards show where no table is whole, the first most urgently.
    pub shared_rows: Rc<Vec<NodeId>>,
    /// The user has asked for whole tables on all cards.
    pub has_unfolded_tables: bool,
    /// The card that the user's latest command names.
    pub named_card: Option<NamedCard>,
}

impl CardsView {
    /// Returns the favourite that is typed on a node's card and not set yet.
    pub(crate) fn typed_title(&self, node: &NodeView) -> Option<String> {
        let typed = self.typed_titles.get(&node.id)?;
        (typed.name == node.name).then(|| typed.title.clone())
    }
}

#[derive(Clone, PartialEq)]
pub(crate) struct TypedTitle {
    /// The name on the card. In another room, its port may be another person's.
    name: Rc<str>,
    pub title: String,
}

/// A card that comes into view because a command names its node, or the user selects it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NamedCard {
    pub node: NodeId,
    /// The number of the command in its run.
    pub command: usize,
}

#[derive(Default)]
pub(crate) struct Cards {
    view: CardsView,
    reader: CardReader,
    /// The nodes that the user has picked, latest first.
    picked: Vec<NodeId>,
    /// The number of full cards that fit in a large room.
    fitting_count: usize,
    /// The indexes of the nodes whose full cards are on the screen.
    in_sight: std::ops::Range<usize>,
}

impl Feature for Cards {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        // Beside other views the logs are read on, before the journal drops their entries.
        cx.route.shows_room()
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Selection, Changed::Panel]
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        let is_writing = cx.route.place() == Place::Write;
        let selected = if is_writing {
            cx.room.node_beside_editor
        } else {
            cx.selection.node
        };
        if let Some(node) = self.view.named_card.map(|card| card.node).or(selected) {
            self.pick(node);
        }

        let actors = actors(cx);
        self.choose_shared_rows(&actors, cx);
        self.choose_open_cards(&actors, cx);
        if !cx.session.run().is_amid_command() {
            self.read_cards(selected, cx);
        }
    }

    fn forget_moment(&mut self) {
        self.reader = CardReader::default();
        self.view.contents = CardViews::default();
    }

    fn forget_run(&mut self) {
        self.forget_picks();
        self.view.round_bars = RoundBars::default();
        self.view.full_card_nodes = Rc::default();
        self.view.shared_rows = Rc::default();
    }
}

impl Cards {
    pub(crate) fn view(&self) -> &CardsView {
        &self.view
    }

    pub(crate) fn update(&mut self, action: CardsAction, cx: &mut Cx<'_>) {
        match action {
            CardsAction::Density(density) => {
                self.view.density = density;
                cx.changed(Changed::Run);
            }
            CardsAction::UnfoldTables(is_unfolded) => self.view.has_unfolded_tables = is_unfolded,
            CardsAction::Fit(count) => {
                self.fitting_count = count;
                cx.changed(Changed::Panel);
            }
            CardsAction::InSight(indexes) => {
                self.in_sight = indexes;
                if cx.session.playback.is_playing {
                    cx.changed(Changed::Panel);
                }
            }
            CardsAction::TypeFavourite(node, title) => {
                let titles = Rc::make_mut(&mut self.view.typed_titles);
                titles.remove(&node);
                if let Some(title) = title {
                    let name = cx.session.run().directory().label(node);
                    titles.insert(node, TypedTitle { name, title });
                }
            }
        }
    }

    /// Lets the story alone decide whose cards are open.
    pub(crate) fn forget_picks(&mut self) {
        self.picked.clear();
        self.forget_named_card();
    }

    pub(crate) fn forget_named_card(&mut self) {
        self.view.named_card = None;
    }

    pub(crate) fn pick(&mut self, node: NodeId) {
        self.picked.retain(|other| *other != node);
        self.picked.insert(0, node);
        self.picked.truncate(self.fitting_count.max(1));
    }

    /// Brings the card into view that a command is about: that of its first new node, or of the first that it names. The room had
    /// `node_count` nodes before. A large room that gains many nodes keeps its cards.
    pub(crate) fn bring_card_into_view(
        &mut self,
        command: &Command,
        node_count: usize,
        run: &Simulation,
    ) {
        let new_nodes = run.members().ids().get(node_count..).unwrap_or_default();
        let node = match new_nodes {
            [] => command.nodes().iter().find_map(|node| run.meant(node)),
            [_, _, ..] if run.members().len() > FULL_CARDS_MAX => None,
            [first, ..] => Some(*first),
        };
        let command = run.commands().len();
        self.view.named_card = node.map(|node| NamedCard { node, command });
    }

    /// Decides whose rows all cards show.
    fn choose_shared_rows(&mut self, actors: &[NodeId], cx: &Cx<'_>) {
        let members = cx.session.run().members();
        let origin = cx
            .room
            .followed_news
            .as_ref()
            .map(|it| it.audience.news.origin);
        let topics = origin
            .iter()
            .chain(&cx.caption.named)
            .chain(actors)
            .chain(self.view.shared_rows.iter());
        let topics = topics
            .chain(members.ids())
            .copied()
            .filter(|id| members.get(*id).is_some());

        let mut shared_rows = open_cards(&self.view.shared_rows, topics.clone(), SHARED_ROW_COUNT);
        // A low card has room for only one of them: the followed book's, or else that of the node in the caption.
        let subject = topics.clone().next();
        if let Some(place) = shared_rows.iter().position(|id| Some(*id) == subject) {
            shared_rows.swap(0, place);
        }
        // The cards of those nodes have a row to spare.
        let spare = topics.clone().find(|id| !shared_rows.contains(id));
        shared_rows.extend(spare);
        keep_if_equal(&mut self.view.shared_rows, shared_rows);
    }

    /// Decides whose cards are open in a large room. The picture shows their names.
    fn choose_open_cards(&mut self, actors: &[NodeId], cx: &mut Cx<'_>) {
        let nodes = &cx.snapshot.nodes;
        let members = cx.session.run().members();
        let followed = cx.room.followed_news.as_deref();
        let origin = followed.map(|it| it.audience.news.origin);
        let in_caption = cx
            .caption
            .named
            .iter()
            .copied()
            .filter(|id| Some(*id) != origin);
        let story = actors
            .iter()
            .copied()
            .chain(origin)
            .chain(in_caption)
            .take(NAMED_MAX);

        let mut open = Vec::new();
        if nodes.len() > FULL_CARDS_MAX || cx.room.is_puzzle() {
            let farthest = followed.and_then(|it| nodes.get(it.rings.as_ref()?.farthest()?));
            let others = farthest.into_iter().chain(nodes).map(|node| node.id);
            // The latest pick comes before the story, and earlier ones after it. A node that a command has named yields to an exchange.
            let is_first = |id: &NodeId| actors.is_empty() || Some(*id) == cx.selection.node;
            let first_count = usize::from(self.picked.first().is_some_and(is_first));
            let (latest, earlier) = self.picked.split_at(first_count);
            let kept = earlier
                .iter()
                .chain(self.view.full_card_nodes.iter())
                .copied();
            let wanted = latest
                .iter()
                .copied()
                .chain(story.clone())
                .chain(kept)
                .chain(others);
            open = open_cards(
                &self.view.full_card_nodes,
                wanted.filter(|id| members.get(*id).is_some()),
                self.fitting_count.max(1),
            );
        }

        let named = story
            .chain(open.iter().copied().take(LABELLED_MAX))
            .filter(|_| followed.is_some())
            .collect();
        keep_if_equal(&mut cx.room.always_named_nodes, named);
        cx.room.outsider = cx.caption.outsider;
        keep_if_equal(&mut self.view.full_card_nodes, open);
    }

    /// Updates the full cards: all of them, or during playback those in sight and that of the selected node. Also updates the room's
    /// verdicts and the cards' round bars.
    fn read_cards(&mut self, selected: Option<NodeId>, cx: &mut Cx<'_>) {
        let run = cx.session.run();

        let mut open = self.view.full_card_nodes.to_vec();
        // Beside the editor, the selected node has a panel with its card's content.
        open.extend(selected.filter(|id| cx.route.place() == Place::Write && !open.contains(id)));
        let in_sight = self.nodes_with_cards_in_sight(selected, cx);
        let viewer = cx.session.playback.is_playing.then_some(Viewer {
            now_ms: cx.now_ms,
            in_sight: &in_sight,
        });
        let lists_all = self.view.density == Some(Density::Full);
        self.reader.focus_logs(log_focus(cx));
        self.reader
            .update_cards(run, cx.snapshot, &open, lists_all, viewer);
        let cards = self.reader.cards();
        cx.room.has_question = cards.question().is_some();
        let answers = cards.question().and_then(|view| view.answers.as_ref());
        let verdicts = answers.map(|answers| answers.verdicts.clone());
        keep_if_equal(&mut cx.room.verdicts, verdicts.unwrap_or_default());

        // Finding the next rounds takes a walk through all events to come.
        if matches!(cx.stage.view, View::Both | View::Cards) {
            let nodes: Vec<NodeId> = cards.contents().map(|card| card.id).collect();
            self.view.round_bars =
                self.view
                    .round_bars
                    .updated(run, &nodes, cx.session.playback.speed());
        }
        self.view.contents = cards;
    }

    /// Returns the selected node, and the nodes whose full cards are on the screen. A node may be listed twice.
    fn nodes_with_cards_in_sight(&self, selected: Option<NodeId>, cx: &Cx<'_>) -> Vec<NodeId> {
        let mut in_sight = Vec::from_iter(selected);
        let has_cards = cx.stage.view == View::Cards
            || cx.stage.view == View::Both && cx.route.place() != Place::Write;
        if has_cards {
            let ids = cx.session.run().members().ids();
            let listed = ids.get(self.in_sight.clone());
            in_sight.extend(listed.unwrap_or_default());
            in_sight.extend(self.view.full_card_nodes.iter());
        }
        in_sight
    }
}

/// Returns the nodes that take part in the followed exchange.
fn actors(cx: &Cx<'_>) -> Vec<NodeId> {
    let indexes = cx.room.exchange.iter().flat_map(|exchange| &exchange.nodes);
    indexes
        .filter_map(|index| Some(cx.snapshot.nodes.get(*index)?.id))
        .collect()
}

/// Returns what the logs keep in sight. In a puzzle, and beside a script, every message matters.
fn log_focus(cx: &Cx<'_>) -> LogFocus {
    let room = &*cx.room;
    let ids = cx.session.run().members().ids();
    let news = room
        .followed_news
        .as_ref()
        .map(|followed| followed.audience.news);
    let arrows = room.exchange.iter().flat_map(|exchange| &exchange.arrows);

    LogFocus {
        book: news.map(|news| (news.origin, news.version)),
        title: news.map(|news| news.book),
        is_about_book: cx.story.subject.is_about_book(),
        is_under_judge: room.is_under_judge,
        exchange: arrows
            .filter_map(|arrow| Some((*ids.get(arrow.from)?, *ids.get(arrow.to)?, arrow.sent_at)))
            .collect(),
        front: room.rules.entry.map(|entry| entry.layer),
        is_news_quiet: room.is_news_quiet(),
        is_everything: cx.route.place() == Place::Write || room.is_puzzle(),
        has_unnoticed: cx.route.place() == Place::Write,
    }
}
