//! Released methods, variants and trait implementations that the crate itself does not use. The methods call their successors.

use std::collections::BTreeSet;
use std::panic::{RefUnwindSafe, UnwindSafe};

use crate::analysis::measures::Values;
use crate::analysis::narration::{LogRow, MessageOutcomes, Narrator};
use crate::base::rng::Purpose;
use crate::base::time::{SimTime, Span};
use crate::check::safety::SafetyCheck;
use crate::command::{Command, Moment, Nemesis, NodeFault, Setting, Sweep, Target, Until};
use crate::directory::Directory;
use crate::display::messages::tree::Tree;
use crate::display::messages::{Lanes, Plan};
use crate::display::snapshot::{Change, Preview};
use crate::display::svg::Shape;
use crate::experiments::job::{Job, JobSpec};
use crate::experiments::lab::{Outcome, Trial};
use crate::experiments::sweep::{Gauge, Grid, GridPoint, RunResult, SweptRun};
use crate::history::runs::{
    Difference, DifferenceSearch, History, PastView, RestartCommands, Run, RunId,
};
use crate::history::session::{Progress, Session};
use crate::journal::{Entry, Journal};
use crate::message::{Kind, NodeId, Packet};
use crate::network::{Flights, Links, Network, NetworkEvent, Packed};
use crate::node::Node;
use crate::node_map::NodeMap;
use crate::page::action::{Dialog, Side};
use crate::protocol::script::{Call, Program};
use crate::protocol::{
    Books, Context, Dissemination, DrawKey, MemberView, Membership, ProtocolTimer, Records,
    SeenCache,
};
use crate::recording::Recording;
use crate::scenario::file::{ScenarioFile, ScenarioParser};
use crate::scenario::loader::{LoadProgress, Loader};
use crate::scenario::scheduled_run::{ScenarioError, ScheduledRun, StopReason};
use crate::search::Tried;
use crate::settings::{SettingId, SettingInfo};
use crate::simulation::{CompactRun, Goal, Simulation};
use crate::teaching::exercise::{Exercise, ExerciseStep, Failure, RoomAttempt, TestRoom};
use crate::teaching::lesson::{BuiltInLesson, Count, Lesson};

#[expect(deprecated, reason = "programs have to be able to name it")]
pub use super::run_figures::RunFigures;

/// Defines methods under their earlier names. The first line is the type of `self`.
macro_rules! earlier {
    ($receiver:ty: $($of:ident $(<$life:lifetime>)?::$old:ident($($arg:ident: $kind:ty),*) $(-> $result:ty)? = $new:ident;)*) => {$(
        #[doc(hidden)]
        impl $of $(<$life>)? {
            // Clippy checks the crate as a test too: so our own code cannot use these, and other programs get no warning.
            #[cfg_attr(test, deprecated)]
            pub fn $old(self: $receiver, $($arg: $kind),*) $(-> $result)? {
                self.$new($($arg),*)
            }
        }
    )*};
}

