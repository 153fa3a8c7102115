//! Tests of disk faults: repairing a damaged server from its peers, and slowing down a disk.

use e2e::Page;
use serde_json::json;

const READ: &str = "return localStorage.getItem(arguments[0])";

/// Crashes a follower, corrupts one of its localStorage keys, and restarts it. Returns the server
/// and the full key.
async fn damage(page: &Page, key: &str) -> (&'static str, String) {
    page.set_real_time_speed().await;
    let server = if page.leader().await == "S2" { "S3" } else { "S2" };
    page.pay("Alice", "Bob", 30).await;
    let key = format!("raftbank/{server}/{key}");
    page.wait_until("it is saved", async || !page.run(READ, vec![json!(key)]).await.is_null())
        .await;
    let script = "const [server, key] = arguments; raftbank.act(`crash ${server}`); \
                  localStorage.setItem(key, 'garbage'); raftbank.act(`restart ${server}`)";
    page.run(script, vec![json!(server), json!(key)]).await;
    page.sidebar().shows("is damaged, so it doesn’t start").await;
    (server, key)
}

async fn wait_until_repaired(page: &Page, server: &str) {
    page.named(&format!("Server {server}, follower")).appears().await;
    let repair_key = json!(format!("raftbank/{server}/repair"));
    let is_over = async || page.run(READ, vec![repair_key.clone()]).await.is_null();
    page.wait_until("the repair is over", is_over).await;
}

/// The banner repairs a damaged block. Undo brings the damaged disk back, in the storage too.
pub(crate) async fn a_repair_can_be_undone(page: &Page) {
    let (server, key) = damage(page, "block/2").await;
    let sidebar = page.sidebar();
    sidebar.button("Repair from the others").click().await;
    wait_until_repaired(page, server).await;
    let is_refilled = async || {
        page.run(READ, vec![json!(key)])
            .await
            .as_str()
            .is_some_and(|block| block.contains("\"amount\":30"))
    };
    page.wait_until("the block is back", is_refilled).await;
    page.assert_no_violations().await;

    sidebar.button("Undo").click().await;
    page.named(&format!("Server {server}, unreadable")).appears().await;
    // The storage changes only after the repaired bank has been archived.
    let is_damaged = async || page.run(READ, vec![json!(key)]).await == "garbage";
    page.wait_until("the damaged block is stored again", is_damaged).await;
}

/// The inspector repairs a server that lost its term and vote. A reload during the repair does no
/// harm.
pub(crate) async fn a_server_without_its_vote_comes_back_as_a_learner(page: &Page) {
    let (server, _) = damage(page, "state").await;
    page.button("Pause").click().await;
    page.inspect(server).await;
    let inspector = page.region("Inspector");
    inspector.button("Repair from the others").click().await;
    inspector.shows("Its repair first removes it from the cluster").await;

    page.reload().await;
    page.set_real_time_speed().await;
    wait_until_repaired(page, server).await;
    let stored = page.run("return Object.values(localStorage).join()", vec![]).await;
    let as_learner = format!("\"learners\":[\"{server}\"]");
    assert!(stored.as_str().is_some_and(|text| text.contains(&as_learner)), "{stored}");
    assert_eq!(page.balance("Bob").await, Some(130));
    page.assert_no_violations().await;
}

/// The inspector cancels a pending repair, which leaves the damaged keys unchanged and notes the
/// server's seat for the next repair.
pub(crate) async fn a_repair_can_be_cancelled(page: &Page) {
    let (server, key) = damage(page, "state").await;
    page.button("Pause").click().await;
    page.inspect(server).await;
    let inspector = page.region("Inspector");
    inspector.button("Repair from the others").click().await;
    inspector.button("Cancel the repair").click().await;
    inspector.button("Repair from the others").appears().await;
    let repair_key = json!(format!("raftbank/{server}/repair"));
    assert_eq!(page.run(READ, vec![repair_key]).await, json!("cancelled as voter"));
    assert_eq!(page.run(READ, vec![json!(key)]).await, json!("garbage"));
}

/// The inspector slows down one disk and restores its speed. Neither leaves a key in the storage.
pub(crate) async fn one_disk_can_be_slow(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.inspect(&leader).await;
    let inspector = page.region("Inspector");
    inspector.button("More actions").click().await;
    inspector.button("Slow down its disk").click().await;
    inspector.shows("800 ms, normally 1 ms").await;
    let keys = page.run("return Object.keys(localStorage).join()", vec![]).await;
    assert!(keys.as_str().is_some_and(|keys| !keys.contains("sync")), "{keys}");
    inspector.button("Restore disk speed").click().await;
    inspector.button("Slow down its disk").appears().await;
    page.pay("Alice", "Bob", 30).await;
    page.assert_no_violations().await;
}
