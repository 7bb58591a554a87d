//! `this.books` as the table that cards, reports and convergence read.
//!
//! A node that runs a script has two tables. The stored one keeps the latest row of each origin, also if the script drops it. It
//! survives a restart, and the verdicts in the log, and so the fingerprint, depend on it. The believed one is
//! `this.books`, and nothing in the run depends on it.

use rhai::{Dynamic, ImmutableString, Map};

use super::values::{describe_for_error, integer, map_of};
use crate::base::sort;
use crate::base::text::quoted;
use crate::message::{BookId, NodeId, Place};
use crate::protocol::{Arrival, Books, Context, KnownBook, Source};

/// An example of a row, for error messages.
const ROW_EXAMPLE: &str = "#{ book: \"Dune\", version: 3 }";
/// The work of comparing a row of `this.books` with the stored table.
const ROW_COMPARISON_WORK: u64 = 200;

/// The writes to `this.books` that the believed table has not followed yet.
#[derive(Clone, Debug)]
pub(super) struct PendingBookWrites {
    /// The place of the latest write.
    pub(super) place: Place,
    /// The keys of the written rows; `None` if any row may have changed.
    keys: Option<Vec<ImmutableString>>,
}

impl PendingBookWrites {
    /// Returns a write to the row with that key, or to any row if the key is `None`.
    pub(super) fn new(place: Place, key: Option<ImmutableString>) -> Self {
        let keys = key.map(|key| vec![key]);
        Self { place, keys }
    }

    /// Merges this write into the `pending` ones.
    pub(super) fn merge_into(mut self, pending: &mut Option<Self>) {
        if let Some(earlier) = pending.take() {
            self.keys = earlier.keys.zip(self.keys).map(|(mut keys, later_keys)| {
                keys.extend(later_keys);
                keys
            });
        }
        *pending = Some(self);
    }
}

/// The content of a row of `this.books`.
pub(super) struct ScriptRow {
    pub(super) version: u64,
    pub(super) title: ImmutableString,
}

/// Calls `read` with `this.books`, if that is a map.
fn with_books<T>(state: &Dynamic, read: impl FnOnce(&Map) -> T) -> Option<T> {
    let state = state.read_lock::<Map>()?;
    let books = state.get("books")?.read_lock::<Map>()?;
    Some(read(&books))
}

/// Reads a row of `this.books`; `None` if it has another shape.
pub(super) fn read_row(row: &Dynamic) -> Option<ScriptRow> {
    let row = row.read_lock::<Map>()?;
    let version = u64::try_from(row.get("version")?.as_int().ok()?).ok()?;
    let title = row.get("book")?.read_lock::<ImmutableString>()?;
    Some(ScriptRow {
        version,
        title: title.clone(),
    })
}

/// Returns the row of `this.books` about a node; `None` if there is none that can be read.
pub(super) fn row_about(state: &Dynamic, origin: NodeId) -> Option<ScriptRow> {
    let port = origin.port()?.to_string();
    with_books(state, |books| read_row(books.get(port.as_str())?))?
}

/// Builds a row of `this.books`.
pub(super) fn new_row(title: &str, version: u64) -> Dynamic {
    map_of([("book", title.into()), ("version", integer(version))])
}

// -- the believed table --

/// Makes the believed table equal to `this.books`, and credits new rows to the latest arrival. Returns a warning if a part of `this.books`
/// cannot be read.
pub(super) fn update_believed_table(
    state: &Dynamic,
    writes: &PendingBookWrites,
    latest_arrival: Option<Arrival>,
    cx: &mut Context<'_>,
) -> Option<String> {
    let script_books = cx.me.script_books.take();
    let keys = writes.keys.as_ref().filter(|_| script_books.is_some());
    let mut script_books = script_books.unwrap_or_else(|| Box::new(cx.me.books().clone()));
    let is_partial_update_enough = keys.and_then(|keys| {
        with_books(state, |books| {
            try_update_believed_rows(books, keys, &mut script_books, latest_arrival, cx)
        })
    });
    let warning = match is_partial_update_enough {
        Some(true) => None,
        _ => update_all_believed_rows(state, &mut script_books, latest_arrival, cx),
    };
    cx.me.script_books = Some(script_books);
    warning
}

