//! The Knowledge view: the knowledge matrix as a table, or as a drawing in large rooms.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::question::{answer_table, use_question};
use crate::components::widgets::controls::{foldable, press, save_picture, toggle, unfold};
use crate::components::widgets::handlers::{consume, has_modifier, store};
use crate::components::widgets::icons::{status_mark, word};
use crate::components::widgets::toolbar::Toolbar;
use crate::display::highlight::{Highlights, Pointed};
use crate::display::matrix::{Cell, Column, Matrix, MatrixRow, RowOrder, Topic};
use crate::display::people::Colours;
use crate::message::{Liveness, NodeId};
use crate::page::action::{Action, Figure};
use crate::protocol::Question;
use drawing::Drawing;

mod drawing;

/// The most nodes for a table, in which each cell is an element that can be read and clicked.
const TABLE_MAX: usize = 60;
/// The same on a projector, where the table must be legible from afar and fit without scrolling.
const TABLE_FROM_AFAR_MAX: usize = 12;
/// The most nodes for which cells are wide enough for titles.
const ROOMY_MAX: usize = 8;

/// Properties of [`MatrixView`].
#[derive(Clone, PartialEq, Properties)]
pub struct MatrixViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The matrix.
    pub matrix: Rc<Matrix>,
    /// The order of the rows.
    pub order: RowOrder,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The cell that "Why?" was asked about.
    pub asked: Option<(NodeId, NodeId)>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The dark theme is on; a drawing reads its colours again when this changes.
    pub is_dark: bool,
    /// Projector mode is on.
    pub is_presenting: bool,
}

/// The words for a topic, which the table and the drawing share.
struct TopicWords {
    /// The contents of the cells.
    about: &'static str,
    /// The name of a row's number, and its meaning.
    lag: &'static str,
    lag_title: &'static str,
    /// The rows with the highest numbers, and the sentence for when all are zero.
    most: &'static str,
    none: &'static str,
}

impl TopicWords {
    fn of(topic: Topic) -> Self {
        match topic {
            Topic::Favourites => Self {
                about: "The version of each favourite that each node knows",
                lag: "behind",
                lag_title: "The number of nodes whose newest favourite it does not know",
                most: "Most behind",
                none: "Everyone knows everything.",
            },
            Topic::Alive => Self {
                about: "Each node's opinion of the others",
                lag: "false alarms",
                lag_title: "The number of times it suspected a node that was up",
                most: "Most false alarms",
                none: "Nobody has raised a false alarm.",
            },
            Topic::Views => Self {
                about: "Each node's view of the others",
                lag: "known by",
                lag_title: "The number of nodes that have it in view: its in-degree",
                most: "Best known",
                none: "Nobody knows anyone yet.",
            },
        }
    }
}

/// The Knowledge view. It follows the room's question.
#[component]
pub fn MatrixView(props: &MatrixViewProps) -> Html {
    let (view, shows_books) = (use_question(), use_state_eq(|| false));
    let question = view.as_ref().map(|view| view.question);
    let dispatch = props.dispatch.clone();
    use_effect_with(question == Some(Question::Alive), move |is_about_life| {
        if *is_about_life {
            dispatch.emit(Action::MatrixTopic(Topic::Alive));
        }
    });
    let Some((view, answers)) = view
        .as_ref()
        .and_then(|view| Some((view, view.answers.as_ref()?)))
    else {
        return html! { <Grid ..props.clone() /> };
    };
    let switch = |label: &'static str, is_books: bool| {
        let shown = shows_books.clone();
        let onclick = move |_: MouseEvent| shown.set(is_books);
        html! {
            <button type="button" class="segment" aria-pressed={(is_books == *shows_books).to_string()} {onclick}>
                { label }
            </button>
        }
    };
    html! {
        <div class="matrix-room answers-room">
            <div class="views" role="group" aria-label="Shown">
                { switch("Answers", false) }
                { switch("Tables", true) }
            </div>
            if *shows_books { <Grid ..props.clone() /> } else { { answer_table(view, answers) } }
        </div>
    }
}

