//! The room's question, which is what its protocol computes, such as an average: the meter, and all answers as a table and as a chart.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::question::plot::{At, MARKER_RADIUS, Plot, Trace};
use crate::analysis::question::script::{Item, ItemState, Items};
use crate::analysis::question::{AnswerView, Answers, QuestionView};
use crate::base::time::clock_label;
use crate::command;
use crate::command::Command;
use crate::components::widgets::context::use_page;
use crate::components::widgets::controls::{send_on_click, table_head};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::shapes::view_box;
use crate::components::widgets::size::{type_scale, use_size};
use crate::draw::geometry::{px, segment};
use crate::draw::people::initial;
use crate::page::action::Action;

/// The most nodes whose lines begin with their initial.
const TRACES_WITH_INITIAL_MAX: usize = 8;

/// Returns the room's question, unless it is about books.
#[hook]
pub(crate) fn use_question() -> Option<Rc<QuestionView>> {
    use_page().question
}

/// The verdict on an answer in a word, with a tick if it is right.
fn verdict_label(answer: &AnswerView) -> Html {
    if answer.verdict.is_empty() {
        return Html::default();
    }
    let (class, sign) = if answer.is_right {
        ("verdict-right", "✓ ")
    } else {
        ("verdict-wrong", "")
    };
    html! { <span {class}>{ sign }{ &answer.verdict }</span> }
}

/// The meter of the room's question. If that is about books, it shows its children instead.
#[component]
pub(crate) fn QuestionMeterOrChildren(props: &ChildrenProps) -> Html {
    let Some(view) = use_question() else {
        return props.children.clone();
    };
    html! {
        <span title={view.asked}><strong class="share">{ &view.meter.strong }</strong>{ " " }{ &view.meter.rest }</span>
    }
}

/// A node's answer on its card: large, or in one line if it `is_brief`, as beside a table of books.
pub(crate) fn card_answer(answer: &AnswerView, is_brief: bool) -> Html {
    let class = classes!(
        "card-answer",
        is_brief.then_some("brief"),
        answer.verdict.is_empty().then_some("without-verdict"),
    );
    html! {
        <div {class} title={answer.detail.clone()}>
            <span class="answer-lead">{ answer.lead }{ " " }</span>
            <span class="answer-value"><strong>{ &answer.value }</strong>{ " " }{ verdict_label(answer) }</span>
            if !answer.items.listed.is_empty() {
                { item_list(&answer.items) }
            } else if !is_brief {
                <span class="answer-detail">{ &answer.detail }</span>
            }
        </div>
    }
}

