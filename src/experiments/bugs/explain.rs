//! The explanation of a failed run: a few sentences in order of time, about its faults and the messages that matter.

use std::collections::BTreeMap;

use super::culprit::{Effect, Source};
use super::replay::{End, Replay, Sent, Step};
use super::report::{Bug, BugKind, roughly, scenario};
use super::subject::Subject;
use super::tables::{Change, News};
use super::trial::{Failure, Plan, Sign, running};
use crate::analysis::narration::Narrator;
use crate::base::english::{capital, counted, grouped, plural};
use crate::base::sort;
use crate::base::text::{joined, printable, quoted};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, CommandLine, Memory, Moment, NodeRef, Setting, Statement, Until};
use crate::journal::EventKind;
use crate::message::{NodeId, Packet};
use crate::recording::{Recording, written};
use crate::scenario::link::{Extent, Link};
use crate::scenario::room::Room;
use crate::settings::REPICK;
use crate::topology::Topology;

/// The most messages of a chain that are told.
const CHAIN_MAX: usize = 3;
/// A node that sends more messages than these in the long wait for agreement has not fallen silent.
const SOME_MESSAGES: usize = 10;
/// The most nodes that are named in the first sentence.
const NAMED_MAX: usize = 9;

/// The place of a sentence: its step, and then the number of its message.
type Key = (usize, u64);
/// Comes after all messages of a step.
const AFTER: u64 = u64::MAX;

/// An explanation in the making.
struct Story<'a> {
    replay: &'a Replay,
    source: Option<Source<'a>>,
    /// The news that the bug is about, the more important first.
    news: Vec<News>,
    sentences: BTreeMap<Key, String>,
    /// The decisive step, and the line of the script that decides in it.
    decisive: usize,
    line: Option<usize>,
}

/// Returns the bug that a plan shows.
pub(super) fn bug(subject: &Subject, plan: &Plan, failure: &Failure) -> Bug {
    let is_over = |Replay { room, steps, .. }: &Replay| match &failure.sign {
        Sign::Entry(number) => room.journal().length() > *number,
        Sign::Row(change) => steps
            .last()
            .is_some_and(|step| step.changes.contains(change)),
        Sign::Text(_) if failure.kind == BugKind::Invariant => {
            subject.rules.iter().any(|(_, holds)| !holds(room))
        }
        Sign::Script => room.broken_invariant().is_some(),
        _ => false,
    };
    let replay = Replay::of(subject, plan, failure.at, &is_over);
    let mut story = Story {
        replay: &replay,
        source: replay.room.script().map(|script| Source::of(script)),
        news: Vec::new(),
        sentences: BTreeMap::new(),
        decisive: replay.steps.len().saturating_sub(1),
        line: None,
    };
    let end = story.tell_failure(failure);
    story.tell_commands();
    let time = |step: usize| replay.steps.get(step).map_or(SimTime::ZERO, |step| step.at);
    let mut told = vec![(SimTime::ZERO, story.room())];
    // Often it is the cause, as with a misspelt field.
    if let Some(warning) = replay.room.script_warnings().first() {
        let (line, sentence) = (warning.mistake.place.line, &warning.mistake.sentence);
        let sentence = ended(&format!("Line {line} has a warning: {sentence}"));
        told.push((SimTime::ZERO, sentence));
    }
    let sentences = story.sentences.iter();
    told.extend(sentences.map(|((step, _), sentence)| (time(*step), sentence.clone())));
    let at = time(story.decisive);
    let last = told.last().map_or(at, |(last, _)| at.max(*last));
    told.push((last, end));
    let until = match failure.kind {
        BugKind::Disagreement => last + Span::from_millis(2 * subject.round),
        BugKind::EndlessMessages => (last + Span::from_millis(subject.round)).min(failure.at),
        _ => last + Span::from_millis(100),
    };
    let step = replay.steps.get(story.decisive);
    let node = step
        .and_then(|step| step.node)
        .or(running(&replay.room).first().copied());
    let port = node.and_then(NodeId::port).unwrap_or_default();
    Bug {
        kind: failure.kind,
        nodes: replay.room.members().len(),
        scenario: scenario(
            failure.kind.title(),
            Some(plan.seed),
            &lines(plan, &replay.room),
        ),
        link: link(&replay.room, (at, port), until),
        times: told.iter().map(|(at, _)| *at).collect(),
        explanation: told
            .iter()
            .map(|(_, text)| printable(text).into_owned())
            .collect(),
        at,
        port,
        entry: step.and_then(|step| Some(step.entries.first()?.0)),
        until,
        line: story.line,
    }
}

/// Returns the lines of a plan, with names in place of ports.
fn lines(plan: &Plan, room: &Room) -> String {
    let directory = room.directory();
    let line = |(at, command): &(SimTime, Command)| {
        let mut command = command.clone();
        command.for_each_node(&mut |node| {
            if let NodeRef::Port(port) = *node
                && let Some(name) = directory.name(directory.at_port(port))
            {
                *node = NodeRef::Name(name.to_string());
            }
        });
        CommandLine {
            at: (*at > SimTime::ZERO).then_some(Moment::end_of(*at)),
            statement: Statement::Do(command),
        }
    };
    let last = plan
        .commands
        .last()
        .map_or(plan.end, |(at, _)| plan.end.max(*at));
    let run = CommandLine {
        at: None,
        statement: Statement::Run(Until::To(Moment::end_of(last))),
    };
    written(plan.commands.iter().map(line).chain([run]))
}

