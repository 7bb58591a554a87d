//! An exchange at one instant, with the marks of its nodes. Nodes are given by index.

use super::inset::Inset;
use super::words::{book, name};
use super::{Arrow, Exchange, Loss, Step};
use crate::base::english::plural;
use crate::base::time::{SimTime, Span};
use crate::draw::people::colours;
use crate::message::NodeId;
use crate::protocol::{Answer, Layer, Mark};
use crate::simulation::journal::EventKind;
use crate::simulation::trail::{Act, By};
use crate::simulation::{Simulation, Status};

/// The number of latest steps whose arrows and notes stay even if they brought nothing new.
const RECENT_STEPS: usize = 3;
/// The most arrows that are drawn: the latest.
const ARROWS_MAX: usize = 60;
/// The most arrows of the main way that stand out, and the most beside it unless they show the ways of news: the latest.
const MAIN_ARROWS_MAX: usize = 5;
const SIDE_ARROWS_MAX: usize = 8;
/// The age from which an arrow that could be taken for a current one says how old it is.
const OLD: Span = Span::from_secs(2);

/// How much an arrow or a note stands out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Emphasis {
    /// It belongs to the latest step.
    Latest,
    /// It is on the way to the step that was asked for.
    Main,
    Side,
}

/// A message that has been sent.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ArrowView {
    pub from: usize,
    pub to: usize,
    pub by: By,
    pub words: String,
    pub sent_at: SimTime,
    pub arrives_at: SimTime,
    /// When it ends on its way.
    pub loss: Option<(SimTime, Loss)>,
    pub emphasis: Emphasis,
}

/// What a node did without sending anything.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NoteView {
    pub node: usize,
    pub at: SimTime,
    pub by: By,
    /// Its words before names are filled in: the same for the same step of other nodes.
    pub does: &'static str,
    pub words: String,
    pub emphasis: Emphasis,
}

/// The form of a gauge.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Dial {
    /// A ring around the node, with the share that is left.
    Ring(f64),
    /// A bar, with the share of the way to its threshold.
    Bar(f64),
    /// Only the words.
    Plain,
}

/// The state of a node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Gauge {
    pub node: usize,
    pub dial: Dial,
    pub words: String,
}

/// An exchange at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ExchangeView {
    pub title: String,
    pub now: SimTime,
    pub is_over: bool,
    /// The rules that have just been applied, and all so far.
    pub lit_rules: Vec<u8>,
    pub applied_rules: Vec<u8>,
    /// The earliest first.
    pub arrows: Vec<ArrowView>,
    pub notes: Vec<NoteView>,
    pub gauges: Vec<Gauge>,
    /// The links that have become strong (`true`), or weak.
    pub changed_links: Vec<(usize, usize, bool)>,
    /// The links to the spares of the node that looks for a peer.
    pub spares: Vec<(usize, usize)>,
    /// The nodes that take part so far, the one that began first.
    pub nodes: Vec<usize>,
    /// If it spreads news: the colour of its origin, and whether each node has heard it.
    pub hearers: Option<(usize, Vec<bool>)>,
    pub inset: Option<Inset>,
}

/// How far an exchange has come at one instant.
struct Progress<'a> {
    now: SimTime,
    is_over: bool,
    /// The steps so far.
    steps: &'a [Step],
    /// The last [`RECENT_STEPS`] of those.
    recent: &'a [Step],
    /// The current step, with all others that its node takes at the same instant; empty if the exchange is over.
    latest: Vec<&'a Step>,
}

impl<'a> Progress<'a> {
    fn of(exchange: &'a Exchange, now: SimTime) -> Self {
        let steps = exchange.steps_by(now);
        let is_over = now >= exchange.end();
        let recent = &steps[steps.len().saturating_sub(RECENT_STEPS)..];
        let latest = if is_over {
            Vec::new()
        } else {
            exchange.steps_at(now)
        };
        Self {
            now,
            is_over,
            steps,
            recent,
            latest,
        }
    }

