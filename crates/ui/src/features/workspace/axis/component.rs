//! The component for views with a time axis. Handles zooming, panning and selection by mouse, touch
//! and keyboard.

use super::drawing::{Drawing, Size, TimeView};
use super::svg::inline_layers;
use super::{Axis, AxisCommand, View};
use crate::model::workspace::axis::Target;
use crate::platform::browser;
use crate::text::decimal::tenths;
use crate::text::time::format_exact;
use crate::widgets::markup::SvgGroup;
use crate::widgets::size::use_size;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Zoom factor of one key or button press, and the fraction of the window that one key press pans.
const ZOOM_STEP: f64 = 0.6;
const PAN_STEP: f64 = 0.2;

/// Pointer movement in pixels from which a click counts as a drag.
const DRAG_MIN: f64 = 4.0;

/// Lower bound in pixels on the distance between two fingers, which keeps the pinch factor finite.
const PINCH_DISTANCE_MIN: f64 = 16.0;

/// Renders a view below a toolbar with its legend and zoom buttons. `show_all` labels the button
/// that shows everything, and `extra` holds further buttons.
pub fn view(
    legend: Html,
    picture: Rc<dyn TimeView>,
    show_all: &'static str,
    extra: Html,
    send: Callback<AxisCommand>,
) -> Html {
    let show = |view| send.reform(move |_: MouseEvent| AxisCommand::Show(view));
    let axis = picture.axis();
    html! {
        <>
            <div class="view-filter" role="toolbar" aria-label="Legend">
                { legend }
                <span class="zoom">
                    <button data-repeats="" aria-label="Zoom out" title="Zoom out" onclick={show(axis.zoomed(1.0 / ZOOM_STEP))}>{ "−" }</button>
                    <button data-repeats="" aria-label="Zoom in" title="Zoom in" onclick={show(axis.zoomed(ZOOM_STEP))}>{ "+" }</button>
                    <button aria-pressed={axis.is_whole().to_string()} onclick={show(axis.toggled())}>{ show_all }</button>
                    { extra }
                </span>
            </div>
            <PictureView {picture} {send} />
        </>
    }
}

/// Renders a legend entry: an icon with this CSS class and SVG path, followed by its name.
pub(crate) fn sign(class: impl Into<Classes>, d: &'static str, name: impl Into<AttrValue>) -> Html {
    html! {
        <><svg viewBox="0 0 14 14" aria-hidden="true"><path class={class} {d} /></svg>{ name.into() }</>
    }
}

#[derive(Properties)]
struct Props {
    picture: Rc<dyn TimeView>,
    send: Callback<AxisCommand>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.picture, &other.picture)
    }
}

/// Draws a view at the size of its element, and passes input to an [`InputHandler`].
#[component]
fn PictureView(props: &Props) -> Html {
    let Props { picture, send } = props;
    // The size, and the factor by which the user's font size enlarges the drawing.
    let size = use_state_eq(|| (Size::default(), 1.0));
    let frame = use_size({
        let size = size.setter();
        move |width, height| {
            let scale = browser::text_zoom();
            size.set((Size { width: width / scale, height: height / scale }, scale));
        }
    });
    // The hovered or keyboard-focused target.
    let focus = use_state_eq(|| None::<Target>);
    let gesture = use_mut_ref(Gesture::default);
    let (size, scale) = *size;
    let drawing = picture.draw(size, *focus);
    let view_box = format!("0 0 {} {}", tenths(drawing.width), tenths(drawing.height));
    let layers = inline_layers(&drawing).map(|markup| html! { <SvgGroup {markup} /> });
    let name = focus.and_then(|focus| match (picture.name_of(focus), focus) {
        (None, Target::Moment(time)) => Some(format_exact(time)),
        (name, _) => name,
    });
    let (picture, send) = (picture.clone(), send.clone());
    let title = picture.title();
    let handler = Rc::new(InputHandler { picture, drawing, scale, gesture, focus, send });
    let on_pointer = handler.on(InputHandler::pointer);
    html! {
        <div ref={frame} class="diagram" tabindex="0" role="application" aria-roledescription="diagram"
            aria-label={title} title={name.clone()} onkeydown={handler.on(InputHandler::key)} onwheel={handler.on(InputHandler::wheel)}>
            <svg viewBox={view_box} aria-hidden="true"
                onpointerdown={&on_pointer} onpointermove={&on_pointer} onpointerup={&on_pointer}
                onpointercancel={&on_pointer} onpointerleave={&on_pointer}>{ for layers }</svg>
            <span class="sr" role="status" aria-label="Event">{ name }</span>
        </div>
    }
}

/// The state that the event handlers of one render share.
struct InputHandler {
    picture: Rc<dyn TimeView>,
    drawing: Drawing,
    scale: f64,
    gesture: Rc<RefCell<Gesture>>,
    focus: UseStateHandle<Option<Target>>,
    send: Callback<AxisCommand>,
}

