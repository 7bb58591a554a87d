//! Random visits, from seeds. One that fails is shrunk to a few steps. `CASES=all` takes 100,000 steps.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use rayon::prelude::*;

use super::visitor::checklist::{Checklist, Fault};
use super::visitor::{HOMEWORK, PLAN, Step, Visitor};
use super::{UNDO, scenario};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::page::action::tests::pressed;
use crate::page::action::{Action, Dialog, Display, Place, StageAction, View};
use crate::page::command_bar::action::BarAction;
use crate::page::first_minute::action::PathAction;
use crate::page::homework::action::HomeworkAction;
use crate::page::lesson::action::LessonAction;
use crate::page::room::action::RoomAction;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::page::write::action::WriteAction;
use crate::test_support::cases;

const STEPS_PER_VISIT: u64 = 40;
/// A new button changes all visits, and they may then miss a rare promise by chance. So more follow until all is reached, up to this many.
const EXTRA_VISITS_MAX: u64 = 1_000;

/// The steps of a visit up to its first fault.
type Failure = (Vec<Step>, Fault);

fn take(visitor: &mut Visitor, step: &Step) -> Result<(), Fault> {
    catch_unwind(AssertUnwindSafe(|| visitor.take(step))).unwrap_or_else(|panic| {
        let words = panic
            .downcast_ref::<&str>()
            .map(|words| (*words).to_owned());
        let evidence = words.or(panic.downcast_ref().cloned()).unwrap_or_default();
        Err(Fault {
            promise: "nothing panics",
            evidence,
        })
    })
}

/// Returns the first steps of a visit. Some lead to places that random steps rarely reach.
fn beginning(seed: u64) -> Vec<Step> {
    let lesson = |action| Step::Press(Action::Lesson(action));
    let as_student = |action| {
        vec![
            Step::Open(HOMEWORK),
            Step::Type(Action::Homework(HomeworkAction::Name("Ann".to_owned()))),
            Step::Press(Action::Homework(action)),
        ]
    };

    match seed % 25 {
        0..3 => as_student(HomeworkAction::Play(0)),
        3 => as_student(HomeworkAction::Mark),
        4..6 => vec![Step::Open("?lesson=narrow")],
        6 => vec![
            Step::Open(PLAN),
            lesson(LessonAction::Open(3)),
            lesson(LessonAction::Next),
        ],
        _ => Vec::new(),
    }
}

fn visit(seed: u64) -> Result<Checklist, Failure> {
    let mut steps = beginning(seed);
    let mut visitor = replay(&steps).map_err(|fault| (steps.clone(), fault))?;

    let mut dice = (0..).map(|index| Stream::new(Seed(seed), Purpose::Name, index));
    for _ in 0..STEPS_PER_VISIT {
        let mut choices = dice.by_ref().map(|dice| visitor.choose(dice));
        let step = choices
            .find(|step| visitor.is_offered(step))
            .expect("the draws never end");

        let outcome = take(&mut visitor, &step);
        steps.push(step);
        if let Err(fault) = outcome {
            return Err((steps, fault));
        }
    }
    Ok(visitor.checklist)
}

/// Takes the steps that are offered, and returns those up to the first fault, if there is one.
fn replay_offered(steps: Vec<Step>) -> Option<Failure> {
    let mut visitor = Visitor::default();
    let mut taken = Vec::new();
    for step in steps {
        if visitor.is_offered(&step) {
            taken.push(step.clone());
            if let Err(fault) = take(&mut visitor, &step) {
                return Some((taken, fault));
            }
        }
    }
    None
}

/// Takes every step of a kept case. One that is no longer offered is a fault, because the case would test nothing.
fn replay(steps: &[Step]) -> Result<Visitor, Fault> {
    let mut visitor = Visitor::default();
    for (index, step) in steps.iter().enumerate() {
        if !visitor.is_offered(step) {
            return Err(Fault {
                promise: "every step is offered",
                evidence: format!("{step:?} after {:?}", &steps[..index]),
            });
        }
        take(&mut visitor, step)?;
    }
    Ok(visitor)
}

/// Leaves out ever shorter stretches of steps, as long as the same promise is broken.
fn shrink(mut steps: Vec<Step>, mut fault: Fault) -> Failure {
    for length in [8, 3, 1, 1] {
        let mut start = 0;
        while start + length < steps.len() {
            let fewer = [&steps[..start], &steps[start + length..]].concat();
            match replay_offered(fewer).filter(|(_, other)| other.promise == fault.promise) {
                Some(shorter) => (steps, fault) = shorter,
                None => start += length,
            }
        }
    }
    (steps, fault)
}

