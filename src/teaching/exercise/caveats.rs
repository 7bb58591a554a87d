//! Finds the rooms of an exercise that do less than they seem to. A command that cannot take effect is refused, because the room would
//! give points for a fault that never happened. A line that works as documented, but perhaps not as meant, gets a warning.

use super::{Exercise, TestRoom};
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, CommandLine, Nemesis, Setting, Statement, Until, parse, statements};
use crate::protocol::script::CLOCK_CAVEAT;
use crate::protocol::settings::SWITCHES;

const DEADLINE_CAVEAT: &str = "requests come faster than the deadline, and each of them starts it anew, so it counts only from the last; \
    to time each request, let the judge compare room.time with request.time";

impl Exercise {
    pub(crate) fn caveats(&self) -> Vec<String> {
        let of_room = |room: &TestRoom| {
            let title = printable(&room.title).into_owned();
            self.caveats_of(room)
                .into_iter()
                .map(move |it| format!("in the room \"{title}\", {it}"))
        };
        let of_lines = self.line_warnings.iter().cloned();
        of_lines.chain(self.rooms().flat_map(of_room)).collect()
    }

    /// Refuses the first command of a room that cannot take effect.
    pub(super) fn check_commands(&self) -> Result<(), String> {
        for room in self.rooms() {
            let lines = self.lines_of(room);
            let first_of_room = parsed(&self.setup).count();
            for (index, (text, _)) in lines.iter().enumerate() {
                // A command of the file may be meant for another room.
                let why = why_no_clock(&lines, index).or_else(|| {
                    why_idle(&lines, index, room.within).filter(|_| index >= first_of_room)
                });
                if let Some(why) = why {
                    return Err(format!(
                        "in the room \"{}\", {} cannot take effect: {why}",
                        printable(&room.title),
                        printable(text)
                    ));
                }
            }
        }
        Ok(())
    }

    /// Returns the commands of the file, and then those of a room.
    fn lines_of<'a>(&'a self, room: &'a TestRoom) -> Vec<(&'a str, CommandLine)> {
        parsed(&self.setup).chain(parsed(&room.commands)).collect()
    }

    fn caveats_of(&self, room: &TestRoom) -> Vec<String> {
        let lines = self.lines_of(room);
        let end = time_after(&lines).map(|it| it + room.within);
        let mut caveats = Vec::new();

        let mut moments = lines.iter().filter_map(|(_, it)| it.at);
        if let Some(moment) = moments.find(|it| end.is_some_and(|end| it.at > end)) {
            caveats.push(format!(
                "the file's command at {moment} comes after the end and never runs"
            ));
        }

        if end
            .zip(room.deadline)
            .is_some_and(|(end, it)| SimTime::ZERO + it > end)
        {
            caveats.push("the deadline is longer than the room, and has no effect".to_owned());
        }

        let is_put_off = |deadline| {
            lines
                .iter()
                .any(|(_, it)| requests_within(&it.statement, deadline))
        };
        if room.judge.is_some() && room.deadline.is_some_and(is_put_off) {
            caveats.push(DEADLINE_CAVEAT.to_owned());
        }

        if room.judge.is_none() && self.has_judge() {
            caveats.push("no judge applies, only the built-in rule; one for all rooms comes before the first step".to_owned());
        }
        caveats
    }
}

/// Returns the commands of a text, each with its own words.
fn parsed(text: &str) -> impl Iterator<Item = (&str, CommandLine)> {
    statements(text).filter_map(|piece| Some((piece.text.trim(), parse(piece.text).ok()??.line)))
}

/// Returns the command that a line gives, at once or on a schedule.
fn command_of(line: &CommandLine) -> Option<&Command> {
    match &line.statement {
        Statement::Do(Command::Nemesis(Nemesis::Every { command, .. })) => Some(command),
        Statement::Do(command) => Some(command),
        _ => None,
    }
}

/// Returns the time at which the `run` lines among some are over; `None` if only the run can tell.
fn time_after(lines: &[(&str, CommandLine)]) -> Option<SimTime> {
    lines
        .iter()
        .try_fold(SimTime::ZERO, |now, (_, line)| match &line.statement {
            Statement::Run(Until::For(span)) => Some(now + *span),
            Statement::Run(Until::To(moment)) => Some(now.max(moment.at)),
            Statement::Run(_) => None,
            _ => Some(now),
        })
}

/// Returns why a line that sets a clock has no effect. A failure detector below the script may read that clock.
fn why_no_clock(lines: &[(&str, CommandLine)], index: usize) -> Option<String> {
    let mut commands = lines.iter().filter_map(|(_, line)| command_of(line));
    let has_detector =
        commands.any(|it| matches!(it, Command::Protocol(it) if it.about_membership().keeps_watch));
    let sets_clock = matches!(command_of(&lines[index].1), Some(Command::Clock { .. }));
    (sets_clock && !has_detector)
        .then(|| format!("{CLOCK_CAVEAT}; remove it, or use drift for a node whose timers are off"))
}

