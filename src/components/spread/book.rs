//! The curve of the followed book.

use std::rc::Rc;

use yew::prelude::*;

use super::crosshair_slider;
use crate::analysis::curves::Curves;
use crate::base::time::{SimTime, seconds, tenths};
use crate::components::widgets::handlers::state_setter;
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::components::widgets::size::use_chart_size;
use crate::draw::geometry::px;
use crate::page::action::Action;
use crate::page::spread::book_chart;
use crate::page::spread::book_curve::BookCurve;
use crate::page::time::action::TimeAction;

/// The height of the line of actions below a low chart, in pixels.
const ACTIONS_PX: f64 = 18.0;

#[derive(PartialEq, Properties)]
pub(super) struct BookChartProps {
    pub dispatch: Callback<Action>,
    pub curve: Rc<BookCurve>,
    /// The theory and the other seeds, if there are any.
    pub comparisons: Option<Rc<Curves>>,
    /// The current instant, if it is before the end of the curve.
    pub now: Option<SimTime>,
}

#[component]
pub(super) fn BookChart(props: &BookChartProps) -> Html {
    let curve = &props.curve;
    let container = use_node_ref();
    let ((width, whole_height), scale) = use_chart_size(&container);
    let lists_actions = !book_chart::has_room_for_actions(curve, whole_height);
    let height = (whole_height - if lists_actions { ACTIONS_PX } else { 0.0 }).max(1.0);
    let size = (width, height);
    let actions = Vec::from_iter(
        curve
            .actions
            .iter()
            .map(|(at, words)| format!("{}: {words}", tenths(*at))),
    );
    let crosshair = use_state_eq(|| None::<SimTime>);
    let on_crosshair = state_setter(&crosshair);
    let drawn = use_memo(
        (Rc::clone(curve), props.comparisons.clone(), size),
        |(curve, comparisons, size)| {
            let (plot, shapes) = book_chart::drawn(curve, comparisons.as_deref(), *size);
            (
                plot,
                shape_elements(&shapes),
                AttrValue::from(curve.in_words()),
            )
        },
    );
    let (plot, drawing, description) = (*drawn).clone();

    let mut cursors = props
        .now
        .map(|now| book_chart::future(&plot, now))
        .unwrap_or_default();
    cursors.extend(crosshair.and_then(|time| plot.cursor("cursor cross", time)));
    let time_at = move |event: &MouseEvent| plot.instant(f64::from(event.offset_x()) / scale);
    let time = crosshair
        .or(props.now)
        .unwrap_or(curve.known_until)
        .clamp(curve.from, curve.until);
    let comparisons = props
        .comparisons
        .as_ref()
        .map(|curves| curves.comparisons_at(time));
    let reading = format!(
        "{}: {}{}.",
        seconds(time),
        curve.reading(time),
        comparisons.unwrap_or_default()
    );

    html! {
        <div class={classes!("book-chart", crosshair.map(|_| "pointed"))} ref={container}>
            if width > 0.0 {
                <svg
                    class="chart-drawing scaled"
                    width={px(width * scale)}
                    height={px(height * scale)}
                    viewBox={view_box(size)}
                    role="img"
                    aria-label={description}
                    onpointermove={on_crosshair.reform(move |event: PointerEvent| Some(time_at(&event)))}
                    onpointerleave={on_crosshair.reform(|_| None)}
                    onclick={props.dispatch.reform(move |event| Action::Time(TimeAction::Seek(time_at(&event))))}
                >
                    { drawing }
                    { shape_elements(&cursors) }
                </svg>
            }
            if lists_actions {
                <p class="view-note chart-actions" tabindex="0">{ actions.join(" · ") }</p>
            }
            { crosshair_slider(&props.dispatch, (curve.from, curve.until), time, reading, &on_crosshair) }
        </div>
    }
}
