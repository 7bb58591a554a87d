//! The guide through a visitor's first minute: spread a favourite, block the next one, grow the room, and go on to the crowd.
//!
//! The visitor may do anything between the steps. So the state of a step is read from the run, and a step begins by repairing the room, for
//! example by ending its faults. `page/room/rehearsal.rs` finds the commands for that repair by trying them on a copy of the run. The
//! page's model then applies those commands as if the visitor had typed them.

use serde::{Deserialize, Serialize};

use crate::analysis::news::News;
use crate::base::time::Span;
use crate::command::{Command, Setting};
use crate::message::{BookId, NodeId};
use crate::network::Latency;
use crate::network::topology::Topology;
use crate::page::action::Action;
use crate::page::first_minute::action::PathAction;
use crate::page::room::favourite;
use crate::page::room::rehearsal::Rehearsal;
use crate::page::rules::switches::Rule;
use crate::page::subject::dare::Dare;
use crate::protocol::settings::{
    CACHE, DEDUP, EXPIRE, FORGET, FORWARD, REPICK, ROUNDS, SettingId, TTL, VERSIONS,
};
use crate::simulation::{Simulation, Status};

/// The title for a visitor who types none.
pub(crate) const EXAMPLE_TITLE: &str = "Moby Dick";

/// The fewest people among whom news can be blocked, and the number in the grown room.
const FEW: usize = 5;
const MANY: usize = 60;
/// The number of newcomers that the origin gets as peers when the room grows.
const FRIENDS: usize = 3;

/// The settings whose usual values the steps rely on.
const RULES: [SettingId; 8] = [
    ROUNDS, REPICK, FORGET, CACHE, FORWARD, DEDUP, EXPIRE, VERSIONS,
];
/// A TTL for the grown room, with which the first wave reaches everyone.
const TTL_OF_MANY: u8 = 12;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
pub(crate) enum Step {
    #[default]
    Spread,
    Block,
    Grow,
    Crowd,
}

impl Step {
    pub(crate) const ALL: [Self; 4] = [Self::Spread, Self::Block, Self::Grow, Self::Crowd];

    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Spread => "Spread it",
            Self::Block => "Block it",
            Self::Grow => "Grow it",
            Self::Crowd => "A crowd",
        }
    }

    /// Returns the action that begins it.
    pub(crate) fn action(self) -> Action {
        Action::Path(PathAction::Step(self as usize))
    }

    pub(crate) fn next(self) -> Self {
        Self::ALL.get(self as usize + 1).copied().unwrap_or(self)
    }
}

/// A visitor's place on the path.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Path {
    /// The step in the room. The crowd has a page of its own, after which the grown room has the ending.
    pub step: Step,
    /// The number of commands that the run had when the room was ready for the step.
    pub since: usize,
    pub dare: Option<Dare>,
    /// The visitor's favourite, once the first step has been left.
    title: Option<String>,
    /// What was done to get the room ready.
    pub preparation: String,
    /// The number of people before the room grew, and the hops to the farthest.
    #[serde(default)]
    pub small_room: Option<(usize, u32)>,
}

impl Path {
    /// Returns the path at its beginning, in a run as it is now.
    pub(crate) fn new(run: &Simulation) -> Self {
        Self {
            since: run.commands().len(),
            ..Self::default()
        }
    }

    /// Returns the path at its beginning in another run, with the visitor's favourite.
    pub(crate) fn moved_to(self, run: &Simulation) -> Self {
        Self {
            title: self.title,
            ..Self::new(run)
        }
    }

    pub(crate) fn title(&self) -> &str {
        self.title.as_deref().unwrap_or(EXAMPLE_TITLE)
    }