/// Updates the believed rows with these keys. Returns whether the table is complete then: the rows can be read, and none was removed.
fn try_update_believed_rows(
    books: &Map,
    keys: &[ImmutableString],
    script_books: &mut Books,
    latest_arrival: Option<Arrival>,
    cx: &mut Context<'_>,
) -> bool {
    for key in keys {
        match books
            .get(key.as_str())
            .map(|row| to_believed_row(key, row, script_books, latest_arrival, cx))
        {
            Some(Ok(Some((origin, row)))) => put_believed_row(origin, row, script_books, cx),
            Some(Ok(None)) => {}
            Some(Err(_)) | None => return false,
        }
    }
    // The believed table does not have the node's own row.
    books.len() == script_books.len() + 1
}

/// Updates all believed rows. Returns a warning about the first part of `this.books` that cannot be read.
fn update_all_believed_rows(
    state: &Dynamic,
    script_books: &mut Books,
    latest_arrival: Option<Arrival>,
    cx: &mut Context<'_>,
) -> Option<String> {
    let (mut rows, warning) = with_books(state, |books| {
        to_believed_rows(books, script_books, latest_arrival, cx)
    })
    .unwrap_or_else(|| {
        let stored = cx.me.books().iter().map(|(origin, row)| (origin, *row));
        let sentence_start =
            "the card and convergence need this.books, a map from ports to rows like";
        (
            stored.collect(),
            Some(format!("{sentence_start} {ROW_EXAMPLE}")),
        )
    });
    sort::sort_by_key(&mut rows, |(origin, _)| *origin);
    // Two keys can mean one port, like "8001" and "08001".
    rows.dedup_by_key(|(origin, _)| *origin);
    let is_removed = |origin: NodeId| {
        rows.binary_search_by_key(&origin, |(row_origin, _)| *row_origin)
            .is_err()
    };
    let mut has_removed_rows = false;
    for (origin, row) in script_books
        .iter()
        .filter(|(origin, _)| is_removed(*origin))
    {
        cx.out.event_report().note_row_change(origin, Some(*row));
        has_removed_rows = true;
    }
    for (origin, row) in &rows {
        put_believed_row(*origin, *row, script_books, cx);
    }
    // The table has no way to remove a row.
    if has_removed_rows {
        *script_books = Books::default();
        for (origin, row) in rows {
            script_books.put(origin, row);
        }
    }
    warning
}

/// Puts a row into the believed table, and adds it to the event report if it has changed.
fn put_believed_row(
    origin: NodeId,
    row: KnownBook,
    script_books: &mut Books,
    cx: &mut Context<'_>,
) {
    let previous = script_books.get(origin).copied();
    if previous != Some(row) {
        cx.out.event_report().note_row_change(origin, previous);
        script_books.put(origin, row);
    }
}

/// Reads the script's rows about other nodes. Also returns a warning about the first that cannot be read.
fn to_believed_rows(
    books: &Map,
    script_books: &Books,
    latest_arrival: Option<Arrival>,
    cx: &Context<'_>,
) -> (Vec<(NodeId, KnownBook)>, Option<String>) {
    let mut rows = Vec::with_capacity(books.len());
    let mut warning = None;
    for (key, row) in books {
        match to_believed_row(key, row, script_books, latest_arrival, cx) {
            Ok(row) => rows.extend(row),
            Err(reason) => {
                warning.get_or_insert_with(|| {
                    format!("the card cannot show this.books[{}]: {reason}", quoted(key))
                });
            }
        }
    }
    // A script starts without the rows of deleted favourites, and has not forgotten them.
    let gone_favourite_rows = script_books
        .iter()
        .filter(|(_, row)| row.book == BookId::GONE);
    let gone_favourite_rows =
        gone_favourite_rows.filter(|(origin, _)| rows.iter().all(|(listed, _)| listed != origin));
    let gone_favourite_rows: Vec<_> = gone_favourite_rows
        .map(|(origin, row)| (origin, *row))
        .collect();
    rows.extend(gone_favourite_rows);
    (rows, warning)
}

