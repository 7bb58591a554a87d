//! Scheduled faults (repeated commands, flapping links, random crashes, poison pills, requests) and the faults of single nodes.
//!
//! The term is Jepsen's: a nemesis is the process that injects the faults. Only the schedule itself is a command; its faults
//! follow as simulated time passes.

use std::fmt;

use super::words::{Line, line};
use super::{Command, LinkRef, NodeRef, quote};
use crate::base::ratio::ClockDrift;
use crate::base::text::printable;
use crate::base::time::Span;

/// The most schedules that a run can have at one time.
pub(crate) const SCHEDULES_MAX: usize = 50;
/// The shortest period of a schedule. A shorter one would flood the run with events.
pub(crate) const PERIOD_MIN: Span = Span::from_millis(10);
/// The longest period of a schedule, and the longest downtime under churn.
pub(crate) const PERIOD_MAX: Span = Span::from_secs(24 * 3_600);
/// The shortest duration of a scheduled fault.
pub(crate) const LASTS_MIN: Span = Span::from_millis(1);
/// The most crashes per second, minute or hour under churn.
pub(crate) const CHURN_MAX: u32 = 1_000;
/// The longest time that a slow node takes over a message.
pub(crate) const SLOW_MAX: Span = Span::from_secs(3_600);

/// A schedule of faults, or the end of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Nemesis {
    /// Repeats a command, for the first time after one period.
    Every {
        /// The period; from 10 ms to a day.
        period: Span,
        /// The time after which the command is undone, less than the period; `None`: it is not undone.
        lasts: Option<Span>,
        /// The repeated command.
        command: Box<Command>,
    },
    /// Alternately connects and disconnects a node or a link, beginning with the connection.
    Flap {
        /// The node or link.
        what: Flapping,
        /// The time connected; at least 1 ms, and at least 10 ms together with `down`.
        up: Span,
        /// The time disconnected; at least 1 ms.
        down: Span,
    },
    /// Crashes random nodes among those that are up, and restarts them with their books.
    Churn {
        /// The mean rate. The times between crashes are exponentially distributed, so no crash can be predicted.
        rate: Rate,
        /// The downtime of a node; 1 ms to a day.
        down: Span,
    },
    /// Freezes every node that learns of a book: a poison pill.
    Poison {
        /// The title.
        title: String,
        /// The time between learning and freezing; at most a day.
        after: Span,
    },
    /// Ends one schedule or all of them, and undoes their current faults.
    Calm(Option<u32>),
    /// Gives requests to random nodes among those that are up, at even intervals.
    Requests {
        /// Their rate.
        rate: Rate,
        /// The time after which the schedule ends, at most a day; `None`: it goes on until `calm`.
        lasts: Option<Span>,
    },
}

/// The target of a flap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flapping {
    /// Every link to and from a node. The node itself keeps running.
    Node(NodeRef),
    /// One link, in one direction or both.
    Link(LinkRef),
}

/// A mean rate of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rate {
    /// The number of events; 1 to 1,000.
    pub count: u32,
    /// The unit of time.
    pub per: Per,
}

/// The unit of time of a [`Rate`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Per {
    /// A second.
    Second,
    /// A minute.
    Minute,
    /// An hour.
    Hour,
}

impl Per {
    const ALL: [Self; 3] = [Self::Second, Self::Minute, Self::Hour];

    /// Returns its unit as it is written, and the length in seconds.
    fn unit(self) -> (&'static str, u64) {
        match self {
            Self::Second => ("s", 1),
            Self::Minute => ("min", 60),
            Self::Hour => ("h", 3_600),
        }
    }
}

/// A fault of a node that is up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFault {
    /// It needs that long for each message, one after the other; zero: no time. At most an hour.
    Slow(Span),
    /// Its clock runs fast or slow, so its periods are shorter or longer.
    Drift(ClockDrift),
    /// It sends false information; `None`: it is honest.
    Lie(Option<Lie>),
}

/// The false information that a lying node sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lie {
    /// It passes on the news of other nodes with a higher version.
    Version,
    /// It presents its own favourite as another node's.
    Origin,
    /// It passes rumors on without counting the link they crossed.
    Ttl,
}

impl Lie {
    /// Every lie, with its word in the language.
    pub(crate) const ALL: [(&'static str, Self); 3] = [
        ("version", Self::Version),
        ("origin", Self::Origin),
        ("ttl", Self::Ttl),
    ];

    /// Returns the lie's word in the language.
    pub(crate) fn word(self) -> &'static str {
        Self::ALL[self as usize].0
    }

