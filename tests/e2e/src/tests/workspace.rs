//! Tests of the workspace's views: Logs, Chain, Space-time, History, Charts, Links, Events and
//! Follow.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// The first view shows all logs side by side. A block is selected with the mouse, and its neighbours
/// with the keyboard.
pub(crate) async fn the_workspace_shows_all_logs(page: &Page) {
    page.leader_in_real_time().await;
    for amount in 1..=3 {
        page.pay("Alice", "Bob", amount).await;
    }
    page.button("Pause").click().await;
    page.open_tab("Logs").await;
    let logs = page.region("Workspace").find("grid", "All logs, aligned by index");
    logs.named("S1, block 2: ").click().await;
    let inspector = page.region("Inspector");
    inspector.shows("Alice to Bob, 1").await;
    inspector.shows("2, S1’s copy").await;

    let [down, left, end] = [Key::Down, Key::Left, Key::End].map(|key| char::from(key).to_string());
    logs.press(&down).await;
    inspector.shows("2, S2’s copy").await;
    logs.press(&left).await;
    inspector.shows("1, S2’s copy").await;
    logs.press(&end).await;
    inspector.shows("Alice to Bob, 3").await;

    page.run("raftbank.act('crash S3')", vec![]).await;
    logs.named("Server S3, crashed").appears().await;
    page.assert_no_violations().await;
}

/// A block is found in the chain and modified on one disk. That server refuses to start until the
/// change is undone.
pub(crate) async fn a_stored_block_is_tampered_with(page: &Page) {
    page.leader_in_real_time().await;
    for amount in 1..=3 {
        page.pay("Alice", "Bob", amount).await;
    }
    page.open_tab("Chain").await;
    let workspace = page.region("Workspace");
    let search = workspace.find("searchbox", "Find in the chain");
    let enter = char::from(Key::Enter);
    search.fill("the moon").await;
    search.press(&enter.to_string()).await;
    workspace.shows("No results").await;
    search.fill("Alice Bob 1").await;
    search.press(&enter.to_string()).await;

    let inspector = page.region("Inspector");
    inspector.shows("Alice to Bob, 1").await;
    workspace.shows("Balances after block 2").await;
    inspector.button("Tamper with it").click().await;
    let tamper = page.region("Tamper");
    let amount = page.region("Blockchain").text_field("Amount");
    amount.fill("much").await;
    tamper.any("alert").shows("whole number").await;
    amount.fill("50").await;
    workspace.shows("edited, not written yet").await;
    tamper.button("Write to disk").click().await;
    tamper.named("Restart S").click().await;
    tamper.shows("refuses to start").await;
    tamper.button("Undo").click().await;
    tamper.shows("Change the amount in block 2").await;
    let is_real = async || !workspace.text().await.contains("’s disk");
    page.wait_until("the Chain view shows the real disk", is_real).await;
    page.assert_no_violations().await;
}

/// The space-time diagram is zoomed and panned by mouse and keyboard, and an event in it is
/// selected.
pub(crate) async fn the_space_time_diagram_zooms_pans_and_selects(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 5).await;
    page.pause().await;
    page.open_tab("Space-time").await;
    let workspace = page.region("Workspace");
    let diagram = workspace.find("application", "Space-time diagram");
    diagram.appears().await;

    // The timeline shades the time range that the diagram shows.
    let shade = async || page.run(SHADED_RANGE, vec![]).await;
    for (gesture, expected) in [("drag", "another time range"), ("wheel", "a shorter time range")] {
        let before = shade().await;
        page.run(POINTER, vec![json!(gesture)]).await;
        page.wait_until(expected, async || shade().await != before).await;
    }
    for keys in ["-", "+", "0", "0"] {
        let before = shade().await;
        diagram.press(keys).await;
        page.wait_until("another time range", async || shade().await != before).await;
    }

    let key = |key: Key| char::from(key).to_string();
    let event = diagram.find("status", "Event");
    diagram.press(&key(Key::End)).await;
    page.wait_until("the last event is read", async || !event.text().await.is_empty()).await;
    diagram.press(&key(Key::Enter)).await;
    page.region("Inspector").appears().await;

    let votes = workspace.button("Votes");
    votes.click().await;
    page.wait_until("votes are hidden", async || page.run(VOTES, vec![]).await == "false").await;
    page.assert_no_violations().await;
}

/// Script that returns the position and width of the timeline's shaded range.
const SHADED_RANGE: &str = "
    const shade = document.querySelector('.track .window');
    return shade && shade.getAttribute('x') + ' ' + shade.getAttribute('width')";

const VOTES: &str = "
    const votes = [...document.querySelectorAll('.view-filter button')].find((it) => it.textContent == 'Votes');
    return votes.getAttribute('aria-pressed')";

