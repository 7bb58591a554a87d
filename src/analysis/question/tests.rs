use super::*;
use crate::test_support::played;

const FIVE: &str = "latency 50ms\nset gossip 1s\nnew ada book Dune\nnew grace book Emma join ada\nnew edsger book Walden join ada\n\
    new barbara book Beloved join ada\nnew leslie book Kim join ada";

fn room(protocol: &str, then: &str) -> Simulation {
    played(&format!("protocol {protocol}\n{FIVE}\n{then}"))
}

/// Returns the meter, the caption, and whether the room has settled.
fn told(run: &Simulation) -> String {
    let view = QuestionView::of(run).expect("a question");
    format!("{} | {} | {}", view.meter, view.caption, view.is_settled)
}

fn answer(run: &Simulation, port: u32) -> String {
    let poll = run.poll(run.news_question());
    let view =
        AnswerView::of(run, &poll, poll.reply(NodeId(port)).expect("a reply")).expect("an answer");
    format!(
        "{} {} | {} | {}",
        view.lead, view.value, view.verdict, view.detail
    )
}

#[test]
fn books_and_empty_rooms_have_no_view() {
    for (protocol, then) in [
        ("mail over swim", "run 5s"),
        ("mail over swim", "stop"),
        ("push-sum", "stop"),
    ] {
        assert_eq!(
            QuestionView::of(&room(protocol, then)),
            None,
            "{protocol}, {then}"
        );
    }
}

#[test]
fn a_failure_is_told_from_silence_to_agreement() {
    let after = |then| told(&room("mail over swim", &format!("run 10s\n{then}")));
    assert_eq!(
        [
            "kill edsger",
            "kill edsger\nrun 2500ms",
            "kill edsger\nrun 30s",
            "isolate edsger\nrun 30s"
        ]
        .map(after),
        [
            "0 of 4 suspect Edsger | Edsger has crashed. Nobody is told: the others have to find out. | false",
            "2 of 4 suspect Edsger | Edsger has crashed. Leslie got no answer, and suspects Edsger. Grace has heard the suspicion. \
             Ada and Barbara have not noticed. | false",
            "4 of 4 think Edsger is dead | Edsger has crashed. All 4 others have declared Edsger dead. | true",
            "4 of 4 think Edsger is dead | Edsger is alive, but seems dead. All 4 others have declared Edsger dead. | false"
        ]
    );
}

#[test]
fn a_node_that_never_heard_of_the_dead_has_declared_nothing() {
    let caption = told(&crate::test_support::played(
        "protocol flooding over swim\nnew 6\nrun 5s\nkill 8002",
    ));
    assert!(
        caption.starts_with("0 of 5 suspect") && !caption.contains("declared"),
        "{caption}"
    );
}

#[test]
fn a_node_that_has_forgotten_the_dead_still_counts() {
    let after = |then| told(&room("mail over heartbeat", &format!("run 20s\n{then}")));
    assert_eq!(
        [
            "kill edsger\nrun 5m",
            "kill edsger\nrun 5m\nnew zoe join ada\nrun 1m"
        ]
        .map(after),
        [
            "4 of 4 think Edsger is dead | Edsger has crashed. 4 nodes have declared Edsger dead, and then forgotten Edsger. | true",
            "4 of 5 think Edsger is dead | Edsger has crashed. 4 nodes have declared Edsger dead, and then forgotten Edsger. \
             Zoe has no opinion of Edsger. | true"
        ]
    );
}

#[test]
fn a_node_that_was_unlinked_from_the_living_has_declared_nothing() {
    let run = played(
        "protocol mail over phi\nnew ada\nnew edsger\nlink ada edsger\nrun 1500ms\nunlink ada edsger\nkill edsger\nrun 1m",
    );
    assert_eq!(
        told(&run),
        "0 of 1 suspect Edsger | Edsger has crashed. Ada has no opinion of Edsger. | true"
    );
}

#[test]
fn guesses_are_told_with_their_error() {
    let runs =
        ["", "run 30s", "run 30s\nkill ada"].map(|then| room("push-sum over everyone", then));
    assert_eq!(
        runs.each_ref().map(told),
        [
            "0 of 5 are right | The true average is 17.0. The guesses range from 4.0 to 28.0. | false",
            "5 of 5 are right | Every guess is within 1% of the true average, 17.0. Nobody had to see all the numbers. | true",
            "0 of 4 are right | Everyone agrees on about 17.0, but the true average is 20.2. \
                The dead still count, and no node can tell. | true"
        ]
    );
    assert_eq!(
        runs.each_ref().map(|run| answer(run, 8002)),
        [
            "Guesses that the average is 18.0 | 6% too high | Has read 18 books",
            "Guesses that the average is 17.0 | right | Holds 43.33 ÷ 2.549, read 18 books",
            "Guesses that the average is 17.0 | 16% too low | Holds 43.33 ÷ 2.549, read 18 books"
        ]
    );
}

