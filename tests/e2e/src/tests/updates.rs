//! Tests that a side tool, such as Change Raft, still opens after the site was updated.
//!
//! The tools are fetched on first use. A returning visitor's cached page therefore asks for files
//! that the host no longer has, and must get to the new version without losing the bank.

use super::hosting::{copy, copy_built_page, reopen_tab, wait_until_cached};
use e2e::{Page, serve};
use raftbank_host::Server;
use std::path::PathBuf;
use std::{env, fs};
use tempfile::TempDir;

const TOOL_LINK: &str = "#change=forget-vote";

/// A host whose page the visitor has cached, and on which Bob has been paid 7.
struct Host {
    folder: TempDir,
    server: Server,
}

impl Host {
    async fn visited(page: &Page, folder: TempDir) -> Self {
        let server = serve(folder.path());
        page.go(server.address()).await;
        page.leader_in_real_time().await;
        page.pay("Alice", "Bob", 7).await;
        wait_until_cached(page, 1).await;
        Self { folder, server }
    }

    /// Replaces the whole folder by the page under test.
    fn publish(&self) {
        fs::remove_dir_all(&self.folder).expect("the folder can be removed");
        copy(&crate::built_page(), self.folder.path());
    }

    /// Closes the tab, publishes, and opens a link to a tool in a new tab.
    async fn publish_and_open_tool(&self, page: &Page) {
        reopen_tab(page).await;
        self.publish();
        page.go(&format!("{}{TOOL_LINK}", self.server.address())).await;
    }
}

/// Returns a copy of the page under test whose tools have other digests.
fn earlier_build() -> TempDir {
    let folder = copy_built_page();
    let rename = |text: &str| text.replace("raftbank-tools-", "raftbank-tools-0");
    for file in fs::read_dir(&folder).expect("the copy is there").flatten() {
        let name = rename(&file.file_name().to_string_lossy());
        fs::rename(file.path(), folder.path().join(name)).expect("the file can be renamed");
    }
    // The policy names each script by its hash, and one of them changes.
    let index = folder.path().join("index.html");
    let html = rename(&fs::read_to_string(&index).expect("the page has an index"));
    fs::write(index, html.replace("Content-Security-Policy", "none")).expect("it is writable");
    folder
}

fn release_0_4_0() -> TempDir {
    let built = env::var_os("RAFTBANK_OLD_PAGE").map(PathBuf::from);
    let built = built.expect("RAFTBANK_OLD_PAGE is set, as `cargo xtask test --release` does");
    let folder = tempfile::tempdir().expect("the temporary folder is writable");
    copy(&built, folder.path());
    folder
}

/// Waits for Change Raft, and checks that the bank behind it still has its payment.
async fn the_tool_opens_and_the_bank_is_whole(page: &Page, host: &Host) {
    page.wait_patiently("Change Raft is open", async || {
        // The page may be reloading.
        let has_editor = "return Boolean(document.querySelector('#tool textarea'))";
        page.client().execute(has_editor, vec![]).await.is_ok_and(|found| found == true)
    })
    .await;
    page.go(host.server.address()).await;
    page.named("Bob, 107").appears().await;
    let errors = page.console_errors().await;
    assert!(errors.iter().all(|error| error.contains("404")), "{errors:?}");
}

pub(crate) async fn a_link_to_a_tool_opens_after_an_update(page: &Page) {
    let host = Host::visited(page, earlier_build()).await;
    host.publish_and_open_tool(page).await;
    the_tool_opens_and_the_bank_is_whole(page, &host).await;
}

/// A reload could lose a branch or an unsaved run, so it waits for the visitor's press.
pub(crate) async fn a_tool_offers_the_new_version_to_a_visitor_who_is_at_work(page: &Page) {
    let host = Host::visited(page, earlier_build()).await;
    host.publish();
    page.run("window.isOldDocument = true; location.hash = arguments[0]", vec![TOOL_LINK.into()])
        .await;
    page.sidebar().shows("Raftbank has been updated.").await;
    assert_eq!(page.run("return window.isOldDocument", vec![]).await, true);
    page.button("Try again").click().await;
    the_tool_opens_and_the_bank_is_whole(page, &host).await;
}

/// Opens the link with 0.4.0's worker in charge, and waits until the browser has replaced it.
async fn fail_with_release_0_4_0(page: &Page) -> Host {
    let host = Host::visited(page, release_0_4_0()).await;
    host.publish_and_open_tool(page).await;
    page.sidebar().shows("The Raft editor could not be loaded.").await;
    let is_replaced = "return navigator.serviceWorker.getRegistration()
        .then((registration) => registration.update())
        .then(({ installing, waiting, active }) => !installing && !waiting && active.state === 'activated')";
    page.wait_until("the new worker is active", async || {
        page.run(is_replaced, vec![]).await == true
    })
    .await;
    host
}

/// That release's message says "Load the page again".
pub(crate) async fn a_visitor_of_release_0_4_0_reloads_and_gets_the_tool(page: &Page) {
    let host = fail_with_release_0_4_0(page).await;
    page.reload().await;
    the_tool_opens_and_the_bank_is_whole(page, &host).await;
}

pub(crate) async fn a_visitor_of_release_0_4_0_tries_again_and_gets_the_tool(page: &Page) {
    let host = fail_with_release_0_4_0(page).await;
    // The first request went to the old worker, unless the new one was very quick.
    if !page.sidebar().text().await.contains("has been updated") {
        page.button("Try again").click().await;
    }
    page.sidebar().shows("Raftbank has been updated.").await;
    page.button("Try again").click().await;
    the_tool_opens_and_the_bank_is_whole(page, &host).await;
}
