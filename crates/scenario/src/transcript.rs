//! Summarizes a run as short lines of text, one for each significant event.
//!
//! The transcript covers requests and answers, elections, blocks that are mined, committed, dropped
//! or refused, crashes and restarts, and other faults such as partitions. It omits messages, votes
//! and disk writes, so that it stays the same when an engine change affects only such details.

use super::fault_text;
use raftbank_bank::audit::{Lie, Pair};
use raftbank_bank::bank::{Operation, Outcome, RequestId};
use raftbank_bank::base::{Index, Map, Membership, ServerId, Set, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use raftbank_sim::check::{Committed, Property, Violation};
use raftbank_sim::sim::World;
use raftbank_sim::trace::{Envelope, Event, EventKind};
use std::fmt;

/// The lines that have not been taken yet, and the state needed to write later ones.
#[derive(Clone, Debug, Default)]
pub(super) struct Transcript {
    lines: Vec<Line>,
    /// The last index of each server's log.
    ends: Map<ServerId, Index>,
    /// The servers whose last role was leader or candidate.
    candidates: Set<ServerId>,
    /// Former leaders, former candidates and restarted servers. The next leader that they follow
    /// gets a line.
    awaiting_leader: Set<ServerId>,
    /// The index of the last block whose commit was reported.
    committed: Index,
    /// The last server that knew of a later commit than that.
    committer: Option<ServerId>,
    /// The term of each server whose last role was leader.
    leaders: Map<ServerId, Term>,
    is_partitioned: bool,
    /// The violated invariants that were reported.
    broken: Set<Property>,
    /// The proved lies that were reported: the liar, and the kind of contradiction that it signed.
    proved: Set<(ServerId, Pair)>,
    /// The refusals that were reported, as (refuser, sender, index). The leader keeps resending a
    /// block that fails verification, and only the first refusal gets a line.
    refused: Set<(ServerId, ServerId, Index)>,
    /// The last membership that was reported.
    membership: Option<Membership>,
}

#[derive(Clone, Debug)]
enum Line {
    Text(String),
    /// A server started one or more elections.
    Election {
        server: ServerId,
        first: Term,
        last: Term,
        times: u64,
    },
    /// A client resent a request one or more times.
    Retry {
        id: RequestId,
        to: Vec<ServerId>,
    },
    /// A server mined a block, which was not committed before anything else got a line.
    Mined {
        server: ServerId,
        block: Block,
    },
    /// A server committed one of the blocks just above, whose content need not be repeated.
    Committed {
        server: ServerId,
        height: Index,
    },
}

impl Transcript {
    /// Processes the next event.
    pub(super) fn observe(&mut self, event: &Event, world: &World) {
        match &event.kind {
            EventKind::Client(_, event) => self.observe_client(event),
            EventKind::Server(server, Fact::Recovered { term, snapshot, blocks, .. }) => {
                let base = snapshot.as_ref().map_or(0, |checkpoint| checkpoint.height().0);
                let end = base + blocks.len() as u64;
                self.ends.insert(*server, Index(end));
                // Every server recovers when the run starts, which is not worth a line.
                if event.at > Time::ZERO {
                    self.awaiting_leader.insert(*server);
                    let after = match base {
                        0 => String::new(),
                        _ => format!(", snapshot {base}"),
                    };
                    self.add(format!("{server} recovers: term {term}, log {end}{after}"));
                }
            }
            EventKind::Server(server, fact) => self.observe_server(*server, fact),
            EventKind::Crashed { server, kept, lost } => {
                self.candidates.remove(server);
                self.leaders.remove(server);
                self.add(match (kept.len(), *lost) {
                    (0, 0) => format!("{server} crashes"),
                    (kept, lost) => {
                        format!("{server} crashes in a sync: {kept} of {} writes kept", kept + lost)
                    }
                });
            }
            EventKind::Stopped(server, reason) => {
                self.candidates.remove(server);
                self.leaders.remove(server);
                self.add(format!("{server} stops: {reason}"));
            }
            EventKind::Tampered(Envelope { from, to, .. }) => {
                self.add(format!("a block is tampered with in flight from {from} to {to}"));
            }
            EventKind::Acted(action) => {
                let text = fault_text::describe(action, world, self.is_partitioned);
                self.lines.extend(text.map(Line::Text));
                self.is_partitioned = world.channel().groups().is_some();
            }
            EventKind::Sent(_)
            | EventKind::Duplicated(_)
            | EventKind::Arrived(_)
            | EventKind::Dropped(..)
            | EventKind::Timer(_)
            | EventKind::Persisted(..) => {}
        }
    }

    /// Reports the commits that no server has applied yet, as happens with a slow disk.
    pub(super) fn follow(&mut self, committed: &Committed) {
        let Some(server) = self.committer else { return };
        for height in self.committed.0 + 1..=committed.height().0 {
            committed.block(Index(height)).inspect(|block| self.commits(server, block));
        }
    }

    /// Returns the lines since the last call.
    pub(super) fn take(&mut self) -> Vec<String> {
        let text = |line| match line {
            Line::Text(text) => text,
            other => other.to_string(),
        };
        std::mem::take(&mut self.lines).into_iter().map(text).collect()
    }

    /// Adds a line of text.
    pub(super) fn add(&mut self, line: String) {
        self.lines.push(Line::Text(line));
    }

    /// Reports a violated invariant, unless it was reported before.
    pub(super) fn broken(&mut self, violation: &Violation) {
        if self.broken.insert(violation.property) {
            self.add(format!("BROKEN: {}: {}", violation.property, violation.text));
        }
    }

    /// Reports a proved lie, unless it was reported before.
    pub(super) fn proved(&mut self, lie: &Lie) {
        if self.proved.insert((lie.liar, lie.pair)) {
            self.add(format!("PROVED: {lie}"));
        }
    }

    fn observe_client(&mut self, event: &client::Event) {
        match event {
            client::Event::Submitted { request, to } => {
                let id = request.id;
                self.add(match request.operation {
                    Operation::Transfer { to: payee, amount } => {
                        format!("{id} → {to}: pays {payee} {amount}")
                    }
                    Operation::Balance => format!("{id} → {to}: asks for the balance"),
                });
            }
            client::Event::Resent { id, to, .. } => self.resent(*id, *to),
            client::Event::Busy { id, from, .. } => self.add(format!("{id} ← {from}: busy")),
            client::Event::Answered { id, from, verdict, .. } => {
                self.add(format!("{id} ← {from}: {verdict}"));
            }
            client::Event::Ignored { .. } => {}
        }
    }

    fn observe_server(&mut self, server: ServerId, fact: &Fact) {
        match fact {
            Fact::BecameCandidate(term) => self.started_election(server, *term),
            Fact::BecameLeader(term) => self.leads(server, *term),
            Fact::BecameFollower(term, leader) => self.follows(server, *term, *leader),
            Fact::Mined { block, .. } => {
                let block = block.clone();
                self.lines.push(Line::Mined { server, block });
            }
            Fact::MiningDropped { height, .. } => {
                self.add(format!("{server} gives up mining block {height}"));
            }
            Fact::Truncated(from) => self.drops(server, *from),
            Fact::Appended(block) => {
                // Once the server has accepted a block, its next refusal is news again.
                self.refused.retain(|(refuser, _, _)| *refuser != server);
                self.ends.insert(server, block.height());
            }
            Fact::BlockRefused { from, height, why } => {
                if self.refused.insert((server, *from, *height)) {
                    self.add(format!("{server} refuses block {height} from {from}: {why}"));
                }
            }
            Fact::SnapshotTaken(checkpoint) => {
                self.add(format!("{server} takes a snapshot at index {}", checkpoint.height()));
            }
            Fact::SnapshotInstalled { from, checkpoint } => {
                let height = checkpoint.height();
                let end = self.ends.entry(server).or_default();
                *end = height.max(*end);
                self.add(format!("{server} installs the snapshot at index {height} from {from}"));
            }
            Fact::SnapshotRefused { from, height, why } => {
                let snapshot = format!("the snapshot at index {height} from {from}");
                self.add(format!("{server} refuses {snapshot}: {why}"));
            }
            Fact::TransferBegan(to) => {
                self.add(format!("{server} transfers leadership to {to}"));
            }
            Fact::TransferGivenUp(to) => {
                self.add(format!("{server} stays leader: {to} has not taken over"));
            }
            Fact::MembershipChanged(membership) => {
                if self.membership.as_ref() != Some(membership) {
                    self.add(format!("{server} adopts the membership {membership}"));
                    self.membership = Some(membership.clone());
                }
            }
            Fact::Committed(height) if *height > self.committed => self.committer = Some(server),
            Fact::Applied { block, .. } => self.commits(server, block),
            Fact::Recovered { .. }
            | Fact::BecamePreCandidate(_)
            | Fact::EnteredTerm(_)
            | Fact::Voted(..)
            | Fact::MiningBegan { .. }
            | Fact::Committed(_)
            | Fact::Queued(_)
            | Fact::Relayed(..)
            | Fact::Held(_)
            | Fact::Replied(_) => {}
        }
    }

    /// Reports the start of an election. Consecutive elections of one server share a line, as do
    /// the retries of one request.
    fn started_election(&mut self, server: ServerId, term: Term) {
        self.candidates.insert(server);
        for line in self.repetitions() {
            if let Line::Election { server: candidate, last, times, .. } = line
                && *candidate == server
            {
                *last = term;
                *times += 1;
                return;
            }
        }
        self.lines.push(Line::Election { server, first: term, last: term, times: 1 });
    }

    fn resent(&mut self, request: RequestId, target: ServerId) {
        for line in self.repetitions() {
            if let Line::Retry { id, to } = line
                && *id == request
            {
                to.push(target);
                return;
            }
        }
        self.lines.push(Line::Retry { id: request, to: vec![target] });
    }

    /// Iterates backwards over the trailing lines that a repetition can be merged into.
    fn repetitions(&mut self) -> impl Iterator<Item = &mut Line> {
        let repeats = |line: &&mut Line| matches!(line, Line::Election { .. } | Line::Retry { .. });
        self.lines.iter_mut().rev().take_while(repeats)
    }

    /// Reports a new leader. This replaces the line for its election, if it won at the first try.
    fn leads(&mut self, server: ServerId, term: Term) {
        self.candidates.insert(server);
        self.leaders.insert(server, term);
        self.awaiting_leader.remove(&server);
        let is_single_election = |line: &Line| match line {
            Line::Election { server: candidate, times, .. } => *candidate == server && *times == 1,
            Line::Text(_) | Line::Retry { .. } | Line::Mined { .. } | Line::Committed { .. } => {
                false
            }
        };
        if self.lines.last().is_some_and(is_single_election) {
            self.lines.pop();
        }
        self.add(format!("{server} leads term {term}"));
    }

    /// Reports whom a server follows, if it has led, campaigned or restarted since it last
    /// followed. A line for every follower would bury the election.
    fn follows(&mut self, server: ServerId, term: Term, leader: Option<ServerId>) {
        // A leader that keeps its term was not deposed, so no other line would say that it has gone.
        if self.leaders.remove(&server) == Some(term) {
            self.add(format!("{server} steps down in term {term}"));
        }
        let was_candidate = self.candidates.remove(&server);
        match leader {
            Some(leader) if self.awaiting_leader.remove(&server) || was_candidate => {
                self.add(format!("{server} follows {leader} in term {term}"));
            }
            Some(_) => {}
            None if was_candidate => {
                self.awaiting_leader.insert(server);
            }
            None => {}
        }
    }

    fn drops(&mut self, server: ServerId, from: Index) {
        let end = self.ends.get(&server).copied().unwrap_or(from);
        self.add(if end <= from {
            format!("{server} drops block {from}")
        } else {
            format!("{server} drops blocks {from} to {end}")
        });
        self.ends.insert(server, from.previous().unwrap_or_default());
    }

    /// Reports a commit, for the first server that knows of it.
    fn commits(&mut self, server: ServerId, applied: &Block) {
        if applied.height() <= self.committed {
            return;
        }
        self.committed = applied.height();
        let is_its_line = |line: &Line| match line {
            Line::Mined { block, .. } => block.hash() == applied.hash(),
            _ => false,
        };

        // The mining line reports the commit too, unless another line stands between the two.
        if let Some(Line::Mined { server: miner, .. }) = self.lines.pop_if(|line| is_its_line(line))
        {
            let by = if miner == server { String::new() } else { format!(" by {server}") };
            return self.add(format!("{miner} mines {}, committed{by}", Content(applied)));
        }
        let is_of_block =
            |line: &&Line| matches!(line, Line::Mined { .. } | Line::Committed { .. });
        if self.lines.iter().rev().take_while(is_of_block).any(is_its_line) {
            self.lines.push(Line::Committed { server, height: applied.height() });
        } else {
            self.add(format!("{server} commits {}", Content(applied)));
        }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Election { server, first, times: 1, .. } => {
                write!(f, "{server} starts an election in term {first}")
            }
            Self::Election { server, first, last, times } => {
                write!(f, "{server} starts {times} elections, in terms {first} to {last}")
            }
            Self::Retry { id, to } => {
                let to: Vec<String> = to.iter().map(ToString::to_string).collect();
                write!(f, "{id} → {}: again", to.join(", "))
            }
            Self::Committed { server, height } => write!(f, "{server} commits block {height}"),
            Self::Mined { server, block } => {
                write!(f, "{server} mines {}, not committed", Content(block))
            }
        }
    }
}

/// Formats a block as `block 2 [Alice→Bob 4; Bob→Carol 9 refused]`. A term's opening block is
/// empty.
struct Content<'a>(&'a Block);

impl fmt::Display for Content<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "block {} [", self.0.height())?;
        for (position, (transaction, outcome)) in self.0.receipts().enumerate() {
            f.write_str(if position == 0 { "" } else { "; " })?;
            let payer = transaction.id.client;
            write!(f, "{payer}→{} {}", transaction.to, transaction.amount)?;
            if let Outcome::Refused(_) = outcome {
                f.write_str(" refused")?;
            }
        }
        f.write_str("]")
    }
}
