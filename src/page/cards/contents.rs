//! The content of full cards: a node's table of books, its peers and its log.

use std::rc::Rc;

use crate::analysis::card_log::{LogFocus, LogLine, Logs};
use crate::analysis::question::{AnswerView, QuestionView};
use crate::analysis::snapshot::{NodeView, Snapshot};
use crate::base::english::capital;
use crate::base::sort::sort;
use crate::base::time::Span;
use crate::draw::geometry::{FULL_CARDS_MAX, WHOLE_TABLES_MAX};
use crate::draw::people::colours;
use crate::message::{BookId, Liveness, NodeId};
use crate::node::Node;
use crate::protocol::guide::running;
use crate::protocol::{KnownBook, Layer, Mark, MemberView};
use crate::simulation::question::Poll;
use crate::simulation::{Simulation, Status};

/// The most rows in a table.
pub(crate) const TABLE_ROWS_MAX: usize = 300;
/// The most books on the cards of a large room in which the user has chosen full cards for all.
const LISTED_BOOKS_MAX: usize = 5;
/// The most cards that are listed in a size that the user has chosen; the picture has all nodes.
pub(crate) const CARDS_MAX: usize = 300;
/// The most nodes that are named in a group of peers.
const PEERS_MAX: usize = 50;
/// The longest time for which a row counts as just learnt.
const JUST_LEARNT: Span = Span::from_micros(1_500_000);

/// A node as a card names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub id: NodeId,
    pub name: Rc<str>,
    pub port: Option<u16>,
    /// `None` if it is not in the room.
    pub colour: Option<usize>,
    pub has_left: bool,
}

impl Person {
    /// Returns the nodes of a room, in order of creation.
    pub(crate) fn all(snapshot: &Snapshot) -> Vec<Self> {
        let colours = colours(snapshot.nodes.iter().map(|node| node.port));
        let person = |(node, colour): (&Rc<NodeView>, usize)| Self {
            id: node.id,
            name: Rc::clone(&node.name),
            port: Some(node.port),
            colour: Some(colour),
            has_left: false,
        };
        snapshot.nodes.iter().zip(colours).map(person).collect()
    }

    /// Returns the person with this id in the room, or else one without a colour.
    fn find(run: &Simulation, room: &[Self], id: NodeId) -> Self {
        let directory = run.directory();
        let in_room = run.members().place(id).and_then(|place| room.get(place));
        in_room.cloned().unwrap_or_else(|| Self {
            id,
            name: directory.label(id),
            port: id.port(),
            colour: None,
            has_left: directory.has_left(id),
        })
    }
}

/// How a row compares with the favourite that its node has now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowState {
    /// Its origin is not in the room, and another node has another book with the same version.
    Disputed,
    /// Nothing was heard of the node.
    Missing,
    /// The node has a newer favourite.
    Old,
    /// The node does not have this favourite, although the version is not behind.
    Wrong,
    /// It is right, and has just arrived.
    JustLearnt,
    /// It is right.
    Current,
}

/// A row of a table of books.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TableRow {
    pub person: Person,
    /// The title and its version; `None` if the row is missing.
    pub book: Option<(Rc<str>, u64)>,
    pub state: RowState,
    /// It is wrong only by its version: the title is the person's favourite.
    pub has_only_wrong_version: bool,
    /// The followed book is this person's.
    pub is_followed: bool,
    /// What the node's failure detector thinks of the person.
    pub seems: Option<Seems>,
    /// The state of the protocol in front with regard to the person, or to the book.
    pub mark: Option<(Layer, Mark)>,
}

/// How another node seems to a failure detector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Seems {
    pub is: Liveness,
    /// A node that runs takes a dead one for alive, or one that is not dead for dead. A suspicion is only a doubt.
    pub is_mistaken: bool,
    /// The figure by which the detector judges, such as a count of heartbeats.
    pub evidence: Option<String>,
    /// The whole seconds for which it has been suspected.
    pub suspected_for: Option<u64>,
}

