//! The diagram's state between frames: the current picture, the layout animation, and the server
//! being dragged.

use super::paint::Painter;
use crate::base::{ServerId, shared_sort};
use crate::sim::{Action, Simulation, World};
use crate::ui::features::diagram::controls::{Ask, Controls, Sign, signs};
use crate::ui::features::diagram::geometry::Point;
use crate::ui::features::diagram::regroup::Goes;
use crate::ui::features::diagram::{Emphasis, Moving, Picture, Standing};
use crate::ui::model::selection::{Selection, ViewState};
use crate::ui::platform::browser;
use std::rc::Rc;

/// Duration of the animation from one layout to the next, in milliseconds.
const DRIFT_MS: f64 = 350.0;

/// Time for which a symbol stays in the legend after it has left the diagram, in milliseconds.
const KEY_MS: f64 = 2500.0;

/// Hit radius around a link, in pixels.
const REACH_OF_LINK: f64 = 9.0;

/// A diagram on the page, together with the painter that writes it to the DOM.
pub struct LivePicture {
    painter: Painter,
    picture: Option<Rc<Picture>>,
    moving: Moving,
    /// The servers' current positions.
    standings: Vec<Standing>,
    /// While a layout change is animated: the starting positions and the start time.
    drift: Option<(Vec<Standing>, f64)>,
    /// The dragged server's position in the list, and the pointer's location.
    drag: Option<(usize, Point)>,
    /// Whether the static elements need repainting.
    is_old: bool,
    /// The last time each symbol was visible.
    seen: Vec<(Sign, f64)>,
}

impl LivePicture {
    /// Creates a diagram that paints into the `svg` element with this id.
    pub fn new(name: &'static str) -> Self {
        Self {
            painter: Painter::new(name),
            picture: None,
            moving: Moving::default(),
            standings: Vec::new(),
            drift: None,
            drag: None,
            is_old: true,
            seen: Vec::new(),
        }
    }

    /// Rebuilds the picture, and starts an animation if any server has moved.
    pub fn look(&mut self, simulation: &Simulation, look: &ViewState, emphasis: &Emphasis) {
        let picture = Picture::of(simulation, look, emphasis, self.picture.as_deref());
        if self.picture.as_deref() == Some(&picture) {
            return;
        }
        let goal = picture.standings();
        let before = self.picture.replace(Rc::new(picture));
        let before = before.map(|before| (before.layout.needs.pane, before.standings()));
        let is_same_pane = before.as_ref().is_some_and(|(pane, _)| *pane == look.pane);
        if is_same_pane && self.standings.len() == goal.len() {
            if before.is_some_and(|(_, before)| before != goal) && !browser::wants_rest() {
                self.drift = Some((self.standings.clone(), browser::clock_ms()));
            }
        } else {
            (self.drift, self.drag) = (None, None);
        }
        if self.drift.is_none() {
            self.standings = goal;
        }
        self.is_old = true;
    }

    /// Paints one frame. Returns true while an animation needs another frame.
    pub fn paint(&mut self, simulation: &Simulation, look: &ViewState) -> bool {
        let Some(mut picture) = self.picture.clone() else { return false };
        let now = browser::clock_ms();
        if let Some((from, since)) = &self.drift {
            let part = ((now - since) / DRIFT_MS).clamp(0.0, 1.0);
            // Cubic ease-out.
            let eased = 1.0 - (1.0 - part) * (1.0 - part) * (1.0 - part);
            let goal = picture.standings();
            let way = from.iter().zip(&goal).map(|(from, to)| from.towards(*to, eased));
            self.standings = way.collect();
            if part >= 1.0 {
                self.drift = None;
            }
            self.is_old = true;
        }
        if let Some((server, at)) = self.drag {
            self.standings[server].spot.at = at;
            picture = Rc::new(picture.carrying(server, at, &self.standings));
        }
        self.is_old |= !self.painter.find();
        if !self.painter.is_there() {
            return false;
        }
        if self.is_old {
            self.painter.paint(&picture, &self.standings);
            self.is_old = false;
        }
        self.moving = Moving::of(simulation, &picture);
        let selected = match look.selection {
            Some(Selection::Message(message)) => Some(message),
            _ => None,
        };
        self.painter.move_on(&picture, &self.standings, &self.moving, selected);
        self.drift.is_some()
    }

    /// Builds the legend and the payment form. While the simulation plays, symbols stay in the
    /// legend briefly after they disappear, so that they can be read.
    pub fn controls(&mut self, world: &World, playing: bool) -> Controls {
        let Some(picture) = self.picture.clone() else { return Controls::default() };
        let now = browser::clock_ms();
        self.seen.retain(|(_, at)| playing && now - at < KEY_MS);
        for sign in signs(world, &picture, &self.moving) {
            match self.seen.iter_mut().find(|(seen, _)| *seen == sign) {
                Some((_, at)) => *at = now,
                None => self.seen.push((sign, now)),
            }
        }
        shared_sort::sort_by_key(&mut self.seen, |(sign, _)| *sign);
        Controls::of(world, &picture, self.seen.iter().map(|(sign, _)| *sign).collect())
    }

    /// Returns the message, or else the link, at a point.
    pub fn hit(&self, at: Point, reach: f64) -> Option<Selection> {
        let picture = self.picture.as_deref()?;
        let message = self.moving.nearest(at, reach, picture, &self.standings);
        message.map(Selection::Message).or_else(|| {
            let reach = reach.min(REACH_OF_LINK);
            picture
                .link_at(at, reach, &self.standings)
                .map(|(one, other)| Selection::link(one, other))
        })
    }

    /// Handles dragging, dropping or moving a server, and returns the resulting partition actions.
    pub fn carry(&mut self, world: &World, ask: Ask) -> Vec<Action> {
        let Some(picture) = self.picture.clone() else { return Vec::new() };
        let place = |id: ServerId| picture.servers.iter().position(|server| server.id == id);
        let (server, goes) = match ask {
            Ask::Press { .. } => return Vec::new(),
            Ask::Drag { server, at } => {
                self.drag = place(server).map(|server| (server, at));
                self.is_old = true;
                return Vec::new();
            }
            Ask::Keep | Ask::Drop => {
                let Some((server, at)) = self.drag.take() else { return Vec::new() };
                self.drift = Some((self.standings.clone(), browser::clock_ms()));
                if ask == Ask::Keep {
                    return Vec::new();
                }
                (Some(server), Some(picture.dropped(server, at, &self.standings)))
            }
            Ask::Move { server, forward } => {
                let server = place(server);
                (server, server.and_then(|server| picture.next_group(server, forward)))
            }
            Ask::Part { server } => (place(server), Some(Goes::Alone)),
        };
        match (server, goes) {
            (Some(server), Some(goes)) => picture.regroup(world, server, goes),
            _ => Vec::new(),
        }
    }
}
