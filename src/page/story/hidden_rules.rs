//! The caption's second line where something decides a result that the picture does not show.

use super::{Offer, Situation, Story};
use crate::base::english::{counted, listed};
use crate::base::ratio::ClockDrift;
use crate::base::text::isolated;
use crate::command::{Command, Lie, Memory, NodeFault, Setting, Target};
use crate::display::snapshot::cards::rival_book;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::page::action::{Action, RunAction, Side};
use crate::page::room::switches::Rule;
use crate::protocol::Verdict;
use crate::simulation::Status;

/// The latest entries of the log in which a corrected lie is looked for.
const RECENT_ENTRIES: usize = 5_000;
/// The most nodes whose tables are compared with each other.
const COMPARED_MAX: usize = 30;

/// Adds such a line to a story, unless that has a second line already.
pub(super) fn add(situation: Situation<'_>, mut story: Story) -> Story {
    if !story.aside.is_empty() || situation.showcase.is_some() || situation.is_beside_editor {
        return story;
    }

    let of_visitor = || {
        of_last_command(situation)
            .or_else(|| corrected_lie(situation, &story))
            .or_else(|| rivals(situation))
            .or_else(|| lost_count(situation))
            .or_else(|| liars(situation))
    };
    if let Some(aside) = situation.has_visitor_acted().then(of_visitor).flatten() {
        story.aside = aside;
    } else if let Some(aside) = added_peers(situation, &story) {
        story.aside = aside;
        story.other_offer = Some(Offer {
            label: "Start again with fixed links".to_owned(),
            action: Action::Runs(RunAction::Vary(
                Side::Current,
                Rule::Peers.command(situation.run, false).to_string(),
            ))
            .into(),
        });
    }
    story
}

/// Returns a reminder of the rules that are switched off. The diagnosis names the lack of rounds where it matters.
pub(super) fn switched_off(situation: Situation<'_>) -> Option<String> {
    let run = situation.run;
    let has_forgery = run.may_renew_news() && situation.has_visitor_acted();
    let rules = [Rule::Forward, Rule::Uuid, Rule::Ttl, Rule::Version]
        .into_iter()
        .chain(has_forgery.then_some(Rule::Refute));
    let labels = Vec::from_iter(
        rules
            .filter(|rule| !rule.is_on(run))
            .map(|rule| format!("“{}”", rule.label())),
    );
    (run.choice().about().floods && !labels.is_empty())
        .then(|| format!("Switched off: {}.", listed(&labels)))
}

fn of_last_command(situation: Situation<'_>) -> Option<String> {
    const NO_CLOCK: &str = "Flooding reads no clock: a version is a count, not a time.";

    let run = situation.run;
    if situation.newcomer_count() == Some(1) {
        return reused_port(situation);
    }
    let only_floods = run.choice().about().floods && !run.detects_failures();
    match &situation.last_command()?.command {
        Command::Join { .. } | Command::Link(..) => reused_port(situation),
        Command::Clock { .. } if only_floods => Some(NO_CLOCK.to_owned()),
        Command::Fault(_, NodeFault::Drift(drift)) if only_floods && *drift != ClockDrift::NONE => {
            Some(format!("{NO_CLOCK} Only the time between that node's rounds changes."))
        }
        Command::Fault(_, NodeFault::Lie(Some(Lie::Version))) => liars(situation),
        Command::Set(Setting::Topology(_)) => {
            Some("The present links stay. A topology links only nodes that are created together, as by “new 12”.".to_owned())
        }
        Command::Restart { memory: Memory::Blank, .. } if only_floods => {
            Some("It has kept its own book and that book's version.".to_owned())
        }
        Command::Restart { memory: Memory::Amnesia, .. } if only_floods => lost_count(situation).or_else(|| {
            let aside = "It has lost its table and peers too. Version 1 hurts only if the others have a higher one, from an earlier book.";
            Some(aside.to_owned())
        }),
        _ => None,
    }
}

/// Says what the nodes that lie about versions do, and whether an owner corrects that.
fn liars(situation: Situation<'_>) -> Option<String> {
    let run = situation.run;
    let liars = run.ids_where(|member| {
        member.status == Status::Up && member.health.manual_faults().lie == Some(Lie::Version)
    });
    if liars.is_empty() || !run.tells_favourites() || !run.forwards_news() {
        return None;
    }

    let correction = if run.choice().about().floods && Rule::Uuid.is_on(run) {
        " The owner does not notice, because it ignores copies of its own message."
    } else if run.settings().refutes() {
        " An owner who hears one takes a still higher version."
    } else {
        ""
    };
    Some(format!(
        "{} on true titles with versions that are too high.{correction}",
        situation.subject(&liars, "passes", "pass")
    ))
}

