//! The component for views with a time axis. Handles zooming, panning and selection by mouse, touch
//! and keyboard.

use super::drawing::{Drawing, Picture, Room, Target};
use super::svg::on_page;
use super::{Axis, AxisCommand, View};
use crate::ui::platform::browser::window;
use crate::ui::text::decimal::tenths;
use crate::ui::text::time::exact;
use crate::ui::widgets::size::use_size;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Zoom factor of one key or button press, and the fraction of the window that one key press pans.
const ZOOM: f64 = 0.6;
const PAN: f64 = 0.2;

/// Pointer movement in pixels from which a click counts as a drag.
const DRAG_MIN: f64 = 4.0;

/// Lower bound in pixels on the distance between two fingers, which keeps the pinch factor finite.
const APART_MIN: f64 = 16.0;

/// Renders a view below a toolbar with its legend and zoom buttons. `show_all` labels the button
/// that shows everything, and `extra` holds further buttons.
pub fn view(
    key: Html,
    picture: Rc<dyn Picture>,
    whole: &'static str,
    more: Html,
    send: Callback<AxisCommand>,
) -> Html {
    let show = |view| send.reform(move |_: MouseEvent| AxisCommand::Show(view));
    let axis = picture.axis();
    html! {
        <>
            <div class="sift" role="toolbar" aria-label="Key">
                { key }
                <span class="zoom">
                    <button aria-label="Zoom out" title="Zoom out" onclick={show(axis.zoomed(1.0 / ZOOM))}>{ "−" }</button>
                    <button aria-label="Zoom in" title="Zoom in" onclick={show(axis.zoomed(ZOOM))}>{ "+" }</button>
                    <button aria-pressed={axis.is_whole().to_string()} onclick={show(axis.toggled())}>{ whole }</button>
                    { more }
                </span>
            </div>
            <PictureView {picture} {send} />
        </>
    }
}

/// Renders a legend entry: an icon with this CSS class and SVG path, followed by its name.
pub fn sign(class: impl Into<Classes>, d: &'static str, name: impl Into<AttrValue>) -> Html {
    html! {
        <><svg viewBox="0 0 14 14" aria-hidden="true"><path class={class} {d} /></svg>{ name.into() }</>
    }
}

#[derive(Properties)]
struct Props {
    picture: Rc<dyn Picture>,
    send: Callback<AxisCommand>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.picture, &other.picture)
    }
}

#[component]
fn PictureView(props: &Props) -> Html {
    let Props { picture, send } = props;
    let room = use_state_eq(|| (Room::default(), 1.0));
    let frame = use_size({
        let room = room.setter();
        move |width, height| {
            let scale = text_scale();
            room.set((Room { width: width / scale, height: height / scale }, scale));
        }
    });
    // The hovered or keyboard-focused target.
    let focus = use_state_eq(|| None::<Target>);
    let grip = use_mut_ref(Grip::default);
    let (room, scale) = *room;
    let drawing = picture.draw(room, *focus);
    let view_box = format!("0 0 {} {}", tenths(drawing.width), tenths(drawing.height));
    let inside = Html::from_html_unchecked(on_page(&drawing).into());
    let name = focus.and_then(|focus| match (picture.name_of(focus), focus) {
        (None, Target::Moment(time)) => Some(exact(time)),
        (name, _) => name,
    });
    let (picture, send) = (picture.clone(), send.clone());
    let title = picture.title();
    let hands = Rc::new(Hands { picture, drawing, scale, grip, focus, send });
    let on_pointer = hands.on(Hands::pointer);
    html! {
        <div ref={frame} class="picture" tabindex="0" role="application" aria-roledescription="diagram"
            aria-label={title} title={name.clone()} onkeydown={hands.on(Hands::key)} onwheel={hands.on(Hands::wheel)}>
            <svg viewBox={view_box} aria-hidden="true"
                onpointerdown={&on_pointer} onpointermove={&on_pointer} onpointerup={&on_pointer}
                onpointercancel={&on_pointer} onpointerleave={&on_pointer}>{ inside }</svg>
            <span class="sr" role="status" aria-label="Event">{ name }</span>
        </div>
    }
}

/// Returns the user's root font size relative to the default of 16 px.
fn text_scale() -> f64 {
    let root = window().document().and_then(|document| document.document_element());
    let style = root.and_then(|root| window().get_computed_style(&root).ok()?);
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let size = js_sys::parse_float(&size.unwrap_or_default());
    if size > 0.0 { size / 16.0 } else { 1.0 }
}

struct Hands {
    picture: Rc<dyn Picture>,
    drawing: Drawing,
    scale: f64,
    grip: Rc<RefCell<Grip>>,
    focus: UseStateHandle<Option<Target>>,
    send: Callback<AxisCommand>,
}

