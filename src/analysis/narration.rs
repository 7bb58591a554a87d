//! Events in English: one sentence for each log entry.
//!
//! Captions, the log, screen-reader announcements and exports all use these sentences, so they never disagree. Names and titles are the
//! users' own text: they are inserted unchanged, and always shown as text.

pub(crate) use self::log_row::{LogRow, Tone};
pub(crate) use self::wording::{Sentence, Wording};
use crate::base::english::{counted, grouped, listed, plural};
use crate::base::text::joined;
use crate::base::time::{SimTime, seconds};
use crate::message::BookId;
use crate::message::directory::Directory;
use crate::message::{Liveness, Message, NodeId, Packet};
use crate::protocol::{Forwarding, Verdict, kind, subject};
use crate::simulation::journal::note::{Items, Outline};
use crate::simulation::journal::{Entry, EventKind};
use crate::simulation::{Simulation, Summary};

mod log_row;
mod wording;

/// Returns the labels of a menu, with the time added to those that would be equal.
pub(crate) fn told_apart<T>(items: Vec<(T, String, SimTime)>) -> Vec<(T, String)> {
    let all: Vec<String> = items.iter().map(|(_, words, _)| words.clone()).collect();
    let is_alone = |words: &String| all.iter().filter(|other| *other == words).count() == 1;
    let items = items.into_iter().map(|(item, words, since)| {
        let words = if is_alone(&words) {
            words
        } else {
            format!("{words}, since {}", seconds(since))
        };
        (item, words)
    });
    items.collect()
}

/// The messages of a run by outcome. Each has one outcome or is in flight, so the numbers add up to the total.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct MessageOutcomes {
    /// Messages sent by nodes or delivered by hand.
    pub sent: u64,
    /// Favourites that rode on them.
    pub riders: u64,
    /// Second copies of them.
    pub copies: u64,
    /// Messages that brought news.
    pub news: u64,
    /// Messages that were repeats.
    pub repeats: u64,
    /// Messages that gave their receiver a false favourite of its own.
    pub forged: u64,
    /// Requests for peers, and answers.
    pub introductions: u64,
    /// Messages lost at random.
    pub lost: u64,
    /// Messages stopped by a cut.
    pub cut: u64,
    /// Messages for a dead or missing node.
    pub dead: u64,
    /// Messages dropped at a limit or by hand.
    pub dropped: u64,
    /// Messages on their way or waiting.
    pub in_flight: u64,
}

impl From<&Summary> for MessageOutcomes {
    fn from(summary: &Summary) -> Self {
        let repeats = summary.duplicates + summary.stale;
        let rumors = summary.new + repeats + summary.forged;
        Self {
            sent: summary.sent,
            riders: summary.riders,
            copies: summary.duplicated,
            news: summary.new,
            repeats,
            forged: summary.forged,
            introductions: summary.delivered - rumors,
            lost: summary.lost,
            cut: summary.cut,
            dead: summary.dead,
            dropped: summary.dropped,
            in_flight: summary.in_flight as u64,
        }
    }
}

impl MessageOutcomes {
    /// Returns the total in words: `43 messages`, `43 messages, 2 of them second copies`.
    pub(crate) fn all(&self) -> String {
        let mut all = counted(self.sent + self.copies, "message");
        if self.riders > 0 {
            all += &format!(" and {}", counted(self.riders, "rider"));
        }
        match self.copies {
            0 => all,
            1 => format!("{all}, 1 of them a second copy"),
            copies => format!("{all}, {} of them second copies", grouped(copies)),
        }
    }

    /// Returns the outcomes, to end a sentence: `: 20 brought news, 15 were repeats and 8 were lost`; empty if there was no message.
    pub(crate) fn told(&self) -> String {
        let ends = [
            (self.news, "brought news", "brought news"),
            (self.repeats, "was a repeat", "were repeats"),
            (self.forged, "was forged", "were forged"),
            (self.introductions, "was about peers", "were about peers"),
            (self.lost, "was lost", "were lost"),
            (self.cut, "was cut off", "were cut off"),
            (self.dead, "was undeliverable", "were undeliverable"),
            (self.dropped, "was dropped", "were dropped"),
            (
                self.in_flight,
                "was still in flight",
                "were still in flight",
            ),
        ];
        let ends = ends.into_iter().filter(|(count, ..)| *count > 0);
        let ends: Vec<String> = ends
            .map(|(count, one, many)| plural(count, one, many))
            .collect();
        match ends.len() {
            0 => String::new(),
            _ => format!(": {}", joined(&ends, "and")),
        }
    }
}

