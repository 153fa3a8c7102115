//! The wordings of claims about elections, faults and the cluster's members.

use super::{all_servers, names, share};
use crate::base::ServerId;
use crate::features::sidebar::claim::{Claim, DownReason, NoLeaderReason};
use crate::sim::RepairStage;
use crate::text::prose::{NBSP, count_in_words, number};
use crate::why::server_state::{Activity, Impairment};
use raftbank_text::{capitalize, plural};

/// Returns the wordings of a claim, or `None` if it is about something else.
pub fn of(claim: &Claim) -> Option<Vec<String>> {
    outage(claim).or_else(|| election(claim)).or_else(|| members(claim)).or_else(|| running(claim))
}

/// Words a state in which nothing can be committed.
fn outage(claim: &Claim) -> Option<Vec<String>> {
    Some(match claim {
        Claim::AllDown { servers, needed } => {
            let down = format!("{} {} down", all_servers(*servers), plural(*servers, "is", "are"));
            let needed = number(*needed);
            match servers {
                1 | 2 => wordings!["{down}, so the bank is closed."],
                _ => wordings![
                    "{down}. It takes {needed} of them to open the bank again.",
                    "{down}, so the bank is closed.",
                ],
            }
        }
        Claim::FewUp { up, needed, of } => {
            let (share, are) = (share(up.len(), *of), plural(up.len(), "is", "are"));
            wordings![
                "Only {share} servers {are} up. It takes {needed} to commit a block.",
                "Only {share} servers {are} up. It takes {needed}.",
            ]
        }
        Claim::NoGroup { needed, of } => {
            let share = share(*needed, *of);
            wordings![
                "The partition leaves no group with {share} servers, so nobody can lead.",
                "No group has a majority, so nobody can lead.",
            ]
        }
        Claim::Stuck => wordings![
            "Too few servers can reach each other, so nobody can lead.",
            "No group has a majority, so nobody can lead.",
        ],
        Claim::TooDamaged { servers } => {
            let disks = plural(servers.len(), "has a damaged disk", "have damaged disks");
            let who = names(servers);
            wordings![
                "{who} {disks}. Too few can vote, so the bank stays closed.",
                "Too many disks are damaged, so the bank stays closed.",
            ]
        }
        Claim::Abstain { servers } => {
            let (who, have) = (names(servers), plural(servers.len(), "has", "have"));
            wordings![
                "{who} {have} lost blocks, and no candidate can get enough votes.",
                "{who} {have} lost blocks. Nobody can lead.",
            ]
        }
        Claim::Stranded { leader, company, of } => {
            let side = match company.len() {
                0 => "alone".to_owned(),
                others => format!("with {} servers, itself included", share(others + 1, *of)),
            };
            wordings![
                "The partition leaves {leader} {side}. It can’t commit blocks.",
                "{leader} has no majority, so it can’t commit blocks.",
            ]
        }
        Claim::Paused { server, leads: true } => wordings![
            "{server} leads, but it is paused. The others hear nothing from it.",
            "{server} leads, but it is paused.",
        ],
        Claim::Unanswered { leader } => wordings![
            "{leader} leads, but too few servers answer it, so it can’t commit blocks.",
            "{leader} has no majority, so it can’t commit blocks.",
        ],
        Claim::Outdated { leader } => wordings![
            "{leader} leads, but too many servers are in a later term. It can’t commit blocks.",
            "{leader}’s term is over, so it can’t commit blocks.",
        ],
        _ => return None,
    })
}

fn election(claim: &Claim) -> Option<Vec<String>> {
    Some(match claim {
        Claim::LeaderLost { leader } => wordings![
            "{leader} has crashed, so nobody leads. The others find out when they time out.",
            "{leader} has crashed, so nobody leads.",
        ],
        Claim::Timers { first, gone: NoLeaderReason::Crashed(leader) } => wordings![
            "{leader} has crashed, so nobody leads. {first} will time out first.",
            "{leader} has crashed. {first} will time out first.",
        ],
        Claim::Timers { first, gone } => {
            let yet = if *gone == NoLeaderReason::NotYet { " yet" } else { "" };
            wordings![
                "Nobody leads{yet}. {first} will time out first, and then it starts an election.",
                "Nobody leads{yet}. {first} will time out first.",
            ]
        }
        Claim::Leaderless => wordings![
            "Nobody leads. The servers are choosing a new leader.",
            "The servers are choosing a leader.",
        ],
        Claim::Asks { server } => vec![
            Activity::PreCandidate { cause: None }.sentence(*server, None),
            format!("{server} wants to lead. It first asks if it could win."),
        ],
        Claim::Candidate { server, share: quorum, nobody_leads } => {
            let nobody = if *nobody_leads { "Nobody leads, so " } else { "" };
            let needs = quorum
                .map_or(String::new(), |(needed, of)| format!(" It needs {}.", share(needed, of)));
            wordings![
                "{nobody}{server} asks the others for their votes.{needs}",
                "{server} asks for votes.{needs}",
            ]
        }
        Claim::Rivals { candidates, open, nobody_leads } => {
            let (who, both) = (names(candidates), plural(candidates.len() - 1, "both", "all"));
            let nobody = if *nobody_leads { "Nobody leads: " } else { "" };
            let open = open.map_or(String::new(), |voter| {
                format!(" {voter} votes for whoever asks it first.")
            });
            wordings!["{nobody}{who} {both} ask for votes.{open}", "{who} {both} ask for votes."]
        }
        Claim::SplitVote { candidates } => {
            let (who, none) = (names(candidates), plural(candidates.len() - 1, "neither", "none"));
            wordings![
                "{who} have split the votes, so {none} can win. The next timeout starts over.",
                "{who} have split the votes, so {none} can win.",
            ]
        }
        Claim::Elected { leader, votes, of } => {
            let votes = if votes == of { "both".to_owned() } else { share(*votes, *of) };
            wordings![
                "{leader} won the election once it had {votes} votes, its own included.",
                "{leader} won the election with {votes} votes.",
            ]
        }
        Claim::HandsOver { from, to } => wordings![
            "{from} is transferring leadership to {to}, an extension of Raft. New payments wait.",
            "{from} is transferring leadership to {to}.",
        ],
        _ => return None,
    })
}

