//! Plays one double-spend attack, forwards and backwards. An attack is determined by its seed, so
//! going back runs it again from the start.

use super::RaceOptions;
use raftbank_bank::base::{Span, Time};
use raftbank_nakamoto::{Attack, AttackStage};
use raftbank_scenario::ATTACK_SPAN_MAX;

/// The speeds, in virtual microseconds per real millisecond: slow while the race is close, and fast
/// once the attacker is more than [`CLOSE`] blocks behind.
const SLOW: u64 = 1500;
const FAST: u64 = 10_000;
const CLOSE: i64 = 4;

/// The steps in which the wait for the attacker's first block is skipped.
const SKIP: Span = Span::ms(10);

/// An attack that is being watched. It is shown from the moment at which the attacker has mined her
/// first secret block, which is her head start.
#[derive(Debug)]
pub(crate) struct Watch {
    pub options: RaceOptions,
    pub seed: u64,
    pub attack: Attack,
    pub start: Time,
    /// The latest moment that was shown.
    pub end: Time,
}

impl Watch {
    pub(crate) fn new(options: RaceOptions, seed: u64) -> Self {
        let mut attack = Attack::new(options.settings(), seed);
        while attack.stage() == AttackStage::Preparing {
            attack.run_until(attack.now() + SKIP);
        }
        Self { options, seed, start: attack.now(), end: attack.now(), attack }
    }

    pub(crate) fn has_ended(&self) -> bool {
        matches!(self.attack.stage(), AttackStage::Succeeded | AttackStage::Failed)
    }

    /// Plays for this much real time.
    pub(crate) fn play(&mut self, ms: f64) {
        let speed = if self.lead() < -CLOSE { FAST } else { SLOW };
        self.seek(self.attack.now() + Span((ms * speed as f64) as u64));
    }

    /// Shows the moment at a fraction of the whole attack, from 0 to 1. A lesson uses this to
    /// stretch the attack over the duration of a step.
    pub(crate) fn seek_part(&mut self, part: f64) {
        // The attack's length is not known until it has been run to its end once.
        if self.end == self.start {
            self.seek(Time::ZERO + ATTACK_SPAN_MAX);
        }
        self.seek(self.start + Span((self.end.since(self.start).0 as f64 * part).ceil() as u64));
    }

    /// Shows a moment. An earlier one is reached by running the attack again.
    pub(crate) fn seek(&mut self, to: Time) {
        if to < self.attack.now() {
            self.attack = Attack::new(self.options.settings(), self.seed);
        }
        self.attack.run_until(to.max(self.start));
        self.end = self.end.max(self.attack.now());
    }

    /// Returns the newest block of the attacker, and that of the honest servers, as positions in
    /// the attack's record. A side that has mined nothing gets the genesis block, 0.
    pub(crate) fn tips(&self) -> [usize; 2] {
        let blocks = self.attack.record().blocks(self.attack.now());
        let attacker = Some(self.attack.attacker());
        [true, false].map(|is_secret| {
            blocks.iter().rposition(|mined| (mined.miner == attacker) == is_secret).unwrap_or(0)
        })
    }

    /// Returns the number of blocks by which the attacker's branch is longer.
    pub(crate) fn lead(&self) -> i64 {
        let [secret, public] =
            self.tips().map(|tip| self.attack.record().block(tip).block.height().0 as i64);
        secret - public
    }
}