impl Seems {
    /// Returns the opinion of `holder` on another node; `None` if it has no failure detector, has not heard of that node, or is dead.
    fn of(run: &Simulation, holder: &Node, about: NodeId) -> Option<Self> {
        let detector = holder.membership();
        let belief = detector.members()?.get(about)?;
        let is = belief.said.is;
        let status = |id| {
            run.members()
                .get(id)
                .map_or(Status::Dead, |member| member.status)
        };
        // A dead node has no opinions.
        if status(holder.id()) == Status::Dead {
            return None;
        }
        let is_holder_running = status(holder.id()) == Status::Up;
        let is_wrong =
            is != Liveness::Suspect && (is == Liveness::Dead) != (status(about) == Status::Dead);
        let evidence = || detector.evidence(about, run.now(), run.choice(), run.round());
        Some(Self {
            is,
            is_mistaken: is_holder_running && is_wrong,
            evidence: is_holder_running.then(evidence).flatten(),
            suspected_for: (is == Liveness::Suspect)
                .then(|| run.now().since(belief.since).as_micros() / 1_000_000),
        })
    }
}

/// The peers that have the same role, or of which the node thinks the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PeerGroup {
    pub label: String,
    pub people: Vec<Person>,
    /// The number of others that are not named.
    pub more: usize,
}

impl PeerGroup {
    fn of(run: &Simulation, room: &[Person], label: &str, peers: &[NodeId]) -> Self {
        let named = peers.iter().take(PEERS_MAX);
        Self {
            label: capital(label),
            people: named.map(|id| Person::find(run, room, *id)).collect(),
            more: peers.len().saturating_sub(PEERS_MAX),
        }
    }
}

/// The label of peers that the protocols do not tell apart.
pub(crate) const PEERS: &str = "Peers";

/// The content of a full card.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CardView {
    pub id: NodeId,
    /// The nodes of the room in order of creation, then others that it has heard of.
    pub table: Rc<Vec<TableRow>>,
    /// The node's favourite and its version, if a script has put something else into its own row.
    pub overwritten_favourite: Option<(Rc<str>, u64)>,
    /// The number of books that the table leaves out.
    pub more_books: usize,
    /// Whether books are spread, so that the table says something.
    pub has_books: bool,
    /// Whether the node detects failures, so that the table says how the others seem.
    pub keeps_watch: bool,
    /// Whether the protocol in front marks the rows.
    pub has_marks: bool,
    /// Its answer to the room's question, if that is a single value.
    pub answer: Option<AnswerView>,
    /// Never empty.
    pub peers: Vec<PeerGroup>,
    /// What its protocols add.
    pub facts: Vec<String>,
    /// Latest first.
    pub log: Vec<Rc<LogLine>>,
    /// The [id](LogLine::id) of the line in which the followed book arrived.
    pub news_line: Option<u64>,
}

impl CardView {
    /// Returns a node's card with at most `books_max` books, and without its log.
    fn of(update: &CardUpdate<'_>, node: &Node, books_max: usize) -> Self {
        let CardUpdate {
            run, room, focus, ..
        } = update;
        let (table, more_books) = table(update, node, books_max);
        let groups = peer_groups(run, node, room);
        let mut card = Self {
            id: node.id(),
            table: Rc::new(table),
            overwritten_favourite: overwritten_row(run, node).map(|_| {
                (
                    Rc::clone(run.directory().title(node.favourite())),
                    node.version(),
                )
            }),
            more_books,
            has_books: run.tells_favourites(),
            keeps_watch: node.membership().members().is_some(),
            has_marks: focus.front.is_some_and(|layer| marks_rows(run, layer)),
            answer: update.answer_of(node.id()),
            peers: Vec::new(),
            facts: Vec::new(),
            log: Vec::new(),
            news_line: None,
        };

        let is_whole = room.len() <= WHOLE_TABLES_MAX;
        card.facts = card.facts_of(
            run,
            node,
            !groups.is_empty(),
            focus.front.is_some() && is_whole,
        );
        if let Some((title, version)) = &card.overwritten_favourite {
            card.facts.insert(0, format!("likes {title} (v{version})"));
        }
        // In a room this large the table is cut short, so the line of peers lists who seems suspect, dead and alive. That takes all rows.
        if card.keeps_watch && !is_whole && more_books == 0 {
            card.peers = card.opinions().collect();
        }
        card.peers.extend(groups);
        if card.peers.is_empty() {
            card.peers
                .push(PeerGroup::of(run, room, PEERS, node.peers()));
        }
        card
    }

