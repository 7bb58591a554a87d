//! A lesson on paper: its question with the picture that it is about, and its answers.

use std::rc::Rc;

use super::open::fixes::letter;
use super::open::result;
use crate::analysis::snapshot::Snapshotter;
use crate::base::english::{capital, listed};
use crate::draw::layout::figure::Plan;
use crate::draw::layout::untangle::USUAL_SIZE;
use crate::page::figure::{Figure, FigureInputs, PEOPLE_MAX, Theme};
use crate::page::picture::seat_plan::SeatPlan;
use crate::simulation::Simulation;
use crate::teaching::lesson::built_in::PUZZLES;
use crate::teaching::lesson::presentation::LessonPresentation;
use crate::teaching::lesson::puzzle::game::{Game, Outcome};
use crate::teaching::lesson::puzzle::is_puzzle;
use crate::teaching::lesson::puzzle::moves::{Move, MoveKind};
use crate::teaching::lesson::puzzle::review::names;
use crate::teaching::lesson::puzzle::solver::Solver;
use crate::teaching::lesson::rehearsal::{REHEARSALS_WORK_MAX, Rehearsal};
use crate::teaching::lesson::{FAILURE_LESSONS, Lesson, fill_placeholders};

/// The worksheet of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Worksheet {
    pub title: String,
    /// The reason why it matters, or the story that a teacher's question builds on.
    pub why: String,
    pub question: String,
    pub guesses: Vec<String>,
    /// The room at the start, unless it is too large.
    pub figure: Option<Rc<Figure>>,
    /// The things to try.
    pub tries: Vec<String>,
    /// The paragraphs on the page of answers.
    pub answers: Vec<String>,
    /// Students draw moves instead of guessing.
    pub is_puzzle: bool,
}

/// Returns whether a lesson has a worksheet. A puzzle has if its picture says all: one turn, a flood, and moves on people or links.
pub(crate) fn suits_paper(lesson: &Lesson) -> bool {
    let is_drawn = |kind: &MoveKind| {
        matches!(
            kind,
            MoveKind::Cut | MoveKind::Link | MoveKind::Freeze | MoveKind::Kill
        )
    };
    let suits_pencil = |game: Game| {
        let puzzle = game.puzzle();
        puzzle.turns.len() == 1
            && puzzle.allowance.kinds.iter().all(is_drawn)
            && game.run().choice().about().floods
    };

    !is_puzzle(&lesson.text) || Game::begin(lesson).is_ok_and(suits_pencil)
}

impl Worksheet {
    /// Plays a lesson for its numbers. Those of a run that fails or is too long are left out.
    pub(crate) fn of(lesson: &Lesson) -> Self {
        if PUZZLES.iter().any(|puzzle| puzzle.text == lesson.text)
            && let Ok(game) = Game::begin(lesson)
        {
            return Self::of_puzzle(lesson, &game);
        }

        let mut work = REHEARSALS_WORK_MAX;
        let start = Rehearsal::begin(lesson, &mut work).ok();
        let answered = |start: Rehearsal| start.play_to_answer(lesson, &mut work).ok();
        let end = start.clone().and_then(answered);
        let filled = |text: &str, run: Option<&Rehearsal>| match run {
            Some(run) => fill_placeholders(text, run.simulation(), lesson.about.as_deref()),
            None => text.to_owned(),
        };
        let question = filled(&lesson.question, start.as_ref());
        let small = start.as_ref().map(Rehearsal::simulation);
        let figure = small
            .filter(|run| run.members().len() <= PEOPLE_MAX)
            .map(|run| Rc::new(question_figure(lesson, &question, run)));
        let right = match &end {
            Some(end) => result(lesson, end.simulation()),
            None => lesson.guesses.get(lesson.right).cloned(),
        };
        let answer = filled(&lesson.answer, end.as_ref());
        let mut answers = vec![match right {
            Some(right) => format!("*{}.* {answer}", capital(&lettered(lesson, &right))),
            None => answer,
        }];
        for it in &lesson.tries_as_written() {
            let runs = start.as_ref().zip(end.as_ref());
            let tried =
                runs.and_then(|(start, end)| Rehearsal::play_try(it, start, end, &mut work).ok());
            let result = tried.map(|run| filled(&it.result.text, Some(&run)));
            answers.extend(
                result.map(|result| format!("{}: {result}", lettered(lesson, &it.order.label))),
            );
        }

        // The story of a real failure names its fix, and so does its thing to try.
        let mut story = lesson
            .account
            .as_ref()
            .map(|it| it.story.clone())
            .filter(|story| !story.is_empty());
        let hides_fix = lesson.has_fixes() || story.is_some() && is_built_in_failure(lesson);
        answers.extend(story.take_if(|_| hides_fix));

        Self {
            title: lesson.title.clone(),
            why: story.unwrap_or_else(|| lesson.why.clone()),
            question,
            guesses: lesson
                .guesses
                .iter()
                .map(|guess| lettered(lesson, guess))
                .collect(),
            figure,
            tries: lesson
                .tries
                .iter()
                .filter(|_| !hides_fix)
                .map(|it| it.order.label.clone())
                .collect(),
            answers,
            is_puzzle: false,
        }
    }

