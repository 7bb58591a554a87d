//! A test that docs/incidents.md matches the built-in real failures, from which it is generated: `BLESS=1 cargo test
//! --test native failures::` updates it.

use watercooler::internal::scenario::file::ScenarioFile;
use watercooler::internal::teaching::lesson::{BuiltInLesson, FAILURE_LESSONS, fill_placeholders};

use crate::manual::APP;

/// Returns a failure's section: its story, its result without and with the fix, and its sources.
fn section(failure: &BuiltInLesson) -> String {
    let lesson = failure.lesson();
    let tried = &lesson.tries[0];
    let begins = failure
        .text
        .find("\nat ")
        .into_iter()
        .chain(failure.text.find("\nrun "));
    let (before, after) = failure
        .text
        .split_at(begins.min().expect("time passes") + 1);
    let fixed = format!("{before}{}\n{after}", tried.order.commands);
    let captions = [
        &lesson.steps[lesson.steps.len() - 1].text,
        &tried.result.text,
    ];
    let said = [failure.text, &fixed]
        .into_iter()
        .zip(captions)
        .map(|(text, caption)| {
            let script = ScenarioFile::parse(text).expect(failure.slug);
            let mut room = script.begin(None, &[]).expect(failure.slug);
            room.finish().expect(failure.slug);
            fill_placeholders(caption, &room.simulation, lesson.about.as_deref())
        });
    let said: Vec<String> = said.collect();
    let account = lesson.account.expect(failure.slug);
    let sources: Vec<String> = account
        .sources
        .iter()
        .map(|(address, name)| format!("[{name}]({address})"))
        .collect();
    format!(
        "## {}\n\n{}\n\n{}\n\n- Without a fix: {}\n- With `{}`: {}\n\nReported for {}. Sources: {}.\n\n\
         [Play it]({APP}?lesson={}), or run `scenarios/incidents/{}.txt`.\n",
        lesson.title,
        lesson.story.join("\n\n"),
        lesson.answer.replace('*', "**"),
        said[0],
        tried.order.commands,
        said[1],
        account.whose,
        sources.join(", "),
        failure.slug,
        failure.slug
    )
}

#[test]
fn the_page_of_real_failures_is_current() {
    let sections: Vec<String> = FAILURE_LESSONS.iter().map(section).collect();
    let text = format!(
        "# Real failures of gossip\n\nFailures that operators and developers of real systems have reported, with their sources. \
         Each is a [lesson](lessons.md) that reproduces the failure, measures it with one number, and names a command that fixes it. \
         In the page they are in *Learn*.\n\n<!-- Generated from scenarios/incidents/: see CONTRIBUTING.md. -->\n\n{}",
        sections.join("\n")
    );
    crate::manual::check("incidents.md", &text);
}
