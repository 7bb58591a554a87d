//! Adds the probes that only the traced copy of a script has, around those of the meter.

use std::mem::{replace, take};
use std::ops::Range;

use rhai::{
    BinaryExpr, Expr, ImmutableString, Position, RangeCase, ScriptFuncDef, Stmt, StmtBlock,
    SwitchCasesCollection,
};

use super::{CALL_STACK_LEVELS, Instrumenter, PROBE_STEPS};
use crate::protocol::script::engine::probes::ProbeAction;
use crate::protocol::script::engine::probes::events::{
    Binding, ConditionResult, Construct, Report, TraceProbe, TracedFunction,
};
use crate::protocol::script::engine::probes::path::{ChainLink, Path, split_chain};
use crate::protocol::script::mistake::to_place;

/// Returns the variable that a statement declares, assigns to, or calls a method of.
fn variable_set_by(statement: &mut Stmt) -> Option<(ImmutableString, Binding)> {
    let root = match statement {
        Stmt::Var(parts, ..) => return Some((parts.0.name.clone(), Binding::Let)),
        Stmt::Assignment(parts) => split_chain(&mut parts.1.lhs).0,
        Stmt::Expr(expr) => match split_chain(expr) {
            (root, links) if matches!(links.last(), Some(ChainLink::Method(..))) => root,
            _ => return None,
        },
        _ => return None,
    };
    Some((Path::from_root(root)?.variable?, Binding::Change))
}

