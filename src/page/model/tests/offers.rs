//! What a visitor can press and type on the screen that the model shows. Each function returns groups of actions that belong together.

use super::scenario;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::page::action::{
    Action, BarAction, Dialog, DraftAction, DraftsAction, FormAction, HomeworkAction, LessonAction,
    MenuAt, PathAction, Place, RoomAction, SweepAction, Tab, TimeAction, View, WriteAction,
};
use crate::page::model::Model;
use crate::page::route::Route;
use crate::page::story::path::{self, Step};
use crate::page::things::menu::Menu;
use crate::page::things::{Effect, ThingAction};
use crate::scenario::link::Extent;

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
    if model.overlays.dialog.is_some() {
        return vec![vec![Action::Dialog(None)]];
    }

    let places = Place::ALL.map(Action::Go).to_vec();
    let mut header = vec![Action::Dialog(Some(model.share_dialog())), Action::Present];
    header.extend(model.way_back().map(|(_, action)| action));

    let mut groups = vec![places, header];
    if model.route.has_lesson() {
        // Lessons take many presses.
        groups.extend(std::iter::repeat_n(of_lesson(model), 6));
    } else if model.place().has_room() {
        groups.extend([
            of_caption(model),
            of_caption(model),
            of_time(model),
            of_room(model),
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

    if model.place().has_room() {
        let lines = LINES.map(|line| Action::Bar(BarAction::Paste(line.to_owned())));
        groups.extend([lines.to_vec(), lines.to_vec()]);
        groups.push(vec![
            Action::Bar(BarAction::Type("book ada Half a ti".to_owned())),
            Action::Room(RoomAction::Form(FormAction::Name("tod".to_owned()))),
            Action::Draft(DraftAction::Write("{\"ttl\":".to_owned())),
            Action::Room(RoomAction::TypeFavourite(
                NodeId(8001),
                Some("Em".to_owned()),
            )),
            Action::Seed("7".to_owned()),
        ]);
    }
    if model.path_in_sight().is_some() {
        groups.push(
            [PathAction::Type, PathAction::Tell]
                .map(|action| path::action(action("Kim & <b>#1".to_owned())))
                .to_vec(),
        );
    }
    if model.place() == Place::Write {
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
    if matches!(model.route, Route::Homework(_, None)) {
        groups.push(
            ["Ann", "Cyd", ""]
                .map(|name| Action::Homework(HomeworkAction::Name(name.to_owned())))
                .to_vec(),
        );
    }
    groups
}

fn of_lesson(model: &Model) -> Vec<Action> {
    let lesson = &model.screens.lesson;
    let mut actions = vec![LessonAction::Next, LessonAction::Next];
    let mut moves = Vec::new();

    if lesson.puzzle.is_some() {
        let view = &lesson.puzzle_view;
        actions.extend(view.can_undo.then_some(LessonAction::Back));
        actions.extend(view.can_begin_again.then_some(LessonAction::Again));
        actions.extend(view.hint_label.map(|_| LessonAction::Hint));
        actions.extend(view.other_button.clone().map(|(_, action)| action));
        let allowed = model
            .story
            .room
            .allowed_actions
            .iter()
            .flat_map(|all| all.iter());
        moves.extend(allowed.flat_map(sent_by).take(6));
    } else {
        actions.extend(lesson.view.can_go_back.then_some(LessonAction::Back));
        actions.extend((0..lesson.view.guesses.len()).map(LessonAction::Guess));
        actions.extend((0..lesson.view.tries.len()).map(LessonAction::Try));
        actions.push(LessonAction::Leave);
    }
    actions
        .into_iter()
        .map(Action::Lesson)
        .chain(moves)
        .collect()
}

fn of_caption(model: &Model) -> Vec<Action> {
    let words = model.caption_with_notes();
    let mut actions: Vec<Action> = words
        .buttons
        .into_iter()
        .map(|(_, action)| action)
        .collect();
    if actions.is_empty() {
        let offer = model
            .story
            .teller
            .shown()
            .and_then(|story| story.offer.as_ref());
        actions.extend(offer.map(|offer| offer.action.clone()));
    }

    actions.extend(model.last_run_offer.as_ref().map(|_| Action::OpenKept));
    if model.path_in_sight().is_some() {
        actions.extend(Step::ALL.map(Step::action));
    }
    if model.route.plan().is_some() {
        actions.extend([LessonAction::Next, LessonAction::Back].map(Action::Lesson));
    }
    actions
}

fn of_time(model: &Model) -> Vec<Action> {
    let strip = &model.strip;
    let mut actions = vec![
        TimeAction::Toggle,
        TimeAction::SeekLive,
        TimeAction::Seek(SimTime::ZERO),
    ];
    if strip.can_undo || strip.before.is_some() {
        actions.extend([TimeAction::Undo, TimeAction::Undo]);
    }
    actions.extend(strip.can_redo.then_some(TimeAction::Redo));
    actions
        .into_iter()
        .map(Action::Time)
        .chain([Action::Reset])
        .collect()
}

fn of_room(model: &Model) -> Vec<Action> {
    let mut actions = SCENARIO_SLUGS.map(scenario).to_vec();
    actions.extend([View::Both, View::Matrix, View::Lanes, View::Tree].map(Action::View));
    actions.extend([PathAction::Open, PathAction::Close].map(path::action));
    actions.push(Action::Dialog(Some(Dialog::Share(Extent::Commands))));
    actions.extend(model.has_inspector().then_some(Action::Tab(Tab::Log)));
    actions
}

/// The menus of the first and the last node, a book to follow, and a message.
fn of_nodes(model: &Model) -> Vec<Action> {
    let (nodes, features) = (&model.snapshot.nodes, model.story.room.features());
    let mut actions = Vec::new();
    for node in nodes
        .first()
        .into_iter()
        .chain(nodes.last())
        .map(|node| node.id)
    {
        let menu = Menu::of_person(&model.snapshot, node, features).expect("it is there");
        actions.extend(
            menu.actions
                .iter()
                .take(menu.frequent_count)
                .flat_map(sent_by),
        );
        actions.push(Action::Menu(Some(MenuAt {
            node,
            x: 0.0,
            y: 0.0,
        })));
        actions.push(Action::Room(RoomAction::Follow {
            holder: node,
            origin: node,
        }));
    }

    let frame = model.animation.frame();
    let open_message = frame
        .dots
        .first()
        .map(|dot| Action::Catch(Some(dot.number)));
    actions.extend(open_message.iter().cycle().take(4).cloned());
    actions
}

fn of_editor(model: &Model) -> Vec<Action> {
    let Some(writing) = &model.screens.write.open else {
        return Vec::new();
    };

    let drafts = (0..model.screens.write.drafts.view().names.len()).map(DraftsAction::Choose);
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
                .chain([Action::Dialog(Some(Dialog::Crowd))])
                .collect()
        }
        Route::Place(Place::Experiments) => vec![
            Action::Dialog(Some(Dialog::Sweep)),
            Action::Dialog(Some(Dialog::Bugs)),
            Action::Sweep(SweepAction::Begin("loss 0%, 20%, seeds 1".to_owned())),
        ],
        Route::Homework(_, None) if model.screens.homework.student().is_some() => {
            let actions = [
                HomeworkAction::Play(0),
                HomeworkAction::Play(1),
                HomeworkAction::HandIn,
                HomeworkAction::Mark,
            ];
            actions.map(Action::Homework).to_vec()
        }
        Route::Marking(_) => vec![Action::Homework(HomeworkAction::List)],
        _ if model.is_on_last_step() => Step::ALL.map(Step::action).to_vec(),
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
