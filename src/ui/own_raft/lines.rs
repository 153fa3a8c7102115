//! The lines that the column shows of a log: those that prove something, and those that somebody looks
//! for, a part of the log at a time.

use super::OwnLog;
use crate::foreign::Log;
use crate::ui::kit::find::Wanted;
use crate::ui::kit::words::{count, thousands};

/// How many lines are shown that have the words.
pub const SHOWN_MAX: usize = 200;

/// What somebody looks for, and what was found so far.
#[derive(Default)]
pub struct Search {
    pub text: String,
    seen: u32,
    /// The first lines that have the words.
    pub found: Vec<u32>,
    pub count: usize,
}

impl Search {
    pub fn new(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    pub fn is_on(&self) -> bool {
        !self.text.trim().is_empty()
    }

    /// Looks at this many more lines. True if that was all.
    pub fn advance(&mut self, log: &Log, lines: u32) -> bool {
        let (wanted, last) = (Wanted::new(&self.text), log.line_count() as u32);
        let until = if self.is_on() { self.seen.saturating_add(lines).min(last) } else { 0 };
        for line in self.seen + 1..=until {
            if wanted.is_in(&log.line(line).unwrap_or_default()) {
                self.count += 1;
                if self.found.len() < SHOWN_MAX {
                    self.found.push(line);
                }
            }
        }
        self.seen = until;
        !self.is_on() || until == last
    }
}

/// How many lines are shown before and after one that was chosen.
const AROUND: u32 = 40;

/// The most lines that are shown of a proof and what stands between.
const PROOF_MAX: usize = 16;

/// A line of the log, as the column shows it.
pub struct Row {
    pub line: u32,
    pub text: String,
    /// Its class: one that was chosen is `here`, one `breaks` the promise, others prove it.
    pub role: Option<&'static str>,
    /// True if lines before it are left out.
    pub follows_gap: bool,
}

/// The lines of a proof with as many of those between them as there is room for.
fn with_neighbours(proof: &[u32]) -> Vec<u32> {
    let [first, .., last] = proof else { return proof.to_vec() };
    let near = |away: u32| {
        let places = proof.iter().flat_map(|line| line.saturating_sub(away)..=line + away);
        let mut lines: Vec<u32> = places.filter(|line| (first..=last).contains(&line)).collect();
        lines.sort();
        lines.dedup();
        lines
    };
    let fits = (1..PROOF_MAX as u32).map(near).take_while(|lines| lines.len() <= PROOF_MAX);
    fits.last().unwrap_or_else(|| proof.to_vec())
}

impl OwnLog {
    /// Goes to the next line that was found; after the last one, to the first.
    pub fn next_found(&mut self) {
        let (found, at) = (&self.search.found, self.line.unwrap_or_default());
        let next = found.iter().find(|line| **line > at).or(found.first()).copied();
        next.into_iter().for_each(|line| self.choose(line));
    }

    /// The lines that the column shows: those that are looked for, those around the chosen one, or
    /// those that prove what is told.
    pub fn rows(&self) -> Vec<Row> {
        let last = self.report.log.line_count() as u32;
        let proof = self.finding().map_or(&[][..], |finding| &finding.proof);
        let is_search = self.is_in_context() && self.search.is_on();
        let lines: Vec<u32> = match self.line {
            _ if is_search => self.search.found.clone(),
            Some(line) => {
                (line.saturating_sub(AROUND).max(1)..=(line + AROUND).min(last)).collect()
            }
            None => with_neighbours(proof),
        };
        let mut before = lines.first().map_or(0, |first| first - 1);
        let row = |line: u32| Row {
            line,
            text: self.report.log.line(line).unwrap_or_default().chars().take(200).collect(),
            role: self.role_of(line),
            follows_gap: std::mem::replace(&mut before, line) + 1 != line && !is_search,
        };
        lines.into_iter().map(row).collect()
    }

    fn role_of(&self, line: u32) -> Option<&'static str> {
        match self.finding() {
            _ if self.line == Some(line) => Some("here"),
            Some(finding) if finding.line == line => Some("breaks"),
            Some(finding) if finding.proof.contains(&line) => Some("proves"),
            _ => None,
        }
    }

    /// How much was read, and how many promises that suffices to check.
    pub fn coverage(&self) -> String {
        let verdicts = &self.report.verdicts;
        let checked = verdicts.iter().filter(|verdict| verdict.is_checked()).count();
        let lines = thousands(self.report.log.line_count() as u64);
        let cut = if self.report.log.is_cut { " The rest is too long to read." } else { "" };
        let all = verdicts.len();
        format!("{lines} lines read.{cut} They suffice to check {checked} of {all} promises.")
    }

    /// Lines that almost say something: the first few, and how many others there are.
    pub fn faults(&self) -> Vec<String> {
        const SHOWN: usize = 3;
        let log = &self.report.log;
        let more = log.fault_count.saturating_sub(SHOWN);
        let more = (more > 0).then(|| format!("and {} that almost fit", count(more, "other line")));
        log.faults.iter().take(SHOWN).map(ToString::to_string).chain(more).collect()
    }
}
