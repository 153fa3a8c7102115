//! The part of the scan that finds leaderships, in the lines of both leaders and followers.
//!
//! `at` is always the position of the event that is being scanned, and a term of 0 is unknown.
//!
//! A leadership is referred to by its position in the history.

use super::{Scan, State};
use crate::diagnosis::history::{End, EndKind, Leadership, Link};
use crate::event::Message;
use crate::read::time::SECOND_US;
use crate::{Content, Context, Detail, Event, EventKind, Format, Server};

/// A product's transfer that has not ended the leadership within this time has failed.
const TRANSFER_US: u64 = 15 * SECOND_US;

impl Scan<'_> {
    /// Records what the event shows about the beginning, the activity or the end of a leadership.
    pub(super) fn observe_leaders(&mut self, at: usize, event: &Event, context: &Context) {
        let server = event.server;
        let is_alias = |leader| self.history.is_alias(leader, self.speakers);
        match context.detail {
            Some(Detail::LeaderIs { leader, term })
                if !is_alias(leader) || self.differs_by_address(leader) =>
            {
                let leadership = self.leadership(at, leader, term);
                self.accept(at, server, leadership);
            }

            // KRaft's line goes on to the new role, which then ends this leadership.
            Some(Detail::LostLeader { leader })
                if leader == Some(server) && context.format == Format::Kraft =>
            {
                self.leadership(at, server, self.history.member(server).term);
            }
            // A log may begin with the loss of a leader whose election it does not show.
            Some(Detail::LostLeader { leader: Some(leader) })
                if self.history.leaderships.is_empty()
                    && !is_alias(leader)
                    && self.history.campaigns.len() <= 1 =>
            {
                let begin = self.history.campaigns.first().map_or(at, |campaign| campaign.begin);
                let transfer = self.state(server).transfer;
                let position = self.leadership(transfer.unwrap_or(begin).min(begin), leader, 0);
                self.history.leaderships[position].transfer = transfer;
                if leader == server {
                    self.end_leadership(at, server, EndKind::SteppedDown(0));
                }
            }
            // HashiCorp's followers name a leader only when they lose it.
            Some(Detail::LostLeader { leader: Some(leader) })
                if context.format == Format::HashiCorp
                    && !self.speakers.contains(leader)
                    && !is_alias(leader)
                    && self.speakers.len() == 1
                    && !self.has_just_led(leader) =>
            {
                self.add(at, leader, 0);
            }
            Some(Detail::QuorumLost) => {
                // Only a leader can lose its quorum, even if no line has shown it leading.
                if self.state(server).leading.is_none() && !self.has_just_led(server) {
                    let term = self.member(server).term.max(context.own_term(event));
                    if !self.is_superseded(at, server, term) {
                        self.leadership(at, server, term);
                    }
                }
                self.end_leadership(at, server, EndKind::QuorumLost);
            }
            Some(Detail::Removed) => self.end_leadership(at, server, EndKind::SteppedDown(0)),
            Some(Detail::StepDown) => {
                if let Some(leadership) = self.state(server).leading {
                    self.history.leaderships[leadership].transfer = Some(at);
                }
            }
            Some(Detail::Transfer { to }) => {
                // An excerpt may begin here. HashiCorp's line may come after the leadership.
                if self.history.leaderships.is_empty()
                    && to != Some(server)
                    && context.format != Format::HashiCorp
                {
                    self.leadership(at, server, self.history.member(server).term);
                }
                let latest = self.history.leaderships.len().checked_sub(1);
                // A leader may report the transfer only after its successor has won.
                let State { leading, last_won, .. } = *self.state(server);
                let own = if to == Some(server) { None } else { last_won };
                if let Some(leadership) = leading.or(own).or(latest) {
                    self.history.leaderships[leadership].transfer.get_or_insert(at);
                } else {
                    self.state(server).transfer = Some(at);
                }
            }
            Some(Detail::HigherTerm { term, .. }) => self.step_down(at, server, term),
            Some(Detail::PreCandidate { term }) => self.step_down(at, server, term),
            _ => {}
        }
        match event.kind {
            EventKind::Lead { term } => self.win(at, server, term),
            EventKind::Follow { term } | EventKind::Timeout { term } => {
                self.step_down(at, server, term)
            }
            EventKind::Sent(message) | EventKind::Received(message) => {
                self.replicate(at, event, context, message)
            }
            _ => {}
        }
        // Production leaders step down without a majority, so any line of theirs shows that they
        // still lead.
        let shows_leadership =
            context.format.is_production() || matches!(event.kind, EventKind::Commit { .. });
        if let Some(leadership) = self.state(server).leading
            && shows_leadership
            && self.history.member(server).life_at(at).is_some_and(|life| at <= life.last())
            && !matches!(event.kind, EventKind::Start { .. } | EventKind::Crash)
        {
            self.mark_active(at, leadership);
        }
    }

    /// Whether a leader that steps down at `at` came before the latest known one. A log may begin
    /// after a successor's election, and before the old leader notices.
    fn is_superseded(&self, at: usize, server: Server, term: u32) -> bool {
        // The server's next line may be the first to give its term.
        let next =
            self.history.member(server).life_at(at).and_then(|life| {
                life.events.get(life.events.partition_point(|event| *event <= at))
            });
        let term = term.max(next.map_or(0, |next| self.log.events[*next].kind.term()));
        self.history
            .leaderships
            .last()
            .is_some_and(|latest| latest.end.is_none() && term < latest.term)
    }

    /// Whether a server and the latest leader have two addresses, so that they are two servers.
    fn differs_by_address(&self, server: Server) -> bool {
        let has_address =
            |server: Server| self.log.ids().get(server.index()).is_some_and(|id| id.contains(':'));
        self.history.leaderships.last().is_some_and(|latest| {
            latest.leader != server && has_address(latest.leader) && has_address(server)
        })
    }

    fn has_just_led(&self, server: Server) -> bool {
        self.history.leaderships.last().is_some_and(|leadership| leadership.leader == server)
    }

    /// Records a server's own announcement of its win.
    fn win(&mut self, at: usize, server: Server, term: u32) {
        if self.merge_misread_victory(at, server, term) {
            return;
        }

        // A win in a later term ends the server's earlier leadership.
        if let Some(former) = self.state(server).leading
            && (1..term).contains(&self.history.leaderships[former].term)
        {
            self.end_leadership(at, server, EndKind::SteppedDown(term));
        }

        // Other servers' lines may have implied this leadership already. The win then dates it.
        let is_new = |leadership: &Leadership| {
            leadership.end.is_some() && (leadership.has_victory || term == 0)
        };
        let position = match self.find(server, term) {
            Some(known) if !is_new(&self.history.leaderships[known]) => known,
            _ => self.add(at, server, term),
        };
        let leadership = &mut self.history.leaderships[position];
        if !leadership.has_victory {
            leadership.begin = at;
            leadership.last_active = at;
            leadership.has_victory = true;
            leadership.end = None;
        }
        self.state(server).leading = Some(position);
        self.state(server).last_won = Some(position);
        self.accept(at, server, position);
    }

    /// Merges a win into the server's previous one if its term is lower, and returns whether it
    /// did. A running server cannot win a lower term than it has led, so one of the two guessed
    /// terms is wrong.
    fn merge_misread_victory(&mut self, at: usize, server: Server, term: u32) -> bool {
        let State { last_won, last_campaign, .. } = *self.state(server);
        let Some(position) = last_won else { return false };
        let former = &mut self.history.leaderships[position];
        let [was_guess, is_guess] =
            [former.begin, at].map(|event| self.log.contexts()[event].is_guess);
        if !(1..former.term).contains(&term) || !was_guess && !is_guess {
            return false;
        }
        // A timeout line may give the term before the increment.
        let was_candidate = last_campaign.is_some_and(|campaign| {
            (term - 1..=term).contains(&self.history.campaigns[campaign].term)
        });
        if was_guess && (was_candidate || !is_guess) {
            if former.end.is_some() {
                return false;
            }
            self.leaderships.remove(&(former.term, server));
            self.leaderships.insert((term, server), position);
            former.term = term;
        }
        true
    }

    fn step_down(&mut self, at: usize, server: Server, term: u32) {
        let Some(leadership) = self.state(server).leading else { return };
        let leadership = &self.history.leaderships[leadership];
        // With clock skew, another server's line may name the leader before its own candidacy
        // appears.
        let is_earlier = term < leadership.term
            || term == leadership.term
                && matches!(self.log.events[at].kind, EventKind::Timeout { .. });
        if term == 0 || !is_earlier {
            self.end_leadership(at, server, EndKind::SteppedDown(term));
        }
    }

    pub(super) fn end_leadership(&mut self, at: usize, server: Server, kind: EndKind) {
        if let Some(leadership) = self.state(server).leading.take() {
            // When Vault is sealed, which stops its Raft, it hands over without a line that says
            // so. A step-down during a shutdown therefore counts as a transfer.
            let has_stepped_down = matches!(kind, EndKind::SteppedDown(_));
            let shutdown = if has_stepped_down { self.state(server).shutdown } else { None };
            let leadership = &mut self.history.leaderships[leadership];
            leadership.end = Some(End { event: at, kind });
            let at_us = |event: usize| self.log.events[event].at_us;
            // Only a product announces its stop before the handover is done.
            let limit_us = match (self.history.format.is_production(), has_stepped_down) {
                (true, _) => TRANSFER_US,
                (false, true) => SECOND_US,
                (false, false) => 0,
            };
            let is_recent =
                |transfer: &usize| at_us(at).saturating_sub(at_us(*transfer)) < limit_us;
            leadership.transfer = leadership.transfer.filter(is_recent).or(shutdown);
        }
    }

    /// Records an AppendEntries request or its reply on the link between a leader and a follower.
    fn replicate(&mut self, at: usize, event: &Event, context: &Context, message: Message) {
        let Message { peer, content, .. } = message;
        let is_sent = matches!(event.kind, EventKind::Sent(_));
        let is_request = match content {
            Content::Append { .. } => true,
            Content::Ack { .. } | Content::Reject { .. } => false,
            _ => return,
        };
        let by_leader = is_request == is_sent;
        let (leader, follower) =
            if by_leader { (event.server, peer) } else { (peer, event.server) };
        let term = content.term();
        // A rejection carries the follower's term, which the receiver need not lead.
        let is_proof = term > 0 && !context.is_guess && !matches!(content, Content::Reject { .. });

        // The message may be the first sign of the leadership, if the term has no other leader.
        let of_term = (term, Server(0))..=(term, Server(u8::MAX));
        let has_rival = self.leaderships.range(of_term).next().is_some();
        let position = match self.find(leader, term) {
            None if is_proof && !has_rival => Some(self.leadership(at, leader, term)),
            None if !is_request => self.states[leader.index()].leading,
            known => known,
        };
        let Some(position) = position else { return };
        if leader == follower {
            return;
        }

        // A request that the follower received counts as an answer, since it shows that the link
        // works.
        let Leadership { links, term: led, .. } = &mut self.history.leaderships[position];
        links.resize(self.states.len(), Link::default());
        let link = &mut links[follower.index()];
        match content {
            Content::Append { index, is_heartbeat, .. } if is_sent => {
                link.request(at, index, is_heartbeat)
            }
            Content::Append { is_heartbeat, index, .. } => {
                link.answer(at);
                if term == 0 || term >= self.member(follower).term {
                    self.member(follower).shows_heartbeats |= is_heartbeat;
                    self.receive_from_leader(at, follower, position, index);
                }
            }
            Content::Ack { index, .. } => {
                link.answer(at);
                link.rejected = None;
                if link.acknowledged.is_none_or(|(highest, _)| highest < index) {
                    link.acknowledged = Some((index, at));
                }
                if is_sent {
                    self.receive_from_leader(at, follower, position, index);
                } else {
                    self.mark_active(at, position);
                }
            }
            // A follower in a later term does reply, but no longer follows this leader.
            _ if term > *led => link.answered += 1,
            _ => {
                link.answer(at);
                link.rejected = Some((link.rejected.map_or(0, |rejected| rejected.0) + 1, at));
            }
        }
    }

    /// Records that a follower received a message from its leader.
    fn receive_from_leader(&mut self, at: usize, follower: Server, leadership: usize, index: u64) {
        let now_us = self.log.events[at].at_us;
        if let Some((before_us, former_index)) =
            self.state(follower).last_append.replace((now_us, index))
            && now_us > before_us
        {
            // A message that brings no new index is a heartbeat.
            self.member(follower).shows_heartbeats |= index == former_index;
        }
        self.accept(at, follower, leadership);
    }

    /// Records that `server` accepts this leadership as the current one.
    fn accept(&mut self, at: usize, server: Server, position: usize) {
        self.mark_active(at, position);
        self.close_campaign(server);
        let Leadership { term, leader, .. } = self.history.leaderships[position];
        let state = &mut self.states[server.index()];
        for campaign in state.open_campaigns.drain(..) {
            self.history.campaigns[campaign].joined = Some(position);
        }
        state.vote = state.vote.max(Some((term, leader)));
        // The leader may extend the server's log without any line showing it.
        if !self.history.shows.stores {
            state.log_end = None;
        }
        if state.leading.is_some_and(|own| own != position) && leader != server {
            self.step_down(at, server, term);
        }
    }

    /// Records that the leadership was active at `at`, unless a successor has appeared.
    pub(super) fn mark_active(&mut self, at: usize, position: usize) {
        if position + 1 == self.history.leaderships.len() {
            self.history.leaderships[position].last_active = at;
        }
    }

    /// Returns this leader's known leadership of the term. If either term is unknown, that may be
    /// the latest leadership, which then learns its term.
    fn find(&mut self, leader: Server, term: u32) -> Option<usize> {
        if let Some(known) = self.leaderships.get(&(term, leader)) {
            return Some(*known);
        }
        let position = self.history.leaderships.len().checked_sub(1)?;
        let latest = &mut self.history.leaderships[position];
        let is_contested =
            self.history.campaigns.last().is_some_and(|campaign| campaign.begin >= latest.begin);
        if latest.leader != leader || term > 0 && (latest.term > 0 || is_contested) {
            return None;
        }
        if term > 0 {
            latest.term = term;
            self.leaderships.insert((term, leader), position);
        }
        Some(position)
    }

    /// Returns the leadership that a line implies, adding it if it is new.
    fn leadership(&mut self, at: usize, leader: Server, term: u32) -> usize {
        self.find(leader, term).unwrap_or_else(|| {
            let position = self.add(at, leader, term);
            let member = self.history.member(leader);
            // A server whose start is in the log prints its wins. Only a term shows that it led
            // earlier.
            let is_possible = match term {
                0 => member.lives.first().is_none_or(|life| !life.is_new),
                _ => member.term <= term,
            };
            if member.stopped.is_none() && is_possible {
                self.state(leader).leading.get_or_insert(position);
            }
            position
        })
    }

    fn add(&mut self, at: usize, leader: Server, term: u32) -> usize {
        let position = self.history.leaderships.len();
        if term > 0 {
            self.leaderships.insert((term, leader), position);
        }
        self.history.leaderships.push(Leadership {
            leader,
            term,
            begin: at,
            has_victory: false,
            last_active: at,
            end: None,
            transfer: None,
            links: Vec::new(),
        });
        position
    }
}
