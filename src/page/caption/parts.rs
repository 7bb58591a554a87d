//! What rules return, and the finished caption. The words of a headline and of a line are private, so no rule can read another's.

use crate::analysis::news::News;
use crate::base::text::printable;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::first_minute::path::Step;
use crate::page::room::action::RoomAction;

/// The most words for what was done, so that a headline has space left for the state of the room.
pub(super) const ACTION_WORDS_MAX: usize = 9;
/// The most words of a headline, and of a second line. The texts of scenarios and lectures may have more.
pub(crate) const HEADLINE_WORDS_MAX: usize = 16;
pub(crate) const LINE_WORDS_MAX: usize = 22;

pub(super) fn word_count(text: &str) -> usize {
    text.split_whitespace().count()
}

/// Returns the first of some wordings that fits into a headline after its lead; empty if none does. A second line has [`Line::fitting`].
pub(super) fn fitting_after(lead: &str, wordings: impl IntoIterator<Item = String>) -> String {
    let fits = |wording: &String| word_count(lead) + word_count(wording) <= HEADLINE_WORDS_MAX;
    wordings.into_iter().find(fits).unwrap_or_default()
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Button {
    pub label: String,
    pub action: Action,
}

impl Button {
    pub(crate) fn new(label: impl Into<String>, action: impl Into<Action>) -> Self {
        Self {
            label: label.into(),
            action: action.into(),
        }
    }

    /// Returns a button that gives commands and lets time run, so that their effect is seen.
    pub(crate) fn giving(label: impl Into<String>, commands: impl Into<Vec<Command>>) -> Self {
        Self::new(label, Action::Room(RoomAction::Try(commands.into())))
    }
}

/// What a headline is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The room as it runs. Only below such a headline does the second line remark on the room.
    #[default]
    Room,
    /// Something that the visitor is trying to do: a dare, a staged case, or a step of the first minute.
    Attempt,
    /// Something that has to be mended before the room can gossip.
    Trouble,
    /// Something long that the page is doing. Its buttons are shown even where others have no space.
    Work,
    /// The page itself, or one step of a replay.
    Other,
}

/// When a caption gives way to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Pace {
    /// After it has been read. Meanwhile only the numbers in its progress change.
    #[default]
    Steady,
    /// The same, but at once if the count of its book changes, because its lead has that count too.
    UntilCountChanges,
    /// At once: it has to keep up with the run.
    Live,
}

/// The look of the caption's first button.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Look {
    #[default]
    Link,
    Outlined,
    /// It is the one strong button on the screen.
    Strong,
}

/// The result of a rule in `headlines.rs`. Each text is empty, or whole sentences.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Headline {
    lead: String,
    progress: String,
    result: Option<String>,
    remark: String,
    /// The second line that says who is left out and why, with the button that removes that reason.
    reason: Option<Line>,
    own_line: Option<Line>,
    button: Option<Button>,
    other_button: Option<Button>,
    notes: Vec<String>,
    look: Option<Look>,
    pub kind: Kind,
    pub pace: Pace,
    /// The book that it is about; `None` if it is about the whole room.
    pub topic: Option<News>,
    /// The people that it names, the most important first. Their cards open, and the picture marks them.
    pub named: Vec<NodeId>,
    /// The person from whom the visitor is to keep the news.
    pub outsider: Option<NodeId>,
}

impl Headline {
    /// Begins with the bold part: what the visitor did last, or what the room is doing.
    pub(super) fn new(lead: impl Into<String>) -> Self {
        Self {
            lead: lead.into(),
            ..Self::default()
        }
    }

    /// Returns a headline without a bold part.
    pub(super) fn plain(text: impl Into<String>) -> Self {
        Self::default().remark(text)
    }

    /// Adds how far things have come. While the lead stays the same, only the numbers in it may change: the page shows those at once.
    pub(super) fn progress(mut self, text: impl Into<String>) -> Self {
        self.progress = text.into();
        self
    }

    /// Adds how things have ended, which is shown in place of the progress.
    pub(super) fn result(mut self, text: impl Into<String>) -> Self {
        self.result = Some(text.into());
        self
    }

    /// Adds words that do not change while time runs.
    pub(super) fn remark(mut self, text: impl Into<String>) -> Self {
        self.remark = text.into();
        self
    }

    /// Adds a second line that says who is left out and why. Its button should remove that reason.
    pub(super) fn because(mut self, reason: impl Into<Option<Line>>) -> Self {
        self.reason = reason.into();
        self
    }

