//! Tests that cross many modules: golden runs, properties, damaged input, published figures and the manual's generated pages.

use proptest::prelude::ProptestConfig;
use proptest::test_runner::RngSeed;

mod analysis;
mod cases;
mod command_language;
mod graph;
mod incidents;
mod links;
mod manual;
mod papers;
mod protocol;
mod released;
mod search;
mod simulation;

/// Returns the settings of a property test: a fixed seed and that many cases, unless the environment chooses others.
fn config(cases: u32) -> ProptestConfig {
    let default = ProptestConfig::default();
    let is_chosen = std::env::var_os("PROPTEST_CASES").is_some();
    ProptestConfig {
        cases: if is_chosen { default.cases } else { cases },
        rng_seed: match default.rng_seed {
            RngSeed::Random => RngSeed::Fixed(1),
            chosen @ RngSeed::Fixed(_) => chosen,
        },
        // Regressions are kept as tests, not in a file of seeds.
        failure_persistence: None,
        ..default
    }
}