#[test]
fn replicas_are_told_with_what_they_lack() {
    let kinds = ["g-set", "pn-counter", "lww", "or-set"];
    let then = |kind| {
        if kind == "or-set" {
            "delete ada"
        } else {
            "book ada Ubik"
        }
    };
    let runs = kinds.map(|kind| {
        room(
            &format!("crdt {kind} over everyone"),
            &format!("run 9s\nisolate grace\n{}\nrun 9s", then(kind)),
        )
    });
    assert_eq!(
        told(&runs[0]),
        "4 of 5 are right | All updates together give 6 books. Grace has not got every update. | false"
    );
    assert_eq!(
        runs.each_ref().map(|run| answer(run, 8002)),
        [
            "Its set has 5 books | lacks Ubik | Dune, Beloved, Emma, Walden, Kim",
            "Its counter is at 5 | 1 too low | Favourites picked, minus those deleted",
            "Its register holds Kim | outdated | Written by Leslie",
            "Its set has 5 books | still has Dune | Dune, Beloved, Emma, Walden, Kim"
        ]
    );
}

#[test]
fn the_picture_has_a_verdict_for_each_node_that_is_asked() {
    let verdicts = |then| {
        let view =
            QuestionView::of(&room("crdt pn-counter over everyone", then)).expect("a question");
        let verdicts = view.answers.expect("answers").verdicts.into_iter();
        Vec::from_iter(verdicts.map(|verdict| verdict.map(|it| (it.figure, it.is_right))))
    };
    let alone = Some((Some(1.0), false));
    let right = Some((Some(5.0), true));
    assert_eq!(verdicts(""), [alone; 5]);
    assert_eq!(
        verdicts("run 30s\nkill grace"),
        [right, None, right, right, right]
    );
}

#[test]
fn nobody_is_called_right_before_the_first_request() {
    let script = crate::command::Command::Script {
        name: "mine".into(),
        text: "const QUESTION = \"sum\"; fn on_start(book) { this.sum = 0; } fn on_timer() {} fn on_message(m, from) {}
            fn on_request(request) { this.sum += request.value; } fn answer() { this.sum }"
            .to_owned(),
    };
    let seen = |then| {
        let view = QuestionView::of(&room("flooding", &format!("{script}\nrun 2s\n{then}")))
            .expect("a question");
        let judged = view
            .answers
            .expect("answers")
            .verdicts
            .iter()
            .flatten()
            .count();
        (view.meter.to_string(), judged)
    };
    assert_eq!(seen(""), ("No request yet".to_owned(), 0));
    assert_eq!(seen("request ada"), ("1 of 5 is right".to_owned(), 5));
}

#[test]
fn a_set_that_cannot_get_requests_is_not_called_right() {
    let script = crate::command::Command::Script {
        name: "mine".into(),
        text: "const QUESTION = \"set\"; fn on_timer() {} fn answer() { [] }".to_owned(),
    };
    let view =
        QuestionView::of(&room("flooding", &format!("{script}\nrun 2s"))).expect("a question");
    assert_eq!(view.meter.to_string(), "No request yet");
    assert_eq!(
        view.caption.rest,
        "The script needs fn on_request(request)."
    );
}

#[test]
fn without_a_truth_nodes_agree_and_are_never_right() {
    let script = "const QUESTION = \"same\"; fn on_request(request) { if request.value > 5 { this.v = 1; } } fn answer() { this.v ?? 0 }";
    let after = |then: &str| played(&format!("script mine\n```\n{script}\n```\nnew 3\n{then}"));

    let run = after("request all 7");
    assert_eq!(told(&run), "3 of 3 agree | Everyone answers 1. | true");
    assert_eq!(answer(&run, 8001), "Answers 1 | agrees | ");
    assert!(
        run.explain_reached(crate::simulation::Goal::Agreement)
            .starts_with("all nodes agree already")
    );

    let view = QuestionView::of(&after("request 8001 7\nrequest 8002 7")).expect("a question");
    let verdicts = view
        .answers
        .expect("answers")
        .verdicts
        .into_iter()
        .flatten();
    assert_eq!(
        Vec::from_iter(verdicts.map(Verdict::word)),
        ["agrees", "agrees", "differs"]
    );
    assert!(
        told(&after("request 8001 1"))
            .starts_with("No answer has changed | No node has a new answer yet.")
    );
}
