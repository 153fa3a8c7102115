//! Places captions beside servers so that they overlap nothing.
//!
//! Each caption has a long form and shorter ones, and the first that fits is used. If none fits,
//! the caption is left out: the server's shape and colour carry the same information.

use super::geometry::Rect;
use super::layout::{CANDIDATE, Layout, Spot, width};
use super::{Caption, Sizes, Tone};

/// The alternative texts of one caption, longest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Saying {
    pub forms: Vec<String>,
    pub tone: Tone,
}

impl Saying {
    pub fn new(tone: Tone, forms: impl IntoIterator<Item = String>) -> Self {
        Self { forms: forms.into_iter().collect(), tone }
    }
}

/// Returns the bounding box of a server's row of blocks. `shape` is the extent of its shape, in
/// radii.
pub fn tail(spot: Spot, shape: f64, sizes: &Sizes) -> Rect {
    let (near, width) = (sizes.tail_from(shape), sizes.tail());
    let height = sizes.tail_height();
    let y = if spot.up { spot.at.y - near - height } else { spot.at.y + near };
    Rect::new(spot.at.x - width / 2.0, y, width, height)
}

/// Returns the baseline of a caption on the far side of a server's blocks.
pub fn baseline(tail: &Rect, up: bool, sizes: &Sizes) -> f64 {
    match up {
        true => tail.y - 0.5 * sizes.caption,
        false => tail.bottom() + 1.25 * sizes.caption,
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
    sayings: &[(Vec<usize>, Saying)],
    shapes: &[f64],
    layout: &Layout,
) -> Vec<Option<Caption>> {
    let sizes = &layout.sizes;
    let tails: Vec<Rect> =
        layout.servers.iter().zip(shapes).map(|(spot, shape)| tail(*spot, *shape, sizes)).collect();
    let mut said: Vec<Rect> = Vec::new();
    let mut captions = vec![None; layout.servers.len()];
    for (places, saying) in sayings.iter().filter(|_| sizes.captions) {
        let ways = saying.forms.iter().flat_map(|form| places.iter().map(move |it| (form, *it)));
        for (form, place) in ways.filter(|(_, place)| captions[*place].is_none()) {
            let spot = layout.servers[place];
            let line = baseline(&tails[place], spot.up, sizes);
            let at = words(form, spot.at.x, line, sizes.caption);
            let aside = into_view(&at, layout);
            let at = Rect { x: at.x + aside, ..at };
            if is_free(&at, place, &tails, layout) && !said.iter().any(|it| at.is_near(it, 6.0)) {
                said.push(at);
                captions[place] = Some(Caption { words: form.clone(), tone: saying.tone, aside });
                break;
            }
        }
    }
    captions
}

/// Returns the horizontal shift that brings a box fully into view.
fn into_view(at: &Rect, layout: &Layout) -> f64 {
    let area = layout.cards.area;
    (area.x + 4.0 - at.x).max(0.0) + (area.right() - 4.0 - at.right()).min(0.0)
}

/// Whether a box is clear of all other servers and their blocks.
fn is_free(at: &Rect, own: usize, tails: &[Rect], layout: &Layout) -> bool {
    let body = layout.sizes.radius * CANDIDATE + 3.0;
    let is_clear = |(place, spot): (usize, &Spot)| {
        place == own || (at.distance(spot.at) > body && !at.is_near(&tails[place], 4.0))
    };
    at.y >= 2.0 && layout.servers.iter().enumerate().all(is_clear)
}
