//! The judge that an exercise has under `# room judge:`, in one run of a room.

use rhai::Dynamic;

use super::scene::{Scene, SeenNode, compile_judge, room_value};
use crate::base::english::whole;
use crate::base::time::{SimTime, tenths};
use crate::message::NodeId;
use crate::protocol::script::{Diagnostic, JudgeProgram, Ruling};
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

    /// Returns the warning about a comparison in it whose sides can never be equal, if it has run one.
    pub(super) fn warning(&self) -> Option<String> {
        const PLACEHOLDER: &str = "an answer that is no number has passed the judge's test of a range, because the judge also looks for \
            that value; if it should fail, test type_of(node.answer) first";

        let Some(comparison) = self.program.idle_comparison() else {
            return self
                .program
                .has_passed_placeholder
                .then(|| PLACEHOLDER.to_owned());
        };
        Some(format!(
            "the judge may grade wrongly, because the two sides of a comparison in line {} of the exercise can never be equal: {}",
            comparison.place.line, comparison.sentence
        ))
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

    /// Describes an error, with the answer that brings it about: the call is repeated with each node alone.
    fn describe(
        &mut self,
        error: &Diagnostic,
        run: &Simulation,
        nodes: &[SeenNode],
        is_over: bool,
    ) -> String {
        let fails_alike = |alone: &&[SeenNode]| {
            let room = room_value(run, alone, is_over);
            self.program.has_steps_left()
                && self
                    .program
                    .call(room, &mut self.state.clone(), run.seed(), run.now())
                    .as_ref()
                    == Err(error)
        };
        let shown = nodes.chunks(1).find(fails_alike).unwrap_or(nodes);

        let mut clauses = Vec::from_iter(shown.iter().map(|it| it.answer_clause(run)));
        if clauses.len() > SHOWN_ANSWERS_MAX {
            clauses.splice(SHOWN_ANSWERS_MAX.., ["and so on".to_owned()]);
        } else if clauses.is_empty() {
            clauses.push("the room was empty".to_owned());
        }

        let line = error.place.line;
        let at = tenths(run.now());
        format!(
            "the judge has an error in line {line} of the exercise. {} At {at}, {}",
            whole(&error.sentence),
            clauses.join(", ")
        )
    }
}

#[cfg(test)]
mod tests;
