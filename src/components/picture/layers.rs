//! The picture's canvases and their timing: messages are redrawn in every frame, links and nodes only when they change.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_render::{AnimationFrame, request_animation_frame};
use web_sys::HtmlCanvasElement;

use super::canvas_room::{LinkLayer, NodeLayer};
use super::message_layer::MessageLayer;
use super::scene::PictureScene;
use crate::analysis::snapshot::Frame;
use crate::draw::geometry::Size;
use crate::page::picture::animation::{Animation, Subscription};

/// The layers of a picture. Clones share their state.
#[derive(Clone, Default)]
pub(super) struct Layers {
    state: Rc<RefCell<LayerState>>,
}

#[derive(Default)]
struct LayerState {
    message_layer: Option<MessageLayer>,
    link_layer: Option<LinkLayer>,
    node_layer: Option<NodeLayer>,
    /// The inputs for which the layers were made.
    config: Option<LayerConfig>,
    /// The current scene; kept because messages move between two renderings.
    scene: Option<PictureScene>,
    /// The source of the frames, which also has the titles of their messages.
    animation: Animation,
    /// The frame whose messages are on the canvas.
    drawn_frame: Option<Rc<Frame>>,
    /// The scheduled redraw of nodes and links.
    scheduled_redraw: Option<AnimationFrame>,
}

/// The canvas elements of a picture; a small room has only that of the messages.
pub(super) struct Canvases {
    pub links: Option<HtmlCanvasElement>,
    pub nodes: Option<HtmlCanvasElement>,
    pub messages: Option<HtmlCanvasElement>,
}

/// The inputs whose change requires new layers.
#[derive(Clone, Copy, PartialEq)]
struct LayerConfig {
    size: Size,
    is_dark: bool,
    has_nodes_on_canvas: bool,
    /// News is followed. The style sheet then gives other messages a paler colour, so the palette has to be read again.
    is_following: bool,
}

impl Layers {
    /// Draws the messages of every frame until the returned value is dropped.
    pub(super) fn subscribe(&self, animation: &Animation) -> Subscription {
        self.state.borrow_mut().animation = animation.clone();
        let layers = self.clone();
        animation.watch(move |frame| layers.state.borrow_mut().draw_messages(frame))
    }

    /// Draws another scene, on new layers if it needs them.
    pub(super) fn show_scene(&self, scene: PictureScene, frame: &Rc<Frame>, canvases: Canvases) {
        let mut state = self.state.borrow_mut();
        let has_new_layers = state.renew_layers_if_stale(&scene, canvases);
        let old = state.scene.replace(scene);
        let scene = state.scene.as_ref();
        let have_nodes_moved = !matches!((&old, scene), (Some(old), Some(new)) if Rc::ptr_eq(&old.seating, &new.seating));
        let messages_look_same =
            matches!((&old, scene), (Some(old), Some(new)) if new.draws_messages_like(old));
        if has_new_layers || !messages_look_same {
            state.drawn_frame = None;
        }
        state.draw_messages(frame);
        if has_new_layers || have_nodes_moved {
            state.draw_links_and_nodes();
        } else if state.scheduled_redraw.is_none() {
            // Links and nodes are put off to the next animation frame, to spread the work.
            let layers = self.clone();
            state.scheduled_redraw = Some(request_animation_frame(move |_| {
                let mut state = layers.state.borrow_mut();
                state.scheduled_redraw = None;
                state.draw_links_and_nodes();
            }));
        }
    }
}

impl LayerState {
    /// Creates new layers if something they depend on has changed; returns whether it did.
    fn renew_layers_if_stale(
        &mut self,
        scene: &PictureScene,
        Canvases {
            links,
            nodes,
            messages,
        }: Canvases,
    ) -> bool {
        let size = scene.size;
        let config = LayerConfig {
            size,
            is_dark: scene.is_dark,
            has_nodes_on_canvas: scene.has_nodes_on_canvas,
            is_following: scene.followed_news.is_some(),
        };
        if self.config == Some(config) {
            return false;
        }
        self.config = Some(config);
        self.message_layer = messages.and_then(|canvas| MessageLayer::new(&canvas, size));
        self.link_layer = links.and_then(|canvas| LinkLayer::new(&canvas, size));
        self.node_layer = nodes.and_then(|canvas| NodeLayer::new(&canvas, size));
        true
    }

    /// Draws the messages, unless this frame's are already drawn.
    fn draw_messages(&mut self, frame: &Rc<Frame>) {
        let is_drawn = |drawn: &Rc<Frame>| Rc::ptr_eq(drawn, frame);
        if self.drawn_frame.as_ref().is_some_and(is_drawn) {
            return;
        }
        if let (Some(layer), Some(scene)) = (&mut self.message_layer, &self.scene) {
            layer.draw(&frame.dots, &self.animation.titles(), scene);
            self.drawn_frame = Some(Rc::clone(frame));
        }
    }

    /// Draws links and nodes, if they belong on canvases and have changed.
    fn draw_links_and_nodes(&mut self) {
        let Some(scene) = self
            .scene
            .as_ref()
            .filter(|scene| scene.has_nodes_on_canvas)
        else {
            return;
        };
        if let Some(layer) = &mut self.link_layer {
            layer.draw(scene);
        }
        if let Some(layer) = &mut self.node_layer {
            layer.draw(scene);
        }
    }
}
