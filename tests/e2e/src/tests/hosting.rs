//! Tests of the published page: offline use, updates through the service worker, and the
//! Content-Security-Policy.

use e2e::{Page, serve};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// A new version is offered but not forced. The cached version then opens offline, with the saved
/// bank.
pub(crate) async fn the_page_opens_without_a_network(page: &Page) {
    let copy = copy_built_page();
    let folder = copy.path().to_owned();
    let server = serve(&folder);
    page.go(server.address()).await;
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 7).await;
    wait_until_cached(page, 1).await;

    set_version(&folder, "second");
    page.reload().await;
    page.sidebar().shows("new version").await;
    assert_eq!(version(page).await, json!(null), "the new version is not forced");
    page.leader().await;
    page.button("Load it").click().await;
    page.wait_until("the new version is shown", async || version(page).await == "second").await;
    page.leader_in_real_time().await;
    page.wait_until("the bank is there again", async || page.balance("Bob").await == Some(107))
        .await;
    wait_until_cached(page, 2).await;

    drop(server);
    page.reload().await;
    page.leader_in_real_time().await;
    assert_eq!(version(page).await, json!("second"));
    page.pay("Bob", "Carol", 5).await;
    assert_eq!(page.balance("Carol").await, Some(105));
    page.button("Learn").click().await;
    page.region("Learn").named("Take the tour").click().await;
    page.sidebar().shows("1. One server").await;
    // Discard the network errors, which are expected.
    page.console_errors().await;
}

pub(crate) async fn an_unreadable_cache_does_not_keep_the_page_from_opening(page: &Page) {
    let copy = copy_built_page();
    let worker = copy.path().join("worker.js");
    let source = fs::read_to_string(&worker).expect("the page has a service worker");
    let failure = r#"self.addEventListener("fetch", ({ request }) => {
        if (request.mode === "navigate") caches.open = () => Promise.reject(new Error("unreadable"));
    });"#;
    fs::write(&worker, format!("{failure}\n{source}")).expect("the file is writable");
    let server = serve(copy.path());
    page.go(server.address()).await;
    wait_until_cached(page, 1).await;

    page.reload().await;
    page.leader_in_real_time().await;
}

/// Waits until this many versions of the page are fully cached and the service worker controls the
/// page.
pub(crate) async fn wait_until_cached(page: &Page, versions: usize) {
    let count = "return (async () => {
                   let whole = 0;
                   for (const name of await caches.keys()) {
                     const cache = await caches.open(name);
                     whole += Boolean(await cache.match(location.href.split('#')[0])) ;
                   }
                   return navigator.serviceWorker.controller && whole;
                 })()";
    page.wait_until(&format!("{versions} versions are kept"), async || {
        page.run(count, vec![]).await == json!(versions)
    })
    .await;
}

async fn version(page: &Page) -> serde_json::Value {
    let mark = "return document.querySelector('meta[name=version]')?.content ?? null";
    page.run(mark, vec![]).await
}

/// Copies the built page to a temporary folder that a test may modify.
pub(crate) fn copy_built_page() -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("the temporary folder is writable");
    copy(&crate::built_page(), folder.path());
    folder
}

pub(crate) fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("the temporary folder is writable");
    for entry in fs::read_dir(from).expect("the built page is there") {
        let path = entry.expect("the built page can be listed").path();
        let copied = to.join(path.file_name().expect("what is listed has a name"));
        if path.is_dir() {
            copy(&path, &copied);
        } else {
            fs::copy(&path, copied).expect("the temporary folder is writable");
        }
    }
}

/// Turns the copy into a new version by adding a `meta` tag to its `index.html`.
fn set_version(folder: &Path, version: &str) {
    let index = folder.join("index.html");
    let text = fs::read_to_string(&index).expect("the page has an index");
    let mark = format!("<meta name=\"version\" content=\"{version}\"></head>");
    fs::write(&index, text.replace("</head>", &mark)).expect("the file is writable");
}

