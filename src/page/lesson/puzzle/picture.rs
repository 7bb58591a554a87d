//! What the playground's picture shows of the open puzzle: the allowed actions, the news, and the way that decided.

use std::cmp::Reverse;
use std::rc::Rc;

use super::OpenPuzzle;
use crate::analysis::highlight::{Highlights, named_in};
use crate::analysis::news::{Audience, Hearing, News};
use crate::analysis::snapshot::titles::{Titles, titles};
use crate::analysis::snapshot::{Dot, Frame};
use crate::base::english::capital;
use crate::base::sort;
use crate::base::time::tenths;
use crate::draw::people::{WHOLE_TITLE_LETTERS, colours, shortened};
use crate::message::{BookId, Liveness, Mass, NodeId, Packet};
use crate::page::action::Action;
use crate::page::lesson::action::LessonAction;
use crate::page::picture::suspicions::Suspicion;
use crate::page::subject::following::Followed;
use crate::page::things::{Effect, Icon, Thing, ThingAction};
use crate::protocol::{Layer, PacketMark, Source};
use crate::simulation::{Simulation, Status};
use crate::teaching::lesson::puzzle::goal::{PuzzleGoal, opinion};
use crate::teaching::lesson::puzzle::moves::{Move, MoveKind, MoveTarget};
use crate::teaching::lesson::puzzle::review::{
    deciding_layer, first_ttls, may_run_out, second_copy,
};

impl OpenPuzzle {
    /// Returns a button for each move that the user can make now.
    pub(crate) fn actions(&self) -> Vec<ThingAction> {
        let kinds = self.allowance().kinds.iter();
        kinds.flat_map(|kind| self.actions_of(*kind)).collect()
    }

    fn actions_of(&self, kind: MoveKind) -> Vec<ThingAction> {
        let icon = match kind {
            MoveKind::Freeze => Icon::Freeze,
            MoveKind::Kill | MoveKind::Restart { .. } => Icon::Power,
            MoveKind::Cut => Icon::Cut,
            MoveKind::Heal => Icon::Heal,
            MoveKind::Link => Icon::Link,
            MoveKind::Drop => Icon::Drop,
            MoveKind::Delay(_) => Icon::Delay,
        };
        let label = match kind {
            MoveKind::Link => "Link to…".to_owned(),
            MoveKind::Restart { .. } if !self.allowance().shares_verb(kind) => "Restart".to_owned(),
            _ => capital(kind.verb()) + &kind.detail(),
        };
        let button = |thing, effect| ThingAction {
            thing,
            icon,
            label: label.clone(),
            effect,
        };
        let options = self.options();
        let moves = options
            .iter()
            .enumerate()
            .filter(|(_, option)| option.kind == kind)
            .map(|(index, option)| (option.subject, Action::Lesson(LessonAction::Move(index))));

        if kind != MoveKind::Link {
            return moves
                .map(|(subject, action)| button(thing(subject), Effect::Send(action)))
                .collect();
        }

        // A link that is not there yet takes no click, so each of its ends offers it.
        let button_of = |&node: &NodeId| {
            let own = moves
                .clone()
                .filter(|(subject, _)| subject.ends().contains(&node));
            let others: Vec<_> = own
                .filter_map(|(subject, action)| {
                    Some((subject.ends().into_iter().find(|end| *end != node)?, action))
                })
                .collect();
            (!others.is_empty()).then(|| button(Thing::Person(node), Effect::PickPerson(others)))
        };
        self.game
            .run()
            .members()
            .ids()
            .iter()
            .filter_map(button_of)
            .collect()
    }

    /// Returns the numbers of the rules that decided a lost play.
    pub(crate) fn lit_rules(&self) -> Vec<u8> {
        self.review
            .as_ref()
            .map(|review| review.rules.clone())
            .unwrap_or_default()
    }

    fn way(&self) -> &[NodeId] {
        self.review.as_ref().map_or(&[], |review| &review.way)
    }

    /// Returns whether the news is drawn on a link that it has crossed. After a loss, only the way that decided is.
    fn is_drawn(&self, link: [NodeId; 2]) -> bool {
        self.way().is_empty() || self.way().windows(2).any(|pair| pair == link)
    }