earlier! {
    &Self:
    History::begin_glimpse(instant: SimTime) -> PastView = begin_past_view;
    History::glimpse(instant: SimTime) -> Simulation = past_view;
    Links::whereabouts(id: NodeId) -> Option<&'static str> = place_name;
    Run::giver(place: usize) -> &'static str = command_source;
    Tree::fertile() -> Vec<usize> = most_children;
    Books::weight_beside(other: Option<&Self>) -> usize = heap_bytes_beside;
    Context<'_>::common_lot(key: DrawKey, bound: u32) -> u32 = common_draw;
    Context<'_>::lot(key: DrawKey, bound: u32) -> u32 = draw;
    Context<'_>::weigh(packet: &Packet) -> u32 = wire_bytes;
    Dissemination::weight() -> usize = heap_bytes;
    History::is_on_its_way() -> bool = is_seeking;
    Journal::weight_beside(other: Option<&Self>) -> usize = heap_bytes_beside;
    MemberView::weight() -> usize = heap_bytes;
    Membership::weight() -> usize = heap_bytes;
    Node::alarm_of_membership(what: u8, about: NodeId) -> ProtocolTimer = membership_timer;
    Loader::under_way() -> (&'static str, u64) = progress;
    Packet::weight() -> usize = heap_bytes;
    Records::weight() -> usize = heap_bytes;
    MessageOutcomes::told_now() -> String = told;
    SeenCache::weight_beside(other: Option<&Self>) -> usize = heap_bytes_beside;
    Session::is_on_errand() -> bool = is_seeking;
    Session::under_way() -> Option<(&str, Option<u64>)> = progress;
    Session::will_have_done() -> Option<&str> = done_message;
    Simulation::has_come_about(goal: Goal) -> bool = is_reached;
    Simulation::so_already(goal: Goal) -> String = explain_reached;
    Simulation::stands_at_its_last_step() -> bool = is_at_last_step;
    Simulation::weight_beside(other: Option<&Self>) -> usize = heap_bytes_beside;
    Simulation::why_in_vain(goal: Goal) -> Option<String> = why_unreachable;
    CompactRun::weight_beside(other: Option<&Self>) -> usize = heap_bytes_beside;
    CompactRun::weight_of_room() -> usize = heap_bytes_of_room;
    BuiltInLesson::script() -> ScenarioFile = scenario;
    BuiltInLesson::whose() -> &'static str = reported_for;
    Exercise::file(room: &TestRoom, code: &str, seed: u64) -> String = scenario_text;
    ExerciseStep::failure(code: &str, printed: &mut Vec<String>) -> Option<(usize, Failure)> = first_failure;
    Lesson::compared(runs: [(&str, &Simulation); 2]) -> Option<String> = comparison_sentence;
    Preview::changes() -> Vec<Change> = comparisons;
    Program::has(hook: &str) -> bool = has_hook;
    Program::lines(call: &Call) -> BTreeSet<usize> = executed_lines;
    Program::watched(action: impl FnOnce()) -> Vec<Call> = record_calls;
    Tried::is_telling() -> bool = is_conclusive;
}

earlier! {
    &mut Self:
    DifferenceSearch::go_on(a: &Run, b: &Run, is_late: &dyn Fn() -> bool) -> Option<Difference> = advance;
    History::give(command: &Command) -> Result<Option<String>, String> = apply;
    History::go_on(work_max: u64) -> Result<bool, String> = advance;
    History::go_on_with_command(work_max: u64) -> bool = advance_command;
    Links::go_by(others: Self, now: SimTime) = copy_settings;
    Loader::go_on(is_late: &dyn Fn() -> bool) -> Result<LoadProgress, String> = advance;
    Loader::go_on_without_limit() = lift_limit;
    PastView::go_on(history: &History, work_max: u64) -> Option<Simulation> = advance;
    RoomAttempt::go_on(work_max: u64) -> Option<Result<(), String>> = advance;
    ScenarioParser::go_on(work_max: u64) -> Result<bool, ScenarioError> = advance;
    ScheduledRun::go_on_with_command(work_max: u64) -> bool = advance_command;
    Session::give(command: &Command) -> Result<Option<String>, String> = apply;
    Session::go_on(is_late: &dyn Fn() -> bool) -> Progress = advance;
    Session::go_on_without_limit() = lift_limit;
    Simulation::go_on_with_command(enough: u64) -> bool = advance_command;
    SweptRun::go_on(work_max: u64) -> Result<Option<RunResult>, ScenarioError> = advance;
    Trial::go_on(work_max: u64) -> Option<Outcome> = advance;
    History::stay() = cancel_seek;
    History::set_out(instant: SimTime) = begin_seek;
    History::set_out_back() -> bool = begin_step_back;
    History::set_out_before_command(given: usize) -> bool = begin_seek_before_command;
    History::set_out_deleting(id: RunId) -> Result<(), String> = begin_delete;
    History::set_out_redone() -> Result<String, String> = begin_redo;
    History::set_out_round_back() = begin_round_back;
    History::set_out_to_run(id: RunId) = begin_switch;
    History::set_out_undone(count: usize) -> Result<String, String> = begin_undo;
    History::set_out_varied(under: &RestartCommands) -> Result<String, String> = begin_variation;
    Loader::go_on_all_the_way() = lift_limit;
    ScheduledRun::forget_the_rest() = clear_timetable;
    ScheduledRun::know_it_goes_to(moment: Moment) = set_known_end;
    Session::go_on_all_the_way() = lift_limit;
    Session::go_there(what: String, done: Option<String>) = start_history_seek;
    Session::say_when_there(done: String) = set_done_message;
    Session::set_out(until: &Until) -> Result<(), String> = begin_seek;
    Simulation::forgo_log() = disable_log;
}

earlier! {
    Self:
    Narrator<'_>::foretold(entry: &Entry) -> String = predicted;
    Count::of(run: &Simulation, about: Option<&str>) -> (String, &'static str) = format_value;
    Plan::across() -> f64 = px_per_thousandth;
    Plan::times(lanes: &Lanes, y: f64) -> Vec<Shape> = time_labels;
}

#[doc(hidden)]
#[expect(non_upper_case_globals, reason = "these were variants")]
impl Purpose {
    pub const Lot: Self = Self::Choice;
}

impl LogRow {
    /// Returns the row in a few words, for the card of `node`: the other node, the content, and the first effect. There is no room for
    /// more.
    #[must_use]
    pub fn short(&self, node: &str) -> String {
        let other = match (&*self.from, &*self.to) {
            (from, to) if to == node => format!("{from}: "),
            (_, "") => String::new(),
            (_, to) => format!("to {to}: "),
        };
        let said = match self.said.rsplit_once(" @ v") {
            Some((title, _)) => format!("{title}, "),
            None if self.said.is_empty() => String::new(),
            None => format!("{}, ", self.said),
        };
        let effect = self.effect.split([',', ':']).next().unwrap_or_default();
        format!("{other}{said}{effect}")
    }
}

#[doc(hidden)]
#[expect(non_upper_case_globals, reason = "these were variants")]
impl Dialog {
    pub const Incidents: Self = Self::Failures;
}

#[doc(hidden)]
#[expect(non_upper_case_globals, reason = "these were variants")]
impl Gauge {
    pub const Agreed: Self = Self::Measure(0);
    pub const Messages: Self = Self::Measure(1);
    pub const ALL: [(Self, &str); 3] = [
        (Self::Share, "Runs in which all came to agree"),
        (Self::Agreed, "When all agree"),
        (Self::Messages, "Messages sent"),
    ];
}

#[doc(hidden)]
impl GridPoint {
    pub fn agreed_by(&self, percent: usize) -> Option<SimTime> {
        self.percentile(0, percent).map(SimTime::from_micros)
    }

    pub fn messages_by(&self, percent: usize) -> Option<u64> {
        self.percentile(1, percent)
    }

    /// Returns the mean bytes and the mean coverage.
    pub fn means(&self) -> (f64, f64) {
        let [bytes, ppm] = [2, 3].map(|at| self.values[at].iter().sum::<u64>() as f64);
        let runs = self.runs.max(1) as f64;
        (bytes / runs, ppm / 1e6 / runs)
    }
}

#[doc(hidden)]
impl Grid {
    pub fn of_run(
        _: &Simulation,
        recording: Recording,
        sweep: Sweep,
        until: Until,
    ) -> Result<Self, String> {
        Self::of_recording(recording, sweep, until)
    }
}

#[doc(hidden)]
impl<W: Clone> Packed<W> {
    pub fn weight(&self) -> usize {
        self.heap_bytes()
    }
}

#[doc(hidden)]
#[expect(non_upper_case_globals, reason = "these were variants")]
impl Progress {
    /// Earlier name of [`GoalReached`](Self::GoalReached).
    pub const CameAbout: Self = Self::GoalReached;
}

#[doc(hidden)]
#[expect(non_upper_case_globals, reason = "these were variants")]
impl StopReason {
    /// Earlier name of [`GoalReached`](Self::GoalReached).
    pub const CameAbout: Self = Self::GoalReached;
}

#[doc(hidden)]
#[expect(non_upper_case_globals, reason = "these were variants")]
impl Side {
    /// Earlier name of [`Current`](Self::Current).
    pub const Hand: Self = Self::Current;
}

#[doc(hidden)]
impl<W: Clone> Network<W> {
    pub fn ring(&mut self, node: NodeId, after: Span, payload: W) {
        self.set_aligned_timer(node, after, payload);
    }

    pub fn hand(&mut self, to: NodeId, packet: Packet, bytes: u32) -> NetworkEvent<W> {
        self.inject(to, packet, bytes)
    }

    pub fn weight_beside(&self, other: Option<&Self>) -> usize {
        self.heap_bytes_beside(other)
    }

    /// Earlier name of [`take_flights`](Self::take_flights).
    #[must_use]
    pub fn take_air(&mut self) -> Flights<W> {
        self.take_flights()
    }

    /// Earlier name of [`put_flights`](Self::put_flights).
    pub fn put_air(&mut self, flights: Flights<W>) {
        self.put_flights(flights);
    }
}

#[doc(hidden)]
impl SettingId {
    /// Earlier name of [`info`](Self::info).
    #[must_use]
    pub fn knob(self) -> &'static SettingInfo {
        self.info()
    }
}

#[doc(hidden)]
impl Kind {
    /// Returns a kind of the first protocol.
    #[must_use]
    pub const fn own(index: u8) -> Self {
        Self { protocol: 0, index }
    }
}

#[doc(hidden)]
impl Packet {
    /// Returns it with another kind.
    #[must_use]
    pub fn of(mut self, other: Kind) -> Self {
        match &mut self {
            Self::Rumor(kind, _)
            | Self::Rumors(kind, _)
            | Self::Versions(kind, _)
            | Self::Peers(kind, _)
            | Self::Opinions(kind, ..)
            | Self::Mass(kind, ..)
            | Self::Request(kind, _)
            | Self::Custom(kind, _) => *kind = other,
        }
        self
    }
}

#[doc(hidden)]
#[expect(non_snake_case, reason = "these were variants")]
impl Command {
    /// Earlier name of [`Fault`](Self::Fault).
    #[must_use]
    pub fn Ail(target: Target, fault: NodeFault) -> Self {
        Self::Fault(target, fault)
    }
}

#[doc(hidden)]
#[expect(non_snake_case, reason = "these were variants")]
impl Setting {
    /// Earlier name of [`Number`](Self::Number).
    #[must_use]
    pub fn Knob(id: SettingId, value: u64) -> Self {
        Self::Number(id, value)
    }
}

#[doc(hidden)]
impl Journal {
    /// Adds an entry and returns its number, or the next one if it is not kept.
    pub fn push(&mut self, entry: Entry) -> u64 {
        self.add(entry).unwrap_or(self.length())
    }
}

#[doc(hidden)]
impl BuiltInLesson {
    /// Returns the command that fixes a real failure.
    #[deprecated(note = "use the `tries` of `lesson()`")]
    #[must_use]
    pub fn cure(&self) -> &'static str {
        let first = self.lesson().tries.into_iter().next();
        let cure = first.map(|fix| fix.order.commands).unwrap_or_default();
        let at = self.text.find(&cure);
        at.map_or("", |at| &self.text[at..at + cure.len()])
    }
}

