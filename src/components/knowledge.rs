//! The Knowledge view: the knowledge matrix as a table, or as a drawing in large rooms.

use std::rc::Rc;

use yew::prelude::*;

use super::side_views::{foot, panel};
use crate::analysis::highlight::{Highlights, Pointed};
use crate::components::question::{answer_table, use_question};
use crate::components::widgets::controls::{paragraph, save_picture_buttons, toggle_button};
use crate::components::widgets::handlers::{consume_event, has_shortcut_modifier, store_on_click};
use crate::components::widgets::size::use_chart_size;
use crate::message::{Liveness, NodeId};
use crate::page::action::{Action, SelectAction};
use crate::page::knowledge::KnowledgeView;
use crate::page::knowledge::action::KnowledgeAction;
use crate::page::knowledge::matrix::{Cell, Matrix, RowOrder, TITLED_MAX, Topic};
use crate::page::share::action::Sheet;
use crate::page::side_views::room_facts::RoomFacts;
use crate::protocol::Question;
use drawing::MatrixDrawing;
use table::{Detail, MatrixTable, cell_words};

mod drawing;
mod table;

/// The most nodes for a table on a projector, where it must be legible from afar.
const PROJECTOR_TABLE_NODES_MAX: usize = 12;
/// For each detail, the least width and height of a cell, and the width of the other columns together, in CSS pixels at the default
/// text size. In a narrow cell, the version stands below the title.
const SIZES_PX: [(Detail, (f64, f64), f64); 5] = [
    (Detail::Titles, (135.0, 26.0), 270.0),
    (Detail::Titles, (80.0, 40.0), 270.0),
    (Detail::BareTitles, (76.0, 0.0), 230.0),
    (Detail::Words, (36.0, 0.0), 100.0),
    (Detail::Signs, (17.0, 0.0), 100.0),
];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct KnowledgeProps {
    pub dispatch: Callback<Action>,
    pub view: KnowledgeView,
    pub selected: Option<NodeId>,
    /// The cell that "Why?" was asked about: the node that knows, and the node that it knows about.
    pub asked: Option<(NodeId, NodeId)>,
    pub lit: Rc<Highlights>,
    /// A drawing reads its colours again when this changes.
    pub is_dark: bool,
    pub is_presenting: bool,
    pub room: RoomFacts,
}

/// The texts for a topic, which the table and the drawing share.
struct TopicTexts {
    /// The question that the view answers.
    title: &'static str,
    /// The words after the name of a row and of a column, which make a sentence with their cell.
    row_verb: &'static str,
    column_verb: &'static str,
    /// The names of the axes, where those words have no room.
    row_axis: &'static str,
    column_axis: &'static str,
    /// The words of an empty cell.
    nothing: &'static str,
    /// The kinds of cells, with their meanings.
    keys: &'static [(Cell, &'static str)],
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
                title: "What each one believes",
                row_verb: " believes",
                column_verb: " likes",
                row_axis: "who believes",
                column_axis: "whose book",
                nothing: "not heard yet",
                keys: &[
                    (Cell::Foreign(1), "false book"),
                    (Cell::Behind(1, 2), "several versions old"),
                    (Cell::Behind(1, 1), "old book"),
                    (Cell::Nothing, "not heard yet"),
                    (Cell::Newest(1), "newest version"),
                ],
                description: "The version of each favourite that each node knows",
                score_label: "behind",
                score_tooltip: "The number of nodes whose newest favourite it does not know",
                ranking_title: "Most behind",
                empty_ranking_note: "Everyone knows everything.",
            },
            Topic::Alive => Self {
                title: "Who each one thinks is alive",
                row_verb: " thinks",
                column_verb: " is",
                row_axis: "who thinks",
                column_axis: "of whom",
                nothing: "no opinion",
                keys: &[
                    (
                        Cell::Thinks(Liveness::Dead, false),
                        "wrong (frozen counts as dead)",
                    ),
                    (Cell::Thinks(Liveness::Suspect, true), "suspected"),
                    (Cell::Thinks(Liveness::Dead, true), "dead"),
                    (Cell::Nothing, "no opinion"),
                    (Cell::Thinks(Liveness::Alive, true), "alive"),
                ],
                description: "Each node's opinion of the others",
                score_label: "false alarms",
                score_tooltip: "The number of times it suspected a node that was up",
                ranking_title: "Most false alarms",
                empty_ranking_note: "Nobody has raised a false alarm.",
            },
            Topic::Views => Self {
                title: "Whom each one knows",
                row_verb: " knows",
                column_verb: "",
                row_axis: "who knows",
                column_axis: "whom",
                nothing: "no",
                keys: &[
                    (Cell::Nothing, "not in view"),
                    (Cell::Knows(false), "one way"),
                    (Cell::Knows(true), "both ways"),
                ],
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
pub(crate) fn Knowledge(props: &KnowledgeProps) -> Html {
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
                dispatch.emit(Action::Knowledge(KnowledgeAction::Topic(Topic::Alive)));
            }
        },
    );
    let Some((question_view, answers)) = question_view
        .as_ref()
        .and_then(|question_view| Some((question_view, question_view.answers.as_ref()?)))
    else {
        return html! { <MatrixPanel props={props.clone()} switch={Html::default()} answers={None::<Html>} /> };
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
    let switch = html! {
        <div class="views" role="group" aria-label="Shown">
            { mode_button("Answers", false) }
            { mode_button("Tables", true) }
        </div>
    };
    html! {
        <MatrixPanel
            props={props.clone()}
            {switch}
            answers={(!*shows_matrix).then(|| answer_table(question_view, answers))}
        />
    }
}

