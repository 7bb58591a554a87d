//! The words of an exchange: its title, what its messages say, and the sentences of its steps.

use super::{Arrow, Exchange, Loss, Step};
use crate::analysis::snapshot::titles::ttl_matters;
use crate::base::english::{capital, counted, listed};
use crate::base::time::tenths;
use crate::draw::people::shortened;
use crate::message::distinct_books;
use crate::message::{BookId, Kind, Mass, Message, NodeId, Packet};
use crate::protocol::guide::running;
use crate::protocol::{Layer, subject};
use crate::simulation::trail::{Act, By, Sent};
use crate::simulation::{Simulation, Status};

/// The most letters of a title.
const TITLE_CHARS_MAX: usize = 18;

pub(super) fn name(run: &Simulation, node: NodeId) -> String {
    capital(&shortened(&run.directory().label(node), TITLE_CHARS_MAX))
}

pub(super) fn book(run: &Simulation, book: BookId) -> String {
    shortened(run.directory().title(book), TITLE_CHARS_MAX)
}

/// Lists a few things, and counts more than `most`.
fn few(all: impl Iterator<Item = String>, most: usize, noun: &str) -> String {
    let mut all: Vec<String> = all.collect();
    all.dedup();
    match all.len() {
        0 => format!("no {noun}s"),
        count if count > most => counted(count as u64, noun),
        _ => listed(&all),
    }
}

pub(crate) fn books(run: &Simulation, rumors: &[Message]) -> String {
    few(rumors.iter().map(|rumor| book(run, rumor.book)), 2, "book")
}

/// Returns the title of a version of a favourite, if any node has it.
fn version(run: &Simulation, (origin, version): (NodeId, u64)) -> String {
    let acts = run.trail().into_iter().flat_map(|trail| &trail.acts);
    let mut learned = acts.flat_map(|act| &act.learned);
    let current = run
        .members()
        .get(origin)
        .and_then(|member| member.node.row(origin))
        .filter(|row| row.version == version);
    let found = current.map(|row| row.book).or_else(|| {
        Some(
            learned
                .find(|it| (it.origin, it.version) == (origin, version))?
                .book,
        )
    });
    found.map_or_else(
        || format!("{}'s book", name(run, origin)),
        |found| book(run, found),
    )
}

/// Returns what a message says. News that rides along comes after the words of the message that carries it.
pub(super) fn arrow(run: &Simulation, act: &Act, sent: &Sent) -> String {
    let own = says(run, act, &sent.packet);
    let rides = act.config.about().rides_along && act.layer == Layer::Dissemination;
    let acts = run
        .trail()
        .filter(|_| rides)
        .into_iter()
        .flat_map(|trail| &trail.acts);
    let mut carriers = acts.filter(|other| {
        (other.node, other.at, other.layer) == (act.node, act.at, Layer::Membership)
    });
    let carrier = carriers.find_map(|other| {
        Some(says(
            run,
            other,
            &other.sent.iter().find(|it| it.to == sent.to)?.packet,
        ))
    });
    carrier.map_or(own.clone(), |carrier| format!("{carrier} + {own}"))
}

fn says(run: &Simulation, act: &Act, packet: &Packet) -> String {
    let kind = packet.kind();
    let units = |units: i64| units as f64 / Mass::ONE as f64;
    let plain = running(&act.config, act.layer)
        .and_then(|entry| entry.guide.arrows.get(usize::from(kind.index)));
    let mut words = plain
        .filter(|_| kind != Kind::RUMOR)
        .map_or("{}", |words| words)
        .to_owned();
    if let Some(about) = subject(packet) {
        words = words.replace("{about}", &name(run, about));
    }
    if let Some(first) = packet.opinions().first() {
        words = words.replace(
            "{news}",
            &format!("{} is {}", name(run, first.about), first.is.word()),
        );
    }
    let contents = match packet {
        _ if !words.contains("{}") => return words,
        Packet::Custom(_, custom) if custom.rumors.is_empty() => {
            shortened(&custom.label(), TITLE_CHARS_MAX)
        }
        Packet::Rumor(_, rumor) if kind == Kind::RUMOR && ttl_matters(run) => {
            format!("{}, TTL {}", book(run, rumor.book), rumor.ttl)
        }
        Packet::Rumors(_, all) if kind.carries_set() => few(
            distinct_books(all).into_iter().map(|id| book(run, id)),
            2,
            "book",
        ),
        Packet::Rumor(..) | Packet::Rumors(..) | Packet::Custom(..) => books(run, packet.rumors()),
        Packet::Versions(_, all) if all.len() > 2 => counted(all.len() as u64, "book"),
        Packet::Versions(_, all) => few(all.iter().map(|id| version(run, *id)), 2, "book"),
        Packet::Peers(_, all) => few(all.iter().map(|id| name(run, *id)), 3, "node"),
        Packet::Opinions(.., all) => few(all.iter().map(|said| name(run, said.about)), 3, "node"),
        Packet::Mass(.., mass) => {
            words = words.replace("{weight}", &format!("{:.2}", units(mass.weight)));
            format!("{:.1}", units(mass.sum))
        }
        Packet::Request(_, text) => (*text).to_owned(),
    };
    words.replace("{}", &contents)
}

