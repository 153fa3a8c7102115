//! View model of the log viewer's sidebar: the test verdict, a violation or the diagnosis, the
//! evidence, and which invariants could be checked.

mod tester;

use super::{cite, names};
use raftbank_logs::{
    Analysis, Diagnosis, Doubt, Health, Log, Outcome, Property, Statement, TestFailure, Verdict,
};
use raftbank_text::{count, list_or_nobody, thousands};

/// Maximum number of runs in the drop-down. Runs with problems are listed first.
const RUNS_MAX: usize = 5_000;

/// Limits on the length of the sidebar's other lists.
const SUSPICIONS_MAX: usize = 3;
const FAULTS_MAX: usize = 3;
const NOTICES_MAX: usize = 20;
const ERRORS_MAX: usize = 20;

/// The fewest bytes of a headline that are shown large.
const TITLE_MIN: usize = 20;

/// The title of the first advice. Advice on a violation precedes that of the diagnosis.
const NEXT_STEP: &str = "What to look at next";

/// The sidebar's content for one run and violation.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Sidebar {
    /// A summary of the open files, such as `3 etcd logs`.
    pub(crate) about: String,
    /// Index and name of each selectable run. Empty if there is only one.
    pub(crate) runs: Vec<(usize, String)>,
    pub(crate) run: Option<usize>,
    pub(crate) tester: Option<Tester>,
    pub(crate) outcome: Option<(Outcome, String)>,
    pub(crate) headline: String,
    pub(crate) sections: Vec<Section>,
    /// Whether there is a violation besides the displayed one.
    pub(crate) has_other_finding: bool,
    pub(crate) notices: Vec<String>,
    /// The reason why there is no verdict, and how to get one.
    pub(crate) doubt: Option<String>,
    pub(crate) checked: Vec<Check>,
    pub(crate) unchecked: Vec<Check>,
    pub(crate) coverage: String,
}

/// The verdict of the test framework whose output is in the log.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Tester {
    pub verdict: String,
    pub has_failed: bool,
    pub lines: Vec<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Section {
    pub title: &'static str,
    pub text: Option<String>,
    pub evidence: Vec<Evidence>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Evidence {
    pub text: String,
    /// Whether `text` quotes the log line verbatim.
    pub is_quote: bool,
    pub source: Option<Source>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Source {
    pub event: usize,
    pub time: String,
    pub location: String,
    /// The log reader's interpretation of the line.
    pub reading: String,
}

/// An invariant and its result.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Check {
    pub name: &'static str,
    pub meaning: &'static str,
    pub is_broken: bool,
    /// Hints on what to log to make this checkable. Empty for a production system such as etcd,
    /// whose users cannot change what it prints.
    pub needs: Vec<String>,
}

/// The displayed run and violation, with the context needed to describe them.
pub(super) struct Focus<'a> {
    pub run: usize,
    pub finding: Option<usize>,
    pub failure: Option<&'a TestFailure>,
    /// Run index of each finding.
    pub finding_runs: &'a [usize],
    pub names: &'a [&'a str],
    pub labels: &'a [String],
}

impl Sidebar {
    /// Builds the sidebar of a log without events.
    pub(crate) fn without_run(analysis: &Analysis) -> Self {
        let mut sidebar = Self::common(analysis);
        sidebar.headline.extend(analysis.report.log.unusable().map(|why| why.to_string()));
        sidebar.add_tester_findings(analysis, &tester::findings(analysis, None), false);
        sidebar.add_errors(analysis);
        sidebar
    }

    /// Builds the parts that do not depend on a run.
    fn common(analysis: &Analysis) -> Self {
        let log = &analysis.report.log;
        let is_production = log.formats().iter().any(|format| format.is_production());
        let (checked, unchecked): (Vec<_>, Vec<_>) =
            (analysis.report.verdicts.iter()).partition(|verdict| analysis.has_checked(verdict));
        let checks = |verdicts: Vec<&Verdict>| {
            verdicts.into_iter().map(|verdict| check(verdict, is_production)).collect()
        };
        let cannot_tell = "Cannot tell whether it is safe".to_owned();
        Self {
            about: about(log),
            tester: tester::verdict(log, None),
            outcome: (analysis.outcome == Outcome::CannotTell)
                .then_some((Outcome::CannotTell, cannot_tell)),
            notices: notices(log),
            doubt: analysis.doubt.as_ref().map(doubt),
            checked: checks(checked),
            unchecked: checks(unchecked),
            coverage: coverage(log),
            ..Self::default()
        }
    }

