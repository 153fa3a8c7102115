//! End-to-end test runner: drives the built page in a real browser.
//!
//! `cargo test --test e2e -- chromium::NAME` runs a test in a new tab with empty
//! storage. A few tests also exist as `firefox::` and `webkit::`. These variables choose the page and
//! the tests:
//!
//! | variable | meaning |
//! |---|---|
//! | `RAFTBANK_PAGE` | the page's folder, instead of that of `cargo xtask test --only build` |
//! | `RAFTBANK_PROGRAM` | a `raftbank` whose `serve` command serves the page |
//! | `RAFTBANK_ADDRESS` | the address of a server that is running already |
//! | `RAFTBANK_OLD_PAGE` | the folder of release 0.4.0's page, for the tests of an update |
//! | `RAFTBANK_SUITE=mission` | only the tests that are marked `Mission` |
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
mod session;
mod tests;

use e2e::{Browser, WAIT_TIMEOUT, repository, serve, target_folder};
use libtest_mimic::{Arguments, Failed, Trial};
use program::Program;
use session::{Session, TEST_TIMEOUT};
use std::collections::BTreeSet;
use std::env;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::mpsc::channel;
use std::time::Instant;
use tests::{Mark, TESTS, Test};

fn main() -> ExitCode {
    let mut arguments = Arguments::from_args();
    // A browser can keep two cores busy, but tests wait so often that two cores are enough for two.
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    arguments.test_threads.get_or_insert((cores / 2).clamp(2, 4).min(cores));

    // Each test becomes one trial for every browser that it runs in.
    let mut trials = Vec::new();
    let (time_sender, times) = channel();
    let is_mission = env::var("RAFTBANK_SUITE").is_ok_and(|suite| suite == "mission");
    for test in TESTS.iter().filter(|test| !is_mission || test.marks.contains(&Mark::Mission)) {
        for (prefix, browser, applies) in [
            ("chromium", Browser::Chromium, true),
            ("firefox", Browser::Firefox, is_mission || test.marks.contains(&Mark::Firefox)),
            ("webkit", Browser::WebKit, test.marks.contains(&Mark::WebKit)),
        ] {
            let name = format!("{prefix}::{}", test.name);
            let time_sender = time_sender.clone();
            let trial = Trial::test(name, move || {
                let start = Instant::now();
                run(browser, test)?;
                Ok(time_sender.send((start.elapsed(), prefix, test.name))?)
            });
            let trial = trial.with_ignored_flag(test.marks.contains(&Mark::OldRelease));
            trials.extend(applies.then_some(trial));
        }
    }
    let conclusion = libtest_mimic::run(&arguments, trials);
    Session::close_idle();

    // The longest tests are printed last, where a terminal still shows them.
    for (time, prefix, name) in BTreeSet::from_iter(times.try_iter()) {
        println!("{:>7.1} s  {prefix}::{name}", time.as_secs_f64());
    }
    // A filter that matches nothing must not pass.
    if conclusion.num_passed > 0 || arguments.list {
        conclusion.exit_code()
    } else {
        ExitCode::FAILURE
    }
}

/// Returns the folder of the page under test, which must have been built.
fn built_page() -> PathBuf {
    let folder = match env::var_os("RAFTBANK_PAGE") {
        Some(folder) => repository().join(folder),
        None => target_folder().join("xtask").join("dist"),
    };
    assert!(
        folder.is_dir(),
        "{} is missing: run `cargo xtask test --only build`",
        folder.display()
    );
    folder
}

/// Runs a test in a new tab, and closes the browser if the test panics.
fn run(browser: Browser, test: &Test) -> Result<(), Failed> {
    // Serve the page. Either variable must outlive the test, because dropping it ends the server.
    let (server, program);
    let (address, is_new_origin) = if let Ok(address) = env::var("RAFTBANK_ADDRESS") {
        (address, false)
    } else if let Some(path) = env::var_os("RAFTBANK_PROGRAM") {
        program = Program::serve(path)?;
        (program.address.clone(), false)
    } else {
        server = serve(&built_page());
        (server.address().to_owned(), true)
    };
    let session = Session::open(browser, test.frames(), &address)
        .ok_or("the browser did not open the page")?;
    let page = &session.page;

    // A failure is caught, so that the page can still be reported and the browser closed.
    let result = catch_unwind(AssertUnwindSafe(|| {
        let errors = session.run_for(TEST_TIMEOUT, async {
            (test.run)(page).await;
            page.console_errors().await
        });
        let errors = errors.expect("the test timed out");
        assert!(errors.is_empty(), "the page logged errors: {}", errors.join("; "));
    }));
    if result.is_err() {
        session.run_for(WAIT_TIMEOUT, page.report(test.name));
        session.run_for(WAIT_TIMEOUT, page.save_screenshot(test.name));
    }

    // At the same origin, the next test would find this one's storage. WebKit starts quickly, and may
    // not load the side tools reliably when it is reused.
    if result.is_ok() && is_new_origin && browser != Browser::WebKit {
        session.release();
    } else {
        session.close();
    }
    result.map_err(|panic| resume_unwind(panic))
}
