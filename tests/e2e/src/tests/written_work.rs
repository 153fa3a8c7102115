//! Tests that answers, scripts, lesson drafts and the lab's logs outlive the loss of localStorage,
//! that deleted ones do not, and that each folder of a host has its own.

use super::change::wait_for_focus;
use super::homework::{CONTINUE, RIGHT, WRONG, answer_terms};
use super::hosting::{copy, copy_built_page};
use super::storage::FILL_STORAGE;
use e2e::Page;

const OWN_WORDS: &str = "my own words";

/// A word that the stored form of every answer has.
const AN_ANSWER: &str = "has_challenge";

/// Script that returns once all earlier writes to the copy in IndexedDB are complete.
pub(crate) const WAIT_FOR_COPY: &str = "return raftbankWork.synchronise()";

pub(crate) const BLOCK_INDEXED_DB: &str =
    "indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); }";

/// Script that returns all that is in localStorage and in the copy, except for the filler.
const READ_BOTH: &str = "
    const { connect, result } = raftbankIndexedDb;
    return connect('raftbank-work', 'work')
      .then((database) => result(database.transaction('work').objectStore('work').getAll()))
      .then((copies) => JSON.stringify([copies, { ...localStorage, filler: '' }]));";

pub(crate) async fn written_work_survives_a_killed_browser(page: &Page) {
    let profile = tempfile::tempdir().expect("there is a folder for temporary files");
    let killed = page.open_in(profile.path()).await;
    write_work(&killed).await;
    killed.go(&format!("{}#lesson=who_may_lead", page.address())).await;
    killed.sidebar().button("No, S3 is behind").click().await;
    killed.sidebar().shows("Your answer is saved").await;
    killed.kill().await;

    let reopened = page.open_in(profile.path()).await;
    assert_work_is_kept(&reopened).await;
    open_hand_in(&reopened).await;
    reopened.sidebar().shows("It holds 2 lessons").await;
    reopened.close().await;
}

pub(crate) async fn written_work_survives_a_cleared_local_storage(page: &Page) {
    write_work(page).await;
    clear_local_storage(page).await;
    assert_work_is_kept(page).await;
}

pub(crate) async fn a_visit_without_the_copy_replaces_nothing(page: &Page) {
    answer_terms(page, page.address(), WRONG).await;
    write_lesson(page, OWN_WORDS).await;
    page.run(WAIT_FOR_COPY, vec![]).await;
    clear_local_storage(page).await;

    let blocked = page.add_init_script(BLOCK_INDEXED_DB).await;
    page.go(&format!("{}#lesson=who_may_lead", page.address())).await;
    page.sidebar().button("No, S3 is behind").click().await;
    write_lesson(page, "other words").await;
    page.remove_init_script(blocked).await;

    page.go_afresh(page.address()).await;
    open_hand_in(page).await;
    // That visit could not know whose the other work is.
    page.sidebar().shows("in “Terms”").await;
    page.sidebar().shows("in “Who may lead”").await;
    open_editor(page).await;
    let text = page.text_field("Text of the lesson");
    assert_eq!(text.value().await, "# other words");
    page.button("Restore the previous text").click().await;
    page.wait_until("the first is back", async || text.value().await.contains(OWN_WORDS)).await;
}

/// A busy page draws late, and the visitor may have left by then.
pub(crate) async fn a_script_is_saved_before_its_edit_is_drawn(page: &Page) {
    const TYPE_AND_READ: &str = "
        const field = document.querySelector('#tool textarea');
        for (const letter of '// abc') {
          field.value += letter;
          field.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }
        return ['draft', 'earlier'].map((key) => raftbankWork.get(`raftbank-change-${key}`) ?? '');";
    page.go(&format!("{}#change", page.address())).await;
    page.text_field("The script").appears().await;
    let stored = page.run(TYPE_AND_READ, vec![]).await;
    assert!(stored[0].as_str().is_some_and(|draft| draft.ends_with("// abc")), "{stored}");
    assert_eq!(stored[1], "", "each letter continues the same draft");
}

pub(crate) async fn logs_are_saved_before_their_edit_is_drawn(page: &Page) {
    const TYPE_AND_READ: &str = "
        for (const [id, term] of [['lab-0-1', '7'], ['lab-1-1', '8']]) {
          const field = document.getElementById(id);
          field.value = term;
          field.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }
        return ['draft', 'earlier'].map((key) => raftbankWork.get(`raftbank-lab-${key}`) ?? '');";
    page.go(&format!("{}#lab=1.1-1.1-1", page.address())).await;
    page.region("Logs").button("Paste").appears().await;
    let stored = page.run(TYPE_AND_READ, vec![]).await;
    assert_eq!(stored[0], "lab=1.7-1.8-1&ask=election");
    assert_eq!(stored[1], "", "each edit continues the same logs");
}

