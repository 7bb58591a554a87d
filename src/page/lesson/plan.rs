//! A teacher's plan: lessons, puzzles, protocols and real failures in the order of a file, or of an address like
//! `?lesson=gossip,bridge,swim&part=2`.

use std::sync::Arc;

use super::open::{LessonView, StepContext};
use super::worksheet::suits_paper;
use crate::page::experiments::pages::CROWD_PAGE;
use crate::teaching::lesson::part::Part;
use crate::teaching::lesson::{BuiltInLesson, LESSONS, Lesson, find_built_in, new_terms};

impl Part {
    pub(crate) fn title(&self) -> String {
        match self {
            Self::Own(lesson) => lesson.title.clone(),
            Self::Lesson(slug) => built_in(slug).map(BuiltInLesson::title).unwrap_or_default(),
            Self::Protocol(showcase) => showcase.entry().guide.title.to_owned(),
            Self::Crowd => CROWD_PAGE.title.to_owned(),
            Self::Write => "Write it yourself".to_owned(),
        }
    }

    /// Returns the ideas that it has named.
    pub(crate) fn ideas(&self) -> String {
        match self {
            Self::Own(lesson) => match new_terms(&lesson.text) {
                terms if terms.is_empty() => lesson.title.clone(),
                terms => terms,
            },
            Self::Lesson(slug) => built_in(slug)
                .map(BuiltInLesson::new_terms)
                .unwrap_or_default(),
            Self::Protocol(showcase) => showcase.entry().guide.tagline.to_owned(),
            Self::Crowd => "logarithmic time".to_owned(),
            Self::Write => "your own protocol".to_owned(),
        }
    }

    /// Returns its index in a series, if it is there.
    fn index_in(&self, series: &[BuiltInLesson]) -> Option<usize> {
        series
            .iter()
            .position(|lesson| *self == Self::Lesson(lesson.slug))
    }
}

fn built_in(slug: &str) -> Option<&'static BuiltInLesson> {
    find_built_in(slug).map(|(series, at)| &series[at])
}

/// A plan, which has at least one part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LessonPlan {
    pub parts: Vec<Part>,
    /// The index of the open part.
    pub at: usize,
    /// The link that contains its file, if it has one.
    pub link: Option<Arc<str>>,
}

impl LessonPlan {
    /// Reads a list of parts, and opens the one nearest to an index. A single lesson is no plan: it leads on through its own series.
    pub(crate) fn of(list: &str, index: usize) -> Option<Self> {
        if built_in(list).is_some() {
            return None;
        }

        let parts = Part::listed(list);
        let at = index.min(parts.len().checked_sub(1)?);
        Some(Self {
            parts,
            at,
            link: None,
        })
    }

    /// Returns the options of an address that open it at a part.
    pub(crate) fn options(&self, at: usize) -> String {
        if self.link.is_some() {
            return format!("learn&part={}", at + 1);
        }

        let names: Vec<&str> = self.parts.iter().filter_map(Part::name).collect();
        let list = names.join(",");
        if at == 0 {
            format!("lesson={list}")
        } else {
            format!("lesson={list}&part={}", at + 1)
        }
    }

    pub(crate) fn part(&self) -> &Part {
        &self.parts[self.at]
    }

    /// Returns the place of the open part in words: "Part 3 of 6".
    pub(crate) fn position(&self) -> String {
        format!("Part {} of {}", self.at + 1, self.parts.len())
    }

    /// Returns the label of the button that leaves the open part.
    pub(crate) fn onward_label(&self) -> &'static str {
        if self.at + 1 < self.parts.len() {
            "Next part"
        } else {
            "End the plan"
        }
    }

    /// Returns the parts that have worksheets.
    pub(crate) fn printed_lessons(&self) -> Vec<Lesson> {
        let lessons = self.parts.iter().filter_map(|part| match part {
            Part::Own(lesson) => Some(Lesson::clone(lesson)),
            part => built_in(part.name()?).map(BuiltInLesson::lesson),
        });
        lessons.filter(suits_paper).collect()
    }

    /// Makes the open lesson lead to its neighbours in the plan, instead of those in its series.
    pub(crate) fn adapt(&self, view: &mut LessonView, context: &mut StepContext) {
        let following = self.part().index_in(LESSONS).map(|index| index + 1);
        // The recap is about lessons that the plan may not have.
        if following == Some(LESSONS.len()) {
            context.progress.1 -= 1;
        }
        let next = self
            .parts
            .get(self.at + 1)
            .and_then(|next| next.index_in(LESSONS));
        if following != next && !matches!(self.part(), Part::Own(_)) {
            view.leads_to.clear();
        }

        context.puzzle = None;
        context.is_in_plan = true;
        view.titles = self.parts.iter().map(Part::title).collect();
        view.at = self.at;
        view.can_go_back = self.at > 0 || context.progress.0 > 0;
        if is_at_end(context) {
            self.onward_label().clone_into(&mut view.next);
        }
    }
}