    /// Returns the card's small print: the facts from its two protocols. Beside an answer there are none, because they would repeat it.
    fn facts_of(
        &self,
        run: &Simulation,
        node: &Node,
        has_peer_groups: bool,
        are_marks_in_sight: bool,
    ) -> Vec<String> {
        let is_in_rows = |layer| are_marks_in_sight && marks_rows(run, layer);
        let mut facts = Vec::new();
        if self.answer.is_some() {
            return facts;
        }

        // Beside groups of peers, the facts about news would only count what the card shows. They are also left out for a dead node,
        // because they say what it still tells.
        let member = run.members().get(self.id);
        let is_dead = member.is_some_and(|it| it.status == Status::Dead);
        if !has_peer_groups && !is_dead && !is_in_rows(Layer::Dissemination) {
            facts.extend(node.dissemination().facts(node).iter().map(phrase));
        }

        // The table already shows how many members seem alive, suspect and dead.
        let member_counts = node
            .membership()
            .members()
            .map(MemberView::facts)
            .unwrap_or_default();
        let mut membership_facts = node.membership().facts(node);
        membership_facts
            .retain(|fact| !member_counts.contains(fact) && !is_in_rows(Layer::Membership));
        facts.extend(membership_facts.iter().map(phrase));
        facts
    }

    /// Returns the number of lines that its answer adds to table, peers and log.
    pub(crate) fn answer_lines(&self) -> usize {
        /// An answer beside a table, with two rows of items.
        const ANSWER_WITH_ITEMS: usize = 4;
        /// An answer in place of a table.
        const LARGE_ANSWER: usize = 5;
        match &self.answer {
            Some(_) if !self.has_books => LARGE_ANSWER,
            Some(answer) if !answer.items.listed.is_empty() => ANSWER_WITH_ITEMS,
            Some(_) => 1,
            None => 0,
        }
    }

    /// Returns the other nodes, grouped by how they seem to the failure detector, the most telling group first.
    fn opinions(&self) -> impl Iterator<Item = PeerGroup> {
        let group = |is: Liveness| {
            let rows = self
                .table
                .iter()
                .filter(|row| row.seems.as_ref().is_some_and(|seems| seems.is == is));
            let people: Vec<Person> = rows
                .clone()
                .take(PEERS_MAX)
                .map(|row| row.person.clone())
                .collect();
            PeerGroup {
                label: capital(is.word()),
                more: rows.count() - people.len(),
                people,
            }
        };
        let groups = [Liveness::Suspect, Liveness::Dead, Liveness::Alive].map(group);
        groups.into_iter().filter(|group| !group.people.is_empty())
    }
}

fn marks_rows(run: &Simulation, layer: Layer) -> bool {
    running(run.choice(), layer).is_some_and(|entry| entry.guide.marks_rows)
}

/// Returns another book that a living node has under the same origin and version as a row.
pub(crate) fn rival_book(run: &Simulation, origin: NodeId, row: &KnownBook) -> Option<BookId> {
    let living = run
        .members()
        .values()
        .filter(|member| member.status != Status::Dead);
    let mut rows = living.filter_map(|member| member.node.row(origin));
    rows.find(|other| other.version == row.version && other.book != row.book)
        .map(|other| other.book)
}

/// Joins the two parts of a fact.
fn phrase((beginning, end): &(&str, String)) -> String {
    format!("{beginning} {end}")
}

