//! A question about settings, with everything that its answer depends on. It can be shared as a link.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use serde::{Deserialize, Serialize};

use super::{Circumstances, Safety};
use crate::session::vendors::Configuration;

/// The beginning of a link to a question.
pub const LINK: &str = "check.";

/// Words of settings whose values are nobody's business.
const SECRET: &str = "key auth password passwd secret token encrypt credential";

/// A question about settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// The configuration.
    pub text: String,
    /// The name of the system, if it was chosen.
    pub system: Option<String>,
    /// The circumstances.
    pub given: Circumstances,
}

impl Question {
    /// Returns it as a link, without the link's [beginning](LINK). Lines that may contain a secret are left out.
    #[must_use]
    pub fn link(&self) -> String {
        let is_public = |line: &&str| {
            let line = line.to_lowercase();
            // A long line without a space or a colon is part of a key or a certificate.
            let is_blob = line.len() > 40 && !line.contains([' ', ':']);
            !is_blob && !SECRET.split(' ').any(|word| line.contains(word))
        };
        let text: Vec<&str> = self.text.lines().filter(is_public).collect();
        let text = text.join("\n");
        let shared = Self {
            text,
            ..self.clone()
        };
        let json = serde_json::to_string(&shared);
        BASE64.encode(json.expect("BUG: a question is numbers and texts"))
    }

    /// Returns the question in a link, without the link's [beginning](LINK).
    ///
    /// # Errors
    /// One sentence if the link is damaged.
    pub fn of_link(link: &str) -> Result<Self, String> {
        let bytes = BASE64.decode(link).ok();
        let question = bytes.and_then(|bytes| serde_json::from_slice(&bytes).ok());
        question.ok_or_else(|| "the link to this check is damaged; ask for it again".to_owned())
    }

    /// Reads the configuration and prepares the runs. A configuration can be readable although it cannot be simulated.
    ///
    /// # Errors
    /// One sentence for each that fails.
    pub fn check(&self) -> (Result<Configuration, String>, Result<Safety, String>) {
        let read = match self.text.trim().is_empty() && self.system.is_none() {
            true => Err("there is no configuration yet; paste one, or choose a system".to_owned()),
            false => Configuration::read(&self.text, self.system.as_deref()),
        };
        let safety = read.as_ref().map_err(String::clone);
        let safety = safety.and_then(|read| Safety::new(read, self.given));
        (read, safety)
    }
}
