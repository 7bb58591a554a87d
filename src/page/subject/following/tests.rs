//! Tests of what is followed, and of when the nodes change seats.

use super::*;
use crate::analysis::snapshot::Snapshotter;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::test_support::{give, played};

struct Watched {
    run: Simulation,
    snapshotter: Snapshotter,
    follower: Follower,
}

impl Watched {
    fn new(lines: &str) -> Self {
        let run = played(&format!("set gossip 1s\nlatency 100ms\nset ttl 9\n{lines}"));
        Self {
            run,
            snapshotter: Snapshotter::default(),
            follower: Follower::default(),
        }
    }

    /// Returns the port of the followed origin after an update.
    fn origin(&mut self, cue: Cue) -> Option<u32> {
        let snapshot = self.snapshotter.snapshot(&self.run);
        self.follower.update(&self.run, &snapshot, cue);
        Some(self.follower.followed()?.audience.news.origin.0)
    }

    fn rings(&mut self, cue: Cue) -> Option<Rc<Rings>> {
        self.origin(cue);
        self.follower.followed()?.rings.clone()
    }

    fn pass(&mut self, millis: u64) {
        self.run
            .run_until(self.run.now() + Span::from_millis(millis), u64::MAX);
    }
}

#[test]
fn a_rumor_shows_a_ttl_that_may_run_out() {
    for (ttl, followed, title) in [
        (3, None, "Kim"),
        (2, None, "Kim, TTL 2"),
        (2, Some(NodeId(8001)), "TTL 2"),
    ] {
        let run = played(&format!(
            "latency 5s\nset gossip 1s\nset topology line\nset ttl {ttl}\nnew 4\nbook 8001 Kim\nrun 2s"
        ));
        assert!(
            playground_titles(&run, followed)
                .iter()
                .any(|(_, it)| it == title),
            "{title}"
        );
    }
}

#[test]
fn above_twelve_nodes_the_latest_change_is_followed_or_else_the_first_favourite() {
    for (lines, origin) in [
        ("new 12", None),
        ("new 13", Some(8001)),
        ("new 13\nkill 8001", Some(8002)),
        ("new 13\nbook 8007 Emma\nfreeze 8002", Some(8007)),
        ("protocol push-sum\nnew 13", None),
    ] {
        assert_eq!(Watched::new(lines).origin(Cue::Time), origin, "{lines}");
    }
}

#[test]
fn a_room_that_is_only_watched_follows_a_change_once_the_news_has_settled() {
    let mut room = Watched::new("new 13\nrun 1s");
    room.origin(Cue::Time);
    assert_eq!(room.origin(Cue::Settled), Some(8001), "nothing is newer");
    give(&mut room.run, "book 8005 Emma");
    assert_eq!(
        [Cue::Time, Cue::Settled].map(|cue| room.origin(cue)),
        [Some(8001), Some(8005)]
    );
}

#[test]
fn chosen_news_is_followed_in_a_small_room_until_the_run_is_before_it() {
    let mut room = Watched::new("new 5\nrun 1s");
    let before = room.run.clone();
    give(&mut room.run, "book 8002 Emma");
    room.follower.choice = Choice::News(News::newest(&room.run, NodeId(8002)).expect("a node"));
    assert_eq!(room.origin(Cue::Time), Some(8002));
    room.run = before;
    assert_eq!(room.origin(Cue::Time), None);
}

#[test]
fn nodes_keep_their_seats_while_the_protocol_changes_their_links() {
    let mut room = Watched::new("protocol flooding over cyclon\nnew 31\nrun 3s\nbook 8001 Emma");
    let first = room.rings(Cue::Time).expect("rings");
    let links = Rc::clone(&room.follower.links);
    room.pass(3_000);
    assert!(Rc::ptr_eq(&first, &room.rings(Cue::Time).expect("rings")));
    assert_ne!(room.snapshotter.snapshot(&room.run).links, links);
}

#[test]
fn where_all_know_all_there_are_no_rings() {
    for lines in [
        "protocol flooding over everyone\nnew 31",
        "set topology complete\nnew 31",
    ] {
        let mut room = Watched::new(lines);
        assert_eq!(
            (room.origin(Cue::Time), room.rings(Cue::Time)),
            (Some(8001), None),
            "{lines}"
        );
    }
}
