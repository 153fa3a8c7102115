//! The steps of `cargo xtask test` that run in a browser. The table in `steps.rs` describes each.

use super::{Context, newcomer};
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::{output_of, run_counting};
use crate::commands::dist::Release;
use crate::commands::programs;
use crate::commands::server::{Server, trunk_serve};
use crate::error::Result;
use crate::files::temporary_folder;
use crate::page::module::PAGE;
use crate::page::{self, Extent, side_tools};
use crate::system_packages::webkit_packages;
use crate::tools::{Need, WASM};
use std::process::Command;

/// The test that pays Bob from the diagram.
pub(super) const PAYMENT: &str = "a_payment_is_made_from_the_diagram";

/// The folder of the local page.
const LOCAL_PAGE: &str = "local";

pub(super) fn harness(context: &mut Context) -> Result<()> {
    programs::command(&context.build_env, "--test", "e2e").map(drop)
}

pub(super) fn local_page(Context { build_env, .. }: &mut Context) -> Result<()> {
    let folder = build_env.work(LOCAL_PAGE);
    page::build(build_env, page::LOCAL, Extent::BankOnly, &folder)
}

pub(super) fn mission(context: &mut Context) -> Result<()> {
    let browser = Browser::preferred()?;
    print_versions(&context.build_env, browser)?;
    let mut tests = e2e(context, browser, "")?;
    let page = context.result_of("page", context.build_env.work(LOCAL_PAGE));
    tests.env("RAFTBANK_PAGE", page).env("RAFTBANK_SUITE", "mission");
    run_counting(&mut tests, &mut context.test_counts)
}

/// Runs all of a browser's tests on the published page.
pub(super) fn published(context: &mut Context, browser: Browser) -> Result<()> {
    print_versions(&context.build_env, browser)?;
    run_counting(&mut e2e(context, browser, "")?, &mut context.test_counts)
}

pub(super) fn updates(context: &mut Context) -> Result<()> {
    let mut tests = e2e(context, Browser::Chromium, "")?;
    tests
        .arg("--ignored")
        .env("RAFTBANK_OLD_PAGE", context.result_of("old-release", newcomer::old_page()?));
    run_counting(&mut tests, &mut context.test_counts)
}

pub(super) fn wasm_tests(context: &mut Context) -> Result<()> {
    let mut cargo = context.build_env.cargo();
    // With the page's profile and features, the tests reuse its build.
    cargo.args(["test", "--target", WASM, "--profile", page::LOCAL, "--test", "web"]);
    cargo.args(["--package", "web", "--package", PAGE.program]).env_remove("RUSTFLAGS");
    // A slow test would otherwise be reported as one that was never found.
    cargo.env("WASM_BINDGEN_TEST_TIMEOUT", "300");
    // With the engine's own frames in it, a failure's message would be hard to find.
    cargo.env("RUST_BACKTRACE", "0");
    // The runner starts in another folder, where a relative path in CHROME would be wrong.
    Browser::preferred()?.pass_to(&mut cargo)?;
    run_counting(&mut cargo, &mut context.test_counts)
}

pub(super) fn trunk(context: &mut Context) -> Result<()> {
    let mut trunk = trunk_serve(&context.build_env)?;
    trunk.arg("--dist").arg(context.build_env.work("trunk"));
    let (server, address) = Server::start(&mut trunk)?;
    server.wait_for(side_tools::BUILT)?;
    for test in ["the_page_opens", PAYMENT, "logs_are_typed"] {
        run_at(context, Browser::Chromium, test, &address)?;
    }
    Ok(())
}

/// Tests the program in the archive of `cargo xtask dist`.
pub(super) fn program(context: &mut Context) -> Result<()> {
    let folder = temporary_folder()?;
    let program = Release::of(&context.build_env, None)?.unpack(folder.path())?;
    for test in [
        "the_bank_survives_a_reload",
        "help_leads_to_the_manual",
        "about_leads_to_the_licence_notices",
        "logs_are_taken_from_the_command_line",
        "a_tests_failure_is_drawn",
    ] {
        let mut tests = e2e(context, Browser::Chromium, test)?;
        tests.arg("--exact").env("RAFTBANK_PROGRAM", &program);
        run_counting(&mut tests, &mut context.test_counts)?;
    }
    Ok(())
}

/// Runs one end-to-end test on the page that is served at an address.
pub(super) fn run_at(
    context: &mut Context,
    browser: Browser,
    test: &str,
    address: &str,
) -> Result<()> {
    let mut tests = e2e(context, browser, test)?;
    run_counting(tests.arg("--exact").env("RAFTBANK_ADDRESS", address), &mut context.test_counts)
}

/// Returns the command for a browser's end-to-end tests whose names start with `name`.
fn e2e(context: &Context, browser: Browser, name: &str) -> Result<Command> {
    let need = match browser {
        Browser::Chromium => Need::Chromium,
        Browser::Firefox => Need::Firefox,
        Browser::WebKit => Need::WebKit,
    };
    let takes_any = context.needs.contains(&Need::AnyBrowser) && browser == Browser::preferred()?;
    assert!(takes_any || context.needs.contains(&need), "the step has not declared {need:?}");

    let mut tests = programs::command(&context.build_env, "--test", "e2e")?;
    tests.arg(format!("{}{name}", browser.prefix())).env("RAFTBANK_PAGE", context.published_page());
    // The tests would otherwise read axe-core from the packages that another step has installed.
    if !context.needs.contains(&Need::Npm) {
        tests.env("AXE", "undeclared Need::Npm");
    }
    browser.pass_to(&mut tests)?;
    Ok(tests)
}

/// Prints a browser's version, because a layout can depend on it.
fn print_versions(build_env: &BuildEnv, browser: Browser) -> Result<()> {
    // On Windows, Chrome would open a window instead.
    if cfg!(windows) {
        return Ok(());
    }
    let version = if browser == Browser::WebKit {
        // Its driver has no such flag.
        output_of(build_env.command("dpkg-query").arg("--show").args(webkit_packages(build_env)))
    } else {
        let program = browser.program()?;
        program.and_then(|program| output_of(build_env.command(program).arg("--version")))
    };
    println!("Browser: {}", version.as_deref().unwrap_or("its version is unknown"));
    Ok(())
}
