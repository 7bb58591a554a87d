//! `this.books` as the table that cards, reports and convergence read.
//!
//! A node that runs a script has two tables. The stored one keeps every row that the script has ever had. It
//! survives a restart, and the verdicts in the log, and so the fingerprint, depend on it. The believed one is
//! `this.books`, and nothing in the run depends on it.

use rhai::{Dynamic, ImmutableString};

use super::values::{integer, map_of, said};
use crate::base::sort;
use crate::base::text::quoted;
use crate::message::{BookId, NodeId};
use crate::protocol::{Arrival, Books, Context, KnownBook, Source};

/// Makes the believed table equal to `this.books`. New rows are credited to the `latest` message. Returns what cannot be read.
pub(super) fn follow(
    state: &Dynamic,
    latest: Option<Arrival>,
    cx: &mut Context<'_>,
) -> Option<String> {
    let believed = cx.me.believed.take();
    let mut believed = believed.unwrap_or_else(|| Box::new(cx.me.books().clone()));
    let (mut rows, unreadable) = rows(state, &believed, latest, cx);
    sort::sort_by_key(&mut rows, |(origin, _)| *origin);
    // Two keys can mean one port, like "8001" and "08001".
    rows.dedup_by_key(|(origin, _)| *origin);
    let is_lost = |origin: NodeId| rows.binary_search_by_key(&origin, |own| own.0).is_err();
    let mut has_lost = false;
    for (origin, row) in believed.iter().filter(|(origin, _)| is_lost(*origin)) {
        cx.out.findings().changed(origin, Some(*row));
        has_lost = true;
    }
    for (origin, row) in &rows {
        let before = believed.get(*origin).copied();
        if before != Some(*row) {
            cx.out.findings().changed(*origin, before);
            believed.put(*origin, *row);
        }
    }
    if has_lost {
        *believed = Books::default();
        for (origin, row) in rows {
            believed.put(origin, row);
        }
    }
    cx.me.believed = Some(believed);
    unreadable
}

/// Returns the rows that a script has about other nodes, and the first thing that cannot be read.
fn rows(
    state: &Dynamic,
    believed: &Books,
    latest: Option<Arrival>,
    cx: &Context<'_>,
) -> (Vec<(NodeId, KnownBook)>, Option<String>) {
    const FORM: &str = "#{ book: \"Dune\", version: 3 }";
    let (directory, stored) = (cx.around.directory, cx.me.books());
    let state = state.as_map_ref().ok();
    let books = state.as_ref().and_then(|state| state.get("books"));
    let Some(Ok(books)) = books.map(Dynamic::as_map_ref) else {
        let rows = stored.iter().map(|(origin, row)| (origin, *row));
        let why = "the card and convergence need this.books, a map from ports to rows like";
        return (rows.collect(), Some(format!("{why} {FORM}")));
    };
    let read = |port: &str, row: &Dynamic| {
        let origin = port.parse().map(|port| directory.at_port(port));
        let origin = origin.map_err(|_| "its key is no port".to_owned())?;
        if origin == cx.me.id() {
            return Ok(None);
        }
        let (version, title) = read_row(row)
            .ok_or_else(|| format!("it is {}, but a row is like {FORM}", said(row)))?;
        let mut known = [believed, stored]
            .into_iter()
            .filter_map(|own| own.get(origin));
        let is_it =
            |own: &&KnownBook| own.version == version && **directory.title(own.book) == *title;
        // After a restart the script learns again what the stored table has.
        let known = known.find(is_it).filter(|own| {
            believed.get(origin) == Some(*own) || latest.is_none() || own.heard_at == cx.now
        });
        if let Some(known) = known {
            return Ok(Some((origin, *known)));
        }
        let unknown = || format!("nobody in this room knows a book called {}", quoted(&title));
        let row = KnownBook {
            book: directory.find_book(&title).ok_or_else(unknown)?,
            version,
            heard_at: cx.now,
            source: latest
                .and_then(|own| own.from)
                .map_or(Source::Hand, Source::Node),
            hops: latest.map_or(0, |own| own.hops),
            copy: latest.map_or(0, |own| own.copy),
        };
        Ok::<_, String>(Some((origin, row)))
    };
    let (mut rows, mut unreadable) = (Vec::with_capacity(books.len()), None);
    for (port, row) in books.iter() {
        match read(port, row) {
            Ok(row) => rows.extend(row),
            Err(why) => {
                let row = || format!("this.books[{}]", quoted(port));
                unreadable.get_or_insert_with(|| format!("the card cannot show {}: {why}", row()));
            }
        }
    }
    // A script starts without the rows of deleted favourites, and has not forgotten them.
    let deleted = believed.iter().filter(|(_, row)| row.book == BookId::GONE);
    let deleted = deleted.filter(|(origin, _)| rows.iter().all(|(own, _)| own != origin));
    let deleted: Vec<_> = deleted.map(|(origin, row)| (origin, *row)).collect();
    rows.extend(deleted);
    (rows, unreadable)
}

/// Returns the version and the title in a row of `this.books`.
pub(super) fn read_row(row: &Dynamic) -> Option<(u64, ImmutableString)> {
    let row = row.as_map_ref().ok()?;
    let version = u64::try_from(row.get("version")?.as_int().ok()?).ok()?;
    let title = row.get("book")?.as_immutable_string_ref().ok()?;
    Some((version, title.clone()))
}

/// Returns a row of `this.books`.
pub(super) fn row_of(title: &str, version: u64) -> Dynamic {
    map_of([("book", title.into()), ("version", integer(version))])
}
