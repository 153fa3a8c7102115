//! Renders the page's main picture: the diagram with its strip, or what takes their place.

use crate::features::chain_strip::component::StripView;
use crate::features::chain_strip::layout::{NARROW, has_room_for_fork};
use crate::features::compare::component::{CompareSides, Pane};
use crate::features::diagram::component::{DiagramPane, Menu};
use crate::features::inspector::facts_card;
use crate::features::logs::Place;
use crate::features::logs::component::{self as logs, LogRowsView};
use crate::features::race::component::picture;
use crate::features::share::component as share;
use crate::model::command::Command;
use crate::model::strip::StripCommand;
use crate::platform::browser;
use crate::runtime::controller::PageModel;
use crate::widgets::size::use_size;
use yew::prelude::*;

pub(super) fn view(page: &PageModel, send: &Callback<Command>) -> Html {
    html! {
        if let Some(view) = &page.compare {
            <CompareSides view={view.clone()} pointed={page.state.pointed} {send} />
        } else if let Some(race) = &page.race {
            <Pane name="The race" {send}>{ picture::view(race, Html::default(), page.state.pointed) }</Pane>
        } else {
            <Room {send}>{ cluster_region(page, send) }{ below(page, send) }</Room>
        }
    }
}

/// Renders the diagram, or the logs in its place.
pub(super) fn cluster_region(page: &PageModel, send: &Callback<Command>) -> Html {
    let logs = page.details.logs.as_ref().filter(|logs| logs.place == Place::Main);
    html! {
        <section id="cluster" class="diagram-pane" aria-label={if logs.is_some() { "Logs" } else { "Cluster" }}>
            if let Some(shown) = logs {
                { logs::main_picture(shown, send) }
            } else {
                <DiagramPane controls={page.controls.clone()} {send} />
            }
            <>{ for page.controls.menu.iter().map(|menu| html! { <Menu key={menu.server.number()} menu={menu.clone()} {send} /> }) }</>
            if let Some(inspector) = page.card() {
                { facts_card(inspector, send) }
            }
            if let Some(shared) = &page.share {
                { share::preview(shared, &page.timeline.track, send) }
            }
        </section>
    }
}

/// Renders the strip, or the switch of a lesson about logs. The switch has one place for both of its
/// pictures, so that it keeps the focus.
fn below(page: &PageModel, send: &Callback<Command>) -> Html {
    let (strip, shown_logs) = (page.details.strip.as_ref(), page.details.logs.as_ref());
    if page.is_about_logs {
        return html! { <div class="below-logs">{ logs::switch("Cluster", shown_logs.is_some(), true, send) }</div> };
    }
    let content = match (strip, shown_logs) {
        (Some(strip), _) => html! { <StripView {strip} {send} /> },
        (None, Some(logs)) => html! {
            <section class={classes!("strip-logs", has_room_for_fork(page.state.strip.room).then_some("has-full-height"))} aria-label="Logs"><LogRowsView {logs} send={send.clone()} /></section>
        },
        (None, None) => return Html::default(),
    };
    // On a phone the switch shares the top row with a fork's card, on the side that this leaves free.
    let is_fork_first =
        strip.and_then(|strip| strip.note_columns()).is_some_and(|free| free.start > 0);
    let class = classes!(
        "strip-area",
        (page.state.strip.room.0 < NARROW).then_some("is-narrow"),
        is_fork_first.then_some("has-fork-first"),
        strip.is_some_and(|strip| strip.copy.is_some()).then_some("has-copies")
    );
    html! {
        <div {class}>
            { logs::switch("Blockchain", shown_logs.is_some(), !page.state.needs_cards(), send) }
            { content }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RoomProps {
    send: Callback<Command>,
    children: Html,
}

/// The room that the diagram and the strip share. It reports its size.
#[component]
fn Room(props: &RoomProps) -> Html {
    let send = props.send.clone();
    let room = use_size(move |width, height| {
        if width > 0.0 && height > 0.0 {
            let zoom = browser::text_zoom();
            let (width, height) = ((width / zoom) as u32, (height / zoom) as u32);
            send.emit(Command::Strip(StripCommand::Resize(width, height)));
        }
    });
    html! { <div ref={room} class="with-strip">{ props.children.clone() }</div> }
}
