//! Checks the election invariants: one vote per server and term, one leader per term (Election
//! Safety), and no vote for a candidate whose log is behind.
//!
//! A violation's `Basis` says what it assumes. `prescan` holds the facts that a first pass
//! collected from all of the cluster's events. A term of 0 is unknown.

use super::{Basis, Bug, Checkers, Run, finding};
use crate::context::{Context, Detail, Format, Servers};
use crate::event::{Event, EventKind, Position, Server};
use crate::property::Property;
use crate::read::time::{SECOND_US, Timestamp};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of current-term entries skipped to find where a voter's log ended when it
/// voted.
const STEPS_BACK: usize = 64;

/// Benign explanations that downgrade a finding to a suspicion.
const SEPARATE: Basis = Basis::Doubtful("one of them was the only voter of a cluster of its own");

const UNSENT: Basis =
    Basis::Doubtful("it may have crashed before it saved and sent the first vote");
const UNSAVED: Basis =
    Basis::Doubtful("it may have lost its last entry in a crash before it used it");
const COPY: Basis = Basis::Doubtful("both lines have the same time, so one file may be a copy");
const UNRELATED: Basis =
    Basis::Doubtful("no common server was recognised, so they may belong to two clusters");

/// The elections of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    /// The first vote of each server in each term.
    votes: BTreeMap<(u32, Server), Vote>,
    /// The double votes in each term.
    double_votes: BTreeMap<u32, Vec<DoubleVote>>,
    /// The leader of each term: the first server that announced a win or sent entries in it.
    leaders: BTreeMap<u32, Leader>,
    /// Further servers that acted as leader in a term that already had one.
    rivals: BTreeSet<(u32, Server)>,
    /// The pairs of leaders already reported for a term, lower number first.
    reported: BTreeSet<(u32, [Server; 2])>,
    /// The first vote for a log less up to date than the voter's, by term and candidate.
    outdated_votes: BTreeMap<(u32, Server), (Server, u32)>,
}

#[derive(Clone, Copy, Debug)]
struct Vote {
    candidate: Server,
    line: u32,
    /// The voter's start count when it voted.
    incarnation: u32,
}

/// Two votes of one server for different candidates in the same term.
#[derive(Clone, Copy, Debug)]
struct DoubleVote {
    voter: Server,
    first: Vote,
    second: Vote,
}

#[derive(Clone, Copy, Debug)]
struct Leader {
    server: Server,
    line: u32,
    /// Whether a line shows its election. Otherwise it only sent entries.
    is_elected: bool,
    /// Whether it was the only voter of its configuration.
    is_sole_voter: bool,
    /// The time of its win, kept if its name may be only a file name, to detect copied files.
    time: Option<Timestamp>,
}

impl Elections {
    /// Returns a double vote for `one` and `other` in this term.
    fn double_vote(&self, term: u32, one: Server, other: Server) -> Option<DoubleVote> {
        let both = |double_vote: &&DoubleVote| double_vote.candidates() == pair(one, other);
        // A third server's double vote is a better explanation than a leader's own.
        let double_votes = self.double_votes.get(&term)?.iter().filter(both);
        double_votes.min_by_key(|double_vote| [one, other].contains(&double_vote.voter)).copied()
    }

    /// Returns the lines of second votes that produced two leaders. The two-leaders finding already
    /// covers them.
    pub(super) fn explained_votes(&self) -> BTreeSet<u32> {
        let mut lines = BTreeSet::new();
        for (term, double_votes) in &self.double_votes {
            for double_vote in double_votes {
                if self.reported.contains(&(*term, double_vote.candidates())) {
                    lines.insert(double_vote.second.line);
                }
            }
        }
        lines
    }
}

