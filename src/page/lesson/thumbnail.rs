//! The moments that still pictures show: that of a lesson or a puzzle on its tile, and that of a protocol in its dialog.

use std::rc::Rc;

use crate::analysis::exchange::Target;
use crate::analysis::exchange::view::ExchangeView;
use crate::analysis::highlight::named_in;
use crate::analysis::snapshot::{Snapshot, Snapshotter, frame};
use crate::base::time::SimTime;
use crate::draw::layout::figure::Plan;
use crate::message::NodeId;
use crate::page::figure::{Figure, FigureInputs, Theme};
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::seat_plan::SeatPlan;
use crate::page::subject::exchange::find;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;
use crate::teaching::lesson::presentation::{Arrangement, LessonPresentation, PictureOptions};
use crate::teaching::lesson::puzzle::game::Game;
use crate::teaching::lesson::rehearsal::{REHEARSALS_WORK_MAX, Rehearsal};
use crate::teaching::lesson::{Count, Lesson};

/// The most work for the way from a lesson's opening to a more telling moment.
const SEARCH_WORK_MAX: u64 = 40_000;

/// Returns the most telling picture of a lesson with its run: the one in which people differ most. The candidates are the moment three
/// quarters of the way to its first caption, and its captions but the last and any other that has the answer.
pub(super) fn telling(lesson: &Lesson) -> Option<(Figure, Simulation)> {
    let mut work = REHEARSALS_WORK_MAX;
    let mut rehearsal = Rehearsal::begin(lesson, &mut work).ok()?;
    let opening = SimTime::from_micros(lesson.steps.first()?.at.as_micros() / 4 * 3);
    rehearsal.play_to(opening, &mut work).ok()?;
    let presentation = LessonPresentation::of(lesson);
    let candidate = |run: &Simulation, show| (figure(lesson, run, show), run.clone());
    let mut best = candidate(rehearsal.simulation(), &presentation.question_picture);
    work = SEARCH_WORK_MAX;
    for (step, show) in lesson
        .steps
        .iter()
        .zip(&presentation.caption_pictures)
        .take(lesson.steps.len() - 1)
    {
        if rehearsal.play_to(step.at, &mut work).is_err() {
            break;
        }
        let next = candidate(rehearsal.simulation(), show);
        let shown = lesson
            .count
            .map(|count| count.number(&next.1, lesson.about.as_deref()).to_string());
        // Once most have heard, the others can be counted.
        let is_late = lesson.account.is_none()
            && lesson.count == Some(Count::Heard)
            && 2 * Count::Heard.number(&next.1, lesson.about.as_deref())
                > next.0.people.len() as u64;
        if !is_late
            && contrast(&next.0) > contrast(&best.0)
            && shown.as_ref() != lesson.guesses.get(lesson.right)
        {
            best = next;
        }
    }
    Some(best)
}

/// Returns how much there is to see: whether there are walls, the number of tones, and the people who do not have the most common one.
fn contrast(figure: &Figure) -> (bool, usize, usize) {
    let people = &figure.people;
    let alike = |index: usize| {
        people[index..]
            .iter()
            .filter(|other| other.tone == people[index].tone)
            .count()
    };
    let counts = || (0..people.len()).map(alike);
    (
        figure.has_walls,
        counts().filter(|count| *count == 1).count(),
        people.len() - counts().max().unwrap_or(0),
    )
}

fn figure(lesson: &Lesson, run: &Simulation, show: &PictureOptions) -> Figure {
    let snapshot = Snapshotter::default().snapshot(run);
    let figure = |show: &PictureOptions| {
        let subject = FigureInputs {
            theme: Theme::of(lesson),
            show,
            caption: "",
            run,
            snapshot: &snapshot,
            dots: &[],
        };
        Figure::of(&subject, &Plan::Ring)
    };
    let usual = figure(show);
    // Columns count the steps that the news takes, which gives the guess away.
    match usual.plan {
        Plan::Columns(_) => figure(&PictureOptions {
            arrangement: Some(Arrangement::Ring),
            ..show.clone()
        }),
        _ => usual,
    }
}

/// Returns the [`telling`] picture of a lesson; `None` if the lesson cannot be played.
pub(crate) fn thumbnail(lesson: &Lesson) -> Option<Figure> {
    telling(lesson).map(|(figure, _)| figure)
}

/// Returns the room of a protocol's scenario, its exchange at the telling moment, and its seats; `None` if it cannot be played.
pub(crate) fn still(showcase: Showcase) -> Option<(Rc<Snapshot>, ExchangeView, SeatPlan)> {
    let history = Session::scenario(showcase.index, None).ok()?.history;
    let target = Target::Promise {
        promise: showcase.promise(false)?,
        layer: showcase.layer(),
        since: SimTime::ZERO,
    };
    let exchange = find(&history, &target)?;
    let run = history.retrace(SimTime::ZERO, exchange.telling_moment());
    Some((
        Snapshotter::default().snapshot(&run),
        ExchangeView::of(&exchange, &run),
        SeatPlan::of(history.simulation()),
    ))
}

/// The room of a puzzle at its first turn. Links and messages have their ends by index.
pub(crate) struct PuzzleStill {
    pub snapshot: Rc<Snapshot>,
    pub seats: SeatPlan,
    /// The links that are not cut.
    pub links: Vec<(usize, usize)>,
    pub messages: Vec<(usize, usize)>,
    /// The people whom the task names.
    pub named: Vec<NodeId>,
}

impl PuzzleStill {
    pub(crate) fn of(lesson: &Lesson) -> Option<Self> {
        let game = Game::begin(lesson).ok()?;
        let run = game.run();
        let ids = run.members().ids();
        let snapshot = Snapshotter::default().snapshot(run);

        let links = snapshot
            .links
            .iter()
            .map(|&(a, b, _)| (a, b))
            .chain(implied_links(run));
        let dots = frame(run, run.now()).dots;
        Some(Self {
            seats: SeatPlan::of(run),
            links: links
                .filter(|&(a, b)| !run.network().links.is_cut(ids[a], ids[b]))
                .collect(),
            messages: dots
                .iter()
                .filter(|dot| !dot.is_lost)
                .map(|dot| (dot.from, dot.to))
                .collect(),
            named: named_in(run, &lesson.question),
            snapshot,
        })
    }
}
