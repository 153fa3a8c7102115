//! The statements that the sidebar can make about the cluster, and their wording.
//!
//! A claim is plain data: names and numbers that a test can check against the world. Its sentences
//! are derived from that data alone, so a true claim gives a true sentence.

use super::repair;
use crate::bank::RequestId;
use crate::base::{AccountId, Endpoint, Index, ServerId, Time};
use crate::sim::RepairStage;
use crate::ui::text::prose::{block, count_in_words, more_copies, number, out_of, short_time};
use raftbank_text::{capitalize, list_or_nobody, plural};

use crate::why::Question;
use crate::why::server_state::{Activity, Impairment};

/// A statement that is true at one moment. [`Claim::now`] gives the meaning of each variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    // While no leader has a majority.
    AllDown { servers: usize, needed: usize },
    FewUp { up: Vec<ServerId>, needed: usize, of: usize },
    NoGroup { needed: usize, of: usize },
    Stuck,
    TooDamaged { servers: Vec<ServerId> },
    Abstain { servers: Vec<ServerId> },
    Rivals { candidates: Vec<ServerId>, open: Option<ServerId>, nobody_leads: bool },
    SplitVote { candidates: Vec<ServerId> },
    Candidate { server: ServerId, share: Option<(usize, usize)>, nobody_leads: bool },
    Asks { server: ServerId },
    Stranded { leader: ServerId, company: Vec<ServerId>, of: usize },
    Paused { server: ServerId, leads: bool },
    LeaderLost { leader: ServerId },
    Timers { first: ServerId, gone: NoLeaderReason },
    Leaderless,
    Unanswered { leader: ServerId },
    Outdated { leader: ServerId },
    // The leader's work, step by step.
    HandsOver { from: ServerId, to: ServerId },
    Elected { leader: ServerId, votes: usize, of: usize },
    Paid { payment: Payment, height: Index },
    Refused { payment: Payment, balance: u64 },
    Told { request: RequestId, balance: u64 },
    Snapshot { from: ServerId, to: ServerId },
    MembersChange,
    Refill { server: ServerId, leader: ServerId },
    Repair { server: ServerId, stage: RepairStage },
    // `missing` is the number of further copies needed to commit the block.
    Copying { leader: ServerId, height: Index, cargo: BlockContents, missing: Option<usize> },
    Mining { leader: ServerId, height: Index, cargo: BlockContents },
    Request { payment: Payment, to: ServerId, then: Handling },
    Relay { payment: Payment, from: ServerId, to: ServerId },
    Busy { leader: ServerId, rate: u64, cut_off: Vec<ServerId> },
    // Conditions that last for a while.
    TwoLeaders { new: ServerId, old: ServerId, apart: bool },
    Behind { server: ServerId, leader: ServerId, blocks: u64 },
    CutOff { leader: ServerId, servers: Vec<ServerId> },
    // `left` is the number of remaining members, if the leader reaches all of them.
    Without { leader: ServerId, servers: Vec<ServerId>, why: DownReason, left: Option<usize> },
    Lossy { leader: ServerId, percent: u32 },
    Learner { server: ServerId },
    Unheard { leader: ServerId, by: ServerId },
    Alone { server: ServerId },
    Calm { leader: ServerId },
}

/// The reason why there is no leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoLeaderReason {
    NotYet,
    Crashed(ServerId),
    Otherwise,
}

/// The reason why a server is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownReason {
    Crashed,
    DiskFull,
    Unreadable,
    Stopped,
}

/// The way in which a server will handle a payment that reaches it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    Writes,
    PassesOn(ServerId),
    Keeps,
    Nothing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Payment {
    pub id: RequestId,
    pub to: AccountId,
    pub amount: u64,
}

/// A summary of a block's contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockContents {
    /// An empty block that opens a term.
    Nothing,
    Members,
    Payment(Payment),
    Refusal(Payment),
    Payments(usize),
}