/// The service worker must not mistake two things for a new version: a maintenance notice, and a
/// partial deployment in which the host answers with `index.html` for missing files.
pub(crate) async fn a_half_published_version_is_not_shown(page: &Page) {
    let copy = copy_built_page();
    let folder = copy.path().to_owned();
    let index = folder.join("index.html");
    let server = serve(&folder);
    page.go(server.address()).await;
    wait_until_cached(page, 1).await;

    // First the host shows a maintenance notice.
    let original = fs::read_to_string(&index).expect("the page has an index");
    fs::write(&index, "<!doctype html><title>Back soon</title>").expect("the file is writable");
    assert_eq!(newer_version(page).await, json!("there is none"), "a notice is no version");

    // Then it has the new index, but answers the request for the engine with a page.
    fs::write(&index, original).expect("the file is writable");
    set_version(&folder, "second");
    let engine = engine_path(&folder);
    let aside = engine.with_extension("aside");
    fs::rename(&engine, &aside).expect("it can be renamed");
    fs::copy(&index, folder.join("200.html")).expect("the file is writable");
    assert_eq!(newer_version(page).await, json!("there is none"), "its engine is missing");
    page.reload().await;
    page.leader_in_real_time().await;
    assert_eq!(version(page).await, json!(null), "the version before is shown");

    // Only the complete version is offered.
    fs::rename(&aside, &engine).expect("it can be renamed");
    assert_eq!(newer_version(page).await, json!("there is"), "now it is whole");
    page.sidebar().shows("new version").await;
    page.button("Load it").click().await;
    page.wait_until("the new version is shown", async || version(page).await == "second").await;
    page.leader_in_real_time().await;
    // Discard the errors about the missing files, which are expected.
    page.console_errors().await;
}

/// A version is offered, and the host then goes back to the one before. No way of loading the page
/// shows the withdrawn version, although it is cached.
pub(crate) async fn a_withdrawn_version_is_not_shown(page: &Page) {
    let copy = copy_built_page();
    let index = copy.path().join("index.html");
    let original = fs::read_to_string(&index).expect("the page has an index");
    let server = serve(copy.path());
    page.go(server.address()).await;
    wait_until_cached(page, 1).await;

    let offer = async || {
        set_version(copy.path(), "second");
        assert_eq!(newer_version(page).await, json!("there is"));
    };
    let withdraw = || fs::write(&index, &original).expect("the file is writable");
    let visit_again = async || {
        reopen_tab(page).await;
        page.go(server.address()).await;
        page.state().await;
        version(page).await
    };

    offer().await;
    withdraw();
    page.reload().await;
    page.state().await;
    assert_eq!(visit_again().await, json!(null), "a reload noticed the withdrawal");

    offer().await;
    withdraw();
    assert_eq!(visit_again().await, json!(null), "the next visit notices the withdrawal");

    offer().await;
    page.sidebar().shows("new version").await;
    withdraw();
    page.run("window.isOldDocument = true", vec![]).await;
    page.button("Load it").click().await;
    page.wait_until("the page has loaded again", async || {
        let is_new = page.client().execute("return !window.isOldDocument", vec![]).await;
        is_new.is_ok_and(|is_new| is_new == true)
    })
    .await;
    page.state().await;
    assert_eq!(version(page).await, json!(null), "the offer was out of date");

    offer().await;
    assert_eq!(visit_again().await, json!("second"), "a version that stays published is shown");
}

/// Closes the tab, and continues in a new, empty one.
pub(crate) async fn reopen_tab(page: &Page) {
    let client = page.client();
    let new_tab = client.new_window(true).await.expect("another tab opens").handle;
    client.close_window().await.expect("a tab can be closed");
    client.switch_to_window(new_tab).await.expect("the new tab is open");
}

/// A browser that blocks site data refuses locks too. That is neither a failure to start, nor a
/// sign that another tab has the bank.
pub(crate) async fn a_slow_start_with_site_data_blocked_is_no_failure(page: &Page) {
    let profile = tempfile::tempdir().expect("the temporary folder is writable");
    let settings = profile.path().join("Default");
    let blocked = json!({ "profile": { "default_content_setting_values": { "cookies": 2 } } });
    fs::create_dir(&settings).expect("the profile is writable");
    fs::write(settings.join("Preferences"), blocked.to_string()).expect("the profile is writable");
    let browser = page.open_in(profile.path()).await;

    // The engine's download is held back for longer than the page waits for its lock.
    browser.devtools("Fetch.enable", json!({ "patterns": [{ "urlPattern": "*.wasm" }] })).await;
    browser.reload().await;
    let observe = "return (async () => {
          await new Promise((resolve) => setTimeout(resolve, 1500));
          return {
            locks: await navigator.locks.query().then(() => 'allowed', (error) => error.name),
            status: document.getElementById('boot-status')?.textContent,
            isElsewhere: await raftbankIsElsewhere,
          };
        })()";
    let seen = browser.run(observe, vec![]).await;
    browser.devtools("Fetch.disable", json!({})).await;
    browser.set_real_time_speed().await;
    browser.pay("Alice", "Bob", 7).await;
    let errors = browser.console_errors().await;
    browser.close().await;

    let expected =
        json!({ "locks": "SecurityError", "status": "Opening the bank…", "isElsewhere": false });
    assert_eq!(seen, expected);
    assert!(errors.is_empty(), "{errors:?}");
}