fn names(directory: &Directory, ids: &[NodeId]) -> String {
    let names = ids.iter().map(|&id| directory.label(id).to_string());
    listed(&names.collect::<Vec<_>>())
}

/// Returns the content of a packet that is not a single rumor: `3 peers`.
fn content(packet: &Packet) -> String {
    match packet {
        Packet::Custom(_, custom) if custom.rumors.is_empty() => custom.label(),
        Packet::Custom(_, custom) => format!("{} with {}", custom.name, items(Outline::of(packet))),
        _ => items(Outline::of(packet)),
    }
}

/// Returns the items of a packet: `3 peers`; empty if it has no list.
fn items(outline: Outline) -> String {
    let noun = match outline.items {
        None => return String::new(),
        Some(Items::Books) => "book",
        Some(Items::Versions) => "version",
        Some(Items::Peers) => "peer",
        Some(Items::Nodes) => "node",
    };
    counted(outline.count.into(), noun)
}

/// The most nodes of a packet that a line on a card names.
const NAMED_MAX: usize = 3;

/// Turns the events of a run into sentences.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Narrator<'a> {
    /// The names of nodes and books.
    pub directory: &'a Directory,
}

impl<'a> Narrator<'a> {
    /// Returns the narrator of a run.
    pub(crate) fn of(run: &'a Simulation) -> Self {
        let directory = run.directory();
        Self { directory }
    }
    fn name(self, id: NodeId) -> String {
        self.directory.label(id).to_string()
    }

    /// Returns `ada's favourite, Dune (version 3)`.
    pub(crate) fn rumor(self, message: &Message) -> String {
        format!(
            "{}'s favourite, {} (version {})",
            self.name(message.origin),
            self.directory.title(message.book),
            message.version
        )
    }

    /// Returns a packet in words: `a list of 3 peers`.
    pub(crate) fn said(self, packet: &Packet) -> String {
        let carries = match packet {
            Packet::Rumor(_, message) => self.rumor(message),
            _ => content(packet),
        };
        kind(packet.kind()).says.replace("{}", &carries)
    }

    /// Returns a packet in a few words, for a narrow column: `Dune @ v3`.
    pub(crate) fn brief(self, packet: &Packet) -> String {
        let carries = match packet {
            Packet::Rumor(_, message) => {
                let title = self.directory.title(message.book);
                format!("{title} @ v{}", message.version)
            }
            Packet::Opinions(kind, _, all)
                if kind.carries_set() && (1..=NAMED_MAX).contains(&all.len()) =>
            {
                Vec::from_iter(all.iter().map(|said| self.name(said.about))).join(", ")
            }
            _ => content(packet),
        };
        kind(packet.kind()).brief.replace("{}", &carries)
    }

    /// Returns what a packet is about, for the log on a card: `Dune`, `ping-req edsger`, `ack + edsger suspect`.
    pub(crate) fn gist(self, packet: &Packet) -> String {
        let brief = kind(packet.kind()).brief;
        let (gist, riders) = match (subject(packet), packet) {
            (_, Packet::Custom(_, custom)) if custom.rumors.is_empty() => {
                return custom.label();
            }
            (Some(origin), Packet::Versions(..)) => {
                return format!("{} {}'s book", brief.replace(" {}", ""), self.name(origin));
            }
            (None, Packet::Opinions(kind, ..)) if kind.carries_set() => return self.brief(packet),
            // The first opinion only names the subject.
            (Some(node), _) => (
                format!("{brief} {}", self.name(node)),
                packet.opinions().get(1..).unwrap_or_default(),
            ),
            (None, _) => (
                self.outlined(
                    Outline::of(packet),
                    packet
                        .rumors()
                        .iter()
                        .min_by_key(|rumor| rumor.book == BookId::GONE),
                ),
                packet.opinions(),
            ),
        };
        match riders.iter().find(|opinion| opinion.is != Liveness::Alive) {
            Some(doubt) => format!("{gist} + {} {}", self.name(doubt.about), doubt.is.word()),
            None => gist,
        }
    }

