//! The world in virtual time: servers on their machines, clients, and the channel between them.
//!
//! A [`World`] is plain data. It can be cloned, compared by its events, and run at any speed,
//! because nothing in it waits: [`World::step`] carries out the next thing that is due, and the
//! clock jumps there. [`World::act`] is the only way in. A run is therefore a value, a [`Run`]:
//! settings, seed, what the disks held, and the actions with their times. The same run gives the
//! same events, natively and in the browser.
//!
//! A [`Simulation`] is a world with its trace, its judges and its [`metrics`]. The page, the swarm
//! and the scenarios drive simulations. A [`Mirror`] keeps a real storage, such as the browser's,
//! equal to the disks of a world. A [`History`](history::History) lets people return to any moment
//! of a run and act there.
//!
//! # Machines and their clocks
//!
//! Each server runs on a machine, a [`Node`], with a disk and a clock. The clock may run fast or
//! slow, and the server knows no other. The server's process can be paused and resumed; whatever
//! reaches it in between waits, as in the buffers of a real machine.
//!
//! # What the world does by itself
//!
//! Clients can send requests by themselves ([`LoadRate`]), and faults can come and go ([`Chaos`]).
//! An action switches each of them on and off. Everything else about them follows from the seed, so
//! they replay with the run.
//!
//! # How a storage that can fail stays outside
//!
//! The browser's storage may refuse a write at any moment, which no seed can predict. The mirror
//! therefore writes *before* the world handles the end of a sync. If the storage refuses, the
//! mirror takes [`Action::FillDisk`] instead, and the world continues from there. The refusal is
//! then part of the run, and replays.

mod act;
mod act_error;
mod administer;
mod chaos;
mod clock;
mod cluster;
mod config;
mod disks;
mod events;
mod fault;
mod forger;
#[doc(hidden)]
pub mod given_logs;
pub mod history;
mod liar;
mod load;
mod messages;
pub mod metrics;
mod mirror;
mod network;
mod node;
mod pause;
mod repair;
mod rule_fields;
pub mod run;
mod schedule;
pub mod shrink;
mod simulation;
mod slow_disk;
mod stamped;
pub mod swarm;
mod tamper;
#[doc(hidden)]
pub mod view;
mod world;

pub use act_error::ActError;
pub use clock::{Clock, RATE_FASTEST, RATE_SLOWEST, TRUE_RATE};
pub use cluster::{Cluster, chain_of_file, disk_file};
pub use config::{Config, ConfigError};
pub use disks::{Disks, LostSession};
pub use mirror::Mirror;
pub use network::Flight;
pub use node::{Down, Node};
pub use repair::RepairStage;
pub use run::{Replay, Run, RunError};
pub use simulation::{Simulation, TRACE_CAPACITY};
pub use stamped::Stamped;
pub use world::{World, WorldError};

pub use crate::action::{Action, ActionKind, Chaos, LoadRate, Trick};

#[cfg(test)]
mod fault_tests;
#[cfg(test)]
mod message_tests;
#[cfg(test)]
mod reload_tests;
#[cfg(test)]
mod traffic_tests;
