//! What was read from a configuration: as marks at its lines, and as a table.

use yew::prelude::*;

use crate::base::english::capital;
use crate::check::systems::Configuration;
use crate::components::widgets::controls::{small, table_head};

/// The most rows of the table, and marks in the text. Real files have a few dozen mentions at most.
const ROWS_MAX: usize = 200;

/// A note at the end of a line.
#[derive(Clone, PartialEq)]
pub(super) struct Mark {
    /// The line, from 1.
    pub(super) line: usize,
    is_read: bool,
    pub(super) words: String,
}

impl Mark {
    /// Returns its CSS class.
    pub(super) fn class(&self) -> &'static str {
        if self.is_read { "read" } else { "unread" }
    }
}

/// A mention of a setting.
pub(super) struct Row {
    mark: Mark,
    name: String,
    /// The value as it was understood, or why it was not.
    value: String,
    default: String,
    meaning: &'static str,
}

/// Returns every mention of a setting, and the settings that only resemble one, in the order of the text.
pub(super) fn rows(read: &Configuration) -> Vec<Row> {
    let mut rows = Vec::new();
    for pool in read.pools() {
        rows.extend(pool.mentions().map(|found| {
            let understood = found.understood();
            let is_read = found.is_understood();
            let (words, value) = if is_read {
                (format!("read as {understood}"), understood)
            } else {
                let words = format!("not read: {understood}");
                (words.clone(), words)
            };
            Row {
                mark: Mark {
                    line: found.line,
                    is_read,
                    words,
                },
                name: found.name.to_owned(),
                value,
                default: pool.shown_default(found.key),
                meaning: found.key.is(),
            }
        }));
    }
    rows.extend(read.unknown.iter().map(|unknown| {
        let near = unknown.near.map(|near| format!("; did you mean {near}?"));
        let words = format!("unknown{}", near.unwrap_or_default());
        Row {
            value: words.clone(),
            mark: Mark {
                line: unknown.line,
                is_read: false,
                words,
            },
            name: unknown.name.clone(),
            default: String::new(),
            meaning: "",
        }
    }));
    crate::base::sort::sort_by_key(&mut rows, |row| row.mark.line);
    rows
}

/// Returns one mark for each line that has a mention.
pub(super) fn marks(rows: &[Row]) -> Vec<Mark> {
    let lines = rows[..rows.len().min(ROWS_MAX)].chunk_by(|a, b| a.mark.line == b.mark.line);
    let marks = lines.map(|rows| {
        let words: Vec<&str> = rows.iter().map(|row| row.mark.words.as_str()).collect();
        Mark {
            line: rows[0].mark.line,
            is_read: rows.iter().all(|row| row.mark.is_read),
            words: words.join(", "),
        }
    });
    marks.collect()
}

/// A button that scrolls the configuration to a marked line.
fn line_button(line: usize) -> Html {
    let onclick = Callback::from(move |_| {
        let document = web_sys::window().and_then(|window| window.document());
        let id = format!("check-line-{line}");
        if let Some(mark) = document.and_then(|document| document.get_element_by_id(&id)) {
            mark.scroll_into_view();
        }
    });
    html! { <button type="button" class="inline" aria-label={format!("Show line {line}")} {onclick}>{ line }</button> }
}

/// The table of all mentions, with their defaults and meanings.
pub(super) fn table(read: &Configuration, rows: &[Row]) -> Html {
    let shown = rows.iter().take(ROWS_MAX).map(|row| {
        html! {
            <tr class={row.mark.class()}>
                <td>{ line_button(row.mark.line) }</td>
                <th scope="row"><code>{ &row.name }</code><small>{ capital(row.meaning) }</small></th>
                <td>{ &row.value }</td>
                <td>{ &row.default }</td>
            </tr>
        }
    });
    let others = read.listed_others();
    html! {
        <div class="check-card check-read">
            <div class="check-head"><h3>{ "What was read" }</h3></div>
            if rows.is_empty() {
                <p>{ format!("No gossip setting of {} was found.", read.system.name) }</p>
            } else {
                <table>{ table_head("", &["Line", "Setting", "Value", "Default"]) }<tbody>{ for shown }</tbody></table>
            }
            if rows.len() > ROWS_MAX {
                { small("note", format!("{} more are not shown.", rows.len() - ROWS_MAX)) }
            }
            if !others.is_empty() { { small("note", format!("Not checked: {others}.")) } }
        </div>
    }
}
