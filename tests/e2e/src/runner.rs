//! End-to-end test runner: drives the built page in a real browser.
//!
//! `cargo test --workspace --test e2e -- chromium::NAME` runs a test in a browser with a fresh
//! profile. A few tests also exist as `firefox::` and `webkit::`. They use the page built by
//! `cargo xtask test --only build`, or the folder in `RAFTBANK_PAGE`, or the `serve` command of the
//! binary in `RAFTBANK_PROGRAM`.
//!
//! Elements are found by role and accessible name, so a test reads like instructions for a user:
//!
//! ```text
//! page.text_field("Amount").fill("4").await;
//! page.button("Pay Bob 4").click().await;
//! ```
//!
//! A failing test prints the page's text and console errors, and saves a screenshot in
//! `target/e2e`. A test also fails if the page logged an error on the console.
//!
//! To add a test, write an `async fn` in its topic's file under `tests/`, and list it in
//! `tests/mod.rs`.

// Timeouts use the wall clock. No simulation depends on it.
#![allow(clippy::disallowed_types)]

mod program;
mod tests;

use e2e::{Browser, Driver, Page, WAIT_TIMEOUT, repository};
use libtest_mimic::{Arguments, Failed, Trial};
use program::Program;
use raftbank_host::{Server, Site};
use std::env;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;
use tests::{FOR_EVERY_BROWSER, OVER_PLAIN_HTTP, TESTS, Test};
use tokio::runtime::Runtime;

/// Ends a test whose browser hangs. Each wait has its own timeout, so this one leaves a long test
/// enough time on a busy machine.
const TEST_TIMEOUT: Duration = Duration::from_secs(480);

fn main() -> ExitCode {
    let mut arguments = Arguments::from_args();
    // A browser can keep two cores busy, but tests wait so often that two cores are enough for two.
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    arguments.test_threads.get_or_insert((cores / 2).clamp(2, 4).min(cores));
    let mut trials = Vec::new();
    for test in TESTS {
        let everywhere = FOR_EVERY_BROWSER.contains(&test.name);
        for (prefix, browser, applies) in [
            ("chromium", Browser::Chromium, true),
            ("firefox", Browser::Firefox, everywhere || OVER_PLAIN_HTTP.contains(&test.name)),
            ("webkit", Browser::WebKit, everywhere),
        ] {
            let name = format!("{prefix}::{}", test.name);
            trials.extend(applies.then(|| Trial::test(name, move || run(browser, test))));
        }
    }
    let conclusion = libtest_mimic::run(&arguments, trials);
    // A filter that matches nothing must not pass.
    if conclusion.num_passed > 0 || arguments.list {
        conclusion.exit_code()
    } else {
        ExitCode::FAILURE
    }
}

fn built_page() -> PathBuf {
    let folder =
        repository().join(env::var_os("RAFTBANK_PAGE").unwrap_or("target/xtask/dist".into()));
    assert!(
        folder.is_dir(),
        "{} is missing: run `cargo xtask test --only build`",
        folder.display()
    );
    folder
}

/// Runs a test in its own browser, and closes the browser even if the test panics.
fn run(browser: Browser, test: &Test) -> Result<(), Failed> {
    let server = Server::local(Site::folder(built_page()))?;
    let program = env::var_os("RAFTBANK_PROGRAM").map(Program::serve).transpose()?;
    let address = program.as_ref().map_or(server.address(), |program| &program.address);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let driver = Driver::start(browser);
    let page = run_for(&runtime, TEST_TIMEOUT, Page::open(&driver, address, test.frames()))
        .ok_or("the browser did not open the page")?;
    let result = catch_unwind(AssertUnwindSafe(|| {
        let errors = run_for(&runtime, TEST_TIMEOUT, async {
            (test.run)(&page).await;
            page.console_errors().await
        });
        let errors = errors.expect("the test timed out");
        assert!(errors.is_empty(), "the page logged errors: {}", errors.join("; "));
    }));
    if result.is_err() {
        run_for(&runtime, WAIT_TIMEOUT, page.report(test.name));
        run_for(&runtime, WAIT_TIMEOUT, page.save_screenshot(test.name));
    }
    run_for(&runtime, WAIT_TIMEOUT, page.close());
    result.map_err(|panic| resume_unwind(panic))
}

/// Runs a future, and gives up after `limit`. A driver waits for a hung browser forever.
fn run_for<T>(runtime: &Runtime, limit: Duration, future: impl Future<Output = T>) -> Option<T> {
    runtime.block_on(async { tokio::time::timeout(limit, future).await.ok() })
}