impl Checkers {
    /// Records a vote, and checks that the voter has only one in the term (Raft paper, §5.2).
    pub(super) fn voted(
        &mut self,
        event: &Event,
        context: &Context,
        voter: Server,
        candidate: Server,
        term: u32,
    ) {
        if term == 0 {
            return;
        }

        // A voter's first vote in a term binds it. Its *incarnation* counts its starts.
        let incarnation = self.replica(voter).start_count;
        let vote = Vote { candidate, line: event.line, incarnation };
        let first = *self.run.elections.votes.entry((term, voter)).or_insert(vote);
        self.check(Property::OneVote);
        if first.candidate == candidate {
            return;
        }

        // This vote differs from the first. Rule out the two harmless explanations.
        let was_candidate = first.candidate == voter || candidate == voter;
        let is_same_process = first.incarnation == incarnation;
        if was_candidate && is_same_process && self.replica(voter).restarted.is_some() {
            // The candidacy may have been printed by the server's killed predecessor.
            return;
        }
        let has_led =
            self.run.elections.leaders.get(&term).is_some_and(|leader| leader.server == voter);
        if is_inferred(event, context) && first.candidate == voter && !is_same_process && !has_led {
            // A candidate may ask for votes before it saves its own, which counts only if it wins.
            self.run.elections.votes.insert((term, voter), vote);
            return;
        }

        // Report each double vote once.
        let double_votes = self.run.elections.double_votes.entry(term).or_default();
        let is_known =
            |known: &DoubleVote| known.voter == voter && known.second.candidate == candidate;
        if double_votes.iter().any(is_known) {
            return;
        }
        let double_vote = DoubleVote { voter, first, second: vote };
        double_votes.push(double_vote);

        // Some libraries print a vote before they save it, so a crash may have undone it unsent.
        let is_received =
            |vote: Vote| self.run.prescan.received.contains(&(term, voter, vote.candidate));
        let may_be_unsent = context.format.prints_before_saving()
            && !(is_received(first) && is_received(vote))
            && !self.run.replicas[voter.index()].began_empty;
        let basis = if may_be_unsent { UNSENT } else { Basis::Stated };
        let [voter, one, other] =
            [voter, first.candidate, candidate].map(|server| self.name(server));
        let mut text = format!("{voter} voted for both {one} and {other} in term {term}.");
        if double_vote.is_forgotten() {
            text.push_str(" It forgot its first vote when it restarted.");
        }
        let finding = finding(event, Property::OneVote, text, &[first.line]);
        self.report(finding.caused_by(double_vote.cause()), basis);
    }

    /// Records a leader, announced by itself or by another server, and checks that the term has no
    /// other (Raft paper, §5.2).
    pub(super) fn elected(&mut self, event: &Event, context: &Context, server: Server, term: u32) {
        if term == 0 {
            return;
        }
        self.check(Property::OneLeader);
        let is_sole_voter = self.replica(server).is_sole_voter;
        // HashiCorp's lines may not name their server, so a copied file looks like a second one.
        // Only a time with a fraction of a second is precise enough to show that.
        let time = context.time.filter(|time| {
            context.format == Format::HashiCorp && !time.us.is_multiple_of(SECOND_US)
        });
        let leader = Leader { server, line: event.line, is_elected: true, is_sole_voter, time };
        let Run { elections, prescan, .. } = &mut self.run;

        // The term's first leader may be named again. Prefer a line that is no guess as the
        // evidence.
        let known = elections.leaders.entry(term).or_insert(leader);
        if known.server == server {
            let is_better =
                !prescan.guesses.contains(&event.line) && prescan.guesses.contains(&known.line);
            known.line = if is_better { event.line } else { known.line };
            known.is_elected = true;
            return;
        }

        // This is a second leader. Report each pair once.
        let first = *known;
        let pair = pair(first.server, server);
        elections.rivals.insert((term, server));
        if elections.reported.contains(&(term, pair)) {
            return;
        }
        let names = (self.name(first.server), self.name(server));
        if !first.is_elected {
            let text = format!("{} sent entries in term {term}, which {} led.", names.0, names.1);
            let finding = finding(event, Property::OneLeader, text, &[first.line]);
            self.report(finding.caused_by(Bug::DidNotStepDown), Basis::Stated);
            return;
        }

        // Add the cause if the log shows it: a double vote, or a win without a majority.
        let mut text = format!("{} and {} both led term {term}.", names.0, names.1);
        let mut proof = vec![first.line];
        let is_guess = |vote: Vote| self.run.prescan.guesses.contains(&vote.line);
        let cause = if let Some(double_vote) =
            self.run.elections.double_vote(term, first.server, server)
            && !is_guess(double_vote.first)
            && !is_guess(double_vote.second)
        {
            text.push_str(&self.describe(&double_vote));
            proof.extend([double_vote.first.line, double_vote.second.line]);
            Some(double_vote.cause())
        } else if let Some(minority) = self.minority(term, [first.server, server]) {
            text.push_str(&minority);
            Some(Bug::LedWithoutMajority)
        } else {
            None
        };

        // It is only a suspicion if the lines may be copies, or come from two clusters.
        let [one, other] =
            [first.server, server].map(|leader| self.run.prescan.contacts[leader.index()]);
        let are_unrelated =
            one.len() > 1 && other.len() > 1 && !one.iter().any(|server| other.contains(server));
        let basis = if time.is_some() && time == first.time {
            COPY
        } else if first.is_sole_voter || is_sole_voter {
            SEPARATE
        } else if are_unrelated && self.run.is_production {
            UNRELATED
        } else {
            Basis::Stated
        };
        let finding = finding(event, Property::OneLeader, text, &proof).caused_by(cause);
        if self.report(finding, basis) || basis == COPY {
            self.run.elections.reported.insert((term, pair));
        }
    }

