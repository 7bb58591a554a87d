//! Conditions that every link, recording and file satisfies when it is opened.

use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

use crate::base::rng::{Fingerprint, Seed};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, parse};
use crate::runs::graph;
use crate::runs::link::{self, Extent, Link};
use crate::runs::loader::{self, LoadedRun};
use crate::runs::room::Room;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScenarioAction, ScheduledRun};
use crate::simulation::recording::Recording;
use crate::simulation::{Goal, Simulation};

/// The maximum number of events of an opened run. Failures show up early.
const EVENTS_MAX: u64 = 300;

/// The kind of an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Links,
    Recordings,
    Scenarios,
    Graphs,
    Protocols,
}

impl Kind {
    pub(crate) const ALL: [Self; 5] = [
        Self::Links,
        Self::Recordings,
        Self::Scenarios,
        Self::Graphs,
        Self::Protocols,
    ];
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Links => "links",
            Self::Recordings => "recordings",
            Self::Scenarios => "scenarios",
            Self::Graphs => "graphs",
            Self::Protocols => "protocols",
        })
    }
}

/// Returns the valid examples of a kind, sorted by name: path and content.
pub(crate) fn corpus(kind: Kind) -> Vec<(PathBuf, Vec<u8>)> {
    let place = match kind {
        Kind::Protocols => kind.to_string(),
        _ => format!("tests/data/corpus/{kind}"),
    };
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(place);
    let entries = fs::read_dir(&folder).expect("the corpus");
    let mut paths: Vec<PathBuf> = entries.map(|e| e.expect("a file").path()).collect();
    paths.sort();
    let read = |path: PathBuf| {
        let bytes = fs::read(&path).expect("a file of the corpus");
        (path, bytes)
    };
    paths.into_iter().map(read).collect()
}

/// Returns the text inside a link.
pub(crate) fn unsealed(link: &str) -> Option<String> {
    let payload = link.trim().split('.').nth(1)?;
    String::from_utf8(BASE64.decode(payload).ok()?).ok()
}

/// Returns a link with a text and a valid checksum.
pub(crate) fn sealed(text: &str) -> String {
    let mut sum = Fingerprint::new(Seed(u64::from(link::VERSION)));
    sum.add_text(text);
    let sum = &sum.to_string()[..8];
    format!("w{}.{}.{sum}", link::VERSION, BASE64.encode(text))
}

/// Opens something; returns whether it was accepted.
///
/// # Errors
/// The violated condition.
pub(crate) fn tried(kind: Kind, input: &[u8]) -> Result<bool, String> {
    let text = String::from_utf8_lossy(input);
    let opened = match kind {
        Kind::Links => try_link(&text)?,
        Kind::Recordings => try_recording(&text)?,
        Kind::Scenarios => try_script(&text)?,
        Kind::Graphs => try_graph(&text)?,
        Kind::Protocols => try_protocol(&text)?,
    };
    match opened {
        Ok(opened) => {
            try_run(opened.beginning)?;
            Ok(true)
        }
        Err(why) => {
            ensure_sentence(&why)?;
            Ok(false)
        }
    }
}

fn ensure_sentence(why: &str) -> Result<(), String> {
    let is_sentence = !why.is_empty() && !why.contains('\n') && !why.ends_with('.');
    ensure(is_sentence, || format!("{why:?} is not one sentence"))
}

type Tried = Result<Result<LoadedRun, String>, String>;

fn ensure(holds: bool, what: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(what()) }
}

fn try_link(text: &str) -> Tried {
    if let Ok(link) = Link::decode(text) {
        ensure(Link::decode(&link.encode()).as_ref() == Ok(&link), || {
            format!("{link:?} changes when it is encoded and decoded")
        })?;
    }
    Ok(LoadedRun::link(text))
}

fn try_recording(text: &str) -> Tried {
    if let Ok(recording) = Recording::from_json(text) {
        try_forms(&recording)?;
    }
    Ok(LoadedRun::file("x", text))
}

