//! Tests that each group looks like one island: every partition of three to seven servers and a
//! sample of eight and nine, in the panes of several devices.

use super::super::captions::distance_to_server;
use super::super::geometry::{Point, Rect, cross_product, direction, distance, encloses, sides};
use super::super::islands::outline;
use super::super::layout::{Spot, disk};
use super::super::sizes::{DISK_PADDING, LEADER};
use super::super::split::{Segment, Split};
use super::super::{Destination, draw};
use super::*;
use crate::model::queries::Condition;
use crate::testing::{act, play};
use raftbank_bank::base::Endpoint;
use raftbank_bank::channel::Groups;
use test_effort::effort;

const LAPTOP: Pane = Pane::new(928, 424);

/// The panes of a low and a tall phone, upright and then sideways.
const PHONES: [Pane; 4] =
    [Pane::new(390, 214), Pane::new(390, 300), Pane::new(360, 232), Pane::new(540, 196)];

/// The extent of a follower's disc with its ring, in radii.
const FOLLOWER: f64 = 1.07;

/// The least distance between the cut and a server's shape or disk.
const GAP_MIN: f64 = 2.0;

#[test]
fn islands_on_a_phone_exhaustively() {
    check_every_partition(Pane::new(390, 356), 7);
}

#[test]
fn a_phone_keeps_its_disks_and_no_working_link_crosses_a_cut_exhaustively() {
    for servers in 3..=9 {
        let run = play(&format!("cluster servers={servers} leader=S1; crash S3"));
        let mut simulation = run.shown().clone();
        // Every partition is drawn as rows of neighbours, so these have all the shapes there are.
        let home: Vec<usize> = (0..servers).collect();
        let all = partitions(servers).into_iter().skip(1);
        for (number, groups) in all.filter(|groups| is_one_row_each(&home, groups)).enumerate() {
            let named = partition(&mut simulation, &groups);
            // The many partitions of a large cluster take turns with the panes.
            let stride = if servers > 6 { effort(PHONES.len(), 1) } else { 1 };
            for pane in PHONES.into_iter().skip(number % stride).step_by(stride) {
                let diagram_state = DiagramState { pane, ..DiagramState::default() };
                let drawn =
                    ClusterDiagram::of(&simulation, &diagram_state, &Emphasis::default(), None);
                let context = format!("{named} in {pane:?}");
                let split = drawn.split().expect("there are several groups");
                assert!(drawn.layout.sizes.blocks > 0, "{context}: no disks");
                check_links(&drawn, &split, &context);
                check_captions(&drawn, &context);
                if groups.len() == 2 {
                    check_islands(&drawn, &context);
                    check_sides(&drawn, &split, &context);
                    check_gap(&drawn, &split, &context);
                    check_scissors(&drawn, &split, &context);
                }
            }
        }
    }
}

#[test]
fn islands_on_a_tablet_exhaustively() {
    check_every_partition(Pane::new(820, 620), effort(6, 7));
}

#[test]
fn islands_on_a_laptop_exhaustively() {
    check_every_partition(LAPTOP, 7);
}

#[test]
fn islands_with_the_workspace_open_exhaustively() {
    check_every_partition(Pane::new(928, 296), effort(6, 7));
}

#[test]
fn islands_on_a_projector_exhaustively() {
    check_every_partition(Pane::new(1920, 800).for_projector(), effort(6, 7));
}

#[test]
fn islands_in_a_flat_ring() {
    for down in 1..=5 {
        let leader = down % 5 + 1;
        let mut simulation =
            play(&format!("cluster leader=S{leader}; crash S{down}")).shown().clone();
        for groups in partitions(5) {
            let named = partition(&mut simulation, &groups);
            for pane in [Pane::new(390, 214), Pane::new(336, 232), Pane::new(928, 204)] {
                let diagram_state = DiagramState { pane, ..DiagramState::default() };
                let drawn =
                    ClusterDiagram::of(&simulation, &diagram_state, &Emphasis::default(), None);
                let context = format!("{named} without S{down} in {pane:?}");
                check_islands(&drawn, &context);
                check_captions(&drawn, &context);
            }
        }
    }
}

