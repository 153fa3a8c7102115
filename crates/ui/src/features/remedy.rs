//! Turns a remedy that *Why?* suggests into a button's label and command.

use super::settings::preset::current_config;
use crate::model::command::Command;
use raftbank_sim::sim::{Config, World};
use raftbank_why::{Fix, Remedy};

pub(crate) fn button(world: &World, remedy: &Remedy) -> (String, Command) {
    let command = match remedy.fix {
        Fix::Act(ref action) => Command::Act(action.clone()),
        Fix::SwitchOn(rule) => Command::Rules(world.config().rules.with(rule)),
        Fix::Difficulty(difficulty) => {
            Command::ResetWith(Box::new(Config { difficulty, ..current_config(world) }))
        }
    };
    (remedy.text.clone(), command)
}