impl Claim {
    /// Words the claim in the present tense, in one or two sentences.
    pub fn now(&self) -> String {
        match self {
            Self::AllDown { servers: 1, .. } => {
                "The only server is down, so the bank is closed.".to_owned()
            }
            Self::AllDown { servers, needed } => format!(
                "All {} servers are down. It takes {} of them to open the bank again.",
                number(*servers),
                number(*needed)
            ),
            Self::FewUp { up, needed, of } => format!(
                "Only {} {} up. It takes {} servers to decide anything.",
                list_or_nobody(up),
                plural(up.len(), "is", "are"),
                out_of(*needed, *of)
            ),
            Self::NoGroup { needed, of } => format!(
                "The partition leaves no group with {} servers, so nobody can lead.",
                out_of(*needed, *of)
            ),
            Self::Stuck => "Too few servers can reach each other, so nobody can lead.".to_owned(),
            Self::TooDamaged { servers } => repair::too_damaged(servers),
            Self::Abstain { servers } => repair::abstain(servers),
            Self::Repair { server, stage } => Impairment::Repair(*stage).sentence(*server),
            Self::Refill { server, leader } => {
                format!("{server} has lost blocks. {leader} sends them again.")
            }
            Self::Rivals { candidates, open, nobody_leads } => {
                let (who, both) =
                    (list_or_nobody(candidates), plural(candidates.len() - 1, "both", "all"));
                let nobody = if *nobody_leads { "Nobody leads: " } else { "" };
                let open = open.map_or(String::new(), |voter| {
                    format!(" {voter} votes for whoever asks it first.")
                });
                format!("{nobody}{who} {both} ask for votes.{open}")
            }
            Self::SplitVote { candidates } => format!(
                "{} have split the votes, so {} can win. The next election timeout starts another election.",
                list_or_nobody(candidates),
                plural(candidates.len() - 1, "neither", "none of them")
            ),
            Self::Candidate { server, share: of, nobody_leads } => {
                let nobody = if *nobody_leads { "Nobody leads, so " } else { "" };
                let wins = of.map_or(String::new(), |(needed, all)| {
                    format!(" With {}, it leads.", out_of(needed, all))
                });
                format!("{nobody}{server} asks the others for their votes.{wins}")
            }
            Self::Asks { server } => Activity::PreCandidate { cause: None }.sentence(*server, None),
            Self::Stranded { leader, company, of } => {
                let left = match company.as_slice() {
                    [] => "alone".to_owned(),
                    _ => format!("only {}", list_or_nobody(company)),
                };
                let few = capitalize(&out_of(company.len() + 1, *of));
                format!(
                    "{leader} still leads, but the partition leaves it {left}. {few} servers can’t decide \
                     anything."
                )
            }
            Self::Paused { server, leads: true } => {
                format!("{server} leads, but it is paused. The others hear nothing from it.")
            }
            Self::Paused { server, leads: false } => Impairment::Paused.sentence(*server),
            Self::LeaderLost { leader } => format!(
                "{leader} has crashed, so nobody leads. The others find out when they time out."
            ),
            Self::Timers { first, gone } => {
                let timer = format!("{first} will time out first");
                match gone {
                    NoLeaderReason::Crashed(leader) => {
                        format!("{leader} has crashed, so nobody leads. {timer}.")
                    }
                    _ => {
                        let yet = if *gone == NoLeaderReason::NotYet { " yet" } else { "" };
                        format!("Nobody leads{yet}. {timer}, and then it starts an election.")
                    }
                }
            }
            Self::Leaderless => "Nobody leads. The servers are choosing a new leader.".to_owned(),
            Self::Unanswered { leader } => {
                format!("{leader} leads, but too few servers answer it to decide anything.")
            }
            Self::Outdated { leader } => Activity::OutdatedLeader.sentence(*leader, None),
            Self::HandsOver { from, to } => {
                Activity::Transferring { successor: *to }.sentence(*from, None)
                    + " New payments wait during the transfer, an extension of Raft."
            }
            Self::Elected { leader, votes, of } if votes == of => {
                format!("All {} servers voted for {leader}, so it leads now.", number(*of))
            }
            Self::Elected { leader, votes, of } => format!(
                "{} servers voted for {leader}, so it leads now.",
                capitalize(&out_of(*votes, *of))
            ),
            Self::Paid { payment, height } => format!(
                "The leader has committed {}, which holds {}.",
                block(*height),
                payment.name_with_payee()
            ),
            Self::Refused { payment, balance } => format!(
                "{} can’t pay {} {}, because the account holds only {balance}.",
                payment.id.client, payment.to, payment.amount
            ),
            Self::Told { request, balance } => {
                format!("{} asked for the balance, and the bank says {balance}.", request.client)
            }
            Self::Snapshot { from, to } => format!(
                "{to} needs blocks that {from} no longer keeps. So {from} sends it a snapshot of \
                 all balances instead."
            ),
            Self::MembersChange => {
                "The membership is changing. For now, the old and the new members must both agree."
                    .to_owned()
            }
            Self::Copying { leader, height, cargo, missing } => {
                let copying =
                    format!("{leader} is copying {} to the other servers.", block(*height));
                let commit_clause = cargo.commit_clause();
                match missing {
                    None => copying,
                    Some(0) => format!(
                        "A majority has {} now. Once {leader} knows that, {commit_clause}.",
                        block(*height)
                    ),
                    Some(missing) => {
                        format!(
                            "{copying} {} and {commit_clause}.",
                            capitalize(&more_copies(*missing))
                        )
                    }
                }
            }
            Self::Mining { leader, height, cargo } => {
                format!("{leader} is mining {}. {}.", block(*height), cargo.inside())
            }
            Self::Request { payment, to, then } => {
                let then = match then {
                    Handling::Writes => format!("{to} leads, so it writes the block."),
                    Handling::PassesOn(leader) => {
                        format!("{to} passes that on to {leader}, the leader.")
                    }
                    Handling::Keeps => format!("{to} keeps that until it knows a leader."),
                    Handling::Nothing => {
                        format!("{to} is down, so {} asks again later.", payment.id.client)
                    }
                };
                let Payment { id, to: payee, amount } = payment;
                format!("{} asks {to} to pay {payee}\u{a0}{amount}. {then}", id.client)
            }
            Self::Relay { payment, from, to } => format!(
                "{from} passes {} on to {to}. Only the leader writes blocks.",
                payment.name()
            ),
            Self::TwoLeaders { new, old, apart: true } => {
                format!("{old} still leads, but only {new} can move money.")
            }
            Self::TwoLeaders { new, old, apart: false } => {
                format!(
                    "{new} leads now. {old} hasn’t heard that yet and still thinks that it leads."
                )
            }
            Self::Behind { server, leader, blocks } => format!(
                "{server} has missed {}, so {leader} sends what is missing.",
                count_in_words(usize::try_from(*blocks).unwrap_or(usize::MAX), "block")
            ),
            Self::Busy { leader, rate, cut_off } => {
                let payments =
                    plural(usize::try_from(*rate).unwrap_or(usize::MAX), "payment", "payments");
                let busy = format!("{leader} carries out {rate}\u{a0}{payments} a second.");
                match cut_off.as_slice() {
                    [] => busy,
                    some => format!("{busy} {}.", fall_behind(some)),
                }
            }
            Self::CutOff { leader, servers } => {
                format!("{leader} leads, but {}.", fall_behind(servers))
            }
            Self::Without { leader, servers, why, left } => {
                let away = format!("{} {}", list_or_nobody(servers), why.happened(servers.len()));
                match left {
                    None => format!("{away}, and {leader} leads a majority."),
                    Some(1) => format!("{away}, and {leader} goes on alone."),
                    Some(left) => {
                        format!("{away}, and {leader} leads the other {}.", number(*left))
                    }
                }
            }
            Self::Lossy { leader, percent } => format!(
                "The network loses {percent}\u{a0}% of all messages, but {leader} still leads. What gets \
                 lost is sent again."
            ),
            Self::Learner { server } => {
                format!("{server} is new and has no vote yet. It copies the chain first.")
            }
            Self::Unheard { leader, by } => {
                format!("{leader} leads, but {by} hasn’t heard that yet.")
            }
            Self::Alone { server } => format!(
                "{server} is the only server, so it decides alone. If it crashes, the bank is closed."
            ),
            Self::Calm { leader } => format!(
                "{leader} leads, and the others follow. Each heartbeat resets their election \
                 timeouts."
            ),
        }
    }

