//! The previous bank is kept, and a bank that is not saved is never called saved.

use super::released::{RELEASES, alice_has, install_bank};
use super::storage::FILL;
use e2e::Page;
use fantoccini::key::Key;

const RESTORE: &str = "Restore the previous bank";

async fn open_settings(page: &Page) {
    page.button("More").click().await;
    page.named("This run").click().await;
}

async fn start_again(page: &Page) {
    open_settings(page).await;
    page.region("Story").button("Start again").click().await;
}

async fn pay(page: &Page, amount: u64) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", amount).await;
}

async fn is_live(page: &Page) -> bool {
    page.state().await["live"] == true
}

/// Reloads the page, and checks Alice's balance in the bank that opens.
async fn reload_to(page: &Page, balance: u64) {
    page.reload().await;
    page.at_full_speed().await;
    alice_has(page, balance).await;
    assert!(is_live(page).await, "the bank is saved");
}

pub async fn released_banks_are_replaced_and_restored(page: &Page) {
    let story = page.region("Story");
    for release in RELEASES {
        install_bank(page, page.address(), release).await;
        page.go(page.address()).await;
        pay(page, 2).await;
        alice_has(page, 80).await;
        start_again(page).await;
        story.shows("Your old bank is kept").await;
        pay(page, 5).await;
        reload_to(page, 95).await;

        open_settings(page).await;
        story.button(RESTORE).click().await;
        alice_has(page, 80).await;
        pay(page, 1).await;
        reload_to(page, 79).await;

        // The bank that it replaced is the previous one now.
        page.type_keys("/").await;
        page.dialog().appears().await;
        page.type_keys(&format!("{RESTORE}{}", Key::Enter)).await;
        alice_has(page, 95).await;
        page.is_safe().await;
    }
}

pub async fn keeping_a_shared_run_keeps_the_old_bank(page: &Page) {
    let story = page.region("Story");
    pay(page, 30).await;
    page.drop_file(super::released::read("fa2ac1b/faults.run.json")).await;
    story.button("Watch").click().await;
    assert!(!is_live(page).await, "a guest is not saved");
    story.button("Keep this one").click().await;
    story.shows("Your old one is kept").await;

    page.go(&format!("{}#lesson=tour", page.address())).await;
    story.button("Leave").click().await;
    reload_to(page, 83).await;
    open_settings(page).await;
    story.button(RESTORE).click().await;
    alice_has(page, 70).await;
}

pub async fn starting_again_in_a_full_storage_loses_nothing(page: &Page) {
    let story = page.region("Story");
    pay(page, 30).await;
    assert_eq!(page.run(FILL, vec![]).await, true);
    page.ask_to_pay("Bob", "Carol", 1).await;
    story.shows("full of other data").await;

    start_again(page).await;
    story.shows("The new bank is not saved").await;
    assert!(!is_live(page).await);
    story.button("Undo").click().await;
    page.wait_until("the old bank is saved", async || is_live(page).await).await;

    story.button("Start again").click().await;
    story.button("Show why").click().await;
    story.shows("Your old bank is still saved").await;
    assert!(!story.named("Delete the old bank").is_there().await, "that would not make room");
    story.button("Go on").click().await;
    pay(page, 5).await;
    story.shows("This bank is not saved").await;

    // With room, both banks are saved.
    page.run("localStorage.removeItem('filler')", vec![]).await;
    story.button("Show why").click().await;
    story.named("Save this bank").click().await;
    reload_to(page, 95).await;
    open_settings(page).await;
    story.button(RESTORE).click().await;
    alice_has(page, 70).await;
}

pub async fn a_bank_that_fills_the_storage_can_be_left(page: &Page) {
    let story = page.region("Story");
    // Keys that no server reads stand in for a long chain.
    let grow = "const end = arguments[0] + localStorage.length;
        try {
          while (localStorage.length < end)
            localStorage.setItem(`raftbank/ballast/${localStorage.length}`, 'x'.repeat(10_000));
        } catch {}";
    pay(page, 30).await;
    page.run(grow, vec![400.into()]).await;
    start_again(page).await;
    story.shows("Your old bank is kept").await;
    reload_to(page, 100).await;
    open_settings(page).await;
    story.button(RESTORE).click().await;
    alice_has(page, 70).await;

    page.run(grow, vec![400.into()]).await;
    story.button("Start again").click().await;
    story.button("Show why").click().await;
    story.shows("no room for it beside your old one").await;
    story.named("Delete the old bank").click().await;
    story.shows("The old one is not saved").await;
    pay(page, 5).await;
    reload_to(page, 95).await;
}

/// The journal brings both banks back, although the browser had written neither to its disk.
pub async fn the_previous_bank_survives_a_killed_browser(page: &Page) {
    let profile = std::env::temp_dir().join(format!("raftbank-previous-{}", std::process::id()));
    let killed = page.open_in(&profile).await;
    pay(&killed, 30).await;
    start_again(&killed).await;
    pay(&killed, 5).await;
    // Long enough for the journal's next batch.
    tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    killed.kill().await;

    let back = page.open_in(&profile).await;
    back.at_full_speed().await;
    alice_has(&back, 95).await;
    open_settings(&back).await;
    back.region("Story").button(RESTORE).click().await;
    alice_has(&back, 70).await;
    back.close().await;
    std::fs::remove_dir_all(profile).expect("the browser has ended");
}
