//! The Yew component of the diagram pane: the SVG element, the cards and buttons over it, and
//! pointer and keyboard handling. [`LiveDiagram`] paints the contents of the SVG.

mod cards;
pub(crate) mod legend;
mod live;
mod menu;
mod paint;
mod pay;

pub(crate) use live::LiveDiagram;
pub(crate) use menu::Menu;
pub(crate) use pay::PayCard;

use super::controls::Controls;
use super::geometry::{Point, Rect};
use crate::model::command::{Command, DiagramCommand, ServerMenuCommand};
use crate::model::selection::{FAR_WIDTH, Pane, Selection};
use crate::model::tamper::TamperCommand;
use crate::platform::browser;
use crate::text::decimal::hundredths;
use crate::widgets::Icon;
use crate::widgets::press::{on, press};
use cards::ClientCard;
use raftbank_bank::base::{Index, ServerId};
use raftbank_sim::sim::Action;
use std::rc::Rc;
use std::str::FromStr;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

/// Element ids of the diagram, and of the one beside it when two branches of a run (alternative
/// histories) are compared.
pub(crate) const DIAGRAM_ID: &str = "picture";
pub(crate) const OTHER_DIAGRAM_ID: &str = "other-picture";

/// Hit radius around a message, in pixels, for a mouse and for touch.
const HIT_RADIUS: f64 = 14.0;
const TOUCH_HIT_RADIUS: f64 = 24.0;

/// Margin around a server's shape within which a touch is meant for the server, not for its disk.
const TOUCH_MARGIN: f64 = 14.0;

/// Distance that the pointer must move before a press becomes a drag.
const DRAG_THRESHOLD: f64 = 8.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub controls: Rc<Controls>,
    pub send: Callback<Command>,
}

/// A pointer press on a server, and whether it has become a drag.
#[derive(Clone, Copy)]
struct Press {
    server: ServerId,
    from: Point,
    drags: bool,
}

/// The part of a server that a pointer has pressed.
#[derive(Clone, Copy, Default)]
enum Part {
    #[default]
    Shape,
    Disk,
    Block(Index),
}

