//! Panic handling: a copy of the current run, and the banner that the panic hook shows.
//!
//! A panic leaves the runtime in an unknown state, so none of its code runs again. The journal
//! therefore holds the run's inputs separately. The banner uses them to offer two things: a file
//! that reproduces the bug, and a reload that imports the run as it was shortly before the panic,
//! so that the user can watch what led to it. Neither touches the user's saved bank.
//!
//! # Caveats
//!
//! - Going back replays the run, so a long one takes a while. The page stays responsive meanwhile.
//! - After a panic before the first run, only a plain reload is offered.

use super::browser;
use raftbank_bank::base::Time;
use raftbank_sim::sim::run::{InitialView, MAX_CAPTION, Stamp};
use raftbank_sim::sim::{Action, Run, Simulation, Stamped};
use std::cell::{Cell, RefCell};
use std::panic::PanicHookInfo;
use std::sync::Once;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement};

thread_local! {
    static JOURNAL: RefCell<Option<Journal>> = const { RefCell::new(None) };
    static PANICKED: Cell<bool> = const { Cell::new(false) };
}

/// The number of steps by which a saved run extends past the last record, so that it reaches the
/// bug.
const STEPS_BEYOND: u64 = 10_000;

/// The minimum number of steps by which going back rewinds from the last record.
const STEPS_BEFORE: u64 = 32;

/// The `sessionStorage` key that holds the run during the reload.
const KEY: &str = "raftbank-before-the-bug";

/// The inputs needed to replay the run up to its last recorded step.
struct Journal {
    run: Run,
    /// The action that was being applied, if it is not part of `run` yet.
    attempt: Option<Stamped>,
    /// A moment at least [`STEPS_BEFORE`] steps before the last record, or the start of the run.
    earlier: Stamp,
    /// The next value of `earlier`.
    later: Stamp,
}

pub(crate) fn has_panicked() -> bool {
    PANICKED.get()
}

/// Starts the journal afresh, with a copy of this run.
pub(crate) fn begin(simulation: &Simulation) {
    let run = simulation.to_run();
    let beginning = Stamp::BEGINNING;
    JOURNAL.set(Some(Journal { run, attempt: None, earlier: beginning, later: beginning }));
}

/// Records the run's current time and its new actions.
pub(crate) fn record(simulation: &Simulation) {
    JOURNAL.with_borrow_mut(|journal| {
        let Some(Journal { run, attempt, earlier, later }) = journal else { return };
        let world = simulation.world();
        let known = run.actions.len().min(world.actions().len());
        run.actions.extend_from_slice(&world.actions()[known..]);
        run.until = world.now();
        run.steps = world.steps();
        *attempt = None;
        // `later` replaces `earlier` only once it is `STEPS_BEFORE` steps old, so `earlier` is
        // never too close to the last record.
        if run.steps >= later.after_steps + STEPS_BEFORE {
            *earlier = *later;
            *later = Stamp { at: run.until, after_steps: run.steps };
        }
    });
}

/// Records an action before it is applied, so that a panic in it can be reproduced.
pub(crate) fn record_attempt(shown: &Simulation, action: &Action) {
    JOURNAL.with_borrow_mut(|journal| {
        if let Some(journal) = journal {
            let at = shown.world().now();
            let after_steps = shown.world().steps();
            journal.attempt = Some(Stamped { at, after_steps, action: action.clone() });
        }
    });
}

impl Journal {
    /// Returns the run that reproduces the bug.
    fn run_with_bug(&self) -> Run {
        let mut run = self.run.clone();
        run.actions.extend(self.attempt.clone());
        run.until = Time(u64::MAX);
        run.steps += STEPS_BEYOND;
        run
    }

