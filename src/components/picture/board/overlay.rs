//! The picture's elements above its layers: the focused node, names, marks on chosen things and the tooltip.

use yew::prelude::*;

use super::choosing::Choosing;
use super::targets::with_things;
use super::{Gesture, InteractivePicture, NODE_TARGET_RADIUS_MIN_PX};
use crate::analysis::highlight::Pointed;
use crate::components::picture::PictureProps;
use crate::components::picture::names::level_name;
use crate::components::picture::scene::{Hit, node_description};
use crate::components::picture::svg_room::group_borders;
use crate::components::widgets::shapes::view_box;
use crate::draw::geometry::{HALO, Size, Spot, px};
use crate::page::room::view::RoomView;
use crate::page::things::Thing;
use crate::page::things::reach::Outline;

/// The width by which a mark exceeds its thing on each side, in CSS pixels.
const MARK_PX: f64 = 4.0;

impl InteractivePicture {
    /// The SVG of a large room: the borders of its groups, and one element for the keyboard. That stands for the selected node, or else
    /// the first.
    pub(super) fn large_room_svg(
        &self,
        props: &PictureProps,
        room: &RoomView,
        size @ (width, height): Size,
    ) -> Html {
        let nodes = &props.snapshot.nodes;
        let selected_index = Self::selected_index(props);
        let node = nodes.get(selected_index.unwrap_or(0));
        let seat = self.screen_seating.seats.get(selected_index.unwrap_or(0));
        let (Some(node), Some(seat)) = (node, seat) else {
            return Html::default();
        };
        let radius = self.screen_seating.disc();
        let id = node.id;
        let label = format!(
            "{}; one of {} nodes. Arrow keys go to its neighbours; the cards list all",
            node_description(node, room.shade(selected_index.unwrap_or(0))),
            nodes.len()
        );
        html! {
            <svg
                class="room"
                width={px(width)}
                height={px(height)}
                viewBox={view_box(size)}
                role="group"
                aria-label={format!("Picture of the room: {} nodes; the cards list the same", nodes.len())}
            >
                { group_borders(&self.screen_seating) }
                <g
                    class={classes!("node", "stand-in", selected_index.is_some().then_some("selected"))}
                    transform={format!("translate({} {})", px(seat.place.x), px(seat.place.y))}
                    role="button"
                    tabindex="0"
                    id={format!("disc-{}", id.0)}
                    aria-pressed={selected_index.is_some().to_string()}
                    data-point={Pointed::Node(id).to_string()}
                >
                    <title>{ label }</title>
                    <circle class="halo" r={px((radius * HALO).max(NODE_TARGET_RADIUS_MIN_PX))} />
                </g>
            </svg>
        }
    }

    /// The names of the discs, on a layer of their own, so that no disc covers one.
    pub(super) fn name_layer(&self, props: &PictureProps, size: Size) -> Html {
        let nodes = props.snapshot.nodes.iter().zip(self.name_placements.iter());
        let names = nodes.filter_map(|(node, placement)| {
            Some(level_name(node, placement.area()?, Spot::default(), None))
        });
        html! {
            <svg class="node-names layer" translate="no" viewBox={view_box(size)} aria-hidden="true">{ for names }</svg>
        }
    }

    /// The marks on the thing that the user acts on, on the people who can be picked, and on the link that picking would add.
    fn choice_marks(&self, ctx: &Context<Self>) -> Vec<Html> {
        let mut marks = Vec::new();
        match &self.choosing {
            // A selected person has a ring already.
            Choosing::Open(open) if !matches!(open.thing, Thing::Person(_)) => {
                marks.extend(
                    self.outline(ctx, open.thing)
                        .map(|outline| mark("chosen-thing", outline)),
                );
            }
            Choosing::Picking { from, partners } => {
                for (id, _) in partners {
                    let is_pointed = self
                        .hover
                        .is_some_and(|(thing, _)| thing == Thing::Person(*id));
                    if is_pointed || !self.has_nodes_on_canvas(ctx) {
                        marks.extend(
                            self.outline(ctx, Thing::Person(*id))
                                .map(|outline| mark("partner", outline)),
                        );
                    }
                    if is_pointed && let Thing::Person(from) = from {
                        marks.extend(
                            self.outline(ctx, Thing::link(*from, *id))
                                .map(|outline| mark("link-to-be", outline)),
                        );
                    }
                }
            }
            _ => {}
        }
        marks
    }

    /// The marks of the user's choice, and the cuts that have no link to show them.
    pub(super) fn marks(&self, ctx: &Context<Self>) -> Html {
        let size = ctx.props().size;
        let cuts = ctx.props().room_view.cuts.implied.iter();
        let mut marks = self.choice_marks(ctx);
        marks
            .extend(cuts.filter_map(|&(a, b)| Some(mark("implied-cut", self.link_outline(a, b)?))));
        if marks.is_empty() {
            return Html::default();
        }

        html! { <svg class="drawn layer" viewBox={view_box(size)} aria-hidden="true">{ for marks }</svg> }
    }

    /// The tooltip of what the pointer is on, towards the middle of the picture. The style sheet keeps it within the picture.
    pub(super) fn tooltip(&self, ctx: &Context<Self>) -> Option<Html> {
        let is_busy = self.gesture != Gesture::Idle || matches!(self.choosing, Choosing::Open(_));
        let (thing, pointer) = self.hover.filter(|_| !is_busy)?;
        let text = with_things(ctx, |things| {
            let hit = match thing {
                Thing::Person(id) => things.index_of(id).map(Hit::Node),
                Thing::Message(number) => things.message(number).copied().map(Hit::Message),
                Thing::Link(..) => things
                    .snapshot
                    .links
                    .iter()
                    .position(|&(a, b, _)| things.link_at(a, b) == Some(thing))
                    .map(Hit::Link),
            };
            hit.map(|hit| hit.tooltip(things.snapshot, &ctx.props().room_view))
                .or_else(|| things.title(thing))
        })?;

        let (width, height) = ctx.props().size;
        let class = classes!("tip", (pointer.y > height / 2.0).then_some("above"));
        let style = format!(
            "--x: {}px; --y: {}px; --width: {}px; --height: {}px",
            px(pointer.x),
            px(pointer.y),
            px(width),
            px(height)
        );
        Some(html! { <p {class} aria-hidden="true" {style}>{ text }</p> })
    }
}

/// A line around a person or a message, or a line along a link.
fn mark(class: &'static str, outline: Outline) -> Html {
    let (a, b) = outline.axis;
    if outline.radius > 0.0 {
        let radius = outline.radius + MARK_PX;
        let (width, height) = (px(b.x - a.x + 2.0 * radius), px(2.0 * radius));
        html! { <rect {class} x={px(a.x - radius)} y={px(a.y - radius)} {width} {height} rx={px(radius)} /> }
    } else {
        html! { <line {class} x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} /> }
    }
}
