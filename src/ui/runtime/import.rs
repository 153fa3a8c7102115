//! Files and links that come into the page, each handed to what opens its kind.

use super::arrive::{Keep, complain, open_run};
use super::{Inner, Runtime, course};
use crate::input::{self, Kind, Link};
use crate::sim::run::link;
use crate::ui::command::Command;
use crate::ui::deflate;
use crate::ui::kit::words::sentence;
use crate::ui::story::banner::Banner;
use crate::ui::story::guest::Origin;
use crate::ui::story::receipt;
use wasm_bindgen_futures::spawn_local;

/// Why a file is not opened that is nothing of Raftbank's.
const FOREIGN_FILE: &str = "It is neither a run nor a lesson nor a receipt. If it is the log of your own \
    Raft, choose “Your own Raft” in the menu and drop it there.";

impl Runtime {
    pub fn open_file(&self, bytes: &[u8]) {
        match input::decode(bytes) {
            Ok(text) => self.send(Command::Import(text)),
            Err(error) => complain(self, sentence(&error.to_string())),
        }
    }

    /// Opens a link. If it is broken, the bank that is shown goes on.
    pub(super) fn follow(&self, link: Link) {
        let code = match link {
            Link::Run(code) => code,
            Link::Lesson(name) => return course::begin_lesson(self, &name, 0),
            _ => return complain(self, FOREIGN_FILE.to_owned()),
        };
        let runtime = self.clone();
        spawn_local(async move {
            match deflate::read(&code).await {
                Ok(text) if link::is_scenario(&text) => {
                    runtime.with(|inner| inner.begin_scenario(&text, 0));
                }
                Ok(text) => open_run(&runtime, &text, Keep::AsGuest(Origin::Link), |_| {}),
                Err(why) => complain(&runtime, format!("The link cannot be read: {why}.")),
            }
        });
    }
}

impl Inner {
    pub(super) fn import(&mut self, text: &str, runtime: &Runtime) {
        self.screen.teller.receipt = None;
        match Kind::of(text) {
            Kind::Scenario => self.begin_scenario(text, 0),
            Kind::Run => open_run(runtime, text, Keep::AsGuest(Origin::File), |_| {}),
            Kind::Excerpt | Kind::Disk => {
                self.screen.teller.receipt = Some(receipt::voice(self.simulation().world(), text));
            }
            Kind::Link(link) => runtime.follow(link),
            _ => self.scene.lasting.push(Banner::NotOpened { why: FOREIGN_FILE.to_owned() }),
        }
    }
}
