//! Describes a cluster that makes no progress although all faults have ended: who led, and what the
//! nodes answered.

use super::{Finding, Property, Record};
use crate::protocol::{Node, Operation};
use crate::trace::LineId;
use crate::world::Request;
use raftbank_logs::Span;
use raftbank_text::list;

/// The number of last requests to show.
const REQUESTS_SHOWN: usize = 3;

impl Record {
    /// Words the failure of a run that has made no progress since `since_ms`.
    pub(super) fn stall_finding(&self, since_ms: u64) -> Finding {
        // The proof is the last few requests, and the last leader's election.
        let last = &self.history[self.history.len().saturating_sub(REQUESTS_SHOWN)..];
        let (leadership, line) = self.leadership(since_ms);
        let mut proof: Vec<LineId> = last.iter().flat_map(Request::lines).chain(line).collect();
        proof.sort_unstable();

        // Say so if only the reads fail.
        let is_write = |request: &&Request| matches!(request.operation, Operation::Write { .. });
        let mut writes = self.history.iter().filter(is_write).filter_map(Request::success);
        let has_written = writes.any(|answered| self.trace.time_ms(answered.line) >= since_ms);
        let waited = Span((self.trace.now_ms - since_ms) * 1000);
        let is_reading =
            last.iter().any(|request| matches!(request.operation, Operation::Read { .. }));
        let start = if has_written && is_reading {
            format!("No read succeeded for {waited}, although a write did and")
        } else {
            format!("No request succeeded for {waited}, although")
        };
        let errors = self.errors(since_ms);
        let text = format!("{start} all nodes and links were up. {leadership}{errors}");
        Finding { property: Property::Progress, text, proof }
    }

    /// Returns a sentence on who led since that time, and the line of the last leader's election.
    fn leadership(&self, since_ms: u64) -> (String, Option<LineId>) {
        let inference = &self.inference;
        let leaders = inference.leaders.iter();
        let active: Vec<_> = leaders.filter(|(_, led)| led.last_append_ms >= since_ms).collect();
        if let Some(((term, node), leader)) = active.last() {
            let mut text = match active.len() {
                1 => format!("{node} led term {term}"),
                terms => format!(
                    "{terms} terms had a leader in that time; {node} led the last, term {term}"
                ),
            };
            let silence_ms = self.trace.now_ms - leader.last_append_ms;
            if silence_ms > self.plan.election_timeout_ms {
                text += &format!(", but sent no append in the last {}", Span(silence_ms * 1000));
            }
            return (text + ".", Some(leader.line));
        }

        // Nobody sent an append. Say how far the elections got, as far as the messages show.
        let is_recent = |line: &LineId| self.trace.time_ms(*line) >= since_ms;
        let election = inference.last_election.filter(|(_, line)| is_recent(line));
        let detail = match election {
            _ if self.plan.node_count == 1 => {
                "a single node sends no messages, and must win by its own vote".to_owned()
            }
            _ if inference.first_unknown.is_some() => {
                "some messages were not recognised".to_owned()
            }
            Some((term, _)) => format!("elections reached term {term}, but no append followed"),
            None if inference.last_pre_vote.as_ref().is_some_and(is_recent) => {
                "nodes asked for pre-votes, but none started an election".to_owned()
            }
            None if inference.has_recognised => {
                "no node sent an append or started an election".to_owned()
            }
            None => "no Raft message was recognised".to_owned(),
        };
        (format!("Nobody was seen to lead in that time: {detail}."), None)
    }

    /// Quotes each node's last error since that time, the leader's first.
    fn errors(&self, since_ms: u64) -> String {
        let mut groups: Vec<(&String, Vec<Node>)> = Vec::new();
        let recent = self.last_errors.iter().filter(|(_, (at_ms, _))| *at_ms >= since_ms);
        for (node, (_, error)) in recent {
            match groups.iter_mut().find(|(wording, _)| *wording == error) {
                Some((_, nodes)) => nodes.push(*node),
                None => groups.push((error, vec![*node])),
            }
        }
        if groups.is_empty() {
            return " No node answered with an error.".to_owned();
        }
        let leader = self.inference.leader();
        groups.sort_by_key(|(_, nodes)| leader.is_none_or(|leader| !nodes.contains(&leader)));
        let quote = |(error, nodes)| format!(" {} answered {error}.", list(nodes));
        groups.into_iter().map(quote).collect()
    }
}
