//! A close-up: its rule, its picture with buttons on the nodes and links, and its time.

use std::rc::Rc;

use yew::prelude::*;

use super::{Exhibit, playground_link, prefers_stillness};
use crate::base::time::{Span, elapsed};
use crate::components::figure::FigurePicture;
use crate::components::widgets::handlers::target_value;
use crate::page::essay::close_up::{CloseUp, Method};
use crate::page::figure::{Figure, Target};
use crate::page::picture::animation::Animation;

/// The step of the slider, in milliseconds.
const STEP_MS: u64 = 50;

pub(super) struct LiveCloseUp {
    close_up: CloseUp,
    figure: Rc<Figure>,
    animation: Animation,
}

pub(super) enum Action {
    PauseOrPlay,
    Seek(Span),
    Press(Target),
    /// Plays another method under the same faults.
    Choose(Method),
    StartAfresh,
}

impl LiveCloseUp {
    fn of(mut close_up: CloseUp) -> Self {
        if prefers_stillness() {
            close_up.seek(close_up.scene.telling_moment);
        }
        let mut live = Self {
            close_up,
            figure: Rc::default(),
            animation: Animation::default(),
        };
        live.refresh();
        live
    }

    fn refresh(&mut self) {
        let (frame, titles) = self.close_up.messages();
        self.figure = Rc::new(self.close_up.figure());
        self.animation.set_titles(titles);
        self.animation.show(frame);
    }
}

impl Exhibit for LiveCloseUp {
    type Topic = Method;
    type Action = Action;

    fn new(method: Method) -> Self {
        Self::of(CloseUp::new(method))
    }

    fn act(&mut self, action: Action) {
        match action {
            Action::PauseOrPlay => self.close_up.pause_or_play(),
            Action::Seek(time) => self.close_up.seek(time),
            Action::Press(target) => self.close_up.press(target),
            Action::Choose(method) => *self = Self::of(self.close_up.under(method)),
            Action::StartAfresh => *self = Self::new(self.close_up.method),
        }
        self.refresh();
    }

    fn is_playing(&self) -> bool {
        self.close_up.is_playing()
    }

    fn play(&mut self, elapsed_ms: f64) {
        self.close_up.play(elapsed_ms);
        self.refresh();
    }

    /// It has begun paused, and plays only if the reader asks for that.
    fn hold_still(&mut self) {}

    fn work(&mut self, _: &dyn Fn() -> bool) -> bool {
        false
    }

    fn view(&self, act: &Callback<Action>, politeness: &'static str) -> Html {
        let close_up = &self.close_up;
        let method = close_up.method;
        let (time, length) = close_up.progress();
        let in_steps = |span: Span| span.as_micros().div_ceil(STEP_MS * 1_000).to_string();
        let [strong, rest] = close_up.count();
        let choices = method.choices().iter().map(|&(choice, label)| {
            html! {
                <button
                    type="button"
                    aria-pressed={(choice == method).to_string()}
                    onclick={act.reform(move |_| Action::Choose(choice))}
                >
                    { label }
                </button>
            }
        });
        let play_label = match (close_up.is_playing(), close_up.is_over()) {
            (true, _) => "Pause",
            (false, true) => "Replay",
            (false, false) => "Play",
        };
        let seek = |event: InputEvent| {
            Action::Seek(Span::from_millis(
                STEP_MS * target_value(&event).parse().unwrap_or(0),
            ))
        };

        html! {
            <div class="close-up">
                <div class="close-up-head">
                    <p><strong>{ close_up.scene.rule }</strong>{ close_up.scene.invitation }</p>
                    <div class="close-up-choices">{ for choices }</div>
                </div>
                <FigurePicture
                    figure={&self.figure}
                    animation={self.animation.clone()}
                    is_motion_reduced=false
                    text_scale=1.1
                    on_press={act.reform(Action::Press)}
                />
                <div class="figure-buttons">
                    <button type="button" translate="no" onclick={act.reform(|_| Action::PauseOrPlay)}>
                        { play_label }
                    </button>
                    <input
                        type="range"
                        min="0"
                        max={in_steps(length)}
                        value={in_steps(time)}
                        aria-label="Time"
                        aria-valuetext={elapsed(time)}
                        oninput={act.reform(seek)}
                    />
                    <p class="close-up-count" translate="no" aria-live={politeness} aria-atomic="true">
                        <strong>{ strong }</strong>
                        { " " }
                        { rest }
                    </p>
                    <button type="button" class="quiet" onclick={act.reform(|_| Action::StartAfresh)}>
                        { "Start afresh" }
                    </button>
                    { playground_link(&close_up.address) }
                </div>
            </div>
        }
    }
}
