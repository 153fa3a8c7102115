//! The room that an element has.

use crate::ui::platform::browser;
use web_sys::Element;
use yew::prelude::*;

/// Tells of an element's size in CSS pixels, now and whenever it changes. The reference is to be given
/// to the element.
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
