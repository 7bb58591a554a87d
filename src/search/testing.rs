//! The search for bugs in a test of a protocol in Rust. It is outside the core, because it writes a file and silences panics.

use std::cell::{Cell, RefCell};
use std::panic;
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Once;

use crate::base::rng::Seed;
use crate::command::Command;
use crate::protocol::{CustomProtocol, ProtocolConfig};
use crate::runs::room::Room;
use crate::runs::scenario::SEED;
use crate::search::{
    Bug, BugKind, DEFAULT_RUNS, Faults, Rule, Search, SearchSetup, Tried, panic_text,
};
use crate::simulation::Simulation;

/// A search for a bug in a [`CustomProtocol`]: it runs many small rooms with faults, and shrinks the first that fails.
///
/// A room fails if its nodes never agree after the faults have ended, if messages multiply or never end, if the protocol panics, or if an
/// [invariant](Self::invariant) is broken. The same search always gives the same result.
///
/// ```
/// use watercooler::{BugSearch, CustomPacket, CustomProtocol, Host};
///
/// /// Tells its peers everything, but only in its first ten rounds.
/// #[derive(Clone, Debug, Default)]
/// struct Tiring {
///     rounds: u32,
/// }
///
/// impl CustomProtocol for Tiring {
///     fn name(&self) -> &str {
///         "tiring"
///     }
///
///     fn round(&mut self, node: &mut Host<'_, '_>) {
///         self.rounds += 1;
///         for &peer in node.peers().iter().filter(|_| self.rounds <= 10) {
///             node.send(peer, CustomPacket::new("all").with_rumors(node.rumors()));
///         }
///     }
/// }
///
/// // In a test: BugSearch::new(Tiring::default()).assert_no_bug();
/// let bug = BugSearch::new(Tiring::default()).faults("loss").run().unwrap_err();
/// assert_eq!((bug.title(), bug.nodes()), ("The nodes never agree", 2));
/// ```
#[derive(Clone, Debug)]
#[must_use = "a search does nothing until it is run"]
pub struct BugSearch {
    subject: SearchSetup,
    /// The lines that choose the protocol and its settings.
    lines: String,
    faults: Faults,
    runs: u64,
    seed: Seed,
    nodes: Option<u32>,
    diagram: Option<PathBuf>,
}

thread_local! {
    /// Whether a search runs on this thread.
    static IS_SEARCHING: Cell<bool> = const { Cell::new(false) };
    /// The file, line and column of its latest panic.
    static PANICKED_AT: RefCell<Option<String>> = const { RefCell::new(None) };
}

impl BugSearch {
    /// Returns a search of 2,000 runs, with the faults from `loss` to `restart`.
    pub fn new(protocol: impl CustomProtocol + Clone + 'static) -> Self {
        let choice = ProtocolConfig::custom(&protocol);
        let new_run = move |seed| Simulation::new(seed).with_protocol(protocol.clone());
        let subject = SearchSetup {
            new_rust_simulation: Some(Rc::new(new_run)),
            latest_panic_location: Some(|| PANICKED_AT.take()),
            ..SearchSetup::default()
        };
        Self {
            subject,
            lines: Command::Protocol(choice).to_string(),
            faults: Faults::default(),
            runs: DEFAULT_RUNS,
            seed: SEED,
            nodes: None,
            diagram: None,
        }
    }

    /// Chooses the kinds of faults, with commas between them: `loss`, `duplicate`, `reorder`, `partition`, `freeze`, `restart` and
    /// `amnesia`; `all` for these seven; `crash`, `join` and `lag`; or `none`.
    ///
    /// # Panics
    /// If a name is unknown.
    #[track_caller]
    pub fn faults(self, faults: &str) -> Self {
        match Faults::parse(faults) {
            Ok(faults) => Self { faults, ..self },
            Err(why) => panic!("{why}"),
        }
    }

    /// Sets the number of runs.
    pub fn runs(self, runs: u64) -> Self {
        Self { runs, ..self }
    }

    /// Sets the number of nodes in the largest room, from 2 to 64. By default it is 24.
    pub fn nodes(self, nodes: u32) -> Self {
        let nodes = Some(nodes);
        Self { nodes, ..self }
    }

    /// Sets the seed from which the rooms are drawn.
    pub fn seed(self, seed: u64) -> Self {
        let seed = Seed(seed);
        Self { seed, ..self }
    }

    /// Adds settings for all rooms, in the command language: `set gossip 500ms`, `latency 20ms`.
    pub fn settings(mut self, lines: &str) -> Self {
        self.lines = format!("{}\n{lines}", self.lines);
        self
    }

