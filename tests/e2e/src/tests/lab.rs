//! Tests of the Log lab's exercises, and of navigation with the browser's Back and Forward.
//!
//! The Log lab asks exam questions about a few Raft logs, such as who can win the next election.
//! Its address holds the logs and the question.

use e2e::Page;
use fantoccini::key::Key;

/// Script that applies the print styles for a moment, and returns whether each paragraph of the
/// worksheet is below the one before it.
const PRINTS_IN_ONE_COLUMN: &str = "
    const rules = [...document.styleSheets, ...document.adoptedStyleSheets].flatMap((sheet) => [...sheet.cssRules]);
    const lists = rules.map((rule) => rule.media).filter((it) => /^(print|screen)$/.test(it?.mediaText));
    const swap = () => lists.forEach((it) => it.mediaText = it.mediaText == 'print' ? 'screen' : 'print');
    swap();
    const tops = [...document.querySelectorAll('.printout li > *')].map((it) => it.getBoundingClientRect().top);
    swap();
    return tops.length > 6 && tops.every((top, at) => at == 0 || top > tops[at - 1]);";

async fn fragment(page: &Page) -> String {
    page.run("return location.hash", vec![]).await.as_str().unwrap().to_owned()
}

pub(crate) async fn wait_for_fragment(page: &Page, expected: &str) {
    let description = format!("the address ends in {expected}");
    page.wait_until(&description, async || fragment(page).await == expected).await;
}

/// Scrolls down to the other questions, which a long explanation pushes behind the footer, and
/// chooses one.
async fn ask(page: &Page, question: &str) {
    let button = page.sidebar().button(question);
    button.appears().await;
    page.run("document.querySelector('.lab-others').scrollIntoView()", vec![]).await;
    button.click().await;
}

async fn printed(page: &Page) -> String {
    let text = page.run("return document.querySelector('.printout').textContent", vec![]).await;
    text.as_str().unwrap().to_owned()
}

/// With the mouse: an answer is checked, the exercise is printed, and a possible future is shown.
/// Playing that future in the simulator elects the predicted leader.
pub(crate) async fn an_exercise_is_answered_and_played(page: &Page) {
    let (logs, sidebar) = (page.region("Logs"), page.sidebar());
    page.button("Learn").click().await;
    page.region("Learn").named("Log lab").click().await;
    sidebar.shows("restarted in term").await;
    assert!(!page.main().text().await.contains("It needs 3"), "nothing is answered beforehand");
    for server in ["S1", "S2", "S3", "S4"] {
        sidebar.find("checkbox", server).click().await;
    }
    sidebar.button("Check my answer").click().await;
    sidebar.shows("Not quite. S1, S2, S3 and S5 can win.").await;
    logs.shows("S4 gets 1 vote. It needs 3.").await;
    logs.button("S5: who would vote for it?").click().await;
    logs.shows("S5 gets 4 votes.").await;
    for scheme in ["dark", "light"] {
        page.set_color_scheme(scheme).await;
        page.assert_accessible("main", "votes in the lab").await;
    }

    page.run("window.print = () => {}", vec![]).await;
    page.button("Share").click().await;
    sidebar.button("Print with answers").click().await;
    assert!(printed(page).await.contains("The safe entries end at index 1."));
    assert_eq!(page.run(PRINTS_IN_ONE_COLUMN, vec![]).await, true);
    sidebar.button("Print the questions").click().await;
    assert!(!printed(page).await.contains("can win."));
    assert!(
        sidebar.text_field("Link").value().await.ends_with("#lab=1.2.4-1.2-1.2-1-1.3&ask=election")
    );
    sidebar.button("Close").click().await;

    ask(page, "Which entries are safe?").await;
    sidebar.named("t1 at index").click().await;
    sidebar.named("t2 at index").click().await;
    sidebar.button("Check my answer").click().await;
    sidebar.shows("But S5 can win without it").await;
    sidebar.named("Term 5").click().await;
    logs.shows("After term 5").await;
    page.assert_accessible("main", "a future in the lab").await;

    sidebar.button("Play it").click().await;
    page.set_real_time_speed().await;
    assert_eq!(page.leader().await, "S5");
    page.assert_no_violations().await;
    page.client().back().await.unwrap();
    sidebar.shows("Which entries are safe?").await;
}

