//! Configurations with the verdicts that they have to get: the table `tests/data/verdicts.txt`.

use super::*;

/// Returns the verdict of a case, and everything that is said about it.
fn said(text: &str, options: &str) -> (Verdict, String) {
    let mut given = among(6, 2.0);
    let mut system = "";
    let mut within = None;
    for (name, value) in options.split(' ').filter_map(|it| it.split_once('=')) {
        match name {
            "nodes" => given.nodes = value.parse().unwrap_or(Conditions::ANY_SIZE),
            "pause" => given.pause = Span::parse(value).expect(value),
            "latency" => given.latency = Span::parse(value).expect(value),
            "within" => within = value.parse().ok(),
            "rejoin" => given.rejoin = Rejoin::parse(value).ok(),
            "system" => system = value,
            _ => panic!("{name} is no option"),
        }
    }
    let config = Configuration::read(text, Some(system).filter(|it| !it.is_empty())).expect(text);
    let safety = SafetyCheck::plan(&config, given, within.map(Span::from_secs));
    let safety = finished(safety.expect(text));
    let answer = safety.report();
    let is_advised = !answer.advice.is_empty();
    assert!(answer.verdict == Unsafe || !is_advised, "{text}");
    let mut all = safety.answer();
    let doubts = answer.further_doubts().into_iter();
    all.extend(doubts.map(|it| format!("In doubt: {it}")));
    for advice in &answer.advice {
        assert!(advice.reason.starts_with("This mends only "), "{advice:?}");
    }
    all.extend(answer.advice.into_iter().map(|it| it.line));
    let cautions = answer.cautions.iter();
    all.extend(cautions.map(|it| format!("Caution: {}", it.sentence)));
    (answer.verdict, format!("{config}{}", all.join("\n")))
}

#[test]
#[ignore = "slow"]
fn each_case_gets_its_verdict_for_its_reason() {
    let mut faults = String::new();
    let table = include_str!("../../../../tests/data/verdicts.txt");
    for case in table.split("\n=== ").skip(1) {
        let (head, text) = case.split_once('\n').unwrap_or((case, ""));
        let cells: Vec<&str> = head.split('|').map(str::trim).collect();
        let (verdict, said) = said(&text.replace("RESOLVER\n", RESOLVER), cells[1]);
        let holds = |words: &&str| match words.strip_prefix("not: ") {
            Some(words) => !said.contains(words),
            None => said.contains(words),
        };
        if verdict.label() != cells[0] || !cells[2..].iter().all(holds) {
            faults += &format!("\n=== {case}\n{said}\n");
        }
    }
    assert!(faults.is_empty(), "{faults}");
}
