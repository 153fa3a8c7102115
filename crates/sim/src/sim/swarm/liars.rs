//! Byzantine servers, in half of the runs of the swarm (randomized testing) that have signatures:
//! one server, some, or all of them.
//!
//! They have their own random stream, so that a seed draws the same faults with and without them.
//! In half of these runs they use only tricks (kinds of lie) that cannot violate safety, so that
//! every invariant must hold. A run with liars skips the final check that the cluster recovers,
//! since a bank need not make progress while its servers lie.

use super::super::{Action, Config, Trick};
use super::Swarm;
use raftbank_bank::base::random::{CERTAIN, Rng, happens, stream};
use raftbank_bank::base::{Membership, Rule, ServerId};
use rand::RngExt;

/// The tricks that cannot endanger safety. The one that forges certificates is drawn most often.
const HARMLESS: &[Trick] =
    &[Trick::ClaimMore, Trick::ClaimMore, Trick::InventPayments, Trick::IgnorePayments];

/// The lying servers of a run, and the tricks that they may use.
#[derive(Clone, Debug)]
pub(super) struct Liars {
    rng: Rng,
    servers: Vec<ServerId>,
    tricks: &'static [Trick],
}

impl Liars {
    pub(super) fn draw(seed: u64, config: &Config) -> Self {
        let mut rng = stream(seed, "liars");
        let mut servers: Vec<ServerId> = config.server_ids().collect();
        let signs = config.rules.is_on(Rule::Signatures);
        let all = servers.len() as u64;
        let has_liars = signs && happens(&mut rng, CERTAIN / 2);
        // Remove the honest servers at random, so that the liars remain.
        let honest = if has_liars { rng.random_range(0..all) } else { all };
        for _ in 0..honest {
            let chosen = rng.random_range(0..servers.len() as u64);
            servers.remove(chosen as usize);
        }
        let is_harmless = happens(&mut stream(seed, "tricks"), CERTAIN / 2);
        Self { rng, servers, tricks: if is_harmless { HARMLESS } else { &Trick::ALL } }
    }

    pub(super) fn none(seed: u64) -> Self {
        Self { rng: stream(seed, "liars"), servers: Vec::new(), tricks: &[] }
    }

    pub(super) fn has_any(&self) -> bool {
        !self.servers.is_empty()
    }

    /// Occasionally draws a liar and a new trick for it, or none to make it honest. A leader has
    /// the most to lie about, so it is preferred.
    fn next_lie(&mut self, leader: Option<ServerId>) -> Option<(ServerId, Option<Trick>)> {
        if !self.has_any() || !happens(&mut self.rng, CERTAIN / 4) {
            return None;
        }
        let is_targeted = happens(&mut self.rng, CERTAIN / 2);
        let leader = leader.filter(|leader| is_targeted && self.servers.contains(leader));
        let mut below = |count: usize| self.rng.random_range(0..count as u64) as usize;
        let any = self.servers[below(self.servers.len())];
        // The number beyond the last trick stands for none.
        let trick = below(self.tricks.len() + 1);
        Some((leader.unwrap_or(any), self.tricks.get(trick).copied()))
    }
}

impl Swarm {
    pub(super) fn lie(&mut self) {
        let leader = self.driver.world().leader();
        let Some((server, trick)) = self.liars.next_lie(leader) else { return };
        self.act(Action::Lie { server, trick });
        let leads_and_forges = Some(server) == leader && trick == Some(Trick::ClaimMore);
        if leads_and_forges && happens(&mut self.liars.rng, CERTAIN / 2) {
            self.demote_a_voter(server);
        }
    }

    /// Asks a leader to make another voter a learner. That gives it two membership changes to forge
    /// certificates for, and then real signatures that must not count.
    fn demote_a_voter(&mut self, leader: ServerId) {
        let members = self.members_of(leader);
        let (mut voters, mut learners) = (members.voters().clone(), members.learners().clone());
        let Some(other) = voters.iter().copied().find(|voter| *voter != leader) else { return };
        voters.remove(&other);
        learners.insert(other);
        if let Ok(membership) = Membership::new(voters, learners) {
            self.act(Action::Members { membership });
        }
    }
}