    /// Returns the [gist](Self::gist) of a packet of which only the outline is known, and one of its rumors if it has any.
    pub(crate) fn outlined(self, outline: Outline, rumor: Option<&Message>) -> String {
        let carries = match rumor.filter(|_| outline.count == 1) {
            Some(rumor) => self.directory.title(rumor.book).to_string(),
            None => items(outline),
        };
        kind(outline.kind).brief.replace("{}", &carries)
    }

    /// Describes what a delivery would do, for a message that may have been delivered before.
    pub(crate) fn predicted_delivery(self, entry: &Entry, is_repeat: bool) -> String {
        let node = self.name(entry.node);
        let what = match &entry.what {
            EventKind::Heard {
                message,
                verdict,
                onward,
                learned,
                ..
            } => {
                let verdict = match verdict {
                    Verdict::New { before: None } => ": it is news".to_owned(),
                    Verdict::New {
                        before: Some(before),
                    } if *before < message.version => {
                        format!(": it is newer than version {before}")
                    }
                    Verdict::New {
                        before: Some(before),
                    } => format!(": it replaces version {before}"),
                    Verdict::Stale { known } => format!("; {node} already knows version {known}"),
                    Verdict::Duplicate => ": the same message came before".to_owned(),
                    Verdict::Forged { version } => format!(
                        ": that claims to be its own favourite, so it moves on to version {version} (set refute off prevents this)"
                    ),
                };
                let mut text = format!("{node} hears about {}{verdict}", self.rumor(message));
                if *learned {
                    let origin = self.name(message.origin);
                    text.push_str(&format!("; {node} makes {origin} a peer"));
                }
                match onward {
                    Forwarding::Forwarded(to) => {
                        let to = names(self.directory, to);
                        text.push_str(&format!("; {node} passes it on to {to}"));
                    }
                    Forwarding::Expired => {
                        text.push_str(&format!("; {node} cannot pass it on: its TTL is used up"));
                    }
                    Forwarding::NobodyElse => {
                        text.push_str(&format!("; {node} has nobody else to tell"));
                    }
                    Forwarding::Kept => {}
                }
                text
            }
            EventKind::Waits(..) => {
                format!("it waits for {node}, which is frozen, until it is thawed")
            }
            EventKind::StandsInLine(..) => format!("it waits in line for {node}, which is slow"),
            EventKind::Dead(..) => format!("it cannot be delivered to {node}"),
            EventKind::Dropped(..) => "it is dropped: too many messages are in flight".to_owned(),
            // Delivering a message has no other effects.
            _ => return String::new(),
        };
        let again = if is_repeat { " again" } else { "" };
        format!("If you deliver it{again}, {what}.")
    }

    /// Returns the entry as a sentence with its time first: `At 1.200 s ada was frozen.`
    pub(crate) fn timed(self, entry: &Entry) -> String {
        self.wording(entry).sentence.timed(entry.at)
    }

    /// Returns the entry as a sentence without its time, ending in a full stop.
    pub(crate) fn sentence(self, entry: &Entry) -> String {
        self.wording(entry).sentence.whole()
    }
}

#[cfg(test)]
mod tests {
    use crate::command::Command;
    use std::rc::Rc;

    use super::*;
    use crate::base::english::capital;
    use crate::protocol::{Dissemination, Membership};

    use crate::base::time::Span;

    use crate::message::Kind;
    use crate::simulation::journal::{Intervention, ScheduleAction, ScheduleResult, Transit};
    use crate::test_support::played;

    /// Runs commands and returns the sentences of the log.
    fn story(lines: &[&str]) -> Vec<String> {
        let run = played(&format!("{}\nrun 1ms", lines.join("\n")));
        let entries = run.journal().entries();
        entries.map(|it| Narrator::of(&run).sentence(it)).collect()
    }

