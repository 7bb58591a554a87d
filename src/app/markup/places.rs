//! The markup of the places without a room, and of the pages of experiments.

use yew::prelude::*;

use crate::app::Page;
use crate::components::check::check_page;
use crate::components::experiments::crowd::crowd_page;
use crate::components::experiments::overview::Overview;
use crate::components::experiments::papers::papers_page;
use crate::components::experiments::protocol_comparison::protocol_comparison_page;
use crate::components::experiments::sweep::sweep_page;
use crate::components::first_minute::path_steps;
use crate::components::lesson::learn::Learn;
use crate::components::lesson::plan_end::plan_end;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::lucide::{self, icon};
use crate::experiments::sweep::can_vary_size;
use crate::page::action::{Action, Place};
use crate::page::experiments::pages::{Experiment, ExperimentPage};
use crate::page::first_minute::path::Step;
use crate::page::lesson::progress;
use crate::page::route::Route;

impl Page {
    /// The page of a place without the room.
    pub(super) fn view_place(&self, place: Place) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let check = &model.features.check;
        let copied = model.overlays.shared.copied;
        if let Some(page) = model.route.experiment() {
            return self.view_page(page);
        }
        html! {
            <main id="stage" class="place" aria-label={place.label()} tabindex="-1">
                if let Some(why) = model.feedback.echo.refused() { <p class="trouble">{ why.to_owned() }</p> }
                { match place {
                    Place::Check => check_page(dispatch, check.page(), check.detect_within(), copied),
                    Place::Experiments => html! { <Overview {dispatch} run_title={model.session.title.clone()} /> },
                    _ if let Route::PlanEnd(plan) = &model.route => plan_end(dispatch, plan),
                    _ if let Some(homework) = model.route.homework() => self.view_homework(homework),
                    _ => html! {
                        <Learn {dispatch} finished_slugs={progress::finished(&*model.env.shared_storage())} copy_result={copied} />
                    },
                } }
            </main>
        }
    }

    /// The page of an experiment.
    fn view_page(&self, page: &ExperimentPage) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let all = &model.features.experiments;
        let look = &model.appearance;
        let content = match page.experiment {
            Experiment::Papers => all.papers().map(|job| papers_page(dispatch, job)),
            Experiment::Contest => all
                .contest()
                .map(|job| protocol_comparison_page(dispatch, job)),
            Experiment::Sweep => {
                let commands = model.session.history.current().recording().commands;
                Some(sweep_page(dispatch, all.sweep(), can_vary_size(&commands)))
            }
            Experiment::Bugs => Some(self.view_built_in_hunt()),
            Experiment::Crowd => all.crowd().map(|it| {
                crowd_page(
                    dispatch,
                    it,
                    model.route.crowd_book().map(str::to_owned),
                    !model.features.first_minute.is_on_last_step(&model.route),
                    look.is_dark,
                    look.is_still,
                )
            }),
        };
        // A frame has no other places.
        let is_on_path = model.features.first_minute.is_on_last_step(&model.route);
        let back = if model.mode.is_embedded || is_on_path {
            Place::Playground
        } else {
            page.place
        };
        html! {
            <main id="stage" class="place experiment" aria-label={page.title} tabindex="-1">
                <div class="place-top">
                    if model.mode.is_embedded { <h1 class="unseen">{ "Watercooler" }</h1> }
                    <button type="button" class="quiet" onclick={send_on_click(dispatch, Action::Go(back))}>
                        { icon(lucide::ARROW_LEFT) }
                        <span class="unseen">{ "Back to " }</span>
                        { back.label() }
                    </button>
                    <h2>{ page.title }</h2>
                    if is_on_path { { path_steps(dispatch, Some(Step::Crowd), false) } }
                </div>
                if let Some(why) = model.feedback.echo.refused() { <p class="trouble">{ why.to_owned() }</p> }
                if let Some(note) = all.room_note(page) { <p class="note">{ note }</p> }
                { for content }
            </main>
        }
    }
}
