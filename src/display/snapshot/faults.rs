//! The current network faults in words, each with the command that undoes it.

use crate::network::{LinkSelector, LinkSetting};
use crate::simulation::Simulation;

/// The most faults in the list.
const TOLD_MAX: usize = 40;

/// A network fault that the user has caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// Its description.
    pub what: String,
    /// The command that undoes it.
    pub undo: String,
}

/// Returns the current faults: the partition first, then isolated nodes, cuts and holds; then settings of single links and nodes, and
/// settings for all links that differ from the default, except for the latency.
#[must_use]
pub(super) fn faults(run: &Simulation) -> Vec<Fault> {
    let cuts = &run.network().links.cuts;
    let holds = run.network().holds();
    let name = |id| run.directory().label(id).to_string();
    let port = |id| run.directory().address(id).1;
    let mut faults = Vec::new();
    if cuts.is_partitioned() {
        let mut sides: Vec<u64> = Vec::new();
        let mut others = 0;
        for (id, _) in run.members().iter() {
            match cuts.group(id) {
                None => others += 1,
                Some(group) => {
                    let group = group as usize;
                    if sides.len() <= group {
                        sides.resize(group + 1, 0);
                    }
                    sides[group] += 1;
                }
            }
        }
        sides.push(others);
        // All nodes of a side may have left.
        let there = sides.iter().filter(|side| **side > 0);
        let sides: Vec<String> = there.map(ToString::to_string).collect();
        faults.push(Fault {
            what: match sides.len() {
                0 | 1 => "the room is split, but one side is empty".to_owned(),
                _ => format!(
                    "the room is split: {} nodes cannot talk to each other",
                    sides.join(" and ")
                ),
            },
            undo: "heal".to_owned(),
        });
    }
    faults.extend(cuts.isolated().iter().map(|id| Fault {
        what: format!("{} is isolated", name(*id)),
        undo: "heal".to_owned(),
    }));
    faults.extend(cuts.ways().iter().map(|(from, to)| Fault {
        what: format!("{} → {} is cut", name(*from), name(*to)),
        undo: format!("heal {} -> {}", port(*from), port(*to)),
    }));
    faults.extend(holds.iter().map(|(from, to)| Fault {
        what: format!("{} → {} is held", name(*from), name(*to)),
        undo: format!("release {} -> {}", port(*from), port(*to)),
    }));
    let links = run.links_by_hand();
    faults.extend(links.special().map(|(reach, setting)| {
        let (on, scope) = match reach {
            LinkSelector::Everywhere => ("everywhere".to_owned(), String::new()),
            LinkSelector::Link(from, to) => (
                format!("on {} → {}", name(from), name(to)),
                format!(" {} -> {}", port(from), port(to)),
            ),
            LinkSelector::From(from) => (
                format!("on all links from {}", name(from)),
                format!(" from {}", port(from)),
            ),
            LinkSelector::To(to) => (
                format!("on all links to {}", name(to)),
                format!(" to {}", port(to)),
            ),
        };
        Fault {
            what: format!("{setting} {on}"),
            undo: format!("{} default{scope}", setting.verb()),
        }
    }));
    let everywhere = [
        LinkSetting::Loss(Some(links.loss)),
        LinkSetting::Duplicate(Some(links.duplicate)),
        LinkSetting::Bandwidth(Some(links.bandwidth())),
        LinkSetting::Order(Some(links.order())),
    ];
    let at_first = crate::network::Links::default();
    let is_changed = [
        links.loss != at_first.loss,
        links.duplicate != at_first.duplicate,
        links.bandwidth() != at_first.bandwidth(),
        links.order() != at_first.order(),
    ];
    let changed = everywhere.iter().zip(is_changed).filter(|(_, is)| *is);
    faults.extend(changed.map(|(setting, _)| Fault {
        what: format!("{setting} everywhere"),
        undo: format!("{} default", setting.verb()),
    }));
    faults.truncate(TOLD_MAX);
    faults
}
