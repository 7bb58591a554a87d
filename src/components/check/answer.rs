//! The answer: the verdict, what stands against it, the figures of each pool, and the advice.

use yew::prelude::*;

use super::figures::{PauseChart, figure_cards};
use crate::base::english::{capital, counted};
use crate::base::time::Span;
use crate::check::answer::{Advice, Answer, Evidence, Pool, Verdict};
use crate::check::safety::{Fault, Question, SafetyCheck};
use crate::check::systems::{Configuration, Warning};
use crate::components::widgets::controls::{
    button, folded_section, paragraph, stop_or_continue_button,
};
use crate::components::widgets::copy::CopyButton;
use crate::components::widgets::handlers::store_on_click;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::Action;
use crate::page::check::action::SafetyAction;
use crate::page::check::state::CheckPageState;
use crate::runs::job::Job;

/// The answer so far, or the reason why there is none.
pub(super) fn answer_panel(
    dispatch: &Callback<Action>,
    state: &CheckPageState,
    job_and_answer: Option<&(&Job<SafetyCheck>, Answer)>,
    detection_goal: Option<Span>,
    copy_result: Option<Result<(), ()>>,
) -> Html {
    let Some((job, answer)) = job_and_answer else {
        let reason = state.trouble.as_deref().unwrap_or_default();
        return html! {
            <div class="check-main">
                <div class="check-top" />
                { verdict_headline("", Verdict::Unknown, &format!("{}.", capital(reason))) }
            </div>
        };
    };
    let is_over = job.is_over();
    // "The timers fit" waits for the last run.
    let verdict_to_show = |verdict| match verdict {
        Verdict::Safe if !is_over => Verdict::Running,
        verdict => verdict,
    };
    let headline = match verdict_to_show(answer.verdict) {
        Verdict::Running if job.is_running => verdict_headline("", Verdict::Running, ""),
        Verdict::Running => verdict_headline(
            "",
            Verdict::Unknown,
            "The runs were stopped before their end.",
        ),
        verdict => verdict_headline(answer.preface, verdict, &answer.sentence),
    };

    let problems = problem_items(answer);

    let (done, needed) = answer.progress;
    let evidence_class = match answer.evidence {
        Evidence::MistakesOnly => "check-evidence weak",
        Evidence::Measured(_) | Evidence::Modelled => "check-evidence",
    };
    let status_bar = html! {
        <>
            <span class={evidence_class}>{ capital(&answer.evidence.label()) }</span>
            if let [Pool { scope: Some(scope), .. }] = &answer.pools[..] {
                <span class="check-evidence">{ capital(scope) }</span>
            }
            <span
                class="check-progress"
            >
                if is_over {
                    <CopyButton {dispatch} class="quiet" label="Copy link" text={state.address.clone()} {copy_result} />
                } else {
                    <progress aria-label="Runs" value={done.to_string()} max={needed.to_string()} />
                    <span>{ format!("{done} of {}", counted(needed, "run")) }</span>
                    { stop_or_continue_button(dispatch, job.is_running, |should_run| Action::Safety(SafetyAction::Run(should_run))) }
                }
            </span>
        </>
    };
    let mut pools = answer.pools.clone();
    for pool in &mut pools {
        pool.verdict = verdict_to_show(pool.verdict);
    }
    // A system that only spreads news has no pause to survive, so its run shows an outage.
    let watchable_fault = if job.work.is_about_news {
        Fault::Outage
    } else {
        Fault::Pause
    };
    html! {
        <div class="check-main">
            <div class="check-top">{ status_bar }</div>
            { headline }
            if verdict_to_show(answer.verdict) != Verdict::Running {
                <p class="check-tried"><strong>{ "Tried: " }</strong>{ &answer.tried }</p>
            }
            { system_buttons(dispatch, state, detection_goal) }
            if !problems.is_empty() {
                <ul class="check-problems">{ for problems }</ul>
            }
            <PoolPanel {dispatch} {pools} {watchable_fault} pause_to_survive={job.work.given.pause} {is_over}>
                if !answer.advice.is_empty() {
                    { advice_card(dispatch, &state.question, detection_goal, &answer.advice, copy_result) }
                }
            </PoolPanel>
        </div>
    }
}

