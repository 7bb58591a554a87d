//! The page that runs every protocol in the same room.

use yew::prelude::*;

use super::{conclusion, without_faults_button};
use crate::analysis::rumor_metrics::RumorMetrics;
use crate::analysis::snapshot::bytes;
use crate::base::english::grouped;
use crate::base::time::{SimTime, Span, elapsed, tenths};
use crate::components::widgets::controls::{button, paragraph, stop_or_continue_button};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::use_chart_size;
use crate::experiments::protocol_comparison::{Candidate, Cost, ProtocolComparison};
use crate::page::action::Action;
use crate::page::chart::protocol_comparison::{Mark, contest as comparison_plot};
use crate::page::experiments::action::ContestAction;
use crate::runs::job::Job;

/// The height of the plot, in CSS pixels at the default text size.
const PLOT_HEIGHT: f64 = 320.0;

#[derive(PartialEq, Properties)]
struct ComparisonPlotProps {
    marks: Vec<Mark>,
    description: String,
}

/// The plot of messages against time, as wide as its space.
#[component]
fn ComparisonPlot(props: &ComparisonPlotProps) -> Html {
    let container = use_node_ref();
    let ((width, _), _) = use_chart_size(&container);

    html! {
        <div class="contest-plot" ref={container}>
            if width > 0.0 {
                <svg
                    class="chart-drawing"
                    viewBox={format!("0 0 {width} {PLOT_HEIGHT}")}
                    role="img"
                    aria-label={format!("All messages sent, against the time until everyone has heard. {}", props.description)}
                >
                    { shape_elements(&comparison_plot(&props.marks, (width, PLOT_HEIGHT))) }
                </svg>
            }
        </div>
    }
}

/// The page of a comparison in progress.
pub(crate) fn protocol_comparison_page(
    dispatch: &Callback<Action>,
    job: &Job<ProtocolComparison>,
) -> Html {
    comparison_results(dispatch, &job.work, job.is_running)
}

/// The progress, a plot of messages against time, and a table with a row for each protocol.
pub(crate) fn comparison_results(
    dispatch: &Callback<Action>,
    comparison: &ProtocolComparison,
    is_running: bool,
) -> Html {
    let candidates = comparison.entrants();
    let plot_points = plot_marks(candidates);
    let progress = progress_text(plot_points.len(), candidates.len());
    let plot_description = describe_marks(&plot_points);

    html! {
        <div class="papers contest">
            { conclusion(comparison.conclusion()) }
            { for comparison.share_of_book().map(|sentence| paragraph("", sentence)) }
            <p class="option">
                if plot_points.len() < candidates.len() {
                    { stop_or_continue_button(dispatch, is_running, |should_run| Action::Contest(ContestAction::Run(should_run))) }
                }
                <span
                    role="status"
                >
                    { progress }
                </span>
            </p>
            { without_faults_button(dispatch, &comparison.faults, Action::Contest(ContestAction::WithoutFaults)) }
            <ComparisonPlot marks={plot_points.clone()} description={plot_description} />
            <p class="axes">
                <small>{ "Low and to the left is best. Every message counts, with or without this news." }</small>
            </p>
            { results_table(dispatch, comparison) }
            <p>
                { "Each protocol runs once, with the same nodes, commands and faults. Once the room has settled, \
                        the first node gets a new favourite, half a round before its turn to talk." }
            </p>
            { paragraph("note", "Times count from the new favourite. Half, 90%: of those who heard it at all. \
                        Hops: the longest way that it took to someone. \
                        Messages and bytes are all that the nodes send in ten rounds after the news, or longer (Counted for) \
                    if they keep sending it to reach someone. Bytes are those of the JSON, without headers. \
                        Repeats: repeated or lost messages per useful message. \
                        Busiest: messages sent by the busiest node, relative to the mean. \
                        These two count only copies of this news, and leave out what a protocol repeats in rounds once everyone has heard. \
                        Press a protocol to compare your run with the same run under it.".to_owned()) }
        </div>
    }
}

/// Returns a mark in the plot for each protocol that has run.
fn plot_marks(candidates: &[Candidate]) -> Vec<Mark> {
    let finished = candidates
        .iter()
        .filter_map(|candidate| Some((candidate, candidate.figures?)));
    finished
        .map(|(candidate, metrics)| Mark {
            name: candidate.choice.about().name,
            all_after: metrics.all_after,
            messages: metrics.messages + metrics.control,
        })
        .collect()
}

/// Returns the marks of the plot in words, for screen readers.
fn describe_marks(marks: &[Mark]) -> String {
    let descriptions = marks.iter().map(|mark| {
        let duration = format_time_to_reach_all(mark.all_after);
        format!("{}: {duration}, {} messages", mark.name, mark.messages)
    });
    descriptions.collect::<Vec<_>>().join("; ")
}

