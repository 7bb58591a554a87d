//! A live figure of *How gossip works*. It computes and plays only while it is in sight.

use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use web_sys::Element;
use yew::prelude::*;

use super::widgets::handlers::target_value;
use super::widgets::shapes::{shape_elements, view_box};
use crate::display::film;
use crate::display::geometry::Size;
use crate::experiments::essay::Topic;
use crate::page::env::Stopwatch;
use crate::page::essay::{Figure, words};

/// The time in each frame for other runs, in milliseconds.
const WORK_MS: f64 = 24.0;
/// The most that the film advances in one frame. A tab in the background gets no frames.
const FRAME_MAX_MS: f64 = 100.0;
/// The height of a figure that has to be in sight before its film begins, in CSS pixels.
const WATCHED_PX: f64 = 220.0;

#[derive(PartialEq, Properties)]
pub(crate) struct LiveFigureProps {
    /// Starts a stopwatch, by which the work of a frame is limited.
    pub start_stopwatch: Callback<(), Stopwatch>,
    pub topic: Topic,
}

pub(crate) enum Message {
    /// The page was scrolled or resized.
    Moved,
    Frame(f64),
    Choose(usize),
    AnotherRun,
    /// Skips to the end of the film, or plays it again.
    SkipOrReplay,
}

pub(crate) struct LiveFigure {
    figure: Figure,
    root: NodeRef,
    chart_area: NodeRef,
    chart_size: Size,
    /// The charts change only with the runs, and not with each frame of the film.
    charts: Html,
    /// The reader has used a control, so results are announced.
    is_touched: bool,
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

impl LiveFigure {
    /// Returns the height of the part that is in the window.
    fn visible_px(&self) -> f64 {
        let window_px = window()
            .inner_height()
            .ok()
            .and_then(|height| height.as_f64());
        let area = self
            .root
            .cast::<Element>()
            .map(|root| root.get_bounding_client_rect());
        area.zip(window_px).map_or(0.0, |(area, window_px)| {
            area.bottom().min(window_px) - area.top().max(0.0)
        })
    }

    /// Does the work of a frame; returns whether anything has changed.
    fn advance(&mut self, now_ms: f64, stopwatch: &Stopwatch) -> bool {
        let last_frame_ms = self.last_frame_ms.take();
        let visible_px = self.visible_px();
        let Some(area) = self
            .chart_area
            .cast::<Element>()
            .filter(|_| visible_px > 0.0)
        else {
            return false;
        };

        let is_playing = self.figure.is_playing() && (self.is_touched || visible_px >= WATCHED_PX);
        if is_playing {
            self.figure
                .play((now_ms - last_frame_ms.unwrap_or(now_ms)).min(FRAME_MAX_MS));
            self.last_frame_ms = Some(now_ms);
        }

        let size = (
            f64::from(area.client_width()),
            f64::from(area.client_height()),
        );
        let has_new_charts = self.figure.has_work() || size != self.chart_size;
        if has_new_charts {
            self.figure.work(&|| stopwatch.is_over(WORK_MS));
            self.chart_size = size;
            self.charts = shape_elements(&self.figure.charts(size));
        }
        if prefers_stillness() {
            self.figure.skip_to_end();
        }
        is_playing || has_new_charts
    }
}

impl Component for LiveFigure {
    type Message = Message;
    type Properties = LiveFigureProps;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Message::Moved);
        let listen = |event| {
            let link = ctx.link().clone();
            EventListener::new(&window(), event, move |_| link.send_message(Message::Moved))
        };
        Self {
            figure: Figure::new(ctx.props().topic),
            root: NodeRef::default(),
            chart_area: NodeRef::default(),
            chart_size: (1.0, 1.0),
            charts: Html::default(),
            is_touched: false,
            next_frame: None,
            last_frame_ms: None,
            _listeners: ["scroll", "resize"].map(listen),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        self.is_touched |= !matches!(message, Message::Moved | Message::Frame(_));
        match message {
            Message::Moved => {}
            Message::Choose(position) => self.figure.choose(position),
            Message::AnotherRun => self.figure.take_another_seed(),
            Message::SkipOrReplay if self.figure.is_playing() => self.figure.skip_to_end(),
            Message::SkipOrReplay => self.figure.rewind(),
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
        // A new run is computed in the next frame. Until then the old one stays on the screen.
        matches!(message, Message::Frame(_) | Message::SkipOrReplay)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let figure = &self.figure;
        let link = ctx.link();
        let [strong, rest] = figure.headline();
        let setting = AttrValue::from(words::setting(figure.setup()));
        let legend = figure.design.legend.iter().map(|(class, meaning)| {
            let d = film::sample(class);
            html! { <span><svg viewBox="0 0 16 16"><path class={*class} {d} /></svg>{ *meaning }</span> }
        });

        // A browser's translation would freeze the numbers.
        html! {
            <div class="figure-parts" ref={self.root.clone()}>
                <p class="figure-headline" translate="no" aria-hidden="true">
                    <strong>{ strong }</strong>
                    { " " }
                    <span>{ rest }</span>
                </p>
                <svg class="figure-film" viewBox={view_box(film::SIZE)} aria-hidden="true">
                    { shape_elements(&figure.picture()) }
                </svg>
                <p class="figure-legend" aria-hidden="true">{ for legend }</p>
                <div class="figure-charts" ref={self.chart_area.clone()} aria-hidden="true">
                    <svg viewBox={view_box(self.chart_size)}>{ self.charts.clone() }</svg>
                </div>
                <div class="figure-control">
                    <input
                        type="range"
                        min="0"
                        max={(figure.topic.values().len() - 1).to_string()}
                        value={figure.position.to_string()}
                        aria-label={figure.design.control}
                        aria-valuetext={&setting}
                        oninput={link.callback(|event: InputEvent| Message::Choose(target_value(&event).parse().unwrap_or(0)))}
                    />
                    <p aria-hidden="true"><strong translate="no">{ setting }</strong>{ figure.design.chart_note() }</p>
                </div>
                <p class="unseen" translate="no" aria-live={if self.is_touched { "polite" } else { "off" }}>
                    { figure.in_words() }
                </p>
                <p class="figure-buttons">
                    <button
                        type="button"
                        class="replay"
                        translate="no"
                        onclick={link.callback(|_| Message::SkipOrReplay)}
                    >
                        { if figure.is_playing() { "Skip" } else { "Replay" } }
                    </button>
                    <button type="button" onclick={link.callback(|_| Message::AnotherRun)}>{ "Another run" }</button>
                    <a href={figure.address()} target="_blank" rel="noopener">{ "Open it with its cards" }</a>
                </p>
            </div>
        }
    }
}
