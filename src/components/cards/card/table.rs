//! A node's table of books: on its card, and beside the editor.

use std::rc::Rc;

use yew::prelude::*;

use super::name_with_left_mark;
use crate::analysis::snapshot::Status;
use crate::base::text::is_blank;
use crate::components::things::favourite_field::FavouriteField;
use crate::components::widgets::controls::{named_table_head, send_on_click, tab_index};
use crate::components::widgets::floating::focus_first;
use crate::components::widgets::handlers::{send_on_first_click, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::lucide::{self, icon};
use crate::draw::people::colour_class;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::cards::action::CardsAction;
use crate::page::cards::contents::{RowState, TableRow};
use crate::page::cards::geometry::table::TableColumns;
use crate::page::cards::opinion::Opinion;
use crate::page::cards::row_state::StateNote;
use crate::page::room::action::RoomAction;
use crate::page::subject::action::FollowAction;

#[derive(PartialEq, Properties)]
pub(crate) struct BooksTableProps {
    pub dispatch: Callback<Action>,
    /// The node whose table it is.
    pub holder: NodeId,
    pub holder_name: Rc<str>,
    pub rows: Vec<TableRow>,
    /// A favourite that the user has typed and not set yet.
    pub typed_title: Option<String>,
    #[prop_or(TableColumns::ALL)]
    pub columns: TableColumns,
    /// A failure detector runs: the rows say how each node seems, in place of the version.
    #[prop_or_default]
    pub has_failure_detector: bool,
    /// The protocol has a state of its own for some rows, in place of the version.
    #[prop_or_default]
    pub has_marks: bool,
    /// Each row has a button that asks why.
    #[prop_or_default]
    pub has_why_buttons: bool,
    /// The Tab key stops at the node's own book.
    pub has_tab_stop: bool,
    pub holder_status: Status,
    /// A click on the node's own favourite edits it.
    #[prop_or(true)]
    pub can_edit: bool,
}

/// The table. It is a component because it changes far less often than the log beside it.
///
/// A click on a book follows it, and one on the node's own favourite edits it. The node's menu has both too.
#[component]
pub(crate) fn BooksTable(props: &BooksTableProps) -> Html {
    let columns = props.columns;
    let mut headings = vec![("origin", "Node"), ("port", "Port"), ("title", "Book")];
    headings.push(match (props.has_failure_detector, props.has_marks) {
        (true, false) => ("seems", "Seems"),
        (true, true) => ("seems", "State"),
        (false, true) => ("version", "State"),
        (false, false) => ("version", "Version"),
    });
    headings.extend(props.has_why_buttons.then_some(("ask", "Why")));
    let class = classes!(
        "books",
        columns.port.is_none().then_some("no-ports"),
        (!columns.has_versions).then_some("no-versions"),
        props.has_why_buttons.then_some("node-books"),
    );
    html! {
        <table
            {class}
            style={format!("--names: {:.2}em; --ports: {:.2}em", columns.name, columns.port.unwrap_or(0.0))}
        >
            <caption class="unseen">{ format!("Books that {} knows", props.holder_name) }</caption>
            { named_table_head(&headings) }
            <tbody>{ for props.rows.iter().map(|row| book_row(props, row)) }</tbody>
        </table>
    }
}

/// The row for one origin's book: its name, port, title, and version or opinion.
fn book_row(props: &BooksTableProps, row: &TableRow) -> Html {
    let origin = &row.person;
    let is_own = origin.id == props.holder;
    let origin_name = name_with_left_mark(&origin.name, origin.has_left);
    let title = shown_title(row);

    let mut columns = props.columns.with_name(&origin.name);
    let is_editable = is_own && props.can_edit;
    if is_editable {
        columns = columns.of_own_row();
    }

    // The note is the text of the last cell, which shares its width with the title.
    let opinion = row
        .seems
        .as_ref()
        .map(|seems| Opinion::beside(&title, seems, columns));
    let state = StateNote::beside(&title, row, columns);
    let note = match (&state, &opinion) {
        (Some(state), _) => state.words.clone(),
        (None, Some(opinion)) => opinion.text(),
        (None, None) if props.has_failure_detector => {
            note_without_opinion(props, row, &title, columns).to_owned()
        }
        (None, None) => version_note(row, &title, columns),
    };
    let style = row_style(&title, &note, columns, props.columns);

    let class = classes!(
        state_class(row.state),
        origin.colour.map(colour_class),
        is_own.then_some("own"),
        row.is_followed.then_some("followed-row")
    );
    html! {
        <tr key={key_of(origin.id)} {style} {class}>
            <th scope="row" class="origin who" translate="no" title={origin_name.clone()}>{ origin_name }</th>
            <td class="port" translate="no">{ for origin.port }</td>
            if is_editable {
                <OwnFavourite
                    dispatch={&props.dispatch}
                    holder={props.holder}
                    holder_name={Rc::clone(&props.holder_name)}
                    {title}
                    status={props.holder_status}
                    typed_title={props.typed_title.clone()}
                    is_tab_stop={props.has_tab_stop}
                />
            } else {
                { title_cell(props, row, title) }
            }
            if let Some(state) = state {
                <td class="seems own-state" title={state.sentence}>{ note }</td>
            } else if props.has_failure_detector {
                { opinion_cell(opinion.as_ref(), &note) }
            } else {
                { version_cell(row, note) }
            }
            if props.has_why_buttons { <td class="ask">{ why_button(props, row) }</td> }
        </tr>
    }
}

fn state_class(state: RowState) -> &'static str {
    match state {
        RowState::Missing => "missing",
        RowState::Old | RowState::Wrong | RowState::Disputed => "old",
        RowState::JustLearnt => "fresh",
        RowState::Current => "",
    }
}

