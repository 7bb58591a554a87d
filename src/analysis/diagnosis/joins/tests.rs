//! Tests of requests to join that fail, and of their repeats.

use super::advice;
use crate::analysis::diagnosis::goals::standstill;
use crate::simulation::Goal;
use crate::test_support::played;

const ROOM: &str = "new ada\nnew bob join ada\nnew cyd join ada\nrun 10s";
const LOST_JOIN: &str = "loss 100% to ada\nnew jimmy join ada\nrun 1ms\nloss 0% to ada";

#[test]
fn a_newcomer_gets_in_after_a_long_outage_only_if_it_asks_again() {
    for membership in ["introducer", "swim", "cyclon"] {
        for (setting, gets_in) in [("on", true), ("off", false)] {
            let run = played(&format!(
                "set peers 2\nset retry-join {setting}\nprotocol flooding over {membership}\nset topology complete\nnew 6\nrun 10s\n\
                 new jimmy\nisolate jimmy\njoin jimmy 8001\nrun 40s\nheal\nrun 40s"
            ));
            assert_eq!(
                run.is_reached(Goal::Agreement),
                gets_in,
                "{membership}, {setting}"
            );
            assert_eq!(advice(&run).is_none(), gets_in, "{membership}, {setting}");
        }
    }
}

#[test]
fn by_default_a_newcomer_whose_request_is_lost_gets_in() {
    assert!(
        played(&format!("set peers 2\n{ROOM}\n{LOST_JOIN}\nrun 20s")).is_reached(Goal::Agreement)
    );
}

#[test]
fn a_request_that_is_answered_in_time_is_not_repeated() {
    for membership in ["introducer", "swim", "memberlist"] {
        let sent = |setting| {
            let lines = format!(
                "set retry-join {setting}\nprotocol flooding over {membership}\nnew ada\nnew 9 join ada\nrun 5s"
            );
            played(&lines).summary().sent
        };
        assert_eq!(sent("on"), sent("off"), "{membership}");
    }
}

#[test]
fn a_newcomer_that_the_user_has_unlinked_stops_asking() {
    let run = played(&format!("{ROOM}\n{LOST_JOIN}\nunlink jimmy ada\nrun 20s"));
    assert_eq!(run.members().values().last().unwrap().node.peers(), []);
}

#[test]
fn a_lost_request_is_named_with_the_setting_that_mends_it() {
    let lines = format!("set peers 2\nset retry-join off\n{ROOM}\n{LOST_JOIN}\nrun 20s");
    let sentence = "jimmy wants to join through ada, but the request or its answer was lost, and retry-join is off; \
                    set retry-join on lets newcomers ask again";

    assert_eq!(advice(&played(&lines)).unwrap(), sentence);
    assert!(
        standstill(&played(&lines))
            .map(|it| it.sentence)
            .unwrap()
            .ends_with(sentence)
    );
    assert!(played(&format!("{lines}\nset retry-join on\nrun 10s")).is_reached(Goal::Agreement));
}

#[test]
fn a_join_through_a_dead_node_leads_to_another_introducer() {
    let lines = format!("{ROOM}\nkill ada\nnew jimmy join ada");
    assert_eq!(
        advice(&played(&lines)).unwrap(),
        "jimmy wants to join through ada, but ada is dead; join jimmy bob asks a running node"
    );
    assert!(played(&format!("{lines}\njoin jimmy bob\nrun 10s")).is_reached(Goal::Agreement));
}

#[test]
fn a_newcomer_that_is_in_or_on_its_way_gets_no_warning() {
    for lines in [
        format!("{ROOM}\nnew jimmy join ada"),
        format!("protocol flooding over cyclon\n{ROOM}\nnew jimmy join ada"),
        format!("{ROOM}\n{LOST_JOIN}\nrun 20s"),
        format!("set peers 2\n{ROOM}\n{LOST_JOIN}\nlink jimmy bob\nrun 20s"),
        format!("{ROOM}\nkill ada\nkill bob\nrestart bob\nrun 20s"),
    ] {
        assert_eq!(advice(&played(&lines)), None, "{lines}");
    }
}

#[test]
fn a_cluster_that_has_never_formed_is_named_with_the_command_that_forms_it() {
    let lines = "protocol piggyback over swim\nnew 24\nrun 30s";
    let sentence = advice(&played(lines)).unwrap();
    assert!(
        sentence.contains("knows only 2 of the 23 others"),
        "{sentence}"
    );
    assert!(
        sentence.ends_with("; join 8002..8024 8001 forms the cluster"),
        "{sentence}"
    );

    let formed = played(&format!("{lines}\njoin 8002..8024 8001\nrun 60s"));
    assert!(
        formed
            .members()
            .values()
            .all(|member| member.node.peers().len() == 23)
    );
    assert_eq!(advice(&formed), None);
}
