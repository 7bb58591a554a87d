//! The numbers that a lesson shows about its run, on the screen and in its captions.

use super::Lesson;
use super::rehearsal::{REHEARSALS_WORK_MAX, Rehearsal};
use crate::base::english::grouped;
use crate::base::sort;
use crate::base::text::printable;
use crate::message::{BookId, Liveness, NodeId};
use crate::simulation::journal::EventKind;
use crate::simulation::{NodeEntry, Simulation, Status};

/// What a lesson counts in its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Count {
    /// The same number as [`Heard`](Self::Heard), worded for a room where people know earlier favourites.
    Know,
    /// The other nodes that have heard the news.
    Heard,
    /// The messages sent.
    Messages,
    /// The messages that carried news: all but control messages.
    Copies,
    /// The messages that were lost or cut off.
    Lost,
    /// The control messages, which carry no news.
    Notes,
    /// The accusations of nodes that were up; only those made by the node that the lesson is about, if there is one.
    FalseAlarms,
    /// The times that a node rightly declared another dead on its own evidence.
    Deaths,
    /// The pairs of running nodes that think each other dead.
    Apart,
    /// The frozen nodes.
    Frozen,
    /// The nodes, dead ones too, whose table has a book of the node that the lesson is about. Its own table has no such row.
    Owners,
    /// The nodes that are up, and outside the largest group of connected nodes.
    Alone,
    /// The peers that nodes have lost, as far back as the log goes.
    Unlinked,
}

/// How a [`Count`] is written.
struct Wording {
    count: Count,
    /// Its name in files.
    keyword: &'static str,
    /// The words after the number 1.
    singular: &'static str,
    /// The words after any other number.
    plural: &'static str,
}

impl Wording {
    const fn new(
        count: Count,
        keyword: &'static str,
        singular: &'static str,
        plural: &'static str,
    ) -> Self {
        Self {
            count,
            keyword,
            singular,
            plural,
        }
    }
}

const WORDINGS: [Wording; 13] = [
    Wording::new(Count::Heard, "heard", "has heard", "have heard"),
    Wording::new(
        Count::Know,
        "know",
        "knows the newest favourite",
        "know the newest favourite",
    ),
    Wording::new(Count::Messages, "messages", "message", "messages"),
    Wording::new(Count::Copies, "copies", "copy sent", "copies sent"),
    Wording::new(Count::Lost, "lost", "message lost", "messages lost"),
    Wording::new(
        Count::Notes,
        "notes",
        "message without news",
        "messages without news",
    ),
    Wording::new(Count::FalseAlarms, "alarms", "false alarm", "false alarms"),
    Wording::new(
        Count::Deaths,
        "deaths",
        "time found dead",
        "times found dead",
    ),
    Wording::new(
        Count::Apart,
        "apart",
        "pair think each other dead",
        "pairs think each other dead",
    ),
    Wording::new(Count::Frozen, "frozen", "frozen", "frozen"),
    Wording::new(Count::Owners, "owners", "has the book", "have the book"),
    Wording::new(Count::Alone, "alone", "cut off", "cut off"),
    Wording::new(
        Count::Unlinked,
        "unlinked",
        "connection lost",
        "connections lost",
    ),
];

