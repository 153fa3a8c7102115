//! Tests the boxes beside a server while a block is mined or tampered with.

use super::super::{BlockState, PageContext, ServerMark};
use super::*;
use crate::base::Index;
use crate::model::tamper::TamperedCopy;
use crate::testing::act;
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
fn the_leader_shows_the_block_that_it_mines() {
    let mut simulation = simulation(3, 42);
    run_ms(&mut simulation, 2000);
    let leader = leader_of(&simulation);
    act(&mut simulation, "Alice: transfer Bob 10");
    step_until(&mut simulation, |it| it.world().leaders().any(|it| it.mining().is_some()));
    let drawn = diagram(&simulation);
    for mark in &drawn.servers {
        let state = if mark.id == leader { BlockState::Mining } else { BlockState::Missing };
        assert_eq!(boxes(mark), [(1, BlockState::Final), (2, state)]);
    }
    assert_eq!(caption(mark(&drawn, leader)), "leader, mining");

    let phone = ViewState { pane: Pane::new(390, 422), ..ViewState::default() };
    let drawn = ClusterDiagram::of(&simulation, &phone, &Emphasis::default(), None);
    assert_eq!(caption(mark(&drawn, leader)), "mining");

    let emphasis = Emphasis { is_about_raft: true, ..Emphasis::default() };
    let drawn = ClusterDiagram::of(&simulation, &ViewState::default(), &emphasis, None);
    assert_eq!(boxes(mark(&drawn, leader)), [(1, BlockState::Final)]);
}

#[test]
fn a_tampered_block_is_marked_and_stays_in_view() {
    use BlockState::{Final, Tampered};
    let mut simulation = simulation(3, 42);
    for _ in 0..8 {
        act(&mut simulation, "Alice: transfer Bob 1");
        run_ms(&mut simulation, 1500);
    }
    let copy =
        TamperedCopy { server: server(2), blocks: vec![Index(3), Index(4)], balances: vec![] };
    let emphasis = Emphasis { tampered: Some(Rc::new(copy)), ..Emphasis::default() };
    let page = PageContext { tampering: Some(Index(3)), ..PageContext::default() };
    let drawn = ClusterDiagram::on_page(&simulation, &ViewState::default(), &emphasis, page, None);
    let (honest, tampered) = (mark(&drawn, server(1)), mark(&drawn, server(2)));
    assert_eq!(boxes(honest), [(3, Final), (4, Final), (5, Final), (6, Final)]);
    assert_eq!(boxes(tampered), [(3, Tampered), (4, Tampered), (5, Final), (6, Final)]);
    assert_eq!(caption(tampered), "tampered copy");
}
