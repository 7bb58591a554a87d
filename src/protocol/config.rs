//! The choice of protocols and their options, written as the arguments of the command `protocol`.

use std::fmt;

use super::{CustomProtocol, Dissemination, Membership, ProtocolInfo, Question};
use crate::base::time::Span;
use crate::protocol::settings::{CACHE, FORGET, SWITCHES, SettingId, TTL};

use parse::split_version;
pub(crate) use parse::{forms, numbered_words, own_rounds, words_after};

mod conflicts;
mod parse;

/// The label of the option that chooses a [`Profile`].
const PROFILE: &str = "profile";
/// The maximum number of options of a protocol.
pub(crate) const OPTIONS_MAX: usize = 17;

/// An option of a protocol.
#[derive(Debug)]
pub(crate) struct ProtocolOption {
    /// The word before the value, if the value is unclear without it: `ties` in `ties first`.
    pub label: &'static str,
    /// The possible values; the first one is the default.
    pub words: &'static [&'static str],
    /// Other names of the first word, as other systems call the option. Letter case, `-` and `_` are ignored.
    pub also: &'static [&'static str],
    /// The minimum, maximum and default of the number that follows the word, if there is one: `counter 2`.
    pub number: Option<(u32, u32, u32)>,
    /// The effect of the option, shown to the user.
    pub is: &'static str,
}

impl ProtocolOption {
    /// Describes an option with these values, or a single word before a number.
    pub(super) const fn new(words: &'static [&'static str]) -> Self {
        Self {
            label: "",
            words,
            also: &[],
            number: None,
            is: "",
        }
    }

    /// Adds a word before the values.
    pub(super) const fn labelled(self, label: &'static str) -> Self {
        Self { label, ..self }
    }

    /// Adds other names.
    pub(super) const fn also(self, also: &'static [&'static str]) -> Self {
        Self { also, ..self }
    }

    /// Adds a number with its limits and its default.
    pub(super) const fn number(self, min: u32, max: u32, default_setting: u32) -> Self {
        let number = Some((min, max, default_setting));
        Self { number, ..self }
    }

    /// Adds its effect.
    pub(super) const fn is(self, is: &'static str) -> Self {
        Self { is, ..self }
    }

    /// Returns the index of one of its words. Only for constants, where a wrong word is an error of the compiler.
    pub(super) const fn word_index(&self, word: &str) -> usize {
        let mut at = 0;
        while !self.words[at].eq_ignore_ascii_case(word) {
            at += 1;
        }
        at
    }

    /// Returns a value as it is written in a command: `push`, `counter 2`, `ties first`.
    pub(crate) fn write(&self, (word, number): (usize, u32)) -> String {
        let number = self.number.map(|_| format!(" {number}"));
        self.after_label(self.words[word]) + &number.unwrap_or_default()
    }

    /// Returns the possible values for the help: `push|pull|push-pull`.
    pub(crate) fn choices(&self) -> String {
        let number = if self.number.is_some() { " K" } else { "" };
        self.after_label(&self.words.join(&format!("{number}|"))) + number
    }

    /// Returns a text after the label, if there is one.
    fn after_label(&self, text: &str) -> String {
        format!("{} {text}", self.label).trim_start().to_owned()
    }
}

/// Returns the index of an option by its label, or by its first word if it has none. Only for constants, where a wrong name is an error
/// of the compiler.
pub(super) const fn option_index(options: &[ProtocolOption], name: &str) -> usize {
    let mut at = 0;
    loop {
        let label = if options[at].label.is_empty() {
            options[at].words[0]
        } else {
            options[at].label
        };
        if label.eq_ignore_ascii_case(name) {
            return at;
        }
        at += 1;
    }
}

/// Defaults under a common name, like memberlist's `wan`.
#[derive(Debug)]
pub(crate) struct Profile {
    /// The default round length.
    pub round: Span,
    /// The defaults that differ from those of the options, by the option's first word: a number, or the index of another word.
    pub numbers: &'static [(&'static str, u32)],
}