    /// Returns the emphasis of the arrows or the note of an act.
    fn emphasis(&self, act: usize, is_on_path: bool) -> Emphasis {
        if self
            .latest
            .iter()
            .any(|step| step.act == act && !step.is_loss)
        {
            Emphasis::Latest
        } else if is_on_path {
            Emphasis::Main
        } else {
            Emphasis::Side
        }
    }

    /// Returns whether an act is one of the recent or the latest steps.
    fn is_recent(&self, act: usize) -> bool {
        let mut steps = self.recent.iter().chain(self.latest.iter().copied());
        steps.any(|step| step.act == act && !step.is_loss)
    }
}

impl ExchangeView {
    pub(crate) fn of(exchange: &Exchange, run: &Simulation) -> Self {
        let progress = Progress::of(exchange, run.now());
        let rule_number = |step: &Step| Some(exchange.rule_of(step)?.0);
        let applied_rules: Vec<u8> = progress.steps.iter().filter_map(rule_number).collect();
        let mut lit_rules: Vec<u8> = progress
            .latest
            .iter()
            .copied()
            .filter_map(rule_number)
            .collect();
        if lit_rules.is_empty() && !progress.is_over {
            lit_rules.extend(applied_rules.last().copied());
        }
        let mut view = Self {
            title: exchange.title.clone(),
            now: progress.now,
            is_over: progress.is_over,
            lit_rules,
            applied_rules,
            inset: Inset::of(exchange, run),
            ..Self::default()
        };

        view.add_arrows(exchange, run, &progress);
        view.thin_out(if exchange.news.is_some() {
            ARROWS_MAX
        } else {
            SIDE_ARROWS_MAX
        });
        view.add_notes(exchange, run, &progress);
        if progress.steps.is_empty() {
            return view;
        }

        if run.is_marked() {
            view.add_links(exchange, run, progress.recent[0].at);
            view.add_gauges(exchange, run);
        }
        view.hearers = hearers(exchange, run);
        view
    }

    /// Returns whether a node has no part in it while it is under way. News has colours of its own for that.
    pub(crate) fn is_bystander(&self, node: usize) -> bool {
        !self.is_over
            && self.hearers.is_none()
            && !self.nodes.is_empty()
            && !self.nodes.contains(&node)
    }

    /// Adds the arrows of the messages that have been sent so far and are still worth showing.
    fn add_arrows(&mut self, exchange: &Exchange, run: &Simulation, progress: &Progress<'_>) {
        let members = run.members();
        for arrow in &exchange.arrows {
            let act = &exchange.acts[arrow.act];
            if act.at > progress.now {
                continue;
            }
            let Some((from, to)) = members.place(act.node).zip(members.place(arrow.to)) else {
                continue;
            };
            self.take_part([from, to]);

            let is_on_path = is_arrow_on_path(exchange, arrow);
            // The ways of news stay, and its repeats go. Other exchanges are short enough to be seen whole.
            if is_on_path
                || progress.is_recent(arrow.act) && !progress.is_over
                || arrow.is_news
                || exchange.news.is_none() && exchange.arrows.len() <= 20
            {
                self.arrows.push(ArrowView {
                    from,
                    to,
                    by: act.by,
                    words: arrow_words(exchange, arrow, run),
                    sent_at: act.at,
                    arrives_at: arrow.arrives_at,
                    loss: arrow.loss,
                    emphasis: progress.emphasis(arrow.act, is_on_path),
                });
            }
        }
    }

    /// Adds the notes about what nodes have done without sending anything.
    fn add_notes(&mut self, exchange: &Exchange, run: &Simulation, progress: &Progress<'_>) {
        let members = run.members();
        for step in progress.steps.iter().filter(|step| !step.is_loss) {
            let act = &exchange.acts[step.act];
            let Some(node) = members.place(act.node) else {
                continue;
            };
            self.take_part([node]);
            let is_on_path = exchange.path.contains(&step.act);
            // A hollow disc that fills says that a node has learned the news.
            let is_worth_words = act.sent.is_empty() && act.has_effect() && !act.does.is_empty();
            self.notes.retain(|note| {
                note.node != node
                    || !is_worth_words && note.emphasis == Emphasis::Main && act.sent.is_empty()
            });
            if is_worth_words
                && !progress.is_over
                && (is_on_path || exchange.news.is_none() || progress.recent.contains(step))
                && still_holds(act, run)
            {
                self.notes.push(NoteView {
                    node,
                    at: act.at,
                    by: act.by,
                    does: act.does,
                    words: step.phrase.clone(),
                    emphasis: progress.emphasis(step.act, is_on_path),
                });
            }
        }
    }

