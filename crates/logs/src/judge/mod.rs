//! Judges of a Raft that is known by its log alone.
//!
//! They decide by definitions: what a leader is, what a vote is, what committed means. From the
//! events they keep what each server says of its own log ([`replica`]), who voted for whom and who
//! led ([`elections`]), and which entries were committed ([`agreement`]).
//!
//! # In doubt, nothing is broken
//!
//! A log says less than a server knows: a follower may not print what it stores, a restart may go
//! unmentioned, a message may be printed after its server has moved on. So a server is held to what
//! it says, and never to what it leaves out, unless other lines show that it would have said it.
//! What a log lacks to check a promise is said: see [`Verdict`].
//!
//! # What an event costs
//!
//! A little, whatever came before. Each server's log is compared with what is committed once, and
//! again only from where it changed.

mod agreement;
mod elections;
mod logs;
pub(super) mod replica;
mod told;

use super::event::{Content, Event, Message, Place, Server, What};
use super::promise::{Finding, Promise, Verdict};
use agreement::{Claim, Committed, Source};
use elections::Elections;
use logs::Entries;
use replica::{Replica, Role, Said};
use told::Told;

/// How many broken promises are described; the others are counted.
pub const FINDINGS_KEPT: usize = 100;

/// Judges that look at one event after the other.
#[derive(Clone, Debug)]
pub(super) struct Judges {
    names: Vec<String>,
    findings: Vec<Finding>,
    /// How often each promise was checked, and how often it was broken.
    counts: [(u64, u64); Promise::ALL.len()],
    told: Told,
    run: Run,
}

/// What is known of one run.
#[derive(Clone, Debug, Default)]
struct Run {
    replicas: Vec<Replica>,
    elections: Elections,
    entries: Entries,
    committed: Committed,
    /// A commit index that is judged once its server's log has caught up.
    claim: Option<Claim>,
    /// The latest term that anybody spoke of.
    latest_term: u32,
    /// Servers say so when they follow, so that one that does not still leads.
    tells_followers: bool,
    /// Servers print what they store even if they never led.
    followers_store: bool,
}

impl Judges {
    /// Judges for servers with these names.
    pub fn new(names: Vec<String>) -> Self {
        let mut judges = Self {
            names,
            findings: Vec::new(),
            counts: Default::default(),
            told: Told::default(),
            run: Run::default(),
        };
        judges.begin_run();
        judges
    }

    /// What follows has nothing to do with what was.
    pub fn begin_run(&mut self) {
        self.settle_claim();
        let replicas = vec![Replica::default(); self.names.len()];
        self.run = Run { replicas, ..Run::default() };
    }

    /// Looks at the next event.
    pub fn observe(&mut self, event: &Event) {
        // A server may say that something is committed before it says that it has it.
        let changes_log = matches!(
            event.what,
            What::Store { .. } | What::Truncate { .. } | What::Snapshot { .. }
        );
        let claims = self.run.claim.as_ref().is_some_and(|claim| claim.server == event.server);
        if !(claims && changes_log) {
            self.settle_claim();
        }
        self.settle_suspicion(event);
        self.told.observe(event);
        self.run.latest_term = self.run.latest_term.max(event.what.term());
        match event.what {
            What::Sent(message) => self.sent(event, message),
            What::Received(message) => self.received(event, message),
            What::Start { term, last } => self.started(event, term, last),
            What::Crash => self.replica(event.server).role = Role::Down,
            What::Follow { term } => {
                self.run.tells_followers = true;
                self.became(event, Role::Follower, term);
            }
            What::Timeout { term } => self.became(event, Role::Candidate, term),
            What::Lead { term } => {
                self.became(event, Role::Leader, term);
                self.elected(event, term);
                self.look_for_committed(event, term);
            }
            What::Store { index, term, value } => self.stored(event, index, term, value),
            What::Truncate { from } => self.truncated(event, from),
            What::Snapshot { index, term } => {
                let replica = self.replica(event.server);
                if replica.log.install(index, term) {
                    replica.changed(index + 1);
                }
            }
            What::Commit { index, value } => self.committed(event, index, value, Source::Commit),
            What::Apply { index, value } => self.committed(event, index, value, Source::Apply),
            What::Note => {}
        }
    }

