//! The way from a click on a thing to its command: the open menu, the second person of a link, and the offer to undo.

use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::targets::with_things;
use super::{InteractivePicture, PictureMsg};
use crate::analysis::snapshot::Snapshot;
use crate::command::one_line;
use crate::components::things::action_panel::{ActionPanel, Choice};
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::floating::{InSight, focus_first};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::is_within;
use crate::draw::geometry::{Area, Spot};
use crate::draw::layout::untangle::NAME_HEIGHT;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction};
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::picture::action::PictureAction;
use crate::page::things::Thing;
use crate::page::things::menu::Menu;
use crate::page::things::reach::Anchor;
use crate::page::time::action::TimeAction;

/// The narrowest picture with the invitation to click, in CSS pixels at the default text size.
const WIDTH_FOR_HINT_PX: f64 = 260.0;

/// The width that an opened message keeps clear, in CSS pixels.
const MESSAGE_WIDTH_PX: u32 = 80;

/// The user's progress in choosing an action.
#[derive(Default)]
pub(super) enum Choosing {
    #[default]
    Idle,
    Open(OpenMenu),
    /// An action waits for a click on one of its partners.
    Picking {
        from: Thing,
        partners: Vec<(NodeId, Action)>,
    },
    /// A puzzle has no move for the thing with this title.
    NoMove(String),
    /// A command was sent. It is the latest while the run has this many.
    Sent {
        line: String,
        command_count: usize,
    },
}

pub(super) struct OpenMenu {
    pub thing: Thing,
    menu: Rc<Menu>,
    /// The position of the click; `None` if a key opened it.
    clicked_at: Option<Spot>,
}

impl OpenMenu {
    /// Returns whether it can list messages, which would arrive before the user has chosen.
    fn needs_time_to_wait(&self) -> bool {
        self.clicked_at.is_none() || !matches!(self.thing, Thing::Person(_))
    }
}

impl Choosing {
    pub(super) fn is_picking(&self) -> bool {
        matches!(self, Self::Picking { .. })
    }

    /// Returns the thing that the user is acting on.
    pub(super) fn thing(&self) -> Option<Thing> {
        match self {
            Self::Open(OpenMenu { thing, .. }) | Self::Picking { from: thing, .. } => Some(*thing),
            Self::Idle | Self::NoMove(_) | Self::Sent { .. } => None,
        }
    }
}

/// Returns whether the picture has the playground's own actions.
pub(super) fn is_playground(ctx: &Context<InteractivePicture>) -> bool {
    let room = &ctx.props().room_view;
    room.is_interactive && room.allowed_actions.is_none()
}

impl InteractivePicture {
    /// Responds to a click on a thing or on nothing; without a position, to the Enter key.
    pub(super) fn activate(
        &mut self,
        ctx: &Context<Self>,
        thing: Option<Thing>,
        clicked_at: Option<Spot>,
    ) {
        let dispatch = &ctx.props().picture_props.dispatch;
        let before = std::mem::take(&mut self.choosing);
        if thing.is_none() && clicked_at.is_some() && is_playground(ctx) {
            dispatch.emit(Action::Select(SelectAction::Node(None)));
        }
        let is_second_click = before.thing() == thing && clicked_at.is_some();
        let Some(thing) = thing.filter(|_| !is_second_click) else {
            return;
        };

        if !ctx.props().room_view.has_clicked_picture {
            ctx.props()
                .picture_props
                .dispatch
                .emit(Action::Picture(PictureAction::Clicked));
        }

        if let Choosing::Picking { partners, .. } = &before {
            match partners.iter().find(|(id, _)| Thing::Person(*id) == thing) {
                Some((_, action)) => self.send(ctx, action.clone()),
                None if is_playground(ctx) => self.choosing = before,
                None => self.refuse(ctx, thing),
            }
            return;
        }

        if let Thing::Person(id) = thing {
            dispatch.emit(Action::Select(SelectAction::Node(Some(id))));
        }
        if is_playground(ctx) || ctx.props().room_view.allowed_actions.is_some() {
            self.open_menu(ctx, thing, clicked_at);
        } else if let Thing::Message(number) = thing {
            self.send(ctx, Action::Message(MessagePanelAction::OpenNumber(number)));
        }

        let has_moves = ctx
            .props()
            .room_view
            .allowed_actions
            .as_ref()
            .is_some_and(|actions| !actions.is_empty());
        if has_moves && matches!(self.choosing, Choosing::Idle) {
            self.refuse(ctx, thing);
        }
    }

    fn refuse(&mut self, ctx: &Context<Self>, thing: Thing) {
        self.choosing =
            Choosing::NoMove(with_things(ctx, |things| things.title(thing)).unwrap_or_default());
    }

    fn open_menu(&mut self, ctx: &Context<Self>, thing: Thing, clicked_at: Option<Spot>) {
        match with_things(ctx, |things| things.menu(thing, clicked_at.is_none())) {
            Some(menu) => {
                self.choosing = Choosing::Open(OpenMenu {
                    thing,
                    menu: Rc::new(menu),
                    clicked_at,
                });
            }
            None => self.stop_choosing(),
        }
    }

