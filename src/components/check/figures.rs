//! The figures of an answer, and the chart of pauses.

use yew::prelude::*;

use crate::base::english::capital;
use crate::base::time::Span;
use crate::check::answer::{Curve, Headline};
use crate::check::figure::Basis;
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::use_size;
use crate::page::chart::pauses::pauses;

/// A card for each key figure, which also has its value under the default settings, and its evidence.
pub(super) fn figure_cards(figures: &[Headline]) -> Html {
    let cards = figures.iter().map(|figure| {
        let default = figure.default.as_ref();
        html! {
            <div class={classes!("check-card", figure.fails.then_some("fails"))}>
                <dt>{ figure.label }</dt>
                <dd><strong>{ figure.value.as_deref().unwrap_or("…") }</strong>{ " " }{ &figure.detail }</dd>
                <dd class="default">{ default.map(|default| format!("default: {default}")).unwrap_or_default() }</dd>
                <dd class={classes!("basis", matches!(figure.basis, Basis::Borrowed(..)).then_some("borrowed"))}>
                    { capital(&figure.basis.label()) }
                </dd>
            </div>
        }
    });
    html! { if !figures.is_empty() { <dl class="check-figures">{ for cards }</dl> } }
}

#[derive(PartialEq, Properties)]
pub(super) struct PauseChartProps {
    /// The chance of being declared dead by the length of a pause, with the user's settings.
    pub(super) user_curve: Curve,
    /// The same with the default settings.
    pub(super) default_curve: Curve,
    /// The longest pause that a node has to survive.
    pub(super) pause_to_survive: Span,
}

/// Returns a curve in words, for screen readers; `None` if its chance is nowhere zero.
fn describe_curve(settings_name: &str, curve: &Curve) -> Option<String> {
    let (last_safe_s, _) = curve.iter().rfind(|(_, chance)| *chance <= 0.0)?;
    let (end_s, chance) = curve.last()?;
    let percent = chance * 100.0;
    Some(format!(
        "With {settings_name}: 0% up to {last_safe_s:.1} s, {percent:.0}% from {end_s:.1} s. "
    ))
}

/// The chance that a paused node is declared dead, by the length of the pause.
#[component]
pub(super) fn PauseChart(props: &PauseChartProps) -> Html {
    let container = use_node_ref();
    let size @ (width, _) = use_size(&container);
    let curves = [
        ("your settings", &props.user_curve),
        ("the defaults", &props.default_curve),
    ];
    let descriptions = curves
        .into_iter()
        .filter_map(|(name, curve)| describe_curve(name, curve));
    let label = format!(
        "{}Your pause: {}.",
        descriptions.collect::<String>(),
        props.pause_to_survive
    );
    html! {
        <div class="check-plot" ref={container}>
            <svg class="chart-drawing" role="img" aria-label={label}>
                if width > 0.0 {
                    { shape_elements(&pauses([&props.user_curve, &props.default_curve], props.pause_to_survive, size)) }
                }
            </svg>
        </div>
    }
}
