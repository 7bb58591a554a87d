//! Tests of the questions and their answers, in the rooms of all protocols and in generated ones.

use super::inquiry::showing::budget_remark;
use super::outcome::{figures, of_two_runs};
use super::pair::Pair;
use super::premise::Premise;
use super::questions::{Question, questions};
use super::stage::Stage;
use crate::analysis::measures::own::Focus;
use crate::analysis::news::Audience;
use crate::base::time::{Span, elapsed};
use crate::command::Command;
use crate::experiments::what_if::{Finding, Measurement, Plan, Reading, SEEDS, SeedSeries};
use crate::message::NodeId;
use crate::page::remake::replay::Change;
use crate::protocol::guide::{Entry, entries};
use crate::runs::job::JobSpec;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;
use crate::test_support::cases;
use crate::test_support::rooms::Room;
use crate::test_support::sessions::{assert_same, set_up};

mod answers;
mod safeguards;

const CROWD: &str = "latency 100ms\nset gossip 1s\nset peers 0\nset topology ring\nnew 8";

fn premise(text: &str, entry: Option<Entry>) -> Premise {
    let run = set_up(text);
    Premise::of(run.recording(), &run.simulation, entry, None).expect("two nodes")
}

fn of_showcase(name: &str) -> Premise {
    let entry = entries()
        .find(|entry| entry.about.name == name)
        .expect(name);
    premise(Showcase::of(&entry).scenario().text, Some(entry))
}

fn finished(mut measurement: Measurement) -> Measurement {
    while measurement.advance().is_none() {}
    measurement
}

fn reading(plan: &Plan) -> Reading {
    finished(Measurement::of(plan.clone()))
        .reading()
        .expect("it is over")
}

#[track_caller]
fn question(premise: &Premise, subject: &str) -> Question {
    let (all, _) = questions(premise);
    all.into_iter()
        .find(|it| it.subject == subject)
        .expect(subject)
}

fn subjects(premise: &Premise) -> Vec<String> {
    questions(premise)
        .0
        .into_iter()
        .map(|it| it.subject)
        .collect()
}

#[track_caller]
fn pair(premise: &Premise, subject: &str, value: &str) -> (String, Pair) {
    let variants = question(premise, subject).variants;
    let variant = variants.iter().find(|it| it.words == value).expect(value);
    (variant.condition(), Pair::of(premise, &variant.change))
}

#[track_caller]
fn answer(premise: &Premise, subject: &str, value: &str) -> String {
    let (condition, pair) = pair(premise, subject, value);
    of_two_runs(
        &condition,
        "in your room",
        premise.plan.focus,
        &pair.plans.each_ref().map(reading),
    )
    .to_string()
}

#[test]
fn the_figures_of_a_crash_count_false_verdicts() {
    let premise = of_showcase("heartbeat");
    let plans = pair(&premise, "the timeout in rounds", "2").1.plans;
    let [patient, hasty] = plans
        .each_ref()
        .map(|plan| figures(premise.plan.focus, &reading(plan)).1);
    assert!(patient.starts_with("no false verdict;"), "{patient}");
    assert!(hasty.starts_with("27 false verdicts;"), "{hasty}");
}

#[test]
fn the_view_opens_with_a_question_that_suits_the_protocol() {
    let first = |name| {
        let (all, first) = questions(&of_showcase(name));
        all[first].variants[all[first].first].name.clone()
    };
    assert_eq!(
        [
            "flooding",
            "infect-and-die",
            "anti-entropy",
            "push-sum",
            "heartbeat"
        ]
        .map(first),
        [
            "TTL 2",
            "fanout 2",
            "Scuttlebutt",
            "Averaging",
            "a timeout of 3 rounds"
        ]
    );
}

