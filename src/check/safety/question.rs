//! A question about settings, with everything that its answer depends on. It can be shared as a link.
//!
//! A link is `check.3.`, a [`Shared`] as JSON in URL-safe base64, and a checksum. It contains numbers and the names in our own tables,
//! and never text of the configuration: any text can be a secret. Older links still open. Version 2 had what was read from a loop
//! around `Join` in place of a [`Rejoin`]. The first had neither a number nor a checksum, and contained the [`Question`] itself.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{Conditions, Rejoin};
use crate::base::rng::{Fingerprint, Seed};
use crate::base::time::Span;
use crate::check::amount::Amount;
#[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
use crate::check::answer::Advice;
use crate::check::configuration::Configuration;
use crate::check::configuration::facts::{DEFAULTS, STATED};
use crate::check::configuration::names::has_word;

/// The beginning of a link to a question.
pub(crate) const LINK: &str = "check.";

/// The version of the links that are written.
const VERSION: u64 = 3;
/// The first line of the configuration that a link opens.
const HEADING: &str = "# From a link: only what the answer depends on.\n";

const DAMAGED: &str = "the link to this check is cut off or damaged; copy it again, whole";
const NEWER: &str = "the link to this check comes from a newer Watercooler; reload the page";

/// A question about settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Question {
    /// The configuration.
    pub text: String,
    /// The name of the system, if it was chosen.
    pub system: Option<String>,
    /// The circumstances.
    pub given: Conditions,
}

/// The content of a link. An unknown field or name could change the answer, so a link with one is refused.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Shared {
    /// The name of the system; `None` if the configuration cannot be read.
    system: Option<String>,
    given: Conditions,
    /// The time within which a crash has to be noticed, if the question has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    detect_within: Option<Span>,
    /// Whether the question leaves the number of nodes open.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_any_size: bool,
    /// The names and values of [`Configuration::essentials`].
    settings: Vec<(String, String)>,
}

impl Shared {
    /// Turns what a link of version 2 says about a loop around `Join` into the rejoin. A doubt about the loop leaves that open.
    fn migrate_loop(&mut self) {
        /// The period for a link that has only the fact that there is one.
        const USUAL: Rejoin = Rejoin(Span::from_secs(30));

        if self.system.as_deref() != Some("memberlist") {
            return;
        }
        let is_of_loop =
            |(name, _): &mut (String, String)| name == "Join" || name.starts_with("fact.join");
        let of_loop = Vec::from_iter(self.settings.extract_if(.., is_of_loop));
        let has = |fact: &str| of_loop.iter().any(|(name, _)| name == fact);
        let periods = of_loop.iter().filter(|(name, _)| name == "Join");
        self.given.rejoin = match Vec::from_iter(periods.map(|(_, value)| Amount::read(value)))[..]
        {
            _ if has("fact.join-loop-has-no-period") || has("fact.join-loop-is-unread") => None,
            [] if has("fact.joins-periodically") => Some(USUAL),
            [] => Some(Rejoin::NEVER),
            [Amount::Time(millis)] => Some(Rejoin::from_millis(millis)),
            _ => None,
        };
    }
}

impl Question {
    /// Returns the link to it, with the time within which a crash has to be noticed.
    pub(crate) fn link_within(&self, detect_within: Option<Span>) -> String {
        let config = self.read().ok();
        let given = config
            .as_ref()
            .map_or(self.given, |it| self.given.about(it.system));
        let shared = Shared {
            system: config.as_ref().map(|config| config.system.name.to_owned()),
            given: given.sized(),
            is_any_size: self.given.nodes == Conditions::ANY_SIZE,
            detect_within,
            settings: config.iter().flat_map(Configuration::essentials).collect(),
        };
        let json = serde_json::to_string(&shared);
        sealed(&json.expect("BUG: a question is numbers and texts"))
    }

