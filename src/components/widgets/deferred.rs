//! Markup that takes long to compute and never changes, such as the picture of a lesson.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The kind of markup, and the name of the thing that it shows.
type Name = (&'static str, &'static str);

thread_local! {
    static COMPUTED: RefCell<BTreeMap<Name, Html>> = RefCell::default();
    /// The computations to come. That of a component that has left the page is gone.
    static WAITING: RefCell<VecDeque<Weak<dyn Fn()>>> = RefCell::default();
    static IS_SCHEDULED: Cell<bool> = const { Cell::new(false) };
}

/// Returns the markup with this name, or `None` until it is computed. That happens once for the whole page, in a task of its own, so
/// that the browser can draw and respond in between.
#[hook]
pub(crate) fn use_deferred<F: Fn() -> Html + 'static>(name: Name, compute: F) -> Option<Html> {
    let update = use_force_update();
    let computed = COMPUTED.with_borrow(|computed| computed.get(&name).cloned());
    let is_missing = computed.is_none();

    use_effect_with(name, move |_| {
        let task: Rc<dyn Fn()> = Rc::new(move || {
            let markup = compute();
            COMPUTED.with_borrow_mut(|computed| computed.insert(name, markup));
            update.force_update();
        });
        if is_missing {
            WAITING.with_borrow_mut(|waiting| waiting.push_back(Rc::downgrade(&task)));
            schedule();
        }
        move || drop(task)
    });
    computed
}

fn schedule() {
    if !IS_SCHEDULED.replace(true) {
        Timeout::new(0, run_next).forget();
    }
}

fn run_next() {
    IS_SCHEDULED.set(false);
    let mut waiting = std::iter::from_fn(|| WAITING.with_borrow_mut(VecDeque::pop_front));
    if let Some(task) = waiting.find_map(|task| task.upgrade()) {
        task();
        schedule();
    }
}
