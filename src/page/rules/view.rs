//! What is shown of the rules.

use std::rc::Rc;

use crate::page::rules::acting_rules::ActingRules;
use crate::page::rules::rule_numbers::RuleNumbers;
use crate::page::rules::switches::Switches;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct RulesView {
    /// The protocol whose rules the room is about; `None` for a script.
    pub entry: Option<Entry>,
    /// Its title and its rules, under the options with which it runs.
    pub title: &'static str,
    pub texts: Vec<&'static str>,
    /// The switches of flooding's rules, in free play and in its own scenario.
    pub switches: Option<Rc<Switches>>,
    pub fold: RulesFold,
    /// The numbers that the user can change there.
    pub numbers: Rc<RuleNumbers>,
    /// The rules that act at present, unless an exchange is followed.
    pub acting: ActingRules,
    /// The numbers of the rules that have decided a puzzle.
    pub lit: Vec<u8>,
    /// What the user has done to break the protocol, in the words of its scenario.
    pub done_task: Option<&'static str>,
}

/// How much of the rules is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum RulesFold {
    #[default]
    Absent,
    /// Only their heading.
    Folded,
    /// All of them, if that leaves the picture enough space.
    OpenIfTheyFit,
    Open,
}

impl RulesView {
    /// Sets the protocol whose rules the room is about.
    pub(crate) fn set(&mut self, entry: Option<Entry>, config: &ProtocolConfig) {
        self.entry = entry;
        self.title = entry.map_or("", |entry| entry.title(config));
        self.texts = entry.map(|entry| entry.rules(config)).unwrap_or_default();
    }

    /// Returns the rules that have decided a puzzle, each with its number.
    pub(crate) fn quoted(&self) -> Vec<String> {
        let lit = (1..)
            .zip(&self.texts)
            .filter(|(number, _)| self.lit.contains(number));
        lit.map(|(number, rule)| format!("Rule {number}: {rule}"))
            .collect()
    }
}
