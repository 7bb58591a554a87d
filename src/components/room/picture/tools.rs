//! The picture's controls: layout, tools and zoom.

use yew::prelude::*;

use crate::components::widgets::controls::{index_or_zero, labelled_select};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::display::geometry::{Viewport, ZOOM_MAX};
use crate::display::layout::Layout;
use crate::page::action::Action;
use crate::page::drawing::Tool;

/// The tools in the menu, with their icons.
const TOOLS: [(Tool, &str); 2] = [
    (Tool::Select, lucide::MOUSE_POINTER),
    (Tool::Sides, lucide::COLUMNS),
];

/// The callbacks of the controls.
pub(super) struct ToolCallbacks {
    /// Chooses a tool.
    pub on_tool: Callback<Tool>,
    /// Zooms around the centre.
    pub on_zoom: Callback<Zoom>,
    /// Sends the dragged people back to their seats; `None` if there are none.
    pub on_reseat: Option<Callback<MouseEvent>>,
}

/// What a zoom button or key does.
#[derive(Clone, Copy)]
pub(super) enum Zoom {
    In,
    Out,
    /// Shows the whole picture.
    Fit,
}

/// The menu below the picture. Without a `chosen_layout` the picture picks the `current_layout` itself; that is `None` while the nodes
/// sit in rings.
pub(super) fn tools_menu(
    dispatch: &Callback<Action>,
    callbacks: &ToolCallbacks,
    chosen_layout: Option<Layout>,
    current_layout: Option<Layout>,
    current_tool: Tool,
    viewport: Viewport,
    rules_button: Html,
) -> Html {
    let auto_label = match (chosen_layout, current_layout) {
        (None, Some(layout)) => format!("Auto: {}", layout.label().to_lowercase()).into(),
        _ => "Auto".into(),
    };
    let labels = Layout::ALL.map(|layout| layout.label().into());
    let layout_options = std::iter::once(auto_label).chain(labels).collect();
    let selected_index = chosen_layout.map_or(0, |layout| index_or_zero(Layout::ALL, layout) + 1);
    let on_layout = dispatch.reform(|index: usize| {
        Action::Layout(index.checked_sub(1).map(|index| Layout::ALL[index]))
    });
    let tool_buttons = TOOLS.map(|(tool, icon_path)| {
        let onclick = callbacks.on_tool.reform(move |_: MouseEvent| tool);
        html! {
            <button
                type="button"
                class="tool"
                title={tool.help()}
                aria-pressed={(tool == current_tool).to_string()}
                {onclick}
            >
                { icon(icon_path) }
                { tool.label() }
            </button>
        }
    });
    let zoom_button = |label: &'static str,
                       title: &'static str,
                       icon_path: &'static str,
                       zoom: Zoom,
                       is_enabled: bool| {
        // `data-stays` keeps the menu open, for several steps in a row.
        let onclick = callbacks.on_zoom.reform(move |_: MouseEvent| zoom);
        html! {
            <button
                type="button"
                class="sign"
                data-stays=""
                {title}
                aria-label={label}
                disabled={!is_enabled}
                {onclick}
            >
                { icon(icon_path) }
            </button>
        }
    };
    let is_unzoomed = viewport == Viewport::default();
    // The button shows that painting is on: clicks on nodes then have another effect.
    let is_drawing = current_tool != Tool::Select;
    let button_content = if is_drawing {
        html! { <>{ icon(lucide::COLUMNS) }{ current_tool.label() }</> }
    } else {
        icon(lucide::ELLIPSIS)
    };
    html! {
        <Popover
            class={classes!("picture-tools", "upward", "at-end", if is_drawing { "drawing" } else { "quiet wordless" })}
            label={(!is_drawing).then_some("Picture")}
            title="Paint sides; change layout and zoom"
            face={button_content}
        >
            <div class="tool-list" role="group" aria-label="Tool">{ for tool_buttons }</div>
            { labelled_select("layout", "field layout-choice", "Layout", layout_options, selected_index, on_layout) }
            <div class="tool-row" role="group" aria-label="Zoom">
                { zoom_button("Zoom out", "Zoom out (−, or Ctrl and the wheel)", lucide::MINUS, Zoom::Out, !is_unzoomed) }
                { zoom_button("Whole picture", "Show the whole picture (0)", lucide::MAXIMIZE, Zoom::Fit, !is_unzoomed) }
                { zoom_button("Zoom in", "Zoom in (+, or Ctrl and the wheel). Drag to move, or use Shift and arrow \
                        keys", lucide::PLUS, Zoom::In, viewport.zoom < ZOOM_MAX) }
            </div>
            if let Some(onclick) = &callbacks.on_reseat {
                <button type="button" {onclick}>{ "Put everyone back" }</button>
            }
            { rules_button }
        </Popover>
    }
}
