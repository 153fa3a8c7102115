//! Tests of *Find a failure*, which searches random runs for a violated invariant in a web worker.
//! They fix its first seed, and switch off a rule without which about one run in four fails.

use super::hosting::{copy_built_page, wait_until_cached};
use e2e::{Page, serve};
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::fs;

const RULE: &str = "verification Check every block before you accept it (not part of Raft).";

/// Script that counts the workers that were started and not terminated.
pub(crate) const COUNT_WORKERS: &str = "
    window.workers = 0;
    window.Worker = class extends Worker {
      constructor(...all) { super(...all); window.workers++; }
      terminate() { super.terminate(); window.workers--; }
    };";

/// The failing run opens at the violation. The user's bank and storage do not change.
pub(crate) async fn a_search_finds_a_failure_and_leaves_the_bank_unchanged(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 7).await;
    page.pause().await;
    switch_off_verification(page).await;
    let before = snapshot(page).await;
    let (sidebar, timeline) = (page.sidebar(), page.region("Timeline"));
    sidebar.button("Find a failure").click().await;
    sidebar.shows("Found one.").await;
    sidebar.shows("A block is altered").await;
    page.button("Play").appears().await;
    let failure = page.state().await;
    assert!(failure["safety"]["violations"].to_string().contains("Valid Chain"), "{failure}");
    let pins = page.run("return document.querySelector('.track .pin').textContent", vec![]).await;
    assert!(pins.as_str().is_some_and(|pins| pins.starts_with('1')), "{pins}");

    sidebar.button("Watch it break").click().await;
    page.button("Pause").appears().await;
    page.assert_no_violations().await;
    // The run may be a minute long.
    page.find("combobox", "Speed").choose("100× speed").await;
    page.button("Play").appears().await;
    let watched = page.state().await;
    assert_eq!(watched["now_ms"], failure["now_ms"], "playback stops at the violation");
    assert_ne!(watched["safety"]["violations"], json!([]));

    sidebar.button("Try with the rule on").click().await;
    sidebar.shows("With the rule on, every invariant holds in this run.").await;
    page.assert_no_violations().await;
    assert_eq!(page.state().await["safety"]["rules_off"], json!(["pre-vote", "check-quorum"]));

    timeline.find("tab", "Your run").click().await;
    page.wait_until("the user's bank is back", async || snapshot(page).await == before).await;
    timeline.find("tab", "The failure").click().await;
    sidebar.shows("Found one.").await;
    sidebar.button("Close").click().await;
    page.wait_until("the tabs are gone", async || !timeline.any("tab").exists().await).await;
    assert_eq!(snapshot(page).await, before);
}

/// Escape and the Cancel button both terminate the worker. With all rules on, the search runs long
/// enough to be cancelled.
pub(crate) async fn a_search_is_cancelled(page: &Page) {
    page.state().await;
    page.run(COUNT_WORKERS, vec![]).await;
    let sidebar = page.sidebar();
    for key in [Key::Escape, Key::Enter] {
        page.find_a_failure().await;
        sidebar.shows(" s left").await;
        assert_eq!(page.run("return workers", vec![]).await, json!(1));
        sidebar.button("Cancel").press(&char::from(key).to_string()).await;
        sidebar.shows("Five servers keep the same accounts").await;
        assert!(!sidebar.any("progressbar").exists().await);
        assert_eq!(page.run("return workers", vec![]).await, json!(0));
    }
}

pub(crate) async fn a_search_that_finds_nothing_says_so(page: &Page) {
    // One server is quick to search.
    page.start_with(1, &["pre-vote"]).await;
    page.find_a_failure().await;
    let sidebar = page.sidebar();
    sidebar.shows("No failure in 2,000 runs. That doesn’t prove there is none.").await;
    sidebar.shows("not for stalls").await;
    assert!(!page.region("Timeline").any("tab").exists().await);
    let first = sidebar.text().await;
    sidebar.button("Search again").click().await;
    sidebar.button("Cancel").appears().await;
    sidebar.shows("No failure in 2,000 runs.").await;
    assert_ne!(sidebar.text().await, first, "it names other seeds");
}

