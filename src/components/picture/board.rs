//! The picture's main component: its zoom, its response to pointer and keyboard, and its layers.

use std::collections::BTreeMap;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Timeout;
use web_sys::WheelEvent;
use yew::prelude::*;

use super::exchange::ExchangeLayer;
use super::layers::{Canvases, Layers};
use super::legend::{Legend, RecentMessageKinds};
use super::names::{NamePlacement, place_names};
use super::scene::{NodeLayout, PictureScene, SVG_NODES_MAX};
use super::svg_room::SvgRoom;
use super::titles::titles_fit;
use super::tools::own_menu;
use super::{PictureProps, Side, following};
use crate::analysis::exchange::view::ExchangeView;
use crate::components::things::action_panel::Choice;
use crate::components::widgets::context::PageContext;
use crate::components::widgets::picture_controls::{PictureControls, Request};
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Area, FULL_CARDS_MAX, Seating, Size, Spot, Viewport, ZOOM_MAX, px};
use crate::draw::labels::notes::{Note, NoteLine, NoteSides};
use crate::message::NodeId;
use crate::page::picture::animation::Subscription;
use crate::page::picture::dragged_seats::{DRAGGABLE_MAX, DraggedSeats};
use crate::page::room::view::RoomView;
use crate::page::subject::prospect::Stop;
use crate::page::things::Thing;

use choosing::{Choosing, listen_for_cancel};

mod choosing;
mod input;
mod overlay;
mod targets;
mod waiting;

/// The time that nodes take to move apart or together, in milliseconds.
const GLIDE_MS: f64 = 450.0;
/// The smallest radius of the area that takes clicks for a node, in CSS pixels.
const NODE_TARGET_RADIUS_MIN_PX: f64 = 12.0;
/// The zoom factor of a button or a key.
const ZOOM_STEP: f64 = 1.5;
/// The most nodes that glide; more change their seats at once.
const GLIDING_NODES_MAX: usize = 300;

/// Properties of [`InteractivePicture`].
#[derive(PartialEq, Properties)]
pub(super) struct InteractivePictureProps {
    pub picture_props: PictureProps,
    pub size: Size,
    pub has_tools: bool,
    /// What the playground draws attention to.
    pub room_view: Rc<RoomView>,
}

/// Events of the picture.
pub(super) enum PictureMsg {
    PointerDown(PointerEvent),
    PointerMove(PointerEvent),
    PointerUp(PointerEvent),
    /// The pointer has left the picture, or the browser has cancelled it.
    PointerLeaveOrCancel(PointerEvent),
    /// A click on the element of a thing.
    Click(MouseEvent, Thing),
    ContextMenu(MouseEvent),
    KeyDown(KeyboardEvent),
    Wheel(WheelEvent),
    Request(Request),
    /// The force layout has another step to do.
    ForceLayoutStep,
    /// An animation frame for gliding nodes, with its time in milliseconds.
    GlideFrame(f64),
    Choose(Choice),
    /// Cancels the gesture, and closes the actions of a thing.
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
    /// Dragging a person, whose centre is this far from the pointer.
    Dragging(NodeId, Spot),
}

/// A pointer that is down.
#[derive(Clone, Copy)]
struct PressedPointer {
    id: i32,
    position: Spot,
}

/// The movement of the nodes to new positions, when the room changes, or other news is followed.
struct Glide {
    from: BTreeMap<NodeId, Spot>,
    /// The time of its first animation frame.
    began_ms: Option<f64>,
    /// The fraction of the way that they have come.
    progress: f64,
    _next_frame: AnimationFrame,
}

/// The picture with its tools and its legend.
#[derive(Default)]
pub(super) struct InteractivePicture {
    container: NodeRef,
    links_canvas: NodeRef,
    nodes_canvas: NodeRef,
    messages_canvas: NodeRef,
    node_layout: NodeLayout,
    dragged_seats: DraggedSeats,
    /// The positions with the drags and the glide, but without the zoom. The next glide starts there.
    shown_spots: Vec<Spot>,
    /// The positions on the screen: with the drags, the zoom and the glide applied.
    screen_seating: Rc<Bodies>,
    /// The words beside the pills: as they are wanted, the sides that they prefer, and as they fit.
    note_lines: Vec<Vec<NoteLine>>,
    note_sides: NoteSides,
    notes: Rc<Vec<Option<Note>>>,

