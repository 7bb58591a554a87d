//! The picture's main component: its zoom, its response to pointer and keyboard, and its layers.

use std::collections::BTreeSet;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Timeout;
use web_sys::{HtmlCanvasElement, WheelEvent};
use yew::prelude::*;

use super::layers::Layers;
use super::legend::{MessagesSeen, legend};
use super::room::Room;
use super::scene::{ELEMENTS_MAX, Hit, Naming, PictureScene, Places, name_first_nodes, names};
use super::titles::have_room;
use super::tools::{ToolCallbacks, tools};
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
/// The most nodes that glide; more change their seats at once.
const GLIDING_MAX: usize = 300;

/// Properties of [`Board`].
#[derive(PartialEq, Properties)]
pub(super) struct BoardProps {
    pub picture: PictureProps,
    pub size: Size,
    pub has_tools: bool,
    pub focus: RoomContext,
}

/// Events of the picture.
pub(super) enum BoardMsg {
    /// A pointer was pressed, moved, released or cancelled.
    Down(PointerEvent),
    Move(PointerEvent),
    Up(PointerEvent),
    Leave(PointerEvent),
    Click(MouseEvent),
    Menu(MouseEvent),
    Key(KeyboardEvent),
    Wheel(WheelEvent),
    Tool(Tool),
    Zoom(f64),
    /// The force layout has another step to do.
    Settle,
    /// An animation frame for moving nodes, with its time in milliseconds.
    Glide(f64),
    Split,
    Clear,
    /// Cancels drawing, and closes the actions of a node.
    Cancel,
}

/// The pointer's current gesture.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Gesture {
    #[default]
    Nothing,
    /// Pressed, not yet clear for what.
    Pressing(Spot),
    /// Moving the picture.
    Moving(Spot),
    /// Drawing a cut.
    Cutting(Stroke),
    /// Drawing a link from a node; the flag tells whether the pointer is still down.
    Linking(usize, Spot, bool),
    /// Painting nodes, or removing the paint.
    Painting(bool),
}

/// The movement of the nodes when a wall comes or goes, or other news is followed.
struct Glide {
    from: Rc<Seating>,
    began_ms: Option<f64>,
    /// The fraction of the way that they have come.
    share: f64,
    _next: AnimationFrame,
}

/// The component.
#[derive(Default)]
pub(super) struct Board {
    picture: NodeRef,
    links: NodeRef,
    nodes: NodeRef,
    messages: NodeRef,
    places: Places,
    seen: Rc<Seating>,
    named: Rc<Vec<Naming>>,
    lens: Viewport,
    tool: Tool,
    gesture: Gesture,
    /// The pointers that are down, with their positions; two of them pinch.
    pointers: Vec<(i32, Spot)>,
    /// Ignores the next click: it ended another gesture.
    is_click_over: bool,
    painted: BTreeSet<NodeId>,
    hover: Option<(Hit, Spot)>,
    /// The node that was clicked. Its frequent actions are offered beside it while it is selected.
    clicked: Option<NodeId>,
    layers: Layers,
    _watching: Option<Subscription>,
    wheel: Option<EventListener>,
    escape: Option<EventListener>,
    settling: Option<Timeout>,
    glide: Option<Glide>,
    messages_seen: MessagesSeen,
}

