//! The results of attacks that lost no money. Each is in the past tense, so that it stays true.

use crate::text::prose::{NBSP, block, names};
use raftbank_bank::base::{AccountId, Index, ServerId, Span};
use raftbank_text::{count, plural};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    NoLoss,
    Elected {
        leader: ServerId,
        after: Span,
        /// The payee of the payment at stake, if that had to be sent again.
        paid_once: Option<AccountId>,
    },
    /// Another block was committed in place of this deposed leader's.
    Forked {
        miner: ServerId,
    },
    /// A heal has ended a fork.
    Replaced {
        servers: Vec<ServerId>,
        index: Index,
    },
    Recovered {
        payments: usize,
    },
    /// This server did not start from a forged disk.
    Refused(ServerId),
    ProvedLie(ServerId),
    /// A payment whose reply was dropped was not carried out again.
    RetryRecognized,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoLoss => write!(f, "No money was lost."),
            Self::Elected { leader, after, paid_once } => {
                let decimals = if *after < Span::ms(100) { 3 } else { 1 };
                let seconds = after.0 as f64 / 1e6;
                write!(f, "{leader} was elected {seconds:.decimals$}{NBSP}s later.")?;
                paid_once.map_or(Ok(()), |payee| write!(f, " {payee} was paid once."))
            }
            Self::Forked { miner } => {
                write!(f, "The chain forked. {miner}’s block reached no majority.")
            }
            Self::Replaced { servers, index } => {
                write!(f, "The leader replaced {} on {}.", block(*index), names(servers))
            }
            Self::Recovered { payments } => {
                let were = plural(*payments, "was", "were");
                write!(f, "{} {were} recovered from the disks.", count(*payments, "payment"))
            }
            Self::Refused(server) => write!(f, "{server} checked its disk, and refused to start."),
            Self::ProvedLie(liar) => write!(f, "{liar}’s own signatures proved that it lied."),
            Self::RetryRecognized => {
                write!(f, "With the rule on, Alice asked again and paid once.")
            }
        }
    }
}