pub(crate) async fn answers_that_a_newer_version_owns_are_not_called_deleted(page: &Page) {
    answer_terms(page, page.address(), WRONG).await;
    page.run("localStorage.setItem('raftbank/format', '99')", vec![]).await;
    page.go_afresh(&format!("{}#lesson=terms&step=3", page.address())).await;
    page.open_from_learn("Delete your progress").await;
    page.sidebar().named(CONTINUE).click().await;
    wait_for_focus(page, "hand-in-headline").await;
    page.sidebar().button("Delete them").click().await;
    page.alert().shows("Nothing was deleted").await;
    page.sidebar().shows("1 of 1 answered").await;
}

pub(crate) async fn work_is_saved_and_deleted_while_local_storage_is_full(page: &Page) {
    page.region("Cluster").appears().await;
    clear_local_storage(page).await;
    page.run(FILL_STORAGE, vec![]).await;
    answer_terms(page, page.address(), WRONG).await;
    wait_until_stored(page, AN_ANSWER, true).await;

    page.go_afresh(page.address()).await;
    open_hand_in(page).await;
    page.sidebar().named(CONTINUE).click().await;
    page.button("Delete these answers").click().await;
    page.button("Delete them").click().await;
    page.sidebar().shows("There is nothing to hand in").await;
    wait_until_stored(page, AN_ANSWER, false).await;
}

pub(crate) async fn a_deletion_that_misses_the_copy_says_so_and_is_completed_later(page: &Page) {
    write_lesson(page, OWN_WORDS).await;
    page.text_field("Text of the lesson").fill("# other words").await;
    page.run(WAIT_FOR_COPY, vec![]).await;
    page.run(BLOCK_INDEXED_DB, vec![]).await;
    page.button("Delete").click().await;
    page.button("Delete all texts").click().await;
    page.alert().shows("may still have a copy").await;
    page.reload().await;
    wait_until_stored(page, OWN_WORDS, false).await;
}

/// The second course opens after the first has an answer, at the root, where old work is adopted from.
pub(crate) async fn two_courses_on_one_host_keep_their_own_answers(page: &Page) {
    let host = copy_built_page();
    copy(&crate::built_page(), &host.path().join("two"));
    let server = e2e::serve(host.path());
    let (root, two) = (server.address(), format!("{}two/", server.address()));
    for (course, answer) in [(root, WRONG), (two.as_str(), RIGHT)] {
        answer_terms(page, course, answer).await;
        page.run(WAIT_FOR_COPY, vec![]).await;
    }
    page.run("localStorage.clear()", vec![]).await;
    for (course, answer) in [(two.as_str(), RIGHT), (root, WRONG)] {
        page.go_afresh(&format!("{course}#lesson=terms&step=3")).await;
        page.sidebar().named(CONTINUE).click().await;
        page.sidebar().shows(&format!("Your first answer counts: “{answer}”")).await;
        open_hand_in(page).await;
        page.button("Delete these answers").click().await;
        page.button("Delete them").click().await;
        page.sidebar().shows("There is nothing to hand in").await;
        page.run(WAIT_FOR_COPY, vec![]).await;
    }
}

async fn wait_until_stored(page: &Page, words: &str, is_stored: bool) {
    page.wait_until(&format!("“{words}” is stored: {is_stored}"), async || {
        let stored = page.run(READ_BOTH, vec![]).await;
        stored.as_str().is_some_and(|stored| stored.contains(words) == is_stored)
    })
    .await;
}

async fn clear_local_storage(page: &Page) {
    page.go(&format!("{}licences.html", page.address())).await;
    page.run("localStorage.clear()", vec![]).await;
}

async fn open_hand_in(page: &Page) {
    page.button("Learn").click().await;
    page.named("Hand in your answers").click().await;
}

async fn open_editor(page: &Page) {
    page.button("Learn").click().await;
    page.button("Write a lesson").click().await;
}

async fn write_lesson(page: &Page, words: &str) {
    open_editor(page).await;
    page.text_field("Text of the lesson").fill(&format!("# {words}")).await;
}

async fn write_work(page: &Page) {
    answer_terms(page, page.address(), WRONG).await;
    write_lesson(page, OWN_WORDS).await;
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
    page.sidebar().named(CONTINUE).click().await;
    page.sidebar().shows(&format!("Your first answer counts: “{WRONG}”")).await;
    open_editor(page).await;
    assert!(page.text_field("Text of the lesson").value().await.contains(OWN_WORDS));
    page.go(&format!("{}#change", page.address())).await;
    assert!(page.text_field("The script").value().await.contains(OWN_WORDS));
    page.go(&format!("{}#lab", page.address())).await;
    page.button("Your earlier logs").click().await;
    super::lab::wait_for_fragment(page, "#lab=1.7-1.7-1&ask=election").await;
}
