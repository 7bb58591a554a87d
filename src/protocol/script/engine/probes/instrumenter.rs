//! Adds the probes to the syntax tree of a script.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::mem::{replace, take};
use std::rc::Rc;

use rhai::{
    AST, ASTFlags, ASTNode, BinaryExpr, Dynamic, Engine, Expr, FlowControl, FnCallExpr, FnPtr,
    Ident, ImmutableString, Module, OpAssignment, Position, ScriptFuncDef, Stmt, StmtBlock,
};

use super::comparison::Comparison;
use super::path::{CHAIN_STACK_LEVELS, ChainLink, Path, field_name, split_chain};
use super::reach::Reach;
use super::{
    BooksWrite, EntryPoint, FunctionBody, OperandDescription, PROBE_PREFIX, Probe, ProbeAction,
    ProbeEnvironment, ProbedScript, Shortcut, WatchedOperand,
};
use crate::base::sort;
use crate::protocol::script::engine::INVARIANT_FUNCTION;
use crate::protocol::script::engine::judge::comparisons::is_ordering;
use crate::protocol::script::engine::meter::Meter;
use crate::protocol::script::language::CLOSURE_PREFIX;
use crate::protocol::script::mistake::{Diagnostic, to_place};
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor::MissingValue;

mod tracing;

/// The size up to which a constant costs no more than its step.
const FREE_LITERAL_BYTES_MAX: u64 = 200;
/// The stack that a call of a function takes, in levels of nesting.
const CALL_STACK_LEVELS: u64 = 4;
/// The functions whose results are small. If a script defines one of these itself, its result is charged inside it.
const SMALL_RESULT_FUNCTIONS: [&str; 10] = [
    "send", "wake", "print", "push", "contains", "len", "is_empty", "new_id", "now", "random",
];
/// The methods that only read a list or a map, and either do not look inside its items or charge for that themselves.
const SHALLOW_READ_METHODS: [&str; 8] = [
    "len", "is_empty", "contains", "includes", "has", "get", "keys", "values",
];
/// The methods of that kind that change the list or the map.
const SHALLOW_WRITE_METHODS: [&str; 7] = ["push", "pop", "shift", "remove", "set", "add", "update"];
/// The operators for which an operand that is `()` is a mistake.
const OPERATORS_THAT_WARN_OF_UNIT: [&str; 9] = ["<", ">", "<=", ">=", "+", "-", "*", "/", "%"];
const COMPARISON_OPERATORS: [&str; 6] = ["==", "!=", "<", ">", "<=", ">="];

/// The steps that Rhai counts for a probe that stands before an expression, as a statement, or as the body of a function.
const PROBE_STEPS: u64 = 2;
/// The same for a probe after an expression, with its block and its loop.
const RESULT_PROBE_STEPS: u64 = 5;
/// The stack that a statement takes, in levels of nesting.
const STATEMENT_STACK_LEVELS: u64 = 2;
/// The same for an operator.
const OPERATOR_STACK_LEVELS: u64 = 2;
/// The same for a list, a map or a text in backquotes.
const COLLECTION_STACK_LEVELS: u64 = 3;

/// The index of a probe.
type ProbeId = usize;

/// Returns a script with probes added, and those probes in the order of their IDs.
pub(super) fn instrument(
    code: &AST,
    tokens: &Tokens<'_>,
    environment: &ProbeEnvironment,
) -> Result<(ProbedScript, Vec<Probe>), Diagnostic> {
    let closures = numbered_closures(code);
    let mut instrumenter = Instrumenter {
        script_function_names: code
            .iter_fn_def()
            .map(|function| function.name.clone())
            .collect(),
        closure_parameters: closures
            .values()
            .flat_map(|closure| closure.params.iter().cloned())
            .collect(),
        closures,
        may_curry: environment.source.contains("curry"),
        meter: &environment.meter,
        tokens,
        traced_lines: environment
            .recorder
            .as_ref()
            .map(|_| tokens.logical_lines()),
        reach: None,
        probes: Vec::new(),
        stack_levels: 0,
        deepest_stack_levels: 0,
        next_call_captures: false,
        closures_get_this: false,
        is_in_closure: false,
        method_receivers: Vec::new(),
        initializers: BTreeMap::new(),
        unknown_syntax_position: None,
    };
    let mut functions = Module::new();
    let mut entry_points = Vec::new();
    for function in code.iter_fn_def() {
        // In a right script, the complaints of the invariant never run.
        instrumenter.reach = environment
            .reach
            .as_deref()
            .filter(|_| function.name != INVARIANT_FUNCTION);
        let (function, entry_point) = instrumenter.visit_function(function);
        entry_points.extend(function.this_type.is_none().then_some(entry_point));
        functions.set_script_fn(function);
    }
    instrumenter.reach = None;
    let code = AST::new(instrumenter.visit_top_level(code.statements()), functions);
    match instrumenter.unknown_syntax_position {
        Some(position) => Err(Diagnostic::new(
            to_place(position),
            "scripts cannot use this part of Rhai",
        )),
        None => Ok((ProbedScript { code, entry_points }, instrumenter.probes)),
    }
}

