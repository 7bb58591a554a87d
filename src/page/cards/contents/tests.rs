use std::collections::BTreeSet;

use super::*;
use crate::analysis::snapshot::Snapshotter;
use crate::test_support::played;

/// Three people in a line who tell each other only their new favourites.
const LINE: &str = "set gossip off\nset peers 0\nlatency 100ms\nnew tod:82 book Emma\nnew ada:81 book Dune\n\
    new flo:83 book Ubik\nlink ada tod\nlink tod flo";

fn cards(lines: &str, selected: Option<NodeId>) -> CardViews {
    focused(lines, selected, LogFocus::default())
}

fn focused(lines: &str, selected: Option<NodeId>, focus: LogFocus) -> CardViews {
    let run = played(lines);
    let mut snapshotter = Snapshotter::default();
    let mut reader = CardReader::default();
    let snapshot = snapshotter.snapshot(&run);
    reader.focus_logs(focus);
    reader.update_cards(&run, &snapshot, selected.as_slice(), false, None);
    reader.cards()
}

/// Returns a card whose log leaves no message out.
fn card(lines: &str, port: u32) -> Rc<CardView> {
    let focus = LogFocus {
        is_everything: true,
        ..LogFocus::default()
    };
    Rc::clone(
        focused(lines, None, focus)
            .get(NodeId(port))
            .expect("it is there"),
    )
}

fn rows(card: &CardView) -> Vec<String> {
    let row = |row: &TableRow| format!("{} {:?}", row.person.name, row.state);
    card.table.iter().map(row).collect()
}

fn log(card: &CardView) -> Vec<String> {
    let line = |line: &Rc<LogLine>| {
        let way = if line.is_outgoing { "to" } else { "from" };
        format!("{way} {}: {}, {}", line.partner, line.content, line.outcome)
    };
    card.log.iter().map(line).collect()
}

fn groups(card: &CardView) -> Vec<(&str, usize)> {
    let groups = card.peers.iter();
    groups.map(|it| (&*it.label, it.people.len())).collect()
}

/// Returns the command that hands tod a version of ada's favourite.
fn hand(uuid: &str, version: u64, title: &str) -> String {
    let home = crate::message::HOME;
    format!(
        r#"send tod {{"uuid": "{uuid}", "address": "{home}", "port": 81, "version": {version}, "ttl": 4, "payload": "{title}"}}"#
    )
}

#[test]
fn a_card_has_nothing_of_what_became_of_a_message_and_the_network_has() {
    let of_network = LogFocus {
        is_everything: true,
        has_unnoticed: true,
        ..LogFocus::default()
    };
    for (fault, fate) in [
        ("cut ada -> tod", Some("cut off")),
        ("kill tod", Some("undeliverable")),
        ("message 1 drop", Some("dropped by you")),
        ("freeze tod", None),
    ] {
        let lines = format!("protocol mail\n{LINE}\nbook ada Kim\n{fault}\nrun 1s");
        assert_eq!(log(&card(&lines, 81))[0], "to tod: Kim, sent");
        assert!(!log(&card(&lines, 82)).concat().contains("Kim"), "{fault}");

        let cards = focused(&lines, None, of_network.clone());
        let [sender, receiver] =
            [81, 82].map(|port| cards.get(NodeId(port)).expect("a card").log[0].fate.clone());
        assert_eq!(
            (sender.as_deref(), receiver.as_deref()),
            (fate, fate.or(Some("had to wait")))
        );
    }
}

#[test]
fn rows_have_the_same_order_on_every_card() {
    let rows = |port| rows(&card(LINE, port));
    assert_eq!(rows(81), ["tod Missing", "ada Current", "flo Missing"]);
    assert_eq!(rows(83), ["tod Missing", "ada Missing", "flo Current"]);
}

#[test]
fn a_row_is_just_learnt_then_current_then_old() {
    let heard = format!("{LINE}\n{}", hand("a", 1, "Dune"));
    for (then, state) in [
        ("run 1s".to_owned(), "ada JustLearnt"),
        ("run 2s".to_owned(), "ada Current"),
        ("run 2s\nbook ada Walden".to_owned(), "ada Old"),
        (hand("b", 9, "Forgery"), "ada Wrong"),
    ] {
        let lines = format!("{}\n{then}", heard.replace("gossip off", "gossip 1h"));
        assert_eq!(rows(&card(&lines, 82))[1], state, "{then}");
    }
}

