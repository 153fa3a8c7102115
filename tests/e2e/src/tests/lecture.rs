//! Tests of the logs in rows, and of a lecture that never leaves presentation mode.

use super::paper_terms::tap_message;
use super::readable::{assert_readable, play, text_faults};
use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::time::Duration;

/// How long a press has to change the slide.
const POLLS_MAX: u32 = 40;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Script that returns where the first cell of the logs is, and its size.
const FIRST_CELL: &str = "
    const box = document.querySelector('.log-cell').getBoundingClientRect();
    return [box.x, box.y, box.width, box.height].map(Math.round)";

/// Script that lists the slide's text that is smaller than at 27 pixels in a width of 1920.
const SMALL_TEXT: &str = "
    return [...document.querySelectorAll('.projector :is(aside, .log-rows) *')]
      .filter((it) => it.checkVisibility() && !it.children.length && it.textContent && !it.closest('.sr'))
      .filter((it) => parseFloat(getComputedStyle(it).fontSize) * 1920 / innerWidth < 26.9)
      .map((it) => it.textContent)";

async fn press(page: &Page, key: Key) {
    page.type_keys(&char::from(key).to_string()).await;
}

async fn present(page: &Page, fragment: &str) {
    page.set_viewport(1024, 768).await;
    page.go_afresh(&format!("{}#{fragment}&view=lecture", page.address())).await;
}

/// Presses the clicker until the slide says this, and checks that it can be read.
async fn click_to(page: &Page, text: &str) {
    page.wait_patiently(text, async || {
        let shown = page.sidebar().text().await;
        if !shown.contains(text) {
            press(page, Key::PageDown).await;
            // A second press would skip a slide that is still loading. Some presses only play.
            for _ in 0..POLLS_MAX {
                if page.sidebar().text().await != shown {
                    break;
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        }
        shown.contains(text)
    })
    .await;
    page.settle().await;
    assert_eq!(text_faults(page).await, json!([]), "{text}");
    assert_eq!(page.run(SMALL_TEXT, vec![]).await, json!([]), "{text}");
}

async fn first_cell(page: &Page) -> Value {
    page.run(FIRST_CELL, vec![]).await
}

pub(crate) async fn the_strip_switches_to_the_logs(page: &Page) {
    for servers in [5, 9] {
        page.start_with(servers, &[]).await;
        if servers == 5 {
            page.region("Blockchain").appears().await;
            page.button("Logs").click().await;
        }
        let pay = ("Alice: transfer Bob 10 via S2", 500);
        play(page, &[("nudge S2", 1_000), pay, ("isolate S2", 5), pay, ("nudge S1", 2_000)]).await;
        let logs = page.region("Logs");
        logs.named("S1, block 2: term 1, Alice → Bob 10, committed").appears().await;
        logs.named("S2, block 3: term 1, Alice → Bob 10, not known").appears().await;
        assert_readable(page, "a fork in the logs").await;
    }
    page.assert_accessible("html", "the strip shows the logs").await;
    page.button("Blockchain").click().await;
    page.region("Blockchain").named("Block 3").appears().await;
}

pub(crate) async fn figure_8_is_presented_with_both_endings(page: &Page) {
    present(page, "lesson=old_blocks_do_not_count").await;
    page.sidebar().shows("(a) S1 has copied").await;
    page.settle().await;
    let place = first_cell(page).await;
    for text in [
        "(b) S1 has crashed.",
        "Is S1’s block 2 committed?",
        "3 is right. A leader counts copies only",
        "Which block 2 survives?",
        "Three copies were not enough",
        "(e) Back at (c)",
        "but can’t win.",
    ] {
        click_to(page, text).await;
        assert_eq!(first_cell(page).await, place, "{text}");
    }
    page.assert_accessible("html", "Figure 8 on a projector").await;
    click_to(page, "Committing one commits every block").await;
    page.main().named("Next: ").click().await;
    page.main().shows("Step 1 of").await;
}

pub(crate) async fn one_key_returns_from_a_press_to_the_slide(page: &Page) {
    const SLIDE: &str = "(b) S1 has crashed.";
    present(page, "lesson=old_blocks_do_not_count&step=2").await;
    page.sidebar().shows(SLIDE).await;
    page.enable_touch().await;
    page.tap("[data-server=S3]").await;
    page.find("menuitem", "Crash S3").click().await;
    page.button("Server S3, crashed").appears().await;
    press(page, Key::Left).await;
    page.sidebar().shows(SLIDE).await;
    assert!(!page.button("Server S3, crashed").exists().await);

    page.button("Learn").click().await;
    page.region("Learn").named("Log lab").appears().await;
    press(page, Key::Left).await;
    page.sidebar().shows(SLIDE).await;

    present(page, "lesson=a_payments_journey").await;
    tap_message(page, "#picture .m-pay").await;
    page.sidebar().named("Drop").appears().await;
    press(page, Key::Left).await;
    page.sidebar().shows("Who writes the payment into a block?").await;
}

pub(crate) async fn space_plays_and_pauses_wherever_the_focus_is(page: &Page) {
    present(page, "lesson=terms&step=2").await;
    page.sidebar().shows("A partition separates").await;
    let focus_on_s1 = "document.querySelector('[data-server=S1]').focus()";
    page.run(focus_on_s1, vec![]).await;
    press(page, Key::Enter).await;
    page.find("menuitem", "Crash S1").click().await;
    page.sidebar().shows("S1 has crashed").await;
    page.run(focus_on_s1, vec![]).await;
    for (before, after) in [("pause", "play"), ("play", "pause")] {
        page.main().shows(&format!("Space\n{before}")).await;
        page.type_keys(" ").await;
        page.main().shows(&format!("Space\n{after}")).await;
        assert!(!page.find("menu", "Actions for S1").exists().await);
    }
    assert_eq!(page.run("return raftbank.state().servers[0].up", vec![]).await, false);
}

pub(crate) async fn the_lab_is_presented_between_two_lessons(page: &Page) {
    present(page, "lesson=repairing_a_chain").await;
    page.button("Learn").click().await;
    page.region("Learn").named("Log lab").click().await;
    let logs = page.region("Logs");
    logs.button("Paste").click().await;
    logs.any("textbox").fill("5 6 7; 5 8; 5 8").await;
    logs.button("Use these logs").click().await;
    click_to(page, "S2 and S3 can win.").await;
    logs.button("Figure 7").click().await;
    click_to(page, "Top, (a), (c) and (d) can win.").await;
    page.assert_accessible("html", "the lab on a projector").await;

    page.button("Learn").click().await;
    page.find("searchbox", "Find a lesson").fill("fast backup").await;
    page.region("Learn").named("Figure 7: logs that differ").click().await;
    page.sidebar().shows("These are the logs").await;
    click_to(page, "fast backup").await;
    assert!(page.client().current_url().await.unwrap().as_str().contains("view=lecture"));
}

pub(crate) async fn the_guide_is_presented(page: &Page) {
    page.set_viewport(1024, 768).await;
    page.set_real_time_speed().await;
    page.open_from_menu("Presentation mode").await;
    page.main().named("next: ").click().await;
    page.wait_patiently("the payment is committed", async || page.committed("Alice").await == 1)
        .await;
    page.main().shows("of 9").await;
    assert_eq!(text_faults(page).await, json!([]));
}
