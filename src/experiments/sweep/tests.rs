use super::*;
use crate::analysis::measures::MEASURES;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::message::NodeId;
use crate::runs::job::JobSpec as _;
use crate::simulation::Simulation;
use crate::test_support::sessions::{command, done, done_in_slices, finished, ms, script};

impl Grid {
    /// Returns the grid over a recorded run: the commands of the recording, and then `until`.
    pub(crate) fn of_recording(
        recording: Recording,
        sweep: Sweep,
        until: Until,
    ) -> Result<Self, String> {
        Self::with_runs(recording, sweep, vec![until])
    }
}

fn grid(text: &str) -> Result<Grid, ScenarioError> {
    Grid::of(&script(text))
}

const ROOM: &str = "seed 4\nset topology ring\nset peers 0\nset gossip 1s\nnew 6\n";

/// Returns a sweep of the room in which each run goes on until all agree.
fn sweep(varied: &str) -> SweepJob {
    let text = format!("{ROOM}sweep {varied}\nrun until converged");
    SweepJob::of(grid(&text).expect(&text))
}

/// Computes a run in time slices of that much work; returns its result and its end.
fn in_slices(grid: &Grid, number: u64, work_max: u64) -> (RunResult, Simulation) {
    let mut run = grid.begin(number).expect("it begins");
    loop {
        if let Some(row) = run.advance(work_max).expect("it goes on") {
            return (row, run.scheduled.simulation);
        }
    }
}

#[test]
fn a_point_overrides_the_settings_of_the_file() {
    let text = format!(
        "{ROOM}loss 5%\nat 2s kill 8001\nprotocol rumor push feedback counter 1\nsweep loss 0%, 20%, n 3..4, fanout 2, \
         topology star, seeds 2\nrun 5s"
    );
    let grid = grid(&text).expect(&text);
    assert_eq!((grid.sweep().points(), grid.sweep().runs()), (4, 8));
    assert_eq!(grid.called(1), "loss 0%, n 4, fanout 2, topology star");
    assert_eq!(grid.called(2), "loss 20%, n 3, fanout 2, topology star");
    let script = grid.script(2).expect("a point of the grid");
    assert_eq!(
        script.lines(),
        "set topology star\nloss 20%\nset peers 0\nset gossip 1s\nnew 3\nat 2s kill 8001\n\
         protocol rumor push feedback counter 1 fanout 2\nrun 5s\n"
    );
}

#[test]
fn every_run_equals_a_single_run_with_its_seed() {
    let text = format!("{ROOM}sweep ttl 1, 8, seeds 3\nrun until converged");
    let grid = grid(&text).expect(&text);
    let rows: Vec<RunResult> = (0..6).map(|run| grid.made(run).expect(&text)).collect();
    let (point, seed) = grid.run(4);
    assert_eq!(
        (point, seed),
        (1, grid.run(1).1),
        "the same seeds at every point"
    );
    let room = ROOM.replace("seed 4", &format!("seed {seed}"));
    let summary = finished(&format!("{room}run until converged")).summary();
    let value = |row: &RunResult, name| row.values.get(name);
    assert_eq!(value(&rows[4], "messages"), Some(summary.sent));
    assert_eq!(value(&rows[4], "agreed_s"), summary.converged_at_us);
    // With TTL 1 news crosses one link only, so the run gives up at half the coverage.
    for row in &rows[..3] {
        assert_eq!(value(row, "agreed_s"), None);
        assert_eq!(value(row, "coverage"), Some(500_000));
    }
    let cells = grid.cells(&rows[0]);
    assert_eq!(grid.heading().count(), cells.len());
    assert_eq!((cells[0].as_str(), cells[2].as_str()), ("1", ""));
}

