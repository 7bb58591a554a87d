//! Scrolling among the cards: which of them are in sight, and bringing others there.

use std::ops::Range;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::analysis::snapshot::Snapshot;
use crate::base::time::SimTime;
use crate::page::action::Action;
use crate::page::cards::NamedCard;
use crate::page::cards::action::CardsAction;
use crate::page::cards::geometry::pane::Grid;

/// The part of a card that may show at an edge without counting as in sight, in CSS pixels.
const SLIVER_PX: f64 = 12.0;

/// The indexes of the full cards on the screen.
#[derive(Clone, PartialEq)]
struct InSight {
    at_least_partly: Range<usize>,
    wholly: Range<usize>,
}

/// Returns the indexes of those of `count` full cards that are wholly on the screen. It reports to the app those of which any part is. The
/// pane scrolls, or on a phone the page.
#[hook]
pub(super) fn use_cards_in_sight(
    container: &NodeRef,
    dispatch: &Callback<Action>,
    count: usize,
    grid: &Grid,
    height: f64,
) -> Range<usize> {
    let columns = grid.columns;
    let all = move || InSight {
        at_least_partly: 0..count,
        wholly: 0..count,
    };
    let in_sight = use_state_eq(all);
    let container = container.clone();
    let setter = in_sight.setter();
    use_effect_with((count, columns, grid.card.1, height), move |_| {
        let measure = move || {
            let measured = container
                .cast::<Element>()
                .and_then(|pane| measure_in_sight(&pane, count, columns));
            setter.set(measured.unwrap_or_else(all));
        };
        measure();
        let listeners = ["scroll", "resize"].map(|name| {
            let measure = measure.clone();
            let options = EventListenerOptions::run_in_capture_phase();
            web_sys::window().map(|window| {
                EventListener::new_with_options(&window, name, options, move |_| measure())
            })
        });
        move || drop(listeners)
    });
    let dispatch = dispatch.clone();
    use_effect_with(in_sight.at_least_partly.clone(), move |in_sight| {
        dispatch.emit(Action::Cards(CardsAction::InSight(in_sight.clone())));
    });
    in_sight.wholly.clone()
}

/// Returns the indexes of the cards that are inside both the pane and the window; `None` while there are none to measure.
fn measure_in_sight(pane: &Element, count: usize, columns: usize) -> Option<InSight> {
    let window_height = web_sys::window()
        .filter(|_| count > 0)?
        .inner_height()
        .ok()?
        .as_f64()?;
    let list = pane.first_element_child()?.get_bounding_client_rect();
    let pane = pane.get_bounding_client_rect();
    let row_height = list.height() / count.div_ceil(columns) as f64;
    let row_at = |y: f64| (y - list.top()) / row_height;
    let top = pane.top().max(0.0);
    let bottom = pane.bottom().min(window_height);
    let index = |row: f64| (row as usize).saturating_mul(columns).min(count);

    let first_whole_row = row_at(top - SLIVER_PX).ceil();
    // A card that is higher than the pane counts once its head is in sight.
    let end_row = row_at(bottom + SLIVER_PX).max(first_whole_row + 1.0);
    Some(InSight {
        at_least_partly: index(row_at(top + SLIVER_PX))
            ..index(row_at(bottom - 2.0 * SLIVER_PX).ceil()),
        wholly: index(first_whole_row)..index(end_row),
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct OutOfSightProps {
    /// The pane.
    pub container: NodeRef,
    /// The numbers of cards that are out of sight.
    pub above: usize,
    pub below: usize,
}

/// The line below whole rows of cards that counts the others, and scrolls to them. The keyboard has the arrow keys for that.
#[component]
pub(super) fn OutOfSight(props: &OutOfSightProps) -> Html {
    let page_link = |count: usize, label: &str, direction: i32| {
        let container = props.container.clone();
        let onclick = move |_| {
            if let Some(pane) = container.cast::<Element>() {
                pane.set_scroll_top(pane.scroll_top() + direction * pane.client_height());
            }
        };
        html! { if count > 0 { <span {onclick}>{ format!("{count} more {label}") }</span> } }
    };
    html! {
        <p class="out-of-sight" aria-hidden="true">
            { page_link(props.above, "above ↑", -1) }
            { page_link(props.below, "below ↓", 1) }
        </p>
    }
}

/// Scrolls back to the top whenever the time becomes zero, as when another room is opened.
#[hook]
pub(super) fn use_scroll_to_top_at_start(container: &NodeRef, now: SimTime) {
    let container = container.clone();
    use_effect_with(now == SimTime::ZERO, move |is_at_start| {
        if let Some(container) = container.cast::<Element>().filter(|_| *is_at_start) {
            scrolling_list(&container).set_scroll_top(0);
        }
    });
}

/// Scrolls to the card of the node that the user's latest command names.
#[hook]
pub(super) fn use_scroll_to_named(
    container: &NodeRef,
    named: Option<NamedCard>,
    snapshot: &Rc<Snapshot>,
) {
    let container = container.clone();
    let snapshot = Rc::clone(snapshot);
    use_effect_with(named, move |named| {
        if let Some((container, named)) = container.cast::<Element>().zip(*named) {
            // A new card is rendered after this component.
            Timeout::new(0, move || {
                scroll_to_card(&container, named, &snapshot);
            })
            .forget();
        }
    });
}

/// Returns the callback for clicks in the pane. When tables unfold or fold, all cards move, and the one that was pressed stays in sight.
#[hook]
pub(super) fn use_keep_pressed_card(
    container: &NodeRef,
    has_unfolded_tables: bool,
) -> Callback<MouseEvent> {
    let pressed = use_mut_ref(|| None::<Element>);
    let container = container.clone();
    let kept = Rc::clone(&pressed);
    use_effect_with(has_unfolded_tables, move |_| {
        if let Some((container, card)) = container.cast::<Element>().zip(kept.take()) {
            scroll_into_list(&container, &card);
        }
    });

    Callback::from(move |event: MouseEvent| {
        let card = event.target_unchecked_into::<Element>().closest(".card");
        pressed.replace(card.ok().flatten());
    })
}

/// Returns the element that scrolls the list of cards.
fn scrolling_list(container: &Element) -> Element {
    let tiles = container.query_selector(".mixed > .cards").ok().flatten();
    tiles.unwrap_or_else(|| container.clone())
}

/// Scrolls the list of cards, and nothing around it, until a node's card is fully visible; `None` if the node is not in the room.
fn scroll_to_card(container: &Element, named: NamedCard, snapshot: &Snapshot) -> Option<()> {
    let list = scrolling_list(container);
    let Some(name_button) = container
        .query_selector(&format!("#card-{}", named.node.0))
        .ok()?
    else {
        // Its tile comes when the list is scrolled to its place.
        let index = snapshot
            .nodes
            .iter()
            .position(|node| node.id == named.node)?;
        let middle = f64::from(list.scroll_height()) * index as f64 / snapshot.nodes.len() as f64;
        list.set_scroll_top(middle as i32 - list.client_height() / 2);
        return Some(());
    };
    scroll_into_list(&list, &name_button.closest(".card").ok()??);
    Some(())
}

/// Scrolls a list as little as it takes to show a card. On a phone the list does not scroll, and the page stays where it is.
fn scroll_into_list(list: &Element, card: &Element) {
    let card = card.get_bounding_client_rect();
    let bounds = list.get_bounding_client_rect();
    let shift_px = (card.bottom() - bounds.bottom())
        .max(0.0)
        .min(card.top() - bounds.top());
    // Rows of full cards snap into place.
    list.set_scroll_top(list.scroll_top() + shift_px.ceil() as i32);
}
