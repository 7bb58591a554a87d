//! What was read from a configuration: as marks at its lines, and as a table.

use yew::prelude::*;

use crate::base::english::capital;
use crate::check::systems::{Configuration, State};
use crate::components::widgets::controls::{heads, small};

/// The most rows of the table, and marks in the text. Real files have a few dozen mentions at most.
const ROWS_MAX: usize = 200;
/// The most names of other settings that are listed.
const OTHERS_MAX: usize = 12;

/// A note at the end of a line.
#[derive(Clone, PartialEq)]
pub(super) struct Mark {
    /// The line, from 1.
    pub(super) line: usize,
    /// Its CSS class: `read`, `unread` or `commented`.
    pub(super) class: &'static str,
    pub(super) words: String,
}

/// A mention of a setting.
pub(super) struct Row {
    mark: Mark,
    name: String,
    default: String,
    meaning: &'static str,
}

/// Returns every mention of a setting, and the settings that only resemble one, in the order of the text.
pub(super) fn rows(read: &Configuration) -> Vec<Row> {
    let mut rows = Vec::new();
    for pool in std::iter::once(read).chain(read.other_pool()) {
        rows.extend(pool.mentions().iter().map(|mention| {
            let (class, words) = match mention.state {
                State::Read => ("read", format!("read as {}", mention.understood)),
                State::Unread => ("unread", format!("not read: {}", mention.understood)),
                State::InComment => ("commented", "in a comment".to_owned()),
            };
            let (line, key) = (mention.line, pool.system.setting(mention.name));
            Row {
                mark: Mark { line, class, words },
                name: mention.name.to_owned(),
                default: key.map_or("", |key| pool.default_of(key)).to_owned(),
                meaning: key.map_or("", |key| key.is()),
            }
        }));
    }
    rows.extend(read.unknown.iter().map(|unknown| Row {
        mark: Mark {
            line: unknown.line,
            class: "unread",
            words: match unknown.near {
                Some(near) => format!("unknown; did you mean {near}?"),
                None => "unknown".to_owned(),
            },
        },
        name: unknown.name.clone(),
        default: String::new(),
        meaning: "",
    }));
    crate::base::sort::sort_by_key(&mut rows, |row| row.mark.line);
    // A comment that names a setting of both pools is one mention.
    rows.dedup_by(|a, b| a.mark == b.mark && a.mark.class == "commented" && a.meaning == b.meaning);
    rows
}

/// Returns one mark for each line that has a mention.
pub(super) fn marks(rows: &[Row]) -> Vec<Mark> {
    let lines = rows[..rows.len().min(ROWS_MAX)].chunk_by(|a, b| a.mark.line == b.mark.line);
    let marks = lines.map(|rows| {
        let has = |class: &&str| rows.iter().any(|row| row.mark.class == *class);
        let words: Vec<&str> = rows.iter().map(|row| row.mark.words.as_str()).collect();
        Mark {
            line: rows[0].mark.line,
            class: ["unread", "read"]
                .into_iter()
                .find(has)
                .unwrap_or("commented"),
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
            <tr class={row.mark.class}>
                <td>{ line_button(row.mark.line) }</td>
                <th scope="row"><code>{ &row.name }</code><small>{ capital(row.meaning) }</small></th>
                <td>{ row.mark.words.trim_start_matches("read as ") }</td>
                <td>{ &row.default }</td>
            </tr>
        }
    });
    let mut others = read.others[..read.others.len().min(OTHERS_MAX)].join(", ");
    if read.others.len() > OTHERS_MAX {
        others.push_str(&format!(" and {} more", read.others.len() - OTHERS_MAX));
    }
    html! {
        <div class="check-card check-read">
            <div class="check-head"><h3>{ "What was read" }</h3></div>
            if rows.is_empty() {
                <p>{ format!("No gossip setting of {} was found.", read.system.name) }</p>
            } else {
                <table>{ heads("", &["Line", "Setting", "Value", "Default"]) }<tbody>{ for shown }</tbody></table>
            }
            if rows.len() > ROWS_MAX {
                { small("note", format!("{} more are not shown.", rows.len() - ROWS_MAX)) }
            }
            if !others.is_empty() { { small("note", format!("Not about gossip: {others}.")) } }
        </div>
    }
}
