//! The log of somebody else's Raft.

use e2e::Page;
use serde_json::json;

/// The log of somebody's own Raft: the example and the first promise that it broke, its lines and its
/// film; the same again after a reload; a log that was typed, with words of its own, and the next
/// promise that it broke.
pub async fn a_foreign_log_is_judged(page: &Page) {
    page.button("More").click().await;
    page.named("Your own Raft").click().await;
    page.named("Try the example").click().await;
    let story = page.region("Story");
    story.shows("The first broken promise").await;
    story.shows("S2 forgot its vote").await;
    page.find("application", "Space-time diagram").appears().await;
    let is_wide = "return 2 * document.querySelector('.picture').clientWidth > innerWidth";
    assert_eq!(page.run(is_wide, vec![]).await, json!(true), "the diagram has the bank's place");
    page.is_safe().await;

    story.button("Find in the log").click().await;
    story.find("searchbox", "Find in the log").fill("s2 grant").await;
    story.shows("12 lines").await;
    // The Home key.
    page.find("slider", "Moment").press("\u{e011}").await;
    let timeline = page.region("Timeline");
    timeline.shows("0.000").await;
    timeline.choice("Speed").choose("100× speed").await;
    timeline.button("Play").click().await;
    timeline.shows("1.636").await;
    timeline.button("Play").appears().await;

    page.reload().await;
    story.shows("S2 forgot its vote").await;
    page.button("Close example.log").click().await;

    let lines = [
        "1 Elected S1 term=1",
        "2 Elected S2 term=1",
        "3 GRANT S3 -> S1 term=2",
        "4 GRANT S3 -> S2 term=2",
    ];
    page.text_field("Your log").fill(&lines.join("\n")).await;
    // Whoever leaves the field has typed all of it.
    page.type_keys("\u{e004}").await;
    page.named("1 word unknown here").click().await;
    story.choice("Elected").choose("LEAD S1 term=4").await;
    story.shows("S1 and S2 both led term 1").await;
    page.button("Next broken promise").click().await;
    story.shows("Broken promise 2 of 2").await;
    page.button("Close typed log").click().await;
    page.button("Close").click().await;
    page.region("Cluster").appears().await;
}
