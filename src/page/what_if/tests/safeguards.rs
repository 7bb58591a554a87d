//! Every number of every protocol has the danger and the price that its file states.

use crate::analysis::snapshot::Snapshotter;
use crate::command::{Command, Setting};
use crate::page::remake::begin_again::{fitted, fitted_config};
use crate::page::remake::replay::Change;
use crate::page::what_if::answer::Answer;
use crate::page::what_if::inquiry::{Asked, Inquiry};
use crate::page::what_if::premise::Premise;
use crate::page::what_if::questions::questions;
use crate::protocol::guide::{Entry, entries};
use crate::protocol::safeguard::{Number, Price, Safeguard};
use crate::runs::job::AnyJob;
use crate::runs::session::Session;
use crate::simulation::Simulation;

/// The dangers were chosen with other seeds.
const SEED: u64 = 31_415;

/// Returns the room that a visitor gets by choosing a protocol, after some more commands.
fn fitted_room(entry: Entry, count: usize, seed: u64, lines: &str) -> Premise {
    let session = Session::of_text(&format!("seed {seed}\nnew {count}")).unwrap();
    let snapshot = Snapshotter::default().snapshot(session.run());
    let recording = fitted(
        &session.history,
        &snapshot,
        entry,
        fitted_config(entry, count),
        None,
    )
    .recording;
    let set_up = Vec::from_iter(
        recording
            .commands
            .iter()
            .map(|given| given.command.to_string()),
    )
    .join("\n");
    let run: Simulation = crate::test_support::played(&format!(
        "seed {seed}\n{set_up}\n{}",
        lines.replace("; ", "\n")
    ));
    Premise::of(run.recording(), &run, Some(entry), None).expect("two nodes")
}

fn finished(mut inquiry: Inquiry) -> Inquiry {
    while inquiry.is_working() {
        inquiry.work(&|| false);
        if inquiry.has_series_left() {
            inquiry.series.go_on(&|| false);
        }
    }
    inquiry
}

/// Returns the value that a change gives a number.
fn value_of(entry: Entry, number: Number, change: &Change) -> Option<u64> {
    match (number, change) {
        (
            Number::InRules(word) | Number::Other(word, _),
            Change::Set(Command::Protocol(config)),
        ) => Some(
            config
                .option(entry.layer, entry.option_index(word)?)
                .1
                .into(),
        ),
        (Number::Choice(word), Change::Set(Command::Protocol(config))) => {
            Some(config.option(entry.layer, entry.option_index(word)?).0 as u64)
        }
        (Number::Round | Number::Ttl, Change::Set(Command::Set(Setting::Number(_, value)))) => {
            Some(*value)
        }
        _ => None,
    }
}

