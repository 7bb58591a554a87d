//! The answer of `check` for programs. A number that is not known is `null`.

use serde_json::{Map, Value, json};

use crate::base::text::printable;
use crate::check::answer::{Advice, Answer, Evidence, Pool, Verdict};
use crate::check::configuration::Found;
use crate::check::configuration::paste::Destination;
use crate::check::figure::{Basis, Figure};
use crate::check::safety::SafetyCheck;
use crate::check::systems::{Configuration, Warning};
use crate::terminal::output::VERSION;

/// Returns what was read from a configuration, and the results of the runs.
pub(super) fn report(config: &Configuration, safety: &SafetyCheck, answer: &Answer) -> Value {
    let pools = config.pools();
    let recognised = pools.flat_map(|pool| pool.found.iter().map(|it| setting(pool, it)));
    let unknown = config.unknown.iter();
    let unknown = unknown.map(|it| json!({ "name": it.name, "line": it.line, "near": it.near }));
    let mistakes = answer.mistakes.iter().map(|it| warning(it, true));
    let warnings = mistakes.chain(answer.cautions.iter().map(|it| warning(it, false)));
    let unread = answer.doubts.iter();
    let unread = unread.map(|it| json!({ "name": it.name, "line": it.line, "why": it.sentence }));
    let (evidence, measured_against) = match &answer.evidence {
        Evidence::Measured(program) => ("measured", Some(program)),
        Evidence::Modelled => ("modelled", None),
        Evidence::MistakesOnly => ("mistakes_only", None),
    };
    let reason = match answer.verdict {
        // It says what "safe" means.
        Verdict::Safe => answer.conclusion(),
        _ => format!("{}{}", answer.preface, answer.sentence),
    };
    // The figures at the top are those of the pool that survives the shortest pause.
    let yours = safety.compared().filter_map(|(.., [yours, ..])| yours);
    let survives = |point: &usize| safety.figures(*point).longest_pause.unwrap_or(f64::MAX);
    let weakest = yours.min_by(|one, other| survives(one).total_cmp(&survives(other)));
    let mut whole = json!({
        "version": VERSION,
        "system": config.system.name,
        "recognised": Value::from_iter(recognised),
        "unknown": Value::from_iter(unknown),
        "others": config.others,
        "warnings": Value::from_iter(warnings),
        "given": safety.given,
        "is_safe": answer.verdict == Verdict::Safe,
        "verdict": answer.verdict.name(),
        "reason": reason,
        "tried": answer.tried,
        "evidence": evidence,
        "measured_against": measured_against,
        "evidence_by_figure": evidence_by_figure(safety, weakest),
        "unread": Value::from_iter(unread),
        "advice": Value::from_iter(answer.advice.iter().map(advice)),
        "varied": safety.varied,
        "values": values(safety),
        "pools": Value::from_iter(answer.pools.iter().map(pool)),
    });
    if let Some(whole) = whole.as_object_mut() {
        whole.extend(figures(safety, weakest));
    }
    whole
}

/// Returns the evidence for each figure that a point has.
fn evidence_by_figure(safety: &SafetyCheck, point: Option<usize>) -> Map<String, Value> {
    let figures = point.map(|point| safety.figures(point)).unwrap_or_default();
    let estimated = Figure::all(safety.is_about_news).iter().copied();
    let estimated = estimated.filter(|(figure, _)| figures.estimate(*figure).is_some());
    let pause = figures
        .longest_pause
        .map(|_| (Figure::DeadAfterPause, "longest_pause_s"));

    let evidence = |(figure, name): (Figure, &str)| {
        let (basis, program, assumption) = match safety.basis(figure) {
            Basis::Measured(program) => ("measured", Some(program), None),
            Basis::Modelled => ("modelled", None, None),
            Basis::Borrowed(program, assumption) => ("borrowed", Some(program), Some(assumption)),
        };
        (
            name.to_owned(),
            json!({ "basis": basis, "program": program, "assumption": assumption }),
        )
    };
    estimated.chain(pause).map(evidence).collect()
}