/// Returns a row of `this.books` for the believed table, with its origin; `None` for the node's own row.
///
/// # Errors
/// The reason why it cannot be read.
fn to_believed_row(
    key: &str,
    row: &Dynamic,
    script_books: &Books,
    latest_arrival: Option<Arrival>,
    cx: &Context<'_>,
) -> Result<Option<(NodeId, KnownBook)>, String> {
    let directory = cx.env.directory;
    let origin = directory.at_port(key.parse().map_err(|_| "its key is no port")?);
    if origin == cx.me.id() {
        return Ok(None);
    }
    let ScriptRow { version, title } = read_row(row).ok_or_else(|| {
        format!(
            "it is {}, but a row is like {ROW_EXAMPLE}",
            describe_for_error(row)
        )
    })?;
    let is_same = |candidate: &&KnownBook| {
        candidate.version == version && **directory.title(candidate.book) == *title
    };
    // A stored row is reused if it comes from before any message, or from this instant. An older one is from before a restart, and
    // the script has just learned it again.
    let is_reusable = |stored: &&KnownBook| latest_arrival.is_none() || stored.heard_at == cx.now;
    let stored = || {
        cx.me
            .books()
            .get(origin)
            .filter(is_same)
            .filter(is_reusable)
    };
    if let Some(known_row) = script_books.get(origin).filter(is_same).or_else(stored) {
        return Ok(Some((origin, *known_row)));
    }
    let unknown_book_reason =
        || format!("nobody in this room knows a book called {}", quoted(&title));
    let book = directory
        .find_book(&title)
        .ok_or_else(unknown_book_reason)?;
    Ok(Some((
        origin,
        newly_learned_row(book, version, latest_arrival, cx),
    )))
}

/// Returns the row for a favourite that the node learns now. Without a sender in `arrival`, its source is [`Source::Hand`].
fn newly_learned_row(
    book: BookId,
    version: u64,
    arrival: Option<Arrival>,
    cx: &Context<'_>,
) -> KnownBook {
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
/// With `only_origin` just the row of that origin is compared, unless other rows are new: most messages are rumors, and comparing all rows
/// takes longer than the script.
pub(super) fn unstored_rows(
    state: &Dynamic,
    only_origin: Option<NodeId>,
    cx: &mut Context<'_>,
) -> Vec<(NodeId, KnownBook)> {
    if cx.arrival.is_none() {
        return Vec::new();
    }
    let rows = with_books(state, |books| {
        if let Some((origin, key)) =
            only_origin.and_then(|origin| Some((origin, origin.port()?.to_string())))
        {
            let row = books.get(key.as_str());
            let is_new_origin =
                row.is_some() && origin != cx.me.id() && cx.me.books().get(origin).is_none();
            // The stored table does not have the node's own row.
            if books.len() <= cx.me.books().len() + 1 + usize::from(is_new_origin) {
                cx.out.budget.work_done += ROW_COMPARISON_WORK;
                return Vec::from_iter(row.and_then(|row| unstored_row(&key, row, cx)));
            }
        }
        cx.out.budget.work_done += ROW_COMPARISON_WORK * books.len() as u64;
        books
            .iter()
            .filter_map(|(key, row)| unstored_row(key, row, cx))
            .collect()
    });
    rows.unwrap_or_default()
}

/// Returns a row of `this.books` with its origin, if it can be read and differs from the stored one.
fn unstored_row(key: &str, row: &Dynamic, cx: &Context<'_>) -> Option<(NodeId, KnownBook)> {
    let directory = cx.env.directory;
    let origin = directory.at_port(key.parse().ok()?);
    let ScriptRow { version, title } = read_row(row)?;
    let stored = cx.me.books().get(origin);
    let is_same =
        |stored: &KnownBook| stored.version == version && **directory.title(stored.book) == *title;
    if origin == cx.me.id() || stored.is_some_and(is_same) {
        return None;
    }
    let book = directory.find_book(&title)?;
    let differs_from_stored = stored.is_none_or(|stored| !stored.is(version, book));
    differs_from_stored.then(|| (origin, newly_learned_row(book, version, cx.arrival, cx)))
}
