//! The room's question in words: the meter, the caption, and each node's answer.

use std::ops::RangeInclusive;
use std::rc::Rc;

use crate::base::english::{capital, counted, grouped, listed};
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::draw::people::Colours;
use crate::message::{BookId, Liveness, Mass, NodeId};
use crate::protocol::script::values::brief;
use crate::protocol::{Answer, Dissemination, Question};
use crate::simulation::question::history::Sample;
use crate::simulation::question::{Doubt, Poll, Reply, Witness};
use crate::simulation::{Simulation, Status};

pub(crate) mod plot;
pub(crate) mod script;
mod without_verdict;

/// The most answers that are listed.
const LISTED_MAX: usize = 60;
/// The most people or books that a sentence names.
const NAMED_MAX: usize = 3;
/// The most titles that are listed for a set.
const TITLES_MAX: usize = 40;
/// The length of a value of a script, in characters.
const VALUE_CHARS: usize = 30;
/// The numbers that fit beside a person.
const FIGURES: RangeInclusive<f64> = -999_999.0..=999_999.0;

/// A smaller weight has too many zeros for a card.
const SHOWN_WEIGHT_MIN: f64 = 0.001;

/// From this error on, a guess is only called far off.
const PERCENT_MAX: f64 = 10_000.0;

/// A text whose beginning is emphasised.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Phrase {
    pub strong: String,
    pub rest: String,
}

impl std::fmt::Display for Phrase {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(format!("{} {}", self.strong, self.rest).trim_end())
    }
}

/// How far a room has come with a question that is not about books.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct QuestionView {
    pub question: Question,
    /// The question as a sentence.
    pub asked: &'static str,
    /// `3 of 4` `suspect Edsger`.
    pub meter: Phrase,
    /// The state in a few sentences.
    pub caption: Phrase,
    /// The sentences of its unemphasised part, the most important first.
    pub details: Vec<String>,
    /// Nothing more is to be expected: all agree, rightly or not.
    pub is_settled: bool,
    /// The node that is down or suspected, if the question is who is alive.
    pub doubt: Option<Doubt>,
    /// The answers, if they are single values.
    pub answers: Option<Answers>,
    /// Whether a node can be given a request.
    pub takes_requests: bool,
    /// Whether a script has named the question.
    pub is_of_script: bool,
}

/// The answers of a room.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Answers {
    /// The truth as a label: `true average 26.4`.
    pub truth: String,
    /// Those of the first nodes, and the number of the others.
    pub listed: Vec<AnswerView>,
    pub unlisted: usize,
    /// Their samples up to now.
    pub history: Vec<Rc<Sample>>,
    /// The verdict on each node, in order of creation; `None` for one that is not asked.
    pub verdicts: Vec<Option<Verdict>>,
    pub colours: Colours,
}

/// A node's answer as the picture shows it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Verdict {
    pub is_right: bool,
    /// Without a truth, `is_right` means only that it agrees with most others.
    pub has_truth: bool,
    /// The answer, or the size of a set, to one decimal, if that is a number that fits beside a person.
    pub figure: Option<f64>,
}

/// Returns the earliest time after `since` at which a node has listed another again that it had forgotten as dead.
pub(crate) fn relisted_since(run: &Simulation, about: NodeId, since: SimTime) -> Option<SimTime> {
    let views = run
        .members()
        .values()
        .filter_map(|member| member.node.membership().members());
    views
        .filter_map(|view| view.relisted_at(about))
        .filter(|at| *at > since)
        .min()
}

/// Says why that has happened.
pub(crate) fn why_relisted(run: &Simulation, about: NodeId) -> String {
    format!(
        "{} is forgotten too early, and comes back from the others' lists.",
        name(run, about)
    )
}

impl Verdict {
    pub(super) fn of(question: Question, reply: &Reply) -> Self {
        let number = reply.answer.as_ref().and_then(Answer::number);
        let fitting = number.filter(|number| FIGURES.contains(number));
        Self {
            is_right: reply.is_right,
            has_truth: question.has_truth(),
            figure: fitting.map(|number| (number * 10.0).round() / 10.0),
        }
    }

    /// Returns it in a word.
    pub(crate) fn word(self) -> &'static str {
        match (self.has_truth, self.is_right) {
            (true, true) => "right",
            (true, false) => "wrong",
            (false, true) => "agrees",
            (false, false) => "differs",
        }
    }

    fn of_all(run: &Simulation, poll: &Poll) -> Vec<Option<Self>> {
        let mut replies = poll.replies.iter().peekable();
        let verdict = |id: &NodeId| {
            replies
                .next_if(|reply| reply.node == *id)
                .map(|reply| Self::of(poll.question, reply))
        };
        run.members().ids().iter().map(verdict).collect()
    }
}

