//! Benchmarks Change Raft, the tool that searches an edited Raft for a run that loses a payment.
//!
//! Each suggested change is searched once, in a fresh browser. Its time lasts from the press on
//! *Skip* until the result is drawn, and includes starting the worker. The memory is that of the
//! module after the same search on the page's own thread, where it can be read.

use crate::{Bench, Limit, percentile};
use serde_json::json;

const MEMORY_LIMIT_MB: f64 = 200.0;

/// Script that starts the search, and returns its seconds and whether it found a failure.
const SEARCH: &str = "
    return (async () => {
      const start = performance.now();
      [...document.querySelectorAll('button')].find((button) => button.textContent === 'Skip').click();
      const headline = () => document.getElementById('change-headline').textContent;
      while (!/^(This Raft|No failure)/.test(headline())) await new Promise(requestAnimationFrame);
      return [(performance.now() - start) / 1000, headline().startsWith('This Raft')];
    })()";

/// Script that searches on the page's own thread, and returns the module's memory in MB.
const MEMORY: &str = "
    return (async () => {
      const tools = await raftbankTools.load();
      tools.searchChange(document.querySelector('textarea').value);
      return (await tools.default()).memory.buffer.byteLength / 1e6;
    })()";

pub(crate) fn measure(bench: &mut Bench) {
    // Read the titles of the suggested changes from the page.
    let address = format!("{}#change", bench.address);
    let titles = bench.in_new_browser(async |page| {
        page.go(&address).await;
        page.button("Search unchanged Raft").appears().await;
        page.run("return [...document.querySelectorAll('.starts button')].map((button) => button.textContent)", vec![]).await
    });

    // A search that finds nothing does all of its runs, so its memory is measured too.
    let (mut harmful, mut others, mut memory) = (Vec::new(), Vec::new(), Vec::new());
    for title in titles.as_array().into_iter().flatten().filter_map(|title| title.as_str()) {
        bench.in_new_browser(async |page| {
            page.go(&address).await;
            page.button(title).click().await;
            page.button("Skip").appears().await;
            let result = page.run(SEARCH, vec![]).await;
            let seconds = result[0].as_f64().expect("the script returns the time");
            if result[1] == json!(true) {
                harmful.push(seconds);
            } else {
                others.push(seconds);
                memory.extend(page.run(MEMORY, vec![]).await.as_f64());
            }
        });
    }
    let count = harmful.len();
    bench.record(
        format!("Change Raft, median of {count} harmful changes"),
        percentile(harmful.clone(), 0.5),
        "s",
        Some(Limit::Peer),
    );
    bench.record("       the slowest of them", percentile(harmful, 1.0), "s", Some(Limit::Peer));
    bench.record(
        "       the slowest search that finds nothing",
        percentile(others, 1.0),
        "s",
        Some(Limit::Peer),
    );
    bench.record(
        "       its memory",
        percentile(memory, 1.0),
        "MB",
        Some(Limit::AtMost(MEMORY_LIMIT_MB)),
    );
}