    /// Describes a node that lies like this: `passes on news with a version that is too high`.
    pub(crate) fn meaning(self) -> &'static str {
        match self {
            Self::Version => "passes on news with a version that is too high",
            Self::Origin => "presents its own favourite as another node's",
            Self::Ttl => "passes rumors on without counting the link they crossed",
        }
    }
}

impl Rate {
    /// Reads `6/min`, `1/s` or `20/h`.
    ///
    /// # Errors
    /// Returns one sentence if the text is not a rate, or the rate is out of bounds.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let wrong = || format!("{text} is not a rate; write it like 6/min, 1/s or 20/h");
        let (count, unit) = text.split_once('/').ok_or_else(wrong)?;
        let per = Per::ALL.into_iter().find(|per| per.unit().0 == unit);
        let per = per.ok_or_else(wrong)?;
        if count.is_empty() || !count.bytes().all(|b| b.is_ascii_digit()) {
            return Err(wrong());
        }
        match count.parse() {
            Ok(count) if (1..=CHURN_MAX).contains(&count) => Ok(Self { count, per }),
            _ => Err(format!(
                "{text} should be from 1 to {CHURN_MAX} times; to end a schedule, use calm"
            )),
        }
    }

    /// Returns the mean time between two events.
    pub(crate) fn mean(self) -> Span {
        let (_, seconds) = self.per.unit();
        Span::from_micros(seconds * 1_000_000 / u64::from(self.count.max(1)))
    }
}

/// The ways in which a schedule can repeat a command.
enum RepeatMode {
    /// The command lasts until its opposite, so the schedule must say for how long.
    Lasting,
    /// The command may be undone, by the schedule or by another command.
    Either,
    /// The command has no opposite.
    Momentary,
    /// The command is not for schedules.
    ByHand,
}

fn manner(command: &Command) -> RepeatMode {
    match command {
        Command::Partition(_)
        | Command::Cut(_)
        | Command::Isolate(_)
        | Command::Hold(_)
        | Command::Links(..)
        | Command::Fault(..) => RepeatMode::Lasting,
        Command::Kill(_) | Command::Freeze(_) => RepeatMode::Either,
        Command::Heal(_)
        | Command::Release(_)
        | Command::Remove(_)
        | Command::Message { .. }
        | Command::Intercept { .. }
        | Command::Protocol(_)
        | Command::Script { .. }
        | Command::Nemesis(_) => RepeatMode::ByHand,
        _ => RepeatMode::Momentary,
    }
}

