//! What is wrong with a room whatever it is doing: nobody running, newcomers without peers, forgotten IDs, and a timing that does not suit
//! its protocol.

use std::collections::BTreeSet;

use super::{Offer, Situation, Story, left_out};
use crate::analysis::diagnosis::Remedy;
use crate::base::english::whole;
use crate::command::Command;
use crate::display::caption::YOU;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};
use crate::page::joining::Joining;
use crate::page::notices::{newcomers, of_late_answers};
use crate::protocol::Forwarding;
use crate::scenario::showcase::{Objection, Timing};
use crate::settings::Settings;
use crate::simulation::Simulation;

/// The latest entries of the log in which a message that went round is looked for.
const RECENT_ENTRIES: usize = 500;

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

    let (aside, label, line) = if let Some(Objection { sentence, commands }) = objection(situation)
    {
        (sentence, "Adjust the timing", commands)
    } else if let Some(latency) = snapshot.outlasts {
        let (consequence, line) = of_late_answers(latency, &snapshot.choice);
        (whole(&consequence), "Make the rounds longer", line)
    } else if let Some(line) = remedy_of_forgetting(situation.run) {
        let aside = "People forget which messages they have seen, and pass the same ones on again.";
        (aside.to_owned(), "Let them remember", line)
    } else {
        return story;
    };

    story.aside = aside;
    let has_remedy = story.offer.is_some() && !story.left_out.is_empty();
    if !has_remedy {
        story.offer = Some(Offer {
            label: label.to_owned(),
            action: Action::Room(RoomAction::Try(line)),
        });
    }
    story
}

/// Returns why the room's timing does not suit the protocol that the user has just chosen.
fn objection(situation: Situation<'_>) -> Option<Objection> {
    let Command::Protocol(config) = &situation.last_command()?.command else {
        return None;
    };
    let is_by_user = (situation.giver)(situation.run.commands().len() - 1) == YOU;
    Timing::of(situation.run)
        .objection(config)
        .filter(|_| is_by_user)
}

/// Returns the command that lets nodes remember IDs, if one has lately passed the same message on twice.
fn remedy_of_forgetting(run: &Simulation) -> Option<String> {
    let usual_cache = Settings::default().cache();
    let line = if run.settings().forget().is_some() {
        "set forget off".to_owned()
    } else if run.settings().cache() < usual_cache {
        format!("set cache {usual_cache}")
    } else {
        return None;
    };

    let mut passed_on = BTreeSet::new();
    let mut recent = run.journal().latest_first().take(RECENT_ENTRIES);
    let has_repeat = recent.any(|(_, entry)| match &entry.what {
        EventKind::Heard {
            message,
            onward: Forwarding::Forwarded(_),
            ..
        } => !passed_on.insert((entry.node, message.uuid)),
        _ => false,
    });
    has_repeat.then_some(line)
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

/// Returns the story of nodes that know nobody. It offers to introduce them.
pub(super) fn loners(situation: Situation<'_>) -> Option<Story> {
    /// The most nodes that one press introduces. Each takes a command of its own, and the page waits for all of them.
    const INTRODUCED_MAX: usize = 20;

    let joining = Joining::of(situation.snapshot)?;
    let (people, mut lines): (Vec<NodeId>, Vec<String>) = joining
        .newcomers
        .iter()
        .filter_map(|node| Some((node.id, joining.command(node)?)))
        .unzip();
    let who = match people[..] {
        [] => return None,
        [only] => situation.name(only),
        _ if people.len() > INTRODUCED_MAX => format!("{INTRODUCED_MAX} of them"),
        _ => "them".to_owned(),
    };
    lines.truncate(INTRODUCED_MAX);

    Some(Story {
        lead: situation.deed().unwrap_or_default(),
        left_out: newcomers(situation.snapshot)?.text,
        offer: Some(Offer {
            label: format!(
                "Introduce {who} to {}",
                situation.name(joining.introducer.id)
            ),
            action: Action::Command(lines.join("; ")),
        }),
        is_trouble: true,
        ..Story::default()
    })
}
