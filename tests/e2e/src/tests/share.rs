//! Tests of sharing a run as a link, a file or an image.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// A link shared at an earlier moment opens in a new tab at that moment, with the same state. The
/// user's own bank is unaffected.
pub(crate) async fn a_shared_link_shows_the_same_run(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Share").click().await;
    let link = page.text_field("Link");
    link.appears().await;
    let to_the_end = link.value().await;
    page.text_field("Name").fill("Before it ends").await;
    page.region("Timeline")
        .find("slider", "Moment")
        .press(&char::from(Key::PageDown).to_string())
        .await;
    page.sidebar().shows("the timeline’s current position").await;
    let shared = page.state().await;
    assert!(shared["looking_at_ms"].is_number(), "{shared}");
    page.wait_until("the link follows the clock", async || {
        link.exists().await && link.value().await != to_the_end
    })
    .await;
    let link = link.value().await;
    assert!(link.len() < 2000, "{} letters", link.len());
    page.button("Close").click().await;
    page.type_keys("0").await;

    // Back in the present, the user's own bank runs on. Advance it, then pause it.
    page.pay("Bob", "Carol", 5).await;
    page.button("Pause").click().await;
    let stored = stored_blocks(page).await;

    let tab = page.client().new_window(true).await.expect("the browser opens a tab");
    page.client().switch_to_window(tab.handle).await.expect("the tab is there");
    page.go(&link).await;
    page.sidebar().shows("Before it ends").await;
    let state = page.state().await;
    for part in ["now_ms", "servers", "clients", "channel"] {
        assert_eq!(state[part], shared[part], "{part}");
    }
    page.set_real_time_speed().await;
    page.button("Watch").click().await;
    page.pay("Carol", "Alice", 7).await;
    let now_stored = stored_blocks(page).await;
    assert!(
        stored.iter().all(|block| now_stored.contains(block)),
        "the own bank's blocks are kept"
    );

    page.button("Leave").click().await;
    page.set_real_time_speed().await;
    page.wait_until("the user's bank is there", async || page.balance("Carol").await == Some(105))
        .await;
    assert_eq!(page.run("return location.hash", vec![]).await, json!(""));
    page.reload().await;
    page.leader_in_real_time().await;
    page.wait_until("and after a reload", async || page.balance("Carol").await == Some(105)).await;
    page.assert_no_violations().await;
}

/// Returns the localStorage entries of all blocks.
async fn stored_blocks(page: &Page) -> Vec<Value> {
    let script = "return Object.entries(localStorage).filter(([key]) => key.includes('/block/'))";
    page.run(script, vec![]).await.as_array().cloned().unwrap_or_default()
}

/// An unreadable link is reported, and the user's own bank keeps running and being saved.
pub(crate) async fn a_broken_link_changes_nothing(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;

    let bomb = page.run(DEFLATE_BOMB, vec![]).await;
    // '{"version":99}', invalid base64, and 20 MB of compressed zeros.
    for link in ["eyJ2ZXJzaW9uIjo5OX0", "***", bomb.as_str().expect("the bomb is text")] {
        page.go_afresh(&format!("{}#run={link}", page.address())).await;
        page.sidebar().shows("can’t be opened").await;
        page.leader_in_real_time().await;
    }
    page.pay("Bob", "Carol", 5).await;
    let keys = "return Object.keys(localStorage).filter((key) => key.includes('/block/')).length";
    let stored = page.run(keys, vec![]).await;
    assert!(stored.as_u64() >= Some(5), "only {stored} blocks are kept");
    // The link stays in the address until the error is dismissed.
    page.button("Continue").click().await;
    page.wait_until("the link is out of the address", async || {
        page.run("return location.hash", vec![]).await == ""
    })
    .await;
    page.reload().await;
    page.leader_in_real_time().await;
    // A restarted server learns the commit index shortly before it applies the blocks.
    page.wait_until("the bank is there again", async || {
        page.balance("Carol").await == Some(105) && page.balance("Alice").await == Some(70)
    })
    .await;
}

