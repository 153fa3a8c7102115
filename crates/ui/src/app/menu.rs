//! The ⋯ menu. On a phone it is shown in the sidebar.

use crate::model::command::{Command, CompareCommand};
use crate::model::selection::Panel;
use crate::model::workspace::Query;
use crate::platform::address::Display;
use crate::platform::browser::{self, set_root_attribute};
use crate::widgets::choices;
use yew::prelude::*;

/// The `localStorage` key of the theme, which `theme.js` applies before the first paint. It is
/// outside the bank's prefix: see [`raftbank_bank::disk::layout`].
const KEY: &str = "raftbank-theme";

const THEMES: [(&str, &str); 3] = [("", "System"), ("light", "Light"), ("dark", "Dark")];

/// A menu item: its name, description, shortcut key and command. No command means "open the
/// palette".
type Item = (&'static str, &'static str, Option<&'static str>, Option<Command>);

fn all_items() -> [Item; 17] {
    let show = |panel| Some(Command::Show(Some(panel)));
    let project = Command::Display(Display::Lecture);
    [
        ("Compare", "with Bitcoin’s rule", None, Some(Command::Compare(CompareCommand::Open))),
        ("Learn", "lessons and challenges", None, Some(Command::Learn)),
        ("Change Raft", "edit a rule, break it", None, Some(Command::Change(None))),
        ("Share", "link, file, picture", None, show(Panel::Share)),
        ("Workspace", "every log and message", None, Some(Command::Work(true))),
        ("Your banks", "open, rename, delete", None, show(Panel::Banks)),
        ("Settings", "seed, load, rules", None, show(Panel::ThisRun)),
        ("Search commands", "", Some("/"), None),
        ("Channel log", "every message", None, Some(Command::SearchLog(Query::channel()))),
        ("Log lab", "exam questions on logs", None, Some(Command::Lab(None))),
        ("Log viewer", "logs of your own Raft", None, Some(Command::OwnRaft)),
        ("Grade homework", "for teachers", None, Some(Command::Grade)),
        ("Presentation mode", "larger text", None, Some(project)),
        ("Print", "this lesson or moment", None, Some(Command::Print(true))),
        ("Keyboard shortcuts", "", Some("?"), show(Panel::Keys)),
        ("Help", "what the symbols mean", None, show(Panel::Help)),
        ("About", "credits, version, licence", None, show(Panel::About)),
    ]
}

pub(crate) fn menu(choose: &Callback<Option<Command>>) -> Html {
    // The first four items are left out, because the top bar has buttons for them. The next three
    // form a group of their own.
    html! {
        <div id="menu" class="menu" role="menu" aria-label="More">
            <ul role="none">{ for all_items()[4..7].iter().map(|entry| menu_item(entry, choose)) }</ul>
            <ul role="none">{ for all_items()[7..].iter().map(|entry| menu_item(entry, choose)) }</ul>
            <ThemeChoice />
        </div>
    }
}

/// Renders the menu for a phone's sidebar, without the items that need a desktop.
pub(crate) fn sheet(choose: &Callback<Option<Command>>) -> Html {
    let items = all_items();
    let items = items
        .iter()
        .filter(|entry| !["Presentation mode", "Print", "Keyboard shortcuts"].contains(&entry.0));
    html! {
        <div class="more">
            <ul>{ for items.map(|entry| menu_item(entry, choose)) }</ul>
            <ThemeChoice />
        </div>
    }
}

fn menu_item((name, about, key, command): &Item, choose: &Callback<Option<Command>>) -> Html {
    let command = command.clone();
    html! {
        <li key={*name} role="none">
            <button role="menuitem" onclick={choose.reform(move |_: MouseEvent| command.clone())}>
                <b>{ *name }</b>
                if !about.is_empty() {
                    <span>{ *about }</span>
                }
                if let Some(key) = key {
                    <kbd aria-hidden="true">{ *key }</kbd>
                }
            </button>
        </li>
    }
}

#[component]
fn ThemeChoice() -> Html {
    let theme = use_state(|| {
        let saved = browser::storage_get(KEY).unwrap_or_default();
        THEMES.iter().map(|(name, _)| *name).find(|name| *name == saved).unwrap_or_default()
    });
    let choose = {
        let theme = theme.clone();
        Callback::from(move |name: &'static str| {
            set_root_attribute("data-theme", name);
            browser::storage_set(KEY, name);
            theme.set(name);
        })
    };
    choices("Theme", &THEMES, *theme, &choose)
}