#[test]
fn a_run_waits_ten_minutes_for_its_condition() {
    let text =
        "set topology line\nset peers 0\nset ttl 1\nnew 3\nrun 7s\nsweep loss 0%, seeds 1\nrun 1s";
    assert!(
        ScenarioFile::parse(text).is_err(),
        "a sweep comes before the first run"
    );
    let text = "set topology line\nset peers 0\nset ttl 1\nnew 3\nsweep loss 0%, seeds 1\nrun 7s\nrun until converged";
    let grid = grid(text).expect(text);
    assert_eq!(in_slices(&grid, 0, 100).1.now(), ms(607_000));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn time_slices_do_not_change_a_run_that_never_converges() {
    // Nodes lose interest after one useless contact: the rumor dies out early, and only questions are sent from then on.
    let text = "protocol rumor push-pull feedback counter 1 over everyone\nset gossip 1s\nnew 30\n\
                sweep loss 0%, 60%, seeds 4\nrun until converged";
    let grid = grid(text).expect(text);
    let mut unconverged = 0;
    for number in 0..8 {
        let whole = grid.made(number).expect(text);
        unconverged += u32::from(whole.values.value(MeasureId::Agreed).is_none());
        for work_max in [1, 37, WORK_PER_LOOK] {
            let (in_pieces, _) = in_slices(&grid, number, work_max);
            assert_eq!(in_pieces, whole, "run {number}, {work_max} at a time");
        }
    }
    assert!(unconverged > 1, "{unconverged} of 8 did not agree");
}

#[test]
fn an_impossible_sweep_is_refused_with_the_reason() {
    for (text, line, why) in [
        ("new 3\nrun 1s", 0, "there is no sweep in it"),
        ("new 3\nsweep ttl 1..2", 2, "the file lets no time pass"),
        (
            "new ada\nsweep n 3..4\nrun 1s",
            2,
            "n 3: n needs a file with",
        ),
        (
            "new 3\nsweep fanout 1..2\nrun 1s",
            2,
            "fanout 1: fanout is a protocol option",
        ),
        (
            "protocol mail\nnew 3\nsweep fanout 1..2\nrun 1s",
            2 + 1,
            "fanout 1: mail over introducer has no fanout",
        ),
    ] {
        let error = grid(text).expect_err(text);
        assert_eq!(error.line, line, "{text}");
        assert!(error.sentence.starts_with(why), "{error}");
    }
    let text = "new 3\nsweep n 2..3, seeds 1\nrun 1s\nkill 8003";
    let error = grid(text).and_then(|grid| grid.made(0)).expect_err(text);
    assert!(
        error.line == 4 && error.sentence.contains("with n 2 and seed "),
        "{error}"
    );
}

#[test]
fn a_sweep_over_a_live_room_uses_its_recording() {
    let mut live = finished("seed 5\nset gossip 1s\nnew 6\nrun 3s");
    let name = live.directory().label(NodeId(8004)).to_string();
    for line in [format!("freeze {name}"), format!("thaw {name}:8004")] {
        live.apply(&command(&line)).expect(&line);
    }
    let (_, sweep) = script("sweep n 6..7, seeds 2").sweep.expect("a sweep");
    let grid =
        Grid::of_recording(live.recording(), sweep, Until::Converged).expect("it can be swept");
    let (all, _) = done_in_slices(SweepJob::of(grid));
    assert_eq!((all.trouble.as_deref(), all.progress()), (None, (4, 4)));
    assert!(all.points().iter().all(|point| point.agreed() == 2));
    let table = all.table();
    let rows: Vec<&str> = table.lines().collect();
    assert!(rows[0].starts_with("n,seed,agreed_s,messages,bytes,coverage,refused,"));
    assert_eq!(rows.len(), 5);
    assert!(
        rows[1].starts_with("6,") && rows[4].starts_with("7,"),
        "{table}"
    );
    let opened = all.one_of(1);
    let read = ScenarioFile::parse(&opened).expect(&opened);
    assert!(read.steps.len() > 5 && read.seed.is_some(), "{opened}");
}

#[test]
fn the_limit_is_where_runs_stop_converging() {
    // In a ring of six, the farthest node is three hops away.
    let all = sweep("ttl 1..6, seeds 2");
    assert_eq!(all.limit(), None, "nothing is known yet");
    assert_eq!(done(all).limit(), Some(("2", "3")));
    let two = done(sweep("ttl 1..2, loss 0%, seeds 1"));
    assert_eq!(two.limit(), None, "two settings are varied");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_closer_sweep_narrows_the_limit_if_the_seeds_suffice() {
    let made = |varied: &str| done(sweep(varied));
    let coarse = made("loss 0%..100% by 50%, seeds 4");
    assert_eq!(coarse.limit(), Some(("50%", "100%")));
    let closer = coarse.closer().expect("all agree, and none");
    assert_eq!(closer, "loss 50%..100% by 5%, seeds 4");
    assert_eq!(made(&closer).limit(), Some(("85%", "90%")));
    // With one seed, all against none may be chance.
    assert_eq!(made("loss 0%..100% by 50%, seeds 1").closer(), None);
    assert_eq!(
        made("ttl 2..3, seeds 4").closer(),
        None,
        "nothing is between"
    );
}

#[test]
fn percentiles_and_shares_match_the_textbook_formulas() {
    let mut point = GridPoint::default();
    assert_eq!(point.share(), (0.0, [0.0, 1.0]));
    for nth in (1..=10).rev() {
        // The first two measures: the time of agreement, and messages.
        let mut values = vec![None; MEASURES.len()];
        values[0] = (nth > 1).then_some(nth * 1_000_000);
        values[1] = Some(nth);
        let values = serde_json::from_value(serde_json::json!(values)).expect("measures");
        point.add(&RunResult::new(nth, values));
    }
    assert_eq!(Gauge::Measure(0).of(&point), Some([6.0, 10.0, 10.0]));
    assert_eq!(Gauge::Measure(1).of(&point), Some([5.0, 9.0, 10.0]));
    assert_eq!(Gauge::Measure(2).of(&point), None);
    let (share, [least, most]) = point.share();
    // Nine of ten, by Wilson's formula.
    assert!(
        (share - 0.9).abs() < 1e-9 && (least - 0.5958).abs() < 1e-4 && (most - 0.9821).abs() < 1e-4
    );
}

#[test]
fn a_run_continues_after_its_last_planned_command() {
    // All nodes agree after a few seconds, long before the kill.
    for (runs, ended) in [
        ("run until converged", 40),
        ("run 5s\nrun until converged", 40),
        ("run 5s", 40),
        ("run 35s", 35),
    ] {
        let text = format!("{ROOM}at 30s kill 8003\nsweep loss 0%, seeds 1\n{runs}");
        let grid = grid(&text).expect(&text);
        let (row, run) = in_slices(&grid, 0, 100);
        let summary = run.summary();
        assert_eq!(
            (summary.up, summary.time_us / 1_000_000),
            (5, ended),
            "{runs}"
        );
        assert_eq!(row, grid.made(0).expect(&text), "{runs}");
    }
}

#[test]
fn runs_with_failed_commands_are_counted_separately() {
    let text = format!("{ROOM}at 1s kill 8006\nsweep n 5..6, seeds 3\nrun until converged");
    let made = done(SweepJob::of(grid(&text).expect(&text)));
    let [without, with] = made.points() else {
        panic!("two points");
    };
    assert_eq!((without.runs, without.refused), (0, 3));
    assert_eq!((with.runs, with.refused), (3, 0));
    assert_eq!((made.refused(), made.trouble.as_deref()), (3, None));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_sweep_without_contrast_says_so() {
    let said = |varied: &str| {
        let all = sweep(varied);
        assert_eq!(all.why_no_contrast(), None, "nothing is known yet");
        done(all).why_no_contrast().unwrap_or_default()
    };
    let every = "every run converged, with any value of cache, so convergence does not separate";
    assert!(said("cache 100, 200, seeds 4").starts_with(every));
    let no = "no run converged, with any value of ttl and loss, so convergence does not separate";
    assert!(said("ttl 1..2, loss 0%, seeds 4").starts_with(no));
    assert_eq!(
        said("ttl 1..4, seeds 4"),
        "",
        "with too few hops no run converges"
    );
    assert!(said("ttl 1..4, seeds 1").contains("may be chance"));
    assert_eq!(
        said("ttl 1, seeds 4"),
        "",
        "a single point has nothing to compare"
    );
}

#[test]
fn a_sweep_shows_which_setting_finds_a_crash_sooner() {
    let text = "set topology complete\nset gossip 1s\nprotocol mail over swim\nnew 10\nat 3s kill 8003\n\
                sweep suspicion 1, 8, seeds 4\nrun 60s";
    let made = done(SweepJob::of(grid(text).expect(text)));
    let all = MEASURES
        .iter()
        .position(|measure| measure.name == "all_detected_s");
    let gauge = Gauge::Measure(all.expect("a measure"));
    assert!(made.gauges().contains(&gauge));
    let median = |at: usize| gauge.of(&made.points()[at]).expect(text)[0];
    assert!(median(0) * 2.0 < median(1));
}

#[test]
fn the_line_of_a_chart_is_the_median() {
    let mut point = GridPoint::default();
    point.values[1] = (1..=100).collect();
    assert_eq!(Gauge::Measure(1).drawn(&point), Some([50.0, 50.0, 99.0]));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_finished_sweep_concludes_what_agreement_costs_and_where_it_fails() {
    assert_eq!(sweep("ttl 1..3, seeds 3").conclusion(Gauge::Share), None);
    let concluded = |varied, shown| done(sweep(varied)).conclusion(shown).expect(varied);
    let messages = Gauge::Measure(MeasureId::Messages as usize);
    let all = [
        concluded("loss 0%, 60%, ttl 2, 3, seeds 3", Gauge::Share),
        concluded("ttl 3, 4, seeds 3", Gauge::TIME),
        concluded("ttl 1..3, seeds 2", Gauge::TIME),
        concluded("ttl 1, 2, seeds 2", Gauge::Share),
        concluded("ttl 3, 5, seeds 3", messages),
    ];
    let expected = [
        "Counted from the start, agreement typically takes 1.2 s and 38 messages with loss 0%, ttl 3, \
         but 15.3 s and 298 messages with loss 60%, ttl 3; it is not reliable with ttl 2.",
        "Counted from the start, agreement typically takes 1.2 s and 38 messages with ttl 3, \
         and about as long wherever else it is reliable.",
        "Counted from the start, agreement typically takes 1.2 s and 36 messages with ttl 3; \
         it is not reliable with 2 of the 3 settings.",
        "No run reached agreement, with any of these settings.",
        "Messages in the whole run: typically from 38 with ttl 3, to 44 with ttl 5.",
    ];
    assert_eq!(all, expected);
}

#[test]
fn a_run_goes_on_while_its_nodes_may_find_new_peers() {
    let text = "protocol flooding over hyparview\nset topology star\nnew 8\nsweep loss 0%, seeds 20\nrun until converged";
    let grid = grid(text).expect(text);
    let agreeing = (0..20).filter(|run| in_slices(&grid, *run, u64::MAX).0.agreed_at.is_some());
    assert_eq!(agreeing.count(), 20);
}

#[test]
fn a_sweep_names_each_setting_that_has_no_effect() {
    let same = |name| format!("every value of {name} gave the same results, run for run");
    let here = ", so it has no effect here; try other values, or vary something else";
    for (protocol, varied, notes) in [
        (
            "infect-and-die",
            "n 6, 9, fanout 2, 3, ttl 2, 5",
            vec![same("ttl") + ": infect-and-die ignores it; vary something else"],
        ),
        (
            "flooding",
            "protocol mail, rumor, cache 1, 9",
            vec![same("cache") + ": mail and rumor ignore it; vary something else"],
        ),
        (
            "flooding\nprotocol mail",
            "ttl 2, 5",
            vec![same("ttl") + ": mail ignores it; vary something else"],
        ),
        ("flooding", "ttl 20, 30", vec![same("ttl") + here]),
        (
            "mail over memberlist",
            "helpers 1, 2",
            vec![same("helpers") + here],
        ),
        ("flooding", "ttl 1, 5", vec![]),
        ("mail", "protocol mail, flooding, ttl 1, 5", vec![]),
        ("mail", "ttl 5", vec![]),
    ] {
        let text = format!("protocol {protocol}\nnew 6\nsweep {varied}, seeds 2\nrun 10s");
        let job = SweepJob::of(grid(&text).expect(&text));
        assert!(job.without_effect().is_empty(), "nothing is known yet");
        assert_eq!(done(job).without_effect(), notes, "{text}");
    }
}

#[test]
fn a_setting_that_a_protocol_is_said_to_ignore_changes_no_run() {
    use crate::protocol::settings::{CACHE, FORGET, TTL};
    use crate::test_support::{cases, played, rooms::Room};

    for seed in 0..cases(26, 234) {
        let room = Room::of(seed);
        if room.lines.contains("flooding") {
            continue;
        }
        assert!(
            [TTL, CACHE, FORGET]
                .into_iter()
                .all(|it| room.run.choice().ignores(it))
        );

        let (seed, rest) = room.lines.split_once('\n').expect("the seed comes first");
        let changed = played(&format!(
            "{seed}\nset ttl 1\nset cache 1\nset forget 1ms\n{rest}"
        ));
        let [usual, changed] =
            [&played(&room.lines), &changed].map(|run| Values::of(run, &Absences::default(), None));
        assert_eq!(usual, changed, "{}", room.lines);
    }
}

fn scripted_sweep(code: &str, varied: &str) -> SweepJob {
    let text = format!("{ROOM}script mine\n```\n{code}\n```\nsweep {varied}, seeds 1\nrun 5s");
    SweepJob::of(grid(&text).expect(&text))
}

/// Computes the runs of a sweep, one after another.
fn computed(mut job: SweepJob) -> SweepJob {
    for number in 0..job.progress().1 {
        job.take(job.grid.made(number).map_err(|why| why.sentence));
    }
    job
}

#[test]
fn an_error_of_the_script_gives_no_result_and_names_its_run() {
    let code = "fn on_timer() { if now() > 3000 { pick(); } }";
    let job = computed(scripted_sweep(code, "loss 20%"));

    let trouble = job.trouble.as_deref().expect("an error");
    assert!(
        trouble.starts_with("the script has an error: there is no function pick")
            && trouble.contains("of the script), with loss 20% and seed "),
        "{trouble}"
    );
    assert_eq!(job.progress(), (0, 1));
}

#[test]
fn an_error_in_the_answer_gives_no_result() {
    let code = "const QUESTION = \"same\";\nfn on_timer() { }\nfn answer() { pick() }";
    let job = computed(scripted_sweep(code, "loss 0%, 20%"));

    let trouble = job.trouble.as_deref().expect("an error");
    assert!(trouble.contains("there is no function pick"), "{trouble}");
    assert_eq!(job.progress().0, 0);
}

#[test]
fn a_script_that_begins_later_does_not_replace_the_varied_protocols() {
    for delay in ["at 4s ", "run 4s\n"] {
        let script = "script mine \"fn on_timer() { }\"";
        let text =
            format!("{ROOM}sweep protocol flooding, rumor, seeds 1\n{delay}{script}\nrun 5s");
        let job = computed(SweepJob::of(grid(&text).expect(&text)));

        assert_eq!(job.without_effect(), [""; 0], "{delay}");
    }
}

#[test]
fn a_sweep_of_protocols_says_that_a_script_replaces_them() {
    let notes = |varied| computed(scripted_sweep("fn on_timer() { }", varied)).without_effect();

    for varied in [
        "protocol flooding, rumor",
        "protocol flooding, flooding over swim",
    ] {
        let notes = notes(varied);
        assert!(
            notes.len() == 1 && notes[0].starts_with("your script spreads the news in every run"),
            "{notes:?}"
        );
    }
    assert!(notes("loss 0%, 20%")[0].starts_with("every value of loss"));
}

#[test]
fn no_setting_is_called_idle_before_all_runs_are_done() {
    let mut job = scripted_sweep("fn on_timer() { }", "protocol flooding, rumor");
    job.take(job.grid.made(0).map_err(|why| why.sentence));

    assert_eq!(job.without_effect(), [""; 0]);
}

/// Returns the mean of some values, and its variance.
fn mean_and_variance(values: &[u64]) -> (f64, f64) {
    let count = values.len() as f64;
    let mean = values.iter().sum::<u64>() as f64 / count;
    let squares: f64 = values
        .iter()
        .map(|value| (*value as f64 - mean).powi(2))
        .sum();

    (mean, squares / (count - 1.0) / count)
}

#[test]
#[ignore = "slow"]
fn waiting_in_a_settled_room_moves_time_and_messages_only_by_chance() {
    use crate::test_support::{cases, rooms::Room};

    const SEEDS: u64 = 16;

    let mut compared = 0;
    for seed in 0..cases(60, 400) {
        let mut room = Room::of(seed);
        room.allow(100_000);
        if room.run.members().len() > 10 || !room.wait(60) || room.run.agreed_at().is_none() {
            continue;
        }

        let points = [0, 60].map(|rounds| {
            let mut room = room.clone();
            room.allow(200_000);
            (room.wait(rounds) && room.give("book 8001 Kim")).then_some(())?;

            let (_, sweep) = script(&format!("sweep duplicate 0%, seeds {SEEDS}")).sweep?;
            let grid = Grid::of_recording(room.run.recording(), sweep, Until::Converged)
                .expect(&room.lines);
            Some(computed(SweepJob::of(grid)).points()[0].clone())
                .filter(|point| point.agreed() == SEEDS)
        });
        let [Some(soon), Some(late)] = points else {
            continue;
        };

        let differ = |measure: MeasureId| {
            let [(a, variance_a), (b, variance_b)] =
                [&soon, &late].map(|point| mean_and_variance(&point.values[measure as usize]));
            (a - b).abs() > 4.0 * (variance_a + variance_b).sqrt()
        };
        for measure in [MeasureId::TimeToAgree, MeasureId::MessagesToAgree] {
            assert!(!differ(measure), "{measure:?} in\n{}", room.lines);
        }
        compared += u32::from(differ(MeasureId::Agreed));
    }
    assert!(
        compared >= 8,
        "the wait showed on the clock of only {compared} rooms"
    );
}

#[test]
fn a_change_at_another_time_in_each_run_is_given_as_a_range() {
    let text = format!(
        "{ROOM}sweep ttl 6, seeds 3\nrun until converged\nbook 8001 Kim\nrun until converged"
    );
    let job = done(SweepJob::of(grid(&text).expect(&text)));

    let conclusion = job.conclusion(Gauge::TIME).expect("it is done");
    assert!(
        conclusion.contains("the last change of each run (between"),
        "{conclusion}"
    );
}
