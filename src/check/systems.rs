//! The systems that gossip in production, one file each. CONTRIBUTING.md says how to add one.

use std::sync::LazyLock;

pub(crate) use crate::check::configuration::Configuration;
use crate::check::configuration::vendor::Vendor;
pub(crate) use crate::check::configuration::{System, Warning};

mod akka;
mod alertmanager;
mod cassandra;
mod consul;
mod foca;
mod gossipsub;
mod hazelcast;
mod iroh;
mod loki;
mod memberlist;
mod mentions;
mod nomad;
mod quickwit;
mod recognition;
mod redis;
mod scylla;
mod serf;

use {consul::Consul, foca::Foca, gossipsub::Gossipsub};

/// The systems, and their settings. Of two that fit a text equally well, the first is taken.
#[rustfmt::skip]
pub(crate) static SYSTEMS: LazyLock<Vec<System>> = LazyLock::new(|| {
    let all: [&dyn Vendor; _] = [
        &Consul::Lan, &Consul::Wan, &serf::Serf, &alertmanager::Alertmanager, &loki::Loki, &memberlist::Memberlist, &nomad::Nomad,
        &akka::Akka, &cassandra::Cassandra, &scylla::Scylla, &hazelcast::Hazelcast, &redis::Redis, &quickwit::Quickwit,
        &Foca::Simple, &Foca::Lan, &Foca::Wan, &iroh::Iroh,
        &Gossipsub::Go, &Gossipsub::Rust, &Gossipsub::Js, &Gossipsub::Ethereum, &Gossipsub::Lotus,
    ];
    all.map(System::of).into()
});

/// Returns the names by which a system can be chosen: that of each, and those of its products.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub(crate) fn choices() -> impl Iterator<Item = &'static str> {
    let names = |it: &'static System| {
        [it.name]
            .into_iter()
            .chain(it.info.products.iter().copied())
    };
    SYSTEMS.iter().flat_map(names)
}

/// The second system takes the files of the first, so that only its own marks or the comments tell them apart.
const DERIVED: [&dyn Vendor; 2] = [&cassandra::Cassandra, &scylla::Scylla];

/// The files of the first system have much in common with those of the second, whose own marks decide.
const YIELDS: [[&dyn Vendor; 2]; 7] = [
    DERIVED,
    [&Consul::Lan, &nomad::Nomad],
    [&Consul::Lan, &loki::Loki],
    [&Consul::Lan, &serf::Serf],
    [&serf::Serf, &nomad::Nomad],
    [&alertmanager::Alertmanager, &loki::Loki],
    [&redis::Redis, &loki::Loki],
];

/// The names that the file of a system needs.
mod prelude {
    pub(super) use crate::check::amount::{Amount, write_time};
    pub(super) use crate::check::configuration::facts::{
        FROM_ZERO, Fact, PIECE, Test::*, Text, fact,
    };
    pub(super) use crate::check::configuration::keys::{Quirk::*, Role::*, Row, keys};
    pub(super) use crate::check::configuration::mistakes::*;
    pub(super) use crate::check::configuration::names::{Name, before, has_word};
    pub(super) use crate::check::configuration::paste::{Amendment, Program};
    pub(super) use crate::check::configuration::setup::*;
    pub(super) use crate::check::configuration::values::{EMPTY, Gap, NOT_SHARED, Notation};
    pub(super) use crate::check::configuration::vendor::{Example, Info, Vendor};
    pub(super) use crate::check::configuration::{Configuration, Found, Key};
    pub(super) use crate::check::document::{Call, Document, Entry, Form, Handover};
    pub(super) use crate::check::figure::{Bases, Basis, Figure, TRAFFIC_OF_NEWS};
    pub(super) use crate::check::models::{Deadline, Model, Probes, Room, Sizes, Updates};
    pub(super) use crate::check::words::time;
}

#[cfg(test)]
pub(crate) mod tests;
