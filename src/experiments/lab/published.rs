//! Published results, and the exact values to compare with.
//!
//! The exact values were computed from exact models of the papers' settings with 1000 nodes; the deviation is that of a
//! single trial. The tables are those of
//! \[Demers87\], as in the technical report CSL-89-1. Their column t_ave is left out, because it is no longer known what it averages.

use crate::base::stats::Estimate;
/// The exact result of an experiment, and its spread over single trials.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ExactResult {
    /// The mean.
    pub mean: f64,
    /// The standard deviation of one trial.
    pub deviation: f64,
}

/// A paper's results for one experiment in several settings.
#[derive(Debug)]
pub(crate) struct Table {
    /// The title.
    pub title: &'static str,
    /// A description of one to three sentences.
    pub is: &'static str,
    /// The name of the experiment.
    pub experiment: &'static str,
    /// Its rows.
    pub rows: &'static [Row],
}

/// The results for one setting.
#[derive(Debug)]
pub(crate) struct Row {
    /// The parameters that differ from the defaults.
    pub set: &'static [(&'static str, &'static str)],
    /// The results.
    pub cells: &'static [Cell],
}

/// One result.
#[derive(Debug)]
pub(crate) struct Cell {
    /// The name of the measure.
    pub measure: &'static str,
    /// The result as the paper prints it, a number or a formula; empty if it prints none.
    pub printed: &'static str,
    /// The exact value.
    pub truth: ExactResult,
}

const fn cell(measure: &'static str, printed: &'static str, mean: f64, deviation: f64) -> Cell {
    Cell {
        measure,
        printed,
        truth: ExactResult { mean, deviation },
    }
}

/// The rows of a table: the parameters that differ from the defaults, and then for each measure its name, the printed
/// result, the exact mean and the deviation.
macro_rules! rows {
    ($([$($name:literal $value:literal),*] => $($measure:literal $printed:literal $mean:literal $deviation:literal),+;)+) => {
        &[$(Row {
            set: &[$(($name, $value)),*],
            cells: &[$(cell($measure, $printed, $mean, $deviation)),+],
        }),+]
    };
}

