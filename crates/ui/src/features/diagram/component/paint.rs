//! Updates the diagram's SVG: diffs the static elements and redraws the moving ones.
//!
//! The painter owns everything inside the `svg` element. Each server keeps one element,
//! so that it keeps the focus; its contents are patched when they change.
//!
//! Moving hundreds of elements per frame would be too slow. So all messages of one style share one
//! path, and a frame writes about a dozen attributes however many messages are in flight.

use crate::features::diagram::geometry::Point;
use crate::features::diagram::motion::Dial;
use crate::features::diagram::shapes::{Digits, Shapes, class};
use crate::features::diagram::{ClusterDiagram, Motion, Placement, Sizes, client_card, draw};
use crate::model::queries::Condition;
use crate::model::selection::Pane;
use crate::text::decimal::tenths;
use crate::widgets::markup::patch;
use raftbank_bank::base::MessageId;
use web_sys::{Document, Element};

const SVG: &str = "http://www.w3.org/2000/svg";

/// The tooltips of a server without and with a partition.
const DRAG_AWAY: &str = "<title>Drag it away to cut it off</title>";
const DRAG_BACK: &str = "<title>Drop it on another server to join that one’s group</title>";

/// The positions of a timer, about one for each pixel of its ring. Each write makes the browser style
/// and paint that server again.
const TIMER_STEPS: f64 = 200.0;

/// Writes a diagram into the DOM.
#[derive(Default)]
pub(crate) struct Painter {
    /// The id of the `svg` element. The page may show two diagrams.
    name: &'static str,
    document: Option<Document>,
    layers: Option<Layers>,
    /// The markup last written to the background layer.
    back: String,
    servers: Vec<CachedElement>,
    /// The markup last written to the layer of labels.
    labels: String,
    styles: Vec<PathStyle>,
    shapes: Shapes,
    pane: Pane,
}

/// The markup of the empty [`Layers`], from back to front. `www/js/still.js` uses their names too.
const LAYERS: &str = concat!(
    r#"<g data-layer="back"/>"#,
    r#"<g data-layer="motion"/>"#,
    r#"<path data-layer="ring" class="focus-ring"/>"#,
    r#"<text data-layer="terms" class="m-blk-n" aria-hidden="true"/>"#,
    r#"<text data-layer="numbers" class="m-blk-n above" aria-hidden="true"/>"#,
    r#"<g data-layer="labels"/>"#,
    r#"<g data-layer="servers" role="group" aria-label="Servers"/>"#,
);

/// The SVG's layers.
struct Layers {
    svg: Element,
    back: Element,
    motion: Element,
    servers: Element,
    labels: Element,
    /// The ring around a selected message.
    ring: Element,
    /// The text inside the blocks in flight, and the text above them. See `Shapes`.
    terms: Element,
    numbers: Element,
}

/// A server's persistent element, with the values last written to it.
#[derive(Default)]
struct CachedElement {
    element: Option<Element>,
    class: String,
    name: String,
    description: String,
    /// The markup of its children.
    inside: String,
    place: String,
    /// The ring that shows the election timeout or mining.
    dial: Option<Element>,
    /// The dial's dash array and dash offset.
    dashes: (String, String),
}

/// The path element shared by all messages of one style.
#[derive(Default)]
struct PathStyle {
    element: Option<Element>,
    was_empty: bool,
}

impl Painter {
    pub(crate) fn new(name: &'static str) -> Self {
        Self { name, ..Self::default() }
    }

    /// Whether the layers are still in the document. If not, looks the `svg` element up again and
    /// resets the caches, so the caller must repaint.
    pub(crate) fn find(&mut self) -> bool {
        if self.layers.as_ref().is_some_and(|layers| layers.svg.is_connected()) {
            return true;
        }
        let document = web_sys::window().and_then(|window| window.document());
        self.layers = document.as_ref().and_then(|document| Layers::new(document, self.name));
        self.document = document;
        self.back.clear();
        self.servers.clear();
        self.labels.clear();
        self.styles.clear();
        self.styles.resize_with(self.shapes.paths.len(), PathStyle::default);
        self.pane = Pane::new(0, 0);
        false
    }

