//! Places captions and Restart buttons beside servers so that they overlap nothing.
//!
//! Each caption has a long form and shorter ones, and the first that fits is used. If none fits,
//! the caption is left out: the server's shape and colour carry the same information.

use super::geometry::{Point, Rect};
use super::layout::{Layout, Spot, beyond, disk, footprint, reserved};
use super::obstacles::outer_links;
use super::sizes::{CAPTION_ROOM, LEADER};
use super::split::MOAT;
use super::text_width::tight_width;
use super::{Caption, Sizes, Tone};

/// The width and height of a Restart button.
pub(super) const BUTTON: (f64, f64) = (56.0, 24.0);

/// The distance by which a caption is nearer to its own server or disk than to any other.
const OWNER_LEAD: f64 = 6.0;

/// The distance between a disk and a caption beside it.
const DISK_GAP: f64 = 5.0;

/// The distance that a caption keeps from another island’s parts, so that the cut fits between.
const CUT_ROOM: f64 = 16.0;

/// The alternative texts of one caption, longest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct CaptionText {
    pub forms: Vec<String>,
    pub tone: Tone,
}

impl CaptionText {
    pub(crate) fn new(tone: Tone, forms: impl IntoIterator<Item = String>) -> Self {
        Self { forms: forms.into_iter().collect(), tone }
    }
}

/// Returns the bounding box of a caption of this width: beyond the server's disk, or else on the
/// server's other side.
fn caption_box(spot: Spot, width: f64, sizes: &Sizes) -> Rect {
    let height = 1.25 * sizes.caption;
    let near = sizes.reach() - CAPTION_ROOM + 3.0;
    if sizes.captions {
        beyond(spot, near, near + height, width)
    } else {
        inside(spot, (width, height), sizes)
    }
}

/// Returns a box on the side of a server that faces away from its disk.
fn inside(spot: Spot, (width, height): (f64, f64), sizes: &Sizes) -> Rect {
    let near = sizes.radius * LEADER + 1.0;
    beyond(Spot { up: !spot.up, ..spot }, near, near + height, width)
}

/// Returns a free place for a server's Restart button: under the server if possible, or else in
/// place of its caption, or beside it or its disk. `taken` holds the other buttons.
pub(crate) fn button(
    server: usize,
    groups: &[Vec<usize>],
    layout: &Layout,
    taken: &[Rect],
) -> Option<Rect> {
    let (sizes, spot) = (&layout.sizes, layout.servers[server]);
    let own = inside(spot, BUTTON, sizes);
    let far = sizes.reach() + 3.0;
    let for_caption = sizes.captions.then(|| beyond(spot, far - BUTTON.1, far, BUTTON.0));
    let shifted = [0.0, 14.0, -14.0].map(|dx| Rect { x: own.x + dx, ..own });
    let reach = sizes.radius * LEADER + 1.0 + BUTTON.0 / 2.0;
    let beside = [reach, -reach]
        .map(|dx| Rect::around(Point::new(spot.at.x + dx, spot.at.y), BUTTON.0, BUTTON.1));
    let past_disk = (sizes.blocks_width() + BUTTON.0) / 2.0 + DISK_GAP;
    let on_disk = Rect::around(disk(spot, sizes).middle(), BUTTON.0, BUTTON.1);
    let beside_disk = [past_disk, -past_disk].map(|dx| Rect { x: on_disk.x + dx, ..on_disk });
    let beside_disk = beside_disk.into_iter().filter(|_| sizes.blocks > 0);
    let is_free = |at: &Rect| {
        let mut others = layout.servers.iter().enumerate().filter(|(other, _)| *other != server);
        at.is_within(&layout.cards.area)
            && others.all(|(_, other)| is_clear_of(at, *other, sizes))
            && !taken.iter().any(|other| at.is_near(other, 0.0))
            && is_on_own_side(server, at, groups, layout)
    };
    let has_room = |at: &Rect| for_caption.is_none() || is_nearest_to(server, at, layout);
    let under = Some(own).filter(|own| spot.up && is_free(own) && has_room(own));

    // A button that is as near to another server would seem to belong to that one.
    let is_plainly_own = |at: &Rect| {
        let mut others = layout.servers.iter().filter(|other| **other != spot);
        others.all(|other| at.distance(other.at) > at.distance(spot.at) + BUTTON.1)
    };
    let free = || shifted.into_iter().chain(beside).chain(beside_disk.clone()).filter(is_free);
    under.or(for_caption).or_else(|| free().find(is_plainly_own)).or_else(|| free().next())
}

fn is_clear_of(at: &Rect, server: Spot, sizes: &Sizes) -> bool {
    at.distance(server.at) > sizes.radius * LEADER && !at.is_near(&reserved(server, sizes), 2.0)
}

