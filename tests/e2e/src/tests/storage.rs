//! Tests of localStorage that is damaged, cleared, blocked, full, or shared between tabs.

use e2e::Page;
use serde_json::{Value, json};

/// A script that fills the storage with other data, under the key `filler`.
pub(crate) const FILL_STORAGE: &str = "let size = 1 << 22;
    let text = '';
    while (size > 0) {
      try { localStorage.setItem('filler', text + 'x'.repeat(size)); text += 'x'.repeat(size); }
      catch { size >>= 1; }
    }
    return text.length > 1 << 20";

/// Damaged keys are reported by name and preserved. A damaged block stops only its own server.
pub(crate) async fn damaged_keys_are_reported(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;

    // Damage one server's block. That server does not start, and the others continue.
    let edit = "const text = localStorage.getItem(arguments[0]);
                localStorage.setItem(arguments[0], text.replace('30', '31'));
                return localStorage.getItem(arguments[0]) !== text";
    let keys = "return Object.keys(localStorage).filter((key) =>
                  key.startsWith('raftbank/S2/block/') && localStorage.getItem(key).includes('30'))";
    let keys = page.run(keys, vec![]).await;
    let key = keys[0].clone();
    assert_eq!(page.run(edit, vec![key.clone()]).await, json!(true), "{keys}");
    page.reload().await;
    page.leader_in_real_time().await;
    let state = page.state().await;
    assert_eq!(state["servers"][1]["up"], json!(false), "{state}");
    page.type_keys("2").await;
    page.region("Inspector").shows("block").await;
    page.pay("Alice", "Bob", 1).await;

    // Damage the cluster's settings. The page reports it, keeps the data, and offers a new bank.
    page.run("localStorage.setItem('raftbank/cluster', '{\"rubbish\":1}')", vec![]).await;
    page.reload().await;
    page.sidebar().shows("raftbank/cluster").await;
    let stored = async |key: &str| {
        page.run("return localStorage.getItem(arguments[0])", vec![json!(key)]).await
    };
    assert_eq!(stored("raftbank/cluster").await, json!("{\"rubbish\":1}"));
    assert_ne!(stored("raftbank/S1/block/1").await, Value::Null);
    page.named("Start a new bank").click().await;
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 10).await;
    page.assert_no_violations().await;
}

/// The same payment again is a new one, although the client has forgotten its request numbers.
pub(crate) async fn a_client_without_its_record_pays_again(page: &Page) {
    super::banks::pay(page, 10).await;
    page.pause().await;
    page.wait_for_journal().await;
    page.run("localStorage.removeItem('raftbank/Alice/requests')", vec![]).await;
    page.reload().await;
    page.sidebar().shows("raftbank/Alice/requests: it is gone").await;
    super::banks::pay(page, 10).await;
    super::released::wait_for_alice_balance(page, 80).await;
    page.assert_no_violations().await;
}

/// The page reports it when some or all of its stored keys are deleted.
pub(crate) async fn deleted_keys_are_reported(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;

    // Everything is deleted while the page is open. The bank can be saved again.
    page.run("localStorage.clear()", vec![]).await;
    let sidebar = page.sidebar();
    sidebar.shows("Your saved bank was deleted").await;
    sidebar.named("Save it again").click().await;
    super::banks::expect_status(page, "Saved").await;
    page.reload().await;
    page.leader_in_real_time().await;
    page.pay("Bob", "Carol", 1).await;
    assert_eq!(page.balance("Alice").await, Some(70));
    assert!(!sidebar_text(page).await.contains("saved bank"), "all is kept");

    // A damaged or missing client session does not affect the other clients.
    for (change, expected) in [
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
        sidebar.shows(expected).await;
        page.leader_in_real_time().await;
        page.pay("Alice", "Carol", 1).await;
    }
    let aside = "return localStorage.getItem('raftbank/Bob/damaged')?.includes('Alice')";
    assert_eq!(page.run(aside, vec![]).await, json!(true));

    // The newest block of a server is deleted.
    page.button("Pause").click().await;
    let at_rest = "return localStorage.getItem('raftbank-journal').includes(' ')";
    page.wait_until("the journal is flushed", async || page.run(at_rest, vec![]).await == true)
        .await;
    let newest =
        "const heights = Object.keys(localStorage).map((key) => +key.split('S1/block/')[1]);
                  const key = `raftbank/S1/block/${Math.max(...heights.filter((it) => it))}`;
                  localStorage.removeItem(key);
                  return key";
    let key = page.run(newest, vec![]).await;
    page.reload().await;
    sidebar.shows(&format!("something removed {}", key.as_str().expect("a key"))).await;

    // Everything is deleted just before a reload. A new bank opens, and the old one is listed.
    page.run("localStorage.clear()", vec![]).await;
    page.reload().await;
    page.leader_in_real_time().await;
    assert_eq!(page.balance("Alice").await, Some(100), "the bank is not restored");
    sidebar.shows("a copy is in Your banks").await;
    assert_eq!(super::banks::listed(page, "balances.Alice").await[1], 67);
    page.assert_no_violations().await;
}