impl Count {
    /// Returns the names of all counts, as they are written in files.
    pub(super) fn keywords() -> impl Iterator<Item = &'static str> {
        WORDINGS.iter().map(|wording| wording.keyword)
    }

    /// Returns the count with that name in files.
    pub(super) fn from_keyword(keyword: &str) -> Option<Self> {
        let wording = WORDINGS.iter().find(|wording| wording.keyword == keyword)?;
        Some(wording.count)
    }

    /// Formats its value in a run for the screen, as the number and the words after it: `("3 of 7", "have heard")`. `about` is the name of
    /// the node that the lesson is about.
    pub(crate) fn format_value(
        self,
        run: &Simulation,
        about: Option<&str>,
    ) -> (String, &'static str) {
        let number = self.number(run, about);
        let wording = WORDINGS.iter().find(|wording| wording.count == self);
        let words = wording.map_or("", |wording| {
            if number == 1 {
                wording.singular
            } else {
                wording.plural
            }
        });
        let other_count = other_node_count(run);
        let number = match self {
            Self::Heard | Self::Know | Self::Owners => format!("{number} of {other_count}"),
            _ => grouped(number),
        };
        (number, words)
    }

    /// Formats it like [`format_value`](Self::format_value), without the messages that were `sent_before`: in a total, a saving looks
    /// like a rise.
    pub(crate) fn format_since(
        self,
        sent_before: Option<u64>,
        run: &Simulation,
        about: Option<&str>,
    ) -> (String, &'static str) {
        let Some(sent_before) = sent_before else {
            return self.format_value(run, about);
        };

        let number = self.number(run, about).saturating_sub(sent_before);
        let words = match (self, number) {
            (Self::Copies, 1) => "new copy",
            (Self::Copies, _) => "new copies",
            (_, 1) => "new message",
            _ => "new messages",
        };
        (grouped(number), words)
    }

    /// Returns its value in a run. `about` is the name of the node that the lesson is about.
    pub(crate) fn number(self, run: &Simulation, about: Option<&str>) -> u64 {
        let summary = run.summary();
        let subject = find_node(run, about);

        let members = run.members().values();
        match self {
            Self::Heard | Self::Know => informed_nodes(run, about)
                .into_iter()
                .filter(|id| Some(*id) != subject)
                .count() as u64,
            Self::Messages => summary.sent,
            Self::Copies => summary.sent + summary.riders - summary.control,
            Self::Lost => summary.lost + summary.cut,
            Self::Notes => summary.control,
            Self::Deaths => run.found_dead(),
            Self::Apart => mutually_dead_pair_count(run),
            Self::Frozen => members
                .filter(|member| member.status == Status::Frozen)
                .count() as u64,
            Self::Owners => {
                let has_book = |member: &&NodeEntry| {
                    let row = subject.and_then(|id| member.node.books().get(id));
                    row.is_some_and(|row| row.version > 0 && row.book != BookId::GONE)
                };
                members.filter(has_book).count() as u64
            }
            Self::Alone => {
                let up_count = members.filter(|member| member.status == Status::Up).count();
                let largest_group_size = run.greatest_part();
                (up_count - largest_group_size) as u64
            }
            Self::Unlinked => {
                let entries = run.journal().entries();
                let unlinked = entries.filter(|entry| matches!(entry.what, EventKind::Unlinked(_)));
                unlinked.count() as u64
            }
            Self::FalseAlarms => match subject.and_then(|id| run.members().get(id)) {
                Some(accuser) => false_alarm_count(accuser),
                None => members.map(false_alarm_count).sum(),
            },
        }
    }
}

impl Lesson {
    /// Returns its number at the answer, if it counts messages or copies.
    pub(crate) fn sent_until_answer(&self) -> Option<u64> {
        let count = self
            .count
            .filter(|count| matches!(count, Count::Messages | Count::Copies))?;
        self.read_at_answer(|run| count.number(run, None))
    }

    /// Returns whether it shows how many have heard. That number leaves out the person whose news it is.
    pub(crate) fn counts_hearers(&self) -> bool {
        matches!(self.count, Some(Count::Heard | Count::Know | Count::Owners))
            || ["{heard}", "{know}", "{owners}"]
                .iter()
                .any(|placeholder| self.text.contains(placeholder))
    }

    /// Returns its number at the answer, as the screen shows it.
    pub(crate) fn number_at_answer(&self) -> Option<String> {
        let count = self.count?;
        self.read_at_answer(|run| count.format_value(run, self.about.as_deref()).0)
    }

    fn read_at_answer<T>(&self, read: impl FnOnce(&Simulation) -> T) -> Option<T> {
        let mut work = REHEARSALS_WORK_MAX;
        let end = Rehearsal::begin(self, &mut work)
            .ok()?
            .play_to_answer(self, &mut work)
            .ok()?;
        Some(read(end.simulation()))
    }
}

/// Returns the number of nodes besides the one that the lesson is about.
fn other_node_count(run: &Simulation) -> u64 {
    (run.members().len() as u64).saturating_sub(1)
}

/// Returns how often a node has accused another that was up.
fn false_alarm_count(accuser: &NodeEntry) -> u64 {
    let (_, wrong_count) = accuser.accused;
    wrong_count.into()
}

/// Returns the nodes that are not dead and know the newest favourite of the node named `about`, with that node itself, sorted by ID.
pub(crate) fn informed_nodes(run: &Simulation, about: Option<&str>) -> Vec<NodeId> {
    let Some((origin, (book, version))) =
        find_node(run, about).and_then(|origin| Some((origin, run.favourite_of(origin)?)))
    else {
        return Vec::new();
    };
    let members = run.members().iter();
    let living = members.filter(|(_, member)| member.status != Status::Dead);
    let knowing = living.filter(|(id, member)| {
        let row = member.node.row(origin);
        *id == origin || row.is_some_and(|row| row.is(version, book))
    });
    let mut informed: Vec<NodeId> = knowing.map(|(id, _)| id).collect();
    sort::sort(&mut informed);
    informed
}

