//! What an auditor finds at the end of a run in which servers signed, with the receipts of all clients and
//! the chains of all honest servers that are up.

use super::{FailureKind, FailureReason, SwarmRun};
use crate::audit::{ELECTIONS_KEPT, Excerpt, audit};
use crate::check::Accountability;

/// How many contradictions are looked at one by one: each takes an audit of its own.
const CONFLICTS_MAX: usize = 16;

impl SwarmRun {
    /// Audits the run, and checks what the audit promises: honest chains are proved, nobody honest is
    /// convicted, and if two papers contradict each other, somebody is.
    pub(in crate::sim) fn audit(&self) -> Result<(), FailureReason> {
        let Some(trial) = self.trial() else { return Ok(()) };
        let world = self.simulation.world();
        let honest = world.nodes().filter(|(id, _)| !trial.liars().contains(id));
        let chains: Vec<Excerpt> =
            honest.filter_map(|(_, node)| node.server()?.excerpt()).collect();
        let honest_chains = chains.len();
        let receipts = world.clients().flat_map(|client| world.receipts(client.id()));
        let papers: Vec<_> = chains.into_iter().chain(receipts.map(|it| it.1.clone())).collect();
        match objection(&papers, honest_chains, trial) {
            Some(why) => Err(FailureReason { kind: FailureKind::Unjust, why }),
            None => Ok(()),
        }
    }
}

fn objection(papers: &[Excerpt], honest_chains: usize, trial: &Accountability) -> Option<String> {
    let findings = audit(papers);
    let mut chains = findings.committed.iter().take(honest_chains);
    if let Some(Err(why)) = chains.find(|chain| chain.is_err()) {
        return Some(format!("an honest chain proves nothing: {why}"));
    }
    let mut lies = findings.convictions.iter().map(|conviction| conviction.lie);
    if let Some(lie) = lies.find(|lie| !trial.liars().contains(&lie.liar)) {
        return Some(format!("{} is honest, yet the audit says that {lie}", lie.liar));
    }
    // Where nothing proves the members, a liar can make up some who agree with it. Where old votes are gone,
    // nobody may be convicted.
    let is_proved = |number: &usize| {
        let paper = &papers[*number];
        paper.members.is_none() && paper.elections.len() < ELECTIONS_KEPT
    };
    let conflicts = findings.conflicts.iter();
    let proved = conflicts.filter(|conflict| conflict.excerpts.iter().all(is_proved));
    let mut unexplained = proved.take(CONFLICTS_MAX).filter(|conflict| {
        // The two alone must be enough, unless only others show that they contradict each other.
        let alone = audit(&conflict.excerpts.map(|number| papers[number].clone()));
        let is_seen = findings.convictions.is_empty() || !alone.conflicts.is_empty();
        is_seen && alone.convictions.is_empty()
    });
    let [one, other] = unexplained.next()?.blocks;
    Some(format!("{one} and {other} contradict each other, and the audit convicts nobody"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bank::Operation;
    use crate::base::{ClientId, Rule, Rules, ServerId, Span};
    use crate::sim::{Action, Config, Disks, Simulation, Trick};

    /// A bank in which whoever leads makes two chains, and what is left of them.
    fn two_chains() -> (SwarmRun, Vec<Excerpt>) {
        let rules = Rules::ALL_ON.with(Rule::Signatures);
        let config = Config { servers: 3, difficulty: 0, rules, ..Config::default() };
        let simulation = Simulation::new(config, 1, Disks::default()).expect("a valid world");
        let mut play = SwarmRun::new(simulation, false, None);
        for server in ServerId::first(3) {
            assert!(play.act(Action::Lie { server, trick: Some(Trick::TwoChains) }));
        }
        let [alice, bob] = [1, 2].map(|number| ClientId::new(number).expect("a client"));
        for _ in 0..5 {
            play.run_until(play.now() + Span::secs(1)).expect("signatures keep their promises");
            for (client, other) in [(alice, bob), (bob, alice)] {
                let operation = Operation::Transfer { to: other.account(), amount: 1 };
                play.act(Action::Submit { client, operation, via: None });
            }
        }
        let world = play.simulation.world();
        let receipts = [alice, bob].into_iter().flat_map(|client| world.receipts(client));
        let receipts = receipts.map(|(_, receipt)| receipt.clone()).collect();
        (play, receipts)
    }

    #[test]
    fn a_contradiction_must_convict_a_liar_and_nobody_else() {
        let (play, receipts) = two_chains();
        assert_eq!(play.audit(), Ok(()));
        let verifier = receipts[0].bank.verifier().expect("genesis names the keys");
        let nobody_lies = Accountability::new(verifier);
        let why = objection(&receipts, 0, &nobody_lies).expect("the leader is convicted");
        assert!(why.contains("is honest, yet the audit says that"), "{why}");
    }

    #[test]
    fn honest_chains_must_be_proved() {
        let (play, mut receipts) = two_chains();
        let trial = play.trial().expect("servers sign");
        assert_eq!(objection(&receipts, 1, trial), None);
        receipts[0].blocks.reverse();
        let why = objection(&receipts, 1, trial).expect("its blocks are in the wrong order");
        assert!(why.starts_with("an honest chain proves nothing"), "{why}");
    }
}
