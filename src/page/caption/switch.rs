//! The words for a switch: to another protocol, to a script, or of one of flooding's rules.

use super::facts::Facts;
use super::parts::{ACTION_WORDS_MAX, Headline, Line, word_count};
use crate::analysis::news::News;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, protocols_after};
use crate::page::rules::switches::Rule;
use crate::protocol::guide::{Entry, running};
use crate::protocol::{Layer, ProtocolConfig};
use crate::simulation::Simulation;
use crate::teaching::exercise::PROTOCOL_NAME;

/// The time for which the caption names a switch, whatever it is about.
const RECENT: Span = Span::from_secs(6);

/// Shows [`by_scenario`] as the second line.
pub(super) fn recent(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    by_scenario(facts, headline).map(Line::new)
}

/// Names the protocol to which a scenario has switched. It does so for six seconds, and while the headline is about the next book.
pub(super) fn by_scenario(facts: &Facts<'_>, headline: &Headline) -> Option<String> {
    let run = facts.run;
    let commands = facts.actions.mentionable();
    let position = commands.iter().rposition(|given| {
        matches!(given.command, Command::Protocol(_) | Command::Script { .. })
    })?;
    let switch = &commands[position];
    let is_last_action = position + 1 == commands.len();
    if facts
        .actions
        .is_by_visitor(facts.actions.first_mentioned + position)
        || switch.moment.at == SimTime::ZERO
        || is_last_action
    {
        return None;
    }

    let later_books = Vec::from_iter(
        commands[position..]
            .iter()
            .filter_map(|given| News::changed_by(run, &given.command)),
    );
    let is_first_book = headline.topic.is_some_and(|topic| later_books == [topic]);
    if !is_first_book && run.now().since(switch.moment.at) > RECENT {
        return None;
    }

    Some(match &switch.command {
        Command::Script { name, .. } => format!("The room now runs the script “{name}”."),
        _ => format!(
            "Now the protocol is {}.",
            name(facts, facts.actions.first_mentioned + position)
        ),
    })
}

/// Returns the sentence for a command that runs the code in the editor.
pub(super) fn to_own_script(command: &Command) -> Option<String> {
    let is_own = matches!(command, Command::Script { name, .. } if name == PROTOCOL_NAME);
    is_own.then(|| "The room now runs your script.".to_owned())
}

/// Returns what the run's last command has done, if that is `protocol`: "switched to Plumtree", or "set Cyclon's “View size” to 6, from 4".
pub(super) fn change(facts: &Facts<'_>) -> String {
    let index = facts.run.commands().len() - 1;
    let Some(&(entry, option)) = last_changed_options(facts).first() else {
        return format!("switched to {}", name(facts, index));
    };

    let [old, new] = [&config_before(facts, index), facts.run.choice()]
        .map(|config| config.option_in_words(entry.layer, option));
    let apostrophe = if entry.guide.title.ends_with('s') {
        "'"
    } else {
        "'s"
    };
    let label = entry.guide.labels[option];
    let wordings = [
        format!(
            "set {}{apostrophe} “{label}” to {new}, from {old}",
            entry.guide.title
        ),
        format!("set “{label}” to {new}, from {old}"),
    ];
    let fitting = wordings
        .into_iter()
        .find(|words| word_count(words) <= ACTION_WORDS_MAX);
    fitting.unwrap_or_else(|| format!("set “{label}” to {new}"))
}

/// Names the options that have changed together with the one in the headline.
pub(super) fn other_options(facts: &Facts<'_>, _: &Headline) -> Option<Line> {
    facts
        .actions
        .last()
        .filter(|given| matches!(given.command, Command::Protocol(_)))?;
    let sentences = last_changed_options(facts)
        .into_iter()
        .skip(1)
        .map(|(entry, option)| {
            format!(
                "“{}” is now {}.",
                entry.guide.labels[option],
                facts.run.choice().option_in_words(entry.layer, option)
            )
        });
    Some(Line::default().also(sentences)).filter(|line| *line != Line::default())
}

/// Returns the options that the run's last command has changed; none if it has switched to another protocol.
fn last_changed_options(facts: &Facts<'_>) -> Vec<(Entry, usize)> {
    let before = config_before(facts, facts.run.commands().len() - 1);
    let after = facts.run.choice();
    if before.numbers() != after.numbers() {
        return Vec::new();
    }
    [Layer::Dissemination, Layer::Membership]
        .into_iter()
        .flat_map(|layer| changed_options(&before, after, layer))
        .collect()
}

/// Returns the options of the protocol on a layer that differ between two configurations with that protocol.
fn changed_options(
    before: &ProtocolConfig,
    after: &ProtocolConfig,
    layer: Layer,
) -> Vec<(Entry, usize)> {
    let Some(entry) = running(after, layer) else {
        return Vec::new();
    };
    let changed = (0..entry.about.options.len())
        .filter(|option| before.option(layer, *option) != after.option(layer, *option));
    changed.map(|option| (entry, option)).collect()
}

/// Returns the configuration that the room had before the command with an index.
fn config_before(facts: &Facts<'_>, index: usize) -> ProtocolConfig {
    let earlier = facts.run.commands()[..index].iter();
    protocols_after(
        ProtocolConfig::default(),
        earlier.map(|given| &given.command),
    )
}

/// Returns the name of the present protocol, with that of its membership protocol if the command with an index has changed that.
fn name(facts: &Facts<'_>, index: usize) -> String {
    let config = facts.run.choice();
    let name = title(config, Layer::Dissemination);
    if config.about_membership().name == config_before(facts, index).about_membership().name {
        name
    } else {
        format!("{name} over {}", title(config, Layer::Membership))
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
