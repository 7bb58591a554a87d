//! The dare to keep a node's next favourite from someone, and how the attempt ends.

use serde::{Deserialize, Serialize};

use super::books::of_news;
use super::offers::new_favourite;
use super::{Figures, Offer, Situation, Story, left_out};
use crate::analysis::diagnosis::Remedy;
use crate::display::news::{Audience, News};
use crate::message::NodeId;
use crate::page::action::{Action, LessonAction, RoomAction};
use crate::simulation::{Simulation, Status};

const MEANS: &str =
    "First click the people in between and freeze or kill them, or cut their links.";

/// A dare that the user has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(super) struct Dare {
    /// The origin's favourite when the dare was accepted. The next one is the secret.
    pub before: News,
    /// The node that must not hear it.
    pub outsider: NodeId,
}

impl Dare {
    /// Offers the same dare once more.
    pub(super) fn again(self) -> Offer {
        Offer {
            label: "Try again".to_owned(),
            action: Action::Room(RoomAction::Dare {
                origin: self.before.origin,
                outsider: self.outsider,
            })
            .into(),
        }
    }

    /// Returns the story of the attempt, with an offer for after a loss or a win; `None` if the run has left it behind.
    pub(super) fn story(
        self,
        situation: Situation<'_>,
        [after_loss, after_win]: [Option<Offer>; 2],
    ) -> Option<Story> {
        let outsider = situation.run.members().place(self.outsider)?;
        let news = News::newest(situation.run, self.before.origin)?;
        if news == self.before {
            return Some(
                self.foul(situation)
                    .unwrap_or_else(|| self.briefing(situation)),
            );
        }

        let audience = Audience::of(situation.run, news)
            .filter(|_| news.version == self.before.version + 1)?;
        let mut story = of_news(situation, &audience);
        story.named.insert(0, self.outsider);
        story.is_attempt = true;
        story.outsider = Some(self.outsider).filter(|_| !audience.has(outsider));

        let name = situation.name(self.outsider);
        let title = &audience.title;
        if let Some(hearing) = audience.hearings[outsider] {
            story.left_out = String::new();
            story.figures = Figures::InProgress;
            story.outcome = story.outcome.map(|_| story.progress.clone());
            let teller = hearing
                .teller
                .map(|at| situation.name(situation.snapshot.nodes[at].id));
            story.lead = format!(
                "{name} has heard of {title} after all, from {}.",
                teller.as_deref().unwrap_or("you")
            );
            story.aside = format!("One path is enough for gossip, so block every path to {name}.");
            story.other_offer = Some(puzzles());
            story.offer = after_loss;
        } else if let Some(foul) = self.foul(situation) {
            return Some(foul);
        } else if story.outcome.is_some() {
            story.lead = format!("You kept {title} from {name}.");
            story.other_offer = Some(puzzles());
            story.offer = after_win.or(story.offer);
        }
        Some(story)
    }

    /// Returns the outsider's neighbours that the next favourite can reach without the outsider, and that can pass it on.
    fn open_tellers(self, run: &Simulation) -> Vec<NodeId> {
        let is_open = |from, to| run.can_tell(from, to) && run.can_cross(from, to);
        let mut unreached = run.ids_where(|member| member.status == Status::Up);
        unreached.retain(|id| *id != self.outsider);

        let mut reached: Vec<NodeId> = unreached
            .extract_if(.., |id| *id == self.before.origin)
            .collect();
        let mut next = 0;
        while let Some(&teller) = reached.get(next) {
            reached.extend(unreached.extract_if(.., |id| is_open(teller, *id)));
            next += 1;
        }

        let ids = run.members().ids().iter().copied();
        ids.filter(|id| is_open(*id, self.outsider) && reached.contains(id))
            .collect()
    }

    /// Tells which ways lead to the outsider now.
    fn hint(self, situation: Situation<'_>) -> String {
        let name = situation.name(self.outsider);
        match &self.open_tellers(situation.run)[..] {
            [] => format!("Nobody can pass the news on to {name} now."),
            tellers => format!(
                "{name} can still hear it from {}.",
                situation.names(tellers)
            ),
        }
    }

    /// Tells that stopping the outsider does not count, if the user has done that.
    fn foul(self, situation: Situation<'_>) -> Option<Story> {
        let remedy = wake(situation, self.outsider)?;
        let doing = if matches!(remedy, Remedy::Thaw(_)) {
            "Freezing"
        } else {
            "Killing"
        };
        let name = situation.name(self.outsider);
        Some(Story {
            lead: format!("{doing} {name} does not count."),
            left_out: format!("Keep {name} running, and stop the news on its way."),
            offer: Some(left_out::offer(situation, remedy)),
            named: vec![self.outsider, self.before.origin],
            is_attempt: true,
            ..Story::default()
        })
    }

    /// Tells what to do before the news leaves.
    fn briefing(self, situation: Situation<'_>) -> Story {
        let origin = self.before.origin;
        let name = situation.name(origin);

        let remedy = wake(situation, origin);
        let (left_out, offer) = match remedy {
            Some(remedy) => (
                format!("{name} has to run, or there is no news."),
                Some(left_out::offer(situation, remedy)),
            ),
            None => (
                situation.deed().unwrap_or_else(|| MEANS.to_owned()),
                new_favourite(situation, Some(origin)),
            ),
        };
        Story {
            lead: format!(
                "Keep {name}'s next book from {}.",
                situation.name(self.outsider)
            ),
            left_out,
            // It takes over from the means.
            aside: situation
                .last_command()
                .map(|_| self.hint(situation))
                .unwrap_or_default(),
            offer,
            is_offer_early: remedy.is_none() && situation.last_command().is_none(),
            outsider: Some(self.outsider),
            named: vec![self.outsider, origin],
            is_attempt: true,
            ..Story::default()
        }
    }
}

/// Returns the remedy for a node that does not run.
fn wake(situation: Situation<'_>, node: NodeId) -> Option<Remedy> {
    match situation.run.members().get(node)?.status {
        Status::Up => None,
        Status::Frozen => Some(Remedy::Thaw(Some(node))),
        Status::Dead => Some(Remedy::Restart(Some(node))),
    }
}

fn puzzles() -> Offer {
    Offer {
        label: "Try the puzzles".to_owned(),
        action: Action::Lesson(LessonAction::Puzzle(0)).into(),
    }
}
