//! Input on the picture: pointer, keys, wheel, and the drawing tools.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::WheelEvent;
use yew::prelude::*;

use super::{Board, BoardMsg, Gesture};
use crate::components::room::picture::scene::{Hit, hit, nearest_dot};
use crate::components::room::picture::tools::ZOOM_STEP;
use crate::components::widgets::handlers::{has_modifier, menu_at_pointer};
use crate::display::geometry::{Direction, HALO, Spot, Viewport, distance};
use crate::display::snapshot::Snapshot;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::drawing::{DrawingArea, Stroke, Tool};

/// The distance that turns a click into a drag, in CSS pixels.
const DRAG_FROM: f64 = 4.0;
/// The distance that a key moves the picture, in CSS pixels.
const KEY_MOVES: f64 = 60.0;

impl Board {
    /// Returns the index of the node at a position, with some tolerance.
    pub(super) fn node_at(&self, place: Spot) -> Option<usize> {
        self.seen
            .nearest(place, (self.seen.disc() * HALO).max(12.0))
    }

    pub(super) fn pointer_down(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let place = self.at(event);
        self.is_click_over = false;
        self.pointers.retain(|(id, _)| *id != event.pointer_id());
        self.pointers.push((event.pointer_id(), place));
        if event.button() != 0 || self.pointers.len() > 1 {
            self.gesture = Gesture::Nothing;
            return true;
        }
        let node = self.node_at(place);
        self.gesture = match (self.tool, self.gesture) {
            (Tool::Select, _) => Gesture::Pressing(place),
            (Tool::Cut, _) => Gesture::Cutting((place, place)),
            // The second of two clicked nodes.
            (Tool::Link, Gesture::Linking(from, _, false)) => Gesture::Linking(from, place, true),
            (Tool::Link, _) => match node {
                Some(from) => Gesture::Linking(from, place, true),
                None => Gesture::Nothing,
            },
            (Tool::Sides, _) => {
                let id = id_at(ctx, node);
                let paints = id.is_none_or(|id| !self.painted.contains(&id));
                self.paint(ctx, node, paints);
                Gesture::Painting(paints)
            }
        };
        if self.tool != Tool::Select {
            self.capture_pointer(event);
        }
        true
    }

