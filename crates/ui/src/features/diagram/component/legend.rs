//! Renders the diagram's symbols, for *Help* and the Links view.

use crate::features::diagram::symbols::Sign;
use crate::widgets::entry::{EntryState, entry, term_tint};
use yew::prelude::*;

/// Renders every symbol with its meaning.
pub(crate) fn all() -> Html {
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
pub(crate) fn drawing(sign: Sign) -> Html {
    let drawing =
        format!(r#"<svg viewBox="0 0 14 14" aria-hidden="true">{}</svg>"#, sign.drawing());
    Html::from_html_unchecked(drawing.into())
}
