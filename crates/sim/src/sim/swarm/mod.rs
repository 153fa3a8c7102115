//! Swarm testing: seeded random runs that look for bugs in the engine.
//!
//! One seed draws a cluster, a network, which kinds of fault occur at all (so that some runs have
//! only crashes, say, but many), and then when each strikes. Clients send requests throughout. A
//! run has two phases, as in TigerBeetle's simulator:
//!
//! 1. **Safety (the hostile phase).** Any fault may happen, and the checkers verify the invariants
//!    on every event. In a third of all runs, everything but the disks is lost at its end, clients
//!    included, and a second hostile phase starts from the disks ([`reload`]) under the same
//!    checkers. Some clients lose their records there. Some runs then set up one of the [`races`],
//!    which are scripted sequences of faults.
//! 2. **Liveness.** Links are restored, clocks corrected, servers restarted, and no message is lost
//!    any more. The cluster must then recover, as [`liveness`] specifies: every request is
//!    answered, all members hold the same committed log, and each later request completes as
//!    quickly as the settings allow. Only damage to too many disks excuses it ([`closure`]).
//!
//! The invariants of [`progress`] are checked in both phases. The [`deep`] search uses the same
//! faults and checks, but continues from saved states.
//!
//! The faults are grouped by file: [`load`], [`reads`], [`network`], [`messages`], [`machines`],
//! [`members`], [`leaders`]. There is one for every action that a user can take. Some runs have
//! damaged ([`damage`]), forged ([`forgery`]) or slow ([`slow_disks`]) disks, and some have Byzantine servers
//! ([`liars`]). With signatures on, the run ends with an [`audit`]. Crashes are targeted: one may
//! wait for the moment between a write and its sync, for a server that is mining, or for a snapshot
//! that is being taken or sent.
//!
//! The draws depend on the seed alone, never on which rules are on, so a failing seed is a bug
//! report. [`shrink`](super::shrink) makes it short. [`Situation`] lists the rare cases that the
//! runs must reach.

mod audit;
mod bounds;
mod closure;
mod damage;
pub mod deep;
mod driver;
mod forgery;
mod joint_race;
mod leaders;
mod liars;
mod liveness;
mod load;
mod machines;
mod members;
mod messages;
mod network;
mod plan;
mod progress;
mod races;
mod reads;
mod reelection_race;
mod reload;
pub mod search;
mod situation;
mod slow_disks;
mod snapshot_race;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
mod votes;

pub(super) use driver::guarded;
pub use driver::{FailureKind, FailureReason, SwarmRun};
pub use plan::Plan;
pub(super) use progress::Breach;
pub use situation::Situation;

use super::{Action, Disks, Run, Simulation};
use crate::check::{Checkers, Property};
use damage::Damage;
use liars::Liars;
use plan::FaultKind;
use raftbank_bank::base::random::{Rng, span_between, stream};
use raftbank_bank::base::{ClientId, Hash, Index, Rule, Rules, ServerId, Span, Time};
use rand::RngExt;

/// The options for running a seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    pub rules: Rules,
    /// Whether to compute the hash of all events, which takes as long as the run itself.
    pub digest: bool,
    /// If set, only a violation of this invariant fails the run. Switching a rule off violates
    /// several invariants, and the one that the rule protects is not always first.
    pub sought: Option<Property>,
}

/// The summary of a run that passed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub seed: u64,
    /// The number of servers.
    pub servers: u8,
    /// The number of events checked.
    pub events: u64,
    /// Virtual time that passed.
    pub time: Time,
    /// The index of the last applied block at the end.
    pub height: Index,
    /// Requests that were made in the hostile phase; all of them were answered.
    pub requests: u64,
    /// The hash of all events, if [`Options::digest`] was set.
    pub digest: Option<Hash>,
}

/// A failed run, and the reason.
#[derive(Clone, Debug)]
pub struct Failure {
    pub seed: u64,
    pub wrong: FailureReason,
    /// The run up to the failure.
    pub run: Box<Run>,
    /// The start of the liveness phase, if the run got that far.
    pub healed_at: Option<Time>,
    /// The number of events up to the failure.
    pub events: u64,
    /// The only invariant that was checked, if not all of them were.
    pub sought: Option<Property>,
    /// The checkers of the previous world, if the run starts from that world's disks.
    pub before: Option<Box<Checkers>>,
}

/// Runs one seed with all rules on, and hashes its events.
pub fn run(seed: u64) -> Result<Report, Failure> {
    run_with(seed, &Options { rules: Rules::ALL_ON, digest: true, sought: None })
}

