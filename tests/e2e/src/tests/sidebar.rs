//! Tests of the sidebar's three actions, and of its sentences about payments and recovery.

use e2e::Page;
use serde_json::Value;

/// Script that returns the position and height of each action.
const PLACES: &str = "
    return [...document.querySelectorAll('.three button')]
      .map((it) => it.getBoundingClientRect())
      .map((box) => [box.x, box.y, box.height].map(Math.round))";

async fn run_ms(page: &Page, ms: u32) {
    page.run("return raftbank.run(arguments[0]).then(() => null)", vec![ms.into()]).await;
}

/// On a laptop and on a phone, each key does what its slot shows, and no sentence moves a slot.
pub(crate) async fn the_actions_keep_their_places(page: &Page) {
    page.state().await;
    page.pause().await;
    let sidebar = page.sidebar();
    for (width, height) in [(1280, 720), (360, 740)] {
        page.set_viewport(width, height).await;
        run_ms(page, 1_500).await;
        let restart = format!("Restart {}", page.leader().await);
        let places: Value = page.run(PLACES, vec![]).await;
        assert_eq!(places.as_array().map(Vec::len), Some(3));
        for (key, sentence, action) in [
            ("p", "waiting", "Pay Bob 10"),
            ("c", "has crashed", "Crash the leader"),
            ("x", "cut off", "Heal the network"),
            ("h", "You healed the network", "Partition the network"),
        ] {
            page.type_keys(key).await;
            sidebar.shows(sentence).await;
            page.action(action).appears().await;
            assert_eq!(page.run(PLACES, vec![]).await, places, "after {key}, at {width}");
            run_ms(page, 1_500).await;
            assert_eq!(page.run(PLACES, vec![]).await, places, "later, at {width}");
        }
        page.region("Cluster").button(&restart).click().await;
        sidebar.shows("all five servers are up").await;
    }
}

/// A reload reports the recovered blocks and the faults that it ended. A first visit reports none,
/// and the next reload no faults.
pub(crate) async fn a_reload_says_what_was_recovered(page: &Page) {
    let sidebar = page.sidebar();
    page.action("Pay Bob 10").appears().await;
    page.pause().await;
    assert!(!sidebar.text().await.contains("recovered"));
    run_ms(page, 1_500).await;
    page.type_keys("p").await;
    run_ms(page, 1_500).await;
    page.type_keys("cx").await;
    page.action("Heal the network").appears().await;

    page.reload().await;
    sidebar
        .shows("All five servers restarted from their disks, and the network is connected again.")
        .await;
    sidebar.shows("The chain was recovered up to block").await;
    page.set_real_time_speed().await;
    page.region("Story").shows("1 payment was recovered from the disks.").await;
    page.region("Faults").shows("3 faults").await;
    page.reload().await;
    sidebar.shows("All five servers restarted from their disks.").await;
    page.action("Pay Bob 10").click().await;
    page.wait_until("the press replaces it", async || {
        !page.region("Story").text().await.contains("restarted")
    })
    .await;
}

/// The newest stories are a line each, and a press lists them all. A press on one shows it.
pub(crate) async fn every_story_can_be_seen(page: &Page) {
    const CRASHES: u64 = 5;
    const UNFOLD: &str = "document.querySelector('.stories > [aria-expanded=false]')?.click();
        return document.querySelectorAll('.stories li').length";
    page.state().await;
    page.pause().await;
    for action in ["crash S1", "restart S1"].repeat(CRASHES as usize) {
        run_ms(page, 1_500).await;
        page.run("raftbank.act(arguments[0])", vec![action.into()]).await;
    }
    let others = page.region("Other stories");
    // A new story folds the list again, and the last may not be drawn yet.
    let has_all = async || page.run(UNFOLD, vec![]).await == 2 * CRASHES - 1;
    page.wait_until("all are listed", has_all).await;
    page.assert_accessible("html", "all stories").await;

    page.run("document.querySelector('aside').scrollTop = 150", vec![]).await;
    page.run("document.querySelector('.stories li button').click()", vec![]).await;
    page.region("Story").shows("You crashed S1").await;
    let is_at_top =
        async || page.run("return document.querySelector('aside').scrollTop", vec![]).await == 0;
    page.wait_until("the sidebar is back at its top", is_at_top).await;
    others.shows("You restarted S1").await;
    page.region("Story").button("Replay").click().await;
    page.button("Pause").appears().await;
}

pub(crate) async fn every_story_can_be_seen_on_a_phone(page: &Page) {
    page.set_viewport(390, 664).await;
    every_story_can_be_seen(page).await;
}
