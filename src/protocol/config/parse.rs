//! Reading the arguments of the command `protocol`, and help for writing them.

use std::fmt;

use super::{CustomName, Layer, PROFILE, ProtocolConfig, ProtocolOption};
use crate::base::text::{joined, nearest, printable};
use crate::protocol::{Dissemination, Membership, ProtocolInfo};

/// An error in the arguments of `protocol`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConfigError {
    /// The index of the wrong word. If a word is missing at the end, it is the number of words.
    pub word: usize,
    /// The problem and its solution in one sentence, without a full stop.
    pub sentence: String,
}

impl std::error::Error for ConfigError {}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence)
    }
}

/// Returns the number of the protocol with that name. The name must not contain a version.
pub(super) fn named(all: &[ProtocolInfo], name: &str) -> Option<u8> {
    let index = all.iter().position(|about| about.name == name)?;
    u8::try_from(index).ok()
}

/// Returns whether two names are equal apart from letter case, `-` and `_`: `D_low` and `dlow`.
fn is_same(one: &str, other: &str) -> bool {
    let letters = |name: &str| name.replace(['-', '_'], "").to_lowercase();
    one == other || letters(one) == letters(other)
}

/// Splits `plumtree@2` into the name and the version.
pub(super) fn split_version(word: &str) -> (&str, Option<&str>) {
    let parts = word.split_once('@');
    parts.map_or((word, None), |(name, version)| (name, Some(version)))
}

pub(super) fn names(all: &[ProtocolInfo]) -> String {
    let names: Vec<&str> = all.iter().map(|about| about.name).collect();
    joined(&names, "and")
}

/// Returns every form of the command `protocol` with its description.
pub(crate) fn forms() -> impl Iterator<Item = (String, &'static str)> {
    let form = |before: &str, about: &ProtocolInfo| {
        let options = about.options.iter();
        let options: String = options
            .map(|option| format!(" [{}]", option.choices()))
            .collect();
        (format!("{before} {}{options}", about.name), about.is)
    };
    let ways = Dissemination::ALL.iter().map(|about| ("protocol", about));
    let members = Membership::ALL
        .iter()
        .map(|about| ("protocol NAME over", about));
    ways.chain(members)
        .map(move |(before, about)| form(before, about))
}

/// Returns the protocols that have their own round length, like `swim 1s`.
pub(crate) fn own_rounds() -> impl Iterator<Item = String> {
    let all = Dissemination::ALL.iter().chain(Membership::ALL);
    all.filter_map(|about| Some(format!("{} {}", about.name, about.round?)))
}

/// Returns the option words that a number follows. A word occurs once for each protocol that has it.
pub(crate) fn numbered_words() -> impl Iterator<Item = &'static str> {
    let all = Dissemination::ALL.iter().chain(Membership::ALL);
    let options = all.flat_map(|about| about.options);
    let numbered = options.filter(|option| option.number.is_some());
    numbered.flat_map(|option| option.words).copied()
}

/// Returns the words that can follow `protocol` and these words.
pub(crate) fn words_after(words: &[&str]) -> Vec<&'static str> {
    let names = |all: &'static [ProtocolInfo]| all.iter().map(|about| about.name).collect();
    let Some((name, mut rest)) = words.split_first() else {
        return names(Dissemination::ALL);
    };
    let find = |all: &'static [ProtocolInfo], word: &str| {
        all.iter().find(|about| about.name == split_version(word).0)
    };
    let Some(about) = find(Dissemination::ALL, name) else {
        return Vec::new();
    };
    let mut open: Vec<&'static ProtocolOption> = about.options.iter().collect();
    let mut members: Option<&'static ProtocolInfo> = None;
    while let Some(&word) = rest.first() {
        if word == "over" {
            let Some(name) = rest.get(1) else {
                return names(Membership::ALL);
            };
            let Some(about) = find(Membership::ALL, name) else {
                return Vec::new();
            };
            open.splice(0..0, about.options);
            members = Some(about);
            rest = &rest[2..];
            continue;
        }
        let of_members = members.map(|members| (members, members.parse_option(rest)));
        let found = match of_members {
            Some((members, Ok(found))) => (members, Ok(found)),
            _ => (about, about.parse_option(rest)),
        };
        match found {
            (about, Ok((index, _, read))) => {
                open.retain(|option| !std::ptr::eq(*option, &about.options[index]));
                rest = &rest[read..];
            }
            // A label that still needs its value.
            (_, Err(_)) => {
                let labelled = open.iter().find(|option| option.label == word);
                return labelled.map_or_else(Vec::new, |option| option.words.to_vec());
            }
        }
    }
    let first = |option: &'static ProtocolOption| match option.label {
        "" => option.words,
        _ => std::slice::from_ref(&option.label),
    };
    let words = open.into_iter().flat_map(first).copied();
    words.chain(members.is_none().then_some("over")).collect()
}

