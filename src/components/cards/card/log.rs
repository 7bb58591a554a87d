//! The log on a full card. It draws the lines that can be seen, and the others once the user can scroll to them.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::analysis::card_log::LogLine;
use crate::analysis::highlight::Pointed;
use crate::components::widgets::controls::tab_index;
use crate::components::widgets::floating::focus_first;
use crate::components::widgets::handlers::{consume_event, open_message_action, state_setter};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::popover::{is_within, move_focus};
use crate::draw::geometry::width_of;
use crate::page::action::Action;
use crate::page::cards::short_log::with_news_in_sight;

/// The width of a line's arrow, colon and gaps, relative to the size of its letters.
const AROUND_WORDS: f64 = 2.6;

#[derive(PartialEq, Properties)]
pub(super) struct CardLogProps {
    pub dispatch: Callback<Action>,
    pub holder_name: Rc<str>,
    /// Latest first.
    pub lines: Vec<Rc<LogLine>>,
    /// The lines that can be seen at once.
    pub visible_count: usize,
    /// The width of a line, relative to the size of its letters.
    pub line_width: f64,
    /// The id of the line that stays in sight.
    pub news_line: Option<u64>,
    pub is_playing: bool,
    /// The pointer is on the card.
    pub is_hovered: bool,
    pub is_tab_stop: bool,
    /// The number of the message that is open.
    pub open_message: Option<u64>,
}

/// The log. It stands still during playback while the user points at it, is on one of its lines by keyboard, or reads further back. When
/// the user leaves it, it shows the latest lines again.
#[component]
pub(super) fn CardLog(props: &CardLogProps) -> Html {
    let list = use_node_ref();
    let has_focus = use_state_eq(|| false);
    let is_scrolled = use_state_eq(|| false);
    let is_pointed_at = use_state_eq(|| false);
    let is_focus_on_line = use_state_eq(|| false);
    let is_in_use = props.is_hovered || *has_focus;
    let is_held = props.is_playing && (*is_scrolled || *is_pointed_at || *is_focus_on_line);

    let shown = use_shown_lines(props, is_held);
    use_scroll_reset(&list, props.is_playing && *is_scrolled && !is_in_use);

    let drawn_count = if is_in_use || *is_scrolled {
        usize::MAX
    } else {
        props.visible_count
    };
    // Moving the news line into sight would upset the keyboard's order.
    let news_line = props.news_line.filter(|_| !*has_focus);

    let onkeydown = {
        let list = list.clone();
        move |event: KeyboardEvent| navigate_lines(&list, event)
    };
    let onfocusin = {
        let has_focus = has_focus.setter();
        let is_focus_on_line = is_focus_on_line.setter();
        move |event: FocusEvent| {
            has_focus.set(true);
            is_focus_on_line.set(is_within(&event, ".card-log li"));
        }
    };
    let onfocusout = move |_| {
        has_focus.set(false);
        is_focus_on_line.set(false);
    };

    let shown = shown.borrow();
    let digits = time_digits(&shown);
    let is_behind = shown.first() != props.lines.first();
    let ordered = with_news_in_sight(&shown, news_line, props.visible_count);
    let items = ordered
        .into_iter()
        .take(drawn_count)
        .map(|line| keyed_item(props, line));
    html! {
        <div class="card-events">
            <ol
                ref={list}
                class="card-log scrolls"
                style={format!("--digits: {digits}")}
                aria-label={format!("Log of {}, latest first", props.holder_name)}
                tabindex={tab_index(props.is_tab_stop)}
                {onkeydown}
                {onfocusin}
                {onfocusout}
                // A click gives no line the focus, which would keep the log still after the pointer has left.
                onmousedown={|event: MouseEvent| if is_within(&event, ".card-log li") { event.prevent_default() }}
                // Only a move or a press counts as pointing, not entering: a new card can appear under a pointer that rests.
                onpointermove={state_setter(&is_pointed_at).reform(|_| true)}
                onpointerdown={state_setter(&is_pointed_at).reform(|_| true)}
                onpointerleave={state_setter(&is_pointed_at).reform(|_| false)}
                onscroll={state_setter(&is_scrolled).reform(|event: Event| event.target_unchecked_into::<Element>().scroll_top() > 0)}
            >
                { for items }
            </ol>
            if is_behind { <span class="card-log-waits" aria-hidden="true">{ "The log waits for you" }</span> }
        </div>
    }
}

/// Returns the lines to show: the latest, or while the log `is_held` those that it had before.
#[hook]
fn use_shown_lines(props: &CardLogProps, is_held: bool) -> Rc<RefCell<Vec<Rc<LogLine>>>> {
    let shown = use_mut_ref(Vec::<Rc<LogLine>>::new);
    if !is_held {
        shown.borrow_mut().clone_from(&props.lines);
    }
    shown
}

