//! Adds the probes to the syntax tree of a script.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::mem::{replace, take};
use std::rc::Rc;

use rhai::{
    AST, ASTFlags, ASTNode, BinaryExpr, Dynamic, Engine, Expr, FlowControl, FnCallExpr, FnPtr,
    Ident, ImmutableString, Module, OpAssignment, Position, ScriptFuncDef, Stmt, StmtBlock,
};

use super::path::{CHAIN_DEPTH, Link, Path, split};
use super::{
    Answer, Body, BooksWrite, EntryPoint, Named, Operand, PROBE, Probe, Probed, Shared, Task,
};
use crate::base::sort;
use crate::protocol::script::engine::meter::Meter;
use crate::protocol::script::engine::tokens::Tokens;
use crate::protocol::script::engine::warnings::Missing;
use crate::protocol::script::engine::{CLOSURE, Mistake, place};

/// The size up to which a constant costs no more than its step.
const SMALL_BYTES: u64 = 200;
/// The stack that a call of a function takes, in levels of nesting.
const CALL_DEPTH: u64 = 4;
/// The functions whose results are small. If a script defines one of these itself, its result is counted inside it.
const SMALL_RESULTS: [&str; 10] = [
    "send", "wake", "print", "push", "contains", "len", "is_empty", "new_id", "now", "random",
];
/// The methods that do not look inside the items of a list or a map, or that count that themselves: those that only read, and the others.
const SHALLOW_READS: [&str; 6] = ["len", "is_empty", "contains", "get", "keys", "values"];
const SHALLOW_WRITES: [&str; 5] = ["push", "pop", "shift", "remove", "set"];
/// The operators that are no test for `()`, and have no use for it.
const NEED_VALUES: [&str; 9] = ["<", ">", "<=", ">=", "+", "-", "*", "/", "%"];
const COMPARISONS: [&str; 6] = ["==", "!=", "<", ">", "<=", ">="];

/// The index of a probe.
type ProbeId = usize;

/// Returns a script with probes, and those probes in the order of their numbers.
pub(super) fn write(
    code: &AST,
    tokens: &Tokens<'_>,
    shared: &Shared,
) -> Result<(Probed, Vec<Probe>), Mistake> {
    let closures = numbered_closures(code);
    let mut writer = Writer {
        defined: code
            .iter_fn_def()
            .map(|function| function.name.clone())
            .collect(),
        capturable: closures
            .values()
            .flat_map(|closure| closure.params.iter().cloned())
            .collect(),
        closures,
        has_curry: shared.source.contains("curry"),
        meter: &shared.meter,
        tokens,
        probes: Vec::new(),
        depth: 0,
        deepest: 0,
        is_capturing: false,
        lends_this: false,
        is_in_closure: false,
        busy: Vec::new(),
        origins: BTreeMap::new(),
        unknown_syntax: None,
    };
    let (mut functions, mut entry_points) = (Module::new(), Vec::new());
    for function in code.iter_fn_def() {
        let (function, entry_point) = writer.function(function);
        entry_points.extend(function.this_type.is_none().then_some(entry_point));
        functions.set_script_fn(function);
    }
    let code = AST::new(writer.top_level(code.statements()), functions);
    match writer.unknown_syntax {
        Some(position) => Err(Mistake::new(
            place(position),
            "scripts cannot use this part of Rhai",
        )),
        None => Ok((Probed { code, entry_points }, writer.probes)),
    }
}

/// Returns the closures, renamed by their order in the text, by Rhai's names for them. Those are hashes that differ between targets, and
/// a script can print them.
fn numbered_closures(code: &AST) -> BTreeMap<ImmutableString, ScriptFuncDef> {
    let closures = code
        .iter_fn_def()
        .filter(|function| function.name.starts_with(CLOSURE));
    let mut closures: Vec<&ScriptFuncDef> = closures.map(|closure| &**closure).collect();
    sort::sort_by_key(&mut closures, |closure| closure.body.start_position());
    let renamed = |(closure, number): (&ScriptFuncDef, u32)| {
        let name = format!("{CLOSURE}{number}").into();
        (
            closure.name.clone(),
            ScriptFuncDef {
                name,
                ..closure.clone()
            },
        )
    };
    closures.into_iter().zip(1..).map(renamed).collect()
}