/// The diagram's pane. It reports its size, and turns presses, drags and keys into commands.
/// `Command::Stage` carries the input that the runtime resolves against the diagram's layout.
#[component]
pub(crate) fn DiagramPane(props: &Props) -> Html {
    let svg = use_node_ref();
    let pressed_server = use_mut_ref(|| None::<Press>);
    // The browser fires a click after each drag, which must be ignored.
    let dragged = use_mut_ref(|| false);
    let pressed_part = use_mut_ref(Part::default);
    use_effect_with(svg.clone(), {
        let send = props.send.clone();
        move |svg| {
            let resizing = svg.cast::<Element>().and_then(|svg| svg.parent_element()).map(|pane| {
                browser::on_resize(&pane, move |width, height| {
                    let zoom = browser::text_zoom();
                    let (width, height) = ((width / zoom) as u32, (height / zoom) as u32);
                    if width > 0 && height > 0 {
                        send.emit(Command::Pane(Pane::new(width, height)));
                    }
                })
            });
            move || drop(resizing)
        }
    });

    // A press on a server becomes a drag once the pointer has moved far enough. The pointer is then
    // captured, so that the drag continues outside the element.
    let handles = (pressed_server.clone(), pressed_part.clone(), dragged.clone(), svg.clone());
    let onpointerdown = on(handles, |(pressed_server, part, dragged, svg), event: PointerEvent| {
        *dragged.borrow_mut() = false;
        *part.borrow_mut() = part_at(&event).unwrap_or_default();
        let server = if event.button() == 0 { named(&event, "data-server") } else { None };
        *pressed_server.borrow_mut() =
            server.map(|server| Press { server, from: place(svg, &event), drags: false });
    });
    let handles = (pressed_server.clone(), svg.clone(), props.send.clone());
    let onpointermove = on(handles, |(pressed_server, svg, send), event: PointerEvent| {
        let Some(pressed_server) = &mut *pressed_server.borrow_mut() else { return };
        let at = place(svg, &event);
        if !pressed_server.drags && pressed_server.from.distance(at) > DRAG_THRESHOLD {
            pressed_server.drags = true;
            send.emit(Command::ServerMenu(ServerMenuCommand::Close));
            if let Some(svg) = svg.cast::<Element>() {
                let _ = svg.set_pointer_capture(event.pointer_id());
            }
        }
        if pressed_server.drags {
            send.emit(Command::Diagram(DiagramCommand::Drag { server: pressed_server.server, at }));
        }
    });
    let release = |last: DiagramCommand| {
        let handles = (pressed_server.clone(), dragged.clone(), props.send.clone());
        on(handles, move |(pressed_server, dragged, send), _: PointerEvent| {
            let held = pressed_server.borrow_mut().take();
            if held.is_some_and(|pressed_server| pressed_server.drags) {
                *dragged.borrow_mut() = true;
                send.emit(Command::Diagram(last));
            }
        })
    };

    // Outside the servers, the runtime looks for a message or a link near the click.
    let handles = (pressed_part, dragged.clone(), svg.clone(), props.send.clone());
    let onclick = on(handles, |(pressed_part, dragged, svg, send), event: MouseEvent| {
        let part = pressed_part.take();
        if std::mem::take(&mut *dragged.borrow_mut()) {
            return;
        }
        send.emit(if let Some(server) = named(&event, "data-server") {
            match part {
                Part::Shape => Command::ServerMenu(ServerMenuCommand::Open(server)),
                Part::Disk => Command::Select(Some(Selection::Server(server))),
                Part::Block(index) => Command::Tamper(TamperCommand::Begin(server, index)),
            }
        } else {
            let pointer = event.dyn_ref::<PointerEvent>().map(PointerEvent::pointer_type);
            let is_touch = pointer.is_some_and(|pointer| pointer == "touch");
            let reach = if is_touch { TOUCH_HIT_RADIUS } else { HIT_RADIUS };
            Command::Diagram(DiagramCommand::Press { at: place(svg, &event), reach })
        });
    });
    let onkeydown = on(props.send.clone(), |send, event: KeyboardEvent| {
        if let Some(command) = pressed(&event) {
            event.prevent_default();
            send.emit(command);
        }
    });
    let (controls, send) = (&props.controls, &props.send);
    html! {
        <>
            <svg id={DIAGRAM_ID} ref={svg} role="group" aria-label="Diagram of the cluster" {onpointerdown} {onpointermove}
                onpointerup={release(DiagramCommand::Drop)} onpointercancel={release(DiagramCommand::CancelDrag)} {onclick} {onkeydown} />
            <section class="wallets" aria-label="Clients">
                if let Some(form) = &controls.form {
                    <PayCard key={form.client.id.number()} form={form.clone()} balances={controls.balances.clone()} statement={controls.statement.clone()} {send} />
                }
                <>{ for controls.cards.iter().map(|card| html! { <ClientCard key={card.0.id.number()} {card} {send} /> }) }</>
            </section>
            <>{ for controls.remedies.iter().map(|(remedy, place)| html! {
                <button type="button" key={remedy.server.number()} class="button again" ~style={position(place)} title={remedy.about.clone()}
                    aria-label={format!("{} {}", remedy.verb, remedy.server)} onclick={press(send, Command::Act(remedy.action.clone()))}>
                    if controls.names_remedies && matches!(remedy.action, Action::Restart { .. }) {
                        { Icon::Restart.view() }{ remedy.server.to_string() }
                    } else {
                        { remedy.verb }
                    }
                </button>
            }) }</>
            <>{ for controls.link_buttons.iter().map(|link| {
                let select = Command::Select(Some(Selection::link(link.ends.0, link.ends.1)));
                let icon = if link.is_cut { Icon::Heal } else { Icon::Cut };
                html! {
                    <button type="button" class="link-button" ~style={position(&link.place)}
                        title={link.name()} aria-label={link.name()} onclick={press(send, select)}>{ icon.view() }</button>
                }
            }) }</>
            if let Some(corner) = &controls.drag_hint {
                <p class="corner-hint" ~style={position(corner)}>{ "Press a server to " }<br />{ "crash or move it." }</p>
            }
        </>
    }
}

