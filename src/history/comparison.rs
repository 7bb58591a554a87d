//! Two runs side by side: a copy of one that follows the other in time, and their differences in words.
//!
//! It shows two runs at the same instant, which the other run may not have reached yet. The history for the comparison shares the
//! checkpoints and follows the open run, without changing either of them.

use crate::analysis::measures::Values;
use crate::base::english::{counted, percent, whole};
use crate::base::sort;
use crate::base::time::{SimTime, tenths, tick_label};
use crate::command::Command;
use crate::command::protocols_after;
use crate::display::snapshot::{Snapshot, Status};
use crate::display::spread::band::CoverageCurve;
use crate::history::runs::{Difference, History, Run, RunId};
use crate::scenario::scheduled_run::StopReason;
use crate::simulation::{Goal, Simulation};

/// The most commands of a run that are listed in a sentence; the rest is counted.
const LISTED_MAX: usize = 2;

/// A copy of a run that follows the position in another. The run itself does not change, even if the copy goes beyond its live edge.
#[derive(Clone, Debug)]
pub(crate) struct Follower {
    history: History,
    goal: Aim,
    is_there: bool,
    stuck: Option<String>,
}

/// The position that a follower seeks.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Aim {
    /// The start, before any event.
    Start,
    /// After all events of an instant.
    At(SimTime),
}

impl Follower {
    /// Returns a copy of a run of the history, at its start.
    pub(crate) fn new(history: &History, of: RunId) -> Option<Self> {
        let mut history = history.alone(of)?;
        history.seek_start();
        Some(Self {
            history,
            goal: Aim::Start,
            is_there: true,
            stuck: None,
        })
    }

    /// Returns the copy at its position.
    pub(crate) fn simulation(&self) -> &Simulation {
        self.history.simulation()
    }

    pub(crate) fn history(&self) -> &History {
        &self.history
    }

    /// Returns the copy at its live edge.
    pub(crate) fn run(&self) -> &Run {
        self.history.current()
    }

    /// Returns whether it has reached the leader's position.
    pub(crate) fn is_there(&self) -> bool {
        self.is_there
    }

    /// Returns the reason why it cannot go further, if it cannot.
    pub(crate) fn stuck(&self) -> Option<&str> {
        let is_at_end = self.is_there && self.history.is_live();
        self.stuck.as_deref().filter(|_| is_at_end)
    }

    /// Follows the position in `leader` for about `work_max` work; returns whether it has reached it.
    pub(crate) fn follow(&mut self, leader: &History, work_max: u64) -> bool {
        let goal = if leader.is_at_start() {
            Aim::Start
        } else {
            Aim::At(leader.simulation().now())
        };
        if goal != self.goal {
            self.goal = goal;
            self.is_there = false;
            if let Aim::At(instant) = goal {
                self.history.begin_seek(instant);
            }
        }
        if !self.is_there {
            self.is_there = self.go(work_max);
        }
        self.is_there
    }

    fn go(&mut self, work_max: u64) -> bool {
        let Aim::At(instant) = self.goal else {
            self.history.seek_start();
            return true;
        };
        let went = match self.history.advance(work_max) {
            Ok(true) if self.stuck.is_some() => return true,
            Ok(true) => self.history.run_until(instant, work_max, Goal::Nothing),
            Ok(false) => return false,
            Err(why) => {
                self.stuck = Some(why);
                return true;
            }
        };
        match went {
            Ok(stop) => stop == StopReason::Deadline,
            Err(why) => {
                self.stuck = Some(why.to_string());
                true
            }
        }
    }
}

/// The view model of two runs side by side; the current run comes first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Comparison {
    /// All runs with their descriptions.
    pub runs: Vec<(RunId, String)>,
    /// The indices in `runs` of the current run, and of the other if there is one.
    pub places: (usize, Option<usize>),
    /// The coverage of each over time.
    pub lines: Vec<CoverageCurve>,
    /// The differences between them, sentence by sentence.
    pub sentences: Vec<String>,
    /// The measures of each run at its position.
    pub measures: Vec<Values>,
    /// The time of the first difference.
    pub parted_at: Option<SimTime>,
    /// The present position in the current run.
    pub now: SimTime,
    /// The end of the longer one.
    pub until: SimTime,
}

