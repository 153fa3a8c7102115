//! The bank is driven by pointer, keys, fingers and scripts.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// A client's card grows into the form. Nonsense is answered where it is typed, and the space bar
/// never pays again after a click.
pub async fn money_moves_from_the_picture(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    let form = page.card("Alice").await;
    let wrong = [
        ("0", "at least 1"),
        ("-5", "at least 1"),
        ("2.5", "fraction"),
        ("18446744073709551616", "too large"),
    ];
    for (text, says) in wrong {
        form.text_field("Amount").fill(text).await;
        form.shows(says).await;
        assert!(!form.button("Pay").is_enabled().await, "'{text}' can be paid");
    }
    form.find("radio", "Carol").click().await;
    form.text_field("Amount").fill("7").await;
    form.button("Pay Carol 7").click().await;
    page.wait_until("it is committed", async || page.committed("Alice").await == 1).await;

    // The space bar plays and pauses, whatever was clicked before.
    page.type_keys(" ").await;
    page.button("Play").appears().await;
    page.type_keys(" ").await;
    page.button("Pause").appears().await;
    page.run("return raftbank.run(2000).then(() => 0)", vec![]).await;
    assert_eq!(page.balance("Carol").await, Some(107), "it was paid once");

    // More than there is: the bank decides, at the payment's place in the chain.
    form.text_field("Amount").fill("1000").await;
    form.shows("may be refused").await;
    form.button("Pay Carol 1000").click().await;
    page.wait_until("it is refused", async || {
        let requests = page.state().await["clients"][0]["requests"].to_string();
        requests.contains("refused")
    })
    .await;
    assert_eq!(page.state().await["servers"][0]["balances"]["Alice"], json!(93));
    page.is_safe().await;
}

/// Everything that matters with keys alone, as the list of keys has them. In a field they are
/// letters, and they can be switched off.
pub async fn the_keyboard_is_enough(page: &Page) {
    page.at_full_speed().await;
    let leader = page.leader().await;
    let key = |key: Key| char::from(key).to_string();
    let (enter, escape) = (key(Key::Enter), key(Key::Escape));
    let server = async |id: &str| {
        let state = page.state().await;
        let all = state["servers"].as_array().cloned().unwrap_or_default();
        all.into_iter().find(|server| server["id"] == id).expect("it is there")
    };
    page.run("document.activeElement.blur()", vec![]).await;

    page.type_keys("p").await;
    page.wait_until("a payment is committed", async || page.committed("Alice").await == 1).await;
    page.type_keys("x").await;
    let groups = async || page.state().await["channel"]["groups"].clone();
    page.wait_until("the network is cut", async || groups().await != Value::Null).await;
    page.type_keys("h").await;
    page.wait_until("it is whole again", async || groups().await == Value::Null).await;
    page.type_keys(&leader[1..]).await;
    page.region("Inspector").shows(&leader).await;
    page.type_keys("c").await;
    page.wait_until("it is down", async || server(&leader).await["up"] == false).await;
    page.type_keys("c").await;
    page.wait_until("it is up", async || server(&leader).await["up"] == true).await;
    page.type_keys(&escape).await;
    page.wait_until("nothing is selected", async || !page.region("Inspector").is_there().await)
        .await;

    // Time: stop, step, back, and on to now.
    page.type_keys(" ").await;
    page.button("Play").appears().await;
    let now = page.state().await["now_ms"].clone();
    page.type_keys(".").await;
    page.wait_until("a step was made", async || page.state().await["now_ms"] != now).await;
    page.type_keys("b").await;
    let looks_back = async || page.state().await["looking_at_ms"] != Value::Null;
    page.wait_until("the past is shown", looks_back).await;
    page.type_keys("0").await;
    page.wait_until("now is shown", async || !looks_back().await).await;

    // The picture is a list of servers for the arrow keys.
    page.server("S1").press(&key(Key::Right)).await;
    page.server("S2").press(&enter).await;
    page.region("Inspector").shows("S2").await;

    // In a field they are letters. Ctrl and K finds from anywhere.
    page.type_keys("/").await;
    let palette = page.find("dialog", "Find anything");
    page.type_keys("crash s3").await;
    palette.shows("Crash").await;
    assert_eq!(server("S3").await["up"], json!(true), "letters in a field crash nobody");
    page.type_keys(&enter).await;
    page.wait_until("S3 is down", async || server("S3").await["up"] == false).await;

    page.type_keys("?").await;
    let list = page.region("Story");
    list.shows("Cut the network in two").await;
    list.find("switch", "Use the keys").click().await;
    page.type_keys("k").await;
    page.button("Play").appears().await;
    page.is_safe().await;
}

