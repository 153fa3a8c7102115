//! Checks Raft's safety invariants against the events of a log.
//!
//! From the events, the checkers reconstruct each server's log ([`replica`]), the votes and leaders
//! ([`elections`]), and the committed entries ([`agreement`]). They rely only on Raft's
//! definitions.
//!
//! # No false positives
//!
//! A log shows only part of a server's state: a follower may not print what it stores, a restart
//! may go unmentioned, and a message may be printed after its server has moved on. So a violation
//! is derived from what a server prints, and from what it omits only if other lines show that it
//! would have printed it. [`Verdict`] lists what a log lacks to check an invariant.
//!
//! Some findings are valid only if no line is missing. They are downgraded to suspicions if the log
//! shows gaps ([`prescan`]), as is any finding that depends on a guess.
//!
//! # No false all-clear
//!
//! Any line can prove a violation, but only an [exact](Format::is_exact) one counts as a check that
//! passed. A suspicion leaves its invariant open, and a gap in the log leaves all of them open.
//!
//! # No clocks
//!
//! Events are checked in the order of their servers' terms, and each server's events in their own
//! order. Within a term, the order between servers may change a finding's wording, but not its
//! existence.
//!
//! # Cost
//!
//! The cost per event is small and does not grow with the log. Each server's log is compared with
//! the committed entries once, and again only from where it changed.
//!
//! # Independence
//!
//! These checkers share nothing with those of Raftbank's own simulator, so a bug must be made twice
//! to go unnoticed. Random runs show that the two sets agree.

mod advice;
mod agreement;
mod coverage;
mod elections;
mod logs;
mod prescan;
mod progress;
pub(super) mod replica;

pub(crate) use advice::Bug;

use crate::analysis::Suspicion;
use crate::context::{Context, Detail, Format};
use crate::event::{Content, Event, EventKind, Message, Position, Server};
use crate::log::{self, Log};
use crate::property::{Finding, Property, Verdict};
use agreement::{Committed, Source};
use coverage::Coverage;
use elections::Elections;
use logs::Entries;
use prescan::Prescan;
use replica::{Replica, Role};

// Reasons, shown to the user, why a finding is only a suspicion.
const GUESS: &str = "the interpretation of a line is a guess";
const MISSING_LINES: &str = "lines are missing from the log";
const PASSED: &str = "the test passed, and free text may be misread";

/// The maximum number of violations that are described. Further ones are only counted.
pub const FINDINGS_KEPT: usize = 100;

/// The state of all invariant checkers, which consume one event at a time.
#[derive(Clone, Debug, Default)]
pub(super) struct Checkers {
    findings: Vec<Finding>,
    suspicions: Vec<Suspicion>,
    counts: [Counts; Property::ALL.len()],
    /// Whether the event that is being checked is exact.
    is_exact: bool,
    coverage: Coverage,
    run: Run,
}

/// The results for one invariant so far.
#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    checks: u64,
    broken: u64,
    is_suspected: bool,
}

/// The checkers' state for one run.
#[derive(Clone, Debug, Default)]
struct Run {
    names: Vec<String>,
    /// The position of the run's first event, and the number of its events checked so far.
    start: usize,
    checked: usize,
    prescan: Prescan,
    /// The reason, if any, why no finding in this run counts as proven.
    ambiguity: Option<String>,
    is_production: bool,
    /// Whether the run is the free text of a Go test, whose tester is a better witness than a guess.
    omits_guesses: bool,
    /// The cluster size, if the log has the lines of all servers.
    size: Option<usize>,
    /// The offset added to the log's indexes so that the first entry has index 1.
    index_shift: u64,
    replicas: Vec<Replica>,
    elections: Elections,
    entries: Entries,
    committed: Committed,
}

/// The assumptions that a finding depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Basis {
    /// None: the cited lines prove it.
    Stated,
    /// No line is missing from the log.
    WholeLog,
    /// The given benign explanation does not apply. Such a finding is always a suspicion.
    Doubtful(&'static str),
}

impl Checkers {
    /// Finishes the previous run and starts `run` with fresh state.
    pub(crate) fn begin_run(&mut self, log: &Log, run: &log::Run) {
        self.end_run();
        let events = &log.events[run.events.clone()];
        let contexts = &log.contexts[run.events.clone()];

        // The formats decide what a finding is worth: free text may be misread, and only an exact
        // log of every server gives the cluster's size.
        let has_prose = contexts.iter().any(|context| context.format == Format::Prose);
        let test = run.test.map(|test| &log.tests[test]);
        let has_passed = test.is_some_and(|test| test.passed == Some(true));
        let misreading = (has_prose && has_passed).then(|| PASSED.to_owned());
        let is_production = contexts.iter().any(|context| context.format.is_production());
        let is_exact = !has_prose && !is_production;
        let prescan = Prescan::of(events, contexts);
        self.run = Run {
            start: run.events.start,
            ambiguity: run.ambiguity.clone().or(misreading),
            size: (is_exact && !prescan.has_missing_lines && run.speakers == run.servers)
                .then(|| run.servers.len()),
            index_shift: run.is_zero_based.into(),
            replicas: vec![Replica::default(); log.servers.len()],
            is_production,
            omits_guesses: has_prose && test.is_some_and(|test| test.facts.is_go),
            names: log.names_in(run).to_vec(),
            prescan,
            ..Run::default()
        };
        self.coverage.servers = self.coverage.servers.max(run.servers.len());
    }

