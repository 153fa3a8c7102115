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
            ("p", "pending", "Pay Bob 10"),
            ("c", "has crashed", "Crash the leader"),
            ("x", "cut off", "Heal the network"),
            ("h", "is the leader", "Partition the network"),
        ] {
            page.type_keys(key).await;
            sidebar.shows(sentence).await;
            page.action(action).appears().await;
            assert_eq!(page.run(PLACES, vec![]).await, places, "after {key}, at {width}");
            run_ms(page, 1_500).await;
            assert_eq!(page.run(PLACES, vec![]).await, places, "later, at {width}");
        }
        page.region("Cluster").button(&restart).click().await;
        sidebar.shows("All five servers are up").await;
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
    let attacks = page.region("Your attacks");
    attacks.button("Your attacks").click().await;
    attacks.shows("1 payment was recovered from the disks.").await;
    attacks.shows("3 survived, no money lost").await;
    page.reload().await;
    sidebar.shows("All five servers restarted from their disks. The chain").await;
    page.action("Pay Bob 10").click().await;
    page.wait_until("the press replaces it", async || !sidebar.text().await.contains("restarted"))
        .await;
}

/// The attacks are one line, and a press shows them all.
pub(crate) async fn every_attack_can_be_seen(page: &Page) {
    const ATTACKS: u64 = 10;
    const ROWS_SEEN: &str = "return [...document.querySelectorAll('.attacks li')]
        .filter((row) => row.offsetHeight > 0).length";
    page.state().await;
    page.pause().await;
    for _ in 0..ATTACKS {
        page.run("raftbank.act('crash S1')", vec![]).await;
        run_ms(page, 1_500).await;
        page.run("raftbank.act('restart S1')", vec![]).await;
    }
    let rows_seen = async || page.run(ROWS_SEEN, vec![]).await.as_u64().unwrap();
    for rows in [ATTACKS, 0] {
        page.region("Your attacks").button("Your attacks").click().await;
        page.wait_until(&format!("{rows} rows are shown"), async || rows_seen().await == rows)
            .await;
    }
}

pub(crate) async fn every_attack_can_be_seen_on_a_phone(page: &Page) {
    page.set_viewport(390, 664).await;
    every_attack_can_be_seen(page).await;
}
