//! The dare to keep a node's next favourite from someone, and how the attempt ends.

use super::books::of_news;
use super::left_out::LeftOut;
use super::offers::new_favourite;
use super::{Offer, Situation, Story};
use crate::display::news::{Audience, News};
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};

/// A dare that the user has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Dare {
    /// The origin's favourite when the dare was accepted. The next one is the secret.
    pub before: News,
    /// The node that must not hear it.
    pub outsider: NodeId,
}

impl Dare {
    /// Returns the story of the attempt; `None` if the run has left it behind.
    #[inline(never)]
    pub(super) fn story(self, situation: Situation<'_>) -> Option<Story> {
        let outsider = situation.run.members().place(self.outsider)?;
        let news = News::newest(situation.run, self.before.origin)?;
        if news == self.before {
            return Some(self.briefing(situation));
        }
        let audience = Audience::of(situation.run, news)
            .filter(|_| news.version == self.before.version + 1)?;
        let mut story = of_news(situation, &audience);
        story.named.insert(0, self.outsider);
        let (name, title) = (situation.name(self.outsider), &audience.title);
        if let Some(hearing) = audience.hearings[outsider] {
            let teller = hearing
                .teller
                .map(|at| situation.name(situation.snapshot.nodes[at].id));
            story.lead = format!(
                "{name} has heard of {title} after all, from {}.",
                teller.as_deref().unwrap_or("you")
            );
            let action = Action::Room(RoomAction::Dare {
                origin: news.origin,
                outsider: self.outsider,
            });
            story.offer = Some(Offer {
                label: "Try again".to_owned(),
                action,
            });
        } else if story.outcome.is_some() {
            story.lead = format!("You kept {title} from {name}.");
        }
        Some(story)
    }

    /// Tells what to do before the news leaves.
    fn briefing(self, situation: Situation<'_>) -> Story {
        let origin = self.before.origin;
        let stopped = LeftOut::stopped(situation).told(situation, None);
        let state = match situation.deed() {
            Some(deed) if stopped.is_empty() => deed,
            _ if stopped.is_empty() => {
                "First freeze or kill somebody, or split the room.".to_owned()
            }
            _ => stopped,
        };
        Story {
            lead: format!(
                "Keep {}'s next book from {}.",
                situation.name(origin),
                situation.name(self.outsider)
            ),
            left_out: state,
            offer: new_favourite(situation, Some(origin)),
            named: vec![self.outsider, origin],
            ..Story::default()
        }
    }
}