/// Checks that a recording can be written and read in every format.
fn try_forms(recording: &Recording) -> Result<(), String> {
    let json = recording.to_json();
    let again = Recording::from_json(&json);
    ensure(again.as_ref() == Ok(recording), || {
        format!("{json} is read as {again:?}")
    })?;
    let script = loader::to_script("x", &[], recording);
    let read = ScenarioFile::parse(&script).map_err(|e| format!("{script}\n{e}"))?;
    ensure(read.steps.len() == recording.commands.len() + 1, || {
        format!("{script} has a different number of commands")
    })?;
    for extent in [Extent::Setup, Extent::Commands, Extent::Moment] {
        let link = Link::to(recording, extent, Some(81));
        let text = link.encode();
        if text.len() <= link::CHARS_MAX {
            let read = Link::decode(&text);
            ensure(read.as_ref() == Ok(&link), || {
                format!("{text} is read as {read:?}, not as {link:?}")
            })?;
        }
    }
    Ok(())
}

fn try_script(text: &str) -> Tried {
    if let Ok(script) = ScenarioFile::parse(text) {
        for step in &script.steps {
            let form = match &step.action {
                ScenarioAction::Do(command) => command.to_string(),
                ScenarioAction::Run(until) => format!("run {until}"),
            };
            let read = parse(&form).map_err(|e| format!("{form}: {e}"))?;
            let again = read.map(|read| read.line.statement.to_string());
            ensure(again.as_ref() == Some(&form), || {
                format!("{form} is read as {again:?}")
            })?;
        }
    }
    Ok(LoadedRun::file("x", text))
}

/// Checks that a valid graph gives a run with all its nodes and links.
fn try_graph(text: &str) -> Tried {
    let form = graph::form_of("x", text).unwrap_or(graph::GraphForm::EdgeList);
    let opened = LoadedRun::graph("x", form, text);
    if let Ok(graph) = graph::read(form, text) {
        let mut opened = opened.clone()?;
        let begun = opened.beginning.finish();
        ensure(begun.is_ok(), || format!("{text}: {begun:?}"))?;
        let members = opened.beginning.simulation.members();
        ensure(members.len() == graph.labels.len(), || {
            format!("{text}: {} nodes", members.len())
        })?;
        let ends = members.values().map(|member| member.node.peers().len());
        ensure(ends.sum::<usize>() == 2 * graph.links.len(), || {
            format!("{text}: the links are not {:?}", graph.links)
        })?;
    }
    Ok(opened)
}

/// Lets four nodes run a script.
fn try_protocol(text: &str) -> Tried {
    let script = Command::Script {
        name: "mine".to_owned(),
        text: text.to_owned(),
    };
    let mut room = Room::new(1);
    let begun = room.tell(&format!("set gossip 100ms\nnew 4\n{script}"));
    Ok(match begun {
        Ok(()) => LoadedRun::file("x", &room.recording().to_json()),
        Err(why) => Err(why.sentence),
    })
}

/// Runs the first events of a run, checks its invariants, and replays its recording.
fn try_run(mut room: ScheduledRun) -> Result<(), String> {
    let deadline = SimTime::ZERO + Span::from_secs(600);
    // A scheduled command may be refused; the run then continues with the next.
    for _ in 0..20 {
        let left = EVENTS_MAX.saturating_sub(room.simulation.events());
        // The page stops at the first mistake of a script too.
        let mistake = Goal::Mistake { beyond: 0 };
        if room.run_until(deadline, left, mistake).is_ok() {
            break;
        }
    }
    room.advance_command(u64::MAX);
    let run = room.simulation;
    let recording = run.recording();
    let script = || recording.to_script();
    if let Some(mistake) = run.latest_error().cloned() {
        ensure_sentence(&mistake.sentence)?;
    }
    let violations = run.summary().violations;
    ensure(violations.is_empty(), || {
        format!("{violations:?} in\n{}", script())
    })?;
    ensure(run.network().is_conserved(), || {
        format!("messages are missing in\n{}", script())
    })?;
    try_forms(&recording)?;
    let again = Simulation::replay(&recording).map_err(|e| format!("{e} in\n{}", script()))?;
    ensure(again.summary() == run.summary(), || {
        format!(
            "{:?} is not {:?} in\n{}",
            again.summary(),
            run.summary(),
            script()
        )
    })
}
