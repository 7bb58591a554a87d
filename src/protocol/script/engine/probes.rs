//! Probes in a compiled script, which tell the [`Meter`] about each value that the script copies or goes through.
//!
//! Rhai counts steps, but one step can copy a value of any size, and its limits miss values that grow by `curry` or by `x[key] = …`.
//! So the syntax tree gets a probe at each such place. A probe is a variable with a reserved name; Rhai asks us for its value.
//!
//! | the script says | it runs |
//! |---|---|
//! | `a.b`, `a.b.push(1)`, `a.b = 1` | `probe ?? a.b`: the probe looks at the variable first, and is `()` |
//! | `f(1)`, `a[i]`, `[a, b]` | `{ let probe = f(1); loop { probe } }`: the probe looks at the result, and ends the loop with it |
//! | `fn f() { … }` | `fn f() { probe }`: the probe runs the body, which Rhai offers no way to replace |
//!
//! A probe takes its own steps back, so that they do not count towards [`STEPS_MAX`](super::STEPS_MAX).

use std::collections::BTreeSet;
use std::mem::take;
use std::rc::Rc;

use rhai::{
    AST, ASTFlags, ASTNode, Dynamic, Engine, EvalAltResult, EvalContext, Expr, FlowControl, Ident,
    ImmutableString, Module, Position, ScriptFuncDef, Stmt, StmtBlock,
};

use super::Done;
use super::meter::Meter;

/// The beginning of the names of probes. Scripts must not contain it.
pub(super) const PROBE: &str = "__probe";
/// The size up to which a constant costs no more than its step.
const SMALL_BYTES: u64 = 200;
/// The stack that a call of a function takes, in levels of nesting.
const CALL_DEPTH: u64 = 4;

/// A variable, or `this` if it has no name, and the fields that lead into it.
struct Path {
    variable: Option<ImmutableString>,
    fields: Vec<ImmutableString>,
}

/// What a probe counts.
enum Count {
    /// A copy of the value.
    Copy(Path),
    /// So many passes through the value.
    Read(Path, u64),
    /// Finding an item in the value, which takes time only in a text.
    Lookup(Path),
    /// The result of an expression.
    Result,
    /// A function's use of the stack, and copies of these parameters.
    Body(Expr, u64, Vec<ImmutableString>),
}

struct Probe {
    count: Count,
    /// The number of steps that it adds.
    steps: u64,
    position: Position,
}

/// A part of a chain like `a.b[1].f()`.
#[derive(PartialEq)]
enum Link {
    Field(ImmutableString),
    Index,
    Method(ImmutableString),
}

/// Returns a script with probes, and makes the engine answer them.
pub(super) fn probed(code: &AST, has_curry: bool, engine: &mut Engine, meter: &Rc<Meter>) -> AST {
    let built_in = meter.built_in.get_or_init(|| built_in(engine));
    let names = code.iter_functions().map(|own| own.name.to_owned());
    let mut writer = Writer {
        own: names.filter(|name| !built_in.contains(name)).collect(),
        meter,
        probes: Vec::new(),
        depth: 0,
        deepest: 0,
    };
    let mut functions = Module::new();
    for function in code.iter_fn_def() {
        functions.set_script_fn(writer.function(function, has_curry));
    }
    let mut outside = code.statements().to_vec();
    outside.iter_mut().for_each(|own| writer.statement(own));
    let (probes, meter) = (writer.probes, Rc::clone(meter));
    #[expect(deprecated, reason = "Rhai marks functions that may change this way")]
    engine.on_var(move |name, _, mut context| {
        let number = name.strip_prefix(PROBE);
        let Some(probe) = number.and_then(|number| probes.get(number.parse::<usize>().ok()?))
        else {
            return Ok(None);
        };
        probe.run(&meter, &mut context)?;
        Ok(Some(Dynamic::UNIT))
    });
    AST::new(outside, functions)
}

/// Returns the names of an engine's functions.
fn built_in(engine: &Engine) -> BTreeSet<String> {
    let names = engine.collect_fn_metadata(None, |own| Some(own.metadata.name.to_string()), true);
    names.into_iter().collect()
}