#[test]
fn a_forged_version_of_the_true_title_is_too_new() {
    let has_only_wrong_version = |title| {
        card(&format!("{LINE}\n{}", hand("a", 9, title)), 82).table[1].has_only_wrong_version
    };
    assert_eq!(
        ["Dune", "Forgery"].map(has_only_wrong_version),
        [true, false]
    );
}

#[test]
fn an_own_row_that_a_script_has_overwritten_is_shown_with_the_favourite() {
    let card_after = |on_timer: &str| {
        let script = format!("script mine\n```\nfn on_timer() {{ {on_timer} }}\n```");
        let lines = "set gossip 1s\nnew ada book Dune\nbook ada Emma\nrun 3s";
        card(&format!("{script}\n{lines}"), 8001)
    };

    let untouched = card_after("");
    assert_eq!(untouched.table[0].book, Some(("Emma".into(), 2)));
    assert_eq!(untouched.overwritten_favourite, None);

    for (version, state) in [(1, RowState::Old), (2, RowState::Wrong)] {
        let card = card_after(&format!(
            r#"this.books[this.port] = #{{ book: "Dune", version: {version} }};"#
        ));
        assert_eq!(card.table[0].book, Some(("Dune".into(), version)));
        assert_eq!(card.table[0].state, state);
        assert_eq!(card.overwritten_favourite, Some(("Emma".into(), 2)));
        assert_eq!(card.facts[0], "likes Emma (v2)");
    }
}

#[test]
fn nodes_outside_the_room_come_last() {
    let lines = format!("{LINE}\n{}\nremove ada", hand("a", 1, "Dune"));
    let card = card(&lines, 82);
    let people = card.table.iter().map(|row| &row.person);
    let people: Vec<_> = people.map(|it| (&*it.name, it.has_left)).collect();
    assert_eq!(people, [("tod", false), ("flo", false), ("ada", true)]);
}

#[test]
fn the_log_says_direction_partner_book_and_outcome() {
    let handed = [
        ("a", 2, "Kim"),
        ("a", 2, "Kim"),
        ("b", 2, "Kim"),
        ("c", 1, "Dune"),
    ];
    let handed = handed.map(|(uuid, version, title)| hand(uuid, version, title));
    let lines = format!("{LINE}\n{}\nrun 150ms", handed.join("\n"));
    let tod = log(&card(&lines, 82));
    let heard = tod.iter().filter(|line| line.starts_with("from you: "));
    let outcomes = heard.filter_map(|line| Some(line.split_once(", ")?.1));
    let outcomes: Vec<&str> = outcomes.take(4).collect();
    assert_eq!(
        outcomes,
        ["old: v1, has v2", "no news", "duplicate", "new"],
        "{tod:?}"
    );
    assert!(
        tod.contains(&"to ada, flo: Kim, sent".to_owned()),
        "{tod:?}"
    );
    assert!(log(&card(&lines, 83)).contains(&"from tod: Kim, new".to_owned()));
}

