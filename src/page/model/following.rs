//! The visitor's choice of what the room is about.

use super::Model;
use crate::analysis::exchange::Target;
use crate::analysis::news::News;
use crate::base::time::Span;
use crate::page::caption::switch_cases::case_label;
use crate::page::feature::Changed;
use crate::page::room::try_commands;
use crate::page::subject::action::FollowAction;
use crate::page::subject::following::Choice;

impl Model {
    pub(super) fn act_on_subject(&mut self, action: FollowAction) {
        // A lesson has its own story.
        if self.route.has_lesson() {
            return;
        }
        let run = self.session.run();
        let subject = &mut self.story.subject;
        let choice = match action {
            FollowAction::News(news) => Some(Choice::News(news)),
            FollowAction::Row { holder, origin } => {
                News::in_table(run, holder, origin).map(Choice::News)
            }
            FollowAction::Latest | FollowAction::LeaveExchange => Some(Choice::Automatic),
            FollowAction::BookOf(origin) => Some(Choice::BookOf(origin)),
            FollowAction::All => Some(Choice::Everything),
            FollowAction::Dare { origin, outsider } => {
                subject.dare(run, origin, outsider);
                return self.tell_choice();
            }
            FollowAction::Watch(target) => {
                if self.follow_exchange(Some(target)) {
                    self.act_on_subject(FollowAction::ReplayExchange);
                }
                return;
            }
            FollowAction::ReplayExchange => {
                if let Some(start) = subject.tracker.exchange().map(|exchange| exchange.start()) {
                    // There is no instant before the first.
                    self.travel(|mover| {
                        mover.seek(start - Span::from_micros(start.as_micros().min(1)));
                    });
                    self.play_on_if(true);
                }
                return;
            }
        };

        if let Some(choice) = choice {
            self.features.side_views.forget_wave();
            subject.tracker.stop();
            subject.choose(run, choice);
            self.tell_choice();
        }
    }

    /// Follows the exchange for a target. Returns whether there is one.
    pub(super) fn follow_exchange(&mut self, target: Option<Target>) -> bool {
        let tracker = &mut self.story.subject.tracker;
        let is_found = !self.route.has_lesson()
            && target.is_some_and(|target| tracker.choose(&self.session.history, target));
        if is_found {
            self.tell_choice();
        }
        is_found
    }

    /// Gives the commands that show why the rule that was switched last is there, as one action.
    pub(super) fn stage_case(&mut self) {
        let run = self.session.run();
        let Some(case) = self.story.subject.cases.stage(run, &self.snapshot) else {
            self.refuse("the room has moved on, and that case would not show now".to_owned());
            return self.changed(Changed::Run);
        };

        let label = case_label(run, case.rule);
        let lines = case.lines.clone();
        let origin = case.news.origin;

        self.story.subject.tracker.stop();
        self.story
            .subject
            .choose(self.session.run(), Choice::BookOf(origin));
        self.changed(Changed::Run);
        self.lend(|_, cx| try_commands(lines, Some(format!("“{label}”")), cx));
    }
}