    /// Whether the `svg` element was found.
    pub(crate) fn is_present(&self) -> bool {
        self.layers.is_some()
    }

    /// Paints the static elements.
    pub(crate) fn paint(&mut self, diagram: &ClusterDiagram, placements: &[Placement]) {
        let (Some(document), Some(layers)) = (&self.document, &self.layers) else { return };
        let pane = diagram.layout.needs.pane;
        if self.pane != pane {
            set(&layers.svg, "viewBox", &format!("0 0 {} {}", pane.width, pane.height));
            self.pane = pane;
        }

        // Each layer is patched only where its markup has changed.
        let mut back = draw::background(diagram, placements);
        if pane.is_far {
            back += &client_card::clients(diagram);
        }
        if self.back != back {
            patch(&layers.back, &self.back, &back);
            self.back = back;
        }
        let sizes = &diagram.layout.sizes;
        let tooltip = match (diagram.servers.len(), diagram.groups.len()) {
            _ if diagram.page.forbids_drag => "",
            (1, _) => "",
            (_, 1) => DRAG_AWAY,
            _ => DRAG_BACK,
        };
        resize(&mut self.servers, diagram.servers.len());
        for (position, (mark, cached)) in diagram.servers.iter().zip(&mut self.servers).enumerate()
        {
            let Placement { spot, .. } = placements[position];
            let class = draw::server_class_in(diagram, position);
            cached.begin(document, &layers.servers, &mark.id.to_string(), position == 0);
            cached.describe(diagram.description(position));
            let drawn = draw::server(mark, spot.up, Dial::Still, sizes);
            let inside = diagram.with_pointer(drawn, position, spot.up) + tooltip;
            cached.write(class, mark.name(), inside, spot.at);
        }
    }

    /// Paints the messages and timers, with a ring around the selected message.
    pub(crate) fn paint_motion(
        &mut self,
        diagram: &ClusterDiagram,
        placements: &[Placement],
        motion: &Motion,
        selected: Option<MessageId>,
    ) {
        let (Some(document), Some(layers)) = (&self.document, &self.layers) else { return };
        let had_ring = !self.shapes.ring.is_empty();
        self.shapes.draw(diagram, placements, motion, selected);
        for (position, (style, path)) in self.styles.iter_mut().zip(&self.shapes.paths).enumerate()
        {
            style.write(path, document, &layers.motion, position);
        }
        if had_ring || !self.shapes.ring.is_empty() {
            set(&layers.ring, "d", &self.shapes.ring);
        }
        if self.labels != self.shapes.labels {
            patch(&layers.labels, &self.labels, &self.shapes.labels);
            self.labels.clone_from(&self.shapes.labels);
        }
        write_numbers(&layers.terms, &self.shapes.terms, &diagram.layout.sizes);
        write_numbers(&layers.numbers, &self.shapes.numbers, &diagram.layout.sizes);
        let dials = motion.dials.iter().zip(&diagram.servers);
        for (cached, (dial, server)) in self.servers.iter_mut().zip(dials) {
            cached.turn(*dial, server.condition == Condition::Leader);
        }
    }
}

impl Layers {
    fn new(document: &Document, name: &str) -> Option<Self> {
        let svg = document.get_element_by_id(name)?;
        svg.set_inner_html(LAYERS);
        let layer = |name: &str| svg.query_selector(&format!("[data-layer={name}]")).ok()?;
        Some(Self {
            back: layer("back")?,
            motion: layer("motion")?,
            ring: layer("ring")?,
            terms: layer("terms")?,
            numbers: layer("numbers")?,
            labels: layer("labels")?,
            servers: layer("servers")?,
            svg,
        })
    }
}

/// Resizes the list, removing surplus elements from the DOM.
fn resize(all: &mut Vec<CachedElement>, count: usize) {
    for cached in all.drain(count.min(all.len())..) {
        if let Some(element) = cached.element {
            element.remove();
        }
    }
    all.resize_with(count, CachedElement::default);
}

