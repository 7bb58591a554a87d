//! The caption of a paused run: the last command and its consequences.
//!
//! [`Command::past_tense`] describes the command, [`Command::meaning`] a setting. The consequences are read off the
//! run; nothing is guessed. About messages in flight the caption only says what stops them, because it must not reveal
//! random draws that are still to come.

use crate::analysis::narration::{MessageOutcomes, Narrator, Sentence};
use crate::analysis::snapshot::{Snapshot, caption, telling_entry};
use crate::base::english::{capital, counted, listed, plural};
use crate::base::text::printable;
use crate::base::time::{SimTime, Span, seconds, tenths};
use crate::command::{Command, LinkRef, MessageAction, Nemesis, NodeRef, Target};
use crate::message::NodeId;
use crate::network::{Cuts, Flight};
use crate::node::Verdict;
use crate::simulation::journal::{Entry, EventKind, ScheduleResult};
use crate::simulation::recording::TimedCommand;
use crate::simulation::{NodeEntry, Simulation, Status};

mod cuts;
mod nodes;
pub(crate) mod settings;
mod suspicion;

/// The most nodes that are listed by name.
const NAMED_MAX: usize = 3;

/// Returns the caption of a paused run: the last command and its consequences, if nothing has happened since; otherwise the first of these
/// that applies: the mistake of a script, the last action of a schedule, what others think of a silenced node, the node behind
/// most false alarms, the time since which all agree, the last event.
///
/// Returns `None` if no command came after the first `opening` ones and nothing has happened. `giver` names the source of a command, by
/// its index.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
pub(crate) fn paused_caption(
    run: &Simulation,
    snapshot: &Snapshot,
    opening: usize,
    giver: CommandSource<'_>,
) -> Option<String> {
    Captioner::exact(run, snapshot)
        .incident(opening, giver)
        .or_else(|| Captioner::exact(run, snapshot).suspicion())
        .or_else(|| false_accuser(run))
        .or_else(|| agreement(snapshot))
        .or_else(|| last_event(run))
        // Titles and names may contain anything.
        .map(|said| printable(&said).into_owned())
}

/// Returns the error of a script at which a paused run stands, with times as people say them.
pub(crate) fn script_error(run: &Simulation, snapshot: &Snapshot) -> Option<String> {
    let said = Captioner::spoken(run, snapshot)
        .mistake()
        .filter(|_| !is_at_command(run))?;
    Some(printable(&said).into_owned())
}

/// Returns the action of a schedule at which a paused run stands: `Schedule 1 killed Ada.`
pub(crate) fn scheduled_action(run: &Simulation, snapshot: &Snapshot) -> Option<String> {
    let said = Captioner::spoken(run, snapshot)
        .last_scheduled()
        .filter(|_| !is_at_command(run))?;
    Some(printable(&said).into_owned())
}

/// Returns whether no event has come after the last command.
fn is_at_command(run: &Simulation) -> bool {
    run.commands_after()
        .next_back()
        .is_some_and(|(after, _)| after == run.events())
}

/// Returns what became of the message that the last command has sent or intercepted, if nothing has happened since.
pub(crate) fn message_by_hand(
    run: &Simulation,
    snapshot: &Snapshot,
    opening: usize,
    giver: CommandSource<'_>,
) -> Option<String> {
    let command = &run.commands().last()?.command;
    if !matches!(command, Command::Send { .. } | Command::Message { .. }) {
        return None;
    }
    let said = Captioner::spoken(run, snapshot).last_command(opening, giver)?;
    Some(printable(&said).into_owned())
}

/// Returns the most telling event since an entry of the log, with its time as people say it: `1.2 s ada was frozen.`
pub(crate) fn event_since(run: &Simulation, since: u64) -> Option<String> {
    let entry = telling_entry(run, since)?;
    Some(
        Narrator::of(run)
            .wording(entry)
            .sentence
            .after(&tenths(entry.at)),
    )
}

/// Returns the source of the command at an index: [`YOU`], or the scenario or file it came with.
pub(crate) type CommandSource<'a> = &'a dyn Fn(usize) -> &'static str;

/// The source of commands that did not come with a scenario or file.
pub(crate) const YOU: &str = "You";

