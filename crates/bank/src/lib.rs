#![doc = include_str!("../README.md")]

pub mod audit;
pub mod bank;
pub mod base;
pub mod chain;
pub mod channel;
pub mod client;
pub mod disk;
pub mod legacy;
pub mod server;
pub mod sign;
mod text;
