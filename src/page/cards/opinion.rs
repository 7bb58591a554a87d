//! How a node seems to a failure detector, in as many words as its row has room for.

use crate::message::Liveness;
use crate::page::cards::contents::Seems;
use crate::page::cards::geometry::table::TableColumns;

/// The words at the end of a row.
pub(crate) struct Opinion<'a> {
    pub seems: &'a Seems,
    /// The figure by which the detector judges.
    pub evidence: Option<&'a str>,
    pub words: String,
}

impl<'a> Opinion<'a> {
    /// Returns the longest opinion that leaves a title readable. First goes the evidence, then the time, and at last a sign is left.
    pub(crate) fn beside(title: &str, seems: &'a Seems, columns: TableColumns) -> Self {
        let opinion = |evidence, words| Self {
            seems,
            evidence,
            words,
        };
        let candidates = [
            opinion(seems.evidence.as_deref(), timed_word(seems)),
            opinion(None, timed_word(seems)),
            opinion(None, word(seems)),
            opinion(None, seems.is.word().to_owned()),
        ];
        let mut fitting = candidates
            .into_iter()
            .filter(|it| columns.nearly_fits(title, &it.text()));
        fitting
            .next()
            .unwrap_or_else(|| opinion(None, sign(seems).to_owned()))
    }

    pub(crate) fn text(&self) -> String {
        match self.evidence {
            Some(evidence) => format!("{evidence} {}", self.words),
            None => self.words.clone(),
        }
    }

    /// Returns the whole opinion, for a tooltip.
    pub(crate) fn sentence(&self) -> String {
        let seems = self.seems;
        let evidence = seems
            .evidence
            .as_ref()
            .map_or(String::new(), |it| format!(" ({it})"));
        let mistake = if seems.is_mistaken {
            ", but is not"
        } else {
            ""
        };
        format!("Seems {}{evidence}{mistake}", seems.is.word())
    }
}

fn word(seems: &Seems) -> String {
    let mark = if seems.is_mistaken { " (wrong)" } else { "" };
    format!("{}{mark}", seems.is.word())
}

/// Returns the word with the time for which a node has been suspected.
fn timed_word(seems: &Seems) -> String {
    match seems.suspected_for {
        Some(seconds @ 1..) => format!("{} {seconds} s", word(seems)),
        _ => word(seems),
    }
}

fn sign(seems: &Seems) -> &'static str {
    match seems.is {
        Liveness::Alive => "✓",
        Liveness::Suspect => "?",
        Liveness::Dead => "×",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::cards::geometry::table::TableNeeds;

    #[test]
    fn an_opinion_gets_shorter_before_a_title_is_cut() {
        const TITLE: &str = "Nervous Conditions";
        let seems = Seems {
            is: Liveness::Suspect,
            is_mistaken: false,
            evidence: Some("φ 8.2".to_owned()),
            suspected_for: Some(3),
        };
        let needs = TableNeeds::of([("barbara", 8001, TITLE)].into_iter(), true);
        let text = |width| Opinion::beside(TITLE, &seems, needs.columns(width)).text();

        assert_eq!(
            [30.0, 19.0, 17.5, 14.0].map(text),
            ["φ 8.2 suspect 3 s", "suspect 3 s", "suspect", "?"]
        );
    }
}
