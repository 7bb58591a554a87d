//! The variables that outlive a block: constants at the top of a script, and those that closures capture.
//!
//! Rhai puts a captured variable into a shared cell, and the cell into the closure. Copies of a run would share such cells, they can
//! form cycles, and parts of Rhai panic on one that is in use. So a closure only gets a [`CellHandle`], which is the number of a cell.
//! The cells belong to the call, and end with it.

use std::cell::RefCell;
use std::collections::BTreeMap;

use rhai::{
    Caches, Dynamic, EvalAltResult, EvalContext, Expression, FnPtr, ImmutableString, Position,
    Scope,
};

use super::meter::Meter;
use super::{Diagnostic, RhaiResult, to_place};

/// The bytes of a cell.
const CELL_BYTES: u64 = 100;

/// What a closure holds in place of a captured variable: the index of its cell.
#[derive(Clone)]
struct CellHandle {
    cell_index: usize,
}

/// A captured variable.
#[derive(Debug)]
struct VariableCell {
    value: Dynamic,
    name: ImmutableString,
    position: Position,
}

/// The constants of a script, and the cells of the current call.
#[derive(Debug, Default)]
pub(super) struct ConstantsAndCaptures {
    constants: RefCell<BTreeMap<ImmutableString, Dynamic>>,
    cells: RefCell<Vec<VariableCell>>,
    /// Read-only copies of `this`, by the names of the closures that get them. Rhai gives closures no `this`.
    this_copies: RefCell<BTreeMap<ImmutableString, Dynamic>>,
}

impl ConstantsAndCaptures {
    /// Makes a constant of the scope known to all functions.
    pub(super) fn define_constant(
        &self,
        name: &ImmutableString,
        scope: &Scope<'_>,
    ) -> RhaiResult<()> {
        let mut value = scope.get(name).cloned().unwrap_or_default();
        self.refuse_capturing_closures(&mut value, "a constant")?;
        self.constants.borrow_mut().insert(name.clone(), value);
        Ok(())
    }

    /// Returns a copy of a constant.
    pub(super) fn constant(&self, name: &str) -> Option<Dynamic> {
        self.constants.borrow().get(name).cloned()
    }

    /// Captures a variable, and returns the [`CellHandle`] for the closure. If the variable `is_receiver` of the method that runs the
    /// closure, the cell gets a read-only copy.
    pub(super) fn capture(
        &self,
        name: &ImmutableString,
        position: Position,
        is_receiver: bool,
        scope: &mut Scope<'_>,
        meter: &Meter,
    ) -> RhaiResult<Dynamic> {
        meter.charge_allocation(CELL_BYTES)?;
        let value = match scope.get_mut(name).filter(|_| !is_receiver) {
            Some(variable) => {
                *variable = variable.take().into_shared();
                variable.clone()
            }
            None => {
                let copy = scope.get(name).map(Dynamic::flatten_clone);
                let not_found = || EvalAltResult::ErrorVariableNotFound(name.to_string(), position);
                let copy = copy.or_else(|| self.constant(name)).ok_or_else(not_found)?;
                meter.charge_copies(&copy, 1)?;
                copy.into_read_only().into_shared()
            }
        };
        let mut cells = self.cells.borrow_mut();
        cells.push(VariableCell {
            value,
            name: name.clone(),
            position,
        });
        Ok(Dynamic::from(CellHandle {
            cell_index: cells.len() - 1,
        }))
    }

    /// Gives a closure a copy of `this` that can only be read.
    pub(super) fn copy_this_for(
        &self,
        closure_name: &ImmutableString,
        this: Option<&Dynamic>,
        meter: &Meter,
    ) -> RhaiResult<()> {
        let mut this_copies = self.this_copies.borrow_mut();
        this_copies.remove(closure_name);
        if let Some(this) = this {
            meter.charge_copies(this, 1)?;
            this_copies.insert(closure_name.clone(), this.clone().into_read_only());
        }
        Ok(())
    }

    /// Runs the body of a closure, with the copy of `this` that was made for it.
    #[inline(never)]
    pub(super) fn run_closure(
        &self,
        closure_name: &ImmutableString,
        code: &Expression<'_>,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let take_this_copy = || self.this_copies.borrow_mut().remove(closure_name);
        let Some(mut this) = context.this_ptr().is_none().then(take_this_copy).flatten() else {
            return context.eval_expression_tree(code);
        };
        let engine = context.engine();
        let mut caches = Caches::new();
        let mut global = Box::new(context.global_runtime_state().clone());
        let scope = context.scope_mut();
        let result = EvalContext::new(engine, &mut global, &mut caches, scope, Some(&mut this))
            .eval_expression_tree(code);
        self.this_copies
            .borrow_mut()
            .insert(closure_name.clone(), this);
        result
    }

    /// Replaces each [`CellHandle`] among the parameters of a closure by the variable in its cell.
    pub(super) fn bind_captured(&self, parameters: &[ImmutableString], scope: &mut Scope<'_>) {
        // The captured ones come first.
        for name in parameters {
            let Some(value) = scope.get_mut(name) else {
                continue;
            };
            let Some(cell_index) = value
                .read_lock::<CellHandle>()
                .map(|handle| handle.cell_index)
            else {
                break;
            };
            let variable = self
                .cells
                .borrow()
                .get(cell_index)
                .map(|cell| cell.value.clone());
            *value = variable.unwrap_or_default();
        }
    }

    /// Replaces each closure with captured variables in a value by `()`. Returns the mistake for the first;
    /// `holder_description` names the value in it.
    pub(super) fn remove_capturing_closures(
        &self,
        value: &mut Dynamic,
        holder_description: &str,
    ) -> Option<Diagnostic> {
        let cells = self.cells.borrow();
        if cells.is_empty() {
            return None;
        }
        let mut first_cell_index = None;
        value.deep_scan(|part| {
            let cell_index = part.read_lock::<FnPtr>().and_then(|closure| {
                Some(
                    closure
                        .curry()
                        .first()?
                        .read_lock::<CellHandle>()?
                        .cell_index,
                )
            });
            if let Some(cell_index) = cell_index {
                first_cell_index.get_or_insert(cell_index);
                *part = Dynamic::UNIT;
            }
        });
        let VariableCell { name, position, .. } = cells.get(first_cell_index?)?;
        let sentence = format!(
            "a closure that uses the variable {name} lives for one call, and cannot be kept in {holder_description}; \
             keep the value of {name} instead"
        );
        Some(Diagnostic::new(to_place(*position), &sentence))
    }

    /// Fails if a value has a closure with captured variables, and replaces each by `()`.
    pub(super) fn refuse_capturing_closures(
        &self,
        value: &mut Dynamic,
        holder_description: &str,
    ) -> RhaiResult<()> {
        let mistake = self.remove_capturing_closures(value, holder_description);
        mistake.map_or(Ok(()), |mistake| Err(mistake.sentence.into()))
    }

    /// Drops the cells and the copies of `this` at the end of a call.
    pub(super) fn end_call(&self) {
        self.cells.borrow_mut().clear();
        self.this_copies.borrow_mut().clear();
    }
}
