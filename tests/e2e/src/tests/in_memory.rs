//! Tests that other people's data stays in memory: a graded class, and logs.

use super::homework::PASTE;
use super::hosting::copy_built_page;
use super::log_viewer::{drop_files, wait_until_tools_are_cached};
use e2e::{Page, serve};
use serde_json::json;
use std::fs;

/// Script that names each place of the browser that holds the text in its argument. A field counts
/// unless it tells the browser not to store it for a restored tab.
const PLACES_WITH: &str = "return (async () => {
      const { result } = raftbankIndexedDb;
      const text = async (value) => value instanceof Blob ? value.text()
        : value instanceof Object ? (await Promise.all(Object.entries(value).flat().map(text))).join()
        : String(value);
      const places = [
        ['localStorage', { ...localStorage }], ['sessionStorage', { ...sessionStorage }],
        ['cookies', document.cookie], ['history', [location.href, history.state, document.title]],
      ];
      for (const field of document.querySelectorAll('input, textarea')) {
        if (field.autocomplete !== 'off') places.push(['a field', field.value]);
      }
      for (const { name } of await indexedDB.databases()) {
        const database = await result(indexedDB.open(name));
        for (const store of database.objectStoreNames) {
          places.push([name, await result(database.transaction(store).objectStore(store).getAll())]);
        }
        database.close();
      }
      for (const name of await caches.keys()) {
        const responses = await (await caches.open(name)).matchAll();
        places.push([name, await Promise.all(responses.map((response) => response.blob()))]);
      }
      const texts = await Promise.all(places.map(([, value]) => text(value)));
      return places.filter((_, at) => texts[at].includes(arguments[0])).map(([name]) => name);
    })()";

/// A link of release 0.4.0, with Alice's answers to one lesson.
const LINK: &str = "#lesson=who_may_lead&work=2.q1YqSy0qzszPU7Iy1FHKS8xNVbJScszJTE5V0lEqLE0tLgHKFQPFjFItzFItEs2Bwol5xeVATUpW0QY6RrG1AA";

async fn places_with(page: &Page, text: &str) -> Vec<String> {
    let places = page.run(PLACES_WITH, vec![text.into()]).await;
    serde_json::from_value(places).expect("it lists names")
}

async fn assert_nowhere(page: &Page, text: &str) {
    assert_eq!(places_with(page, text).await, [""; 0], "these hold '{text}'");
}

/// Whether the browser would ask before a reload. A driver answers the real question by itself.
pub(crate) async fn asks_before_leaving(page: &Page) -> bool {
    let script = "return !dispatchEvent(new Event('beforeunload', { cancelable: true }))";
    page.run(script, vec![]).await == true
}

/// A class lasts for the visit, and no longer. The browser asks before it drops one.
pub(crate) async fn a_class_is_in_no_storage(page: &Page) {
    const STUDENT: &str = "Quillfeather";
    let (sidebar, class) = (page.sidebar(), page.find("table", "Class"));
    let field = page.text_field("Links to grade");
    page.open_from_learn("Grade homework").await;
    field.click().await;
    assert!(!asks_before_leaving(page).await, "there is no class yet");
    let export = format!("Surname,Link\n{STUDENT},https://example.org/{LINK}\n");
    page.run(PASTE, vec![export.into(), "".into()]).await;
    class.shows(STUDENT).await;
    field.press(STUDENT).await;
    wait_until_tools_are_cached(page, 1).await;
    assert_nowhere(page, STUDENT).await;

    // The teacher opens a student's link, presents a step, and goes to another tool.
    for (fragment, shown) in [
        (LINK, "The link gives the name"),
        ("#lesson=terms&step=3&view=lecture", "term"),
        ("#lab", "Log lab"),
    ] {
        page.go(&format!("{}{fragment}", page.address())).await;
        sidebar.shows(shown).await;
        assert!(asks_before_leaving(page).await, "{fragment}");
        page.client().back().await.unwrap();
        class.shows(STUDENT).await;
    }

    sidebar.button("Clear").click().await;
    sidebar.button("Undo").appears().await;
    assert!(!asks_before_leaving(page).await, "the class is cleared");
    sidebar.button("Undo").click().await;
    class.shows(STUDENT).await;
    assert!(asks_before_leaving(page).await, "the class is back");

    page.reload().await;
    sidebar.shows("Paste the links that your students sent").await;
    assert_nowhere(page, STUDENT).await;
}

/// The logs of `--open` are fetched again after a reload, and stay in memory beside an added file.
/// Dropped files stay in memory too, and the browser asks before it drops them.
pub(crate) async fn logs_are_in_no_storage(page: &Page) {
    const SECRET: &str = "db7.internal.example";
    let copy = copy_built_page();
    let folder = copy.path().join("logs/c0de");
    fs::create_dir_all(&folder).expect("the temporary folder is writable");
    let index = json!({ "files": ["a.log"], "words": [], "patterns": [] }).to_string();
    let log = format!("0 listening on {SECRET}\n1 LEAD S1 term=3\n");
    for (name, text) in [("index.json", index), ("0", log)] {
        fs::write(folder.join(name), text).expect("the temporary folder is writable");
    }
    let server = serve(copy.path());
    let sidebar = page.sidebar();
    page.go(&format!("{}?logs=c0de#own-raft", server.address())).await;
    sidebar.shows("These logs are not stored.").await;
    wait_until_tools_are_cached(page, 1).await;
    assert!(!asks_before_leaving(page).await, "a reload fetches them again");
    page.reload().await;
    sidebar.shows("These logs are not stored.").await;

    // Within the visit, the viewer needs the program no more.
    fs::remove_dir_all(&folder).expect("the folder can be removed");
    let pick = "HTMLInputElement.prototype.click = function () {
          const picked = new DataTransfer();
          picked.items.add(new File(['2 LEAD S2 term=3\\n'], 'b.log'));
          this.files = picked.files;
          this.dispatchEvent(new Event('change'));
        }";
    page.run(pick, vec![]).await;
    sidebar.button("Add a file").click().await;
    sidebar.shows("both led term 3").await;
    page.open_from_learn("Log lab").await;
    page.open_from_learn("Log viewer").await;
    sidebar.shows("both led term 3").await;
    assert_nowhere(page, SECRET).await;

    page.reload().await;
    page.alert().shows("the program that served them has ended").await;
    drop_files(page, &[("own.log", "0 my own words\n1 LEAD S1 term=5\n")]).await;
    sidebar.shows("A reload closes them").await;
    page.open_from_learn("Log lab").await;
    assert!(asks_before_leaving(page).await, "the dropped file is still open");
    assert_nowhere(page, "my own words").await;
    page.open_from_learn("Log viewer").await;
    page.button("Close own.log").click().await;
    page.text_field("Your log").appears().await;
    assert!(!asks_before_leaving(page).await, "the file is closed");
    let errors = page.console_errors().await;
    assert!(errors.iter().all(|error| error.contains("404")), "{errors:?}");
}