impl ProtocolConfig {
    /// Parses the arguments of `protocol`: `rumor push feedback counter 2 over everyone`.
    ///
    /// Without `over`, the room keeps its membership protocol. But a dissemination protocol with a version comes from a recording,
    /// which leaves out the default membership, and the [first version](ProtocolInfo::unsaid_version) of any other.
    /// Numbers may [conflict](Self::conflict) with each other.
    ///
    /// # Errors
    /// Returns the first invalid word with the possible ones.
    pub(crate) fn read(words: &[&str]) -> Result<Self, ConfigError> {
        let wrong = |word, sentence| ConfigError { word, sentence };
        let (name, version) = split_version(words.first().copied().unwrap_or_default());
        let Some(which) = named(Dissemination::ALL_WITH_CUSTOM, name) else {
            let all = names(Dissemination::ALL);
            let why = if named(Membership::ALL, name).is_some() {
                let example = Dissemination::ALL[0].name;
                format!(
                    "{name} is a membership protocol, and follows one for news, as in protocol {example} over {name}; there are {all}"
                )
            } else {
                format!("there is no protocol {name}; there are {all}")
            };
            return Err(wrong(0, why));
        };
        let mut choice = Self::of(which);
        let about = choice.about();
        let mut has_members = false;
        let mut written = Vec::new();
        if let Some(version) = version {
            choice.made_with = [
                about.read_version(version).map_err(|why| wrong(0, why))?,
                choice.about_membership().unsaid_version,
            ];
        }
        let mut at = 1;
        if let Some(name) = words
            .get(1)
            .filter(|word| about.is_custom && **word != "over")
        {
            choice.custom = CustomName::new(name);
            if choice.custom.as_str() != *name {
                let form = "a name of up to 24 small letters, digits and hyphens";
                return Err(wrong(1, format!("{} should be {form}", printable(name))));
            }
            at = 2;
        }
        while let Some(&word) = words.get(at) {
            if word == "over" {
                let (name, given_version) =
                    split_version(words.get(at + 1).copied().unwrap_or_default());
                let membership = named(Membership::ALL, name).ok_or_else(|| {
                    let all = names(Membership::ALL);
                    wrong(at + 1, format!("over must be followed by one of {all}"))
                })?;
                choice = choice.over(membership);
                let members = choice.about_membership();
                if let Some(given_version) = given_version {
                    let parsed_version = members.read_version(given_version);
                    choice.made_with[1] = parsed_version.map_err(|why| wrong(at + 1, why))?;
                } else if version.is_some() {
                    choice.made_with[1] = members.unsaid_version;
                }
                has_members = true;
                at += 2;
                continue;
            }
            let rest = &words[at..];
            let of_members = choice.about_membership().parse_option(rest);
            let (layer, found) = match (has_members, about.parse_option(rest)) {
                // After the name of a membership protocol, its options take precedence.
                (true, found)
                    if of_members.is_ok() || found.is_err() && is_deeper(&of_members, &found) =>
                {
                    (Layer::Membership, of_members)
                }
                (_, found) => (Layer::Dissemination, found),
            };
            let (number, chosen, read) = found.map_err(|(more, why)| wrong(at + more, why))?;
            choice.options[layer as usize].set(number, chosen);
            written.push((layer, number));
            if choice.about_layer(layer).options[number].label == PROFILE {
                choice.adopt_profile(layer, &written);
            }
            at += read;
        }
        if version.is_some() {
            return Ok(choice);
        }
        choice.keeps_membership = !has_members;
        Ok(choice.adapt_defaults(written))
    }

