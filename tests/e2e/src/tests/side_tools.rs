//! Tests of loading the side tools, such as the Log lab and the log viewer. They are a second
//! WebAssembly module, which the page fetches when one is opened and then keeps for offline use.

use super::hosting::{copy_built_page, wait_until_cached};
use super::log_viewer::wait_until_tools_are_cached;
use e2e::{Page, serve};
use std::fs;
use std::path::{Path, PathBuf};

fn module_path(folder: &Path) -> PathBuf {
    let mut paths = fs::read_dir(folder).unwrap().map(|file| file.unwrap().path());
    let is_module = |name: &str| name.starts_with("raftbank-tools") && name.ends_with(".wasm");
    paths.find(|path| is_module(&path.file_name().unwrap().to_string_lossy())).unwrap()
}

/// The page says why a tool is not there yet, and opens it when it is.
pub(crate) async fn a_missing_tool_says_why_and_opens_later(page: &Page) {
    let copy = copy_built_page();
    let path = module_path(copy.path());
    let status = copy.path().join("raftbank-tools.status");
    let module = fs::read(&path).unwrap();
    fs::remove_file(&path).unwrap();
    let server = serve(copy.path());
    page.go(&format!("{}#lab=1.2-1", server.address())).await;
    page.sidebar().shows("The Log lab could not be loaded.").await;
    page.sidebar().shows("The server does not have it").await;

    fs::write(&status, "Its build failed: <b>.").unwrap();
    page.button("Try again").click().await;
    page.sidebar().shows("Its build failed: <b>.").await;

    fs::write(&path, &module[..1000]).unwrap();
    page.button("Try again").click().await;
    page.sidebar().shows("incomplete or damaged").await;

    fs::remove_file(&path).unwrap();
    fs::write(&status, "building").unwrap();
    page.button("Try again").click().await;
    page.sidebar().shows("The Log lab is still being built.").await;
    let partial = copy.path().join("partial");
    fs::write(&partial, &module).unwrap();
    fs::rename(partial, &path).unwrap();
    page.region("Logs").shows("Figure 7").await;

    let errors = page.console_errors().await;
    assert!(errors.iter().all(|error| error.contains("404")), "{errors:?}");
}

/// Without a network, the tools open only after one visit. That visit may be the very first, which
/// the offline worker does not see, and it also counts for the next version.
pub(crate) async fn the_tools_work_offline_after_one_visit(page: &Page) {
    let copy = copy_built_page();
    let server = serve(copy.path());
    page.go(server.address()).await;
    wait_until_cached(page, 1).await;
    let address = server.address().to_owned();
    drop(server);
    page.go(&format!("{address}#own-raft")).await;
    page.sidebar().shows("The server cannot be reached.").await;
    page.button("Close").click().await;
    page.region("Cluster").shows("S1").await;

    // Open a tool once, and then publish a newer version, which must cache its tools unasked.
    let server = serve(copy.path());
    page.go(&format!("{}#lab=1.2-1", server.address())).await;
    wait_until_tools_are_cached(page, 1).await;
    let index = copy.path().join("index.html");
    fs::write(&index, fs::read_to_string(&index).unwrap() + "<!-- newer -->").unwrap();
    page.reload().await;
    wait_until_tools_are_cached(page, 2).await;
    let address = server.address().to_owned();
    drop(server);
    page.reload().await;
    page.region("Logs").shows("Figure 7").await;
    page.go(&format!("{address}#own-raft")).await;
    page.sidebar().shows("Log viewer").await;
    page.sidebar().named("Try the example").click().await;
    page.sidebar().shows("both led term 4").await;
    // The stopped servers are reported on the console.
    page.console_errors().await;
}