/// Returns the style that puts an element at a place of the layout.
fn position(place: &Rect) -> String {
    let [x, y, width, height] =
        [place.x, place.y, place.width, place.height].map(|pixels| hundredths(pixels / 16.0));
    format!("--x:{x}rem;--y:{y}rem;--width:{width}rem;--height:{height}rem")
}

/// Renders the SVG element for the compared branch. It is inert, because actions apply only to the
/// current branch.
pub(crate) fn other_diagram() -> Html {
    html! { <svg id={OTHER_DIAGRAM_ID} role="img" aria-label="Diagram of the other branch" inert=true /> }
}

/// Parses the attribute `name` of the event's target or its closest ancestor that has it.
fn named<T: FromStr>(event: &web_sys::Event, name: &str) -> Option<T> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let element = target.closest(&format!("[{name}]")).ok()??;
    element.get_attribute(name)?.parse().ok()
}

/// Returns the part of a server that is under the pointer. A finger close to the shape means that.
fn part_at(event: &PointerEvent) -> Option<Part> {
    let server = browser::closest(event, "[data-server]")?;
    let is_level_with = |selector: &str, margin: f64| {
        let bounds = server.query_selector(selector).ok()??.get_bounding_client_rect();
        let rows = bounds.top().floor() - margin..bounds.bottom() + margin;
        Some(rows.contains(&f64::from(event.client_y())))
    };
    let is_near_shape =
        event.pointer_type() == "touch" && is_level_with(".disc, .hex", TOUCH_MARGIN)?;
    // A projector has neither the inspector's disk nor the Tamper panel.
    if is_near_shape || browser::is_presenting() || !is_level_with(".tray", 0.0)? {
        return Some(Part::Shape);
    }
    Some(named(event, "data-block").map_or(Part::Disk, |index| Part::Block(Index(index))))
}

/// Returns the event's position in diagram coordinates.
fn place(svg: &NodeRef, event: &MouseEvent) -> Point {
    let Some(svg) = svg.cast::<Element>() else { return Point::default() };
    let pane = svg.get_bounding_client_rect();
    let zoom = if browser::is_presenting() {
        pane.width() / f64::from(FAR_WIDTH)
    } else {
        browser::text_zoom()
    };
    let x = f64::from(event.client_x()) - pane.left();
    let y = f64::from(event.client_y()) - pane.top();
    Point::new(x / zoom, y / zoom)
}

/// Handles a key on a focused server. Enter and Space open its menu, and arrows move the
/// focus. Shift with Left or Right moves a server to the next group; with Up or Down it isolates
/// the server.
fn pressed(event: &KeyboardEvent) -> Option<Command> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let key =
        Some(event.key()).filter(|key| event.shift_key() || !browser::is_presenters_key(key))?;
    let server = named::<ServerId>(event, "data-server");
    if key == "Enter" || key == " " {
        return server.map(|server| Command::ServerMenu(ServerMenuCommand::Open(server)));
    }
    // `is_level` is true of the horizontal arrows.
    let (forward, is_level) = match key.as_str() {
        "ArrowRight" => (true, true),
        "ArrowDown" => (true, false),
        "ArrowLeft" => (false, true),
        "ArrowUp" => (false, false),
        _ => return None,
    };
    match (event.shift_key(), server) {
        (true, Some(server)) if is_level => {
            Some(Command::Diagram(DiagramCommand::Move { server, forward }))
        }
        (true, Some(server)) => Some(Command::Diagram(DiagramCommand::Isolate { server })),
        (true, None) => None,
        (false, _) => {
            move_focus(event, forward);
            event.prevent_default();
            None
        }
    }
}

/// Moves the focus to the next or previous server, and makes it the tab stop.
fn move_focus(event: &KeyboardEvent, forward: bool) -> Option<()> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let here = target.closest("[role=button]").ok()??;
    let all = here.parent_element()?;
    let next = if forward { here.next_element_sibling() } else { here.previous_element_sibling() };
    let next =
        next.or(if forward { all.first_element_child() } else { all.last_element_child() })?;
    let _ = here.set_attribute("tabindex", "-1");
    let _ = next.set_attribute("tabindex", "0");
    browser::focus_on(&next);
    Some(())
}
