//! The summary of a run for people.

use super::run::FinishedRun;
use crate::analysis::diagnosis::{Outlook, goals};
use crate::analysis::news::{Audience, News};
use crate::analysis::question::QuestionView;
use crate::analysis::snapshot::bytes;
use crate::analysis::standing::Standing;
use crate::base::english::{grouped, percent};
use crate::base::text::printable;
use crate::base::time::{SimTime, seconds};
use crate::protocol::Layer;
use crate::protocol::guide::running;
use crate::simulation::Simulation;

/// Returns the title of a run and its figures in words.
pub(super) fn text(ended: &FinishedRun) -> String {
    let run = &ended.run;
    let summary = run.summary();
    let at = |micros| seconds(SimTime::from_micros(micros));
    let some = |parts: &[(u64, &str)]| {
        let parts = parts.iter().filter(|(count, _)| *count > 0);
        let parts: Vec<String> = parts
            .map(|(count, what)| format!("{} {what}", grouped(*count)))
            .collect();
        parts.join(", ")
    };
    let with = |whole: String, parts: String| {
        if parts.is_empty() {
            whole
        } else {
            format!("{whole}: {parts}")
        }
    };
    let dead = summary.nodes as u64 - u64::from(summary.up);
    let nodes = some(&[(dead, "dead"), (summary.frozen as u64, "frozen")]);
    let knowledge = match summary.converged_at_us {
        Some(since) => format!("everyone has known every favourite since {}", at(since)),
        None => format!("{} of all favourites known", percent(summary.coverage)),
    };
    let fates = some(&[
        (summary.duplicated, "duplicated"),
        (summary.delivered, "delivered"),
        (summary.lost, "lost"),
        (summary.cut, "cut off"),
        (summary.dead, "undeliverable"),
        (summary.dropped, "dropped"),
        (summary.in_flight as u64, "in flight"),
    ]);
    let sent = summary.sent_in_words();
    let size = bytes(run.network().tally_of_bytes().sent);
    let mut lines = vec![
        ("time", at(summary.time_us)),
        ("nodes", with(grouped(summary.nodes as u64), nodes)),
    ];
    if let Some(view) = QuestionView::of(run) {
        lines.push((
            "question",
            format!("{} {}.", view.question.asked(), view.meter),
        ));
        lines.push(("answers", view.caption.to_string()));

        // A wait that was given up has named its own obstacle, unless it was for books that the protocol does not spread.
        let is_told = ended.stopped.is_some() && run.choice().about().tells_favourites;
        if !is_told && let Some(obstacle) = goals::of_answers(run, Outlook::Open) {
            lines.push(("obstacle", printable(&obstacle.sentence).into_owned()));

            // The remedy for a false alarm may not bring the favourites that are missing.
            let of_books = run.doubt().and_then(|_| goals::standstill(run));
            if let Some(other) = of_books.filter(|it| it.remedy != obstacle.remedy) {
                lines.push(("obstacle", printable(&other.sentence).into_owned()));
            }
        }
    }
    if run.tells_favourites() {
        lines.push(("knowledge", knowledge));
    }
    lines.push((
        "traffic",
        with(format!("{sent}, {size} of JSON without headers"), fates),
    ));
    if let (Some(each), Some(median), Some(most)) = (
        summary.sent_per_rumor,
        summary.latency_median_us,
        summary.latency_max_us,
    ) {
        // The times are those of the favourites that all know.
        let who = match summary.converged_at_us {
            Some(_) => "all heard them",
            None => "some have not reached everyone; the others did",
        };
        let rumors = grouped(summary.rumors);
        let median = at(median);
        let most = at(most);
        lines.push((
            "rumors",
            format!(
                "{rumors}, {each:.1} messages of any kind for each; {who} after {median} (median), {most} at most"
            ),
        ));
    }
    lines.extend(last_book(run).map(|words| ("last book", words)));
    lines.extend(membership(run).map(|words| ("membership", words)));
    lines.push(("seed", summary.seed.to_string()));
    lines.push(("fingerprint", summary.fingerprint));
    let violations = summary.violations.into_iter();
    lines.extend(violations.map(|violation| ("bug", violation)));
    let title = printable(&ended.title);
    format!("{title}\n\n{}", list(&lines))
}

/// Returns how far the book has come that a command has given last. The figures of all rumors would hide it.
fn last_book(run: &Simulation) -> Option<String> {
    let news = News::last_changed(run)
        .filter(|news| run.tells_favourites() && news.version > 1 && news.is_newest(run))?;
    let audience = Audience::of(run, news)?;
    let picked_at = audience.hearings[audience.origin]?.at;
    let reach = if audience.is_complete() {
        format!(
            "all heard it after {}",
            seconds(SimTime::ZERO + audience.last_heard_at().since(picked_at))
        )
    } else {
        format!(
            "{} of {} have heard it",
            grouped(audience.heard as u64),
            grouped(audience.alive as u64)
        )
    };
    Some(format!("{}: {reach}", printable(&audience.title)))
}

/// Returns the state and the cost of a membership protocol that works in every round.
fn membership(run: &Simulation) -> Option<String> {
    let entry =
        running(run.choice(), Layer::Membership).filter(|entry| entry.about.is_about_members())?;
    let rate = run.network().rate(Layer::Membership).messages;
    let cost = format!(
        "{} has lately sent {rate:.1} messages a second.",
        entry.guide.title
    );
    // The question of a failure detector has its own lines.
    Some(if entry.about.keeps_watch {
        cost
    } else {
        format!("{} {cost}", Standing::of(run).headline)
    })
}

/// Returns names and values in two columns.
pub(super) fn list(lines: &[(&str, String)]) -> String {
    let width = lines
        .iter()
        .map(|(name, _)| name.len())
        .max()
        .unwrap_or_default();
    let line = |(name, value): &(&str, String)| format!("{name:>width$}  {value}\n");
    lines.iter().map(line).collect()
}
