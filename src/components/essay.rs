//! The live figures of *How gossip works*. Each plays only while it is in sight.

use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use web_sys::Element;
use yew::prelude::*;

use crate::analysis::film;
use crate::experiments::essay::Topic;
use crate::page::env::Stopwatch;
use crate::page::essay::close_up::Method;
use crate::page::essay::race::Race;
use crate::page::essay::words::Key;
use close_up::LiveCloseUp;
use crowd::LiveCrowd;

mod close_up;
mod crowd;
mod race;

/// The time in each frame for other runs, in milliseconds.
const WORK_MS: f64 = 24.0;
/// The most that a figure advances in one frame. A tab in the background gets no frames.
const FRAME_MAX_MS: f64 = 100.0;
/// The height of a figure that has to be in sight before it plays, in CSS pixels. In a low window, this share of the window will do.
const WATCHED_PX: f64 = 220.0;
const WATCHED_SHARE: f64 = 0.6;

/// Mounts the figures of a page over their stills. `root` finds the element of a figure by its name.
pub(crate) fn mount(
    root: impl Fn(&str) -> Option<Element>,
    start_stopwatch: &Callback<(), Stopwatch>,
) {
    for (topic, name) in Topic::ALL {
        Live::<LiveCrowd>::mount(root(name), topic, start_stopwatch);
    }
    for (method, name) in Method::FIGURES {
        Live::<LiveCloseUp>::mount(root(name), method, start_stopwatch);
    }
    Live::<Race>::mount(root("gossip-race"), (), start_stopwatch);
}

/// A kind of figure.
trait Exhibit: 'static {
    /// What tells the figures of this kind apart.
    type Topic: Copy + PartialEq;
    type Action;

    fn new(topic: Self::Topic) -> Self;
    fn act(&mut self, action: Self::Action);
    fn is_playing(&self) -> bool;
    fn play(&mut self, elapsed_ms: f64);
    /// Keeps it from playing by itself, for a reader who wants no motion.
    fn hold_still(&mut self);
    /// Computes until `is_late` returns true; returns whether there was anything to do.
    fn work(&mut self, is_late: &dyn Fn() -> bool) -> bool;
    /// Returns false while the last picture should stay, because the next is not yet computed.
    fn is_ready(&self) -> bool {
        true
    }
    /// `politeness` is the `aria-live` of its result.
    fn view(&self, act: &Callback<Self::Action>, politeness: &'static str) -> Html;
}

#[derive(PartialEq, Properties)]
struct LiveProps<T: PartialEq> {
    /// Starts a stopwatch, by which the work of a frame is limited.
    start_stopwatch: Callback<(), Stopwatch>,
    topic: T,
}

enum Message<A> {
    /// The page was scrolled or resized.
    Moved,
    Frame(f64),
    Act(A),
}

/// A figure with its clock.
struct Live<E> {
    exhibit: E,
    root: NodeRef,
    /// The reader has used a control, so results are announced.
    is_touched: bool,
    /// An action has changed it since the last frame.
    is_changed: bool,
    next_frame: Option<AnimationFrame>,
    last_frame_ms: Option<f64>,
    _listeners: [EventListener; 2],
}

fn window() -> web_sys::Window {
    web_sys::window().expect("a figure is in a window")
}

fn prefers_stillness() -> bool {
    matches!(window().match_media("(prefers-reduced-motion: reduce)"), Ok(Some(list)) if list.matches())
}

impl<E: Exhibit> Live<E> {
    fn mount(root: Option<Element>, topic: E::Topic, start_stopwatch: &Callback<(), Stopwatch>) {
        if let Some(root) = root {
            let props = LiveProps {
                start_stopwatch: start_stopwatch.clone(),
                topic,
            };
            yew::Renderer::<Self>::with_root_and_props(root, props).render();
        }
    }

    /// Returns the height of the part that is in the window, and that of the window.
    fn visible_px(&self) -> Option<(f64, f64)> {
        let window_px = window().inner_height().ok()?.as_f64()?;
        let area = self.root.cast::<Element>()?.get_bounding_client_rect();
        Some((
            area.bottom().min(window_px) - area.top().max(0.0),
            window_px,
        ))
    }

    /// Does the work of a frame; returns whether anything has changed.
    fn advance(&mut self, now_ms: f64, stopwatch: &Stopwatch) -> bool {
        let last_frame_ms = self.last_frame_ms.take();
        let Some((visible_px, window_px)) = self.visible_px().filter(|(px, _)| *px > 0.0) else {
            return false;
        };

        let is_watched = self.is_touched || visible_px >= WATCHED_PX.min(WATCHED_SHARE * window_px);
        let is_playing = self.exhibit.is_playing() && is_watched;
        if is_playing {
            self.exhibit
                .play((now_ms - last_frame_ms.unwrap_or(now_ms)).min(FRAME_MAX_MS));
            self.last_frame_ms = Some(now_ms);
        }
        let has_worked = self.exhibit.work(&|| stopwatch.is_over(WORK_MS));
        if prefers_stillness() {
            self.exhibit.hold_still();
        }
        std::mem::take(&mut self.is_changed) || is_playing || has_worked
    }
}

impl<E: Exhibit> Component for Live<E> {
    type Message = Message<E::Action>;
    type Properties = LiveProps<E::Topic>;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Message::Moved);
        let listen = |event| {
            let link = ctx.link().clone();
            EventListener::new(&window(), event, move |_| link.send_message(Message::Moved))
        };
        Self {
            exhibit: E::new(ctx.props().topic),
            root: NodeRef::default(),
            is_touched: false,
            is_changed: true,
            next_frame: None,
            last_frame_ms: None,
            _listeners: ["scroll", "resize"].map(listen),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Self::Message) -> bool {
        let is_frame = matches!(message, Message::Frame(_));
        match message {
            Message::Moved => {}
            Message::Act(action) => {
                self.is_touched = true;
                self.is_changed = true;
                self.exhibit.act(action);
            }
            Message::Frame(now_ms) => {
                self.next_frame = None;
                if !self.advance(now_ms, &ctx.props().start_stopwatch.emit(())) {
                    return false;
                }
            }
        }

        let link = ctx.link().clone();
        self.next_frame.get_or_insert_with(|| {
            request_animation_frame(move |now_ms| link.send_message(Message::Frame(now_ms)))
        });
        is_frame && self.exhibit.is_ready()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let politeness = if self.is_touched { "polite" } else { "off" };
        html! {
            <div class="figure-parts" ref={self.root.clone()}>
                { self.exhibit.view(&ctx.link().callback(Message::Act), politeness) }
            </div>
        }
    }
}

/// The legend of a film.
fn legend(keys: &[Key]) -> Html {
    let keys = keys.iter().map(|(class, meaning)| {
        let d = film::sample(class);
        html! { <span><svg viewBox="0 0 16 16"><path class={*class} {d} /></svg>{ *meaning }</span> }
    });
    html! { <p class="figure-legend" aria-hidden="true">{ for keys }</p> }
}

/// The buttons of a film.
fn film_buttons(
    is_playing: bool,
    skip_or_replay: Callback<MouseEvent>,
    another_run: Callback<MouseEvent>,
) -> Html {
    // A browser's translation would freeze the label.
    html! {
        <>
            <button type="button" class="replay" translate="no" onclick={skip_or_replay}>
                { if is_playing { "Skip" } else { "Replay" } }
            </button>
            <button type="button" onclick={another_run}>{ "Another run" }</button>
        </>
    }
}

fn playground_link(address: &str) -> Html {
    html! { <a href={address.to_owned()} target="_blank" rel="noopener">{ "Open in the playground" }</a> }
}
