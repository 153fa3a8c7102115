//! Finds the request numbers that the servers' disks have seen, so that no client uses one again.
//!
//! The bank takes a transfer with a known number for a retry, and replies with the earlier outcome.
//! A client whose saved record of its next number is lost or outdated would be told "committed" for
//! a payment that was not made.
//!
//! A client reads its record only when the whole bank starts. No message and no mempool survives
//! that, so every request that has taken effect, or still can, is on some disk. Asking a server would
//! not do: it may be behind, and an uncommitted block on another server may yet be committed.
//!
//! A real client cannot read the disks. It would register a new session through the log
//! (dissertation §6.3), but here a session belongs to its account.
//!
//! # Damaged disks
//!
//! Only values with a valid hash or checksum are believed. A damaged block may be restored later,
//! so if no disk has a copy of it, clients skip [`HIDDEN_MAX`] further numbers.

use super::Checkpoint;
use super::log_end::LogEnd;
use super::repair::state_on;
use super::storage::Replacement;
use crate::bank::{HIGHEST_SEQ, Request, RequestId, Seen, Transaction};
use crate::base::{Change, ClientId, Hash, Index, Map, Rules};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Image, record};
use crate::legacy::used_numbers::UnverifiedNumbers;

/// The numbers of one client that are taken to be in blocks which cannot be read.
const HIDDEN_MAX: u64 = 1_000;

/// The highest number that is believed. No client counts that far, so a higher one is forged, and
/// could leave its client no number to use.
const BELIEVED_MAX: u64 = HIGHEST_SEQ / 2;

/// The request numbers on a set of disks, committed or not.
#[derive(Clone, Debug, Default)]
pub struct UsedNumbers {
    highest: Map<ClientId, u64>,
    blocks: Map<Hash, Block>,
    snapshots: Vec<Checkpoint>,
    /// Whether a block that may be committed is on no disk in a readable form.
    has_hidden_block: bool,
    /// Whether any block below a snapshot is taken to be committed, as in revision 6.
    trusts_replaced_blocks: bool,
}

