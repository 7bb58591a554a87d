//! The settings that were found in a configuration: as marks at its lines, and as a table.

use yew::prelude::*;

use crate::base::english::capital;
use crate::check::systems::Configuration;
use crate::components::widgets::controls::{paragraph, table_head};

/// The most rows of the table, and marks in the text. Real files have a few dozen mentions at most.
const MENTIONS_MAX: usize = 200;

/// A note at the end of a line.
#[derive(Clone, PartialEq)]
pub(super) struct LineMark {
    /// The line, from 1.
    pub(super) line: usize,
    /// The setting on the line was understood.
    is_understood: bool,
    /// The text of the note.
    pub(super) note: String,
}

impl LineMark {
    /// Returns its CSS class.
    pub(super) fn class(&self) -> &'static str {
        if self.is_understood { "read" } else { "unread" }
    }
}

/// A mention of a setting, as a row of the table and a mark at its line.
pub(super) struct MentionRow {
    mark: LineMark,
    name: String,
    /// The value as it was understood, or why it was not.
    value: String,
    default: String,
    meaning: &'static str,
}

/// Returns every mention of a setting, and the settings that only resemble one, in the order of the text.
pub(super) fn mentions(configuration: &Configuration) -> Vec<MentionRow> {
    let mut mentions = Vec::new();
    for pool in configuration.pools() {
        mentions.extend(pool.mentions().map(|mention| {
            let interpretation = mention.understood();
            let is_understood = mention.is_understood();
            let (note, value) = if is_understood {
                (
                    format!("read as {interpretation}"),
                    pool.shown_value(mention),
                )
            } else {
                let note = format!("not read: {interpretation}");
                (note.clone(), note)
            };
            MentionRow {
                mark: LineMark {
                    line: mention.line,
                    is_understood,
                    note,
                },
                name: mention.name.to_owned(),
                value,
                default: pool.shown_default(mention.key),
                meaning: mention.key.is(),
            }
        }));
    }
    mentions.extend(configuration.unknown.iter().map(|unknown| {
        let note = configuration.shown_unknown(unknown);
        MentionRow {
            value: note.clone(),
            mark: LineMark {
                line: unknown.line,
                is_understood: false,
                note,
            },
            name: unknown.label().to_owned(),
            default: String::new(),
            meaning: "",
        }
    }));
    crate::base::sort::sort_by_key(&mut mentions, |mention| mention.mark.line);
    mentions
}

/// Returns one mark for each line that has one of the first [`MENTIONS_MAX`] mentions.
pub(super) fn marks(mentions: &[MentionRow]) -> Vec<LineMark> {
    let lines =
        mentions[..mentions.len().min(MENTIONS_MAX)].chunk_by(|a, b| a.mark.line == b.mark.line);
    let marks = lines.map(|mentions| {
        let notes: Vec<&str> = mentions
            .iter()
            .map(|mention| mention.mark.note.as_str())
            .collect();
        LineMark {
            line: mentions[0].mark.line,
            is_understood: mentions.iter().all(|mention| mention.mark.is_understood),
            note: notes.join(", "),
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

/// The table of the first [`MENTIONS_MAX`] mentions, with their defaults and meanings.
pub(super) fn mentions_table(configuration: &Configuration, mentions: &[MentionRow]) -> Html {
    let table_rows = mentions.iter().take(MENTIONS_MAX).map(|mention| {
        html! {
            <tr class={mention.mark.class()}>
                <td>{ line_button(mention.mark.line) }</td>
                <th scope="row">
                    <code translate="no">{ &mention.name }</code>
                    <small>{ capital(mention.meaning) }</small>
                </th>
                <td class="read-value">{ &mention.value }</td>
                <td>{ &mention.default }</td>
            </tr>
        }
    });
    let others = configuration.listed_others();
    html! {
        <div class="check-card check-read">
            <div class="check-head"><h3>{ "What was read" }</h3></div>
            if mentions.is_empty() {
                <p>{ format!("No gossip setting of {} was found.", configuration.system.name) }</p>
            } else {
                <table>
                    { table_head("", &["Line", "Setting", "Value", "Default"]) }
                    <tbody>{ for table_rows }</tbody>
                </table>
            }
            if mentions.len() > MENTIONS_MAX {
                { paragraph("note", format!("{} more are not shown.", mentions.len() - MENTIONS_MAX)) }
            }
            if !others.is_empty() {
                { paragraph("note", format!("Other settings, not modelled: {others}.")) }
            }
        </div>
    }
}
