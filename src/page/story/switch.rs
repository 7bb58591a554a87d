//! A switch of protocol, which the caption names while it matters.

use super::{Situation, Story};
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::display::caption::YOU;
use crate::display::news::News;
use crate::protocol::guide::running;
use crate::protocol::{Layer, ProtocolConfig};
use crate::teaching::exercise::PROTOCOL_NAME;

/// The time for which any story names a switch.
const RECENT: Span = Span::from_secs(6);

/// Begins a story with the last switch, if that is recent, or if the story is about the first news since.
pub(super) fn add(situation: Situation<'_>, mut story: Story) -> Story {
    let run = situation.run;
    let commands = situation.run.commands();
    let switch = commands
        .iter()
        .rposition(|given| matches!(given.command, Command::Protocol(_) | Command::Script { .. }));
    let Some(index) =
        switch.filter(|index| *index >= situation.opening && situation.tried.is_none())
    else {
        return story;
    };

    let at = commands[index].moment.at;
    let mut later = commands[index..]
        .iter()
        .filter_map(|given| News::changed_by(run, &given.command));
    let tells_own_deed = (situation.giver)(commands.len() - 1) == YOU
        && situation
            .deed()
            .is_some_and(|deed| story.lead.starts_with(&deed));
    let is_first_news = story.topic.is_some()
        && later.next() == story.topic
        && later.next().is_none()
        && !tells_own_deed;
    let is_told = index + 1 == commands.len() && situation.deed().as_ref() == Some(&story.lead);
    if at > SimTime::ZERO && !is_told && (is_first_news || run.now().since(at) <= RECENT) {
        let switch = match &commands[index].command {
            command if let Some(sentence) = to_own_script(command) => sentence,
            Command::Script { name, .. } => format!("The room now runs the script “{name}”."),
            _ => format!("Now the protocol is {}.", name(situation, index)),
        };
        let sentence = format!("{switch} {}", story.lead);
        sentence.trim_end().clone_into(&mut story.lead);
    }
    story
}

/// Returns the sentence for a command that runs the code in the editor.
pub(super) fn to_own_script(command: &Command) -> Option<String> {
    let is_own = matches!(command, Command::Script { name, .. } if name == PROTOCOL_NAME);
    is_own.then(|| "The room now runs your script.".to_owned())
}

/// Returns the name of the present protocol, to which the command with this index has switched.
pub(super) fn name(situation: Situation<'_>, index: usize) -> String {
    let mut earlier = situation.run.commands()[..index].iter().rev();
    let before = earlier.find_map(|given| match given.command {
        Command::Protocol(config) => Some(config),
        _ => None,
    });
    let before = before.unwrap_or_default();
    let config = situation.run.choice();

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
