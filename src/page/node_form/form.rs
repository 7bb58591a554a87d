//! The form for a new node: what is typed into it, and the command that it stands for.

use std::rc::Rc;

use crate::analysis::joining::introducer;
use crate::analysis::snapshot::{Snapshot, Status};
use crate::base::english::capital;
use crate::base::text::{composed, is_blank, is_name, quoted};
use crate::command::{Command, NodeRef, parse};
use crate::network::topology::Topology;
use crate::simulation::Simulation;

/// The topologies to choose from, with their labels.
pub(crate) const SHAPES: [(Topology, &str); 8] = [
    (Topology::Random(1), "ring with shortcuts"),
    (Topology::Ring, "ring"),
    (Topology::Line, "line"),
    (Topology::Star, "star"),
    (Topology::Tree, "tree"),
    (Topology::Grid, "grid"),
    (Topology::Complete, "all linked"),
    (Topology::Bridge, "two linked halves"),
];

/// The most nodes in the list of introducers.
const INTRODUCERS_MAX: usize = 300;

/// What is typed into the form for a new node. Every field may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeDraft {
    pub name: String,
    pub port: String,
    pub book: String,
    /// The name of the node that it joins through, or empty for nobody; `None` until the user chooses.
    pub introducer: Option<String>,
}

/// The content of the form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodeFormView {
    pub draft: NodeDraft,
    /// The name and the port of a node whose fields are empty.
    pub usual_name: String,
    pub usual_port: u16,
    /// The names of the nodes that it can join through.
    pub introducers: Vec<Rc<str>>,
    pub introducer: Option<Rc<str>>,
    /// The command, or a sentence about what is wrong.
    pub command: Result<Command, String>,
}

impl NodeFormView {
    pub(crate) fn of(draft: &NodeDraft, run: &Simulation, snapshot: &Snapshot) -> Self {
        let (usual_name, usual_port) = run.next_newcomer();
        let living = snapshot
            .nodes
            .iter()
            .filter(|node| node.status != Status::Dead);
        let mut introducers: Vec<_> = living
            .take(INTRODUCERS_MAX)
            .map(|node| Rc::clone(&node.name))
            .collect();

        let usual = || introducer(snapshot).map(|node| Rc::clone(&node.name));
        let introducer = match draft.introducer.as_deref() {
            Some("") => None,
            chosen => introducers
                .iter()
                .find(|name| Some(&***name) == chosen)
                .cloned()
                .or_else(usual),
        };
        introducers.extend(
            introducer
                .clone()
                .filter(|name| !introducers.contains(name)),
        );

        let command = draft.command(&usual_name, introducer.as_deref());
        let command = command.and_then(|command| run.why_not(&command).map_or(Ok(command), Err));
        Self {
            draft: draft.clone(),
            usual_name,
            usual_port,
            introducers,
            introducer,
            command: command.map_err(|why| capital(&why) + "."),
        }
    }
}

impl NodeDraft {
    fn command(&self, usual_name: &str, introducer: Option<&str>) -> Result<Command, String> {
        let (name, port) = match (self.name.trim(), self.port.trim().trim_start_matches(':')) {
            ("", port) => (usual_name, port),
            // As in the command: jimmy:81.
            (name, "") => name.split_once(':').unwrap_or((name, "")),
            both => both,
        };

        // The command below the form shows what becomes of a name with spaces.
        let name = Vec::from_iter(composed(name).split_whitespace()).join("-");
        if !is_name(&name) {
            return Err(format!(
                "{} is not a name; use a letter, then letters, digits, - or _",
                quoted(&name)
            ));
        }
        let number = port.parse().ok().filter(|number| *number > 0);
        if number.is_none() && !port.is_empty() {
            return Err(format!(
                "{} is not a port; ports go from 1 to 65535",
                quoted(port)
            ));
        }

        let command = Command::New {
            name,
            port: number,
            book: Some(self.book.trim().to_owned()).filter(|title| !title.chars().all(is_blank)),
            join: introducer.map(|name| NodeRef::Name(name.to_owned())),
        };
        // The parser has the rules for what a person types.
        parse(&command.to_string()).map_err(|error| error.sentence)?;
        Ok(command)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::snapshot::Snapshotter;
    use crate::test_support::played;

    const ROOM: &str = "new ada\nnew bob\nlink ada bob";

    fn form(room: &str, [name, port, book]: [&str; 3], introducer: Option<&str>) -> NodeFormView {
        let draft = NodeDraft {
            name: name.to_owned(),
            port: port.to_owned(),
            book: book.to_owned(),
            introducer: introducer.map(str::to_owned),
        };
        let run = played(room);
        NodeFormView::of(&draft, &run, &Snapshotter::default().snapshot(&run))
    }

    #[test]
    fn the_fields_make_a_command() {
        for (room, fields, introducer, command) in [
            (
                ROOM,
                ["Jimmy ", "81", " The \"Great\" One"],
                None,
                r#"new Jimmy:81 book "The \"Great\" One" join ada"#,
            ),
            (
                ROOM,
                ["jimmy:81", "", ""],
                Some("bob"),
                "new jimmy:81 join bob",
            ),
            (ROOM, ["jimmy", "", ""], Some(""), "new jimmy"),
            (
                &format!("{ROOM}\nkill ada"),
                ["jimmy", "", ""],
                Some("ada"),
                "new jimmy join bob",
            ),
            ("", ["jimmy", ":81", ""], None, "new jimmy:81"),
            ("", ["Mei  Ling", "", "\u{200b}"], None, "new Mei-Ling"),
        ] {
            assert_eq!(
                form(room, fields, introducer)
                    .command
                    .map(|command| command.to_string())
                    .as_deref(),
                Ok(command)
            );
        }
    }

    #[test]
    fn empty_fields_make_the_node_that_add_node_makes() {
        let added = played(&format!("{ROOM}\nnew 1"));
        let name = added.directory().label(added.members().ids()[2]);

        let form = form(ROOM, ["", "", ""], None);
        assert_eq!(
            (form.command, form.usual_port),
            (format!("new {name} join ada").parse(), 8003)
        );
    }

    #[test]
    fn a_wrong_field_gets_one_sentence() {
        for (fields, beginning) in [
            (["12", "", ""], "\"12\" is not a name"),
            (["Mary Ann?", "", ""], "\"Mary-Ann?\" is not a name"),
            (["all", "", ""], "All means every node"),
            (["ada", "", ""], "The name ada is taken"),
            (["", "70000", ""], "\"70000\" is not a port"),
            (["", "8001", ""], "Port 8001 is taken"),
            (
                ["", "", &"x".repeat(201)],
                "The title is 201 characters long",
            ),
        ] {
            let why = form(ROOM, fields, None).command.expect_err(beginning);
            assert!(why.starts_with(beginning), "{why}");
        }
    }
}