/// The dissemination protocol and the membership protocol of a run, with their options.
#[derive(Clone, Copy, Debug)]
pub struct ProtocolConfig {
    dissemination: u8,
    membership: u8,
    /// The chosen word and number of each option, by layer.
    options: [OptionValues; 2],
    /// The name of the [custom protocol](CustomProtocol), if it is one.
    custom: CustomName,
    /// The versions with which the run was made. Every run uses the current versions; these only serve to
    /// [note](Self::corrected) a difference.
    made_with: [u8; 2],
    /// Whether it comes from a line without `over`, which keeps the room's membership. Until [`after`](Self::after) has filled that
    /// in, the default stands in its place.
    keeps_membership: bool,
}

impl PartialEq for ProtocolConfig {
    /// Ignores the versions with which the runs were made.
    fn eq(&self, other: &Self) -> bool {
        (self.numbers(), self.options, self.custom)
            == (other.numbers(), other.options, other.custom)
            && self.keeps_membership == other.keeps_membership
    }
}

impl Eq for ProtocolConfig {}

/// The chosen word and number of each option of a layer, in two arrays because that is smaller.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct OptionValues {
    words: [u8; OPTIONS_MAX],
    numbers: [u32; OPTIONS_MAX],
}

impl OptionValues {
    fn set(&mut self, index: usize, (word, number): (usize, u32)) {
        self.words[index] = u8::try_from(word).unwrap_or_default();
        self.numbers[index] = number;
    }
}

/// The name of a custom protocol, filled up with zeros; empty if it is not known yet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct CustomName([u8; 24]);

impl CustomName {
    /// Returns a name without the characters that it cannot have.
    fn new(name: &str) -> Self {
        let is_allowed = |byte: &u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
        let mut bytes = [0; 24];
        for (byte, slot) in name.bytes().filter(is_allowed).zip(&mut bytes) {
            *slot = byte;
        }
        Self(bytes)
    }

    fn as_str(&self) -> &str {
        let text = std::str::from_utf8(&self.0).unwrap_or_default();
        text.trim_end_matches('\0')
    }
}

/// The layers of a node, each with its own protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layer {
    /// The spread of news.
    Dissemination,
    /// The choice of peers.
    Membership,
}

impl Default for ProtocolConfig {
    /// Returns the protocols of the exercise.
    fn default() -> Self {
        Self::of(0)
    }
}

impl ProtocolConfig {
    /// Returns the dissemination protocol with that number over the exercise's membership protocol, with default
    /// options.
    #[must_use]
    pub(crate) fn of(dissemination: u8) -> Self {
        let both = [
            &Dissemination::ALL_WITH_CUSTOM[usize::from(dissemination)],
            &Membership::ALL[0],
        ];
        Self {
            dissemination,
            membership: 0,
            options: both.map(ProtocolInfo::default_values),
            custom: CustomName::default(),
            made_with: both.map(|about| about.version),
            keeps_membership: false,
        }
    }

    /// Returns a protocol of another crate over the exercise's membership protocol.
    #[must_use]
    pub(crate) fn custom(protocol: &dyn CustomProtocol) -> Self {
        // It comes after the built-in ones.
        let number = u8::try_from(Dissemination::ALL.len()).unwrap_or_default();
        Self {
            custom: CustomName::new(protocol.name()),
            ..Self::of(number)
        }
    }

    /// Returns whether a text can be the name of a custom protocol.
    pub(crate) fn is_custom_name(name: &str) -> bool {
        !name.is_empty() && CustomName::new(name).as_str() == name
    }

    /// Returns it with another value for an option. `option` and `word` are indices; `number` is clamped to its bounds.
    #[must_use]
    pub(crate) fn with(mut self, layer: Layer, option: usize, word: usize, number: u32) -> Self {
        let number = match self.about_layer(layer).options[option].number {
            Some((min, max, _)) => number.clamp(min, max),
            None => 0,
        };
        self.options[layer as usize].set(option, (word, number));
        self
    }

