//! The question: the configuration with what was read at each line, the system, and the conditions.

use std::fmt::Write as _;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::examples;
use super::reading::LineMark;
use crate::base::ratio::Ratio;
use crate::base::text::quoted;
use crate::base::time::Span;
use crate::check::safety::{Conditions, Question, Rejoin};
use crate::check::systems::choices;
use crate::components::widgets::controls::labelled_select;
use crate::components::widgets::handlers::{store_on_input, target_value};
use crate::page::action::Action;
use crate::page::check::action::SafetyAction;

/// The least change of a text, in bytes, that counts as pasting another one.
const PASTE_BYTES_MIN: usize = 200;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct QuestionFormProps {
    pub(super) dispatch: Callback<Action>,
    pub(super) question: Question,
    /// The time in which a crash has to be noticed.
    pub(super) detection_goal: Option<Span>,
    /// The system that the text was read as.
    pub(super) detected_system: Option<&'static str>,
    /// Whether that system leaves it to the program to join again.
    pub(super) asks_rejoin: bool,
    pub(super) marks: Vec<LineMark>,
}

impl QuestionFormProps {
    /// Returns the action that asks this question.
    fn ask_action(&self) -> Action {
        Action::Safety(SafetyAction::Ask(
            self.question.clone(),
            self.detection_goal,
        ))
    }

    /// Returns a callback that applies `edit` to a copy of the form, asks again if that has changed it, and returns the result of `edit`.
    fn edit_callback<T: 'static, R: 'static>(&self, edit: fn(&mut Self, T) -> R) -> Callback<T, R> {
        let props = self.clone();
        Callback::from(move |value| {
            let mut edited = props.clone();
            let result = edit(&mut edited, value);
            if edited != props {
                props.dispatch.emit(edited.ask_action());
            }
            result
        })
    }
}

/// The form: the configuration, its system and the conditions.
#[component]
pub(super) fn QuestionForm(props: &QuestionFormProps) -> Html {
    let text = &props.question.text;
    // Asks the last question with a text of the user's.
    let own_question_action = use_mut_ref(|| None);
    let is_example = examples::is_example(text);
    if !is_example {
        *own_question_action.borrow_mut() = (!text.trim().is_empty()).then(|| props.ask_action());
    }
    let restore_action = own_question_action.borrow().clone().filter(|_| is_example);

    let editor_ref = use_node_ref();
    use_scroll_after_paste(
        &editor_ref,
        text.len(),
        props.marks.first().map_or(0, |mark| mark.line),
    );

    let chosen_name = props.question.system.as_deref();
    let detect_label = match props.detected_system.filter(|_| chosen_name.is_none()) {
        Some(name) => format!("{name} (detected)"),
        None => "Detect".to_owned(),
    };
    let system_names = choices().map(AttrValue::from);
    let option_labels = std::iter::once(detect_label.into())
        .chain(system_names)
        .collect();
    let system_index = choices().position(|name| Some(name) == chosen_name);
    let selected_option = system_index.map_or(0, |index| index + 1);
    let on_system = props.edit_callback(|form, option: usize| {
        // The first option is to detect the system.
        let system = option.checked_sub(1).and_then(|index| choices().nth(index));
        form.question.system = system.map(str::to_owned);
    });
    let oninput =
        props.edit_callback(|form, event: InputEvent| form.question.set_text(target_value(&event)));

    html! {
        <section class="check-card check-question" aria-label="Question">
            <div class="check-head">
                <h3><label for="configuration">{ "Configuration" }</label></h3>
                { labelled_select("check-system", "check-field", "System", option_labels, selected_option, on_system) }
                { examples::examples_menu(&props.dispatch, restore_action) }
            </div>
            { editor(editor_ref, text, &props.marks, oninput) }
            { condition_fields(props) }
        </section>
    }
}

/// Scrolls the editor to `first_marked_line` when its text is replaced: a whole file may have its few gossip settings anywhere.
#[hook]
fn use_scroll_after_paste(editor: &NodeRef, text_length: usize, first_marked_line: usize) {
    /// The number of lines that stay visible above the mark.
    const CONTEXT_LINES: i32 = 3;
    let previous_length = use_mut_ref(|| 0);
    use_effect_with((editor.clone(), text_length), move |(editor, length)| {
        let was_pasted = previous_length.replace(*length).abs_diff(*length) >= PASTE_BYTES_MIN;
        let Some(editor) = editor.cast::<Element>().filter(|_| was_pasted) else {
            return;
        };
        let mark = editor
            .query_selector(&format!("#check-line-{first_marked_line}"))
            .ok()
            .flatten();
        if let Some(mark) = mark.and_then(|mark| mark.dyn_into::<HtmlElement>().ok()) {
            editor.set_scroll_left(0);
            editor.set_scroll_top(mark.offset_top() - CONTEXT_LINES * mark.offset_height());
        }
    });
}

