//! Plans a check: the user's values of each pool, then the defaults, then the candidates for advice.

use serde::{Deserialize, Serialize};

use super::{Conditions, Fault, Point, SafetyCheck, candidates};
use crate::base::time::Span;
use crate::check::amount::Amount;
use crate::check::answer::{Advice, Evidence};
use crate::check::configuration::facts::PIECE;
use crate::check::configuration::mistakes::Severity;
use crate::check::configuration::setup::{Changes, Setup, Values};
use crate::check::configuration::values::Gap;
use crate::check::configuration::{Configuration, Doubt, Key, Paste, System, Warning};
use crate::check::models::Model;
use crate::check::systems::SYSTEMS;

/// The size that is tried beside the default if the question gives none, and that for a system whose small clusters are fully linked.
const SMALL: u32 = 3;
const SPARSE: u32 = 50;
/// The concepts whose setting names the points of a check, the most decisive first. Programs rely on this choice: it is `varied` in
/// `--json`, and depends neither on the question nor on the advice.
const DECISIVE: &str = "suspicion-mult suspicion-time acceptable-pause failure-timeout phi-threshold phi-intervals probe-interval D \
    active-view ring-timeout heartbeat-grace profile";

/// The points of a group of nodes that has settings of its own.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct PoolPlan {
    pub(crate) name: String,
    /// The user's value of the varied setting.
    pub(crate) value: String,
    /// The reason why its values have no model.
    pub(super) refusal: Option<String>,
    pub(super) yours: Option<usize>,
    /// The user's values in a cluster of another size, if the size is assumed.
    pub(super) resized: Option<usize>,
    /// The user's values in each further product that the text can be for.
    pub(super) rivals: Vec<Self>,
    /// The product whose defaults the figures have, if there are such others.
    #[serde(skip)]
    pub(super) product: &'static str,
    /// `None` if they make no difference to the user's values.
    pub(super) default: Option<usize>,
    pub(super) candidates: Vec<usize>,
    /// Whether the first candidate only mends what the rules show to be wrong. It is tried even if the runs do not fail.
    pub(super) has_fixes: bool,
    #[serde(skip)]
    pub(super) findings: Findings,
}

/// What the text of the configuration adds to the runs of a pool. It never goes to workers or into links.
#[derive(Clone, Debug, Default)]
pub(super) struct Findings {
    pub(super) doubts: Vec<Doubt>,
    /// The mistakes with which it certainly fails, and the others.
    pub(super) failures: Vec<Warning>,
    pub(super) cautions: Vec<Warning>,
    /// Whether what the text leaves out may be set elsewhere.
    pub(super) is_piece: bool,
    /// Whether it changes or repeats any of the times and numbers that the model reads.
    pub(super) sets_a_timer: bool,
    /// Whether the only doubt is that it leaves out all that the model reads.
    pub(super) is_bare: bool,
    /// Whether a doubt can change the times, and whether one can change what follows a split.
    pub(super) times_in_doubt: bool,
    pub(super) split_in_doubt: bool,
    /// The changes that mend mistakes and what the rules show to be wrong.
    pub(super) fixes: Vec<Advice>,
}

/// A set of values to try.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Variant {
    pub(super) setup: Setup,
    /// What happens in each of its runs.
    pub(super) runs: Vec<Fault>,
    /// The value of the varied setting.
    value: String,
    /// The changes that lead from the user's values to it, beside the fixes.
    #[serde(skip)]
    pub(super) changes: Vec<Paste>,
}

impl Variant {
    fn new(setup: Setup, value: &str, changes: Vec<Paste>) -> Self {
        Self {
            runs: setup.model.runs(setup.given),
            setup,
            value: value.to_owned(),
            changes,
        }
    }
}

/// The planner of one pool.
struct Planner<'a> {
    config: &'a Configuration,
    values: Values<'a>,
    /// The model of the user's values, or the reason why there is none.
    yours: Result<Setup, String>,
    varied: Option<&'static Key>,
    /// The changes that mend mistakes and flaws, and the same as advice.
    base: Changes,
    fixes: Vec<Advice>,
    /// The changes to try on top of these.
    ladder: Vec<Changes>,
}

