//! Buttons and radio groups that all features share.

use super::Icon;
use super::press::on;
use yew::prelude::*;

/// Renders a button that shows only an icon. `name` is its accessible name and tooltip.
pub fn icon_button(
    class: &'static str,
    icon: Icon,
    name: impl Into<AttrValue>,
    onclick: Callback<MouseEvent>,
) -> Html {
    let name = name.into();
    html! {
        <button type="button" {class} aria-label={name.clone()} title={name} {onclick}>{ icon.view() }</button>
    }
}

pub fn close_button(onclick: Callback<MouseEvent>) -> Html {
    icon_button("out", Icon::Close, "Close", onclick)
}

/// Renders a suggested action as a list item, with its name, description and shortcut key.
pub fn suggestion_button(
    icon: Icon,
    name: &str,
    description: &str,
    key: Option<&'static str>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <li key={name.to_owned()}>
            <button type="button" class="suggestion" {onclick}>
                { icon.view() }
                <b>{ name.to_owned() }</b>
                if let Some(key) = key {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
                <span>{ description.to_owned() }</span>
            </button>
        </li>
    }
}

/// Renders a radio group as a row of buttons. Arrow keys move the choice.
pub fn choices<T: Copy + PartialEq + 'static>(
    name: &'static str,
    all: &[(T, &'static str)],
    chosen: T,
    choose: &Callback<T>,
) -> Html {
    let count = all.len();
    let values: Vec<T> = all.iter().map(|(value, _)| *value).collect();
    let selected = values.iter().position(|value| *value == chosen);
    let onkeydown = on(choose.clone(), move |choose, event: KeyboardEvent| {
        let selected = selected.unwrap_or_default();
        let next = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => (selected + 1) % count,
            "ArrowLeft" | "ArrowUp" => (selected + count - 1) % count,
            _ => return,
        };
        event.prevent_default();
        choose.emit(values[next]);

        // The focus follows the choice, as in a native radio group.
        let focused = event.target_dyn_into::<web_sys::Element>();
        let group = focused.and_then(|button| button.parent_element());
        if let Some(button) = group.and_then(|group| group.children().item(next as u32)) {
            crate::platform::browser::focus_on(&button);
        }
    });
    html! {
        <div class="seg" role="radiogroup" aria-label={name} {onkeydown}>
            { for all.iter().enumerate().map(|(at, (value, label))| {
                let (value, is_chosen) = (*value, selected == Some(at));
                let is_tab_stop = is_chosen || (selected.is_none() && at == 0);
                html! {
                    <button type="button" role="radio" key={*label} aria-checked={is_chosen.to_string()}
                        tabindex={if is_tab_stop { "0" } else { "-1" }} onclick={choose.reform(move |_: MouseEvent| value)}>
                        { *label }
                    </button>
                }
            }) }
        </div>
    }
}

/// Renders a button of presentation mode, after the cap of its key if it has one.
pub fn key_button(cap: &'static str, words: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" data-repeats="" {onclick}>
            if !cap.is_empty() { <kbd aria-hidden="true">{ cap }</kbd> }
            { words.to_owned() }
        </button>
    }
}
