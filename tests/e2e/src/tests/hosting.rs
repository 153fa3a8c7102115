//! The published page: offline use, new versions and its security policy.

use e2e::Page;
use raftbank_host::{Server, Site};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// A newer version is offered and not forced; whatever version is there opens without a network,
/// with the bank as it was.
pub async fn the_page_opens_without_a_network(page: &Page) {
    let copy = copy_of_the_page();
    let folder = copy.path().to_owned();
    let server = Server::local(Site::folder(&folder)).expect("some port is free");
    page.go(server.address()).await;
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 7).await;
    is_kept(page, 1).await;

    mark(&folder, "second");
    page.reload().await;
    page.region("Story").shows("new version").await;
    assert_eq!(version(page).await, json!(null), "the new version is not forced");
    page.leader().await;
    page.button("Load it").click().await;
    page.wait_until("the new version is shown", async || version(page).await == "second").await;
    page.at_full_speed().await;
    page.leader().await;
    page.wait_until("the bank is there again", async || page.balance("Bob").await == Some(107))
        .await;
    is_kept(page, 2).await;

    drop(server);
    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    assert_eq!(version(page).await, json!("second"));
    page.pay("Bob", "Carol", 5).await;
    assert_eq!(page.balance("Carol").await, Some(105));
    page.button("Learn").click().await;
    page.region("Learn").named("Take the tour").click().await;
    page.region("Story").shows("Five servers run one bank.").await;
    // That the server is gone is what this is about.
    page.console_errors().await;
}

/// Waits until so many versions of the page are kept whole, and the service worker answers for the page.
pub async fn is_kept(page: &Page, versions: usize) {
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

/// A copy of the built page that may be changed.
pub fn copy_of_the_page() -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("there is room for a copy");
    copy(&crate::built_page(), folder.path());
    folder
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("there is room for a copy");
    for entry in fs::read_dir(from).expect("the built page is there") {
        let path = entry.expect("the built page can be listed").path();
        let copied = to.join(path.file_name().expect("what is listed has a name"));
        if path.is_dir() {
            copy(&path, &copied);
        } else {
            fs::copy(&path, copied).expect("there is room for a copy");
        }
    }
}

/// Makes another version of the page.
fn mark(folder: &Path, version: &str) {
    let index = folder.join("index.html");
    let text = fs::read_to_string(&index).expect("the page has an index");
    let mark = format!("<meta name=\"version\" content=\"{version}\"></head>");
    fs::write(&index, text.replace("</head>", &mark)).expect("there is room for it");
}

/// While a new version is being published, this host answers with `index.html` for each file that
/// is missing; while it is being mended, with a notice for everything. Neither is a new version.
pub async fn a_half_published_version_is_not_shown(page: &Page) {
    let copy = copy_of_the_page();
    let folder = copy.path().to_owned();
    let index = folder.join("index.html");
    let server = Server::local(Site::folder(&folder)).expect("some port is free");
    page.go(server.address()).await;
    is_kept(page, 1).await;

    let whole = fs::read_to_string(&index).expect("the page has an index");
    fs::write(&index, "<!doctype html><title>Back soon</title>").expect("there is room for it");
    assert_eq!(newer_version(page).await, json!("there is none"), "a notice is no version");

    fs::write(&index, whole).expect("there is room for it");
    mark(&folder, "second");
    let engine = engine(&folder);
    let aside = engine.with_extension("aside");
    fs::rename(&engine, &aside).expect("it can be renamed");
    fs::copy(&index, folder.join("200.html")).expect("there is room for it");
    assert_eq!(newer_version(page).await, json!("there is none"), "its engine is missing");
    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    assert_eq!(version(page).await, json!(null), "the version before is shown");

    fs::rename(&aside, &engine).expect("it can be renamed");
    assert_eq!(newer_version(page).await, json!("there is"), "now it is whole");
    page.region("Story").shows("new version").await;
    page.button("Load it").click().await;
    page.wait_until("the new version is shown", async || version(page).await == "second").await;
    page.at_full_speed().await;
    page.leader().await;
    // What was not there was looked for.
    page.console_errors().await;
}

/// What the service worker says when it is asked for a newer version.
async fn newer_version(page: &Page) -> serde_json::Value {
    let ask = "return new Promise(async (answer) => {
                 const workers = navigator.serviceWorker;
                 workers.addEventListener('message', ({ data }) => answer(data), { once: true });
                 (await workers.ready).active.postMessage('is there a newer version?');
               })";
    page.run(ask, vec![]).await
}

fn engine(folder: &Path) -> PathBuf {
    let mut files = fs::read_dir(folder).expect("it can be listed").flatten();
    let is_engine = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("raftbank-page") && name.ends_with(".wasm")
    };
    files.find_map(|file| Some(file.path()).filter(is_engine)).expect("the page has an engine")
}

/// The page's own Content-Security-Policy keeps out what somebody slips into the page. That the page
/// itself can live with it every test shows: a violation is an error on the console.
pub async fn a_foreign_script_does_not_run(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    let slip_in = "
        const script = document.createElement('script');
        script.textContent = 'window.slipped = true';
        document.body.append(script);
        const text = '<p style=\"color: rgb(1, 2, 3)\" onclick=\"window.slipped = true\">';
        document.body.insertAdjacentHTML('beforeend', text);
        const paragraph = document.body.lastElementChild;
        paragraph.click();
        const ran = window.slipped ?? false;
        return [ran, getComputedStyle(paragraph).color === 'rgb(1, 2, 3)'];";
    assert_eq!(page.run(slip_in, vec![]).await, json!([false, false]));
    let errors = page.console_errors().await;
    assert!(errors.iter().all(|it| it.contains("Content Security Policy")), "{errors:?}");
    assert_eq!(errors.len(), 3, "each attempt is reported: {errors:?}");

    let policy =
        "return document.querySelector('meta[http-equiv=Content-Security-Policy]').content";
    let policy = page.run(policy, vec![]).await;
    let policy = policy.as_str().expect("it is a text");
    assert!(policy.contains("'wasm-unsafe-eval'"), "{policy}");
    assert!(!policy.contains("'unsafe-"), "{policy}");
}