    /// Goes on, and returns the commands to give.
    pub(crate) fn act(&mut self, action: &PathAction, run: &Simulation) -> Vec<Command> {
        let news = self
            .news(run)
            .filter(|news| self.step == Step::Spread && news.book != BookId::GONE);
        let title_of = |news: News| run.directory().title(news.book).to_string();
        self.title = news.map(title_of).or(self.title.take());

        let mut rehearsal = Rehearsal::of(run);
        match action {
            PathAction::Tell(title) => {
                let typed = Some(title.trim().to_owned()).filter(|title| !title.is_empty());
                self.title = typed;
                self.step = Step::Spread;
                self.preparation.clear();
                if first_running(run).is_none() {
                    self.prepare(&mut rehearsal);
                }
                self.tell(&mut rehearsal, None);
            }
            PathAction::Again if self.step == Step::Block => self.dare_again(&mut rehearsal),
            PathAction::Again => {
                self.prepare(&mut rehearsal);
                self.tell(
                    &mut rehearsal,
                    news.map(|news| (news.origin, title_of(news))),
                );
            }
            PathAction::Step(index) => self.begin(Step::ALL.get(*index).copied(), &mut rehearsal),
            PathAction::Open | PathAction::Opened | PathAction::Close | PathAction::Type(_) => {}
        }
        rehearsal.given
    }

    fn begin(&mut self, step: Option<Step>, rehearsal: &mut Rehearsal) {
        match step {
            Some(Step::Spread) => *self = std::mem::take(self).moved_to(&rehearsal.run),
            Some(Step::Block) => {
                self.step = Step::Block;
                self.prepare(rehearsal);
                self.dare = farthest_dare(rehearsal);
            }
            Some(Step::Grow) => {
                self.step = Step::Grow;
                self.prepare(rehearsal);
                self.tell(rehearsal, None);
            }
            Some(Step::Crowd) if self.step == Step::Grow => {
                self.step = Step::Crowd;
                self.since = rehearsal.run.commands().len();
            }
            Some(Step::Crowd) | None => {}
        }
    }

    /// Keeps the blocks that the visitor has made, unless one of the two people has left.
    fn dare_again(&mut self, rehearsal: &mut Rehearsal) {
        let run = &rehearsal.run;
        let again = self.dare.and_then(|dare| {
            run.members().get(dare.outsider)?;
            let before = News::newest(run, dare.before.origin)?;
            Some(Dare { before, ..dare })
        });
        if again.is_none() {
            return self.begin(Some(Step::Block), rehearsal);
        }

        self.dare = again;
        self.since = run.commands().len();
        self.preparation.clear();
    }

    /// Gets the room ready for the step: enough people, and a way from the first to all others.
    fn prepare(&mut self, rehearsal: &mut Rehearsal) {
        let is_growing = self.step == Step::Grow;
        let ttl_before = rehearsal.run.settings().ttl();

        rehearsal.end_faults();
        rehearsal.use_first_protocols();
        for setting in RULES {
            rehearsal.set(Command::set(setting, setting.info().usual));
        }
        let has_repairs = !rehearsal.given.is_empty();

        if is_growing && rehearsal.run.members().len() < MANY {
            let hops = first_running(&rehearsal.run)
                .and_then(|origin| rehearsal.hops_from(origin).into_iter().max()?);
            self.small_room = hops
                .filter(|hops| *hops > 1)
                .map(|hops| (rehearsal.run.members().len(), hops));
        }
        for command in pace(is_growing) {
            rehearsal.set(command);
        }
        if is_growing && ttl_before < TTL_OF_MANY {
            rehearsal.give(Command::set(TTL, TTL_OF_MANY));
        }
        grow(rehearsal, if is_growing { MANY } else { FEW });
        if let Some(origin) = first_running(&rehearsal.run) {
            rehearsal.clear_the_way(origin);
        }
        if let Some(ttl) = rehearsal.lacking_ttl() {
            rehearsal.give(Command::set(TTL, ttl));
        }

        self.since = rehearsal.run.commands().len();

        let mut sentences = Vec::new();
        if has_repairs {
            sentences.push("Your changes were undone first.".to_owned());
        }
        let ttl = rehearsal.run.settings().ttl();
        // The grown room has a lesson of its own.
        if ttl > ttl_before && !is_growing {
            sentences.push(format!(
                "So that it reaches everyone, news may now take {ttl} hops: that is its TTL."
            ));
        }
        self.preparation = sentences.join(" ");
    }

