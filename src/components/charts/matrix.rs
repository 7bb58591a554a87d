//! The Knowledge view: the knowledge matrix as a table, or as a drawing in large rooms.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::chart_context::ChartContext;
use crate::components::question::{answer_table, use_question};
use crate::components::widgets::controls::{
    foldable_classes, save_picture_buttons, send_on_click, toggle_button, tools_toggle_button,
};
use crate::components::widgets::handlers::{
    consume_event, has_shortcut_modifier, state_setter, store_on_click,
};
use crate::components::widgets::icons::{status_icon, status_word};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::highlight::{Highlights, Pointed};
use crate::display::matrix::{Cell, Column, Matrix, MatrixRow, RowOrder, Topic};
use crate::message::{Liveness, NodeId};
use crate::page::action::{Action, Figure};
use crate::protocol::Question;
use drawing::MatrixDrawing;

mod drawing;

/// The most nodes for a table, in which each cell is an element that can be read and clicked.
const TABLE_NODES_MAX: usize = 60;
/// The same on a projector, where the table must be legible from afar and fit without scrolling.
const PROJECTOR_TABLE_NODES_MAX: usize = 12;
/// The most nodes for which cells are wide enough for the titles of books.
const BOOK_TITLE_NODES_MAX: usize = 8;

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
    /// The cell that "Why?" was asked about: the node that knows, and the node that it knows about.
    pub asked: Option<(NodeId, NodeId)>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The dark theme is on; a drawing reads its colours again when this changes.
    pub is_dark: bool,
    /// Projector mode is on.
    pub is_presenting: bool,
}

/// The texts for a topic, which the table and the drawing share.
struct TopicTexts {
    /// What the cells contain.
    description: &'static str,
    /// The heading of the number that each row has.
    score_label: &'static str,
    /// The meaning of that number.
    score_tooltip: &'static str,
    /// The heading of the rows with the highest numbers.
    ranking_title: &'static str,
    /// The sentence in place of the ranking if all numbers are zero.
    empty_ranking_note: &'static str,
}

impl TopicTexts {
    fn of(topic: Topic) -> Self {
        match topic {
            Topic::Favourites => Self {
                description: "The version of each favourite that each node knows",
                score_label: "behind",
                score_tooltip: "The number of nodes whose newest favourite it does not know",
                ranking_title: "Most behind",
                empty_ranking_note: "Everyone knows everything.",
            },
            Topic::Alive => Self {
                description: "Each node's opinion of the others",
                score_label: "false alarms",
                score_tooltip: "The number of times it suspected a node that was up",
                ranking_title: "Most false alarms",
                empty_ranking_note: "Nobody has raised a false alarm.",
            },
            Topic::Views => Self {
                description: "Each node's view of the others",
                score_label: "known by",
                score_tooltip: "The number of nodes that have it in view: its in-degree",
                ranking_title: "Best known",
                empty_ranking_note: "Nobody knows anyone yet.",
            },
        }
    }
}

/// The Knowledge view. If the protocol computes an answer, such as an average, a switch chooses between the nodes' answers and the
/// matrix. If it detects failures, the matrix opens on who is alive.
#[component]
pub fn MatrixView(props: &MatrixViewProps) -> Html {
    let question_view = use_question();
    let shows_matrix = use_state_eq(|| false);
    let question = question_view
        .as_ref()
        .map(|question_view| question_view.question);
    let dispatch = props.dispatch.clone();
    use_effect_with(
        question == Some(Question::Alive),
        move |is_about_liveness| {
            if *is_about_liveness {
                dispatch.emit(Action::MatrixTopic(Topic::Alive));
            }
        },
    );
    let Some((question_view, answers)) = question_view
        .as_ref()
        .and_then(|question_view| Some((question_view, question_view.answers.as_ref()?)))
    else {
        return html! { <MatrixWithTools ..props.clone() /> };
    };
    let mode_button = |label: &'static str, selects_matrix: bool| {
        let onclick = store_on_click(&shows_matrix, selects_matrix);
        html! {
            <button
                type="button"
                class="segment"
                aria-pressed={(selects_matrix == *shows_matrix).to_string()}
                {onclick}
            >
                { label }
            </button>
        }
    };
    html! {
        <div class="matrix-room answers-room">
            <div class="views" role="group" aria-label="Shown">
                { mode_button("Answers", false) }
                { mode_button("Tables", true) }
            </div>
            if *shows_matrix { <MatrixWithTools ..props.clone() /> } else { { answer_table(question_view, answers) } }
        </div>
    }
}

