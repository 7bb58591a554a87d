//! Carries out the commands of buttons and typed lines, and says beforehand what a typed line would do.

use std::collections::VecDeque;
use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::state::{Author, Input, Line, Revision};
use super::texts::short;
use crate::analysis::joining::{introducer, join_of_newest};
use crate::analysis::snapshot;
use crate::base::english::plural;
use crate::base::text::printable;
use crate::base::time::clock_label;
use crate::command::parse::LINE_BYTES_MAX;
use crate::command::{
    Command, CommandLine, Completion, Moment, NodeRef, ParseError, Parsed, SplitTitle, Statement,
    Target, Until, UsualLine, complete, one_line, parse, split_titles, statements,
};
use crate::draw::geometry::FULL_CARDS_MAX;
use crate::message::{NodeId, WireMessage};
use crate::page::action::{Action, Dialog};
use crate::page::env::Effect;
use crate::page::faults::lasting::repair_commands;
use crate::page::feedback::echo::Echo;
use crate::page::keyboard::keys::TimeWord;
use crate::page::room::rehearsal::{Growth, growth};
use crate::page::room::view::NamedCard;
use crate::protocol::settings::TTL;

/// The most lines in the command bar's history.
const HISTORY_MAX: usize = 200;

/// Returns the first title of a text that `;` cuts.
fn title_split_by_semicolon(text: &str) -> Option<SplitTitle> {
    split_titles(text, |word| TimeWord::of(word).is_some())
        .into_iter()
        .next()
}

impl Model {
    /// Gives the line in the command bar, or the offered line if the bar is empty. A line that is refused and has changed nothing stays
    /// there, to be corrected. After one new node it may offer a `join`, and on the stage of *Present* it closes the bar.
    pub(super) fn submit(&mut self) {
        let typed = std::mem::take(&mut self.bar.text);
        self.bar.completions.clear();
        let line = if !typed.trim().is_empty() {
            typed
        } else if let Some(offered) = self.offered_line() {
            offered.to_owned()
        } else {
            return;
        };

        let node_count = self.snapshot.nodes.len();
        let revision_before = self.revision();
        let time_before = self.session.run().now();
        self.apply_all(&line);

        let is_refused = self.bar.echo.refused().is_some();
        if is_refused
            && self.revision() == revision_before
            && self.session.run().now() == time_before
        {
            self.bar.text = line;
        }
        if self.snapshot.nodes.len() == node_count + 1 {
            self.offer_join();
        }

        // On the stage the bar closes, because the room needs its space and the presenter needs the keys.
        if !is_refused
            && self.offered_line().is_none()
            && self.is_on_stage()
            && !self.stage.shows_more
            && self.overlays.dialog.is_none()
        {
            self.bar.is_open = false;
            self.effects.push(Effect::Focus("stage".to_owned()));
        }
    }

    /// Offers the `join` that the newest node needs, if it knows nobody and another node runs.
    fn offer_join(&mut self) {
        if let Some(join) = join_of_newest(&self.snapshot) {
            let line = join.to_string();
            self.add_to_echo(&format!("press Enter for {line}"));
            self.say_echo();
            self.bar.offer = Some((self.revision(), line));
        }
    }

    /// Returns the line that the command bar offers, until the run gets another command.
    pub(crate) fn offered_line(&self) -> Option<&str> {
        let (revision, line) = self.bar.offer.as_ref()?;
        (*revision == self.revision()).then_some(line)
    }

