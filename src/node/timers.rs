//! The node's own timers: for its rounds, and for picking a new favourite.

use super::{Node, NodeEnv, Output, Step, Timer};
use crate::base::names::SHELF;
use crate::base::quantile::exponential;
use crate::base::rng::{Purpose, Stream};
use crate::base::time::Span;
use crate::message::BookId;
use crate::protocol::settings::Rounds;

impl Node {
    /// Returns the timer that begins its next round. Its earlier ones are void.
    pub(crate) fn round_timer(&self) -> Timer {
        Timer::Gossip(self.gossip_token)
    }

    /// Restarts the gossip timer at the node's own offset in the period.
    #[inline(never)]
    pub(super) fn schedule_first_round(&mut self, step: &mut Step<'_>) {
        self.gossip_token += 1;
        let Some(period) = step.env.rules.gossip() else {
            return;
        };
        if step.env.rules.rounds() != Rounds::Staggered {
            return self.schedule_next_round(step);
        }
        step.out.push(Output::Wake {
            after: self.offset_in(period, u64::from(self.gossip_token) * 2, step.env),
            timer: Timer::Gossip(self.gossip_token),
        });
    }

    #[inline(always)]
    pub(super) fn schedule_next_round(&self, step: &mut Step<'_>) {
        let Some(period) = step.env.rules.gossip() else {
            return;
        };
        let timer = Timer::Gossip(self.gossip_token);
        step.out.push(match step.env.rules.rounds() {
            Rounds::Staggered => Output::Wake {
                after: period,
                timer,
            },
            Rounds::Synchronous => Output::Ring {
                after: step.env.rules.until_next_round(step.now).unwrap_or(period),
                timer,
            },
            Rounds::Poisson => {
                let draw = Stream::new(step.env.seed, Purpose::Round, u64::from(self.id().0));
                let draw = draw.draw(self.rounds() << 20 | u64::from(self.gossip_token));
                let micros = u128::from(period.as_micros()) * u128::from(exponential(draw));
                Output::Wake {
                    after: Span::from_micros(u64::try_from(micros >> 32).unwrap_or(u64::MAX)),
                    timer,
                }
            }
        });
    }

    /// Restarts the repick timer at the node's own offset in the second period, so that others hear of
    /// the first favourite before it changes.
    #[inline(never)]
    pub(super) fn schedule_first_repick(&mut self, step: &mut Step<'_>) {
        self.repick_token += 1;
        if let Some(period) = step.env.rules.repick() {
            let offset = self.offset_in(period, u64::from(self.repick_token) * 2 + 1, step.env);
            step.out.push(Output::Wake {
                after: period + offset,
                timer: Timer::Repick(self.repick_token),
            });
        }
    }

    pub(super) fn schedule_next_repick(&self, step: &mut Step<'_>) {
        if let Some(after) = step.env.rules.repick() {
            let timer = Timer::Repick(self.repick_token);
            step.out.push(Output::Wake { after, timer });
        }
    }

    /// Draws a different book from the shelf.
    #[inline(never)]
    pub(super) fn draw_another_book(&mut self, env: &NodeEnv<'_>) -> BookId {
        let shelf = u32::try_from(SHELF.len()).unwrap_or(u32::MAX);
        let stream = Stream::new(env.seed, Purpose::Repick, u64::from(self.id().0));
        let draw = stream.draw(self.repicks_drawn);
        self.repicks_drawn += 1;
        let favourite = self.favourite().0;
        if favourite < shelf {
            // One book fewer to choose from, and those from the current favourite on move up by one:
            // never the same book again.
            let choice = draw.below(shelf - 1);
            BookId(choice + u32::from(choice >= favourite))
        } else {
            BookId(draw.below(shelf))
        }
    }

    /// Returns a random offset in a period, drawn anew for each `n`.
    fn offset_in(&self, period: Span, n: u64, env: &NodeEnv<'_>) -> Span {
        let draw = self.phases(env).draw(n);
        let bound = u32::try_from(period.as_micros()).unwrap_or(u32::MAX);
        Span::from_micros(u64::from(draw.below(bound)))
    }

    fn phases(&self, env: &NodeEnv<'_>) -> Stream {
        let who = u64::from(self.id().0) | u64::from(self.incarnation()) << 32;
        Stream::new(env.seed, Purpose::Phase, who)
    }
}
