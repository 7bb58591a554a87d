//! What the app reads of the page as a whole: the parts that draw on several features.

use super::Model;
use crate::page::keyboard::Keyboard;
use crate::page::room::view::RoomView;
use crate::page::share::Sharing;

impl Model {
    /// Returns what the room's components show.
    pub(crate) fn room_view(&self) -> RoomView {
        let mut room = RoomView {
            is_in_frame: self.mode.is_embedded,
            has_clicked_picture: self.features.picture.is_clicked(),
            has_inspector: self.mode.has_inspector(self.route.place()),
            ..self.room.clone()
        };
        if self.features.side_views.trace().follows_wave() && self.stage.is_view_of_spread() {
            // Below one wave, the meter's figures for a book would be taken for the wave's.
            room.followed_news = None;
        }
        room
    }

    pub(crate) fn keyboard(&self) -> Keyboard<'_> {
        let features = &self.features;
        Keyboard {
            route: &self.route,
            mode: self.mode,
            has_shortcuts: self.appearance.display.shortcuts,
            dialog: self.overlays.dialog,
            has_menu: self.overlays.menu.is_some(),
            has_message: features.message_panel.open().is_some(),
            is_inspector_open: features.inspector.is_open(),
            shows_more: self.stage.shows_more || features.command_bar.is_open(),
            line: features.command_bar.text(),
            is_line_refused: self.feedback.is_refusal(),
            speed: self.session.playback.speed,
            selected: self
                .selection
                .node
                .and_then(|id| self.snapshot.node(id))
                .map(|node| &**node),
            crowd: features.experiments.crowd(),
            onward: features.lesson.onward_action(),
        }
    }

    pub(crate) fn sharing(&self) -> Sharing<'_> {
        let features = &self.features;
        Sharing {
            route: &self.route,
            mode: self.mode,
            dialog: self.overlays.dialog,
            session: &self.session,
            selected: self.selection.node,
            is_only_greeting: self.is_only_greeting(),
            has_second_room: features.what_if.view().is_some(),
            lesson: features.lesson.open(),
            solution: features
                .lesson
                .own_solution(features.homework.wins(), &*self.env),
            experiments: &features.experiments,
        }
    }
}
