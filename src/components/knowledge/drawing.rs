//! The knowledge matrix of a large room, as coloured squares.

use std::rc::Rc;

use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};
use yew::prelude::*;

use super::{CellIndex, KnowledgeProps, TopicTexts, cell_nodes, on_matrix_key};
use crate::analysis::highlight::Pointed;
use crate::analysis::snapshot::Status;
use crate::base::axis::round_step;
use crate::base::sort;
use crate::components::widgets::controls::{number_row, paragraph};
use crate::components::widgets::handlers::{send_if_some, state_setter};
use crate::components::widgets::icons::status_word;
use crate::components::widgets::keys::key_of;
use crate::components::widgets::size::use_size;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::knowledge::matrix::{Cell, Matrix, Topic};

/// The most nodes in the ranking beside the drawing.
const RANKING_ROWS_MAX: usize = 12;
/// The number of rows and columns in the lens.
const LENS_SIDE_CELLS: usize = 9;
/// The smallest frame around a cell, in CSS pixels: smaller ones are invisible.
const FRAME_MIN_PX: f64 = 7.0;
/// The space for the axes at the left and upper edge of the drawing, and for the overhang of their last numbers, in CSS pixels.
const GUTTER_LEFT_PX: f64 = 74.0;
const GUTTER_TOP_PX: f64 = 48.0;
/// The smallest distance between two of these numbers, in CSS pixels.
const TICK_SPACING_MIN_PX: f64 = 44.0;

/// The matrix as coloured squares, for rooms in which numbers would be too small. A lens shows the cells around the pointer or the
/// keyboard's cell, a sentence describes the one in the middle, and the nodes with the highest numbers are listed.
#[component]
pub(super) fn MatrixDrawing(props: &KnowledgeProps) -> Html {
    let matrix = &props.view.matrix;
    let container = use_node_ref();
    let canvas = use_node_ref();
    let (width, height) = use_size(&container);
    let cursor = use_state_eq(CellIndex::default);
    use_painted_cells(&canvas, matrix, props.is_dark);

    let owner = props
        .room
        .owner
        .filter(|_| matrix.topic == Topic::Favourites);
    let followed_column = matrix
        .columns
        .iter()
        .position(|column| Some(column.id) == owner);

    let node_count = matrix.rows.len();
    let cell_px = cell_size(node_count, (width - GUTTER_LEFT_PX, height - GUTTER_TOP_PX));
    let drawing_side_px = cell_px * node_count as f64;
    let style = format!("width: {drawing_side_px:.2}px; height: {drawing_side_px:.2}px");

    let on_move = state_setter(&cursor);
    let onkeydown = on_matrix_key(&props.dispatch, matrix, *cursor, on_move.clone());
    let onpointermove = follow_pointer(props, cell_px, on_move);
    let onclick = ask_on_click(props, *cursor);

    let last_index = node_count.saturating_sub(1);
    let current_cell = CellIndex {
        row: cursor.row.min(last_index),
        column: cursor.column.min(last_index),
    };
    let cell_description = matrix
        .said(current_cell.row, current_cell.column)
        .unwrap_or_default();
    let topic_description = TopicTexts::of(matrix.topic).description;
    let origin_count = matrix.columns.len();
    let label =
        format!("{topic_description}, as squares: {node_count} nodes by {origin_count} origins.");

    html! {
        <div class="matrix-large">
            <div class="matrix-canvas" ref={container}>
                <div class="matrix-map" style={style.clone()} data-point="own">
                    <canvas
                        ref={canvas}
                        class={classes!((cell_px < 1.0).then_some("shrunk"))}
                        {style}
                        role="img"
                        aria-label={label}
                        {onclick}
                        onpointerdown={onpointermove.clone()}
                        {onpointermove}
                    />
                    { keyboard_grid(props, current_cell, &cell_description, cell_px, onkeydown) }
                    { for followed_column.map(|index| column_mark(index, cell_px)) }
                    { ticks(node_count, cell_px) }
                    <p class="matrix-axis above">{ TopicTexts::of(matrix.topic).column_axis }</p>
                    <p class="matrix-axis beside">{ TopicTexts::of(matrix.topic).row_axis }</p>
                </div>
            </div>
            <div class="matrix-side">
                <p class="cell-words" aria-hidden="true">{ cell_description }</p>
                { lens(matrix, current_cell) }
            </div>
            { ranking(matrix) }
        </div>
    }
}

