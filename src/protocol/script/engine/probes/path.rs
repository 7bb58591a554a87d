//! Chains like `this.books[m.port].version`: their links, and the values that a probe can find without running them.

use rhai::{
    ASTFlags, Array, Dynamic, EvalContext, Expr, FnCallExpr, ImmutableString, Map, Position,
};

/// The stack that a chain takes, in levels of nesting, and one more for each link.
pub(super) const CHAIN_DEPTH: u64 = 5;

/// A part of a chain like `a.b[1].f()`, after its root.
pub(super) enum Link<'a> {
    Field(ImmutableString),
    Index(&'a mut Expr),
    Method(&'a mut FnCallExpr, Position),
}

/// The part of a chain after a dot or an opening bracket.
struct Tail<'a> {
    expr: &'a mut Expr,
    is_index: bool,
    /// Whether it is a single index, even if that is a chain itself.
    is_last: bool,
}

/// Returns the root of a chain and its links. Any other expression is a root without links.
pub(super) fn split(chain: &mut Expr) -> (&mut Expr, Vec<Link<'_>>) {
    let (root, mut tail) = split_first(chain);
    let mut links = Vec::new();
    while let Some(Tail {
        expr,
        is_index,
        is_last,
    }) = tail
    {
        let (part, rest) = if is_last {
            (expr, None)
        } else {
            split_first(expr)
        };
        links.push(match (part, is_index) {
            (Expr::Property(field, _), false) => Link::Field(field.2.clone()),
            (Expr::MethodCall(call, position), false) => Link::Method(call, *position),
            (index, _) => Link::Index(index),
        });
        tail = rest;
    }
    (root, links)
}

fn split_first(chain: &mut Expr) -> (&mut Expr, Option<Tail<'_>>) {
    let (sides, is_index, is_last) = match chain {
        Expr::Dot(sides, ..) => (&mut **sides, false, false),
        Expr::Index(sides, flags, _) => (&mut **sides, true, flags.contains(ASTFlags::BREAK)),
        other => return (other, None),
    };
    let expr = &mut sides.rhs;
    (
        &mut sides.lhs,
        Some(Tail {
            expr,
            is_index,
            is_last,
        }),
    )
}

/// A variable, or `this` if it has no name, and the keys that lead into it.
pub(super) struct Path {
    pub(super) variable: Option<ImmutableString>,
    /// Whether the variable is known to be no constant, so that a probe finds it in the scope.
    is_in_scope: bool,
    keys: Vec<Key>,
}

enum Key {
    Field(ImmutableString),
    /// A number or a text in brackets.
    Literal(Dynamic),
    /// Another path in brackets.
    Path(Path),
}