async fn sidebar_text(page: &Page) -> String {
    page.sidebar().texts().await.concat()
}

/// With storage blocked, the bank runs in memory and says so. With storage full, servers stop
/// rather than acknowledge unsaved data, and can be restarted once there is space.
pub(crate) async fn blocked_or_full_storage_is_reported(page: &Page) {
    let block = "Object.defineProperty(window, 'localStorage', { configurable: true,
                   get() { throw new DOMException('denied', 'SecurityError'); } })";
    let blocked = page.add_init_script(block).await;
    page.reload().await;
    let sidebar = page.sidebar();
    sidebar.shows("Your bank won’t be saved").await;
    sidebar.button("Continue").click().await;
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 10).await;
    page.remove_init_script(blocked).await;

    page.reload().await;
    page.leader_in_real_time().await;
    assert_eq!(page.run(FILL_STORAGE, vec![]).await, json!(true));
    page.submit_payment("Alice", "Bob", 10).await;
    sidebar.shows("storage is full").await;
    assert_eq!(page.committed("Alice").await, 0, "nothing was acknowledged");

    page.run("localStorage.removeItem('filler')", vec![]).await;
    let stopped = async || {
        let servers = page.servers().await;
        let down = servers.iter().find(|server| server["up"] == false);
        down.and_then(|server| server["id"].as_str()).map(str::to_owned)
    };
    while let Some(id) = stopped().await {
        page.run("raftbank.act(`restart ${arguments[0]}`)", vec![json!(id)]).await;
        page.wait_until(&format!("{id} is up"), async || stopped().await.as_ref() != Some(&id))
            .await;
    }
    page.wait_until("the request is committed", async || page.committed("Alice").await == 1).await;
    page.assert_no_violations().await;

    // A first visit with full storage gets an in-memory bank.
    let no_room =
        format!("localStorage.clear(); indexedDB.deleteDatabase('raftbank'); {FILL_STORAGE}");
    page.add_init_script(&format!("(() => {{ {no_room} }})()")).await;
    page.reload().await;
    sidebar.shows("This site’s storage is full").await;
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 10).await;
    page.assert_no_violations().await;
}

