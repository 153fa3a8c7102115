//! Tests that answers, scripts, lesson drafts and the lab's logs outlive the loss of localStorage.

use super::homework::{WRONG, answer_terms};
use e2e::Page;

const OWN_WORDS: &str = "my own words";

/// Script that returns once all earlier writes to the copy in IndexedDB are complete.
const WAIT_FOR_COPY: &str = "
    const { connect, result } = raftbankIndexedDb;
    return connect('raftbank-work', 'work').then((database) => result(database.transaction('work').objectStore('work').count()));";

pub async fn written_work_survives_a_killed_browser(page: &Page) {
    let profile = tempfile::tempdir().expect("there is a folder for temporary files");
    let killed = page.open_in(profile.path()).await;
    write_work(&killed).await;
    killed.kill().await;

    let reopened = page.open_in(profile.path()).await;
    assert_work_is_kept(&reopened).await;
    reopened.close().await;
}

pub async fn written_work_survives_a_cleared_local_storage(page: &Page) {
    write_work(page).await;
    page.go(&format!("{}licences.html", page.address())).await;
    page.run("localStorage.clear()", vec![]).await;
    assert_work_is_kept(page).await;
}

async fn write_work(page: &Page) {
    answer_terms(page, page.address(), WRONG).await;
    page.button("Learn").click().await;
    page.button("Write a lesson").click().await;
    page.text_field("Text of the lesson").fill(&format!("# {OWN_WORDS}")).await;
    page.go(&format!("{}#change", page.address())).await;
    page.text_field("The script").press(&format!("// {OWN_WORDS}")).await;
    page.go(&format!("{}#lab", page.address())).await;
    let logs = page.region("Logs");
    logs.button("Paste").click().await;
    logs.any("textbox").fill("1 7\n1 7\n1").await;
    logs.button("Use these logs").click().await;
    page.main().shows("These logs are saved").await;
    page.run(WAIT_FOR_COPY, vec![]).await;
}

async fn assert_work_is_kept(page: &Page) {
    page.go_afresh(&format!("{}#lesson=terms&step=3", page.address())).await;
    page.sidebar().shows(&format!("Your first answer counts: “{WRONG}”")).await;
    page.button("Learn").click().await;
    page.button("Write a lesson").click().await;
    assert!(page.text_field("Text of the lesson").value().await.contains(OWN_WORDS));
    page.go(&format!("{}#change", page.address())).await;
    assert!(page.text_field("The script").value().await.contains(OWN_WORDS));
    page.go(&format!("{}#lab", page.address())).await;
    page.button("Your earlier logs").click().await;
    super::lab::wait_for_fragment(page, "#lab=1.7-1.7-1&ask=election").await;
}