/// Returns why a line has no effect in a room that lasts so long after its lines, and what to write.
fn why_idle(lines: &[(&str, CommandLine)], index: usize, within: Span) -> Option<String> {
    let line = &lines[index].1;
    let makes_nodes_later = || {
        let mut later = lines.iter().enumerate().filter(|(other, (_, it))| {
            *other > index
                || it.at.is_some()
                || matches!(it.statement, Statement::Do(Command::Nemesis(_)))
        });
        later.any(|(_, (_, it))| matches!(command_of(it), Some(Command::NewMany { .. })))
    };

    let delay = match &line.statement {
        Statement::Seed(_) => {
            return Some(
                "the grader chooses the seeds; write their number like # room seeds: 5".to_owned(),
            );
        }
        Statement::Sweep(_) | Statement::Help(_) => {
            return Some("it changes no run; remove it".to_owned());
        }
        Statement::Do(Command::Set(Setting::Topology(_))) if !makes_nodes_later() => {
            return Some("it links only later nodes; add remove all; new 5 after it".to_owned());
        }
        Statement::Do(Command::Set(Setting::Number(setting, _))) if SWITCHES.contains(setting) => {
            return Some("only the built-in flooding has that switch; remove it".to_owned());
        }
        Statement::Do(Command::Nemesis(
            Nemesis::Every { period: delay, .. } | Nemesis::Flap { up: delay, .. },
        )) => *delay,
        Statement::Do(_) | Statement::Run(_) => Span::ZERO,
    };

    let start = line.at.map(|it| it.at).or(time_after(&lines[..index]))? + delay;
    let end = time_after(lines)? + within;
    (start > end).then(|| {
        format!("it is due at {start}, and the room ends at {end}; give the room more time")
    })
}

/// Returns whether a statement starts a stream of requests that are no more than a span apart.
fn requests_within(statement: &Statement, span: Span) -> bool {
    matches!(statement, Statement::Do(Command::Nemesis(Nemesis::Requests { rate, .. })) if rate.mean() <= span)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads an exercise that ends with the line of its room, and this text.
    fn read(rest: &str) -> Result<Exercise, String> {
        Exercise::read(&format!(
            "# T\n# script question: same\nnew 2\n# step: S\n# room: R, within 9 s {rest}"
        ))
    }

    #[test]
    fn a_room_that_does_less_than_it_seems_to_is_named() {
        let caveats = |rest: &str| read(rest).expect(rest).caveats().concat();

        assert!(caveats("\nat 10s heal").contains("command at 10s comes after the end"));
        assert!(caveats("\n# room deadline: 10 s").contains("longer than the room"));
        let judged = "\n# room deadline: 2 s\n# room judge: fn judge(room) { right() }";
        assert!(caveats(&format!("-> requests 1/s{judged}")).contains("faster than the deadline"));
        assert_eq!(caveats(&format!("-> requests 6/min{judged}")), "");
        assert!(
            caveats("\n# room: Q, within 1 s\n# room judge: fn judge(room) { right() }")
                .contains("9 s\", no judge")
        );
    }

    #[test]
    fn a_command_that_cannot_take_effect_is_refused() {
        for (rest, words) in [
            ("-> clock 8001 5s", "does not move now()"),
            ("-> at 2s clock 8001 5s", "does not move now()"),
            ("\nclock 8001 5s", "does not move now()"),
            ("-> at 10s heal", "due at 10s, and the room ends at 9s"),
            ("-> run 5s; at 15s heal", "ends at 14s"),
            ("-> every 10s kill 8001", "due at 10s"),
            ("-> at 5s every 5s kill 8001", "due at 10s"),
            ("-> new 3; set topology ring", "only later nodes"),
            ("-> set dedup off", "built-in flooding"),
            ("-> seed 3", "# room seeds:"),
        ] {
            let error = read(rest).expect_err(rest);
            assert!(
                error.contains("cannot take effect") && error.contains(words),
                "{error}"
            );
        }

        for rest in [
            "-> clock 8001 5s\nprotocol flooding over heartbeat",
            "-> drift 8001 5%",
            "-> book 8001 \"clock\"",
            "-> at 9s heal",
            "-> run 5s; at 14s heal",
            "-> run until converged; at 20s heal",
            "-> every 9s kill 8001",
            "-> at 4s every 5s kill 8001",
            "-> set topology ring; new 3",
            "-> at 2s new 3; set topology ring",
            "\nset topology ring",
            "-> set gossip 1s",
            "-> set names 3",
        ] {
            assert_eq!(read(rest).expect(rest).caveats(), [""; 0], "{rest}");
        }
    }

    #[test]
    fn a_limit_that_is_only_a_remark_is_refused() {
        for (line, words) in [
            ("deadline: 200 ms", "write # room deadline: 200 ms below"),
            ("Deadline: 1.5 seconds after a request", "# room deadline:"),
            ("messages: 40 for each request", "# room messages:"),
            ("bytes: 60,000", "# room bytes:"),
            ("room timeout: 2s", "no line # room timeout:"),
        ] {
            let error = read(&format!("\n# {line}")).expect_err(line);
            assert!(
                error.starts_with("line 6: ") && error.contains(words),
                "{error}"
            );
        }

        for line in [
            "deadline: Friday",
            "deadline: 12 March",
            "deadline: 2027-03-12",
            "deadline: 12.3.2027",
            "deadline: 23:59",
            "deadline: 2 weeks",
            "messages: 3 kinds",
            "room notes: 2 nodes are enough",
            "points: 3",
        ] {
            assert_eq!(read(&format!("\n# {line}")), read(""), "{line}");
        }

        let with_story =
            |line| Exercise::read(&format!("# T\n# {line}\n# step: S\n# room: R, within 1 s"));
        assert!(with_story("deadline: 200 ms").is_err());
        assert!(with_story("Deadline: 90 minutes").is_ok());
        assert!(with_story("Room size: 20").is_ok());
    }
}