    /// Checks the run's next event.
    pub(crate) fn step(&mut self, log: &Log) {
        let position = self.run.prescan.order[self.run.checked] as usize;
        self.run.checked += 1;
        self.observe(log, position);
    }

    fn end_run(&mut self) {
        for server in (0..self.run.replicas.len() as u8).map(Server) {
            self.resolve_claim(server);
            self.resolve_regression(server);
        }

        // A double vote that produced two leaders is already part of that finding.
        let explained = self.run.elections.explained_votes();
        let is_explained = |finding: &Finding| {
            finding.promise == Property::OneVote && explained.contains(&finding.line)
        };
        if self.findings.iter().any(|finding| finding.promise == Property::OneLeader) {
            self.findings.retain(|finding| !is_explained(finding));
        }
    }

    /// Passes the event at this position of the run to the checks that it concerns.
    fn observe(&mut self, log: &Log, position: usize) {
        let context = &log.contexts[self.run.start + position];
        let event = &shifted(log.events[self.run.start + position], self.run.index_shift);
        let server = event.server;
        // A server may print a commit before it prints the entries that it covers.
        if !matches!(
            event.kind,
            EventKind::Store { .. } | EventKind::Truncate { .. } | EventKind::Snapshot { .. }
        ) {
            self.resolve_claim(server);
        }
        self.resolve_suspicion(event);
        self.is_exact = context.is_exact();
        if self.is_exact {
            self.coverage.observe(event, context);
        }

        // A server that reappears after a crash or a gap is taken to have restarted.
        let is_back = self.replica(server).role == Role::Down && event.kind.term() > 0;
        if (context.follows_gap || is_back) && !matches!(event.kind, EventKind::Start { .. }) {
            // The term and the log of that restart are unknown.
            self.started(event, 0, None);
        }
        let next_term = self.run.prescan.next_terms[position];
        match event.kind {
            EventKind::Sent(message) => self.sent(event, context, message),
            EventKind::Received(Message { peer, content: Content::Grant { term }, .. }) => {
                self.voted(event, context, peer, server, term);
            }
            EventKind::Received(_) => {}
            EventKind::Start { term, last } => self.started(event, term, last),
            EventKind::Crash => self.replica(server).role = Role::Down,
            EventKind::Follow { term } => self.became(event, context, Role::Follower, term),
            EventKind::Timeout { term } => self.became(event, context, Role::Candidate, term),
            EventKind::Lead { term } => {
                self.became(event, context, Role::Leader, term);
                self.elected(event, context, server, term);
                self.check_leader_completeness(event, context, term);
            }
            EventKind::Store { index, term, value } => self.stored(event, index, term, value),
            EventKind::Truncate { from } => self.truncated(event, from),
            EventKind::Snapshot { index, term } => {
                let replica = self.replica(server);
                if replica.log.install(index, term) {
                    replica.changed(index + 1);
                }
            }
            EventKind::Commit { index, value } => {
                self.advanced(event, context, index, Source::Commit);
                let value = value.map(|value| (Source::Commit, value));
                self.committed(event, context, next_term, index, value);
            }
            EventKind::Apply { index, value } => {
                self.advanced(event, context, index, Source::Apply);
                let value = value.map(|value| (Source::Apply, value));
                self.committed(event, context, next_term, index, value);
            }
            EventKind::Note => match context.detail {
                Some(Detail::LeaderIs { leader, term }) => {
                    self.elected(event, context, leader, term)
                }
                Some(Detail::PreCandidate { term }) => {
                    self.became(event, context, Role::Candidate, term)
                }
                Some(Detail::CommittedConflict { index }) => {
                    let text = format!(
                        "{} was sent an entry {index} that conflicts with one that it had committed.",
                        self.name(server)
                    );
                    self.check(Property::CommittedAgree);
                    self.report(finding(event, Property::CommittedAgree, text, &[]), Basis::Stated);
                }
                Some(Detail::Members(members)) => {
                    self.replica(server).is_sole_voter = members.len() == 1
                }
                Some(Detail::Quorum(votes)) => self.replica(server).is_sole_voter = votes == 1,
                _ => {}
            },
        }
        let replica = self.replica(server);
        replica.latest_term = replica.latest_term.max(context.own_term(event));
    }

