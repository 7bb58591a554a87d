//! Rules for the second line where something decides a result that the picture does not show.

use super::facts::Facts;
use super::parts::{Button, Headline, Line};
use super::rounds;
use crate::analysis::diagnosis::Cause;
use crate::base::english::{counted, listed};
use crate::base::ratio::ClockDrift;
use crate::base::text::isolated;
use crate::command::{Command, Lie, Memory, NodeFault, Setting, Target};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::cards::contents::rival_book;
use crate::page::rules::switches::Rule;
use crate::page::what_if::action::WhatIfAction;
use crate::protocol::Verdict;
use crate::simulation::Status;
use crate::simulation::journal::EventKind;

/// The latest entries of the log in which a corrected lie is looked for.
const RECENT_ENTRIES: usize = 5_000;
/// The most nodes whose tables are compared with each other.
const COMPARED_MAX: usize = 30;

/// Returns whether the visitor has given a command in a plain room. The rules of this file explain only such commands.
fn explains_visitors_commands(facts: &Facts<'_>) -> bool {
    is_plain_room(facts) && facts.actions.has_visitor_acted()
}

/// Returns whether the room is neither a showcase nor beside the editor. Those two have explanations of their own.
fn is_plain_room(facts: &Facts<'_>) -> bool {
    facts.page.showcase.is_none() && !facts.page.is_beside_editor
}

/// Lists the switches of flooding that are off. That of the rounds is left out, because the diagnosis names it where it matters.
pub(super) fn switched_off(facts: &Facts<'_>) -> Option<String> {
    let run = facts.run;
    let may_have_forgery = run.may_renew_news() && facts.actions.has_visitor_acted();
    let rules = [Rule::Forward, Rule::Uuid, Rule::Ttl, Rule::Version]
        .into_iter()
        .chain(may_have_forgery.then_some(Rule::Refute));
    let labels = Vec::from_iter(
        rules
            .filter(|rule| !rule.is_on(run))
            .map(|rule| format!("“{}”", rule.label())),
    );
    (run.choice().about().floods && !labels.is_empty())
        .then(|| format!("Switched off: {}.", listed(&labels)))
}

/// Explains a command whose effect is not what it seems to be, such as a changed clock under flooding.
pub(super) fn of_last_command(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    if !explains_visitors_commands(facts) {
        return None;
    }
    about_last_command(facts).map(Line::new)
}

fn about_last_command(facts: &Facts<'_>) -> Option<String> {
    const NO_CLOCK: &str = "Flooding reads no clock: a version is a count, not a time.";

    let run = facts.run;
    if facts.actions.newcomer_count() == Some(1) {
        return reused_port(facts);
    }
    let only_floods = run.choice().about().floods && !run.detects_failures();
    match &facts.actions.last()?.command {
        Command::Join { .. } | Command::Link(..) => reused_port(facts),
        Command::Clock { .. } if only_floods => Some(NO_CLOCK.to_owned()),
        Command::Fault(_, NodeFault::Drift(drift)) if only_floods && *drift != ClockDrift::NONE => {
            Some(format!("{NO_CLOCK} Only the time between that node's rounds changes."))
        }
        Command::Set(Setting::Topology(_)) => {
            Some("The present links stay. A topology links only nodes that are created together, as by “new 12”.".to_owned())
        }
        Command::Restart { memory: Memory::Blank, .. } if only_floods => {
            Some("It has kept its own book and that book's version.".to_owned())
        }
        Command::Restart { memory: Memory::Amnesia, .. } if only_floods && outdated_owner(facts).is_none() => {
            let sentence = "It has lost its table and peers too. Version 1 hurts only if the others have a higher one.";
            Some(sentence.to_owned())
        }
        _ => None,
    }
}

/// Says what the nodes that lie about versions do, and whether an owner corrects that.
pub(super) fn liars(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    let run = facts.run;
    let liars = run.ids_where(|member| {
        member.status == Status::Up && member.health.manual_faults().lie == Some(Lie::Version)
    });
    if liars.is_empty()
        || !explains_visitors_commands(facts)
        || !run.tells_favourites()
        || !run.forwards_news()
    {
        return None;
    }

    let correction = if run.choice().about().floods && Rule::Uuid.is_on(run) {
        "The owner ignores its own message, and never notices."
    } else if run.settings().refutes() {
        "An owner who hears one takes a higher version."
    } else {
        ""
    };
    let liars_pass = facts.names_with(&liars, "passes", "pass");
    Some(
        Line::new(format!(
            "{liars_pass} on true titles with versions that are too high."
        ))
        .also([correction]),
    )
}

