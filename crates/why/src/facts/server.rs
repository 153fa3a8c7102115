//! Facts about one server (up or down, contact with its leader, membership), and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.

use crate::words::{ago, leader_of, timestamp, timestamp_after, took};
use crate::{Hindrance, Reason};
use raftbank_bank::base::{Membership, ServerId, Span, Term, Time};
use raftbank_bank::disk::order::Seat;
use raftbank_sim::action::Action;
use raftbank_sim::sim::Down;
use raftbank_sim::trace::{Event, EventId, EventKind, StopReason};

#[derive(Debug)]
pub(crate) enum ServerFact<'a> {
    /// A server has been down since the event `ended`, which may be a failure to start.
    Down {
        server: ServerId,
        down: &'a Down,
        ended: Option<&'a Event>,
    },
    /// A server went down or failed to start in this event, because of `culprit`.
    WentDown {
        ended: &'a Event,
        culprit: CrashCause<'a>,
    },
    /// A server has been paused since this time and event.
    Paused {
        server: ServerId,
        since: Option<(Time, Option<EventId>)>,
    },
    /// A server regards `leader` as the leader of its term.
    Follows {
        server: ServerId,
        seat: Seat,
        leader: ServerId,
        term: Term,
        contact: Contact<'a>,
    },
    /// The latest append or snapshot that a server received from a leader, and the time left until
    /// its election timeout.
    LastHeard {
        server: ServerId,
        leader: ServerId,
        heard: &'a Event,
        timeout_in: Option<Span>,
    },
    /// The leader that a server followed last.
    Followed {
        server: ServerId,
        leader: ServerId,
        term: Term,
        began: &'a Event,
    },
    /// A server does not lead this term any more.
    NoLongerLeads {
        leader: ServerId,
        term: Term,
    },
    /// A server has been in its current term since `event`, which resulted from `cause`.
    InTermSince {
        server: ServerId,
        event: &'a Event,
        cause: Option<&'a Event>,
    },
    /// A committed membership change removed a server. The change's block was mined in `mined`.
    Removed {
        server: ServerId,
        members: &'a Membership,
        mined: Option<&'a Event>,
        /// Whether every leader has stopped replicating to the server.
        is_abandoned: bool,
    },
    Hindered(Hindrance),
}

