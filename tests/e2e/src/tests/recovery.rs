//! Tests that the bank survives user mistakes, reloads, a killed browser and an engine panic.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// Starting again and leaving a lesson can both be undone, and a reload restores the run that was
/// shown.
pub(crate) async fn starting_again_and_leaving_a_lesson_can_be_undone(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.open_from_menu("Settings").await;
    let sidebar = page.sidebar();
    sidebar.button("Start again").click().await;
    sidebar.shows("Your old bank is kept").await;
    page.wait_until("all is new", async || page.balance("Bob").await == Some(100)).await;
    sidebar.button("Undo").click().await;
    page.wait_until("all is back", async || page.balance("Bob").await == Some(130)).await;
    // The undo also restored the saved bank.
    page.reload().await;
    page.set_real_time_speed().await;
    page.wait_until("after a reload, too", async || page.balance("Bob").await == Some(130)).await;

    // Leave a lesson, and return to it with Undo.
    page.button("Learn").click().await;
    page.find("searchbox", "Find a lesson").fill("pipeline\n").await;
    sidebar.shows("Leave").await;
    let lesson_seed = page.state().await["seed"].clone();
    page.reload().await;
    page.wait_until("the lesson is back", async || {
        page.state().await["seed"] == lesson_seed && sidebar.button("Leave").exists().await
    })
    .await;
    sidebar.button("Leave").click().await;
    page.wait_until("the user's bank is back", async || page.balance("Bob").await == Some(130))
        .await;
    page.open_from_menu("Settings").await;
    sidebar.button("Undo").click().await;
    page.wait_until("the lesson is back again", async || page.state().await["seed"] == lesson_seed)
        .await;
    page.assert_no_violations().await;
}

/// After payments, a leader crash and a reload, the balances, the chain and the receipts are
/// intact, and the chain keeps growing.
pub(crate) async fn the_bank_survives_a_reload(page: &Page) {
    let first = page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    assert_eq!(page.balance("Bob").await, Some(130));

    page.named("Crash the leader").click().await;
    page.server(&first).appears().await;
    page.wait_until("another server leads", async || page.leader().await != first).await;
    page.pay("Bob", "Carol", 5).await;
    let commit_index = page.commit_index().await;
    assert!(
        commit_index >= 3,
        "an opening block and two payments, but the commit index is {commit_index}"
    );

    page.reload().await;
    page.leader_in_real_time().await;
    page.wait_until("the chain is there again", async || page.commit_index().await > commit_index)
        .await;
    assert_eq!(page.balance("Alice").await, Some(70));
    assert_eq!(page.balance("Bob").await, Some(125));
    assert_eq!(page.balance("Carol").await, Some(105));

    page.open_tab("Chain").await;
    let search = page.region("Workspace").find("searchbox", "Find in the chain");
    search.fill("Alice Bob 30").await;
    search.press(&char::from(Key::Enter).to_string()).await;
    page.region("Inspector").button("Save Alice’s receipt").appears().await;

    let commit_index = page.commit_index().await;
    page.pay("Carol", "Alice", 1).await;
    assert!(page.commit_index().await > commit_index, "the chain goes on growing");
    page.assert_no_violations().await;
}

/// A request that is pending for lack of a quorum survives a reload, and is then executed exactly
/// once.
pub(crate) async fn an_unanswered_request_survives_a_reload(page: &Page) {
    page.leader_in_real_time().await;
    page.run("['S1', 'S2', 'S3'].forEach((id) => raftbank.act(`crash ${id}`))", vec![]).await;
    page.submit_payment("Alice", "Bob", 7).await;
    assert_eq!(page.committed("Alice").await, 0, "there is no majority");

    page.reload().await;
    page.leader_in_real_time().await;
    page.wait_until("the request is answered", async || page.committed("Alice").await == 1).await;
    assert_eq!(page.balance("Alice").await, Some(93));
    page.assert_no_violations().await;
}

/// A killed browser takes localStorage back in time. This does the same without a kill, to a moment
/// after the journal's full copy, so that only a batch of changes has the payment.
pub(crate) async fn the_journal_restores_what_local_storage_lost(page: &Page) {
    page.leader_in_real_time().await;
    let has_full_copy = "return raftbankJournal.read(0).then((batches) => batches.length > 0)";
    page.wait_until("the journal has begun", async || {
        page.run(has_full_copy, vec![]).await == true
    })
    .await;
    let earlier = page.run("return { ...localStorage }", vec![]).await;
    page.pay("Alice", "Bob", 10).await;
    page.wait_for_journal().await;

    page.add_init_script(&format!("localStorage.clear(); Object.assign(localStorage, {earlier});"))
        .await;
    page.reload().await;
    page.client_card("Bob, 110").appears().await;
    page.assert_no_violations().await;
}

