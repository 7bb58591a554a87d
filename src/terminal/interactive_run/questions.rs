//! The answers to `log`, `why`, `show NODE` and `step`: what the page has in its panels.

use crate::analysis::diagnosis::{Lack, Outlook, Wording, diagnose, goals, is_long_ago};
use crate::analysis::narration::Narrator;
use crate::analysis::question::{AnswerView, QuestionView};
use crate::analysis::why::why as explain;
use crate::base::english::{capital, whole};
use crate::base::text::{composed, printable};
use crate::base::time::seconds;
use crate::command::NodeRef;
use crate::message::NodeId;
use crate::protocol::script::values::brief_fields;
use crate::protocol::script::{Call, Program};
use crate::simulation::journal::Entry;
use crate::simulation::question::{Poll, Reply};
use crate::simulation::{Simulation, Status};

/// The number of entries that `log` shows unless it is told one.
const ENTRIES: usize = 20;
/// The words of a question that name no node.
const FILLERS: [&str; 10] = [
    "does",
    "doesn't",
    "did",
    "not",
    "know",
    "knows",
    "hear",
    "of",
    "about",
    "favourite",
];

/// Returns the node with a name or a port.
fn node(run: &Simulation, word: &str) -> Result<NodeId, String> {
    let node = match word.parse() {
        Ok(port) => NodeRef::Port(port),
        Err(_) => NodeRef::Name(composed(&printable(word).to_lowercase()).into_owned()),
    };
    let as_written = run.directory().named(word);
    as_written.map_or_else(|| Ok(run.find_some(&node)?[0]), Ok)
}

/// Returns entries of the log, given latest first, as lines in order of time.
fn lines<'a>(run: &Simulation, entries: impl Iterator<Item = (u64, &'a Entry)>) -> String {
    let narrator = Narrator::of(run);
    let lines: Vec<String> = entries
        .map(|(_, entry)| narrator.timed(entry) + "\n")
        .collect();
    lines.into_iter().rev().collect()
}

/// Answers `log [NODE] [COUNT]`. A single number is a node if that port has one.
pub(super) fn log(run: &Simulation, words: &str) -> Result<String, String> {
    let form = || "write log, log 50, log ada or log ada 50".to_owned();
    let count = |word: &str| {
        word.parse()
            .ok()
            .filter(|count| *count > 0)
            .ok_or_else(form)
    };
    let (about, count) = match words.split_whitespace().collect::<Vec<_>>()[..] {
        [] => (None, ENTRIES),
        [word] => match (node(run, word), word.parse::<u64>()) {
            (Err(_), Ok(_)) => (None, count(word)?),
            (about, _) => (Some(about?), ENTRIES),
        },
        [about, word] => (Some(node(run, about)?), count(word)?),
        _ => return Err(form()),
    };
    let text = match about {
        Some(id) => lines(run, run.journal().of_node(run.last_entry(id)).take(count)),
        None => lines(run, run.journal().latest_first().take(count)),
    };
    Ok(if text.is_empty() {
        "Nothing has happened yet.\n".to_owned()
    } else {
        text
    })
}

/// Answers `why [NODE [OTHER]]`, about the room's question. About books, a node that is not named is the first that lacks a favourite, or
/// whose favourite is lacking.
pub(super) fn why(run: &Simulation, words: &str) -> Result<String, String> {
    let words = words.trim_end_matches('?').split_whitespace();
    let words = words.map(|word| word.trim_end_matches("'s"));
    let is_node = |word: &&str| !FILLERS.contains(word) || run.directory().named(word).is_some();
    let named: Vec<NodeId> = words
        .filter(is_node)
        .map(|word| node(run, word))
        .collect::<Result<_, _>>()?;
    let is_about_books =
        run.tells_favourites() && (named.len() > 1 || !run.news_question().has_one_answer());
    if let Some(view) = QuestionView::of(run).filter(|_| !is_about_books) {
        return Ok(why_answer(run, &view, named.first().copied()));
    }

    let up = run.ids_where(|member| member.status != Status::Dead);
    let lacking = |id: &NodeId| {
        let origin = up.iter().find(|origin| !run.holds_newest(*id, **origin))?;
        Some((*id, *origin))
    };
    let (pair, otherwise) = match named[..] {
        [] if up.is_empty() => return Err("no node is up; new 5 creates five".to_owned()),
        [] => (up.iter().find_map(lacking), "Everyone".to_owned()),
        [id] => (lacking(&id), run.directory().label(id).to_string()),
        [id, origin] => (Some((id, origin)), String::new()),
        _ => return Err("write why ada grace, for what ada knows of grace".to_owned()),
    };
    let Some(answer) = pair.and_then(|(id, origin)| explain(run, id, origin)) else {
        return Ok(format!(
            "{otherwise} knows every favourite. Name two nodes to see how one heard of the other.\n"
        ));
    };
    let mut text = format!("{}\n{}\n", answer.question, answer.sentence);
    let chain = answer
        .chain
        .iter()
        .map(|hop| (hop.at, hop.sentence.clone()));
    let chances = answer.chances.iter().map(|chance| {
        let cause = chance.cause.as_ref();
        let cause = cause.map(|cause| format!(" ({}, at {})", cause.command, seconds(cause.at)));
        (
            chance.at,
            chance.sentence.clone() + &cause.unwrap_or_default(),
        )
    });
    for (heading, steps) in [
        ("The way it came:", chain.collect::<Vec<_>>()),
        ("The latest missed chances:", chances.collect()),
    ] {
        if !steps.is_empty() {
            text += &format!("{heading}\n");
        }
        for (at, sentence) in steps {
            text += &format!("{:>10}  {}\n", seconds(at), printable(&sentence));
        }
    }
    Ok(text)
}

