//! The question that a script names with `const QUESTION`, and the calls of its `fn answer()`.

use std::rc::Rc;

use rhai::Dynamic;

use super::variables::ConstantsAndCaptures;
use super::{CallState, Diagnostic, Hook, Program, ReturnValue, SCRIPT_START, Signature};
use crate::base::text::{nearest, quoted};
use crate::base::time::SimTime;
use crate::protocol::script::language::ON_REQUEST;
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor::closest_spelling;
use crate::protocol::script::values::{describe_for_error, port_of, to_json};
use crate::protocol::{Answer, Question};

const QUESTION_CONSTANT: &str = "QUESTION";
pub(super) const ANSWER_FUNCTION: &str = "answer";
/// The values of the constant, for a warning.
const QUESTION_CHOICES_TEXT: &str = "\"members\", \"set\", \"sum\" or \"same\"";

/// Returns the functions besides `answer` that the simulator calls for a question.
pub(super) fn hooks(question: Question) -> &'static [Hook] {
    match question {
        Question::Members => &[],
        _ => &[(ON_REQUEST, &["request"])],
    }
}

/// What a script says about its question.
pub(super) enum Declaration {
    Absent,
    Question(Question),
    /// The constant's name or value is wrong, so that it is an ordinary one.
    Misspelt(Diagnostic),
}

/// Returns the question of a script, after its constants are defined. Fails if `fn answer()` is missing. A misspelt question gets a
/// warning if there is an `answer`.
pub(super) fn read_and_check(
    variables: &ConstantsAndCaptures,
    tokens: &Tokens<'_>,
    signatures: &[Signature],
    warnings: &mut Vec<Diagnostic>,
) -> Result<Declaration, Diagnostic> {
    let constant_place = || {
        let declaration = tokens
            .top_level_names("const")
            .find(|token| token.text == QUESTION_CONSTANT);
        declaration.map_or(SCRIPT_START, |token| token.place)
    };
    let has_answer = signatures
        .iter()
        .any(|function| function.matches_parameterless(ANSWER_FUNCTION));
    let slip = match variables
        .constant(QUESTION_CONSTANT)
        .map(|constant| constant.to_string())
    {
        None => misspelt_name(tokens),
        Some(text) => match Question::OF_SCRIPTS
            .into_iter()
            .find(|question| text == question.name())
        {
            Some(question) if has_answer => return Ok(Declaration::Question(question)),
            Some(question) => {
                let sentence = format!(
                    "a script with this question needs fn answer(), which returns {}",
                    expected_answer_description(question)
                );
                return Err(Diagnostic::new(constant_place(), &sentence));
            }
            None => Some(Diagnostic::new(constant_place(), &unknown_question(&text))),
        },
    };
    warnings.extend(slip.clone().filter(|_| has_answer));
    Ok(slip.map_or(Declaration::Absent, Declaration::Misspelt))
}

/// Returns the sentence about a value of the constant that is no question.
fn unknown_question(text: &str) -> String {
    let meant = nearest(text, Question::OF_SCRIPTS.into_iter().map(Question::name));
    let guess = meant.map_or(String::new(), |meant| {
        format!("; did you mean \"{meant}\"?")
    });
    format!(
        "{QUESTION_CONSTANT} is {}, but has to be {QUESTION_CHOICES_TEXT}{guess}",
        quoted(text)
    )
}

/// Finds a declaration that was meant to be the constant.
fn misspelt_name(tokens: &Tokens<'_>) -> Option<Diagnostic> {
    let mut names = tokens
        .top_level_names("const")
        .chain(tokens.top_level_names("let"));
    let name = names.find(|name| {
        name.text == QUESTION_CONSTANT
            || closest_spelling(QUESTION_CONSTANT, [name.text].into_iter()).is_some()
    })?;
    let sentence = format!(
        "{} names no question; write const {QUESTION_CONSTANT}, with {QUESTION_CHOICES_TEXT}",
        name.text
    );
    Some(Diagnostic::new(name.place, &sentence))
}

