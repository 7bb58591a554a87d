//! The figures of an answer, and the chart of pauses.

use yew::prelude::*;

use crate::base::time::Span;
use crate::check::answer::{Curve, Headline};
use crate::components::widgets::shapes::shape_elements;
use crate::components::widgets::size::use_size;
use crate::display::chart::pauses::pauses;

/// The figures, each beside that of the defaults.
pub(super) fn figures(all: &[Headline]) -> Html {
    let cards = all.iter().map(|figure| {
        let default = figure.default.as_ref();
        html! {
            <div class={classes!("check-card", figure.fails.then_some("fails"))}>
                <dt>{ figure.label }</dt>
                <dd><strong>{ figure.value.as_deref().unwrap_or("…") }</strong>{ " " }{ &figure.detail }</dd>
                <dd class="default">{ default.map(|default| format!("default: {default}")).unwrap_or_default() }</dd>
            </div>
        }
    });
    html! { if !all.is_empty() { <dl class="check-figures">{ for cards }</dl> } }
}

#[derive(PartialEq, Properties)]
pub(super) struct PauseChartProps {
    pub(super) yours: Curve,
    pub(super) default: Curve,
    pub(super) pause: Span,
}

/// Returns a curve in words, for screen readers.
fn describe(whose: &str, curve: &Curve) -> Option<String> {
    let (never, _) = curve.iter().rfind(|(_, chance)| *chance <= 0.0)?;
    let (end, chance) = curve.last()?;
    let percent = chance * 100.0;
    Some(format!(
        "With {whose}: 0% up to {never:.1} s, {percent:.0}% from {end:.1} s. "
    ))
}

#[component]
pub(super) fn PauseChart(props: &PauseChartProps) -> Html {
    let room = use_node_ref();
    let size = use_size(&room);
    let words = [
        ("your settings", &props.yours),
        ("the defaults", &props.default),
    ];
    let words = words
        .into_iter()
        .filter_map(|(whose, it)| describe(whose, it));
    let label = format!("{}Your pause: {}.", words.collect::<String>(), props.pause);
    html! {
        <div class="check-plot" ref={room}>
            <svg class="chart-drawing" role="img" aria-label={label}>
                if size.0 > 0.0 { { shape_elements(&pauses([&props.yours, &props.default], props.pause, size)) } }
            </svg>
        </div>
    }
}
