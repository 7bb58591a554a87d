//! Chains like `this.books[m.port].version`: their links, and the values that a probe can find without running them.

use rhai::{
    ASTFlags, Array, Dynamic, EvalContext, Expr, FnCallExpr, ImmutableString, Map, Position,
};

use crate::protocol::script::engine::meter::ClosedMap;

/// The stack that a chain takes, in levels of nesting, and one more for each link.
pub(super) const CHAIN_STACK_LEVELS: u64 = 5;

/// A part of a chain like `a.b[1].f()`, after its root.
pub(super) enum ChainLink<'a> {
    Field(ImmutableString),
    Index(&'a mut Expr),
    Method(&'a mut FnCallExpr, Position),
}

/// The part of a chain after a dot or an opening bracket.
struct ChainTail<'a> {
    expr: &'a mut Expr,
    /// Whether it follows a bracket, and not a dot.
    is_index: bool,
    /// Whether it is a single index, even if that is a chain itself.
    is_single_index: bool,
}

/// Returns the name of a field. Rhai keeps it after those of its getter and its setter.
pub(super) fn field_name<Accessor>(
    (_, _, name): &(Accessor, Accessor, ImmutableString),
) -> &ImmutableString {
    name
}

/// Returns the root of a chain and its links. Any other expression is a root without links.
pub(super) fn split_chain(chain: &mut Expr) -> (&mut Expr, Vec<ChainLink<'_>>) {
    let (root, mut tail) = split_first(chain);
    let mut links = Vec::new();
    while let Some(ChainTail {
        expr,
        is_index,
        is_single_index,
    }) = tail
    {
        let (part, rest) = if is_single_index {
            (expr, None)
        } else {
            split_first(expr)
        };
        links.push(match (part, is_index) {
            (Expr::Property(property, _), false) => ChainLink::Field(field_name(property).clone()),
            (Expr::MethodCall(call, position), false) => ChainLink::Method(call, *position),
            (index, _) => ChainLink::Index(index),
        });
        tail = rest;
    }
    (root, links)
}

/// Returns the first part of a chain, and the rest if there is one.
fn split_first(chain: &mut Expr) -> (&mut Expr, Option<ChainTail<'_>>) {
    let (sides, is_index, is_single_index) = match chain {
        Expr::Dot(sides, ..) => (&mut **sides, false, false),
        Expr::Index(sides, flags, _) => (&mut **sides, true, flags.contains(ASTFlags::BREAK)),
        single => return (single, None),
    };
    let expr = &mut sides.rhs;
    (
        &mut sides.lhs,
        Some(ChainTail {
            expr,
            is_index,
            is_single_index,
        }),
    )
}

/// A variable, or `this` if it has no name, and the keys that lead into it.
pub(super) struct Path {
    pub(super) variable: Option<ImmutableString>,
    /// Whether Rhai has resolved the variable to a slot of the scope. It has not for a constant at the top of the script.
    is_in_scope: bool,
    keys: Vec<PathKey>,
}

/// A step from a value to one of its parts.
enum PathKey {
    Field(ImmutableString),
    /// A number or a text in brackets.
    Literal(Dynamic),
    /// Another path in brackets.
    Path(Path),
}