    /// Builds the sidebar for the run and the violation in `focus`.
    pub(super) fn of(analysis: &Analysis, focus: &Focus) -> Self {
        let (log, findings) = (&analysis.report.log, &analysis.report.findings);
        let (run, diagnosis) = (&log.runs()[focus.run], &analysis.diagnoses[focus.run]);
        let mut sidebar = Self {
            runs: runs(analysis, focus),
            run: Some(focus.run),
            tester: tester::verdict(log, run.test),
            headline: diagnosis.headline.clone(),
            has_other_finding: findings.len() > usize::from(focus.finding.is_some()),
            ..Self::common(analysis)
        };
        if focus.failure.is_some()
            && let Some(tester) = &mut sidebar.tester
        {
            // The headline already states the failure.
            tester.lines.clear();
        }

        // The headline is the violation, or else the test's failure, or else the diagnosis.
        if let Some(position) = focus.finding {
            let label = match position {
                0 => "The first violation".to_owned(),
                _ => format!("Violation {} of {}", position + 1, findings.len()),
            };
            sidebar.outcome = Some((Outcome::Broken, label));
            sidebar.headline.clone_from(&findings[position].text);
            let advice = findings[position].next_step(log).to_owned();
            sidebar.add(NEXT_STEP, Some(advice), Vec::new());
            sidebar.add("Proof", None, proof(log, &findings[position].proof));
        } else if let Some(failure) = focus.failure {
            sidebar.outcome = Some((Outcome::Broken, "The test’s failure".to_owned()));
            sidebar.headline.clone_from(&failure.text);
            sidebar.add("Proof", None, proof(log, &failure.proof));
        } else if analysis.outcome == Outcome::Broken {
            sidebar.outcome =
                Some((Outcome::Broken, "Another run violated an invariant".to_owned()));
        }

        // The remaining sections are the tester's findings, the diagnosis, and what is only
        // suspected.
        let reported = tester::findings(analysis, Some(focus.run));
        let has_violation = focus.finding.is_some() || focus.failure.is_some();
        sidebar.add_tester_findings(analysis, &reported, has_violation);
        let has_advice = focus.finding.is_some()
            || reported.first().is_some_and(|first| first.next_step.is_some());
        let advice_title = if has_advice { "What else to look at" } else { NEXT_STEP };
        // Faults that `raftbank test` injected call for no advice.
        sidebar.add_causes(log, diagnosis, focus.failure.is_none().then_some(advice_title));
        sidebar.add_errors(analysis);
        let headline = (diagnosis.headline != sidebar.headline).then(|| diagnosis.headline.clone());
        sidebar.add("What happened", headline, evidence(log, &diagnosis.account));
        for suspicion in analysis.suspicions.iter().take(SUSPICIONS_MAX) {
            let text =
                format!("{} This is not proof: {}.", suspicion.finding.text, suspicion.reason);
            sidebar.add("Suspected, not proven", Some(text), proof(log, &suspicion.finding.proof));
        }
        if let Some(more @ 1..) = analysis.suspicions.len().checked_sub(SUSPICIONS_MAX) {
            sidebar.notices.push(format!("Not shown: {}.", count(more, "more suspicion")));
        }
        sidebar.abbreviate(focus);
        sidebar
    }

    /// Splits the headline into the clause that is shown large, and the rest.
    pub(crate) fn title_and_details(&self) -> (&str, &str) {
        let ends = [". ", ": "].into_iter().filter_map(|end| self.headline.find(end));
        // A tester's finding begins with its test's name, which says nothing by itself.
        match ends.filter(|end| *end >= TITLE_MIN).min() {
            Some(end) => (&self.headline[..=end], &self.headline[end + 2..]),
            None => (&self.headline, ""),
        }
    }

    fn add(&mut self, title: &'static str, text: Option<String>, evidence: Vec<Evidence>) {
        if text.is_some() || !evidence.is_empty() {
            self.sections.push(Section { title, text, evidence });
        }
    }

    /// Adds the diagnosis's causes, with their advice on next steps if that has a title.
    fn add_causes(&mut self, log: &Log, diagnosis: &Diagnosis, advice_title: Option<&'static str>) {
        for (position, cause) in diagnosis.causes.iter().enumerate() {
            let title = if position == 0 { "The logs show" } else { "They also show" };
            self.add(title, None, evidence(log, &cause.shown));
            self.add("That suggests", cause.suggests.clone(), Vec::new());
            if let Some(title) = advice_title {
                self.add(title, Some(cause.next_step.clone()), Vec::new());
            }
        }
    }

    /// Quotes each kind of error that the diagnosis does not explain.
    fn add_errors(&mut self, analysis: &Analysis) {
        let errors = &analysis.unexplained_errors;
        let quotes = errors.iter().take(ERRORS_MAX).map(|error| {
            let times = thousands(error.count as u64);
            let location = cite::location(&analysis.report.log, error.line);
            let text = format!("{times}× {} ({location})", error.text);
            Evidence { text, is_quote: true, source: None }
        });
        self.add("Unexplained errors", None, quotes.collect());
        if let Some(more @ 1..) = errors.len().checked_sub(ERRORS_MAX) {
            self.notices.push(format!("Not shown: {} of error.", count(more, "more kind")));
        }
    }

    /// Replaces server IDs by the diagram's labels, except in quoted lines.
    fn abbreviate(&mut self, focus: &Focus) {
        let shorten =
            |text: &mut String| *text = names::abbreviate(text, focus.names, focus.labels);
        shorten(&mut self.headline);
        for section in &mut self.sections {
            section.text.iter_mut().for_each(shorten);
            for evidence in &mut section.evidence {
                evidence.source.iter_mut().for_each(|source| shorten(&mut source.reading));
                if !evidence.is_quote {
                    shorten(&mut evidence.text);
                }
            }
        }
    }
}

