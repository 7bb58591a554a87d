//! The list of the features, the order in which they follow a change, and the time for their long work.

use super::Model;
use crate::page::cards::Cards;
use crate::page::check::CheckScreen;
use crate::page::command_bar::CommandBar;
use crate::page::env::{Env, Stopwatch};
use crate::page::experiments::Experiments;
use crate::page::faults::FaultsMenu;
use crate::page::feature::{Changed, Cx, Feature, Work};
use crate::page::first_minute::FirstMinute;
use crate::page::homework::HomeworkScreen;
use crate::page::inspector::Inspector;
use crate::page::knowledge::Knowledge;
use crate::page::lesson::LessonScreen;
use crate::page::message_panel::MessagePanel;
use crate::page::mode::Mode;
use crate::page::node_form::NodeForm;
use crate::page::picture::Picture;
use crate::page::rules::Rules;
use crate::page::side_views::SideViews;
use crate::page::stored_runs::StoredRuns;
use crate::page::time::TimeControls;
use crate::page::what_if::WhatIf;
use crate::page::write::WriteScreen;

pub(crate) struct Features {
    pub time: TimeControls,
    pub lesson: LessonScreen,
    pub rules: Rules,
    pub faults: FaultsMenu,
    pub picture: Picture,
    pub knowledge: Knowledge,
    pub side_views: SideViews,
    pub what_if: WhatIf,
    pub stored_runs: StoredRuns,
    pub write: WriteScreen,
    pub cards: Cards,
    pub inspector: Inspector,
    pub node_form: NodeForm,
    pub message_panel: MessagePanel,
    pub first_minute: FirstMinute,
    pub command_bar: CommandBar,
    pub check: CheckScreen,
    pub experiments: Experiments,
    pub homework: HomeworkScreen,
}

impl Features {
    pub(super) fn new(env: &dyn Env, mode: Mode) -> Self {
        Self {
            time: TimeControls::default(),
            lesson: LessonScreen::default(),
            rules: Rules::default(),
            faults: FaultsMenu,
            picture: Picture::default(),
            knowledge: Knowledge::default(),
            side_views: SideViews::default(),
            what_if: WhatIf::default(),
            stored_runs: StoredRuns::new(env, mode.is_embedded),
            write: WriteScreen::new(env),
            cards: Cards::default(),
            inspector: Inspector::default(),
            node_form: NodeForm::default(),
            message_panel: MessagePanel::default(),
            first_minute: FirstMinute::default(),
            command_bar: CommandBar::default(),
            check: CheckScreen::default(),
            experiments: Experiments::default(),
            homework: HomeworkScreen::new(env),
        }
    }

    pub(super) fn for_each(&mut self, mut visit: impl FnMut(&mut dyn Feature)) {
        for (_, pick) in listed() {
            visit(pick(self));
        }
    }

    /// Returns the first feature in sight that has long work, and that work. Most of it has to wait while the room `is_playing`.
    pub(super) fn next_work(&mut self, is_playing: bool, cx: &Cx<'_>) -> Option<(Pick, Work)> {
        listed().find_map(|(_, pick)| {
            let feature = Some(pick(self)).filter(|feature| feature.is_in_sight(cx))?;
            let work = feature.offer_work(cx)?;
            (work.is_beside_playback || !is_playing).then_some((pick, work))
        })
    }
}

type Pick = fn(&mut Features) -> &mut dyn Feature;

enum Step {
    /// A feature, by the name of its folders.
    Feature(&'static str, Pick),
    /// Something that the root works out for all features, and the changes that it follows besides [`Changed::Run`].
    Root(fn(&mut Model), &'static [Changed]),
}

/// Each step may read what those before it have worked out.
const ORDER: &[Step] = &[
    Step::Root(Model::refresh_snapshot, &[]),
    Step::Feature("time", |all| &mut all.time),
    Step::Feature("lesson", |all| &mut all.lesson),
    Step::Root(Model::refresh_subject, &[]),
    Step::Feature("rules", |all| &mut all.rules),
    Step::Feature("faults", |all| &mut all.faults),
    Step::Feature("picture", |all| &mut all.picture),
    Step::Feature("knowledge", |all| &mut all.knowledge),
    Step::Feature("side_views", |all| &mut all.side_views),
    Step::Feature("what_if", |all| &mut all.what_if),
    Step::Feature("stored_runs", |all| &mut all.stored_runs),
    Step::Root(Model::refresh_caption, &[Changed::Status]),
    Step::Feature("write", |all| &mut all.write),
    Step::Feature("cards", |all| &mut all.cards),
    Step::Feature("inspector", |all| &mut all.inspector),
    Step::Feature("node_form", |all| &mut all.node_form),
    Step::Feature("message_panel", |all| &mut all.message_panel),
    Step::Feature("first_minute", |all| &mut all.first_minute),
    Step::Feature("command_bar", |all| &mut all.command_bar),
    Step::Feature("check", |all| &mut all.check),
    Step::Feature("experiments", |all| &mut all.experiments),
    Step::Root(Model::refresh_answer, &[Changed::Cell]),
    Step::Root(
        Model::refresh_highlights,
        &[Changed::Cell, Changed::Pointer],
    ),
    Step::Root(Model::refresh_shared, &[Changed::Dialog]),
];

pub(super) fn listed() -> impl Iterator<Item = (&'static str, Pick)> {
    ORDER.iter().filter_map(|step| match step {
        Step::Feature(name, pick) => Some((*name, *pick)),
        Step::Root(..) => None,
    })
}

impl Model {
    /// Refreshes all that is in sight and depends on a change. It does so at once, because a handler may go on to read that.
    pub(super) fn changed(&mut self, mut changed: Changed) {
        // The state within a command is not shown; the command is soon finished.
        if changed == Changed::Run && self.session.run().is_amid_command() {
            changed = Changed::Status;
        }
        let is_due = |followed: &[Changed]| changed == Changed::Run || followed.contains(&changed);

        for step in ORDER {
            match step {
                Step::Root(refresh, followed) if is_due(followed) => refresh(self),
                Step::Feature(_, pick) if is_due(pick(&mut self.features).follows()) => {
                    self.lend(|features, cx| {
                        let feature = pick(features);
                        if feature.is_in_sight(cx) {
                            feature.refresh(changed, cx);
                        } else if changed == Changed::Run {
                            feature.hide();
                        }
                    });
                }
                _ => {}
            }
        }
    }

    /// Returns whether there is long work to do.
    pub(crate) fn is_working(&mut self) -> bool {
        self.lend(|features, cx| features.next_work(false, cx))
            .is_some()
    }

    /// Gives the time of a frame to the first feature that has long work; returns whether to render.
    pub(super) fn work(&mut self, now_ms: f64, is_playing: bool) -> bool {
        let stopwatch = Stopwatch::start(&self.env);
        let worked = self.lend(|features, cx| {
            let (pick, work) = features.next_work(is_playing, cx)?;
            Some((
                pick,
                pick(features).work(now_ms, &|| stopwatch.is_over(work.budget_ms), cx),
            ))
        });

        let Some((pick, is_done)) =
            worked.filter(|(_, is_done)| self.pace.shows_work(now_ms, *is_done))
        else {
            return false;
        };
        self.lend(|features, cx| pick(features).show_work(is_done, cx));
        true
    }
}
