//! Finds when a server had a leader and when it had none, from its own lines alone.
//!
//! HashiCorp's followers do not print that they found a leader. But a voter without one times out,
//! so a follower that keeps running and stays quiet has one.

use super::ranges::TimeRange;
use crate::diagnosis::history::Life;
use crate::diagnosis::run_context::RunContext;
use crate::{Content, Detail, EventKind, Format, Server};

/// A server's contact with leaders, including itself.
#[derive(Default)]
pub(in crate::diagnosis) struct Contact {
    /// The times from finding a leader until noticing its loss.
    pub led: Vec<TimeRange>,
    pub leaderless: Vec<Leaderless>,
}

/// A time in which a server knew that it had no leader.
#[derive(Clone, Copy)]
pub(in crate::diagnosis) struct Leaderless {
    pub server: Server,
    pub range: TimeRange,
    /// Whether the server's log ends in this state.
    pub is_ongoing: bool,
}

/// The meaning of a line for its server's contact with a leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sign {
    Leads,
    HearsLeader,
    /// The server became a follower, with or without a leader.
    Follows,
    /// The server lost a leader that the line names.
    LostLeader,
    HasNoLeader,
    /// The server will not time out, so its silence means nothing.
    Passive,
}

impl Contact {
    pub(super) fn of(cx: &RunContext, server: Server) -> Self {
        let mut contact = Self::default();
        let lives = &cx.history.member(server).lives;
        for (number, life) in lives.iter().enumerate() {
            let tracker = Tracker { cx, server, contact: &mut contact, state: State::default() };
            tracker.follow(life, number + 1 == lives.len());
        }
        contact
    }

    /// Returns the times without a leader that end at this time or later.
    pub(crate) fn leaderless_since(&self, at_us: u64) -> &[Leaderless] {
        let first = self.leaderless.partition_point(|leaderless| leaderless.range.until_us < at_us);
        &self.leaderless[first..]
    }

    /// Whether the server had a leader until this event.
    pub(crate) fn has_lost_leader(&self, cx: &RunContext, event: usize) -> bool {
        self.led.binary_search_by_key(&event, |range| range.events[1]).is_ok()
            || matches!(cx.detail(event), Some(Detail::LostLeader { leader: Some(_) }))
    }

    pub(crate) fn ongoing(&self) -> Option<&Leaderless> {
        self.leaderless.last().filter(|leaderless| leaderless.is_ongoing)
    }
}

/// A state machine that reads one life of a server, from a start to the next, into its [`Contact`].
struct Tracker<'a> {
    cx: &'a RunContext<'a>,
    server: Server,
    contact: &'a mut Contact,
    state: State,
}

#[derive(Default)]
struct State {
    /// The time since which the server has had a leader, and the event that shows it.
    led: Option<(u64, usize)>,
    /// The first and the latest event of the current time without a leader.
    leaderless: Option<(usize, usize)>,
    /// The event at which the server became a follower of no known leader.
    quiet: Option<usize>,
    is_leader: bool,
    is_passive: bool,
    leader_term: u32,
}

