//! A hook that observes an element's size.

use crate::platform::browser;
use web_sys::Element;
use yew::prelude::*;

/// Calls `report` with an element's size in CSS pixels, now and on every change. Attach the
/// returned `NodeRef` to the element.
#[hook]
pub fn use_size<F: Fn(f64, f64) + 'static>(report: F) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((), {
        let node = node.clone();
        move |()| {
            let element = node.cast::<Element>();
            let watcher = element.map(|element| browser::on_resize(&element, report));
            move || drop(watcher)
        }
    });
    node
}
