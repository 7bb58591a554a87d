//! Each protocol's own scenario, and whether the timing of another room suits a protocol.

use super::scenario::{SCENARIOS, Scenario};
use crate::analysis::exchange::Promise;
use crate::base::comment::values;
use crate::base::time::Span;
use crate::command::{Command, Statement, parse, statements};
use crate::network::Latency;
use crate::protocol::guide::{Entry, Purpose, entries};
use crate::protocol::settings::Settings;
use crate::protocol::{Layer, ProtocolConfig};
use crate::simulation::Simulation;

/// Rounds that are this many times as long as those of a protocol's scenario make it tedious to watch.
const TEDIOUS: u64 = 3;
/// The longest latency that an objection proposes.
const QUICK: Span = Span::from_millis(100);
/// Scenarios that a protocol had before, each with its successor. Their addresses still open with rules and an exchange.
const SUPERSEDED: [(&str, &str); 1] = [("spare-friends", "friends-in-reserve")];

/// The scenario that shows what a protocol is for. Its [task](Scenario::task) is the one thing to break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Showcase {
    /// Its index among the built-in scenarios.
    pub index: usize,
}

impl Showcase {
    pub(crate) fn of(entry: &Entry) -> Self {
        let index = SCENARIOS
            .iter()
            .position(|scenario| scenario.slug == entry.guide.scenario);
        Self {
            index: index.expect("a test finds the scenario of every protocol"),
        }
    }

    pub(crate) fn scenario(self) -> &'static Scenario {
        &SCENARIOS[self.index]
    }

    /// Returns the built-in scenario at an index, if it is that of a protocol.
    pub(crate) fn at(index: usize) -> Option<Self> {
        protocol_of(SCENARIOS.get(index)?).map(|_| Self { index })
    }

    /// Returns the scenario that stands for some commands, if they only choose a protocol with its usual options.
    pub(crate) fn for_commands(text: &str) -> Option<Self> {
        let [Command::Protocol(config)] = &commands(text)[..] else {
            return None;
        };
        let config = &config.after(&ProtocolConfig::default());
        let [news, members] = Vec::from_iter(entries().filter(|entry| entry.is_in(config)))[..]
        else {
            return None;
        };
        let is_usual = members.applied_to(news.applied_to(ProtocolConfig::default())) == *config;
        // A failure detector or an overlay is what such a room is about.
        let is_about_members = members.about.is_about_members();
        is_usual.then(|| Self::of(if is_about_members { &members } else { &news }))
    }

    /// Returns what there is to see: the first paragraph of its story.
    pub(crate) fn idea(self) -> String {
        self.scenario().paragraph(0)
    }

    /// Returns what its task does to the protocol: the second paragraph.
    pub(crate) fn effect_of_task(self) -> String {
        self.scenario().paragraph(1)
    }

    /// Returns the commands of its task.
    pub(crate) fn task(self) -> Vec<Command> {
        commands(self.scenario().task().map_or("", |(_, text)| text))
    }

    /// Returns the exchange that shows its idea, or the one that shows what its task does: the lines `# exchange:` and `# then:`.
    pub(crate) fn promise(self, is_broken: bool) -> Option<Promise> {
        let key = if is_broken { "then" } else { "exchange" };
        values(self.scenario().text, key).next().map(Promise::parse)
    }

    /// Returns its protocol.
    pub(crate) fn entry(self) -> Entry {
        protocol_of(self.scenario()).expect("a showcase is that of a protocol")
    }

    /// Returns the layer whose rules it shows. A mere choice of peers has none, and shows those of the protocol for news.
    pub(crate) fn layer(self) -> Layer {
        let Entry { guide, layer, .. } = self.entry();
        if guide.rules.is_empty() {
            Layer::Dissemination
        } else {
            layer
        }
    }

    /// Returns whether it is about who is alive or who is connected, and not about books.
    pub(crate) fn is_about_members(self) -> bool {
        let about = self.entry().about;
        about.is_about_members()
    }

    /// Returns the protocol after its own in the list of all; after the last one, the first.
    pub(crate) fn next(self) -> Entry {
        let listed = || {
            Purpose::ALL
                .into_iter()
                .flat_map(|purpose| entries().filter(move |entry| entry.guide.purpose == purpose))
        };
        let own = self.entry();
        listed()
            .chain(listed())
            .skip_while(|entry| *entry != own)
            .nth(1)
            .unwrap_or(own)
    }

    /// Returns the length of its rounds.
    fn round(self) -> Span {
        let mut room = Simulation::new(super::scenario::SEED);
        for given in self.scenario().set_up() {
            room.apply(&given.command)
                .expect("a test plays every built-in scenario");
        }
        room.round()
    }
}

