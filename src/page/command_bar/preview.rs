//! Says what a typed line would do, or what a given one has done.

use std::rc::Rc;

use crate::analysis::joining::introducer;
use crate::base::text::printable;
use crate::command::{
    Command, Completion, Moment, ParseError, Parsed, SplitTitle, Statement, UsualLine, parse,
    split_titles, statements,
};
use crate::page::feature::Cx;
use crate::page::feedback::echo::Echo;
use crate::page::keyboard::keys::TimeWord;

/// The error for a planned line that does not change the room.
pub(crate) const NOT_PLANNABLE: &str =
    "only commands that change the room can be planned, like at 5s kill ada; remove the at";

/// Describes the effect of a line without running it.
pub(super) fn preview_line(text: &str, completions: &[Completion], cx: &Cx<'_>) -> Echo {
    if let Some(split_title) = title_split_by_semicolon(text) {
        return whole_line_error(split_title.advice);
    }
    let count = statements(text)
        .filter(|piece| !piece.text.trim().is_empty())
        .count();
    if count > 1 {
        return Echo::Unfinished(format!("these are {count} commands, one after the other").into());
    }
    if let Some(word) = TimeWord::of(text) {
        return Echo::Meaning(format!("this {}", word.meaning).into());
    }

    let UsualLine { line, advice } = match cx.session.run().usual_line(text) {
        Ok(usual) => usual,
        Err(why) => return whole_line_error(why),
    };
    match parse(&line) {
        Ok(None) => Echo::Idle,
        Ok(Some(parsed)) => preview_parsed(parsed, advice, completions, cx),
        Err(error) => preview_parse_error(&line, error, completions),
    }
}

/// Describes a line that cannot be parsed: how it may go on, or else its error.
fn preview_parse_error(line: &str, error: ParseError, completions: &[Completion]) -> Echo {
    if error.is_unfinished {
        return Echo::Unfinished(error.sentence.into());
    }
    // An unfinished word is no error if it can be completed.
    if error.end >= line.trim_end().len()
        && let Some(first) = completions.first()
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
fn preview_parsed(
    parsed: Parsed,
    advice: Option<String>,
    completions: &[Completion],
    cx: &Cx<'_>,
) -> Echo {
    if let (Statement::Do(command), None) = (&parsed.line.statement, parsed.line.at)
        && let Some(why) = cx.session.run().why_not(command)
    {
        // The last word may be unfinished, so a completion comes before the refusal.
        return match completions.first() {
            Some(first) => completion_hint(first),
            None => whole_line_error(why),
        };
    }

    let now = cx.session.run().now();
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
        && !cx.snapshot.choice.knows_everybody()
        && let Some(introducer) = introducer(cx.snapshot)
    {
        clauses.push(format!("add join {} to give it a peer", introducer.name));
    }
    Echo::Meaning(clauses.join("; ").into())
}

/// Returns the first title of a text that `;` cuts.
pub(crate) fn title_split_by_semicolon(text: &str) -> Option<SplitTitle> {
    split_titles(text, |word| TimeWord::of(word).is_some())
        .into_iter()
        .next()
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

/// Describes the effect of a planned command.
pub(crate) fn describe_planned(moment: Moment, command: &Command) -> String {
    match command {
        Command::Protocol(_) => format!("at {moment} this {}", describe_effect(command)),
        _ => format!("at {moment} this {}", command.planned_meaning()),
    }
}

/// Describes the effect of a command. The options of a protocol are left out: the line itself has those that were chosen.
pub(crate) fn describe_effect(command: &Command) -> String {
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
