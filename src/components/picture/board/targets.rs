//! The clickable things in the picture, such as people, links and messages: their outlines, and which of them a pointer is aimed at.
//!
//! After this module has found the clicked thing, `page/things/menu.rs` lists the thing's actions as data, and
//! `components/things/action_panel.rs` shows them. The menu of a card uses the same panel. In a puzzle, the moves that the puzzle allows
//! replace the usual actions.

use yew::prelude::*;

use super::{InteractivePicture, allows_titles};
use crate::analysis::exchange::drawing::Drawing;
use crate::analysis::snapshot::Dot;
use crate::components::picture::scene::{Hit, Journey, hit_test};
use crate::components::picture::titles::{TitleBox, titles_fit};
use crate::draw::bodies::OUTLINE_PX;
use crate::draw::geometry::Spot;
use crate::message::NodeId;
use crate::page::things::Thing;
use crate::page::things::menu::Things;
use crate::page::things::reach::{FINGER_REACH, MOUSE_REACH, Outline, nearest};

/// The radius of a message's outline, in CSS pixels.
const MESSAGE_RADIUS_PX: f64 = 10.0;

/// Calls `read` with the things of the current frame.
pub(super) fn with_things<T>(
    ctx: &Context<InteractivePicture>,
    read: impl FnOnce(&Things<'_>) -> T,
) -> T {
    let props = &ctx.props().picture_props;
    let room = &ctx.props().room_view;
    let mut dots = props.moving.frame().dots.clone();
    if props.is_still && room.allowed_actions.is_none() {
        // Arrows that do not move are in the middle of their links.
        dots.iter_mut().for_each(|dot| dot.progress = 0.5);
    }

    read(&Things {
        snapshot: &props.snapshot,
        dots: &dots,
        labels: &props.moving.titles(),
        implied_links: &room.implied_links,
        cuts: &room.cuts,
        allowed: room.allowed_actions.as_deref().map(Vec::as_slice),
        features: room.features(),
    })
}

impl InteractivePicture {
    /// Returns the thing under a pointer, or else the nearest within its reach. Links and messages count only if they have actions.
    pub(super) fn thing_at(&self, ctx: &Context<Self>, event: &PointerEvent) -> Option<Thing> {
        if let Some(id) = person_under(event) {
            return Some(Thing::Person(id));
        }

        let position = self.position_of(event);
        let reach = if event.pointer_type() == "touch" {
            FINGER_REACH
        } else {
            MOUSE_REACH
        };

        with_things(ctx, |things| {
            let is_wanted = |thing: &Thing| {
                matches!(thing, Thing::Person(_))
                    || (!self.choosing.is_picking() && things.has_actions(*thing))
            };
            let nodes = &things.snapshot.nodes;

            // Waiting messages are where their titles are.
            let moving = if self.waiting_places.is_empty() {
                things.dots
            } else {
                &[]
            };
            let under = match hit_test(moving, &self.screen_seating, position) {
                Some(Hit::Node(index)) => nodes.get(index).map(|node| Thing::Person(node.id)),
                Some(Hit::Message(dot)) => Some(Thing::Message(dot.number)),
                Some(Hit::Link(_)) | None => self.title_at(ctx, things, position),
            };

            let people = nodes.iter().enumerate().filter_map(|(index, node)| {
                Some((Thing::Person(node.id), self.person_outline(index)?))
            });
            let messages = things
                .messages()
                .filter_map(|dot| Some((Thing::Message(dot.number), self.message_outline(dot)?)));
            let mut links = things
                .links()
                .filter_map(|(a, b)| things.link_at(a, b).zip(self.link_outline(a, b)));
            let nearest_of = |outlines: &mut dyn Iterator<Item = (Thing, Outline)>| {
                nearest(
                    outlines.filter(|(thing, _)| is_wanted(thing)),
                    position,
                    reach,
                )
            };

            if let Some(thing) = self
                .exchange_label_at(ctx, things, position)
                .or(under)
                .filter(is_wanted)
            {
                Some(thing)
            } else if self.has_nodes_on_canvas(ctx) {
                // In a crowd some link is always nearer than the person who is meant, and may not even be drawn.
                nearest_of(&mut people.chain(messages)).or_else(|| nearest_of(&mut links))
            } else {
                nearest_of(&mut people.chain(messages).chain(links))
            }
        })
    }

    /// Returns the message of the exchange's label at a position, or its link once it has arrived.
    fn exchange_label_at(
        &self,
        ctx: &Context<Self>,
        things: &Things<'_>,
        position: Spot,
    ) -> Option<Thing> {
        let props = &ctx.props().picture_props;
        let exchange = ctx.props().room_view.exchange.as_ref()?;
        let drawing = Drawing::of(
            exchange,
            &self.screen_seating,
            self.word_areas(),
            ctx.props().size,
            props.text,
        );
        let (from, to) = drawing
            .labels
            .iter()
            .find(|label| label.area.has(position))?
            .ends?;

        // Of several on one link, nothing says which is meant.
        let mut messages = things
            .messages()
            .filter(|dot| (dot.from, dot.to) == (from, to));
        let is_moving = exchange
            .arrows
            .iter()
            .any(|arrow| (arrow.from, arrow.to) == (from, to) && arrow.arrives_at > exchange.now);
        match (messages.next(), messages.next()) {
            (Some(dot), None) if is_moving => Some(Thing::Message(dot.number)),
            _ => things.link_at(from, to),
        }
    }

    /// Returns the message whose title is at a position.
    fn title_at(&self, ctx: &Context<Self>, things: &Things<'_>, position: Spot) -> Option<Thing> {
        let props = &ctx.props().picture_props;
        let seating = &self.screen_seating;
        let titles = props.moving.titles();
        let has_titles = allows_titles(props) && titles_fit(&titles, ctx.props().size, props.text);
        if !has_titles && things.allowed.is_none() {
            return None;
        }

        titles.iter().find_map(|(number, title)| {
            let label = TitleBox::new(
                title,
                self.message_outline(things.message(*number)?)?.centre(),
                props.text,
            );
            let is_hidden = || seating.areas().any(|person| person.overlaps(label.area()));
            (label.area().has(position) && (things.allowed.is_some() || !is_hidden()))
                .then_some(Thing::Message(*number))
        })
    }

    /// Returns the outline of a thing; `None` if it is gone.
    pub(super) fn outline(&self, ctx: &Context<Self>, thing: Thing) -> Option<Outline> {
        with_things(ctx, |things| match thing {
            Thing::Person(id) => self.person_outline(things.index_of(id)?),
            Thing::Link(a, b) => self.link_outline(things.index_of(a)?, things.index_of(b)?),
            Thing::Message(number) => self.message_outline(things.message(number)?),
        })
    }

    pub(super) fn person_outline(&self, index: usize) -> Option<Outline> {
        let (axis, radius) = self.screen_seating.axis(index)?;
        Some(Outline {
            axis,
            radius: radius + OUTLINE_PX.min(radius / 3.0),
        })
    }

    pub(super) fn link_outline(&self, a: usize, b: usize) -> Option<Outline> {
        let axis = self.screen_seating.between(a, b)?;
        Some(Outline { axis, radius: 0.0 })
    }

    fn message_outline(&self, dot: &Dot) -> Option<Outline> {
        let place = match self.waiting_places.get(&dot.number) {
            Some(place) => *place,
            None => Journey::of(&self.screen_seating, dot)?.position(),
        };
        Some(Outline::circle(place, MESSAGE_RADIUS_PX))
    }
}

/// Returns the person whose disc or name is under a pointer. The event's target will not do: phones move it to a button nearby.
fn person_under(event: &MouseEvent) -> Option<NodeId> {
    let element = web_sys::window()?
        .document()?
        .element_from_point(event.client_x() as f32, event.client_y() as f32)?;
    person_of(&element.closest(".disc, .name").ok()??)
}

/// Returns the person that an element is a part of.
pub(super) fn person_of(element: &web_sys::Element) -> Option<NodeId> {
    let id = element.closest(".node").ok()??.id();
    id.strip_prefix("disc-")?.parse().ok().map(NodeId)
}
