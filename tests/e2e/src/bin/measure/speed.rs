//! Measures simulation speed: virtual time per real second for the default bank, at 20 requests a
//! second and the top speed setting.
//!
//! This build alternates with the one given by `--peer`, each in a fresh browser. The median is
//! reported.

use crate::{Bench, percentile};
use raftbank_host::Server;

const ROUNDS: usize = 3;

/// Script that returns the speed. It skips the first seconds, while the browser is still optimising
/// the code.
const PROBE: &str = "
    const after = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
      .then(() => [raftbank.state().now_ms, performance.now()]);
    raftbank.act('load 20/s');
    return after(3000).then((from) => after(6000).then((to) => (to[0] - from[0]) / (to[1] - from[1])));";

pub fn measure(bench: &mut Bench, peer: Option<&Server>) {
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        ours.push(speed(bench, &bench.server));
        theirs.extend(peer.map(|peer| speed(bench, peer)));
    }
    let (ours, theirs) = (percentile(ours, 0.5), percentile(theirs, 0.5));
    bench.record("speed at 20 requests a second, against real time", ours, "×", None);
    if peer.is_some() {
        bench.record("       the peer", theirs, "×", None);
        bench.record("       against the peer", ours / theirs, "×", None);
    }
}

fn speed(bench: &Bench, server: &Server) -> f64 {
    bench.in_new_browser(async |page| {
        page.go(server.address()).await;
        page.find("combobox", "Speed").choose("100× speed").await;
        page.run(PROBE, vec![]).await.as_f64().expect("the probe returns a number")
    })
}
