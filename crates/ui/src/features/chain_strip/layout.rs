//! Decides how many cards fit into the strip, and how much each of them shows.

use crate::model::selection::UiState;
use crate::platform::address::Display;
use crate::platform::screen_size::ScreenSize;

/// The widths of a card and of the chip for older blocks, in CSS pixels.
const CARD: u32 = 192;
const CHIP: u32 = 36;

/// The horizontal padding of the strip, and the gap between cards, in a laptop's window.
const PADDING: u32 = 32;
const GAP: u32 = 16;

/// The width below which there are two cards, as on a phone.
const NARROW: u32 = 560;

/// The least heights, for diagram and strip together, that leave room for the strip, for its title
/// on a laptop and on a phone, and for a fork's row.
const HEIGHT_MIN: u32 = 200;
const HEIGHT_FOR_FULL_CARDS: u32 = 420;
const HEIGHT_FOR_NARROW_CARDS: u32 = 400;
const HEIGHT_FOR_FORK: u32 = 520;

/// The width at which a projector lays the strip out, before it is scaled to the screen.
const PROJECTOR_WIDTH: u32 = 842;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    pub cards: u64,
    /// Whether the cards omit the term and the parent.
    pub is_narrow: bool,
    /// Whether the cards are lower, and the title is hidden.
    pub is_low: bool,
    pub has_room_for_fork: bool,
    /// Whether two rows share the room of one, without their hashes.
    pub is_halved: bool,
}

impl Layout {
    /// Lays out the strip in the room that it shares with the diagram. Returns `None` if the
    /// diagram needs all of it. While tampering, the strip comes first.
    pub fn new(state: &UiState, display: Display) -> Option<Self> {
        let is_tampering = state.tampering.is_some();
        let (width, height) = match state.strip.room {
            (width, height) if display == Display::Lecture => {
                (PROJECTOR_WIDTH, height * PROJECTOR_WIDTH / width.max(1))
            }
            room => room,
        };
        let is_phone = display == Display::Page && state.form == ScreenSize::Narrow;
        let is_narrow = is_phone || width < NARROW;
        let full_cards_need =
            if is_narrow { HEIGHT_FOR_NARROW_CARDS } else { HEIGHT_FOR_FULL_CARDS };
        let spare = width.saturating_sub(PADDING + CHIP);
        (is_tampering || height >= HEIGHT_MIN).then(|| Self {
            cards: if is_narrow { 2 } else { u64::from(spare / (CARD + GAP)).max(2) },
            is_narrow,
            is_low: !is_tampering && height < full_cards_need,
            has_room_for_fork: !is_narrow && height >= HEIGHT_FOR_FORK,
            is_halved: false,
        })
    }
}
