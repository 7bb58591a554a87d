//! Which feature takes a file that is opened, and which has the content of one that is saved.

use super::features::Features;
use crate::analysis::snapshot::story;
use crate::experiments::sweep::SweepJob;
use crate::page::action::Place;
use crate::page::chart;
use crate::page::feature::Cx;
use crate::page::share::action::{FileKind, Sheet};
use crate::page::share::files::{Content, download};
use crate::runs::loader::{is_script, is_script_name};
use crate::teaching::homework::hand_in::HandIn;

impl Features {
    /// Opens or refuses a file that is no run. Returns whether it is such a file.
    pub(super) fn take_file(&mut self, name: &str, text: &str, cx: &mut Cx<'_>) -> bool {
        if HandIn::read(text).is_ok() {
            cx.refuse(format!(
                "{name} is a student's homework; open the homework's link, and drop the file there"
            ));
            return true;
        }
        // A configuration in Rust has functions too.
        if !is_script_name(name)
            && (self.take_teaching(name, text, 0, cx)
                || cx.route.place() == Place::Check && self.check.take_file(text, &**cx.env))
        {
            return true;
        }
        if !is_script(name, text) {
            return false;
        }
        if let Err(why) = self.write.open_protocol(name, text, cx) {
            cx.refuse(why);
        }
        true
    }

    /// Opens the exercise or the lessons of a text, if it has any; returns whether it has. A lecture opens at the part with this index.
    pub(super) fn take_teaching(
        &mut self,
        name: &str,
        text: &str,
        index: usize,
        cx: &mut Cx<'_>,
    ) -> bool {
        self.write.take_exercise(name, text, cx) || self.lesson.take_file(name, text, index, cx)
    }

    /// Saves the run or one of its views as a file.
    pub(super) fn download(&self, kind: FileKind, cx: &mut Cx<'_>) {
        let Self {
            side_views,
            knowledge,
            experiments,
            ..
        } = self;
        let title = &cx.session.title;
        let curves = &side_views.spread().view().curves;
        let tree = side_views.messages().tree_view();

        let content = match kind {
            FileKind::Recording => Content::Text(cx.session.to_json()),
            FileKind::Scenario => Content::Text(cx.session.to_script()),
            FileKind::Story => Content::Text(story(cx.session.run(), title, cx.selection.range)),
            FileKind::Sweep => Content::Text(
                experiments
                    .sweeping()
                    .map_or_else(String::new, SweepJob::table),
            ),
            FileKind::Table(chart) => Content::Text(chart::csv(curves, chart)),
            FileKind::TreeTable => Content::Text(tree.tree.csv()),
            FileKind::Picture(Sheet::Chart(chart), _) => {
                Content::Picture(chart::sheet(curves, chart, title))
            }
            FileKind::Picture(Sheet::Tree, _) => {
                Content::Picture(chart::tree::sheet(&tree.tree, tree.across, title))
            }
            FileKind::Picture(Sheet::Lanes, _) => {
                Content::Picture(side_views.messages().sheet(side_views.trace(), cx.session))
            }
            FileKind::Picture(Sheet::Matrix, _) => match knowledge.sheet(cx.session) {
                Ok(sheet) => Content::Picture(sheet),
                Err(why) => return cx.refuse(why),
            },
        };
        cx.ask(download(kind, title, content));
    }

    /// Returns whether a draft or a win would be lost with the page.
    pub(crate) fn has_something_to_lose(&self) -> bool {
        self.write.drafts().unsaved_names().is_some() || self.homework.has_win_to_lose()
    }
}
