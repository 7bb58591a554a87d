//! Comparisons of Watercooler's protocols with chitchat, crdts, foca and iroh-gossip: `make test-comparisons`.

pub use draws::Draws;

#[cfg(test)]
mod chitchat;
#[cfg(test)]
mod crdts;
mod draws;
#[cfg(test)]
mod foca;
#[cfg(test)]
mod iroh;

/// Applies commands, one in each line, all of which must be accepted.
#[cfg(test)]
fn give(run: &mut watercooler::Simulation, lines: &str) {
    for line in lines.lines() {
        run.apply(&line.parse().expect(line)).expect(line);
    }
}
