//! Numbered runs on all cores, with their results in order.

use std::collections::BTreeMap;
use std::sync::{Mutex, mpsc};

/// Computes a result for each number on all cores, and passes the results to `take` in the order of the numbers, each as soon as it is
/// there. So the outcome does not depend on the number of cores. Ends early if `take` returns false.
///
/// Each thread calls `worker` once for its own function: runs share data in ways that cannot cross threads.
///
/// # Errors
/// The first error of `take`.
pub(super) fn in_order<T: Send, W: Fn(u64) -> T>(
    numbers: impl Iterator<Item = u64> + Send,
    worker: impl Fn() -> W + Sync,
    mut take: impl FnMut(T) -> Result<bool, String>,
) -> Result<(), String> {
    let numbers = Mutex::new(numbers.enumerate());
    let next = || numbers.lock().ok()?.next();
    let (sender, results) = mpsc::channel();
    let work = |sender: mpsc::Sender<(usize, T)>| {
        let compute = worker();
        while let Some((place, number)) = next() {
            if sender.send((place, compute(number))).is_err() {
                break;
            }
        }
    };
    rayon::in_place_scope(|scope| {
        for _ in 0..rayon::current_num_threads() {
            let work = &work;
            let sender = sender.clone();
            scope.spawn(move |_| work(sender));
        }
        drop(sender);
        let mut early = BTreeMap::new();
        let mut due = 0;
        // Dropping `results` at the end stops the threads.
        for (place, result) in results {
            early.insert(place, result);
            while let Some(result) = early.remove(&due) {
                due += 1;
                if !take(result)? {
                    return Ok(());
                }
            }
        }
        Ok(())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_come_in_order_until_they_are_refused() {
        let mut taken = Vec::new();
        let take = |square| {
            taken.push(square);
            Ok(taken.len() < 500)
        };
        assert_eq!(in_order(3.., || |number| number * number, take), Ok(()));
        assert!(taken.into_iter().eq((3..503).map(|number| number * number)));
        let refuse = |number| Err(format!("not {number}"));
        assert_eq!(
            in_order(7.., || |number| number, refuse),
            Err("not 7".to_owned())
        );
    }
}