#[test]
fn no_caption_draws_the_cut_across_a_working_link() {
    let diagram_state = DiagramState { pane: Pane::new(928, 204), ..DiagramState::default() };
    for leader in 1..=5 {
        let mut simulation = play(&format!("cluster leader=S{leader}")).shown().clone();
        for groups in partitions(5).iter().filter(|groups| groups.len() == 2) {
            let named = partition(&mut simulation, groups);
            let drawn = ClusterDiagram::of(&simulation, &diagram_state, &Emphasis::default(), None);
            check_links(&drawn, &drawn.split().unwrap(), &format!("{named}, S{leader}"));
        }
    }
}

#[test]
fn two_groups_have_a_cut_that_is_straight_where_a_line_fits() {
    for (groups, is_line) in [("S2-S3;S1-S4-S5", true), ("S1;S2-S3-S4-S5", false)] {
        assert_eq!(is_straight(&partitioned(groups).split().unwrap()), is_line, "{groups}");
    }
}

#[test]
fn each_group_is_drawn_once() {
    for (groups, expected) in [
        ("S1-S3;S2-S4-S5", [2, 1, 1]),
        ("S1-S3;S2-S4;S5", [3, 3, 0]),
        ("S1-S3-S5;S2;S4", [3, 2, 0]),
    ] {
        let drawn = partitioned(groups);
        let svg = draw::background(&drawn, &drawn.placements());
        let counts = ["backdrop", "tinted", "cut-line"].map(|class| svg.matches(class).count());
        assert_eq!(counts, expected, "{groups}");
        assert!(drawn.description(0).contains("in a group with S3"), "{groups}");
    }
}

#[test]
fn a_server_that_is_dropped_on_an_island_joins_that_group() {
    let drawn = partitioned("S1-S3;S2-S4;S5");
    let placements = drawn.placements();
    for (position, group) in drawn.groups[..2].iter().enumerate() {
        let between = placements[group[0]].spot.at.towards(placements[group[1]].spot.at, 0.5);
        assert_eq!(drawn.drop_destination(4, between, &placements), Destination::To(position));
    }
}

#[test]
fn a_dragged_server_stays_whole() {
    let drawn = partitioned("S1-S3;S2-S4-S5");
    let (sizes, area) = (&drawn.layout.sizes, drawn.layout.cards.area.grown(0.01, 0.01));
    let side = 2.0 * LEADER * sizes.radius;
    for server in 0..5 {
        for at in area.grown(50.0, 50.0).corners() {
            let spot = drawn.drag_preview(server, at, &drawn.placements()).layout.servers[server];
            assert!(Rect::around(spot.at, side, side).is_within(&area), "{at:?}");
            assert!(disk(spot, sizes).is_within(&area), "{at:?}");
        }
    }
}

/// Draws five servers in these groups, on a laptop.
fn partitioned(groups: &str) -> ClusterDiagram {
    let mut simulation = simulation(5, 42);
    act(&mut simulation, &format!("partition {groups}"));
    let diagram_state = DiagramState { pane: LAPTOP, ..DiagramState::default() };
    ClusterDiagram::of(&simulation, &diagram_state, &Emphasis::default(), None)
}

/// Partitions the network into the servers at these positions.
fn partition(simulation: &mut Simulation, groups: &[Vec<usize>]) -> Groups {
    let endpoint = |position: &usize| Endpoint::Server(server(*position as u8 + 1));
    let groups = groups.iter().map(|group| group.iter().map(endpoint).collect::<Vec<_>>());
    let groups = Groups::new(groups).expect("nobody is in two");
    simulation.act(Action::Partition { groups: groups.clone() }).expect("the groups fit");
    groups
}

/// Returns every way to divide this many servers into groups.
pub(super) fn partitions(servers: usize) -> Vec<Vec<Vec<usize>>> {
    (0..servers).fold(vec![Vec::new()], |smaller, server| {
        // The next server joins each group in turn, or founds one.
        let extensions = |groups: Vec<Vec<usize>>| {
            (0..=groups.len()).map(move |joined| {
                let mut groups = groups.clone();
                groups.resize(groups.len().max(joined + 1), Vec::new());
                groups[joined].push(server);
                groups
            })
        };
        smaller.into_iter().flat_map(extensions).collect()
    })
}

