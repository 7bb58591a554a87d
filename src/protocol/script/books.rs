//! `this.books` as the table that cards, reports and convergence read.
//!
//! A node that runs a script has two tables. The stored one keeps every row that the script has ever had. It
//! survives a restart, and the verdicts in the log, and so the fingerprint, depend on it. The believed one is
//! `this.books`, and nothing in the run depends on it.

use rhai::{Dynamic, ImmutableString, Map};

use super::values::{described, integer, map_of};
use crate::base::sort;
use crate::base::text::quoted;
use crate::message::{BookId, NodeId, Place};
use crate::protocol::{Arrival, Books, Context, KnownBook, Source};

/// A row as a script writes it.
const ROW_FORM: &str = "#{ book: \"Dune\", version: 3 }";
/// The work of comparing a row of `this.books` with the stored table.
const ROW_WORK: u64 = 200;

/// The writes to `this.books` that the believed table has not followed yet.
#[derive(Clone, Debug)]
pub(super) struct BooksChange {
    /// The place of the latest.
    pub(super) place: Place,
    /// The keys of the rows; `None` if any row may have changed.
    keys: Option<Vec<ImmutableString>>,
}

impl BooksChange {
    /// Returns a write to the row with that key; to any row without a key.
    pub(super) fn of(place: Place, key: Option<ImmutableString>) -> Self {
        let keys = key.map(|key| vec![key]);
        Self { place, keys }
    }

    /// Adds it to earlier writes.
    pub(super) fn add_to(mut self, earlier: &mut Option<Self>) {
        if let Some(earlier) = earlier.take() {
            self.keys = earlier.keys.zip(self.keys).map(|(mut all, more)| {
                all.extend(more);
                all
            });
        }
        *earlier = Some(self);
    }
}

/// Calls `read` with `this.books`, if that is a map.
fn with_books<T>(state: &Dynamic, read: impl FnOnce(&Map) -> T) -> Option<T> {
    let state = state.read_lock::<Map>()?;
    let books = state.get("books")?.read_lock::<Map>()?;
    Some(read(&books))
}

/// Returns the version and the title in a row of `this.books`.
pub(super) fn read_row(row: &Dynamic) -> Option<(u64, ImmutableString)> {
    let row = row.read_lock::<Map>()?;
    let version = u64::try_from(row.get("version")?.as_int().ok()?).ok()?;
    let title = row.get("book")?.read_lock::<ImmutableString>()?;
    Some((version, title.clone()))
}

/// Returns a row of `this.books`.
pub(super) fn row_of(title: &str, version: u64) -> Dynamic {
    map_of([("book", title.into()), ("version", integer(version))])
}

// -- the believed table --

/// Makes the believed table equal to `this.books`. New rows are credited to the `latest` message. Returns what cannot be read.
pub(super) fn follow(
    state: &Dynamic,
    change: &BooksChange,
    latest: Option<Arrival>,
    cx: &mut Context<'_>,
) -> Option<String> {
    let believed = cx.me.believed.take();
    let keys = change.keys.as_ref().filter(|_| believed.is_some());
    let mut believed = believed.unwrap_or_else(|| Box::new(cx.me.books().clone()));
    let is_done = keys.and_then(|keys| {
        with_books(state, |books| {
            follow_rows(books, keys, &mut believed, latest, cx)
        })
    });
    let unreadable = match is_done {
        Some(true) => None,
        _ => follow_all(state, &mut believed, latest, cx),
    };
    cx.me.believed = Some(believed);
    unreadable
}

/// Follows the rows with these keys. Returns whether that is enough: all rows can be read, and none is missing.
fn follow_rows(
    books: &Map,
    keys: &[ImmutableString],
    believed: &mut Books,
    latest: Option<Arrival>,
    cx: &mut Context<'_>,
) -> bool {
    for key in keys {
        match books
            .get(key.as_str())
            .map(|row| believed_row(key, row, believed, latest, cx))
        {
            Some(Ok(Some((origin, row)))) => believe(origin, row, believed, cx),
            Some(Ok(None)) => {}
            Some(Err(_)) | None => return false,
        }
    }
    // The believed table does not have the node's own row.
    books.len() == believed.len() + 1
}

/// Follows all rows. Returns the first thing that cannot be read.
fn follow_all(
    state: &Dynamic,
    believed: &mut Books,
    latest: Option<Arrival>,
    cx: &mut Context<'_>,
) -> Option<String> {
    let (mut rows, unreadable) =
        with_books(state, |books| believed_rows(books, believed, latest, cx)).unwrap_or_else(
            || {
                let stored = cx.me.books().iter().map(|(origin, row)| (origin, *row));
                let why = "the card and convergence need this.books, a map from ports to rows like";
                (stored.collect(), Some(format!("{why} {ROW_FORM}")))
            },
        );
    sort::sort_by_key(&mut rows, |(origin, _)| *origin);
    // Two keys can mean one port, like "8001" and "08001".
    rows.dedup_by_key(|(origin, _)| *origin);
    let is_lost = |origin: NodeId| {
        rows.binary_search_by_key(&origin, |(kept, _)| *kept)
            .is_err()
    };
    let mut has_lost = false;
    for (origin, row) in believed.iter().filter(|(origin, _)| is_lost(*origin)) {
        cx.out.findings().changed(origin, Some(*row));
        has_lost = true;
    }
    for (origin, row) in &rows {
        believe(*origin, *row, believed, cx);
    }
    if has_lost {
        *believed = Books::default();
        for (origin, row) in rows {
            believed.put(origin, row);
        }
    }
    unreadable
}