/// Returns the link to a run that stops at an instant, with a node selected.
fn link(room: &Room, (at, port): (SimTime, u16), until: SimTime) -> String {
    let recording = room.recording();
    let last = recording
        .commands
        .last()
        .map_or(until, |given| until.max(given.moment.at));
    let recording = Recording {
        end: Moment::end_of(last),
        ..recording
    };
    let given = recording
        .commands
        .partition_point(|given| given.moment.at <= at);
    let link = Link::to(&recording, Extent::Commands, None);
    link.stopped_at(Moment::end_of(at), given, Some(port))
        .encode()
}

impl<'a> Story<'a> {
    // -- words --

    fn name(&self, node: NodeId) -> String {
        capital(&self.replay.room.directory().label(node))
    }

    fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|node| self.name(*node)).collect();
        joined(&names, "and")
    }

    /// Returns `Dune (version 2)`.
    fn book(&self, news: News) -> String {
        let title = self.replay.room.directory().title(news.book);
        format!("{title} (version {})", news.version)
    }

    /// Returns `Ada likes Dune (version 2)`.
    fn likes(&self, news: News) -> String {
        format!("{} likes {}", self.name(news.origin), self.book(news))
    }

    /// Notes the line that decides, and returns `, at line 13`.
    fn at_line(&mut self, line: Option<usize>, word: &str) -> String {
        self.line = line;
        let cited = self
            .source
            .as_ref()
            .zip(line)
            .map(|(source, line)| source.cited(line));
        cited.map_or(String::new(), |cited| format!(", {word} {cited}"))
    }

    fn room(&self) -> String {
        let run = &self.replay.room;
        let nodes = run.members().ids();
        let all = match nodes.len() {
            ..=NAMED_MAX => self.names(nodes),
            many => format!("{many} nodes"),
        };
        let is_drawn = |given: &&crate::recording::TimedCommand| {
            matches!(given.command, Command::NewMany { .. })
        };
        let is_drawn = run.commands().iter().filter(is_drawn).count() == 1;
        let links = run.topology().links(
            nodes.len() as u32,
            run.seed(),
            nodes.first().map_or(0, |id| id.0.into()),
        );
        let is_complete = links.len() * 2 == nodes.len() * nodes.len().saturating_sub(1);
        match run.topology() {
            _ if !is_drawn => format!("The room has {all}."),
            _ if nodes.len() == 2 => format!("{all} are peers."),
            _ if is_complete || run.choice().knows_everybody() => {
                format!("{all} are all peers of each other.")
            }
            Topology::Line => format!("{all} form a line: only neighbours are peers."),
            Topology::Star => format!(
                "{all} form a star, with {} in the middle.",
                self.name(nodes[0])
            ),
            Topology::Ring => format!("{all} form a ring: only neighbours are peers."),
            Topology::Random(_) if links.len() == nodes.len() => {
                format!("{all} form a ring: only neighbours are peers.")
            }
            Topology::Random(_) => format!(
                "{all} form a ring with {}.",
                counted((links.len() - nodes.len()) as u64, "shortcut")
            ),
            topology => format!("{all} form a {topology}."),
        }
    }

    /// Returns the name of a message.
    fn what(&self, packet: &Packet) -> String {
        match packet {
            Packet::Custom(_, packet) if packet.name == "data" => "a message".to_owned(),
            Packet::Custom(_, packet) => quoted(&packet.name),
            packet => Narrator::of(&self.replay.room).said(packet),
        }
    }

    /// Returns who tells whom what, without the end of the message.
    fn telling(&self, sent: &Sent) -> String {
        let (from, to) = (self.name(sent.from), self.name(sent.flight.to));
        let packet = &sent.flight.packet;
        let only = match packet.rumors() {
            [only] => Some(News {
                origin: only.origin,
                book: only.book,
                version: only.version,
            }),
            _ => None,
        };
        let mut news = self.news.iter().copied();
        let news = news.find(|news| self.replay.carries(sent, *news)).or(only);
        let said = news.map(|news| match news.origin == sent.from {
            true => format!("\"I like {}\"", self.book(news)),
            false => format!("\"{}\"", self.likes(news)),
        });
        let what = self.what(packet);
        match (said, packet) {
            (Some(said), Packet::Rumor(..)) => format!("{from} tells {to} {said}"),
            (Some(said), _) => format!("{from} sends {to} {what}, which says {said}"),
            (None, _) => format!("{from} sends {to} {what}"),
        }
    }

    /// Returns what happens to a message on its way, if anything does; `more` is the number of later ones that share its fate.
    fn mishap(&self, sent: &Sent, more: u64) -> Option<String> {
        let to = self.name(sent.flight.to);
        let (it, is, arrives) = match more {
            0 => ("the message".to_owned(), "is", "arrives"),
            1 => (
                format!("this message and the next to {to}"),
                "are",
                "arrive",
            ),
            _ => (
                format!("this message and the next {more} to {to}"),
                "are",
                "arrive",
            ),
        };
        Some(
            match (sent.end.map(|(end, _)| end), sent.delay, sent.is_duplicated) {
                (Some(End::Cut), ..) => match self.overtaking(sent) {
                    Some(fault) => format!(", but {it} {is} lost in the {fault} that follows"),
                    None => format!(", but {it} cannot get through"),
                },
                (Some(End::Dead), None, _) => format!(", but {to} has crashed and never gets it"),
                (Some(End::Lost), _, false) => format!(", but {it} {is} lost"),
                (_, Some(by), true) => {
                    format!(", and {it} {arrives} twice, the second time {by} later")
                }
                (_, Some(by), false) => format!(", but {it} {is} delayed by {by}"),
                (Some(End::Lost), None, true) | (_, None, false) => return None,
                (_, None, true) => format!(", and {it} {arrives} twice"),
            },
        )
    }

    /// Returns the word for the fault that stops a message, if the network was whole when that was sent.
    fn overtaking(&self, sent: &Sent) -> Option<&'static str> {
        // A heal has no word.
        let fault = |step: &Step| match step.command {
            Some(Command::Partition(_)) => Some(Some("partition")),
            Some(Command::Cut(_)) => Some(Some("cut")),
            Some(Command::Heal(None)) => Some(None),
            _ => None,
        };
        let (before, after) = self.replay.steps[..sent.end?.1].split_at(sent.step);
        let was_whole = before.iter().rev().find_map(fault).flatten().is_none();
        after.iter().find_map(fault)?.filter(|_| was_whole)
    }

    // -- sentences --

    fn message(&self, number: u64) -> Option<&'a Sent> {
        let sent = self.replay.messages.get(&number)?;
        sent.original
            .map_or(Some(sent), |original| self.replay.messages.get(&original))
    }

    /// Tells of a message. With `more` it replaces an earlier sentence about it.
    fn tell(&mut self, number: u64, more: u64) {
        let Some(sent) = self.message(number) else {
            return;
        };
        let sentence = format!(
            "{}{}.",
            self.telling(sent),
            self.mishap(sent, more).unwrap_or_default()
        );
        let key = (sent.step, sent.flight.number);
        if more > 0 || !self.sentences.contains_key(&key) {
            self.sentences.insert(key, sentence);
        }
    }

    /// Tells of a message and the last ones that caused it.
    fn tell_chain(&mut self, mut number: u64, most: usize) {
        for _ in 0..most {
            self.tell(number, 0);
            let Some(sent) = self.message(number) else {
                return;
            };
            number = sent.flight.parent;
        }
    }

    /// Tells how a node has learned some news, before a step.
    fn tell_path(&mut self, mut node: NodeId, news: News, mut before: usize) {
        for _ in 0..CHAIN_MAX {
            let has_learned =
                |step: &Step| step.node == Some(node) && step.learned().any(|own| own == news);
            let Some(step) = self.replay.steps[..before].iter().rposition(has_learned) else {
                return;
            };
            let Some(sent) = self.replay.steps[step]
                .arrived
                .and_then(|number| self.message(number))
            else {
                return;
            };
            self.tell(sent.flight.number, 0);
            (node, before) = (sent.from, step);
        }
    }

    /// Tells of the commands, and of the messages that they have intercepted.
    fn tell_commands(&mut self) {
        let steps = &self.replay.steps;
        // The node that has just changed its favourite, the sentence about that, and how often it has.
        let mut changes: Option<(NodeId, Key, u64)> = None;
        for (index, step) in steps.iter().enumerate() {
            if let Some(news) =
                picked(step).filter(|news| step.command.is_some() || self.news.contains(news))
            {
                let (name, book) = (self.name(news.origin), self.book(news));
                let is_last = |key: &Key| {
                    self.sentences
                        .range(..(index, 0))
                        .next_back()
                        .is_some_and(|(last, _)| last == key)
                };
                let earlier = changes.filter(|(node, key, _)| *node == news.origin && is_last(key));
                let count = earlier.map_or(1, |(_, key, count)| {
                    self.sentences.remove(&key);
                    count + 1
                });
                self.sentences.insert(
                    (index, 0),
                    match count {
                        1 => format!("{name} gets a new favourite, {book}."),
                        _ => format!(
                            "{name} gets {count} new favourites, of which the last is {book}."
                        ),
                    },
                );
                changes = Some((news.origin, (index, 0), count));
            } else if let Some(command) = &step.command {
                if let [first, more @ ..] = &self.replay.intercepted(command)[..] {
                    self.tell(*first, more.len() as u64);
                    // An answer makes no sense without its question.
                    if let Some(sent) = self.message(*first)
                        && let Some(cause) = self.message(sent.flight.parent)
                        && !is_alike(sent, cause)
                    {
                        self.tell(cause.flight.number, 0);
                    }
                }
                if let Some(sentence) = self.commanded(command, step) {
                    self.sentences.insert((index, 0), sentence);
                }
            }
        }
    }

    /// Returns the sentence for a command, unless it only sets the room up.
    fn commanded(&self, command: &Command, step: &Step) -> Option<String> {
        let run = &self.replay.room;
        let find = |nodes: &[NodeRef]| -> Vec<NodeId> {
            nodes
                .iter()
                .filter_map(|node| run.find_some(node).ok())
                .flatten()
                .collect()
        };
        let nodes = find(&command.nodes());
        let who = self.names(&nodes);
        Some(match (command, &nodes[..]) {
            (Command::Kill(_), [_]) => format!("{who} crashes."),
            (Command::Restart { memory, .. }, [_]) => match memory {
                Memory::Books => format!(
                    "{who} restarts, and has forgotten everything but the books and the peers."
                ),
                Memory::Blank => format!("{who} restarts without the books and the peers."),
                Memory::Amnesia => {
                    format!("{who} restarts without any memory, and counts versions from 1 again.")
                }
            },
            (Command::Link(..), [node, peers @ ..]) => format!(
                "{} is linked to {} again.",
                self.name(*node),
                self.names(peers)
            ),
            (Command::Freeze(_), [_]) => format!("{who} freezes."),
            (Command::Thaw(_), [_]) => match step.entries.first().map(|(_, entry)| &entry.what) {
                Some(&EventKind::Thawed {
                    waiting: waiting @ 1..,
                }) => {
                    let waited = plural(waiting.into(), "message that has", "messages that have");
                    format!("{who} thaws, and gets {waited} waited.")
                }
                _ => format!("{who} thaws."),
            },
            (Command::Partition(groups), _) if groups.len() == 2 => {
                let [one, other] = [0, 1].map(|side| self.names(&find(&groups[side])));
                format!("A partition separates {one} from {other}.")
            }
            (Command::Cut(link), &[from, to]) if !link.both_ways => {
                format!(
                    "The link from {} to {} is cut.",
                    self.name(from),
                    self.name(to)
                )
            }
            (Command::Heal(None), _) => "The network heals.".to_owned(),
            (&Command::Set(Setting::Number(REPICK, every)), _) => match every {
                0 => "The favourites stop changing.".to_owned(),
                _ => format!(
                    "From now on everyone picks a new favourite every {}.",
                    Span::from_micros(every)
                ),
            },
            (Command::Intercept { .. }, _) => return None,
            _ if step.at == SimTime::ZERO => return None,
            _ => format!("A command {}.", command.meaning()),
        })
    }

    // -- the kinds of bugs --

    /// Tells what has led to a failure, and returns the last sentence.
    fn tell_failure(&mut self, failure: &Failure) -> String {
        let (run, last) = (&self.replay.room, self.replay.steps.last());
        let entry = match failure.sign {
            Sign::Entry(number) => run.journal().get(number),
            _ => None,
        };
        match failure.sign {
            Sign::Silence(waited) => return self.disagreement(waited),
            Sign::Chatter(waited) => return self.chatter(waited),
            Sign::Cascade(first, caused) => return self.cascade(first, caused),
            Sign::Crowd(in_flight) => {
                return format!(
                    "The nodes send more and more: after {} there are {} in flight.",
                    failure.at,
                    counted(in_flight, "message")
                );
            }
            Sign::Row(change) => return self.older_version(change),
            _ => {}
        }
        let finding = run
            .broken_invariant()
            .filter(|_| matches!(failure.sign, Sign::Script));
        let node = finding
            .map(|finding| finding.node)
            .or(entry.map(|entry| entry.node));
        let when = match node.or(last.and_then(|step| step.node)) {
            Some(node) => self.when(node, CHAIN_MAX),
            None => format!("After {}", failure.at),
        };
        match (&failure.sign, entry.map(|entry| &entry.what), finding) {
            (_, Some(EventKind::Noted { text, place }), _) => {
                let line = self.at_line(place.map(|place| place.line), "at");
                let line = line.trim_start_matches(',');
                ended(&format!("{when}, the script fails{line}: {text}"))
            }
            (.., Some(finding)) => {
                self.line = Some(finding.mistake.place.line);
                let mistake = &finding.mistake;
                format!(
                    "{when}, the rule at line {} is broken: {}.",
                    mistake.place.line,
                    mistake.sentence.trim_end_matches('.')
                )
            }
            (Sign::Text(text), ..) if failure.kind == BugKind::Panic => {
                format!("{when}, the code panics: {text}.")
            }
            (Sign::Text(rule), ..) => format!("{when}, the rule {} no longer holds.", quoted(rule)),
            _ => format!("{when}, it fails."),
        }
    }

    /// Refers to a message that was told of, at its arrival.
    fn which(&self, sent: &Sent) -> String {
        let told = self.message(sent.flight.number).unwrap_or(sent);
        let from = self.name(sent.from);
        match (
            told.is_duplicated,
            sent.delay.is_some(),
            sent.original.is_some(),
        ) {
            (true, true, _) => format!("the late copy of {from}'s message"),
            (true, false, true) if told.delay.is_none() => {
                format!("the second copy of {from}'s message")
            }
            (false, true, _) => format!("the late message from {from}"),
            _ if self.is_second_answer(sent) => format!("{from}'s answer to the other copy too"),
            _ => format!("that message from {from}"),
        }
    }

    /// Returns whether a message answers a copy of one whose other copy was answered before.
    fn is_second_answer(&self, sent: &Sent) -> bool {
        let question = |sent: &Sent| Some(self.message(sent.flight.parent)?.flight.number);
        let is_first = |other: &Sent| {
            other.flight.parent != sent.flight.parent
                && question(other) == question(sent)
                && is_repeat(other, sent)
                && other
                    .arrival()
                    .is_some_and(|step| Some(step) < sent.arrival())
        };
        let asked = self.message(sent.flight.parent);
        asked.is_some_and(|asked| asked.from == sent.flight.to)
            && self.replay.messages.values().any(is_first)
    }

    fn older_version(&mut self, Change { node, now, before }: Change) -> String {
        let (last, newer) = (self.replay.steps.last(), before.unwrap_or(now));
        self.news = vec![now, newer];
        self.tell_path(node, newer, self.decisive);
        let call = last.and_then(|step| step.call.as_ref());
        let source = self.source.as_ref().zip(call);
        let line = source.and_then(|(source, call)| source.doing(call, Effect::Store));
        let line = self.at_line(line, "at").replacen(',', "", 1);
        let (origin, newer, older) = (self.name(now.origin), self.book(newer), self.book(now));
        let when = self.when(node, 2);
        format!("{when}, {origin}'s {newer} is replaced by the older {older}{line}.")
    }

    /// Tells of the messages that have led to the last step, up to so many, and returns how a sentence about that step begins.
    fn when(&mut self, node: NodeId, messages: usize) -> String {
        let (name, Some(step)) = (self.name(node), self.replay.steps.last()) else {
            return "At the start".to_owned();
        };
        let at = SimTime::from_micros(step.at.as_micros() / 1_000 * 1_000);
        let arrived = step
            .arrived
            .and_then(|number| self.replay.messages.get(&number));
        match (arrived, &step.call) {
            (Some(sent), _) => {
                self.tell_chain(sent.flight.number, messages);
                format!("When {name} gets {}", self.which(sent))
            }
            (None, Some(call)) => format!("When {} runs at {name}, after {at}", call.function),
            (None, None) if step.command.is_some() => "Right then".to_owned(),
            (None, None) => format!("When a timer of {name} goes off, after {at}"),
        }
    }

    fn cascade(&mut self, first: u64, caused: u64) -> String {
        let messages = &self.replay.messages;
        // The longest chain shows how it goes on.
        let mut depths = BTreeMap::from([(first, 0_u32)]);
        for (number, sent) in messages.range(first + 1..) {
            if let Some(depth) = depths.get(&sent.flight.parent) {
                depths.insert(*number, depth + 1);
            }
        }
        let deepest = depths
            .iter()
            .max_by_key(|(_, depth)| **depth)
            .map(|(number, _)| number);
        let parent = |sent: &&Sent| messages.get(&sent.flight.parent);
        let mut chain: Vec<&Sent> =
            std::iter::successors(deepest.and_then(|number| messages.get(number)), parent)
                .collect();
        chain.reverse();
        // Up to the first message that is like an earlier one.
        let repeats = |at: &usize| chain[..*at].iter().any(|sent| is_repeat(sent, chain[*at]));
        let again = (1..chain.len()).find(repeats).unwrap_or(CHAIN_MAX);
        chain.truncate(again.min(2 * CHAIN_MAX) + 1);
        for (place, sent) in chain.iter().enumerate() {
            let sent = self.message(sent.flight.number).unwrap_or(sent);
            let because = if place > 0 { "Because of that, " } else { "" };
            let mishap = self.mishap(sent, 0).unwrap_or_default();
            let sentence = format!("{because}{}{mishap}.", self.telling(sent));
            self.sentences
                .insert((sent.step, sent.flight.number), sentence);
            self.decisive = sent.step;
        }
        let call = self
            .replay
            .steps
            .get(self.decisive)
            .and_then(|step| step.call.as_ref());
        let line = self
            .source
            .as_ref()
            .zip(call)
            .and_then(|(source, call)| source.doing(call, Effect::Send));
        let line = self.at_line(line, "by");
        format!(
            "So it goes on{line}: the first of these messages has caused {} others, and they keep coming.",
            grouped(caused)
        )
    }

    /// Tells of a message that is sent for ever.
    fn chatter(&mut self, waited: Span) -> String {
        let replay = self.replay;
        let is_by_timer = |sent: &&Sent| sent.flight.parent == 0;
        let last = replay.messages.values().rfind(is_by_timer);
        let Some(last) = last.or(replay.messages.values().next_back()) else {
            return "The nodes never stop sending.".to_owned();
        };
        let calm = self.calm();
        let mut repeats = replay
            .messages
            .values()
            .filter(|sent| is_repeat(sent, last));
        let first = repeats.find(|sent| sent.step > calm).unwrap_or(last);
        let (from, to) = (self.name(first.from), self.name(first.flight.to));
        self.tell(first.flight.number, 0);
        self.decisive = first.step;
        let is_answered = |sent: &&Sent| {
            is_alike(sent, first)
                && sent
                    .arrival()
                    .is_some_and(|step| !replay.steps[step].sent.is_empty())
        };
        let answered = replay
            .messages
            .values()
            .find(is_answered)
            .and_then(Sent::arrival);
        let call = replay.steps[first.step].call.as_ref();
        let source = self.source.as_ref().zip(call);
        let line = source.and_then(|(source, call)| source.doing(call, Effect::Send));
        let by = self.at_line(line, "by");
        match first
            .arrival()
            .map(|step| (step, replay.steps[step].sent.first()))
        {
            Some((_, Some(answer))) => self.tell(*answer, 0),
            Some((step, None)) if answered.is_some() => {
                let line = self.preventing(step, answered, Effect::Send);
                let because = self.at_line(line, "because of");
                self.sentences
                    .insert((step, AFTER), format!("{to} does not answer{because}."));
                self.decisive = step;
            }
            _ => {}
        }
        format!(
            "{from} sends it again and again{by}, even after {} without a fault. In a quiet room of three this protocol falls silent.",
            roughly(waited)
        )
    }

    /// Returns the last step with a command or a fault.
    fn calm(&self) -> usize {
        let commanded = self
            .replay
            .steps
            .iter()
            .rposition(|step| step.command.is_some());
        let has_mishap = |sent: &&Sent| {
            sent.delay.is_some()
                || sent.is_duplicated
                || sent.end.is_some_and(|(end, _)| end != End::Arrived)
        };
        let hit = self
            .replay
            .messages
            .values()
            .filter(has_mishap)
            .map(|sent| sent.step);
        hit.max().max(commanded).unwrap_or_default()
    }

    fn disagreement(&mut self, waited: Span) -> String {
        let (replay, run) = (self.replay, &self.replay.room);
        let nodes = running(run);
        let news_of = |origin| {
            run.favourite_of(origin).map(|(book, version)| News {
                origin,
                book,
                version,
            })
        };
        // Each node that lacks some news, with its peers that have it.
        let mut gaps: Vec<(NodeId, News, Vec<NodeId>)> = Vec::new();
        for news in nodes.iter().filter_map(|origin| news_of(*origin)) {
            for &node in nodes
                .iter()
                .filter(|node| !run.holds_newest(**node, news.origin))
            {
                let can_help = |peer: &NodeId| {
                    run.holds_newest(*peer, news.origin) && run.can_tell(*peer, node)
                };
                gaps.push((node, news, nodes.iter().copied().filter(can_help).collect()));
            }
        }
        let others = gaps.len().saturating_sub(1) as u64;
        gaps.retain(|(.., holders)| !holders.is_empty());
        // The later versions are those that the case was made for.
        sort::sort_by_key(&mut gaps, |(_, news, _)| std::cmp::Reverse(news.version));
        let Some((node, news, holders)) = gaps.into_iter().next() else {
            return "Some nodes never learn all favourites.".to_owned();
        };
        self.news = vec![news];
        let calm = self.calm();
        self.decisive = calm;
        let carriers: Vec<&Sent> = replay
            .messages
            .values()
            .filter(|sent| replay.carries(sent, news))
            .collect();
        let for_it = || {
            carriers
                .iter()
                .copied()
                .filter(|sent| sent.flight.to == node)
        };
        let has_arrived = |sent: &&Sent| sent.arrival().is_some();
        let first_after = |all: Vec<&'a Sent>| {
            let late = all.iter().find(|sent| sent.arrival() > Some(calm));
            late.or(all.first()).copied()
        };
        let has_learned =
            |step: &Step| step.node == Some(node) && step.learned().any(|own| own == news);
        let learned = replay.steps.iter().rposition(has_learned);
        let ignored = for_it()
            .filter(has_arrived)
            .filter(|sent| sent.arrival() > learned);
        let ignored = first_after(ignored.collect());
        let stopped = for_it().find(|sent| !has_arrived(sent) && sent.end.is_some());
        if learned.is_some() {
            self.tell_path(node, news, replay.steps.len());
        }
        match (ignored, stopped) {
            (Some(sent), _) => {
                self.tell_ignored(sent, news, for_it().filter(has_arrived).count() > 1);
            }
            (None, stopped) => {
                let holder = stopped
                    .map(|sent| sent.from)
                    .filter(|from| holders.contains(from));
                let holder = holder.unwrap_or(holders[0]);
                self.tell_path(holder, news, replay.steps.len());
                if let Some(sent) = stopped {
                    self.tell(sent.flight.number, 0);
                    self.decisive = sent.end.map_or(calm, |(_, step)| step);
                    self.tell_retries(sent, news);
                }
                let is_for_holder =
                    |sent: &&Sent| sent.flight.to == holder && holder != news.origin;
                let heard = carriers
                    .iter()
                    .copied()
                    .filter(is_for_holder)
                    .filter(has_arrived);
                let heard = first_after(heard.collect())
                    .filter(|sent| stopped.is_none() || sent.arrival() > Some(calm));
                if !heard.is_some_and(|sent| self.tell_kept(sent, node))
                    && !self.tell_unanswered((holder, node), calm)
                    && replay.is_readable()
                {
                    if stopped.is_none() && learned.is_none() {
                        self.tell_passed_over(&carriers, (holder, node));
                    }
                    self.tell_silent((holder, node), calm, stopped.is_some() || learned.is_some());
                }
            }
        }
        let (name, likes) = (self.name(node), self.likes(news));
        let row = run
            .members()
            .get(node)
            .and_then(|member| member.node.books().get(news.origin));
        let lacks = match row {
            Some(row) => {
                let kept = self.book(News {
                    book: row.book,
                    version: row.version,
                    ..news
                });
                format!(
                    "{name} keeps believing that {} likes {kept}, not {}",
                    self.name(news.origin),
                    self.book(news)
                )
            }
            None if learned.is_some() => {
                format!("{name} has forgotten that {likes}, and never learns it again")
            }
            None => format!("{name} never learns that {likes}"),
        };
        let others = match others {
            0 => String::new(),
            _ => format!(
                "; {}",
                plural(
                    others,
                    "other favourite is missing somewhere too",
                    "other favourites are missing somewhere too"
                )
            ),
        };
        format!(
            "{lacks}, even after {} without a fault{others}.",
            roughly(waited)
        )
    }

    /// Tells how often a node repeats a message that was stopped, or else of an older answer that it may take for the answer to it.
    fn tell_retries(&mut self, stopped: &Sent, news: News) {
        let replay = self.replay;
        let (from, to) = (self.name(stopped.from), self.name(stopped.flight.to));
        let is_retry = |sent: &&Sent| {
            sent.step > stopped.step && is_repeat(sent, stopped) && replay.carries(sent, news)
        };
        let retries: Vec<&Sent> = replay.messages.values().filter(is_retry).collect();
        if let Some(last) = retries.last() {
            // Messages that a command drops have sentences of their own.
            let is_blocked = |sent: &&Sent| matches!(sent.end, Some((End::Cut | End::Dead, _)));
            if retries.iter().all(is_blocked) {
                let times = plural(retries.len() as u64, "more time", "more times");
                let sentence = format!("{from} sends it to {to} {times}, in vain.");
                self.sentences
                    .entry((last.step, last.flight.number))
                    .or_insert(sentence);
            }
            return;
        }
        let is_stale = |sent: &&Sent| {
            sent.flight.to == stopped.from
                && sent.arrival() > Some(stopped.step)
                && !is_alike(sent, stopped)
                && self.message(sent.flight.parent).is_some_and(|asked| {
                    asked.step < stopped.step
                        && is_repeat(asked, stopped)
                        && !replay.carries(asked, news)
                })
        };
        let stale = replay.messages.values().find(is_stale);
        if let Some((sent, step)) = stale.and_then(|sent| Some((sent, sent.arrival()?))) {
            let what = self.what(&sent.flight.packet);
            let sentence =
                format!("{from} gets {what} from {to}, which answers an earlier message.");
            self.sentences.insert((step, 0), sentence);
            self.decisive = step;
        }
    }

    /// Tells that a node gets the news and does not store it.
    fn tell_ignored(&mut self, sent: &Sent, news: News, is_repeated: bool) {
        let Some(step) = sent.arrival() else { return };
        self.tell_path(sent.from, news, sent.step);
        let steps = &self.replay.steps;
        let is_garbled = |own: &News| (own.origin, own.version) == (news.origin, news.version);
        if let Some(stored) = steps[step].learned().find(is_garbled) {
            let source = self.source.as_ref().zip(steps[step].call.as_ref());
            let line = source.and_then(|(source, call)| source.doing(call, Effect::Store));
            let line = self.at_line(line, "at");
            let (name, book) = (self.name(sent.flight.to), self.book(stored));
            self.tell(sent.flight.number, 0);
            let sentence = format!("{name} stores {book} instead{line}.");
            self.sentences.insert((step, AFTER), sentence);
            self.decisive = step;
            return;
        }
        let has_taught = |other: &&Sent| {
            is_alike(sent, other)
                && other
                    .arrival()
                    .is_some_and(|step| steps[step].learned().next().is_some())
        };
        let good = self
            .replay
            .messages
            .values()
            .find(has_taught)
            .and_then(Sent::arrival);
        let line = self.preventing(step, good, Effect::Store);
        let line = self.at_line(line, "at");
        let (name, always) = (
            self.name(sent.flight.to),
            if is_repeated {
                " The same happens whenever the news arrives."
            } else {
                ""
            },
        );
        self.decisive = step;
        if self.mishap(sent, 0).is_none() && sent.original.is_none() {
            let sentence = format!(
                "{}, but {name} ignores it{line}.{always}",
                self.telling(sent)
            );
            self.sentences
                .insert((sent.step, sent.flight.number), sentence);
            return;
        }
        self.tell(sent.flight.number, 0);
        let sentence = format!(
            "{name} gets {} and ignores it{line}.{always}",
            self.which(sent)
        );
        self.sentences.insert((step, AFTER), sentence);
    }

    /// Tells that a node hears the news and does not pass it on, if nodes pass on such messages at all. Returns whether they do.
    fn tell_kept(&mut self, sent: &Sent, lacking: NodeId) -> bool {
        let (replay, Some(step)) = (self.replay, sent.arrival()) else {
            return false;
        };
        let is_passed_on = |other: &&Sent| {
            let onward = other
                .arrival()
                .map_or(&[][..], |step| &replay.steps[step].sent);
            let mut onward = onward
                .iter()
                .filter_map(|number| replay.messages.get(number));
            is_alike(sent, other)
                && onward.any(|next| next.flight.to != other.from && is_alike(sent, next))
        };
        let good = replay
            .messages
            .values()
            .find(is_passed_on)
            .and_then(Sent::arrival);
        if good.is_none() && sent.flight.packet.rumor().is_none() {
            return false;
        }
        let line = self.preventing(step, good, Effect::Send);
        let is_spent = sent
            .flight
            .packet
            .rumor()
            .is_some_and(|rumor| rumor.ttl <= 1);
        let line = match line {
            None if is_spent => ", because its TTL is used up".to_owned(),
            line => self.at_line(line, "because of"),
        };
        let (holder, lacking) = (self.name(sent.flight.to), self.name(lacking));
        let is_new = replay.steps[step]
            .learned()
            .any(|news| self.news.contains(&news));
        let sentence = format!(
            "{}{}, but {holder} does not pass it on to {lacking}{line}.",
            self.telling(sent),
            if is_new { "" } else { " again" }
        );
        self.sentences
            .insert((sent.step, sent.flight.number), sentence);
        self.decisive = step;
        true
    }

    /// Tells to whom a node first sends the news, if it leaves out the one that lacks it.
    fn tell_passed_over(&mut self, carriers: &[&Sent], (holder, lacking): (NodeId, NodeId)) {
        let Some(first) = carriers.iter().find(|sent| sent.from == holder) else {
            return;
        };
        let together = carriers
            .iter()
            .filter(|sent| sent.step == first.step && sent.original.is_none());
        let mut told: Vec<NodeId> = together.map(|sent| sent.flight.to).collect();
        told.dedup();
        let (from, to) = (self.name(holder), self.name(lacking));
        let news = self
            .news
            .first()
            .map_or(String::new(), |news| self.likes(*news));
        let sentence = format!(
            "{from} tells {}, but not {to}, that {news}.",
            self.names(&told)
        );
        self.sentences
            .entry((first.step, first.flight.number))
            .or_insert(sentence);
        self.decisive = self.decisive.max(first.step);
    }

    /// Tells that a node asks a peer that has the news and gets no answer, if such questions have brought news before. Returns whether so.
    fn tell_unanswered(&mut self, (holder, lacking): (NodeId, NodeId), calm: usize) -> bool {
        let replay = self.replay;
        let answers = |sent: &'a Sent| {
            let caused = sent
                .arrival()
                .map_or(&[][..], |step| &replay.steps[step].sent);
            let caused = caused
                .iter()
                .filter_map(|number| replay.messages.get(number));
            caused.filter(move |answer| answer.flight.to == sent.from)
        };
        let is_fruitful =
            |sent: &&'a Sent| answers(sent).any(|answer| replay.taught(answer).next().is_some());
        let Some(good) = replay.messages.values().find(is_fruitful) else {
            return false;
        };
        let is_question = |sent: &&Sent| {
            (sent.from, sent.flight.to) == (lacking, holder)
                && sent.step > calm
                && is_alike(sent, good)
                && sent.arrival().is_some()
        };
        // The holder may have learned the news late, so the last question counts.
        let Some(last) = replay.messages.values().rfind(is_question) else {
            return false;
        };
        let after = self
            .sentences
            .keys()
            .next_back()
            .map_or(0, |(step, _)| *step);
        let mut questions = replay.messages.values().filter(is_question);
        let sent = questions.find(|sent| sent.step > after && answers(sent).next().is_none());
        let Some((sent, step)) = sent.and_then(|sent| Some((sent, sent.arrival()?))) else {
            return false;
        };
        if answers(last).next().is_some() {
            return false;
        }
        let line = self.preventing(step, good.arrival(), Effect::Send);
        let because = self.at_line(line, "because of");
        let sentence = format!(
            "{}, but {} does not answer{because}.",
            self.telling(sent),
            self.name(holder)
        );
        self.sentences
            .insert((sent.step, sent.flight.number), sentence);
        self.decisive = step;
        true
    }

    /// Tells that a node which has the news does not send it to a peer.
    fn tell_silent(&mut self, (holder, lacking): (NodeId, NodeId), calm: usize, has_tried: bool) {
        let replay = self.replay;
        let after = self
            .sentences
            .keys()
            .next_back()
            .map_or(calm, |(step, _)| calm.max(*step))
            .max(self.decisive);
        let is_late =
            |sent: &&Sent| sent.step > after && (sent.from, sent.flight.to) == (holder, lacking);
        let (from, to) = (self.name(holder), self.name(lacking));
        let again = if has_tried { " again" } else { "" };
        let mut late = replay.messages.values().filter(is_late);
        if let Some(first) = late.next() {
            let sentence = match late.nth(SOME_MESSAGES) {
                Some(_) => format!(
                    "{from} goes on sending messages to {to}, but nobody tells {to} this news{again}."
                ),
                None => format!("Nobody tells {to} this news{again}."),
            };
            self.sentences.insert((first.step, AFTER), sentence);
            return;
        }
        let is_round = |step: &Step| {
            step.node == Some(holder)
                && step
                    .call
                    .as_ref()
                    .is_some_and(|call| call.function == "on_timer")
        };
        let round = replay
            .steps
            .iter()
            .skip(after + 1)
            .position(is_round)
            .map(|step| after + 1 + step);
        let good = replay
            .steps
            .iter()
            .position(|step| is_round(step) && !step.sent.is_empty());
        let line = round.and_then(|round| self.preventing(round, good, Effect::Send));
        let cited = self.at_line(line, "because of");
        let step = round.filter(|_| line.is_some()).unwrap_or(after);
        if line.is_some() {
            self.decisive = step;
        }
        let is_on_link = |sent: &Sent| (sent.from, sent.flight.to) == (holder, lacking);
        let silent = match replay.messages.values().any(is_on_link) {
            true => format!("From then on {from} sends {to} nothing{cited}"),
            false => format!("{from} never sends {to} anything{cited}"),
        };
        let sentence = match running(&replay.room).len() {
            ..=2 => format!("{silent}."),
            _ => format!("{silent}, and nobody else tells {to} this news."),
        };
        self.sentences.insert((step, AFTER), sentence);
    }

    fn preventing(&self, step: usize, good: Option<usize>, effect: Effect) -> Option<usize> {
        let call = |step: usize| self.replay.steps[step].call.as_ref();
        self.source
            .as_ref()?
            .preventing(call(step)?, good.and_then(call), effect)
    }
}

/// Returns a sentence with a full stop, unless it is a question.
fn ended(sentence: &str) -> String {
    let stop = if sentence.ends_with(['.', '?']) {
        ""
    } else {
        "."
    };
    format!("{sentence}{stop}")
}

/// Returns the new favourite of a step.
fn picked(step: &Step) -> Option<News> {
    step.entries.iter().find_map(|(_, entry)| match entry.what {
        EventKind::Picked { book, version } => Some(News {
            origin: entry.node,
            book,
            version,
        }),
        _ => None,
    })
}

/// Returns whether two messages are of one kind.
fn is_alike(one: &Sent, other: &Sent) -> bool {
    match (&one.flight.packet, &other.flight.packet) {
        (Packet::Custom(_, one), Packet::Custom(_, other)) => one.name == other.name,
        (one, other) => one.kind() == other.kind(),
    }
}

/// Returns whether two messages are of one kind and on one link.
fn is_repeat(one: &Sent, other: &Sent) -> bool {
    (one.from, one.flight.to) == (other.from, other.flight.to) && is_alike(one, other)
}