    /// Lets earlier arrows recede, and keeps only so many of those beside the main way.
    fn thin_out(&mut self, side_max: usize) {
        let main = self
            .arrows
            .iter_mut()
            .rev()
            .filter(|arrow| arrow.emphasis == Emphasis::Main);
        main.skip(MAIN_ARROWS_MAX)
            .for_each(|arrow| arrow.emphasis = Emphasis::Side);
        let is_side = |arrow: &ArrowView| arrow.emphasis == Emphasis::Side;
        let mut later = self.arrows.iter().filter(|arrow| is_side(arrow)).count();
        self.arrows.retain(|arrow| {
            later -= usize::from(is_side(arrow));
            !is_side(arrow) || later < side_max
        });
        self.arrows
            .drain(..self.arrows.len().saturating_sub(ARROWS_MAX));
    }

    fn take_part<const N: usize>(&mut self, nodes: [usize; N]) {
        for node in nodes {
            if !self.nodes.contains(&node) {
                self.nodes.push(node);
            }
        }
    }

    /// Adds the links that have been gained, and those lost since an instant.
    fn add_links(&mut self, exchange: &Exchange, run: &Simulation, since: SimTime) {
        let members = run.members();
        let first = &exchange.acts[0];
        // Flooding gains peers on the side, which is not what its exchange is about.
        let is_about_links = first.layer == Layer::Membership || first.config.about().chooses_links;
        for act in exchange
            .acts
            .iter()
            .filter(|act| is_about_links && act.at <= run.now())
        {
            for &(peer, is_gained) in &act.links {
                let Some((a, b)) = members.place(act.node).zip(members.place(peer)) else {
                    continue;
                };
                self.changed_links
                    .retain(|&(x, y, _)| (x, y) != (a, b) && (x, y) != (b, a));
                if is_gained || act.at >= since && !self.is_over || exchange.news.is_none() {
                    self.changed_links.push((a, b, is_gained));
                }
                self.take_part([b]);
            }
        }
        let asker = exchange
            .path
            .get(1)
            .map_or(first.node, |act| exchange.acts[*act].node);
        if let Some((from, member)) = members
            .place(asker)
            .zip(members.get(asker))
            .filter(|_| first.layer == Layer::Membership)
        {
            let spares = member.node.membership().spares().iter();
            self.spares = spares
                .filter_map(|spare| Some((from, members.place(*spare)?)))
                .collect();
        }
    }

    fn add_gauges(&mut self, exchange: &Exchange, run: &Simulation) {
        for (node, (id, member)) in run
            .members()
            .iter()
            .enumerate()
            .filter(|(_, (_, member))| member.status == Status::Up)
        {
            let mark = run.mark(id, exchange.acts[0].layer, exchange.subject);
            let has_heard = exchange
                .news
                .is_none_or(|news| member.node.known_version(news.origin) >= Some(news.version));
            let gauge = match (mark, run.answer(id)) {
                (Some(Mark::Waiting), _) => countdown(exchange, run, id),
                (Some(_), _) if !has_heard => None,
                (Some(Mark::Tries { left: 0, .. }), _) => {
                    Some((Dial::Plain, "has stopped".to_owned()))
                }
                (Some(Mark::Tries { left, of }), _) => Some((
                    Dial::Ring(f64::from(left) / f64::from(of)),
                    plural(left.into(), "try left", "tries left"),
                )),
                (
                    Some(Mark::Level {
                        name: level,
                        value,
                        threshold,
                    }),
                    _,
                ) => {
                    let whose = if exchange.news.is_some() {
                        String::new()
                    } else {
                        format!("{}: ", name(run, exchange.subject))
                    };
                    let share = (value / f64::from(threshold)).min(1.0);
                    let value = (value.abs() * 10.0).round() / 10.0;
                    let words = if share < 1.0 {
                        format!("{level} {value} of {threshold}")
                    } else {
                        format!("{level} over {threshold}")
                    };
                    Some((Dial::Bar(share), whose + &words))
                }
                (None, Some(Answer::Guess(guess))) => {
                    Some((Dial::Plain, format!("guess {guess:.1}")))
                }
                _ => None,
            };
            self.gauges
                .extend(gauge.map(|(dial, words)| Gauge { node, dial, words }));
        }
    }
}

