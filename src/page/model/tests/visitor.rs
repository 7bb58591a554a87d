//! A visitor with a few tabs, and what has to hold after each of their steps.

use std::collections::{BTreeMap, BTreeSet};

use super::browser::{Browser, Rendering, Tab};
use super::offers::{buttons, typings, winning_move};
use crate::base::rng::Stream;
use crate::command::Moment;
use crate::message::NodeId;
use crate::page::action::{Action, Place, View};
use crate::page::caption::parts::Kind;
use crate::page::cards::action::CardsAction;
use crate::page::command_bar::action::BarAction;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path;
use crate::page::homework::wins::is_of_win;
use crate::page::inspector::action::{DraftAction, InspectorAction};
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::puzzle::OpenPuzzle;
use crate::page::model::Model;
use crate::page::node_form::action::FormAction;
use crate::page::route::Route;
use crate::page::toolbar::action::RunAction;
use crate::page::undo::notes::RunNote;
use crate::page::write::action::WriteAction;
use crate::protocol::Question;
use crate::runs::link::{Extent, Link};
use crate::runs::storage::PREFIX;
use crate::runs::storage::backend::{Refusal, Storage as _};

use checklist::{Checklist, Fault, panel_of};

pub(super) mod checklist;
pub(super) mod oracle;

