//! Facts about links and undelivered messages, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A [`LinkChange`] is the action that broke or restored a link, with its time. Sentences call the
//! message with id 7 `m7`.

use crate::Reason;
use crate::links::LinkChange;
use crate::words::{percent, shares, timestamp, timestamp_after, took};
use raftbank_bank::base::random::Ppm;
use raftbank_bank::base::{MessageId, ServerId, Span, Time};
use raftbank_bank::channel::DropReason;
use raftbank_sim::sim::Stamped;
use raftbank_sim::trace::{Envelope, Event, EventId};
use raftbank_text::list;
use raftbank_view::Tally;

#[derive(Debug)]
pub(crate) enum NetworkFact<'a> {
    /// The link from one server to another is broken, possibly in both directions.
    Severed {
        from: ServerId,
        to: ServerId,
        both_ways: bool,
        reason: DropReason,
        since: Option<LinkChange<'a>>,
    },
    /// A link has more delay or loss than the network's setting, in either direction.
    Slow { one: ServerId, other: ServerId, round_trip_max: Span, loss: Ppm },
    /// A server can exchange messages with the counted voters and no others.
    Reaches { server: ServerId, voters: Tally },
    /// No copy of a message has arrived.
    Undelivered {
        label: Label,
        envelope: &'a Envelope,
        sent: &'a Event,
        whereabouts: Whereabouts<'a>,
    },
}

/// The name of a message in a sentence.
#[derive(Debug)]
pub(crate) enum Label {
    /// The complete name: `S1's vote request to S2`.
    Whole(String),
    /// The text before the receiver, so that sentences about several receivers can be merged.
    BeforeReceiver(String),
}

#[derive(Debug)]
pub(crate) enum Whereabouts<'a> {
    InFlight {
        copy: MessageId,
        arrives_at: Time,
        is_link_broken: bool,
        delays: Vec<(&'a Stamped, Option<EventId>)>,
    },
    /// This copy waits for its paused receiver.
    Buffered(MessageId),
    /// The last copy was dropped in this event.
    Dropped(&'a Event, DropCause<'a>),
}

#[derive(Debug)]
pub(crate) enum DropCause<'a> {
    /// The same fault still breaks the link.
    Severed {
        reason: DropReason,
        began: Option<LinkChange<'a>>,
    },
    /// The fault that dropped the message has ended, but another one breaks the link now.
    SeveredAgain {
        began: Option<LinkChange<'a>>,
        ended: LinkChange<'a>,
    },
    /// The link works again.
    Restored {
        began: Option<LinkChange<'a>>,
        since: Option<LinkChange<'a>>,
    },
    /// Random loss at a rate that still applies, to this link alone or to the whole network.
    Loss {
        rate: Ppm,
        is_link_only: bool,
    },
    /// Random loss at a rate that has changed since.
    FormerLoss {
        rate: Ppm,
        until: LinkChange<'a>,
    },
    /// Random loss at a rate that the trace no longer records.
    UnknownLoss,
    ReceiverDown {
        since: Option<&'a Event>,
    },
    Removed,
    BufferFull,
    Corrupted,
}

impl NetworkFact<'_> {
    pub(super) fn reason(&self, now: Time) -> Reason {
        match self {
            Self::Severed { from, to, both_ways, reason, since } => {
                let before = if *both_ways {
                    format!("{from} is cut off from ")
                } else {
                    format!("{from}'s messages do not reach ")
                };
                let after = match since {
                    Some(change) => format!(", since {change}."),
                    None => format!(", because {reason}."),
                };
                // `Reason::of` lets the sentences about several receivers merge into one.
                Reason::of(before, to, after).at(since.and_then(|change| change.event))
            }
            Self::Slow { one, other, round_trip_max, loss } => {
                let lost = match loss {
                    0 => String::new(),
                    loss => format!(", and up to {} are lost", percent(*loss)),
                };
                Reason::new(format!(
                    "Between {one} and {other}, a round trip takes up to {}{lost}.",
                    took(*round_trip_max)
                ))
            }
            Self::Reaches { server, voters } => {
                let shares = shares(&voters.members, &voters.counted);
                Reason::new(match voters.others(*server).as_slice() {
                    [] => format!("{server} can get answers from no other voter: {shares}"),
                    others => format!(
                        "{server} can get answers from {}: with itself, {shares}",
                        list(others)
                    ),
                })
            }
            Self::Undelivered { label, envelope, sent, whereabouts } => {
                let Reason { text, moments, .. } = whereabouts.predicate(envelope, now);
                let message = envelope.message.0;
                let to = envelope.to;
                let reason = match label {
                    Label::Whole(name) => Reason::new(format!("{name}, m{message}, {text}.")),
                    Label::BeforeReceiver(before) => {
                        let receiver = format!("{to} (m{message})");
                        Reason::of(before.clone(), receiver, format!(" {text}."))
                    }
                };
                reason.citing([*sent]).at(moments)
            }
        }
    }
}

