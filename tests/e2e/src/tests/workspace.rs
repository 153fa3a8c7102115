//! The views of the workspace.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// All logs side by side: a block is selected by pointer, its neighbours with keys.
pub async fn the_ledger_shows_all_logs(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    for amount in 1..=3 {
        page.pay("Alice", "Bob", amount).await;
    }
    page.button("Pause").click().await;
    page.open_tab("Ledger").await;
    let logs = page.region("Workspace").find("grid", "All logs, aligned by height");
    logs.named("S1, block 2: ").click().await;
    let inspector = page.region("Inspector");
    inspector.shows("Alice to Bob, 1").await;
    inspector.shows("2 of S1").await;

    let [down, left, end] = [Key::Down, Key::Left, Key::End].map(|key| char::from(key).to_string());
    logs.press(&down).await;
    inspector.shows("2 of S2").await;
    logs.press(&left).await;
    inspector.shows("1 of S2").await;
    logs.press(&end).await;
    inspector.shows("Alice to Bob, 3").await;

    page.run("raftbank.act('crash S3')", vec![]).await;
    logs.named("S3 crashed").appears().await;
    page.is_safe().await;
}

/// A block is found in the chain and changed on a disk: its server refuses to start, until the change
/// is taken back.
pub async fn a_stored_block_is_tampered_with(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    for amount in 1..=3 {
        page.pay("Alice", "Bob", amount).await;
    }
    page.open_tab("Chain").await;
    let workspace = page.region("Workspace");
    let search = workspace.find("searchbox", "Find in the chain");
    let enter = char::from(Key::Enter);
    search.fill("the moon").await;
    search.press(&enter.to_string()).await;
    workspace.shows("Nothing found").await;
    search.fill("Alice Bob 1").await;
    search.press(&enter.to_string()).await;

    let inspector = page.region("Inspector");
    inspector.shows("Alice to Bob, 1").await;
    workspace.shows("Balances after block 2").await;
    inspector.button("Change a payment…").click().await;
    let amount = inspector.text_field("Amount: Alice pays Bob");
    amount.fill("much").await;
    inspector.any("alert").shows("whole number").await;
    amount.fill("50").await;
    inspector.shows("do not match").await;
    workspace.shows("edited, not written yet").await;
    inspector.named("Write it to S").click().await;
    inspector.named("Restart S").click().await;
    inspector.shows("refuses to start").await;
    inspector.button("Undo").click().await;
    inspector.shows("committed").await;
    page.is_safe().await;
}

/// Space-time is zoomed and panned, by pointer and by keys, and what is pressed in it is selected.
pub async fn the_diagram_leads_to_its_events(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 5).await;
    page.stop_the_clock().await;
    page.open_tab("Space-time").await;
    let workspace = page.region("Workspace");
    let diagram = workspace.find("application", "Space-time diagram");
    diagram.appears().await;

    // The film shades the stretch that is shown.
    let shade = async || page.run(SHADE, vec![]).await;
    for (way, expected) in [("drag", "another stretch"), ("wheel", "a shorter stretch")] {
        let before = shade().await;
        page.run(POINTER, vec![json!(way)]).await;
        page.wait_until(expected, async || shade().await != before).await;
    }
    for keys in ["-", "+", "0", "0"] {
        let before = shade().await;
        diagram.press(keys).await;
        page.wait_until("another stretch", async || shade().await != before).await;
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
    page.is_safe().await;
}

/// Where the film is shaded.
const SHADE: &str = "
    const shade = document.querySelector('.film .window');
    return shade && shade.getAttribute('x') + ' ' + shade.getAttribute('width')";

const VOTES: &str = "
    const votes = [...document.querySelectorAll('.sift button')].find((it) => it.textContent == 'Votes');
    return votes.getAttribute('aria-pressed')";

