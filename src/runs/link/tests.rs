use super::*;
use crate::command::Command;
use crate::runs::scenario::SCENARIOS;
use crate::test_support::sessions::{begin, command, finished, ms, pass};

fn recording(text: &str) -> Recording {
    finished(text).recording()
}

/// Opens a link as the page does, and runs to its moment.
fn open(link: &str) -> Simulation {
    let link = Link::decode(link).expect("a good link");
    let mut room = link.begin().expect("it can be followed");
    if let Some(moment) = link.moment {
        room.run_to(moment).expect("it can be reached");
    }
    room.simulation
}

#[test]
fn a_link_to_a_moment_opens_as_the_same_run() {
    for lines in [
        "seed 5\nset topology ring\nnew 6\nrun 3s\nkill 8002\nrun 2s",
        "new 3\nlatency 0s\nset gossip 100ms\nrun 1s\nfreeze 8001\nbook 8002 \"# \\\" \u{1f4da}\"\nrun 1s",
        "run 1s",
    ] {
        let recording = recording(lines);
        let link = Link::to(&recording, Extent::Moment, None);
        let there = open(&link.encode());
        let here = Simulation::replay(&recording).expect("a good recording");
        assert_eq!(there.summary(), here.summary(), "{lines}");
    }
}

#[test]
fn a_link_contains_only_the_difference_to_a_built_in_scenario() {
    let scenario = &SCENARIOS[0];
    let mut room = set_up_of(Some(scenario), &[], Seed(4)).expect("it has no newer versions");
    pass(&mut room, ms(2_000));
    room.simulation
        .apply(&command("freeze"))
        .expect("all are up");
    let recording = room.simulation.recording();
    let whole = Link::to(&recording, Extent::Moment, Some(8002));
    assert_eq!(whole.scenario.map(|s| s.slug), Some("first-rumor"));
    assert_eq!(whole.commands.len(), 1);
    assert_eq!(
        (whole.moment, whole.selected),
        (Some(recording.end), Some(8002))
    );
    assert!(whole.encode().len() < 120, "{}", whole.encode());
    let commands = Link::to(&recording, Extent::Commands, Some(8002));
    assert_eq!(
        (commands.commands.len(), commands.moment, commands.selected),
        (1, None, None)
    );
    assert_eq!(commands.end, Some(recording.end));
    let setup = Link::to(&recording, Extent::Setup, Some(8002));
    assert_eq!(
        (setup.scenario.map(|s| s.slug), setup.commands.len()),
        (Some("first-rumor"), 0)
    );
}

#[test]
fn without_a_scenario_the_set_up_is_every_command_before_time_passes() {
    let link = Link::to(
        &recording("new 3\nset ttl 3\nrun 1s\nstop"),
        Extent::Setup,
        None,
    );
    assert_eq!((link.scenario, link.commands.len()), (None, 2));
}

/// Every link that was ever written must still open.
#[test]
fn old_links_open() {
    for (link, fingerprint) in [
        (
            "w1.Zmlyc3QtcnVtb3IKNAo1LjVzCi0.c392dc00",
            "066b78c9653c6f58",
        ),
        (
            "w1.ZmlmdHktcGVvcGxlCjUwCjUuNXMKLQ.e8049331",
            "d191de4089171e76",
        ),
        (
            "w1.LQo1CjUuNXMKLQowcyBzZXQgdG9wb2xvZ3kgcmluZwowcyBuZXcgNgozcyBraWxsIDgwMDIKNXMgZnJlZXplCjVzIHNlbmQgO\
             DAwMSB7InV1aWQiOiJhc2RpamZhb2pmMzIzMiIsImFkZHJlc3MiOiIxOTYuMTguMS4wIiwicG9ydCI6IjgwIiwidmVyc2lvbiI6M\
             CwidHRsIjo0LCJwYXlsb2FkIjoiYm9va25hbWUifQ.60c3fed3",
            "fa80b31af12a3c1a",
        ),
    ] {
        assert_eq!(open(link).fingerprint().to_string(), fingerprint, "{link}");
    }
}

fn refused(link: &str) -> String {
    Link::decode(link).expect_err(link).0
}

fn with_text(text: &str) -> String {
    format!("w1.{}.{}", BASE64.encode(text), checksum(1, text))
}

