//! The race's Share panel. Its link has the two settings, since every attack is drawn anew.

use crate::features::race::RaceOptions;
use crate::model::command::Command;
use crate::platform::{address, browser};
use crate::widgets::close_button;
use crate::widgets::press::{on, press};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub options: RaceOptions,
    pub send: Callback<Command>,
}

#[component]
pub(super) fn ShareRace(Props { options, send }: &Props) -> Html {
    let link = format!("{}#{}", address::base(&browser::address()), options.fragment());
    let is_copied = use_state(|| None::<bool>);
    let copy = on((link.clone(), is_copied.setter()), |(link, is_copied), _: MouseEvent| {
        let is_copied = is_copied.clone();
        browser::copy(link.clone(), move |has_worked| is_copied.set(Some(has_worked)));
    });
    html! {
        <div class="shares">
            <p class="overline"><b>{ "Share" }</b>{ close_button(press(send, Command::Show(None))) }</p>
            <h1 class="headline">{ "Whoever opens this link sees the race with your settings." }</h1>
            <div class="copy">
                <input class="field wide" readonly=true aria-label="Link" value={link} />
                <button class="button go" onclick={copy}>{ if *is_copied == Some(true) { "Copied" } else { "Copy the link" } }</button>
            </div>
            if *is_copied == Some(false) {
                <p class="notice" role="alert">{ "The browser did not let it be copied." }</p>
            }
        </div>
    }
}