#[derive(PartialEq, Properties)]
struct MatrixPanelProps {
    props: KnowledgeProps,
    /// The switch between the answers and the matrix, and the answers while they are shown.
    switch: Html,
    answers: Option<Html>,
}

/// The matrix in as much detail as fits, with its legend and its menu.
#[component]
fn MatrixPanel(
    MatrixPanelProps {
        props,
        switch,
        answers,
    }: &MatrixPanelProps,
) -> Html {
    let matrix = &props.view.matrix;
    let container = use_node_ref();
    let (size, _) = use_chart_size(&container);
    let detail = fitting_detail(props, size);
    let has_followed_book = props.room.owner.is_some();
    let classes = use_memo(Rc::clone(matrix), |matrix| matrix.classes());

    let controls = html! { <>if matrix.has_views && answers.is_none() { { topic_switch(props) } }{ switch.clone() }</> };
    let body = html! {
        <div class={classes!("matrix-room", (matrix.topic == Topic::Views).then_some("of-views"))} ref={container}>
            if let Some(answers) = answers {
                { answers.clone() }
            } else if let Some(detail) = detail {
                <MatrixTable props={props.clone()} {detail} />
            } else {
                <MatrixDrawing ..props.clone() />
            }
        </div>
    };
    let title = if answers.is_some() {
        "What each one answers"
    } else {
        TopicTexts::of(matrix.topic).title
    };
    html! {
        <>
            { panel("", title, controls, body) }
            if answers.is_none() { { foot(legend(matrix.topic, detail, &classes, has_followed_book), menu(props)) } }
        </>
    }
}

/// Returns the most that the cells of a table have room for; `None` if only a raster fits.
fn fitting_detail(props: &KnowledgeProps, (width, height): (f64, f64)) -> Option<Detail> {
    let node_count = props.view.matrix.rows.len();
    if node_count
        > if props.is_presenting {
            PROJECTOR_TABLE_NODES_MAX
        } else {
            TITLED_MAX
        }
    {
        return None;
    }

    let count = node_count as f64;
    let fitting = SIZES_PX
        .into_iter()
        .find(|(_, (cell_width, cell_height), beside_px)| {
            // Before it is measured, the width is zero.
            width == 0.0 || count * cell_width + beside_px <= width && count * cell_height <= height
        });
    fitting.map(|(detail, ..)| detail)
}

fn topic_switch(props: &KnowledgeProps) -> Html {
    let mut topics = vec![
        (Topic::Favourites, "Favourites"),
        (Topic::Views, "Membership"),
    ];
    if props.view.matrix.keeps_watch {
        topics.push((Topic::Alive, "Who is alive"));
    }
    let buttons = topics.into_iter().map(|(topic, label)| {
        toggle_button(
            &props.dispatch,
            "segment",
            label,
            topic == props.view.matrix.topic,
            Some(Action::Knowledge(KnowledgeAction::Topic(topic))),
        )
    });
    html! { <div class="views" role="group" aria-label="Topic">{ for buttons }</div> }
}

/// The meanings of the cells that have one of these CSS classes. Cells with titles speak for themselves.
fn legend(topic: Topic, detail: Option<Detail>, classes: &[&str], has_followed_book: bool) -> Html {
    let key = |class: &'static str, text: String, meaning: &'static str| {
        html! { <span class="matrix-key"><span class={classes!("cell-key", class)}>{ text }</span>{ meaning }</span> }
    };
    let is_needed =
        |cell: Cell| detail != Some(Detail::Titles) || matches!(cell, Cell::Thinks(_, false));
    let present = TopicTexts::of(topic)
        .keys
        .iter()
        .filter(|(cell, _)| classes.contains(&cell.name()) && is_needed(*cell));
    let keys = present.map(|&(cell, meaning)| {
        let text = detail
            .filter(|detail| *detail != Detail::Titles && !cell.is_newest())
            .map(|detail| cell_words(topic, cell, detail));
        key(cell.name(), text.unwrap_or_default(), meaning)
    });

    html! {
        <>
            { for keys }
            if has_followed_book && topic == Topic::Favourites {
                { key(if detail.is_some() { "of-news" } else { "framed" }, String::new(), "the followed book") }
            }
            <span
                class="off-narrow"
            >
                { "Click a cell to ask why" }
            </span>
        </>
    }
}

fn menu(props: &KnowledgeProps) -> Html {
    let ranking_label = format!(
        "{} first",
        TopicTexts::of(props.view.matrix.topic).ranking_title
    );
    let orders = [
        (RowOrder::Created, "By creation".to_owned()),
        (RowOrder::Lag, ranking_label),
    ];
    let orders = orders.map(|(order, label)| {
        toggle_button(
            &props.dispatch,
            "",
            label,
            order == props.view.order,
            Some(Action::Knowledge(KnowledgeAction::Order(order))),
        )
    });
    html! {
        <>
            { paragraph("group", "Order of the rows") }
            { for orders }
            <div class="view-exports">{ save_picture_buttons(&props.dispatch, Sheet::Matrix) }</div>
        </>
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
                dispatch.emit(Action::Select(SelectAction::Ask(node, origin)));
            }
        } else if let Some(target) = cell_after_key(&key, cursor, &matrix) {
            let pointed =
                cell_nodes(&matrix, target).map(|(node, origin)| Pointed::Cell(node, origin));
            dispatch.emit(Action::Select(SelectAction::Point(pointed)));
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
