//! Keys, and what is done with them.

use super::{Text, memory};
use crate::base::{
    ClientId, Digest, Endpoint, Hash, MAX_CLIENTS, MAX_SERVERS, Map, ServerId, base64url, quote,
    random,
};
use ed25519_dalek::{Signer as _, SigningKey, VerifyingKey};
use rand::Rng as _;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

/// The key that others check signatures with.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct PublicKey(pub [u8; 32]);

/// An Ed25519 signature.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Signature(pub [u8; 64]);

/// Signs for one server or client, on one chain.
#[derive(Clone)]
pub struct Signer {
    genesis: Hash,
    key: SigningKey,
}

/// The public keys of all servers and clients that a chain may ever have. Its genesis block names
/// them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Keyring(Arc<Map<Endpoint, PublicKey>>);

/// Checks signatures on one chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verifier {
    genesis: Hash,
    keys: Keyring,
}

impl Signer {
    /// The signer for `owner` in the run with this seed, on the chain that begins with `genesis`.
    pub fn new(seed: u64, owner: Endpoint, genesis: Hash) -> Self {
        Self { genesis, key: secret_key(seed, owner) }
    }

    pub fn sign(&self, text: &Text) -> Signature {
        let bytes = text.encode(&self.genesis);
        let key = PublicKey(self.key.verifying_key().to_bytes());
        let sign = || Signature(self.key.sign(&bytes).to_bytes());
        memory::signature(memory::name(&key, &bytes), sign)
    }
}

/// Without its secret.
impl fmt::Debug for Signer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Signer({})", PublicKey(self.key.verifying_key().to_bytes()))
    }
}

impl Keyring {
    /// The keys in the run with this seed.
    pub fn new(seed: u64) -> Self {
        let servers = ServerId::first(MAX_SERVERS).map(Endpoint::Server);
        let owners = servers.chain(ClientId::first(MAX_CLIENTS).map(Endpoint::Client));
        let key = |owner| PublicKey(secret_key(seed, owner).verifying_key().to_bytes());
        Self(Arc::new(owners.map(|owner| (owner, key(owner))).collect()))
    }

    pub fn get(&self, owner: Endpoint) -> Option<&PublicKey> {
        self.0.get(&owner)
    }

    /// Feeds it into a digest: the number of keys, then each with its owner.
    pub fn digest_into(&self, digest: &mut Digest) {
        digest.number(self.0.len() as u64);
        for (owner, key) in self.0.iter() {
            match owner {
                Endpoint::Server(server) => digest.number(0).number(server.number().into()),
                Endpoint::Client(client) => digest.number(1).number(client.number().into()),
            };
            digest.bytes(&key.0);
        }
    }
}

impl Verifier {
    /// For the chain that begins with `genesis`, which names these keys.
    pub fn new(keys: Keyring, genesis: Hash) -> Self {
        Self { genesis, keys }
    }

    pub fn keys(&self) -> &Keyring {
        &self.keys
    }

    /// True if `owner` signed this text on this chain.
    pub fn verify(&self, owner: Endpoint, text: &Text, signature: &Signature) -> bool {
        let Some(key) = self.keys.get(owner) else { return false };
        let bytes = text.encode(&self.genesis);
        memory::is_correct(memory::name(key, &bytes), signature, || {
            let signature = ed25519_dalek::Signature::from_bytes(&signature.0);
            let key = VerifyingKey::from_bytes(&key.0);
            key.is_ok_and(|key| key.verify_strict(&bytes, &signature).is_ok())
        })
    }
}

fn secret_key(seed: u64, owner: Endpoint) -> SigningKey {
    let mut secret = [0; 32];
    random::stream(seed, &format!("key of {owner}")).fill_bytes(&mut secret);
    SigningKey::from_bytes(&secret)
}

/// Both are written as base64url, and read from it.
macro_rules! as_text {
    ($type:ident, $what:literal) => {
        impl fmt::Display for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&base64url::encode(&self.0))
            }
        }

        impl fmt::Debug for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl From<$type> for String {
            fn from(value: $type) -> Self {
                value.to_string()
            }
        }

        impl TryFrom<String> for $type {
            type Error = String;

            fn try_from(text: String) -> Result<Self, String> {
                text.parse()
            }
        }

        impl FromStr for $type {
            type Err = String;

            fn from_str(text: &str) -> Result<Self, String> {
                let bytes = base64url::decode(text).ok().and_then(|bytes| bytes.try_into().ok());
                bytes.map(Self).ok_or_else(|| format!("'{}' is no {}", quote(text), $what))
            }
        }
    };
}

as_text!(PublicKey, "public key: it takes 43 letters of base64url");
as_text!(Signature, "signature: it takes 86 letters of base64url");
