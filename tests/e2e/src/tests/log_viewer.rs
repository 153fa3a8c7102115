//! Tests of the log viewer, which checks logs from other Raft implementations.

use super::hosting::{copy_built_page, wait_until_cached};
use crate::program::Program;
use e2e::{Page, serve};
use serde_json::json;
use std::{env, fs};

/// The example log shows its first violation, its lines and its timeline, and survives a reload. A
/// typed log with a custom keyword then shows two violations.
pub(crate) async fn violations_in_a_log_are_shown(page: &Page) {
    page.open_from_learn("Log viewer").await;
    page.named("Try the example").click().await;
    let sidebar = page.sidebar();
    sidebar.shows("The first violation").await;
    sidebar.shows("S2 forgot its vote").await;
    sidebar.shows("Persist votedFor").await;
    page.find("application", "Space-time diagram").appears().await;
    let is_wide = "return 2 * document.querySelector('.diagram').clientWidth > innerWidth";
    assert_eq!(page.run(is_wide, vec![]).await, json!(true), "the diagram has the bank's place");
    page.assert_no_violations().await;

    page.find("tab", "Logs").click().await;
    page.find("grid", "All logs, aligned by index").appears().await;
    page.find("tab", "Log text").click().await;
    page.find("searchbox", "Find in the log").fill("s2 grant").await;
    page.find("tabpanel", "Log text").shows("10 lines").await;
    // The Home key.
    page.find("slider", "Moment").press("\u{e011}").await;
    let timeline = page.region("Timeline");
    timeline.shows("0.000").await;
    timeline.choice("Speed").choose("100× speed").await;
    timeline.button("Play").click().await;
    timeline.shows("1.896").await;
    timeline.button("Play").appears().await;

    page.button("Close example.log").click().await;

    let lines = [
        "1 Elected S1 term=1",
        "2 Elected S2 term=1",
        "3 GRANT S3 -> S1 term=2",
        "4 GRANT S3 -> S2 term=2",
    ];
    page.text_field("Your log").fill(&lines.join("\n")).await;
    // Tab out of the field, which submits the text.
    page.type_keys("\u{e004}").await;
    page.find("tab", "Unread lines").click().await;
    page.main().choice("Elected").choose("LEAD S1 term=4").await;
    sidebar.shows("S1 and S2 both led term 1").await;
    page.button("Next violation").click().await;
    sidebar.shows("Violation 2 of 2").await;
    page.button("Close typed log").click().await;
    page.button("Close").click().await;
    page.region("Cluster").appears().await;
}

/// Two files, one of them gzipped, are dropped together. A file that an earlier release has stored
/// opens once.
pub(crate) async fn several_logs_are_diagnosed(page: &Page) {
    open_log_viewer(page).await;
    let (leader, peer) = ("a1b2c3d4e5f60718", "b7e1f00d12345678");
    let line =
        |second: u32, text: String| format!("raft2031/05/06 09:10:{second:02} INFO: {text}\n");
    let one = line(1, format!("{leader} became leader at term 2"))
        + &line(3, format!("raft.node: {leader} elected leader {leader} at term 2"));
    let mut two = line(1, format!("raft.node: {peer} elected leader {leader} at term 2"));
    for second in (10..50).step_by(5) {
        two += &line(second, format!("{peer} became pre-candidate at term 2"));
        let asks =
            format!("{peer} [logterm: 2, index: 61] sent MsgPreVote request to {leader} at term 2");
        two += &line(second, asks);
    }
    drop_files(page, &[("one.log", &one), ("two.log.gz", &two)]).await;
    let (sidebar, cluster) = (page.sidebar(), page.region("Cluster of the logs"));
    sidebar.shows("2 etcd logs").await;
    cluster.shows("Unknown since 09:10:03").await;
    cluster.shows("two.log.gz").await;
    let key_width = "return document.querySelector('.key svg').getBoundingClientRect().width";
    assert_eq!(page.run(key_width, vec![]).await, 14);
    for scheme in ["light", "dark"] {
        page.set_color_scheme(scheme).await;
        page.assert_accessible("main", "a diagnosis").await;
    }
    sidebar.list("What happened").button("09:10:01, one.log:1").click().await;
    cluster.shows("Leads term 2").await;

    page.button("Close 2 etcd logs").click().await;
    let store_single_file =
        "return raftbankIndexedDb.connect('raftbank-own-log', 'log').then((database) => {
          const file = new File(['1 LEAD S1 term=4\\n2 LEAD S2 term=4\\n'], 'old.log');
          const store = database.transaction('log', 'readwrite').objectStore('log');
          return raftbankIndexedDb.result(store.put(file, 0));
        })";
    page.run(store_single_file, vec![]).await;
    page.reload().await;
    sidebar.shows("S1 and S2 both led term 4").await;
    let is_removed = "return indexedDB.databases()
        .then((all) => all.every(({ name }) => name !== 'raftbank-own-log'))";
    page.wait_until("the stored file is removed", async || {
        page.run(is_removed, vec![]).await == true
    })
    .await;
    page.open_from_learn("Log lab").await;
    page.open_from_learn("Log viewer").await;
    sidebar.shows("S1 and S2 both led term 4").await;
}