impl TableRow {
    /// Returns the row for a person in the table of `holder`.
    fn of(update: &CardUpdate<'_>, holder: &Node, person: Person) -> Self {
        let run = update.run;
        let origin = person.id;
        let is_followed = update
            .focus
            .book
            .is_some_and(|(followed, _)| followed == origin);
        let known = holder.row(origin);
        let written = overwritten_row(run, holder).filter(|_| origin == holder.id());
        let state = match (&written, &known) {
            (Some((_, version)), _) if *version < holder.version() => RowState::Old,
            (Some(_), _) => RowState::Wrong,
            (None, Some(_)) if origin == holder.id() => RowState::Current,
            (None, Some(known)) => RowState::of(run, origin, known, is_followed),
            (None, None) => RowState::Missing,
        };
        let favourite = run.members().get(origin).map(|it| it.node.favourite());
        let has_true_title = written.is_none() && known.map(|it| it.book) == favourite;
        let heard = known.map(|it| (Rc::clone(run.directory().title(it.book)), it.version));

        Self {
            book: written.or(heard),
            state,
            has_only_wrong_version: state == RowState::Wrong && has_true_title,
            is_followed,
            seems: Seems::of(run, holder, origin),
            mark: update
                .focus
                .front
                .and_then(|layer| Some((layer, mark_of(run, holder.id(), layer, origin)?))),
            person,
        }
    }
}

impl RowState {
    /// Returns the state of a book that a node has heard of.
    fn of(run: &Simulation, origin: NodeId, known: &KnownBook, is_followed: bool) -> Self {
        if let Some(member) = run.members().get(origin) {
            let is_behind = known.version < member.node.version();
            let is_false = member.status != Status::Dead
                && !known.is(member.node.version(), member.node.favourite());
            // Nobody is expected to keep up with the dead, unless the room is about their book.
            if is_behind && (is_false || is_followed) {
                return Self::Old;
            }
            if is_false {
                return Self::Wrong;
            }
        } else if rival_book(run, origin, known).is_some() {
            return Self::Disputed;
        }

        let age = run.now().since(known.heard_at);
        if age < run.round() && age <= JUST_LEARNT {
            Self::JustLearnt
        } else {
            Self::Current
        }
    }
}

/// Returns the state of a node's protocol on a layer with regard to another node. A dead node has none.
fn mark_of(run: &Simulation, holder: NodeId, layer: Layer, about: NodeId) -> Option<Mark> {
    if run.members().get(holder)?.status == Status::Dead {
        return None;
    }
    let mark = run.mark(holder, layer, about)?;
    // A failure detector's level is the evidence of its opinion already.
    let is_evidence = layer == Layer::Membership && matches!(mark, Mark::Level { .. });
    (!is_evidence).then_some(mark)
}

/// Returns the title and the version that a script has put into its node's own row, unless they are the node's favourite.
fn overwritten_row(run: &Simulation, node: &Node) -> Option<(Rc<str>, u64)> {
    let (title, version) = node.dissemination().script()?.own_row(node.id())?;
    let is_favourite =
        title == *run.directory().title(node.favourite()) && version == node.version();
    (run.tells_favourites() && !is_favourite).then_some((title, version))
}

/// Returns the rows of a node's table, and the number of books that it leaves out. There is a row for each node of the room, then
/// one for each other origin that it has heard of.
fn table(update: &CardUpdate<'_>, node: &Node, books_max: usize) -> (Vec<TableRow>, usize) {
    let run = update.run;
    let heard = node.books().iter().map(|(origin, _)| origin);
    let mut listed = Vec::from_iter(heard.take(books_max - 1));
    let more_books = node.books().len() - listed.len();
    listed.push(node.id());
    sort(&mut listed);

    // An empty row says "not heard yet", which could be false if books are left out.
    let has_empty_rows = more_books == 0 && run.tells_favourites();
    let members = update
        .room
        .iter()
        .filter(|person| has_empty_rows || listed.binary_search(&person.id).is_ok());
    let strangers = listed.iter().filter(|id| run.members().get(**id).is_none());
    let strangers = strangers.map(|id| Person {
        port: Some(run.directory().address(*id).1),
        ..Person::find(run, &update.room, *id)
    });
    let people = members.cloned().chain(strangers);
    let rows = people.map(|person| TableRow::of(update, node, person));
    (rows.collect(), more_books)
}

