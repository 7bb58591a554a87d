//! The way from a question to the page's sweep.

use super::premise::Premise;
use super::questions::{Question, Variant};
use crate::analysis::measures::MeasureId;
use crate::analysis::measures::own::Focus;
use crate::command::{Command, parse};
use crate::experiments::sweep::Gauge;
use crate::experiments::what_if::SEEDS;
use crate::network::{LinkSetting, Loss};
use crate::page::remake::replay::Change;
use crate::page::what_if::action::Axis;

/// Returns the sweep over all values of a question, as written after `sweep`; `None` if a sweep cannot vary or measure that.
pub(crate) fn sweep_over(premise: &Premise, question: &Question) -> Option<String> {
    let axis = |variant: &Variant| match &variant.change {
        Change::Set(Command::Set(setting)) => Some((setting.name(), setting.value())),
        Change::Set(Command::Links(LinkSetting::Loss(Some(loss @ Loss::Each(_))), _)) => {
            Some(("loss", loss.to_string()))
        }
        Change::Set(Command::Links(LinkSetting::Latency(Some(latency)), _)) => {
            Some(("latency", latency.usual_most().to_string()))
        }
        Change::Set(Command::Protocol(config)) => {
            let entry = premise.entry?;
            let index = entry
                .guide
                .labels
                .iter()
                .position(|label| Some(*label) == question.label)?;
            let (word, number) = config.option(entry.layer, index);
            let option = &entry.about.options[index];
            (option.number.is_some() && word == premise.room.choice().option(entry.layer, index).0)
                .then(|| (option.words[word], number.to_string()))
        }
        Change::Size { count, .. } => Some(("n", count.to_string())),
        _ => None,
    };
    let (names, values): (Vec<_>, Vec<_>) = question
        .variants
        .iter()
        .map(axis)
        .collect::<Option<Vec<_>>>()?
        .into_iter()
        .unzip();
    let text = format!("{} {}, seeds {SEEDS}", names.first()?, values.join(","));
    // A sweep replays the room as it is, without an added event.
    (premise.plan.added.is_none() && parse(&format!("sweep {text}")).is_ok()).then_some(text)
}

/// Returns the sweep's measure that is nearest to an axis of the question's chart.
pub(crate) fn gauge_of(focus: Focus, axis: Axis) -> Gauge {
    let measure = match (axis, focus) {
        (Axis::Messages | Axis::Bytes, _) => MeasureId::MessagesToAgree,
        (Axis::Spread, _) => MeasureId::DegreeSpread,
        (_, Focus::Peers) => MeasureId::Connected,
        (_, Focus::Crash(_)) => MeasureId::AllDetected,
        (_, Focus::Guesses) => MeasureId::GuessError,
        (Axis::Reached, Focus::Book(_)) => MeasureId::Heard,
        (Axis::Reached, Focus::Agreement) => return Gauge::Share,
        (_, Focus::Book(_) | Focus::Agreement) => MeasureId::TimeToAgree,
    };
    Gauge::Measure(measure as usize)
}
