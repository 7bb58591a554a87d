//! The markup of the open dialog and the open message.

use yew::prelude::*;

use crate::app::Page;
use crate::components::check::share_check_dialog;
use crate::components::faults::menu::faults_dialog;
use crate::components::message_panel::MessagePanel;
use crate::components::rules::protocol_dialog::ProtocolDialog;
use crate::components::share::{
    qr_code_dialog, share_dialog, share_puzzle_dialog, share_screen_dialog, share_sweep_dialog,
};
use crate::components::widgets::dialogs::display_preferences_dialog;
use crate::components::widgets::help::{commands_dialog, help_dialog};
use crate::page::action::{Dialog, Place};
use crate::page::rules::suited_protocol;

impl Page {
    pub(super) fn view_dialog(&self) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        match model.overlays.dialog {
            None => Html::default(),
            Some(Dialog::Display) => display_preferences_dialog(
                dispatch,
                model.appearance.display,
                model.features.cards.view().density,
            ),
            Some(Dialog::Share(_)) if model.sharing().shared_lecture().is_some() => {
                share_screen_dialog(
                    dispatch,
                    "the whole lecture, at its first part",
                    &model.overlays.shared,
                )
            }
            Some(Dialog::Share(_) | Dialog::Code) if model.features.lesson.puzzle().is_some() => {
                self.view_share_puzzle()
            }
            Some(Dialog::Share(_)) if model.route.homework().is_some() => {
                qr_code_dialog(dispatch, &model.overlays.shared)
            }
            Some(Dialog::Share(_)) if model.route.place() == Place::Check => share_check_dialog(
                dispatch,
                model.features.check.page(),
                model.overlays.shared.copied,
            ),
            Some(Dialog::Share(_))
                if model
                    .features
                    .experiments
                    .sweep_in_sight(&model.route)
                    .is_some() =>
            {
                share_sweep_dialog(dispatch, &model.overlays.shared)
            }
            Some(Dialog::Share(_)) if let Some(title) = model.route.roomless_title() => {
                share_screen_dialog(dispatch, &format!("“{title}”"), &model.overlays.shared)
            }
            Some(Dialog::Share(extent)) => share_dialog(dispatch, extent, &model.overlays.shared),
            Some(Dialog::Code) => qr_code_dialog(dispatch, &model.overlays.shared),
            Some(Dialog::Protocol) => {
                html! {
                    <ProtocolDialog
                        {dispatch}
                        now={model.snapshot.choice}
                        chosen={suited_protocol(&model.session)}
                        node_count={model.snapshot.nodes.len()}
                    />
                }
            }
            Some(Dialog::Faults) => {
                faults_dialog(dispatch, &model.snapshot, model.feedback.echo.refused())
            }
            Some(Dialog::Help(verb)) => help_dialog(dispatch, verb),
            Some(Dialog::Commands) => commands_dialog(dispatch, None),
        }
    }

    fn view_share_puzzle(&self) -> Html {
        let model = &self.model;
        share_puzzle_dialog(
            &self.dispatch,
            model.sharing().solution.is_some(),
            model.sharing().shared_moves().is_some(),
            &model.overlays.shared,
        )
    }

    pub(super) fn view_message(&self) -> Html {
        let model = &self.model;
        let Some(open) = model.features.message_panel.open() else {
            return Html::default();
        };

        html! {
            <MessagePanel
                dispatch={&self.dispatch}
                view={&open.view}
                anchor={open.opening.anchor}
                has_actions={!model.route.has_lesson()}
                can_send={model.mode.has_inspector(model.route.place())}
                does_time_wait={model.session.playback.is_playing}
                copy_result={model.overlays.shared.copied}
            />
        }
    }
}
