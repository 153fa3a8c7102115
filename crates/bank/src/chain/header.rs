//! The block header: the 92 bytes that are hashed for the proof of work.

use crate::base::{Hash, Index, Term};

/// The highest allowed difficulty, in leading zero bits. A browser would take too long to mine
/// more, and the miner checks only the first word of the hash.
pub const MAX_DIFFICULTY: u8 = 24;

/// The default difficulty, in leading zero bits: 4096 attempts on average.
pub const DEFAULT_DIFFICULTY: u8 = 12;

/// A block's header. Its SHA-256 hash is the block's hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Header {
    /// The previous block's hash. In genesis it is [`Hash::ZERO`], or the [hash of the keys and
    /// members](super::founding) on a signed chain.
    pub parent: Hash,
    /// The hash of the body; see [`Body::root`](super::Body::root).
    pub body_root: Hash,
    /// The block's Raft index.
    pub height: Index,
    /// The term of the leader that mined the block.
    pub term: Term,
    /// The number of leading zero bits that the block hash must have, at most [`MAX_DIFFICULTY`].
    pub difficulty: u8,
    /// The value that the miner varies until the hash meets the difficulty.
    pub nonce: u64,
}

impl Header {
    /// The length of an encoded header in bytes.
    ///
    /// This must be at most 119, or the padding (nine bytes at least) would not fit the second
    /// block of SHA-256 and each attempt would cost one more compression.
    pub(crate) const LEN: usize = 92;

    /// Returns the bytes that are hashed. All numbers are little-endian.
    ///
    /// | bytes | field |
    /// |---|---|
    /// | 0..32 | parent |
    /// | 32..64 | body root |
    /// | 64..72 | index (`height`) |
    /// | 72..80 | term |
    /// | 80..84 | difficulty |
    /// | 84..92 | nonce |
    pub fn encode(&self) -> [u8; Self::LEN] {
        let mut bytes = [0; Self::LEN];
        bytes[0..32].copy_from_slice(&self.parent.0);
        bytes[32..64].copy_from_slice(&self.body_root.0);
        bytes[64..72].copy_from_slice(&self.height.0.to_le_bytes());
        bytes[72..80].copy_from_slice(&self.term.0.to_le_bytes());
        bytes[80..84].copy_from_slice(&u32::from(self.difficulty).to_le_bytes());
        bytes[84..92].copy_from_slice(&self.nonce.to_le_bytes());
        bytes
    }

    /// Computes the block hash.
    pub fn hash(&self) -> Hash {
        Hash::of(&self.encode())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_layout_is_fixed() {
        let header = Header {
            parent: Hash([0x11; 32]),
            body_root: Hash([0x22; 32]),
            height: Index(0x0807_0605_0403_0201),
            term: Term(3),
            difficulty: 12,
            nonce: 0xa1a2,
        };
        let bytes = header.encode();
        assert_eq!(bytes[..32], [0x11; 32]);
        assert_eq!(bytes[32..64], [0x22; 32]);
        assert_eq!(bytes[64..72], [1, 2, 3, 4, 5, 6, 7, 8]);
        assert_eq!(bytes[72..80], [3, 0, 0, 0, 0, 0, 0, 0]);
        assert_eq!(bytes[80..84], [12, 0, 0, 0]);
        assert_eq!(bytes[84..92], [0xa2, 0xa1, 0, 0, 0, 0, 0, 0]);
    }

    #[test]
    fn the_second_block_of_sha_256_has_room_for_the_padding() {
        const { assert!(Header::LEN > 64 && Header::LEN <= 119) };
    }
}
