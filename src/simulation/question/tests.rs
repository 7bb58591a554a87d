use super::*;
use crate::test_support::{give, played};

const ROOM: &str = "latency 50ms\nset gossip 1s\nset topology complete";

fn room(protocol: &str, then: &str) -> Simulation {
    played(&format!("{ROOM}\nprotocol {protocol}\nnew 5\n{then}"))
}

/// Returns the question, the number of nodes that are right, and the number that were asked.
fn polled(run: &Simulation) -> (Question, usize, usize) {
    let poll = run.poll(run.question());
    (poll.question, poll.right(), poll.replies.len())
}

#[test]
fn a_node_is_right_about_books_if_it_knows_every_newest_favourite() {
    let lines = "run 3s\ncut 8001 -> 8002\nbook 8001 Kim\nrun 1s";
    assert_eq!(
        polled(&room("mail over fixed", "")),
        (Question::Books, 0, 5)
    );
    assert_eq!(
        polled(&room("mail over fixed", lines)),
        (Question::Books, 4, 5)
    );
    assert_eq!(
        polled(&room("mail over fixed", &format!("{lines}\nkill 8001"))),
        (Question::Books, 4, 4)
    );
    assert_eq!(
        room("mail over fixed", "stop")
            .poll(Question::Books)
            .share(),
        None
    );
}

#[test]
fn a_detector_takes_over_while_a_node_is_down_or_suspected() {
    for (then, expected) in [
        ("", (Question::Books, 5, 5)),
        ("kill 8003", (Question::Alive, 0, 4)),
        ("kill 8003\nrun 30s", (Question::Alive, 4, 4)),
        (
            "kill 8003\nrun 30s\nrestart 8003\nrun 30s",
            (Question::Books, 5, 5),
        ),
        ("freeze 8003", (Question::Alive, 1, 5)),
        ("remove 8003", (Question::Alive, 0, 4)),
        ("remove 8003\nrun 30s", (Question::Books, 4, 4)),
        ("isolate 8003", (Question::Books, 5, 5)),
        ("isolate 8003\nrun 30s", (Question::Alive, 0, 5)),
    ] {
        assert_eq!(
            polled(&room("anti-entropy over swim", &format!("run 10s\n{then}"))),
            expected,
            "{then}"
        );
    }
    assert_eq!(
        room("anti-entropy over fixed", "kill 8003").question(),
        Question::Books
    );
}

#[test]
fn the_doubt_is_about_the_failure_that_is_being_detected() {
    for (then, about) in [
        ("kill 8004\nrun 30s\nkill 8002", 8002),
        ("kill 8004\nrun 30s\nkill 8002\nrun 30s", 8002),
        ("kill 8004\nrun 30s\nisolate 8005\nrun 30s", 8005),
    ] {
        let doubt = room("mail over swim", &format!("run 5s\n{then}")).doubt();
        assert_eq!(
            doubt.map(|doubt| doubt.about),
            Some(NodeId(about)),
            "{then}"
        );
    }
}

#[test]
fn the_true_average_is_that_of_the_living_nodes() {
    for protocol in ["push-sum over fixed", "averaging over fixed"] {
        let start = room(protocol, "").poll(Question::Average);
        let numbers = start
            .replies
            .iter()
            .filter_map(|reply| reply.answer.as_ref()?.number());
        let numbers: Vec<f64> = numbers.collect();
        let mean = |numbers: &[f64]| {
            Some(Answer::Guess(
                numbers.iter().sum::<f64>() / numbers.len() as f64,
            ))
        };
        assert_eq!(start.truth, mean(&numbers), "{protocol}");
        let mut run = room(protocol, "run 30s");
        assert_eq!(
            (polled(&run), run.truth()),
            ((Question::Average, 5, 5), mean(&numbers)),
            "{protocol}"
        );
        give(&mut run, "kill 8001");
        assert_eq!(run.truth(), mean(&numbers[1..]), "{protocol}");
    }
}

#[test]
fn a_guess_is_right_within_one_percent() {
    let is_right = |guess| Answer::Guess(guess).is_right(&Answer::Guess(200.0));
    assert_eq!(
        [197.9, 198.0, 202.0, 202.1].map(is_right),
        [false, true, true, false]
    );
}

#[test]
fn the_true_value_is_the_one_that_replicas_reach_after_a_partition() {
    let apart = "run 10s\npartition 8001,8002 | 8003..8005\nbook 8001 Kim\nbook 8003 Kim\nrun 5s\ndelete 8001\nbook 8004 Ubik\nrun 5s\n\
        book 8001 Kim\nrun 1s\ndelete 8001\nrun 10s";
    for kind in ["g-set", "pn-counter", "lww", "or-set"] {
        let protocol = format!("crdt {kind} over fixed");
        let split = room(&protocol, apart);
        let healed = room(&protocol, &format!("{apart}\nheal\nrun 20s"));
        assert!(polled(&split).1 < 5, "{kind}");
        assert_eq!(polled(&healed), (Question::Value, 5, 5), "{kind}");
        assert_eq!(split.truth(), healed.answer(NodeId(8005)), "{kind}");
    }
}

#[test]
fn the_history_of_answers_is_bounded_and_only_kept_with_a_log() {
    let mut run = room("push-sum over fixed", "run 10min");
    let history = run.answer_history();
    let first = &history[0];
    let last = &history[history.len() - 1];
    assert!(
        (64..=128).contains(&history.len()),
        "{} samples",
        history.len()
    );
    assert!(first.at.as_secs_f64() < 1.0 && last.at.as_secs_f64() > 590.0);
    assert!(first.right < 1.0 && last.right == 1.0);
    give(&mut run, "protocol crdt over fixed");
    assert_eq!(run.answer_history().len(), 0);

    let mut run = room("push-sum over fixed", "");
    run.disable_log();
    run.run_until(crate::test_support::at(10_000), u64::MAX);
    assert_eq!(run.answer_history().len(), 0);
}

#[test]
fn the_true_average_is_the_same_from_the_switch_to_push_sum_on() {
    for before in ["", "run 0.7s", "run 3s", "run 11.9s"] {
        for after in ["", "loss 1%", "set gossip 2s; loss 1%"] {
            let run = room(
                "flooding",
                &format!("{before}\nprotocol push-sum\n{after}\nrun 3s"),
            );
            let history = run.answer_history();

            assert!(history.len() > 1, "{before}; {after}");
            assert!(
                history
                    .iter()
                    .all(|sample| sample.truth == history[0].truth),
                "{before}; {after}"
            );
        }
    }
}
