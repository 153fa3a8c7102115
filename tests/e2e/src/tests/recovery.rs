//! Nothing is lost to a slip, a reload, a killed browser or a bug.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::time::Duration;

/// Starting again, leaving a lesson and keeping another run can be undone, and a reload brings back
/// what was on the screen.
pub async fn nothing_is_lost_by_a_slip(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 30).await;
    let menu = async |line: &str| {
        page.button("More").click().await;
        page.named(line).click().await;
    };

    menu("This run").await;
    let story = page.region("Story");
    story.button("Start again").click().await;
    story.shows("Your old bank is kept").await;
    page.wait_until("all is new", async || page.balance("Bob").await == Some(100)).await;
    story.button("Undo").click().await;
    page.wait_until("all is back", async || page.balance("Bob").await == Some(130)).await;
    // What the browser keeps is the old run again.
    page.reload().await;
    page.at_full_speed().await;
    page.wait_until("after a reload, too", async || page.balance("Bob").await == Some(130)).await;

    // A lesson is left, and taken up where it was.
    page.button("Learn").click().await;
    page.find("searchbox", "Find a lesson").fill("pipeline\n").await;
    story.shows("Leave").await;
    let guest = page.state().await["seed"].clone();
    page.reload().await;
    page.wait_until("the lesson is back", async || {
        page.state().await["seed"] == guest && story.button("Leave").is_there().await
    })
    .await;
    story.button("Leave").click().await;
    page.wait_until("the own bank is back", async || page.balance("Bob").await == Some(130)).await;
    menu("This run").await;
    story.button("Undo").click().await;
    page.wait_until("the lesson is back again", async || page.state().await["seed"] == guest).await;
    page.is_safe().await;
}

/// Money moves, the leader crashes, another takes over, the tab is reloaded: the balances and the
/// chain are still there, and go on growing. So is what proves a payment.
pub async fn the_bank_survives_a_reload(page: &Page) {
    page.at_full_speed().await;
    let first = page.leader().await;
    page.pay("Alice", "Bob", 30).await;
    assert_eq!(page.balance("Bob").await, Some(130));

    page.named("Crash the leader").click().await;
    page.server(&first).appears().await;
    page.wait_until("another server leads", async || page.leader().await != first).await;
    page.pay("Bob", "Carol", 5).await;
    let height = page.height().await;
    assert!(height >= 3, "an opening block and two payments, but the height is {height}");

    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    page.wait_until("the chain is there again", async || page.height().await > height).await;
    assert_eq!(page.balance("Alice").await, Some(70));
    assert_eq!(page.balance("Bob").await, Some(125));
    assert_eq!(page.balance("Carol").await, Some(105));

    page.open_tab("Chain").await;
    let search = page.region("Workspace").find("searchbox", "Find in the chain");
    search.fill("Alice Bob 30").await;
    search.press(&char::from(Key::Enter).to_string()).await;
    page.region("Inspector").button("Save Alice’s receipt").appears().await;

    let height = page.height().await;
    page.pay("Carol", "Alice", 1).await;
    assert!(page.height().await > height, "the chain goes on growing");
    page.is_safe().await;
}

/// A request that nobody can answer is still there after a reload, and then is answered once.
pub async fn an_unanswered_request_survives_a_reload(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.run("['S1', 'S2', 'S3'].forEach((id) => raftbank.act(`crash ${id}`))", vec![]).await;
    page.ask_to_pay("Alice", "Bob", 7).await;
    assert_eq!(page.committed("Alice").await, 0, "there is no majority");

    page.reload().await;
    page.at_full_speed().await;
    page.leader().await;
    page.wait_until("the request is answered", async || page.committed("Alice").await == 1).await;
    assert_eq!(page.balance("Alice").await, Some(93));
    page.is_safe().await;
}

/// What was shown as committed is there when the browser was killed a moment later: the first time it
/// had written nothing by itself yet, the second time something older.
pub async fn a_killed_browser_loses_nothing(page: &Page) {
    let profile = std::env::temp_dir().join(format!("raftbank-e2e-{}", std::process::id()));
    for left in [90, 80] {
        let killed = page.open_in(&profile).await;
        killed.at_full_speed().await;
        killed.leader().await;
        killed.pay("Alice", "Bob", 10).await;
        assert_eq!(killed.balance("Alice").await, Some(left));
        tokio::time::sleep(Duration::from_secs(1)).await;
        killed.kill().await;
    }
    let back = page.open_in(&profile).await;
    back.at_full_speed().await;
    back.leader().await;
    back.pay("Bob", "Carol", 1).await;
    assert_eq!(back.balance("Alice").await, Some(80));
    let says = back.region("Story").texts().await.concat();
    assert!(!says.contains("missing"), "{says}");
    back.is_safe().await;
    back.close().await;
    std::fs::remove_dir_all(profile).expect("the browser has ended");
}

/// The engine stops on a bug: the page says what happened, gives the run, and leads back to
/// before it. What the browser keeps is as it was.
pub async fn a_bug_loses_nothing(page: &Page) {
    page.at_full_speed().await;
    let leader = page.leader().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;
    let before = page.run("return Object.keys(localStorage)", vec![]).await;
    assert!(before.as_array().is_some_and(|keys| !keys.is_empty()), "the bank is kept");
    let height = page.height().await;

    let stop = "try { window.raftbank.panic('an invented reason'); } catch {}";
    page.run(stop, vec![]).await;
    page.alert().shows("The engine stopped on a bug").await;
    page.alert().shows("an invented reason").await;
    page.alert().shows("api.rs").await;
    let errors = page.console_errors().await;
    assert!(errors.iter().any(|it| it.contains("an invented reason")), "{errors:?}");

    // The tab is alive, and gives the run.
    let run = page.download(&page.alert().button("Save the run")).await;
    let run: Value = serde_json::from_str(&run.text).expect("a run is JSON");
    assert_eq!(run["version"], json!(4));
    assert!(run["actions"].to_string().contains("transfer"), "{}", run["actions"]);

    page.alert().button("Go back to before it").click().await;
    let story = page.region("Story");
    story.button("Leave").appears().await;
    page.button("Play").appears().await;
    let state = page.state().await;
    assert!(state["now_ms"].as_f64().is_some_and(|now| now > 0.0), "{state}");
    page.at_full_speed().await;
    page.button("Play").click().await;
    page.wait_until("what was done is done again", async || page.committed("Alice").await == 1)
        .await;
    page.button("Pause").click().await;
    let lost = "return arguments[0].filter((key) => localStorage.getItem(key) === null)";
    assert_eq!(page.run(lost, vec![before]).await, json!([]), "nothing that was kept is lost");

    story.button("Leave").click().await;
    page.at_full_speed().await;
    page.wait_until("the bank goes on", async || page.height().await >= height).await;
    page.wait_until("the money is there", async || page.balance("Bob").await == Some(130)).await;
    page.server(&leader).appears().await;
    page.is_safe().await;
}
