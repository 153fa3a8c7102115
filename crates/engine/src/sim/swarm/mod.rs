//! Random runs that look for bugs: many faults at once, then peace, then everything must be well.
//!
//! One seed draws a cluster, a network, which kinds of fault there are at all (so that some runs
//! have only crashes, say, and those in plenty), and then when each strikes. Clients ask all the
//! while. A run has two phases, as in TigerBeetle's simulator:
//!
//! 1. **Hostile.** Anything may happen. The judges watch every event: nothing may be *wrong*.
//!    In a third of all runs everything but the disks is lost at the end of it, those of the clients
//!    included, and a second hostile phase begins from what they hold ([`reload`]). The same judges
//!    watch on. Some runs then set up one of the [`races`].
//! 2. **Healed.** Links are mended, clocks set right, servers restarted, nothing is lost any more.
//!    Now things must also go *right*, as [`peace`] says: every request is answered, all members of
//!    the cluster hold the same committed log, and from then on whatever is asked happens as soon as
//!    the settings allow.
//!
//! Deeds come in families, each in a file: [`load`], [`reads`], [`network`], [`hand`],
//! [`machines`], [`members`], [`leaders`]. There is one for every action that somebody can take.
//! Disks are damaged ([`damage`]) or slow ([`slow_disks`]) in some runs. Lies are told in runs of their own ([`liars`]),
//! and where servers sign, an auditor looks at what is left ([`audit`]). Crashes are aimed: a deed may
//! wait for the moment between a write and its sync, for a miner at work, or for a snapshot that is
//! being taken or sent, before it strikes.
//!
//! What a seed draws depends on the seed alone, never on which rules are on; a failing seed is a
//! bug report. [`shrink`](super::shrink) makes it short.

mod audit;
mod bounds;
mod damage;
mod hand;
mod leaders;
mod liars;
mod load;
mod machines;
mod members;
mod network;
mod peace;
mod plan;
mod play;
mod races;
mod reads;
mod reload;
pub mod search;
mod slow_disks;
mod votes;

pub use plan::Plan;
pub(super) use play::guarded;
pub use play::{FailureKind, FailureReason, SwarmRun};

pub use crate::legacy::sim::swarm::*;

use super::{Action, Disks, Run, Simulation};
use crate::base::random::{Rng, span_between, stream};
use crate::base::{ClientId, Hash, Index, Rule, Rules, ServerId, Span, Time};
use crate::check::{Checkers, Property};
use damage::Damage;
use liars::Liars;
use plan::FaultKind;
use rand::RngExt;

/// A generous timeout for a healed cluster to answer everything. The swarm itself derives a tighter
/// one from each run's settings.
pub const PATIENCE: crate::base::Span = crate::base::Span::secs(120);

/// How seeds are run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    pub rules: Rules,
    /// Whether the report has the hash of all events, which takes as long as the run itself.
    pub digest: bool,
    /// Ends a run at nothing but this broken promise. Without a rule several promises break, the
    /// one that the rule is for not always first.
    pub sought: Option<Property>,
}

/// What a run that went well did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub seed: u64,
    /// Servers in it.
    pub servers: u8,
    /// Events judged.
    pub events: u64,
    /// Virtual time that passed.
    pub time: Time,
    /// Height of the agreed chain at the end.
    pub height: Index,
    /// Requests that were made in the hostile phase; all of them were answered.
    pub requests: u64,
    /// Hash of all events, if it was asked for.
    pub digest: Option<Hash>,
}

/// What went wrong, and the run that shows it.
#[derive(Clone, Debug)]
pub struct Failure {
    pub seed: u64,
    pub wrong: FailureReason,
    /// The run up to there.
    pub run: Box<Run>,
    /// When everything was mended, if that had come.
    pub peace_at: Option<Time>,
    /// Events up to there.
    pub events: u64,
    /// The only promise that was looked at, if not all of them were.
    pub sought: Option<Property>,
    /// The judges of the world whose disks the run begins with, if it begins with any.
    pub before: Option<Box<Checkers>>,
}

/// Runs one seed with all rules on, and hashes its events.
pub fn run(seed: u64) -> Result<Report, Failure> {
    run_with(seed, &Options { rules: Rules::ALL_ON, digest: true, sought: None })
}

