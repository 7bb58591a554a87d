//! A room that one changes line by line: a run, and the lines of a person or of a script.

use std::io::Write as _;
use std::path::Path;

use super::input::{is_script, opened, opened_lines, script_line};
use super::output::{print_notes, say};
use super::progress::{Progress, WORK_PER_UPDATE};
use super::run::{
    about_broken, about_caveat, about_mistake, about_shortcut, about_storm, about_warning,
};
use crate::analysis::caption::{YOU, paused_caption};
use crate::analysis::snapshot::Snapshotter;
use crate::base::text::{printable, quoted};
use crate::base::time::SimTime;
use crate::command::parse::grammar::help;
use crate::command::{
    Command, Moment, Parsed, Piece, SplitTitle, Statement, Until, Vocabulary, parse, split_titles,
    statements,
};
use crate::runs::loader::to_script;
use crate::runs::scenario::SEED;
use crate::runs::scheduled_run::{
    Checks, ScenarioError, ScheduledRun, StopReason, WORK_MAX, causes, gave_up,
};
use crate::simulation::overflow::Limit;
use crate::simulation::{Goal, Simulation, StopCondition};

mod questions;

/// The number of lines that can be undone.
const UNDO_MAX: usize = 50;
/// The most events of one `step`.
const STEPS_MAX: usize = 1_000;

/// A room.
pub(super) struct InteractiveRun {
    run: ScheduledRun,
    /// The room before each of the last lines that changed it.
    earlier: Vec<ScheduledRun>,
    /// Planned commands that failed when their time came, a sentence each.
    failed: Vec<String>,
}

/// The answer to a line.
#[derive(Debug, PartialEq)]
pub(super) enum Answer {
    /// Nothing was said.
    Nothing,
    /// The room may have changed.
    Room,
    /// A text.
    Text(String),
    /// The room is to be left.
    Leave,
}

/// The words that only the terminal understands.
pub(super) const PROMPT_VERBS: [&str; 8] =
    ["open", "save", "show", "step", "log", "why", "undo", "quit"];

/// Returns whether a word is one of those, or another spelling of one.
pub(super) fn is_prompt_word(word: &str) -> bool {
    PROMPT_VERBS
        .iter()
        .chain(&QUIT)
        .chain(&SHOW)
        .any(|verb| *verb == word.trim_end_matches('?'))
}

const QUIT: [&str; 4] = ["quit", "exit", "q", "bye"];
const SHOW: [&str; 5] = ["show", "ls", "list", "status", "nodes"];
/// Their meaning.
pub(super) const PROMPT_HELP: &str = "\
In the terminal also:
open FILE
    adds the nodes and links of a graph; a .rhai file is a script for all nodes
save FILE
    saves the room as a scenario
show [NODE]
    shows the room again, or what a node's script remembers
step [COUNT | round]
    lets the next event happen, and says which lines of a script ran
log [NODE] [COUNT]
    shows the latest events
why [NODE [OTHER]]
    says why answers are wrong, or why a node knows the favourite of another
undo
    takes back the last line
quit
    leaves; so does Ctrl+D
";

impl InteractiveRun {
    /// Returns an empty room.
    pub(super) fn new() -> Self {
        Self {
            run: ScheduledRun::of(Simulation::new(SEED)),
            earlier: Vec::new(),
            failed: Vec::new(),
        }
    }

    /// Returns the run.
    pub(super) fn simulation(&self) -> &Simulation {
        &self.run.simulation
    }

    /// Returns the names in the room, for completions.
    pub(super) fn vocabulary(&self) -> Vocabulary {
        Snapshotter::default()
            .snapshot(self.simulation())
            .vocabulary()
    }

    /// Returns the last command and its consequences in a sentence.
    pub(super) fn caption(&self) -> Option<String> {
        let snapshot = Snapshotter::default().snapshot(self.simulation());
        paused_caption(self.simulation(), &snapshot, 0, &|_| YOU)
    }

    /// Takes out the planned commands that failed since the last call, a sentence each.
    pub(super) fn failed(&mut self) -> Vec<String> {
        std::mem::take(&mut self.failed)
    }

