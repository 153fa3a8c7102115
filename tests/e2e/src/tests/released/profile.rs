//! Tests of the releases from 0.4.0 on, whose files hold a whole browser profile and the links that
//! were made in it.

use super::{UNFLUSHED_STORAGE, navigate_away, open_journal, read, restore_storage};
use crate::tests::banks::{expect_status, listed, open_list};
use crate::tests::lab::wait_for_fragment;
use e2e::{Locator, Page};
use serde_json::{Value, json};

/// The names that differ between the profiles of two releases.
struct Profile {
    release: &'static str,
    /// The banks, in the order of *Your banks*. The first is open.
    names: &'static [&'static str],
    /// The bank in `downloaded.bank.json`.
    downloaded: &'static str,
    /// The script that `change.link` opens, unless an earlier release has the same link and draft.
    linked_script: Option<&'static str>,
}

const PROFILES: [Profile; 4] = [
    Profile {
        release: "46b5c647",
        names: &["Holiday", "Café “Zürich”", "Rent"],
        downloaded: "Café “Zürich”",
        linked_script: Some("change.rhai"),
    },
    Profile {
        release: "3065275c",
        names: &["Attacked", "Paper “Zürich”", "Rent"],
        downloaded: "Paper “Zürich”",
        linked_script: Some("change_earlier_1.rhai"),
    },
    Profile {
        release: "3a1f8f4d",
        names: &["Attacked", "Paper “Zürich”", "Rent"],
        downloaded: "Paper “Zürich”",
        linked_script: None,
    },
    Profile {
        release: "21ce56d3",
        names: &["Attacked", "Forged (before tampering)", "Forged", "From a file “Zürich”", "Rent"],
        downloaded: "From a file “Zürich”",
        linked_script: None,
    },
];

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
const UNPACK_HOMEWORK: &str = "
    const base64 = arguments[0].split('#homework=2.')[1].replaceAll('-', '+').replaceAll('_', '/');
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    const inflated = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
    return new Response(inflated).json()";

