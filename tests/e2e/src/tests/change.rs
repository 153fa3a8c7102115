//! Tests of Change Raft, the tool in which a visitor edits Raft's rules as a script, and a search
//! looks for a run that then loses a payment.

use super::lab::wait_for_fragment;
use super::readable::assert_readable;
use super::search::COUNT_WORKERS;
use e2e::Page;
use fantoccini::key::Key;
use raftbank_change::{FIGURE_2, script_of_link, search};
use serde_json::json;

/// Script that selects a text in the editor, so that typing replaces it. Returns whether the text is
/// there: the field is filled just after it appears.
const SELECT: &str = "
    const field = document.querySelector('textarea');
    const start = field.value.indexOf(arguments[0]);
    field.focus();
    field.setSelectionRange(start, start + arguments[0].length);
    return start >= 0;";

/// Script that searches on the page's own thread, and returns what a worker would post last.
const SEARCH: &str = "
    return raftbankTools.load().then((tools) => {
      let last;
      window.postMessage = (message) => (last = message);
      tools.searchChange(arguments[0]);
      return JSON.parse(last).Done.Ok;
    })";

async fn replace(page: &Page, old: &str, new: &str) {
    let is_selected = async || page.run(SELECT, vec![json!(old)]).await == true;
    page.wait_until(&format!("the editor has {old}"), is_selected).await;
    page.type_keys(new).await;
}

/// Waits for the page to move the focus, which it does just after it has drawn.
pub(super) async fn wait_for_focus(page: &Page, id: &str) {
    let focused = async || page.run("return document.activeElement.id", vec![]).await;
    page.wait_until("the focus has moved", async || focused().await == id).await;
}

async fn open(page: &Page, fragment: &str) {
    page.go(&format!("{}#{fragment}", page.address())).await;
    page.text_field("The script").appears().await;
}

pub(crate) async fn a_suggested_change_is_predicted_and_then_broken(page: &Page) {
    let result = page.region("Result");
    page.button("Change Raft").click().await;
    page.button("Suggested changes").click().await;
    page.region("Script").button("Commit any entry that a majority stores").click().await;
    wait_for_fragment(page, "#change=commit-old-term").await;
    result.shows("Is this change safe?").await;
    page.group("Your change").shows("!= this.currentTerm { continue; }").await;
    result.button("Yes, it is safe").click().await;
    result.shows("This Raft loses a payment, in 8 steps.").await;
    result.shows("It violates Leader Completeness").await;
    result.shows("You predicted that it still works").await;
    assert_readable(page, "a failing run").await;
    page.assert_accessible("#tool", "a failing run").await;

    result.button("See what unchanged Raft does at step 6").click().await;
    result.shows("Alice is not told “paid”.").await;
    page.set_viewport(390, 844).await;
    result.button("Back to your Raft").click().await;
    result.shows("The logs after step 8").await;
    assert_readable(page, "a failing run on a phone").await;

    // The result goes and comes, and the script stays where it is.
    replace(page, "copies += 1;", "copies += 2;").await;
    let top = "return document.querySelector('textarea').getBoundingClientRect().top";
    let while_typing = page.run(top, vec![]).await;
    result.shows("The logs after step").await;
    assert_eq!(page.run(top, vec![]).await, while_typing);

    page.button("Guide").click().await;
    page.region("Guide to the script").shows("Where it differs from Figure 2").await;
    assert_readable(page, "the guide on a phone").await;
    page.assert_accessible("#tool", "the guide").await;
}

