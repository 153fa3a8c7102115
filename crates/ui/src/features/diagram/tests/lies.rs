//! Tests how the diagram shows a server that is proved to have lied.

use super::super::Tone;
use super::*;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{ClientId, Rule, Rules};
use raftbank_sim::action::Trick;

#[test]
fn captions_mark_the_liar_and_show_each_version_of_the_disputed_block() {
    let rules = Rules::ALL_ON.with(Rule::Signatures);
    let config = Config { servers: 5, rules, ..Config::default() };
    let mut simulation = Simulation::new(config, 42, Disks::default()).expect("a world");
    run_ms(&mut simulation, 2000);
    let liar = leader_of(&simulation);
    let lie = Action::Lie { server: liar, trick: Some(Trick::TwoChains) };
    simulation.act(lie).expect("signatures are on");
    run_ms(&mut simulation, 200);
    let [alice, bob] = [1, 2].map(|number| ClientId::new(number).expect("a client"));
    let operation = Operation::Transfer { to: bob.account(), amount: 4 };
    let pays = Action::Submit { client: alice, operation, via: None };
    simulation.act(pays).expect("the request is accepted");
    run_ms(&mut simulation, 300);
    let diagram = diagram(&simulation);
    let mut captions_seen: Vec<(&str, usize)> = Vec::new();
    for mark in &diagram.servers {
        let caption = mark.caption.as_ref().expect("every server has a caption");
        assert_eq!(caption.tone == Tone::Broken, mark.id == liar);
        assert!(mark.blocks.iter().any(|block| block.is_broken), "{} has one of the two", mark.id);
        match captions_seen.iter_mut().find(|(words, _)| *words == caption.words) {
            Some((_, servers)) => *servers += 1,
            None => captions_seen.push((&caption.words, 1)),
        }
    }
    captions_seen.sort_unstable();
    assert_eq!(
        captions_seen,
        [("block 2: Alice pays Bob 4", 3), ("block 2: nobody pays", 1), ("lied", 1)]
    );
}
