//! The commands that split a room into sides.

use crate::base::sort;
use crate::command::{Command, NodeRef};

/// The most nodes in a partition that lists its nodes: its command line must stay short enough to be parsed.
pub(crate) const NAMED_MAX: usize = 3_000;

/// Returns the command that splits a room in two, the nodes with the lower ports on one side.
///
/// # Errors
///
/// A sentence if there are fewer than two nodes.
pub(crate) fn halves(ports: &[u16]) -> Result<Command, String> {
    if ports.len() < 2 {
        return Err("splitting needs at least two nodes; add one with new 1".to_owned());
    }
    let mut ports = ports.to_vec();
    sort::sort(&mut ports);
    let (low, high) = ports.split_at(ports.len() / 2);
    Ok(Command::Partition(vec![
        vec![NodeRef::spanning(low)],
        vec![NodeRef::spanning(high)],
    ]))
}

/// Returns the command that splits the room into sides of nodes with equal marks.
pub(crate) fn partition<T: PartialEq + Copy>(
    ports: &[u16],
    marks: &[T],
) -> Result<Command, String> {
    let mut sides: Vec<(T, Vec<NodeRef>)> = Vec::new();
    for (mark, port) in marks.iter().zip(ports) {
        let port = NodeRef::Port(*port);
        match sides.iter_mut().find(|(other, _)| other == mark) {
            Some((_, side)) => side.push(port),
            None => sides.push((*mark, vec![port])),
        }
    }
    if sides.len() < 2 {
        return Err("all nodes are on one side; paint some onto the other".to_owned());
    }
    if ports.len() > NAMED_MAX {
        return Err(format!(
            "the room has {} nodes, and a partition can list at most {NAMED_MAX}",
            ports.len()
        ));
    }
    Ok(Command::Partition(
        sides.into_iter().map(|(_, side)| side).collect(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_room_with_two_nodes_or_more_can_be_split_in_halves() {
        assert_eq!(
            halves(&[8001, 8002, 8003, 8004, 8005]),
            "partition 8001..8002 | 8003..8005".parse()
        );
        for few in [&[][..], &[8001]] {
            let why = halves(few).expect_err("the other side would be empty");
            assert!(
                why.starts_with("splitting needs at least two nodes"),
                "{why}"
            );
        }
        assert_eq!(halves(&[9, 81]), "partition 9 | 81".parse());
    }
}
