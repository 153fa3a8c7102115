//! The log of somebody else's Raft.

use super::hosting::{copy_of_the_page, is_kept};
use crate::program::Program;
use e2e::Page;
use raftbank_host::{Server, Site};
use serde_json::json;
use std::{env, fs};

/// The log of somebody's own Raft: the example and the first promise that it broke, its lines and its
/// film; the same again after a reload; a log that was typed, with words of its own, and the next
/// promise that it broke.
pub async fn a_foreign_log_is_judged(page: &Page) {
    page.button("More").click().await;
    page.named("Your own Raft").click().await;
    page.named("Try the example").click().await;
    let story = page.region("Story");
    story.shows("The first broken promise").await;
    story.shows("S2 forgot its vote").await;
    page.find("application", "Space-time diagram").appears().await;
    let is_wide = "return 2 * document.querySelector('.picture').clientWidth > innerWidth";
    assert_eq!(page.run(is_wide, vec![]).await, json!(true), "the diagram has the bank's place");
    page.is_safe().await;

    page.find("tab", "Ledger").click().await;
    page.find("grid", "All logs, aligned by index").appears().await;
    page.find("tab", "Log text").click().await;
    page.find("searchbox", "Find in the log").fill("s2 grant").await;
    page.find("tabpanel", "Log text").shows("12 lines").await;
    // The Home key.
    page.find("slider", "Moment").press("\u{e011}").await;
    let timeline = page.region("Timeline");
    timeline.shows("0.000").await;
    timeline.choice("Speed").choose("100× speed").await;
    timeline.button("Play").click().await;
    timeline.shows("1.636").await;
    timeline.button("Play").appears().await;

    page.reload().await;
    story.shows("S2 forgot its vote").await;
    page.button("Close example.log").click().await;

    let lines = [
        "1 Elected S1 term=1",
        "2 Elected S2 term=1",
        "3 GRANT S3 -> S1 term=2",
        "4 GRANT S3 -> S2 term=2",
    ];
    page.text_field("Your log").fill(&lines.join("\n")).await;
    // Whoever leaves the field has typed all of it.
    page.type_keys("\u{e004}").await;
    page.find("tab", "Unread lines").click().await;
    page.main().choice("Elected").choose("LEAD S1 term=4").await;
    story.shows("S1 and S2 both led term 1").await;
    page.button("Next broken promise").click().await;
    story.shows("Broken promise 2 of 2").await;
    page.button("Close typed log").click().await;
    page.button("Close").click().await;
    page.region("Cluster").appears().await;
}

/// Files are dropped together, one of them in gzip. They come back after a reload, and so does the
/// single file that an earlier release kept.
pub async fn several_logs_are_diagnosed_and_kept(page: &Page) {
    open_tool(page).await;
    let (a, b) = ("a1b2c3d4e5f60718", "b7e1f00d12345678");
    let line =
        |second: u32, text: String| format!("raft2031/05/06 09:10:{second:02} INFO: {text}\n");
    let one = line(1, format!("{a} became leader at term 2"))
        + &line(3, format!("raft.node: {a} elected leader {a} at term 2"));
    let mut two = line(1, format!("raft.node: {b} elected leader {a} at term 2"));
    for second in (10..50).step_by(5) {
        two += &line(second, format!("{b} became pre-candidate at term 2"));
        let asks = format!("{b} [logterm: 2, index: 61] sent MsgPreVote request to {a} at term 2");
        two += &line(second, asks);
    }
    drop_files(page, &[("one.log", &one), ("two.log.gz", &two)]).await;
    let (story, cluster) = (page.region("Story"), page.region("Cluster of the logs"));
    story.shows("2 etcd logs").await;
    cluster.shows("Unknown since 09:10:03").await;
    cluster.shows("two.log.gz").await;
    for scheme in ["light", "dark"] {
        page.prefer(scheme).await;
        page.is_accessible("main", "a diagnosis").await;
    }
    story.list("What happened").button("09:10:01, one.log:1").click().await;
    cluster.shows("Leads term 2").await;

    is_stored(page, 2).await;
    page.reload().await;
    story.shows("2 etcd logs").await;
    page.button("Close 2 etcd logs").click().await;
    is_stored(page, 0).await;

    let keep_one =
        "return raftbankIndexedDb.connect('raftbank-own-log', 'log').then((database) => {
          const file = new File(['1 LEAD S1 term=4\\n2 LEAD S2 term=4\\n'], 'old.log');
          const store = database.transaction('log', 'readwrite').objectStore('log');
          return raftbankIndexedDb.result(store.put(file, 0));
        })";
    page.run(keep_one, vec![]).await;
    page.reload().await;
    story.shows("S1 and S2 both led term 4").await;
}

