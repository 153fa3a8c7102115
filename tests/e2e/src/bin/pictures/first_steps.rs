//! Films the README's *Try this first*, in the order of the story: a payment, the crash, the fork and
//! its repair.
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

/// The least time for which a frame of a motion is shown, and the time of a pressed button.
const MOTION_MS: usize = 80;
const PRESS_MS: u16 = 350;

/// The time that each word of the guide's headline stays. A README is skimmed, so the reason gets none.
const WORD_MS: usize = 230;

/// The virtual time between two looks at the sidebar, and the longest that one press may take.
const SLICE_MS: u32 = 5;
const PRESS_MS_MAX: u32 = 20_000;

/// For each press, the virtual time between two frames of its motion.
const STRIDES_MS: [u32; 4] = [5, 25, 25, 10];

/// Scripts for *Next*. A screenshot has no pointer, so an outline marks the press.
const OUTLINE: &str = "document.querySelector('.next-attack button').style.outline = arguments[0]";
const PRESS: &str = "
    document.querySelector('.next-attack button').click();
    // Next starts the clock, and the space bar stops it again.
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true }));";
const IS_BUSY: &str =
    "return /^Next(: Continue)?$/.test(document.querySelector('.next-attack button').textContent)";

const HEADLINE: &str = "return document.querySelector('aside .headline').textContent";

/// A screenshot, and the time for which it is shown.
struct Shot {
    png: Vec<u8>,
    duration_ms: u16,
}

impl Shot {
    async fn take(page: &Page, duration_ms: u16) -> Self {
        // Unless a script has moved time last, Next offers to continue.
        pass(page, 0).await;
        Self { png: page.screenshot().await, duration_ms }
    }
}

/// Records the animation and saves it. Fails if it is too large for a README.
pub(crate) async fn film(page: &Page) -> Result<(), Box<dyn Error>> {
    open_fixed_bank(page).await;
    page.wait_patiently("the offer to undo that has run out", async || {
        pass(page, 0).await;
        !page.sidebar().text().await.contains("Undo")
    })
    .await;
    let mut shots = vec![Shot::take(page, 0).await];
    give_time_to_read(&headline(page).await, &mut shots);
    for stride_ms in STRIDES_MS {
        page.run(OUTLINE, vec![json!("3px solid var(--ink)")]).await;
        shots.push(Shot::take(page, PRESS_MS).await);
        page.run(OUTLINE, vec![json!("")]).await;
        page.run(PRESS, vec![]).await;
        follow(page, stride_ms, &mut shots).await?;
    }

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

/// Films until *Next* has another offer. There is a frame every `stride_ms`, and one for each new
/// headline of the guide.
async fn follow(page: &Page, stride_ms: u32, shots: &mut Vec<Shot>) -> Result<(), Box<dyn Error>> {
    let mut shown = headline(page).await;
    let mut first_shot = shots.len();
    shots.push(Shot::take(page, 0).await);
    for elapsed_ms in (0..PRESS_MS_MAX).step_by(SLICE_MS as usize) {
        pass(page, SLICE_MS).await;
        let text = headline(page).await;
        let is_new = text != shown;
        if is_new {
            give_time_to_read(&shown, &mut shots[first_shot..]);
            first_shot = shots.len();
            shown = text;
        }
        if is_new || elapsed_ms.is_multiple_of(stride_ms) {
            shots.push(Shot::take(page, 0).await);
        }
        if page.run(IS_BUSY, vec![]).await == json!(false) {
            give_time_to_read(&shown, &mut shots[first_shot..]);
            return Ok(());
        }
    }
    Err(format!("Next had no result within {PRESS_MS_MAX} ms").into())
}

async fn headline(page: &Page) -> String {
    page.run(HEADLINE, vec![]).await.as_str().unwrap_or_default().to_owned()
}

/// Shares the time that a text needs among the shots that show it.
fn give_time_to_read(text: &str, shots: &mut [Shot]) {
    let each_ms = (WORD_MS * text.split_whitespace().count() / shots.len()).max(MOTION_MS);
    for shot in shots {
        shot.duration_ms = u16::try_from(each_ms).unwrap_or(u16::MAX);
    }
}
