//! The answer: the verdict, what stands against it, the figures of each pool, and the advice.

use yew::prelude::*;

use super::SafetyWindow;
use super::copy::CopyButton;
use super::figures::{PauseChart, figures};
use crate::base::english::{capital, counted};
use crate::base::time::Span;
use crate::check::answer::{Advice, Answer, Evidence, Pool, Verdict};
use crate::check::safety::{Fault, Question, SafetyCheck};
use crate::check::systems::{Configuration, Warning};
use crate::components::widgets::controls::{button, small, stop_or_continue};
use crate::components::widgets::handlers::store_on_click;
use crate::components::widgets::toolbar::Toolbar;
use crate::experiments::job::Job;
use crate::page::action::{Action, SafetyAction};

/// The most doubts that are listed.
const DOUBTS_MAX: usize = 20;

/// The answer so far, or the reason why there is none.
pub(super) fn answer(
    dispatch: &Callback<Action>,
    window: &SafetyWindow,
    report: Option<&(&Job<SafetyCheck>, Answer)>,
    within: Option<Span>,
    copied: Option<Result<(), ()>>,
) -> Html {
    let Some((job, answer)) = report else {
        let why = window.trouble.as_deref().unwrap_or_default();
        return html! {
            <div class="check-main">
                <div class="check-top" />
                { verdict(Verdict::Unknown, &format!("{}.", capital(why))) }
            </div>
        };
    };
    let is_over = job.is_over();
    // "Safe" waits for the last run.
    let settled = |verdict| match verdict {
        Verdict::Safe if !is_over => Verdict::Running,
        other => other,
    };
    let headline = match settled(answer.verdict) {
        Verdict::Running if job.is_running => verdict(Verdict::Running, ""),
        Verdict::Running => verdict(Verdict::Unknown, "The runs were stopped before their end."),
        other => verdict(other, &answer.sentence),
    };
    // The headline has one of these reasons already.
    let is_news = |sentence: &str| sentence != answer.reason;
    let warning = |class: &'static str, label: &'static str, warning: &Warning| {
        let sentence = if is_news(&warning.sentence) {
            format!(": {}. ", warning.sentence)
        } else {
            ". ".to_owned()
        };
        html! {
            <li {class}>
                <strong>{ label }</strong>
                { sentence }
                if !warning.source.is_empty() {
                    <a href={warning.source.clone()} target="_blank" rel="noopener noreferrer">{ "Source" }</a>
                }
            </li>
        }
    };
    let mistakes = answer.mistakes.iter();
    let mistakes = mistakes.map(|it| warning("mistake", "Known mistake", it));
    let cautions = answer.cautions.iter();
    let cautions = cautions.map(|it| warning("doubt", "Caution", it));
    let doubts = answer
        .doubts
        .iter()
        .filter(|doubt| is_news(&doubt.sentence));
    let doubts = doubts
        .take(DOUBTS_MAX)
        .map(|doubt| html! {
            <li class="doubt"><strong>{ "In doubt" }</strong>{ ": " }{ format!("{}.", doubt.sentence) }</li>
        });
    let problems: Vec<Html> = mistakes.chain(doubts).chain(cautions).collect();

    let (done, needed) = answer.progress;
    let evidence = match answer.evidence {
        Evidence::MistakesOnly => "check-evidence weak",
        Evidence::Measured(_) | Evidence::Modelled => "check-evidence",
    };
    let top = html! {
        <>
            <span class={evidence}>{ capital(&answer.evidence.label()) }</span>
            <span class="check-progress">
                if is_over {
                    <CopyButton {dispatch} class="quiet" label="Copy link" text={window.address.clone()} {copied} />
                } else {
                    <progress aria-label="Runs" value={done.to_string()} max={needed.to_string()} />
                    <span>{ format!("{done} of {}", counted(needed, "run")) }</span>
                    { stop_or_continue(dispatch, job.is_running, |goes| Action::Safety(SafetyAction::Run(goes))) }
                }
            </span>
        </>
    };
    let mut pools = answer.pools.clone();
    for pool in &mut pools {
        pool.verdict = settled(pool.verdict);
    }
    let fault = if job.work.is_about_news {
        Fault::Outage
    } else {
        Fault::Pause
    };
    html! {
        <div class="check-main">
            <div class="check-top">{ top }</div>
            { headline }
            { systems(dispatch, window, within) }
            if !problems.is_empty() { <ul class="check-problems">{ for problems }</ul> }
            <Pools {dispatch} {pools} {fault} pause={job.work.given.pause} {is_over} />
            if !answer.advice.is_empty() { { advice(dispatch, (&window.question, within), &answer.advice, copied) } }
        </div>
    }
}

fn verdict(verdict: Verdict, sentence: &str) -> Html {
    let end = if verdict == Verdict::Running {
        "…"
    } else {
        ". "
    };
    html! {
        <p class={classes!("check-verdict", verdict.name())} role="status">
            <strong>{ verdict.label() }{ end }</strong>
            <span>{ sentence }</span>
        </p>
    }
}

