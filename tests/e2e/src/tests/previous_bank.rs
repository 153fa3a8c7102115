//! Tests of the backup that is kept when a bank is replaced. Also checks that an unsaved bank is
//! never reported as saved.

use super::released::{RELEASES, install_bank, wait_for_alice_balance};
use super::storage::FILL_STORAGE;
use e2e::Page;
use fantoccini::key::Key;

const RESTORE: &str = "Restore the previous bank";

async fn open_settings(page: &Page) {
    page.button("More").click().await;
    page.named("Settings").click().await;
}

async fn start_again(page: &Page) {
    open_settings(page).await;
    page.sidebar().button("Start again").click().await;
}

async fn pay(page: &Page, amount: u64) {
    page.set_real_time_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", amount).await;
}

async fn is_live(page: &Page) -> bool {
    page.state().await["live"] == true
}

/// Reloads the page, and checks Alice's balance in the bank that opens.
async fn reload_to(page: &Page, balance: u64) {
    page.reload().await;
    page.set_real_time_speed().await;
    wait_for_alice_balance(page, balance).await;
    assert!(is_live(page).await, "the bank is saved");
}

pub async fn released_banks_are_replaced_and_restored(page: &Page) {
    let sidebar = page.sidebar();
    for release in RELEASES {
        install_bank(page, page.address(), release).await;
        page.go(page.address()).await;
        pay(page, 2).await;
        wait_for_alice_balance(page, 80).await;
        start_again(page).await;
        sidebar.shows("Your old bank is kept").await;
        pay(page, 5).await;
        reload_to(page, 95).await;

        open_settings(page).await;
        sidebar.button(RESTORE).click().await;
        wait_for_alice_balance(page, 80).await;
        pay(page, 1).await;
        reload_to(page, 79).await;

        // Restoring swaps the two banks, so it can be done again.
        page.type_keys("/").await;
        page.dialog().appears().await;
        page.type_keys(&format!("{RESTORE}{}", Key::Enter)).await;
        wait_for_alice_balance(page, 95).await;
        page.assert_no_violations().await;
    }
}

pub async fn keeping_a_shared_run_keeps_the_old_bank(page: &Page) {
    let sidebar = page.sidebar();
    pay(page, 30).await;
    page.drop_file(super::released::read("fa2ac1b/faults.run.json")).await;
    sidebar.button("Watch").click().await;
    assert!(!is_live(page).await, "an imported run is not saved");
    sidebar.button("Keep this one").click().await;
    sidebar.shows("Your old one is kept").await;

    page.go(&format!("{}#lesson=tour", page.address())).await;
    sidebar.button("Leave").click().await;
    reload_to(page, 83).await;
    open_settings(page).await;
    sidebar.button(RESTORE).click().await;
    wait_for_alice_balance(page, 70).await;
}

pub async fn starting_again_in_a_full_storage_loses_nothing(page: &Page) {
    let sidebar = page.sidebar();
    pay(page, 30).await;
    assert_eq!(page.run(FILL_STORAGE, vec![]).await, true);
    page.submit_payment("Bob", "Carol", 1).await;
    sidebar.shows("full of other data").await;

    start_again(page).await;
    sidebar.shows("The new bank is not saved").await;
    assert!(!is_live(page).await);
    sidebar.button("Undo").click().await;
    page.wait_until("the old bank is saved", async || is_live(page).await).await;

    sidebar.button("Start again").click().await;
    sidebar.button("Show why").click().await;
    sidebar.shows("Your old bank is still saved").await;
    assert!(!sidebar.named("Delete the old bank").exists().await, "that would not make room");
    sidebar.button("Continue").click().await;
    pay(page, 5).await;
    sidebar.shows("This bank is not saved").await;

    // Once there is space, both banks are saved.
    page.run("localStorage.removeItem('filler')", vec![]).await;
    sidebar.button("Show why").click().await;
    sidebar.named("Save this bank").click().await;
    reload_to(page, 95).await;
    open_settings(page).await;
    sidebar.button(RESTORE).click().await;
    wait_for_alice_balance(page, 70).await;
}

pub async fn a_bank_that_fills_the_storage_can_be_replaced(page: &Page) {
    let sidebar = page.sidebar();
    // Unused keys simulate the size of a long chain.
    let grow = "const end = arguments[0] + localStorage.length;
        try {
          while (localStorage.length < end)
            localStorage.setItem(`raftbank/ballast/${localStorage.length}`, 'x'.repeat(10_000));
        } catch {}";
    pay(page, 30).await;
    page.run(grow, vec![400.into()]).await;
    start_again(page).await;
    sidebar.shows("Your old bank is kept").await;
    reload_to(page, 100).await;
    open_settings(page).await;
    sidebar.button(RESTORE).click().await;
    wait_for_alice_balance(page, 70).await;

    page.run(grow, vec![400.into()]).await;
    sidebar.button("Start again").click().await;
    sidebar.button("Show why").click().await;
    sidebar.shows("no room for it beside your old one").await;
    sidebar.named("Delete the old bank").click().await;
    sidebar.shows("The old one is not saved").await;
    pay(page, 5).await;
    reload_to(page, 95).await;
}

/// The crash journal restores both banks, although the browser was killed before it flushed
/// localStorage.
pub async fn the_previous_bank_survives_a_killed_browser(page: &Page) {
    let profile = std::env::temp_dir().join(format!("raftbank-previous-{}", std::process::id()));
    let killed = page.open_in(&profile).await;
    pay(&killed, 30).await;
    start_again(&killed).await;
    pay(&killed, 5).await;
    // Long enough for the journal's next batch.
    tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    killed.kill().await;

    let reopened = page.open_in(&profile).await;
    reopened.set_real_time_speed().await;
    wait_for_alice_balance(&reopened, 95).await;
    open_settings(&reopened).await;
    reopened.sidebar().button(RESTORE).click().await;
    wait_for_alice_balance(&reopened, 70).await;
    reopened.close().await;
    std::fs::remove_dir_all(profile).expect("the browser has ended");
}
