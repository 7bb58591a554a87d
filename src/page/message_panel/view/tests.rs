//! Tests of opened messages: their words in small rooms, and their truth under every protocol.

use super::*;
use crate::protocol::Verdict;
use crate::protocol::guide::entries;
use crate::runs::scenario::ScenarioFile;
use crate::runs::session::Session;
use crate::simulation::journal::EventKind;

const TRIANGLE: &str = "set gossip off\nlatency 100ms\nset peers 0\n\
    new ada book Dune\nnew bob\nnew cat\nlink ada bob\nlink bob cat\nlink ada cat";

fn history_of(lines: &str) -> History {
    let mut run = ScenarioFile::parse(lines)
        .expect(lines)
        .begin(None, &[])
        .expect(lines);
    let mut history = History::new(run.clone());
    run.finish().expect(lines);
    history
        .run_to_in(run.simulation.moment(), u64::MAX)
        .expect(lines);
    history
}

fn opened(history: &History, number: u64) -> MessageView {
    let opening = Opening {
        number,
        copies: Vec::new(),
        anchor: Anchor::of_line(Default::default(), 0.0),
    };
    MessageView::of(history, &opening).unwrap_or_else(|| panic!("message {number} does not open"))
}

/// Returns the latest message from one node to another.
fn latest(lines: &str, route: &str) -> MessageView {
    let history = history_of(lines);
    let numbers = (1..=history.simulation().network().last_number()).rev();
    numbers
        .map(|number| opened(&history, number))
        .find(|view| view.route == route)
        .expect(route)
}

fn meanings(view: &MessageView) -> Vec<String> {
    view.fields
        .iter()
        .map(|field| format!("{}: {}", field.name, field.meaning))
        .collect()
}

fn changes(view: &MessageView) -> Vec<String> {
    view.changes
        .iter()
        .map(|it| format!("{}: {} > {}", it.what, it.before, it.after))
        .collect()
}

#[test]
fn news_replaces_a_row_and_is_passed_on() {
    let view = latest(
        &format!("{TRIANGLE}\ngossip ada\nrun 1s\nbook ada Emma\ngossip ada\nrun 1s"),
        "Ada → Bob",
    );

    assert_eq!(view.fate, "arrived at 1.1 s");
    assert_eq!(
        meanings(&view),
        [
            "uuid: not seen before",
            "address: in this room",
            "port: news about Ada",
            "version: newer than 1",
            "ttl: 7 when passed on",
            "payload: stored"
        ]
    );
    assert_eq!(changes(&view), ["Ada's row: Dune v1 > Emma v2"]);
    assert_eq!(
        view.sentences,
        [
            "Bob stored the news.",
            "Bob passed the message on to Cat.",
            "Nothing goes back to Ada, who has it already."
        ]
    );
    assert_eq!(view.rules, ["Rule 2: Pass on what you hear."]);
}

#[test]
fn a_second_copy_that_is_no_duplicate_says_why() {
    for protocol in ["infect-and-die", "gossipsub"] {
        let lines = format!(
            "protocol {protocol}\nlatency 100ms\nduplicate 100%\nnew ada\nnew bob\nlink ada bob\nrun 5s\nbook ada Emma\nrun 150ms"
        );
        let view = latest(&lines, "Ada → Bob");
        assert!(
            meanings(&view)[0].ends_with("does not go by uuids"),
            "{protocol}: {:?}",
            meanings(&view)
        );
    }
}

#[test]
fn a_second_copy_names_the_first() {
    let view = latest(&format!("{TRIANGLE}\ngossip ada\nrun 1s"), "Cat → Bob");

    assert_eq!(meanings(&view)[0], "uuid: seen before: at 0.1 s, from Ada");
    assert_eq!(
        meanings(&view)[3..5],
        ["version: not looked at", "ttl: not looked at"]
    );
    assert_eq!(changes(&view), ["Ada's row: Dune v1 > Dune v1"]);
    assert_eq!(
        view.sentences[0],
        "Bob ignored this duplicate, because it had seen the uuid before."
    );
    assert_eq!(view.rules, ["Rule 3: Ignore a message seen before."]);
}