impl Hands {
    fn on<E: 'static>(self: &Rc<Self>, act: fn(&Self, &E)) -> Callback<E> {
        let hands = self.clone();
        Callback::from(move |event: E| act(&hands, &event))
    }

    fn show(&self, view: View) {
        self.send.emit(AxisCommand::Show(view));
    }

    fn key(&self, event: &KeyboardEvent) {
        let (axis, key) = (self.picture.axis(), event.key());
        match (key.as_str(), event.shift_key()) {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
            ("+" | "=", _) => self.show(axis.zoomed(ZOOM)),
            ("-" | "_", _) => self.show(axis.zoomed(1.0 / ZOOM)),
            ("0", _) => self.show(axis.toggled()),
            ("ArrowLeft", true) | ("PageUp", _) => self.show(axis.panned(-PAN)),
            ("ArrowRight", true) | ("PageDown", _) => self.show(axis.panned(PAN)),
            ("ArrowLeft" | "ArrowRight" | "Home" | "End", _) => {
                let from = self.focus.filter(|_| key.starts_with("Arrow"));
                let is_forward = key == "ArrowRight" || key == "Home";
                self.focus.set(self.drawing.next_target(from, is_forward).or(*self.focus));
            }
            ("Enter", _) => self.press(*self.focus),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    }

    fn press(&self, target: Option<Target>) {
        target.into_iter().for_each(|target| self.send.emit(AxisCommand::Press(target)));
    }

    /// Pans on horizontal scrolling, and zooms while Ctrl is held, which is also how browsers
    /// report a touchpad pinch. Vertical scrolling is left to the pane.
    fn wheel(&self, event: &WheelEvent) {
        let (x, width) = self.place(event);
        let (dx, dy) = (event.delta_x(), event.delta_y());
        let axis = self.picture.axis();
        self.show(if event.ctrl_key() || event.meta_key() {
            axis.moved((dy / 200.0).clamp(-1.0, 1.0).exp(), x / width, x / width)
        } else if event.shift_key() && dx == 0.0 {
            axis.panned(dy / width)
        } else if dx.abs() > dy.abs() {
            axis.panned(dx / width)
        } else {
            return;
        });
        event.prevent_default();
    }

    /// Returns the pointer's offset from the left edge of the nearest plot, and that plot's width.
    fn place(&self, event: &MouseEvent) -> (f64, f64) {
        let (x, y) = self.at(event);
        let plot = self.drawing.plot_at(x, y);
        (x - plot.left, (plot.right - plot.left).max(1.0))
    }

    fn at(&self, event: &MouseEvent) -> (f64, f64) {
        (f64::from(event.offset_x()) / self.scale, f64::from(event.offset_y()) / self.scale)
    }

    fn target(&self, event: &MouseEvent) -> Option<Target> {
        let (x, y) = self.at(event);
        self.drawing.target_at(x, y)
    }

    fn pointer(&self, event: &PointerEvent) {
        let mut grip = self.grip.borrow_mut();
        let (id, (x, width)) = (event.pointer_id(), self.place(event));
        match event.type_().as_str() {
            "pointerdown" if event.button() == 0 => grip.press(id, x),
            "pointermove" if grip.is_down(id) => {
                if let Some(view) = grip.drag(id, (x, width), self.picture.axis()) {
                    // Capture the pointer, so that the drag continues outside the element.
                    let drawing = event.target_dyn_into::<Element>();
                    let _ = drawing.map(|it| it.set_pointer_capture(id));
                    drop(grip);
                    self.show(view);
                }
            }
            "pointermove" if event.pointer_type() != "touch" => self.focus.set(self.target(event)),
            "pointerup" if grip.release(id) => {
                drop(grip);
                self.press(self.target(event));
            }
            "pointercancel" => {
                grip.release(id);
            }
            "pointerleave" if !grip.is_down(id) => self.focus.set(None),
            _ => {}
        }
    }
}

/// State of a drag: one pointer pans, two pinch to zoom.
#[derive(Default)]
struct Grip {
    fingers: Vec<Finger>,
    /// The axis at the start of the gesture.
    axis: Option<Axis>,
    has_dragged: bool,
}

struct Finger {
    id: i32,
    start: f64,
    now: f64,
}

impl Grip {
    fn is_down(&self, id: i32) -> bool {
        self.fingers.iter().any(|finger| finger.id == id)
    }

    fn press(&mut self, id: i32, x: f64) {
        self.fingers.retain(|finger| finger.id != id);
        self.fingers.truncate(1);
        self.fingers.push(Finger { id, start: x, now: x });
        self.has_dragged = self.fingers.len() > 1;
        self.begin_anew();
    }

    /// Removes a pointer. Returns true if it was a click rather than a drag.
    fn release(&mut self, id: i32) -> bool {
        let was_down = self.is_down(id);
        self.fingers.retain(|finger| finger.id != id);
        self.begin_anew();
        was_down && !self.has_dragged
    }

    fn begin_anew(&mut self) {
        self.axis = None;
        self.fingers.iter_mut().for_each(|finger| finger.start = finger.now);
    }

    /// Moves a pointer and returns the new view, in which the time under each pointer is unchanged.
    fn drag(&mut self, id: i32, (x, width): (f64, f64), axis: &Axis) -> Option<View> {
        let axis = *self.axis.get_or_insert(*axis);
        let finger = self.fingers.iter_mut().find(|finger| finger.id == id)?;
        finger.now = x;
        self.has_dragged |= (x - finger.start).abs() >= DRAG_MIN;
        match &self.fingers[..] {
            _ if !self.has_dragged => None,
            [one, other] => {
                let apart = |a: f64, b: f64| (a - b).abs().max(APART_MIN);
                let middle = |a: f64, b: f64| (a + b) / 2.0 / width;
                let factor = apart(one.start, other.start) / apart(one.now, other.now);
                let (from, to) = (middle(one.start, other.start), middle(one.now, other.now));
                Some(axis.moved(factor, from, to))
            }
            [one, ..] => Some(axis.panned((one.start - one.now) / width)),
            [] => None,
        }
    }
}