/// Returns the closures by Rhai's names for them, each renamed to its number in the text. Rhai's names are hashes that differ between
/// targets, and a script can print them.
fn numbered_closures(code: &AST) -> BTreeMap<ImmutableString, ScriptFuncDef> {
    let closures = code
        .iter_fn_def()
        .filter(|function| function.name.starts_with(CLOSURE_PREFIX));
    let mut closures: Vec<&ScriptFuncDef> = closures.map(|closure| &**closure).collect();
    sort::sort_by_key(&mut closures, |closure| closure.body.start_position());
    let rename = |(closure, number): (&ScriptFuncDef, u32)| {
        let name = format!("{CLOSURE_PREFIX}{number}").into();
        (
            closure.name.clone(),
            ScriptFuncDef {
                name,
                ..closure.clone()
            },
        )
    };
    closures.into_iter().zip(1..).map(rename).collect()
}

/// Returns how a warning names an expression if its value is `()`; `None` for literals and operators.
fn describe_operand(expr: &Expr) -> Option<OperandDescription> {
    let start = expr.start_position();
    let mut last_link = expr;
    let mut is_index = false;
    while let Expr::Dot(sides, flags, _) | Expr::Index(sides, flags, _) = last_link {
        is_index = matches!(last_link, Expr::Index(..));
        last_link = &sides.rhs;
        if is_index && flags.contains(ASTFlags::BREAK) {
            break;
        }
    }
    let (missing, position) = match last_link {
        _ if is_index => (MissingValue::Other, start),
        Expr::Property(property, position) => (
            MissingValue::Field(field_name(property).to_string()),
            *position,
        ),
        Expr::Variable(variable, _, position) => {
            let (_, name) = &**variable;
            (MissingValue::Variable(name.to_string()), *position)
        }
        Expr::MethodCall(_, position) => (MissingValue::Other, *position),
        Expr::FnCall(call, position) if call.op_token.is_none() => (MissingValue::Other, *position),
        _ => return None,
    };
    Some(OperandDescription { missing, position })
}

/// A chain whose indices and arguments have their probes.
struct VisitedChain {
    /// Its root with the fields that follow, if the root is a variable or `this`.
    path: Option<Path>,
    /// The links after its path.
    later_links: Vec<VisitedLink>,
}

/// A link of a [`VisitedChain`] after its path.
enum VisitedLink {
    Field,
    /// An index, with the probe that sees its value.
    Index(Option<ProbeId>),
    Method(ImmutableString),
}

impl VisitedChain {
    /// Returns whether the links after its path are an index with nothing but fields after it.
    fn is_lookup(&self) -> bool {
        let [VisitedLink::Index(_), after_index @ ..] = &self.later_links[..] else {
            return false;
        };
        after_index
            .iter()
            .all(|link| matches!(link, VisitedLink::Field))
    }
}

/// Walks through the syntax tree of a script and adds the probes.
struct Instrumenter<'a> {
    /// The names of the script's functions.
    script_function_names: Vec<ImmutableString>,
    /// The parameters of all closures. The variables that they capture are among these, and may be shared cells.
    closure_parameters: Vec<ImmutableString>,
    /// See [`numbered_closures`].
    closures: BTreeMap<ImmutableString, ScriptFuncDef>,
    /// Whether the script may curry functions.
    may_curry: bool,
    meter: &'a Meter,
    tokens: &'a Tokens<'a>,
    /// The logical line of each token, if this is the traced copy.
    traced_lines: Option<Vec<usize>>,
    /// Gets the statements of the current function, if the run notes them.
    reach: Option<&'a Reach>,
    probes: Vec<Probe>,
    /// The nesting of the current part.
    stack_levels: u64,
    /// The deepest nesting in the current function so far.
    deepest_stack_levels: u64,
    /// Whether the next call gives a closure its captured variables. Rhai's statement before that call sets it.
    next_call_captures: bool,
    /// Whether the closures in the current part get `this`.
    closures_get_this: bool,
    is_in_closure: bool,
    /// The variables whose methods get the current part as an argument.
    method_receivers: Vec<ImmutableString>,
    /// The expression to which each variable of the current function was set.
    initializers: BTreeMap<ImmutableString, Option<OperandDescription>>,
    /// The position of a statement or an expression of an unknown kind. Whatever it contains would run without probes.
    unknown_syntax_position: Option<Position>,
}

