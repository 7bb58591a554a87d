//! The picture's canvases and their timing: messages are redrawn in every frame, links and nodes only when they change.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use web_sys::HtmlCanvasElement;

use super::brush::Brush;
use super::large::{LinkLayer, NodeLayer};
use super::scene::PictureScene;
use crate::display::animation::{Animation, Subscription};
use crate::display::geometry::Size;
use crate::display::snapshot::Frame;

/// The canvases. Clones share their state.
#[derive(Clone, Default)]
pub(super) struct Layers(Rc<RefCell<LayerState>>);

#[derive(Default)]
struct LayerState {
    brush: Option<Brush>,
    links: Option<LinkLayer>,
    nodes: Option<NodeLayer>,
    /// The canvases and sizes that the layers belong to.
    made_for: Option<Canvases>,
    /// The current scene; kept because messages move between two renderings.
    scene: Option<PictureScene>,
    /// The source of the frames, which has their titles.
    moving: Animation,
    /// The frame whose messages are on the canvas.
    drawn: Option<Rc<Frame>>,
    /// The scheduled redraw of nodes and links.
    next: Option<AnimationFrame>,
}

/// The inputs that require new layers.
#[derive(Clone, Copy, PartialEq)]
struct Canvases {
    size: Size,
    is_dark: bool,
    is_large: bool,
    /// Other messages have a paler colour then.
    is_following: bool,
}

impl Layers {
    /// Draws the messages of every frame until the returned value is dropped.
    #[must_use]
    pub(super) fn watch(&self, moving: &Animation) -> Subscription {
        self.0.borrow_mut().moving = moving.clone();
        let layers = self.clone();
        moving.watch(move |frame| layers.0.borrow_mut().draw_messages(frame))
    }

    /// Switches to another scene: its canvases, links, nodes and messages.
    pub(super) fn show(
        &self,
        scene: PictureScene,
        frame: &Rc<Frame>,
        canvases: [Option<HtmlCanvasElement>; 3],
    ) {
        let mut inner = self.0.borrow_mut();
        let is_new = inner.renew_layers(&scene, canvases);
        let old = inner.scene.replace(scene);
        let scene = inner.scene.as_ref();
        let moved = !matches!((&old, scene), (Some(old), Some(new)) if Rc::ptr_eq(&old.seating, &new.seating));
        let looks_same =
            matches!((&old, scene), (Some(old), Some(new)) if new.has_messages_of(old));
        if is_new || !looks_same {
            inner.drawn = None;
        }
        inner.draw_messages(frame);
        if is_new || moved {
            inner.draw_room();
        } else if inner.next.is_none() {
            // Updating the nodes took enough time in this frame; they are drawn in the next.
            let layers = self.clone();
            inner.next = Some(request_animation_frame(move |_| {
                let mut inner = layers.0.borrow_mut();
                inner.next = None;
                inner.draw_room();
            }));
        }
    }
}

impl LayerState {
    /// Creates new layers if something they depend on has changed; returns whether it did.
    fn renew_layers(
        &mut self,
        scene: &PictureScene,
        [links, nodes, messages]: [Option<HtmlCanvasElement>; 3],
    ) -> bool {
        let size = scene.size;
        let made_for = Canvases {
            size,
            is_dark: scene.is_dark,
            is_large: scene.is_large,
            is_following: scene.followed.is_some(),
        };
        if self.made_for == Some(made_for) {
            return false;
        }
        self.made_for = Some(made_for);
        self.brush = messages.and_then(|canvas| Brush::new(&canvas, size));
        self.links = links.and_then(|canvas| LinkLayer::new(&canvas, size));
        self.nodes = nodes.and_then(|canvas| NodeLayer::new(&canvas, size));
        true
    }

    /// Draws the messages, unless this frame's are already drawn.
    fn draw_messages(&mut self, frame: &Rc<Frame>) {
        let is_drawn = |drawn: &Rc<Frame>| Rc::ptr_eq(drawn, frame);
        if self.drawn.as_ref().is_some_and(is_drawn) {
            return;
        }
        if let (Some(brush), Some(scene)) = (&mut self.brush, &self.scene) {
            brush.draw(&frame.dots, &self.moving.titles(), scene);
            self.drawn = Some(Rc::clone(frame));
        }
    }

    /// Draws links and nodes, if they belong on canvases and have changed.
    fn draw_room(&mut self) {
        let Some(scene) = self.scene.as_ref().filter(|scene| scene.is_large) else {
            return;
        };
        if let Some(layer) = &mut self.links {
            layer.draw(scene);
        }
        if let Some(layer) = &mut self.nodes {
            layer.draw(scene);
        }
    }
}
