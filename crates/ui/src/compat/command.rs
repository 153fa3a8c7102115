//! The items of `ui::command` in release 0.1.1: the commands that the page's controls send. They
//! keep their old names here, so that code written for that release still compiles.

pub use crate::model::command::{Command, Download, LessonCommand as Wish, Travel};

use crate::runtime::controller::Controller;
use raftbank_sim::sim::{Action, Config};

impl Controller {
    /// Changes the network's settings at once, and keeps the others for the next reset.
    pub(crate) fn configure(&mut self, config: Config) {
        if config.network != *self.simulation().world().channel().settings() {
            self.act(Action::Network { settings: config.network });
        }
        self.session.run.config = config;
    }
}
