//! The questions that a room allows: each thing that can be varied in it, with its values.

use std::rc::Rc;

use super::premise::{Premise, is_fault, name_of};
use crate::analysis::measures::own::Focus;
use crate::base::english::{counted, listed};
use crate::base::ratio::Ratio;
use crate::base::sort;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span, tenths};
use crate::command::{Command, NodeRef, Scope, Setting, Target};
use crate::draw::people::shortened;
use crate::network::topology::Topology;
use crate::network::{Latency, LinkSetting, Loss};
use crate::page::remake::begin_again::{FITTED_MAX, fitted_config};
use crate::page::remake::replay::{Change, new_refusals};
use crate::page::rules::rule_numbers::{
    ROUND_LABEL, RuleNumber, RuleNumbers, RulePiece, TTL_LABEL, option_number, span_in_words,
    word_of,
};
use crate::page::rules::switches::Switches;
use crate::protocol::guide::{Entry, Purpose, entries, running};
use crate::protocol::safeguard::{Number, Safeguard};
use crate::protocol::{Layer, ProtocolConfig, ProtocolInfo};
use crate::runs::trial::Timetable;
use crate::simulation::Simulation;

const LOSSES_PERCENT: [u32; 7] = [0, 5, 10, 20, 30, 50, 70];
/// The loss that a room without any is asked about first.
const TELLING_LOSS_PPM: u64 = 300_000;
const LATENCIES_MS: [u64; 6] = [10, 50, 100, 300, 1_000, 3_000];
const SIZES: [u32; 7] = [4, 8, 16, 32, 64, 128, 200];
const SHAPES: [Topology; 7] = [
    Topology::Line,
    Topology::Ring,
    Topology::Star,
    Topology::Tree,
    Topology::Grid,
    Topology::Regular(4),
    Topology::Complete,
];
/// The most faults that are offered: the latest ones.
const FAULTS_MAX: usize = 4;
/// The most characters of typed commands that a question quotes.
const TYPED_CHARS_MAX: usize = 100;

const RULES: &str = "The rules";
const NETWORK: &str = "The network";
const ROOM: &str = "The room";
const MORE: &str = "More rules";
const OTHER_RUNS: &str = "Other runs";

/// Something that can be varied.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Question {
    /// The heading under which the menu has it.
    pub group: &'static str,
    /// Its words after "What if": "the fanout", or "Grace had not died".
    pub subject: String,
    /// The label of its number in the rules, if it has one.
    pub label: Option<&'static str>,
    /// Why its number is there, if a protocol says so, and if the room is small enough to stage that.
    pub safeguard: Option<&'static Safeguard>,
    /// In ascending order, if they have one.
    pub variants: Vec<Variant>,
    /// The indexes of the room's own variant, and of the one to ask about first.
    pub own: usize,
    pub first: usize,
}

/// One value of a question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Variant {
    /// In the sentence: "2".
    pub words: String,
    /// Under the chart.
    pub short: String,
    /// On its own: "fanout 2".
    pub name: String,
    pub change: Change,
}

impl Variant {
    fn new(words: String, name: String, change: Change) -> Self {
        Self {
            short: words.clone(),
            words,
            name,
            change,
        }
    }

    /// Returns the beginning of a sentence about it.
    pub(crate) fn condition(&self) -> String {
        match self.change {
            Change::Without(_) => format!("If {}", self.name),
            Change::Run(_) => format!("In {}", self.name),
            _ => format!("With {}", self.name),
        }
    }
}

impl Question {
    /// Returns a question of variants that each have a size. It asks first about half the room's `own` size, or else about more.
    fn of_sizes(
        group: &'static str,
        subject: &str,
        mut sized: Vec<(u64, Variant)>,
        own: u64,
    ) -> Option<Self> {
        sort::sort_by_key(&mut sized, |(size, _)| *size);
        sized.dedup_by_key(|(size, _)| *size);
        let own_index = sized.iter().position(|(size, _)| *size == own)?;
        let half = sized
            .iter()
            .rposition(|(size, _)| (1..=own / 2).contains(size));
        let more = Some(own_index + 1).filter(|index| *index < sized.len());
        Some(Self {
            group,
            subject: subject.to_owned(),
            label: None,
            safeguard: None,
            own: own_index,
            first: half.or(more).or(own_index.checked_sub(1))?,
            variants: sized.into_iter().map(|(_, variant)| variant).collect(),
        })
    }

