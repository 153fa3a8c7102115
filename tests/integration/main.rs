//! The native tests of the public API and of the command line, linked as one program.

#![cfg(not(target_arch = "wasm32"))]

mod architecture;
mod challenges;
mod checkers;
mod code_tour;
mod command_line;
mod contrast;
mod diagnosis;
mod histories;
mod lab;
mod lessons;
mod liveness;
mod log_helpers;
mod logs;
mod manual;
mod production_logs;
mod released;
mod repair;
mod rules;
mod same_everywhere;
mod scenarios;
mod stalls;
mod stylesheets;
mod why;