impl Tracker<'_> {
    /// Reads the life's events, and closes the ranges that are still open at its end.
    fn follow(mut self, life: &Life, is_last: bool) {
        for at in life.events.iter().copied() {
            if let Some(sign) = self.sign(at) {
                self.observe(at, sign);
            }
        }
        let (cx, last) = (self.cx, life.last());
        self.settle(last);
        self.end_led(last);
        let Some((_, latest)) = self.state.leaderless else { return };
        // A candidate keeps printing, so after a longer silence lines must be missing.
        let is_recent = cx.elapsed_us(latest, last) <= cx.timelines.timing.detection_us;
        let is_ongoing = is_recent && (self.state.quiet.is_none() || self.names_leaders());
        self.end_leaderless(is_ongoing.then_some(last), is_ongoing && is_last);
    }

    fn observe(&mut self, at: usize, sign: Sign) {
        // A server that gives up on its leader evidently does time out.
        self.state.is_passive &= sign != Sign::LostLeader;
        self.settle(at);
        match sign {
            Sign::Leads | Sign::HearsLeader => {
                // A quiet follower may have found its leader earlier than this line, unless the
                // format would have said so.
                let is_exact = self.state.quiet.take().is_none() || self.names_leaders();
                self.end_leaderless(is_exact.then_some(at), false);

                // Another leader, or a change of the server's own role, begins a new range.
                let is_same = |(_, event)| self.cx.detail(event) == self.cx.detail(at);
                let is_leader = sign == Sign::Leads;
                if !self.state.led.is_some_and(is_same) || self.state.is_leader != is_leader {
                    self.end_led(at);
                }
                self.state.led.get_or_insert((self.cx.at_us(at), at));
                self.state.is_leader = is_leader;
            }
            Sign::Follows => {
                if self.state.is_leader || self.state.leaderless.is_some() {
                    self.lose(at);
                }
                self.state.quiet = self.state.led.is_none().then_some(at);
            }
            Sign::LostLeader | Sign::HasNoLeader => {
                // A follower may have had a leader while it was quiet, so its earlier time without
                // one ends at the last evidence.
                let may_have_had_one = match self.cx.history.format {
                    Format::HashiCorp => sign == Sign::LostLeader,
                    _ => !self.names_leaders(),
                };
                if self.state.quiet.take().is_some() && may_have_had_one {
                    self.end_leaderless(None, false);
                }
                self.lose(at);
                self.state.is_passive = false;
                // If only warnings are logged, no line would say that the server has a leader
                // again.
                if !self.cx.history.shows.roles {
                    self.end_leaderless(None, false);
                }
            }
            Sign::Passive => {
                self.end_led(at);
                self.end_leaderless(None, false);
                self.state.is_passive = true;
            }
        }
    }

    /// Whether the format has a line for each leader that a follower finds.
    fn names_leaders(&self) -> bool {
        matches!(self.cx.history.format, Format::Etcd | Format::Kraft)
    }

    /// Concludes that a follower has a leader if it would otherwise have timed out by `now`.
    fn settle(&mut self, now: usize) {
        let (cx, detection_us) = (self.cx, self.cx.timelines.timing.detection_us);
        let is_overdue = |since: &mut usize| cx.elapsed_us(*since, now) > detection_us;
        let Some(quiet) = self.state.quiet.take_if(is_overdue) else { return };
        self.end_leaderless(None, false);
        if !self.state.is_passive && matches!(cx.history.format, Format::HashiCorp | Format::RaftRs)
        {
            self.state.led = Some((cx.at_us(quiet) + detection_us, quiet));
        }
    }

    /// Begins or extends a time without a leader.
    fn lose(&mut self, at: usize) {
        self.end_led(at);
        self.state.is_leader = false;
        self.state.leaderless.get_or_insert((at, at)).1 = at;
    }

    fn end_led(&mut self, at: usize) {
        if let Some((from_us, event)) = self.state.led.take() {
            self.contact.led.push(self.cx.range(event, at).starting_at(from_us));
        }
    }

    /// Ends the time without a leader at `until`, or else at its latest evidence.
    fn end_leaderless(&mut self, until: Option<usize>, is_ongoing: bool) {
        if let Some((first, latest)) = self.state.leaderless.take() {
            let range = self.cx.range(first, until.unwrap_or(latest));
            self.contact.leaderless.push(Leaderless { server: self.server, range, is_ongoing });
        }
    }

    /// Returns what the event says about the server's contact with a leader, if anything.
    fn sign(&mut self, at: usize) -> Option<Sign> {
        let (log, format) = (self.cx.log, self.cx.history.format);
        Some(match (log.events[at].kind, log.contexts()[at].detail) {
            (EventKind::Lead { .. }, _) => Sign::Leads,
            (EventKind::Follow { .. }, _) => Sign::Follows,
            (_, Some(Detail::LostLeader { leader: Some(_) })) => Sign::LostLeader,
            (EventKind::Timeout { .. }, _)
            | (_, Some(Detail::PreCandidate { .. } | Detail::LostLeader { .. }))
            | (_, Some(Detail::QuorumLost)) => Sign::HasNoLeader,
            (_, Some(Detail::NotAVoter | Detail::Removed)) => Sign::Passive,
            (_, Some(Detail::LeaderIs { leader, term })) if leader != self.server => {
                let former = std::mem::replace(&mut self.state.leader_term, term);
                // Some lines only name the leader that the server remembers, which may be dead:
                // KRaft's for an epoch already seen or just after a start, and HashiCorp's unless
                // the server had no leader.
                let is_memory = match format {
                    Format::Kraft => {
                        former == term
                            || former == 0
                                && self.state.led.is_none()
                                && self.state.leaderless.is_none()
                    }
                    Format::HashiCorp => self.state.leaderless.is_none(),
                    _ => false,
                };
                (!is_memory).then_some(Sign::HearsLeader)?
            }
            (EventKind::Sent(message), _) if matches!(message.content, Content::Ack { .. }) => {
                Sign::HearsLeader
            }
            _ => return None,
        })
    }
}
