//! The picture's controls: layout and zoom. They stand in the menu of *Room*, or below a picture that has no toolbar.

use yew::prelude::*;

use crate::components::widgets::controls::{button, index_or_zero, labelled_select};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::picture_controls::{PictureControls, Request};
use crate::components::widgets::popover::Popover;
use crate::draw::layout::Layout;
use crate::page::action::Action;
use crate::page::picture::action::PictureAction;
use crate::page::room::view::RoomView;
use crate::page::rules::action::RulesAction;
use crate::page::rules::view::RulesFold;

/// The controls, as rows of a menu. It stays open for several steps of zoom, unless it `covers_picture`.
pub(crate) fn picture_rows(
    dispatch: &Callback<Action>,
    controls: &PictureControls,
    covers_picture: bool,
) -> Html {
    let auto_label = match (controls.chosen_layout, controls.current_layout) {
        (None, Some(layout)) => format!("Auto: {}", layout.label().to_lowercase()).into(),
        _ => "Auto".into(),
    };
    let labels = Layout::ALL.map(|layout| layout.label().into());
    let layout_options = std::iter::once(auto_label).chain(labels).collect();
    let selected_index = controls
        .chosen_layout
        .map_or(0, |layout| index_or_zero(Layout::ALL, layout) + 1);
    let on_layout = dispatch.reform(|index: usize| {
        Action::Picture(PictureAction::Layout(
            index.checked_sub(1).map(|index| Layout::ALL[index]),
        ))
    });

    let zoom_button = |label: &'static str,
                       title: &'static str,
                       icon_path,
                       request: Request,
                       is_enabled: bool| {
        let onclick = controls.request.reform(move |_| request);
        html! {
            <button type="button" class="wordless" {title} aria-label={label} disabled={!is_enabled} {onclick}>
                { icon(icon_path) }
            </button>
        }
    };
    let zoom_in_help =
        "Zoom in (+, or Ctrl and the wheel). Drag to move, or use Shift and arrow keys";

    html! {
        <>
            { labelled_select("layout", "field menu-field", "Layout", layout_options, selected_index, on_layout) }
            <div class="field menu-field" role="group" aria-label="Zoom" data-stays={(!covers_picture).then_some("")}>
                <span aria-hidden="true">{ "Zoom" }</span>
                { zoom_button("Zoom out", "Zoom out (−, or Ctrl and the wheel)", lucide::MINUS, Request::ZoomOut, controls.is_zoomed) }
                { zoom_button("Whole picture", "Show the whole picture (0)", lucide::MAXIMIZE, Request::ShowWhole, controls.is_zoomed) }
                { zoom_button("Zoom in", zoom_in_help, lucide::PLUS, Request::ZoomIn, controls.can_zoom_in) }
            </div>
            if controls.has_dragged_people {
                <button type="button" onclick={controls.request.reform(|_| Request::Reseat)}>
                    { "Put everyone back" }
                </button>
            }
        </>
    }
}

/// The menu of a picture in a frame.
pub(super) fn own_menu(
    dispatch: &Callback<Action>,
    controls: &PictureControls,
    room: &RoomView,
) -> Html {
    html! {
        <Popover
            class="picture-tools upward at-end quiet wordless"
            label="Picture"
            title="Layout and zoom"
            face={icon(lucide::ELLIPSIS)}
        >
            { picture_rows(dispatch, controls, false) }
            if room.rules.entry.is_some() && room.rules.fold == RulesFold::Absent {
                { button(dispatch, "", "Show the rules", Action::Rules(RulesAction::Show(true))) }
            }
        </Popover>
    }
}
