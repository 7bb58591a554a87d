//! The content of full cards: a node's table of books, its peers and its log.

use std::rc::Rc;

use super::{BookRow, NodeView, Snapshot, Snapshotter};
use crate::base::english::capital;
use crate::base::sort::{sort, sort_by_key};
use crate::base::time::{SimTime, Span};
use crate::display::geometry::{FULL_CARDS_MAX, WHOLE_TABLES_MAX};
use crate::display::people::colours;
use crate::display::question::{AnswerView, QuestionView};
use crate::message::{BookId, Liveness, NodeId};
use crate::node::Node;
use crate::protocol::guide::running;
use crate::protocol::{KnownBook, Layer, Mark, MemberView};
use crate::simulation::question::Poll;
use crate::simulation::{Simulation, Status};

pub(crate) use line::LogLine;
pub(super) use line::{NO_NEWS, outcome_of_entry};
pub(crate) use logs::LogFocus;
pub(super) use logs::Logs;

mod ledger;
mod line;
mod logs;
mod sent;

/// The most rows in a table.
pub(crate) const TABLE_ROWS_MAX: usize = 300;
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
    fn find(room: &[Self], id: NodeId, name: &Rc<str>, has_left: bool) -> Self {
        let found = room.iter().find(|person| person.id == id);
        found.cloned().unwrap_or_else(|| Self {
            id,
            name: Rc::clone(name),
            port: id.port(),
            colour: None,
            has_left,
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
    /// Returns as much of a card as a snapshot has. Rows that were heard since `fresh_since` may count as just learnt.
    pub(crate) fn of(node: &NodeView, room: &[Person], fresh_since: SimTime) -> Self {
        let table = table(node, room, fresh_since);
        let listed = table.iter().filter(|row| row.book.is_some()).count();
        let peers = node.peers.iter().take(PEERS_MAX);
        let peers = peers.map(|peer| Person::find(room, peer.id, &peer.label, peer.has_left));
        let people: Vec<Person> = peers.collect();
        let log_line = |row: &Rc<_>| Rc::new(LogLine::of(row, &node.name));
        Self {
            id: node.id,
            table: Rc::new(table),
            overwritten_favourite: None,
            more_books: node.books.len() + node.more_books - listed,
            has_books: true,
            keeps_watch: false,
            has_marks: false,
            answer: None,
            peers: vec![PeerGroup {
                label: PEERS.to_owned(),
                more: node.peer_count() - people.len(),
                people,
            }],
            facts: node.facts.iter().map(phrase).collect(),
            log: node.last.iter().map(log_line).collect(),
            news_line: None,
        }
    }

    /// Adds what a snapshot does not have: the failure detector's opinions, the answer, the marks, the facts, the roles of peers, and
    /// the node's own row if a script has overwritten it. In a room without books, it also removes the empty rows of the table.
    fn complete(
        &mut self,
        run: &Simulation,
        node: &Node,
        room: &[Person],
        answer: Option<AnswerView>,
        front: Option<Layer>,
    ) {
        for row in Rc::make_mut(&mut self.table) {
            let origin = row.person.id;
            row.seems = Seems::of(run, node, origin);
            // The book of a node in the room is either true or false.
            if row.person.colour.is_none()
                && node
                    .books()
                    .get(origin)
                    .is_some_and(|known| rival_book(run, origin, known).is_some())
            {
                row.state = RowState::Disputed;
            }
            row.has_only_wrong_version = row.state == RowState::Wrong && has_true_title(run, row);
        }
        self.has_books = run.tells_favourites();
        self.keeps_watch = node.membership().members().is_some();
        self.answer = answer;
        let mut groups = peer_groups(run, node, room);
        if let Some(layer) = front {
            self.add_marks(run, layer);
        }
        let are_marks_in_sight = front.is_some() && room.len() <= WHOLE_TABLES_MAX;
        self.facts = self.facts_of(run, node, !groups.is_empty(), are_marks_in_sight);
        // This comes after `facts_of`, because a script's own row adds a fact.
        if self.has_books {
            self.show_own_row_of_script(node);
        } else {
            Rc::make_mut(&mut self.table).retain(|row| row.book.is_some());
        }
        // In a room this large the table is cut short, so the line of peers lists who seems suspect, dead and alive.
        if self.keeps_watch && room.len() > WHOLE_TABLES_MAX {
            groups.splice(..0, self.opinions());
        }
        if !groups.is_empty() {
            self.peers = groups;
        }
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

    /// Adds the state of the protocol on a layer to the rows. A dead node has none.
    fn add_marks(&mut self, run: &Simulation, layer: Layer) {
        self.has_marks = marks_rows(run, layer);
        if run
            .members()
            .get(self.id)
            .is_none_or(|member| member.status == Status::Dead)
        {
            return;
        }
        for row in Rc::make_mut(&mut self.table) {
            // A failure detector's level is the evidence of its opinion already.
            let is_evidence =
                |mark: &Mark| layer == Layer::Membership && matches!(mark, Mark::Level { .. });
            let mark = run
                .mark(self.id, layer, row.person.id)
                .filter(|mark| !is_evidence(mark));
            row.mark = mark.map(|mark| (layer, mark));
        }
    }

    /// Marks the row of the node whose book the room follows. That row counts as old if it is behind, even if its node is dead.
    fn mark_followed_row(&mut self, run: &Simulation, origin: NodeId) {
        for row in Rc::make_mut(&mut self.table) {
            row.is_followed = row.person.id == origin;
            // Nobody is expected to keep up with the dead, unless the room is about their book.
            if row.is_followed && is_behind(run, row) {
                row.state = RowState::Old;
            }
        }
    }

    /// Where a script has overwritten the node's own row, shows what the row says, and the favourite beside it.
    fn show_own_row_of_script(&mut self, node: &Node) {
        let script = node.dissemination().script();
        let Some(written) = script.and_then(|script| script.own_row(self.id)) else {
            return;
        };
        let mut rows = Rc::make_mut(&mut self.table).iter_mut();
        let Some(row) = rows.find(|row| row.person.id == self.id) else {
            return;
        };
        let Some((title, version)) = row.book.take_if(|favourite| *favourite != written) else {
            return;
        };

        row.state = if written.1 < version {
            RowState::Old
        } else {
            RowState::Wrong
        };
        row.book = Some(written);
        self.facts.insert(0, format!("likes {title} (v{version})"));
        self.overwritten_favourite = Some((title, version));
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

/// Returns whether a row has the title of its person's favourite.
fn has_true_title(run: &Simulation, row: &TableRow) -> bool {
    let both = row.book.as_ref().zip(run.members().get(row.person.id));
    both.is_some_and(|((title, _), origin)| title == run.directory().title(origin.node.favourite()))
}

/// Returns whether a row's person has a newer favourite than the row.
fn is_behind(run: &Simulation, row: &TableRow) -> bool {
    let both = row.book.as_ref().zip(run.members().get(row.person.id));
    both.is_some_and(|((_, version), origin)| *version < origin.node.version())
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
    /// Returns the row for a person's book, as far as a snapshot has it. [`CardView::complete`] adds the rest from the run.
    fn of(person: Person, book: Option<&BookRow>, fresh_since: SimTime) -> Self {
        Self {
            person,
            book: book.map(|book| (Rc::clone(&book.title), book.version)),
            state: book.map_or(RowState::Missing, |book| RowState::of(book, fresh_since)),
            has_only_wrong_version: false,
            is_followed: false,
            seems: None,
            mark: None,
        }
    }
}

impl RowState {
    /// Returns the state of a book that a node knows. The book has a `newest` version only if it is not its origin's favourite.
    fn of(book: &BookRow, fresh_since: SimTime) -> Self {
        match book.newest {
            Some(newest) if book.version < newest => Self::Old,
            Some(_) => Self::Wrong,
            None if book.is_fresh && book.heard_at >= Some(fresh_since) => Self::JustLearnt,
            None => Self::Current,
        }
    }
}

/// Returns the rows of a node's table: one for each node of the room, then one for each other origin that it has heard of.
fn table(node: &NodeView, room: &[Person], fresh_since: SimTime) -> Vec<TableRow> {
    // A table may have thousands of rows, so both lists are sorted for a binary search.
    let mut books: Vec<&BookRow> = node.books.iter().collect();
    sort_by_key(&mut books, |book| book.origin);
    let mut room_ids: Vec<NodeId> = room.iter().map(|person| person.id).collect();
    sort(&mut room_ids);

    let mut rows = Vec::new();
    for person in room {
        let index = books.binary_search_by_key(&person.id, |book| book.origin);
        let book = index.ok().map(|index| books[index]);
        // If the snapshot has left books out, this one may be among them: "not heard yet" could be false.
        if book.is_some() || node.more_books == 0 {
            rows.push(TableRow::of(person.clone(), book, fresh_since));
        }
    }

    for book in node.books.iter() {
        if room_ids.binary_search(&book.origin).is_err() {
            let stranger = Person {
                id: book.origin,
                name: Rc::clone(&book.label),
                port: Some(book.port),
                colour: None,
                has_left: book.has_left,
            };
            rows.push(TableRow::of(stranger, Some(book), fresh_since));
        }
    }
    rows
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
    let directory = run.directory();
    let person =
        |&id: &NodeId| Person::find(room, id, &directory.label(id), directory.has_left(id));
    let group = |(label, peers): (&str, Vec<NodeId>)| PeerGroup {
        label: capital(label),
        people: peers.iter().take(PEERS_MAX).map(person).collect(),
        more: peers.len().saturating_sub(PEERS_MAX),
    };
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
    fn answer_of(&self, id: NodeId, is_under_judge: bool) -> Option<AnswerView> {
        let poll = self.poll.as_ref()?;
        let reply = poll.reply(id)?;
        if is_under_judge {
            return Some(AnswerView::without_verdict(self.run, poll, reply));
        }
        AnswerView::of(self.run, poll, reply)
    }
}

impl Snapshotter {
    /// Updates the room's question and the cards for the latest snapshot: all in a room that has full cards, otherwise the `open` ones.
    ///
    /// With a `viewer`, cards out of sight stay as they are, and a log stays for as long as its new lines take to read. Without one, and
    /// after a command, all cards are exact.
    pub(crate) fn update_cards(
        &mut self,
        run: &Simulation,
        snapshot: &Snapshot,
        open: &[NodeId],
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
        let ids = if is_small { run.members().ids() } else { open };
        if ids.is_empty() {
            return;
        }

        let has_new_command = before.commands_given != snapshot.commands_given;
        let question = run.news_question();
        let update = CardUpdate {
            run,
            snapshot,
            before,
            viewer: viewer.filter(|_| !has_new_command),
            room: Person::all(snapshot),
            poll: question.has_one_answer().then(|| run.poll(question)),
        };
        let mut with_due_log = ids.to_vec();
        with_due_log.retain(|id| update.is_log_due(*id));
        self.logs.catch_up(run, ids, &with_due_log);

        let cards = ids.iter().filter_map(|id| self.updated_card(&update, *id));
        self.cards.cards = Rc::new(cards.collect());
    }

    /// Returns a node's card after an update; `None` if the node is not in the room.
    fn updated_card(&self, update: &CardUpdate<'_>, id: NodeId) -> Option<FullCard> {
        if let Some(card) = update.card_out_of_sight(id) {
            return Some(card.clone());
        }

        let run = update.run;
        // The snapshot of a large room has no tables.
        let node = if update.snapshot.nodes.len() <= FULL_CARDS_MAX {
            Rc::clone(update.snapshot.node(id)?)
        } else {
            self.detail(run, id)?
        };
        let mut content = CardView::of(&node, &update.room, run.now() - JUST_LEARNT);
        let answer = update.answer_of(id, self.logs.focus.is_under_judge);
        content.complete(
            run,
            &run.members().get(id)?.node,
            &update.room,
            answer,
            self.logs.focus.front,
        );
        if let Some((origin, _)) = self.logs.focus.book {
            content.mark_followed_row(run, origin);
        }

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