    /// Words the claim in one sentence, for a moment in the past.
    pub fn at(&self, time: Time) -> String {
        let then = match self {
            Self::Copying { leader, height, cargo, .. } => {
                format!("{leader} was copying {}{}", block(*height), cargo.with())
            }
            Self::Mining { leader, height, cargo } => {
                format!("{leader} was mining {}{}", block(*height), cargo.with())
            }
            _ => past(&self.now()),
        };
        format!("At {}, {then}.", short_time(time))
    }

    /// Returns the question that the "Why?" button beside the sentence asks.
    pub fn question(&self) -> Question {
        match self {
            Self::Candidate { server, .. }
            | Self::Asks { server }
            | Self::Paused { server, .. }
            | Self::Behind { server, .. }
            | Self::Learner { server }
            | Self::Refill { server, .. }
            | Self::Repair { server, .. }
            | Self::Alone { server }
            | Self::Stranded { leader: server, .. }
            | Self::Unanswered { leader: server }
            | Self::Outdated { leader: server }
            | Self::Elected { leader: server, .. }
            | Self::Busy { leader: server, .. }
            | Self::Lossy { leader: server, .. }
            | Self::Calm { leader: server }
            | Self::HandsOver { from: server, .. }
            | Self::Snapshot { to: server, .. }
            | Self::TwoLeaders { old: server, .. }
            | Self::Unheard { by: server, .. } => Question::Server(*server),
            Self::CutOff { servers, .. } | Self::Without { servers, .. } => {
                Question::Server(servers[0])
            }
            Self::Paid { payment, .. }
            | Self::Refused { payment, .. }
            | Self::Request { payment, .. }
            | Self::Relay { payment, .. } => Question::Request(payment.id),
            Self::Told { request, .. } => Question::Request(*request),
            Self::Copying { leader, height, .. } | Self::Mining { leader, height, .. } => {
                Question::Block { server: *leader, height: *height }
            }
            _ => Question::NoLeader,
        }
    }
}

