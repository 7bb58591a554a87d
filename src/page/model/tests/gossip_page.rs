//! Opens each room in the tables of docs/gossip.md, and compares its figures with the row's.

use super::browser::Tab;
use super::open;
use crate::analysis::detection::Absences;
use crate::analysis::measures::{MeasureId, Values};
use crate::base::time::{SimTime, Span};

/// The address by which documents link to the app.
const APP: &str = "http://127.0.0.1:8080/";

fn cells(row: &str) -> Vec<&str> {
    row.trim_matches('|').split('|').map(str::trim).collect()
}

/// Returns the address that a cell like `[Label][name]` leads to, from its `?` or `#` on.
fn address<'a>(page: &'a str, cell: &str) -> &'a str {
    let (_, name) = cell.split_once("][").expect(cell);
    let (_, rest) = page.split_once(&format!("\n[{name}: {APP}")).expect(cell);
    rest.lines().next().expect(cell)
}

fn seconds(span: Span) -> String {
    format!("{:.1} s", span.as_secs_f64())
}

fn absences(tab: &Tab) -> Absences {
    let mut absences = Absences::default();
    absences.read(tab.model.session.run());
    absences
}

fn measure(tab: &Tab, id: MeasureId) -> u64 {
    let values = Values::of(tab.model.session.run(), &absences(tab), None);
    values.value(id).unwrap_or(0)
}

/// Returns the figure that belongs under a heading. Those about a book are about the one that the page follows.
/// `sent_before` is the number of messages ten seconds ago.
fn figure(tab: &Tab, heading: &str, sent_before: u64) -> String {
    let room = &tab.model.story.room;
    let audience = || &room.followed_news.as_ref().expect("a book").audience;
    match heading {
        "nodes that hear" => format!("{} of {}", audience().heard, audience().alive),
        "time" => {
            let first_sent_at = audience().news.first_sent_at(tab.model.session.run());
            seconds(
                audience()
                    .last_heard_at()
                    .since(first_sent_at.unwrap_or(SimTime::ZERO)),
            )
        }
        "messages" => room.followed_messages.expect("a count").to_string(),
        "one node declares Alba dead after" => {
            seconds(Span::from_micros(measure(tab, MeasureId::FirstDetection)))
        }
        "all do after" => seconds(Span::from_micros(measure(tab, MeasureId::AllDetected))),
        "false alarms" => absences(tab).false_deaths().len().to_string(),
        "messages per node and second" => {
            let run = tab.model.session.run();
            let sent = run.network().tally().sent - sent_before;
            format!("{:.1}", sent as f64 / 10.0 / f64::from(run.coverage().up()))
        }
        _ => panic!("no figure is called {heading}"),
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_room_gives_the_figures_of_its_row() {
    let page = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/gossip.md"))
        .expect("the page");
    let mut headings = Vec::new();
    let mut row_count = 0;
    let mut corrections = String::new();
    for line in page.lines() {
        if line.starts_with("| room |") {
            headings = cells(line);
        }
        if !line.starts_with("| [") {
            continue;
        }

        let written = cells(line);
        let mut tab = open(address(&page, written[0]));
        tab.give("run 30s");
        let sent_before = tab.model.session.run().network().tally().sent;
        tab.give("run 10s");
        let figures: Vec<String> = headings[1..]
            .iter()
            .map(|heading| figure(&tab, heading, sent_before))
            .collect();
        if figures != written[1..] {
            corrections += &format!("| {} | {} |\n", written[0], figures.join(" | "));
        }
        row_count += 1;
    }
    assert!(row_count >= 10, "only {row_count} rooms were found");
    assert!(
        corrections.is_empty(),
        "These rows should read:\n{corrections}"
    );
}
