//! Tests that the homework, lessons, scripts and logs which people wrote in a release still open.

use super::profile::{PROFILES, Profile, open_profile, read_json, restore_profile};
use super::{UNFLUSHED_STORAGE, WITH_WORKBOOKS, read, restore_storage};
use crate::tests::banks::expect_status;
use crate::tests::lab::wait_for_fragment;
use e2e::{Locator, Page};

/// Script that writes the log viewer's store. JSON cannot hold a `File`, so the sample has only a name
/// in its place, and the second argument is the text.
const RESTORE_LOG: &str = "
    const [{ database, version, store, records }, text] = arguments;
    const request = indexedDB.open(database, version);
    request.onupgradeneeded = () => {
      const created = request.result.createObjectStore(store);
      for (const [key, value] of records) {
        created.put(Array.isArray(value) ? value.map(({ name }) => new File([text], name)) : value, key);
      }
    };
    return new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result.close());
      request.onerror = () => reject(request.error);
    })";

/// Script that returns the JSON in a homework link.
pub(super) const UNPACK_HOMEWORK: &str = "
    const base64 = arguments[0].split('#homework=2.')[1].replaceAll('-', '+').replaceAll('_', '/');
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    const inflated = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
    return new Response(inflated).json()";

pub(crate) async fn a_released_hand_in_link_is_marked(page: &Page) {
    let sidebar = page.sidebar();
    page.state().await;
    page.go(&format!("{}{}", page.address(), read("46b5c647/hand_in.link").trim())).await;
    sidebar.shows("First answers in this link: 1 of 1 right.").await;
    sidebar.shows("Terms").await;
    sidebar.shows("The link gives the name “Alice”.").await;

    let homework = format!("{}{}", page.address(), read("3065275c/homework.link").trim());
    expect_homework_grade(page, &homework).await;

    // The page's CSV has the cells of the command line's, after the first, which is the link's source.
    sidebar.button("Close").click().await;
    page.open_from_learn("Grade homework").await;
    page.text_field("Links to grade").appears().await;
    page.drop_file(&homework).await;
    page.find("table", "Class").shows("1 of 2 right").await;
    expect_csv(page, "3065275c/grade.expected.csv").await;
}

pub(crate) async fn a_released_form_gets_the_same_csv(page: &Page) {
    page.open_from_learn("Grade homework").await;
    page.text_field("Links to grade").appears().await;
    page.drop_file(read(&format!("{WITH_WORKBOOKS}/homework/class.csv"))).await;
    page.find("table", "Class").shows("3 of 7 right").await;
    expect_csv(page, &format!("{WITH_WORKBOOKS}/expected/class.page.csv")).await;
}

/// Downloads the class's CSV, and compares it with a released one, except for the first column and
/// for the notes that name a row's file.
pub(super) async fn expect_csv(page: &Page, released: &str) {
    let csv = page.download(&page.sidebar().button("Download CSV")).await.text;
    // The engine of release 0.9.0 has become an older one.
    let csv = csv.replace("[017dabb920a46408] Two moves: revision 8", "");
    for line in read(released).lines() {
        let cells: Vec<_> = line.split(',').skip(1).collect();
        for part in cells.split(|cell| cell.contains(".csv:")).map(|cells| cells.join(",")) {
            assert!(csv.contains(&part), "{csv} lacks {part}");
        }
    }
}

/// Opens a link, which must hold the homework of release 0.5.0.
async fn expect_homework_grade(page: &Page, link: &str) {
    page.go_afresh(link).await;
    page.sidebar().shows("This link gives the name “Zoë O’Neil”.").await;
    page.sidebar().shows("1 of 2 right; 1 of 1 challenge solved").await;
    let lessons = page.find("list", "Lessons");
    expect_item(page, &lessons, "Terms", "0 of 1 right").await;
    expect_item(page, &lessons, "b8f44a622da8c4e9", "1 of 1 right").await;
}

/// Waits until one item of a list shows both a title and its status.
async fn expect_item(page: &Page, list: &Locator<'_>, title: &str, status: &str) {
    page.wait_until(&format!("{list} shows '{status}' for {title}"), async || {
        let items = list.any("listitem").texts().await;
        items.iter().any(|row| row.contains(title) && row.contains(status))
    })
    .await;
}

