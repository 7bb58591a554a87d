//! The playground's story on the page: its caption, the news that is followed, and the cards that are open.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use crate::analysis::news::News;
use crate::analysis::snapshot::{CutLinks, keep_if_equal};
use crate::command::{CommandLine, Statement, one_line, parse, statements};
use crate::draw::geometry::FULL_CARDS_MAX;
use crate::message::NodeId;
use crate::page::action::{RoomAction, Tab, View};
use crate::page::caption::switch_cases::case_label;
use crate::page::caption::{self, Caption, Pacer};
use crate::page::cards::geometry::card::SHARED_ROW_COUNT;
use crate::page::cards::geometry::pane::open_cards;
use crate::page::env::Effect;
use crate::page::faults::lasting::lasting_faults;
use crate::page::feedback::echo::Echo;
use crate::page::first_minute::path::{Path, Step};
use crate::page::picture::implied_links::implied_links;
use crate::page::picture::seat_plan::Planner;
use crate::page::picture::suspicions::suspicions;
use crate::page::room::favourite;
use crate::page::room::rounds::{RoundBars, countdown};
use crate::page::room::view::RoomView;
use crate::page::rules::acting_rules::RuleWatch;
use crate::page::subject::actions::Actions;
use crate::page::subject::following::Choice;
use crate::page::subject::showcase::Progress;
use crate::page::subject::viewpoint::Viewpoint;
use crate::page::subject::{Attention, Subject};
use crate::runs::scenario::SCENARIOS;
use crate::runs::showcase::Showcase;

/// The most people of a story whose cards open, and the most whose names the picture always shows.
const NAMED_MAX: usize = 2;
const LABELLED_MAX: usize = 4;

/// The subject that a note or an address has for a run that is being opened.
pub(super) enum Recalled {
    Viewpoint(Box<Viewpoint>),
    /// What notes up to 1.4.0 have instead.
    Choice(Choice),
}

/// The state of the story.
#[derive(Default)]
pub(crate) struct StoryState {
    pub subject: Subject,
    pub pacer: Pacer,
    planner: Planner,
    /// What the parts of the room are told of it.
    pub room: RoomView,
    pub round_bars: RoundBars,
    /// A link has brought the visitor to this run, and the browser has stored no other.
    pub(super) is_first_sight: bool,
    /// The nodes that the user has picked, latest first.
    picked: Vec<NodeId>,
    /// The number of full cards that fit in a large room.
    cards_fit: usize,
    /// The path through the first minute, in the room that has greeted the visitor.
    pub path: Option<Path>,
    /// What the subject is to be once the run has reached its moment. Before that, its news may not have happened.
    pub(super) on_arrival: Option<Recalled>,
    /// Whether the user has opened the rules or folded them.
    pub(super) wants_rules: Option<bool>,
    pub(super) rule_watch: RuleWatch,
}

impl StoryState {
    /// Forgets what belongs to the run that is left.
    pub(super) fn forget_run(&mut self, is_another_run: bool) {
        self.pacer.interrupt();
        *self = Self {
            // A short seek leaves the last caption on the page.
            pacer: std::mem::take(&mut self.pacer),
            cards_fit: self.cards_fit,
            room: RoomView {
                opening_count: self.room.opening_count + u64::from(is_another_run),
                ..RoomView::default()
            },
            ..Self::default()
        };
    }

    /// Lets the story alone decide whose cards are open.
    pub(super) fn forget_picks(&mut self) {
        self.picked.clear();
        self.room.named_card = None;
    }

    pub(super) fn pick(&mut self, node: NodeId) {
        self.picked.retain(|other| *other != node);
        self.picked.insert(0, node);
        self.picked.truncate(self.cards_fit.max(1));
    }
}

