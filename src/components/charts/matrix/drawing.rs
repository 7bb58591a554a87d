//! The knowledge matrix of a large room, as coloured squares.

use std::rc::Rc;

use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};
use yew::prelude::*;

use super::{MatrixViewProps, Place, TopicWords, keys, who};
use crate::base::sort;
use crate::components::widgets::controls::{number_row, small};
use crate::components::widgets::handlers::{send_some, store};
use crate::components::widgets::size::use_size;
use crate::display::highlight::Pointed;
use crate::display::matrix::{Cell, Matrix};
use crate::message::NodeId;
use crate::page::action::Action;

/// The number of nodes in the list of those most behind.
const NAMED_MAX: usize = 12;
/// The number of rows and columns in the lens.
const LENS: usize = 9;
/// The smallest mark on the drawing, in CSS pixels: smaller ones are invisible.
const MARK_PX: f64 = 7.0;
/// The space for numbers at the left and upper edge of the drawing, in CSS pixels, as in the style sheet.
const GUTTER: (f64, f64) = (34.0, 26.0);
/// The smallest distance between two of these numbers.
const TICK_PX: f64 = 44.0;

/// The matrix as coloured squares, for rooms in which numbers would be too small. A lens shows the cells around the pointer or the
/// keyboard's cell, a sentence describes the one in the middle, and the nodes with the highest numbers are listed.
#[component]
pub(super) fn Drawing(props: &MatrixViewProps) -> Html {
    let (dispatch, matrix, lit) = (&props.dispatch, &props.matrix, &props.lit);
    let (room, canvas) = (use_node_ref(), use_node_ref());
    let size = use_size(&room);
    let cursor = use_state_eq(|| (0_usize, 0_usize));
    let side = side(matrix.rows.len(), (size.0 - GUTTER.0, size.1 - GUTTER.1));
    let painted = canvas.clone();
    use_effect_with((Rc::clone(matrix), props.is_dark), move |(matrix, _)| {
        if let Some(canvas) = painted.cast::<HtmlCanvasElement>() {
            // Without a canvas the page still has the lens and the list.
            let _ = draw(&canvas, matrix);
        }
    });
    let go = store(&cursor);
    let onkeydown = keys(dispatch, matrix, *cursor, go.clone());
    let at_pointer = {
        let last = matrix.rows.len().saturating_sub(1);
        move |event: &MouseEvent| {
            let at = |offset: i32| ((f64::from(offset).max(0.0) / side) as usize).min(last);
            (at(event.offset_y()), at(event.offset_x()))
        }
    };
    let onclick = {
        // Asks about the cell that the text describes: a pixel may hold several cells, and a click rounds differently.
        let ask = who(matrix, *cursor).map(|(node, origin)| Action::Ask(node, origin));
        send_some(dispatch, move |_: MouseEvent| ask.clone())
    };
    let onpointermove = {
        let (dispatch, matrix) = (dispatch.clone(), Rc::clone(matrix));
        Callback::from(move |event: PointerEvent| {
            let to = at_pointer(&event);
            let pointed = who(&matrix, to).map(|(node, origin)| Pointed::Cell(node, origin));
            dispatch.emit(Action::Point(pointed));
            go.emit(to);
        })
    };
    let nodes = matrix.rows.len();
    let last = nodes.saturating_sub(1);
    let (row, column) = (cursor.0.min(last), cursor.1.min(last));
    let words = matrix.said(row, column).unwrap_or_default();
    let place = |node: NodeId, origin: NodeId| {
        let row = matrix.rows.iter().position(|row| row.id == node)?;
        let column = matrix.columns.iter().position(|it| it.id == origin)?;
        Some((row, column))
    };
    let marked = props.asked.iter().map(|cell| ("asked", *cell));
    let marked = marked.chain(lit.cells.iter().map(|cell| ("lit", *cell)));
    let marks = marked
        .filter_map(|(class, (node, origin))| Some(square(class, place(node, origin)?, side)));
    let of_selected = matrix
        .rows
        .iter()
        .position(|row| Some(row.id) == props.selected);
    let band = |class: &'static str, row: usize| {
        let style = format!("top: {:.2}px; height: {side:.2}px", row as f64 * side);
        html! { <span class={classes!("matrix-band", class)} {style} /> }
    };
    let mut behind: Vec<_> = matrix.rows.iter().filter(|row| row.lag > 0).collect();
    sort::sort_by_key(&mut behind, |row| std::cmp::Reverse(row.lag));
    let rest = behind.len().saturating_sub(NAMED_MAX);
    let named = behind.iter().take(NAMED_MAX);
    let named = named.map(|of| number_row(of.name.to_string(), [of.lag.to_string()]));
    let TopicWords {
        about,
        lag,
        most,
        none,
        ..
    } = TopicWords::of(matrix.topic);
    let origins = matrix.columns.len();
    let label = format!("{about}, as squares: {nodes} nodes by {origins} origins.");
    let edge = side * nodes as f64;
    let style = format!("width: {edge:.2}px; height: {edge:.2}px");
    // A new element for each cell, so that screen readers announce it.
    let id = format!("matrix-{row}-{column}");
    html! {
        <div class="matrix-large">
            <div class="matrix-canvas" ref={room}>
                <div class="matrix-map" style={style.clone()} data-point="own">
                    <canvas
                        ref={canvas}
                        class={classes!((side < 1.0).then_some("shrunk"))}
                        {style}
                        role="img"
                        aria-label={label}
                        {onclick}
                        onpointerdown={onpointermove.clone()}
                        {onpointermove}
                    />
                    <div
                        class="matrix-grid"
                        role="grid"
                        tabindex="0"
                        aria-activedescendant={id.clone()}
                        {onkeydown}
                        aria-rowcount={nodes.to_string()}
                        aria-colcount={matrix.columns.len().to_string()}
                        aria-label={format!("{about}; arrow keys move, Enter asks why")}
                    >
                        <div role="row" aria-rowindex={(row + 1).to_string()}>
                            <span
                                key={id.clone()}
                                {id}
                                class="unseen"
                                role="gridcell"
                                aria-colindex={(column + 1).to_string()}
                            >
                                { words.clone() }
                            </span>
                        </div>
                        { for of_selected.map(|row| band("selected", row)) }
                        { for marks }
                        { square("cursor", (row, column), side) }
                    </div>
                    { ticks(nodes, side) }
                </div>
            </div>
            <div class="matrix-side">
                <p class="cell-words" aria-hidden="true">{ words }</p>
                { lens(matrix, (row, column)) }
            </div>
            <div class="matrix-side behind-list" tabindex="0" role="region" aria-label={most}>
                if behind.is_empty() {
                    { small("note", none) }
                } else {
                    <table class="numbers">
                        <caption><h2>{ most }</h2></caption>
                        <thead><tr><th scope="col">{ "Node" }</th><th scope="col">{ lag }</th></tr></thead>
                        <tbody>{ for named }</tbody>
                    </table>
                    if rest > 0 { { small("more", format!("and {rest} more")) } }
                }
            </div>
        </div>
    }
}

