//! Renders Change Raft's guide, below the result.

use crate::change::guide::{DIFFERENCES, FUNCTIONS, LANGUAGE};
use raftbank_ui::platform::browser;
use yew::prelude::*;

/// The id of the guide's heading, which gets the focus when the guide opens.
pub(super) const HEADING: &str = "change-guide";

/// Scrolls the guide's heading to the top of its pane, and gives it the focus.
pub(super) fn reveal() {
    let document = browser::window().document();
    if let Some(heading) = document.and_then(|document| document.get_element_by_id(HEADING)) {
        heading.scroll_into_view();
    }
    browser::focus_without_scrolling(HEADING);
}

pub(super) fn view(close: Callback<MouseEvent>) -> Html {
    html! {
        <section class="guide" tabindex="0" aria-labelledby={HEADING}>
            <header>
                <h2 id={HEADING} tabindex="-1">{ "Guide to the script" }</h2>
                <button class="button" aria-label="Close the guide" onclick={close}>{ "Close" }</button>
            </header>
            <p>{ with_code(LANGUAGE) }</p>
            <h3>{ "Functions" }</h3>
            <dl>
                for (calls, meaning) in FUNCTIONS {
                    <div>
                        <dt>for call in calls { <code>{ *call }</code> }</dt>
                        <dd>{ with_code(meaning) }</dd>
                    </div>
                }
            </dl>
            <h3>{ "Where it differs from Figure 2" }</h3>
            <ul>for difference in DIFFERENCES { <li>{ with_code(difference) }</li> }</ul>
            <p>
                { "Once you have typed or clicked in the script, Tab indents. Press Escape, and Tab moves on. " }
                if browser::element_exists("link[rel=help]") {
                    <a href="manual/docs/change-raft.html" target="_blank" rel="noopener">{ "The manual explains the search and its limits." }</a>
                }
            </p>
        </section>
    }
}

/// Renders a text in which backticks mark code.
fn with_code(text: &'static str) -> Html {
    html! {
        for (position, piece) in text.split('`').enumerate() {
            if position % 2 == 1 { <code>{ piece }</code> } else { { piece } }
        }
    }
}
