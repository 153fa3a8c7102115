//! Tests of the features for teachers: lessons with views and several runs, homework
//! links, links to a step, worksheets, the projector and the lesson editor.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::json;

const LESSON: &str = "# A leader without a majority steps down.
title \"Cut off\"
cluster servers=5 leader=S1 off=check-quorum
isolate S1
step \"S1 is cut off.\"
show ledger
predict \"Does it still lead in a second?\"
answer \"It does\" if S1 leads
because \"Nothing tells it otherwise.\"
answer \"It steps down\" if not S1 leads
run 1s
cluster servers=3 leader=S1
step \"Now the rule is on.\"
know \"With the rule, it steps down.\"
";

/// Script that encodes a text as the compressed payload of a link.
const ENCODE: &str = "
    return (async () => {
      const packed = new Blob([arguments[0]]).stream().pipeThrough(new CompressionStream('deflate-raw'));
      const text = btoa(String.fromCharCode(...new Uint8Array(await new Response(packed).arrayBuffer())));
      return '2.' + text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
    })();";

async fn encode(page: &Page, text: &str) -> String {
    page.run(ENCODE, vec![json!(text)]).await.as_str().expect("a code is text").to_owned()
}

/// Loads the page from scratch with this URL fragment.
async fn open(page: &Page, fragment: &str) {
    page.go_afresh(&format!("{}#{fragment}", page.address())).await;
}

async fn open_lesson(page: &Page, parameters: &str) {
    open(page, &format!("run={}{parameters}", encode(page, LESSON).await)).await;
}

/// Waits until the Share panel's link contains `part`, and returns the link.
async fn shared_link(page: &Page, part: &str) -> String {
    let read = "return document.getElementById('share-link')?.value ?? ''";
    page.wait_for("the link is made", async || {
        let link = page.run(read, vec![]).await;
        link.as_str().filter(|link| link.contains(part)).map(str::to_owned)
    })
    .await
}

async fn is_visible(page: &Page, selector: &str) -> bool {
    let script = "return document.querySelector(arguments[0])?.checkVisibility({visibilityProperty: true}) ?? false";
    page.run(script, vec![json!(selector)]).await == true
}

/// By touch, on a phone: a step can show the logs without hiding the lesson's controls, and
/// Next and Back move between the lesson's two runs.
pub(crate) async fn a_lesson_shows_a_view_and_a_second_run(page: &Page) {
    const NEXT: &str = ".sidebar .footer .button:last-child";
    page.set_viewport(390, 844).await;
    page.enable_touch().await;
    open_lesson(page, "").await;
    let sidebar = page.sidebar();
    sidebar.named("Step 1 of 2").appears().await;
    assert!(is_visible(page, ".log-rows").await && is_visible(page, NEXT).await);
    page.assert_accessible("html", "a step shows the logs").await;
    page.tap(".answer-option").await;
    sidebar.shows("Right. Nothing tells it otherwise.").await;
    page.tap(NEXT).await;
    sidebar.named("Step 2 of 2").appears().await;
    assert_eq!(page.state().await["servers"].as_array().map(Vec::len), Some(3));
    assert!(!is_visible(page, ".log-rows").await && !is_visible(page, ".top .off").await);
    page.tap(".sidebar .footer .button").await;
    sidebar.named("Step 1 of 2").appears().await;
    assert!(is_visible(page, ".log-rows").await && is_visible(page, ".top .off").await);
    page.tap(".sidebar .out").await;
    page.wait_until("the view is closed", async || !is_visible(page, ".log-rows").await).await;
}

