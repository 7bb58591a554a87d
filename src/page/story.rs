//! The story of a room: what the user did last, how far it has come, who is left out and why, and one thing to try.
//!
//! A [`Story`] is read off the run as it is now. [`Storyteller`] decides when a new one replaces the one on the page.

use std::rc::Rc;

use crate::base::english::{capital, counted, listed};
use crate::base::text::printable;
use crate::command::{Command, Memory, NodeRef, Target};
use crate::display::caption::suspicion::suspicion;
use crate::display::caption::{CommandSource, YOU};
use crate::display::geometry::FULL_CARDS_MAX;
use crate::display::news::{Audience, News};
use crate::display::question::QuestionView;
use crate::display::snapshot::Snapshot;
use crate::message::NodeId;
use crate::page::action::PageAction;
use crate::page::notices::Words;
use crate::page::room::prospect::{Prospects, Stop};
use crate::page::room::switches::Rule;
use crate::protocol::Question;
use crate::recording::TimedCommand;
use crate::scenario::showcase::Showcase;
use crate::simulation::Simulation;

#[cfg_attr(
    not(all(target_arch = "wasm32", feature = "ui")),
    allow(unused_imports)
)]
pub(crate) use teller::Storyteller;

mod activity;
mod books;
mod case;
mod consequence;
mod dare;
pub(crate) mod exchange;
pub(crate) mod favourite;
mod hidden_rules;
mod left_out;
mod offers;
pub(crate) mod path;
mod preparations;
pub(crate) mod rehearsal;
mod results;
mod rounds;
mod rules;
mod showcase;
mod subject;
mod switch;
mod teller;
mod trouble;

/// The state of a room in words. Each text is empty, or whole sentences.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Story {
    /// The news that it is about; `None` if it is about the whole room.
    pub topic: Option<News>,
    /// What the user did last, or what the room is doing.
    pub lead: String,
    /// How far it has come. While topic and lead stay the same, only its numbers may change: the page shows those at once.
    pub progress: String,
    /// How it has ended, in place of the progress; `None` until the room has settled.
    pub outcome: Option<String>,
    /// Who is left out, and why.
    pub left_out: String,
    /// Why that is so, in a protocol's own scenario. It stands apart from the [text](Self::text).
    pub aside: String,
    pub offer: Option<Offer>,
    /// The user should do something else first, so the offer's button is not the strong one.
    pub is_offer_early: bool,
    /// A second way to go on, after a dare or the first minute.
    pub other_offer: Option<Offer>,
    /// It is about what the user is trying to do, which outranks whatever else could be said.
    pub is_attempt: bool,
    /// It tells why its offer is needed, which a command's own description would not.
    pub is_trouble: bool,
    /// The people that it names, the most important first.
    pub named: Vec<NodeId>,
    /// The person from whom the user is to keep the news.
    pub outsider: Option<NodeId>,
    /// It must not outlast its figures, which are those of the cards.
    pub figures: Figures,
}

/// Where a story has figures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Figures {
    #[default]
    InProgress,
    /// Its lead repeats those of its progress.
    InLead,
    /// It has to keep up with the run: it is about the room's question, or about a cut that comes and goes.
    Everywhere,
}

/// One thing to try.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Offer {
    pub label: String,
    pub action: PageAction,
}

impl Story {
    /// Returns a story that is only a text.
    pub(crate) fn plain(text: String) -> Self {
        Self {
            left_out: text,
            ..Self::default()
        }
    }

    /// Returns all its sentences.
    pub(crate) fn text(&self) -> String {
        let (lead, rest) = self.lead_and_rest();
        lead + &rest
    }

    /// Returns its sentences without those whose figures are still changing.
    pub(crate) fn headlines(&self) -> Vec<String> {
        let has_steady_lead = self.figures == Figures::InProgress
            || self.outcome.is_some()
            || self.progress.is_empty();
        let parts = [
            has_steady_lead.then_some(&self.lead),
            self.outcome.as_ref(),
            Some(&self.left_out),
        ];

        let mut headlines: Vec<String> = parts
            .into_iter()
            .flatten()
            .map(|part| printable(part).into_owned())
            .collect();
        headlines.dedup();
        headlines
    }

    /// Returns the bold and the plain part of a caption. A story with a lead takes the place of the caption's own text.
    pub(crate) fn in_caption(&self, words: &Words) -> (String, String) {
        if self.lead.is_empty() {
            return (String::new(), words.text.clone());
        }
        self.lead_and_rest()
    }

    /// Returns its text in two parts. The second begins with the space between them.
    fn lead_and_rest(&self) -> (String, String) {
        let state = self.outcome.as_ref().unwrap_or(&self.progress);
        let mut parts = vec![&*self.lead, state, &self.left_out];
        parts.retain(|part| !part.is_empty());
        parts.dedup();

        let text = parts.join(" ");
        let (lead, rest) = text.split_at(self.lead.len());
        // Titles and names may contain anything.
        (printable(lead).into_owned(), printable(rest).into_owned())
    }
}

