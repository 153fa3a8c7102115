//! Tests that nothing in the diagram overlaps or leaves the pane, over random moments, cluster
//! sizes and pane sizes.

use super::super::geometry::{Rect, distance};
use super::super::islands::outline;
use super::super::layout::{LayoutInput, disk};
use super::super::sizes::{CANDIDATE, LEADER};
use super::super::{ClusterDiagram, Layout};
use super::*;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{AccountId, ClientId, Endpoint};
use raftbank_sim::sim::LoadRate;
use test_effort::effort;

/// Minimum distance between a group's backdrop and the sides of the pane.
const MARGIN: f64 = 2.0;

/// A bounding box with a name for error messages.
type Named = (String, Rect);

/// Returns the boxes of all captions, rows of blocks and cards.
pub(crate) fn boxes(diagram: &ClusterDiagram) -> Vec<Named> {
    let (layout, sizes) = (&diagram.layout, &diagram.layout.sizes);
    let mut boxes = Vec::new();
    for (mark, spot) in diagram.servers.iter().zip(&layout.servers) {
        if let Some(caption) = &mark.caption {
            boxes.push((format!("{} “{}”", mark.id, caption.words), caption.bounds(*spot, sizes)));
        }
        boxes.extend(mark.button.map(|button| (format!("{}’s button", mark.id), button)));
        if sizes.blocks > 0 {
            boxes.push((format!("{}’s disk", mark.id), disk(*spot, sizes)));
        }
    }
    for (client, card) in diagram.clients.iter().zip(&layout.cards.places) {
        boxes.extend(card.map(|card| (client.id.to_string(), card)));
    }
    boxes
}

/// Lists the overlaps and clipped elements of a diagram.
pub(crate) fn overlaps(diagram: &ClusterDiagram) -> Vec<String> {
    let layout = &diagram.layout;
    let pane = Rect::new(
        0.0,
        0.0,
        f64::from(layout.needs.pane.width),
        f64::from(layout.needs.pane.height),
    );
    let boxes = boxes(diagram);
    let mut overlaps = Vec::new();
    for (position, (name, at)) in boxes.iter().enumerate() {
        if !at.is_within(&pane) {
            overlaps.push(format!("{name} is out of view: {at:?}"));
        }
        for (other, there) in &boxes[position + 1..] {
            if at.is_near(there, 0.0) {
                overlaps.push(format!("{name} overlaps {other}"));
            }
        }
        for (mark, spot) in diagram.servers.iter().zip(&layout.servers) {
            let shape = LEADER * layout.sizes.radius;
            if at.distance(spot.at) < shape {
                overlaps.push(format!("{name} overlaps {}", mark.id));
            }
        }
    }
    for (position, spot) in layout.servers.iter().enumerate() {
        let body = 2.0 * CANDIDATE * layout.sizes.radius;
        if !Rect::around(spot.at, body, body).is_within(&pane) {
            overlaps.push(format!("S{} is out of view", position + 1));
        }
        for other in &layout.servers[position + 1..] {
            if spot.at.distance(other.at) < body {
                overlaps.push(format!("S{} overlaps another server", position + 1));
            }
        }
    }
    for island in diagram.islands() {
        let outline = outline(&island, layout);
        let beside =
            outline.iter().map(|at| at.x.min(pane.width - at.x) - layout.sizes.backdrop_padding());
        if beside.fold(f64::MAX, f64::min) < MARGIN {
            overlaps.push("a backdrop touches the side of the pane".to_owned());
        }
        for card in layout.cards.places.iter().flatten() {
            let near = outline.iter().map(|at| card.distance(*at)).fold(f64::MAX, f64::min);
            if near < layout.sizes.backdrop_padding() - 1.0
                || distance(&outline, card.middle()) == 0.0
            {
                overlaps.push(format!("a card overlaps a backdrop: {near}"));
            }
        }
    }
    overlaps
}