/// Returns what an expression is called if it is `()`.
fn named(expr: &Expr) -> Option<Named> {
    let start = expr.start_position();
    let (mut last, mut is_index) = (expr, false);
    while let Expr::Dot(sides, flags, _) | Expr::Index(sides, flags, _) = last {
        is_index = matches!(last, Expr::Index(..));
        last = &sides.rhs;
        if is_index && flags.contains(ASTFlags::BREAK) {
            break;
        }
    }
    let (missing, position) = match last {
        _ if is_index => (Missing::Other, start),
        Expr::Property(field, at) => (Missing::Field(field.2.to_string()), *at),
        Expr::Variable(variable, _, at) => (Missing::Variable(variable.1.to_string()), *at),
        Expr::MethodCall(_, at) => (Missing::Other, *at),
        Expr::FnCall(call, at) if call.op_token.is_none() => (Missing::Other, *at),
        _ => return None,
    };
    Some(Named { missing, position })
}

/// A chain whose indices and arguments have their probes.
struct Chain {
    /// Its root with the fields that follow, if the root is a variable or `this`.
    path: Option<Path>,
    /// The links after those.
    rest: Vec<ChainLink>,
}

enum ChainLink {
    Field,
    /// An index, with the probe that sees its value.
    Index(Option<ProbeId>),
    Method(ImmutableString),
}

impl Chain {
    /// Returns whether the rest is an index with nothing but fields after it.
    fn is_lookup(&self) -> bool {
        matches!(&self.rest[..], [ChainLink::Index(_), fields @ ..] if fields.iter().all(|link| matches!(link, ChainLink::Field)))
    }
}

struct Writer<'a> {
    /// The names of the script's functions.
    defined: Vec<ImmutableString>,
    /// The parameters of all closures. The variables that they capture are among these, and may be shared cells.
    capturable: Vec<ImmutableString>,
    /// See [`numbered_closures`].
    closures: BTreeMap<ImmutableString, ScriptFuncDef>,
    has_curry: bool,
    meter: &'a Meter,
    tokens: &'a Tokens<'a>,
    probes: Vec<Probe>,
    /// The nesting of the current part, and the deepest in its function.
    depth: u64,
    deepest: u64,
    /// Whether the next call gives a closure its captured variables.
    is_capturing: bool,
    /// Whether the closures in the current part get `this`, and whether the part is in a closure itself.
    lends_this: bool,
    is_in_closure: bool,
    /// The variables whose methods get the current part as an argument.
    busy: Vec<ImmutableString>,
    /// The fields to which the variables of the current function were set.
    origins: BTreeMap<ImmutableString, Option<Named>>,
    /// The position of a statement or an expression of an unknown kind. Whatever it contains would run without probes.
    unknown_syntax: Option<Position>,
}

