//! Renders the sidebar: a comparison of branches, an open panel, or else its [`Content`].

use super::{about, help, menu};
use crate::features::attacks::component as attacks;
use crate::features::banks::component as banks;
use crate::features::branches::component as branches;
use crate::features::compare::component::CompareSidebar;
use crate::features::hand_in::component as hand_in;
use crate::features::inspector::{InspectorView, in_lesson};
use crate::features::search;
use crate::features::settings::component as settings;
use crate::features::share::component as share;
use crate::features::sidebar::Footer;
use crate::features::sidebar::component::{self, NarrationView};
use crate::features::sidebar_content::Content;
use crate::features::tamper;
use crate::features::timeline::component::play_offer;
use crate::features::tracker::component::TrackerView;
use crate::model::command::Command;
use crate::model::selection::{Panel, Selection};
use crate::platform::address::Display;
use crate::platform::{address, browser};
use crate::runtime::driver::PageModel;
use crate::widgets::press::on;
use yew::prelude::*;

pub(crate) fn view(
    page: &PageModel,
    send: &Callback<Command>,
    choose: &Callback<Option<Command>>,
) -> Html {
    let class = classes!("sidebar", panel(page).map(|_| "inspect"));
    html! {
        <aside {class} aria-label="Sidebar">
            { content(page, send, choose) }
            // The list of banks shows the notice itself, because its end can be far out of view.
            if let Some(notice) = page.notice.as_ref().filter(|_| page.banks.is_none()) {
                <p class="notice" role="alert">{ &**notice }</p>
            }
        </aside>
    }
}

/// Returns the panel to show in the sidebar. The menu is one only on a phone; elsewhere it is an
/// overlay.
pub(crate) fn panel(page: &PageModel) -> Option<Panel> {
    page.state.look.panel.filter(|panel| *panel != Panel::Menu || page.is_phone)
}

fn content(page: &PageModel, send: &Callback<Command>, choose: &Callback<Option<Command>>) -> Html {
    if let Some(list) = &page.banks {
        let notice = page.notice.as_deref();
        let context = banks::Context { status: &page.status, notice, seed: page.settings.seed };
        return banks::panel(list, &context, send);
    }
    if let Some(comparison) = &page.comparison {
        return branches::differences(comparison, send);
    }
    match panel(page) {
        Some(Panel::Menu) => menu::sheet(choose),
        Some(Panel::Share) => match &page.share {
            Some(shared) => share::panel(shared, send),
            None => Html::default(),
        },
        Some(Panel::HandIn) => match &page.state.hand_in {
            Some(form) => hand_in::panel(form, page.is_phone, send),
            None => Html::default(),
        },
        Some(Panel::Keys) => help::shortcuts(send),
        Some(Panel::Help) => help::legend(&page.status, send),
        Some(Panel::About) => about::panel(send),
        Some(Panel::Glossary) => help::glossary(send),
        Some(_) => match &page.settings_view {
            Some(view) => settings::panel(view, send),
            None => Html::default(),
        },
        None => with_attacks(page, send),
    }
}

/// Renders the sidebar while no panel is open. *Your attacks* has one place below every content, so
/// that *Next* keeps the focus.
fn with_attacks(page: &PageModel, send: &Callback<Command>) -> Html {
    let panel = page.attacks.as_ref().filter(|_| page.search.is_none());
    let ending = panel.and(page.ending.as_deref());
    html! {
        <>
            if let Some(title) = &page.sandbox { { attacks::sandbox(title, send) } }
            if ending.is_none() { { main_content(page, send) } }
            if let Some(panel) = panel { { attacks::region(panel, ending, send) } }
        </>
    }
}

fn main_content(page: &PageModel, send: &Callback<Command>) -> Html {
    let content = Content::of(&page.narration, page.inspector.as_ref(), page.tamper.as_deref());
    if let Content::Tamper(panel) = content {
        let foot = &page.narration.foot;
        return html! {
            <>
                { score(page) }
                { tamper::component::panel(panel, send) }
                if page.offers_play() { { play_offer(send) } }
                if foot.steps.is_some() { { component::footer(foot, send) } }
            </>
        };
    }
    let tracker = || {
        html! {
            <>
                <TrackerView tracker={page.tracker.clone()} {send} />
                if page.offers_play() { { play_offer(send) } }
            </>
        }
    };
    let is_request = matches!(page.state.look.selection, Some(Selection::Request(_)))
        && page.state.why.is_none();

    // The selection replaces the narration. A challenge keeps its goal and its score above it.
    if let Content::Inspector(inspector) = content {
        return html! {
            <>
                if page.narration.acts_in_diagram() {
                    <p class="aim"><b>{ "Your goal: " }</b>{ &page.narration.says }</p>
                    { component::feedback(&page.narration, send) }
                }
                { score(page) }
                <InspectorView key={inspector.name.clone()} inspector={inspector.clone()} shows_trace={page.state.is_explaining} {send}>
                    { is_request.then(tracker).unwrap_or_default() }
                </InspectorView>
            </>
        };
    }

    if let Content::InspectorInLesson(inspector) = content {
        return html! {
            <>
                if !page.narration.is_lesson() {
                    <p class="aim"><b>{ &page.narration.who }{ ": " }</b>{ &page.narration.says }</p>
                }
                { in_lesson(inspector, send) }
                { lesson_buttons(&page.narration.foot, send) }
            </>
        };
    }
    if let Some(view) = page.compare.as_ref().filter(|view| !view.is_in_lesson && !page.has_message)
    {
        return html! { <CompareSidebar view={view.clone()} {send} /> };
    }
    if let Some(view) = &page.search {
        return search::component::panel(view, page.time, send);
    }
    html! {
        <>
            <NarrationView voice={page.narration.clone()} is_explaining={page.state.is_explaining} {send}>
                if page.narration.has_tracker {
                    { tracker() }
                }
            </NarrationView>
            if page.display == Display::Embed && page.narration.foot.steps.is_none() {
                <a class="button" target="_blank" rel="noopener" href={whole_page()}>{ "Open in Raftbank" }</a>
            }
        </>
    }
}

/// Renders a challenge's running counts above a panel that hides the challenge.
fn score(page: &PageModel) -> Html {
    let counters = &page.narration.counters;
    html! {
        if !counters.is_empty() {
            <p class="aim score">{ for counters.iter().map(|(number, label)| html! { <span><b>{ number }</b>{ " " }{ *label }</span> }) }</p>
        }
    }
}

/// Renders a lesson's Back and Next below a selected network message. They also deselect it,
/// because it would hide the next step.
fn lesson_buttons(foot: &Footer, send: &Callback<Command>) -> Html {
    let deselecting = on(send.clone(), |send, command| {
        send.emit(Command::Select(None));
        send.emit(command);
    });
    html! { if foot.steps.is_some() { { component::footer(foot, &deselecting) } } }
}

/// Returns the current address in full-page mode.
fn whole_page() -> String {
    address::with_display(&browser::address(), Display::Page)
}
