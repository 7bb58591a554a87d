//! The place Check: a configuration, the circumstances, and the answer.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::widgets::controls::{choice, index_of, press, small, stop_or_continue};
use super::widgets::handlers::{on_submit, store_typed};
use crate::base::english::{capital, counted};
use crate::base::time::Span;
use crate::check::safety::{Conditions, Fault, Question, SafetyCheck};
use crate::check::systems::{Configuration, SYSTEMS};
use crate::experiments::job::{AnyJob as _, Job};
use crate::page::action::{Action, SafetyAction};

/// The numbers of nodes to choose from.
const NODES: [u32; 7] = [3, 5, 10, 20, 50, 100, 200];
/// The distances, with the milliseconds that a message takes.
const DISTANCES: [(&str, u64); 4] = [
    ("1 ms: a data centre", 1),
    ("5 ms: a region", 5),
    ("25 ms: a continent", 25),
    ("100 ms: the world", 100),
];
/// The shares of lost messages, in parts per million.
const LOSSES: [(&str, u32); 5] = [
    ("none", 0),
    ("0.1%", 1_000),
    ("1%", 10_000),
    ("5%", 50_000),
    ("20%", 200_000),
];
/// The longest pauses, in seconds.
const PAUSES: [u64; 7] = [1, 2, 5, 10, 20, 30, 60];

/// The page's data.
#[derive(Debug, Default)]
pub struct SafetyWindow {
    /// The question.
    pub question: Question,
    /// The address of a link to it.
    pub address: String,
    /// What was read from it.
    pub read: Option<Configuration>,
    /// The error: a sentence without a full stop.
    pub trouble: Option<String>,
    /// The check, with its results so far.
    pub job: Option<Job<SafetyCheck>>,
}

