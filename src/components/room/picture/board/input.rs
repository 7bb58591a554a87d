//! Input on the picture: pointer, keys, wheel, and the drawing tools. The handlers return whether the picture must be rendered again.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::WheelEvent;
use yew::prelude::*;

use super::{
    Gesture, InteractivePicture, NODE_TARGET_RADIUS_MIN_PX, PaintMode, PictureMsg, PressedPointer,
};
use crate::components::room::picture::scene::{Hit, hit_test, message_near};
use crate::components::room::picture::tools::Zoom;
use crate::components::widgets::handlers::{context_menu_action, has_shortcut_modifier};
use crate::display::geometry::{Direction, HALO, Spot, Viewport, distance};
use crate::display::snapshot::Snapshot;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::drawing::{DrawingArea, Stroke, Tool};

/// The distance that turns a click into a drag, in CSS pixels.
const DRAG_THRESHOLD_PX: f64 = 4.0;
/// The distance that a key moves the picture, in CSS pixels.
const KEY_PAN_PX: f64 = 60.0;

/// The distance that one notch of a mouse wheel scrolls, in CSS pixels.
const WHEEL_NOTCH_PX: f64 = 100.0;
/// The share by which one notch enlarges the picture.
const ZOOM_PER_NOTCH: f64 = 0.25;

impl InteractivePicture {
    /// Returns the index of the node at a position, with some tolerance.
    pub(super) fn node_index_at(&self, position: Spot) -> Option<usize> {
        self.screen_seating.nearest(
            position,
            (self.screen_seating.disc() * HALO).max(NODE_TARGET_RADIUS_MIN_PX),
        )
    }

