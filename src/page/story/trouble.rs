//! What is wrong with a room whatever it is doing: nobody running, newcomers that have not got in, a silent script, a cluster that has
//! not formed, forgotten IDs, and a timing that does not suit its protocol.

use std::collections::BTreeSet;

use super::showcase::Progress;
use super::{Figures, Offer, Situation, Story, consequence, hidden_rules, left_out};
use crate::analysis::diagnosis::{Cause, Remedy, Wording};
use crate::base::english::whole;
use crate::command::Command;
use crate::display::caption::YOU;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::page::action::{Action, PageAction, RoomAction};
use crate::page::joining::Joining;
use crate::page::notices::{newcomers, of_late_answers};
use crate::protocol::{Forwarding, ProtocolConfig};
use crate::scenario::showcase::{Objection, Timing};
use crate::settings::{DEDUP, Settings};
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

    if let Some(trouble) = standstill(situation) {
        return trouble;
    }
    let stranded = stranded(situation);
    if let Some(trouble) = stranded.clone().filter(|_| is_about_joining(situation)) {
        return trouble;
    }
    if let Some(trouble) = loners(situation).or_else(|| silent_script(situation, &story)) {
        return trouble;
    }

    let (aside, offer) = if let Some(Objection { sentence, commands }) = objection(situation) {
        (sentence, Some(trying("Adjust the timing", commands)))
    } else if let Some(latency) = snapshot.outlasts {
        let (consequence, line) = of_late_answers(latency, &snapshot.choice);
        (
            whole(&consequence),
            Some(trying("Make the rounds longer", line)),
        )
    } else if let Some(line) = remedy_of_forgetting(situation.run) {
        let aside = "People forget which messages they have seen, and pass the same ones on again.";
        (aside.to_owned(), Some(trying("Let them remember", line)))
    } else if let Some(trouble) = stranded
        .filter(|trouble| !story.named.ends_with(&trouble.named) || story.left_out.is_empty())
    {
        // The sentence has to go as soon as the answer comes.
        story.figures = Figures::Everywhere;
        (trouble.left_out, trouble.offer)
    } else if let Some(stuck) = untold_lack(situation, &story) {
        stuck
    } else if let Some(unformed) = situation
        .prospects
        .and_then(|it| it.unformed(situation.run))
    {
        let wording = Wording {
            run: situation.run,
            as_people: true,
        };
        (
            whole(&unformed.sentence(wording)),
            Some(left_out::offer(situation, unformed.remedy)),
        )
    } else {
        if story.aside.is_empty() && !has_remedy(&story) {
            let reminders = [
                hidden_rules::switched_off(situation).unwrap_or_default(),
                consequence::standing_faults(situation),
            ];
            reminders.join(" ").trim().clone_into(&mut story.aside);
        }
        return story;
    };

    story.aside = aside;
    if !has_remedy(&story) && offer.is_some() {
        story.offer = offer;
    }
    story
}

/// Returns whether a story names an obstacle, and offers to remove it.
fn has_remedy(story: &Story) -> bool {
    let is_remedy = |offer: &Offer| {
        !matches!(
            offer.action,
            PageAction::Released(Action::Room(RoomAction::NewFavourite(_)))
        )
    };
    story.offer.as_ref().is_some_and(is_remedy) && !story.left_out.is_empty()
}

/// Returns why a book is stuck, if the story would hide that: it is about who is alive, or it only counts who has heard.
fn untold_lack(situation: Situation<'_>, story: &Story) -> Option<(String, Option<Offer>)> {
    if story.figures == Figures::Everywhere {
        left_out::stuck_book(situation).or_else(|| consequence::failed_repair(situation))
    } else if story.left_out.is_empty() && story.outcome.is_none() {
        // With any other cause, the story itself soon says that its book has stopped.
        let cause = situation
            .prospects?
            .left_behind(situation.run)?
            .finding
            .cause;
        left_out::stuck_book(situation).filter(|_| cause == Cause::CannotTell(None))
    } else {
        None
    }
}

