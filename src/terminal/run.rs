//! Running a scenario, a recording, a graph or a link to its end.

use std::collections::BTreeSet;

use serde::Serialize;

use super::input::{File, Source};
use super::output::{print_notes, say};
use super::progress::{Progress, WORK_PER_UPDATE};
use super::puzzle::{PuzzleReport, check_puzzles};
use crate::analysis::detection::Absences;
use crate::analysis::diagnosis::joins;
use crate::analysis::measures::Values;
use crate::analysis::notices::{newcomers, of_late_answers};
use crate::analysis::question::script::describe;
use crate::analysis::snapshot::Snapshotter;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, seconds};
use crate::command::{Command, Moment, Setting, Until, Variation};
use crate::message::NodeId;
use crate::protocol::script::{Diagnostic, Finding};
use crate::runs::loader::{Content, LoadedRun};
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScenarioAction, ScenarioError, ScheduledRun, Step, StopReason};
use crate::simulation::overflow::Limit;
use crate::simulation::recording::TimedCommand;
use crate::simulation::switches::StormCause;
use crate::simulation::{Goal, Simulation};
use crate::teaching::exercise::is_exercise;
use crate::teaching::lesson::lecture::first_lesson_if_several;
use crate::teaching::lesson::lint::describe_problems;

/// A run to make.
pub(super) struct Request {
    /// The scenario, recording, graph or link.
    pub(super) source: Source,
    /// The end of the run, if it is not that of the source.
    pub(super) until: Option<Moment>,
    /// Whether to keep no log.
    pub(super) no_log: bool,
    /// The seed, if it is not that of the source.
    pub(super) seed: Option<Seed>,
    /// Changes to a scenario or a graph.
    pub(super) changes: Vec<Variation>,
    /// Whether a source that lets no time pass runs until all nodes agree.
    pub(super) is_to_converge: bool,
}

/// A run that is over.
pub(super) struct FinishedRun {
    /// The title of the scenario, or the name of the file.
    pub(super) title: String,
    /// The run.
    pub(super) run: Simulation,
    /// The commands that were not given or had no effect, in order of time.
    pub(super) skipped: Vec<SkippedCommand>,
    /// The reason why it stopped before its end, if it did.
    pub(super) stopped: Option<String>,
    /// Its measures.
    pub(super) measures: Values,
    /// The result of the check, if the source is a puzzle.
    pub(super) puzzle: Option<PuzzleReport>,
}

/// A command that was not given or had no effect.
#[derive(Serialize)]
pub(super) struct SkippedCommand {
    /// Its time in microseconds; null if it had none.
    at_us: Option<u64>,
    /// The command.
    command: String,
    /// The reason, in a sentence.
    why: String,
}

impl FinishedRun {
    fn of(
        title: String,
        room: ScheduledRun,
        stopped: Option<String>,
        absences: &mut Absences,
    ) -> Self {
        absences.read(&room.simulation);
        let measures = Values::of(&room.simulation, absences, Some(room.refused().len()));
        let skipped_command = |moment: Option<Moment>, command: String, why: &str| SkippedCommand {
            at_us: moment.map(|moment| moment.at.as_micros()),
            command,
            why: why.to_owned(),
        };
        let refused = room.refused().iter().map(|refused| {
            let TimedCommand { moment, command } = &refused.given;
            skipped_command(Some(*moment), command.to_string(), &refused.why)
        });
        let mut skipped: Vec<SkippedCommand> = refused.collect();
        let schedules = room.simulation.schedules().all().iter();
        let in_vain = schedules
            .filter(|schedule| schedule.strikes > 0 && schedule.in_vain == schedule.strikes);
        skipped.extend(in_vain.map(|schedule| {
            let since = Moment::end_of(schedule.since);
            let plan = Command::Nemesis(schedule.plan.clone()).to_string();
            let why = "it never had an effect when its time came";
            skipped_command(Some(since), plan, why)
        }));
        if stopped.is_some() {
            let left = room.commands_left();
            skipped.extend(left.map(|(moment, command)| {
                skipped_command(moment, command.to_string(), "the run stopped before it")
            }));
        }
        Self {
            title,
            run: room.simulation,
            skipped,
            stopped,
            measures,
            puzzle: None,
        }
    }
}

/// Runs the source to its end, or to the time of the request. Notes, and commands that fail on the way, are printed.
///
/// # Errors
/// One sentence if the source is invalid, or a command fails before time passes.
pub(super) fn run(request: &Request) -> Result<FinishedRun, String> {
    run_unless(request, Goal::Nothing)
}

