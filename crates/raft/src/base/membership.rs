//! Cluster membership: the voters and learners.

use super::{Digest, ServerId, Set};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::sync::Arc;

/// The servers of a cluster at some log index (paper §6; dissertation §4).
///
/// While the voters change, the membership is *joint*: it has an old and a new set of voters, and
/// every decision needs a majority of each.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Membership {
    // Behind a pointer, because every message and `Ready` has room for a snapshot's membership.
    // Inline, the sets would double their size, and moving them would take a quarter of the time
    // that committing an entry takes.
    sets: Arc<Sets>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Sets {
    /// The servers whose votes and acknowledgements count. Never empty.
    voters: Set<ServerId>,
    /// The old voters during a change. They count too until the change is complete.
    outgoing: Set<ServerId>,
    /// The servers that receive the log but do not vote. One that is also in `outgoing` votes until
    /// the change is complete.
    learners: Set<ServerId>,
}

/// An invalid combination of voters and learners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MembershipError {
    /// The set of voters is empty.
    #[error("a cluster needs at least one voter")]
    NoVoter,
    /// A server is both voter and learner.
    #[error("{0} cannot both vote and only learn: name it once")]
    VoterAndLearner(ServerId),
}

impl Membership {
    /// Creates a non-joint membership.
    ///
    /// # Errors
    /// If there is no voter, or a server is in both sets.
    pub fn new(voters: Set<ServerId>, learners: Set<ServerId>) -> Result<Self, MembershipError> {
        Self::unchecked(voters, Set::new(), learners).checked()
    }

    /// Creates a membership without learners.
    ///
    /// # Panics
    /// If there is no voter. [`Membership::new`] returns an error instead.
    pub fn of(voters: impl IntoIterator<Item = ServerId>) -> Self {
        let voters = voters.into_iter().collect();
        Self::new(voters, Set::new()).expect("a cluster has at least one voter")
    }

    /// Returns the joint membership that leads from this one to `target`.
    ///
    /// # Panics
    /// If either is already joint.
    pub fn joint_with(&self, target: &Self) -> Self {
        assert!(!self.is_joint() && !target.is_joint(), "one change is made at a time");
        let outgoing = self.sets.voters.clone();
        Self::unchecked(target.sets.voters.clone(), outgoing, target.sets.learners.clone())
    }

    /// Returns the membership that results once the change of voters is complete.
    pub fn settled(&self) -> Self {
        Self::unchecked(self.sets.voters.clone(), Set::new(), self.sets.learners.clone())
    }

    /// Whether a single entry may change `before` to this. Voters only change through a joint
    /// membership.
    pub fn may_follow(&self, before: &Self) -> bool {
        match (before.is_joint(), self.is_joint()) {
            (true, _) => *self == before.settled(),
            (false, true) => self.sets.outgoing == before.sets.voters,
            (false, false) => self.sets.voters == before.sets.voters,
        }
    }

    pub fn voters(&self) -> &Set<ServerId> {
        &self.sets.voters
    }

    /// Returns the old voters of a joint membership, or an empty set.
    pub fn outgoing(&self) -> &Set<ServerId> {
        &self.sets.outgoing
    }

    pub fn learners(&self) -> &Set<ServerId> {
        &self.sets.learners
    }

    /// Whether a change of voters is in progress.
    pub fn is_joint(&self) -> bool {
        !self.sets.outgoing.is_empty()
    }

    /// Whether the server is in the new or the old set of voters.
    pub fn is_voter(&self, server: ServerId) -> bool {
        self.sets.voters.contains(&server) || self.sets.outgoing.contains(&server)
    }

    pub fn contains(&self, server: ServerId) -> bool {
        self.is_voter(server) || self.sets.learners.contains(&server)
    }

    /// Iterates over all voters and learners in order, each once.
    pub fn all(&self) -> impl Iterator<Item = ServerId> + '_ {
        let last = [&self.sets.voters, &self.sets.outgoing, &self.sets.learners]
            .map(|servers| servers.last());
        let count = last.into_iter().flatten().max().map_or(0, |last| last.number());
        (1..=count).filter_map(ServerId::member).filter(|server| self.contains(*server))
    }

    /// Feeds the membership into a digest. Each set is prefixed with its length, so that different
    /// memberships never produce the same bytes.
    #[doc(hidden)]
    pub fn digest_into(&self, digest: &mut Digest) {
        for servers in [&self.sets.voters, &self.sets.outgoing, &self.sets.learners] {
            digest.number(servers.len() as u64);
            servers.iter().for_each(|server| {
                digest.number(server.number().into());
            });
        }
    }

    fn unchecked(voters: Set<ServerId>, outgoing: Set<ServerId>, learners: Set<ServerId>) -> Self {
        Self { sets: Arc::new(Sets { voters, outgoing, learners }) }
    }

    fn checked(self) -> Result<Self, MembershipError> {
        if self.sets.voters.is_empty() {
            return Err(MembershipError::NoVoter);
        }
        let both = self.sets.learners.intersection(&self.sets.voters).next().copied();
        match both {
            Some(both) => Err(MembershipError::VoterAndLearner(both)),
            None => Ok(self),
        }
    }
}

