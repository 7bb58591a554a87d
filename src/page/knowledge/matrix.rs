//! The Knowledge view, a matrix: each node's knowledge of every favourite, its opinion of other nodes, or its view of them.

use std::rc::Rc;

use crate::base::english::counted;
use crate::base::sort;
use crate::message::{Liveness, NodeId};
use crate::protocol::MemberView;
use crate::simulation::{NodeEntry, Simulation, Status};
pub(crate) use picture::sheet;

mod picture;

/// A node's knowledge of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cell {
    /// Its own favourite, in this version.
    Own(u64),
    /// The newest version.
    Newest(u64),
    /// An older version, and the number of versions it is behind.
    Behind(u64, u64),
    /// This version, but not the origin's own book: it was forged, or is ahead of its origin.
    Foreign(u64),
    /// Its opinion, alive, suspect or dead, and whether that is correct.
    Thinks(Liveness, bool),
    /// The other is in its view; `true` if it is in the other's view too.
    Knows(bool),
    /// The node itself, in a matrix of views.
    Oneself,
    /// Nothing.
    Nothing,
}

/// The topic of a matrix.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Topic {
    /// Versions of favourites.
    #[default]
    Favourites,
    /// Opinions about other nodes.
    Alive,
    /// Views: the nodes that each one can talk to.
    Views,
}

impl Cell {
    /// Returns its text in a table.
    pub(crate) fn text(self) -> String {
        match self {
            Self::Own(version) | Self::Newest(version) | Self::Behind(version, _) => {
                version.to_string()
            }
            Self::Foreign(version) => format!("{version}?"),
            Self::Thinks(is, is_so) => {
                let sign = match is {
                    Liveness::Alive => "+",
                    Liveness::Suspect => "?",
                    Liveness::Dead => "†",
                };
                // Wrong opinions are marked by more than a colour.
                if is_so {
                    sign.to_owned()
                } else {
                    format!("{sign}!")
                }
            }
            Self::Knows(true) => "↔".to_owned(),
            Self::Knows(false) => "→".to_owned(),
            Self::Oneself => String::new(),
            Self::Nothing => "–".to_owned(),
        }
    }

    /// Returns its CSS class.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Own(_) => "own",
            Self::Newest(_) => "newest",
            Self::Behind(_, 1) => "behind",
            Self::Behind(..) => "far-behind",
            Self::Foreign(_) => "foreign",
            Self::Thinks(_, false) => "mistaken",
            Self::Thinks(Liveness::Suspect, true) | Self::Knows(false) => "doubted",
            Self::Thinks(Liveness::Dead, true) => "gone",
            Self::Thinks(Liveness::Alive, true) | Self::Knows(true) => "right",
            Self::Oneself => "own",
            Self::Nothing => "nothing",
        }
    }

    /// Returns whether it is the newest version.
    pub(crate) fn is_newest(self) -> bool {
        matches!(self, Self::Own(_) | Self::Newest(_))
    }
}

/// The order of the rows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum RowOrder {
    /// By creation.
    #[default]
    Created,
    /// The rows that are most behind first; the columns that the fewest nodes know first.
    Lag,
}

/// A row: the knowledge of one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MatrixRow {
    /// The node.
    pub id: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// Its state.
    pub status: Status,
    /// The number of running nodes whose newest favourite it does not know; or of its false alarms; or of the nodes that know it.
    pub lag: u32,
    /// Its knowledge of each column, a byte each, because there may be millions of cells.
    codes: Vec<u8>,
    /// The versions that do not fit into a byte, with their columns, in order.
    versions: Vec<(u32, u64)>,
    /// The old and the false titles, with their columns; empty in a room of more than [`TITLED_MAX`] nodes.
    titles: Vec<(u32, Rc<str>)>,
}

/// The most nodes in a matrix that has the titles of all cells.
pub(crate) const TITLED_MAX: usize = 30;

