//! Simulates a page reload in the swarm (randomized testing): all servers and clients lose power,
//! and a new world starts from their disks.
//!
//! The new world's checkers know only what the disks say. So the previous world's checkers keep
//! running too: whatever was committed, voted for or answered there must also hold in the new
//! world.
//!
//! Some clients lose their record (their next request number and unanswered requests) in the
//! reload, or get an old copy of it. Such a client may then ask for what it asked for before, which
//! the bank could take for a retry. An old copy may also hold a request that has been answered
//! since, or whose number another payment has taken.

use super::super::{Action, Disks, Simulation};
use super::{FailureKind, FailureReason, Swarm};
use raftbank_bank::bank::{Operation, RequestId, Verdict};
use raftbank_bank::base::ClientId;
use raftbank_bank::base::random::{CERTAIN, Rng, happens, stream};
use raftbank_bank::client::{RequestState, Saved, Status};
use raftbank_bank::disk::record;
use rand::seq::IndexedRandom;

impl Swarm {
    /// In a third of all runs, crashes everything and runs another hostile phase (a period of
    /// random faults) from the disks.
    pub(super) fn reload(&mut self) -> Result<(), FailureReason> {
        if !happens(&mut self.rng, CERTAIN / 3) {
            return Ok(());
        }
        for server in self.plan.config.server_ids() {
            self.act(Action::Crash { server });
        }
        self.driver.verdict()?;

        // Start a new world from the disks. The old checkers are kept for shrinking a failure
        // there.
        self.before = Some(Box::new(self.driver.simulation.checkers().clone()));
        let config = self.plan.config.clone();
        let seed = self.driver.world().seed();
        let mut disks = self.driver.world().disks();
        let repeated = self.lose_records(&mut disks);
        let simulation = Simulation::new(config, seed, disks).map_err(|error| FailureReason {
            kind: FailureKind::Stuck,
            why: format!("the disks cannot be read after a reload: {error}"),
        })?;
        self.driver.continue_in(simulation);
        for (client, operation) in repeated {
            self.submit(client, operation, None);
        }
        self.run_hostile_phase()
    }

    /// Removes the records of some clients, or sets them back to before one of their latest
    /// requests. Half of those clients then repeat the first request that they have forgotten, and
    /// these requests are returned.
    fn lose_records(&mut self, disks: &mut Disks) -> Vec<(ClientId, Operation)> {
        let world = self.driver.simulation.world();
        let mut rng = stream(world.seed(), "records");
        let mut repeated = Vec::new();
        for client in world.clients() {
            let (id, requests) = (client.id(), client.requests());
            let latest = &requests[requests.len().saturating_sub(4)..];
            let Some(recent) = latest.choose(&mut rng) else { continue };
            if !happens(&mut rng, CERTAIN / 4) {
                continue;
            }
            // The record is gone, or is an old copy from the time of a recent request.
            let forgotten = if happens(&mut rng, CERTAIN / 2) {
                disks.clients.remove(&id);
                requests[0].request
            } else {
                let old_copy = old_record(recent, &mut rng);
                disks.clients.insert(id, record::write(&old_copy).into());
                recent.request
            };
            if happens(&mut rng, CERTAIN / 2) {
                repeated.push((id, forgotten.operation));
            }
            if let Some(observer) = &mut self.driver.observer {
                observer.loses_record(id);
            }
        }
        repeated
    }
}

/// Draws a client's record from just before this request, or from while its number was unanswered.
fn old_record(state: &RequestState, rng: &mut Rng) -> Saved {
    let mut request = state.request;
    let RequestId { client, seq } = request.id;
    if happens(rng, CERTAIN / 3) {
        return Saved { client: Some(client), next_seq: seq, unanswered: Vec::new() };
    }
    // The number may first have been that of another payment, which was lost with the record.
    if let Status::Done { verdict: Verdict::Committed { .. }, .. } = state.status
        && let Operation::Transfer { amount, .. } = &mut request.operation
        && happens(rng, CERTAIN / 2)
    {
        *amount = if *amount > 1 { *amount - 1 } else { 2 };
    }
    Saved { client: Some(client), next_seq: seq + 1, unanswered: vec![request] }
}

#[cfg(test)]
mod tests {
    use super::super::SwarmRun;
    use super::*;
    use crate::check::Property::{self, *};
    use crate::sim::Config;
    use raftbank_bank::base::{ServerId, Span};

    /// Returns a run in which Alice's payment to Bob was acknowledged, and then all servers
    /// crashed.
    fn before() -> SwarmRun {
        let config = Config { servers: 3, difficulty: 2, ..Config::default() };
        let simulation = Simulation::new(config, 1, Disks::default()).expect("a valid world");
        let mut driver = SwarmRun::new(simulation, false, None);
        let [client, to] = [1, 2].map(|number| ClientId::new(number).unwrap());
        let operation = Operation::Transfer { to: to.account(), amount: 10 };
        driver.run_until(driver.now() + Span::secs(2)).expect("no invariant is violated");
        assert!(driver.act(Action::Submit { client, operation, via: None }));
        driver.run_until(driver.now() + Span::secs(2)).expect("no invariant is violated");
        assert_eq!(driver.world().client(client).map(|payer| payer.unanswered()), Some(0));
        ServerId::first(3).for_each(|server| assert!(driver.act(Action::Crash { server })));
        driver
    }

    /// Continues from altered disks, and returns the kind of failure, if any.
    fn after(alter: impl FnOnce(&mut Disks)) -> Option<FailureKind> {
        let mut driver = before();
        let world = driver.simulation.world();
        let (config, seed, mut disks) = (world.config().clone(), world.seed(), world.disks());
        alter(&mut disks);
        driver.continue_in(Simulation::new(config, seed, disks).expect("the clients can be read"));
        let outcome = driver.verdict().and_then(|()| driver.heal_and_check_liveness());
        outcome.err().map(|wrong| wrong.kind)
    }

    #[test]
    fn invariants_are_checked_across_a_reload() {
        let first = ServerId::new(1).unwrap();
        let broken = |property: Property| Some(FailureKind::Broken(property));
        assert_eq!(after(|_| {}), None);
        assert_eq!(after(|disks| disks.servers.clear()), broken(MonotonicTermsAndIndexes));
        assert_eq!(
            after(|disks| _ = disks.servers.remove(&first)),
            broken(MonotonicTermsAndIndexes)
        );
        let lose = |disks: &mut Disks| {
            let blocks = disks.servers.values_mut();
            blocks.for_each(|disk| disk.retain(|key, _| !key.starts_with("block/")));
        };
        assert_eq!(after(lose), broken(Durability));
    }
}
