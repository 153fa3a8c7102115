//! Films the README's *Try this first*: a payment, a crash of the leader, and a partition.
//!
//! The bank is paused, and virtual time is advanced between screenshots, so the frames do not depend
//! on the machine's speed.

use crate::animation::Animation;
use crate::{open_fixed_bank, pass, save};
use e2e::Page;
use serde_json::json;
use std::error::Error;

const PATH: &str = "docs/images/first-steps.gif";
const BYTES_MAX: usize = 2_000_000;

/// The time for which a frame is shown: one of a motion, one with new text or a pressed button, and
/// one with a payment's result.
const MOTION_MS: u16 = 80;
const READING_MS: u16 = 600;
const RESULT_MS: u16 = 2_500;

/// The virtual time between two looks at the sidebar, and the longest that a payment may take.
const SLICE_MS: u32 = 5;
const PAYMENT_MS_MAX: u32 = 10_000;

/// The attack before each payment, and the virtual time between two frames of its motion. An
/// election takes far longer than a payment, and so passes faster.
const STEPS: [(Option<&str>, u32); 3] =
    [(None, 10), (Some("Crash the leader"), 50), (Some("Partition the network"), 50)];

/// Script that sets the outline of an action's button. A screenshot has no pointer.
const OUTLINE: &str = "
    const [name, outline] = arguments;
    const buttons = [...document.querySelectorAll('.three button')];
    const { style } = buttons.find((button) => button.ariaLabel.startsWith(name));
    Object.assign(style, { outline, outlineOffset: '2px' });";

/// Records the animation and saves it. Fails if it is too large for a README.
pub async fn film(page: &Page) -> Result<(), Box<dyn Error>> {
    open_fixed_bank(page).await;
    let mut animation = Animation::default();
    animation.push(&page.screenshot().await, READING_MS)?;
    for (attack, stride_ms) in STEPS {
        if let Some(name) = attack {
            press(page, name, &mut animation).await?;
        }
        press(page, "Pay Bob 10", &mut animation).await?;
        follow_payment(page, stride_ms, &mut animation).await?;
    }
    let file = animation.to_gif()?;
    if file.len() >= BYTES_MAX {
        let bytes = file.len();
        return Err(format!("{PATH} would have {bytes} bytes; the limit is {BYTES_MAX}").into());
    }
    Ok(save(PATH, file)?)
}

async fn press(page: &Page, name: &str, animation: &mut Animation) -> Result<(), Box<dyn Error>> {
    page.run(OUTLINE, vec![json!(name), json!("3px solid var(--accent)")]).await;
    animation.push(&page.screenshot().await, READING_MS)?;
    page.run(OUTLINE, vec![json!(name), json!("")]).await;
    page.action(name).click().await;
    Ok(())
}

/// Films until Alice has her reply. There is a frame every `stride_ms`, and one for each change of
/// the sidebar's text.
async fn follow_payment(
    page: &Page,
    stride_ms: u32,
    animation: &mut Animation,
) -> Result<(), Box<dyn Error>> {
    let paid_before = page.committed("Alice").await;
    let mut shown = String::new();
    for elapsed_ms in (0..PAYMENT_MS_MAX).step_by(SLICE_MS as usize) {
        let text = page.sidebar().text().await;
        if page.committed("Alice").await > paid_before {
            // The followers learn of the commit with the next heartbeat.
            pass(page, 500).await;
            return animation.push(&page.screenshot().await, RESULT_MS);
        }
        if text != shown {
            animation.push(&page.screenshot().await, READING_MS)?;
        } else if elapsed_ms.is_multiple_of(stride_ms) {
            animation.push(&page.screenshot().await, MOTION_MS)?;
        }
        shown = text;
        pass(page, SLICE_MS).await;
    }
    Err(format!("the payment was not committed within {PAYMENT_MS_MAX} ms").into())
}
