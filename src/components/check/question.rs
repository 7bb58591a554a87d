//! The question: the configuration with what was read at each line, the system, and the circumstances.

use std::fmt::Write as _;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::examples;
use super::reading::Mark;
use crate::base::ratio::Ratio;
use crate::base::text::quoted;
use crate::base::time::Span;
use crate::check::safety::{Conditions, Question};
use crate::check::systems::SYSTEMS;
use crate::components::widgets::controls::labelled_select;
use crate::components::widgets::handlers::{store_on_input, target_value};
use crate::page::action::{Action, SafetyAction};

/// The least change of a text, in bytes, that counts as pasting another one.
const PASTED: usize = 200;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FormProps {
    pub(super) dispatch: Callback<Action>,
    pub(super) question: Question,
    /// The time in which a crash has to be noticed.
    pub(super) within: Option<Span>,
    /// The system that the text was read as.
    pub(super) system: Option<&'static str>,
    pub(super) marks: Vec<Mark>,
}

impl FormProps {
    fn action(&self) -> Action {
        Action::Safety(SafetyAction::Ask(self.question.clone(), self.within))
    }

    /// Returns a callback that asks the question again with a change, and returns the result of that change.
    fn changed<T: 'static, R: 'static>(&self, change: fn(&mut Self, T) -> R) -> Callback<T, R> {
        let props = self.clone();
        Callback::from(move |value| {
            let mut changed = props.clone();
            let result = change(&mut changed, value);
            if changed != props {
                props.dispatch.emit(changed.action());
            }
            result
        })
    }
}

#[component]
pub(super) fn Form(props: &FormProps) -> Html {
    let Question { text, given, .. } = &props.question;
    // The last question with a text of the user's.
    let earlier = use_mut_ref(|| None);
    let is_example = examples::is_example(text);
    if !is_example {
        *earlier.borrow_mut() = (!text.trim().is_empty()).then(|| props.action());
    }
    let earlier = earlier.borrow().clone().filter(|_| is_example);

    // A whole file has its few gossip settings anywhere, so a new one is scrolled to the first of them.
    let (window, length) = (use_node_ref(), use_mut_ref(|| 0));
    let line = props.marks.first().map_or(0, |mark| mark.line);
    use_effect_with((window.clone(), text.len()), move |(window, now)| {
        let is_new = length.replace(*now).abs_diff(*now) >= PASTED;
        let mark = window
            .cast::<Element>()
            .filter(|_| is_new)
            .and_then(|window| {
                let mark = window
                    .query_selector(&format!("#check-line-{line}"))
                    .ok()??;
                Some((window, mark.dyn_into::<HtmlElement>().ok()?))
            });
        if let Some((window, mark)) = mark {
            window.set_scroll_left(0);
            window.set_scroll_top(mark.offset_top() - 3 * mark.offset_height());
        }
    });

    let chosen = props.question.system.as_deref();
    let detected = match props.system.filter(|_| chosen.is_none()) {
        Some(name) => format!("{name} (detected)"),
        None => "Detect".to_owned(),
    };
    let names = SYSTEMS.iter().map(|system| AttrValue::from(system.name));
    let names = std::iter::once(detected.into()).chain(names).collect();
    let chosen = SYSTEMS.iter().position(|it| Some(it.name) == chosen);
    let choose = props.changed(|form, place: usize| {
        let system = place.checked_sub(1).and_then(|at| SYSTEMS.get(at));
        form.question.system = system.map(|system| system.name.to_owned());
    });
    let oninput =
        props.changed(|form, event: InputEvent| form.question.text = target_value(&event));

    let nodes = props.changed(|form, text: String| {
        let nodes = text.replace(',', "").parse().ok();
        let nodes = nodes.filter(|nodes| *nodes != Conditions::ANY_SIZE);
        let nodes = nodes.or(text.is_empty().then_some(Conditions::ANY_SIZE));
        let example = Conditions::default().nodes;
        form.question.given.nodes = nodes
            .ok_or_else(|| format!("{} is not a number of nodes, like {example}", quoted(&text)))?;
        Ok(())
    });
    let latency = props.changed(|form, text: String| {
        Span::parse(&text).map(|latency| form.question.given.latency = latency)
    });
    let loss = props.changed(|form, text: String| {
        Ratio::parse(&text).map(|loss| form.question.given.loss = loss.ppm())
    });
    let pause = props.changed(|form, text: String| {
        Span::parse(&text).map(|pause| form.question.given.pause = pause)
    });
    let within = props.changed(|form, text: String| {
        form.within = (!text.is_empty()).then(|| Span::parse(&text)).transpose()?;
        Ok(())
    });
    let size = Some(given.nodes).filter(|nodes| *nodes != Conditions::ANY_SIZE);
    let seconds = |span: Span| span.as_secs_f64().to_string();
    html! {
        <section class="check-card check-question" aria-label="Question">
            <div class="check-head">
                <h3><label for="configuration">{ "Configuration" }</label></h3>
                { labelled_select("check-system", "check-field", "System", names, chosen.map_or(0, |at| at + 1), choose) }
                { examples::menu(&props.dispatch, earlier) }
            </div>
            { editor(window, text, &props.marks, oninput) }
            <div class="check-given">
                <Field
                    label="Nodes"
                    unit=""
                    title="The size of the cluster. Without it, 3 and 20 nodes are tried"
                    value={size.map(|it| it.to_string()).unwrap_or_default()}
                    set={nodes}
                />
                <Field
                    label="Latency"
                    unit="ms"
                    title="The time that a message takes, one way"
                    value={(given.latency.as_micros() as f64 / 1e3).to_string()}
                    set={latency}
                />
                <Field
                    label="Loss"
                    unit="%"
                    title="The share of packets that are lost"
                    value={(f64::from(given.loss) / 1e4).to_string()}
                    set={loss}
                />
                <Field
                    label="Longest pause"
                    unit="s"
                    title="The longest stall that a node has to survive, such as a garbage collection"
                    value={seconds(given.pause)}
                    set={pause}
                />
                <Field
                    label="Detect within"
                    unit="s"
                    title="The time in which a crash has to be noticed, if you have such a goal"
                    value={props.within.map(seconds).unwrap_or_default()}
                    set={within}
                />
            </div>
        </section>
    }
}