/// Returns a row's title, or the words that stand in its place.
fn shown_title(row: &TableRow) -> String {
    match &row.book {
        // The node has dropped the row, and only knows that it had one.
        Some((_, 0)) => "forgotten".to_owned(),
        Some((title, _)) if title.chars().all(is_blank) => "(blank)".to_owned(),
        Some((title, _)) => title.to_string(),
        None => "not heard yet".to_owned(),
    }
}

/// Returns a row's version, like `v2`; empty if the row has no book.
fn short_version(row: &TableRow) -> String {
    match &row.book {
        Some((_, 0)) | None => String::new(),
        Some((_, version)) => format!("v{version}"),
    }
}

/// Returns a row's version with its state, like `old v2`; empty if the row has no book.
fn full_version(row: &TableRow) -> String {
    let version = short_version(row);
    match row.state {
        _ if version.is_empty() => version,
        RowState::Old => format!("old {version}"),
        RowState::Wrong if row.has_only_wrong_version => format!("{version} too high"),
        RowState::Wrong => format!("false {version}"),
        RowState::Disputed => format!("disputed {version}"),
        // A row that was just learnt lights up, and the log says "new".
        RowState::Missing | RowState::Current | RowState::JustLearnt => version,
    }
}

/// Returns as much of a row's version and state as fits beside its title.
fn version_note(row: &TableRow, title: &str, columns: TableColumns) -> String {
    if matches!(row.state, RowState::Current | RowState::JustLearnt) && !columns.has_versions {
        return String::new();
    }
    let full_version = full_version(row);
    if columns.fits(title, &full_version) {
        return full_version;
    }
    match row.state {
        // Without its version, "false" would seem to be said of the title.
        _ if row.has_only_wrong_version => "too new".to_owned(),
        RowState::Old => full_version,
        RowState::Wrong => "false".to_owned(),
        RowState::Disputed => "disputed".to_owned(),
        _ if columns.has_versions => short_version(row),
        _ => String::new(),
    }
}

/// Returns the style of a row whose title needs smaller letters, or whose name needs a wider column than the table's.
fn row_style(
    title: &str,
    note: &str,
    columns: TableColumns,
    table_columns: TableColumns,
) -> Option<String> {
    let mut properties = Vec::new();
    if let Some(scale) = columns.title_scale(title, note) {
        properties.push(format!("--title-scale: {scale:.2}"));
    }
    if columns.name > table_columns.name {
        properties.push(format!("--names: {:.2}em", columns.name));
    }
    (!properties.is_empty()).then(|| properties.join("; "))
}

/// The cell with a title that cannot be edited. A click on another node's book follows it.
fn title_cell(props: &BooksTableProps, row: &TableRow, title: String) -> Html {
    // Only the nodes in the room have colours; the book of another origin cannot be followed.
    let can_follow = row.person.id != props.holder && row.person.colour.is_some();
    let follow = Action::Follow(FollowAction::Row {
        holder: props.holder,
        origin: row.person.id,
    });
    html! {
        <td
            class={classes!("title", can_follow.then_some("follows"))}
            title={if can_follow { format!("{title}: click to follow it") } else { title.clone() }}
            translate={row.book.is_some().then_some("no")}
            onclick={can_follow.then(|| send_on_first_click(&props.dispatch, follow))}
        >
            { title }
        </td>
    }
}

/// The cell with a row's version. Where no `note` is shown, screen readers still get the version.
fn version_cell(row: &TableRow, note: String) -> Html {
    let full_version = full_version(row);
    html! {
        <td class="version" title={full_version.clone()}>
            if note.is_empty() { <span class="unseen">{ full_version }</span> } else { { note } }
        </td>
    }
}

