//! Cargo's runner for WebAssembly tests and benchmarks: wasm-bindgen's, with a browser and its driver.

use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::tools::{Need, provide_all};
use std::env;

pub fn run_in_browser(mut build_env: BuildEnv, arguments: &[String]) -> Result<()> {
    provide_all(&mut build_env, &[Need::AnyBrowser, Need::TestRunner], false)?;
    let mut runner = build_env.command("wasm-bindgen-test-runner");
    let browser = Browser::preferred()?;
    browser.pass_to(&mut runner)?;
    // The runner chooses its browser by the driver's variable.
    if browser == Browser::Firefox {
        runner.env("GECKODRIVER", env::var_os("GECKODRIVER").unwrap_or("geckodriver".into()));
    }
    run(runner.args(arguments))
}
