//! Lists the checks that a message's receiver makes, phrased in the first person and in the
//! engine's order.
//!
//! Nothing is evaluated here. The [`Checked`] names the check that stopped the message, so earlier
//! checks passed and later ones were skipped.

use super::state::range;
use crate::features::inspector::paper::{Check, CheckState};
use raftbank_bank::base::{Endpoint, Index, Rule, Rules};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Packet};
use raftbank_raft::{AppendEntries, AppendOutcome, InstallSnapshot, Message, RequestVote};
use raftbank_sim::trace::Envelope;
use raftbank_why::{Checked, Handling, Response, commits_by_signed_block};

/// Returns the checks for a message; none if they are unknown or the paper has none for it.
pub(crate) fn of(rules: Rules, envelope: &Envelope, handling: &Handling) -> Vec<Check> {
    let Packet::Raft(message, _) = &*envelope.packet else { return Vec::new() };
    let is_unverified =
        matches!(handling.checked, Checked::Invalid(..)) && !rules.is_on(Rule::Verification);
    if is_unverified
        || matches!(handling.checked, Checked::Lying | Checked::Ignored | Checked::Unknown)
    {
        return Vec::new();
    }
    let mut list =
        CheckList { rules, from: envelope.from, handling, checks: Vec::new(), is_refused: false };
    match message {
        Message::RequestVote(request) => list.vote_request(request),
        Message::AppendEntries(append) => list.append_request(append),
        Message::InstallSnapshot(part) => list.snapshot_request(part),
        Message::RequestVoteReply(reply) => list.vote_result(reply.granted, reply.pre_vote),
        Message::AppendEntriesReply(reply) => list.append_result(reply.outcome),
        Message::InstallSnapshotReply(_) => list.snapshot_result(),
        Message::TimeoutNow(_) | Message::ReadIndex(_) | Message::ReadIndexReply(_) => {}
    }
    list.checks
}

/// Returns the fields that caused a message to be refused.
pub(crate) fn deciding_fields(checked: &Checked) -> &'static [&'static str] {
    match checked {
        Checked::StaleTerm(_) | Checked::NewerTerm => &["term"],
        Checked::AlreadyVoted(_) => &["candidateId"],
        Checked::LogIsNewer(_) => &["lastLogIndex", "lastLogTerm"],
        Checked::LogMismatch(_) => &["prevLogIndex", "prevLogTerm"],
        Checked::Invalid(..) => &["entries[]", "data[]"],
        _ => &[],
    }
}

/// The checks of one message, while they are being listed.
struct CheckList<'a> {
    rules: Rules,
    from: Endpoint,
    handling: &'a Handling,
    checks: Vec<Check>,
    is_refused: bool,
}