impl Answers {
    fn of(run: &Simulation, poll: &Poll) -> Self {
        let listed = poll
            .replies
            .iter()
            .take(LISTED_MAX)
            .filter_map(|reply| AnswerView::of(run, poll, reply));
        let now = Rc::new(Sample::of(run.now(), poll));
        let name = match poll.question {
            Question::Average => "true average",
            Question::Members => "running:",
            Question::Same | Question::Leader => "most say",
            Question::Max => "highest:",
            _ => "all together:",
        };
        Self {
            truth: poll
                .truth
                .as_ref()
                .map(|truth| format!("{name} {}", in_words(run, truth)))
                .unwrap_or_default(),
            listed: listed.collect(),
            unlisted: poll.replies.len().saturating_sub(LISTED_MAX),
            history: run.answer_history().iter().cloned().chain([now]).collect(),
            verdicts: Verdict::of_all(run, poll),
            colours: Colours::of_ids(run.members().ids()),
        }
    }
}

impl QuestionView {
    /// Returns the view; `None` while the question is about books, or if nobody is there to answer.
    pub(crate) fn of(run: &Simulation) -> Option<Self> {
        Self::of_subject(run, false)
    }

    /// Returns the view in a room that may be about one book. Then it does not ask who is alive.
    pub(crate) fn of_subject(run: &Simulation, is_about_book: bool) -> Option<Self> {
        let doubt = if is_about_book { None } else { run.doubt() };
        match (doubt, run.news_question()) {
            (Some(doubt), _) => Self::of_doubt(run, doubt),
            (None, question) if question.has_one_answer() && is_about_to_begin(run) => {
                Some(Self::not_begun(run, question))
            }
            (None, question) if question.has_one_answer() => {
                Self::of_poll(run, &run.poll(question))
            }
            (None, _) => None,
        }
    }

    fn of_doubt(run: &Simulation, doubt: Doubt) -> Option<Self> {
        let name = name(run, doubt.about);
        let [suspect, dead] = [Liveness::Suspect, Liveness::Dead].map(|is| doubt.count(is));
        let all = Some(doubt.witnesses.len() + doubt.strangers.len()).filter(|all| *all > 0)?;
        let is_up = doubt.status == Some(Status::Up);
        let (count, verbs) = match dead {
            0 => (
                suspect,
                [format!("suspects {name}"), format!("suspect {name}")],
            ),
            _ => (
                dead,
                [
                    format!("thinks {name} is dead"),
                    format!("think {name} is dead"),
                ],
            ),
        };
        let state = match doubt.status {
            Some(Status::Up) => "is alive, but seems dead",
            Some(Status::Frozen) if suspect + dead == 0 => "is frozen",
            Some(Status::Frozen) => "is only frozen, but seems dead",
            Some(Status::Dead) => "has crashed",
            None => "has left",
        };
        let details = opinions(run, &doubt);
        Some(Self {
            question: Question::Alive,
            asked: Question::Alive.asked(),
            meter: meter(count, all, &verbs),
            caption: Phrase {
                strong: format!("{name} {state}."),
                rest: details.join(" "),
            },
            details,
            is_settled: !is_up && dead == doubt.witnesses.len(),
            doubt: Some(doubt),
            answers: None,
            takes_requests: false,
            is_of_script: false,
        })
    }

    /// Returns the view of a room that has switched to a protocol, in which no node has had an event since.
    fn not_begun(run: &Simulation, question: Question) -> Self {
        let phrase = |strong: &str, rest: &str| Phrase {
            strong: strong.to_owned(),
            rest: rest.to_owned(),
        };
        let caption = phrase(
            "The protocol has not begun.",
            "The nodes take it up as soon as time runs.",
        );
        Self {
            question,
            asked: question.asked(),
            meter: phrase("No answer", "yet"),
            details: vec![caption.rest.clone()],
            caption,
            is_settled: false,
            doubt: None,
            answers: None,
            takes_requests: run.check_takes_requests().is_ok(),
            is_of_script: false,
        }
    }