const NOTHING: u8 = 0;
const NEWEST: u8 = 1;
const OWN: u8 = 2;
const FOREIGN: u8 = 3;
/// One version behind. Each following code is one more behind, and [`FAR_BEHIND`] means that many or more.
const BEHIND: u8 = 4;
const FAR_BEHIND: u8 = ONESELF - 1;
/// The node itself. The codes above it are the cells of [`OPINIONS`], in order.
const ONESELF: u8 = 240;
const OPINIONS: [Cell; 8] = [
    Cell::Thinks(Liveness::Alive, true),
    Cell::Thinks(Liveness::Alive, false),
    Cell::Thinks(Liveness::Suspect, true),
    Cell::Thinks(Liveness::Suspect, false),
    Cell::Thinks(Liveness::Dead, true),
    Cell::Thinks(Liveness::Dead, false),
    Cell::Knows(true),
    Cell::Knows(false),
];

/// Returns the CSS class for a code.
fn name(code: u8) -> &'static str {
    match code {
        NOTHING => "nothing",
        NEWEST => "newest",
        OWN => "own",
        FOREIGN => "foreign",
        BEHIND => "behind",
        ONESELF => "own",
        code if code > ONESELF => OPINIONS[usize::from(code - ONESELF - 1)].name(),
        _ => "far-behind",
    }
}

impl MatrixRow {
    /// Returns the cell in a column, whose newest version is given.
    pub(crate) fn cell(&self, at: usize, newest: u64) -> Cell {
        let version = |at: usize| {
            let place = self
                .versions
                .binary_search_by_key(&at, |(at, _)| *at as usize);
            place.map_or(0, |place| self.versions[place].1)
        };
        match self.codes.get(at).copied().unwrap_or(NOTHING) {
            NOTHING => Cell::Nothing,
            NEWEST => Cell::Newest(newest),
            OWN => Cell::Own(newest),
            FOREIGN => Cell::Foreign(version(at)),
            FAR_BEHIND => Cell::Behind(version(at), newest - version(at)),
            ONESELF => Cell::Oneself,
            code if code > ONESELF => OPINIONS[usize::from(code - ONESELF - 1)],
            code => {
                let by = u64::from(code - BEHIND) + 1;
                Cell::Behind(newest - by, by)
            }
        }
    }

    /// Returns the title that the node believes, in the column at an index.
    pub(crate) fn title<'a>(&'a self, at: usize, column: &'a Column) -> Option<&'a Rc<str>> {
        if self.cell(at, column.version).is_newest() {
            return Some(&column.title);
        }
        let (_, title) = self
            .titles
            .iter()
            .find(|(index, _)| *index as usize == at)?;
        Some(title)
    }

    /// Returns what is wrong with the node and its table of books, such as "frozen, 1 old, 2 unheard".
    pub(crate) fn flaws(&self) -> String {
        let kinds = [
            (BEHIND..=FAR_BEHIND, "old"),
            (FOREIGN..=FOREIGN, "false"),
            (NOTHING..=NOTHING, "unheard"),
        ];
        let mut flaws = match self.status {
            Status::Up => Vec::new(),
            Status::Frozen => vec!["frozen".to_owned()],
            Status::Dead => vec!["dead".to_owned()],
        };
        flaws.extend(kinds.into_iter().filter_map(|(codes, word)| {
            let count = self
                .codes
                .iter()
                .filter(|code| codes.contains(*code))
                .count();
            (count > 0).then(|| format!("{count} {word}"))
        }));
        if flaws.is_empty() {
            "up to date".to_owned()
        } else {
            flaws.join(", ")
        }
    }

    /// Returns the CSS classes of all cells, in the order of the columns.
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.codes.iter().map(|code| name(*code))
    }
}

/// A column: one origin.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Column {
    /// The node.
    pub id: NodeId,
    /// Its name.
    pub name: Rc<str>,
    /// Its newest version.
    pub version: u64,
    /// Its favourite.
    pub title: Rc<str>,
    /// It is up. The favourite of a dead node will not change, and does not count for `lag`.
    pub is_up: bool,
}

/// A knowledge matrix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Matrix {
    /// Its topic.
    pub topic: Topic,
    /// Nodes watch each other, so that opinions are available.
    pub keeps_watch: bool,
    /// The protocol has views, so that they are available.
    pub has_views: bool,
    /// The columns, in the chosen order.
    pub columns: Rc<Vec<Column>>,
    /// The rows, in the chosen order.
    pub rows: Vec<Rc<MatrixRow>>,
}

