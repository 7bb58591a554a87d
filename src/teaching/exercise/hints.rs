//! The stock hints for a room that ends without a favourite or a right answer: the diagnosis in words, and where to look in the script.

use super::answer_delays::{Decrease, OverdueAnswer};
use crate::analysis::diagnosis::{Cause, Forgetting, Imbalance, Lack, Silence, Wording, diagnose};
use crate::base::english::whole;
use crate::base::time::tenths;
use crate::command::Command;
use crate::message::NodeId;
use crate::protocol::Answer;
use crate::protocol::script::Tokens;
use crate::simulation::Simulation;
use crate::simulation::recording::Recording;

/// Returns why a node does not know the newest favourite of `origin`, in whole sentences. `None` if the log does not show it.
///
/// There is advice about sending only if news `travels_only_by_forwarding`.
pub(super) fn for_favourite(
    run: &Simulation,
    node: NodeId,
    origin: NodeId,
    travels_only_by_forwarding: bool,
) -> Option<String> {
    hint(
        run,
        Lack::RumorAt { node, origin },
        node,
        |cause| match cause {
            Cause::NeverSent(Silence::Room) => "Nobody sent any message. Does on_timer call send?",
            Cause::Refused { .. } | Cause::Forgotten(_) => {
                "Look at how on_message updates the row of this.books."
            }
            _ if !travels_only_by_forwarding => "",
            Cause::TtlRanOut { .. } => "Start with a higher one.",
            Cause::LostInterest { .. } => "Send it in every round, however long the room runs.",
            Cause::NeverSent(Silence::OtherRumors) => {
                "Send the book and version in this.books[this.port]."
            }
            Cause::NeverSent(_) => "Send it in every round, to everyone in this.peers.",
            Cause::SameId => "Make a new message in each round.",
            _ => "",
        },
    )
}

/// Returns why an answer is wrong, in whole sentences. `None` if the run does not show it.
pub(super) fn for_answer(run: &Simulation, overdue: &OverdueAnswer) -> Option<String> {
    let wrong = &overdue.wrong_answer;
    // The log has no answers, so only the polls see this.
    if let Some(Decrease { at, from, to }) = overdue.latest_decrease {
        let is_set = matches!(wrong.answer, Some(Answer::Values(_)));
        let subject = if is_set {
            "the number of its values"
        } else {
            "its answer"
        };
        return Some(format!(
            "At {} {subject} fell from {from} to {to}. Can an old message overwrite something newer?",
            tenths(at)
        ));
    }
    hint(
        run,
        Lack::Answer(wrong, overdue.since),
        wrong.node,
        |cause| match cause {
            Cause::NeverSent(Silence::Room) => {
                "Nobody sent any message. Does a line with send ever run?"
            }
            Cause::NeverSent(_) | Cause::LostInterest { .. } => "Who should have told it?",
            Cause::Forgotten(Forgetting::Death { .. }) => {
                "Can an old message about a dead node count as news?"
            }
            Cause::Forgotten(_) => {
                "Does on_request keep request.value where answer() finds it, and does it stay?"
            }
            Cause::Refused { .. } => {
                "Does on_message note the sender, and does answer() keep it for some rounds? now() counts milliseconds."
            }
            Cause::Unbalanced(Imbalance::Loss(_)) => "Can a later message make up for a lost one?",
            Cause::Unbalanced(Imbalance::Duplicates(_)) => {
                "Does the same message change nothing the second time?"
            }
            Cause::Unbalanced(Imbalance::Nothing) => {
                "Does a node give up exactly what it sends, and add exactly what it gets?"
            }
            Cause::Lost(_) => {
                "The sender is not told of a loss: does it try again until the receiver has it, \
                 and does the receiver accept what comes late?"
            }
            _ => "",
        },
    )
}

/// Returns the hint for the smallest case of a bug, if a node joins in it and the script reads its peers at the start.
pub(super) fn for_newcomer(case: &Recording, code: &str) -> Option<&'static str> {
    let has_newcomer = case
        .commands
        .iter()
        .any(|it| matches!(it.command, Command::New { .. }));
    (has_newcomer && reads_peers_at_start(&Tokens::new(code))).then_some(
        "A newcomer gets its peers only after on_start, where this script reads them. Read this.peers in every round, or use on_peer.",
    )
}