pub(crate) async fn an_edit_is_searched_survives_a_reload_and_is_a_link(page: &Page) {
    let result = page.region("Result");
    open(page, "change").await;
    replace(page, "this.votedFor = this.id;", "this.votedFr = \"<b>x</b>\";").await;
    page.reload().await;
    result.shows("A server has no variable “votedFr”.").await;
    result.button("Line 44").appears().await;
    page.group("Your change").shows("<b>x</b>").await;

    replace(page, "votedFr", "votes").await;
    result.shows("It violates Election Safety").await;
    result.button("Share link").click().await;
    let link = page.text_field("Link to this change").value().await;

    // Neither Reset nor typing in another script takes the draft away.
    page.button("Reset").click().await;
    page.button("Bring it back").appears().await;
    wait_for_focus(page, "change-headline").await;
    page.type_keys(&format!("{}z", char::from(Key::Control))).await;
    result.shows("It violates Election Safety").await;
    page.button("Reset").click().await;
    page.reload().await;
    result.shows("Which rules does Raft need?").await;
    let lines = ["if true {", "this.currentTerm += 2;", "}"];
    let enter = char::from(Key::Enter).to_string();
    replace(page, "this.currentTerm += 1;", &lines.join(&enter)).await;
    let indented = "\n    if true {\n        this.currentTerm += 2;\n    }\n";
    assert!(page.text_field("The script").value().await.contains(indented));
    page.reload().await;
    page.button("Suggested changes").click().await;
    page.named("Your earlier edit").appears().await;
    wait_for_focus(page, "change-menu").await;
    page.type_keys(&char::from(Key::Escape).to_string()).await;
    page.wait_until("the menu closes", async || !page.named("Your earlier edit").exists().await)
        .await;
    page.button("Suggested changes").click().await;
    page.named("Your earlier edit").click().await;
    result.shows("It violates Election Safety").await;

    let forget =
        "['draft', 'earlier'].forEach((key) => raftbankWork.set(`raftbank-change-${key}`, ''))";
    page.run(forget, vec![]).await;
    page.go_afresh(&link).await;
    result.button("Skip").click().await;
    result.shows("It violates Election Safety").await;
}

pub(crate) async fn a_search_for_a_change_can_be_cancelled_and_never_says_safe(page: &Page) {
    let result = page.region("Result");
    open(page, "change=keep-commit-index").await;
    page.run(COUNT_WORKERS, vec![]).await;
    result.button("Skip").click().await;
    result.shows("runs so far").await;
    result.button("Cancel").click().await;
    result.shows("The search was cancelled.").await;
    assert_eq!(page.run("return workers", vec![]).await, json!(0));
    result.button("Search again").click().await;
    page.wait_patiently("the search ends", async || {
        result.text().await.contains("No failure found in")
    })
    .await;
    assert!(!result.text().await.contains("safe"));
}

/// The report has the number of runs and steps, so one different random choice would show.
pub(crate) async fn a_change_gets_the_same_report_as_natively(page: &Page) {
    open(page, "change").await;
    let scripts = ["commit-old-term", "count-vote-twice", "vote-only-for-longer"]
        .map(|name| script_of_link(name).unwrap());
    for script in scripts.iter().map(String::as_str).chain([FIGURE_2]) {
        let native = json!(search(script, 0, |_| {}).unwrap());
        assert_eq!(page.run(SEARCH, vec![json!(script)]).await, native);
    }
}

/// The deepest nesting and recursion that the limits allow must fit into the browser's stack.
pub(crate) async fn a_script_that_exceeds_a_limit_is_refused(page: &Page) {
    let deep = format!("{}this.on_election_timeout(){};", "-(".repeat(8), ")".repeat(8));
    for (statement, refusal) in [("loop {}", "20,000 operations"), (&deep, "levels deep")] {
        open(page, "change=1.W10").await;
        replace(page, "this.role = \"candidate\";", statement).await;
        page.region("Result").shows(refusal).await;
        page.go("about:blank").await;
    }
}

pub(crate) async fn a_lesson_leads_to_the_change_of_its_rule(page: &Page) {
    page.go(&format!("{}#lesson=old_blocks_do_not_count&step=8", page.address())).await;
    page.sidebar().button("Next").click().await;
    page.sidebar().named("Change this rule").click().await;
    page.region("Result").shows("Commit any entry that a majority stores").await;
    page.run("history.back()", vec![]).await;
    page.sidebar().shows("Old blocks do not count").await;
}

pub(crate) async fn escape_closes_one_thing_in_change_raft(page: &Page) {
    let escape = async || page.type_keys(&char::from(Key::Escape).to_string()).await;
    let (guide, link) =
        (page.region("Guide to the script"), page.text_field("Link to this change"));
    open(page, "change").await;
    page.button("Guide").click().await;
    page.button("Share").click().await;
    link.click().await;
    escape().await;
    page.wait_until("the link's box closes", async || !link.exists().await).await;

    // In the editor, Escape only lets Tab leave.
    page.text_field("The script").click().await;
    escape().await;
    page.settle().await;
    assert!(guide.exists().await);
    page.button("Guide").click().await;
    escape().await;
    page.wait_until("the guide closes", async || !guide.exists().await).await;
    assert!(page.text_field("The script").exists().await);
}
