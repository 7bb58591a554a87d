//! Watercooler: a gossip playground that runs wholly in a browser tab.
//!
//! Simulated nodes tell each other their favourite books over a virtual network. You create, kill, freeze and separate
//! them, and watch what each node believes.
//!
//! ```
//! let mut room = watercooler::Room::new(7);
//! room.tell("new ada\nnew 49 join ada\nloss 20%")?;
//! room.run("1s")?;
//! room.tell("kill 8020")?;
//! room.run("until converged")?;
//! for name in room.names() {
//!     println!("{name} knows that ada likes {:?}", room.knows(name, "ada"));
//! }
//! # assert_eq!(room.names().filter(|name| room.knows(name, "ada").is_some()).count(), 50);
//! # Ok::<(), watercooler::ScriptError>(())
//! ```
//!
//! To run a protocol of your own in such a room, implement [`CustomProtocol`].
//!
//! # Principles
//!
//! 1. **Same recording, same fingerprint.** A run is a pure function of its [`Recording`](recording::Recording): a seed and timed
//!    commands. Native and wasm, debug and release agree to the bit.
//! 2. **Two ways to change a run**: [apply](simulation::Simulation::apply) a [`Command`](command::Command), or let simulated time pass.
//! 3. **[Randomness](base::rng) is counter-based**: changing one link, or adding a node, changes no other draw.
//! 4. **Everything is bounded**, and what is dropped at a bound is counted and shown.
//!
//! # Where to start reading
//!
//! | module | contents |
//! |---|---|
//! | the core | the simulator: [`message`]s, [`node`]s as state machines, the gossip [`protocol`]s that they run, and the [`network`] between them; [`simulation`] connects these, and [`command`] is the language that changes them |
//! | [`base`] | the base layer: time, random numbers, text |
//! | [`views`] | view models of a run: pictures, sentences, theory |
//! | [`session`] | the user's session: time machine, files, links |
//! | [`page`] | the meaning of buttons and keys |
//! | [`lab`] | experiments with published results |
//! | `terminal` | the command line, on every target except WebAssembly |
//! | `app`, `components` | the page itself, the only part that touches a browser |
//!
//! # References
//!
//! - \[Almeida2018\] P. Almeida, A. Shoker, C. Baquero, *Delta state replicated data types*, Journal of Parallel and Distributed Computing 111.
//! - \[Bailey1957\] N. Bailey, *The mathematical theory of epidemics*, 1957: the simple stochastic epidemic.
//! - \[Barabasi1999\] A.-L. Barabási, R. Albert, *Emergence of scaling in random networks*, Science 286: graphs that grow by preferential
//!   attachment.
//! - \[Boyd2006\] S. Boyd, A. Ghosh, B. Prabhakar, D. Shah, *Randomized gossip algorithms*, IEEE Transactions on Information Theory 52: rounds
//!   at random times, by a Poisson clock for each node.
//! - \[Callaway2000\] D. Callaway, M. Newman, S. Strogatz, D. Watts, *Network robustness and fragility: percolation on random graphs*, Physical
//!   Review Letters 85: the parts that stay connected when a graph loses nodes.
//! - \[Dadgar2018\] A. Dadgar, J. Phillips, J. Currey, *Lifeguard: local health awareness for more accurate failure detection*, DSN workshops
//!   2018: the effect of slow nodes on SWIM, and remedies.
//! - \[Das2002\] A. Das, I. Gupta, A. Motivala, *SWIM: scalable weakly-consistent infection-style process group membership protocol*, DSN 2002.
//! - \[Demers87\] A. Demers et al., *Epidemic algorithms for replicated database maintenance*, PODC 1987: rumors, infection,
//!   anti-entropy.
//! - \[Erdos1959\] P. Erdős, A. Rényi, *On random graphs I*, Publicationes Mathematicae 6; with each link drawn independently, E. Gilbert,
//!   *Random graphs*, Annals of Mathematical Statistics 30, 1959.
//! - \[Gilbert1960\] E. Gilbert, *Capacity of a burst-noise channel*, Bell System Technical Journal 39; \[Elliott1963\] E. Elliott,
//!   *Estimates of error rates for codes on burst-noise channels*, ibid. 42: loss in bursts.
//! - \[Hayashibara2004\] N. Hayashibara, X. Défago, R. Yared, T. Katayama, *The phi accrual failure detector*, SRDS 2004.
//! - \[Jelasity2005\] M. Jelasity, A. Montresor, O. Babaoglu, *Gossip-based aggregation in large dynamic networks*, ACM Transactions on
//!   Computer Systems 23: averaging in pairs.
//! - \[Jensen1953\] A. Jensen, *Markoff chains as an aid in the study of Markoff processes*, Skandinavisk Aktuarietidskrift 36:
//!   uniformisation.
//! - \[Karp2000\] R. Karp, C. Schindelhauer, S. Shenker, B. Vöcking, *Randomized rumor spreading*, FOCS 2000: the median counter.
//! - \[Kempe2003\] D. Kempe, A. Dobra, J. Gehrke, *Gossip-based computation of aggregate information*, FOCS 2003: push-sum.
//! - \[Kermarrec2003\] A.-M. Kermarrec, L. Massoulié, A. Ganesh, *Probabilistic reliable dissemination in large-scale systems*, IEEE
//!   Transactions on Parallel and Distributed Systems 14: infect and die, and the fanout it needs.
//! - \[Leitao2007\] J. Leitão, J. Pereira, L. Rodrigues, *Epidemic broadcast trees*, SRDS 2007: relative message redundancy and last
//!   delivery hop (Plumtree).
//! - \[Leitao2007b\] J. Leitão, J. Pereira, L. Rodrigues, *HyParView: a membership protocol for reliable gossip-based broadcast*, DSN 2007.
//! - \[Luby1988\] M. Luby, C. Rackoff, *How to construct pseudorandom permutations from pseudorandom functions*, SIAM Journal on
//!   Computing 17: shuffles in which each position can be computed independently.
//! - \[Renesse1998\] R. van Renesse, Y. Minsky, M. Hayden, *A gossip-style failure detection service*, Middleware 1998.
//! - \[Renesse2008\] R. van Renesse, D. Dumitriu, V. Gough, C. Thomas, *Efficient reconciliation and flow control for anti-entropy protocols*,
//!   LADIS 2008: Scuttlebutt.
//! - \[Salmon2011\] J. Salmon et al., *Parallel random numbers: as easy as 1, 2, 3*, SC 2011: draws as a function of a counter.
//! - \[Shapiro2011\] M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski, *Conflict-free replicated data types*, SSS 2011.
//! - \[Steele2014\] G. Steele, D. Lea, C. Flood, *Fast splittable pseudorandom number generators*, OOPSLA 2014: SplitMix64.
//! - \[Voulgaris2005\] S. Voulgaris, D. Gavidia, M. van Steen, *CYCLON: inexpensive membership management for unstructured P2P overlays*, Journal
//!   of Network and Systems Management 13.
//! - \[Vyzovitis2020\] D. Vyzovitis et al., *GossipSub: attack-resilient message propagation in the Filecoin and ETH2.0 networks*, 2020; the
//!   specification is that of libp2p, pubsub/gossipsub.
//! - \[Watts1998\] D. Watts, S. Strogatz, *Collective dynamics of 'small-world' networks*, Nature 393: rings with some links rewired.
//! - \[Wilson1927\] E. B. Wilson, *Probable inference, the law of succession, and statistical inference*, JASA 22: confidence intervals of proportions.
//! - \[RFC4122\] P. Leach, M. Mealling, R. Salz, *A universally unique identifier (UUID) URN namespace*, 2005.

#[doc(hidden)]
pub mod released;
#[doc(hidden)]
pub use {base as ground, settings as knobs, views as seen};

pub use message::CustomPacket;
pub use protocol::{CustomProtocol, Host};
pub use session::performance::ScriptError;
pub use session::room::Room;

#[macro_use]
pub mod base;

// -- the core: the simulator --
pub mod command;
pub mod directory;
pub mod invariants;
pub mod journal;
pub mod lab;
pub mod message;
pub mod metrics;
pub mod network;
pub mod node;
pub mod node_map;
pub mod protocol;
pub mod recording;
pub mod settings;
pub mod simulation;
pub mod topology;

// -- the page --
pub mod page;
pub mod session;
pub mod views;

// -- the terminal --
#[cfg(not(target_arch = "wasm32"))]
pub mod terminal;

#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub mod app;
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub mod components;