    /// Returns a question whose first variant is the room's own.
    fn of_choices(group: &'static str, subject: String, variants: Vec<Variant>) -> Option<Self> {
        (variants.len() > 1).then_some(Self {
            group,
            subject,
            label: None,
            safeguard: None,
            variants,
            own: 0,
            first: 1,
        })
    }

    /// Returns the question about typed commands.
    pub(crate) fn typed(lines: &str, change: Change) -> Self {
        let quoted = format!("“{}”", shortened(&printable(lines), TYPED_CHARS_MAX));
        Self::of_two(
            format!("the room had had {quoted}"),
            ["as it is".to_owned(), quoted],
            ["without", "with it"],
            change,
        )
    }

    /// Returns it with the options that typed `lines` reset without naming them, in a room that runs these protocols.
    pub(crate) fn naming_resets(mut self, lines: &str, ours: &ProtocolConfig) -> Self {
        let variant = &mut self.variants[self.first];
        let Change::Add(added) = &variant.change else {
            return self;
        };
        let configs = added.iter().filter_map(|(_, command)| match command {
            Command::Protocol(config) => Some(config.after(ours)),
            _ => None,
        });
        let options = configs.flat_map(|config| {
            let names = [config.about(), config.about_membership()].map(ProtocolInfo::display_name);
            config
                .difference(ours)
                .into_iter()
                .filter(move |words| !names.contains(&&**words))
        });
        let resets = Vec::from_iter(
            options.filter(|words| lines.contains("protocol") && !lines.contains(words)),
        );
        if !resets.is_empty() {
            variant.name += &format!(", which also resets to {}", listed(&resets));
        }
        self
    }

    /// Returns the question about another run, which has a name like "run B"; `None` if the two have nothing in common to measure.
    pub(crate) fn of_run(premise: &Premise, name: &str, other: Timetable) -> Option<Self> {
        let room = other.without_time(SimTime::MAX);
        let needs_node = matches!(premise.plan.focus, Focus::Book(_) | Focus::Crash(_))
            && !premise.has_event_in(&other);
        if room.news_question() != premise.room.news_question()
            || needs_node && premise.with_added_event(None, &[room]).is_none()
        {
            return None;
        }
        let names = ["as it is".to_owned(), name.to_owned()];
        Some(Self::of_two(
            format!("it had gone as in {name}"),
            names,
            ["yours", name],
            Change::Run(Rc::new(other)),
        ))
    }

    /// Returns a question whose subject says it all.
    fn of_two(
        subject: String,
        [own, other]: [String; 2],
        words: [&str; 2],
        change: Change,
    ) -> Self {
        let group = if matches!(change, Change::Run(_)) {
            OTHER_RUNS
        } else {
            ROOM
        };
        let variants = vec![
            Variant::new(words[0].to_owned(), own, change.clone()),
            Variant::new(words[1].to_owned(), other, change),
        ];
        Self {
            group,
            subject,
            label: None,
            safeguard: None,
            variants,
            own: 0,
            first: 1,
        }
    }

    /// Returns it with the danger of its number. `values` has the value of each variant.
    fn guarded_by(mut self, safeguard: &'static Safeguard, values: &[u64]) -> Self {
        let index_of = |value| {
            values
                .iter()
                .position(|it| *it == value)
                .filter(|index| *index != self.own)
        };
        self.first = safeguard
            .compared
            .into_iter()
            .find_map(index_of)
            .unwrap_or(self.first);
        self.safeguard = Some(safeguard);
        self
    }

    /// Returns whether it has values to choose from.
    pub(crate) fn has_values(&self) -> bool {
        !matches!(
            self.variants[self.first].change,
            Change::Without(_) | Change::Add(_) | Change::Run(_)
        )
    }
}

/// Returns the questions of a room, and the index of the one that the view opens with.
pub(crate) fn questions(premise: &Premise) -> (Vec<Question>, usize) {
    let room = &premise.room;
    let numbers = RuleNumbers::of(room, premise.entry);
    let in_rules = numbers
        .rules
        .iter()
        .flat_map(|(_, pieces)| pieces)
        .filter_map(|piece| match piece {
            RulePiece::Number(number) => Some(number),
            RulePiece::Words(_) => None,
        });
    let is_about_news = !matches!(
        premise.plan.focus,
        Focus::Crash(_) | Focus::Trust | Focus::Peers
    );
    let of_news = [&numbers.fanout, &numbers.ttl].into_iter().flatten();
    let in_front = in_rules.chain(of_news.clone().filter(|_| is_about_news));

    let mut all = Vec::from_iter(in_front.filter_map(|number| of_number(premise, RULES, number)));
    let has_numbers = !all.is_empty();
    let others = other_numbers(premise);
    all.extend(
        others
            .iter()
            .chain(&numbers.round)
            .filter_map(|number| of_number(premise, RULES, number)),
    );
    let race = protocol(premise);
    let main = premise
        .entry
        .and_then(|entry| entry.guide.safeguards.first());
    let first = match all
        .iter()
        .position(|question| question.safeguard.is_some() && question.safeguard == main)
    {
        Some(index) if has_numbers => index,
        _ if has_numbers => 0,
        // Without a number of its own, a protocol is best seen beside another, or else under loss.
        _ => all.len(),
    };

    all.extend(race);
    all.extend(loss(room));
    all.extend(latency(room));
    all.extend(faults(premise));
    all.extend(size(premise));
    all.extend(shape(premise));
    if is_about_news {
        all.extend(switches(premise));
    } else {
        all.extend(of_news.filter_map(|number| of_number(premise, MORE, number)));
    }
    (all, first)
}

