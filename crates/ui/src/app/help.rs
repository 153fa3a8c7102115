//! The sidebar's help panels: keyboard shortcuts, the diagram's legend, and the glossary.

use crate::features::banks::SaveStatus;
use crate::features::diagram::component::legend;
use crate::model::command::Command;
use crate::model::queries::glossary::{KEYWORDS, KEYWORDS_TITLE, SECTIONS, Term};
use crate::model::selection::Panel;
use crate::model::shortcuts::{FOCUS_KEYS, GROUPS, KeyBinding, label};
use crate::platform::browser;
use crate::text::typeset::typeset;
use crate::widgets::press::press;
use crate::widgets::{choices, close_button};
use yew::prelude::*;

/// The `localStorage` key that records whether shortcuts are switched off. It is outside the bank's
/// prefix: see [`raftbank_bank::disk::layout`].
const KEY: &str = "raftbank-keys";

/// The manual's address. Only the published site has one, and says so with a `link` in its head.
const MANUAL: &str = "manual/index.html";

const KINDS: [(Panel, &str); 4] = [
    (Panel::Help, "Symbols"),
    (Panel::Keys, "Keys"),
    (Panel::Glossary, "Glossary"),
    (Panel::About, "About"),
];

pub(crate) fn shortcuts_enabled() -> bool {
    browser::storage_get(KEY).as_deref() != Some("off")
}

/// Renders one kind of help, below the choice of all kinds.
pub(super) fn frame(panel: Panel, headline: &str, body: Html, send: &Callback<Command>) -> Html {
    let show = send.reform(|panel| Command::Show(Some(panel)));
    html! {
        <>
            <p class="overline"><b>{ "Help" }</b>{ close_button(press(send, Command::Show(None))) }</p>
            <div class="help-kinds">{ choices("Kind of help", &KINDS, panel, &show) }</div>
            <h1 class="headline">{ headline }</h1>
            <>{ body }</>
        </>
    }
}

/// Renders a link that opens in a new tab, because leaving the page would stop the bank.
pub(super) fn external_link(text: &'static str, address: &'static str) -> Html {
    html! { <a class="why" href={address} target="_blank" rel="noopener noreferrer">{ text }</a> }
}

pub(crate) fn shortcuts(send: &Callback<Command>) -> Html {
    let are_on = shortcuts_enabled();
    // Showing the panel again redraws the switch from the stored value.
    let switch = send.reform(move |_: MouseEvent| {
        browser::storage_set(KEY, if are_on { "off" } else { "on" });
        Command::Show(Some(Panel::Keys))
    });
    let line = |about: &'static str, keys: &[&'static str]| {
        // `=` is only `+` without Shift, and is not listed.
        let keys = keys.iter().filter(|key| **key != "=");
        html! {
            <div><dt>{ about }</dt><dd>{ for keys.map(|key| html! { <kbd>{ label(key) }</kbd> }) }</dd></div>
        }
    };
    let row = |row: &KeyBinding| line(row.about, row.keys);
    let body = html! {
        <>
            <ul class="switches also">
                <li><button role="switch" aria-checked={are_on.to_string()} onclick={switch}><span>{ "Use keyboard shortcuts" }</span><i></i></button></li>
            </ul>
            <>{ for GROUPS.iter().map(|group| html! {
                <section class="keys"><h2>{ group.name }</h2><dl>{ for group.rows.iter().map(row) }</dl></section>
            }) }</>
            <section class="keys">
                <h2>{ "Servers and blocks" }</h2>
                <p class="note">{ "Tab to one first. Moving a server does the same as dragging it." }</p>
                <dl>{ for FOCUS_KEYS.iter().map(|(keys, about)| line(about, keys)) }</dl>
            </section>
        </>
    };
    frame(Panel::Keys, "These keys work everywhere, except while you type.", body, send)
}

pub(crate) fn legend(status: &SaveStatus, send: &Callback<Command>) -> Html {
    let saving = match (status, status.advice()) {
        (SaveStatus::AtRisk(_), Some(advice)) => advice.to_owned(),
        (_, Some(advice)) => format!("What you see is not saved. {advice}"),
        (_, None) => "Your bank is saved in this browser. A payment that you see as committed \
                      survives a browser crash."
            .to_owned(),
    };
    let body = html! {
        <>
            <p class="note">{ "A circle is a server, and the hexagon is the leader. The boxes beside a server are its newest blocks." }</p>
            <p class="note"><b>{ "Press a server" }</b>{ " to crash it, cut it off, join it to another group or inspect it. You can also drag it, or hold Shift and press the arrows." }</p>
            <p class="note"><b>{ "In a partition," }</b>{ " each group is one island, which is amber if it has no majority." }</p>
            <p class="note"><b>{ "The blockchain" }</b>{ " runs along the bottom. Each block shows its payments, its hash and its parent’s hash." }</p>
            <p class="note"><b>{ "Press a block" }</b>{ " to tamper with it, and see which defences catch the change." }</p>
            { legend::all() }
            <p class="note">{ saving }</p>
            if browser::element_exists("link[rel=help]") {
                <p class="note">{ external_link("The manual", MANUAL) }</p>
            }
        </>
    };
    frame(Panel::Help, "Press anything in the diagram to inspect it.", body, send)
}

pub(crate) fn glossary(send: &Callback<Command>) -> Html {
    let row = |term: &Term| definition(term.paper, term.ours, term.meaning);
    let body = html! {
        <>
            <>{ for SECTIONS.iter().map(|(title, terms)| html! {
                <><h2>{ typeset(title) }</h2><dl class="glossary">{ for terms.iter().map(row) }</dl></>
            }) }</>
            <h2>{ KEYWORDS_TITLE }</h2>
            <dl class="glossary">{ for KEYWORDS.iter().map(|(word, meaning)| definition(word, "", meaning)) }</dl>
        </>
    };
    frame(Panel::Glossary, "The Raft paper’s terms, and what this bank calls them.", body, send)
}

fn definition(term: &'static str, ours: &str, meaning: &str) -> Html {
    html! {
        <div>
            <dt>{ term }if !ours.is_empty() { <span>{ format!(" · here: {}", typeset(ours)) }</span> }</dt>
            <dd>{ typeset(meaning) }</dd>
        </div>
    }
}
