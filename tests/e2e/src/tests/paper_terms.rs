//! Tests that the page shows the Raft paper's terminology: on messages and servers, in lessons, and
//! in search results.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::{Value, json};

/// Script that advances time until a block is in flight.
const SEND_BLOCK: &str = "
    raftbank.act('Alice: transfer Bob 5');
    return (async () => {
      const frame = () => new Promise(requestAnimationFrame);
      while (!document.querySelector('#picture .m-blk-n').textContent) {
        await raftbank.run(3);
        await frame(); await frame();
      }
      await raftbank.run(5);
      await frame(); await frame();
    })();";

/// Script that returns the center of a message that matches a selector, in the viewport. Messages
/// share a path, so it measures a copy of the first one.
const MESSAGE: &str = "
    const path = [...document.querySelectorAll(arguments[0])].find((it) => it.getAttribute('d'));
    if (!path) return null;
    const first = path.cloneNode();
    first.setAttribute('d', path.getAttribute('d').split('z')[0]);
    path.after(first);
    const box = first.getBoundingClientRect();
    first.remove();
    return [box.x + box.width / 2, box.y + box.height / 2];";

pub(super) async fn tap_message(page: &Page, selector: &str) {
    let position = async || {
        let at = page.run(MESSAGE, vec![json!(selector)]).await;
        at[0].as_f64().zip(at[1].as_f64())
    };
    let at = page.wait_for("a message is in flight", position).await;
    page.touch("touchStart", &[at]).await;
    page.touch("touchEnd", &[]).await;
}

async fn text_of(page: &Page, selector: &str) -> Value {
    page.run(
        "return document.querySelector(arguments[0])?.innerText ?? null",
        vec![json!(selector)],
    )
    .await
}

/// A selected AppendEntries in flight predicts its receiver's decision. After delivery it shows the
/// same decision and links to the reply.
pub(crate) async fn a_message_shows_the_papers_terms(page: &Page) {
    page.leader_in_real_time().await;
    page.pause().await;
    page.enable_touch().await;
    page.run("return raftbank.run(500).then(() => null)", vec![]).await;
    page.run(SEND_BLOCK, vec![]).await;
    tap_message(page, "#picture path.m-blk").await;
    let paper = page.region("In the paper");
    for words in ["AppendEntries RPC", "prevLogIndex", "if nothing intervenes", "success"] {
        paper.shows(words).await;
    }
    let forecast = text_of(page, ".check-list").await;
    let deciding = text_of(page, ".check-list [aria-current]").await;
    assert!(deciding.as_str().is_some_and(|check| check.contains("So I accept")), "{deciding}");
    for scheme in ["light", "dark"] {
        page.set_color_scheme(scheme).await;
        page.assert_accessible("html", &format!("a message is selected, {scheme}")).await;
    }

    page.run("return raftbank.run(200).then(() => null)", vec![]).await;
    paper.button("Follow the reply").appears().await;
    assert_eq!(text_of(page, ".check-list").await, forecast);
    paper.button("Follow the reply").click().await;
    paper.shows("AppendEntries result").await;
}

/// The leader shows all the state of Figure 2. After a crash it shows only the persistent part.
pub(crate) async fn a_server_shows_the_papers_terms(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.pause().await;
    page.type_keys(&leader[1..]).await;
    let paper = page.region("In the paper");
    for name in [
        "currentTerm",
        "votedFor",
        "log[]",
        "commitIndex",
        "lastApplied",
        "nextIndex[]",
        "matchIndex[]",
    ] {
        paper.shows(name).await;
    }
    let open = "return [...document.querySelectorAll('.files details')].map((it) => it.open)";
    let open = page.run(open, vec![]).await;
    assert!(
        open[0] == false && !open.to_string().contains("true"),
        "the disk starts closed: {open}"
    );
    page.type_keys("c").await;
    paper.shows("Its volatile state is gone").await;
    assert!(!paper.text().await.contains("commitIndex"));
}

/// A lesson whose first step stops with a block half-way to S2.
const LESSON: &str = r#"# A block travels.
title "A block travels"
cluster servers=2 seed=2 leader=S1
network delay=40ms-40ms
run until all agree
Alice: transfer Bob 10 via S1
run until S1 has 2
run 22ms
step "S1 sends its block."
  spotlight S1
run 5ms
step "It is nearly there."
"#;

/// In a lesson on a phone, a server's card has the paper's terms, and a selected message appears in
/// the sidebar above the lesson's buttons.
pub(crate) async fn a_lesson_shows_the_papers_terms(page: &Page) {
    page.set_viewport(390, 844).await;
    page.enable_touch().await;
    page.pause().await;
    page.drop_file(LESSON).await;
    let (sidebar, inspector) = (page.sidebar(), page.region("Inspector"));
    sidebar.named("Step 1 of").appears().await;
    page.tap("[data-server=S1] .name").await;
    page.tap(".server-menu button:last-child").await;
    page.tap(".facts-card summary").await;
    inspector.shows("currentTerm").await;
    page.assert_accessible("html", "a server's card in a lesson").await;
    inspector.button("Close").click().await;

    page.center_of("[data-server=S1]").await;
    tap_message(page, "#picture path.m-blk").await;
    sidebar.find("region", "In the paper").appears().await;
    page.assert_accessible("html", "a message in a lesson").await;
    page.tap(".sidebar .footer .button:last-child").await;
    sidebar.shows("It is nearly there.").await;
}

/// The palette and Learn find the paper's terms, and the glossary maps them to the page's.
pub(crate) async fn the_papers_terms_are_found(page: &Page) {
    page.leader_in_real_time().await;
    page.type_keys("/next index").await;
    page.dialog().named("nextIndex For each follower").click().await;
    page.sidebar().shows("log entry · here: block").await;
    page.assert_accessible("html", "the glossary").await;

    page.button("Learn").click().await;
    let search = page.region("Learn").find("searchbox", "Find a lesson");
    search.fill("prevLogTerm").await;
    search.press(&Key::Enter).await;
    page.sidebar().named("Step 1 of").appears().await;
}

/// On a phone the menu leads to the symbols and the glossary.
pub(crate) async fn a_phone_explains_the_symbols(page: &Page) {
    page.set_viewport(390, 844).await;
    page.button("More").click().await;
    page.sidebar().named("Help").click().await;
    let sidebar = page.sidebar();
    sidebar.shows("a block’s index").await;
    page.assert_accessible("html", "the legend").await;
    sidebar.named("Glossary").click().await;
    sidebar.shows("Leader Completeness").await;
}
