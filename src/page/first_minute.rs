//! The headline and the path through a visitor's first minute: when they are in sight, and their actions.

use crate::analysis::exchange::Stride;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, one_line};
use crate::message::PAYLOAD_CHARS_MAX;
use crate::page::action::{Action, Place, SelectAction, StageAction, View};
use crate::page::env::{Effect, Env};
use crate::page::feature::{Cx, Feature, Request};
use crate::page::feedback::echo::Echo;
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path::{EXAMPLE_TITLE, Path, Step};
use crate::page::first_minute::walk::Walk;
use crate::page::mode::Mode;
use crate::page::room::{latest_news_since, try_commands};
use crate::page::route::Route;
use crate::page::subject::following::Choice;
use crate::page::toolbar::action::RunAction;
use crate::simulation::Simulation;

pub(crate) mod action;
pub(crate) mod path;
pub(crate) mod walk;

/// The storage key that is set while the visitor has closed the path.
const CLOSED_KEY: &str = "watercooler.path-closed";
/// The simulated seconds in a real one while the first rumor spreads, and the latest end of that pace.
const FIRST_RUMOR_RATE: f64 = 0.4;
const FIRST_RUMOR_END: SimTime = SimTime::from_micros(3_000_000);

#[derive(Default)]
pub(crate) struct FirstMinute {
    /// The path, in the room that has greeted the visitor.
    path: Option<Path>,
    /// The title in its field. It outlasts the field.
    typed_title: String,
}

impl Feature for FirstMinute {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        self.path_in_sight(cx.route, cx.mode).is_some()
    }

    fn forget_run(&mut self) {
        self.path = None;
    }
}

impl FirstMinute {
    pub(crate) fn path(&self) -> Option<&Path> {
        self.path.as_ref()
    }

    pub(crate) fn set_path(&mut self, path: Option<Path>) {
        self.path = path;
    }

    pub(crate) fn typed_title(&self) -> &str {
        &self.typed_title
    }

    /// Shows the path to a visitor who has not closed it.
    pub(crate) fn offer(&mut self, run: &Simulation, env: &dyn Env) {
        if env.shared_storage().get(CLOSED_KEY).is_none() {
            self.path = Some(Path::new(run));
        }
    }

    /// Returns the path, if it is on the screen.
    pub(crate) fn path_in_sight(&self, route: &Route, mode: Mode) -> Option<&Path> {
        let is_home = *route == Place::Playground.into() && !mode.is_presenting;
        self.path.as_ref().filter(|_| is_home)
    }

    /// Returns whether the crowd is in sight as the last step of the path.
    pub(crate) fn is_on_last_step(&self, route: &Route) -> bool {
        route.crowd_book().is_some() && self.path.is_some()
    }

    /// Returns the slow pace of the home page's first rumor. In real time it would be over before the headline is read.
    pub(crate) fn stride_of_first_rumor(&self, cx: &Cx<'_>) -> Option<Stride> {
        let audience = &cx.room.followed_news.as_ref()?.audience;
        let is_first_sight = self.is_in_sight(cx)
            && cx.session.history.is_untouched()
            && cx.session.history.is_live();
        let left = FIRST_RUMOR_END.since(cx.session.run().now());
        (is_first_sight && !audience.is_complete() && left > Span::ZERO).then_some(Stride {
            rate: FIRST_RUMOR_RATE,
            left,
        })
    }

    pub(crate) fn update(&mut self, action: PathAction, cx: &mut Cx<'_>) {
        match action {
            PathAction::Type(title) => self.typed_title = title,
            PathAction::Open => open_first_room(cx),
            PathAction::Opened => {
                self.path = Some(Path::new(cx.session.run()));
                cx.ask(Request::TellChoice);
                cx.ask(Effect::Focus("path-title".to_owned()));
            }
            PathAction::Close => {
                // If this fails, the path is back at the next visit.
                let _ = cx.env.shared_storage().set(CLOSED_KEY, "1");
                self.path = None;
                cx.ask(Request::ForgetPaths);
                cx.ask(Request::TellChoice);
            }
            PathAction::Tell(title) if cx.route.crowd_book().is_some() => tell_crowd(&title, cx),
            PathAction::Tell(_) | PathAction::Step(_) | PathAction::Again => {
                self.prepare_room(action, cx);
            }
        }
    }

