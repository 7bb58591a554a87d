//! What is wrong with a room whatever it is doing: newcomers without peers, and rounds that are too short.

use super::{Offer, Situation, Story};
use crate::base::english::whole;
use crate::page::action::Action;
use crate::page::notices::{newcomers, of_late_answers};

/// Adds such a trouble to a story, and makes its remedy the next step.
pub(super) fn add(situation: Situation<'_>, mut story: Story) -> Story {
    let snapshot = situation.snapshot;
    // What a schedule does may be over in a moment.
    if !snapshot.schedules.is_empty() {
        return story;
    }

    if let Some(words) = newcomers(snapshot) {
        let remedy = words.buttons.into_iter().next();
        return Story {
            lead: situation.deed().unwrap_or_default(),
            left_out: words.text,
            offer: remedy.map(|(label, action)| Offer { label, action }),
            is_trouble: true,
            ..Story::default()
        };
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