    /// Returns it with another number for an option word, which it also selects: `counter 3`.
    ///
    /// # Errors
    /// Returns one sentence if there is no such word or the number is out of bounds.
    pub(crate) fn with_number(self, word: &str, number: u32) -> Result<Self, String> {
        for layer in [Layer::Dissemination, Layer::Membership] {
            for (index, option) in self.about_layer(layer).options.iter().enumerate() {
                let which = option.words.iter().position(|known| *known == word);
                if let (Some(which), Some((min, max, _))) = (which, option.number) {
                    return if (min..=max).contains(&number) {
                        Ok(self.with(layer, index, which, number))
                    } else {
                        Err(format!(
                            "{word} needs a number from {min} to {max}, not {number}"
                        ))
                    };
                }
            }
        }
        let name = self.about().name;
        let members = self.about_membership().name;
        Err(format!("{name} over {members} has no {word}"))
    }

    /// Returns it over the membership protocol with that number, with default options.
    #[must_use]
    pub(crate) fn over(mut self, membership: u8) -> Self {
        self.membership = membership;
        self.keeps_membership = false;
        self.options[1] = self.about_membership().default_values();
        self.made_with[1] = self.about_membership().version;
        self
    }

    /// Returns it with the membership protocol of another configuration and its options.
    #[must_use]
    pub(crate) fn over_that_of(mut self, other: &Self) -> Self {
        self.membership = other.membership;
        self.options[1] = other.options[1];
        self.made_with[1] = other.made_with[1];
        self.keeps_membership = other.keeps_membership;
        self
    }

    /// Returns what a room runs after this choice, if it ran `before` until then.
    #[must_use]
    pub(crate) fn after(self, before: &Self) -> Self {
        if self.keeps_membership {
            self.over_that_of(before)
        } else {
            self
        }
    }

    /// Returns whether it leaves the choice of the membership protocol to the room.
    pub(crate) fn keeps_membership(&self) -> bool {
        self.keeps_membership
    }

    /// Returns whether both have the same protocol for news, with the same options.
    pub(crate) fn has_news_protocol_of(&self, other: &Self) -> bool {
        self.over_that_of(other) == *other
    }