/// The number of steps depends on the search, so it is not compared.
pub(crate) async fn a_released_change_link_opens_its_script(page: &Page) {
    for Profile { release, linked_script, .. } in PROFILES {
        let Some(linked_script) = linked_script else { continue };
        let result = page.region("Result");
        page.state().await;
        let link = read(&format!("{release}/change.link"));
        page.go_afresh(&format!("{}{}", page.address(), link.trim())).await;
        result.shows("Is this change safe?").await;
        assert_eq!(
            page.text_field("The script").value().await,
            read(&format!("{release}/{linked_script}"))
        );
        result.button("Skip").click().await;
        result.shows("This Raft loses a payment").await;
        result.shows("It violates Election Safety").await;
    }
}

/// A draft is the visitor's own, so its result appears without a prediction.
pub(crate) async fn a_released_change_draft_is_opened_and_searched(page: &Page) {
    for Profile { release, linked_script, .. } in PROFILES {
        if linked_script.is_none() {
            continue;
        }
        let result = page.region("Result");
        open_profile(page, release).await;
        page.button("Change Raft").click().await;
        result.shows("This Raft loses a payment").await;
        result.shows("It violates Leader Completeness").await;
        assert_eq!(
            page.text_field("The script").value().await,
            read(&format!("{release}/change_draft.rhai"))
        );
    }
}

pub(crate) async fn a_released_profile_keeps_its_progress_homework_and_drafts(page: &Page) {
    open_profile(page, "3065275c").await;
    page.button("Learn").click().await;
    expect_progress(page).await;
    let link = hand_in(page).await;
    page.button("Learn").click().await;
    expect_lesson_drafts(page).await;
    page.button("Change Raft").click().await;
    expect_earlier_edits(page, "3065275c", [37, 70]).await;
    expect_homework_grade(page, &link).await;
}

/// Checks the progress that *Learn* shows in the profile of 0.5.0.
async fn expect_progress(page: &Page) {
    let learn = page.region("Learn");
    learn.named("Continue").shows("The tour").await;
    learn.named("Continue").shows("Step 3 of 8").await;
    let search = learn.find("searchbox", "Find a lesson");
    search.fill("Terms").await;
    learn.named("Terms").shows(", done").await;
    search.fill("").await;
}

/// Hands in the homework of 0.5.0 from *Learn*, and returns its link. The unfinished lesson must not
/// be in it.
async fn hand_in(page: &Page) -> String {
    page.region("Learn").named("Hand in your answers").click().await;
    page.sidebar().named("Continue as Zoë O’Neil").click().await;
    page.sidebar().shows("It holds 2 lessons and 1 challenge.").await;
    assert_eq!(page.text_field("Your name").value().await, "Zoë O’Neil");
    let lessons = page.sidebar().list("In the link");
    lessons.shows("Terms").await;
    lessons.shows("Zoë’s majority").await;
    expect_item(page, &lessons, "Wake the bank", "solved").await;
    assert_eq!(lessons.any("listitem").count().await, 3);
    homework_link(page).await
}

pub(super) async fn homework_link(page: &Page) -> String {
    page.wait_for("there is a link", async || {
        Some(page.text_field("Link").value().await).filter(|link| link.contains("#homework="))
    })
    .await
}

/// Goes from *Learn* through the three lesson drafts of 0.5.0, and plays the finished one.
async fn expect_lesson_drafts(page: &Page) {
    let learn = page.region("Learn");
    let editor = learn.text_field("Text of the lesson");
    let lesson = read("3065275c/lesson.txt");
    learn.button("Write a lesson").click().await;
    assert_eq!(editor.value().await, lesson);

    let storage = read_json("3065275c/localStorage.json");
    for (key, has_error) in [
        ("raftbank-draft-before-2", true),
        ("raftbank-draft-before", false),
        ("raftbank-draft", false),
    ] {
        learn.button("Restore the previous text").click().await;
        let is_restored = async || storage[key] == editor.value().await;
        page.wait_until(&format!("the editor has the text of {key}"), is_restored).await;
        assert_eq!(learn.button("Show me").exists().await, has_error, "{key}");
    }
    learn.button("Play it").click().await;
    page.sidebar().shows("Three of five servers are down.").await;
}

