//! What the answer says about programs that call `Join` again and again.

use super::*;
use crate::check::answer::Answer;

const TIMER_LOOP: &str = "for {\n<-timer.C\nlist.Join(seeds)\ntimer.Reset(5 * time.Second)\n}";
const TICKER_LOOP: &str = "for range time.Tick(5 * time.Second) {\nlist.Join(seeds)\n}";

fn program(rest: &str) -> String {
    format!("list, err := memberlist.Create(memberlist.DefaultLANConfig())\n{rest}\n")
}

fn answer(text: &str, pause: f64) -> Answer {
    checked(text, "", among(3, pause)).report()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_split_heals_only_on_a_condition_that_the_answer_states() {
    const CONDITION: &str = "if the Join in line 3 keeps running, with the other side's addresses.";

    let safe = answer(&program(TICKER_LOOP), 1.0);
    assert!(
        safe.sentence
            .ends_with(&format!("a split heals within 5 s {CONDITION}")),
        "{safe:?}"
    );
    assert!(!safe.pools[0].notes.concat().contains(CONDITION));

    let failing = answer(&program(TICKER_LOOP), 20.0);
    assert_eq!(failing.verdict, Unsafe);
    assert!(
        failing.pools[0]
            .notes
            .contains(&format!("A split heals only {CONDITION}"))
    );

    let of_link = checked("Join = 5s", "memberlist", among(3, 1.0)).report();
    assert!(
        of_link
            .sentence
            .contains("if the repeated Join keeps running"),
        "{of_link:?}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_unread_loop_leaves_only_the_split_open() {
    let open = answer(&program(TIMER_LOOP), 1.0);
    assert_eq!(open.verdict, Verdict::Unknown);
    assert!(
        open.sentence.starts_with("The program may repeat Join"),
        "{open:?}"
    );

    let failing = answer(&program(TIMER_LOOP), 20.0);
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
fn the_example_for_an_unreadable_period_does_not_turn_the_calls_off() {
    let jitter = "for {\nlist.Join(seeds)\ntime.Sleep(5*time.Second + jitter())\n}";
    for (text, system, example) in [
        (&*program(jitter), "memberlist", "30 * time.Second"),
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