impl CheckList<'_> {
    /// Adds a step, marked as skipped if an earlier check stopped the message.
    fn step(&mut self, text: impl Into<String>, answer: impl Into<String>, detail: Option<String>) {
        let text = text.into();
        self.checks.push(if self.is_refused {
            Check { text, answer: "skipped".to_owned(), detail: None, state: CheckState::Skipped }
        } else {
            Check { text, answer: answer.into(), detail, state: CheckState::Passed }
        });
    }

    /// Adds a yes-or-no check. A `refusal` stops the message and gives the reason.
    fn ask(&mut self, text: impl Into<String>, refusal: Option<String>) {
        self.step(text, if refusal.is_some() { "No" } else { "Yes" }, None);
        if let Some(refusal) = refusal {
            self.decide(refusal);
            self.is_refused = true;
        }
    }

    /// Marks the last step as the deciding one, if the message got that far.
    fn decide(&mut self, detail: String) {
        if let Some(last) = self.checks.last_mut().filter(|check| check.state == CheckState::Passed)
        {
            last.state = CheckState::Deciding;
            last.detail = Some(
                last.detail.take().map_or(detail.clone(), |earlier| format!("{earlier} {detail}")),
            );
        }
    }

    /// Sets the detail of the last step, if the message passed it.
    fn explain(&mut self, detail: Option<String>) {
        if let Some(last) = self.checks.last_mut().filter(|check| check.state == CheckState::Passed)
        {
            last.detail = detail;
        }
    }

    /// Returns the first value that `read` finds among the facts: what the receiver reported while
    /// it handled the message.
    fn fact<T>(&self, read: impl Fn(&Fact) -> Option<T>) -> Option<T> {
        self.handling.facts.iter().find_map(read)
    }

    /// Adds a step whose answer is how far the message has moved the commit index.
    fn commit_step(&mut self, text: &str) {
        let committed =
            self.fact(|fact| if let Fact::Committed(index) = fact { Some(*index) } else { None });
        let answer = committed.map_or("no change".to_owned(), |index| format!("up to {index}"));
        self.step(text, answer, None);
    }

    /// Describes the receiver's move to a later term, if the message caused one.
    fn new_term(&self) -> Option<String> {
        let term =
            self.fact(|fact| if let Fact::EnteredTerm(term) = fact { Some(*term) } else { None })?;
        let follows =
            self.handling.facts.iter().any(|fact| matches!(fact, Fact::BecameFollower(..)));
        let role =
            if follows { " as a follower" } else { ". The rule to step down is switched off" };
        Some(format!("It is higher, so I move to term {term}{role}."))
    }

    /// Adds a check of a request. The inspector's headline has the reason if it `has_failed`.
    fn test(&mut self, text: impl Into<String>, has_failed: bool) {
        self.ask(text, has_failed.then(|| "So I refuse.".to_owned()));
    }

    /// Adds the first check for any request: its term must not be behind the receiver's (§5.1).
    fn request_term(&mut self) {
        let is_stale = matches!(self.handling.checked, Checked::StaleTerm(_));
        self.test(format!("Is {}'s term at least as high as mine?", self.from), is_stale);
        self.explain(self.new_term());
    }

    /// Adds the checks of RequestVote (Figure 2), and those that this bank adds to it.
    fn vote_request(&mut self, request: &RequestVote) {
        let (from, checked) = (self.from, &self.handling.checked);
        self.request_term();

        // A server that hears a leader refuses to vote, unless that leader asked for the election.
        // Without check-quorum, it refuses only a candidate that is no voter.
        let keeps_leader = matches!(checked, Checked::Leads | Checked::HearsLeader(_));
        if self.rules.is_on(Rule::CheckQuorum) && !request.transfer {
            let question = "Am I without a working leader? (Not in Figure 2: dissertation §4.2.3.)";
            self.test(question, keeps_leader);
        } else if keeps_leader {
            let question = format!(
                "Is {from} a voter, or am I without a working leader? (Not in Figure 2: §6.)"
            );
            self.test(question, true);
        }

        // A server has one vote in each term (§5.2). A pre-vote does not spend it.
        if !request.pre_vote {
            let question = format!("Is my vote in this term still free, or {from}'s already?");
            self.test(question, matches!(checked, Checked::AlreadyVoted(_)));
        }

        let question = format!("Is {from}'s log at least as up to date as mine?");
        if self.rules.is_on(Rule::ElectionRestriction) {
            self.test(question, matches!(checked, Checked::LogIsNewer(_)))
        } else {
            self.step(question, "not asked", Some("This rule is switched off.".to_owned()))
        }
        if *checked == Checked::Abstains {
            self.test("Do I have all entries that I saved? (Not in Figure 2.)", true);
        }
        if *checked == Checked::Accepted {
            let vote = if request.pre_vote { "would vote" } else { "vote" };
            self.decide(format!("So I {vote} for {from}."));
        }
    }

    /// Adds the five steps of AppendEntries (Figure 2), and the bank's own check of the blocks.
    fn append_request(&mut self, append: &AppendEntries<Block>) {
        let (index, term) = (append.prev_log.index, append.prev_log.term);
        let checked = &self.handling.checked;
        self.request_term();

        // This is the consistency check (§5.3).
        let differs = matches!(checked, Checked::LogMismatch(_));
        if index == Index::ZERO {
            self.test("Do our logs agree before index 1?", differs);
            self.explain(Some("All logs do.".to_owned()));
        } else if self.rules.is_on(Rule::AppendConsistency) {
            self.test(format!("Do I have a block {index} from term {term}?"), differs);
        } else {
            self.test(format!("Do I have any block {index}?"), differs);
            self.explain(Some("The rule that compares its term is switched off.".to_owned()));
        }
        if *checked == Checked::Accepted {
            self.decide("So I accept the message.".to_owned());
        }
        if self.rules.is_on(Rule::Verification) && !append.is_heartbeat() {
            self.verify("Are the new blocks valid? (Not in Figure 2: this bank's own check.)");
        }

        // The last three steps refuse nothing. Their answers are what the receiver did.
        let dropped =
            self.fact(|fact| if let Fact::Truncated(from) = fact { Some(*from) } else { None });
        let dropped = dropped.map_or("none".to_owned(), |from| format!("from {from}"));
        self.step("Drop my blocks from any conflict on.", dropped, None);
        let added = self.handling.facts.iter().filter_map(|fact| match fact {
            Fact::Appended(block) => Some(block.height().0),
            _ => None,
        });
        let ends = added.clone().min().zip(added.max());
        let added = ends.map_or("none".to_owned(), |(first, last)| range(first, last));
        self.step("Add the blocks I'm missing.", added, None);
        self.commit_step("Catch up on what is committed.");
    }

    fn verify(&mut self, question: &str) {
        self.test(question, matches!(self.handling.checked, Checked::Invalid(..)));
    }

    /// Adds the steps of InstallSnapshot (Figure 13).
    fn snapshot_request(&mut self, part: &InstallSnapshot) {
        self.request_term();
        if matches!(self.handling.checked, Checked::Invalid(..)) {
            self.verify("Is the snapshot valid? (Not in Figure 13: this bank's own check.)");
        }
        let is_installed =
            self.handling.facts.iter().any(|fact| matches!(fact, Fact::SnapshotInstalled { .. }));
        let received = match &self.handling.response {
            Some(Response::Sent(reply) | Response::Due(reply)) => match &*reply.packet {
                Packet::Raft(Message::InstallSnapshotReply(reply), _) => Some(reply.received),
                _ => None,
            },
            _ => None,
        };

        // A receiver that reports all bytes without installing them had the snapshot's last block.
        let has_it = !is_installed && received == Some(part.total);
        let last = part.last.index;
        let refusal = has_it.then(|| "I have it, so I keep my log.".to_owned());
        self.ask(format!("Do I still lack block {last} from term {}?", part.last.term), refusal);
        let bytes = received.unwrap_or_default();
        let waits = format!("I have {bytes} of {} bytes, and wait for more.", part.total);
        self.ask("Is the snapshot whole with this part?", (!is_installed).then_some(waits));
        if is_installed {
            self.decide("So I install it.".to_owned());
        }
        self.step("Replace my log and my balances with it.", format!("up to {last}"), None);
    }

    /// Adds the first two checks for any reply: its term, and whether the receiver still awaits it.
    fn result_term(&mut self, role: &str) {
        let refusal = match self.handling.checked {
            Checked::StaleTerm(own) => Some(format!("I am in term {own} already, so I ignore it.")),
            Checked::NewerTerm => self.new_term(),
            _ => None,
        };
        self.ask("Is its term the same as mine?", refusal);
        let is_late = self.handling.checked == Checked::NotWaiting;
        self.ask(format!("Am I still {role}?"), is_late.then(|| "So I ignore it.".to_owned()));
    }

    /// Adds a candidate's checks of a reply to its request for a vote or a pre-vote.
    fn vote_result(&mut self, is_granted: bool, is_pre_vote: bool) {
        self.result_term(if is_pre_vote { "asking for pre-votes" } else { "a candidate" });
        self.ask("Is it a yes?", (!is_granted).then(|| "So it does not count for me.".to_owned()));
        let won = self.handling.facts.iter().rev().find_map(|fact| match fact {
            Fact::BecameLeader(term) => Some(format!("So I lead term {term}.")),
            Fact::BecameCandidate(term) => Some(format!("So I start an election in term {term}.")),
            _ => None,
        });
        let refusal = won.is_none().then(|| "So I wait for more.".to_owned());
        self.ask("Do I have a majority now?", refusal);
        if let Some(won) = won {
            self.decide(won);
        }
    }

    /// Adds a leader's checks of a reply to AppendEntries.
    fn append_result(&mut self, outcome: AppendOutcome) {
        self.result_term("the leader");
        let refusal = match (outcome, self.handling.sends_from) {
            (AppendOutcome::Accepted { .. }, _) => None,
            (_, Some(next)) => Some(format!("So I go back, and send from nextIndex {next}.")),
            (_, None) => Some("I send no blocks in return right now.".to_owned()),
        };
        self.ask(format!("Did {} accept?", self.from), refusal);
        if let AppendOutcome::Accepted { match_index } = outcome {
            self.decide(format!("It says that its log matches mine up to index {match_index}."));
        }
        self.commit_more();
    }

    fn snapshot_result(&mut self) {
        self.result_term("the leader");
        if self.handling.checked == Checked::Accepted {
            self.decide(format!("So I note how much of the snapshot {} has.", self.from));
        }
        self.commit_more();
    }

    /// Adds the leader's last step after any reply: the commit rule (§5.4.2).
    fn commit_more(&mut self) {
        let has = if commits_by_signed_block(self.rules) { "has signed" } else { "has" };
        let text = if self.rules.is_on(Rule::CommitCurrentTerm) {
            format!("Commit up to the last block of my term that a majority {has}.")
        } else {
            format!("Commit what a majority {has}. The rule about terms is switched off.")
        };
        self.commit_step(&text);
    }
}