    /// Closes the menu. If that has the focus, the picture gets it back.
    pub(super) fn stop_choosing(&mut self) {
        self.choosing = Choosing::Idle;

        let focused = web_sys::window().and_then(|window| window.document()?.active_element());
        if focused
            .is_some_and(|focused| focused.matches(".thing-actions *, .thing-note *") == Ok(true))
        {
            focus_first(&self.container, ".node[tabindex='0']");
        }
    }

    pub(super) fn on_choice(&mut self, ctx: &Context<Self>, choice: Choice) {
        let Choosing::Open(open) = &self.choosing else {
            return;
        };

        match choice {
            Choice::Leave => self.stop_choosing(),
            Choice::Nearby(thing) => self.open_menu(ctx, thing, open.clicked_at),
            Choice::PickPerson(partners) => {
                let from = open.thing;
                self.stop_choosing();
                self.choosing = Choosing::Picking { from, partners };
            }
            Choice::Send(action) => {
                self.stop_choosing();
                self.send(ctx, action);
            }
        }
    }

    /// Returns the action that opens a message where it is in the picture.
    fn open_message_action(&self, ctx: &Context<Self>, number: u64) -> Option<Action> {
        let place = self.outline(ctx, Thing::Message(number))?.centre();
        let picture = self
            .container
            .cast::<web_sys::Element>()?
            .get_bounding_client_rect();

        let numbers = vec![number];
        let at = (
            (picture.left() + place.x) as i32,
            (picture.top() + place.y) as i32,
        );
        Some(Action::Message(MessagePanelAction::Open {
            numbers,
            at,
            width: MESSAGE_WIDTH_PX,
        }))
    }

    fn send(&mut self, ctx: &Context<Self>, action: Action) {
        let props = &ctx.props().picture_props;
        let action = match action {
            Action::Message(MessagePanelAction::OpenNumber(number)) => {
                self.open_message_action(ctx, number).unwrap_or(action)
            }
            other => other,
        };
        if let Action::Commands(commands) = &action
            && is_playground(ctx)
        {
            self.choosing = Choosing::Sent {
                line: one_line(commands),
                command_count: props.snapshot.commands_given + commands.len(),
            };
        }

        self.clear_hover(ctx);
        props.dispatch.emit(action);
    }

    /// Brings the choice up to date with new properties.
    pub(super) fn refresh_choosing(
        &mut self,
        ctx: &Context<Self>,
        old: &<Self as Component>::Properties,
    ) {
        let before = &old.picture_props.snapshot;
        let now = &ctx.props().picture_props.snapshot;
        let has_other_offers = before.commands_given != now.commands_given
            || old.room_view.allowed_actions != ctx.props().room_view.allowed_actions;

        match &self.choosing {
            Choosing::Open(open) => {
                // A person's menu stays open while time runs, and its partners are costly to list in a large room.
                let status = |snapshot: &Snapshot| {
                    snapshot
                        .nodes
                        .iter()
                        .find(|node| Thing::Person(node.id) == open.thing)
                        .map(|node| node.status)
                };
                if has_other_offers
                    || open.needs_time_to_wait()
                    || status(before) != status(now)
                    || !Rc::ptr_eq(&before.links, &now.links)
                {
                    self.open_menu(ctx, open.thing, open.clicked_at);
                }
            }
            Choosing::Picking { .. } | Choosing::NoMove(_) if has_other_offers => {
                self.stop_choosing();
            }
            Choosing::Sent { command_count, .. }
                if has_other_offers && *command_count != now.commands_given =>
            {
                self.stop_choosing();
            }
            _ => {}
        }
    }

    /// Makes the playground's time wait from the press on a message or a link until the choice is made.
    pub(super) fn sync_waiting(&mut self, ctx: &Context<Self>) {
        let is_pressed = matches!(
            self.pressed_thing,
            Some(Thing::Message(_) | Thing::Link(..))
        );
        let is_choosing = match &self.choosing {
            Choosing::Open(open) => open.needs_time_to_wait(),
            other => other.is_picking(),
        };
        self.set_waiting(ctx, is_playground(ctx) && (is_pressed || is_choosing));
    }

    pub(super) fn set_waiting(&mut self, ctx: &Context<Self>, does_wait: bool) {
        if std::mem::replace(&mut self.does_time_wait, does_wait) != does_wait {
            ctx.props()
                .picture_props
                .dispatch
                .emit(Action::Time(TimeAction::Wait(does_wait)));
        }
    }

