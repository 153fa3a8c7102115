//! Renders a side's servers. A press crashes or restarts one, and a drag partitions the network.

use crate::base::ServerId;
use crate::features::compare::ring::{Ring, RingServer};
use crate::model::command::{Command, CompareCommand};
use crate::nakamoto::Power;
use crate::text::decimal::whole;
use crate::widgets::geometry::{Point, hull};
use crate::widgets::size::use_size;
use web_sys::Element;
use yew::prelude::*;

/// The distance that the pointer must move before a press becomes a drag.
const DRAG_THRESHOLD: f64 = 8.0;

/// In a picture that is lower than this, in pixels, the servers stand in a row.
const RING_HEIGHT_MIN: f64 = 80.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub ring: Ring,
    pub send: Callback<Command>,
}

/// A server under the pointer.
#[derive(Clone, Copy, PartialEq)]
struct Held {
    server: RingServer,
    from: Point,
    /// The pointer's position, once it drags.
    at: Option<Point>,
}

#[component]
pub(super) fn RingView(Props { ring, send }: &Props) -> Html {
    let (svg, held, redraw) = (use_node_ref(), use_mut_ref(|| None::<Held>), use_force_update());
    let is_low = use_state_eq(|| false);
    let set_low = is_low.setter();
    let frame = use_size(move |_, height| set_low.set(height < RING_HEIGHT_MIN));
    let ring = &if *is_low { ring.in_a_row() } else { ring.clone() };
    let size = ring.size;
    let onpointermove = {
        let (svg, held, redraw) = (svg.clone(), held.clone(), redraw.clone());
        move |event: PointerEvent| {
            let at = place(&svg, size, &event);
            let mut state = held.borrow_mut();
            let Some(it) = state
                .as_mut()
                .filter(|it| it.at.is_some() || it.from.distance(at) > DRAG_THRESHOLD)
            else {
                return;
            };
            it.at = Some(at);
            drop(state);
            redraw.force_update();
        }
    };
    let release = |acts: bool| {
        let (ring, send, held, redraw) = (ring.clone(), send.clone(), held.clone(), redraw.clone());
        move |_: PointerEvent| {
            if let Some(Held { server, at, .. }) = held.take().filter(|_| acts) {
                send.emit(match at {
                    Some(at) => moved(server.id, ring.group_at(at)),
                    None => Command::Act(server.press().0),
                });
            }
            redraw.force_update();
        }
    };
    let server = |server: &RingServer| {
        let (server, svg, dragged) = (*server, svg.clone(), *held.borrow());
        let at = dragged
            .filter(|it| it.server.id == server.id)
            .and_then(|it| it.at)
            .unwrap_or(server.at);
        let held = held.clone();
        let onpointerdown = move |event: PointerEvent| {
            if let Some(element) = svg.cast::<Element>().filter(|_| event.button() == 0) {
                let _ = element.set_pointer_capture(event.pointer_id());
                *held.borrow_mut() =
                    Some(Held { server, from: place(&svg, size, &event), at: None });
            }
        };
        let next = ring.next_group(server.id);
        let onkeydown = send.filter_reform(move |event: KeyboardEvent| {
            let command = match (event.key().as_str(), event.shift_key()) {
                ("Enter" | " ", _) => Command::Act(server.press().0),
                ("ArrowLeft" | "ArrowRight", true) => moved(server.id, next),
                ("ArrowUp" | "ArrowDown", true) => moved(server.id, None),
                _ => return None,
            };
            event.prevent_default();
            Some(command)
        });
        let onkeydown = move |event| _ = onkeydown.emit(event);
        // A screen reader clicks without a pointer.
        let send = send.clone();
        let onclick = move |event: MouseEvent| {
            if event.detail() == 0 {
                send.emit(Command::Act(server.press().0));
            }
        };
        let class = classes!(
            "ring-server",
            server.leads.then_some("leads"),
            (server.power != Power::Up).then_some("is-down")
        );
        let radius = if ring.servers().count() > 6 && !*is_low { "17" } else { "21" };
        html! {
            <g key={server.id.number()} {class} role="button" tabindex="0" aria-label={server.press().1}
                transform={format!("translate({} {})", whole(at.x), whole(at.y))} {onpointerdown} {onkeydown} {onclick}>
                if server.leads { <path d="M0-23 20-11.5v23L0 23l-20-11.5v-23z" /> } else { <circle r={radius} /> }
                <text>{ server.id.to_string() }</text>
            </g>
        }
    };
    html! {
        <figure class="ring">
            <div ref={frame}><svg ref={svg.clone()} viewBox={format!("0 0 {} {}", whole(size.0), whole(size.1))} role="group" aria-label="Servers"
                {onpointermove} onpointerup={release(true)} onpointercancel={release(false)}>
                <g>{ for ring.groups.iter().map(|group| backdrop(group)) }</g>
                <g>{ for ring.servers().map(server) }</g>
            </svg></div>
            <figcaption>{ &ring.caption }</figcaption>
        </figure>
    }
}

/// Draws the ground below a group, and the links within it.
fn backdrop(group: &[RingServer]) -> Html {
    let point = |at: &Point| format!("{} {}", whole(at.x), whole(at.y));
    let outline: Vec<_> = hull(group.iter().map(|it| it.at).collect()).iter().map(point).collect();
    let pairs = group
        .iter()
        .enumerate()
        .flat_map(|(at, one)| group[..at].iter().map(move |other| (one, other)));
    let links: String =
        pairs.map(|(one, other)| ["M", &point(&one.at), "L", &point(&other.at)].concat()).collect();
    html! { <><path class="ring-ground" d={format!("M{}z", outline.join("L"))} /><path class="ring-links" d={links} /></> }
}

fn moved(server: ServerId, group: Option<usize>) -> Command {
    Command::Compare(CompareCommand::Move { server, group })
}

/// Returns the pointer's position in the picture's units. The picture is centred in its element.
fn place(svg: &NodeRef, size: (f64, f64), event: &MouseEvent) -> Point {
    let Some(svg) = svg.cast::<Element>() else { return Point::default() };
    let area = svg.get_bounding_client_rect();
    let scale = (area.width() / size.0).min(area.height() / size.1);
    Point::new(
        size.0 / 2.0 + (f64::from(event.client_x()) - area.left() - area.width() / 2.0) / scale,
        size.1 / 2.0 + (f64::from(event.client_y()) - area.top() - area.height() / 2.0) / scale,
    )
}