pub(crate) async fn a_failure_is_found_without_a_network(page: &Page) {
    let copy = copy_built_page();
    let server = serve(copy.path());
    page.go(server.address()).await;
    wait_until_cached(page, 1).await;
    drop(server);
    page.reload().await;
    switch_off_verification(page).await;
    page.button("Find a failure").click().await;
    page.sidebar().shows("Found one.").await;
    // Discard the error of the update check, which is expected offline.
    page.console_errors().await;
}

/// Two failures are reported: a missing worker script, and an error from the engine.
pub(crate) async fn a_search_that_cannot_run_says_why(page: &Page) {
    let copy = copy_built_page();
    let files = fs::read_dir(copy.path()).expect("the copy is there").flatten();
    let mut files = files.map(|entry| entry.path());
    let script = files.find(|path| path.to_string_lossy().contains("search-worker"));
    let script = script.expect("the page has the worker's script");
    let source = fs::read_to_string(&script).expect("it can be read");
    fs::remove_file(&script).expect("it can be removed");
    // Remove the service worker, whose cache would hide the second version of the script.
    fs::remove_file(copy.path().join("worker.js")).expect("it can be removed");
    let server = serve(copy.path());
    page.go(server.address()).await;
    page.find_a_failure().await;
    let sidebar = page.sidebar();
    sidebar.shows("The browser couldn’t run the search.").await;

    let damaged = source.replace("[entry](request)", "[entry]('{')");
    fs::write(&script, damaged).expect("the file is writable");
    sidebar.button("Search again").click().await;
    sidebar.shows("The search stopped on a bug in Raftbank.").await;
    sidebar.button("Close").click().await;
    page.leader_in_real_time().await;
    // Discard the errors about the removed files, which are expected.
    page.console_errors().await;
}

pub(crate) async fn a_search_is_accessible(page: &Page) {
    let sidebar = page.sidebar();
    for (scheme, width, height) in [("light", 1280, 720), ("dark", 390, 844)] {
        page.set_color_scheme(scheme).await;
        page.set_viewport(width, height).await;
        page.start_with(5, &["pre-vote"]).await;
        page.find_a_failure().await;
        sidebar.find("progressbar", "Search").appears().await;
        page.assert_accessible("html", &format!("searching, {scheme}")).await;
        page.start_with(5, &["verification"]).await;
        page.find_a_failure().await;
        sidebar.shows("Found one.").await;
        page.assert_accessible("html", &format!("a failure, {scheme}")).await;
        sidebar.button("Try with the rule on").click().await;
        sidebar.shows("With the rule on").await;
        page.assert_accessible("html", &format!("with the rule on, {scheme}")).await;
        sidebar.button("Close").click().await;
    }
}

async fn switch_off_verification(page: &Page) {
    page.open_from_menu("Settings").await;
    page.named("Rules").click().await;
    page.find("switch", RULE).click().await;
    page.sidebar().shows("One rule is off.").await;
    // The rule's buttons appear below it. WebKit's driver would click where the sidebar hides them.
    let center = "document.querySelector('aside [role=switch][aria-checked=false]')
        .scrollIntoView({ block: 'center' })";
    page.run(center, vec![]).await;
    page.fix_random_numbers().await;
}

/// Returns the current run and all of localStorage, except the chosen speed and the journal marker,
/// which is updated shortly after the last write.
pub(crate) async fn snapshot(page: &Page) -> Value {
    const READ: &str = "
        const notTheBank = { 'raftbank-journal': null, 'raftbank-speed': null };
        return [raftbank.export(), { ...localStorage, ...notTheBank }];";
    page.run(READ, vec![]).await
}