/// Script that builds a link payload that inflates beyond the size limit of a run.
const DEFLATE_BOMB: &str = "
    return (async () => {
      const zeros = new Blob([new Uint8Array(20_000_000)]).stream();
      const packed = zeros.pipeThrough(new CompressionStream('deflate-raw'));
      const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
      const text = btoa(String.fromCharCode(...bytes));
      return '2.' + text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
    })();";

/// An exported run is imported at the same moment, and the user's own bank is kept. An invalid file
/// is reported and changes nothing.
pub(crate) async fn a_file_is_imported(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;
    let exported = page.run("return JSON.stringify(raftbank.export())", vec![]).await;
    let exported = exported.as_str().expect("the run is text").to_owned();
    let before = page.state().await;
    page.button("Play").click().await;
    page.pay("Bob", "Carol", 5).await;
    page.button("Pause").click().await;

    page.drop_file("no run at all").await;
    let sidebar = page.sidebar();
    sidebar.shows("not a bank, a run, a lesson").await;
    // A second error replaces the first.
    page.drop_file("{\"version\":99}").await;
    sidebar.shows("version 99").await;
    page.button("Continue").click().await;

    page.drop_file(&exported).await;
    page.button("Leave").appears().await;
    let state = page.state().await;
    for part in ["now_ms", "servers", "clients", "channel"] {
        assert_eq!(state[part], before[part], "{part}");
    }
    page.button("Leave").click().await;
    page.wait_until("the user's bank is there", async || page.balance("Carol").await == Some(105))
        .await;
}

/// The diagram is exported with a caption and a legend, as a self-contained SVG and as a PNG.
pub(crate) async fn the_diagram_is_saved_as_svg_and_png(page: &Page) {
    page.leader_in_real_time().await;
    page.button("Share").click().await;
    let sidebar = page.sidebar();
    sidebar.find("radio", "Picture").click().await;
    sidebar.find("switch", "Legend").click().await;
    sidebar.find("switch", "The headline, as a caption").click().await;
    page.find("switch", "Legend").appears().await;

    let svg = page.download(&page.button("Save as SVG")).await;
    let name = &svg.name;
    assert!(name.starts_with("raftbank-") && name.ends_with("ms.svg"), "{name}");
    let parse = "
        const drawing = new DOMParser().parseFromString(arguments[0], 'image/svg+xml');
        const texts = [...drawing.querySelectorAll('text')].map((it) => it.textContent);
        return {
          wrong: drawing.querySelector('parsererror')?.textContent ?? null,
          servers: ['S1', 'S2', 'S3', 'S4', 'S5'].every((name) => texts.includes(name)),
          title: drawing.querySelector('title').textContent,
          caption: texts.at(-1),
          left: drawing.querySelectorAll('[class], [style]').length,
        };";
    let parsed = page.run(parse, vec![json!(svg.text)]).await;
    assert_eq!(parsed["wrong"], Value::Null);
    assert_eq!((&parsed["servers"], &parsed["left"]), (&json!(true), &json!(0)), "{parsed}");
    assert!(parsed["title"].as_str().is_some_and(|title| title.contains("seed 42")), "{parsed}");
    assert!(parsed["caption"].as_str().is_some_and(|text| text.ends_with('.')), "{parsed}");

    let image = page.download(&page.button("Save as PNG")).await;
    assert!(image.text.starts_with("\u{fffd}PNG"), "{} is no PNG", image.name);
}

pub(crate) async fn a_link_is_copied_over_plain_http(page: &Page) {
    page.go(&page.plain_http_address()).await;
    page.button("Share").click().await;
    page.text_field("Link").appears().await;
    let link = page.text_field("Link").value().await;
    page.run("addEventListener('copy', (event) => (window.copied = event.target.value))", vec![])
        .await;
    page.named("Copy").click().await;
    page.button("Copied").appears().await;
    assert_eq!(page.run("return window.copied", vec![]).await, link);
}