impl Matrix {
    /// Returns the CSS classes that its cells have.
    pub(crate) fn classes(&self) -> Vec<&'static str> {
        let mut is_used = [false; 256];
        for row in &self.rows {
            for code in &row.codes {
                is_used[usize::from(*code)] = true;
            }
        }
        (0..=u8::MAX)
            .filter(|code| is_used[usize::from(*code)])
            .map(name)
            .collect()
    }

    /// Returns a cell.
    pub(crate) fn cell(&self, row: usize, column: usize) -> Option<Cell> {
        let newest = self.columns.get(column)?.version;
        Some(self.rows.get(row)?.cell(column, newest))
    }

    /// Returns a cell in words: `tod about ada: knows version 1, the newest`.
    pub(crate) fn said(&self, row: usize, column: usize) -> Option<String> {
        let cell = self.cell(row, column)?;
        Some(self.topic.said(
            &self.rows.get(row)?.name,
            &self.columns.get(column)?.name,
            cell,
        ))
    }
}

impl Topic {
    /// Returns a cell of this topic in words.
    pub(crate) fn said(self, node: &str, origin: &str, cell: Cell) -> String {
        match (self, cell) {
            (Self::Alive, Cell::Nothing) => format!("{node} about {origin}: has no opinion"),
            (Self::Views, Cell::Nothing) => {
                format!("{node} about {origin}: does not have it in view")
            }
            _ => said(node, origin, cell),
        }
    }
}

/// Returns a cell in words; an empty one is taken to be about a favourite.
pub(crate) fn said(node: &str, origin: &str, cell: Cell) -> String {
    let what = match cell {
        Cell::Own(version) => return format!("{node}'s own favourite, version {version}"),
        Cell::Newest(version) => format!("knows version {version}, the newest"),
        Cell::Behind(version, by) => {
            format!("knows version {version}, {} behind", counted(by, "version"))
        }
        Cell::Foreign(version) => format!("believes version {version}, which is not {origin}'s"),
        Cell::Thinks(is, is_so) => {
            let what = match is {
                Liveness::Alive => "thinks it is alive",
                Liveness::Suspect => "suspects that it is dead",
                Liveness::Dead => "thinks it is dead",
            };
            let so = if is_so { "" } else { ", wrongly" };
            format!("{what}{so}")
        }
        Cell::Knows(true) => "has it in view, and vice versa".to_owned(),
        Cell::Knows(false) => "has it in view, but not vice versa".to_owned(),
        Cell::Oneself => return format!("{node} itself"),
        Cell::Nothing => "knows nothing".to_owned(),
    };
    format!("{node} about {origin}: {what}")
}

/// Returns a column for each node, in order of creation.
fn columns(run: &Simulation) -> Vec<Column> {
    let directory = run.directory();
    let column = |(id, member): (NodeId, &NodeEntry)| Column {
        id,
        name: directory.label(id),
        version: member.node.version(),
        title: Rc::clone(directory.title(member.node.favourite())),
        is_up: member.status != Status::Dead,
    };
    run.members().iter().map(column).collect()
}

/// Returns the row of a node, without versions.
fn row(run: &Simulation, id: NodeId, lag: u32, codes: Vec<u8>) -> MatrixRow {
    let member = run.members().get(id);
    MatrixRow {
        id,
        name: run.directory().label(id),
        status: member.map_or(Status::Dead, |member| member.status),
        lag,
        codes,
        versions: Vec::new(),
        titles: Vec::new(),
    }
}

/// Returns the code of an opinion.
fn code(opinion: Cell) -> u8 {
    let place = OPINIONS.iter().position(|other| *other == opinion);
    ONESELF + 1 + place.map_or(0, |place| place as u8)
}

/// Builds the matrix of views.
fn views(run: &Simulation) -> Matrix {
    let members = run.members();
    let size = members.len();
    let mut known_by = vec![0; size];
    let mut codes = vec![vec![NOTHING; size]; size];
    for (index, (id, member)) in members.iter().enumerate() {
        codes[index][index] = ONESELF;
        for &peer in member.node.peers() {
            let Some(place) = members.place(peer) else {
                continue;
            };
            let theirs = members
                .get(peer)
                .map_or(&[][..], |other| other.node.peers());
            codes[index][place] = code(Cell::Knows(theirs.binary_search(&id).is_ok()));
            known_by[place] += 1;
        }
    }
    let rows = members.ids().iter().zip(codes).zip(known_by);
    let rows = rows.map(|((id, codes), lag)| Rc::new(row(run, *id, lag, codes)));
    Matrix {
        topic: Topic::Views,
        keeps_watch: run.choice().about_membership().keeps_watch,
        has_views: true,
        rows: rows.collect(),
        columns: Rc::new(columns(run)),
    }
}

