//! The answer of `check` for people.

use crate::base::axis::round_steps;
use crate::base::english::capital;
use crate::base::text::printable;
use crate::check::answer::{Advice, Answer, Curve, Pool, Verdict, chance};
use crate::check::figure::Basis;
use crate::check::safety::Conditions;
use crate::terminal::knowledge_table::{Colour, Screen};

/// The number of pauses for which the chance is shown.
const COLUMNS: f64 = 8.0;

/// Returns the line that is shown while the runs go on.
pub(super) fn progress(answer: &Answer) -> String {
    let (done, needed) = answer.progress;
    let yours = answer.pools.iter().find_map(|pool| pool.figures.first());
    let yours = yours.and_then(|yours| {
        Some(format!(
            "{} {}; ",
            yours.label.to_lowercase(),
            yours.value.as_ref()?
        ))
    });
    format!("{}{done} of {needed} runs", yours.unwrap_or_default())
}

/// Returns everything between what was read and the verdict. It ends with what was tried.
pub(super) fn report(answer: &Answer, given: Conditions, has_details: bool) -> String {
    let mut text = String::new();
    let hint = if has_details {
        ""
    } else {
        " (more: --details)"
    };
    for pool in &answer.pools {
        let name = match (&*pool.name, &pool.scope) {
            ("", None) => "With".to_owned(),
            ("", Some(scope)) => format!("{}, with", capital(scope)),
            (name, _) => format!("{name}, with"),
        };
        if !pool.figures.is_empty() {
            let nodes = given.nodes;
            let latency = given.latency;
            let loss = f64::from(given.loss) / 1e4;
            text += &format!("\n{name} {nodes} nodes, {latency} latency and {loss}% loss{hint}:\n");
            text += &figures(pool, has_details);
            let notes = if has_details {
                text += &(chances(pool) + "\n");
                Vec::from_iter(
                    pool.notes
                        .iter()
                        .chain(&pool.method)
                        .chain(&pool.extrapolated),
                )
            } else {
                Vec::from_iter(pool.traffic.iter().chain(&pool.notes))
            };
            text.extend(notes.iter().map(|note| format!("  {note}\n")));
        } else if answer.pools.len() > 1 {
            text += &format!("\n{}: no answer. {}\n", pool.name, pool.sentence);
        }
    }
    for doubt in answer.further_doubts() {
        text += &format!("\nIn doubt: {}.\n", printable(&doubt));
    }
    // What was read has the cautions with a source.
    for caution in answer.cautions.iter().filter(|it| it.source.is_empty()) {
        text += &format!("\nCaution: {}.\n", caution.sentence);
    }
    for together in answer
        .advice
        .chunk_by(|one, other| one.reason == other.reason)
    {
        text.push('\n');
        text.extend(together.iter().map(change));
        text += &format!("{}\n", together[0].reason);
    }
    if has_details {
        text += &format!("\nEvidence: {}.\n", answer.evidence.label());
    }
    text + &format!("\nTried: {}\n", answer.tried)
}

/// Returns the last line, after an empty one.
pub(super) fn verdict(answer: &Answer, screen: Screen) -> String {
    let colour = match answer.verdict {
        Verdict::Safe => Some(Colour::Green),
        Verdict::Unsafe => Some(Colour::Red),
        Verdict::Unknown | Verdict::Running => None,
    };
    let heading = screen.paint(colour, &answer.verdict.heading());
    format!(
        "\n{}{heading}{}\n",
        answer.preface,
        printable(&answer.sentence)
    )
}

fn change(advice: &Advice) -> String {
    let old = advice.paste.replaced().map(|it| printable(&it.shown_old));
    let old = old.map_or(String::new(), |old| format!("    {old}\nwith\n"));
    let lines = advice.line.lines().map(|line| format!("    {line}\n"));
    let instruction = advice.paste.instruction();
    let new = lines.collect::<String>();
    format!("Advice: {instruction}\n{old}{new}")
}

/// Returns the main figures, beside those of the defaults. A borrowed one always says so.
fn figures(pool: &Pool, has_details: bool) -> String {
    let yours = pool.figures.iter().map(|figure| {
        let value = figure.value.clone().unwrap_or_default();
        match &*figure.detail {
            "" => value,
            detail if value.starts_with(char::is_numeric) => format!("{value} ({detail})"),
            detail => format!("{value} {detail}"),
        }
    });
    let has_defaults = pool.figures.iter().any(|figure| figure.default.is_some());
    let evidence = if has_details { "evidence" } else { "" };
    let headings = if has_defaults {
        ["", "yours", "default", evidence]
    } else {
        ["", "yours, as with the defaults", "", evidence]
    };
    let rows = pool.figures.iter().zip(yours).map(|(figure, yours)| {
        [
            figure.label.to_owned(),
            yours,
            figure.default.clone().unwrap_or_default(),
            if has_details || matches!(figure.basis, Basis::Borrowed(..)) {
                figure.basis.label()
            } else {
                String::new()
            },
        ]
    });
    let rows: Vec<_> = std::iter::once(headings.map(str::to_owned))
        .filter(|_| has_defaults || has_details)
        .chain(rows)
        .collect();

    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let line = |row: &[String; 4]| {
        let columns = (0..row.len()).filter(|column| width(*column) > 0);
        let cells = columns.map(|column| format!("{:1$}", row[column], width(column)));
        format!("  {}\n", Vec::from_iter(cells).join("   ").trim_end())
    };
    rows.iter().map(line).collect()
}

/// Returns the chance of being declared dead, for round lengths of a pause around those at which it rises.
fn chances(pool: &Pool) -> String {
    let (Some((start, _)), Some((end, _))) = (pool.curve.get(1), pool.curve.last()) else {
        return String::new();
    };
    let step = round_steps()
        .map(|hundredths| hundredths as f64 / 100.0)
        .find(|step| (end - start) / step <= COLUMNS - 2.0)
        .unwrap_or(*end);
    let columns = (start / step).floor() as u64..=(end / step).ceil() as u64;
    let pauses: Vec<f64> = columns
        .map(|nth| (nth as f64 * step * 100.0).round() / 100.0)
        .collect();
    let row = |label: &str, cell: &dyn Fn(f64) -> String| {
        let cells = pauses.iter().map(|pause| format!(" {:>7}", cell(*pause)));
        format!("  {label:<8}{}\n", cells.collect::<String>())
    };
    let percents = |label, curve: &Curve| {
        if curve.is_empty() {
            String::new()
        } else {
            row(label, &|pause| {
                format!("{:.0}%", chance(curve, pause) * 100.0)
            })
        }
    };
    format!(
        "\n  Chance that a paused node is declared dead:\n{}{}{}",
        row("pause", &|pause| format!("{pause} s")),
        percents("yours", &pool.curve),
        percents("default", &pool.default_curve)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::safety::SafetyCheck;
    use crate::check::systems::Configuration;

    #[test]
    fn the_verdict_has_a_colour_only_where_there_are_colours() {
        let config = Configuration::read(
            "config := memberlist.DefaultLANConfig()\nconfig.ProbeTimeout = 2 * time.Second",
            None,
        )
        .unwrap();
        let answer = SafetyCheck::new(&config, Conditions::default())
            .unwrap()
            .report();
        let line = |has_colours| {
            verdict(
                &answer,
                Screen {
                    width: 80,
                    has_colours,
                },
            )
        };

        assert!(
            line(true).starts_with("\n\u{1b}[31mNot safe. \u{1b}[0m"),
            "{}",
            line(true)
        );
        assert_eq!(line(false), format!("\n{}\n", answer.conclusion()));
    }
}