/// The matrix with its tools.
#[component]
fn MatrixWithTools(props: &MatrixViewProps) -> Html {
    let dispatch = &props.dispatch;
    let matrix = &props.matrix;
    let topic = matrix.topic;
    let ranking_label = format!("{} first", TopicTexts::of(topic).ranking_title);
    let orders = [
        (RowOrder::Created, "By creation".to_owned()),
        (RowOrder::Lag, ranking_label),
    ];
    let order_buttons = orders.map(|(option, label)| {
        let action = Some(Action::MatrixOrder(option));
        toggle_button(dispatch, "segment", label, option == props.order, action)
    });
    let topics = [
        (Topic::Favourites, "Favourites", true),
        (Topic::Views, "Membership", matrix.has_views),
        (Topic::Alive, "Who is alive", matrix.keeps_watch),
    ];
    let topics = topics
        .into_iter()
        .filter(|(.., is_available)| *is_available);
    let topic_buttons = topics.map(|(option, label, _)| {
        let action = Some(Action::MatrixTopic(option));
        toggle_button(dispatch, "segment", label, option == topic, action)
    });
    let (legend_lead, legend_keys): (_, &[_]) = match topic {
        Topic::Favourites => (
            "Each cell is a version: ",
            &[
                (Cell::Own(1), "its own"),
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
                (
                    Cell::Thinks(Liveness::Dead, false),
                    "wrong (frozen counts as dead)",
                ),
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
    let legend_keys = legend_keys.iter().map(|&(cell, meaning)| {
        html! {
            <span class="matrix-key">
                <span class={classes!("cell-key", cell.name())}>{ cell.text() }</span>
                { meaning }
            </span>
        }
    });
    let table_nodes_max = if props.is_presenting {
        PROJECTOR_TABLE_NODES_MAX
    } else {
        TABLE_NODES_MAX
    };
    let are_tools_unfolded = use_state_eq(|| false);
    html! {
        <div class={foldable_classes("matrix-room", *are_tools_unfolded)}>
            <Toolbar class="matrix-top" label="Knowledge">
                if matrix.has_views { <div class="views" role="group" aria-label="Topic">{ for topic_buttons }</div> }
                <div class="views" role="group" aria-label="Order of the rows">{ for order_buttons }</div>
                <p class="matrix-legend">{ legend_lead }{ for legend_keys }</p>
                { tools_toggle_button(&are_tools_unfolded) }
                { save_picture_buttons(dispatch, Figure::Matrix) }
            </Toolbar>
            if matrix.rows.len() <= table_nodes_max {
                <MatrixTable ..props.clone() />
            } else {
                <MatrixDrawing ..props.clone() />
            }
        </div>
    }
}

/// The position of a cell in the matrix.
#[derive(Clone, Copy, Default, PartialEq)]
struct CellIndex {
    row: usize,
    column: usize,
}

/// The number of rows that Page Up and Page Down skip.
const PAGE_KEY_ROWS: usize = 10;

/// Returns the cell that a key moves the cursor to; `None` for other keys.
fn cell_after_key(
    key: &str,
    CellIndex { row, column }: CellIndex,
    matrix: &Matrix,
) -> Option<CellIndex> {
    let last_row = matrix.rows.len().saturating_sub(1);
    let last_column = matrix.columns.len().saturating_sub(1);
    let (row, column) = match key {
        "ArrowUp" => (row.saturating_sub(1), column),
        "ArrowDown" => ((row + 1).min(last_row), column),
        "ArrowLeft" => (row, column.saturating_sub(1)),
        "ArrowRight" => (row, (column + 1).min(last_column)),
        "PageUp" => (row.saturating_sub(PAGE_KEY_ROWS), column),
        "PageDown" => ((row + PAGE_KEY_ROWS).min(last_row), column),
        "Home" => (row, 0),
        "End" => (row, last_column),
        _ => return None,
    };
    Some(CellIndex { row, column })
}

/// Returns the key handler of the matrix: Enter asks why about the cell at the cursor, and the other keys move and highlight the cursor.
fn on_matrix_key(
    dispatch: &Callback<Action>,
    matrix: &Rc<Matrix>,
    cursor: CellIndex,
    on_move: Callback<CellIndex>,
) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    let matrix = Rc::clone(matrix);
    Callback::from(move |event: KeyboardEvent| {
        if has_shortcut_modifier(&event) {
            return;
        }
        let key = event.key();

        if let "Enter" | " " = key.as_str() {
            if let Some((node, origin)) = cell_nodes(&matrix, cursor) {
                dispatch.emit(Action::Ask(node, origin));
            }
        } else if let Some(target) = cell_after_key(&key, cursor, &matrix) {
            let pointed =
                cell_nodes(&matrix, target).map(|(node, origin)| Pointed::Cell(node, origin));
            dispatch.emit(Action::Point(pointed));
            on_move.emit(target);
        } else {
            return;
        }
        consume_event(&event);
    })
}

/// Returns the two nodes of a cell: the one that knows, and the one it knows about.
fn cell_nodes(matrix: &Matrix, CellIndex { row, column }: CellIndex) -> Option<(NodeId, NodeId)> {
    Some((matrix.rows.get(row)?.id, matrix.columns.get(column)?.id))
}

/// The matrix as a table of numbers, with a cursor that the arrow keys move.
#[component]
fn MatrixTable(props: &MatrixViewProps) -> Html {
    let dispatch = &props.dispatch;
    let matrix = &props.matrix;
    let highlights = &props.lit;
    // The keyboard's cell: the whole grid is one Tab stop.
    let cursor = use_state_eq(CellIndex::default);
    let node_count = matrix.rows.len();
    let TopicTexts {
        description,
        score_label,
        score_tooltip,
        ..
    } = TopicTexts::of(matrix.topic);
    let on_move = state_setter(&cursor);
    let onkeydown = on_matrix_key(dispatch, matrix, *cursor, on_move);
    let class = classes!(
        "matrix",
        (node_count <= BOOK_TITLE_NODES_MAX).then_some("roomy")
    );
    let column_headers = matrix.columns.iter().map(|column| {
        let title = format!(
            "{}: {} (version {})",
            column.name, column.title, column.version
        );
        let highlight_class = highlights.has_node(column.id).then_some("lit");
        html! {
            <th
                key={key_of(column.id)}
                scope="col"
                {title}
                class={classes!(highlight_class)}
                data-point={Pointed::Node(column.id).to_string()}
            >
                <span>{ &*column.name }</span>
            </th>
        }
    });
    let rows = matrix.rows.iter().enumerate().map(|(index, row)| {
        let asked_origin = props
            .asked
            .filter(|(node, _)| *node == row.id)
            .map(|(_, origin)| origin);
        let highlighted_cells = highlights.cells.iter().filter(|(node, _)| *node == row.id);
        html! {
            <TableRow
                topic={matrix.topic}
                key={key_of(row.id)}
                {dispatch}
                row={Rc::clone(row)}
                columns={Rc::clone(&matrix.columns)}
                {asked_origin}
                cursor_column={(cursor.row == index).then_some(cursor.column)}
                is_selected={props.selected == Some(row.id)}
                is_highlighted={highlights.has_node(row.id)}
                highlighted_origins={highlighted_cells.map(|(_, origin)| *origin).collect::<Vec<_>>()}
            />
        }
    });
    html! {
        <div class="matrix-scroll">
            <table
                {class}
                role="grid"
                tabindex="0"
                aria-activedescendant="matrix-cursor"
                style={format!("--rows: {node_count}")}
                aria-label={format!("{description}; Enter asks why")}
                {onkeydown}
            >
                <thead>
                    <tr>
                        <td />
                        <th scope="col" class="lag" title={score_tooltip}><span>{ score_label }</span></th>
                        { for column_headers }
                    </tr>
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
    cursor_column: Option<usize>,
    /// The origin (column) of the cell that "Why?" was asked about, if it is in this row.
    asked_origin: Option<NodeId>,
    is_selected: bool,
    is_highlighted: bool,
    /// The origins (columns) of the highlighted cells.
    highlighted_origins: Vec<NodeId>,
}

/// A row of the table. It is a component, so that pointing at a cell redraws one or two rows, not all.
#[component]
fn TableRow(props: &TableRowProps) -> Html {
    let dispatch = &props.dispatch;
    let row = &props.row;
    let columns = &props.columns;
    let colours = use_context::<ChartContext>().unwrap_or_default().colours;
    let cells = columns.iter().enumerate().map(|(index, column)| {
        let cell = row.cell(index, column.version);
        let is_cursor = props.cursor_column == Some(index);
        let onclick = send_on_click(dispatch, Action::Ask(row.id, column.id));
        let class = classes!(
            cell.name(),
            is_cursor.then_some("cursor"),
            (props.asked_origin == Some(column.id)).then_some("asked"),
            props
                .highlighted_origins
                .contains(&column.id)
                .then_some("lit"),
        );
        let book = match cell {
            Cell::Own(_) | Cell::Newest(_) => Some(column.title.to_string()),
            Cell::Behind(..) => Some("an older book".to_owned()),
            _ => None,
        };
        html! {
            <td
                data-book={book}
                key={key_of(column.id)}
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
        status_word(row.status),
        colours.class(row.id),
        props.is_selected.then_some("selected"),
        props.is_highlighted.then_some("lit-row")
    );
    html! {
        <tr {class}>
            <th scope="row" data-point={Pointed::Node(row.id).to_string()}>
                { status_icon(row.status) }
                <span>{ &*row.name }</span>
            </th>
            <td class="lag">{ row.lag }</td>
            { for cells }
        </tr>
    }
}