/// Returns the entry of a script's error at this instant, with what the tutor has added since it was logged.
fn latest_mistake(run: &Simulation) -> Option<Entry> {
    let latest = run.journal().latest_first().map(|(_, entry)| entry);
    let mut of_now = latest.take_while(|entry| entry.at == run.now());
    let is_mistake = |entry: &&Entry| matches!(entry.what, EventKind::Noted { place: Some(_), .. });
    let mut entry = of_now.find(is_mistake)?.clone();
    let error = run.latest_error()?;
    entry.what = EventKind::Noted {
        text: error.sentence.as_str().into(),
        place: Some(error.place),
    };
    Some(entry)
}

/// Returns the time since which everyone knows everything, the number of frozen nodes, and the outcomes of all messages.
fn agreement(snapshot: &Snapshot) -> Option<String> {
    let summary = &snapshot.summary;
    let since = SimTime::from_micros(summary.converged_at_us?);
    if summary.up < 2 || summary.events == 0 {
        return None;
    }
    let who = if summary.up as usize == summary.nodes {
        "Everyone"
    } else {
        "Every running node"
    };
    let since = seconds(since);
    let but = match summary.frozen as u64 {
        0 => String::new(),
        n => format!(", but {} frozen", plural(n, "node is", "nodes are")),
    };
    let account = MessageOutcomes::from(summary);
    let all = account.all();
    let told = account.told();
    Some(format!(
        "{who} has known everything since {since}{but}; so far {all}{told}."
    ))
}

/// Reports a node that has wrongly suspected others more often than all other nodes together, and its fault.
pub(crate) fn worst_accuser(run: &Simulation) -> Option<(NodeId, &NodeEntry)> {
    /// Fewer false alarms than this are normal for any node.
    const FEW: u32 = 5;
    let all: u32 = run.members().values().map(|member| member.accused.1).sum();
    let accused = run.members().iter();
    let (id, member) =
        accused.max_by_key(|(id, member)| (member.accused.1, std::cmp::Reverse(*id)))?;
    let wrongly = member.accused.1;
    (wrongly > FEW && wrongly * 2 > all).then_some((id, member))
}

/// Returns the sentence about that node.
fn false_accuser(run: &Simulation) -> Option<String> {
    let (id, member) = worst_accuser(run)?;
    let wrongly = member.accused.1;
    let name = run.directory().label(id);
    let slow = member.health.faults().slow;
    let why = if slow > Span::ZERO {
        format!(
            " It is slow itself: it needs {slow} for each message, so it reads answers too late."
        )
    } else {
        String::new()
    };
    Some(format!(
        "{name} has wrongly suspected others {wrongly} times.{why}"
    ))
}

/// Returns the last event, with its time.
fn last_event(run: &Simulation) -> Option<String> {
    let (_, latest) = run.journal().latest_first().next()?;
    let since = match latest.at {
        SimTime::ZERO => 0,
        at => run.journal().first_after(at - Span::from_micros(1)),
    };
    caption(run, since).0.filter(|_| run.events() > 0)
}

/// A list of nodes for use in a sentence.
struct NodeList {
    words: String,
    is_one: bool,
}

impl NodeList {
    /// Returns the list followed by the verb in the singular or the plural.
    fn with(&self, one: &str, many: &str) -> String {
        format!("{} {}", self.words, if self.is_one { one } else { many })
    }
}

#[derive(Clone, Copy)]
struct Captioner<'a> {
    run: &'a Simulation,
    snapshot: &'a Snapshot,
    /// Writes an instant.
    clock: fn(SimTime) -> String,
}

impl<'a> Captioner<'a> {
    /// Returns one that writes times to the millisecond.
    fn exact(run: &'a Simulation, snapshot: &'a Snapshot) -> Self {
        Self {
            run,
            snapshot,
            clock: seconds,
        }
    }

    /// Returns one that writes times as people say them.
    fn spoken(run: &'a Simulation, snapshot: &'a Snapshot) -> Self {
        Self {
            clock: tenths,
            ..Self::exact(run, snapshot)
        }
    }
}