#[test]
fn a_text_that_is_no_link_is_refused_with_the_reason() {
    let good = Link::to(&recording("new 3\nrun 1s"), Extent::Moment, None).encode();
    assert_eq!(
        refused(""),
        "this is not a link to a run; a link has w3. after the #, or commands like new 12"
    );
    assert_eq!(refused("hello"), refused(""));
    assert_eq!(refused("w1"), refused(""));
    assert_eq!(
        refused(&good.replacen("w3", "w4", 1)),
        "the link has version 4, and this Watercooler reads versions up to 3; reload the page, or ask for the run as a file"
    );
    for cut in [&good[..good.len() - 9], &format!("{good}.")] {
        assert_eq!(refused(cut), "the link is cut off; copy it whole");
    }
    assert_eq!(
        refused(&"x".repeat(CHARS_MAX + 1)),
        "the link is 200001 characters long; the limit is 200000; ask for the run as a file"
    );
    let mut damaged = good.clone().into_bytes();
    damaged[10] ^= 1;
    let damaged = String::from_utf8(damaged).expect("still text");
    for damaged in [&good[..good.len() - 1], "w1.!!!.00000000", &damaged] {
        assert_eq!(
            refused(damaged),
            "the link is damaged; copy it again, whole"
        );
    }
}

#[test]
fn the_content_is_checked_even_if_the_checksum_is_right() {
    for (text, sentence) in [
        (
            "nowhere\n1\n-\n-",
            "the link begins with a scenario that is not here, \"nowhere\"; reload the page",
        ),
        ("-", "the link does not say its seed; ask for it again"),
        (
            "-\nx\n-\n-",
            "the seed in the link is \"x\", but must be a whole number",
        ),
        (
            "-\n1\nsoon\n-",
            "the moment in the link: soon is not a time; write it like 500ms, 2.5s or 3m",
        ),
        (
            "-\n1\n-\nada",
            "the node in the link is \"ada\", but must be a port",
        ),
        (
            "-\n1\n-\n-\n0s kil ada",
            "command 1 of the link: there is no command kil; did you mean kill?",
        ),
        (
            "-\n1\n-\n-\n0s run 5s",
            "command 1 of the link: it should be like: 2.5s kill ada",
        ),
        (
            "-\n1\n-\n-\n",
            "command 1 of the link: something is missing here: a time, like 2.5s",
        ),
        (
            "-\n1\n-\n-\n2s stop\n1s stop",
            "command 2 of the link comes before the one above it",
        ),
        (
            "-\n1\n5s x\n-",
            "the moment in the link is \"5s x\", but should be like 5s, or 5s 2",
        ),
    ] {
        assert_eq!(refused(&with_text(text)), sentence, "{text:?}");
    }
    for (text, sentence) in [
        (
            "-\n1\n-\n-",
            "the link does not say how far the run went; ask for it again",
        ),
        (
            "-\n1\n-\n-\nnever",
            "the end in the link: never is not a time; write it like 500ms, 2.5s or 3m",
        ),
        (
            "first-rumor 00000000\n1\n-\n-\n-",
            "the link begins with the scenario first-rumor in the edition of another version of Watercooler, \
             \"00000000\"; reload the page, or ask for the run as a file",
        ),
        (
            "first-rumor\n1\n-\n-\n-",
            "the link begins with the scenario first-rumor in the edition of another version of Watercooler, \"\"; \
             reload the page, or ask for the run as a file",
        ),
    ] {
        assert_eq!(refused(&sealed(text)), sentence, "{text:?}");
    }
}

// -- links last --

/// Links written by each version.
fn pinned() -> impl Iterator<Item = &'static str> {
    let all = [include_str!("../../../tests/data/links/w1.txt")];
    let lines = all.into_iter().flat_map(str::lines);
    lines.map(|line| line.split(' ').next().expect("a link"))
}

/// Formats a command in an equivalent wording that nothing writes today, as an older or newer version
/// may.
fn reworded(given: &TimedCommand) -> String {
    let line = given.command.to_string();
    let line = match line.as_str() {
        "stop" => "kill all".to_owned(),
        "freeze" | "thaw" => format!("{line} all"),
        _ => line.replacen(' ', "  ", 1),
    };
    let moment = given.moment;
    match (moment.at.as_micros() % 1_000, moment.events) {
        (0, None) => format!("{}ms   {line}", moment.at.as_micros() / 1_000),
        _ => format!("{moment}   {line} # so it was"),
    }
}

