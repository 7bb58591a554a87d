//! The guide through a visitor's first minute: spread a favourite, block the next one, grow the room, and go on to the crowd.
//!
//! The visitor may do anything between the steps. So the state of a step is read from the run, and a step begins by repairing the room, for
//! example by ending its faults. `page/story/rehearsal.rs` finds the commands for that repair by trying them on a copy of the run. The
//! page's model then applies those commands as if the visitor had typed them.

use serde::{Deserialize, Serialize};

use super::books::{count, of_news};
use super::dare::Dare;
use super::rehearsal::Rehearsal;
use super::{Offer, Situation, Story, favourite, trouble};
use crate::base::english::{counted, grouped};
use crate::base::time::Span;
use crate::command::Command;
use crate::display::news::{Audience, News};
use crate::message::{BookId, NodeId};
use crate::page::action::{Action, PathAction, RoomAction};
use crate::page::room::switches::Rule;
use crate::scenario::file::SCENARIOS;
use crate::simulation::{Simulation, Status};

/// The title for a visitor who types none.
pub(crate) const EXAMPLE_TITLE: &str = "Moby Dick";

/// The fewest people among whom news can be blocked, and the number in the grown room.
const FEW: usize = 5;
const MANY: usize = 60;
/// The number of newcomers that the origin gets as peers when the room grows.
const FRIENDS: usize = 3;

/// The settings on which the steps rely.
const RULES: &str = "set rounds staggered; set repick off; set forget off; set cache 1000; \
    set forward on; set dedup on; set expire on; set versions on";
/// The pace of the first room, and that at which news takes five to ten seconds in the grown one.
const PACE_OF_FEW: &str = "set gossip 6s; latency uniform 700ms..1.1s";
const PACE_OF_MANY: &str = "set topology random 1; set gossip 12s; latency uniform 1.4s..1.8s";
/// A TTL for the grown room, with which the first wave reaches everyone.
const TTL_OF_MANY: u8 = 12;

/// The time after which news that is still on its way is no longer waited for.
const PATIENCE: Span = Span::from_secs(25);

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
        action(PathAction::Step(self as usize))
    }

    pub(crate) fn next(self) -> Self {
        Self::ALL.get(self as usize + 1).copied().unwrap_or(self)
    }

    fn offer(self) -> Offer {
        Offer {
            label: format!("Next: {}", self.label().to_lowercase()),
            action: self.action().into(),
        }
    }
}

pub(crate) fn action(action: PathAction) -> Action {
    Action::Room(RoomAction::Path(action))
}

