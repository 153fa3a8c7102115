//! Everybody can read the page.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// The views of the workspace.
pub const VIEWS: [&str; 9] =
    ["Ledger", "Chain", "Follow", "Space-time", "History", "Charts", "Links", "Log", "Safety"];

/// axe-core finds nothing serious: in the column, whatever it shows, in the picture and the clock, in
/// each view and dialog, in light and dark, on a wide screen and a phone.
pub async fn nobody_is_kept_out(page: &Page) {
    page.at_full_speed().await;
    let leader = page.leader().await;
    page.pay("Alice", "Bob", 10).await;
    // What is down, cut off or under way looks different, and must be as easy to read.
    page.run("raftbank.act(`crash ${arguments[0]}`)", vec![leader.into()]).await;
    page.leader().await;
    page.run("raftbank.act('isolate S5'); raftbank.act('Bob: transfer Alice 5')", vec![]).await;
    page.stop_the_clock().await;
    let escape = char::from(Key::Escape).to_string();
    for (scheme, width) in [("light", 1440), ("dark", 1440), ("light", 390), ("dark", 390)] {
        page.prefer(scheme).await;
        page.with_room(width, 900).await;
        let at = format!("{scheme}, {width} pixels wide");
        page.is_accessible("html", &at).await;
        page.type_keys("1").await;
        page.region("Inspector").appears().await;
        page.is_accessible("html", &format!("a server is selected, {at}")).await;
        page.type_keys(&escape).await;
        page.button("More").click().await;
        page.named("This run").click().await;
        page.is_accessible("html", &format!("this run, {at}")).await;
        page.named("Rules").click().await;
        page.is_accessible("html", &format!("the rules, {at}")).await;
        page.type_keys(&escape).await;
        for view in VIEWS {
            page.open_tab(view).await;
            page.is_accessible("#workspace", &format!("{view}, {at}")).await;
        }
        page.type_keys("w").await;
        page.type_keys("/").await;
        page.dialog().appears().await;
        page.is_accessible("[role=dialog]", &format!("the palette, {at}")).await;
        page.type_keys(&escape).await;
        page.wait_until("it is closed", async || page.dialog().count().await == 0).await;
        page.type_keys("?").await;
        page.region("Story").shows("Use the keys").await;
        page.is_accessible("html", &format!("the keys, {at}")).await;
        page.type_keys(&escape).await;
        if width > 1000 {
            page.button("Share").click().await;
            for form in ["Link", "Embed", "Picture"] {
                page.find("radio", form).click().await;
                page.is_accessible("html", &format!("share as {form}, {at}")).await;
            }
            page.type_keys(&escape).await;
        }
    }
}

/// Who asks for less motion gets no transition; messages still stand where they are.
pub async fn motion_can_be_reduced(page: &Page) {
    let media = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
    page.developer_tools("Emulation.setEmulatedMedia", media).await;
    page.at_full_speed().await;
    page.leader().await;
    page.run("raftbank.act('Alice: transfer Bob 5')", vec![]).await;
    page.button("Pause").click().await;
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
    let places = "return [...document.querySelectorAll('#picture [data-look]')]
                    .map((it) => it.getBoundingClientRect()).filter((it) => it.width > 0)
                    .map((it) => Math.round(it.x) + ' ' + Math.round(it.y))";
    let before = page.run(places, vec![]).await;
    assert!(before.as_array().is_some_and(|it| !it.is_empty()), "messages are drawn");
    page.wait_until("they stand elsewhere after a while", async || {
        page.button("Step").click().await;
        let now = page.run(places, vec![]).await;
        now != Value::Null && now != before
    })
    .await;
}

/// Text that is too small for ten metres.
const SMALL: &str = "
    return [...document.querySelectorAll('.hall :is(h1, text)')]
      .filter((it) => it.checkVisibility() && it.textContent)
      .map((it) => [it.textContent, parseFloat(getComputedStyle(it).fontSize) * (it.getScreenCTM?.().a ?? 1)])
      .filter(([, size]) => size < 27)";

/// On a projector all text can be read, and a clicker drives the run.
pub async fn a_room_follows(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.with_room(1920, 1080).await;
    page.button("Pause").click().await;
    page.button("More").click().await;
    page.named("Projector").click().await;
    page.wait_until("there are no controls", async || !page.button("Play").is_there().await).await;
    page.wait_until("all text is large", async || page.run(SMALL, vec![]).await == json!([])).await;

    page.run("raftbank.act('Alice: transfer Bob 5')", vec![]).await;
    let before = page.committed("Alice").await;
    // It may take a few beats: other blocks come first.
    page.wait_until("the payment is final", async || {
        page.type_keys(&char::from(Key::PageDown).to_string()).await;
        page.committed("Alice").await > before
    })
    .await;
    page.type_keys(&char::from(Key::PageUp).to_string()).await;
    page.wait_until("it is back before that", async || {
        page.state().await["looking_at_ms"].is_number()
    })
    .await;
    page.type_keys(&char::from(Key::Escape).to_string()).await;
    page.button("Play").appears().await;
    page.is_safe().await;
}