    /// Captures a pointer, so that its events keep coming outside the picture.
    fn capture_pointer(&self, event: &PointerEvent) {
        if let Some(element) = self.picture.cast::<web_sys::Element>() {
            // This fails only if the pointer was released meanwhile.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
    }

    pub(super) fn pointer_moved(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let place = self.at(event);
        if self.pointers.len() == 2 {
            return self.pinch(ctx, event.pointer_id(), place);
        }
        self.track(event.pointer_id(), place);
        match self.gesture {
            Gesture::Nothing => self.point(ctx, place),
            Gesture::Pressing(from) => {
                if distance(from, place) < DRAG_FROM || self.lens == Viewport::default() {
                    return false;
                }
                self.capture_pointer(event);
                self.drag(ctx, from, place)
            }
            Gesture::Moving(from) => self.drag(ctx, from, place),
            Gesture::Cutting((from, _)) => {
                self.gesture = Gesture::Cutting((from, place));
                true
            }
            Gesture::Linking(from, _, is_down) => {
                self.gesture = Gesture::Linking(from, place, is_down);
                true
            }
            Gesture::Painting(paints) => {
                let node = self.node_at(place);
                self.paint(ctx, node, paints)
            }
        }
    }

    /// Moves the picture with the pointer.
    fn drag(&mut self, ctx: &Context<Self>, from: Spot, to: Spot) -> bool {
        let size = ctx.props().size;
        self.gesture = Gesture::Moving(to);
        self.lens = self.lens.moved(to.x - from.x, to.y - from.y, size);
        true
    }

    /// Updates the position of a pressed pointer.
    fn track(&mut self, id: i32, place: Spot) {
        for (other, at) in &mut self.pointers {
            if *other == id {
                *at = place;
            }
        }
    }

    /// Zooms and moves with two fingers; the point between them stays where it is.
    fn pinch(&mut self, ctx: &Context<Self>, id: i32, place: Spot) -> bool {
        let size = ctx.props().size;
        let middle = |a: Spot, b: Spot| a.towards(b, 0.5);
        let [(_, a), (_, b)] = [self.pointers[0], self.pointers[1]];
        let (was, apart) = (middle(a, b), distance(a, b));
        self.track(id, place);
        let [(_, a), (_, b)] = [self.pointers[0], self.pointers[1]];
        let (is, now) = (middle(a, b), distance(a, b));
        // In this order: the whole picture cannot be moved before it is enlarged.
        let zoomed = self.lens.zoomed(now / apart.max(1.0), was, size);
        self.lens = zoomed.moved(is.x - was.x, is.y - was.y, size);
        self.is_click_over = true;
        true
    }

    pub(super) fn pointer_up(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        self.pointers.retain(|(id, _)| *id != event.pointer_id());
        let place = self.at(event);
        let gesture = std::mem::replace(&mut self.gesture, Gesture::Nothing);
        self.is_click_over |= !matches!(gesture, Gesture::Nothing | Gesture::Pressing(_));
        match gesture {
            Gesture::Cutting((from, _)) => self.cut(ctx, (from, place)),
            Gesture::Linking(from, _, true) => match self.node_at(place) {
                // A click, not a drag: the next click is the other end.
                Some(to) if to == from => self.gesture = Gesture::Linking(from, place, false),
                Some(to) => self.link(ctx, from, to),
                None => {}
            },
            Gesture::Linking(_, _, false)
            | Gesture::Nothing
            | Gesture::Pressing(_)
            | Gesture::Moving(_)
            | Gesture::Painting(_) => {}
        }
        true
    }

    pub(super) fn pointer_left(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        if event.type_() == "pointercancel" {
            self.pointers.clear();
            self.gesture = Gesture::Nothing;
        }
        if self.hover.take().is_some() {
            ctx.props().picture.dispatch.emit(Action::Point(None));
        }
        true
    }

    /// Stores what the pointer is on; returns whether that has changed.
    fn point(&mut self, ctx: &Context<Self>, place: Spot) -> bool {
        let picture = &ctx.props().picture;
        let frame = picture.moving.frame();
        let hit = hit(&picture.snapshot, &frame.dots, &self.seen, place);
        let is_same = match (self.hover.map(|(was, _)| was), hit) {
            (Some(Hit::Message(was)), Some(Hit::Message(is))) => was.number == is.number,
            (was, is) => was == is,
        };
        if is_same {
            return false;
        }
        self.hover = hit.map(|hit| (hit, place));
        let pointed = hit.and_then(|hit| hit.pointed(&picture.snapshot));
        picture.dispatch.emit(Action::Point(pointed));
        true
    }

    pub(super) fn click(&mut self, ctx: &Context<Self>, event: &MouseEvent) -> bool {
        if std::mem::take(&mut self.is_click_over) || self.tool != Tool::Select {
            return false;
        }
        let picture = &ctx.props().picture;
        let (place, node) = (self.at(event), disc_of(event));
        // Messages start and end within the ring around a disc; there they take precedence.
        let is_rim = around(event, ".halo, .ring-part, .track, .arc").is_some();
        let frame = picture.moving.frame();
        let action = if self.is_large(ctx) {
            match hit(&picture.snapshot, &frame.dots, &self.seen, place) {
                Some(Hit::Node(at)) => Some(Action::Select(id_at(ctx, Some(at)))),
                Some(Hit::Message(dot)) => Some(Action::Catch(Some(dot.number))),
                Some(Hit::Link(_)) | None => None,
            }
        } else {
            let dot = nearest_dot(&frame.dots, &self.seen, place);
            match (dot.filter(|_| node.is_none() || is_rim), node) {
                (Some(dot), _) => Some(Action::Catch(Some(dot.number))),
                (None, Some(id)) => Some(Action::Select(Some(id))),
                (None, None) => None,
            }
        };
        self.clicked = match action {
            Some(Action::Select(node)) if ctx.props().focus.is_interactive => {
                node.filter(|id| self.clicked != Some(*id))
            }
            _ => None,
        };
        if let Some(action) = action {
            picture.dispatch.emit(action);
        }
        true
    }

    pub(super) fn menu(&self, ctx: &Context<Self>, event: &MouseEvent) -> bool {
        let near = || id_at(ctx, self.node_at(self.at(event)));
        if let Some(node) = disc_of(event).or_else(near) {
            let action = menu_at_pointer(event, node);
            ctx.props().picture.dispatch.emit(action);
        }
        false
    }

    // -- keys and the wheel --

    pub(super) fn key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        if has_modifier(event) {
            return false;
        }
        let key = event.key();
        let size = ctx.props().size;
        match (Direction::of_key(&key), key.as_str()) {
            (Some(way), _) if event.shift_key() => {
                let (x, y) = match way {
                    Direction::Left => (KEY_MOVES, 0.0),
                    Direction::Right => (-KEY_MOVES, 0.0),
                    Direction::Up => (0.0, KEY_MOVES),
                    Direction::Down => (0.0, -KEY_MOVES),
                };
                self.lens = self.lens.moved(x, y, size);
            }
            (Some(way), _) => self.move_focus(ctx, way),
            (None, "+" | "=") => self.zoom(ctx, ZOOM_STEP),
            (None, "-" | "_") => self.zoom(ctx, 1.0 / ZOOM_STEP),
            (None, "0") => self.zoom(ctx, 0.0),
            (None, _) => return false,
        }
        event.prevent_default();
        true
    }