    /// Follows a line, which may contain several commands.
    ///
    /// # Errors
    /// One sentence; the room is as it was before the line.
    pub(super) fn follow(&mut self, line: &str) -> Result<Answer, String> {
        if line.trim().eq_ignore_ascii_case("undo") {
            self.run = self.earlier.pop().ok_or("there is nothing to undo")?;
            return Ok(Answer::Room);
        }
        self.advise_quotes(&split_titles(line, is_prompt_word))?;

        let before = self.run.clone();
        let mut answer = Answer::Nothing;
        for piece in statements(line) {
            match self.follow_piece(&piece) {
                Ok(Answer::Nothing) => {}
                Ok(Answer::Leave) => return Ok(Answer::Leave),
                Ok(Answer::Text(more)) if let Answer::Text(text) = &mut answer => *text += &more,
                Ok(given) => answer = given,
                Err(why) => {
                    self.run = before;
                    self.failed.clear();
                    return Err(why);
                }
            }
        }
        self.tell_findings(&before.simulation);
        let has_changed = before.work() != self.run.work()
            || before.left() != self.run.left()
            || before.simulation.steps() != self.run.simulation.steps();
        if has_changed {
            self.earlier.push(before);
            if self.earlier.len() > UNDO_MAX {
                self.earlier.remove(0);
            }
        }
        Ok(answer)
    }