    /// Returns the name of its membership protocol, for a sentence.
    pub(crate) fn membership_name(&self) -> &'static str {
        if self.keeps_membership {
            "the room's membership protocol"
        } else {
            self.about_membership().name
        }
    }

    /// Returns the value of an option as it follows its label: `3`, `pull` or `counter 3`.
    pub(crate) fn option_in_words(&self, layer: Layer, index: usize) -> String {
        let option = &self.about_layer(layer).options[index];
        let (word, number) = self.option(layer, index);
        match (option.words, option.number) {
            ([_], Some(_)) => number.to_string(),
            (words, Some(_)) => format!("{} {number}", words[word]),
            (words, None) => words[word].to_owned(),
        }
    }

    /// Returns the description of the protocol of a layer.
    pub(crate) fn about_layer(&self, layer: Layer) -> &'static ProtocolInfo {
        match layer {
            Layer::Dissemination => self.about(),
            Layer::Membership => self.about_membership(),
        }
    }

    /// Returns the description of the dissemination protocol.
    pub(crate) fn about(&self) -> &'static ProtocolInfo {
        &Dissemination::ALL_WITH_CUSTOM[usize::from(self.dissemination)]
    }

    /// Returns the question that the dissemination protocol sets.
    pub(crate) fn question(&self) -> Question {
        Dissemination::QUESTIONS[usize::from(self.dissemination)]
    }

    /// Returns the description of the membership protocol.
    pub(crate) fn about_membership(&self) -> &'static ProtocolInfo {
        &Membership::ALL[usize::from(self.membership)]
    }

    /// Returns it with the name of the run's custom protocol, if it uses one.
    ///
    /// # Errors
    /// Returns one sentence without a full stop if the run has no custom protocol, or another one.
    pub(crate) fn with_custom(self, given: Option<&dyn CustomProtocol>) -> Result<Self, String> {
        let given = given.map(|protocol| CustomName::new(protocol.name()));
        match (self.custom.as_str(), given) {
            _ if !self.about().is_custom => Ok(self),
            (name, Some(custom)) if name.is_empty() || custom == self.custom => {
                Ok(Self { custom, ..self })
            }
            ("", _) => Err("this program has no custom protocol; choose another one".to_owned()),
            (name, _) => Err(format!(
                "this run needs the protocol {name}, which is part of another program; open the run there"
            )),
        }
    }

    /// Returns the effect of the command: "lets every node run rumor, push, feedback, counter 2, over everyone".
    pub(crate) fn meaning(&self) -> String {
        let about = self.about();
        let (used, notes) = self.settled();
        let options = |layer| -> String {
            let all = self.about_layer(layer).options.iter().enumerate();
            all.map(|(index, option)| format!(", {}", option.write(used.option(layer, index))))
                .collect()
        };
        let notes: String = notes.iter().map(|note| format!("; {note}")).collect();
        let round = self.round();
        let round = round.map(|round| format!(", in rounds of {round} unless set"));
        format!(
            "lets every node run {}{}{}, over {}{}{}{notes}",
            about.name,
            self.custom_name(),
            options(Layer::Dissemination),
            self.membership_name(),
            options(Layer::Membership),
            round.unwrap_or_default()
        )
    }

    /// Returns the numbers of the dissemination protocol and the membership protocol.
    pub(crate) fn numbers(&self) -> (u8, u8) {
        (self.dissemination, self.membership)
    }

    /// Returns the value of an option: the index of the chosen word, and the number that follows it.
    pub(crate) fn option(&self, layer: Layer, number: usize) -> (usize, u32) {
        let chosen = &self.options[layer as usize];
        (chosen.words[number].into(), chosen.numbers[number])
    }

    /// Returns the words that keep the membership protocol in a command, after a space; nothing for the default.
    pub(crate) fn membership_words(&self) -> String {
        if self.membership == 0 {
            return String::new();
        }
        let options = fmt::from_fn(|f| self.write_options(Layer::Membership, f));
        format!(" over {}{options}", self.about_membership().name)
    }

    /// Returns what it has that another lacks: the names of its protocols, or of their options.
    pub(crate) fn difference(&self, other: &Self) -> Vec<String> {
        [Layer::Dissemination, Layer::Membership]
            .map(|layer| self.layer_difference(other, layer))
            .concat()
    }

    fn layer_difference(&self, other: &Self, layer: Layer) -> Vec<String> {
        let about = self.about_layer(layer);
        if about.name != other.about_layer(layer).name {
            return vec![about.display_name().to_owned()];
        }

        let options = about.options.iter().enumerate();
        let different =
            options.filter(|(index, _)| self.option(layer, *index) != other.option(layer, *index));
        different
            .map(|(index, option)| option.write(self.option(layer, index)))
            .collect()
    }

    /// Returns the profile of a layer's protocol, if it has any.
    fn profile(&self, layer: Layer) -> Option<&'static Profile> {
        let about = self.about_layer(layer);
        let index = about
            .options
            .iter()
            .position(|option| option.label == PROFILE)?;
        about.profiles.get(self.option(layer, index).0)
    }

    /// Returns the default value of an option, which may depend on the profile.
    pub(super) fn default_value(&self, layer: Layer, index: usize) -> (usize, u32) {
        let option = &self.about_layer(layer).options[index];
        let mut numbers = self
            .profile(layer)
            .into_iter()
            .flat_map(|profile| profile.numbers);
        let preset = numbers.find(|(word, _)| *word == option.words[0]);
        match (option.number, preset) {
            (Some((.., default_setting)), None) => (0, default_setting),
            (Some(_), Some((_, number))) => (0, *number),
            (None, word) => (word.map_or(0, |(_, word)| *word as usize), 0),
        }
    }

    /// Returns the name of the custom protocol with a space before it, if it is one.
    fn custom_name(&self) -> String {
        match self.custom.as_str() {
            "" => String::new(),
            name => format!(" {name}"),
        }
    }

    fn write_options(&self, layer: Layer, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, option) in self.about_layer(layer).options.iter().enumerate() {
            let chosen = self.option(layer, index);
            // Defaults are omitted for options with a single word or a label.
            let is_plain = option.label.is_empty() && option.words.len() > 1;
            if is_plain || chosen != self.default_value(layer, index) {
                write!(f, " {}", option.write(chosen))?;
            }
        }
        Ok(())
    }

    /// Returns notes, in one sentence without a full stop each: one for each protocol that was corrected since the run
    /// was made, and one for each number that was changed because of a conflict.
    pub(crate) fn corrected(&self) -> impl Iterator<Item = String> {
        let both = [self.about(), self.about_membership()].into_iter();
        let older = both
            .zip(self.made_with)
            .filter(|(about, made_with)| *made_with < about.version);
        let corrected = older.map(|(about, made_with)| {
            format!(
                "this run was made with version {made_with} of {}, which has been corrected since; it may go differently now",
                about.name
            )
        });
        corrected.chain(self.settled().1)
    }

    /// Returns the versions that a link to a scenario has to state, like `rumor@2`. Versions that are assumed without a
    /// statement are omitted.
    pub(crate) fn versions(&self) -> impl Iterator<Item = String> {
        let both = [self.about(), self.about_membership()].into_iter();
        let corrected = both.filter(|about| about.version != about.unsaid_version);
        corrected.map(|about| format!("{}@{}", about.name, about.version))
    }

    /// Returns it marked as made with these [versions](Self::versions).
    ///
    /// # Errors
    /// Returns one sentence if a version is invalid or newer than the current one.
    pub(crate) fn made_with(mut self, versions: &[String]) -> Result<Self, String> {
        for layer in [Layer::Dissemination, Layer::Membership] {
            let about = self.about_layer(layer);
            let mut said = versions.iter().map(|version| split_version(version));
            let stated = said.find(|(name, _)| *name == about.name);
            self.made_with[layer as usize] = match stated.and_then(|(_, version)| version) {
                Some(version) => about.read_version(version)?,
                None => about.unsaid_version,
            };
        }
        Ok(self)
    }

    /// Returns the default round length of its protocols, if they have their own.
    pub(crate) fn round(&self) -> Option<Span> {
        let round_of = |layer| match self.profile(layer) {
            Some(profile) => Some(profile.round),
            None => self.about_layer(layer).round,
        };
        round_of(Layer::Dissemination).or(round_of(Layer::Membership))
    }

    /// Returns the effect of answers that take longer than a round, if there is one.
    pub(crate) fn of_late_answers(&self) -> Option<&'static str> {
        let late_answers = self.about_membership().late_answers;
        late_answers.or(self.about().late_answers)
    }

    /// Returns whether a setting is known to mean nothing to its protocol for news.
    pub(crate) fn ignores(&self, setting: SettingId) -> bool {
        let about = self.about();
        !about.floods
            && (SWITCHES.contains(&setting)
                || [TTL, CACHE, FORGET].contains(&setting) && !about.is_custom)
    }

    /// Returns whether nodes add the nodes that they hear of to their peers.
    #[inline]
    pub(crate) fn learns_peers(&self) -> bool {
        self.about_membership().learns_peers
    }

    /// Returns whether every node knows all others without any messages.
    #[inline]
    pub(crate) fn knows_everybody(&self) -> bool {
        self.about_membership().knows_everybody
    }
}

