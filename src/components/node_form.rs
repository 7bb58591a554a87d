//! The forms for new nodes: one with a name, or many in a shape.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::command::{Command, NODES_MAX, Setting};
use crate::components::widgets::context::use_page;
use crate::components::widgets::floating::focus_first;
use crate::components::widgets::handlers::{
    send_on_submit, store_on_input, target_value, use_select_synced_to,
};
use crate::components::widgets::keys::renewed_with;
use crate::page::action::Action;
use crate::page::node_form::action::FormAction;
use crate::page::node_form::form::{NodeFormView, SHAPES};

/// The number of nodes that are added at once, unless the user types another.
const USUAL_COUNT: u32 = 12;

#[derive(PartialEq, Properties)]
pub(crate) struct NodeFormProps {
    pub dispatch: Callback<Action>,
    /// `None` until the model has computed it.
    pub view: Option<Rc<NodeFormView>>,
    #[prop_or_default]
    pub takes_focus: bool,
}

/// The form. The app keeps what is typed, so nothing is lost when the menu closes.
#[component]
pub(crate) fn NodeForm(props: &NodeFormProps) -> Html {
    let root = use_node_ref();
    let view = props.view.clone();
    let introducer = view.as_ref().and_then(|view| view.introducer.clone());
    let select = use_select_synced_to(introducer.as_deref().unwrap_or_default().to_owned());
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
            .reform(move |text| Action::Form(action(text)))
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
    let onsubmit = send_on_submit(&props.dispatch, || Action::Form(FormAction::Submit));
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
                    Ok(command) => html! { <code translate="no">{ format!("watercooler {command}") }</code> },
                    Err(sentence) => html! { <span class="refused" role="alert">{ sentence }</span> },
                } }
            </p>
        </form>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ManyNodesFormProps {
    pub dispatch: Callback<Action>,
    /// The typed number, which outlasts the menu.
    pub count: UseStateHandle<String>,
}

/// The form for many nodes at once.
#[component]
pub(super) fn ManyNodesForm(props: &ManyNodesFormProps) -> Html {
    let count = &props.count;
    let shape = use_node_ref();
    let page = use_page();
    let space = (NODES_MAX as usize)
        .saturating_sub(page.snapshot.nodes.len())
        .to_string();
    let current = page.snapshot.topology;
    let mut shapes = Vec::from(SHAPES.map(|(topology, label)| (topology, label.to_owned())));
    if shapes.iter().all(|(topology, _)| *topology != current) {
        shapes.insert(0, (current, current.to_string()));
    }

    let onsubmit = {
        let (count, shape, shapes) = (count.clone(), shape.clone(), shapes.clone());
        send_on_submit(&props.dispatch, move || {
            // The browser has checked the field, which may say 1e2.
            let count = count
                .parse::<f64>()
                .map_or(USUAL_COUNT, |count| count as u32);
            let select = shape.cast::<HtmlSelectElement>();
            let chosen = select
                .and_then(|select| shapes.get(usize::try_from(select.selected_index()).ok()?));
            let other = chosen
                .map(|(topology, _)| *topology)
                .filter(|topology| *topology != current);
            let set_topology = other.map(Setting::Topology).map(Command::Set);
            Action::Commands(
                set_topology
                    .into_iter()
                    .chain([Command::new_nodes(count)])
                    .collect(),
            )
        })
    };
    let options = shapes.into_iter().map(|(topology, label)| {
        html! { <option value={topology.to_string()} selected={topology == current}>{ label }</option> }
    });

    html! {
        <form class="node-form many" aria-label="Add many nodes" {onsubmit}>
            <strong>{ "Add many nodes" }</strong>
            <label>
                <span>{ "How many" }</span>
                <input
                    value={(**count).clone()}
                    oninput={store_on_input(count)}
                    type="number"
                    min="1"
                    max={space}
                    placeholder={USUAL_COUNT.to_string()}
                />
            </label>
            <label><span>{ "Shape" }</span><select ref={shape}>{ for options }</select></label>
            <button type="submit" aria-label="Add them">{ "Add" }</button>
        </form>
    }
}
