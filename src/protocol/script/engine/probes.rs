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
//! A probe takes its own steps back, so that they do not count towards [`STEPS_MAX`](super::STEPS_MAX). Probes also warn of an operand
//! that is `()`, notice changes of `this.books`, and give functions and closures their [`Variables`].

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::mem::{replace, take};
use std::rc::Rc;

use rhai::{
    AST, ASTFlags, ASTNode, Array, Dynamic, Engine, EvalAltResult, EvalContext, Expr, FlowControl,
    FnPtr, Ident, ImmutableString, Map, Module, Position, ScriptFuncDef, Stmt, StmtBlock,
};

use super::functions::has_text;
use super::meter::Meter;
use super::tokens::Tokens;
use super::variables::Variables;
use super::warnings::Missing;
use super::{Done, Mistake, place};

/// The beginning of the names of probes. Scripts must not contain it.
pub(super) const PROBE: &str = "__probe";
/// The size up to which a constant costs no more than its step.
const SMALL_BYTES: u64 = 200;
/// The stack that a call of a function takes, in levels of nesting.
const CALL_DEPTH: u64 = 4;
/// The functions whose results are small. If a script defines one of these itself, its result is counted inside it.
const SMALL_RESULTS: [&str; 10] = [
    "send", "wake", "print", "push", "contains", "len", "is_empty", "new_id", "now", "random",
];
/// The operators that are no test for `()`, and have no use for it.
const NEED_VALUES: [&str; 9] = ["<", ">", "<=", ">=", "+", "-", "*", "/", "%"];
/// The steps of a search that a probe does itself; fewer than Rhai would take.
const SEARCH_STEPS: u64 = 3;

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
    /// The search for a text in a list. The probe answers it, because Rhai would copy or measure the list.
    Search(Path, Path),
    /// A function's use of the stack, and copies of its parameters.
    Body(Body),
    /// A variable that a closure captures, and whether the closure is given to a method of that variable.
    Capture(ImmutableString, bool),
    /// A closure, by name, that is about to be given to a method and mentions `this`.
    Lend(ImmutableString),
    /// A constant at the top of the script.
    Constant(ImmutableString),
}

struct Body {
    code: Expr,
    depth: u64,
    parameters: Vec<ImmutableString>,
    /// Whether they may be curried.
    is_curried: bool,
    /// The name of the function if it is a closure.
    closure: Option<ImmutableString>,
}

/// An operand that should not be `()`.
struct Operand {
    missing: Missing,
    position: Position,
    /// If it is a variable, the field that it was set to.
    origin: Option<(Missing, Position)>,
    operator: ImmutableString,
    warning: OnceCell<Mistake>,
}

/// What the probes of a script share.
struct Shared {
    meter: Rc<Meter>,
    variables: Rc<Variables>,
    source: Rc<str>,
}

struct Probe {
    count: Count,
    /// The number of steps that it adds.
    steps: u64,
    position: Position,
    operand: Option<Box<Operand>>,
    may_change_books: bool,
    /// Whether its path is assigned to, and may be a copy that can only be read. Rhai would let such a map get new fields.
    is_guarded: bool,
}

/// A part of a chain like `a.b[1].f()`.
#[derive(PartialEq)]
enum Link {
    Field(ImmutableString),
    Index,
    Method(ImmutableString),
}

