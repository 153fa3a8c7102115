//! Grades the log reader's diagnosis of an incident against the truth.
//!
//! `falsehoods` tests the diagnosis of all files, and of each file alone. `omissions` tests only the
//! first, because one server's log may not show the incident. Both test the typed facts from which
//! the sentences are built, and not their wording.

mod claims;
mod falsehoods;
mod omissions;
#[cfg(test)]
mod tests;

use crate::cluster::log_name;
use crate::error::Result;
use crate::incident::Incident;
use crate::node::NAMES;
use crate::product::Product;
use crate::truth::{Interval, Truth};
use claims::{Aliases, Claims};
use raftbank_logs::{Analysis, Examination, FileSet, Options};
use std::path::Path;
use std::{fmt, fs};

const SECOND_US: u64 = 1_000_000;

/// The allowance for the delay between an event and its timestamp, in a log or in the truth.
const SLACK_US: u64 = 100_000;

pub struct Grade {
    headline: String,
    pub falsehoods: Vec<String>,
    omissions: Vec<String>,
}

impl Grade {
    pub fn new(product: Product, incident: Incident, truth: &Truth, logs: &Path) -> Result<Self> {
        let servers: Vec<_> = (0..NAMES.len()).filter(|it| !truth.states(*it).is_empty()).collect();
        // Raft's lines in etcd's text logs have whole seconds.
        let slack_us = SLACK_US + if product == Product::EtcdText { SECOND_US } else { 0 };
        let analysis = analyze(logs, &servers)?;
        let aliases = Aliases::new(&analysis);
        let whole = Claims::new(&analysis, &aliases);
        let mut falsehoods = falsehoods::find(&whole, incident, truth, slack_us);
        for server in servers {
            let claims = Claims::new(&analyze(logs, &[server])?, &aliases);
            let found = falsehoods::find(&claims, incident, truth, slack_us);
            falsehoods.extend(found.iter().map(|it| format!("{} alone: {it}", log_name(server))));
        }
        let omissions = omissions::find(&whole, incident, truth);
        Ok(Self { headline: whole.headline, falsehoods, omissions })
    }

    pub fn is_right(&self) -> bool {
        self.falsehoods.is_empty() && self.omissions.is_empty()
    }
}

impl fmt::Display for Grade {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.headline)?;
        self.falsehoods.iter().try_for_each(|it| write!(f, "\n  FALSE: {it}"))?;
        self.omissions.iter().try_for_each(|it| write!(f, "\n  MISSING: {it}"))
    }
}

fn analyze(logs: &Path, servers: &[usize]) -> Result<Analysis> {
    let mut files = FileSet::new(&Options::default());
    for name in servers.iter().copied().map(log_name) {
        files.begin_file(&name);
        files.push(&fs::read(logs.join(name))?);
    }
    Ok(Examination::new(files.finish()?).analyze())
}

fn overlap_us(a: &Interval, b: &Interval) -> u64 {
    a.end.min(b.end).saturating_sub(a.start.max(b.start))
}

/// Formats an interval as minutes and seconds of the hour, which is enough to find it in a log.
fn show(interval: &Interval) -> String {
    let time = |ms: u64| format!("{:02}:{:02}.{:03}", ms / 60_000 % 60, ms / 1000 % 60, ms % 1000);
    format!("from {} to {}", time(interval.start / 1000), time(interval.end / 1000))
}