/// A bank that a lie broke in release 0.5.0 names the liar, and can be left for a sound one.
pub(crate) async fn a_broken_bank_is_rebuilt(page: &Page) {
    let keys = include_str!("../../../released/3065275c/broken/three_servers.json");
    let script = format!("localStorage.clear(); Object.assign(localStorage, {keys});");
    let restore = page.add_init_script(&script).await;
    page.reload().await;
    page.remove_init_script(restore).await;
    page.sidebar().shows("S2 lied").await;
    page.client_card("Bob, 110").appears().await;

    page.sidebar().named("Rebuild the bank").click().await;
    page.sidebar().shows("Your old bank is kept").await;
    page.reload().await;
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 5).await;
    page.client_card("Bob, 115").appears().await;
    page.assert_no_violations().await;
}

/// A payment shown as committed survives killing the browser. At the first kill the browser has not
/// flushed localStorage yet, and at the second it has flushed only older data.
pub(crate) async fn a_killed_browser_loses_nothing(page: &Page) {
    let profile = std::env::temp_dir().join(format!("raftbank-e2e-{}", std::process::id()));
    for balance in [90, 80] {
        let killed = page.open_in(&profile).await;
        killed.leader_in_real_time().await;
        killed.pay("Alice", "Bob", 10).await;
        killed.client_card(&format!("Alice, {balance}")).appears().await;
        killed.kill().await;
    }
    let reopened = page.open_in(&profile).await;
    reopened.leader_in_real_time().await;
    reopened.pay("Bob", "Carol", 1).await;
    assert_eq!(reopened.balance("Alice").await, Some(80));
    let text = reopened.sidebar().texts().await.concat();
    assert!(!text.contains("missing"), "{text}");
    reopened.assert_no_violations().await;
    reopened.close().await;
    std::fs::remove_dir_all(profile).expect("the browser has ended");
}

/// After an engine panic the page reports it, offers the run as a file, and can go back to before
/// it. The saved bank is intact.
pub(crate) async fn an_engine_panic_loses_nothing(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 30).await;
    page.button("Pause").click().await;
    let before = page.run("return Object.keys(localStorage)", vec![]).await;
    assert!(before.as_array().is_some_and(|keys| !keys.is_empty()), "the bank is kept");
    let commit_index = page.commit_index().await;

    let stop = "try { window.raftbank.panic('an invented reason'); } catch {}";
    page.run(stop, vec![]).await;
    page.alert().shows("The engine stopped on a bug").await;
    page.alert().shows("an invented reason").await;
    page.alert().shows("api.rs").await;
    let errors = page.console_errors().await;
    assert!(errors.iter().any(|error| error.contains("an invented reason")), "{errors:?}");

    // The tab still responds and can save the run.
    let run = page.download(&page.alert().button("Save the run")).await;
    let run: Value = serde_json::from_str(&run.text).expect("a run is JSON");
    assert_eq!(run["version"], json!(4));
    assert!(run["actions"].to_string().contains("transfer"), "{}", run["actions"]);

    page.alert().button("Go back to before it").click().await;
    let sidebar = page.sidebar();
    sidebar.button("Leave").appears().await;
    page.button("Play").appears().await;
    let state = page.state().await;
    assert!(state["now_ms"].as_f64().is_some_and(|now| now > 0.0), "{state}");
    page.set_real_time_speed().await;
    page.button("Play").click().await;
    page.wait_until("what was done is done again", async || page.committed("Alice").await == 1)
        .await;
    page.button("Pause").click().await;
    let lost = "return arguments[0].filter((key) => localStorage.getItem(key) === null)";
    assert_eq!(page.run(lost, vec![before]).await, json!([]), "nothing that was kept is lost");

    sidebar.button("Leave").click().await;
    page.set_real_time_speed().await;
    page.wait_until("the bank goes on", async || page.commit_index().await >= commit_index).await;
    page.wait_until("the money is there", async || page.balance("Bob").await == Some(130)).await;
    page.server(&leader).appears().await;
    page.assert_no_violations().await;
}

/// A trap is no panic, so the engine's own banner does not report it.
pub(crate) async fn a_trap_is_reported(page: &Page) {
    page.set_real_time_speed().await;
    page.pay("Alice", "Bob", 30).await;
    // The engine reads the clock in every frame.
    page.add_init_script(
        "const now = performance.now.bind(performance);
        performance.now = () => {
          if (window.traps) throw new WebAssembly.RuntimeError('an invented trap');
          return now();
        };",
    )
    .await;
    page.reload().await;
    page.set_real_time_speed().await;
    page.run("window.traps = true", vec![]).await;
    page.alert().shows("The browser stopped the engine").await;
    page.alert().shows("an invented trap").await;
    assert!(page.console_errors().await.concat().contains("an invented trap"));

    page.alert().button("Load the page again").click().await;
    page.set_real_time_speed().await;
    page.wait_until("the money is there", async || page.balance("Bob").await == Some(130)).await;
}