/// Asks a safeguard's question about the value that shows the danger, in a room that has the one that shows the price.
fn compared(entry: Entry, safeguard: &'static Safeguard, count: usize, seed: u64) -> Inquiry {
    let find = |premise: &Premise, value: u64| {
        let (all, _) = questions(premise);
        let question = all
            .iter()
            .position(|it| it.safeguard == Some(safeguard))
            .expect("the menu has it");
        let variant = all[question]
            .variants
            .iter()
            .position(|variant| match safeguard.number {
                Number::Switch(_) => variant.words == ["off", "on"][value as usize],
                number => value_of(entry, number, &variant.change) == Some(value),
            });
        (
            all,
            question,
            variant.unwrap_or_else(|| panic!("{value} is no value of {safeguard:?}")),
        )
    };
    let [risky, careful] = safeguard.compared;
    let (all, question, variant) = find(&fitted_room(entry, count, seed, ""), careful);
    let premise = fitted_room(
        entry,
        count,
        seed,
        &all[question].variants[variant].change.line().unwrap(),
    );

    let (mut all, question, variant) = find(&premise, risky);
    // The other values would only take time.
    let own = all[question].own;
    all[question].variants = [own, variant]
        .map(|index| all[question].variants[index].clone())
        .into();
    (all[question].own, all[question].first) = (0, 1);
    finished(Inquiry::new(
        premise,
        all,
        Asked {
            question,
            variant: 1,
            is_staged: Some(true),
        },
        None,
    ))
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_number_has_the_danger_and_the_price_that_its_protocol_states() {
    let mut faults = Vec::new();
    for entry in entries() {
        for (safeguard, count) in entry
            .guide
            .safeguards
            .iter()
            .flat_map(|it| [(it, 5), (it, 12)])
        {
            let evidence = compared(entry, safeguard, count, SEED).evidence();
            let results = &evidence.results;
            let has_danger = results.differs(safeguard.harm)
                && results
                    .figures(safeguard.harm)
                    .is_some_and(|[careful, risky]| risky > careful);
            let of_price = evidence.of_price.as_ref().unwrap_or(results);
            let has_price = match safeguard.price {
                Price::Of(price) | Price::Under(_, price) => {
                    of_price.differs(price)
                        && of_price
                            .figures(price)
                            .is_some_and(|[careful, risky]| careful > risky)
                }
                Price::Unseen(_) => true,
            };
            let answer = evidence.answer();
            if !has_danger
                || !has_price
                || answer.danger != safeguard.harm && !answer.danger.is_harm()
            {
                let name = entry.about.name;
                faults.push(format!(
                    "{name} among {count}: danger {has_danger}, price {has_price}. {} {}",
                    answer.headline, answer.second_line
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn every_number_in_the_rules_has_a_danger() {
    for entry in entries() {
        let (all, _) = questions(&fitted_room(entry, 5, SEED, ""));
        let unexplained = all
            .iter()
            .filter(|question| question.label.is_some() && question.safeguard.is_none());
        assert_eq!(
            Vec::from_iter(unexplained.map(|it| &*it.subject)),
            [""; 0],
            "{}",
            entry.about.name
        );
    }
}

/// Returns the answer to a question in a fitted room of twelve, after some commands.
fn answer_to(protocol: &str, lines: &str, subject: &str, value: &str) -> Answer {
    let premise = fitted_room(Entry::named(protocol), 12, SEED, lines);
    let (all, _) = questions(&premise);
    let question = all
        .iter()
        .position(|it| it.subject == subject)
        .expect(subject);
    let variant = all[question]
        .variants
        .iter()
        .position(|it| it.words == value)
        .expect(value);
    let asked = Asked {
        question,
        variant,
        is_staged: None,
    };
    finished(Inquiry::new(premise, all, asked, None))
        .evidence()
        .answer()
}

#[test]
fn a_race_with_endless_talk_counts_the_book_on_both_sides_and_names_its_wait() {
    let answer = answer_to("plumtree", "", "the protocol", "Flooding");
    assert!(
        answer
            .headline
            .strong
            .contains("With Flooding, the book first waits"),
        "{}",
        answer.headline
    );
    assert!(answer.second_line.starts_with("A flood crosses every link"));
    let [_, price] = answer.charts;
    let copies = Vec::from_iter(
        price
            .columns
            .iter()
            .map(|it| it.figure.parse::<u64>().unwrap()),
    );
    // A tree of twelve has eleven links, and one flood crosses each of at most 24 links at most twice.
    assert!(
        copies[0] == 11 && (22..48).contains(&copies[1]),
        "{price:?}"
    );

    let slow = answer_to("plumtree", "", "the protocol", "Rumor mongering").headline;
    assert!(
        slow.strong.contains("all have heard after") && !slow.strong.contains("waits"),
        "{slow}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_harm_that_comes_from_another_rule_has_that_rule_beside_it() {
    for (protocol, lines, subject, value, sentence) in [
        (
            "swim",
            "",
            "the latency",
            "3 s",
            "With latency 3 s, a node waits 2 s for an answer that takes up to 6 s.",
        ),
        (
            "swim",
            "",
            "the latency",
            "0.3 s",
            "With latency 3 s, a node waits",
        ),
        (
            "fixed",
            "set ttl 3",
            "the number of nodes",
            "32",
            "With 32 nodes, the TTL stops a book after 3 hops.",
        ),
        (
            "fixed",
            "set ttl 3",
            "the protocol",
            "Plumtree",
            "With Flooding, the TTL stops a book after 3 hops.",
        ),
        (
            "rumor",
            "protocol rumor counter 1",
            "the protocol",
            "Plumtree",
            "With Rumor mongering, your room lacks “counter 3”, which 12 nodes usually get.",
        ),
    ] {
        let line = answer_to(protocol, lines, subject, value).second_line;
        assert!(line.starts_with(sentence), "{protocol}, {subject}: {line}");
    }
    for (protocol, subject, value) in [
        ("swim", "the loss", "30%"),
        ("fixed", "the loss", "70%"),
        ("rumor", "the number of nodes", "32"),
        ("rumor", "the protocol", "Plumtree"),
    ] {
        let line = answer_to(protocol, "", subject, value).second_line;
        assert!(
            ["waits", "TTL", "lacks"]
                .iter()
                .all(|word| !line.contains(word)),
            "{line}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_load_that_does_not_grow_with_the_room_is_called_steady() {
    let lines = ["swim", "phi"].map(|protocol| answer_to(protocol, "", "the number of nodes", "8"));
    let is_steady = lines
        .each_ref()
        .map(|answer| answer.second_line.contains("Messages change little"));
    assert_eq!(is_steady, [true, false]);
    assert!(
        !lines[0].headline.strong.contains("sends"),
        "{}",
        lines[0].headline
    );
}

#[test]
fn the_charts_of_sizes_go_one_beyond_the_question() {
    let [danger, _] = answer_to("mail", "", "the number of nodes", "4").charts;
    assert_eq!(
        Vec::from_iter(danger.columns.iter().map(|it| &*it.label)),
        ["4", "8", "12, yours", "16"]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn where_both_values_leave_somebody_out_the_answer_says_how_many() {
    let headline = answer_to("fixed", "set ttl 4", "the TTL", "2")
        .headline
        .strong;
    assert!(
        headline.contains("With TTL 2, the book misses 8 of the nodes instead of 6"),
        "{headline}"
    );
}
