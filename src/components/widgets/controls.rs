//! The page's basic elements: buttons, selects, checkboxes, fields and table rows.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::handlers::{target_selected_index, target_value};
use super::keys::{key_of, renewed_with};
use crate::page::action::Action;
use crate::page::inspector::action::{InspectorAction, LogAction};
use crate::page::share::action::{FileKind, Format, ShareAction, Sheet};

/// The number of steps in which the style sheet fills a bar, by its attribute `data-level`.
pub(crate) const BAR_LEVEL_MAX: u32 = 20;

/// Returns the `tabindex` of an element that can take the focus, and that the Tab key stops at or skips.
pub(crate) fn tab_index(is_tab_stop: bool) -> &'static str {
    if is_tab_stop { "0" } else { "-1" }
}

/// Returns a click handler that sends `action`.
pub(crate) fn send_on_click(dispatch: &Callback<Action>, action: Action) -> Callback<MouseEvent> {
    dispatch.reform(move |_: MouseEvent| action.clone())
}

/// Returns a click handler that sends several actions, in order.
pub(crate) fn send_all_on_click(
    dispatch: &Callback<Action>,
    actions: impl Into<Vec<Action>>,
) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    let actions = actions.into();
    Callback::from(move |_| {
        for action in &actions {
            dispatch.emit(action.clone());
        }
    })
}

/// A button with a text label. With another label it is another element: it never changes its meaning under the focus.
pub(crate) fn button(
    dispatch: &Callback<Action>,
    class: &'static str,
    label: impl Into<AttrValue>,
    action: Action,
) -> Html {
    let label = label.into();
    renewed_with(
        &label,
        html! { <button type="button" {class} onclick={send_on_click(dispatch, action)}>{ &label }</button> },
    )
}

/// A section that is closed until its title is clicked.
pub(crate) fn folded_section(title: &'static str, content: Html) -> Html {
    html! { <details class="fold"><summary>{ title }</summary>{ content }</details> }
}

/// The buttons that save a picture as a file.
pub(crate) fn save_picture_buttons(dispatch: &Callback<Action>, figure: Sheet) -> Html {
    let save_button = |label, format| {
        let kind = FileKind::Picture(figure, format);
        button(
            dispatch,
            "small",
            label,
            Action::Share(ShareAction::Download(kind)),
        )
    };
    html! {
        <span class="saves">
            { save_button("Save as SVG", Format::Svg) }
            { save_button("Save as PNG", Format::Png) }
        </span>
    }
}

/// A button that is on or off; without an action it is disabled. It is renewed like a [`button`].
pub(crate) fn toggle_button(
    dispatch: &Callback<Action>,
    class: &'static str,
    label: impl Into<AttrValue>,
    is_on: bool,
    action: Option<Action>,
) -> Html {
    let label = label.into();
    let disabled = action.is_none();
    let onclick = action.map(|action| send_on_click(dispatch, action));
    renewed_with(
        &label,
        html! { <button type="button" {class} {disabled} aria-pressed={is_on.to_string()} {onclick}>{ &label }</button> },
    )
}

/// A select with a label. `selected_index` is the index of the selected option, and `on_choice` gets that of a new one.
pub(crate) fn labelled_select(
    id: &'static str,
    class: &'static str,
    label: &'static str,
    options: Vec<AttrValue>,
    selected_index: usize,
    on_choice: Callback<usize>,
) -> Html {
    html! { <Select {id} {class} {label} {options} {selected_index} {on_choice} /> }
}

/// Returns the index of a value among the options of a [`labelled_select`]; 0 if it is none of them.
pub(crate) fn index_or_zero<T: PartialEq>(options: impl IntoIterator<Item = T>, value: T) -> usize {
    options
        .into_iter()
        .position(|option| option == value)
        .unwrap_or(0)
}

/// The button that stops a running job, or continues a stopped one. `action_for_running` returns the action for either.
pub(crate) fn stop_or_continue_button(
    dispatch: &Callback<Action>,
    is_running: bool,
    action_for_running: fn(bool) -> Action,
) -> Html {
    let label = if is_running { "Stop" } else { "Go on" };
    button(dispatch, "", label, action_for_running(!is_running))
}

