//! Tests that only one tab writes to the saved bank at a time, with or without the Web Locks API.

use super::banks::pay;
use super::released::{RELEASES, install_bank, navigate_away, wait_for_alice_balance};
use e2e::Page;
use std::time::Duration;

/// Reloads the page, and waits until every server is up and has this balance for Alice.
async fn all_servers_recover(page: &Page, balance: u64) {
    page.reload().await;
    page.set_real_time_speed().await;
    page.wait_until(&format!("Alice has {balance} on all five servers"), async || {
        let state = page.state().await;
        (0..5)
            .map(|server| &state["servers"][server])
            .all(|server| server["up"] == true && server["balances"]["Alice"] == balance)
    })
    .await;
    page.assert_no_violations().await;
}

/// WebKit freezes a page in its back/forward cache, even in the middle of a transaction.
pub(crate) async fn a_cached_page_holds_up_no_database(page: &Page) {
    const KEEP_DATABASES_BUSY: &str = "
        raftbankWork.set('raftbank-student', arguments[0]);
        const repeat = async (use) => { for (;;) await use(); };
        repeat(() => raftbankWork.synchronise());
        repeat(() => raftbankArchive.list());
        repeat(() => raftbankArchive.remove('no such bank'));
        repeat(() => raftbankJournal.read(1e9));";
    const LOCK_EACH_DATABASE: &str = "
        const { connect, result, inTime } = raftbankIndexedDb;
        const lock = async ([name, store]) => {
          const database = await connect(name, store);
          await result(database.transaction(store, 'readwrite').objectStore(store).count());
          database.close();
        };
        const stores = { raftbank: 'journal', 'raftbank-banks': 'entries', 'raftbank-work': 'work' };
        const heldUp = (entry) => inTime(lock(entry)).then(() => '', (error) => `${entry[0]}: ${error}. `);
        return Promise.all(Object.entries(stores).map(heldUp)).then((errors) => errors.join('') || 'free')";
    page.state().await;
    // The moment of leaving cannot be chosen, so try several.
    for visit in 1..=8 {
        let name = format!("Ada {visit}");
        page.run(KEEP_DATABASES_BUSY, vec![name.as_str().into()]).await;
        page.go_afresh(page.address()).await;
        page.state().await;
        assert_eq!(page.run(LOCK_EACH_DATABASE, vec![]).await, "free", "after visit {visit}");
        assert_eq!(page.run("return raftbankWork.get('raftbank-student')", vec![]).await, name);
    }
}

/// WebKit releases the lock of a page that enters its back/forward cache, and restores the page
/// without it. That must lose no payment in the bank of any release up to 0.3.0.
pub(crate) async fn a_cached_page_loses_no_payment(page: &Page) {
    for release in RELEASES {
        // The bank starts with 82 for Alice. The amounts are powers of two, so that her balance
        // shows which payment is missing.
        install_bank(page, page.address(), release).await;
        page.go(page.address()).await;
        pay(page, 1).await;
        navigate_away(page, page.address()).await;
        page.go(page.address()).await;
        for amount in [2, 4, 8] {
            pay(page, amount).await;
        }

        // Go back to the first page, which may come from the cache and must not write its old
        // state.
        for _ in 0..2 {
            page.client().back().await.expect("the browser goes back");
        }
        wait_for_reload(page, 82 - 15).await;
        pay(page, 16).await;
        all_servers_recover(page, 82 - 31).await;
    }
}

/// Waits until the page has reloaded itself and shows this balance for Alice. Scripts fail during
/// the reload, so errors are ignored.
async fn wait_for_reload(page: &Page, balance: u64) {
    let script =
        "return raftbank.state().servers.some((it) => it.balances?.Alice === arguments[0])";
    page.wait_until("the page has the saved bank", async || {
        page.client().execute(script, vec![balance.into()]).await.is_ok_and(|has| has == true)
    })
    .await;
}

/// Two tabs take turns with the bank of each release up to 0.3.0.
pub(crate) async fn two_tabs_without_locks_lose_no_payment(page: &Page) {
    let address = page.plain_http_address();
    let client = page.client();
    let sidebar = page.sidebar();
    for release in RELEASES {
        install_bank(page, &address, release).await;
        page.go(&address).await;
        assert_eq!(page.run("return 'locks' in navigator", vec![]).await, false);
        pay(page, 1).await;

        // Without locks, the newer tab takes the bank over, and the older one stops.
        let first = client.window().await.expect("the tab has a name");
        let second = client.new_window(true).await.expect("another tab opens").handle;
        client.switch_to_window(second.clone()).await.expect("it is there");
        page.go(&address).await;
        pay(page, 2).await;

        client.switch_to_window(first.clone()).await.expect("it is there");
        sidebar.shows("this tab has stopped").await;
        page.open_card("Alice").await.button("Pay Bob 10").click().await;
        sidebar.shows("Nothing was done").await;

        // The older tab takes it back, with the other tab's payment.
        sidebar.button("Continue here").click().await;
        wait_for_reload(page, 82 - 3).await;
        pay(page, 4).await;

        client.switch_to_window(second).await.expect("it is there");
        sidebar.shows("this tab has stopped").await;
        client.close_window().await.expect("a tab can be closed");
        client.switch_to_window(first).await.expect("it is there");
        wait_for_alice_balance(page, 82 - 7).await;
        all_servers_recover(page, 82 - 7).await;
    }
}

/// Another tab takes over the writer token while this one is under load, without a `storage` event.
/// This tab must stop writing.
pub(crate) async fn a_superseded_tab_writes_nothing(page: &Page) {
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
    page.sidebar().shows("this tab has stopped").await;
    page.run("return raftbank.run(1000)", vec![]).await;
    // Long enough for the journal's next batch.
    tokio::time::sleep(Duration::from_millis(300)).await;
    assert!(page.run(stored, vec![]).await == before, "the bank or its journal was changed");
}
