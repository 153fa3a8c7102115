//! Keeps the second half of a double click from pressing something else.
//!
//! A press may turn its button into the opposite, or put another button under the pointer. The
//! second click counts only if it meets a button that still says the same.

use crate::platform::browser;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Event, MouseEvent};

/// The attributes that, with its text, make up what a button says.
const STATES: [&str; 4] = ["aria-label", "aria-expanded", "aria-pressed", "aria-checked"];

/// Returns the handler for `click`, and for `mousedown`, which would select the text that has taken
/// the button's place. It must run before those of the components.
pub(super) fn guard() -> impl Fn(Event) + Clone {
    let first = Rc::new(RefCell::new(None));
    move |event| {
        let Some(click) = event.dyn_ref::<MouseEvent>() else { return };
        let button = browser::closest(&event, "button");
        let meaning = button
            .map(|button| (button.text_content(), STATES.map(|name| button.get_attribute(name))));
        // `detail` counts the clicks in quick succession at one place.
        if click.detail() != 2 {
            first.replace(meaning);
        } else if first.borrow().is_some() && *first.borrow() != meaning {
            event.prevent_default();
            event.stop_propagation();
        }
    }
}
