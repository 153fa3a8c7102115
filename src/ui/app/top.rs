//! The top bar: the logo, warnings about rules and lying servers, navigation, and the menu button.

use crate::ui::model::command::Command;
use crate::ui::model::selection::{Panel, Selection};
use crate::ui::platform::address::Tool;
use crate::ui::runtime::driver::Shown;
use crate::ui::text::prose::by;
use crate::ui::text::words::{count, list};
use crate::ui::widgets::Icon;
use crate::ui::widgets::press::press;
use yew::prelude::*;

pub fn bar(now: &Shown, menu_is_open: bool, send: &Callback<Command>) -> Html {
    let (look, liars) = (now.watch.look, &now.run.liars);
    let shows_bank = now.tool.is_none();
    let off = if shows_bank { now.voice.rules_off } else { 0 };
    let is_learning = match &now.tool {
        Some(tool) => matches!(tool, Tool::Lab(_)),
        None => now.learn.is_some() || now.voice.is_lesson(),
    };
    let is_working = look.workspace && now.learn.is_none() && shows_bank;
    let is_sharing = look.panel == Some(Panel::Share);
    let way = |name: &'static str, is_there: bool, command: Command| {
        html! { <button aria-pressed={is_there.to_string()} onclick={press(send, command)}>{ name }</button> }
    };
    html! {
        <header class="top">
            <p class="brand">{ Icon::Logo.view() }{ "Raftbank" }</p>
            if off > 0 {
                <button class="off" onclick={press(send, Command::Show(Some(Panel::Rules)))}>
                    { format!("{} {} off", count(off, "rule"), by(off, "is", "are")) }
                </button>
            }
            if let Some(liar) = liars.first().filter(|_| shows_bank) {
                <button class="off" onclick={press(send, Command::Select(Some(Selection::Server(*liar))))}>
                    { format!("{} {} told to lie", list(liars), by(liars.len(), "was", "were")) }
                </button>
            }
            <nav aria-label="Main">
                { way("Learn", is_learning, Command::Learn) }
                { way("Workspace", is_working, Command::Work(!is_working)) }
                { way("Share", is_sharing, Command::Show((!is_sharing).then_some(Panel::Share))) }
            </nav>
            <button class="more-button" aria-label="More" aria-expanded={menu_is_open.to_string()} onclick={press(send, Command::Show((!menu_is_open).then_some(Panel::Menu)))}>
                { if menu_is_open { Icon::Close.view() } else { Icon::Dots.view() } }
            </button>
        </header>
    }
}