impl Instrumenter<'_> {
    fn token_at(&self, position: Position) -> usize {
        self.tokens.index_at(to_place(position))
    }

    fn line_of(&self, token: usize) -> usize {
        self.traced_lines
            .as_ref()
            .and_then(|lines| lines.get(token))
            .map_or(1, |line| *line)
    }

    fn condition(
        &self,
        construct: Construct,
        Range { start, end }: Range<usize>,
    ) -> ConditionResult {
        // A case decides by the value in the line of its `switch`.
        let line = self.line_of(if let Construct::Case(keyword) = construct {
            keyword
        } else {
            start
        });
        ConditionResult {
            start,
            end,
            construct,
            line,
            is_true: true,
        }
    }

    fn reporting_statement(&mut self, report: Report, position: Position) -> Stmt {
        let action = ProbeAction::Trace(TraceProbe::Alone(report).into());
        let (_, probe) = self.new_probe(action, PROBE_STEPS, position);
        Stmt::Expr(probe.into())
    }

    fn report_after(&mut self, expr: &mut Expr, report: Report) {
        let id = self.probe_after(expr);
        self.probes[id].action = ProbeAction::Trace(TraceProbe::After(report).into());
    }

    /// Traces the expression after a keyword.
    fn trace_condition(&mut self, expr: &mut Expr, construct: Construct, keyword: usize) {
        let condition = self.condition(construct, keyword..self.tokens.expression_end(keyword + 1));
        if !matches!(construct, Construct::If | Construct::Switch) {
            self.probe_before(
                expr,
                ProbeAction::Trace(TraceProbe::Alone(Report::Line(condition.line)).into()),
            );
        }
        self.report_after(expr, Report::Condition(condition));
    }

    /// Reports that the call comes back from a block to the expression around it.
    pub(super) fn trace_end_of_block(&mut self, block: &mut Expr) {
        let line = self.line_of(self.token_at(block.position()));
        self.report_after(block, Report::Line(line));
    }

    /// Returns the probe that runs and traces the body of the current function.
    pub(super) fn trace_function(&mut self, function: &ScriptFuncDef, code: Expr) -> Expr {
        let tokens = self.tokens;
        let position = function.body.start_position();
        let inside = self.token_at(position);
        let closure_at = |bar: usize| {
            let start = tokens.closure_body_start(bar)?;
            let end = tokens.statement_end(start);
            (start..end)
                .contains(&inside)
                .then(|| self.condition(Construct::Closure, bar..end))
        };
        let traced = TracedFunction {
            code,
            line: self.line_of(inside),
            name: (!self.is_in_closure).then(|| function.name.clone()),
            condition: self
                .is_in_closure
                .then(|| (0..inside).rev().find_map(closure_at))
                .flatten(),
        };

        // The probes around the body and its expressions take their part of the stack.
        self.deepest_stack_levels = 2 * self.deepest_stack_levels + CALL_STACK_LEVELS;
        let (_, probe) = self.new_probe(
            ProbeAction::Trace(TraceProbe::Function(traced).into()),
            1,
            position,
        );
        probe
    }

    /// Adds the probes of both kinds to a block.
    pub(super) fn visit_traced_block(&mut self, block: &mut StmtBlock) {
        let statements = block.statements_mut();
        for mut statement in take(statements) {
            let position = statement.position();
            let line = self.line_of(self.token_at(position));
            if !matches!(statement, Stmt::Noop(_) | Stmt::Share(_)) {
                statements.push(self.reporting_statement(Report::Line(line), position));
            }

            let variable =
                variable_set_by(&mut statement).map(|(name, binding)| Report::Variable {
                    line,
                    name,
                    binding,
                });
            self.visit_statement(&mut statement);
            self.trace_branching(&mut statement);

            match (variable, &mut statement) {
                (None, _) => statements.push(statement),
                (Some(report), Stmt::Expr(expr)) => {
                    self.report_after(expr, report);
                    statements.push(statement);
                }
                (Some(report), _) => {
                    statements.extend([statement, self.reporting_statement(report, position)]);
                }
            }
        }
    }

    /// Traces the decisions of a statement.
    fn trace_branching(&mut self, statement: &mut Stmt) {
        let position = statement.position();
        let keyword = self.token_at(position);
        match (statement, self.tokens.text(keyword)) {
            (Stmt::If(flow, _), "if") => {
                self.trace_condition(&mut flow.expr, Construct::If, keyword);
            }
            (Stmt::While(flow, _), "while") => {
                self.trace_condition(&mut flow.expr, Construct::While, keyword);
            }
            (Stmt::Do(flow, ..), "do") => self.trace_condition(
                &mut flow.expr,
                Construct::Do(keyword),
                self.tokens.block_of(keyword).end,
            ),
            (Stmt::For(parts, _), "for") => {
                let (variable, _, flow) = &mut **parts;
                let line = self.line_of(keyword);
                self.report_after(&mut flow.expr, Report::Loop { line, keyword });

                let item = Report::Variable {
                    line,
                    name: variable.name.clone(),
                    binding: Binding::Item(keyword),
                };
                flow.body
                    .statements_mut()
                    .insert(0, self.reporting_statement(item, position));
            }
            (Stmt::Switch(parts, _), "switch") => {
                let (subject, cases) = &mut **parts;
                self.trace_switch(subject, cases, keyword);
            }
            _ => {}
        }
    }

    fn trace_switch(
        &mut self,
        subject: &mut Expr,
        cases: &mut SwitchCasesCollection,
        keyword: usize,
    ) {
        let tokens = self.tokens;
        let mut conditions = Vec::new();
        let written = tokens.switch_cases(keyword);
        for (case, written) in cases.expressions.iter_mut().zip(&written) {
            let pattern = written.pattern.clone();
            let has_guard = tokens.text(pattern.end) == "if";
            if has_guard {
                self.trace_condition(&mut case.lhs, Construct::Guard(keyword), pattern.end);
            }
            let is_condition = !has_guard && tokens.text(pattern.start) != "_";
            conditions
                .push(is_condition.then(|| self.condition(Construct::Case(keyword), pattern)));
        }

        if written
            .iter()
            .any(|it| matches!(tokens.text(it.pattern.start), "true" | "false"))
        {
            return self.trace_condition(subject, Construct::Switch, keyword);
        }
        conditions.resize(cases.expressions.len(), None);
        switch_by_number(subject, cases);
        self.report_after(subject, Report::Cases(conditions));
    }
}

/// Turns `switch x { "a" => f() }` into `switch (switch x { "a" => 0 }) { 0 => f() }`, so that a probe can see and change the choice.
fn switch_by_number(subject: &mut Expr, cases: &mut SwitchCasesCollection) {
    let position = subject.position();
    let numbered = SwitchCasesCollection {
        expressions: Default::default(),
        cases: Default::default(),
        ranges: Default::default(),
        def_case: cases.def_case,
    };
    let mut choice = replace(cases, numbered);
    for (number, case) in (0..).zip(&mut choice.expressions) {
        cases.ranges.push(RangeCase::ExclusiveInt(
            number..number + 1,
            cases.expressions.len(),
        ));
        cases.expressions.push(BinaryExpr {
            lhs: Expr::BoolConstant(true, position),
            rhs: replace(&mut case.rhs, Expr::IntegerConstant(number, position)),
        });
    }

    let choice = Stmt::Switch((take(subject), choice).into(), position);
    *subject = Expr::Stmt(StmtBlock::from(choice).into());
}