/// Returns the state of the room's question, or the answer of one node, and what keeps nodes from the right one.
fn why_answer(run: &Simulation, view: &QuestionView, node: Option<NodeId>) -> String {
    let mut lines = vec![format!("{} {}.", view.question.asked(), view.meter)];
    let poll = run.poll(view.question);
    let reply = node.and_then(|node| poll.reply(node));
    let answer = reply.and_then(|reply| AnswerView::of(run, &poll, reply));
    lines.push(match (node, answer) {
        (_, Some(it)) => format!(
            "{}: {} {} ({}).",
            capital(&it.name),
            it.lead.to_lowercase(),
            it.value,
            it.verdict
        ),
        (Some(node), None) if reply.is_none() => format!(
            "{} does not run, and is not asked.",
            capital(&run.directory().label(node))
        ),
        _ => view.caption.to_string(),
    });

    let is_in_question = |it: &&Reply| !it.is_right && node.is_none_or(|node| node == it.node);
    if let Some(reply) = poll.replies.iter().find(is_in_question) {
        let obstacle = goals::of_answers(run, Outlook::Open).map(|it| it.sentence);
        lines.extend(
            obstacle
                .or_else(|| cause_in_log(run, &poll, reply))
                .map(|it| whole(&it)),
        );
    }
    lines
        .iter()
        .map(|line| format!("{}\n", printable(line)))
        .collect()
}

/// Returns what the log shows about a wrong answer of a script since the last command.
fn cause_in_log(run: &Simulation, poll: &Poll, reply: &Reply) -> Option<String> {
    let wrong = run
        .script_question()
        .and_then(|_| run.wrong_answer(poll, reply))?;
    let since = run.commands().last()?.moment.at;
    if !is_long_ago(run, since) {
        return Some("it is too early to tell why; run lets time pass".to_owned());
    }
    let diagnosis = diagnose(run, Lack::Answer(&wrong, since));
    Some(Wording::of(run).sentence(diagnosis.of(wrong.node)?, &[wrong.node]))
}

/// Answers `show NODE` with what its script remembers.
pub(super) fn memory(run: &Simulation, word: &str) -> Result<String, String> {
    let id = node(run, word)?;
    let state = run.members().get(id);
    let state = state.map(|member| member.node.dissemination().variables());
    let all = brief_fields(&state.unwrap_or_default()).into_iter();
    let text: String = all
        .map(|(name, is)| format!("this.{name} = {is}\n"))
        .collect();
    if text.is_empty() {
        Err("only a node that runs a script has variables; show shows the room".to_owned())
    } else {
        Ok(text)
    }
}

/// Returns what a step has done: the calls of the script with their lines, and the entries since the log had that length.
pub(super) fn step(run: &Simulation, length: u64, calls: Option<(&Program, Vec<Call>)>) -> String {
    let mut text = String::new();
    let at = seconds(run.now());
    for (script, call) in calls
        .iter()
        .flat_map(|(script, calls)| calls.iter().map(|call| (*script, call)))
    {
        let name = call.node().map(|id| run.directory().label(id));
        let lines: Vec<String> = script
            .executed_lines(call)
            .iter()
            .map(usize::to_string)
            .collect();
        let name = name.unwrap_or_default();
        let function = &call.function;
        let word = if lines.len() == 1 { "line" } else { "lines" };
        text += &format!(
            "At {at} {name} ran {function}: {word} {}.\n",
            lines.join(", ")
        );
    }
    let new = run.journal().latest_first();
    text += &lines(run, new.take_while(|(number, _)| *number >= length));
    if text.is_empty() {
        format!("At {at} a timer went off, and nothing came of it.\n")
    } else {
        text
    }
}
