//! Thin wrappers around browser APIs: files, the clipboard, storage, focus and the window.

mod history;
mod persistence;
mod work;

pub(crate) use history::{
    address, entry_id, reload, set_address, visit, was_reloaded, was_visited,
};
pub(crate) use persistence::{check_persistence, is_persistent, request_persistence};
pub use work::BrowserStore;

use crate::platform::address::Display;
use crate::platform::screen_size::ScreenSize;
use raftbank_input as input;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, Document, Element, Event, File, HtmlAnchorElement, HtmlElement, HtmlInputElement,
    MediaQueryList, Storage, Url, Window,
};

/// The window event with which `updates.js` announces a newer version of the page.
pub(crate) const NEW_VERSION: &str = "raftbank-new-version";

/// The window event that asks `updates.js` to load the newer version.
pub(crate) const LOAD_NEW_VERSION: &str = "raftbank-load-new-version";

pub fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

fn document() -> Document {
    window().document().expect("a window has a document")
}

pub fn download(name: &str, text: &str) -> Result<(), JsValue> {
    save_blob(&Blob::new_with_str_sequence(&js_sys::Array::of1(&text.into()))?, name)
}

pub(crate) fn save_blob(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let address = Url::create_object_url_with_blob(blob)?;
    let link: HtmlAnchorElement = document().create_element("a")?.dyn_into()?;
    link.set_href(&address);
    link.set_download(name);
    link.click();
    Url::revoke_object_url(&address)
}

/// Opens a file picker for runs and scenarios, and reads the chosen file.
pub(crate) fn choose_file(done: impl Fn(Vec<u8>) + 'static) {
    pick(("accept", ".json,.txt,.csv,.tsv,.raftbank,.link,.url"), move |files| {
        read_file(&files[0], done)
    });
}

/// Opens a file picker for one or more files of any type.
pub fn pick_files(done: impl FnOnce(Vec<File>) + 'static) {
    pick(("multiple", ""), done);
}

/// Opens a picker for a folder, which gives all the files in it and below it.
pub fn pick_folder(done: impl FnOnce(Vec<File>) + 'static) {
    pick(("webkitdirectory", ""), done);
}

fn pick((attribute, value): (&str, &str), done: impl FnOnce(Vec<File>) + 'static) {
    let input = document().create_element("input").ok().and_then(|element| element.dyn_into().ok());
    let Some(input): Option<HtmlInputElement> = input else { return };
    input.set_type("file");
    let _ = input.set_attribute(attribute, value);
    let chooser = input.clone();
    let chosen = Closure::once_into_js(move || {
        if let Some(files) = files(chooser.files()) {
            done(files);
        }
    });
    input.set_onchange(Some(chosen.unchecked_ref()));
    input.click();
}

/// Collects a `FileList`, or returns `None` if it is empty.
pub fn files(list: Option<web_sys::FileList>) -> Option<Vec<File>> {
    let list = list.filter(|list| list.length() > 0)?;
    (0..list.length()).map(|index| list.get(index)).collect()
}

/// Reads a file, up to one byte past the size limit: enough to tell that it is too large.
pub(crate) fn read_file(file: &File, done: impl FnOnce(Vec<u8>) + 'static) {
    let Ok(start) = file.slice_with_f64_and_f64(0.0, input::MAX_BYTES as f64 + 1.0) else { return };
    let bytes = start.array_buffer();
    spawn_local(async move {
        if let Ok(bytes) = JsFuture::from(bytes).await {
            done(js_sys::Uint8Array::new(&bytes).to_vec());
        }
    });
}

/// Whether `navigator` has this API. Over plain HTTP it has no `clipboard`, `locks` or `storage`.
pub(crate) fn navigator_has(name: &str) -> bool {
    js_sys::Reflect::get(&window().navigator(), &name.into()).is_ok_and(|api| api.is_object())
}

