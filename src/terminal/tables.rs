//! A run as tables: coverage over time, the log, and who knows what.

use super::output::print;
use super::rows::{Cell, Format};
use crate::analysis::narration::Narrator;
use crate::message::NodeId;
use crate::simulation::Simulation;

/// Prints the coverage and the messages over time. A long run has a few hundred points.
pub(super) fn timeline(run: &Simulation, format: Format) {
    const COLUMNS: [&str; 6] = ["time_s", "coverage", "sent", "new", "repeats", "lost"];
    print(&format.heading(&COLUMNS));
    let points = run.series().points();
    let last = run.point();
    let earlier = points.iter().filter(|point| point.at < last.at);
    for point in earlier.chain([&last]) {
        let counts = [point.sent, point.new, point.repeats, point.lost];
        let mut cells = vec![Cell::seconds(point.at), Cell::share(point.coverage_ppm)];
        cells.extend(counts.map(Cell::whole));
        if !print(&format.row(&COLUMNS, &cells)) {
            return;
        }
    }
}

/// Prints the log, oldest entry first. Returns the number of entries that were dropped because a run keeps only the latest.
pub(super) fn log(run: &Simulation, format: Format) -> u64 {
    const COLUMNS: [&str; 6] = ["time_s", "from", "to", "content", "effect", "sentence"];
    print(&format.heading(&COLUMNS));
    let narrator = Narrator {
        directory: run.directory(),
    };
    let journal = run.journal();
    for entry in journal.entries() {
        let row = narrator.wording(entry).row(0, entry);
        let texts = [&*row.from, &*row.to, &row.said, &row.effect, &row.sentence];
        let mut cells = vec![Cell::seconds(row.at)];
        cells.extend(texts.map(|text| match text {
            "" => Cell::Empty,
            _ => Cell::Text(text.to_owned()),
        }));
        if !print(&format.row(&COLUMNS, &cells)) {
            break;
        }
    }
    journal.dropped()
}

/// Prints the favourites that each node knows: a row for each pair of nodes of which the first has heard of the second.
pub(super) fn knowledge(run: &Simulation, format: Format) {
    const COLUMNS: [&str; 5] = ["node", "about", "favourite", "version", "is_newest"];
    print(&format.heading(&COLUMNS));
    let directory = run.directory();
    let name = |id: NodeId| Cell::Text(directory.label(id).to_string());
    for (id, member) in run.members().iter() {
        let favourite = (id, member.node.favourite(), member.node.version());
        let books = member.node.books().iter();
        let known = books.map(|(origin, row)| (origin, row.book, row.version));
        for (origin, book, version) in std::iter::once(favourite).chain(known) {
            let is_newest = origin == id || run.holds_newest(id, origin);
            let cells = [
                name(id),
                name(origin),
                Cell::Text(directory.title(book).to_string()),
                Cell::whole(version),
                Cell::whole(is_newest.into()),
            ];
            if !print(&format.row(&COLUMNS, &cells)) {
                return;
            }
        }
    }
}
