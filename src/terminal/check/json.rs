//! The answer of `check` for programs. A number that is not known is `null`.

use serde_json::{Map, Value, json};

use crate::base::text::printable;
use crate::check::answer::{Answer, Evidence, Verdict};
use crate::check::configuration::paste::Place;
use crate::check::safety::{Figure, SafetyCheck};
use crate::check::systems::{Configuration, Warning};
use crate::terminal::output::VERSION;

/// Returns what was read from a configuration, and the results of the runs.
pub(super) fn report(
    configuration: &Configuration,
    safety: &SafetyCheck,
    answer: &Answer,
) -> Value {
    let recognised = configuration.pools().flat_map(|pool| {
pool.found.iter().map(|found| {
            let concept = found.key.concept.map(|concept| concept.name);
            let (default, plain) = (pool.default_of(found.key), found.is_understood().then_some(&found.plain));
            json!({
                "name": found.name, "value": found.written, "line": found.line, "default": default, "concept": concept,
                "is": found.key.is(), "understood": plain,
            })
        })
    });
    let unknown = configuration.unknown.iter();
    let unknown = unknown
        .map(|unknown| json!({ "name": unknown.name, "line": unknown.line, "near": unknown.near }));
    let warning = |is_certain: bool| move |it: &Warning| json!({ "warning": it.sentence, "source": it.source, "is_certain": is_certain });
    let warnings = answer.mistakes.iter().map(warning(true));
    let warnings = warnings.chain(answer.cautions.iter().map(warning(false)));
    let unread = answer.doubts.iter();
    let unread = unread
        .map(|doubt| json!({ "name": doubt.name, "line": doubt.line, "why": doubt.sentence }));
    let advice = answer.advice.iter().map(|advice| {
        let (place, line) = match advice.paste.place {
            Place::Instead(line) => ("instead", Some(line)),
            Place::Within(line) => ("within", Some(line)),
            Place::Below(line) => ("below", Some(line)),
            Place::End => ("end", None),
        };
        let also = advice.also.iter().map(|paste| json!({ "name": paste.name, "value": paste.value }));
        let replaces = advice.paste.replaced().map(|(old, nth)| json!({ "text": printable(old), "occurrence": nth.unwrap_or(0) + 1 }));
        json!({
            "name": advice.paste.name, "value": advice.paste.value, "also": also.collect::<Vec<_>>(), "line": advice.line,
            "place": place, "place_line": line, "replaces": replaces, "reason": advice.reason,
        })
    });
    let name = |name: &str| (!name.is_empty()).then(|| name.to_owned());
    let values = safety.compared().flat_map(|(pool, points)| {
        let points = ["yours", "default", "advised"].into_iter().zip(points);
        points.enumerate().filter_map(move |(nth, (role, point))| {
            // The user's value is listed even if it has no figures.
            let value = match nth {
                0 => &pool.value,
                _ => &safety.points[point?].value,
            };
            let mut all = figures(safety, point);
            all.insert("value".to_owned(), json!(value));
            all.insert("role".to_owned(), json!(role));
            all.insert("pool".to_owned(), json!(name(&pool.name)));
            Some(all)
        })
    });
    let verdicts = answer.pools.iter().map(|pool| {
        json!({
            "name": name(&pool.name), "verdict": pool.verdict.name(), "reason": pool.sentence, "notes": pool.notes,
            "extrapolated": pool.extrapolated, "chance_by_pause_s": pool.curve,
        })
    });
    let (evidence, measured_against) = match &answer.evidence {
        Evidence::Measured(program) => ("measured", Some(program)),
        Evidence::Modelled => ("modelled", None),
        Evidence::MistakesOnly => ("mistakes_only", None),
    };
    let mut whole = json!({
        "version": VERSION,
        "system": configuration.system.name,
        "recognised": recognised.collect::<Vec<_>>(),
        "unknown": unknown.collect::<Vec<_>>(),
        "others": configuration.others,
        "warnings": warnings.collect::<Vec<_>>(),
        "given": safety.given,
        "is_safe": answer.verdict == Verdict::Safe,
        "verdict": answer.verdict.name(),
        "reason": answer.sentence,
        "evidence": evidence,
        "measured_against": measured_against,
        "unread": unread.collect::<Vec<_>>(),
        "advice": advice.collect::<Vec<_>>(),
        "varied": safety.varied,
        "values": values.collect::<Vec<_>>(),
        "pools": verdicts.collect::<Vec<_>>(),
    });
    // The figures at the top are those of the pool that survives the shortest pause.
    let yours = safety.compared().filter_map(|(.., [yours, ..])| yours);
    let survives = |point: &usize| safety.figures(*point).longest_pause.unwrap_or(f64::MAX);
    let weakest = yours.min_by(|one, other| survives(one).total_cmp(&survives(other)));
    if let Some(whole) = whole.as_object_mut() {
        whole.extend(figures(safety, weakest));
    }
    whole
}

/// Returns the figures of a point; without one, their numbers are `null`.
fn figures(safety: &SafetyCheck, point: Option<usize>) -> Map<String, Value> {
    let figures = point.map(|point| safety.figures(point)).unwrap_or_default();
    let estimates = Figure::all(safety.is_about_news)
        .iter()
        .map(|(figure, name)| {
            let estimate = figures.estimate(*figure);
            // Programs rely on the object of each figure; only that of the bytes could always be `null` itself.
            let interval = match estimate {
                Some(of) => json!({ "median": of.middle, "low": of.low, "high": of.high }),
                None if *figure == Figure::ByteRate && !safety.is_about_news => Value::Null,
                None => json!({ "median": null, "low": null, "high": null }),
            };
            (*name, interval)
        });
    let others = [
        (
            "longest_pause_s",
            json!(
                figures
                    .longest_pause
                    .map(|longest| (longest * 1e3).floor() / 1e3)
            ),
        ),
        (
            "after_split",
            json!(point.and_then(|point| safety.after_split(point))),
        ),
        ("runs", json!(figures.runs)),
    ];
    let all = estimates.chain(others);
    all.map(|(name, value)| (name.to_owned(), value)).collect()
}