/// The frame around the column of the followed book.
fn column_mark(index: usize, cell_px: f64) -> Html {
    let style = format!(
        "left: {:.2}px; width: {cell_px:.2}px",
        index as f64 * cell_px
    );
    html! { <div class="followed-column" {style} /> }
}

/// Paints the cells onto the canvas whenever the matrix or the theme changes.
#[hook]
fn use_painted_cells(canvas: &NodeRef, matrix: &Rc<Matrix>, is_dark: bool) {
    let canvas = canvas.clone();
    use_effect_with((Rc::clone(matrix), is_dark), move |(matrix, _)| {
        if let Some(canvas) = canvas.cast::<HtmlCanvasElement>() {
            // Without a canvas the page still has the lens and the list.
            let _ = paint_cells(&canvas, matrix);
        }
    });
}

/// Returns a handler that moves the cursor to the cell under the pointer, and reports that cell to the page.
fn follow_pointer(
    props: &KnowledgeProps,
    cell_px: f64,
    on_move: Callback<CellIndex>,
) -> Callback<PointerEvent> {
    let dispatch = props.dispatch.clone();
    let matrix = Rc::clone(&props.view.matrix);
    Callback::from(move |event: PointerEvent| {
        let target = cell_at_pointer(&matrix, cell_px, &event);
        let pointed = cell_nodes(&matrix, target).map(|(node, origin)| Pointed::Cell(node, origin));
        dispatch.emit(Action::Select(SelectAction::Point(pointed)));
        on_move.emit(target);
    })
}

/// Returns the cell under the pointer, or the nearest cell if the pointer is beyond the edge.
fn cell_at_pointer(matrix: &Matrix, cell_px: f64, event: &MouseEvent) -> CellIndex {
    let last_index = matrix.rows.len().saturating_sub(1);
    let index_at = |offset: i32| ((f64::from(offset).max(0.0) / cell_px) as usize).min(last_index);
    CellIndex {
        row: index_at(event.offset_y()),
        column: index_at(event.offset_x()),
    }
}

/// Returns a click handler that asks "Why?" about the cell at the cursor, which the text describes.
///
/// It ignores the position of the click, because a pixel may hold several cells, and a click rounds differently.
fn ask_on_click(props: &KnowledgeProps, cursor: CellIndex) -> Callback<MouseEvent> {
    let why_action = cell_nodes(&props.view.matrix, cursor)
        .map(|(node, origin)| Action::Select(SelectAction::Ask(node, origin)));
    send_if_some(&props.dispatch, move |_: MouseEvent| why_action.clone())
}

/// The layer above the canvas that takes the keys. It has the cell at the cursor for screen readers, and the frames around cells.
fn keyboard_grid(
    props: &KnowledgeProps,
    cursor: CellIndex,
    cell_description: &str,
    cell_px: f64,
    onkeydown: Callback<KeyboardEvent>,
) -> Html {
    let matrix = &props.view.matrix;
    let CellIndex { row, column } = cursor;
    let topic_description = TopicTexts::of(matrix.topic).description;
    // A new element for each cell, so that screen readers announce it.
    let cursor_id = format!("matrix-{row}-{column}");

    let selected_row = matrix
        .rows
        .iter()
        .position(|row| Some(row.id) == props.selected);
    let asked_cells = props.asked.iter().map(|cell| ("asked", *cell));
    let lit_cells = props.lit.cells.iter().map(|cell| ("lit", *cell));
    let frames = asked_cells
        .chain(lit_cells)
        .filter_map(|(class, (node, origin))| {
            let cell = cell_index_of(matrix, node, origin)?;
            Some(cell_frame(class, cell, cell_px))
        });

    html! {
        <div
            class="matrix-grid"
            role="grid"
            tabindex="0"
            aria-activedescendant={cursor_id.clone()}
            {onkeydown}
            aria-rowcount={matrix.rows.len().to_string()}
            aria-colcount={matrix.columns.len().to_string()}
            aria-label={format!("{topic_description}; arrow keys move, Enter asks why")}
        >
            <div role="row" aria-rowindex={(row + 1).to_string()}>
                <span
                    key={key_of(row << 16 | column)}
                    id={cursor_id}
                    class="unseen"
                    role="gridcell"
                    aria-colindex={(column + 1).to_string()}
                >
                    { cell_description }
                </span>
            </div>
            { for selected_row.map(|row| selected_row_band(row, cell_px)) }
            { for frames }
            { cell_frame("cursor", cursor, cell_px) }
        </div>
    }
}