/// What a story is told from.
#[derive(Clone, Copy)]
pub(crate) struct Situation<'a> {
    pub run: &'a Simulation,
    pub snapshot: &'a Snapshot,
    /// The number of commands that have set the room up.
    pub set_up: usize,
    /// The number of commands that are not told: those of the set-up, and those before the visitor's last choice.
    pub opening: usize,
    /// A new favourite among them is told too.
    pub tells_opening_news: bool,
    /// The visitor has made a book the subject, so who is alive is not told.
    pub is_about_book: bool,
    /// All books at once are the subject, so the story does not turn to one of them.
    pub is_about_everything: bool,
    /// An exercise's own judge rules on the answers, so the story does not.
    pub is_under_judge: bool,
    /// The editor is in sight, and says itself what a script lacks.
    pub is_beside_editor: bool,
    pub giver: CommandSource<'a>,
    /// What the scenario asks the user to try, until that is done.
    pub task: Option<&'a Offer>,
    /// The scenario, if it is that of a protocol.
    pub showcase: Option<Showcase>,
    /// The path through the first minute, while it is in sight.
    pub path: Option<&'a path::Path>,
    /// The label of a task that stands for the user's last commands.
    pub tried: Option<&'a str>,
    /// The storyteller's latest diagnosis.
    pub prospects: Option<&'a Prospects>,
    /// The cards show how far it is to each node's next round.
    pub has_round_bars: bool,
}

/// Returns the story of the room.
fn story(situation: Situation<'_>, followed: Option<&Audience>) -> Story {
    trouble::add(
        situation,
        hidden_rules::add(
            situation,
            switch::add(situation, of_question(situation, followed)),
        ),
    )
}

/// Returns the story of the room's question.
fn of_question(situation: Situation<'_>, followed: Option<&Audience>) -> Story {
    let Situation { run, snapshot, .. } = situation;
    if snapshot.nodes.is_empty() {
        return Story::plain("Nobody is here.".to_owned());
    }
    if situation.is_under_judge
        && let Some(view) = QuestionView::without_verdict(run)
    {
        return Story {
            lead: view.caption.strong,
            progress: view.caption.rest,
            figures: Figures::Everywhere,
            ..Story::default()
        };
    }
    if let Some(QuestionView {
        question,
        meter,
        caption,
        is_settled,
        doubt,
        takes_requests,
        ..
    }) = QuestionView::of_subject(run, situation.is_about_book)
    {
        let request = || takes_requests.then(|| offers::request(situation)).flatten();
        let blockage = situation
            .prospects
            .filter(|_| !is_settled)
            .and_then(|it| it.blockage(run));
        let help = blockage
            .as_ref()
            .and_then(|it| left_out::help(situation, it));
        // A fault changes an average only while the guesses differ.
        let (early_task, task) = match situation.task.cloned() {
            task if question == Question::Average => (task.filter(|_| !is_settled), None),
            task => (None, task),
        };
        return Story {
            lead: caption.strong,
            figures: Figures::Everywhere,
            progress: if is_settled {
                format!("{meter}.")
            } else {
                caption.rest.clone()
            },
            outcome: is_settled.then_some(caption.rest),
            offer: task
                .or_else(request)
                .filter(|_| is_settled)
                .or(help)
                .or(early_task),
            left_out: blockage
                .map(|it| left_out::blocked(situation, &it))
                .unwrap_or_default(),
            named: Vec::from_iter(doubt.map(|doubt| doubt.about)),
            ..Story::default()
        };
    }
    if let Some(suspicion) = suspicion(run, snapshot).filter(|_| !situation.is_about_book) {
        return Story {
            figures: Figures::Everywhere,
            ..Story::plain(capital(&suspicion))
        };
    }
    if run.tells_favourites() {
        return books::story(situation, followed);
    }
    Story {
        lead: situation.deed().unwrap_or_default(),
        progress: format!(
            "The nodes have sent {}.",
            counted(snapshot.summary.sent, "message")
        ),
        offer: situation.task.cloned(),
        figures: Figures::Everywhere,
        ..Story::default()
    }
}

impl<'a> Situation<'a> {
    /// Returns why news has stopped, if it has.
    fn stop(self, audience: &Audience) -> Option<Rc<Stop>> {
        self.prospects?.stop(self.run, audience)
    }