impl Writer<'_> {
    // -- probes --

    /// Returns a new probe, and the expression that runs it.
    fn new_probe(&mut self, task: Task, steps: u64, position: Position) -> (ProbeId, Expr) {
        let id = self.probes.len();
        self.probes.push(Probe {
            task,
            steps,
            position,
            operand: None,
            answer: None,
            books_write: None,
            is_guarded: false,
        });
        (
            id,
            Expr::Variable(
                Box::new((None, format!("{PROBE}{id}").into())),
                None,
                position,
            ),
        )
    }

    /// Puts a probe before an expression.
    fn probe_before(&mut self, expr: &mut Expr, task: Task) -> ProbeId {
        let position = expr.position();
        let (id, probe) = self.new_probe(task, 2, expr.start_position());
        *expr = Expr::Coalesce(
            Box::new([probe, take(expr)].into_iter().collect()),
            position,
        );
        id
    }

    /// Puts a probe after an expression, which counts its result.
    fn probe_after(&mut self, expr: &mut Expr) -> ProbeId {
        let (name, pos) = (PROBE.into(), expr.position());
        let result = Box::new((Ident { name, pos }, take(expr), None));
        let (id, probe) = self.new_probe(Task::Result, 5, pos);
        let once = FlowControl {
            expr: Expr::Unit(pos),
            body: StmtBlock::new([Stmt::Expr(probe.into())], pos, pos),
            branch: StmtBlock::NONE,
        };
        let both = [
            Stmt::Var(result, ASTFlags::empty(), pos),
            Stmt::While(once.into(), pos),
        ];
        *expr = Expr::Stmt(StmtBlock::new(both, pos, pos).into());
        id
    }

    /// Lets a probe answer, if it copies a path and an answer saves work.
    fn allow_answer(&mut self, id: Option<ProbeId>, answer: Answer) {
        if let Some(probe) = id.map(|id| &mut self.probes[id])
            && matches!(&probe.task, Task::Copy(path) if !path.is_root() || answer == Answer::Presence)
        {
            probe.answer = Some(answer);
        }
    }

    /// Writes a part that takes so many more levels of the stack.
    fn write_deeper<T>(&mut self, levels: u64, write: impl FnOnce(&mut Self) -> T) -> T {
        self.depth += levels;
        self.deepest = self.deepest.max(self.depth);
        let written = write(self);
        self.depth -= levels;
        written
    }

    fn is_defined(&self, function: &str) -> bool {
        self.defined.iter().any(|name| name == function)
    }

    /// Returns whether a name can only mean a function of the script.
    fn is_only_defined(&self, function: &str) -> bool {
        self.is_defined(function) && !self.meter.is_built_in(function)
    }

    // -- statements --

    /// Returns the statements outside all functions, with probes.
    fn top_level(&mut self, statements: &[Stmt]) -> Vec<Stmt> {
        self.is_in_closure = false;
        let mut probed = Vec::new();
        for mut statement in statements.iter().cloned() {
            self.statement(&mut statement);
            let definition = match &statement {
                Stmt::Var(parts, flags, at) if flags.contains(ASTFlags::CONSTANT) => {
                    Some(self.new_probe(Task::Define(parts.0.name.clone()), 2, *at))
                }
                _ => None,
            };
            probed.push(statement);
            probed.extend(definition.map(|(_, probe)| Stmt::Expr(probe.into())));
        }
        probed
    }

    /// Returns a function whose body is a probe, which runs the real body with its probes.
    fn function(&mut self, function: &Rc<ScriptFuncDef>) -> (ScriptFuncDef, EntryPoint) {
        let mut body = body_of(function);
        let closure = self
            .closures
            .get(&function.name)
            .map(|closure| closure.name.clone());
        // Rhai takes no step to call an empty function.
        let steps = 2 + u64::from(body.is_empty());
        (self.deepest, self.is_in_closure) = (0, closure.is_some());
        self.origins.clear();
        self.block(&mut body);
        let name = closure.clone().unwrap_or_else(|| function.name.clone());
        let parameters = function.params.to_vec();
        let task = Task::Body(Body {
            code: Expr::Stmt(body.into()),
            depth: self.deepest + CALL_DEPTH,
            parameters: parameters.clone(),
            is_curried: self.has_curry,
            closure,
        });
        let (id, probe) = self.new_probe(task, steps, function.body.start_position());
        let stub = Engine::new_raw().compile(format!("fn f() {{ {PROBE}{id} }}"));
        let stub = stub.expect("BUG: a probe is no expression");
        let stub = stub.iter_fn_def().next().expect("BUG: a function is lost");
        let probed = ScriptFuncDef {
            name: name.clone(),
            body: stub.body.clone(),
            ..(**function).clone()
        };
        (
            probed,
            EntryPoint {
                name,
                parameters,
                probe,
            },
        )
    }

    fn block(&mut self, block: &mut StmtBlock) {
        for statement in block.statements_mut() {
            self.statement(statement);
        }
    }

    fn branches(&mut self, flow: &mut FlowControl) {
        self.block(&mut flow.body);
        self.block(&mut flow.branch);
    }

    #[deny(
        clippy::wildcard_enum_match_arm,
        reason = "a new kind of statement needs its probes"
    )]
    fn statement(&mut self, statement: &mut Stmt) {
        self.write_deeper(2, |writer| match statement {
            Stmt::If(flow, _) | Stmt::While(flow, _) | Stmt::Do(flow, ..) => {
                writer.expression(&mut flow.expr);
                writer.branches(flow);
            }
            Stmt::For(parts, _) => {
                writer.loop_items(&mut parts.2.expr);
                writer.branches(&mut parts.2);
            }
            Stmt::TryCatch(flow, _) => writer.branches(flow),
            Stmt::Block(block) => writer.block(block),
            Stmt::Switch(parts, _) => {
                writer.expression(&mut parts.0);
                for case in &mut parts.1.expressions {
                    writer.expression(&mut case.lhs);
                    writer.expression(&mut case.rhs);
                }
            }
            Stmt::Var(parts, ..) => {
                let origin = named(&parts.1);
                let probe = writer.expression(&mut parts.1);
                writer.allow_answer(probe, Answer::Value);
                writer.origins.insert(parts.0.name.clone(), origin);
            }
            // Rhai makes a closure with this statement and a call of `curry`.
            Stmt::Share(_) => {
                *statement = Stmt::Noop(statement.position());
                writer.is_capturing = true;
            }
            Stmt::Expr(expr) => {
                writer.expression(expr);
            }
            Stmt::BreakLoop(value, ..) | Stmt::Return(value, ..) => {
                writer.write_nested(0, value.as_deref_mut());
            }
            Stmt::Assignment(parts) => {
                let (operator, sides) = &mut **parts;
                writer.assignment(operator, sides);
            }
            Stmt::FnCall(call, position) => {
                *statement = writer.call_statement(Expr::FnCall(call.clone(), *position));
            }
            Stmt::Noop(_) => {}
            _ => writer.unknown_syntax = Some(statement.position()),
        });
    }

    /// Returns the statement for a call, with probes.
    fn call_statement(&mut self, mut call: Expr) -> Stmt {
        self.expression(&mut call);
        if let Expr::FnCall(call, position) = call {
            return Stmt::FnCall(call, position);
        }
        // A statement that is any other expression takes one more step.
        if let Some(outermost) = self.probes.last_mut() {
            outermost.steps += 1;
        }
        Stmt::Expr(call.into())
    }

    fn assignment(&mut self, operator: &OpAssignment, sides: &mut BinaryExpr) {
        let sign = operator.get_op_assignment_info().map_or("", |info| info.5);
        self.operand(&mut sides.rhs, sign);
        let chain = self.chain(&mut sides.lhs);
        let is_lookup = chain.rest.is_empty() || chain.is_lookup();
        let Some(path) = chain.path else { return };
        let mut books_write = path.overlaps_books().then_some(BooksWrite::AnyRow);
        if path.is_root()
            && chain.rest.is_empty()
            && !operator.is_op_assignment()
            && books_write.is_none()
        {
            return;
        }
        if let [ChainLink::Index(Some(key)), ..] = chain.rest[..]
            && path.is_books()
        {
            (self.probes[key].books_write, books_write) = (Some(BooksWrite::RowOfKey), None);
        }
        let is_guarded = path.variable.is_none() || self.is_in_closure;
        let task = if is_lookup {
            Task::Lookup(path)
        } else {
            Task::Read(path, 1)
        };
        let id = self.probe_before(&mut sides.rhs, task);
        (self.probes[id].books_write, self.probes[id].is_guarded) = (books_write, is_guarded);
    }

    /// Handles the items of a `for`. A stream of characters ends with the loop, and counting it would assume the longest.
    fn loop_items(&mut self, expr: &mut Expr) {
        if matches!(split(expr).1.last(), Some(Link::Method(call, _)) if call.name == "chars") {
            self.parts(expr);
        } else {
            self.expression(expr);
        }
    }

    // -- expressions --

    /// Handles an expression. Returns the probe that sees its value, if one does.
    fn expression(&mut self, expr: &mut Expr) -> Option<ProbeId> {
        if let Some(constant) = expr.get_literal_value(None) {
            return self.literal(expr, constant);
        }
        if let Some(path) = Path::of(expr) {
            self.write_deeper(path.depth(), |_| ());
            let may_be_cell = path.is_root()
                && path
                    .variable
                    .as_ref()
                    .is_some_and(|name| self.capturable.contains(name));
            // The probe after it copies the value out of its cell.
            return Some(if may_be_cell {
                self.probe_after(expr)
            } else {
                self.probe_before(expr, Task::Copy(path))
            });
        }
        let search = self.search_in(expr);
        let probe = self.parts(expr).then(|| self.probe_after(expr));
        if let Some(search) = search {
            self.probe_before(expr, search);
        }
        probe
    }

    fn literal(&mut self, expr: &mut Expr, mut constant: Dynamic) -> Option<ProbeId> {
        let mut has_closure = false;
        constant.deep_scan(|part| {
            let closure = part
                .read_lock::<FnPtr>()
                .and_then(|pointer| self.closures.get(pointer.fn_name()));
            if let Some(closure) = closure {
                (*part, has_closure) = (FnPtr::from(closure.clone()).into(), true);
            }
        });
        let lent_to = constant
            .read_lock::<FnPtr>()
            .filter(|_| self.lends_this)
            .map(|closure| closure.fn_name().into());
        let is_large = self.meter.size(&constant).bytes > SMALL_BYTES;
        if has_closure || is_large {
            *expr = Expr::DynamicConstant(constant.into(), expr.position());
        }
        if let Some(closure) = lent_to {
            self.probe_before(expr, Task::LendThis(closure));
            return None;
        }
        is_large.then(|| self.probe_after(expr))
    }

    /// Returns the search of `item in list` or `list.contains(item)`, if both are paths.
    fn search_in(&self, expr: &mut Expr) -> Option<Task> {
        let is_search = |call: &FnCallExpr| call.name == "contains" && !self.is_defined("contains");
        let (root, mut links) = split(expr);
        let (container, item) = match (root, &mut links[..]) {
            (Expr::FnCall(call, _), []) if is_search(call) => {
                let [container, item] = &mut call.args[..] else {
                    return None;
                };
                (Path::of(container)?, Path::of(item)?)
            }
            (root, [keys @ .., Link::Method(call, _)]) if is_search(call) => {
                let [item] = &mut call.args[..] else {
                    return None;
                };
                (Path::of_root(root)?.along(keys)?, Path::of(item)?)
            }
            _ => return None,
        };
        Some(Task::Search { container, item })
    }

    /// Handles an operand. Returns the probe that sees its value, if one does.
    fn operand(&mut self, expr: &mut Expr, operator: &str) -> Option<ProbeId> {
        let named = named(expr).filter(|_| NEED_VALUES.contains(&operator));
        let id = self.expression(expr)?;
        if let Some(named) = named {
            let origin = match &named.missing {
                Missing::Variable(name) => self.origins.get(name.as_str()).cloned().flatten(),
                _ => None,
            };
            let (operator, warning) = (operator.into(), OnceCell::new());
            self.probes[id].operand = Some(Box::new(Operand {
                named,
                origin,
                operator,
                warning,
            }));
        }
        Some(id)
    }

    /// Handles expressions that are nested so many levels deeper.
    fn write_nested<'e>(&mut self, levels: u64, exprs: impl IntoIterator<Item = &'e mut Expr>) {
        for expr in exprs {
            self.write_deeper(levels, |writer| writer.expression(expr));
        }
    }

    /// Handles the parts of an expression. Returns whether its result is still to be counted.
    #[deny(
        clippy::wildcard_enum_match_arm,
        reason = "a new kind of expression needs its probes"
    )]
    fn parts(&mut self, expr: &mut Expr) -> bool {
        match expr {
            Expr::And(parts, _) | Expr::Or(parts, _) | Expr::Coalesce(parts, _) => {
                self.write_nested(1, parts.iter_mut());
            }
            Expr::Stmt(block) => self.write_deeper(1, |writer| writer.block(block)),
            Expr::Array(parts, _) | Expr::InterpolatedString(parts, _) => {
                self.write_nested(3, parts.iter_mut());
                return true;
            }
            Expr::Map(parts, _) => {
                self.write_nested(3, parts.0.iter_mut().map(|(_, value)| value));
                return true;
            }
            Expr::FnCall(call, _) if call.op_token.is_some() => self.operation(call),
            Expr::FnCall(call, _) if take(&mut self.is_capturing) => self.capture(call),
            Expr::FnCall(..) => return self.function_call(expr),
            Expr::Dot(..) | Expr::Index(..) => return self.chain_value(expr),
            Expr::DynamicConstant(..)
            | Expr::BoolConstant(..)
            | Expr::IntegerConstant(..)
            | Expr::CharConstant(..)
            | Expr::StringConstant(..)
            | Expr::Unit(_)
            | Expr::Variable(..)
            | Expr::ThisPtr(_) => {}
            // The first two are only links of a chain, and the engine has no custom syntax.
            Expr::Property(..) | Expr::MethodCall(..) | Expr::Custom(..) => {
                self.unknown_syntax = Some(expr.position());
            }
            _ => self.unknown_syntax = Some(expr.start_position()),
        }
        false
    }

    /// Handles the operands of an operator.
    fn operation(&mut self, call: &mut FnCallExpr) {
        let operator = call.name.as_str();
        let has_unit = call.args.iter().any(Expr::is_unit);
        let answer = if has_unit && matches!(operator, "==" | "!=") {
            Answer::Presence
        } else {
            Answer::Scalar
        };
        for operand in &mut call.args {
            let probe = self.write_deeper(2, |writer| writer.operand(operand, operator));
            self.allow_answer(probe.filter(|_| COMPARISONS.contains(&operator)), answer);
        }
    }

    /// Handles the call of `curry` that gives a closure its captured variables.
    fn capture(&mut self, call: &mut FnCallExpr) {
        self.expression(&mut call.args[0]);
        for argument in &mut call.args[1..] {
            if let Expr::Variable(variable, _, at) = argument {
                let (name, is_busy) = (variable.1.clone(), self.busy.contains(&variable.1));
                (_, *argument) = self.new_probe(Task::Capture { name, is_busy }, 0, *at);
            }
        }
    }

    /// Handles a call like `f(a, b)`. Returns whether its result is still to be counted.
    fn function_call(&mut self, expr: &mut Expr) -> bool {
        let Expr::FnCall(call, _) = expr else {
            return true;
        };
        // A variable in the first place is lent to the function, which may change it.
        let (name, lent) = (call.name.clone(), call.args.first().and_then(Path::of_root));
        let copied = &mut call.args[usize::from(lent.is_some())..];
        self.write_deeper(CALL_DEPTH, |writer| writer.write_nested(0, copied));
        if let Some(path) = lent {
            let books_write = path.overlaps_books().then_some(BooksWrite::AnyRow);
            let is_search = name == "contains" && !self.is_defined(&name);
            let task = if is_search {
                Task::ShallowMethod(path, name.clone())
            } else {
                Task::Copy(path)
            };
            let id = self.probe_before(expr, task);
            self.probes[id].books_write = books_write;
        }
        !SMALL_RESULTS.contains(&name.as_str())
    }

    /// Handles a chain that is no path. Returns whether its result is still to be counted.
    fn chain_value(&mut self, expr: &mut Expr) -> bool {
        let chain = self.chain(expr);
        let is_lookup = chain.is_lookup();
        let Some(path) = chain.path else { return true };
        let only_reads = |name: &str| SHALLOW_READS.contains(&name) && !self.is_defined(name);
        let may_write =
            |link: &ChainLink| matches!(link, ChainLink::Method(name) if !only_reads(name));
        let books_write = (path.overlaps_books() && chain.rest.iter().any(may_write))
            .then_some(BooksWrite::AnyRow);
        let is_shallow =
            |name: &str| SHALLOW_READS.contains(&name) || SHALLOW_WRITES.contains(&name);
        let task = match &chain.rest[..] {
            _ if is_lookup => Task::Lookup(path),
            // The function has probes of its own. But they would take a part of `this.books` for `this`.
            [ChainLink::Method(name)]
                if self.is_only_defined(name) && (path.is_root() || books_write.is_none()) =>
            {
                return true;
            }
            [ChainLink::Method(name)] if is_shallow(name) => {
                Task::ShallowMethod(path, name.clone())
            }
            links => Task::Read(path, links.len() as u64),
        };
        let id = self.probe_before(expr, task);
        self.probes[id].books_write = books_write;
        !matches!(chain.rest.last(), Some(ChainLink::Method(name)) if SMALL_RESULTS.contains(&name.as_str()))
    }

    /// Handles the root, the indices and the arguments of a chain.
    fn chain(&mut self, expr: &mut Expr) -> Chain {
        let (root, links) = split(expr);
        let mut chain = Chain {
            path: Path::of_root(root),
            rest: Vec::new(),
        };
        if chain.path.is_none() {
            self.write_nested(CHAIN_DEPTH, [root]);
        }
        let variable = chain.path.as_ref().and_then(|path| path.variable.clone());
        for (link, depth) in links.into_iter().zip(CHAIN_DEPTH..) {
            self.write_deeper(depth, |writer| match (link, &mut chain.path) {
                (Link::Field(name), Some(path)) if chain.rest.is_empty() => path.push_field(name),
                (Link::Field(_), _) => chain.rest.push(ChainLink::Field),
                (Link::Index(index), _) => {
                    chain.rest.push(ChainLink::Index(writer.expression(index)));
                }
                (Link::Method(call, position), _) => {
                    writer.method_arguments(call, position, variable.clone());
                    chain.rest.push(ChainLink::Method(call.name.clone()));
                }
            });
        }
        chain
    }

    /// Handles the arguments of a method, which may belong to a part of a variable.
    fn method_arguments(
        &mut self,
        call: &mut FnCallExpr,
        position: Position,
        variable: Option<ImmutableString>,
    ) {
        let outer_busy = self.busy.len();
        self.busy.extend(variable);
        let lends_this = self.should_lend_this(&call.name, position);
        let outer_lends_this = replace(&mut self.lends_this, lends_this);
        self.write_nested(0, call.args.iter_mut());
        self.lends_this = outer_lends_this;
        self.busy.truncate(outer_busy);
    }

    /// Returns whether a call is like `filter(|p| p != this.port)`. In `for_each`, and without parameters, `this` is the item.
    fn should_lend_this(&self, method: &str, position: Position) -> bool {
        let (tokens, start) = (self.tokens, self.tokens.at(place(position)) + 1);
        let arguments = || tokens.written(start..tokens.after(start).unwrap_or_default());
        tokens.text(start + 1) == "|"
            && method != "for_each"
            && !self.is_only_defined(method)
            && arguments().contains("this")
    }
}

/// Returns the statements of a function, which Rhai shows only to a walk through a tree.
fn body_of(function: &Rc<ScriptFuncDef>) -> StmtBlock {
    let mut alone = Module::new();
    alone.set_script_fn(Rc::clone(function));
    let mut body = StmtBlock::NONE;
    AST::new([], alone).walk(&mut |path| {
        if let [ASTNode::Stmt(statement)] = path {
            body.statements_mut().push((*statement).clone());
        }
        true
    });
    body
}