    /// Adds a second line that belongs to this headline.
    pub(super) fn line(mut self, line: impl Into<Line>) -> Self {
        self.own_line = Some(line.into());
        self
    }

    /// Keeps the second line empty.
    pub(super) fn without_line(self) -> Self {
        self.line("")
    }

    pub(super) fn button(mut self, button: impl Into<Option<Button>>) -> Self {
        self.button = button.into();
        self
    }

    /// Adds a second way to go on.
    pub(super) fn other_button(mut self, button: impl Into<Option<Button>>) -> Self {
        self.other_button = button.into();
        self
    }

    pub(super) fn notes(self, notes: Vec<String>) -> Self {
        Self { notes, ..self }
    }

    pub(super) fn look(mut self, look: impl Into<Option<Look>>) -> Self {
        self.look = look.into();
        self
    }

    pub(super) fn kind(self, kind: Kind) -> Self {
        Self { kind, ..self }
    }

    pub(super) fn pace(self, pace: Pace) -> Self {
        Self { pace, ..self }
    }

    pub(super) fn live(self) -> Self {
        self.pace(Pace::Live)
    }

    pub(super) fn about(mut self, topic: impl Into<Option<News>>) -> Self {
        self.topic = topic.into();
        self
    }

    pub(super) fn naming(mut self, people: impl IntoIterator<Item = NodeId>) -> Self {
        self.named.extend(people);
        self
    }

    pub(super) fn has_result(&self) -> bool {
        self.result.is_some()
    }

    pub(super) fn has_reason(&self) -> bool {
        self.reason.is_some()
    }

    pub(super) fn reason(&self) -> Option<Line> {
        self.reason.clone()
    }

    /// Returns the button that removes the reason, for a rule that explains the same reason better.
    pub(super) fn remedy(&self) -> Option<Button> {
        self.reason.as_ref()?.button.clone()
    }

    pub(super) fn own_line(&self) -> Option<Line> {
        self.own_line.clone()
    }
}

/// The result of a rule in `second_lines.rs`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Line {
    text: String,
    style: LineStyle,
    button: Option<Button>,
    other_button: Option<Button>,
    is_live: bool,
    is_announced: bool,
}

/// How a second line is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum LineStyle {
    #[default]
    Plain,
    /// It is left out where space is short.
    Optional,
    /// These words in it link to *How gossip works*. The sentences after theirs are left out where space is short.
    Introduction(&'static str),
    /// It ends with a link.
    WithLink(Button),
}

impl Line {
    pub(super) fn new(text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// Returns a line with a text, unless that is too long.
    pub(super) fn if_fitting(text: String) -> Option<Self> {
        (word_count(&text) <= LINE_WORDS_MAX).then(|| Self::new(text))
    }

    /// Begins with the first of some wordings that fits, or else with the last.
    pub(super) fn fitting(wordings: impl IntoIterator<Item = String>) -> Self {
        let mut wordings = Vec::from_iter(wordings);
        let fitting = wordings
            .iter()
            .position(|wording| word_count(wording) <= LINE_WORDS_MAX);
        wordings.truncate(fitting.map_or(wordings.len(), |index| index + 1));
        Self::new(wordings.pop().unwrap_or_default())
    }

    /// Adds each of some more sentences that still fits.
    pub(super) fn also(mut self, sentences: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        for sentence in sentences {
            let longer = format!("{} {}", self.text, sentence.as_ref());
            if word_count(&longer) <= LINE_WORDS_MAX {
                longer.trim().clone_into(&mut self.text);
            }
        }
        self
    }

    /// Lets screen readers hear it after the headline.
    pub(super) fn announced(self) -> Self {
        Self {
            is_announced: true,
            ..self
        }
    }

    /// Adds a button, which takes the place of the headline's.
    pub(super) fn button(mut self, button: impl Into<Option<Button>>) -> Self {
        self.button = button.into();
        self
    }

    /// Adds a button that stands beside the headline's.
    pub(super) fn other_button(mut self, button: impl Into<Option<Button>>) -> Self {
        self.other_button = button.into();
        self
    }

    pub(super) fn style(self, style: LineStyle) -> Self {
        Self { style, ..self }
    }

    /// Lets the caption go as soon as the line no longer holds, even if it has not been read.
    pub(super) fn live(self) -> Self {
        Self {
            is_live: true,
            ..self
        }
    }
}

impl<T: Into<String>> From<T> for Line {
    fn from(text: T) -> Self {
        Self::new(text)
    }
}

/// The finished caption.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Caption {
    /// The bold beginning of the headline. [`rest`](Self::rest) returns the remainder.
    pub lead: String,
    pub(super) progress: String,
    pub(super) result: Option<String>,
    pub(super) remark: String,
    pub second_line: String,
    is_line_announced: bool,
    pub line_style: LineStyle,
    /// Notes on how a file was read, a sentence each.
    pub notes: Vec<String>,
    pub button: Option<Button>,
    pub look: Look,
    pub other_button: Option<Button>,
    pub steps: Option<Steps>,