impl Captioner<'_> {
    fn incident(self, opening: usize, giver: CommandSource<'_>) -> Option<String> {
        self.last_command(opening, giver)
            .or_else(|| self.mistake())
            .or_else(|| self.last_scheduled())
    }

    fn mistake(self) -> Option<String> {
        let entry = latest_mistake(self.run)?;
        Some(self.timed(entry.at, &Narrator::of(self.run).wording(&entry).sentence))
    }

    fn timed(self, at: SimTime, sentence: &Sentence) -> String {
        sentence.after(&format!("At {}", (self.clock)(at)))
    }

    // -- the source of the command --

    fn last_command(self, opening: usize, giver: CommandSource<'_>) -> Option<String> {
        let given = self.run.commands_after().enumerate().next_back();
        let (place, (after, given)) = given.filter(|(place, _)| *place >= opening)?;
        if after != self.run.events() {
            return None;
        }
        let sentence = match self.message_command(given) {
            Some(sentence) => sentence,
            None => {
                let (did, follows) = self.described(&given.command, None);
                Sentence::Deed(sentence(&did, &follows))
            }
        };
        let sentence = sentence.by(giver(place));
        Some(match given.moment.at {
            at if at < self.run.now() => self.timed(at, &sentence),
            _ => sentence.whole(),
        })
    }

    /// Returns the last action of a schedule, if nothing has happened since.
    fn last_scheduled(self) -> Option<String> {
        let journal = self.run.journal();
        let (_, latest) = journal.latest_first().next()?;
        // The entries after it are about the nodes that it affected.
        let mut since = journal.latest_first().map(|(_, entry)| entry);
        let entry = since.find(|entry| {
            !matches!(
                entry.what,
                EventKind::Killed { .. }
                    | EventKind::Frozen
                    | EventKind::Thawed { .. }
                    | EventKind::Restarted { .. }
                    | EventKind::Created
                    | EventKind::Picked { .. }
                    | EventKind::Linked(_)
                    | EventKind::Unlinked(_)
                    | EventKind::Asked { .. }
            )
        })?;
        let EventKind::Scheduled(done) = &entry.what else {
            return None;
        };
        if entry.at != latest.at {
            return None;
        }
        // Requests come all the time, and the story tells what became of them.
        let command = Some(&done.line.command)
            .filter(|command| !matches!(command, Command::Request { .. }))?;
        let narrated = || Narrator::of(self.run).wording(entry).sentence;
        let none = Cuts::default();
        let layers = self.run.network().links.layers().iter();
        let cuts = layers.filter(|(number, _)| *number == done.schedule);
        let cuts = cuts.map(|(_, cuts)| cuts).next().unwrap_or(&none);
        let sentence = match &done.how {
            ScheduleResult::Done => {
                let (did, follows) = self.described(command, Some(cuts));
                Sentence::Plain(sentence(
                    &format!("schedule {} {did}", done.schedule),
                    &follows,
                ))
            }
            ScheduleResult::Undone => match self.after_undo(command) {
                follows if follows.is_empty() => narrated(),
                follows => narrated().followed_by(&format!("{}.", capital(&follows))),
            },
            ScheduleResult::Refused(_) => narrated(),
        };
        Some(self.timed(entry.at, &sentence))
    }

    // -- the command and its consequences --

    /// Returns a command in the past tense, without a subject, and its consequences, which may be empty. `layer` has the cuts of the
    /// schedule that gave it, if one did.
    fn described(self, command: &Command, layer: Option<&Cuts>) -> (String, String) {
        let this = || format!("this {}", command.meaning());
        let is_by_hand = layer.is_none();
        let follows = match command {
            Command::New { name, .. } => {
                let follows = self.after_creation(self.named(name));
                return (format!("created {name}"), follows);
            }
            Command::NewMany { count, .. } => return self.new_nodes(*count),
            Command::Partition(_) => {
                let cuts = layer.unwrap_or(&self.run.network().links.cuts);
                return ("split the room".to_owned(), self.after_partition(cuts));
            }
            Command::Links(setting, scope) if is_by_hand => {
                return self.link_setting(setting, scope);
            }
            Command::Set(setting) if is_by_hand => return self.setting(*setting, this()),
            Command::Kill(Target::All) | Command::Remove(Target::All) => {
                self.arrivals(&|_| true, "", "are lost")
            }
            Command::Kill(Target::Node(node)) | Command::Remove(Target::Node(node)) => {
                self.after_kill(node)
            }
            Command::Restart { target, .. } => self.known_favourites(target),
            Command::Freeze(Target::All) => self.arrivals(&|_| true, "", "wait"),
            Command::Freeze(Target::Node(node)) => self.after_freeze(node),
            Command::Thaw(target) => self.after_thaw(target),
            Command::Gossip(_) => self.after_gossip(),
            Command::Book { target, .. } | Command::Delete(target) => match target {
                Target::All => self.informed_nodes(),
                Target::Node(node) => self.nodes_that_know(node),
            },
            // Used only if the log no longer has the entries that `message_command` needs.
            Command::Send { .. } | Command::Message { .. } => String::new(),
            Command::Script { .. } | Command::Request { .. } => String::new(),
            Command::Intercept { .. } => this(),
            Command::Protocol(choice) => first_sentence_as_clause(choice.about().is),
            Command::Join { node, introducer } => self.after_join(node, introducer),
            Command::Link(a, b) | Command::Unlink(a, b) => self.peers(a, b),
            Command::Cut(link) => self.after_cut(link),
            Command::Isolate(node) => self.after_isolation(node),
            Command::Heal(None) => self.after_heal(),
            Command::Heal(Some(link)) => self.after_link_heal(link),
            Command::Place { target, .. } => self.after_placing(target),
            Command::Hold(link) => self.after_hold(link),
            Command::Release(link) => self.after_release(link),
            Command::Clock { .. } if let Some(caveat) = self.run.script_caveat(command) => {
                caveat.to_owned()
            }
            Command::Clock { target, .. } => after_clock_jump(target),
            Command::Fault(target, fault) => self.node_fault(target, *fault, this()),
            Command::Nemesis(Nemesis::Calm(_)) => self.after_calm(),
            Command::Nemesis(Nemesis::Poison { .. }) => {
                "nothing happens until a node learns the title".to_owned()
            }
            Command::Nemesis(_) => self.after_new_schedule(),
            _ => this(),
        };
        let mut named = command.clone();
        named.for_each_node(&mut |node| *node = NodeRef::Name(self.label_of(node)));
        (named.past_tense(), follows)
    }

    /// Returns the number of messages in flight after an extra round.
    fn after_gossip(self) -> String {
        match self.count(&|_| true) {
            0 => "no message is in flight".to_owned(),
            n => plural(n, "message is in flight", "messages are in flight"),
        }
    }

    /// Returns the consequences of isolating a node.
    fn after_isolation(self, node: &NodeRef) -> String {
        let Some(id) = self.run.meant(node) else {
            return String::new();
        };
        let is_here = |flight: &Flight| flight.from == Some(id) || flight.to == id;
        let stuck = self.cut_off("to it or from it", &is_here);
        format!("nobody can hear it, and it can hear nobody{stuck}")
    }

    /// Returns the consequences of placing nodes in a city.
    fn after_placing(self, target: &Target) -> String {
        if self.run.network().links.has_cities() {
            self.distances(target)
        } else {
            "distances have no effect yet; latency cities turns them on".to_owned()
        }
    }

    /// Returns the consequences of holding the messages on a link.
    fn after_hold(self, link: &LinkRef) -> String {
        match self.between(link).len() {
            0 => "messages sent there will wait".to_owned(),
            n => format!(
                "{} there {} held, and new ones will wait too",
                counted(n as u64, "message"),
                if n == 1 { "is" } else { "are" }
            ),
        }
    }

    /// Returns the consequences of releasing the messages on a link.
    fn after_release(self, link: &LinkRef) -> String {
        let going = self.between(link);
        let is_held = going.iter().any(|flight| flight.is_held());
        match going.len() {
            _ if is_held => "the messages there are still held by something else".to_owned(),
            0 => "no messages were held there".to_owned(),
            n => plural(n as u64, "message moves on", "messages move on"),
        }
    }

    /// Returns the number of schedules that are left after `calm`.
    fn after_calm(self) -> String {
        match self.run.schedules().all().len() {
            0 => "no schedules are left".to_owned(),
            n => plural(
                n as u64,
                "schedule is still active",
                "schedules are still active",
            ),
        }
    }

    /// Returns the number of the newest schedule, and the time of its first action.
    fn after_new_schedule(self) -> String {
        let made = self.run.schedules().all().last();
        made.map_or(String::new(), |made| {
            let at = (self.clock)(made.next_at);
            format!("it is schedule {}, and first acts at {at}", made.number)
        })
    }

    /// Returns the consequences after a schedule has undone an action.
    fn after_undo(self, command: &Command) -> String {
        match command {
            Command::Partition(_) | Command::Isolate(_) => self.after_heal(),
            Command::Cut(link) => self.after_link_heal(link),
            Command::Freeze(Target::Node(node)) => self.after_thaw(&Target::Node(node.clone())),
            Command::Kill(target) => self.known_favourites(target),
            _ => String::new(),
        }
    }

    // -- nodes --

    fn name(self, id: NodeId) -> String {
        self.run.directory().label(id).to_string()
    }

    fn named(self, name: &str) -> Option<NodeId> {
        self.run.directory().named(name)
    }

    /// Returns the only node of a target.
    fn one(self, target: &Target) -> Option<NodeId> {
        match target {
            Target::All => None,
            Target::Node(node) => self.run.meant(node),
        }
    }

    /// Returns the node, even if it has left.
    fn find(self, node: &NodeRef) -> Option<NodeId> {
        let directory = self.run.directory();
        self.run.meant(node).or_else(|| match node {
            NodeRef::Name(name) | NodeRef::Both(name, _) => directory.last_named(name),
            NodeRef::Port(port) => Some(directory.at_port(*port)),
            NodeRef::Ports(..) | NodeRef::Several(_) => None,
        })
    }

    fn label_of(self, node: &NodeRef) -> String {
        self.find(node)
            .map_or_else(|| node.to_string(), |id| self.name(id))
    }

    fn ways(self, link: &LinkRef) -> Vec<(NodeId, NodeId)> {
        self.run.find_links(link).unwrap_or_default()
    }

    /// Names a few nodes, or counts them: nobody, ada, ada and tod, 12 nodes.
    fn list(self, ids: &[NodeId]) -> NodeList {
        let words = match ids.len() {
            n if n > NAMED_MAX => format!("{n} nodes"),
            _ => listed(&ids.iter().map(|&id| self.name(id)).collect::<Vec<_>>()),
        };
        NodeList {
            words,
            is_one: ids.len() < 2,
        }
    }

    fn is_up(self, id: NodeId) -> bool {
        let member = self.run.members().get(id);
        member.is_some_and(|member| member.status != Status::Dead)
    }

    /// Returns the nodes that are not dead and have this node as a peer.
    fn nodes_with_peer(self, id: NodeId) -> Vec<NodeId> {
        let all = self.run.members().iter();
        let knows = all.filter(|(other, _)| self.is_up(*other) && self.run.can_tell(*other, id));
        knows.map(|(other, _)| other).collect()
    }

    // -- messages in flight --

    /// Returns the number of messages in flight that match.
    fn count(self, fits: &dyn Fn(&Flight) -> bool) -> u64 {
        let flights = self.run.network().flights_unsorted();
        flights
            .filter(|flight| !flight.waits() && fits(flight))
            .count() as u64
    }

    fn between(&self, link: &LinkRef) -> Vec<&Flight> {
        let ways = self.ways(link);
        let flights = self.run.network().flights_unsorted();
        let is_there = |flight: &&Flight| {
            let from = flight.from.map(|from| (from, flight.to));
            !flight.waits() && from.is_some_and(|way| ways.contains(&way))
        };
        flights.filter(is_there).collect()
    }

    /// Returns the number of messages in flight that cannot arrive during a cut; empty if there are none.
    fn cut_off(self, where_: &str, fits: &dyn Fn(&Flight) -> bool) -> String {
        match self.count(&|flight| flight.from.is_some() && fits(flight)) {
            0 => String::new(),
            n => {
                let messages = plural(n, "message", "messages");
                format!("; {messages} in flight {where_} cannot arrive while this lasts")
            }
        }
    }

    /// Returns what happens to arriving messages, and the number in flight.
    fn arrivals(self, fits: &dyn Fn(&Flight) -> bool, to: &str, happens: &str) -> String {
        let coming = match self.count(fits) {
            0 => "none are".to_owned(),
            n => plural(n, "message is", "messages are"),
        };
        format!("messages that arrive {happens}, and {coming} in flight{to}")
    }

    /// Returns that messages already in flight are not affected; empty if there are none.
    fn unaffected(self) -> String {
        match self.count(&|_| true) {
            0 => String::new(),
            1 => "; the message already in flight is not affected".to_owned(),
            n => format!("; the {n} messages already in flight are not affected"),
        }
    }

    // -- commands described by their log entries --

    /// Describes a command about one message from its log entries.
    fn message_command(self, given: &TimedCommand) -> Option<Sentence> {
        let narrator = Narrator::of(self.run);
        let at = given.moment.at;
        let new = || {
            let all = self.run.journal().latest_first().map(|(_, entry)| entry);
            all.take_while(move |entry| entry.at == at)
        };
        match &given.command {
            Command::Send {
                target: Target::All,
                ..
            } => {
                let is_news = |entry: &&Entry| {
                    matches!(
                        entry.what,
                        EventKind::Heard {
                            verdict: Verdict::New { .. },
                            ..
                        }
                    )
                };
                let handed: Vec<&Entry> = new().take_while(|entry| is_by_hand(entry)).collect();
                let told = handed.len() as u64;
                let news = handed.into_iter().filter(is_news).count() as u64;
                (told > 0).then(|| {
                    Sentence::Deed(format!(
                        "told {} the same thing. It was news to {news} of them.",
                        counted(told, "node")
                    ))
                })
            }
            Command::Send { .. } => {
                let handed = new().find(|entry| is_by_hand(entry))?;
                Some(narrator.wording(handed).sentence)
            }
            Command::Message { number, action } => {
                let is_it = |entry: &&Entry| match &entry.what {
                    EventKind::Touched(transit, ..) => transit.number == *number,
                    EventKind::Duplicated { of, .. } => *of == *number,
                    _ => false,
                };
                let mut since: Vec<&Entry> = Vec::new();
                for entry in new() {
                    since.push(entry);
                    if is_it(&entry) {
                        break;
                    }
                }
                let touched = since.pop().filter(is_it)?;
                let mut words = narrator.wording(touched).sentence;
                if let Some(next) = since.pop() {
                    words = words.followed_by(&narrator.sentence(next));
                } else if let Some(follows) = self.arrival(*number, action) {
                    words = words.followed_by(&follows);
                }
                Some(words)
            }
            _ => None,
        }
    }

    /// Returns the time at which a message should arrive, or that it is held; `None` if the command does not change that.
    fn arrival(self, number: u64, action: &MessageAction) -> Option<String> {
        let (_, flight) = self.run.network().find(number)?;
        if matches!(
            action,
            MessageAction::Duplicate | MessageAction::Edit(_) | MessageAction::Flip
        ) || flight.waits()
        {
            return None;
        }
        Some(if flight.is_held() {
            "It stays there until it is released.".to_owned()
        } else {
            format!("It should arrive at {}.", (self.clock)(flight.arrives_at))
        })
    }
}

fn is_by_hand(entry: &Entry) -> bool {
    match &entry.what {
        EventKind::Heard { transit, .. } => transit.from.is_none(),
        EventKind::Waits(transit, _)
        | EventKind::StandsInLine(transit, _)
        | EventKind::Dead(transit, _)
        | EventKind::Dropped(transit, _) => transit.from.is_none(),
        _ => false,
    }
}

/// Returns the consequences of setting the clocks of nodes ahead.
fn after_clock_jump(target: &Target) -> String {
    let clock = match target {
        Target::All => "these clocks",
        Target::Node(_) => "this clock",
    };
    format!("timeouts measured by {clock} may expire at once")
}

/// Returns the first sentence of a text, with a small first letter.
fn first_sentence_as_clause(text: &str) -> String {
    let sentence = text.split_once(". ").map_or(text, |(first, _)| first);
    let mut letters = sentence.chars();
    let first = letters.next().map(|first| first.to_lowercase().to_string());
    first.unwrap_or_default() + letters.as_str()
}

/// Joins a command and its consequences into a sentence.
fn sentence(did: &str, follows: &str) -> String {
    match follows {
        "" => format!("{did}."),
        follows => format!("{did}: {follows}."),
    }
}

#[cfg(test)]
mod tests;
