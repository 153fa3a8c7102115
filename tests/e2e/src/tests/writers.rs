//! Only one tab ever writes, with or without the browser's lock.

use super::released::{RELEASES, alice_has, install_bank, leave};
use e2e::Page;
use std::time::Duration;

async fn pay(page: &Page, amount: u64) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", amount).await;
}

/// After a reload, every server is up and shows this balance.
async fn all_servers_recover(page: &Page, balance: u64) {
    page.reload().await;
    page.at_full_speed().await;
    page.wait_until(&format!("Alice has {balance} on all five servers"), async || {
        let state = page.state().await;
        (0..5)
            .map(|place| &state["servers"][place])
            .all(|it| it["up"] == true && it["balances"]["Alice"] == balance)
    })
    .await;
    page.is_safe().await;
}

/// WebKit takes the lock from a page that it caches, and brings the page back without it.
pub async fn a_cached_page_loses_no_payment(page: &Page) {
    for release in RELEASES {
        install_bank(page, page.address(), release).await;
        page.go(page.address()).await;
        pay(page, 1).await;
        leave(page, page.address()).await;
        page.go(page.address()).await;
        for amount in [2, 4, 8] {
            pay(page, amount).await;
        }
        for _ in 0..2 {
            page.client().back().await.expect("the browser goes back");
        }
        wait_for_reload(page, 82 - 15).await;
        pay(page, 16).await;
        all_servers_recover(page, 82 - 31).await;
    }
}

/// The page reloads itself, and a script that runs just then fails.
async fn wait_for_reload(page: &Page, balance: u64) {
    let script =
        "return raftbank.state().servers.some((it) => it.balances?.Alice === arguments[0])";
    page.wait_until("the page has the saved bank", async || {
        page.client().execute(script, vec![balance.into()]).await.is_ok_and(|has| has == true)
    })
    .await;
}

pub async fn two_tabs_without_locks_lose_no_payment(page: &Page) {
    let (address, client, story) = (page.plain_http_address(), page.client(), page.region("Story"));
    for release in RELEASES {
        install_bank(page, &address, release).await;
        page.go(&address).await;
        assert_eq!(page.run("return 'locks' in navigator", vec![]).await, false);
        pay(page, 1).await;

        let first = client.window().await.expect("the tab has a name");
        let second = client.new_window(true).await.expect("another tab opens").handle;
        client.switch_to_window(second.clone()).await.expect("it is there");
        page.go(&address).await;
        pay(page, 2).await;

        client.switch_to_window(first.clone()).await.expect("it is there");
        story.shows("this tab has stopped").await;
        page.card("Alice").await.button("Pay Bob 10").click().await;
        story.shows("Nothing was done").await;
        story.button("Continue here").click().await;
        wait_for_reload(page, 82 - 3).await;
        pay(page, 4).await;

        client.switch_to_window(second).await.expect("it is there");
        story.shows("this tab has stopped").await;
        client.close_window().await.expect("a tab can be closed");
        client.switch_to_window(first).await.expect("it is there");
        alice_has(page, 82 - 7).await;
        all_servers_recover(page, 82 - 7).await;
    }
}

/// The token changes under load, and no event announces it.
pub async fn a_superseded_tab_writes_nothing(page: &Page) {
    pay(page, 1).await;
    let stored =
        "const bank = Object.entries(localStorage).filter(([key]) => !key.includes('writer'));
        return raftbankJournal.read(0).then((journal) => JSON.stringify([bank.sort(), journal]));";
    let supersede = format!(
        "raftbank.act('load 50/s');
         return raftbank.run(500).then(() => {{
           raftbank.act('Bob: transfer Carol 1');
           localStorage.setItem('raftbank-writer', 'another');
           {stored}
         }})"
    );
    let before = page.run(&supersede, vec![]).await;
    page.region("Story").shows("this tab has stopped").await;
    page.run("return raftbank.run(1000)", vec![]).await;
    // Long enough for the journal's next batch.
    tokio::time::sleep(Duration::from_millis(300)).await;
    assert!(page.run(stored, vec![]).await == before, "the bank or its journal was changed");
}