    /// Moves from the focused node to its neighbour in a direction.
    fn move_focus(&mut self, ctx: &Context<Self>, way: Direction) {
        let picture = &ctx.props().picture;
        let nodes = &picture.snapshot.nodes;
        let from = self.selected_at(picture).unwrap_or(0);
        let peer = |&(a, b, _): &(usize, usize, bool)| match from {
            at if at == a => Some(b),
            at if at == b => Some(a),
            _ => None,
        };
        let peers: Vec<usize> = picture.snapshot.links.iter().filter_map(peer).collect();
        let to = if picture.selected.is_none() {
            Some(0)
        } else {
            self.seen.neighbour(from, way, &peers)
        };
        let Some((to, node)) = to.and_then(|to| Some((to, nodes.get(to)?))) else {
            return;
        };
        if let Some(seat) = self.places.whole.seats.get(to) {
            self.lens = self.lens.showing(seat.place, ctx.props().size);
        }
        picture.dispatch.emit(Action::GoTo(node.id));
    }

    /// Zooms with Ctrl + wheel, as embedded maps do, or with the wheel alone while the picture has the focus; otherwise the page scrolls.
    pub(super) fn wheel(&mut self, ctx: &Context<Self>, event: &WheelEvent) -> bool {
        // Covers both a wheel's large steps and a touchpad's small ones.
        let turned = (event.delta_y().abs() / 100.0).clamp(0.02, 1.0) * 0.25;
        let by = if event.delta_y() < 0.0 {
            1.0 + turned
        } else {
            1.0 / (1.0 + turned)
        };
        self.lens = self.lens.zoomed(by, self.at(event), ctx.props().size);
        true
    }

    pub(super) fn listen_for_wheel(&self, ctx: &Context<Self>) -> Option<EventListener> {
        let element = self.picture.cast::<web_sys::Element>()?;
        let link = ctx.link().clone();
        let picture = element.clone();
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
                    .and_then(|w| w.document())
                    .and_then(|d| d.active_element());
                let is_inside = focused.is_some_and(|focused| picture.contains(Some(&focused)));
                if event.ctrl_key() || is_inside {
                    event.prevent_default();
                    link.send_message(BoardMsg::Wheel(event.clone()));
                }
            },
        ))
    }

    // -- drawing --

    pub(super) fn with_paper<T>(
        &self,
        snapshot: &Snapshot,
        does: impl FnOnce(&DrawingArea<'_>) -> T,
    ) -> T {
        let ports: Vec<u16> = snapshot.nodes.iter().map(|node| node.port).collect();
        does(&DrawingArea {
            seating: &self.seen,
            ports: &ports,
            links: &snapshot.links,
            sides: &snapshot.sides,
        })
    }

    fn give_commands(&self, ctx: &Context<Self>, lines: Result<Vec<String>, String>) {
        let dispatch = &ctx.props().picture.dispatch;
        match lines {
            Ok(lines) => {
                for line in lines {
                    dispatch.emit(Action::Command(line));
                }
            }
            Err(why) => dispatch.emit(Action::Refuse(why)),
        }
    }

    fn cut(&self, ctx: &Context<Self>, stroke: Stroke) {
        if distance(stroke.0, stroke.1) < DRAG_FROM {
            return;
        }
        let lines = self.with_paper(&ctx.props().picture.snapshot, |paper| paper.cut(stroke));
        self.give_commands(ctx, lines);
    }

    fn link(&self, ctx: &Context<Self>, from: usize, to: usize) {
        let line = self.with_paper(&ctx.props().picture.snapshot, |paper| paper.link(from, to));
        self.give_commands(ctx, Ok(line.into_iter().collect()));
    }

    fn paint(&mut self, ctx: &Context<Self>, node: Option<usize>, paints: bool) -> bool {
        let Some(id) = id_at(ctx, node) else {
            return false;
        };
        if paints {
            self.painted.insert(id)
        } else {
            self.painted.remove(&id)
        }
    }

    pub(super) fn split(&mut self, ctx: &Context<Self>) -> bool {
        let snapshot = &ctx.props().picture.snapshot;
        let nodes = snapshot.nodes.iter();
        let marks: Vec<bool> = nodes.map(|node| self.painted.contains(&node.id)).collect();
        let line = self.with_paper(snapshot, |paper| paper.partition(&marks));
        if line.is_ok() {
            self.painted.clear();
        }
        self.give_commands(ctx, line.map(|line| vec![line]));
        true
    }
}

/// Returns the id of a node, by its index.
fn id_at(ctx: &Context<Board>, at: Option<usize>) -> Option<NodeId> {
    Some(ctx.props().picture.snapshot.nodes.get(at?)?.id)
}

/// Returns the nearest matching element around an event's target.
fn around(event: &MouseEvent, selector: &str) -> Option<web_sys::Element> {
    let target = event.target_dyn_into::<web_sys::Element>()?;
    target.closest(selector).ok()?
}

/// Returns the node whose element an event comes from.
fn disc_of(event: &MouseEvent) -> Option<NodeId> {
    let id = around(event, ".node")?.id();
    id.strip_prefix("disc-")?.parse().ok().map(NodeId)
}

pub(super) fn listen_for_escape(ctx: &Context<Board>) -> EventListener {
    let link = ctx.link().clone();
    let window = web_sys::window().expect("a component is on a page");
    EventListener::new(&window, "keydown", move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
        if key.as_deref() == Some("Escape") {
            link.send_message(BoardMsg::Cancel);
        }
    })
}