/// Returns a sentence that says how many protocols have run.
fn progress_text(finished_count: usize, protocol_count: usize) -> String {
    if finished_count == protocol_count {
        "Every protocol has run.".to_owned()
    } else {
        format!("{finished_count} of {protocol_count} protocols have run.")
    }
}

/// The table with a row for each protocol.
fn results_table(dispatch: &Callback<Action>, comparison: &ProtocolComparison) -> Html {
    let rows = comparison
        .entrants()
        .iter()
        .enumerate()
        .map(|(index, candidate)| protocol_row(dispatch, index, candidate, comparison.cost(index)));

    html! { <div class="wide"><table>{ column_headings() }<tbody>{ for rows }</tbody></table></div> }
}

/// The head of the table: the protocol, and then the columns of [`metric_cells`].
fn column_headings() -> Html {
    html! {
        <thead>
            <tr>
                <th scope="col">{ "Protocol" }</th>
                <th scope="col">{ "Everyone heard after" }</th>
                <th
                    scope="col"
                    title="The time until half, and 90%, of the nodes that the rumor reaches have heard it"
                >
                    { "Half, 90% of hearers" }
                </th>
                <th scope="col" title="Residue: the nodes that never heard the rumor">{ "Never heard" }</th>
                <th scope="col" title="All messages that were sent, with or without this news">{ "All messages" }</th>
                <th scope="col" title="Those of them that carried the new book, alone or in a table">
                    { "With this book" }
                </th>
                <th scope="col" title="The size of all messages as JSON, without headers">{ "Bytes" }</th>
                <th scope="col" title="The time after the news for which messages and bytes were counted">
                    { "Counted for" }
                </th>
                <th
                    scope="col"
                    title="Relative message redundancy (RMR): repeated or lost messages per useful message"
                >
                    { "Repeats while new" }
                </th>
                <th scope="col" title="Last delivery hop (LDH): the most links that a first copy crossed">
                    { "Hops" }
                </th>
                <th
                    scope="col"
                    title="Messages with the rumor that the busiest node sent, relative to the mean of all nodes"
                >
                    { "Busiest" }
                </th>
            </tr>
        </thead>
    }
}

/// The table row of a protocol, with the button that compares the run with it.
fn protocol_row(
    dispatch: &Callback<Action>,
    index: usize,
    candidate: &Candidate,
    cost: Option<Cost>,
) -> Html {
    let name = candidate.choice.about().name;
    let cells = candidate.figures.map_or_else(
        || vec!["…".to_owned()],
        |metrics| metric_cells(&metrics, cost, candidate.was_stopped),
    );
    html! {
        <tr key={key_of(index)}>
            <th scope="row">{ button(dispatch, "", name, Action::Contest(ContestAction::Open(index))) }</th>
            { for cells.into_iter().map(|cell| html! { <td>{ cell }</td> }) }
        </tr>
    }
}

/// Formats the time until everyone had heard.
fn format_time_to_reach_all(time_to_reach_all: Option<Span>) -> String {
    time_to_reach_all.map_or("never".to_owned(), elapsed)
}

/// Formats the metrics of a protocol, one for each column.
fn metric_cells(metrics: &RumorMetrics, cost: Option<Cost>, was_stopped: bool) -> Vec<String> {
    let time_to_reach_all = match (metrics.all_after, was_stopped) {
        (None, true) => "stopped: took too long".to_owned(),
        (time_to_reach_all, _) => format_time_to_reach_all(time_to_reach_all),
    };
    // The times until 50%, 90% and 99% have heard.
    let [median, percentile_90, _] = metrics.arrivals.map(elapsed);
    // These figures are about the hearers, so they mean nothing if the book has not left its owner.
    let of_hearers = |text: String| {
        if metrics.hops > 0 {
            text
        } else {
            "–".to_owned()
        }
    };
    vec![
        time_to_reach_all,
        of_hearers(format!("{median}, {percentile_90}")),
        match metrics.missing {
            0 => "nobody".to_owned(),
            missing => format!("{missing} of {}", metrics.up),
        },
        grouped(metrics.messages + metrics.control),
        cost.and_then(|cost| cost.with_book)
            .map_or("–".to_owned(), grouped),
        cost.map_or("–".to_owned(), |cost| bytes(cost.bytes)),
        cost.map_or("–".to_owned(), |cost| tenths(SimTime::ZERO + cost.over)),
        of_hearers(format!("{:.1}", metrics.redundancy)),
        metrics.hops.to_string(),
        format!("{:.1}×", metrics.busiest),
    ]
}
