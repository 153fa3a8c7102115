//! The diagram's state between frames: the current diagram, the layout animation, and the server
//! being dragged.

use super::paint::Painter;
use crate::base::{ServerId, shared_sort};
use crate::features::diagram::controls::{Ask, Controls, Sign, signs};
use crate::features::diagram::geometry::Point;
use crate::features::diagram::regroup::Destination;
use crate::features::diagram::shapes::message_at;
use crate::features::diagram::{ClusterDiagram, Emphasis, Motion, PageContext, Placement};
use crate::model::selection::{Selection, ViewState};
use crate::platform::browser;
use crate::sim::{Action, Simulation, World};
use crate::trace::MessageId;
use std::rc::Rc;

/// Duration of the animation from one layout to the next, in milliseconds.
const ANIMATION_MS: f64 = 350.0;

/// Time for which a symbol stays in the legend after it has left the diagram, in milliseconds.
const LEGEND_LINGER_MS: f64 = 2500.0;

/// Hit radius around a link, in pixels.
const LINK_HIT_RADIUS: f64 = 9.0;

/// A diagram on the page, together with the painter that writes it to the DOM.
pub struct LiveDiagram {
    /// The state of the page, which the next update takes into account.
    pub page: PageContext,
    painter: Painter,
    diagram: Option<Rc<ClusterDiagram>>,
    motion: Motion,
    /// The selected message, as last painted.
    selected: Option<MessageId>,
    /// The servers' current positions.
    placements: Vec<Placement>,
    /// While a layout change is animated: the starting positions and the start time.
    animation: Option<(Vec<Placement>, f64)>,
    /// The dragged server's position in the list, and the pointer's location.
    drag: Option<(usize, Point)>,
    /// Whether the static elements need repainting.
    needs_repaint: bool,
    /// The last time each symbol was visible.
    seen: Vec<(Sign, f64)>,
}

impl LiveDiagram {
    /// Creates a diagram that paints into the `svg` element with this id.
    pub fn new(name: &'static str) -> Self {
        Self {
            page: PageContext::default(),
            painter: Painter::new(name),
            diagram: None,
            motion: Motion::default(),
            selected: None,
            placements: Vec::new(),
            animation: None,
            drag: None,
            needs_repaint: true,
            seen: Vec::new(),
        }
    }

    /// Rebuilds the diagram, and starts an animation if any server has moved.
    pub fn update(&mut self, simulation: &Simulation, view_state: &ViewState, emphasis: &Emphasis) {
        let before = self.diagram.as_deref();
        let diagram = ClusterDiagram::on_page(simulation, view_state, emphasis, self.page, before);
        if self.diagram.as_deref() == Some(&diagram) {
            return;
        }
        let goal = diagram.placements();
        let before = self.diagram.replace(Rc::new(diagram));
        let before = before.map(|before| (before.layout.needs.pane, before.placements()));
        let is_same_pane = before.as_ref().is_some_and(|(pane, _)| *pane == view_state.pane);
        if is_same_pane && self.placements.len() == goal.len() {
            if before.is_some_and(|(_, before)| before != goal)
                && !browser::prefers_reduced_motion()
            {
                self.animation = Some((self.placements.clone(), browser::clock_ms()));
            }
        } else {
            (self.animation, self.drag) = (None, None);
        }
        if self.animation.is_none() {
            self.placements = goal;
        }
        self.needs_repaint = true;
    }

    /// Paints one frame. Returns true while an animation needs another frame.
    pub fn paint(&mut self, simulation: &Simulation, view_state: &ViewState) -> bool {
        let Some(mut diagram) = self.diagram.clone() else { return false };
        let now = browser::clock_ms();
        if let Some((from, since)) = &self.animation {
            let part = ((now - since) / ANIMATION_MS).clamp(0.0, 1.0);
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
            self.placements[server].spot.at = at;
            diagram = Rc::new(diagram.drag_preview(server, at, &self.placements));
        }
        self.needs_repaint |= !self.painter.find();
        if !self.painter.is_present() {
            return false;
        }
        if self.needs_repaint {
            self.painter.paint(&diagram, &self.placements);
            self.needs_repaint = false;
        }
        self.motion = Motion::of(simulation, &diagram);
        self.selected = match view_state.selection {
            Some(Selection::Message(message)) => Some(message),
            _ => None,
        };
        self.painter.paint_motion(&diagram, &self.placements, &self.motion, self.selected);
        self.animation.is_some()
    }

    /// Builds the legend and the payment form. While the simulation plays, symbols stay in the
    /// legend briefly after they disappear, so that they can be read.
    pub fn controls(&mut self, world: &World, playing: bool) -> Controls {
        let Some(diagram) = self.diagram.clone() else { return Controls::default() };
        let now = browser::clock_ms();
        self.seen.retain(|(_, at)| playing && now - at < LEGEND_LINGER_MS);
        for sign in signs(world, &diagram, &self.motion) {
            match self.seen.iter_mut().find(|(seen, _)| *seen == sign) {
                Some((_, at)) => *at = now,
                None => self.seen.push((sign, now)),
            }
        }
        shared_sort::sort_by_key(&mut self.seen, |(sign, _)| *sign);
        Controls::of(world, &diagram, self.seen.iter().map(|(sign, _)| *sign).collect())
    }

    /// Returns the message, or else the link, at a point.
    pub fn hit(&self, at: Point, reach: f64) -> Option<Selection> {
        let diagram = self.diagram.as_deref()?;
        let message = message_at(at, reach, diagram, &self.placements, &self.motion, self.selected);
        message.map(Selection::Message).or_else(|| {
            let reach = reach.min(LINK_HIT_RADIUS);
            diagram
                .link_at(at, reach, &self.placements)
                .map(|(one, other)| Selection::link(one, other))
        })
    }

    /// Handles dragging, dropping or moving a server, and returns the resulting partition actions.
    pub fn drag(&mut self, world: &World, ask: Ask) -> Vec<Action> {
        let Some(diagram) = self.diagram.clone() else { return Vec::new() };
        let position = |id: ServerId| diagram.servers.iter().position(|server| server.id == id);
        let (server, destination) = match ask {
            Ask::Press { .. } => return Vec::new(),
            Ask::Drag { server, at } => {
                self.drag = position(server).map(|server| (server, at));
                self.needs_repaint = true;
                return Vec::new();
            }
            Ask::Keep | Ask::Drop => {
                let Some((server, at)) = self.drag.take() else { return Vec::new() };
                self.animation = Some((self.placements.clone(), browser::clock_ms()));
                if ask == Ask::Keep {
                    return Vec::new();
                }
                (Some(server), Some(diagram.drop_destination(server, at, &self.placements)))
            }
            Ask::Move { server, forward } => {
                let server = position(server);
                (server, server.and_then(|server| diagram.next_group(server, forward)))
            }
            Ask::Part { server } => (position(server), Some(Destination::Alone)),
        };
        match (server, destination) {
            (Some(server), Some(destination)) => diagram.regroup(world, server, destination),
            _ => Vec::new(),
        }
    }
}