    /// Where each name stands; empty if the people are pills.
    name_placements: Rc<Vec<NamePlacement>>,
    /// The places of the messages in a puzzle that waits, by number.
    waiting_places: BTreeMap<u64, Spot>,
    /// The links of each node in words.
    link_words: Rc<Vec<String>>,
    /// The last press came from assistive technology, and has no position.
    is_press_simulated: bool,
    viewport: Viewport,
    gesture: Gesture,
    /// The pointers that are down; two of them pinch.
    pressed_pointers: Vec<PressedPointer>,
    /// What the pointer is on, and where it came onto that.
    hover: Option<(Thing, Spot)>,
    /// The thing that the pointer went down on. A message would have moved on by the time of the click.
    pressed_thing: Option<Thing>,
    choosing: Choosing,
    /// The playground's time waits for the user's choice.
    does_time_wait: bool,
    /// Hands the controls to the toolbar.
    on_picture: Callback<Option<PictureControls>>,
    on_request: Callback<Request>,
    /// The controls as the page's toolbar has them.
    lent_controls: Option<PictureControls>,
    layers: Layers,
    _frame_subscription: Option<Subscription>,
    wheel_listener: Option<EventListener>,
    /// They exist while there is something to cancel.
    cancel_listeners: Option<[EventListener; 2]>,
    /// The timer for the next step of the force layout.
    force_layout_timer: Option<Timeout>,
    glide: Option<Glide>,
    recent_message_kinds: RecentMessageKinds,
}