    pub kind: Kind,
    pub(super) pace: Pace,
    pub topic: Option<News>,
    pub named: Vec<NodeId>,
    pub outsider: Option<NodeId>,
    /// The names of the rules that have made the headline and the second line.
    pub rules: [&'static str; 2],
}

/// The controls of the first minute.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Steps {
    /// `None` while the visitor is doing something else.
    pub current: Option<Step>,
    /// The label of the field for a title, while that is shown. The caption's button then sends it.
    pub request: Option<String>,
    /// The step to which *Skip* leads.
    pub skip_to: Option<Step>,
}

impl Caption {
    /// Returns a caption that is only a text.
    pub(crate) fn plain(text: &str) -> Self {
        Self {
            progress: text.to_owned(),
            ..Self::default()
        }
    }

    /// Puts the parts together. `onward` is the way on in the first minute, in which every button is strong.
    pub(super) fn assemble(
        headline: Headline,
        line: Line,
        onward: Option<Button>,
        is_first_minute: bool,
        rules: [&'static str; 2],
    ) -> Self {
        let usual_look = if headline.kind == Kind::Trouble || is_first_minute {
            Look::Strong
        } else {
            Look::Link
        };
        Self {
            // Titles and names may contain anything.
            lead: printable(&headline.lead).into_owned(),
            progress: headline.progress,
            result: headline.result,
            remark: headline.remark,
            is_line_announced: line.is_announced,
            second_line: printable(&line.text).into_owned(),
            line_style: line.style,
            notes: headline.notes,
            button: line.button.or(onward).or(headline.button),
            look: headline.look.unwrap_or(usual_look),
            other_button: headline.other_button.or(line.other_button),
            steps: None,
            kind: headline.kind,
            pace: if line.is_live {
                Pace::Live
            } else {
                headline.pace
            },
            topic: headline.topic,
            named: headline.named,
            outsider: headline.outsider,
            rules,
        }
    }

    /// Returns the headline after its bold part, with the space between the two.
    pub(crate) fn rest(&self) -> String {
        let state = self.result.as_ref().unwrap_or(&self.progress);
        let parts = [state, &self.remark]
            .into_iter()
            .filter(|part| !part.is_empty() && **part != self.lead);
        let rest = Vec::from_iter(parts.map(|part| printable(part))).join(" ");
        if self.lead.is_empty() || rest.is_empty() {
            rest
        } else {
            format!(" {rest}")
        }
    }

    pub(crate) fn headline(&self) -> String {
        format!("{}{}", self.lead, self.rest())
    }

    /// Returns what a screen reader says: the headline, and the second line if that belongs to it.
    pub(crate) fn spoken(&self) -> String {
        if self.is_line_announced && !self.second_line.is_empty() {
            format!("{} {}", self.headline(), self.second_line)
        } else {
            self.headline()
        }
    }

    /// Returns whether it asks for attention, so that *Play* is not the page's strong button.
    pub(crate) fn is_strong(&self) -> bool {
        self.steps.is_some() || self.look == Look::Strong && self.button.is_some()
    }

    /// Returns the sentences for screen readers: those whose figures are not changing any more.
    pub(crate) fn steady_sentences(&self) -> Vec<String> {
        let has_steady_lead =
            self.pace == Pace::Steady || self.result.is_some() || self.progress.is_empty();
        let request = self.steps.as_ref().and_then(|steps| steps.request.as_ref());
        let parts = [
            has_steady_lead.then_some(&self.lead),
            self.result.as_ref(),
            Some(&self.remark),
            self.is_line_announced.then_some(&self.second_line),
            request,
        ];

        let mut sentences = Vec::from_iter(
            parts
                .into_iter()
                .flatten()
                .map(|part| printable(part).into_owned()),
        );
        sentences.dedup();
        sentences
    }
}
