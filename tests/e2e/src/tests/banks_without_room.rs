//! Tests of leaving a bank while the browser's storage or IndexedDB is full, blocked or killed.
//!
//! The open bank is in localStorage, and a bank that is left moves to IndexedDB. If either write
//! fails, the old bank must stay as it was.

use super::banks::{
    expect_status, listed, open_bank, open_list, open_settings, pay, reload_to, start_again,
};
use super::released::wait_for_alice_balance;
use super::storage::FILL_STORAGE;
use e2e::Page;
use serde_json::json;

/// Presses *Start again*, which must be refused for this reason and leave the status as it is. Then
/// pays 5 in a bank in memory.
async fn start_again_in_memory(page: &Page, reason: &str, status: &str) {
    let sidebar = page.sidebar();
    open_settings(page).await;
    sidebar.button("Start again").click().await;
    sidebar.shows("nothing was changed").await;
    sidebar.shows(reason).await;
    expect_status(page, status).await;
    let file = page.download(&sidebar.named("Download your bank")).await;
    assert!(file.text.contains("raftbank/S1/block/2"), "{}", file.text);

    sidebar.named("Run the other bank in memory").click().await;
    expect_status(page, "only in this tab").await;
    pay(page, 5).await;
}

pub(crate) async fn starting_again_in_a_full_storage_loses_nothing(page: &Page) {
    pay(page, 30).await;
    assert_eq!(page.run(FILL_STORAGE, vec![]).await, true);
    start_again_in_memory(page, "no room", "Saved").await;

    page.run("localStorage.removeItem('filler')", vec![]).await;
    page.sidebar().button("Keep this one").click().await;
    expect_status(page, "Saved").await;
    reload_to(page, 95).await;
    open_bank(page, "Bank 1", 70).await;
}

pub(crate) async fn starting_again_without_indexed_db_loses_nothing(page: &Page) {
    pay(page, 30).await;
    let full = "const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (...all) {
          if (this.name === 'keys') throw new DOMException('no room', 'QuotaExceededError');
          return put.apply(this, all);
        }";
    page.run(full, vec![]).await;
    start_again_in_memory(page, "is full", "Saved").await;
    page.sidebar().button("Leave").click().await;
    reload_to(page, 70).await;

    let block = "indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); }";
    let blocked = page.add_init_script(block).await;
    page.reload().await;
    page.set_real_time_speed().await;
    super::released::wait_for_alice_balance(page, 70).await;
    open_list(page).await;
    page.sidebar().shows("This browser blocks IndexedDB").await;
    start_again_in_memory(page, "blocks IndexedDB", "At risk").await;
    page.sidebar().button("Leave").click().await;
    page.remove_init_script(blocked).await;
    reload_to(page, 70).await;
    assert_eq!(listed(page, "name").await, json!(["Bank 1"]));
}

pub(crate) async fn a_bank_that_fills_the_storage_can_be_left(page: &Page) {
    // Unused keys simulate the size of a long chain.
    let grow = "try {
          for (;;) localStorage.setItem(`raftbank/ballast/${localStorage.length}`, 'x'.repeat(50_000));
        } catch {}
        localStorage.removeItem(`raftbank/ballast/${localStorage.length - 1}`);
        return localStorage.length > 100";
    pay(page, 30).await;
    page.pause().await;
    assert_eq!(page.run(grow, vec![]).await, true);
    start_again(page).await;
    pay(page, 5).await;
    open_bank(page, "Bank 1", 70).await;
    reload_to(page, 70).await;
    open_bank(page, "Bank 2", 95).await;
}

/// The journal restores the open bank, although the browser was killed before it flushed
/// localStorage. The other one was flushed when it was left.
pub(crate) async fn both_banks_survive_a_killed_browser(page: &Page) {
    let profile = tempfile::tempdir().expect("there is a folder for temporary files");
    let killed = page.open_in(profile.path()).await;
    pay(&killed, 30).await;
    start_again(&killed).await;
    pay(&killed, 5).await;
    killed.wait_for_journal().await;
    killed.kill().await;

    let reopened = page.open_in(profile.path()).await;
    reopened.set_real_time_speed().await;
    wait_for_alice_balance(&reopened, 95).await;
    open_bank(&reopened, "Bank 1", 70).await;
    reopened.close().await;
}

/// An open page holds no database against a later version, and goes on saving.
pub(crate) async fn the_databases_can_be_upgraded_while_the_page_is_open(page: &Page) {
    pay(page, 30).await;
    start_again(page).await;
    let upgrade =
        "return Promise.all(['raftbank', 'raftbank-banks'].map((name) => new Promise((resolve) => {
          const request = indexedDB.open(name, 2);
          request.onblocked = () => resolve('blocked');
          request.onsuccess = () => (request.result.close(), resolve('upgraded'));
        })))";
    assert_eq!(page.run(upgrade, vec![]).await, json!(["upgraded", "upgraded"]));
    pay(page, 5).await;
    let journal = "return raftbankJournal.read(0).then(JSON.stringify, () => '')";
    page.wait_until("the journal has the payment", async || {
        page.run(journal, vec![]).await.as_str().is_some_and(|text| text.contains(r#"amount\":5"#))
    })
    .await;
    open_bank(page, "Bank 1", 70).await;
}

pub(crate) async fn a_draft_that_is_not_stored_says_so(page: &Page) {
    page.button("Learn").click().await;
    page.named("Write").click().await;
    let editor = page.region("Learn");
    let text = page.text_field("Text of the lesson");
    text.fill("# One").await;
    assert!(!editor.text().await.contains("not saved"));
    assert_eq!(page.run(FILL_STORAGE, vec![]).await, true);
    page.run(super::written_work::BLOCK_INDEXED_DB, vec![]).await;
    page.run(super::written_work::WAIT_FOR_COPY, vec![]).await;
    text.fill("# A claim that is longer than the first").await;
    editor.shows("This text is not saved").await;

    page.run("localStorage.removeItem('filler')", vec![]).await;
    text.press(".").await;
    page.wait_until("it is saved", async || !editor.text().await.contains("not saved")).await;
}
