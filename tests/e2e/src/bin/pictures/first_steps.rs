//! Films the README's *Try this first*: the crash, the partition and the heal. The loop starts on
//! the partition's fork, since a viewer that does not animate shows only the first frame.
//!
//! The bank is paused, and virtual time is advanced between screenshots, so the frames hardly depend
//! on the machine's speed.

use crate::animation::Animation;
use crate::{open_fixed_bank, pass, save};
use e2e::Page;
use serde_json::json;
use std::error::Error;

const PATH: &str = "docs/images/first-steps.gif";
const BYTES_MAX: usize = 2_000_000;

/// The time for which a frame is shown: one of a motion, one with new text or a pressed button, and
/// one with a result.
const MOTION_MS: u16 = 80;
const READING_MS: u16 = 350;
const RESULT_MS: u16 = 2_000;

/// The virtual time between two looks at the sidebar, and the longest that one press may take.
const SLICE_MS: u32 = 10;
const PRESS_MS_MAX: u32 = 20_000;

/// For each press, the virtual time between two frames of its motion.
const STRIDES_MS: [u32; 3] = [50, 70, 20];

/// The press whose result is the fork.
const PARTITION_PRESS: usize = 1;

/// Scripts for *Next*. A screenshot has no pointer, so an outline marks the press.
const OUTLINE: &str = "document.querySelector('.next-attack button').style.outline = arguments[0]";
const PRESS: &str = "
    document.querySelector('.next-attack button').click();
    // Next starts the clock, and the key for one step stops it again.
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '.', bubbles: true }));";
const IS_BUSY: &str =
    "return /^Next(: Continue)?$/.test(document.querySelector('.next-attack button').textContent)";

/// A screenshot, and the time for which it is shown.
struct Shot {
    png: Vec<u8>,
    duration_ms: u16,
}

impl Shot {
    async fn take(page: &Page, duration_ms: u16) -> Self {
        Self { png: page.screenshot().await, duration_ms }
    }
}

/// Records the animation and saves it. Fails if it is too large for a README.
pub(crate) async fn film(page: &Page) -> Result<(), Box<dyn Error>> {
    open_fixed_bank(page).await;
    page.action("Pay Bob 10").click().await;
    pass(page, 500).await;
    let mut shots = Vec::new();
    let mut fork = 0;
    for (press, stride_ms) in STRIDES_MS.into_iter().enumerate() {
        // The first shot has the crashed leader, and a payment on its way there.
        if press > 0 {
            page.run(OUTLINE, vec![json!("3px solid var(--ink)")]).await;
            shots.push(Shot::take(page, READING_MS).await);
            page.run(OUTLINE, vec![json!("")]).await;
        }
        page.run(PRESS, vec![]).await;
        follow(page, stride_ms, &mut shots).await?;
        if press == PARTITION_PRESS {
            fork = shots.len() - 1;
        }
    }

    shots.rotate_left(fork);
    let mut animation = Animation::default();
    for shot in shots {
        animation.push(&shot.png, shot.duration_ms)?;
    }
    let file = animation.to_gif()?;
    if file.len() >= BYTES_MAX {
        let bytes = file.len();
        return Err(format!("{PATH} would have {bytes} bytes; the limit is {BYTES_MAX}").into());
    }
    Ok(save(PATH, file)?)
}

/// Films until *Next* has another offer. There is a frame every `stride_ms`, and one for each change
/// of the sidebar's text.
async fn follow(page: &Page, stride_ms: u32, shots: &mut Vec<Shot>) -> Result<(), Box<dyn Error>> {
    let mut shown = String::new();
    for elapsed_ms in (0..PRESS_MS_MAX).step_by(SLICE_MS as usize) {
        pass(page, SLICE_MS).await;
        if page.run(IS_BUSY, vec![]).await == json!(false) {
            // The followers learn of the commit with the next heartbeat.
            pass(page, 200).await;
            shots.push(Shot::take(page, RESULT_MS).await);
            return Ok(());
        }
        let text = page.sidebar().text().await;
        if text != shown {
            shots.push(Shot::take(page, READING_MS).await);
        } else if elapsed_ms.is_multiple_of(stride_ms) {
            shots.push(Shot::take(page, MOTION_MS).await);
        }
        shown = text;
    }
    Err(format!("Next had no result within {PRESS_MS_MAX} ms").into())
}
