//! What is wrong with a room whatever it is doing: nobody running, newcomers without peers, and rounds that are too short.

use super::{Offer, Situation, Story, left_out};
use crate::analysis::diagnosis::Remedy;
use crate::base::english::whole;
use crate::page::action::Action;
use crate::page::joining::Joining;
use crate::page::notices::{newcomers, of_late_answers};

/// Adds such a trouble to a story, and makes its remedy the next step.
pub(super) fn add(situation: Situation<'_>, mut story: Story) -> Story {
    let snapshot = situation.snapshot;
    // What a schedule does may be over in a moment.
    if !snapshot.schedules.is_empty() {
        return story;
    }

    if let Some(trouble) = standstill(situation).or_else(|| loners(situation)) {
        return trouble;
    }

    if let Some(latency) = snapshot.outlasts {
        let (consequence, line) = of_late_answers(latency, &snapshot.choice);
        story.aside = whole(&consequence);

        let has_remedy = story.offer.is_some() && !story.left_out.is_empty();
        if !has_remedy {
            story.offer = Some(Offer {
                label: "Make the rounds longer".to_owned(),
                action: Action::Command(line),
            });
        }
    }
    story
}

/// Returns the story of a room in which every node is dead.
pub(super) fn standstill(situation: Situation<'_>) -> Option<Story> {
    let summary = &situation.snapshot.summary;
    (summary.nodes > 0 && summary.up == 0).then(|| Story {
        lead: situation.deed().unwrap_or_default(),
        left_out: "No node is running.".to_owned(),
        offer: Some(left_out::offer(situation, Remedy::Restart(None))),
        is_trouble: true,
        ..Story::default()
    })
}

/// Returns the story of nodes that know nobody. It offers to introduce the first.
pub(super) fn loners(situation: Situation<'_>) -> Option<Story> {
    let joining = Joining::of(situation.snapshot)?;
    let mut commands = joining
        .newcomers
        .iter()
        .filter_map(|node| Some((node.id, joining.command(node)?)));
    let (newcomer, line) = commands.next()?;

    Some(Story {
        lead: situation.deed().unwrap_or_default(),
        left_out: newcomers(situation.snapshot)?.text,
        offer: Some(Offer {
            label: format!(
                "Introduce {} to {}",
                situation.name(newcomer),
                situation.name(joining.introducer.id)
            ),
            action: Action::Command(line),
        }),
        is_trouble: true,
        ..Story::default()
    })
}