/// Returns a list item for each known mistake, doubt and caution.
fn problem_items(answer: &Answer) -> Vec<Html> {
    // The headline has one of these reasons already.
    let is_in_headline = |sentence: &str| sentence == answer.reason;
    let warning_item = |class: &'static str, label: &'static str, warning: &Warning| {
        let text_after_label = if is_in_headline(&warning.sentence) {
            ". ".to_owned()
        } else {
            format!(": {}. ", warning.sentence)
        };
        html! {
            <li {class}>
                <strong>{ label }</strong>
                { text_after_label }
                if !warning.source.is_empty() {
                    <a href={warning.source.clone()} target="_blank" rel="noopener noreferrer">{ "Source" }</a>
                }
            </li>
        }
    };
    let mistakes = answer
        .mistakes
        .iter()
        .map(|mistake| warning_item("mistake", "Known error", mistake));
    let cautions = answer
        .cautions
        .iter()
        .map(|caution| warning_item("doubt", "Caution", caution));
    let doubts = answer.further_doubts().into_iter().map(|doubt| {
        html! { <li class="doubt"><strong>{ "In doubt" }</strong>{ ": " }{ format!("{doubt}.") }</li> }
    });
    mistakes.chain(doubts).chain(cautions).collect()
}

/// The headline: the verdict in bold, between its preface and its reason.
fn verdict_headline(preface: &str, verdict: Verdict, sentence: &str) -> Html {
    html! {
        <p class={classes!("check-verdict", verdict.name())} role="status">
            { preface }
            <strong>{ verdict.heading() }</strong>
            <span>{ sentence }</span>
        </p>
    }
}