impl Component for InteractivePicture {
    type Message = PictureMsg;
    type Properties = InteractivePictureProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut picture = Self {
            on_picture: ctx
                .link()
                .context::<PageContext>(Callback::noop())
                .expect("BUG: only the page has a picture")
                .0
                .on_picture,
            on_request: ctx.link().callback(PictureMsg::Request),
            ..Self::default()
        };
        picture._frame_subscription =
            Some(picture.layers.subscribe(&ctx.props().picture_props.moving));
        picture.sync_with_props(ctx);
        picture
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Self::Properties) -> bool {
        let props = ctx.props();
        if props.picture_props.moving != old.picture_props.moving {
            self._frame_subscription = Some(self.layers.subscribe(&props.picture_props.moving));
        }
        // The viewport holds positions, which change with the picture's size.
        if props.size != old.size || props.picture_props.layout != old.picture_props.layout {
            self.viewport = Viewport::default();
        }
        let now = &props.picture_props;
        let before = &old.picture_props;
        let is_reseated = now.layout != before.layout
            || props.room_view.opening_count != old.room_view.opening_count
            || !can_drag(ctx);
        if is_reseated && !self.dragged_seats.is_empty() {
            self.dragged_seats = DraggedSeats::default();
            self.update_screen_seating(ctx);
        }
        self.sync_with_props(ctx);
        self.refresh_choosing(ctx, old);
        self.sync_waiting(ctx);
        true
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.set_waiting(ctx, false);
        self.lend_controls(None);
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PictureMsg) -> bool {
        let previous_viewport = self.viewport;
        let was_pressed = !self.pressed_pointers.is_empty();
        let should_render = match msg {
            PictureMsg::PointerDown(event) => self.on_pointer_down(ctx, &event),
            PictureMsg::PointerMove(event) => self.on_pointer_move(ctx, &event),
            PictureMsg::PointerUp(event) => self.on_pointer_up(ctx, &event),
            PictureMsg::PointerLeaveOrCancel(event) => self.on_pointer_leave_or_cancel(ctx, &event),
            PictureMsg::Click(event, thing) => self.on_click(ctx, &event, thing),
            PictureMsg::ContextMenu(event) => self.on_context_menu(ctx, &event),
            PictureMsg::KeyDown(event) => self.on_key_down(ctx, &event),
            PictureMsg::Wheel(event) => self.on_wheel(ctx, &event),
            PictureMsg::Request(request) => {
                self.grant(ctx, request);
                true
            }
            PictureMsg::ForceLayoutStep => {
                self.force_layout_timer = None;
                self.node_layout.advance_force_layout();
                self.update_seating_and_names(ctx);
                self.schedule_force_layout_step(ctx);
                true
            }
            PictureMsg::GlideFrame(now_ms) => {
                self.advance_glide(ctx, now_ms);
                true
            }
            PictureMsg::Choose(choice) => {
                self.on_choice(ctx, choice);
                true
            }
            // The pointer may still be down, and its release must not count as a click.
            PictureMsg::Cancel => {
                self.stop_choosing();
                self.cancel_gesture();
                true
            }
        };
        if self.viewport != previous_viewport {
            self.update_seating_and_names(ctx);
        }
        // New seats may have waited for this.
        let is_released = was_pressed && self.pressed_pointers.is_empty();
        if is_released {
            if !self.dragged_seats.is_empty() {
                self.update_screen_seating(ctx);
            }
            self.sync_with_props(ctx);
        }
        self.sync_waiting(ctx);
        should_render || is_released
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let picture_props = &ctx.props().picture_props;
        let size = ctx.props().size;
        let (width, height) = size;
        let link = ctx.link();
        let has_nodes_on_canvas = self.has_nodes_on_canvas(ctx);
        let room = &ctx.props().room_view;
        let followed = room.followed_news.as_ref();
        let exchange = room.exchange.as_ref();
        let class = self.css_classes(ctx);

        let stop = followed
            .filter(|_| exchange.is_none())
            .and_then(|followed| followed.stop.as_deref());
        let ttl_border = stop.and_then(|stop| self.ttl_border(stop));
        // The border says it for all links at once.
        let marked_stop = stop.filter(|stop| ttl_border.is_none() && !stop.ends.is_empty());
        let names = || self.word_areas();
        let zoom_percent = format!("{}", (self.viewport.zoom * 100.0).round());

        html! {
            <>
                if ctx.props().has_tools && !room.is_puzzle() && !self.has_toolbar(ctx) {
                    { own_menu(&picture_props.dispatch, &self.controls(ctx), room) }
                }
                <div
                    {class}
                    ref={self.container.clone()}
                    // The page leaves it to this element to say what the pointer is on.
                    data-point="own"
                    data-zoom={zoom_percent}
                    style={format!("width: {0}px; height: {1}px; aspect-ratio: {0} / {1}", px(width), px(height))}
                    onpointerdown={link.callback(PictureMsg::PointerDown)}
                    onpointermove={link.callback(PictureMsg::PointerMove)}
                    onpointerup={link.callback(PictureMsg::PointerUp)}
                    onpointercancel={link.callback(PictureMsg::PointerLeaveOrCancel)}
                    onpointerleave={link.callback(PictureMsg::PointerLeaveOrCancel)}
                    ontouchend={input::suppress_click}
                    onclick={link.batch_callback(input::click_on_person)}
                    oncontextmenu={link.callback(PictureMsg::ContextMenu)}
                    onkeydown={link.callback(PictureMsg::KeyDown)}
                >
                    if let Some(border) = ttl_border { { following::ttl_reach(border, size) } }
                    if has_nodes_on_canvas {
                        <canvas class="layer links-layer" ref={self.links_canvas.clone()} aria-hidden="true" />
                        <canvas class="layer nodes-layer" ref={self.nodes_canvas.clone()} aria-hidden="true" />
                        { self.large_room_svg(picture_props, room, size) }
                    } else {
                        { self.svg_room(ctx) }
                    }
                    { self.marks(ctx) }
                    if room.is_puzzle_waiting { { self.waiting_things(ctx) } }
                    <canvas class="messages layer" ref={self.messages_canvas.clone()} aria-hidden="true" />
                    if has_nodes_on_canvas || self.node_layout.has_rings() { { self.name_layer(picture_props, size) } }
                    if let Some(exchange) = exchange { { self.exchange_layer(ctx, exchange) } }
                    // Pills have it among their notes.
                    if room.countdown.is_some() && self.screen_seating.pills.is_none() && exchange.is_none() {
                        { for following::countdown_label(room, &self.screen_seating, size, picture_props.text, &names()) }
                    }
                    if let Some(border) = ttl_border {
                        { following::ttl_label(border, size, picture_props.text, &names()) }
                    }
                    if let Some(stop) = marked_stop {
                        { following::stop_marks(stop, &self.screen_seating, size, &names()) }
                    }
                    { self.tooltip(ctx).unwrap_or_default() }
                </div>
                { self.panel(ctx).unwrap_or_default() }
                { self.note(ctx) }
                { self.legend(ctx, marked_stop) }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _is_first_render: bool) {
        let InteractivePictureProps {
            picture_props,
            size,
            ..
        } = ctx.props();
        self.lend_controls(
            (self.has_toolbar(ctx) && choosing::is_playground(ctx)).then(|| self.controls(ctx)),
        );
        if self.wheel_listener.is_none() {
            self.wheel_listener = self.listen_for_wheel(ctx);
        }
        let can_cancel = self.gesture != Gesture::Idle || !matches!(self.choosing, Choosing::Idle);
        if can_cancel != self.cancel_listeners.is_some() {
            self.cancel_listeners = can_cancel.then(|| listen_for_cancel(ctx));
        }
        let scene = PictureScene {
            snapshot: Rc::clone(&picture_props.snapshot),
            seating: Rc::clone(&self.screen_seating),
            selected: picture_props.selected,
            highlights: Rc::clone(&picture_props.lit),
            size: *size,
            colour_indexes: Rc::clone(&self.node_layout.colour_indexes),
            text_scale: picture_props.text,
            allows_titles: allows_titles(picture_props),
            has_turns: ctx.props().room_view.allowed_actions.is_some(),
            waiting_places: self.waiting_places.clone(),
            names: self.word_areas(),
            draws_static_arrows: picture_props.is_still,
            is_dark: picture_props.is_dark,
            has_nodes_on_canvas: self.has_nodes_on_canvas(ctx),
            followed_news: ctx.props().room_view.followed_news.clone(),
            verdicts: Rc::clone(&ctx.props().room_view.verdicts),
            has_news_rings: self.node_layout.has_rings(),
        };
        let canvases = Canvases {
            links: self.links_canvas.cast(),
            nodes: self.nodes_canvas.cast(),
            messages: self.messages_canvas.cast(),
        };
        self.layers
            .show_scene(scene, &picture_props.moving.frame(), canvases);
    }
}

