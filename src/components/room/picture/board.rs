//! The picture's main component: its zoom, its response to pointer and keyboard, and its layers.

use std::collections::BTreeSet;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Timeout;
use web_sys::WheelEvent;
use yew::prelude::*;

use super::layers::{Canvases, Layers};
use super::legend::{Legend, RecentMessages};
use super::names::{NamePlacement, force_preferred_names, place_names};
use super::scene::{ELEMENTS_MAX, Hit, NodePositions, PictureScene};
use super::svg_room::SvgRoom;
use super::titles::titles_fit;
use super::tools::{ToolCallbacks, Zoom, tools_menu};
use super::{PictureProps, following};
use crate::components::room::context::RoomContext;
use crate::display::animation::Subscription;
use crate::display::geometry::{Seating, Size, Spot, Viewport, px};
use crate::message::NodeId;
use crate::page::action::Side;
use crate::page::drawing::{Stroke, Tool};

use input::listen_for_escape;

mod input;
mod overlay;

/// The time that nodes take to move apart or together, in milliseconds.
const GLIDE_MS: f64 = 450.0;
/// The smallest radius of the area that takes clicks for a node, in CSS pixels.
const NODE_TARGET_MIN_PX: f64 = 12.0;
/// The zoom factor of a button or a key.
const ZOOM_STEP: f64 = 1.5;
/// The most nodes that glide; more change their seats at once.
const GLIDING_MAX: usize = 300;

/// Properties of [`Board`].
#[derive(PartialEq, Properties)]
pub(super) struct BoardProps {
    pub picture: PictureProps,
    pub size: Size,
    pub has_tools: bool,
    /// What the playground draws attention to.
    pub room: RoomContext,
}

/// Events of the picture.
pub(super) enum BoardMsg {
    PointerDown(PointerEvent),
    PointerMove(PointerEvent),
    PointerUp(PointerEvent),
    /// The pointer has left the picture, or the browser has cancelled it.
    PointerLeave(PointerEvent),
    Click(MouseEvent),
    ContextMenu(MouseEvent),
    KeyDown(KeyboardEvent),
    Wheel(WheelEvent),
    SelectTool(Tool),
    Zoom(Zoom),
    /// The force layout has another step to do.
    Settle,
    /// An animation frame for gliding nodes, with its time in milliseconds.
    Glide(f64),
    /// Splits the room into the painted nodes and the others.
    Split,
    ClearPaint,
    /// Cancels drawing, and closes the actions of a node.
    Cancel,
}

/// The pointer's current gesture.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Gesture {
    #[default]
    Idle,
    /// Pressed at this position; it may become a click or a drag.
    Pressing(Spot),
    /// Dragging the picture, with the pointer's last position.
    Panning(Spot),
    /// Drawing a cut.
    Cutting(Stroke),
    /// Drawing a link from the node at an index to the pointer: by a drag, or between two clicks.
    Linking {
        from: usize,
        pointer: Spot,
        is_pressed: bool,
    },
    /// Choosing the nodes of one side of a partition.
    Painting(PaintMode),
}

/// What the tool Sides does to the nodes that the pointer touches.
#[derive(Clone, Copy, Debug, PartialEq)]
enum PaintMode {
    Add,
    Remove,
}

/// A pointer that is down.
#[derive(Clone, Copy)]
struct Pointer {
    id: i32,
    position: Spot,
}

/// The movement of the nodes to new positions, when a wall comes or goes, or other news is followed.
struct Glide {
    from: Rc<Seating>,
    /// The time of its first animation frame.
    began_ms: Option<f64>,
    /// The fraction of the way that they have come.
    progress: f64,
    _next_frame: AnimationFrame,
}

/// The picture with its tools and its legend.
#[derive(Default)]
pub(super) struct Board {
    container: NodeRef,
    links_canvas: NodeRef,
    nodes_canvas: NodeRef,
    messages_canvas: NodeRef,
    positions: NodePositions,
    /// The positions on the screen: with the zoom and the glide applied.
    seating: Rc<Seating>,
    /// The position of each node's name.
    name_placements: Rc<Vec<NamePlacement>>,
    viewport: Viewport,
    tool: Tool,
    gesture: Gesture,
    /// The pointers that are down; two of them pinch.
    pointers: Vec<Pointer>,
    /// The next click is only the end of another gesture.
    ignores_next_click: bool,
    /// The nodes that the tool Sides has painted.
    painted: BTreeSet<NodeId>,
    /// What the pointer is on, and where it came onto that.
    hover: Option<(Hit, Spot)>,
    /// The node that was clicked. Its frequent actions are offered beside it while it is selected.
    clicked: Option<NodeId>,
    layers: Layers,
    _frame_subscription: Option<Subscription>,
    wheel_listener: Option<EventListener>,
    /// It exists while there is something to cancel.
    escape_listener: Option<EventListener>,
    /// The timer for the next step of the force layout.
    settle_timer: Option<Timeout>,
    glide: Option<Glide>,
    recent_messages: RecentMessages,
}