impl Nemesis {
    pub(super) fn words(&mut self) -> Line<'_> {
        match self {
            Self::Every {
                period,
                lasts,
                command,
            } => {
                let lasts = lasts.map(|lasts| format!("for {lasts}"));
                let mut words = lasts.into_iter().fold(line("every").say(period), Line::say);
                words.0.extend(command.words().0);
                words
            }
            Self::Flap { what, up, down } => {
                let flap = line("flap").flapping(what);
                flap.say("up").say(up).say("down").say(down)
            }
            Self::Churn { rate, down } => line("churn").say(rate).say("down").say(down),
            Self::Poison { title, after } => line("poison").say(quote(title)).say(after),
            Self::Calm(None) => line("calm"),
            Self::Calm(Some(number)) => line("calm").say(number),
            Self::Requests { rate, lasts } => {
                let lasts = lasts.map(|lasts| format!("for {lasts}"));
                lasts
                    .into_iter()
                    .fold(line("requests").say(rate), Line::say)
            }
        }
    }

    /// Checks that the times are within bounds and that the command can be repeated like this.
    ///
    /// # Errors
    /// Returns one sentence that says what to write instead.
    pub(crate) fn check(&self) -> Result<(), String> {
        let within = |what: &str, span: Span, min: Span, max: Span| {
            if (min..=max).contains(&span) {
                return Ok(());
            }
            Err(format!("{what} {span} should be from {min} to {max}"))
        };
        match self {
            Self::Every {
                period,
                lasts,
                command,
            } => {
                within("a period of", *period, PERIOD_MIN, PERIOD_MAX)?;
                let text = command.to_string();
                let verb = text.split(' ').next().unwrap_or_default();
                if let Some(lasts) = lasts {
                    if lasts >= period {
                        return Err(format!(
                            "for {lasts} is not shorter than every {period}, so it would never be undone; enter {verb} once instead"
                        ));
                    }
                    within("for", *lasts, LASTS_MIN, PERIOD_MAX)?;
                }
                match (manner(command), lasts) {
                    (RepeatMode::Lasting, None) => Err(format!(
                        "{verb} needs a duration here, like every {period} for {} {verb}",
                        Span::from_micros(period.as_micros() / 2)
                    )),
                    (RepeatMode::Momentary, Some(lasts)) => Err(format!(
                        "{verb} cannot be undone by a schedule; leave out for {lasts}"
                    )),
                    (RepeatMode::ByHand, _) => Err(format!(
                        "{verb} cannot be scheduled; enter it when you need it"
                    )),
                    (RepeatMode::Lasting, Some(_))
                    | (RepeatMode::Either, _)
                    | (RepeatMode::Momentary, None) => Ok(()),
                }
            }
            Self::Flap { up, down, .. } => {
                within("up", *up, LASTS_MIN, PERIOD_MAX)?;
                within("down", *down, LASTS_MIN, PERIOD_MAX)?;
                within(
                    "a period of",
                    *up + *down,
                    PERIOD_MIN,
                    PERIOD_MAX + PERIOD_MAX,
                )
            }
            Self::Churn { down, .. } => within("down", *down, LASTS_MIN, PERIOD_MAX),
            Self::Poison { after, .. } => within("after", *after, Span::ZERO, PERIOD_MAX),
            Self::Requests {
                rate,
                lasts: Some(lasts),
            } => within("for", *lasts, rate.mean(), PERIOD_MAX),
            Self::Calm(_) | Self::Requests { .. } => Ok(()),
        }
    }

    /// Describes the schedule.
    pub(crate) fn meaning(&self) -> String {
        self.meaning_from("now")
    }

    /// Describes the schedule, which begins `now` or `then`.
    pub(super) fn meaning_from(&self, when: &str) -> String {
        match self {
            Self::Every {
                period,
                lasts: Some(lasts),
                command,
            } => format!(
                "every {period} from {when} on {}, and undoes it after {lasts}",
                command.meaning()
            ),
            Self::Every {
                period,
                lasts: None,
                command,
            } => format!("every {period} from {when} on {}", command.meaning()),
            Self::Flap {
                what: Flapping::Node(node),
                up,
                down,
            } => format!("makes {node} reachable for {up}, then unreachable for {down}, and so on"),
            Self::Flap {
                what: Flapping::Link(link),
                up,
                down,
            } => format!(
                "keeps the link from {} to {} up for {up}, then cut for {down}, and so on",
                link.from, link.to
            ),
            Self::Churn { rate, down } => {
                format!("crashes random nodes, {rate} on average, each for {down}")
            }
            Self::Poison { title, after } => format!(
                "freezes every node that learns of {}, after {after}",
                printable(title)
            ),
            Self::Requests { rate, lasts } => {
                let end = lasts.map_or("until calm".to_owned(), |lasts| format!("for {lasts}"));
                format!("gives requests to random nodes, {rate}, {end}")
            }
            Self::Calm(None) => "ends every schedule and its faults".to_owned(),
            Self::Calm(Some(number)) => {
                format!("ends schedule {number} and its faults")
            }
        }
    }
}

impl NodeFault {
    /// Returns whether it ends the fault.
    #[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
    pub(crate) fn is_none(self) -> bool {
        matches!(
            self,
            Self::Slow(Span::ZERO) | Self::Drift(ClockDrift::NONE) | Self::Lie(None)
        )
    }

    /// Describes the fault of the node `who`.
    pub(crate) fn meaning(self, who: &str) -> String {
        match self {
            Self::Slow(Span::ZERO) => format!("lets {who} handle messages at once"),
            Self::Slow(span) => {
                format!("makes {who} need {span} for each message")
            }
            Self::Drift(ClockDrift::NONE) => format!("sets the clock of {who} right"),
            Self::Drift(drift) => format!("makes the periods of {who} {}", drift.words()),
            Self::Lie(None) => format!("makes {who} honest"),
            Self::Lie(Some(lie)) => format!("makes {who} lie: it {}", lie.meaning()),
        }
    }

    /// Returns the words after the node in the fault's command.
    pub(crate) fn value(self) -> String {
        let (_, value) = self.words();
        value
    }

    /// Returns the verb, and the words after the node.
    pub(super) fn words(self) -> (&'static str, String) {
        match self {
            Self::Slow(Span::ZERO) => ("slow", "off".to_owned()),
            Self::Slow(span) => ("slow", span.to_string()),
            Self::Drift(drift) => ("drift", drift.to_string()),
            Self::Lie(None) => ("honest", String::new()),
            Self::Lie(Some(lie)) => ("lie", lie.word().to_owned()),
        }
    }
}

