//! The faults that Raft does not tolerate: servers that lie, and disks that are edited.
//!
//! Their damage outlasts a reload, whereas the actions that caused it do not. A saved bank therefore
//! stores its [`Breaches`], so that an alarm can still name them.

use super::lies::is_accused;
use super::running;
use raftbank_bank::audit::{Excerpt, audit};
use raftbank_bank::base::ServerId;
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Action, Stamped, Trick, World};
use raftbank_text::{list_or_nobody, plural};
use serde::{Deserialize, Serialize};

/// The breaches of Raft's assumptions in one bank, sorted and without repeats.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Breaches(Vec<Breach>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Breach {
    kind: Kind,
    server: ServerId,
}

/// A kind of breach. The names are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Kind {
    ForgetBlocks,
    TwoChains,
    VoteForAll,
    OtherLie,
    /// A lie that is known only from the signatures that it has left.
    ProvedLie,
    Edit,
}

impl Breaches {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the lies and the edits among these actions.
    pub(crate) fn add_actions<'a>(&mut self, actions: impl IntoIterator<Item = &'a Stamped>) {
        for stamped in actions {
            match stamped.action {
                Action::Lie { server, trick: Some(trick) } => self.add(Kind::of(trick), server),
                Action::Edit { server, .. } => self.add(Kind::Edit, server),
                _ => {}
            }
        }
    }

    /// Adds the liars that the signatures in the servers' chains convict. This verifies every
    /// signature, which is too slow for each frame.
    pub(crate) fn add_audit(&mut self, world: &World) {
        let chains: Vec<Excerpt> = running(world).filter_map(Server::excerpt).collect();
        self.add_convicted(world, audit(&chains).convictions.iter().map(|found| found.lie.liar));
    }

    /// Adds servers that have contradicted themselves, unless a known breach explains that.
    pub(crate) fn add_convicted(&mut self, world: &World, servers: impl Iterator<Item = ServerId>) {
        for server in servers.filter(|server| is_accused(world, *server)) {
            if self.0.iter().all(|breach| breach.server != server) {
                self.add(Kind::ProvedLie, server);
            }
        }
    }

    /// Names the breaches, if there are any, and says that Raft does not tolerate them.
    pub(crate) fn describe(&self) -> Option<String> {
        let has_lie = self.0.iter().any(|breach| breach.kind != Kind::Edit);
        let has_edit = self.0.iter().any(|breach| breach.kind == Kind::Edit);
        let faults = match (has_lie, has_edit) {
            (false, false) => return None,
            (true, false) => "servers that lie",
            (false, true) => "edited disks",
            (true, true) => "lies or edited disks",
        };
        let mut text = String::new();
        for alike in self.0.chunk_by(|one, next| one.kind == next.kind) {
            let servers: Vec<ServerId> = alike.iter().map(|breach| breach.server).collect();
            text += &alike[0].kind.sentence(&servers);
            text += " ";
        }
        Some(format!("{text}Raft does not tolerate {faults}."))
    }

    fn add(&mut self, kind: Kind, server: ServerId) {
        let breach = Breach { kind, server };
        if let Err(position) = self.0.binary_search(&breach) {
            self.0.insert(position, breach);
        }
    }
}

impl Kind {
    fn of(trick: Trick) -> Self {
        match trick {
            Trick::ForgetBlocks => Self::ForgetBlocks,
            Trick::TwoChains => Self::TwoChains,
            Trick::VoteForAll => Self::VoteForAll,
            Trick::InventPayments | Trick::ClaimMore | Trick::IgnorePayments => Self::OtherLie,
        }
    }

    fn sentence(self, servers: &[ServerId]) -> String {
        let (names, was) = (list_or_nobody(servers), plural(servers.len(), "was", "were"));
        let told = format!("{names} {was} told to lie");
        match self {
            Self::ForgetBlocks => format!("{told}: to acknowledge blocks without storing them."),
            Self::TwoChains => format!("{told}: to build two chains."),
            Self::VoteForAll => format!("{told}: to vote for every candidate."),
            Self::OtherLie => format!("{told}."),
            Self::ProvedLie => format!("Signatures prove that {names} lied."),
            Self::Edit => {
                format!("The {} of {names} {was} edited.", plural(servers.len(), "disk", "disks"))
            }
        }
    }
}
