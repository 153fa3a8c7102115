//! Tests of time travel and of branching a run at an earlier moment.

use super::in_memory::asks_before_leaving;
use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// Acting in the past starts a branch, which can be dropped and restored. The saved bank never
/// changes.
pub(crate) async fn the_past_can_be_branched(page: &Page) {
    page.leader_in_real_time().await;
    page.run("return raftbank.run(2000).then(() => 0)", vec![]).await;
    page.pause().await;
    let read_storage = "return JSON.stringify({ ...localStorage })";
    let stored = page.run(read_storage, vec![]).await;
    let now = page.state().await["now_ms"].clone();
    let sidebar = page.sidebar();

    let back = char::from(Key::PageDown).to_string();
    page.find("slider", "Moment").press(&back).await;
    page.wait_until("the past is shown", async || page.state().await["looking_at_ms"].is_number())
        .await;
    sidebar.shows("begins a new branch").await;
    page.button("Step back").click().await;
    assert_eq!(page.run(read_storage, vec![]).await, stored, "time travel changed the saved bank");

    page.run("raftbank.act('crash S1')", vec![]).await;
    let timeline = page.region("Timeline");
    timeline.named("S1 crashes at").appears().await;
    assert_eq!(page.run(read_storage, vec![]).await, stored, "a branch changed the saved bank");

    timeline.button("Drop it").click().await;
    sidebar.shows("The branch is dropped.").await;
    sidebar.button("Undo").click().await;
    timeline.named("S1 crashes at").appears().await;

    timeline.find("tab", "Your bank").click().await;
    page.wait_until("the user's bank is shown", async || page.state().await["now_ms"] == now).await;
    page.assert_no_violations().await;
}

/// A branch in which the leader crashed is shown beside the original, with the differences
/// highlighted. The user then continues with the original.
pub(crate) async fn two_branches_are_compared(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.run("return raftbank.run(1000).then(() => 0)", vec![]).await;
    page.pause().await;
    page.type_keys("b").await;
    page.wait_until("the past is shown", async || page.state().await["looking_at_ms"].is_number())
        .await;
    page.run("raftbank.act(`crash ${arguments[0]}`)", vec![leader.clone().into()]).await;
    page.run("return raftbank.run(300).then(() => 0)", vec![]).await;

    page.button("Side by side").click().await;
    let sidebar = page.sidebar();
    sidebar.shows("What differs").await;
    sidebar.shows("crashed").await;
    sidebar.shows("leader of term").await;
    let original = page.region("Your bank");
    original.button("Continue this branch").appears().await;
    let marked = "return document.querySelectorAll(arguments[0]).length";
    for diagram in ["#picture .unlike", "#other-picture .unlike"] {
        page.wait_until("both diagrams highlight the differences", async || {
            page.run(marked, vec![json!(diagram)]).await.as_u64().is_some_and(|count| count > 0)
        })
        .await;
    }

    page.named(&format!("{leader} crashes at")).appears().await;
    original.button("Continue this branch").click().await;
    page.wait_until("one diagram is shown", async || !original.exists().await).await;
    let state = page.state().await;
    assert_eq!((&state["live"], &state["looking_at_ms"]), (&json!(true), &json!(null)), "{state}");
    page.assert_no_violations().await;
}

/// A branch returns after a reload, and with Back from a file that has the same address. The browser
/// asks before a reload only if the tab's storage refuses the moves.
pub(crate) async fn unsaved_moves_return(page: &Page) {
    page.leader_in_real_time().await;
    page.pause().await;
    page.button("Step back").click().await;
    page.run("raftbank.act('crash S1')", vec![]).await;
    let branch = page.region("Timeline").named("S1 crashes at");
    branch.appears().await;
    assert!(!asks_before_leaving(page).await);
    page.reload().await;
    branch.appears().await;

    page.drop_file("Alice Bob 5").await;
    page.sidebar().shows("A file of payments").await;
    page.client().back().await.expect("the browser goes back");
    branch.appears().await;

    let fill = "sessionStorage.clear();
        for (let size = 1 << 23; size > 8; size >>= 1) {
          try { sessionStorage.setItem(size, 'x'.repeat(size)) } catch {}
        }";
    page.run(fill, vec![]).await;
    assert!(asks_before_leaving(page).await);
    page.run("sessionStorage.clear()", vec![]).await;
}
