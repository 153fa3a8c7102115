//! Checks what the page says about a bank in which a lie or an edit has violated an invariant.

use super::Page;
use super::checks::{Checked, require};
use crate::features::sidebar::violation;
use crate::model::standing::{Needs, is_paid_in, leader, running};
use crate::testing::{history_of, play, run_ms};
use raftbank_bank::base::Index;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{Action, Simulation, World};

pub(super) fn check(simulation: &Simulation, page: &Page) -> Checked {
    alarm(simulation)?;
    balances(simulation.world(), page)?;
    fork_note(simulation.world(), page)
}

/// Checks that an alarm names each server that was made to lie or was edited before it.
fn alarm(simulation: &Simulation) -> Checked {
    let Some(found) = violation::first(simulation) else { return Ok(()) };
    let blame =
        violation::alarm(simulation, found, &Default::default()).explanation.unwrap_or_default();
    for stamped in simulation.world().actions().iter().filter(|stamped| stamped.at <= found.at) {
        if let Action::Lie { server, trick: Some(_) } | Action::Edit { server, .. } = stamped.action
        {
            require!(blame.contains(&server.to_string()), "alarm without {server}: {blame}");
        }
    }
    Ok(())
}

/// Checks that the cards have the balances of a leader that has committed in the latest term.
fn balances(world: &World, page: &Page) -> Checked {
    let Some(leader) = leader(world, Needs::Role) else { return Ok(()) };
    let term = leader.raft().term();
    let in_term = running(world).filter(|server| server.raft().term() == term).count();
    let has_committed = leader.block_at(leader.applied()).is_some_and(|block| block.term() == term);
    if has_committed && in_term == world.nodes().count() {
        for card in &page.diagram.clients {
            let balance = leader.committed_ledger().balance(card.id.account());
            require!(card.balance == balance, "card against the leader: {card:?}");
        }
    }
    Ok(())
}

/// Checks that a block in which the note finds the fork's payment is one that has it.
fn fork_note(world: &World, page: &Page) -> Checked {
    let Some(fork) = page.strip.fork.as_ref().filter(|fork| fork.is_attached) else {
        return Ok(());
    };
    let Some((_, rest)) = fork.note.split_once("already committed in block ") else {
        return Ok(());
    };
    let index: u64 = rest.split('.').next().unwrap().parse().unwrap();
    let shown = page.strip.cards.iter().find(|card| card.index == index);
    if let Some(block) = shown.and_then(|card| world.server(card.holder?)?.block_at(Index(index))) {
        let is_paid = fork.cards[0].requests.iter().any(|id| is_paid_in(block, *id));
        require!(is_paid, "note of the fork: {fork:?}");
    }
    Ok(())
}

/// After a reload, the checkers follow S1's chain. Each order of the servers is therefore a case.
#[test]
fn a_bank_that_a_lie_has_forked_is_described_truly_before_and_after_a_reload() {
    for (leader, liar) in [("S1", "S2"), ("S2", "S1")] {
        let bank = play(&format!(
            "cluster servers=3 leader={leader} difficulty=2 on=signatures; run until quiet; \
             lie {liar} forget-blocks; crash S3; Alice: transfer Bob 10 via {leader}; run 1s; \
             lie {liar} off; crash {leader}; restart S3; run 2s; restart {leader}; \
             Carol: transfer Bob 1; run 2s"
        ));
        let world = bank.shown().world();
        let mut reloaded = Simulation::new(world.config().clone(), 1, world.disks()).unwrap();
        run_ms(&mut reloaded, 2_000);

        for bank in [bank, Branches::new(history_of(reloaded.to_run()))] {
            let page = Page::of(&bank);
            assert_eq!(check(bank.shown(), &page), Ok(()));
            assert_eq!(page.diagram.clients[1].balance, Some(101));
            assert!(page.strip.cards.iter().all(|card| card.status() == "committed"));
            // A reload forgets the reply, but not the block.
            let is_reloaded = !bank.shown().initial_disks().is_empty();
            let was = if is_reloaded { "committed" } else { "reported as paid" };
            let note = format!("Alice’s payment was {was}, and then lost.");
            assert_eq!(page.strip.fork.unwrap().note, note);
        }
    }
}
