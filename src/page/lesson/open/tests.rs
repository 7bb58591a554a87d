use super::*;
use crate::analysis::snapshot::titles::{Titles, ttl_titles};
use crate::analysis::snapshot::{Snapshotter, frame};
use crate::command::{Statement, parse, statements};
use crate::draw::layout::figure::Plan;
use crate::page::figure::{Figure, FigureInputs, Stroke, Theme, Tone};
use crate::page::lesson::thumbnail;
use crate::page::lesson::worksheet::Worksheet;
use crate::runs::session::Session;
use crate::teaching::lesson::FAILURE_LESSONS;

/// Everything on the screen at a stop.
#[derive(Debug, PartialEq)]
struct Screen {
    place: Stop,
    view: LessonView,
    figure: Figure,
    /// The TTLs on the messages in flight, if the picture has them.
    ttls: Titles,
}

/// A class that gets a lesson by remote control, and for which time passes at once.
struct Class {
    open: OpenLesson,
    session: Session,
    plan: Plan,
}

impl Class {
    fn of(open: OpenLesson) -> Self {
        let session = Session::of_text(&open.lesson.text).expect("it can be set up");
        let plan = Plan::Ring;
        Self {
            open,
            session,
            plan,
        }
    }

    fn press(&mut self, action: &LessonAction) -> Screen {
        for cue in self.open.act(action) {
            match cue {
                Cue::Begin => self.session = Self::of(self.open.clone()).session,
                Cue::Give(lines) => statements(&lines).for_each(|piece| self.give(piece.text)),
                Cue::PlayTo(at) => self.give(&format!("run to {at}")),
                Cue::Leave => {}
            }
        }
        self.open.look(self.session.run().now());
        self.screen()
    }

    fn give(&mut self, line: &str) {
        match parse(line).expect(line).expect(line).line.statement {
            Statement::Do(command) => drop(self.session.apply(&command).expect(line)),
            Statement::Run(until) => self.session.begin_seek(&until).expect(line),
            other => panic!("{other} has no place in a lesson"),
        }
        while self.session.is_seeking() {
            self.session.advance(&|| false);
        }
    }

    fn screen(&mut self) -> Screen {
        let run = self.session.run();
        let view = self.open.view(run);
        let subject = FigureInputs {
            theme: Theme::of(&self.open.lesson),
            show: &self.open.show(),
            caption: &view.text,
            run,
            snapshot: &Snapshotter::default().snapshot(run),
            dots: &frame(run, run.now()).dots,
        };
        let figure = Figure::of(&subject, &self.plan);
        self.plan = figure.plan.clone();
        let origin = figure.about.filter(|_| subject.show.shows_ttl);
        let place = self.open.place;
        Screen {
            place,
            view,
            figure,
            ttls: origin
                .map(|at| ttl_titles(run, run.members().ids()[at]))
                .unwrap_or_default(),
        }
    }

    /// Returns every screen that Page Down leads to.
    fn page_down(&mut self) -> Vec<Screen> {
        let mut screens = vec![self.screen()];
        while self.open.neighbour(1).is_some() {
            screens.push(self.press(&LessonAction::Next));
        }
        screens
    }
}

fn class(slug: &str) -> Class {
    let (series, at) = crate::teaching::lesson::find_built_in(slug).expect(slug);
    Class::of(OpenLesson::built_in(series, at))
}

fn screen(slug: &str, place: Stop) -> Screen {
    let mut screens = class(slug).page_down().into_iter();
    screens.find(|screen| screen.place == place).expect(slug)
}

fn numbers(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_ascii_digit() && c != ',' && c != '.');
    let words = words.map(|word| word.trim_matches([',', '.']).replace(',', ""));
    words.filter(|word| !word.is_empty()).collect()
}

fn count_of(figure: &Figure, tones: &[Tone]) -> usize {
    let people = figure.people.iter();
    people.filter(|it| tones.contains(&it.tone)).count()
}

