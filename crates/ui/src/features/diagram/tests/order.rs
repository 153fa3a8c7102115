//! Tests the order of the servers around the ring against a search through all orders.

use super::super::order::ring_order;
use super::super::{Layout, LayoutInput};
use super::groups::{is_one_row_each, partitions};
use crate::model::selection::Pane;
use test_effort::effort;

fn permutations(count: usize) -> Vec<Vec<usize>> {
    (0..count).fold(vec![Vec::new()], |shorter, server| {
        let insertions = |order: Vec<usize>| {
            (0..=server).map(move |place| [&order[..place], &[server], &order[place..]].concat())
        };
        shorter.into_iter().flat_map(insertions).collect()
    })
}

/// Returns a ring so large that a cut fits anywhere.
fn roomy(servers: usize) -> Layout {
    let pane = Pane::new(1200, 1200);
    Layout::new(LayoutInput {
        pane,
        servers,
        clients: 0,
        paying: None,
        digits: 1,
        shows_terms: false,
    })
}

fn moved(ring: &[usize]) -> usize {
    ring.iter().enumerate().filter(|(place, server)| place != *server).count()
}

#[test]
fn as_few_servers_as_possible_change_places_exhaustively() {
    for count in 1..=effort(7, 8) {
        let layout = roomy(count);
        let mut orders = permutations(count);
        orders.sort_by_cached_key(|ring| moved(ring));
        for groups in partitions(count) {
            let ring = ring_order(&groups, &layout);
            let best = orders.iter().find(|ring| is_one_row_each(ring, &groups)).unwrap();
            assert!(orders.contains(&ring) && is_one_row_each(&ring, &groups), "{groups:?}");
            assert_eq!(moved(&ring), moved(best), "{groups:?}");
        }
    }
}

#[test]
fn of_equally_many_moves_the_shortest_are_made() {
    assert_eq!(ring_order(&[vec![0, 2], vec![1, 3], vec![4]], &roomy(5)), [0, 2, 1, 3, 4]);
}
