//! The part of handing in that needs a browser: making the link, and passing it on.

use super::{Driver, Runtime};
use crate::model::hand_in::Delivery;
use crate::platform::address::{self, Display, HOMEWORK, LinkTarget};
use crate::platform::{browser, compression};
use wasm_bindgen_futures::spawn_local;

/// Keeps a lesson up to date with what is flushed, and the open panel with what other tabs store.
pub(super) fn listen(runtime: &Runtime) {
    let handle = runtime.clone();
    browser::listen_forever(browser::BrowserStore::FLUSHED, move || {
        handle.with(|driver| {
            if driver.shown.as_ref().is_some_and(|page| page.marking.is_some()) {
                driver.refresh();
            }
        });
    });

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

impl Driver {
    pub(super) fn deliver(&mut self, delivery: Delivery, runtime: &Runtime) {
        let Some(link) = self.controller.hand_in_form().and_then(|form| form.link.clone()) else {
            if delivery == Delivery::OwnTab {
                self.open_tab(&self.lesson_address());
            }
            return;
        };
        match delivery {
            Delivery::Copy => copy(link, runtime.clone()),
            Delivery::Send => browser::share("Homework", &link),
            Delivery::File => {
                self.report_save(browser::download("raftbank-homework.txt", &link).is_ok());
            }
            Delivery::OwnTab => self.open_tab(&link),
        }
    }

    /// Returns the address of the open lesson in the full page. *Next* may have led on from the
    /// lesson that the frame's own address names.
    fn lesson_address(&self) -> String {
        let address = browser::address();
        match self.controller.saved_lesson_name().filter(|name| !name.is_empty()) {
            Some(name) => address::write(&address, Some(LinkTarget::Lesson(name)), Display::Page),
            None => address::with_display(&address, Display::Page),
        }
    }

    fn open_tab(&mut self, address: &str) {
        if !matches!(browser::window().open_with_url_and_target(address, "_blank"), Ok(Some(_))) {
            self.controller.show_notice("The browser did not let a new tab open");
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
