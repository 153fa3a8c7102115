//! Drops the browser's events for a press that [`Press::is_stray_after`] the last one.

use crate::model::double_press::Press;
use crate::platform::browser;
use crate::widgets::geometry::Point;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Event, MouseEvent, PointerEvent};

/// The events that the guard handles, before any component does. A stray `mousedown` would select
/// the text that has taken the control's place.
pub(super) const EVENTS: [&str; 3] = ["pointerdown", "mousedown", "click"];

/// The attributes that, with its text, make up what a control says.
const STATES: [&str; 4] = ["aria-label", "aria-expanded", "aria-pressed", "aria-checked"];

pub(super) fn guard() -> impl Fn(Event) + Clone {
    let first = Rc::new(RefCell::new(None));
    let is_mouse = Rc::new(Cell::new(true));
    move |event| {
        // Not every browser says in a click which pointer has made it.
        if let Some(pointer) = event.dyn_ref::<PointerEvent>()
            && event.type_() == "pointerdown"
        {
            return is_mouse.set(pointer.pointer_type() == "mouse");
        }
        let Some(press) = event.dyn_ref().map(|event| describe(event, is_mouse.get())) else {
            return;
        };
        if first.borrow().as_ref().is_some_and(|first| press.is_stray_after(first)) {
            event.prevent_default();
            event.stop_propagation();
        } else {
            first.replace((event.type_() == "click").then_some(press));
        }
    }
}

fn describe(event: &MouseEvent, is_mouse: bool) -> Press {
    // `detail` is the count of clicks. It is 0 for a key, and for a script's `click()`.
    let is_key = event.detail() == 0 && event.is_trusted();
    // A key never misses its control, and two quick presses are often meant. So only the buttons that
    // would undo an attack ask to be guarded against keys.
    let controls = if is_key { "button[data-guards-keys]" } else { "button, [data-server]" };
    let control = browser::closest(event, controls);
    let place =
        match control.as_ref().filter(|_| is_key).map(|control| control.get_bounding_client_rect())
        {
            Some(bounds) => Point::new(bounds.x() + bounds.width() / 2.0, bounds.y()),
            None => Point::new(event.client_x().into(), event.client_y().into()),
        };
    let meaning = control.map(|control| {
        let states = STATES.iter().filter_map(|name| control.get_attribute(name));
        states.chain(control.text_content()).collect()
    });
    let is_counted = event.detail() > 1 || !event.is_trusted() || (is_mouse && !is_key);
    Press {
        at_ms: event.time_stamp(),
        place,
        click_count: is_counted.then(|| event.detail()),
        meaning,
    }
}