pub(super) const HOMEWORK: &str = "?lesson=bridge,narrow&homework=week-3";
pub(super) const PLAN: &str = "?lesson=ttl,swim,bridge,write";
const ADDRESSES: [&str; 9] = [
    "",
    "",
    "?explore",
    "?check",
    "?write",
    "?scenario=lossy-room",
    HOMEWORK,
    HOMEWORK,
    PLAN,
];
const TABS_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Step {
    /// Opens a new tab at this address.
    Open(&'static str),
    /// Goes to the tab with this index.
    Switch(usize),
    Press(Action),
    Type(Action),
    /// Wins a puzzle that takes one move. Random moves hardly ever do.
    Win,
    /// Ends every fault in the playground, and waits for the room to agree.
    Repair,
    /// Lets so many milliseconds pass.
    Wait(u64),
    Reload,
    Back,
    Forward,
    BackAndForward,
    /// Opens another page, and comes back through the back-forward cache.
    LeaveAndReturn,
    /// The shared storage is full from now on, or no longer.
    Fill(bool),
}

#[derive(Default)]
pub(super) struct Visitor {
    browser: Browser,
    tabs: Vec<Tab>,
    /// The index of the tab in front.
    at: usize,
    /// The indices of the tabs in which code was typed.
    editors: BTreeSet<usize>,
    /// The indices of the tabs that have deleted stored runs to make room.
    deleters: BTreeSet<usize>,
    pub checklist: Checklist,
}

impl Visitor {
    /// Picks a step, which may not be offered now.
    pub(super) fn choose(&self, dice: Stream) -> Step {
        let draw = |nth, below: usize| dice.draw(nth).below(below as u32) as usize;
        let pick = |groups: Vec<Vec<Action>>| {
            let group = groups.get(draw(1, groups.len().max(1)))?;
            Some(group[draw(2, group.len())].clone())
        };
        let open = Step::Open(ADDRESSES[draw(1, ADDRESSES.len())]);
        let Some(Tab { model, .. }) = self.tabs.get(self.at) else {
            return open;
        };

        let wait = Step::Wait([100, 700, 3_000][draw(3, 3)]);
        match draw(0, 120) {
            0..3 if self.tabs.len() < TABS_MAX => open,
            0..7 => Step::Switch(draw(1, self.tabs.len())),
            7..9 => Step::Fill(self.browser.storage.refusal.get().is_none() && draw(1, 2) == 0),
            9..16 => Step::Reload,
            16..22 => Step::Back,
            22..26 => Step::Forward,
            26..30 => Step::BackAndForward,
            30..33 => Step::LeaveAndReturn,
            33..42 => wait,
            42..55 => pick(typings(model)).map_or(wait, Step::Type),
            55..73 => Step::Win,
            73..75 => Step::Repair,
            _ => pick(buttons(model)).map_or(wait, Step::Press),
        }
    }

    /// Returns whether a step can be taken now.
    pub(super) fn is_offered(&self, step: &Step) -> bool {
        let Some(tab) = self.tabs.get(self.at) else {
            return matches!(step, Step::Open(_));
        };

        match step {
            Step::Switch(index) => *index < self.tabs.len(),
            Step::Press(action) => buttons(&tab.model).concat().contains(action),
            Step::Type(action) => typings(&tab.model).concat().contains(action),
            Step::Win => winning_move(&tab.model).is_some(),
            Step::Repair => is_free_play(&tab.model),
            Step::Back | Step::BackAndForward => tab.entry_at(-1).is_some(),
            Step::Forward => tab.entry_at(1).is_some(),
            Step::Open(_) | Step::Wait(_) | Step::Reload | Step::LeaveAndReturn | Step::Fill(_) => {
                true
            }
        }
    }

    /// Takes a step that is offered, and checks the page.
    pub(super) fn take(&mut self, step: &Step) -> Result<(), Fault> {
        let wins = self.stored_wins();
        match *step {
            Step::Open(address) => {
                self.at = self.tabs.len();
                self.tabs.push(self.browser.open(address));
            }
            Step::Switch(index) => self.at = index,
            Step::Fill(is_full) => self
                .browser
                .storage
                .refusal
                .set(is_full.then_some(Refusal::Full)),
            _ => {
                if matches!(step, Step::Type(Action::Write(_))) {
                    self.editors.insert(self.at);
                }
                let shared = Shared {
                    is_full: self.browser.storage.refusal.get().is_some(),
                    has_foreign_edits: self.editors.iter().any(|tab| *tab != self.at),
                    has_foreign_deletions: self.deleters.iter().any(|tab| *tab != self.at),
                };

                let runs = self.stored_runs();
                take_in_tab(&mut self.tabs[self.at], step, shared, &mut self.checklist)?;
                if !runs.is_subset(&self.stored_runs()) {
                    self.deleters.insert(self.at);
                }
            }
        }

        let tab = &mut self.tabs[self.at];
        self.checklist.note_place(&tab.model);
        if !tab.may_render_later() {
            self.checklist.same(
                "every change is rendered",
                &tab.rendering,
                &Rendering::of(&tab.model),
            )?;
        }
        if !wins.is_empty() {
            let are_kept = wins.is_subset(&self.stored_wins());
            self.checklist
                .same("no stored win is lost", true, are_kept)?;
        }
        Ok(())
    }

    fn stored_runs(&self) -> BTreeSet<String> {
        let keys = self.browser.storage.keys(PREFIX).expect("it is allowed");
        keys.into_iter().collect()
    }

    fn stored_wins(&self) -> BTreeSet<String> {
        let keys = self.browser.storage.keys("").expect("it is allowed");
        keys.into_iter().filter(|key| is_of_win(key)).collect()
    }
}

/// The state of the shared storage, for one tab.
#[derive(Clone, Copy)]
struct Shared {
    is_full: bool,
    /// Another tab has changed a draft.
    has_foreign_edits: bool,
    /// Another tab has deleted a run, which this one may still offer.
    has_foreign_deletions: bool,
}

fn take_in_tab(
    tab: &mut Tab,
    step: &Step,
    shared: Shared,
    list: &mut Checklist,
) -> Result<(), Fault> {
    let route = tab.model.route.clone();
    let typed = Typed::of(&tab.model);
    let panel = panel_of(&tab.model);

    match step {
        Step::Press(action)
            if shared.has_foreign_deletions && *action == Action::Runs(RunAction::OpenKept) =>
        {
            tab.act(action.clone());
        }
        Step::Press(action) => press(tab, action, list)?,
        Step::Type(action) => tab.act(action.clone()),
        Step::Win => win(tab, list)?,
        Step::Repair => oracle::check_recovery(tab, list)?,
        Step::Wait(ms) => tab.wait(*ms),
        Step::Reload => return reload(tab, shared, list),
        Step::Back => drop(tab.back()),
        Step::Forward => drop(tab.forward()),
        Step::BackAndForward => back_and_forward(tab, list)?,
        Step::LeaveAndReturn => leave_and_return(tab, list)?,
        Step::Open(_) | Step::Switch(_) | Step::Fill(_) => unreachable!("a step outside a tab"),
    }

    let model = &tab.model;
    if model.route != route && panel.or(panel_of(model)).is_some() {
        list.same("no panel outlives its screen", None, panel_of(model))?;
    }
    list.same("no typed text is lost", typed.after(step), Typed::of(model))?;
    if matches!(step, Step::Press(_)) {
        oracle::check(model, list)?;
    }
    check_win(model, list)?;
    check_draft(model, step, list)
}

/// Returns whether a small room spreads books by a built-in protocol, and no task or plan is under way.
fn is_free_play(model: &Model) -> bool {
    let run = model.session.run();
    let is_spreading = run.tells_favourites()
        && !run.choice().about().is_custom
        && run.news_question() == Question::Books;
    let has_task = model.caption().kind == Kind::Attempt || model.session.history.has_more();
    model.route == Place::Playground.into()
        && is_spreading
        && !has_task
        && run.members().len() <= 12
}

fn press(tab: &mut Tab, action: &Action, list: &mut Checklist) -> Result<(), Fault> {
    let failed_plans = |model: &Model| model.session.history.current().refused().len();
    let before = tab.model.feedback.echo.clone();
    let failed_before = failed_plans(&tab.model);
    let was_in_write = tab.model.route.place() == Place::Write;

    tab.act(action.clone());

    let model = &tab.model;
    let has_left_write = was_in_write && model.route.place() != Place::Write;
    let unsaved = model
        .features
        .write
        .drafts()
        .unsaved_names()
        .filter(|_| has_left_write);
    let is_excused = |refusal: &str| {
        // An earlier refusal may get the warning that the storage is full.
        let is_old = before.refused().is_some_and(|old| refusal.starts_with(old));
        let warns_of_draft = unsaved
            .as_ref()
            .is_some_and(|names| refusal.starts_with(names));
        // Time stops at a planned command that fails.
        is_old || warns_of_draft || failed_plans(model) > failed_before
    };
    let refusal = model
        .feedback
        .echo
        .refused()
        .filter(|refusal| !is_excused(refusal));
    list.same("an offered button is not refused", None, refusal)
}

fn win(tab: &mut Tab, list: &mut Checklist) -> Result<(), Fault> {
    let winning = winning_move(&tab.model).expect("it is offered");
    // The last one skips the playback.
    for action in [winning, LessonAction::Finish, LessonAction::Next] {
        press(tab, &Action::Lesson(action), list)?;
    }
    Ok(())
}

fn reload(tab: &mut Tab, shared: Shared, list: &mut Checklist) -> Result<(), Fault> {
    let before = Sight::of(&tab.model);
    let has_unstored_draft = tab.model.features.has_something_to_lose();

    tab.reload();
    let after = Sight::of(&tab.model);
    list.same("a reload keeps the screen", before.screen, after.screen)?;
    list.kept("a reload keeps the view", before.view, after.view)?;
    list.kept("a reload keeps the run", before.run, after.run)?;
    list.kept("a reload keeps the first minute", before.step, after.step)?;
    list.kept(
        "a reload keeps the student",
        filled(before.student),
        filled(after.student),
    )?;
    if before.moves.is_some() {
        list.kept(
            "a reload keeps the moves of a puzzle",
            filled(before.moves),
            filled(after.moves),
        )?;
    }
    list.kept("a reload keeps what Undo does", before.undo, after.undo)?;
    if !has_unstored_draft && !shared.has_foreign_edits && before.code.is_some() {
        list.kept("a reload keeps the draft", before.code, after.code)?;
    }
    Ok(())
}

fn filled(text: Option<String>) -> Option<String> {
    text.filter(|text| !text.is_empty())
}

fn back_and_forward(tab: &mut Tab, list: &mut Checklist) -> Result<(), Fault> {
    let before = Sight::of(&tab.model);
    tab.back();
    tab.forward();

    let after = Sight::of(&tab.model);
    list.same(
        "Back and Forward keep the screen",
        before.screen,
        after.screen,
    )?;
    list.kept("Back and Forward keep the run", before.run, after.run)?;
    list.kept(
        "Back and Forward keep the first minute",
        before.step,
        after.step,
    )
}

fn leave_and_return(tab: &mut Tab, list: &mut Checklist) -> Result<(), Fault> {
    let before = Sight::of(&tab.model);
    tab.leave_and_return();

    list.same(
        "the back-forward cache keeps everything",
        before,
        Sight::of(&tab.model),
    )
}

/// A solved puzzle has a win, and that of a homework is stored or guarded.
fn check_win(model: &Model, list: &mut Checklist) -> Result<(), Fault> {
    let solution = model
        .features
        .lesson
        .puzzle()
        .and_then(OpenPuzzle::solution);
    let Some(room) = model
        .features
        .lesson
        .puzzle_room()
        .filter(|_| solution.is_some())
    else {
        return Ok(());
    };

    let homework = &model.features.homework;
    let student = model.features.homework.student();
    let owner = model.route.homework().zip(student.as_ref());
    list.same(
        "a solved puzzle has a win",
        solution,
        homework
            .wins()
            .get(&*model.env.shared_storage(), owner, room),
    )?;
    if owner.is_some() {
        let is_safe = homework.wins().are_all_stored() || model.features.has_something_to_lose();
        list.same("a homework's win is stored or guarded", true, is_safe)?;
    }
    Ok(())
}

/// Code that was just typed is stored or guarded.
fn check_draft(model: &Model, step: &Step, list: &mut Checklist) -> Result<(), Fault> {
    let Step::Type(Action::Write(WriteAction::Edit(code))) = step else {
        return Ok(());
    };

    let storage = model.env.shared_storage();
    let keys = storage.keys("").expect("it is allowed");
    let is_stored = keys
        .iter()
        .filter_map(|key| storage.get(key))
        .any(|text| text.contains(code));
    list.same(
        "no draft is lost",
        true,
        is_stored || model.features.has_something_to_lose(),
    )
}

/// What a visitor would miss.
#[derive(Debug, PartialEq)]
struct Sight {
    screen: String,
    /// The link to the run and its moment. Lessons, plans and the greeting begin again.
    run: Option<String>,
    step: Option<path::Step>,
    /// The view of the playground.
    view: Option<View>,
    student: Option<String>,
    /// The moves in a puzzle that is not solved yet, unless they are being replayed.
    moves: Option<String>,
    undo: Option<String>,
    /// The code in the editor, unless that is an example that was never edited.
    code: Option<String>,
}

impl Sight {
    fn of(model: &Model) -> Self {
        let begins_again = model.route.is_guided() || model.is_only_greeting();
        let puzzle = model
            .features
            .lesson
            .puzzle()
            .filter(|puzzle| !puzzle.is_solved());
        let edits = model.session.history.edits();
        let titles =
            |rooms: &[RunNote]| Vec::from_iter(rooms.iter().map(|room| room.title.clone()));
        let list = [
            titles(&model.undo.rooms.earlier),
            edits
                .done
                .iter()
                .map(|edit| edit.label().to_owned())
                .collect(),
            vec![String::new(); edits.undone.len()],
            titles(&model.undo.rooms.later),
        ];
        let undo = list
            .iter()
            .any(|part| !part.is_empty())
            .then(|| format!("{list:?}"));

        Self {
            screen: match &model.route {
                // It has no address of its own.
                Route::PlanEnd(_) => "learn".to_owned(),
                route => route.options(),
            },
            run: (!begins_again).then(|| link_of(model)),
            step: model
                .features
                .first_minute
                .path()
                .as_ref()
                .map(|path| path.step)
                .filter(|_| !model.route.is_guided()),
            view: (model.route == Place::Playground.into()).then_some(model.stage.view),
            student: model
                .route
                .homework()
                .map(|_| model.features.homework.typed_name().to_owned()),
            moves: puzzle.and_then(OpenPuzzle::play_so_far),
            undo: undo.filter(|_| !model.route.is_guided()),
            code: model
                .features
                .write
                .writing()
                .map(|writing| writing.code().to_owned())
                .filter(|_| model.features.write.drafts().view().is_stored),
        }
    }
}

/// Returns the link to the run and its moment. Opening it may simulate the rest of the run's last instant, which nobody can see.
fn link_of(model: &Model) -> String {
    let mut link = Link::decode(&model.session.link(Extent::Moment, None)).expect("its own link");
    link.end = link.end.map(|end| Moment::end_of(end.at));
    link.encode()
}

/// The texts in the fields of the playground.
#[derive(Debug, PartialEq)]
struct Typed {
    line: String,
    name: String,
    message: String,
    first_title: String,
    titles: BTreeMap<NodeId, String>,
}

impl Typed {
    fn of(model: &Model) -> Self {
        let titles = model.features.cards.view().typed_titles.iter();
        Self {
            line: model.features.command_bar.text().to_owned(),
            name: model
                .features
                .node_form
                .view()
                .map(|view| view.draft.name.clone())
                .unwrap_or_default(),
            first_title: model.features.first_minute.typed_title().to_owned(),
            titles: titles
                .map(|(node, typed)| (*node, typed.title.clone()))
                .collect(),
            message: model.features.inspector.view().draft.text.to_string(),
        }
    }

    /// Returns the texts as a step should leave them.
    fn after(mut self, step: &Step) -> Self {
        let (Step::Type(action) | Step::Press(action)) = step else {
            return self;
        };

        match action.clone() {
            Action::Bar(BarAction::Type(line) | BarAction::Fill(line)) => self.line = line,
            Action::Form(FormAction::Name(name)) => self.name = name,
            Action::Inspector(InspectorAction::Draft(DraftAction::Write(message))) => {
                self.message = message;
            }
            Action::Path(PathAction::Type(title)) => self.first_title = title,
            Action::Cards(CardsAction::TypeFavourite(node, Some(title))) => {
                drop(self.titles.insert(node, title));
            }
            _ => {}
        }
        self
    }
}
