//! The race: five films side by side, and the sliders for the loss and the crashes.

use yew::prelude::*;

use super::{Exhibit, film_buttons, legend};
use crate::analysis::film;
use crate::base::english::counted;
use crate::components::widgets::handlers::target_value;
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::experiments::essay::race::Conditions;
use crate::page::essay::race::{Race, Standing};
use crate::page::essay::words::OF_RACE;

/// The step of both sliders, and their ends.
const STEP: u64 = 5;
const LOSS_PERCENT_MAX: u64 = 80;
const CRASHES_MAX: u64 = 40;

pub(super) enum Action {
    Loss(u64),
    Crashes(u64),
    AnotherRun,
    SkipOrReplay,
}

impl Exhibit for Race {
    type Topic = ();
    type Action = Action;

    fn new((): ()) -> Self {
        Self::default()
    }

    fn act(&mut self, action: Action) {
        let mut conditions = self.conditions;
        match action {
            Action::Loss(percent) => conditions.loss_percent = percent,
            Action::Crashes(count) => conditions.crashes = count,
            Action::AnotherRun => conditions.seed += 1,
            Action::SkipOrReplay if self.is_playing() => return self.skip_to_end(),
            Action::SkipOrReplay => return self.rewind(),
        }
        *self = Self::under(conditions);
    }

    fn is_playing(&self) -> bool {
        self.is_playing()
    }

    fn play(&mut self, elapsed_ms: f64) {
        self.play(elapsed_ms);
    }

    fn hold_still(&mut self) {
        self.skip_to_end();
    }

    fn work(&mut self, _: &dyn Fn() -> bool) -> bool {
        let has_work = self.has_work();
        self.work();
        has_work
    }

    fn is_ready(&self) -> bool {
        !self.has_work()
    }

    fn view(&self, act: &Callback<Action>, politeness: &'static str) -> Html {
        let Conditions {
            loss_percent,
            crashes,
            ..
        } = self.conditions;
        let loss = act.reform(Action::Loss);
        let crash = act.reform(Action::Crashes);
        let another_run = act.reform(|_| Action::AnotherRun);

        html! {
            <div class="race-figure">
                <p class="figure-headline" translate="no"><strong>{ format!("After {}", self.clock()) }</strong></p>
                <div class="race-lanes" translate="no" aria-live={if self.is_playing() { "off" } else { politeness }}>
                    { for self.standings().into_iter().map(lane) }
                </div>
                { legend(OF_RACE) }
                <div class="race-sliders">
                    { slider("Loss", format!("{loss_percent}% of the messages get lost"), (loss_percent, LOSS_PERCENT_MAX), &loss) }
                    { slider("Crashes", format!("{} crashed", counted(crashes, "node")), (crashes, CRASHES_MAX), &crash) }
                </div>
                <p class="figure-buttons">
                    { film_buttons(self.is_playing(), act.reform(|_| Action::SkipOrReplay), another_run) }
                </p>
            </div>
        }
    }
}

fn lane(
    Standing {
        method,
        address,
        picture,
        heard,
        time,
        messages,
    }: Standing,
) -> Html {
    html! {
        <div class="race-lane">
            <strong>
                <a href={address} target="_blank" rel="noopener" title="Open this run in the playground">{ method }</a>
            </strong>
            <svg viewBox={view_box(film::SIZE)} aria-hidden="true">{ shape_elements(&picture) }</svg>
            <p><b>{ heard }</b><span>{ time }</span><span>{ messages }</span></p>
        </div>
    }
}

fn slider(
    label: &'static str,
    words: String,
    (value, max): (u64, u64),
    choose: &Callback<u64>,
) -> Html {
    html! {
        <div>
            <input
                type="range"
                min="0"
                max={max.to_string()}
                step={STEP.to_string()}
                value={value.to_string()}
                aria-label={label}
                aria-valuetext={words.clone()}
                oninput={choose.reform(|event: InputEvent| target_value(&event).parse().unwrap_or(0))}
            />
            <strong translate="no" aria-hidden="true">{ words }</strong>
        </div>
    }
}
