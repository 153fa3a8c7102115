//! The root component. It lays out the diagram, the sidebar, the workspace and the timeline, holds
//! the current [`PageModel`], and forwards commands to the runtime.
//!
//! The layout itself never scrolls; its panes do. Each region is a component of its own feature.

mod help;
mod keys;
mod menu;
mod print;
mod projector;
mod script_api;
mod sidebar;
mod top;

use crate::ui::features::branches::component as pair;
use crate::ui::features::diagram::component::DiagramPane;
use crate::ui::features::inspector::facts_card;
use crate::ui::features::lab::component::LabPage;
use crate::ui::features::learn::component::LearnPage;
use crate::ui::features::log_viewer::component::OwnRaft;
use crate::ui::features::palette::component::use_palette;
use crate::ui::features::share::component as share;
use crate::ui::features::timeline::component::{Playback, clock_bar};
use crate::ui::features::workspace::ViewModel;
use crate::ui::features::workspace::component::dock;
use crate::ui::model::command::Command;
use crate::ui::model::selection::Panel;
use crate::ui::platform::address::{Display, Tool};
use crate::ui::platform::{browser, crash_journal};
use crate::ui::runtime::driver::{Runtime, Shown};
use crate::ui::widgets::press::{on, press};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn App() -> Html {
    let shown = use_state(|| None::<Rc<Shown>>);
    let runtime = use_mut_ref(|| None::<Runtime>);
    let send = use_callback((), {
        let runtime = runtime.clone();
        move |command: Command, ()| {
            if let Some(runtime) = runtime.borrow().clone() {
                runtime.send(command);
            }
        }
    });
    let palette = use_palette(send.clone());
    let find = on((runtime.clone(), palette.clone()), |(runtime, palette), ()| {
        if let Some(runtime) = runtime.borrow().as_ref()
            && let Some(world) = runtime.world()
        {
            palette.open(world, runtime.has_previous_bank());
        }
    });
    use_effect_with((), {
        let (shown, palette, find) = (shown.setter(), palette.clone(), find.clone());
        move |()| {
            crash_journal::catch_panics();
            let opened = Runtime::open(move |now| shown.set(Some(now)));
            let expose = script_api::expose(&opened);
            let resized = keys::watch("resize", Command::Resized, &opened);
            let newer = keys::watch(browser::NEW_VERSION, Command::OfferNewVersion, &opened);
            let moved = keys::watch("hashchange", Command::AddressChanged, &opened);
            let left = keys::watch("pagehide", Command::Leave, &opened);
            let pressed = (keys::watch_keys(&opened, palette, find), keys::let_go_after_clicks());
            let dropped = keys::watch_drops(&opened);
            let prints = [("beforeprint", true), ("afterprint", false)];
            let printed =
                prints.map(|(event, prints)| keys::watch(event, Command::Print(prints), &opened));
            *runtime.borrow_mut() = Some(opened);
            move || {
                drop((expose, resized, newer, moved, left, pressed, dropped, printed));
                if let Some(runtime) = runtime.take() {
                    runtime.close();
                }
            }
        }
    });
    let Some(now) = &*shown else { return Html::default() };
    let look = now.watch.look;
    let is_in_lab = matches!(now.tool, Some(Tool::Lab(_)));
    let menu_is_open = look.panel == Some(Panel::Menu);
    let menu_is_in_column =
        now.is_phone() && now.tool != Some(Tool::OwnRaft) && now.learn.is_none();
    let close_menu = press(&send, Command::Show(None));
    let choose = {
        let (send, find) = (send.clone(), find.clone());
        Callback::from(move |command: Option<Command>| {
            send.emit(Command::Show(None));
            let Some(command) = command else { return find.emit(()) };
            if command == Command::Display(Display::Lecture) {
                browser::fill_screen();
            }
            if command == Command::Print(true) {
                browser::print_soon();
            }
            send.emit(command);
        })
    };
    let top = html! {
        if now.display == Display::Page {
            { top::bar(now, menu_is_open, &send) }
        }
    };
    // With `:has()` instead of these classes, the browser would search the whole page in every
    // frame.
    let class = classes!(
        "app",
        look.workspace.then_some("work"),
        now.clock.has_tabs().then_some("branched"),
        now.clock.is_pair.then_some("two"),
        now.clock.is_past.then_some("looks-back")
    );
    let bank = || {
        let says = now.inspector.as_ref().map_or(&now.voice.says, |it| &it.say);
        let window = now.views.iter().find_map(ViewModel::window);
        let playback = Playback {
            playing: now.playing,
            reached: now.reached,
            speed: now.pace.is_none().then_some(now.speed),
        };
        html! {
            <main key="bank" {class}>
                { top.clone() }
                if let Some(contrast) = &now.contrast {
                    { pair::pictures(picture(now, &send), contrast, &send) }
                } else {
                    { picture(now, &send) }
                }
                { sidebar::view(now, &send, &choose) }
                if look.workspace {
                    { dock(&now.watch, &now.views, says, &send) }
                }
                { clock_bar(&now.clock, playback, window, &send) }
            </main>
        }
    };
    html! {
        <>
            <a class="skip" href="#cluster" onclick={skip}>{ "Skip to the cluster" }</a>
            if let Some(Tool::Lab(fragment)) = &now.tool {
                <LabPage fragment={fragment.clone()} top={top.clone()} is_sharing={look.panel == Some(Panel::Share)}
                    column={(menu_is_open && menu_is_in_column).then(|| menu::sheet(&choose))} send={&send} />
            } else if now.tool == Some(Tool::OwnRaft) {
                <main class="app own-raft">{ top.clone() }<OwnRaft send={&send} /></main>
            } else if now.display == Display::Lecture {
                { projector::view(now, &send) }
            } else if let Some(learn) = &now.learn {
                <main key="learn" class="page">{ top.clone() }<LearnPage learn={learn.clone()} send={&send} /></main>
            } else {
                { bank() }
            }
            if let Some(paper) = now.paper.as_ref().filter(|_| !is_in_lab) {
                { print::view(paper) }
            }
            if menu_is_open && !menu_is_in_column && !palette.is_open() {
                <div class="shade" onclick={close_menu}></div>
                { menu::menu(&choose) }
            }
            { palette.view() }
            <div class="sr" role="status" aria-live="polite" aria-label="Announcements">{ &*now.said }</div>
        </>
    }
}

/// Moves the focus past the top bar. Following the link would replace the part of the address that
/// names the lesson or the run.
fn skip(event: MouseEvent) {
    event.prevent_default();
    browser::focus_on_found(
        "main > .top ~ * :is([tabindex='0'], button, input), #cluster [tabindex='0']",
    );
}

/// Renders the Cluster region.
fn picture(now: &Shown, send: &Callback<Command>) -> Html {
    html! {
        <section id="cluster" class="stage" aria-label="Cluster">
            <DiagramPane controls={now.controls.clone()} {send} />
            if let Some(inspector) = now.inspector.as_ref().filter(|_| now.voice.comes_first) {
                { facts_card(inspector, send) }
            }
            if let Some(shared) = &now.share {
                { share::preview(shared, &now.clock.film, send) }
            }
        </section>
    }
}
