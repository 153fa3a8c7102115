//! Words the error for a damaged block or snapshot.
//!
//! That message goes into an event, and a seal hashes the events' text, so it is frozen. When serde
//! rejects a value, the shapes below examine it again and name the field as every release did.

use super::Unreadable;
use crate::bank::{self, Outcome};
use crate::base::{
    AccountId, Change, ClientId, Fields, Hash, Index, Map, Membership, Rules, ServerId, Term,
};
use crate::chain;
use crate::disk::record::{self, RecordError};
use crate::sign::{CommitCertificate, ElectionCertificate, Signature};
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// A stored type, and the shape that words its errors.
pub trait Shaped: DeserializeOwned {
    type Shape: DeserializeOwned;
}

pub fn parse_json<T: Shaped>(text: &str) -> Result<T, serde_json::Error> {
    serde_json::from_str(text)
        .map_err(|error| serde_json::from_str::<T::Shape>(text).err().unwrap_or(error))
}

pub fn parse_record<T: Shaped>(text: &str) -> Result<T, RecordError> {
    record::read(text).map_err(|error| record::read::<T::Shape>(text).err().unwrap_or(error))
}

pub fn for_revision(mut error: Unreadable, rules: Rules) -> Unreadable {
    if !rules.has(Change::WideServerIds) {
        error.why = error.why.replace("write S1 to S25", "write S1 to S9");
    }
    error
}

/// Each shape lists the required fields, then the optional ones.
macro_rules! shapes {
    ($($shape:ident = $real:ty { $($field:ident: $type:ty),*; $($optional:ident: $other:ty),* })*) => {$(
        #[derive(Deserialize)]
        #[serde(try_from = "Fields<'de>")]
        pub struct $shape;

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
                all.parse::<$real>().map(|_| Self).map_err(|error| error.to_string())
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
    Checkpoint = super::Checkpoint {
        block: Block, ledger: Ledger, membership: Membership;
        proof: Option<super::checkpoint::CheckpointProof>
    }
    Ledger = bank::Ledger { balances: Map<AccountId, u64>, sessions: Map<ClientId, Session>; }
    Session = bank::Session { answered_below: u64, recorded: Map<u64, Recorded>; }
    Recorded = bank::Recorded { height: Index, outcome: Outcome; }
    Replacement = super::storage::Replacement {
        after: Index, blocks: Vec<Block>; snapshot: Option<Checkpoint>
    }
}