    /// Gives the commands of a button. If it adds nodes, it also gives what they need to hear and to be heard.
    pub(super) fn press(&mut self, pressed: Vec<Command>) {
        let Some(Growth { commands, ttl }) = growth(self.session.run(), &pressed) else {
            return match <[Command; 1]>::try_from(pressed) {
                Ok([only]) => self.apply(only),
                Err(several) => self.give_all(several, None),
            };
        };

        let old_ttl = self.session.run().settings().ttl();
        let set_ttl = ttl.map(|ttl| Command::set(TTL, ttl));
        self.give_all(
            set_ttl.into_iter().chain(commands.clone()),
            Some(&one_line(&pressed)),
        );

        if let [earlier @ .., _] = &commands[..]
            && !earlier.is_empty()
        {
            self.add_to_echo(&format!("after {}", one_line(earlier)));
        }
        if let Some(ttl) = ttl {
            self.add_to_echo(&format!("with set ttl {ttl}"));
            self.texts.notes.push(format!(
                "a TTL of {old_ttl} would not reach everyone, so it is now {ttl}"
            ));
        }
    }

    /// Ends all faults, as one action.
    pub(super) fn repair_everything(&mut self) {
        let commands = repair_commands(&self.session.history);
        if commands.is_empty() {
            return self.refuse("there is no fault to repair".to_owned());
        }
        let line = one_line(&commands);
        self.give_all(commands, Some("“Repair everything”"));
        self.bar.last_line = Some(line);
    }

    /// Gives the visitor's commands in order; those after a `run` wait until it is over.
    pub(super) fn apply_all(&mut self, text: &str) {
        self.enter(text, Author::Visitor);
    }

    /// Gives a single command of the visitor's. Unlike several, it leaves those in place that wait for a `run`.
    pub(super) fn apply(&mut self, command: Command) {
        let input = Input::named(&command.to_string(), Author::Visitor);
        let earlier = std::mem::replace(&mut self.bar.input, input);
        self.apply_given(command.into());
        // The rest of an earlier line still waits for its `run`, and becomes an action of its own.
        if !self.bar.queue.is_empty() {
            self.bar.input = Input {
                is_listed: false,
                ..earlier
            };
        }
    }

    /// Drops the commands that wait for a `run`, and then does something else. The command bar names them, unless they are a lesson's.
    pub(super) fn instead_of_waiting(&mut self, act: impl FnOnce(&mut Self)) {
        let waiting = Vec::from(std::mem::take(&mut self.bar.queue));
        let are_visitors = self.bar.input.author == Author::Visitor && !self.route.has_lesson();
        act(self);
        if are_visitors && !waiting.is_empty() {
            let lines = printable(&one_line(&waiting)).into_owned();
            let clause = format!("skipped what was still waiting: {lines}");
            self.add_to_echo(&clause);
            if let Some(done) = self.session.done_message() {
                self.session.set_done_message(format!("{done}; {clause}"));
            }
        }
    }

    /// Gives the visitor's commands as one action. *Undo* calls it by what was `meant`, or else by the commands.
    pub(super) fn give_all(
        &mut self,
        commands: impl IntoIterator<Item = impl Into<CommandLine>>,
        meant: Option<&str>,
    ) {
        self.instead_of_waiting(|model| {
            model.bar.input = Input {
                is_named_by_commands: meant.is_none(),
                ..Input::named(meant.unwrap_or_default(), Author::Visitor)
            };
            model.apply_lines(
                commands
                    .into_iter()
                    .map(|command| Line::Given(Box::new(command.into())))
                    .collect(),
            );
        });
    }

    /// Gives the commands of a text as one action.
    pub(super) fn enter(&mut self, text: &str, author: Author) {
        self.instead_of_waiting(|model| {
            let is_one_line = !text.trim().contains('\n');
            model.bar.input = Input {
                is_named_by_commands: is_one_line && statements(text).nth(1).is_some(),
                ..Input::named(text, author)
            };
            model.apply_statements(text);
        });
    }