    /// Adds a rule that has to hold after every event. [`Room::states`] gives it the nodes' states.
    pub fn invariant(mut self, name: &str, holds: impl Fn(&Room) -> bool + 'static) -> Self {
        let name = name.to_owned();
        let holds = Rc::new(holds);
        self.subject.rules.push(Rule { name, holds });
        self
    }

    /// Lets the nodes disagree about favourites, for a protocol that is about something else.
    pub fn without_agreement(mut self) -> Self {
        self.subject.may_disagree = true;
        self
    }

    /// Names a file in which the space-time diagram of a bug is saved, as SVG.
    pub fn save_diagram(self, path: impl Into<PathBuf>) -> Self {
        let diagram = Some(path.into());
        Self { diagram, ..self }
    }

    /// Searches, and returns what was tried.
    ///
    /// # Errors
    /// The bug, if there is one.
    ///
    /// # Panics
    /// If the settings are invalid, if most runs cannot be judged, if a run fails only once, or if the diagram cannot be saved.
    #[track_caller]
    pub fn run(&self) -> Result<Tried, Box<Bug>> {
        self.finish(|subject| {
            let search =
                Search::of_subject(subject, &self.lines, self.faults, self.runs, self.seed)?;
            match (search.unused_commands_note(), self.nodes) {
                (Some(note), _) => Err(format!("it cannot use all of these lines: {note}")),
                (None, Some(nodes)) => search.with_nodes_max(nodes),
                (None, None) => Ok(search),
            }
        })
    }

    /// Runs one scenario in place of a search: that of a [`Bug`], to see whether it is mended, or one of your own. It gets the
    /// protocol and the [settings](Self::settings) of the search.
    ///
    /// # Errors
    /// The bug, if it shows one.
    ///
    /// # Panics
    /// If the scenario is invalid or cannot be judged, or if the diagram cannot be saved.
    #[track_caller]
    pub fn run_scenario(&self, scenario: &str) -> Result<Tried, Box<Bug>> {
        self.finish(|subject| Search::of_single_run_with_subject(subject, &self.lines, scenario))
    }

    /// Searches, and fails a test if it finds a bug.
    ///
    /// # Panics
    /// With the explanation and the scenario of the bug; otherwise as [`run`](Self::run).
    #[track_caller]
    pub fn assert_no_bug(&self) {
        if let Err(bug) = self.run() {
            let saved = self
                .diagram
                .iter()
                .map(|path| format!("\nIts diagram is in {}.\n", path.display()));
            let hint = if bug.kind == BugKind::Disagreement && !self.subject.rules.is_empty() {
                "\nIf your protocol spreads no favourites, call without_agreement().\n"
            } else {
                ""
            };
            panic!(
                "{bug}\n\n{}{}{hint}",
                bug.scenario,
                saved.collect::<String>()
            );
        }
    }

    #[track_caller]
    fn finish(
        &self,
        begin: impl FnOnce(SearchSetup) -> Result<Search, String>,
    ) -> Result<Tried, Box<Bug>> {
        let search = match quietly(|| begin(self.subject.clone()).map(Search::run_to_end)) {
            Ok(search) => search,
            Err(why) => panic!("the search cannot begin: {why}"),
        };
        let Some(bug) = search.bug.clone() else {
            assert!(
                search.tried.is_conclusive(),
                "cannot tell: {}",
                search.tried
            );
            return Ok(search.tried);
        };
        if let Some(path) = &self.diagram {
            let diagram = quietly(|| search.diagram_svg(&bug));
            let folder = path.parent().map_or(Ok(()), std::fs::create_dir_all);
            if let Err(why) = folder.and_then(|()| std::fs::write(path, diagram)) {
                panic!(
                    "{bug}\n\n{}\nIts diagram cannot be saved in {}: {why}",
                    bug.scenario,
                    path.display()
                );
            }
        }
        Err(Box::new(bug))
    }
}

/// Does something without printing its panics: shrinking repeats that of a protocol hundreds of times.
fn quietly<T>(act: impl FnOnce() -> T) -> T {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let usual = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            // Without unwinding the first panic ends the program, and has to say why.
            if !IS_SEARCHING.get() || cfg!(panic = "abort") {
                return usual(info);
            }
            PANICKED_AT.set(info.location().map(ToString::to_string));
        }));
    });
    let before = IS_SEARCHING.replace(true);
    let done = panic::catch_unwind(panic::AssertUnwindSafe(act));
    IS_SEARCHING.set(before);
    done.unwrap_or_else(|why| panic!("the search has failed: {}", panic_text(&*why)))
}
