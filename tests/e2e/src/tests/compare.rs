//! Tests of Compare, which shows one run under Raft and under Bitcoin's longest-chain rule, and of
//! the race, which counts how often a double-spend attack succeeds under that rule.

use super::hosting::{copy_built_page, wait_until_cached};
use super::readable::assert_readable;
use super::search::{COUNT_WORKERS, snapshot};
use e2e::{Page, serve};
use fantoccini::key::Key;
use serde_json::json;

const DOUBLE_SPEND: &str = "#compare=longest-chain&example=double_spend";
const REVERSED: &str = "Bitcoin’s rule confirmed Alice’s 100 to Bob, then reversed it.";
const BITCOIN: &str = "Bitcoin’s rule";

/// Script that returns how far the sidebar's content reaches past its right edge.
const SIDEBAR_OVERFLOW: &str = "const sidebar = document.querySelector('aside'); return sidebar.scrollWidth - sidebar.clientWidth";

const ARE_ACCOUNTS_IN_VIEW: &str = "const bottom = element => element.getBoundingClientRect().bottom;
    const pane = document.querySelector('.compare');
    return [...pane.querySelectorAll('.account')].every(account => bottom(account) <= bottom(pane) + 1)";

/// By pointer and at the default speed, with a reload in the middle.
pub(crate) async fn the_double_spend_is_told_in_five_steps(page: &Page) {
    let (sidebar, bitcoin) = (page.sidebar(), page.region(BITCOIN));
    page.button("Compare").click().await;
    bitcoin.shows("Minority: S1, S2").await;
    bitcoin.named("Partition").appears().await;
    for (step, shown) in
        [(2, "Waiting for a block"), (3, "5 confirmations"), (4, "confirmed, then reversed")]
    {
        sidebar.button("Next").click().await;
        sidebar.shows(&format!("Step {step} of 5")).await;
        bitcoin.shows(shown).await;
    }
    page.reload().await;
    sidebar.shows("Step 4 of 5").await;
    bitcoin.named("Block 2, reversed, Alice to Bob 100").appears().await;
    assert_readable(page, "the reversal").await;
    sidebar.button("Next").click().await;
    sidebar.button("Next: your own run").appears().await;
    assert_eq!(page.run(SIDEBAR_OVERFLOW, vec![]).await, json!(0));
    for step in [4, 3] {
        sidebar.button("Back").click().await;
        sidebar.shows(&format!("Step {step} of 5")).await;
    }
    bitcoin.shows("S1 and S2 mine on this branch").await;

    page.find("radio", "Your own run").click().await;
    page.action("Partition the network").click().await;
    bitcoin.shows("Minority: ").await;
    page.pause().await;
    assert_readable(page, "a partition of the visitor's own run").await;

    // On a phone, the caveat of a reloaded bank and a partition take room, but not from the balances.
    sidebar.shows("This bank was reloaded").await;
    page.set_viewport(390, 844).await;
    page.settle().await;
    assert_eq!(page.run(ARE_ACCOUNTS_IN_VIEW, vec![]).await, json!(true));
}

/// A payment, a crash and a partition reach both sides, and none of them reaches the saved bank.
pub(crate) async fn compare_acts_on_both_sides_and_leaves_the_bank_unchanged(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 7).await;
    page.pause().await;
    let before = snapshot(page).await;

    page.button("Compare").click().await;
    page.find("radio", "Your own run").click().await;
    let sides = [page.region("Raft"), page.region(BITCOIN)];
    sides[1].named("Bob 107").click().await;
    page.sidebar().text_field("Amount").fill("20").await;
    page.sidebar().button("Pay Alice 20").click().await;
    for side in &sides {
        side.named("Alice 113").appears().await;
    }
    page.action("Crash the leader").click().await;
    page.sidebar().named("Restart S").click().await;
    page.action("Partition the network").click().await;
    sides[1].shows("Minority: ").await;
    page.pause().await;

    assert_eq!(snapshot(page).await[1], before[1], "the storage is unchanged");
    page.button("Bank").click().await;
    page.client_card("Alice, 93").appears().await;
    assert!(!page.button("Undo").exists().await);
    assert_eq!(page.run("return raftbank.export().actions", vec![]).await, before[0]["actions"]);

    page.reload().await;
    page.button("Compare").click().await;
    page.find("radio", "Your own run").click().await;
    page.sidebar().shows("This bank was reloaded, so the comparison starts there").await;
}

/// A shared link has the settings, and shows the same chains.
pub(crate) async fn a_comparison_is_a_link(page: &Page) {
    play_double_spend(page, page.address()).await;
    let bitcoin = page.region(BITCOIN);
    page.run("document.querySelector('.compare-settings').open = true", vec![]).await;
    page.find("radiogroup", "Confirmations").find("radio", "6").click().await;
    bitcoin.shows("after 6 confirmations").await;
    page.action("Crash the leader").click().await;
    page.sidebar().named("Restart S").appears().await;
    let expected = bitcoin.text().await;
    page.button("Share").click().await;
    page.text_field("Link").appears().await;
    let link = page.text_field("Link").value().await;
    assert!(link.contains("run=") && link.contains("confirmations=6"), "{link}");

    let is_same = async || bitcoin.exists().await && bitcoin.text().await == expected;
    page.go_afresh(&link).await;
    page.wait_until("the link shows the same chains", &is_same).await;
    page.sidebar().named("Restart S").appears().await;
    page.reload().await;
    page.wait_until("a reload shows them again", &is_same).await;
}

