//! Tests that no input is lost on a slow machine, where it arrives before the page has dealt with
//! earlier input.

use super::lab::wait_for_fragment;
use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

/// Keeps Yew from rendering while `steps` runs. Yew's scheduler yields with a zero timeout once 16
/// ms have passed, so this makes `Date.now` jump ahead and holds back those timeouts.
async fn without_rendering(page: &Page, steps: impl AsyncFnOnce()) {
    let hold = "
        const [now, later, held] = [Date.now, setTimeout, []];
        let skipped = 0;
        Date.now = () => now() + (skipped += 20);
        window.setTimeout = (task, ms, ...rest) => (ms === 0 ? held.push(task) : later(task, ms, ...rest));
        window.release = () => {
          [Date.now, window.setTimeout] = [now, later];
          held.forEach((task) => later(task, 0));
          return held.length;
        };
        dispatchEvent(new Event('resize'))";
    page.run(hold, vec![]).await;
    steps().await;
    assert_ne!(page.run("return release()", vec![]).await, 0, "no render was held back");
}

pub(crate) async fn a_slow_lab_loses_no_key(page: &Page) {
    let logs = page.region("Logs");
    page.go(&format!("{}#lab=1-1&ask=occur", page.address())).await;
    logs.text_field("S1, index 1").click().await;
    page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 10 })).await;
    page.type_keys("1 1 2 2 3 3 4 4 5 5 6 6").await;
    page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 1 })).await;
    wait_for_fragment(page, "#lab=1.1.2.2.3.3.4.4.5.5.6.6-1&ask=occur").await;

    logs.text_field("S2, index 1").click().await;
    let keys = format!("1 2 x{0} {0}{0}3 1", Key::Backspace);
    without_rendering(page, async || page.type_keys(&keys).await).await;
    page.wait_until("the last cell has the focus", async || {
        page.run("return document.activeElement.ariaLabel", vec![]).await == "S2, index 3"
    })
    .await;
    page.type_keys("2").await;
    wait_for_fragment(page, "#lab=1.1.2.2.3.3.4.4.5.5.6.6-1.3.12&ask=occur").await;

    logs.button("Paste").click().await;
    logs.any("textbox").fill("1").await;
    without_rendering(page, async || {
        page.type_keys(" 4; 1 5").await;
        logs.button("Use these logs").click().await;
    })
    .await;
    wait_for_fragment(page, "#lab=1.4-1.5&ask=occur").await;
}

pub(crate) async fn commands_start_where_a_slow_seek_ends(page: &Page) {
    page.state().await;
    page.pause().await;
    // Each look at the clock uses up a frame's budget, so no seek ends within its own command.
    let script = "
        const now = performance.now.bind(performance);
        let skipped = 0;
        const press = (key) => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
        return raftbank.run(5000).then(async () => {
          performance.now = () => now() + (skipped += 200);
          raftbank.seek(3000);
          await new Promise(queueMicrotask);
          press('[');
          press(']');
          raftbank.act('Alice: transfer Bob 5');
          return raftbank.export().actions.map((action) => action.at);
        })";
    let times = page.run(script, vec![]).await;
    let microseconds = times[0].as_u64().expect("the action has a time");
    assert!((2_900_000..=3_000_000).contains(&microseconds), "{times}");
    super::banks::expect_status(page, "This is a branch").await;
}

pub(crate) async fn a_slow_pay_form_pays_what_was_typed(page: &Page) {
    page.leader_in_real_time().await;
    let form = page.open_card("Alice").await;
    form.text_field("Amount").fill("").await;
    page.wait_until("nothing can be paid", async || !form.button("Pay").is_enabled().await).await;
    without_rendering(page, async || {
        form.find("radio", "Carol").click().await;
        form.text_field("Amount").press("21").await;
        for _ in 0..2 {
            form.button("More").click().await;
        }
        form.text_field("Amount").press(&Key::Enter).await;
    })
    .await;
    page.wait_until("Carol is paid", async || page.balance("Carol").await == Some(123)).await;
}

pub(crate) async fn slow_settings_take_what_was_typed(page: &Page) {
    let sidebar = page.sidebar();
    let run = async || page.run("return raftbank.export()", vec![]).await;
    page.open_from_menu("Settings").await;
    sidebar.named("Timeouts").click().await;
    let seed = sidebar.text_field("Seed");
    seed.appears().await;
    without_rendering(page, async || seed.fill(&format!("1234{}", Key::Enter)).await).await;
    assert_eq!(run().await["seed"], 1234);

    sidebar.button("Settings").click().await;
    sidebar.named("Clients").click().await;
    sidebar.text_field("Spare servers").appears().await;
    without_rendering(page, async || {
        sidebar.text_field("Spare servers").fill("3").await;
        sidebar.text_field("Clients, 1 to 8").fill(&format!("2{}", Key::Enter)).await;
    })
    .await;
    let config = run().await["config"].take();
    assert_eq!((&config["spares"], &config["clients"]), (&json!(3), &json!(2)));
}

pub(crate) async fn a_slow_share_form_keeps_every_field(page: &Page) {
    let sidebar = page.sidebar();
    page.button("Share").click().await;
    page.text_field("Link").appears().await;
    let (name, caption) = (sidebar.text_field("Name"), sidebar.text_field("What to watch for"));
    without_rendering(page, async || {
        name.fill("Friday").await;
        caption.fill("The leader").await;
        sidebar.find("radio", "File").click().await;
    })
    .await;
    sidebar.button("Save the file").appears().await;
    assert_eq!([name.value().await, caption.value().await], ["Friday", "The leader"]);

    sidebar.find("radio", "Embed").click().await;
    sidebar.text_field("Height").fill("5").await;
    page.run("dispatchEvent(new Event('resize'))", vec![]).await;
    page.type_keys(&format!("55{}", Key::Enter)).await;
    sidebar.shows("height=\"555\"").await;
}

pub(crate) async fn a_slow_workspace_keeps_every_field(page: &Page) {
    let workspace = page.region("Workspace");
    page.state().await;
    page.open_tab("Links").await;
    workspace.button("S1 to S2: 10–30 ms").click().await;
    let direction = page.region("Inspector").find("region", "S1 to S2");
    direction.appears().await;
    without_rendering(page, async || {
        direction.text_field("Longest delay").fill("45").await;
        direction.text_field("Shortest delay").fill(&format!("25{}", Key::Enter)).await;
    })
    .await;
    workspace.named("S1 to S2: 25–45 ms").appears().await;

    page.open_tab("Events").await;
    let search = workspace.find("searchbox", "Find an event");
    search.appears().await;
    without_rendering(page, async || {
        search.fill("leader").await;
        workspace.button("Every event").click().await;
    })
    .await;
    let is_pressed = "return document.querySelector('.view-filter > button').ariaPressed";
    page.wait_until("it is drawn", async || page.run(is_pressed, vec![]).await == "true").await;
    assert_eq!(search.value().await, "leader");
}

pub(crate) async fn a_slow_editor_plays_what_was_typed(page: &Page) {
    let learn = page.region("Learn");
    page.button("Learn").click().await;
    learn.named("Write").click().await;
    let text = learn.text_field("Text of the lesson");
    text.appears().await;
    without_rendering(page, async || {
        text.fill("# A claim.\ntitle \"Typed fast\"\ncluster servers=3\nrun 1s").await;
        text.press(&format!("{}{}", Key::Control, Key::Enter)).await;
    })
    .await;
    page.sidebar().shows("Typed fast").await;
}
