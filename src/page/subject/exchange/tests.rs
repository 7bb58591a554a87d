use super::*;
use crate::analysis::exchange::drawing::Drawing;
use crate::analysis::exchange::inset::Inset;
use crate::analysis::exchange::view::ExchangeView;
use crate::base::time::Span;
use crate::command::{Moment, Statement, Until, parse, statements};
use crate::draw::bodies::Bodies;
use crate::draw::layout::circular;
use crate::protocol::guide::entries;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;
use crate::simulation::trail::By;

fn go_to(session: &mut Session, at: SimTime) {
    session
        .begin_seek(&Until::To(Moment::end_of(at)))
        .expect("a later time");
    session.advance(&|| false);
}

fn give(session: &mut Session, lines: &str) {
    for piece in statements(lines) {
        if let Some(Statement::Do(command)) = parse(piece.text)
            .expect(lines)
            .map(|parsed| parsed.line.statement)
        {
            session.apply(&command).expect(lines);
        }
    }
}

/// Returns the exchange that a scenario promises from now on.
fn promised(session: &Session, showcase: Showcase, is_broken: bool) -> Option<Exchange> {
    let promise = showcase.promise(is_broken)?;
    let layer = showcase.layer();
    let since = session.run().now();
    find(
        &session.history,
        &Target::Promise {
            promise,
            layer,
            since,
        },
    )
}

fn opening(protocol: &str) -> (Session, Exchange) {
    let showcase = Showcase::of(
        &entries()
            .find(|entry| entry.about.name == protocol)
            .expect(protocol),
    );
    let session = Session::scenario(showcase.index, None).expect(protocol);
    let exchange = promised(&session, showcase, false).expect(protocol);
    (session, exchange)
}