#[test]
fn messages_of_one_instant_each_have_their_own_row() {
    let send = |uuid, version, title| {
        format!(
            r#"send bob {{"uuid":"{uuid}","address":"196.18.1.0","port":"80","version":{version},"ttl":1,"payload":"{title}"}}"#
        )
    };
    let sent = [
        send("a", 1, "Emma"),
        send("b", 3, "We"),
        send("c", 2, "Dune"),
    ]
    .join("\n");

    for between in ["", "freeze bob"] {
        let history = history_of(&format!(
            "{TRIANGLE}\n{between}\n{sent}\n{}\nrun 1s",
            between.replace("freeze", "thaw")
        ));
        let [first, second, third] = [1, 2, 3].map(|number| opened(&history, number));

        assert_eq!(
            changes(&first),
            ["196.18.1.0:80's row:  > Emma v1"],
            "{between}"
        );
        assert_eq!(
            changes(&second),
            ["196.18.1.0:80's row: Emma v1 > We v3"],
            "{between}"
        );
        assert_eq!(
            third.sentences[0],
            "Bob kept its row, because its version 3 is newer."
        );
        assert_eq!((&*third.route, third.exchange), ("You → Bob", None));
    }
}

#[test]
fn only_a_message_in_flight_can_be_intercepted() {
    for (lines, fate, is_in_flight) in [
        ("", "in flight", true),
        ("message 1 hold\nrun 1s", "held", true),
        ("freeze bob\nrun 150ms", "waits", true),
        ("freeze bob\nrun 150ms\nkill bob", "undeliverable", false),
        ("message 1 drop", "dropped by you at 0.0 s", false),
        ("message 1 deliver", "arrived at 0.0 s", false),
    ] {
        let view = opened(&history_of(&format!("{TRIANGLE}\ngossip ada\n{lines}")), 1);
        assert_eq!(
            (&*view.fate, !view.interventions.is_empty()),
            (fate, is_in_flight),
            "{lines}"
        );
    }
}

#[test]
fn a_script_shows_its_fields_its_memory_and_its_line() {
    let script = "fn on_start(book) { this.pings = 0; }\nfn on_timer() { send(this.peers[0], #{ kind: \"ping\", n: 7 }); }\n\
        fn on_message(m, from) {\nif m.kind == \"ping\" { this.pings += m.n;\nsend(from, #{ kind: \"pong\" });\n} }";
    let view = latest(
        &format!("{TRIANGLE}\nscript mine\n```\n{script}\n```\nrun 1ms\ngossip ada\nrun 1s"),
        "Ada → Bob",
    );

    let values: Vec<_> = view
        .fields
        .iter()
        .map(|field| (&*field.name, &*field.value))
        .collect();
    assert_eq!(values, [("kind", "\"ping\""), ("n", "7")]);
    assert_eq!(changes(&view), ["this.pings: 0 > 7"]);
    assert_eq!(view.sentences, ["Bob sent “pong” to Ada."]);
    assert_eq!(view.rules, ["Line 5: send(from, #{ kind: \"pong\" });"]);
}

#[test]
fn under_every_protocol_a_logged_message_opens_and_agrees_with_the_log() {
    for entry in entries() {
        let scenario = crate::runs::scenario::SCENARIOS
            .iter()
            .position(|it| it.slug == entry.guide.scenario);
        let Some(scenario) = scenario else { continue };
        let mut session = Session::scenario(scenario, None).expect("it is built in");
        session
            .history
            .run_to_in(
                crate::command::Moment::parse("8s").expect("a time"),
                u64::MAX,
            )
            .expect("it runs");
        let run = session.run();

        let logged = run
            .journal()
            .latest_first()
            .filter_map(|(_, entry)| Some((entry, entry.what.arrival()?)));
        for (logged, transit) in logged.step_by(7).take(12) {
            let view = opened(&session.history, transit.number);
            let context = format!("{}: {view:?}", entry.about.name);

            assert_eq!(
                view.fate,
                format!("arrived at {}", tenths(logged.at)),
                "{context}"
            );
            assert!(!view.fields.is_empty(), "{context}");
            if let EventKind::Heard {
                message,
                verdict: Verdict::New { .. },
                ..
            } = logged.what
            {
                let row = format!("{}'s row", name(run, message.origin));
                let is_listed = view
                    .changes
                    .iter()
                    .any(|change| change.what == row && change.is_change());
                assert!(is_listed || view.unlisted_change_count > 0, "{context}");
            }
        }
    }
}

#[test]
fn an_answer_is_not_said_to_be_answered() {
    let lines = format!("protocol anti-entropy\n{TRIANGLE}\nunlink ada cat\ngossip ada\nrun 1s");
    let view = latest(&lines, "Bob → Ada");

    assert_eq!(
        view.rules,
        ["Rule 3: Of two rows about the same node, keep the newer."]
    );
}
