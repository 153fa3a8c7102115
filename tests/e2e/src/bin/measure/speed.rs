//! Measures the top speed: virtual time per real second for the default bank, at 20 requests a second
//! and the highest speed setting.

use crate::Bench;

/// Script that returns the speed. It skips the first seconds, while the browser is still optimising
/// the code.
const PROBE: &str = "
    const after = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
      .then(() => [raftbank.state().now_ms, performance.now()]);
    raftbank.act('load 20/s');
    return after(3000).then((from) => after(6000).then((to) => (to[0] - from[0]) / (to[1] - from[1])));";

pub(crate) fn measure(bench: &mut Bench) {
    let speed = bench.in_new_browser(async |page| {
        page.go(&bench.address).await;
        page.find("combobox", "Speed").choose("100× speed").await;
        page.run(PROBE, vec![]).await.as_f64().expect("the probe returns a number")
    });
    bench.record("top speed at 20 requests a second, against real time", speed, "×", None);
}
