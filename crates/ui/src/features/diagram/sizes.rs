//! The sizes of a server's shape, blocks and labels.

use super::LayoutInput;
use super::text_width::{DIGIT, TEXT_MIN};

/// Number of servers from which the diagram is crowded and shows less detail.
pub const CROWDED_FROM: usize = 7;

/// The sizes of a server and its labels, in pixels. All of them follow from the radius and the
/// pane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sizes {
    pub radius: f64,
    /// A block's width and height, and the gap between two.
    pub block: (f64, f64),
    pub gap: f64,
    /// Number of blocks shown per server.
    pub blocks: usize,
    /// Whether there is room for captions beside servers.
    pub captions: bool,
    /// Whether links and followers' terms are shown. False in a crowded diagram.
    pub all: bool,
    /// Whether a block shows its term, with its index above, rather than just its index.
    pub shows_terms: bool,
    pub name: f64,
    pub term: f64,
    pub number: f64,
    pub caption: f64,
    /// Half the side length of a block in flight.
    pub message: f64,
}

impl Sizes {
    pub(super) fn of(radius: f64, blocks: usize, captions: bool, input: &LayoutInput) -> Self {
        // Interpolate between a phone's radius (28 px) and a desktop's (43 px), extrapolating a
        // little.
        let part = (radius - 28.0) / 15.0;
        let size = |phone: f64, desk: f64| phone + (desk - phone) * part;
        let number = size(12.0, 13.0).max(TEXT_MIN);
        // On a projector, text is never smaller than on a desktop.
        let at_least =
            |least: f64, size: f64| if input.pane.is_far { size.max(least) } else { size };
        let number = at_least(14.0, number);
        let width = size(22.0, 28.0).max(19.0).max(number * DIGIT * input.digits as f64 + 5.0);
        Self {
            radius,
            block: (width.round(), size(18.5, 23.0).max(17.0).round()),
            gap: if part < 0.2 { 2.0 } else { 3.0 },
            blocks,
            captions,
            all: input.groups.iter().map(Vec::len).sum::<usize>() < CROWDED_FROM,
            shows_terms: input.shows_terms,
            name: at_least(20.0, size(15.0, 20.0).clamp(12.0, 20.0)),
            term: at_least(13.0, size(11.0, 13.0).max(TEXT_MIN)),
            number,
            caption: at_least(14.0, size(12.0, 13.0).clamp(TEXT_MIN, 13.0)),
            message: at_least(11.6, size(8.5, 12.0).clamp(8.0, 12.0)),
        }
    }

    /// Returns the width of a server's row of blocks.
    pub fn blocks_width(&self) -> f64 {
        (self.blocks as f64 * (self.block.0 + self.gap) - self.gap).max(0.0)
    }

    /// Returns the height of the row of blocks, including any indexes above it.
    pub fn blocks_height(&self) -> f64 {
        let indexes = if self.shows_terms { (1.1 * self.number).round() } else { 0.0 };
        if self.blocks > 0 { self.block.1 + indexes } else { 0.0 }
    }

    /// Returns the font size of the label on a block in flight.
    pub fn message_font(&self) -> f64 {
        (1.12 * self.message).max(TEXT_MIN)
    }

    /// Returns the distance from a server's centre to its blocks. `shape` is its extent, in radii.
    pub fn blocks_offset(&self, shape: f64) -> f64 {
        self.radius * (shape + 0.26)
    }

    /// Returns the largest distance from a server's centre to the far edge of its blocks and
    /// caption.
    pub fn reach(&self) -> f64 {
        let caption = if self.captions { 1.5 * self.caption } else { 0.0 };
        self.blocks_offset(CANDIDATE) + self.blocks_height() + caption
    }

    /// Returns the distance from a server's centre that its backdrop is padded from. A caption
    /// takes part of that padding.
    pub fn padded_from(&self, shape: f64, has_caption: bool) -> f64 {
        let caption = if has_caption { 1.5 * self.caption - 0.3 * self.radius } else { 0.0 };
        self.blocks_offset(shape) + self.blocks_height() + caption
    }

    /// Returns the padding of a group's backdrop around its outline.
    pub fn backdrop_padding(&self) -> f64 {
        self.radius * 1.75
    }

    /// Returns how far the backdrop extends sideways from a server's centre.
    pub(super) fn side(&self) -> f64 {
        (self.radius * 0.2).max(self.blocks_width() / 2.0 - self.backdrop_padding() * CORNER)
            + self.backdrop_padding()
    }
}

/// Extent of a follower's, a leader's and a candidate's shape, in radii.
pub const DISC: f64 = 1.07;
pub const LEADER: f64 = 1.3;
pub const CANDIDATE: f64 = 1.42;

/// The fraction of the backdrop's padding that a row of blocks may reach into, at its corners.
pub const CORNER: f64 = 0.52;