/// A visitor's place on the path.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Path {
    /// The step in the room. The crowd has a page of its own, after which the grown room has the ending.
    pub step: Step,
    /// The number of commands that the run had when the room was ready for the step.
    since: usize,
    dare: Option<Dare>,
    /// The visitor's favourite, once the first step has been left.
    title: Option<String>,
    /// What was done to get the room ready.
    preparation: String,
    /// The number of people before the room grew, and the hops to the farthest.
    #[serde(default)]
    small_room: Option<(usize, u32)>,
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
    pub(crate) fn act(&mut self, action: &PathAction, run: &Simulation) -> Vec<String> {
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
            PathAction::Open | PathAction::Close | PathAction::Type(_) => {}
        }
        rehearsal.lines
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
        rehearsal.set(RULES);
        let repairs = rehearsal.lines.join("; ");

        if is_growing && rehearsal.run.members().len() < MANY {
            let hops = first_running(&rehearsal.run)
                .and_then(|origin| rehearsal.hops_from(origin).into_iter().max()?);
            self.small_room = hops
                .filter(|hops| *hops > 1)
                .map(|hops| (rehearsal.run.members().len(), hops));
        }
        rehearsal.set(if is_growing {
            PACE_OF_MANY
        } else {
            PACE_OF_FEW
        });
        if is_growing && ttl_before < TTL_OF_MANY {
            rehearsal.give(&format!("set ttl {TTL_OF_MANY}"));
        }
        grow(rehearsal, if is_growing { MANY } else { FEW });
        if let Some(origin) = first_running(&rehearsal.run) {
            rehearsal.clear_the_way(origin);
        }
        if let Some(ttl) = rehearsal.lacking_ttl() {
            rehearsal.give(&format!("set ttl {ttl}"));
        }

        self.preparation = String::new();
        self.since = rehearsal.run.commands().len();
        // The grown room is a new one to the visitor, and has a lesson of its own.
        if is_growing {
            return;
        }

        let mut sentences = Vec::new();
        if !repairs.is_empty() {
            sentences.push(format!("Your changes were undone first, by “{repairs}”."));
        }
        let ttl = rehearsal.run.settings().ttl();
        if ttl > ttl_before {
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
        let line = book.and_then(|(origin, title)| {
            favourite::typed_command(&rehearsal.snapshot(), origin, title)
        });
        // If it is refused, the command bar says why.
        rehearsal.lines.extend(line);
    }

    /// Returns the latest favourite that was given in this step.
    fn news(&self, run: &Simulation) -> Option<News> {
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

    /// Returns the story of the step. `followed` is the owner of the book that is the subject, and `of_room` tells what the room would say
    /// without the path.
    pub(super) fn story(
        &self,
        situation: Situation<'_>,
        followed: Option<NodeId>,
        of_room: impl FnOnce() -> Story,
    ) -> Story {
        let run = situation.run;
        let situation = Situation {
            opening: situation.opening.max(self.since),
            task: None,
            ..situation
        };

        if self.has_stepped_back(run) {
            return of_room();
        }

        // To take a node's peers away is a way to block news.
        let loners = || trouble::loners(situation).filter(|_| self.step != Step::Block);
        if let Some(trouble) = trouble::standstill(situation).or_else(loners) {
            return trouble;
        }

        let attempt = match self.step {
            Step::Block => self.of_dare(situation),
            Step::Crowd => return ending(),
            _ if self.is_left_for(followed, run) => return self.detour(of_room()),
            _ => self.of_spread(situation),
        };
        let Some(mut story) = attempt else {
            return self.invitation(situation, followed, of_room);
        };
        // The dare is always about its own book, but the visitor can choose another one for the picture.
        if story
            .topic
            .zip(followed)
            .is_some_and(|(topic, origin)| topic.origin != origin)
        {
            return self.detour(of_room());
        }

        let last_change = run.commands().last().map(|given| given.moment.at);
        if story.offer.is_none() && last_change.is_some_and(|at| run.now().since(at) > PATIENCE) {
            story.offer = Some(self.fresh_start());
        }
        Story {
            aside: if story.aside.is_empty() {
                self.preparation.clone()
            } else {
                story.aside
            },
            other_offer: None,
            is_attempt: true,
            ..story
        }
    }

    /// Tells how the visitor's favourite spreads; `None` if there is none yet.
    fn of_spread(&self, situation: Situation<'_>) -> Option<Story> {
        let audience = Audience::of(situation.run, self.news(situation.run)?)?;
        let mut story = of_news(situation, &audience);

        let has_reached_all = situation
            .stop(&audience)
            .map_or(audience.is_complete(), |stop| {
                stop.has_reached_all_running()
            });
        story.offer = if has_reached_all && audience.heard > 1 {
            Some(self.step.next().offer())
        } else {
            story.outcome.is_some().then(|| self.fresh_start())
        };

        let is_undisturbed =
            situation.run.commands().len() == self.since + 1 && story.left_out.is_empty();
        if self.step == Step::Grow && is_undisturbed {
            let people = grouped(audience.alive as u64);
            story.lead = format!("Now there are {people} people, each with only a few peers.");
            // The people of the small room may have the same title from the first step.
            story.progress = format!(
                "{} tells {} anew, and {} heard.",
                situation.name(audience.news.origin),
                audience.title,
                count(&audience, "has", "have")
            );
            if let Some((few, hops_of_few)) = self.small_room.filter(|_| audience.is_complete()) {
                tell_growth(&mut story, &audience, few, hops_of_few);
            }
        }
        Some(story)
    }

    /// Returns whether the subject is no longer the favourite that was given in this step, but another book or another question.
    fn is_left_for(&self, followed: Option<NodeId>, run: &Simulation) -> bool {
        self.news(run).is_some_and(|news| match followed {
            Some(origin) => origin != news.origin,
            None => run.doubt().is_some() || !run.tells_favourites(),
        })
    }

    /// Returns the room's story after the visitor has changed the subject. It leads on to the next step, unless it has a remedy.
    fn detour(&self, mut story: Story) -> Story {
        let has_remedy = story.is_trouble || !story.left_out.is_empty();
        if !has_remedy {
            story.offer = Some(self.step.next().offer());
        }
        story
    }

    /// Tells how the attempt to block goes; `None` if the run has left it behind.
    fn of_dare(&self, situation: Situation<'_>) -> Option<Story> {
        situation.run.commands().get(self.since..)?;
        let endings = [again("Try again"), Step::Grow.offer()];
        let mut story = self.dare?.story(situation, endings.map(Some))?;

        // A schedule would undo whatever single remedy the dare offers.
        if !situation.run.schedules().all().is_empty() && story.outcome.is_none() {
            story.offer = Some(self.fresh_start());
        }
        Some(story)
    }

    /// Returns the story before an attempt: the room's if the visitor has done something else, with the way back to the path.
    fn invitation(
        &self,
        situation: Situation<'_>,
        followed: Option<NodeId>,
        of_room: impl FnOnce() -> Story,
    ) -> Story {
        let run = situation.run;
        if self.step != Step::Spread && run.commands().len() < self.since {
            // The visitor has undone the step, or gone back in time.
            return Story {
                offer: Some(self.step.offer()),
                ..of_room()
            };
        }
        if self.step != Step::Spread {
            return Story {
                offer: Some(self.fresh_start()),
                ..of_room()
            };
        }

        let name = first_running(run).or(run.members().ids().first().copied());
        let name = name.map_or("someone".to_owned(), |id| situation.name(id));
        let offer = Some(Offer {
            label: format!("Tell {name}"),
            action: action(PathAction::Tell(String::new())).into(),
        });

        if situation.last_command().is_some() || situation.is_about_book {
            return Story { offer, ..of_room() };
        }
        // The picture begins with one story.
        let first = run.members().ids().first().copied();
        let owner = followed
            .or(first)
            .filter(|_| !situation.is_about_everything);
        Story {
            lead: format!("Give {name} your favourite book."),
            offer,
            is_attempt: true,
            topic: owner.and_then(|owner| News::newest(run, owner)),
            ..Story::default()
        }
    }

    /// Offers the step from its beginning, in a repaired room.
    fn fresh_start(&self) -> Offer {
        let label = "Repair the room, and try again";
        if self.step != Step::Block {
            return again(label);
        }

        Offer {
            label: label.to_owned(),
            action: Step::Block.action().into(),
        }
    }
}