/// Returns the cell in the row of `node` and the column of `origin`.
fn cell_index_of(matrix: &Matrix, node: NodeId, origin: NodeId) -> Option<CellIndex> {
    let row = matrix.rows.iter().position(|row| row.id == node)?;
    let column = matrix
        .columns
        .iter()
        .position(|column| column.id == origin)?;
    Some(CellIndex { row, column })
}

/// A band across the row of the selected node.
fn selected_row_band(row: usize, cell_px: f64) -> Html {
    let style = format!("top: {:.2}px; height: {cell_px:.2}px", row as f64 * cell_px);
    html! { <span class="matrix-band selected" {style} /> }
}

/// The list of the nodes with the highest numbers, such as those that are most behind.
fn ranking(matrix: &Matrix) -> Html {
    let texts = TopicTexts::of(matrix.topic);
    let mut ranked: Vec<_> = matrix.rows.iter().filter(|row| row.lag > 0).collect();
    sort::sort_by_key(&mut ranked, |row| std::cmp::Reverse(row.lag));
    let unlisted_count = ranked.len().saturating_sub(RANKING_ROWS_MAX);
    let rows = ranked.iter().take(RANKING_ROWS_MAX);
    let rows = rows.map(|row| {
        let name = if row.status == Status::Up {
            row.name.to_string()
        } else {
            format!("{} ({})", row.name, status_word(row.status))
        };
        number_row(name, [row.lag.to_string()])
    });
    html! {
        <div class="matrix-side behind-list" tabindex="0" role="region" aria-label={texts.ranking_title}>
            if ranked.is_empty() {
                { paragraph("note", texts.empty_ranking_note) }
            } else {
                <table class="numbers">
                    <caption><h2>{ texts.ranking_title }</h2></caption>
                    <thead><tr><th scope="col">{ "Node" }</th><th scope="col">{ texts.score_label }</th></tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
                if unlisted_count > 0 { { paragraph("more", format!("and {unlisted_count} more")) } }
            }
        </div>
    }
}

/// Returns the number of rows between two numbers on the edge of the drawing; `None` if not even one interval fits.
fn tick_interval(node_count: usize, cell_px: f64) -> Option<usize> {
    let interval = round_step((TICK_SPACING_MIN_PX / cell_px).ceil().max(10.0) as u64);
    (interval <= node_count as u64).then_some(interval as usize)
}

/// The row and column numbers on the left and upper edge.
fn ticks(node_count: usize, cell_px: f64) -> Html {
    let interval = tick_interval(node_count, cell_px).unwrap_or(node_count.max(1));
    let tick_labels = (interval..=node_count).step_by(interval).map(|number| {
        let offset = format!("{:.1}px", (number as f64 - 0.5) * cell_px);
        html! {
            <>
                <span class="matrix-tick above" style={format!("left: {offset}")}>{ number }</span>
                <span class="matrix-tick beside" style={format!("top: {offset}")}>{ number }</span>
            </>
        }
    });
    html! { <div aria-hidden="true">{ for tick_labels }</div> }
}

