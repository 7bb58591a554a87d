//! The page that runs the same room over a grid of settings, with many seeds.

use yew::prelude::*;

use super::papers::time_left_clause;
use super::{conclusion, without_faults_button};
use crate::base::english::{capital, counted};
use crate::command::between;
use crate::components::widgets::controls::{
    button, labelled_select, paragraph, send_on_click, stop_or_continue_button,
};
use crate::components::widgets::handlers::{field_value, send_on_submit};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::use_size;
use crate::experiments::sweep::{Gauge, GridPoint, SAFE, SweepJob};
use crate::page::action::Action;
use crate::page::chart::sweep::{SweepPoint, sweep as sweep_plot, up_to};
use crate::page::experiments::action::SweepAction;
use crate::page::experiments::state::SweepPageState;
use crate::page::share::action::{FileKind, ShareAction};
use crate::runs::job::Job;

/// The size of the plot's coordinate system. A wider page enlarges the plot; a narrower one gets a narrower plot, with readable labels.
const PLOT_WIDTH_MAX: f64 = 520.0;
const PLOT_HEIGHT: f64 = 200.0;

/// The strongest shading of a cell, which leaves its text readable.
const HEAT_MAX_PERCENT: f64 = 45.0;

/// The page: the form for the settings to vary, and the results.
pub(crate) fn sweep_page(
    dispatch: &Callback<Action>,
    state: &SweepPageState,
    can_vary_size: bool,
) -> Html {
    let size = if can_vary_size {
        "the number of nodes (n), "
    } else {
        ""
    };
    let help = format!(
        "Write a range with a step, or values separated by commas. You can vary every setting, loss, latency and the like on all \
         links, {size}the protocol, and its numeric options, like fanout. In a terminal, watercooler sweep does the same."
    );
    html! {
        <div class="papers sweep">
            <p>
                { "This replays your room from the start with every combination of the settings you vary, each with many seeds. \
                   They replace your own values. \
                   After your last command, everyone gets ten simulated minutes to agree: to know all newest favourites. \
                   A room about guesses, a crash or its peers first runs for thirty rounds." }
            </p>
            <SweepForm {dispatch} spec={state.text.clone()} />
            if let Some(error) = &state.trouble {
                <p class="trouble" role="alert">{ format!("{}.", capital(error)) }</p>
            }
            if let Some(job) = &state.job {
                { sweep_results(dispatch, state, job) }
            }
            { paragraph("note", help) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SweepFormProps {
    dispatch: Callback<Action>,
    spec: String,
}

/// The field for the settings to vary, and the button that runs the sweep.
#[component]
fn SweepForm(props: &SweepFormProps) -> Html {
    let field = use_node_ref();
    let input = field.clone();
    let onsubmit = send_on_submit(&props.dispatch, move || {
        Action::Sweep(SweepAction::Begin(field_value(&input)))
    });
    html! {
        <form class="field vary" {onsubmit}>
            <label for="vary">{ "Vary" }</label>
            <input
                ref={field}
                id="vary"
                autocomplete="off"
                spellcheck="false"
                autocapitalize="off"
                value={props.spec.clone()}
            />
            <button type="submit" class="primary">{ "Run" }</button>
        </form>
    }
}

/// The progress of a sweep, its conclusion, its curve and its table.
fn sweep_results(dispatch: &Callback<Action>, state: &SweepPageState, job: &Job<SweepJob>) -> Html {
    let sweep_job = &job.work;
    let (done, total) = sweep_job.progress();
    let mut gauges = sweep_job.gauges();
    let has_value = |gauge: &Gauge| {
        *gauge == state.outcome
            || sweep_job
                .points()
                .iter()
                .any(|point| gauge.of(point).is_some())
    };
    let of_this_room = Gauge::OF_SOME_ROOMS.into_iter().filter(has_value);
    gauges.splice(
        1..1,
        [Gauge::TIME, Gauge::MESSAGES]
            .into_iter()
            .chain(of_this_room),
    );
    let names = gauges.iter().map(|gauge| gauge_name(*gauge).into());
    let names: Vec<AttrValue> = names.collect();
    let selected_index = gauges.iter().position(|gauge| *gauge == state.outcome);
    let gauge = selected_index.map_or(Gauge::Share, |index| gauges[index]);
    let on_gauge =
        dispatch.reform(move |index: usize| Action::Sweep(SweepAction::Show(gauges[index])));
    let status = match &sweep_job.trouble {
        Some(error) => format!("{}.", capital(error)),
        None if done == total => format!("All {} are done.", counted(total, "run")),
        None => {
            let time_left = time_left_clause(job.is_running, job.spent_ms, done, total);
            format!("{done} of {} are done{time_left}.", counted(total, "run"))
        }
    };
    let axes = &sweep_job.grid.sweep().axes;
    let notes = sweep_job.without_effect();
    let is_unexplained = notes.len() < axes.len() && sweep_job.faults.is_empty();
    let notes: String = notes
        .iter()
        .map(|note| format!(" {}.", capital(note)))
        .collect();
    let concluded = sweep_job
        .conclusion(gauge)
        .map(|sentence| sentence + &notes);
    html! {
        <>
            <p class="option">
                if done < total && sweep_job.trouble.is_none() {
                    { stop_or_continue_button(dispatch, job.is_running, |should_run| Action::Sweep(SweepAction::Run(should_run))) }
                }
                <span
                    role="status"
                >
                    { status }
                </span>
            </p>
            { conclusion(concluded) }
            { without_faults_button(dispatch, &sweep_job.faults, Action::Sweep(SweepAction::WithoutFaults)) }
            { labelled_select("outcome", "field", "Show", names, selected_index.unwrap_or(0), on_gauge) }
            if let [axis] = &axes[..] { { results_plot(axis.name, gauge, sweep_job) } }
            if let Some((first_value, second_value)) = sweep_job.limit() {
                { limit_note(dispatch, sweep_job, first_value, second_value) }
            }
            if let Some(reason) = sweep_job.why_no_contrast().filter(|_| gauge == Gauge::Share && is_unexplained) {
                <p class="contrast">{ format!("{}.", capital(&reason)) }</p>
            }
            if sweep_job.refused() > 0 {
                <p class="note">
                    { format!("In {} a command failed. Such runs are not what you described, and are not \
                            counted.", counted(sweep_job.refused(), "run")) }
                </p>
            }
            { heat_table(dispatch, gauge, sweep_job) }
            <p
                class="note"
            >
                { cell_explanation(gauge) }
            </p>
            <p class="option">
                <button
                    type="button"
                    onclick={send_on_click(dispatch, Action::Share(ShareAction::Copy(state.address.clone())))}
                >
                    { "Copy link" }
                </button>
                if done > 0 {
                    { button(dispatch, "", "Save as a table", Action::Share(ShareAction::Download(FileKind::Sweep))) }
                }
            </p>
        </>
    }
}

/// The two values between which the limit is, where the runs stop reaching agreement, with a button that finds it more precisely.
fn limit_note(
    dispatch: &Callback<Action>,
    sweep_job: &SweepJob,
    first_value: &str,
    second_value: &str,
) -> Html {
    let sweep = sweep_job.grid.sweep();
    let setting_name = sweep.axes[0].name;
    let is_narrowest = sweep_job.closer().is_none();
    // There is a value between the two, but the runs could not tell on which side of the limit it is.
    let precision_note = if is_narrowest && between(first_value, second_value).is_some() {
        format!(
            " {} cannot narrow it down further; more might.",
            counted(sweep.seeds.into(), "seed")
        )
    } else {
        String::new()
    };
    html! {
        <p class="option">
            <span>
                { format!("The limit is between {setting_name} {first_value} and {second_value}: only on one side of it do at least \
                    {:.0}% of the runs reach agreement.{precision_note}", SAFE * 100.0) }
            </span>
            if !is_narrowest { { button(dispatch, "", "Find the limit", Action::Sweep(SweepAction::Find)) } }
        </p>
    }
}

fn gauge_name(gauge: Gauge) -> &'static str {
    let (name, _) = gauge.about();
    name
}

/// Returns the explanation of the numbers in a cell.
fn cell_explanation(gauge: Gauge) -> String {
    let cell_legend = match gauge {
        Gauge::Share => "The smaller numbers are the 95% confidence interval.",
        Gauge::Measure(_) => {
            "The large number is the median of the runs that have a value. 90% and 99% of them stayed within the smaller numbers."
        }
    };
    let (_, meaning) = gauge.about();
    let meaning = capital(meaning);
    format!(
        "{meaning}. {cell_legend} Press a cell to open one of its runs: one that did not converge, if there is one."
    )
}

/// The results of a sweep over one setting as a plot.
fn results_plot(setting_name: &'static str, gauge: Gauge, sweep_job: &SweepJob) -> Html {
    let value_at = |index| sweep_job.grid.values(index).next().unwrap_or("");
    let points = sweep_job.points().iter().zip(0..);
    let results_by_value =
        points.map(|(point, index)| (value_at(index).to_owned(), gauge.drawn(point)));
    html! { <ResultsPlot {setting_name} {gauge} results_by_value={results_by_value.collect::<Vec<_>>()} /> }
}

#[derive(PartialEq, Properties)]
struct ResultsPlotProps {
    /// The name of the varied setting.
    setting_name: &'static str,
    gauge: Gauge,
    /// Each value of the setting, with the lower end, the middle and the upper end of its results, if it has any.
    results_by_value: Vec<(String, Option<[f64; 3]>)>,
}

/// The plot of the results against the varied setting.
#[component]
fn ResultsPlot(props: &ResultsPlotProps) -> Html {
    let setting_name = props.setting_name;
    let gauge = props.gauge;
    let figure = use_node_ref();
    let width = match use_size(&figure) {
        (0.0, _) => PLOT_WIDTH_MAX,
        (width, _) => width.min(PLOT_WIDTH_MAX),
    };
    let size @ (_, height) = (width, PLOT_HEIGHT);
    let results_by_value = props
        .results_by_value
        .iter()
        .map(|(value, numbers)| (&**value, *numbers));
    let results_by_value: Vec<SweepPoint<'_>> = results_by_value.collect();
    let gauge_label = gauge_name(gauge);
    let format_result = |number| gauge.write(number);
    let (drawing, line_label, band_label) = match gauge {
        Gauge::Share => (
            up_to(1.0, &results_by_value, &format_result, size),
            gauge_label,
            "95% confidence interval",
        ),
        Gauge::Measure(_) => (
            sweep_plot(&results_by_value, &format_result, size),
            "Median",
            "Up to the 99th percentile",
        ),
    };
    html! {
        <figure ref={figure}>
            <p><span class="chart-key">{ line_label }</span><span class="chart-key seeds">{ band_label }</span></p>
            <svg
                class="chart-drawing"
                viewBox={format!("0 0 {width} {height}")}
                role="img"
                aria-label={format!("{gauge_label}, by {setting_name}; the table below has the same numbers")}
            >
                { shape_elements(&drawing) }
            </svg>
            <p>{ setting_name }</p>
        </figure>
    }
}

/// The results as a grid: the last varied setting from left to right, all combinations of the others from top to bottom.
fn heat_table(dispatch: &Callback<Action>, gauge: Gauge, sweep_job: &SweepJob) -> Html {
    let sweep = sweep_job.grid.sweep();
    let Some((column_axis, row_axes)) = sweep.axes.split_last() else {
        return Html::default();
    };
    let column_count = column_axis.values.len();
    let results = sweep_job
        .points()
        .iter()
        .filter_map(|point| gauge.drawn(point));
    let largest_result = results.map(|[_, middle, _]| middle).fold(0.0, f64::max);
    let row_axis_names: Vec<&str> = row_axes.iter().map(|axis| axis.name).collect();
    let column_headers = column_axis.values.iter().map(|value| {
        html! { <th scope="col">{ &value.text }</th> }
    });
    let rows = sweep_job.points().chunks(column_count).zip(0_u64..).map(|(points, row)| {
        let first_index = row * column_count as u64;
        let row_values: Vec<&str> = sweep_job.grid.values(first_index).take(row_axes.len()).collect();
        let cells = points.iter().zip(first_index..).map(|(point, index)| {
            heat_cell(dispatch, gauge, point, index, &sweep_job.grid.called(index), largest_result)
        });
        html! {
            <tr key={key_of(row)}>
                <th scope="row">{ if row_axes.is_empty() { String::new() } else { row_values.join(", ") } }</th>
                { for cells }
            </tr>
        }
    });
    html! {
        <div class="wide">
            <table class="heat">
                <thead>
                    <tr><td /><th scope="colgroup" colspan={column_count.to_string()}>{ column_axis.name }</th></tr>
                    <tr><th scope="col">{ row_axis_names.join(", ") }</th>{ for column_headers }</tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}

/// The results of a point, shaded by their size relative to `largest_result`, as a button that opens one of its runs.
fn heat_cell(
    dispatch: &Callback<Action>,
    gauge: Gauge,
    point: &GridPoint,
    index: u64,
    settings_label: &str,
    largest_result: f64,
) -> Html {
    if point.runs == 0 {
        return html! { <td class="early">{ if point.refused == 0 { "…" } else { "not counted" } }</td> };
    }

    let write = |number| gauge.write(number);
    let with_value = match gauge {
        Gauge::Share => point.runs,
        Gauge::Measure(at) => point.values[at].len() as u64,
    };
    let runs = if with_value < point.runs {
        "those"
    } else {
        "runs"
    };
    let (main_text, mut details, heat) = match (gauge, gauge.of(point)) {
        (_, None) => ("never".to_owned(), Vec::new(), 1.0),
        (Gauge::Share, Some([low, share, high])) => (
            write(share),
            vec![format!("{} to {}", write(low), write(high))],
            share,
        ),
        (Gauge::Measure(_), Some([median, most, nearly_all])) => (
            write(median),
            vec![
                format!("90% of {runs} ≤ {}", write(most)),
                format!("99% of {runs} ≤ {}", write(nearly_all)),
            ],
            median / largest_result.max(1e-9),
        ),
    };
    if with_value < point.runs {
        let which = if with_value == point.agreed() {
            "agreed"
        } else {
            "have a value"
        };
        details.insert(0, format!("{with_value} of {} runs {which}", point.runs));
    }

    let convergence = format!("{} of {} runs converged", point.agreed(), point.runs);
    let shade = format!("--heat: {:.0}%", heat.clamp(0.0, 1.0) * HEAT_MAX_PERCENT);
    html! {
        <td style={shade} title={format!("{settings_label}: {convergence}")}>
            <button type="button" onclick={send_on_click(dispatch, Action::Sweep(SweepAction::Open(index)))}>
                <span class="unseen">{ format!("{settings_label}: ") }</span>
                <strong>{ main_text }</strong>
                { for details.iter().map(|detail| html! { <small>{ detail }</small> }) }
            </button>
        </td>
    }
}