    #[test]
    fn equal_labels_get_their_time() {
        let at = |millis| SimTime::ZERO + Span::from_millis(millis);
        let items = vec![
            (3, "Dune (version 1)".to_owned(), at(2_500)),
            (2, "Emma (version 1)".to_owned(), at(2_000)),
            (1, "Dune (version 1)".to_owned(), at(500)),
        ];
        let told = [
            (3, "Dune (version 1), since 2.500 s".to_owned()),
            (2, "Emma (version 1)".to_owned()),
            (1, "Dune (version 1), since 0.500 s".to_owned()),
        ];
        assert_eq!(told_apart(items), told);
    }

    #[test]
    fn all_outcomes_of_messages_are_named() {
        let some = MessageOutcomes {
            sent: 43,
            riders: 0,
            copies: 2,
            news: 20,
            repeats: 1,
            introductions: 2,
            lost: 8,
            cut: 1,
            dead: 5,
            dropped: 3,
            forged: 1,
            in_flight: 4,
        };
        assert_eq!(
            some.all() + &some.told(),
            "45 messages, 2 of them second copies: 20 brought news, 1 was a repeat, 1 was forged, 2 were about peers, \
             8 were lost, 1 was cut off, 5 were undeliverable, 3 were dropped and 4 were still in flight"
        );
        let none = MessageOutcomes::default();
        assert_eq!(
            (none.all(), none.told()),
            ("0 messages".to_owned(), String::new())
        );
        let one = MessageOutcomes {
            sent: 1,
            in_flight: 1,
            ..none
        };
        assert_eq!(one.all() + &one.told(), "1 message: 1 was still in flight");
    }

    #[test]
    fn commands_are_described_in_the_past_tense() {
        for (line, said) in [
            ("partition ada,tod | 8003", "split the room: ada,tod | 8003"),
            ("heal ada -> tod", "healed ada -> tod"),
            ("stop", "killed everyone"),
            ("freeze", "froze everyone"),
            (
                "loss burst 10% 5 from ada",
                "set loss to burst 10% 5 from ada",
            ),
            ("place tod Tokyo", "put tod in Tokyo"),
            ("slow ada 300ms", "slowed ada down to 300ms per message"),
            ("slow all off", "made everyone fast again"),
            ("honest ada", "made ada honest"),
            ("drift ada 0%", "corrected ada's clock"),
            ("restart ada blank", "restarted ada without table and peers"),
            ("restart ada amnesia", "restarted ada with amnesia"),
            ("clock all 30s", "set everyone's clock ahead by 30s"),
            ("lie ada version", "made ada lie about the version"),
            (
                "every 5s for 1s kill ada",
                "scheduled every 5s for 1s kill ada",
            ),
            ("calm 2", "ended schedule 2"),
        ] {
            assert_eq!(line.parse::<Command>().expect(line).past_tense(), said);
        }
    }

    #[test]
    fn a_run_reads_like_a_story() {
        let sentences = story(&[
            "set gossip off",
            "latency 10ms",
            "new ada:1 book \"Dune\"",
            "new tod:2 book \"Emma\" join 1",
            "run 50ms",
            "freeze tod",
            "book ada \"Walden\"",
            "send tod {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}",
            "thaw tod",
            "run 50ms",
            "kill tod",
            "restart tod blank",
        ]);
        assert_eq!(
            sentences,
            [
                "You set gossip to off.",
                "You set latency to 10ms.",
                "ada joined on port 1.",
                "tod joined on port 2.",
                "tod asked ada for peers.",
                "ada told tod of 0 peers and 1 book.",
                "tod learned of no new peer from ada.",
                "ada told tod about ada's favourite, Dune (version 1): it was news; tod could not pass it on: its TTL was used up.",
                "tod was frozen.",
                "ada has a new favourite, Walden (version 2).",
                "196.18.1.0:80's favourite, gatsby (version 0) from you waits for tod, which is frozen.",
                "tod was thawed, with 1 message to catch up on.",
                "You told tod about 196.18.1.0:80's favourite, gatsby (version 0): it was news; \
                 tod made 196.18.1.0:80 a peer; tod passed it on to ada and 196.18.1.0:80.",
                "tod told ada about 196.18.1.0:80's favourite, gatsby (version 0): it was news; \
                 ada made 196.18.1.0:80 a peer; ada passed it on to 196.18.1.0:80.",
                "196.18.1.0:80's favourite, gatsby (version 0) from tod could not be delivered to 196.18.1.0:80.",
                "196.18.1.0:80's favourite, gatsby (version 0) from ada could not be delivered to 196.18.1.0:80.",
                "tod was killed.",
                "tod came back, without table and peers.",
                "tod asked ada for peers.",
            ]
        );
    }

