//! Tests that the built-in lessons are consistent, and that each real failure has the cause that its story gives.

use super::*;
use crate::base::names::PEOPLE;
use crate::base::rng::Seed;
use crate::message::NodeId;
use crate::runs::link::{Extent, Link};
use crate::teaching::lesson::{Count, find_node};
use crate::test_support::sessions::{begin, finished, ms, pass, script, set_up};

/// This failure happens in one run of four, and has its own test.
const ISLAND_SLUG: &str = "island-of-three";

/// Returns the file of a failure after replacements in its scenario.
fn failure_text_with(slug: &str, changes: &[(&str, &str)]) -> String {
    let (series, index) = find_built_in(slug).expect(slug);
    let mut text = series[index].text.to_owned();
    for (from, to) in changes {
        assert!(text.contains(from), "{slug} does not say {from}");
        text = text.replace(from, to);
    }
    text
}

/// Runs a failure after replacements in its scenario, and returns the number that it counts.
fn final_count(slug: &str, seed: Option<u64>, changes: &[(&str, &str)]) -> u64 {
    let text = failure_text_with(slug, changes);
    let lesson = Lesson::read(&text, 0).expect(slug);
    let mut run = script(&text).begin(seed.map(Seed), &[]).expect(&text);
    run.finish().expect(&text);
    let count = lesson.count.expect("a failure counts something");
    count.number(&run.simulation, lesson.about.as_deref())
}

/// Returns the people whom a text names, in lower case.
fn people_named_in(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|c: char| !c.is_alphabetic());
    let words = words.filter(|word| word.starts_with(char::is_uppercase));
    let words = words.map(str::to_lowercase);
    words.filter(|word| PEOPLE.contains(&word.as_str()))
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn lessons_name_only_people_who_are_there_and_the_one_they_are_about() {
    for BuiltInLesson { slug, text } in LESSONS.iter().chain(FAILURE_LESSONS) {
        let lesson = Lesson::read(text, 0).expect(slug);
        let run = finished(text);
        let mut texts = vec![lesson.question.clone(), lesson.answer.clone()];
        texts.extend(lesson.steps.iter().map(|step| step.text.clone()));
        texts.extend(
            lesson
                .tries
                .iter()
                .map(|thing_to_try| thing_to_try.order.label.clone()),
        );
        let mentioned: Vec<String> = texts
            .iter()
            .flat_map(|text| people_named_in(text))
            .collect();
        for name in &mentioned {
            assert!(run.directory().named(name).is_some(), "{slug}: {name}");
        }
        if let Some(about) = find_node(&run, lesson.about.as_deref()) {
            let about = run.directory().label(about).to_string();
            assert!(
                mentioned.is_empty() || mentioned.contains(&about),
                "{slug} is about {about}, but names {mentioned:?}"
            );
        }
    }
}

#[test]
fn a_message_circulates_forever_if_it_travels_longer_than_it_is_remembered() {
    for (forget_seconds, expected_messages) in [(11, 122), (12, 122), (13, 14), (30, 14)] {
        let forget_setting = format!("forget {forget_seconds}s");
        let sent = final_count(
            "the-message-that-never-dies",
            None,
            &[("forget 10s", &forget_setting)],
        );
        assert_eq!(sent, expected_messages, "{forget_setting}");
    }
}

