//! Tests of moving a server: where its menu opens, and which group each client is in afterwards.

use super::super::Destination;
use super::super::geometry::{Point, Rect};
use super::super::menu::corner;
use super::*;
use crate::testing::act;

#[test]
fn a_client_stays_with_its_group_when_a_server_moves() {
    use Destination::{Alone, To};
    // The partition, the server that moves, its destination, and the servers that Alice then reaches.
    let cases: [(&str, u8, Destination, &[u8]); 9] = [
        ("S1 S2 S3 Alice | S4 S5", 1, To(1), &[2, 3]),
        ("S1 S2 | S3 S4 S5 Alice", 3, To(0), &[4, 5]),
        ("S1 S2 S3 | S4 S5 Alice", 1, Alone, &[4, 5]),
        ("S1 S2 S3 | S4 S5 Alice", 1, To(1), &[1, 4, 5]),
        // Of two servers, she keeps the one that stays.
        ("S1 S2 S3 | S4 S5 Alice", 4, To(0), &[5]),
        ("S1 S2 S3 | S4 S5 Alice", 4, Alone, &[5]),
        // She follows her only server, but is not reconnected if she had none.
        ("S1 Alice | S2 S3 | S4 S5", 1, To(2), &[1, 4, 5]),
        ("S1 S2 S3 S4 S5 | Alice", 1, Alone, &[]),
        ("S1 S2 S3 | S4 S5 Bob", 1, Alone, &[1, 2, 3, 4, 5]),
    ];
    for (groups, moved, destination, expected) in cases {
        let mut simulation = simulation(5, 42);
        act(&mut simulation, &format!("partition {groups}"));
        let position = usize::from(moved - 1);
        for action in diagram(&simulation).regroup(simulation.world(), position, destination) {
            simulation.act(action).unwrap();
        }
        let side = diagram(&simulation).clients.swap_remove(0).side;
        let reached = side.map_or_else(|| ServerId::first(5).collect(), |side| side.servers);
        let reached: Vec<u8> = reached.into_iter().map(ServerId::number).collect();
        assert_eq!(reached, expected, "{groups}: S{moved} to {destination:?}");
    }
}

#[test]
fn a_menu_stays_in_a_phones_window_and_off_its_server() {
    let (window, menu) = (Rect::new(0.0, 0.0, 390.0, 664.0), Rect::new(0.0, 0.0, 155.0, 400.0));
    for x in (30..=360).step_by(15) {
        for y in [30.0, 330.0, 630.0] {
            let shape = Rect::around(Point::new(f64::from(x), y), 42.0, 42.0);
            let Point { x, y } = corner(menu, shape, shape.grown(20.0, 30.0), window);
            let placed = Rect { x, y, ..menu };
            assert!(placed.is_within(&window) && !placed.is_near(&shape, 4.0), "{shape:?}");
        }
    }
}
