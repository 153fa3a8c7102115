//! Listeners for the window's events.

use super::browser;
use wasm_bindgen::prelude::*;

pub fn listen(event: &'static str, handle: impl Fn(web_sys::Event) + 'static) -> Listener {
    listen_in_phase(event, false, handle)
}

pub(crate) fn listen_in_phase(
    event: &'static str,
    captures: bool,
    handle: impl Fn(web_sys::Event) + 'static,
) -> Listener {
    let listener = Closure::<dyn Fn(web_sys::Event)>::new(handle);
    let _ = browser::window().add_event_listener_with_callback_and_bool(
        event,
        listener.as_ref().unchecked_ref(),
        captures,
    );
    Listener { event, captures, listener }
}

/// A window event listener that is removed when it is dropped.
pub struct Listener {
    event: &'static str,
    /// Whether it runs before the listeners of the event's target.
    captures: bool,
    listener: Closure<dyn Fn(web_sys::Event)>,
}

impl Drop for Listener {
    fn drop(&mut self) {
        let listener = self.listener.as_ref().unchecked_ref();
        let _ = browser::window().remove_event_listener_with_callback_and_bool(
            self.event,
            listener,
            self.captures,
        );
    }
}
