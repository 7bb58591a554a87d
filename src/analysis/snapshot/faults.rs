//! The current network faults in words, each with the command that undoes it.

use crate::command::Command;
use crate::command::LinkRef;
use crate::command::Scope;
use crate::message::NodeId;
use crate::network::{LinkSelector, LinkSetting, Links};
use crate::simulation::Simulation;

/// The most faults in the list.
pub(crate) const TOLD_MAX: usize = 40;

/// A network fault that the user has caused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fault {
    /// Its description.
    pub what: String,
    /// The command that undoes it.
    pub undo: Command,
}

/// Returns the current faults: the partition first, then isolated nodes, cuts and holds; then settings of single links and nodes, and
/// settings for all links that differ from the default, except for the latency.
pub(super) fn faults(run: &Simulation) -> Vec<Fault> {
    let cuts = &run.network().links.cuts;
    let mut faults = Vec::new();
    if cuts.is_partitioned() {
        faults.push(partition(run));
    }
    faults.extend(cuts.isolated().iter().map(|id| Fault {
        what: format!("{} is isolated", run.directory().label(*id)),
        undo: Command::HEAL,
    }));
    faults.extend(closed_links(run, cuts.ways(), "cut", |link| {
        Command::Heal(Some(link))
    }));
    faults.extend(closed_links(
        run,
        run.network().holds(),
        "held",
        Command::Release,
    ));
    faults.extend(special_settings(run));
    faults.extend(settings_of_all_links(run.links_by_hand()));
    faults.truncate(TOLD_MAX);
    faults
}

/// Returns the fault of a room that is split, with the sizes of its sides.
fn partition(run: &Simulation) -> Fault {
    let cuts = &run.network().links.cuts;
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
    Fault {
        what: match sides.len() {
            0 | 1 => "the room is split, but one side is empty".to_owned(),
            _ => format!(
                "the room is split: {} nodes cannot talk to each other",
                sides.join(" and ")
            ),
        },
        undo: Command::HEAL,
    }
}

/// Returns the faults of the links in `ways`, which are all in one `state`, such as "cut". `undo` makes the command that ends it.
fn closed_links(
    run: &Simulation,
    ways: &[(NodeId, NodeId)],
    state: &str,
    undo: fn(LinkRef) -> Command,
) -> Vec<Fault> {
    let links = ways
        .iter()
        .filter_map(|&(from, to)| LinkName::of(run, from, to, ways.contains(&(to, from))));
    let faults = links.take(TOLD_MAX).map(|link| Fault {
        what: format!("{} is {state}", link.in_words),
        undo: undo(link.in_command),
    });
    faults.collect()
}

/// Returns the faults for the settings of single links and nodes.
fn special_settings(run: &Simulation) -> Vec<Fault> {
    let name = |id| run.directory().label(id).to_string();
    let special: Vec<_> = run.links_by_hand().special().collect();
    let settings = special.iter().filter_map(|(links, setting)| {
        let mut scope = Scope::of(*links, |id| run.directory().by_port(id));
        let on = match *links {
            LinkSelector::Everywhere => "everywhere".to_owned(),
            LinkSelector::Link(from, to) => {
                let is_both_ways =
                    special.contains(&(LinkSelector::Link(to, from), setting.clone()));
                let link = LinkName::of(run, from, to, is_both_ways)?;
                scope = Scope::Link(link.in_command);
                format!("on {}", link.in_words)
            }
            LinkSelector::From(from) => format!("on all links from {}", name(from)),
            LinkSelector::To(to) => format!("on all links to {}", name(to)),
        };
        Some(Fault {
            what: format!("{setting} {on}"),
            undo: Command::Links(setting.removal(), scope),
        })
    });
    settings.take(TOLD_MAX).collect()
}

/// Returns the faults for the settings of all links that differ from the default, except for the latency.
fn settings_of_all_links(links: &Links) -> Vec<Fault> {
    let at_first = Links::default().general();
    let changed = links.general().into_iter().filter(|setting| {
        !matches!(setting, LinkSetting::Latency(_)) && !at_first.contains(setting)
    });
    let faults = changed.map(|setting| Fault {
        what: format!("{setting} everywhere"),
        undo: Command::Links(setting.removal(), Scope::Everywhere),
    });
    faults.collect()
}

/// The two ways to write a link.
struct LinkName {
    /// For example, `ada ↔ tod`.
    in_words: String,
    /// For example, `8001 <-> 8002`.
    in_command: LinkRef,
}

impl LinkName {
    /// Names a link. A fault in both directions is told once, so this returns `None` for the second direction.
    fn of(run: &Simulation, from: NodeId, to: NodeId, is_both_ways: bool) -> Option<Self> {
        if is_both_ways && from > to {
            return None;
        }
        let sign = if is_both_ways { "↔" } else { "→" };
        let name = |id| run.directory().label(id);
        Some(Self {
            in_words: format!("{} {sign} {}", name(from), name(to)),
            in_command: LinkRef {
                from: run.directory().by_port(from),
                to: run.directory().by_port(to),
                both_ways: is_both_ways,
            },
        })
    }
}