/// Returns the safeguard that fits, of the protocol whose rules are in sight or else of the one for news.
fn safeguard(
    premise: &Premise,
    fits: impl Fn(Entry, Number) -> bool,
) -> Option<&'static Safeguard> {
    let room = &premise.room;
    let mut protocols = premise
        .entry
        .into_iter()
        .chain(running(room.choice(), Layer::Dissemination));
    let found = protocols.find_map(|entry| {
        entry
            .guide
            .safeguards
            .iter()
            .find(|it| fits(entry, it.number))
    });
    found.filter(|_| room.members().len() <= FITTED_MAX)
}

/// Returns the options that have a danger, but no place in the rules.
fn other_numbers(premise: &Premise) -> Vec<RuleNumber> {
    let of_entry = |entry: Entry| {
        entry
            .guide
            .safeguards
            .iter()
            .filter_map(move |safeguard| match safeguard.number {
                Number::Other(word, values) => option_number(&premise.room, entry, word, values),
                Number::Choice(word) => {
                    Some(word_of(&premise.room, entry, entry.option_index(word)?))
                }
                _ => None,
            })
    };
    premise.entry.into_iter().flat_map(of_entry).collect()
}

fn of_number(premise: &Premise, group: &'static str, number: &RuleNumber) -> Option<Question> {
    let safeguard = safeguard(premise, |entry, guarded| match guarded {
        Number::Round => number.label == ROUND_LABEL,
        Number::Ttl => number.label == TTL_LABEL,
        Number::InRules(word) | Number::Other(word, _) | Number::Choice(word) => {
            entry
                .option_index(word)
                .map(|index| entry.guide.labels[index])
                == Some(number.label)
        }
        Number::Switch(_) => false,
    });
    let quoted = [
        format!("“{}”", number.label),
        format!("“{}” {{}}", number.label),
    ];
    let (subject, named) = match (safeguard, number.label) {
        (Some(safeguard), _) => (safeguard.subject, safeguard.named),
        (None, ROUND_LABEL) => (Safeguard::ROUND.subject, Safeguard::ROUND.named),
        (None, TTL_LABEL) => ("the TTL", ["TTL {}"; 3]),
        (None, _) => (&*quoted[0], [&*quoted[1]; 3]),
    };

    let sized = number.values.iter().map(|it| {
        let name = named[it.value.min(2) as usize].replace("{}", &it.words);
        (
            it.value,
            Variant::new(it.words.clone(), name, Change::Set(it.command.clone())),
        )
    });
    let question = Question {
        label: Some(number.label),
        ..Question::of_sizes(group, subject, sized.collect(), number.current)?
    };
    Some(match safeguard {
        Some(safeguard) => question.guarded_by(
            safeguard,
            &Vec::from_iter(number.values.iter().map(|it| it.value)),
        ),
        None => question,
    })
}

fn switches(premise: &Premise) -> Vec<Question> {
    let room = &premise.room;
    let Some(switches) = Switches::of(room, None, None) else {
        return Vec::new();
    };
    let questions = switches.numbered.iter().filter_map(|switch| {
        let subject = format!("“{}”", switch.rule.label());
        let variants = [switch.is_on, !switch.is_on].map(|is_on| {
            let words = if is_on { "on" } else { "off" };
            Variant::new(
                words.to_owned(),
                format!("{subject} {words}"),
                Change::Set(switch.rule.command(room, is_on)),
            )
        });
        Some(Question {
            safeguard: safeguard(premise, |_, guarded| {
                guarded == Number::Switch(switch.rule.setting().0)
            }),
            ..Question::of_choices(MORE, subject, variants.into())?
        })
    });
    questions.collect()
}

