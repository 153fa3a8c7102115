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
pub async fn the_actions_keep_their_places(page: &Page) {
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
pub async fn a_reload_says_what_was_recovered(page: &Page) {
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
    attacks.shows("1 payment was recovered. The total is still 300.").await;
    attacks.shows("3 survived, no money lost").await;
    page.reload().await;
    sidebar.shows("All five servers restarted from their disks. The chain").await;
    page.action("Pay Bob 10").click().await;
    page.wait_until("the press replaces it", async || !sidebar.text().await.contains("restarted"))
        .await;
}

/// Script for one click on an element, with its number within a double click.
const CLICK: &str = "
    const [selector, detail] = arguments;
    document.querySelector(selector).dispatchEvent(new MouseEvent('click', { detail, bubbles: true }));";

/// The second half of a double click counts only on a button that still says the same.
pub async fn a_double_click_does_not_undo_itself(page: &Page) {
    page.pause().await;
    let click = async |place: u8, number: u8| {
        page.run(CLICK, vec![format!(".three > :nth-of-type({place})").into(), number.into()]).await
    };
    click(1, 1).await;
    click(1, 2).await;
    page.run("return raftbank.run(3000).then(() => null)", vec![]).await;
    assert_eq!(page.balance("Bob").await, Some(120));

    click(3, 1).await;
    page.action("Heal the network").appears().await;
    click(3, 2).await;
    assert_ne!(page.state().await["channel"]["groups"], Value::Null);
}
