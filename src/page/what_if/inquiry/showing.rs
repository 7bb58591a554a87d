//! What the view says of an inquiry: its caption, its remarks and its two rooms.

use std::rc::Rc;

use super::{Inquiry, nearest_first};
use crate::base::english::{counted, listed};
use crate::base::time::{elapsed, tenths};
use crate::command::Command;
use crate::experiments::what_if::SEEDS;
use crate::page::action::Action;
use crate::page::caption::parts::{LineStyle, Look};
use crate::page::caption::{Button, Caption};
use crate::page::remake::named;
use crate::page::remake::replay::Change;
use crate::page::room::view::RoomView;
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::outcome::of_two_runs;
use crate::page::what_if::shown::ShownRoom;
use crate::page::what_if::stage::condition_in_words;
use crate::page::what_if::view::{Values, WhatIfView};

impl Inquiry {
    /// Returns what differs between the two rooms besides the change, and what the budget has left out, a sentence each.
    fn remarks(&self) -> Vec<String> {
        let mut remarks = vec![self.pair.counted.clone()];
        let repair = self.answer.as_ref().and_then(|answer| answer.repair);
        remarks.extend(repair.map(|later| {
            format!(
                "The median times begin at the repair, {} later.",
                elapsed(later)
            )
        }));
        remarks.extend(self.pair.remarks.clone());
        remarks.extend(self.pair.first_book.map(str::to_owned));
        remarks.extend(self.dependants());
        let lost = named(self.pair.left_out.iter().chain(self.sides.refused()));
        remarks.extend(lost.map(|names| format!("The second room cannot repeat {names}.")));

        if !matches!(self.variant().change, Change::Run(_)) {
            let wanted = nearest_first(self.question(), self.asked.variant).len();
            remarks.extend(budget_remark(
                self.columns.len(),
                wanted,
                self.series.work.seeds,
            ));
        }
        remarks.retain(|remark| !remark.is_empty());
        remarks
    }

    /// Names the other numbers that have to move with the one that is asked about.
    fn dependants(&self) -> Option<String> {
        let (Change::Set(Command::Protocol(config)), Some(entry)) =
            (&self.variant().change, self.premise.entry)
        else {
            return None;
        };
        let ours = self.premise.room.choice();
        let moved = entry
            .guide
            .labels
            .iter()
            .enumerate()
            .filter(|(index, label)| {
                Some(**label) != self.question().label
                    && config.option(entry.layer, *index) != ours.option(entry.layer, *index)
            });
        let moved = Vec::from_iter(moved.map(|(index, label)| {
            format!("“{label}” {}", config.option_in_words(entry.layer, index))
        }));
        (!moved.is_empty()).then(|| format!("That value also makes {}.", listed(&moved)))
    }

    pub(crate) fn caption(&self) -> Caption {
        let two_runs = self
            .sides
            .readings()
            .filter(|_| !self.columns.is_empty() && self.series.work.seeds == 0);
        let focus = self.pair.plans[0].focus;
        let two_runs = two_runs.map(|readings| {
            let change = self.variant().condition();
            if self.is_own_room() {
                return of_two_runs(&change, "in your room", focus, &readings);
            }
            let condition =
                self.condition_in_words(self.danger.as_ref().map(|stage| stage.condition));
            of_two_runs(
                &format!("{change}, {condition}"),
                "without the change",
                focus,
                &readings,
            )
        });
        let mut caption = match self
            .answer
            .as_ref()
            .map(|answer| &answer.headline)
            .or(two_runs.as_ref())
        {
            Some(headline) => {
                let mut caption = Caption::plain(&headline.rest);
                caption.lead.clone_from(&headline.strong);
                caption
            }
            None if self.is_stopped => Caption::plain("Stopped before there was an answer."),
            None => Caption::plain("Running both rooms, with many seeds…"),
        };

        caption.second_line = self
            .answer
            .as_ref()
            .map(|answer| answer.second_line.clone())
            .unwrap_or_default();
        let keep = self
            .can_keep()
            .then(|| Button::new("Keep this change", Action::WhatIf(WhatIfAction::Keep)));
        let untested = self.question().safeguard.filter(|_| {
            self.answer
                .as_ref()
                .is_some_and(|answer| answer.is_untested)
        });
        (caption.button, caption.look) = match untested {
            Some(safeguard) => {
                let label = format!("Try it {}", safeguard.danger.words);
                (
                    Some(Button::new(
                        label,
                        Action::WhatIf(WhatIfAction::Stage(true)),
                    )),
                    Look::Strong,
                )
            }
            None => (keep, Look::Outlined),
        };
        caption.line_style = LineStyle::Plain;
        caption
    }

