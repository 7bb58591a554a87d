//! A show of hands: the teacher enters how many chose each guess, and the answer shows them as bars.

use yew::prelude::*;

use crate::components::widgets::handlers::target_value;
use crate::components::widgets::lucide::{self, icon};

/// The most hands for a guess.
const HANDS_MAX: u32 = 9_999;

/// The number of hands for each guess; 0 if none was entered.
pub(super) type HandCounts = Vec<u32>;

/// A number field for each guess.
pub(super) fn hand_count_inputs(
    guesses: &[String],
    hands: &[u32],
    on_change: &Callback<HandCounts>,
) -> Html {
    let fields = guesses.iter().enumerate().map(|(index, guess)| {
        html! {
            <label>
                <span>{ guess }</span>
                { hand_count_input(guess.clone(), index, guesses.len(), hands, on_change) }
            </label>
        }
    });
    html! {
        <section class="lesson-aside hands" aria-label="Show of hands">
            <h2>{ "How many chose each?" }</h2>
            { for fields }
        </section>
    }
}

/// The number field for one of `guess_count` guesses, with its accessible name.
pub(super) fn hand_count_input(
    name: String,
    index: usize,
    guess_count: usize,
    hands: &[u32],
    on_change: &Callback<HandCounts>,
) -> Html {
    let mut counts = hands.to_vec();
    counts.resize(guess_count, 0);
    let value = Some(counts[index])
        .filter(|count| *count > 0)
        .map(|count| count.to_string());

    let oninput = on_change.reform(move |event: InputEvent| {
        let mut counts = counts.clone();
        let count = target_value(&event).parse::<f64>().unwrap_or_default();
        counts[index] = (count as u32).min(HANDS_MAX);
        counts
    });

    // `data-place` names a focus slot: when the field disappears, the button with the same slot gets the focus.
    html! {
        <input
            aria-label={name}
            data-place="play"
            type="number"
            inputmode="numeric"
            min="0"
            max={HANDS_MAX.to_string()}
            placeholder="0"
            value={value.unwrap_or_default()}
            {oninput}
        />
    }
}

/// A bar for each guess; nothing if no hand was raised.
pub(super) fn result_bars(guesses: &[String], right_index: usize, hands: &[u32]) -> Html {
    let highest_count = hands.iter().copied().max().unwrap_or_default();
    if highest_count == 0 {
        return Html::default();
    }
    let rows = guesses.iter().zip(hands).enumerate().map(|(index, (guess, count))| {
        html! {
            <li class={classes!((index == right_index).then_some("right"))}>
                <span>
                    { guess }
                    if index == right_index { { icon(lucide::CHECK) }<span class="unseen">{ ", right" }</span> }
                </span>
                <b>{ count }</b>
                <i style={format!("width: {}%", count * 100 / highest_count)} />
            </li>
        }
    });
    let right_count = hands.get(right_index).copied().unwrap_or_default();
    html! {
        <section class="lesson-aside hands" aria-label="Show of hands">
            <h2>{ format!("{right_count} of {} guessed right", hands.iter().sum::<u32>()) }</h2>
            <ul>{ for rows }</ul>
        </section>
    }
}