impl Component for Board {
    type Message = BoardMsg;
    type Properties = BoardProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut board = Self::default();
        board._watching = Some(board.layers.watch(&ctx.props().picture.moving));
        board.place(ctx, true);
        board
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Self::Properties) -> bool {
        let props = ctx.props();
        if props.picture.moving != old.picture.moving {
            self._watching = Some(self.layers.watch(&props.picture.moving));
        }
        // The lens holds positions, which change with the picture's size.
        if props.size != old.size || props.picture.layout != old.picture.layout {
            self.lens = Viewport::default();
        }
        self.place(ctx, false);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: BoardMsg) -> bool {
        let lens = self.lens;
        let is_new = match msg {
            BoardMsg::Down(event) => self.pointer_down(ctx, &event),
            BoardMsg::Move(event) => self.pointer_moved(ctx, &event),
            BoardMsg::Up(event) => self.pointer_up(ctx, &event),
            BoardMsg::Leave(event) => self.pointer_left(ctx, &event),
            BoardMsg::Click(event) => self.click(ctx, &event),
            BoardMsg::Menu(event) => self.menu(ctx, &event),
            BoardMsg::Key(event) => self.key(ctx, &event),
            BoardMsg::Wheel(event) => self.wheel(ctx, &event),
            BoardMsg::Tool(tool) => {
                self.tool = tool;
                self.gesture = Gesture::Nothing;
                self.painted.clear();
                true
            }
            BoardMsg::Zoom(by) => {
                self.zoom(ctx, by);
                true
            }
            BoardMsg::Settle => {
                self.settling = None;
                self.places.settle();
                self.apply_zoom(ctx, true);
                self.advance_layout(ctx);
                true
            }
            BoardMsg::Glide(now_ms) => {
                self.glide(ctx, now_ms);
                true
            }
            BoardMsg::Split => self.split(ctx),
            BoardMsg::Clear => {
                self.painted.clear();
                true
            }
            BoardMsg::Cancel => {
                self.clicked = None;
                self.gesture = Gesture::Nothing;
                self.pointers.clear();
                self.is_click_over = true;
                true
            }
        };
        if self.lens != lens {
            self.apply_zoom(ctx, true);
        }
        is_new
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, size) = (&ctx.props().picture, &ctx.props().size);
        let link = ctx.link();
        let is_large = self.is_large(ctx);
        let followed = ctx.props().focus.followed.as_ref();
        let has_rings = !self.places.radii.is_empty();
        let is_at_rest = self.lens == Viewport::default() && self.glide.is_none();
        let class = classes!(
            "picture",
            is_large.then_some("large"),
            followed.map(|_| "followed"),
            (self.lens != Viewport::default()).then_some("enlarged"),
            (self.places.is_settling() || self.glide.is_some()).then_some("settling"),
            format!("tool-{}", self.tool.slug()),
        );
        let callbacks = ToolCallbacks {
            on_tool: link.callback(BoardMsg::Tool),
            on_zoom: link.callback(BoardMsg::Zoom),
        };
        let shown = self.places.layout();
        let zoom = format!("{}", (self.lens.zoom * 100.0).round());
        html! {
            <>
                if ctx.props().has_tools {
                    { tools(&props.dispatch, &callbacks, (props.layout, shown), self.tool, self.lens) }
                }
                <div
                    {class}
                    ref={self.picture.clone()}
                    data-point="own"
                    data-zoom={zoom}
                    style={format!("width: {0}px; height: {1}px; aspect-ratio: {0} / {1}", px(size.0), px(size.1))}
                    onpointerdown={link.callback(BoardMsg::Down)}
                    onpointermove={link.callback(BoardMsg::Move)}
                    onpointerup={link.callback(BoardMsg::Up)}
                    onpointercancel={link.callback(BoardMsg::Leave)}
                    onpointerleave={link.callback(BoardMsg::Leave)}
                    onclick={link.callback(BoardMsg::Click)}
                    oncontextmenu={link.callback(BoardMsg::Menu)}
                    onkeydown={link.callback(BoardMsg::Key)}
                >
                    if has_rings && is_at_rest { { following::rings(&self.places.radii, *size) } }
                    if is_large {
                        <canvas class="layer links-layer" ref={self.links.clone()} aria-hidden="true" />
                        <canvas class="layer nodes-layer" ref={self.nodes.clone()} aria-hidden="true" />
                        { self.stand_in(props, *size) }
                    } else {
                        <Room
                            dispatch={&props.dispatch}
                            nodes={props.snapshot.nodes.clone()}
                            links={Rc::clone(&props.snapshot.links)}
                            marks={Rc::clone(&props.snapshot.marks)}
                            doubts={Rc::clone(&props.snapshot.doubts)}
                            sides={Rc::clone(&props.snapshot.sides)}
                            colours={Rc::clone(&self.places.colours)}
                            seating={Rc::clone(&self.seen)}
                            named={if has_rings { Rc::default() } else { Rc::clone(&self.named) }}
                            focus={ctx.props().focus.clone()}
                            selected={props.selected}
                            lit={Rc::clone(&props.lit)}
                            size={*size}
                            is_passive={props.side == Some(Side::Other)}
                        />
                    }
                    { self.stroke_in_progress(props, *size) }
                    <canvas class="messages layer" ref={self.messages.clone()} aria-hidden="true" />
                    if is_large || has_rings { { self.names(props, *size) } }
                    { self.node_actions(props, *size).unwrap_or_else(|| self.tip(props, *size)) }
                </div>
                { self.notes(ctx) }
                { legend(&props.snapshot, &ctx.props().focus, &self.messages_seen, is_large, self.seen.has_walls(), props.is_still) }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let BoardProps { picture, size, .. } = ctx.props();
        if self.wheel.is_none() {
            self.wheel = self.listen_for_wheel(ctx);
        }
        let can_cancel = self.gesture != Gesture::Nothing || self.clicked.is_some();
        if can_cancel != self.escape.is_some() {
            self.escape = can_cancel.then(|| listen_for_escape(ctx));
        }
        let scene = PictureScene {
            snapshot: Rc::clone(&picture.snapshot),
            seating: Rc::clone(&self.seen),
            selected: picture.selected,
            lit: Rc::clone(&picture.lit),
            size: *size,
            colours: Rc::clone(&self.places.colours),
            text: picture.text,
            has_titles: wants_titles(picture),
            is_still: picture.is_still,
            is_dark: picture.is_dark,
            is_large: self.is_large(ctx),
            followed: ctx.props().focus.followed.clone(),
            verdicts: Rc::clone(&ctx.props().focus.verdicts),
            has_rings: !self.places.radii.is_empty(),
        };
        let canvases = [&self.links, &self.nodes, &self.messages];
        let canvases = canvases.map(NodeRef::cast::<HtmlCanvasElement>);
        self.layers.show(scene, &picture.moving.frame(), canvases);
    }
}

