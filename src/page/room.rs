//! The room as a whole: the buttons that give commands in it, and the data that its picture, cards and rules share (`view`).

use self::action::RoomAction;
use self::attempt::Attempt;
use self::rehearsal::{Growth, growth};
use crate::analysis::news::News;
use crate::command::{Command, CommandLine, one_line, statements};
use crate::page::command_bar::input::Author;
use crate::page::env::Effect;
use crate::page::feature::{Cx, Request};
use crate::page::feedback::echo::Echo;
use crate::page::subject::following::Choice;
use crate::protocol::settings::TTL;
use crate::simulation::Simulation;

pub(crate) mod action;
pub(crate) mod attempt;
pub(crate) mod favourite;
pub(crate) mod rehearsal;
pub(crate) mod rounds;
pub(crate) mod sides;
pub(crate) mod view;
pub(crate) mod welcome;

pub(crate) fn update(action: RoomAction, cx: &mut Cx<'_>) {
    // A lesson has its own story.
    if cx.route.has_lesson() {
        return;
    }
    let run = cx.session.run();
    match action {
        RoomAction::Try(commands) => try_commands(commands, None, cx),
        RoomAction::TryTask => {
            if let Some((_, line)) = cx.story.open_task(cx.session) {
                cx.ask(Request::Enter(line.to_owned(), Author::Visitor));
                cx.ask(Request::Room(Attempt {
                    before: run.commands().len(),
                    line: line.to_owned(),
                    count: statements(line).count(),
                }));
            }
        }
        RoomAction::NewFavourite(node) => {
            if let Some(command) = favourite::command(run, cx.snapshot, node) {
                try_commands([command], None, cx);
            }
        }
        RoomAction::SetFavourite(node, title) => {
            let command = match title {
                Some(title) => favourite::with_title(cx.snapshot, node, title),
                None => favourite::command(run, cx.snapshot, node),
            };
            match command {
                Some(command) if cx.session.playback.is_playing => {
                    try_commands([command], None, cx);
                }
                // A paused room stays paused.
                Some(command) => cx.ask(Request::Give(command)),
                None => {}
            }
        }
        RoomAction::Hurry(node) => {
            cx.ask(Request::Play);
            hurry(News::newest(run, node), cx);
        }
    }
}

/// Gives the commands of a button. If it adds nodes, it also gives what they need to hear and to be heard.
pub(crate) fn press(pressed: Vec<Command>, cx: &mut Cx<'_>) {
    let Some(Growth { commands, ttl }) = growth(cx.session.run(), &pressed) else {
        return cx.ask(match <[Command; 1]>::try_from(pressed) {
            Ok([only]) => Request::Give(only),
            Err(several) => Request::give_all(several, None),
        });
    };

    let set_ttl = ttl.map(|ttl| Command::set(TTL, ttl));
    cx.ask(Request::give_all(
        set_ttl.into_iter().chain(commands.clone()),
        Some(one_line(&pressed)),
    ));

    if let [earlier @ .., _] = &commands[..]
        && !earlier.is_empty()
    {
        cx.ask(Request::AddToEcho(format!("after {}", one_line(earlier))));
    }
    if let Some(ttl) = ttl {
        let old_ttl = cx.session.run().settings().ttl();
        cx.ask(Request::AddToEcho(format!("with set ttl {ttl}")));
        cx.ask(Request::AddNote(format!(
            "a TTL of {old_ttl} would not reach everyone, so it is now {ttl}"
        )));
    }
}

/// Gives commands as one action, which *Undo* calls by what was `meant`, and shows their effect.
pub(crate) fn try_commands(
    commands: impl IntoIterator<Item = impl Into<CommandLine>>,
    meant: Option<String>,
    cx: &mut Cx<'_>,
) {
    let lines = Vec::from_iter(commands.into_iter().map(Into::into));
    let attempt = Attempt {
        before: cx.session.run().commands().len(),
        line: one_line(&lines),
        count: lines.len(),
    };
    cx.ask(Request::GiveAll(lines, meant));
    cx.ask(Request::Room(attempt));
}

/// Lets time pass after an attempt. New news leaves without a wait.
pub(crate) fn show_effect(attempt: &Attempt, cx: &mut Cx<'_>) {
    if cx.feedback.is_refusal() {
        return;
    }
    // The effect of the last command would hide all the others.
    if attempt.count > 2 {
        cx.echo(Echo::Routine(
            format!("watercooler {}", attempt.line).into(),
        ));
    }
    cx.ask(Request::Play);
    if cx.route.is_on_stage(cx.mode) {
        cx.ask(Effect::Focus("stage".to_owned()));
    }

    let news = latest_news_since(attempt.before, cx.session.run());
    hurry(news, cx);
    // What breaking a protocol does is seen in the way of that one rumor.
    if let Some(news) = news.filter(|_| cx.session.showcase().is_some() && !cx.room.has_question) {
        cx.ask(Request::Choose(Choice::News(news)));
    }
}

/// Returns the news that the latest command has made, if the run has more commands than `before`.
pub(crate) fn latest_news_since(before: usize, run: &Simulation) -> Option<News> {
    News::changed_by(run, &run.commands().get(before..)?.last()?.command)
}

/// Lets playback hurry to the round in which news leaves its owner.
fn hurry(news: Option<News>, cx: &mut Cx<'_>) {
    if let Some(wait) = news.and_then(|news| news.wait(cx.session.run())) {
        cx.ask(Request::Hurry(wait));
    }
}