impl fmt::Debug for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Membership")
            .field("voters", self.voters())
            .field("outgoing", self.outgoing())
            .field("learners", self.learners())
            .finish()
    }
}

/// Binary formats always hold all three sets, because they cannot skip empty fields.
impl Serialize for Membership {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            Written::from(self.clone()).serialize(serializer)
        } else {
            (&self.sets.voters, &self.sets.outgoing, &self.sets.learners).serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Membership {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let written = if deserializer.is_human_readable() {
            Written::deserialize(deserializer)?
        } else {
            let (voters, outgoing, learners) = Deserialize::deserialize(deserializer)?;
            Written { voters, outgoing, learners }
        };
        Self::try_from(written).map_err(D::Error::custom)
    }
}

/// The form used in text formats. It is validated when read, since it may have been edited. Its
/// name appears in serde's error messages.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    voters: Set<ServerId>,
    #[serde(default, skip_serializing_if = "Set::is_empty")]
    outgoing: Set<ServerId>,
    #[serde(default, skip_serializing_if = "Set::is_empty")]
    learners: Set<ServerId>,
}

impl From<Membership> for Written {
    fn from(membership: Membership) -> Self {
        let Sets { voters, outgoing, learners } = Arc::unwrap_or_clone(membership.sets);
        Self { voters, outgoing, learners }
    }
}

impl TryFrom<Written> for Membership {
    type Error = String;

    fn try_from(Written { voters, outgoing, learners }: Written) -> Result<Self, String> {
        Self::unchecked(voters, outgoing, learners).checked().map_err(|error| error.to_string())
    }
}

/// Formats as `S1-S2-S3`, `S1-S2-S3 learners S4` or, when joint, `S1-S2 and S1-S2-S3`.
impl fmt::Display for Membership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_set(f, &self.sets.voters)?;
        if self.is_joint() {
            f.write_str(" and ")?;
            write_set(f, &self.sets.outgoing)?;
        }
        if !self.sets.learners.is_empty() {
            f.write_str(" learners ")?;
            write_set(f, &self.sets.learners)?;
        }
        Ok(())
    }
}

fn write_set(f: &mut fmt::Formatter<'_>, servers: &Set<ServerId>) -> fmt::Result {
    for (position, server) in servers.iter().enumerate() {
        write!(f, "{}{server}", if position == 0 { "" } else { "-" })?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn servers(numbers: &[u8]) -> Set<ServerId> {
        numbers.iter().filter_map(|number| ServerId::new(*number)).collect()
    }

    fn membership(voters: &[u8], learners: &[u8]) -> Membership {
        Membership::new(servers(voters), servers(learners)).unwrap()
    }

    #[test]
    fn both_sets_vote_while_joint_and_a_demoted_voter_becomes_a_learner() {
        let old = membership(&[1, 2, 3], &[4]);
        let joint = old.joint_with(&membership(&[1, 2, 4], &[3, 5]));
        assert_eq!(joint.to_string(), "S1-S2-S4 and S1-S2-S3 learners S3-S5");
        assert_eq!(joint.settled().to_string(), "S1-S2-S4 learners S3-S5");
        assert!(joint.is_joint() && joint.is_voter(ServerId::new(3).unwrap()));
        assert_eq!(joint.all().collect::<Set<_>>(), servers(&[1, 2, 3, 4, 5]));
    }

    #[test]
    fn memberships_round_trip_through_json() {
        let old = membership(&[1, 2, 3], &[]);
        for case in [old.clone(), membership(&[2], &[9]), old.joint_with(&membership(&[4], &[1]))] {
            let text = serde_json::to_string(&case).unwrap();
            assert_eq!(serde_json::from_str::<Membership>(&text).unwrap(), case, "{text}");
        }
        assert_eq!(serde_json::to_string(&old).unwrap(), r#"{"voters":["S1","S2","S3"]}"#);
    }

    #[test]
    fn invalid_memberships_are_refused() {
        let cases = [
            (r#"{"voters":[]}"#, "a cluster needs at least one voter"),
            (r#"{"voters":["S1"],"learners":["S1"]}"#, "S1 cannot both vote and only learn"),
            (
                r#"{"voters":["S2"],"outgoing":["S1"],"learners":["S2"]}"#,
                "S2 cannot both vote and only learn",
            ),
        ];
        for (text, expected) in cases {
            let error = serde_json::from_str::<Membership>(text).unwrap_err().to_string();
            assert!(error.starts_with(expected), "{text}: {error}");
        }
    }

    #[test]
    fn different_memberships_have_different_digests() {
        let root = |membership: &Membership| {
            let mut digest = Digest::new();
            membership.digest_into(&mut digest);
            digest.finish()
        };
        let cases = [
            membership(&[1, 2], &[]),
            membership(&[1], &[2]),
            membership(&[1], &[]).joint_with(&membership(&[2], &[])),
            membership(&[2], &[]).joint_with(&membership(&[1], &[])),
        ];
        let roots: Set<_> = cases.iter().map(root).collect();
        assert_eq!(roots.len(), cases.len());
    }
}
