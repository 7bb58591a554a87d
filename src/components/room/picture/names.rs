//! The positions of the nodes' names in the picture.

use std::rc::Rc;

use super::PictureProps;
use crate::display::geometry::{Area, LevelName, RIM, Seating, Size, Viewport, px, width_of};
use crate::display::layout::untangle::NAME_HEIGHT;
use crate::display::people::{name_in_picture, name_scale, name_width};
use crate::display::snapshot::NodeView;

/// The horizontal space around a name, in CSS pixels.
const PADDING_PX: f64 = 6.0;

/// The position of a node's name.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum NamePlacement {
    /// There is no room for it.
    Hidden,
    /// At an offset from the disc, and not rotated.
    AtOffset {
        /// The horizontal distance from the disc's centre to the text's centre, in CSS pixels.
        x: f64,
        /// The vertical distance from the disc's centre down to the text's baseline, in CSS pixels; negative above it.
        y: f64,
    },
    /// Along the line from the centre of the ring.
    Radial,
    /// Below the disc.
    Below,
}

/// Returns a node's name in the picture. Its tooltip and its card have all of a long one.
pub(super) fn short_name(node: &NodeView) -> String {
    name_in_picture(&node.name)
}

/// Returns the position of each name: in small rooms beside its disc, in larger ones around the ring, in other layouts below each disc
/// that has room for it. The names of the nodes at the `preferred_indexes` are placed before the others.
pub(super) fn place_names(
    picture: &PictureProps,
    seating: &Seating,
    viewport: Viewport,
    size: Size,
    preferred_indexes: &[usize],
) -> Vec<NamePlacement> {
    let name_scale = name_scale(picture.text);
    if seating.has_level_names {
        names_of_small_room(picture, seating, size, name_scale, preferred_indexes)
    } else if seating.is_ring {
        names_around_large_ring(
            picture,
            seating,
            viewport,
            size,
            name_scale,
            preferred_indexes,
        )
    } else {
        names_below_discs(picture, seating, size, name_scale, preferred_indexes)
    }
}

/// Places the names of a small room beside their discs, each with the note that a highlight may add to it.
fn names_of_small_room(
    picture: &PictureProps,
    seating: &Seating,
    size: Size,
    name_scale: f64,
    preferred_indexes: &[usize],
) -> Vec<NamePlacement> {
    const FONT_SIZE_PX: f64 = 14.0;
    /// The space between a name and its note, relative to the font size.
    const NOTE_GAP: f64 = 0.3;
    let with_note = |node: &Rc<NodeView>| {
        let note_width = picture
            .lit
            .note(node.id)
            .map_or(0.0, |note| width_of(note) + NOTE_GAP);
        (name_width(&node.name) + note_width * FONT_SIZE_PX) * name_scale
    };
    let widths: Vec<f64> = picture.snapshot.nodes.iter().map(with_note).collect();
    let placement = |position| match position {
        Some(LevelName { x, y, .. }) => NamePlacement::AtOffset { x, y },
        None => NamePlacement::Hidden,
    };
    let positions = seating.names_level(&widths, NAME_HEIGHT * name_scale, size, preferred_indexes);
    positions.into_iter().map(placement).collect()
}

/// Places the names of a large ring like rays. Without room for that, only the `preferred_indexes` nodes have names, above or below them.
fn names_around_large_ring(
    picture: &PictureProps,
    seating: &Seating,
    viewport: Viewport,
    size: Size,
    name_scale: f64,
    preferred_indexes: &[usize],
) -> Vec<NamePlacement> {
    const LINE_HEIGHT_PX: f64 = 16.0;
    let rays_fit = if viewport == Viewport::default() {
        seating.has_rays
    } else {
        seating.spacing >= LINE_HEIGHT_PX * name_scale
    };
    let placement = |index: usize| {
        if rays_fit {
            NamePlacement::Radial
        } else if preferred_indexes.contains(&index) {
            level_name(
                picture,
                &picture.snapshot.nodes[index],
                seating,
                index,
                size,
            )
        } else {
            NamePlacement::Hidden
        }
    };
    (0..picture.snapshot.nodes.len()).map(placement).collect()
}

