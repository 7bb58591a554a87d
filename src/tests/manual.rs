//! The manual: its links to the app, and its pages that are generated from tables in the source. `BLESS=1` updates those.

use std::fs;

use crate::command::placeholders::PLACEHOLDERS;
use crate::command::{Command, GRAMMAR, settings};
use crate::page::mode::Mode;
use crate::protocol::guide::{Entry, entries};
use crate::protocol::{Layer, ProtocolOption};
use crate::runs::link::Link;
use crate::runs::scenario::SCENARIOS;

/// The address by which documents link to the app; the site puts its own in its place.
pub(crate) const APP: &str = "http://127.0.0.1:8080/";

/// Fails unless a page in docs/ has this text.
pub(crate) fn check(name: &str, text: &str) {
    let file = format!("{}/docs/{name}", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("BLESS").is_some() {
        fs::write(&file, text).expect("a writable file");
    }
    let written = fs::read_to_string(&file).unwrap_or_default();
    assert!(
        written == text,
        "docs/{name} is out of date; BLESS=1 updates it"
    );
}

/// Writes a table in Markdown.
fn table<const N: usize>(heading: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let row = |cells: [String; N]| {
        let cells = cells.map(|cell| cell.replace('|', "\\|"));
        format!("| {} |\n", cells.join(" | "))
    };
    row(heading.map(str::to_owned)) + &"|---".repeat(N) + "|\n" + &rows.map(row).collect::<String>()
}

/// Writes a link that plays a built-in scenario.
fn scenario_link(slug: &str) -> String {
    let scenario = SCENARIOS.iter().find(|scenario| scenario.slug == slug);
    let title = scenario.expect(slug).title();
    format!("[{title}]({APP}?scenario={slug}&autoplay=1)")
}

/// Returns what follows the app's address in the links of a document: the query, and the text after the `#`.
fn app_links(document: &str) -> impl Iterator<Item = (&str, &str)> {
    document.split(APP).skip(1).map(|rest| {
        let link = rest.split([')', '`', ' ', '\n']).next().unwrap_or_default();
        link.split_once('#').unwrap_or((link, ""))
    })
}

#[test]
fn every_link_to_the_app_opens() {
    let folder = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/docs")).expect("docs/");
    let paths = folder.map(|entry| entry.expect("an entry").path());
    for path in paths.filter(|path| path.is_file()) {
        let document = fs::read_to_string(&path).expect("a text");
        for (query, run) in app_links(&document) {
            let (mode, notes) = Mode::parse(query);
            assert!(
                notes.is_empty() && (mode.is_set || query.is_empty()),
                "{query} in {}: {notes:?}",
                path.display()
            );
            if run.starts_with('w') {
                let opened = Link::decode(run).and_then(|link| link.begin());
                assert_eq!(opened.err(), None, "{run} in {}", path.display());
            }
        }
    }
}

#[test]
fn the_tour_shows_the_script_that_its_link_opens_in_a_room_that_takes_a_newcomer() {
    let tour = include_str!("../../docs/tour.md");
    let (_, run) = app_links(tour)
        .find(|(query, run)| *query == "?write" && !run.is_empty())
        .expect("a link to the editor");
    let commands = Link::decode(run).expect("a valid link").commands;
    let script = commands.iter().find_map(|timed| match &timed.command {
        Command::Script { text, .. } => Some(text),
        _ => None,
    });
    assert!(tour.contains(&format!("```rust\n{}\n```", script.expect("a script"))));

    let lines = commands.iter().map(|timed| format!("{}\n", timed.command));
    let mut room = crate::Room::new(1);
    room.tell(&(String::from_iter(lines) + "run 3s\nnew 1\nnew bob join ada\nrun until converged"))
        .expect("all agree");
    assert_eq!(room.mistakes(), 0);
}

#[test]
fn the_page_of_commands_is_current() {
    let commands = GRAMMAR.iter().map(|form| {
        [
            format!("`{}`", form.usage),
            form.meaning.to_owned(),
            format!("`{}`", form.example),
        ]
    });
    let settings = settings().map(|(name, values, meaning)| [format!("`{name}`"), values, meaning]);
    let placeholders =
        PLACEHOLDERS.map(|(word, meaning)| [format!("`{word}`"), meaning.to_owned()]);
    let text = format!(
        "# Commands\n\nButtons, the command bar, scenario files and the terminal speak one language. \
         Put `at 5s` before a command to plan it for later. [Semantics](semantics.md) has the exact rules.\n\n\
         <!-- Generated from src/command/parse/grammar.rs: see CONTRIBUTING.md. -->\n\n\
         ## How to read them\n\nBrackets mark optional parts, and `|` separates alternatives. \
         The exception is `partition`, where you type a `|` between the groups. \
         Words in capitals stand for values: `loss SHARE [WHERE]` allows `loss 10%` and `loss 10% from ada`. \
         In `protocol`, `WORDS` are [a protocol's options](built-in-protocols.md), and `MEMBERS` is a membership protocol. \
         A *schedule* is a recurring fault from `every`, `flap`, `churn` or `poison`; the command `calm` ends it.\n\n{}\n\
         ## All commands\n\n{}\n\
         ## Settings\n\n`set NAME VALUE` changes one of these for all nodes. \
         [Semantics](semantics.md#topologies) explains the topologies.\n\n{}",
        table(["word", "stands for"], placeholders.into_iter()),
        table(["command", "effect", "example"], commands),
        table(["name", "values", "meaning"], settings),
    );
    check("commands.md", &text);
}

fn option(option: &ProtocolOption) -> [String; 3] {
    let number = if option.number.is_some() { " N" } else { "" };
    let label = format!("{} ", option.label);
    let words = option
        .words
        .iter()
        .map(|word| format!("`{}{word}{number}`", label.trim_start()));
    let (least, most, usual) = option.number.unwrap_or_default();
    let range = option
        .number
        .map_or(String::new(), |_| format!("; N is {least} to {most}"));
    [
        words.collect::<Vec<_>>().join(", ") + &range,
        format!("`{}`", option.write((0, usual))),
        option.is.to_owned(),
    ]
}

/// Returns the list under the heading "Differences" in the header of a protocol's file, if it has one.
fn differences(name: &str) -> Option<String> {
    let file = format!(
        "{}/src/protocol/{}.rs",
        env!("CARGO_MANIFEST_DIR"),
        name.replace('-', "_")
    );
    let source = fs::read_to_string(&file).expect(&file);
    let (_, list) = source.split_once("//! # Differences\n//!\n")?;
    let lines = list.lines().map_while(|line| line.strip_prefix("//! "));
    Some(lines.collect::<Vec<_>>().join("\n").replace("\n  ", " "))
}

fn protocol(Entry { about, guide, .. }: Entry) -> String {
    let mut text = format!("\n### {}\n\n{}\n", about.name, about.is);
    if !guide.rules.is_empty() {
        text += &format!("\n{}\n", Vec::from_iter(guide.numbered_rules()).join("\n"));
    }
    text += "\n";
    if !about.paper.is_empty() {
        text += &format!("Source: {}. ", about.paper.trim_end_matches('.'));
    }
    let link = scenario_link(guide.scenario);
    text += &format!("Scenario: {link}.\n");
    if let Some(round) = about.round {
        text += &format!("\nDefault round: {round}.\n");
    }
    if !about.options.is_empty() {
        text += &format!(
            "\n{}",
            table(
                ["option", "default", "meaning"],
                about.options.iter().map(option)
            )
        );
    }
    if let Some(list) = differences(about.name) {
        text += &format!("\nDifferences:\n\n{list}\n");
    }
    text
}

#[test]
fn the_page_of_protocols_is_current() {
    let [news, membership] = [Layer::Dissemination, Layer::Membership].map(|layer| {
        entries()
            .filter(|entry| entry.layer == layer)
            .map(protocol)
            .collect::<String>()
    });
    let text = format!(
        "# Built-in protocols\n\nEach protocol with its rules, its paper, its options and a scenario that shows it. \
         In the page, the protocol's name in the toolbar opens their list, and *Show me* plays the scenario.\n\n\
         A node runs two protocols: one spreads news, and one, after `over`, keeps track of the other nodes. Options follow the name \
         of their protocol: `protocol rumor pull counter 3 over swim helpers 2`. A profile changes the defaults of other options. \
         [References](references.md) lists the papers.\n\n\
         <!-- Generated from the descriptions in src/protocol/: see CONTRIBUTING.md. -->\n\n## Spreading news\n{news}\n\
         ## Membership\n{membership}"
    );
    check("built-in-protocols.md", &text);
}
