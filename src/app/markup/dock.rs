//! The markup of the dock: the inspector, and the last row with the time, what is followed and the command bar.

use yew::prelude::*;

use super::layout::PageLayout;
use crate::analysis::notices::switched;
use crate::app::Page;
use crate::components::command_bar::CommandBar;
use crate::components::inspector::Inspector;
use crate::components::stage::Stage;
use crate::components::time::playback::Transport;
use crate::components::toolbar::StageTools;
use crate::page::action::View;

impl Page {
    /// The dock. On a phone it stays at the bottom of the screen.
    pub(super) fn view_dock(
        &self,
        layout: &PageLayout<'_>,
        stage: &Stage<'_>,
        has_strong_caption: bool,
    ) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;

        html! {
            <div class="dock">
                if layout.is_inspector_open { { self.view_inspector() } }
                if model.mode.has_transport() && layout.has_controls {
                    <div class="last-row">
                        { self.view_transport(stage, !has_strong_caption && layout.writing.is_none()) }
                        if model.mode.has_command_bar() { { self.view_command_bar() } }
                        if layout.is_on_stage {
                            <StageTools
                                {dispatch}
                                summary={self.toolbar_summary()}
                                shows_more={model.stage.shows_more}
                            />
                        }
                    </div>
                }
            </div>
        }
    }

    /// The inspector, with its open tab.
    fn view_inspector(&self) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let snapshot = &model.snapshot;

        html! {
            <Inspector
                {dispatch}
                view={model.features.inspector.view().clone()}
                {snapshot}
                strip={model.features.time.strip()}
                answer={model.selection.answer.clone()}
                selected={model.selection.node}
                title={model.session.title.clone()}
                story={model.session.story.clone()}
                switched={switched(model.session.history.beginning().choice(), &model.snapshot.choice)}
                is_untouched={model.session.history.is_untouched()}
                range={model.selection.range}
                lit={&model.selection.lit}
            />
        }
    }

    /// The time controls. With `is_primary`, Play is the page's primary button.
    fn view_transport(&self, stage: &Stage<'_>, is_primary: bool) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let snapshot = &model.snapshot;
        let playback = model.session.playback;
        let now = if model.session.is_moving() {
            model.animation.frame().now
        } else {
            snapshot.now
        };
        let seen = match model.stage.view {
            View::Lanes => Some((
                model.features.side_views.messages().view().lanes.from,
                model.features.side_views.messages().view().lanes.until,
            )),
            _ => model.selection.range,
        };

        html! {
            <Transport
                {dispatch}
                room={&stage.room}
                {snapshot}
                strip={model.features.time.strip()}
                {now}
                sought={model.session.history.destination()}
                {seen}
                is_playing={playback.is_playing}
                is_running={model.session.is_seeking()}
                speed={playback.speed}
                keeping={playback.keeping().map(AttrValue::from)}
                {is_primary}
            >
                { stage.follow_menu(dispatch) }
            </Transport>
        }
    }

    /// The command bar.
    fn view_command_bar(&self) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        let completions = model.features.command_bar.completions().iter();
        let completions: Vec<AttrValue> = completions.map(|c| c.label.clone().into()).collect();

        html! {
            <CommandBar
                {dispatch}
                text={model.features.command_bar.text().to_owned()}
                echo={model.feedback.echo.clone()}
                {completions}
                is_open={model.features.command_bar.is_open()}
                last_line={model.feedback.last_line.clone()}
                offered_line={model.features.command_bar.offered_line(&model.session).map(str::to_owned)}
            />
        }
    }
}