    /// Returns who has the book of the goal. It goes by the title, because the book may have been handed in from outside the room.
    pub(crate) fn followed(&self, run: &Simulation) -> Option<Followed> {
        let goal = self.game.goal();
        let members = run.members();
        let origin = self.origin?;
        let title = goal.title()?;
        let book = goal.book(run);
        let rows: Vec<_> = members
            .values()
            .map(|member| member.node.row(origin).filter(|row| Some(row.book) == book))
            .collect();

        let hearings = members.ids().iter().zip(&rows).map(|(id, row)| {
            let row = (*row)?;
            let teller = match row.source {
                Source::Node(teller)
                    if teller != *id
                        && goal.is_known_by(run, teller)
                        && self.is_drawn([teller, *id]) =>
                {
                    members.place(teller)
                }
                _ => None,
            };
            Some(Hearing {
                teller,
                at: row.heard_at,
                hops: row.hops,
            })
        });

        let handed_to = rows
            .iter()
            .position(|row| row.is_some_and(|row| row.source == Source::Hand));
        let first = members.place(origin).or(handed_to).unwrap_or(0);
        let version = rows
            .iter()
            .flatten()
            .map(|row| row.version)
            .max()
            .unwrap_or(0);
        let audience = Audience {
            news: News {
                origin,
                version,
                book: book.unwrap_or(BookId::GONE),
            },
            title: title.into(),
            origin: first,
            hearings: hearings.collect(),
            heard: rows.iter().flatten().count(),
            alive: members.len(),
        };

        let colour = *colours(members.ids().iter().filter_map(|id| id.port())).get(first)?;
        Some(Followed {
            ways: audience.ways().collect(),
            // A puzzle has its own words beside people.
            beliefs: Vec::new(),
            audience,
            colour,
            rings: None,
            stop: None,
        })
    }

