//! The consequences of a changed setting: old value, new value, their meaning, and the messages that it no longer affects.

use super::Captioner;
use crate::command::{Command, Scope, Setting};
use crate::network::{Bandwidth, LinkSetting, Links, Order};
use crate::protocol::settings::GOSSIP;

impl Captioner<'_> {
    /// Returns the latest earlier command that matches.
    pub(super) fn before(&self, fits: impl Fn(&Command) -> bool) -> Option<&Command> {
        let all = self.run.commands();
        let before = &all[..all.len().saturating_sub(1)];
        let mut before = before.iter().rev().map(|given| &given.command);
        before.find(|command| fits(command))
    }

    pub(super) fn link_setting(self, setting: &LinkSetting, scope: &Scope) -> (String, String) {
        let kind = std::mem::discriminant(setting);
        let first = (*scope == Scope::Everywhere).then(|| default_of(setting));
        let set = |setting: &LinkSetting| (!setting.is_default()).then(|| setting.clone());
        let before = self.before(|command| {
            matches!(command, Command::Links(other, on) if std::mem::discriminant(other) == kind && on == scope)
        });
        let before = match before {
            Some(Command::Links(setting, _)) => set(setting).or(first.clone()),
            _ => first.clone(),
        };
        let Some(after) = set(setting).or(first) else {
            // Removing a setting from some links makes a less specific one apply again.
            let did = format!("undid the {} setting {}", setting.verb(), scope.on_links());
            return (did, String::new());
        };
        let meaning = Command::Links(after.clone(), scope.clone()).meaning();
        let name = in_prose(after.verb());
        let after = after.value().to_string();
        let did = match before.map(|before| before.value().to_string()) {
            Some(before) if before == after => format!("set {name} to {after}, as before"),
            Some(before) => format!("changed {name} from {before} to {after}"),
            None => format!("set {name} to {after}"),
        };
        let unchanged = match setting {
            LinkSetting::Loss(_) | LinkSetting::Duplicate(_) | LinkSetting::Latency(_) => {
                self.unaffected()
            }
            LinkSetting::Bandwidth(_) | LinkSetting::Order(_) => String::new(),
        };
        (did, format!("this {meaning}{unchanged}"))
    }

    pub(super) fn setting(self, setting: Setting, this: String) -> (String, String) {
        let before = self.before(
            |command| matches!(command, Command::Set(other) if other.name() == setting.name()),
        );
        let before = match before {
            Some(Command::Set(before)) => *before,
            // Until it is set, rounds have the protocols' own length.
            _ => match (setting, self.run.choice().round()) {
                (Setting::Number(GOSSIP, _), Some(round)) => {
                    Setting::Number(GOSSIP, round.as_micros())
                }
                _ => setting.at_first(),
            },
        };
        let name = in_prose(setting.name());
        let after = setting.value();
        let did = if before == setting {
            format!("set {name} to {after}, as before")
        } else {
            format!("changed {name} from {} to {after}", before.value())
        };
        let unchanged = match setting {
            Setting::Number(id, _) if id.info().is_carried => self.unaffected(),
            Setting::Number(..) | Setting::Topology(_) | Setting::Names(_) | Setting::Chosen(_) => {
                String::new()
            }
        };
        (did, this + &unchanged)
    }
}

/// Returns the name of a setting as a sentence has it.
pub(crate) fn in_prose(name: &str) -> &str {
    match name {
        "ttl" => "TTL",
        "duplicate" => "duplication",
        name => name,
    }
}

/// Returns the default for all links.
fn default_of(setting: &LinkSetting) -> LinkSetting {
    let links = Links::default();
    match setting {
        LinkSetting::Loss(_) => LinkSetting::Loss(Some(links.loss)),
        LinkSetting::Duplicate(_) => LinkSetting::Duplicate(Some(links.duplicate)),
        LinkSetting::Latency(_) => LinkSetting::Latency(Some(links.latency().clone())),
        LinkSetting::Bandwidth(_) => LinkSetting::Bandwidth(Some(Bandwidth::default())),
        LinkSetting::Order(_) => LinkSetting::Order(Some(Order::default())),
    }
}