/// With the keyboard: logs are typed, an invalid term is marked in its cell, and a reload keeps the
/// exercise.
pub(crate) async fn logs_are_typed(page: &Page) {
    let (logs, sidebar) = (page.region("Logs"), page.sidebar());
    page.go(&format!("{}#lab=1-1-0&ask=occur", page.address())).await;
    logs.text_field("S1, index 1").click().await;
    page.type_keys("1 2 x").await;
    page.alert().shows("S1, index 3: “x” is not a term").await;
    let marked = "return document.querySelector('[aria-invalid]').ariaLabel";
    assert_eq!(page.run(marked, vec![]).await, "S1, index 3");
    page.assert_accessible("main", "a bad term").await;
    page.type_keys(&format!("{}3{}1 1 3", Key::Backspace, Key::Enter)).await;
    wait_for_fragment(page, "#lab=1.2.3-1.1.3-0&ask=occur").await;
    page.reload().await;
    sidebar.button("No").press(&Key::Enter).await;
    sidebar.shows("Right. They cannot occur.").await;
    sidebar.shows("Log Matching: S1 and S2 both have").await;
    assert!(!sidebar.button("Play it").exists().await);
}

/// Cells that are not terms survive a reload, and removed entries are one press away.
pub(crate) async fn removed_entries_and_bad_cells_are_kept(page: &Page) {
    let logs = page.region("Logs");
    page.go(&format!("{}#lab=1.1-1.1-1.2", page.address())).await;
    for (cell, text) in [("S1, index 1", "x.y"), ("S1, index 2", "7"), ("S3, index 2", "8")] {
        logs.text_field(cell).click().await;
        page.type_keys(text).await;
    }
    let whole = "#lab=x_2Ey.7-1.1-1.8&ask=election";
    wait_for_fragment(page, whole).await;
    page.reload().await;
    page.alert().shows("“x.y” is not a term").await;
    assert_eq!(logs.text_field("S3, index 2").value().await, "8");

    logs.button("Remove S3").click().await;
    logs.shows("has the entries that you removed").await;
    logs.text_field("S1, index 2").click().await;
    page.type_keys(&Key::Backspace.repeat(2)).await;
    wait_for_fragment(page, "#lab=x_2Ey-1.1&ask=election").await;
    page.reload().await;
    logs.button("Your earlier logs").click().await;
    wait_for_fragment(page, whole).await;
}

/// A text that was typed into the Paste form survives an example and a reload, until it is deleted.
pub(crate) async fn a_text_in_the_paste_form_is_kept(page: &Page) {
    const TEXT: &str = "Ann: 1 1 2\nBo: 1";
    let logs = page.region("Logs");
    page.go(&format!("{}#lab", page.address())).await;
    logs.button("Paste").click().await;
    logs.any("textbox").fill(TEXT).await;
    logs.button("Figure 7").click().await;
    logs.text_field("(f), index 1").appears().await;
    page.reload().await;
    logs.button("Your earlier logs").click().await;
    logs.button("Use these logs").appears().await;
    assert_eq!(logs.any("textbox").value().await, TEXT);

    logs.button("Delete them").click().await;
    logs.button("Cancel").click().await;
    logs.text_field("(f), index 1").appears().await;
    assert!(!logs.button("Your earlier logs").exists().await);
}

