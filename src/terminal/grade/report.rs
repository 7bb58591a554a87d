//! Grades as text for people, as CSV and as JSON.

use std::fmt::Write as _;
use std::io::IsTerminal as _;

use serde_json::{Value, json};
use unicode_width::UnicodeWidthStr as _;

use crate::analysis::detection::span;
use crate::base::csv;
use crate::base::english::{capital, whole};
use crate::base::text::printable;
use crate::message::NodeId;
use crate::protocol::script::Diagnostic;
use crate::teaching::exercise::Exercise;
use crate::teaching::exercise::grading::{FailedRun, FailureReport, GradedItem, Grading, Scope};
use crate::teaching::homework::marks::{self, COLUMNS_OF_SCRIPTS as FIRST_COLUMNS};
use crate::terminal::knowledge_table::wrapped;
use crate::terminal::rows;

/// The width of the column of names beyond which a name gets a line of its own in a terminal.
const NAME_WIDTH_MAX: usize = 40;
/// The least width of the column of hints.
const HINT_WIDTH_MIN: usize = 30;

/// What grades consist of: a point for each step, or with `--rooms` for each room.
pub(super) struct Sheet<'a> {
    is_by_rooms: bool,
    /// The titles of the steps or rooms.
    parts: Vec<&'a str>,
    /// The text before each link.
    page: String,
    /// The warnings about the exercise, which hold for every grade.
    caveats: Vec<String>,
}

/// The grade of a submission, in a form that can cross threads.
pub(super) struct Grade {
    pub(super) name: String,
    /// Whether each part has passed; empty if it could not be graded.
    parts: Vec<bool>,
    pub(super) passes: bool,
    pub(super) has_room_without_result: bool,
    pub(super) judge_warning: Option<&'static str>,
    /// All warnings about the script and the exercise.
    warnings: Vec<String>,
    status: Status,
    /// The title of the first check or room that failed; empty if none ran and failed.
    first_failure: String,
    /// The hint for that failure, or why nothing ran.
    hint: String,
    /// The link to the first run that failed, or nothing.
    link: String,
    link_caveat: Option<&'static str>,
    /// All of it as a line of JSON.
    pub(super) json: String,
}

/// How far the grading of a submission came.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    Graded,
    /// It has no points, because nothing could run.
    DoesNotCompile,
    /// It could not be read, or a room has no result.
    NotGraded,
}

impl Status {
    /// Returns its words in CSV and JSON.
    fn name(self) -> &'static str {
        match self {
            Self::Graded => "graded",
            Self::DoesNotCompile => "does not compile",
            Self::NotGraded => "not graded",
        }
    }
}

/// Returns whether a text is a CSV of grades, also after a spreadsheet has saved it.
pub(super) fn is_grades(text: &str) -> bool {
    csv::begins_with(text, &FIRST_COLUMNS) || csv::begins_with(text, &marks::FIRST_COLUMNS)
}

/// Returns the sentence about code that does not compile.
fn does_not_compile(mistake: &Diagnostic) -> String {
    format!("Does not compile: {mistake}.")
}

/// The table of a folder.
pub(super) struct Table<'a> {
    sheet: &'a Sheet<'a>,
    name_width: usize,
    /// The width of the terminal; in a pipe a row is one line.
    width: Option<usize>,
}

impl<'a> Sheet<'a> {
    /// Returns the sheet of an exercise. Links begin with the address of the `page`, if there is one.
    pub(super) fn new(exercise: &'a Exercise, scope: Scope, page: Option<&str>) -> Self {
        let steps = exercise.steps.iter();
        let is_by_rooms = scope == Scope::Rooms;
        let parts = if is_by_rooms {
            let rooms = steps
                .flat_map(|step| &step.rooms)
                .filter(|room| scope.includes(room));
            rooms.map(|room| &*room.title).collect()
        } else {
            steps.map(|step| &*step.title).collect()
        };
        let page = page.and_then(|page| page.split('#').next());
        Self {
            is_by_rooms,
            parts,
            caveats: exercise.caveats(),
            page: page.map_or_else(String::new, |page| format!("{page}#")),
        }
    }

    fn passed(&self, grading: &Grading) -> Vec<bool> {
        if self.is_by_rooms {
            grading.items().iter().map(GradedItem::passes).collect()
        } else {
            Vec::from_iter((0..self.parts.len()).map(|step| grading.passes_step(step)))
        }
    }

    fn link(&self, run: &FailedRun) -> String {
        format!("{}{}", self.page, run.link().encode())
    }