    pub(crate) fn view(&mut self, playground: &RoomView, node_count: usize) -> WhatIfView {
        let rooms = self
            .has_pictures()
            .then(|| [0, 1].map(|side| self.shown_room(side, playground, node_count)));
        let question = self.question();
        let others = question
            .variants
            .iter()
            .enumerate()
            .filter(|(index, _)| *index != question.own);
        let progress = match self.series.work.progress() {
            _ if self.columns.is_empty() => format!("A room is at {}.", tenths(self.sides.now())),
            (done, all) => format!("{done} of {}", counted(all, "run")),
        };
        WhatIfView {
            subjects: self
                .questions
                .iter()
                .map(|it| (it.group, it.subject.clone()))
                .collect(),
            subject: self.asked.question,
            values: question.has_values().then(|| Values {
                others: others
                    .map(|(index, variant)| (index, variant.words.clone()))
                    .collect(),
                asked: self.asked.variant,
                own: question.variants[question.own].words.clone(),
            }),
            danger: question.safeguard.map(|it| {
                (
                    condition_in_words(&self.premise, &it.danger),
                    self.danger.is_some(),
                )
            }),
            remarks: self.remarks(),
            can_replay: rooms.is_some() && self.sides.can_replay(),
            rooms,
            has_series: self.columns.is_empty() || self.series.work.seeds > 0,
            charts: self.answer.as_ref().map(|answer| answer.charts.clone()),
            progress: self.has_runs_left().then_some((progress, !self.is_stopped)),
            ..WhatIfView::default()
        }
    }

    fn shown_room(&mut self, side: usize, playground: &RoomView, node_count: usize) -> ShownRoom {
        let question = self.question();
        let asked = self.variant();
        let own = &question.variants[question.own].name;
        let title = match side {
            0 if let Some(change) = &self.pair.our_change => format!("{own} with {change}"),
            0 if self.is_own_room() => format!("Your room: {own}"),
            0 => format!("As in your room: {own}"),
            _ if matches!(asked.change, Change::Without(_)) => format!("What if {}", asked.name),
            _ => format!("What if: {}", asked.name),
        };
        let has_own_shape = side == 1 && matches!(asked.change, Change::Shape { .. });

        let seed = self.seed.as_ref().map_or("", |seed| &seed[side]);
        let mut shown = self.sides.shown(side, title, seed);
        if shown.snapshot.nodes.len() == node_count && !has_own_shape {
            Rc::make_mut(&mut shown.room).seats = playground.seats.clone();
        }
        shown
    }
}

/// Says what the budget has left of charts with `wanted` values. No values mean that they are not planned yet.
pub(in crate::page::what_if) fn budget_remark(
    values: usize,
    wanted: usize,
    seeds: u64,
) -> Option<String> {
    if values == 0 || values == wanted && seeds == SEEDS {
        None
    } else if seeds == 0 {
        Some(
            "These runs take too long to repeat with other seeds, so the result may be luck."
                .to_owned(),
        )
    } else {
        let [values, seeds] = [counted(values as u64, "value"), counted(seeds, "seed")];
        Some(format!(
            "These runs take long, so the charts have only {values} with {seeds} each."
        ))
    }
}