/// Returns a random fault, recovery or payment.
fn fault(rng: &mut XorShift, simulation: &Simulation) -> Action {
    let servers = simulation.world().nodes().count() as u64;
    let mut one = || server(1 + rng.below(servers) as u8);
    let (one, other) = (one(), one());
    let client = ClientId::new(1).expect("it exists");
    match rng.below(9) {
        0 | 1 => Action::Crash { server: one },
        2 => Action::Restart { server: one },
        3 => Action::Isolate { server: one },
        4 | 5 if servers > 1 => {
            let mut groups = vec![Vec::new(); 1 + rng.below(servers.min(4)) as usize];
            for id in ServerId::first(servers as u8) {
                let position = rng.below(groups.len() as u64) as usize;
                groups[position].push(Endpoint::Server(id));
            }
            groups.retain(|group| !group.is_empty());
            let groups = raftbank_bank::channel::Groups::new(groups).expect("nobody is in two");
            Action::Partition { groups }
        }
        6 => Action::Heal,
        7 if one != other => {
            Action::Cut { from: Endpoint::Server(one), to: Endpoint::Server(other) }
        }
        _ => {
            let to = AccountId::new(1).expect("it exists");
            let operation = Operation::Transfer { to, amount: 5 };
            Action::Submit { client, operation, via: None }
        }
    }
}

fn pane(rng: &mut XorShift) -> Pane {
    let between = |rng: &mut XorShift, from: u64, to: u64| (from + rng.below(to - from + 1)) as u32;
    match rng.below(3) {
        0 => Pane::new(between(rng, 358, 560), between(rng, 380, 700)),
        1 => Pane::new(between(rng, 840, 1552), between(rng, 288, 600)),
        _ => Pane::new(between(rng, 840, 2200), between(rng, 500, 1300)),
    }
}

#[test]
fn nothing_overlaps_or_leaves_the_pane() {
    let mut rng = XorShift(7);
    let mut seen = 0;
    let seeds: u64 = effort(18, 54);
    for seed in 0..seeds {
        let (servers, clients) = (1 + seed % 9, 1 + (seed / 3) % 8);
        let config = Config { servers: servers as u8, clients: clients as u8, ..Config::default() };
        let mut simulation = Simulation::new(config, seed, Disks::default()).expect("valid");
        simulation.act(Action::Load { rate: LoadRate(5000) }).expect("it can always be set");
        for _ in 0..60 {
            run_ms(&mut simulation, rng.below(400));
            // An action that is impossible now is skipped.
            let action = fault(&mut rng, &simulation);
            let _ = simulation.act(action);
            let paying = ClientId::new(1 + rng.below(clients) as u8).filter(|_| rng.below(4) == 0);
            let diagram_state =
                DiagramState { pane: pane(&mut rng), paying, ..DiagramState::default() };
            let emphasis = Emphasis { is_about_raft: rng.below(4) == 0, ..Emphasis::default() };
            let diagram = ClusterDiagram::of(&simulation, &diagram_state, &emphasis, None);
            let overlaps = overlaps(&diagram);
            let input = &diagram.layout.needs;
            assert!(diagram.layout.fits, "no room: {input:?}");
            assert!(
                overlaps.is_empty(),
                "{input:?}, {:?}\n{}",
                diagram.layout.sizes,
                overlaps.join("\n")
            );
            seen += 1;
        }
    }
    assert_eq!(seen, seeds * 60);
}

fn layout(
    width: u32,
    height: u32,
    servers: usize,
    clients: usize,
    paying: Option<usize>,
) -> Layout {
    let pane = Pane::new(width, height);
    Layout::new(LayoutInput { pane, servers, clients, paying, digits: 1, shows_terms: false })
}

#[test]
fn servers_and_cards_keep_the_sizes_of_the_design() {
    let sizes = |width, height, servers: usize| {
        let layout = layout(width, height, servers, 3, None);
        let card = layout.cards.places[0].expect("it is shown");
        (layout.sizes.radius.round(), layout.sizes.blocks, card.width, card.height)
    };
    assert_eq!(sizes(928, 424, 5), (32.0, 6, 204.0, 128.0));
    assert_eq!(sizes(390, 356, 5), (21.0, 3, 118.0, 92.0));
}

#[test]
fn eight_clients_all_have_a_card() {
    for (width, height) in [(928, 424), (928, 288), (928, 152), (448, 400), (390, 356), (360, 280)]
    {
        let cards = layout(width, height, 5, 8, None).cards;
        assert!(cards.places.iter().all(Option::is_some), "{width} by {height}");
    }
}

#[test]
fn neither_an_open_card_nor_a_long_index_moves_a_server() {
    for (width, height) in [(928, 424), (928, 200), (390, 356)] {
        let closed = layout(width, height, 5, 3, None);
        assert_eq!(layout(width, height, 5, 3, Some(1)).servers, closed.servers);
        assert_eq!(Layout::new(LayoutInput { digits: 5, ..closed.needs }).servers, closed.servers);
    }
}
