//! Drops the browser's events for a press that [`Press::is_stray_after`] the last one, and for the
//! repeats of a held key that would press a control again.
//!
//! A control that is made for quick presses, or an element around it, has the attribute `data-repeats`.

use crate::model::double_press::{Control, Input, Press};
use crate::platform::browser;
use crate::widgets::geometry::Point;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Event, KeyboardEvent, MouseEvent, PointerEvent};

/// The events that the guard handles, before any component does. A stray `mousedown` would select
/// the text that has taken the control's place.
pub(super) const EVENTS: [&str; 4] = ["pointerdown", "mousedown", "click", "keydown"];

const CONTROLS: &str = "button, a, summary, [role=button], [data-server]";

/// The attributes that, with its text, make up what a control says.
const STATES: [&str; 4] = ["aria-label", "aria-expanded", "aria-pressed", "aria-checked"];

/// Returns the listener for all [`EVENTS`]. It calls `report` when it keeps a press from a control.
pub(super) fn guard(report: impl Fn() + Clone) -> impl Fn(Event) + Clone {
    let previous = Rc::new(RefCell::new(None));
    let is_mouse = Rc::new(Cell::new(true));
    move |event| {
        // Not every browser says in a click which pointer has made it.
        if let Some(pointer) = event.dyn_ref::<PointerEvent>()
            && event.type_() == "pointerdown"
        {
            return is_mouse.set(pointer.pointer_type() == "mouse");
        }
        if event.dyn_ref().is_some_and(is_held_press) {
            return discard(&event);
        }
        let Some(press) = event.dyn_ref().and_then(|event| describe(event, is_mouse.get())) else {
            return;
        };
        if previous.borrow().as_ref().is_some_and(|previous| press.is_stray_after(previous)) {
            discard(&event);
            if event.type_() == "click" && press.control.is_some() {
                report();
            }
        } else {
            previous.replace((event.type_() == "click").then_some(press));
        }
    }
}

fn discard(event: &Event) {
    event.prevent_default();
    event.stop_propagation();
}

/// Whether a held key would press a control or submit a form again.
fn is_held_press(event: &KeyboardEvent) -> bool {
    let is_within = |selector| browser::closest(event, selector).is_some();
    let presses = || match event.key().as_str() {
        "Enter" => !is_within("textarea"),
        " " => is_within(CONTROLS),
        _ => false,
    };
    event.repeat() && presses() && !repeats(event)
}

fn repeats(event: &Event) -> bool {
    browser::closest(event, "[data-repeats]").is_some()
}

/// Describes a press, unless it needs no guard.
fn describe(event: &MouseEvent, is_mouse: bool) -> Option<Press> {
    let pointer = Point::new(event.client_x().into(), event.client_y().into());
    // `detail` is the count of clicks, and 0 for a key or a script.
    let (place, input) = match event.detail() {
        // A key never misses its control. So only the buttons that would undo an attack ask to be
        // guarded against keys.
        0 => {
            let button = browser::closest(event, "[data-guards-keys]")?;
            let bounds = button.get_bounding_client_rect();
            (Point::new(bounds.x(), bounds.y()), Input::Key)
        }
        1 if !is_mouse => (pointer, Input::Tap),
        count => (pointer, Input::Click(count)),
    };
    let control = browser::closest(event, CONTROLS).map(|control| {
        let states = STATES.iter().filter_map(|name| control.get_attribute(name));
        Control { meaning: states.chain(control.text_content()).collect(), repeats: repeats(event) }
    });
    Some(Press { at_ms: event.time_stamp(), place, input, control })
}
