//! Tests the blocks on the servers' disks.

use super::super::{BlockState, PageContext, ServerMark};
use super::*;
use crate::model::tamper::TamperedCopy;
use crate::testing::act;
use raftbank_bank::base::Index;
use std::rc::Rc;

fn mark(diagram: &ClusterDiagram, id: ServerId) -> &ServerMark {
    diagram.servers.iter().find(|mark| mark.id == id).expect("the server is drawn")
}

fn caption(mark: &ServerMark) -> &str {
    mark.caption.as_ref().map_or("", |caption| &caption.words)
}

fn boxes(mark: &ServerMark) -> Vec<(u64, BlockState)> {
    mark.blocks.iter().map(|block| (block.height, block.state)).collect()
}

#[test]
fn a_disk_shows_its_own_last_six_blocks_even_when_crashed() {
    let mut simulation = simulation(3, 42);
    run_ms(&mut simulation, 2000);
    let leader = leader_of(&simulation);
    let follower = ServerId::first(3).find(|id| *id != leader).expect("there are three");
    act(&mut simulation, &format!("crash {follower}"));
    for _ in 0..9 {
        act(&mut simulation, &format!("Alice: transfer Bob 1 via {leader}"));
        run_ms(&mut simulation, 600);
    }
    let drawn = diagram(&simulation);
    assert_eq!(boxes(mark(&drawn, follower)), [(1, BlockState::Committed)]);
    assert_eq!(
        boxes(mark(&drawn, leader)),
        [5, 6, 7, 8, 9, 10].map(|index| (index, BlockState::Committed))
    );
    assert!(mark(&drawn, follower).button.is_some() && mark(&drawn, leader).button.is_none());
}

#[test]
fn a_tampered_block_is_marked_and_stays_in_view() {
    use BlockState::{Committed, Tampered};
    let mut simulation = simulation(3, 42);
    for _ in 0..8 {
        act(&mut simulation, "Alice: transfer Bob 1");
        run_ms(&mut simulation, 1500);
    }
    let copy =
        TamperedCopy { server: server(2), blocks: vec![Index(3), Index(4)], balances: vec![] };
    let emphasis = Emphasis { tampered: Some(Rc::new(copy)), ..Emphasis::default() };
    let page = PageContext { tampering: Some(Index(3)), ..PageContext::default() };
    let drawn =
        ClusterDiagram::on_page(&simulation, &DiagramState::default(), &emphasis, page, None);
    let (honest, tampered) = (mark(&drawn, server(1)), mark(&drawn, server(2)));
    assert_eq!(
        boxes(honest),
        [
            (3, Committed),
            (4, Committed),
            (5, Committed),
            (6, Committed),
            (7, Committed),
            (8, Committed)
        ]
    );
    assert_eq!(
        boxes(tampered),
        [
            (3, Tampered),
            (4, Tampered),
            (5, Committed),
            (6, Committed),
            (7, Committed),
            (8, Committed)
        ]
    );
    assert_eq!(caption(tampered), "tampered copy");
}
