//! The vertical layout of the space-time diagram. Each server and client has a lane, and network
//! faults get rows of their own.

use super::Diagram;
use crate::features::workspace::faults::FaultKind;

/// Margins in pixels above and below the lanes.
pub(crate) const TOP: f64 = 24.0;
pub(crate) const BOTTOM: f64 = 8.0;

/// Heights in pixels of a server's and a client's row, before scaling to fit the pane.
const SERVER: f64 = 40.0;
const CLIENT: f64 = 32.0;

/// Height of a fault's row, which is not scaled because it must hold the fault's name.
const FAULT: f64 = 14.0;

/// Least space above and below a client's line. The labels of its requests are above it.
const CLIENT_MIN: (f64, f64) = (19.0, 4.0);

/// The y coordinates of the lanes and fault rows, with the state needed to draw between them.
#[derive(Default)]
pub(crate) struct Rows {
    pub lanes: Vec<f64>,
    /// The rows for partitions and cut links, and for slow links, if there are such faults.
    pub cut: Option<f64>,
    pub slow: Option<f64>,
    /// Vertical scale factor of the rows.
    pub factor: f64,
    /// The x coordinate of the run's end, beyond which no message is drawn.
    pub now: f64,
    /// Whether the selected messages are evidence of a violation.
    pub accuses: bool,
    pub bottom: f64,
}

impl Rows {
    /// Lays out the rows to fill `height`, within limits that keep them legible.
    pub(crate) fn of(diagram: &Diagram, height: f64) -> Self {
        let shows = |kind: FaultKind| diagram.faults.kinds().any(|shown| shown == kind);
        let (has_cut, is_slow) = (shows(FaultKind::Cut), shows(FaultKind::Slow));
        let servers = diagram.lanes.iter().filter(|lane| !lane.is_client).count();
        let of_servers = servers as f64 * SERVER;
        let clients = (diagram.lanes.len() - servers) as f64;

        // Scale all lanes by one factor. A client's lane has a least height, which the servers'
        // lanes make up for.
        let room = height - TOP - BOTTOM - f64::from(u8::from(has_cut) + u8::from(is_slow)) * FAULT;
        let client_min = CLIENT_MIN.0 + CLIENT_MIN.1;
        let even = room / (of_servers + clients * CLIENT).max(1.0);
        let factor = even.min((room - clients * client_min) / of_servers.max(1.0)).clamp(0.55, 3.4);
        let (server, client) = (SERVER * factor, (CLIENT * factor).max(client_min));

        // Stack the rows from the top. `next` adds one, and returns the y coordinate of its line.
        let mut rows = Self { factor, accuses: diagram.accuses, ..Self::default() };
        let mut y = TOP;
        let mut next = |height: f64, above: f64| {
            y += height;
            y - height + above
        };
        for (index, lane) in diagram.lanes.iter().enumerate() {
            rows.lanes.push(if lane.is_client {
                next(client, (client / 2.0).max(CLIENT_MIN.0))
            } else {
                next(server, server / 2.0)
            });
            if has_cut && index + 1 == diagram.above_cut {
                rows.cut = Some(next(FAULT, FAULT / 2.0));
            }
            if is_slow && index + 1 == servers {
                rows.slow = Some(next(FAULT, FAULT / 2.0));
            }
        }
        rows.bottom = y;
        rows
    }
}
