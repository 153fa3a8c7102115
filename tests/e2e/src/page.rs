//! A browser session that shows the page: navigation, element lookup, scripts, waiting and failure
//! reports.

use crate::driver::{Browser, Driver};
use crate::locator::Locator;
use fantoccini::error::CmdError;
use fantoccini::wd::{Capabilities, WebDriverCompatibleCommand};
use fantoccini::{Client, ClientBuilder};
use http::Method;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use std::{env, fs};
use url::{ParseError, Url};

/// Timeout for every wait. It is generous, so that tests pass on a busy machine.
pub const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

/// Timeout for something that plays at the default speed.
const PLAYBACK_TIMEOUT: Duration = Duration::from_secs(90);

/// Interval between two checks of a condition.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Default window size, in CSS pixels.
const WINDOW: (u32, u32) = (1280, 900);

/// Maximum number of characters of the page's text in a failure report.
const REPORTED_TEXT_MAX: usize = 6000;

/// A host name that Chromium and Firefox are configured to resolve to loopback. Unlike `localhost`,
/// it is not a secure context.
const PLAIN_HOST: &str = "classroom.test";

/// Delays each animation frame, so that there are about ten a second.
const TEN_FRAMES_A_SECOND: &str = "{
    const request = requestAnimationFrame;
    const waiting = new Map();
    let [lastId, isScheduled] = [0, false];
    const frame = (at) => {
        isScheduled = false;
        for (const id of [...waiting.keys()]) {
            const callback = waiting.get(id);
            if (waiting.delete(id)) callback(at);
        }
    };
    window.requestAnimationFrame = (callback) => {
        if (!isScheduled) setTimeout(() => request(frame), 75);
        isScheduled = true;
        waiting.set(++lastId, callback);
        return lastId;
    };
    window.cancelAnimationFrame = (id) => waiting.delete(id);
}";

/// Returns a script that replaces the browser's random bytes by those of Park and Miller's generator.
fn fixed_random_numbers(seed: u32) -> String {
    const REPLACE: &str = "(state) => crypto.getRandomValues = (array) => {
        array.forEach((_, index) => (array[index] = state = (state * 48271) % 2147483647));
        return array;
    }";
    format!("({REPLACE})({seed});")
}

/// The rate at which a browser draws. Without a graphics card, each frame costs CPU time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Frames {
    Full,
    /// Ten a second, which the page can still keep real time with. WebKit ignores this.
    Few,
}

/// A WebDriver session with a browser that shows the page under test.
pub struct Page {
    client: Client,
    driver: String,
    address: String,
}

impl Page {
    /// Opens the page at this address in a new browser with a fresh profile.
    pub async fn open(driver: &Driver, address: &str, frames: Frames) -> Self {
        let capabilities = match driver.browser() {
            Browser::Chromium => capabilities(),
            Browser::Firefox => firefox_capabilities(frames),
            Browser::WebKit => Capabilities::new(),
        };
        let mut page = Self::start(driver.address(), address, capabilities).await;
        page.visit(driver.browser(), address, frames).await;
        page
    }

    /// Opens the page at this address in a blank tab. Firefox keeps the frame rate that it started with.
    pub async fn visit(&mut self, browser: Browser, address: &str, frames: Frames) {
        address.clone_into(&mut self.address);
        self.resize(WINDOW.0, WINDOW.1).await;

        // Scripts that run before the page's own need Chromium's DevTools protocol.
        if browser != Browser::Chromium {
            return self.go(address).await;
        }
        // Only a browser's first tab starts with the focus. In a page without it, the driver moves
        // the caret to the end of a field before it types.
        self.devtools("Page.bringToFront", json!({})).await;
        if frames == Frames::Few {
            self.add_init_script(TEN_FRAMES_A_SECOND).await;
        }
        // The first bank is the same in every run. Later loads and other tabs need random numbers
        // of their own.
        let fixed = self.add_init_script(&fixed_random_numbers(2)).await;
        self.go(address).await;
        self.remove_init_script(fixed).await;
    }

