//! *Find a failure*. Each search draws its own seeds, so these tests switch off a rule that about
//! every fourth run finds out.

use super::hosting::{copy_of_the_page, is_kept};
use e2e::Page;
use fantoccini::key::Key;
use raftbank_host::{Server, Site};
use serde_json::{Value, json};
use std::fs;

const RULE: &str = "Check every block before you take it (an extension).";

/// Counts the workers that were started and not terminated.
const COUNT_WORKERS: &str = "
    window.workers = 0;
    window.Worker = class extends Worker {
      constructor(...all) { super(...all); window.workers++; }
      terminate() { super.terminate(); window.workers--; }
    };";

/// The failure opens at the broken promise, and the visitor's bank and storage stay as they were.
pub async fn a_failure_is_found_beside_the_bank(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 7).await;
    page.stop_the_clock().await;
    switch_off(page).await;
    let before = own_bank(page).await;
    let (story, timeline) = (page.region("Story"), page.region("Timeline"));
    story.button("Find a failure").click().await;
    story.shows("Found one.").await;
    story.shows("A block is altered").await;
    page.button("Play").appears().await;
    let failure = page.state().await;
    assert!(failure["safety"]["violations"].to_string().contains("Valid Chain"), "{failure}");
    let pins = page.run("return document.querySelector('.film .pin').textContent", vec![]).await;
    assert!(pins.as_str().is_some_and(|pins| pins.starts_with('1')), "{pins}");

    story.button("Watch it break").click().await;
    page.button("Pause").appears().await;
    page.is_safe().await;
    // The run may be a minute long.
    page.find("combobox", "Speed").choose("100× speed").await;
    page.button("Play").appears().await;
    let watched = page.state().await;
    assert_eq!(watched["now_ms"], failure["now_ms"], "time stops at the broken promise");
    assert_ne!(watched["safety"]["violations"], json!([]));

    story.button("Try with the rule on").click().await;
    story.shows("With the rule on, every promise holds in this run.").await;
    page.is_safe().await;
    assert_eq!(page.state().await["safety"]["rules_off"], json!([]));

    timeline.find("tab", "Your run").click().await;
    page.wait_until("the own bank is back", async || own_bank(page).await == before).await;
    timeline.find("tab", "The failure").click().await;
    story.shows("Found one.").await;
    story.button("Close").click().await;
    page.wait_until("the tabs are gone", async || !timeline.any("tab").is_there().await).await;
    assert_eq!(own_bank(page).await, before);
}

/// By the keyboard alone. With all rules on, the search goes on for long enough.
pub async fn a_search_is_cancelled(page: &Page) {
    page.state().await;
    page.run(COUNT_WORKERS, vec![]).await;
    let story = page.region("Story");
    for key in [Key::Escape, Key::Enter] {
        page.find_a_failure().await;
        story.shows(" s left").await;
        assert_eq!(page.run("return workers", vec![]).await, json!(1));
        story.button("Cancel").press(&char::from(key).to_string()).await;
        story.shows("Now").await;
        assert!(!story.any("progressbar").is_there().await);
        assert_eq!(page.run("return workers", vec![]).await, json!(0));
    }
}

pub async fn a_search_that_finds_nothing_says_so(page: &Page) {
    // One server is quick to search.
    page.start_with(1, &["pre-vote"]).await;
    page.find_a_failure().await;
    let story = page.region("Story");
    story.shows("No failure in 2,000 runs. That doesn’t prove there is none.").await;
    story.shows("not for stalls").await;
    assert!(!page.region("Timeline").any("tab").is_there().await);
    let first = story.text().await;
    story.button("Search again").click().await;
    story.button("Cancel").appears().await;
    story.shows("No failure in 2,000 runs.").await;
    assert_ne!(story.text().await, first, "it names other seeds");
}

pub async fn a_failure_is_found_without_a_network(page: &Page) {
    let copy = copy_of_the_page();
    let server = Server::local(Site::folder(copy.path())).expect("some port is free");
    page.go(server.address()).await;
    is_kept(page, 1).await;
    drop(server);
    page.reload().await;
    switch_off(page).await;
    page.button("Find a failure").click().await;
    page.region("Story").shows("Found one.").await;
    // The page has looked for a newer version in vain.
    page.console_errors().await;
}

/// First the script of the worker is missing, then the engine reports an error.
pub async fn a_search_that_cannot_run_says_why(page: &Page) {
    let copy = copy_of_the_page();
    let files = fs::read_dir(copy.path()).expect("the copy is there").flatten();
    let mut files = files.map(|entry| entry.path());
    let script = files.find(|path| path.to_string_lossy().contains("search-worker"));
    let script = script.expect("the page has the worker's script");
    let source = fs::read_to_string(&script).expect("it can be read");
    fs::remove_file(&script).expect("it can be removed");
    // Nothing must be cached, or the second script would not be loaded.
    fs::remove_file(copy.path().join("worker.js")).expect("it can be removed");
    let server = Server::local(Site::folder(copy.path())).expect("some port is free");
    page.go(server.address()).await;
    page.find_a_failure().await;
    let story = page.region("Story");
    story.shows("The browser couldn’t run the search.").await;

    let damaged = source.replace("searchForFailure(request)", "searchForFailure('{')");
    fs::write(&script, damaged).expect("there is room for it");
    story.button("Search again").click().await;
    story.shows("The search stopped on a bug in Raftbank.").await;
    story.button("Close").click().await;
    page.button("Play").click().await;
    page.at_full_speed().await;
    page.leader().await;
    // The files that were removed were asked for.
    page.console_errors().await;
}

pub async fn a_search_is_accessible(page: &Page) {
    let story = page.region("Story");
    for (scheme, width, height) in [("light", 1280, 720), ("dark", 390, 844)] {
        page.prefer(scheme).await;
        page.with_room(width, height).await;
        page.start_with(5, &["pre-vote"]).await;
        page.find_a_failure().await;
        story.find("progressbar", "Search").appears().await;
        page.is_accessible("html", &format!("searching, {scheme}")).await;
        page.start_with(5, &["verification"]).await;
        page.find_a_failure().await;
        story.shows("Found one.").await;
        page.is_accessible("html", &format!("a failure, {scheme}")).await;
        story.button("Try with the rule on").click().await;
        story.shows("With the rule on").await;
        page.is_accessible("html", &format!("with the rule on, {scheme}")).await;
        story.button("Close").click().await;
    }
}

async fn switch_off(page: &Page) {
    page.button("More").click().await;
    page.named("This run").click().await;
    page.named("Rules").click().await;
    page.find("switch", RULE).click().await;
    page.region("Story").shows("One rule is off.").await;
}

/// The run that is shown, and all that the browser keeps.
/// Without the journal's mark, which follows the last write a little later.
async fn own_bank(page: &Page) -> Value {
    let read = "return [raftbank.export(), { ...localStorage, 'raftbank-journal': null }]";
    page.run(read, vec![]).await
}