/// Like [`run`], but a script's mistake stops the run, as in the page. Its warnings and its broken invariant are printed, and so is
/// the check of a puzzle.
///
/// # Errors
/// As [`run`].
pub(super) fn run_to_mistake(request: &Request) -> Result<FinishedRun, String> {
    let mut ended = run_unless(request, Goal::Mistake { beyond: 0 })?;
    if let Source::File(file) = &request.source
        && let Ok(read) = file.text()
    {
        ended.puzzle = check_puzzles(&file.name, &read.text);
        if is_exercise(&read.text) {
            say(
                "this is an exercise, and none of its rooms has run; grade a script with --exercise and this file",
            );
        }
    }

    let warnings = ended.run.script_warnings().iter();
    let warnings = warnings.map(|warning| about_warning(&warning.mistake));
    for sentence in warnings
        .chain(about_caveat(&ended.run, 0))
        .chain(about_broken(&ended.run))
        .chain(about_loners(&ended.run))
        .chain(about_shortcut(&ended.run))
        .chain(about_storm(&ended.run))
        .chain(ended.run.about_overflow(Limit::InFlight))
        .chain(ended.run.about_overflow(Limit::Waiting))
    {
        say(&sentence);
    }
    Ok(ended)
}

/// Returns the sentence for the latest mistake of a run's script.
pub(super) fn about_mistake(run: &Simulation) -> Option<String> {
    let mistake = run.latest_error()?.text_with_script_place();
    let at = seconds(run.now());
    Some(format!("the script has an error at {at}: {mistake}"))
}

/// Returns a warning if a command from that index on has not done to the script what it seems to.
pub(super) fn about_caveat(run: &Simulation, first_index: usize) -> Option<String> {
    let mut commands = run.commands().iter().skip(first_index);
    let caveat = commands.find_map(|it| run.script_caveat(&it.command))?;
    Some(format!("warning: {caveat}"))
}

/// Names the nodes that know nobody or have not got in, and the line that lets them join.
pub(super) fn about_loners(run: &Simulation) -> Option<String> {
    if let Some(advice) = joins::advice(run) {
        return Some(advice);
    }

    // The snapshot of a crowd takes time.
    let mut members = run.members().values();
    if run.choice().knows_everybody() || !members.any(|member| member.node.peers().is_empty()) {
        return None;
    }

    newcomers(&Snapshotter::default().snapshot(run))
}

/// Returns a note if the room has a storm, or had one when it reached a limit of the simulator.
pub(super) fn about_storm(run: &Simulation) -> Option<String> {
    let overflows = [Limit::InFlight, Limit::Waiting].map(|it| run.overflow(it));
    let earlier = overflows.iter().flatten().find_map(|it| it.storm);
    let (cause, remedy) = match earlier.or_else(|| run.storm_cause())? {
        StormCause::Unchecked => (
            "with set dedup off, nodes pass on every copy of a message",
            "set dedup on prevents",
        ),
        StormCause::Forgotten => (
            "nodes forget UUIDs, and pass the same message on again",
            "a larger cache and set forget off prevent",
        ),
    };
    Some(format!(
        "a storm: {cause}, so copies multiply in the loops of the network; {remedy} that"
    ))
}

/// Returns a note if the membership protocol has made peers of two nodes that the room's graph keeps apart.
pub(super) fn about_shortcut(run: &Simulation) -> Option<String> {
    let membership = run.choice().about_membership();
    let knows_everybody = run.choice().knows_everybody();
    if !membership.writes_to_strangers && !knows_everybody {
        return None;
    }

    let links = graph_links(run)?;
    let members = run.members();
    for (from, member) in members.iter() {
        let peers = if knows_everybody {
            members.ids()
        } else {
            member.node.peers()
        };
        let is_shortcut = |to: NodeId| {
            to != from
                && !links.contains(&(from, to))
                && members.get(to).is_some()
                && run.barrier(from, to).is_none()
        };
        if let Some(to) = peers.iter().copied().find(|to| is_shortcut(*to)) {
            let [from, to] = [from, to].map(|id| run.directory().label(id));
            return Some(format!(
                "the membership protocol {} talks beyond the graph: for example, {from} can reach {to} without a link; \
                 if your network has no such path, add a line like cut {from} <-> {to} for each such pair",
                membership.name
            ));
        }
    }
    None
}