/// Returns the protocol that a scenario is there to show.
fn protocol_of(scenario: &Scenario) -> Option<Entry> {
    entries().find(|entry| {
        entry.guide.scenario == scenario.slug
            || SUPERSEDED.contains(&(scenario.slug, entry.guide.scenario))
    })
}

/// Returns the commands in a text; none if it has anything else.
fn commands(text: &str) -> Vec<Command> {
    let command = |text| match parse(text).ok()??.line.statement {
        Statement::Do(command) => Some(command),
        _ => None,
    };
    let all: Option<Vec<Command>> = statements(text).map(|piece| command(piece.text)).collect();
    all.unwrap_or_default()
}

/// The timing of a room: its rounds and its latency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Timing {
    settings: Settings,
    /// The time within which nearly all messages arrive.
    latency: Span,
}

/// The reason why a timing does not suit a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Objection {
    pub sentence: String,
    /// The commands that give the room a timing that suits it.
    pub commands: Vec<Command>,
}

impl Timing {
    pub(crate) fn of(run: &Simulation) -> Self {
        Self {
            settings: *run.settings(),
            latency: run.network().links.latency().usual_most(),
        }
    }

    /// Returns why the room's timing would not suit these protocols; `None` if it would.
    pub(crate) fn objection(mut self, config: &ProtocolConfig) -> Option<Objection> {
        self.settings.take_round(config.round());
        let both: Vec<Entry> = entries().filter(|entry| entry.is_in(config)).collect();
        let sentence = both
            .iter()
            .rev()
            .find_map(|entry| self.complaint(entry, config))?;
        // The protocol with the shorter rounds decides, unless the room's own are shorter still.
        let in_rounds = both.iter().filter(|entry| entry.guide.needs_rounds);
        let wanted = in_rounds.map(|entry| Showcase::of(entry).round());
        let round = wanted.chain(self.settings.gossip()).min();
        let patience = both.iter().filter_map(|entry| {
            Some(entry.guide.patience?(
                config,
                round.unwrap_or(Span::from_secs(1)),
            ))
        });
        let soon = patience
            .chain(round)
            .min()
            .filter(|soon| self.is_late(*soon));
        let latency = soon.map(|soon| QUICK.min(Span::from_micros(soon.as_micros() / 4)));
        let latency = latency.map(Latency::Constant).map(Command::latency);
        let round = round.filter(|round| self.settings.gossip() != Some(*round));
        let commands = latency.into_iter().chain(round.map(Command::set_gossip));
        Some(Objection {
            sentence,
            commands: commands.collect(),
        })
    }

    /// Returns whether an answer may take longer than that.
    fn is_late(self, patience: Span) -> bool {
        self.latency + self.latency >= patience
    }

    fn complaint(self, entry: &Entry, config: &ProtocolConfig) -> Option<String> {
        let guide = entry.guide;
        let round = self.settings.gossip();
        let title = guide.title;
        if guide.needs_rounds && round.is_none() {
            return Some(format!("{title} works in rounds, and your room has none."));
        }
        let round = round.unwrap_or(Span::from_secs(1));
        if let Some(patience) = guide
            .patience
            .map(|patience| patience(config, round))
            .filter(|patience| self.is_late(*patience))
        {
            let latency = self.latency;
            return Some(format!(
                "{title} expects an answer within {patience}, but in your room one message takes up to {latency}."
            ));
        }
        let usual = guide.needs_rounds.then(|| Showcase::of(entry).round())?;
        let is_tedious = round.as_micros() >= TEDIOUS * usual.as_micros();
        is_tedious.then(|| {
            format!("{title} will be slow to watch: a round takes {round} in your room, and {usual} in its own scenario.")
        })
    }
}

#[cfg(test)]
mod tests;
