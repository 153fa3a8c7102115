//! Checks that a test leaves nothing to the next one, and no browser profile on the disk.

use crate::built_page;
use e2e::{Browser, Driver, Frames, Page, serve};
use serde_json::json;
use std::path::PathBuf;

pub(crate) async fn a_stopped_driver_leaves_no_profile(page: &Page) {
    let driver = Driver::start(Browser::Chromium);
    let other = Page::open(&driver, page.address(), Frames::Full).await;
    let capabilities = other.client().capabilities().expect("the session is open");
    let profile = capabilities["chrome"]["userDataDir"].as_str().map(PathBuf::from);
    let cache = profile.expect("Chromium names its profile").join("Default/Service Worker");
    page.wait_until("the profile is in use", async || cache.exists()).await;
    other.close().await;
    drop(driver);
    assert!(!cache.exists(), "{} is left", cache.display());
}

pub(crate) async fn a_reused_browser_has_nothing_of_its_earlier_test(page: &Page) {
    const TRACES: &str = "return [
        localStorage.trace, sessionStorage.trace, window.trace, innerWidth < 500 || null,
    ].map((trace) => trace ?? null)";
    let driver = Driver::start(Browser::Chromium);
    let mut reused = Page::open(&driver, page.address(), Frames::Few).await;
    reused.run("localStorage.trace = sessionStorage.trace = 'left'", vec![]).await;
    reused.add_init_script("window.trace = 'left'").await;
    reused.set_viewport(390, 844).await;
    reused.reload().await;
    assert_eq!(reused.run(TRACES, vec![]).await, json!(["left", "left", "left", true]));
    reused.client().new_window(true).await.expect("another tab opens");

    reused.close_tabs().await.expect("the tabs can be closed");
    let server = serve(&built_page());
    reused.visit(Browser::Chromium, server.address(), Frames::Few).await;
    assert_eq!(reused.run(TRACES, vec![]).await, json!([null, null, null, null]));
    assert_eq!(reused.client().windows().await.expect("the browser answers").len(), 1);
    assert_eq!(reused.run("return document.hasFocus()", vec![]).await, true);
    reused.close().await;
}