/// Returns why a value that the model needs was not understood. The default would stand in for it, and its figures would mislead.
fn why_unread(config: &Configuration) -> Option<String> {
    let mention = |key: &Key| {
        config
            .readings
            .iter()
            .find(|it| it.key == key && it.gap() == Some(Gap::Unread))
    };
    let mut found = config
        .modelled()
        .filter_map(|key| config.value_of(key).or(mention(key)));
    let unread = found.find(|it| !it.is_understood() && it.key.concept.is_some())?;
    let mut doubts = config.doubts().into_iter();
    Some(doubts.find(|it| it.is_about(unread.key))?.sentence)
}

/// Returns whether neither a doubt nor the rest of the configuration can change a setting.
fn is_settled(config: &Configuration, name: &str) -> bool {
    config.is_certain(name) && !config.is_left_out(name)
}

impl<'a> Planner<'a> {
    fn new(config: &'a Configuration, given: Conditions, within: Option<f64>) -> Self {
        let values = Values::of(config, given);
        let mut base = Changes::new();
        let mut fixes = Vec::new();
        for (name, amount) in config.failures().filter_map(|it| it.fix) {
            let paste = config.paste(name, amount);
            base.push((name, paste.amount.clone()));
            // The answer lists the mistake itself.
            fixes.push(Advice::new(paste, "This mends only the known error."));
        }
        let setup = values.with(&base).setup();
        let may_be_cured = setup.as_ref().is_ok_and(|it| it.open_split.is_some());
        for cure in setup.map(|it| it.cures).unwrap_or_default() {
            let paste = config.paste(cure.name, cure.value);
            base.push((cure.name, paste.amount.clone()));
            fixes.retain(|fix| fix.paste.name != paste.name);
            let is_needed = !may_be_cured && is_settled(config, cure.name);
            fixes.extend(is_needed.then(|| Advice::new(paste, cure.why)));
        }
        let refusal = config
            .why_no_cluster()
            .or(config.why_stray())
            .or(why_unread(config));
        let mut decisive = DECISIVE.split(' ').filter_map(|it| config.setting(it));
        Self {
            config,
            values,
            yours: refusal.map_or_else(|| values.setup(), Err),
            varied: decisive.find(|key| !key.is_fixed),
            ladder: candidates::of(values, &base, within),
            base,
            fixes,
        }
    }

    /// Returns the user's value of the varied setting.
    fn value(&self) -> &str {
        let found = self.varied.and_then(|key| self.config.value_of(key));
        found.map_or(self.default_value(), |found| &found.plain)
    }

    fn default_value(&self) -> &str {
        self.varied.map_or("", |key| self.config.default_of(key))
    }

    /// Returns whether the times of the runs may not be those of the user's cluster.
    fn are_times_in_doubt(&self, doubts: &[Doubt]) -> bool {
        let config = self.config;
        let mut keys = self.config.keys();
        let is_doubted = |key: &Key| doubts.iter().any(|it| it.is_about(key));
        let is_certain = |key: &Key| config.is_certain(key.names[0]);
        // A default that another file may replace is accepted, unless everything depends on it.
        let first = self.ladder.first().map(|changes| changes[0].0);
        let knob = first.and_then(|it| config.setting(it)).or(self.varied);
        let set = config
            .modelled()
            .filter(|key| config.value_of(key).is_some() || is_doubted(key));
        // A value that is certain is a doubt only if no model reads it.
        let is_beyond_model = keys.any(|key| is_doubted(key) && is_certain(key));
        let [yours, usual] = [self.values, self.values.defaults()].map(|it| it.setup());
        let is_usual = yours.map(|it| it.model) == usual.map(|it| it.model);
        let is_left_out = is_usual && knob.is_some_and(|key| config.is_left_out(key.names[0]));
        !set.chain(knob).all(is_certain) || is_beyond_model || is_left_out
    }