pub(super) fn trying(label: &str, line: String) -> Offer {
    Offer {
        label: label.to_owned(),
        action: Action::Room(RoomAction::Try(line)).into(),
    }
}

/// Returns the story of a newcomer whose request to join has failed.
fn stranded(situation: Situation<'_>) -> Option<Story> {
    let finding = situation.prospects?.stranded(situation.run)?;
    Progress::of(situation).is_none().then(|| Story {
        lead: situation.deed().unwrap_or_default(),
        left_out: left_out::stuck(situation, None, &finding),
        offer: finding
            .remedy(situation.run)
            .map(|remedy| left_out::offer(situation, remedy)),
        named: finding.nodes,
        is_trouble: true,
        figures: Figures::Everywhere,
        ..Story::default()
    })
}

/// Returns whether the last command has brought a node into the room.
fn is_about_joining(situation: Situation<'_>) -> bool {
    let is_join = situation
        .last_command()
        .is_some_and(|given| matches!(given.command, Command::Join { .. }));
    is_join || situation.newcomer_count().is_some()
}

/// Returns the story of a script for books under which no message has left, although every node has had a round.
fn silent_script(situation: Situation<'_>, of_room: &Story) -> Option<Story> {
    let run = situation.run;
    if situation.is_beside_editor
        || !run.choice().about().is_custom
        || run.script_question().is_some()
    {
        return None;
    }

    let mut latest_first = run.commands().iter().rev();
    let since = latest_first
        .find(|given| matches!(given.command, Command::Script { .. }))?
        .moment
        .at;
    let journal = run.journal();
    let is_all_logged = journal.dropped() == 0
        || journal
            .get(journal.dropped())
            .is_some_and(|entry| entry.at < since);
    let entries = journal
        .latest_first()
        .take_while(|(_, entry)| entry.at >= since);
    let ended = entries.filter_map(|(_, entry)| Some(entry.what.transit()?.sent_at));
    let in_flight = run
        .network()
        .flights_unsorted()
        .map(|flight| flight.sent_at);
    if run.now().since(since) <= run.round()
        || !is_all_logged
        || in_flight.chain(ended).any(|sent_at| sent_at >= since)
    {
        return None;
    }

    let usual = ProtocolConfig::default().about().name;
    Some(Story {
        lead: "Your script has sent nothing.".to_owned(),
        topic: of_room.topic,
        progress: "No book can spread under it.".to_owned(),
        left_out: of_room.left_out.clone(),
        offer: Some(trying(
            &format!("Go back to {usual}"),
            format!("protocol {usual}{}", run.choice().membership_words()),
        )),
        is_trouble: true,
        figures: Figures::Everywhere,
        ..Story::default()
    })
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

/// Returns the commands that let nodes remember IDs as usual; `None` if they do, or check none.
pub(super) fn remembering(run: &Simulation) -> Option<String> {
    let usual_cache = Settings::default().cache();
    let mut lines = Vec::new();
    if run.settings().forget().is_some() {
        lines.push("set forget off".to_owned());
    }
    if run.settings().cache() < usual_cache {
        lines.push(format!("set cache {usual_cache}"));
    }
    (!lines.is_empty() && !run.is_switched_off(DEDUP)).then(|| lines.join("; "))
}

/// Returns the commands that let nodes remember IDs, if one has lately passed the same message on twice.
fn remedy_of_forgetting(run: &Simulation) -> Option<String> {
    let line = remembering(run)?;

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
        .filter_map(|node| Some((node.id, joining.offer(node)?)))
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
                "Let {who} join through {}",
                situation.name(joining.introducer.id)
            ),
            action: Action::Command(lines.join("; ")).into(),
        }),
        is_trouble: true,
        ..Story::default()
    })
}
