//! The double-spend race: an attacker mines in secret to undo its own payment.
//!
//! The receiver waits for some confirmations, and the attacker has some share of the hash rate. An
//! [`Attack`] is one such race. A [`Race`] runs many and counts the successes in a [`Tally`], to
//! compare them with the exact probability of [`RaceSettings::formula`].

mod attack;

pub use attack::{Attack, AttackStage};

use crate::settings::{Settings, SettingsError, parse_confirmations};
use raftbank_bank::base::random::{CERTAIN, Rng, stream};
use raftbank_bank::base::{Time, quote};
use rand::Rng as _;
use std::ops::RangeInclusive;

/// The valid settings of an [`Attack`] or a [`Race`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RaceSettings {
    /// The attacker's share of the hash rate, in millionths.
    share_ppm: u32,
    confirmations: u32,
}

impl RaceSettings {
    /// The allowed shares of the hash rate.
    pub(crate) const SHARES: RangeInclusive<f64> = 0.01..=0.9;

    /// Validates the attacker's share, and the confirmations that the receiver waits for.
    pub fn new(share: f64, confirmations: u32) -> Result<Self, SettingsError> {
        if !Self::SHARES.contains(&share) {
            return Err(SettingsError::Share(share.to_string()));
        }
        if !Settings::CONFIRMATIONS.contains(&confirmations) {
            return Err(SettingsError::Confirmations(confirmations.to_string()));
        }
        Ok(Self { share_ppm: (share * f64::from(CERTAIN)).round() as u32, confirmations })
    }

    /// Reads the settings from text. The share is a fraction, `0.3`, or a percentage, `30%`.
    pub fn parse(share: &str, confirmations: &str) -> Result<Self, SettingsError> {
        let percent = share.trim().strip_suffix('%');
        let (number, whole) = percent.map_or((share, 1.0), |percent| (percent, 100.0));
        let fraction = number.trim().parse().ok().map(|number: f64| number / whole);
        let fraction = fraction.filter(|fraction| Self::SHARES.contains(fraction));
        let fraction = fraction.ok_or_else(|| SettingsError::Share(quote(share)))?;
        Self::new(fraction, parse_confirmations(confirmations)?)
    }

    pub fn share(self) -> f64 {
        f64::from(self.share_ppm) / f64::from(CERTAIN)
    }

    pub fn confirmations(self) -> u32 {
        self.confirmations
    }

    /// Returns the exact probability that an attacker who never gives up succeeds (Grunspan and
    /// Pérez-Marco, "Double spend races"):
    ///
    /// `P = 1 − Σ (pᶻqᵏ − qᶻpᵏ) · C(k+z−1, k)`, for `k` from 0 to `z − 1`
    ///
    /// Here `q` is the attacker's share, `p` is `1 − q`, and `z` is the number of confirmations.
    /// From a share of one half, the probability is 1.
    pub fn formula(self) -> f64 {
        let (q, z) = (self.share(), self.confirmations);
        let p = 1.0 - q;
        if q >= p {
            return 1.0;
        }
        // Summed over `k` with their coefficients, the terms `pᶻqᵏ` and `qᶻpᵏ` add up to 1, so P is
        // twice the sum of the second. That avoids subtracting from 1, which would round a small
        // probability to nothing. Plain products, unlike `powi`, give the same bits on every
        // platform.
        let mut term = (0..z).fold(1.0, |power, _| power * q);
        let mut sum = 0.0;
        for k in 0..z {
            sum += term;
            term *= p * f64::from(k + z) / f64::from(k + 1);
        }
        2.0 * sum
    }
}

/// A series of attacks, each run by real nodes from a seed of its own.
#[derive(Debug)]
pub struct Race {
    settings: RaceSettings,
    seeds: Rng,
    tally: Tally,
}

impl Race {
    pub fn new(settings: RaceSettings, seed: u64) -> Self {
        let seeds = stream(seed, &format!("race to {}", settings.confirmations));
        Self { settings, seeds, tally: Tally::default() }
    }

    /// Runs one more attack to its end, and counts it.
    pub fn run_attack(&mut self) {
        let mut attack = Attack::for_count(self.settings, self.seeds.next_u64());
        attack.run_until(Time(u64::MAX));
        self.tally.trials += 1;
        self.tally.successes += u64::from(attack.stage() == AttackStage::Succeeded);
    }

    pub fn settings(&self) -> RaceSettings {
        self.settings
    }

    pub fn tally(&self) -> Tally {
        self.tally
    }
}

/// A number of attacks, and of their successes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    trials: u64,
    successes: u64,
}

impl Tally {
    /// Returns `None` if there are more successes than trials.
    pub fn new(trials: u64, successes: u64) -> Option<Self> {
        (successes <= trials).then_some(Self { trials, successes })
    }

    pub fn trials(self) -> u64 {
        self.trials
    }

    pub fn successes(self) -> u64 {
        self.successes
    }

    /// Returns the share of successes, which is 0 without trials.
    pub fn rate(self) -> f64 {
        self.successes as f64 / self.trials.max(1) as f64
    }

    /// Returns the Wilson interval that holds the true rate of success with 95% confidence. Unlike
    /// a multiple of the standard error, it is not empty when no attack has succeeded.
    pub fn interval(self) -> RangeInclusive<f64> {
        const Z: f64 = 1.96;
        let (trials, successes) = (self.trials as f64, self.successes as f64);
        let variance = successes * (trials - successes) / trials.max(1.0);
        let (centre, spread) = (successes + Z * Z / 2.0, Z * (variance + Z * Z / 4.0).sqrt());
        let bound = |count: f64| (count / (trials + Z * Z)).clamp(0.0, 1.0);
        bound(centre - spread)..=bound(centre + spread)
    }
}