fn set(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

/// Sets an attribute, unless it has this value already. `last` holds the value last written.
fn set_if_changed(element: &Element, name: &str, last: &mut String, value: String) {
    if *last != value {
        set(element, name, &value);
        *last = value;
    }
}

impl CachedElement {
    /// Creates the element if it does not exist yet. With `stop`, the Tab key stops at it.
    fn begin(&mut self, document: &Document, layer: &Element, id: &str, stop: bool) {
        if self.element.is_some() {
            return;
        }
        let Ok(element) = document.create_element_ns(Some(SVG), "g") else { return };
        set(&element, "data-server", id);
        set(&element, "role", "button");
        set(&element, "aria-haspopup", "menu");
        set(&element, "tabindex", if stop { "0" } else { "-1" });
        let _ = layer.append_child(&element);
        self.element = Some(element);
    }

    fn describe(&mut self, description: String) {
        let Some(element) = &self.element else { return };
        set_if_changed(element, "aria-description", &mut self.description, description);
    }

    fn write(&mut self, class: String, name: String, inside: String, at: Point) {
        let Some(element) = &self.element else { return };
        set_if_changed(element, "class", &mut self.class, class);
        set_if_changed(element, "aria-label", &mut self.name, name);
        if self.inside != inside {
            patch(element, &self.inside, &inside);
            self.inside = inside;
            self.dial = element.query_selector(".arc, .hex-ring").ok().flatten();
            self.dashes = Default::default();
        }
        let position = format!("translate({} {})", tenths(at.x), tenths(at.y));
        set_if_changed(element, "transform", &mut self.place, position);
    }

    /// Updates the ring that shows the election timeout or mining.
    fn turn(&mut self, dial: Dial, is_leader: bool) {
        let Some(element) = &self.dial else { return };
        let dial = match dial {
            Dial::Timer(left) => Dial::Timer((left * TIMER_STEPS).round() / TIMER_STEPS),
            other => other,
        };
        let (dashes, offset) = dial.dashes(is_leader);
        set_if_changed(element, "stroke-dasharray", &mut self.dashes.0, dashes);
        set_if_changed(element, "stroke-dashoffset", &mut self.dashes.1, offset);
    }
}

impl PathStyle {
    /// Writes the path, unless it was and still is empty.
    fn write(&mut self, path: &str, document: &Document, layer: &Element, position: usize) {
        let is_empty = path.is_empty();
        if is_empty && (self.was_empty || self.element.is_none()) {
            return;
        }
        if self.element.is_none() {
            // Insert in style order, so that messages are drawn above their trails.
            let Ok(element) = document.create_element_ns(Some(SVG), "path") else { return };
            set(&element, "class", &class(position));
            set(&element, "data-look", &position.to_string());
            let style_of = |path: &Element| path.get_attribute("data-look")?.parse::<usize>().ok();
            let mut next = layer.first_element_child();
            while let Some(other) = next.take_if(|other| style_of(other) <= Some(position)) {
                next = other.next_element_sibling();
            }
            let next = next.as_ref().map(|next| next.as_ref());
            let _ = layer.insert_before(&element, next);
            self.element = Some(element);
        }
        if let Some(element) = &self.element {
            set(element, "d", path);
        }
        self.was_empty = is_empty;
    }
}

/// Writes the labels of all blocks in flight into one `text` element.
fn write_numbers(text: &Element, numbers: &Digits, sizes: &Sizes) {
    if numbers.text.is_empty() && !text.has_child_nodes() {
        return;
    }
    set(text, "x", &numbers.x);
    set(text, "y", &numbers.y);
    set(text, "font-size", &tenths(sizes.message_font()).to_string());
    match text.first_child() {
        Some(node) if !numbers.text.is_empty() => node.set_node_value(Some(&numbers.text)),
        _ => text.set_text_content(Some(&numbers.text)),
    }
}