impl Model {
    pub(super) fn act_on_room(&mut self, action: RoomAction) {
        let run = self.session.run();
        let follow = |news: Option<News>| news.map(Choice::News);
        let choice = match action {
            RoomAction::FitCards(count) => {
                self.story.cards_fit = count;
                return self.changed(Change::Panel);
            }
            RoomAction::OpenLog(node) => {
                self.selection.node = Some(node);
                return self.open_inspector_tab(Tab::Node);
            }
            RoomAction::UnfoldTables(is_unfolded) => {
                self.stage.has_unfolded_tables = is_unfolded;
                return;
            }
            RoomAction::CardsInSight(indexes) => return self.show_cards(indexes),
            RoomAction::Wait(is_waiting) => return self.wait_for_choice(is_waiting),
            RoomAction::Message(action) => return self.act_on_message(action),
            RoomAction::Path(action) => return self.act_on_path(&action),
            RoomAction::TypeFavourite(node, title) => {
                let favourites = &mut Rc::make_mut(&mut self.stage.typed_titles).favourites;
                favourites.remove(&node);
                return favourites.extend(title.map(|title| (node, title)));
            }
            RoomAction::ShowMore(is_shown) => {
                self.stage.shows_more = is_shown;
                self.bar.is_open = is_shown;
                return;
            }
            RoomAction::PictureClicked => {
                self.stage.has_clicked_picture = true;
                return;
            }
            RoomAction::Watch(target) => return self.watch_exchange(target),
            RoomAction::FollowRumor(rumor) => {
                self.choose_rumor(rumor);
                return;
            }
            // A lesson has its own story.
            _ if self.route.has_lesson() => return,
            RoomAction::Try(commands) => return self.try_commands(commands, None),
            RoomAction::TryTask => return self.try_task(),
            RoomAction::NewFavourite(node) => {
                let command = favourite::command(run, &self.snapshot, node);
                return command.map_or((), |command| self.try_commands([command], None));
            }
            RoomAction::SetFavourite(node, title) => return self.set_favourite(node, title),
            RoomAction::Form(action) => return self.act_on_form(action),
            RoomAction::Hurry(node) => {
                self.play();
                return self.hurry(News::newest(self.session.run(), node));
            }
            RoomAction::Dare { origin, outsider } => {
                self.story.subject.dare(run, origin, outsider);
                return self.tell_choice();
            }
            RoomAction::Follow { holder, origin } => follow(News::in_table(run, holder, origin)),
            RoomAction::LeaveExchange => Some(Choice::Automatic),
            RoomAction::ReplayExchange => return self.replay_exchange(),
            RoomAction::ShowRules(is_wanted) => {
                self.story.wants_rules = Some(is_wanted);
                if is_wanted && self.stage.view != View::Picture {
                    self.show_view(View::Both);
                }
                return self.changed(Change::Run);
            }
            RoomAction::FollowMessage => {
                let Some(message) = self.close_message() else {
                    return;
                };
                if !matches!(self.stage.view, View::Both | View::Picture) {
                    self.show_view(View::Both);
                }
                if self.follow_exchange(message.exchange.clone()) {
                    return;
                }
                follow(message.news)
            }
            RoomAction::FollowLatest => Some(Choice::Automatic),
            RoomAction::FollowAll => Some(Choice::Everything),
        };
        if let Some(choice) = choice {
            self.selection.rumor_chosen_under = None;
            self.story.subject.tracker.stop();
            self.story.subject.choose(self.session.run(), choice);
            self.tell_choice();
        }
    }

    /// Gives commands like [`give_all`](Self::give_all), and shows their effect.
    pub(super) fn try_commands(
        &mut self,
        commands: impl IntoIterator<Item = impl Into<CommandLine>>,
        meant: Option<&str>,
    ) {
        let lines = Vec::from_iter(commands.into_iter().map(Into::into));
        let before = self.session.run().commands().len();
        self.give_all(lines.clone(), meant);
        self.show_effect(before, &one_line(&lines), lines.len());
    }

