//! The current network faults in words, each with the command that undoes it.

use crate::message::NodeId;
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

    // A link in words and as in a command. A fault in both directions is told once, at the first of them.
    let link = |from: NodeId, to: NodeId, is_both_ways: bool| {
        let (sign, arrow) = if is_both_ways {
            ("↔", "<->")
        } else {
            ("→", "->")
        };
        (!is_both_ways || from <= to).then(|| {
            (
                format!("{} {sign} {}", name(from), name(to)),
                format!("{} {arrow} {}", port(from), port(to)),
            )
        })
    };
    for (ways, state, remedy) in [(cuts.ways(), "cut", "heal"), (holds, "held", "release")] {
        let links = ways
            .iter()
            .filter_map(|&(from, to)| link(from, to, ways.contains(&(to, from))));
        faults.extend(links.take(TOLD_MAX).map(|(words, link)| Fault {
            what: format!("{words} is {state}"),
            undo: format!("{remedy} {link}"),
        }));
    }

    let links = run.links_by_hand();
    let special: Vec<_> = links.special().collect();
    let settings = special.iter().filter_map(|(reach, setting)| {
        let (on, scope) = match *reach {
            LinkSelector::Everywhere => ("everywhere".to_owned(), String::new()),
            LinkSelector::Link(from, to) => {
                let is_both_ways =
                    special.contains(&(LinkSelector::Link(to, from), setting.clone()));
                let (words, link) = link(from, to, is_both_ways)?;
                (format!("on {words}"), format!(" {link}"))
            }
            LinkSelector::From(from) => (
                format!("on all links from {}", name(from)),
                format!(" from {}", port(from)),
            ),
            LinkSelector::To(to) => (
                format!("on all links to {}", name(to)),
                format!(" to {}", port(to)),
            ),
        };
        Some(Fault {
            what: format!("{setting} {on}"),
            undo: format!("{} default{scope}", setting.verb()),
        })
    });
    faults.extend(settings.take(TOLD_MAX));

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
