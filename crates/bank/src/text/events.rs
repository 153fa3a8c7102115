//! Formats the events of servers and clients, as sentences without their subject.

use crate::bank::{Invalid, Operation, Refusal, Reply, Request, Verdict, refusals};
use crate::base::Term;
use crate::client;
use crate::server::{Checkpoint, Fact};
use raftbank_text::time::seconds;
use raftbank_text::{count, list_or_nobody, thousands};
use std::fmt;

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&describe_fact(self))
    }
}

impl fmt::Display for client::Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&describe_client_event(self))
    }
}

fn describe_fact(fact: &Fact) -> String {
    match fact {
        Fact::Recovered { term: Term(0), blocks, .. } if blocks.is_empty() => {
            "started with an empty disk".to_owned()
        }
        Fact::Recovered { term, snapshot, blocks, .. } => {
            let snapshot =
                snapshot.iter().map(|checkpoint| format!("{} and ", snapshot_of(checkpoint)));
            let (snapshot, blocks) = (snapshot.collect::<String>(), count(blocks.len(), "block"));
            format!("restarted from disk in term {term} with {snapshot}{blocks}")
        }
        Fact::EnteredTerm(term) => format!("moved to term {term}"),
        Fact::BecameFollower(term, Some(leader)) => format!("follows {leader} in term {term}"),
        Fact::BecameFollower(term, None) => {
            format!("became a follower in term {term} and knows no leader")
        }
        Fact::BecamePreCandidate(_) => "asks if it could win an election (pre-vote)".to_owned(),
        Fact::BecameCandidate(term) => format!("asks for votes in term {term}"),
        Fact::BecameLeader(term) => format!("leads term {term}"),
        Fact::Voted(term, candidate) => format!("voted for {candidate} in term {term}"),
        Fact::MiningBegan { height, transactions } => {
            format!("started mining block {height} with {}", count(*transactions, "payment"))
        }
        Fact::Mined { block, attempts } => {
            format!("mined block {} after {}", block.height(), hashes(*attempts))
        }
        Fact::MiningDropped { height, attempts } => {
            format!("stopped mining block {height} after {}", hashes(*attempts))
        }
        Fact::Truncated(from) => format!("dropped block {from} and everything after it"),
        Fact::Appended(block) => format!("added block {} to its log", block.height()),
        Fact::BlockRefused { from, height, why } => {
            format!("refused block {height} from {from}: {why}")
        }
        Fact::SnapshotTaken(checkpoint) => format!("took {}", snapshot_of(checkpoint)),
        Fact::SnapshotInstalled { from, checkpoint } => {
            format!("loaded {from}’s snapshot up to block {}", checkpoint.block.height())
        }
        Fact::SnapshotRefused { from, height, why } => {
            format!("refused {from}’s snapshot up to block {height}: {why}")
        }
        Fact::MembershipChanged(members) => {
            let members: Vec<String> = members.all().map(|id| id.to_string()).collect();
            format!("now counts {} as members", list_or_nobody(members))
        }
        Fact::TransferBegan(to) => format!("transfers leadership to {to}"),
        Fact::TransferGivenUp(to) => {
            format!("stays leader, because the transfer to {to} timed out")
        }
        Fact::Committed(height) => format!("knows that block {height} is committed"),
        Fact::Applied { block, balances } => {
            let balances: Vec<_> =
                balances.iter().map(|(who, has)| format!("{who} {has}")).collect();
            let refusals = block.receipts().filter_map(|(transaction, outcome)| {
                Some(format!("; {} is refused: {}", transaction.id, refusals::of_outcome(outcome)?))
            });
            let refusals: String = refusals.collect();
            format!("applied block {}: {}{refusals}", block.height(), balances.join(", "))
        }
        Fact::Queued(request) => format!("queued {}", request.id),
        Fact::Relayed(request, leader) => format!("forwarded {request} to {leader}"),
        Fact::Held(request) => format!("keeps {request} until there is a leader"),
        Fact::Replied(Reply { id, verdict }) => {
            format!("told {}: {}", id.client, answer(id.seq, verdict, &id.client.to_string()))
        }
    }
}

fn hashes(attempts: u64) -> String {
    if attempts == 1 { "1 hash".to_owned() } else { format!("{} hashes", thousands(attempts)) }
}

fn snapshot_of(checkpoint: &Checkpoint) -> String {
    format!("a snapshot up to block {}", checkpoint.block.height())
}

fn describe_client_event(client_event: &client::Event) -> String {
    match client_event {
        client::Event::Submitted { request: Request { id, operation, .. }, to: server } => {
            match operation {
                Operation::Transfer { to, amount } => {
                    format!("asked {server} to pay {to} {amount} (#{})", id.seq)
                }
                Operation::Balance => format!("asked {server} for the balance (#{})", id.seq),
            }
        }
        client::Event::Resent { id, attempt, to } => {
            format!("asked again, this time {to} (#{}, attempt {attempt})", id.seq)
        }
        client::Event::Busy { id, from, resend_at } => {
            let at = seconds(resend_at.0, 3);
            format!("found {from} too busy for #{}, and asks again at {at}", id.seq)
        }
        client::Event::Answered { id, from, verdict, attempts } => {
            let after =
                if *attempts > 1 { format!(" after {attempts} attempts") } else { String::new() };
            format!("got a reply from {from}{after}: {}", answer(id.seq, verdict, "the account"))
        }
        client::Event::Ignored { id, from, reason } => {
            format!("ignored a reply to #{} from {from}: {reason}", id.seq)
        }
    }
}

/// Describes the reply to request `seq`. `payer` names the account if funds were insufficient.
fn answer(seq: u64, verdict: &Verdict, payer: &str) -> String {
    let refusal =
        refusals::of_verdict(*verdict).map_or_default(|reason| format!("refused: {reason}"));
    match verdict {
        Verdict::Committed { height } => format!("#{seq} is committed in block {height}"),
        Verdict::Refused { height, refusal: Refusal::InsufficientFunds { balance } } => {
            format!("#{seq} is {refusal} ({payer} had {balance} at block {height})")
        }
        Verdict::Balance { committed, pending, .. } if committed == pending => {
            format!("the balance is {committed}")
        }
        Verdict::Balance { committed, pending, .. } => {
            format!("the balance is {committed}, and {pending} once everything is committed")
        }
        Verdict::Invalid { reason: Invalid::AboveSupply } => {
            format!("#{seq} is {refusal} (more than the bank holds, so it needs no block)")
        }
        Verdict::Invalid { reason } => format!("#{seq} is {refusal} ({reason})"),
        Verdict::Stale { .. } => format!("the outcome of #{seq} is unknown; check the balance"),
        Verdict::Busy => "too busy, please try again".to_owned(),
    }
}
