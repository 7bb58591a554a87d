//! Notices about what keeps news from spreading, each with a command that helps. The page has the story of the room instead.

use crate::analysis::diagnosis::goals::standstill;
use crate::base::english::{capital, listed};
use crate::base::names::SHELF;
use crate::display::snapshot::{NodeView, Snapshot, Status};
use crate::page::action::Action;
use crate::page::joining::called;
use crate::page::notices::{Words, newcomers, of_late_answers};
use crate::simulation::Simulation;

/// Returns the letter of a side of a partition: `A` for the first one.
#[must_use]
pub fn side_letter(side: u32) -> String {
    let letter = char::from(b'A' + u8::try_from(side % 26).unwrap_or_default());
    match side / 26 {
        0 => letter.to_string(),
        more => format!("{letter}{more}"),
    }
}

/// Returns the most urgent notice and its command: a room where nothing can happen, a partition, or nodes that cannot hear of each other.
/// `None` if all is well.
#[must_use]
pub fn notice(snapshot: &Snapshot) -> Option<Words> {
    let nodes = &snapshot.nodes;
    if nodes.is_empty() || !snapshot.schedules.is_empty() {
        return None;
    }
    let up: Vec<&NodeView> = with(snapshot, |node| node.status != Status::Dead);
    if up.is_empty() {
        let who = match nodes.len() {
            1 => format!("{} is", nodes[0].name),
            n => format!("all {n} nodes are"),
        };
        return Some(Words::offering(
            format!("Nobody is up: {who} dead."),
            "restart all",
        ));
    }
    if up.iter().all(|node| node.status == Status::Frozen) {
        let who = match up.as_slice() {
            [one] => format!("{} is", one.name),
            all => format!("all {} running nodes are", all.len()),
        };
        return Some(Words::offering(
            format!("Nothing can happen: {who} frozen."),
            "thaw",
        ));
    }
    partition(snapshot)
        .or_else(|| newcomers(snapshot))
        .or_else(|| islands(snapshot))
        .or_else(|| overlong(snapshot))
}

fn with(snapshot: &Snapshot, fits: impl Fn(&NodeView) -> bool) -> Vec<&NodeView> {
    let nodes = snapshot.nodes.iter().map(|node| &**node);
    nodes.filter(|node| fits(node)).collect()
}

/// Returns a notice if the room is in groups that cannot hear of each other.
fn islands(snapshot: &Snapshot) -> Option<Words> {
    let groups = snapshot.islands.unlinked()?;
    let first_of = |group: &[usize]| &*snapshot.nodes[group[0]];
    let first = first_of(&groups[0]);
    let second = first_of(&groups[1]);
    let are_all_alone = groups[0].len() == 1;
    let text = match (groups.as_slice(), are_all_alone) {
        ([_, _], true) => format!(
            "{} and {} do not know each other, so neither can hear of the other.",
            first.name, second.name
        ),
        (_, true) => {
            let names: Vec<String> = groups
                .iter()
                .map(|group| first_of(group).name.to_string())
                .collect();
            format!(
                "{} do not know each other, so none can hear of another.",
                listed(&names)
            )
        }
        ([_, small], false) if small.len() == 1 => format!(
            "{0} knows nobody who is up, and nobody who is up knows {0}: no news can reach it or leave it.",
            second.name
        ),
        (all, false) => {
            let sizes: Vec<String> = all.iter().map(|group| group.len().to_string()).collect();
            let sizes = if sizes.len() > 4 {
                format!("the largest of {}", sizes[0])
            } else {
                format!("of {}", listed(&sizes))
            };
            format!(
                "The room has {} groups with no link between them, {sizes}.",
                all.len()
            )
        }
    };
    let line = format!("link {} {}", called(first), called(second));
    Some(Words::offering(text, &line))
}

