//! A client that keeps writing to one server while it leads, and records what succeeded.
//!
//! Each successful write proves that the cluster could commit at that time, which bounds the
//! outages that a report may claim.

use crate::node::Node;
use crate::product::Driver;
use crate::truth::{Interval, now_us};
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

const WRITE_INTERVAL: Duration = Duration::from_millis(150);

/// A handle whose drop ends the client's thread.
pub(crate) struct Probe {
    _stop: Sender<()>,
}

impl Probe {
    pub(crate) fn start(driver: Arc<dyn Driver>, node: Node, writes: Sender<Interval>) -> Self {
        let (_stop, stopped) = mpsc::channel();
        thread::spawn(move || {
            while stopped.recv_timeout(WRITE_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                let is_leader = driver.status(&node).is_some_and(|status| status.is_leader);
                let sent = now_us();
                if is_leader && driver.write(&node, sent).is_some() {
                    // The recording may have ended meanwhile.
                    _ = writes.send(sent..now_us());
                }
            }
        });
        Self { _stop }
    }
}
