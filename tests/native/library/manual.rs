//! The examples in docs/library.md, word for word.

use watercooler::{BugSearch, CustomPacket, CustomProtocol, Host, NodeId, ScenarioError};

/// Passes a token around, and never takes it back.
#[derive(Clone, Debug, Default)]
struct Token {
    has_it: bool,
}

impl CustomProtocol for Token {
    fn name(&self) -> &str {
        "token"
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        self.has_it = node.id() == NodeId(8001);
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        for peer in node.random_peers(1) {
            if std::mem::take(&mut self.has_it) {
                node.send(peer, CustomPacket::new("token"));
            }
        }
    }

    fn receive(&mut self, _: Option<NodeId>, _: &CustomPacket, _: &mut Host<'_, '_>) {
        self.has_it = true;
    }
}

#[test]
fn fifty_nodes_agree_despite_loss() -> Result<(), ScenarioError> {
    let mut room = watercooler::Room::new(7);
    room.tell("new ada\nnew 49 join ada\nloss 20%")?;
    room.run("1s")?;
    room.tell("kill 8020")?;
    room.run("until converged")?;
    for name in room.names() {
        println!("{name} knows that ada likes {:?}", room.knows(name, "ada"));
    }
    assert!(room.coverage().is_complete());
    Ok(())
}

#[rustfmt::skip]
#[test]
fn the_token_is_never_in_two_places() {
    BugSearch::new(Token::default())
        .faults("loss,partition")
        .without_agreement()
        .invariant("at most one node has the token", |room| {
            room.states::<Token>().filter(|(_, node)| node.has_it).count() <= 1
        })
        .save_diagram("target/token.svg")
        .assert_no_bug();
}

#[test]
fn this_file_has_every_example_of_the_manual() {
    let words = |code: &str| Vec::from_iter(code.split_whitespace()).join(" ");
    let tests = words(include_str!("manual.rs"));
    let examples = include_str!("../../../docs/library.md")
        .split("```rust\n")
        .skip(1);
    let examples = Vec::from_iter(examples.filter_map(|rest| rest.split("```").next()));
    assert!(!examples.is_empty());
    for example in examples {
        assert!(tests.contains(&words(example)), "{example}");
    }
}