/// A log with no recognized line gets no verdict. An invalid pattern is rejected in the form, and a
/// valid one makes the lines readable.
pub(crate) async fn a_pattern_parses_unrecognized_lines(page: &Page) {
    open_log_viewer(page).await;
    let log = "<b>crown</b> goes to 1 in round 7\n<b>crown</b> goes to 2 in round 7\n";
    drop_files(page, &[("court.log", log)]).await;
    let (sidebar, shape) = (page.sidebar(), page.group("Shape 1"));
    sidebar.shows("Cannot tell").await;
    shape.shows("<b>crown</b>").await;
    page.assert_accessible("main", "unread lines").await;

    shape.choice("Kind").choose("LEAD S1 term=4").await;
    shape.text_field("Pattern").fill("goes to {server} in round {nonsense").await;
    shape.button("Apply").click().await;
    shape.any("alert").appears().await;
    shape.text_field("Pattern").fill("goes to {server} in round {term}").await;
    shape.button("Apply").click().await;
    sidebar.shows("both led term 7").await;

    page.open_from_learn("Log lab").await;
    page.open_from_learn("Log viewer").await;
    sidebar.shows("both led term 7").await;
}

/// The files of `raftbank check --open` are fetched and never cached. The log worker is cached on
/// first use, so a dropped log opens offline.
pub(crate) async fn logs_are_taken_from_the_command_line(page: &Page) {
    let copy = copy_built_page();
    let folder = copy.path().join("logs/c0de");
    fs::create_dir_all(&folder).expect("the temporary folder is writable");
    let index = json!({
        "files": ["a.log", "b.log"],
        "words": [["Elected", "LEAD"]],
        "patterns": ["LEAD=crown goes to {server} in round {term}"],
    });
    let index = index.to_string();
    let files = [
        ("index.json", &*index),
        ("0", "1 Elected S1 term=3\n"),
        ("1", "crown goes to S2 in round 3\n"),
    ];
    for (name, text) in files {
        fs::write(folder.join(name), text).expect("the temporary folder is writable");
    }
    let server = serve(copy.path());
    let address = server.address().to_owned();
    page.go(&address).await;
    wait_until_cached(page, 1).await;
    assert_eq!(
        count_cached(page, "raftbank-tools").await,
        0,
        "a visit alone does not fetch the tools"
    );

    for (token, message) in [("dead", "could not be fetched"), ("..%2Fc0de", "is damaged")] {
        page.go(&format!("{address}?logs={token}#own-raft")).await;
        page.alert().shows(message).await;
    }
    page.go(&format!("{address}?logs=c0de#own-raft")).await;
    page.sidebar().shows("both led term 3").await;
    let rest = page.run("return location.search + location.hash", vec![]).await;
    assert_eq!(rest, json!("#own-raft"));
    wait_until_tools_are_cached(page, 1).await;
    assert_eq!(count_cached(page, "/logs/").await, 0);

    drop(server);
    page.reload().await;
    page.alert().shows("has ended").await;
    drop_files(page, &[("own.log", "1 LEAD S1 term=4\n2 LEAD S2 term=4\n")]).await;
    page.sidebar().shows("both led term 4").await;
    // Discard the errors about the missing token and the stopped server, which are expected.
    page.console_errors().await;

    // If the binary with the embedded page was built, open the same files through it.
    if let Some(program) = env::var_os("RAFTBANK_PROGRAM") {
        let [one, two] = ["0", "1"].map(|name| folder.join(name).display().to_string());
        let pattern = "LEAD=crown goes to {server} in round {term}";
        let arguments =
            ["check", "--open", &one, &two, "--word", "Elected=LEAD", "--line", pattern];
        let program = Program::start(program, &arguments).expect("it starts");
        page.go(&program.address).await;
        page.sidebar().shows("both led term 3").await;
        page.reload().await;
        page.sidebar().shows("both led term 3").await;
    }
}

