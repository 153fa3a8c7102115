//! What all disks hold before a run begins.

use super::{Node, World};
use crate::base::{ClientId, Map, ServerId};
use crate::chain::Block;
use crate::client::Saved;
use crate::disk::layout::{Key, PREFIX};
use crate::disk::{Disk, DiskError, Image, record};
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
    /// True if nothing is kept anywhere.
    pub fn is_empty(&self) -> bool {
        self.servers.values().all(Image::is_empty) && self.clients.is_empty()
    }

    /// Reads what one storage holds for all of them.
    ///
    /// Keys in other forms are ignored, except under a server's name: that server reports what is
    /// wrong with them.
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

/// A client's session that is not there any more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostSession {
    /// Whose it was.
    pub client: ClientId,
    /// What is there in its place, if anything is.
    pub record: Option<Arc<str>>,
    /// What is wrong with it.
    pub why: String,
}

impl Disks {
    /// Takes out the clients' records that no session can be read from. A bank without them is whole:
    /// these clients begin new sessions.
    pub fn take_lost_sessions(
        &mut self,
        clients: impl Iterator<Item = ClientId>,
    ) -> Vec<LostSession> {
        let lost = clients.filter_map(|client| {
            let record = self.clients.get(&client).cloned();
            let why = match &record {
                Some(text) => session(text, client).err()?,
                None => "it is gone".to_owned(),
            };
            self.clients.remove(&client);
            Some(LostSession { client, record, why })
        });
        lost.collect()
    }
}

/// The session that a client's record holds, or what is wrong with it.
pub(super) fn session(record: &str, client: ClientId) -> Result<Saved, String> {
    let saved: Saved = record::read(record).map_err(|error| error.to_string())?;
    saved.check(client)?;
    Ok(saved)
}

impl World {
    /// Gives the clients the receipts that a chain on the disks proves. They keep none themselves.
    pub(super) fn restore_receipts(&mut self) {
        let servers = self.nodes.values().filter_map(Node::server);
        let Some(server) = servers.max_by_key(|server| server.applied()) else { return };
        let (Some(chain), applied) = (server.excerpt(), server.applied()) else { return };
        let blocks = chain.blocks.iter().skip(1).take_while(|block| block.height() <= applied);
        for (transaction, _) in blocks.flat_map(Block::receipts) {
            let (id, receipt) = (transaction.id, chain.receipt(transaction.id));
            if let Some(client) = self.clients.get_mut(&id.client) {
                client.keep(id, receipt.ok().map(Arc::new).as_ref());
            }
        }
    }

    /// What would be left if everything lost its power now: the durable part of each server's disk,
    /// and each client's record.
    pub fn disks(&self) -> Disks {
        let servers = self.nodes().map(|(id, node)| (id, node.disk().image().clone()));
        let clients = self.clients.iter().map(|(id, desk)| (*id, desk.record.clone()));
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
    use crate::disk::MemoryDisk;
    use crate::sim::Config;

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
    fn a_damaged_copied_or_removed_session_costs_its_client_alone() {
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
        let said: Vec<_> =
            lost.iter().map(|it| (it.client, it.record.as_deref(), it.why.as_str())).collect();
        assert_eq!(said[0], (bob, Some(&*copied), "it is Alice's, not Bob's"));
        assert_eq!((said[1].0, said[1].1), (carol, Some("{")));
        assert!(said[1].2.starts_with("it is not JSON"), "{}", said[1].2);
        assert_eq!(said[2..], [(dave, None, "it is gone")]);
        assert!(World::new(config, 1, disks).is_ok(), "the bank opens without them");
    }
}
