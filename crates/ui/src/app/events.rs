//! Window event listeners: keyboard shortcuts, dropped files, focus handling and waking.

use super::double_press;
use super::help::shortcuts_enabled;
use crate::features::palette::component::Palette;
use crate::model::command::Command;
use crate::model::shortcuts::{self, Focus, Press, Shortcut};
use crate::platform::browser;
use crate::platform::listener::{Listener, listen, listen_in_phase};
use crate::runtime::driver::Runtime;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

/// Sends `command` to the runtime on every such window event.
pub(crate) fn watch(event: &'static str, command: Command, runtime: &Runtime) -> Listener {
    let runtime = runtime.clone();
    listen(event, move |_| runtime.send(command.clone()))
}

/// Restarts the clock of a resting bank (one that has stopped because nothing happens in it) on any
/// sign of the visitor. A screen reader may send only `click` and `focusin`.
pub(crate) fn wake_on_input(runtime: &Runtime) -> [Listener; 7] {
    let events =
        ["pointermove", "pointerdown", "wheel", "keydown", "click", "focusin", "visibilitychange"];
    events.map(|event| {
        let runtime = runtime.clone();
        listen(event, move |_| {
            runtime.with(|driver| driver.controller.wake());
        })
    })
}

/// Handles keyboard shortcuts. While the command palette is open, it receives all keys instead.
/// `find` opens it.
pub(crate) fn watch_keys(runtime: &Runtime, palette: Palette, find: Callback<()>) -> Listener {
    let runtime = runtime.clone();
    listen("keydown", move |event| {
        let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };
        // The focused element may have handled the key.
        if event.default_prevented() {
            return;
        }
        if palette.is_open() {
            return palette.press(&event);
        }
        let key = event.key();
        let ctrl = event.ctrl_key();
        let alt = event.alt_key();
        let meta = event.meta_key();
        let press = Press { key: &key, ctrl, alt, meta, held: event.repeat() };
        // Escape is no character key, so it closes things even while the shortcuts are off.
        if !shortcuts_enabled() && key != "Escape" {
            return;
        }
        if let Some(command) =
            runtime.with(|driver| driver.controller.command_for_any_focus(press)).flatten()
        {
            event.prevent_default();
            return runtime.send(command);
        }
        let found = shortcuts::find(press, focus_of(&event), browser::is_presenting());
        let Some((shortcut, server)) = found else { return };
        event.prevent_default();
        match shortcut {
            Shortcut::Find => find.emit(()),
            _ => runtime.send(Command::Shortcut(shortcut, server)),
        }
    })
}

/// Removes the focus from an element that matches the selector.
fn blur_matching(selector: &str) {
    if browser::focused().is_some_and(|element| element.matches(selector).unwrap_or(false)) {
        browser::blur();
    }
}

/// Removes the focus from a button or a `<select>` after a pointer has used it. The space bar then
/// plays or pauses instead of activating the control again.
pub(crate) fn blur_after_clicks() -> [Listener; 2] {
    let chosen = listen("change", |_| blur_matching("select:not(:focus-visible)"));
    let pressed = listen("click", |event| {
        let Some(click) = event.dyn_ref::<MouseEvent>() else { return };
        // `detail` is 0 for a click made with the keyboard.
        if click.detail() > 0 {
            blur_matching("button, a, summary, [role=button]");
        }
    });
    [chosen, pressed]
}

/// Closes a `<details class="popup">` as a menu closes: at Escape, or at a press elsewhere.
pub(crate) fn close_popups() -> [Listener; 2] {
    const OPEN: &str = "details.popup[open]";
    let close = || {
        let popup = browser::window().document()?.query_selector(OPEN).ok()??;
        popup.remove_attribute("open").ok()?;
        popup.first_element_child()
    };
    let escape = listen_in_phase("keydown", true, move |event| {
        let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
        if let Some(summary) = is_escape.then(close).flatten() {
            event.prevent_default();
            browser::focus_on(&summary);
        }
    });
    let elsewhere = listen_in_phase("pointerdown", true, move |event| {
        if browser::closest(&event, OPEN).is_none() {
            close();
        }
    });
    [escape, elsewhere]
}

/// Opens a file that is dropped anywhere on the page.
pub(crate) fn watch_drops(runtime: &Runtime) -> [Listener; 2] {
    let runtime = runtime.clone();
    let allow = listen("dragover", |event| event.prevent_default());
    let take = listen("drop", move |event| {
        event.prevent_default();
        let transfer = event.dyn_ref::<DragEvent>().and_then(|drop| drop.data_transfer());
        let file = transfer.and_then(|transfer| transfer.files()).and_then(|files| files.get(0));
        if let Some(file) = file {
            let runtime = runtime.clone();
            browser::read_file(&file, move |bytes| runtime.open_file(&bytes));
        }
    });
    [allow, take]
}

/// Classifies the element that has the focus, which decides whether a key is a shortcut.
fn focus_of(event: &KeyboardEvent) -> Focus {
    const FIELDS: &str =
        "input:not([type=range], [type=checkbox]), textarea, select, dialog, [role=dialog]";
    let within = |selector: &str| browser::closest(event, selector).is_some();
    // An open dialog, a tool or the double-spend race counts as a field, so that the bank's
    // shortcuts are off there.
    if within(FIELDS) || browser::element_exists("dialog[open], .tool-top, .race") {
        Focus::Field
    } else if within(".projector") {
        // A slide says that Space pauses, so its controls take only Enter.
        Focus::Nothing
    } else if within("button, a, summary, input:not([type=range]), [tabindex]") {
        Focus::Control
    } else {
        Focus::Nothing
    }
}

pub(crate) fn guard_double_presses(runtime: &Runtime) -> [Listener; 4] {
    let runtime = runtime.clone();
    let guard = double_press::guard(move || {
        runtime.with(|driver| {
            driver.controller.report_ignored_press();
            driver.redraw();
        });
    });
    double_press::EVENTS.map(|event| listen_in_phase(event, true, guard.clone()))
}
