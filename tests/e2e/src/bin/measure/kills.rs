//! Counts the payments that were shown as committed, and are gone after the browser is killed.
//!
//! Alice pays Bob 1 again and again, so Bob's balance counts the committed payments. The browser is
//! killed as soon as his card has changed. It then starts again with the same profile.
//!
//! In the last series the page also moves from one of three banks to the next, several times a
//! second. Each bank's highest balance is noted, and each is opened after the kill.

use crate::{Bench, Limit};
use e2e::Page;
use serde_json::Value;
use std::path::Path;
use std::time::Duration;

/// The number of kills in each series.
const KILLS: u64 = 12;

/// Bob's opening balance.
const OPENING: u64 = 1_000_000;

/// Script that gives the clients this opening balance.
const NEW_BANK: &str = "
    const { version, config, seed } = raftbank.export();
    const run = { version, config: { ...config, opening_balance: arguments[0] }, seed };
    return raftbank.load({ ...run, actions: [], steps: 0, until: 0 }).then(() => null)";

/// Script that submits this many payments every 100 ms.
const PAY: &str = "
    setInterval(() => {
      for (let count = 0; count < arguments[0]; count++) raftbank.act('Alice: transfer Bob 1');
    }, 100)";

/// Script that keeps Alice from repeating her unanswered requests, which would hide a loss, and lets
/// a new leader commit what the disks hold.
const SETTLE: &str = "
    for (const { id } of raftbank.state().servers) raftbank.act(`cut Alice -> ${id}`);
    return raftbank.run(5000).then(() => null)";

/// Script that adds two banks like the open one, and then keeps moving between the three. It notes
/// the balance on Bob's card in each, under the bank's seed. It needs `readCard`.
const SWITCH: &str = "return (async () => {
      for (const seed of [1, 2, 3]) {
        await raftbank.load({ ...raftbank.export(), seed, actions: [], steps: 0, until: 0 });
        raftbank.act('Alice: transfer Bob 1');
      }
      const ids = (await raftbank.banks()).map(({ id }) => id);
      window.shown = {};
      // During a switch, the card may be that of either bank.
      let seed = null;
      window.note = () => {
        if (seed !== null) shown[seed] = Math.max(shown[seed] ?? 0, readCard() || 0);
        return shown;
      };
      (async () => {
        for (let turn = 1; ; turn++) {
          seed = null;
          ({ seed } = await raftbank.openBank(ids[turn % ids.length]));
          await raftbank.run(1500);
          await new Promise((resolve) => setTimeout(resolve, 120));
          note();
        }
      })();
    })()";

/// Script that opens every bank, lets it settle, and returns Bob's highest balance for each seed.
const RECOVER_ALL: &str = "return (async () => {
      const recovered = {};
      const banks = (await raftbank.banks()).sort((one, other) => other.open - one.open);
      for (const { id } of banks) {
        const { seed, servers } = await raftbank.openBank(id);
        for (const { id } of servers) raftbank.act(`cut Alice -> ${id}`);
        const balances = (await raftbank.run(5000)).servers.map(({ balances }) => balances.Bob ?? 0);
        recovered[seed] = Math.max(recovered[seed] ?? 0, ...balances);
      }
      return recovered;
    })()";

/// Script that defines `readCard()`, which returns the balance on Bob's card.
const READ_CARD: &str = "window.readCard = () => {
      const card = document.querySelector('[data-client=Bob]').closest('.wallet');
      return Number(card.querySelector('b').textContent);
    }";

/// Script that returns the balance on Bob's card at the moment when it next changes.
const NEXT_SHOWN: &str = "return new Promise((resolve) => {
      const before = readCard();
      new MutationObserver(() => readCard() > before && resolve(readCard()))
        .observe(document.body, { subtree: true, childList: true, characterData: true });
    })";