    /// Replaces all tabs by a blank one. Their history, sessionStorage, init scripts and emulated
    /// devices go with them.
    pub async fn close_tabs(&self) -> Result<(), CmdError> {
        let used = self.client.windows().await?;
        let blank = self.client.new_window(true).await?.handle;
        for tab in used {
            self.client.switch_to_window(tab).await?;
            self.client.close_window().await?;
        }
        self.client.switch_to_window(blank).await?;
        self.console_errors().await;
        Ok(())
    }

    /// Opens the same address in another Chromium, with this folder as its profile.
    pub async fn open_in(&self, profile: &Path) -> Self {
        let mut capabilities = capabilities();
        let arguments = capabilities["goog:chromeOptions"]["args"].as_array_mut();
        let folder = format!("--user-data-dir={}", profile.display());
        arguments.expect("webdriver.json has arguments").push(folder.into());
        let page = Self::start(&self.driver, &self.address, capabilities).await;
        page.resize(WINDOW.0, WINDOW.1).await;
        page.go(&self.address).await;
        page
    }

    async fn start(driver: &str, address: &str, capabilities: Capabilities) -> Self {
        let client = ClientBuilder::new(HttpConnector::new())
            .capabilities(capabilities)
            .connect(driver)
            .await
            .unwrap_or_else(|error| panic!("no browser session: {error}"));
        Self { client, driver: driver.to_owned(), address: address.to_owned() }
    }

    /// Returns the address that the page was opened at.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Returns an address of the page that is not a secure context, as on a classroom's network.
    /// The Web Locks and Clipboard APIs are missing there.
    pub fn plain_http_address(&self) -> String {
        self.address.replace("127.0.0.1", PLAIN_HOST)
    }

    /// Navigates to an address and waits until it has loaded.
    pub async fn go(&self, address: &str) {
        or_panic("going to an address", self.client.goto(address).await);
    }

    /// Loads an address from scratch. [`Page::go`] keeps the document if only the fragment differs.
    pub async fn go_afresh(&self, address: &str) {
        self.go("about:blank").await;
        self.go(address).await;
    }

    /// Reloads the page.
    pub async fn reload(&self) {
        or_panic("reloading", self.client.refresh().await);
    }

    /// Resizes the window, in CSS pixels.
    pub async fn resize(&self, width: u32, height: u32) {
        or_panic("resizing", self.client.set_window_size(width, height).await);
    }

