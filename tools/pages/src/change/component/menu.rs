//! Renders Change Raft's menu: the visitor's own scripts, and the suggested changes.

use super::{ChangePage, Message};
use crate::change::lines::summary;
use raftbank_change::SUGGESTIONS;
use std::rc::Rc;
use yew::prelude::*;

type Link = html::Scope<ChangePage>;

/// The ids of the menu's button and of its list. Each gets the focus in turn.
pub(super) const BUTTON: &str = "change-menu-button";
pub(super) const LIST: &str = "change-menu";

pub(super) fn view(page: &ChangePage, link: &Link) -> Html {
    let is_open = page.is_menu_open;
    html! {
        <div class="suggested">
            <button id={BUTTON} class="button" aria-expanded={is_open.to_string()} onclick={link.callback(move |_| Message::Menu(!is_open))}>{ "Suggested changes" }</button>
            if is_open {
                <div class="shade" onclick={link.callback(|_| Message::Menu(false))}></div>
                <ul id={LIST} tabindex="-1">
                    if page.deleted.is_some() {
                        <li class="own"><button onclick={link.callback(|_| Message::Restore)}>{ "The script is deleted. " }<b>{ "Undo" }</b></button></li>
                    }
                    { own_scripts(page, link) }
                    { suggestions(link) }
                </ul>
            }
        </div>
    }
}

/// Returns a list item for each of the visitor's scripts, except the one in the editor.
fn own_scripts(page: &ChangePage, link: &Link) -> Html {
    let last = page.drafts.borrow().last();
    let mut scripts = page.drafts.borrow().all();
    scripts.retain(|script| *script != page.experiment.script);
    let row = |script: Rc<str>| {
        let is_last = last.as_ref() == Some(&script);
        let name = if is_last { "Your last edit" } else { "Your earlier edit" };
        let summary = summary(&script);
        let delete = Rc::clone(&script);
        html! {
            <li class="own">
                <button onclick={open(link, script, true)}><b>{ name }</b>{ " " }<code>{ &summary }</code></button>
                <button aria-label={format!("Delete the edit of {summary}")} onclick={link.callback(move |_| Message::Delete(delete.clone()))}>{ "Delete" }</button>
            </li>
        }
    };
    scripts.into_iter().map(row).collect()
}

/// Returns a list item for each suggested change.
pub(super) fn suggestions(link: &Link) -> Html {
    html! {
        for suggestion in &SUGGESTIONS {
            <li><button onclick={open(link, suggestion.script().into(), false)}>{ suggestion.title }</button></li>
        }
    }
}

pub(super) fn open(link: &Link, script: Rc<str>, is_own: bool) -> Callback<MouseEvent> {
    link.callback(move |_| Message::Open { script: script.clone(), is_own })
}
