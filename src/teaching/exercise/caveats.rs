//! Warnings for the author of an exercise whose rooms do less than they seem to. Released files may have such rooms, so none is refused.

use super::{Exercise, TestRoom};
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Nemesis, Statement, parse, statements};
use crate::protocol::script::CLOCK_CAVEAT;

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

    fn caveats_of(&self, room: &TestRoom) -> Vec<String> {
        let pieces = statements(&self.setup).chain(statements(&room.commands));
        let lines = Vec::from_iter(pieces.filter_map(|piece| Some(parse(piece.text).ok()??.line)));
        let mut caveats = Vec::new();

        if lines
            .iter()
            .any(|it| matches!(it.statement, Statement::Do(Command::Clock { .. })))
        {
            caveats.push(CLOCK_CAVEAT.to_owned());
        }

        // The room's time begins after its own `run` lines.
        let has_run_line = lines
            .iter()
            .any(|it| matches!(it.statement, Statement::Run(_)));
        let late = lines
            .iter()
            .filter_map(|it| it.at)
            .find(|it| it.at > SimTime::ZERO + room.within);
        if let Some(moment) = late.filter(|_| !has_run_line) {
            caveats.push(format!("the command at {moment} comes after the end and never runs; give the room more time"));
        }

        if !has_run_line && room.deadline.is_some_and(|it| it > room.within) {
            caveats.push("the deadline is longer than the room, and has no effect".to_owned());
        }

        let is_put_off = |deadline| {
            lines
                .iter()
                .any(|it| requests_within(&it.statement, deadline))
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

/// Returns whether a statement starts a stream of requests that are no more than a span apart.
fn requests_within(statement: &Statement, span: Span) -> bool {
    matches!(statement, Statement::Do(Command::Nemesis(Nemesis::Requests { rate, .. })) if rate.mean() <= span)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_room_that_does_less_than_it_seems_to_is_named() {
        let caveats = |rest: &str| {
            let file = format!(
                "# T\n# script question: same\nnew 2\n# step: S\n# room: R, within 9 s {rest}"
            );
            Exercise::read(&file).expect(rest).caveats().concat()
        };

        assert_eq!(
            caveats("-> at 9s heal") + &caveats("-> run 5s; at 10s heal"),
            ""
        );
        assert!(caveats("-> at 10s heal").contains("the command at 10s comes after the end"));
        let judged = "\n# room deadline: 2 s\n# room judge: fn judge(room) { right() }";
        assert!(caveats(&format!("-> requests 1/s{judged}")).contains("faster than the deadline"));
        assert_eq!(caveats(&format!("-> requests 6/min{judged}")), "");
        assert!(
            caveats("\n# deadline: 200 ms")
                .contains("line 6 is only a remark; did you mean # room deadline:?")
        );
        assert!(caveats("\n# room timeout: 2 s").contains("line 6 is only a remark"));
        assert_eq!(
            caveats("\n# deadline: next Friday\n# room notes: small\n# points: 3"),
            ""
        );
        assert!(caveats("-> clock 8001 5s").contains("does not move now()"));
        assert!(
            caveats("\n# room: Q, within 1 s\n# room judge: fn judge(room) { right() }")
                .contains("9 s\", no judge")
        );
    }
}