/// Returns whether an arrow is on the way to the step that was asked for.
fn is_arrow_on_path(exchange: &Exchange, arrow: &Arrow) -> bool {
    let leads_on = exchange
        .path
        .iter()
        .any(|act| exchange.acts[*act].arrival == Some(arrow.number));
    let is_only_message = exchange.acts[arrow.act].sent.len() == 1;
    leads_on
        || exchange.path.contains(&arrow.act) && (arrow.act == exchange.path[0] || is_only_message)
}

/// Returns the words of an arrow, with its age if it is [`OLD`] and could be taken for a current one.
fn arrow_words(exchange: &Exchange, arrow: &Arrow, run: &Simulation) -> String {
    let now = run.now();
    let sender = run.members().get(exchange.acts[arrow.act].node);
    let is_silent = sender.is_some_and(|it| it.status != Status::Up);
    if now >= arrow.arrives_at + OLD && (is_silent || exchange.arrows.len() == 1) {
        let age = now.since(arrow.arrives_at).as_secs_f64();
        format!("{}, {age:.0} s ago", arrow.words)
    } else {
        arrow.words.clone()
    }
}

/// Returns the colour of the origin of an exchange's news, and whether each node has heard that news.
fn hearers(exchange: &Exchange, run: &Simulation) -> Option<(usize, Vec<bool>)> {
    let news = exchange.news?;
    let members = run.members();
    let ports = members.ids().iter().map(|id| id.port().unwrap_or(0));
    let colour = colours(ports)[members.place(news.origin)?];
    let has_heard = members
        .values()
        .map(|member| member.node.known_version(news.origin) >= Some(news.version));
    Some((colour, has_heard.collect()))
}

/// Returns whether the node of an act is alive, and has not changed its mind since about the node that the act was about.
fn still_holds(act: &Act, run: &Simulation) -> bool {
    /// The most entries of the log that are read for it.
    const ENTRIES_MAX: usize = 500;
    let latest = run.journal().latest_first().take(ENTRIES_MAX);
    let mut since = latest
        .map(|(_, entry)| entry)
        .take_while(|entry| entry.at > act.at);
    let is_revision = |what: &EventKind| matches!(what, EventKind::Believes { about, .. } if Some(*about) == act.about);
    run.members()
        .get(act.node)
        .is_some_and(|member| member.status != Status::Dead)
        && !since.any(|entry| entry.node == act.node && is_revision(&entry.what))
}

/// Returns the gauge of the wait that a node has begun last in an exchange, while it lasts.
fn countdown(exchange: &Exchange, run: &Simulation, node: NodeId) -> Option<(Dial, String)> {
    let act = exchange
        .acts
        .iter()
        .rfind(|act| act.node == node && act.at <= run.now() && act.awaits.is_some())?;
    let whole = act.awaits?.as_secs_f64();
    let left = whole - run.now().since(act.at).as_secs_f64();
    let awaited = exchange
        .news
        .map_or_else(|| name(run, exchange.subject), |news| book(run, news.book));
    (left > 0.0).then(|| {
        (
            Dial::Ring(left / whole),
            format!("waits for {awaited}: {left:.1} s"),
        )
    })
}