/// The matrix with its tools.
#[component]
fn Grid(props: &MatrixViewProps) -> Html {
    let (dispatch, matrix) = (&props.dispatch, &props.matrix);
    let topic = matrix.topic;
    let worst = format!("{} first", TopicWords::of(topic).most);
    let orders = [
        (RowOrder::Created, "By creation".to_owned()),
        (RowOrder::Lag, worst),
    ];
    let orders = orders.map(|(other, label)| {
        let action = Some(Action::MatrixOrder(other));
        toggle(dispatch, "segment", label, other == props.order, action)
    });
    let topics = [
        (Topic::Favourites, "Favourites", true),
        (Topic::Views, "Membership", matrix.has_views),
        (Topic::Alive, "Who is alive", matrix.keeps_watch),
    ];
    let topics = topics.into_iter().filter(|(.., is_there)| *is_there);
    let topics = topics.map(|(other, label, _)| {
        let action = Some(Action::MatrixTopic(other));
        toggle(dispatch, "segment", label, other == topic, action)
    });
    let (legend, key): (_, &[_]) = match topic {
        Topic::Favourites => (
            "Each cell is a version: ",
            &[
                (Cell::Newest(1), "newest version"),
                (Cell::Behind(1, 1), "one behind"),
                (Cell::Behind(1, 2), "further behind"),
                (Cell::Nothing, "nothing"),
            ],
        ),
        Topic::Alive => (
            "Each row's opinion of the others: ",
            &[
                (Cell::Thinks(Liveness::Alive, true), "alive"),
                (Cell::Thinks(Liveness::Suspect, true), "suspected"),
                (Cell::Thinks(Liveness::Dead, true), "dead"),
                (Cell::Thinks(Liveness::Dead, false), "wrong"),
                (Cell::Nothing, "no opinion"),
            ],
        ),
        Topic::Views => (
            "Each row's view of the others: ",
            &[
                (Cell::Knows(true), "mutual"),
                (Cell::Knows(false), "one way"),
                (Cell::Oneself, "itself"),
                (Cell::Nothing, "not in view"),
            ],
        ),
    };
    let key = key.iter().map(|&(cell, meaning)| {
        html! {
            <span class="matrix-key">
                <span class={classes!("cell-key", cell.name())}>{ cell.text() }</span>
                { meaning }
            </span>
        }
    });
    let is_unfolded = use_state_eq(|| false);
    html! {
        <div class={foldable("matrix-room", *is_unfolded)}>
            <Toolbar class="matrix-top" label="Knowledge">
                if matrix.has_views { <div class="views" role="group" aria-label="Topic">{ for topics }</div> }
                <div class="views" role="group" aria-label="Order of the rows">{ for orders }</div>
                <p class="matrix-legend">{ legend }{ for key }</p>
                { unfold(&is_unfolded) }
                { save_picture(dispatch, Figure::Matrix) }
            </Toolbar>
            if matrix.rows.len() <= if props.is_presenting { TABLE_FROM_AFAR_MAX } else { TABLE_MAX } {
                <Table ..props.clone() />
            } else {
                <Drawing ..props.clone() />
            }
        </div>
    }
}

/// A cell: the indexes of its row and its column.
type Place = (usize, usize);

/// The number of cells that Page Up and Page Down skip.
const LEAP: usize = 10;

/// Returns the cell that a key leads to in a matrix of `rows` by `columns`; `None` if the key does not move.
fn cell_after_key(key: &str, (row, column): Place, (rows, columns): Place) -> Option<Place> {
    let (last_row, last) = (rows.saturating_sub(1), columns.saturating_sub(1));
    Some(match key {
        "ArrowUp" => (row.saturating_sub(1), column),
        "ArrowDown" => ((row + 1).min(last_row), column),
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowRight" => (row, (column + 1).min(last)),
        "PageUp" => (row.saturating_sub(LEAP), column),
        "PageDown" => ((row + LEAP).min(last_row), column),
        "Home" => (row, 0),
        "End" => (row, last),
        _ => return None,
    })
}

/// Handles keys while the matrix has the focus.
fn keys(
    dispatch: &Callback<Action>,
    matrix: &Rc<Matrix>,
    cursor: Place,
    go: Callback<Place>,
) -> Callback<KeyboardEvent> {
    let (dispatch, matrix) = (dispatch.clone(), Rc::clone(matrix));
    Callback::from(move |event: KeyboardEvent| {
        if has_modifier(&event) {
            return;
        }
        let key = event.key();
        let size = (matrix.rows.len(), matrix.columns.len());
        if let "Enter" | " " = key.as_str() {
            if let Some((node, origin)) = who(&matrix, cursor) {
                dispatch.emit(Action::Ask(node, origin));
            }
        } else if let Some(to) = cell_after_key(&key, cursor, size) {
            let pointed = who(&matrix, to).map(|(node, origin)| Pointed::Cell(node, origin));
            dispatch.emit(Action::Point(pointed));
            go.emit(to);
        } else {
            return;
        }
        consume(&event);
    })
}

/// Returns the two nodes of a cell: the one that knows, and the one it knows about.
fn who(matrix: &Matrix, (row, column): Place) -> Option<(NodeId, NodeId)> {
    Some((matrix.rows.get(row)?.id, matrix.columns.get(column)?.id))
}

