//! Checks that the tests leave no browser profiles on the disk.

use e2e::{Browser, Driver, Page};
use std::path::PathBuf;

pub async fn a_stopped_driver_leaves_no_profile(page: &Page) {
    let driver = Driver::start(Browser::Chromium);
    let other = Page::open(&driver, page.address(), e2e::Frames::Full).await;
    let capabilities = other.client().capabilities().expect("the session is open");
    let profile = capabilities["chrome"]["userDataDir"].as_str().map(PathBuf::from);
    let cache = profile.expect("Chromium names its profile").join("Default/Service Worker");
    page.wait_until("the profile is in use", async || cache.exists()).await;
    other.close().await;
    drop(driver);
    assert!(!cache.exists(), "{} is left", cache.display());
}
