//! How the page looks: the user's display settings, and those of the system.
//!
//! This module computes the one scale that all font sizes of the page follow. `cards/geometry.rs` then arranges the cards, and the style
//! sheet receives their sizes as CSS custom properties.
//!
//! Layout code estimates the width of a text only with `width_of` in `draw/geometry.rs`. The caption measures its own text in the
//! browser instead (`components/widgets/fitted.rs`).

use crate::page::action::{Display, TEXT_SIZES, Theme};
use crate::page::env::{Device, Env};
use crate::runs::storage::backend::Storage;

/// The storage key of the display settings.
const DISPLAY_KEY: &str = "watercooler.display";
/// The largest window with type of the usual size, in CSS pixels.
const LAPTOP: (f64, f64) = (1_280.0, 720.0);

/// The user's display settings, and those of the system.
#[derive(Default)]
pub(crate) struct Appearance {
    pub display: Display,
    pub is_dark: bool,
    pub is_still: bool,
    /// The size of all type, relative to that on a laptop.
    pub scale: f64,
}

impl Appearance {
    /// Returns the stored settings. The address may name another theme.
    pub(crate) fn new(env: &dyn Env, theme: Option<Theme>) -> Self {
        let mut display = stored_display(&*env.shared_storage());
        display.theme = theme.unwrap_or(display.theme);
        Self {
            display,
            ..Self::default()
        }
    }

    /// Returns the size of type for a picture that grows with the window by itself.
    pub(crate) fn chosen_scale(&self, is_presenting: bool) -> f64 {
        type_scale(self.display.text.into(), is_presenting, LAPTOP)
    }

    pub(crate) fn set_display(&mut self, display: Display, env: &dyn Env) {
        self.display = display;
        if let Ok(json) = serde_json::to_string(&display) {
            // If storing fails, the settings last until the page is closed.
            let _ = env.shared_storage().set(DISPLAY_KEY, &json);
        }
    }

    pub(crate) fn adapt(&mut self, device: Device, is_presenting: bool) {
        self.is_still = self.display.still || device.prefers_stillness;
        self.is_dark = match self.display.theme {
            // Dark colours look washed out on projectors.
            Theme::System => !is_presenting && device.prefers_dark,
            Theme::Light => false,
            Theme::Dark => true,
        };
        self.scale = type_scale(self.display.text.into(), is_presenting, device.window);
    }
}

/// Returns the stored display settings.
fn stored_display(storage: &dyn Storage) -> Display {
    let json = storage.get(DISPLAY_KEY);
    let display = json.and_then(|json| serde_json::from_str(&json).ok());
    let mut display: Display = display.unwrap_or_default();
    if !TEXT_SIZES.contains(&display.text) {
        display.text = Display::default().text;
    }
    display
}

/// Returns the size of type for the user's choice in percent. It is the page's only scale. It grows half as fast as the window, so that
/// a larger one also shows more, and the browser's zoom keeps its effect.
fn type_scale(percent: f64, is_presenting: bool, (width, height): (f64, f64)) -> f64 {
    const PROJECTOR: f64 = 1.3;
    /// The share of the user's enlargement that a projector adds to its own.
    const ON_PROJECTOR: f64 = 0.6;
    const GROWTH_MAX: f64 = 2.0;

    let window = (width / LAPTOP.0).min(height / LAPTOP.1);
    let growth = window.midpoint(1.0).clamp(1.0, GROWTH_MAX);
    // A sixteenth is a pixel of the root font.
    let growth = (growth * 16.0).floor() / 16.0;
    let chosen = percent / 100.0;
    if is_presenting {
        growth * (PROJECTOR + ON_PROJECTOR * (chosen - 1.0))
    } else {
        growth * chosen
    }
}

#[cfg(test)]
mod tests {
    use super::type_scale;

    #[test]
    fn type_grows_with_the_shorter_side_of_the_window_and_never_shrinks() {
        let windows = [
            (390.0, 664.0),
            (1_280.0, 2_000.0),
            (3_440.0, 720.0),
            (1_920.0, 1_080.0),
            (7_680.0, 4_320.0),
        ];

        assert_eq!(
            windows.map(|window| type_scale(100.0, false, window)),
            [1.0, 1.0, 1.0, 1.25, 2.0]
        );
        assert_eq!(
            [false, true].map(|is_presenting| type_scale(150.0, is_presenting, windows[3])),
            [1.875, 2.0]
        );
    }

    #[test]
    fn every_step_of_the_browsers_zoom_enlarges_text() {
        let zooms = [
            0.5, 0.67, 0.75, 0.8, 0.9, 1.0, 1.1, 1.25, 1.5, 1.75, 2.0, 3.0,
        ];
        let seen = |zoom: f64| zoom * type_scale(100.0, false, (1_920.0 / zoom, 945.0 / zoom));

        assert!(zooms.map(seen).is_sorted(), "{:?}", zooms.map(seen));
        assert!(seen(2.0) >= 1.5 * seen(1.0));
    }
}