impl Board {
    fn is_large(&self, ctx: &Context<Self>) -> bool {
        ctx.props().picture.snapshot.nodes.len() > ELEMENTS_MAX
    }

    // -- positions --

    /// Updates the nodes' positions.
    fn place(&mut self, ctx: &Context<Self>, is_first: bool) {
        let BoardProps { picture, size, .. } = ctx.props();
        let whole = Rc::clone(&self.places.whole);
        let rings = ctx
            .props()
            .focus
            .followed
            .as_ref()
            .and_then(|it| it.rings.clone());
        let has_other_rings = self.places.rings().map(Rc::as_ptr) != rings.as_ref().map(Rc::as_ptr);
        self.places.refresh(picture, rings, *size);
        let has_changed = is_first || !Rc::ptr_eq(&whole, &self.places.whole);
        if has_changed {
            let now = &self.places.whole;
            let glides = !picture.is_still
                && (whole.has_walls() != now.has_walls() || has_other_rings)
                && now.seats.len() <= GLIDING_MAX
                && whole.seats.len() == now.seats.len();
            // The size may change in the same moment, when a notice appears.
            let is_gliding = self.glide.is_some() && whole.seats.len() == now.seats.len();
            if glides || !is_gliding {
                self.glide = glides.then(|| Glide {
                    from: whole,
                    began_ms: None,
                    share: 0.0,
                    _next: next_glide(ctx),
                });
            }
        }
        self.apply_zoom(ctx, has_changed);
        self.advance_layout(ctx);
        let has_titles =
            wants_titles(picture) && have_room(&picture.moving.titles(), *size, picture.text);
        self.messages_seen.note(&picture.moving.frame(), has_titles);
    }

    /// Moves the nodes on, fast at first and then slower.
    fn glide(&mut self, ctx: &Context<Self>, now_ms: f64) {
        self.glide = self.glide.take().and_then(|glide| {
            let began_ms = glide.began_ms.unwrap_or(now_ms);
            let left = 1.0 - (now_ms - began_ms) / GLIDE_MS;
            (left > 0.0).then(|| Glide {
                from: glide.from,
                began_ms: Some(began_ms),
                share: 1.0 - left * left * left,
                _next: next_glide(ctx),
            })
        });
        self.apply_zoom(ctx, true);
    }

    fn advance_layout(&mut self, ctx: &Context<Self>) {
        if self.places.is_settling() && self.settling.is_none() {
            let link = ctx.link().clone();
            self.settling = Some(Timeout::new(0, move || link.send_message(BoardMsg::Settle)));
        }
    }

    /// Applies the zoom to the positions.
    fn apply_zoom(&mut self, ctx: &Context<Self>, has_changed: bool) {
        let BoardProps { picture, size, .. } = ctx.props();
        if has_changed {
            let whole = &self.places.whole;
            self.seen = Rc::new(match &self.glide {
                Some(glide) => whole
                    .arriving(&glide.from, glide.share)
                    .seen_through(self.lens),
                None => whole.seen_through(self.lens),
            });
        }
        let nodes = &picture.snapshot.nodes;
        let named = picture
            .lit
            .named
            .iter()
            .chain(ctx.props().focus.named.iter());
        let others = named.filter(|id| Some(**id) != picture.selected);
        let first = picture.selected.iter().chain(others);
        let first = first.filter_map(|id| nodes.iter().position(|node| node.id == *id));
        let first = first.fold(Vec::new(), |mut first, at| {
            first.extend((!first.contains(&at)).then_some(at));
            first
        });
        let mut named = names(picture, &self.seen, self.lens, *size, &first);
        if !self.places.radii.is_empty() {
            name_first_nodes(&mut named, picture, &self.seen, self.lens, &first);
        }
        if *self.named != named {
            self.named = Rc::new(named);
        }
    }

    fn selected_at(&self, picture: &PictureProps) -> Option<usize> {
        let id = picture.selected?;
        picture.snapshot.nodes.iter().position(|node| node.id == id)
    }

    /// Returns the position of an event in the picture.
    fn at(&self, event: &MouseEvent) -> Spot {
        let place = Spot::at(event.client_x().into(), event.client_y().into());
        let Some(element) = self.picture.cast::<web_sys::Element>() else {
            return place;
        };
        let corner = element.get_bounding_client_rect();
        Spot::at(place.x - corner.left(), place.y - corner.top())
    }

    fn zoom(&mut self, ctx: &Context<Self>, by: f64) {
        let size = ctx.props().size;
        let middle = Spot::at(size.0 / 2.0, size.1 / 2.0);
        self.lens = if by == 0.0 {
            Viewport::default()
        } else {
            self.lens.zoomed(by, middle, size)
        };
    }
}

fn next_glide(ctx: &Context<Board>) -> AnimationFrame {
    let link = ctx.link().clone();
    request_animation_frame(move |now_ms| link.send_message(BoardMsg::Glide(now_ms)))
}

/// Returns whether messages may carry titles: not as arrows, and not in one of two pictures, which have to look alike.
fn wants_titles(picture: &PictureProps) -> bool {
    !picture.is_still && picture.side.is_none()
}