    /// Locates an element by role and exact accessible name.
    pub fn find(&self, role: &str, name: &str) -> Locator<'_> {
        Locator::anywhere(self).find(role, name)
    }

    /// Locates an element of any role whose accessible name starts with `start`.
    pub fn named(&self, start: &str) -> Locator<'_> {
        Locator::anywhere(self).named(start)
    }

    /// Opens Learn, which a narrow screen has in its menu, and presses the card of a tool.
    pub async fn open_from_learn(&self, tool: &str) {
        self.button("More").appears().await;
        if self.button("Learn").exists().await {
            self.button("Learn").click().await;
        } else {
            self.open_from_menu("Learn").await;
        }
        self.region("Learn").named(tool).click().await;
    }

    /// Locates the sidebar.
    pub fn sidebar(&self) -> Locator<'_> {
        self.find("complementary", "Sidebar")
    }

    /// Locates the element with the role `main`.
    pub fn main(&self) -> Locator<'_> {
        Locator::anywhere(self).any("main")
    }

    /// Locates the element with the role `alert`.
    pub fn alert(&self) -> Locator<'_> {
        Locator::anywhere(self).any("alert")
    }

    /// Locates a landmark with the role `region`.
    pub fn region(&self, name: &str) -> Locator<'_> {
        self.find("region", name)
    }

    /// Locates an element with the role `group`.
    pub fn group(&self, name: &str) -> Locator<'_> {
        self.find("group", name)
    }

    /// Locates an element with the role `button`.
    pub fn button(&self, name: &str) -> Locator<'_> {
        self.find("button", name)
    }

    /// Locates an element with the role `textbox`.
    pub fn text_field(&self, name: &str) -> Locator<'_> {
        self.find("textbox", name)
    }

    /// Locates the open dialog.
    pub fn dialog(&self) -> Locator<'_> {
        Locator::anywhere(self).any("dialog")
    }

    /// Sends keys to the focused element.
    pub async fn type_keys(&self, keys: &str) {
        // Retry, because the focused element may be re-rendered before it receives the keys.
        self.wait_until(&format!("'{keys}' can be typed"), async || {
            let active = or_panic("finding the focus", self.client.active_element().await);
            active.send_keys(keys).await.is_ok()
        })
        .await;
    }

    /// Polls `condition` until it is true. Fails after [`WAIT_TIMEOUT`].
    pub async fn wait_until(&self, description: &str, condition: impl AsyncFn() -> bool) {
        self.wait_for(description, async || condition().await.then_some(())).await;
    }

    /// Polls until `poll` returns a value, and returns that value, because the state may have
    /// changed by a second query. Fails after [`WAIT_TIMEOUT`].
    pub async fn wait_for<T>(&self, description: &str, poll: impl AsyncFn() -> Option<T>) -> T {
        self.wait_at_most(WAIT_TIMEOUT, description, poll).await
    }

    /// Like [`Page::wait_until`], for something that takes many seconds at the default speed.
    pub async fn wait_patiently(&self, description: &str, condition: impl AsyncFn() -> bool) {
        let poll = async || condition().await.then_some(());
        self.wait_at_most(PLAYBACK_TIMEOUT, description, poll).await;
    }

    async fn wait_at_most<T>(
        &self,
        timeout: Duration,
        description: &str,
        poll: impl AsyncFn() -> Option<T>,
    ) -> T {
        let start = Instant::now();
        loop {
            if let Some(found) = poll().await {
                return found;
            }
            assert!(
                start.elapsed() < timeout,
                "timed out after {timeout:?} waiting until {description}"
            );
            self.sleep_between_polls().await;
        }
    }

    /// Sleeps for [`POLL_INTERVAL`].
    pub(crate) async fn sleep_between_polls(&self) {
        tokio::time::sleep(POLL_INTERVAL).await;
    }

    /// Runs `script` in the page as the body of a function with these `arguments`. Awaits a
    /// returned promise.
    pub async fn run(&self, script: &str, arguments: Vec<Value>) -> Value {
        or_panic("running a script", self.client.execute(script, arguments).await)
    }

    /// Drains and returns the errors logged on the console. Only Chromium reports them.
    pub async fn console_errors(&self) -> Vec<String> {
        let command = VendorCommand("se/log", json!({ "type": "browser" }));
        let entries = self.client.issue_cmd(command).await.unwrap_or_default();
        let entries = entries.as_array().cloned().unwrap_or_default();
        let errors = entries.iter().filter(|entry| entry["level"] == "SEVERE");
        let errors = errors.map(|entry| entry["message"].as_str().unwrap_or_default().to_owned());
        // The browser requests the icon by itself when a test visits a document other than the
        // page.
        errors.filter(|error| !error.contains("/favicon.ico ")).collect()
    }

    /// Prints the page's text and console errors. Must not panic, because the browser itself may
    /// have failed.
    pub async fn report(&self, test: &str) {
        println!("---- {test}: what the page showed");
        let text = match self.client.execute("return document.body.innerText", vec![]).await {
            Ok(text) => text.as_str().unwrap_or_default().chars().take(REPORTED_TEXT_MAX).collect(),
            Err(error) => format!("(unavailable: {error})"),
        };
        println!("{text}");
        for error in self.console_errors().await {
            println!("---- {test}: console error: {error}");
        }
    }

    /// Waits until the page has been laid out and drawn again, which takes three frames after a
    /// resize.
    pub async fn settle(&self) {
        let settle = "const frame = () => new Promise(requestAnimationFrame);
                      return frame().then(frame).then(frame).then(() => null)";
        self.run(settle, vec![]).await;
    }

    /// Returns a picture of the viewport, as PNG.
    pub async fn screenshot(&self) -> Vec<u8> {
        self.settle().await;
        self.client.screenshot().await.expect("the browser takes a screenshot")
    }

    /// Saves a screenshot in `target/e2e`, if the browser gives one.
    pub async fn save_screenshot(&self, test: &str) {
        let screenshot = crate::target_folder().join("e2e").join(format!("{test}.png"));
        if let Ok(image) = self.client.screenshot().await {
            let folder = screenshot.parent().expect("the path has a parent");
            match fs::create_dir_all(folder).and_then(|()| fs::write(&screenshot, image)) {
                Ok(()) => println!("---- {test}: screenshot saved to {}", screenshot.display()),
                Err(error) => println!("---- {test}: could not save the screenshot: {error}"),
            }
        }
    }

    /// Registers a script to run before the page's own on every later load. Returns a handle for
    /// [`Page::remove_init_script`].
    pub async fn add_init_script(&self, script: &str) -> Value {
        let source = json!({ "source": script });
        self.devtools("Page.addScriptToEvaluateOnNewDocument", source).await
    }

    /// Fixes the random numbers that the loaded page draws from now on, such as the seeds of a
    /// search and of a new bank.
    pub async fn fix_random_numbers(&self) {
        self.run(&fixed_random_numbers(1), vec![]).await;
    }

    /// Removes a script that [`Page::add_init_script`] registered.
    pub async fn remove_init_script(&self, handle: Value) {
        self.devtools("Page.removeScriptToEvaluateOnNewDocument", handle).await;
    }

    /// Sends a command of Chromium's DevTools protocol.
    pub async fn devtools(&self, command: &str, parameters: Value) -> Value {
        let command =
            VendorCommand("goog/cdp/execute", json!({ "cmd": command, "params": parameters }));
        or_panic("a DevTools command", self.client.issue_cmd(command).await)
    }

    /// Closes the browser.
    pub async fn close(self) {
        // Errors are ignored: the browser may have crashed.
        let _ = self.client.close().await;
    }

    /// Kills the browser at once, to simulate a power failure.
    pub async fn kill(self) {
        let process = self.client.capabilities().and_then(|fields| fields.get("goog:processID"));
        let process = process.expect("Chromium names its process").to_string();
        let killed = if cfg!(windows) {
            Command::new("taskkill").args(["/F", "/PID", &process]).status()
        } else {
            Command::new("kill").args(["-9", &process]).status()
        };
        assert!(killed.is_ok_and(|status| status.success()), "process {process} can be killed");
        self.close().await;
    }

    /// Returns the WebDriver client, for commands that have no helper here.
    pub fn client(&self) -> &Client {
        &self.client
    }
}