    /// Returns the question in a link, and the time within which a crash has to be noticed.
    pub(crate) fn of_link_within(link: &str) -> Result<(Self, Option<Span>), String> {
        let Some((version, rest)) = link.split_once('.') else {
            let mut question: Self = decoded(link).ok_or(DAMAGED)?;
            let is_asked = question
                .read()
                .is_ok_and(|it| it.system.asked_rejoin().is_some());
            let may_loop = question.text.contains("Join") && has_word(&question.text, "for");
            question.given.rejoin = (is_asked && !may_loop).then_some(Rejoin::NEVER);
            return Ok((question, None));
        };
        let version: u64 = version.parse().map_err(|_| DAMAGED)?;
        if version > VERSION {
            return Err(NEWER.to_owned());
        }
        let (body, sum) = rest.split_once('.').ok_or(DAMAGED)?;
        if version < 2 || checksum(version, body) != sum {
            return Err(DAMAGED.to_owned());
        }
        let mut shared: Shared = decoded(body).ok_or(NEWER)?;
        if version == 2 {
            shared.migrate_loop();
        }
        // Older links to the defaults have no settings at all.
        if shared.settings.is_empty() && shared.system.is_some() {
            let fact = format!("{STATED}{}", DEFAULTS.name);
            shared.settings.push((fact, true.to_string()));
        }
        if shared.is_any_size {
            shared.given.nodes = Conditions::ANY_SIZE;
        }
        let settings = shared.settings.iter();
        let lines = settings.map(|(name, value)| format!("{name} = {value}\n"));
        let heading = shared.system.iter().map(|_| HEADING.to_owned());
        let question = Self {
            text: heading.chain(lines).collect(),
            system: shared.system,
            given: shared.given,
        };
        let known = question.read().map(|config| config.essentials().len());
        match known {
            Ok(known) if known >= shared.settings.len() => Ok((question, shared.detect_within)),
            Err(_) if question.system.is_none() => Ok((question, shared.detect_within)),
            _ => Err(NEWER.to_owned()),
        }
    }

    /// Takes a new text. The rejoin was stated for the old program, so it stays only if a single line without a `Join` has been
    /// edited or split.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn set_text(&mut self, text: String) {
        use std::collections::BTreeSet;

        let [old, new] =
            [&self.text, &text].map(|it| BTreeSet::from_iter(it.lines().map(str::trim)));
        let has_lost_join = old.difference(&new).any(|line| line.contains("Join("));
        if has_lost_join
            || old.difference(&new).count() > 1
            || new.difference(&old).count() > 2
            || text.trim().is_empty()
        {
            self.given.rejoin = None;
        }
        self.text = text;
    }

    /// Returns it with the advice in its text. A change can move lines, so the text is read again for each; if it can no longer be
    /// read, the remaining changes are left out.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn with_advice(&self, changes: &[Advice]) -> Self {
        let mut question = self.clone();
        for paste in changes.iter().flat_map(Advice::pastes) {
            let Ok(config) = question.read() else {
                break;
            };
            let mut pools = config.pools();
            let pool = pools.find(|pool| pool.setting(&paste.name).is_some());
            let pool = pool.unwrap_or(&config);
            // The same change, at its place in the text as it is now.
            let paste = pool.paste(&paste.name, paste.amount.clone());
            question.text = pool.pasted(&question.text, &paste);
            if pool.setting(&paste.name) == pool.system.asked_rejoin() {
                question.given.rejoin = paste.amount.number().map(Rejoin::from_millis);
            }
        }
        question
    }

    fn read(&self) -> Result<Configuration, String> {
        if self.text.trim().is_empty() && self.system.is_none() {
            Err("there is no configuration yet; paste one, or choose a system".to_owned())
        } else {
            Configuration::read(&self.text, self.system.as_deref())
        }
    }
}

/// Returns a link with that content, without the link's [beginning](LINK).
fn sealed(json: &str) -> String {
    let body = BASE64.encode(json);
    format!("{VERSION}.{body}.{}", checksum(VERSION, &body))
}

/// Returns eight hexadecimal digits that depend on the whole text.
fn checksum(version: u64, text: &str) -> String {
    let mut sum = Fingerprint::new(Seed(version));
    sum.add_text(text);
    sum.to_string()[..8].to_owned()
}

fn decoded<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_slice(&BASE64.decode(text).ok()?).ok()
}

#[cfg(test)]
mod tests;
