//! Shares what is on the screen: as a link, in a frame, or as a file.

use super::Model;
use crate::analysis::lanes;
use crate::analysis::snapshot::story;
use crate::command::Sweep;
use crate::draw::svg::Svg;
use crate::experiments::sweep::SweepJob;
use crate::page::action::{Dialog, Figure, FileKind, Format, Place};
use crate::page::env::Effect;
use crate::page::experiments::pages::Experiment;
use crate::page::feedback::echo::Echo;
use crate::page::knowledge::matrix;
use crate::page::lesson::plan::LessonPlan;
use crate::page::panels::ShareData;
use crate::page::route::{Route, with_presenting};
use crate::page::{caption, chart};
use crate::runs::link::{Extent, Link};
use crate::teaching::lesson::{LINK_PREFIX as LESSON, encode_link_body};

impl Model {
    /// Returns the sweep on the screen, if there is one.
    pub(crate) fn sweep_in_sight(&self) -> Option<&Sweep> {
        let job = self.screens.experiments.sweeping();
        let job = job.filter(|_| self.experiment_in_sight() == Some(Experiment::Sweep))?;
        Some(job.grid.sweep())
    }

    /// Returns the title of the screen, if that has nothing to do with the playground's room.
    pub(crate) fn roomless_title(&self) -> Option<&'static str> {
        match self.route.experiment() {
            Some(page) => matches!(page.experiment, Experiment::Crowd | Experiment::Papers)
                .then_some(page.title),
            None => (self.route == Place::Learn.into()).then(|| Place::Learn.label()),
        }
    }

    /// Returns the open plan, if it is from a file.
    pub(super) fn lecture(&self) -> Option<&LessonPlan> {
        match &self.route {
            Route::Plan(plan) | Route::PlanEnd(plan) => plan.link.is_some().then_some(plan),
            _ => None,
        }
    }

    /// Returns that plan while all of it is being shared. The code for phones and a solution are about the open part alone.
    pub(crate) fn shared_lecture(&self) -> Option<&LessonPlan> {
        let is_sharing = matches!(self.overlays.dialog, Some(Dialog::Share(_)));
        self.lecture()
            .filter(|_| is_sharing && self.shared_moves().is_none())
    }

    /// Returns the link to what is on the screen; empty for a built-in lesson, which the query names.
    fn shared_link(&self, extent: Extent) -> String {
        let omitted_faults = self
            .route
            .experiment()
            .and_then(|page| self.screens.experiments.omitted_faults(page));

        match (&self.screens.lesson.open, self.sweep_in_sight()) {
            _ if let Some(link) = self.shared_lecture().and(self.route.link()) => link.to_string(),
            _ if self.route.homework().is_some() || self.roomless_title().is_some() => {
                String::new()
            }
            (Some(lesson), _) if lesson.slug().is_some() => String::new(),
            (Some(lesson), _) => format!("{LESSON}{}", encode_link_body(&lesson.lesson().text)),
            (None, sweep) if let Some(faults) = omitted_faults => {
                let room = faults.removed_from(self.session.history.current().recording());
                let mut link = Link::to(&room, Extent::Commands, None);
                link.sweep = sweep.cloned();
                link.encode()
            }
            (None, Some(sweep)) => self.session.link_to_sweep(sweep),
            (None, None) => self.session.link(extent, self.selection.node),
        }
    }

    /// Returns the option of the address that names the lesson or the experiment on the screen.
    fn shared_option(&self) -> Option<String> {
        match &self.screens.lesson.open {
            _ if self.shared_lecture().is_some() => Some(Route::from(Place::Learn).options()),
            _ if let Some(homework) = self.route.homework() => Some(homework.options()),
            Some(lesson) => {
                let name = Route::of_lesson(lesson).map(|route| route.options());
                name.into_iter()
                    .chain(self.shared_moves())
                    .reduce(|name, moves| format!("{name}&{moves}"))
            }
            // The link to a sweep leads to its page by itself.
            None if self.sweep_in_sight().is_some() => None,
            None if self.roomless_title().is_some() && self.lecture().is_none() => {
                Some(self.route.options())
            }
            None => self.route.experiment().map(|page| page.option.to_owned()),
        }
    }

    /// Returns the option with which a link to this moment of the playground has the same caption. A code for phones has to be short.
    fn viewpoint_option(&self, extent: Extent) -> Option<String> {
        let is_of_moment = extent == Extent::Moment
            && self.route == Place::Playground.into()
            && !matches!(self.overlays.dialog, Some(Dialog::Code));
        let viewpoint =
            is_of_moment.then(|| self.with_facts(None, caption::viewpoint_for_others))?;
        (!viewpoint.is_plain()).then(|| format!("seen={}", viewpoint.encode()))
    }

    /// Returns the contents of the share window.
    pub(super) fn share(&self, extent: Extent) -> ShareData {
        let base = self.env.location().base;
        let option = self
            .shared_option()
            .or_else(|| self.viewpoint_option(extent));
        let hash = match self.shared_link(extent) {
            link if link.is_empty() => link,
            link => format!("#{link}"),
        };
        let has_code = self.place() == Place::Write && self.session.run().script().is_some();
        let query = match &option {
            Some(option) => format!("?{option}"),
            None if has_code => Route::Place(Place::Write).query(None, ""),
            None => String::new(),
        };
        // A teacher makes this link for the projector. The code for phones has only the open part, and no *Present*.
        let is_for_projector = self.mode.is_presenting && self.shared_lecture().is_some();
        let query = with_presenting(&query, is_for_projector).unwrap_or(query);
        let frame = format!(
            "<iframe src=\"{base}?embed=1{}{hash}\" title=\"{} in Watercooler\" width=\"800\" height=\"500\" \
             loading=\"lazy\"></iframe>",
            option.map_or(String::new(), |option| format!("&amp;{option}")),
            // The title is written by users.
            attribute(self.roomless_title().unwrap_or(&self.session.title)),
        );
        let has_run = self.roomless_title().is_none() && self.shared_lecture().is_none();
        ShareData {
            address: format!("{base}{query}{hash}"),
            frame,
            is_open_ended: has_run && self.session.history.current().is_open_ended(),
            is_beside_another: has_run && self.what_if.view.is_some(),
            copied: None,
        }
    }

    /// Saves the run or one of its views as a file.
    pub(super) fn download(&mut self, kind: FileKind) {
        let (ending, media_type) = kind.ending();
        let title = &self.session.title;
        let text = match kind {
            FileKind::Recording => Ok(self.session.to_json()),
            FileKind::Scenario => Ok(self.session.to_script()),
            FileKind::Table(chart) => Ok(chart::csv(&self.charts.curves, chart)),
            FileKind::Sweep => Ok(self
                .screens
                .experiments
                .sweeping()
                .map_or_else(String::new, SweepJob::table)),
            FileKind::TreeTable => Ok(self.charts.tree.csv()),
            FileKind::Story => Ok(story(self.session.run(), title, self.selection.range)),
            FileKind::Picture(figure, _) => self.sheet(figure).map(|sheet| sheet.svg()),
        };
        let text = match text {
            Ok(text) => text,
            Err(why) => return self.refuse(why),
        };
        let plain = |c: char| if c.is_alphanumeric() { c } else { '-' };
        let slug: String = title.to_lowercase().chars().map(plain).take(60).collect();
        let slug = match slug.trim_matches('-') {
            "" => "run",
            slug => slug,
        };
        let name = format!("{slug}{}.{ending}", kind.part());
        if let FileKind::Picture(figure, Format::Png) = kind
            && let Ok(sheet) = self.sheet(figure)
        {
            let size = sheet.pixels();
            return self.effects.push(Effect::DownloadPng {
                name,
                svg: text,
                size,
            });
        }
        self.effects.push(Effect::Download {
            name,
            media_type,
            text,
        });
    }

    /// Reports a download. The browser does not say whether it has saved the file, and a frame may forbid that.
    pub(super) fn saved(&mut self, name: &str, outcome: Result<(), String>) {
        match outcome {
            Ok(()) => {
                self.screens.homework.note_saved(name);
                let advice = if self.env.device().is_in_frame {
                    "; if this frame blocks it, open the page in a tab of its own"
                } else {
                    ""
                };
                self.bar.echo =
                    Echo::Done(format!("asked the browser to save {name}{advice}").into());
                self.say(format!("Asked the browser to save {name}{advice}."));
            }
            Err(why) => self.refuse(why),
        }
    }

    /// Draws a view of the run as a sheet.
    fn sheet(&self, figure: Figure) -> Result<Svg, String> {
        let title = &self.session.title;
        let charts = &self.charts;
        match figure {
            Figure::Chart(chart) => Ok(chart::sheet(&charts.curves, chart, title)),
            Figure::Tree => Ok(chart::tree::sheet(&charts.tree, charts.across, title)),
            Figure::Lanes => {
                let book = self
                    .book
                    .trace
                    .as_ref()
                    .map(|trace| self.session.run().directory().title(trace.news.book));
                let title =
                    book.map_or_else(|| title.to_string(), |book| format!("{title}: {book}"));
                Ok(lanes::sheet(
                    &self.lanes.seen,
                    &title,
                    self.lanes.emphasized,
                ))
            }
            Figure::Matrix => matrix::sheet(&self.matrix(), title, self.session.run().now()),
        }
    }

    pub(super) fn refresh_shared(&mut self) {
        if self.session.is_moving() {
            return;
        }

        let extent = match self.overlays.dialog {
            Some(Dialog::Share(extent)) => extent,
            Some(Dialog::Code) => Extent::default(),
            _ => return,
        };
        let copied = self.overlays.shared.copied;
        self.overlays.shared = self.share(extent);
        self.overlays.shared.copied = copied;
    }
}

fn attribute(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('"', "&quot;")
        .replace('<', "&lt;")
}