/// Returns the result of a WebDriver command, or fails the test.
fn or_panic<T>(description: &str, result: Result<T, CmdError>) -> T {
    result.unwrap_or_else(|error| panic!("{description} failed: {error}"))
}

/// Returns Chromium's capabilities: `webdriver.json`, which the wasm-bindgen tests also use, plus
/// console logging and the [`PLAIN_HOST`] mapping.
fn capabilities() -> Capabilities {
    let shared = include_str!("../../webdriver.json");
    let mut capabilities: Capabilities =
        serde_json::from_str(shared).expect("webdriver.json is an object");
    capabilities.insert("goog:loggingPrefs".to_owned(), json!({ "browser": "ALL" }));
    let arguments = capabilities["goog:chromeOptions"]["args"].as_array_mut();
    arguments
        .expect("webdriver.json has arguments")
        .push(format!("--host-resolver-rules=MAP {PLAIN_HOST} 127.0.0.1").into());
    if let Ok(chrome) = env::var("CHROME") {
        capabilities["goog:chromeOptions"]["binary"] = chrome.into();
    }
    capabilities
}

fn firefox_capabilities(frames: Frames) -> Capabilities {
    let mut prefs = json!({ "network.dns.localDomains": PLAIN_HOST });
    if frames == Frames::Few {
        prefs["layout.frame_rate"] = 10.into();
    }
    let mut options = json!({ "args": ["-headless"], "prefs": prefs });
    if let Ok(firefox) = env::var("FIREFOX") {
        options["binary"] = firefox.into();
    }
    Capabilities::from_iter([("moz:firefoxOptions".to_owned(), options)])
}

/// A chromedriver extension command: its path below the session, and its body.
#[derive(Debug)]
struct VendorCommand(&'static str, Value);

impl WebDriverCompatibleCommand for VendorCommand {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.0))
    }

    fn method_and_body(&self, _: &Url) -> (Method, Option<String>) {
        (Method::POST, Some(self.1.to_string()))
    }
}
