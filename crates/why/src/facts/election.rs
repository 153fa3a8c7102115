//! Facts about elections, votes and the loss of leadership, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A *pre-vote* is a trial round in which a server asks whether it could win. A *handover* is a
//! leadership transfer.

use crate::Reason;
use crate::denial::Denial;
use crate::words::{log_end, shares, timestamp, took};
use raftbank_bank::base::{Endpoint, ServerId, Span, Term, Time};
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
        /// False if the election restriction (paper §5.4.1) is switched off in this run.
        compares_logs: bool,
    },
    /// A voter refused the request that arrived in `arrival`.
    Denied {
        voter: ServerId,
        candidate: ServerId,
        request: &'a RequestVote,
        arrival: &'a Event,
        denial: Option<Denial>,
        shown_by: Option<EventId>,
        election_timeout_min: Span,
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
            Self::Granted {
                voter,
                candidate,
                request,
                arrival,
                shown_by,
                is_honest,
                compares_logs,
            } => {
                let and_log = if compares_logs {
                    format!(", and the log of {candidate} is at least as up to date as its own")
                } else {
                    String::new()
                };
                Reason::new(match (request.pre_vote, is_honest) {
                    (true, _) => format!("{voter} says that it would vote for {candidate}."),
                    (false, false) => {
                        format!("{voter} granted its vote, but it has been made to lie.")
                    }
                    (false, true) => format!(
                        "{voter} granted its vote: it had voted for nobody else in term \
                         {}{and_log}.",
                        request.term
                    ),
                })
                .citing((!request.pre_vote).then_some(arrival))
                .citing(shown_by)
            }
            Self::Denied {
                voter,
                candidate,
                request,
                arrival,
                denial,
                shown_by,
                election_timeout_min,
            } => {
                let why = denial.map_or("; the trace cannot tell why".to_owned(), |denial| {
                    format!(": {}", denied(denial, candidate, request, election_timeout_min))
                });
                let text = format!("{voter} refused {candidate}{why}.");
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

/// Words a refusal as the clause after "S2 refused S1:". `timeout` is the minimum election timeout.
fn denied(denial: Denial, candidate: ServerId, request: &RequestVote, timeout: Span) -> String {
    let asked = request.term;
    match denial {
        Denial::StaleTerm(term) => {
            format!("it was in term {term} already, and {candidate} in term {asked}")
        }
        Denial::Leads(_) => {
            "it was the leader, and had just heard from a majority (Ongaro's dissertation, §4.2.3)"
                .to_owned()
        }
        Denial::HeardLeader { leader, silence, .. } => format!(
            "it had heard from its leader {leader} {} earlier, and supports no candidate within \
             {} of that (Ongaro's dissertation, §4.2.3)",
            took(silence),
            took(timeout),
        ),
        Denial::VotedFor(other, _) => {
            format!("it had voted for {other} in term {asked}, and votes once per term (§5.2)")
        }
        Denial::LogIsNewer(log) => format!(
            "its own log is more up to date, by last term first and then by length. It ends at {}, \
             that of {candidate} at {} (§5.4.1)",
            log_end(log),
            log_end(request.last_log),
        ),
        Denial::Abstains => {
            format!("it had lost blocks, and could not be sure that {candidate} had them")
        }
    }
}