    fn of_poll(run: &Simulation, poll: &Poll) -> Option<Self> {
        let right = poll.right();
        let all = poll.replies.len();
        let (caption, is_settled) = match &poll.truth {
            _ if run.script_question().is_some() => (
                script::caption(run, poll)?,
                right == all && !run.expects_requests(),
            ),
            Some(Answer::Guess(truth)) => guesses(run, poll, *truth)?,
            truth => (replicas(run, poll, truth.as_ref()?), right == all),
        };
        let takes_requests = run.check_takes_requests().is_ok();
        let mut answers = Answers::of(run, poll);
        // Empty answers are right about nothing, which proves nothing.
        let is_blank =
            |reply: &Reply| reply.is_right || reply.answer.is_none() && reply.mistake.is_none();
        let is_untried = (takes_requests || script::needs_requests(run))
            && run.requests().taken().is_empty()
            && poll.replies.iter().all(is_blank);
        let meter = if is_untried {
            answers.verdicts.fill(None);
            Phrase {
                strong: "No request".to_owned(),
                rest: "yet".to_owned(),
            }
        } else if poll.question.has_truth() {
            meter(right, all, &["is right", "are right"])
        } else if right == 0 && poll.replies.iter().all(|it| it.answer.is_some()) {
            Phrase {
                strong: "No answer".to_owned(),
                rest: "has changed".to_owned(),
            }
        } else {
            meter(right, all, &["agrees", "agree"])
        };
        Some(Self {
            question: poll.question,
            asked: poll.question.asked(),
            meter,
            details: vec![caption.rest.clone()],
            caption,
            is_settled,
            doubt: None,
            answers: Some(answers),
            takes_requests,
            is_of_script: run.script_question().is_some(),
        })
    }
}

/// Returns whether a built-in protocol has yet to start at every running node. Its answers are blank until then.
fn is_about_to_begin(run: &Simulation) -> bool {
    let mut running = run
        .members()
        .values()
        .filter(|member| member.status == Status::Up)
        .peekable();
    run.script_question().is_none()
        && running.peek().is_some()
        && running.all(|member| member.node.is_about_to_start())
}

fn meter(count: usize, all: usize, [one, many]: &[impl ToString; 2]) -> Phrase {
    Phrase {
        strong: format!("{} of {}", grouped(count as u64), grouped(all as u64)),
        rest: if count == 1 { one } else { many }.to_string(),
    }
}

fn name(run: &Simulation, node: NodeId) -> String {
    capital(&printable(&run.directory().label(node)))
}

/// Returns a sentence about some nodes, with the verb for one or for many; `None` if there are none.
fn about(run: &Simulation, nodes: &[NodeId], [one, many]: [&str; 2]) -> Option<String> {
    let who = match nodes.len() {
        0 => return None,
        1..=NAMED_MAX => listed(
            &nodes
                .iter()
                .map(|node| name(run, *node))
                .collect::<Vec<_>>(),
        ),
        count => counted(count as u64, "node"),
    };
    Some(format!(
        "{who} {}.",
        if nodes.len() == 1 { one } else { many }
    ))
}

/// Returns who thinks what of a node that is down or suspected.
pub(crate) fn opinions(run: &Simulation, doubt: &Doubt) -> Vec<String> {
    let name = name(run, doubt.about);
    let all = doubt.witnesses.len() + doubt.strangers.len();
    let is_unaware = |it: &Witness| it.is == Liveness::Alive && !it.has_taken_back;
    if !doubt.witnesses.is_empty() && doubt.witnesses.iter().all(is_unaware) {
        return vec!["Nobody is told: the others have to find out.".to_owned()];
    }
    if doubt.count(Liveness::Dead) == all
        && all > 1
        && doubt.witnesses.iter().all(|it| it.is_listing)
    {
        return vec![format!(
            "All {} others have declared {name} dead.",
            grouped(all as u64)
        )];
    }
    let group = |is_in: &dyn Fn(&Witness) -> bool, verbs: [&str; 2]| {
        let witnesses = doubt.witnesses.iter().filter(|witness| is_in(witness));
        about(
            run,
            &witnesses.map(|witness| witness.node).collect::<Vec<_>>(),
            verbs,
        )
    };
    let trusting = ["trusts", "trust"].map(|trust| format!("{trust} {name}"));
    let unaware = match doubt.status {
        Some(Status::Up) => trusting.each_ref().map(String::as_str),
        _ => ["has not noticed", "have not noticed"],
    };
    let declared = ["has", "have"].map(|has| format!("{has} declared {name} dead"));
    let forgotten =
        ["has", "have"].map(|has| format!("{has} declared {name} dead, and then forgotten {name}"));
    let taken_back = format!("forgot {name} too soon, and took {name} back as alive");
    let unconcerned = ["has", "have"].map(|has| format!("{has} no opinion of {name}"));
    let suspects =
        ["suspects", "suspect"].map(|suspect| format!("got no answer, and {suspect} {name}"));
    let sentences = [
        group(
            &|it| it.is == Liveness::Dead && it.is_listing,
            declared.each_ref().map(String::as_str),
        ),
        group(
            &|it| !it.is_listing,
            forgotten.each_ref().map(String::as_str),
        ),
        group(
            &|it| it.is == Liveness::Suspect && it.noticed_at.is_some(),
            suspects.each_ref().map(String::as_str),
        ),
        group(
            &|it| it.is == Liveness::Suspect && it.noticed_at.is_none(),
            ["has heard the suspicion", "have heard the suspicion"],
        ),
        group(
            &|it| it.is == Liveness::Alive && it.has_taken_back,
            [&taken_back; 2].map(String::as_str),
        ),
        group(&is_unaware, unaware),
        about(
            run,
            &doubt.strangers,
            unconcerned.each_ref().map(String::as_str),
        ),
    ];
    sentences.into_iter().flatten().collect()
}

