use super::*;
use crate::analysis::snapshot::Snapshotter;
use crate::test_support::played;

/// Runs commands, the first `opening` of which count as the scenario's, and returns the caption.
fn said_after(opening: usize, lines: &str) -> Option<String> {
    let run = played(lines);
    let snapshot = Snapshotter::default().snapshot(&run);
    paused_caption(&run, &snapshot, opening, &|_| YOU)
}

fn said(lines: &str) -> String {
    said_after(0, lines).unwrap_or_default()
}

/// Five people in a ring who gossip every second; messages take 100 ms.
const FIVE: &str = "set gossip 1s\nset peers 0\nlatency 100ms\nnew ada:1 book Dune\nnew tod:2 book Emma\n\
    new flo:3 book Emma\nnew max:4 book Emma\nnew eve:5 book Emma\nlink ada tod\nlink tod flo\nlink flo max\n\
    link max eve\nlink eve ada";

/// A handwritten message, which ada passes on as messages 2 and 3.
const HAND: &str = "send ada {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \
        \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}";

#[rustfmt::skip]
const CASES: &[(&str, &str)] = &[
    ("partition ada,tod | flo", "You split the room: 3 sides, of 1, 2 and 2 nodes, cannot hear each other."),
    ("partition ada | tod,flo,max,eve", "You split the room: ada cannot hear the others or be heard by them."),
    ("run 1s\npartition ada,tod | flo,max,eve", "You split the room: ada and tod cannot hear the others or be heard by \
        them; 4 messages in flight between them cannot arrive while this lasts."),
    ("partition ada | tod | flo,max", "You split the room: 4 sides, of 1, 1, 1 and 2 nodes, cannot hear each other."),
    ("run 1s\npartition ada,tod | flo,max,eve\nheal", "You healed the network: everyone can talk again, and everyone knows everything."),
    ("cut ada -> tod", "You cut ada -> tod: tod cannot hear ada directly, only flo."),
    ("cut ada <-> tod", "You cut ada <-> tod: they cannot hear each other directly."),
    ("cut flo -> tod\ncut ada -> tod", "You cut ada -> tod: tod can hear nobody directly now."),
    ("isolate ada\ncut ada -> tod\nheal ada -> tod", "You healed ada -> tod: tod still cannot hear ada directly: ada is isolated."),
    ("cut ada -> tod\nheal ada -> tod", "You healed ada -> tod: tod can hear ada again."),
    ("run 1s\nisolate ada", "You isolated ada: nobody can hear it, and it can hear nobody; 2 messages in flight to it \
        or from it cannot arrive while this lasts."),
    ("freeze ada", "You froze ada: it neither sends nor receives, and messages wait for it; none are in flight to it."),
    ("run 1s\nfreeze ada", "You froze ada: it neither sends nor receives, and messages wait for it; 1 message is in flight to it."),
    ("run 1s\nfreeze", "You froze everyone: messages that arrive wait, and 4 messages are in flight."),
    ("freeze ada\nrun 3s\nthaw ada", "You thawed ada: it catches up on 21 messages."),
    ("freeze ada\nthaw ada", "You thawed ada: it continues where it stopped; no messages came in the meantime."),
    ("freeze\nrun 3s\nthaw", "You thawed everyone: they continue where they stopped; no messages came in the meantime."),
    ("run 1s\nkill ada", "You killed ada: messages that arrive are lost, and 1 message is in flight to it. \
        tod and eve still have it as a peer."),
    ("run 1s\nstop", "You killed everyone: messages that arrive are lost, and 4 messages are in flight."),
    ("freeze ada\nrun 3s\nkill ada", "You killed ada: messages that arrive are lost, and 2 messages are in flight to \
        it. 21 messages that waited for it are lost. tod and eve still have it as a peer."),
    ("kill ada\nrestart ada", "You restarted ada: it knows 1 of 5 favourites, its own included."),
    ("run 3s\nkill ada\nrestart ada", "You restarted ada: it knows 5 of 5 favourites, its own included."),
    ("run 3s\nkill ada\nrestart ada blank", "You restarted ada without table and peers: it knows 1 of 5 favourites, its own included."),
    ("kill ada\nkill tod\nrestart all", "You restarted everyone: nobody knows everything yet."),
    ("run 1s\nremove ada", "You removed ada for good: messages that arrive are lost, and 1 message is in flight to it. \
        tod and eve still have it as a peer."),
    ("remove all", "You removed everyone for good: messages that arrive are lost, and none are in flight."),
    ("new jim:9", "You created jim: nobody knows it yet, and it knows nobody."),
    ("new jim:9 join ada", "You created jim: nobody knows it yet, and it knows ada."),
    ("new 1", "You created kiran: nobody knows it yet, and it knows eve."),
    ("set topology ring\nnew 12", "You created 12 nodes: each knows 2 or 3 others."),
    ("run 3s\nbook ada Walden", "You gave ada a new favourite, \"Walden\": 1 of 5 nodes knows it."),
    ("book all Walden", "You gave everyone a new favourite, \"Walden\": nobody knows everything yet."),
    ("send ada {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}",
        "You told ada about 196.18.1.0:80's favourite, gatsby (version 0): it was news; ada passed it on to tod and eve."),
    ("send all {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \
        \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}", "You told 5 nodes the same thing. It was news to 5 of them."),
    ("join ada flo", "You made ada ask flo for peers: the question should reach flo at 0.100 s."),
    ("kill flo\njoin ada flo", "You made ada ask flo for peers: flo is dead and does not answer."),
    ("freeze flo\njoin ada flo", "You made ada ask flo for peers: flo is frozen and answers when it is thawed."),
    ("link ada flo", "You linked ada and flo: ada has 3 peers now, and flo has 3."),
    ("unlink ada tod", "You unlinked ada and tod: ada has 1 peer now, and tod has 1."),
    ("run 1s\nhold ada -> tod", "You held ada -> tod: messages sent there will wait."),
    ("hold ada -> tod", "You held ada -> tod: messages sent there will wait."),
    ("run 1s\nhold ada -> tod\nrelease ada -> tod", "You released ada -> tod: no messages were held there."),
    ("loss 30%", "You changed loss from 0% to 30%: this loses 30% of the messages on every link."),
    ("run 1s\nloss 10%\nloss 30%", "You changed loss from 10% to 30%: this loses 30% of the messages on every link; \
        the 4 messages already in flight are not affected."),
    ("loss 10%\nloss 10%", "You set loss to 10%, as before: this loses 10% of the messages on every link."),
    ("loss 10%\nloss default", "You changed loss from 10% to 0%: this loses 0% of the messages on every link."),
    ("loss 10% ada -> tod", "You set loss to 10%: this loses 10% of the messages on the link from ada to tod."),
    ("loss 10% ada -> tod\nloss default ada -> tod", "You undid the loss setting on the link from ada to tod."),
    ("latency uniform 20ms..200ms", "You changed latency from 100ms to uniform 20ms..200ms: this delays messages by \
        20ms to 200ms on every link."),
    ("duplicate 5%", "You changed duplication from 0% to 5%: this makes a second copy of 5% of the messages on every link."),
    ("bandwidth 64kB/s", "You changed bandwidth from off to 64kB/s: this limits the bandwidth to 64kB/s on every link; \
        up to 100 messages wait in line, and more are dropped."),
    ("order kept", "You changed order from free to kept: this keeps messages in order on every link."),
    ("latency cities\nplace ada Tokyo", "You put ada in Tokyo: a message takes 81ms to tod and 122ms to eve."),
    ("place ada Tokyo", "You put ada in Tokyo: distances have no effect yet; latency cities turns them on."),
    ("clock ada 30s", "You set ada's clock ahead by 30s: timeouts measured by this clock may expire at once."),
    ("slow ada 300ms", "You slowed ada down to 300ms per message: no messages are in flight to it."),
    ("slow ada 300ms\nrun 2s\nslow ada 400ms", "You slowed ada down to 400ms per message: 9 messages wait in line for \
        it, and 2 more are in flight."),
    ("slow ada 300ms\nslow ada off", "You made ada fast again: this lets ada handle messages at once."),
    ("slow all 300ms", "You slowed everyone down to 300ms per message: this makes every node need 300ms for each message."),
    ("drift ada +10%", "You made ada's clock drift by +10%: this makes the periods of ada 10% longer."),
    ("drift ada +10%\ndrift ada 0%", "You corrected ada's clock: its periods have the right length again."),
    ("lie ada version", "You made ada lie about the version: from now on it passes on news with a version that is too high."),
    ("lie ada version\nrun 1s\nhonest ada", "You made ada honest: 1 of its earlier messages is still in flight."),
    ("set ttl 4", "You changed TTL from 8 to 4: this lets new messages cross 4 links."),
    ("run 1s\nset ttl 4", "You changed TTL from 8 to 4: this lets new messages cross 4 links; the 4 messages already \
        in flight are not affected."),
    ("set gossip 1s", "You set gossip to 1s, as before: this makes every node gossip every 1s."),
    ("set gossip off", "You changed gossip from 1s to off: this stops nodes from gossiping by themselves."),
    ("set topology grid", "You changed topology from random 1 to grid: this applies to the next new COUNT, whose nodes it links as a grid topology."),
    ("every 10s for 3s isolate ada", "You scheduled every 10s for 3s isolate ada: it is schedule 1, and first acts at 10.000 s."),
    ("churn 6/min down 5s", "You scheduled churn 6/min down 5s: it is schedule 1, and first acts at 1.628 s."),
    ("flap ada up 2s down 1s", "You scheduled flap ada up 2s down 1s: it is schedule 1, and first acts at 2.000 s."),
    ("every 10s for 3s isolate ada\ncalm", "You ended all schedules: no schedules are left."),
    ("every 10s for 3s isolate ada\nflap tod up 2s down 1s\ncalm 1", "You ended schedule 1: 1 schedule is still active."),
    ("every 1010ms for 10ms isolate ada\nrun 1010ms", "At 1.010 s schedule 1 isolated ada: nobody can hear it, and it \
        can hear nobody; 2 messages in flight to it or from it cannot arrive while this lasts."),
    ("every 1s for 30ms isolate ada\nrun 1030ms", "At 1.030 s schedule 1 undid: isolate ada. Everyone can talk again, \
        and everyone knows everything."),
    ("every 500ms for 100ms freeze ada\nrun 500ms", "At 0.500 s schedule 1 froze ada: it neither sends nor receives, \
        and messages wait for it; none are in flight to it."),
    ("every 500ms for 100ms freeze ada\nrun 600ms", "At 0.600 s schedule 1 undid: freeze ada. It continues where it \
        stopped; no messages came in the meantime."),
    ("every 500ms kill ada\nrun 1s", "At 1.000 s schedule 1 had no effect: kill ada; ada is dead already; restart ada brings it back."),
    ("HAND\nmessage 2 drop", "You dropped message 2, 196.18.1.0:80's favourite, gatsby (version 0), on its way from ada to tod."),
    ("HAND\nmessage 2 hold", "You held message 2 on its way from ada to tod. It stays there until it is released."),
    ("HAND\nmessage 2 delay 50ms", "You delayed message 2 from ada to tod by 50ms. It should arrive at 0.150 s."),
    ("HAND\nmessage 2 deliver", "You delivered message 2 from ada to tod at once. ada told tod about 196.18.1.0:80's \
        favourite, gatsby (version 0): it was news; tod passed it on to flo."),
    ("HAND\nmessage 2 duplicate", "196.18.1.0:80's favourite, gatsby (version 0) was duplicated on its way from ada to \
        tod: message 2 and message 4."),
    ("HAND\nmessage 2 to flo", "You sent message 2 from ada to flo instead of tod. It should arrive at 0.100 s."),
    ("run 20s", "Everyone has known everything since 0.962 s; so far 600 messages: 20 brought news, 576 were repeats \
        and 4 were still in flight."),
    ("run 60s", "Everyone has known everything since 0.962 s; so far 1,800 messages: 20 brought news, 1,776 were \
        repeats and 4 were still in flight."),
    ("run 1050ms", "Everyone has known everything since 0.962 s; so far 30 messages: 20 brought news, 6 were repeats \
        and 4 were still in flight."),
    ("set gossip off\nrun 9s", "At 0.000 s you set gossip to off."),
];