    pub fn replicas(&self) -> &[Replica] {
        &self.run.replicas
    }

    /// What was found, in the order of events, and what became of each promise.
    pub fn finish(mut self) -> (Vec<Finding>, [Verdict; Promise::ALL.len()]) {
        self.settle_claim();
        self.findings.sort_by_key(|finding| (finding.at_us, finding.line));
        let verdicts = Promise::ALL.map(|promise| {
            let (checks, broken) = self.counts[promise as usize];
            let missing = self.told.missing(promise, self.names.len());
            Verdict { promise, checks, broken, missing }
        });
        (self.findings, verdicts)
    }

    fn sent(&mut self, event: &Event, message: Message) {
        let server = event.server;
        match message.content {
            Content::Vote { term, last } => {
                self.asked(server, term, last);
                self.voted(event, server, server, term);
            }
            Content::Grant { term } => {
                self.voted(event, server, message.peer, term);
                self.compare_logs(event, message.peer, term);
            }
            Content::Ack { index, .. } => {
                let replica = self.replica(server);
                replica.log.hint(index);
                replica.promised = replica.promised.max(index.min(replica.log.last_index()));
            }
            Content::Append { term, index, .. } => {
                self.sent_entries(event, term);
                self.replica(server).log.hint(index);
            }
            Content::Deny { .. } | Content::Reject { .. } | Content::Other => {}
        }
    }

    fn received(&mut self, event: &Event, message: Message) {
        if let Content::Grant { term } = message.content {
            self.voted(event, message.peer, event.server, term);
        }
    }

    fn started(&mut self, event: &Event, term: u32, last: Option<Place>) {
        let replica = self.replica(event.server);
        replica.has_restarted = replica.lives > 0 || replica.role != Role::Unknown;
        replica.lives += 1;
        replica.role = Role::Follower;
        replica.term = Said { what: term, line: event.line };
        replica.commit = Said::default();
        replica.applied = Said::default();
        replica.restore(last, event.line);
    }

    /// A server is something else, or the same in another term. Terms never go back (paper §5.1).
    fn became(&mut self, event: &Event, role: Role, term: u32) {
        let replica = self.replica(event.server);
        let before = replica.term;
        let is_one_life = !replica.has_restarted;
        replica.role = role;
        if term == 0 {
            return;
        }
        if term >= before.what {
            replica.term = Said { what: term, line: event.line };
        }
        self.check(Promise::NothingGoesBack);
        if term < before.what && is_one_life {
            let name = self.name(event.server);
            let text = format!("{name}'s term went back from {} to {term}.", before.what);
            self.accuse(event, Promise::NothingGoesBack, text, &[before.line]);
        }
    }

    fn replica(&mut self, server: Server) -> &mut Replica {
        &mut self.run.replicas[server.place()]
    }

    fn name(&self, server: Server) -> &str {
        &self.names[server.place()]
    }

    /// Counts that a promise was looked at.
    fn check(&mut self, promise: Promise) {
        self.counts[promise as usize].0 += 1;
    }

    /// A promise is broken at this event; the other lines prove it too.
    fn accuse(&mut self, event: &Event, promise: Promise, text: String, others: &[u32]) {
        self.accuse_of(finding(event, promise, text, others));
    }

    fn accuse_of(&mut self, finding: Finding) {
        self.counts[finding.promise as usize].1 += 1;
        if self.findings.len() < FINDINGS_KEPT {
            self.findings.push(finding);
        }
    }
}

/// A promise that is broken at an event; the other lines prove it too, but for 0.
fn finding(event: &Event, promise: Promise, text: String, others: &[u32]) -> Finding {
    let Event { line, at_us, .. } = *event;
    let mut proof: Vec<u32> = others.iter().copied().filter(|line| *line > 0).collect();
    proof.push(line);
    proof.sort_unstable();
    proof.dedup();
    Finding { promise, text, line, at_us, proof }
}