    /// Gives the commands of the scenario's task, and shows their effect.
    pub(super) fn try_task(&mut self) {
        if let Some((_, line)) = self.open_task() {
            let before = self.session.run().commands().len();
            self.apply_all(line);
            self.show_effect(before, line, statements(line).count());
        }
    }

    /// Lets time pass after a line of `count` commands, for a run that had so many `before`. New news leaves without a wait.
    fn show_effect(&mut self, before: usize, line: &str, count: usize) {
        if self.bar.echo.refused().is_some() {
            return;
        }
        // The effect of the last command would hide all the others.
        if count > 2 {
            self.bar.echo = Echo::Routine(format!("watercooler {line}").into());
        }
        self.play();
        if self.is_on_stage() {
            self.effects.push(Effect::Focus("stage".to_owned()));
        }
        let run = self.session.run();
        let given = run.commands().get(before..).and_then(<[_]>::last);
        let news = given.and_then(|given| News::changed_by(run, &given.command));
        self.hurry(news);
        // What breaking a protocol does is seen in the way of that one rumor.
        if self.showcase().is_some()
            && self.snapshotter.cards().question().is_none()
            && let Some(news) = news
        {
            self.story
                .subject
                .choose(self.session.run(), Choice::News(news));
            self.tell_choice();
        }
    }

    /// Gives the commands that show why the rule that was switched last is there, as one action.
    pub(super) fn stage_case(&mut self) {
        let run = self.session.run();
        let Some(case) = self.story.subject.cases.stage(run, &self.snapshot) else {
            self.refuse("the room has moved on, and that case would not show now".to_owned());
            return self.changed(Change::Run);
        };

        let label = case_label(run, case.rule);
        let lines = case.lines.clone();
        let origin = case.news.origin;

        self.story.subject.tracker.stop();
        self.story
            .subject
            .choose(self.session.run(), Choice::BookOf(origin));
        self.changed(Change::Run);
        self.try_commands(lines, Some(&format!("“{label}”")));
    }

    /// Gives a node a typed favourite, or one from the shelf. A paused room stays paused.
    fn set_favourite(&mut self, node: NodeId, title: Option<String>) {
        let command = match title {
            Some(title) => favourite::with_title(&self.snapshot, node, title),
            None => favourite::command(self.session.run(), &self.snapshot, node),
        };
        let Some(command) = command else { return };

        if self.session.playback.is_playing {
            self.try_commands([command], None);
        } else {
            self.apply(command);
        }
    }

    fn hurry(&mut self, news: Option<News>) {
        if let Some(wait) = news.and_then(|news| news.wait(self.session.run())) {
            self.session.playback.hurry(wait);
        }
    }

    /// Returns the scenario, if it is that of a protocol.
    pub(crate) fn showcase(&self) -> Option<Showcase> {
        Showcase::at(self.session.scenario?)
    }

    /// Returns the scenario's task, until the user has given a command of that kind, and unless the room would refuse it.
    pub(super) fn open_task(&self) -> Option<(&'static str, &'static str)> {
        let scenario = SCENARIOS.get(self.session.scenario?)?;
        let (label, line) = scenario.task().filter(|_| !self.texts.is_task_done)?;

        let first = parse(statements(line).next()?.text).ok()??;
        let is_refused = matches!(&first.line.statement, Statement::Do(command) if self.session.run().why_not(command).is_some());
        (!is_refused).then_some((label, line))
    }

    fn recall_subject(&mut self, recalled: Recalled) {
        match recalled {
            Recalled::Choice(choice) => self.story.subject.restore(choice),
            Recalled::Viewpoint(viewpoint) => {
                if let Some(subject) = viewpoint.subject(&self.session.history) {
                    self.story.subject = subject;
                }
            }
        }
        self.story.pacer.interrupt();
    }

