//! Tests of each input method: mouse, keyboard, touch and the `window.raftbank` script API.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// A client's card opens the payment form. Invalid amounts are reported in the form, and the space
/// bar does not repeat a payment after a click.
pub(crate) async fn a_payment_is_made_from_the_diagram(page: &Page) {
    page.leader_in_real_time().await;
    let form = page.open_card("Alice").await;
    let invalid_amounts = [
        ("0", "at least 1"),
        ("-5", "at least 1"),
        ("2.5", "whole number"),
        ("18446744073709551616", "too large"),
    ];
    for (text, expected) in invalid_amounts {
        form.text_field("Amount").fill(text).await;
        form.shows(expected).await;
        assert!(!form.button("Pay").is_enabled().await, "'{text}' can be paid");
    }
    form.find("radio", "Carol").click().await;
    form.text_field("Amount").fill("7").await;
    form.button("Pay Carol 7").click().await;
    page.wait_until("it is committed", async || page.committed("Alice").await == 1).await;

    // The space bar toggles playback, whichever button was clicked last.
    page.type_keys(" ").await;
    page.button("Play").appears().await;
    page.type_keys(" ").await;
    page.button("Pause").appears().await;
    page.run("return raftbank.run(2000).then(() => 0)", vec![]).await;
    assert_eq!(page.balance("Carol").await, Some(107), "it was paid once");

    // Insufficient funds are decided by the bank, at the payment's index in the chain, and not by
    // the form.
    form.text_field("Amount").fill("1000").await;
    form.shows("may be refused").await;
    form.button("Pay Carol 1000").click().await;
    form.shows("refused, insufficient funds").await;
    assert!(!form.text().await.contains("may be refused"), "the warning outlasts the answer");
    assert_eq!(page.state().await["servers"][0]["balances"]["Alice"], json!(93));
    page.assert_no_violations().await;
}

/// The main actions work through keyboard shortcuts alone. Shortcuts are inactive in a text field,
/// and can be switched off.
pub(crate) async fn the_page_works_by_keyboard(page: &Page) {
    let leader = page.leader_in_real_time().await;
    let key = |key: Key| char::from(key).to_string();
    let [enter, escape] = [Key::Enter, Key::Escape].map(key);
    let server = async |id: &str| {
        page.servers().await.into_iter().find(|server| server["id"] == id).expect("it is there")
    };
    page.run("document.activeElement.blur()", vec![]).await;

    page.type_keys("p").await;
    page.wait_until("a payment is committed", async || page.committed("Alice").await == 1).await;
    page.type_keys("x").await;
    let groups = async || page.state().await["channel"]["groups"].clone();
    page.wait_until("the network is partitioned", async || groups().await != Value::Null).await;
    page.type_keys("h").await;
    page.wait_until("the network is healed", async || groups().await == Value::Null).await;
    page.type_keys(&leader[1..]).await;
    page.region("Inspector").shows(&leader).await;
    page.type_keys("c").await;
    page.wait_until("it is down", async || server(&leader).await["up"] == false).await;
    page.type_keys("c").await;
    page.wait_until("it is up", async || server(&leader).await["up"] == true).await;
    page.type_keys(&escape).await;
    page.wait_until("nothing is selected", async || !page.region("Inspector").exists().await).await;

    // Pause, step, go back in time, and return to the present.
    page.type_keys(" ").await;
    page.button("Play").appears().await;
    let now = page.state().await["now_ms"].clone();
    page.type_keys(".").await;
    page.wait_until("a step was made", async || page.state().await["now_ms"] != now).await;
    page.type_keys("b").await;
    let is_in_past = async || page.state().await["looking_at_ms"] != Value::Null;
    page.wait_until("the past is shown", is_in_past).await;
    page.type_keys("0").await;
    page.wait_until("now is shown", async || !is_in_past().await).await;

    // The arrow keys move between the servers of the diagram.
    page.server("S1").press(&key(Key::Right)).await;
    page.server("S2").press(&enter).await;
    page.find("menuitem", "Crash S2").appears().await;
    page.type_keys(&format!("{}{enter}", key(Key::Up))).await;
    page.region("Inspector").shows("S2").await;

    // In the palette's text field, keys are text and not shortcuts.
    page.type_keys("/").await;
    let palette = page.find("dialog", "Search commands");
    page.type_keys("crash s3").await;
    palette.shows("Crash").await;
    assert_eq!(server("S3").await["up"], json!(true), "letters in a field crash nobody");
    page.type_keys(&enter).await;
    page.wait_until("S3 is down", async || server("S3").await["up"] == false).await;

    page.type_keys("?").await;
    let list = page.sidebar();
    list.shows("Partition the network").await;
    list.find("switch", "Use keyboard shortcuts").click().await;
    page.type_keys("k").await;
    page.button("Play").appears().await;
    page.assert_no_violations().await;
}

/// The skip link moves the focus to the diagram without changing the address.
pub(crate) async fn the_top_bar_can_be_skipped(page: &Page) {
    page.set_real_time_speed().await;
    page.named("Skip to the cluster").press(&Key::Enter).await;
    let focus = "return [location.hash, document.activeElement.closest('section')?.ariaLabel]";
    assert_eq!(page.run(focus, vec![]).await, json!(["", "Cluster"]));
}

