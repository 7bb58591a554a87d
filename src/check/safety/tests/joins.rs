//! Whether a program calls `Join` again and again is stated in the question, whatever loops its text has.

use super::*;
use crate::check::answer::Answer;

const LOOP: &str =
    "func rejoin() {\nfor range time.Tick(5 * time.Second) {\nlist.Join(seeds)\n}\n}";

fn program(rest: &str) -> String {
    format!("list, err := memberlist.Create(memberlist.DefaultLANConfig())\n{rest}\n")
}

fn answer(text: &str, pause: f64, rejoin: &str) -> Answer {
    checked(text, "", rejoining(3, pause, rejoin)).report()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_stated_rejoin_decides_about_a_split_and_no_loop_does() {
    for rest in [LOOP, "list.Join(seeds)\ngo keepJoined(list)"] {
        for (rejoin, verdict, words) in [
            ("", Verdict::Unknown, "--rejoin 30s or --rejoin never"),
            ("5s", Safe, "if the program rejoins as stated"),
            ("never", Unsafe, "never heals"),
        ] {
            let answer = answer(&program(rest), 1.0, rejoin);
            assert_eq!(answer.verdict, verdict, "{answer:?}");
            assert!(answer.sentence.contains(words), "{answer:?}");
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_unstated_rejoin_leaves_only_the_split_open() {
    let failing = answer(&program(""), 20.0, "");
    assert_eq!(failing.verdict, Unsafe);
    let said = failing.sentence.clone() + &failing.pools[0].notes.concat();
    assert!(!said.contains("never heals"), "{said}");
    let advised = Vec::from_iter(failing.advice.iter().map(|it| &*it.paste.name));
    assert!(
        !advised.is_empty() && !advised.contains(&"Join"),
        "{advised:?}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn applying_the_advice_adds_a_loop_and_states_its_period() {
    let question = Question {
        text: program(""),
        system: None,
        given: rejoining(3, 1.0, "never"),
    };
    let advised = question.with_advice(&answer(&question.text, 1.0, "never").advice);

    assert!(
        advised
            .text
            .contains("time.Tick(30 * time.Second) { list.Join(")
    );
    assert_eq!(advised.given, rejoining(3, 1.0, "30s"));
    assert_eq!(
        checked(&advised.text, "", advised.given).report().verdict,
        Safe
    );
}

#[test]
fn the_example_for_an_unreadable_period_does_not_turn_the_calls_off() {
    for (text, system, example) in [
        ("memberlist.rejoin_interval: 1x", "loki", "30s"),
        (
            "periodic_announce_to_down_members = 1x",
            "foca",
            "Duration::from_secs(30)",
        ),
        ("--cluster.reconnect-interval=1x", "alertmanager", "10s"),
        ("memberlist.notify_interval: 1x", "loki", "0ms"),
    ] {
        let doubts = read(text, system).doubts();
        let advice = format!("write it like {example}");
        assert!(
            doubts.iter().any(|it| it.sentence.ends_with(&advice)),
            "{text}: {doubts:?}"
        );
    }
}

#[test]
fn a_stated_rejoin_survives_an_edit_but_no_other_program() {
    let first = program("list.Join(seeds)\nselect {}");
    for (text, is_kept) in [
        (first.replace("list.Join(seeds)", ""), false),
        (first.replace("LAN", "WAN"), true),
        (first.replace("select ", "select\n"), true),
        (program("list.Join(all)\nserve()"), false),
        (String::new(), false),
    ] {
        let mut question = Question {
            text: first.clone(),
            system: None,
            given: rejoining(3, 1.0, "30s"),
        };
        question.set_text(text);
        assert_eq!(
            question.given.rejoin.is_some(),
            is_kept,
            "{}",
            question.text
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_advised_loop_stands_beside_the_join_and_has_its_addresses() {
    let join = "list.Join([]string{\"seed.corp:7946\"})";
    let question = Question {
        text: format!("func main() {{\n{}}}\n", program(join)),
        system: None,
        given: rejoining(3, 1.0, "never"),
    };
    let advice = answer(&question.text, 1.0, "never").advice;

    let text = question.with_advice(&advice).text;
    assert!(
        text.ends_with(&format!("{{ {join} }} }}()\n{join}\n}}\n")),
        "{text}"
    );
    assert!(advice.iter().all(|it| !it.paste.line.contains("seed.corp")));
}
