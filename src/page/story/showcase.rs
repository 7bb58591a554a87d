//! What a protocol's own scenario adds to the story: the protocol's idea, and what breaking it does.

use super::{Figures, Offer, Situation, Story};
use crate::base::time::SimTime;
use crate::command::Command;
use crate::display::caption::YOU;
use crate::display::exchange::Target;
use crate::page::action::Action;
use crate::page::room::membership::Standing;
use crate::scenario::showcase::Showcase;

/// How far the user has come in a protocol's scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    /// The user has given no command.
    Watching(Showcase),
    /// The user has done its task, and nothing else.
    Broken(Showcase),
}

impl Progress {
    /// Returns `None` in other rooms, and once the user has done something that the scenario's text does not cover.
    pub(super) fn of(situation: Situation<'_>) -> Option<Self> {
        let showcase = situation.showcase?;
        let told = situation
            .run
            .commands()
            .iter()
            .enumerate()
            .skip(situation.opening);
        let by_user = told.filter(|(place, _)| (situation.giver)(*place) == YOU);
        let by_user: Vec<&Command> = by_user.map(|(_, given)| &given.command).collect();
        if by_user.is_empty() {
            return Some(Self::Watching(showcase));
        }
        showcase
            .task()
            .iter()
            .eq(by_user)
            .then_some(Self::Broken(showcase))
    }

    /// Returns the label of the task, if that was done.
    pub(super) fn done_task(self) -> Option<&'static str> {
        match self {
            Self::Broken(showcase) => Some(showcase.scenario().task()?.0),
            Self::Watching(_) => None,
        }
    }

    /// Returns that label if the task has several commands: the last of them would not say what was done.
    pub(super) fn tried(self) -> Option<&'static str> {
        let (Self::Watching(showcase) | Self::Broken(showcase)) = self;
        self.done_task().filter(|_| showcase.task().len() > 1)
    }

    /// Returns the exchange that shows the protocol's idea, or what the task has done to it.
    pub(super) fn target(self, situation: Situation<'_>) -> Option<Target> {
        let (showcase, tried_at) = match self {
            Self::Watching(showcase) => (showcase, None),
            Self::Broken(showcase) => {
                let mut told = situation
                    .run
                    .commands()
                    .iter()
                    .enumerate()
                    .skip(situation.opening);
                let (_, first) = told.find(|(place, _)| (situation.giver)(*place) == YOU)?;
                (showcase, Some(first.moment.at))
            }
        };
        Some(Target::Promise {
            promise: showcase.promise(tried_at.is_some())?,
            layer: showcase.layer(),
            since: tried_at.unwrap_or(SimTime::ZERO),
        })
    }

    /// Adds the scenario's explanation to a story. After the task, and the exchange that shows its effect, it offers the next protocol.
    pub(super) fn explain(
        self,
        mut story: Story,
        situation: Situation<'_>,
        is_exchange_over: bool,
    ) -> Story {
        let (Self::Watching(showcase) | Self::Broken(showcase)) = self;
        // The stories of steps and of suspicions are about members already.
        if showcase.is_about_members() && story.figures != Figures::Everywhere {
            story = Story {
                lead: Standing::of(situation.run).headline,
                figures: Figures::Everywhere,
                ..Story::default()
            };
        }
        let (aside, offer) = match self {
            Self::Watching(_) => (showcase.idea(), situation.task.cloned().or(story.offer)),
            Self::Broken(_) => {
                let next = showcase.next();
                let offer = Offer {
                    label: format!("Next: {}", next.guide.title),
                    action: Action::Scenario(Showcase::of(&next).index).into(),
                };
                (showcase.effect_of_task(), is_exchange_over.then_some(offer))
            }
        };
        Story {
            aside,
            offer,
            ..story
        }
    }
}
