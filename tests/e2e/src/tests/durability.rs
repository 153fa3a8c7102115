//! Tests that the page draws a commit only once the journal has flushed it, or else does not say
//! *Saved*. The tests hold the journal's writes back, and `measure kills` kills real browsers.

use super::banks::{expect_status, open_list};
use e2e::Page;
use serde_json::json;

/// Script that keeps the journal's writes from IndexedDB until `release()` is called.
const HOLD_WRITES: &str = "
    const write = raftbankJournal.write;
    const released = new Promise((resolve) => {
      window.release = () => resolve(void (raftbankJournal.write = write));
    });
    raftbankJournal.write = (...batch) => released.then(() => write(...batch));";

/// Script that keeps the page from ever giving up on a write, which it does after a second.
const NEVER_STALL: &str = "
    const wait = setTimeout;
    window.setTimeout = (then, ms, ...rest) => wait(then, ms === 1000 ? 1e9 : ms, ...rest);";

/// Script that defines `drawn()`: the status, Bob's balance, and the servers' commit indexes.
const DRAWN: &str = "
    window.drawn = () => ({
      status: document.querySelector('[aria-label=Saving] b').textContent,
      bob: Number(document.querySelector('[data-client=Bob]').closest('.wallet').querySelector('b').textContent),
      commits: [...document.querySelectorAll('#picture [data-server]')]
        .map((server) => server.getAttribute('aria-label')?.match(/commit (\\d+)/)?.[1]).join(),
    });";

/// Script that notes in `untrue` every change of the picture that comes with the status *Saved*.
const WATCH: &str = "
    const before = JSON.stringify(drawn());
    window.untrue = [];
    const check = () => {
      if (drawn().status === 'Saved' && JSON.stringify(drawn()) !== before) untrue.push(drawn());
    };
    // The diagram is patched at once, and the top bar in a microtask, before the browser draws either.
    window.watcher = new MutationObserver(() => queueMicrotask(check));
    watcher.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });";

/// Script that runs the bank. The real clock stands still, so the run is one slice on every machine.
const RUN: &str = "
    const now = performance.now();
    performance.now = () => now;
    window.call = raftbank.run(2000).then(() => delete performance.now)";

/// Script that presses Step until Bob has been paid.
const STEP: &str = "
    const held = () => Math.max(...raftbank.state().servers.map(({ balances }) => balances.Bob));
    for (const before = held(); held() === before; ) document.querySelector('[aria-label=Step]').click();";

/// Script that opens a new bank, in which Bob has 500.
const NEW_BANK: &str = "
    const { version, config, seed } = raftbank.export();
    const run = { version, config: { ...config, opening_balance: 500 }, seed, actions: [], steps: 0, until: 0 };
    window.call = raftbank.load(run)";

/// Pauses a bank that has a leader, and in which nothing is left to commit or to flush.
async fn open_quiet_bank(page: &Page) {
    page.leader_in_real_time().await;
    page.pause().await;
    page.run(DRAWN, vec![]).await;
    finish_writing(page).await;
}

async fn finish_writing(page: &Page) {
    page.run("return raftbank.run(2000).then(() => null)", vec![]).await;
    expect_status(page, "Saved").await;
    page.settle().await;
}

async fn wait_until_bob_is_drawn_with(page: &Page, balance: u64) {
    let is_drawn = async || page.run("return drawn().bob", vec![]).await == balance;
    page.wait_until(&format!("Bob's card says {balance}"), is_drawn).await;
}

/// Neither a script, nor Step, nor a new bank, nor a press meanwhile gets ahead of the journal.
pub(crate) async fn a_commit_is_drawn_only_once_it_is_flushed(page: &Page) {
    const PAY: &str = "raftbank.act('Alice: transfer Bob 1');";
    const AWAIT_CALL: &str = "window.hasResolved = false; call?.then(() => (hasResolved = true));";
    page.add_init_script(NEVER_STALL).await;
    page.reload().await;
    open_quiet_bank(page).await;
    for (script, balance) in [
        (format!("{PAY} {RUN}"), 101),
        (format!("{PAY} window.call = null; {STEP}"), 102),
        (NEW_BANK.to_owned(), 500),
    ] {
        let before = page.run("return drawn()", vec![]).await;
        page.run(&format!("{HOLD_WRITES} {script}; {AWAIT_CALL}"), vec![]).await;
        page.wait_until("the bank has moved", async || page.balance("Bob").await == Some(balance))
            .await;
        page.run("dispatchEvent(new Event('resize'))", vec![]).await;
        page.type_keys("\u{e00c}").await;
        page.settle().await;
        assert_eq!(page.run("return [drawn(), hasResolved]", vec![]).await, json!([before, false]));

        page.run("release(); return call?.then(() => null)", vec![]).await;
        wait_until_bob_is_drawn_with(page, balance).await;
        finish_writing(page).await;
    }
}

/// At every speed, the page goes on without a journal that stalls, and meanwhile never says *Saved*.
pub(crate) async fn a_stalled_journal_is_reported_and_stops_nothing(page: &Page) {
    open_quiet_bank(page).await;
    for (speed, balance) in [("1× speed", 110), ("10× speed", 120), ("100× speed", 130)] {
        page.find("combobox", "Speed").choose(speed).await;
        page.run(&format!("{HOLD_WRITES} {WATCH}"), vec![]).await;
        page.action("Pay Bob 10").click().await;
        page.button("Play").click().await;
        wait_until_bob_is_drawn_with(page, balance).await;
        page.pause().await;
        assert_eq!(page.run("watcher.disconnect(); return untrue", vec![]).await, json!([]));
        expect_status(page, "Still saving").await;

        page.run("release()", vec![]).await;
        expect_status(page, "Saved").await;
        finish_writing(page).await;
    }
}

/// The journal keeps what it has flushed, and the failure shows although no further write follows.
pub(crate) async fn a_failed_journal_is_reported_and_keeps_what_was_drawn(page: &Page) {
    const ABORT: &str = "
        const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (value, key) {
          const request = put.call(this, value, key);
          if (this.name === 'journal' && key === 0) {
            this.transaction.commit = () => {};
            this.transaction.abort();
          }
          return request;
        };
        raftbank.act('Alice: transfer Bob 1')";
    open_quiet_bank(page).await;
    page.run("raftbank.act('Alice: transfer Bob 7')", vec![]).await;
    finish_writing(page).await;
    page.run(ABORT, vec![]).await;
    expect_status(page, "At risk").await;
    let journal = page.run("return raftbankJournal.read(0).then(JSON.stringify)", vec![]).await;
    assert!(journal.as_str().is_some_and(|text| text.contains(r#"amount\":7"#)), "{journal}");

    page.button("Play").click().await;
    wait_until_bob_is_drawn_with(page, 108).await;
    open_list(page).await;
    page.sidebar().shows("A browser crash can lose your newest payments").await;
}