/// Returns the links in both directions, if the room is built as from a graph file: with `set peers 0`, and `link` for every link.
fn graph_links(run: &Simulation) -> Option<BTreeSet<(NodeId, NodeId)>> {
    let pairs = |ones, others| {
        let mut pairs = Vec::new();
        for one in run.find_some(ones).unwrap_or_default() {
            for other in run.find_some(others).unwrap_or_default() {
                pairs.extend([(one, other), (other, one)]);
            }
        }
        pairs
    };
    let mut links = BTreeSet::new();
    for given in run.commands().iter() {
        match &given.command {
            Command::NewMany { .. } | Command::New { join: Some(_), .. } | Command::Join { .. } => {
                return None;
            }
            Command::Link(ones, others) => links.extend(pairs(ones, others)),
            Command::Unlink(ones, others) => {
                for pair in pairs(ones, others) {
                    links.remove(&pair);
                }
            }
            _ => {}
        }
    }
    (run.settings().peers() == 0 && !links.is_empty()).then_some(links)
}

/// Returns the sentence for a warning about a script.
pub(super) fn about_warning(warning: &Diagnostic) -> String {
    format!("warning: {}", warning.text_with_script_place())
}

/// Returns a sentence for each rule that a run's script has broken: its invariant, and those of its answers.
pub(super) fn about_broken(run: &Simulation) -> Vec<String> {
    let broken = |found: Option<&Finding>, what: &str| {
        let Finding { node, at, mistake } = found?;
        Some(format!(
            "at {} {} {what}: {}",
            seconds(*at),
            run.directory().label(*node),
            mistake.text_with_script_place()
        ))
    };
    let bug = run
        .first_bug()
        .map(|(at, wrong)| format!("at {} {}", seconds(*at), describe(run, wrong)));
    let all = [
        broken(run.broken_invariant(), "broke the script's invariant"),
        broken(run.answer_mistake(), "could not answer"),
        bug,
    ];
    all.into_iter().flatten().collect()
}

/// Returns a note if a file sets the topology only after it has created its nodes.
pub(super) fn late_topology_note(script: &ScenarioFile) -> Option<String> {
    let commands = script.steps.iter().filter_map(|step| match &step.action {
        ScenarioAction::Do(command) => Some(command),
        ScenarioAction::Run(_) => None,
    });

    let mut has_nodes = false;
    let mut is_late = false;
    for command in commands {
        if matches!(command, Command::NewMany { join: None, .. }) {
            has_nodes = true;
            is_late = false;
        } else if command.is_for_newcomers() {
            is_late = has_nodes;
        }
    }
    is_late.then(|| {
        "set topology links only the nodes of a later line like new 12, and there is none; move it above new".to_owned()
    })
}

/// Runs the source to its end, unless `stop` is reached before.
fn run_unless(request: &Request, stop: Goal) -> Result<FinishedRun, String> {
    let Start {
        title,
        mut room,
        end,
    } = match &request.source {
        Source::Link(_) if request.seed.is_some() || !request.changes.is_empty() => {
            return Err(
                "a link contains its seed and settings; leave --seed and --set out".to_owned(),
            );
        }
        Source::Link(link) => {
            let opened = LoadedRun::link(link)?;
            print_notes("the link", &opened.notes);
            let end = opened.moment.or(opened.beginning.goes_to());
            let end = end.or_else(|| Some(opened.beginning.waiting().next_back()?.0));
            Start {
                title: opened.title,
                room: opened.beginning,
                end,
            }
        }
        Source::File(file) => begin(request, file)?,
    };
    if request.no_log {
        room.simulation.disable_log();
    }
    let of_source = |e: ScenarioError| format!("{}: {e}", request.source.name());
    let mut progress = Progress::new();
    let mut absences = Absences::default();
    let ended = loop {
        let refused = room.refused().len();
        let see = &mut |run: &Simulation| {
            absences.read(run);
            progress.show_run(run);
        };
        let done = match request.until.or(end) {
            Some(moment) => run_to(&mut room, moment, stop, see).map(|()| None),
            None => room.finish_unless(stop, WORK_PER_UPDATE, see),
        };
        progress.clear();
        match done.map_err(&of_source) {
            Ok(_) if room.simulation.is_reached(stop) => {
                let stopped = about_mistake(&room.simulation).unwrap_or_default();
                say(&format!("{stopped}; the run stops there"));
                break FinishedRun::of(title, room, Some(stopped), &mut absences);
            }
            Ok(None) => break FinishedRun::of(title, room, None, &mut absences),
            Ok(Some(why)) => {
                let stopped = why.to_string();
                say(&format!("{}; the run stops there", of_source(why)));
                break FinishedRun::of(title, room, Some(stopped), &mut absences);
            }
            Err(why) if room.refused().len() > refused => {
                say(&format!("{why}; the run goes on without it"));
            }
            Err(why) => return Err(why),
        }
    };
    if let Some(most) = ended.run.outlasts_a_round() {
        let (text, line) = of_late_answers(most, ended.run.choice());
        say(&format!("{text}; {line} gives them time"));
    }
    Ok(ended)
}