    /// Returns the grade of a submission, from its finished grading or the reason why it has none.
    pub(super) fn grade(
        &self,
        name: &str,
        ungraded_beside: &[String],
        grading: Result<&Grading, &str>,
    ) -> Grade {
        let has_room_without_result = grading.is_ok_and(|it| it.reason_not_graded().is_some());
        let grading = grading.and_then(|it| it.reason_not_graded().map_or(Ok(it), Err));
        let parts = grading.map_or_else(|_| Vec::new(), |grading| self.passed(grading));
        let items = grading.map_or(&[][..], Grading::items);
        let first = grading.ok().and_then(Grading::first_failure);
        let (status, mut hint) = match grading.map(Grading::compile_error) {
            Ok(None) => (
                Status::Graded,
                first
                    .map(|(_, report)| report.explanation.clone())
                    .unwrap_or_default(),
            ),
            Ok(Some(mistake)) => (Status::DoesNotCompile, does_not_compile(mistake)),
            Err(why) => (Status::NotGraded, whole(&format!("not graded: {why}"))),
        };
        if !ungraded_beside.is_empty() {
            hint = format!(
                "{hint} Beside it, and not graded: {}.",
                ungraded_beside.join(", ")
            )
            .trim_start()
            .to_owned();
        }

        let first = first.filter(|_| status == Status::Graded);
        let run = items
            .iter()
            .find_map(|item| item.failure_report()?.run.as_ref());
        let passes = grading.is_ok() && !parts.contains(&false);
        let titles = self.parts.iter().zip(&parts);
        let titles = titles.map(|(title, passes)| json!({ "title": title, "passes": passes }));
        let judge_warning = grading.ok().and_then(Grading::judge_warning);
        let script_warnings = grading.map_or(&[][..], Grading::warnings).iter();
        let warnings: Vec<String> = script_warnings
            .map(ToString::to_string)
            .chain(judge_warning.map(str::to_owned))
            .chain(self.caveats.iter().cloned())
            .collect();
        let json = json!({
            "file": name,
            "status": status.name(),
            "passes": passes,
            "points": grading.is_ok().then(|| points(&parts)),
            "points_max": self.parts.len(),
            "error": grading.err(),
            "ungraded_beside": ungraded_beside,
            "parts": titles.collect::<Value>(),
            "checks": items.iter().map(|item| self.json_of(item)).collect::<Value>(),
            "warnings": warnings,
        });
        Grade {
            name: name.to_owned(),
            parts,
            passes,
            status,
            first_failure: first
                .map(|(item, _)| item.title.clone())
                .unwrap_or_default(),
            hint,
            link: run.map(|run| self.link(run)).unwrap_or_default(),
            has_room_without_result,
            judge_warning,
            warnings,
            link_caveat: run.and_then(|run| run.caveat),
            json: rows::json(&json) + "\n",
        }
    }

    fn json_of(&self, item: &GradedItem) -> Value {
        let report = item.failure_report();
        let mistake = report.and_then(|report| report.mistake.as_ref());
        let run = report.and_then(|report| report.run.as_ref()).map(|run| {
            json!({
                "seed": run.seed.to_string(),
                "time_s": run.recording.end.at.as_secs_f64(),
                "port": run.node.and_then(NodeId::port),
                "link": self.link(run),
            })
        });
        json!({
            "step": item.step_index + 1,
            "check": item.title,
            "is_room": item.seed_progress.is_some(),
            "passes": item.passes(),
            "why": report.map(FailureReport::full_text),
            "line": mistake.map(|mistake| mistake.place.line),
            "run": run,
            "cost": item.cost.map(|cost| json!({
                "messages_per_request": cost.messages_per_request,
                "slowest_s": cost.longest_delay.as_secs_f64(),
            })),
        })
    }

    /// Returns a line for each check and room of one protocol, its warnings, and its points.
    pub(super) fn details(&self, grading: &Grading) -> String {
        if let Some(report) = grading.reason_nothing_runs() {
            let why = grading
                .compile_error()
                .map_or(report.explanation.clone(), does_not_compile);
            return format!(
                "{}\n\nPoints: 0 of {}.\n",
                printable(&why),
                self.parts.len()
            );
        }
        let mut text = String::new();
        let mut step = None;
        let mut above: Option<&FailureReport> = None;
        for item in grading.items() {
            if !self.is_by_rooms && step.replace(item.step_index) != Some(item.step_index) {
                let gap = if text.is_empty() { "" } else { "\n" };
                let title = printable(self.parts[item.step_index]);
                let _ = writeln!(text, "{gap}Step {}: {title}", item.step_index + 1);
            }
            let title = printable(&item.title);
            let Some(report) = item.failure_report() else {
                let cost = item.cost.map(|cost| {
                    format!(
                        " ({} messages for each request, {} at most)",
                        cost.messages_per_request,
                        span(cost.longest_delay)
                    )
                });
                let _ = writeln!(text, "works    {title}{}", cost.unwrap_or_default());
                continue;
            };
            let explanation = match above.replace(report) {
                Some(above) if above.explanation == report.explanation => "As above.".into(),
                _ => printable(&report.explanation),
            };
            let seed = report
                .run
                .as_ref()
                .map(|run| format!(" (seed {})", run.seed));
            let result = item.reason_not_graded().map_or("not yet", |_| "error  ");
            let _ = writeln!(
                text,
                "{result}  {title}{}: {explanation}",
                seed.unwrap_or_default()
            );
            for sentence in &report.more {
                let _ = writeln!(text, "         {}", printable(sentence));
            }
        }
        text.push('\n');
        for warning in grading.warnings() {
            let _ = writeln!(text, "Warning: {}.", printable(&warning.to_string()));
        }
        if let Some(warning) = grading.judge_warning() {
            let _ = writeln!(text, "Warning: {}.", printable(warning));
        }
        if grading.reason_not_graded().is_some() {
            return text + "Not graded.\n";
        }

        let points = points(&self.passed(grading));
        text + &format!("Points: {points} of {}.\n", self.parts.len())
    }

