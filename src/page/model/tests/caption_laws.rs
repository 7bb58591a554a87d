//! The laws of the caption, checked after each move of a visitor who plays at random under each protocol.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use rayon::prelude::*;

use super::browser::{Browser, Tab};
use super::player::{Move, Player};
use super::printed;
use crate::command::{Command, command_of, statements};
use crate::message::BookId;
use crate::page::action::Action;
use crate::page::caption::parts::{HEADLINE_WORDS_MAX, LINE_WORDS_MAX};
use crate::page::model::Model;
use crate::page::room::action::RoomAction;
use crate::protocol::Question;
use crate::protocol::guide::{Entry, entries};
use crate::runs::link::Extent;
use crate::simulation::Simulation;
use crate::test_support::cases;

const MOVES: usize = 25;

/// The breaches of the laws in all visits, and the rules that those have reached.
pub(super) static VISITS: LazyLock<(Vec<String>, BTreeSet<&str>)> = LazyLock::new(|| {
    let visits = Vec::from_iter(
        entries().flat_map(|protocol| (0..cases(4, 40)).map(move |seed| (protocol, seed))),
    );
    let results: Vec<_> = visits
        .into_par_iter()
        .map(|(protocol, seed)| visit(protocol, seed))
        .collect();
    let (breaches, rules): (Vec<_>, Vec<_>) = results.into_iter().unzip();
    (breaches.concat(), rules.into_iter().flatten().collect())
});

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_laws_hold_under_every_protocol() {
    let (breaches, _) = &*VISITS;
    assert!(
        breaches.is_empty(),
        "{} breaches:\n{}",
        breaches.len(),
        breaches.join("\n\n")
    );
}

fn visit(protocol: Entry, seed: u64) -> (Vec<String>, BTreeSet<&'static str>) {
    let mut player = if seed % 4 == 3 {
        Player::fitted(protocol, seed)
    } else {
        Player::new(protocol, seed)
    };
    let mut breaches = Vec::new();
    let mut rules = BTreeSet::new();
    for number in 0..MOVES {
        let chosen = player.choose();
        let before = player.tab.model.caption();
        let command_count = player.tab.model.session.run().commands().len();
        let refusal_before = player.tab.model.feedback.echo.refused().map(str::to_owned);
        player.make(&chosen);

        let model = &player.tab.model;
        let caption = model.caption();
        rules.extend(caption.rules);
        let has_acted = !matches!(chosen, Move::Undo | Move::Watch(_))
            && model.session.run().commands().len() > command_count;
        let has_pressed = chosen == Move::Accept && before.button.is_some();
        let is_refused = model
            .feedback
            .echo
            .refused()
            .is_some_and(|why| Some(why) != refusal_before.as_deref());
        let laws = [
            ("it is short", is_short(model)),
            (
                "it names the last action",
                !has_acted || names_last_action(model),
            ),
            (
                "it blames only a fault whose end helps",
                blames_rightly(model),
            ),
            (
                "news that it calls stuck is missing somewhere",
                names_missing_news(model),
            ),
            (
                "a card's count of books agrees with its table and its log",
                counts_agree(model),
            ),
            ("its button is accepted", is_button_accepted(model)),
            ("its remedy brings a stopped book", does_remedy_help(model)),
            (
                "its button has an effect",
                !has_pressed || !is_refused && (has_acted || caption != before),
            ),
        ];
        let mut broken = Vec::from_iter(
            laws.into_iter()
                .filter(|(_, holds)| !holds)
                .map(|(law, _)| law.to_owned()),
        );
        if number % 4 == 3 {
            broken.extend(difference_elsewhere(&mut player.tab));
        }

        let said = format!(
            "{:?} {} | {}",
            caption.rules,
            printed(&caption),
            caption.second_line
        );
        breaches.extend(
            broken
                .iter()
                .map(|law| format!("{law}: {said}\n    after {}", player.moves.join("; "))),
        );
    }
    (breaches, rules)
}