impl UsedNumbers {
    /// Reads every block and snapshot on these disks, as far as the revision in `rules` did.
    pub fn on<'a>(disks: impl IntoIterator<Item = &'a Image>, rules: Rules) -> Self {
        let mut used = Self::default();
        if rules.predates(Change::SkipUsedNumbers) {
            return used;
        }
        if rules.predates(Change::CompareRecordedRequests) {
            return Self { highest: UnverifiedNumbers::on(disks).highest, ..used };
        }
        let mentioned: Vec<_> = disks.into_iter().flat_map(|disk| used.read(disk)).collect();
        used.has_hidden_block = mentioned.iter().any(|block| !used.covers(block));
        used.trusts_replaced_blocks = rules.predates(Change::LookUpOutcomes);
        used
    }

    /// Returns the lowest number above all that this client may have on the disks.
    pub fn first_unused(&self, client: ClientId) -> u64 {
        let hidden = if self.has_hidden_block { HIDDEN_MAX } else { 0 };
        self.highest.get(&client).unwrap_or(&0) + hidden + 1
    }

    /// Whether another transfer has this request's number, or the disks cannot rule that out.
    pub fn may_be_taken(&self, request: &Request) -> bool {
        let asked = Transaction::from_request(request);
        let stored = self.blocks.values().flat_map(|block| {
            let transactions = block.body().transactions.iter();
            let same_number = transactions.filter(|transaction| transaction.id == request.id);
            same_number.map(move |transaction| (block, *transaction))
        });
        let stored: Vec<_> = stored.collect();

        // A snapshot has the outcome of a number, but not the transfer that it belongs to. A
        // block at that index shows the transfer if it is of the snapshot's term. One of an earlier
        // term may have been overwritten (paper §5.3).
        let is_compacted = |snapshot: &Checkpoint| match snapshot.ledger.seen(request.id) {
            Seen::Recorded { height, .. } => !stored.iter().any(|(block, _)| {
                block.height() == height
                    && (block.term() == snapshot.block.term() || self.trusts_replaced_blocks)
            }),
            Seen::Fresh | Seen::Forgotten { .. } => false,
        };
        self.has_hidden_block
            || stored.iter().any(|(_, transaction)| Some(*transaction) != asked)
            || self.snapshots.iter().any(is_compacted)
    }

    /// Adds the valid values of a disk, and returns the other blocks that it shows to have existed.
    fn read(&mut self, disk: &Image) -> Vec<MentionedBlock> {
        let Values { blocks, snapshots, damaged } = Values::of(disk);
        let mut mentioned: Vec<_> = blocks.iter().filter_map(MentionedBlock::parent_of).collect();

        // The recorded end counts unless the log has gone beyond it.
        let valid = blocks.iter().chain(snapshots.iter().map(|snapshot| &snapshot.block));
        let recorded = state_on(disk).and_then(|state| state.end).filter(|end| end.hash.is_some());
        let end = valid.map(LogEnd::of).chain(recorded).max_by_key(|end| end.position());
        mentioned.extend(end.map(|LogEnd { height, hash, .. }| MentionedBlock { height, hash }));

        // The hashes lead from that end to every earlier block. Nothing identifies a later one.
        let unidentified = damaged.into_iter().filter_map(|key| match (key, end) {
            (ServerKey::Block(height), Some(end)) if height <= end.height => None,
            (ServerKey::Block(height), _) => Some(height),
            (ServerKey::Snapshot, Some(_)) => None,
            _ => Some(Index(u64::MAX)),
        });
        mentioned.extend(unidentified.map(|height| MentionedBlock { height, hash: None }));

        blocks.into_iter().for_each(|block| self.add_block(block));
        snapshots.into_iter().for_each(|snapshot| self.add_snapshot(snapshot));
        mentioned
    }

    /// Whether the numbers of a block are known, or a snapshot has settled its index.
    fn covers(&self, block: &MentionedBlock) -> bool {
        let compacted = self.snapshots.iter().map(Checkpoint::height).max().unwrap_or(Index::ZERO);
        block.height <= compacted || block.hash.is_some_and(|hash| self.blocks.contains_key(&hash))
    }

    fn add_block(&mut self, block: Block) {
        block.body().transactions.iter().for_each(|transaction| self.add(transaction.id));
        self.blocks.insert(block.hash(), block);
    }

    fn add_snapshot(&mut self, snapshot: Checkpoint) {
        for client in ClientId::first(u8::MAX) {
            let Some(session) = snapshot.ledger.session(client) else { continue };
            self.add(RequestId { client, seq: session.first_unseen() - 1 });
        }
        self.add_block(snapshot.block.clone());
        self.snapshots.push(snapshot);
    }

    fn add(&mut self, RequestId { client, seq }: RequestId) {
        if seq <= BELIEVED_MAX {
            let highest = self.highest.entry(client).or_default();
            *highest = seq.max(*highest);
        }
    }
}

/// A block that some value on a disk refers to.
struct MentionedBlock {
    height: Index,
    /// `None` if nothing says which block it is.
    hash: Option<Hash>,
}

impl MentionedBlock {
    fn parent_of(block: &Block) -> Option<Self> {
        Some(Self { height: block.height().previous()?, hash: Some(block.header().parent) })
    }
}

/// The values of one disk that hold request numbers, each checked by itself.
#[derive(Default)]
struct Values {
    blocks: Vec<Block>,
    snapshots: Vec<Checkpoint>,
    damaged: Vec<ServerKey>,
}

impl Values {
    fn of(disk: &Image) -> Self {
        let mut values = Self::default();
        for (key, text) in disk {
            if let Ok(key) = key.parse()
                && values.add(key, text).is_none()
            {
                values.damaged.push(key);
            }
        }
        values
    }