/// Script that drags the diagram to the right, or zooms it with the wheel.
const POINTER: &str = "
    const drawing = document.querySelector('.diagram > svg'), place = drawing.getBoundingClientRect();
    const send = (kind, type, x, more) => drawing.dispatchEvent(new kind(type, {
        bubbles: true, cancelable: true, clientX: place.left + x, clientY: place.top + 90,
        pointerId: 1, pointerType: 'mouse', button: 0, ...more }));
    if (arguments[0] == 'wheel') return send(WheelEvent, 'wheel', 300, { deltaY: -200, ctrlKey: true });
    send(PointerEvent, 'pointerdown', 300);
    send(PointerEvent, 'pointermove', 400);
    send(PointerEvent, 'pointerup', 400);
";

/// The client history reports whether it is linearizable, and links to the first wrong response.
pub(crate) async fn the_clients_history_shows_the_first_error(page: &Page) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 5).await;
    page.pause().await;
    let workspace = page.region("Workspace");
    page.open_tab("History").await;
    workspace.shows("Linearizable").await;

    // In this lesson, a leader that skips read confirmation serves a stale read.
    let enter = char::from(Key::Enter).to_string();
    page.button("Learn").press(&enter).await;
    let search = page.find("searchbox", "Find a lesson");
    search.fill("ask before you answer").await;
    search.press(&enter).await;
    page.sidebar().button("Leave").appears().await;
    page.open_tab("History").await;
    page.wait_until("linearizability is violated", async || {
        page.run(ADVANCE_LESSON, vec![]).await == true
    })
    .await;
    workspace.named("Not linearizable").press(&enter).await;
    page.region("Cluster").shows("Balance check").await;
    page.button("Leave").click().await;
    page.wait_until("the user's bank is back", async || page.balance("Bob").await == Some(105))
        .await;
}

/// Script that advances the lesson by one step, skipping quizzes, and returns whether the history
/// is no longer linearizable.
const ADVANCE_LESSON: &str = "
    const next = [...document.querySelectorAll('.sidebar :is(.marking, .footer) button')]
        .find((button) => /^(Next$|Skip)/.test(button.textContent.trim()));
    next?.click();
    return /Not linearizable/.test(document.querySelector('#workspace').textContent);
";

/// The charts read out their values at a selected moment, and can jump to it.
pub(crate) async fn charts_show_values_and_jump_to_a_moment(page: &Page) {
    page.start_with(5, &[]).await;
    page.run("raftbank.act('load 20/s'); return raftbank.run(27000).then(() => 0)", vec![]).await;
    page.open_tab("Charts").await;
    let charts = page.region("Workspace").find("application", "Charts of the run");
    let key = |key: Key| char::from(key).to_string();
    charts.press(&key(Key::End)).await;
    charts.press(&key(Key::Left).repeat(5)).await;
    charts.find("status", "Event").shows("Median latency").await;
    charts.press(&key(Key::Enter)).await;
    page.region("Inspector").named("Go to 2").click().await;
    page.wait_until("that moment is shown", async || {
        page.state().await["looking_at_ms"].is_number()
    })
    .await;
    page.assert_no_violations().await;
}

/// A link is cut in one direction with the mouse and restored with the keyboard. The Links, Log and
/// Follow views all show the cut.
pub(crate) async fn a_one_way_link_cut_shows_in_three_views(page: &Page) {
    // With pre-vote, so that the follower that hears nothing does not depose the leader.
    page.start_with(5, &[]).await;
    page.button("Play").click().await;
    let leader = page.leader_in_real_time().await;
    let other = if leader == "S1" { "S2" } else { "S1" };
    let (outgoing, back) = (format!("{leader} to {other}"), format!("{other} to {leader}"));
    page.open_tab("Links").await;
    let workspace = page.region("Workspace");

    workspace.button(&format!("{outgoing}: 10–30 ms")).click().await;
    let direction = page.region("Inspector").find("region", &outgoing);
    direction.shows("open").await;
    workspace.button(&format!("{outgoing}: 10–30 ms")).click().await;
    workspace.button(&format!("{outgoing}: cut")).appears().await;
    workspace.button(&format!("{back}: 10–30 ms")).appears().await;
    direction.shows("cut").await;

    page.open_tab("Events").await;
    workspace.find("searchbox", "Find an event").fill("cut link").await;
    workspace.list("Events").shows(&format!("The link from {outgoing} is cut")).await;
    page.pay("Alice", "Bob", 5).await;
    page.open_tab("Follow").await;
    workspace.shows("cut off").await;

    let enter = char::from(Key::Enter).to_string();
    page.open_tab("Links").await;
    // The payment has taken the sidebar, so the first press selects the link again.
    workspace.button(&format!("{outgoing}: cut")).press(&enter).await;
    direction.shows("cut").await;
    workspace.button(&format!("{outgoing}: cut")).press(&enter).await;
    workspace.button(&format!("{outgoing}: 10–30 ms")).appears().await;
    page.assert_no_violations().await;
}