/// Returns the story after the last step.
fn ending() -> Story {
    let empty_room = SCENARIOS.iter().position(|it| it.slug == "empty-room");
    Story {
        lead: "That is gossip: each tells a few, and a crowd finds out.".to_owned(),
        offer: Some(Offer {
            label: "Back to five people".to_owned(),
            action: Step::Spread.action().into(),
        }),
        other_offer: empty_room.map(|index| Offer {
            label: "Build your own room".to_owned(),
            action: Action::Scenario(index).into(),
        }),
        is_attempt: true,
        ..Story::default()
    }
}

/// Ends the story of the grown room with its lesson: many more people need only a few more hops.
///
/// `few` is the number of people before the room grew, and `hops_of_few` the hops to the farthest of them.
fn tell_growth(story: &mut Story, audience: &Audience, few: usize, hops_of_few: u32) {
    let hops = audience
        .hearers()
        .map(|(_, hearing)| hearing.hops)
        .max()
        .unwrap_or(0);
    let times = audience.alive / few;
    let more = hops.saturating_sub(hops_of_few);
    if times < 2 || more == 0 {
        return;
    }

    let about = if audience.alive.is_multiple_of(few) {
        ""
    } else {
        "Over "
    };
    story.lead = format!(
        "{about}{times} times the people, and only {}.",
        counted(more.into(), "more hop")
    );
    story.outcome = Some(format!(
        "Everyone has heard after {hops} hops. Among {few} people, {hops_of_few} were enough."
    ));
}

fn again(label: &str) -> Offer {
    Offer {
        label: label.to_owned(),
        action: action(PathAction::Again).into(),
    }
}

fn first_running(run: &Simulation) -> Option<NodeId> {
    let mut members = run.members().iter();
    members.find_map(|(id, member)| (member.status == Status::Up).then_some(id))
}

/// Adds people up to a number, and makes some of them peers of the first node.
fn grow(rehearsal: &mut Rehearsal, people: usize) {
    let present = rehearsal.run.members().len();
    if present >= people {
        return;
    }
    rehearsal.give(&format!("new {}", people - present));

    let nodes = &rehearsal.snapshot().nodes;
    let apart = (people - present) / FRIENDS;
    if apart > 1 {
        for friend in nodes.iter().skip(present).step_by(apart).take(FRIENDS) {
            rehearsal.give(&format!("link {} {}", nodes[0].name, friend.name));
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
