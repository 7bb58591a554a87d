//! The words for a switch: to another protocol, to a script, or of one of flooding's rules.

use super::facts::Facts;
use super::parts::{Headline, Line};
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::display::news::News;
use crate::page::room::switches::Rule;
use crate::protocol::guide::running;
use crate::protocol::{Layer, ProtocolConfig};
use crate::simulation::Simulation;
use crate::teaching::exercise::PROTOCOL_NAME;

/// The time for which the caption names a switch, whatever it is about.
const RECENT: Span = Span::from_secs(6);

/// Names the last switch of protocol while it is recent, or while the headline is about the book that a scenario has given with it.
pub(super) fn recent(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let run = facts.run;
    let told = facts.actions.told();
    let position = told.iter().rposition(|given| {
        matches!(given.command, Command::Protocol(_) | Command::Script { .. })
    })?;
    let switch = &told[position];

    let later_books = Vec::from_iter(
        told[position..]
            .iter()
            .filter_map(|given| News::changed_by(run, &given.command)),
    );
    let is_by_scenario = !facts
        .actions
        .is_by_visitor(facts.actions.told_from + position);
    let is_first_book =
        is_by_scenario && headline.topic.is_some_and(|topic| later_books == [topic]);
    let is_recent = run.now().since(switch.moment.at) <= RECENT;
    // The last action is the headline's to name.
    let is_last_action = position + 1 == told.len() && facts.question.is_none();
    if switch.moment.at == SimTime::ZERO || is_last_action || !is_first_book && !is_recent {
        return None;
    }

    Some(Line::new(match &switch.command {
        command if let Some(sentence) = to_own_script(command) => sentence,
        Command::Script { name, .. } => format!("The room now runs the script “{name}”."),
        _ => format!(
            "Now the protocol is {}.",
            name(facts, facts.actions.told_from + position)
        ),
    }))
}

/// Returns the sentence for a command that runs the code in the editor.
pub(super) fn to_own_script(command: &Command) -> Option<String> {
    let is_own = matches!(command, Command::Script { name, .. } if name == PROTOCOL_NAME);
    is_own.then(|| "The room now runs your script.".to_owned())
}

/// Returns the name of the present protocol, to which the command with this index has switched.
pub(super) fn name(facts: &Facts<'_>, index: usize) -> String {
    let mut earlier = facts.run.commands()[..index].iter().rev();
    let before = earlier.find_map(|given| match given.command {
        Command::Protocol(config) => Some(config),
        _ => None,
    });
    let before = before.unwrap_or_default();
    let config = facts.run.choice();

    let news = title(config, Layer::Dissemination);
    if config.about_membership().name != before.about_membership().name {
        format!("{news} over {}", title(config, Layer::Membership))
    } else if news == title(&before, Layer::Dissemination) && *config != before {
        format!("{news} with other options")
    } else {
        news
    }
}

/// Returns the title of the protocol in a layer as the Protocol dialog has it, with its direction: `Anti-entropy (push)`.
fn title(config: &ProtocolConfig, layer: Layer) -> String {
    let Some(entry) = running(config, layer) else {
        return config.about().name.to_owned();
    };

    let title = entry.title(config);
    let first_option = config.about_layer(layer).options.first();
    match first_option.filter(|option| option.words.contains(&"pull")) {
        Some(direction) => format!("{title} ({})", direction.write(config.option(layer, 0))),
        None => title.to_owned(),
    }
}

/// Returns the sentence for a rule that has just been switched.
pub(super) fn of_rule(run: &Simulation, rule: Rule) -> &'static str {
    let (off, on) = match rule {
        Rule::Rounds => (
            "Nodes no longer gossip in rounds.",
            "Nodes gossip in rounds again.",
        ),
        Rule::Forward => (
            "Nodes now pass nothing on.",
            "Nodes pass messages on again.",
        ),
        Rule::Uuid => ("Nodes no longer check UUIDs.", "Nodes check UUIDs again."),
        Rule::Ttl => (
            "Nodes now ignore the TTL.",
            "Nodes count the TTL down again.",
        ),
        Rule::Version => (
            "Nodes now ignore versions.",
            "Nodes compare versions again.",
        ),
        Rule::Refute => (
            "Nodes no longer correct lies.",
            "Nodes correct lies about themselves again.",
        ),
        Rule::Peers => (
            "Nodes no longer add peers that they hear of.",
            "Nodes now add peers that they hear of.",
        ),
        Rule::RetryJoin => (
            "A newcomer now asks its introducer only once.",
            "A newcomer now asks until its introducer answers.",
        ),
    };
    if rule.is_on(run) { on } else { off }
}