/// Returns what an answer to a question looks like.
fn expected_answer_description(question: Question) -> &'static str {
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
    pub result: Result<Answer, Diagnostic>,
    /// The time, if the call has read it.
    pub clock_read_at: Option<SimTime>,
    pub work: u64,
}

impl Program {
    /// Returns the question that it names with `const QUESTION`.
    pub(crate) fn question(&self) -> Option<Question> {
        match self.question {
            Declaration::Question(question) => Some(question),
            Declaration::Absent | Declaration::Misspelt(_) => None,
        }
    }

    /// Returns the slip because of which it has no question, if it was meant to have one.
    pub(crate) fn question_slip(&self) -> Option<&Diagnostic> {
        match &self.question {
            Declaration::Misspelt(slip) => Some(slip),
            Declaration::Absent | Declaration::Question(_) => None,
        }
    }

    /// Returns whether its question has requests, and it defines `fn on_request(request)`.
    pub(crate) fn takes_requests(&self) -> bool {
        self.has_hook(ON_REQUEST)
    }

    /// Calls `fn answer()` on a copy of the state of the node at a port. `None` without a question.
    pub(in crate::protocol::script) fn call_answer(
        &self,
        state: &Dynamic,
        port: u16,
        now: SimTime,
    ) -> Option<AnswerCall> {
        let question = self.question()?;
        let (call_state, returned) = self.call_metered(
            ANSWER_FUNCTION,
            Vec::new(),
            &mut state.clone(),
            CallState {
                now,
                ..CallState::default()
            },
        );
        let effect_place = call_state
            .sent
            .first()
            .map(|sent| sent.place)
            .or(call_state.timers.first().map(|timer| timer.place));
        let result = returned.and_then(|ReturnValue { value, place: return_place }| match effect_place {
            Some(place) => Err(Diagnostic::new(
                place,
                "the function answer only reads; send and wake belong into the other functions",
            )),
            None => read_answer(question, &value, port).map_err(|returned_description| {
                Diagnostic::new(
                    return_place,
                    &format!(
                        "the function answer has to return {}, and it returned {returned_description}",
                        expected_answer_description(question)
                    ),
                )
            }),
        });
        Some(AnswerCall {
            result,
            clock_read_at: call_state.has_read_clock.then_some(now),
            work: call_state.work,
        })
    }
}

/// Converts the value that the node at `port` has returned into an answer. The error describes the part that does not fit.
fn read_answer(question: Question, value: &Dynamic, port: u16) -> Result<Answer, String> {
    // The keys of a map are texts.
    let read_number = |item: &Dynamic| {
        item.as_int()
            .ok()
            .or_else(|| item.as_immutable_string_ref().ok()?.parse().ok())
    };
    match question {
        Question::Members => read_set(value, Some(port), port_of).map(Answer::Ports),
        Question::Set => read_set(value, None, read_number).map(Answer::Values),
        Question::Sum => value
            .as_int()
            .map(Answer::Sum)
            .map_err(|_| describe_for_error(value)),
        _ => Ok(Answer::Any(Rc::new(to_json(value)))),
    }
}

/// Returns the items of a list, and the `implied` one, sorted and without duplicates.
fn read_set<T: Ord>(
    list: &Dynamic,
    implied: Option<T>,
    read_item: impl Fn(&Dynamic) -> Option<T>,
) -> Result<Rc<[T]>, String> {
    let items = list.as_array_ref().map_err(|_| describe_for_error(list))?;
    let items = items.iter().map(|item| {
        read_item(item).ok_or_else(|| format!("a list with {}", describe_for_error(item)))
    });
    let mut items: Vec<T> = items.chain(implied.map(Ok)).collect::<Result<_, _>>()?;
    crate::base::sort::sort(&mut items);
    items.dedup();
    Ok(items.into())
}