impl InputHandler {
    fn on<E: 'static>(self: &Rc<Self>, act: fn(&Self, &E)) -> Callback<E> {
        let handler = self.clone();
        Callback::from(move |event: E| act(&handler, &event))
    }

    fn show(&self, view: View) {
        self.send.emit(AxisCommand::Show(view));
    }

    fn key(&self, event: &KeyboardEvent) {
        let (axis, key) = (self.picture.axis(), event.key());
        match (key.as_str(), event.shift_key()) {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
            ("+" | "=", _) => self.show(axis.zoomed(ZOOM_STEP)),
            ("-" | "_", _) => self.show(axis.zoomed(1.0 / ZOOM_STEP)),
            ("0", _) => self.show(axis.toggled()),
            ("ArrowLeft", true) | ("PageUp", _) => self.show(axis.panned(-PAN_STEP)),
            ("ArrowRight", true) | ("PageDown", _) => self.show(axis.panned(PAN_STEP)),
            ("ArrowLeft" | "ArrowRight" | "Home" | "End", _) => {
                // Home and End start outside the targets, and so reach the first and the last.
                let from = if key.starts_with("Arrow") { *self.focus } else { None };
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
        let (x, width) = self.offset_in_plot(event);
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
    fn offset_in_plot(&self, event: &MouseEvent) -> (f64, f64) {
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

    /// Handles every pointer event: a drag pans or zooms, a click selects, and a mouse that only
    /// moves focuses the target under it.
    fn pointer(&self, event: &PointerEvent) {
        let mut gesture = self.gesture.borrow_mut();
        let id = event.pointer_id();
        let (x, width) = self.offset_in_plot(event);
        match event.type_().as_str() {
            "pointerdown" if event.button() == 0 => gesture.press(id, x),
            "pointermove" if gesture.is_down(id) => {
                if let Some(view) = gesture.drag(id, (x, width), self.picture.axis()) {
                    // Capture the pointer, so that the drag continues outside the element.
                    let drawing = event.target_dyn_into::<Element>();
                    let _ = drawing.map(|element| element.set_pointer_capture(id));
                    drop(gesture);
                    self.show(view);
                }
            }
            "pointermove" if event.pointer_type() != "touch" => self.focus.set(self.target(event)),
            "pointerup" if gesture.release(id) => {
                drop(gesture);
                self.press(self.target(event));
            }
            "pointercancel" => {
                gesture.release(id);
            }
            "pointerleave" if !gesture.is_down(id) => self.focus.set(None),
            _ => {}
        }
    }
}

/// State of a drag: one pointer pans, two pinch to zoom.
#[derive(Default)]
struct Gesture {
    pointers: Vec<Pointer>,
    /// The axis at the start of the gesture.
    axis: Option<Axis>,
    has_dragged: bool,
}

struct Pointer {
    id: i32,
    /// The pointer's x when the gesture started, and now.
    start: f64,
    now: f64,
}

impl Gesture {
    fn is_down(&self, id: i32) -> bool {
        self.pointers.iter().any(|pointer| pointer.id == id)
    }

    fn press(&mut self, id: i32, x: f64) {
        self.pointers.retain(|pointer| pointer.id != id);
        self.pointers.truncate(1);
        self.pointers.push(Pointer { id, start: x, now: x });
        self.has_dragged = self.pointers.len() > 1;
        self.restart();
    }

    /// Removes a pointer. Returns true if it was a click rather than a drag.
    fn release(&mut self, id: i32) -> bool {
        let was_down = self.is_down(id);
        self.pointers.retain(|pointer| pointer.id != id);
        self.restart();
        was_down && !self.has_dragged
    }

    /// Makes the present positions the start of the gesture, after a pointer was added or lifted.
    fn restart(&mut self) {
        self.axis = None;
        self.pointers.iter_mut().for_each(|pointer| pointer.start = pointer.now);
    }

    /// Moves a pointer and returns the new view, in which the time under each pointer is unchanged.
    fn drag(&mut self, id: i32, (x, width): (f64, f64), axis: &Axis) -> Option<View> {
        let axis = *self.axis.get_or_insert(*axis);
        let pointer = self.pointers.iter_mut().find(|pointer| pointer.id == id)?;
        pointer.now = x;
        self.has_dragged |= (x - pointer.start).abs() >= DRAG_MIN;
        match &self.pointers[..] {
            _ if !self.has_dragged => None,
            [one, other] => {
                let distance =
                    |first: f64, second: f64| (first - second).abs().max(PINCH_DISTANCE_MIN);
                let middle = |first: f64, second: f64| (first + second) / 2.0 / width;
                let factor = distance(one.start, other.start) / distance(one.now, other.now);
                let (from, to) = (middle(one.start, other.start), middle(one.now, other.now));
                Some(axis.moved(factor, from, to))
            }
            [one, ..] => Some(axis.panned((one.start - one.now) / width)),
            [] => None,
        }
    }
}