    fn findings(&self) -> Findings {
        let config = self.config;
        let doubts = self.config.doubts();
        let open_split = self.yours.as_ref().ok().and_then(|it| it.open_split);
        let mistakes = config.mistakes().into_iter();
        let cautions = mistakes.filter(|it| it.severity == Severity::Caution);
        Findings {
            failures: config.failures().map(|it| it.warning).collect(),
            cautions: cautions.map(|it| it.warning).collect(),
            is_piece: config.has(&PIECE),
            sets_a_timer: config.sets_a_timer(),
            is_bare: config.all_left_out().is_some_and(|it| doubts == [it]),
            times_in_doubt: self.are_times_in_doubt(&doubts),
            split_in_doubt: match self.yours.as_ref().map_or(&[][..], |it| &it.cures) {
                _ if open_split.is_some() => true,
                [] => !doubts.is_empty(),
                cures => !cures.iter().all(|cure| is_settled(config, cure.name)),
            },
            fixes: self.fixes.clone(),
            doubts: doubts
                .into_iter()
                .chain(open_split.map(Doubt::of_question))
                .collect(),
        }
    }

    /// Returns the size at which the verdict is most likely to differ from that at the default size.
    fn other_size(&self) -> u32 {
        match self.yours.as_ref().map(|it| &it.model) {
            Ok(Model::Room(room)) if room.peers.is_some() => SPARSE,
            _ => SMALL,
        }
    }

    /// Returns the user's values among that many nodes.
    fn among(&self, nodes: u32) -> Option<Variant> {
        let mut values = self.yours.is_ok().then_some(self.values)?;
        values.given.nodes = nodes;
        Some(Variant::new(values.setup().ok()?, self.value(), Vec::new()))
    }

    /// Returns the model of other values, if it differs from that of the user's.
    fn other(&self, values: Values<'_>) -> Option<Setup> {
        let yours = self.yours.as_ref().ok()?;
        values.setup().ok().filter(|it| it != yours)
    }

    fn defaults(&self) -> Option<Variant> {
        let config = self.config;
        let setup = self.other(self.values.defaults())?;
        let change = |key: &Key| {
            let name = key.names[0];
            let usual = config.default_amount(key.names[0]);
            // Advice never takes a cure back.
            let mut cures = setup.cures.iter();
            let is_cure = cures.any(|cure| config.setting(cure.name) == Some(key));
            let is_kept =
                is_cure || config.amount(name) == usual || matches!(usual, Amount::Word(_));
            (!is_kept).then(|| config.paste(name, usual))
        };
        let changes = config.modelled().filter_map(change).collect();
        Some(Variant::new(setup, self.default_value(), changes))
    }

    /// Returns the user's values with the fixes and these changes, rounded to what the vendor accepts.
    fn with(&self, changes: &Changes) -> Option<Variant> {
        let mut all = self.base.clone();
        let mut advice = Vec::new();
        for (name, amount) in changes {
            let paste = self.config.paste(name, amount.clone());
            all.push((name, paste.amount.clone()));
            advice.push(paste);
        }
        let values = self.values.with(&all);
        let changed = self.varied.and_then(|key| values.changed(key.names[0]));
        let value = changed.map_or(self.value().to_owned(), Amount::to_string);
        Some(Variant::new(self.other(values)?, &value, advice))
    }
}

impl Conditions {
    /// Returns them without what means nothing for a system. The page keeps its fields when the text changes.
    pub(super) fn about(self, system: &System) -> Self {
        let rejoin = self.rejoin.filter(|_| system.asked_rejoin().is_some());
        Self { rejoin, ..self }
    }
}