/// Puts a row into the believed table, and tells the run if it is new.
fn believe(origin: NodeId, row: KnownBook, believed: &mut Books, cx: &mut Context<'_>) {
    let before = believed.get(origin).copied();
    if before != Some(row) {
        cx.out.findings().changed(origin, before);
        believed.put(origin, row);
    }
}

/// Returns the rows that a script has about other nodes, and the first thing that cannot be read.
fn believed_rows(
    books: &Map,
    believed: &Books,
    latest: Option<Arrival>,
    cx: &Context<'_>,
) -> (Vec<(NodeId, KnownBook)>, Option<String>) {
    let (mut rows, mut unreadable) = (Vec::with_capacity(books.len()), None);
    for (port, row) in books {
        match believed_row(port, row, believed, latest, cx) {
            Ok(row) => rows.extend(row),
            Err(why) => {
                unreadable.get_or_insert_with(|| {
                    format!("the card cannot show this.books[{}]: {why}", quoted(port))
                });
            }
        }
    }
    // A script starts without the rows of deleted favourites, and has not forgotten them.
    let deleted = believed.iter().filter(|(_, row)| row.book == BookId::GONE);
    let deleted = deleted.filter(|(origin, _)| rows.iter().all(|(listed, _)| listed != origin));
    let deleted: Vec<_> = deleted.map(|(origin, row)| (origin, *row)).collect();
    rows.extend(deleted);
    (rows, unreadable)
}

/// Returns a row of `this.books` for the believed table, with its origin; `None` for the node's own row.
///
/// # Errors
/// The reason why it cannot be read.
fn believed_row(
    port: &str,
    row: &Dynamic,
    believed: &Books,
    latest: Option<Arrival>,
    cx: &Context<'_>,
) -> Result<Option<(NodeId, KnownBook)>, String> {
    let directory = cx.around.directory;
    let origin = directory.at_port(port.parse().map_err(|_| "its key is no port")?);
    if origin == cx.me.id() {
        return Ok(None);
    }
    let (version, title) = read_row(row)
        .ok_or_else(|| format!("it is {}, but a row is like {ROW_FORM}", described(row)))?;
    let is_same =
        |known: &&KnownBook| known.version == version && **directory.title(known.book) == *title;
    // After a restart the script learns again what the stored table has.
    let is_current = |stored: &&KnownBook| latest.is_none() || stored.heard_at == cx.now;
    let stored = || cx.me.books().get(origin).filter(is_same).filter(is_current);
    if let Some(known) = believed.get(origin).filter(is_same).or_else(stored) {
        return Ok(Some((origin, *known)));
    }
    let unknown = || format!("nobody in this room knows a book called {}", quoted(&title));
    let book = directory.find_book(&title).ok_or_else(unknown)?;
    Ok(Some((origin, heard_now(book, version, latest, cx))))
}

/// Returns the row of a favourite that is learned now, from a message if there is one.
fn heard_now(book: BookId, version: u64, arrival: Option<Arrival>, cx: &Context<'_>) -> KnownBook {
    KnownBook {
        book,
        version,
        heard_at: cx.now,
        source: arrival
            .and_then(|arrival| arrival.from)
            .map_or(Source::Hand, Source::Node),
        hops: arrival.map_or(0, |arrival| arrival.hops),
        copy: arrival.map_or(0, |arrival| arrival.copy),
    }
}

// -- the stored table --

/// Returns the rows of `this.books` that differ from the stored table, after a message.
///
/// With `only` just the row of that origin is compared, unless other rows are new: most messages are rumors, and comparing all rows
/// takes longer than the script.
pub(super) fn unstored_rows(
    state: &Dynamic,
    only: Option<NodeId>,
    cx: &mut Context<'_>,
) -> Vec<(NodeId, KnownBook)> {
    if cx.arrival.is_none() {
        return Vec::new();
    }
    let rows = with_books(state, |books| {
        if let Some((origin, port)) =
            only.and_then(|origin| Some((origin, origin.port()?.to_string())))
        {
            let row = books.get(port.as_str());
            let is_new =
                row.is_some() && origin != cx.me.id() && cx.me.books().get(origin).is_none();
            // The stored table does not have the node's own row.
            if books.len() <= cx.me.books().len() + 1 + usize::from(is_new) {
                cx.out.budget.work += ROW_WORK;
                return Vec::from_iter(row.and_then(|row| unstored_row(&port, row, cx)));
            }
        }
        cx.out.budget.work += ROW_WORK * books.len() as u64;
        books
            .iter()
            .filter_map(|(port, row)| unstored_row(port, row, cx))
            .collect()
    });
    rows.unwrap_or_default()
}

/// Returns a row of `this.books` with its origin, if it can be read and differs from the stored one.
fn unstored_row(port: &str, row: &Dynamic, cx: &Context<'_>) -> Option<(NodeId, KnownBook)> {
    let directory = cx.around.directory;
    let origin = directory.at_port(port.parse().ok()?);
    let (version, title) = read_row(row)?;
    let stored = cx.me.books().get(origin);
    let is_same =
        |stored: &KnownBook| stored.version == version && **directory.title(stored.book) == *title;
    if origin == cx.me.id() || stored.is_some_and(is_same) {
        return None;
    }
    let book = directory.find_book(&title)?;
    let is_new = stored.is_none_or(|stored| !stored.is(version, book));
    is_new.then(|| (origin, heard_now(book, version, cx.arrival, cx)))
}