    /// Returns the configuration with another word for an option. A profile brings its defaults.
    pub(crate) fn with_word(self, layer: Layer, option: usize, word: usize) -> Self {
        let (_, number) = self.option(layer, option);
        let mut config = self.with(layer, option, word, number);
        if self.about_layer(layer).options[option].label == PROFILE {
            config.adopt_profile(layer, &[(layer, option)]);
        }
        config
    }

    /// Gives the options of a layer that are not `written` the defaults of its profile.
    fn adopt_profile(&mut self, layer: Layer, written: &[(Layer, usize)]) {
        for index in 0..self.about_layer(layer).options.len() {
            if !written.contains(&(layer, index)) {
                let usual = self.default_value(layer, index);
                self.options[layer as usize].set(index, usual);
            }
        }
    }
}

impl ProtocolOption {
    /// Returns the index of a word, which may be written with one of the other names.
    pub(super) fn place(&self, written: &str) -> Option<usize> {
        let is_written = |word: &&str| is_same(word, written);
        let also = || self.also.iter().any(is_written).then_some(0);
        self.words.iter().position(is_written).or_else(also)
    }
}

/// The result of parsing an option: its index, its value and the number of words read. The error contains the offset of
/// the wrong word and the reason.
type ParsedOption = Result<(usize, (usize, u32), usize), (usize, String)>;

/// Returns whether `one` is an error after more valid words than `other`, or after as many and with a suggestion.
fn is_deeper(one: &ParsedOption, other: &ParsedOption) -> bool {
    let depth = |found: &ParsedOption| {
        let (more, why) = found.as_ref().err()?;
        Some((*more, why.ends_with('?')))
    };
    depth(one) > depth(other)
}

impl ProtocolInfo {
    /// Parses the version with which a run was made.
    pub(super) fn read_version(&self, version: &str) -> Result<u8, String> {
        let name = self.name;
        let current_version = self.version;
        match version.parse::<u32>() {
            Ok(newer) if newer > current_version.into() => Err(format!(
                "this run was made with version {newer} of {name}, and this Watercooler has version {current_version}; \
                 open it with the newest one"
            )),
            Ok(version) if version > 0 => Ok(u8::try_from(version).unwrap_or(current_version)),
            _ => Err(format!(
                "{name}@{} should be like {name}@{current_version}: a name and its version",
                printable(version)
            )),
        }
    }

    /// Parses one option at the start of `words`.
    fn parse_option(&self, words: &[&str]) -> ParsedOption {
        let word = words[0];
        for (index, option) in self.options.iter().enumerate() {
            let label = usize::from(!option.label.is_empty());
            if label == 1 && option.label != word {
                continue;
            }
            let chosen = words.get(label).copied().unwrap_or_default();
            let Some(which) = option.place(chosen) else {
                if label == 1 {
                    let words = option.words.join(" or ");
                    return Err((1, format!("{word} must be followed by {words}")));
                }
                continue;
            };
            let Some((least, most, _)) = option.number else {
                return Ok((index, (which, 0), label + 1));
            };
            let number = words.get(label + 1).and_then(|number| number.parse().ok());
            let number = number.filter(|number| (least..=most).contains(number));
            let why = || format!("{chosen} needs a number from {least} to {most}");
            let number = number.ok_or_else(|| (label + 1, why()))?;
            return Ok((index, (which, number), label + 2));
        }
        Err((0, self.no_option(word)))
    }

    /// Returns the sentence for a word that is none of its options.
    fn no_option(&self, word: &str) -> String {
        let name = self.name;
        let choices: Vec<String> = self.options.iter().map(ProtocolOption::choices).collect();
        let known = self.options.iter().flat_map(|option| match option.label {
            "" => option.words.iter().chain(option.also),
            _ => std::slice::from_ref(&option.label).iter().chain(&[]),
        });
        match nearest(word, known.copied()) {
            Some(near) => format!("{name} has no option {word}. Did you mean {near}?"),
            None if choices.is_empty() => format!(
                "{name} has no options; only a membership protocol can follow: over {}",
                names(Membership::ALL)
            ),
            None => format!(
                "{name} has no option {word}; its options are {}",
                choices.join(", ")
            ),
        }
    }
}