#[test]
fn a_node_that_forgot_its_version_is_ignored_for_as_many_versions_as_it_had() {
    let mut text =
        "set refute off\nset gossip 1s\nprotocol anti-entropy over everyone\nnew 8\n".to_owned();
    for number in 2..=6 {
        text += &format!("at {number}s book 8001 \"Volume {number}\"\n");
    }
    text += "at 15s kill 8001\nat 16s restart 8001 amnesia\n";
    for number in 2..=9 {
        text += &format!("at {}s book 8001 \"Book {number}\"\n", number * 10);
    }
    let mut run = begin(&text);
    // It has restarted at version 1, and gets the next every ten seconds.
    let heard_by_all_per_version: Vec<bool> = (1..=9)
        .map(|version| {
            pass(&mut run, ms(version * 10_000 + 9_000));
            run.simulation.coverage().holders(NodeId(8001)) == 8
        })
        .collect();
    // It had reached version 6: versions 1 to 6 count as old, and the seventh is news.
    assert_eq!(
        heard_by_all_per_version,
        [false, false, false, false, false, false, true, true, true]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn islands_need_few_peer_slots_and_simultaneous_joins() {
    let island_run_count = |changes: &[(&str, &str)]| {
        let runs = (0..15).map(|seed| final_count(ISLAND_SLUG, Some(seed), changes));
        runs.filter(|cut_off| *cut_off > 0).count()
    };
    let separate_joins: String = (1..9)
        .map(|second| format!("at {second}s new 1 join 8001\n"))
        .collect();
    let island_run_counts = [
        island_run_count(&[]),
        island_run_count(&[("new 8 join 8001\n", &separate_joins)]),
        island_run_count(&[("active 2", "active 5")]),
    ];
    assert!(
        island_run_counts[0] >= 3 && island_run_counts[1..] == [0, 0],
        "{island_run_counts:?}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn rejoining_never_settles_with_more_nodes_than_peer_slots() {
    let slug = "the-repair-that-prevents-repair";
    let lost_link_count = |newcomers: &str, run_command: &str| {
        let join_command = format!("new {newcomers} join");
        final_count(
            slug,
            None,
            &[("new 11 join", &join_command), ("run 1m", run_command)],
        )
    };
    // The first node has room for five peers.
    assert_eq!(lost_link_count("5", "run 1m"), 0);
    for newcomers in ["6", "11"] {
        let lost_in_half_a_minute = lost_link_count(newcomers, "run 30s");
        let lost_in_a_minute = lost_link_count(newcomers, "run 1m");
        assert!(
            lost_in_half_a_minute > 300
                && lost_in_a_minute > lost_in_half_a_minute + lost_in_half_a_minute / 2,
            "{newcomers}: {lost_in_half_a_minute}, {lost_in_a_minute}"
        );
    }
    // The benefit of rejoining: the halves of a split room reconnect.
    let split_commands = "at 10s partition 8001,8002,8003,8004,8005,8006 | 8007,8008,8009,8010,8011,8012\nat 20s heal\nrun 1m";
    let cut_off_count = |rejoin: &str| {
        let text = failure_text_with(slug, &[("always", rejoin), ("run 1m", split_commands)]);
        Count::Alone.number(&finished(&text), None)
    };
    assert_eq!(["never", "broken"].map(cut_off_count), [6, 0]);
}

#[test]
fn only_news_before_the_first_heartbeat_is_lost() {
    let heard_counts = ["100ms", "900ms", "1s", "1500ms"].map(|at| {
        let at = format!("at {at}");
        final_count("published-into-a-void", None, &[("at 500ms", &at)])
    });
    assert_eq!(heard_counts, [1, 1, 6, 6]);
}

#[test]
fn a_restarted_node_is_heard_until_the_cluster_is_a_year_old() {
    // The node restarts after 300 days and twelve seconds; this is the rest of the year.
    let seconds_to_full_year = 65 * 24 * 3_600 - 12;
    let heard_counts = [seconds_to_full_year, seconds_to_full_year + 1].map(|seconds| {
        let clock_command = format!("at 8s clock all {seconds}s");
        final_count(
            "the-year-old-cluster",
            None,
            &[("at 8s clock all 2400h", &clock_command)],
        )
    });
    assert_eq!(heard_counts, [11, 0]);
}

#[test]
fn a_link_to_a_failure_opens_with_its_story() {
    let title_and_has_story = |text: &str| {
        let link = Link::to(&set_up(text).recording(), Extent::Commands, None).encode();
        let mut loaded = LoadedRun::link(&link).expect("a good link");
        restore_failure_story(&mut loaded);
        (loaded.title, !loaded.story.is_empty())
    };
    assert_eq!(
        title_and_has_story(FAILURE_LESSONS[0].text),
        (FAILURE_LESSONS[0].title(), true)
    );
    // Another run with the same seed is not recognised.
    assert_eq!(
        title_and_has_story("seed 5\nnew 20"),
        ("A run from a link".to_owned(), false)
    );
}

#[test]
fn a_suspicion_is_not_counted_as_a_death() {
    let accusations_and_deaths = |time| {
        let room = "set topology complete\nset gossip 1s\nprotocol mail over swim\nnew 2";
        let run = finished(&format!("{room}\nrun 5s\nkill 8002\nrun {time}"));
        let accusations = run.members().values().map(|member| {
            let (true_accusations, _) = member.accused;
            true_accusations
        });
        (accusations.sum::<u32>(), Count::Deaths.number(&run, None))
    };
    assert_eq!(["3s", "2m"].map(accusations_and_deaths), [(1, 0), (2, 1)]);
}