/// Says where the newcomer who was added last gets its peers and the earlier books.
pub(super) fn introducer(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    rounds::spreading_book(facts, headline)?;
    let run = facts.run;
    let newest = run.members().get(*run.members().ids().last()?)?;
    let introducer = facts.name(newest.node.introducer()?);
    let is_told = facts.actions.newcomer_count() == Some(1)
        && run.choice().about().floods
        && run.choice().learns_peers();
    let sentence = format!(
        "A newcomer asks one node, here {introducer}, for its peers and for all the books that it knows."
    );
    is_told.then(|| Line::new(sentence))
}

/// Explains two rows with one port, if the newest node has the port of one that has left.
fn reused_port(facts: &Facts<'_>) -> Option<String> {
    let newest = *facts.run.members().ids().last()?;
    let port = newest.port()?;
    (newest != NodeId(port.into())).then(|| {
        format!(
            "Port {port} had another owner before. A real node could not tell the two apart, and would mix up their versions."
        )
    })
}

/// Says that a node has answered a forgery of its own book with a higher version, if that has happened since the last command.
pub(super) fn corrected_lie(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    let since = facts
        .actions
        .last()
        .filter(|_| run.may_renew_news() && explains_visitors_commands(facts))?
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
    let name = facts.name(node);
    if headline.topic.is_some_and(|news| news.origin != node) {
        return Some(Line::new(format!(
            "Meanwhile, {name} has answered a forgery with a higher version: “{}”.",
            Rule::Refute.label()
        )));
    }
    Some(Line::new(format!(
        "{name} heard of the false version {forged}, and gave the true book version {version}: “{}”.",
        Rule::Refute.label()
    )))
}

/// Says that a forged version blocks a book because its owner may not correct it.
pub(super) fn uncorrected_lie(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    let stop = facts.stop(
        facts
            .followed
            .filter(|_| explains_visitors_commands(facts) && run.may_renew_news())?,
    )?;
    let is_outranked = matches!(stop.cause(), Cause::Outranked(_) | Cause::Forged { .. });
    let sentence = format!(
        "The others keep a forged higher version. Switched off: “{}”.",
        Rule::Refute.label()
    );
    (is_outranked && !Rule::Refute.is_on(run) && run.choice().about().floods)
        .then(|| Line::new(sentence).button(headline.remedy()))
}

/// Explains two books that have one origin and one version.
pub(super) fn rivals(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    if run.members().len() > COMPARED_MAX
        || !explains_visitors_commands(facts)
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
    let (row, rival) =
        doubtful.find_map(|(origin, row)| Some((row, rival_book(run, origin, row)?)))?;
    let both =
        listed(&[row.book, rival].map(|book| isolated(run.directory().title(book)).to_string()));
    Some(Line::new(format!(
        "{both} both have version {}. Neither is newer, so each node keeps the one that it heard first.",
        row.version
    )).button(headline.remedy()))
}

/// Explains why the books of a node that has restarted at version 1 are refused.
pub(super) fn lost_count(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let (origin, known) = outdated_owner(facts).filter(|_| explains_visitors_commands(facts))?;
    let (_, version) = facts.run.favourite_of(origin)?;
    let name = facts.name(origin);
    Some(Line::new(format!(
        "{name} lost table, peers and counter, and is at v{version}. The others have v{known}, and never tell {name}."
    )).button(headline.remedy()))
}

/// Returns the node that was last restarted at version 1, and the higher version of its book that others have.
fn outdated_owner(facts: &Facts<'_>) -> Option<(NodeId, u64)> {
    let run = facts.run;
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
    (known > version && run.choice().about().floods && Rule::Version.is_on(run))
        .then_some((origin, known))
}

/// Explains why a book gets farther than its TTL suggests: nodes have added peers, which are shortcuts.
pub(super) fn added_peers(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    if !is_plain_room(facts) {
        return None;
    }

    let shortcuts = facts.prospects.shortcuts(run);
    let shortcut = shortcuts
        .iter()
        .find(|it| headline.topic.is_none_or(|news| news.origin == it.origin))?;
    let sentence = format!(
        "Nodes have added peers. Over the first links, {} from {} would reach only {} of {}.",
        counted(run.settings().ttl().into(), "hop"),
        facts.name(shortcut.origin),
        shortcut.first_reach,
        run.members().len()
    );
    let compare = Action::WhatIf(WhatIfAction::Type(
        Rule::Peers.command(run, false).to_string(),
    ));
    Some(Line::new(sentence).other_button(Button::new("Compare with fixed links", compare)))
}
