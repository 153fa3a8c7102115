//! The browser's storage is damaged, emptied, full or shared.

use e2e::Page;
use serde_json::{Value, json};

/// A script that fills the storage with other data, under the key `filler`.
pub const FILL: &str = "let size = 1 << 22;
    let text = '';
    while (size > 0) {
      try { localStorage.setItem('filler', text + 'x'.repeat(size)); text += 'x'.repeat(size); }
      catch { size >>= 1; }
    }
    return text.length > 1 << 20";

/// Keys tampered with while the page was closed are named, kept, and cost nobody else anything.
pub async fn what_cannot_be_read_is_named(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;

    // A block of one server: that server does not start; the others go on.
    let edit = "const text = localStorage.getItem(arguments[0]);
                localStorage.setItem(arguments[0], text.replace('30', '31'));
                return localStorage.getItem(arguments[0]) !== text";
    let keys = "return Object.keys(localStorage).filter((key) =>
                  key.startsWith('raftbank/S2/block/') && localStorage.getItem(key).includes('30'))";
    let keys = page.run(keys, vec![]).await;
    let key = keys[0].clone();
    assert_eq!(page.run(edit, vec![key.clone()]).await, json!(true), "{keys}");
    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    let state = page.state().await;
    assert_eq!(state["servers"][1]["up"], json!(false), "{state}");
    page.type_keys("2").await;
    page.region("Inspector").shows("block").await;
    page.pay("Alice", "Bob", 1).await;

    // The cluster's settings: the page says so, keeps what is there, and offers to start anew.
    page.run("localStorage.setItem('raftbank/cluster', '{\"rubbish\":1}')", vec![]).await;
    page.reload().await;
    page.region("Story").shows("raftbank/cluster").await;
    let kept = async |key: &str| {
        page.run("return localStorage.getItem(arguments[0])", vec![json!(key)]).await
    };
    assert_eq!(kept("raftbank/cluster").await, json!("{\"rubbish\":1}"));
    assert_ne!(kept("raftbank/S1/block/1").await, Value::Null);
    page.named("Start a new bank").click().await;
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 10).await;
    page.is_safe().await;
}

/// Somebody deletes all that the browser keeps, or a part of it: the page says so.
pub async fn what_is_deleted_is_missed(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;

    // All of it, while the bank is open: it can be kept again.
    page.run("localStorage.clear()", vec![]).await;
    let story = page.region("Story");
    story.shows("Your saved bank was deleted").await;
    story.named("Save it again").click().await;
    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Bob", "Carol", 1).await;
    assert_eq!(page.balance("Alice").await, Some(70));
    assert!(!says(page).await.contains("saved bank"), "all is kept");

    // A client's session, damaged or removed, costs nobody else anything.
    for (change, what) in [
        ("localStorage.setItem('raftbank/Bob/requests', '{')", "raftbank/Bob/requests: it is not"),
        (
            "localStorage.removeItem('raftbank/Carol/requests')",
            "raftbank/Carol/requests: it is gone",
        ),
        (
            "localStorage.setItem('raftbank/Bob/requests',
               localStorage.getItem('raftbank/Alice/requests'))",
            "it is Alice's, not Bob's",
        ),
    ] {
        page.button("Pause").click().await;
        page.run(change, vec![]).await;
        page.reload().await;
        story.shows(what).await;
        page.at_full_speed().await;
        page.leader().await;
        page.pay("Alice", "Carol", 1).await;
    }
    let aside = "return localStorage.getItem('raftbank/Bob/damaged')?.includes('Alice')";
    assert_eq!(page.run(aside, vec![]).await, json!(true));

    // The newest blocks.
    page.button("Pause").click().await;
    let at_rest = "return localStorage.getItem('raftbank-journal').includes(' ')";
    page.wait_until("the journal has all", async || page.run(at_rest, vec![]).await == true).await;
    let newest =
        "const heights = Object.keys(localStorage).map((key) => +key.split('S1/block/')[1]);
                  const key = `raftbank/S1/block/${Math.max(...heights.filter((it) => it))}`;
                  localStorage.removeItem(key);
                  return key";
    let key = page.run(newest, vec![]).await;
    page.reload().await;
    story.shows(&format!("somebody removed {}", key.as_str().expect("a key"))).await;

    // Everything, and the page is gone before it can say so: then it is gone.
    page.run("localStorage.clear()", vec![]).await;
    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    assert_eq!(page.balance("Alice").await, Some(100), "nobody brings it back");
    assert!(!says(page).await.contains("saved bank"));
    page.is_safe().await;
}