impl Component for Board {
    type Message = BoardMsg;
    type Properties = BoardProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut board = Self::default();
        board._frame_subscription = Some(board.layers.subscribe(&ctx.props().picture.moving));
        board.update_positions(ctx);
        board
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Self::Properties) -> bool {
        let props = ctx.props();
        if props.picture.moving != old.picture.moving {
            self._frame_subscription = Some(self.layers.subscribe(&props.picture.moving));
        }
        // The viewport holds positions, which change with the picture's size.
        if props.size != old.size || props.picture.layout != old.picture.layout {
            self.viewport = Viewport::default();
        }
        self.update_positions(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: BoardMsg) -> bool {
        let previous_viewport = self.viewport;
        let should_render = match msg {
            BoardMsg::PointerDown(event) => self.on_pointer_down(ctx, &event),
            BoardMsg::PointerMove(event) => self.on_pointer_move(ctx, &event),
            BoardMsg::PointerUp(event) => self.on_pointer_up(ctx, &event),
            BoardMsg::PointerLeave(event) => self.on_pointer_leave(ctx, &event),
            BoardMsg::Click(event) => self.on_click(ctx, &event),
            BoardMsg::ContextMenu(event) => self.on_context_menu(ctx, &event),
            BoardMsg::KeyDown(event) => self.on_key_down(ctx, &event),
            BoardMsg::Wheel(event) => self.on_wheel(ctx, &event),
            BoardMsg::SelectTool(tool) => {
                self.tool = tool;
                self.gesture = Gesture::Idle;
                self.painted.clear();
                true
            }
            BoardMsg::Zoom(zoom) => {
                self.zoom(ctx, zoom);
                true
            }
            BoardMsg::Settle => {
                self.settle_timer = None;
                self.positions.advance_force_layout();
                self.update_screen_positions(ctx);
                self.schedule_settling(ctx);
                true
            }
            BoardMsg::Glide(now_ms) => {
                self.advance_glide(ctx, now_ms);
                true
            }
            BoardMsg::Split => self.split(ctx),
            BoardMsg::ClearPaint => {
                self.painted.clear();
                true
            }
            BoardMsg::Cancel => {
                self.clicked = None;
                self.gesture = Gesture::Idle;
                self.pointers.clear();
                self.ignores_next_click = true;
                true
            }
        };
        if self.viewport != previous_viewport {
            self.update_screen_positions(ctx);
        }
        should_render
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, size) = (&ctx.props().picture, ctx.props().size);
        let (width, height) = size;
        let link = ctx.link();
        let is_large = self.uses_canvases(ctx);
        let followed = ctx.props().room.followed.as_ref();
        let has_rings = !self.positions.ring_radii.is_empty();
        let is_at_rest = self.viewport == Viewport::default() && self.glide.is_none();
        let class = classes!(
            "picture",
            is_large.then_some("large"),
            followed.map(|_| "followed"),
            (self.viewport != Viewport::default()).then_some("enlarged"),
            (self.positions.is_settling() || self.glide.is_some()).then_some("settling"),
            format!("tool-{}", self.tool.slug()),
        );
        let callbacks = ToolCallbacks {
            on_tool: link.callback(BoardMsg::SelectTool),
            on_zoom: link.callback(BoardMsg::Zoom),
        };

        let legend = Legend {
            snapshot: &props.snapshot,
            room: &ctx.props().room,
            recent_messages: &self.recent_messages,
            is_large,
            has_walls: self.seating.has_walls(),
            is_still: props.is_still,
        };
        let zoom_percent = format!("{}", (self.viewport.zoom * 100.0).round());
        html! {
            <>
                if ctx.props().has_tools {
                    { tools_menu(&props.dispatch, &callbacks, props.layout, self.positions.layout(), self.tool, self.viewport) }
                }
                <div
                    {class}
                    ref={self.container.clone()}
                    data-point="own"
                    data-zoom={zoom_percent}
                    style={format!("width: {0}px; height: {1}px; aspect-ratio: {0} / {1}", px(width), px(height))}
                    onpointerdown={link.callback(BoardMsg::PointerDown)}
                    onpointermove={link.callback(BoardMsg::PointerMove)}
                    onpointerup={link.callback(BoardMsg::PointerUp)}
                    onpointercancel={link.callback(BoardMsg::PointerLeave)}
                    onpointerleave={link.callback(BoardMsg::PointerLeave)}
                    onclick={link.callback(BoardMsg::Click)}
                    oncontextmenu={link.callback(BoardMsg::ContextMenu)}
                    onkeydown={link.callback(BoardMsg::KeyDown)}
                >
                    if has_rings && is_at_rest { { following::ring_guides(&self.positions.ring_radii, size) } }
                    if is_large {
                        <canvas class="layer links-layer" ref={self.links_canvas.clone()} aria-hidden="true" />
                        <canvas class="layer nodes-layer" ref={self.nodes_canvas.clone()} aria-hidden="true" />
                        { self.focus_proxy(props, size) }
                    } else {
                        <SvgRoom
                            dispatch={&props.dispatch}
                            nodes={props.snapshot.nodes.clone()}
                            links={Rc::clone(&props.snapshot.links)}
                            marks={Rc::clone(&props.snapshot.marks)}
                            doubts={Rc::clone(&props.snapshot.doubts)}
                            sides={Rc::clone(&props.snapshot.sides)}
                            colours={Rc::clone(&self.positions.colours)}
                            seating={Rc::clone(&self.seating)}
                            name_placements={if has_rings { Rc::default() } else { Rc::clone(&self.name_placements) }}
                            room={ctx.props().room.clone()}
                            selected={props.selected}
                            highlights={Rc::clone(&props.lit)}
                            {size}
                            is_passive={props.side == Some(Side::Other)}
                        />
                    }
                    { self.stroke_in_progress(props, size) }
                    <canvas class="messages layer" ref={self.messages_canvas.clone()} aria-hidden="true" />
                    if is_large || has_rings { { self.name_layer(props, size) } }
                    { self.action_buttons(props, size).unwrap_or_else(|| self.tooltip(props, size)) }
                </div>
                { self.sides_controls(ctx) }
                { legend.view() }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _is_first_render: bool) {
        let BoardProps { picture, size, .. } = ctx.props();
        if self.wheel_listener.is_none() {
            self.wheel_listener = self.listen_for_wheel(ctx);
        }
        let can_cancel = self.gesture != Gesture::Idle || self.clicked.is_some();
        if can_cancel != self.escape_listener.is_some() {
            self.escape_listener = can_cancel.then(|| listen_for_escape(ctx));
        }
        let scene = PictureScene {
            snapshot: Rc::clone(&picture.snapshot),
            seating: Rc::clone(&self.seating),
            selected: picture.selected,
            highlights: Rc::clone(&picture.lit),
            size: *size,
            colours: Rc::clone(&self.positions.colours),
            text_scale: picture.text,
            has_titles: wants_titles(picture),
            is_still: picture.is_still,
            is_dark: picture.is_dark,
            is_large: self.uses_canvases(ctx),
            followed: ctx.props().room.followed.clone(),
            verdicts: Rc::clone(&ctx.props().room.verdicts),
            has_rings: !self.positions.ring_radii.is_empty(),
        };
        let canvases = Canvases {
            links: self.links_canvas.cast(),
            nodes: self.nodes_canvas.cast(),
            messages: self.messages_canvas.cast(),
        };
        self.layers
            .set_scene(scene, &picture.moving.frame(), canvases);
    }
}