impl Comparison {
    /// Describes the coverage of each run at the present position, for users who do not see the curves.
    pub(crate) fn in_words(&self) -> String {
        let lines = self.lines.iter().map(|line| match line.at(self.now) {
            Some(share) => format!("{} in {}", percent(share), line.name),
            None => format!("not known yet in {}", line.name),
        });
        let lines: Vec<String> = lines.collect();
        format!("Agreement at {}: {}", tenths(self.now), lines.join(", "))
    }
}

/// Lists the runs with their names and why each was started or forked.
pub(crate) fn runs(history: &History) -> Vec<(RunId, String)> {
    let runs = history.runs().iter().map(|run| {
        let why = run.fork.as_ref().map_or("as begun", |fork| &fork.why);
        (run.id, format!("{}: {why}", run.name))
    });
    runs.collect()
}

/// Returns the commands, given or planned, that only one of two runs has, each in these `words` and with its time. Those without
/// words are left out.
pub(crate) fn own_commands(
    a: &Run,
    b: &Run,
    words: fn(&Command) -> Option<String>,
) -> [Vec<String>; 2] {
    let timetable = |run: &Run| {
        let commands = run
            .recording()
            .commands
            .into_iter()
            .filter(|given| !run.only_upholds(given));
        let mut all: Vec<(SimTime, String)> = commands
            .filter_map(|given| Some((given.moment.at, words(&given.command)?)))
            .collect();
        sort::sort_by(&mut all, Ord::cmp);
        all
    };
    let a = timetable(a);
    let b = timetable(b);
    let mut only_in = [Vec::new(), Vec::new()];
    let (mut x, mut y) = (a.iter().peekable(), b.iter().peekable());
    loop {
        let side = match (x.peek(), y.peek()) {
            (None, None) => break,
            (Some(_), None) => 0,
            (None, Some(_)) => 1,
            (Some(one), Some(other)) if one == other => {
                x.next();
                y.next();
                continue;
            }
            (Some(one), Some(other)) => usize::from(one > other),
        };
        let next = if side == 0 { x.next() } else { y.next() };
        if let Some((at, command)) = next {
            only_in[side].push(match *at {
                SimTime::ZERO => command.clone(),
                at => format!("{command} at {}", tick_label(at)),
            });
        }
    }
    only_in
}

/// Says what the user did in only one of two runs.
pub(crate) fn what_differs(names: [&str; 2], a: &Run, b: &Run) -> String {
    let only_in = own_commands(a, b, |command| Some(command.past_tense()));
    let mut text = describe_differences(names, &only_in, "you");

    let [of_a, of_b] = [a, b].map(last_membership);
    if of_a != of_b {
        let [a, b] = names;
        text += &format!(" So the membership differs too: {of_a} in {a}, and {of_b} in {b}.");
    }
    text
}

/// Returns the name of the membership protocol at the end of a run's timetable.
fn last_membership(run: &Run) -> &'static str {
    let planned = run.to_come().into_iter().map(|(_, command)| command);
    protocols_after(*run.live().choice(), planned)
        .about_membership()
        .name
}

/// Describes what is only in one of two runs, each list after the words `lead`.
pub(crate) fn describe_differences(
    [a, b]: [&str; 2],
    only_in: &[Vec<String>; 2],
    lead: &str,
) -> String {
    let listed = |commands: &Vec<String>| {
        let shown = commands[..commands.len().min(LISTED_MAX)].join(" and ");
        match commands.len().saturating_sub(LISTED_MAX) {
            0 => format!("{lead} {shown}"),
            more => format!(
                "{lead} {shown}, and gave {}",
                counted(more as u64, "more command")
            ),
        }
    };
    let [first, second] = only_in.each_ref().map(listed);
    match only_in.each_ref().map(Vec::is_empty) {
        [true, true] => format!("{a} and {b} have the same commands."),
        [true, false] => format!("The only difference: in {b} {second}."),
        [false, true] => format!("The only difference: in {a} {first}."),
        [false, false] => format!("In {a} {first}; in {b} {second}."),
    }
}