    fn apply_statements(&mut self, text: &str) {
        // A semicolon may belong to a book's title that has no quotation marks. If the words after it are no command, the line is
        // refused. Otherwise the commands are given, with a note.
        let split_title = title_split_by_semicolon(text);
        if let Some(SplitTitle {
            advice,
            is_refused: true,
            ..
        }) = split_title
        {
            self.bar.history.push(text.to_owned());
            self.bar.at = self.bar.history.len();
            self.refuse(advice);
            return;
        }

        let mut lines: VecDeque<Line> = statements(text)
            .map(|piece| piece.text.trim().to_owned())
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
            .map(Line::Typed)
            .collect();
        if lines.is_empty() {
            lines.push_back(Line::Typed(text.to_owned()));
        }
        self.apply_lines(lines);
        self.texts
            .notes
            .extend(split_title.map(|title| title.advice));
    }

    /// Gives the first line at once, even if time is passing. The others wait for their turn.
    fn apply_lines(&mut self, lines: VecDeque<Line>) {
        self.bar.queue = lines;
        self.apply_first_waiting();
        self.apply_next();
    }

    /// Gives the waiting commands up to one that lets time pass; an error drops the rest.
    pub(super) fn apply_next(&mut self) {
        while !self.session.is_seeking() && !self.bar.queue.is_empty() {
            self.apply_first_waiting();
        }
    }

    fn apply_first_waiting(&mut self) {
        match self.bar.queue.pop_front() {
            Some(Line::Typed(text)) => self.apply_typed(&text),
            Some(Line::Given(line)) => self.apply_given(*line),
            None => {}
        }
        self.drop_queue_if_refused();
    }

    /// Returns the current run with its number of commands so far.
    pub(super) fn revision(&self) -> Revision {
        Revision {
            run: self.session.history.current().id,
            commands: self.session.run().commands().len(),
        }
    }

    /// Drops the waiting commands if the last line was refused, and adds their number to the refusal.
    fn drop_queue_if_refused(&mut self) {
        if let Echo::Refused(why) = &self.bar.echo
            && !self.bar.queue.is_empty()
        {
            let count = self.bar.queue.len() as u64;
            let commands = plural(count, "command after it was", "commands after it were");
            let why = format!("{why}; {commands} skipped");
            self.bar.queue.clear();
            self.bar.echo = Echo::Refused(why.into());
        }
    }

    /// Gives a line of the page's own, and shows its outcome.
    fn apply_given(&mut self, line: CommandLine) {
        let text = format!("watercooler {line}");
        // The parser has the limits for what a person types, and for a line that can be stored.
        let has_typed_text = matches!(
            line.statement,
            Statement::Do(Command::Book { .. } | Command::Script { .. } | Command::Send { .. })
        );
        if has_typed_text || text.len() > LINE_BYTES_MAX {
            return self.apply_typed(&text);
        }
        let parsed = Parsed {
            line,
            notes: Vec::new(),
        };
        debug_assert_eq!(
            parse(&text),
            Ok(Some(parsed.clone())),
            "a run is stored as text"
        );

        self.add_to_bar_history(&text);
        self.carry_out(&text, Ok(Some(parsed)), None);
    }

    /// Gives a typed line, and shows its outcome. A word such as `undo` acts on the run's time instead.
    fn apply_typed(&mut self, line: &str) {
        self.add_to_bar_history(line);
        if let Some(word) = TimeWord::of(line) {
            self.bar.echo = Echo::Idle;
            self.act(Action::Time(word.action));
            return;
        }

        // This mends a loosely typed line, for example by putting a title in quotation marks.
        let UsualLine { line, advice } = match self.session.run().usual_line(line) {
            Ok(usual) => usual,
            Err(why) => {
                self.refuse(why);
                return;
            }
        };
        self.carry_out(&line, parse(&line), advice);
    }

    fn carry_out(
        &mut self,
        line: &str,
        read: Result<Option<Parsed>, ParseError>,
        advice: Option<String>,
    ) {
        self.last_run_offer = None;
        self.texts.notes.clear();
        self.note_task_done_by(line);

        match read {
            Ok(None) => self.bar.echo = Echo::Idle,
            Ok(Some(parsed)) => self.apply_parsed(parsed, advice),
            Err(error) => {
                self.bar.echo = Echo::Refused(format!("{}: {error}", printable(line)).into());
            }
        }
        self.changed(Change::Run);
        self.say_echo();
    }

