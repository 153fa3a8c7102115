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

struct Entry {
    name: &'static str,
    about: &'static str,
    /// The keyboard shortcut.
    key: Option<&'static str>,
    /// The command to send. `None` opens the palette.
    command: Option<Command>,
    group: Group,
    needs_desktop: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    /// The top bar's buttons, which a phone has in its menu.
    Navigation,
    Bank,
    Page,
}

fn entries() -> [Entry; 12] {
    use Group::{Bank, Navigation, Page};
    let entry = |group, name, about, command| Entry {
        name,
        about,
        key: None,
        command,
        group,
        needs_desktop: false,
    };
    let on_desktop = |entry| Entry { needs_desktop: true, ..entry };
    let show = |panel| Some(Command::Show(Some(panel)));
    let compare = Command::Compare(CompareCommand::Open);
    let present = Command::Display(Display::Lecture);
    [
        entry(Navigation, "Compare", "with Bitcoin’s rule", Some(compare)),
        entry(Navigation, "Learn", "lessons, log tools, grading", Some(Command::Learn)),
        entry(Navigation, "Change Raft", "edit a rule, break it", Some(Command::Change(None))),
        entry(Navigation, "Share", "link, file, picture", show(Panel::Share)),
        entry(Bank, "Settings", "servers, delay, difficulty", show(Panel::Settings)),
        entry(Bank, "Your banks", "open, rename, delete", show(Panel::Banks)),
        entry(Bank, "Workspace", "logs, charts, links", Some(Command::ShowWorkspace(true))),
        entry(Bank, "Channel log", "every message", Some(Command::SearchEvents(Query::channel()))),
        Entry { key: Some("/"), ..entry(Page, "Search commands", "", None) },
        on_desktop(entry(Page, "Presentation mode", "larger text", Some(present))),
        on_desktop(entry(Page, "Print", "this lesson or moment", Some(Command::Print(true)))),
        entry(Page, "Help", "symbols, keys, credits", show(Panel::Help)),
    ]
}

pub(crate) fn menu(choose: &Callback<Option<Command>>) -> Html {
    let list = |group| {
        let entries = entries().into_iter().filter(|entry| entry.group == group);
        html! { <ul role="none">{ for entries.map(|entry| menu_item(&entry, choose)) }</ul> }
    };
    html! {
        <div id="menu" class="menu" role="menu" aria-label="More">
            { list(Group::Bank) }
            { list(Group::Page) }
            <ThemeChoice />
        </div>
    }
}

/// Renders the menu for a phone's sidebar.
pub(crate) fn sheet(choose: &Callback<Option<Command>>) -> Html {
    let entries = entries().into_iter().filter(|entry| !entry.needs_desktop);
    html! {
        <div class="more">
            <ul role="menu" aria-label="More">{ for entries.map(|entry| menu_item(&entry, choose)) }</ul>
            <ThemeChoice />
        </div>
    }
}

fn menu_item(entry: &Entry, choose: &Callback<Option<Command>>) -> Html {
    let Entry { name, about, key, command, .. } = entry;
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