    /// Checks a server that sends entries or a heartbeat, and so acts as the leader of `term`.
    pub(super) fn sent_entries(&mut self, event: &Event, term: u32) {
        // A server that knows of a later term may be printing the entries' term.
        if term == 0 || term < self.replica(event.server).term.value {
            return;
        }
        // A server that has never left term 0 cannot lead, so this line is from an earlier test.
        let replica = &self.run.replicas[event.server.index()];
        if replica.began_empty && replica.term.value == 0 && self.run.prescan.prints_followers {
            return;
        }

        // The sender counts as the term's leader, unless the term already has another.
        let sender = Leader {
            server: event.server,
            line: event.line,
            is_elected: false,
            is_sole_voter: false,
            time: None,
        };
        let elections = &mut self.run.elections;
        let first = *elections.leaders.entry(term).or_insert(sender);
        if first.server == sender.server || !elections.rivals.insert((term, sender.server)) {
            return;
        }
        let mut earlier = elections.leaders.range(..term);
        let led = earlier.rfind(|(_, leader)| leader.server == event.server).map(|(term, _)| *term);
        let (sender, leader) = (self.name(sender.server), self.name(first.server));
        let mut text = if first.is_elected {
            format!("{sender} sent entries in term {term}, which {leader} led.")
        } else {
            format!(
                "{leader} and {sender} both sent entries in term {term}, which only its leader \
                 may do."
            )
        };
        if let Some(led) = led {
            text.push_str(&format!(" {sender} had led term {led}."));
        }
        let finding = finding(event, Property::OneLeader, text, &[first.line]);
        self.report(finding.caused_by(Bug::DidNotStepDown), Basis::Stated);
    }

    fn describe(&self, double_vote: &DoubleVote) -> String {
        let voter = self.name(double_vote.voter);
        if double_vote.is_forgotten() {
            format!(" {voter} forgot its vote when it restarted, and voted twice.")
        } else {
            format!(" {voter} voted for both.")
        }
    }

    /// Returns an explanatory sentence if one of `leaders` won without a majority, provided that
    /// the log shows votes.
    pub(super) fn minority(&self, term: u32, leaders: [Server; 2]) -> Option<String> {
        let counts = leaders.map(|leader| self.voters(leader, term).len());
        let servers = self.run.size?;
        let (leader, votes) = leaders.into_iter().zip(counts).min_by_key(|(_, votes)| *votes)?;
        // The leader may have counted late replies from an earlier election.
        let late = self.late_votes(leader, term).filter(|(_, all)| all * 2 > servers);
        let shows_votes = late.is_some() || counts.iter().any(|votes| *votes > 0);
        // Add the leader's vote for itself, which is not logged.
        if (votes + 1) * 2 > servers || !shows_votes {
            return None;
        }
        let name = self.name(leader);
        let text = format!(
            " The recognised lines give {name} {} of {servers} votes, which is not a majority.",
            votes + 1
        );
        let late = late.map(|(term, all)| format!(" With those of term {term} it had {all}."));
        Some(text + &late.unwrap_or_default())
    }

    /// Returns the last earlier term in which `leader` got votes, and its number of voters over
    /// both terms.
    fn late_votes(&self, leader: Server, term: u32) -> Option<(u32, usize)> {
        let earlier = self.run.prescan.voters.range((leader, 0)..(leader, term)).next_back();
        let ((_, earlier), voters) = earlier?;
        let both: Servers = voters.iter().chain(self.voters(leader, term).iter()).collect();
        Some((*earlier, both.len() + 1))
    }

