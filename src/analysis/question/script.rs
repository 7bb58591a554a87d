//! The question of a script in words: what is wrong with an answer, the caption, and the answer on a card.

use super::{AnswerView, NAMED_MAX, Phrase, Verdict, error, in_words};
use crate::base::english::{counted, listed, plural, whole};
use crate::base::text::printable;
use crate::message::NodeId;
use crate::protocol::{Answer, Question};
use crate::simulation::question::{Flaw, Judgement, Poll, Reply, WrongAnswer};
use crate::simulation::{Simulation, Status};

/// The most values or nodes that a card lists.
pub(super) const ITEMS_MAX: usize = 24;

/// The values or the nodes of an answer. If there are many, the wrong ones and the last are listed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Items {
    pub listed: Vec<Item>,
    pub unlisted: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    pub label: String,
    pub state: ItemState,
}

/// Whether the answer has an item, and whether it should.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ItemState {
    Right,
    Missing,
    Extra,
}

impl Items {
    /// Compares two sorted sets.
    pub(super) fn of<T: Copy + Ord>(
        answer: &[T],
        truth: &[T],
        label: &dyn Fn(T) -> String,
    ) -> Self {
        let mut all = [answer, truth].concat();
        crate::base::sort::sort(&mut all);
        all.dedup();
        let state = |item: &T| match (answer.binary_search(item), truth.binary_search(item)) {
            (Ok(_), Ok(_)) => ItemState::Right,
            (Ok(_), Err(_)) => ItemState::Extra,
            (Err(_), _) => ItemState::Missing,
        };
        let wrong = all
            .iter()
            .filter(|item| state(item) != ItemState::Right)
            .count();
        let count = all.len();
        let mut right_to_skip = all.len().saturating_sub(ITEMS_MAX.max(wrong));
        all.retain(|item| {
            let is_skipped = right_to_skip > 0 && state(item) == ItemState::Right;
            right_to_skip -= usize::from(is_skipped);
            !is_skipped
        });
        let listed: Vec<Item> = all
            .iter()
            .take(ITEMS_MAX)
            .map(|item| Item {
                label: label(*item),
                state: state(item),
            })
            .collect();
        Self {
            unlisted: count - listed.len(),
            listed,
        }
    }
}

pub(super) fn label(run: &Simulation, node: NodeId) -> String {
    printable(&run.directory().label(node)).into_owned()
}

/// Names a few nodes, or counts them.
fn nodes(name: &dyn Fn(NodeId) -> String, nodes: &[NodeId]) -> String {
    match nodes.len() {
        0..=NAMED_MAX => listed(&Vec::from_iter(nodes.iter().map(|node| name(*node)))),
        count => format!(
            "{} and {}",
            name(nodes[0]),
            counted(count as u64 - 1, "other")
        ),
    }
}

/// Names a few values, or counts them.
fn values(values: &[i64]) -> String {
    match values {
        [value] => format!("the value {value}"),
        [first, ..] if values.len() > NAMED_MAX => format!(
            "the value {first} and {}",
            counted(values.len() as u64 - 1, "other")
        ),
        _ => format!(
            "the values {}",
            listed(&Vec::from_iter(values.iter().map(i64::to_string)))
        ),
    }
}

/// Returns a number with four significant digits, which show an error of 1%, and without zeros after them.
pub(super) fn four_digits(number: f64) -> String {
    let rounded: f64 = format!("{number:.3e}").parse().unwrap_or(number);
    if rounded == 0.0 || (1e-4..1e9).contains(&rounded.abs()) {
        rounded.to_string()
    } else {
        format!("{rounded:e}")
    }
}

/// Returns whether the room has a script whose truth is made of requests.
pub(super) fn needs_requests(run: &Simulation) -> bool {
    run.script_question()
        .is_some_and(|question| question.has_truth() && !question.is_about_nodes())
}

/// Returns why a node that an answer names does not belong there: `still lists ada, who is dead`.
fn absent(run: &Simulation, verb: &str, node: NodeId, name: &str) -> String {
    match run.members().get(node).map(|member| member.status) {
        Some(Status::Frozen) => format!("still {verb} {name}, who is frozen"),
        None if !run.directory().has_left(node) => format!("{verb} {name}, where no node runs"),
        _ => format!("still {verb} {name}, who is dead"),
    }
}