/// Returns the protocols that answer the same question as the room's.
fn protocol(premise: &Premise) -> Option<Question> {
    let room = &premise.room;
    let count = room.members().len();
    let layer = match premise.plan.focus {
        Focus::Crash(_) | Focus::Trust | Focus::Peers => Layer::Membership,
        _ => Layer::Dissemination,
    };
    let own = running(room.choice(), layer)
        .filter(|_| count <= FITTED_MAX && !room.choice().about().is_custom)?;
    let is_rival = |entry: &Entry| match premise.plan.focus {
        Focus::Crash(_) | Focus::Trust => entry.guide.purpose == Purpose::Detect,
        Focus::Peers => {
            entry.guide.purpose == Purpose::Connect
                && !fitted_config(*entry, count).knows_everybody()
        }
        _ => fitted_config(*entry, count).question() == room.news_question(),
    };

    let mut rivals = Vec::from_iter(
        entries()
            .filter(|entry| entry.layer == layer && *entry != own)
            .filter(is_rival),
    );
    sort::sort_by_key(&mut rivals, |entry| {
        entry.guide.purpose != own.guide.purpose
    });
    let variants = [own].into_iter().chain(rivals).map(|entry| {
        let title = if entry == own {
            entry.title(room.choice())
        } else {
            entry.guide.title
        };
        Variant::new(title.to_owned(), title.to_owned(), Change::Protocol(entry))
    });
    Question::of_choices(RULES, "the protocol".to_owned(), variants.collect())
}

fn on_all_links(setting: LinkSetting) -> Change {
    Change::Set(Command::Links(setting, Scope::Everywhere))
}

/// Returns the words that leave out the links with a setting of their own, if the room has given any one.
fn on_other_links(room: &Simulation, verb: &str) -> &'static str {
    let mut commands = room.commands().iter().map(|given| &given.command);
    let has_own = commands.any(|command| matches!(command, Command::Links(setting, _) if setting.verb() == verb && is_fault(command)));
    if has_own { " on the other links" } else { "" }
}

fn loss(room: &Simulation) -> Option<Question> {
    let links = on_other_links(room, "loss");
    let sized = |loss: Loss| {
        let (Loss::Each(share) | Loss::Burst { share, .. }) = loss;
        let words = if matches!(loss, Loss::Each(_)) {
            share.to_string()
        } else {
            format!("{share} in bursts")
        };
        let variant = Variant::new(
            words.clone(),
            format!("loss {words}{links}"),
            on_all_links(LinkSetting::Loss(Some(loss))),
        );
        (
            u64::from(share.ppm()),
            Variant {
                short: share.to_string(),
                ..variant
            },
        )
    };
    let own = sized(room.links_by_hand().loss);
    let own_ppm = own.0;
    let others = LOSSES_PERCENT.map(|percent| sized(Loss::Each(Ratio::from_ppm(percent * 10_000))));
    let telling = others
        .iter()
        .position(|(ppm, _)| *ppm == TELLING_LOSS_PPM)?;

    let question = Question::of_sizes(
        NETWORK,
        &format!("the loss{links}"),
        [own].into_iter().chain(others).collect(),
        own_ppm,
    )?;
    Some(Question {
        first: if own_ppm == 0 { telling } else { 0 },
        ..question
    })
}

fn latency(room: &Simulation) -> Option<Question> {
    let links = on_other_links(room, "latency");
    let sized = |latency: Latency| {
        let most = latency.usual_most();
        let words = match &latency {
            Latency::Constant(span) => span_in_words(*span),
            Latency::Uniform { min, max } => {
                format!("{} to {}", span_in_words(*min), span_in_words(*max))
            }
            other => other.to_string(),
        };
        let short = if matches!(latency, Latency::Constant(_)) {
            words.clone()
        } else {
            "yours".to_owned()
        };
        let variant = Variant::new(
            words.clone(),
            format!("latency {words}{links}"),
            on_all_links(LinkSetting::Latency(Some(latency))),
        );
        (most.as_micros(), Variant { short, ..variant })
    };
    let own = sized(room.links_by_hand().latency().clone());
    let own_micros = own.0;
    let others = LATENCIES_MS.map(|ms| sized(Latency::Constant(Span::from_millis(ms))));
    Question::of_sizes(
        NETWORK,
        &format!("the latency{links}"),
        [own].into_iter().chain(others).collect(),
        own_micros,
    )
}