/// Returns the state of the guesses, and whether they agree.
fn guesses(run: &Simulation, poll: &Poll, truth: f64) -> Option<(Phrase, bool)> {
    let [low, high] = poll.range()?;
    let right = poll.right();
    let all = poll.replies.len();
    let agree = right == all || right == 0 && Answer::Guess(low).is_right(&Answer::Guess(high));
    let (strong, rest) = if right == all {
        let remark = match run.network().tally().lost {
            0 => "Nobody had to see all the numbers.",
            _ => "Messages were lost, but too few or too late to spoil it.",
        };
        (
            format!("Every guess is within 1% of the true average, {truth:.1}."),
            remark.to_owned(),
        )
    } else if agree {
        let has_lost_nodes = all < run.members().len() || !run.gone().is_empty();
        let why = if has_lost_nodes {
            "The dead still count"
        } else {
            "Something was lost or counted twice"
        };
        let strong = format!(
            "Everyone agrees on about {:.1}, but the true average is {truth:.1}.",
            low.midpoint(high)
        );
        (strong, format!("{why}, and no node can tell."))
    } else {
        (
            format!("The true average is {truth:.1}."),
            format!("The guesses range from {low:.1} to {high:.1}."),
        )
    };
    Some((Phrase { strong, rest }, agree))
}

/// Returns the state of the replicas.
fn replicas(run: &Simulation, poll: &Poll, truth: &Answer) -> Phrase {
    let value = in_words(run, truth);
    let wrong = poll.replies.iter().filter(|reply| !reply.is_right);
    let wrong: Vec<NodeId> = wrong.map(|reply| reply.node).collect();
    match about(
        run,
        &wrong,
        ["has not got every update", "have not got every update"],
    ) {
        Some(rest) => Phrase {
            strong: format!("All updates together give {value}."),
            rest: if poll.right() == 0 {
                "Nobody has got them all.".to_owned()
            } else {
                rest
            },
        },
        None => Phrase {
            strong: if run.members().values().any(|it| it.status == Status::Dead) {
                format!("The living have the same value: {value}.")
            } else {
                format!("Everyone has the same value: {value}.")
            },
            rest: "The order of the updates made no difference.".to_owned(),
        },
    }
}

fn title(run: &Simulation, book: BookId) -> String {
    printable(run.directory().title(book)).into_owned()
}

/// Returns an answer in a word or two.
pub(crate) fn in_words(run: &Simulation, answer: &Answer) -> String {
    match answer {
        Answer::Guess(guess) if run.script_question().is_some() => script::four_digits(*guess),
        Answer::Guess(guess) => format!("{guess:.1}"),
        Answer::Count(count) => grouped(*count),
        Answer::Books(books) => counted(books.len() as u64, "book"),
        Answer::Register { book, .. } => title(run, *book),
        Answer::Ports(ports) => counted(ports.len() as u64, "node"),
        Answer::Values(values) => counted(values.len() as u64, "value"),
        Answer::Sum(number) | Answer::Max(number) => number.to_string(),
        Answer::Leader(None) => "nobody".to_owned(),
        Answer::Leader(Some(port)) => {
            printable(&run.directory().label(run.directory().at_port(*port))).into_owned()
        }
        Answer::Any(value) => brief(value, VALUE_CHARS),
    }
}

/// Returns the members of a set of books, and those that it lacks; none for another answer.
fn members(run: &Simulation, answer: &Answer, truth: &Answer) -> script::Items {
    let (Answer::Books(books), Answer::Books(all)) = (answer, truth) else {
        return script::Items::default();
    };
    script::Items::of(books, all, &|book| title(run, book))
}

