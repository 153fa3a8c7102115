//! The ways in which a server can lie.

use std::fmt;

/// What a server does that lies. It may do several of these at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trick {
    /// As leader, it makes blocks in which others pay, who never wanted to.
    InventPayments,
    /// As leader, it makes two chains in one term, and shows each to a part of the servers.
    TwoChains,
    /// It votes for whoever asks: twice in a term, and for logs that end below its own.
    VoteForAll,
    /// It answers for blocks that it does not keep.
    ForgetBlocks,
    /// As candidate, it says that its log is longer than it is. It also forges certificates: of
    /// its election, and as leader of blocks that are not committed.
    ClaimMore,
    /// It ignores payments.
    IgnorePayments,
}

impl Trick {
    /// All of them, in order.
    pub const ALL: [Self; 6] = [
        Self::InventPayments,
        Self::TwoChains,
        Self::VoteForAll,
        Self::ForgetBlocks,
        Self::ClaimMore,
        Self::IgnorePayments,
    ];

    /// The word for it in scenario text.
    pub fn name(self) -> &'static str {
        match self {
            Self::InventPayments => "invent-payments",
            Self::TwoChains => "two-chains",
            Self::VoteForAll => "vote-for-all",
            Self::ForgetBlocks => "forget-blocks",
            Self::ClaimMore => "claim-more",
            Self::IgnorePayments => "ignore-payments",
        }
    }
}

impl fmt::Display for Trick {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
