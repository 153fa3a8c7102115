//! Compatibility tests: today's page opens the runs, links, receipts and storage of earlier releases
//! (`tests/released`), and leaves a newer version's bank untouched.

mod profile;
mod workbooks;
mod written_work;

pub(crate) use profile::*;
pub(crate) use workbooks::*;
pub(crate) use written_work::*;

use super::banks::open_bank;
use e2e::Page;
use serde_json::{Value, json};

/// The releases up to 0.3.0, in the order of their engine revisions. They have the same set of
/// files, which later releases do not share.
pub(crate) const RELEASES: [&str; 4] = ["bef1916", "fa2ac1b", "b2d0f07", "610e3e1"];

/// Script that replaces localStorage and IndexedDB, and empties sessionStorage. A database is created
/// anew, so that it has the version of its release.
const RESTORE_STORAGE: &str = "
    const keys = JSON.parse(arguments[0]);
    const files = arguments[1].map((text) => JSON.parse(text));
    const result = (request) => new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
    return (async () => {
      const usual = ['raftbank', 'raftbank-banks', 'raftbank-work', 'raftbank-own-log'];
      for (const name of new Set([...usual, ...files.map((file) => file.database)])) {
        await result(indexedDB.deleteDatabase(name));
      }
      for (const name of new Set(files.map((file) => file.database))) {
        const stores = files.filter((file) => file.database === name);
        const request = indexedDB.open(name, stores[0].version ?? 1);
        request.onupgradeneeded = () => {
          for (const { store, records } of stores) {
            const created = request.result.createObjectStore(store);
            for (const [key, value] of records) created.put(value, key);
          }
        };
        (await result(request)).close();
      }
      sessionStorage.clear();
      localStorage.clear();
      for (const [key, value] of Object.entries(keys)) localStorage.setItem(key, value);
    })()";

/// The localStorage of a browser that was killed before it flushed any batch of the journal.
const UNFLUSHED_STORAGE: &str = r#"{"raftbank-journal": "0"}"#;

/// Release 0.9.0, the first with a workbook for each student.
const WITH_WORKBOOKS: &str = "d0325c0d";

