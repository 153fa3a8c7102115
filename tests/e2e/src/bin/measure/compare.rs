//! Benchmarks Compare, which replays a run under Bitcoin's rule, and the race, which counts how
//! often a double-spend attack succeeds.
//!
//! A run has a request a second, and is made in the page before Compare is opened. Its time lasts
//! from the press until both sides are drawn. The time of the attacks lasts from the press until
//! the page has all 1,000, and includes starting the worker.

use crate::{Bench, Limit, frame_rate, percentile, run_long_script};
use e2e::Page;
use serde_json::json;

const ROUNDS: usize = 3;

/// Script that presses the button with one text, and returns the seconds until the page has another.
const PRESS: &str = "
    const [button, result] = arguments;
    const start = performance.now();
    [...document.querySelectorAll('button')].find((it) => it.textContent === button).click();
    while (!document.body.textContent.includes(result)) await new Promise(requestAnimationFrame);
    return (performance.now() - start) / 1000";

/// Script that starts another count whenever one ends, which it does before the frames are measured.
const KEEP_COUNTING: &str = "
    const buttons = () => [...document.querySelectorAll('button')];
    setInterval(() => buttons().find((button) => button.textContent === 'Run 1,000 attacks')?.click(), 20);";

pub(crate) fn measure(bench: &mut Bench) {
    let [short, long] = [10, 100].map(|minutes| median(|| open_seconds(bench, minutes)));
    bench.record("Compare, opening a run of 10 minutes", short, "s", Some(Limit::Peer));
    bench.record("       of 100 minutes, with progress", long, "s", None);
    bench.record("       100 minutes against 10", long / short, "×", None);

    for options in ["race=30&confirmations=5", "race=45&confirmations=10"] {
        let seconds = median(|| {
            in_race(bench, options, async |page| {
                press(page, "Run 1,000 attacks", " of 1,000").await
            })
        });
        bench.record(format!("1,000 attacks, {options}"), seconds, "s", Some(Limit::Peer));
    }

    // Measure the frame rate twice: while one attack plays, and while a worker counts others too.
    let [watching, counting] = in_race(bench, "race=45&confirmations=10", async |page| {
        let watching = frame_rate::intervals(page).await;
        page.run(KEEP_COUNTING, vec![]).await;
        page.button("Watch another").click().await;
        let counting = frame_rate::intervals(page).await;
        page.button("Cancel").appears().await;
        [watching, counting]
    });
    frame_rate::record(bench, "while an attack plays", &watching);
    frame_rate::record(bench, "while attacks are counted too", &counting);
}

/// Makes a run of this many virtual minutes, and returns the seconds that Compare takes to open it.
fn open_seconds(bench: &Bench, minutes: u64) -> f64 {
    bench.in_new_browser(async |page| {
        page.go(&bench.address).await;
        page.state().await;
        page.pause().await;
        page.run("raftbank.act('load 1/s')", vec![]).await;
        for _ in 0..minutes {
            page.run("return raftbank.run(60000).then(() => null)", vec![]).await;
        }
        page.button("Compare").click().await;
        press(page, "Your own run", "Under Raft: ").await
    })
}

/// Runs `work` in a new browser that shows the race with these options of its address.
fn in_race<T>(bench: &Bench, options: &str, work: impl AsyncFnOnce(&Page) -> T) -> T {
    bench.in_new_browser(async |page| {
        page.go(&format!("{}#{options}", bench.address)).await;
        page.button("Run 1,000 attacks").appears().await;
        work(page).await
    })
}

async fn press(page: &Page, button: &str, result: &str) -> f64 {
    let seconds = run_long_script(page, PRESS, vec![json!(button), json!(result)]).await;
    seconds.as_f64().expect("the script returns a number")
}

fn median(measure: impl Fn() -> f64) -> f64 {
    percentile((0..ROUNDS).map(|_| measure()).collect(), 0.5)
}
