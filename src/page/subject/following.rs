//! Following one piece of news through the room: which news it is, and where the nodes sit meanwhile.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::prospect::{Prospects, Stop};
use crate::analysis::news::{Audience, News};
use crate::analysis::snapshot::titles::{Titles, titled, ttl_matters, ttl_titles};
use crate::analysis::snapshot::{Snapshot, Status};
use crate::base::text::isolated;
use crate::base::time::Span;
use crate::draw::labels::notes::{Meaning, NoteLine, TITLED_MAX};
use crate::draw::layout::PLANNED_MAX;
use crate::draw::layout::rings::Rings;
use crate::draw::people::{WHOLE_TITLE_LETTERS, colours};
use crate::message::{BookId, NodeId};
use crate::simulation::Simulation;

/// The most nodes among which all news can be watched at once. Larger rooms follow one piece by default.
pub(crate) const UNFOLLOWED_MAX: usize = 12;

/// The longest wait for the first node's favourite to leave, and the number of nodes among which an earlier one is looked for.
const PATIENCE: Span = Span::from_secs(1);
const CANDIDATES_MAX: usize = 64;

/// What the user has chosen to follow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) enum Choice {
    /// In a small room the news that the caption is about, in a large one the latest change.
    #[default]
    Automatic,
    News(News),
    Everything,
    /// The favourite of a node, whichever that is by now.
    BookOf(NodeId),
}

impl Choice {
    /// Returns whether it is one book, which then comes before the question of who is alive.
    pub(crate) fn is_book(self) -> bool {
        matches!(self, Self::News(_) | Self::BookOf(_))
    }
}

/// The news that is followed, as the page shows it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Followed {
    pub audience: Audience,
    /// The title that each node believes; empty in a crowd.
    pub beliefs: Vec<Option<NoteLine>>,
    /// The links that it has crossed and could still cross, as indexes of teller and hearer.
    pub ways: Vec<(usize, usize)>,
    /// The colour of its origin.
    pub colour: usize,
    /// `None` if the nodes stay where they are.
    pub rings: Option<Rc<Rings>>,
    /// Why it goes no further, once that is so.
    pub stop: Option<Rc<Stop>>,
}

impl Followed {
    /// Returns it for a room whose nodes stay where they are.
    pub(crate) fn of(run: &Simulation, audience: Audience, prospects: &Prospects) -> Self {
        let ids = run.members().ids();
        let ports = ids.iter().map(|id| id.port().unwrap_or_default());
        let named = if ids.len() <= PLANNED_MAX { ids } else { &[] };
        Self {
            beliefs: named
                .iter()
                .map(|id| belief(run, *id, audience.news))
                .collect(),
            colour: colours(ports.take(audience.origin + 1))[audience.origin],
            ways: audience
                .ways()
                .filter(|&(from, to)| is_open(run, ids[from], ids[to]))
                .collect(),
            rings: None,
            stop: prospects.stop(run, &audience),
            audience,
        }
    }
}

/// Returns whether a link can carry a message now. The picture shows a broken link as broken, whatever has once crossed it.
fn is_open(run: &Simulation, from: NodeId, to: NodeId) -> bool {
    let are_running = [from, to]
        .iter()
        .all(|id| run.status_of(*id) == Some(Status::Up));
    // Where peers come and go by themselves, a former link still tells who told whom. But it would hide a gap in an overlay that is the
    // room's subject.
    let is_unlinked = || {
        let config = run.choice();
        let has_strangers =
            config.about_membership().writes_to_strangers || config.about().writes_to_strangers;
        let is_about_overlay = run
            .chosen_protocol()
            .is_some_and(|entry| entry.about.has_partial_views());
        (!has_strangers || is_about_overlay) && !run.can_tell(from, to) && !run.can_tell(to, from)
    };
    are_running && run.can_cross(from, to) && !is_unlinked()
}

/// Returns the title that a node takes for the favourite of the followed book's owner; `None` if it has heard of none.
pub(crate) fn belief(run: &Simulation, holder: NodeId, followed: News) -> Option<NoteLine> {
    let newest = News::newest(run, followed.origin)?;
    let believed = if holder == followed.origin {
        newest
    } else {
        let row = run
            .members()
            .get(holder)?
            .node
            .books()
            .get(followed.origin)
            .filter(|row| row.version > 0)?;
        News {
            version: row.version,
            book: row.book,
            ..newest
        }
    };

    let title = isolated(run.directory().title(believed.book));
    let (meaning, flaw) = if believed.version < newest.version {
        (Meaning::WrongTitle, Some("old"))
    } else if believed != newest {
        (Meaning::WrongTitle, Some("false"))
    } else if believed == followed {
        (Meaning::Heard, None)
    } else {
        (Meaning::OtherTitle, None)
    };

    // Beside many people, titles would hide the links, and seem to be a neighbour's.
    let is_long = flaw.is_none() && title.chars().count() > WHOLE_TITLE_LETTERS;
    let titled_max = if is_long { TITLED_MAX - 2 } else { TITLED_MAX };
    let is_brief = run.members().len() > titled_max && holder != followed.origin;
    let text = match (flaw, is_brief) {
        _ if believed.book == newest.book && believed.version > newest.version => {
            "version too high".to_owned()
        }
        (Some(_), _) if believed.book == newest.book => "old version".to_owned(),
        (Some(flaw), false) => format!("{flaw}: {title}"),
        (Some(flaw), true) => format!("{flaw} book"),
        (None, false) if believed.book == BookId::GONE => "book deleted".to_owned(),
        (None, false) if holder == followed.origin => format!("likes {title}"),
        (None, false) => title.to_string(),
        (None, true) => return None,
    };
    Some(NoteLine { text, meaning })
}