    #[test]
    fn repeats_are_described_with_the_version_that_was_known() {
        let hand = |uuid: &str, version: u64| {
            format!(
                "send tod {{\"uuid\": \"{uuid}\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": \
                 {version}, \"ttl\": 1, \"payload\": \"Dune\"}}"
            )
        };
        let lines = ["set gossip off", "new ada:1 book Emma", "new tod:2"].map(str::to_owned);
        let hands = [
            hand("a", 3),
            hand("b", 3),
            hand("b", 3),
            hand("c", 2),
            hand("d", 4),
        ];
        let lines: Vec<&str> = lines.iter().chain(&hands).map(String::as_str).collect();
        let about = "You told tod about ada's favourite, Dune";
        assert_eq!(
            story(&lines)[3..],
            [
                format!(
                    "{about} (version 3): it was news; tod made ada a peer; tod could not pass it on: its TTL was used up."
                ),
                format!(
                    "{about} (version 3); tod already had a version 3, and kept it; tod could not pass it on: its TTL was used up."
                ),
                format!("{about} (version 3): the same message had come before."),
                format!(
                    "{about} (version 2); tod already knew version 3; tod could not pass it on: its TTL was used up."
                ),
                format!(
                    "{about} (version 4): it was newer than version 3; tod could not pass it on: its TTL was used up."
                ),
            ]
        );
    }

    fn by_hand() -> Transit {
        Transit {
            number: 7,
            parent: 0,
            from: None,
            to: NodeId(81),
            sent_at: SimTime::ZERO,
            arrives_at: SimTime::ZERO,
            hops: 0,
            done_ppm: 0,
        }
    }