/// Returns a notice if the room is split. If everyone knows everything, the partition has no visible effect until there is news.
///
/// It comes before the groups without a link: the sides of a partition forget each other, and links between them help only afterwards.
fn partition(snapshot: &Snapshot) -> Option<Words> {
    let mut sizes: Vec<u64> = Vec::new();
    for (&side, node) in snapshot.sides.iter().zip(&snapshot.nodes) {
        let side = side as usize;
        sizes.resize(sizes.len().max(side + 1), 0);
        sizes[side] += u64::from(node.status != Status::Dead);
    }
    sizes.retain(|&size| size > 0);
    if sizes.len() < 2 {
        return None;
    }
    let sizes: Vec<String> = sizes.iter().map(ToString::to_string).collect();
    let has_dead = snapshot
        .nodes
        .iter()
        .any(|node| node.status == Status::Dead);
    let alive = if has_dead { " alive" } else { "" };
    let split = format!("The room is split, {}{alive}.", listed(&sizes));
    if snapshot.summary.converged_at_us.is_none() {
        let text = format!("{split} News cannot cross until you heal it.");
        return Some(Words::offering(text, "heal"));
    }
    let up = with(snapshot, |node| node.status == Status::Up);
    let node = up.first()?;
    let is_new = |title: &&&str| {
        snapshot
            .nodes
            .iter()
            .all(|node| *node.favourite != ***title)
    };
    let title = SHELF.iter().find(is_new)?;
    let line = format!("book {} \"{title}\"", called(node));
    let text = format!("{split} Give someone a new favourite to see the effect.");
    Some(Words::offering(text, &line))
}

/// Returns a notice if a round is too short for a message and its answer.
fn overlong(snapshot: &Snapshot) -> Option<Words> {
    let (text, line) = of_late_answers(snapshot.outlasts?, &snapshot.choice);
    Some(Words::offering(format!("{}.", capital(&text)), &line))
}

/// Returns the reason why news has stopped spreading, if it has. The button is the command that helps.
///
/// If a [`notice`] says what keeps the nodes apart, other reasons are old news.
#[must_use]
pub fn stuck(run: &Simulation, snapshot: &Snapshot) -> Option<Words> {
    if partition(snapshot).is_some() || islands(snapshot).is_some() {
        return None;
    }
    let obstacle = standstill(run)?;
    let text = format!("{}.", capital(&obstacle.sentence));
    Some(match obstacle.remedy {
        Some(line) => Words::offering(text, &line),
        None => Words {
            text,
            ..Words::default()
        },
    })
}

