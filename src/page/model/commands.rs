//! Carries out lines of the command language, and says beforehand what a typed line would do.

use std::rc::Rc;

use super::Model;
use super::echo::Echo;
use super::state::{Batch, Revision};
use crate::base::english::plural;
use crate::base::text::printable;
use crate::base::time::tenths;
use crate::command::{
    Command, Completion, CutTitle, Moment, NodeRef, Piece, Statement, Target, Until, UsualLine,
    complete, cut_titles, parse, statements,
};
use crate::display::geometry::FULL_CARDS_MAX;
use crate::display::snapshot;
use crate::message::{NodeId, WireMessage};
use crate::page::action::{Action, Dialog};
use crate::page::env::Effect;
use crate::page::joining::{called, introducer, join_of_newest};
use crate::page::keys::TimeWord;
use crate::page::room_context::NamedCard;
use crate::page::story::rehearsal::ttl_after_growing;

/// The most lines in the command bar's history.
const HISTORY_MAX: usize = 200;

/// Returns the first title of a text that `;` cuts.
fn cut_title(text: &str) -> Option<CutTitle> {
    cut_titles(text, |word| TimeWord::of(word).is_some())
        .into_iter()
        .next()
}

impl Model {
    /// Gives the line in the command bar. A line that is refused and has changed nothing stays there, to be corrected.
    pub(super) fn submit(&mut self) {
        let typed = std::mem::take(&mut self.bar.text);
        self.bar.completions.clear();
        let line = match self.offered_line() {
            _ if !typed.trim().is_empty() => typed,
            Some(offered) => offered.to_owned(),
            None => return,
        };
        let node_count = self.snapshot.nodes.len();
        let state = |model: &Self| (model.revision(), model.session.run().now());
        let before = state(self);
        self.apply_all(&line);
        let is_refused = self.bar.echo.refused().is_some();
        if is_refused && state(self) == before {
            self.bar.text = line;
        }
        if self.snapshot.nodes.len() == node_count + 1 {
            self.offer_join();
        }

        // The room needs the space, and the presenter the keys.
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
        if let Some(line) = join_of_newest(&self.snapshot) {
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

    /// Gives the commands of a button. If one adds nodes that a flood would not reach, the TTL is raised with it.
    pub(super) fn press(&mut self, line: &str) {
        if statements(line).nth(1).is_some() {
            return self.apply_all(line);
        }
        let Some(ttl) = ttl_after_growing(self.session.run(), line) else {
            return self.apply(&format!("watercooler {line}"));
        };

        let before = self.session.run().settings().ttl();
        self.apply_all(&format!("watercooler set ttl {ttl}; watercooler {line}"));
        self.add_to_echo(&format!("with set ttl {ttl}"));
        self.texts.notes.push(format!(
            "a TTL of {before} would not reach everyone, so it is now {ttl}"
        ));
    }

    /// Gives several commands in order; those after a `run` wait until it is over.
    pub(super) fn apply_all(&mut self, text: &str) {
        let cut = cut_title(text);
        if let Some(CutTitle {
            advice,
            is_refused: true,
            ..
        }) = cut
        {
            self.bar.history.push(text.to_owned());
            self.bar.at = self.bar.history.len();
            return self.refuse(advice);
        }

        let pieces = statements(text).map(|piece| piece.text.trim().to_owned());
        let is_said = |text: &String| !text.is_empty() && !text.starts_with('#');
        self.bar.queue = pieces.filter(is_said).collect();
        // A typed `undo` needs to know what was entered together.
        if TimeWord::of(text).is_none() {
            self.bar.together = None;
        }
        match self.bar.queue.pop_front() {
            Some(first) if self.bar.queue.is_empty() => self.apply(&first),
            Some(first) => self.apply_one_of_many(&first),
            None => self.apply(text),
        }
        self.apply_next();
        self.texts.notes.extend(cut.map(|cut| cut.advice));
    }

    /// Gives the waiting commands up to one that lets time pass; an error drops the rest.
    pub(super) fn apply_next(&mut self) {
        while !self.session.is_seeking()
            && let Some(line) = self.bar.queue.pop_front()
        {
            self.apply_one_of_many(&line);
        }
    }

    /// Returns the current run with its number of commands so far.
    pub(super) fn revision(&self) -> Revision {
        Revision {
            run: self.session.history.current().id,
            commands: self.session.run().commands().len(),
        }
    }

    fn apply_one_of_many(&mut self, line: &str) {
        let before = self.session.run().commands().len();
        let already = self
            .bar
            .together
            .filter(|batch| batch.until.commands == before);
        self.apply(line);

        let until = self.revision();
        let count = already.map_or(0, |batch| batch.count) + until.commands.saturating_sub(before);
        self.bar.together = Some(Batch { until, count });
        if let Echo::Refused(why) = &self.bar.echo
            && !self.bar.queue.is_empty()
        {
            let left = self.bar.queue.len() as u64;
            let left = plural(left, "command after it was", "commands after it were");
            let why = format!("{why}; {left} skipped");
            self.bar.queue.clear();
            self.bar.echo = Echo::Refused(why.into());
        }
    }

    /// Gives a line of the command language.
    pub(super) fn apply(&mut self, line: &str) {
        self.bar.history.push(line.to_owned());
        if self.bar.history.len() > HISTORY_MAX {
            self.bar.history.remove(0);
        }
        self.bar.at = self.bar.history.len();
        if let Some(word) = TimeWord::of(line) {
            self.bar.echo = Echo::Idle;
            return self.act(Action::Time(word.action));
        }

        let UsualLine { line, advice } = match self.session.run().usual_line(line) {
            Ok(usual) => usual,
            Err(why) => return self.refuse(why),
        };
        let line = &line;
        self.last_run_offer = None;
        self.texts.notes.clear();
        let verb = |line: &str| {
            let line = line.trim_start_matches("watercooler ");
            line.split(' ').next().unwrap_or_default().to_lowercase()
        };
        let is_task = |(_, task)| verb(task) == verb(line);
        self.texts.is_task_done |= self.texts.task.is_some_and(is_task);
        self.bar.echo = match parse(line) {
            Ok(None) => Echo::Idle,
            Err(e) => Echo::Refused(format!("{}: {e}", printable(line)).into()),
            Ok(Some(parsed)) => {
                let canonical = format!("watercooler {}", parsed.line);
                let at = tenths(self.session.run().now());
                let in_run = |meaning: String, forked: Option<String>| match forked {
                    None => meaning,
                    Some(name) => {
                        format!(
                            "{meaning}; this starts run {name} at {at}, and the old run is kept"
                        )
                    }
                };
                let done = match (parsed.line.statement, parsed.line.at) {
                    (Statement::Do(command), Some(moment)) => {
                        let scheduled = self.session.schedule(moment, command.clone());
                        let forked = scheduled.and_then(|forked| {
                            // A command for the present instant is given at once.
                            self.advance_at_once()?;
                            Ok(forked)
                        });
                        let meaning = if moment.at > self.session.run().now() {
                            planned(moment, &command)
                        } else {
                            effect(&command)
                        };
                        forked.map(|forked| in_run(meaning, forked))
                    }
                    (Statement::Do(command), None) => {
                        let node_count = self.session.run().members().len();
                        let given = self.session.apply(&command);
                        let given = given.and_then(|forked| {
                            if self.session.run().is_amid_command() {
                                self.advance_at_once()?;
                            }
                            Ok(forked)
                        });
                        given.map(|forked| {
                            self.name_card(&command, node_count);
                            in_run(effect(&command), forked)
                        })
                    }
                    (_, Some(_)) => Err(NOT_PLANNABLE.to_owned()),
                    (Statement::Run(until), None) => self
                        .seek_until(&until)
                        .map(|()| Statement::Run(until).meaning()),
                    (Statement::Sweep(sweep), None) => {
                        let meaning = sweep.meaning();
                        self.sweep(sweep, Until::Converged).map(|()| meaning)
                    }
                    (Statement::Seed(seed), None) => {
                        self.reseed(seed);
                        self.refresh();
                        return self.say_echo();
                    }
                    (Statement::Help(verb), None) => {
                        self.overlays.dialog =
                            Some(verb.map_or(Dialog::Commands, |_| Dialog::Help(verb)));
                        Ok("explained the commands".to_owned())
                    }
                };
                let mut notes = parsed.notes;
                notes.extend(advice);
                match done {
                    Ok(meaning) => {
                        notes.insert(0, meaning);
                        Echo::Done(format!("{canonical}: {}", notes.join("; ")).into())
                    }
                    Err(why) => Echo::Refused(format!("{canonical}: {why}").into()),
                }
            }
        };
        self.refresh();
        self.say_echo();
    }

    /// Brings the card into view that a command is about: that of its first new node, or of the first that it names. The room had
    /// `node_count` nodes before. A large room that gains many nodes keeps its cards.
    fn name_card(&mut self, command: &Command, node_count: usize) {
        let run = self.session.run();
        let node = match run.members().ids().get(node_count..).unwrap_or_default() {
            [] => command.nodes().iter().find_map(|node| run.meant(node)),
            [_, _, ..] if run.members().len() > FULL_CARDS_MAX => None,
            [first, ..] => Some(*first),
        };
        let command = run.commands().len();
        self.story.room.named_card = node.map(|node| NamedCard { node, command });
    }

    pub(super) fn typed(&mut self, text: String) {
        // This key opens the bar, and is pressed from habit when that is open already.
        let text = text.trim_start_matches('/').to_owned();
        self.bar.completions = complete(&text, &self.snapshot.vocabulary());
        self.bar.echo = self.preview_line(&text);
        self.bar.text = text;
        self.bar.at = self.bar.history.len();
    }

    /// Describes the effect of a line without running it.
    pub(super) fn preview_line(&self, text: &str) -> Echo {
        if let Some(cut) = cut_title(text) {
            return trouble(cut.advice);
        }
        let said = |piece: &Piece<'_>| !piece.text.trim().is_empty();
        let count = statements(text).filter(said).count();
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
            Err(why) => return trouble(why),
        };
        let text = &line;
        match parse(text) {
            Ok(None) => Echo::Idle,
            Err(e) if e.is_unfinished => Echo::Unfinished(e.sentence.into()),
            // An unfinished word is no error if it can be completed.
            Err(e)
                if e.end >= text.trim_end().len()
                    && let Some(first) = self.bar.completions.first() =>
            {
                completes(first)
            }
            Err(e) => Echo::Trouble {
                marked: printable(text.get(e.start..e.end).unwrap_or_default())
                    .into_owned()
                    .into(),
                sentence: e.to_string().into(),
            },
            Ok(Some(parsed)) => {
                if let (Statement::Do(command), None) = (&parsed.line.statement, parsed.line.at)
                    && let Some(why) = self.session.run().why_not(command)
                {
                    if let Some(first) = self.bar.completions.first() {
                        return completes(first);
                    }
                    return trouble(why);
                }
                let mut words = parsed.notes;
                words.extend(advice);
                let now = self.session.run().now();
                let meaning = match (&parsed.line.statement, parsed.line.at) {
                    (Statement::Do(_), Some(moment)) if moment.at < now => {
                        return trouble(format!("{moment} has passed: the run has reached {now}"));
                    }
                    (Statement::Do(command), Some(moment)) => planned(moment, command),
                    (_, Some(_)) => return trouble(NOT_PLANNABLE.to_owned()),
                    (Statement::Do(command), None) => format!("this {}", effect(command)),
                    (statement, None) => format!("this {}", statement.meaning()),
                };
                words.insert(0, meaning);
                if let Statement::Do(Command::New { join: None, .. }) = parsed.line.statement
                    && !self.snapshot.choice.knows_everybody()
                    && let Some(introducer) = introducer(&self.snapshot)
                {
                    words.push(format!("add join {} to give it a peer", called(introducer)));
                }
                Echo::Meaning(words.join("; ").into())
            }
        }
    }

    pub(super) fn recall(&mut self, back: bool) {
        let bar = &mut self.bar;
        let length = bar.history.len();
        let at = if back {
            bar.at.saturating_sub(1)
        } else {
            (bar.at + 1).min(length)
        };
        if bar.at == length {
            bar.unfinished.clone_from(&bar.text);
        }
        let text = bar.history.get(at).unwrap_or(&bar.unfinished).clone();
        self.typed(text);
        self.bar.at = at;
    }

    pub(super) fn send_command(&self) -> Result<(NodeId, Command), String> {
        let selected = self.selection.node;
        let id = selected.ok_or("choose a node to deliver it to")?;
        let message = WireMessage::read(&self.send_panel.draft.text)?.message;
        let port = id.port().ok_or("choose a node of the room")?;
        let target = Target::Node(NodeRef::Port(port));
        Ok((id, Command::Send { target, message }))
    }

    pub(super) fn deliver(&mut self) {
        let Ok((id, command)) = self.send_command() else {
            return;
        };
        let before = self.session.run().clone();
        self.apply(&format!("watercooler {command}"));
        let run = self.session.run();
        if run.commands().len() > before.commands().len() {
            let of = self.session.history.current().id;
            self.send_panel.delivered = snapshot::happened(&before, run, id)
                .ok()
                .map(|happened| (of, run.now(), Rc::new(happened)));
        }
        self.refresh_panel();
    }
}

/// Returns an error that concerns the whole line.
fn trouble(sentence: String) -> Echo {
    let marked = Rc::default();
    let sentence = sentence.into();
    Echo::Trouble { marked, sentence }
}

/// Returns the hint that Tab completes the last word.
fn completes(first: &Completion) -> Echo {
    Echo::Unfinished(format!("Tab completes it: {}", first.label).into())
}

/// The error for a planned line that does not change the room.
const NOT_PLANNABLE: &str =
    "only commands that change the room can be planned, like at 5s kill ada; remove the at";

/// Describes the effect of a planned command.
fn planned(moment: Moment, command: &Command) -> String {
    match command {
        Command::Protocol(_) => format!("at {moment} this {}", effect(command)),
        _ => format!("at {moment} this {}", command.planned_meaning()),
    }
}

/// Describes the effect of a command. The options of a protocol are left out: the line itself has those that were chosen.
fn effect(command: &Command) -> String {
    match command {
        Command::Protocol(config) if !config.about().is_custom => {
            let news = config.about().name;
            let members = config.about_membership().name;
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