/// Keys that arrive faster than the page renders are neither lost nor treated as shortcuts.
pub(crate) async fn fast_typing_loses_no_key(page: &Page) {
    page.leader_in_real_time().await;
    // The page cannot render while a script runs.
    let burst = "
        for (const key of [...'/crash s3', 'Enter', '?']) {
          const press = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
          document.activeElement.dispatchEvent(press);
        }
        return raftbank.state().servers.filter((it) => !it.up).map((it) => it.id)";
    // WebKit runs microtasks between the events of a driver's script, but not of the page's own.
    let burst =
        format!("return new Promise((done) => setTimeout(() => done((() => {{ {burst} }})())))");
    assert_eq!(page.run(&burst, vec![]).await, json!(["S3"]));
    page.sidebar().shows("Use keyboard shortcuts").await;

    // The palette traps the focus while it is open, and restores it on closing.
    let focused = async || page.run("return document.activeElement.ariaLabel", vec![]).await;
    page.button("More").press("/").await;
    page.wait_until("the palette has the focus", async || focused().await == "Search commands")
        .await;
    page.type_keys(&Key::Tab).await;
    assert_eq!(focused().await, "Search commands");
    page.type_keys(&Key::Escape).await;
    assert_eq!(focused().await, "More");
}

/// By touch, on a phone: a server is dragged out of its network group and back, a client pays, and
/// the timeline is scrubbed.
pub(crate) async fn the_page_works_by_touch(page: &Page) {
    page.set_real_time_speed().await;
    page.set_viewport(390, 844).await;
    page.enable_touch().await;
    page.leader().await;
    let groups = async || {
        let state = page.state().await;
        state["channel"]["groups"].as_str().map_or(1, |groups| groups.split(';').count())
    };
    let home = page.center_of("[data-server=S3]").await;
    page.swipe(&[(home, (16.0, 70.0))]).await;
    page.wait_until("S3 is isolated", async || groups().await == 2).await;
    let from = page.center_of("[data-server=S3]").await;
    let to = page.center_of("[data-server=S4]").await;
    page.swipe(&[(from, (to.0 + 20.0, to.1 - 10.0))]).await;
    page.wait_until("S3 is back", async || groups().await == 1).await;

    let form = page.find("form", "Alice pays");
    // Retry, because the browser treats a tap right after a swipe as part of the swipe.
    page.wait_until("the card is open", async || {
        page.tap("[data-client=Alice]").await;
        form.exists().await
    })
    .await;
    page.tap(".pay [type=submit]").await;
    page.wait_until("it is committed", async || page.committed("Alice").await == 1).await;

    let timeline = page.center_of(".track").await;
    page.swipe(&[(timeline, (timeline.0 - 60.0, timeline.1))]).await;
    page.wait_until("the past is shown", async || {
        page.state().await["looking_at_ms"] != Value::Null
    })
    .await;
    page.assert_no_violations().await;
}

/// `window.raftbank` applies actions, advances time, exports and reloads a run with the same state,
/// and reports invalid input.
pub(crate) async fn the_script_api_drives_the_page(page: &Page) {
    page.set_real_time_speed().await;
    page.button("Pause").click().await;
    let script = "const bank = window.raftbank;
        bank.act('Alice: transfer Bob 25');
        await bank.run(3000);
        bank.act('crash S1');
        bank.act('Bob: transfer Carol 3');
        await bank.run(3000);
        const run = bank.export();
        const before = JSON.stringify(bank.state());
        await bank.run(500);
        await bank.load(run);
        const after = JSON.stringify(bank.state());
        let refused = '';
        try { bank.act('crash S1'); } catch (error) { refused = error.message; }
        let unread = '';
        try { bank.act('explode S1'); } catch (error) { unread = error.message; }
        let broken = '';
        try { await bank.load({ version: 99 }); } catch (error) { broken = error.message; }
        return { before, after, refused, unread, broken }";
    let result = page.run(&format!("return (async () => {{ {script} }})()"), vec![]).await;
    assert_eq!(
        result["before"], result["after"],
        "a run that is loaded is the run that was exported"
    );
    for (field, expected) in
        [("refused", "S1 is down"), ("unread", "explode"), ("broken", "version")]
    {
        let message = result[field].as_str().unwrap_or_default();
        assert!(message.contains(expected), "{field}: {message}");
    }
    assert_eq!(page.balance("Bob").await, Some(122), "{}", result["after"]);
    let state = page.state().await;
    assert_eq!(state["servers"][0]["up"], json!(false));
    page.assert_no_violations().await;
}

/// Each function that needs an argument refuses a missing or wrong one, and says what to pass.
pub(crate) async fn the_script_api_answers_a_wrong_argument_with_a_sentence(page: &Page) {
    const CALL: &str = "const call = raftbank[arguments[0]];
        const cycle = {};
        cycle.self = cycle;
        const wrong = [undefined, null, true, NaN, -1, 1n, Symbol(), () => {}, cycle, { toJSON() {} }];
        return Promise.all(wrong.map((argument) => {
          try {
            return Promise.resolve(call(argument)).then(() => 'accepts', (error) => `rejects: ${error.message}`);
          } catch (error) {
            return `throws: ${error.message}`;
          }
        }))";
    page.state().await;
    for (function, expected) in [
        ("act", "throws: Pass an action"),
        ("run", "throws: Pass a number of milliseconds"),
        ("seek", "throws: Pass a number of milliseconds"),
        ("why", "throws: Pass a question"),
        ("load", "rejects: Pass a run"),
        ("openBank", "rejects: Pass the id of a bank"),
    ] {
        let answers = page.run(CALL, vec![function.into()]).await;
        for answer in answers.as_array().expect("there is an answer for each argument") {
            let answer = answer.as_str().unwrap_or_default();
            assert!(answer.starts_with(expected), "{function}: {answers}");
            assert!(answer.ends_with('.'), "{function}: {answers}");
        }
    }
    page.set_real_time_speed().await;
    page.pay("Alice", "Bob", 1).await;
}
