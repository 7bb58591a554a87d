//! The picture's controls: layout, tools and zoom.

use yew::prelude::*;

use crate::components::widgets::controls::{choice, index_of};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::display::geometry::{Viewport, ZOOM_MAX};
use crate::display::layout::Layout;
use crate::page::action::Action;
use crate::page::drawing::Tool;

/// Returns the icon of a tool.
fn sign(tool: Tool) -> &'static str {
    match tool {
        Tool::Select => lucide::MOUSE_POINTER,
        Tool::Cut => lucide::SCISSORS,
        Tool::Link => lucide::LINK,
        Tool::Sides => lucide::COLUMNS,
    }
}

/// The callbacks of the controls.
pub(super) struct ToolCallbacks {
    /// Chooses a tool.
    pub on_tool: Callback<Tool>,
    /// Zooms by this factor around the centre; 0 shows the whole picture.
    pub on_zoom: Callback<f64>,
}

/// The zoom factor of a button or a key.
pub(super) const ZOOM_STEP: f64 = 1.5;

/// The tools above the picture.
pub(super) fn tools(
    dispatch: &Callback<Action>,
    callbacks: &ToolCallbacks,
    (layout, shown): (Option<Layout>, Option<Layout>),
    tool: Tool,
    lens: Viewport,
) -> Html {
    let automatic = shown.map_or("Auto", Layout::label);
    let automatic = match layout {
        None => format!("Auto: {}", automatic.to_lowercase()).into(),
        Some(_) => "Auto".into(),
    };
    let labels = Layout::ALL.map(|layout| layout.label().into());
    let options = std::iter::once(automatic).chain(labels).collect();
    let chosen = layout.map_or(0, |layout| index_of(Layout::ALL, layout) + 1);
    let on_choice =
        dispatch.reform(|at: usize| Action::Layout(at.checked_sub(1).map(|at| Layout::ALL[at])));
    let buttons = Tool::ALL.map(|other| {
        let onclick = callbacks.on_tool.reform(move |_: MouseEvent| other);
        html! {
            <button
                key={other.label()}
                type="button"
                class="tool"
                title={other.help()}
                aria-pressed={(other == tool).to_string()}
                {onclick}
            >
                { icon(sign(other)) }
                { other.label() }
            </button>
        }
    });
    let zoom = |label: &'static str,
                title: &'static str,
                path: &'static str,
                by: f64,
                can: bool| {
        let onclick = callbacks.on_zoom.reform(move |_: MouseEvent| by);
        html! {
            <button type="button" class="sign" data-stays="" {title} aria-label={label} disabled={!can} {onclick}>
                { icon(path) }
            </button>
        }
    };
    let is_whole = lens == Viewport::default();
    // The button shows that a drawing tool is on: clicks on nodes then have another effect.
    let is_drawing = tool != Tool::Select;
    let face = if is_drawing {
        html! { <>{ icon(sign(tool)) }{ tool.label() }</> }
    } else {
        html! { { "Picture" } }
    };
    html! {
        <Popover
            class={classes!("picture-tools", is_drawing.then_some("drawing"))}
            title="Draw cuts, links and sides; change layout and zoom"
            {face}
        >
            <div class="tool-list" role="group" aria-label="Tool">{ for buttons }</div>
            { choice("layout", "field layout-choice", "Layout", options, chosen, on_choice) }
            <div class="tool-row" role="group" aria-label="Zoom">
                { zoom("Zoom out", "Zoom out (−, or Ctrl and the wheel)", lucide::MINUS, 1.0 / ZOOM_STEP, !is_whole) }
                { zoom("Whole picture", "Show the whole picture (0)", lucide::MAXIMIZE, 0.0, !is_whole) }
                { zoom("Zoom in", "Zoom in (+, or Ctrl and the wheel). Drag to move, or use Shift and arrow \
                    keys", lucide::PLUS, ZOOM_STEP, lens.zoom < ZOOM_MAX) }
            </div>
        </Popover>
    }
}
