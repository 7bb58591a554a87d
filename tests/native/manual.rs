//! The pages of the manual that are generated from tables in the source. `BLESS=1` updates them.

use watercooler::command::{GRAMMAR, settings};
use watercooler::protocol::guide::{Entry, entries};
use watercooler::protocol::{Layer, ProtocolOption};

/// Fails unless a page in docs/ has this text.
pub(crate) fn check(name: &str, text: &str) {
    let file = format!("{}/docs/{name}", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(&file, text).expect("a writable file");
    }
    let written = std::fs::read_to_string(&file).unwrap_or_default();
    assert!(
        written == text,
        "docs/{name} is out of date; BLESS=1 updates it"
    );
}

/// Writes a table in Markdown.
fn table(heading: [&str; 3], rows: impl Iterator<Item = [String; 3]>) -> String {
    let row = |cells: [String; 3]| {
        format!(
            "| {} |\n",
            cells.map(|cell| cell.replace('|', "\\|")).join(" | ")
        )
    };
    row(heading.map(str::to_owned)) + "|---|---|---|\n" + &rows.map(row).collect::<String>()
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
    let text = format!(
        "# Commands\n\nButtons, the command bar, scenario files and the terminal speak one language. \
         Capitals are placeholders, and brackets \
         mark optional parts. WHOM is a name, a port, a list like `8001..8003,ada`, or `all`. Put `at 5s` before a command to plan it. \
         [Semantics](semantics.md) has the exact meaning. This page is generated from the parser's table, and a test checks it.\n\n{}\n\
         ## Settings\n\n`set NAME VALUE` changes one of these for all nodes.\n\n{}",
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

fn protocol(Entry { about, guide, .. }: Entry) -> String {
    let mut text = format!("\n### {}\n\n{}\n", about.name, about.is);
    if !about.paper.is_empty() {
        text += &format!("\nSource: {}.\n", about.paper.trim_end_matches('.'));
    }
    let file = format!("scenarios/protocols/{}.txt", guide.scenario);
    let has_own_file = std::path::Path::new(env!("CARGO_MANIFEST_DIR"))
        .join(&file)
        .exists();
    let file = if has_own_file {
        file
    } else {
        format!("scenarios/{}.txt", guide.scenario)
    };
    text += &format!("\nIts scenario: [`{}`](../{file}).\n", guide.scenario);
    if let Some(round) = about.round {
        text += &format!("\nA round takes {round}, unless `set gossip` says otherwise.\n");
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
        "# Built-in protocols\n\nA node runs one protocol that spreads news and one for membership: \
         `protocol rumor pull counter 3 over swim helpers 2`. \
         A profile changes the defaults of other options. [References](references.md) lists the papers. Each protocol has a scenario \
         with one thing to break: press *Show me* in the Protocol dialog, or use `watercooler run NAME`. This page is generated from the \
         protocols' descriptions, and a test checks it.\n\n## Spreading news\n{news}\n## Membership\n{membership}"
    );
    check("built-in-protocols.md", &text);
}
