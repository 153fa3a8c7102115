//! Accessibility tests: axe-core checks, reduced motion and the projector view.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// The views of the workspace.
pub(crate) const VIEWS: [&str; 9] =
    ["Logs", "Chain", "Follow", "Space-time", "History", "Charts", "Links", "Events", "Safety"];

/// axe-core finds no serious violation in any sidebar panel, the diagram, the timeline, any
/// workspace view or the palette. Checks both color schemes, at desktop and phone width. Contrast
/// and target sizes differ by panel, scheme and width, so no combination is left out.
pub(crate) async fn axe_finds_no_serious_violation(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 10).await;
    // Crashed servers, isolated servers and pending payments have their own styles, which must be
    // checked too.
    page.run("raftbank.act(`crash ${arguments[0]}`)", vec![leader.into()]).await;
    page.leader().await;
    page.run("raftbank.act('isolate S5'); raftbank.act('Bob: transfer Alice 5')", vec![]).await;
    page.pause().await;
    let escape = char::from(Key::Escape).to_string();
    for (scheme, width) in [("light", 1440), ("dark", 1440), ("light", 390), ("dark", 390)] {
        page.set_color_scheme(scheme).await;
        page.set_viewport(width, 900).await;
        let at = format!("{scheme}, {width} pixels wide");
        page.assert_accessible("html", &at).await;
        page.type_keys("1").await;
        page.region("Inspector").appears().await;
        page.assert_accessible("html", &format!("a server is selected, {at}")).await;
        page.type_keys(&escape).await;
        page.open_from_menu("Settings").await;
        page.assert_accessible("html", &format!("this run, {at}")).await;
        page.named("Rules").click().await;
        page.assert_accessible("html", &format!("the rules, {at}")).await;
        page.type_keys(&escape).await;
        for view in VIEWS {
            page.open_tab(view).await;
            page.assert_accessible("#workspace", &format!("{view}, {at}")).await;
        }
        page.type_keys("w").await;
        page.type_keys("/").await;
        page.dialog().appears().await;
        page.assert_accessible("[role=dialog]", &format!("the palette, {at}")).await;
        page.type_keys(&escape).await;
        page.wait_until("it is closed", async || page.dialog().count().await == 0).await;
        page.type_keys("?").await;
        page.sidebar().shows("Use keyboard shortcuts").await;
        page.assert_accessible("html", &format!("the keys, {at}")).await;
        page.type_keys(&escape).await;
        if width > 1000 {
            page.button("Share").click().await;
            for form in ["Link", "Embed", "Picture"] {
                page.find("radio", form).click().await;
                page.assert_accessible("html", &format!("share as {form}, {at}")).await;
            }
            page.type_keys(&escape).await;
        }
    }
}

/// With `prefers-reduced-motion`, the clock runs only until an action has its result. Nothing has a
/// transition or an animation, but messages are still drawn at their current positions.
pub(crate) async fn motion_can_be_reduced(page: &Page) {
    let media = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
    page.devtools("Emulation.setEmulatedMedia", media).await;
    page.leader_in_real_time().await;
    let timeline = page.region("Timeline");
    timeline.shows("Paused for reduced motion.").await;
    page.action("Pay Bob 10").click().await;
    page.wait_until("the payment is committed", async || page.committed("Alice").await == 1).await;
    timeline.shows("Paused for reduced motion.").await;
    page.wait_until("something is in flight", async || {
        page.button("Step").click().await;
        page.state().await["channel"]["in_flight"].as_u64() > Some(1)
    })
    .await;
    let moving = "return [...document.querySelectorAll('*')].filter((it) => {
                    const style = getComputedStyle(it);
                    return style.transitionDuration !== '0s' || style.animationName !== 'none';
                  }).map((it) => it.outerHTML.slice(0, 80))";
    assert_eq!(page.run(moving, vec![]).await, json!([]));
    let positions = "return [...document.querySelectorAll('#picture [data-look]')]
                    .map((it) => it.getBoundingClientRect()).filter((it) => it.width > 0)
                    .map((it) => Math.round(it.x) + ' ' + Math.round(it.y))";
    let before = page.run(positions, vec![]).await;
    assert!(before.as_array().is_some_and(|drawn| !drawn.is_empty()), "messages are drawn");
    page.wait_until("the messages have moved", async || {
        page.button("Step").click().await;
        let now = page.run(positions, vec![]).await;
        now != Value::Null && now != before
    })
    .await;
}

/// Script that lists the projector's text that is too small to read from ten metres.
const SMALL_TEXT: &str = "
    return [...document.querySelectorAll('.projector :is(h1, text)')]
      .filter((it) => it.checkVisibility() && it.textContent)
      .map((it) => [it.textContent, parseFloat(getComputedStyle(it).fontSize) * (it.getScreenCTM?.().a ?? 1)])
      .filter(([, size]) => size < 27)";

/// In the projector view all text is large, and a presentation clicker's keys move through the run.
pub(crate) async fn the_projector_is_legible_and_follows_a_clicker(page: &Page) {
    page.leader_in_real_time().await;
    page.set_viewport(1920, 1080).await;
    page.button("Pause").click().await;
    page.open_from_menu("Presentation mode").await;
    page.wait_until("there are no controls", async || !page.button("Play").exists().await).await;
    page.wait_until("all text is large", async || page.run(SMALL_TEXT, vec![]).await == json!([]))
        .await;

    page.run("raftbank.act('Alice: transfer Bob 5')", vec![]).await;
    let before = page.committed("Alice").await;
    // Several presses may be needed, because other blocks come first.
    page.wait_until("the payment is committed", async || {
        page.type_keys(&char::from(Key::PageDown).to_string()).await;
        page.committed("Alice").await > before
    })
    .await;
    page.type_keys(&char::from(Key::PageUp).to_string()).await;
    page.wait_until("the past is shown", async || page.state().await["looking_at_ms"].is_number())
        .await;
    page.type_keys(&char::from(Key::Escape).to_string()).await;
    page.button("Play").appears().await;
    page.assert_no_violations().await;
}
