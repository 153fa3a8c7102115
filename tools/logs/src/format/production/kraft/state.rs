//! Parses a KRaft quorum state as Java prints it: `CandidateState(localId=2, epoch=7, …)`.

use crate::format::production::template::{field, leading_digits};

/// A KRaft server's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The server knows no leader of its epoch, and may have voted.
    Unattached,
    /// The server is asking for pre-votes.
    Prospective,
    Candidate,
    Leader,
    /// The server led its epoch and has stepped down.
    Resigned,
    Follower,
}

/// A quorum state, whose fields are extracted on demand.
#[derive(Clone, Copy, Debug)]
pub(super) struct State<'a> {
    pub kind: Kind,
    pub epoch: u32,
    /// The text between the parentheses, up to its last complete field if the line was cut off.
    fields: &'a str,
}

impl<'a> State<'a> {
    /// Parses the state at the start of `text`, and returns it with the remaining text.
    pub(super) fn parse(text: &'a str) -> Option<(Self, &'a str)> {
        let (name, text) = text.split_once('(')?;
        let kind = match name.strip_suffix("State").unwrap_or(name) {
            "Unattached" | "Voted" => Kind::Unattached,
            "Prospective" => Kind::Prospective,
            "Candidate" => Kind::Candidate,
            "Leader" => Kind::Leader,
            "Resigned" => Kind::Resigned,
            "Follower" => Kind::Follower,
            _ => return None,
        };
        let mut depth = 1_usize;
        let end = text.bytes().position(|byte| {
            depth = depth + usize::from(byte == b'(') - usize::from(byte == b')');
            depth == 0
        });
        let (fields, rest) = match end {
            Some(end) => (&text[..end], &text[end + 1..]),
            None => (text.rsplit_once(',')?.0, ""),
        };
        Some((Self { kind, epoch: field(fields, "epoch")?.parse().ok()?, fields }, rest))
    }

    /// Wraps the text of an election, `EpochElection(voterStates={…})`, which has no epoch.
    pub(super) fn of_election(kind: Kind, fields: &'a str) -> Self {
        Self { kind, epoch: 0, fields }
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        field(self.fields, name)?.parse().ok()
    }

    /// Returns a follower's leader, from `leaderId=1`, `leader=1` or `leader=host:9093 (id: 1 rack:
    /// null)`.
    pub(super) fn leader(&self) -> Option<&'a str> {
        if self.kind != Kind::Follower {
            return None;
        }
        let leader = field(self.fields, "leaderId").or_else(|| field(self.fields, "leader"))?;
        if leader.parse::<u32>().is_ok() { Some(leader) } else { self.digits_after("(id: ") }
    }

    /// Returns the vote, from `votedId=1` or `votedKey=ReplicaKey(id=1, …)`, which may be in an
    /// `Optional[…]`.
    pub(super) fn vote(&self) -> Option<&'a str> {
        let labels = ["votedId=", "votedKey=ReplicaKey(id=", "votedKey=Optional[ReplicaKey(id="];
        labels.iter().find_map(|label| self.digits_after(label))
    }

    pub(super) fn high_watermark(&self) -> Option<u64> {
        self.digits_after("highWatermark=Optional[LogOffsetMetadata(offset=")?.parse().ok()
    }

    /// Returns the voters, from `voters=[1, 2]` or from the keys of the voter map.
    pub(super) fn voters(&self) -> impl Iterator<Item = &'a str> {
        let list = self.between("voters=[", ']').split(", ").filter(|id| !id.is_empty());
        list.chain(self.voter_states().filter_map(key))
    }

    /// Returns a candidate's voters, and whether each granted its vote if it answered:
    /// `1=GRANTED`, or `1=VoterState(replicaKey=ReplicaKey(id=1, …), state=GRANTED)`.
    pub(super) fn answers(&self) -> impl Iterator<Item = (&'a str, Option<bool>)> {
        let mut voter = None;
        self.voter_states().filter_map(move |piece| {
            voter = key(piece).or(voter);
            match piece.trim_end_matches(')').rsplit_once('=')?.1 {
                "GRANTED" => Some((voter?, Some(true))),
                "REJECTED" => Some((voter?, Some(false))),
                "UNRECORDED" => Some((voter?, None)),
                _ => None,
            }
        })
    }

    /// Splits the map `voteStates` or `voterStates` at its commas.
    fn voter_states(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.between("States={", '}').split(", ")
    }

    fn between(&self, start: &str, end: char) -> &'a str {
        let inner = self.fields.split_once(start).and_then(|(_, rest)| rest.split_once(end));
        inner.map_or("", |(inner, _)| inner)
    }

    fn digits_after(&self, label: &str) -> Option<&'a str> {
        let digits = leading_digits(self.fields.split_once(label)?.1);
        (!digits.is_empty()).then_some(digits)
    }
}

/// Returns the numeric key of a map entry such as `1=…`.
fn key(piece: &str) -> Option<&str> {
    piece.split_once('=').map(|(key, _)| key).filter(|key| key.parse::<u32>().is_ok())
}