impl SafetyCheck {
    /// Returns the check of a configuration, even if nothing of it can be modelled. It fails too if crashes are not noticed within
    /// `detect_within`. The number of nodes can be [`Conditions::ANY_SIZE`].
    ///
    /// # Errors
    /// One sentence if the circumstances cannot be simulated.
    pub(crate) fn plan(
        config: &Configuration,
        given: Conditions,
        detect_within: Option<Span>,
    ) -> Result<Self, String> {
        let is_size_assumed = given.nodes == Conditions::ANY_SIZE;
        let given = given.sized().about(config.system);
        given.check()?;
        let within = detect_within.map(Span::as_secs_f64);
        let pool = |system: &System| config.pools().find(|it| std::ptr::eq(it.system, system));
        let planner = |system| Some(Planner::new(pool(system)?, given, within));
        let planners: Vec<_> = SYSTEMS.iter().filter_map(planner).collect();
        let leading = planners.iter().find(|it| it.yours.is_ok());
        let Planner { config, varied, .. } = *leading.unwrap_or(&planners[0]);
        let varied = varied.map(|key| config.value_of(key).map_or(key.names[0], |it| it.name));
        // The defaults have a model even if the user's values have none.
        let usual = Values::of(
            config,
            Conditions {
                nodes: given.nodes.max(SMALL),
                ..given
            },
        )
        .defaults()
        .setup();
        let mut check = Self {
            given,
            varied: varied.unwrap_or_default().to_owned(),
            is_about_news: usual.is_ok_and(|it| it.model.runs(given).contains(&Fault::Outage)),
            points: Vec::new(),
            detect_within,
            evidence: match config.system.info.measured_against {
                _ if leading.is_none() => Evidence::MistakesOnly,
                Some(program) => Evidence::Measured(program.to_owned()),
                None => Evidence::Modelled,
            },
            bases: config.system.vendor.bases(config),
            variants: Vec::new(),
            pools: Vec::new(),
            outcomes: Vec::new(),
            results: Vec::new(),
        };
        check.add_pools(&planners, is_size_assumed);
        Ok(check)
    }

    fn add_pools(&mut self, planners: &[Planner<'_>], is_size_assumed: bool) {
        for planner in planners {
            let info = &planner.config.system.info;
            let name = info.pool.filter(|_| planners.len() > 1);
            let yours = self.add(planner.among(self.given.nodes));
            self.pools.push(PoolPlan {
                name: name.unwrap_or_default().to_owned(),
                value: planner.value().to_owned(),
                refusal: planner.yours.clone().err(),
                yours,
                findings: planner.findings(),
                ..PoolPlan::default()
            });
        }
        let mut queues = Vec::new();
        for (pool, planner) in planners.iter().enumerate() {
            self.pools[pool].resized = self.add(
                planner
                    .among(planner.other_size())
                    .filter(|_| is_size_assumed),
            );
            self.add_rivals(pool, planner);
            self.pools[pool].default = self.add(planner.defaults());
            let fixed = planner.with(&Changes::new());
            self.pools[pool].has_fixes = fixed.is_some();
            let further = planner.ladder.iter().filter_map(|it| planner.with(it));
            queues.push(fixed.into_iter().chain(further));
        }
        // Pools take turns, so that one that needs no advice costs few runs.
        for _ in 0..=candidates::COUNT_MAX {
            for (pool, queue) in queues.iter_mut().enumerate() {
                let point = self.add(queue.next());
                self.pools[pool].candidates.extend(point);
            }
        }
    }

    fn add_rivals(&mut self, pool: usize, planner: &Planner<'_>) {
        if planner.yours.is_err() {
            return;
        }
        for (product, config) in planner.config.as_other_products() {
            let rival = Planner::new(&config, self.given, self.within_secs());
            let rival = PoolPlan {
                product,
                refusal: rival.yours.clone().err(),
                yours: self.add(rival.among(self.given.nodes)),
                findings: rival.findings(),
                ..PoolPlan::default()
            };
            self.pools[pool].product = planner.config.possible_products()[0];
            self.pools[pool].rivals.push(rival);
        }
    }

    /// Adds a point; returns its place.
    fn add(&mut self, variant: Option<Variant>) -> Option<usize> {
        let variant = variant?;
        let room = variant.setup.model.stand_in(variant.setup.given);
        self.points.push(Point {
            value: variant.value.clone(),
            protocol: room.protocol,
            round: room.round,
            is_low: false,
        });
        self.variants.push(variant);
        Some(self.points.len() - 1)
    }
}