    /// Returns the last command, unless it belongs to the opening.
    fn last_command(self) -> Option<&'a TimedCommand> {
        self.run.commands().get(self.opening..)?.last()
    }

    fn has_visitor_acted(self) -> bool {
        (self.opening..self.run.commands().len()).any(|index| (self.giver)(index) == YOU)
    }

    /// Returns the number of nodes that were added last, if all commands since have only brought them into the room.
    fn newcomer_count(self) -> Option<u32> {
        let told = self.run.commands().get(self.opening..)?;
        let instant = told.last()?.moment.at;
        let of_instant = told
            .iter()
            .rev()
            .take_while(|given| given.moment.at == instant);
        let mut latest_first = of_instant.map(|given| &given.command).peekable();

        // These are the commands of `joining::welcome`.
        let newest = self.run.members().ids().last().copied();
        latest_first.next_if(
            |command| matches!(command, Command::Link(node, _) if self.run.meant(node) == newest),
        );
        if latest_first
            .next_if(|command| matches!(command, Command::Join { .. }))
            .is_some()
        {
            latest_first.next_if(|command| matches!(command, Command::Set(_)));
            latest_first.next_if(|command| matches!(command, Command::Partition(_)))?;
        }
        match latest_first.next()? {
            Command::New { .. } => Some(1),
            Command::NewMany { count, .. } => Some(*count),
            _ => None,
        }
    }

    /// Returns the last command as a sentence: "You froze Edsger."
    fn deed(self) -> Option<String> {
        if let Some(label) = self.tried {
            return Some(format!("You tried this: {label}."));
        }
        let command = &self.last_command()?.command;
        if let Some(sentence) = switch::to_own_script(command) {
            return Some(sentence);
        }

        if let Some(rule) = Rule::last_switched(self.run) {
            return Some(rules::switched(self.run, rule).to_owned());
        }

        let several = |verb: &str, nodes: &NodeRef| {
            let ids = self.run.members().ids().iter().copied();
            let meant: Vec<NodeId> = ids.filter(|id| self.run.means(nodes, *id)).collect();
            format!("{verb} {}", self.names(&meant))
        };
        let is_few = self.run.members().len() <= FULL_CARDS_MAX;
        let newcomer = || self.run.members().ids().last().map(|id| self.name(*id));
        let did = match command {
            _ if self.newcomer_count() == Some(1) => format!("added {}", newcomer()?),
            _ if let Some(count) = self.newcomer_count() => {
                format!("added {}", counted(count.into(), "node"))
            }
            Command::Kill(Target::Node(nodes)) if is_few => several("killed", nodes),
            Command::Freeze(Target::Node(nodes)) if is_few => several("froze", nodes),
            Command::Thaw(Target::Node(nodes)) if is_few => several("thawed", nodes),
            Command::Restart {
                target: Target::Node(nodes),
                memory: Memory::Amnesia,
            } if is_few && self.run.tells_favourites() => {
                several("restarted", nodes) + " at version 1"
            }
            Command::Partition(_) => "split the room".to_owned(),
            Command::Restart {
                target: Target::All,
                memory: Memory::Books,
            } => "restarted all dead nodes".to_owned(),
            Command::Cut(link)
                if link.both_ways
                    && let Some((a, b)) =
                        self.run.meant(&link.from).zip(self.run.meant(&link.to)) =>
            {
                format!("cut the link between {} and {}", self.name(a), self.name(b))
            }
            Command::Protocol(_) => format!(
                "switched to {}",
                switch::name(self, self.run.commands().len() - 1)
            ),
            Command::Send { .. } => "sent a message by hand".to_owned(),
            Command::Message { .. } | Command::Intercept { .. } => {
                "intercepted a message".to_owned()
            }
            _ => self.with_names(command).past_tense(),
        };
        Some(format!(
            "{} {did}.",
            (self.giver)(self.run.commands().len() - 1)
        ))
    }

    /// Returns a command with names in place of ports.
    fn with_names(self, command: &Command) -> Command {
        let mut command = command.clone();
        command.for_each_node(&mut |node| {
            if let Some(id) = self.run.meant(node) {
                *node = NodeRef::Name(self.name(id));
            } else if let NodeRef::Name(name) = node {
                *name = capital(name);
            }
        });
        command
    }

    fn name(self, id: NodeId) -> String {
        capital(&self.run.directory().label(id))
    }

    /// Returns some people as the subject of a verb: "Ada is", "Ada and Tod are", "Ada and 9 others are".
    fn subject(self, people: &[NodeId], one: &str, many: &str) -> String {
        let verb = if people.len() > 1 { many } else { one };
        format!("{} {verb}", capital(&self.names(people)))
    }

    fn names(self, people: &[NodeId]) -> String {
        /// The most names in a list; it ends with the number of the others.
        const NAMED_MAX: usize = 3;
        let named = if people.len() > NAMED_MAX {
            1
        } else {
            NAMED_MAX
        };
        let mut names: Vec<String> = people.iter().take(named).map(|id| self.name(*id)).collect();
        if people.len() > named {
            names.push(counted((people.len() - named) as u64, "other"));
        }
        listed(&names)
    }
}

#[cfg(test)]
mod geometry_tests;
#[cfg(test)]
mod path_tests;
#[cfg(test)]
mod tests;
