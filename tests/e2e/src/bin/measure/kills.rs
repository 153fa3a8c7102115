//! Counts the payments that were shown as committed, and are gone after the browser is killed.
//!
//! Alice pays Bob 1 again and again, so Bob's balance counts the committed payments. The browser is
//! killed right after his card has been read. It then starts again with the same profile.

use crate::Bench;
use e2e::Page;
use std::time::Duration;

const KILLS: u64 = 10;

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

const SHOWN: &str = "return Number(document.querySelector('[data-client=Bob] .bal').textContent)";

pub fn measure(bench: &mut Bench) {
    for (speed, burst) in [("1× speed", 1), ("100× speed", 8)] {
        let (mut shown, mut lost) = (0, 0);
        bench.in_new_browser(async |page| {
            for kill in 0..KILLS {
                let after = Duration::from_millis(2000 + 137 * kill);
                let (before, recovered) =
                    kill_once(page, bench.server.address(), (speed, burst), after).await;
                shown += before - OPENING;
                lost += before.saturating_sub(recovered);
            }
        });
        let label = format!("lost in {KILLS} kills at {speed}, of {shown} shown as committed");
        bench.record(label, lost as f64, "payments", None);
    }
}

/// Returns Bob's balance as it was shown, and as it is recovered.
async fn kill_once(
    page: &Page,
    address: &str,
    (speed, burst): (&str, u32),
    after: Duration,
) -> (u64, u64) {
    let profile = tempfile::tempdir().expect("there is a folder for temporary files");
    let killed = page.open_in(profile.path()).await;
    killed.go(address).await;
    killed.state().await;
    killed.run(NEW_BANK, vec![OPENING.into()]).await;
    killed.find("combobox", "Speed").choose(speed).await;
    killed.button("Play").click().await;
    killed.run(PAY, vec![burst.into()]).await;
    tokio::time::sleep(after).await;
    let shown = killed.run(SHOWN, vec![]).await.as_u64().expect("Bob's card has a balance");
    killed.kill().await;

    let reopened = page.open_in(profile.path()).await;
    reopened.add_init_script("localStorage.setItem('raftbank-speed', '1/1000')").await;
    reopened.go(address).await;
    reopened.state().await;
    reopened.run(SETTLE, vec![]).await;
    reopened.assert_no_violations().await;
    let recovered = reopened.balance("Bob").await.expect("a server starts");
    reopened.close().await;
    (shown, recovered.max(OPENING))
}