/// Whether a page of another origin shows this one in a frame. Browsers may give such a frame a
/// storage of its own, and Safari forgets that when it quits.
pub(crate) fn is_in_foreign_frame() -> bool {
    window().top().ok().flatten().is_some_and(|top| top.location().origin().is_err())
}

pub fn random() -> u64 {
    getrandom::u64().expect("every browser with WebAssembly has crypto.getRandomValues")
}

/// Returns the time in Unix milliseconds. It must never reach the simulation.
pub(crate) fn unix_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// Adds a window event listener that is never removed.
pub(crate) fn listen_forever(event: &str, listener: impl Fn() + 'static) {
    let listener = Closure::<dyn Fn()>::new(listener).into_js_value();
    let _ = window().add_event_listener_with_callback(event, listener.unchecked_ref());
}

pub fn copy(text: String, done: impl FnOnce(bool) + 'static) {
    spawn_local(async move {
        let is_copied = navigator_has("clipboard")
            && JsFuture::from(window().navigator().clipboard().write_text(&text)).await.is_ok();
        done(is_copied || copy_by_selection(&text) == Ok(true));
    });
}

/// Copies with `execCommand`, which also works over plain HTTP.
fn copy_by_selection(text: &str) -> Result<bool, JsValue> {
    let had_focus = focused();
    let field: web_sys::HtmlTextAreaElement = document().create_element("textarea")?.dyn_into()?;
    field.set_value(text);
    field.style().set_css_text("position: fixed; top: 0; opacity: 0");
    document().body().ok_or("no body")?.append_child(&field)?;
    field.select();
    let is_copied = document().unchecked_into::<web_sys::HtmlDocument>().exec_command("copy");
    field.remove();
    had_focus.iter().for_each(|element| focus_on(element));
    is_copied
}

/// Shares an address through the Web Share API. Does nothing if the browser lacks it.
pub(crate) fn share(title: &str, address: &str) {
    let data = js_sys::Object::new();
    let navigator = window().navigator();
    let _ = js_sys::Reflect::set(&data, &"title".into(), &title.into());
    let _ = js_sys::Reflect::set(&data, &"url".into(), &address.into());
    ask(&navigator, "share", &data);
}

/// Calls a method that the browser may lack, or refuse. Unless its promise is awaited, a refusal is
/// logged as an error of the page.
fn ask(target: &JsValue, method: &str, argument: &JsValue) {
    let promise = js_sys::Reflect::get(target, &method.into())
        .and_then(JsCast::dyn_into::<js_sys::Function>)
        .and_then(|method| method.call1(target, argument))
        .and_then(JsCast::dyn_into::<js_sys::Promise>);
    if let Ok(promise) = promise {
        let answer = JsFuture::from(promise);
        spawn_local(async { drop(answer.await) });
    }
}

/// Returns `performance.now()`. Only for pacing: it must never reach the simulation.
pub(crate) fn clock_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Returns the root font size as a multiple of 16 pixels. The diagram grows with it.
pub fn text_zoom() -> f64 {
    let size = || {
        let root = window().document()?.document_element()?;
        let style = window().get_computed_style(&root).ok()??;
        Some(js_sys::parse_float(&style.get_property_value("font-size").ok()?))
    };
    size().filter(|size| *size > 0.0).map_or(1.0, |size| size / 16.0)
}

/// Returns the name that `www/js/layout.js` has given to the window's width.
fn width_name() -> Option<String> {
    document().document_element()?.get_attribute("data-width")
}