/// A challenge is solved with the mouse and shared as a link. Opening the link grades the solution
/// again, without adding to the recipient's progress.
pub(crate) async fn a_solution_link_is_graded_again(page: &Page) {
    open(page, "lesson=take_a_block_back").await;
    let (sidebar, inspector) = (page.sidebar(), page.region("Inspector"));
    sidebar.button("Give me a hint").appears().await;
    page.server("S1").click().await;
    page.find("menuitem", "Cut off").appears().await;
    page.assert_accessible("html", "a server's menu").await;
    page.find("menuitem", "Cut off").click().await;
    let form = page.open_card("Alice").await;
    form.find("combobox", "Server to ask first").choose("via S1").await;
    page.assert_accessible("html", "Alice chooses her server").await;
    form.button("Pay Bob 10").click().await;
    page.run("return raftbank.run(2000)", vec![]).await;
    sidebar.shows("S1 drops it only once it hears from").await;
    page.inspect("S1").await;
    inspector.button("Rejoin S1").click().await;
    page.run("return raftbank.run(2000)", vec![]).await;
    sidebar.shows("It took you three moves.").await;
    sidebar.button("Share solution").click().await;
    let link = shared_link(page, "#lesson=take_a_block_back&solution=").await;

    sidebar.button("Close").click().await;
    sidebar.button("Leave").click().await;
    page.open_from_learn("Delete your progress").await;
    sidebar.button("Delete them").click().await;
    open(page, "").await;
    sidebar.appears().await;
    let (start, end) = link.split_at(link.len() / 2);
    page.drop_file(&format!("> Here it is: {start}\r\n> {end}.\r\n")).await;
    sidebar.shows("This link solves the course’s challenge.").await;
    sidebar.shows("via S1").await;
    page.assert_accessible("html", "a solution is reviewed").await;
    sidebar.button("Watch it").click().await;
    sidebar.button("Watch it").appears().await;
    page.button("Learn").click().await;
    page.region("Learn").shows("New here?").await;
}