    #[test]
    fn every_kind_of_packet_begins_a_sentence_with_a_capital_and_follows_a_time_without() {
        let mut directory = Directory::default();
        directory.add_node(NodeId(81), "tod");
        let narrator = Narrator {
            directory: &directory,
        };
        let of = |all: &'static [crate::protocol::ProtocolInfo], first: u8| {
            let kinds = all.iter().zip(first..);
            let kinds = kinds.flat_map(|(about, protocol)| {
                (0..about.kinds.len() as u8).map(move |index| Kind { protocol, index })
            });
            kinds.collect::<Vec<_>>()
        };
        let kinds = [
            of(Dissemination::ALL, Dissemination::FIRST),
            of(Membership::ALL, Membership::FIRST),
        ];
        for id in kinds.concat() {
            let says = kind(id).says;
            let entry = Entry {
                at: SimTime::ZERO,
                node: NodeId(81),
                what: EventKind::Read(by_hand(), Packet::Request(id, "GET /")),
                previous: None,
            };
            if says.starts_with("{}") {
                continue;
            }
            let said = says.replace("{}", "");
            let sentence = narrator.sentence(&entry);
            assert_eq!(
                sentence,
                format!("{} from you reached tod.", capital(&said))
            );
            let timed = narrator.timed(&entry);
            assert_eq!(timed, format!("At 0.000 s {said} from you reached tod."));
        }
    }

    #[test]
    fn a_sentence_with_its_time_begins_with_it() {
        let entry = |what| Entry {
            at: SimTime::from_micros(1_811_254),
            node: NodeId(81),
            what,
            previous: None,
        };
        let mut directory = Directory::default();
        directory.add_node(NodeId(81), "Jimmy");
        let narrator = Narrator {
            directory: &directory,
        };
        assert_eq!(
            narrator.timed(&entry(EventKind::Frozen)),
            "At 1.811 s Jimmy was frozen."
        );
        let touched = EventKind::Touched(
            by_hand(),
            Packet::Request(
                Kind {
                    protocol: 128,
                    index: 0,
                },
                "GET /peers",
            ),
            Intervention::Held,
        );
        assert_eq!(
            narrator.timed(&entry(touched)),
            "At 1.811 s you held message 7 on its way from you to Jimmy."
        );
        let line = crate::simulation::journal::CommandLine {
            command: "isolate Jimmy".parse().expect("a command"),
            nodes: vec![NodeId(81)],
            ways: Vec::new(),
        };
        let commanded = EventKind::Commanded(Rc::new(line.clone()));
        assert_eq!(
            narrator.timed(&entry(commanded)),
            "At 1.811 s you isolated Jimmy."
        );
        let deed = ScheduleAction {
            schedule: 2,
            line,
            how: ScheduleResult::Undone,
        };
        assert_eq!(
            narrator.timed(&entry(EventKind::Scheduled(Rc::new(deed)))),
            "At 1.811 s schedule 2 undid: isolate Jimmy."
        );
    }

    #[test]
    fn the_log_tells_what_happens_to_messages_in_flight() {
        let sentences = story(&[
            "set gossip off",
            "set peers 0",
            "latency 10ms",
            "new ada:1 book \"Dune\"",
            "new tod:2 book \"Emma\"",
            "link ada tod",
            "cut ada -> tod",
            "send ada {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}",
            "run 50ms",
            "heal",
            "duplicate 100%",
            "book ada Walden",
            "set gossip 1s",
            "run 1s",
        ]);
        assert_eq!(
            sentences[7..18],
            [
                "You cut ada -> tod.",
                "You told ada about 196.18.1.0:80's favourite, gatsby (version 0): it was news; ada passed it on to tod.",
                "196.18.1.0:80's favourite, gatsby (version 0) was cut off on its way from ada to tod.",
                "You healed the network.",
                "You set duplicate to 100%.",
                "ada has a new favourite, Walden (version 2).",
                "You set gossip to 1s.",
                "ada sent tod its favourite, Walden (version 2).",
                "ada's favourite, Walden (version 2) was duplicated on its way from ada to tod: message 3 and message 4.",
                "ada told tod about ada's favourite, Walden (version 2): it was news; tod had nobody else to tell.",
                "ada told tod about ada's favourite, Walden (version 2): the same message had come before.",
            ]
        );
    }

    #[test]
    fn the_log_tells_what_the_user_does_to_a_message() {
        let sentences = story(&[
            "set gossip off",
            "set peers 0",
            "latency 100ms",
            "new ada:1 book \"Dune\"",
            "new tod:2 book \"Emma\"",
            "new flo:3 book \"Walden\"",
            "link ada tod",
            "send ada {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}",
            "message 2 delay 50ms",
            "message 2 hold",
            "message 2 duplicate",
            "message 2 release",
            "message 2 to flo",
            "message 2 edit {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 1, \"payload\": \"Emma\"}",
            "message 2 deliver",
            "message 3 drop",
        ]);
        assert_eq!(
            sentences[9..],
            [
                "You delayed message 2 from ada to tod by 50ms.",
                "You held message 2 on its way from ada to tod.",
                "196.18.1.0:80's favourite, gatsby (version 0) was duplicated on its way from ada to tod: message 2 and message 3.",
                "You released message 2 from ada to tod.",
                "You sent message 2 from ada to flo instead of tod.",
                "You changed message 2 from ada to flo: it said 196.18.1.0:80's favourite, gatsby (version 0), and now \
                 says 196.18.1.0:80's favourite, Emma (version 0).",
                "You delivered message 2 from ada to flo at once.",
                "ada told flo about 196.18.1.0:80's favourite, Emma (version 0): it was news; flo could not pass it \
                 on: its TTL was used up.",
                "You dropped message 3, 196.18.1.0:80's favourite, gatsby (version 0), on its way from ada to tod.",
            ]
        );
    }
}
