//! The latest frame of moving messages, passed directly to the layers that draw it.
//!
//! Messages move sixty times a second while the rest of the page stays the same, so frames bypass the page's rendering.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

use crate::analysis::snapshot::Frame;
use crate::analysis::snapshot::titles::Titles;

/// The latest frame. All clones share it.
#[derive(Clone, Default)]
pub(crate) struct Animation(Rc<SharedFrame>);

#[derive(Default)]
struct SharedFrame {
    frame: RefCell<Rc<Frame>>,
    titles: RefCell<Rc<Titles>>,
    watchers: RefCell<Vec<(u64, Watcher)>>,
    next: Cell<u64>,
}

type Watcher = Rc<dyn Fn(&Rc<Frame>)>;

/// A subscription to frames that ends when it is dropped.
pub(crate) struct Subscription {
    moving: Animation,
    number: u64,
}

impl Animation {
    /// Returns the latest frame.
    pub(crate) fn frame(&self) -> Rc<Frame> {
        Rc::clone(&self.0.frame.borrow())
    }

    /// Returns the titles of the messages in the latest frame.
    pub(crate) fn titles(&self) -> Rc<Titles> {
        Rc::clone(&self.0.titles.borrow())
    }

    /// Sets the titles for the frames that follow.
    pub(crate) fn set_titles(&self, titles: Titles) {
        *self.0.titles.borrow_mut() = Rc::new(titles);
    }

    /// Passes a frame to all watchers, in the order in which they subscribed.
    pub(crate) fn show(&self, frame: Frame) {
        let frame = Rc::new(frame);
        *self.0.frame.borrow_mut() = Rc::clone(&frame);
        // A watcher may unsubscribe while it handles this frame.
        let watchers = self.0.watchers.borrow().clone();
        for (_, watcher) in watchers {
            watcher(&frame);
        }
    }

    /// Calls `watcher` with every new frame until the returned subscription is dropped.
    pub(crate) fn watch(&self, watcher: impl Fn(&Rc<Frame>) + 'static) -> Subscription {
        let number = self.0.next.replace(self.0.next.get() + 1);
        self.0
            .watchers
            .borrow_mut()
            .push((number, Rc::new(watcher)));
        Subscription {
            moving: self.clone(),
            number,
        }
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let mut watchers = self.moving.0.watchers.borrow_mut();
        watchers.retain(|(number, _)| *number != self.number);
    }
}

impl PartialEq for Animation {
    /// Compares identity, not the frames.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for Animation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Moving").field(&self.frame().now).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::SimTime;

    fn frame(micros: u64) -> Frame {
        Frame {
            now: SimTime::from_micros(micros),
            dots: Vec::new(),
        }
    }

    #[test]
    fn watchers_get_every_frame_while_they_are_subscribed() {
        let moving = Animation::default();
        let seen = Rc::new(RefCell::new(Vec::new()));
        let watch = |name: &'static str| {
            let seen = Rc::clone(&seen);
            moving.watch(move |frame| seen.borrow_mut().push((name, frame.now.as_micros())))
        };
        moving.show(frame(1));
        let first = watch("first");
        let second = watch("second");
        moving.show(frame(2));
        drop(first);
        moving.show(frame(3));
        drop(second);
        moving.show(frame(4));
        assert_eq!(*seen.borrow(), [("first", 2), ("second", 2), ("second", 3)]);
        assert_eq!(moving.frame().now.as_micros(), 4);
    }

    #[test]
    fn a_watcher_may_unsubscribe_while_it_handles_a_frame() {
        let moving = Animation::default();
        let watching = Rc::new(RefCell::new(None));
        let watched = Rc::clone(&watching);
        *watching.borrow_mut() = Some(moving.watch(move |_| drop(watched.borrow_mut().take())));
        moving.show(frame(1));
        assert!(watching.borrow().is_none());
        moving.show(frame(2));
    }
}