/// Returns a script with probes, and makes the engine answer them.
pub(super) fn probed(
    code: &AST,
    (source, tokens): (&Rc<str>, &Tokens<'_>),
    engine: &mut Engine,
    meter: &Rc<Meter>,
    variables: &Rc<Variables>,
) -> AST {
    let is_built_in = |name: &str| meter.built_in.get().is_some_and(|all| all.contains(name));
    let names = code.iter_functions().map(|own| own.name.to_owned());
    let mut writer = Writer {
        own: names.filter(|name| !is_built_in(name)).collect(),
        has_own_search: code.iter_functions().any(|own| own.name == "contains"),
        meter,
        probes: Vec::new(),
        depth: 0,
        deepest: 0,
        shared: captured(code),
        is_capturing: false,
        lends_this: false,
        is_in_closure: false,
        tokens,
        busy: Vec::new(),
        origins: BTreeMap::new(),
    };
    let mut functions = Module::new();
    for function in code.iter_fn_def() {
        functions.set_script_fn(writer.function(function, source.contains("curry")));
    }
    writer.is_in_closure = false;
    let mut outside = Vec::new();
    for mut statement in code.statements().iter().cloned() {
        writer.statement(&mut statement);
        let constant = match &statement {
            Stmt::Var(parts, flags, at) if flags.contains(ASTFlags::CONSTANT) => {
                Some(writer.probe(Count::Constant(parts.0.name.clone()), 2, *at))
            }
            _ => None,
        };
        outside.push(statement);
        outside.extend(constant.map(|probe| Stmt::Expr(probe.into())));
    }
    let probes = writer.probes;
    let shared = Shared {
        meter: Rc::clone(meter),
        variables: Rc::clone(variables),
        source: Rc::clone(source),
    };
    #[expect(deprecated, reason = "Rhai marks functions that may change this way")]
    engine.on_var(move |name, index, mut context| {
        // Only local variables have an index.
        if index > 0 {
            return Ok(None);
        }
        let number = name.strip_prefix(PROBE);
        if let Some(probe) = number.and_then(|number| probes.get(number.parse::<usize>().ok()?)) {
            return probe.run(&shared, &mut context).map(Some);
        }
        let constant = shared.variables.constant(name);
        let constant = constant.filter(|_| !context.scope().contains(name));
        constant
            .iter()
            .try_for_each(|own| shared.meter.copy(own, 1))?;
        Ok(constant)
    });
    AST::new(outside, functions)
}

/// Returns the parameters of all closures. The variables that they capture are among these.
fn captured(code: &AST) -> Vec<ImmutableString> {
    let closures = code.iter_fn_def().filter(|own| is_closure(own));
    closures
        .flat_map(|own| own.params.iter().cloned())
        .collect()
}

fn is_closure(function: &ScriptFuncDef) -> bool {
    function.name.starts_with("anon$")
}

impl Probe {
    fn run(
        &self,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Done<Dynamic> {
        let meter = &*shared.meter;
        let steps = &mut context.global_runtime_state_mut().num_operations;
        *steps = steps.saturating_sub(self.steps);
        meter.rewind_to(*steps);
        meter.position.set(self.position);
        match &self.count {
            Count::Body(body) => Err(body.run(shared, context)),
            _ => self.look(shared, context),
        }
    }

    /// Runs a probe that calls nothing. Its variables are not on the stack while functions call each other.
    #[inline(never)]
    fn look(
        &self,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Done<Dynamic> {
        let meter = &*shared.meter;
        if self.may_change_books {
            meter.books_changed_at.set(Some(self.position));
        }
        if let (true, Count::Read(path, _) | Count::Lookup(path)) = (self.is_guarded, &self.count)
            && path.root(context).is_some_and(Dynamic::is_read_only)
        {
            let error = EvalAltResult::ErrorAssignmentToConstant(String::new(), self.position);
            return Err(error.into());
        }
        let done = match &self.count {
            Count::Copy(path) => path.visit(context, &mut |value, is_whole| {
                if is_whole {
                    self.check(value, shared);
                }
                match is_whole || value.is_string() {
                    _ if value.is_int() => Ok(()),
                    true => meter.copy(value, 1),
                    false => meter.read(value, 1).map(drop),
                }
            }),
            Count::Read(path, times) => {
                path.visit(context, &mut |value, _| meter.read(value, *times).map(drop))
            }
            Count::Lookup(path) => path.visit(context, &mut |value, _| {
                if value.is_string() {
                    meter.copy(value, 1)
                } else {
                    Ok(())
                }
            }),
            Count::Result => {
                let value = context.scope_mut().get_mut(PROBE).map(take);
                let value = value.unwrap_or_default();
                self.check(&value, shared);
                meter.copy(&value, 1)?;
                Err(EvalAltResult::LoopBreak(true, value, self.position).into())
            }
            Count::Search(list, item) => return search(list, item, meter, context),
            Count::Capture(name, is_busy) => {
                let (variable, scope) = ((name, self.position), context.scope_mut());
                return shared.variables.capture(variable, *is_busy, scope, meter);
            }
            Count::Constant(name) => shared.variables.define(name, context.scope()),
            Count::Lend(name) => shared.variables.lend(name, context.this_ptr(), meter),
            Count::Body(_) => Ok(()),
        };
        done.map(|()| Dynamic::UNIT)
    }

    /// Warns if a value is an operand and `()`.
    #[inline]
    fn check(&self, value: &Dynamic, shared: &Shared) {
        if let Some(operand) = &self.operand
            && value.is_unit()
        {
            operand.warn(shared);
        }
    }
}

impl Operand {
    #[cold]
    fn warn(&self, shared: &Shared) {
        let warning = self.warning.get_or_init(|| {
            let tokens = Tokens::of(&shared.source);
            let (missing, position) = match &self.origin {
                Some((field, position)) if field.meant(&tokens).is_some() => (field, *position),
                _ => (&self.missing, self.position),
            };
            Mistake::new(place(position), &missing.sentence(&self.operator, &tokens))
        });
        let mut warnings = shared.meter.warnings.borrow_mut();
        if warnings.iter().all(|own| own.place != warning.place) {
            warnings.push(warning.clone());
        }
    }
}

/// Returns whether a list has a text; `()` for values of other types, which Rhai searches.
fn search(
    list: &Path,
    item: &Path,
    meter: &Meter,
    context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
) -> Done<Dynamic> {
    let (mut text, mut found) = (None, None);
    item.visit(context, &mut |value, is_whole| {
        let own = value.read_lock::<ImmutableString>().filter(|_| is_whole);
        text = own.map(|own| own.clone());
        Ok(())
    })?;
    list.visit(context, &mut |value, is_whole| {
        if let (Some(list), Some(text), true) = (value.read_lock::<Array>(), &text, is_whole) {
            meter.work(list.len() as u64 * (4 + text.len() as u64 / 64))?;
            found = Some(has_text(&list, text));
        }
        Ok(())
    })?;
    let steps = &mut context.global_runtime_state_mut().num_operations;
    *steps += SEARCH_STEPS * u64::from(found.is_some());
    Ok(found.map_or(Dynamic::UNIT, Dynamic::from_bool))
}

impl Body {
    /// Runs the function. Its result is an error, as that of `return` is.
    fn run(
        &self,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Box<EvalAltResult> {
        let meter = &*shared.meter;
        // All other arguments were counted where the function is called.
        for name in self.parameters.iter().filter(|_| self.is_curried) {
            if let Some(Err(error)) = context.scope().get(name).map(|own| meter.copy(own, 1)) {
                return error;
            }
        }
        if self.closure.is_some() {
            shared
                .variables
                .enter(&self.parameters, context.scope_mut());
        }
        let code = &(&self.code).into();
        let run = || match &self.closure {
            Some(name) => shared.variables.run(name, code, context),
            None => context.eval_expression_tree(code),
        };
        let error = match meter.nested(self.depth, run) {
            Ok(value) => return EvalAltResult::Return(value, Position::NONE).into(),
            Err(error) => error,
        };
        let position = error.position().or_else(meter.position.get());
        if error.is_system_exception() && meter.stopped_at.get().is_none() {
            meter.stopped_at.set(Some(position));
        } else if matches!(*error, EvalAltResult::Return(..)) {
            meter.position.set(position);
        }
        error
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

    /// Returns the path of a variable, of `this`, or of fields in them.
    fn of_fields(expr: &Expr) -> Option<Self> {
        let Expr::Dot(sides, ..) = expr else {
            return Self::of(expr);
        };
        let (mut path, mut rest) = (Self::of(&sides.lhs)?, &sides.rhs);
        loop {
            let (field, after) = match rest {
                Expr::Dot(sides, ..) => (&sides.lhs, Some(&sides.rhs)),
                last => (last, None),
            };
            let Expr::Property(field, _) = field else {
                return None;
            };
            path.fields.push(field.2.clone());
            let Some(after) = after else {
                return Some(path);
            };
            rest = after;
        }
    }

    /// Returns whether `this.books` is its value, inside it or around it.
    fn has_books(&self) -> bool {
        self.variable.is_none() && self.fields.first().is_none_or(|own| own == "books")
    }

    /// Calls `see` with the value, and with whether the path ends there: in `list.len` it goes on with a function.
    fn visit(&self, context: &EvalContext<'_, '_, '_, '_, '_, '_>, see: See<'_>) -> Done<()> {
        fn within(value: &Dynamic, fields: &[ImmutableString], see: See<'_>) -> Done<()> {
            let [field, rest @ ..] = fields else {
                return see(value, true);
            };
            match value.read_lock::<Map>() {
                Some(map) => within(map.get(field.as_str()).unwrap_or(&Dynamic::UNIT), rest, see),
                None => see(value, false),
            }
        }
        self.root(context)
            .map_or(Ok(()), |root| within(root, &self.fields, see))
    }

    fn root<'a>(&self, context: &'a EvalContext<'_, '_, '_, '_, '_, '_>) -> Option<&'a Dynamic> {
        match &self.variable {
            Some(name) => context.scope().get(name),
            None => context.this_ptr(),
        }
    }
}

type See<'a> = &'a mut dyn FnMut(&Dynamic, bool) -> Done<()>;

/// Returns what an expression is called if it is `()`, and its position.
fn missing(expr: &Expr) -> Option<(Missing, Position)> {
    let (mut last, mut is_index) = (expr, false);
    while let Expr::Dot(sides, flags, _) | Expr::Index(sides, flags, _) = last {
        is_index = matches!(last, Expr::Index(..));
        last = &sides.rhs;
        if is_index && flags.contains(ASTFlags::BREAK) {
            break;
        }
    }
    Some(match last {
        _ if is_index => (Missing::Other, expr.start_position()),
        Expr::Property(field, at) => (Missing::Field(field.2.to_string()), *at),
        Expr::Variable(variable, _, at) => (Missing::Variable(variable.1.to_string()), *at),
        Expr::MethodCall(_, at) => (Missing::Other, *at),
        Expr::FnCall(call, at) if call.op_token.is_none() => (Missing::Other, *at),
        _ => return None,
    })
}

/// Adds probes to the parts of a script.
struct Writer<'a> {
    /// The names that can only mean a function of the script.
    own: Vec<String>,
    /// Whether the script defines `contains`.
    has_own_search: bool,
    meter: &'a Meter,
    tokens: &'a Tokens<'a>,
    probes: Vec<Probe>,
    /// The nesting of the current part, and the deepest in its function.
    depth: u64,
    deepest: u64,
    /// The names of variables that may be shared cells.
    shared: Vec<ImmutableString>,
    /// Whether the next call gives a closure its captured variables.
    is_capturing: bool,
    /// Whether the closures in the current part get `this`, and whether the part is in a closure itself.
    lends_this: bool,
    is_in_closure: bool,
    /// The variables whose methods get the current part as an argument.
    busy: Vec<ImmutableString>,
    /// The fields to which the variables of the current function were set.
    origins: BTreeMap<ImmutableString, (Missing, Position)>,
}

impl Writer<'_> {
    /// Returns the name of a new probe.
    fn add(&mut self, count: Count, steps: u64, position: Position) -> String {
        self.probes.push(Probe {
            count,
            steps,
            position,
            operand: None,
            may_change_books: false,
            is_guarded: false,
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

    /// Notes whether the code after the latest probe may change `this.books`.
    fn changes_books(&mut self, may_change: bool) {
        if let Some(latest) = self.probes.last_mut() {
            latest.may_change_books = may_change;
        }
    }

    /// Returns whether a call is like `filter(|p| p != this.port)`. In `for_each`, and without parameters, `this` is the item.
    fn should_lend_this(&self, method: &str, position: Position) -> bool {
        let (tokens, start) = (self.tokens, self.tokens.at(place(position)) + 1);
        let arguments = || tokens.written(start..tokens.after(start).unwrap_or_default());
        tokens.text(start + 1) == "|"
            && method != "for_each"
            && !self.own.iter().any(|own| own == method)
            && arguments().contains("this")
    }

    /// Handles an operand.
    fn operand(&mut self, expr: &mut Expr, operator: &str) {
        let watched = missing(expr).filter(|_| NEED_VALUES.contains(&operator));
        let (is_path, count) = (Path::of_fields(expr).is_some(), self.probes.len());
        self.expression(expr);
        if let Some((missing, position)) = watched
            && let [.., outermost] = &mut self.probes[count..]
            && (is_path || matches!(outermost.count, Count::Result))
        {
            let origin = match &missing {
                Missing::Variable(name) => self.origins.get(name.as_str()).cloned(),
                _ => None,
            };
            outermost.operand = Some(Box::new(Operand {
                missing,
                position,
                origin,
                operator: operator.into(),
                warning: OnceCell::new(),
            }));
        }
    }

    /// Returns the list and the item of `item in list` or `list.contains(item)`, if both are paths.
    fn searched(&self, expr: &Expr) -> Option<(Path, Path)> {
        let is_search = |name: &str| name == "contains" && !self.has_own_search;
        match expr {
            Expr::FnCall(call, _) if is_search(&call.name) => match &call.args[..] {
                [list, item] => Path::of_fields(list).zip(Path::of_fields(item)),
                _ => None,
            },
            Expr::Dot(sides, ..) => {
                let (mut list, mut rest) = (Path::of(&sides.lhs)?, &sides.rhs);
                while let Expr::Dot(sides, ..) = rest {
                    let Expr::Property(field, _) = &sides.lhs else {
                        return None;
                    };
                    list.fields.push(field.2.clone());
                    rest = &sides.rhs;
                }
                let Expr::MethodCall(call, _) = rest else {
                    return None;
                };
                match &call.args[..] {
                    [item] if is_search(&call.name) => Some((list, Path::of_fields(item)?)),
                    _ => None,
                }
            }
            _ => None,
        }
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
        self.origins.clear();
        self.is_in_closure = is_closure(function);
        self.block(&mut body);
        let count = Count::Body(Body {
            code: Expr::Stmt(body.into()),
            depth: self.deepest + CALL_DEPTH,
            parameters: function.params.to_vec(),
            is_curried: has_curry,
            closure: is_closure(function).then(|| function.name.clone()),
        });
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
            Stmt::Var(parts, ..) => {
                let origin = missing(&parts.1).unwrap_or((Missing::Other, Position::NONE));
                writer.expression(&mut parts.1);
                writer.origins.insert(parts.0.name.clone(), origin);
            }
            // Rhai makes a closure with this statement and a call of `curry`.
            Stmt::Share(_) => {
                *statement = Stmt::Noop(statement.position());
                writer.is_capturing = true;
            }
            Stmt::Expr(expr) | Stmt::BreakLoop(Some(expr), ..) | Stmt::Return(Some(expr), ..) => {
                writer.expression(expr);
            }
            Stmt::Assignment(parts) => {
                let (operator, sides) = &mut **parts;
                let sign = operator.get_op_assignment_info().map_or("", |own| own.5);
                writer.operand(&mut sides.rhs, sign);
                let target = writer.target(&mut sides.lhs, operator.is_op_assignment());
                if let Some((count, has_books)) = target {
                    let is_of_this = matches!(&count, Count::Read(path, _) | Count::Lookup(path) if path.variable.is_none());
                    writer.before(&mut sides.rhs, count);
                    writer.changes_books(has_books);
                    let is_guarded = is_of_this || writer.is_in_closure;
                    writer.probes.last_mut().into_iter().for_each(|own| own.is_guarded = is_guarded);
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
            if let Some(closure) = constant.read_lock::<FnPtr>().filter(|_| self.lends_this) {
                return self.before(expr, Count::Lend(closure.fn_name().into()));
            }
            if self.meter.size(&constant).bytes > SMALL_BYTES {
                *expr = Expr::DynamicConstant(constant.into(), expr.position());
                self.after(expr);
            }
            return;
        }
        if let Some(path) = Path::of(expr) {
            return if path
                .variable
                .as_ref()
                .is_some_and(|own| self.shared.contains(own))
            {
                // This copies the value out of its cell.
                self.after(expr)
            } else {
                self.before(expr, Count::Copy(path))
            };
        }
        let searched = self.searched(expr);
        if self.parts(expr) {
            self.after(expr);
        }
        if let Some((list, item)) = searched {
            self.before(expr, Count::Search(list, item));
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
                let call = &mut **call;
                for part in &mut call.args {
                    self.deeper(2, |writer| writer.operand(part, &call.name));
                }
                false
            }
            Expr::FnCall(call, _) if take(&mut self.is_capturing) => {
                self.expression(&mut call.args[0]);
                for part in &mut call.args[1..] {
                    if let Expr::Variable(variable, _, at) = part {
                        let is_busy = self.busy.contains(&variable.1);
                        *part = self.probe(Count::Capture(variable.1.clone(), is_busy), 0, *at);
                    }
                }
                false
            }
            Expr::FnCall(call, _) => {
                // A variable in the first place is lent to the function, which may change it.
                let lent = call.args.first().and_then(Path::of);
                self.deeper(4, |writer| {
                    all(writer, 0, &mut call.args[usize::from(lent.is_some())..]);
                });
                let is_search = call.name == "contains";
                let is_small = SMALL_RESULTS.contains(&call.name.as_str());
                if let Some(path) = lent {
                    let has_books = path.has_books();
                    if is_search {
                        self.before(expr, Count::Read(path, 1))
                    } else {
                        self.before(expr, Count::Copy(path))
                    }
                    self.changes_books(has_books);
                }
                !is_small
            }
            Expr::Dot(..) | Expr::Index(..) => {
                let (path, links) = self.chain(expr);
                let is_field = |link: &Link| matches!(link, Link::Field(_));
                let Some(path) = path else { return true };
                let has_method = links.iter().any(|link| matches!(link, Link::Method(_)));
                let has_books = has_method && path.has_books();
                let count = match &links[..] {
                    [] => Count::Copy(path),
                    [Link::Index, rest @ ..] if rest.iter().all(is_field) => Count::Lookup(path),
                    [Link::Method(name)] if self.own.iter().any(|own| own == name) => return true,
                    _ => Count::Read(path, links.len() as u64),
                };
                self.before(expr, count);
                self.changes_books(has_books);
                match links.last() {
                    Some(Link::Method(name)) => !SMALL_RESULTS.contains(&name.as_str()),
                    last => last.is_some(),
                }
            }
            _ => false,
        }
    }

    /// Handles the left side of an assignment, which `is_read` too by `+=` and its like. Returns what is to be counted, and whether
    /// `this.books` may change.
    fn target(&mut self, target: &mut Expr, is_read: bool) -> Option<(Count, bool)> {
        if let Some(path) = Path::of(target) {
            let has_books = path.has_books();
            return (is_read || has_books).then_some((Count::Read(path, 1), has_books));
        }
        let (path, links) = self.chain(target);
        let mut path = path?;
        let has_books = path.has_books();
        if links.is_empty() {
            // Rhai measures the whole map after a field is set.
            path.fields.pop();
        }
        Some(if links == [Link::Index] && !is_read {
            (Count::Lookup(path), has_books)
        } else {
            (Count::Read(path, 1), has_books)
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
                (Some((false, _)), Expr::MethodCall(call, at)) => {
                    let outer = writer.busy.len();
                    let root = path.as_ref().and_then(|own: &Path| own.variable.clone());
                    writer.busy.extend(root);
                    let lends_this = writer.should_lend_this(&call.name, *at);
                    let lent_this = replace(&mut writer.lends_this, lends_this);
                    call.args.iter_mut().for_each(|own| writer.expression(own));
                    writer.lends_this = lent_this;
                    writer.busy.truncate(outer);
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