/// A button for each system that the configuration could be of, which reads it as one of that system.
fn systems(dispatch: &Callback<Action>, window: &SafetyWindow, within: Option<Span>) -> Html {
    let asked = &window.question;
    let read = window.read.iter().filter(|_| asked.system.is_none());
    let named = read
        .flat_map(Configuration::possible_systems)
        .map(|it| it.name);
    let buttons = named.map(|name| {
        let system = Some(name.to_owned());
        let question = Question {
            system,
            ..asked.clone()
        };
        button(
            dispatch,
            "",
            name,
            Action::Safety(SafetyAction::Ask(question, within)),
        )
    });
    let buttons: Vec<Html> = buttons.collect();
    html! {
        if !buttons.is_empty() {
            <div class="check-systems" role="group" aria-label="Read it as">
                <span>{ "Read it as" }</span>
                <>{ for buttons }</>
            </div>
        }
    }
}

/// The changes with their reasons, and a button that makes them in the text.
fn advice(
    dispatch: &Callback<Action>,
    (asked, within): (&Question, Option<Span>),
    all: &[Advice],
    copied: Option<Result<(), ()>>,
) -> Html {
    let change = |change: &Advice| {
        let line = change.line.as_str();
        html! {
            <div class="check-change">
                <strong>{ capital(&change.paste.instruction()) }</strong>
                if let Some(part) = change.paste.replaced() { <pre>{ &part.old }</pre><strong>{ "with" }</strong> }
                <pre>{ if line.contains('\n') { line } else { line.trim() } }</pre>
                <CopyButton {dispatch} label="Copy" text={line.to_owned()} {copied} />
            </div>
        }
    };
    let groups = all.chunk_by(|a, b| a.reason == b.reason);
    let groups = groups
        .map(|group| html! { <>{ for group.iter().map(change) }<p>{ &group[0].reason }</p></> });
    let (asked, changes) = (asked.clone(), all.to_vec());
    let onclick = dispatch
        .reform(move |_| Action::Safety(SafetyAction::Ask(advised(&asked, &changes), within)));
    html! {
        <div class="check-card check-advice" role="group" aria-label="Advice">
            { for groups }
            <button type="button" class="primary" title="Change the text on this page, and check it again" {onclick}>
                { "Apply" }
            </button>
        </div>
    }
}

/// Returns a question with the advice in its text. A change can move lines, so the text is read again for each.
fn advised(asked: &Question, all: &[Advice]) -> Question {
    let mut question = asked.clone();
    for paste in all.iter().flat_map(Advice::pastes) {
        let Ok(read) = Configuration::read(&question.text, question.system.as_deref()) else {
            break;
        };
        let mut pools = read.pools();
        let pool = pools
            .find(|it| it.system.setting(&paste.name).is_some())
            .unwrap_or(&read);
        let paste = pool.paste(&paste.name, paste.amount.clone());
        question.text = pool.pasted(&question.text, &paste);
    }
    question
}

#[derive(PartialEq, Properties)]
struct PoolsProps {
    dispatch: Callback<Action>,
    pools: Vec<Pool>,
    /// The kind of run that can be watched.
    fault: Fault,
    pause: Span,
    /// Whether all runs are done.
    is_over: bool,
}

/// The figures of one pool: the one that the user chose, or else the first that fails.
#[component]
fn Pools(props: &PoolsProps) -> Html {
    let PoolsProps {
        dispatch, pools, ..
    } = props;
    let chosen = use_state_eq(|| None);
    let failing = pools.iter().position(|it| it.verdict == Verdict::Unsafe);
    let shown = chosen
        .filter(|at| *at < pools.len())
        .or(failing)
        .unwrap_or(0);
    let Some(pool) = pools.get(shown) else {
        return Html::default();
    };
    let tabs = pools.iter().enumerate().map(|(at, pool)| {
        let label = match pool.verdict {
            Verdict::Running => pool.name.clone(),
            verdict => format!("{}: {}", pool.name, verdict.label().to_lowercase()),
        };
        html! {
            <button
                type="button"
                class="segment"
                aria-pressed={(at == shown).to_string()}
                onclick={store_on_click(&chosen, Some(at))}
            >
                { label }
            </button>
        }
    });
    let watch = pool.watch.map(|point| {
        let action = Action::Safety(SafetyAction::Open(point, props.fault));
        button(dispatch, "quiet", "Watch a run", action)
    });
    // The chart keeps its place while its curve is being found.
    let is_coming = !props.is_over && props.fault == Fault::Pause && !pool.figures.is_empty();
    let notes = pool.extrapolated.iter().chain(&pool.notes);
    let notes: Vec<&str> = notes.map(String::as_str).collect();
    html! {
        <>
            if pools.len() > 1 {
                <div class="check-pools">
                    <Toolbar class="views" label="Pool">{ for tabs }</Toolbar>
                    if pool.verdict != Verdict::Running { <span>{ &pool.sentence }</span> }
                </div>
            }
            { figures(&pool.figures) }
            if is_coming || !pool.curve.is_empty() {
                <div
                    class={classes!("check-card", "check-chart", pool.figures.first().is_some_and(|pause| pause.fails).then_some("unsafe"))}
                >
                    <div class="check-head">
                        <h3>{ "Chance that a paused node is declared dead" }</h3>
                        if !pool.default_curve.is_empty() {
                            <span class="chart-key own">{ "yours" }</span>
                            <span class="chart-key default">{ "default" }</span>
                        }
                        { watch.unwrap_or_default() }
                    </div>
                    <PauseChart yours={pool.curve.clone()} default={pool.default_curve.clone()} pause={props.pause} />
                    if !notes.is_empty() { { small("note", notes.join(" ")) } }
                </div>
            } else if watch.is_some() || !notes.is_empty() {
                <div class="check-card check-notes"><p>{ notes.join(" ") }</p>{ watch.unwrap_or_default() }</div>
            }
        </>
    }
}