/// A log of which no line is understood gets no all-clear. A pattern gives its lines a meaning, after
/// one with a mistake was refused in place.
pub async fn unread_lines_get_a_pattern(page: &Page) {
    open_tool(page).await;
    let log = "<b>crown</b> goes to 1 in round 7\n<b>crown</b> goes to 2 in round 7\n";
    drop_files(page, &[("court.log", log)]).await;
    let (story, shape) = (page.region("Story"), page.group("Shape 1"));
    story.shows("Cannot tell").await;
    shape.shows("<b>crown</b>").await;
    page.is_accessible("main", "unread lines").await;

    shape.choice("Kind").choose("LEAD S1 term=4").await;
    shape.text_field("Pattern").fill("goes to {server} in round {nonsense").await;
    shape.button("Apply").click().await;
    shape.any("alert").appears().await;
    shape.text_field("Pattern").fill("goes to {server} in round {term}").await;
    shape.button("Apply").click().await;
    story.shows("both led term 7").await;

    is_stored(page, 1).await;
    page.reload().await;
    story.shows("both led term 7").await;
}

/// The files of `raftbank check --open` are fetched once and never cached. The reader is cached once
/// it was used, so the log opens again without a network.
pub async fn logs_are_taken_from_the_command_line(page: &Page) {
    let copy = copy_of_the_page();
    let folder = copy.path().join("logs/c0de");
    fs::create_dir_all(&folder).expect("there is room for logs");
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
        fs::write(folder.join(name), text).expect("there is room for logs");
    }
    let server = Server::local(Site::folder(copy.path())).expect("some port is free");
    let address = server.address().to_owned();
    page.go(&address).await;
    is_kept(page, 1).await;
    assert_eq!(cached(page, "log-worker").await, 0, "a visit alone does not fetch the reader");

    for (token, message) in [("dead", "could not be fetched"), ("..%2Fc0de", "is damaged")] {
        page.go(&format!("{address}?logs={token}#own-raft")).await;
        page.alert().shows(message).await;
    }
    page.go(&format!("{address}?logs=c0de#own-raft")).await;
    page.region("Story").shows("both led term 3").await;
    let rest = page.run("return location.search + location.hash", vec![]).await;
    assert_eq!(rest, json!("#own-raft"));
    assert_eq!((cached(page, "/logs/").await, cached(page, "log-worker").await), (0, 2));

    is_stored(page, 2).await;
    drop(server);
    page.reload().await;
    page.region("Story").shows("both led term 3").await;
    // The missing token and the missing server are logged.
    page.console_errors().await;

    // The step that builds the program with the page also opens the same files through it.
    if let Some(program) = env::var_os("RAFTBANK_PROGRAM") {
        let [a, b] = ["0", "1"].map(|name| folder.join(name).display().to_string());
        let pattern = "LEAD=crown goes to {server} in round {term}";
        let arguments = ["check", "--open", &a, &b, "--word", "Elected=LEAD", "--line", pattern];
        let program = Program::start(program, &arguments).expect("it starts");
        page.go(&program.address).await;
        page.region("Story").shows("both led term 3").await;
    }
}

/// A stale read of a leader that was cut off; and a skeleton's failure, straight from the program.
pub async fn a_tests_failure_is_drawn(page: &Page) {
    open_tool(page).await;
    drop_files(page, &[("failure.log", include_str!("../../../tester/stale_read.log"))]).await;
    let story = page.region("Story");
    story.shows("The test’s failure").await;
    story.shows("although").await;
    let diagram = page.find("application", "Space-time diagram");
    for words in ["cut", "c1", "read key=0"] {
        diagram.shows(words).await;
    }
    page.is_accessible("main", "a test's failure").await;

    if let Some(program) = env::var_os("RAFTBANK_PROGRAM").filter(|_| cfg!(unix)) {
        let node = concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/tester/starters/node.mjs");
        // The program has no PATH, so that it finds no browser to open.
        let path = format!("PATH={}", env::var("PATH").unwrap_or_default());
        let arguments = ["test", "--lockstep", "--open", "--", "/usr/bin/env", &path, "node", node];
        let program = Program::start(program, &arguments).expect("it starts");
        page.go(&program.address).await;
        story.shows("does not exist, although").await;
    }
}

async fn open_tool(page: &Page) {
    page.button("More").click().await;
    page.named("Your own Raft").click().await;
    page.text_field("Your log").appears().await;
}

/// A file whose name ends in `.gz` is compressed first.
async fn drop_files(page: &Page, files: &[(&str, &str)]) {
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

/// Waits until the browser keeps so many files.
async fn is_stored(page: &Page, files: usize) {
    let count = "return raftbankOwnLog.first().then((kept) => kept?.files.length ?? 0)";
    page.wait_until("the files are kept", async || page.run(count, vec![]).await == json!(files))
        .await;
}

/// How many cached addresses contain this.
async fn cached(page: &Page, part: &str) -> u64 {
    let script = "return (async () => {
          const all = await Promise.all((await caches.keys()).map(async (it) => (await caches.open(it)).keys()));
          return all.flat().filter((request) => request.url.includes(arguments[0])).length;
        })()";
    page.run(script, vec![json!(part)]).await.as_u64().expect("it counts")
}
