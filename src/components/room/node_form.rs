//! The form for a new node: in the free cell among the cards, and in the toolbar.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::components::widgets::floating::focus_first;
use crate::components::widgets::handlers::{send_on_submit, target_value, use_select_synced_to};
use crate::components::widgets::keys::renewed_with;
use crate::page::action::{Action, FormAction, RoomAction};
use crate::page::room::node_form::NodeFormView;

#[derive(PartialEq, Properties)]
pub(crate) struct NodeFormProps {
    pub dispatch: Callback<Action>,
    /// `None` outside the page, where there is no form.
    pub view: Option<Rc<NodeFormView>>,
    #[prop_or_default]
    pub takes_focus: bool,
}

/// The form. The app keeps what is typed, so nothing is lost when the cell moves or the menu closes.
#[component]
pub(crate) fn NodeForm(props: &NodeFormProps) -> Html {
    let root = use_node_ref();
    let view = props.view.clone();
    let introducer = view.as_ref().and_then(|view| view.introducer.clone());
    let select = use_select_synced_to(introducer.as_deref().unwrap_or_default().to_owned(), true);
    use_effect_with((root.clone(), props.takes_focus), |(root, takes_focus)| {
        // The menu around the form opens only after its click has ended.
        let root = root.clone();
        let timer =
            takes_focus.then(|| Timeout::new(0, move || focus_first(&root, "input").unwrap_or(())));
        move || drop(timer)
    });
    let Some(view) = view else {
        return Html::default();
    };

    let send = |action: fn(String) -> FormAction| {
        props
            .dispatch
            .reform(move |text| Action::Room(RoomAction::Form(action(text))))
    };
    let field =
        |label: &'static str, class: &'static str, value: &str, placeholder: String, action| {
            html! {
                <label {class}>
                    <span>{ label }</span>
                    <input
                        value={value.to_owned()}
                        {placeholder}
                        inputmode={(class == "port").then_some("numeric")}
                        autocapitalize={(class == "name").then_some("none")}
                        autocomplete="off"
                        spellcheck="false"
                        oninput={send(action).reform(|event: InputEvent| target_value(&event))}
                    />
                </label>
            }
        };
    let option = |name: &Rc<str>| {
        renewed_with(
            name,
            html! {
                <option value={name.to_string()} selected={Some(name) == introducer.as_ref()} translate="no">
                    { &**name }
                </option>
            },
        )
    };

    let draft = &view.draft;
    let onsubmit = send_on_submit(&props.dispatch, || {
        Action::Room(RoomAction::Form(FormAction::Submit))
    });
    html! {
        <form
            class="node-form"
            aria-label="Add a node"
            ref={root}
            data-stays={view.command.is_err().then_some("")}
            {onsubmit}
        >
            <strong>{ "Add a node" }</strong>
            { field("Name", "name", &draft.name, view.usual_name.clone(), FormAction::Name) }
            { field("Port", "port", &draft.port, view.usual_port.to_string(), FormAction::Port) }
            { field("Favourite book", "book", &draft.book, "any".to_owned(), FormAction::Book) }
            <label class="introducer">
                <span>{ "Joins through" }</span>
                <select
                    ref={select}
                    onchange={send(FormAction::Introducer).reform(|event: Event| target_value(&event))}
                >
                    <>{ for view.introducers.iter().map(option) }</>
                    <option value="" selected={introducer.is_none()}>{ "nobody" }</option>
                </select>
            </label>
            <button type="submit">{ "Add" }</button>
            <p class="form-command">
                { match &view.command {
                    Ok(line) => html! { <code translate="no">{ format!("watercooler {line}") }</code> },
                    Err(sentence) => html! { <span class="refused" role="alert">{ sentence }</span> },
                } }
            </p>
        </form>
    }
}