/// The verbs of the sentences above, each followed by its past tense.
const PAST: &str = "is was, are were, has had, have had, hasn’t hadn’t, can could, can’t couldn’t, \
    leads led, leaves left, ask asked, asks asked, wants wanted, answer answered, follow followed, \
    holds held, says said, needs needed, keeps kept, passes passed, thinks thought, sends sent, \
    carries carried, voted had voted, loses lost, decides decided, fall fell, falls fell, gets got, waits waited, \
    now then";

/// Converts the first sentence of a text to the past tense, for use inside another sentence.
fn past(text: &str) -> String {
    let sentence = text.split_once(". ").map_or(text.trim_end_matches('.'), |(first, _)| first);
    let in_past = |word: &str| {
        let verb = word.trim_end_matches([',', ':']);
        let pairs = PAST.split(", ").filter_map(|pair| pair.split_once(' '));
        let found = pairs.into_iter().find(|(now, _)| *now == verb);
        found.map_or(word.to_owned(), |(_, then)| then.to_owned() + &word[verb.len()..])
    };
    let mut words: Vec<String> = sentence.split(' ').map(in_past).collect();
    if words[0].trim_end_matches(',').parse::<Endpoint>().is_err() {
        words[0].make_ascii_lowercase();
    }
    words.join(" ")
}

fn fall_behind(servers: &[ServerId]) -> String {
    format!(
        "{} {} behind",
        list_or_nobody(servers),
        plural(servers.len(), "is cut off and falls", "are cut off and fall")
    )
}

impl DownReason {
    fn happened(self, number: usize) -> String {
        let (have, are) = (plural(number, "has", "have"), plural(number, "is", "are"));
        match self {
            Self::Crashed => format!("{have} crashed"),
            Self::DiskFull => format!("{have} stopped, because there is no room on disk"),
            Self::Unreadable => format!("{have} stopped, because the disk can’t be trusted"),
            Self::Stopped => format!("{are} shut down"),
        }
    }
}

impl Payment {
    fn name(&self) -> String {
        format!("{}’s payment", self.id.client)
    }

    fn name_with_payee(&self) -> String {
        format!("{} to {}", self.name(), self.to)
    }
}

impl BlockContents {
    /// Returns a clause that says what committing the block achieves.
    fn commit_clause(&self) -> String {
        match self {
            Self::Nothing => "it is committed".to_owned(),
            Self::Members => "the new members are committed".to_owned(),
            Self::Payment(payment) => format!("{} is committed", payment.name()),
            Self::Refusal(payment) => format!("{} is refused for good", payment.name()),
            Self::Payments(number) => {
                format!("its {} are committed", count_in_words(*number, "payment"))
            }
        }
    }

    /// Describes the block's contents as a sentence.
    fn inside(&self) -> String {
        match self {
            Self::Nothing => "It is the first block of a new term".to_owned(),
            Self::Payment(_) | Self::Refusal(_) => format!("Inside is {}", self.contents()),
            Self::Members | Self::Payments(_) => format!("Inside are {}", self.contents()),
        }
    }

    /// Describes the block's contents as the end of a sentence.
    fn with(&self) -> String {
        let with = if *self == Self::Nothing { ", " } else { " with " };
        format!("{with}{}", self.contents())
    }

    fn contents(&self) -> String {
        match self {
            Self::Nothing => "the first block of a new term".to_owned(),
            Self::Members => "the bank’s new members".to_owned(),
            Self::Payment(payment) | Self::Refusal(payment) => payment.name_with_payee(),
            Self::Payments(number) => count_in_words(*number, "payment"),
        }
    }
}