/// The form and the answer.
pub(crate) fn check_page(dispatch: &Callback<Action>, window: &SafetyWindow) -> Html {
    html! {
        <div class="papers safety">
            <p>{ "Paste the configuration of Consul, Akka, Cassandra, Redis, Alertmanager or another system that gossips, or choose a system to check its defaults. Nothing leaves this page." }</p>
            <SafetyForm {dispatch} question={window.question.clone()} />
            if let Some(trouble) = &window.trouble {
                <p class="trouble" role="alert">{ format!("{}.", capital(trouble)) }</p>
            }
            if let Some(read) = &window.read {
                <Answer of={window.job.as_ref().map_or_else(|| window.address.as_str().into(), |job| Rc::clone(job.order()))}>
                    { reading(read) }
                    if let Some(job) = &window.job { { answer(dispatch, job, &window.address) } }
                </Answer>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct AnswerProps {
    /// What was asked.
    of: Rc<str>,
    children: Html,
}

/// The answer, which scrolls into view for each new question.
#[component]
fn Answer(props: &AnswerProps) -> Html {
    let section = use_node_ref();
    use_effect_with((section.clone(), props.of.clone()), |(section, _)| {
        if let Some(section) = section.cast::<Element>() {
            section.scroll_into_view();
        }
    });
    html! { <section ref={section} class="answer-to-settings">{ props.children.clone() }</section> }
}

#[derive(PartialEq, Properties)]
struct SafetyFormProps {
    dispatch: Callback<Action>,
    question: Question,
}

/// Returns a list to choose a circumstance from. A link can have a value that is not `offered`; the list then ends with it.
fn circumstance<T: Copy + PartialEq + 'static>(
    (id, label): (&'static str, &'static str),
    given: &UseStateHandle<Conditions>,
    field: fn(&mut Conditions) -> &mut T,
    offered: impl IntoIterator<Item = (String, T)>,
    (name, asked): (String, T),
) -> Html {
    let (mut names, mut values): (Vec<String>, Vec<T>) = offered.into_iter().unzip();
    if !values.contains(&asked) {
        names.push(name);
        values.push(asked);
    }
    let chosen = index_of(values.iter().copied(), *field(&mut { **given }));
    let given = given.clone();
    let choose = Callback::from(move |place: usize| {
        let mut changed = *given;
        *field(&mut changed) = values[place];
        given.set(changed);
    });
    let names = names.into_iter().map(AttrValue::from).collect();
    choice(id, "field column", label, names, chosen, choose)
}

/// Returns the place of a question's system in the list, which begins with no system.
fn place_of_system(question: &Question) -> usize {
    let system = question.system.as_deref();
    let system = SYSTEMS.iter().position(|own| Some(own.name) == system);
    system.map_or(0, |at| at + 1)
}

#[component]
fn SafetyForm(props: &SafetyFormProps) -> Html {
    let text = use_state(|| props.question.text.clone());
    let system = use_state(|| place_of_system(&props.question));
    let given = use_state(|| props.question.given);
    // A link can bring another question while the page is open.
    use_effect_with(props.question.clone(), {
        let (text, system, given) = (text.clone(), system.clone(), given.clone());
        move |question| {
            text.set(question.text.clone());
            system.set(place_of_system(question));
            given.set(question.given);
        }
    });
    let onsubmit = {
        let (text, system, given) = (text.clone(), *system, *given);
        on_submit(&props.dispatch, move || {
            let system = system.checked_sub(1).and_then(|at| SYSTEMS.get(at));
            Action::Safety(SafetyAction::Begin(Question {
                text: (*text).clone(),
                system: system.map(|system| system.name.to_owned()),
                given,
            }))
        })
    };
    let choose_system = {
        let system = system.clone();
        Callback::from(move |place| system.set(place))
    };
    let oninput = store_typed(&text);
    let systems =
        std::iter::once("as the text says").chain(SYSTEMS.iter().map(|system| system.name));
    let systems = systems.map(AttrValue::from).collect();
    let asked = props.question.given;
    let count = |nodes: u32| (nodes.to_string(), nodes);
    let nodes = circumstance(
        ("safety-nodes", "Nodes"),
        &given,
        |given| &mut given.nodes,
        NODES.map(count),
        count(asked.nodes),
    );
    let distance = circumstance(
        ("safety-distance", "How far apart"),
        &given,
        |given| &mut given.latency,
        DISTANCES.map(|(name, millis)| (name.to_owned(), Span::from_millis(millis))),
        (
            format!("{} ms", asked.latency.as_micros() as f64 / 1e3),
            asked.latency,
        ),
    );
    let loss = circumstance(
        ("safety-loss", "Lost messages"),
        &given,
        |given| &mut given.loss,
        LOSSES.map(|(name, loss)| (name.to_owned(), loss)),
        (format!("{}%", f64::from(asked.loss) / 1e4), asked.loss),
    );
    let seconds = |pause: Span| (format!("{} s", pause.as_secs_f64()), pause);
    let pause = circumstance(
        ("safety-pause", "Longest pause of a node"),
        &given,
        |given| &mut given.pause,
        PAUSES.map(Span::from_secs).map(seconds),
        seconds(asked.pause),
    );
    html! {
        <form class="safety-form" {onsubmit}>
            <label class="field column"><span>{ "Configuration" }</span>
                <textarea
                    id="configuration" rows="7" spellcheck="false" autocapitalize="off" autocomplete="off"
                    placeholder={"gossip_lan {\n  probe_interval = \"2s\"\n}"} value={(*text).clone()} {oninput}
                />
            </label>
            <div class="safety-choices">
                { choice("safety-system", "field column", "System", systems, *system, choose_system) }
                { nodes }{ distance }{ loss }{ pause }
            </div>
            <button type="submit" class="primary">{ "Check" }</button>
        </form>
    }
}

/// What was read: mistakes first, because they need no simulation.
fn reading(read: &Configuration) -> Html {
    let mistakes = read.warnings().into_iter().map(|warning| {
        html! {
            <p class="mistake"><strong>{ "Mistake: " }</strong>{ format!("{}. ", warning.sentence) }<a href={warning.source} target="_blank" rel="noopener noreferrer">{ "Source" }</a></p>
        }
    });
    let found = read.found.iter().map(|found| {
        html! { <li><code>{ format!("{} {}", found.name, found.written) }</code>{ format!(" {}; usually {}", found.key.is(), found.key.usual) }</li> }
    });
    let unknown = read.unknown.iter().map(|unknown| {
        let near = unknown.near.map_or(String::new(), |near| format!(". Did you mean {near}?"));
        html! { <li><code>{ &unknown.name }</code>{ format!(" in line {} is unknown{near}", unknown.line) }</li> }
    });
    let is_empty = read.found.is_empty() && read.unknown.is_empty();
    html! { <>
        <h3>{ read.system.name }</h3>
        { for mistakes }
        if is_empty { <p>{ "No gossip settings were found, so the defaults are checked." }</p> }
        <ul class="settings-read">{ for found }{ for unknown }</ul>
        if !read.others.is_empty() { { small("note", format!("Not about gossip: {}", read.others.join(", "))) } }
    </> }
}

fn answer(dispatch: &Callback<Action>, job: &Job<SafetyCheck>, address: &str) -> Html {
    let safety = &job.work;
    let (done, all) = (job.done(), safety.runs());
    let progress = match done == all {
        true => format!("All {} are done.", counted(all, "run")),
        false => format!("{done} of {} are done.", counted(all, "run")),
    };
    let said = safety.answer();
    let (verdict, rest) = said
        .split_first()
        .map_or(("", &[][..]), |(first, rest)| (first, rest));
    let rows = safety.in_order().into_iter();
    let time = |at: usize| safety.figures(at).get(safety.time_figure().name()).middle;
    let longest = rows.clone().map(time).fold(f64::MIN_POSITIVE, f64::max);
    let rows = rows.map(|at| row(dispatch, safety, at, time(at) / longest));
    let heads = safety.columns();
    let heads = heads
        .iter()
        .map(|head| html! { <th scope="col">{ *head }</th> });
    html! { <>
        <p class="verdict" role="status"><strong>{ verdict }</strong></p>
        { for rest.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
        if safety.points.len() > 1 && !safety.is_abandoned() {
            <div class="wide">
                <table>
                    <thead><tr>
                        <th scope="col">{ for safety.varied.split_inclusive('.').map(|part| html! { <>{ part }<wbr /></> }) }</th>
                        { for heads }
                        <th scope="col">{ "See a run" }</th>
                    </tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
        }
        <p class="option">
            if !job.is_over() { { stop_or_continue(dispatch, job.is_running, |goes| Action::Safety(SafetyAction::Run(goes))) } }
            <span>{ progress }</span>
            <button type="button" title="The link has the question and the values of the gossip settings, and no text of your configuration" onclick={press(dispatch, Action::Copy(address.to_owned()))}>{ "Copy link" }</button>
        </p>
        { small("note", "The answer holds for the model, not for other versions, loads and failures than crashes, pauses and lost messages.") }
    </> }
}

fn row(dispatch: &Callback<Action>, safety: &SafetyCheck, at: usize, share: f64) -> Html {
    let figures = safety.figures(at);
    let value = &safety.points[at].value;
    let open = |trouble, name: &'static str| {
        let onclick = press(dispatch, Action::Safety(SafetyAction::Open(at, trouble)));
        let label = format!("See a {} with {value}", name.to_lowercase());
        html! { <button type="button" class="small" aria-label={label} {onclick}>{ name }</button> }
    };
    let [first, second, third] = match figures.runs {
        0 => ["…", "", ""].map(str::to_owned),
        _ => safety.cells(at),
    };
    html! {
        <tr key={at} class={classes!((at == 0).then_some("own"))}>
            <th scope="row">{ value }if at == 0 { <small>{ " yours" }</small> }</th>
            <td>if figures.runs > 0 {
                <span class="bar" style={format!("--share: {:.0}%", share * 100.0)}></span>
            }{ first }</td>
            <td>{ second }</td>
            <td class={classes!(if figures.is_safe() { "agrees" } else { "differs" })}>{ third }</td>
            <td class="open-run">
                if safety.is_about_news { { open(Fault::Outage, "Crash") } } else {
                    { open(Fault::Crash, "Crash") }
                    { open(Fault::Pause, "Pause") }
                }
            </td>
        </tr>
    }
}