/// The first link of the page leads into the picture, and leaves the address as it is.
pub async fn the_top_bar_can_be_skipped(page: &Page) {
    page.at_full_speed().await;
    page.named("Skip to the cluster").press(&Key::Enter).await;
    let place = "return [location.hash, document.activeElement.closest('section')?.ariaLabel]";
    assert_eq!(page.run(place, vec![]).await, json!(["", "Cluster"]));
}

/// Keys that come faster than the page is drawn are neither lost nor taken for shortcuts.
pub async fn fast_typing_loses_no_key(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    // Nothing is drawn while a script runs.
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
    page.region("Story").shows("Use the keys").await;

    // The palette keeps the focus while it is open, and then gives it back.
    let focused = async || page.run("return document.activeElement.ariaLabel", vec![]).await;
    page.button("More").press("/").await;
    page.wait_until("the palette has the focus", async || focused().await == "Find anything").await;
    page.type_keys(&Key::Tab).await;
    assert_eq!(focused().await, "Find anything");
    page.type_keys(&Key::Escape).await;
    assert_eq!(focused().await, "More");
}

/// On a phone, with fingers alone: a server is dragged out of its group and back, a client pays, and
/// the film is scrubbed.
pub async fn fingers_are_enough(page: &Page) {
    page.at_full_speed().await;
    page.with_room(390, 844).await;
    page.with_fingers().await;
    page.leader().await;
    let groups = async || {
        let state = page.state().await;
        state["channel"]["groups"].as_str().map_or(1, |groups| groups.split(';').count())
    };
    let home = page.middle_of("[data-server=S3]").await;
    page.swipe(&[(home, (16.0, 70.0))]).await;
    page.wait_until("S3 stands alone", async || groups().await == 2).await;
    let (from, to) =
        (page.middle_of("[data-server=S3]").await, page.middle_of("[data-server=S4]").await);
    page.swipe(&[(from, (to.0 + 20.0, to.1 - 10.0))]).await;
    page.wait_until("S3 is back", async || groups().await == 1).await;

    let form = page.find("form", "Alice pays");
    // The browser takes a tap right after a swipe for a part of it.
    page.wait_until("the card is open", async || {
        page.tap("[data-client=Alice]").await;
        form.is_there().await
    })
    .await;
    page.tap(".pay [type=submit]").await;
    page.wait_until("it is committed", async || page.committed("Alice").await == 1).await;

    let film = page.middle_of(".film").await;
    page.swipe(&[(film, (film.0 - 60.0, film.1))]).await;
    page.wait_until("the past is shown", async || {
        page.state().await["looking_at_ms"] != Value::Null
    })
    .await;
    page.is_safe().await;
}

/// `window.raftbank`: acting, running, exporting and loading a run that then repeats itself.
pub async fn scripts_use_the_page(page: &Page) {
    page.at_full_speed().await;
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
    let told = page.run(&format!("return (async () => {{ {script} }})()"), vec![]).await;
    assert_eq!(told["before"], told["after"], "a run that is loaded is the run that was exported");
    for (what, says) in [("refused", "S1 is down"), ("unread", "explode"), ("broken", "version")] {
        let message = told[what].as_str().unwrap_or_default();
        assert!(message.contains(says), "{what}: {message}");
    }
    assert_eq!(page.balance("Bob").await, Some(122), "{}", told["after"]);
    let state = page.state().await;
    assert_eq!(state["servers"][0]["up"], json!(false));
    page.is_safe().await;
}