    /// Returns the run up to the bug, set to open a little before its end.
    fn run_before_bug(&self, message: &str) -> Run {
        let last_action = self
            .attempt
            .as_ref()
            .map_or(String::new(), |last| format!(" while this was done: {}", last.action));
        let caption =
            format!("This is the run a moment before the engine stopped{last_action} ({message}).");
        let caption = Some(caption.chars().take(MAX_CAPTION).collect());
        let initial_view =
            InitialView { from: Some(self.earlier), caption, ..InitialView::default() };
        Run { initial_view, ..self.run.clone() }
    }
}

/// Takes the run that [`go_back`] stored before the reload, if any.
pub(crate) fn take_saved_run() -> Option<String> {
    browser::tab_storage_take(KEY)
}

/// Installs the panic hook that shows the banner.
pub fn catch_panics() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        std::panic::set_hook(Box::new(|info: &PanicHookInfo| {
            if !PANICKED.replace(true) {
                web_sys::console::error_1(&info.to_string().into());
                let message = info.payload_as_str().unwrap_or("no message");
                let location =
                    info.location().map(|place| format!("{}:{}", place.file(), place.line()));
                let _ = show_banner(message, &location.unwrap_or_default());
            }
        }));
    });
}

/// Shows the banner through plain DOM calls, because the panic may have come from a component.
fn show_banner(message: &str, location: &str) -> Result<(), JsValue> {
    let document = browser::window().document().ok_or("no document")?;
    let body = document.body().ok_or("no body")?;
    // The app no longer responds, so disable its controls.
    for root in ["app", "tool"].iter().filter_map(|id| document.get_element_by_id(id)) {
        root.set_attribute("inert", "")?;
    }
    let banner = document.create_element("div")?;
    banner.set_class_name("bug");
    banner.set_attribute("role", "alert")?;
    let text = add(&banner, "p", "")?;
    add(&text, "strong", "The engine stopped on a bug.")?;
    add(&text, "code", &format!("{message} ({location})"))?;
    add(&text, "span", "Your saved bank is unchanged.")?;
    body.prepend_with_node_1(&banner)?;

    // These two buttons need a run, which a very early panic does not have.
    if JOURNAL.with_borrow(Option::is_some) {
        let (message, paragraph) = (message.to_owned(), text.clone());
        let back = button(&banner, "Go back to before it", move || {
            if !go_back(&message) {
                paragraph.set_text_content(Some(
                    "The run is too long to keep during a reload: save it, load the page again, and \
                     import it.",
                ));
            }
        })?;
        back.set_class_name("primary");
        button(&banner, "Save the run", || {
            let run = JOURNAL.with_borrow(|journal| journal.as_ref().map(Journal::run_with_bug));
            if let Some(run) = run {
                let _ = browser::download("raftbank-bug.json", &run.to_json());
            }
        })?;
        let _ = back.unchecked_into::<HtmlElement>().focus();
    }
    button(&banner, "Load the page again", browser::reload)?;
    Ok(())
}

/// Stores the run from before the bug and reloads the page, which opens it. Returns false if the
/// run does not fit into the storage.
fn go_back(message: &str) -> bool {
    let run =
        JOURNAL.with_borrow(|slot| slot.as_ref().map(|journal| journal.run_before_bug(message)));
    let is_stored = run.is_some_and(|run| browser::tab_storage_set(KEY, &run.to_json()));
    if is_stored {
        browser::reload();
    }
    is_stored
}

fn add(parent: &Element, tag: &str, text: &str) -> Result<Element, JsValue> {
    let document = browser::window().document().ok_or("no document")?;
    let child = document.create_element(tag)?;
    child.set_text_content(Some(text));
    parent.append_child(&child)?;
    Ok(child)
}

fn button(parent: &Element, label: &str, press: impl Fn() + 'static) -> Result<Element, JsValue> {
    let button = add(parent, "button", label)?;
    let press = Closure::<dyn Fn()>::new(press);
    button.add_event_listener_with_callback("click", press.as_ref().unchecked_ref())?;
    // The banner stays for the life of the page.
    press.forget();
    Ok(button)
}