#[test]
fn the_wording_of_commands_does_not_change_a_link() {
    let mut others = 0;
    for link in pinned() {
        let read = Link::decode(link).expect(link);
        let in_other_words = sealed(&read.to_text(&reworded));
        others += usize::from(in_other_words != read.encode());
        assert_eq!(Link::decode(&in_other_words).as_ref(), Ok(&read), "{link}");
        assert_eq!(Link::decode(&read.encode()), Ok(read), "{link}");
    }
    assert!(others > 60, "only {others} differ in wording");
    let by_hand = Link::decode(&with_text("-\n01\n2.0s\n08001\n0s   freeze  all"));
    let read = by_hand.expect("all of it is known");
    assert_eq!(
        (
            read.seed,
            read.selected,
            read.commands[0].command.to_string()
        ),
        (Seed(1), Some(8001), "freeze".to_owned())
    );
}

#[test]
fn a_link_contains_the_protocol_versions_of_its_scenario() {
    let watched = Scenario {
        slug: "watched",
        text: "protocol flooding over swim\nnew 3\nrun 1s\n",
    };
    let editions = Editions {
        offered: &[watched],
        former: &[],
    };
    let setup = begin(watched.text).recording();
    let link = Link::to_one_of(&editions, &setup, Extent::Setup, None);
    assert_eq!(link.versions, versions_of(&watched));
    let corrected = |versions: &[&str]| {
        let versions = versions.iter().map(ToString::to_string).collect();
        let link = Link {
            versions,
            ..link.clone()
        };
        let read = Link::decode_with(&editions, &link.encode());
        assert_eq!(read.as_ref(), Ok(&link));
        let given = link.begin()?.simulation.recording().commands;
        let Command::Protocol(choice) = &given[0].command else {
            panic!("{given:?}");
        };
        Ok(choice.corrected().count())
    };
    assert_eq!(corrected(&["swim@1"]), Ok(1));
    assert!(
        corrected(&["swim@99"]).is_err_and(|LinkError(why)| why.contains("version 99 of swim"))
    );
}