/// Describes the shortest failures of each promise.
fn report(mut failures: Vec<Failure>) -> String {
    const SHOWN_PER_PROMISE: usize = 3;

    sort::sort_by_key(&mut failures, |(steps, _)| steps.len());
    let count = failures.len();

    let mut shown = BTreeMap::new();
    failures.retain(|(_, fault)| {
        let so_far = shown.entry(fault.promise).or_insert(0);
        *so_far += 1;
        *so_far <= SHOWN_PER_PROMISE
    });
    let reports = failures.into_par_iter().map(|(steps, fault)| {
        let (steps, Fault { promise, evidence }) = shrink(steps, fault);
        format!("It is not true that {promise}: {evidence}\n  after {steps:?}\n")
    });
    let reports: String = reports.collect();
    format!("{count} visits failed: {shown:?}\n{reports}")
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn random_visits_reach_and_keep_every_promise() {
    let count = cases(75, 2_500);
    let planned: Vec<_> = (0..count).into_par_iter().map(visit).collect();
    let mut checklist = Checklist::default();
    let mut failures = Vec::new();
    for outcome in planned {
        match outcome {
            Ok(reached) => checklist.merge(reached),
            Err(failure) => failures.push(failure),
        }
    }
    assert!(failures.is_empty(), "{}", report(failures));

    for seed in count..count + EXTRA_VISITS_MAX {
        if checklist.unreached().is_empty() {
            break;
        }
        checklist.merge(visit(seed).unwrap_or_else(|failure| panic!("{}", report(vec![failure]))));
    }
    assert_eq!(checklist.unreached(), [""; 0], "no visit has reached these");
}

#[test]
fn a_kept_case_fails_at_a_step_that_is_not_offered() {
    let edit = Step::Type(Action::Runs(RunAction::Seed("7".to_owned())));
    for step in [
        Step::Press(UNDO),
        edit,
        Step::Back,
        Step::Forward,
        Step::Switch(1),
    ] {
        let fault = replay(&[Step::Open("?check"), step]).err().unwrap();
        assert_eq!(fault.promise, "every step is offered");
    }
}

#[test]
fn visits_that_once_failed_keep_every_promise() {
    use Step::{BackAndForward, Open, Press, Reload};

    let command = |line: &str| Press(pressed(line));
    let paste = |line: &str| Step::Type(Action::Bar(BarAction::Enter(line.to_owned())));
    let go = |place: Place| Press(Action::Go(place));
    let to_start = || Press(Action::Time(TimeAction::Seek(SimTime::ZERO)));
    let try_task = Press(Action::Room(RoomAction::TryTask));
    let visits = [
        vec![
            Open(PLAN),
            Press(Action::Lesson(LessonAction::Open(1))),
            Reload,
            go(Place::Check),
            BackAndForward,
        ],
        vec![
            Open("?explore"),
            paste("new 2"),
            Press(scenario("first-rumor")),
            Open("?explore"),
            Step::Fill(true),
            paste("new 2"),
            Step::LeaveAndReturn,
            Step::Switch(0),
            Press(UNDO),
        ],
        vec![Open("?explore"), command("freeze ada"), to_start(), Reload],
        vec![
            Open("?scenario=lossy-room"),
            paste("run 2s"),
            Press(Action::Runs(RunAction::FreshSeed)),
            paste("run 2s"),
            Reload,
        ],
        vec![
            Open("?check"),
            go(Place::Playground),
            command("gossip leslie"),
            BackAndForward,
            Press(UNDO),
            Reload,
        ],
        vec![
            Open(""),
            Press(scenario("empty-room")),
            try_task.clone(),
            go(Place::Learn),
            Press(Action::Lesson(LessonAction::Open(0))),
            Reload,
            go(Place::Write),
            to_start(),
            BackAndForward,
        ],
        vec![
            Open("?explore"),
            Press(Action::Dialog(Some(Dialog::Display))),
            Press(Action::Stage(StageAction::Display(Display {
                still: true,
                ..Display::default()
            }))),
            Open(""),
            Press(Action::Dialog(Some(Dialog::Display))),
        ],
        vec![
            Open(""),
            Press(Action::Path(PathAction::Step(1))),
            Press(Action::Room(RoomAction::NewFavourite(NodeId(8001)))),
            Press(Action::Follow(FollowAction::Row {
                holder: NodeId(8005),
                origin: NodeId(8005),
            })),
        ],
        vec![
            Open("?scenario=lossy-room"),
            Step::Wait(700),
            Press(Action::Stage(StageAction::View(View::Tree))),
            try_task.clone(),
            Step::Wait(700),
            Press(Action::Dialog(Some(Dialog::Help(None)))),
        ],
        vec![
            Open(HOMEWORK),
            go(Place::Playground),
            try_task.clone(),
            Press(Action::Follow(FollowAction::Row {
                holder: NodeId(8005),
                origin: NodeId(8005),
            })),
            Press(Action::Runs(RunAction::StartAfresh)),
            Press(UNDO),
        ],
        vec![
            Open("?write"),
            paste("at 20s kill 8002"),
            Press(Action::Write(WriteAction::Run)),
            go(Place::Playground),
            Press(Action::Time(TimeAction::SeekLive)),
        ],
        vec![
            Open(""),
            Press(Action::Path(PathAction::Step(2))),
            to_start(),
            Reload,
            Step::Type(Action::Runs(RunAction::Seed("7".to_owned()))),
            Press(UNDO),
            command("set gossip off"),
            Press(UNDO),
        ],
    ];

    let faults: Vec<_> = visits
        .iter()
        .filter_map(|steps| replay(steps).err())
        .collect();
    assert!(faults.is_empty(), "{faults:?}");
}