/// Titles do not count. The texts of a scenario, errors and the log's sentences are exempt.
pub(super) fn is_short(model: &Model) -> bool {
    let caption = model.caption();
    let run = model.session.run();
    let rows = run.members().values().flat_map(|member| {
        member
            .node
            .books()
            .iter()
            .map(|(_, row)| row.book)
            .chain([member.node.favourite()])
    });
    let titles = BTreeSet::from_iter(rows.map(|book| run.directory().title(book)));
    let word_count = |text: String| {
        let without_titles = titles
            .iter()
            .fold(text, |text, title| text.replace(&***title, ""));
        without_titles
            .split(' ')
            .filter(|word| word.contains(char::is_alphanumeric))
            .count()
    };

    let [headline_rule, line_rule] = caption.rules;
    let is_exempt = |rule: &str| {
        [
            "page::opening",
            "page::premise",
            "lecture",
            "showcase::",
            "page::refusal",
            "trouble::script_error",
            "page::event",
        ]
        .iter()
        .any(|it| rule.starts_with(it))
    };
    (is_exempt(headline_rule) || word_count(caption.headline()) <= HEADLINE_WORDS_MAX)
        && (headline_rule == "page::opening"
            || is_exempt(line_rule)
            || word_count(caption.second_line) <= LINE_WORDS_MAX)
}

fn names_last_action(model: &Model) -> bool {
    let caption = model.caption();
    let run = model.session.run();
    // A dare's headline keeps its outcome.
    let headline = caption.headline()
        + if caption.rules[0].starts_with("dare::") {
            &caption.second_line
        } else {
            ""
        };
    let says = |words: &[&str]| words.iter().any(|word| headline.contains(word));
    // These tell what the action has led to: a storm, the case that it has staged, or the end of a dare.
    if ["switch_cases::storm", "switch_cases::case", "dare::won"]
        .iter()
        .any(|rule| caption.rules[0].starts_with(rule))
    {
        return true;
    }

    match &run.commands().last().expect("an action").command {
        Command::Book { .. } => says(&[
            "now likes",
            "after all",
            "has version",
            "a new favourite",
            "has stopped",
        ]),
        Command::Delete(_) => says(&["no favourite", "You deleted", "has stopped"]),
        Command::Kill(_) => says(&["You killed"]),
        Command::Freeze(_) => says(&["You froze"]),
        Command::Partition(_) => says(&["You split", "You added"]),
        Command::Heal(_) => says(&["You healed", "You ended all faults"]),
        _ => headline.contains("You ") || says(&["Nodes ", "A newcomer "]),
    }
}

/// Gives the remedy for each blamed fault to a copy of the run, and expects that the book then reaches somebody new.
fn blames_rightly(model: &Model) -> bool {
    let run = model.session.run();
    let Some(followed) = model.story.subject.pictured() else {
        return true;
    };
    let findings = followed
        .stop
        .iter()
        .flat_map(|stop| &stop.diagnosis.findings);
    findings
        .filter(|finding| finding.cause.blames_fault())
        .all(|finding| {
            let mut copy = run.clone();
            accepts(&mut copy, "calm");
            accepts(
                &mut copy,
                &finding.remedy(run).expect("a fault can be ended").line(run),
            );
            (0..60).any(|_| {
                copy.run_until(copy.now() + copy.round(), u64::MAX);
                finding
                    .nodes
                    .iter()
                    .any(|node| copy.holds_newest(*node, followed.audience.news.origin))
            })
        })
}

/// Presses the button beside the reason of a stopped book on a copy of the run, and expects that all of whom it speaks get the book.
fn does_remedy_help(model: &Model) -> bool {
    let caption = model.caption();
    let (Some(followed), Some(Action::Room(RoomAction::Try(commands)))) = (
        model.story.subject.pictured(),
        caption.button.map(|it| it.action),
    ) else {
        return true;
    };
    let is_about_stop = caption.rules[1] == "reason" && caption.rules[0].starts_with("books::");
    let Some(stop) = followed.stop.as_ref().filter(|_| is_about_stop) else {
        return true;
    };

    let mut copy = model.session.run().clone();
    accepts(&mut copy, &crate::command::one_line(commands));
    let mut lacking = stop.diagnosis.findings[0].nodes.clone();
    (0..100).any(|_| {
        copy.run_until(copy.now() + copy.round(), u64::MAX);
        lacking.retain(|node| !copy.holds_newest(*node, followed.audience.news.origin));
        lacking.is_empty()
    })
}

