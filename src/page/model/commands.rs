//! Gives the commands of buttons and typed lines to the session.

use super::Model;
use crate::base::english::plural;
use crate::base::text::printable;
use crate::command::{
    Command, CommandLine, Moment, Parsed, SplitTitle, Statement, Until, one_line,
};
use crate::page::action::{Action, Dialog};
use crate::page::command_bar::input::{Author, Input, Line, ReadLine};
use crate::page::command_bar::preview::{
    NOT_PLANNABLE, describe_effect, describe_planned, title_split_by_semicolon,
};
use crate::page::feature::Changed;
use crate::page::feedback::echo::Echo;
use crate::page::feedback::short;
use crate::page::keyboard::keys::TimeWord;

impl Model {
    /// Gives a single command of the visitor's. Unlike several, it leaves those in place that wait for a `run`.
    pub(super) fn apply(&mut self, command: Command) {
        let input = Input::named(&command.to_string(), Author::Visitor);
        let earlier = std::mem::replace(&mut self.input, input);
        self.apply_line(Line::Given(Box::new(command.into())));
        // The rest of an earlier line still waits for its `run`, and becomes an action of its own.
        if !self.queue.is_empty() {
            self.input = Input {
                is_listed: false,
                ..earlier
            };
        }
    }

    /// Drops the commands that wait for a `run`, and then does something else. The command bar names them, unless they are a lesson's.
    pub(super) fn instead_of_waiting(&mut self, act: impl FnOnce(&mut Self)) {
        let waiting = Vec::from(std::mem::take(&mut self.queue));
        let are_visitors = self.input.author == Author::Visitor && !self.route.has_lesson();
        act(self);
        if are_visitors && !waiting.is_empty() {
            let lines = printable(&one_line(&waiting)).into_owned();
            let clause = format!("skipped what was still waiting: {lines}");
            self.feedback.add_to_echo(&clause);
            if let Some(done) = self.session.done_message() {
                self.session.set_done_message(format!("{done}; {clause}"));
            }
        }
    }

    /// Drops the commands whose `run` was stopped, or left with its room. The end of another seek would give them.
    pub(super) fn drop_commands_of_stopped_run(&mut self) {
        if !self.session.is_seeking() && !self.route.has_lesson() {
            self.instead_of_waiting(|_| {});
        }
    }

    /// Gives the visitor's commands as one action. *Undo* calls it by what was `meant`, or else by the commands.
    pub(super) fn give_all(&mut self, lines: Vec<CommandLine>, meant: Option<&str>) {
        self.instead_of_waiting(|model| {
            model.input = Input {
                is_named_by_commands: meant.is_none(),
                ..Input::named(meant.unwrap_or_default(), Author::Visitor)
            };
            model.queue = lines
                .into_iter()
                .map(|line| Line::Given(Box::new(line)))
                .collect();

            model.apply_waiting(true);
        });
    }

    /// Gives the commands of a text as one action. Those after a `run` wait until it is over.
    pub(super) fn enter(&mut self, text: &str, author: Author) {
        self.instead_of_waiting(|model| {
            model.input = Input::of_text(text, author);
            // A semicolon may belong to a book's title that has no quotation marks. If the words after it are no command, the line is
            // refused. Otherwise the commands are given, with a note.
            let split_title = title_split_by_semicolon(text);
            if let Some(SplitTitle {
                advice,
                is_refused: true,
                ..
            }) = split_title
            {
                model.features.command_bar.add_to_history(text);
                return model.refuse(advice);
            }

            model.queue = Line::all_in(text);
            model.apply_waiting(true);
            model
                .feedback
                .notes
                .extend(split_title.map(|title| title.advice));
        });
    }

    /// Gives the waiting lines up to one that lets time pass; an error drops the rest. If they have just come, the first does not wait
    /// for a seek.
    pub(super) fn apply_waiting(&mut self, mut have_just_come: bool) {
        while (std::mem::take(&mut have_just_come) || !self.session.is_seeking())
            && let Some(line) = self.queue.pop_front()
        {
            self.apply_line(line);
            if self.feedback.is_refusal() && !self.queue.is_empty() {
                let commands = plural(
                    self.queue.len() as u64,
                    "command after it was",
                    "commands after it were",
                );
                self.feedback.add_to_echo(&format!("{commands} skipped"));
                self.queue.clear();
            }
        }
    }

