//! The wordings of claims about payments and blocks.

use super::{names, share};
use crate::bank::Verdict;
use crate::base::ServerId;
use crate::features::sidebar::claim::{
    BlockContents, Claim, Handling, NoLeaderReason, Payment, Quorum,
};
use crate::model::queries::refusals;
use crate::text::prose::{NBSP, block, count_in_words};
use raftbank_text::{capitalize, plural};

/// Returns the wordings of a claim, or `None` if it is about something else.
pub fn of(claim: &Claim) -> Option<Vec<String>> {
    Some(match claim {
        Claim::Request { payment, to, then } => request(payment, *to, *then),
        Claim::Relay { payment, from, to } => request(payment, *from, Handling::PassesOn(*to)),
        Claim::Mining { leader, height, cargo, quorum } => {
            in_block(&format!("{leader} is mining {}", block(*height)), cargo, &until(*quorum))
        }
        Claim::Copying { leader, height, cargo, missing: Some(0), .. } => {
            let until = format!("until {leader} knows that");
            in_block(&format!("a majority has {}", block(*height)), cargo, &until)
        }
        Claim::Copying { leader, height, cargo, quorum, .. } => {
            in_block(&format!("{leader} is copying {}", block(*height)), cargo, &until(*quorum))
        }
        Claim::Pending { payment, during } => pending(payment, during.as_deref()),
        Claim::InMinority { payment, server, leader } => {
            let stays = format!("{server} has no majority, so {} stays pending.", payment.name());
            wordings!["{stays} Only {leader}’s side can commit blocks.", "{stays}"]
        }
        Claim::Paid { payment: Payment { id, to, amount }, height } => {
            let (from, block) = (id.client, block(*height));
            wordings![
                "{from} paid {to}{NBSP}{amount}. The payment is committed in {block}.",
                "{from} paid {to}{NBSP}{amount}, committed in {block}.",
                "{from}’s payment is committed.",
            ]
        }
        Claim::Refused { payment, balance } => {
            let (name, amount) = (payment.name(), payment.amount);
            wordings![
                "{name} of {amount} was refused: insufficient funds. The balance was {balance}.",
                "{name} of {amount} was refused: insufficient funds.",
                "{name} was refused: insufficient funds.",
            ]
        }
        Claim::Rejected { payment, reason } => {
            let (name, amount) = (payment.name(), payment.amount);
            let reason = refusals::of_verdict(Verdict::Invalid { reason: *reason })?;
            wordings![
                "{name} of {amount} was refused: {reason}. That took no block.",
                "{name} of {amount} was refused: {reason}.",
                "{name} was refused: {reason}.",
            ]
        }
        Claim::Told { request, balance } => {
            let client = request.client;
            wordings![
                "{client} checked the balance, and the bank answered {balance}.",
                "{client}’s balance was {balance}.",
            ]
        }
        Claim::Overwritten { server, height, paid } => {
            let lost = format!("{server}’s uncommitted {}", block(*height));
            let sequel = match paid {
                Some((payment, height)) => {
                    format!("{} counts once, in {}.", payment.name(), block(*height))
                }
                None => "The leader’s chain wins.".to_owned(),
            };
            wordings!["{lost} was overwritten. {sequel}", "{lost} was overwritten."]
        }
        _ => return None,
    })
}

impl Payment {
    fn name(&self) -> String {
        format!("{}’s payment", self.id.client)
    }
}

fn request(payment: &Payment, to: ServerId, then: Handling) -> Vec<String> {
    let (name, client) = (payment.name(), payment.id.client);
    let (long, short) = match then {
        Handling::Writes => {
            (format!("It is on its way to {to}, the leader."), format!("It is on its way to {to}."))
        }
        Handling::PassesOn(leader) => (
            format!("Only a leader mines, so {to} passes it on to {leader}."),
            format!("{to} passes it on to {leader}."),
        ),
        Handling::Keeps => {
            (format!("{to} keeps it until it knows a leader."), format!("{to} knows no leader."))
        }
        Handling::Nothing => {
            (format!("{to} is down, so {client} will send it again."), format!("{to} is down."))
        }
    };
    wordings!["{name} is pending. {long}", "{name} is pending. {short}"]
}