/// A frame around a cell of the drawing.
fn cell_frame(class: &'static str, CellIndex { row, column }: CellIndex, cell_px: f64) -> Html {
    let frame_px = cell_px.max(FRAME_MIN_PX);
    let offset_of = |index: usize| (index as f64 + 0.5) * cell_px - frame_px / 2.0;
    let style = format!(
        "left: {:.2}px; top: {:.2}px; width: {frame_px:.2}px; height: {frame_px:.2}px",
        offset_of(column),
        offset_of(row)
    );
    html! { <span class={classes!("matrix-mark", class)} {style} /> }
}

/// The cells around the cursor, as a small table of numbers.
fn lens(matrix: &Matrix, CellIndex { row, column }: CellIndex) -> Html {
    let range_around = |index: usize, count: usize| {
        let first = index
            .saturating_sub(LENS_SIDE_CELLS / 2)
            .min(count.saturating_sub(LENS_SIDE_CELLS));
        first..(first + LENS_SIDE_CELLS).min(count)
    };
    let columns = range_around(column, matrix.columns.len());
    let column_headers = columns.clone().map(|index| {
        let name = &matrix.columns[index].name;
        html! { <th class={classes!((index == column).then_some("here"))}><span class="who">{ &**name }</span></th> }
    });
    let rows = range_around(row, matrix.rows.len()).map(|row_index| {
        let cells = columns.clone().map(|index| {
            let cell = matrix.cell(row_index, index).unwrap_or(Cell::Nothing);
            let is_cursor = (row_index, index) == (row, column);
            html! { <td class={classes!(cell.name(), is_cursor.then_some("asked"))}>{ cell.text() }</td> }
        });
        let cursor_class = (row_index == row).then_some("here");
        html! { <tr><th class={classes!(cursor_class)}>{ &*matrix.rows[row_index].name }</th>{ for cells }</tr> }
    });
    html! {
        <table class="matrix with-signs lens" aria-hidden="true">
            <thead><tr><td />{ for column_headers }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// Returns the width of a cell in CSS pixels: a whole number, unless that wastes much space.
fn cell_size(node_count: usize, (width, height): (f64, f64)) -> f64 {
    let exact_px = width.min(height) / node_count.max(1) as f64;
    if exact_px >= 4.0 {
        exact_px.floor()
    } else {
        exact_px.max(0.1)
    }
}

/// Paints one pixel per cell; the style sheet scales them up. Returns `None` if the browser provides no canvas.
fn paint_cells(canvas: &HtmlCanvasElement, matrix: &Matrix) -> Option<()> {
    let node_count = u32::try_from(matrix.rows.len()).ok()?;
    canvas.set_width(node_count);
    canvas.set_height(node_count);
    let style = web_sys::window()?.get_computed_style(canvas).ok()??;
    let context = canvas.get_context("2d").ok()??;
    let context = context.dyn_into::<CanvasRenderingContext2d>().ok()?;
    let read_colour = |property: &str| {
        context.set_fill_style_str(&style.get_property_value(property).unwrap_or_default());
        // Canvases return any colour as `#rrggbb`.
        let hex = context.fill_style().as_string().unwrap_or_default();
        let channel_at = |offset: usize| {
            let digits = hex.get(offset..offset + 2);
            digits.and_then(|digits| u8::from_str_radix(digits, 16).ok())
        };
        [1, 3, 5].map(|offset| channel_at(offset).unwrap_or(0))
    };
    let classes = [
        "newest",
        "nothing",
        "own",
        "behind",
        "far-behind",
        "foreign",
        "right",
        "gone",
        "doubted",
        "mistaken",
    ];
    let colours = classes.map(|class| (class, read_colour(&format!("--cell-{class}"))));
    let mut pixels = Vec::with_capacity(matrix.rows.len() * matrix.rows.len() * 4);
    for row in &matrix.rows {
        for class in row.names() {
            let colour = colours.iter().find(|(cell_class, _)| *cell_class == class);
            let [red, green, blue] = colour.map_or([0; 3], |(_, colour)| *colour);
            pixels.extend([red, green, blue, 255]);
        }
    }
    let image = ImageData::new_with_u8_clamped_array(Clamped(&pixels), node_count).ok()?;
    context.put_image_data(&image, 0.0, 0.0).ok()
}
