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

impl Page {
    pub(super) fn view_dialog(&self) -> Html {
        let model = &self.model;
        let dispatch = &self.dispatch;
        match model.overlays.dialog {
            None => Html::default(),
            Some(Dialog::Display) => {
                display_preferences_dialog(dispatch, model.appearance.display, model.stage.density)
            }
            Some(Dialog::Share(_)) if model.shared_lecture().is_some() => share_screen_dialog(
                dispatch,
                "the whole lecture, at its first part",
                &model.overlays.shared,
            ),
            Some(Dialog::Share(_) | Dialog::Code) if model.screens.lesson.puzzle.is_some() => {
                self.view_share_puzzle()
            }
            Some(Dialog::Share(_)) if model.route.homework().is_some() => {
                qr_code_dialog(dispatch, &model.overlays.shared)
            }
            Some(Dialog::Share(_)) if model.place() == Place::Check => share_check_dialog(
                dispatch,
                &model.screens.check.page,
                model.overlays.shared.copied,
            ),
            Some(Dialog::Share(_)) if model.sweep_in_sight().is_some() => {
                share_sweep_dialog(dispatch, &model.overlays.shared)
            }
            Some(Dialog::Share(_)) if let Some(title) = model.roomless_title() => {
                share_screen_dialog(dispatch, &format!("“{title}”"), &model.overlays.shared)
            }
            Some(Dialog::Share(extent)) => share_dialog(dispatch, extent, &model.overlays.shared),
            Some(Dialog::Code) => qr_code_dialog(dispatch, &model.overlays.shared),
            Some(Dialog::Protocol) => {
                html! {
                    <ProtocolDialog
                        {dispatch}
                        now={model.snapshot.choice}
                        chosen={model.suited_protocol()}
                        node_count={model.snapshot.nodes.len()}
                    />
                }
            }
            Some(Dialog::Faults) => {
                faults_dialog(dispatch, &model.snapshot, model.bar.echo.refused())
            }
            Some(Dialog::Help(verb)) => help_dialog(dispatch, verb),
            Some(Dialog::Commands) => commands_dialog(dispatch, None),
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
