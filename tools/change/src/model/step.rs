//! The steps of a run of the model cluster, whose servers are numbered from 0. Each stands for
//! several messages, so that a run can be told in few sentences.

use crate::script::Rpc;

/// The `room` of a message that can carry a whole log.
pub(crate) const UNLIMITED_ROOM: u8 = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// A server's election timeout passes, and its requests reach the voters.
    Elect {
        candidate: u8,
        voters: Servers,
        delivery: Delivery,
    },
    /// A server sends AppendEntries with at most `room` entries.
    Replicate {
        leader: u8,
        followers: Servers,
        delivery: Delivery,
        room: u8,
    },
    /// A client asks a server for a new payment.
    Pay {
        server: u8,
    },
    Restart {
        server: u8,
    },
    /// A message of an earlier step arrives, late or again. A request's reply arrives too if
    /// `is_answered`.
    Late {
        message: Label,
        is_answered: bool,
    },
    /// The network works for good, and all servers but `down` run. It is a run's last step.
    Heal {
        down: Servers,
        room: u8,
    },
}

/// How far the messages of a step get. Any of them can also arrive in a later [`Step::Late`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Delivery {
    /// A leader repeats until nothing changes. A candidate whose term was behind tries once more.
    Full,
    /// The requests and their replies arrive, and nothing is repeated.
    Once,
    RepliesDelayed,
    RequestsDelayed,
}

/// The name of a message. It doesn't depend on the content, so a run can be replayed with another
/// script or without one of its steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    /// The position of the step that sent it.
    pub step: u16,
    pub from: u8,
    pub to: u8,
    pub rpc: Rpc,
    pub is_reply: bool,
    /// The number of earlier messages that have the same other fields.
    pub repetition: u16,
}

/// A set of servers, with a bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Servers(pub u8);

impl Servers {
    pub(crate) fn all(size: u8) -> Self {
        Self((1 << size) - 1)
    }

    pub(crate) fn contains(self, server: u8) -> bool {
        self.0 & (1 << server) != 0
    }

    pub(crate) fn without(self, server: u8) -> Self {
        Self(self.0 & !(1 << server))
    }

    pub(crate) fn len(self) -> u8 {
        self.0.count_ones() as u8
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = u8> + Clone {
        (0..8).filter(move |server| self.contains(*server))
    }

    /// Returns all subsets, the empty one first.
    pub(crate) fn subsets(self) -> impl Iterator<Item = Self> {
        (0..=self.0).filter(move |bits| bits & !self.0 == 0).map(Self)
    }
}

impl FromIterator<u8> for Servers {
    fn from_iter<I: IntoIterator<Item = u8>>(servers: I) -> Self {
        Self(servers.into_iter().fold(0, |bits, server| bits | 1 << server))
    }
}

impl Step {
    /// Returns the same step for servers that have been renamed.
    pub(crate) fn renamed(self, name: impl Fn(u8) -> u8) -> Self {
        let set = |servers: Servers| servers.iter().map(&name).collect();
        match self {
            Self::Elect { candidate, voters, delivery } => {
                Self::Elect { candidate: name(candidate), voters: set(voters), delivery }
            }
            Self::Replicate { leader, followers, delivery, room } => {
                Self::Replicate { leader: name(leader), followers: set(followers), delivery, room }
            }
            Self::Pay { server } => Self::Pay { server: name(server) },
            Self::Restart { server } => Self::Restart { server: name(server) },
            Self::Late { message, is_answered } => {
                let message = Label { from: name(message.from), to: name(message.to), ..message };
                Self::Late { message, is_answered }
            }
            Self::Heal { down, room } => Self::Heal { down: set(down), room },
        }
    }
}