impl InteractivePicture {
    /// Returns whether nodes and links are drawn on canvases instead of being elements.
    fn has_nodes_on_canvas(&self, ctx: &Context<Self>) -> bool {
        ctx.props().picture_props.snapshot.nodes.len() > SVG_NODES_MAX
    }

    /// Returns the CSS classes of the picture, which tell the style sheet what it shows and what the pointer does.
    fn css_classes(&self, ctx: &Context<Self>) -> Classes {
        let room = &ctx.props().room_view;
        let followed = room.followed_news.as_ref();
        let exchange = room.exchange.as_ref();

        classes!(
            "picture",
            self.has_nodes_on_canvas(ctx).then_some("large"),
            followed.map(|_| "followed"),
            exchange.map(|exchange| if exchange.is_over {
                "exchanged"
            } else {
                "exchanging"
            }),
            (self.viewport != Viewport::default()).then_some("enlarged"),
            (self.node_layout.is_settling() || self.glide.is_some()).then_some("settling"),
            self.hover.map(|_| "on-thing"),
            can_drag(ctx).then_some("draggable"),
            matches!(self.gesture, Gesture::Dragging(..)).then_some("dragging"),
        )
    }

    /// Returns the radii of the ring at which the TTL stopped the followed news; `None` while the picture is zoomed or its nodes glide.
    fn ttl_border(&self, stop: &Stop) -> Option<Size> {
        if self.viewport != Viewport::default() || self.glide.is_some() {
            return None;
        }

        let ring_index = usize::from(stop.ttl()?).checked_sub(1)?;
        self.node_layout.ring_borders.get(ring_index).copied()
    }