/// Opens both earlier edits from the menu of *Change Raft*, which names each by its first changed line.
async fn expect_earlier_edits(page: &Page, release: &str, lines: [u32; 2]) {
    for (line, file) in lines.into_iter().zip(["change_earlier_1.rhai", "change_earlier_2.rhai"]) {
        let script = read(&format!("{release}/{file}"));
        page.button("Suggested changes").click().await;
        page.named(&format!("Your earlier edit line {line}:")).click().await;
        let is_open = async || page.text_field("The script").value().await == script;
        page.wait_until(&format!("the editor has {file}"), is_open).await;
    }
}

pub(crate) async fn a_released_profile_keeps_its_written_work_and_its_log(page: &Page) {
    expect_written_work(page, "3a1f8f4d", "#lab=1.7-1.7-1&ask=election").await;
    expect_written_work(page, "21ce56d3", "#lab=1.7-1.7-2&ask=election").await;
}

/// Restores a release's profile, and finds each text in the tool that wrote it.
async fn expect_written_work(page: &Page, release: &str, earlier_exercise: &str) {
    let sample = |file: &str| read(&format!("{release}/{file}"));
    restore_profile(page, release).await;
    let log_store = read_json(&format!("{release}/indexedDB.own_log.json"));
    page.run(RESTORE_LOG, vec![log_store, sample("check/leader_crash.log").into()]).await;
    page.go(page.address()).await;
    expect_status(page, "Saved").await;

    // A new link has the released answers, with their times and their revisions.
    page.open_from_learn("Hand in your answers").await;
    page.sidebar().named("Continue as").click().await;
    page.sidebar().shows("It holds 5 lessons and 2 challenges.").await;
    let unpack = async |link: &str| page.run(UNPACK_HOMEWORK, vec![link.trim().into()]).await;
    let link = homework_link(page).await;
    assert_eq!(unpack(&link).await, unpack(&sample("homework.link")).await);

    page.button("Learn").click().await;
    page.button("Write a lesson").click().await;
    let editor = page.text_field("Text of the lesson");
    assert_eq!(editor.value().await, sample("lesson.txt"));
    for draft in [sample("challenge.txt").as_str(), "title \"First draft\""] {
        page.button("Restore the previous text").click().await;
        let is_restored = async || editor.value().await.starts_with(draft);
        page.wait_until(&format!("the editor has {draft}"), is_restored).await;
    }

    page.go(&format!("{}#change", page.address())).await;
    assert_eq!(page.text_field("The script").value().await, sample("change_draft.rhai"));
    expect_earlier_edits(page, release, [37, 142]).await;

    page.go(&format!("{}#lab", page.address())).await;
    for fragment in [sample("lab.link").trim(), earlier_exercise] {
        page.button("Your earlier logs").click().await;
        wait_for_fragment(page, fragment).await;
    }

    page.go(&format!("{}#own-raft", page.address())).await;
    page.sidebar().shows("The leader changed once, and S3 leads term 2 at the end.").await;

    expect_work_from_its_copy(page, release).await;
}

/// Opens the page on nothing but a release's copy of written work in IndexedDB, which must bring
/// back each text of its localStorage.
async fn expect_work_from_its_copy(page: &Page, release: &str) {
    restore_storage(page, release, UNFLUSHED_STORAGE, &["indexedDB.work.json"]).await;
    page.go(page.address()).await;
    page.state().await;

    let storage = read_json(&format!("{release}/localStorage.json"));
    let copy = read_json(&format!("{release}/indexedDB.work.json"));
    let records = copy["records"].as_array().expect("it lists records");
    assert_eq!(records.len(), 9);
    for record in records {
        let key = record[0].as_str().expect("a key is text");
        page.wait_until(&format!("localStorage has the text of {key}"), async || {
            page.run("return localStorage.getItem(arguments[0])", vec![key.into()]).await
                == storage[key]
        })
        .await;
    }
}
