//! View models for the HTML that lies over the diagram: client cards, buttons on servers and links,
//! the hint to press a server, its menu, and the open card.

use super::geometry::{Point, Rect, distance};
use super::islands::outline;
use super::menu::ServerMenu;
use super::{ClientMark, ClusterDiagram, LinkButton};
use crate::features::balances::ClientBalances;
use crate::features::clients::{Account, Statement};
use crate::model::queries::actions::{Remedy, is_cut, remedy};
use raftbank_bank::base::{AccountId, ServerId};
use raftbank_sim::sim::{LoadRate, Simulation, World};
use std::rc::Rc;

/// Width and height of the hint to press a server.
const HINT: (f64, f64) = (112.0, 34.0);

/// The controls of a diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Controls {
    /// The closed cards.
    pub cards: Vec<Rc<(ClientMark, Rect)>>,
    /// The buttons, such as Restart, that bring back a server that is down, paused or damaged.
    pub remedies: Vec<(Remedy, Rect)>,
    /// Whether those buttons name their servers, because they stand too close to tell whose they are.
    pub(crate) names_remedies: bool,
    /// The buttons on the links, in a challenge.
    pub(crate) link_buttons: Vec<LinkButton>,
    pub form: Option<PayForm>,
    /// The statement of the client whose form is open.
    pub statement: Option<Rc<Statement>>,
    /// That client's balance on each server.
    pub(crate) balances: Option<ClientBalances>,
    /// A free corner for the hint to press a server, while all are together and may be moved.
    pub drag_hint: Option<Rect>,
    pub(crate) menu: Option<ServerMenu>,
}

/// The payment form of one client.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PayForm {
    pub client: ClientMark,
    /// Whether screen readers should announce each new line. Under load there are too many.
    pub is_announced: bool,
    /// The possible payees.
    pub others: Vec<AccountId>,
    /// The servers that the client can send the request to first. Empty if the choice makes no
    /// difference.
    pub servers: Vec<ServerId>,
    pub place: Rect,
    /// Whether the form covers something, as on a phone.
    pub is_overlay: bool,
}

impl Controls {
    /// Builds the controls for a diagram, at the places that its layout has chosen.
    pub(crate) fn of(simulation: &Simulation, diagram: &ClusterDiagram) -> Self {
        let (world, layout) = (simulation.world(), &diagram.layout);
        // A projector has no controls, and its cards are part of the picture.
        if layout.needs.pane.is_far {
            return Self::default();
        }
        let form = PayForm::of(world, diagram);
        let cards = diagram.clients.iter().zip(&layout.cards.places);
        let cards = cards.filter_map(|(client, place)| Some((client.clone(), (*place)?)));
        let cards = cards.filter(|(_, place)| Some(*place) != layout.cards.form);
        let remedies = diagram.servers.iter().filter_map(|server| {
            let place = server.button?;
            Some((remedy(world, server.id)?, place))
        });
        let servers = diagram.servers.iter().map(|server| server.id);
        let account = form.as_ref().map(|form| Account::of(simulation, form.client.id));
        let remedies: Vec<_> = remedies.collect();
        Self {
            cards: cards.map(Rc::new).collect(),
            names_remedies: remedies.len() > 1 && !layout.sizes.captions,
            remedies,
            link_buttons: diagram.link_buttons.clone(),
            statement: account.and_then(|account| account.statement()).map(Rc::new),
            balances: form
                .as_ref()
                .map(|form| ClientBalances::of(simulation, form.client.id.account(), servers)),
            form,
            drag_hint: drag_hint(diagram).filter(|_| !diagram.page.forbids_drag),
            menu: None,
        }
    }
}

/// Returns the top right corner for the hint, if all servers are in one group and it is free.
fn drag_hint(diagram: &ClusterDiagram) -> Option<Rect> {
    let layout = &diagram.layout;
    let [all] = &diagram.groups[..] else { return None };
    let area = layout.cards.area;
    let corner = Rect::new(area.right() - HINT.0 - 4.0, area.y + 10.0, HINT.0, HINT.1);
    let nearest = Point::new(corner.x + HINT.0 / 3.0, corner.bottom());
    let is_off_island = distance(&outline(all, layout), nearest) > layout.sizes.backdrop_padding();
    (all.len() > 1 && is_off_island && layout.is_clear(&corner)).then_some(corner)
}

impl PayForm {
    fn of(world: &World, diagram: &ClusterDiagram) -> Option<Self> {
        let layout = &diagram.layout;
        let client = diagram.clients.get(layout.needs.paying?)?;
        let account = client.id.account();
        let accounts = AccountId::first(world.config().clients);
        let mut form = Self {
            client: client.clone(),
            is_announced: world.load() == LoadRate::OFF,
            servers: Vec::new(),
            others: accounts.filter(|other| *other != account).collect(),
            place: layout.cards.form?,
            is_overlay: layout.cards.is_narrow,
        };
        if is_cut(world) || world.leaders().count() > 1 {
            form.offer_servers(world);
        }
        Some(form)
    }

    /// Offers a choice of the server that receives the request first.
    pub(crate) fn offer_servers(&mut self, world: &World) {
        self.servers = world.nodes().map(|(id, _)| id).collect();
    }
}