/// The steps of a lesson show Compare and the race, and ask their questions there.
pub(crate) async fn a_lesson_shows_compare_and_the_race(page: &Page) {
    let lesson = format!("{}#lesson=confirmations_and_the_double_spend", page.address());
    page.go(&format!("{lesson}&step=3")).await;
    page.region(BITCOIN).shows("3 confirmations").await;
    assert_readable(page, "a question beside Compare").await;
    page.sidebar().button("It is reversed").click().await;
    page.sidebar().shows("Right.").await;
    page.region(BITCOIN).shows("confirmed, then reversed").await;

    page.go_afresh(&format!("{lesson}&step=5&view=lecture")).await;
    page.region("One attack").shows("in secret").await;
    assert!(!page.region("Chance of success").exists().await, "it would give the answer away");
    page.type_keys(&char::from(fantoccini::key::Key::Right).to_string()).await;
    page.region("One attack").shows("now published").await;
}

pub(crate) async fn compare_and_the_race_work_without_a_network(page: &Page) {
    let copy = copy_built_page();
    let server = serve(copy.path());
    let address = server.address().to_owned();
    page.go(&address).await;
    wait_until_cached(page, 1).await;
    drop(server);
    page.go("about:blank").await;
    play_double_spend(page, &address).await;

    page.find("radio", "The race").click().await;
    page.button("Run 1,000 attacks").click().await;
    page.region("Chance of success").shows("19.8%").await;
    page.region("Results").shows(" of 1,000").await;
    // Discard the error of the update check, which is expected offline.
    page.console_errors().await;
}

/// Cancel and Bank both terminate the worker.
pub(crate) async fn counting_attacks_can_be_cancelled(page: &Page) {
    page.go(&format!("{}#race=45&confirmations=10", page.address())).await;
    page.button("Run 1,000 attacks").appears().await;
    page.run(COUNT_WORKERS, vec![]).await;
    for stop in ["Cancel", "Bank"] {
        page.button("Run 1,000 attacks").click().await;
        page.button("Cancel").appears().await;
        assert_eq!(page.run("return workers", vec![]).await, json!(1));
        page.button(stop).click().await;
        page.wait_until("the worker has stopped", async || {
            page.run("return workers", vec![]).await == 0
        })
        .await;
        assert!(!page.button("Cancel").exists().await);
    }
}

pub(crate) async fn wrong_addresses_of_compare_and_the_race_name_the_range(page: &Page) {
    for (fragment, error) in [
        ("compare&interval=1ms", "from 10ms to 600s"),
        ("compare&example=none", "no prepared run 'none'"),
        ("race=99", "from 5 to 50"),
    ] {
        page.go_afresh(&format!("{}#{fragment}", page.address())).await;
        page.sidebar().shows(error).await;
    }
}

/// axe-core checks each view on a laptop and a phone. A view is played first, because only then
/// does it show its results.
pub(crate) async fn compare_and_the_race_are_accessible(page: &Page) {
    for (scheme, width, height) in [("light", 1280, 720), ("dark", 390, 844)] {
        page.set_color_scheme(scheme).await;
        page.set_viewport(width, height).await;
        page.go("about:blank").await;
        play_double_spend(page, page.address()).await;
        page.assert_accessible("html", &format!("Compare, {scheme}")).await;
        page.find("radio", "The race").click().await;
        page.button("Run 1,000 attacks").click().await;
        page.region("Results").shows(" of 1,000").await;
        page.assert_accessible("html", &format!("the race, {scheme}")).await;
    }
    // A phone has Compare in its menu.
    page.button("Bank").click().await;
    page.button("More").click().await;
    page.sidebar().named("Compare").click().await;
    page.region(BITCOIN).appears().await;
}

/// Opens the prepared double spend, and waits until it has played to its end.
async fn play_double_spend(page: &Page, address: &str) {
    page.go(&format!("{address}{DOUBLE_SPEND}")).await;
    page.wait_patiently("the run has ended", async || page.state().await["now_ms"] == 11_000.0)
        .await;
    page.sidebar().shows(REVERSED).await;
    page.region(BITCOIN).shows("1 reversed").await;
}

/// Compare's settings close as a menu does.
pub(crate) async fn settings_close_at_escape_and_at_a_press_elsewhere(page: &Page) {
    page.state().await;
    page.button("Compare").click().await;
    page.region(BITCOIN).appears().await;
    page.enable_touch().await;
    let choices = page.find("radiogroup", "Confirmations");
    let is_closed = async || !choices.exists().await;

    page.tap(".compare-settings summary").await;
    choices.appears().await;
    page.type_keys(&char::from(Key::Escape).to_string()).await;
    page.wait_until("Escape has closed them", is_closed).await;
    page.region(BITCOIN).appears().await;

    // A second tap would come soon enough to be a double tap.
    page.run("document.querySelector('.compare-settings').open = true", vec![]).await;
    choices.appears().await;
    page.tap(".sidebar h1").await;
    page.wait_until("a press elsewhere has closed them", is_closed).await;
}
