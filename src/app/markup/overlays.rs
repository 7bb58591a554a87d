//! The markup of the open dialog and the open message.

use yew::prelude::*;

use crate::app::App;
use crate::components::check::share_check_dialog;
use crate::components::room::message_panel::MessagePanel;
use crate::components::room::protocol_dialog::ProtocolDialog;
use crate::components::share::{
    qr_code_dialog, share_dialog, share_puzzle_dialog, share_screen_dialog, share_sweep_dialog,
};
use crate::components::widgets::dialogs::display_preferences_dialog;
use crate::components::widgets::help::{commands_dialog, help_dialog};
use crate::page::action::{Dialog, Place};

impl App {
    pub(super) fn view_dialog(&self) -> Html {
        let dispatch = &self.dispatch;
        match self.model.overlays.dialog {
            None | Some(Dialog::Safety | Dialog::Failures) => Html::default(),
            Some(
                Dialog::Papers | Dialog::Contest | Dialog::Sweep | Dialog::Crowd | Dialog::Bugs,
            ) => Html::default(),
            Some(Dialog::Display) => display_preferences_dialog(
                dispatch,
                self.model.appearance.display,
                self.model.stage.density,
            ),
            Some(Dialog::Share(_) | Dialog::Code) if self.model.lesson.puzzle.is_some() => {
                self.view_share_puzzle()
            }
            Some(Dialog::Share(_)) if self.model.route.homework().is_some() => {
                qr_code_dialog(dispatch, &self.model.overlays.shared)
            }
            Some(Dialog::Share(_)) if self.model.place() == Place::Check => self.view_share_check(),
            Some(Dialog::Share(_)) if self.model.sweep_in_sight().is_some() => {
                share_sweep_dialog(dispatch, &self.model.overlays.shared)
            }
            Some(Dialog::Share(_)) if let Some(title) = self.model.roomless_title() => {
                share_screen_dialog(dispatch, title, &self.model.overlays.shared)
            }
            Some(Dialog::Share(extent)) => {
                share_dialog(dispatch, extent, &self.model.overlays.shared)
            }
            Some(Dialog::Code) => qr_code_dialog(dispatch, &self.model.overlays.shared),
            Some(Dialog::Protocol) => {
                html! { <ProtocolDialog {dispatch} now={self.model.snapshot.choice} /> }
            }
            Some(Dialog::Help(verb)) => help_dialog(dispatch, verb),
            Some(Dialog::Commands) => commands_dialog(dispatch, None),
        }
    }

    fn view_share_puzzle(&self) -> Html {
        share_puzzle_dialog(
            &self.dispatch,
            self.model.own_solution().is_some(),
            self.model.shared_moves().is_some(),
            &self.model.overlays.shared,
        )
    }

    fn view_share_check(&self) -> Html {
        let window = self.model.experiments.safety.as_ref();
        let copied = self.model.overlays.shared.copied;
        window.map_or_else(Html::default, |it| {
            share_check_dialog(&self.dispatch, it, copied)
        })
    }

    pub(super) fn view_message(&self) -> Html {
        let Some(open) = &self.model.overlays.message else {
            return Html::default();
        };

        html! {
            <MessagePanel
                dispatch={&self.dispatch}
                view={&open.view}
                anchor={open.opening.anchor}
                has_actions={!self.model.route.has_lesson()}
                can_send={self.model.has_inspector()}
                does_time_wait={self.model.session.playback.is_playing}
                copy_result={self.model.overlays.shared.copied}
            />
        }
    }
}