/// Describes the first difference between two runs.
pub(crate) fn first_difference([a, b]: [&str; 2], difference: &Difference) -> String {
    let words = |what: &str, name: &str| match what {
        "" => whole(&format!("run {name} ends")),
        what => whole(&format!("in {name}: {what}")),
    };
    match difference {
        Difference::None => format!("So far, the same happens in {a} and {b}."),
        Difference::TooFar => {
            format!(
                "{a} and {b} are the same for a very long time; the search for a difference has stopped."
            )
        }
        Difference::At { at, first, second } => format!(
            "They first differ at {}. {} {}",
            tenths(*at),
            words(first, a),
            words(second, b)
        ),
    }
}

/// One column of the table of a run's messages.
#[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
pub(crate) struct MessageCount {
    pub name: &'static str,
    pub meaning: &'static str,
    pub count: u64,
}

/// Returns the number of all messages, and of its parts: news, repeats and losses as the charts count them, and the rest.
///
/// News and repeats are about books, so a room about answers has only the total and the losses.
#[cfg(any(test, all(target_arch = "wasm32", feature = "ui")))]
pub(crate) fn message_counts(snapshot: &Snapshot, is_about_answers: bool) -> Vec<MessageCount> {
    let column = |name, count, meaning| MessageCount {
        name,
        meaning,
        count,
    };
    let all = &snapshot.summary;
    let sent = column(
        "sent",
        all.sent + all.duplicated,
        "All messages, with the duplicates that the network made",
    );
    let lost = column(
        "lost",
        all.lost + all.cut + all.dead + all.dropped,
        "Lost, cut off, dropped, or sent to a dead node",
    );
    if is_about_answers {
        return vec![sent, lost];
    }

    let news = column("news", all.new, "They told the receiver something new");
    let repeats = column(
        "repeats",
        all.stale + all.duplicates + all.forged,
        "They carried only books that the receiver knew",
    );
    let other_count = sent
        .count
        .saturating_sub(news.count + repeats.count + lost.count);
    let other = column("other", other_count, "Without a book, or still in flight");
    vec![sent, news, repeats, lost, other]
}

/// Compares two runs at one instant: coverage, and the time of convergence.
pub(crate) fn current_difference([a, b]: [&str; 2], [one, other]: [&Snapshot; 2]) -> String {
    let (x, y) = (&one.summary, &other.summary);
    let knowing = |snapshot: &Snapshot| {
        let up = snapshot
            .nodes
            .iter()
            .filter(|node| node.status != Status::Dead);
        let knowing = up.clone().filter(|node| node.knows == node.of).count();
        (knowing, up.count())
    };
    let in_a = knowing(one);
    let in_b = knowing(other);
    let everything = |(knowing, up)| match (knowing, up) {
        (_, 0) => "nobody is up".to_owned(),
        (1, up) => format!("1 of {up} knows everything"),
        (knowing, up) => format!("{knowing} of {up} know everything"),
    };
    let knowledge = if in_a == in_b {
        format!("in both {}", everything(in_a))
    } else {
        format!("in {a} {}, in {b} {}", everything(in_a), everything(in_b))
    };

    let since = |at: Option<u64>| at.map(|at| tenths(SimTime::from_micros(at)));
    let agreed = match (since(x.converged_at_us), since(y.converged_at_us)) {
        (None, None) => String::new(),
        (Some(x), Some(y)) if x == y => format!(" All have agreed since {x} in both."),
        (Some(x), Some(y)) => format!(" All have agreed since {x} in {a}, since {y} in {b}."),
        (Some(x), None) => format!(" All have agreed since {x} in {a}, and not yet in {b}."),
        (None, Some(y)) => format!(" All have agreed since {y} in {b}, and not yet in {a}."),
    };
    let at = tenths(one.now);
    format!("At {at}: {knowledge}.{agreed}")
}

#[cfg(test)]
mod tests;