/// Says where the newcomer who was added last gets its peers and the earlier books.
pub(super) fn introduction(situation: Situation<'_>) -> Option<String> {
    let run = situation.run;
    let newest = run.members().get(*run.members().ids().last()?)?;
    let introducer = situation.name(newest.node.introducer()?);
    let is_told = situation.newcomer_count() == Some(1)
        && run.choice().about().floods
        && run.choice().learns_peers();
    is_told.then(|| format!("A newcomer asks one node, here {introducer}, for its peers and for all the books that it knows."))
}

/// Explains two rows with one port, if the newest node has the port of one that has left.
fn reused_port(situation: Situation<'_>) -> Option<String> {
    let newest = *situation.run.members().ids().last()?;
    let port = newest.port()?;
    (newest != NodeId(port.into())).then(|| {
        format!(
            "Port {port} had another owner before. The simulator tells the two apart; \
            a real node could not, and would mix up their versions."
        )
    })
}

/// Names the rule by which a node has outbid a forged version since the last command.
fn corrected_lie(situation: Situation<'_>, story: &Story) -> Option<String> {
    let run = situation.run;
    let since = situation
        .last_command()
        .filter(|_| run.may_renew_news())?
        .moment
        .at;
    let entries = run
        .journal()
        .latest_first()
        .take(RECENT_ENTRIES)
        .map(|(_, entry)| entry);
    let corrections =
        entries
            .take_while(|entry| entry.at >= since)
            .filter_map(|entry| match &entry.what {
                EventKind::Heard {
                    message,
                    verdict: Verdict::Forged { version },
                    ..
                } => Some((entry.node, message.version, *version)),
                _ => None,
            });
    // The first one, so that the sentence stands still.
    let (node, forged, version) = corrections.last()?;
    let name = situation.name(node);
    if story.topic.is_some_and(|news| news.origin != node) {
        return Some(format!(
            "Meanwhile, {name} has answered a forgery with a higher version: “{}”.",
            Rule::Refute.label()
        ));
    }
    Some(format!(
        "{name} heard of the false version {forged}, and gave the true book version {version}. That is the rule “{}”.",
        Rule::Refute.label()
    ))
}

/// Explains two books that have one origin and one version.
fn rivals(situation: Situation<'_>) -> Option<String> {
    let run = situation.run;
    if run.members().len() > COMPARED_MAX
        || !run.choice().about().floods
        || !Rule::Version.is_on(run)
    {
        return None;
    }

    let living = run
        .members()
        .values()
        .filter(|member| member.status != Status::Dead);
    let rows = living.flat_map(|member| member.node.books().iter());
    let mut doubtful =
        rows.filter(|(origin, row)| run.favourite_of(*origin) != Some((row.book, row.version)));
    doubtful.find_map(|(origin, row)| {
        let titles = [row.book, rival_book(run, origin, row)?].map(|book| isolated(run.directory().title(book)).to_string());
        let both = listed(&titles);
        Some(format!("{both} both have version {}. Neither is newer, so each node keeps the one that it heard first.", row.version))
    })
}

/// Explains why the books of a node that has restarted at version 1 are refused.
fn lost_count(situation: Situation<'_>) -> Option<String> {
    let run = situation.run;
    let origin = run
        .commands()
        .iter()
        .rev()
        .find_map(|given| match &given.command {
            Command::Restart {
                target: Target::Node(node),
                memory: Memory::Amnesia,
            } => run.meant(node),
            _ => None,
        })?;
    let (_, version) = run.favourite_of(origin)?;
    let known = run
        .members()
        .values()
        .filter_map(|member| member.node.books().version(origin))
        .max()?;
    (known > version && run.choice().about().floods && Rule::Version.is_on(run)).then(|| {
        let name = situation.name(origin);
        format!("{name} lost table, peers and counter, and is at v{version}. The others have v{known}, and never tell {name}.")
    })
}

/// Explains why the story's book, or else the first node's, gets farther than its TTL suggests.
fn added_peers(situation: Situation<'_>, story: &Story) -> Option<String> {
    let run = situation.run;
    let shortcuts = situation.prospects?.shortcuts(run);
    let shortcut = shortcuts
        .iter()
        .find(|it| story.topic.is_none_or(|news| news.origin == it.origin))?;
    Some(format!(
        "Nodes have added peers that they heard of. Over the first links, {} from {} would reach only {} of {}.",
        counted(run.settings().ttl().into(), "hop"),
        situation.name(shortcut.origin),
        shortcut.first_reach,
        run.members().len()
    ))
}