impl Board {
    /// Returns whether nodes and links are drawn on canvases instead of being elements.
    fn uses_canvases(&self, ctx: &Context<Self>) -> bool {
        ctx.props().picture.snapshot.nodes.len() > ELEMENTS_MAX
    }

    /// Brings the positions of the nodes and their names up to date with the properties, and the legend with the messages.
    fn update_positions(&mut self, ctx: &Context<Self>) {
        let BoardProps {
            picture,
            size,
            room,
            ..
        } = ctx.props();
        let previous = Rc::clone(&self.positions.unzoomed);
        let rings = room
            .followed
            .as_ref()
            .and_then(|followed| followed.rings.clone());
        let has_other_rings =
            self.positions.rings().map(Rc::as_ptr) != rings.as_ref().map(Rc::as_ptr);
        self.positions.refresh(picture, rings, *size);
        let current = &self.positions.unzoomed;
        if !Rc::ptr_eq(&previous, current) {
            let has_same_node_count = previous.seats.len() == current.seats.len();
            let starts_glide = !picture.is_still
                && (previous.has_walls() != current.has_walls() || has_other_rings)
                && current.seats.len() <= GLIDING_MAX
                && has_same_node_count;
            // A glide outlasts other changes: the size may change in the same moment, when a notice appears.
            if starts_glide {
                self.glide = Some(Glide {
                    from: previous,
                    began_ms: None,
                    progress: 0.0,
                    _next_frame: request_glide_frame(ctx),
                });
            } else if !has_same_node_count {
                self.glide = None;
            }
            self.update_seating();
        }
        self.update_names(ctx);
        self.schedule_settling(ctx);
        let has_titles =
            wants_titles(picture) && titles_fit(&picture.moving.titles(), *size, picture.text);
        self.recent_messages
            .record(&picture.moving.frame(), has_titles);
    }

