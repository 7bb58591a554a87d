//! The picture's elements above its layers: the focused node, names, a node's actions, the stroke being drawn and the tooltip.

use yew::prelude::*;

use super::{Gesture, InteractivePicture, NODE_TARGET_RADIUS_MIN_PX, PictureMsg};
use crate::components::room::node_actions::{frequent_actions, send_on_first_click};
use crate::components::room::picture::PictureProps;
use crate::components::room::picture::names::{NamePlacement, short_name};
use crate::components::room::picture::scene::node_description;
use crate::components::room::picture::svg_room::group_borders;
use crate::components::widgets::handlers::select_node_on_key;
use crate::components::widgets::shapes::view_box;
use crate::display::geometry::{HALO, NAME_BELOW, RIM, Size, px};
use crate::display::highlight::Pointed;
use crate::page::drawing::{Stroke, Tool};

/// The distance between the pointer and its tooltip, in CSS pixels.
const TOOLTIP_GAP_PX: f64 = 12.0;
/// The distance between a node's halo and its buttons, in CSS pixels.
const BUTTONS_GAP_PX: f64 = 2.0;
/// The smallest radius of the circle around a painted node, in CSS pixels.
const PAINT_RADIUS_MIN_PX: f64 = 7.0;

impl InteractivePicture {
    /// The SVG of a large room: the borders of its groups, and one element for the keyboard. That stands for the selected node, or else
    /// the first.
    pub(super) fn large_room_svg(
        &self,
        props: &PictureProps,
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
        let onkeydown = select_node_on_key(&props.dispatch, id);
        let label = format!(
            "{}; one of {} nodes. Arrow keys go to its neighbours; the cards list all",
            node_description(node),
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
                    {onkeydown}
                    data-point={Pointed::Node(id).to_string()}
                >
                    <title>{ label }</title>
                    <circle class="halo" r={px((radius * HALO).max(NODE_TARGET_RADIUS_MIN_PX))} />
                </g>
            </svg>
        }
    }

    /// The names below the discs, on a layer of their own, so that no disc covers one.
    pub(super) fn name_layer(&self, props: &PictureProps, size: Size) -> Html {
        let offset_y = self.screen_seating.disc() * RIM + NAME_BELOW;
        let nodes = props
            .snapshot
            .nodes
            .iter()
            .zip(&self.screen_seating.seats)
            .zip(self.name_placements.iter());
        let names = nodes
            .filter(|(_, placement)| **placement != NamePlacement::Hidden)
            .map(|((node, seat), _)| {
                html! {
                    <text
                        key={node.id.0}
                        class="name below"
                        x={px(seat.place.x)}
                        y={px(seat.place.y + offset_y)}
                        dy="0.85em"
                    >
                        { short_name(node) }
                    </text>
                }
            });
        html! { <svg class="node-names layer" viewBox={view_box(size)} aria-hidden="true">{ for names }</svg> }
    }

    /// The frequent actions of the node that was clicked, beside it.
    pub(super) fn action_buttons(&self, props: &PictureProps, (_, height): Size) -> Option<Html> {
        let index = self
            .node_with_buttons
            .filter(|id| props.selected == Some(*id))
            .and(Self::selected_index(props))?;
        let (node, position) = (
            &props.snapshot.nodes[index],
            self.screen_seating.seats.get(index)?.place,
        );
        let buttons = frequent_actions(node).into_iter().map(|action| {
            let send_action = send_on_first_click(&props.dispatch, action.action);
            // The picture would take a click on the button for one on what is below it.
            let onclick = send_action.reform(|event: MouseEvent| {
                event.stop_propagation();
                event
            });
            html! { <button key={action.place} type="button" class="quiet" {onclick}>{ action.label }</button> }
        });
        // Towards the middle, where there is room.
        let offset = self.screen_seating.disc() * HALO + BUTTONS_GAP_PX;
        let vertical_style = if position.y > height / 2.0 {
            format!("bottom: {}px", px(height - position.y + offset))
        } else {
            format!("top: {}px", px(position.y + offset))
        };
        let style = format!("{vertical_style}; --x: {}px", px(position.x));
        Some(html! {
            <div class="node-actions" role="group" aria-label={node.name.to_string()} {style}>{ for buttons }</div>
        })
    }

