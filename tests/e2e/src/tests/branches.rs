//! The past, and the branches that start there.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// Scrubbing back, acting there, and back to what the browser keeps.
pub async fn the_past_can_be_branched(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.run("return raftbank.run(2000).then(() => 0)", vec![]).await;
    page.stop_the_clock().await;
    let all_kept = "return JSON.stringify({ ...localStorage })";
    let (kept, now) = (page.run(all_kept, vec![]).await, page.state().await["now_ms"].clone());
    let story = page.region("Story");

    let back = char::from(Key::PageDown).to_string();
    page.find("slider", "Moment").press(&back).await;
    page.wait_until("the past is looked at", async || {
        page.state().await["looking_at_ms"].is_number()
    })
    .await;
    story.shows("begins a new branch").await;
    page.button("Step back").click().await;
    assert_eq!(page.run(all_kept, vec![]).await, kept, "looking back has changed what is kept");

    page.run("raftbank.act('crash S1')", vec![]).await;
    let timeline = page.region("Timeline");
    timeline.named("S1 crashes at").appears().await;
    assert_eq!(page.run(all_kept, vec![]).await, kept, "a branch has changed what is kept");

    timeline.button("Drop it").click().await;
    story.shows("The branch is dropped.").await;
    story.button("Undo").click().await;
    timeline.named("S1 crashes at").appears().await;

    timeline.find("tab", "Your bank").click().await;
    page.wait_until("the own bank is shown", async || page.state().await["now_ms"] == now).await;
    page.is_safe().await;
}

/// What if the leader had crashed? Both branches side by side, with what differs, and on with the new
/// one.
pub async fn two_branches_are_compared(page: &Page) {
    page.at_full_speed().await;
    let leader = page.leader().await;
    page.pay("Alice", "Bob", 30).await;
    page.run("return raftbank.run(1000).then(() => 0)", vec![]).await;
    page.stop_the_clock().await;
    page.type_keys("b").await;
    page.wait_until("the past is looked at", async || {
        page.state().await["looking_at_ms"].is_number()
    })
    .await;
    page.run("raftbank.act(`crash ${arguments[0]}`)", vec![leader.clone().into()]).await;
    page.run("return raftbank.run(300).then(() => 0)", vec![]).await;

    page.button("Side by side").click().await;
    let story = page.region("Story");
    story.shows("What differs").await;
    story.shows("crashed").await;
    story.shows("leads").await;
    let own = page.region("Your bank");
    own.button("Go on with this one").appears().await;
    let marked = "return document.querySelectorAll(arguments[0]).length";
    for picture in ["#picture .unlike", "#other-picture .unlike"] {
        page.wait_until("what differs is marked in both pictures", async || {
            page.run(marked, vec![json!(picture)]).await.as_u64().is_some_and(|it| it > 0)
        })
        .await;
    }

    page.named(&format!("{leader} crashes at")).appears().await;
    own.button("Go on with this one").click().await;
    page.wait_until("one picture is shown", async || !own.is_there().await).await;
    let state = page.state().await;
    assert_eq!((&state["live"], &state["looking_at_ms"]), (&json!(true), &json!(null)), "{state}");
    page.is_safe().await;
}
