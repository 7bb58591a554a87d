//! The typed facts from which a caption is made.

use std::rc::Rc;

use super::parts::Button;
use crate::analysis::news::{Audience, News};
use crate::analysis::question::QuestionView;
use crate::analysis::snapshot::Snapshot;
use crate::base::english::{capital, counted, listed};
use crate::command::Command;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::first_minute::path::{Path, Step};
use crate::page::subject::Subject;
use crate::page::subject::actions::Actions;
use crate::page::subject::case::Case;
use crate::page::subject::dare::Dare;
use crate::page::subject::following::Choice;
use crate::page::subject::prospect::{Prospects, Stop};
use crate::page::subject::showcase::Progress;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;

/// What only the page knows.
#[derive(Default)]
pub(crate) struct PageFacts<'a> {
    pub is_playing: bool,
    pub work: Option<Work>,
    pub notice: Option<Notice>,
    /// The run stands at its start.
    pub opening: Option<Opening<'a>>,
    /// What the room is about, until the visitor changes it.
    pub premise: Option<String>,
    pub halt: Option<Halt>,
    /// The label of the button that opens the visitor's stored run.
    pub stored_run: Option<&'a str>,
    /// The sentence of an exercise's judge about the room as it is now.
    pub ruling: Option<&'a str>,
    /// What the scenario asks the visitor to try, until that is done.
    pub task: Option<Button>,
    /// The scenario, if it is that of a protocol.
    pub showcase: Option<Showcase>,
    /// That scenario is a part of a lesson plan. This is the run at its beginning.
    pub lecture: Option<&'a Simulation>,
    /// The button to the next part of a lesson plan.
    pub next_part: Option<Button>,
    /// The first minute, while its steps are in sight.
    pub path: Option<&'a Path>,
    /// An exercise's own judge rules on the answers, so the caption does not.
    pub is_under_judge: bool,
    /// The editor is in sight, and says itself what a script lacks.
    pub is_beside_editor: bool,
    /// The cards show how far it is to each node's next round.
    pub has_round_bars: bool,
}

/// A sentence that comes from elsewhere, and is never cut.
pub(crate) enum Notice {
    /// Why something was refused, where the command bar cannot say it.
    Refusal(String),
    /// The log's sentence about the event to which the visitor has stepped.
    Event(String),
}

/// Something long that the page is doing: opening a file or a link, or going to another time.
pub(crate) struct Work {
    pub sentence: String,
    /// It waits for the visitor's consent to go on.
    pub asks: bool,
    /// The label and the action of the button that stops it.
    pub stop: (&'static str, Action),
}

/// The texts with which a scenario or a file begins.
pub(crate) struct Opening<'a> {
    pub title: &'a str,
    pub text: String,
    /// Notes on how the file was read.
    pub notes: &'a [String],
}

/// A paused state from which the visitor may not see how to go on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Halt {
    /// The run stands where a shared recording ends.
    RecordingEnds,
    /// The same, and the visitor has not used the site before.
    FirstSight,
    /// The visitor has changed the room, and no time has passed yet.
    NotStarted,
    /// The visitor has gone back to the start of a room that they have built.
    Rewound,
}

/// What a rule can read. `action.rs` adds `action`, the sentence about the last action.
pub(crate) struct Facts<'a> {
    /// The simulation, with its `settings()`, its `members()` and its protocol, `choice()`.
    pub run: &'a Simulation,
    /// The room as the page draws it, with its counts and its lists of faults and schedules.
    pub(super) snapshot: &'a Snapshot,
    /// The commands that were given since the subject was chosen.
    pub(super) actions: Actions<'a>,
    pub(super) page: PageFacts<'a>,
    /// What the visitor follows or attempts.
    pub(super) subject: &'a Subject,
    /// The diagnoses and the rehearsals on copies of the run. Each is made when a rule first asks for it, and then kept for a while.
    pub(super) prospects: &'a Prospects,
    /// Who has heard the book that the room follows.
    pub(super) followed: Option<&'a Audience>,
    /// The same, or else who has heard the latest new favourite, while that matters.
    pub(super) book: Option<Audience>,
    /// The room's question, if it is not about books: who is alive, an average, a set.
    pub(super) question: Option<QuestionView>,
    /// How far the visitor has come in a showcase; `None` in free play, which begins with a command that its text does not cover.
    pub(super) showcase_progress: Option<Progress>,
    pub(super) dare: Option<Dare>,
    /// The staged case, while it runs.
    pub(super) case: Option<&'a Case>,
}