    /// The nodes and links of a room that is small enough to be made of elements.
    fn svg_room(&self, ctx: &Context<Self>) -> Html {
        let picture_props = &ctx.props().picture_props;
        let size = ctx.props().size;
        let has_news_rings = self.node_layout.has_rings();

        html! {
            <SvgRoom
                dispatch={&picture_props.dispatch}
                nodes={picture_props.snapshot.nodes.clone()}
                links={Rc::clone(&picture_props.snapshot.links)}
                link_words={&self.link_words}
                link_marks={Rc::clone(&picture_props.snapshot.marks)}
                doubt_counts={Rc::clone(&picture_props.snapshot.doubts)}
                sides={Rc::clone(&picture_props.snapshot.sides)}
                colour_indexes={Rc::clone(&self.node_layout.colour_indexes)}
                seating={Rc::clone(&self.screen_seating)}
                notes={&self.notes}
                // With rings, the names have a layer of their own.
                name_placements={if has_news_rings { Rc::default() } else { Rc::clone(&self.name_placements) }}
                room_view={&ctx.props().room_view}
                selected={picture_props.selected}
                highlights={Rc::clone(&picture_props.lit)}
                {size}
                omits_element_ids={picture_props.side == Some(Side::Other)}
            />
        }
    }

    /// The layer that shows an exchange between nodes.
    fn exchange_layer(&self, ctx: &Context<Self>, exchange: &Rc<ExchangeView>) -> Html {
        let picture_props = &ctx.props().picture_props;
        let size = ctx.props().size;

        html! {
            <ExchangeLayer
                {exchange}
                seating={&self.screen_seating}
                names={self.word_areas()}
                {size}
                text={picture_props.text}
                moving={picture_props.moving.clone()}
                is_still={picture_props.is_still}
            />
        }
    }

    /// The legend of the picture.
    fn legend(&self, ctx: &Context<Self>, marked_stop: Option<&Stop>) -> Html {
        let picture_props = &ctx.props().picture_props;
        let legend = Legend {
            marked_stop,
            snapshot: &picture_props.snapshot,
            room_view: &ctx.props().room_view,
            recent_message_kinds: &self.recent_message_kinds,
            has_nodes_on_canvas: self.has_nodes_on_canvas(ctx),
            has_pills: self.screen_seating.pills.is_some(),
            has_walls: self.screen_seating.has_walls(),
            draws_static_arrows: picture_props.is_still,
        };
        legend.view()
    }

    fn has_toolbar(&self, ctx: &Context<Self>) -> bool {
        !ctx.props().room_view.is_in_frame
    }

    fn controls(&self, ctx: &Context<Self>) -> PictureControls {
        PictureControls {
            chosen_layout: ctx.props().picture_props.layout,
            current_layout: self.node_layout.layout(),
            is_zoomed: self.viewport != Viewport::default(),
            can_zoom_in: self.viewport.zoom < ZOOM_MAX,
            has_dragged_people: !self.dragged_seats.is_empty(),
            request: self.on_request.clone(),
        }
    }

    /// Gives the page's toolbar the controls if they have changed, or takes them back.
    fn lend_controls(&mut self, controls: Option<PictureControls>) {
        if controls != self.lent_controls {
            self.on_picture.emit(controls.clone());
            self.lent_controls = controls;
        }
    }