    /// Returns the legend's words for the links that moves have opened, while those stand out.
    pub(crate) fn opened_links(&self) -> Option<&'static str> {
        let mut moves = self.game.moves().iter().filter(|_| self.way().is_empty());
        moves.find_map(|it| match it.kind {
            MoveKind::Heal => Some("healed"),
            MoveKind::Link => Some("new link"),
            _ => None,
        })
    }

    /// Returns the line of the doubt that the goal is about. Those of other people would look like a win, and hide the links.
    pub(crate) fn suspicions(&self, run: &Simulation) -> Vec<Suspicion> {
        let line = || {
            let [who, whom] = self.game.goal().people(run).try_into().ok()?;
            let opinion = opinion(run, who, whom).filter(|it| *it != Liveness::Alive)?;
            Some(Suspicion {
                from: run.members().place(who)?,
                about: run.members().place(whom)?,
                is_final: opinion == Liveness::Dead,
            })
        };
        Vec::from_iter(line())
    }

    /// Returns the people of the task, the added links or the way that decided, and the moves that are about to be made for the user.
    pub(crate) fn highlights(&self, run: &Simulation) -> Highlights {
        let mut lit = Highlights {
            nodes: self.game.goal().people(run),
            links: self
                .way()
                .windows(2)
                .map(|pair| (pair[0], pair[1]))
                .collect(),
            notes: run
                .members()
                .ids()
                .iter()
                .filter_map(|id| Some((*id, Rc::from(self.note(run, *id)?))))
                .collect(),
            ..Highlights::default()
        };
        lit.nodes.extend(named_in(run, &self.lesson.question));
        if self.way().is_empty() {
            let added = self
                .game
                .moves()
                .iter()
                .filter(|it| matches!(it.kind, MoveKind::Link | MoveKind::Heal));
            lit.links
                .extend(added.map(|it| <(NodeId, NodeId)>::from(it.subject.ends())));
        }
        lit.links.extend(
            self.second_copy()
                .map(|copy| <(NodeId, NodeId)>::from(copy.ends())),
        );
        for due in self.due_moves(&self.game) {
            match due.subject {
                MoveTarget::Person(node) => lit.nodes.push(node),
                MoveTarget::Pair(a, b) if run.can_tell(a, b) => lit.links.push((a, b)),
                MoveTarget::Pair(a, b) => lit.nodes.extend([a, b]),
                MoveTarget::Message { number, .. } => lit.messages.push(number),
            }
        }

        sort::sort_by_key(&mut lit.nodes, |node| *node);
        sort::sort_by_key(&mut lit.links, |link| *link);
        sort::sort_by_key(&mut lit.notes, |(node, _)| *node);
        lit.nodes.dedup();
        lit
    }

    /// Returns the words beside a person.
    fn note(&self, run: &Simulation, node: NodeId) -> Option<String> {
        let is_restart = |it: &Move| {
            matches!(it.kind, MoveKind::Restart { .. }) && it.subject == MoveTarget::Person(node)
        };
        let restart = || {
            self.game
                .moves()
                .iter()
                .any(is_restart)
                .then(|| "restarted".to_owned())
        };

        self.value_note(run, node)
            .or_else(|| self.books_of_the_dead(run, node))
            .or_else(|| self.other_book(run, node))
            .or_else(restart)
    }

    /// Returns the books of a dead person who has that of the goal. The dead have no colour to show it.
    fn books_of_the_dead(&self, run: &Simulation, node: NodeId) -> Option<String> {
        let goal = self.game.goal();
        if run.members().get(node)?.status != Status::Dead || !goal.is_known_by(run, node) {
            return None;
        }

        let title = shortened(goal.title()?, WHOLE_TITLE_LETTERS);
        Some(match self.other_book(run, node) {
            Some(other) => format!("has {title} {other}"),
            None => format!("has {title}"),
        })
    }

    /// Returns the book of another goal, if a person has it. The colours show only one book.
    fn other_book(&self, run: &Simulation, node: NodeId) -> Option<String> {
        let mut others = self
            .game
            .puzzle()
            .goals
            .iter()
            .filter(|goal| goal.title() != self.game.goal().title());
        let title = others.find(|goal| goal.is_known_by(run, node))?.title()?;

        let also = if self.game.goal().is_known_by(run, node) {
            "+ "
        } else {
            ""
        };
        Some(format!("{also}{}", shortened(title, WHOLE_TITLE_LETTERS)))
    }

    /// Returns a person's guess, or their row where versions matter.
    fn value_note(&self, run: &Simulation, node: NodeId) -> Option<String> {
        if matches!(self.game.goal(), PuzzleGoal::AllGuessAbove(_)) {
            let poll = run.poll(run.news_question());
            let reply = poll.replies.iter().find(|reply| reply.node == node)?;
            let guess = reply.answer.as_ref()?.number()?;
            return Some(format!("{guess:.1}"));
        }

        let goal = self.game.goal();
        let is_replaced = run
            .favourite_of(self.origin?)
            .zip(goal.book(run))
            .is_some_and(|((favourite, _), book)| favourite != book);
        if !(is_replaced || self.allowance().has_restart())
            || matches!(goal, PuzzleGoal::HearsTwice { .. })
        {
            return None;
        }

        let row = run.remembered_row(node, self.origin?)?;
        Some(format!(
            "{} v{}",
            shortened(run.directory().title(row.book), WHOLE_TITLE_LETTERS),
            row.version
        ))
    }

    /// Returns the copy that has won the puzzle, if the goal is that a person hears a book twice.
    fn second_copy(&self) -> Option<MoveTarget> {
        second_copy(&self.game).filter(|_| self.is_won())
    }

    /// Returns the labels that stay after the outcome: the moves, a second copy, and the TTLs along the way of the news.
    pub(super) fn final_labels(&self) -> Vec<(MoveTarget, String)> {
        let mut moves = self.game.moves().to_vec();
        // A message has one label: that of its last move.
        sort::sort_by_key(&mut moves, |it| (it.subject, Reverse(it.turn)));
        moves.dedup_by_key(|it| it.subject);
        let mut labels: Vec<_> = moves
            .iter()
            .map(|it| (it.subject, format!("{} here", it.kind.past_tense())))
            .collect();

        for (subject, ttl) in first_ttls(&self.game) {
            if let Some(at) = moves.iter().position(|it| it.subject == subject) {
                labels[at].1 = format!("{}, TTL {ttl}", moves[at].kind.past_tense());
            } else if self.is_drawn(subject.ends()) {
                labels.push((subject, format!("TTL {ttl}")));
            }
        }
        let second = self
            .second_copy()
            .filter(|copy| labels.iter().all(|(other, _)| other != copy));
        labels.extend(second.map(|copy| (copy, "second copy".to_owned())));
        labels
    }

    /// Gives a frame its messages, those in queues too, and returns their titles. After the outcome only the final labels are shown.
    pub(crate) fn label_messages(&self, run: &Simulation, frame: &mut Frame) -> Titles {
        let mut titles = Titles::new();
        let mut labels = queued(run);
        if self.review.is_some() {
            frame.dots.clear();
            labels.extend(self.final_labels());
        } else {
            titles = self.label_moving(run, frame);
        }

        for (subject, label) in labels {
            if let Some(dot) = marker(run, subject) {
                frame.dots.retain(|other| other.number != dot.number);
                titles.retain(|(number, _)| *number != dot.number);
                titles.push((dot.number, label));
                frame.dots.push(dot);
            }
        }
        sort::sort_by_key(&mut titles, |(number, _)| *number);
        titles
    }

    /// Makes the messages in flight stand out, unless they carry another book than that of the goal, and returns their titles.
    fn label_moving(&self, run: &Simulation, frame: &mut Frame) -> Titles {
        let goal = self.game.goal();
        for dot in &mut frame.dots {
            let rumor = run
                .network()
                .find(dot.number)
                .and_then(|(_, flight)| flight.packet.rumor());
            let is_other = goal.title().is_some()
                && rumor.is_some_and(|rumor| Some(rumor.book) != goal.book(run));
            dot.origin = (!is_other).then_some(dot.from);
        }

        // Against a timeout, a delay is a matter of arithmetic.
        let has_delay = self
            .allowance()
            .kinds
            .iter()
            .any(|kind| matches!(kind, MoveKind::Delay(_)));
        let shows_times = has_delay && deciding_layer(self.game.goal()) == Layer::Membership;

        let mut titles = titles(run, None);
        let are_alike = titles.windows(2).all(|pair| pair[0].1 == pair[1].1);
        for (number, title) in &mut titles {
            let Some((_, flight)) = run.network().find(*number) else {
                continue;
            };

            match &flight.packet {
                Packet::Rumor(_, rumor)
                    if Some(rumor.origin) == self.origin
                        && may_run_out(run, rumor.ttl, flight.hops) =>
                {
                    *title = format!("TTL {}", rumor.ttl);
                }
                _ if shows_times && are_alike => {
                    *title = format!("due {}", tenths(flight.arrives_at));
                }
                Packet::Mass(.., Mass { sum, weight }) => {
                    *title = format!(
                        "{:.1} × {:.2}",
                        *sum as f64 / *weight as f64,
                        *weight as f64 / Mass::ONE as f64
                    );
                }
                _ => {}
            }
            if flight.is_touched && !shows_times {
                *title += ", late";
            }
        }
        titles
    }
}

