//! The picture's elements above its layers: the focused node, the line being drawn, the tooltip and the notes.

use yew::prelude::*;

use super::{Board, BoardMsg, Gesture};
use crate::components::room::node_actions::{frequent, press_once};
use crate::components::room::picture::PictureProps;
use crate::components::room::picture::room::clusters;
use crate::components::room::picture::scene::{Naming, label, short_name};
use crate::components::widgets::handlers::select_by_key;
use crate::display::geometry::{HALO, NAME_BELOW, RIM, Size, px};
use crate::display::highlight::Pointed;
use crate::page::drawing::{Stroke, Tool};

impl Board {
    /// The single element that stands for the focused node in a large room.
    pub(super) fn stand_in(&self, props: &PictureProps, size: Size) -> Html {
        let nodes = &props.snapshot.nodes;
        let at = self.selected_at(props);
        let node = nodes.get(at.unwrap_or(0));
        let seat = self.seen.seats.get(at.unwrap_or(0));
        let (Some(node), Some(seat)) = (node, seat) else {
            return Html::default();
        };
        let radius = self.seen.disc();
        let id = node.id;
        let onkeydown = select_by_key(&props.dispatch, id);
        let label = format!(
            "{}; one of {} nodes. Arrow keys go to its neighbours; the cards list all",
            label(node),
            nodes.len()
        );
        html! {
            <svg
                class="room"
                width={px(size.0)}
                height={px(size.1)}
                viewBox={format!("0 0 {} {}", px(size.0), px(size.1))}
                role="group"
                aria-label={format!("Picture of the room: {} nodes; the cards list the same", nodes.len())}
            >
                { clusters(&self.seen) }
                <g
                    class={classes!("node", "stand-in", at.is_some().then_some("selected"))}
                    transform={format!("translate({} {})", px(seat.place.x), px(seat.place.y))}
                    role="button"
                    tabindex="0"
                    id={format!("disc-{}", id.0)}
                    aria-pressed={at.is_some().to_string()}
                    {onkeydown}
                    data-point={Pointed::Node(id).to_string()}
                >
                    <title>{ label }</title>
                    <circle class="halo" r={px((radius * HALO).max(12.0))} />
                </g>
            </svg>
        }
    }

    /// The names below the discs, on a layer of their own, so that no disc covers one.
    pub(super) fn names(&self, props: &PictureProps, size: Size) -> Html {
        let below = self.seen.disc() * RIM + NAME_BELOW;
        let all = props
            .snapshot
            .nodes
            .iter()
            .zip(&self.seen.seats)
            .zip(self.named.iter());
        let names = all.filter(|(_, naming)| **naming != Naming::Nowhere).map(|((node, seat), _)| {
            html! {
                <text key={node.id.0} class="name below" x={px(seat.place.x)} y={px(seat.place.y + below)} dy="0.85em">
                    { short_name(node) }
                </text>
            }
        });
        html! {
            <svg class="node-names layer" viewBox={format!("0 0 {} {}", px(size.0), px(size.1))} aria-hidden="true">
                { for names }
            </svg>
        }
    }

    /// The frequent actions of the node that was clicked, beside it.
    pub(super) fn node_actions(&self, props: &PictureProps, size: Size) -> Option<Html> {
        let at = self
            .clicked
            .filter(|id| props.selected == Some(*id))
            .and(self.selected_at(props))?;
        let (node, place) = (&props.snapshot.nodes[at], self.seen.seats.get(at)?.place);
        let verbs = frequent(node).into_iter().map(|verb| {
            let press = press_once(&props.dispatch, verb.action);
            // The picture would take it for a click on what is below.
            let onclick = press.reform(|event: MouseEvent| {
                event.stop_propagation();
                event
            });
            html! { <button key={verb.place} type="button" class="quiet" {onclick}>{ verb.label }</button> }
        });
        // Towards the middle, where there is room.
        let away = self.seen.disc() * HALO + 2.0;
        let side = if place.y > size.1 / 2.0 {
            format!("bottom: {}px", px(size.1 - place.y + away))
        } else {
            format!("top: {}px", px(place.y + away))
        };
        let style = format!("{side}; --x: {}px", px(place.x));
        Some(html! {
            <div class="node-actions" role="group" aria-label={node.name.to_string()} {style}>{ for verbs }</div>
        })
    }