/// What has happened since the last update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cue {
    /// Time has passed.
    Time,
    /// The followed news has settled, and the user had time to see that.
    Settled,
    /// The user has given the run's last command.
    Command,
}

/// Decides what is followed.
#[derive(Debug, Default)]
pub(crate) struct Follower {
    pub choice: Choice,
    pub prospects: Prospects,
    followed: Option<Rc<Followed>>,
    /// The news of the caption, while a small room follows nothing else.
    captioned: Option<Rc<Followed>>,
    /// The owner of the book that was followed automatically when the run was left.
    resumed: Option<NodeId>,
    /// The links for which the rings were made.
    links: Rc<Vec<(usize, usize, bool)>>,
}

impl Follower {
    pub(crate) fn followed(&self) -> Option<&Rc<Followed>> {
        self.followed.as_ref()
    }

    /// Returns the news that the picture shows.
    pub(crate) fn pictured(&self) -> Option<&Rc<Followed>> {
        self.followed.as_ref().or(self.captioned.as_ref())
    }

    /// Returns whether the picture goes by the caption, and not the caption by what is followed.
    pub(crate) fn goes_by_caption(&self) -> bool {
        self.choice == Choice::Automatic && self.followed.is_none()
    }

    /// Lets the picture show the news that the caption is about.
    pub(crate) fn set_captioned(&mut self, run: &Simulation, news: Option<News>) {
        let audience = news.and_then(|news| Audience::of(run, news));
        let captioned = audience.map(|audience| Followed::of(run, audience, &self.prospects));
        if self.captioned.as_deref() != captioned.as_ref() {
            self.captioned = captioned.map(Rc::new);
        }
    }

    /// Forgets what was followed automatically, because the run has jumped in time.
    pub(crate) fn forget(&mut self) {
        self.prospects = Prospects::default();
        self.followed = None;
    }

    /// Lets the next update go on with a node's book, if it chooses one automatically.
    pub(crate) fn resume(&mut self, origin: Option<NodeId>) {
        self.resumed = origin;
    }

    /// Reads the run again.
    pub(crate) fn update(&mut self, run: &Simulation, snapshot: &Snapshot, cue: Cue) {
        let is_idle = match self.choice {
            Choice::Automatic => {
                snapshot.nodes.len() <= UNFOLLOWED_MAX
                    || run.is_about_members()
                    || run.news_question().has_one_answer()
                    || run
                        .doubt()
                        .is_some_and(|doubt| doubt.status != Some(Status::Up))
            }
            Choice::News(_) | Choice::BookOf(_) => false,
            Choice::Everything => true,
        };
        if is_idle || !run.tells_favourites() {
            self.followed = None;
        } else {
            self.follow(run, snapshot, cue);
        }
        self.resumed = None;
    }

    fn follow(&mut self, run: &Simulation, snapshot: &Snapshot, cue: Cue) {
        let news = match self.choice {
            Choice::News(news) => Some(news).filter(|news| has_happened(run, *news)),
            Choice::BookOf(origin) => News::newest(run, origin),
            Choice::Automatic | Choice::Everything => self.automatic(run, cue),
        };
        if news.is_none() && self.choice.is_book() {
            self.choice = Choice::Automatic;
            return self.update(run, snapshot, cue);
        }
        let audience = news.and_then(|news| Audience::of(run, news));
        let Some(audience) = audience.filter(|audience| audience.alive > 0) else {
            self.followed = None;
            return;
        };
        let mut followed = Followed::of(run, audience, &self.prospects);
        followed.rings = self.rings(&followed.audience, snapshot, cue, followed.stop.as_ref());
        if self.followed.as_deref() != Some(&followed) {
            self.followed = Some(Rc::new(followed));
        }
    }