/// A button for each system that the configuration could belong to, which reads it as that system's.
fn system_buttons(
    dispatch: &Callback<Action>,
    state: &CheckPageState,
    detection_goal: Option<Span>,
) -> Html {
    let current_question = &state.question;
    let configuration = state
        .read
        .iter()
        .filter(|_| current_question.system.is_none());
    let names = configuration
        .flat_map(Configuration::possible_systems)
        .map(|system| system.name);
    let mut names = Vec::from_iter(names);
    if names.is_empty() {
        names.extend(
            state
                .read
                .iter()
                .flat_map(Configuration::possible_products)
                .copied(),
        );
    }
    let buttons = names.into_iter().map(|name| {
        let system = Some(name.to_owned());
        let question = Question {
            system,
            ..current_question.clone()
        };
        button(
            dispatch,
            "",
            name,
            Action::Safety(SafetyAction::Ask(question, detection_goal)),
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
fn advice_card(
    dispatch: &Callback<Action>,
    current_question: &Question,
    detection_goal: Option<Span>,
    changes: &[Advice],
    copy_result: Option<Result<(), ()>>,
) -> Html {
    let change_item = |change: &Advice| {
        let line = change.line.as_str();
        html! {
            <div class="check-change">
                <strong>{ capital(&change.paste.instruction()) }</strong>
                if let Some(part) = change.paste.replaced() {
                    <pre translate="no">{ &part.shown_old }</pre>
                    <strong>{ "with" }</strong>
                }
                <pre
                    translate="no"
                >
                    { if line.contains('\n') { line } else { line.trim() } }
                </pre>
                <CopyButton {dispatch} label="Copy" text={line.to_owned()} {copy_result} />
            </div>
        }
    };
    let groups = changes.chunk_by(|a, b| a.reason == b.reason);
    let groups = groups.map(
        |group| html! { <>{ for group.iter().map(change_item) }<p>{ &group[0].reason }</p></> },
    );
    let current_question = current_question.clone();
    let changes = changes.to_vec();
    let onclick = dispatch.reform(move |_| {
        Action::Safety(SafetyAction::Ask(
            current_question.with_advice(&changes),
            detection_goal,
        ))
    });
    html! {
        <div class="check-card check-advice" role="group" aria-label="Advice">
            { for groups }
            <button type="button" class="primary" title="Change the text on this page, and check it again" {onclick}>
                { "Apply" }
            </button>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct PoolPanelProps {
    dispatch: Callback<Action>,
    pools: Vec<Pool>,
    /// The kind of run that can be watched.
    watchable_fault: Fault,
    pause_to_survive: Span,
    /// Whether all runs are done.
    is_over: bool,
    /// The advice, which stands between the figures and the chart.
    children: Html,
}

/// The tabs of the pools, and the figures, chart and notes of one: the one that the user chose, or else the first that fails.
#[component]
fn PoolPanel(props: &PoolPanelProps) -> Html {
    let PoolPanelProps {
        dispatch, pools, ..
    } = props;
    let chosen_index = use_state_eq(|| None);
    let failing_index = pools
        .iter()
        .position(|pool| pool.verdict == Verdict::Unsafe);
    let shown_index = chosen_index
        .filter(|index| *index < pools.len())
        .or(failing_index)
        .unwrap_or(0);
    let Some(pool) = pools.get(shown_index) else {
        return Html::default();
    };
    let tabs = pools.iter().enumerate().map(|(index, pool)| {
        let label = match pool.verdict {
            Verdict::Running => pool.name.clone(),
            verdict => format!("{}: {}", pool.name, verdict.label().to_lowercase()),
        };
        html! {
            <button
                type="button"
                class="segment"
                aria-pressed={(index == shown_index).to_string()}
                onclick={store_on_click(&chosen_index, Some(index))}
            >
                { label }
            </button>
        }
    });
    let watch_button = pool.watch.map(|point| {
        let action = Action::Safety(SafetyAction::Open(point, props.watchable_fault));
        button(dispatch, "quiet", "Watch a run", action)
    });
    // The chart keeps its place while its curve is being found.
    let is_curve_pending =
        !props.is_over && props.watchable_fault == Fault::Pause && !pool.figures.is_empty();
    let method = Vec::from_iter(
        pool.extrapolated
            .iter()
            .chain(&pool.method)
            .map(String::as_str),
    );
    let method = html! {
        if !method.is_empty() { { folded_section("How the figures were made", paragraph("note", method.join(" "))) } }
    };
    let notes = pool.traffic.iter().chain(&pool.notes);
    let notes: Vec<&str> = notes.map(String::as_str).collect();
    html! {
        <>
            if pools.len() > 1 {
                <div class="check-pools">
                    <Toolbar class="views" label="Pool">{ for tabs }</Toolbar>
                    if pool.verdict != Verdict::Running { <span>{ &pool.sentence }</span> }
                </div>
            }
            { figure_cards(&pool.figures) }
            { props.children.clone() }
            // The first figure is the longest pause that a node survives.
            if is_curve_pending || !pool.curve.is_empty() {
                <div
                    class={classes!("check-card", "check-chart", pool.figures.first().is_some_and(|pause| pause.fails).then_some("unsafe"))}
                >
                    <div class="check-head">
                        <h3>{ "Chance that a paused node is declared dead" }</h3>
                        if !pool.default_curve.is_empty() {
                            <span class="chart-key own">{ "yours" }</span>
                            <span class="chart-key default">{ "default" }</span>
                        }
                        { watch_button.unwrap_or_default() }
                    </div>
                    <PauseChart
                        user_curve={pool.curve.clone()}
                        default_curve={pool.default_curve.clone()}
                        pause_to_survive={props.pause_to_survive}
                    />
                    if !notes.is_empty() { { paragraph("note", notes.join(" ")) } }
                    { method }
                </div>
            } else if !pool.figures.is_empty() {
                <div class="check-card check-notes">
                    <div>if !notes.is_empty() { <p>{ notes.join(" ") }</p> }{ method }</div>
                    { watch_button.unwrap_or_default() }
                </div>
            }
        </>
    }
}