pub(crate) fn read(path: &str) -> String {
    String::from_utf8(read_bytes(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn read_bytes(path: &str) -> Vec<u8> {
    let path = format!("{}/../released/{path}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Navigates to a same-origin document that does not run the bank.
pub(crate) async fn navigate_away(page: &Page, address: &str) {
    page.go(&format!("{address}icon.svg")).await;
}

/// Replaces localStorage with a release's saved bank, in which Alice has 82 and Bob 89.
pub(crate) async fn install_bank(page: &Page, address: &str, release: &str) {
    // WebKit may cache a page that is left while it starts, and the next one then waits for it.
    page.state().await;
    page.run("return raftbank.banks()", vec![]).await;
    navigate_away(page, address).await;
    // Removing the journal marker keeps the page from comparing this bank with the earlier bank's
    // journal.
    let install = "localStorage.clear();
        for (const pair of Object.entries(JSON.parse(arguments[0]))) localStorage.setItem(...pair);
        localStorage.removeItem('raftbank-journal')";
    page.run(install, vec![read(&format!("{release}/localStorage.json")).into()]).await;
}

/// Leaves the page, and writes a release's storage. `keys` is localStorage as JSON, and `stores` names
/// a file of the release for each store of IndexedDB.
async fn restore_storage(page: &Page, release: &str, keys: &str, stores: &[&str]) {
    restore_storage_at(page, page.address(), release, keys, stores).await;
}

/// Does the same for the origin of another address.
async fn restore_storage_at(
    page: &Page,
    address: &str,
    release: &str,
    keys: &str,
    stores: &[&str],
) {
    page.state().await;
    navigate_away(page, address).await;
    let stores: Vec<_> = stores.iter().map(|file| read(&format!("{release}/{file}"))).collect();
    page.run(RESTORE_STORAGE, vec![json!(keys), json!(stores)]).await;
}

/// Opens the page on nothing but a release's journal.
async fn open_journal(page: &Page, release: &str) {
    restore_storage(page, release, UNFLUSHED_STORAGE, &["indexedDB.json"]).await;
    page.go(page.address()).await;
}

pub(crate) async fn wait_for_alice_balance(page: &Page, balance: u64) {
    let description = format!("Alice has {balance}");
    page.wait_until(&description, async || page.balance("Alice").await == Some(balance)).await;
}

pub(crate) async fn released_runs_open_by_script_file_and_link(page: &Page) {
    page.state().await;
    let current = page.run("return raftbank.export().config.revision", vec![]).await;
    for (revision, release) in RELEASES.into_iter().enumerate() {
        let opens = async |balance| {
            wait_for_alice_balance(page, balance).await;
            page.wait_until("only an older engine is noted", async || {
                let text = page.sidebar().texts().await.concat();
                text.contains("An older engine") == (current != revision)
                    && !text.contains("Careful")
            })
            .await;
        };
        page.run(
            "return raftbank.load(arguments[0])",
            vec![read(&format!("{release}/payments.run.json")).into()],
        )
        .await;
        opens(90).await;
        page.drop_file(read(&format!("{release}/faults.run.json"))).await;
        opens(83).await;
        page.go(&format!(
            "{}{}",
            page.address(),
            read(&format!("{release}/from_disks.link")).trim()
        ))
        .await;
        opens(82).await;
    }
    page.go(&format!("{}#lesson=figure_8", page.address())).await;
    page.sidebar().shows("Figure 8").await;
    page.drop_file(read("bef1916/figure_7.txt")).await;
    page.sidebar().shows("add revision=0").await;
    page.drop_file(read("bef1916/figure_7.txt").replace("seed=1", "seed=1 revision=0")).await;
    page.sidebar().shows("Figure 7").await;
}

pub(crate) async fn released_links_open_a_step_a_solution_and_the_lab(page: &Page) {
    let sidebar = page.sidebar();
    let open = async |file: &str| {
        page.go(&format!("{}{}", page.address(), read(&format!("b2d0f07/{file}")))).await;
    };
    open("lesson_step.link").await;
    sidebar.named("Step 3 of").appears().await;
    open("solution.link").await;
    sidebar.shows("This link solves the course’s challenge.").await;
    open("lab.link").await;
    sidebar.shows("How does the leader repair a follower?").await;
    assert_eq!(sidebar.choice("Follower").value().await, "S5");
}

pub(crate) async fn released_links_open_a_teachers_lesson_and_a_handler(page: &Page) {
    let open = async |file: &str| {
        let link = read(&format!("{WITH_WORKBOOKS}/{file}"));
        let (_, fragment) = link.trim().split_once('#').expect("a link has a fragment");
        page.go_afresh(&format!("{}#{fragment}", page.address())).await;
    };
    page.state().await;
    open("lesson.link").await;
    page.sidebar().shows("It has won term 1.").await;
    open("handler.link").await;
    let marked = "return document.querySelector('.is-handler')?.textContent ?? ''";
    page.wait_patiently("the handler is marked", async || {
        page.run(marked, vec![]).await.to_string().contains("fn on_request_vote(")
    })
    .await;
}

pub(crate) async fn files_open_despite_encoding_and_line_wrapping(page: &Page) {
    page.state().await;
    let sidebar = page.sidebar();
    let run = read("fa2ac1b/payments.run.json").replace(r#""speed":20"#, r#""caption":"2*3*4""#);
    let utf16: Vec<u8> =
        format!("\u{feff}{run}").encode_utf16().flat_map(u16::to_be_bytes).collect();
    page.drop_file(utf16).await;
    sidebar.shows("2*3*4").await;

    let link = read("fa2ac1b/faults.link");
    let (first, second) = link.trim().split_at(70);
    page.go(&format!("{}{first}%20{second}).", page.address())).await;
    wait_for_alice_balance(page, 83).await;

    let receipt: Value = serde_json::from_str(&read("fa2ac1b/receipt.json")).expect("it is JSON");
    page.drop_file(format!("\u{feff}{receipt:#}")).await;
    sidebar.shows("Alice paid Bob 2").await;
    sidebar.shows("Cannot tell").await;

    let lesson = "\r\r# A claim.\rtitle “From Word”\rcluster servers=3\rrun 1s\r";
    page.drop_file(format!("{lesson}expect {}quiet", "not ".repeat(30_000))).await;
    sidebar.shows("nesting limit").await;
    page.drop_file(lesson).await;
    sidebar.shows("From Word").await;
}

/// The browser was killed before it flushed localStorage, so only the journal of 0.3.0 has its banks.
pub(crate) async fn a_released_journal_restores_both_banks(page: &Page) {
    open_journal(page, "610e3e1").await;
    wait_for_alice_balance(page, 82).await;
    open_bank(page, "Previous bank", 59).await;
}

pub(crate) async fn a_newer_bank_is_left_untouched(page: &Page) {
    install_bank(page, page.address(), "fa2ac1b").await;
    page.run("localStorage.setItem('raftbank/format', '99')", vec![]).await;
    let stored = async || page.run("return { ...localStorage }", vec![]).await;
    let before = stored().await;
    page.go(page.address()).await;
    page.sidebar().shows("A newer Raftbank saved your bank").await;
    page.set_real_time_speed().await;
    page.pay("Alice", "Bob", 1).await;
    page.go(&format!("{}#lesson=tour", page.address())).await;
    page.button("Leave").appears().await;
    page.reload().await;
    page.state().await;
    assert!(stored().await == before, "the storage was changed");
}

/// The decoder is in the tools' module, which only such a file fetches.
pub(crate) async fn a_table_in_windows_1252_is_played(page: &Page) {
    let has_decoder = async || {
        let script = "return performance.getEntriesByType('resource')
            .some(({ name }) => name.includes('raftbank-tools'))";
        page.run(script, vec![]).await == true
    };
    page.state().await;
    page.drop_file("From,To,Amount\nJosé,Zoë,1\nZoë,José,1").await;
    page.sidebar().shows("2 paid").await;
    assert!(!has_decoder().await);

    let table = b"Miete M\xe4rz\r\nDate,To,From,Amount\r\n2026-03-01,Zo\xeb,Jos\xe9,10 \x80\r\n";
    page.drop_file(table).await;
    page.sidebar().shows("1 paid").await;
    page.sidebar().shows("José is Alice and Zoë is Bob").await;
    wait_for_alice_balance(page, 90).await;
    assert!(has_decoder().await);

    // An error may be due to the guess, so the page names it.
    page.drop_file(b"From,To,Amount,Status\r\nZo\xeb,Jos\xe9,10,Bounced\r\n").await;
    page.sidebar().shows("has 'Bounced' here").await;
    page.sidebar().shows("read as windows-1252").await;
}

pub(crate) async fn released_files_of_payments_end_with_their_balances(page: &Page) {
    page.state().await;
    for (file, balances) in [
        ("columns.csv", json!({ "Alice": 115, "Bob": 106, "Carol": 79 })),
        ("kept_name.txt", json!({ "Alice": 95, "Bob": 96, "Carol": 107, "Dave": 102 })),
    ] {
        page.drop_file(read_bytes(&format!("{WITH_WORKBOOKS}/payments/{file}"))).await;
        page.wait_until(&format!("{file} ends at {balances}"), async || {
            page.servers().await.iter().any(|server| server["balances"] == balances)
        })
        .await;
    }
}
