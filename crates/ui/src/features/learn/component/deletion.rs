//! The lesson editor's button and question for deleting the shown text, or all saved ones.

use crate::features::learn::editor::drafts::Deletion;
use crate::platform::browser;
use crate::widgets::press::on;
use raftbank_text::count;
use yew::prelude::*;

/// The id of the button before *Delete*. It gets the focus after a choice, when *Delete* may be gone.
pub(super) const NEIGHBOUR_ID: &str = "editor-copy";

pub(super) struct Controls {
    pub button: Html,
    pub question: Html,
}

/// Renders the controls, if there is something to delete. `saved` counts the visitor's texts.
#[hook]
pub(super) fn use_controls(
    saved: usize,
    is_shown_saved: bool,
    on_delete: Callback<Deletion>,
) -> Controls {
    let is_asking = use_state_eq(|| false);
    let ask = on(is_asking.setter(), |is_asking, _: MouseEvent| is_asking.set(true));
    let choose =
        on((is_asking.setter(), on_delete), |(is_asking, on_delete), choice: Option<Deletion>| {
            browser::focus_without_scrolling(NEIGHBOUR_ID);
            is_asking.set(false);
            if let Some(which) = choice {
                on_delete.emit(which);
            }
        });
    Controls {
        button: html! { if saved > 0 { <button type="button" class="button" onclick={ask}>{ "Delete" }</button> } },
        question: html! { if saved > 0 && *is_asking { { question(saved, is_shown_saved, &choose) } } },
    }
}

/// Renders the question. `choose` gets `None` for *Cancel*.
fn question(saved: usize, is_shown_saved: bool, choose: &Callback<Option<Deletion>>) -> Html {
    let button = |label: &'static str, class: &'static str, choice| {
        html! { <button type="button" {class} onclick={choose.reform(move |_: MouseEvent| choice)}>{ label }</button> }
    };
    let others = saved - usize::from(is_shown_saved);
    let kept = match (is_shown_saved, others) {
        (true, 0) => "only this text".to_owned(),
        (true, _) => format!("this text and {}", count(others, "other")),
        (false, _) => count(others, "earlier text"),
    };
    html! {
        <div class="bank-question" role="group" aria-label="Delete texts">
            <p role="alert">{ format!("The editor keeps {kept}. Deleting can’t be undone.") }</p>
            { button("Cancel", "button", None) }
            if is_shown_saved {
                { button("Delete this text", "button danger", Some(Deletion::Shown)) }
            }
            if others > 0 {
                { button("Delete all texts", "button danger", Some(Deletion::All)) }
            }
        </div>
    }
}
