//! A script's answers in an exercise that has its own judge. The built-in truth does not apply, so none is called right or wrong.

use serde_json::Value;

use super::script::{self, ITEMS_MAX, Item, ItemState, Items};
use super::{AnswerView, Answers, LISTED_MAX, Phrase, QuestionView, VALUE_CHARS};
use crate::base::english::{counted, whole};
use crate::base::text::printable;
use crate::draw::people::Colours;
use crate::protocol::Answer;
use crate::protocol::script::values::brief;
use crate::simulation::Simulation;
use crate::simulation::question::{Poll, Reply};

/// The length of a map below its shortened form, in characters.
const DETAIL_CHARS: usize = 200;

impl QuestionView {
    /// Returns the view; `None` unless a script has a question, and some node is there to answer.
    pub(crate) fn without_verdict(run: &Simulation) -> Option<Self> {
        let poll = run.poll(run.script_question()?);
        poll.replies.first()?;

        let caption = match poll.replies.iter().find_map(|it| it.mistake.as_ref()) {
            Some(mistake) => Phrase {
                strong: "The script cannot answer.".to_owned(),
                rest: whole(&mistake.to_string()),
            },
            None => Phrase {
                strong: "The exercise's judge rules on these answers when you try the rooms."
                    .to_owned(),
                rest: "Select a node to read its answer.".to_owned(),
            },
        };
        let listed = poll.replies.iter().take(LISTED_MAX);
        let answers = Answers {
            truth: String::new(),
            listed: listed
                .map(|reply| AnswerView::without_verdict(run, &poll, reply))
                .collect(),
            unlisted: poll.replies.len().saturating_sub(LISTED_MAX),
            history: Vec::new(),
            verdicts: vec![None; run.members().len()],
            colours: Colours::of_ids(run.members().ids()),
        };
        let answer_count = poll.replies.iter().filter(|it| it.answer.is_some()).count();

        Some(Self {
            details: Vec::new(),
            question: poll.question,
            asked: "What does each node answer?",
            meter: Phrase {
                strong: counted(answer_count as u64, "answer"),
                rest: String::new(),
            },
            caption,
            is_settled: false,
            doubt: None,
            answers: Some(answers),
            takes_requests: run.check_takes_requests().is_ok(),
            is_of_script: true,
        })
    }
}

impl AnswerView {
    /// Returns the answer in a reply. A judge often asks for a list, so that has all its items.
    pub(crate) fn without_verdict(run: &Simulation, poll: &Poll, reply: &Reply) -> Self {
        let mut view = Self {
            is_right: false,
            verdict: String::new(),
            ..script::answer_view(run, poll, reply)
        };

        let labels: Vec<String> = match &reply.answer {
            Some(Answer::Values(values)) => values.iter().map(i64::to_string).collect(),
            Some(Answer::Ports(ports)) => {
                let nodes = ports.iter().map(|port| run.directory().at_port(*port));
                nodes.map(|node| script::label(run, node)).collect()
            }
            Some(Answer::Any(value))
                if let Value::Array(items) = &**value
                    && !items.is_empty() =>
            {
                view.value = counted(items.len() as u64, "item");
                items.iter().map(item_label).collect()
            }
            Some(Answer::Any(map)) if map.is_object() => {
                view.detail = brief(map, DETAIL_CHARS);
                Vec::new()
            }
            _ => Vec::new(),
        };
        if !labels.is_empty() && view.detail.is_empty() {
            view.detail = labels[..labels.len().min(ITEMS_MAX)].join(", ");
            view.detail
                .extend((labels.len() > ITEMS_MAX).then_some(", …"));
        }
        let plain = |label| Item {
            label,
            state: ItemState::Right,
        };
        view.items = Items {
            unlisted: labels.len().saturating_sub(ITEMS_MAX),
            listed: labels.into_iter().take(ITEMS_MAX).map(plain).collect(),
        };
        view
    }
}

/// Returns an item of a list. A short text needs no quotes in a box of its own.
fn item_label(item: &Value) -> String {
    match item {
        Value::String(text) if (1..=VALUE_CHARS).contains(&text.len()) => {
            printable(text).into_owned()
        }
        _ => brief(item, VALUE_CHARS),
    }
}