fn read_json(path: &str) -> Value {
    serde_json::from_str(&read(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Leaves the page, and writes all that a release stored in one browser profile.
async fn restore_profile(page: &Page, release: &str) {
    let mut stores =
        vec!["indexedDB.json", "indexedDB.banks.entries.json", "indexedDB.banks.keys.json"];
    // Release 0.6.0 added the copy of written work.
    if !["46b5c647", "3065275c"].contains(&release) {
        stores.push("indexedDB.work.json");
    }
    restore_storage(page, release, &read(&format!("{release}/localStorage.json")), &stores).await;
}

async fn open_profile(page: &Page, release: &str) {
    restore_profile(page, release).await;
    page.go(page.address()).await;
    expect_status(page, "Saved").await;
}

/// Returns what a release's `expected.json` says about the bank with this name.
fn expected_bank(release: &str, name: &str) -> Value {
    let expected = read_json(&format!("{release}/expected.json"));
    let mut banks = expected["banks"].as_array().expect("it lists banks").iter();
    banks.find(|bank| bank["name"] == name).expect("it has this bank").clone()
}

/// Waits until the page runs this bank of a release, with its balances on every server that has a
/// sound disk.
async fn wait_for_bank(page: &Page, release: &str, name: &str) {
    let bank = expected_bank(release, name);
    let damaged = bank["down"].as_array().cloned().unwrap_or_default();
    let is_as_released = |server: &Value| {
        if damaged.contains(&server["id"]) {
            server["up"] == false
        } else {
            server["balances"] == bank["balances"]
        }
    };
    page.set_real_time_speed().await;
    page.wait_until(&format!("every server has the balances of {name}"), async || {
        let state = page.state().await;
        let servers = state["servers"].as_array().expect("it lists servers");
        state["seed"] == bank["seed"]
            && bank["servers"] == servers.len()
            && servers.iter().all(is_as_released)
    })
    .await;
    expect_status(page, "Saved").await;
    page.assert_no_violations().await;
}

/// Waits until `raftbank.banks()` lists exactly these banks of a release, of which the first is
/// open. The order of the list is not compared.
async fn wait_for_list(page: &Page, release: &str, names: &[&str]) {
    let summary = |bank: &Value, is_open: bool| {
        json!([bank["name"], bank["balances"], bank["payments"], is_open]).to_string()
    };
    let mut expected = Vec::new();
    for (position, name) in names.iter().enumerate() {
        expected.push(summary(&expected_bank(release, name), position == 0));
    }
    expected.sort();
    page.wait_until(&format!("the banks are {expected:?}"), async || {
        let banks = page.run("return raftbank.banks()", vec![]).await;
        let banks = banks.as_array().expect("it is a list").iter();
        let mut actual: Vec<_> = banks.map(|bank| summary(bank, bank["open"] == true)).collect();
        actual.sort();
        actual == expected
    })
    .await;
}

/// With its localStorage, the page would not need the journal.
pub(crate) async fn a_released_journal_restores_a_named_bank(page: &Page) {
    for Profile { release, names, .. } in PROFILES {
        open_journal(page, release).await;
        wait_for_bank(page, release, names[0]).await;
        wait_for_list(page, release, &names[..1]).await;
    }
}

/// The IndexedDB of 0.4.0 also has an older copy of the open bank, which must be neither listed nor
/// opened.
pub(crate) async fn a_released_profile_keeps_its_banks(page: &Page) {
    for Profile { release, names, .. } in PROFILES {
        let commit = expected_bank(release, names[0])["commit"].take();
        open_profile(page, release).await;
        page.sidebar().shows(&format!("The chain was recovered up to block {commit}.")).await;
        wait_for_bank(page, release, names[0]).await;
        wait_for_list(page, release, names).await;
        assert_eq!(listed(page, "name").await, json!(names));
        let list = open_list(page).await;
        for name in names {
            list.shows(name).await;
        }

        // The open bank comes last, so that it is opened from the copy that leaving it has stored.
        let ids = listed(page, "id").await;
        for (position, name) in names.iter().enumerate().rev() {
            page.run("return raftbank.openBank(arguments[0])", vec![ids[position].clone()]).await;
            wait_for_bank(page, release, name).await;
        }
    }
}

/// The profile already has the bank that was downloaded, so the file adds it under another name.
pub(crate) async fn a_released_bank_file_adds_a_bank(page: &Page) {
    for Profile { release, names, downloaded, .. } in PROFILES {
        open_profile(page, release).await;
        page.drop_file(read(&format!("{release}/downloaded.bank.json"))).await;
        wait_for_bank(page, release, downloaded).await;
        let banks = page.run("return raftbank.banks()", vec![]).await;
        let banks = banks.as_array().expect("it is a list");
        let added = banks.iter().find(|bank| bank["open"] == true).expect("a bank is open");
        assert_eq!(banks.len(), names.len() + 1);
        assert_eq!(added["name"], format!("{downloaded} (2)"));
        assert_eq!(added["payments"], expected_bank(release, downloaded)["payments"]);
        for name in names {
            let kept = banks.iter().find(|bank| bank["name"] == *name).expect("the bank is kept");
            let expected = expected_bank(release, name);
            assert_eq!(kept["balances"], expected["balances"], "{release} {name}");
            assert_eq!(kept["payments"], expected["payments"], "{release} {name}");
        }
    }
}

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

/// Downloads the class's CSV, and compares it with a released one, except for the first column.
async fn expect_csv(page: &Page, released: &str) {
    let csv = page.download(&page.sidebar().button("Download CSV")).await.text;
    for line in read(released).lines() {
        let (_, cells) = line.split_once(',').expect("it has several cells");
        assert!(csv.contains(cells), "{csv} lacks {cells}");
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

async fn homework_link(page: &Page) -> String {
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

/// Opens the page on a release's profile and sessionStorage. A tab carries that across a reload, which
/// may be the one into a newer release.
async fn open_tab(page: &Page, release: &str) {
    restore_profile(page, release).await;
    let restore_tab =
        "for (const pair of Object.entries(arguments[0])) sessionStorage.setItem(...pair)";
    page.run(restore_tab, vec![read_json(&format!("{release}/sessionStorage.json"))]).await;
    page.go(page.address()).await;
}

pub(crate) async fn a_released_tab_keeps_its_tour_and_its_attacks(page: &Page) {
    open_tab(page, "3065275c").await;
    page.sidebar().shows("3. Copies").await;
    let expected = read_json("3065275c/expected.json");
    page.wait_patiently("five servers have the balances of the tour", async || {
        let servers = page.servers().await;
        servers.len() == 5
            && servers.iter().all(|server| server["balances"] == expected["tour"]["balances"])
    })
    .await;

    // The tab has stored five attacks, and this reload is the sixth.
    page.button("Leave").click().await;
    expect_status(page, "Saved").await;
    page.set_real_time_speed().await;
    page.region("Your attacks").shows("6 survived, no money lost").await;
}

pub(crate) async fn a_released_tab_keeps_its_lesson_its_attacks_and_its_class(page: &Page) {
    for (release, first_answer, survived, next_step) in
        [("3a1f8f4d", "They rise", 3, None), ("21ce56d3", "Still 100", 4, Some("Step 6 of 9"))]
    {
        open_tab(page, release).await;
        page.sidebar().named("Continue as").click().await;
        page.sidebar().shows(&format!("Your first answer counts: “{first_answer}”")).await;

        // This reload is the last of the attacks.
        page.button("Leave").click().await;
        expect_status(page, "Saved").await;
        page.set_real_time_speed().await;
        page.region("Your attacks").shows(&format!("{survived} survived, no money lost")).await;
        if let Some(next_step) = next_step {
            page.sidebar().shows(next_step).await;
        }

        page.open_from_learn("Grade homework").await;
        page.find("table", "Class").shows("3 of 7 right").await;
        expect_csv(page, &format!("{release}/grades.page.csv")).await;

        // The class opens once.
        assert!(crate::tests::in_memory::asks_before_leaving(page).await);
        let stored = page.run("return sessionStorage.getItem('raftbank-class')", vec![]).await;
        assert!(stored.is_null(), "{stored}");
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

/// The release whose samples have every stored name.
const WITH_ALL_NAMES: &str = "ecdc76fc";

pub(crate) async fn the_profile_of_0_8_keeps_its_banks_its_attacks_and_its_homework(page: &Page) {
    let sample = |file: &str| read(&format!("{WITH_ALL_NAMES}/{file}"));
    open_tab(page, WITH_ALL_NAMES).await;
    page.sidebar().shows("he unsaved bank is gone").await;
    wait_for_bank(page, WITH_ALL_NAMES, "Guided").await;
    page.region("Your attacks").shows("6 survived, 1 lost money").await;
    assert_eq!(listed(page, "name").await, json!(["Everything “Zürich”", "Guided"]));

    page.open_from_learn("Hand in your answers").await;
    page.sidebar().named("Continue as").click().await;
    let unpack = async |link: &str| page.run(UNPACK_HOMEWORK, vec![link.trim().into()]).await;
    let link = homework_link(page).await;
    assert_eq!(unpack(&link).await, unpack(&sample("homework.link")).await);

    let other = listed(page, "id").await[0].clone();
    page.run("return raftbank.openBank(arguments[0])", vec![other]).await;
    wait_for_bank(page, WITH_ALL_NAMES, "Everything “Zürich”").await;
}

pub(crate) async fn a_tab_of_0_8_keeps_every_kind_of_run(page: &Page) {
    for (tab, shown) in [
        ("run", "charged twice"),
        ("payments", "3 paid, 1 refused (line 5)"),
        ("lab_run", "Your logs"),
        ("own_copy", "From Compare"),
        ("lesson", "Who steps down?"),
        ("tour", "1. One server"),
    ] {
        page.state().await;
        navigate_away(page, page.address()).await;
        let restore = "sessionStorage.clear();
            for (const pair of Object.entries(arguments[0])) sessionStorage.setItem(...pair)";
        page.run(restore, vec![read_json(&format!("{WITH_ALL_NAMES}/tabs/{tab}.json"))]).await;
        page.go(page.address()).await;
        page.sidebar().shows(shown).await;
    }
}

/// Removes the sentences from a result, which may be reworded, and a bank's id, which is random.
fn without_prose(json: &mut Value) {
    match json {
        Value::Object(fields) => {
            fields.retain(|key, _| {
                !["headline", "reasons", "path", "remedies", "text", "branch"]
                    .contains(&key.as_str())
            });
            if fields.contains_key("left_ms") {
                fields.remove("id");
            }
            fields.values_mut().for_each(without_prose);
        }
        Value::Array(items) => items.iter_mut().for_each(without_prose),
        _ => {}
    }
}

pub(crate) async fn a_script_gets_the_results_of_0_8(page: &Page) {
    const CALL_ALL: &str = "return (async () => {
        const results = [];
        for (const line of arguments[0].trim().split('\\n')) {
          const { call, args } = JSON.parse(line);
          try {
            results.push({ result: (await raftbank[call](...args)) ?? null });
          } catch {
            results.push({ error: true });
          }
        }
        return JSON.stringify(results);
      })()";
    let sample = |file: &str| read(&format!("{WITH_ALL_NAMES}/{file}"));
    let call_all = async |lines: &str| -> Value {
        let results = page.run(CALL_ALL, vec![lines.into()]).await;
        let mut results = serde_json::from_str(results.as_str().expect("it is JSON")).unwrap();
        without_prose(&mut results);
        results
    };
    let link = sample("runs/every_action.link");
    let (_, fragment) = link.trim().split_once('#').expect("a link has a fragment");
    let open = async |name: &str| {
        let run = read_json(&format!("{WITH_ALL_NAMES}/{name}"));
        page.go_afresh(&format!("{}#{fragment}", page.address())).await;
        page.wait_until("the link is open", async || page.state().await["seed"] == 8).await;
        if name != "runs/every_action.run.json" {
            page.run("return raftbank.load(arguments[0])", vec![run]).await;
        }
    };
    page.state().await;

    let calls = sample("expected/window.raftbank.jsonl");
    open("runs/every_action.run.json").await;
    let results = call_all(&calls).await;
    for (position, line) in calls.lines().enumerate() {
        let mut released: Value = serde_json::from_str(line).unwrap();
        without_prose(&mut released);
        assert_eq!(results[position]["result"], released["result"], "{}", released["call"]);
        assert_eq!(results[position]["error"].is_null(), released["error"].is_null(), "{line}");
    }

    let mut shown = String::new();
    for line in sample("expected/why.jsonl").lines() {
        let released: Value = serde_json::from_str(line).unwrap();
        let run = released["run"].as_str().expect("it names its run");
        if shown != run {
            open(run).await;
            shown = run.to_owned();
        }
        let seek = json!({ "call": "seek", "args": [released["seek"]] });
        let why = json!({ "call": "why", "args": [released["why"]] });
        let results = call_all(&format!("{seek}\n{why}")).await;
        assert_eq!(results[1]["result"]["claim"], released["result"]["claim"], "{why}");
    }
}