/// The value at which a probe arrives when it follows a path.
#[derive(Clone, Copy)]
pub(super) enum PathEnd<'a> {
    /// The value of the whole path.
    Value(&'a Dynamic),
    /// A list of which a property is read, like `len`.
    ListProperty,
    /// A value on the way, into which only Rhai can look.
    StoppedAt(&'a Dynamic),
}

impl Path {
    /// Returns the path of a variable or of `this`.
    pub(super) fn from_root(root: &Expr) -> Option<Self> {
        let (variable, is_in_scope) = match root {
            Expr::Variable(parts, short_index, _) => {
                let (long_index, name) = &**parts;
                (
                    Some(name.clone()),
                    short_index.is_some() || long_index.is_some(),
                )
            }
            Expr::ThisPtr(_) => (None, true),
            _ => return None,
        };
        Some(Self {
            variable,
            is_in_scope,
            keys: Vec::new(),
        })
    }

    /// Returns the path of an expression that consists of variables, fields and indices.
    pub(super) fn from_expr(expr: &mut Expr) -> Option<Self> {
        let (root, mut links) = split_chain(expr);
        Self::from_root(root)?.extended_by(&mut links)
    }

    /// Returns the path extended by `links`, if all of them are keys.
    pub(super) fn extended_by(mut self, links: &mut [ChainLink<'_>]) -> Option<Self> {
        // A probe follows an index only if it finds both the container and the index in the scope.
        for link in links {
            self.keys.push(match link {
                ChainLink::Field(name) => PathKey::Field(name.clone()),
                ChainLink::Index(index) if self.is_in_scope => match &mut **index {
                    Expr::IntegerConstant(number, _) => PathKey::Literal((*number).into()),
                    Expr::StringConstant(text, _) => PathKey::Literal(text.clone().into()),
                    index => PathKey::Path(Self::from_expr(index).filter(|path| path.is_in_scope)?),
                },
                ChainLink::Index(_) | ChainLink::Method(..) => return None,
            });
        }
        Some(self)
    }

    /// Extends the path by a field.
    pub(super) fn push_field(&mut self, name: ImmutableString) {
        self.keys.push(PathKey::Field(name));
    }

    /// Returns whether it is a variable or `this` alone.
    pub(super) fn is_root(&self) -> bool {
        self.keys.is_empty()
    }

    /// Returns whether it is `this.books`.
    pub(super) fn is_books(&self) -> bool {
        self.keys.len() == 1 && self.may_overlap_books()
    }

    /// Returns whether its value can be `this.books`, a part of that, or the whole of `this`.
    pub(super) fn may_overlap_books(&self) -> bool {
        let is_other_field =
            matches!(self.keys.first(), Some(PathKey::Field(name)) if name != "books");
        self.variable.is_none() && !is_other_field
    }

    /// Returns the number of steps that Rhai takes to follow it, which a probe with a shortcut has to count in its place.
    pub(super) fn step_count(&self) -> u64 {
        let steps_of = |key: &PathKey| match key {
            PathKey::Field(_) => 1,
            PathKey::Literal(_) => 1 + u64::from(self.keys.len() > 1),
            PathKey::Path(path) => 1 + path.step_count(),
        };
        1 + u64::from(!self.is_root()) + self.keys.iter().map(steps_of).sum::<u64>()
    }

    /// Returns the stack that Rhai needs to follow it, in levels of nesting.
    pub(super) fn stack_levels(&self) -> u64 {
        let levels_by_key =
            self.keys
                .iter()
                .zip(CHAIN_STACK_LEVELS..)
                .map(|(key, levels)| match key {
                    PathKey::Path(path) => levels + path.stack_levels(),
                    PathKey::Field(_) | PathKey::Literal(_) => levels,
                });
        levels_by_key.max().unwrap_or_default()
    }

    /// Returns the paths in its brackets.
    pub(super) fn index_paths(&self) -> impl Iterator<Item = &Self> {
        self.keys.iter().filter_map(|key| match key {
            PathKey::Path(path) => Some(path),
            PathKey::Field(_) | PathKey::Literal(_) => None,
        })
    }

    /// Returns the value of its variable; `None` for a constant.
    pub(super) fn root_value<'a>(
        &self,
        context: &'a EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<&'a Dynamic> {
        match &self.variable {
            Some(name) => context.scope().get(name),
            None => context.this_ptr(),
        }
    }

    /// Follows the path as far as possible, and calls `visit` with what is there. Returns `None` if its variable is a constant.
    pub(super) fn follow<T>(
        &self,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
        visit: impl FnOnce(PathEnd<'_>) -> T,
    ) -> Option<T> {
        Some(follow_keys(
            self.root_value(context)?,
            &self.keys,
            context,
            visit,
        ))
    }

    /// Returns its last field and the kind of map that it is read from, if that kind has no such field.
    pub(super) fn unknown_field<'a>(
        &self,
        kinds: &'a [ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<(&str, &'a ClosedMap)> {
        self.closed_field(kinds, context, |map, name| !map.contains_key(name))
    }

    /// The same if that kind has the field.
    pub(super) fn field_of_closed_map<'a>(
        &self,
        kinds: &'a [ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<(&str, &'a ClosedMap)> {
        let found = self.closed_field(kinds, context, |_, _| true);
        found.filter(|(name, kind)| kind.fields.contains(name))
    }

    /// Returns its last field and the kind of map that it is read from, if that map and the field's name pass a test.
    fn closed_field<'a>(
        &self,
        kinds: &'a [ClosedMap],
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
        passes: fn(&Map, &str) -> bool,
    ) -> Option<(&str, &'a ClosedMap)> {
        let (PathKey::Field(name), keys) = self.keys.split_last()? else {
            return None;
        };

        follow_keys(self.root_value(context)?, keys, context, |path_end| {
            let PathEnd::Value(value) = path_end else {
                return None;
            };
            let map = value.read_lock::<Map>().filter(|map| passes(map, name))?;
            Some((
                name.as_str(),
                kinds.iter().find(|kind| kind.describes(&map))?,
            ))
        })
    }

    /// Returns its value, if that is a number or a text.
    pub(super) fn int_or_text_value(
        &self,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<Dynamic> {
        self.follow(context, |path_end| match path_end {
            PathEnd::Value(value) if value.is_string() || value.is_int() => {
                Some(value.flatten_clone())
            }
            _ => None,
        })?
    }
}

/// Follows `keys` into a value as far as possible, and calls `visit` with what is there.
fn follow_keys<T>(
    value: &Dynamic,
    keys: &[PathKey],
    context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    visit: impl FnOnce(PathEnd<'_>) -> T,
) -> T {
    let [key, rest @ ..] = keys else {
        return visit(PathEnd::Value(value));
    };
    let index = match key {
        PathKey::Field(name) => {
            return match value.read_lock::<Map>() {
                Some(map) => follow_keys(
                    map.get(name.as_str()).unwrap_or(&Dynamic::UNIT),
                    rest,
                    context,
                    visit,
                ),
                None if value.is_array() => visit(PathEnd::ListProperty),
                None => visit(PathEnd::StoppedAt(value)),
            };
        }
        PathKey::Literal(index) => index.clone(),
        PathKey::Path(path) => path.int_or_text_value(context).unwrap_or_default(),
    };
    if let (Some(name), Some(map)) = (
        index.read_lock::<ImmutableString>(),
        value.read_lock::<Map>(),
    ) {
        return follow_keys(
            map.get(name.as_str()).unwrap_or(&Dynamic::UNIT),
            rest,
            context,
            visit,
        );
    }
    let list = value.read_lock::<Array>();
    match list
        .as_ref()
        .and_then(|list| list_item(list, index.as_int().ok()?))
    {
        Some(item) => follow_keys(item, rest, context, visit),
        None => visit(PathEnd::StoppedAt(value)),
    }
}

/// Returns an item of a list; negative indices count from its end.
fn list_item(list: &Array, index: i64) -> Option<&Dynamic> {
    let distance = usize::try_from(index.unsigned_abs()).ok()?;
    list.get(if index < 0 {
        list.len().checked_sub(distance)?
    } else {
        distance
    })
}