/// Returns what a screen says without showing it.
fn faults(lesson: &Lesson, screen: &Screen) -> Vec<String> {
    let Screen { view, figure, .. } = screen;
    let mut faults = Vec::new();
    let words: Vec<&str> = view.text.split(|c: char| !c.is_alphabetic()).collect();
    for person in &figure.people {
        let name = crate::base::english::capital(&person.name);
        if words.contains(&&*name) && !person.is_marked {
            faults.push(format!("{name} is not highlighted"));
        }
    }
    let Some((count, _)) = &view.count else {
        return faults;
    };
    let has = count_of(figure, &[Tone::Full, Tone::Pale]);
    let is_about_up = figure
        .about
        .is_some_and(|at| figure.people[at].tone <= Tone::Pale);
    let pictured = match lesson.count {
        Some(Count::Heard | Count::Know | Count::Owners) if is_about_up => Some(has - 1),
        Some(Count::Frozen) => Some(count_of(figure, &[Tone::Frozen])),
        Some(Count::Alone) => Some(count_of(figure, &[Tone::Other])),
        Some(Count::Apart) => {
            let links = figure.links.iter();
            Some(links.filter(|it| it.stroke == Stroke::Apart).count())
        }
        _ => None,
    };
    if pictured.is_some_and(|it| it.to_string() != numbers(count)[0]) {
        faults.push(format!("the picture has {pictured:?}, and not {count}"));
    }
    // A number in braces is the run's own. Any other one has to be on the screen, or be a setting.
    let missing = count_of(figure, &[Tone::Plain]);
    if view.text.contains("Everyone has heard") && missing > 0 {
        faults.push(format!("{missing} have not heard"));
    }
    let mut shown = format!("{count} {} {missing}", view.clock);
    let tries = lesson.tries_as_written();
    let written = match screen.place {
        Stop::Step(at) => &lesson.steps[at].text,
        Stop::Tried(which) => &tries[which].result.text,
        Stop::Answer => &view.lead,
        _ => return faults,
    };
    if screen.place != Stop::Answer {
        let facts = figure.card.iter().flat_map(|card| &card.facts);
        let texts = facts
            .map(|it| &*it.1)
            .chain(figure.keys.iter().map(|it| &*it.1));
        let texts = texts.chain(figure.delivered.iter().map(|it| &*it.1));
        let texts = texts.chain(screen.ttls.iter().map(|it| &*it.1));
        let settings = lesson.text.lines().filter(|line| line.contains(" slow "));
        shown.extend(texts.chain(settings).map(|text| format!(" {text}")));
    }
    let mut absent = numbers(written);
    absent.retain(|number| !numbers(&shown).contains(number));
    faults.extend(absent.iter().map(|it| format!("{it} is not on the screen")));
    faults
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn page_down_reaches_every_result_and_each_screen_shows_its_people_and_numbers() {
    let mut found = Vec::new();
    for BuiltInLesson { slug, .. } in LESSONS.iter().chain(FAILURE_LESSONS) {
        let mut class = class(slug);
        let screens = class.page_down();
        let lesson = &class.open.lesson;
        let is_result = |it: &&Screen| matches!(it.place, Stop::Tried(_));
        assert_eq!(screens.iter().filter(is_result).count(), lesson.tries.len());
        let story = screens.iter().position(|it| it.place == Stop::Story);
        assert_eq!(story, lesson.account.as_ref().map(|_| screens.len() - 1));
        for screen in &screens {
            let faults = faults(lesson, screen).into_iter();
            found.extend(faults.map(|it| format!("{slug}, {:?}: {it}", screen.place)));
        }
    }
    assert_eq!(found, [""; 0]);
}

#[test]
fn no_question_and_no_thumbnail_gives_its_answer_away() {
    for BuiltInLesson { slug, .. } in LESSONS.iter().chain(FAILURE_LESSONS) {
        let mut class = class(slug);
        let screen = class.screen();
        // Columns tell a number, but not a fix.
        if let Plan::Columns(columns) = &screen.figure.plan
            && !class.open.has_fixes()
        {
            assert!(columns.len() <= 2, "{slug} counts the steps: {columns:?}");
        }
        let lesson = &class.open.lesson;
        let number = |run: &Simulation| {
            lesson
                .count
                .map(|count| count.number(run, lesson.about.as_deref()))
        };
        let (_, telling) = thumbnail::telling(lesson).expect(slug);
        let shown = number(&telling).filter(|shown| Some(*shown) != number(class.session.run()));
        let is_right = shown.is_some_and(|shown| lesson.guesses[lesson.right] == shown.to_string());
        assert!(!is_right, "the thumbnail of {slug}");
    }
}

#[test]
fn a_thumbnail_shows_what_its_lesson_is_about() {
    let of = |slug| thumbnail::thumbnail(class(slug).open.lesson()).expect(slug);
    assert!(of("partition").has_walls && !of("ttl").has_walls);
    let looks = LESSONS.iter().chain(FAILURE_LESSONS).map(|lesson| {
        let figure = thumbnail::thumbnail(&lesson.lesson()).expect(lesson.slug);
        let mut tones: Vec<_> = figure
            .people
            .iter()
            .map(|person| person.tone.class())
            .collect();
        tones.sort_unstable();
        (
            lesson.slug,
            (
                tones,
                figure.has_walls,
                std::mem::discriminant(&figure.plan),
            ),
        )
    });
    let looks: Vec<_> = looks.collect();
    for (index, (slug, look)) in looks.iter().enumerate() {
        let twin = looks[..index].iter().find(|(_, other)| other == look);
        assert_eq!(
            twin.map(|(twin, _)| twin),
            None,
            "{slug} looks like another"
        );
    }
}

#[test]
fn the_protocol_of_every_lesson_opens_in_the_playground() {
    for at in 0..LESSONS.len() {
        let mut class = Class::of(OpenLesson::built_in(LESSONS, at));
        let used_in = class.open.presentation.used_in.clone();
        let commands = used_in.and_then(|it| it.commands).expect("a protocol");
        class.session = Session::scenario(0, None).expect("the first scenario");
        statements(&commands).for_each(|piece| class.give(piece.text));
    }
}

#[test]
fn a_wrong_number_and_a_missing_highlight_are_found() {
    let text = LESSONS[0]
        .text
        .replace("# at 4.02s: ", "# at 4.9s: Seymour! 7 hear. ");
    let lessons = Lesson::read_all(&text).expect("a lesson");
    let mut screens = Class::of(OpenLesson::of_file(lessons.clone())).page_down();
    for person in &mut screens[3].figure.people {
        person.is_marked &= &*person.name != "seymour";
    }
    let found = screens.iter().flat_map(|it| faults(&lessons[0], it));
    let expected = [
        "Seymour is not highlighted",
        "7 is not on the screen",
        "4 is not on the screen",
    ];
    assert_eq!(found.collect::<Vec<_>>(), expected);
}

#[test]
fn page_up_shows_every_screen_again() {
    for slug in ["ttl", "cost", "island-of-three", "published-into-a-void"] {
        let mut class = class(slug);
        let screens = class.page_down();
        for screen in screens.iter().rev().skip(1) {
            assert_eq!(class.press(&LessonAction::Back).view, screen.view, "{slug}");
        }
    }
}

#[test]
fn the_last_lesson_ends_with_the_ideas_of_all() {
    let mut class = class("race");
    let last = class.page_down().pop().expect("a screen");
    assert_eq!((last.place, &*last.view.next), (Stop::Recap, EXPLORE));
    let recap = class.open.step_context().recap;
    assert_eq!((recap.len(), &*recap[4].1), (9, "flooding, tree"));
}

#[test]
fn a_rough_guess_is_answered_with_the_number_on_the_screen() {
    let answer = screen("waiting-for-a-coin", Stop::Answer);
    assert_eq!(answer.view.lead, "It was 8.");
}

#[test]
fn the_chosen_fix_runs_first_and_the_answer_shows_the_one_that_works() {
    let mut class = class("published-into-a-void");
    while class.open.place != Stop::Choice {
        assert_eq!(
            (
                class.open.step_context().fixes.len(),
                class.screen().view.guesses.len()
            ),
            (0, 0)
        );
        class.press(&LessonAction::Next);
    }

    let works = Some(true);
    let fails = Some(false);
    for (action, lead, heard, outcomes) in [
        (
            LessonAction::Guess(2),
            "Fix C fails.",
            "1 of 6",
            [None, None, fails],
        ),
        (
            LessonAction::Next,
            "Fix A works.",
            "6 of 6",
            [works, None, fails],
        ),
        (
            LessonAction::Guess(2),
            "Fix C fails.",
            "1 of 6",
            [works, None, fails],
        ),
        (
            LessonAction::Next,
            "Fix B fails.",
            "1 of 6",
            [works, fails, fails],
        ),
        (
            LessonAction::Next,
            "You chose fix C. It was fix A.",
            "6 of 6",
            [works, fails, fails],
        ),
    ] {
        assert!(!class.open.is_done(), "before {lead}");
        let view = class.press(&action).view;
        assert_eq!(
            (&*view.lead, &*view.count.expect("a number").0),
            (lead, heard)
        );

        let fixes = class.open.step_context().fixes;
        assert_eq!(
            fixes.iter().map(|fix| fix.works).collect::<Vec<_>>(),
            outcomes
        );
    }
    assert!(class.open.is_done(), "after the answer");
}

#[test]
fn a_file_begins_with_its_story_unless_it_has_fixes() {
    let first = |slug| OpenLesson::of_file(vec![class(slug).open.lesson]).place;
    assert_eq!(
        ["island-of-three", "one-flipped-bit"].map(first),
        [Stop::Story, Stop::Question]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_pictures_of_failures_show_their_causes() {
    let refused = screen("graft-and-prune-for-ever", Stop::Choice).figure;
    assert!(!refused.traces.is_empty(), "the requests are shown");

    let starved = screen("starved-by-gossip-about-gossip", Stop::Choice).figure;
    assert!(
        count_of(&starved, &[Tone::Pale]) > count_of(&starved, &[Tone::Full]),
        "most messages are full"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn pictures_have_the_wall_the_tree_and_the_states_that_captions_name() {
    let keys = |figure: &Figure| {
        figure
            .keys
            .iter()
            .map(|it| it.1.clone())
            .collect::<Vec<_>>()
    };
    let split = screen("partition", Stop::Step(1)).figure;
    assert!(split.has_walls && keys(&split)[0] == "knows Beloved");
    assert_eq!(count_of(&split, &[Tone::Other]), 5);
    let healed = screen("partition", Stop::Step(2)).figure;
    assert!(!healed.has_walls && healed.plan == split.plan);
    assert_eq!(screen("cost", Stop::Answer).figure.links.len(), 11);
    let stopped = screen("rumor", Stop::Answer).figure;
    assert_eq!(
        keys(&stopped)[..2],
        ["has stopped telling", "has not heard"]
    );
    let forgotten = screen("memory", Stop::Step(1)).figure;
    assert_eq!(keys(&forgotten)[0], "has heard, but forgotten the message");
    let is_losing = |place| {
        let links = screen("the-repair-that-prevents-repair", place)
            .figure
            .links;
        links.iter().any(|it| it.stroke == Stroke::Lost)
    };
    assert_eq!([Stop::Choice, Stop::Answer].map(is_losing), [true, false]);
    let damaged = screen("one-flipped-bit", Stop::Step(0)).figure;
    let (receiver, content) = damaged.delivered.expect("a message");
    let receiver = &*damaged.people[receiver].name;
    assert_eq!(
        (receiver, &*content),
        ("astrid", "Rebecca, version 2,147,483,649")
    );
}

#[test]
fn a_worksheet_has_the_room_before_the_news_and_the_results_apart() {
    let sheet = Worksheet::of(&LESSONS[2].lesson());
    let figure = sheet.figure.expect("a picture");
    assert_eq!(count_of(&figure, &[Tone::Plain]), 19);
    assert_eq!(sheet.guesses, ["4", "12", "19"]);
    assert!(sheet.answers[0].starts_with("*12.* Each message"));
    let result = "Let it travel 4 steps: 19 of 19 have heard, after 52 messages.";
    assert_eq!(sheet.answers[1], result);
}

#[test]
fn lessons_lead_to_the_scenarios_of_their_protocols_and_no_thumbnail_counts_steps() {
    use crate::runs::showcase::Showcase;
    use crate::teaching::lesson::presentation::LessonPresentation;
    let mut scenarios = Vec::new();
    for lesson in LESSONS.iter().map(BuiltInLesson::lesson) {
        let plan = crate::page::lesson::thumbnail::thumbnail(&lesson)
            .expect("a picture")
            .plan;
        assert!(
            !matches!(plan, crate::draw::layout::figure::Plan::Columns(_)),
            "{}",
            lesson.title
        );
        let commands = LessonPresentation::of(&lesson)
            .used_in
            .and_then(|used_in| used_in.commands)
            .expect("commands");
        scenarios.push(
            Showcase::for_commands(&commands).map_or("", |showcase| showcase.scenario().slug),
        );
    }
    let scuttlebutt = "only-what-is-missing";
    assert_eq!(
        scenarios,
        [
            scuttlebutt,
            "a-mesh",
            "a-flood",
            "",
            "a-tree-from-a-flood",
            "until-it-is-old",
            scuttlebutt,
            "a-false-alarm",
            scuttlebutt
        ]
    );
    assert_eq!(
        Showcase::for_commands("protocol rumor pull over everyone"),
        None
    );
}

#[test]
fn a_caption_with_numbers_is_outdated_while_time_passes() {
    let mut class = Class::of(OpenLesson::built_in(LESSONS, 0));
    class.press(&LessonAction::Next);

    // Only the second caption counts people.
    for has_numbers in [false, true] {
        assert!(!class.open.step_context().is_caption_outdated);

        let mut playing = class.open.clone();
        playing.act(&LessonAction::Next);
        assert_eq!(playing.step_context().is_caption_outdated, has_numbers);

        class.press(&LessonAction::Next);
    }
}
