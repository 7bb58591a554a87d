//! What the room's components show beyond the snapshot of the run. They get it as a property.

use std::rc::Rc;

use crate::analysis::exchange::view::ExchangeView;
use crate::analysis::highlight::Highlights;
use crate::analysis::news::News;
use crate::analysis::question::Verdict;
use crate::analysis::snapshot::{CutLinks, Snapshot, Status};
use crate::analysis::standing::Standing;
use crate::draw::labels::notes::NoteLine;
use crate::message::NodeId;
use crate::page::faults::lasting::LastingFault;
use crate::page::picture::notes::PersonFacts;
use crate::page::picture::seat_plan::SeatPlan;
use crate::page::picture::shade::Shade;
use crate::page::picture::suspicions::Suspicion;
use crate::page::rules::switches::Rule;
use crate::page::rules::view::RulesView;
use crate::page::subject::following::{Choice, Followed};
use crate::page::things::ThingAction;
use crate::page::things::person::Features;
use crate::protocol::guide::Entry;

/// The playground's state that cards and picture show. A lesson gets the default.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RoomView {
    /// Clicks on books and people have an effect.
    pub is_interactive: bool,
    /// The only actions that the picture offers; `None` for those of the playground.
    pub allowed_actions: Option<Rc<Vec<ThingAction>>>,
    /// A puzzle waits for a move, or is over: its messages stand still.
    pub is_puzzle_waiting: bool,
    /// The legend's words for the links that a puzzle's moves have opened.
    pub opened_links: Option<&'static str>,
    /// The protocol spreads favourite books.
    pub has_books: bool,
    /// The room is about a question, such as an average, and not about books.
    pub has_question: bool,
    /// An exercise's own judge rules on the answers, so no figure may call them right or wrong.
    pub is_under_judge: bool,
    /// The user's choice of the news to follow.
    pub follow_choice: Choice,
    /// The news that is followed, and who has heard it.
    pub followed_news: Option<Rc<Followed>>,
    /// The words beside its owner while it waits for a round.
    pub countdown: Option<String>,
    /// The messages that have carried it, if they are counted.
    pub followed_messages: Option<u64>,
    /// The recent traffic of the chosen protocol, if its cost is not that of a book.
    pub protocol_rate: Option<ProtocolRate>,
    /// The person from whom the user is to keep it.
    pub outsider: Option<NodeId>,
    /// The subject is a node that is down, or that others doubt.
    pub asks_who_is_alive: bool,
    /// The seats of a small room.
    pub seats: Option<Rc<SeatPlan>>,
    /// The exchange that is followed.
    pub exchange: Option<Rc<ExchangeView>>,
    pub rules: RulesView,
    /// The node whose details stand beside the editor.
    pub node_beside_editor: Option<NodeId>,
    /// The protocol that the room was fitted to.
    pub chosen_protocol: Option<Entry>,
    /// The room is about an exchange, whose labels need space.
    pub has_wide_picture: bool,
    /// The state of the members, in a scenario that is about them and not about books.
    pub standing: Option<Standing>,
    /// The page is embedded in another one, without a toolbar.
    pub is_in_frame: bool,
    /// The user needs no invitation to click the picture.
    pub has_clicked_picture: bool,
    pub faults: Rc<Vec<LastingFault>>,
    /// The number of the message that is open.
    pub open_message: Option<u64>,
    /// The page has an inspector.
    pub has_inspector: bool,
    /// The number of runs that were opened before this one. Dragged people go back to their seats when it changes.
    pub opening_count: u64,
    /// The nodes whose names the picture shows even where others have no room.
    pub always_named_nodes: Rc<Vec<NodeId>>,
    /// The nodes that suspect another or think it dead.
    pub suspicions: Rc<Vec<Suspicion>>,
    /// The pairs of nodes that can talk, by index, in a small room in which everyone knows everyone.
    pub implied_links: Rc<Vec<(usize, usize)>>,
    /// The cuts, which decide the actions of a link.
    pub cuts: Rc<CutLinks>,

    /// The verdict on each node's answer; empty unless the answers are single values.
    pub verdicts: Rc<Vec<Option<Verdict>>>,
}

/// The messages and bytes that one protocol has lately sent a second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ProtocolRate {
    pub title: &'static str,
    pub spent_on: SpentOn,
    pub messages: f64,
    pub bytes: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SpentOn {
    /// Who is alive, or who knows whom.
    Members,
    /// A set or a number, whose size is part of its cost.
    Data,
    /// Talk about books that goes on without news, beside the messages that carry one.
    Books,
}

/// The meter's count of the nodes that are not dead, and of those among them that have heard of a book.
pub(crate) struct HeardCount<'a> {
    pub heard: usize,
    pub alive: usize,
    pub title: &'a str,
}

impl RoomView {
    pub(crate) fn is_puzzle(&self) -> bool {
        self.allowed_actions.is_some()
    }

    /// Returns the news whose messages stand out in the picture. In a puzzle all messages matter.
    pub(crate) fn highlighted_news(&self) -> Option<News> {
        let followed = self.followed_news.as_ref().filter(|_| !self.is_puzzle())?;
        Some(followed.audience.news)
    }

