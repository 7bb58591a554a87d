//! What a room is about, and the measures that only some rooms have: the error of the guesses, and the shape of an overlay.

use serde::{Deserialize, Serialize};

use crate::message::NodeId;
use crate::protocol::{Answer, Question};
use crate::simulation::{Simulation, Status};

/// What a room is about, which decides how it is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Focus {
    /// A new favourite of this node.
    Book(NodeId),
    /// All books, or whatever else the nodes have to agree on.
    Agreement,
    /// The failure of this node.
    Crash(NodeId),
    /// What nodes think of each other, while none of them dies.
    Trust,
    /// The guesses of an average.
    Guesses,
    /// The lists of peers.
    Peers,
}

/// Returns the distance of the worst guess from the true average, in millionths of that average; `None` unless nodes guess one.
pub(crate) fn guess_error_ppm(run: &Simulation) -> Option<u64> {
    let poll = run.poll(Question::Average);
    let truth = poll.truth.as_ref().and_then(Answer::number)?;
    let [lowest, highest] = poll.range()?;
    let distance = (truth - lowest).max(highest - truth);
    (truth != 0.0).then(|| (distance / truth.abs() * 1e6).round() as u64)
}

/// The graph of the running nodes' peers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Overlay {
    pub running: usize,
    /// The size of its largest connected component.
    pub connected: usize,
    /// The lowest and the highest in-degree.
    pub degrees: [usize; 2],
}

impl Overlay {
    /// Returns `None` if every node knows everyone, or if none is running.
    pub(crate) fn of(run: &Simulation) -> Option<Self> {
        if run.choice().knows_everybody() {
            return None;
        }
        let members = run.members();
        let mut in_degrees = vec![0; members.len()];
        let running = members.values().filter(|it| it.status == Status::Up);
        let peers = running.flat_map(|member| member.node.peers());
        for place in peers.filter_map(|peer| members.place(*peer)) {
            in_degrees[place] += 1;
        }

        let all = members.values().zip(in_degrees);
        let degrees = Vec::from_iter(
            all.filter_map(|(member, degree)| (member.status == Status::Up).then_some(degree)),
        );
        Some(Self {
            running: degrees.len(),
            connected: run.greatest_part(),
            degrees: [*degrees.iter().min()?, *degrees.iter().max()?],
        })
    }

    pub(crate) fn spread(self) -> usize {
        self.degrees[1] - self.degrees[0]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::played;

    #[test]
    fn an_overlay_counts_only_running_nodes() {
        let star = "set topology star\nprotocol flooding over fixed\nnew 5";
        let of = |lines: &str| {
            let overlay = Overlay::of(&played(&format!("{star}\n{lines}"))).unwrap();
            (overlay.running, overlay.connected, overlay.degrees)
        };
        assert_eq!(of(""), (5, 5, [1, 4]));
        assert_eq!(of("kill 8005"), (4, 4, [1, 3]));
        assert_eq!(of("kill 8001"), (4, 1, [0, 0]));
        assert_eq!(
            Overlay::of(&played("protocol mail over everyone\nnew 3")),
            None
        );
    }

    #[test]
    fn the_error_is_that_of_the_worst_guess_on_either_side() {
        let room = "set gossip 1s\nprotocol push-sum over everyone\nnew 5";
        let run = played(room);
        let poll = run.poll(Question::Average);
        let truth = poll.truth.as_ref().unwrap().number().unwrap();
        let errors = poll.replies.iter().map(|reply| {
            let guess = reply.answer.as_ref().unwrap().number().unwrap();
            ((guess - truth).abs() / truth * 1e6).round() as u64
        });
        assert_eq!(guess_error_ppm(&run), errors.max());
        assert!(guess_error_ppm(&played(&format!("{room}\nrun 40s"))).unwrap() < 1_000);
        assert_eq!(guess_error_ppm(&played("new 5")), None);
    }
}