impl Whereabouts<'_> {
    /// Words the whereabouts as the rest of a sentence whose subject is the message.
    fn predicate(&self, envelope: &Envelope, now: Time) -> Reason {
        match self {
            Self::InFlight { copy, arrives_at, is_link_broken, delays } => {
                let actions = delays
                    .iter()
                    .map(|(delay, _)| format!("`{}` at {}", delay.action, timestamp(delay.at)));
                let held = if delays.is_empty() {
                    String::new()
                } else {
                    format!(", delayed by {},", list(actions))
                };
                let but =
                    if *is_link_broken { ", but the link is cut, so it will be lost" } else { "" };
                let copy = as_copy(*copy, envelope);
                let left = took(arrives_at.since(now));
                Reason::new(format!("is in flight{copy}{held} and arrives in {left}{but}"))
                    .at(delays.iter().filter_map(|(_, event)| *event))
            }
            Self::Buffered(copy) => {
                let copy = as_copy(*copy, envelope);
                Reason::new(format!("waits{copy} at {}, which is paused", envelope.to))
            }
            Self::Dropped(dropped, cause) => {
                let Reason { text, moments, .. } = cause.clause(dropped, envelope);
                let text = format!("was dropped at {}: {text}", timestamp(dropped.at));
                Reason::new(text).citing([*dropped]).at(moments)
            }
        }
    }
}

fn as_copy(copy: MessageId, original: &Envelope) -> String {
    if copy == original.message { String::new() } else { format!(" as its duplicate m{}", copy.0) }
}

impl DropCause<'_> {
    /// Words the cause as the clause that follows "was dropped at 1.250 s:".
    fn clause(&self, dropped: &Event, envelope: &Envelope) -> Reason {
        let to = envelope.to;
        match *self {
            Self::Severed { reason, began: None } => Reason::new(reason.to_string()),
            Self::Severed { reason, began: Some(began) } => {
                Reason::new(format!("{reason}, since {began}")).at(began.event)
            }
            Self::SeveredAgain { began, ended } => {
                let text =
                    format!("the link was broken then, by a fault that lasted until {ended}");
                Reason::new(text).at(began.and_then(|change| change.event)).at(ended.event)
            }
            Self::Restored { began, since } => {
                let when = since.map_or(String::new(), |change| format!(" since {change}"));
                let events = [began, since].into_iter().filter_map(|change| change?.event);
                Reason::new(format!("the link was broken then, but has worked again{when}"))
                    .at(events)
            }
            Self::Loss { rate, is_link_only: true } => {
                Reason::new(format!("the link loses {} of its messages, by chance", percent(rate)))
            }
            Self::Loss { rate, is_link_only: false } => Reason::new(format!(
                "the network loses {} of all messages, by chance",
                percent(rate)
            )),
            Self::FormerLoss { rate, until } => Reason::new(format!(
                "the link lost {} of its messages by chance, until {until}",
                percent(rate)
            ))
            .at(until.event),
            Self::UnknownLoss => Reason::new("it was lost by chance"),
            Self::ReceiverDown { since } => {
                let when = timestamp_after(", since ", since);
                Reason::new(format!("{to} was down{when}")).citing(since)
            }
            Self::Removed => Reason::new("you dropped it").at(dropped.cause),
            Self::BufferFull => Reason::new(format!("{to} was paused, and its buffer was full")),
            Self::Corrupted => Reason::new(DropReason::Corrupted.to_string()),
        }
    }
}