/// Returns a node's peers by their roles, the most telling group first; empty if its protocol does not tell peers apart.
fn peer_groups(run: &Simulation, node: &Node, room: &[Person]) -> Vec<PeerGroup> {
    let mut roles: Vec<(&str, Vec<NodeId>)> = Vec::new();
    let mut others = Vec::new();
    for &peer in node.peers() {
        let Some(role) = node.dissemination().role(peer) else {
            others.push(peer);
            continue;
        };
        let label = if role == "eager" { "Tree" } else { role };
        match roles.iter_mut().find(|(other, _)| *other == label) {
            Some((_, peers)) => peers.push(peer),
            // Spare peers tell the least, so their group goes last.
            None if role == crate::simulation::trail::SPARE => roles.push((label, vec![peer])),
            None => roles.insert(0, (label, vec![peer])),
        }
    }
    if !roles.is_empty() && !others.is_empty() {
        roles.push(("Others", others));
    }
    let group = |(label, peers): (&str, Vec<NodeId>)| PeerGroup::of(run, room, label, &peers);
    roles.into_iter().map(group).collect()
}

/// A full card as it was last updated.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FullCard {
    pub node: Rc<NodeView>,
    pub content: Rc<CardView>,
    /// The real time until which its log stays as it is during playback, in milliseconds.
    log_held_until_ms: f64,
}

/// The full cards of a room, and its question.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct CardViews {
    cards: Rc<Vec<FullCard>>,
    question: Option<Rc<QuestionView>>,
    /// Time is passing, so the cards may lag behind the run.
    pub is_playing: bool,
    /// The number of commands that the run had at the last update.
    commands_given: usize,
}

impl CardViews {
    /// Returns the room's question, unless it is about books.
    pub(crate) fn question(&self) -> Option<&Rc<QuestionView>> {
        self.question.as_ref()
    }

    /// Returns the card of a node.
    pub(crate) fn card(&self, id: NodeId) -> Option<&FullCard> {
        self.cards.iter().find(|card| card.node.id == id)
    }

    /// Returns the content of a node's card.
    pub(crate) fn get(&self, id: NodeId) -> Option<&Rc<CardView>> {
        Some(&self.card(id)?.content)
    }

    /// Returns the content of all cards.
    pub(crate) fn contents(&self) -> impl Iterator<Item = &Rc<CardView>> {
        self.cards.iter().map(|card| &card.content)
    }
}

/// The person who watches the cards while time passes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Viewer<'a> {
    /// The real time, in milliseconds.
    pub now_ms: f64,
    /// The nodes whose cards are on the screen.
    pub in_sight: &'a [NodeId],
}

/// The data that all cards share in one update.
struct CardUpdate<'a> {
    run: &'a Simulation,
    snapshot: &'a Snapshot,
    /// The cards of the update before.
    before: CardViews,
    /// `None` if all cards have to be exact.
    viewer: Option<Viewer<'a>>,
    focus: &'a LogFocus,
    room: Vec<Person>,
    /// The answers to the room's question, if they are single values.
    poll: Option<Poll>,
}

impl CardUpdate<'_> {
    /// Returns a node's earlier card if the viewer cannot see it, so that it need not be updated.
    fn card_out_of_sight(&self, id: NodeId) -> Option<&FullCard> {
        if self.viewer?.in_sight.contains(&id) {
            return None;
        }
        self.before.card(id)
    }

    /// Returns whether a node's log gets its new lines: its card is in sight, and the viewer has had time to read the earlier ones.
    fn is_log_due(&self, id: NodeId) -> bool {
        let (Some(viewer), Some(card)) = (self.viewer, self.before.card(id)) else {
            return true;
        };
        viewer.in_sight.contains(&id) && viewer.now_ms >= card.log_held_until_ms
    }

    /// Returns a node's answer to the room's question; `None` if it was not asked.
    fn answer_of(&self, id: NodeId) -> Option<AnswerView> {
        let poll = self.poll.as_ref()?;
        let reply = poll.reply(id)?;
        if self.focus.is_under_judge {
            return Some(AnswerView::without_verdict(self.run, poll, reply));
        }
        AnswerView::of(self.run, poll, reply)
    }
}

/// Reads the cards from the run, and reuses those that have not changed.
#[derive(Default)]
pub(crate) struct CardReader {
    cards: CardViews,
    logs: Logs,
}

