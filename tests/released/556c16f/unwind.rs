use std::panic::{RefUnwindSafe, UnwindSafe};

use watercooler::session::pieces::{Piecework, Undertaking};
use watercooler::*;

fn rooms<'a>(
    parts: (
        directory::Directory,
        metrics::Coverage,
        network::Links,
        network::Network<u8>,
    ),
    more: (
        node_map::NodeMap<u8>,
        simulation::Schedules,
        seen::narration::Narrator<'a>,
    ),
) -> impl UnwindSafe + RefUnwindSafe {
    (parts, more)
}

fn job<W>(job: Undertaking<W>) -> impl Unpin + UnwindSafe
where
    W: Piecework<Piece: Unpin + UnwindSafe, Outcome: RefUnwindSafe> + Unpin + UnwindSafe,
{
    job
}