impl Words {
    /// Returns a text with one button, which is labelled with the command it gives.
    fn offering(text: String, line: &str) -> Self {
        Self {
            text,
            buttons: vec![(line.to_owned(), Action::Command(line.to_owned()))],
            ..Self::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::display::snapshot::Snapshotter;
    use crate::test_support;

    fn room(lines: &str) -> Rc<Snapshot> {
        Snapshotter::default().snapshot(&played(lines), 0)
    }

    fn played(lines: &str) -> Simulation {
        test_support::played(&format!("seed 7\n{lines}"))
    }

    fn told(lines: &str) -> String {
        let words = stuck(&played(lines), &room(lines)).or_else(|| notice(&room(lines)));
        words.map_or(String::new(), |words| {
            let (label, action) = &words.buttons[0];
            assert_eq!(*action, Action::Command(label.clone()));
            // The offered command works.
            room(&format!("{lines}\n{label}"));
            format!("{} [{label}]", words.text)
        })
    }

    #[test]
    fn groups_without_a_link_get_a_notice_and_the_command_that_links_them() {
        for (lines, says) in [
            ("new jimmy:81", ""),
            (
                "new jimmy:81\nnew tod:82",
                "Jimmy and Tod know nobody yet. [link tod jimmy]",
            ),
            (
                "new a\nnew b\nnew c\nlink a b\nlink b c\nkill b",
                "a and c do not know each other, so neither can hear of the other. [link a c]",
            ),
            (
                "new jimmy:81\nnew tod:82\nnew flo:83",
                "Jimmy, Tod and Flo know nobody yet. [link tod jimmy]",
            ),
            ("new 5\nnew tod:82", "Tod knows nobody yet. [link tod "),
            (
                "new a\nnew b\nnew c\nnew d\nnew e\nlink a b\nlink b c\nlink d e",
                "The room has 2 groups with no link between them, of 3 and 2. [link a d]",
            ),
            ("new jimmy:81\nnew tod:82\nlink jimmy tod", ""),
            ("new jimmy:81\nnew tod:82 join 81", ""),
            ("new jimmy:81\nnew tod:82\nkill tod", ""),
            // The hub has dropped some nodes, but keeps them as spares.
            (
                "protocol flooding over hyparview\nset topology star\nnew 8\nrun 2s",
                "",
            ),
            // They have forgotten each other, and a link would not help.
            (
                "protocol flooding over swim\nnew ada\nnew tod\nlink ada tod\nisolate tod\nrun 30s",
                "News from tod is stuck: ada is cut off; heal",
            ),
        ] {
            let told = told(lines);
            assert!(
                told == says || !says.is_empty() && told.starts_with(says),
                "{lines}: {told}"
            );
        }
    }

    #[test]
    fn a_dead_or_frozen_room_gets_a_notice_and_the_command_that_wakes_it() {
        for (lines, says) in [
            ("", ""),
            (
                "new 3\nkill all",
                "Nobody is up: all 3 nodes are dead. [restart all]",
            ),
            (
                "new ada\nkill ada",
                "Nobody is up: ada is dead. [restart all]",
            ),
            (
                "new 3\nfreeze",
                "Nothing can happen: all 3 running nodes are frozen. [thaw]",
            ),
            (
                "new ada\nnew bob\nkill bob\nfreeze ada",
                "Nothing can happen: ada is frozen. [thaw]",
            ),
            ("new 3\nevery 9s for 1s kill all\nkill all", ""),
        ] {
            assert_eq!(told(lines), says, "{lines}");
        }
    }

    #[test]
    fn rounds_that_are_too_short_get_a_notice_with_the_consequence() {
        for (lines, says) in [
            (
                "protocol flooding over swim\nset gossip 1s\nlatency uniform 100ms..900ms\nnew 5",
                "Rounds are too short for a question and its answer, which take up to 892ms each: \
                 healthy nodes are suspected. [set gossip 2s]",
            ),
            (
                "protocol flooding over swim\nset gossip 1s\nlatency 499ms\nnew 5",
                "",
            ),
            (
                "protocol flooding over phi\nset gossip 1s\nlatency 600ms\nnew 5",
                "",
            ),
            (
                "protocol averaging\nset gossip 1s\nlatency 600ms\nnew 5",
                "Rounds are too short for a question and its answer, which take up to 600ms each: \
                 nodes wait for them, and the average takes longer. [set gossip 2s]",
            ),
            (
                "set rounds synchronous\nset gossip 1s\nlatency 600ms\nnew 5",
                "Rounds are too short for a question and its answer, which take up to 600ms each: \
                 answers count in the next round. [set gossip 2s]",
            ),
        ] {
            assert_eq!(told(lines), says, "{lines}");
            let run = played(&format!("{lines}\nrun 60s"));
            let is_suspected = run.members().values().any(|member| member.accused.1 > 0);
            assert_eq!(is_suspected, says.contains("suspected"), "{lines}");
        }
    }

    #[test]
    fn a_room_where_news_is_stuck_gets_a_notice_with_the_command_that_helps() {
        let row = "set gossip 1s\nset peers 0\nset topology line\nnew 5\n";
        for (lines, says) in [
            ("freeze 8005\nrun 9s", "is frozen; thaw"),
            (
                "cut 8001 <-> 8002\nrun 9s",
                "cut off; heal repairs it. [heal]",
            ),
            ("loss 100%\nrun 9s", "[loss 0%]"),
            ("set ttl 2\nrun 9s", "[set ttl 4]"),
            ("run 9s", ""),
        ] {
            let told = told(&format!("{row}{lines}"));
            assert!(
                told.contains(says) && told.is_empty() == says.is_empty(),
                "{lines}: {told}"
            );
        }
    }

    #[test]
    fn a_partition_without_visible_effect_gets_a_notice() {
        let agreed =
            "set gossip 1s\nnew ada:81 book Dune\nnew tod:82 book Emma\nlink ada tod\nrun 5s";
        let split = format!("{agreed}\npartition ada | tod");
        let told = told(&split);
        assert!(
            told.starts_with("The room is split, 1 and 1. Give someone a new favourite to see the effect. [book ada \""),
            "{told}"
        );
        assert_eq!(notice(&room(agreed)), None);
    }

    #[test]
    fn a_partition_wins_over_older_obstacles() {
        let split = "run 20s\npartition 8001,8002 | 8003,8004\nbook 8001 Dune\nrun 30s";
        for room in [
            "set gossip 1s\nnew 4",
            "set gossip 1s\nnew 4\nfreeze 8004",
            // The tellers have stopped.
            "set gossip 1s\nprotocol rumor over everyone\nnew 4",
            // The sides have forgotten each other.
            "set gossip 1s\nlatency 50ms\nset topology complete\nprotocol flooding over swim\nnew 4",
        ] {
            let told = told(&format!("{room}\n{split}"));
            let says = "The room is split, 2 and 2. News cannot cross until you heal it. [heal]";
            assert_eq!(told, says, "{room}");
        }
    }
}