    /// What the drawing tools show: a cut and the links it crosses, a new link, and the painted nodes.
    pub(super) fn tool_overlay(&self, props: &PictureProps, size: Size) -> Html {
        let seats = &self.screen_seating.seats;
        let line = |class: &'static str, (a, b): Stroke| {
            html! { <line {class} x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} /> }
        };
        let gesture_lines = match self.gesture {
            Gesture::Cutting(stroke) => {
                let crossed = self.with_drawing_area(&props.snapshot, |area| area.crossed(stroke));
                let crossed = crossed.into_iter().filter_map(|index| {
                    let (a, b, _) = *props.snapshot.links.get(index)?;
                    Some(line("crossed", (seats.get(a)?.place, seats.get(b)?.place)))
                });
                html! { <>{ for crossed }{ line("knife", stroke) }</> }
            }
            Gesture::Linking {
                from_index,
                pointer,
                ..
            } => match seats.get(from_index) {
                Some(seat) => {
                    let target_index = self
                        .node_index_at(pointer)
                        .filter(|index| *index != from_index);
                    let end = target_index
                        .and_then(|index| seats.get(index))
                        .map_or(pointer, |seat| seat.place);
                    line("link-to-be", (seat.place, end))
                }
                None => Html::default(),
            },
            Gesture::Idle | Gesture::Pressing(_) | Gesture::Panning(_) | Gesture::Painting(_) => {
                Html::default()
            }
        };
        if gesture_lines == Html::default() && self.painted_nodes.is_empty() {
            return Html::default();
        }
        let paint_radius = (self.screen_seating.disc() * HALO).max(PAINT_RADIUS_MIN_PX);
        let nodes = props.snapshot.nodes.iter().zip(seats);
        let painted = nodes.filter(|(node, _)| self.painted_nodes.contains(&node.id));
        let painted = painted.map(|(node, seat)| {
            html! {
                <g key={node.id.0} class="painted">
                    <circle cx={px(seat.place.x)} cy={px(seat.place.y)} r={px(paint_radius)} />
                </g>
            }
        });
        html! {
            <svg class="drawn layer" viewBox={view_box(size)} aria-hidden="true">{ for painted }{ gesture_lines }</svg>
        }
    }

    /// The tooltip of what the pointer is on. It extends towards the middle of the picture.
    pub(super) fn tooltip(&self, props: &PictureProps, (width, height): Size) -> Html {
        let Some((hit, pointer)) = self.hover.filter(|_| self.gesture == Gesture::Idle) else {
            return Html::default();
        };
        let text = hit.tooltip(&props.snapshot);
        let horizontal_style = if pointer.x > width / 2.0 {
            format!(
                "inset-inline-end: {}px",
                px(width - pointer.x + TOOLTIP_GAP_PX)
            )
        } else {
            format!("inset-inline-start: {}px", px(pointer.x + TOOLTIP_GAP_PX))
        };
        let vertical_style = if pointer.y > height / 2.0 {
            format!(
                "inset-block-end: {}px",
                px(height - pointer.y + TOOLTIP_GAP_PX)
            )
        } else {
            format!("inset-block-start: {}px", px(pointer.y + TOOLTIP_GAP_PX))
        };
        html! { <p class="tip" aria-hidden="true" style={format!("{horizontal_style}; {vertical_style}")}>{ text }</p> }
    }

    /// The controls of the tool Sides: the number of painted nodes, and the buttons Split and Clear.
    pub(super) fn partition_controls(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let painted_count = self.painted_nodes.len();
        let node_count = ctx.props().picture_props.snapshot.nodes.len();
        html! {
            <div class="picture-notes">
                if self.tool == Tool::Sides {
                    <p class="sides">
                        <span>{ format!("{painted_count} of {node_count} painted") }</span>
                        <button
                            type="button"
                            class="small"
                            disabled={painted_count == 0 || painted_count == node_count}
                            onclick={link.callback(|_: MouseEvent| PictureMsg::Partition)}
                        >
                            { "Split" }
                        </button>
                        <button
                            type="button"
                            class="small"
                            disabled={painted_count == 0}
                            onclick={link.callback(|_: MouseEvent| PictureMsg::ClearPaint)}
                        >
                            { "Clear" }
                        </button>
                    </p>
                }
            </div>
        }
    }
}