    /// Returns the discs and names that the menu of a thing should not cover: a person's own and the neighbours', or in a puzzle those
    /// of its goal.
    fn people_to_keep_in_sight(&self, ctx: &Context<Self>, thing: Thing) -> Vec<Area> {
        const PEOPLE_MAX: usize = 12;
        let props = &ctx.props().picture_props;
        let nodes = &props.snapshot.nodes;

        let people: Vec<NodeId> = match thing {
            _ if !is_playground(ctx) => props.lit.nodes.to_vec(),
            Thing::Person(id) => {
                let links = props
                    .snapshot
                    .links
                    .iter()
                    .map(|&(a, b, _)| [nodes[a].id, nodes[b].id]);
                let neighbours = links
                    .filter(|ends| ends.contains(&id))
                    .flatten()
                    .filter(|end| *end != id);
                std::iter::once(id)
                    .chain(neighbours)
                    .take(PEOPLE_MAX)
                    .collect()
            }
            _ => Vec::new(),
        };

        let area = |id| {
            let body = self.outline(ctx, Thing::Person(id))?;
            let (width, height) = (
                body.axis.1.x - body.axis.0.x + 2.0 * body.radius,
                2.0 * body.radius,
            );
            Some(Area::around(
                body.centre(),
                (width, height + 2.0 * NAME_HEIGHT * props.text),
            ))
        };
        people.into_iter().filter_map(area).collect()
    }

    /// The panel of the open menu.
    pub(super) fn panel(&self, ctx: &Context<Self>) -> Option<Html> {
        let Choosing::Open(open) = &self.choosing else {
            return None;
        };
        let outline = self.outline(ctx, open.thing)?;
        let anchor = Anchor::beside(outline, open.clicked_at, ctx.props().size);
        let clear_of = InSight {
            people: self.people_to_keep_in_sight(ctx, open.thing),
            card: match open.thing {
                Thing::Person(node) => Some(node),
                _ => None,
            },
        };

        Some(renewed_with(
            &open.menu.title,
            html! {
                <ActionPanel
                    menu={&open.menu}
                    picture={self.container.clone()}
                    {anchor}
                    {clear_of}
                    takes_focus={open.clicked_at.is_none()}
                    does_time_wait={self.does_time_wait}
                    on_choice={ctx.link().callback(PictureMsg::Choose)}
                />
            },
        ))
    }

    /// The line above the picture: the invitation to click, the request for a second person, or the command with its Undo.
    pub(super) fn note(&self, ctx: &Context<Self>) -> Html {
        let props = &ctx.props().picture_props;
        let room = &ctx.props().room_view;
        let has_room_for_hint =
            ctx.props().has_tools && ctx.props().size.0 >= WIDTH_FOR_HINT_PX * props.text;

        match &self.choosing {
            Choosing::Picking { .. } => renewed_with(
                "picking",
                html! {
                    <p class="thing-note">
                        <span role="alert">{ "Now pick the other person." }</span>
                        <button type="button" class="inline" onclick={ctx.link().callback(|_| PictureMsg::Cancel)}>
                            { "Cancel" }
                        </button>
                    </p>
                },
            ),
            Choosing::NoMove(title) => renewed_with(
                "no-move",
                html! {
                    <p class="thing-note">
                        <span role="alert">{ format!("You cannot pick {title} for this move.") }</span>
                    </p>
                },
            ),
            Choosing::Sent {
                line,
                command_count,
            } if *command_count == props.snapshot.commands_given => {
                let onclick = send_on_click(&props.dispatch, Action::Time(TimeAction::Undo));
                renewed_with(
                    "sent",
                    html! {
                        <p class="thing-note with-undo">
                            <code translate="no">{ line }</code>
                            <button type="button" class="inline" aria-label={format!("Undo {line}")} {onclick}>
                                { icon(lucide::UNDO) }
                                { "Undo" }
                            </button>
                        </p>
                    },
                )
            }
            _ if is_playground(ctx)
                && has_room_for_hint
                && !room.has_clicked_picture
                && room.chosen_protocol.is_none()
                && room.faults.is_empty() =>
            {
                html! {
                    <p class="thing-hint">
                        <span class="by-mouse">{ "Click" }</span>
                        <span class="by-finger">{ "Tap" }</span>
                        { " a person, a link or a message" }
                    </p>
                }
            }
            _ => Html::default(),
        }
    }
}

/// Returns listeners that cancel the gesture and the choice: for Escape anywhere, and for a press outside the picture.
pub(super) fn listen_for_cancel(ctx: &Context<InteractivePicture>) -> [EventListener; 2] {
    let window = web_sys::window().expect("a component is on a page");
    let listen = |name: &'static str, cancels: fn(&Event) -> bool| {
        let link = ctx.link().clone();
        EventListener::new(&window, name, move |event| {
            if cancels(event) {
                link.send_message(PictureMsg::Cancel);
            }
        })
    };

    [
        listen("keydown", |event| {
            event
                .dyn_ref::<KeyboardEvent>()
                .is_some_and(|event| event.key() == "Escape")
        }),
        listen("pointerdown", |event| {
            !is_within(
                event,
                ".picture-room > :is(.picture, .thing-actions, .thing-note)",
            )
        }),
    ]
}
