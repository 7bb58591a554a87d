//! An adapter that passes Watercooler's random draws to the libraries foca and iroh-gossip.

use std::convert::Infallible;

use rand_core::TryRng;
use watercooler::Stream;

/// The random draws of one node.
#[derive(Debug)]
pub struct Draws {
    from: Stream,
    drawn: u64,
}

impl Draws {
    /// Returns the draws of a stream, from its beginning.
    pub fn of(from: Stream) -> Self {
        Self { from, drawn: 0 }
    }
}

impl TryRng for Draws {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        self.try_next_u64().map(|bits| (bits >> 32) as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        self.drawn += 1;
        Ok(self.from.draw(self.drawn).bits())
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        for piece in bytes.chunks_mut(8) {
            let bits = self.try_next_u64()?.to_le_bytes();
            piece.copy_from_slice(&bits[..piece.len()]);
        }
        Ok(())
    }
}