/// Returns what is wrong with a node's answer, without a capital and a full stop: `ada lacks the values 3 and 4`.
pub(crate) fn describe(run: &Simulation, wrong: &WrongAnswer) -> String {
    describe_with(run, wrong, &|node| label(run, node))
}

/// The same with other names for the nodes.
pub(crate) fn describe_with(
    run: &Simulation,
    wrong: &WrongAnswer,
    name: &dyn Fn(NodeId) -> String,
) -> String {
    let words = |answer: &Answer| match answer {
        Answer::Leader(Some(port)) => name(run.directory().at_port(*port)),
        _ => in_words(run, answer),
    };
    let said = wrong.answer.as_ref().map(words).unwrap_or_default();
    let what = match &wrong.flaw {
        Flaw::NoAnswer => "has no answer yet".to_owned(),
        Flaw::Members { missing, extra } => match (&missing[..], &extra[..]) {
            ([_], []) => format!("does not list {}, who is alive", nodes(name, missing)),
            (_, []) => format!("does not list {}, who are alive", nodes(name, missing)),
            (_, [one]) => absent(run, "lists", *one, &name(*one)),
            _ => format!("still lists {}, who do not run", nodes(name, extra)),
        },
        Flaw::Missing(missing) => format!("lacks {}", values(missing)),
        Flaw::Invented(invented) => format!("has {}, which nobody has requested", values(invented)),
        Flaw::TooLow { expected } => format!("answers {said}, but the sum is {expected}"),
        Flaw::TooHigh { requested } => {
            format!("answers {said}, but the requests add up to only {requested}")
        }
        Flaw::NotHighest { expected } => {
            format!("answers {said}, but the highest request is {expected}")
        }
        Flaw::Inexact { expected, .. } => format!(
            "answers {said}, but the average is {}",
            four_digits(*expected)
        ),
        Flaw::NoLeader => "names no leader".to_owned(),
        Flaw::LeaderDown(leader) => absent(run, "names", *leader, &name(*leader)),
        Flaw::Differs {
            other,
            answer: answer @ Answer::Leader(_),
        } => format!("names {said}, but {} names {}", name(*other), words(answer)),
        Flaw::Differs { other, answer } => format!(
            "answers {said}, but {} answers {}",
            name(*other),
            words(answer)
        ),
        Flaw::Unchanged => format!("still answers {said}, as before the first request"),
    };
    format!("{} {what}", name(wrong.node))
}

/// Returns the state of the answers; `None` if nobody is asked.
pub(super) fn caption(run: &Simulation, poll: &Poll) -> Option<Phrase> {
    poll.replies.first()?;
    let truth = poll
        .truth
        .as_ref()
        .map(|truth| in_words(run, truth))
        .unwrap_or_default();
    let is_untried = run.requests().taken().is_empty();
    let is_waiting = poll
        .replies
        .iter()
        .any(|it| run.requests().is_waiting_at(it.node));
    let state = match poll.question {
        Question::Members => format!(
            "{}.",
            plural(poll.replies.len() as u64, "node runs", "nodes run")
        ),
        _ if needs_requests(run) && is_untried && is_waiting => {
            "No request has been taken yet.".to_owned()
        }
        _ if needs_requests(run) && is_untried => "Nothing has been requested yet.".to_owned(),
        Question::Set => format!("The set has {truth}."),
        Question::Sum => format!("The sum is {truth}."),
        Question::Max => format!("The highest request is {truth}."),
        Question::Average => format!("The average is {truth}."),
        Question::Leader if poll.is_all_right() => format!("The leader is {truth}."),
        Question::Leader => "The nodes have not agreed on a running leader.".to_owned(),
        _ if poll.is_all_right() => format!("Everyone answers {truth}."),
        _ if poll.truth.is_none() => "No node has a new answer yet.".to_owned(),
        _ => "The nodes have not agreed yet.".to_owned(),
    };
    let (strong, rest) = match run.judge()? {
        Judgement::Mistake(found) => (
            "The script cannot answer.".to_owned(),
            whole(&found.mistake.to_string()),
        ),
        Judgement::Bug(wrong) => ("That is a bug.".to_owned(), whole(&describe(run, &wrong))),
        // The state has told the truth already.
        Judgement::Wrong(WrongAnswer {
            node,
            answer: Some(answer),
            flaw: Flaw::TooLow { .. } | Flaw::NotHighest { .. },
            ..
        }) => (
            state,
            whole(&format!(
                "{} answers only {}",
                label(run, node),
                in_words(run, &answer)
            )),
        ),
        Judgement::Wrong(WrongAnswer {
            flaw: Flaw::Inexact { is_shared, .. },
            ..
        }) if !is_untried => {
            let [low, high] = poll.range()?.map(four_digits);
            let rest = if is_shared || low == high {
                format!("Everyone answers {low}.")
            } else {
                format!("The answers range from {low} to {high}.")
            };
            (state, rest)
        }
        Judgement::Wrong(wrong) => (state, whole(&describe(run, &wrong))),
        Judgement::AllRight if is_waiting => (state, "A request waits for its node.".to_owned()),
        Judgement::AllRight if is_untried && run.check_takes_requests().is_ok() => {
            (state, "Give a node a request.".to_owned())
        }
        Judgement::AllRight if poll.question == Question::Same => (state, String::new()),
        Judgement::AllRight if is_untried && !poll.question.is_about_nodes() => {
            (state, "The script needs fn on_request(request).".to_owned())
        }
        Judgement::AllRight => (state, "Every node is right.".to_owned()),
    };
    Some(Phrase { strong, rest })
}

