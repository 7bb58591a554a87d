//! Rules for what is wrong with a room whatever it is doing: nobody running, newcomers that have not got in, a silent script, a cluster
//! that has not formed, forgotten IDs, and a timing that does not suit its protocol.

use std::collections::BTreeSet;

use super::facts::Facts;
use super::parts::{Button, Headline, Kind, Line, Pace, fitting_after};
use super::{books, buttons, causes, faults, recovery};
use crate::analysis::caption;
use crate::analysis::diagnosis::{Awaited, Cause, Finding, Remedy};
use crate::analysis::joining::Joining;
use crate::analysis::notices::of_late_answers;
use crate::base::english::whole;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::protocol::settings::{CACHE, DEDUP, FORGET, Settings, period};
use crate::protocol::{Forwarding, ProtocolConfig};
use crate::runs::showcase::Timing;
use crate::simulation::journal::EventKind;
use crate::simulation::{Simulation, Status};

/// The latest entries of the log in which a message that went round is looked for.
const RECENT_ENTRIES: usize = 500;
/// The most nodes that one press introduces. Each takes a command of its own, and the page waits for all of them.
const INTRODUCED_MAX: usize = 20;

/// Returns whether no fault is scheduled. Under a schedule a trouble may be over in a moment, so the caption does not mention it.
pub(super) fn has_no_schedule(facts: &Facts<'_>) -> bool {
    facts.snapshot.schedules.is_empty()
}

/// Returns a headline with the last action and the trouble. If both do not fit, the trouble stands alone.
fn action_and_trouble(facts: &Facts<'_>, sentence: String) -> Headline {
    let action = facts
        .action()
        .filter(|action| !fitting_after(action, [sentence.clone()]).is_empty());
    Headline::new(action.unwrap_or_default())
        .remark(sentence)
        .kind(Kind::Trouble)
}

/// Tells that all nodes are dead, and offers to restart them.
pub(super) fn nobody_runs(facts: &Facts<'_>) -> Option<Headline> {
    let summary = &facts.snapshot.summary;
    let restart = || buttons::remedy(facts, Remedy::Restart(None));
    (summary.up == 0 && has_no_schedule(facts))
        .then(|| action_and_trouble(facts, "No node is running.".to_owned()).button(restart()))
}

/// Tells that the node that has just come has had no answer to its request to join.
pub(super) fn stranded_newcomer(facts: &Facts<'_>) -> Option<Headline> {
    let newcomer = match &facts.actions.last()?.command {
        _ if facts.actions.newcomer_count().is_some() => facts.run.members().ids().last().copied(),
        Command::Join { node, .. } => facts.run.meant(node),
        _ => None,
    };
    let finding = newcomer
        .and_then(|newcomer| stranded(facts).filter(|finding| finding.nodes == [newcomer]))?;
    let headline = action_and_trouble(
        facts,
        format!("{} has not got in.", facts.name(finding.nodes[0])),
    );
    Some(
        headline
            .because(why_stranded(facts, &finding))
            .naming(finding.nodes)
            .live(),
    )
}

/// Reminds of a newcomer whose request to join has had no answer, when the headline is about a later action.
pub(super) fn waiting_newcomer(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    Some(why_stranded(facts, &stranded(facts)?).live())
}

fn why_stranded(facts: &Facts<'_>, finding: &Finding) -> Line {
    causes::of_finding(facts, None, finding).button(buttons::for_finding(
        facts,
        finding,
        &Awaited::Welcome,
    ))
}

/// Shows the error of a script at which the run has stopped.
pub(super) fn script_error(facts: &Facts<'_>) -> Option<Headline> {
    let sentence =
        caption::script_error(facts.run, facts.snapshot).filter(|_| !facts.page.is_playing)?;
    Some(
        Headline::plain(sentence)
            .about(facts.book.as_ref().map(|book| book.news))
            .live(),
    )
}

/// Returns the newest node whose request to join has failed.
fn stranded(facts: &Facts<'_>) -> Option<Finding> {
    if !has_no_schedule(facts) || facts.showcase_progress.is_some() {
        return None;
    }
    facts.prospects.stranded(facts.run)
}

/// Tells of nodes that know nobody, and offers to introduce them.
pub(super) fn loners(facts: &Facts<'_>) -> Option<Headline> {
    // Damage that has outlasted a repair has its own reason, and a remedy that was tried out.
    let joining = Joining::of(facts.snapshot)
        .filter(|_| has_no_schedule(facts) && recovery::lasting(facts).is_none())?;
    let (people, mut joins): (Vec<NodeId>, Vec<Command>) = joining
        .newcomers
        .iter()
        .filter_map(|node| Some((node.id, joining.offer(node)?)))
        .unzip();
    let who = match people[..] {
        [] => return None,
        [only] => facts.name(only),
        _ if people.len() > INTRODUCED_MAX => format!("{INTRODUCED_MAX} of them"),
        _ => "them".to_owned(),
    };
    joins.truncate(INTRODUCED_MAX);

    let label = format!(
        "Let {who} join through {}",
        facts.name(joining.introducer.id)
    );
    // Under an overlay or a failure detector, a node can also lose all its peers.
    let yet = if facts.run.choice().about_membership().is_about_members() {
        ""
    } else {
        " yet"
    };
    let sentence = format!(
        "{} nobody{yet}.",
        facts.names_with(&people, "knows", "know")
    );
    Some(action_and_trouble(facts, sentence).button(Button::new(label, Action::Commands(joins))))
}