    /// Moves the gliding nodes on, fast at first and then slower.
    fn advance_glide(&mut self, ctx: &Context<Self>, now_ms: f64) {
        self.glide = self.glide.take().and_then(|glide| {
            let began_ms = glide.began_ms.unwrap_or(now_ms);
            let remaining = 1.0 - (now_ms - began_ms) / GLIDE_MS;
            (remaining > 0.0).then(|| Glide {
                from: glide.from,
                began_ms: Some(began_ms),
                progress: 1.0 - remaining * remaining * remaining,
                _next_frame: request_glide_frame(ctx),
            })
        });
        self.update_screen_positions(ctx);
    }

    /// Schedules the next step of the force layout, if it is still running.
    fn schedule_settling(&mut self, ctx: &Context<Self>) {
        if self.positions.is_settling() && self.settle_timer.is_none() {
            let link = ctx.link().clone();
            self.settle_timer = Some(Timeout::new(0, move || link.send_message(BoardMsg::Settle)));
        }
    }

    /// Moves the nodes and their names on the screen, after the layout, the glide or the viewport has changed.
    fn update_screen_positions(&mut self, ctx: &Context<Self>) {
        self.update_seating();
        self.update_names(ctx);
    }

    /// Applies the glide and the zoom to the positions.
    fn update_seating(&mut self) {
        let unzoomed = &self.positions.unzoomed;
        self.seating = Rc::new(match &self.glide {
            Some(glide) => unzoomed
                .arriving(&glide.from, glide.progress)
                .seen_through(self.viewport),
            None => unzoomed.seen_through(self.viewport),
        });
    }

    /// Places the names, first those of the selected node and of the nodes that the page draws attention to.
    fn update_names(&mut self, ctx: &Context<Self>) {
        let BoardProps {
            picture,
            size,
            room,
            ..
        } = ctx.props();
        let nodes = &picture.snapshot.nodes;
        let ids = picture
            .selected
            .iter()
            .chain(&picture.lit.named)
            .chain(room.named.iter());
        let mut preferred = Vec::new();
        for index in ids.filter_map(|id| nodes.iter().position(|node| node.id == *id)) {
            if !preferred.contains(&index) {
                preferred.push(index);
            }
        }
        let mut placements = place_names(picture, &self.seating, self.viewport, *size, &preferred);
        if !self.positions.ring_radii.is_empty() {
            force_preferred_names(
                &mut placements,
                picture,
                &self.seating,
                self.viewport,
                &preferred,
            );
        }
        if *self.name_placements != placements {
            self.name_placements = Rc::new(placements);
        }
    }

    fn selected_index(picture: &PictureProps) -> Option<usize> {
        let id = picture.selected?;
        picture.snapshot.nodes.iter().position(|node| node.id == id)
    }

    /// Returns the position of an event in the picture.
    fn position_of(&self, event: &MouseEvent) -> Spot {
        let client = Spot::at(event.client_x().into(), event.client_y().into());
        let Some(element) = self.container.cast::<web_sys::Element>() else {
            return client;
        };
        let bounds = element.get_bounding_client_rect();
        Spot::at(client.x - bounds.left(), client.y - bounds.top())
    }

    fn zoom(&mut self, ctx: &Context<Self>, zoom: Zoom) {
        let size @ (width, height) = ctx.props().size;
        let centre = Spot::at(width / 2.0, height / 2.0);
        self.viewport = match zoom {
            Zoom::In => self.viewport.zoomed(ZOOM_STEP, centre, size),
            Zoom::Out => self.viewport.zoomed(1.0 / ZOOM_STEP, centre, size),
            Zoom::Fit => Viewport::default(),
        };
    }
}

fn request_glide_frame(ctx: &Context<Board>) -> AnimationFrame {
    let link = ctx.link().clone();
    request_animation_frame(move |now_ms| link.send_message(BoardMsg::Glide(now_ms)))
}

/// Returns whether messages may carry titles: not as arrows, and not in one of two pictures, which have to look alike.
fn wants_titles(picture: &PictureProps) -> bool {
    !picture.is_still && picture.side.is_none()
}