/// Builds the matrix of opinions.
fn opinions(run: &Simulation) -> Matrix {
    let members = run.members();
    let rows = members.iter().enumerate().map(|(index, (id, member))| {
        let mut codes = vec![NOTHING; members.len()];
        let known = member.node.membership().members();
        let known = known.into_iter().flat_map(MemberView::iter);
        for said in known.map(|known| known.said) {
            if let Some(place) = members.place(said.about)
                && let Some(other) = members.get(said.about)
            {
                // Other nodes cannot tell a frozen node from a dead one.
                let is_so = (said.is == Liveness::Alive) == (other.status == Status::Up);
                codes[place] = code(Cell::Thinks(said.is, is_so));
            }
        }
        codes[index] = ONESELF;
        Rc::new(row(run, id, member.accused.1, codes))
    });
    Matrix {
        topic: Topic::Alive,
        keeps_watch: true,
        has_views: true,
        rows: rows.collect(),
        columns: Rc::new(columns(run)),
    }
}

/// Builds the matrix, in time proportional to the number of known books. Without opinions or views in the protocol, the topic is
/// favourites.
pub(crate) fn matrix(run: &Simulation, order: RowOrder, topic: Topic) -> Matrix {
    let about = run.choice().about_membership();
    let keeps_watch = about.keeps_watch;
    let has_views = about.writes_to_strangers;
    let other_topic = match topic {
        Topic::Alive if keeps_watch => Some(opinions(run)),
        Topic::Views if has_views => Some(views(run)),
        _ => None,
    };
    if let Some(mut all) = other_topic {
        if order == RowOrder::Lag {
            sort::sort_by_key(&mut all.rows, |row| std::cmp::Reverse(row.lag));
        }
        return all;
    }
    let members = run.members();
    // Indexes of nodes.
    let mut places: Vec<usize> = (0..members.len()).collect();
    if order == RowOrder::Lag {
        // Equal rows stay in order of creation; dead nodes, whose favourites will not change, are last.
        let ids = members.ids();
        let is_dead = |place: usize| {
            let member = members.get(ids[place]);
            member.is_none_or(|member| member.status == Status::Dead)
        };
        sort::sort_by_key(&mut places, |&place| {
            (is_dead(place), run.coverage().holders(ids[place]))
        });
    }
    let mut column_of = vec![0_u32; places.len()];
    for (at, &place) in places.iter().enumerate() {
        column_of[place] = u32::try_from(at).expect("there are fewer nodes than numbers");
    }
    let newest: Vec<_> = members
        .values()
        .map(|member| {
            let is_up = member.status != Status::Dead;
            (member.node.version(), member.node.favourite(), is_up)
        })
        .collect();
    let up = newest.iter().filter(|(.., is_up)| *is_up).count();
    let mut rows: Vec<Rc<MatrixRow>> = members
        .iter()
        .enumerate()
        .map(|(index, (id, member))| {
            let mut codes = vec![NOTHING; newest.len()];
            let mut versions = Vec::new();
            let mut titles = Vec::new();
            let mut known = 0;
            for (origin, row) in member.node.books().iter() {
                let Some(place) = members.place(origin) else {
                    continue;
                };
                let (version, book, is_up) = newest[place];
                let column = column_of[place];
                let code = if row.is(version, book) {
                    known += usize::from(is_up);
                    NEWEST
                } else if row.version < version {
                    let by = version - row.version - 1 + u64::from(BEHIND);
                    u8::try_from(by).map_or(FAR_BEHIND, |by| by.min(FAR_BEHIND))
                } else {
                    FOREIGN
                };
                if code == FOREIGN || code == FAR_BEHIND {
                    versions.push((column, row.version));
                }
                if code != NEWEST && newest.len() <= TITLED_MAX {
                    titles.push((column, Rc::clone(run.directory().title(row.book))));
                }
                codes[column as usize] = code;
            }
            codes[column_of[index] as usize] = OWN;
            known += usize::from(newest[index].2);
            sort::sort(&mut versions);
            let lag = u32::try_from(up - known).unwrap_or(u32::MAX);
            Rc::new(MatrixRow {
                versions,
                titles,
                ..row(run, id, lag, codes)
            })
        })
        .collect();
    if order == RowOrder::Lag {
        // Equal rows stay in order of creation.
        sort::sort_by_key(&mut rows, |row| std::cmp::Reverse(row.lag));
    }
    let all = columns(run);
    let columns = places.iter().map(|&place| all[place].clone());
    Matrix {
        topic: Topic::Favourites,
        keeps_watch,
        has_views,
        columns: Rc::new(columns.collect()),
        rows,
    }
}