pub(crate) fn prefers_reduced_motion() -> bool {
    // Every frame asks, and the browser would parse the query each time. The list stays up to date.
    thread_local! {
        static QUERY: Option<MediaQueryList> =
            window().match_media("(prefers-reduced-motion: reduce)").ok().flatten();
    }
    QUERY.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

/// Returns the size class to lay out for. A projector and an embed count as narrow, because they
/// need a phone's fewer, larger labels.
pub fn screen_size(display: Display) -> ScreenSize {
    let is_narrow = display != Display::Page || width_name().as_deref() == Some("narrow");
    if is_narrow { ScreenSize::Narrow } else { ScreenSize::Wide }
}

pub(crate) fn is_presenting() -> bool {
    Display::of(&address()) == Display::Lecture
}

/// Whether a key turns or pauses the slides, so that the focused element must leave it alone.
pub(crate) fn is_presenters_key(key: &str) -> bool {
    matches!(key, "ArrowLeft" | "ArrowRight" | " ") && is_presenting()
}

/// Returns the number of workspace views that fit side by side.
pub(crate) fn max_open_views() -> usize {
    if width_name().as_deref() == Some("wide") { 2 } else { 1 }
}

/// Sets an attribute of the root element. An empty value removes it.
pub(crate) fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = document().document_element() {
        let _ = match value {
            "" => root.remove_attribute(name),
            value => root.set_attribute(name, value),
        };
    }
}

/// Sets a CSS property on the root element.
pub(crate) fn set_root_property(name: &str, value: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.unchecked_ref::<HtmlElement>().style().set_property(name, value);
    }
}

fn storage() -> Option<Storage> {
    thread_local! {
        static STORAGE: Option<Storage> = window().local_storage().ok().flatten();
    }
    STORAGE.with(Clone::clone)
}

