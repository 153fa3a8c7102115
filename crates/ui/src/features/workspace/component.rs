//! The workspace component: a resizable panel with a tab bar and the open views.

pub mod legend;
pub(crate) mod request;

use super::chain::component::chain_view;
use super::events::component::{events_view, lines};
use super::follow::component::follow_view;
use super::heights::{IndexRange, Position};
use super::links::component::{links_view, matrix};
use super::safety::component::safety_view;
use super::{Tab, ViewModel, WorkspaceCommand, axis, chain, events, links};
use crate::features::logs::LogRows;
use crate::features::logs::component::{LogRowsView, key};
use crate::model::command::Command;
use crate::model::ui_state::UiState;
use crate::model::workspace::MessageKind as Kind;
use crate::platform::browser;
use crate::platform::screen_size::ScreenSize;
use crate::widgets::press::{on, press};
use crate::widgets::size::use_size;
use crate::widgets::{Icon, icon_button};
use std::rc::Rc;
use yew::prelude::*;

/// Renders the workspace. `headline` is the sidebar's, repeated here on narrow screens.
pub(crate) fn workspace_view(
    watch: &UiState,
    views: &[ViewModel],
    headline: &str,
    send: &Callback<Command>,
) -> Html {
    let open = watch.workspace.open.shown();
    let close = press(send, Command::ShowWorkspace(false));
    html! {
        <section id="workspace" class="workspace" aria-label="Workspace">
            <ResizeHandle />
            <div class="tabs">
                <div role="tablist" aria-label="Views" aria-multiselectable="true">
                    { for Tab::all().map(|tab| view_tab(tab, &open, send)) }
                </div>
                { icon_button("shut", Icon::Close, "Close the workspace", close.clone()) }
            </div>
            <div class={classes!("panes", (open.len() > 1).then_some("both"))}>
                { for open.iter().zip(views).map(|(tab, view)| pane(*tab, view, send)) }
            </div>
            // On a phone the workspace covers the sidebar.
            if watch.screen_size == ScreenSize::Narrow {
                <p class="of-selection">{ headline }{ " " }<button type="button" class="why" onclick={close}>{ "Read more" }</button></p>
            }
        </section>
    }
}

/// Renders one tab. The arrow keys, Home and End move between tabs.
fn view_tab(tab: Tab, shown: &[Tab], send: &Callback<Command>) -> Html {
    let (_, label, name, about) = Tab::ENTRIES[tab as usize];
    let is_open = shown.contains(&tab);
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let count = Tab::ENTRIES.len();
        let next = match event.key().as_str() {
            "ArrowRight" => (tab as usize + 1) % count,
            "ArrowLeft" => (tab as usize + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        event.prevent_default();
        browser::focus(&format!("tab-{}", Tab::ENTRIES[next].2));
    });
    html! {
        <button key={name} id={format!("tab-{name}")} role="tab" title={about} aria-selected={is_open.to_string()}
            aria-controls={is_open.then(|| format!("view-{name}"))} tabindex={if shown.first() == Some(&tab) { "0" } else { "-1" }}
            onclick={press(send, Command::Workspace(WorkspaceCommand::Toggle(tab)))} {onkeydown}>{ label }</button>
    }
}

fn pane(tab: Tab, view: &ViewModel, send: &Callback<Command>) -> Html {
    let name = tab.name();
    let along_time = tab.is_along_time().then_some("timeline");
    let class = classes!("pane", along_time, format!("{name}-view"));
    html! {
        <div key={name} role="tabpanel" id={format!("view-{name}")} tabindex="0" {class} aria-labelledby={format!("tab-{name}")}>
            <PaneContent view={view.clone()} {send} />
        </div>
    }
}

#[derive(Properties)]
struct PaneProps {
    view: ViewModel,
    send: Callback<Command>,
}

impl PartialEq for PaneProps {
    fn eq(&self, other: &Self) -> bool {
        self.view.address() == other.view.address() && self.send == other.send
    }
}

/// A view, which is rendered only in the frames that rebuild its model.
#[component]
fn PaneContent(PaneProps { view, send }: &PaneProps) -> Html {
    let memoized = |model: MemoizedModel| html! { <Memoized {model} {send} /> };

    // The views without a time axis return at once. The others differ only in legend and picture.
    let (legend, picture): (Html, Rc<dyn axis::drawing::TimeView>) = match view.clone() {
        ViewModel::Logs(logs) => return memoized(MemoizedModel::Logs(logs)),
        ViewModel::Chain(chain) => return memoized(MemoizedModel::Chain(chain)),
        ViewModel::Follow(model) => return follow_view(&model, send),
        ViewModel::Links(model) => {
            return links_view(&model, memoized(MemoizedModel::Links(model.matrix.clone())), send);
        }
        ViewModel::Events(model) => {
            return events_view(&model, memoized(MemoizedModel::Events(model.clone())), send);
        }
        ViewModel::Safety(model) => return safety_view(&model, send),
        ViewModel::SpaceTime(model) => {
            let toggle =
                send.reform(|kind| Command::Workspace(WorkspaceCommand::ToggleMessages(kind)));
            let kinds = Kind::ALL.map(|kind| (kind, kind.name()));
            (legend::kinds(&kinds, &model.hidden, &toggle), model)
        }
        ViewModel::History(model) => (legend::verdict(&model.verdict, send), model),
        ViewModel::Charts(model) => (legend::charts(&model), model),
    };
    let on_axis = send.reform(|command| Command::Workspace(WorkspaceCommand::Axis(command)));
    axis::component::view(legend, picture, "Whole run", Html::default(), on_axis)
}