/// Whether a walk around the ring leaves each group at most once.
pub(super) fn is_one_row_each(ring: &[usize], groups: &[Vec<usize>]) -> bool {
    groups.iter().all(|group| {
        let steps = ring.iter().zip(ring.iter().cycle().skip(1));
        steps.filter(|(from, to)| group.contains(from) && !group.contains(to)).count() <= 1
    })
}

/// Checks the partitions of a cluster that has a leader and a crashed server, so that there are
/// captions and a button too. Beyond `all_up_to` servers, those into three or more groups are sampled.
fn check_every_partition(pane: Pane, all_up_to: usize) {
    let diagram_state = DiagramState { pane, ..DiagramState::default() };
    let draw = |simulation: &Simulation, before: Option<&ClusterDiagram>| {
        ClusterDiagram::of(simulation, &diagram_state, &Emphasis::default(), before)
    };
    let stride: usize = effort(499, 11);
    for servers in 3..=9 {
        let run = play(&format!("cluster servers={servers} leader=S1; crash S3"));
        let mut simulation = run.shown().clone();
        let mut drawn = draw(&simulation, None);
        let places = drawn.layout.servers.clone();
        for (number, groups) in partitions(servers).into_iter().enumerate().skip(1) {
            if servers > all_up_to && groups.len() > 2 && !number.is_multiple_of(stride) {
                continue;
            }
            let context = format!("{} in {pane:?}", partition(&mut simulation, &groups));
            drawn = draw(&simulation, Some(&drawn));
            assert!(is_one_row_each(&drawn.ring, &groups), "{context}");
            assert!(drawn.ring.iter().map(|server| &drawn.layout.servers[*server]).eq(&places));
            check_islands(&drawn, &context);
            check_captions(&drawn, &context);
            let split = drawn.split().expect("there are several groups");
            check_links(&drawn, &split, &context);
            if groups.len() == 2 {
                check_sides(&drawn, &split, &context);
                check_gap(&drawn, &split, &context);
                check_scissors(&drawn, &split, &context);
                assert_eq!(drawn, draw(&simulation, None), "{context}: the past matters");
            }
        }
        act(&mut simulation, "heal");
        assert_eq!(draw(&simulation, Some(&drawn)).layout.servers, places);
    }
}

/// Checks that each server and its disk are seen on their own island, that no island is in pieces,
/// and that exactly those without a majority are tinted.
fn check_islands(drawn: &ClusterDiagram, context: &str) {
    let (spots, sizes) = (&drawn.layout.servers, &drawn.layout.sizes);
    let island_at = drawn.island_finder();
    for island in drawn.islands() {
        let mut points: Vec<Point> = Vec::new();
        for server in &island {
            assert_eq!(drawn.is_tinted(*server), 2 * island.len() <= spots.len(), "{context}");
            let spot = spots[*server];
            let rim =
                [0.0, 0.25, 0.5, 0.75].map(|turn| spot.at.moved(direction(turn), sizes.radius));
            points.extend(rim);
            if sizes.blocks > 0 {
                points.extend(disk(spot, sizes).grown(-DISK_PADDING, -DISK_PADDING).corners());
            }
        }
        for ends in island.windows(2) {
            // Two neighbours are joined between their shapes, or else between their disks.
            let (from, to) = (spots[ends[0]], spots[ends[1]]);
            let ways = [(from.at, to.at), (disk(from, sizes).middle(), disk(to, sizes).middle())];
            let seen = ways.map(|(from, to)| island_at(from.towards(to, 0.5)));
            assert!(seen.contains(&drawn.group_of(ends[0])), "{context}: {island:?} is in pieces");
        }
        for at in points {
            assert_eq!(island_at(at), drawn.group_of(island[0]), "{context}: {island:?} at {at:?}");
        }
    }
}

/// Checks that each caption is clearly nearest to its own server.
fn check_captions(drawn: &ClusterDiagram, context: &str) {
    let (spots, sizes) = (&drawn.layout.servers, &drawn.layout.sizes);
    for (mark, own) in drawn.servers.iter().zip(spots) {
        let Some(caption) = &mark.caption else { continue };
        let to = |spot: &Spot| distance_to_server(&caption.bounds(*own, sizes), *spot, sizes);
        for other in spots.iter().filter(|other| *other != own) {
            assert!(to(other) > to(own) + 2.0 * GAP_MIN, "{context}: {}", caption.words);
        }
    }
}