    /// Lets the subject take note of the run, and the picture show what the caption counts.
    fn refresh_subject(&mut self) {
        let is_playing = self.session.playback.is_playing;
        let default_book = self.default_book();
        let history = &self.session.history;
        let authorship = self.story.subject.authorship(history).cloned();
        let actions = Actions::of(history, authorship.as_ref());
        let has_dare_of_path = self
            .path_in_sight()
            .is_some_and(|path| path.step == Step::Block && !path.has_stepped_back(actions.run));
        let attention = Attention {
            is_playing,
            is_guided: has_dare_of_path || self.showcase().is_some(),
            ..self.story.pacer.attention()
        };
        let progress = Progress::of(self.showcase(), actions);

        let is_urgent = self.story.subject.look(actions, &self.snapshot, attention);
        let has_new_step = self.story.subject.track(history, actions, progress);
        if is_urgent || has_new_step {
            self.story.pacer.interrupt();
        }

        let is_free = self.story.subject.goes_by_caption(actions.run);
        let topic = is_free.then(|| self.with_facts(None, caption::topic).or(default_book));
        self.story
            .subject
            .set_captioned(self.session.run(), topic.flatten());
        if has_new_step && is_playing {
            self.announce(&self.with_facts(None, Caption::of));
        }
    }

    /// Updates the news that is followed.
    pub(super) fn refresh_following(&mut self) {
        // A puzzle tells the room by itself what to show.
        if self.screens.lesson.puzzle.is_some() {
            return;
        }
        if self.route.has_lesson() {
            return self.story.forget_run(false);
        }
        let has_arrived = !self.session.is_seeking();
        if let Some(recalled) = self.story.on_arrival.take_if(|_| has_arrived) {
            self.recall_subject(recalled);
        }
        self.refresh_subject();

        let is_under_judge = self.is_under_judge();
        let subject = &self.story.subject;
        let room = &mut self.story.room;
        // *What if* has pictures of its own.
        room.is_interactive = self.stage.view != View::Compare;
        room.followed_news = subject.pictured().cloned();
        let speed = self.session.playback.speed();
        let audience = subject.pictured().map(|followed| &followed.audience);
        room.countdown =
            audience.and_then(|audience| countdown(self.session.run(), audience, speed));
        room.followed_messages =
            audience.and_then(|audience| audience.news.messages(self.session.run()));
        room.has_books = self.session.run().tells_favourites();
        room.is_under_judge = is_under_judge;
        room.follow_choice = subject.choice();
        let shows_doubts = room.is_interactive && !subject.is_about_book();
        room.asks_who_is_alive = shows_doubts && self.session.run().doubt().is_some();
        let lines = shows_doubts.then(|| suspicions(self.session.run()));
        keep_if_equal(&mut room.suspicions, lines.unwrap_or_default());
        keep_if_equal(&mut room.implied_links, implied_links(self.session.run()));
        keep_if_equal(&mut room.cuts, CutLinks::of(self.session.run()));

        if !self.mode.is_embedded {
            keep_if_equal(
                &mut room.faults,
                lasting_faults(&self.session.history, &self.snapshot),
            );
        }

        self.refresh_exchange();
        self.refresh_rules();
        self.refresh_seats();
    }

    /// Returns what the room's components show: the story's part, and the user's choices.
    pub(crate) fn room_view(&self) -> RoomView {
        let mut room = self.story.room.clone();
        room.has_unfolded_tables = self.stage.has_unfolded_tables;
        room.is_in_frame = self.mode.is_embedded;
        room.has_clicked_picture = self.stage.has_clicked_picture;
        room.has_inspector = self.has_inspector();
        if self.selection.follows_wave() && self.is_view_of_spread() {
            // Below one wave, the meter's figures for a book would be taken for the wave's.
            room.followed_news = None;
        }
        room
    }

    fn refresh_seats(&mut self) {
        self.story.room.seats = self.story.planner.update(self.session.run());
    }

