//! Ed25519 keys, signing and verification.

use super::Text;
use super::cache::{self, Subject};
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

/// An Ed25519 public key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct PublicKey(pub [u8; 32]);

/// An Ed25519 signature.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Signature(pub [u8; 64]);

/// The private key of one server or client, bound to one chain.
#[derive(Clone)]
pub struct Signer {
    genesis: Hash,
    key: SigningKey,
}

/// The public keys of all servers and clients that a chain can ever have. The genesis block commits
/// to them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Keyring(Arc<Map<Endpoint, PublicKey>>);

/// A keyring bound to one chain, for verifying signatures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verifier {
    genesis: Hash,
    keys: Keyring,
}

impl Signer {
    /// Derives the key of `owner` from the run's seed, for the chain that starts with `genesis`.
    pub fn new(seed: u64, owner: Endpoint, genesis: Hash) -> Self {
        Self { genesis, key: secret_key(seed, owner) }
    }

    pub fn sign(&self, text: &Text) -> Signature {
        let key = PublicKey(self.key.verifying_key().to_bytes());
        let sign = || Signature(self.key.sign(&text.encode(&self.genesis)).to_bytes());
        cache::signature(&Subject { key, genesis: self.genesis, text: *text }, sign)
    }
}

/// Prints only the public key.
impl fmt::Debug for Signer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Signer({})", PublicKey(self.key.verifying_key().to_bytes()))
    }
}

impl Keyring {
    /// Derives all public keys from the run's seed.
    pub fn new(seed: u64) -> Self {
        let servers = ServerId::first(MAX_SERVERS).map(Endpoint::Server);
        let owners = servers.chain(ClientId::first(MAX_CLIENTS).map(Endpoint::Client));
        let key = |owner| PublicKey(secret_key(seed, owner).verifying_key().to_bytes());
        Self(Arc::new(owners.map(|owner| (owner, key(owner))).collect()))
    }

    pub fn get(&self, owner: Endpoint) -> Option<&PublicKey> {
        self.0.get(&owner)
    }

    /// Feeds the keyring into a digest: the number of keys, then each key with its owner.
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
    /// Creates a verifier for the chain that starts with `genesis`, which commits to `keys`.
    pub fn new(keys: Keyring, genesis: Hash) -> Self {
        Self { genesis, keys }
    }

    pub fn keys(&self) -> &Keyring {
        &self.keys
    }

    /// Returns whether `signature` is by `owner`, on this statement and for this chain.
    pub fn verify(&self, owner: Endpoint, text: &Text, signature: &Signature) -> bool {
        let Some(key) = self.keys.get(owner) else { return false };
        let subject = Subject { key: *key, genesis: self.genesis, text: *text };
        cache::is_valid(&subject, signature, || {
            let bytes = text.encode(&self.genesis);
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

/// Implements formatting and parsing as base64url.
macro_rules! impl_base64url {
    ($type:ident, $expected:literal) => {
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
                bytes.map(Self).ok_or_else(|| format!("'{}' is no {}", quote(text), $expected))
            }
        }
    };
}

impl_base64url!(PublicKey, "public key: it takes 43 letters of base64url");
impl_base64url!(Signature, "signature: it takes 86 letters of base64url");