/// The value at which a probe arrives when it follows a path.
#[derive(Clone, Copy)]
pub(super) enum Found<'a> {
    /// The value of the whole path.
    Value(&'a Dynamic),
    /// A list of which a property is read, like `len`.
    ListProperty,
    /// A value on the way, with which only Rhai can go on.
    Container(&'a Dynamic),
}

impl Path {
    /// Returns the path of a variable or of `this`.
    pub(super) fn of_root(root: &Expr) -> Option<Self> {
        let (variable, is_in_scope) = match root {
            Expr::Variable(parts, index, _) => {
                (Some(parts.1.clone()), index.is_some() || parts.0.is_some())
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
    pub(super) fn of(expr: &mut Expr) -> Option<Self> {
        let (root, mut links) = split(expr);
        Self::of_root(root)?.along(&mut links)
    }

    /// Returns it continued by links, if all of them are keys.
    pub(super) fn along(mut self, links: &mut [Link<'_>]) -> Option<Self> {
        for link in links {
            self.keys.push(match link {
                Link::Field(name) => Key::Field(name.clone()),
                Link::Index(index) if self.is_in_scope => match &mut **index {
                    Expr::IntegerConstant(number, _) => Key::Literal((*number).into()),
                    Expr::StringConstant(text, _) => Key::Literal(text.clone().into()),
                    index => Key::Path(Self::of(index).filter(|path| path.is_in_scope)?),
                },
                Link::Index(_) | Link::Method(..) => return None,
            });
        }
        Some(self)
    }

    /// Continues it by a field.
    pub(super) fn push_field(&mut self, name: ImmutableString) {
        self.keys.push(Key::Field(name));
    }

    /// Returns whether it is a variable or `this` alone.
    pub(super) fn is_root(&self) -> bool {
        self.keys.is_empty()
    }

    /// Returns whether it is `this.books`.
    pub(super) fn is_books(&self) -> bool {
        self.keys.len() == 1 && self.overlaps_books()
    }

    /// Returns whether `this.books` is its value, inside it or around it.
    pub(super) fn overlaps_books(&self) -> bool {
        let is_other_field = matches!(self.keys.first(), Some(Key::Field(name)) if name != "books");
        self.variable.is_none() && !is_other_field
    }

    /// Returns the number of steps that Rhai takes to follow it.
    pub(super) fn steps(&self) -> u64 {
        let steps_of = |key: &Key| match key {
            Key::Field(_) => 1,
            Key::Literal(_) => 1 + u64::from(self.keys.len() > 1),
            Key::Path(path) => 1 + path.steps(),
        };
        1 + u64::from(!self.is_root()) + self.keys.iter().map(steps_of).sum::<u64>()
    }

    /// Returns the stack that Rhai needs to follow it, in levels of nesting.
    pub(super) fn depth(&self) -> u64 {
        let depths = self
            .keys
            .iter()
            .zip(CHAIN_DEPTH..)
            .map(|(key, depth)| match key {
                Key::Path(path) => depth + path.depth(),
                Key::Field(_) | Key::Literal(_) => depth,
            });
        depths.max().unwrap_or_default()
    }

    /// Returns the paths in its brackets.
    pub(super) fn indices(&self) -> impl Iterator<Item = &Self> {
        self.keys.iter().filter_map(|key| match key {
            Key::Path(path) => Some(path),
            Key::Field(_) | Key::Literal(_) => None,
        })
    }

    /// Returns the value of its variable; `None` for a constant.
    pub(super) fn root<'a>(
        &self,
        context: &'a EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Option<&'a Dynamic> {
        match &self.variable {
            Some(name) => context.scope().get(name),
            None => context.this_ptr(),
        }
    }

    /// Follows it as far as possible, and calls `look` with what is there; not for a constant.
    pub(super) fn follow<T>(
        &self,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
        look: impl FnOnce(Found<'_>) -> T,
    ) -> Option<T> {
        Some(follow(self.root(context)?, &self.keys, context, look))
    }

    /// Returns its value, if that is a number or a text.
    pub(super) fn scalar(&self, context: &EvalContext<'_, '_, '_, '_, '_, '_>) -> Option<Dynamic> {
        self.follow(context, |found| match found {
            Found::Value(value) if value.is_string() || value.is_int() => {
                Some(value.flatten_clone())
            }
            _ => None,
        })?
    }
}

fn follow<T>(
    value: &Dynamic,
    keys: &[Key],
    context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    look: impl FnOnce(Found<'_>) -> T,
) -> T {
    let [key, rest @ ..] = keys else {
        return look(Found::Value(value));
    };
    let index = match key {
        Key::Field(name) => {
            return match value.read_lock::<Map>() {
                Some(map) => follow(
                    map.get(name.as_str()).unwrap_or(&Dynamic::UNIT),
                    rest,
                    context,
                    look,
                ),
                None if value.is_array() => look(Found::ListProperty),
                None => look(Found::Container(value)),
            };
        }
        Key::Literal(index) => index.clone(),
        Key::Path(path) => path.scalar(context).unwrap_or_default(),
    };
    if let (Some(name), Some(map)) = (
        index.read_lock::<ImmutableString>(),
        value.read_lock::<Map>(),
    ) {
        return follow(
            map.get(name.as_str()).unwrap_or(&Dynamic::UNIT),
            rest,
            context,
            look,
        );
    }
    let list = value.read_lock::<Array>();
    match list
        .as_ref()
        .and_then(|list| item(list, index.as_int().ok()?))
    {
        Some(item) => follow(item, rest, context, look),
        None => look(Found::Container(value)),
    }
}

/// Returns an item of a list; negative indices count from its end.
fn item(list: &Array, index: i64) -> Option<&Dynamic> {
    let distance = usize::try_from(index.unsigned_abs()).ok()?;
    list.get(if index < 0 {
        list.len().checked_sub(distance)?
    } else {
        distance
    })
}