/// Returns the number of rows between two numbers on the edge of the drawing.
fn label_interval(nodes: usize, side: f64) -> Option<usize> {
    let steps = [10, 20, 50, 100, 200, 500, 1_000];
    let mut fitting = steps
        .into_iter()
        .filter(|step| *step as f64 * side >= TICK_PX);
    fitting.next().filter(|step| *step <= nodes)
}

/// The row and column numbers on the left and upper edge.
fn ticks(nodes: usize, side: f64) -> Html {
    let step = label_interval(nodes, side).unwrap_or(nodes.max(1));
    let numbers = (step..=nodes).step_by(step).map(|number| {
        let at = format!("{:.1}px", (number as f64 - 0.5) * side);
        html! {
            <>
                <span class="matrix-tick above" style={format!("left: {at}")}>{ number }</span>
                <span class="matrix-tick beside" style={format!("top: {at}")}>{ number }</span>
            </>
        }
    });
    html! { <div aria-hidden="true">{ for numbers }</div> }
}

/// A frame around a cell of the drawing.
fn square(class: &'static str, (row, column): Place, side: f64) -> Html {
    let edge = side.max(MARK_PX);
    let at = |place: usize| (place as f64 + 0.5) * side - edge / 2.0;
    let style = format!(
        "left: {:.2}px; top: {:.2}px; width: {edge:.2}px; height: {edge:.2}px",
        at(column),
        at(row)
    );
    html! { <span class={classes!("matrix-mark", class)} {style} /> }
}