/// Runs one seed. In one of sixteen, servers and clients sign, unless other rules are switched.
pub fn run_with(seed: u64, options: &Options) -> Result<Report, Failure> {
    let signs = seed % 16 == 15 && options.rules.are_usual();
    let rules = if signs { options.rules.with(Rule::Signatures) } else { options.rules };
    let mut swarm = Swarm::new(seed, &Options { rules, ..*options });
    let outcome = guarded(|| {
        swarm.hostile()?;
        swarm.reload()?;
        if swarm.liars.are_there() {
            return Ok(());
        }
        swarm.race()?;
        swarm.play.heal_and_check_liveness()
    });
    let Swarm { play, plan, requests, before, .. } = swarm;
    match outcome {
        Ok(()) => Ok(report(&play, &plan, requests)),
        Err(wrong) if wrong.kind.needs_peace() && options.sought.is_some() => {
            Ok(report(&play, &plan, requests))
        }
        Err(wrong) => Err(Failure {
            seed,
            wrong,
            run: Box::new(play.simulation.to_run()),
            peace_at: play.peace_at,
            events: play.events(),
            sought: options.sought,
            before,
        }),
    }
}

/// The run that a seed draws without a reload or a race, the healed phase included, whatever the judges say
/// of it.
pub fn sample(seed: u64, rules: Rules) -> Run {
    let mut swarm = Swarm::new(seed, &Options { rules, digest: false, sought: None });
    let _ = swarm.hostile().and_then(|()| swarm.play.heal_and_check_liveness());
    swarm.play.simulation.to_run()
}

fn report(play: &SwarmRun, plan: &Plan, requests: u64) -> Report {
    let world = play.simulation.world();
    let (events, time) = play.in_all();
    let heights = world.nodes().filter_map(|(_, node)| Some(node.server()?.applied()));
    Report {
        seed: world.seed(),
        servers: plan.config.servers,
        events,
        time: Time::ZERO + time,
        height: heights.max().unwrap_or_default(),
        requests,
        digest: play.digest(),
    }
}

/// The hostile part of the run of a seed, for tests of what runs can do.
#[cfg(test)]
pub(in crate::sim) fn hostile_run(seed: u64) -> Run {
    let options = Options { rules: Rules::ALL_ON, digest: false, sought: None };
    let mut swarm = Swarm::new(seed, &options);
    swarm.hostile().expect("the engine keeps its promises");
    swarm.play.simulation.to_run()
}

/// A run under way.
struct Swarm {
    play: SwarmRun,
    rng: Rng,
    plan: Plan,
    requests: u64,
    liars: Liars,
    damage: Damage,
    slow_disks: Option<Rng>,
    /// The judges when all power went, if it did.
    before: Option<Box<Checkers>>,
}

impl Swarm {
    fn new(seed: u64, options: &Options) -> Self {
        Self::with_plan(seed, options, Plan::draw)
    }

    fn with_plan(seed: u64, options: &Options, draw: impl FnOnce(&mut Rng) -> Plan) -> Self {
        let mut rng = stream(seed, "swarm");
        let mut plan = draw(&mut rng);
        plan.config.rules = options.rules;
        let simulation = Simulation::new(plan.config.clone(), seed, Disks::default());
        let simulation = simulation.expect("a plan draws valid settings");
        let play = SwarmRun::new(simulation, options.digest, options.sought);
        let liars = Liars::draw(seed, &plan.config);
        let damage = Damage::draw(seed, &plan.config);
        let slow_disks = slow_disks::draw(seed, &plan.config);
        Self { play, rng, plan, requests: 0, liars, damage, slow_disks, before: None }
    }

    /// Does one deed after the other until peace comes.
    fn hostile(&mut self) -> Result<(), FailureReason> {
        self.play_deeds(|swarm| {
            swarm.lie();
            swarm.change_disk_speed();
            swarm.damage()
        })?;
        self.play.audit()
    }

    fn play_deeds(
        &mut self,
        before_each: fn(&mut Self) -> Result<(), FailureReason>,
    ) -> Result<(), FailureReason> {
        while self.play.now() < self.plan.hostile_until {
            let pause = span_between(&mut self.rng, Span::us(1), self.plan.pause_max);
            self.play.run_until(self.play.now() + pause)?;
            before_each(self)?;
            self.deed()?;
        }
        Ok(())
    }