    pub(super) fn on_pointer_down(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let position = self.position_of(event);
        self.ignores_next_click = false;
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
        let node_index = self.node_index_at(position);
        let link_from = |from_index| Gesture::Linking {
            from_index,
            pointer: position,
            is_pressed: true,
        };
        self.gesture = match (self.tool, self.gesture) {
            (Tool::Select, _) => Gesture::Pressing(position),
            (Tool::Cut, _) => Gesture::Cutting((position, position)),
            // The second of two clicked nodes.
            (
                Tool::Link,
                Gesture::Linking {
                    from_index,
                    is_pressed: false,
                    ..
                },
            ) => link_from(from_index),
            (Tool::Link, _) => node_index.map_or(Gesture::Idle, link_from),
            (Tool::Sides, _) => {
                let id = node_id_of_index(ctx, node_index);
                let is_painted = id.is_some_and(|id| self.painted_nodes.contains(&id));
                let mode = if is_painted {
                    PaintMode::Remove
                } else {
                    PaintMode::Add
                };
                self.paint_node(ctx, node_index, mode);
                Gesture::Painting(mode)
            }
        };
        if self.tool != Tool::Select {
            self.capture_pointer(event);
        }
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
            Gesture::Idle => self.update_hover(ctx, position),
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
            Gesture::Cutting((from, _)) => {
                self.gesture = Gesture::Cutting((from, position));
                true
            }
            Gesture::Linking {
                from_index,
                is_pressed,
                ..
            } => {
                self.gesture = Gesture::Linking {
                    from_index,
                    pointer: position,
                    is_pressed,
                };
                true
            }
            Gesture::Painting(mode) => {
                let node_index = self.node_index_at(position);
                self.paint_node(ctx, node_index, mode)
            }
        }
    }

    /// Moves the picture with the pointer.
    fn pan(&mut self, ctx: &Context<Self>, from: Spot, to: Spot) -> bool {
        let size = ctx.props().size;
        self.gesture = Gesture::Panning(to);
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
            let (first, second) = (pointers[0].position, pointers[1].position);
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
        self.ignores_next_click = true;
        true
    }

    pub(super) fn on_pointer_up(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        self.pressed_pointers
            .retain(|pointer| pointer.id != event.pointer_id());
        let position = self.position_of(event);
        let gesture = std::mem::replace(&mut self.gesture, Gesture::Idle);
        self.ignores_next_click |= !matches!(gesture, Gesture::Idle | Gesture::Pressing(_));
        match gesture {
            Gesture::Cutting((from, _)) => self.cut_links(ctx, (from, position)),
            Gesture::Linking {
                from_index,
                is_pressed: true,
                ..
            } => match self.node_index_at(position) {
                // A click, not a drag: the next click is the other end.
                Some(to_index) if to_index == from_index => {
                    self.gesture = Gesture::Linking {
                        from_index,
                        pointer: position,
                        is_pressed: false,
                    };
                }
                Some(to_index) => self.link_nodes(ctx, from_index, to_index),
                None => {}
            },
            Gesture::Linking {
                is_pressed: false, ..
            }
            | Gesture::Idle
            | Gesture::Pressing(_)
            | Gesture::Panning(_)
            | Gesture::Painting(_) => {}
        }
        true
    }

    pub(super) fn on_pointer_leave_or_cancel(
        &mut self,
        ctx: &Context<Self>,
        event: &PointerEvent,
    ) -> bool {
        if event.type_() == "pointercancel" {
            self.pressed_pointers.clear();
            self.gesture = Gesture::Idle;
        }
        if self.hover.take().is_some() {
            ctx.props().picture_props.dispatch.emit(Action::Point(None));
        }
        true
    }

    /// Stores what the pointer is on; returns whether that has changed.
    fn update_hover(&mut self, ctx: &Context<Self>, position: Spot) -> bool {
        let picture_props = &ctx.props().picture_props;
        let frame = picture_props.moving.frame();
        let hit = hit_test(
            &picture_props.snapshot,
            &frame.dots,
            &self.screen_seating,
            position,
        );
        let is_same = match (self.hover.map(|(old, _)| old), hit) {
            (Some(Hit::Message(old)), Some(Hit::Message(new))) => old.number == new.number,
            (old, new) => old == new,
        };
        if is_same {
            return false;
        }
        self.hover = hit.map(|hit| (hit, position));
        let pointed = hit.and_then(|hit| hit.to_pointed(&picture_props.snapshot));
        picture_props.dispatch.emit(Action::Point(pointed));
        true
    }

    pub(super) fn on_click(&mut self, ctx: &Context<Self>, event: &MouseEvent) -> bool {
        if std::mem::take(&mut self.ignores_next_click) || self.tool != Tool::Select {
            return false;
        }
        let picture_props = &ctx.props().picture_props;
        let (position, target_id) = (self.position_of(event), target_node_id(event));
        // Messages start and end within the ring around a disc; there they take precedence.
        // The classes are those of the parts of that ring.
        let is_on_ring = closest(event, ".halo, .ring-part, .track, .arc").is_some();
        let frame = picture_props.moving.frame();
        let action = if self.has_nodes_on_canvas(ctx) {
            match hit_test(
                &picture_props.snapshot,
                &frame.dots,
                &self.screen_seating,
                position,
            ) {
                Some(Hit::Node(index)) => Some(Action::Select(node_id_of_index(ctx, Some(index)))),
                Some(Hit::Message(dot)) => Some(Action::Catch(Some(dot.number))),
                Some(Hit::Link(_)) | None => None,
            }
        } else {
            let dot = message_near(&frame.dots, &self.screen_seating, position);
            match (dot.filter(|_| target_id.is_none() || is_on_ring), target_id) {
                (Some(dot), _) => Some(Action::Catch(Some(dot.number))),
                (None, Some(id)) => Some(Action::Select(Some(id))),
                (None, None) => None,
            }
        };
        // A second click on a node closes its buttons.
        self.node_with_buttons = match action {
            Some(Action::Select(clicked_id)) if ctx.props().room_context.is_interactive => {
                clicked_id.filter(|id| self.node_with_buttons != Some(*id))
            }
            _ => None,
        };
        if let Some(action) = action {
            picture_props.dispatch.emit(action);
        }
        true
    }

    pub(super) fn on_context_menu(&self, ctx: &Context<Self>, event: &MouseEvent) -> bool {
        let nearest_node = || node_id_of_index(ctx, self.node_index_at(self.position_of(event)));
        if let Some(node) = target_node_id(event).or_else(nearest_node) {
            let action = context_menu_action(event, node);
            ctx.props().picture_props.dispatch.emit(action);
        }
        false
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
            (Some(direction), _) => self.go_to_neighbour(ctx, direction),
            (None, "+" | "=") => self.zoom(ctx, Zoom::In),
            (None, "-" | "_") => self.zoom(ctx, Zoom::Out),
            (None, "0") => self.zoom(ctx, Zoom::Fit),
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
        picture_props.dispatch.emit(Action::GoTo(node.id));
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

    /// Calls `read_area` with the picture as a [`DrawingArea`], which turns strokes into commands.
    pub(super) fn with_drawing_area<T>(
        &self,
        snapshot: &Snapshot,
        read_area: impl FnOnce(&DrawingArea<'_>) -> T,
    ) -> T {
        let ports: Vec<u16> = snapshot.nodes.iter().map(|node| node.port).collect();
        read_area(&DrawingArea {
            seating: &self.screen_seating,
            ports: &ports,
            links: &snapshot.links,
            sides: &snapshot.sides,
        })
    }

    /// Sends the commands, or shows the reason why there are none.
    fn send_commands_or_refusal(&self, ctx: &Context<Self>, commands: Result<Vec<String>, String>) {
        let dispatch = &ctx.props().picture_props.dispatch;
        match commands {
            Ok(commands) => {
                for command in commands {
                    dispatch.emit(Action::Command(command));
                }
            }
            Err(reason) => dispatch.emit(Action::Refuse(reason)),
        }
    }

    /// Cuts the links that a stroke crosses.
    fn cut_links(&self, ctx: &Context<Self>, stroke @ (from, to): Stroke) {
        if distance(from, to) < DRAG_THRESHOLD_PX {
            return;
        }
        let commands =
            self.with_drawing_area(&ctx.props().picture_props.snapshot, |area| area.cut(stroke));
        self.send_commands_or_refusal(ctx, commands);
    }

    /// Links the nodes at two indexes.
    fn link_nodes(&self, ctx: &Context<Self>, from_index: usize, to_index: usize) {
        let command = self.with_drawing_area(&ctx.props().picture_props.snapshot, |area| {
            area.link(from_index, to_index)
        });
        self.send_commands_or_refusal(ctx, Ok(command.into_iter().collect()));
    }

    /// Paints the node at an index, or removes its paint; returns whether that has changed anything.
    fn paint_node(
        &mut self,
        ctx: &Context<Self>,
        node_index: Option<usize>,
        mode: PaintMode,
    ) -> bool {
        let Some(id) = node_id_of_index(ctx, node_index) else {
            return false;
        };
        match mode {
            PaintMode::Add => self.painted_nodes.insert(id),
            PaintMode::Remove => self.painted_nodes.remove(&id),
        }
    }

    /// Splits the room into the painted nodes and the others.
    pub(super) fn partition_painted(&mut self, ctx: &Context<Self>) -> bool {
        let snapshot = &ctx.props().picture_props.snapshot;
        let nodes = snapshot.nodes.iter();
        let painted_by_index: Vec<bool> = nodes
            .map(|node| self.painted_nodes.contains(&node.id))
            .collect();
        let command = self.with_drawing_area(snapshot, |area| area.partition(&painted_by_index));
        if command.is_ok() {
            self.painted_nodes.clear();
        }
        self.send_commands_or_refusal(ctx, command.map(|command| vec![command]));
        true
    }
}

/// Returns the id of a node, by its index.
fn node_id_of_index(ctx: &Context<InteractivePicture>, index: Option<usize>) -> Option<NodeId> {
    Some(ctx.props().picture_props.snapshot.nodes.get(index?)?.id)
}

/// Returns the nearest matching element around an event's target.
fn closest(event: &MouseEvent, selector: &str) -> Option<web_sys::Element> {
    let target = event.target_dyn_into::<web_sys::Element>()?;
    target.closest(selector).ok()?
}

/// Returns the node whose element an event comes from.
fn target_node_id(event: &MouseEvent) -> Option<NodeId> {
    let id = closest(event, ".node")?.id();
    id.strip_prefix("disc-")?.parse().ok().map(NodeId)
}

/// Returns a listener that cancels drawing and closes a node's buttons when Escape is pressed anywhere on the page.
pub(super) fn listen_for_escape(ctx: &Context<InteractivePicture>) -> EventListener {
    let link = ctx.link().clone();
    let window = web_sys::window().expect("a component is on a page");
    EventListener::new(&window, "keydown", move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
        if key.as_deref() == Some("Escape") {
            link.send_message(PictureMsg::Cancel);
        }
    })
}
