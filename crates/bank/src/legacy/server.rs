//! The errors for a damaged block or snapshot, as earlier releases worded them.
//!
//! These messages appear in events. A run that an earlier release saved has a seal over the events'
//! text, so they must not change. When serde rejects a value, the type's *shape* parses it again. A
//! shape is an empty type that reads the JSON fields one by one, as those releases did, only to
//! produce their message.

use super::Fields;
use crate::bank::{self, Outcome};
use crate::base::{
    AccountId, Change, ClientId, Hash, Index, Map, Membership, Rules, ServerId, Term,
};
use crate::chain;
use crate::disk::record::{self, RecordError};
use crate::server::{self, Unreadable};
use crate::sign::{CommitCertificate, ElectionCertificate, Signature};
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// A stored type, with the shape that produces its released error messages.
pub(crate) trait Shaped: DeserializeOwned {
    type Shape: DeserializeOwned;
}

/// Parses JSON, with the released message on failure.
pub(crate) fn parse_json<T: Shaped>(text: &str) -> Result<T, serde_json::Error> {
    serde_json::from_str(text)
        .map_err(|error| serde_json::from_str::<T::Shape>(text).err().unwrap_or(error))
}

/// Parses a checksummed record, with the released message on failure.
pub(crate) fn parse_record<T: Shaped>(text: &str) -> Result<T, RecordError> {
    record::read(text).map_err(|error| record::read::<T::Shape>(text).err().unwrap_or(error))
}

/// Restores the wording of the release that made the run. In the first release (engine revision 0),
/// server ids ended at S9.
pub(crate) fn for_revision(mut error: Unreadable, rules: Rules) -> Unreadable {
    if rules.predates(Change::WideServerIds) {
        error.why = error.why.replace("write S1 to S25", "write S1 to S9");
    }
    error
}

/// Defines a shape for each stored type: its required fields, then its optional ones.
macro_rules! shapes {
    ($($shape:ident = $real:ty { $($field:ident: $type:ty),*; $($optional:ident: $other:ty),* })*) => {$(
        #[derive(Deserialize)]
        #[serde(try_from = "Fields<'de>")]
        pub(crate) struct $shape;

        impl Shaped for $real {
            type Shape = $shape;
        }

        impl TryFrom<Fields<'_>> for $shape {
            type Error = String;

            fn try_from(all: Fields<'_>) -> Result<Self, String> {
                let mut fields = all.clone();
                $(fields.take::<$type>(stringify!($field))?;)*
                $(fields.or(stringify!($optional), <$other>::default())?;)*
                fields.end(())?;
                // Only the type's own validation is left.
                let real = serde_json::from_str::<$real>(&all.to_json());
                real.map(|_| Self).map_err(|error| error.to_string())
            }
        }
    )*};
}

shapes! {
    Block = chain::Block {
        height: Index, term: Term, hash: Hash, parent: Hash, difficulty: u8, nonce: u64,
        body_root: Hash, transactions: Vec<Transaction>, outcomes: Vec<Outcome>, state_root: Hash;
        membership: Option<Membership>, proof: Option<BlockProof>
    }
    BlockProof = chain::BlockProof {
        leader: ServerId, signature: Signature;
        election: Option<ElectionCertificate>, change: Option<CommitCertificate>,
        transfers: Vec<Signature>
    }
    Transaction = bank::Transaction {
        id: RequestId, lowest_unanswered: u64, to: AccountId, amount: u64;
    }
    RequestId = bank::RequestId { client: ClientId, seq: u64; }
    Checkpoint = server::Checkpoint {
        block: Block, ledger: Ledger, membership: Membership;
        proof: Option<server::CheckpointProof>
    }
    Ledger = bank::Ledger { balances: Map<AccountId, u64>, sessions: Map<ClientId, Session>; }
    Session = bank::Session { answered_below: u64, recorded: Map<u64, Recorded>; }
    Recorded = bank::Recorded { height: Index, outcome: Outcome; }
    Replacement = server::storage::Replacement {
        after: Index, blocks: Vec<Block>; snapshot: Option<Checkpoint>
    }
}