/// Runs one seed. One seed in sixteen switches signatures on, unless the options switch off
/// more than the extensions.
pub fn run_with(seed: u64, options: &Options) -> Result<Report, Failure> {
    Swarm::for_seed(seed, options).run(options)
}

/// Like [`run_with`], and also returns the situations that the run has reached.
pub fn run_with_situations(
    seed: u64,
    options: &Options,
) -> (Result<Report, Failure>, Vec<Situation>) {
    let mut swarm = Swarm::for_seed(seed, options);
    swarm.driver.observe_situations();
    let outcome = swarm.run(options);
    (outcome, swarm.driver.situations().into_iter().collect())
}

/// Whether a seed switches signatures on by itself. One in sixteen does.
fn signs_by_default(seed: u64) -> bool {
    seed % 16 == 15
}

/// Returns the run of a seed with both phases but no reload or race, whether it passes or not.
pub fn sample(seed: u64, rules: Rules) -> Run {
    let mut swarm = Swarm::new(seed, &Options { rules, digest: false, sought: None });
    let _ = swarm.run_hostile_phase().and_then(|()| swarm.driver.heal_and_check_liveness());
    swarm.driver.simulation.to_run()
}

/// Returns the hostile phase of a seed's run, as input for other tests.
#[cfg(test)]
pub(in crate::sim) fn hostile_run(seed: u64) -> Run {
    let options = Options { rules: Rules::ALL_ON, digest: false, sought: None };
    let mut swarm = Swarm::new(seed, &options);
    swarm.run_hostile_phase().expect("no invariant is violated");
    swarm.driver.simulation.to_run()
}

/// The fault injector of one run: the plan, its random streams, and the simulation that it drives.
struct Swarm {
    driver: SwarmRun,
    rng: Rng,
    plan: Plan,
    requests: u64,
    liars: Liars,
    damage: Damage,
    slow_disks: Option<Rng>,
    /// The checkers at the time of the reload, if there was one.
    before: Option<Box<Checkers>>,
    /// The server that the next fault gets in place of a random one.
    target: Option<ServerId>,
}

impl Swarm {
    /// Like [`Self::new`], with signatures if the seed switches them on.
    fn for_seed(seed: u64, options: &Options) -> Self {
        let signs = signs_by_default(seed) && options.rules.are_safe();
        let rules = if signs { options.rules.with(Rule::Signatures) } else { options.rules };
        Self::new(seed, &Options { rules, ..*options })
    }

    fn new(seed: u64, options: &Options) -> Self {
        Self::with_plan(seed, options, Plan::draw)
    }

    fn with_plan(seed: u64, options: &Options, draw: impl FnOnce(&mut Rng) -> Plan) -> Self {
        let mut rng = stream(seed, "swarm");
        let mut plan = draw(&mut rng);
        plan.config.rules = options.rules;
        let simulation = Simulation::new(plan.config.clone(), seed, Disks::default());
        let simulation = simulation.expect("a plan draws valid settings");
        let driver = SwarmRun::new(simulation, options.digest, options.sought);
        let liars = Liars::draw(seed, &plan.config);
        let damage = Damage::draw(seed, &plan.config);
        let slow_disks = slow_disks::draw(seed, &plan.config);
        Self {
            driver,
            rng,
            plan,
            requests: 0,
            liars,
            damage,
            slow_disks,
            before: None,
            target: None,
        }
    }

    /// Runs all phases, until the first failure.
    fn run(&mut self, options: &Options) -> Result<Report, Failure> {
        let outcome = guarded(|| {
            self.run_hostile_phase()?;
            self.reload()?;
            // A bank need not make progress while its servers lie.
            if self.liars.has_any() {
                return Ok(());
            }
            self.race()?;
            self.driver.heal_and_check_liveness()
        });
        match outcome {
            Ok(()) => Ok(self.report()),
            // Whoever seeks one invariant is not interested in a cluster that is merely stuck.
            Err(wrong) if wrong.kind.is_liveness() && options.sought.is_some() => Ok(self.report()),
            Err(wrong) => Err(self.failure(wrong, options.sought)),
        }
    }

    fn failure(&self, wrong: FailureReason, sought: Option<Property>) -> Failure {
        Failure {
            seed: self.driver.world().seed(),
            wrong,
            run: Box::new(self.driver.simulation.to_run()),
            healed_at: self.driver.healed_at,
            events: self.driver.events(),
            sought,
            before: self.before.clone(),
        }
    }

