//! Grades the log reader's diagnosis of an incident against the truth.
//!
//! The logs are read in every form of `collection` and in many an `excerpt`, and `claims` extracts
//! what each report asserts. `falsehoods` tests every report. `omissions` tests only those from
//! complete logs, because a part may not show the incident.

mod claims;
mod collection;
mod excerpt;
mod falsehoods;
mod omissions;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod unknown_errors;

use crate::cluster::log_name;
use crate::error::Result;
use crate::incident::Incident;
use crate::node::NAMES;
use crate::product::Product;
use crate::truth::{Interval, Truth};
use claims::{Aliases, Claims};
use collection::{Collection, Logs};
use excerpt::Excerpt;
use raftbank_logs::{Analysis, CauseKind, Examination, FileSet, Options};
use std::num::NonZeroUsize;
use std::path::Path;
use std::{fmt, fs};

const SECOND_US: u64 = 1_000_000;

/// The allowance for the delay between an event and its timestamp, in a log or in the truth.
const SLACK_US: u64 = 100_000;

/// The amounts by which a report's times may be off.
#[derive(Clone, Copy)]
struct Slack {
    point_us: u64,
    length_us: u64,
    /// The part of those that is due to a wrong clock.
    skew_us: u64,
}

impl Slack {
    fn new(product: Product, collection: Collection, claims: &Claims) -> Self {
        // A wrong clock excuses only a report which says that it relies on the clocks.
        let skew_us = match collection {
            Collection::Skewed { seconds, .. } if claims.notices.contains("clocks") => {
                seconds.unsigned_abs() * SECOND_US
            }
            _ => 0,
        };
        // Raft's lines in etcd's text logs have whole seconds. Lengths must account for that.
        let rounding_us = if product == Product::EtcdText { SECOND_US } else { 0 };
        Self {
            point_us: SLACK_US + skew_us + rounding_us,
            length_us: SLACK_US + 2 * skew_us,
            skew_us,
        }
    }
}

/// The mistakes in all reports about one incident, and the headline of the report on its plain
/// logs.
pub(crate) struct Grade {
    headline: String,
    pub reports: usize,
    pub falsehoods: Vec<String>,
    omissions: Vec<String>,
}

impl Grade {
    /// Grades the logs in `folder`. The files of a false report are saved beside that folder.
    pub(crate) fn new(
        product: Product,
        incident: Incident,
        truth: &Truth,
        folder: &Path,
        cut_every: NonZeroUsize,
    ) -> Result<Self> {
        let servers = (0..NAMES.len()).filter(|server| !truth.states(*server).is_empty());
        let read = |server| Ok((server, fs::read_to_string(folder.join(log_name(server)))?));
        let texts = servers.map(read).collect::<Result<Vec<_>>>()?;
        let logs = Logs::new(&texts);

        // The unaltered logs show which ID belongs to which server. Other forms may not.
        let plain = analyze(&Collection::Plain.files(&logs))?;
        let aliases = Aliases::new(&plain);
        let headline = Claims::new(&plain, &aliases).headline;
        let mut grade =
            Self { headline, reports: 0, falsehoods: Vec::new(), omissions: Vec::new() };
        let excerpts = Excerpt::all(&texts, cut_every).into_iter().map(Collection::Excerpt);
        for collection in Collection::all(&texts).into_iter().chain(excerpts) {
            let files = collection.files(&logs);
            // A calm cluster may print no warning.
            if files.iter().all(|(_, text)| text.is_empty()) {
                continue;
            }
            grade.reports += 1;
            let mut claims = Claims::new(&analyze(&files)?, &aliases);
            let labelled = |text| format!("{collection}: {text}");
            let slack = Slack::new(product, collection, &claims);
            if matches!(collection, Collection::Excerpt(_)) {
                excuse_founding(&mut claims, truth);
            }

            // No report may be false, but only one from complete logs must tell the whole story.
            let falsehoods = falsehoods::find(&claims, incident, truth, slack);
            if !falsehoods.is_empty() {
                keep(&files, &folder.with_file_name(collection.to_string()))?;
            }
            grade.falsehoods.extend(falsehoods.into_iter().map(labelled));
            if collection.is_complete() {
                let omissions = omissions::find(&claims, incident, truth);
                grade.omissions.extend(omissions.into_iter().map(labelled));
            }
        }
        Ok(grade)
    }

    pub(crate) fn is_right(&self) -> bool {
        self.falsehoods.is_empty() && self.omissions.is_empty()
    }
}

impl fmt::Display for Grade {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.headline)?;
        self.falsehoods.iter().try_for_each(|claim| write!(f, "\n  FALSE: {claim}"))?;
        self.omissions.iter().try_for_each(|fact| write!(f, "\n  MISSING: {fact}"))
    }
}

/// Removes the causes that are true while a new cluster's servers join, if the log begins then.
fn excuse_founding(claims: &mut Claims, truth: &Truth) {
    // A leader is observed once before all founders are voters, and again just after.
    if truth.leaders.get(1).is_some_and(|founded| claims.span.start < founded.at_us) {
        claims
            .causes
            .retain(|cause| !matches!(cause, CauseKind::NotAVoter | CauseKind::MembershipChange));
    }
}

/// Saves the files of a false report, for `raftbank check`.
fn keep(files: &[(String, String)], folder: &Path) -> Result<()> {
    fs::create_dir_all(folder)?;
    Ok(files.iter().try_for_each(|(name, text)| fs::write(folder.join(name), text))?)
}

fn analyze(files: &[(String, String)]) -> Result<Analysis> {
    let mut set = FileSet::new(&Options::default());
    for (name, text) in files {
        set.begin_file(name);
        set.push(text.as_bytes());
    }
    Ok(Examination::new(set.finish()?).analyze())
}

fn overlap_us(one: &Interval, other: &Interval) -> u64 {
    one.end.min(other.end).saturating_sub(one.start.max(other.start))
}

/// Formats an interval as minutes and seconds of the hour, which is enough to find it in a log.
fn show(interval: &Interval) -> String {
    let time = |ms: u64| format!("{:02}:{:02}.{:03}", ms / 60_000 % 60, ms / 1000 % 60, ms % 1000);
    format!("from {} to {}", time(interval.start / 1000), time(interval.end / 1000))
}
