//! The page that runs the same room over a grid of settings, with many seeds.

use yew::prelude::*;

use super::conclusion;
use super::papers::time_left;
use crate::base::english::{capital, counted};
use crate::command::between;
use crate::components::widgets::controls::{button, choice, press, small, stop_or_continue};
use crate::components::widgets::handlers::{on_submit, value_of};
use crate::components::widgets::shapes::shapes;
use crate::components::widgets::size::use_size;
use crate::display::chart::sweep::{SweepPoint, sweep as plot, up_to};
use crate::experiments::job::Job;
use crate::experiments::sweep::{Gauge, GridPoint, SAFE, SweepJob};
use crate::page::action::{Action, FileKind, SweepAction};

/// The size of the plot's coordinate system. A wider page enlarges the plot; a narrower one gets a narrower plot, with readable labels.
const SIZE: (f64, f64) = (520.0, 200.0);

/// The sweep that Experiments offers, and that the form has at first.
pub(super) const EXAMPLE: &str = "loss 0%..80% by 20%, ttl 1..4, seeds 20";

/// The page's data.
#[derive(Debug)]
pub struct SweepWindow {
    /// The settings to vary, as written after the word `sweep`.
    pub text: String,
    /// The error in the text: a sentence without a full stop.
    pub trouble: Option<String>,
    /// The sweep, with its results so far.
    pub job: Option<Job<SweepJob>>,
    /// The address of a link to the sweep.
    pub address: String,
    /// Repeats the sweep with ever smaller steps until the limit is found.
    pub finds: bool,
    /// The result on display.
    pub outcome: Gauge,
    /// The run it belongs to, and that run's number of commands.
    pub of: (u32, usize),
}

impl Default for SweepWindow {
    fn default() -> Self {
        Self {
            text: EXAMPLE.to_owned(),
            trouble: None,
            job: None,
            finds: false,
            address: String::new(),
            outcome: Gauge::Share,
            of: (0, 0),
        }
    }
}