    /// Returns whether the room is about a membership protocol that talks all the time, so that its partner stays in the background.
    pub(crate) fn is_news_quiet(&self) -> bool {
        self.chosen_protocol
            .is_some_and(|entry| entry.about.is_about_members())
    }

    /// Returns the count for the news in the caption: that of an exchange while it lasts.
    pub(crate) fn heard_count(&self, snapshot: &Snapshot) -> Option<HeardCount<'_>> {
        if let Some(exchange) = &self.exchange
            && !exchange.is_over
            && let Some((_, has_heard)) = &exchange.hearers
        {
            let nodes = has_heard.iter().zip(snapshot.nodes.iter());
            let living = nodes.filter(|(_, node)| node.status != Status::Dead);
            return Some(HeardCount {
                heard: living.clone().filter(|(has, _)| **has).count(),
                alive: living.count(),
                title: &exchange.title,
            });
        }

        let audience = &self.followed_news.as_ref()?.audience;
        Some(HeardCount {
            heard: audience.heard,
            alive: audience.alive,
            title: &audience.title,
        })
    }

    /// Returns whether nodes may have heard the followed book and replaced it since: it is an old one, or versions are ignored.
    pub(crate) fn may_have_lost_news(&self) -> bool {
        let is_old = self
            .followed_news
            .as_ref()
            .is_some_and(|it| !it.audience.has(it.audience.origin));
        let mut switches = self.rules.switches.iter().flat_map(|it| &it.numbered);
        is_old || switches.any(|switch| switch.rule == Rule::Version && !switch.is_on)
    }

    /// Returns the state of the room on which a node's menu depends.
    pub(crate) fn features(&self) -> Features {
        Features {
            has_books: self.has_books,
            has_inspector: self.has_inspector,
        }
    }

    /// Returns what the colour of the node at an index says.
    pub(crate) fn shade(&self, index: usize) -> Shade {
        match self.exchange.as_ref().map(|exchange| &exchange.hearers) {
            Some(Some((_, hearers))) => Shade::Heard(hearers.get(index) == Some(&true)),
            Some(None) => Shade::Person,
            None => Shade::of(self.followed_news.as_deref(), &self.verdicts, index),
        }
    }

    /// Returns whether the nodes give answers to a question, and tell no books.
    pub(crate) fn is_about_answers(&self) -> bool {
        !self.has_books && !self.verdicts.is_empty()
    }

    /// Returns whether the picture shows what people know. An exchange has its own labels, and some rooms are about their members.
    pub(crate) fn shows_knowledge(&self) -> bool {
        let is_puzzle_of_members = self.allowed_actions.is_some() && !self.has_books;
        self.exchange.is_none() && self.standing.is_none() && !is_puzzle_of_members
    }

    /// Returns the words beside each person in the picture.
    pub(crate) fn note_lines(
        &self,
        snapshot: &Snapshot,
        highlights: &Highlights,
    ) -> Vec<Vec<NoteLine>> {
        let beliefs = self
            .followed_news
            .as_ref()
            .map_or(&[][..], |followed| &followed.beliefs);
        let in_legend = [false, true]
            .map(|has_heard| Some(self.followed_news.as_ref()?.common_belief(has_heard)?.line));
        let own_belief = |index: usize| {
            let has_heard = self.shade(index) == Shade::Heard(true);
            beliefs
                .get(index)?
                .as_ref()
                .filter(|line| Some(*line) != in_legend[usize::from(has_heard)])
        };
        let owner = self.followed_news.as_ref().map(|it| it.audience.origin);
        let people = snapshot
            .nodes
            .iter()
            .enumerate()
            .map(|(index, node)| PersonFacts {
                node,
                shade: self.shows_knowledge().then(|| self.shade(index)),
                belief: own_belief(index),
                countdown: self.countdown.as_deref().filter(|_| owner == Some(index)),
                is_outsider: self.outsider == Some(node.id),
                remark: highlights.note(node.id).map(|note| &**note),
                doubts: self.doubt_counts(&snapshot.doubts, index),
            });
        people.map(|person| person.lines()).collect()
    }

    /// Returns how many suspect a node, and how many think that it is dead. `of_snapshot` has that for each node.
    ///
    /// The lines in the picture also count those that have declared a node dead and then forgotten it, as the caption does.
    pub(crate) fn doubt_counts(&self, of_snapshot: &[[u32; 2]], index: usize) -> [u32; 2] {
        let mut counts = [0; 2];
        for line in self.suspicions.iter().filter(|line| line.about == index) {
            counts[usize::from(line.is_final)] += 1;
        }
        if counts == [0, 0] {
            of_snapshot.get(index).copied().unwrap_or_default()
        } else {
            counts
        }
    }

    /// Returns the colour of the news that is followed, alone or in an exchange.
    pub(crate) fn news_colour(&self) -> Option<usize> {
        let hearers = self
            .exchange
            .as_ref()
            .and_then(|exchange| exchange.hearers.as_ref());
        hearers
            .map(|(colour, _)| *colour)
            .or(self.followed_news.as_ref().map(|followed| followed.colour))
    }
}
