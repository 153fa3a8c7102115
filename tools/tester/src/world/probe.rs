//! Measures the election timeout: cuts all links of a working cluster, and times how long its
//! followers wait before they campaign.
//!
//! A cluster's first election says nothing, because many nodes start it at once. A *campaign* is a
//! request for a vote or a pre-vote, or any message with a new term.

use super::network::Condition;
use super::{Due, World};
use crate::infer::Tag;
use crate::protocol::Node;

/// A shorter wait is a reaction to a message, or part of one broadcast.
const SHORTEST_WAIT_MS: u64 = 20;

/// The time allowed for a first message, and for an election. Slow starters get longer.
const MESSAGE_TIMEOUT_MS: u64 = 1_000;
const ELECTION_TIMEOUT_MS: u64 = 20_000;

/// The number of followers to wait for.
const SAMPLES: usize = 2;

#[derive(Debug)]
pub(super) struct Probe {
    is_cut: bool,
    /// The highest term in any message before the cut.
    term: u32,
    timers: Vec<Timer>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Timer {
    /// The time of the node's last received message, or of its first campaign.
    reset_ms: Option<u64>,
    /// The wait until its first message after the cut.
    silence_ms: Option<u64>,
    /// The wait until its first campaign after the cut.
    wait_ms: Option<u64>,
}

impl Probe {
    pub(super) fn new(node_count: u8) -> Self {
        Self { is_cut: false, term: 0, timers: vec![Timer::default(); node_count.into()] }
    }

    pub(super) fn receive(&mut self, node: Node, now_ms: u64) {
        self.timers[node.index()].reset_ms = Some(now_ms);
    }

    /// Returns the longest wait. If messages have no term, any message stands for a campaign,
    /// provided that not only the leader sent one.
    pub(super) fn election_timeout_ms(&self) -> Option<u64> {
        let silences = self.timers.iter().filter_map(|timer| timer.silence_ms);
        let is_fallback = self.term == 0 && silences.clone().count() > 1;
        self.waits().max().or(if is_fallback { silences.max() } else { None })
    }

    fn waits(&self) -> impl Iterator<Item = u64> {
        self.timers.iter().filter_map(|timer| timer.wait_ms)
    }
}

impl World {
    /// Cuts all links for good, and schedules the end of the run in case no follower campaigns.
    pub(super) fn force_election(&mut self) {
        let Some(probe) = &mut self.probe else { return };
        probe.is_cut = true;
        let cut = Condition { is_cut: true, ..Condition::default() };
        self.network.add_fault(|_, _| true, cut, u64::MAX, &mut self.trace);
        let now_ms = self.trace.now_ms;
        self.schedule(now_ms + MESSAGE_TIMEOUT_MS, Due::EndIfSilent);
        self.schedule(now_ms + ELECTION_TIMEOUT_MS.max(3 * now_ms), Due::End);
    }

    /// Times a message that `node` sends, and ends the run once there are enough samples.
    pub(super) fn time_message(&mut self, node: Node, tag: &Tag) {
        let Some(probe) = &mut self.probe else { return };
        let (now_ms, term) = (self.trace.now_ms, tag.term().unwrap_or_default());
        if !probe.is_cut {
            probe.term = probe.term.max(term);
            return;
        }
        let timer = &mut probe.timers[node.index()];
        let elapsed_ms = timer.reset_ms.map(|reset_ms| now_ms - reset_ms);
        let wait_ms = elapsed_ms.filter(|elapsed_ms| *elapsed_ms >= SHORTEST_WAIT_MS);
        timer.silence_ms = timer.silence_ms.or(wait_ms);
        if self.inference.leader() == Some(node) || !(tag.is_campaign() || term > probe.term) {
            return;
        }
        timer.reset_ms = Some(now_ms);
        timer.wait_ms = timer.wait_ms.or(wait_ms);
        if probe.waits().count() >= SAMPLES.min(probe.timers.len() - 1) {
            self.schedule(now_ms, Due::End);
        }
    }
}
