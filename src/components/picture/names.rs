//! The positions of the nodes' names in the picture.

use yew::prelude::*;

use super::PictureProps;
use crate::analysis::snapshot::NodeView;
use crate::draw::bodies::Bodies;
use crate::draw::geometry::seating::NAMED_FROM;
use crate::draw::geometry::{Area, Size, Spot, Viewport, px, width_of};
use crate::draw::labels;
use crate::draw::people::{name_in_picture, name_scale};

/// The horizontal space around a name, in CSS pixels.
const PADDING_PX: f64 = 6.0;

/// The position of a node's name.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum NamePlacement {
    /// There is no room for it.
    Hidden,
    /// In this area of the picture.
    Level(Area),
    /// Along the line from the centre of the ring.
    Radial,
}

impl NamePlacement {
    pub(super) fn area(self) -> Option<Area> {
        match self {
            Self::Level(area) => Some(area),
            Self::Hidden | Self::Radial => None,
        }
    }
}

/// Returns a node's name in the picture. Its tooltip and its card have all of a long one.
pub(crate) fn short_name(node: &NodeView) -> String {
    name_in_picture(&node.name)
}

/// Returns the position of each name. The `preferred` people come first; with `is_about_few` only they have names.
pub(super) fn place_names(
    picture: &PictureProps,
    dots: &Bodies,
    viewport: Viewport,
    size: Size,
    preferred: &[usize],
    is_about_few: bool,
) -> Vec<NamePlacement> {
    const FONT_SIZE_PX: f64 = 13.5;
    const LINE_HEIGHT_PX: f64 = 15.0;

    let nodes = &picture.snapshot.nodes;
    let scale = name_scale(picture.text);
    let rays_fit = if viewport == Viewport::default() {
        dots.has_rays
    } else {
        dots.spacing > LINE_HEIGHT_PX * scale
    };
    if dots.is_ring && !dots.has_level_names && rays_fit {
        return vec![NamePlacement::Radial; nodes.len()];
    }

    let size_of = |person: usize| {
        let note = picture.lit.note(nodes[person].id);
        let width = width_of(&short_name(&nodes[person]))
            + note.map_or(0.0, |note| width_of(" ") + width_of(note));
        (
            (width * FONT_SIZE_PX + PADDING_PX) * scale,
            LINE_HEIGHT_PX * scale,
        )
    };
    let has_room = dots.has_level_names || !dots.is_ring && dots.spacing >= NAMED_FROM / 2.0;
    let areas = labels::names::place(dots, size_of, size, preferred, has_room && !is_about_few);
    areas
        .into_iter()
        .map(|area| area.map_or(NamePlacement::Hidden, NamePlacement::Level))
        .collect()
}

/// A name in its area, within an element whose origin is at `origin`.
pub(super) fn level_name(node: &NodeView, area: Area, origin: Spot, note: Option<Html>) -> Html {
    let x = px(area.centre().x - origin.x);
    let y = px(area.top - origin.y);
    html! { <text translate="no" class="name below" {x} {y} dy="0.85em">{ short_name(node) }{ for note }</text> }
}

/// Returns a style that keeps lines off the names below them.
pub(super) fn clipped_at(names: &[Area], size: Size) -> String {
    let rectangle = |it: &Area| {
        format!(
            "M{} {}h{}v{}H{0}Z",
            px(it.left),
            px(it.top),
            px(it.width),
            px(it.height)
        )
    };
    let holes: String = names.iter().map(rectangle).collect();
    format!(
        "clip-path: path(evenodd, '{}{holes}') view-box",
        rectangle(&Area::of(size))
    )
}
