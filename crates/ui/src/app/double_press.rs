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
    let control = browser::closest(event, "button, [data-server]");
    let pointer = Point::new(event.client_x().into(), event.client_y().into());
    // `detail` is the count of clicks, and 0 for a key.
    let (place, click_count) = match (event.detail(), &control) {
        // A key never misses its control, and two quick presses are often meant. So only the buttons
        // that would undo an attack ask to be guarded against keys.
        (0, Some(button)) if button.has_attribute("data-guards-keys") => {
            let bounds = button.get_bounding_client_rect();
            (Point::new(bounds.x(), bounds.y()), None)
        }
        (1, _) if !is_mouse => (pointer, None),
        (count, _) => (pointer, Some(count)),
    };
    let meaning = control.map(|control| {
        let states = STATES.iter().filter_map(|name| control.get_attribute(name));
        states.chain(control.text_content()).collect()
    });
    Press { at_ms: event.time_stamp(), place, click_count, meaning }
}
