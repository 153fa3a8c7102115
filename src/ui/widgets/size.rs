//! A hook that observes an element's size.

use crate::ui::platform::browser;
use web_sys::Element;
use yew::prelude::*;

/// Calls `report` with an element's size in CSS pixels, now and on every change. Attach the
/// returned `NodeRef` to the element.
#[hook]
pub fn use_size<F: Fn(f64, f64) + 'static>(tell: F) -> NodeRef {
    let place = use_node_ref();
    use_effect_with((), {
        let place = place.clone();
        move |()| {
            let element = place.cast::<Element>();
            let watching = element.map(|element| browser::on_resize(&element, tell));
            move || drop(watching)
        }
    });
    place
}