#[test]
fn only_what_can_be_varied_is_offered() {
    let offers = |text: &str, subject: &str| {
        subjects(&premise(text, None))
            .iter()
            .any(|it| it == subject)
    };
    let by_hand = "new ada\nnew grace join ada";
    assert!(offers(CROWD, "the number of nodes") && offers(CROWD, "the shape"));
    assert!(offers(by_hand, "the number of nodes") && !offers(by_hand, "the shape"));
    assert!(!offers(&format!("{CROWD}\nnew 3"), "the shape"));
    assert!(!offers("protocol mail over everyone\nnew 8", "the shape"));
    assert!(!offers("protocol mail over everyone\nnew 8", "the TTL"));
    assert!(!offers(
        "protocol crdt over everyone\nnew 8",
        "the protocol"
    ));

    let values = |premise: &Premise, subject| {
        Vec::from_iter(
            question(premise, subject)
                .variants
                .into_iter()
                .map(|it| it.words),
        )
    };
    let with_late_node = premise(&format!("{CROWD}\nat 1s book 8006 Dune"), None);
    assert_eq!(values(&with_late_node, "the number of nodes")[0], "8");
    assert_eq!(
        values(&of_showcase("push-sum"), "the protocol"),
        ["Push-sum", "Averaging"]
    );
    assert_eq!(
        values(&of_showcase("swim"), "the protocol"),
        ["SWIM", "Heartbeats", "Phi accrual", "memberlist"]
    );
    // Each number under the rules leads to its question.
    let flooding_over_swim = premise(
        "protocol flooding over swim\nnew 5",
        of_showcase("swim").entry,
    );
    assert_eq!(question(&flooding_over_swim, "the TTL").group, "More rules");
    // Without its crash there would be nothing to notice.
    assert!(!subjects(&of_showcase("heartbeat")).contains(&"Edsger had not died".to_owned()));
}

#[test]
fn a_book_is_measured_only_while_it_tells_how_the_room_is() {
    let event = |later: &str| {
        let plan = premise(&format!("{CROWD}\nat 5s book 8002 Dune\n{later}"), None).plan;
        (plan.focus, plan.added.is_some())
    };
    let own = (Focus::Book(NodeId(8002)), false);
    let added = (Focus::Book(NodeId(8001)), true);
    assert_eq!(
        ["", "at 5.5s kill 8004", "at 20s new 1"].map(event),
        [own; 3]
    );
    assert_eq!(
        ["at 6s set ttl 2", "at 6s loss 10%", "at 20s kill 8004"].map(event),
        [added; 3]
    );
    assert_eq!(event("at 20s kill 8001"), (Focus::Book(NodeId(8002)), true));

    let run = set_up(&format!(
        "{CROWD}\nat 5s book 8002 Dune\nat 6s book 8003 Emma"
    ));
    let followed = Premise::of(run.recording(), &run.simulation, None, Some(NodeId(8002))).unwrap();
    assert_eq!(followed.plan.focus, own.0);
    assert!(
        Premise::of(
            set_up("new 1").recording(),
            &set_up("new 1").simulation,
            None,
            None
        )
        .is_none()
    );
}

#[test]
fn without_a_fault_the_room_does_what_the_fault_has_prevented() {
    let line = premise(
        "latency 100ms\nset gossip 1s\nset peers 0\nset topology line\nnew ada\nnew grace join ada\nnew alan join grace\nat 3s kill \
         grace",
        None,
    );
    let answer = answer(&line, "Grace had not died", "without");
    assert!(
        answer.starts_with("If Grace had not died, all 3 hear within "),
        "{answer}"
    );
    assert!(
        answer.contains("In your room, 1 of 2 has not heard after 30 rounds."),
        "{answer}"
    );
}