/// A node's answer, if that is a single value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AnswerView {
    pub node: NodeId,
    pub name: Rc<str>,
    /// The words before the value: `Guesses that the average is`.
    pub lead: &'static str,
    pub value: String,
    pub is_right: bool,
    /// `right` or `agrees`, or how it is wrong: `6% too high`. Empty under an exercise's own judge.
    pub verdict: String,
    /// What is behind the value; may be empty.
    pub detail: String,
    /// The books in a set, or the values or the nodes in a script's answer, and those that it lacks.
    pub items: script::Items,
}

impl AnswerView {
    /// Returns the answer in a reply; `None` if it has none.
    pub(crate) fn of(run: &Simulation, poll: &Poll, reply: &Reply) -> Option<Self> {
        if run.script_question().is_some() {
            return Some(script::answer_view(run, poll, reply));
        }
        let node = reply.node;
        let is_right = reply.is_right;
        let member = run.members().get(node)?;
        let answer = reply.answer.as_ref()?;
        let truth = poll.truth.as_ref()?;
        let (lead, detail) = match answer {
            Answer::Guess(_) => {
                // Its own number is the average of a room in which it is alone.
                let read = Dissemination::truth(&[member.node.dissemination()])
                    .and_then(|alone| alone.number());
                let read = read.map(|read| counted(read as u64, "book"));
                let mass = member.node.dissemination().mass();
                let held = mass.filter(|mass| mass.weight != Mass::ONE).map(|mass| {
                    let [sum, weight] =
                        [mass.sum, mass.weight].map(|units| units as f64 / Mass::ONE as f64);
                    if weight < SHOWN_WEIGHT_MIN {
                        "Holds almost nothing, read".to_owned()
                    } else {
                        format!(
                            "Holds {} ÷ {}, read",
                            script::four_digits(sum),
                            script::four_digits(weight)
                        )
                    }
                });
                // A narrow card cuts the end off, which must not be the weight.
                let start = held.as_deref().unwrap_or("Has read");
                (
                    "Guesses that the average is",
                    read.map(|read| format!("{start} {read}"))
                        .unwrap_or_default(),
                )
            }
            Answer::Count(_) => (
                "Its counter is at",
                "Favourites picked, minus those deleted".to_owned(),
            ),
            Answer::Books(books) => {
                let titles = books.iter().take(TITLES_MAX).map(|book| title(run, *book));
                let more = (books.len() > TITLES_MAX).then(|| "…".to_owned());
                (
                    "Its set has",
                    titles.chain(more).collect::<Vec<_>>().join(", "),
                )
            }
            Answer::Register { writer, .. } => (
                "Its register holds",
                format!("Written by {}", name(run, *writer)),
            ),
            _ => return None,
        };
        Some(Self {
            node,
            name: run.directory().label(node),
            lead,
            value: in_words(run, answer),
            is_right,
            verdict: if is_right {
                "right".to_owned()
            } else {
                error(run, answer, truth)
            },
            detail,
            items: members(run, answer, truth),
        })
    }
}

/// Returns how a wrong answer differs from the truth.
fn error(run: &Simulation, answer: &Answer, truth: &Answer) -> String {
    let way = |is_high| if is_high { "too high" } else { "too low" };
    match (answer, truth) {
        (Answer::Guess(guess), Answer::Guess(truth)) if *truth > 0.0 => {
            let percent = (guess - truth).abs() / truth * 100.0;
            // Rounded to 1% it would sound right.
            let decimals = usize::from(percent < 2.0);
            if percent >= PERCENT_MAX {
                return format!("far {}", way(guess > truth));
            }
            format!("{percent:.decimals$}% {}", way(guess > truth))
        }
        (Answer::Count(count), Answer::Count(truth)) => {
            format!("{} {}", count.abs_diff(*truth), way(count > truth))
        }
        (Answer::Books(books), Answer::Books(truth)) => {
            let only_in = |one: &[BookId], other: &[BookId]| match one
                .iter()
                .filter(|book| other.binary_search(book).is_err())
                .collect::<Vec<_>>()[..]
            {
                [] => None,
                [book] => Some(title(run, *book)),
                ref books => Some(counted(books.len() as u64, "book")),
            };
            let lacks = only_in(truth, books).map(|books| format!("lacks {books}"));
            lacks
                .or_else(|| only_in(books, truth).map(|books| format!("still has {books}")))
                .unwrap_or_default()
        }
        (Answer::Register { .. }, _) => "outdated".to_owned(),
        _ => "wrong".to_owned(),
    }
}

#[cfg(test)]
mod tests;