/// Reads a key of `localStorage`.
pub(crate) fn storage_get(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Writes a key of `localStorage`, unless that is read-only. Failures are ignored.
pub(crate) fn storage_set(key: &str, text: &str) {
    try_storage_set(key, text);
}

/// Like [`storage_set`], and returns whether the value was stored.
pub(crate) fn try_storage_set(key: &str, text: &str) -> bool {
    !element_exists(":root[data-read-only]")
        && storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
}

/// Stops both [`storage_set`] and the scripts in `www/js` from writing to `localStorage`.
pub(crate) fn make_storage_read_only() {
    set_root_attribute("data-read-only", "true");
}

pub(crate) fn storage_remove(key: &str) {
    let _ = storage().map(|storage| storage.remove_item(key));
}

pub(crate) fn storage_len() -> u32 {
    storage().and_then(|storage| storage.length().ok()).unwrap_or(0)
}

fn tab_storage() -> Option<Storage> {
    window().session_storage().ok()?
}

/// Reads a key of `sessionStorage`, which lasts until the tab is closed.
pub fn tab_storage_get(key: &str) -> Option<String> {
    tab_storage()?.get_item(key).ok()?
}

/// Writes a key of `sessionStorage`, and returns whether that worked.
pub(crate) fn tab_storage_set(key: &str, text: &str) -> bool {
    tab_storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
}

pub fn tab_storage_remove(key: &str) {
    let _ = tab_storage().map(|storage| storage.remove_item(key));
}

/// Reads a key of `sessionStorage` and removes it, so that only one page load sees it.
pub(crate) fn tab_storage_take(key: &str) -> Option<String> {
    tab_storage_get(key).inspect(|_| tab_storage_remove(key))
}

fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

pub fn element_exists(selector: &str) -> bool {
    find(selector).is_some()
}

/// Returns the left, top, width and height of a visible element, relative to the viewport.
pub(crate) fn bounding_box(selector: &str) -> Option<(f64, f64, f64, f64)> {
    let rect = find(selector)?.get_bounding_client_rect();
    let is_visible = rect.width() > 0.0 && rect.height() > 0.0;
    is_visible.then(|| (rect.left(), rect.top(), rect.width(), rect.height()))
}

/// Scrolls an element into view, if necessary.
pub fn scroll_into_view(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Scrolls a pane to its end. Unlike [`scroll_into_view`], it never moves the page around a frame.
pub(crate) fn scroll_to_end(selector: &str) {
    find(selector).inspect(|pane| pane.set_scroll_top(pane.scroll_height()));
}

pub(crate) fn scroll_to_start(selector: &str) {
    find(selector).inspect(|pane| pane.set_scroll_top(0));
}

pub(crate) fn focused() -> Option<HtmlElement> {
    // SVG elements can have the focus too, and also have `blur`.
    document().active_element().map(|element| element.unchecked_into())
}

/// Removes the focus, and returns the element that had it.
pub(crate) fn blur() -> Option<HtmlElement> {
    focused().filter(|element| element.blur().is_ok())
}

pub fn focus(id: &str) {
    document().get_element_by_id(id).iter().for_each(focus_on);
}

/// Focuses an element, and leaves its pane scrolled as it is.
pub fn focus_without_scrolling(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        let options = web_sys::FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
    }
}

pub fn focus_selector(selector: &str) {
    find(selector).iter().for_each(focus_on);
}

/// Focuses an element and, if it is an input, selects its text.
pub fn select_field(selector: &str) {
    if let Some(field) = focus_field(selector) {
        field.select();
    }
}

/// Focuses an input, with the caret after its text.
pub fn focus_at_end(selector: &str) {
    if let Some(field) = focus_field(selector) {
        let end = field.value().encode_utf16().count() as u32;
        let _ = field.set_selection_range(end, end);
    }
}

/// Focuses an element, and returns it if it is an input.
fn focus_field(selector: &str) -> Option<HtmlInputElement> {
    focus_selector(selector);
    find(selector)?.dyn_into().ok()
}

/// Returns the clipboard data of a paste event.
pub fn pasted(event: &Event) -> Option<web_sys::DataTransfer> {
    js_sys::Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into().ok()
}

/// Returns the text of a paste event, with the line breaks that an input would drop.
pub fn pasted_text(event: &Event) -> Option<String> {
    pasted(event)?.get_data("text/plain").ok()
}

pub fn focus_on(element: &Element) {
    // SVG elements are not `HtmlElement`s, but they also have `focus`.
    let _ = element.unchecked_ref::<HtmlElement>().focus();
}

/// Returns the event's target, or its nearest ancestor, that matches a selector.
pub fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Returns the id of the element that [`closest`] finds.
pub(crate) fn closest_id(event: &Event, selector: &str) -> Option<String> {
    closest(event, selector).map(|element| element.id())
}

/// Returns the `value` attribute of the element that [`closest`] finds.
pub fn closest_value(event: &Event, selector: &str) -> Option<String> {
    closest(event, selector)?.get_attribute("value")
}

/// Dispatches an event without a payload on the window.
pub(crate) fn dispatch_event(name: &str) {
    if let Ok(event) = Event::new(name) {
        let _ = window().dispatch_event(&event);
    }
}

pub(crate) fn set_title(title: &str) {
    document().set_title(title);
}

/// Opens the print dialog after the pending render.
pub fn print_soon() {
    let print = || {
        let _ = window().print();
    };
    gloo_timers::callback::Timeout::new(0, print).forget();
}

/// Lets the page fill the screen, where the browser allows it.
pub(crate) fn request_fullscreen() {
    if let Some(root) = document().document_element() {
        ask(&root, "requestFullscreen", &JsValue::UNDEFINED);
    }
}

/// Calls `report` with an element's size in CSS pixels, now and on every change, until the result
/// is dropped.
pub(crate) fn on_resize(element: &Element, report: impl Fn(f64, f64) + 'static) -> ResizeWatcher {
    let watched = element.clone();
    let changed = Closure::<dyn Fn()>::new(move || {
        report(f64::from(watched.client_width()), f64::from(watched.client_height()));
    });
    let observer = web_sys::ResizeObserver::new(changed.as_ref().unchecked_ref());
    if let Ok(observer) = &observer {
        observer.observe(element);
    }
    ResizeWatcher { observer: observer.ok(), _changed: changed }
}

/// A `ResizeObserver` that disconnects when it is dropped.
pub(crate) struct ResizeWatcher {
    observer: Option<web_sys::ResizeObserver>,
    _changed: Closure<dyn Fn()>,
}

impl Drop for ResizeWatcher {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
