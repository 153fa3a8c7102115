//! A short description of each invariant that the checkers test, in words for a beginner.

use raftbank_sim::check::Property;

pub(crate) fn sentence(property: Property) -> &'static str {
    match property {
        Property::ElectionSafety => "No term ever has two leaders.",
        Property::LeaderAppendOnly => {
            "While it leads, a server only adds blocks to its chain and never changes or removes one."
        }
        Property::LogMatching => {
            "If two chains have a block with the same index and term, they are the same up to that block."
        }
        Property::LeaderCompleteness => "Every new leader has every committed block.",
        Property::StateMachineSafety => {
            "Two servers never have different committed blocks at the same index."
        }
        Property::ValidChain => {
            "Every block links to its parent, meets the difficulty, has the right balances, and holds only requested changes."
        }
        Property::Conservation => "All accounts together always hold the same amount.",
        Property::NoOverdraft => {
            "A payment goes through only if the account has the money, and then it always does."
        }
        Property::ExactlyOnce => "However often a payment is sent, the money moves once.",
        Property::DurableReplies => {
            "What the bank has told a client about a payment never changes."
        }
        Property::ReplicaAgreement => {
            "Servers with the same committed blocks show the same balances."
        }
        Property::Linearizability => {
            "Clients can’t tell the servers from a single one that’s always up to date."
        }
        Property::OneVote => "A server votes at most once a term, even if it crashes in between.",
        Property::MonotonicTermsAndIndexes => {
            "A running server never goes back to an older term or takes back a committed block."
        }
        Property::OrderedHeights => {
            "A server moves money only for blocks that it has and that are committed."
        }
        Property::TrueSnapshot => "A snapshot shows the same balances as the blocks it replaces.",
        Property::NoPhantoms => {
            "A valid payment is answered only from a committed block. An impossible one, such as more than the bank holds, is refused at once. A balance check would miss no committed payment."
        }
        Property::Durability => {
            "A committed block is on the disks of a majority, and no repair erases its last copy."
        }
        Property::SoundDisk => "A server can always start again from what is on its disk.",
    }
}
