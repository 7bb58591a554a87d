//! The picture's tools, and the commands that split a room into sides.

use crate::base::sort;

/// The picture's tools.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// Selects nodes and messages, and moves the picture.
    #[default]
    Select,
    /// Cuts the links that a drawn line crosses. The page does not offer it.
    Cut,
    /// Links two nodes, or unlinks them. The page does not offer it.
    Link,
    /// Paints nodes onto a side, to split the room.
    Sides,
}

impl Tool {
    /// All tools.
    pub const ALL: [Self; 4] = [Self::Select, Self::Cut, Self::Link, Self::Sides];

    /// Returns its label.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Select => "Select and move",
            Self::Cut => "Draw a cut",
            Self::Link => "Draw a link",
            Self::Sides => "Paint sides",
        }
    }

    /// Returns its name in CSS.
    #[must_use]
    pub fn slug(self) -> &'static str {
        match self {
            Self::Select => "select",
            Self::Cut => "cut",
            Self::Link => "link",
            Self::Sides => "sides",
        }
    }

    /// Returns its help: what it does, and how to do the same without a pointer.
    #[must_use]
    pub fn help(self) -> &'static str {
        match self {
            Self::Select => {
                "Select and move: click a person, a link or a message; drag to move an enlarged picture. Keyboard: arrow keys and Enter."
            }
            Self::Cut => {
                "Draw a cut: draw a line across links to cut them, or across the whole room to split it. \
                 Or type cut or partition, or use the Network menu."
            }
            Self::Link => {
                "Draw a link: drag from one node to another, or click both; again to unlink them. Or type link or unlink."
            }
            Self::Sides => {
                "Paint sides: paint nodes onto a side, then split the room. Or type partition, or use the Network menu."
            }
        }
    }
}

/// The most nodes in a partition made with the pointer: its command line must stay short enough to be parsed.
pub const NAMED_MAX: usize = 3_000;

/// Returns the command that splits a room in two, the nodes with the lower ports on one side.
///
/// # Errors
///
/// A sentence if there are fewer than two nodes.
pub fn halves(ports: &[u16]) -> Result<String, String> {
    if ports.len() < 2 {
        return Err("splitting needs at least two nodes; add one with new 1".to_owned());
    }
    let mut ports = ports.to_vec();
    sort::sort(&mut ports);
    let (low, high) = ports.split_at(ports.len() / 2);
    let side = |side: &[u16]| match side {
        [first, .., last] => format!("{first}..{last}"),
        _ => side.first().map_or(String::new(), u16::to_string),
    };
    Ok(format!("partition {} | {}", side(low), side(high)))
}

/// Returns the command that splits the room into sides of nodes with equal marks.
pub(crate) fn partition<T: PartialEq + Copy>(ports: &[u16], marks: &[T]) -> Result<String, String> {
    let mut sides: Vec<(T, Vec<String>)> = Vec::new();
    for (mark, port) in marks.iter().zip(ports) {
        let port = port.to_string();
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
    let sides: Vec<String> = sides.into_iter().map(|(_, side)| side.join(",")).collect();
    Ok(format!("partition {}", sides.join(" | ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_room_with_two_nodes_or_more_can_be_split_in_halves() {
        assert_eq!(
            halves(&[8001, 8002, 8003, 8004, 8005]),
            Ok("partition 8001..8002 | 8003..8005".to_owned())
        );
        for few in [&[][..], &[8001]] {
            let why = halves(few).expect_err("the other side would be empty");
            assert!(
                why.starts_with("splitting needs at least two nodes"),
                "{why}"
            );
        }
        assert_eq!(halves(&[9, 81]), Ok("partition 9 | 81".to_owned()));
    }
}