/// The most nodes in a matrix that is saved as a picture.
pub(crate) const SHEET_MAX: usize = 500;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{paths, played};

    /// Ada has a new favourite twice; Bob knows her first one, and Cyd knows nobody.
    const THREE: &str = "set gossip off\nlatency 1s\nnew ada:1\nnew bob:2 join ada\nnew cyd:3\nrun 5s\n\
        book ada \"Emma\"\nbook ada \"Dune\"";

    fn favourites(run: &Simulation) -> Matrix {
        matrix(run, RowOrder::Created, Topic::Favourites)
    }

    fn drawn(matrix: &Matrix) -> Vec<String> {
        let rows = matrix.rows.iter().map(|row| {
            let cells = matrix.columns.iter().enumerate();
            let cells = cells.map(|(at, column)| row.cell(at, column.version).text());
            let cells: Vec<String> = cells.collect();
            format!("{} {} behind {}", row.name, cells.join(" "), row.lag)
        });
        rows.collect()
    }

    #[test]
    fn a_matrix_has_the_versions_that_each_node_knows() {
        let run = played(THREE);
        assert_eq!(
            drawn(&favourites(&run)),
            [
                "ada 3 – – behind 2",
                "bob 1 1 – behind 2",
                "cyd – – 1 behind 2"
            ]
        );
        let both = favourites(&run);
        assert_eq!(both.cell(1, 0), Some(Cell::Behind(1, 2)));
        assert_eq!(&*both.columns[0].title, "Dune");
    }

    #[test]
    fn a_version_that_its_origin_never_made_is_foreign() {
        let run = played(
            "new ada:1\nnew bob:2\nsend bob \
             {\"uuid\": \"x\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": 7, \"ttl\": 1, \"payload\": \"Forged\"}\nrun 0s",
        );
        let both = favourites(&run);
        assert_eq!(both.cell(1, 0), Some(Cell::Foreign(7)));
        assert_eq!(both.cell(1, 0).map(Cell::text).as_deref(), Some("7?"));
        assert_eq!(
            both.said(1, 0).as_deref(),
            Some("bob about ada: believes version 7, which is not ada's")
        );
        assert_eq!(both.said(2, 0), None, "there is no such row");
    }

    #[test]
    fn a_sheet_has_a_rectangle_for_neighbours_of_one_kind_and_every_name() {
        let run = played(THREE);
        let drawn = sheet(&favourites(&run), "Three", run.now()).expect("it is small");
        let path = |kind| paths(&drawn.shapes, kind)[0];
        // Ada knows nothing of the two others: one rectangle, two cells wide.
        assert_eq!(
            path("nothing"),
            "M130.0 140.0h40.0v20.0h-40.0zM150.0 160.0h20.0v20.0h-20.0zM110.0 180.0h40.0v20.0h-40.0z"
        );
        assert_eq!(path("far-behind"), "M110.0 160.0h20.0v20.0h-20.0z");
        let svg = drawn.svg();
        assert!(
            svg.contains("<title id=\"title\">Three at 5.000 s: versions of favourites</title>")
        );
        assert!(svg.contains("3 nodes by 3 origins; 3 do not know everything."));
        assert_eq!(svg.matches(">ada</text>").count(), 2, "a row and a column");
    }

    #[test]
    fn a_matrix_of_views_has_the_in_degrees() {
        let run = played(
            "set gossip off\nprotocol mail over cyclon\nnew ada:1\nnew bob:2\nnew cyd:3\nlink ada bob\nlink bob cyd\nlink ada cyd\nrun 1s",
        );
        let all = matrix(&run, RowOrder::Created, Topic::Views);
        assert_eq!(
            drawn(&all),
            [
                "ada  ↔ ↔ behind 2",
                "bob ↔  ↔ behind 2",
                "cyd ↔ ↔  behind 2"
            ]
        );
        assert_eq!(
            all.said(0, 1).as_deref(),
            Some("ada about bob: has it in view, and vice versa")
        );
        assert!(all.has_views && !all.keeps_watch);
        let plain = played("new 3");
        let favourites = matrix(&plain, RowOrder::Created, Topic::Views);
        assert_eq!(favourites.topic, Topic::Favourites, "no protocol has views");
    }

    #[test]
    fn a_picture_of_too_many_nodes_is_refused() {
        let run = played("set gossip off\nnew 501");
        assert_eq!(
            sheet(&favourites(&run), "Many", run.now()).map(|_| ()),
            Err("a matrix of 501 nodes is too large for a picture; the limit is 500".to_owned())
        );
    }

    #[test]
    fn an_empty_cell_speaks_of_its_topic_and_the_dead_differ_from_the_living() {
        let said = |topic: Topic| topic.said("ada", "bob", Cell::Nothing);
        assert_eq!(said(Topic::Favourites), "ada about bob: knows nothing");
        assert_eq!(
            said(Topic::Views),
            "ada about bob: does not have it in view"
        );
        let name = |is| Cell::Thinks(is, true).name();
        assert_ne!(name(Liveness::Alive), name(Liveness::Dead));
    }

    #[test]
    fn versions_too_far_behind_for_a_byte_are_stored_separately() {
        let books: String = (0..300)
            .map(|n| format!("book ada \"Book {n}\"\n"))
            .collect();
        let run = played(&format!(
            "set gossip off\nset peers 0\nlatency 1ms\nnew zoe:9\nnew ada:1\nnew bob:2 join ada\nrun 1s\n\
             {books}new cyd:3 join ada\nrun 1s\nbook ada Last"
        ));
        for order in [RowOrder::Created, RowOrder::Lag] {
            let seen = matrix(&run, order, Topic::Favourites);
            let row = |name| seen.rows.iter().position(|row| &*row.name == name);
            let ada = seen.columns.iter().position(|it| &*it.name == "ada");
            let of = |name| seen.cell(row(name).expect(name), ada.expect("ada"));
            assert_eq!(of("zoe"), Some(Cell::Nothing));
            assert_eq!(of("ada"), Some(Cell::Own(302)));
            assert_eq!(
                of("bob"),
                Some(Cell::Behind(1, 301)),
                "more than fits into a byte"
            );
            assert_eq!(of("cyd"), Some(Cell::Behind(301, 1)));
        }
    }

    #[test]
    fn rows_most_behind_and_columns_least_known_come_first() {
        let run =
            played("seed 2\nset topology ring\nnew 4\nrun until converged\nnew zoe:9\nkill 8002");
        let seen = matrix(&run, RowOrder::Lag, Topic::Favourites);
        let columns: Vec<_> = seen.columns.iter().map(|column| column.id.0).collect();
        assert_eq!(
            columns,
            [9, 8001, 8003, 8004, 8002],
            "zoe is known to herself alone"
        );
        let kinds: Vec<&str> = seen.rows[1].names().collect();
        assert_eq!(kinds, ["nothing", "own", "newest", "newest", "newest"]);
        // Zoe knows none of the three others that are up; they, dead or not, lack only her favourite.
        let rows: Vec<_> = seen.rows.iter().map(|row| (row.id.0, row.lag)).collect();
        assert_eq!(rows, [(9, 3), (8001, 1), (8002, 1), (8003, 1), (8004, 1)]);
    }

    #[test]
    fn opinions_are_compared_with_the_truth() {
        let run = played(
            "set topology complete\nset gossip 1s\nlatency 10ms\nprotocol mail over swim random suspicion 100\nnew 3\n\
             run 3s\nkill 8003\nrun 8s",
        );
        let seen = matrix(&run, RowOrder::Created, Topic::Alive);
        let drawn = drawn(&seen);
        assert_eq!(drawn[..2], ["kiran  + ? behind 0", "ivo +  ? behind 0"]);
        assert_eq!(
            seen.said(0, 2).as_deref(),
            Some("kiran about alba: suspects that it is dead")
        );
        let favourites = favourites(&run);
        assert!(favourites.keeps_watch && favourites.topic == Topic::Favourites);
    }
}