fn sentences(exchange: &Exchange) -> Vec<&str> {
    exchange.steps.iter().map(|step| &*step.sentence).collect()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_scenario_applies_the_rules_that_it_promises_in_order() {
    let mut broken = Vec::new();
    for entry in entries() {
        let name = entry.about.name;
        let showcase = Showcase::of(&entry);
        let mut check = |session: &Session, is_broken: bool| {
            let promise = showcase.promise(is_broken).expect(name);
            let exchange = promised(session, showcase, is_broken);
            let mut applied = exchange.iter().flat_map(Exchange::rules_on_path);
            if !promise
                .rules
                .iter()
                .all(|rule| applied.any(|by| by == By::Rule(*rule)))
            {
                broken.push(format!("{name} at {}", session.run().now()));
            }
            for step in exchange.iter().flat_map(|exchange| &exchange.steps) {
                assert!(!step.sentence.contains('{'), "{name}: {}", step.sentence);
            }
            exchange.map_or(session.run().now(), |exchange| exchange.end())
        };
        let session = Session::scenario(showcase.index, None).expect(name);
        let end = check(&session, false);
        // People try it whenever they like.
        for wait in [0, 7, 30] {
            let mut later = session.clone();
            go_to(
                &mut later,
                end + Span::from_secs(wait) + Span::from_millis(1),
            );
            give(&mut later, showcase.scenario().task().expect(name).1);
            check(&later, true);
        }
    }
    assert_eq!(broken, [""; 0]);
}

#[test]
fn every_protocol_has_its_rules_and_plain_words_for_its_messages() {
    for entry in entries() {
        let name = entry.about.name;
        let guide = entry.guide;
        let is_only_a_choice =
            entry.about.kinds.is_empty() && entry.layer == crate::protocol::Layer::Membership;
        assert!(
            is_only_a_choice || (3..=6).contains(&guide.rules.len()),
            "{name}"
        );
        assert_eq!(guide.arrows.len(), entry.about.kinds.len(), "{name}");
    }
}

#[test]
fn an_exchange_goes_on_through_a_timeout() {
    let (mut session, exchange) = opening("swim");
    assert_eq!(
        sentences(&exchange)[..3],
        [
            "Ada pings Edsger.",
            "Ada's message does not reach Edsger: the link is cut.",
            "Ada has no ack, and asks Grace, Barbara and Leslie to ping Edsger."
        ]
    );
    assert_eq!(
        sentences(&exchange).last(),
        Some(&"Ada has the ack: Edsger is alive.")
    );

    go_to(&mut session, exchange.steps[2].at + Span::from_millis(100));
    let view = ExchangeView::of(&exchange, session.run());
    assert_eq!(
        (view.lit_rules.clone(), &*view.gauges[0].words),
        (vec![2], "waits for Edsger: 0.9 s")
    );
    let size = (700.0, 400.0);
    let labels = Drawing::of(
        &view,
        &Bodies::dots(circular(5, size, 1.0)),
        Vec::new(),
        size,
        1.0,
    )
    .labels;
    let labels: Vec<String> = labels
        .iter()
        .map(|label| format!("{} {}", label.number, label.words))
        .collect();
    assert_eq!(
        labels,
        [
            " waits for Edsger: 0.9 s",
            "2 ping Edsger for me",
            "1 ping",
            "2 ",
            "2 "
        ]
    );
}

#[test]
fn every_message_of_an_exchange_leads_to_all_of_it() {
    let (session, exchange) = opening("swim");
    for arrow in &exchange.arrows {
        let target = Target::Message {
            number: arrow.number,
            sent_at: exchange.acts[arrow.act].at,
        };
        assert_eq!(
            find(&session.history, &target).expect("an exchange").arrows,
            exchange.arrows
        );
    }
}

#[test]
fn each_step_stays_long_enough_to_be_read() {
    let (_, exchange) = opening("swim");
    let mut now = exchange.start();
    let mut seconds = Vec::new();
    while let Some(stride) = exchange.stride(now) {
        seconds.push(stride.left.as_secs_f64() / stride.rate);
        now = now + stride.left;
    }
    assert_eq!(now, exchange.end());
    assert!(
        seconds.len() >= 6 && seconds.iter().all(|it| (2.0..=4.0).contains(it)),
        "{seconds:?}"
    );
}

#[test]
fn the_rows_that_differ_travel() {
    let (mut session, exchange) = opening("anti-entropy");
    let mut travelled = |at| {
        go_to(&mut session, at);
        let Some(Inset::Tables(_, rows)) = ExchangeView::of(&exchange, session.run()).inset else {
            panic!("no tables")
        };
        [
            rows.iter().filter(|row| row.behind.is_some()).count(),
            rows.iter().filter(|row| row.copied_to == Some(0)).count(),
            rows.iter().filter(|row| row.copied_to == Some(1)).count(),
        ]
    };
    assert_eq!(travelled(exchange.start()), [4, 0, 0]);
    // Meanwhile the partner has heard of a fifth book.
    assert_eq!(travelled(exchange.end()), [0, 4, 1]);
}

#[test]
fn a_script_is_followed_by_its_lines() {
    let mut session =
        Session::of_text("latency 100ms\nset gossip 1s\nset topology complete\nnew 2")
            .expect("a room");
    let source = "fn on_timer() {\n send(this.peers[0], #{ ask: 1 });\n}\n\
        fn on_message(m, from) {\n if \"ask\" in m {\n send(from, #{ tell: 1 });\n }\n}";
    session
        .apply(&crate::command::Command::Script {
            name: "ask".to_owned(),
            text: source.to_owned(),
        })
        .expect("a script");
    while session.run().network().in_flight() == 0 {
        session.step().expect("a step");
    }
    let network = session.run().network();
    let number = session.run().network().last_number();
    let sent_at = network.find(number).expect("it is in flight").1.sent_at;
    let target = Target::Message { number, sent_at };
    let exchange = find(&session.history, &target).expect("an exchange");
    let lines: Vec<By> = exchange
        .steps
        .iter()
        .map(|step| exchange.acts[step.act].by)
        .collect();
    assert_eq!(lines, [By::Line(2), By::Line(6)]);
}

#[test]
fn a_trail_does_not_change_the_run() {
    for entry in entries() {
        let mut session = Session::scenario(Showcase::of(&entry).index, None).expect("a room");
        give(&mut session, "duplicate 10%; loss 10%");
        let end = SimTime::ZERO + Span::from_secs(5);
        let replay = session.history.retrace(SimTime::ZERO, end);
        go_to(&mut session, end);
        assert_eq!(
            replay.summary(),
            session.run().summary(),
            "{}",
            entry.about.name
        );
    }
}

#[test]
fn the_rules_are_those_of_the_options() {
    use crate::protocol::Layer::{Dissemination, Membership};
    for (protocol, layer, has, lacks) in [
        ("crdt", Dissemination, "Nothing is overwritten", "wins"),
        ("crdt lww", Dissemination, "latest stamp wins", "set"),
        ("crdt or-set op", Dissemination, "once", "Each round"),
        ("rumor pull blind", Dissemination, "ask someone", "Say so"),
        ("rumor backed 3", Dissemination, "compare all", "ask"),
        (
            "anti-entropy push",
            Dissemination,
            "Do not answer",
            "Answer with",
        ),
        (
            "gossipsub profile js",
            Dissemination,
            "to all peers",
            "Send new books",
        ),
        (
            "mail over swim suspicion 0",
            Membership,
            "rides on",
            "Suspect it",
        ),
        ("mail over phi deadline", Membership, "pause", "φ"),
        (
            "mail over memberlist udp-only",
            Membership,
            "Ask others",
            "TCP",
        ),
    ] {
        let run = crate::test_support::played(&format!("protocol {protocol}"));
        let entry = crate::protocol::guide::running(run.choice(), layer).expect(protocol);
        let rules = entry.rules(run.choice()).join(" ");
        assert!(
            rules.contains(has) && !rules.contains(lacks),
            "{protocol}: {rules}"
        );
    }

    for entry in entries() {
        assert_eq!(
            entry.rules(&entry.applied_to(Default::default())),
            entry.guide.rules
        );
    }
}

#[test]
fn the_two_tables_have_the_books_of_the_cards_at_every_moment() {
    for protocol in ["anti-entropy", "scuttlebutt"] {
        let (mut session, exchange) = opening(protocol);
        let pair = [exchange.acts[0].node, exchange.arrows[0].to];

        while session.run().now() < exchange.end() {
            let run = session.run();
            let Some(Inset::Tables(_, rows)) = ExchangeView::of(&exchange, run).inset else {
                panic!("no tables")
            };
            let shown: Vec<_> = rows
                .iter()
                .map(|row| row.cells.each_ref().map(|cell| !cell.is_empty()))
                .collect();
            let has_row = |about: &_| pair.map(|node| run.remembered_row(node, *about).is_some());
            assert_eq!(
                shown,
                Vec::from_iter(run.members().ids().iter().map(has_row)),
                "{protocol}"
            );

            let next = run.now() + Span::from_millis(100);
            go_to(&mut session, next);
        }
    }
}

#[test]
fn a_nodes_own_count_is_shown_once_it_is_sent() {
    let (mut session, exchange) = opening("heartbeat");
    let mut own_count = |at| {
        go_to(&mut session, at);
        let Some(Inset::Tables([sender, _], rows)) =
            ExchangeView::of(&exchange, session.run()).inset
        else {
            panic!("no tables")
        };
        rows.into_iter()
            .find(|row| row.about == sender)
            .map(|row| row.cells[0].clone())
    };

    assert_eq!(own_count(SimTime::ZERO + Span::from_secs(1)), None);
    assert_eq!(own_count(exchange.start()).as_deref(), Some("sent 4"));
}

#[test]
fn a_node_is_never_behind_on_its_own_count() {
    let (mut session, exchange) = opening("heartbeat");
    go_to(&mut session, exchange.end());
    give(&mut session, "restart edsger");
    go_to(&mut session, exchange.end() + Span::from_secs(20));

    let Some(Inset::Tables([sender, _], rows)) = ExchangeView::of(&exchange, session.run()).inset
    else {
        panic!("no tables")
    };
    assert!(rows.iter().all(|row| row.about != sender), "{rows:?}");
}
