//! How far the visitor has come in a protocol's own scenario.

use super::actions::Actions;
use crate::analysis::exchange::Target;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::runs::showcase::Showcase;

/// How far the user has come in a protocol's scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// The user has given no command.
    Watching(Showcase),
    /// The user has done its task, and nothing else.
    TaskDone(Showcase),
}

impl Progress {
    /// Returns `None` in other rooms, and once the user has done something that the scenario's text does not cover.
    pub(crate) fn of(showcase: Option<Showcase>, actions: Actions<'_>) -> Option<Self> {
        let showcase = showcase?;
        let by_user: Vec<&Command> = actions.of_visitor().map(|given| &given.command).collect();
        if by_user.is_empty() {
            return Some(Self::Watching(showcase));
        }
        showcase
            .task()
            .iter()
            .eq(by_user)
            .then_some(Self::TaskDone(showcase))
    }

    /// Returns the label of the task, if that was done.
    pub(crate) fn done_task(self) -> Option<&'static str> {
        match self {
            Self::TaskDone(showcase) => Some(showcase.scenario().task()?.0),
            Self::Watching(_) => None,
        }
    }

    /// Returns that label if the task has several commands: the last of them would not say what was done.
    pub(crate) fn tried(self) -> Option<&'static str> {
        let (Self::Watching(showcase) | Self::TaskDone(showcase)) = self;
        self.done_task().filter(|_| showcase.task().len() > 1)
    }

    /// Returns the exchange that shows the protocol's idea, or what the task has done to it.
    pub(crate) fn target(self, actions: Actions<'_>) -> Option<Target> {
        let (showcase, tried_at) = match self {
            Self::Watching(showcase) => (showcase, None),
            Self::TaskDone(showcase) => (showcase, Some(actions.of_visitor().next()?.moment.at)),
        };
        Some(Target::Promise {
            promise: showcase.promise(tried_at.is_some())?,
            layer: showcase.layer(),
            since: tried_at.unwrap_or(SimTime::ZERO),
        })
    }
}