/// Only a set of books is checked: a guess or a script's answer has no origin.
fn names_missing_news(model: &Model) -> bool {
    let run = model.session.run();
    let line = model.caption().second_line;
    let Some((name, _)) = line
        .split_once("'s news")
        .filter(|_| run.news_question() == Question::Value)
    else {
        return true;
    };
    let ids = run.members().ids();
    let mut origins = ids
        .iter()
        .filter(|id| run.directory().label(**id).eq_ignore_ascii_case(name));
    origins.any(|origin| ids.iter().any(|node| !run.holds_newest(*node, *origin)))
}

/// A set that only grows has every book of its node's table, and at least as many as it has sent since its last restart.
fn counts_agree(model: &Model) -> bool {
    let count = |words: &str| words.strip_suffix(" books")?.parse::<usize>().ok();
    let mut cards = model.features.cards.view().contents.contents();
    let run = model.session.run();
    run.news_question() != Question::Value
        || cards.all(|card| {
            let Some(in_set) = card.answer.as_ref().and_then(|answer| count(&answer.value)) else {
                return true;
            };
            let titles = card
                .table
                .iter()
                .filter_map(|row| Some(&row.book.as_ref()?.0));
            let deleted = run.directory().title(BookId::GONE);
            let in_table = BTreeSet::from_iter(titles.filter(|title| *title != deleted)).len();
            let since_restart = card
                .log
                .iter()
                .take_while(|line| !line.content.starts_with("restarted"));
            let mut sent = since_restart
                .filter(|line| line.is_outgoing)
                .filter_map(|line| count(&line.content));
            in_table <= in_set && sent.all(|books| books <= in_set)
        })
}

fn is_button_accepted(model: &Model) -> bool {
    match model.caption().button.map(|button| button.action) {
        Some(Action::Room(RoomAction::Try(commands)) | Action::Commands(commands)) => accepts(
            &mut model.session.run().clone(),
            &crate::command::one_line(commands),
        ),
        Some(Action::Room(RoomAction::TryTask)) => model
            .story
            .open_task(&model.session)
            .is_some_and(|(_, line)| accepts(&mut model.session.run().clone(), line)),
        _ => true,
    }
}

fn accepts(run: &mut Simulation, line: &str) -> bool {
    statements(line)
        .all(|piece| command_of(piece.text).is_some_and(|command| run.apply(&command).is_ok()))
}

/// Returns how the headline or the subject differs from a shared link, or after a reload.
pub(super) fn difference_elsewhere(tab: &mut Tab) -> Option<String> {
    let seen = |model: &Model| {
        let headline = model
            .caption()
            .headline()
            .replace("Someone ", "You ")
            .replace("A run from a link.", "Your room.");
        (
            headline,
            model
                .story
                .subject
                .pictured()
                .map(|followed| followed.audience.news),
        )
    };
    let here = seen(&tab.model);
    let shared = seen(&guest_of(tab).model);
    tab.reload();
    let reloaded = seen(&tab.model);

    let differs = |(_, there): &(&str, _)| *there != here;
    let (place, there) = [("from its link", shared), ("after a reload", reloaded)]
        .into_iter()
        .find(differs)?;
    Some(format!("it is {there:?} {place}, and was {:?}", here.1))
}

/// Opens the link to this moment in another browser.
pub(super) fn guest_of(tab: &Tab) -> Tab {
    let address = tab.shared_address(Extent::Moment);
    Browser::default().open(&address[address.find(['?', '#']).expect("a link")..])
}
