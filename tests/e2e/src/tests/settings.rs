//! Tests of what the menu and a server's panel lead to: Settings, About, saved state and logs.

use e2e::Page;
use serde_json::{Value, json};

async fn choose_in_menu(page: &Page, label: &str) {
    page.button("More").click().await;
    page.find("menu", "More").named(label).click().await;
}

/// Returns the number of servers, the longest delay and the number of actions of the shown run.
async fn set_up(page: &Page) -> Value {
    let script = "const { config, actions } = raftbank.export();
                  return [config.servers, config.network.delay_max, actions.length]";
    page.run(script, vec![]).await
}

/// Undo restores the old bank with its own settings, which *Start again* then uses.
pub(crate) async fn the_originals_set_up_is_five_presses_and_can_be_undone(page: &Page) {
    page.region("Cluster").appears().await;
    let sidebar = page.sidebar();
    let before = set_up(page).await;
    page.set_viewport(390, 664).await;
    choose_in_menu(page, "Settings").await;
    sidebar.find("radio", "3").click().await;
    sidebar.find("radio", "1–5 s").click().await;
    let needs_no_scrolling = "const sheet = document.querySelector('aside');
        const bottom = (element) => element.getBoundingClientRect().bottom;
        return bottom(sheet.querySelector('[type=submit]')) + sheet.scrollTop <= bottom(sheet)";
    assert_eq!(page.run(needs_no_scrolling, vec![]).await, true);
    page.assert_accessible("html", "Settings").await;
    sidebar.button("Start a new bank").click().await;
    sidebar.shows("A new bank has started.").await;
    assert_eq!(set_up(page).await, json!([3, 5_000_000, 0]));

    sidebar.button("Undo").click().await;
    sidebar.shows("The bank runs with these settings.").await;
    assert_eq!(set_up(page).await, before);
    sidebar.button("Start again").click().await;
    sidebar.button("Undo").appears().await;
    assert_eq!(set_up(page).await, before);
}

/// The first bank is the paper's Raft. With the extensions, the trace behind *Why?* names pre-vote, and
/// leads back to a bank without it.
pub(crate) async fn the_papers_raft_is_one_press(page: &Page) {
    let rules_off = async || page.state().await["safety"]["rules_off"].clone();
    assert_eq!(rules_off().await, json!(["pre-vote", "check-quorum"]));
    page.open_from_menu("Settings").await;
    page.sidebar().named("Rules").click().await;
    page.sidebar().button("Raft with extensions").click().await;
    page.reload().await;
    assert_eq!(rules_off().await, json!([]));

    let lose_majority = "for (const id of [1, 2, 3]) raftbank.act(`crash S${id}`);
                         return raftbank.run(3000)";
    page.run(lose_majority, vec![]).await;
    let sidebar = page.sidebar();
    sidebar.button("Why?").click().await;
    sidebar.button("Show the trace").click().await;
    sidebar.shows("Pre-vote, an extension that the Raft paper").await;
    sidebar.button("Start again with Raft as in the paper").click().await;
    page.wait_until("the extensions are off", async || rules_off().await != json!([])).await;
}

pub(crate) async fn saved_state_and_logs_are_two_presses_away(page: &Page) {
    page.region("Cluster").appears().await;
    page.run("return raftbank.run(1500)", vec![]).await;
    page.run("raftbank.act('Alice: transfer Bob 7'); return raftbank.run(1000)", vec![]).await;
    page.pause().await;
    let (inspector, workspace) = (page.region("Inspector"), page.region("Workspace"));
    page.inspect("S3").await;
    inspector.button("Saved state").click().await;
    inspector.group("Saved state").shows("\"amount\": 7").await;
    let file = page.download(&inspector.button("Download what is on the disk of S3")).await;
    assert!(file.text.starts_with("{\n  \"term\": 1,\n  \"vote\": "), "{}", file.text);

    inspector.button("S3’s log").click().await;
    workspace.list("Events").shows("started with an empty disk").await;
    choose_in_menu(page, "Channel log").await;
    workspace.list("Events").shows("heartbeat").await;
    let lines = workspace.list("Events").text().await;
    assert!(!lines.contains("timer fired"), "only messages are listed: {lines}");
}

pub(crate) async fn about_gives_the_credits(page: &Page) {
    choose_in_menu(page, "Help").await;
    page.find("radio", "About").click().await;
    for text in ["Zexi Huang", "Mert Kosan", "Ongaro", "MIT licence"] {
        page.sidebar().shows(text).await;
    }
    page.assert_accessible("html", "About").await;
}