/// The matrix as numbers, for the arrow keys too.
#[component]
fn Table(props: &MatrixViewProps) -> Html {
    let (dispatch, matrix, lit) = (&props.dispatch, &props.matrix, &props.lit);
    // The keyboard's cell: the whole grid is one Tab stop.
    let cursor = use_state_eq(|| (0_usize, 0_usize));
    let size = matrix.rows.len();
    let TopicWords {
        about,
        lag,
        lag_title,
        ..
    } = TopicWords::of(matrix.topic);
    let go = store(&cursor);
    let onkeydown = keys(dispatch, matrix, *cursor, go);
    let heads = matrix.columns.iter().map(|column| {
        let title = format!(
            "{}: {} (version {})",
            column.name, column.title, column.version
        );
        let is_lit = lit.has_node(column.id).then_some("lit");
        html! {
            <th
                key={column.id.0}
                scope="col"
                {title}
                class={classes!(is_lit)}
                data-point={Pointed::Node(column.id).to_string()}
            >
                <span>{ &*column.name }</span>
            </th>
        }
    });
    let rows = matrix.rows.iter().enumerate().map(|(at, row)| {
        let asked = props
            .asked
            .filter(|(node, _)| *node == row.id)
            .map(|(_, origin)| origin);
        let lit_cells = lit.cells.iter().filter(|(node, _)| *node == row.id);
        html! {
            <TableRow
                topic={matrix.topic}
                key={row.id.0}
                {dispatch}
                row={Rc::clone(row)}
                columns={Rc::clone(&matrix.columns)}
                {asked}
                cursor={(cursor.0 == at).then_some(cursor.1)}
                is_selected={props.selected == Some(row.id)}
                is_lit={lit.has_node(row.id)}
                lit_cells={lit_cells.map(|(_, origin)| *origin).collect::<Vec<_>>()}
            />
        }
    });
    html! {
        <div class="matrix-scroll">
            <table
                class={classes!("matrix", if size > 20 { "dense" } else { "fills" }, (size <= ROOMY_MAX).then_some("roomy"))}
                role="grid"
                tabindex="0"
                aria-activedescendant="matrix-cursor"
                style={format!("--rows: {size}")}
                aria-label={format!("{about}; Enter asks why")}
                {onkeydown}
            >
                <thead>
                    <tr><td /><th scope="col" class="lag" title={lag_title}><span>{ lag }</span></th>{ for heads }</tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct TableRowProps {
    dispatch: Callback<Action>,
    topic: Topic,
    row: Rc<MatrixRow>,
    columns: Rc<Vec<Column>>,
    /// The keyboard's column.
    cursor: Option<usize>,
    asked: Option<NodeId>,
    is_selected: bool,
    is_lit: bool,
    lit_cells: Vec<NodeId>,
}

/// A row of its own component, so that pointing at a cell redraws one or two rows, not all.
#[component]
fn TableRow(props: &TableRowProps) -> Html {
    let (dispatch, row, columns) = (&props.dispatch, &props.row, &props.columns);
    let colours = use_context::<Colours>().unwrap_or_default();
    let cells = columns.iter().enumerate().map(|(at, column)| {
        let cell = row.cell(at, column.version);
        let is_cursor = props.cursor == Some(at);
        let onclick = press(dispatch, Action::Ask(row.id, column.id));
        let class = classes!(
            cell.name(),
            is_cursor.then_some("cursor"),
            (props.asked == Some(column.id)).then_some("asked"),
            props.lit_cells.contains(&column.id).then_some("lit"),
        );
        let book = match cell {
            Cell::Own(_) | Cell::Newest(_) => Some(column.title.to_string()),
            Cell::Behind(..) => Some("an older book".to_owned()),
            _ => None,
        };
        html! {
            <td
                data-book={book}
                key={column.id.0}
                id={is_cursor.then_some("matrix-cursor")}
                {onclick}
                title={props.topic.said(&row.name, &column.name, cell)}
                {class}
                data-point={Pointed::Cell(row.id, column.id).to_string()}
            >
                { cell.text() }
            </td>
        }
    });
    let class = classes!(
        word(row.status),
        colours.class(row.id),
        props.is_selected.then_some("selected"),
        props.is_lit.then_some("lit-row")
    );
    html! {
        <tr {class}>
            <th scope="row" data-point={Pointed::Node(row.id).to_string()}>
                { status_mark(row.status) }
                <span>{ &*row.name }</span>
            </th>
            <td class="lag">{ row.lag }</td>
            { for cells }
        </tr>
    }
}