/// Runs to a moment unless `stop` is reached before, and calls `see` on the way.
fn run_to(
    room: &mut ScheduledRun,
    moment: Moment,
    stop: Goal,
    see: &mut dyn FnMut(&Simulation),
) -> Result<(), ScenarioError> {
    // Time slices end just before the moment's instant, because the moment may lie between two of its events.
    let before = SimTime::from_micros(moment.at.as_micros().saturating_sub(1));
    while room.simulation.now() < before
        && room.run_until(before, WORK_PER_UPDATE, stop)? == StopReason::Work
    {
        see(&room.simulation);
    }
    if room.simulation.is_reached(stop) {
        Ok(())
    } else {
        room.run_to(moment)
    }
}

/// A run at its start.
struct Start {
    title: String,
    room: ScheduledRun,
    /// Its end, if it has no `run` line.
    end: Option<Moment>,
}

/// Returns the run of the file at its start.
fn begin(request: &Request, file: &File) -> Result<Start, String> {
    let name = &file.name;
    let (script, notes) = match file.content()? {
        Content::Recording(..) if request.seed.is_some() || !request.changes.is_empty() => {
            return Err(
                "a recording contains its seed and settings; leave --seed and --set out".to_owned(),
            );
        }
        Content::Recording(recording, note) => {
            let opened = LoadedRun::noted_recording(name, &recording, note)?;
            print_notes(name, &opened.notes);
            let end = opened.beginning.goes_to();
            return Ok(Start {
                title: opened.title,
                room: opened.beginning,
                end,
            });
        }
        Content::Script(reading, notes) => {
            let text = file.text().map(|read| read.text).unwrap_or_default();
            // Each lesson has a room of its own.
            let first = first_lesson_if_several(&text);
            let script = match &first {
                Some(first) => ScenarioFile::parse(first),
                None => reading.finish(),
            };
            let script = script.map_err(|e| format!("{name}: {e}"))?;
            let note = first.map(|_| "all lessons are checked, and the first one runs".to_owned());
            print_notes(name, describe_problems(&text).iter().chain(&note));
            (script, notes)
        }
    };
    // Notes on single lines come after those on the whole file.
    print_notes(name, notes.iter().chain(&script.notes));
    let mut script = match request.seed {
        Some(seed) => script.with_seed(seed),
        None => script,
    };
    let of_file = |e: ScenarioError| format!("{name}: {e}");
    let settings = change(&mut script, &request.changes)?;
    print_notes(name, &late_topology_note(&script));

    // Without a `run` line, the file ends with its last timed command.
    let has_run = script
        .steps
        .iter()
        .any(|step| matches!(step.action, ScenarioAction::Run(_)));
    let moments = script.steps.iter().filter_map(|step| step.at);
    let last = moments.max_by_key(|moment| moment.at).filter(|_| !has_run);
    let is_to_converge = !has_run && request.is_to_converge;
    if is_to_converge {
        let until = last.map(Until::To).into_iter().chain([Until::Converged]);
        script
            .steps
            .extend(until.map(ScenarioAction::Run).map(Step::added));
    }
    Ok(Start {
        room: script.begin(None, &settings).map_err(of_file)?,
        title: if script.title.is_empty() {
            name.clone()
        } else {
            script.title
        },
        end: last.filter(|_| !is_to_converge),
    })
}

/// Changes a scenario. Returns the changed settings, which the run begins with.
fn change(script: &mut ScenarioFile, changes: &[Variation]) -> Result<Vec<Setting>, String> {
    let setting = |change: &Variation| match change {
        Variation::Command(Command::Set(setting)) => Some(*setting),
        _ => None,
    };
    let others = changes.iter().filter(|change| setting(change).is_none());
    let changed = script.change_all(others);
    changed.map_err(|why| format!("--set: {why}"))?;
    let settings = changes.iter().filter_map(setting).collect();
    script.conflict().map_or(Ok(settings), Err)
}