pub(super) fn title(run: &Simulation, exchange: &Exchange) -> String {
    let first = name(run, exchange.acts[0].node);
    match (
        exchange.news,
        exchange
            .arrows
            .iter()
            .filter(|arrow| arrow.act == 0)
            .collect::<Vec<_>>()
            .as_slice(),
    ) {
        (Some(news), _) => format!("{}, from {}", book(run, news.book), name(run, news.origin)),
        (None, [arrow]) if exchange.arrows.len() > 1 => {
            format!("{first}'s exchange with {}", name(run, arrow.to))
        }
        (None, [arrow]) => format!("{first}'s message to {}", name(run, arrow.to)),
        (None, _) => format!("{first}'s messages"),
    }
}

/// Returns the step for the act with that index; `None` if there is nothing to tell.
pub(super) fn step(run: &Simulation, exchange: &Exchange, index: usize) -> Option<Step> {
    let act = &exchange.acts[index];
    let arrow = exchange.arrows.iter().find(|arrow| arrow.act == index);
    let does = match arrow {
        _ if !act.does.is_empty() && act.has_effect() => act.does.to_owned(),
        Some(arrow) => format!("sends “{}” to {{to}}", arrow.words),
        None if !act.learned.is_empty() => "learns of {book}".to_owned(),
        None => return None,
    };
    let title = match exchange.news {
        _ if !act.learned.is_empty() => books(run, &act.learned),
        Some(news) => book(run, news.book),
        None => "the news".to_owned(),
    };
    let causes = std::iter::successors(act.cause, |cause| exchange.acts[*cause].cause);
    let sender = causes
        .map(|cause| exchange.acts[cause].node)
        .find(|node| *node != act.node)
        .unwrap_or(act.node);
    let phrase = does
        .replace(
            "{to}",
            &few(act.sent.iter().map(|sent| name(run, sent.to)), 3, "other"),
        )
        .replace("{from}", &name(run, sender))
        .replace("{about}", &name(run, act.about.unwrap_or(exchange.subject)))
        .replace("{book}", &title);
    let line = match act.by {
        By::Line(line) => format!(", in line {line}"),
        By::Nothing | By::Rule(_) => String::new(),
    };
    Some(Step {
        at: act.at,
        act: index,
        is_loss: false,
        sentence: format!("{} {phrase}{line}.", name(run, act.node)),
        phrase,
    })
}

/// Returns the step in which a message is lost, if it is.
pub(super) fn loss(run: &Simulation, exchange: &Exchange, arrow: &Arrow) -> Option<Step> {
    let (at, loss) = arrow.loss?;
    let from = name(run, exchange.acts[arrow.act].node);
    let to = name(run, arrow.to);
    let sentence = match loss {
        Loss::Lost => format!("{from}'s message to {to} is lost."),
        Loss::Cut => format!("{from}'s message does not reach {to}: the link is cut."),
        Loss::Dead => format!("{to} is down, so {from}'s message is lost."),
        Loss::Overflow => format!("{from}'s message to {to} is dropped: too many are in flight."),
        Loss::QueueFull => {
            format!("{from}'s message to {to} is dropped: the link's queue is full.")
        }
        Loss::Intercepted => format!("You drop {from}'s message to {to}."),
    };
    Some(Step {
        at,
        act: arrow.act,
        is_loss: true,
        phrase: String::new(),
        sentence,
    })
}

/// Returns the sentences of some steps, each once and at most `most`.
pub(crate) fn sentences<'a>(steps: impl IntoIterator<Item = &'a Step>, most: usize) -> String {
    let mut sentences: Vec<&str> = Vec::new();
    for step in steps {
        if sentences.len() < most && !sentences.contains(&&*step.sentence) {
            sentences.push(&step.sentence);
        }
    }
    sentences.join(" ")
}

/// Tells of the message that was asked for, and of what has become of it by now.
pub(crate) fn chosen_message(run: &Simulation, exchange: &Exchange) -> Option<String> {
    let arrow = exchange
        .arrows
        .iter()
        .find(|arrow| Some(arrow.number) == exchange.chosen)?;
    let sending = &exchange.acts[arrow.act];
    let to = name(run, arrow.to);
    let now = run.now();
    let is_frozen = run
        .members()
        .get(arrow.to)
        .is_some_and(|member| member.status == Status::Frozen);
    let is_reaction =
        |step: &&Step| !step.is_loss && exchange.acts[step.act].arrival == Some(arrow.number);

    let fate = if let Some(step) = loss(run, exchange, arrow).filter(|step| step.at <= now) {
        step.sentence
    } else if arrow.read_at.is_some_and(|at| at <= now) {
        let reaction = exchange.steps_by(now).iter().find(is_reaction);
        reaction.map_or_else(
            || format!("{to} receives it."),
            |step| step.sentence.clone(),
        )
    } else if is_frozen && arrow.arrives_at <= now {
        format!("It waits, because {to} is frozen.")
    } else {
        "It is on its way.".to_owned()
    };
    let at = tenths(sending.at);
    let from = name(run, sending.node);
    Some(format!(
        "At {at} {from} sends “{}” to {to}. {fate}",
        arrow.words
    ))
}

/// Returns the number of its messages in a sentence, or says which part of it is not shown.
pub(crate) fn total(exchange: &Exchange) -> String {
    let title = capital(&exchange.title);
    let missing = match (exchange.has_beginning, exchange.has_end) {
        (true, true) => {
            return format!(
                "{title}: this exchange has {}.",
                counted(exchange.arrows.len() as u64, "message")
            );
        }
        (true, false) => "end",
        (false, true) => "beginning",
        (false, false) => "beginning and end",
    };
    format!("{title}: the replay was cut short, without the {missing} of this exchange.")
}
