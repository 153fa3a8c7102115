//! Audits a run of the swarm (randomized testing) at its end, if signatures are on. The evidence is
//! the chains of all honest servers that are up, and the clients' receipts.
//!
//! The checkers see every message, but an auditor sees only these *excerpts* of the chain. It
//! *convicts* a server that has signed two statements which no honest server would both sign. So
//! this tests that the evidence which is left behind is enough to convict a liar, and nobody else.

use super::{FailureKind, FailureReason, SwarmRun};
use crate::check::Accountability;
use raftbank_bank::audit::{ELECTIONS_KEPT, Excerpt, audit};

/// The number of conflicts that are checked individually. Each takes an audit of its own.
const CONFLICTS_MAX: usize = 16;

impl SwarmRun {
    /// Audits the run, and checks the audit's guarantees: honest chains verify, no honest server is
    /// convicted, and if two excerpts conflict, some server is.
    pub(in crate::sim) fn audit(&self) -> Result<(), FailureReason> {
        let Some(accountability) = self.accountability() else { return Ok(()) };
        let world = self.simulation.world();
        let honest = world.nodes().filter(|(id, _)| !accountability.liars().contains(id));
        let chains: Vec<Excerpt> =
            honest.filter_map(|(_, node)| node.server()?.excerpt()).collect();
        let honest_chains = chains.len();
        let receipts = world.clients().flat_map(|client| world.receipts(client.id()));
        let receipts = receipts.map(|(_, receipt)| receipt.clone());
        let excerpts: Vec<_> = chains.into_iter().chain(receipts).collect();
        match audit_failure(&excerpts, honest_chains, accountability) {
            Some(why) => Err(FailureReason { kind: FailureKind::Unjust, why }),
            None => Ok(()),
        }
    }
}

/// Describes the first guarantee that an audit of these excerpts breaks. The first `honest_chains`
/// of them come from honest servers.
fn audit_failure(
    excerpts: &[Excerpt],
    honest_chains: usize,
    accountability: &Accountability,
) -> Option<String> {
    let findings = audit(excerpts);
    let mut chains = findings.committed.iter().take(honest_chains);
    if let Some(Err(why)) = chains.find(|chain| chain.is_err()) {
        return Some(format!("an honest chain proves nothing: {why}"));
    }
    let mut lies = findings.convictions.iter().map(|conviction| conviction.lie);
    if let Some(lie) = lies.find(|lie| !accountability.liars().contains(&lie.liar)) {
        return Some(format!("{} is honest, yet the audit says that {lie}", lie.liar));
    }
    // A conviction is guaranteed only for excerpts that prove everything. One that states a changed
    // membership does not prove it, so a liar could have invented the members. One with the maximum
    // of elections may have dropped the votes that convict.
    let is_proved = |number: &usize| {
        let excerpt = &excerpts[*number];
        excerpt.members.is_none() && excerpt.elections.len() < ELECTIONS_KEPT
    };
    let conflicts = findings.conflicts.iter();
    let proved = conflicts.filter(|conflict| conflict.excerpts.iter().all(is_proved));
    let mut unexplained = proved.take(CONFLICTS_MAX).filter(|conflict| {
        // The two excerpts alone must convict somebody. The exception is a conflict that only other
        // excerpts reveal, provided that the whole audit has convicted somebody.
        let alone = audit(&conflict.excerpts.map(|number| excerpts[number].clone()));
        let is_seen = findings.convictions.is_empty() || !alone.conflicts.is_empty();
        is_seen && alone.convictions.is_empty()
    });
    let [one, other] = unexplained.next()?.blocks;
    Some(format!("{one} and {other} contradict each other, and the audit convicts nobody"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Action, Config, Disks, Simulation, Trick};
    use raftbank_bank::bank::Operation;
    use raftbank_bank::base::{ClientId, Rule, Rules, ServerId, Span};

    /// Returns a run in which every leader builds two chains, and the clients' receipts from it.
    fn two_chains() -> (SwarmRun, Vec<Excerpt>) {
        let rules = Rules::ALL_ON.with(Rule::Signatures);
        let config = Config { servers: 3, difficulty: 0, rules, ..Config::default() };
        let simulation = Simulation::new(config, 1, Disks::default()).expect("a valid world");
        let mut driver = SwarmRun::new(simulation, false, None);
        for server in ServerId::first(3) {
            assert!(driver.act(Action::Lie { server, trick: Some(Trick::TwoChains) }));
        }
        let [alice, bob] = [1, 2].map(|number| ClientId::new(number).expect("a client"));
        for _ in 0..5 {
            driver.run_until(driver.now() + Span::secs(1)).expect("no invariant is violated");
            for (client, other) in [(alice, bob), (bob, alice)] {
                let operation = Operation::Transfer { to: other.account(), amount: 1 };
                driver.act(Action::Submit { client, operation, via: None });
            }
        }
        let world = driver.simulation.world();
        let receipts = [alice, bob].into_iter().flat_map(|client| world.receipts(client));
        let receipts = receipts.map(|(_, receipt)| receipt.clone()).collect();
        (driver, receipts)
    }

    #[test]
    fn a_contradiction_must_convict_a_liar_and_nobody_else() {
        let (driver, receipts) = two_chains();
        assert_eq!(driver.audit(), Ok(()));
        let verifier = receipts[0].bank.verifier().expect("genesis names the keys");
        let nobody_lies = Accountability::new(verifier);
        let why = audit_failure(&receipts, 0, &nobody_lies).expect("the leader is convicted");
        assert!(why.contains("is honest, yet the audit says that"), "{why}");
    }

    #[test]
    fn honest_chains_must_verify() {
        let (driver, mut receipts) = two_chains();
        let accountability = driver.accountability().expect("servers sign");
        assert_eq!(audit_failure(&receipts, 1, accountability), None);
        receipts[0].blocks.reverse();
        let why =
            audit_failure(&receipts, 1, accountability).expect("its blocks are in the wrong order");
        assert!(why.starts_with("an honest chain proves nothing"), "{why}");
    }
}
