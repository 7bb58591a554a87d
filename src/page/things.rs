//! The things in the picture that take a click, and their actions as data.

use crate::command::Command;
use crate::message::NodeId;
use crate::page::action::Action;

pub(crate) mod menu;
pub(crate) mod person;
pub(crate) mod reach;
#[cfg(test)]
mod tests;

/// A thing in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Thing {
    Person(NodeId),
    /// A link in both directions, the smaller id first: see [`Thing::link`].
    Link(NodeId, NodeId),
    /// A message in flight, by its number.
    Message(u64),
}

impl Thing {
    /// Returns the link between two people, given in any order.
    pub(crate) fn link(a: NodeId, b: NodeId) -> Self {
        Self::Link(a.min(b), a.max(b))
    }
}

/// A button beside a thing.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ThingAction {
    pub thing: Thing,
    pub icon: Icon,
    pub label: String,
    pub effect: Effect,
}

impl ThingAction {
    /// Returns a button that sends an action.
    fn sending(thing: Thing, icon: Icon, label: &str, action: Action) -> Self {
        Self {
            thing,
            icon,
            label: label.to_owned(),
            effect: Effect::Send(action),
        }
    }

    /// Returns a button that gives a command.
    fn command(thing: Thing, icon: Icon, label: &str, command: Command) -> Self {
        Self::sending(thing, icon, label, command.into())
    }
}

/// The icon of a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Icon {
    Gossip,
    Freeze,
    Thaw,
    Power,
    Link,
    Unlink,
    Cut,
    Heal,
    Drop,
    Delay,
    Duplicate,
    Details,
    Book,
    Send,
    Inspect,
    Follow,
    Fault,
    Repair,
}

/// The effect of a button.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    Send(Action),
    /// Waits for the choice of one of these people, and sends that person's action.
    PickPerson(Vec<(NodeId, Action)>),
    /// Shows a field with the person's favourite.
    EditFavourite(NodeId),
}
