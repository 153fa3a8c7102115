//! Turns screenshots into an animated GIF.
//!
//! Most of the page stands still, so a frame has only the pixels that differ from the frame before,
//! and is transparent elsewhere. All frames share one palette, which keeps flat colours exact.

use gif::{DisposalMethod, Encoder, Frame, Repeat};
use png::{ColorType, Decoder};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::error::Error;
use std::io::Cursor;

type Rgb = [u8; 3];

/// The last of a GIF's 256 palette entries, which stands for an unchanged pixel.
const TRANSPARENT: u8 = u8::MAX;

/// The number of most frequent colours that are kept exactly. They include the page's flat ones.
const EXACT_COLOURS: usize = 96;

/// The least squared distance of any further colour from those that the palette already has.
const DISTANCE_MIN: u32 = 16 * 16;

/// The screenshots so far, each stored as its difference from the one before.
#[derive(Default)]
pub(crate) struct Animation {
    /// The width and height of the screenshots.
    size: (u32, u32),
    /// The pixels of the latest screenshot.
    latest: Vec<Rgb>,
    frames: Vec<Changes>,
}

/// The pixels that one frame changes, each with its position.
struct Changes {
    pixels: Vec<(usize, Rgb)>,
    duration_ms: u16,
}

impl Animation {
    /// Adds a screenshot, given as PNG, which is shown for this long.
    pub(crate) fn push(
        &mut self,
        screenshot: &[u8],
        duration_ms: u16,
    ) -> Result<(), Box<dyn Error>> {
        let (size, pixels) = decode(screenshot)?;
        if !self.frames.is_empty() && size != self.size {
            return Err(format!("a frame has the size {size:?}, not {:?}", self.size).into());
        }
        let has_changed =
            |(position, pixel): &(usize, Rgb)| self.latest.get(*position) != Some(pixel);
        let changed = pixels.iter().copied().enumerate().filter(has_changed).collect();
        self.frames.push(Changes { pixels: changed, duration_ms });
        self.size = size;
        self.latest = pixels;
        Ok(())
    }

    /// Returns the file of a GIF that repeats for ever.
    pub(crate) fn to_gif(&self) -> Result<Vec<u8>, Box<dyn Error>> {
        // Choose the palette by how often each colour occurs, and map every colour to an entry.
        let mut counts = BTreeMap::<Rgb, usize>::new();
        for (_, colour) in self.frames.iter().flat_map(|frame| &frame.pixels) {
            *counts.entry(*colour).or_default() += 1;
        }
        let mut palette = choose_palette(&counts);
        let entries: BTreeMap<Rgb, u8> =
            counts.into_keys().map(|colour| (colour, nearest(&palette, colour))).collect();
        palette.resize(usize::from(TRANSPARENT) + 1, Rgb::default());

        let (width, height) = (u16::try_from(self.size.0)?, u16::try_from(self.size.1)?);
        let mut encoder = Encoder::new(Vec::new(), width, height, palette.as_flattened())?;
        encoder.set_repeat(Repeat::Infinite)?;

        // Each frame is drawn over the one before, which shows through its transparent pixels.
        for frame in &self.frames {
            let mut buffer = vec![TRANSPARENT; self.latest.len()];
            for (position, colour) in &frame.pixels {
                buffer[*position] = entries[colour];
            }
            encoder.write_frame(&Frame {
                width,
                height,
                // A GIF counts in hundredths of a second.
                delay: frame.duration_ms / 10,
                dispose: DisposalMethod::Keep,
                transparent: Some(TRANSPARENT),
                buffer: buffer.into(),
                ..Frame::default()
            })?;
        }
        Ok(encoder.into_inner()?)
    }
}

/// The width and height of a picture, and its pixels row by row.
type Picture = ((u32, u32), Vec<Rgb>);

fn decode(screenshot: &[u8]) -> Result<Picture, Box<dyn Error>> {
    let mut reader = Decoder::new(Cursor::new(screenshot)).read_info()?;
    let mut bytes = vec![0; reader.output_buffer_size().ok_or("the screenshot is too large")?];
    let info = reader.next_frame(&mut bytes)?;
    if !matches!(info.color_type, ColorType::Rgb | ColorType::Rgba) {
        return Err(format!("the screenshot has the colour type {:?}", info.color_type).into());
    }
    let pixels = bytes.chunks_exact(info.color_type.samples());
    Ok(((info.width, info.height), pixels.map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect()))
}

/// Chooses the most frequent colours. Among the shades at the edges of letters, it skips those that
/// are close to an earlier choice, so that rarer hues get an entry too.
fn choose_palette(counts: &BTreeMap<Rgb, usize>) -> Vec<Rgb> {
    let mut colours: Vec<Rgb> = counts.keys().copied().collect();
    colours.sort_by_cached_key(|colour| Reverse(counts[colour]));
    let mut palette: Vec<Rgb> = Vec::new();
    for colour in colours {
        let is_new = palette.len() < EXACT_COLOURS
            || palette.iter().all(|chosen| distance(*chosen, colour) >= DISTANCE_MIN);
        if is_new && palette.len() < usize::from(TRANSPARENT) {
            palette.push(colour);
        }
    }
    palette
}

/// Returns the palette's entry that is closest to a colour.
fn nearest(palette: &[Rgb], colour: Rgb) -> u8 {
    let entries = palette.iter().zip(0..TRANSPARENT);
    entries.min_by_key(|(chosen, _)| distance(**chosen, colour)).map_or(0, |(_, entry)| entry)
}

/// Returns the squared distance between two colours.
fn distance(one: Rgb, other: Rgb) -> u32 {
    one.into_iter().zip(other).map(|(one, other)| u32::from(one.abs_diff(other)).pow(2)).sum()
}
