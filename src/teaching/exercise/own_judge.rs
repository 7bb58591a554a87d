//! The judge that an exercise has under `# room judge:`, in one run of a room.

use rhai::Dynamic;

use super::scene::{Scene, SeenNode, compile_judge, room_value};
use crate::base::english::whole;
use crate::base::time::{SimTime, tenths};
use crate::message::NodeId;
use crate::protocol::script::{Diagnostic, JudgeProgram, Ruling, Unordered};
use crate::simulation::{Simulation, Status};

/// The steps of a judge that take as long as a unit of a run's work.
const STEPS_PER_WORK: u64 = 8;
/// The most answers that an error shows if none causes it alone.
const SHOWN_ANSWERS_MAX: usize = 3;

#[derive(Debug)]
pub(super) struct OwnJudge {
    program: JudgeProgram,
    /// Its `this`.
    state: Dynamic,
    /// The room at its latest call, and what it has said of it.
    scene: Scene,
    ruling: Ruling,
    poll_count: u64,
    /// The nodes that were not dead after the latest event.
    living: Vec<NodeId>,
    /// The first poll after the latest request, or change of a node's status or side.
    pub(super) disturbed_at: SimTime,
}

impl OwnJudge {
    /// # Errors
    /// One sentence with the line of the exercise, if the code does not compile.
    pub(super) fn new(code: &str) -> Result<Self, String> {
        let refusal = |it: Diagnostic| {
            format!(
                "line {}: the judge has an error: {}",
                it.place.line, it.sentence
            )
        };
        Ok(Self {
            program: compile_judge(code).map_err(refusal)?,
            state: JudgeProgram::new_state(),
            scene: Scene::default(),
            ruling: Ruling::Right,
            poll_count: 0,
            living: Vec::new(),
            disturbed_at: SimTime::ZERO,
        })
    }

    /// Returns its work so far, in the units of a run's.
    pub(super) fn work(&self) -> u64 {
        self.poll_count + self.program.steps() / STEPS_PER_WORK
    }

    /// Returns its ruling. The function runs only if something that it reads may have changed.
    ///
    /// # Errors
    /// The sentences about an error in it.
    pub(super) fn poll(&mut self, run: &Simulation, is_over: bool) -> Result<Ruling, String> {
        self.poll_count += 1;
        self.rule_on(run, Scene::of(run), is_over)
    }

    /// Returns its ruling on the room just before the latest event, if that has crashed a node whose last answer it has not seen.
    ///
    /// # Errors
    /// The sentences about an error in it.
    pub(super) fn poll_before_crash(&mut self, run: &Simulation) -> Result<Option<Ruling>, String> {
        // This runs after every event, and hardly any of them is a crash or a start.
        if run.coverage().up() as usize == self.living.len() {
            return Ok(None);
        }

        let is_dead = |id: &NodeId| {
            let member = run.members().get(*id);
            member.is_some_and(|it| it.status == Status::Dead)
        };
        let crashed = Vec::from_iter(self.living.iter().copied().filter(is_dead));
        self.living = run.members().ids().to_vec();
        self.living.retain(|id| !is_dead(id));

        let scene = self.scene.before_crash(run, &crashed);
        scene
            .map(|scene| self.rule_on(run, scene, false))
            .transpose()
    }

    fn rule_on(&mut self, run: &Simulation, scene: Scene, is_over: bool) -> Result<Ruling, String> {
        if scene.is_disturbed_since(&self.scene) {
            self.disturbed_at = run.now();
        }

        if is_over || self.program.reads_time || scene != self.scene {
            let room = room_value(run, &scene.nodes, is_over);
            let mut state = self.state.clone();
            let result = self.program.call(room, &mut state, run.seed(), run.now());
            self.ruling =
                result.map_err(|error| self.describe(&error, run, &scene.nodes, is_over))?;
            self.scene = scene;
            self.state = state;
        }
        Ok(self.ruling.clone())
    }

    /// Describes an error, with the answer that brings it about.
    fn describe(
        &mut self,
        error: &Diagnostic,
        run: &Simulation,
        nodes: &[SeenNode],
        is_over: bool,
    ) -> String {
        let shown = self.culprits(run, nodes, is_over, |result| result.as_ref() == Err(error));
        format!(
            "the judge has an error in line {} of the exercise. {} {}",
            error.place.line,
            whole(&error.sentence),
            answers(run, shown)
        )
    }

    /// Says why a room that ends with its latest call has no result, and which test the judge lacks.
    pub(super) fn describe_undecided(
        &mut self,
        comparison: &Unordered,
        run: &Simulation,
        is_over: bool,
    ) -> String {
        // The room is over, so the judge needs its scene no more.
        let nodes = std::mem::take(&mut self.scene.nodes);
        let shown = self.culprits(run, &nodes, is_over, |result| {
            matches!(result, Ok(Ruling::Undecided { comparison: it, .. }) if it == comparison)
        });

        let Unordered {
            line,
            text,
            types: [first, second],
        } = comparison;
        let has_first_type = matches!(shown, [node] if node.answer_value().type_name() == *first);
        let wanted = if has_first_type { second } else { first };
        format!(
            "the room ends while the judge orders values of different kinds, {text}, in line {line} of the exercise. {}. \
             Either the script or the judge is wrong, so let the judge test type_of(node.answer) == \"{wanted}\" first",
            answers(run, shown)
        )
    }

    /// Repeats the call with each node alone. Returns the first node with which the result `is_same`, or else all.
    fn culprits<'a>(
        &mut self,
        run: &Simulation,
        nodes: &'a [SeenNode],
        is_over: bool,
        is_same: impl Fn(&Result<Ruling, Diagnostic>) -> bool,
    ) -> &'a [SeenNode] {
        let is_enough = |alone: &&[SeenNode]| {
            let room = room_value(run, alone, is_over);
            let mut state = self.state.clone();
            self.program.has_steps_left()
                && is_same(&self.program.call(room, &mut state, run.seed(), run.now()))
        };
        nodes.chunks(1).find(is_enough).unwrap_or(nodes)
    }
}

/// Returns `At 2.0 s, ada answered 7`.
fn answers(run: &Simulation, nodes: &[SeenNode]) -> String {
    let mut clauses = Vec::from_iter(nodes.iter().map(|it| it.answer_clause(run)));
    if clauses.len() > SHOWN_ANSWERS_MAX {
        clauses.splice(SHOWN_ANSWERS_MAX.., ["and so on".to_owned()]);
    } else if clauses.is_empty() {
        clauses.push("the room was empty".to_owned());
    }
    format!("At {}, {}", tenths(run.now()), clauses.join(", "))
}

#[cfg(test)]
mod tests;