impl Instrumenter<'_> {
    // -- probes --

    /// Returns a new probe, and the expression that runs it.
    fn new_probe(
        &mut self,
        action: ProbeAction,
        overhead_steps: u64,
        position: Position,
    ) -> (ProbeId, Expr) {
        let id = self.probes.len();
        self.probes.push(Probe {
            action,
            overhead_steps,
            position,
            watched_operand: None,
            shortcut: None,
            books_write: None,
            rejects_write_to_read_only: false,
        });
        (
            id,
            Expr::Variable(
                Box::new((None, format!("{PROBE_PREFIX}{id}").into())),
                None,
                position,
            ),
        )
    }

    /// Puts a probe before an expression.
    fn probe_before(&mut self, expr: &mut Expr, action: ProbeAction) -> ProbeId {
        let position = expr.position();
        let (id, probe) = self.new_probe(action, PROBE_STEPS, expr.start_position());
        *expr = Expr::Coalesce(
            Box::new([probe, take(expr)].into_iter().collect()),
            position,
        );
        id
    }

    /// Puts a probe after an expression, which charges its result.
    fn probe_after(&mut self, expr: &mut Expr) -> ProbeId {
        let name = PROBE_PREFIX.into();
        let position = expr.position();
        let declaration = Box::new((
            Ident {
                name,
                pos: position,
            },
            take(expr),
            None,
        ));
        let (id, probe) = self.new_probe(ProbeAction::ChargeResult, RESULT_PROBE_STEPS, position);
        let single_pass = FlowControl {
            expr: Expr::Unit(position),
            body: StmtBlock::new([Stmt::Expr(probe.into())], position, position),
            branch: StmtBlock::NONE,
        };
        let statements = [
            Stmt::Var(declaration, ASTFlags::empty(), position),
            Stmt::While(single_pass.into(), position),
        ];
        *expr = Expr::Stmt(StmtBlock::new(statements, position, position).into());
        id
    }

    /// Gives a probe a shortcut, if it copies a path and the shortcut saves work.
    fn allow_shortcut(&mut self, id: Option<ProbeId>, shortcut: Shortcut) {
        if let Some(probe) = id.map(|id| &mut self.probes[id])
            && matches!(&probe.action, ProbeAction::ChargeCopy(path) if !path.is_root() || shortcut == Shortcut::Presence)
        {
            probe.shortcut = Some(shortcut);
        }
    }

    /// Runs `visit` for a part that takes `levels` more levels of the stack.
    fn with_deeper_stack<T>(&mut self, levels: u64, visit: impl FnOnce(&mut Self) -> T) -> T {
        self.stack_levels += levels;
        self.deepest_stack_levels = self.deepest_stack_levels.max(self.stack_levels);
        let result = visit(self);
        self.stack_levels -= levels;
        result
    }

    /// Returns whether the script defines a function of that name.
    fn is_script_function(&self, function: &str) -> bool {
        self.script_function_names
            .iter()
            .any(|name| name == function)
    }

    /// Returns whether a name can only mean a function of the script.
    fn is_unambiguous_script_function(&self, function: &str) -> bool {
        self.is_script_function(function) && !self.meter.is_built_in(function)
    }

    // -- statements --

    /// Returns the statements outside all functions, with probes.
    fn visit_top_level(&mut self, statements: &[Stmt]) -> Vec<Stmt> {
        self.is_in_closure = false;
        let mut probed_statements = Vec::new();
        for mut statement in statements.iter().cloned() {
            self.visit_statement(&mut statement);
            let define_probe = match &statement {
                Stmt::Var(parts, flags, position) if flags.contains(ASTFlags::CONSTANT) => {
                    let (constant, ..) = &**parts;
                    Some(self.new_probe(
                        ProbeAction::DefineConstant(constant.name.clone()),
                        PROBE_STEPS,
                        *position,
                    ))
                }
                _ => None,
            };
            probed_statements.push(statement);
            probed_statements.extend(define_probe.map(|(_, probe)| Stmt::Expr(probe.into())));
        }
        probed_statements
    }

    /// Returns a function whose body is a probe, which runs the real body with its probes.
    fn visit_function(&mut self, function: &Rc<ScriptFuncDef>) -> (ScriptFuncDef, EntryPoint) {
        let mut body = body_of(function);
        let closure_name = self
            .closures
            .get(&function.name)
            .map(|closure| closure.name.clone());
        // Rhai takes no step to call an empty function.
        let overhead_steps = PROBE_STEPS + u64::from(body.is_empty());
        self.deepest_stack_levels = 0;
        self.is_in_closure = closure_name.is_some();
        self.initializers.clear();
        self.visit_block(&mut body);
        let mut code = Expr::Stmt(body.into());
        if self.traced_lines.is_some() {
            code = self.trace_function(function, code);
        }

        let name = closure_name
            .clone()
            .unwrap_or_else(|| function.name.clone());
        let parameters = function.params.to_vec();
        let action = ProbeAction::FunctionBody(FunctionBody {
            code,
            stack_levels: self.deepest_stack_levels + CALL_STACK_LEVELS,
            parameters: parameters.clone(),
            may_be_curried: self.may_curry,
            closure_name,
        });
        let (id, probe) = self.new_probe(action, overhead_steps, function.body.start_position());

        let stub = ScriptFuncDef {
            name: name.clone(),
            body: stub_function(id).body,
            ..(**function).clone()
        };
        (
            stub,
            EntryPoint {
                name,
                parameters,
                probe,
            },
        )
    }

    fn visit_block(&mut self, block: &mut StmtBlock) {
        if self.traced_lines.is_some() {
            return self.visit_traced_block(block);
        }
        if let Some(reach) = self.reach {
            return self.visit_noted_block(block, reach);
        }
        for statement in block.statements_mut() {
            self.visit_statement(statement);
        }
    }

    /// Also adds a probe that notes the run before the first statement, and after each that may leave the block.
    fn visit_noted_block(&mut self, block: &mut StmtBlock, reach: &Reach) {
        let statements = block.statements_mut();
        let mut stretch = None;
        for mut statement in take(statements) {
            let position = statement.position();
            if !position.is_none() && !matches!(statement, Stmt::Noop(_) | Stmt::Share(_)) {
                let number = *stretch.get_or_insert_with(|| {
                    let number = reach.new_stretch();
                    let (_, probe) =
                        self.new_probe(ProbeAction::NoteRun(number), PROBE_STEPS, position);
                    statements.push(Stmt::Expr(probe.into()));
                    number
                });
                reach.add_statement(number, to_place(position));
            }

            if !matches!(
                statement,
                Stmt::Assignment(_) | Stmt::FnCall(..) | Stmt::Var(..)
            ) {
                stretch = None;
            }
            self.visit_statement(&mut statement);
            statements.push(statement);
        }
    }

    /// Adds probes to both blocks of an `if`, a loop or a `try`.
    fn visit_branches(&mut self, flow: &mut FlowControl) {
        self.visit_block(&mut flow.body);
        self.visit_block(&mut flow.branch);
    }

    #[deny(
        clippy::wildcard_enum_match_arm,
        reason = "a new kind of statement needs its probes"
    )]
    fn visit_statement(&mut self, statement: &mut Stmt) {
        self.with_deeper_stack(STATEMENT_STACK_LEVELS, |instrumenter| match statement {
            Stmt::If(flow, _) | Stmt::While(flow, _) | Stmt::Do(flow, ..) => {
                instrumenter.visit_expression(&mut flow.expr);
                instrumenter.visit_branches(flow);
            }
            Stmt::For(parts, _) => {
                let (_, _, flow) = &mut **parts;
                instrumenter.visit_loop_items(&mut flow.expr);
                instrumenter.visit_branches(flow);
            }
            Stmt::TryCatch(flow, _) => instrumenter.visit_branches(flow),
            Stmt::Block(block) => instrumenter.visit_block(block),
            Stmt::Switch(parts, _) => {
                let (subject, cases) = &mut **parts;
                instrumenter.visit_expression(subject);
                for case in &mut cases.expressions {
                    instrumenter.visit_expression(&mut case.lhs);
                    instrumenter.visit_expression(&mut case.rhs);
                }
            }
            Stmt::Var(parts, ..) => {
                let (variable, value, _) = &mut **parts;
                let initializer = describe_operand(value);
                let probe_id = instrumenter.visit_expression(value);
                instrumenter.allow_shortcut(probe_id, Shortcut::Value);
                instrumenter
                    .initializers
                    .insert(variable.name.clone(), initializer);
            }
            // Rhai makes a closure with this statement and a call of `curry`.
            Stmt::Share(_) => {
                *statement = Stmt::Noop(statement.position());
                instrumenter.next_call_captures = true;
            }
            Stmt::Expr(expr) => {
                instrumenter.visit_expression(expr);
            }
            Stmt::BreakLoop(value, ..) | Stmt::Return(value, ..) => {
                instrumenter.visit_nested(0, value.as_deref_mut());
            }
            Stmt::Assignment(parts) => {
                let (operator, sides) = &mut **parts;
                instrumenter.visit_assignment(operator, sides);
            }
            Stmt::FnCall(call, position) => {
                *statement =
                    instrumenter.visit_call_statement(Expr::FnCall(call.clone(), *position));
            }
            Stmt::Noop(_) => {}
            _ => instrumenter.unknown_syntax_position = Some(statement.position()),
        });
    }

    /// Returns the statement for a call, with probes.
    fn visit_call_statement(&mut self, mut call: Expr) -> Stmt {
        self.visit_expression(&mut call);
        if let Expr::FnCall(call, position) = call {
            return Stmt::FnCall(call, position);
        }
        // A statement that is any other expression takes one more step.
        if let Some(outermost) = self.probes.last_mut() {
            outermost.overhead_steps += 1;
        }
        Stmt::Expr(call.into())
    }

    /// Adds probes to both sides of an assignment, and one that charges the access to its target.
    fn visit_assignment(&mut self, operator: &OpAssignment, sides: &mut BinaryExpr) {
        let operator_text = operator
            .get_op_assignment_info()
            .map_or("", |(.., operator_text)| operator_text);
        self.visit_operand(&mut sides.rhs, operator_text);
        let chain = self.visit_chain(&mut sides.lhs);
        let is_lookup = chain.later_links.is_empty() || chain.is_lookup();
        let Some(path) = chain.path else { return };
        let mut books_write = path.may_overlap_books().then_some(BooksWrite::AnyRow);
        // Replacing a whole variable goes through nothing.
        if path.is_root()
            && chain.later_links.is_empty()
            && !operator.is_op_assignment()
            && books_write.is_none()
        {
            return;
        }
        if let [VisitedLink::Index(Some(key_probe_id)), ..] = chain.later_links[..]
            && path.is_books()
        {
            // The probe of the key knows which row changes.
            self.probes[key_probe_id].books_write = Some(BooksWrite::RowOfKey);
            books_write = None;
        }
        let rejects_write_to_read_only = path.variable.is_none() || self.is_in_closure;
        let action = if is_lookup {
            ProbeAction::ChargeLookup(path)
        } else {
            ProbeAction::ChargeRead { path, passes: 1 }
        };
        // The left side has to stay something that can be assigned to, so its probe stands on the right.
        let id = self.probe_before(&mut sides.rhs, action);
        self.probes[id].books_write = books_write;
        self.probes[id].rejects_write_to_read_only = rejects_write_to_read_only;
    }

    /// Adds probes to the items of a `for`. A stream of characters ends with the loop, and charging it would assume the longest.
    fn visit_loop_items(&mut self, expr: &mut Expr) {
        let (_, links) = split_chain(expr);
        if matches!(links.last(), Some(ChainLink::Method(call, _)) if call.name == "chars") {
            self.visit_parts(expr);
        } else {
            self.visit_expression(expr);
        }
    }

    // -- expressions --

    /// Adds probes to an expression. Returns the probe that sees its value, if one does.
    fn visit_expression(&mut self, expr: &mut Expr) -> Option<ProbeId> {
        if let Some(literal_value) = expr.get_literal_value(None) {
            return self.visit_literal(expr, literal_value);
        }
        if let Some(path) = Path::from_expr(expr) {
            // A path needs no probes inside, but takes its part of the stack.
            self.with_deeper_stack(path.stack_levels(), |_| ());
            let may_be_cell = path.is_root()
                && path
                    .variable
                    .as_ref()
                    .is_some_and(|name| self.closure_parameters.contains(name));
            // The probe after it copies the value out of its cell.
            return Some(if may_be_cell {
                self.probe_after(expr)
            } else {
                self.probe_before(expr, ProbeAction::ChargeCopy(path))
            });
        }
        let search = self.search_action(expr);
        let comparison = self.comparison_action(expr);
        let probe_id = self.visit_parts(expr).then(|| self.probe_after(expr));
        for action in search.into_iter().chain(comparison) {
            self.probe_before(expr, action);
        }
        probe_id
    }

    /// Returns the action that checks a test for equality, if the script is a judge.
    fn comparison_action(&self, expr: &mut Expr) -> Option<ProbeAction> {
        if !self.meter.is_of_judge() {
            return None;
        }

        let comparison = Comparison::of(expr, self.tokens)?;
        let line = self
            .tokens
            .source()
            .lines()
            .nth(expr.position().line()? - 1)?;
        (!comparison.is_hedged_in(line)).then(|| ProbeAction::CheckComparison(Box::new(comparison)))
    }

    /// Gives the closures in a literal their numbers, and adds a probe if it is large. Returns the probe that sees its value, if one does.
    fn visit_literal(&mut self, expr: &mut Expr, mut literal_value: Dynamic) -> Option<ProbeId> {
        let mut has_closure = false;
        literal_value.deep_scan(|part| {
            let closure = part
                .read_lock::<FnPtr>()
                .and_then(|pointer| self.closures.get(pointer.fn_name()));
            if let Some(closure) = closure {
                *part = FnPtr::from(closure.clone()).into();
                has_closure = true;
            }
        });
        let closure_that_gets_this = literal_value
            .read_lock::<FnPtr>()
            .filter(|_| self.closures_get_this)
            .map(|closure| closure.fn_name().into());
        let is_large = self.meter.measure(&literal_value).bytes > FREE_LITERAL_BYTES_MAX;
        if has_closure || is_large {
            *expr = Expr::DynamicConstant(literal_value.into(), expr.position());
        }
        if let Some(closure) = closure_that_gets_this {
            self.probe_before(expr, ProbeAction::CopyThis(closure));
            return None;
        }
        is_large.then(|| self.probe_after(expr))
    }

    /// Returns the action that does the search in `item in list` or `list.contains(item)`, if both are paths.
    fn search_action(&self, expr: &mut Expr) -> Option<ProbeAction> {
        let is_search =
            |call: &FnCallExpr| call.name == "contains" && !self.is_script_function("contains");
        let (root, mut links) = split_chain(expr);
        let (container, item) = match (root, &mut links[..]) {
            (Expr::FnCall(call, _), []) if is_search(call) => {
                let [container, item] = &mut call.args[..] else {
                    return None;
                };
                (Path::from_expr(container)?, Path::from_expr(item)?)
            }
            (root, [keys @ .., ChainLink::Method(call, _)]) if is_search(call) => {
                let [item] = &mut call.args[..] else {
                    return None;
                };
                (
                    Path::from_root(root)?.extended_by(keys)?,
                    Path::from_expr(item)?,
                )
            }
            _ => return None,
        };
        Some(ProbeAction::Search { container, item })
    }

    /// Adds probes to an operand. Returns the probe that sees its value, if one does.
    fn visit_operand(&mut self, expr: &mut Expr, operator: &str) -> Option<ProbeId> {
        let description =
            describe_operand(expr).filter(|_| OPERATORS_THAT_WARN_OF_UNIT.contains(&operator));
        let id = self.visit_expression(expr)?;
        if let Some(description) = description {
            let initializer = match &description.missing {
                MissingValue::Variable(name) => {
                    self.initializers.get(name.as_str()).cloned().flatten()
                }
                _ => None,
            };
            let operator = operator.into();
            let warning = OnceCell::new();
            self.probes[id].watched_operand = Some(Box::new(WatchedOperand {
                description,
                initializer,
                operator,
                warning,
            }));
        }
        Some(id)
    }

    /// Adds probes to expressions that are nested `levels` deeper.
    fn visit_nested<'e>(&mut self, levels: u64, exprs: impl IntoIterator<Item = &'e mut Expr>) {
        for expr in exprs {
            self.with_deeper_stack(levels, |instrumenter| instrumenter.visit_expression(expr));
        }
    }

    /// Adds probes to the parts of an expression. Returns whether its result is still to be charged.
    #[deny(
        clippy::wildcard_enum_match_arm,
        reason = "a new kind of expression needs its probes"
    )]
    fn visit_parts(&mut self, expr: &mut Expr) -> bool {
        match expr {
            Expr::And(parts, _) | Expr::Or(parts, _) | Expr::Coalesce(parts, _) => {
                self.visit_nested(1, parts.iter_mut());
            }
            Expr::Stmt(block) => {
                self.with_deeper_stack(1, |instrumenter| instrumenter.visit_block(block));
                if self.traced_lines.is_some() {
                    self.trace_end_of_block(expr);
                }
            }
            Expr::Array(parts, _) | Expr::InterpolatedString(parts, _) => {
                self.visit_nested(COLLECTION_STACK_LEVELS, parts.iter_mut());
                return true;
            }
            Expr::Map(parts, _) => {
                let (entries, _) = &mut **parts;
                self.visit_nested(
                    COLLECTION_STACK_LEVELS,
                    entries.iter_mut().map(|(_, value)| value),
                );
                return true;
            }
            Expr::FnCall(call, _) if call.op_token.is_some() => self.visit_operation(call),
            Expr::FnCall(call, _) if take(&mut self.next_call_captures) => self.visit_capture(call),
            Expr::FnCall(..) => return self.visit_function_call(expr),
            Expr::Dot(..) | Expr::Index(..) => return self.visit_chain_value(expr),
            Expr::DynamicConstant(..)
            | Expr::BoolConstant(..)
            | Expr::IntegerConstant(..)
            | Expr::FloatConstant(..)
            | Expr::CharConstant(..)
            | Expr::StringConstant(..)
            | Expr::Unit(_)
            | Expr::Variable(..)
            | Expr::ThisPtr(_) => {}
            // The first two are only links of a chain, and the engine has no custom syntax.
            Expr::Property(..) | Expr::MethodCall(..) | Expr::Custom(..) => {
                self.unknown_syntax_position = Some(expr.position());
            }
            _ => self.unknown_syntax_position = Some(expr.start_position()),
        }
        false
    }

    /// Adds probes to the operands of an operator.
    fn visit_operation(&mut self, call: &mut FnCallExpr) {
        let operator = call.name.as_str();
        let has_unit = call.args.iter().any(Expr::is_unit);
        let shortcut = if has_unit && matches!(operator, "==" | "!=") {
            Shortcut::Presence
        } else {
            Shortcut::Scalar
        };
        for operand in &mut call.args {
            let probe_id = self.with_deeper_stack(OPERATOR_STACK_LEVELS, |instrumenter| {
                instrumenter.visit_operand(operand, operator)
            });
            self.allow_shortcut(
                probe_id.filter(|_| COMPARISON_OPERATORS.contains(&operator)),
                shortcut,
            );
        }
        // Without its token an operator is an ordinary function, which Rhai lets us replace.
        if self.meter.is_of_judge() && is_ordering(&call.name) {
            call.op_token = None;
        }
    }

    /// Adds probes to the call of `curry` that gives a closure its captured variables.
    fn visit_capture(&mut self, call: &mut FnCallExpr) {
        self.visit_expression(&mut call.args[0]);
        for argument in &mut call.args[1..] {
            if let Expr::Variable(variable, _, position) = argument {
                let (_, name) = &**variable;
                let is_receiver = self.method_receivers.contains(name);
                let name = name.clone();
                (_, *argument) =
                    self.new_probe(ProbeAction::Capture { name, is_receiver }, 0, *position);
            }
        }
    }

    /// Adds probes to a call like `f(a, b)`. Returns whether its result is still to be charged.
    fn visit_function_call(&mut self, expr: &mut Expr) -> bool {
        let Expr::FnCall(call, _) = expr else {
            return true;
        };
        // A variable in the first place is lent to the function, which may change it.
        let name = call.name.clone();
        let lent_path = call.args.first().and_then(Path::from_root);
        let copied_arguments = &mut call.args[usize::from(lent_path.is_some())..];
        self.with_deeper_stack(CALL_STACK_LEVELS, |instrumenter| {
            instrumenter.visit_nested(0, copied_arguments);
        });
        if let Some(path) = lent_path {
            let books_write = path.may_overlap_books().then_some(BooksWrite::AnyRow);
            let is_search = name == "contains" && !self.is_script_function(&name);
            let action = if is_search {
                ProbeAction::ChargeShallowMethod {
                    path,
                    method: name.clone(),
                }
            } else {
                ProbeAction::ChargeCopy(path)
            };
            let id = self.probe_before(expr, action);
            self.probes[id].books_write = books_write;
        }
        !SMALL_RESULT_FUNCTIONS.contains(&name.as_str())
    }

    /// Adds probes to a chain that is no path. Returns whether its result is still to be charged.
    fn visit_chain_value(&mut self, expr: &mut Expr) -> bool {
        let chain = self.visit_chain(expr);
        let is_lookup = chain.is_lookup();
        let Some(path) = chain.path else { return true };
        let only_reads =
            |name: &str| SHALLOW_READ_METHODS.contains(&name) && !self.is_script_function(name);
        let may_write =
            |link: &VisitedLink| matches!(link, VisitedLink::Method(name) if !only_reads(name));
        let books_write = (path.may_overlap_books() && chain.later_links.iter().any(may_write))
            .then_some(BooksWrite::AnyRow);
        let is_shallow = |name: &str| {
            SHALLOW_READ_METHODS.contains(&name) || SHALLOW_WRITE_METHODS.contains(&name)
        };
        let action = match &chain.later_links[..] {
            _ if is_lookup => ProbeAction::ChargeLookup(path),
            // The function has probes of its own. But they notice no write to `this.books` if its `this` is a part of that.
            [VisitedLink::Method(name)]
                if self.is_unambiguous_script_function(name)
                    && (path.is_root() || books_write.is_none()) =>
            {
                return true;
            }
            [VisitedLink::Method(name)] if is_shallow(name) => ProbeAction::ChargeShallowMethod {
                path,
                method: name.clone(),
            },
            links => ProbeAction::ChargeRead {
                path,
                passes: links.len() as u64,
            },
        };
        let id = self.probe_before(expr, action);
        self.probes[id].books_write = books_write;
        !matches!(chain.later_links.last(), Some(VisitedLink::Method(name)) if SMALL_RESULT_FUNCTIONS.contains(&name.as_str()))
    }

    /// Adds probes to the root, the indices and the arguments of a chain, and returns its shape.
    fn visit_chain(&mut self, expr: &mut Expr) -> VisitedChain {
        let (root, links) = split_chain(expr);
        let mut chain = VisitedChain {
            path: Path::from_root(root),
            later_links: Vec::new(),
        };
        if chain.path.is_none() {
            self.visit_nested(CHAIN_STACK_LEVELS, [root]);
        }
        let receiver = chain.path.as_ref().and_then(|path| path.variable.clone());
        for (link, levels) in links.into_iter().zip(CHAIN_STACK_LEVELS..) {
            self.with_deeper_stack(levels, |instrumenter| match (link, &mut chain.path) {
                (ChainLink::Field(name), Some(path)) if chain.later_links.is_empty() => {
                    path.push_field(name);
                }
                (ChainLink::Field(_), _) => chain.later_links.push(VisitedLink::Field),
                (ChainLink::Index(index), _) => {
                    chain
                        .later_links
                        .push(VisitedLink::Index(instrumenter.visit_expression(index)));
                }
                (ChainLink::Method(call, position), _) => {
                    instrumenter.visit_method_arguments(call, position, receiver.clone());
                    chain
                        .later_links
                        .push(VisitedLink::Method(call.name.clone()));
                }
            });
        }
        chain
    }

    /// Adds probes to the arguments of a method, which may belong to a part of a variable.
    fn visit_method_arguments(
        &mut self,
        call: &mut FnCallExpr,
        position: Position,
        receiver: Option<ImmutableString>,
    ) {
        let outer_receiver_count = self.method_receivers.len();
        self.method_receivers.extend(receiver);
        let closures_get_this = self.closure_needs_this(call, position);
        let outer_closures_get_this = replace(&mut self.closures_get_this, closures_get_this);
        self.visit_nested(0, call.args.iter_mut());
        self.closures_get_this = outer_closures_get_this;
        self.method_receivers.truncate(outer_receiver_count);
    }

    /// Returns whether a call is like `filter(|p| p != this.port)`. In `for_each`, and without parameters, `this` is the item.
    ///
    /// A `this` in a further argument counts too, because recordings depend on the work of the copy.
    fn closure_needs_this(&self, call: &FnCallExpr, position: Position) -> bool {
        let first_argument = self.tokens.index_at(to_place(position)) + 2;
        self.tokens.text(first_argument) == "|"
            && call.name != "for_each"
            && !self.is_unambiguous_script_function(&call.name)
            && call
                .args
                .iter()
                .any(|argument| self.uses_this(argument.into()))
    }

    /// Returns whether a part of the tree has `this`, itself or in its closures.
    fn uses_this(&self, root: ASTNode<'_>) -> bool {
        let mut goes_on = |path: &[ASTNode<'_>]| match path.last() {
            Some(ASTNode::Expr(Expr::ThisPtr(_))) => false,
            Some(ASTNode::Expr(Expr::DynamicConstant(value, _))) => {
                let pointer = value.read_lock::<FnPtr>();
                let closure = pointer.and_then(|pointer| self.closures.get(pointer.fn_name()));
                let body = closure.map_or(StmtBlock::NONE, |closure| {
                    body_of(&Rc::new(closure.clone()))
                });
                !body
                    .iter()
                    .any(|statement| self.uses_this(statement.into()))
            }
            // Rhai's walk leaves this value out.
            Some(ASTNode::Stmt(Stmt::BreakLoop(Some(value), ..))) => {
                !self.uses_this((&**value).into())
            }
            _ => true,
        };
        match root {
            ASTNode::Expr(expr) => !expr.walk(&mut Vec::new(), &mut goes_on),
            ASTNode::Stmt(statement) => !statement.walk(&mut Vec::new(), &mut goes_on),
            _ => false,
        }
    }
}

/// Returns a function that only runs a probe. It is compiled from text, because Rhai offers no way to build a body.
fn stub_function(id: ProbeId) -> ScriptFuncDef {
    let code = Engine::new_raw().compile(format!("fn f() {{ {PROBE_PREFIX}{id} }}"));
    let code = code.expect("BUG: a probe is no expression");
    let function = code.iter_fn_def().next().expect("BUG: a function is lost");
    (**function).clone()
}

/// Returns the statements of a function, which Rhai shows only to a walk through a tree.
fn body_of(function: &Rc<ScriptFuncDef>) -> StmtBlock {
    let mut module = Module::new();
    module.set_script_fn(Rc::clone(function));
    let mut body = StmtBlock::NONE;
    AST::new([], module).walk(&mut |ancestors| {
        if let [ASTNode::Stmt(statement)] = ancestors {
            body.statements_mut().push((*statement).clone());
        }
        true
    });
    body
}
