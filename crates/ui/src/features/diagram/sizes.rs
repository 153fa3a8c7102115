//! The sizes of a server's shape, its labels and its *disk*, the row of its newest blocks.

use super::LayoutInput;
use super::text_width::{DIGIT, TEXT_MIN};

/// Number of servers from which the diagram is crowded and shows less detail.
pub(crate) const CROWDED_FROM: usize = 7;

/// Extent of a follower's, a leader's and a candidate's shape, in radii.
pub(crate) const DISC: f64 = 1.0;
pub(crate) const LEADER: f64 = 1.22;
pub(crate) const CANDIDATE: f64 = 1.32;

/// The side of a block on a disk, the gap between two, and the disk's padding.
const BLOCK: f64 = 20.0;
const GAP: f64 = 2.0;
pub(crate) const DISK_PADDING: f64 = 3.0;

/// The height of the room for a caption, or for a button in its place.
pub(crate) const CAPTION_ROOM: f64 = 22.0;

/// The sizes of a server and its labels, in pixels. All of them follow from the radius and the
/// pane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sizes {
    pub radius: f64,
    /// A block's width and height, and the gap between two.
    pub block: (f64, f64),
    pub gap: f64,
    /// Number of blocks shown per server. Long indexes leave room for fewer than the disk has slots.
    pub blocks: usize,
    /// The width of a disk, in square blocks. With 0, no disk is drawn.
    slots: usize,
    /// Whether captions have room beyond the disks. Otherwise they go inside the ring.
    pub captions: bool,
    /// Whether heartbeats and followers' terms are shown. False in a crowded diagram.
    pub all: bool,
    /// Whether a block shows its term, with its index above, rather than just its index.
    pub shows_terms: bool,
    /// The font sizes of a server's name, the line below it, a block's number and a caption.
    pub name: f64,
    pub term: f64,
    pub number: f64,
    pub caption: f64,
    /// Half the side length of a block in flight.
    pub message: f64,
}

impl Sizes {
    /// Computes the sizes for servers of this radius.
    pub(super) fn of(radius: f64, slots: usize, captions: bool, input: &LayoutInput) -> Self {
        // On a projector, text is larger still.
        let text = if input.pane.is_far { 14.0 } else { TEXT_MIN };
        let width = BLOCK.max((text * DIGIT * input.digits as f64 + 3.0).round());
        Self {
            radius,
            block: (width, BLOCK),
            gap: GAP,
            blocks: (slots as f64 * (BLOCK + GAP) / (width + GAP)) as usize,
            slots,
            captions,
            all: input.servers < CROWDED_FROM,
            shows_terms: input.shows_terms,
            name: (radius / 2.0 + text - TEXT_MIN).max(text + 1.0).min(radius).max(TEXT_MIN),
            term: text,
            number: text,
            caption: text,
            message: if radius < 20.0 { 8.5 } else { 10.0 },
        }
    }

    /// Returns the width of a server's disk.
    pub(crate) fn blocks_width(&self) -> f64 {
        let blocks = self.slots as f64 * (BLOCK + GAP) - GAP;
        if self.slots == 0 { 0.0 } else { blocks + 2.0 * DISK_PADDING }
    }

    /// Returns the height of a disk, including any indexes above its blocks.
    pub(crate) fn blocks_height(&self) -> f64 {
        let indexes = if self.shows_terms { (1.1 * self.number).round() } else { 0.0 };
        if self.slots == 0 { 0.0 } else { BLOCK + 2.0 * DISK_PADDING + indexes }
    }

    /// Returns the font size of the label on a block in flight.
    pub(crate) fn message_font(&self) -> f64 {
        self.number
    }

    /// Returns the distance from a server's centre to its disk. `shape` is its extent, in radii.
    pub(crate) fn blocks_offset(&self, shape: f64) -> f64 {
        self.radius * shape + 2.0
    }

    /// Returns the distance from a server's centre to the far edge of its disk and caption.
    pub(crate) fn reach(&self) -> f64 {
        let caption = if self.captions { CAPTION_ROOM } else { 0.0 };
        self.blocks_offset(CANDIDATE) + self.blocks_height() + caption
    }

    /// Returns half the width of a server with its disk.
    pub(super) fn half_width(&self) -> f64 {
        (self.blocks_width() / 2.0).max(self.radius * CANDIDATE)
    }

    /// Returns the distance by which an island, the backdrop of a group of servers, extends beyond
    /// them.
    pub(super) fn margin(&self) -> f64 {
        (self.radius / 5.0).round()
    }

    /// Returns the radius of an island's corners, by which it extends beyond its outline.
    pub(crate) fn backdrop_padding(&self) -> f64 {
        0.8 * self.radius
    }
}
