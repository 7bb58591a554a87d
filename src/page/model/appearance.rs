//! How the page looks: the user's display settings, those of the system, and the title of the tab.

use super::Model;
use crate::page::action::{Display, Place, TEXT_SIZES, Theme};
use crate::page::env::Effect;
use crate::scenario::storage::backend::Storage;

/// The storage key of the display settings.
const DISPLAY_KEY: &str = "watercooler.display";

/// Returns the stored display settings.
pub(super) fn stored_display(storage: &dyn Storage) -> Display {
    let json = storage.get(DISPLAY_KEY);
    let display = json.and_then(|json| serde_json::from_str(&json).ok());
    let mut display: Display = display.unwrap_or_default();
    if !TEXT_SIZES.contains(&display.text) {
        display.text = Display::default().text;
    }
    display
}

impl Model {
    pub(super) fn set_display(&mut self, display: Display) {
        self.appearance.display = display;
        self.apply_display();
        if let Ok(json) = serde_json::to_string(&display) {
            // If storing fails, the settings last until the page is closed.
            let _ = self.env.shared_storage().set(DISPLAY_KEY, &json);
        }
    }

    pub(super) fn apply_display(&mut self) {
        let (appearance, device) = (&mut self.appearance, self.env.device());
        appearance.is_still = appearance.display.still || device.prefers_stillness;
        appearance.is_dark = match appearance.display.theme {
            // Dark colours look washed out on projectors.
            Theme::System => !self.mode.is_presenting && device.prefers_dark,
            Theme::Light => false,
            Theme::Dark => true,
        };
        self.effects.push(Effect::Restyle);
    }

    /// Returns the title of the tab.
    pub(crate) fn title(&self) -> String {
        let place = self.place();
        if place == Place::Playground || self.route.has_lesson() {
            let state = if self.session.playback.is_playing {
                "running"
            } else {
                "paused"
            };
            return format!("{} ({state}) - Watercooler", self.session.title);
        }

        let name = self
            .route
            .experiment()
            .map_or(place.label(), |page| page.title);
        format!("{name} - Watercooler")
    }
}
