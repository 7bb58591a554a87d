//! A figure of a crowd: its film, its charts and its slider.

use web_sys::Element;
use yew::prelude::*;

use super::{Exhibit, film_buttons, legend, playground_link};
use crate::analysis::film;
use crate::components::widgets::handlers::target_value;
use crate::components::widgets::shapes::{shape_elements, view_box};
use crate::draw::geometry::Size;
use crate::experiments::essay::Topic;
use crate::page::essay::crowd::CrowdFigure;
use crate::page::essay::words;

pub(super) struct LiveCrowd {
    figure: CrowdFigure,
    chart_area: NodeRef,
    chart_size: Size,
    /// The charts change only with the runs, and not with each frame of the film.
    charts: Html,
}

pub(super) enum Action {
    Choose(usize),
    AnotherRun,
    SkipOrReplay,
}

impl Exhibit for LiveCrowd {
    type Topic = Topic;
    type Action = Action;

    fn new(topic: Topic) -> Self {
        Self {
            figure: CrowdFigure::new(topic),
            chart_area: NodeRef::default(),
            chart_size: (1.0, 1.0),
            charts: Html::default(),
        }
    }

    fn act(&mut self, action: Action) {
        match action {
            Action::Choose(position) => self.figure.choose(position),
            Action::AnotherRun => self.figure.take_another_seed(),
            Action::SkipOrReplay if self.figure.is_playing() => self.figure.skip_to_end(),
            Action::SkipOrReplay => self.figure.rewind(),
        }
    }

    fn is_playing(&self) -> bool {
        self.figure.is_playing()
    }

    fn play(&mut self, elapsed_ms: f64) {
        self.figure.play(elapsed_ms);
    }

    fn hold_still(&mut self) {
        self.figure.skip_to_end();
    }

    fn work(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        let area = self.chart_area.cast::<Element>();
        let size = area.map_or(self.chart_size, |area| {
            (
                f64::from(area.client_width()),
                f64::from(area.client_height()),
            )
        });
        let has_new_charts = self.figure.has_work() || size != self.chart_size;
        if has_new_charts {
            self.figure.work(is_late);
            self.chart_size = size;
            self.charts = shape_elements(&self.figure.charts(size));
        }
        has_new_charts
    }

    fn view(&self, act: &Callback<Action>, politeness: &'static str) -> Html {
        let figure = &self.figure;
        let [strong, rest] = figure.headline();
        let setting = AttrValue::from(words::setting(figure.setup()));
        let buttons = film_buttons(
            figure.is_playing(),
            act.reform(|_| Action::SkipOrReplay),
            act.reform(|_| Action::AnotherRun),
        );

        // A browser's translation would freeze the numbers.
        html! {
            <div class="crowd-figure">
                <p class="figure-headline" translate="no" aria-hidden="true">
                    <strong>{ strong }</strong>
                    { " " }
                    <span>{ rest }</span>
                </p>
                <svg class="figure-film" viewBox={view_box(film::SIZE)} aria-hidden="true">
                    { shape_elements(&figure.picture()) }
                </svg>
                { legend(figure.design.legend) }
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
                        oninput={act.reform(|event: InputEvent| Action::Choose(target_value(&event).parse().unwrap_or(0)))}
                    />
                    <p aria-hidden="true"><strong translate="no">{ setting }</strong>{ figure.design.chart_note() }</p>
                </div>
                <p class="unseen" translate="no" aria-live={politeness}>{ figure.in_words() }</p>
                <p class="figure-buttons">{ buttons }{ playground_link(&figure.address) }</p>
            </div>
        }
    }
}