/// A text area with line numbers and marks. An invisible copy of the text gives it its size, so that everything scrolls together.
fn editor(window: NodeRef, text: &str, marks: &[Mark], oninput: Callback<InputEvent>) -> Html {
    let lines: Vec<&str> = text.split('\n').collect();
    let mut numbers = String::new();
    for number in 1..=lines.len() {
        let _ = writeln!(numbers, "{number}");
    }
    let marks = marks.iter().filter_map(|mark| {
        let line = lines.get(mark.line.checked_sub(1)?)?;
        Some(html! {
            <div
                id={format!("check-line-{}", mark.line)}
                class={classes!("check-mark", mark.class())}
                style={format!("--line: {}", mark.line)}
            >
                <p><span>{ *line }</span><em>{ &mark.words }</em></p>
            </div>
        })
    });
    html! {
        <div class="check-editor" ref={window} style={format!("--digits: {}", lines.len().ilog10().max(1) + 1)}>
            <div class="check-sheet">
                <pre class="check-numbers" aria-hidden="true">{ numbers }</pre>
                <div class="check-text">
                    <div aria-hidden="true">{ for marks }<pre>{ text }{ "\n" }</pre></div>
                    <textarea
                        id="configuration"
                        wrap="off"
                        spellcheck="false"
                        autocapitalize="off"
                        autocomplete="off"
                        placeholder="Paste a whole file, flags or code"
                        value={text.to_owned()}
                        {oninput}
                    />
                </div>
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    label: &'static str,
    /// The unit of a number that is typed without one.
    unit: &'static str,
    title: &'static str,
    value: String,
    /// Takes the typed value with its unit, or refuses it in one sentence.
    set: Callback<String, Result<(), String>>,
}

/// A circumstance. It takes effect with Enter, or when it loses the focus.
#[component]
fn Field(props: &FieldProps) -> Html {
    let draft = use_state_eq(|| props.value.clone());
    let refused = use_state_eq(|| None);
    use_effect_with(props.value.clone(), {
        let (draft, refused) = (draft.clone(), refused.clone());
        move |value| {
            draft.set(value.clone());
            refused.set(None);
        }
    });
    let onchange = {
        let (draft, refused) = (draft.clone(), refused.clone());
        let (set, unit, value) = (props.set.clone(), props.unit, props.value.clone());
        Callback::from(move |event: Event| {
            let mut text = target_value(&event).replace(' ', "");
            if text.ends_with(|last: char| last.is_ascii_digit()) {
                text.push_str(unit);
            }
            let is_empty = text.is_empty();
            let result = set.emit(text);
            // The field shows the value in effect, in its own unit; a new one arrives as a property.
            let result = result.or_else(|why| if is_empty { Ok(()) } else { Err(why) });
            if result.is_ok() {
                draft.set(value.clone());
            }
            refused.set(result.err());
        })
    };
    html! {
        <>
            <label class="check-field" title={props.title}>
                <span>{ props.label }</span>
                <input
                    inputmode="decimal"
                    autocomplete="off"
                    placeholder="–"
                    aria-invalid={refused.is_some().then_some("true")}
                    value={(*draft).clone()}
                    oninput={store_on_input(&draft)}
                    {onchange}
                />
                <span>{ props.unit }</span>
            </label>
            if let Some(why) = &*refused { <p class="trouble" role="alert">{ format!("{}: {why}.", props.label) }</p> }
        </>
    }
}
