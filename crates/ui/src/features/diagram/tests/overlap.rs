//! Tests that nothing in the diagram overlaps or leaves the pane, over random moments, cluster
//! sizes and pane sizes.

use super::super::backdrop::outline;
use super::super::captions::{baseline, blocks_box};
use super::super::geometry::{Rect, distance};
use super::super::layout::LayoutInput;
use super::super::sizes::CANDIDATE;
use super::super::text_width::width;
use super::super::{ClusterDiagram, Layout, PageContext};
use super::*;
use crate::bank::Operation;
use crate::base::{AccountId, ClientId, Endpoint};
use crate::sim::LoadRate;

/// Minimum distance between a group's backdrop and the sides of the pane.
const MARGIN: f64 = 12.0;

/// A bounding box with a name for error messages.
type Named = (String, Rect);

/// Returns the boxes of all captions, rows of blocks and cards.
fn boxes(diagram: &ClusterDiagram) -> Vec<Named> {
    let (layout, sizes) = (&diagram.layout, &diagram.layout.sizes);
    let words = |text: &str, x: f64, line: f64| {
        let wide = width(text, sizes.caption);
        Rect::new(x - wide / 2.0, line - 0.75 * sizes.caption, wide, 0.95 * sizes.caption)
    };
    let mut boxes = Vec::new();
    for (mark, spot) in diagram.servers.iter().zip(&layout.servers) {
        let blocks = blocks_box(*spot, mark.shape(), sizes);
        if let Some(caption) = &mark.caption {
            let line = baseline(&blocks, spot.up, sizes);
            let at = words(&caption.words, spot.at.x + caption.aside, line);
            boxes.push((format!("{} “{}”", mark.id, caption.words), at));
        }
        if sizes.blocks > 0 {
            boxes.push((format!("{}’s blocks", mark.id), blocks));
        }
    }
    for (client, card) in diagram.clients.iter().zip(&layout.cards.places) {
        boxes.extend(card.map(|card| (client.id.to_string(), card)));
    }
    boxes
}

/// Lists the overlaps and clipped elements of a diagram.
pub fn overlaps(diagram: &ClusterDiagram) -> Vec<String> {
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
            let shape = mark.shape() * layout.sizes.radius;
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
    let placements = diagram.placements();
    for group in &diagram.groups {
        let outline = outline(group, &placements, layout);
        let beside =
            outline.iter().map(|at| at.x.min(pane.width - at.x) - layout.sizes.backdrop_padding());
        if beside.fold(f64::MAX, f64::min) < MARGIN {
            overlaps.push("a backdrop touches the side of the pane".to_owned());
        }
        for card in layout.cards.places.iter().flatten().chain(&layout.cards.form) {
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
            let groups = crate::channel::Groups::new(groups).expect("nobody is in two");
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
    for seed in 0..54 {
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
            let view_state = ViewState { pane: pane(&mut rng), paying, ..ViewState::default() };
            let emphasis = Emphasis { is_about_raft: rng.below(4) == 0, ..Emphasis::default() };
            let is_phone = view_state.pane.width < 600;
            let page = PageContext { is_phone, ..PageContext::default() };
            let diagram = ClusterDiagram::on_page(&simulation, &view_state, &emphasis, page, None);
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
    assert_eq!(seen, 54 * 60);
}

fn layout(width: u32, height: u32, groups: Vec<Vec<usize>>, clients: usize) -> Layout {
    let pane = Pane::new(width, height);
    let (paying, digits, shows_terms, is_phone) = (None, 1, false, width < 600);
    Layout::new(LayoutInput { pane, groups, clients, paying, digits, shows_terms, is_phone })
}

#[test]
fn servers_and_cards_keep_the_sizes_of_the_design() {
    let sizes = |width, height, servers: usize| {
        let layout = layout(width, height, vec![(0..servers).collect()], 3);
        let card = layout.cards.places[0].expect("it is shown");
        (layout.sizes.radius.round(), layout.sizes.blocks, card.width, card.height)
    };
    assert_eq!(sizes(1072, 628, 5), (40.0, 4, 204.0, 106.0));
    assert_eq!(sizes(944, 448, 5), (33.0, 4, 204.0, 106.0));
    assert_eq!(sizes(390, 422, 5), (28.0, 3, 118.0, 70.0));
    assert_eq!(sizes(1072, 764, 9), (34.0, 2, 204.0, 106.0));
}

#[test]
fn eight_cards_keep_a_row_for_a_request() {
    for (width, height) in [(944, 448), (944, 288), (944, 152), (448, 400), (390, 422), (360, 318)]
    {
        let cards = layout(width, height, vec![(0..5).collect()], 8).cards;
        assert!(!cards.lines && cards.places.iter().all(Option::is_some), "{width} by {height}");
    }
}

#[test]
fn a_partition_moves_servers_only_a_little() {
    let layout = |groups| layout(944, 584, groups, 3);
    let whole = layout(vec![vec![0, 1, 2, 3, 4]]);
    for groups in [vec![vec![0, 1], vec![2, 3, 4]], vec![vec![0, 4], vec![1, 2, 3]]] {
        let split = layout(groups.clone());
        for (before, after) in whole.servers.iter().zip(&split.servers) {
            let way = before.at.distance(after.at);
            assert!(way < 170.0, "{groups:?}: {way}");
        }
    }
}