/// The values or the nodes in an answer, and those that it lacks.
fn item_list(items: &Items) -> Html {
    let list_item = |Item { label, state }: &Item| {
        let (class, suffix) = match state {
            ItemState::Right => (None, ""),
            ItemState::Missing => (Some("lacking"), " is missing"),
            ItemState::Extra => (Some("extra"), " does not belong"),
        };
        html! {
            <li {class} title={class.map(|_| format!("{label}{suffix}"))}>
                { label }
                <span class="unseen">{ suffix }</span>
            </li>
        }
    };
    // The wrong ones come first, because a card has room for two lines.
    let (right, wrong): (Vec<&Item>, Vec<&Item>) = items
        .listed
        .iter()
        .partition(|item| item.state == ItemState::Right);
    html! {
        <ul class="answer-items">
            { for wrong.into_iter().chain(right).map(list_item) }
            if items.unlisted > 0 { <li class="unlisted">{ format!("+{}", items.unlisted) }</li> }
        </ul>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct RequestButtonProps {
    pub dispatch: Callback<Action>,
    pub node_name: Rc<str>,
}

/// The button that gives a node a request, if its script takes any.
#[component]
pub(crate) fn RequestButton(
    RequestButtonProps {
        dispatch,
        node_name,
    }: &RequestButtonProps,
) -> Html {
    let takes_requests = use_question().is_some_and(|view| view.takes_requests);
    let request = Command::Request {
        target: command::NodeRef::Name(node_name.to_string()).into(),
        value: None,
    };
    html! {
        if takes_requests {
            <button
                type="button"
                class="request"
                aria-label={format!("Request: give {node_name} a value")}
                onclick={send_on_click(dispatch, Action::from(request))}
            >
                { "Request" }
            </button>
        }
    }
}

/// All answers beside the truth.
pub(crate) fn answer_table(view: &QuestionView, answers: &Answers) -> Html {
    let has_verdicts = answers.listed.iter().any(|it| !it.verdict.is_empty());
    let columns: &[&str] = if has_verdicts {
        &["Node", "Answer", "Verdict", "Detail"]
    } else {
        &["Node", "Answer", "Detail"]
    };
    let row = |answer: &AnswerView| {
        html! {
            <tr key={key_of(answer.node)}>
                <th scope="row">{ &*answer.name }</th>
                <td><strong>{ &answer.value }</strong></td>
                if has_verdicts { <td>{ verdict_label(answer) }</td> }
                <td>{ &answer.detail }</td>
            </tr>
        }
    };
    html! {
        <div class="matrix-scroll" tabindex="0" role="region" aria-label="Answers">
            <table class="answers">
                <caption>
                    <strong>{ view.asked }</strong>
                    { format!(" {} {}.", view.caption.strong, view.meter) }
                </caption>
                { table_head("", columns) }
                <tbody>{ for answers.listed.iter().map(row) }</tbody>
            </table>
            if answers.unlisted > 0 { <p class="more">{ format!("and {} more", answers.unlisted) }</p> }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ChildrenProps {
    pub children: Html,
}

/// Properties of the chart of the answers.
#[derive(PartialEq, Properties)]
pub(crate) struct ChartProps {
    /// The factor by which text is scaled.
    pub text: f64,
}

/// The chart of the answers, if they are numbers.
#[component]
pub(crate) fn NumericAnswers() -> Html {
    let latest_truth = use_question().and_then(|view| view.answers.as_ref()?.history.last()?.truth);
    html! { if latest_truth.is_some() { <AnswerChart text={type_scale().unwrap_or(1.0)} /> } }
}

/// The answers over time, beside the truth. It fills its parent.
#[component]
pub(crate) fn AnswerChart(props: &ChartProps) -> Html {
    let container = use_node_ref();
    let view = use_question();
    let (width, height) = use_size(&container);
    let size = (width / props.text, height / props.text);
    let drawing = view
        .as_ref()
        .filter(|_| width > 0.0 && height > 0.0)
        .and_then(|view| {
            let answers = view.answers.as_ref()?;
            Some(answers_svg(
                view,
                answers,
                &Plot::of(&answers.history, size)?,
                size,
            ))
        });
    html! { <div class="answer-chart" ref={container}>{ for drawing }</div> }
}

/// The SVG of the chart: a line for each node's answer, and one for the truth.
fn answers_svg(
    view: &QuestionView,
    answers: &Answers,
    plot: &Plot,
    (width, height): (f64, f64),
) -> Html {
    let [left, right] = plot.edges;
    let grid = plot.grid.iter().map(|(number, y)| {
        html! {
            <>
                <line class="answer-grid" x1={px(left)} x2={px(right)} y1={px(*y)} y2={px(*y)} />
                <text x={px(left - 20.0)} y={px(y + 4.0)} text-anchor="end">{ number }</text>
            </>
        }
    });
    let marker = |(trace, (x, y)): (&Trace, At)| {
        let node_initial = answers
            .listed
            .iter()
            .find(|answer| answer.node == trace.node)
            .map(|answer| initial(&answer.name));
        html! {
            <g class={classes!("answer-marker", answers.colours.class(trace.node))}>
                <circle cx={px(x)} cy={px(y)} r={px(MARKER_RADIUS)} />
                <text x={px(x)} y={px(y + 4.0)} text-anchor="middle">{ for node_initial }</text>
            </g>
        }
    };
    let trace_line = |trace: &Trace| {
        html! {
            <g class={classes!("answer-trace", answers.colours.class(trace.node))}>
                <path d={trace.path.clone()} />
                <circle cx={px(trace.last.0)} cy={px(trace.last.1)} r="4" />
            </g>
        }
    };
    html! {
        <svg
            viewBox={view_box((width, height))}
            role="img"
            aria-label={format!("The answers over time. {}", view.caption)}
        >
            { for grid }
            <path class="answer-band" d={plot.band.clone()} />
            { for plot.traces.iter().map(trace_line) }
            <path class="answer-truth" d={plot.truth.path.clone()} />
            if plot.traces.len() <= TRACES_WITH_INITIAL_MAX {
                { for plot.traces.iter().zip(plot.markers()).map(marker) }
            }
            // Above the plot, where no line runs, and at its end, where the number holds.
            <path
                class="answer-truth"
                d={segment((right - 20.0, 10.0), (right, 10.0))}
            />
            <text class="answer-label" x={px(right - 26.0)} y="14" text-anchor="end">{ &answers.truth }</text>
            <text x={px(left)} y={px(height - 4.0)} text-anchor="middle">{ clock_label(plot.from) }</text>
            if plot.until > plot.from {
                <text x={px(right)} y={px(height - 4.0)} text-anchor="end">{ clock_label(plot.until) }</text>
            }
        </svg>
    }
}
