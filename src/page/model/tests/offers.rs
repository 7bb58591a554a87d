//! What a visitor can press and type on the screen that the model shows. Each function returns groups of actions that belong together.

use super::scenario;
use crate::analysis::joining::add_node_command;
use crate::analysis::lanes::{EventStep, LaneOrder, Zoom};
use crate::base::time::SimTime;
use crate::check::safety::{Conditions, Fault, Question};
use crate::check::systems::SYSTEMS;
use crate::message::NodeId;
use crate::page::action::{
    Action, Dialog, Display, MenuAt, Place, SelectAction, StageAction, View,
};
use crate::page::cards::action::CardsAction;
use crate::page::chart::tree::Across;
use crate::page::check::action::SafetyAction;
use crate::page::command_bar::action::BarAction;
use crate::page::experiments::action::SweepAction;
use crate::page::experiments::pages::Experiment;
use crate::page::faults::action::FaultAction;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path::Step;
use crate::page::homework::action::HomeworkAction;
use crate::page::inspector::action::{DraftAction, InspectorAction, Tab};
use crate::page::knowledge::action::KnowledgeAction;
use crate::page::knowledge::matrix::{RowOrder, Topic};
use crate::page::lesson::action::LessonAction;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::messages::action::MessagesAction;
use crate::page::model::Model;
use crate::page::node_form::action::FormAction;
use crate::page::remake::begin_again::fitted_config;
use crate::page::room::action::RoomAction;
use crate::page::route::Route;
use crate::page::rules::action::RulesAction;
use crate::page::rules::suited_protocol;
use crate::page::share::action::{FileKind, ShareAction};
use crate::page::spread::action::SpreadAction;
use crate::page::subject::action::FollowAction;
use crate::page::things::menu::Menu;
use crate::page::things::{Effect, ThingAction};
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::page::write::action::{DraftsAction, WriteAction};
use crate::protocol::guide::entries;
use crate::runs::link::Extent;
use crate::runs::showcase::Showcase;
use crate::teaching::lesson::puzzle::game::Outcome;

/// Small rooms of several kinds.
const SCENARIO_SLUGS: [&str; 4] = [
    "first-rumor",
    "lossy-room",
    "empty-room",
    "ping-ask-suspect",
];
/// Some of these lines are refused in any room.
const LINES: [&str; 12] = [
    "book ada One",
    "kill 8003",
    "new jimmy:81",
    "new 2",
    "freeze 8002; book 8001 Two",
    "restart all",
    "remove 8001",
    "loss 30%",
    "run 2s",
    "at 20s kill 8002",
    "help",
    "frezee ada",
];

