//! A test that docs/incidents.md matches the built-in real failures, from which it is generated: `BLESS=1 cargo test
//! --lib tests::incidents::` updates it.

use crate::runs::scenario::ScenarioFile;
use crate::teaching::lesson::{BuiltInLesson, FAILURE_LESSONS};

use crate::tests::manual::APP;

/// Returns the number that a failure counts and the words after it, if these commands are given before time passes.
fn number_with(failure: &BuiltInLesson, commands: &str) -> (String, &'static str) {
    let lesson = failure.lesson();
    let text = failure.text;
    let begins = text.find("\nat ").into_iter().chain(text.find("\nrun "));
    let (before, after) = text.split_at(begins.min().expect("time passes") + 1);

    let script = ScenarioFile::parse(&format!("{before}{commands}\n{after}")).expect(failure.slug);
    let mut room = script.begin(None, &[]).expect(failure.slug);
    room.finish().expect(failure.slug);

    lesson
        .count
        .expect(failure.slug)
        .format_value(&room.simulation, lesson.about.as_deref())
}

/// Returns a failure's section: its room, its number with each fix, its story and its sources.
fn section(failure: &BuiltInLesson) -> String {
    let lesson = failure.lesson();
    let (number, words) = number_with(failure, "");
    let mut results = vec![format!("- Without a fix: {number} {words}")];
    for (index, fix) in lesson.tries.iter().enumerate() {
        let (number, _) = number_with(failure, &fix.order.commands);
        let stars = if index == 0 { "**" } else { "" };
        results.push(format!("- {stars}{}{stars}: {number}", fix.order.label));
    }

    let introduction = match lesson.tries.len() {
        1 => "The lesson offers one fix. The run ends with these results:",
        3 => "The lesson offers three fixes. The run ends with these results:",
        count => panic!("{}: no sentence introduces {count} fixes", failure.slug),
    };

    let account = lesson.account.expect(failure.slug);
    let sources: Vec<String> = account
        .sources
        .iter()
        .map(|(address, name)| format!("[{name}]({address})"))
        .collect();
    format!(
        "## {}\n\n{} [Play it]({APP}?lesson={}).\n\n{introduction}\n\n{}\n\n{}\n\nSources: {}.\n",
        lesson.title,
        lesson.why,
        failure.slug,
        results.join("\n"),
        lesson.story[1..].join(" "),
        sources.join(", "),
    )
}

#[test]
fn the_page_of_real_failures_is_current() {
    let sections: Vec<String> = FAILURE_LESSONS.iter().map(section).collect();
    let text = format!(
        "# Real failures of gossip\n\nFailures that operators and developers of real systems have reported, with their sources. \
         Each is a [lesson](lessons.md#real-failures) in *Learn*. Play it first: this page shows the working fix in bold. \
         The numbers are from the end of each run; a lesson may stop earlier, and so show other numbers. \
         The commands are in `scenarios/incidents/`.\n\n<!-- Generated from scenarios/incidents/: see CONTRIBUTING.md. -->\n\n{}",
        sections.join("\n")
    );
    crate::tests::manual::check("incidents.md", &text);
}