#[test]
fn a_log_that_is_kept_equals_a_new_one() {
    let lines = "set gossip 1s\nnew 5\nrun 5s";
    let mut snapshotter = Snapshotter::default();
    let mut reader = CardReader::default();
    for lines in [lines, &format!("{lines}\nrun 1s")] {
        let run = played(lines);
        let snapshot = snapshotter.snapshot(&run);
        reader.update_cards(&run, &snapshot, &[], false, None);
        assert_eq!(reader.cards(), cards(lines, None));
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn during_playback_only_cards_in_sight_change_and_their_logs_keep_a_pace() {
    let seen = NodeId(8001);
    let unseen = NodeId(8024);
    let mut snapshotter = Snapshotter::default();
    let mut reader = CardReader::default();
    let mut update = |lines: &str, now_ms: Option<f64>| {
        let run = played(lines);
        let snapshot = snapshotter.snapshot(&run);
        let in_sight = &[seen];
        reader.update_cards(
            &run,
            &snapshot,
            &[],
            false,
            now_ms.map(|now_ms| Viewer { now_ms, in_sight }),
        );
        let shown = reader.cards();
        let exact = cards(lines, None);
        [seen, unseen].map(|id| shown.get(id) == exact.get(id))
    };
    assert_eq!(update("new 24\nrun 3s", None), [true, true]);
    assert_eq!(update("new 24\nrun 4s", Some(0.0)), [true, false]);
    assert_eq!(update("new 24\nrun 5s", Some(900.0)), [false, false]);
    assert_eq!(update("new 24\nrun 5s", Some(1_000.0)), [true, false]);
    assert_eq!(
        update("new 24\nrun 6s", None),
        [true, true],
        "time has stopped"
    );
    assert_eq!(update("new 24\nrun 7s", Some(2_000.0)), [true, false]);
    assert_eq!(
        update("new 24\nrun 8s\nkill 8002", Some(2_100.0)),
        [true, true],
        "after a command"
    );
}

#[test]
fn a_failure_detector_says_how_the_others_seem() {
    let room = "latency 50ms\nset topology complete\nprotocol mail over swim\nnew 4\nrun 2s";
    let seems = |then| {
        let card = card(&format!("{room}\n{then}"), 8001);
        assert_eq!(
            (card.keeps_watch, &card.facts[..], &card.table[0].seems),
            (true, &[][..], &None)
        );
        card.table[3]
            .seems
            .as_ref()
            .map(|seems| (seems.is, !seems.is_mistaken, seems.suspected_for))
    };
    assert_eq!(seems(""), Some((Liveness::Alive, true, None)));
    assert_eq!(seems("kill 8001"), None, "a dead node has no opinion");
    assert_eq!(seems("kill 8004"), Some((Liveness::Alive, false, None)));
    assert_eq!(
        seems("kill 8004\nrun 4500ms"),
        Some((Liveness::Suspect, true, Some(2)))
    );
    assert_eq!(
        seems("kill 8004\nrun 20s"),
        Some((Liveness::Dead, true, None))
    );
    assert_eq!(
        seems("isolate 8004\nrun 20s"),
        Some((Liveness::Dead, false, None))
    );
    assert_eq!(seems("freeze 8004"), Some((Liveness::Alive, true, None)));
    assert_eq!(
        seems("freeze 8004\nrun 20s"),
        Some((Liveness::Dead, false, None))
    );
}

#[test]
fn a_row_shows_the_figure_by_which_the_detector_judges() {
    let evidence = |detector: &str, then: &str| {
        let room = format!(
            "latency 50ms\nset gossip 1s\nset topology complete\nprotocol mail over {detector}\nnew 3\nrun 9s\n{then}"
        );
        card(&room, 8001).table[2].seems.clone()?.evidence
    };
    let count = |then| evidence("heartbeat", then).expect("a count");
    assert_ne!(count(""), count("run 4s"));
    assert_eq!(count("kill 8003\nrun 2s"), count("kill 8003\nrun 4s"));
    assert!(evidence("phi", "").is_some_and(|phi| phi.starts_with("φ 0.")));
    assert!(evidence("phi", "kill 8003\nrun 5s").is_some_and(|phi| !phi.starts_with("φ 0.")));
    assert_eq!(evidence("phi deadline", ""), None);
    assert_eq!(evidence("swim", ""), None);
}

#[test]
fn under_every_protocol_the_log_has_what_the_node_sent() {
    for entry in crate::protocol::guide::entries() {
        let config = entry.applied_to(crate::protocol::ProtocolConfig::default());
        let lines = format!(
            "latency 300ms\nloss 20%\nset gossip 2s\nprotocol {config}\nnew ada\nnew 2 join ada\nrun 3s"
        );
        let run = played(&lines);
        for &id in run.members().ids() {
            let log = &card(&lines, id.0).log;
            let listed: usize = log
                .iter()
                .filter(|line| line.is_outgoing)
                .map(|line| line.messages.len())
                .sum();
            // Two equal messages to one node at one instant are listed once: joining and piggybacking send such twins.
            let links = run
                .network()
                .accounts()
                .filter(|(from, ..)| *from == Some(id));
            let riders: u64 = links.map(|(.., link)| link.riders.messages).sum();
            let sent = run.network().port_tally(id).sent as usize;
            assert!(
                (sent.saturating_sub(2)..=sent + riders as usize).contains(&listed)
                    || log.len() == crate::analysis::card_log::LINES_MAX,
                "{config}, {id}: {listed} of {sent}"
            );
        }
    }
}

#[test]
fn a_line_says_what_its_message_is_about() {
    let room = "latency 50ms\nset gossip 1s\nset topology complete\nnew ada:1 book Dune\nnew tod:2 join ada\nnew flo:3 join ada";
    for (protocol, then, expected) in [
        ("mail over swim", "kill flo", "to tod: ping-req flo, sent"),
        ("mail over swim", "kill flo", "to flo: ping, sent"),
        (
            "mail over swim",
            "kill flo",
            "to tod: ack + flo suspect, sent",
        ),
        (
            "mail over heartbeat",
            "",
            "to tod: heartbeats of 3 nodes, sent",
        ),
        (
            "scuttlebutt over everyone",
            "book ada Kim",
            "to flo: Kim, sent",
        ),
        ("crdt over everyone", "", "to tod: 3 books, sent"),
        ("plumtree", "book ada Kim", "ihave ada's book"),
        (
            "push-sum over everyone",
            "",
            "from tod: half of a sum, now ",
        ),
    ] {
        let lines = format!("protocol {protocol}\n{room}\nrun 4s\n{then}\nrun 4s");
        let all = [1, 2].map(|port| log(&card(&lines, port))).concat();
        assert!(
            all.iter().any(|line| line.contains(expected)),
            "{expected}: {all:#?}"
        );
    }
}

#[test]
fn a_card_has_its_answer_and_a_table_only_where_books_are_spread() {
    for (protocol, has_books, has_answer) in [
        ("flooding", true, false),
        ("crdt", true, true),
        ("push-sum", false, true),
    ] {
        let card = card(&format!("protocol {protocol}\nnew 3\nrun 1s"), 8001);
        assert_eq!(
            (card.has_books, card.answer.is_some(), card.facts.len()),
            (has_books, has_answer, 0),
            "{protocol}"
        );
    }
}

#[test]
fn a_mesh_and_a_tree_are_groups_of_peers() {
    for (protocol, labels) in [
        ("gossipsub degree 2 low 2 high 3", &["Mesh", "Others"][..]),
        ("plumtree", &["Tree", "Lazy"]),
        ("flooding", &[PEERS]),
    ] {
        let room = "latency uniform 50ms..150ms\nset topology complete\nset gossip 5s";
        let lines = format!("{room}\nprotocol {protocol} over fixed\nnew 8\nrun 20s");
        let card = card(&lines, 8001);
        let (found, sizes): (Vec<_>, Vec<_>) = groups(&card).into_iter().unzip();
        assert_eq!((&found[..], sizes.iter().sum()), (labels, 7), "{protocol}");
    }
}

#[test]
fn a_large_room_has_only_the_card_of_the_selected_node() {
    assert_eq!(cards("new 24", None).cards.len(), 24);
    assert_eq!(cards("new 25", None).cards.len(), 0);
    let cards = cards("new 25", Some(NodeId(8007)));
    let sizes = cards.contents().map(|card| (card.id, card.table.len()));
    assert_eq!(sizes.collect::<Vec<_>>(), [(NodeId(8007), 25)]);
}

const TRIANGLE: &str = "set gossip 1s\nlatency 100ms\nnew ada:81 book Dune\nnew tod:82 book Emma\nnew flo:83 book Ubik\n\
    link ada tod\nlink tod flo\nlink flo ada\nrun 5s";

fn log_of_tod(then: &str, focus: LogFocus) -> Vec<Rc<LogLine>> {
    let cards = focused(&format!("{TRIANGLE}\n{then}"), None, focus);
    cards.get(NodeId(82)).expect("it is there").log.clone()
}

#[test]
fn the_newest_event_comes_first_and_a_change_second_however_long_the_routine_lasts() {
    for time in ["5s", "30s", "10m"] {
        let then = format!("book ada Kim\nrun {time}");
        let log = log_of_tod(&then, LogFocus::default());
        let whole = card(&format!("{TRIANGLE}\n{then}"), 82);
        assert_eq!(log[0], whole.log[0]);
        assert_eq!((&*log[1].content, &*log[1].outcome), ("Kim", "new"));
    }
}

#[test]
fn no_message_has_two_lines() {
    let focus = LogFocus {
        book: Some((NodeId(81), 2)),
        ..LogFocus::default()
    };
    for tenths in 0..20 {
        let log = log_of_tod(&format!("book ada Kim\nrun {tenths}00ms"), focus.clone());
        let sent = Vec::from_iter(
            log.iter()
                .filter(|line| line.is_outgoing)
                .flat_map(|line| &line.messages),
        );
        assert_eq!(BTreeSet::from_iter(&sent).len(), sent.len(), "{log:?}");
        assert_eq!(
            BTreeSet::from_iter(log.iter().map(|line| line.id())).len(),
            log.len(),
            "{log:?}"
        );
    }
}

#[test]
fn the_first_round_of_the_followed_book_and_an_exchange_stay_in_the_log() {
    let focus = LogFocus {
        book: Some((NodeId(81), 2)),
        ..LogFocus::default()
    };
    let log = log_of_tod("book ada Kim\nrun 60s", focus);
    let outcomes: Vec<&str> = log[1..4].iter().map(|line| &*line.outcome).collect();
    assert_eq!(outcomes, ["duplicate", "sent", "new"]);

    let exchange = vec![(NodeId(82), NodeId(83), log[2].at)];
    let in_exchange = log_of_tod(
        "book ada Kim\nrun 3s",
        LogFocus {
            exchange,
            ..LogFocus::default()
        },
    );
    assert_eq!(in_exchange[1..3], log[2..4]);
}

#[test]
fn the_log_of_a_dead_node_ends_with_its_death() {
    let [sooner, later] =
        ["0s", "60s"].map(|time| log_of_tod(&format!("kill tod\nrun {time}"), LogFocus::default()));
    assert_eq!(sooner[0], later[0]);
    assert_eq!(later[0].content, "killed");
}

#[test]
fn a_lost_copy_stays_in_the_line_of_its_sender() {
    let log = log_of_tod("kill flo\nbook tod Kim\nrun 60s", LogFocus::default());
    assert_eq!((&*log[1].partner, &*log[1].outcome), ("ada, flo", "sent"));
    assert_eq!(log[1].fate.as_deref(), Some("1 of 2 undeliverable"));
}

#[test]
fn a_message_that_had_to_wait_stays_in_the_log_of_its_sender() {
    for then in ["", "thaw tod\nrun 1s", "kill tod"] {
        let lines = format!("protocol mail\n{LINE}\nfreeze tod\nbook ada Kim\nrun 1s\n{then}");
        assert!(
            log(&card(&lines, 81))[0].starts_with("to tod: Kim"),
            "{then}"
        );
    }
}

#[test]
fn the_first_sending_of_an_own_book_stays_in_the_log() {
    let log = log_of_tod("book tod Kim\nrun 60s", LogFocus::default());
    assert_eq!((log[1].is_outgoing, &*log[1].content), (true, "Kim"));
}

#[test]
fn a_dead_node_does_not_still_tell_rumors() {
    let tells = |port| {
        card("protocol rumor\nnew 3\nrun 1s\nkill 8001", port)
            .facts
            .concat()
            .contains("still tells")
    };
    assert_eq!([8001, 8002].map(tells), [false, true]);
}

#[test]
fn a_card_counts_only_the_rumors_that_the_node_will_send() {
    for protocol in ["rumor", "piggyback"] {
        // Ada gives the newcomer her favourite with a TTL for one hop. Only the newcomer's own favourite can travel.
        let lines = format!(
            "protocol {protocol}\nlatency 10ms\nset gossip 1h\nnew ada\nnew zoe join ada\nrun 1s"
        );
        let card = card(&lines, 8002);
        assert!(
            played(&lines).coverage().pairs().0 > 2,
            "{protocol}: Zoe has heard"
        );
        assert!(
            card.facts.concat().contains("still tells 1 rumor"),
            "{protocol}: {:?}",
            card.facts
        );
    }
}

#[test]
fn the_log_keeps_the_line_in_which_the_followed_book_arrived() {
    let changes = "book flo Emma\nrun 2s\n".repeat(crate::analysis::card_log::LINES_MAX);
    for protocol in ["flooding", "anti-entropy", "scuttlebutt"] {
        let lines = format!("protocol {protocol}\n{TRIANGLE}\nbook ada Kim\nrun 9s\n{changes}");
        let news = crate::analysis::news::News::newest(&played(&lines), NodeId(81));
        let focus = LogFocus {
            book: Some((NodeId(81), 2)),
            title: news.map(|news| news.book),
            ..LogFocus::default()
        };
        let cards = focused(&lines, None, focus);
        let news_of = |port| {
            let card = cards.get(NodeId(port)).expect("it is there");
            let line = card
                .log
                .iter()
                .find(|line| Some(line.id()) == card.news_line)?;
            Some(format!("{} {}", line.content, line.outcome))
        };

        assert_eq!(news_of(82).as_deref(), Some("Kim new"), "{protocol}");
        assert_eq!(news_of(81), None, "{protocol}");
    }
}

#[test]
fn a_log_gets_its_history_back_when_the_journal_does() {
    let whole = played("set gossip 1s\nnew 3\nrun 60s");
    let checkpoint = crate::simulation::CompactRun::new(&mut whole.clone(), 32, 4_096).restored();
    let log_after = |runs: &[&Simulation]| {
        let mut snapshotter = Snapshotter::default();
        let mut reader = CardReader::default();
        for run in runs {
            let snapshot = snapshotter.snapshot(run);
            reader.update_cards(run, &snapshot, &[], false, None);
        }
        log(reader.cards().get(NodeId(8001)).expect("it is there"))
    };

    assert_ne!(log_after(&[&checkpoint]), log_after(&[&whole]));
    assert_eq!(log_after(&[&checkpoint, &whole]), log_after(&[&whole]));
}

#[test]
fn peers_and_books_of_a_removed_node_are_marked() {
    let room = "set gossip 200ms\nset topology line\nlatency 10ms\nnew 3\nrun 2s\nkill 8003";
    let has_left = |lines: &str| {
        let card = card(lines, 8002);
        let peers = card.peers[0].people.iter().map(|peer| peer.has_left);
        let books = card.table.iter().map(|row| row.person.has_left);
        (Vec::from_iter(peers), Vec::from_iter(books))
    };
    assert_eq!(has_left(room), (vec![false; 2], vec![false; 3]));
    assert_eq!(
        has_left(&format!("{room}\nremove 8003")),
        (vec![false, true], vec![false, false, true])
    );
}

#[test]
fn a_large_room_has_whole_tables_on_its_open_cards_and_short_ones_on_those_that_are_listed() {
    let run = played("set topology complete\nnew 30\nrun until converged");
    let sizes = |lists_all| {
        let mut snapshotter = Snapshotter::default();
        let mut reader = CardReader::default();
        let snapshot = snapshotter.snapshot(&run);
        reader.update_cards(&run, &snapshot, &[NodeId(8009)], lists_all, None);
        let size = |port| {
            reader
                .cards()
                .get(NodeId(port))
                .map(|card| (card.table.len(), card.more_books))
        };
        [8009, 8030].map(size)
    };
    assert_eq!(sizes(false), [Some((30, 0)), None]);
    assert_eq!(sizes(true), [Some((30, 0)), Some((5, 25))]);
}

#[test]
fn a_card_with_a_short_table_does_not_list_who_seems_alive() {
    let run = played(
        "latency 50ms\nset gossip 1s\nset topology complete\nprotocol anti-entropy over swim\nnew 30\nrun 10s",
    );
    let mut snapshotter = Snapshotter::default();
    let mut reader = CardReader::default();
    let snapshot = snapshotter.snapshot(&run);
    reader.update_cards(&run, &snapshot, &[NodeId(8009)], true, None);

    let cards = reader.cards();
    let [whole, short] = [8009, 8030].map(|port| cards.get(NodeId(port)).expect("a card"));
    let lists_living = |card: &CardView| card.peers.iter().any(|group| group.label == "Alive");
    assert!(short.more_books > 0);
    assert!(lists_living(whole));
    assert!(!lists_living(short));
}