/// Returns in a few words how an answer is wrong.
fn verdict(run: &Simulation, wrong: &WrongAnswer) -> String {
    match (&wrong.flaw, &wrong.answer) {
        (Flaw::NoAnswer, _) => "no answer".to_owned(),
        (Flaw::Members { missing, extra }, _) => {
            let parts = [(missing, "missing"), (extra, "too many")]
                .into_iter()
                .filter(|(nodes, _)| !nodes.is_empty());
            Vec::from_iter(parts.map(|(nodes, what)| format!("{} {what}", nodes.len()))).join(", ")
        }
        (Flaw::Missing(values), _) => format!("{} missing", values.len()),
        (Flaw::Invented(_), Some(Answer::Max(_))) => "never requested".to_owned(),
        (Flaw::Invented(values), _) => format!("{} never requested", values.len()),
        (Flaw::TooLow { expected }, Some(Answer::Sum(sum))) => {
            format!("{} too low", expected.abs_diff(*sum))
        }
        (Flaw::TooHigh { requested }, Some(Answer::Sum(sum))) => {
            format!("{} too high", requested.abs_diff(*sum))
        }
        (Flaw::NotHighest { .. }, _) => "not the highest".to_owned(),
        (Flaw::Inexact { expected, .. }, Some(guess)) => {
            error(run, guess, &Answer::Guess(*expected))
        }
        (Flaw::NoLeader, _) => "no leader".to_owned(),
        (Flaw::LeaderDown(_), _) => "does not run".to_owned(),
        (Flaw::Unchanged, _) => "unchanged".to_owned(),
        _ => "differs".to_owned(),
    }
}

/// Returns the answer in a reply.
pub(super) fn answer_view(run: &Simulation, poll: &Poll, reply: &Reply) -> AnswerView {
    let numbers = |ports: &[u16]| Vec::from_iter(ports.iter().copied().map(i64::from));
    let items = match (&reply.answer, &poll.truth) {
        (Some(Answer::Values(answer)), Some(Answer::Values(truth))) => {
            Items::of(answer, truth, &|value| value.to_string())
        }
        (Some(Answer::Ports(answer)), Some(Answer::Ports(truth))) => {
            Items::of(&numbers(answer), &numbers(truth), &|port| {
                label(run, run.directory().at_port(port as u16))
            })
        }
        _ => Items::default(),
    };
    AnswerView {
        node: reply.node,
        name: run.directory().label(reply.node),
        lead: match poll.question {
            Question::Members => "Thinks alive",
            Question::Set => "Its set has",
            Question::Sum => "Its sum is",
            Question::Average => "Its average is",
            Question::Max => "Its maximum is",
            Question::Leader => "Its leader is",
            _ => "Answers",
        },
        value: reply
            .answer
            .as_ref()
            .map_or("–".to_owned(), |answer| in_words(run, answer)),
        is_right: reply.is_right,
        verdict: run.wrong_answer(poll, reply).as_ref().map_or(
            Verdict::of(poll.question, reply).word().to_owned(),
            |wrong| verdict(run, wrong),
        ),
        detail: reply
            .mistake
            .as_ref()
            .map(|mistake| whole(&mistake.to_string()))
            .unwrap_or_default(),
        items,
    }
}