    /// Gives a line, and shows its outcome. A word such as `undo` acts on the run's time instead.
    fn apply_line(&mut self, line: Line) {
        let text = line.as_typed();
        self.features.command_bar.add_to_history(&text);
        if let Some(word) = TimeWord::of(&text) {
            self.feedback.echo = Echo::Idle;
            return self.act(Action::Time(word.action));
        }
        let ReadLine {
            text,
            parsed,
            advice,
        } = match line.read(self.session.run()) {
            Ok(read) => read,
            Err(why) => return self.refuse(why),
        };

        self.features.stored_runs.withdraw_offer();
        self.feedback.notes.clear();
        self.story.note_task_done_by(&text, &self.session);
        match parsed {
            Ok(None) => self.feedback.echo = Echo::Idle,
            Ok(Some(parsed)) => self.apply_parsed(parsed, advice),
            Err(error) => {
                self.feedback.echo = Echo::Refused(format!("{}: {error}", printable(&text)).into());
            }
        }
        self.changed(Changed::Run);
        self.say(self.feedback.echo.text());
    }

    /// Carries out a parsed line, and puts its effect or its refusal into the command bar. The parser's notes and the `advice` follow
    /// the effect.
    fn apply_parsed(&mut self, parsed: Parsed, advice: Option<String>) {
        let line = parsed.line.to_string();
        let canonical = format!("watercooler {line}");
        let outcome = match (parsed.line.statement, parsed.line.at) {
            (Statement::Do(command), moment) => self.give(&command, moment),
            (_, Some(_)) => Err(NOT_PLANNABLE.to_owned()),
            (Statement::Run(until), None) => self
                .seek_until(&until)
                .map(|()| Statement::Run(until).meaning()),
            (Statement::Sweep(sweep), None) => {
                let meaning = sweep.meaning();
                self.lend(|features, cx| {
                    features
                        .experiments
                        .start_sweep(sweep, Until::Converged, cx)
                })
                .map(|()| meaning)
            }
            (Statement::Seed(seed), None) => {
                // This writes its own message into the command bar.
                self.reseed(seed);
                return;
            }
            (Statement::Help(verb), None) => {
                let dialog = if verb.is_some() {
                    Dialog::Help(verb)
                } else {
                    Dialog::Commands
                };
                self.overlays.dialog = Some(dialog);
                Ok("explained the commands".to_owned())
            }
        };

        self.feedback.echo = match outcome {
            Ok(meaning) => {
                let mut clauses = vec![meaning];
                clauses.extend(parsed.notes);
                clauses.extend(advice);
                self.feedback.last_line = Some(short(&line));

                let text = format!("{canonical}: {}", clauses.join("; ")).into();
                if clauses.len() > 1 {
                    Echo::Done(text)
                } else {
                    Echo::Routine(text)
                }
            }
            Err(why) => Echo::Refused(format!("{canonical}: {why}").into()),
        };
    }

    /// Gives a command at the current position, or plans it for a moment. Returns its effect in words, or why it is refused.
    fn give(&mut self, command: &Command, moment: Option<Moment>) -> Result<String, String> {
        let node_count = self.session.run().members().len();
        let recorded = self.session.run().as_recorded(command);
        let remarks = self.input.give(command, moment, &mut self.session)?;
        self.undo.rooms.later.clear();

        // A command for the present instant is given at once. A long one, such as `new 5000`, is finished in later frames.
        if moment.is_some() || self.session.run().is_amid_command() {
            self.advance_briefly()?;
        }

        let effect = match moment {
            Some(moment) if moment.at > self.session.run().now() => {
                describe_planned(moment, command)
            }
            Some(_) => describe_effect(command),
            None => {
                self.features
                    .cards
                    .bring_card_into_view(command, node_count, self.session.run());
                describe_effect(&recorded)
            }
        };
        Ok(effect + &remarks)
    }
}