#[derive(PartialEq, Properties)]
struct SelectProps {
    id: &'static str,
    class: &'static str,
    label: &'static str,
    options: Vec<AttrValue>,
    selected_index: usize,
    on_choice: Callback<usize>,
}

#[component]
fn Select(props: &SelectProps) -> Html {
    let select = use_node_ref();
    // After the first choice by a user, a select ignores the `selected` attributes of its options.
    use_effect_with(
        (select.clone(), props.selected_index, props.options.len()),
        |(select, selected_index, _)| {
            if let Some(select) = select.cast::<HtmlSelectElement>() {
                select.set_selected_index(i32::try_from(*selected_index).unwrap_or(0));
            }
        },
    );
    let onchange = props
        .on_choice
        .reform(|event: Event| target_selected_index(&event));
    let options = props.options.iter().enumerate().map(|(index, option)| {
        html! { <option key={key_of(index)} selected={index == props.selected_index}>{ option }</option> }
    });
    html! {
        <label class={props.class}>
            <span>{ props.label }</span>
            <select id={props.id} ref={select} {onchange}>{ for options }</select>
        </label>
    }
}

/// A checkbox with a label.
pub(crate) fn checkbox(
    id: &'static str,
    label: &'static str,
    is_checked: bool,
    on_check: Callback<bool>,
) -> Html {
    let onchange = on_check.reform(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        input.checked()
    });
    html! {
        <label class="field"><input {id} type="checkbox" checked={is_checked} {onchange} /><span>{ label }</span></label>
    }
}

/// The search field that filters the log and the messages in flight.
pub(crate) fn log_filter_field(
    dispatch: &Callback<Action>,
    id: &'static str,
    label: &'static str,
    text: &str,
) -> Html {
    let oninput = dispatch.reform(|event: InputEvent| {
        Action::Inspector(InspectorAction::Log(LogAction::Filter(target_value(
            &event,
        ))))
    });
    html! {
        <input
            {id}
            class="filter"
            type="search"
            placeholder="Filter"
            aria-label={label}
            value={text.to_owned()}
            {oninput}
        />
    }
}

/// The column headers of a table.
pub(crate) fn table_head(class: &'static str, labels: &[&'static str]) -> Html {
    let labels = labels.iter().map(|label| {
        html! { <th scope="col">{ *label }</th> }
    });
    html! { <thead {class}><tr>{ for labels }</tr></thead> }
}

/// The column headers of a table whose columns the style sheet knows by name: each is a CSS class and a label.
pub(crate) fn named_table_head(columns: &[(&'static str, &'static str)]) -> Html {
    let headers = columns
        .iter()
        .map(|&(class, label)| html! { <th scope="col" {class}>{ label }</th> });
    html! { <thead><tr>{ for headers }</tr></thead> }
}

/// A table row: its header, then its cells, each with its CSS class. It has no key, because headers may repeat.
pub(crate) fn table_row(
    class: &'static str,
    header: impl Into<AttrValue>,
    cells: impl IntoIterator<Item = (&'static str, AttrValue)>,
) -> Html {
    table_row_with_last_cells(class, header, cells, Html::default())
}

/// A table row of numbers, after its header.
pub(crate) fn number_row(
    header: impl Into<AttrValue>,
    cells: impl IntoIterator<Item = String>,
) -> Html {
    table_row(
        "",
        header,
        cells.into_iter().map(|text| ("number", text.into())),
    )
}

/// A table row as in [`table_row`], with further cells at its end.
pub(crate) fn table_row_with_last_cells(
    class: &'static str,
    header: impl Into<AttrValue>,
    cells: impl IntoIterator<Item = (&'static str, AttrValue)>,
    last_cells: Html,
) -> Html {
    let header: AttrValue = header.into();
    html! { <tr {class}><th scope="row">{ header }</th>{ for cells.into_iter().map(table_cell) }{ last_cells }</tr> }
}

/// A table cell, given as CSS class and text. Its tooltip repeats the text, which may be cut off.
pub(crate) fn table_cell((class, text): (&'static str, AttrValue)) -> Html {
    html! { <td {class} title={text.clone()}>{ text }</td> }
}

/// A paragraph with a CSS class.
pub(crate) fn paragraph(class: &'static str, text: impl Into<AttrValue>) -> Html {
    html! { <p {class}>{ text.into() }</p> }
}
