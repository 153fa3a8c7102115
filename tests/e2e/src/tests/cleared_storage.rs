//! Tests of a localStorage that another page of the same origin clears.
//!
//! The page keeps a second copy of the open bank in IndexedDB, its *journal*. That copy must be
//! rescued into *Your banks* before a new bank overwrites it.

use super::banks::{expect_status, listed, open_bank, pay, reload_to, start_again};
use super::released::{navigate_away, wait_for_alice_balance};
use e2e::Page;
use serde_json::json;

const RESCUED: &str = "a copy is in Your banks";

/// Pays after the bank's first minute. Within it, an empty storage counts as a crash, and the bank is
/// restored in place.
async fn pay_a_minute_later(page: &Page, amount: u64) {
    page.state().await;
    page.run("const { now } = window.Date; window.Date.now = () => now() + 61_000", vec![]).await;
    pay(page, amount).await;
    page.pause().await;
    page.wait_for_journal().await;
}

/// Goes to another document of the origin, clears localStorage there, and returns.
async fn visit_a_neighbour(page: &Page) {
    navigate_away(page, page.address()).await;
    page.run("localStorage.clear()", vec![]).await;
    page.go(page.address()).await;
}

pub(crate) async fn a_neighbour_that_clears_the_storage_costs_no_bank(page: &Page) {
    let sidebar = page.sidebar();
    pay(page, 30).await;
    start_again(page).await;
    pay_a_minute_later(page, 5).await;
    visit_a_neighbour(page).await;
    sidebar.shows(RESCUED).await;
    sidebar.shows("The copy is named “Bank 2”").await;
    expect_status(page, "Saved").await;
    assert_eq!(listed(page, "name").await, json!(["Bank 3", "Bank 2", "Bank 1"]));
    sidebar.button("Continue").click().await;
    page.wait_until("the notice is gone", async || !sidebar.text().await.contains(RESCUED)).await;

    // The bank that took its place is rescued in turn.
    pay_a_minute_later(page, 1).await;
    visit_a_neighbour(page).await;
    sidebar.named("See your banks").click().await;
    assert_eq!(listed(page, "balances.Alice").await, json!([100, 99, 95, 70]));
    open_bank(page, "Bank 2", 95).await;

    reload_to(page, 95).await;
    assert!(!sidebar.text().await.contains(RESCUED));
    assert_eq!(listed(page, "name").await, json!(["Bank 3", "Bank 2", "Bank 1"]));
    page.assert_no_violations().await;
}

/// The journal stays as it is while the archive refuses its copy, although another bank is saved.
pub(crate) async fn a_copy_that_cannot_be_listed_waits_for_the_next_visit(page: &Page) {
    const FULL: &str = "const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (...all) {
          if (this.name === 'keys') throw new DOMException('no room', 'QuotaExceededError');
          return put.apply(this, all);
        }";
    pay_a_minute_later(page, 30).await;
    let full = page.add_init_script(&format!("{{ {FULL} }}")).await;
    visit_a_neighbour(page).await;
    page.sidebar().shows("can’t be recovered yet").await;
    page.sidebar().shows("is full").await;
    pay(page, 5).await;

    page.remove_init_script(full).await;
    reload_to(page, 95).await;
    page.sidebar().shows(RESCUED).await;
    assert_eq!(listed(page, "name").await, json!(["Bank 2", "Bank 1"]));
    open_bank(page, "Bank 1", 70).await;
}

/// The open tab removes the keys that a deletion has left. That must not empty the journal, which has
/// the only stored copy if the archive does not take the bank.
pub(crate) async fn the_journal_outlasts_a_deletion_while_the_page_is_open(page: &Page) {
    const DELETE: &str = "raftbankArchive.put = () => Promise.reject('denied');
        localStorage.removeItem('raftbank/cluster')";
    pay(page, 30).await;
    page.pause().await;
    page.wait_for_journal().await;
    page.run(DELETE, vec![]).await;
    page.sidebar().shows("This tab still has all of it").await;
    expect_status(page, "Not saved").await;

    page.reload().await;
    page.sidebar().shows(RESCUED).await;
    page.set_real_time_speed().await;
    wait_for_alice_balance(page, 100).await;
    open_bank(page, "Bank 1", 70).await;
}