impl CardReader {
    /// Updates the room's question and the cards for the latest snapshot: all in a room that has full cards, otherwise the `open` ones,
    /// and with `lists_all` short ones of the others.
    ///
    /// With a `viewer`, cards out of sight stay as they are, and a log stays for as long as its new lines take to read. Without one, and
    /// after a command, all cards are exact.
    pub(crate) fn update_cards(
        &mut self,
        run: &Simulation,
        snapshot: &Snapshot,
        open: &[NodeId],
        lists_all: bool,
        viewer: Option<Viewer<'_>>,
    ) {
        let before = std::mem::take(&mut self.cards);
        let question_view = if self.logs.focus.is_under_judge {
            QuestionView::without_verdict(run)
        } else {
            QuestionView::of_subject(run, self.logs.focus.is_about_book)
        };
        self.cards.question = question_view.map(Rc::new);
        self.cards.is_playing = viewer.is_some();
        self.cards.commands_given = snapshot.commands_given;

        let is_small = snapshot.nodes.len() <= FULL_CARDS_MAX;
        let listed = run.members().ids().iter().take(CARDS_MAX);
        let mut books_max = Vec::new();
        if is_small {
            books_max.extend(listed.map(|id| (*id, TABLE_ROWS_MAX)));
        } else {
            books_max.extend(open.iter().map(|id| (*id, usize::MAX)));
            let others = listed.filter(|id| lists_all && !open.contains(id));
            books_max.extend(others.map(|id| (*id, LISTED_BOOKS_MAX)));
        }
        let ids = Vec::from_iter(books_max.iter().map(|(id, _)| *id));
        if ids.is_empty() {
            return;
        }

        let has_new_command = before.commands_given != snapshot.commands_given;
        let question = run.news_question();
        let focus = self.logs.focus.clone();
        let update = CardUpdate {
            focus: &focus,
            run,
            snapshot,
            before,
            viewer: viewer.filter(|_| !has_new_command),
            room: Person::all(snapshot),
            poll: question.has_one_answer().then(|| run.poll(question)),
        };
        let mut with_due_log = ids.clone();
        with_due_log.retain(|id| update.is_log_due(*id));
        self.logs.catch_up(run, &ids, &with_due_log);

        let cards = books_max
            .into_iter()
            .filter_map(|(id, max)| self.updated_card(&update, id, max));
        self.cards.cards = Rc::new(cards.collect());
    }

    /// Returns a node's card after an update; `None` if the node is not in the room.
    fn updated_card(
        &self,
        update: &CardUpdate<'_>,
        id: NodeId,
        books_max: usize,
    ) -> Option<FullCard> {
        if let Some(card) = update.card_out_of_sight(id) {
            return Some(card.clone());
        }

        let run = update.run;
        let node = Rc::clone(update.snapshot.nodes.get(run.members().place(id)?)?);
        let mut content = CardView::of(update, &run.members().get(id)?.node, books_max);

        let before = update.before.card(id);
        let shown_log = before.map_or(&[][..], |before| &before.content.log);
        let mut log_held_until_ms = before.map_or(0.0, |before| before.log_held_until_ms);
        if update.is_log_due(id) {
            content.log = self.logs.lines(run, id, shown_log);
            let shown_until = shown_log.first().map(|line| line.at);
            let has_new_lines = content.log.first().map(|line| line.at) > shown_until;
            log_held_until_ms = match update.viewer {
                Some(viewer) if has_new_lines => {
                    viewer.now_ms + self.logs.reading_ms(id, shown_until)
                }
                _ => 0.0,
            };
        } else {
            content.log = shown_log.to_vec();
        }
        content.news_line = self.logs.arrival_line(id, &content.log);

        // Equal content keeps its pointer, so that the page sees at once that the card has not changed.
        let content = match before {
            Some(before) if *before.content == content => Rc::clone(&before.content),
            _ => Rc::new(content),
        };
        Some(FullCard {
            node,
            content,
            log_held_until_ms,
        })
    }

    /// Sets the messages that stay in sight from the next update on.
    pub(crate) fn focus_logs(&mut self, focus: LogFocus) {
        self.logs.focus = focus;
    }

    /// Returns the cards as last updated.
    pub(crate) fn cards(&self) -> CardViews {
        self.cards.clone()
    }
}

#[cfg(test)]
mod tests;