    /// Brings the small room back if an action leads from the grown room to a step that needs it.
    fn prepare_room(&self, action: PathAction, cx: &mut Cx<'_>) {
        let is_grown = self
            .path
            .as_ref()
            .is_some_and(|path| path.step >= Step::Grow);
        let has_shrunk =
            is_grown && matches!(action, PathAction::Step(index) if index < Step::Grow as usize);
        if has_shrunk {
            cx.ask(Request::Reseed(cx.session.seed()));
            cx.ask(Request::Play);
        }
        cx.ask(Request::Path(Walk::Begin { action, has_shrunk }));
    }

    pub(crate) fn walk(&mut self, walk: Walk, cx: &mut Cx<'_>) {
        match walk {
            Walk::Begin { action, has_shrunk } => self.begin_step(&action, has_shrunk, cx),
            Walk::End {
                commands,
                before,
                has_shrunk,
            } => {
                if !cx.feedback.is_refusal() && commands.len() > 1 {
                    cx.echo(Echo::Routine(echo_of(&commands).into()));
                }
                if has_shrunk {
                    cx.ask(Request::AddNote(
                        "this is the small room again; Undo brings the large one back".to_owned(),
                    ));
                }
                // The picture shows who has heard the visitor's favourite.
                let news = latest_news_since(before, cx.session.run());
                cx.ask(Request::Choose(
                    news.map_or(Choice::Automatic, Choice::News),
                ));
            }
        }
    }

    fn begin_step(&mut self, action: &PathAction, has_shrunk: bool, cx: &mut Cx<'_>) {
        let Some(path) = &mut self.path else { return };
        let run = cx.session.run();
        let commands = path.act(action, run);
        if *action == PathAction::Step(Step::Crowd as usize) {
            cx.ask(Request::TellChoice);
            return cx.go(Route::Crowd(path.title().to_owned()));
        }

        cx.ask(Request::ShowRoom);
        cx.act(Action::Select(SelectAction::Node(None)));
        cx.ask(Request::StopExchange);
        if !commands.is_empty() {
            let meant = match &commands[..] {
                [only] if !matches!(action, PathAction::Step(_)) => only.to_string(),
                _ => format!("“{}”", path.step.label()),
            };
            try_commands(commands.clone(), Some(meant), cx);
        }
        cx.ask(Request::Path(Walk::End {
            commands,
            before: run.commands().len(),
            has_shrunk,
        }));
    }
}

/// Brings the first room back, for the path. Another room waits behind the browser's Back button.
fn open_first_room(cx: &mut Cx<'_>) {
    cx.env.shared_storage().remove(CLOSED_KEY);
    if cx.mode.is_presenting {
        cx.act(Action::Stage(StageAction::Present));
    }
    if cx.session.scenario != Some(0) || cx.route.has_lesson() {
        cx.act(Action::Runs(RunAction::Scenario(0)));
    }
    cx.go(Place::Playground);
    cx.show_view(View::Both);
    cx.act(Action::Path(PathAction::Opened));
}

/// Lets the crowd spread another title.
fn tell_crowd(title: &str, cx: &mut Cx<'_>) {
    let title = printable(title.trim());
    if title.chars().count() > PAYLOAD_CHARS_MAX {
        return cx.refuse(format!(
            "a title can have at most {PAYLOAD_CHARS_MAX} characters"
        ));
    }
    let title = if title.is_empty() {
        EXAMPLE_TITLE
    } else {
        &title
    };
    cx.go(Route::Crowd(title.to_owned()));
}

/// Returns the command bar's message for the commands of a step. Of many, it shows the last.
fn echo_of(commands: &[Command]) -> String {
    const SHOWN_MAX: usize = 3;
    match commands {
        [earlier @ .., last] if commands.len() > SHOWN_MAX => format!(
            "watercooler {last}: after {} commands that prepared the room",
            earlier.len()
        ),
        _ => format!("watercooler {}", one_line(commands)),
    }
}