    /// Adds a line to the command bar's history, and moves the position in the history to its end.
    fn add_to_bar_history(&mut self, line: &str) {
        self.bar.history.push(line.to_owned());
        if self.bar.history.len() > HISTORY_MAX {
            self.bar.history.remove(0);
        }
        self.bar.at = self.bar.history.len();
    }

    /// Marks the scenario's task as done if a line has the same verb as the task's command.
    fn note_task_done_by(&mut self, line: &str) {
        if let Some((_, task_command)) = self.open_task()
            && verb_of(task_command) == verb_of(line)
        {
            self.texts.is_task_done = true;
        }
    }

    /// Carries out a parsed line, and puts its effect or its refusal into the command bar. The parser's notes and the `advice` follow
    /// the effect.
    fn apply_parsed(&mut self, parsed: Parsed, advice: Option<String>) {
        let line = parsed.line.to_string();
        let canonical = format!("watercooler {line}");
        let outcome = match (parsed.line.statement, parsed.line.at) {
            (Statement::Do(command), None) => self.give_command_now(&command),
            (Statement::Do(command), Some(moment)) => self.plan_command(moment, &command),
            (_, Some(_)) => Err(NOT_PLANNABLE.to_owned()),
            (Statement::Run(until), None) => self
                .seek_until(&until)
                .map(|()| Statement::Run(until).meaning()),
            (Statement::Sweep(sweep), None) => {
                let meaning = sweep.meaning();
                self.sweep(sweep, Until::Converged).map(|()| meaning)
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

        self.bar.echo = match outcome {
            Ok(meaning) => {
                let mut clauses = vec![meaning];
                clauses.extend(parsed.notes);
                clauses.extend(advice);
                self.bar.last_line = Some(short(&line));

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

    /// Gives a command to the session at the current position. Returns a description of its effect, or the reason for its refusal.
    fn give_command_now(&mut self, command: &Command) -> Result<String, String> {
        let node_count = self.session.run().members().len();

        let recorded = self.session.run().as_recorded(command);
        let remarks = self.give(command, None)?;
        // A long command, such as `new 5000`, gets one short time slice now. Later frames finish it.
        if self.session.run().is_amid_command() {
            self.advance_briefly()?;
        }

        self.bring_card_into_view(command, node_count);
        Ok(describe_effect(&recorded) + &remarks)
    }

    /// Gives or plans a command. Returns what else the command bar has to say, as a clause that begins with a semicolon.
    fn give(&mut self, command: &Command, moment: Option<Moment>) -> Result<String, String> {
        let given_at = clock_label(self.session.run().now());
        let label = self.bar.input.label_with(command, moment);
        let edit = self.session.history.edit_for(&label, command, moment);
        let fork_name = match moment {
            None => self.session.apply(command)?,
            Some(moment) => self.session.schedule(moment, command.clone())?,
        };
        let is_same_action = std::mem::replace(&mut self.bar.input.is_listed, true);
        self.session.history.note_edit(edit, is_same_action);
        self.bar.input.label = label;
        self.rooms.later.clear();

        Ok(fork_name.map_or_else(String::new, |name| {
            format!("; this starts run {name} at {given_at}, and the old run is kept")
        }))
    }

    /// Plans a command for a moment of the run. Returns a description of its effect, or the reason for its refusal.
    fn plan_command(&mut self, moment: Moment, command: &Command) -> Result<String, String> {
        let remarks = self.give(command, Some(moment))?;
        // A command for the present instant is given at once.
        self.advance_briefly()?;

        let meaning = if moment.at > self.session.run().now() {
            describe_planned(moment, command)
        } else {
            describe_effect(command)
        };
        Ok(meaning + &remarks)
    }

    /// Brings the card into view that a command is about: that of its first new node, or of the first that it names. The room had
    /// `node_count` nodes before. A large room that gains many nodes keeps its cards.
    fn bring_card_into_view(&mut self, command: &Command, node_count: usize) {
        let run = self.session.run();
        let new_nodes = run.members().ids().get(node_count..).unwrap_or_default();
        let node = match new_nodes {
            [] => command.nodes().iter().find_map(|node| run.meant(node)),
            [_, _, ..] if run.members().len() > FULL_CARDS_MAX => None,
            [first, ..] => Some(*first),
        };
        let command = run.commands().len();
        self.story.room.named_card = node.map(|node| NamedCard { node, command });
    }

    /// Sets the text in the command bar, with its completions and its preview.
    pub(super) fn typed(&mut self, text: String) {
        // This key opens the bar, and is pressed from habit when that is open already.
        let text = text.trim_start_matches('/').to_owned();
        self.bar.completions = complete(&text, &self.snapshot.vocabulary());
        self.bar.echo = self.preview_line(&text);
        if matches!(self.bar.echo, Echo::Meaning(_) | Echo::Trouble { .. }) {
            self.say_echo();
        }
        self.bar.text = text;
        self.bar.at = self.bar.history.len();
    }

    /// Describes the effect of a line without running it.
    pub(super) fn preview_line(&self, text: &str) -> Echo {
        if let Some(split_title) = title_split_by_semicolon(text) {
            return whole_line_error(split_title.advice);
        }
        let count = statements(text)
            .filter(|piece| !piece.text.trim().is_empty())
            .count();
        if count > 1 {
            return Echo::Unfinished(
                format!("these are {count} commands, one after the other").into(),
            );
        }
        if let Some(word) = TimeWord::of(text) {
            return Echo::Meaning(format!("this {}", word.meaning).into());
        }

        let UsualLine { line, advice } = match self.session.run().usual_line(text) {
            Ok(usual) => usual,
            Err(why) => return whole_line_error(why),
        };
        match parse(&line) {
            Ok(None) => Echo::Idle,
            Ok(Some(parsed)) => self.preview_parsed(parsed, advice),
            Err(error) => self.preview_parse_error(&line, error),
        }
    }

    /// Describes a line that cannot be parsed: how it may go on, or else its error.
    fn preview_parse_error(&self, line: &str, error: ParseError) -> Echo {
        if error.is_unfinished {
            return Echo::Unfinished(error.sentence.into());
        }
        // An unfinished word is no error if it can be completed.
        if error.end >= line.trim_end().len()
            && let Some(first) = self.bar.completions.first()
        {
            return completion_hint(first);
        }

        let wrong_words = line.get(error.start..error.end).unwrap_or_default();
        Echo::Trouble {
            marked: printable(wrong_words).into_owned().into(),
            sentence: error.to_string().into(),
        }
    }

    /// Describes what a parsed line would do, or why it would be refused. The parser's notes and the `advice` follow the effect.
    fn preview_parsed(&self, parsed: Parsed, advice: Option<String>) -> Echo {
        if let (Statement::Do(command), None) = (&parsed.line.statement, parsed.line.at)
            && let Some(why) = self.session.run().why_not(command)
        {
            // The last word may be unfinished, so a completion comes before the refusal.
            return match self.bar.completions.first() {
                Some(first) => completion_hint(first),
                None => whole_line_error(why),
            };
        }

        let now = self.session.run().now();
        let meaning = match (&parsed.line.statement, parsed.line.at) {
            (Statement::Do(_), Some(moment)) if moment.at < now => {
                return whole_line_error(format!("{moment} has passed: the run has reached {now}"));
            }
            (Statement::Do(command), Some(moment)) => describe_planned(moment, command),
            (_, Some(_)) => return whole_line_error(NOT_PLANNABLE.to_owned()),
            (Statement::Do(command), None) => format!("this {}", describe_effect(command)),
            (statement, None) => format!("this {}", statement.meaning()),
        };

        let mut clauses = vec![meaning];
        clauses.extend(parsed.notes);
        clauses.extend(advice);
        if let Statement::Do(Command::New { join: None, .. }) = parsed.line.statement
            && !self.snapshot.choice.knows_everybody()
            && let Some(introducer) = introducer(&self.snapshot)
        {
            clauses.push(format!("add join {} to give it a peer", introducer.name));
        }
        Echo::Meaning(clauses.join("; ").into())
    }

    /// Puts the previous (`is_backwards`) or the next line of the history into the command bar. After the last comes the unfinished line.
    pub(super) fn recall(&mut self, is_backwards: bool) {
        let bar = &mut self.bar;
        let length = bar.history.len();
        let at = if is_backwards {
            bar.at.saturating_sub(1)
        } else {
            (bar.at + 1).min(length)
        };
        if bar.at == length {
            bar.unfinished.clone_from(&bar.text);
        }
        let text = bar.history.get(at).unwrap_or(&bar.unfinished).clone();
        // `typed` moves the position to the end of the history, so the position is set after it.
        self.typed(text);
        self.bar.at = at;
    }

    /// Returns the selected node and the command that delivers the handwritten message to it, or the reason why there is none.
    pub(super) fn send_command(&self) -> Result<(NodeId, Command), String> {
        let selected = self.selection.node;
        let id = selected.ok_or("choose a node to deliver it to")?;
        let message = WireMessage::read(&self.send_panel.draft.text)?.message;
        let port = id.port().ok_or("choose a node of the room")?;
        let target = Target::Node(NodeRef::Port(port));
        Ok((id, Command::Send { target, message }))
    }

    /// Delivers the handwritten message to the selected node, and keeps its effect for the Send tab.
    pub(super) fn deliver(&mut self) {
        let Ok((id, command)) = self.send_command() else {
            return;
        };
        let before = self.session.run().clone();
        self.apply(command);
        let run = self.session.run();
        if run.commands().len() > before.commands().len() {
            let run_id = self.session.history.current().id;
            self.send_panel.delivered = snapshot::happened(&before, run, id)
                .ok()
                .map(|happened| (run_id, run.now(), Rc::new(happened)));
        }
        self.changed(Change::Panel);
    }
}

/// Returns the first word of a line after `watercooler`, in lower case.
fn verb_of(line: &str) -> String {
    let line = line.trim_start_matches("watercooler ");
    line.split(' ').next().unwrap_or_default().to_lowercase()
}

/// Returns an error that concerns the whole line.
fn whole_line_error(sentence: String) -> Echo {
    let marked = Rc::default();
    let sentence = sentence.into();
    Echo::Trouble { marked, sentence }
}

/// Returns the hint that Tab completes the last word.
fn completion_hint(first: &Completion) -> Echo {
    Echo::Unfinished(format!("Tab completes it: {}", first.label).into())
}

/// The error for a planned line that does not change the room.
const NOT_PLANNABLE: &str =
    "only commands that change the room can be planned, like at 5s kill ada; remove the at";

/// Describes the effect of a planned command.
fn describe_planned(moment: Moment, command: &Command) -> String {
    match command {
        Command::Protocol(_) => format!("at {moment} this {}", describe_effect(command)),
        _ => format!("at {moment} this {}", command.planned_meaning()),
    }
}

/// Describes the effect of a command. The options of a protocol are left out: the line itself has those that were chosen.
fn describe_effect(command: &Command) -> String {
    match command {
        Command::Protocol(config) if !config.about().is_custom => {
            let news = config.about().name;
            let members = config.membership_name();
            let round = config
                .round()
                .map(|round| format!(", in rounds of {round} unless the room has its own"));
            let notes: String = config.corrected().map(|note| format!("; {note}")).collect();
            format!(
                "lets every node run {news} over {members}{}{notes}",
                round.unwrap_or_default()
            )
        }
        _ => command.meaning(),
    }
}