/// Returns whether `on_start` reads the node's peers, itself or through other functions.
fn reads_peers_at_start(tokens: &Tokens<'_>) -> bool {
    let mut unvisited: Vec<_> = tokens.top_level_names("fn").collect();
    let mut names = vec!["on_start"];
    while let Some(index) = unvisited
        .iter()
        .position(|function| names.contains(&function.text))
    {
        let rest = &tokens.all[tokens.index_at(unvisited.swap_remove(index).place)..];
        names.extend(
            rest.iter()
                .map(|token| token.text)
                .take_while(|text| *text != "fn"),
        );
    }
    names
        .iter()
        .any(|name| matches!(*name, "peers" | "random_peer" | "random_peers"))
}

fn hint(
    run: &Simulation,
    lack: Lack<'_>,
    node: NodeId,
    advice: impl Fn(&Cause) -> &'static str,
) -> Option<String> {
    let diagnosis = diagnose(run, lack);
    let finding = diagnosis.of(node).filter(|it| it.cause.is_obstacle())?;
    let sentence = whole(&Wording::of(run).sentence(finding, &[node]));
    Some(
        format!("{sentence} {}", advice(&finding.cause))
            .trim_end()
            .to_owned(),
    )
}

#[cfg(test)]
mod tests {
    use crate::search::Search;
    use crate::teaching::exercise::Exercise;
    use crate::teaching::exercise::grading::{Grading, Scope};

    #[test]
    fn a_note_of_apply_does_not_hide_a_real_warning() {
        let exercise =
            Exercise::read("# A\nnew 2\n# step: B\n# room: C, within 9 s\n").expect("an exercise");
        for slip in [
            "let row = this.books[this.port]; row.version = 2;",
            "if this.count > 1 { print(1); }",
        ] {
            let code = format!("// Check the next line: it may differ\nfn on_timer() {{ {slip} }}");
            let grading = Grading::new(&exercise, &code, Scope::All).finish_with_stock_hints();

            let (_, report) = grading.first_failure().expect(slip);
            assert_eq!(
                report.mistake.as_ref().map(|it| it.place.line),
                Some(2),
                "{slip}"
            );
        }
    }

    #[test]
    #[cfg_attr(feature = "quick-tests", ignore)]
    fn a_room_gets_the_line_that_a_fork_shows_and_else_the_diagnosis() {
        let flood =
            include_str!("../../../protocols/flooding.rhai").replace("const SAME_AS", "// ");
        let counter = include_str!("../../../tests/protocols/counter/counts.rhai");
        let line = "set peers 0; set topology line; new 3";
        let sum = "new 2; at 3s request 8001 5";
        for (code, commands, cause) in [
            (
                flood.replace("ttl: 8", "ttl: 1"),
                line,
                "the ttl ran out at",
            ),
            (
                flood.replace("known == () ||", "known != () &&"),
                line,
                "it arrived and was refused by",
            ),
            (
                flood.replace("mine.version", "1"),
                "new 2; at 3s book 8001 \"Solaris\"",
                "it was never sent to",
            ),
            (
                counter.replace("+ request.value", "+ 1"),
                sum,
                "it was known and forgotten by",
            ),
            (
                counter.replace(
                    "fn on_timer() {",
                    "fn on_timer() { if now() > 2000 { return; }",
                ),
                sum,
                "no message has come since",
            ),
        ] {
            let commands = format!("set gossip 1s; {commands}");
            let question = if code.contains("QUESTION") {
                "# script question: sum"
            } else {
                ""
            };
            let file = format!(
                "# A\n{question}\n# step: B\n# room: C, within 20 s -> {commands}\n# room seeds: 1\n"
            );
            let start = || Grading::new(&Exercise::read(&file).expect(cause), &code, Scope::All);
            let text = |grading: Grading| grading.first_failure().expect(cause).1.full_text();
            let stock_text = text(start().finish_with_stock_hints());
            assert!(stock_text.to_lowercase().contains(cause), "{stock_text}");

            let mut grading = start();
            while !grading.advance(u64::MAX) {}
            let search =
                Search::of_failed_run(&format!("script mine\n```\n{code}\n```\n{commands}"));
            let bug = search.expect(cause).run_to_end().bug.expect(cause);
            let expected = bug
                .confirmed_line()
                .map_or(stock_text, |(line, _)| format!("Look at line {line}."));
            assert!(text(grading).contains(&expected), "{cause}: {expected}");
        }
    }
}
