//! A judge's test for equality, whose two sides a probe looks at before it runs.

use std::cell::Cell;

use rhai::{Array, Dynamic, EvalContext, Expr, FnCallExpr, Map};

use super::path::{ChainLink, Path, PathEnd, split_chain};
use crate::protocol::script::engine::judge::comparisons::{Operand, why_never_equal};
use crate::protocol::script::engine::meter::ClosedMap;
use crate::protocol::script::engine::placeholders::Expectations;
use crate::protocol::script::engine::variables::ConstantsAndCaptures;
use crate::protocol::script::tutor::LIKELY_PORT_MIN;

/// The most items of a searched list among which a placeholder is sought, because nobody is charged for that.
const SEARCHED_ITEMS_MAX: usize = 16;

/// `a == b`, `a != b`, `item in list` or `list.contains(item)`, where each side is a constant or a path.
pub(super) struct Comparison {
    left: Side,
    right: Side,
    /// The left side is a list that is searched for the right one.
    is_search: bool,
    /// Its sides have been equal. A variable may begin with a placeholder, such as 0 or "none", and hold a port or a status later.
    has_been_equal: Cell<bool>,
}

/// An operand whose value is known without running it.
pub(super) enum Side {
    Constant(Dynamic),
    Path(Path),
}

impl Comparison {
    pub(super) fn of(expr: &mut Expr) -> Option<Self> {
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
        Some(Self {
            left,
            right,
            is_search,
            has_been_equal: Cell::new(false),
        })
    }

    /// Returns whether it tests for a number that its line also has as a string, as a judge does that accepts a port in both forms.
    pub(super) fn is_hedged_in(&self, line: &str) -> bool {
        let is_also_quoted = |side: &Side| matches!(side, Side::Constant(it) if it.is_int() && line.contains(&format!("\"{it}\"")));
        is_also_quoted(&self.left) || is_also_quoted(&self.right)
    }

    /// Returns why it is false whatever the students answer, if the values of its sides show that.
    pub(super) fn why_never_equal(
        &self,
        closed_maps: &[ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<String> {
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

    /// Shows the values that it tests to the judge's expectations.
    pub(super) fn note_values(
        &self,
        expectations: &Expectations,
        variables: &ConstantsAndCaptures,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) {
        let note = |left: &Dynamic, right: &Dynamic| {
            if !self.is_search {
                expectations.note_test(left, right);
            } else if let Some(list) = left.read_lock::<Array>() {
                for item in list.iter().take(SEARCHED_ITEMS_MAX) {
                    expectations.note_test(item, right);
                }
            }
        };
        self.left.look(variables, context, |left| {
            self.right
                .look(variables, context, |right| note(left, right));
        });
    }

    /// Returns whether it stops the grading if it can never be true. Only forms like `node.status == "up"` and `node.port == 8001` do,
    /// which every release has refused. Any other form may stand in a released judge that grades rightly, so it only gets a warning.
    pub(super) fn is_error(
        &self,
        closed_maps: &[ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> bool {
        let (Side::Path(path), Side::Constant(constant)) = (&self.left, &self.right) else {
            return false;
        };
        match path.field_of_closed_map(closed_maps, context) {
            _ if self.is_search => false,
            Some(("status", _)) => constant.is_string(),
            Some(("port", _)) => constant
                .as_int()
                .is_ok_and(|it| it >= LIKELY_PORT_MIN.into()),
            _ => false,
        }
    }
}

impl Side {
    pub(super) fn of(expr: &mut Expr) -> Option<Self> {
        match expr.get_literal_value(None) {
            Some(constant) => Some(Self::Constant(constant)),
            None => Path::from_expr(expr).map(Self::Path),
        }
    }

    /// Calls `visit` with its value, if it has one.
    pub(super) fn look(
        &self,
        variables: &ConstantsAndCaptures,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
        visit: impl Fn(&Dynamic),
    ) {
        let path = match self {
            Self::Constant(constant) => return visit(constant),
            Self::Path(path) => path,
        };
        let in_scope = path.follow(context, |path_end| {
            if let PathEnd::Value(value) = path_end {
                visit(value);
            }
        });

        // A constant at the top of the judge is in no function's scope.
        if in_scope.is_none()
            && path.is_root()
            && let Some(constant) = path
                .variable
                .as_ref()
                .and_then(|name| variables.constant(name))
        {
            visit(&constant);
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
