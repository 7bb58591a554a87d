//! The markup of the open dialog and the open message.

use yew::prelude::*;

use crate::app::Page;
use crate::components::check::share_check_dialog;
use crate::components::room::faults_menu::faults_dialog;
use crate::components::room::message_panel::MessagePanel;
use crate::components::room::protocol_dialog::ProtocolDialog;
use crate::components::share::{
    qr_code_dialog, share_dialog, share_puzzle_dialog, share_screen_dialog, share_sweep_dialog,
};
use crate::components::widgets::dialogs::display_preferences_dialog;
use crate::components::widgets::help::{commands_dialog, help_dialog};
use crate::page::action::Place;
use crate::page::model::overlays::Modal;

impl Page {
    pub(super) fn view_dialog(&self) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        match model.overlays.dialog {
            None => Html::default(),
            Some(Modal::Display) => {
                display_preferences_dialog(dispatch, model.appearance.display, model.stage.density)
            }
            Some(Modal::Share(_)) if model.shared_lecture().is_some() => share_screen_dialog(
                dispatch,
                "the whole lecture, at its first part",
                &model.overlays.shared,
            ),
            Some(Modal::Share(_) | Modal::Code) if model.screens.lesson.puzzle.is_some() => {
                self.view_share_puzzle()
            }
            Some(Modal::Share(_)) if model.route.homework().is_some() => {
                qr_code_dialog(dispatch, &model.overlays.shared)
            }
            Some(Modal::Share(_)) if model.place() == Place::Check => share_check_dialog(
                dispatch,
                &model.screens.check.page,
                model.overlays.shared.copied,
            ),
            Some(Modal::Share(_)) if model.sweep_in_sight().is_some() => {
                share_sweep_dialog(dispatch, &model.overlays.shared)
            }
            Some(Modal::Share(_)) if let Some(title) = model.roomless_title() => {
                share_screen_dialog(dispatch, &format!("“{title}”"), &model.overlays.shared)
            }
            Some(Modal::Share(extent)) => share_dialog(dispatch, extent, &model.overlays.shared),
            Some(Modal::Code) => qr_code_dialog(dispatch, &model.overlays.shared),
            Some(Modal::Protocol) => {
                html! {
                    <ProtocolDialog
                        {dispatch}
                        now={model.snapshot.choice}
                        act={&self.act}
                        chosen={model.suited_protocol()}
                        node_count={model.snapshot.nodes.len()}
                    />
                }
            }
            Some(Modal::Faults) => {
                faults_dialog(dispatch, &model.snapshot, model.bar.echo.refused())
            }
            Some(Modal::Help(verb)) => help_dialog(dispatch, verb),
            Some(Modal::Commands) => commands_dialog(dispatch, None),
        }
    }

    fn view_share_puzzle(&self) -> Html {
        let model = &self.model;
        share_puzzle_dialog(
            &self.dispatch,
            model.own_solution().is_some(),
            model.shared_moves().is_some(),
            &model.overlays.shared,
        )
    }

    pub(super) fn view_message(&self) -> Html {
        let model = &self.model;
        let Some(open) = &model.overlays.message else {
            return Html::default();
        };

        html! {
            <MessagePanel
                dispatch={&self.dispatch}
                view={&open.view}
                anchor={open.opening.anchor}
                has_actions={!model.route.has_lesson()}
                can_send={model.has_inspector()}
                does_time_wait={model.session.playback.is_playing}
                copy_result={model.overlays.shared.copied}
            />
        }
    }
}
