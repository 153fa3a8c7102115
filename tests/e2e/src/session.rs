//! A running browser, which a test that has passed leaves to a later one.
//!
//! Starting a browser costs more than many tests do. A test needs only a new tab and new storage,
//! which it gets from a new origin ([`e2e::serve`]).

use e2e::{Browser, Driver, Frames, Page, WAIT_TIMEOUT};
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use tokio::runtime::{Builder, Runtime};

/// Ends a test whose browser hangs. Each wait has its own timeout, so this one leaves a long test
/// enough time on a busy machine.
pub(crate) const TEST_TIMEOUT: Duration = Duration::from_secs(480);

/// The browsers that show a blank tab, and wait for a test.
static IDLE: Mutex<Vec<Session>> = Mutex::new(Vec::new());

/// A browser with its driver.
pub(crate) struct Session {
    pub page: Page,
    frames: Frames,
    driver: Driver,
    /// The connection to the driver works only in the runtime that has opened it.
    runtime: Runtime,
}

impl Session {
    /// Opens an address in an idle browser, or else in a new one. Returns `None` if that hangs.
    pub(crate) fn open(browser: Browser, frames: Frames, address: &str) -> Option<Self> {
        let fits = |other: &mut Self| other.driver.browser() == browser && other.frames == frames;
        let reused = idle().extract_if(.., fits).next();
        if let Some(mut session) = reused {
            run_for(&session.runtime, TEST_TIMEOUT, session.page.visit(browser, address, frames))?;
            return Some(session);
        }
        let runtime = Builder::new_current_thread().enable_all().build().expect("Tokio starts");
        let driver = Driver::start(browser);
        let page = run_for(&runtime, TEST_TIMEOUT, Page::open(&driver, address, frames))?;
        Some(Self { page, frames, driver, runtime })
    }

    /// Runs a future, and gives up after `limit`.
    pub(crate) fn run_for<T>(&self, limit: Duration, future: impl Future<Output = T>) -> Option<T> {
        run_for(&self.runtime, limit, future)
    }

    /// Leaves the browser to a later test, unless its tabs cannot be closed.
    pub(crate) fn release(self) {
        match self.run_for(WAIT_TIMEOUT, self.page.close_tabs()) {
            Some(Ok(())) => idle().push(self),
            Some(Err(_)) | None => self.close(),
        }
    }

    pub(crate) fn close(self) {
        run_for(&self.runtime, WAIT_TIMEOUT, self.page.close());
    }

    pub(crate) fn close_idle() {
        idle().drain(..).for_each(Self::close);
    }
}

fn idle() -> MutexGuard<'static, Vec<Session>> {
    IDLE.lock().expect("no thread panics with the lock")
}

/// Gives up on a future after `limit`, because a driver waits for a hung browser forever.
fn run_for<T>(runtime: &Runtime, limit: Duration, future: impl Future<Output = T>) -> Option<T> {
    runtime.block_on(async { tokio::time::timeout(limit, future).await.ok() })
}