    /// Brings the layout, the names and the legend up to date with the properties, and starts a glide or the force layout if they need
    /// one.
    fn sync_with_props(&mut self, ctx: &Context<Self>) {
        let InteractivePictureProps {
            picture_props,
            size,
            room_view,
            ..
        } = ctx.props();
        let old_seating = Rc::clone(&self.node_layout.unzoomed_seating);
        let rings = room_view
            .followed_news
            .as_ref()
            .and_then(|followed| followed.rings.clone());
        // Rings that stay the same are shared, so their addresses can be compared.
        let have_rings_changed =
            self.node_layout.rings().map(Rc::as_ptr) != rings.as_ref().map(Rc::as_ptr);
        // Nobody moves during an exchange or under a pressed pointer.
        let old_plan = self.node_layout.plan().cloned();
        let old_ids = self.node_layout.node_ids().to_vec();
        let is_pressed = !self.pressed_pointers.is_empty();
        let is_exchanging = room_view
            .exchange
            .as_ref()
            .is_some_and(|exchange| !exchange.is_over);
        let plan = old_plan
            .as_ref()
            .zip(room_view.seats.as_ref())
            .filter(|(old, new)| !Rc::ptr_eq(old, new) && (is_exchanging || is_pressed))
            .and_then(|(old, new)| new.postponed(old))
            .or_else(|| room_view.seats.clone());
        self.node_layout.refresh(
            picture_props,
            rings,
            plan,
            *size,
            room_view.has_wide_picture,
        );
        let new_seating = &self.node_layout.unzoomed_seating;
        if !Rc::ptr_eq(&old_seating, new_seating) {
            let is_reseated = old_seating.has_walls() != new_seating.has_walls()
                || have_rings_changed
                || old_plan.as_ref() != self.node_layout.plan();

            // A glide outlasts other changes: the size may change in the same moment, when a notice appears.
            if new_seating.seats.len() > GLIDING_NODES_MAX {
                self.glide = None;
            } else if is_reseated && !picture_props.is_still && !old_ids.is_empty() {
                // The tooltip belongs to a place that its person leaves.
                self.clear_hover(ctx);
                let shown = std::mem::take(&mut self.shown_spots);
                self.glide = Some(Glide {
                    from: old_ids.into_iter().zip(shown).collect(),
                    began_ms: None,
                    progress: 0.0,
                    _next_frame: request_glide_frame(ctx),
                });
            }
            self.update_screen_seating(ctx);
        }
        if !self.has_nodes_on_canvas(ctx) {
            targets::with_things(ctx, |things| {
                self.link_words = Rc::new(things.links_in_words());
            });
        }
        self.update_words(ctx);
        self.schedule_force_layout_step(ctx);
        let has_titles = allows_titles(picture_props)
            && titles_fit(&picture_props.moving.titles(), *size, picture_props.text);
        self.recent_message_kinds
            .record(&picture_props.moving.frame(), has_titles);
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
        self.update_seating_and_names(ctx);
    }

    /// Schedules the next step of the force layout, if it is still running.
    fn schedule_force_layout_step(&mut self, ctx: &Context<Self>) {
        if self.node_layout.is_settling() && self.force_layout_timer.is_none() {
            let link = ctx.link().clone();
            self.force_layout_timer = Some(Timeout::new(0, move || {
                link.send_message(PictureMsg::ForceLayoutStep);
            }));
        }
    }

    /// Moves the nodes and their names on the screen, after the layout, the glide or the viewport has changed.
    fn update_seating_and_names(&mut self, ctx: &Context<Self>) {
        self.update_screen_seating(ctx);
        self.update_words(ctx);
    }

    /// Returns where these people are on the way to their seats. A newcomer is there at once.
    fn gliding(&self, seating: &Seating, people: &[NodeId]) -> Seating {
        let mut seating = seating.clone();
        if let Some(glide) = &self.glide {
            for (seat, person) in seating.seats.iter_mut().zip(people) {
                let from = glide.from.get(person).unwrap_or(&seat.place);
                seat.place = from.towards(seat.place, glide.progress);
            }
        }
        seating
    }

    /// Applies the drags, the glide and the zoom to the positions.
    fn update_screen_seating(&mut self, ctx: &Context<Self>) {
        let mut bodies = Bodies::clone(&self.node_layout.unzoomed_seating);
        let props = &ctx.props().picture_props;
        let size = ctx.props().size;
        let people: Vec<NodeId> = props.snapshot.nodes.iter().map(|node| node.id).collect();
        let links = match &ctx.props().room_view.seats {
            Some(plan) if people.len() == bodies.seats.len() => plan.links_among(&people),
            _ => Vec::new(),
        };

        if !self.dragged_seats.is_empty() {
            self.dragged_seats
                .apply(&mut bodies, &people, size, props.text);
            if matches!(self.gesture, Gesture::Dragging(..)) {
                self.dragged_seats
                    .hold_others(&mut bodies, &people, &self.shown_spots);
            } else {
                self.dragged_seats
                    .make_way(&mut bodies, &people, &links, size);
            }
        }
        bodies.seating = self.gliding(&bodies, self.node_layout.node_ids());
        self.shown_spots = bodies.spots();
        bodies.seating = bodies.seen_through(self.viewport);

        self.note_sides = NoteSides::of(&bodies, &links, size);
        self.note_lines.clear();
        self.screen_seating = Rc::new(bodies);
    }