/// Asks the service worker whether a newer version exists, and returns its reply.
async fn newer_version(page: &Page) -> serde_json::Value {
    let ask = "return new Promise(async (answer) => {
                 const { port1, port2 } = new MessageChannel();
                 port1.onmessage = ({ data }) => answer(data);
                 const worker = (await navigator.serviceWorker.ready).active;
                 worker.postMessage('is there a newer version?', [port2]);
               })";
    page.run(ask, vec![]).await
}

fn engine_path(folder: &Path) -> PathBuf {
    let mut files = fs::read_dir(folder).expect("it can be listed").flatten();
    let is_engine = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("raftbank-page") && name.ends_with(".wasm")
    };
    files.find_map(|file| Some(file.path()).filter(is_engine)).expect("the page has an engine")
}

/// The Content-Security-Policy blocks injected scripts, styles and event handlers. All other tests
/// check that the page itself complies, because a violation is a console error.
pub(crate) async fn an_injected_script_does_not_run(page: &Page) {
    page.leader_in_real_time().await;
    let inject = "
        const script = document.createElement('script');
        script.textContent = 'window.slipped = true';
        document.body.append(script);
        const text = '<p style=\"color: rgb(1, 2, 3)\" onclick=\"window.slipped = true\">';
        document.body.insertAdjacentHTML('beforeend', text);
        const paragraph = document.body.lastElementChild;
        paragraph.click();
        const ran = window.slipped ?? false;
        return [ran, getComputedStyle(paragraph).color === 'rgb(1, 2, 3)'];";
    assert_eq!(page.run(inject, vec![]).await, json!([false, false]));
    let errors = page.console_errors().await;
    assert!(errors.iter().all(|error| error.contains("Content Security Policy")), "{errors:?}");
    assert_eq!(errors.len(), 3, "each attempt is reported: {errors:?}");

    let policy =
        "return document.querySelector('meta[http-equiv=Content-Security-Policy]').content";
    let policy = page.run(policy, vec![]).await;
    let policy = policy.as_str().expect("it is a text");
    assert!(policy.contains("'wasm-unsafe-eval'"), "{policy}");
    assert!(!policy.contains("'unsafe-"), "{policy}");
}

/// A first visit loads every file except those that `xtask/weigh.mjs` leaves out.
/// The link preview's image is published with its stated size.
pub(crate) async fn a_first_visit_loads_only_what_is_weighed(page: &Page) {
    let folder = crate::built_page();
    let server = serve(&folder);
    page.go(server.address()).await;
    wait_until_cached(page, 1).await;
    let loaded = "return (async () => {
          const kept = await Promise.all((await caches.keys()).map(async (it) => (await caches.open(it)).keys()));
          const fetched = performance.getEntriesByType('resource').map((it) => it.name);
          return [...kept.flat().map((it) => it.url), ...fetched].map((it) => it.split('/').pop());
        })()";
    let loaded = page.run(loaded, vec![]).await;
    let loaded = loaded.as_array().expect("it is a list");
    for file in fs::read_dir(&folder).expect("it can be listed").flatten() {
        let name = file.file_name().to_string_lossy().into_owned();
        let is_loaded =
            loaded.contains(&json!(name)) || ["index.html", "worker.js"].contains(&&*name);
        let is_on_demand = name.starts_with("raftbank-tools-")
            || ["manual", "licences.html", "preview.png", "icon-512.png", "icon-maskable.png"]
                .contains(&name.as_str());
        assert_eq!(is_loaded, !is_on_demand, "{name}");
    }

    let preview = "return (async () => {
          const tag = (name) => document.querySelector(`meta[property='og:${name}']`).content;
          const image = Object.assign(new Image(), { src: tag('image') });
          await image.decode();
          return [image.width, image.height, +tag('image:width'), +tag('image:height')];
        })()";
    assert_eq!(page.run(preview, vec![]).await, json!([1200, 630, 1200, 630]));
}

/// The page refuses a valid WebAssembly module whose digest is not the one that it was built with.
pub(crate) async fn an_altered_engine_does_not_start(page: &Page) {
    let copy = copy_built_page();
    let engine = engine_path(copy.path());
    let mut module = fs::read(&engine).expect("the page has an engine");
    // A custom section named `x`, which changes nothing but the digest.
    module.extend([0, 2, 1, b'x']);
    fs::write(&engine, module).expect("the file is writable");
    let server = serve(copy.path());
    page.client().goto(server.address()).await.expect("the document loads");
    page.alert().shows("The bank could not open").await;
    let errors = page.console_errors().await;
    assert!(errors.iter().any(|error| error.contains("integrity")), "{errors:?}");
}
