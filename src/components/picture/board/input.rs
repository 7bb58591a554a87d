//! Input on the picture: pointer, keys and wheel. The handlers return whether the picture must be rendered again.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::WheelEvent;
use yew::prelude::*;

use super::targets::person_of;
use super::{
    Gesture, InteractivePicture, NODE_TARGET_RADIUS_MIN_PX, PictureMsg, PressedPointer, can_drag,
};
use crate::analysis::highlight::Pointed;
use crate::components::widgets::handlers::{
    consume_event, context_menu_action, has_shortcut_modifier, is_simulated,
};
use crate::components::widgets::picture_controls::Request;
use crate::draw::bodies::OUTLINE_PX;
use crate::draw::geometry::{Direction, Spot, Viewport, distance};
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::things::Thing;

/// The distance that turns a click into a drag, in CSS pixels.
const DRAG_THRESHOLD_PX: f64 = 4.0;
const FINGER_DRAG_THRESHOLD_PX: f64 = 14.0;
/// The distance that a key moves the picture, in CSS pixels.
const KEY_PAN_PX: f64 = 60.0;

/// The distance that one notch of a mouse wheel scrolls, in CSS pixels.
const WHEEL_NOTCH_PX: f64 = 100.0;
/// The share by which one notch enlarges the picture.
const ZOOM_PER_NOTCH: f64 = 0.25;

impl InteractivePicture {
    /// Returns the index of the node at a position, with some tolerance.
    fn node_index_at(&self, position: Spot) -> Option<usize> {
        let reach = (NODE_TARGET_RADIUS_MIN_PX - self.screen_seating.disc()).max(2.0 * OUTLINE_PX);
        self.screen_seating.person_at(position, reach)
    }

    pub(super) fn on_pointer_down(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        self.is_press_simulated = is_simulated(event);
        if self.is_press_simulated {
            return false;
        }

        let position = self.position_of(event);
        self.pressed_thing = None;
        self.pressed_pointers
            .retain(|pointer| pointer.id != event.pointer_id());
        self.pressed_pointers.push(PressedPointer {
            id: event.pointer_id(),
            position,
        });
        if event.button() != 0 || self.pressed_pointers.len() > 1 {
            self.gesture = Gesture::Idle;
            return true;
        }

        self.gesture = Gesture::Pressing(position);
        self.pressed_thing = self.thing_at(ctx, event);
        true
    }