/// Drags the diagram to the right, or zooms with the wheel.
const POINTER: &str = "
    const drawing = document.querySelector('.picture > svg'), place = drawing.getBoundingClientRect();
    const send = (kind, type, x, more) => drawing.dispatchEvent(new kind(type, {
        bubbles: true, cancelable: true, clientX: place.left + x, clientY: place.top + 90,
        pointerId: 1, pointerType: 'mouse', button: 0, ...more }));
    if (arguments[0] == 'wheel') return send(WheelEvent, 'wheel', 300, { deltaY: -200, ctrlKey: true });
    send(PointerEvent, 'pointerdown', 300);
    send(PointerEvent, 'pointermove', 400);
    send(PointerEvent, 'pointerup', 400);
";

/// The history says whether it is linearizable, and leads to the first answer that is wrong.
pub async fn the_clients_history_shows_the_first_error(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 5).await;
    page.stop_the_clock().await;
    let workspace = page.region("Workspace");
    page.open_tab("History").await;
    workspace.shows("Linearizable").await;

    // A leader that asks nobody whether it still leads tells what is no longer true.
    let enter = char::from(Key::Enter).to_string();
    page.button("Learn").press(&enter).await;
    let search = page.find("searchbox", "Find a lesson");
    search.fill("ask before you answer").await;
    search.press(&enter).await;
    page.region("Story").button("Leave").appears().await;
    page.open_tab("History").await;
    page.wait_until("a promise is broken", async || page.run(THROUGH, vec![]).await == true).await;
    workspace.named("Not linearizable").press(&enter).await;
    page.region("Cluster").shows("Balance check").await;
    page.button("Leave").click().await;
    page.wait_until("the own bank is back", async || page.balance("Bob").await == Some(105)).await;
}

/// Reads on in the story, guessing wherever it asks, until the verdict is no longer that all holds.
const THROUGH: &str = "
    const next = [...document.querySelectorAll('.story .foot button')]
        .find((button) => ['Next', 'Skip'].includes(button.textContent.trim()));
    next?.click();
    return /Not linearizable/.test(document.querySelector('#workspace').textContent);
";

/// Charts say what was measured at a moment, and lead there.
pub async fn charts_are_read(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.run("raftbank.act('load 20/s'); return raftbank.run(25000).then(() => 0)", vec![]).await;
    page.stop_the_clock().await;
    page.open_tab("Charts").await;
    let charts = page.region("Workspace").find("application", "Charts of the run");
    let key = |key: Key| char::from(key).to_string();
    charts.press(&key(Key::End)).await;
    charts.press(&key(Key::Left).repeat(5)).await;
    charts.find("status", "Event").shows("Latency").await;
    charts.press(&key(Key::Enter)).await;
    page.region("Inspector").named("Go to 2").click().await;
    page.wait_until("that moment is shown", async || {
        page.state().await["looking_at_ms"].is_number()
    })
    .await;
    page.is_safe().await;
}

/// A link is cut in one direction, by the pointer and mended by keys. Three views tell of it: the
/// links, the log, and the way of a payment.
pub async fn a_link_cut_one_way_is_seen(page: &Page) {
    page.at_full_speed().await;
    let leader = page.leader().await;
    let other = if leader == "S1" { "S2" } else { "S1" };
    let (there, back) = (format!("{leader} to {other}"), format!("{other} to {leader}"));
    page.open_tab("Links").await;
    let workspace = page.region("Workspace");

    workspace.button(&format!("{there}: 10–30 ms")).click().await;
    let direction = page.region("Inspector").find("region", &there);
    direction.shows("open").await;
    workspace.button(&format!("{there}: 10–30 ms")).click().await;
    workspace.button(&format!("{there}: cut")).appears().await;
    workspace.button(&format!("{back}: 10–30 ms")).appears().await;
    direction.shows("cut").await;

    page.open_tab("Log").await;
    workspace.find("searchbox", "Find in the log").fill("cut link").await;
    workspace.list("Events").shows(&format!("cut the link from {there}")).await;
    page.pay("Alice", "Bob", 5).await;
    page.open_tab("Follow").await;
    workspace.shows("cut off").await;

    let enter = char::from(Key::Enter).to_string();
    page.open_tab("Links").await;
    // It is still selected, so that one press mends it.
    workspace.button(&format!("{there}: cut")).press(&enter).await;
    workspace.button(&format!("{there}: 10–30 ms")).appears().await;
    page.is_safe().await;
}