#[test]
fn a_storm_and_a_dead_owner_are_no_measurements() {
    let dense = premise(
        "latency 100ms\nset ttl 20\nset topology complete\nnew 8",
        None,
    );
    let storm = answer(&dense, "“Ignore a message seen before”", "off");
    assert!(
        storm.contains("off, the copies multiply into a storm. In your room, all 8 hear"),
        "{storm}"
    );

    let mut plan = premise(&format!("{CROWD}\nat 5s book 8002 Dune"), None).plan;
    let kill = set_up("new 2\nat 4s kill 8002")
        .recording()
        .commands
        .pop()
        .unwrap();
    plan.room
        .commands
        .insert(plan.room.commands.len() - 1, kill);
    assert_eq!(reading(&plan), Reading::Void);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_large_room_is_built_in_slices_before_it_is_measured() {
    let plan = premise(
        "set gossip off\nprotocol mail over everyone\nnew 3000\nbook 8001 Dune",
        None,
    )
    .plan;
    let mut measurement = Measurement::of(plan.clone());
    let mut sizes = vec![];
    while measurement.advance().is_none() {
        sizes.push(measurement.trial.run.members().len());
    }
    assert!(sizes.iter().any(|size| (1..3_000).contains(size)));
    assert!(
        matches!(measurement.reading(), Some(Reading::Measured(finding, _)) if finding.reached == 3_000)
    );
}

#[test]
fn a_series_of_long_runs_has_fewer_values_and_then_fewer_seeds_and_says_so() {
    let remarks = [1_000, 500_000, 2_000_000, 6_000_000].map(|work| {
        let (values, seeds) = SeedSeries::within_budget(6, work);
        budget_remark(values, 6, seeds).unwrap_or_default()
    });
    assert_eq!(
        remarks,
        [
            "",
            "These runs take long, so the charts have only 4 values with 20 seeds each.",
            "These runs take long, so the charts have only 2 values with 10 seeds each.",
            "These runs take too long to repeat with other seeds, so the result may be luck.",
        ]
    );
}

#[test]
fn a_room_that_agrees_before_the_count_has_no_time() {
    let lossy = premise(
        "latency 100ms\nloss 100%\nprotocol anti-entropy over everyone\nset gossip 1s\nnew 4\n\
         at 20s link 8001 8002\nat 20s protocol scuttlebutt over everyone",
        None,
    );
    let answer = answer(&lossy, "the loss", "0%");
    assert!(
        answer.contains("all 4 agree before the count begins. In your room, 4 of 4 have not "),
        "{answer}"
    );
}

/// Returns a room that is split from 10 s to 25 s, with news at a time, and whose last command comes long after that.
fn once_split(news_at: u64) -> Premise {
    let mut lines = [
        "at 10s partition 8001,8002 | 8003,8004".to_owned(),
        format!("at {news_at}s book 8001 Dune"),
    ];
    if news_at < 10 {
        lines.reverse();
    }
    premise(
        &format!(
            "latency 100ms\nprotocol anti-entropy over everyone\nset gossip 1s\nnew 4\n{}\n\
             at 25s heal\nat 35s protocol scuttlebutt over everyone",
            lines.join("\n")
        ),
        None,
    )
}

#[test]
fn a_fault_that_is_over_is_counted_from_when_it_could_matter() {
    for (news_at, start) in [(10, 10), (18, 18), (9, 10)] {
        let room = once_split(news_at);
        let (_, pair) = pair(&room, "the room had not split", "without");
        assert_eq!(
            pair.counted,
            format!("Counted from {start}.0 s, when the fault could first matter.")
        );

        let [with, without] = pair.plans.each_ref().map(|plan| match reading(plan) {
            Reading::Measured(finding, _) => finding.time.unwrap(),
            other => panic!("{other:?}"),
        });
        let until_healed = Span::from_secs(25 - start);
        assert!(without < until_healed, "{without:?}");
        assert!(with > until_healed || news_at < start, "{with:?}");
    }
}

#[test]
fn other_questions_and_measures_keep_their_event() {
    let split = once_split(10);
    let with_book = premise(
        &format!("{CROWD}\nat 3s kill 8004\nat 9s book 8002 Dune"),
        None,
    );
    let fault = questions(&with_book)
        .0
        .into_iter()
        .find(|question| !question.has_values());
    for (room, subject, value) in [
        (&split, "the loss".to_owned(), "30%"),
        (&with_book, fault.unwrap().subject, "without"),
    ] {
        let (_, pair) = pair(room, &subject, value);
        assert_eq!(pair.plans.map(|plan| plan.since), [room.plan.since; 2]);
        assert_eq!(pair.counted, room.remark);
    }
}

#[test]
fn a_race_names_its_round_and_says_if_its_links_are_only_the_start() {
    let remarks = |peers| {
        let room = premise(
            &format!("set gossip 10s\nset peers {peers}\nprotocol rumor over everyone\nnew 5"),
            None,
        );
        pair(&room, "the protocol", "Flooding").1.remarks.join(" ")
    };
    assert_eq!(
        [remarks(0), remarks(8)],
        [
            "Both have rounds of 10 s. Flooding gets a ring of links.",
            "Both have rounds of 10 s. Flooding begins with a ring of links, and finds more peers."
        ]
    );
}

#[test]
fn no_two_latencies_have_the_same_label() {
    for (latency, own) in [("150ms", "150 ms"), ("uniform 700ms..1100ms", "yours")] {
        let question = question(
            &premise(&format!("latency {latency}\nnew 4"), None),
            "the latency",
        );
        assert_eq!(question.variants[question.own].short, own);
    }
}

#[test]
fn other_seeds_have_the_people_whom_the_commands_name() {
    let run = set_up(CROWD);
    let name = run.simulation.directory().label(NodeId(8004)).to_string();
    let plan = premise(&format!("{CROWD}\nat 3s kill {name}"), None).plan;
    for piece in 0..3 {
        let measurement = finished(SeedSeries::of(vec![plan.clone()], SEEDS).begin(piece));
        assert!(
            matches!(measurement.reading(), Some(Reading::Measured(finding, _)) if finding.of == 7)
        );
    }
}

#[test]
fn a_shape_that_will_not_last_is_said_to_be_the_start() {
    let remarks = |room: &str| {
        pair(&premise(room, None), "the shape", "line")
            .1
            .remarks
            .len()
    };
    assert_eq!(
        [CROWD, &CROWD.replace("peers 0", "peers 4")].map(remarks),
        [0, 1]
    );
}

/// Replays a finished measurement from its recording alone, and checks its reading against that run.
#[track_caller]
fn assert_true_of_its_run(plan: &Plan, measurement: &Measurement, what: &str) {
    let Some(Reading::Measured(finding, _)) = measurement.reading() else {
        return;
    };
    let run = Simulation::replay(&measurement.trial.run.recording()).expect(what);
    assert_same(&run, &measurement.trial.run);
    let counted = match plan.focus {
        Focus::Book(_) => {
            let audience = Audience::of(&run, measurement.book().expect(what)).expect(what);
            let time = audience
                .is_complete()
                .then(|| audience.last_heard_at().since(measurement.since().unwrap()));
            assert_eq!(finding.time, time, "{what}");
            audience.heard
        }
        Focus::Agreement | Focus::Guesses => run.poll(run.news_question()).right(),
        Focus::Peers => run.greatest_part(),
        Focus::Crash(_) | Focus::Trust => return,
    };
    assert_eq!(finding.reached, counted, "{what}");

    if finding.is_final
        && finding.missing() > 0
        && let Some(book) = measurement.book()
    {
        let mut later = run;
        later.run_until(later.now() + Span::from_secs(600), 200_000);
        let is_undisturbed = later.schedules().all().is_empty();
        assert!(
            !is_undisturbed || Audience::of(&later, book).is_some_and(|it| it.heard == counted),
            "never: {what}"
        );
    }
}

#[track_caller]
fn assert_every_question_is_answered(premise: &Premise, room: &str) {
    let subjects = subjects(premise);
    assert!(
        subjects
            .iter()
            .enumerate()
            .all(|(index, it)| !subjects[..index].contains(it)),
        "{subjects:?}"
    );
    for question in questions(premise).0 {
        if let Some(safeguard) = question.safeguard {
            let stage = Stage::of(premise, safeguard.number, safeguard.danger, safeguard.harm);
            let staged = finished(Measurement::of(
                stage.plan(&question.variants[question.first].change),
            ));
            assert_eq!(staged.trial.refused, [], "{} in\n{room}", question.subject);
        }
        let is_race = question.subject == "the protocol";
        for (index, variant) in question.variants.iter().enumerate() {
            if index == question.own || !is_race && index != question.first {
                continue;
            }
            let what = format!("{} in\n{room}", variant.name);
            let Pair { plans, .. } = Pair::of(premise, &variant.change);
            assert_ne!(plans[0], plans[1], "{what}");
            let focus = plans[0].focus;
            let trials = plans
                .each_ref()
                .map(|plan| finished(Measurement::of(plan.clone())));
            assert_true_of_its_run(&plans[1], &trials[1], &what);

            let readings = trials
                .each_ref()
                .map(|measurement| measurement.reading().unwrap());
            let said = of_two_runs(&variant.condition(), "in your room", focus, &readings).strong;
            if let Reading::Measured(finding, _) = readings[1] {
                let figure = match (finding.time, focus) {
                    (Some(Span::ZERO), Focus::Agreement) => "before the count".to_owned(),
                    (_, Focus::Trust | Focus::Peers) | (None, Focus::Guesses) => String::new(),
                    (Some(time), _) => elapsed(time),
                    (None, _) => format!("{} of {}", finding.missing(), finding.of),
                };
                assert!(said.contains(&figure), "{said} {what}");
                assert!(
                    figures(focus, &readings[1])
                        .0
                        .strong
                        .starts_with(&finding.reached.to_string())
                );
            }
            if is_race {
                assert_fair(&plans, &trials, &what);
            }
        }
    }
    let series = SeedSeries::of(vec![premise.plan.clone()], SEEDS);
    let dot = finished(Measurement::of(series.plan(3)));
    assert_eq!(
        finished(series.begin(3)).reading(),
        dot.reading(),
        "{room}, without its log"
    );
    assert_true_of_its_run(&premise.plan, &dot, room);
}

#[track_caller]
fn assert_fair(plans: &[Plan; 2], [ours, theirs]: &[Measurement; 2], what: &str) {
    let shared = plans.each_ref().map(|plan| {
        let commands = plan.room.commands.iter();
        Vec::from_iter(commands.filter(|given| {
            !matches!(
                given.command,
                Command::Protocol(_) | Command::Set(_) | Command::Link(..)
            )
        }))
    });
    assert_eq!(shared[0], shared[1], "{what}");
    assert_eq!(
        ours.trial.run.settings().gossip(),
        theirs.trial.run.settings().gossip(),
        "{what}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_room_of_every_protocol_answers_all_its_questions() {
    for entry in entries() {
        let premise = of_showcase(entry.about.name);
        assert!(
            matches!(reading(&premise.plan), Reading::Measured(..)),
            "{}",
            entry.about.name
        );
        assert_every_question_is_answered(&premise, entry.about.name);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn generated_rooms_answer_all_their_questions_and_stay_the_visitors_own() {
    let mut answered = 0;
    for seed in 0..cases(60, 1_000) {
        let room = if seed % 4 == 0 {
            Room::with_script_or_value(seed)
        } else {
            Room::of(seed)
        };
        let config = room.run.choice();
        let membership = entries().find(|it| it.is_in(config) && it.about.is_about_members());
        let premise = Premise::of(
            room.run.recording(),
            &room.run,
            membership.filter(|_| seed % 3 > 0),
            None,
        );
        let Some(premise) = premise.filter(|_| room.run.members().len() <= 12) else {
            continue;
        };

        let own = finished(Measurement::of(premise.plan.clone()));
        if matches!(own.reading(), Some(Reading::Measured(..))) && own.trial.to_come().is_empty() {
            assert_eq!(
                own.trial.run.commands()[..room.run.commands().len()],
                *room.run.commands(),
                "{}",
                room.lines
            );
        }
        assert_every_question_is_answered(&premise, &room.lines);
        answered += 1;
    }
    assert!(answered >= 20, "{answered}");
}

#[test]
fn trust_is_measured_once_all_faults_have_ended_and_a_verdict_on_the_dead_is_right() {
    let swim = of_showcase("swim").entry;
    let room = |earlier: &str| {
        let start = "set gossip 1s\nset topology complete\nprotocol mail over swim\nnew 5";
        premise(
            &format!("{start}\nat 3s {earlier}\nat 5s freeze 8002\nat 5100ms thaw 8002"),
            swim,
        )
        .plan
    };
    assert!(matches!(room("cut 8001 <-> 8003").focus, Focus::Crash(_)));

    let plan = room("kill 8005");
    assert_eq!(plan.focus, Focus::Trust);
    assert!(matches!(reading(&plan), Reading::Measured(finding, _) if finding.false_verdicts == 0));
}

#[test]
fn an_option_that_is_typed_alone_keeps_all_others() {
    let room = premise("protocol rumor counter 5 over swim helpers 1\nnew 3", None).room;
    let line = |typed| Change::typed(typed, room.choice()).map(|change| change.line().unwrap());
    let last = line("pull; suspicion 9")
        .unwrap()
        .rsplit("; ")
        .next()
        .unwrap()
        .to_owned();
    assert!(
        ["pull", "counter 5", "helpers 1", "suspicion 9"]
            .iter()
            .all(|option| last.contains(option)),
        "{last}"
    );
    assert!(line("pul").unwrap_err().contains("pul"));
}

/// Returns the results of a room without typed commands, and with them.
fn typed(premise: &Premise, lines: &str) -> [Finding; 2] {
    let change = Change::typed(lines, premise.room.choice()).unwrap();
    Pair::of(premise, &change)
        .plans
        .map(|plan| match reading(&plan) {
            Reading::Measured(finding, _) => finding,
            other => panic!("{lines}: {other:?}"),
        })
}

#[test]
fn a_typed_setting_holds_for_a_book_of_the_first_instant() {
    assert_eq!(
        typed(&of_showcase("infect-and-die"), "loss 100%")[1].reached,
        1
    );
}

#[test]
fn an_agreement_is_measured_until_the_last_typed_command() {
    let [_, late] = typed(
        &of_showcase("anti-entropy"),
        "at 30s isolate 8001; at 40s book 8002 Kim; at 50s heal",
    );
    assert!(late.time > Some(Span::from_secs(10)), "{late:?}");
}

#[test]
fn trust_is_timed_from_the_repair_and_not_from_a_later_command() {
    let room = "set topology complete\nprotocol mail over phi\nnew 4\nrun 5s\nfreeze 8002\nrun 40s\nthaw 8002";
    let [ours, theirs] = typed(
        &premise(room, Some(Entry::named("phi"))),
        "at 60s book 8001 Kim",
    );
    assert!(
        ours.time > Some(Span::ZERO) && theirs.time == ours.time,
        "{ours:?} {theirs:?}"
    );
}

#[test]
fn an_added_book_is_picked_by_a_node_that_the_typed_fault_leaves_running() {
    assert_eq!(
        typed(
            &premise(CROWD, None),
            "at 5s kill 8001; at 10s restart 8001"
        )[1]
        .missing(),
        0
    );
}

#[test]
fn a_changed_room_says_what_it_has_and_what_it_lacks() {
    let premise = premise("set repick 10s\nnew ada\nnew bob join ada", None);
    assert_eq!(
        Pair::of(&premise, &Change::Crowd(8)).left_out,
        ["set repick 10s".parse().unwrap()]
    );
    let change = Change::typed("at 5s kill ada; loss 5%", premise.room.choice());
    assert_eq!(change.unwrap().line().unwrap(), "at 5s kill ada; loss 5%");
}
