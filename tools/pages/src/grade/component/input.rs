//! The ways in which links arrive: the field, a paste and a drop.

use super::{GradePage, Message, files};
use raftbank_grade::UNPACKED_BYTES_MAX;
use raftbank_ui::platform::browser;
use wasm_bindgen::prelude::*;
use web_sys::{DataTransfer, HtmlInputElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

/// Examples of what can be graded, each with what the reader copes with.
const KINDS: [(&str, &str); 3] = [
    ("Links", "one for each student, in any order"),
    ("Mail", "wrapped, quoted or formatted, one message or many"),
    ("A form’s export", "as CSV or copied cells. Its other columns are kept"),
];

/// Renders the field. It fills the page until there is something to grade.
pub(super) fn field(field: &NodeRef, is_empty: bool, link: &Scope<GradePage>) -> Html {
    let placeholder = if is_empty { " " } else { "Paste more links, or drop files" };
    html! {
        <div class="grade-input">
            // Without `autocomplete`, the browser would store the text to restore the tab.
            <textarea ref={field} aria-label="Links to grade" autocomplete="off" spellcheck="false" autocapitalize="off"
                {placeholder} onchange={link.callback(|_| Message::Submit)} />
            <button class="button go" onclick={link.callback(|_| Message::Submit)}>{ "Grade" }</button>
            if is_empty {
                <div class="grade-guide">
                    <h2>{ "Paste your students’ links, or drop files here" }</h2>
                    <p>{ "A student answers questions, presses “Hand in your answers”, and sends you one link." }</p>
                    <dl>
                        { for KINDS.map(|(kind, how)| html! { <div><dt>{ kind }</dt><dd>{ how }</dd></div> }) }
                        <div><dt>{ "A folder or ZIP file" }</dt><dd>{ format!("from Moodle or Canvas, with up to {} MB of text", UNPACKED_BYTES_MAX >> 20) }</dd></div>
                    </dl>
                </div>
            }
        </div>
    }
}

/// Empties the field, and returns its text.
pub(super) fn take_text(field: &NodeRef) -> String {
    let Some(field) = field.cast::<HtmlTextAreaElement>() else { return String::new() };
    let text = field.value();
    field.set_value("");
    text
}

/// The document's listeners for pastes and drops, which are removed with this value. They are on
/// the document so that they also cover the top bar, where the bank would take a dropped file.
pub(super) struct Listeners(Closure<dyn Fn(Event)>);

const EVENTS: [&str; 2] = ["paste", "drop"];

impl Listeners {
    pub(super) fn new(link: &Scope<GradePage>) -> Self {
        let link = link.clone();
        let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            // The palette's search field keeps what is pasted into it.
            if event.target_dyn_into::<HtmlInputElement>().is_some() {
                return;
            }
            let dropped = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
            if let Some(transfer) = dropped.or_else(|| browser::pasted(&event)) {
                event.prevent_default();
                event.stop_propagation();
                receive(&transfer, &link);
            }
        });
        if let Some(document) = browser::window().document() {
            for event in EVENTS {
                let _ = document
                    .add_event_listener_with_callback(event, listener.as_ref().unchecked_ref());
            }
        }
        Self(listener)
    }
}

impl Drop for Listeners {
    fn drop(&mut self) {
        if let Some(document) = browser::window().document() {
            for event in EVENTS {
                let _ = document
                    .remove_event_listener_with_callback(event, self.0.as_ref().unchecked_ref());
            }
        }
    }
}

fn receive(transfer: &DataTransfer, link: &Scope<GradePage>) {
    let [text, html] =
        ["text/plain", "text/html"].map(|kind| transfer.get_data(kind).unwrap_or_default());

    // Excel puts a picture of the copied cells beside their text and their HTML.
    if html.is_empty() && browser::files(transfer.files()).is_some() {
        let reading = files::read_dropped(transfer);
        link.send_future(async move { Message::Add(reading.await) });
    } else {
        link.send_message(Message::Paste { text, html });
    }
}