pub(crate) fn measure(bench: &mut Bench) {
    // One bank, at three speeds. Each kill comes a little later, to meet another moment of a write.
    for (speed, burst) in [("1× speed", 1), ("10× speed", 8), ("100× speed", 8)] {
        let (mut shown, mut lost) = (0, 0);
        bench.in_new_browser(async |page| {
            for kill in 0..KILLS {
                let after = Duration::from_millis(2000 + 137 * kill);
                let (before, recovered) =
                    kill_once(page, &bench.address, (speed, burst), after).await;
                shown += before - OPENING;
                lost += before.saturating_sub(recovered);
            }
        });
        let label = format!("lost in {KILLS} kills at {speed}, of {shown} shown as committed");
        bench.record(label, lost as f64, "payments", Some(Limit::AtMost(0.0)));
    }

    // Three banks, between which the page is moving when it is killed.
    let (mut shown, mut lost) = (0, 0);
    bench.in_new_browser(async |page| {
        for kill in 0..KILLS {
            let after = Duration::from_millis(2000 + 137 * kill);
            for (before, recovered) in kill_while_switching(page, &bench.address, after).await {
                shown += before - OPENING;
                lost += before.saturating_sub(recovered);
            }
        }
    });
    let label = format!("lost in {KILLS} kills while switching, of {shown} shown as committed");
    bench.record(label, lost as f64, "payments", Some(Limit::AtMost(0.0)));
}

/// Returns Bob's balance in each bank, as it was shown and as it is recovered.
async fn kill_while_switching(page: &Page, address: &str, after: Duration) -> Vec<(u64, u64)> {
    let profile = tempfile::tempdir().expect("there is a folder for temporary files");
    let killed = open_new_bank(page, profile.path(), address, "1× speed").await;
    killed.run(SWITCH, vec![]).await;
    killed.run(PAY, vec![1.into()]).await;
    tokio::time::sleep(after).await;
    let shown = killed.run("return note()", vec![]).await;
    killed.kill().await;

    let reopened = reopen(page, profile.path(), address).await;
    let recovered = reopened.run(RECOVER_ALL, vec![]).await;
    reopened.close().await;
    let balance = |value: &Value| value.as_u64().unwrap_or(0).max(OPENING);
    let banks = shown.as_object().expect("each seed has a balance");
    banks.iter().map(|(seed, shown)| (balance(shown), balance(&recovered[seed]))).collect()
}

async fn open_new_bank(page: &Page, profile: &Path, address: &str, speed: &str) -> Page {
    let opened = page.open_in(profile).await;
    opened.go(address).await;
    opened.state().await;
    opened.run(READ_CARD, vec![]).await;
    opened.run(NEW_BANK, vec![OPENING.into()]).await;
    opened.find("combobox", "Speed").choose(speed).await;
    opened
}

/// Starts the browser again, so slowly that no client repeats a request before it is cut off.
async fn reopen(page: &Page, profile: &Path, address: &str) -> Page {
    let reopened = page.open_in(profile).await;
    reopened.add_init_script("localStorage.setItem('raftbank-speed', '1/1000')").await;
    reopened.go(address).await;
    reopened.state().await;
    reopened
}

/// Returns Bob's balance as it was shown, and as it is recovered.
async fn kill_once(
    page: &Page,
    address: &str,
    (speed, burst): (&str, u32),
    after: Duration,
) -> (u64, u64) {
    let profile = tempfile::tempdir().expect("there is a folder for temporary files");
    let killed = open_new_bank(page, profile.path(), address, speed).await;
    killed.button("Play").click().await;
    killed.run(PAY, vec![burst.into()]).await;
    tokio::time::sleep(after).await;
    let shown = killed.run(NEXT_SHOWN, vec![]).await.as_u64().expect("Bob's card has a balance");
    killed.kill().await;

    let reopened = reopen(page, profile.path(), address).await;
    reopened.run(SETTLE, vec![]).await;
    reopened.assert_no_violations().await;
    let recovered = reopened.balance("Bob").await.expect("a server starts");
    reopened.close().await;
    (shown, recovered.max(OPENING))
}