fn until(quorum: Option<Quorum>) -> String {
    match quorum {
        Some(Quorum { needed, of }) if needed == of => "until both servers have it".to_owned(),
        Some(Quorum { needed, of }) => format!("until {} servers have it", share(needed, of)),
        None => "until the block is committed".to_owned(),
    }
}

/// Words a step of a block's life, with what the block holds and `until` when that is pending.
fn in_block(step: &str, cargo: &BlockContents, until: &str) -> Vec<String> {
    let (pending, contents) = match cargo {
        BlockContents::Nothing => {
            return wordings![
                "{step}. A new leader starts with a block without payments.",
                "{step}, the first of a new term.",
                "{step}.",
            ];
        }
        BlockContents::Members => {
            ("The change of members is".to_owned(), "the new members".to_owned())
        }
        BlockContents::Payment(payment) | BlockContents::Refusal(payment) => {
            (format!("{} is", payment.name()), format!("{}’s pending payment", payment.id.client))
        }
        BlockContents::Payments(count) => (
            format!("{} are", capitalize(&count_in_words(*count, "payment"))),
            count_in_words(*count, "pending payment"),
        ),
    };
    wordings![
        "{step}. {pending} pending {until}.",
        "{step}, which holds {contents}.",
        "{step}. {pending} pending.",
        "{pending} pending.",
    ]
}

fn pending(payment: &Payment, during: Option<&Claim>) -> Vec<String> {
    let (name, client) = (payment.name(), payment.id.client);
    if let Some(obstacle) = during.and_then(obstacle) {
        return wordings![
            "{obstacle}, so {name} stays pending.",
            "{obstacle}. {name} is pending.",
            "{name} stays pending, without a majority.",
        ];
    }
    if let Some(step) = during.and_then(election_step) {
        return wordings![
            "{step}. {name} is pending until a leader is elected.",
            "{step}. {name} is pending.",
            "{name} is pending until there is a leader.",
        ];
    }
    match during.and_then(leader_step) {
        Some(step) => wordings!["{step}. {name} is still pending.", "{name} is still pending."],
        None => wordings![
            "{name} is pending. {client} sends it again if no answer comes.",
            "{name} is pending, without an answer yet.",
        ],
    }
}

/// Describes a state in which nothing can be committed.
fn obstacle(claim: &Claim) -> Option<String> {
    Some(match claim {
        Claim::AllDown { .. } => "no server is up".to_owned(),
        Claim::FewUp { up, of, .. } => {
            format!("only {} servers {} up", share(up.len(), *of), plural(up.len(), "is", "are"))
        }
        Claim::NoGroup { .. } | Claim::Stuck => "no group has a majority".to_owned(),
        Claim::TooDamaged { .. } | Claim::Abstain { .. } => "too few servers can vote".to_owned(),
        Claim::Paused { server, leads: true } => format!("{server} is paused"),
        Claim::Stranded { leader, .. }
        | Claim::Unanswered { leader }
        | Claim::Outdated { leader } => {
            format!("{leader} has no majority")
        }
        _ => return None,
    })
}

fn election_step(claim: &Claim) -> Option<String> {
    Some(match claim {
        Claim::LeaderLost { leader }
        | Claim::Timers { gone: NoLeaderReason::Crashed(leader), .. } => {
            format!("{leader} has crashed")
        }
        Claim::Timers { .. } | Claim::Leaderless => "nobody leads".to_owned(),
        Claim::Asks { server } => format!("{server} wants to lead"),
        Claim::Candidate { server, .. } => format!("{server} asks for votes"),
        Claim::Rivals { candidates, .. } => format!("{} ask for votes", names(candidates)),
        Claim::SplitVote { .. } => "the votes are split".to_owned(),
        _ => return None,
    })
}

fn leader_step(claim: &Claim) -> Option<String> {
    Some(match claim {
        Claim::Elected { leader, .. } => format!("{leader} won the election"),
        Claim::HandsOver { from, to } => format!("{from} is transferring leadership to {to}"),
        Claim::Mining { leader, height, .. } => format!("{leader} is mining {}", block(*height)),
        Claim::Copying { leader, height, .. } => format!("{leader} is copying {}", block(*height)),
        _ => return None,
    })
}