    /// Stays with an origin until its news has settled, and then moves on only to newer news. News that has stopped keeps its cause
    /// and remedy in sight, unless somebody picks another favourite.
    fn automatic(&self, run: &Simulation, cue: Cue) -> Option<News> {
        let members = run.members();
        let alive = members
            .iter()
            .filter(|(_, member)| member.status != Status::Dead);
        let current = self
            .followed
            .as_ref()
            .map(|it| it.audience.news.origin)
            .or(self.resumed);
        let Some((origin, member)) = current.and_then(|id| Some((id, members.get(id)?))) else {
            return usual_news(run);
        };
        let has_stopped = self.followed.as_ref().is_some_and(|it| it.stop.is_some());
        let is_changed = |id| News::newest(run, id).is_some_and(|news| news.version > 1);
        let newer = alive.filter(|(id, other)| {
            cue == Cue::Settled
                && other.node.picked_at() > member.node.picked_at()
                && (!has_stopped || is_changed(*id))
        });
        let latest = newer.max_by_key(|(_, other)| other.node.picked_at());
        News::newest(run, latest.map_or(origin, |(id, _)| id))
    }

    /// Returns the rings. Nodes keep their seats while the news spreads, even if the protocol changes their links. Once its TTL has
    /// run out, they sit by the ways that a flood can take, so that a ring shows where it ends.
    fn rings(
        &mut self,
        audience: &Audience,
        snapshot: &Snapshot,
        cue: Cue,
        stop: Option<&Rc<Stop>>,
    ) -> Option<Rc<Rings>> {
        let spent = stop.filter(|stop| stop.ttl().is_some());
        let count = snapshot.nodes.len();
        let links = &snapshot.links;
        let is_same = |it: &&Rc<Followed>| {
            let before = &it.audience;
            (before.news, before.origin, before.hearings.len())
                == (audience.news, audience.origin, count)
        };
        if let Some(before) = self.followed.as_ref().filter(is_same) {
            let is_unfinished = before
                .rings
                .as_ref()
                .is_some_and(|rings| rings.has_unlinked)
                && audience.heard <= 1;
            let has_run_out = spent.is_some() && spent != before.stop.as_ref();
            if !has_run_out
                && (Rc::ptr_eq(&self.links, links) || !(is_unfinished || cue == Cue::Command))
            {
                return before.rings.clone();
            }
        }
        self.links = Rc::clone(links);
        if count <= PLANNED_MAX
            || snapshot.choice.knows_everybody()
            || links.len() >= count * (count - 1) / 2
        {
            return None;
        }
        let rings = match spent {
            None => Rings::around(audience.origin, count, links),
            Some(_) => {
                let ways = links
                    .iter()
                    .flat_map(|&(a, b, is_mutual)| [Some((a, b)), is_mutual.then_some((b, a))]);
                let ways = ways
                    .flatten()
                    .filter(|(from, _)| snapshot.nodes[*from].status == Status::Up);
                Rings::along(audience.origin, count, ways)
            }
        };
        Some(Rc::new(rings)).filter(|rings| rings.are_readable())
    }
}

/// Returns the titles in the playground, which may follow the news of one origin. Rumors show their TTL where it matters.
pub(crate) fn playground_titles(run: &Simulation, followed: Option<NodeId>) -> Titles {
    let count = run.members().len();
    let has_ttl = ttl_matters(run);
    match followed {
        // The menu above the picture names the book.
        Some(origin) if has_ttl && count <= PLANNED_MAX => ttl_titles(run, origin),
        Some(_) if count > UNFOLLOWED_MAX => Titles::new(),
        _ => titled(run, followed, has_ttl),
    }
}

/// Returns the news that a large room follows if nobody has chosen any.
pub(crate) fn usual_news(run: &Simulation) -> Option<News> {
    News::last_changed(run).or_else(|| first_to_leave(run))
}

/// Returns the first living node's favourite, unless that would keep the user waiting: then the one that is ahead, or leaves first.
fn first_to_leave(run: &Simulation) -> Option<News> {
    let alive = run
        .members()
        .iter()
        .filter(|(_, member)| member.status != Status::Dead);
    let mut favourites = alive
        .take(CANDIDATES_MAX)
        .filter_map(|(id, _)| News::newest(run, id))
        .peekable();
    let wait = |news: &News| {
        news.wait(run)
            .filter(|_| run.coverage().holders(news.origin) <= 1)
    };
    let first = *favourites.peek()?;
    if wait(&first).is_none_or(|wait| wait <= PATIENCE) {
        return Some(first);
    }
    let running = favourites.filter(|news| {
        run.members()
            .get(news.origin)
            .is_some_and(|member| member.status == Status::Up)
    });
    running.min_by_key(wait)
}

/// Returns whether news exists at this point of the run: the user may have gone back before it.
fn has_happened(run: &Simulation, news: News) -> bool {
    let is_past = News::newest(run, news.origin)
        .is_some_and(|newest| newest == news || newest.version > news.version);
    is_past || Audience::of(run, news).is_some_and(|audience| audience.heard > 0)
}

#[cfg(test)]
mod tests;