/// The built-in scenarios, with `edit` applied to the text of each.
fn edited(edit: impl Fn(&str) -> String) -> Vec<Scenario> {
    let edited = SCENARIOS.iter().map(|scenario| Scenario {
        text: Box::leak(edit(scenario.text).into_boxed_str()),
        ..*scenario
    });
    edited.collect()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn editing_a_scenario_breaks_no_link() {
    let with_a_setting = edited(|text| {
        format!("{text}set cache 77\n").replacen("\nrun ", "\nset cache 77\nrun ", 1)
    });
    let emptied = edited(|text| format!("set cache {}\nnew 2\nrun 1s\n", text.len()));
    for offered in [&with_a_setting, &emptied] {
        let editions = Editions {
            offered,
            former: SCENARIOS,
        };
        let forgetful = Editions {
            offered,
            former: &[],
        };
        for link in pinned() {
            let read = Link::decode(link).expect(link);
            assert_eq!(Link::decode_with(&editions, link).as_ref(), Ok(&read));
            let again = sealed(&read.to_text(&canonical));
            assert_eq!(Link::decode_with(&editions, &again).as_ref(), Ok(&read));
            // Without the former text, the link is refused.
            if let Some(scenario) = read.scenario {
                let refused = Link::decode_with(&forgetful, link).expect_err(link).0;
                let says = format!(
                    "the scenario {} in the edition of another version",
                    scenario.slug
                );
                assert!(refused.contains(&says), "{refused}");
            }
        }
        // New links refer to the edited scenarios.
        let mut room = set_up_of(offered.first(), &[], Seed(4)).expect("it has no newer versions");
        pass(&mut room, ms(2_000));
        let recording = room.simulation.recording();
        let link = Link::to_one_of(&editions, &recording, Extent::Moment, None);
        assert_eq!(link.scenario, offered.first().copied());
        let text = sealed(&link.to_text(&canonical));
        assert_eq!(Link::decode_with(&editions, &text), Ok(link));
        assert!(
            Link::decode(&text).is_err(),
            "the current scenario does not have it"
        );
    }
}

#[test]
fn changing_the_story_does_not_change_the_edition() {
    let retold = edited(|text| {
        format!(
            "# Another title\n#\n# Another story.\n\n{}",
            text.replace("seed 4", "seed  5")
        )
    });
    for (retold, scenario) in retold.iter().zip(SCENARIOS) {
        assert_eq!(retold.edition(), scenario.edition(), "{}", scenario.slug);
    }
    assert!(SCENARIOS.iter().all(|scenario| {
        let first = FIRST_EDITIONS
            .iter()
            .find(|(slug, _)| *slug == scenario.slug);
        first.is_none_or(|(_, edition)| *edition == scenario.edition())
            || crate::runs::scenario::FORMER
                .iter()
                .any(|former| former.slug == scenario.slug)
    }));
}

#[test]
fn a_moment_between_two_commands_of_one_instant_has_the_number_given() {
    let recording = recording("new 3\nrun 1s\nfreeze 8001\nfreeze 8002\nthaw 8001\nrun 1s");
    let link = Link::to(&recording, Extent::Commands, None);
    assert_eq!((link.moment, link.given), (None, None));
    let at = recording.commands[1].moment;
    let amid = link.clone().stopped_at(at, 3, None);
    assert_eq!((amid.moment, amid.given), (Some(at), Some(3)));
    assert_eq!(Link::decode(&amid.encode()), Ok(amid));
    let later = link.stopped_at(recording.end, 4, Some(8003));
    assert_eq!((later.given, later.selected), (None, Some(8003)));
}

#[test]
fn a_link_with_failing_commands_runs_without_them() {
    let link = Link::decode(&with_text(
        "-\n1\n5s\n-\n0s new 2\n1s kill 9999\n2s kill 8001",
    ))
    .expect("well written");
    let mut room = link.begin().expect("its first command can be given");
    let refused = room
        .run_to(link.moment.expect("it has one"))
        .expect_err("there is no node 9999");
    assert!(
        refused
            .sentence
            .starts_with("at 1s kill 9999 failed: there is no node on port 9999"),
        "{refused}"
    );
    assert_eq!(room.simulation.now(), ms(1_000));
    assert_eq!(room.run_to(link.moment.expect("it has one")), Ok(()));
    assert_eq!(room.simulation.now(), ms(5_000));
    let again = Link::to(&room.recording(), Extent::Commands, None);
    assert_eq!(again.commands, link.commands, "it keeps them all");
}

#[test]
fn the_address_before_a_link_does_not_matter() {
    let link = Link::to(&recording("new 3\nrun 1s"), Extent::Moment, Some(8001));
    let text = link.encode();
    for address in ["", "#", "https://example.org/some/where/?present=1#", "  "] {
        assert_eq!(Link::decode(&format!("{address}{text}")), Ok(link.clone()));
    }
}

#[test]
fn a_link_can_be_written_by_hand() {
    let room = "new 12; loss 20%";
    for link in [
        "new 12; loss 20%",
        "#new 12; loss 20%",
        "#new%2012;%20loss%2020%",
        "new%2012%3B%20loss%2020%25",
        "https://example.org/some/where/?embed=1#new%2012;%20loss%2020%",
    ] {
        assert_eq!(commands(link).as_deref(), Some(room), "{link}");
    }
    for (link, text) in [
        (
            "new%20jos%C3%A9%0Aburst%2020%%203",
            "new jos\u{e9}\nburst 20% 3",
        ),
        ("new%203%0A# and more", "new 3\n# and more"),
        ("#kil ada", "kil ada"),
        ("#new%20%FF", "new \u{fffd}"),
    ] {
        assert_eq!(commands(link).as_deref(), Some(text), "{link}");
    }
    for link in [
        "",
        "#",
        "#w2.abc.def",
        "w1.new",
        "w9 new 3",
        "#xyzzy",
        "https://example.org/",
    ] {
        assert_eq!(commands(link), None, "{link}");
    }
}

#[test]
fn letters_and_digits_stay_readable_in_an_option() {
    assert_eq!(percent_encoded("Catch 22&é"), "Catch%2022%26%C3%A9");
}
