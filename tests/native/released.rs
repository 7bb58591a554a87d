//! Compatibility tests: the programs and files of releases, unchanged in `tests/released/`, give the same results today.
//!
//! The example programs are from commit 556c16f.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;
use watercooler::command::{Flapping, LinkRef, NodeRef, Scope};
use watercooler::session::scenario::Script;
use watercooler::session::sweep::{Gauge, Grid, GridPoint};

mod files;
mod output;
mod values;

const COMMAND: &str = env!("CARGO_BIN_EXE_watercooler");

/// Returns the folder with the files of a release.
fn folder(release: &str) -> PathBuf {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released")).join(release)
}

/// Returns the output of a command that runs in the folder of a release, and has a result.
fn printed<'a>(
    command: impl AsRef<OsStr>,
    release: &str,
    arguments: impl Iterator<Item = &'a str>,
) -> String {
    let mut command = Command::new(command);
    command.args(arguments).current_dir(folder(release));
    let output = command.output().expect("the command runs");
    let trouble = String::from_utf8_lossy(&output.stderr);
    assert!(
        // A check without a verdict has its figures too.
        matches!(output.status.code(), Some(0 | 1)) || trouble.contains("Cannot tell"),
        "{command:?}: {trouble}"
    );
    String::from_utf8(output.stdout).expect("output in UTF-8")
}

/// Runs an example of the release and returns the JSON that it prints.
fn json(example: &str, arguments: &[&str]) -> Value {
    let mut command = Command::new(crate::terminal::example_program(&format!(
        "released-{example}"
    )));
    let output = command
        .args(arguments)
        .output()
        .expect("cargo test builds the examples");
    let trouble = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.success(),
        "{example} {arguments:?}: {trouble}"
    );
    serde_json::from_slice(&output.stdout).expect("it prints JSON")
}

#[test]
fn the_released_runner_prints_the_same_figures() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/first-rumor.txt");
    let found = json("headless", &[file, "--json"]);
    assert_eq!(found["fingerprint"], "36ac38a0bc41e2ae");
    assert_eq!(
        (&found["events"], &found["time_us"]),
        (&31.into(), &6_649_134.into())
    );
}

#[test]
fn the_released_lab_gives_the_same_means() {
    let found = json(
        "lab",
        &["demers-table-1", "--n", "12", "--runs", "3", "--json"],
    );
    let means = ["m", "s", "t_ave", "t_last"].map(|name| found["metrics"][name]["mean"].as_f64());
    let expected = [
        1.638_888_888_888_888_8,
        0.166_666_666_666_666_69,
        2.664_141_414_141_414_4,
        4.333_333_333_333_333,
    ];
    assert_eq!(means, expected.map(Some));
}

#[test]
fn the_results_of_a_sweep_keep_their_fields_and_units() {
    let file = "sweep ttl 7..8, seeds 1\nnew 5\nrun until converged";
    let grid = Grid::of(&Script::parse(file).expect(file)).expect(file);
    let row = grid.made(0).expect(file);
    let mut point = GridPoint::default();
    point.add(&row);
    let seconds = row.agreed_at.expect("they agree").as_micros() as f64 / 1e6;
    let middles = Gauge::ALL.map(|(gauge, _)| gauge.of(&point).map(|[_, middle, _]| middle));
    assert_eq!(middles, [1.0, seconds, row.messages as f64].map(Some));
    assert_eq!(
        (point.agreed_by(50), point.messages_by(50)),
        (row.agreed_at, Some(row.messages))
    );
    assert_eq!(
        (point.means(), row.coverage_ppm),
        ((row.bytes as f64, 1.0), 1_000_000)
    );
    assert_eq!(Gauge::Share.write(0.5), "50%");
}

/// Two aligned timers of a node at one instant are ordered by their slots, which timers and messages share.
#[test]
fn a_moment_among_aligned_timers_is_the_same_as_in_the_release() {
    for (events, sent) in [(3, 16), (5, 18)] {
        let mut room = watercooler::Room::new(1);
        let lines = "set rounds synchronous\nset gossip 1s\nnew 3\nrun 1500ms\nset gossip 1s";
        let lines = format!("{lines}\nat 2s#{events} kill all\nrun 2s");
        room.tell(&lines).expect("valid lines");
        assert_eq!(room.network().tally().sent, sent, "2s#{events}");
    }
}

#[test]
fn a_scope_and_the_target_of_a_flap_are_written_as_in_commands() {
    let [from, to] = [1, 2].map(NodeRef::Port);
    let link = LinkRef {
        from: from.clone(),
        to,
        both_ways: true,
    };
    let scopes = [
        Scope::Everywhere,
        Scope::To(from.clone()),
        Scope::Link(link.clone()),
    ];
    assert_eq!(scopes.map(|it| it.to_string()), ["", " to 1", " 1 <-> 2"]);
    let targets = [Flapping::Node(from), Flapping::Link(link)];
    assert_eq!(targets.map(|it| it.to_string()), ["1", "1 <-> 2"]);
}

#[expect(deprecated, reason = "programs of 556c16f use these")]
mod deprecated {
    use watercooler::protocol::{Dissemination, Protocol, ProtocolInfo};
    use watercooler::seen::figures::Figures;
    use watercooler::session::incidents::INCIDENTS;
    use watercooler::session::scenario::Script;

    /// The expected values are the output of 556c16f.
    #[test]
    fn the_figures_of_a_whole_run_are_the_same() {
        let faults =
            "protocol anti-entropy\nloss 30%\nnew 12\nat 1s kill 8003\nat 1s freeze 8004\nrun 4s";
        let figures = ["new 12\nrun 9s", faults, "run 1s"].map(|file| {
            let script = Script::parse(file).expect(file);
            let mut run = script.begin(None, &[]).expect(file);
            run.finish().expect(file);
            serde_json::to_string(&Figures::of(&run.simulation)).expect(file) + "\n"
        });
        assert_eq!(
            figures.concat(),
            include_str!("../released/556c16f/figures.jsonl")
        );
    }

    #[test]
    fn the_weight_of_a_protocol_is_its_heap_size() {
        #[derive(Clone, Debug, Default)]
        struct Heavy;
        impl Protocol for Heavy {
            const ABOUT: ProtocolInfo = ProtocolInfo {
                ..Dissemination::ALL[0]
            };
            fn heap_bytes(&self) -> usize {
                7
            }
        }
        assert_eq!(Heavy.weight(), 7);
    }

    #[test]
    fn a_real_failure_names_its_cure() {
        assert_eq!(INCIDENTS[2].cure(), "set refute on");
    }
}