/// Returns the word that says why the holder's failure detector has no opinion on a row; empty if it does not fit beside the title.
fn note_without_opinion(
    props: &BooksTableProps,
    row: &TableRow,
    title: &str,
    columns: TableColumns,
) -> &'static str {
    // A dead node has no opinions, so no row needs a reason.
    let word = if props.holder_status == Status::Dead {
        ""
    } else if row.person.id == props.holder {
        "itself"
    } else {
        "unknown"
    };
    if columns.nearly_fits(title, word) {
        word
    } else {
        ""
    }
}

/// The cell that says how a node seems to the holder's failure detector. Without an opinion it has a `note`.
fn opinion_cell(opinion: Option<&Opinion<'_>>, note: &str) -> Html {
    let Some(opinion) = opinion else {
        return html! { <td class="seems no-opinion">{ note }</td> };
    };
    let seems = opinion.seems;
    html! {
        <td
            class={classes!("seems", format!("seems-{}", seems.is.word()), seems.is_mistaken.then_some("seems-wrong"))}
            title={opinion.sentence()}
        >
            if let Some(evidence) = opinion.evidence { <span class="evidence">{ evidence }{ " " }</span> }
            { &opinion.words }
        </td>
    }
}

#[derive(PartialEq, Properties)]
struct OwnFavouriteProps {
    dispatch: Callback<Action>,
    holder: NodeId,
    holder_name: Rc<str>,
    typed_title: Option<String>,
    title: AttrValue,
    status: Status,
    is_tab_stop: bool,
}

/// The cell with a node's own favourite, which a click turns into a field.
#[component]
fn OwnFavourite(props: &OwnFavouriteProps) -> Html {
    let cell = use_node_ref();
    let holder = props.holder;
    let typed = props.typed_title.clone();
    let is_editing = use_state_eq(|| false);
    let on_type = props
        .dispatch
        .reform(move |title| Action::Cards(CardsAction::TypeFavourite(holder, title)));
    let dispatch = props.dispatch.clone();
    // The handlers below return the new value of `is_editing`.
    let set_editing = state_setter(&is_editing);

    // The selected node keeps its card, even in a large room.
    let onclick = set_editing.reform(move |_: MouseEvent| {
        dispatch.emit(Action::Select(SelectAction::Node(Some(holder))));
        true
    });
    // Closing the field drops the typed text. If the field had the focus, the cell's button gets it.
    let on_cancel = set_editing.reform({
        let cell = cell.clone();
        let on_type = on_type.clone();
        move |()| {
            on_type.emit(None);
            if cell
                .cast::<web_sys::Element>()
                .is_some_and(|cell| cell.matches(":focus-within") == Ok(true))
            {
                focus_first(&cell, ".changes");
            }
            false
        }
    });
    let on_title = props.dispatch.reform({
        let close = on_cancel.clone();
        move |title| {
            close.emit(());
            Action::Room(RoomAction::SetFavourite(holder, title))
        }
    });

    let on_leave = set_editing.reform(|()| false);
    let tooltip = match &typed {
        Some(draft) => format!("{}: click to go on with your draft, {draft}", props.title),
        None => format!("{}: click to type another", props.title),
    };

    html! {
        <td class="title" ref={cell}>
            <button
                type="button"
                class="changes"
                translate="no"
                tabindex={tab_index(props.is_tab_stop && !*is_editing)}
                title={tooltip}
                aria-label={format!("{}: change the favourite of {}", props.title, props.holder_name)}
                {onclick}
            >
                <span>{ &props.title }</span>
                if typed.is_some() { <small class="draft-mark">{ "draft" }</small> } else { { icon(lucide::PENCIL) } }
            </button>
            if *is_editing {
                <FavouriteField
                    holder={props.holder_name.to_string()}
                    title={&props.title}
                    status={props.status}
                    {on_title}
                    {on_cancel}
                    {on_leave}
                    {typed}
                    {on_type}
                />
            }
        </td>
    }
}

/// The button that asks why the node knows a row's book, or why it does not.
fn why_button(props: &BooksTableProps, row: &TableRow) -> Html {
    let knows_newest = matches!(row.state, RowState::JustLearnt | RowState::Current);
    let question = if knows_newest || row.person.id == props.holder {
        "Why?"
    } else {
        "Why not?"
    };
    html! {
        <button
            type="button"
            class="inline"
            aria-label={format!("{question} {} about {}", props.holder_name, row.person.name)}
            onclick={send_on_click(&props.dispatch, Action::Select(SelectAction::Ask(props.holder, row.person.id)))}
        >
            { question }
        </button>
    }
}