/// The fields for the conditions: the size of the cluster, its network, and what it has to survive and notice.
fn condition_fields(props: &QuestionFormProps) -> Html {
    const MICROS_PER_MILLI: f64 = 1e3;
    const PPM_PER_PERCENT: f64 = 1e4;
    let conditions = &props.question.given;
    let set_nodes = props.edit_callback(|form, text: String| {
        // An empty field means any size. The number that stands for that is not accepted as text.
        let nodes = text.replace(',', "").parse().ok();
        let nodes = nodes.filter(|nodes| *nodes != Conditions::ANY_SIZE);
        let nodes = nodes.or(text.is_empty().then_some(Conditions::ANY_SIZE));
        let example = Conditions::default().nodes;
        form.question.given.nodes = nodes
            .ok_or_else(|| format!("{} is not a number of nodes, like {example}", quoted(&text)))?;
        Ok(())
    });
    let set_latency = props.edit_callback(|form, text: String| {
        Span::parse(&text).map(|latency| form.question.given.latency = latency)
    });
    let set_loss = props.edit_callback(|form, text: String| {
        Ratio::parse(&text).map(|loss| form.question.given.loss = loss.ppm())
    });
    let set_pause = props.edit_callback(|form, text: String| {
        Span::parse(&text).map(|pause| form.question.given.pause = pause)
    });
    let set_detection_goal = props.edit_callback(|form, text: String| {
        form.detection_goal = (!text.is_empty()).then(|| Span::parse(&text)).transpose()?;
        Ok(())
    });
    let set_rejoin = props.edit_callback(|form, mut text: String| {
        // The field shows no unit, since "never" has none.
        if text.ends_with(|last: char| last.is_ascii_digit()) {
            text.push('s');
        }
        form.question.given.rejoin = (!text.is_empty())
            .then(|| Rejoin::parse(&text))
            .transpose()?;
        Ok(())
    });
    let node_count = Some(conditions.nodes).filter(|nodes| *nodes != Conditions::ANY_SIZE);
    let seconds = |span: Span| span.as_secs_f64().to_string();
    html! {
        <div class="check-given">
            <ConditionField
                label="Nodes"
                unit=""
                title="The size of the cluster. Without it, 3 and 20 nodes are tried"
                value={node_count.map(|count| count.to_string()).unwrap_or_default()}
                on_commit={set_nodes}
            />
            <ConditionField
                label="Latency"
                unit="ms"
                title="The time that a message takes, one way"
                value={(conditions.latency.as_micros() as f64 / MICROS_PER_MILLI).to_string()}
                on_commit={set_latency}
            />
            <ConditionField
                label="Loss"
                unit="%"
                title="The share of packets that are lost"
                value={(f64::from(conditions.loss) / PPM_PER_PERCENT).to_string()}
                on_commit={set_loss}
            />
            <ConditionField
                label="Longest pause"
                unit="s"
                title="The longest stall that a node has to survive, such as a garbage collection"
                value={seconds(conditions.pause)}
                on_commit={set_pause}
            />
            <ConditionField
                label="Detect within"
                unit="s"
                title="The time in which a crash has to be noticed, if you have such a goal"
                value={props.detection_goal.map(seconds).unwrap_or_default()}
                on_commit={set_detection_goal}
            />
            if props.asks_rejoin {
                <ConditionField
                    label="Rejoin"
                    unit=""
                    title="How often your program calls Join with its seed nodes again: a time like 30s, or never"
                    input_mode="text"
                    value={conditions.rejoin.map(|it| it.to_string()).unwrap_or_default()}
                    on_commit={set_rejoin}
                />
            }
        </div>
    }
}

/// A text area with line numbers and marks. An invisible copy of the text gives it its size, so that everything scrolls together.
fn editor(
    editor_ref: NodeRef,
    text: &str,
    marks: &[LineMark],
    oninput: Callback<InputEvent>,
) -> Html {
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
                <p><span>{ *line }</span><em>{ &mark.note }</em></p>
            </div>
        })
    });
    html! {
        <div class="check-editor" ref={editor_ref} style={format!("--digits: {}", lines.len().ilog10().max(1) + 1)}>
            <div class="check-sheet">
                <pre translate="no" class="check-numbers" aria-hidden="true">{ numbers }</pre>
                <div class="check-text">
                    <div aria-hidden="true">{ for marks }<pre translate="no">{ text }{ "\n" }</pre></div>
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
struct ConditionFieldProps {
    label: &'static str,
    /// The unit of a number that is typed without one.
    unit: &'static str,
    title: &'static str,
    /// The keyboard that a phone shows.
    #[prop_or("decimal")]
    input_mode: &'static str,
    value: String,
    /// Takes the typed value with its unit, or refuses it in one sentence.
    on_commit: Callback<String, Result<(), String>>,
}

/// The field for a condition. It takes effect with Enter, or when it loses the focus.
#[component]
fn ConditionField(props: &ConditionFieldProps) -> Html {
    let draft = use_state_eq(|| props.value.clone());
    let error = use_state_eq(|| None);
    use_effect_with(props.value.clone(), {
        let draft = draft.clone();
        let error = error.clone();
        move |value| {
            draft.set(value.clone());
            error.set(None);
        }
    });
    let onchange = {
        let draft = draft.clone();
        let error = error.clone();
        let on_commit = props.on_commit.clone();
        let unit = props.unit;
        let value = props.value.clone();
        Callback::from(move |event: Event| {
            let mut text = target_value(&event).replace(' ', "");
            if text.ends_with(|last: char| last.is_ascii_digit()) {
                text.push_str(unit);
            }
            let is_empty = text.is_empty();
            let result = on_commit.emit(text);
            // Emptying a field that needs a value is no error: it shows the value in effect again. A new one arrives as a property.
            let result = result.or_else(|reason| if is_empty { Ok(()) } else { Err(reason) });
            if result.is_ok() {
                draft.set(value.clone());
            }
            error.set(result.err());
        })
    };
    html! {
        <>
            <label class="check-field" title={props.title}>
                <span>{ props.label }</span>
                <input
                    inputmode={props.input_mode}
                    autocomplete="off"
                    placeholder="–"
                    aria-invalid={error.is_some().then_some("true")}
                    value={(*draft).clone()}
                    oninput={store_on_input(&draft)}
                    {onchange}
                />
                <span>{ props.unit }</span>
            </label>
            if let Some(reason) = &*error {
                <p class="trouble" role="alert">{ format!("{}: {reason}.", props.label) }</p>
            }
        </>
    }
}