/// Checks that no link within a group crosses the cut or an island's outline.
fn check_links(drawn: &ClusterDiagram, split: &Split, context: &str) {
    let spots = &drawn.layout.servers;
    let outlines = split.outlines.iter().flat_map(|outline| sides(outline));
    let borders: Vec<Segment> = outlines.chain(split.cut.iter().copied()).collect();
    for group in &drawn.groups {
        for (index, one) in group.iter().enumerate() {
            for other in &group[index + 1..] {
                let link = (spots[*one].at, spots[*other].at);
                let is_cut = borders.iter().any(|border| meet(*border, link));
                assert!(!is_cut, "{context}: the link from position {one} to {other} is cut");
            }
        }
    }
}

/// Checks that the cut crosses every link between the two groups.
fn check_sides(drawn: &ClusterDiagram, split: &Split, context: &str) {
    let spots = &drawn.layout.servers;
    for one in &drawn.groups[0] {
        for other in &drawn.groups[1] {
            let link = (spots[*one].at, spots[*other].at);
            let is_cut = split.cut.iter().any(|segment| meet(*segment, link));
            assert!(is_cut, "{context}: the link from position {one} to {other} is not cut");
        }
    }
}

/// Checks that the cut touches no server and no disk, and that it runs through a gap.
fn check_gap(drawn: &ClusterDiagram, split: &Split, context: &str) {
    let (layout, sizes) = (&drawn.layout, &drawn.layout.sizes);
    for (mark, spot) in drawn.servers.iter().zip(&layout.servers) {
        let shape = if mark.condition == Condition::Leader { LEADER } else { FOLLOWER };
        let disk = disk(*spot, sizes);
        for (from, to) in &split.cut {
            let to_shape = spot.at.to_segment(*from, *to).0 - shape * sizes.radius;
            assert!(to_shape >= GAP_MIN, "{context}: {to_shape} to {}", mark.id);
            let to_disk = disk.distance(from.towards(*to, 0.5));
            assert!(disk.width == 0.0 || to_disk >= GAP_MIN, "{context}: {}’s disk", mark.id);
        }
    }
    // An outline has its moat. A straight line needs room between the two backdrops.
    if is_straight(split) {
        let backdrop = outline(&drawn.islands()[0], layout);
        for (at, _) in &split.cut {
            assert!(distance(&backdrop, *at) >= sizes.backdrop_padding() + GAP_MIN, "{context}");
            assert!(!encloses(&split.outlines[0], *at), "{context}");
        }
    }
}

/// Checks that there are scissors on the cut, and that they are in view and cover nothing.
fn check_scissors(drawn: &ClusterDiagram, split: &Split, context: &str) {
    let scissors = split.scissors.unwrap_or_else(|| panic!("{context}: no scissors"));
    assert!(split.cut.contains(&scissors), "{context}");
    let (layout, at) = (&drawn.layout, scissors.0);
    let radius = layout.sizes.scissors_radius();
    assert!(
        Rect::around(at, 2.0 * radius, 2.0 * radius).is_within(&layout.cards.area),
        "{context}"
    );
    for (name, bounds) in overlap::boxes(drawn) {
        assert!(bounds.distance(at) >= radius, "{context}: the scissors cover {name}");
    }
    for spot in &layout.servers {
        assert!(spot.at.distance(at) >= LEADER * layout.sizes.radius + radius, "{context}");
    }
}

/// Whether the cut is a line of its own, and not a part of an outline.
fn is_straight(split: &Split) -> bool {
    !split.outlines.iter().any(|outline| outline.contains(&split.cut[0].0))
}

/// Whether the ends of each segment are on different sides of the other.
fn meet(one: Segment, other: Segment) -> bool {
    let separates = |(from, to): Segment, (start, end): Segment| {
        (cross_product(from, to, start) < 0.0) != (cross_product(from, to, end) < 0.0)
    };
    separates(other, one) && separates(one, other)
}
