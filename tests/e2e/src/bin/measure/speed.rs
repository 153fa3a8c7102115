//! Measures simulation speed: virtual time per real second for the default bank, at 20 requests a
//! second and the top speed setting, and then in `raftbank.run` while paused.

use crate::Bench;

/// Script that returns the speed. It skips the first seconds, while the browser is still optimising
/// the code.
const PROBE: &str = "
    const after = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
      .then(() => [raftbank.state().now_ms, performance.now()]);
    raftbank.act('load 20/s');
    return after(3000).then((from) => after(6000).then((to) => (to[0] - from[0]) / (to[1] - from[1])));";

/// Script that returns the speed of `raftbank.run`.
const RUN_PROBE: &str = "
    const [start, span] = [performance.now(), 90000];
    return raftbank.run(span).then(() => span / (performance.now() - start));";

pub(crate) fn measure(bench: &mut Bench) {
    let speeds = bench.in_new_browser(async |page| {
        page.go(&bench.address).await;
        page.find("combobox", "Speed").choose("100× speed").await;
        let playback = page.run(PROBE, vec![]).await;
        page.pause().await;
        [("top speed", playback), ("raftbank.run", page.run(RUN_PROBE, vec![]).await)]
    });
    for (label, speed) in speeds {
        let speed = speed.as_f64().expect("a probe returns a number");
        bench.record(
            format!("{label} at 20 requests a second, against real time"),
            speed,
            "×",
            None,
        );
    }
}