impl Probe {
    fn run(&self, meter: &Meter, context: &mut EvalContext<'_, '_, '_, '_, '_, '_>) -> Done<()> {
        let steps = &mut context.global_runtime_state_mut().num_operations;
        *steps = steps.saturating_sub(self.steps);
        meter.rewind_to(*steps);
        meter.position.set(self.position);
        match &self.count {
            Count::Copy(path) => path.visit(context, &|value, is_whole| match is_whole
                || value.is_string()
            {
                true => meter.copy(value, 1),
                false => meter.read(value, 1).map(drop),
            }),
            Count::Read(path, times) => {
                path.visit(context, &|value, _| meter.read(value, *times).map(drop))
            }
            Count::Lookup(path) => path.visit(context, &|value, _| match value.is_string() {
                true => meter.copy(value, 1),
                false => Ok(()),
            }),
            Count::Result => {
                let value = context.scope_mut().get_mut(PROBE).map(take);
                let value = value.unwrap_or_default();
                meter.copy(&value, 1)?;
                Err(EvalAltResult::LoopBreak(true, value, self.position).into())
            }
            Count::Body(body, depth, parameters) => {
                for value in parameters.iter().filter_map(|own| context.scope().get(own)) {
                    meter.copy(value, 1)?;
                }
                let value = meter.nested(*depth, || context.eval_expression_tree(&body.into()))?;
                Err(EvalAltResult::Return(value, self.position).into())
            }
        }
    }
}

impl Path {
    /// Returns the path of a variable or of `this`.
    fn of(root: &Expr) -> Option<Self> {
        let variable = match root {
            Expr::Variable(variable, ..) => Some(variable.1.clone()),
            Expr::ThisPtr(_) => None,
            _ => return None,
        };
        let fields = Vec::new();
        Some(Self { variable, fields })
    }

    /// Calls `see` with the value, if there is one, and with whether the path ends there: in `list.len` it goes on with a function.
    fn visit(&self, context: &EvalContext<'_, '_, '_, '_, '_, '_>, see: See<'_>) -> Done<()> {
        fn within(value: Option<&Dynamic>, fields: &[ImmutableString], see: See<'_>) -> Done<()> {
            let Some(value) = value else { return Ok(()) };
            match (value.as_map_ref(), fields) {
                (Ok(map), [field, rest @ ..]) => within(map.get(field.as_str()), rest, see),
                _ => see(value, fields.is_empty()),
            }
        }
        let root = match &self.variable {
            Some(name) => context.scope().get(name),
            None => context.this_ptr(),
        };
        within(root, &self.fields, see)
    }
}

type See<'a> = &'a dyn Fn(&Dynamic, bool) -> Done<()>;

/// Adds probes to the parts of a script.
struct Writer<'a> {
    /// The names that can only mean a function of the script.
    own: Vec<String>,
    meter: &'a Meter,
    probes: Vec<Probe>,
    /// The nesting of the current part, and the deepest in its function.
    depth: u64,
    deepest: u64,
}