    /// Returns the word for a part.
    fn part(&self) -> &'static str {
        if self.is_by_rooms { "room" } else { "step" }
    }

    /// Returns the heading of the CSV.
    pub(super) fn csv_heading(&self) -> String {
        let parts = (1..=self.parts.len()).map(|number| format!("{}_{number}", self.part()));
        let mut cells = FIRST_COLUMNS.map(str::to_owned).to_vec();
        cells.extend(
            parts.chain(["first_failure", "hint", "link", "status", "warnings"].map(str::to_owned)),
        );
        csv::row(&cells)
    }

    /// Returns a row of the CSV. A submission that could not be graded has no points, not even 0.
    pub(super) fn csv_row(&self, grade: &Grade) -> String {
        let sum = (!grade.parts.is_empty()).then(|| points(&grade.parts).to_string());
        let most = self.parts.len().to_string();
        let hint = grade
            .link_caveat
            .map_or(grade.hint.clone(), |it| format!("{} {it}", grade.hint));
        let warnings = Vec::from_iter(grade.warnings.iter().map(|it| whole(it))).join(" ");
        let mut cells = vec![&*grade.name, sum.as_deref().unwrap_or_default(), &most];
        cells.extend((0..self.parts.len()).map(|part| grade.point(part).unwrap_or_default()));
        cells.extend([
            &*grade.first_failure,
            &hint,
            &grade.link,
            grade.status.name(),
            &warnings,
        ]);
        csv::row(&cells)
    }

    /// Returns the table for submissions with these names.
    pub(super) fn table<'b>(&'a self, names: impl Iterator<Item = &'b str>) -> Table<'a> {
        let size = terminal_size::terminal_size().filter(|_| std::io::stdout().is_terminal());
        let widths = names.map(|name| printable(name).width());
        let widths = widths.filter(|width| size.is_none() || *width <= NAME_WIDTH_MAX);
        Table {
            sheet: self,
            name_width: widths.fold("submission".len(), usize::max),
            width: size.map(|(width, _)| usize::from(width.0)),
        }
    }
}

impl Grade {
    fn point(&self, part: usize) -> Option<&'static str> {
        Some(if *self.parts.get(part)? { "1" } else { "0" })
    }
}

impl Table<'_> {
    /// Returns the list of the parts, and the heading of the columns.
    pub(super) fn heading(&self) -> String {
        let word = capital(self.sheet.part());
        let mut text = String::new();
        for (number, title) in (1..).zip(&self.sheet.parts) {
            let _ = writeln!(text, "{word} {number}: {}", printable(title));
        }
        let numbers = |part: usize| (part + 1).to_string();
        text + "\n" + &self.line("submission", numbers, "points", "first hint")
    }

    /// Returns the row of a submission.
    pub(super) fn row(&self, grade: &Grade) -> String {
        let has_run = grade.status == Status::Graded;
        let point = |part| {
            grade
                .point(part)
                .filter(|_| has_run)
                .unwrap_or("-")
                .to_owned()
        };
        let sum = if grade.parts.is_empty() {
            "-".to_owned()
        } else {
            points(&grade.parts).to_string()
        };
        self.line(&grade.name, point, &sum, &grade.hint)
    }

    fn line(&self, name: &str, part: impl Fn(usize) -> String, sum: &str, hint: &str) -> String {
        let name = printable(name);
        let Some(gap) = self.name_width.checked_sub(name.width()) else {
            return format!("{name}\n{}", self.line("", part, sum, hint));
        };
        let mut line = format!("{name}{:gap$}", "");
        for number in 0..self.sheet.parts.len() {
            let _ = write!(line, " {:>2}", part(number));
        }
        let _ = write!(line, "  {sum:>6}  ");
        let indent = line.width();
        let hint = printable(hint);
        line += &match self.width.map(|width| width.saturating_sub(indent)) {
            Some(width) if width >= HINT_WIDTH_MIN => {
                wrapped(&hint, width).replace('\n', &format!("\n{:indent$}", ""))
            }
            _ => hint.into_owned(),
        };
        line.trim_end().to_owned() + "\n"
    }
}

fn points(parts: &[bool]) -> usize {
    parts.iter().filter(|passes| **passes).count()
}
