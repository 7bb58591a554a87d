//! The words beside a person in the picture: what they believe, their state, and their city.

use super::shade::Shade;
use crate::analysis::snapshot::{NodeView, Status};
use crate::draw::labels::notes::{Meaning, NoteLine, TITLED_MAX};
use crate::page::subject::following::Followed;

fn line(meaning: Meaning, text: String) -> NoteLine {
    NoteLine { text, meaning }
}

/// A belief that the legend states, because most people of one colour would have it beside them.
pub(crate) struct CommonBelief<'a> {
    pub line: &'a NoteLine,
    pub has_exceptions: bool,
}

impl Followed {
    /// Returns the common belief of those who have heard, or of those who have not. A few people keep their labels.
    pub(crate) fn common_belief(&self, has_heard: bool) -> Option<CommonBelief<'_>> {
        const FEW: usize = 3;
        if self.beliefs.len() <= TITLED_MAX {
            return None;
        }

        let people =
            (0..self.beliefs.len()).filter(|person| self.audience.has(*person) == has_heard);
        let beliefs: Vec<Option<&NoteLine>> =
            people.map(|person| self.beliefs[person].as_ref()).collect();
        beliefs.iter().flatten().find_map(|&line| {
            let count = beliefs.iter().filter(|other| **other == Some(line)).count();
            (count > FEW && 2 * count > beliefs.len()).then_some(CommonBelief {
                line,
                has_exceptions: count < beliefs.len(),
            })
        })
    }
}

/// What the picture knows of a person.
pub(crate) struct PersonFacts<'a> {
    pub node: &'a NodeView,
    /// `None` where the picture is not about what people know.
    pub shade: Option<Shade>,
    pub belief: Option<&'a NoteLine>,
    /// The time until their followed book leaves.
    pub countdown: Option<&'a str>,
    /// The user is to keep the next book from them.
    pub is_outsider: bool,
    /// The words of a highlight. They take the place of what the person knows.
    pub remark: Option<&'a str>,
    /// The number of others that suspect them, and the number that think they are dead.
    pub doubts: [u32; 2],
}

impl PersonFacts<'_> {
    /// Returns the lines beside the person, the most important first.
    pub(crate) fn lines(&self) -> Vec<NoteLine> {
        let city = self
            .node
            .city
            .map(|city| line(Meaning::Plain, city.to_owned()));
        let dare = self
            .is_outsider
            .then(|| line(Meaning::Warning, "must not hear".to_owned()));
        let countdown = self.countdown.filter(|_| self.shade.is_some());
        let countdown = countdown.map(|text| line(Meaning::Plain, text.to_owned()));
        [
            dare,
            city,
            self.knowledge(),
            countdown,
            self.state(),
            self.doubt(),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    fn knowledge(&self) -> Option<NoteLine> {
        let node = self.node;
        if let Some(remark) = self.remark {
            return Some(line(Meaning::OtherTitle, remark.to_owned()));
        }

        match self.shade.filter(|_| node.status != Status::Dead)? {
            Shade::Heard(_) => self.belief.cloned(),
            Shade::Person => (node.knows < node.of).then(|| {
                line(
                    Meaning::Plain,
                    format!("{} of {} books", node.knows, node.of),
                )
            }),
            Shade::Answer(verdict) => {
                let meaning = if verdict?.is_right {
                    Meaning::Right
                } else {
                    Meaning::Warning
                };
                Some(line(meaning, verdict?.figure?.to_string()))
            }
        }
    }

    fn state(&self) -> Option<NoteLine> {
        let node = self.node;
        match node.status {
            Status::Dead => Some(line(Meaning::Death, "dead".to_owned())),
            Status::Frozen if node.waiting > 0 => {
                Some(line(Meaning::Plain, format!("{} unread", node.waiting)))
            }
            Status::Frozen => Some(line(Meaning::Plain, "frozen".to_owned())),
            Status::Up => Some(line(
                Meaning::Warning,
                node.health.signs.first()?.word.to_owned(),
            )),
        }
    }

    fn doubt(&self) -> Option<NoteLine> {
        match self.doubts {
            [0, 0] => None,
            [suspecters, 0] => Some(line(Meaning::Warning, format!("suspected by {suspecters}"))),
            [_, count] => Some(line(Meaning::Death, format!("thought dead by {count}"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::news::News;
    use crate::analysis::snapshot::Snapshotter;
    use crate::message::NodeId;
    use crate::page::subject::following::belief;
    use crate::test_support::played;

    const ROOM: &str = "set gossip 1s\nnew ada book Dune\nnew bob book Emma\nlink ada bob";

    fn beside_bob(then: &str, shade: Shade) -> Vec<String> {
        let run = played(&format!("{ROOM}\n{then}"));
        let node = &Snapshotter::default().snapshot(&run).nodes[1];
        let belief = belief(
            &run,
            node.id,
            News::newest(&run, NodeId(8001)).expect("ada is there"),
        );
        let facts = PersonFacts {
            countdown: None,
            is_outsider: false,
            node,
            shade: Some(shade),
            belief: belief.as_ref(),
            remark: None,
            doubts: [0, 0],
        };
        facts.lines().into_iter().map(|line| line.text).collect()
    }

    #[test]
    fn a_believed_title_is_called_old_or_false() {
        let home = crate::message::HOME;
        let forgery = format!(
            r#"send bob {{"uuid": "a", "address": "{home}", "port": 8001, "version": 9, "ttl": 1, "payload": "Kim"}}"#
        );
        for (then, words) in [
            ("", ""),
            ("run 5s", "Dune"),
            ("run 5s\nbook ada Kim", "old: Dune"),
            ("run 5s\nfreeze bob", "Dune; frozen"),
            ("run 5s\nnew 7\nbook ada Kim", "old book"),
            ("run 5s\nnew 6", "Dune"),
            ("run 5s\nnew 7", ""),
            ("run 5s\nkill bob", "dead"),
            (&format!("{forgery}\nrun 1ms"), "false: Kim"),
        ] {
            assert_eq!(
                beside_bob(then, Shade::Heard(false)).join("; "),
                words,
                "{then}"
            );
        }
    }

    #[test]
    fn a_count_goes_when_all_is_known_and_a_city_stays() {
        assert_eq!(beside_bob("", Shade::Person), ["1 of 2 books"]);
        assert_eq!(beside_bob("run 5s", Shade::Person), [""; 0]);
        assert_eq!(beside_bob("latency cities\nrun 5s", Shade::Person).len(), 1);
    }
}