async fn says(page: &Page) -> String {
    page.region("Story").texts().await.concat()
}

/// A blocked storage: the bank runs in memory and says so. A full one: servers stop rather than
/// acknowledge what they could not keep, and go on when there is room.
pub async fn a_storage_that_fails_is_told_of(page: &Page) {
    let block = "Object.defineProperty(window, 'localStorage', { configurable: true,
                   get() { throw new DOMException('denied', 'SecurityError'); } })";
    let blocked = page.before_each_load(block).await;
    page.reload().await;
    let story = page.region("Story");
    story.shows("Your bank won’t be saved").await;
    story.button("Go on").click().await;
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 10).await;
    page.forget_before_each_load(blocked).await;

    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    assert_eq!(page.run(FILL, vec![]).await, json!(true));
    page.ask_to_pay("Alice", "Bob", 10).await;
    story.shows("storage is full").await;
    assert_eq!(page.committed("Alice").await, 0, "nothing was acknowledged");

    page.run("localStorage.removeItem('filler')", vec![]).await;
    let stopped = async || {
        let servers = page.state().await["servers"].as_array().cloned().unwrap_or_default();
        let down = servers.iter().find(|server| server["up"] == false);
        down.and_then(|server| server["id"].as_str()).map(str::to_owned)
    };
    while let Some(id) = stopped().await {
        page.run("raftbank.act(`restart ${arguments[0]}`)", vec![json!(id)]).await;
        page.wait_until(&format!("{id} is up"), async || stopped().await.as_ref() != Some(&id))
            .await;
    }
    page.wait_until("the request is committed", async || page.committed("Alice").await == 1).await;
    page.is_safe().await;

    // Who comes for the first time, and finds no room, has a bank in memory.
    let no_room = format!("localStorage.clear(); indexedDB.deleteDatabase('raftbank'); {FILL}");
    page.before_each_load(&format!("(() => {{ {no_room} }})()")).await;
    page.reload().await;
    story.shows("This site’s storage is full").await;
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 10).await;
    page.is_safe().await;
}

/// A second tab shows a copy and says so; what is done there leaves the first one's bank alone.
pub async fn one_tab_keeps_the_bank(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 5).await;
    let height = page.height().await;
    page.button("Pause").click().await;

    let first = page.client().window().await.expect("the tab has a name");
    let second = page.client().new_window(true).await.expect("another tab opens").handle;
    page.client().switch_to_window(second).await.expect("a tab can be chosen");
    page.go(page.address()).await;
    let story = page.region("Story");
    story.shows("open in another tab").await;
    assert_eq!(page.state().await["live"], false, "a copy is not saved");
    story.button("Go on").click().await;
    page.wait_until("the copy has the chain", async || page.height().await >= height).await;
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Carol", 7).await;
    page.client().close_window().await.expect("a tab can be closed");

    page.client().switch_to_window(first).await.expect("the first tab is still there");
    page.reload().await;
    page.at_full_speed().await;
    page.wait_until("the bank is as it was", async || {
        page.balance("Alice").await == Some(95) && page.balance("Carol").await == Some(100)
    })
    .await;
    let told = story.texts().await.concat();
    assert!(!told.contains("another tab"), "the first tab keeps the bank: {told}");
    page.is_safe().await;

    // A browser with much to do answers late, and there is no other tab.
    let slow = "const { request } = LockManager.prototype;
                LockManager.prototype.request = function (...all) {
                  return new Promise((answer) => setTimeout(answer, 1500)).then(() => request.apply(this, all));
                }";
    page.before_each_load(slow).await;
    page.reload().await;
    page.at_full_speed().await;
    let told = story.texts().await.concat();
    assert!(!told.contains("another tab"), "nobody else has the bank: {told}");
}

pub async fn a_missing_journal_is_reported(page: &Page) {
    page.before_each_load(
        "indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); }",
    )
    .await;
    page.reload().await;
    page.region("Story").shows("blocks IndexedDB").await;
    page.at_full_speed().await;
    page.pay("Alice", "Bob", 10).await;
    page.reload().await;
    page.at_full_speed().await;
    super::released::alice_has(page, 90).await;
}

pub async fn persistence_is_requested_with_the_first_payment(page: &Page) {
    page.before_each_load("window.asked = 0; navigator.storage.persist = async () => ++asked")
        .await;
    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    for asked in [0, 1, 1] {
        assert_eq!(page.run("return asked", vec![]).await, asked);
        page.pay("Alice", "Bob", 1).await;
    }
}