/// Whether the cut fits between a server's box and the links and disks of the other groups.
fn is_on_own_side(server: usize, at: &Rect, groups: &[Vec<usize>], layout: &Layout) -> bool {
    let links = outer_links(groups, &|group| !group.contains(&server), layout);
    let others = groups.iter().filter(|group| !group.contains(&server)).flatten();
    let mut disks = others.map(|other| disk(layout.servers[*other], &layout.sizes));
    !links.iter().any(|link| link.touches(&at.grown(MOAT, MOAT)))
        && !disks.any(|disk| disk.width > 0.0 && at.is_near(&disk, MOAT))
}

/// Whether a caption stays clear of the cut where that bends around a server of another group.
fn is_clear_of_cut(server: usize, at: &Rect, groups: &[Vec<usize>], layout: &Layout) -> bool {
    let mut others = groups.iter().filter(|group| !group.contains(&server)).flatten();
    let least = layout.sizes.radius * LEADER + layout.sizes.backdrop_padding() + CUT_ROOM;
    others.all(|other| at.distance(layout.servers[*other].at) > least)
}

/// Whether a box is clearly nearer to this server than to any other.
fn is_nearest_to(server: usize, at: &Rect, layout: &Layout) -> bool {
    let to = |server: usize| distance_to_server(at, layout.servers[server], &layout.sizes);
    let least = to(server) + OWNER_LEAD;
    (0..layout.servers.len()).all(|other| other == server || to(other) >= least)
}

/// Returns the distance from a box to a server's shape or disk, whichever is nearer.
pub(super) fn distance_to_server(at: &Rect, server: Spot, sizes: &Sizes) -> f64 {
    let to_shape = at.distance(server.at) - sizes.radius * LEADER;
    let disk = disk(server, sizes);
    let to_disk = disk.grown(at.width / 2.0, at.height / 2.0).distance(at.middle());
    if disk.width > 0.0 { to_shape.min(to_disk) } else { to_shape }
}

/// Places as many of the servers' captions as fit.
pub(crate) fn beside_servers(
    wanted: &[Option<CaptionText>],
    buttons: Vec<Rect>,
    groups: &[Vec<usize>],
    layout: &Layout,
) -> Vec<Option<Caption>> {
    let (sizes, spots) = (&layout.sizes, &layout.servers);
    let mut placed = buttons;
    let mut place = |server: usize, text: &CaptionText| {
        // A caption must touch nothing, and plainly belong to its server.
        let bounds = |caption: &Caption| caption.bounds(spots[server], sizes);
        let is_free = |caption: &Caption| {
            let at = bounds(caption);
            let mut others = spots.iter().enumerate().filter(|(other, _)| *other != server);
            others.all(|(_, other)| is_clear_of(&at, *other, sizes))
                && is_nearest_to(server, &at, layout)
                && is_clear_of_cut(server, &at, groups, layout)
                && !placed.iter().any(|other| at.is_near(other, 2.0))
                && is_on_own_side(server, &at, groups, layout)
        };
        let caption = candidates(text, spots[server], groups.len() > 1, layout).find(is_free)?;
        placed.push(bounds(&caption));
        Some(caption)
    };
    wanted.iter().enumerate().map(|(server, text)| place(server, text.as_ref()?)).collect()
}

/// Returns each form of a caption at its usual place, shifted to stay inside the area. In a tight
/// ring that is partitioned, each may also stand beside the disk, towards the ring's middle.
fn candidates(
    text: &CaptionText,
    spot: Spot,
    is_partitioned: bool,
    layout: &Layout,
) -> impl Iterator<Item = Caption> {
    let (sizes, area) = (&layout.sizes, layout.cards.area);
    let has_room = move |at: Rect| {
        let mut others = layout.servers.iter().filter(|other| **other != spot);
        at.is_within(&area) && others.all(|other| !at.is_near(&footprint(*other, sizes), CUT_ROOM))
    };
    text.forms.iter().flat_map(move |form| {
        let caption = |aside: f64| Caption { words: form.clone(), tone: text.tone, aside };
        let at = caption_box(spot, tight_width(form, sizes.caption), sizes);
        let usual = (area.x + 4.0 - at.x).max(0.0) + (area.right() - 4.0 - at.right()).min(0.0);
        let past_disk = (sizes.blocks_width() + at.width) / 2.0 + DISK_GAP;
        let beside = (is_partitioned && !sizes.captions && sizes.blocks > 0)
            .then(|| caption(past_disk.copysign(area.middle().x - spot.at.x)))
            .filter(|beside| has_room(beside.bounds(spot, sizes)));
        [caption(usual)].into_iter().chain(beside)
    })
}

impl Caption {
    /// Returns its box. A caption that is shifted past the end of its disk stands level with that.
    pub(super) fn bounds(&self, spot: Spot, sizes: &Sizes) -> Rect {
        let at = caption_box(spot, tight_width(&self.words, sizes.caption), sizes);
        let disk = disk(spot, sizes);
        let is_past_disk = self.aside.abs() > (disk.width + at.width) / 2.0;
        let y = if is_past_disk { disk.middle().y - at.height / 2.0 } else { at.y };
        Rect { x: at.x + self.aside, y, ..at }
    }
}