/// Renders the range of visible block indexes, with buttons to page through the rest.
pub(crate) fn heights(tab: Tab, heights: &IndexRange, send: &Callback<Command>) -> Html {
    let IndexRange { first, last, newest, .. } = *heights;
    if last < first {
        return Html::default();
    }
    let show = |to: Position| press(send, Command::Workspace(WorkspaceCommand::Show(tab, to)));
    let turn = |icon: Icon, name: &'static str, to| {
        html! { <button type="button" class="turn" data-repeats="" aria-label={name} title={name} onclick={show(to)}>{ icon.view() }</button> }
    };
    let [earlier, later] = heights.neighbours();
    let follows = heights.is_at_newest();
    let follow = if follows { Position::UpTo(newest) } else { Position::Newest };
    html! {
        <div class="heights">
            { for earlier.map(|to| turn(Icon::Back, "Earlier blocks", to)) }
            <span>{ format!("Blocks {first}–{last}") }</span>
            <>{ for later.map(|to| turn(Icon::Onward, "Later blocks", to)) }</>
            <button type="button" aria-pressed={follows.to_string()} onclick={show(follow)}>{ "Follow the newest" }</button>
        </div>
    }
}

/// A view that is re-rendered only when its model changes. These have hundreds of elements and stay
/// the same in most frames.
#[derive(Clone, PartialEq)]
enum MemoizedModel {
    Logs(Rc<LogRows>),
    Chain(Rc<chain::Chain>),
    Links(Rc<links::Matrix>),
    Events(Rc<events::Events>),
}

#[derive(Properties, PartialEq)]
struct MemoizedProps {
    model: MemoizedModel,
    send: Callback<Command>,
}

#[component]
fn Memoized(MemoizedProps { model, send }: &MemoizedProps) -> Html {
    // Only the logs and the chain attach `pane` to an element, so only they report a size.
    let tab = if matches!(model, MemoizedModel::Logs(_)) { Tab::Logs } else { Tab::Chain };
    let pane = use_size({
        let send = send.clone();
        move |width, height| {
            let zoom = browser::text_zoom();
            let size = ((width / zoom) as u32, (height / zoom) as u32);
            send.emit(Command::Workspace(WorkspaceCommand::Resize(tab, size)));
        }
    });
    match model {
        MemoizedModel::Logs(logs) => html! {
            <>
                <div class="view-filter">{ key(logs) }{ heights(Tab::Logs, &logs.indexes, send) }</div>
                <div ref={pane} class="blocks"><LogRowsView {logs} send={send.clone()} /></div>
            </>
        },
        MemoizedModel::Chain(chain) => chain_view(chain, pane, send),
        MemoizedModel::Links(links) => matrix(links, send),
        MemoizedModel::Events(log) => lines(log),
    }
}

/// localStorage key of the workspace's height in pixels.
const HEIGHT_KEY: &str = "raftbank-dock-height";

/// Minimum height in pixels. The stylesheet sets the maximum, relative to the window.
const HEIGHT_MIN: i32 = 240;

const RESIZE_STEP: i32 = 24;

/// The workspace's top edge, which the user drags to resize it.
#[component]
fn ResizeHandle() -> Html {
    let height =
        use_state_eq(|| browser::storage_get(HEIGHT_KEY).and_then(|text| text.parse::<i32>().ok()));

    // The stylesheet takes the height from a CSS variable.
    use_effect_with(*height, |height| {
        if let Some(height) = height {
            browser::set_root_property("--workspace", &format!("{height}px"));
        }
    });
    // `by` maps the workspace's current top coordinate to the change in height.
    let resize = {
        let height = height.setter();
        move |by: &dyn Fn(f64) -> i32| {
            if let Some((_, top, _, now)) = browser::bounding_box(".workspace") {
                let wanted = (now as i32 + by(top)).max(HEIGHT_MIN);
                browser::storage_set(HEIGHT_KEY, &wanted.to_string());
                height.set(Some(wanted));
            }
        }
    };
    let onpointermove = on(resize.clone(), move |resize, event: PointerEvent| {
        if event.buttons() == 1 {
            resize(&|top| top as i32 - event.client_y());
        }
    });
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => RESIZE_STEP,
            "ArrowDown" => -RESIZE_STEP,
            _ => return,
        };
        event.prevent_default();
        resize(&|_| by);
    });
    let onpointerdown = Callback::from(|event: PointerEvent| {
        // The pointer may leave the narrow edge while it drags.
        let edge = event.target_unchecked_into::<web_sys::Element>();
        let _ = edge.set_pointer_capture(event.pointer_id());
    });
    html! {
        <div class="workspace-edge" role="separator" aria-orientation="horizontal" aria-label="Height of the workspace" tabindex="0"
            aria-valuenow={height.unwrap_or(HEIGHT_MIN).to_string()} {onpointerdown} {onpointermove} {onkeydown}></div>
    }
}
