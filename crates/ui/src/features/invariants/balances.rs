//! Checks each server's balances against the checkers' own ledger, at the last block that the trace
//! shows the server to have applied.

use super::checks::{Checked, require};
use super::record::Record;
use crate::features::balances::{Balance, ServerBalances, Standing};
use crate::model::standing::running;
use raftbank_sim::sim::Simulation;

pub(super) fn check(simulation: &Simulation, record: &Record, all: &[ServerBalances]) -> Checked {
    let shown_on = all.iter().map(|balances| &balances.server);
    require!(
        shown_on.eq(record.running.keys()),
        "balances: not those of the running servers: {all:?}"
    );

    // The servers of a broken bank may follow a chain that the checkers do not have.
    if !simulation.checkers().is_clean() {
        return Ok(());
    }
    let committed = simulation.checkers().committed();
    for balances in all {
        let index = record.last_applied[&balances.server];
        let standing = match committed.height() {
            bank if bank == index => Standing::Level(index),
            bank => Standing::Differs { own: index, bank },
        };
        require!(balances.standing == standing, "balances: not {standing:?}: {balances:?}");

        // After a reload, the checkers know no ledger from before their first snapshot.
        let Some(ledger) = committed.balances_at(index) else { continue };

        // A server that has lost blocks may be marked, but only while no running one has the last.
        let world = simulation.world();
        let last = committed.block(committed.height());
        let is_damaged = world.server(balances.server).unwrap().raft().is_abstaining()
            && running(world).all(|server| server.block_at(committed.height()) != last);
        let marked = ledger.iter().map(|&(account, own)| (account, Balance::Damaged(own)));
        if is_damaged && marked.eq(balances.rows.iter().copied()) {
            continue;
        }
        let expected =
            ledger.iter().zip(committed.balances().iter()).map(|(&(account, own), &(_, bank))| {
                (
                    account,
                    if own == bank { Balance::Same(own) } else { Balance::Differs { own, bank } },
                )
            });
        require!(
            expected.eq(balances.rows.iter().copied()),
            "balances: not {ledger:?}: {balances:?}"
        );
    }
    Ok(())
}
