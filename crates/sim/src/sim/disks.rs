//! [`Disks`]: everything that survives when the whole cluster loses power, as in a page reload.
//!
//! That is each server's disk, and each client's *session*: its next request number and its
//! unanswered requests. A world starts from such a value, and [`World::disks`] returns one.

use super::{Node, World};
use raftbank_bank::base::{ClientId, Map, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::client::Saved;
use raftbank_bank::disk::layout::{Key, PREFIX};
use raftbank_bank::disk::{Disk, DiskError, Image, record};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The servers' disks and the clients' saved sessions. Empty on a first visit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disks {
    /// Each server's disk.
    pub servers: Map<ServerId, Image>,
    /// Each client's record.
    pub clients: Map<ClientId, Arc<str>>,
}

impl Disks {
    /// Whether nothing is stored on any disk.
    pub fn is_empty(&self) -> bool {
        self.servers.values().all(Image::is_empty) && self.clients.is_empty()
    }

    /// Reads all disks from one shared storage.
    ///
    /// Unknown keys are ignored, except under a server's prefix: that server reports them when it
    /// recovers.
    pub fn load(storage: &dyn Disk) -> Result<Self, DiskError> {
        let mut disks = Self::default();
        for key in storage.keys()? {
            let Some(value) = storage.read(&key)? else { continue };
            match key.parse() {
                Ok(Key::Requests(client)) => {
                    disks.clients.insert(client, value);
                }
                Ok(Key::Cluster | Key::Damaged(_)) => {}
                Ok(Key::Server(..)) | Err(_) => {
                    if let Some((server, rest)) = server_key(&key) {
                        disks.servers.entry(server).or_default().insert(rest.into(), value);
                    }
                }
            }
        }
        Ok(disks)
    }
}

/// A client's saved session that is missing or damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostSession {
    pub client: ClientId,
    /// The damaged record, if there is one.
    pub record: Option<Arc<str>>,
    /// A description of the damage.
    pub why: String,
}

impl Disks {
    /// Removes and returns the client sessions that cannot be read. The bank still opens: these
    /// clients go on with unused request numbers.
    pub fn take_lost_sessions(
        &mut self,
        clients: impl Iterator<Item = ClientId>,
    ) -> Vec<LostSession> {
        let lost = clients.filter_map(|client| {
            let record = self.clients.get(&client).cloned();
            let why = match &record {
                Some(text) => session(text, client).err()?.to_string(),
                None => "it is gone".to_owned(),
            };
            self.clients.remove(&client);
            Some(LostSession { client, record, why })
        });
        lost.collect()
    }
}

/// Parses and validates a client's saved session.
pub(super) fn session(record: &str, client: ClientId) -> Result<Saved, SessionError> {
    let saved: Saved = record::read(record)?;
    saved.check(client).map_err(SessionError::Invalid)?;
    Ok(saved)
}

/// The reason why a client's saved session cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum SessionError {
    #[error(transparent)]
    Record(#[from] record::RecordError),
    /// The record is intact, but [`Saved::check`] rejects it with this message.
    #[error("{0}")]
    Invalid(String),
}

impl World {
    /// Rebuilds the clients' receipts from a recovered chain, since clients do not save them.
    pub(super) fn restore_receipts(&mut self) {
        let servers = self.nodes.values().filter_map(Node::server);
        let Some(server) = servers.max_by_key(|server| server.applied()) else { return };
        let Some(chain) = server.excerpt() else { return };
        let applied = server.applied();
        // An excerpt's first block serves only as the parent of the second.
        let blocks = chain.blocks.iter().skip(1).take_while(|block| block.height() <= applied);
        for (transaction, _) in blocks.flat_map(Block::receipts) {
            let id = transaction.id;
            let receipt = chain.receipt(id);
            if let Some(client) = self.clients.get_mut(&id.client) {
                client.keep_receipt(id, receipt.ok().map(Arc::new).as_ref());
            }
        }
    }

    /// Returns what a power cut would leave now: the durable part of each server's disk, and each
    /// client's record.
    pub fn disks(&self) -> Disks {
        let servers = self.nodes().map(|(id, node)| (id, node.disk().image().clone()));
        let clients = self.clients.iter().map(|(id, node)| (*id, node.record.clone()));
        Disks { servers: servers.collect(), clients: clients.collect() }
    }
}

/// Splits `raftbank/S1/anything` into the server and the rest.
fn server_key(key: &str) -> Option<(ServerId, &str)> {
    let (owner, rest) = key.strip_prefix(PREFIX)?.split_once('/')?;
    Some((ServerId::of_bank(owner).ok()?, rest))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Config;
    use raftbank_bank::disk::MemoryDisk;

    #[test]
    fn one_storage_is_split_by_owner() {
        let pairs = [
            ("raftbank/S2/block/1", "b"),
            ("raftbank/S2/rubbish", "r"),
            ("raftbank/Bob/requests", "q"),
            ("raftbank/cluster", "c"),
            ("other", "o"),
        ];
        let pairs = pairs.map(|(key, value)| (Arc::from(key), Arc::from(value)));
        let disks = Disks::load(&MemoryDisk::from_image(pairs.into())).unwrap();
        let server = ServerId::new(2).unwrap();
        let kept: Vec<&str> = disks.servers[&server].keys().map(|key| &**key).collect();
        assert_eq!(kept, ["block/1", "rubbish"]);
        assert_eq!(disks.servers.len(), 1);
        assert_eq!(&*disks.clients[&ClientId::new(2).unwrap()], "q");
    }

    #[test]
    fn a_damaged_copied_or_removed_session_affects_only_its_client() {
        let config = Config { clients: 5, ..Config::default() };
        let world = World::new(config.clone(), 1, Disks::default()).unwrap();
        let [alice, bob, carol, dave, _] =
            [1, 2, 3, 4, 5].map(|number| ClientId::new(number).unwrap());
        let mut disks = world.disks();
        let whole = disks.clone();
        assert!(disks.take_lost_sessions(config.client_ids()).is_empty());
        assert_eq!(disks, whole);

        let copied = disks.clients[&alice].clone();
        disks.clients.insert(bob, copied.clone());
        disks.clients.insert(carol, "{".into());
        disks.clients.remove(&dave);
        assert!(World::new(config.clone(), 1, disks.clone()).is_err());
        let lost = disks.take_lost_sessions(config.client_ids());
        let details = lost.iter().map(|lost| (lost.client, lost.record.as_deref(), &*lost.why));
        let details: Vec<_> = details.collect();
        assert_eq!(details[0], (bob, Some(&*copied), "it is Alice's, not Bob's"));
        assert_eq!((details[1].0, details[1].1), (carol, Some("{")));
        assert!(details[1].2.starts_with("it is not JSON"), "{}", details[1].2);
        assert_eq!(details[2..], [(dave, None, "it is gone")]);
        assert!(World::new(config, 1, disks).is_ok(), "the bank opens without them");
    }
}