    fn voters(&self, candidate: Server, term: u32) -> Servers {
        self.run.prescan.voters.get(&(candidate, term)).copied().unwrap_or_default()
    }

    /// Returns the end of a candidate's log when it asked for votes, and the line that shows it.
    pub(super) fn candidates_end(&self, candidate: Server, term: u32) -> Option<(Position, u32)> {
        let (mut last, line) = *self.run.prescan.asked.get(&(term, candidate))?;
        // Apply the shift that makes indexes begin at 1, except to an empty log.
        last.index += if last.term > 0 { self.run.index_shift } else { 0 };
        Some((last, line))
    }

    /// Returns a server that voted for `leader` despite having a more up-to-date log, and the
    /// vote's line.
    pub(super) fn outdated_voter(&self, leader: Server, term: u32) -> Option<(&str, u32)> {
        let (voter, line) = self.run.elections.outdated_votes.get(&(term, leader))?;
        Some((self.name(*voter), *line))
    }

    /// Checks that a voter's log is not more up to date than the candidate's (Raft paper, §5.4.1).
    pub(super) fn compare_logs(
        &mut self,
        event: &Event,
        context: &Context,
        candidate: Server,
        term: u32,
    ) {
        let Some((asked, _)) = self.candidates_end(candidate, term) else { return };
        let prints_replication = self.run.prescan.prints_replication;
        let voter = self.replica(event.server);

        // Find where the voter's log ended: as its line states, or else from the entries that it
        // stored.
        let (own, stored, basis) = match context.detail {
            Some(Detail::LogEnd(own)) => (own, 0, Basis::Stated),
            // The vote may be printed late, so entries from later leaders, or from the candidate as
            // leader, do not count.
            _ if voter.latest_term > term => return,
            _ => {
                let Some(own) = voter.log.last_before(term, STEPS_BACK) else { return };
                // If the log shows no starts, a crash may have lost entries that the voter never
                // sent or acknowledged.
                let may_be_lost =
                    prints_replication && voter.start_count == 0 && voter.log.last_used() <= asked;
                let basis = if may_be_lost { UNSAVED } else { Basis::WholeLog };
                (own, voter.log.get(own.index).map_or(0, |entry| entry.line), basis)
            }
        };
        self.check(Property::CompleteLogWins);
        if own <= asked {
            return;
        }

        // Remember the vote, because it would explain a leader without a committed entry.
        let outdated_votes = &mut self.run.elections.outdated_votes;
        outdated_votes.entry((term, candidate)).or_insert((event.server, event.line));
        let (voter, candidate) = (self.name(event.server), self.name(candidate));
        let end = |position: Position| match position.index {
            0 => "was empty".to_owned(),
            index => format!("ended at entry {} of term {}", self.printed(index), position.term),
        };
        let start = format!("{voter} voted for {candidate} in term {term}, whose log");
        let offered = end(asked);
        let text = if is_inferred(event, context) {
            format!(
                "{start} {offered}, although {voter} had acknowledged or sent entry {} of term {}. \
                 It did not compare the logs, or it had lost that entry.",
                self.printed(own.index),
                own.term,
            )
        } else {
            format!("{start} was less up to date: it {offered}, while {voter}'s own {}.", end(own))
        };
        self.report(finding(event, Property::CompleteLogWins, text, &[stored]), basis);
    }
}

/// Whether `raftbank test` inferred the event from network traffic, without seeing the server's
/// disk. Such messages are numbered.
fn is_inferred(event: &Event, context: &Context) -> bool {
    context.format == Format::Own
        && matches!(event.kind, EventKind::Sent(message) if message.id > 0)
}

/// Returns two servers with the lower number first, so that equal pairs compare equal.
fn pair(one: Server, other: Server) -> [Server; 2] {
    [one.min(other), one.max(other)]
}

impl DoubleVote {
    fn candidates(&self) -> [Server; 2] {
        pair(self.first.candidate, self.second.candidate)
    }

    fn cause(&self) -> Bug {
        if self.is_forgotten() { Bug::ForgotVote } else { Bug::VotedTwice }
    }

    /// Whether the voter restarted between its two votes.
    fn is_forgotten(&self) -> bool {
        self.first.incarnation != self.second.incarnation
    }
}