/// Words a change of the members, or a server's way back.
fn members(claim: &Claim) -> Option<Vec<String>> {
    Some(match claim {
        Claim::MembersChange => wordings![
            "The membership is changing. The old and the new members must both agree.",
            "The membership is changing.",
        ],
        Claim::Learner { server } => wordings![
            "{server} is new and has no vote yet. It copies the chain first.",
            "{server} is new and has no vote yet.",
        ],
        Claim::Repair { server, stage } => vec![
            Impairment::Repair(*stage).sentence(*server),
            match stage {
                RepairStage::NeedsLeader => format!("{server} waits for its repair."),
                _ => format!("{server} is being repaired."),
            },
        ],
        Claim::Refill { server, leader } => {
            wordings!["{server} has lost blocks. {leader} sends them again."]
        }
        Claim::Snapshot { from, to } => wordings![
            "{to} needs blocks that {from} no longer keeps, so it gets a snapshot instead.",
            "{from} sends {to} a snapshot of all balances.",
        ],
        Claim::Behind { server, leader, blocks } => {
            let blocks = count_in_words(usize::try_from(*blocks).unwrap_or(usize::MAX), "block");
            wordings![
                "{server} has missed {blocks}, so {leader} sends what is missing.",
                "{server} has missed {blocks}.",
            ]
        }
        _ => return None,
    })
}

/// Words a lasting state of a bank that can commit blocks.
fn running(claim: &Claim) -> Option<Vec<String>> {
    Some(match claim {
        Claim::TwoLeaders { new, old, apart: true } => {
            wordings!["{old} still leads, but only {new} can commit blocks."]
        }
        Claim::TwoLeaders { new, old, apart: false } => wordings![
            "{new} leads now. {old} hasn’t heard that yet and still thinks that it leads.",
            "{new} leads now. {old} hasn’t heard that yet.",
        ],
        Claim::Busy { leader, rate, cut_off } => {
            let payments = if *rate == 1 { "payment" } else { "payments" };
            let busy = format!("{leader} commits {rate}{NBSP}{payments} a second.");
            let behind = match cut_off.as_slice() {
                [] => String::new(),
                some => format!(" {}.", capitalize(&fall_behind(some))),
            };
            wordings!["{busy}{behind}", "{busy}"]
        }
        Claim::CutOff { leader, servers } => {
            let (behind, who) = (fall_behind(servers), names(servers));
            let are = plural(servers.len(), "is", "are");
            wordings!["{leader} leads, but {behind}.", "{leader} leads, but {who} {are} cut off."]
        }
        Claim::Without { leader, servers, why, left } => without(*leader, servers, *why, *left),
        Claim::Paused { server, .. } => {
            vec![Impairment::Paused.sentence(*server), format!("{server} is paused.")]
        }
        Claim::Lossy { leader, percent } => {
            let loses = format!("The network loses {percent}{NBSP}% of all messages");
            wordings!["{loses}, but {leader} still leads. They are sent again.", "{loses}."]
        }
        Claim::Unheard { leader, by } => {
            wordings!["{leader} leads, but {by} hasn’t heard that yet."]
        }
        Claim::Alone { server } => wordings![
            "{server} is the only server, so it decides alone. If it crashes, the bank is closed.",
            "{server} is the only server, so it decides alone.",
        ],
        Claim::Calm { leader } => wordings![
            "{leader} leads, and the others follow. Each heartbeat resets their election timeouts.",
            "{leader} leads, and the others follow.",
        ],
        _ => return None,
    })
}

fn fall_behind(servers: &[ServerId]) -> String {
    let fall = plural(servers.len(), "is cut off and falls", "are cut off and fall");
    format!("{} {fall} behind", names(servers))
}

/// Words the absence of servers. `left` counts the leader too.
fn without(
    leader: ServerId,
    servers: &[ServerId],
    why: DownReason,
    left: Option<usize>,
) -> Vec<String> {
    let (one, many) = match why {
        DownReason::Crashed => ("has crashed", "have crashed"),
        DownReason::DiskFull => ("has stopped with a full disk", "have stopped with full disks"),
        DownReason::Unreadable => {
            ("refuses to start from its damaged disk", "refuse to start from damaged disks")
        }
        DownReason::Stopped => ("is shut down", "are shut down"),
    };
    let away = format!("{} {}", names(servers), plural(servers.len(), one, many));
    let leads = match left {
        None => "leads a majority".to_owned(),
        Some(1) => "goes on alone".to_owned(),
        Some(left) => format!("leads the {} that remain", number(left)),
    };
    wordings!["{away}, and {leader} {leads}.", "{away}. {leader} leads.", "{away}."]
}
