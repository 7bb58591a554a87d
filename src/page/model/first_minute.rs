//! The headline and the path through the first minute: when they are in sight, and their actions.

use std::rc::Rc;

use super::Model;
use crate::analysis::exchange::Stride;
use crate::analysis::news::News;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, one_line};
use crate::message::PAYLOAD_CHARS_MAX;
use crate::page::action::{Action, PathAction, Place, StageAction, View};
use crate::page::env::Effect;
use crate::page::feedback::echo::Echo;
use crate::page::first_minute::path::{EXAMPLE_TITLE, Path, Step};
use crate::page::route::Route;
use crate::page::subject::following::Choice;

/// The storage key that is set while the visitor has closed the path.
const CLOSED_KEY: &str = "watercooler.path-closed";
/// The simulated seconds in a real one while the first rumor spreads, and the latest end of that pace.
const FIRST_RUMOR_RATE: f64 = 0.4;
const FIRST_RUMOR_END: SimTime = SimTime::from_micros(3_000_000);

impl Model {
    /// Shows the path to a visitor who has not closed it.
    pub(super) fn offer_path(&mut self) {
        if self.env.shared_storage().get(CLOSED_KEY).is_none() {
            self.story.path = Some(Path::new(self.session.run()));
        }
    }

    /// Returns the path, if it is on the screen.
    pub(crate) fn path_in_sight(&self) -> Option<&Path> {
        let is_home = self.route == Place::Playground.into() && !self.mode.is_presenting;
        self.story.path.as_ref().filter(|_| is_home)
    }

    /// Returns the slow pace of the home page's first rumor. In real time it would be over before the headline is read.
    pub(super) fn stride_of_first_rumor(&self) -> Option<Stride> {
        let audience = &self.story.room.followed_news.as_ref()?.audience;
        let is_first_sight = self.path_in_sight().is_some()
            && self.session.history.is_untouched()
            && self.session.history.is_live();
        let left = FIRST_RUMOR_END.since(self.session.run().now());
        (is_first_sight && !audience.is_complete() && left > Span::ZERO).then_some(Stride {
            rate: FIRST_RUMOR_RATE,
            left,
        })
    }

    pub(super) fn act_on_path(&mut self, action: &PathAction) {
        match action {
            PathAction::Type(title) => {
                title.clone_into(&mut Rc::make_mut(&mut self.stage.typed_titles).first);
            }
            PathAction::Open => self.open_path(),
            PathAction::Close => {
                // If this fails, the path is back at the next visit.
                let _ = self.env.shared_storage().set(CLOSED_KEY, "1");
                self.story.path = None;
                self.run_notes.forget_paths();
                self.rooms.notes_mut().for_each(|note| note.path = None);
                self.tell_choice();
            }
            PathAction::Tell(title) if self.crowd_book().is_some() => self.tell_crowd(title),
            _ => self.walk_path(action),
        }
    }

    /// Brings the path back, in the first room. Another room waits behind the browser's Back button.
    fn open_path(&mut self) {
        self.env.shared_storage().remove(CLOSED_KEY);
        if self.mode.is_presenting {
            self.act(Action::Stage(StageAction::Present));
        }
        if self.session.scenario != Some(0) || self.route.has_lesson() {
            self.choose_scenario(0);
        }

        self.go(Place::Playground);
        self.show_view(View::Both);
        self.story.path = Some(Path::new(self.session.run()));
        self.tell_choice();
        self.effects.push(Effect::Focus("path-title".to_owned()));
    }

    /// Lets the crowd spread another title.
    fn tell_crowd(&mut self, title: &str) {
        let title = printable(title.trim());
        if title.chars().count() > PAYLOAD_CHARS_MAX {
            return self.refuse(format!(
                "a title can have at most {PAYLOAD_CHARS_MAX} characters"
            ));
        }
        let title = if title.is_empty() {
            EXAMPLE_TITLE
        } else {
            &title
        };
        self.go(Route::Crowd(title.to_owned()));
    }

    fn walk_path(&mut self, action: &PathAction) {
        // The first steps need the small room again.
        let is_grown = self
            .story
            .path
            .as_ref()
            .is_some_and(|path| path.step >= Step::Grow);
        let shrinks =
            is_grown && matches!(action, PathAction::Step(index) if *index < Step::Grow as usize);
        if shrinks {
            self.reseed(self.session.seed());
            self.play();
        }

        let Some(path) = &mut self.story.path else {
            return;
        };
        let commands = path.act(action, self.session.run());
        let meant = match &commands[..] {
            [only] if !matches!(action, PathAction::Step(_)) => only.to_string(),
            _ => format!("“{}”", path.step.label()),
        };

        if *action == PathAction::Step(Step::Crowd as usize) {
            let title = path.title().to_owned();
            self.tell_choice();
            return self.go(Route::Crowd(title));
        }

        self.show_room();
        self.select(None);
        self.story.subject.tracker.stop();
        let before = self.session.run().commands().len();
        if !commands.is_empty() {
            self.try_commands(commands.clone(), Some(&meant));
        }
        if self.bar.echo.refused().is_none() && commands.len() > 1 {
            self.bar.echo = Echo::Routine(echo_of(&commands).into());
        }

        if shrinks {
            self.texts
                .notes
                .push("this is the small room again; Undo brings the large one back".to_owned());
        }

        // The picture shows who has heard the visitor's favourite.
        let run = self.session.run();
        let given = run.commands().get(before..).and_then(<[_]>::last);
        let news = given.and_then(|given| News::changed_by(run, &given.command));
        self.story
            .subject
            .choose(run, news.map_or(Choice::Automatic, Choice::News));
        self.tell_choice();
    }

    /// Returns the visitor's favourite, if the crowd in sight tells of it.
    pub(crate) fn crowd_book(&self) -> Option<&str> {
        match &self.route {
            Route::Crowd(title) => Some(title),
            _ => None,
        }
    }

    /// Returns whether the crowd is in sight as the last step of the path.
    pub(crate) fn is_on_last_step(&self) -> bool {
        self.crowd_book().is_some() && self.story.path.is_some()
    }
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