/// Replaces the `{placeholders}` of a caption by the numbers of a run: each [`Count`], `{missing}`, `{unreached}` and `{time}`.
/// After the number 1, the words of its count become singular.
pub(crate) fn fill_placeholders(text: &str, run: &Simulation, about: Option<&str>) -> String {
    let mut filled = text.to_owned();
    for Wording {
        count,
        keyword,
        singular,
        plural,
    } in WORDINGS
    {
        let placeholder = format!("{{{keyword}}}");
        if filled.contains(&placeholder) {
            let number = count.number(run, about);
            if number == 1 {
                filled =
                    filled.replace(&format!("{placeholder} {plural}"), &format!("1 {singular}"));
            }
            filled = filled.replace(&placeholder, &grouped(number));
        }
    }
    if filled.contains("{missing}") {
        let missing_count = other_node_count(run).saturating_sub(Count::Heard.number(run, about));
        filled = fill_people(&filled, "{missing}", missing_count);
    }
    if filled.contains("{unreached}") {
        let living = run
            .members()
            .values()
            .filter(|member| member.status != Status::Dead);
        filled = fill_people(
            &filled,
            "{unreached}",
            (living.count() - informed_nodes(run, about).len()) as u64,
        );
    }
    filled.replace("{time}", &format_run_time(run))
}

/// Replaces a placeholder by a number of people who lack the news. After 1, the usual words for that become singular.
fn fill_people(text: &str, placeholder: &str, number: u64) -> String {
    const NOUNS: [(&str, &str); 3] = [
        (" people", " person"),
        (" nodes", " node"),
        (" others", " other"),
    ];
    const VERBS: [(&str, &str); 6] = [
        (" never hear", " never hears"),
        (" have", " has"),
        (" are", " is"),
        (" were", " was"),
        (" do", " does"),
        (" miss", " misses"),
    ];

    let mut pieces = text.split(placeholder);
    let mut filled = pieces.next().unwrap_or_default().to_owned();
    for mut rest in pieces {
        filled += &grouped(number);
        for (plural, singular) in NOUNS.iter().chain(&VERBS).filter(|_| number == 1) {
            if let Some(after) = rest
                .strip_prefix(plural)
                .filter(|after| !after.starts_with(char::is_alphabetic))
            {
                filled += singular;
                rest = after;
            }
        }
        filled += rest;
    }
    filled
}

/// Returns the time of a run in seconds, with a decimal if it needs one.
pub(crate) fn format_run_time(run: &Simulation) -> String {
    let seconds = format!("{:.1}", run.now().as_micros() as f64 / 1e6);
    format!("{} s", seconds.trim_end_matches(".0"))
}

/// Finds a node by its name or its port.
pub(crate) fn find_node(run: &Simulation, name_or_port: Option<&str>) -> Option<NodeId> {
    let name_or_port = name_or_port?;
    run.directory()
        .named(name_or_port)
        .or_else(|| name_or_port.parse().ok().map(NodeId))
}

/// Returns the sentence that a room has nobody of this name, with the closest name that it has.
pub(super) fn unknown_name_sentence(run: &Simulation, name: &str) -> String {
    let ids = run.members().ids().iter();
    let distances = ids.map(|id| run.directory().label(*id)).map(|candidate| {
        let distance = strsim::damerau_levenshtein(&name.to_lowercase(), &candidate.to_lowercase());
        (distance, candidate)
    });
    let advice = match distances.min() {
        Some((0..=2, candidate)) => format!("did you mean {candidate}?"),
        Some((_, candidate)) => format!("write a name like {candidate}, or a port"),
        None => "the room is empty".to_owned(),
    };
    format!("there is no node {}; {advice}", printable(name))
}

/// Returns the number of pairs of nodes that are up and think each other dead.
fn mutually_dead_pair_count(run: &Simulation) -> u64 {
    let up_nodes = run.members().iter();
    let up_nodes = up_nodes.filter(|(_, member)| member.status == Status::Up);
    let up_nodes: Vec<(NodeId, &NodeEntry)> = up_nodes.collect();
    let thinks_dead = |observer: &NodeEntry, accused: NodeId| {
        let members = observer.node.membership().members();
        members.is_some_and(|members| members.thinks(accused, Liveness::Dead))
    };
    let mut pair_count = 0;
    for (index, (id, entry)) in up_nodes.iter().enumerate() {
        let others = up_nodes[index + 1..].iter();
        let apart = others.filter(|(other_id, other_entry)| {
            thinks_dead(entry, *other_id) && thinks_dead(other_entry, *id)
        });
        pair_count += apart.count() as u64;
    }
    pair_count
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn the_dead_are_missing_but_not_unreached_and_one_person_is_singular() {
        let run = played("set gossip off\nnew ada\nnew bob\nnew cyd\nkill cyd");
        let text = "{missing} never hear. {unreached} people never hear. {unreached} never heard.";
        assert_eq!(
            fill_placeholders(text, &run, Some("ada")),
            "2 never hear. 1 person never hears. 1 never heard."
        );
    }
}
