//! Describes trace events for the Log view.
//!
//! An event's own `Display` text is hashed into digests and cannot change, so the page words events
//! here.

use crate::bank::{Operation, Refusal, Reply, Request, Verdict};
use crate::base::Term;
use crate::client;
use crate::server::{Checkpoint, Fact};
use crate::sim::{Action, ActionKind};
use crate::trace::{Envelope, Event, EventKind, StopReason};
use crate::ui::model::queries::messages::{lost, name, with_article};
use crate::ui::text::time::exact;
use crate::ui::text::words::{count, list, thousands};
use std::fmt::Display;

/// Returns an event's actor and description, such as `S1` and `leads term 1`.
pub fn told(event: &Event) -> (String, String) {
    let (who, what): (&dyn Display, String) = match &event.what {
        EventKind::Acted(action) if event.cause.is_some() => (&"By itself", deed(action)),
        EventKind::Acted(action) => (&"You", deed(action)),
        EventKind::Sent(way) => {
            (&way.from, format!("sent {} {}", way.to, with_article(&name(&way.packet))))
        }
        EventKind::Duplicated(way) => {
            (&way.from, format!("{} to {} was doubled", name(&way.packet), way.to))
        }
        EventKind::Arrived(way) => (&way.to, format!("got {}’s {}", way.from, name(&way.packet))),
        EventKind::Tampered(Envelope { from, to, packet, .. }) => {
            (&"Somebody", format!("changed {from}’s {} on its way to {to}", name(packet)))
        }
        EventKind::Dropped(Envelope { from, to, packet, .. }, reason) => {
            (from, format!("{} to {to} was lost: {}", name(packet), lost(to, *reason)))
        }
        EventKind::Timer(owner) => (owner, "timer ran out".to_owned()),
        EventKind::Server(server, fact) => (server, of_server(fact)),
        EventKind::Client(client, told) => (client, of_client(told)),
        EventKind::Persisted(server, writes) => {
            (server, format!("saved {} to disk", count(writes.len(), "change")))
        }
        EventKind::Crashed { server, kept, lost } if kept.len() + lost > 0 => {
            let all = count(kept.len() + lost, "unsaved change");
            (server, format!("crashed. Of {all}, {} survived", kept.len()))
        }
        EventKind::Crashed { server, .. } => (server, "crashed".to_owned()),
        EventKind::Stopped(server, reason) => (server, stopped(reason)),
    };
    (who.to_string(), what)
}

fn deed(action: &Action) -> String {
    match action.kind() {
        ActionKind::Partition { groups } => {
            format!("cut the network: {}", groups.to_string().replace('-', " ").replace(';', " | "))
        }
        ActionKind::Cut { from, to } => format!("cut the link from {from} to {to}"),
        ActionKind::Mend { from, to } => format!("mend the link from {from} to {to}"),
        _ => action.to_string(),
    }
}

fn stopped(reason: &StopReason) -> String {
    match reason {
        StopReason::Planned => "stopped, as you asked".to_owned(),
        StopReason::DiskFull { .. } => "stopped: its disk is full".to_owned(),
        StopReason::Unreadable(what) => {
            let record = what.key.replace('/', " ");
            format!("stopped: it can’t trust {record} on its disk ({})", what.why)
        }
    }
}

fn of_server(fact: &Fact) -> String {
    match fact {
        Fact::Recovered { term: Term(0), blocks, .. } if blocks.is_empty() => {
            "started with an empty disk".to_owned()
        }
        Fact::Recovered { term, snapshot, blocks, .. } => {
            let snapshot = snapshot.iter().map(|it| format!("{} and ", snapshot_of(it)));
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
            format!("mined block {} after {}", block.height(), tries(*attempts))
        }
        Fact::MiningDropped { height, attempts } => {
            format!("stopped mining block {height} after {}", tries(*attempts))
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
            format!("now counts {} as members", list(&members))
        }
        Fact::TransferBegan(to) => format!("hands the lead to {to}"),
        Fact::TransferGivenUp(to) => {
            format!("keeps the lead, because {to} did not take it in time")
        }
        Fact::Committed(height) => format!("knows that block {height} is committed"),
        Fact::Applied { block, balances } => {
            let balances: Vec<_> =
                balances.iter().map(|(who, has)| format!("{who} {has}")).collect();
            format!("applied block {}: {}", block.height(), balances.join(", "))
        }
        Fact::Queued(request) => format!("put {} in line", request.id),
        Fact::Relayed(request, leader) => format!("passed {request} on to {leader}"),
        Fact::Held(request) => format!("keeps {request} until there is a leader"),
        Fact::Replied(Reply { id, verdict }) => {
            format!("told {}: {}", id.client, answer(id.seq, verdict, &id.client.to_string()))
        }
    }
}

fn tries(attempts: u64) -> String {
    if attempts == 1 { "1 try".to_owned() } else { format!("{} tries", thousands(attempts)) }
}

fn snapshot_of(checkpoint: &Checkpoint) -> String {
    format!("a snapshot up to block {}", checkpoint.block.height())
}

fn of_client(told: &client::Event) -> String {
    match told {
        client::Event::Submitted { request: Request { id, operation, .. }, to: server } => {
            match operation {
                Operation::Transfer { to, amount } => {
                    format!("asked {server} to pay {to} {amount} (#{})", id.seq)
                }
                Operation::Balance => format!("asked {server} for the balance (#{})", id.seq),
            }
        }
        client::Event::Resent { id, attempt, to } => {
            format!("asked again, this time {to} (#{}, try {attempt})", id.seq)
        }
        client::Event::Busy { id, from, resend_at } => {
            let at = exact(*resend_at);
            format!("found {from} too busy for #{}, and asks again at {at}", id.seq)
        }
        client::Event::Answered { id, from, verdict, attempts } => {
            let after =
                if *attempts > 1 { format!(" after {attempts} tries") } else { String::new() };
            format!("heard from {from}{after}: {}", answer(id.seq, verdict, "the account"))
        }
        client::Event::Ignored { id, from, .. } => {
            format!("ignored a second answer to #{} from {from}", id.seq)
        }
    }
}

/// Describes the reply to request `seq`. `payer` names the account if funds were insufficient.
fn answer(seq: u64, verdict: &Verdict, who: &str) -> String {
    match verdict {
        Verdict::Committed { height } => format!("#{seq} is committed in block {height}"),
        Verdict::Refused { height, refusal: Refusal::InsufficientFunds { balance } } => {
            format!("#{seq} is refused in block {height}, because {who} had only {balance}")
        }
        Verdict::Balance { committed, pending, .. } if committed == pending => {
            format!("the balance is {committed}")
        }
        Verdict::Balance { committed, pending, .. } => {
            format!("the balance is {committed}, and {pending} once everything is committed")
        }
        Verdict::Invalid { reason } => format!("#{seq} is refused: {reason}"),
        Verdict::Stale { lowest_accepted } => {
            format!("#{seq} was answered before. The next free number is {lowest_accepted}")
        }
        Verdict::Busy => "too busy, please try again".to_owned(),
    }
}
