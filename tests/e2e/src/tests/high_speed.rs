//! Tests of the shortcuts that make the page fast: buffered writes, and SVG that is patched in place.
//!
//! The *journal* is the copy of every write that the page keeps in IndexedDB, because browsers
//! flush localStorage late.

use super::storage::FILL_STORAGE;
use e2e::Page;
use serde_json::{Value, json};

/// Starts a load, and pauses once the journal has enough batches for writes to be buffered.
async fn start_load(page: &Page) {
    page.leader_in_real_time().await;
    page.run("raftbank.act('load 20/s')", vec![]).await;
    let has_batches = "return parseInt(localStorage.getItem('raftbank-journal')) > 10";
    page.wait_until("the journal is in use", async || page.run(has_batches, vec![]).await == true)
        .await;
    page.pause().await;
}

/// Waits until the journal has stored every write.
async fn wait_for_the_journal(page: &Page) {
    let is_sent = "return localStorage.getItem('raftbank-journal').includes(' ')";
    page.wait_until("the journal has it", async || page.run(is_sent, vec![]).await == true).await;
    // A read waits for the writes before it.
    page.run("return raftbankJournal.read(0).then(() => null)", vec![]).await;
}

/// Reloads the page without letting time pass, checks that every server starts, and returns the
/// highest commit index that they have recovered.
async fn recover(page: &Page) -> u64 {
    page.run("localStorage.setItem('raftbank-speed', '1/1000')", vec![]).await;
    page.reload().await;
    let state = page.state().await;
    let servers = state["servers"].as_array().expect("there are servers");
    assert!(servers.iter().all(|server| server["up"] == true), "{state}");
    let recovered = page.commit_index().await;
    page.run("return raftbank.run(5000).then(() => null)", vec![]).await;
    assert!(page.commit_index().await > recovered, "the bank goes on");
    page.assert_no_violations().await;
    recovered
}

/// Whenever a script can look, which includes every frame, each committed block is in the storage.
pub(crate) async fn buffered_writes_are_stored_before_they_are_shown(page: &Page) {
    const WATCH: &str = "
        const [store, seen] = [Storage.prototype.setItem, { batches: 0, looks: 0, unsaved: [] }];
        Storage.prototype.setItem = function (key, value) {
          if (key === 'raftbank-journal' && value === '0') seen.batches++;
          store.call(this, key, value);
        };
        const timer = setInterval(() => {
          const { id, commit } = raftbank.state().servers.find((it) => it.role === 'leader');
          const snapshot = JSON.parse(localStorage.getItem(`raftbank/${id}/snapshot`));
          const isStored = localStorage.getItem(`raftbank/${id}/block/${commit}`) || snapshot?.value.block.height >= commit;
          if (!isStored) seen.unsaved.push(commit);
          seen.looks++;
        });
        return raftbank.run(20000).then(() => (clearInterval(timer), seen))";
    start_load(page).await;
    let seen = page.run(WATCH, vec![]).await;
    assert!(seen["batches"] != 0 && seen["looks"] != 0, "{seen}");
    assert_eq!(seen["unsaved"], Value::Array(Vec::new()));
    assert!(recover(page).await > 100);
}

/// A batch that stops halfway leaves what a browser that is killed at that moment would.
pub(crate) async fn half_a_batch_of_writes_is_rolled_back(page: &Page) {
    const FAIL: &str = "
        const store = Storage.prototype.setItem;
        Storage.prototype.setItem = function (key, value) {
          if (key === 'raftbank/S3/state' && this.getItem('raftbank-journal') === '0') {
            store.call(this, key, 'half written');
            throw new DOMException('', 'QuotaExceededError');
          }
          store.call(this, key, value);
        };
        return raftbank.run(10000).then(() => null)";
    start_load(page).await;
    page.run("return raftbank.run(5000).then(() => null)", vec![]).await;
    wait_for_the_journal(page).await;
    let shown = page.commit_index().await;
    page.run(FAIL, vec![]).await;
    page.sidebar().shows("won’t be saved").await;
    page.sidebar().shows("this site’s storage is full").await;
    // The stored commit index may lag by the blocks that were being replicated.
    assert!(recover(page).await + 5 >= shown);
}

pub(crate) async fn a_full_storage_stops_servers_at_top_speed(page: &Page) {
    start_load(page).await;
    page.run(FILL_STORAGE, vec![]).await;
    page.run("localStorage.setItem('filler', localStorage.getItem('filler').slice(30000))", vec![])
        .await;
    let state = page.run("return raftbank.run(20000).then(() => raftbank.state())", vec![]).await;
    let servers = state["servers"].as_array().expect("there are servers");
    assert!(servers.iter().any(|server| server["up"] == false), "{state}");
    page.run("localStorage.removeItem('filler')", vec![]).await;
    recover(page).await;
}

pub(crate) async fn patched_drawings_equal_new_ones(page: &Page) {
    const PLAY: &str = "return (async () => {
          for (let round = 0; round < 25; round++) await raftbank.run(130);
        })()";
    /// Lists every node below a selector, with its sorted attributes.
    const NODES: &str = "
        const nodes = document.querySelectorAll(`${arguments[0]} *`);
        const attributes = (node) => [...node.attributes].map((it) => `${it.name}=${it.value}`).sort();
        return [...nodes].map((it) => [it.namespaceURI, it.nodeName, attributes(it), it.textContent].join())";
    start_load(page).await;
    for (view, drawing, action) in [
        ("Logs", ".log-rows", "isolate S1"),
        ("Space-time", ".diagram > svg", "crash S2"),
        ("History", ".diagram > svg", "heal"),
    ] {
        let nodes = async |selector: &str| page.run(NODES, vec![selector.into()]).await;
        page.open_tab(view).await;
        page.run("raftbank.act(arguments[0])", vec![action.into()]).await;
        page.run(PLAY, vec![]).await;
        let settle =
            "return new Promise((done) => setTimeout(() => requestAnimationFrame(done), 800))";
        page.run(settle, vec![]).await;

        // Note the drawings as many patches have left them.
        let mut patched = Vec::new();
        for selector in ["[data-server]", drawing] {
            let found = nodes(selector).await;
            assert_ne!(found, json!([]), "nothing is drawn in {selector} while {view} is open");
            patched.push((selector, found));
        }
        // Learn replaces the bank's elements, so they are made anew afterwards.
        page.button("Learn").click().await;
        page.region("Learn").appears().await;
        page.button("Learn").click().await;
        for (selector, patched) in patched {
            let description = format!("a new {selector} is the same while {view} is open");
            page.wait_until(&description, async || nodes(selector).await == patched).await;
        }
    }
}

/// A control that is replaced between the press and the release of a button loses the click.
pub(crate) async fn the_controls_stay_in_place_when_the_page_falls_behind(page: &Page) {
    const REMEMBER: &str =
        "window.controls = [...document.querySelectorAll('.time .play, .time select')]";
    page.leader_in_real_time().await;
    page.run(REMEMBER, vec![]).await;
    page.run("raftbank.act('load 200/s')", vec![]).await;
    page.find("combobox", "Speed").choose("100× speed").await;
    page.region("Timeline").shows("this device’s limit").await;
    page.pause().await;
    let are_connected = "return controls.map((control) => control.isConnected)";
    assert_eq!(page.run(are_connected, vec![]).await, json!([true, true]));
}