/// Places the name of the node at an index above or below its disc, on the side that its seat points to, and within the picture's width.
pub(super) fn level_name(
    picture: &PictureProps,
    node: &NodeView,
    seating: &Seating,
    index: usize,
    (width, _): Size,
) -> NamePlacement {
    /// The space between a disc's rim and its name, and the height of the letters above their baseline.
    const GAP_PX: f64 = 5.0;
    const ASCENT_PX: f64 = 12.0;
    let Some(seat) = seating.seats.get(index) else {
        return NamePlacement::Hidden;
    };

    let scale = name_scale(picture.text);
    let half = name_width(&node.name) * scale / 2.0;
    let offset = seating.disc() * RIM + GAP_PX;
    let is_in_sight = (0.0..=width).contains(&seat.place.x);
    NamePlacement::AtOffset {
        x: if is_in_sight {
            seat.place.x.min(width - half).max(half) - seat.place.x
        } else {
            0.0
        },
        // An angle above zero points downwards.
        y: if seat.outward > 0.0 {
            offset + ASCENT_PX * scale
        } else {
            -offset
        },
    }
}

/// Places a name below each disc that has room for it.
fn names_below_discs(
    picture: &PictureProps,
    seating: &Seating,
    size: Size,
    name_scale: f64,
    preferred_indexes: &[usize],
) -> Vec<NamePlacement> {
    const FONT_SIZE_PX: f64 = 13.0;
    const LINE_HEIGHT_PX: f64 = 15.0;
    let name_width = |node: &Rc<NodeView>| {
        (width_of(&short_name(node)) * FONT_SIZE_PX + PADDING_PX) * name_scale
    };
    let widths: Vec<f64> = picture.snapshot.nodes.iter().map(name_width).collect();
    let placement = |fits| {
        if fits {
            NamePlacement::Below
        } else {
            NamePlacement::Hidden
        }
    };
    let fits_by_node = seating.names_below(
        &widths,
        LINE_HEIGHT_PX * name_scale,
        size,
        preferred_indexes,
    );
    fits_by_node.into_iter().map(placement).collect()
}

/// Gives each preferred node that has no name one below its disc, even where that covers another disc, and hides the names near it.
/// A node that is near an earlier preferred one stays without a name.
pub(super) fn make_room_for_preferred_names(
    placements: &mut [NamePlacement],
    seating: &Seating,
    text_scale: f64,
    preferred_indexes: &[usize],
) {
    /// The space of a usual name, in CSS pixels.
    const NAME_WIDTH_PX: f64 = 56.0;
    const NAME_HEIGHT_PX: f64 = 15.0;
    for (rank, &index) in preferred_indexes.iter().enumerate() {
        let is_near = |neighbour: usize| {
            let position = seating.seats[index].place;
            let neighbour_position = seating.seats[neighbour].place;
            neighbour != index
                && (position.x - neighbour_position.x).abs() < NAME_WIDTH_PX * text_scale
                && (position.y - neighbour_position.y).abs() < NAME_HEIGHT_PX * text_scale
        };
        if placements[index] == NamePlacement::Hidden
            && !preferred_indexes[..rank].iter().copied().any(is_near)
        {
            for neighbour in (0..placements.len()).filter(|neighbour| is_near(*neighbour)) {
                placements[neighbour] = NamePlacement::Hidden;
            }
            placements[index] = NamePlacement::Below;
        }
    }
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

/// Returns the areas that horizontal names take.
pub(super) fn name_areas(
    picture: &PictureProps,
    seating: &Seating,
    placements: &[NamePlacement],
) -> Vec<Area> {
    const FONT_SIZE_PX: f64 = 14.0;
    let height = FONT_SIZE_PX * name_scale(picture.text);
    let nodes = picture
        .snapshot
        .nodes
        .iter()
        .zip(&seating.seats)
        .zip(placements);
    let areas = nodes.filter_map(|((node, seat), placement)| {
        let (x, baseline) = match *placement {
            NamePlacement::AtOffset { x, y } => (x, y),
            NamePlacement::Below => (0.0, seating.disc() * RIM + height),
            NamePlacement::Hidden | NamePlacement::Radial => return None,
        };
        let note = picture
            .lit
            .note(node.id)
            .map_or(String::new(), |note| format!(" {note}"));
        let width = width_of(&(short_name(node) + &note)) * height;
        Some(Area {
            left: seat.place.x + x - width / 2.0,
            top: seat.place.y + baseline - 0.8 * height,
            width,
            height,
        })
    });
    areas.collect()
}