/// Returns the buttons that are in sight and enabled.
pub(super) fn buttons(model: &Model) -> Vec<Vec<Action>> {
    if let Some(dialog) = model.overlays.dialog {
        let mut groups = vec![vec![Action::Dialog(None)], of_dialog(model, dialog)];
        groups.retain(|group| !group.is_empty());
        return groups;
    }

    let places = Place::ALL.map(Action::Go).to_vec();
    let dialogs = [
        model.sharing().usual_dialog(),
        Dialog::Help(None),
        Dialog::Display,
    ];
    let dialogs = dialogs
        .into_iter()
        .chain(model.mode.is_presenting.then_some(Dialog::Code));
    let mut header: Vec<_> = dialogs.map(Some).map(Action::Dialog).collect();
    header.extend([
        Action::Stage(StageAction::Present),
        Action::Stage(StageAction::Present),
    ]);
    header.extend(
        model
            .features
            .lesson
            .way_back(&model.route)
            .map(|(_, action)| action),
    );

    let mut groups = vec![places, header];
    if let Some(plan) = model.route.plan() {
        let parts = (0..plan.parts.len()).map(LessonAction::Open);
        groups.push(parts.map(Action::Lesson).collect());
    }
    if model.route.has_lesson() {
        // Lessons take many presses.
        groups.extend(std::iter::repeat_n(of_lesson(model), 6));
    } else if model.route.place().has_room() {
        groups.extend([
            of_caption(model),
            of_caption(model),
            of_time(model),
            of_room(model),
            of_view(model),
            of_nodes(model),
            of_editor(model),
        ]);
    } else {
        groups.extend(std::iter::repeat_n(of_place(model), 3));
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// Returns what can be typed into the fields that are in sight.
pub(super) fn typings(model: &Model) -> Vec<Vec<Action>> {
    let mut groups = Vec::new();
    if model.overlays.dialog.is_some() {
        return groups;
    }

    if model.route.place().has_room() {
        let lines = LINES.map(|line| Action::Bar(BarAction::Enter(line.to_owned())));
        groups.extend([lines.to_vec(), lines.to_vec()]);
        groups.push(vec![
            Action::Bar(BarAction::Type("book ada Half a ti".to_owned())),
            Action::Form(FormAction::Name("tod".to_owned())),
            Action::Inspector(InspectorAction::Draft(DraftAction::Write(
                "{\"ttl\":".to_owned(),
            ))),
            Action::Cards(CardsAction::TypeFavourite(
                NodeId(8001),
                Some("Em".to_owned()),
            )),
            Action::Runs(RunAction::Seed("7".to_owned())),
        ]);
    }
    if model
        .features
        .first_minute
        .path_in_sight(&model.route, model.mode)
        .is_some()
    {
        groups.push(
            [PathAction::Type, PathAction::Tell]
                .map(|action| Action::Path(action("Kim & <b>#1".to_owned())))
                .to_vec(),
        );
    }
    if model.route.place() == Place::Write {
        let codes = [
            "fn on_timer() { 1 }",
            "fn on_timer() { 2 }",
            "fn on_timer( {",
        ];
        groups.push(
            codes
                .map(|code| Action::Write(WriteAction::Edit(code.to_owned())))
                .to_vec(),
        );
    }
    if model.route.place() == Place::Check {
        groups.push(vec![question(""), question("no configuration {")]);
    }
    if matches!(model.route, Route::Homework(_, None)) {
        groups.push(
            ["Ann", "Cyd", ""]
                .map(|name| Action::Homework(HomeworkAction::Name(name.to_owned())))
                .to_vec(),
        );
    }
    groups
}

/// Returns a move that wins the open puzzle by itself, unless the visitor has begun to play or is watching moves.
pub(super) fn winning_move(model: &Model) -> Option<LessonAction> {
    let lesson = &model.features.lesson;
    let puzzle = lesson.puzzle()?;
    if model.overlays.dialog.is_some()
        || lesson.puzzle_view().can_undo
        || puzzle.play_so_far().is_none()
    {
        return None;
    }

    let game = puzzle.game();
    let wins = |option| game.played_out(&[option]).outcome() == Some(&Outcome::Won);
    game.options().position(wins).map(LessonAction::Move)
}

/// The buttons of a dialog, except *Close*.
fn of_dialog(model: &Model, dialog: Dialog) -> Vec<Action> {
    let all_commands = Action::Dialog(Some(Dialog::Commands));
    let copy = Action::Share(ShareAction::Copy(model.overlays.shared.address.clone()));
    let share = |extent| Action::Dialog(Some(Dialog::Share(extent)));
    let display = model.appearance.display;

    match dialog {
        Dialog::Share(_) | Dialog::Code if model.sharing().solution.is_some() => {
            vec![
                copy,
                share(Extent::Commands),
                Action::Dialog(Some(Dialog::Code)),
            ]
        }
        Dialog::Share(_) if model.route.place().has_room() => vec![
            copy,
            share(Extent::Setup),
            share(Extent::Moment),
            Action::Share(ShareAction::Download(FileKind::Recording)),
            Action::Share(ShareAction::Download(FileKind::Scenario)),
        ],
        Dialog::Share(_) | Dialog::Code => vec![copy],
        Dialog::Help(None) => vec![all_commands, Action::Path(PathAction::Open)],
        Dialog::Help(Some(_)) => vec![all_commands],
        Dialog::Display => vec![
            Action::Stage(StageAction::Display(Display {
                still: !display.still,
                ..display
            })),
            Action::Stage(StageAction::Display(Display {
                text: 150,
                ..display
            })),
        ],
        Dialog::Protocol => of_protocols(model),
        _ => Vec::new(),
    }
}

fn of_protocols(model: &Model) -> Vec<Action> {
    let mut actions = vec![Action::Go(Place::Write)];
    let others = entries().filter(|entry| Some(*entry) != suited_protocol(&model.session));
    actions.extend(others.map(|entry| {
        let config = fitted_config(entry, model.snapshot.nodes.len());
        Action::Rules(RulesAction::Fit(entry, config.into()))
    }));
    actions.extend(
        entries().map(|entry| Action::Runs(RunAction::Scenario(Showcase::of(&entry).index))),
    );
    actions
}

/// The examples, for a cluster that is quick to check, and the buttons of the answer.
fn of_check(model: &Model) -> Vec<Action> {
    let examples = SYSTEMS
        .iter()
        .filter_map(|system| system.info.example.as_ref());
    let mut actions: Vec<_> = examples.map(|example| question(example.text)).collect();
    let Some(job) = &model.features.check.page().job else {
        return actions;
    };

    let fault = if job.work.is_about_news {
        Fault::Outage
    } else {
        Fault::Pause
    };
    let watchable = job
        .work
        .report()
        .pools
        .into_iter()
        .filter_map(|pool| pool.watch);
    // Few examples, so that the other buttons get their turn.
    actions.truncate(1);
    actions.extend(watchable.map(|point| Action::Safety(SafetyAction::Open(point, fault))));
    actions.extend((!job.is_over()).then_some(Action::Safety(SafetyAction::Run(!job.is_running))));
    actions
}

pub(super) fn question(text: &str) -> Action {
    Action::Safety(SafetyAction::Begin(Question {
        text: text.to_owned(),
        system: None,
        given: Conditions {
            nodes: 3,
            ..Conditions::default()
        },
    }))
}

fn of_lesson(model: &Model) -> Vec<Action> {
    let lesson = &model.features.lesson;
    let mut actions = vec![LessonAction::Next, LessonAction::Next];
    let mut moves = Vec::new();

    if lesson.puzzle().is_some() {
        let view = lesson.puzzle_view();
        actions.extend(view.can_undo.then_some(LessonAction::Back));
        actions.extend(view.can_begin_again.then_some(LessonAction::Again));
        actions.extend(view.hint_label.map(|_| LessonAction::Hint));
        actions.extend(view.other_button.clone().map(|(_, action)| action));
        let allowed = model.room.allowed_actions.iter().flat_map(|all| all.iter());
        moves.extend(allowed.flat_map(sent_by).take(6));
    } else {
        actions.extend(lesson.view().can_go_back.then_some(LessonAction::Back));
        actions.extend((0..lesson.view().guesses.len()).map(LessonAction::Guess));
        actions.extend((0..lesson.view().tries.len()).map(LessonAction::Try));
        actions.push(LessonAction::Leave);
    }
    actions
        .into_iter()
        .map(Action::Lesson)
        .chain(moves)
        .collect()
}

fn of_caption(model: &Model) -> Vec<Action> {
    let caption = model.pacer.shown();
    let offers = caption.button.iter().chain(&caption.other_button);
    let mut actions = Vec::from_iter(offers.map(|offer| offer.action.clone()));
    actions.extend(
        model
            .features
            .stored_runs
            .offer()
            .as_ref()
            .map(|_| Action::Runs(RunAction::OpenKept)),
    );
    if model
        .features
        .first_minute
        .path_in_sight(&model.route, model.mode)
        .is_some()
    {
        actions.extend(Step::ALL.map(Step::action));
    }
    if model.route.plan().is_some() {
        actions.extend([LessonAction::Next, LessonAction::Back].map(Action::Lesson));
    }
    actions
}

fn of_time(model: &Model) -> Vec<Action> {
    let strip = model.features.time.strip();
    let mut actions = vec![
        TimeAction::Toggle,
        TimeAction::SeekLive,
        TimeAction::Seek(SimTime::ZERO),
    ];
    if strip.can_undo {
        actions.extend([TimeAction::Undo, TimeAction::Undo]);
    }
    actions.extend(strip.can_redo.then_some(TimeAction::Redo));
    actions.into_iter().map(Action::Time).collect()
}

fn of_room(model: &Model) -> Vec<Action> {
    let mut actions = SCENARIO_SLUGS.map(scenario).to_vec();
    actions.extend(
        [
            View::Both,
            View::Matrix,
            View::Lanes,
            View::Tree,
            View::Curves,
        ]
        .map(|it| Action::Stage(StageAction::View(it))),
    );
    actions.extend([PathAction::Open, PathAction::Close].map(Action::Path));
    actions.push(Action::Dialog(Some(Dialog::Share(Extent::Commands))));
    actions.push(Action::from(add_node_command(&model.snapshot)));
    actions.extend((model.snapshot.nodes.len() > 1).then_some(Action::Faults(FaultAction::Split)));
    actions.push(Action::Runs(RunAction::FreshSeed));
    if model.route == Place::Playground.into() {
        actions.extend(
            model
                .session
                .can_start_afresh()
                .then_some(Action::Runs(RunAction::StartAfresh)),
        );
        let has_faults = !model.room.faults.is_empty();
        actions.extend(has_faults.then_some(Action::Faults(FaultAction::RepairEverything)));
    }
    actions.extend([Some(Dialog::Protocol); 2].map(Action::Dialog));
    let switches = model.room.rules.switches.iter().flat_map(|it| &it.numbered);
    actions.extend(switches.map(|switch| Action::from(switch.command.clone())));
    actions.extend(
        model
            .mode
            .has_inspector(model.route.place())
            .then_some(Action::Inspector(InspectorAction::Tab(Tab::Log))),
    );
    actions
}

/// The controls of the view beside the room that is open.
fn of_view(model: &Model) -> Vec<Action> {
    match model.stage.view {
        View::Matrix => [
            KnowledgeAction::Order(RowOrder::Lag),
            KnowledgeAction::Order(RowOrder::Created),
            KnowledgeAction::Topic(Topic::Favourites),
            KnowledgeAction::Topic(Topic::Views),
        ]
        .map(Action::Knowledge)
        .to_vec(),
        View::Lanes => [
            MessagesAction::Order(LaneOrder::Heard),
            MessagesAction::Zoom(Zoom::In(None)),
            MessagesAction::Zoom(Zoom::Earlier),
            MessagesAction::Step(EventStep::Previous),
            MessagesAction::Table(true),
            MessagesAction::OtherTalk(true),
            MessagesAction::FitSubject,
        ]
        .map(Action::Messages)
        .to_vec(),
        View::Tree => vec![Action::Messages(MessagesAction::Across(Across::Time))],
        View::Curves => [true, false]
            .map(SpreadAction::OtherSeeds)
            .map(Action::Spread)
            .to_vec(),
        View::Both | View::Cards | View::Picture | View::Compare => Vec::new(),
    }
}

/// The menus of the first and the last node, a book to follow, and a message.
fn of_nodes(model: &Model) -> Vec<Action> {
    let nodes = &model.snapshot.nodes;
    let features = model.room_view().features();
    let mut actions = Vec::new();
    for node in nodes
        .first()
        .into_iter()
        .chain(nodes.last())
        .map(|node| node.id)
    {
        let menu = Menu::of_person(&model.snapshot, node, &features).expect("it is there");
        actions.extend(
            menu.actions
                .iter()
                .take(menu.frequent_count)
                .flat_map(sent_by),
        );
        actions.push(Action::Select(SelectAction::Menu(Some(MenuAt {
            node,
            x: 0.0,
            y: 0.0,
        }))));
        actions.push(Action::Follow(FollowAction::Row {
            holder: node,
            origin: node,
        }));
    }

    let frame = model.animation.frame();
    let open_message = frame
        .dots
        .first()
        .map(|dot| Action::Message(MessagePanelAction::OpenNumber(dot.number)));
    actions.extend(open_message.iter().cycle().take(4).cloned());
    actions
}

fn of_editor(model: &Model) -> Vec<Action> {
    let Some(writing) = &model.features.write.writing() else {
        return Vec::new();
    };

    let drafts = (0..model.features.write.drafts().view().names.len()).map(DraftsAction::Choose);
    let mut actions: Vec<WriteAction> = drafts.map(WriteAction::Drafts).collect();
    actions.push(WriteAction::Example(0));
    actions.extend(
        writing
            .why_no_room()
            .is_none()
            .then_some(WriteAction::Run)
            .filter(|_| writing.compiles()),
    );
    actions.into_iter().map(Action::Write).collect()
}

/// The buttons of a screen without a room.
fn of_place(model: &Model) -> Vec<Action> {
    match &model.route {
        Route::Place(Place::Learn) => {
            let lessons = [
                LessonAction::Open(0),
                LessonAction::Open(2),
                LessonAction::Puzzle(0),
                LessonAction::Puzzle(1),
            ];
            lessons
                .map(Action::Lesson)
                .into_iter()
                .chain([Action::Experiment(Experiment::Crowd)])
                .collect()
        }
        Route::Place(Place::Check) => of_check(model),
        Route::Place(Place::Experiments) => vec![
            Action::Experiment(Experiment::Sweep),
            Action::Experiment(Experiment::Bugs),
            Action::Sweep(SweepAction::Begin("loss 0%, 20%, seeds 1".to_owned())),
        ],
        Route::Homework(_, None) if model.features.homework.student().is_some() => {
            let actions = [
                HomeworkAction::Play(0),
                HomeworkAction::Play(1),
                HomeworkAction::HandIn,
                HomeworkAction::Mark,
            ];
            actions.map(Action::Homework).to_vec()
        }
        Route::Marking(_) => vec![Action::Homework(HomeworkAction::List)],
        _ if model.features.first_minute.is_on_last_step(&model.route) => {
            Step::ALL.map(Step::action).to_vec()
        }
        _ => Vec::new(),
    }
}

fn sent_by(button: &ThingAction) -> Option<Action> {
    match &button.effect {
        Effect::Send(action) => Some(action.clone()),
        Effect::PickPerson(partners) => partners.first().map(|(_, action)| action.clone()),
        Effect::EditFavourite(node) => Some(Action::Room(RoomAction::SetFavourite(
            *node,
            Some("Emma".to_owned()),
        ))),
    }
}