    /// The stroke in progress: a line and the links it crosses, a new link, or painted nodes.
    pub(super) fn stroke_in_progress(&self, props: &PictureProps, size: Size) -> Html {
        let seats = &self.seen.seats;
        let line = |class: &'static str, (a, b): Stroke| {
            html! { <line {class} x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} /> }
        };
        let stroke = match self.gesture {
            Gesture::Cutting(stroke) => {
                let crossed = self.with_paper(&props.snapshot, |paper| paper.crossed(stroke));
                let crossed = crossed.into_iter().filter_map(|at| {
                    let (a, b, _) = *props.snapshot.links.get(at)?;
                    Some(line("crossed", (seats.get(a)?.place, seats.get(b)?.place)))
                });
                html! { <>{ for crossed }{ line("knife", stroke) }</> }
            }
            Gesture::Linking(from, to, _) => match seats.get(from) {
                Some(seat) => {
                    let other = self.node_at(to).filter(|at| *at != from);
                    let end = other.and_then(|at| seats.get(at)).map_or(to, |it| it.place);
                    line("link-to-be", (seat.place, end))
                }
                None => Html::default(),
            },
            Gesture::Nothing | Gesture::Pressing(_) | Gesture::Moving(_) | Gesture::Painting(_) => {
                Html::default()
            }
        };
        if stroke == Html::default() && self.painted.is_empty() {
            return Html::default();
        }
        let radius = (self.seen.disc() * 1.7).max(7.0);
        let nodes = props.snapshot.nodes.iter().zip(seats);
        let painted = nodes.filter(|(node, _)| self.painted.contains(&node.id));
        let painted = painted.map(|(node, seat)| {
            html! {
                <g key={node.id.0} class="painted">
                    <circle cx={px(seat.place.x)} cy={px(seat.place.y)} r={px(radius)} />
                </g>
            }
        });
        html! {
            <svg class="drawn layer" viewBox={format!("0 0 {} {}", px(size.0), px(size.1))} aria-hidden="true">
                { for painted }
                { stroke }
            </svg>
        }
    }

    /// The tooltip.
    pub(super) fn tip(&self, props: &PictureProps, size: Size) -> Html {
        let Some((hit, at)) = self.hover.filter(|_| self.gesture == Gesture::Nothing) else {
            return Html::default();
        };
        let words = hit.words(&props.snapshot);
        let side = if at.x > size.0 / 2.0 {
            format!("inset-inline-end: {}px", px(size.0 - at.x + 12.0))
        } else {
            format!("inset-inline-start: {}px", px(at.x + 12.0))
        };
        let above = if at.y > size.1 / 2.0 {
            format!("inset-block-end: {}px", px(size.1 - at.y + 12.0))
        } else {
            format!("inset-block-start: {}px", px(at.y + 12.0))
        };
        html! { <p class="tip" aria-hidden="true" style={format!("{side}; {above}")}>{ words }</p> }
    }

    /// The notes for the tools: the number of painted nodes, and buttons.
    pub(super) fn notes(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let count = self.painted.len();
        let of = ctx.props().picture.snapshot.nodes.len();
        html! {
            <div class="picture-notes">
                if self.tool == Tool::Sides {
                    <p class="sides">
                        <span>{ format!("{count} of {of} painted") }</span>
                        <button
                            type="button"
                            class="small"
                            disabled={count == 0 || count == of}
                            onclick={link.callback(|_: MouseEvent| BoardMsg::Split)}
                        >
                            { "Split" }
                        </button>
                        <button
                            type="button"
                            class="small"
                            disabled={count == 0}
                            onclick={link.callback(|_: MouseEvent| BoardMsg::Clear)}
                        >
                            { "Clear" }
                        </button>
                    </p>
                }
            </div>
        }
    }
}
