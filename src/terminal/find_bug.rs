//! `watercooler find-bug`: the search for a bug on all cores, and the check of a scenario that expects none.

use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::json;

use super::arguments::FindBugArguments;
use super::grade::is_protocol;
use super::input::Source;
use super::output::{VERSION, print, say};
use super::parallel;
use super::progress::Progress;
use crate::base::english::{counted, grouped};
use crate::base::text::printable;
use crate::runs::job::JobSpec as _;
use crate::runs::loader::{Content, LoadedRun};
use crate::search::{Bug, Faults, NoBugExpectation, SCRIPT_NAME, Search, Tried, Vacuity};
use crate::simulation::Simulation;
use crate::teaching::exercise::Exercise;

/// Searches and prints the result. Returns whether no bug was found.
///
/// # Errors
/// One sentence if the file is invalid, or most runs cannot be judged.
pub(super) fn find_bug(arguments: &FindBugArguments) -> Result<bool, String> {
    let source = Source::find(&arguments.file, false)?;
    let of_source = |why: String| format!("{}: {why}", source.name());
    let mut search = search_of(&source, arguments)?;
    if let Some(nodes) = arguments.nodes {
        search = search.with_nodes_max(nodes)?;
    }
    if let Some(time) = arguments.within {
        search = search.with_time_limit(time);
    }
    if arguments.keep_topology {
        let refusal =
            "it has no topology to keep; give a scenario with a line like set topology ring";
        search = search
            .with_kept_topology()
            .ok_or_else(|| of_source(refusal.to_owned()))?;
    }
    if let Some(note) = search.unused_commands_note() {
        say(&of_source(note.to_owned()));
    }
    if let Source::File(file) = &source
        && Exercise::read(&file.text()?.text).is_ok_and(|it| it.has_judge())
    {
        let note = "a search does not use its judge; for that, give watercooler run SCRIPT --exercise FILE";
        say(&of_source(note.to_owned()));
    }
    if search.ignores_topology() {
        let note = "its set topology is not kept, so that several are tried; to keep it, add --keep-topology";
        say(&of_source(note.to_owned()));
    }
    let runs = arguments.part.shard.of(search.run_count());
    if runs.is_empty() {
        return Err("this shard has no runs; give more runs or fewer shards".to_owned());
    }
    let search = on_all_cores(search.with_runs(runs))?;
    if arguments.json {
        print(&(super::rows::json(&report(&search, arguments)) + "\n"));
    } else if let Some(bug) = &search.bug {
        let runs = counted(search.tried.runs(), "run");
        let nodes = bug.nodes();
        print(&format!(
            "Found a bug after {runs}, and shrank it to {nodes} nodes.\n\n{bug}\n\n\
             This scenario shows it; save it, and watercooler run FILE tells whether it still fails:\n\n{}\n\
             To see it, put this after the # of the page's address:\n\n{}\n",
            bug.scenario(),
            bug.link
        ));
    } else {
        let result = match (search.tried.is_conclusive(), search.protocol_name()) {
            (false, _) => "Cannot tell".to_owned(),
            (true, SCRIPT_NAME) => "No bug found".to_owned(),
            (true, name) => format!("No bug found in {}", printable(name)),
        };
        print(&format!("{result}.\n{}\n", search.tried));
        if let Some(untried) = search
            .faults()
            .untried_sentence()
            .filter(|_| search.tried.is_conclusive())
        {
            // Without a question, `all` lacks some.
            let all = search
                .question()
                .map_or(Faults::every_kind().to_string(), |_| "all".to_owned());
            print(&format!("{untried} To try them too, give --faults {all}\n"));
        }
    }
    if search.bug.is_none() && !search.tried.is_conclusive() {
        return Err(of_source(why_cannot_tell(&search.tried)));
    }
    Ok(search.bug.is_none())
}

/// Returns why a search that has found nothing cannot tell, and what to try.
fn why_cannot_tell(tried: &Tried) -> String {
    if let Some(nodes) = tried.limit.as_ref().map(|limit| limit.nodes) {
        return format!(
            "rooms of {nodes} nodes are too large for this script; make it remember or send less, or give --nodes {}",
            nodes - 1
        );
    }
    let sentence = match tried.vacuity() {
        _ if tried.unrepeated.is_some() => {
            "a run failed only once; please report this as a bug of Watercooler"
        }
        Some(Vacuity::NoCriterion) => {
            "it cannot be judged; give it a QUESTION, and let its nodes send messages"
        }
        Some(Vacuity::NoMessages) => "it cannot be judged; let its nodes send messages",
        Some(Vacuity::ConstantAnswers) => "it cannot be judged; write fn on_request(request)",
        None => "most runs could not be judged; try fewer kinds of faults",
    };
    sentence.to_owned()
}