    fn deed(&mut self) -> Result<(), FailureReason> {
        match self.plan.deed(&mut self.rng) {
            FaultKind::Submit => self.submit_something(),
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
            FaultKind::Clog => self.clog(),
            FaultKind::Drop => self.drop_message(),
            FaultKind::Tamper => self.tamper(),
            FaultKind::Network => self.other_network(),
            FaultKind::Reform => self.reform(),
            FaultKind::ReformApart => return self.reform_apart(),
            FaultKind::HandOver => self.hand_over(),
            FaultKind::Stop => self.stop(),
            FaultKind::Snapshot => self.snapshot(),
            FaultKind::Succession => return self.succession(),
            FaultKind::Overtake => return self.overtake(),
            FaultKind::Mend => self.mend(),
            FaultKind::Unite => _ = self.act(Action::Unite),
            FaultKind::Delay => self.delay_message(),
            FaultKind::Duplicate => self.duplicate_message(),
            FaultKind::FillDisk => self.fill_disk(),
            FaultKind::Load => self.load(),
            FaultKind::Chaos => self.chaos(),
            FaultKind::Inquire => self.inquire(),
            FaultKind::Relive => return self.relive(),
            FaultKind::Bury => return self.bury(),
        }
        Ok(())
    }

    fn act(&mut self, action: Action) -> bool {
        self.play.act(action)
    }

    fn any_server(&mut self) -> ServerId {
        let number = self.rng.random_range(1..=self.plan.config.servers);
        ServerId::new(number).expect("a plan draws 1 to 9 servers")
    }

    fn any_client(&mut self) -> ClientId {
        let number = self.rng.random_range(1..=self.plan.config.clients);
        ClientId::new(number).expect("a plan draws 1 to 5 clients")
    }
}

/// A random run that was played to its end, to test with, and the digest of its events.
#[cfg(test)]
pub(in crate::sim) fn draw(seed: u64) -> (Simulation, Hash) {
    let options = Options { rules: Rules::ALL_ON, digest: true, sought: None };
    let mut swarm = Swarm::new(seed, &options);
    let played = swarm.hostile().and_then(|()| swarm.play.heal_and_check_liveness());
    played.expect("the engine keeps its promises");
    let digest = swarm.play.digest().expect("it was asked for");
    (swarm.play.simulation, digest)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What somebody exports is what everybody else sees, whatever happened in it.
    #[test]
    fn every_run_replays_exactly() {
        // In run 755 what comes next was looked at between a pause and its end.
        for seed in (0..100).chain([755]) {
            let (live, _) = draw(seed);
            let live = &live;
            let run =
                Run::from_json(&live.to_run().to_json()).expect("what is exported can be read");
            let mut replay = run.replay().expect("it can begin");
            while !replay.advance(1000).unwrap_or_else(|error| panic!("seed {seed}: {error}")) {}
            let again = replay.into_simulation();
            assert_eq!(again.trace().last_id(), live.trace().last_id(), "seed {seed}");
            assert_eq!(again.world().now(), live.world().now(), "seed {seed}");
            let events =
                |it: &Simulation| it.trace().iter().map(|it| it.to_string()).collect::<Vec<_>>();
            assert!(events(&again) == events(live), "seed {seed}");
        }
    }

    /// Plays a run whose servers sign what they say.
    fn pass_signed(seed: u64) {
        let rules = Rules::ALL_ON.with(Rule::Signatures);
        let outcome = run_with(seed, &Options { rules, digest: false, sought: None });
        outcome.unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.wrong));
    }

    #[test]
    fn lies_explain_contradictions_that_outlive_a_power_cut() {
        // In run 114 servers lie before the power cut, and contradict each other after it.
        pass_signed(114);
    }

    #[test]
    fn a_cluster_that_was_just_mended_hears_its_leader_before_it_is_examined() {
        // In run 9511 a follower was asked just before its timer ran out, and forgot the question.
        pass_signed(9511);
    }

    #[test]
    fn leftovers_of_an_earlier_phase_accuse_nobody() {
        // In the first run, two appends are tampered with after healing. In the others, a repair asks
        // for the same members as a request that a power cut has lost.
        for seed in [6_115_956, 6_140_823, 6_150_837, 6_161_447, 6_166_485] {
            let options = Options { rules: Rules::ALL_ON, digest: false, sought: None };
            assert_eq!(run_with(seed, &options).err().map(|it| it.wrong), None, "seed {seed}");
        }
    }

    #[test]
    fn a_signed_snapshot_reaches_a_follower_in_time() {
        // Leaders of these runs keep hardly any blocks, and their snapshots hold the votes of many
        // terms. In small parts, one after the other, such a snapshot took too long.
        [3394, 6513].into_iter().for_each(pass_signed);
    }
}