impl fmt::Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.count, self.per.unit().0)
    }
}

#[cfg(test)]
mod tests {
    use crate::command::{Statement, parse};

    #[test]
    fn every_form_is_written_as_it_is_read() {
        for line in [
            "every 10s for 3s partition ada,tod | grace,alan",
            "every 10ms for 1ms cut ada -> tod",
            "every 1m for 30s loss burst 20% 5 ada -> tod",
            "every 10s for 1s kill all",
            "every 5s book ada \"Emma\"",
            "every 5s new 2",
            "every 3s freeze ada",
            "every 3s for 1s slow all 20ms",
            "flap ada up 4s down 1s",
            "flap ada -> tod up 4s down 500ms",
            "churn 6/min down 5s",
            "churn 1000/s down 1ms",
            "churn 1/h down 24h",
            "calm",
            "poison \"Dune\" 50ms",
            "calm 7",
            "requests 50/s for 10s",
            "requests 6/min",
            "request ada 7",
            "every 2s request all",
            "slow ada 300ms",
            "slow all off",
            "drift ada +10%",
            "drift ada -5.25%",
            "drift all 0%",
            "lie ada version",
            "lie ada origin",
            "lie 81 ttl",
            "honest ada:81",
        ] {
            let read = parse(line).unwrap_or_else(|e| panic!("{line}: {e}"));
            let read = read.expect("a command").line;
            // The canonical form of "kill all" is "stop".
            let canonical = line.replace("kill all", "stop");
            assert_eq!(read.to_string(), canonical);
            let Statement::Do(command) = read.statement else {
                panic!("{line} is no command");
            };
            assert!(!command.meaning().is_empty(), "{line}");
        }
        for (line, canonical) in [
            ("slow ada 0ms", "slow ada off"),
            ("drift ada 10%", "drift ada +10%"),
            ("drift ada -0%", "drift ada 0%"),
            ("drift ada 200ppm", "drift ada +0.02%"),
            ("drift ada +1000%", "drift ada +1000%"),
            ("every 60s for 30s freeze", "every 1m for 30s freeze"),
            ("churn 006/min down 5s", "churn 6/min down 5s"),
        ] {
            let read = parse(line).unwrap_or_else(|e| panic!("{line}: {e}"));
            assert_eq!(read.expect("a command").line.to_string(), canonical);
        }
    }

    #[test]
    fn a_long_chain_of_commands_is_refused_before_it_overflows_the_stack() {
        for (words, why) in [
            ("every 1s ", "every cannot be scheduled"),
            ("EVERY 1s ", "every cannot be scheduled"),
            ("set ", "too many commands begin here"),
            ("every 1s set ", "too many commands begin here"),
        ] {
            let line = words.repeat(19_000 / words.len()) + "kill ada";
            let error = parse(&line).expect_err(words).to_string();
            assert!(error.starts_with(why), "{words}: {error}");
        }
    }

    #[test]
    fn the_next_word_is_suggested() {
        use crate::command::{Vocabulary, complete};
        let vocabulary = Vocabulary {
            nodes: vec![("ada".into(), 8001)],
            books: vec!["Dune".into()],
        };
        let labels = |line: &str| -> Vec<String> {
            let all = complete(line, &vocabulary).into_iter();
            all.map(|completion| completion.label).collect()
        };
        assert_eq!(labels("ev"), ["every"]);
        assert_eq!(labels("every 10s f"), ["for", "freeze", "flap"]);
        assert_eq!(labels("every 10s for 3s is"), ["isolate"]);
        assert_eq!(labels("every 10s for 3s isolate "), ["ada", "8001"]);
        assert_eq!(labels("every 10s book ada "), ["\"Dune\""]);
        assert_eq!(labels("every 10s every 10s "), [""; 0]);
        assert_eq!(labels("slow ada "), ["off"]);
        assert_eq!(labels("lie "), ["ada", "8001", "all"]);
        assert_eq!(labels("lie ada "), ["version", "origin", "ttl"]);
        assert_eq!(labels("flap ada "), ["up", "->", "<->"]);
        assert_eq!(labels("flap ada -> "), ["ada", "8001"]);
        assert_eq!(labels("flap ada up 4s "), ["down"]);
        assert_eq!(labels("churn 6/min "), ["down"]);
        assert_eq!(labels("honest a"), ["ada", "all"]);
    }
}