fn search_of(source: &Source, arguments: &FindBugArguments) -> Result<Search, String> {
    let faults = arguments.faults.unwrap_or_default();
    let runs = arguments.runs;
    let seed = arguments.seed;
    let of_source = |why: String| format!("{}: {why}", source.name());
    let scenario = match source {
        Source::Link(link) => LoadedRun::link(link)?.beginning.recording().to_script(),
        Source::File(file) => {
            let text = file.text()?.text;
            // Standard input has no ending.
            let begins = |word| text.lines().any(|line| line.trim_start().starts_with(word));
            if is_protocol(&file.name) || begins("fn ") && !begins("```") {
                return Search::of_script(&text, faults, runs, seed).map_err(of_source);
            }
            match file.content()? {
                Content::Recording(recording, _) => recording.to_script(),
                Content::Script(reading, _) => {
                    let scenario = reading.finish().map_err(|e| of_source(e.to_string()))?;
                    let search = Search::of_file(&scenario, faults, runs, seed);
                    return search.map_err(of_source);
                }
            }
        }
    };
    Search::of_scenario(&scenario, faults, runs, seed).map_err(of_source)
}

/// Computes the runs of a search up to the first that fails, and shrinks that.
fn on_all_cores(mut search: Search) -> Result<Search, String> {
    let order = search.order();
    let runs = search.run_count();
    let is_over = &AtomicBool::new(false);
    let worker = || {
        let search_copy = Search::ordered(&order).expect("BUG: a search reads its own order");
        move |number| {
            let mut piece = search_copy.begin(number);
            let mut steps = std::iter::repeat_with(|| search_copy.go_on(&mut piece));
            steps.find(|outcome| outcome.is_some() || is_over.load(Ordering::Relaxed))?
        }
    };
    let mut progress = Progress::new();
    parallel::in_order(0..runs, worker, |outcome| {
        search.take(outcome.ok_or("BUG: a run was given up before the search ended")?);
        let done = search.tried.runs();
        progress.show(|| format!("{} of {} runs", grouped(done), grouped(runs)));
        is_over.store(!search.needs(done), Ordering::Relaxed);
        Ok(search.needs(done))
    })?;
    if search.shrink_job().is_some() {
        progress.show(|| "found a bug; making it small".to_owned());
    }
    let search = search.run_to_end();
    progress.clear();
    Ok(search)
}

fn report(search: &Search, arguments: &FindBugArguments) -> serde_json::Value {
    let bug = search.bug.as_ref();
    let tried = &search.tried;
    let faults = Faults::NAMES.iter().zip(tried.faults.iter().copied());
    let faults: serde_json::Map<_, _> = faults
        .map(|(name, count)| ((*name).to_owned(), count.into()))
        .collect();
    json!({
        "version": VERSION,
        "seed": arguments.seed,
        "found": bug.is_some(),
        "runs": tried.runs,
        "kind": bug.map(|bug| bug.kind),
        "nodes": bug.map(Bug::nodes),
        "scenario": bug.map(Bug::scenario),
        "link": bug.map(|bug| &bug.link),
        "explanation": bug.map(Bug::explanation),
        "line": bug.and_then(|bug| bug.line),
        "untried_faults": search.faults().untried(),
        "unreached_lines": bug.is_none().then(|| tried.unreached_lines()),
        "tried": {
            "unjudged_runs": tried.unclear + tried.limited,
            "nodes_max": tried.nodes,
            "time_us": tried.time_us,
            "messages": tried.messages,
            "new_favourites": tried.favourites,
            "requests": tried.requests,
            "faults": faults,
        },
    })
}

/// Returns the line by which a source expects no bug, if it is a scenario that has one.
pub(super) fn expectation(source: &Source) -> Result<Option<NoBugExpectation>, String> {
    let Source::File(file) = source else {
        return Ok(None);
    };
    let Ok(read) = file.text() else {
        return Ok(None);
    };
    NoBugExpectation::find(&read.text).map_err(|why| format!("{}: {why}", source.name()))
}

/// Judges a run as a search does, and reports its bug. Returns whether it has none.
///
/// # Errors
/// One sentence if the run cannot be judged.
pub(super) fn judge(run: &Simulation, expectation: NoBugExpectation) -> Result<bool, String> {
    let Some(bug) = Bug::in_run(&run.recording(), expectation)? else {
        say("this run shows no bug");
        return Ok(true);
    };
    say(&format!("this run shows a bug. {bug}"));
    Ok(false)
}