    /// Adds a value. Returns `None` if it is damaged.
    fn add(&mut self, key: ServerKey, text: &str) -> Option<()> {
        match key {
            ServerKey::Block(_) => self.blocks.push(serde_json::from_str(text).ok()?),
            ServerKey::Snapshot => self.snapshots.push(record::read(text).ok()?),
            ServerKey::Change => {
                let Replacement { snapshot, blocks, .. } = record::read(text).ok()?;
                self.snapshots.extend(snapshot);
                self.blocks.extend(blocks);
            }
            ServerKey::State => {}
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{TestServer, transfer};
    use super::*;
    use crate::base::{Revision, Span};

    /// Returns a server that has committed Alice's transfers 1 and 7, in blocks 2 and 3.
    fn paid_twice() -> TestServer {
        let mut server = TestServer::new(1, Rules::ALL_ON);
        server.run(Span::secs(1));
        server.request_transfer(1, 10);
        server.request_transfer(7, 10);
        assert_eq!(server.server.applied(), Index(3));
        server
    }

    /// Returns the first unused numbers of Alice and Bob.
    fn first_unused(disks: &[&Image]) -> [u64; 2] {
        let used = UsedNumbers::on(disks.iter().copied(), Rules::ALL_ON);
        [1, 2].map(|number| used.first_unused(ClientId::new(number).unwrap()))
    }

    #[test]
    fn the_disk_that_is_furthest_ahead_decides() {
        let ahead = paid_twice().disk.image().clone();
        let mut behind = ahead.clone();
        behind.retain(|key, _| !["block/3", "state"].contains(&&**key));
        assert_eq!(first_unused(&[]), [1, 1]);
        assert_eq!(first_unused(&[&behind]), [2, 1]);
        assert_eq!(first_unused(&[&behind, &ahead, &behind]), [8, 1]);
    }

    #[test]
    fn snapshots_and_interrupted_replacements_count() {
        let mut server = paid_twice();
        let blocks = vec![server.server.tip().clone()];
        assert!(server.server.compact_now(server.now));
        server.run(Span::secs(1));
        assert!(!server.disk.image().contains_key("block/3"));
        assert_eq!(first_unused(&[server.disk.image()]), [8, 1]);

        let snapshot = server.server.checkpoint().map(|checkpoint| (**checkpoint).clone());
        for (snapshot, blocks) in [(snapshot, Vec::new()), (None, blocks)] {
            let change = record::write(&Replacement { snapshot, after: Index(2), blocks });
            let mut disk = paid_twice().disk.image().clone();
            disk.remove("block/3");
            disk.insert("change".into(), change.into());
            assert_eq!(first_unused(&[&disk]), [8, 1]);
        }
    }

    #[test]
    fn a_damaged_block_hides_numbers_unless_another_disk_has_it() {
        let intact = paid_twice().disk.image().clone();
        let edited = intact["block/3"].replace(r#""seq":7"#, &format!(r#""seq":{HIGHEST_SEQ}"#));
        for value in [Some(&*edited), Some("garbage"), None] {
            let mut damaged = intact.clone();
            damaged.remove("block/3");
            damaged.extend(value.map(|value| ("block/3".into(), value.into())));
            assert_eq!(first_unused(&[&damaged]), [1_002, 1_001], "{value:?}");
            assert_eq!(first_unused(&[&damaged, &intact]), [8, 1], "{value:?}");
        }
    }

    #[test]
    fn a_valid_block_cannot_use_up_the_numbers_except_in_revision_5() {
        let mut server = paid_twice();
        server.request_transfer(HIGHEST_SEQ, 10);
        assert_eq!(first_unused(&[server.disk.image()]), [8, 1]);

        let mut rules = Rules::ALL_ON;
        rules.revision = Revision(5);
        let used = UsedNumbers::on([server.disk.image()], rules);
        assert_eq!(used.first_unused(ClientId::new(1).unwrap()), HIGHEST_SEQ + 1);

        let edited =
            server.disk.image()["block/3"].replace(r#""seq":7"#, &format!(r#""seq":{}"#, u64::MAX));
        let used = UsedNumbers::on([&Image::from([("block/3".into(), edited.into())])], rules);
        assert_eq!(used.first_unused(ClientId::new(1).unwrap()), 1, "no client can have used it");
    }

    #[test]
    fn other_damage_hides_numbers_if_it_can_hold_a_block_beyond_the_logs_end() {
        for (key, unused) in [("snapshot", 8), ("change", 1_008), ("block/4", 1_008)] {
            let mut disk = paid_twice().disk.image().clone();
            disk.insert(key.into(), "garbage".into());
            assert_eq!(first_unused(&[&disk])[0], unused, "{key}");
            let used = UsedNumbers::on([&disk], Rules::ALL_ON);
            assert_eq!(used.may_be_taken(&transfer(1, 10)), unused > 8, "{key}");
        }
    }

    #[test]
    fn a_number_may_be_taken_unless_its_block_shows_the_same_transfer() {
        let mut server = paid_twice();
        let taken = |server: &TestServer| {
            let used = UsedNumbers::on([server.disk.image()], Rules::ALL_ON);
            [(1, 10), (7, 10), (7, 11), (8, 10)]
                .map(|(seq, amount)| used.may_be_taken(&transfer(seq, amount)))
        };
        assert_eq!(taken(&server), [false, false, true, false]);
        assert!(server.server.compact_now(server.now));
        server.run(Span::secs(1));
        assert_eq!(taken(&server), [true, false, true, false], "only block 3 is left");
    }
}