fn evidence(log: &Log, statements: &[Statement]) -> Vec<Evidence> {
    let evidence = statements.iter().map(|statement| Evidence {
        text: statement.text.clone(),
        is_quote: false,
        source: statement.events.first().map(|event| source(log, *event)),
    });
    evidence.collect()
}

fn source(log: &Log, event: usize) -> Source {
    let location = cite::location(log, log.events[event].line);
    Source { event, time: cite::time(log, event), location, reading: log.reading(event) }
}

fn proof(log: &Log, lines: &[u32]) -> Vec<Evidence> {
    let evidence = lines.iter().map(|line| {
        let event = log.event_of_line(*line);
        let text = cite::message_or_line(log, *line, event);
        Evidence { text, is_quote: true, source: event.map(|event| source(log, event)) }
    });
    evidence.collect()
}

fn about(log: &Log) -> String {
    match (log.files(), log.formats().into_iter().find(|format| format.is_production())) {
        ([file], _) => file.name.clone(),
        (files, Some(format)) => format!("{} {} logs", files.len(), format.name()),
        (files, None) => count(files.len(), "log"),
    }
}

/// Lists the runs for the drop-down, those with a problem first. The displayed one is always
/// listed.
fn runs(analysis: &Analysis, focus: &Focus) -> Vec<(usize, String)> {
    let log = &analysis.report.log;
    let has_failed = |test: usize| log.tests()[test].passed == Some(false);
    let problem = |run: usize| match analysis.diagnoses[run].health {
        _ if focus.finding_runs.contains(&run) => Some("violation"),
        _ if log.runs()[run].test.is_some_and(has_failed) => Some("failed"),
        // The states worse than `Recovered` are an unstable cluster and a stuck one.
        health => (health > Health::Recovered).then(|| health.name()),
    };
    let mut runs: Vec<usize> = (0..log.runs().len()).collect();
    if runs.len() == 1 {
        return Vec::new();
    }
    runs.sort_by_key(|run| problem(*run).is_none());
    // Keep the first `RUNS_MAX` in that order, and the displayed run wherever it ranks.
    let offered =
        runs.into_iter().enumerate().filter(|ranked| ranked.0 < RUNS_MAX || ranked.1 == focus.run);
    let named = offered.map(|(_, run)| {
        let name = log.runs()[run].name.as_deref().map(cite::excerpt);
        let name = name.unwrap_or_else(|| format!("Run {}", run + 1));
        (run, problem(run).map_or(name.clone(), |problem| format!("{name} ({problem})")))
    });
    named.collect()
}

fn doubt(doubt: &Doubt) -> String {
    let advice = " For a verdict, give a pattern for your wins, or print Raftbank’s lines.";
    format!("There is no verdict: {doubt}.{}", if *doubt == Doubt::FreeText { advice } else { "" })
}

fn notices(log: &Log) -> Vec<String> {
    let mut notices: Vec<String> = log.notices().iter().take(NOTICES_MAX).cloned().collect();
    if let Some(more @ 1..) = log.notices().len().checked_sub(NOTICES_MAX) {
        notices.push(format!("Not shown: {}.", count(more, "more notice")));
    }
    // A fault here is a line that almost has a known format.
    let faults = log.faults.iter().take(FAULTS_MAX);
    notices
        .extend(faults.map(|fault| format!("{}: {}.", cite::location(log, fault.line), fault.why)));
    if let Some(more @ 1..) = log.fault_count.checked_sub(FAULTS_MAX) {
        notices.push(format!("Not shown: {} that almost fit.", count(more, "more line")));
    }
    notices
}

fn coverage(log: &Log) -> String {
    let formats: Vec<_> = log.formats().into_iter().map(|format| format.name()).collect();
    let (lines, skipped) = (thousands(log.line_count() as u64), thousands(log.skipped as u64));
    let formats = if formats.is_empty() { "none".to_owned() } else { list_or_nobody(formats) };
    let zone = log.time_zone().map_or_default(|zone| format!(" {zone}"));
    format!("Lines: {lines}, of which {skipped} were skipped. Format: {formats}.{zone}")
}

fn check(verdict: &Verdict, is_production: bool) -> Check {
    let name = match verdict.promise {
        Property::OneLeader => "Election Safety",
        Property::LogMatching => "Log Matching",
        Property::LeaderKeeps => "Leader Append-Only",
        Property::CommittedAgree => "State Machine Safety",
        Property::LeaderHasCommitted => "Leader Completeness",
        Property::OneVote => "One Vote per Term",
        Property::MonotonicTermsAndIndexes => "Rising Terms and Commits",
        Property::CompleteLogWins => "Election Restriction",
    };
    let needs = verdict.missing.iter().map(|need| format!("Print {}.", need.print()));
    let needs = if is_production { Vec::new() } else { needs.collect() };
    Check { name, meaning: verdict.promise.meaning(), is_broken: verdict.broken > 0, needs }
}