/// Scrolls the list back to its latest lines whenever `must_reset` becomes true.
#[hook]
fn use_scroll_reset(list: &NodeRef, must_reset: bool) {
    let list = list.clone();
    use_effect_with(must_reset, move |must_reset| {
        if *must_reset && let Some(list) = list.cast::<Element>() {
            list.set_scroll_top(0);
        }
    });
}

/// Returns the number of digits that the column of times needs for whole seconds: at least two, or none in an empty log.
fn time_digits(lines: &[Rc<LogLine>]) -> u32 {
    // The latest time is the widest.
    let Some(latest) = lines.first() else {
        return 0;
    };
    let seconds = latest.at.as_micros() / 1_000_000;
    seconds.max(10).ilog10() + 1
}

/// Returns the list item for a line, with the line's id as its key.
fn keyed_item(props: &CardLogProps, line: &Rc<LogLine>) -> Html {
    let is_open = props
        .open_message
        .is_some_and(|number| line.messages.contains(&number));
    let [partner, content, outcome] =
        [&line.partner, &line.content, &line.outcome].map(|words| width_of(words));
    let spare = props.line_width - AROUND_WORDS - partner - content;
    let is_tight = spare < outcome;
    // The arrow of an outgoing line says "sent", so that word goes first.
    let is_crowded = if line.is_outgoing {
        spare < 0.0
    } else {
        is_tight
    };
    html! { <LogItem key={key_of(line.id())} dispatch={&props.dispatch} {line} {is_open} {is_tight} {is_crowded} /> }
}

/// Moves the focus among the lines that have messages. From the list itself, the arrow keys and Enter lead to the latest line.
/// Other keys that scroll are kept from the rest of the page.
fn navigate_lines(list: &NodeRef, event: KeyboardEvent) {
    let is_focus_on_line = is_within(&event, ".card-log li");
    match &*event.key() {
        key @ ("ArrowDown" | "ArrowUp") if is_focus_on_line => {
            move_focus(list, &event, key == "ArrowUp");
            consume_event(&event);
        }
        key @ ("ArrowDown" | "ArrowUp" | "Enter") if !is_focus_on_line => {
            focus_first(list, "button");
            // Enter goes on to press the line that has the focus now.
            if key != "Enter" {
                consume_event(&event);
            }
        }
        _ => stop_scroll_key_propagation(event),
    }
}

#[derive(PartialEq, Properties)]
struct LogItemProps {
    dispatch: Callback<Action>,
    line: Rc<LogLine>,
    /// One of the line's messages is the open one.
    is_open: bool,
    /// It has no room for all its words. The style sheet decides which of them go.
    is_tight: bool,
    /// That is so even without an outcome that the arrow implies.
    is_crowded: bool,
}

/// Returns the columns of a line: its time, its partner with its content, and its outcome.
fn line_columns(line: &LogLine) -> Html {
    let tenths = line.at.as_micros() / 100_000;
    let (arrow, direction) = if line.is_outgoing {
        ("→ ", "to ")
    } else {
        ("← ", "from ")
    };
    let colon = if line.content.is_empty() { "" } else { ": " };
    html! {
        <>
            <span class="at">{ format!("{}.{}", tenths / 10, tenths % 10) }</span>
            <span
                class={classes!("what", line.is_print.then_some("printed"))}
                translate={(line.is_print || !line.partner.is_empty()).then_some("no")}
            >
                if !line.partner.is_empty() {
                    <span aria-hidden="true">{ arrow }</span>
                    <span class="unseen">{ direction }</span>
                    <span class={(!line.content.is_empty()).then_some("partner")}>
                        { format!("{}{colon}", line.partner) }
                    </span>
                }
                { &line.content }
            </span>
            <span class="outcome">{ &line.outcome }</span>
        </>
    }
}

/// A line of the log. If it is about messages, a click opens them. It is a component so that only new lines are rendered.
#[component]
fn LogItem(props: &LogItemProps) -> Html {
    let line = &props.line;
    let columns = line_columns(line);
    let clicked_line = Rc::clone(line);
    let onclick = props.dispatch.reform(move |event: MouseEvent| {
        open_message_action(&event, clicked_line.messages.clone())
    });
    let class = classes!(
        format!("tone-{}", line.tone.name()),
        props.is_open.then_some("open"),
        props.is_tight.then_some("tight"),
        props.is_crowded.then_some("crowded"),
        line.is_outgoing.then_some("outgoing")
    );
    html! {
        <li {class} title={line.sentence.clone()} data-point={Pointed::Entry(line.number).to_string()}>
            if line.messages.is_empty() {
                <div class="line">{ columns }</div>
            } else {
                <button type="button" class="line" tabindex="-1" {onclick}>{ columns }</button>
            }
        </li>
    }
}

/// Keeps the keys that scroll a part from going to other cards, or moving the time.
#[expect(clippy::needless_pass_by_value, reason = "it is a callback")]
pub(super) fn stop_scroll_key_propagation(event: KeyboardEvent) {
    if ["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"].contains(&&*event.key()) {
        event.stop_propagation();
    }
}
