//! Cargo's runner for WebAssembly tests and benchmarks: wasm-bindgen's, with a browser and its driver.

use super::prerequisites::provide_all;
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::files::{temporary_folder, write};
use crate::tools::Need;
use serde_json::{Value, json};
use std::env;

/// The variable that names the file with the browser's WebDriver capabilities.
const CAPABILITIES: &str = "WASM_BINDGEN_TEST_WEBDRIVER_JSON";

pub(super) fn run_in_browser(mut build_env: BuildEnv, arguments: &[String]) -> Result<()> {
    provide_all(&mut build_env, &[Need::AnyBrowser, Need::TestRunner], false)?;
    let mut runner = build_env.command("wasm-bindgen-test-runner");
    let browser = Browser::preferred()?;
    browser.pass_to(&mut runner)?;
    // The runner chooses its driver by these variables, and looks at Firefox's first.
    if browser == Browser::Firefox {
        runner.env("GECKODRIVER", env::var_os("GECKODRIVER").unwrap_or("geckodriver".into()));
    } else {
        runner.env_remove("GECKODRIVER");
    }
    // It reads neither CHROME nor FIREFOX, so the driver would look for a browser of its own.
    let folder = temporary_folder()?;
    if env::var_os(CAPABILITIES).is_none() {
        let file = folder.path().join("webdriver.json");
        write(&file, capabilities(browser)?.to_string().as_bytes())?;
        runner.env(CAPABILITIES, file);
    }
    run(runner.args(arguments))
}

/// Returns the capabilities in `webdriver.json`, with the path of the browser.
fn capabilities(browser: Browser) -> Result<Value> {
    let mut capabilities: Value =
        serde_json::from_str(include_str!("../../../tests/webdriver.json"))
            .expect("webdriver.json is JSON");
    let options =
        if browser == Browser::Firefox { "moz:firefoxOptions" } else { "goog:chromeOptions" };
    if let Some(program) = browser.program()? {
        capabilities[options]["binary"] = json!(program.to_string_lossy());
    }
    Ok(capabilities)
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use crate::bare_machine::{install_stand_in, on_bare_machine};

    /// Sets a variable on a machine that has both browsers, and expects its browser in `options`.
    fn assert_obeyed(variable: &str, options: &str) {
        on_bare_machine(&[(variable, "chosen")], || {
            for name in ["chromium", "chromedriver", "firefox"] {
                install_stand_in(name, "150.0");
            }
            let chosen = install_stand_in("chosen", "140.0");
            let capabilities = capabilities(Browser::preferred().unwrap()).unwrap();
            assert_eq!(capabilities[options]["binary"], json!(chosen));
        });
    }

    #[test]
    fn the_variable_chrome_chooses_the_browser() {
        assert_obeyed("CHROME", "goog:chromeOptions");
    }

    #[test]
    fn the_variable_firefox_chooses_the_browser() {
        assert_obeyed("FIREFOX", "moz:firefoxOptions");
    }
}
