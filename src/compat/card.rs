//! The released card, and the released row of a table of books. The page uses `components::room::card` instead.

use std::rc::Rc;

use yew::prelude::*;

use crate::base::time::SimTime;
use crate::components::room::card::{RoomCard, name_with_left_mark};
use crate::components::widgets::controls::table_row_with_last_cells;
use crate::display::geometry::Density;
use crate::display::people::own_colour;
use crate::display::snapshot::cards::CardView;
use crate::display::snapshot::{BookRow, NodeView};
use crate::page::action::Action;

/// Properties of [`Card`].
#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The node.
    pub node: Rc<NodeView>,
    /// Its side of the partition.
    pub side: Option<u32>,
    /// The card's size: full, compact, tile or cell.
    pub density: Density,
    /// It is selected.
    pub is_selected: bool,
    /// It is highlighted.
    pub is_lit: bool,
    /// The card is a Tab stop. In a list only one is; arrow keys go to the others.
    pub is_stop: bool,
}

/// A card outside a room, which has only the data in the node's view.
#[component]
pub fn Card(props: &CardProps) -> Html {
    let content = CardView::of(&props.node, &[], SimTime::ZERO);
    html! {
        <RoomCard
            dispatch={&props.dispatch}
            node={Rc::clone(&props.node)}
            side={props.side}
            density={props.density}
            is_selected={props.is_selected}
            is_lit={props.is_lit}
            is_tab_stop={props.is_stop}
            content={Rc::new(content)}
            colour_index={own_colour(props.node.port)}
        />
    }
}

/// A row of a table of books, with an optional cell after the name (CSS class and text), and further cells at its end.
pub fn book_row(
    book: &BookRow,
    second_cell: Option<(&'static str, AttrValue)>,
    last_cells: Html,
) -> Html {
    let class = match (book.is_fresh, book.newest) {
        (true, None) => "fresh",
        (true, Some(_)) => "fresh behind",
        (false, None) => "",
        (false, Some(_)) => "behind",
    };
    let title_cell = ("title", book.title.to_string().into());
    let version_cell = ("version", version_label(book).into());
    let cells = second_cell.into_iter().chain([title_cell, version_cell]);
    table_row_with_last_cells(
        class,
        name_with_left_mark(&book.label, book.has_left),
        cells,
        last_cells,
    )
}

/// Returns a book's version, with the newest one if it is behind.
fn version_label(book: &BookRow) -> String {
    match book.newest {
        None => format!("v{}", book.version),
        Some(newest) => format!("v{} of {newest}", book.version),
    }
}