    /// Returns the areas of the words beside people.
    fn word_areas(&self) -> Vec<Area> {
        let names = self.name_placements.iter().filter_map(|name| name.area());
        names
            .chain(self.notes.iter().flatten().map(|note| note.area))
            .collect()
    }

    /// Places the words beside people, and the messages of a puzzle clear of those.
    fn update_words(&mut self, ctx: &Context<Self>) {
        let props = ctx.props();
        if self.screen_seating.pills.is_some() {
            let lines = props
                .room_view
                .note_lines(&props.picture_props.snapshot, &props.picture_props.lit);
            if lines != self.note_lines {
                self.notes = Rc::new(self.note_sides.place(
                    &self.screen_seating,
                    &lines,
                    props.size,
                ));
                self.note_lines = lines;
            }
            self.name_placements = Rc::default();
        } else {
            self.notes = Rc::default();

            self.place_names_of_dots(ctx);
        }
        self.waiting_places = self.place_waiting_messages(ctx);
    }

    /// Places the names, first those of the selected node and of the nodes that the page draws attention to.
    fn place_names_of_dots(&mut self, ctx: &Context<Self>) {
        let InteractivePictureProps {
            picture_props,
            size,
            room_view,
            ..
        } = ctx.props();
        let nodes = &picture_props.snapshot.nodes;
        let ids = picture_props
            .selected
            .iter()
            .chain(&picture_props.lit.named)
            .chain(room_view.always_named_nodes.iter());
        let mut preferred_indexes = Vec::new();
        for index in ids.filter_map(|id| nodes.iter().position(|node| node.id == *id)) {
            if !preferred_indexes.contains(&index) {
                preferred_indexes.push(index);
            }
        }
        // A few names at random would only hide the news.
        let is_about_few = self.node_layout.has_rings()
            && nodes.len() > FULL_CARDS_MAX
            && self.viewport == Viewport::default();
        let placements = place_names(
            picture_props,
            &self.screen_seating,
            self.viewport,
            *size,
            &preferred_indexes,
            is_about_few,
        );
        if *self.name_placements != placements {
            self.name_placements = Rc::new(placements);
        }
    }

    fn selected_index(picture_props: &PictureProps) -> Option<usize> {
        let id = picture_props.selected?;
        picture_props
            .snapshot
            .nodes
            .iter()
            .position(|node| node.id == id)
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

    /// Zooms around the centre, or sends the dragged people back.
    fn grant(&mut self, ctx: &Context<Self>, request: Request) {
        let size @ (width, height) = ctx.props().size;
        let centre = Spot::at(width / 2.0, height / 2.0);
        match request {
            Request::ZoomIn => self.viewport = self.viewport.zoomed(ZOOM_STEP, centre, size),
            Request::ZoomOut => self.viewport = self.viewport.zoomed(1.0 / ZOOM_STEP, centre, size),
            Request::ShowWhole => self.viewport = Viewport::default(),
            Request::Reseat => {
                self.dragged_seats = DraggedSeats::default();
                self.update_seating_and_names(ctx);
            }
        }
    }
}

/// Returns whether people can be dragged: in a small room of the playground.
fn can_drag(ctx: &Context<InteractivePicture>) -> bool {
    choosing::is_playground(ctx) && ctx.props().picture_props.snapshot.nodes.len() <= DRAGGABLE_MAX
}

fn request_glide_frame(ctx: &Context<InteractivePicture>) -> AnimationFrame {
    let link = ctx.link().clone();
    request_animation_frame(move |now_ms| link.send_message(PictureMsg::GlideFrame(now_ms)))
}

/// Returns whether messages may carry titles: not as arrows, and not in one of two pictures, which have to look alike.
fn allows_titles(picture_props: &PictureProps) -> bool {
    !picture_props.is_still && picture_props.side.is_none()
}
