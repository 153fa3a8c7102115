//! A deterministic discrete-event simulation of the servers, the clients and the network.
//!
//! A [`World`] is plain data. It can be cloned, compared by its events, and run at any speed,
//! because nothing in it waits. [`World::step`] handles the next scheduled item (a message, a timer
//! or a disk sync), and virtual time jumps there. [`World::act`] executes an [`Action`], the only
//! outside input. A run is a single sequence of these [turns](World::turn). A run is therefore a
//! value, a [`Run`]: settings, seed, initial disk contents, and the actions with their times. The
//! same run gives the same events, natively and in the browser.
//!
//! A [`Simulation`] is a world with its trace, its invariant checkers and its [`metrics`]. The
//! page, the [`swarm`] (randomized testing) and the scenarios drive simulations. A [`Mirror`] keeps
//! real storage, such as the browser's, equal to the disks of a world. A
//! [`History`](history::History) lets a user return to any moment of a run and act there.
//!
//! # Where to read
//!
//! `world.rs` has the state. `events.rs` makes a step, and `act.rs` executes an action. Most other
//! files add one feature to [`World`], such as pauses, load or repairs.
//!
//! # Engine revisions
//!
//! A saved run must replay exactly, even after the engine's behaviour has changed. So a run names
//! the *revision* of the engine that made it, and code asks `rules.has(Change::…)` or
//! `rules.predates(Change::…)` wherever the revisions differ. A new run has every change, so a
//! first reading can skip each early return of the second kind.
//!
//! # Machines and their clocks
//!
//! Each server runs on a machine, a [`Node`], with a disk and a clock. The clock may run fast or
//! slow, and it is the only one that the server sees. The server's process can be paused and
//! resumed; its input is buffered meanwhile, as on a real machine.
//!
//! # Automatic load and faults
//!
//! The world can generate client requests ([`LoadRate`]) and inject random faults ([`Chaos`]). An
//! action switches each of them on and off. Everything else about them follows from the seed, so
//! they replay with the run. What they do is in the trace, but not among the run's actions: a
//! replay that also repeated it would do everything twice.
//!
//! # Real storage and determinism
//!
//! The browser's storage may reject a write at any moment, which no seed can predict. The mirror
//! therefore writes *before* the world handles the end of a sync. If the storage rejects the write,
//! the mirror executes [`Action::FillDisk`] instead, and the world continues from there. The
//! failure is then part of the run, and replays.

mod act;
mod act_error;
mod administer;
mod chaos;
mod circumstances;
mod clock;
mod cluster;
mod config;
mod disks;
mod events;
mod fault;
mod flood;
mod forger;
pub mod given_logs;
pub mod history;
mod liar;
mod lineage;
mod load;
mod messages;
pub mod metrics;
mod mirror;
mod network;
mod node;
mod pause;
pub(crate) mod repair;
mod rule_fields;
pub mod run;
mod schedule;
pub mod shrink;
mod simulation;
mod slow_disk;
mod stamped;
pub mod swarm;
mod tamper;
pub mod view;
mod world;

pub use act_error::ActError;
pub use circumstances::Circumstances;
pub use clock::{Clock, RATE_FASTEST, RATE_SLOWEST, TRUE_RATE};
pub use cluster::{Cluster, chain_of_file, disk_file};
pub use config::{Config, ConfigError};
pub use disks::{Disks, LostSession};
pub use flood::Flood;
pub use lineage::LINEAGE_KEY;
pub use mirror::Mirror;
pub use network::Flight;
pub use node::{Down, Node};
pub use repair::Fitness;
pub use repair::RepairStage;
pub use run::{Replay, Run, RunError};
pub use simulation::{Simulation, TRACE_CAPACITY};
pub use stamped::Stamped;
pub use world::{World, WorldError};

pub use crate::action::{Action, Chaos, LoadRate, Trick};

#[cfg(test)]
mod fault_tests;
#[cfg(test)]
mod load_and_chaos_tests;
#[cfg(test)]
mod message_tests;
#[cfg(test)]
mod old_record_tests;
#[cfg(test)]
mod reload_tests;