/// WebKit sometimes leaves a request to IndexedDB unanswered. The test shortens the wait for it.
pub(crate) async fn a_storage_that_does_not_answer_is_reported(page: &Page) {
    let stall = "const later = setTimeout;
        indexedDB.databases = () => new Promise(() => {});
        window.setTimeout = (run, ms, reason) =>
          later(run, reason === 'IndexedDB does not answer' ? 2000 : ms, reason);";
    page.region("Cluster").appears().await;
    page.run(stall, vec![]).await;
    open_log_viewer(page).await;
    page.sidebar().shows("The browser’s storage does not answer.").await;
}

/// The log viewer draws a failure found by `raftbank test`: a recorded stale read from an isolated
/// leader, and then a live run of the starter implementation.
pub(crate) async fn a_tests_failure_is_drawn(page: &Page) {
    open_log_viewer(page).await;
    drop_files(page, &[("failure.log", include_str!("../../../data/tester/stale_read.log"))]).await;
    let sidebar = page.sidebar();
    sidebar.shows("The test’s failure").await;
    sidebar.shows("although").await;
    let diagram = page.find("application", "Space-time diagram");
    for words in ["cut", "c1", "read key=0"] {
        diagram.shows(words).await;
    }
    page.assert_accessible("main", "a test's failure").await;

    // `raftbank test` runs only on Unix.
    if cfg!(unix)
        && let Some(program) = env::var_os("RAFTBANK_PROGRAM")
    {
        let node = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tools/tester/starters/node.mjs");
        // `raftbank` runs without PATH, so that it finds no browser to open. Only `node` gets one.
        let path = format!("PATH={}", env::var("PATH").unwrap_or_default());
        let arguments = ["test", "--lockstep", "--open", "--", "/usr/bin/env", &path, "node", node];
        let program = Program::start(program, &arguments).expect("it starts");
        page.go(&program.address).await;
        sidebar.shows("does not exist, although").await;
    }
}

async fn open_log_viewer(page: &Page) {
    page.open_from_learn("Log viewer").await;
    page.text_field("Your log").appears().await;
}

/// Drops files on the page, compressing those whose name ends in `.gz`.
pub(crate) async fn drop_files(page: &Page, files: &[(&str, &str)]) {
    let script = "return (async () => {
          const dataTransfer = new DataTransfer();
          for (const [name, text] of arguments[0]) {
            const plain = new Blob([text]).stream();
            const bytes = name.endsWith('.gz') ? plain.pipeThrough(new CompressionStream('gzip')) : plain;
            dataTransfer.items.add(new File([await new Response(bytes).blob()], name));
          }
          const drop = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
          document.getElementById('cluster').dispatchEvent(drop);
        })()";
    page.run(script, vec![json!(files)]).await;
}

/// Counts the cached URLs that contain `part`.
async fn count_cached(page: &Page, part: &str) -> u64 {
    let script = "return (async () => {
          const all = await Promise.all((await caches.keys()).map(async (it) => (await caches.open(it)).keys()));
          return all.flat().filter((request) => request.url.includes(arguments[0])).length;
        })()";
    page.run(script, vec![json!(part)]).await.as_u64().expect("it counts")
}

/// Waits until this many versions of the page have both files of the tools in their cache.
pub(crate) async fn wait_until_tools_are_cached(page: &Page, versions: u64) {
    let is_cached = async || count_cached(page, "raftbank-tools").await == 2 * versions;
    page.wait_until("the tools are cached", is_cached).await;
}
