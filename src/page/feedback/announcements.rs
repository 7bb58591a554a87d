//! What screen readers are told: each text that appears on the screen, once.

/// Remembers the texts on the screen.
#[derive(Default)]
pub(crate) struct Announcer {
    shown: Vec<String>,
}

impl Announcer {
    /// Takes the texts that are shown now, and returns the new ones as sentences, without the stars around terms.
    pub(crate) fn news(&mut self, shown: Vec<String>) -> Option<String> {
        let as_sentence = |text: &String| {
            let stop = if text.ends_with(char::is_alphanumeric) {
                "."
            } else {
                ""
            };
            text.replace('*', "") + stop
        };
        let new = shown
            .iter()
            .filter(|text| !text.is_empty() && !self.shown.contains(text));
        let sentences: Vec<String> = new.map(as_sentence).collect();

        self.shown = shown;
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_told_when_it_appears_and_not_while_it_stays() {
        let mut announcer = Announcer::default();
        for (shown, told) in [
            (["Turn 1", "Mind the *TTL*."], Some("Turn 1. Mind the TTL.")),
            (["Turn 2", "Mind the *TTL*."], Some("Turn 2.")),
            (["Turn 2", ""], None),
            (["Turn 1", ""], Some("Turn 1.")),
        ] {
            assert_eq!(
                announcer.news(shown.map(str::to_owned).into()).as_deref(),
                told
            );
        }
    }
}
