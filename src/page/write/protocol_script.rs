//! A built-in protocol as a script to read and to change: its draft, its room, and the faults that it is searched with.

use crate::base::rng::{Fingerprint, Seed};
use crate::command::Command;
use crate::protocol::Layer;
use crate::protocol::guide::{Entry, TeachingScript, entries};
use crate::runs::showcase::Showcase;
use crate::search::Faults;
use crate::teaching::exercise::PROTOCOL_NAME;

/// A line for each script: its file, and the hash of each text that it has had in a release or has now.
const RELEASED: &str = include_str!("released_scripts.txt");

fn hash(code: &str) -> String {
    let mut hash = Fingerprint::new(Seed(0));
    hash.add_text(code.trim());
    hash.to_string()
}

/// Returns whether some code is a released text of the script whose text is now `current`.
pub(super) fn is_unedited(code: &str, current: &str) -> bool {
    let hashes = [hash(code), hash(current)];
    RELEASED
        .lines()
        .any(|line| hashes.iter().all(|hash| line.contains(hash)))
}

/// A built-in protocol that has a script.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ProtocolScript {
    /// Its index among all protocols.
    pub(crate) index: usize,
    entry: Entry,
    script: TeachingScript,
}

impl PartialEq for ProtocolScript {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index
    }
}

impl Eq for ProtocolScript {}

impl ProtocolScript {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        entries().enumerate().filter_map(|(index, entry)| {
            let script = entry.guide.script?;
            Some(Self {
                index,
                entry,
                script,
            })
        })
    }

    pub(crate) fn of(entry: &Entry) -> Option<Self> {
        Self::all().find(|it| it.entry == *entry)
    }

    pub(crate) fn title(self) -> &'static str {
        self.entry.guide.title
    }

    /// Returns the name of its draft, by which a stored draft is known to be of this protocol.
    pub(super) fn draft_name(self) -> String {
        format!("{} as a script", self.title())
    }

    pub(super) fn code(self) -> &'static str {
        self.script.code
    }

    pub(crate) fn faults(self) -> Faults {
        let faults = self.script.faults.map(Faults::parse);
        faults.map_or_else(Faults::default, |it| {
            it.expect("a test reads the faults of every script")
        })
    }

    /// Returns the items of the list that the script ends with.
    pub(crate) fn things_to_try(self) -> impl Iterator<Item = &'static str> {
        self.code()
            .lines()
            .filter_map(|line| line.strip_prefix("// - "))
    }

    /// Returns the protocol's scenario as a file in which the nodes run some code instead.
    pub(crate) fn room(self, code: &str) -> String {
        let script = Command::Script {
            name: PROTOCOL_NAME.to_owned(),
            text: code.trim_end().to_owned(),
        };
        let mut script = Some(script.to_string());
        let mut lines = vec![format!("# {}", self.draft_name())];
        for line in Showcase::of(&self.entry)
            .scenario()
            .text
            .lines()
            .filter(|it| !it.starts_with('#'))
        {
            if line.starts_with("new ") {
                lines.extend(script.take());
            }
            // A script replaces only the protocol for news. The built-in detector has to be silent.
            let is_detector =
                line.starts_with("protocol ") && self.entry.layer == Layer::Membership;
            lines.push(
                if is_detector {
                    "protocol flooding over fixed"
                } else {
                    line
                }
                .to_owned(),
            );
        }
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests;
