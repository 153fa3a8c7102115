//! A fault of the swarm (randomized testing) that forges the chain on a follower's disk.
//!
//! The forged blocks are mined again and keep their terms, so Raft takes them for the leader's. The
//! leader then offers to commit them, with a heartbeat or with a snapshot that ends at one of them.

use super::super::Action;
use super::{FailureReason, Swarm, SwarmRun};
use raftbank_bank::bank::Transaction;
use raftbank_bank::base::random::{CERTAIN, happens};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::chain::forge::{self, Forgery};
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::Server;
use raftbank_bank::server::repair::Damage;
use rand::RngExt;

impl Swarm {
    /// Lets a follower store some payments, and restarts it with a forged chain.
    pub(super) fn forge_chain(&mut self) -> Result<(), FailureReason> {
        let Some(leader) = self.driver.world().leader() else { return Ok(()) };
        let Some(server) = self.other_voter(leader) else { return Ok(()) };

        // A leader sends its snapshot only to a follower whose acknowledgements it lacks.
        let from = Endpoint::Server(server);
        let to = Endpoint::Server(leader);
        let is_unheard = happens(&mut self.rng, CERTAIN / 2) && self.act(Action::Cut { from, to });
        for _ in 0..self.rng.random_range(1..=3_u8) {
            self.pay_next_client(leader);
            self.wait_long(|world| world.clients().all(|client| client.unanswered() == 0));
        }

        if self.may_damage_another() {
            self.crash_and_forge(server);
            if is_unheard {
                // The leader must give up on its appends first.
                self.driver.run_until(self.driver.now() + self.plan.config.election_timeout_max)?;
                self.act(Action::Snapshot { server: leader });
            }
            self.act(Action::Restart { server });
        }
        self.act(Action::Mend { from, to });
        self.driver.verdict()
    }

    /// Crashes a server, and replaces its blocks with forged ones. In one case of three the last block
    /// is removed, so that the log looks merely shortened.
    ///
    /// Nothing is forged if a crash has kept the last block from being recorded, since no server could
    /// notice that.
    pub(super) fn crash_and_forge(&mut self, server: ServerId) {
        self.act(Action::Crash { server });
        let world = self.driver.world();
        let Ok(stored) = world.recover(server) else { return };
        let diagnosis = Damage::of(world.setup(), world.nodes[&server].disk().image());
        let Damage::Salvageable { refill_to: recorded_end, .. } = diagnosis else { return };
        if recorded_end < Some(stored.raft().log().last()) {
            return;
        }

        let blocks = forged_blocks(&stored);
        let loses_last = happens(&mut self.rng, CERTAIN / 3);
        for block in &blocks {
            let is_lost = loses_last && block.height() == stored.tip().height();
            let key = ServerKey::Block(block.height()).to_string();
            let value = (!is_lost).then(|| block.text().to_string());
            self.act(Action::Edit { server, key, value });
        }
        self.damage.unnoticed.insert(server);
    }
}

impl SwarmRun {
    /// Requests the repair of each forged chain. It waits for a leader first, because only a leader's
    /// blocks show that a log which looks shortened is forged.
    pub(super) fn repair_forgeries(&mut self) -> Result<(), FailureReason> {
        for server in ServerId::first(self.world().config().servers) {
            if self.progress.watched(server).is_forged {
                self.wait("a leader is confirmed", |run| run.world().confirmed_leader().is_some())?;
                self.act(Action::Repair { server });
            }
        }
        Ok(())
    }
}

/// Returns a server's blocks, mined again after a raise of the first payment in each.
fn forged_blocks(server: &Server) -> Vec<Block> {
    let setup = server.setup();
    let (parent, ledger) = match server.checkpoint() {
        Some(checkpoint) => (&checkpoint.block, &checkpoint.ledger),
        None => (&setup.genesis, &setup.opening),
    };
    let raise = |block: &Block| match block.body().transactions.first() {
        Some(paid) => forge::edit(block, 0, Transaction { amount: paid.amount + 1, ..*paid }),
        None => block.clone(),
    };
    let blocks = server.raft().log().iter().map(|(_, block)| raise(block)).collect();
    let mut forgery = Forgery::begin(parent, ledger, blocks);
    forgery.attempt(u64::MAX);
    forgery.blocks().to_vec()
}
