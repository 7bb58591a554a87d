//! The data of the charts as tables.

use yew::prelude::*;

use crate::analysis::curves::{Curves, Ranking};
use crate::base::english::percent;
use crate::base::time::{SimTime, Span, seconds, tenths};
use crate::components::widgets::controls::{number_row, paragraph, table_head};
use crate::page::chart::detection::{Table, alarms_table, detection_table, doubt_table};
use crate::page::chart::overlay::{aftermath_table, costs_table};
use crate::page::chart::{self, Chart};

/// The number of intervals into which the table of coverage divides the time.
const COVERAGE_INTERVALS: u64 = 20;
/// The most rows of a table with a row for each node.
const NODE_ROWS_MAX: usize = 100;

/// The table with a chart's data.
pub(super) fn chart_table(curves: &Curves, chart: Chart) -> Html {
    match chart {
        Chart::Share => coverage_table(curves),
        Chart::Messages => messages_table(curves),
        Chart::Detection => plain_table(detection_table(curves)),
        Chart::Doubt => plain_table(doubt_table(curves)),
        Chart::Alarms => plain_table(alarms_table(curves)),
        Chart::Costs => plain_table(costs_table(curves)),
        Chart::Aftermath => plain_table(aftermath_table(curves)),
        Chart::Load | Chart::Accusers | Chart::InDegree => chart::kinds::counted(curves, chart)
            .map_or_else(Html::default, |(ranking, labels)| {
                node_table(ranking, labels.parts)
            }),
    }
}

/// Formats the instants of a table's rows with enough digits to tell them apart.
fn time_labels(instants: &[SimTime]) -> Vec<String> {
    for format in [tenths, seconds] {
        let labels: Vec<String> = instants.iter().copied().map(format).collect();
        if labels.windows(2).all(|pair| pair[0] != pair[1]) {
            return labels;
        }
    }
    instants.iter().map(SimTime::to_string).collect()
}

/// The coverage over time, beside theory and the quantiles of the other seeds.
fn coverage_table(curves: &Curves) -> Html {
    let duration_us = curves.until.since(curves.from).as_micros();
    let mut instants: Vec<SimTime> = (0..=COVERAGE_INTERVALS)
        .map(|step| curves.from + Span::from_micros(duration_us * step / COVERAGE_INTERVALS))
        .collect();
    instants.dedup();
    let labels = time_labels(&instants);
    let rows = instants.into_iter().zip(labels).map(|(time, label)| {
        let reading = curves.at(time);
        let share_of_ppm = |ppm: u32| f64::from(ppm) / 1e6;
        let quantile = |index: usize| reading.band.map(|band| share_of_ppm(band[index]));
        let shares = [reading.share.map(share_of_ppm), reading.theory];
        let shares = shares.into_iter().chain([0, 1, 2].map(quantile));
        let cells = shares.map(|share| share.map_or("-".to_owned(), percent));
        number_row(label, cells)
    });
    html! {
        <table class="numbers">
            { table_head("", &["At", "this run", "theory",  "seeds 5%", "50%", "95%"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// The number of messages over time, by outcome.
fn messages_table(curves: &Curves) -> Html {
    let starts: Vec<SimTime> = curves.bars.iter().map(|bar| bar.from).collect();
    let rows = curves
        .bars
        .iter()
        .zip(time_labels(&starts))
        .map(|(bar, label)| {
            let cells = [bar.news, bar.repeats, bar.lost].map(|count| count.to_string());
            number_row(label, cells)
        });
    html! {
        <table class="numbers">
            { table_head("", &["From", "news", "repeats", "lost"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// A row for each node, with a column for each part of its bar.
fn node_table(ranking: &Ranking, part_labels: &[&'static str]) -> Html {
    let rows = ranking.nodes.iter().take(NODE_ROWS_MAX).map(|node| {
        let numbers = node.parts.iter().take(part_labels.len());
        let name = format!("{}:{}", node.name, node.id.port().unwrap_or_default());
        number_row(name, numbers.map(u64::to_string))
    });
    let unlisted_count = ranking.nodes.len().saturating_sub(NODE_ROWS_MAX);
    let headers: Vec<&'static str> = ["Node"].iter().chain(part_labels).copied().collect();
    html! {
        <>
            <table class="numbers">{ table_head("", &headers) }<tbody>{ for rows }</tbody></table>
            if unlisted_count > 0 { { paragraph("note", format!("The CSV has {unlisted_count} more nodes.")) } }
        </>
    }
}

/// A table whose cells are formatted already; the first of each row is its header.
fn plain_table((headers, rows): Table) -> Html {
    let rows = rows.into_iter().map(|cells| {
        let mut cells = cells.into_iter();
        number_row(cells.next().unwrap_or_default(), cells)
    });
    html! { <table class="numbers">{ table_head("", headers) }<tbody>{ for rows }</tbody></table> }
}