/// All results that the lab is checked against.
pub(crate) const TABLES: &[Table] = &[
    Table {
        title: "Demers 1987, table 1",
        is: "Each node with a rumor pushes it to another node once a round, and stops after k useless contacts in a \
            row. A larger k costs messages and misses fewer nodes.",
        experiment: "demers-table-1",
        rows: rows! {
            ["k" "1"] => "s" "0.18" 0.1745 0.0154, "m" "1.7" 1.7445 0.036, "t_last" "16.8" 16.81 1.26;
            ["k" "2"] => "s" "0.037" 0.0368 0.0065, "m" "3.3" 3.2994 0.033, "t_last" "16.9" 16.95 1.13;
            ["k" "3"] => "s" "0.011" 0.01067 0.0034, "m" "4.5" 4.5334 0.035, "t_last" "17.4" 17.31 1.14;
            ["k" "4"] => "s" "0.0036" 0.00355 0.0019, "m" "5.6" 5.6367 0.038, "t_last" "17.5" 17.57 1.19;
            ["k" "5"] => "s" "0.0012" 0.00125 0.0011, "m" "6.7" 6.6821 0.039, "t_last" "17.7" 17.71 1.21;
        },
    },
    Table {
        title: "Demers 1987, table 2",
        is: "Nodes ignore the answers here: after each push they forget the rumor with a chance of 1 in k. \
            That takes longer, and misses more nodes for the same number of messages.",
        experiment: "demers-table-2",
        rows: rows! {
            ["k" "1"] => "s" "0.96" 0.95972 0.02, "m" "0.04" 0.04028 0.02, "t_last" "38" 39.283 20.0;
            ["k" "2"] => "s" "0.20" 0.2039 0.032, "m" "1.6" 1.592 0.089, "t_last" "33" 32.8 4.3;
            ["k" "3"] => "s" "0.060" 0.0599 0.021, "m" "2.8" 2.821 0.111, "t_last" "32" 31.6 4.2;
            ["k" "4"] => "s" "0.021" 0.0201 0.015, "m" "3.9" 3.92 0.131, "t_last" "32" 32.2 4.9;
            ["k" "5"] => "s" "0.008" 0.0071 0.0076, "m" "4.9" 4.965 0.151, "t_last" "32" 32.4 5.8;
        },
    },
    Table {
        title: "Demers 1987, table 3",
        is: "Each node asks another for rumors once a round. A node forgets a rumor when nobody who asked needed it, k \
            times in a row. Hardly any node is missed.",
        experiment: "demers-table-3",
        rows: rows! {
            ["k" "1"] => "s" "0.031" 0.0317 0.0064, "m" "2.7" 2.699 0.036, "t_last" "17.6" 17.57 2.0;
            ["k" "2"] => "s" "0.00058" 0.00057 0.0009, "m" "4.5" 4.487 0.038, "t_last" "15.4" 15.23 1.8;
            ["k" "3"] => "s" "0.000004" 4e-06 6.4e-05, "m" "6.1" 6.087 0.046, "t_last" "14.0" 13.95 1.4;
        },
    },
    Table {
        title: "Rounds: push",
        is: "Each node that has the news pushes it once a round and never stops. A higher fanout reaches everyone sooner.",
        experiment: "rounds-push",
        rows: rows! {
            ["fanout" "1"] => "rounds" "log2 n + ln n" 18.038 1.319;
            ["fanout" "3"] => "rounds" "" 8.173 0.45;
        },
    },
    Table {
        title: "Rounds: pull",
        is: "Each node asks another once a round. Pull starts as slowly as push and ends much faster, because the last \
            few nodes soon ask one that has the news.",
        experiment: "rounds-pull",
        rows: rows! {
            [] => "rounds" "log2 n + log2 ln n" 13.767 1.339;
        },
    },
    Table {
        title: "Rounds: push-pull",
        is: "Each exchange goes both ways. At first the number of nodes that have the news triples each round.",
        experiment: "rounds-push-pull",
        rows: rows! {
            [] => "rounds" "log3 n + log2 ln n" 9.151 0.501;
        },
    },
    Table {
        title: "Periods without a common clock",
        is: "Each node acts at random times, once a period on average.",
        experiment: "rounds-poisson-push",
        rows: rows! {
            [] => "time" "2 (n - 1)/n H(n - 1)" 14.954 1.82;
        },
    },
    Table {
        title: "Infect and die",
        is: "Each node that hears the news forwards it once, to a few others. The share p that hears it solves p = 1 - \
            e^(-f p) for a fanout of f.",
        experiment: "infect-and-die",
        rows: rows! {
            ["fanout" "2"] => "reached" "0.797" 0.7968 0.0172;
            ["fanout" "3"] => "reached" "0.9405" 0.9405 0.0085;
        },
    },
    Table {
        title: "Median counter",
        is: "Rumors that stop by themselves. The cost per node hardly grows with the number of nodes.",
        experiment: "median-counter",
        rows: rows! {
            [] => "messages_per_node" "O(ln ln n)" 10.236 0.051;
        },
    },
    Table {
        title: "SWIM: time to detect a crash",
        is: "Each node probes one other node a period, picked at random. In a room of any size, a crash is detected \
            within two periods on average.",
        experiment: "swim-detection",
        rows: rows! {
            [] => "periods" "e/(e - 1)" 1.5773 0.954;
        },
    },
    Table {
        title: "SWIM: false positives",
        is: "Probes and answers get lost. With k indirect probes, a live node is suspected only if all paths to it fail.",
        experiment: "swim-false-positive",
        rows: rows! {
            ["n" "30", "k" "0", "loss" "10000"] => "false_per_probe" "1 - q^2" 0.0199 0.0037;
            ["n" "30", "k" "1", "loss" "50000"] => "false_per_probe" "(1 - q^2)(1 - q^4)^k" 0.0181 0.0035;
            ["n" "30", "k" "3", "loss" "200000"] => "false_per_probe" "(1 - q^2)(1 - q^4)^k" 0.0741 0.0069;
        },
    },
    Table {
        title: "Lifeguard: suspicion timeout",
        is: "A suspicion that no other node confirms runs six times as long as one with all expected confirmations.",
        experiment: "lifeguard-timer",
        rows: rows! {
            ["confirmations" "0"] => "timer" "6" 6.0 1e-5;
            ["confirmations" "1"] => "timer" "6 - 5 ln 2/ln 4" 3.5 1e-5;
            ["confirmations" "2"] => "timer" "6 - 5 ln 3/ln 4" 2.037_594 1e-5;
            ["confirmations" "3"] => "timer" "1" 1.0 1e-5;
        },
    },
    Table {
        title: "Phi accrual",
        is: "The silence, in mean heartbeat intervals, after which phi reaches a threshold, with exponentially distributed intervals.",
        experiment: "phi",
        rows: rows! {
            ["phi" "5"] => "threshold" "5 ln 10" 11.512_925 1e-5;
            ["phi" "8"] => "threshold" "8 ln 10" 18.420_681 1e-5;
            ["phi" "12"] => "threshold" "12 ln 10" 27.631_021 1e-5;
        },
    },
    Table {
        title: "Reconnecting by chance",
        is: "Two nodes think each other dead. Each round they contact a dead node with a chance of 1 in the number of \
            live nodes plus one. In a large room that takes long.",
        experiment: "heartbeat-reconnect",
        rows: rows! {
            [] => "rounds" "1/(1 - (1 - 1/(n - 1))^2)" 49.7513 49.2488;
        },
    },
    Table {
        title: "Plumtree",
        is: "The first broadcast floods a random graph in which each node has five peers. It leaves a spanning tree, \
            and the next broadcast sends no redundant message.",
        experiment: "plumtree",
        rows: rows! {
            ["flood" "1"] => "rmr" "(2E - n + 1)/(n - 1) - 1" 3.005_005 1e-5;
            ["flood" "2"] => "rmr" "0" 0.0 1e-9;
        },
    },
    Table {
        title: "Cyclon",
        is: "Nodes swap links, and soon all in-degrees are similar. With links picked at random, their standard deviation would be 4.4.",
        experiment: "cyclon",
        rows: rows! {
            [] => "in_degree_sd" "" 2.424 0.06, "clustering" "2 c/n" 0.0383 0.0006;
        },
    },
    Table {
        title: "Push-sum",
        is: "Each round the estimates of an average come closer: the sum of their squared errors falls to about half.",
        experiment: "push-sum",
        rows: rows! {
            [] => "factor" "1/2 - 1/(4n)" 0.49975 0.0076;
        },
    },
    Table {
        title: "Averaging in pairs",
        is: "Two nodes at a time replace their estimates by the mean of both. The result depends on how the nodes are paired.",
        experiment: "averaging",
        rows: rows! {
            ["pairing" "random"] => "factor" "1/e" 0.3675 0.0117;
            ["pairing" "sequential"] => "factor" "1/(2 √e)" 0.3033 0.016;
            ["pairing" "matching"] => "factor" "1/4" 0.2495 0.0089;
        },
    },
];

impl Estimate {
    /// Returns whether the mean agrees with the exact value, within four standard errors. The exact value has an error
    /// too: it is known from 20,000 trials. Returns `None` while there are too few trials.
    pub(crate) fn agrees(&self, truth: &ExactResult) -> Option<bool> {
        const TRIALS_MIN: u64 = 30;
        let count = self.count as f64;
        let allowed = 4.0 * truth.deviation * (1.0 / count + 1.0 / 20_000.0).sqrt();
        (self.count >= TRIALS_MIN).then(|| (self.mean - truth.mean).abs() <= allowed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mean_beyond_four_standard_errors_does_not_agree() {
        let truth = ExactResult {
            mean: 5.0,
            deviation: 1.0,
        };
        let of = |mean: f64, count| {
            let mut estimate = Estimate::default();
            (0..count).for_each(|_| estimate.add(mean));
            estimate
        };
        assert_eq!(of(5.0, 29).agrees(&truth), None, "too few");
        assert_eq!(of(5.39, 100).agrees(&truth), Some(true));
        assert_eq!(of(5.41, 100).agrees(&truth), Some(false));
    }
}