/// Returns whether a lesson waits at its last stop.
pub(crate) fn is_at_end(context: &StepContext) -> bool {
    let (stop, count) = context.progress;
    !context.is_playing && stop + 1 >= count
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::mode::Mode;
    use crate::page::route::Address;
    use crate::protocol::guide::entries;
    use crate::runs::showcase::Showcase;

    fn plan(query: &str) -> LessonPlan {
        Address::read(query).route.plan().expect(query).clone()
    }

    #[test]
    fn an_address_lists_the_parts_and_says_which_is_open() {
        let plan = plan("?present=1&lesson=ttl%2Cbridge,%20ping-ask-suspect,crowd,write,&part=3");
        assert_eq!(plan.part().title(), "SWIM");
        assert_eq!(plan.options(3), "lesson=ttl,bridge,swim,crowd,write&part=4");
        assert_eq!(plan.printed_lessons().len(), 2);

        for query in ["", "?lesson=ttl", "?lesson=,", "?lesson=42,43"] {
            assert_eq!(Address::read(query).route.plan(), None, "{query}");
        }
    }

    #[test]
    fn a_wrong_number_opens_the_nearest_part() {
        assert_eq!(
            ["0", "x", "9"].map(|number| plan(&format!("lesson=ttl,loss&part={number}")).at),
            [0, 0, 1]
        );
    }

    #[test]
    fn every_protocol_has_a_name_of_its_own() {
        for part in entries().map(|entry| Part::Protocol(Showcase::of(&entry))) {
            assert_eq!(part.name().and_then(Part::named), Some(part));
        }
    }

    #[test]
    fn an_unknown_name_is_left_out_and_reported() {
        let query = "?lesson=ttl,brige,loss";
        assert_eq!(plan(query).options(0), "lesson=ttl,loss");
        assert_eq!(
            Mode::parse(query).1,
            [
                "the plan leaves out brige, which is no lesson, puzzle or protocol; did you mean bridge?"
            ]
        );
    }

    #[test]
    fn a_closing_question_stays_only_before_the_lesson_that_answers_it() {
        let closing = |query| {
            let mut view = LessonView {
                leads_to: "Why?".to_owned(),
                ..LessonView::default()
            };
            plan(query).adapt(&mut view, &mut StepContext::default());
            view.leads_to
        };
        assert_eq!(
            [
                "lesson=ttl,loss",
                "lesson=ttl,bridge",
                "lesson=loss,ttl&part=2"
            ]
            .map(closing),
            ["Why?", "", ""]
        );
    }

    #[test]
    fn the_plans_of_the_manual_have_known_names_and_fit_on_two_pages() {
        let queries = include_str!("../../../docs/teachers.md").split(['?', ')', '`']);
        let queries: Vec<&str> = queries
            .filter(|piece| {
                piece.starts_with("lesson=") && piece.contains(',') && !piece.contains("homework")
            })
            .collect();

        assert_eq!(queries.len(), 4);
        for query in queries {
            assert_eq!(Mode::parse(query).1, [""; 0]);
            assert!(plan(query).printed_lessons().len() <= 12, "{query}");

            // A real failure gives away the solution of the puzzle that leads to it.
            let parts = plan(query).parts;
            for (at, part) in parts.iter().enumerate() {
                let text = part
                    .name()
                    .and_then(built_in)
                    .map_or("", |lesson| lesson.text);
                let is_spoiler = |earlier: &Part| {
                    text.contains(&format!("# failure: {}", earlier.name().unwrap()))
                };
                assert!(!parts[..at].iter().any(is_spoiler), "{part:?}");
                assert!(!part.ideas().is_empty(), "{part:?}");
            }
        }
    }
}
