//! Measures the rate at which the browser shows frames.

use crate::{Bench, percentile};
use e2e::Page;

/// Script that returns the intervals between frames over three seconds.
const FRAMES: &str = "
    return (async () => {
      const times = [await new Promise(requestAnimationFrame)];
      while (times.at(-1) - times[0] < 3000) times.push(await new Promise(requestAnimationFrame));
      return times.slice(1).map((time, place) => time - times[place]);
    })()";

/// Returns the times between frames over three seconds, in milliseconds.
pub(crate) async fn intervals(page: &Page) -> Vec<f64> {
    serde_json::from_value(page.run(FRAMES, vec![]).await).expect("the script returns numbers")
}

/// Records the mean rate of these frames, and the 95th percentile of their intervals.
pub(crate) fn record(bench: &mut Bench, when: &str, intervals: &[f64]) {
    let rate = 1000.0 * intervals.len() as f64 / intervals.iter().sum::<f64>();
    bench.record(format!("frames a second {when}"), rate, "/s", None);
    let slow = percentile(intervals.to_vec(), 0.95);
    bench.record("       interval, 95th percentile", slow, "ms", None);
}