#[test]
fn every_command_is_described_with_its_consequences() {
    let mut wrong = String::new();
    for (lines, says) in CASES {
        let said = said(&format!("{FIVE}\n{}", lines.replace("HAND", HAND)));
        if said != *says {
            wrong += &format!("{lines:?}, {said:?}\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn the_opening_commands_of_a_scenario_have_no_caption() {
    assert_eq!(said_after(13, FIVE), None);
    let deed = said_after(12, FIVE).unwrap_or_default();
    assert_eq!(
        deed,
        "You linked eve and ada: eve has 2 peers now, and ada has 2."
    );
}

#[test]
fn many_nodes_are_counted_and_not_named() {
    let lines = "set peers 0\nset topology ring\nnew 50\npartition 8001,8002,8003,8004 | 8005";
    assert_eq!(
        said(lines),
        "You split the room: 3 sides, of 1, 4 and 45 nodes, cannot hear each other."
    );
    let lines = "set peers 0\nset topology ring\nnew 50\npartition 8001..8025 | 8026..8050";
    assert_eq!(
        said(lines),
        "You split the room: 25 nodes and the other 25 cannot hear each other."
    );
}

#[test]
fn an_event_replaces_the_command_in_the_caption() {
    let said = said(&format!("{FIVE}\nfreeze ada\nrun 2s"));
    assert!(said.starts_with("At 1."), "{said}");
    assert!(!said.contains("froze"), "{said}");
}

#[test]
fn agreement_does_not_hide_frozen_nodes() {
    for (lines, frozen) in [
        ("freeze ada", ", but 1 node is frozen; so far"),
        (
            "poison Walden 500ms\nbook ada Walden",
            ", but 4 nodes are frozen; so far",
        ),
    ] {
        let said = said(&format!("{FIVE}\nrun 3s\n{lines}\nrun 5s"));
        assert!(said.contains(frozen), "{said}");
    }
}

#[test]
fn invisible_characters_of_a_title_are_left_out() {
    let said = said(&format!("{FIVE}\nbook ada \"\u{202e}enuD\""));
    assert!(
        said.contains("enuD") && !said.contains('\u{202e}'),
        "{said:?}"
    );
}

#[test]
fn the_node_with_most_false_alarms_is_named_with_its_fault() {
    let said = |text: &str| said_after(usize::MAX, text).expect("something is said");
    let room = "seed 5\nset topology complete\nset gossip 1s\nlatency 50ms\nprotocol mail over swim\nnew 20\n";
    assert_eq!(
        said(&format!("{room}slow 8007 400ms\nrun 50s")),
        "katherine has wrongly suspected others 57 times. \
         It is slow itself: it needs 400ms for each message, so it reads answers too late."
    );
    let healthy = said(&format!("{room}run 50s"));
    assert!(
        healthy.starts_with("Everyone has known everything"),
        "{healthy}"
    );
}

/// Five nodes that watch each other, and have heard all favourites.
const WATCHING: &str =
    "latency 50ms\nset topology complete\nprotocol flooding over swim\nnew 5\nrun 5s";

#[test]
fn under_a_failure_detector_a_silent_node_is_a_matter_of_suspicion() {
    for (lines, says) in [
        (
            "kill 8005",
            ". 4 nodes still think it is alive, until its silence raises suspicion.",
        ),
        (
            "kill 8005\nrun 300ms",
            " is dead, but nobody has noticed yet.",
        ),
        ("kill 8005\nrun 4500ms", " suspect it"),
        (
            "kill 8005\nrun 30s",
            " is dead: 4 nodes have declared it dead.",
        ),
        (
            "freeze 8005\nrun 30s",
            " is only frozen: 4 nodes have declared it dead.",
        ),
        (
            "freeze 8005\nrun 2s\nthaw 8005\nrun 9s",
            " is back, and nobody suspects it.",
        ),
        (
            "freeze 8005\nthaw 8005\nrun 1s",
            " is back, and nobody suspects it.",
        ),
        (
            "kill 8005\nrun 30s\nbook 8001 Kim\nrun 9s",
            "Every running node has known everything",
        ),
    ] {
        let said = said(&format!("{WATCHING}\n{lines}"));
        assert!(said.contains(says), "{lines}: {said}");
    }
}