/// By touch, on a phone: logs are pasted, and a follower's repair is stepped through message by
/// message.
pub(crate) async fn a_repair_is_followed_on_a_phone(page: &Page) {
    let (logs, sidebar) = (page.region("Logs"), page.sidebar());
    page.set_viewport(390, 844).await;
    page.enable_touch().await;
    page.go(&format!("{}#lab&ask=repair", page.address())).await;
    sidebar.shows("How does the leader repair a follower?").await;
    page.tap("#lab-paste-button").await;
    logs.any("textbox").fill("(a) 1 1 3\n(b) 1 1\n(c) 1 2 2 2").await;
    page.tap(".lab-paste .go").await;
    page.tap("#lab-add-1").await;
    page.wait_until("the entry is added", async || {
        fragment(page).await.starts_with("#lab=1.1.3-1.1.1-1.2.2.2")
    })
    .await;
    sidebar.choice("Follower").choose("(c)").await;
    page.tap(".lab-choices button:nth-child(3)").await;
    sidebar.shows("Right. (c) rejects").await;
    let last = ".lab-steps li:last-child";
    page.run(&format!("document.querySelector('{last}').scrollIntoView(false)"), vec![]).await;
    page.tap(last).await;
    logs.shows("After message 3").await;
    let fits = "return document.documentElement.scrollWidth <= innerWidth";
    assert_eq!(page.run(fits, vec![]).await, true);
    page.assert_accessible("main", "a repair on a phone").await;
}

/// With the mouse: a part of a cluster is pasted as an exam prints it, and the questions that take
/// further facts are answered. A reload keeps the names, the first index and the size.
pub(crate) async fn an_exam_question_is_pasted(page: &Page) {
    let (logs, sidebar) = (page.region("Logs"), page.sidebar());
    page.go(&format!("{}#lab&ask=commit", page.address())).await;
    logs.button("Paste").click().await;
    logs.any("textbox").fill("7 8 9\n2 2 3\n2 2").await;
    logs.button("Use these logs").click().await;
    logs.shows("This can be read in two ways.").await;
    page.assert_accessible("main", "two readings in the lab").await;
    logs.button("With “7 8 9” as the indexes").click().await;
    logs.shows("Read as 2 logs from index 7").await;

    logs.button("Paste").click().await;
    logs.any("textbox").fill("Ann (leader): 7.2 8.2 9.3 commitIndex=7\nBo: 7.2 8.2 9.3").await;
    logs.button("Use these logs").click().await;
    logs.shows("each entry is an index, then a term. Noted: Ann leads.").await;
    logs.choice("Cluster size").choose("3").await;
    logs.shows("log unknown").await;
    sidebar.named("To index 9").click().await;
    sidebar.shows("Right.").await;
    sidebar.text_field("Its term").fill("4").await;
    sidebar.button("Not at all").click().await;
    sidebar.shows("Right.").await;
    page.assert_accessible("main", "the commit question").await;

    ask(page, "What does one AppendEntries do?").await;
    sidebar.text_field("leaderCommit").fill("9").await;
    sidebar.button("It accepts, deletes and appends").click().await;
    sidebar.shows("Not quite.").await;
    page.assert_accessible("main", "one AppendEntries").await;

    ask(page, "Who can win the next election?").await;
    sidebar.button("Ann is down").click().await;
    let logs_part = "#lab=2.2.3-2.2.3&names=Ann.Bo&first=7&servers=3";
    wait_for_fragment(page, &format!("{logs_part}&ask=election&down=S1&terms=S1-4")).await;
    page.reload().await;
    sidebar.button("Check my answer").click().await;
    logs.text_field("Bo, index 9").appears().await;
    sidebar.shows("Cannot tell").await;
    page.assert_accessible("main", "an election with unknown logs").await;
}