    /// Returns the findings and the suspicions in time order, and the verdict on each invariant.
    pub(crate) fn finish(
        mut self,
        log: &Log,
    ) -> (Vec<Finding>, Vec<Suspicion>, [Verdict; Property::ALL.len()]) {
        self.end_run();
        self.findings.sort_by_key(|finding| (finding.at_us, finding.line));
        self.suspicions.sort_by_key(|suspicion| (suspicion.finding.at_us, suspicion.finding.line));
        let verdicts = Property::ALL.map(|property| {
            let Counts { checks, broken, is_suspected } = self.counts[property as usize];
            let missing = if broken > 0 { Vec::new() } else { self.coverage.missing(property) };
            let is_open = broken == 0 && (is_suspected || log.gap.is_some());
            Verdict { promise: property, checks: checks.max(broken), broken, missing, is_open }
        });
        (self.findings, self.suspicions, verdicts)
    }

    fn sent(&mut self, event: &Event, context: &Context, message: Message) {
        let server = event.server;
        match message.content {
            Content::Vote { term, last } => {
                self.replica(server).log.note_index(last.map_or(0, |last| last.index));
                self.voted(event, context, server, server, term);
            }
            Content::Grant { term } => {
                self.voted(event, context, server, message.peer, term);
                self.compare_logs(event, context, message.peer, term);
            }
            Content::Ack { index, .. } => {
                let replica = self.replica(server);
                replica.log.note_index(index);
                let stored = index.min(replica.log.last_index());
                replica.acknowledged = replica.acknowledged.max(stored);
            }
            Content::Append { term, index, .. } => {
                self.sent_entries(event, term);
                self.replica(server).log.note_index(index);
            }
            Content::Deny { .. } | Content::Reject { .. } | Content::Other => {}
        }
    }

    fn replica(&mut self, server: Server) -> &mut Replica {
        &mut self.run.replicas[server.index()]
    }

    fn name(&self, server: Server) -> &str {
        &self.run.names[server.index()]
    }

    /// Counts one check of an invariant, unless its line is free text.
    fn check(&mut self, property: Property) {
        self.counts[property as usize].checks += u64::from(self.is_exact);
    }

    /// Converts an index back to the log's own numbering.
    fn printed(&self, index: u64) -> u64 {
        index.saturating_sub(self.run.index_shift)
    }

    /// Records a violation as a finding, or as a suspicion if it is unproven. Returns true for a
    /// finding.
    fn report(&mut self, finding: Finding, basis: Basis) -> bool {
        let Run { prescan, ambiguity, .. } = &self.run;

        // Look for a reason to doubt the violation. Without one, it is proven.
        let reason = match basis {
            _ if finding.proof.iter().any(|line| prescan.guesses.contains(line)) => Some(GUESS),
            Basis::Doubtful(reason) => Some(reason),
            Basis::WholeLog if prescan.has_missing_lines => Some(MISSING_LINES),
            Basis::WholeLog | Basis::Stated => ambiguity.as_deref(),
        };
        self.counts[finding.promise as usize].is_suspected |= reason.is_some();
        match reason {
            Some(GUESS) if self.run.omits_guesses => {}
            Some(_) if self.suspicions.iter().any(|known| known.finding.text == finding.text) => {}
            Some(reason) if self.suspicions.len() < FINDINGS_KEPT => {
                self.suspicions.push(Suspicion { finding, reason: reason.to_owned() });
            }
            Some(_) => {}
            None => {
                self.counts[finding.promise as usize].broken += 1;
                if self.findings.len() < FINDINGS_KEPT {
                    self.findings.push(finding);
                }
            }
        }
        reason.is_none()
    }
}

/// Shifts an event's indexes to start at 1. In messages, 0 also means "no index" and is left as it
/// is.
fn shifted(mut event: Event, shift: u64) -> Event {
    match &mut event.kind {
        EventKind::Store { index, .. }
        | EventKind::Truncate { from: index }
        | EventKind::Snapshot { index, .. }
        | EventKind::Commit { index, .. }
        | EventKind::Apply { index, .. }
        | EventKind::Start { last: Some(Position { index, term: 1.. }), .. } => *index += shift,
        EventKind::Sent(Message { content, .. }) => match content {
            Content::Vote { last: Some(Position { index, term: 1.. }), .. } => *index += shift,
            Content::Append { index, .. } | Content::Ack { index, .. } if *index > 0 => {
                *index += shift
            }
            _ => {}
        },
        _ => {}
    }
    event
}

/// Builds a finding at `event`, with the lines `others` as further proof. Line 0 means none.
fn finding(event: &Event, property: Property, text: String, others: &[u32]) -> Finding {
    let Event { line, at_us, .. } = *event;
    let mut proof: Vec<u32> = others.iter().copied().filter(|line| *line > 0).collect();
    proof.push(line);
    proof.sort_unstable();
    proof.dedup();
    Finding { promise: property, text, line, at_us, proof, cause: None }
}

impl Finding {
    fn caused_by(self, cause: impl Into<Option<Bug>>) -> Self {
        Self { cause: cause.into(), ..self }
    }
}