pub(crate) async fn altered_homework_is_not_shown_as_solved(page: &Page) {
    const EASIER: &str = "# A claim.\ntitle \"Two leaders\"\ncluster servers=3\n\
                          goal \"Get two leaders.\" reach a leader within 5s\nsolution\nrun 5s\n";
    let sidebar = page.sidebar();
    let no_actions = encode(page, r#"{"version":1,"actions":[]}"#).await;
    let forged = encode(page, r#"{"version":1,"actions":[],"solved":true}"#).await;
    let crash = r#"{"version":1,"actions":[{"at":9000000,"after_steps":999,"action":"crash S1"}]}"#;
    let crash = encode(page, crash).await;
    let easier = encode(page, EASIER).await;
    for (fragment, verdict, reason) in [
        (
            format!("lesson=unseat_the_leader&solution={no_actions}"),
            "does not solve",
            "S1 still leads.",
        ),
        (
            format!("lesson=unseat_the_leader&solution={crash}"),
            "does not solve",
            "isn’t allowed here",
        ),
        (format!("lesson=unseat_the_leader&solution={forged}"), "can’t be opened", "unknown field"),
        (format!("lesson=terms&solution={no_actions}"), "can’t be opened", "no challenge to solve"),
        (
            format!("run={easier}&solution={no_actions}"),
            "not the course’s challenge",
            "different settings",
        ),
    ] {
        open(page, &fragment).await;
        sidebar.shows(verdict).await;
        sidebar.shows(reason).await;
        assert!(!is_visible(page, ".won-sign").await, "{fragment}");
    }
}

pub(crate) async fn a_lesson_is_shared_at_a_step_and_printed(page: &Page) {
    const PRINTED: &str = "return document.querySelector('.printout')?.textContent ?? ''";
    let sidebar = page.sidebar();
    open(page, "lesson=terms&step=99").await;
    sidebar.shows("The link asks for step “99”").await;
    sidebar.named("Step 1 of").appears().await;

    // Only somebody who has no question left can print the answers.
    open_lesson(page, "").await;
    sidebar.button("Skip, and get no mark").click().await;
    sidebar.shows("Nothing tells it otherwise.").await;
    sidebar.button("Next").click().await;
    sidebar.named("Step 2 of 2").appears().await;
    page.button("Share").click().await;
    sidebar.find("radio", "At this step").click().await;
    assert!(shared_link(page, "&step=").await.ends_with("&step=2"));

    page.run("window.print = () => {}", vec![]).await;
    sidebar.find("radio", "Print").click().await;
    page.assert_accessible("html", "a lesson is about to be printed").await;
    sidebar.button("Print").click().await;
    let printed = async || page.run(PRINTED, vec![]).await.as_str().unwrap_or_default().to_owned();
    page.wait_until("it is printed", async || printed().await.contains("It steps down")).await;
    let sheet = printed().await;
    assert!(
        ["✓", "Nothing tells", "With the rule"].iter().all(|answer| !sheet.contains(answer)),
        "{sheet}"
    );
    sidebar.find("radio", "With").click().await;
    page.wait_until("answers are printed", async || printed().await.contains("✓It does")).await;
}

/// On the projector, a quiz shows its options, and a clicker reveals the answer. All text is large.
pub(crate) async fn the_projector_shows_a_quiz(page: &Page) {
    const SMALL_TEXT: &str = "
        return [...document.querySelectorAll('.projector :is(h1, p, li, kbd, text)')]
          .filter((it) => it.checkVisibility() && it.textContent)
          .filter((it) => parseFloat(getComputedStyle(it).fontSize) * (it.getScreenCTM?.().a ?? 1) < 27)
          .map((it) => it.textContent)";
    const RIGHT_ANSWER: &str =
        "return document.querySelector('.answer-option.right')?.textContent ?? null";
    page.set_viewport(1920, 1080).await;
    open_lesson(page, "&view=lecture").await;
    page.sidebar().shows("It steps down").await;
    page.main().shows("leave").await;
    assert_eq!(page.run(RIGHT_ANSWER, vec![]).await, json!(null));
    page.type_keys(&char::from(Key::PageDown).to_string()).await;
    page.wait_until("the answer is shown", async || {
        page.run(RIGHT_ANSWER, vec![]).await.as_str().is_some_and(|text| text.contains("It does"))
    })
    .await;
    page.sidebar().shows("Nothing tells it otherwise.").await;
    assert_eq!(page.run(SMALL_TEXT, vec![]).await, json!([]));
    page.assert_accessible("html", "a quiz on a projector").await;
}

/// A slide of the tour plays by itself, and stays on its result. The last one shows a forged block.
pub(crate) async fn a_slide_of_the_tour_waits_on_its_result(page: &Page) {
    page.go(&format!("{}#lesson=tour&step=7&view=lecture", page.address())).await;
    page.named("Server S2, follower").appears().await;
    page.sidebar().shows("Repair.").await;

    page.go_afresh(&format!("{}#lesson=tour&step=8&view=lecture", page.address())).await;
    page.region("Blockchain").shows("parent does not match").await;
    page.sidebar().shows("A forgery.").await;
    page.sidebar().shows("refuses to start").await;
    page.type_keys(&char::from(Key::PageDown).to_string()).await;
    page.sidebar().shows("Committed payments survive").await;
}

pub(crate) async fn the_editor_has_a_reference_and_hides_the_claim(page: &Page) {
    page.button("Learn").click().await;
    let learn = page.region("Learn");
    learn.named("Write").click().await;
    learn.shows("show ledger").await;
    page.assert_accessible("html", "the editor").await;
    learn.text_field("Text of the lesson").fill(&LESSON.replace("title \"Cut off\"\n", "")).await;
    learn.button("Play it").click().await;
    let sidebar = page.sidebar();
    sidebar.shows("Untitled lesson").await;
    assert!(!sidebar.text().await.contains("without a majority"));
}

pub(crate) async fn share_in_the_editor_shares_the_text_on_screen(page: &Page) {
    page.open_from_learn("Write a lesson").await;
    let text = page.text_field("Text of the lesson");
    text.fill(&LESSON.replace("predict", "predikt")).await;
    page.button("Share").click().await;
    page.region("Learn").shows("line 7").await;

    text.fill(&LESSON.replace("Does it still", "Will it still")).await;
    page.button("Share").click().await;
    page.go_afresh(&shared_link(page, "#run=").await).await;
    page.sidebar().shows("Will it still lead").await;
    page.button("Learn").click().await;
    page.button("Write a lesson").appears().await;
    assert!(!page.button("Edit the open lesson").exists().await, "its question is open");
}

/// A notice shrinks the diagram. That resize must not dismiss the notice.
pub(crate) async fn a_notice_stays_on_a_phone(page: &Page) {
    page.set_viewport(390, 844).await;
    page.go(&format!("{}#lesson=terms&step=99", page.address())).await;
    page.sidebar().named("Step 1 of").appears().await;
    let frames = "return (async () => { for (let n = 0; n < 10; n++) await new Promise(requestAnimationFrame); })()";
    page.run(frames, vec![]).await;
    page.alert().shows("99").await;
}