fn thing(subject: MoveTarget) -> Thing {
    match subject {
        MoveTarget::Person(node) => Thing::Person(node),
        MoveTarget::Pair(a, b) => Thing::link(a, b),
        MoveTarget::Message { number, .. } => Thing::Message(number),
    }
}

/// Returns the messages that slow people have not yet read, each with its place in the queue.
fn queued(run: &Simulation) -> Vec<(MoveTarget, String)> {
    let lines = run
        .members()
        .ids()
        .iter()
        .flat_map(|id| (1..).zip(run.network().line(*id)));
    let labels = lines.filter_map(|(place, flight): (u32, _)| {
        let subject = MoveTarget::Message {
            number: flight.number,
            from: flight.from?,
            to: flight.to,
        };
        Some((subject, format!("no. {place} in queue")))
    });
    labels.collect()
}

/// Returns a dot in the middle of the way of a message.
fn marker(run: &Simulation, subject: MoveTarget) -> Option<Dot> {
    let MoveTarget::Message { number, from, to } = subject else {
        return None;
    };
    let from = run.members().place(from)?;
    let to = run.members().place(to)?;

    Some(Dot {
        number,
        from,
        to,
        origin: Some(from),
        mark: PacketMark::News,
        progress: 0.5,
        is_lost: false,
        is_held: false,
        is_copy: false,
    })
}