fn setting(pool: &Configuration, found: &Found) -> Value {
    json!({
        "name": found.name,
        "value": found.shown(),
        "line": found.line,
        "default": pool.default_of(found.key),
        "concept": found.key.concept.map(|concept| concept.name),
        "is": found.key.is(),
        "understood": found.is_understood().then_some(&found.plain),
    })
}

fn warning(warning: &Warning, is_certain: bool) -> Value {
    json!({ "warning": warning.sentence, "source": warning.source, "is_certain": is_certain })
}

fn advice(advice: &Advice) -> Value {
    let (place, line) = match advice.paste.place {
        Destination::Instead(line) => ("instead", Some(line)),
        Destination::Within(line) => ("within", Some(line)),
        Destination::Below(line) => ("below", Some(line)),
        Destination::End => ("end", None),
    };
    let also = advice.also.iter();
    let replaced = advice.paste.replaced();
    json!({
        "name": advice.paste.name,
        "value": advice.paste.value,
        "also": Value::from_iter(also.map(|it| json!({ "name": it.name, "value": it.value }))),
        "line": advice.line,
        "place": place,
        "place_line": line,
        "replaces": replaced.map(|it| json!({ "text": printable(&it.shown_old), "occurrence": it.nth.unwrap_or(0) + 1 })),
        "reason": advice.reason,
    })
}

/// Returns the name of a pool; `null` if the system has only one.
fn pool_name(name: &str) -> Value {
    json!((!name.is_empty()).then_some(name))
}

fn pool(pool: &Pool) -> Value {
    json!({
        "name": pool_name(&pool.name),
        "verdict": pool.verdict.name(),
        "reason": pool.sentence,
        "notes": Vec::from_iter(pool.notes.iter().chain(&pool.method)),
        "extrapolated": pool.extrapolated,
        "chance_by_pause_s": pool.curve,
    })
}

/// Returns the figures of the user's, the default and the advised values of each pool.
fn values(safety: &SafetyCheck) -> Vec<Map<String, Value>> {
    let mut values = Vec::new();
    for (pool, points) in safety.compared() {
        for (role, point) in ["yours", "default", "advised"].into_iter().zip(points) {
            let value = match point {
                // The user's value is listed even if it has no figures.
                _ if role == "yours" => &pool.value,
                Some(point) => &safety.points[point].value,
                None => continue,
            };
            let mut all = figures(safety, point);
            all.insert("value".to_owned(), json!(value));
            all.insert("role".to_owned(), json!(role));
            all.insert("pool".to_owned(), pool_name(&pool.name));
            values.push(all);
        }
    }
    values
}

/// Returns the figures of a point; without one, their numbers are `null`.
fn figures(safety: &SafetyCheck, point: Option<usize>) -> Map<String, Value> {
    let figures = point.map(|point| safety.figures(point)).unwrap_or_default();
    // Programs rely on the object of each figure; only that of the bytes could always be `null` itself.
    let interval = |figure| match figures.estimate(figure) {
        Some(of) => json!({ "median": of.middle, "low": of.low, "high": of.high }),
        None if figure == Figure::ByteRate && !safety.is_about_news => Value::Null,
        None => json!({ "median": null, "low": null, "high": null }),
    };
    let estimates = Figure::all(safety.is_about_news).iter();
    let estimates = estimates.map(|(figure, name)| (*name, interval(*figure)));
    let longest = figures.longest_pause.map(|it| (it * 1e3).floor() / 1e3);
    let after_split = point.and_then(|point| safety.after_split(point));
    let others = [
        ("longest_pause_s", json!(longest)),
        ("after_split", json!(after_split)),
        ("runs", json!(figures.runs)),
    ];
    let all = estimates.chain(others);
    all.map(|(name, value)| (name.to_owned(), value)).collect()
}
