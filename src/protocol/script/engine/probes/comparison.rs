//! A judge's test for equality, whose two sides a probe looks at before it runs.

use std::cell::Cell;

use rhai::{Array, Dynamic, EvalContext, Expr, FnCallExpr, Map};

use super::path::{ChainLink, Path, PathEnd, split_chain};
use crate::protocol::script::engine::judge::comparisons::{Operand, STATUS_WORDS, why_never_equal};
use crate::protocol::script::engine::meter::ClosedMap;
use crate::protocol::script::tokens::Tokens;

/// `a == b`, `a != b`, `item in list` or `list.contains(item)`, where each side is a constant or a path.
pub(super) struct Comparison {
    left: Side,
    right: Side,
    /// The left side is a list that is searched for the right one.
    is_search: bool,
    /// The judge also uses its constant as a value. A variable may hold that placeholder, such as 0 or "none", in place of a port or a
    /// status, so only the field of a node is certain to differ from it.
    tests_placeholder: bool,
    /// Its sides have been equal, which shows that they can be.
    has_been_equal: Cell<bool>,
}

/// An operand whose value is known without running it.
enum Side {
    Constant(Dynamic),
    Path(Path),
}

impl Comparison {
    pub(super) fn of(expr: &mut Expr, tokens: &Tokens<'_>) -> Option<Self> {
        let (root, mut links) = split_chain(expr);
        let (left, right, is_search) = match (root, &mut links[..]) {
            // Rhai reads `item in list` as `contains(list, item)`.
            (Expr::FnCall(call, _), [])
                if ["==", "!=", "contains"].contains(&call.name.as_str()) =>
            {
                let FnCallExpr { name, args, .. } = &mut **call;
                let [left, right] = &mut args[..] else {
                    return None;
                };
                (Side::of(left)?, Side::of(right)?, *name == "contains")
            }
            (root, [keys @ .., ChainLink::Method(call, _)]) if call.name == "contains" => {
                let [item] = &mut call.args[..] else {
                    return None;
                };
                let list = match keys {
                    [] => Side::of(root)?,
                    _ => Side::Path(Path::from_root(root)?.extended_by(keys)?),
                };
                (list, Side::of(item)?, true)
            }
            _ => return None,
        };
        let mut constants = left.constants().into_iter().chain(right.constants());
        // The constant of a search is itself one such use.
        let tests_placeholder = constants.any(|it| uses_as_value(&it, tokens) > is_search.into());
        Some(Self {
            tests_placeholder,
            left,
            right,
            is_search,
            has_been_equal: Cell::new(false),
        })
    }

    /// Returns whether it tests for a number that its line also has as a string, as a judge does that accepts a port in both forms.
    pub(super) fn is_hedged_in(&self, line: &str) -> bool {
        let mut constants = self
            .left
            .constants()
            .into_iter()
            .chain(self.right.constants());
        constants.any(|it| it.is_int() && line.contains(&format!("\"{it}\"")))
    }

    /// Returns why it is false whatever the students answer, if the values of its sides show that.
    pub(super) fn why_never_equal(
        &self,
        closed_maps: &[ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<String> {
        let is_field = |side: &Side| matches!(side, Side::Path(it) if it.field_of_closed_map(closed_maps, context).is_some());
        if self.tests_placeholder && !is_field(&self.left) && !is_field(&self.right) {
            return None;
        }

        let left = self.left.operand(self.is_search, closed_maps, context)?;
        let right = self.right.operand(false, closed_maps, context)?;
        if let ([one], [other]) = (&left.values[..], &right.values[..])
            && one.type_id() == other.type_id()
            && one.to_string() == other.to_string()
        {
            self.has_been_equal.set(true);
        }
        if self.has_been_equal.get() {
            return None;
        }
        why_never_equal(&left, &right)
    }
}

/// Returns how often a judge has a constant, other than beside `==` or `!=`. A real status is no placeholder.
fn uses_as_value(constant: &Dynamic, tokens: &Tokens<'_>) -> usize {
    let text = constant.to_string();
    let token = if !constant.is_string() {
        text.trim_start_matches('-').to_owned()
    } else if STATUS_WORDS.contains(&&*text) {
        return 0;
    } else {
        format!("\"{text}\"")
    };

    let is_compared = |index: usize| {
        let neighbours = [tokens.text_before(index), tokens.text(index + 1)];
        neighbours.iter().any(|it| ["==", "!="].contains(it))
    };
    (0..tokens.all.len())
        .filter(|index| tokens.text(*index) == token && !is_compared(*index))
        .count()
}

impl Side {
    fn of(expr: &mut Expr) -> Option<Self> {
        match expr.get_literal_value(None) {
            Some(constant) => Some(Self::Constant(constant)),
            None => Path::from_expr(expr).map(Self::Path),
        }
    }

    /// Returns its constant, or the items of that list.
    fn constants(&self) -> Vec<Dynamic> {
        match self {
            Self::Constant(it) => it
                .read_lock::<Array>()
                .map_or_else(|| vec![it.clone()], |list| list.clone()),
            Self::Path(_) => Vec::new(),
        }
    }

    fn operand(
        &self,
        is_searched: bool,
        closed_maps: &[ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<Operand> {
        let path = match self {
            Self::Constant(constant) => {
                let values = if is_searched {
                    constant.read_lock::<Array>()?.clone()
                } else {
                    vec![constant.clone()]
                };
                return Some(Operand {
                    values,
                    is_constant: true,
                    number_field: None,
                    whole_map: None,
                });
            }
            Self::Path(path) => path,
        };

        // Nobody is charged for this look, so it copies no list or map: the first item stands for all.
        let mut operand = path.follow(context, |path_end| match path_end {
            PathEnd::Value(list) if is_searched => {
                Some(variable(list.read_lock::<Array>()?.first()?, closed_maps))
            }
            PathEnd::Value(value) => Some(variable(value, closed_maps)),
            PathEnd::StoppedAt(_) | PathEnd::ListProperty => None,
        })??;

        // Only the type of an answer is up to the student.
        if operand.values.iter().any(Dynamic::is_int)
            && let Some((field, _)) = path.field_of_closed_map(closed_maps, context)
            && field != "answer"
        {
            operand.number_field = Some(field.to_owned());
        }
        Some(operand)
    }
}

/// Returns the operand for a value that is no constant.
fn variable(value: &Dynamic, closed_maps: &[ClosedMap]) -> Operand {
    let is_scalar = value.is_string() || value.is_int();
    let map = value.read_lock::<Map>();
    let kind = map.and_then(|map| closed_maps.iter().find(|kind| kind.describes(&map)));
    Operand {
        values: Vec::from_iter(is_scalar.then(|| value.flatten_clone())),
        is_constant: false,
        number_field: None,
        whole_map: kind.map(|kind| kind.noun),
    }
}
