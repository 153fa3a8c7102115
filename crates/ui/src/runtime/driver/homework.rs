//! The part of handing in that needs a browser: making the link, and passing it on.

use super::{Driver, Runtime, course};
use crate::model::hand_in::Delivery;
use crate::platform::address::{self, HOMEWORK};
use crate::platform::{browser, compression};
use gloo_timers::future::TimeoutFuture;
use raftbank_engine::scenario::library::Entry;
use raftbank_engine::scenario::{Preparation, PreparedLesson, Scenario};
use wasm_bindgen_futures::spawn_local;

/// The number of steps for which a lesson plays off screen before the browser gets a turn.
const STEPS_PER_SLICE: u64 = 1_000;

/// Keeps the open panel up to date with what other tabs store.
pub(super) fn listen(runtime: &Runtime) {
    let runtime = runtime.clone();
    browser::listen_forever("storage", move || {
        runtime.with(|driver| {
            if driver.controller.hand_in_form().is_some() {
                driver.controller.update_hand_in();
                driver.refresh();
            }
        });
    });
}

/// Compresses a student's work into its link.
pub(super) fn pack(runtime: Runtime, json: String) {
    spawn_local(async move {
        let code = compression::compress(&json).await;
        runtime.update(|controller| match code {
            Ok(code) => {
                let link = format!("{}#{HOMEWORK}={code}", address::base(&browser::address()));
                controller.receive_homework_link(&json, link);
            }
            Err(why) => controller.show_notice(&format!("A link cannot be made: {why}")),
        });
    });
}

/// Plays a lesson of the course off screen, for its record.
pub(super) fn play_finished(runtime: Runtime, entry: &'static Entry) {
    spawn_local(async move {
        let lesson = play(entry).await;
        runtime.update(|controller| controller.receive_played(entry, lesson));
    });
}

async fn play(entry: &Entry) -> Option<PreparedLesson> {
    let scenario = Scenario::parse(&course::fetch(entry.name).await?).ok()?;
    let mut preparation = Box::new(Preparation::new(scenario, u64::MAX));
    while !preparation.advance(STEPS_PER_SLICE).ok()? {
        TimeoutFuture::new(0).await;
    }
    Some(preparation.into_lesson())
}

impl Driver {
    pub(super) fn deliver(&mut self, delivery: Delivery, runtime: &Runtime) {
        let Some(link) = self.controller.hand_in_form().and_then(|form| form.link.clone()) else {
            return;
        };
        match delivery {
            Delivery::Copy => copy(link, runtime.clone()),
            Delivery::Send => browser::share("Homework", &link),
            Delivery::File => {
                self.report_save(browser::download("raftbank-homework.txt", &link).is_ok());
            }
        }
    }
}

fn copy(link: String, runtime: Runtime) {
    browser::copy(link.clone(), move |is_copied| {
        runtime.update(|controller| match controller.hand_in_form() {
            Some(form) if is_copied => form.is_copied = form.link == Some(link),
            _ => controller.show_notice("The browser did not let it be copied"),
        });
    });
}