    /// Lets the people of the open lesson keep their seats in the playground.
    pub(super) fn keep_lesson_seats(&mut self) {
        let run = self.session.run();
        if let Some(figure) = self
            .screens
            .lesson
            .figure
            .as_ref()
            .filter(|figure| figure.people.len() == run.members().len())
        {
            self.story
                .planner
                .keep_lesson(run, &figure.plan, &figure.widths());
        }
    }

    /// Decides whose cards are open in a large room, whose rows all cards show, and whose names the picture shows.
    pub(super) fn refresh_open_cards(&mut self, selected: Option<NodeId>) {
        let nodes = &self.snapshot.nodes;
        let state = &mut self.story;
        if let Some(node) = selected {
            state.pick(node);
        }
        state.room.outsider = state.pacer.shown().outsider;
        let followed = state.room.followed_news.as_deref();
        let origin = followed.map(|it| it.audience.news.origin);
        let story = &state.pacer.shown().named;
        let actors = state
            .room
            .exchange
            .iter()
            .flat_map(|exchange| &exchange.nodes);
        let actors: Vec<NodeId> = actors
            .filter_map(|index| Some(nodes.get(*index)?.id))
            .collect();
        let members = self.session.run().members();
        let topics = origin
            .iter()
            .chain(story)
            .chain(&actors)
            .chain(state.room.shared_rows.iter());
        let topics = topics
            .chain(members.ids())
            .copied()
            .filter(|id| members.get(*id).is_some());
        let mut shared_rows = open_cards(&state.room.shared_rows, topics.clone(), SHARED_ROW_COUNT);
        // A low card has room for only one of them: the followed book's, or else that of the node in the caption.
        let subject = topics.clone().next();
        if let Some(place) = shared_rows.iter().position(|id| Some(*id) == subject) {
            shared_rows.swap(0, place);
        }
        // The cards of those nodes have a row to spare.
        let spare = topics.clone().find(|id| !shared_rows.contains(id));
        shared_rows.extend(spare);

        let story = actors
            .iter()
            .copied()
            .chain(origin)
            .chain(story.iter().copied().filter(|id| Some(*id) != origin))
            .take(NAMED_MAX);
        let mut open = Vec::new();
        if nodes.len() > FULL_CARDS_MAX || state.room.is_puzzle() {
            let farthest = followed.and_then(|it| nodes.get(it.rings.as_ref()?.farthest()?));
            let others = farthest.into_iter().chain(nodes).map(|node| node.id);
            // The latest pick comes before the story, and earlier ones after it. A node that a command has named yields to an exchange.
            let is_first = |id: &NodeId| actors.is_empty() || Some(*id) == self.selection.node;
            let first_count = usize::from(state.picked.first().is_some_and(is_first));
            let (latest, earlier) = state.picked.split_at(first_count);
            let kept = earlier
                .iter()
                .chain(state.room.full_card_nodes.iter())
                .copied();
            let wanted = latest
                .iter()
                .copied()
                .chain(story.clone())
                .chain(kept)
                .chain(others);
            open = open_cards(
                &state.room.full_card_nodes,
                wanted.filter(|id| members.get(*id).is_some()),
                state.cards_fit.max(1),
            );
        }
        let named = story
            .chain(open.iter().copied().take(LABELLED_MAX))
            .filter(|_| followed.is_some())
            .collect();
        keep_if_equal(&mut state.room.shared_rows, shared_rows);
        keep_if_equal(&mut state.room.always_named_nodes, named);
        keep_if_equal(&mut state.room.full_card_nodes, open);
    }

    /// Returns the news whose messages stand out in the picture. In a puzzle all messages matter.
    pub(super) fn followed_news(&self) -> Option<News> {
        if self.stage.view == View::Compare {
            return self.what_if.raced_news();
        }
        let followed = self.story.room.followed_news.as_ref();
        followed
            .filter(|_| self.screens.lesson.puzzle.is_none())
            .map(|it| it.audience.news)
    }
}
