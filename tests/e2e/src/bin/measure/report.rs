//! The figures of the benchmarks, their limits, and the table that shows them.

use crate::percentile;
use std::fmt;

/// The factor by which a time may exceed the peer's. Two runs of one build differ by less.
const PEER_FACTOR: f64 = 1.25;

/// One result of a benchmark.
#[derive(Clone)]
pub(crate) struct Measurement {
    pub label: String,
    pub value: f64,
    pub unit: &'static str,
    pub limit: Option<Limit>,
}

/// The highest acceptable value of a figure.
#[derive(Clone, Copy)]
pub(crate) enum Limit {
    /// The limit of a figure that does not depend on the machine's speed.
    AtMost(f64),
    /// The limit of a time: [`PEER_FACTOR`] times the peer's, on the same machine.
    Peer,
}

/// A figure of this build, and the same figure of the peer.
pub(crate) struct Row {
    own: Measurement,
    peer: Option<f64>,
}

impl Row {
    /// Returns the median of each figure. Every round has the same figures, in the same order.
    pub(crate) fn medians(
        own_rounds: &[Vec<Measurement>],
        peer_rounds: &[Vec<Measurement>],
    ) -> Vec<Self> {
        let row = |(position, figure): (usize, &Measurement)| {
            let median = |rounds: &[Vec<Measurement>]| {
                percentile(rounds.iter().map(|round| round[position].value).collect(), 0.5)
            };
            Self {
                own: Measurement { value: median(own_rounds), ..figure.clone() },
                peer: (!peer_rounds.is_empty()).then(|| median(peer_rounds)),
            }
        };
        own_rounds[0].iter().enumerate().map(row).collect()
    }

    pub(crate) fn heading() -> String {
        columns(["all figures", "measured", "the peer", "ratio", "limit"])
    }

    /// Returns the limit, and says if the figure is over it.
    fn verdict(&self) -> String {
        let Measurement { value, unit, limit, .. } = self.own;
        let (text, highest) = match (limit, self.peer) {
            (None, _) => return String::new(),
            (Some(Limit::Peer), None) => return "cannot tell without a peer".to_owned(),
            (Some(Limit::Peer), Some(peer)) => (format!("ratio {PEER_FACTOR}"), peer * PEER_FACTOR),
            (Some(Limit::AtMost(highest)), _) => (format!("{highest} {unit}"), highest),
        };
        if value.is_finite() && value <= highest { text } else { format!("{text}  OVER") }
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Measurement { label, value, unit, .. } = &self.own;
        let with_unit = |value: f64| format!("{value:.1} {unit}");
        let peer = self.peer.map(with_unit).unwrap_or_default();
        let ratio = self.peer.map(|peer| value / peer).filter(|ratio| ratio.is_finite());
        let ratio = ratio.map(|ratio| format!("{ratio:.2}")).unwrap_or_default();
        f.write_str(&columns([label, &with_unit(*value), &peer, &ratio, &self.verdict()]))
    }
}

fn columns([label, own, peer, ratio, limit]: [&str; 5]) -> String {
    format!("{label:<72} {own:>12} {peer:>12} {ratio:>6}  {limit}")
}
