//! Tells which placeholders in the answers, such as `"none"`, a judge has found equal to a value of its own.
//!
//! Equal values are not enough for that. The judge may only have compared two answers, or may expect `"none"` of another node. So a
//! value is recognised by its origin: a text by its memory, which its copies share, and any other value by its tag.

use std::cell::RefCell;
use std::collections::BTreeSet;

use rhai::{Array, Dynamic, ImmutableString, Map};

/// The tag of a value that is no part of an answer.
const NO_TAG: i64 = 0;

/// A value that can stand for a missing number, with its origin.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Placeholder {
    content: Content,
    /// The address of a text, or else the tag.
    origin: i64,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Content {
    /// This copy also keeps the address from being used again.
    Text(ImmutableString),
    Boolean(bool),
    EmptyList,
    EmptyMap,
}

impl Placeholder {
    pub(super) fn of(value: &Dynamic) -> Option<Self> {
        // A text cannot be recognised by its tag, because `let` drops that.
        if let Some(text) = value.read_lock::<ImmutableString>() {
            return Some(Self {
                content: Content::Text(text.clone()),
                origin: text.as_ptr().addr() as i64,
            });
        }

        let content = if let Ok(flag) = value.as_bool() {
            Content::Boolean(flag)
        } else if value.read_lock::<Array>().is_some_and(|it| it.is_empty()) {
            Content::EmptyList
        } else if value.read_lock::<Map>().is_some_and(|it| it.is_empty()) {
            Content::EmptyMap
        } else {
            return None;
        };
        Some(Self {
            content,
            origin: value.flatten_clone().tag().into(),
        })
    }
}

/// Tags all parts of an answer with the port of its node.
pub(crate) fn tagged_answer(mut answer: Dynamic, port: u16) -> Dynamic {
    // A tag has 16 bits in WebAssembly, and 32 elsewhere.
    answer.deep_scan(|part| {
        part.set_tag(port as _);
    });
    answer
}

/// The placeholders that a judge expects.
#[derive(Debug, Default)]
pub(super) struct Expectations {
    /// Those that are written in the judge.
    literals: RefCell<BTreeSet<Placeholder>>,
    /// Those that the current call has found equal to a value of the judge.
    met: RefCell<BTreeSet<Placeholder>>,
}

impl Expectations {
    pub(super) fn note_literal(&self, value: &Dynamic) {
        self.literals.borrow_mut().extend(Placeholder::of(value));
    }

    /// Notes a test for equality.
    pub(super) fn note_test(&self, left: &Dynamic, right: &Dynamic) {
        let Some((left, right)) = Placeholder::of(left).zip(Placeholder::of(right)) else {
            return;
        };
        if left.content != right.content {
            return;
        }

        let answer = match (self.is_own(&left), self.is_own(&right)) {
            (true, false) => right,
            (false, true) => left,
            _ => return,
        };
        self.met.borrow_mut().insert(answer);
    }

    fn is_own(&self, value: &Placeholder) -> bool {
        value.origin == NO_TAG || self.literals.borrow().contains(value)
    }

    /// Ends a call, and returns the placeholders that it has expected.
    pub(super) fn take_met(&self) -> BTreeSet<Placeholder> {
        self.met.take()
    }
}
