//! The variables that outlive a block: constants at the top of a script, and those that closures capture.
//!
//! Rhai puts a captured variable into a shared cell, and the cell into the closure. Copies of a run would share such cells, they can
//! form cycles, and parts of Rhai panic on one that is in use. So a closure only gets a [`Captured`], which is the number of a cell.
//! The cells belong to the call, and end with it.

use std::cell::RefCell;
use std::collections::BTreeMap;

use rhai::{
    Caches, Dynamic, EvalAltResult, EvalContext, Expression, FnPtr, ImmutableString, Position,
    Scope,
};

use super::meter::Meter;
use super::{Mistake, RhaiResult, place};

/// The bytes of a cell.
const CELL_BYTES: u64 = 100;

/// What a closure has of a variable.
#[derive(Clone)]
struct Captured(usize);

/// A captured variable.
#[derive(Debug)]
struct Cell {
    value: Dynamic,
    name: ImmutableString,
    position: Position,
}

/// The constants of a script, and the cells of the current call.
#[derive(Debug, Default)]
pub(super) struct Variables {
    constants: RefCell<BTreeMap<ImmutableString, Dynamic>>,
    cells: RefCell<Vec<Cell>>,
    /// Copies of `this` for closures, by their names. Rhai gives them none.
    lent: RefCell<BTreeMap<ImmutableString, Dynamic>>,
}

impl Variables {
    /// Makes a constant of the scope known to all functions.
    pub(super) fn define(&self, name: &ImmutableString, scope: &Scope<'_>) -> RhaiResult<()> {
        let mut value = scope.get(name).cloned().unwrap_or_default();
        self.refuse_closures(&mut value, "a constant")?;
        self.constants.borrow_mut().insert(name.clone(), value);
        Ok(())
    }

    /// Returns a copy of a constant.
    pub(super) fn constant(&self, name: &str) -> Option<Dynamic> {
        self.constants.borrow().get(name).cloned()
    }

    /// Returns what a closure gets of a variable. If it `is_busy` while the closure runs, that is a copy that can only be read.
    pub(super) fn capture(
        &self,
        name: &ImmutableString,
        position: Position,
        is_busy: bool,
        scope: &mut Scope<'_>,
        meter: &Meter,
    ) -> RhaiResult<Dynamic> {
        meter.allocate(CELL_BYTES)?;
        let value = match scope.get_mut(name).filter(|_| !is_busy) {
            Some(variable) => {
                *variable = variable.take().into_shared();
                variable.clone()
            }
            None => {
                let copy = scope.get(name).map(Dynamic::flatten_clone);
                let unknown = || EvalAltResult::ErrorVariableNotFound(name.to_string(), position);
                let copy = copy.or_else(|| self.constant(name)).ok_or_else(unknown)?;
                meter.copy(&copy, 1)?;
                copy.into_read_only().into_shared()
            }
        };
        let mut cells = self.cells.borrow_mut();
        cells.push(Cell {
            value,
            name: name.clone(),
            position,
        });
        Ok(Dynamic::from(Captured(cells.len() - 1)))
    }

    /// Gives a closure a copy of `this` that can only be read.
    pub(super) fn lend(
        &self,
        closure: &ImmutableString,
        this: Option<&Dynamic>,
        meter: &Meter,
    ) -> RhaiResult<()> {
        let mut lent = self.lent.borrow_mut();
        lent.remove(closure);
        if let Some(this) = this {
            meter.copy(this, 1)?;
            lent.insert(closure.clone(), this.clone().into_read_only());
        }
        Ok(())
    }

    /// Runs the body of a closure, with the copy of `this` that it was lent.
    #[inline(never)]
    pub(super) fn run(
        &self,
        closure: &ImmutableString,
        code: &Expression<'_>,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let take = || self.lent.borrow_mut().remove(closure);
        let Some(mut this) = context.this_ptr().is_none().then(take).flatten() else {
            return context.eval_expression_tree(code);
        };
        let (engine, mut caches) = (context.engine(), Caches::new());
        let mut global = Box::new(context.global_runtime_state().clone());
        let scope = context.scope_mut();
        let done = EvalContext::new(engine, &mut global, &mut caches, scope, Some(&mut this))
            .eval_expression_tree(code);
        self.lent.borrow_mut().insert(closure.clone(), this);
        done
    }

    /// Turns those parameters of a closure that it has captured into their variables.
    pub(super) fn enter(&self, parameters: &[ImmutableString], scope: &mut Scope<'_>) {
        for name in parameters {
            let Some(value) = scope.get_mut(name) else {
                continue;
            };
            let Some(number) = value.read_lock::<Captured>().map(|captured| captured.0) else {
                break;
            };
            let cell = self
                .cells
                .borrow()
                .get(number)
                .map(|cell| cell.value.clone());
            *value = cell.unwrap_or_default();
        }
    }

    /// Replaces the closures with captured variables in a value by `()`. Returns the mistake of keeping the first in `holder`.
    pub(super) fn remove_closures(&self, value: &mut Dynamic, holder: &str) -> Option<Mistake> {
        let cells = self.cells.borrow();
        if cells.is_empty() {
            return None;
        }
        let mut first = None;
        value.deep_scan(|part| {
            let number = part
                .read_lock::<FnPtr>()
                .and_then(|closure| Some(closure.curry().first()?.read_lock::<Captured>()?.0));
            if let Some(number) = number {
                first.get_or_insert(number);
                *part = Dynamic::UNIT;
            }
        });
        let Cell { name, position, .. } = cells.get(first?)?;
        let sentence = format!(
            "a closure that uses the variable {name} lives for one call, and cannot be kept in {holder}; keep the value of {name} instead"
        );
        Some(Mistake::new(place(*position), &sentence))
    }

    /// Fails if a value has a closure with captured variables.
    pub(super) fn refuse_closures(&self, value: &mut Dynamic, holder: &str) -> RhaiResult<()> {
        let kept = self.remove_closures(value, holder);
        kept.map_or(Ok(()), |mistake| Err(mistake.sentence.into()))
    }

    /// Ends a call.
    pub(super) fn finish(&self) {
        self.cells.borrow_mut().clear();
        self.lent.borrow_mut().clear();
    }
}