    /// Captures a pointer, so that its events keep coming outside the picture.
    fn capture_pointer(&self, event: &PointerEvent) {
        if let Some(element) = self.container.cast::<web_sys::Element>() {
            // This fails only if the pointer was released meanwhile.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
    }

    pub(super) fn on_pointer_move(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let position = self.position_of(event);
        if self.pressed_pointers.len() == 2 {
            return self.pinch(ctx, event.pointer_id(), position);
        }
        self.track_pointer(event.pointer_id(), position);
        match self.gesture {
            Gesture::Idle => self.update_hover(ctx, event),
            Gesture::Pressing(from)
                if let Some((person, grip)) = self.begins_drag(ctx, event, from) =>
            {
                self.capture_pointer(event);
                self.stop_choosing();
                self.clear_hover(ctx);
                self.drag(ctx, person, grip, position)
            }
            Gesture::Dragging(person, grip) => self.drag(ctx, person, grip, position),
            Gesture::Pressing(from) => {
                // A picture that is not enlarged has nowhere to move.
                if distance(from, position) < DRAG_THRESHOLD_PX
                    || self.viewport == Viewport::default()
                {
                    return false;
                }
                self.capture_pointer(event);
                self.pan(ctx, from, position)
            }
            Gesture::Panning(from) => self.pan(ctx, from, position),
        }
    }

    /// Returns the pressed person, and the way from the press to that person's centre, once the pointer has moved far enough. A finger has
    /// to begin sideways: up and down it scrolls the page.
    fn begins_drag(
        &self,
        ctx: &Context<Self>,
        event: &PointerEvent,
        from: Spot,
    ) -> Option<(NodeId, Spot)> {
        let Some(Thing::Person(person)) = self.pressed_thing.filter(|_| can_drag(ctx)) else {
            return None;
        };

        let to = self.position_of(event);
        let has_moved = if event.pointer_type() == "touch" {
            (to.x - from.x).abs() > FINGER_DRAG_THRESHOLD_PX.max((to.y - from.y).abs())
        } else {
            distance(from, to) >= DRAG_THRESHOLD_PX
        };
        let centre = self.outline(ctx, Thing::Person(person))?.centre();
        has_moved.then(|| (person, Spot::at(centre.x - from.x, centre.y - from.y)))
    }

    /// Moves a person with the pointer.
    fn drag(&mut self, ctx: &Context<Self>, person: NodeId, grip: Spot, pointer: Spot) -> bool {
        let Viewport { zoom, shift } = self.viewport;
        let place = Spot::at(
            (pointer.x + grip.x - shift.x) / zoom,
            (pointer.y + grip.y - shift.y) / zoom,
        );

        self.gesture = Gesture::Dragging(person, grip);
        self.pressed_thing = None;
        self.dragged_seats.put(person, place, ctx.props().size);
        self.update_seating_and_names(ctx);
        true
    }

    /// Moves the picture with the pointer.
    fn pan(&mut self, ctx: &Context<Self>, from: Spot, to: Spot) -> bool {
        let size = ctx.props().size;
        self.gesture = Gesture::Panning(to);
        self.pressed_thing = None;
        self.viewport = self.viewport.moved(to.x - from.x, to.y - from.y, size);
        true
    }

    /// Updates the position of a pressed pointer.
    fn track_pointer(&mut self, id: i32, position: Spot) {
        for pointer in &mut self.pressed_pointers {
            if pointer.id == id {
                pointer.position = position;
            }
        }
    }

    /// Zooms and moves with two fingers; the point between them stays where it is.
    fn pinch(&mut self, ctx: &Context<Self>, id: i32, position: Spot) -> bool {
        let size = ctx.props().size;
        let centre_and_gap = |pointers: &[PressedPointer]| {
            let first = pointers[0].position;
            let second = pointers[1].position;
            (first.towards(second, 0.5), distance(first, second))
        };
        let (old_centre, old_gap) = centre_and_gap(&self.pressed_pointers);
        self.track_pointer(id, position);
        let (new_centre, new_gap) = centre_and_gap(&self.pressed_pointers);
        // In this order: the whole picture cannot be moved before it is enlarged.
        let zoomed = self
            .viewport
            .zoomed(new_gap / old_gap.max(1.0), old_centre, size);
        self.viewport = zoomed.moved(
            new_centre.x - old_centre.x,
            new_centre.y - old_centre.y,
            size,
        );
        true
    }

    pub(super) fn on_pointer_up(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        self.pressed_pointers
            .retain(|pointer| pointer.id != event.pointer_id());
        let pressed_thing = self.pressed_thing.take();

        // Browsers send no click after a long press, or if a finger has slipped.
        if let Gesture::Pressing(position) = std::mem::take(&mut self.gesture) {
            self.activate(ctx, pressed_thing, Some(position));
        }
        true
    }

    pub(super) fn on_pointer_leave_or_cancel(
        &mut self,
        ctx: &Context<Self>,
        event: &PointerEvent,
    ) -> bool {
        if event.type_() == "pointercancel" || matches!(self.gesture, Gesture::Pressing(_)) {
            self.cancel_gesture();
        }
        self.clear_hover(ctx);
        true
    }

    pub(super) fn cancel_gesture(&mut self) {
        self.pressed_pointers.clear();
        self.pressed_thing = None;
        self.gesture = Gesture::Idle;
    }

    pub(super) fn clear_hover(&mut self, ctx: &Context<Self>) {
        if self.hover.take().is_some() {
            ctx.props()
                .picture_props
                .dispatch
                .emit(Action::Select(SelectAction::Point(None)));
        }
    }

    /// Stores what the pointer is on; returns whether that has changed.
    fn update_hover(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let thing = self.thing_at(ctx, event);
        if self.hover.map(|(old, _)| old) == thing {
            return false;
        }

        self.hover = thing.map(|thing| (thing, self.position_of(event)));
        let pointed = thing.map(|thing| match thing {
            Thing::Person(id) => Pointed::Node(id),
            Thing::Link(a, b) => Pointed::Link(a, b),
            Thing::Message(number) => Pointed::Message(number),
        });
        ctx.props()
            .picture_props
            .dispatch
            .emit(Action::Select(SelectAction::Point(pointed)));
        true
    }

    /// Responds to a click without a pointer, as from a screen reader.
    pub(super) fn on_click(
        &mut self,
        ctx: &Context<Self>,
        event: &MouseEvent,
        thing: Thing,
    ) -> bool {
        let is_new = event.detail() == 0 || self.is_press_simulated;
        if is_new {
            self.activate(ctx, Some(thing), None);
        }
        is_new
    }

    pub(super) fn on_context_menu(&mut self, ctx: &Context<Self>, event: &MouseEvent) -> bool {
        let nearest_node = || node_id_of_index(ctx, self.node_index_at(self.position_of(event)));
        if let Some(node) = target_node_id(event).or_else(nearest_node)
            && ctx.props().room_view.allowed_actions.is_none()
        {
            self.cancel_gesture();
            self.stop_choosing();
            let action = context_menu_action(event, node);
            ctx.props().picture_props.dispatch.emit(action);
        }
        true
    }

    pub(super) fn on_key_down(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        if has_shortcut_modifier(event) {
            return false;
        }
        let key = event.key();
        let size = ctx.props().size;
        match (Direction::of_key(&key), key.as_str()) {
            (Some(direction), _) if event.shift_key() => {
                let (dx, dy) = match direction {
                    Direction::Left => (KEY_PAN_PX, 0.0),
                    Direction::Right => (-KEY_PAN_PX, 0.0),
                    Direction::Up => (0.0, KEY_PAN_PX),
                    Direction::Down => (0.0, -KEY_PAN_PX),
                };
                self.viewport = self.viewport.moved(dx, dy, size);
            }
            (Some(direction), _) => {
                if !self.choosing.is_picking() {
                    self.stop_choosing();
                }
                self.go_to_neighbour(ctx, direction);
            }
            (None, "Enter" | " ") => {
                consume_event(event);
                self.activate(ctx, target_node_id(event).map(Thing::Person), None);
            }
            (None, "+" | "=") => self.grant(ctx, Request::ZoomIn),
            (None, "-" | "_") => self.grant(ctx, Request::ZoomOut),
            (None, "0") => self.grant(ctx, Request::ShowWhole),
            (None, _) => return false,
        }
        event.prevent_default();
        true
    }

    /// Selects the neighbour of the selected node in a direction, gives it the focus, and pans until it is visible.
    fn go_to_neighbour(&mut self, ctx: &Context<Self>, direction: Direction) {
        let picture_props = &ctx.props().picture_props;
        let nodes = &picture_props.snapshot.nodes;
        let from_index = Self::selected_index(picture_props).unwrap_or(0);
        let other_end = |&(a, b, _): &(usize, usize, bool)| {
            if from_index == a {
                Some(b)
            } else {
                (from_index == b).then_some(a)
            }
        };
        let linked_indexes: Vec<usize> = picture_props
            .snapshot
            .links
            .iter()
            .filter_map(other_end)
            .collect();
        let to_index = if picture_props.selected.is_none() {
            Some(0)
        } else {
            self.screen_seating
                .neighbour(from_index, direction, &linked_indexes)
        };
        let Some((to_index, node)) =
            to_index.and_then(|to_index| Some((to_index, nodes.get(to_index)?)))
        else {
            return;
        };
        if let Some(seat) = self.node_layout.unzoomed_seating.seats.get(to_index) {
            self.viewport = self.viewport.showing(seat.place, ctx.props().size);
        }
        picture_props
            .dispatch
            .emit(Action::Select(SelectAction::GoTo(node.id)));
    }

    /// Zooms around the pointer.
    pub(super) fn on_wheel(&mut self, ctx: &Context<Self>, event: &WheelEvent) -> bool {
        // The limits cover both a wheel's large steps and a touchpad's tiny ones.
        let notches = (event.delta_y().abs() / WHEEL_NOTCH_PX).clamp(0.02, 1.0);
        let step = notches * ZOOM_PER_NOTCH;
        let factor = if event.delta_y() < 0.0 {
            1.0 + step
        } else {
            1.0 / (1.0 + step)
        };
        self.viewport = self
            .viewport
            .zoomed(factor, self.position_of(event), ctx.props().size);
        true
    }

    /// Returns a listener that passes on the wheel events that zoom: with Ctrl, as in embedded maps, or while the picture has the focus.
    /// The others scroll the page.
    pub(super) fn listen_for_wheel(&self, ctx: &Context<Self>) -> Option<EventListener> {
        let element = self.container.cast::<web_sys::Element>()?;
        let link = ctx.link().clone();
        let container = element.clone();
        let options = EventListenerOptions::enable_prevent_default();
        Some(EventListener::new_with_options(
            &element,
            "wheel",
            options,
            move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else {
                    return;
                };
                let focused = web_sys::window()
                    .and_then(|window| window.document())
                    .and_then(|document| document.active_element());
                let has_focus = focused.is_some_and(|focused| container.contains(Some(&focused)));
                if event.ctrl_key() || has_focus {
                    event.prevent_default();
                    link.send_message(PictureMsg::Wheel(event.clone()));
                }
            },
        ))
    }
}

/// Returns the message for a click, if it is on a person's element.
pub(super) fn click_on_person(event: MouseEvent) -> Option<PictureMsg> {
    let person = Thing::Person(target_node_id(&event)?);
    Some(PictureMsg::Click(event, person))
}

/// Suppresses the click that follows a tap. It could land on a button that the tap has just made appear.
pub(super) fn suppress_click(event: TouchEvent) {
    if event.cancelable() {
        event.prevent_default();
    }
}

/// Returns the id of a node, by its index.
fn node_id_of_index(ctx: &Context<InteractivePicture>, index: Option<usize>) -> Option<NodeId> {
    Some(ctx.props().picture_props.snapshot.nodes.get(index?)?.id)
}

/// Returns the node whose element an event comes from.
fn target_node_id(event: &Event) -> Option<NodeId> {
    person_of(&event.target_dyn_into()?)
}
