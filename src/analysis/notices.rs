//! The room in words, for the page and the terminal: its state, its newcomers, and rounds that are too short.

use crate::analysis::joining::Joining;
use crate::analysis::question::QuestionView;
use crate::analysis::snapshot::{Snapshot, Summary, seconds};
use crate::base::english::{capital, counted, listed, percent};
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::command::one_line;
use crate::protocol::ProtocolConfig;

/// Returns a summary of the room: how far the news has spread, and what happened to the messages.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
pub(crate) fn state(summary: &Summary, round: u64) -> String {
    state_with_question(summary, Some(round), None)
}

/// The same, with how many nodes are right in place of the news, if they answer a question with one value.
pub(crate) fn state_with_question(
    summary: &Summary,
    round: Option<u64>,
    question: Option<&QuestionView>,
) -> String {
    let at = seconds(SimTime::from_micros(summary.time_us));
    if summary.nodes == 0 {
        return format!("{at}. Nobody is here.");
    }
    let up = u64::from(summary.up);
    let dead = (summary.nodes as u64).saturating_sub(up);
    let known = percent(summary.coverage);
    let knowledge = match (up, dead) {
        _ if let Some(view) = question.filter(|view| view.answers.is_some()) => {
            format!("{} {}.", view.asked, view.meter)
        }
        (0, 1) => "The only node is dead.".to_owned(),
        (0, dead) => format!("All {dead} nodes are dead."),
        (1, _) => format!("{} is up and has nobody to talk to.", counted(up, "node")),
        (up, 0) => format!("{up} nodes know {known} of everything."),
        (up, dead) => {
            format!("{up} running nodes know {known} of everything; {dead} dead.")
        }
    };
    let mut ends = Vec::new();
    for (count, what) in [
        (summary.lost, "lost"),
        (summary.cut, "cut off"),
        (summary.dead, "undeliverable"),
        (summary.dropped, "dropped"),
        (summary.in_flight as u64, "in flight"),
    ] {
        // "0 lost" is worth saying; the other counts are left out when they are zero.
        if count > 0 || what == "lost" {
            ends.push(format!("{count} {what}"));
        }
    }
    let messages = summary.sent_in_words();
    let copies = match summary.duplicated {
        0 => String::new(),
        1 => " and 1 second copy".to_owned(),
        copies => format!(" and {copies} second copies"),
    };
    let round = round.map_or(String::new(), |round| format!(", round {round}"));
    format!(
        "{at}{round}. {knowledge} {messages} sent{copies}, {}.",
        ends.join(", ")
    )
}

/// Tells which nodes know nobody, with a command for each that it names.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
pub(crate) fn newcomers(snapshot: &Snapshot) -> Option<String> {
    const NAMED_MAX: usize = 3;
    let joining = Joining::of(snapshot)?;
    let (named, others) = joining
        .newcomers
        .split_at(joining.newcomers.len().min(NAMED_MAX));

    let commands = named.iter().filter_map(|node| joining.command(node));
    let commands = Vec::from_iter(commands);
    if commands.is_empty() {
        return None;
    }

    let mut names: Vec<String> = named.iter().map(|node| capital(&node.name)).collect();
    if !others.is_empty() {
        names.push(counted(others.len() as u64, "other"));
    }
    let verb = if names.len() == 1 { "knows" } else { "know" };

    Some(format!(
        "{} {verb} nobody yet. Type: {}",
        listed(&names),
        one_line(&commands)
    ))
}

/// Returns the consequence of rounds that are shorter than a message and its answer, without a full stop, and the
/// command that lengthens them.
pub(crate) fn of_late_answers(most: Span, choice: &ProtocolConfig) -> (String, Command) {
    let so = choice.of_late_answers();
    let so = so.unwrap_or("answers count in the next round");
    let enough = Span::from_secs(1 + most.as_micros() * 2 / 1_000_000);
    (
        format!(
            "rounds are too short for a question and its answer, which take up to {most} each: {so}"
        ),
        Command::set_gossip(enough),
    )
}

/// Describes the protocols that a run has switched to. Its story still describes the first ones.
pub(crate) fn switched(from: &ProtocolConfig, to: &ProtocolConfig) -> Vec<String> {
    let layers = [
        (from.about(), to.about()),
        (from.about_membership(), to.about_membership()),
    ];
    let other = layers.into_iter().filter(|(from, to)| from.name != to.name);
    other
        .map(|(_, to)| format!("Now {}: {}", to.name, to.is))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::analysis::snapshot::Snapshotter;
    use crate::simulation::Simulation;
    use crate::test_support;
    use std::rc::Rc;

    fn stated(lines: &str) -> String {
        let snapshot = room(lines);
        state(&snapshot.summary, snapshot.round)
    }

    fn room(lines: &str) -> Rc<Snapshot> {
        Snapshotter::default().snapshot(&played(lines))
    }

    fn played(lines: &str) -> Simulation {
        test_support::played(&format!("seed 7\n{lines}"))
    }

    #[test]
    fn the_summary_describes_the_room() {
        let two = "set gossip 1s\nnew ada:81 book Dune\nnew tod:82 book Emma\nlink ada tod";
        for (lines, says) in [
            ("", "0.000 s. Nobody is here."),
            (
                "new ada",
                "0.000 s, round 0. 1 node is up and has nobody to talk to. 0 messages sent, 0 lost.",
            ),
            (
                "new ada\nkill ada",
                "0.000 s, round 0. The only node is dead. 0 messages sent, 0 lost.",
            ),
            (
                "new 3\nkill all",
                "0.000 s, round 0. All 3 nodes are dead. 0 messages sent, 0 lost.",
            ),
            (
                two,
                "0.000 s, round 0. 2 nodes know 50% of everything. 0 messages sent, 0 lost.",
            ),
            (
                "new ada\nnew bob\nnew cy\nkill cy",
                "0.000 s, round 0. 2 running nodes know 50% of everything; 1 dead. 0 messages sent, 0 lost.",
            ),
        ] {
            assert_eq!(stated(lines), says, "{lines}");
        }
        let busy = stated(&format!(
            "{two}\ncut ada -> tod\nrun 3s\nheal\nkill ada\nrun 2s"
        ));
        assert!(
            busy.contains(" cut off") && busy.contains(" undeliverable"),
            "{busy}"
        );
    }

    #[test]
    fn another_protocol_is_described() {
        let run = played("new 3\nprotocol gossipsub over swim");
        let choice = *run.choice();
        assert_eq!(switched(&choice, &choice), Vec::<String>::new());
        let said = switched(&ProtocolConfig::default(), &choice);
        assert!(said[0].starts_with("Now gossipsub: "), "{said:?}");
        assert!(said[1].starts_with("Now swim: "), "{said:?}");
    }
}