/// A second tab shows an unsaved copy and says so. Its payments do not affect the first tab's bank.
pub(crate) async fn a_second_tab_gets_an_unsaved_copy(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 5).await;
    let commit_index = page.commit_index().await;
    page.button("Pause").click().await;

    let first = page.client().window().await.expect("the tab has a name");
    let second = page.client().new_window(true).await.expect("another tab opens").handle;
    page.client().switch_to_window(second).await.expect("a tab can be chosen");
    page.go(page.address()).await;
    let sidebar = page.sidebar();
    sidebar.shows("open in another tab").await;
    sidebar.button("Use this copy").click().await;
    super::banks::expect_status(page, "Another tab has your bank").await;
    page.open_from_menu("Help").await;
    sidebar.shows("What you see is not saved").await;
    assert!(!sidebar_text(page).await.contains("is saved in this browser"));
    sidebar.button("Close").click().await;
    page.wait_until("the copy has the chain", async || page.commit_index().await >= commit_index)
        .await;
    page.leader_in_real_time().await;
    page.pay("Alice", "Carol", 7).await;

    // This tab cannot save a shared run, so it does not offer to.
    page.drop_file(super::released::read("610e3e1/payments.run.json")).await;
    super::released::wait_for_alice_balance(page, 90).await;
    page.run("return raftbank.run(1000).then(() => null)", vec![]).await;
    sidebar.shows("This tab can’t save this run").await;
    assert!(!sidebar.button("Keep this one").exists().await);
    page.client().close_window().await.expect("a tab can be closed");

    page.client().switch_to_window(first).await.expect("the first tab is still there");
    page.reload().await;
    page.set_real_time_speed().await;
    page.wait_until("the bank is as it was", async || {
        page.balance("Alice").await == Some(95) && page.balance("Carol").await == Some(100)
    })
    .await;
    let text = sidebar.texts().await.concat();
    assert!(!text.contains("another tab"), "the first tab keeps the bank: {text}");
    page.assert_no_violations().await;
}

pub(crate) async fn a_slow_lock_is_not_mistaken_for_another_tab(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 5).await;
    let sidebar = page.sidebar();
    let slow = "const { request } = LockManager.prototype;
                LockManager.prototype.request = function (...all) {
                  return new Promise((answer) => setTimeout(answer, 1500)).then(() => request.apply(this, all));
                }";
    page.add_init_script(slow).await;
    page.reload().await;
    page.set_real_time_speed().await;
    let text = sidebar.texts().await.concat();
    assert!(!text.contains("another tab"), "nobody else has the bank: {text}");
}

pub(crate) async fn a_missing_journal_is_reported(page: &Page) {
    page.add_init_script(
        "indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); }",
    )
    .await;
    page.reload().await;
    page.sidebar().shows("blocks IndexedDB").await;
    super::banks::expect_status(page, "At risk").await;
    page.set_real_time_speed().await;
    page.pay("Alice", "Bob", 10).await;
    page.reload().await;
    page.set_real_time_speed().await;
    super::released::wait_for_alice_balance(page, 90).await;
}

pub(crate) async fn a_journal_that_never_answers_is_reported(page: &Page) {
    page.set_real_time_speed().await;
    page.pay("Alice", "Bob", 10).await;
    // An old mark makes the page read the journal. Its wait of 20 seconds is shortened.
    page.add_init_script(
        "localStorage.setItem('raftbank-journal', '1');
        IDBObjectStore.prototype.getAll = () => ({});
        const wait = setTimeout;
        window.setTimeout = (then, ms, ...rest) => wait(then, Math.min(ms, 4000), ...rest);",
    )
    .await;
    page.reload().await;
    page.sidebar().shows("Your newest payments are missing").await;
    page.set_real_time_speed().await;
    super::released::wait_for_alice_balance(page, 90).await;
}

pub(crate) async fn persistence_is_requested_with_the_first_payment(page: &Page) {
    page.add_init_script("window.asked = 0; navigator.storage.persist = async () => ++asked").await;
    page.reload().await;
    page.leader_in_real_time().await;
    for asked in [0, 1, 1] {
        assert_eq!(page.run("return asked", vec![]).await, asked);
        page.pay("Alice", "Bob", 1).await;
    }
}

pub(crate) async fn the_list_warns_unless_the_storage_is_persistent(page: &Page) {
    const WARNING: &str = "This browser may delete your banks";
    // The answers to `persisted()` when the page opens, and to `persist()` at the first payment.
    for (was_granted, is_granted) in [(false, false), (false, true), (true, false)] {
        let answers = format!(
            "navigator.storage.persisted = async () => {was_granted};
             navigator.storage.persist = async () => {is_granted}"
        );
        let script = page.add_init_script(&answers).await;
        page.reload().await;
        super::banks::pay(page, 1).await;
        super::banks::open_list(page).await;
        let text = sidebar_text(page).await;
        assert_eq!(text.contains(WARNING), !was_granted && !is_granted, "{text}");
        page.remove_init_script(script).await;
    }
}
