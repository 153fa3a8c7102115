//! The diagram's state between frames: the current diagram, and the servers that are being dragged
//! or move to their places.

use super::paint::Painter;
use crate::features::diagram::controls::Controls;
use crate::features::diagram::geometry::Point;
use crate::features::diagram::shapes::message_at;
use crate::features::diagram::{
    ClusterDiagram, Destination, Emphasis, Motion, PageContext, Placement,
};
use crate::model::command::DiagramCommand;
use crate::model::selection::{DiagramState, Selection};
use crate::platform::browser;
use raftbank_bank::base::{MessageId, ServerId};
use raftbank_sim::sim::{Action, Simulation, World};
use std::rc::Rc;

/// Time that a server takes to move to its place, in milliseconds.
const ANIMATION_MS: f64 = 350.0;

/// Hit radius around a link, in pixels.
const LINK_HIT_RADIUS: f64 = 9.0;

/// A diagram on the page, together with the painter that writes it to the DOM.
pub(crate) struct LiveDiagram {
    /// The state of the page, which the next update takes into account.
    pub page: PageContext,
    /// The messages that get a label in the next frame.
    pub labelled: Vec<MessageId>,
    /// Whether time stands still.
    pub is_still: bool,
    painter: Painter,
    diagram: Option<Rc<ClusterDiagram>>,
    motion: Motion,
    /// The selected message, as last painted.
    selected: Option<MessageId>,
    /// The servers' current positions.
    placements: Vec<Placement>,
    /// While servers move to their places: the starting positions and the start time.
    animation: Option<(Vec<Placement>, f64)>,
    /// The dragged server's position in the list, and the pointer's location.
    drag: Option<(usize, Point)>,
    /// Whether the static elements need repainting.
    needs_repaint: bool,
}

impl LiveDiagram {
    /// Creates a diagram that paints into the `svg` element with this id.
    pub(crate) fn new(name: &'static str) -> Self {
        Self {
            page: PageContext::default(),
            labelled: Vec::new(),
            is_still: true,
            painter: Painter::new(name),
            diagram: None,
            motion: Motion::default(),
            selected: None,
            placements: Vec::new(),
            animation: None,
            drag: None,
            needs_repaint: true,
        }
    }

    /// Rebuilds the diagram.
    pub(crate) fn update(
        &mut self,
        simulation: &Simulation,
        diagram_state: &DiagramState,
        emphasis: &Emphasis,
    ) {
        let before = self.diagram.as_deref();
        let diagram =
            ClusterDiagram::on_page(simulation, diagram_state, emphasis, self.page, before);
        if self.diagram.as_deref() == Some(&diagram) {
            return;
        }
        match before.map(|before| &before.layout) {
            Some(layout) if layout.servers == diagram.layout.servers => {}
            // The ring is the same, so servers have changed places in it.
            Some(layout) if layout.needs == diagram.layout.needs => {
                self.animation = Some((self.placements.clone(), browser::clock_ms()));
            }
            _ => {
                self.animation = None;
                self.drag = None;
                self.placements = diagram.placements();
            }
        }
        self.diagram = Some(Rc::new(diagram));
        self.needs_repaint = true;
    }

    /// Paints one frame. Returns true while an animation needs another frame.
    pub(crate) fn paint(&mut self, simulation: &Simulation, diagram_state: &DiagramState) -> bool {
        let Some(mut diagram) = self.diagram.clone() else { return false };
        let now = browser::clock_ms();

        // Move the servers to their places in this frame: they may be under way, or being dragged.
        if let Some((from, since)) = &self.animation {
            let is_instant = browser::prefers_reduced_motion();
            let part =
                if is_instant { 1.0 } else { ((now - since) / ANIMATION_MS).clamp(0.0, 1.0) };
            // Cubic ease-out.
            let eased = 1.0 - (1.0 - part) * (1.0 - part) * (1.0 - part);
            let goal = diagram.placements();
            let way = from.iter().zip(&goal).map(|(from, to)| from.towards(*to, eased));
            self.placements = way.collect();
            if part >= 1.0 {
                self.animation = None;
            }
            self.needs_repaint = true;
        }
        if let Some((server, at)) = self.drag {
            diagram = Rc::new(diagram.drag_preview(server, at, &self.placements));
            self.placements[server].spot = diagram.layout.servers[server];
        }

        // The static part is painted only if it has changed, or its element was replaced.
        self.needs_repaint |= !self.painter.find();
        if !self.painter.is_present() {
            return false;
        }
        if self.needs_repaint {
            self.painter.paint(&diagram, &self.placements);
            self.needs_repaint = false;
        }

        // Messages and timers move in every frame.
        let motion = Motion::with_labels(simulation, &diagram, &self.labelled);
        self.motion = Motion { is_still: self.is_still, ..motion };
        self.selected = diagram_state.selection.and_then(Selection::message);
        self.painter.paint_motion(&diagram, &self.placements, &self.motion, self.selected);
        self.animation.is_some()
    }

    /// Builds the cards and buttons that go with the diagram as it was last updated.
    pub(crate) fn controls(&self, simulation: &Simulation) -> Controls {
        self.diagram.as_deref().map(|diagram| Controls::of(simulation, diagram)).unwrap_or_default()
    }

    /// Returns the message, or else the link, that is within `reach` pixels of a point.
    pub(crate) fn hit(&self, at: Point, reach: f64) -> Option<Selection> {
        let diagram = self.diagram.as_deref()?;
        let message = message_at(at, reach, diagram, &self.placements, &self.motion, self.selected);
        if let Some(message) = message {
            return Some(Selection::Message(message));
        }
        let reach = reach.min(LINK_HIT_RADIUS);
        let link = diagram.link_at(at, reach, &self.placements);
        let link = link.map(|(one, other)| Selection::link(one, other));
        link.or_else(|| diagram.client_link_at(at, reach, &self.placements))
    }

    /// Handles dragging, dropping or moving a server, and returns the resulting partition actions.
    pub(crate) fn drag(&mut self, world: &World, gesture: DiagramCommand) -> Vec<Action> {
        let Some(diagram) = self.diagram.clone() else { return Vec::new() };
        let position = |id: ServerId| diagram.servers.iter().position(|server| server.id == id);
        let (server, destination) = match gesture {
            DiagramCommand::Press { .. } => return Vec::new(),
            DiagramCommand::Drag { server, at } => {
                self.drag = position(server).map(|server| (server, at));
                self.needs_repaint = true;
                return Vec::new();
            }
            // The server springs back either way. `Keep` cancels the drag, so the groups stay as
            // they are.
            DiagramCommand::CancelDrag | DiagramCommand::Drop => {
                let Some((server, at)) = self.drag.take() else { return Vec::new() };
                self.animation = Some((self.placements.clone(), browser::clock_ms()));
                if gesture == DiagramCommand::CancelDrag {
                    return Vec::new();
                }
                (Some(server), Some(diagram.drop_destination(server, at, &self.placements)))
            }
            // The keyboard moves a server to a neighbouring group, or (`Part`) isolates it.
            DiagramCommand::Move { server, forward } => {
                let server = position(server);
                (server, server.and_then(|server| diagram.next_group(server, forward)))
            }
            DiagramCommand::Isolate { server } => (position(server), Some(Destination::Alone)),
        };
        match (server, destination) {
            (Some(server), Some(destination)) => diagram.regroup(world, server, destination),
            _ => Vec::new(),
        }
    }
}
