//! The question that a script names with `const QUESTION`, and the calls of its `fn answer()`.

use std::rc::Rc;

use rhai::Dynamic;

use super::tokens::Tokens;
use super::variables::Variables;
use super::{Hook, Mistake, Program, Signature, Turn};
use crate::base::time::SimTime;
use crate::message::Place;
use crate::protocol::script::values::{described, port_of, to_json};
use crate::protocol::{Answer, Question};

const QUESTION: &str = "QUESTION";
const ANSWER: &str = "answer";
pub(in crate::protocol::script) const ON_REQUEST: &str = "on_request";
const CHOICES: &str = "\"members\", \"set\", \"sum\" or \"same\"";

/// Returns the functions beside `answer` that the simulator calls for a question.
pub(super) fn hooks(question: Question) -> &'static [Hook] {
    match question {
        Question::Members => &[],
        _ => &[(ON_REQUEST, &["request"])],
    }
}

/// Returns the question of a script, after its constants are defined. Any other `QUESTION` is an ordinary constant.
pub(super) fn find(
    variables: &Variables,
    tokens: &Tokens<'_>,
    signatures: &[Signature],
    warnings: &mut Vec<Mistake>,
) -> Result<Option<Question>, Mistake> {
    let place = || {
        let declared = tokens
            .declared("const")
            .find(|token| token.text == QUESTION);
        declared.map_or(Place { line: 1, column: 1 }, |token| token.place)
    };
    let has_answer = signatures.iter().any(|function| function.is(ANSWER, 0));
    let name = variables
        .constant(QUESTION)
        .map(|constant| constant.to_string());
    let question = Question::OF_SCRIPTS
        .into_iter()
        .find(|question| name.as_deref() == Some(question.name()));
    match (question, name) {
        (Some(question), _) if !has_answer => {
            let sentence = format!(
                "a script with this question needs fn answer(), which returns {}",
                form_of_answer(question)
            );
            return Err(Mistake::new(place(), &sentence));
        }
        (None, Some(_)) if has_answer => {
            let sentence = format!("the constant {QUESTION} has no effect: it needs {CHOICES}");
            warnings.push(Mistake::new(place(), &sentence));
        }
        _ => {}
    }
    Ok(question)
}

/// Returns what an answer to a question looks like.
fn form_of_answer(question: Question) -> &'static str {
    match question {
        Question::Members => "a list of ports",
        Question::Set => "a list of numbers",
        Question::Sum => "a number",
        _ => "any value",
    }
}

/// A call of `fn answer()`.
#[derive(Clone, Debug)]
pub(in crate::protocol::script) struct AnswerCall {
    pub result: Result<Answer, Mistake>,
    /// The time, if the call has read it.
    pub read_at: Option<SimTime>,
    pub work: u64,
}

impl Program {
    /// Returns the question that it names with `const QUESTION`.
    pub(crate) fn question(&self) -> Option<Question> {
        self.question
    }

    /// Returns whether its question has requests, and it defines `fn on_request(request)`.
    pub(crate) fn takes_requests(&self) -> bool {
        self.has(ON_REQUEST)
    }

    /// Calls `fn answer()` on a copy of the state of the node at a port. `None` without a question.
    pub(in crate::protocol::script) fn call_answer(
        &self,
        state: &Dynamic,
        port: u16,
        now: SimTime,
    ) -> Option<AnswerCall> {
        let question = self.question?;
        let (turn, done) = self.run(
            ANSWER,
            Vec::new(),
            &mut state.clone(),
            Turn {
                now,
                ..Turn::default()
            },
        );
        let effect = turn
            .sent
            .first()
            .map(|sent| sent.place)
            .or(turn.timers.first().map(|timer| timer.place));
        let result = done.and_then(|(value, end)| match effect {
            Some(place) => Err(Mistake::new(
                place,
                "the function answer only reads; send and wake belong into the other functions",
            )),
            None => read(question, &value, port).map_err(|found| {
                Mistake::new(
                    end,
                    &format!(
                        "the function answer has to return {}, and it returned {found}",
                        form_of_answer(question)
                    ),
                )
            }),
        });
        Some(AnswerCall {
            result,
            read_at: turn.has_read_clock.then_some(now),
            work: turn.work,
        })
    }
}

/// Returns the answer in the result of the node at a port, or else describes what does not fit.
fn read(question: Question, value: &Dynamic, port: u16) -> Result<Answer, String> {
    // The keys of a map are texts.
    let number = |item: &Dynamic| {
        item.as_int()
            .ok()
            .or_else(|| item.as_immutable_string_ref().ok()?.parse().ok())
    };
    match question {
        Question::Members => set_of(value, Some(port), port_of).map(Answer::Ports),
        Question::Set => set_of(value, None, number).map(Answer::Values),
        Question::Sum => value
            .as_int()
            .map(Answer::Sum)
            .map_err(|_| described(value)),
        _ => Ok(Answer::Any(Rc::new(to_json(value)))),
    }
}

/// Returns the items of a list and one that is implied, in order and each once.
fn set_of<T: Ord>(
    list: &Dynamic,
    implied: Option<T>,
    read: impl Fn(&Dynamic) -> Option<T>,
) -> Result<Rc<[T]>, String> {
    let items = list.as_array_ref().map_err(|_| described(list))?;
    let items = items
        .iter()
        .map(|item| read(item).ok_or_else(|| format!("a list with {}", described(item))));
    let mut items: Vec<T> = items.chain(implied.map(Ok)).collect::<Result<_, _>>()?;
    crate::base::sort::sort(&mut items);
    items.dedup();
    Ok(items.into())
}
