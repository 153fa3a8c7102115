//! Facts about elections, votes and the loss of leadership, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A *pre-vote* is a trial round in which a server asks whether it could win. A *handover* is a
//! leadership transfer.

use crate::Reason;
use crate::decision::{Decision, Kind, Source, Tense};
use crate::delivery::Checked;
use crate::denial::Denial;
use crate::words::{shares, timestamp};
use raftbank_bank::base::{Endpoint, Rules, ServerId, Term, Time};
use raftbank_raft::RequestVote;
use raftbank_sim::trace::{Event, EventId, StopReason};
use raftbank_text::list;
use raftbank_view::Tally;

#[derive(Debug)]
pub(crate) enum ElectionFact<'a> {
    /// A server won an election. `votes` are those that counted, if the trace has them all.
    Won {
        leader: ServerId,
        term: Term,
        won: &'a Event,
        votes: Option<Vec<(ServerId, &'a Event)>>,
        /// Servers that had voted for it, but whose replies had not arrived yet.
        uncounted: Vec<(ServerId, &'a Event)>,
    },
    /// A server led a term between two events.
    Led { leader: ServerId, term: Term, won: &'a Event, ended: &'a Event, how: LeaderLoss<'a> },
    /// No server has started an election since the last leadership ended, or at all if `since` is
    /// `None`. Worded as a clause.
    NoTimeoutYet { since: Option<&'a Event> },
    /// A server is a candidate. `timeout` is the election timeout that started its campaign, if
    /// any.
    Candidate { server: ServerId, term: Term, timeout: Option<&'a Event> },
    /// A server started an election in the event `began`, because of `cause`.
    Campaigned { began: &'a Event, cause: &'a Event, trigger: Trigger },
    /// The votes or pre-votes that a server has counted.
    Counted { candidate: ServerId, term: Term, pre_vote: bool, granted: Tally },
    /// The trace holds no vote request. That proves there was none unless events were discarded.
    NotAsked { voter: ServerId, candidate: ServerId, is_certain: bool },
    /// The outcome of the vote request that was sent in `sent`.
    Ballot {
        voter: ServerId,
        candidate: ServerId,
        request: &'a RequestVote,
        sent: &'a Event,
        state: BallotState,
    },
    /// A voter granted the request that arrived in `arrival`.
    Granted {
        voter: ServerId,
        candidate: ServerId,
        request: &'a RequestVote,
        arrival: &'a Event,
        /// The event of the vote, or of the reply to a pre-vote.
        shown_by: Option<&'a Event>,
        /// False if the voter is Byzantine, so that its reply reveals nothing about its checks.
        is_honest: bool,
        rules: Rules,
    },
    /// A voter refused the request that arrived in `arrival`.
    Denied {
        voter: ServerId,
        candidate: ServerId,
        request: &'a RequestVote,
        arrival: &'a Event,
        denial: Option<Denial>,
        shown_by: Option<EventId>,
        rules: Rules,
    },
    /// The trace shows no reply to the request that arrived in `arrival`.
    Unanswered { voter: ServerId, arrival: &'a Event, why: NoReply<'a> },
    /// A leadership transfer left the cluster without a leader. Worded as a clause if `is_brief`.
    HandoverFailed {
        leader: ServerId,
        to: ServerId,
        began: &'a Event,
        outcome: HandoverOutcome,
        is_brief: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BallotState {
    Granted,
    Refused,
    /// The request or its reply is in flight, or waiting for a disk.
    UnderWay,
    /// The request or its reply was lost, so this vote will never arrive.
    Lost,
    /// The request arrived, and the trace cannot tell which reply belongs to it.
    Unknown,
}

/// The reason why a leader stopped leading.
#[derive(Clone, Copy, Debug)]
pub(crate) enum LeaderLoss<'a> {
    Crashed,
    Stopped(&'a StopReason),
    LaterTerm(Term),
    Removed,
    NoQuorum,
}

/// The trigger of an election.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Trigger {
    Timeout,
    Nudge(ServerId),
    Transfer(Endpoint),
}

/// The reason why a vote request has no reply.
#[derive(Clone, Copy, Debug)]
pub(crate) enum NoReply<'a> {
    WentDown(&'a Event),
    WaitsForDisk,
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HandoverOutcome {
    /// The successor became a candidate, and is down or paused.
    StoppedRunning,
    /// The TimeoutNow message never reached the successor.
    Unreachable,
    /// The leader gave up before the successor became a candidate.
    TimedOut,
}

impl ElectionFact<'_> {
    pub(super) fn reason(&self, _now: Time) -> Reason {
        match *self {
            Self::Won { leader, term, won, ref votes, ref uncounted } => {
                let with = votes.as_ref().map_or(String::new(), |votes| {
                    format!(", with the votes of {}", list(votes.iter().map(|(voter, _)| voter)))
                });
                let at = timestamp(won.at);

                // A second sentence names the voters whose replies came too late to count.
                let late = (!uncounted.is_empty()).then(|| {
                    let names = list(uncounted.iter().map(|(voter, _)| voter));
                    let text =
                        format!("{names} had voted for it too, but that had not reached it yet.");
                    Reason::new(text).citing(uncounted.iter().map(|(_, event)| *event))
                });
                Reason::new(format!("{leader} won the election of term {term} at {at}{with}."))
                    .citing([won])
                    .citing(votes.iter().flatten().map(|(_, event)| *event))
                    .and(late)
            }
            Self::Led { leader, term, won, ended, how } => {
                let at = timestamp(ended.at);
                let text = format!("{leader} led term {term} until {at}: {}.", how.clause());
                Reason::new(text).citing([won, ended])
            }
            Self::NoTimeoutYet { since } => {
                Reason::new("no election timeout has expired yet.").citing(since)
            }
            Self::Candidate { server, term, timeout } => {
                let why = match timeout {
                    Some(_) => ": it heard from no leader within its election timeout",
                    None => "",
                };
                Reason::new(format!("{server} is a candidate in term {term}{why}.")).citing(timeout)
            }
            Self::Campaigned { began, cause, trigger } => Reason::new(match trigger {
                Trigger::Timeout => {
                    format!("Its election timeout expired at {}.", timestamp(cause.at))
                }
                Trigger::Nudge(server) => {
                    let action = raftbank_sim::action::Action::Nudge { server };
                    format!("Its election timeout was forced by `{action}`.")
                }
                Trigger::Transfer(from) => {
                    format!("{from} told it to start an election, to transfer leadership.")
                }
            })
            .citing([began, cause]),
            Self::Counted { candidate, term, pre_vote, ref granted } => {
                Reason::new(counted(candidate, term, pre_vote, granted))
            }
            Self::NotAsked { voter, candidate, is_certain } => Reason::new(if is_certain {
                format!("{candidate} has not asked {voter} for its vote.")
            } else {
                format!("The trace cannot tell whether {candidate} asked {voter} for its vote.")
            }),
            Self::Ballot { voter, candidate, request, sent, state } => {
                Reason::new(ballot(voter, candidate, request, state)).citing([sent])
            }
            Self::Granted { voter, candidate, request, arrival, shown_by, is_honest, rules } => {
                let checked = if is_honest { Checked::Accepted } else { Checked::Lying };
                let kind = Kind::Votes { candidate, request: *request, is_granted: true, checked };
                Reason::new(vote(&Decision::vote(voter, arrival, kind, rules)))
                    .citing((!request.pre_vote).then_some(arrival))
                    .citing(shown_by)
            }
            Self::Denied { voter, candidate, request, arrival, denial, shown_by, rules } => {
                let checked = denial.map_or(Checked::Unknown, Checked::from);
                let kind = Kind::Votes { candidate, request: *request, is_granted: false, checked };
                let text = vote(&Decision::vote(voter, arrival, kind, rules));
                Reason::new(text).citing([arrival]).at(shown_by)
            }
            Self::Unanswered { voter, arrival, why } => match why {
                NoReply::WentDown(event) => {
                    Reason::new(format!("{voter} went down before it replied.")).citing([event])
                }
                NoReply::WaitsForDisk => Reason::new(format!(
                    "{voter} has the request; it replies once its term and vote are on disk."
                )),
                NoReply::Unknown => Reason::new(format!(
                    "{voter} received the request; the trace cannot tell whether it replied."
                )),
            }
            .citing([arrival]),
            Self::HandoverFailed { leader, to, began, outcome, is_brief } => {
                let outcome = match outcome {
                    HandoverOutcome::StoppedRunning => "stopped running before it was elected",
                    HandoverOutcome::Unreachable => "did not respond",
                    HandoverOutcome::TimedOut => "did not take over in time",
                };
                Reason::new(if is_brief {
                    format!("{leader} tried to transfer leadership to {to}, which {outcome}")
                } else {
                    format!(
                        "{leader} began to transfer leadership to {to} at {}, but {to} \
                         {outcome}. So the others wait for an election timeout, as after a crash.",
                        timestamp(began.at)
                    )
                })
                .citing([began])
            }
        }
    }
}

impl LeaderLoss<'_> {
    fn clause(self) -> String {
        match self {
            Self::Crashed => "it crashed".to_owned(),
            Self::Stopped(reason) => format!("it stopped, {reason}"),
            Self::LaterTerm(term) => format!("it saw term {term}"),
            Self::Removed => "it was removed from the voters".to_owned(),
            Self::NoQuorum => "it had not heard from a majority for an election timeout".to_owned(),
        }
    }
}

/// Words the votes or pre-votes that the candidate `id` has.
fn counted(id: ServerId, term: Term, pre_vote: bool, granted: &Tally) -> String {
    let shares = shares(&granted.members, &granted.counted);
    let voters = list(&granted.counted);
    let votes = match (pre_vote, granted.others(id).is_empty()) {
        (true, true) => "nobody else has agreed".to_owned(),
        (true, false) => format!("{voters} would vote for it"),
        (false, true) if granted.counted.is_empty() => "no vote".to_owned(),
        (false, true) => "no vote but its own".to_owned(),
        (false, false) => format!("the votes of {voters}"),
    };
    if pre_vote {
        format!("{id} is requesting pre-votes in term {term}; {votes}: {shares}")
    } else {
        format!("{id} has {votes}: {shares}")
    }
}

fn ballot(
    voter: ServerId,
    candidate: ServerId,
    request: &RequestVote,
    state: BallotState,
) -> String {
    let term = request.term;
    match (state, request.pre_vote) {
        (BallotState::Granted, false) => {
            format!("{voter} gave {candidate} its vote in term {term}.")
        }
        (BallotState::Granted, true) => {
            format!("{voter} would vote for {candidate}, which asked in term {term}.")
        }
        (BallotState::Refused, false) => {
            format!("{voter} did not vote for {candidate} in term {term}.")
        }
        (BallotState::Refused, true) => {
            format!("{voter} would not vote for {candidate}, which asked in term {term}.")
        }
        (BallotState::UnderWay | BallotState::Lost, _) => {
            format!("{candidate} has no reply from {voter} to its request in term {term}.")
        }
        (BallotState::Unknown, _) => format!(
            "The trace cannot tell how {voter} answered {candidate}'s request in term {term}."
        ),
    }
}

/// Words a vote or a refusal, with the section that has its rule.
fn vote(decision: &Decision) -> String {
    let wording = decision.wording(Tense::Past);
    let source = match wording.source {
        Some(Source::Paper(section)) => format!(" (§{section})"),
        Some(Source::Dissertation(section)) => format!(" (Ongaro's dissertation, §{section})"),
        None => String::new(),
    };
    format!("{}{source}.", wording.text().trim_end_matches('.'))
}