/// The content of the page.
pub(crate) fn sweep_page(dispatch: &Callback<Action>, window: &SweepWindow) -> Html {
    html! {
        <div class="papers sweep">
            <p>
                { "This runs your room with every combination of the settings you vary, each with many seeds. \
                   A run ends once all planned commands are done and everyone agrees, or after ten simulated minutes." }
            </p>
            <SweepForm {dispatch} text={window.text.clone()} />
            if let Some(trouble) = &window.trouble {
                <p class="trouble" role="alert">{ format!("{}.", capital(trouble)) }</p>
            }
            if let Some(job) = &window.job {
                { results(dispatch, window, job) }
            }
            { small("note", "Write a range with a step, or values separated by commas. You can vary every setting, \
                loss, latency and the like on all links, the number of nodes (n), the protocol, and its numeric \
                options, like fanout. In a terminal, watercooler sweep does the same.") }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SweepFormProps {
    dispatch: Callback<Action>,
    text: String,
}

#[component]
fn SweepForm(props: &SweepFormProps) -> Html {
    let field = use_node_ref();
    let input = field.clone();
    let onsubmit = on_submit(&props.dispatch, move || {
        Action::Sweep(SweepAction::Begin(value_of(&input)))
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
                value={props.text.clone()}
            />
            <button type="submit" class="primary">{ "Run" }</button>
        </form>
    }
}

/// The progress of a sweep, its conclusion, its curve and its table.
fn results(dispatch: &Callback<Action>, window: &SweepWindow, sweep: &Job<SweepJob>) -> Html {
    let job = &sweep.work;
    let (done, all) = job.progress();
    let gauges = job.gauges();
    let names = gauges.iter().map(|gauge| gauge.about().0.into());
    let names: Vec<AttrValue> = names.collect();
    let place = gauges.iter().position(|gauge| *gauge == window.outcome);
    let shown = place.map_or(Gauge::Share, |place| gauges[place]);
    let on_outcome = dispatch.reform(move |at: usize| Action::Sweep(SweepAction::Show(gauges[at])));
    let said = match &job.trouble {
        Some(trouble) => format!("{}.", capital(trouble)),
        None if done == all => format!("All {} are done.", counted(all, "run")),
        None => {
            let left = time_left(sweep.is_running, sweep.spent_ms, done, all);
            format!("{done} of {} are done{left}.", counted(all, "run"))
        }
    };
    let axes = &job.grid.sweep().axes;
    html! {
        <>
            <p class="option">
                if done < all && job.trouble.is_none() {
                    { stop_or_continue(dispatch, sweep.is_running, |goes| Action::Sweep(SweepAction::Run(goes))) }
                }
                <span
                    role="status"
                >
                    { said }
                </span>
            </p>
            { conclusion(job.conclusion(shown)) }
            { choice("outcome", "field", "Show", names, place.unwrap_or(0), on_outcome) }
            if let [axis] = &axes[..] { { curve(axis.name, shown, job) } }
            if let Some((one, other)) = job.limit() { { limit(dispatch, job, one, other) } }
            if let Some(why) = job.why_no_contrast().filter(|_| shown == Gauge::Share) {
                <p class="contrast">{ format!("{}.", capital(&why)) }</p>
            }
            if job.refused() > 0 {
                <p class="note">
                    { format!("In {} a command failed. Such runs are not what you described, and are not \
                        counted.", counted(job.refused(), "run")) }
                </p>
            }
            { table(dispatch, shown, job) }
            <p class="option">
                <button type="button" onclick={press(dispatch, Action::Copy(window.address.clone()))}>
                    { "Copy link" }
                </button>
                if done > 0 { { button(dispatch, "", "Save as a table", Action::Download(FileKind::Sweep)) } }
            </p>
            <p class="note">{ how_to_read(shown) }</p>
        </>
    }
}

/// The two values between which the limit is, with a button that finds it more precisely.
fn limit(dispatch: &Callback<Action>, job: &SweepJob, one: &str, other: &str) -> Html {
    let sweep = job.grid.sweep();
    let name = sweep.axes[0].name;
    let is_found = job.closer().is_none();
    let more = if is_found && between(one, other).is_some() {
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
                { format!("The limit is between {name} {one} and {other}: only on one side of it do at least {:.0}% of \
                    the runs reach agreement.{more}", SAFE * 100.0) }
            </span>
            if !is_found { { button(dispatch, "", "Find the limit", Action::Sweep(SweepAction::Find)) } }
        </p>
    }
}

/// Explains the numbers in a cell.
fn how_to_read(shown: Gauge) -> String {
    let numbers = match shown {
        Gauge::Share => "The smaller numbers are the 95% confidence interval.",
        Gauge::Measure(_) => {
            "The large number is the median of all runs that have a value; below it are the 90th and 99th percentiles."
        }
    };
    let about = capital(shown.about().1);
    format!(
        "{about}. {numbers} Press a cell to open one of its runs: one that did not converge, if there is one."
    )
}

/// The results as a curve, if a single setting is varied.
fn curve(varied: &'static str, shown: Gauge, job: &SweepJob) -> Html {
    let value = |at| job.grid.values(at).next().unwrap_or("");
    let points = job.points().iter().zip(0..);
    let tried = points.map(|(point, at)| (value(at).to_owned(), shown.drawn(point)));
    html! { <Curve {varied} {shown} tried={tried.collect::<Vec<_>>()} /> }
}

#[derive(PartialEq, Properties)]
struct CurveProps {
    varied: &'static str,
    shown: Gauge,
    tried: Vec<(String, Option<[f64; 3]>)>,
}

#[component]
fn Curve(props: &CurveProps) -> Html {
    let (varied, shown, figure) = (props.varied, props.shown, use_node_ref());
    let width = match use_size(&figure) {
        (0.0, _) => SIZE.0,
        (width, _) => width.min(SIZE.0),
    };
    let size @ (_, height) = (width, SIZE.1);
    let tried = props
        .tried
        .iter()
        .map(|(value, numbers)| (&**value, *numbers));
    let tried: Vec<SweepPoint<'_>> = tried.collect();
    let (name, write) = (shown.about().0, |number| shown.write(number));
    let (drawing, line, band) = match shown {
        Gauge::Share => (
            up_to(1.0, &tried, &write, size),
            name,
            "95% confidence interval",
        ),
        Gauge::Measure(_) => (
            plot(&tried, &write, size),
            "Median",
            "Up to the 99th percentile",
        ),
    };
    html! {
        <figure ref={figure}>
            <p><span class="chart-key">{ line }</span><span class="chart-key seeds">{ band }</span></p>
            <svg
                class="chart-drawing"
                viewBox={format!("0 0 {width} {height}")}
                role="img"
                aria-label={format!("{name}, by {varied}; the table below has the same numbers")}
            >
                { shapes(&drawing) }
            </svg>
            <p>{ varied }</p>
        </figure>
    }
}

/// The results as a grid: the last varied setting from left to right, all combinations of the others from top to bottom.
fn table(dispatch: &Callback<Action>, shown: Gauge, job: &SweepJob) -> Html {
    let sweep = job.grid.sweep();
    let Some((across, down)) = sweep.axes.split_last() else {
        return Html::default();
    };
    let width = across.values.len();
    let values = job.points().iter().filter_map(|point| shown.drawn(point));
    let most = values.map(|[_, middle, _]| middle).fold(0.0, f64::max);
    let corner: Vec<&str> = down.iter().map(|axis| axis.name).collect();
    let heads = across.values.iter().map(|value| {
        html! { <th scope="col">{ &value.text }</th> }
    });
    let rows = job.points().chunks(width).zip(0_u64..).map(|(points, row)| {
        let first = row * width as u64;
        let name: Vec<&str> = job.grid.values(first).take(down.len()).collect();
        let cells = points.iter().zip(first..).map(|(point, at)| {
            cell(dispatch, shown, point, (at, &job.grid.called(at)), most)
        });
        html! {
            <tr key={row.to_string()}>
                <th scope="row">{ if down.is_empty() { String::new() } else { name.join(", ") } }</th>
                { for cells }
            </tr>
        }
    });
    html! {
        <div class="wide">
            <table class="heat">
                <thead>
                    <tr><td /><th scope="colgroup" colspan={width.to_string()}>{ across.name }</th></tr>
                    <tr><th scope="col">{ corner.join(", ") }</th>{ for heads }</tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}

/// The results of a point, shaded by their size relative to `most`, as a button that opens one of its runs.
fn cell(
    dispatch: &Callback<Action>,
    shown: Gauge,
    point: &GridPoint,
    (at, called): (u64, &str),
    most: f64,
) -> Html {
    let Some(numbers) = shown.of(point) else {
        let said = match (point.runs, point.refused) {
            (0, 0) => "…",
            (0, _) => "not counted",
            _ => "never",
        };
        return html! { <td class="early">{ said }</td> };
    };
    let [first, second, third] = numbers.map(|number| shown.write(number));
    let (large, little, heat) = match shown {
        Gauge::Share => (second, format!("{first} to {third}"), numbers[1]),
        Gauge::Measure(_) => (
            first,
            format!("{second}, {third}"),
            numbers[0] / most.max(1e-9),
        ),
    };
    let runs = format!("{} of {} runs converged", point.agreed(), point.runs);
    let shade = format!("--heat: {:.0}%", heat.clamp(0.0, 1.0) * 45.0);
    html! {
        <td style={shade} title={format!("{called}: {runs}")}>
            <button type="button" onclick={press(dispatch, Action::Sweep(SweepAction::Open(at)))}>
                <span class="unseen">{ format!("{called}: ") }</span>
                <strong>{ large }</strong>
                <small>{ little }</small>
            </button>
        </td>
    }
}