    /// Advises quotes for titles that a semicolon splits.
    ///
    /// # Errors
    /// The same advice, if a line is refused.
    pub(super) fn advise_quotes<'a>(
        &self,
        titles: impl IntoIterator<Item = &'a SplitTitle>,
    ) -> Result<(), String> {
        for title in titles {
            if title.is_refused {
                return Err(title.advice.clone());
            }
            say(&title.advice);
        }
        Ok(())
    }

    /// Reports the notes, and the warnings and mistakes of the script, that are new since an earlier state.
    fn tell_findings(&mut self, before: &Simulation) {
        let run = &self.run.simulation;
        for warning in run.script_warnings() {
            if !before.script_warnings().contains(warning) {
                say(&about_warning(&warning.mistake));
            }
        }
        if let Some(caveat) = about_caveat(run, before.commands().len()) {
            say(&caveat);
        }
        let notes: [fn(&Simulation) -> Option<String>; 4] = [
            about_shortcut,
            about_storm,
            |run| run.about_overflow(Limit::InFlight),
            |run| run.about_overflow(Limit::Waiting),
        ];
        for note_about in notes {
            if let Some(note) = note_about(run)
                && note_about(before).is_none()
            {
                say(&note);
            }
        }

        let known = about_broken(before);
        self.failed.extend(
            about_broken(run)
                .into_iter()
                .filter(|sentence| !known.contains(sentence)),
        );
        if run.mistakes() > before.mistakes() {
            self.failed.extend(about_mistake(run));
        }
    }

    fn follow_piece(&mut self, piece: &Piece<'_>) -> Result<Answer, String> {
        let text = piece.text.trim();
        let (verb, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        match (verb.to_lowercase().as_str(), rest.trim()) {
            (verb, "") if QUIT.contains(&verb) => return Ok(Answer::Leave),
            (verb, "") if SHOW.contains(&verb) => return Ok(Answer::Room),
            ("undo", "") => return Err("undo needs a line of its own".to_owned()),
            ("open", "") => return Err("open needs a file, like open friends.csv".to_owned()),
            ("open", _) => return self.open(opened(piece).unwrap_or(rest)),
            ("script", path) if is_script(path.trim_end_matches('"')) => {
                let named = path.split_once(' ').filter(|_| !path.starts_with('"'));
                let named = named.filter(|_| !Path::new(path).exists());
                let (name, path) = named.map_or((None, path), |(name, path)| (Some(name), path));
                return self.follow_text(&script_line(name, path.trim().trim_matches('"'))?);
            }
            ("show", node) => return questions::memory(self.simulation(), node).map(Answer::Text),
            ("log", words) => return questions::log(self.simulation(), words).map(Answer::Text),
            ("why" | "why?", words) => {
                return questions::why(self.simulation(), words).map(Answer::Text);
            }
            ("step", "round") => {
                return self.follow_text(&format!("run {}", self.simulation().round()));
            }
            ("step", count) => return self.step(count),
            ("save", "") => return Err("save needs a file, like save room.txt".to_owned()),
            ("save", path) => return self.save(path.trim_matches('"')),
            _ => {}
        }

        let usual = self.simulation().usual_line(text)?;
        if usual.line != text && parse(&usual.line).is_ok() {
            say(&format!("taken as: {}", printable(&usual.line)));
        }
        if let Some(advice) = &usual.advice {
            say(advice);
        }
        self.follow_text(&usual.line)
    }

    /// Follows a statement of the command language.
    fn follow_text(&mut self, text: &str) -> Result<Answer, String> {
        let Some(Parsed { line, notes, .. }) = parse(text).map_err(|e| e.sentence)? else {
            return Ok(Answer::Nothing);
        };
        for note in notes {
            say(&note);
        }
        match (line.statement, line.at) {
            (Statement::Do(command), None) => {
                self.run.simulation.apply(&command)?;
                Ok(Answer::Room)
            }
            (Statement::Do(command), Some(moment)) => self.plan(moment, command),
            (Statement::Run(until), None) => self.pass(&until),
            (Statement::Run(_), Some(_)) => {
                Err("a run line cannot have a time; write run 5s".to_owned())
            }
            (Statement::Seed(seed), _) => {
                if !self.run.simulation.commands().is_empty() || self.run.work() > 0 {
                    return Err("the seed comes before everything else".to_owned());
                }
                self.run = ScheduledRun::of(Simulation::new(seed));
                Ok(Answer::Room)
            }
            (Statement::Sweep(_), _) => Err(
                "a sweep needs a file: write this line into it, and then watercooler sweep FILE"
                    .to_owned(),
            ),
            (Statement::Help(verb), _) => {
                let prompt_words = if verb.is_none() { PROMPT_HELP } else { "" };
                Ok(Answer::Text(help(verb).unwrap_or_default() + prompt_words))
            }
        }
    }

    /// Plans a command.
    fn plan(&mut self, moment: Moment, command: Command) -> Result<Answer, String> {
        let said = format!("Planned for {moment}: {command}. run lets time pass.\n");
        let planned = self.run.schedule_typed(moment, command);
        planned.map_err(|why| why.sentence)?;
        Ok(Answer::Text(said))
    }

    /// Lets so many events happen, up to the first mistake of a script.
    fn step(&mut self, count: &str) -> Result<Answer, String> {
        let count = if count.is_empty() {
            Ok(1)
        } else {
            count.parse()
        };
        let count = count.ok().filter(|count| (1..=STEPS_MAX).contains(count));
        let form =
            || format!("write step, step 10 (up to {STEPS_MAX}) or step round; undo goes back");
        let mut text = String::new();
        let mistakes = self.simulation().mistakes();
        for _ in 0..count.ok_or_else(form)? {
            let length = self.simulation().journal().length();
            let script = self.simulation().script().cloned();
            let mut stepped = Ok(false);
            let mut step = || stepped = self.run.step();
            let calls = script
                .as_deref()
                .map(|script| (script, script.record_calls(&mut step)));
            if calls.is_none() {
                step();
            }
            match stepped {
                Ok(true) => text += &questions::step(self.simulation(), length, calls),
                Ok(false) => return Ok(Answer::Text(text + "Nothing more will happen.\n")),
                Err(why) => self.failed.push(why.sentence),
            }
            if self.simulation().mistakes() > mistakes {
                break;
            }
        }
        Ok(Answer::Text(text))
    }

    /// Lets time pass, up to the first mistake of a script.
    fn pass(&mut self, until: &Until) -> Result<Answer, String> {
        let mut progress = Progress::new();
        let ending = self.run.simulation.ending(until)?;
        let deadline = ending.deadline(self.simulation());
        let goal = match ending {
            StopCondition::At(_) => Goal::Nothing,
            StopCondition::When(goal) => goal,
        };
        if self.simulation().is_reached(goal) {
            return Ok(Answer::Text(
                self.simulation().explain_reached(goal) + ".\n",
            ));
        }
        let enough = self.run.work().saturating_add(WORK_MAX);
        let beyond = self.simulation().mistakes();
        let mistake = Goal::Mistake { beyond };
        if let Some(why) = ending.obstacle(self.simulation(), self.run.waiting().next().is_some()) {
            return Err(why);
        }
        let mut checks = Checks::of(ending, self.simulation());
        loop {
            let has_plans = self.run.waiting().next().is_some();
            let end = deadline.min(checks.next(self.simulation()));
            let may_err = has_plans || self.simulation().script().is_some();
            let start = may_err.then(|| self.run.clone());
            let mut stop = self.run.run_until(end, WORK_PER_UPDATE, goal);
            if let Some(start) = start.filter(|_| self.simulation().is_reached(mistake)) {
                // A run waits for one goal at a time, so this slice is run again for the other.
                self.run = start;
                stop = self.run.run_until(deadline, u64::MAX, mistake);
                if stop.is_ok() {
                    progress.clear();
                    return Ok(Answer::Room);
                }
            }
            match stop {
                Ok(StopReason::Work) if self.run.work() < enough => {
                    progress.show_run(&self.run.simulation);
                }
                Ok(StopReason::Work) => {
                    self.failed.push(format!(
                        "this takes long, so it stopped at {}",
                        self.simulation().now()
                    ));
                    progress.clear();
                    return Ok(Answer::Room);
                }
                Ok(StopReason::Deadline) if end < deadline => {
                    let has_plans = self.run.waiting().next().is_some();
                    if let Some(why) = checks.look(self.simulation(), has_plans) {
                        self.failed.push(why);
                        progress.clear();
                        return Ok(Answer::Room);
                    }
                }
                Ok(_) => break,
                Err(ScenarioError { sentence, .. }) => self.failed.push(sentence),
            }
        }
        progress.clear();
        match ending {
            StopCondition::At(moment) => self.run.run_to(moment).map_err(|why| why.sentence)?,
            StopCondition::When(goal) if !self.simulation().is_reached(goal) => {
                let run = self.simulation();
                let causes = causes(run, goal).map_or(String::new(), |it| format!("; {it}"));
                self.failed.push(gave_up(run, goal) + &causes);
            }
            StopCondition::When(_) => {}
        }
        Ok(Answer::Room)
    }

    /// Adds the nodes and links of a graph, or runs a script.
    fn open(&mut self, path: &str) -> Result<Answer, String> {
        if is_script(path) {
            return self.follow_text(&script_line(None, path)?);
        }
        let (lines, notes) = opened_lines(path.as_ref())?;
        for piece in statements(&lines) {
            if let Some(parsed) = parse(piece.text).map_err(|e| e.sentence)?
                && let Statement::Do(command) = parsed.line.statement
            {
                let applied = self.run.simulation.apply(&command);
                applied.map_err(|why| format!("{path}: {why}; open a graph first"))?;
            }
        }
        print_notes(path, &notes);
        Ok(Answer::Room)
    }

    /// Returns the room as a scenario. That lacks the plans that failed at 0 s: a file with such a line is refused whole.
    fn scenario(&self) -> String {
        let recording = self
            .run
            .recording_but(|refused| refused.given.moment.at == SimTime::ZERO);
        to_script("A room from the terminal", &[], &recording)
    }

    /// Saves the room as a scenario.
    fn save(&self, path: &str) -> Result<Answer, String> {
        let text = self.scenario();
        let written = std::fs::File::create_new(path).and_then(|mut file| {
            let written = file
                .write_all(text.as_bytes())
                .and_then(|()| file.sync_data());
            drop(file);
            // A part of a scenario would run as if it were the whole.
            written.inspect_err(|_| drop(std::fs::remove_file(path)))
        });
        match written {
            Ok(()) => Ok(Answer::Text(format!(
                "Saved. watercooler run {path} runs it again.\n"
            ))),
            Err(e) if e.kind() == std::io::ErrorKind::AlreadyExists => {
                Err(format!("{} exists; choose another name", quoted(path)))
            }
            Err(e) => Err(format!("{} cannot be written: {e}", quoted(path))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waiting_for_a_day_without_success_is_reported() {
        let mut room = InteractiveRun::new();
        let lines = "set gossip off; loss 1ppm; new 2; at 48h kill 8001; run until loss";
        assert_eq!(room.follow(lines), Ok(Answer::Room));
        let said = "gave up after a simulated day, at 24h: nothing was lost; no event is left, so nothing will change; \
            give a command, like set gossip 1s";
        assert_eq!(room.failed(), [said]);
    }

    #[test]
    fn why_answers_the_question_of_the_room() {
        let mut room = InteractiveRun::new();
        let script = "const QUESTION = \\\"sum\\\"; fn on_request(request) { this.n = request.value; } fn answer() { this.n ?? 0 }";
        let lines = format!(
            "script mine \"{script}\"; new ada; new bob; link ada bob; request ada 7; run 20s"
        );
        assert_eq!(room.follow(&lines), Ok(Answer::Room));

        let state = "What is the sum of the requests? 1 of 2 is right.";
        let cause = "Every way is open, but the script has sent nothing at all; Find a bug, or watercooler find-bug, looks for the reason.";
        for (line, answer) in [
            (
                "why",
                format!("{state}\nThe sum is 7. Bob answers only 0.\n{cause}\n"),
            ),
            (
                "why bob",
                format!("{state}\nBob: its sum is 0 (7 too low).\n{cause}\n"),
            ),
            ("why ada", format!("{state}\nAda: its sum is 7 (right).\n")),
        ] {
            assert_eq!(room.follow(line), Ok(Answer::Text(answer)));
        }
    }

    #[test]
    fn a_line_with_an_error_changes_nothing() {
        let mut room = InteractiveRun::new();
        assert_eq!(
            room.follow("new ada; new bob join ada; run 2s"),
            Ok(Answer::Room)
        );
        let before = room.simulation().fingerprint();
        for (line, why) in [
            ("kill ada; run 1s; kill tod", "there is no node named tod"),
            (
                "isolate ada; run until bob knows tod",
                "there is no node named tod",
            ),
            ("kill bob; open nothing", "nothing cannot be read: "),
        ] {
            let error = room.follow(line).expect_err(line);
            assert!(error.starts_with(why), "{line}: {error}");
            assert_eq!(room.simulation().fingerprint(), before, "{line}");
            assert_eq!(room.simulation().coverage().up(), 2, "{line}");
        }
        assert_eq!(room.follow("Undo"), Ok(Answer::Room));
        assert!(
            room.simulation().members().is_empty(),
            "one line is undone as a whole"
        );
    }

    #[test]
    fn a_planned_name_means_its_exact_node_or_else_the_one_in_another_case() {
        for (more, meant) in [
            ("", "kill grace"),
            ("at 2s new Grace", "kill Grace"),
            ("at 6s new Grace", "kill grace"),
            ("new Grace; at 2s remove Grace", "kill grace"),
            ("at 1s new 2; at 5s kill Ivo", "kill ivo"),
        ] {
            let mut room = InteractiveRun::new();
            for lines in [&format!("new grace; at 4s kill Grace; {more}"), "run 9s"] {
                room.follow(lines).expect(lines);

                assert_eq!(room.failed(), [""; 0]);
                assert!(
                    room.run.recording().to_script().contains(meant),
                    "{more}: {lines}"
                );
            }
        }
    }

    #[test]
    fn a_failed_plan_leaves_the_other_commands_in_their_order() {
        let mut room = InteractiveRun::new();
        let lines = "new 2; at 1s kill nobody; freeze 8001; run 3s; book 8002 Old; thaw; book 8002 New; run 5s";
        room.follow(lines).expect(lines);

        let mut saved = room.run.recording().commands;
        assert_eq!(saved.remove(2).command.to_string(), "kill nobody");
        assert_eq!(saved, room.simulation().commands());
    }

    #[test]
    fn failed_plans_are_saved_as_they_were_meant_unless_they_would_spoil_the_file() {
        let mut room = InteractiveRun::new();
        let lines = "new ada; at 0s new ada; at 1s restart Ada; run 2s";
        room.follow(lines).expect(lines);

        let saved = room.scenario();
        assert_eq!(saved.matches("new ada").count(), 1, "{saved}");
        assert!(saved.contains("at 1s restart ada"), "{saved}");
    }
}
