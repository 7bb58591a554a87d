//! A node's table of books: on its card, and beside the editor.

use std::rc::Rc;

use yew::prelude::*;

use super::who;
use crate::components::question::seems;
use crate::components::room::node_actions::press_once;
use crate::components::widgets::controls::{heads, press};
use crate::display::people::colour_class;
use crate::display::snapshot::cards::{RowState, TableRow};
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};

#[derive(PartialEq, Properties)]
pub(crate) struct BooksTableProps {
    pub dispatch: Callback<Action>,
    /// The node whose table it is, and its name.
    pub holder: NodeId,
    pub name: Rc<str>,
    pub rows: Vec<TableRow>,
    /// A failure detector runs: the rows say how each node seems, in place of the version.
    #[prop_or_default]
    pub keeps_watch: bool,
    /// Each row has a button that asks why.
    #[prop_or_default]
    pub has_why: bool,
}

/// The table. It is a component because it changes far less often than the log beside it.
///
/// A click on a book follows it, and one on the node's own favourite changes it. The node's menu has both for the keyboard.
#[component]
pub(crate) fn BooksTable(props: &BooksTableProps) -> Html {
    let headings = [
        "Node",
        "Port",
        if props.keeps_watch {
            "Book"
        } else {
            "Favourite book"
        },
        if props.keeps_watch {
            "Seems"
        } else {
            "Version"
        },
        "Why",
    ];
    html! {
        <table
            class={classes!("books", props.has_why.then_some("node-books"), props.keeps_watch.then_some("watching"))}
        >
            <caption class="unseen">{ format!("Books that {} knows", props.name) }</caption>
            { heads("", &headings[..4 + usize::from(props.has_why)]) }
            <tbody>{ for props.rows.iter().map(|row| book(props, row)) }</tbody>
        </table>
    }
}

fn book(table: &BooksTableProps, row: &TableRow) -> Html {
    let (class, word) = match row.state {
        RowState::Missing => ("missing", ""),
        RowState::Old => ("old", "old "),
        RowState::Wrong => ("old", "false "),
        RowState::JustLearnt => ("fresh", "new "),
        RowState::Current => ("", ""),
    };
    let (title, version) = match &row.book {
        Some((title, version)) => (title.to_string(), format!("{word}v{version}")),
        None => ("not heard yet".to_owned(), String::new()),
    };
    let (person, holder) = (&row.person, table.holder);
    let name = who(&person.name, person.has_left);
    let (kind, hint, action) = if person.id == holder {
        (
            Some("changes"),
            ": click for a new favourite",
            Some(RoomAction::NewFavourite(holder)),
        )
    } else if person.colour.is_some() {
        (
            Some("follows"),
            ": click to follow it",
            Some(RoomAction::Follow {
                holder,
                origin: person.id,
            }),
        )
    } else {
        (None, "", None)
    };
    let onclick = action.map(|action| press_once(&table.dispatch, Action::Room(action)));
    html! {
        <tr class={classes!(class, person.colour.map(colour_class))}>
            <th scope="row" class="who" title={name.clone()}>{ name }</th>
            <td class="port">{ for person.port }</td>
            <td class={classes!("title", kind)} title={format!("{title}{hint}")} {onclick}>{ title }</td>
            if table.keeps_watch {
                { seems(row.seems.as_ref()) }
            } else {
                <td class="version" title={version.clone()}>{ version }</td>
            }
            if table.has_why {
                <td>{ why(table, row) }</td>
            }
        </tr>
    }
}

#[inline(never)]
fn why(table: &BooksTableProps, row: &TableRow) -> Html {
    let is_right = matches!(row.state, RowState::JustLearnt | RowState::Current);
    let question = if is_right { "Why?" } else { "Why not?" };
    html! {
        <button
            type="button"
            class="inline"
            aria-label={format!("{question} {} about {}", table.name, row.person.name)}
            onclick={press(&table.dispatch, Action::Ask(table.holder, row.person.id))}
        >
            { question }
        </button>
    }
}