/// Tells that no message has left under a script for books, although every node has had a round.
pub(super) fn silent_script(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let is_for_books = run.choice().about().is_custom && run.script_question().is_none();
    let has_rounds = run.settings().gossip().is_some()
        && !run
            .ids_where(|member| member.status == Status::Up)
            .is_empty();
    if !is_for_books
        || !has_rounds
        || facts.page.is_beside_editor
        || !has_no_schedule(facts)
        || !is_script_silent(run)?
    {
        return None;
    }

    let usual = ProtocolConfig::default().over_that_of(run.choice());
    let back = Button::giving(
        format!("Go back to {}", usual.about().name),
        [Command::Protocol(usual)],
    );
    let book = facts.book.clone().or_else(|| books::rarest_book(run));
    let cause = book.as_ref().and_then(|book| {
        Some(causes::of_stop(
            facts,
            &*facts.stop(book)?,
            book.news.origin,
        ))
    });
    let headline = Headline::new("Your script has sent nothing.")
        .progress("No book can spread under it.")
        .because(cause.map(|line| line.button(None)))
        .button(back);
    let pictured = book.filter(|_| !facts.is_about_everything());
    Some(
        headline
            .about(pictured.map(|book| book.news))
            .kind(Kind::Trouble)
            .live(),
    )
}

/// Returns whether the script has run for more than a round without sending a message; `None` without a script.
fn is_script_silent(run: &Simulation) -> Option<bool> {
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
    let has_sent = in_flight.chain(ended).any(|sent_at| sent_at >= since);
    Some(run.now().since(since) > run.round() && is_all_logged && !has_sent)
}

/// Says why the room's timing does not suit the protocol that the visitor has just chosen.
pub(super) fn unsuitable_timing(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let Command::Protocol(config) = &facts.actions.last_of_visitor()?.command else {
        return None;
    };
    let objection = Timing::of(facts.run)
        .objection(config)
        .filter(|_| has_no_schedule(facts))?;
    let wordings = [
        objection.sentence,
        "The room's rounds and latency do not suit this protocol.".to_owned(),
    ];
    Some(Line::fitting(wordings).button(Button::giving("Adjust the timing", objection.commands)))
}

/// Says that a round is over before an answer can arrive.
pub(super) fn late_answers(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    // The snapshot has this latency only if a question and its answer outlast a round.
    let latency = facts.snapshot.outlasts.filter(|_| has_no_schedule(facts))?;
    let (consequence, command) = of_late_answers(latency, &facts.snapshot.choice);
    let brief = format!(
        "Rounds are too short for a question and its answer, which take up to {latency} each."
    );
    Some(
        Line::fitting([whole(&consequence), brief])
            .button(Button::giving("Make the rounds longer", [command])),
    )
}

/// Says that nodes forget IDs, if one has lately passed the same message on twice.
pub(super) fn forgotten_ids(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let run = facts.run;
    let remedy = remembering(run).filter(|_| has_no_schedule(facts))?;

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
    let sentence = "People forget which messages they have seen, and pass the same ones on again.";
    has_repeat.then(|| Line::new(sentence).button(remedy))
}

/// Offers to undo the settings that make nodes forget UUIDs; `None` if there are none, or UUIDs are not checked at all.
pub(super) fn remembering(run: &Simulation) -> Option<Button> {
    let usual_cache = Settings::default().cache();
    let mut commands = Vec::new();
    if run.settings().forget().is_some() {
        commands.push(Command::set(FORGET, period(None)));
    }
    if run.settings().cache() < usual_cache {
        commands.push(Command::set(CACHE, usual_cache));
    }
    (!commands.is_empty() && !run.is_switched_off(DEDUP))
        .then(|| Button::giving("Let them remember", commands))
}

/// Says why a book is stuck, if the headline does not: it is about something else than books, or it only counts who has heard.
pub(super) fn stuck_book(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let is_about_other_things = headline.pace == Pace::Live;
    if !is_about_other_things && headline.has_result() || facts.subject.is_about_members(facts.run)
    {
        return None;
    }

    match causes::left_behind(facts) {
        // With any other cause, a headline that counts soon says itself that its book has stopped.
        Some(divide)
            if is_about_other_things || divide.finding.cause == Cause::CannotTell(None) =>
        {
            Some(causes::of_other_book(facts, &divide))
        }
        _ if is_about_other_things => faults::failed_repair(facts),
        _ => None,
    }
}

/// Says that the nodes of a membership protocol have not all found each other.
pub(super) fn unformed_cluster(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    // While the network has a fault, that is why nodes do not find each other, and joins would not help.
    if !has_no_schedule(facts) || !facts.run.network().links.is_whole() {
        return None;
    }

    let unformed = facts.prospects.unformed(facts.run)?;
    let line = Line::new(whole(&unformed.brief(causes::wording(facts))))
        .also(["Only joins make a node known to all."]);
    Some(line.button(buttons::tried(
        facts,
        unformed.remedy,
        &[unformed.node],
        &Awaited::Members,
    )))
}
