//! The Yew component of a server's menu: its place in the window, its focus and its keys.

use crate::features::balances;
use crate::features::diagram::geometry::{Point, Rect};
use crate::features::diagram::menu::{MenuEntry, ServerMenu, corner};
use crate::model::command::{Command, ServerMenuCommand};
use crate::platform::browser;
use crate::platform::listener::listen;
use crate::text::decimal::tenths;
use crate::widgets::press::on;
use raftbank_bank::base::ServerId;
use web_sys::Element;
use yew::prelude::*;

const MENU: &str = ".server-menu";
const BALANCES_ID: &str = "menu-balances";
const CLOSE: Command = Command::ServerMenu(ServerMenuCommand::Close);

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub menu: ServerMenu,
    pub send: Callback<Command>,
}

#[component]
pub(crate) fn Menu(props: &Props) -> Html {
    let (server, entries) = (props.menu.server, &props.menu.entries);
    use_effect_with(server, {
        let send = props.send.clone();
        move |server| {
            // After a pointer, no entry has the focus, so the space bar cannot crash the server.
            let by_key = browser::element_exists(&format!("{}:focus-visible", selector(*server)));
            browser::focus_selector(&format!(
                "{MENU} {}",
                if by_key { "button" } else { "[role=menu]" }
            ));
            close_on_press_outside(*server, send)
        }
    });

    // The menu's size is known only once it is rendered.
    let place = use_state_eq(|| None::<Point>);
    use_effect_with((entries.len(), props.menu.balances.is_some()), {
        let place = place.setter();
        move |_| place.set(measure(server))
    });
    let onkeydown = on(props.send.clone(), move |send, event| handle_key(&event, server, send));
    let buttons = entries.iter().enumerate().map(|(index, entry)| {
        let starts_section = index > 0 && entries[index - 1].section != entry.section;
        button(entry, starts_section, props)
    });
    html! {
        <div class="server-menu" tabindex="-1" ~style={place.map_or_else(|| "opacity:0".to_owned(), position)} {onkeydown}>
            // A menu may hold only its entries, so the balances stand beside it, and describe it.
            <div id={BALANCES_ID}>{ for props.menu.balances.iter().map(|balances| balances::component::on_server(balances, "menu-balances-title")) }</div>
            <div role="menu" aria-label={format!("Actions for {server}")} aria-describedby={BALANCES_ID} tabindex="-1">{ for buttons }</div>
        </div>
    }
}

fn button(entry: &MenuEntry, starts_section: bool, props: &Props) -> Html {
    let server = props.menu.server;
    let onclick =
        on((entry.clone(), props.send.clone()), move |(entry, send), event: MouseEvent| {
            if !entry.is_enabled {
                return;
            }
            // `detail` is 0 for a key.
            if event.detail() == 0 {
                browser::focus_selector(&selector(server));
            }
            send.emit(entry.command.clone());
        });
    html! {
        <button type="button" role="menuitem" tabindex="-1" class={starts_section.then_some("starts-section")}
            aria-disabled={(!entry.is_enabled).then_some("true")} {onclick}>{ &entry.label }</button>
    }
}

/// Moves the focus through the entries, or closes the menu and returns the focus to its server.
fn handle_key(event: &KeyboardEvent, server: ServerId, send: &Callback<Command>) {
    let Some(entries) = browser::closest(event, MENU).and_then(|menu| menu.last_element_child())
    else {
        return;
    };
    let entry = browser::closest(event, "[role=menuitem]");
    let (first, last) = (entries.first_element_child(), entries.last_element_child());
    let next = match event.key().as_str() {
        key if browser::is_presenters_key(key) => return,
        "ArrowDown" => entry.as_ref().and_then(Element::next_element_sibling).or(first),
        "ArrowUp" => entry.as_ref().and_then(Element::previous_element_sibling).or(last),
        "Home" => first,
        "End" => last,
        "Escape" | "Tab" | "ArrowLeft" | "ArrowRight" => {
            browser::focus_selector(&selector(server));
            send.emit(CLOSE);
            None
        }
        _ => return,
    };
    event.prevent_default();
    next.iter().for_each(browser::focus_on);
}

/// Closes the menu at a press on anything but itself and its server, until the result is called.
fn close_on_press_outside(server: ServerId, send: Callback<Command>) -> impl FnOnce() {
    let own = format!("{MENU}, {}", selector(server));
    let listener = listen("pointerdown", move |event| {
        if browser::closest(&event, &own).is_none() {
            send.emit(CLOSE);
        }
    });
    move || drop(listener)
}

/// Returns the place of the rendered menu in the window.
fn measure(server: ServerId) -> Option<Point> {
    let bounds = |selector: &str| {
        browser::bounding_box(selector).map(|(x, y, width, height)| Rect::new(x, y, width, height))
    };
    let shape = bounds(&format!("{} :is(.disc, .hex)", selector(server)));
    let shape = shape.or_else(|| bounds(&selector(server)))?;
    let disk = bounds(&format!("{} .tray", selector(server))).unwrap_or(shape);
    let root = browser::window().document()?.document_element()?;
    let window = Rect::new(0.0, 0.0, root.client_width().into(), root.client_height().into());
    Some(corner(bounds(MENU)?, shape, disk, window))
}

/// Returns the CSS selector of a server in the diagram, or of its name in the logs.
fn selector(server: ServerId) -> String {
    format!("#cluster [data-server={server}]")
}

fn position(at: Point) -> String {
    format!("left:{}px;top:{}px", tenths(at.x), tenths(at.y))
}