/// Back and Forward move between the bank, Learn, a lesson and the lab. The lesson keeps its step.
pub(crate) async fn back_and_forward_stay_on_the_site(page: &Page) {
    let (learn, sidebar) = (page.region("Learn"), page.sidebar());
    page.button("Learn").click().await;
    learn.named("Take the tour").click().await;
    sidebar.named("Step 1 of").appears().await;
    sidebar.button("Skip").click().await;
    sidebar.named("Step 2 of").appears().await;
    page.type_keys("/log lab").await;
    page.find("dialog", "Search commands").named("Log lab").click().await;
    page.region("Logs").button("Figure 7").click().await;

    page.client().back().await.unwrap();
    sidebar.named("Step 2 of").appears().await;
    assert_eq!(fragment(page).await, "#lesson=tour");
    page.client().back().await.unwrap();
    learn.appears().await;
    page.client().back().await.unwrap();
    page.region("Cluster").appears().await;
    assert_eq!(fragment(page).await, "");
    assert!(!sidebar.named("Step").exists().await);

    page.client().forward().await.unwrap();
    learn.appears().await;
    page.client().forward().await.unwrap();
    sidebar.named("Step 2 of").appears().await;
    page.reload().await;
    sidebar.named("Step 2 of").appears().await;
    page.client().forward().await.unwrap();
    page.region("Logs").text_field("(f), index 11").appears().await;
}

/// Browsers limit how often a page may change its address. The last edit still reaches it, survives
/// Back, Forward and a reload, and changes no other entry of the history.
pub(crate) async fn the_address_follows_a_burst_of_edits(page: &Page) {
    let cell = page.region("Logs").text_field("S4, index 1");
    let address = |term| format!("#lab=1.2.4-1.2-1.2-{term}-1.3&ask=election");
    let edit = async |last_term: u8, afterwards: &str| {
        let script = format!(
            "const field = document.querySelector('#lab-3-0');
             for (let left = 250; left >= 0; left--) {{
               field.value = left ? 1 + (left % 2) : {last_term};
               field.dispatchEvent(new InputEvent('input', {{ bubbles: true }}));
             }}
             return new Promise((done) => setTimeout(() => done(void ({afterwards}))))"
        );
        cell.appears().await;
        page.run(&script, vec![]).await;
    };
    page.button("Learn").click().await;
    page.region("Learn").named("Log lab").click().await;
    edit(5, "null").await;
    wait_for_fragment(page, &address(5)).await;

    edit(6, "history.back()").await;
    page.region("Learn").appears().await;
    // Wait longer than the page delays an address update.
    page.run("return new Promise((done) => setTimeout(done, 1500))", vec![]).await;
    assert_eq!(fragment(page).await, "#learn");
    page.client().forward().await.unwrap();
    wait_for_fragment(page, &address(6)).await;
    assert_eq!(cell.value().await, "6");

    let shows_after_reload = async |term: u8| {
        page.wait_until("the page is loaded again", async || {
            page.client()
                .execute("return !window.isOld", vec![])
                .await
                .is_ok_and(|is_new| is_new == true)
        })
        .await;
        wait_for_fragment(page, &address(term)).await;
        assert_eq!(cell.value().await, term.to_string());
    };
    let reload = "window.isOld = true, setTimeout(() => location.reload())";
    edit(7, reload).await;
    shows_after_reload(7).await;

    // A reload that overlaps the delayed write leaves WebKit at the old address, without its state.
    // A busy page handles the edits late, so only the write knows which address it has replaced.
    // Now and then the last edit gets its turn at once, and the burst must be repeated.
    let replaced = "return JSON.parse(sessionStorage.getItem('raftbank-address'))?.from.address";
    let old = page
        .wait_for("the last edit's write is delayed", async || {
            edit(8, "null").await;
            wait_for_fragment(page, &address(8)).await;
            Some(page.run(replaced, vec![]).await).filter(|old| old.is_string())
        })
        .await;
    page.run(&format!("history.replaceState(null, '', arguments[0]), {reload}"), vec![old]).await;
    shows_after_reload(8).await;

    // A link to the old address is another entry, even after a reload.
    edit(9, "window.oldAddress = location.href").await;
    wait_for_fragment(page, &address(9)).await;
    let old = page.run("return location.href = window.oldAddress", vec![]).await;
    let term = (1..=9).find(|term| old.as_str().unwrap().ends_with(&address(*term))).unwrap();
    page.wait_until("the link is open", async || cell.value().await == term.to_string()).await;
    page.run(reload, vec![]).await;
    shows_after_reload(term).await;
}