impl Writer<'_> {
    /// Returns the name of a new probe.
    fn add(&mut self, count: Count, steps: u64, position: Position) -> String {
        self.probes.push(Probe {
            count,
            steps,
            position,
        });
        format!("{PROBE}{}", self.probes.len() - 1)
    }

    /// Returns a new probe as an expression.
    fn probe(&mut self, count: Count, steps: u64, position: Position) -> Expr {
        let name = self.add(count, steps, position);
        Expr::Variable(Box::new((None, name.into())), None, position)
    }

    /// Puts a probe before an expression.
    fn before(&mut self, expr: &mut Expr, count: Count) {
        let position = expr.position();
        let both = [self.probe(count, 2, expr.start_position()), take(expr)];
        *expr = Expr::Coalesce(Box::new(both.into_iter().collect()), position);
    }

    /// Puts a probe after an expression.
    fn after(&mut self, expr: &mut Expr) {
        let pos = expr.position();
        let name = PROBE.into();
        let result = Box::new((Ident { name, pos }, take(expr), None));
        let probe = Stmt::Expr(self.probe(Count::Result, 5, pos).into());
        let once = FlowControl {
            expr: Expr::Unit(pos),
            body: StmtBlock::new([probe], pos, pos),
            branch: StmtBlock::NONE,
        };
        let both = [
            Stmt::Var(result, ASTFlags::empty(), pos),
            Stmt::While(once.into(), pos),
        ];
        *expr = Expr::Stmt(StmtBlock::new(both, pos, pos).into());
    }

    fn deeper<T>(&mut self, levels: u64, write: impl FnOnce(&mut Self) -> T) -> T {
        self.depth += levels;
        self.deepest = self.deepest.max(self.depth);
        let written = write(self);
        self.depth -= levels;
        written
    }

    fn function(&mut self, function: &Rc<ScriptFuncDef>, has_curry: bool) -> ScriptFuncDef {
        let mut alone = Module::new();
        alone.set_script_fn(Rc::clone(function));
        let mut body = StmtBlock::NONE;
        AST::new([], alone).walk(&mut |path| {
            if let [ASTNode::Stmt(statement)] = path {
                body.statements_mut().push((*statement).clone());
            }
            true
        });
        // Rhai takes no step to call an empty function.
        let steps = 2 + u64::from(body.is_empty());
        self.deepest = 0;
        self.block(&mut body);
        // All other arguments were counted where the function is called.
        let curried = function.params.iter().filter(|_| has_curry).cloned();
        let body = Expr::Stmt(body.into());
        let count = Count::Body(body, self.deepest + CALL_DEPTH, curried.collect());
        let name = self.add(count, steps, function.body.start_position());
        let stub = Engine::new_raw().compile(format!("fn f() {{ {name} }}"));
        let stub = stub.expect("BUG: a probe is no expression");
        let stub = stub.iter_fn_def().next().expect("BUG: a function is lost");
        ScriptFuncDef {
            body: stub.body.clone(),
            ..(**function).clone()
        }
    }

    fn block(&mut self, block: &mut StmtBlock) {
        for statement in block.statements_mut() {
            self.statement(statement);
        }
    }

    fn blocks(&mut self, flow: &mut FlowControl) {
        self.block(&mut flow.body);
        self.block(&mut flow.branch);
    }

    fn statement(&mut self, statement: &mut Stmt) {
        self.deeper(2, |writer| match statement {
            Stmt::If(flow, _) | Stmt::While(flow, _) | Stmt::Do(flow, ..) => {
                writer.expression(&mut flow.expr);
                writer.blocks(flow);
            }
            Stmt::For(parts, _) => {
                writer.items(&mut parts.2.expr);
                writer.blocks(&mut parts.2);
            }
            Stmt::TryCatch(flow, _) => writer.blocks(flow),
            Stmt::Block(block) => writer.block(block),
            Stmt::Switch(parts, _) => {
                writer.expression(&mut parts.0);
                for case in &mut parts.1.expressions {
                    writer.expression(&mut case.lhs);
                    writer.expression(&mut case.rhs);
                }
            }
            Stmt::Var(parts, ..) => writer.expression(&mut parts.1),
            Stmt::Expr(expr) | Stmt::BreakLoop(Some(expr), ..) | Stmt::Return(Some(expr), ..) => {
                writer.expression(expr);
            }
            Stmt::Assignment(parts) => {
                let (operator, sides) = &mut **parts;
                writer.expression(&mut sides.rhs);
                if let Some(count) = writer.target(&mut sides.lhs, operator.is_op_assignment()) {
                    writer.before(&mut sides.rhs, count);
                }
            }
            Stmt::FnCall(call, position) => {
                let mut expr = Expr::FnCall(call.clone(), *position);
                writer.expression(&mut expr);
                *statement = match (expr, writer.probes.last_mut()) {
                    (Expr::FnCall(call, position), _) => Stmt::FnCall(call, position),
                    (expr, outermost) => {
                        outermost.into_iter().for_each(|probe| probe.steps += 1);
                        Stmt::Expr(expr.into())
                    }
                };
            }
            _ => {}
        });
    }

    fn expression(&mut self, expr: &mut Expr) {
        if let Some(constant) = expr.get_literal_value(None) {
            if self.meter.size(&constant).bytes > SMALL_BYTES {
                *expr = Expr::DynamicConstant(constant.into(), expr.position());
                self.after(expr);
            }
            return;
        }
        if let Some(path) = Path::of(expr) {
            return self.before(expr, Count::Copy(path));
        }
        if self.parts(expr) {
            self.after(expr);
        }
    }

    /// Handles the items of a `for`. A stream of characters ends with the loop, and counting it would assume the longest.
    fn items(&mut self, expr: &mut Expr) {
        let mut last = &*expr;
        while let Expr::Dot(sides, ..) | Expr::Index(sides, ..) = last {
            last = &sides.rhs;
        }
        match last {
            Expr::MethodCall(call, _) if call.name == "chars" => drop(self.parts(expr)),
            _ => self.expression(expr),
        }
    }

    /// Handles the parts of an expression. Returns whether its result is still to be counted.
    fn parts(&mut self, expr: &mut Expr) -> bool {
        let all = |writer: &mut Self, levels, parts: &mut [Expr]| {
            for part in parts {
                writer.deeper(levels, |writer| writer.expression(part));
            }
        };
        match expr {
            Expr::And(parts, _) | Expr::Or(parts, _) | Expr::Coalesce(parts, _) => {
                all(self, 1, parts);
                false
            }
            Expr::Stmt(block) => {
                self.deeper(1, |writer| writer.block(block));
                false
            }
            Expr::Array(parts, _) | Expr::InterpolatedString(parts, _) => {
                all(self, 3, parts);
                true
            }
            Expr::Map(parts, _) => {
                for (_, part) in &mut parts.0 {
                    self.deeper(3, |writer| writer.expression(part));
                }
                true
            }
            Expr::FnCall(call, _) if call.op_token.is_some() => {
                all(self, 2, &mut call.args);
                false
            }
            Expr::FnCall(call, _) => {
                // A variable in the first place is lent to the function, which may change it.
                let lent = call.args.first().and_then(Path::of);
                self.deeper(4, |writer| {
                    all(writer, 0, &mut call.args[usize::from(lent.is_some())..]);
                });
                let is_search = call.name == "contains";
                match lent {
                    Some(path) if is_search => self.before(expr, Count::Read(path, 1)),
                    Some(path) => self.before(expr, Count::Copy(path)),
                    None => {}
                }
                true
            }
            Expr::Dot(..) | Expr::Index(..) => {
                let (path, links) = self.chain(expr);
                let is_field = |link: &Link| matches!(link, Link::Field(_));
                let Some(path) = path else { return true };
                let count = match &links[..] {
                    [] => Count::Copy(path),
                    [Link::Index, rest @ ..] if rest.iter().all(is_field) => Count::Lookup(path),
                    [Link::Method(name)] if self.own.iter().any(|own| own == name) => return true,
                    _ => Count::Read(path, links.len() as u64),
                };
                self.before(expr, count);
                !links.is_empty()
            }
            _ => false,
        }
    }

    /// Handles the left side of an assignment, which `is_read` too by `+=` and its like. Returns what is to be counted.
    fn target(&mut self, target: &mut Expr, is_read: bool) -> Option<Count> {
        if let Some(path) = Path::of(target) {
            return is_read.then_some(Count::Read(path, 1));
        }
        let (path, links) = self.chain(target);
        let mut path = path?;
        if links.is_empty() {
            // Rhai measures the whole map after a field is set.
            path.fields.pop();
        }
        Some(match links == [Link::Index] && !is_read {
            true => Count::Lookup(path),
            false => Count::Read(path, 1),
        })
    }

    /// Handles the indices and arguments in a chain. Returns its beginning, if that is a path, and the links after it.
    fn chain(&mut self, chain: &mut Expr) -> (Option<Path>, Vec<Link>) {
        let (mut path, mut links) = (None, Vec::new());
        let mut rest = chain;
        // Whether `rest` comes after a bracket and not after a dot, and whether it is the last link; `None` at the root.
        let mut place: Option<(bool, bool)> = None;
        loop {
            let next = match rest {
                _ if place.is_some_and(|(_, is_last)| is_last) => None,
                Expr::Dot(..) => Some((false, false)),
                Expr::Index(_, flags, _) => Some((true, flags.contains(ASTFlags::BREAK))),
                _ => None,
            };
            let (part, after) = match (next.is_some(), rest) {
                (true, Expr::Dot(sides, ..) | Expr::Index(sides, ..)) => {
                    let sides = &mut **sides;
                    (&mut sides.lhs, Some(&mut sides.rhs))
                }
                (_, last) => (last, None),
            };
            self.deeper(5 + links.len() as u64, |writer| match (place, part) {
                (None, root) => {
                    path = Path::of(root);
                    if path.is_none() {
                        writer.expression(root);
                    }
                }
                (Some((false, _)), Expr::Property(field, _)) => {
                    links.push(Link::Field(field.2.clone()));
                }
                (Some((false, _)), Expr::MethodCall(call, _)) => {
                    call.args.iter_mut().for_each(|own| writer.expression(own));
                    links.push(Link::Method(call.name.clone()));
                }
                (_, index) => {
                    writer.expression(index);
                    links.push(Link::Index);
                }
            });
            let Some(after) = after else { break };
            (rest, place) = (after, next);
        }
        while let (Some(path), Some(Link::Field(field))) = (&mut path, links.first()) {
            path.fields.push(field.clone());
            links.remove(0);
        }
        (path, links)
    }
}
