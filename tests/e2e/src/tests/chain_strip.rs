//! Tests of the blockchain strip: tampering in place, and forks.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// A block is pressed, changed, mined again, written, refused at the restart, and repaired.
pub(crate) async fn a_block_is_tampered_with_in_place(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 10).await;
    page.pay("Bob", "Carol", 15).await;
    let (strip, tamper) = (page.region("Blockchain"), page.region("Tamper"));

    // The block's term depends on how the first election went.
    let name = strip.named("Block 2").name().await;
    let block_and_term = name.split(", ").take(2).collect::<Vec<_>>().join(", ");

    // Escape discards the edit, and the bank runs on.
    strip.named("Block 2").click().await;
    page.button("Play").appears().await;
    strip.text_field("Amount").fill("7").await;
    strip.shows("tampered").await;
    page.type_keys(&char::from(Key::Escape).to_string()).await;
    page.button("Pause").appears().await;
    strip.named(&format!("{block_and_term}, committed")).click().await;

    strip.text_field("Amount").fill("50").await;
    tamper.shows("All five defences catch the change").await;
    strip.shows("parent does not match").await;
    let alice = page.client_card("Alice");
    let disagrees = async || alice.name().await.contains("copy says 50");
    page.wait_until("Alice's card shows the forged balance", disagrees).await;
    tamper.button("Mine again").click().await;
    tamper.shows("Four defences").await;
    tamper.button("Mine again").click().await;
    tamper.shows("Three defences").await;
    tamper.shows("will refuse to start: the leader never signed your block 2").await;

    tamper.button("Write to disk").click().await;
    tamper.named("Restart S").click().await;
    tamper.shows("refuses to start: the leader never signed your block 2").await;
    tamper.button("Repair from the others").click().await;
    tamper.shows("has the real block 2 again").await;
    strip.shows("Alice → Bob 10").await;
    tamper.button("Done").click().await;
    assert_eq!(page.balance("Bob").await, Some(95));
    page.assert_no_violations().await;
}

/// A leader in the minority mines a block, which the majority's block overwrites after the heal.
pub(crate) async fn the_strip_forks_and_the_heal_overwrites_the_loser(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 1).await;
    let actions = [format!("isolate {leader}"), format!("Alice: transfer Bob 10 via {leader}")];
    page.run("arguments[0].forEach(action => raftbank.act(action))", vec![json!(actions)]).await;
    let strip = page.region("Blockchain");
    strip.shows(&format!("only on {leader}")).await;
    // A new leader that already has the payment mines no empty block, so the height varies.
    let height =
        page.wait_for("the payment is committed", async || second_height(page).await).await;
    let block = if height == 3 { "the other block" } else { "block" };
    strip.shows(&format!("The same payment is already committed in {block} {height}.")).await;
    page.named("Heal the network").click().await;
    strip.shows(&format!("discarded by {leader}")).await;
    page.wait_until("Bob is paid once", async || page.balance("Bob").await == Some(111)).await;
    page.assert_no_violations().await;
}

/// Returns the height of the block that holds Alice's second payment, once she has the reply.
async fn second_height(page: &Page) -> Option<u64> {
    let requests = page.requests("Alice").await;
    requests.iter().find(|request| request["seq"] == 2)?["height"].as_u64()
}
