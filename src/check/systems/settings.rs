//! The settings in effect: the user's values, the defaults of the chosen profile, and the vendor's bounds.

use super::{Amount, Configuration, Found, Key, System};

impl System {
    /// Returns the setting with that name, that end of a name, or that concept.
    pub(crate) fn setting(&self, name: &str) -> Option<&Key> {
        let ends = |own: &&str| {
            own.strip_suffix(name)
                .is_some_and(|rest| rest.ends_with('.'))
        };
        let keys = || self.keys.iter();
        keys()
            .find(|key| key.names.contains(&name))
            .or_else(|| keys().find(|key| key.concept.is_some_and(|own| own.name == name)))
            .or_else(|| keys().find(|key| key.names.iter().any(ends)))
    }

    /// Returns the traits of one of its settings. The table of systems explains them.
    pub(super) fn traits(&self, key: &Key) -> impl Iterator<Item = &'static str> + use<> {
        let at = self.keys.iter().position(|own| std::ptr::eq(own, key));
        at.map_or("", |at| self.traits[at]).split_whitespace()
    }

    pub(super) fn has_trait(&self, key: &Key, name: &str) -> bool {
        self.traits(key).any(|own| own == name)
    }
}

impl Configuration {
    /// Returns the value in effect: the user's if it was understood, otherwise the [default](Self::default_amount).
    pub(crate) fn amount(&self, name: &str) -> Amount {
        let found = self.system.setting(name).and_then(|key| self.value_of(key));
        let is_unset = |found: &Found| {
            found.value == Amount::Time(0.0) && self.system.has_trait(found.key, "zero-is-default")
        };
        match found.filter(|found| found.is_understood() && !is_unset(found)) {
            Some(found) => found.value.clone(),
            None => self.default_amount(name),
        }
    }

    /// Returns the default in the chosen profile; an empty word if the system has no such setting.
    pub(crate) fn default_amount(&self, name: &str) -> Amount {
        let key = self.system.setting(name);
        Amount::read(key.map_or("", |key| self.default_of(key)))
    }

    /// Returns the default in the chosen profile, as the table of systems writes it.
    pub(crate) fn default_of(&self, key: &Key) -> &'static str {
        let profile = self.profile();
        let mut traits = self.system.traits(key);
        let own = traits.find_map(|own| own.strip_prefix(profile)?.strip_prefix('='));
        own.unwrap_or(key.usual)
    }

    /// Returns the set of defaults: `lan`, `wan` or `local` for Serf and memberlist, `mimir`, `tempo`, Loki's
    /// `common.ring`, or an empty text.
    pub(crate) fn profile(&self) -> &str {
        match self.system.setting("profile") {
            Some(key) => {
                let found = self.value_of(key).filter(|found| found.is_understood());
                found.map_or(key.usual, |found| &found.plain)
            }
            None if self.has_fact("is-tempo") => "tempo",
            None if self.has_fact("is-mimir") => "mimir",
            None if self.has_fact("has-a-common-ring") => "common.ring",
            None => "",
        }
    }

    /// Returns the lowest and the highest value with which the system starts, times in milliseconds.
    pub(crate) fn bounds(&self, name: &str) -> (Option<f64>, Option<f64>) {
        let key = self.system.setting(name);
        let range =
            key.and_then(|key| self.system.traits(key).find_map(|own| own.split_once("..")));
        let (least, most) = range.unwrap_or_default();
        (Amount::read(least).number(), Amount::read(most).number())
    }

    /// Returns whether this kind of configuration can change a setting.
    pub(crate) fn can_set(&self, name: &str) -> bool {
        // Quickwit's file has only one of the settings of its library.
        let is_hidden = self.system.name.starts_with("Quickwit") && !self.has_fact("is-a-program");
        let key = self.system.setting(name);
        key.is_some_and(|key| !key.is_fixed && (!is_hidden || key.names[0] == "gossip_interval"))
    }

    /// Returns whether a [fact](super::facts) holds.
    pub(crate) fn has_fact(&self, name: &str) -> bool {
        self.facts.iter().any(|(own, _)| *own == name)
    }

    /// Returns Consul's other pool, if the file has settings of both. It has its own values, doubts and mistakes.
    pub(crate) fn other_pool(&self) -> Option<&Self> {
        self.other_pool.as_deref()
    }
}
