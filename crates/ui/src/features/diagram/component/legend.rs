//! The diagram's legend, which lists only the symbols that are currently visible.
//!
//! The full list is under *Help*. Where the legend does not fit, as on a phone, a button opens that
//! list.

use crate::features::diagram::controls::{Controls, Sign};
use crate::model::command::Command;
use crate::model::selection::Panel;
use crate::widgets::entry::{EntryState, entry, term_tint};
use crate::widgets::press::press;
use yew::prelude::*;

pub fn view(controls: &Controls, send: &Callback<Command>) -> Html {
    let tint = term_tint(controls.term);
    html! {
        if controls.signs.is_empty() {
            <button type="button" class="key-button" onclick={press(send, Command::Show(Some(Panel::Help)))}>{ "Legend" }</button>
        } else {
            <ul class={classes!("key", tint)} aria-label="Legend">if controls.shows_terms { { entry_line() } }<>{ for controls.signs.iter().map(line) }</></ul>
        }
    }
}

/// Renders every symbol with its meaning.
pub fn all() -> Html {
    html! { <ul class={classes!("legend-list", term_tint(1))}>{ block_line() }{ entry_line() }<>{ for Sign::ALL.iter().map(line) }</></ul> }
}

fn block_line() -> Html {
    html! { <li><span class="block-number">{ "2" }</span>{ "block 2, in its term’s colour" }</li> }
}

fn entry_line() -> Html {
    html! {
        <li class="of-entry">
            { entry(2, 1, EntryState::Committed) }
            <span><span>{ "a block’s index" }</span><span>{ "its term" }</span></span>
        </li>
    }
}

fn line(sign: &Sign) -> Html {
    html! { <li key={sign.words()}>{ drawing(*sign) }{ sign.words() }</li> }
}

/// Renders one symbol without its label.
pub fn drawing(sign: Sign) -> Html {
    let drawing =
        format!(r#"<svg viewBox="0 0 14 14" aria-hidden="true">{}</svg>"#, sign.drawing());
    Html::from_html_unchecked(drawing.into())
}
