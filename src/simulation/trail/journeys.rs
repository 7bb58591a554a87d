//! What became of each message of a trail. The log cannot tell: a busy room overruns it within seconds.

use std::collections::BTreeMap;

use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::simulation::journal::loss::Loss;
use crate::simulation::journal::{EventKind, Transit};

/// The journey of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Journey {
    pub to: NodeId,
    pub sent_at: SimTime,
    /// When it reaches its receiver, or would.
    pub arrives_at: SimTime,
    /// When its receiver reads it, which a frozen or slow node does later.
    pub read_at: Option<SimTime>,
    /// When and how it ends before it is read.
    pub loss: Option<(SimTime, Loss)>,
}

impl Journey {
    pub(crate) fn has_ended(&self) -> bool {
        self.read_at.is_some() || self.loss.is_some()
    }
}

/// The journeys of messages, by their numbers. A message and the network's copies of it have one: that of the first to be read.
#[derive(Clone, Debug, Default)]
pub(crate) struct Journeys {
    all: BTreeMap<u64, Journey>,
    /// The number of the original of each copy.
    originals: BTreeMap<u64, u64>,
}

impl Journeys {
    pub(crate) fn get(&self, number: u64) -> Option<&Journey> {
        self.all.get(&self.original(number))
    }

    /// Returns the number under which a node has sent a message.
    pub(crate) fn original(&self, number: u64) -> u64 {
        self.originals.get(&number).copied().unwrap_or(number)
    }

    /// Notes what the log says about a message that was not read.
    pub(in crate::simulation) fn note_entry(&mut self, at: SimTime, what: &EventKind) {
        if let EventKind::Duplicated { transit, of, .. } = what {
            self.originals.insert(transit.number, self.original(*of));
        } else if let Some(transit) = what.transit() {
            self.note(transit, None, what.loss().map(|loss| (at, loss)));
        }
    }

    /// Notes the latest state of a message.
    pub(in crate::simulation) fn note(
        &mut self,
        transit: &Transit,
        read_at: Option<SimTime>,
        loss: Option<(SimTime, Loss)>,
    ) {
        if self
            .get(transit.number)
            .is_some_and(|journey| journey.read_at.is_some())
        {
            return;
        }

        let journey = Journey {
            to: transit.to,
            sent_at: transit.sent_at,
            arrives_at: transit.arrives_at,
            read_at,
            loss,
        };
        self.all.insert(self.original(transit.number), journey);
    }
}