    /// Gives a node a title, or else the first running node the visitor's favourite.
    fn tell(&mut self, rehearsal: &mut Rehearsal, book: Option<(NodeId, String)>) {
        self.since = rehearsal.run.commands().len();

        let book = book.or_else(|| Some((first_running(&rehearsal.run)?, self.title().to_owned())));
        let command = book.and_then(|(origin, title)| {
            favourite::with_title(&rehearsal.snapshot(), origin, title)
        });
        // If it is refused, the command bar says why.
        rehearsal.given.extend(command);
    }

    /// Returns the latest favourite that was given in this step.
    pub(crate) fn news(&self, run: &Simulation) -> Option<News> {
        let mut given = run.commands().get(self.since..)?.iter().rev();
        given.find_map(|given| News::changed_by(run, &given.command))
    }

    /// Returns whether the visitor has left the step for something else than a new favourite. The room then tells its own story.
    /// While news is to be blocked, only new people and flooding's switches are something else.
    pub(crate) fn has_stepped_back(&self, run: &Simulation) -> bool {
        let mut given = run
            .commands()
            .iter()
            .skip(self.since)
            .map(|given| &given.command);
        match self.step {
            Step::Spread | Step::Grow => {
                given.any(|command| !matches!(command, Command::Book { .. }))
            }
            Step::Block => {
                let commands = run.commands();
                let has_switched = (self.since..commands.len())
                    .any(|index| Rule::switched_by_last(&commands[..=index]).is_some());
                has_switched
                    || given.any(|it| matches!(it, Command::New { .. } | Command::NewMany { .. }))
            }
            Step::Crowd => given.next().is_some(),
        }
    }

    /// Returns whether the subject is no longer the favourite that was given in this step, but another book or another question.
    pub(crate) fn is_left_for(&self, followed: Option<NodeId>, run: &Simulation) -> bool {
        self.news(run).is_some_and(|news| match followed {
            Some(origin) => origin != news.origin,
            None => run.doubt().is_some() || !run.tells_favourites(),
        })
    }
}

pub(crate) fn first_running(run: &Simulation) -> Option<NodeId> {
    let mut members = run.members().iter();
    members.find_map(|(id, member)| (member.status == Status::Up).then_some(id))
}

/// Returns the commands for the pace of the first room, or for that at which news takes five to ten seconds in the grown one.
fn pace(is_grown: bool) -> Vec<Command> {
    let latency = |min, max| {
        Command::latency(Latency::Uniform {
            min: Span::from_millis(min),
            max: Span::from_millis(max),
        })
    };
    if is_grown {
        vec![
            Command::Set(Setting::Topology(Topology::Random(1))),
            Command::set_gossip(Span::from_secs(12)),
            latency(1_400, 1_800),
        ]
    } else {
        vec![Command::set_gossip(Span::from_secs(6)), latency(700, 1_100)]
    }
}

/// Adds people up to a number, and makes some of them peers of the first node.
fn grow(rehearsal: &mut Rehearsal, people: usize) {
    let present = rehearsal.run.members().len();
    if present >= people {
        return;
    }
    rehearsal.give(Command::new_nodes((people - present) as u32));

    let nodes = &rehearsal.snapshot().nodes;
    let apart = (people - present) / FRIENDS;
    if apart > 1 {
        for friend in nodes.iter().skip(present).step_by(apart).take(FRIENDS) {
            rehearsal.give(Command::Link(nodes[0].by_name(), friend.by_name()));
        }
    }
}

/// Returns the dare to keep the first node's news from the node that is farthest away.
fn farthest_dare(rehearsal: &Rehearsal) -> Option<Dare> {
    let run = &rehearsal.run;
    let origin = first_running(&rehearsal.run)?;
    let others = run.members().ids().iter().zip(rehearsal.hops_from(origin));
    let (outsider, _) = others.max_by_key(|(_, hops)| *hops)?;

    Some(Dare {
        before: News::newest(run, origin)?,
        outsider: *outsider,
    })
}

#[cfg(test)]
mod tests;