impl<'a> Facts<'a> {
    /// Collects the facts. The first minute and a change of protocol each take the scenario's task away.
    pub(crate) fn gather(
        actions: Actions<'a>,
        snapshot: &'a Snapshot,
        subject: &'a Subject,
        mut page: PageFacts<'a>,
    ) -> Self {
        let run = actions.run;
        let progress = Progress::of(page.showcase, actions).filter(|_| subject.dare.is_none());
        // A task belongs to the protocol of its scenario.
        if actions
            .of_visitor()
            .any(|given| matches!(given.command, Command::Protocol(_)))
            && !run.tells_favourites()
        {
            page.task = None;
        }
        let mut actions = actions.since(subject.chosen_after);
        if let Some(path) = page.path {
            actions = actions.since(path.since);
            page.task = None;
        }

        let followed = subject.followed().map(|it| &it.audience);
        let book = match subject.choice() {
            _ if followed.is_some() || !run.tells_favourites() => followed.cloned(),
            Choice::Everything => None,
            // A scenario may give its first book while it sets the room up.
            Choice::Automatic if page.path.is_none() && page.showcase.is_none() => {
                latest_change(run, 0)
            }
            _ => latest_change(run, actions.first_mentioned),
        };
        let dare = subject.dare.filter(|dare| dare.fits(run));

        Self {
            run,
            snapshot,
            actions,
            subject,
            prospects: subject.prospects(),
            followed,
            book,
            question: QuestionView::of_subject(run, subject.is_about_book()),
            showcase_progress: progress,
            dare: dare.or_else(|| dare_of_step(run, page.path?, followed)),
            case: subject
                .cases
                .running_in(run)
                .filter(|_| actions.last().is_some()),
            page,
        }
    }

    /// Returns the first minute, unless the visitor has left its step for something else.
    pub(super) fn path(&self) -> Option<&'a Path> {
        self.page
            .path
            .filter(|path| !path.has_stepped_back(self.run))
    }

    /// Returns whether the visitor has made all books at once the subject.
    pub(super) fn is_about_everything(&self) -> bool {
        self.subject.choice() == Choice::Everything
    }

    /// Returns why a book has stopped spreading, if it has.
    pub(super) fn stop(&self, audience: &Audience) -> Option<Rc<Stop>> {
        self.prospects.stop(self.run, audience)
    }

    pub(super) fn name(&self, id: NodeId) -> String {
        capital(&self.run.directory().label(id))
    }

    /// Returns some people as the subject of a verb: "Ada is", "Ada and Tod are", "Ada and 9 others are".
    pub(super) fn names_with(&self, people: &[NodeId], singular: &str, plural: &str) -> String {
        let verb = if people.len() > 1 { plural } else { singular };
        format!("{} {verb}", capital(&self.names(people)))
    }

    /// Returns a list of up to three names, or else the first name and the number of the others.
    pub(super) fn names(&self, people: &[NodeId]) -> String {
        match people {
            [first, others @ ..] if others.len() > 2 => {
                format!(
                    "{} and {}",
                    self.name(*first),
                    counted(others.len() as u64, "other")
                )
            }
            _ => listed(&Vec::from_iter(people.iter().map(|id| self.name(*id)))),
        }
    }
}

/// Returns the dare of the first minute's second step, unless the visitor has left it or has turned to another node's book.
fn dare_of_step(run: &Simulation, path: &Path, followed: Option<&Audience>) -> Option<Dare> {
    let is_on_step = path.step == Step::Block
        && path.since <= run.commands().len()
        && !path.has_stepped_back(run);
    let dare = path.dare.filter(|dare| is_on_step && dare.fits(run))?;
    let follows_other = followed.is_some_and(|audience| audience.news.origin != dare.before.origin);
    (dare.secret(run).is_none() || !follows_other).then_some(dare)
}

/// Returns who has heard the latest new favourite, among those that were given by a command from the index `first` on.
///
/// Returns `None` if that is old news: everyone had heard it before the last command, or a node has been added since.
fn latest_change(run: &Simulation, first: usize) -> Option<Audience> {
    let mut latest_first = run.commands().get(first..)?.iter().rev();
    let news = latest_first.find_map(|given| News::changed_by(run, &given.command))?;
    let audience = Audience::of(run, news)?;
    let last = run.commands().last()?;
    let is_recent = audience.last_heard_at() >= last.moment.at;
    // A newcomer lacks more than this one favourite.
    let has_grown = matches!(last.command, Command::New { .. } | Command::NewMany { .. });
    (!has_grown && (is_recent || !audience.is_complete())).then_some(audience)
}
