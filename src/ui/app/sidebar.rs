//! Chooses the sidebar's content. In order of priority: a comparison or an open panel, a violated
//! invariant, a lesson, the selection, and the live narration. Only a selected message displaces a
//! lesson.

use super::help;
use super::menu;
use crate::ui::features::branches::component as pair;
use crate::ui::features::inspector::{InspectorView, in_lesson};
use crate::ui::features::search;
use crate::ui::features::settings::component::SettingsPanel;
use crate::ui::features::share::component as share;
use crate::ui::features::sidebar::Foot;
use crate::ui::features::sidebar::component::{self, Speaker};
use crate::ui::model::command::Command;
use crate::ui::model::selection::Panel;
use crate::ui::platform::address::Display;
use crate::ui::platform::{address, browser};
use crate::ui::runtime::driver::Shown;
use crate::ui::widgets::press::on;
use yew::prelude::*;

pub fn view(now: &Shown, send: &Callback<Command>, choose: &Callback<Option<Command>>) -> Html {
    let class = classes!("story", panel(now).map(|_| "inspect"));
    html! {
        <section {class} aria-label="Story">
            { voice(now, send, choose) }
            if let Some(notice) = &now.notice {
                <p class="notice" role="alert">{ &**notice }</p>
            }
        </section>
    }
}

/// Returns the panel to show in the sidebar. The menu is one only on a phone; elsewhere it is an
/// overlay.
fn panel(now: &Shown) -> Option<Panel> {
    now.watch.look.panel.filter(|panel| *panel != Panel::Menu || now.is_phone())
}

fn voice(now: &Shown, send: &Callback<Command>, choose: &Callback<Option<Command>>) -> Html {
    if let Some(contrast) = &now.contrast {
        return pair::differences(contrast, send);
    }
    match panel(now) {
        Some(Panel::Menu) => menu::sheet(choose),
        Some(Panel::Share) => match &now.share {
            Some(shared) => share::panel(shared, send),
            None => Html::default(),
        },
        Some(Panel::Keys) => help::keys(send),
        Some(Panel::Help) => help::signs(send),
        Some(Panel::Glossary) => help::glossary(send),
        Some(panel) => html! {
            <SettingsPanel key={panel as usize} {panel} run={now.run.clone()} config={now.config.clone()} {send} />
        },
        None => story(now, send),
    }
}

fn story(now: &Shown, send: &Callback<Command>) -> Html {
    if let Some(inspector) = now.inspector.as_ref().filter(|_| !now.voice.comes_first) {
        return html! {
            <>
                if now.voice.acts_in_picture() {
                    <p class="aim"><b>{ "Your goal: " }</b>{ &now.voice.says }</p>
                }
                <InspectorView key={inspector.name.clone()} inspector={inspector.clone()} {send} />
            </>
        };
    }
    if let Some(inspector) = now.inspector.as_ref().filter(|it| it.needs_column()) {
        return html! {
            <>
                if !now.voice.is_lesson() {
                    <p class="aim"><b>{ &now.voice.who }{ ": " }</b>{ &now.voice.says }</p>
                }
                { in_lesson(inspector, send) }
                { ways_on(&now.voice.foot, send) }
            </>
        };
    }
    if let Some(view) = &now.search {
        return search::component::column(view, now.time, send);
    }
    html! {
        <>
            <Speaker voice={now.voice.clone()} {send} />
            if now.display == Display::Embed && now.voice.foot.steps.is_none() {
                <a class="button" target="_blank" rel="noopener" href={whole_page()}>{ "Open in Raftbank" }</a>
            }
        </>
    }
}

/// Renders a lesson's Back and Next below a message. They deselect the message, which would hide
/// the next step.
fn ways_on(foot: &Foot, send: &Callback<Command>) -> Html {
    let deselecting = on(send.clone(), |send, command| {
        send.emit(Command::Select(None));
        send.emit(command);
    });
    html! { if foot.steps.is_some() { { component::foot(foot, &deselecting) } } }
}

/// Returns the current address in full-page mode.
fn whole_page() -> String {
    address::with_display(&browser::address(), Display::Page)
}