impl ProtocolInfo {
    /// Returns the default values of its options.
    fn default_values(&self) -> OptionValues {
        let mut chosen = OptionValues::default();
        for (option, chosen) in self.options.iter().zip(&mut chosen.numbers) {
            *chosen = option
                .number
                .map_or(0, |(.., default_setting)| default_setting);
        }
        chosen
    }
}

impl fmt::Display for ProtocolConfig {
    /// Formats it as in a recording: with the version of the dissemination protocol, and with that of the membership
    /// protocol if it differs from the one that is assumed without a statement. Plain
    /// options are always written, others only if they differ from the default.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let about = self.about();
        // With a version, a line without `over` would mean the default membership.
        if self.keeps_membership {
            write!(f, "{}{}", about.name, self.custom_name())?;
            return self.write_options(Layer::Dissemination, f);
        }
        write!(f, "{}@{}{}", about.name, about.version, self.custom_name())?;
        self.write_options(Layer::Dissemination, f)?;
        let members = self.about_membership();
        let is_implied_version = members.version == members.unsaid_version;
        if self.membership == 0 && is_implied_version {
            return Ok(());
        }
        write!(f, " over {}", members.name)?;
        if !is_implied_version {
            write!(f, "@{}", members.version)?;
        }
        self.write_options(Layer::Membership, f)
    }
}

#[cfg(test)]
mod tests;