/// Returns a question for each of the latest faults, except the crash that is measured.
fn faults(premise: &Premise) -> Vec<Question> {
    let Premise { plan, room, .. } = premise;
    let latest_first = plan.room.commands.iter().enumerate().rev();
    let latest = latest_first
        .filter(|(_, given)| is_fault(&given.command) && !premise.is_event(given))
        .take(FAULTS_MAX);

    let mut all: Vec<Question> = Vec::new();
    for (index, given) in latest {
        let [done, mut undone] = fault_in_words(room, &given.command);
        if all.iter().any(|question| question.subject == undone) {
            undone += &format!(" at {}", tenths(given.moment.at));
        }
        all.push(Question::of_two(
            undone.clone(),
            [done, undone],
            ["with it", "without"],
            Change::Without(index),
        ));
    }
    all
}

/// Returns that a fault has happened, and that it had not.
fn fault_in_words(room: &Simulation, command: &Command) -> [String; 2] {
    let name = |node: &NodeRef| room.meant(node).map(|id| name_of(room, id));
    match command {
        Command::Kill(Target::Node(node)) if let Some(name) = name(node) => {
            [format!("{name} died"), format!("{name} had not died")]
        }
        Command::Freeze(Target::Node(node)) if let Some(name) = name(node) => {
            [format!("{name} froze"), format!("{name} had not frozen")]
        }
        Command::Isolate(node) if let Some(name) = name(node) => [
            format!("{name} was cut off"),
            format!("{name} had not been cut off"),
        ],
        Command::Partition(_) => [
            "the room split".to_owned(),
            "the room had not split".to_owned(),
        ],
        _ => {
            let line = printable(&command.to_string()).into_owned();
            [format!("“{line}”"), format!("there had been no “{line}”")]
        }
    }
}

/// Returns the `new COUNT` that has made a room, if one has: its index, its count, and whether its nodes join.
fn crowd(timetable: &Timetable) -> Option<(usize, u32, bool)> {
    // One node may come first, as the introducer.
    let mut crowds =
        timetable
            .commands
            .iter()
            .enumerate()
            .filter_map(|(index, given)| match &given.command {
                Command::NewMany { count, join } if *count > 1 => {
                    Some((index, *count, join.is_some()))
                }
                _ => None,
            });
    crowds.next().filter(|_| crowds.next().is_none())
}

/// Varies that command, if it has made nearly all nodes. Any other room is made anew in each size.
fn size(premise: &Premise) -> Option<Question> {
    let Premise { plan, room, .. } = premise;
    let own = room.members().len() as u32;
    let crowd =
        crowd(&plan.room).filter(|(_, count, _)| (own.saturating_sub(1)..=own).contains(count));
    let change = |size: u32| match crowd {
        Some((index, count, _)) => Change::Size {
            index,
            count: size + count - own,
        },
        None => Change::Crowd(size as usize),
    };
    let is_possible = |size: &u32| {
        *size > own || crowd.is_none() || new_refusals(&plan.room, room, &change(*size)).is_empty()
    };

    let sizes = [own]
        .into_iter()
        .chain(SIZES.into_iter().filter(is_possible));
    let sized = sizes.map(|size| {
        (
            size.into(),
            Variant::new(size.to_string(), counted(size.into(), "node"), change(size)),
        )
    });
    let question = Question::of_sizes(ROOM, "the number of nodes", sized.collect(), own.into())?;
    (crowd.is_some() || own as usize <= FITTED_MAX).then_some(question)
}

fn shape(premise: &Premise) -> Option<Question> {
    let Premise { plan, room, .. } = premise;
    let (index, _, is_joining) = crowd(&plan.room)?;
    let is_possible = |change| new_refusals(&plan.room, room, &change).is_empty();
    let has_shape =
        !is_joining && !room.choice().knows_everybody() && room.members().len() <= FITTED_MAX;
    let change = |shape| Change::Shape { index, shape };
    let shapes = SHAPES.into_iter().filter(|shape| {
        has_shape && *shape != room.topology_of_nodes() && is_possible(change(*shape))
    });
    let variants = [room.topology_of_nodes()]
        .into_iter()
        .chain(shapes)
        .map(|shape| {
            let words = match shape {
                Topology::Random(count) => {
                    format!("a ring and {} each", counted(count.into(), "random link"))
                }
                Topology::Regular(count) => {
                    format!("{} each", counted(count.into(), "random link"))
                }
                _ => Setting::Topology(shape).value(),
            };
            let name = format!("the shape “{words}”");
            Variant {
                short: Setting::Topology(shape).value(),
                ..Variant::new(words, name, change(shape))
            }
        });
    Question::of_choices(ROOM, "the shape".to_owned(), variants.collect())
}
