//! The knowledge matrix as a table: with titles as long as they fit, and else with a small cell each.

use std::rc::Rc;

use yew::prelude::*;

use super::{CellIndex, KnowledgeProps, TopicTexts, on_matrix_key};
use crate::analysis::highlight::Pointed;
use crate::components::side_views::pill;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::state_setter;
use crate::components::widgets::icons::status_word;
use crate::components::widgets::keys::key_of;
use crate::draw::people::shortened;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::knowledge::matrix::{Cell, Column, MatrixRow, Topic};

/// The most nodes whose rows have gaps and outlined pills, and the most letters of a title.
const SPACIOUS_MAX: usize = 14;
const TITLE_LETTERS_MAX: usize = 36;

/// How much a cell has room for.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Detail {
    Titles,
    /// A title without its version.
    BareTitles,
    /// A word or a version.
    Words,
    Signs,
}

#[derive(PartialEq, Properties)]
pub(super) struct MatrixTableProps {
    pub props: KnowledgeProps,
    pub detail: Detail,
}

/// The table, with a cursor that the arrow keys move.
#[component]
pub(super) fn MatrixTable(MatrixTableProps { props, detail }: &MatrixTableProps) -> Html {
    let KnowledgeProps {
        dispatch,
        lit,
        room,
        ..
    } = props;
    let matrix = &props.view.matrix;
    // The keyboard's cell: the whole grid is one Tab stop.
    let cursor = use_state_eq(CellIndex::default);
    let texts = TopicTexts::of(matrix.topic);
    let is_about_books = matrix.topic == Topic::Favourites;
    let onkeydown = on_matrix_key(dispatch, matrix, *cursor, state_setter(&cursor));

    let column_headers = matrix.columns.iter().map(|column| {
        let title = format!("{}: {} (version {})", column.name, column.title, column.version);
        let class = classes!(room.colours.class(column.id), lit.has_node(column.id).then_some("lit"));
        html! {
            <th key={key_of(column.id)} scope="col" {title} {class} data-point={Pointed::Node(column.id).to_string()}>
                <span class="who" translate="no">{ &*column.name }</span>
                if *detail == Detail::Titles { { texts.column_verb } }
            </th>
        }
    });
    let rows = matrix.rows.iter().enumerate().map(|(index, row)| {
        let asked_origin = props.asked.filter(|(node, _)| *node == row.id).map(|(_, origin)| origin);
        let highlighted_cells = lit.cells.iter().filter(|(node, _)| *node == row.id);
        let class = classes!(
            status_word(row.status),
            room.colours.class(row.id),
            (props.selected == Some(row.id)).then_some("selected"),
            lit.has_node(row.id).then_some("lit-row")
        );
        html! {
            <TableRow
                key={key_of(row.id)}
                {dispatch}
                {class}
                topic={matrix.topic}
                detail={*detail}
                row={Rc::clone(row)}
                columns={Rc::clone(&matrix.columns)}
                heard_origin={room.owner.filter(|_| is_about_books && room.hearers.contains(&row.id))}
                {asked_origin}
                cursor_column={(cursor.row == index).then_some(cursor.column)}
                highlighted_origins={highlighted_cells.map(|(_, origin)| *origin).collect::<Vec<_>>()}
            />
        }
    });
    let detail_class = match detail {
        Detail::Titles => "with-titles",
        Detail::BareTitles => "with-words with-bare-titles",
        Detail::Words => "with-words",
        Detail::Signs => "with-signs",
    };
    let class = classes!(
        "matrix",
        detail_class,
        (matrix.rows.len() > SPACIOUS_MAX).then_some("packed"),
        (!is_about_books).then_some("with-scores")
    );

    html! {
        <div class="matrix-scroll">
            <table
                {class}
                role="grid"
                tabindex="0"
                aria-activedescendant="matrix-cursor"
                style={format!("--rows: {}", matrix.rows.len())}
                aria-label={format!("{}; Enter asks why", texts.description)}
                {onkeydown}
            >
                <thead>
                    <tr>
                        <td>
                            if *detail != Detail::Titles {
                                <p>{ texts.column_axis }{ " →" }</p>
                                <p>{ "↓ " }{ texts.row_axis }</p>
                            }
                        </td>
                        { for column_headers }
                        <th scope="col" class="lag" title={texts.score_tooltip}>
                            <span class={is_about_books.then_some("unseen")}>{ texts.score_label }</span>
                        </th>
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
    class: Classes,
    topic: Topic,
    detail: Detail,
    row: Rc<MatrixRow>,
    columns: Rc<Vec<Column>>,
    /// The owner of the followed book, if this node has it.
    heard_origin: Option<NodeId>,
    /// The keyboard's column.
    cursor_column: Option<usize>,
    /// The origin (column) of the cell that "Why?" was asked about, if it is in this row.
    asked_origin: Option<NodeId>,
    /// The origins (columns) of the highlighted cells.
    highlighted_origins: Vec<NodeId>,
}

/// A row of the table. It is a component, so that pointing at a cell redraws one or two rows, not all.
#[component]
fn TableRow(props: &TableRowProps) -> Html {
    let row = &props.row;
    let cells = props.columns.iter().enumerate().map(|(index, column)| {
        let cell = row.cell(index, column.version);
        let book = row.title(index, column);
        let is_cursor = props.cursor_column == Some(index);
        let class = classes!(
            cell.name(),
            (props.heard_origin == Some(column.id) && cell.is_newest()).then_some("of-news"),
            is_cursor.then_some("cursor"),
            (props.asked_origin == Some(column.id)).then_some("asked"),
            props.highlighted_origins.contains(&column.id).then_some("lit"),
        );
        let mut title = props.topic.said(&row.name, &column.name, cell);
        title.extend(book.map(|book| format!(" ({book})")));
        let words = cell_words(props.topic, cell, props.detail);

        html! {
            <td
                key={key_of(column.id)}
                id={is_cursor.then_some("matrix-cursor")}
                onclick={send_on_click(&props.dispatch, Action::Select(SelectAction::Ask(row.id, column.id)))}
                {title}
                {class}
                data-point={Pointed::Cell(row.id, column.id).to_string()}
            >
                if let Some(book) = book.filter(|_| props.detail == Detail::Titles) {
                    <div>
                        <span translate="no">{ shortened(book, TITLE_LETTERS_MAX) }</span>
                        { " " }
                        <small>{ words }</small>
                    </div>
                } else if let Some(book) = book.filter(|_| props.detail == Detail::BareTitles) {
                    if !cell.is_newest() { <small>{ words }{ ": " }</small> }
                    <span translate="no">{ shortened(book, TITLE_LETTERS_MAX) }</span>
                } else {
                    { words }
                }
            </td>
        }
    });

    html! {
        <tr class={props.class.clone()}>
            <th scope="row" data-point={Pointed::Node(row.id).to_string()}>
                { pill(&row.name, row.status, props.heard_origin.is_some()) }
                if props.detail == Detail::Titles { <small>{ TopicTexts::of(props.topic).row_verb }</small> }
            </th>
            { for cells }
            <td class="lag">{ if props.topic == Topic::Favourites { row.flaws() } else { row.lag.to_string() } }</td>
        </tr>
    }
}

/// Returns the text of a cell, without its title.
pub(super) fn cell_words(topic: Topic, cell: Cell, detail: Detail) -> String {
    match (cell, detail) {
        (_, Detail::Signs) => cell.text(),
        (Cell::Own(version) | Cell::Newest(version), _) => format!("v{version}"),
        (Cell::Behind(..), Detail::BareTitles | Detail::Words) => "old".to_owned(),
        (Cell::Foreign(_), Detail::BareTitles | Detail::Words) => "false".to_owned(),
        (_, Detail::BareTitles | Detail::Words) | (Cell::Oneself, _) => cell.text(),
        (Cell::Behind(version, _), _) => format!("old v{version}"),
        (Cell::Foreign(version), _) => format!("false v{version}"),
        (Cell::Thinks(is, true), _) => is.word().to_owned(),
        (Cell::Thinks(is, false), _) => format!("{}: wrong", is.word()),
        (Cell::Knows(true), _) => "both ways".to_owned(),
        (Cell::Knows(false), _) => "one way".to_owned(),
        (Cell::Nothing, _) => TopicTexts::of(topic).nothing.to_owned(),
    }
}