    fn report(&self) -> Report {
        let world = self.driver.world();
        let (events, time) = self.driver.totals();
        let heights = world.nodes().filter_map(|(_, node)| Some(node.server()?.applied()));
        Report {
            seed: world.seed(),
            servers: self.plan.config.servers,
            events,
            time: Time::ZERO + time,
            height: heights.max().unwrap_or_default(),
            requests: self.requests,
            digest: self.driver.digest(),
        }
    }

    /// Runs the hostile phase: injects one fault after another until the plan's end time.
    fn run_hostile_phase(&mut self) -> Result<(), FailureReason> {
        self.inject_faults(|swarm| {
            swarm.lie();
            swarm.change_disk_speed();
            swarm.damage()
        })?;
        self.driver.audit()
    }

    /// Injects faults at random intervals until the hostile phase ends. `before_each` adds those
    /// that have their own random streams.
    fn inject_faults(
        &mut self,
        before_each: fn(&mut Self) -> Result<(), FailureReason>,
    ) -> Result<(), FailureReason> {
        while self.driver.now() < self.plan.hostile_until {
            let pause = span_between(&mut self.rng, Span::us(1), self.plan.pause_max);
            self.driver.run_until(self.driver.now() + pause)?;
            before_each(self)?;
            let kind = self.plan.draw_fault(&mut self.rng);
            self.inject_fault(kind)?;
        }
        Ok(())
    }

    fn inject_fault(&mut self, kind: FaultKind) -> Result<(), FailureReason> {
        match kind {
            FaultKind::Submit => self.submit_random(),
            FaultKind::Crash => self.crash(),
            FaultKind::Bounce => return self.bounce(),
            FaultKind::PowerCut => return self.power_cut(),
            FaultKind::Restart => self.restart(),
            FaultKind::Pause => self.pause_or_resume(),
            FaultKind::Clock => self.drift(),
            FaultKind::Nudge => self.nudge(),
            FaultKind::Partition => self.partition(),
            FaultKind::Bridge => self.bridge(),
            FaultKind::OneWay => self.one_way(),
            FaultKind::Isolate => self.isolate(),
            FaultKind::Flap => return self.flap(),
            FaultKind::Cut => self.cut(),
            FaultKind::Heal => _ = self.act(Action::Heal),
            FaultKind::DegradeLink => self.degrade_link(),
            FaultKind::Drop => self.drop_message(),
            FaultKind::Tamper => self.tamper(),
            FaultKind::Network => self.change_network(),
            FaultKind::ChangeMembership => self.change_membership(),
            FaultKind::ChangeMembershipAndPartition => {
                return self.change_membership_and_partition();
            }
            FaultKind::TransferLeadership => self.transfer_leadership(),
            FaultKind::Stop => self.stop(),
            FaultKind::Snapshot => self.snapshot(),
            FaultKind::CrashSuccessiveLeaders => return self.crash_successive_leaders(),
            FaultKind::ReplaceLeaderUnnoticed => return self.replace_leader_unnoticed(),
            FaultKind::RestoreLink => self.restore_link(),
            FaultKind::Unite => _ = self.act(Action::Unite),
            FaultKind::Delay => self.delay_message(),
            FaultKind::Duplicate => self.duplicate_message(),
            FaultKind::FillDisk => self.fill_disk(),
            FaultKind::Load => self.load(),
            FaultKind::Chaos => self.chaos(),
            FaultKind::ReadAllBalances => self.read_all_balances(),
            FaultKind::RestartDuringRead => return self.restart_during_read(),
            FaultKind::SnapshotOverStaleLog => return self.force_snapshot_over_stale_log(),
        }
        Ok(())
    }

    fn act(&mut self, action: Action) -> bool {
        self.driver.act(action)
    }

    fn any_server(&mut self) -> ServerId {
        if let Some(target) = self.target.take() {
            return target;
        }
        let number = self.rng.random_range(1..=self.plan.config.servers);
        ServerId::new(number).expect("a plan draws 1 to 9 servers")
    }

    fn any_client(&mut self) -> ClientId {
        let number = self.rng.random_range(1..=self.plan.config.clients);
        ClientId::new(number).expect("a plan draws 1 to 5 clients")
    }
}

/// Returns a finished random run and the digest of its events, as input for other tests.
#[cfg(test)]
pub(in crate::sim) fn draw(seed: u64) -> (Simulation, Hash) {
    let options = Options { rules: Rules::ALL_ON, digest: true, sought: None };
    let mut swarm = Swarm::new(seed, &options);
    let played = swarm.run_hostile_phase().and_then(|()| swarm.driver.heal_and_check_liveness());
    played.expect("no invariant is violated");
    let digest = swarm.driver.digest().expect("the digest was requested");
    (swarm.driver.simulation, digest)
}