/// The cells around one, as numbers; the text beside it describes them.
fn lens(matrix: &Matrix, (row, column): Place) -> Html {
    let around = |at: usize, count: usize| {
        let first = at.saturating_sub(LENS / 2).min(count.saturating_sub(LENS));
        first..(first + LENS).min(count)
    };
    let columns = around(column, matrix.columns.len());
    let heads = columns.clone().map(|at| {
        let name = &matrix.columns[at].name;
        html! { <th class={classes!((at == column).then_some("here"))}><span>{ &**name }</span></th> }
    });
    let rows = around(row, matrix.rows.len()).map(|at_row| {
        let cells = columns.clone().map(|at| {
            let cell = matrix.cell(at_row, at).unwrap_or(Cell::Nothing);
            let is_here = (at_row, at) == (row, column);
            html! { <td class={classes!(cell.name(), is_here.then_some("asked"))}>{ cell.text() }</td> }
        });
        let is_here = (at_row == row).then_some("here");
        html! { <tr><th class={classes!(is_here)}>{ &*matrix.rows[at_row].name }</th>{ for cells }</tr> }
    });
    html! {
        <table class="matrix dense lens" aria-hidden="true">
            <thead><tr><td />{ for heads }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// Returns the size of a square: whole pixels, unless that wastes much space.
fn side(nodes: usize, (width, height): (f64, f64)) -> f64 {
    let side = width.min(height) / nodes.max(1) as f64;
    if side >= 4.0 {
        side.floor()
    } else {
        side.max(0.1)
    }
}

/// Paints one pixel per cell; the style sheet scales them up.
fn draw(canvas: &HtmlCanvasElement, matrix: &Matrix) -> Option<()> {
    let nodes = u32::try_from(matrix.rows.len()).ok()?;
    canvas.set_width(nodes);
    canvas.set_height(nodes);
    let style = web_sys::window()?.get_computed_style(canvas).ok()??;
    let context = canvas.get_context("2d").ok()??;
    let context = context.dyn_into::<CanvasRenderingContext2d>().ok()?;
    let colour = |token: &str| {
        context.set_fill_style_str(&style.get_property_value(token).unwrap_or_default());
        // Canvases return any colour as `#rrggbb`.
        let text = context.fill_style().as_string().unwrap_or_default();
        let part = |at: usize| {
            let digits = text.get(at..at + 2);
            digits.and_then(|digits| u8::from_str_radix(digits, 16).ok())
        };
        [part(1), part(3), part(5)].map(|part| part.unwrap_or(0))
    };
    let colours = [
        ("nothing", colour("--sunken")),
        ("newest", colour("--up")),
        ("own", colour("--accent")),
        ("behind", colour("--lost")),
        ("far-behind", colour("--dead")),
        ("foreign", colour("--message")),
        ("right", colour("--up")),
        ("gone", colour("--muted")),
        ("doubted", colour("--lost")),
        ("mistaken", colour("--dead")),
    ];
    let mut pixels = Vec::with_capacity(matrix.rows.len() * matrix.rows.len() * 4);
    for row in &matrix.rows {
        for name in row.names() {
            let colour = colours.iter().find(|(of, _)| *of == name);
            let [red, green, blue] = colour.map_or([0; 3], |(_, colour)| *colour);
            pixels.extend([red, green, blue, 255]);
        }
    }
    let image = ImageData::new_with_u8_clamped_array(Clamped(&pixels), nodes).ok()?;
    context.put_image_data(&image, 0.0, 0.0).ok()
}
