//! Benchmarks *Grade homework* with a class of 300 students, in a fresh browser.
//!
//! The links are those of `benches/grade.rs`, unless `--class` names a file. The time lasts from
//! the paste until the table is complete, and includes fetching the lessons. The longest wait for a
//! frame shows whether the page stays responsive meanwhile.

use crate::{Bench, Limit};
use serde_json::json;
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

/// A lesson that would mine for hours.
const COSTLY: &str = "# Costly.\ncluster difficulty=24 attempts=10000000 election=100s-200s\n\
                      nudge S1\nrun 1s\nload 50/s\nrun 600s\n";

/// Script that returns a homework link with this JSON.
const LINK: &str = "
    const packed = new Blob([arguments[0]]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    return new Response(packed).arrayBuffer().then((bytes) => {
      const base64 = btoa(String.fromCharCode(...new Uint8Array(bytes)));
      return `${location.origin}/#homework=2.${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
    })";

/// Script that pastes links. It returns the seconds until this many rows are graded, and the
/// longest time between two frames in milliseconds.
const GRADE: &str = "
    return (async ([links, students]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', links);
      const start = performance.now();
      document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
      let [drawn, longest] = [start, 0];
      while (document.querySelectorAll('.grade-result:not(.is-waiting, .is-unreadable)').length < students) {
        await new Promise(requestAnimationFrame);
        longest = Math.max(longest, performance.now() - drawn);
        drawn = performance.now();
      }
      return [(drawn - start) / 1000, longest];
    })(arguments)";

pub(crate) fn measure(bench: &mut Bench, class: Option<&Path>) {
    let links = match class {
        Some(file) => fs::read_to_string(file).expect("the class can be read"),
        None => generate_links(),
    };
    let students = links.lines().count();
    let address = format!("{}#grade", bench.address);
    let lesson = json!({ "lesson": { "text": COSTLY }, "questions": "", "answers": [] });
    let costly = json!({ "version": 1, "name": "Eve", "lessons": [lesson] }).to_string();
    let [alone, behind] = [None, Some(costly)].map(|first| {
        bench.in_new_browser(async |page| {
            page.go(&address).await;
            page.text_field("Links to grade").appears().await;
            let mut links = links.clone();
            if let Some(first) = first {
                let link = page.run(LINK, vec![first.into()]).await;
                links = format!("{}\n{links}", link.as_str().expect("a link is text"));
            }
            let result = page.run(GRADE, vec![links.into(), students.into()]).await;
            serde_json::from_value::<[f64; 2]>(result).expect("the script returns two times")
        })
    });
    bench.record(format!("Grade homework, {students} students"), alone[0], "s", Some(Limit::Peer));
    bench.record("       behind one costly link", behind[0], "s", Some(Limit::Peer));
    bench.record("       the longest wait for a frame", alone[1].max(behind[1]), "ms", None);
}

/// Returns the links that the native benchmark grades. Making them takes the engine, because each
/// student's moves must fit the run.
fn generate_links() -> String {
    let output = Command::new(env::var_os("CARGO").unwrap_or("cargo".into()))
        .args(["bench", "--quiet", "--package", "benches", "--bench", "grade", "--", "--links"])
        .current_dir(e2e::repository())
        .stderr(Stdio::inherit())
        .output()
        .expect("cargo starts");
    assert!(output.status.success(), "benches/grade.rs prints the links");
    String::from_utf8(output.stdout).expect("links are text")
}