/// The state of the connection from a leader to its follower.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Contact<'a> {
    /// A message arrived within an election timeout, and nothing blocks the next one.
    Hears(&'a Event),
    /// The last message is older than an election timeout, or something blocks the next one.
    Silent(&'a Event),
    /// The last message is no longer in the trace.
    Unknown,
}

/// The origin of a crash or stop, with the event of the action that caused it. Besides the user,
/// chaos mode (random faults) and the repair of a damaged disk can crash a server.
#[derive(Clone, Copy, Debug)]
pub(crate) enum CrashCause<'a> {
    User(&'a Event),
    Chaos(&'a Event),
    Repair(&'a Event),
    /// An action other than a crash.
    Action(&'a Event, &'a Action),
    Unknown,
}

/// Returns the noun phrase for a follower in this seat.
pub(crate) fn follower_noun(seat: Seat) -> &'static str {
    match seat {
        Seat::Voter => "a follower",
        Seat::Learner => "a learner, which does not vote",
        Seat::Outsider => "not a member of the cluster",
    }
}

impl ServerFact<'_> {
    pub(super) fn reason(&self, now: Time) -> Reason {
        match *self {
            Self::Down { server, down, ended } => {
                let when = ended.map_or("some time ago".to_owned(), |event| {
                    format!("at {}", timestamp(event.at))
                });
                let how = match down {
                    Down::Crashed => format!("crashed {when}"),
                    Down::Stopped(reason @ StopReason::Unreadable(_)) => {
                        format!("failed to start {when}, {reason}")
                    }
                    Down::Stopped(reason) => format!("stopped {when}, {reason}"),
                };
                Reason::new(format!("{server} is down: it {how}.")).citing(ended)
            }
            Self::WentDown { ended, culprit } => went_down(ended, culprit),
            Self::Paused { server, since } => {
                let when =
                    since.map_or(String::new(), |(at, _)| format!(" since {}", timestamp(at)));
                Reason::new(format!(
                    "{server} has been paused{when}: its incoming messages are buffered."
                ))
                .at(since.and_then(|(_, event)| event))
            }
            Self::Follows { server, seat, leader, term, contact } => {
                // A lost membership is no consequence of the contact with a leader.
                let link = if seat == Seat::Outsider { ". It" } else { ": it" };
                let noun = follower_noun(seat);
                let leader = leader_of(leader, term);
                Reason::new(match contact {
                    Contact::Hears(_) => format!("{server} is {noun}{link} hears from {leader}."),
                    Contact::Silent(heard) => format!(
                        "{server} is {noun}{link} has had no message from {leader}, for {}.",
                        took(now.since(heard.at))
                    ),
                    Contact::Unknown => format!(
                        "{server} is {noun}: the trace cannot tell when it last heard from \
                         {leader}."
                    ),
                })
                .citing(contact.message())
            }
            Self::LastHeard { leader, heard, timeout_in, .. } => {
                let timeout = timeout_in.map_or(String::new(), |left| {
                    format!(" If it hears nothing more, it times out in {}.", took(left))
                });
                let text = format!("It last heard from {leader} {}.{timeout}", ago(heard, now));
                Reason::new(text).citing([heard])
            }
            Self::Followed { leader, term, began, .. } => {
                Reason::new(format!("It followed {}.", leader_of(leader, term))).citing([began])
            }
            Self::NoLongerLeads { leader, term } => {
                Reason::new(format!("{leader} no longer leads term {term}."))
            }
            Self::InTermSince { event, cause, .. } => {
                let at = timestamp(event.at);
                let text = match (&event.kind, cause.map(|cause| &cause.kind)) {
                    (EventKind::Server(_, raftbank_bank::server::Fact::Recovered { .. }), _) => {
                        if event.at == Time::ZERO {
                            "It has been in this term since the run began.".to_owned()
                        } else {
                            format!("It recovered from its disk at {at}.")
                        }
                    }
                    (_, Some(EventKind::Arrived(envelope))) => {
                        let kind = envelope.packet.kind().name();
                        format!("It entered this term at {at}, on a {kind} from {}.", envelope.from)
                    }
                    _ => format!("It entered this term at {at}."),
                };
                Reason::new(text).citing([event]).citing(cause)
            }
            Self::Removed { server, members, mined, is_abandoned } => {
                let when = timestamp_after(" at ", mined);
                let and = if is_abandoned {
                    format!(", and no leader sends blocks to {server} any more")
                } else {
                    String::new()
                };
                Reason::new(format!(
                    "{server} was removed from the cluster{when}. The members are now \
                     {members}{and}."
                ))
                .citing(mined)
            }
            Self::Hindered(hindrance) => Reason::new(hindrance.text()).naming_hindrance(),
        }
    }
}

impl<'a> Contact<'a> {
    /// Returns the arrival of the leader's last message.
    pub(crate) fn message(self) -> Option<&'a Event> {
        match self {
            Self::Hears(heard) | Self::Silent(heard) => Some(heard),
            Self::Unknown => None,
        }
    }
}

fn went_down(ended: &Event, culprit: CrashCause<'_>) -> Reason {
    let at = timestamp(ended.at);
    let (verb, detail) = match &ended.kind {
        EventKind::Stopped(_, StopReason::Unreadable(error)) => {
            ("failed to start", format!(" {}.", error.why))
        }
        EventKind::Crashed { lost, .. } if *lost > 0 => {
            ("went down", format!(" Unsynced writes lost: {lost}."))
        }
        _ => ("went down", String::new()),
    };
    let (text, action) = match culprit {
        CrashCause::User(event) => (format!("You crashed it at {at}."), Some(event)),
        CrashCause::Chaos(event) => (format!("Chaos crashed it at {at}."), Some(event)),
        CrashCause::Repair(event) => (format!("Its repair took it down at {at}."), Some(event)),
        CrashCause::Action(event, action) => {
            (format!("It {verb} at {at}, after `{action}`."), Some(event))
        }
        CrashCause::Unknown => (format!("It {verb} at {at}."), None),
    };
    Reason::new(text + &detail).citing([ended]).citing(action)
}
