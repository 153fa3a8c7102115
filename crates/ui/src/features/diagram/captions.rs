//! Places captions beside servers so that they overlap nothing.
//!
//! Each caption has a long form and shorter ones, and the first that fits is used. If none fits,
//! the caption is left out: the server's shape and colour carry the same information.

use super::geometry::Rect;
use super::layout::{Layout, Spot, reserved};
use super::sizes::CANDIDATE;
use super::text_width::width;
use super::{Caption, Sizes, Tone};

/// The alternative texts of one caption, longest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CaptionText {
    pub forms: Vec<String>,
    pub tone: Tone,
}

impl CaptionText {
    pub fn new(tone: Tone, forms: impl IntoIterator<Item = String>) -> Self {
        Self { forms: forms.into_iter().collect(), tone }
    }
}

/// Returns the bounding box of a server's row of blocks. `shape` is the extent of its shape, in
/// radii.
pub fn blocks_box(spot: Spot, shape: f64, sizes: &Sizes) -> Rect {
    let (near, width) = (sizes.blocks_offset(shape), sizes.blocks_width());
    let height = sizes.blocks_height();
    let y = if spot.up { spot.at.y - near - height } else { spot.at.y + near };
    Rect::new(spot.at.x - width / 2.0, y, width, height)
}

/// Returns the baseline of a caption on the far side of a server's blocks.
pub fn baseline(blocks: &Rect, up: bool, sizes: &Sizes) -> f64 {
    match up {
        true => blocks.y - 0.5 * sizes.caption,
        false => blocks.bottom() + 1.25 * sizes.caption,
    }
}

/// Returns the bounding box of a text centred at `middle` on the baseline `line`.
fn words(text: &str, middle: f64, line: f64, size: f64) -> Rect {
    let wide = width(text, size);
    Rect::new(middle - wide / 2.0, line - 0.8 * size, wide, 1.05 * size)
}

/// Places as many captions as fit, and returns one slot per server. Each request lists the servers
/// that it may go beside. `shapes` holds the extent of every server's shape.
pub fn beside_servers(
    requests: &[(Vec<usize>, CaptionText)],
    shapes: &[f64],
    layout: &Layout,
) -> Vec<Option<Caption>> {
    let sizes = &layout.sizes;
    let block_boxes: Vec<Rect> = layout
        .servers
        .iter()
        .zip(shapes)
        .map(|(spot, shape)| blocks_box(*spot, *shape, sizes))
        .collect();
    let mut placed: Vec<Rect> = Vec::new();
    let mut captions = vec![None; layout.servers.len()];
    for (places, caption_text) in requests.iter().filter(|_| sizes.captions) {
        let ways =
            caption_text.forms.iter().flat_map(|form| places.iter().map(move |it| (form, *it)));
        for (form, position) in ways.filter(|(_, position)| captions[*position].is_none()) {
            let spot = layout.servers[position];
            let line = baseline(&block_boxes[position], spot.up, sizes);
            let at = words(form, spot.at.x, line, sizes.caption);
            let aside = into_view(&at, layout);
            let at = Rect { x: at.x + aside, ..at };
            if is_free(&at, position, &block_boxes, layout)
                && !placed.iter().any(|it| at.is_near(it, 6.0))
            {
                placed.push(at);
                captions[position] =
                    Some(Caption { words: form.clone(), tone: caption_text.tone, aside });
                break;
            }
        }
    }
    captions
}

/// Whether a box is clear of all servers, and of the room for their blocks and captions.
pub fn is_clear_of_servers(at: &Rect, layout: &Layout) -> bool {
    let sizes = &layout.sizes;
    layout.servers.iter().all(|spot| {
        at.distance(spot.at) > sizes.radius * CANDIDATE && !at.is_near(&reserved(*spot, sizes), 2.0)
    })
}

/// Returns the horizontal shift that brings a box fully into view.
fn into_view(at: &Rect, layout: &Layout) -> f64 {
    let area = layout.cards.area;
    (area.x + 4.0 - at.x).max(0.0) + (area.right() - 4.0 - at.right()).min(0.0)
}

/// Whether a box is clear of all other servers and their blocks.
fn is_free(at: &Rect, own: usize, block_boxes: &[Rect], layout: &Layout) -> bool {
    let body = layout.sizes.radius * CANDIDATE + 3.0;
    let is_clear = |(position, spot): (usize, &Spot)| {
        position == own || (at.distance(spot.at) > body && !at.is_near(&block_boxes[position], 4.0))
    };
    at.y >= 2.0 && layout.servers.iter().enumerate().all(is_clear)
}
