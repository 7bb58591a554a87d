//! The library as other crates use it: the manual's examples, and a protocol of their own under the simulator's faults.

use watercooler::{
    Command, CustomPacket, CustomProtocol, Host, NodeId, Room, Simulation, Span, Status,
};

mod manual;

/// A node sends its news to a random peer, and repeats it on a timer until an answer comes.
#[derive(Clone, Debug, Default)]
struct Insistent {
    asked: Option<NodeId>,
    answers: u32,
    highest_version: u64,
}

impl CustomProtocol for Insistent {
    fn name(&self) -> &str {
        "insistent"
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        self.asked = node.random_peers(1).first().copied();
        self.timer(0, node);
    }

    fn timer(&mut self, number: u32, node: &mut Host<'_, '_>) {
        if let Some(peer) = self.asked {
            node.send(
                peer,
                CustomPacket::new("a digest").with_rumors(node.rumors()),
            );
            node.set_timer(Span::from_millis(300), number + 1);
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        let versions = packet.rumors.iter().map(|rumor| rumor.version);
        self.highest_version = versions.fold(self.highest_version, u64::max);
        let news = packet
            .rumors
            .iter()
            .filter(|rumor| node.learn(rumor))
            .count();
        match from {
            Some(from) if packet.name == "a digest" => {
                node.send(from, CustomPacket::new("a receipt").with_data([news as u8]));
            }
            Some(_) if packet.data.len() == 1 => {
                self.asked = None;
                self.answers += 1;
            }
            _ => {}
        }
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        vec![("answers", self.answers.to_string())]
    }
}

fn room() -> Room {
    let mut room = Room::new(3).with_protocol(Insistent::default());
    room.tell("loss 30%\nnew 6").expect("six nodes");
    room
}

/// Returns how many of the others' favourites each node knows.
fn known(room: &Room) -> Vec<usize> {
    let known = |name: &str| {
        let others = room.names().filter(|other| *other != name);
        others
            .filter(|other| room.knows(name, other).is_some())
            .count()
    };
    room.names().map(known).collect()
}

#[test]
fn a_protocol_of_another_crate_spreads_news_despite_loss() {
    let mut room = room();
    room.run("until converged")
        .expect("it repeats what was lost");
    assert_eq!(known(&room), [5; 6]);
    assert_eq!(room.now().to_string(), "6.579093s");
    assert_eq!(room.fingerprint().to_string(), "5b3ba5ee6b8e1e0e");
    assert_eq!(room.invariants().violations().count(), 0);
}

#[test]
fn a_partition_holds_until_it_is_healed() {
    let mut room = room();
    room.tell("partition 8001..8003 | 8004..8006\nrun 30s")
        .expect("two halves");
    assert_eq!(known(&room), [2; 6]);
    room.tell("heal\nrun until converged").expect("one room");
    assert_eq!(known(&room), [5; 6]);
}

#[test]
fn going_back_and_forking_include_the_state_of_the_protocol() {
    let mut room = room();
    room.run("10s").expect("ten seconds");
    let mut fork = room.clone();
    let before = room.fingerprint();
    room.run("10s").expect("ten more");
    assert_ne!(room.fingerprint(), before);
    let mut earlier = room.at("10s").expect("it has passed");
    assert_eq!(earlier.fingerprint(), before);
    for other in [&mut fork, &mut earlier] {
        other.run("10s").expect("ten more");
        assert_eq!(other.fingerprint(), room.fingerprint());
        let answers =
            |room: &Room| Vec::from_iter(room.states::<Insistent>().map(|(_, it)| it.answers));
        assert_eq!(answers(other), answers(&room));
    }
    assert!(
        room.at("30s")
            .is_err_and(|why| why.to_string() == "the room has reached 20s, and not yet 30s")
    );
}

#[test]
fn the_log_names_the_protocol_and_its_packets() {
    let mut room = Room::new(3);
    room.tell("new 6").expect("six nodes");
    let mut room = room.with_protocol(Insistent::default());
    room.run("5s").expect("five seconds");
    let log: Vec<String> = room.log().collect();
    for words in ["custom insistent", "a digest with ", "a receipt"] {
        assert!(
            log.iter().any(|line| line.contains(words)),
            "{words}: {log:#?}"
        );
    }
    let bytes = room.network().tally_of_bytes();
    assert!(bytes.sent > 0, "the packets have sizes");
}

#[test]
fn a_recording_is_refused_where_its_protocol_is_missing() {
    let mut room = room();
    room.run("5s").expect("five seconds");
    let recording = room.recording();
    let again = Room::new(1)
        .with_protocol(Insistent::default())
        .replay(&recording);
    assert_eq!(
        again.expect("it has the protocol").fingerprint(),
        room.fingerprint()
    );
    let refused = Simulation::replay(&recording).expect_err("it has no such protocol");
    assert_eq!(
        refused.to_string(),
        "at 0s protocol custom@1 insistent: this run needs the protocol insistent, which is part of another program; open the run there"
    );
    let script = Room::new(3)
        .tell(&recording.to_script())
        .expect_err("neither has this room");
    assert!(
        script
            .to_string()
            .contains("this run needs the protocol insistent"),
        "{script}"
    );
}

#[test]
fn a_liar_falsifies_the_favourites_in_custom_packets() {
    let mut room = room();
    room.tell("set refute off\nlie 8001 version\nrun 20s")
        .expect("it lies");
    let versions = room
        .states::<Insistent>()
        .map(|(_, node)| node.highest_version);
    assert!(versions.max() > Some(1), "nobody has picked a second book");
}

#[test]
fn a_room_answers_by_name() {
    let mut room = Room::new(1);
    let lines = "set peers 0\nnew ada\nnew bob\nnew cyd\nlink ada bob\nfreeze bob\nkill cyd";
    room.tell(lines).expect("three nodes");
    assert_eq!(
        ["ada", "bob", "cyd", "dee"].map(|name| room.status(name)),
        [
            Some(Status::Up),
            Some(Status::Frozen),
            Some(Status::Dead),
            None
        ]
    );
    let peers = |name| {
        Vec::from_iter(
            room.peers(name)
                .iter()
                .map(|id| room.directory().label(*id).to_string()),
        )
    };
    assert_eq!(peers("ada"), ["bob"]);
    assert_eq!(peers("dee"), [""; 0]);
}

#[test]
fn a_command_is_one_line_without_a_time() {
    let command: Command = "new  jimmy:81".parse().expect("a command");
    assert_eq!(command.to_string(), "new jimmy:81");
    for line in ["", "run 5s", "at 5s kill ada"] {
        let refusal = "write one command without a time, like kill ada";
        assert_eq!(line.parse::<Command>(), Err(refusal.to_owned()), "{line}");
    }
    let refusal = "kil ada".parse::<Command>().expect_err("no command");
    assert!(refusal.ends_with("did you mean kill?"), "{refusal}");
}