// Their cells are caches that are either empty or complete, also after a panic.
impl RefUnwindSafe for Directory {}
impl<T: RefUnwindSafe> RefUnwindSafe for NodeMap<T> {}

// Outcomes are plain data, and a job never pins its parts.
impl<W: JobSpec<Piece: UnwindSafe> + UnwindSafe> UnwindSafe for Job<W> {}
impl<W: JobSpec> Unpin for Job<W> {}

#[doc(hidden)]
impl Values {
    /// Returns the value of a measure by its name; `None` if the run has none.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<u64> {
        let mut all = self.all();
        let found = all.find(|(measure, _)| measure.name == name);
        found.expect("BUG: there is no measure of that name").1
    }
}

#[doc(hidden)]
impl SafetyCheck {
    /// Returns the name of the figure that says how fast it is.
    #[must_use]
    pub fn time(&self) -> &'static str {
        self.time_figure().name()
    }
}

#[doc(hidden)]
impl Command {
    /// Describes a planned command: "create node jimmy on port 81".
    #[must_use]
    pub fn promise(&self) -> String {
        if let Self::Nemesis(Nemesis::Every {
            period,
            lasts,
            command,
        }) = self
        {
            let undone = lasts.map_or(String::new(), |lasts| {
                format!(", and undo it after {lasts}")
            });
            return format!("every {period} from then on {}{undone}", command.promise());
        }
        let meaning = self.meaning();
        let (verb, rest) = meaning.split_once(' ').unwrap_or((&meaning, ""));
        let stem = verb.strip_suffix('s').unwrap_or(verb);
        let stem = stem
            .strip_suffix("she")
            .map_or_else(|| stem.to_owned(), |crash| format!("{crash}sh"));
        format!("{stem} {rest}")
    }
}