    /// Returns a built-in puzzle with the seats that it has on the screen.
    fn of_puzzle(lesson: &Lesson, game: &Game) -> Self {
        let run = game.run();
        let question = match game.protected().as_slice() {
            [] => lesson.question.clone(),
            protected => format!(
                "{} Your moves have to leave {} alone.",
                lesson.question,
                names(run, protected)
            ),
        };

        let mut figure = question_figure(lesson, &question, run);
        figure.plan = Plan::Seats(
            SeatPlan::of(run)
                .seated(run.members().ids(), USUAL_SIZE, 1.0, true)
                .spots(),
        );

        Self {
            title: lesson.title.clone(),
            why: lesson.why.clone(),
            question,
            figure: Some(Rc::new(figure)),
            answers: vec![solutions(game), lesson.answer.clone()],
            is_puzzle: true,
            ..Self::default()
        }
    }
}

/// Returns each single move that wins, or else one solution with several.
fn solutions(game: &Game) -> String {
    let in_words = |it: Move| {
        format!(
            "{} {}",
            it.kind.verb(),
            game.puzzle().allowance.object(game.run(), it)
        )
    };

    let wins = |it: &Move| game.played_out(&[*it]).outcome() == Some(&Outcome::Won);
    let single: Vec<String> = game.options().filter(wins).map(in_words).collect();
    if !single.is_empty() {
        return format!("*{}.*", capital(&single.join(", or ")));
    }

    let solution = Solver::solve(game).solution;
    let moves: Vec<String> = solution
        .iter()
        .flat_map(Game::moves)
        .copied()
        .map(in_words)
        .collect();
    format!("*{}.*", capital(&listed(&moves)))
}

fn question_figure(lesson: &Lesson, question: &str, run: &Simulation) -> Figure {
    let subject = FigureInputs {
        theme: Theme::of(lesson),
        show: &LessonPresentation::of(lesson).question_picture,
        caption: question,
        run,
        snapshot: &Snapshotter::default().snapshot(run),
        dots: &[],
    };
    Figure::of(&subject, &Plan::Ring)
}

/// Returns the label of a fix with the letter that it has on the screen. Other labels stay as they are.
fn lettered(lesson: &Lesson, label: &str) -> String {
    match lesson.guesses.iter().position(|guess| guess == label) {
        Some(fix) if lesson.has_fixes() => format!("{}. {label}", letter(fix)),
        _ => label.to_owned(),
    }
}

fn is_built_in_failure(lesson: &Lesson) -> bool {
    FAILURE_LESSONS
        .iter()
        .any(|failure| failure.text == lesson.text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teaching::lesson::find_built_in;

    #[test]
    fn the_puzzles_for_a_pencil_have_their_links_and_a_solution() {
        let printed = PUZZLES
            .iter()
            .filter(|puzzle| suits_paper(&puzzle.lesson()));
        assert_eq!(
            printed.map(|puzzle| puzzle.slug).collect::<Vec<_>>(),
            ["bridge", "spare", "narrow", "shortcut", "detour"]
        );

        let sheet = Worksheet::of(&PUZZLES[0].lesson());
        assert_eq!(sheet.figure.unwrap().links.len(), 10);
        assert!(
            sheet.answers[0].contains("Leslie and Frances"),
            "{:?}",
            sheet.answers
        );
    }

    #[test]
    fn fixes_have_their_letters_in_the_question_and_in_the_answers() {
        let (series, at) = find_built_in("the-blast-amplifier").unwrap();
        let sheet = Worksheet::of(&series[at].lesson());
        let starts = sheet
            .guesses
            .iter()
            .chain(&sheet.answers[..4])
            .map(|text| &text[..3]);

        assert_eq!(starts.collect::<String>(), "A. B. C. *B.A. B. C. ");
    }

    #[test]
    fn the_story_and_the_fix_of_a_real_failure_are_only_among_the_answers() {
        for slug in ["the-message-that-never-dies", "island-of-three"] {
            let (series, at) = find_built_in(slug).expect(slug);
            let lesson = series[at].lesson();
            let sheet = Worksheet::of(&lesson);

            assert_eq!((sheet.why, sheet.tries), (lesson.why, Vec::new()));
            assert_eq!(
                sheet.answers.last(),
                Some(&lesson.account.expect(slug).story)
            );
        }
    }
}
