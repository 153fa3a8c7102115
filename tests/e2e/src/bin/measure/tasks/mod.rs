//! Times the same work in the page and in the program, on a usual input and on a large one.
//!
//! The two take turns, and each round has a fresh browser. The page's time lasts from the press or
//! the drop until the result is drawn, so it includes starting a worker or fetching the lessons. The
//! program's is that of its process, with its output discarded. The memory is that of the page's
//! WebAssembly modules at the end, without a worker's.

mod features;
mod inputs;

use crate::{Bench, percentile, run_long_script};
use e2e::Page;
use features::FEATURES;
use inputs::Inputs;
use serde_json::json;
use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Instant;

/// The factor by which the page may be slower than the program.
const RATIO_MAX: f64 = 3.0;

const FRAME_MS_MAX: f64 = 200.0;

/// Longer work must show a bar of its progress, or a line with *Cancel*.
const SILENT_SECONDS_MAX: f64 = 1.0;

/// Script that runs before the page's own. It keeps the page's module, and the request of a search.
const PROBE: &str = "
    addEventListener('TrunkApplicationStarted', ({ detail }) => window.engine = detail.wasm);
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message) {
      window.searched = message.request;
      post.call(this, message);
    };";

/// Script that returns the memory of the page's module, and of the tools' if a tool is open, in MB.
const MEMORY: &str = "
    return (async () => {
      const tools = document.querySelector('.tool') && await (await raftbankTools.load()).default();
      return (engine.memory.buffer.byteLength + (tools?.memory.buffer.byteLength ?? 0)) / 1e6;
    })()";

/// One input of a feature, as the page and the program each get it.
struct Task {
    label: String,
    /// The fragment of the page's address at which the work is started.
    fragment: &'static str,
    start: Start,
    /// A regular expression that the page's text matches once the result is drawn.
    result: String,
    /// The program's arguments. A search adds those of the page's request.
    arguments: Vec<String>,
}

/// The way in which the page's work is started.
enum Start {
    Drop(PathBuf),
    /// Goes to this fragment of the address.
    Link(String),
    /// Presses these buttons. The time begins with the last.
    Press(Vec<&'static str>),
    /// Chooses *Find a failure* in a bank with these rules off.
    Search(&'static [&'static str]),
    /// Plays this many virtual minutes of the saved bank under load, at the highest speed.
    Load(u64),
}

/// The figures of one round, or their medians.
#[derive(Clone, Copy)]
struct Timing {
    program_seconds: f64,
    page_seconds: f64,
    longest_frame_ms: f64,
    megabytes: f64,
    has_shown_progress: bool,
}

/// Prints the table, as Markdown. `only` names the features to measure, or is empty for all.
pub(crate) fn measure(bench: &Bench, program: &Path, rounds: usize, only: &[String]) {
    let inputs = Inputs::new(program);
    println!("| work | program | page | ratio | longest frame | the page's memory |");
    println!("|---|--:|--:|--:|--:|--:|");
    let is_chosen = |name: &str| only.is_empty() || only.iter().any(|chosen| chosen == name);
    for (_, tasks) in FEATURES.iter().filter(|(name, _)| is_chosen(name)) {
        for task in tasks(&inputs) {
            let rounds: Vec<_> = (0..rounds).map(|_| time(bench, &inputs, &task)).collect();
            println!("| {} | {}", task.label, Timing::median(&rounds));
        }
    }
}

pub(crate) fn feature_names() -> [&'static str; FEATURES.len()] {
    FEATURES.map(|(name, _)| name)
}

fn time(bench: &Bench, inputs: &Inputs, task: &Task) -> Timing {
    let (measured, megabytes, request) = bench.in_new_browser(async |page| {
        page.add_init_script(PROBE).await;
        page.go(&format!("{}#{}", bench.address, task.fragment)).await;
        let script = watch(&task.start.prepare(page).await);
        let measured = run_long_script(page, &script, vec![json!(task.result)]).await;
        let megabytes = page.run(MEMORY, vec![]).await;
        (measured, megabytes, page.run("return window.searched", vec![]).await)
    });
    let (page_seconds, longest_frame_ms, has_shown_progress) =
        serde_json::from_value(measured).expect("the script returns its figures");

    let mut arguments = task.arguments.clone();
    if let Start::Search(_) = task.start {
        arguments.extend(inputs.search_arguments(request.as_str().expect("a search has started")));
    }
    let start = Instant::now();
    inputs.run_program(&arguments);
    Timing {
        program_seconds: start.elapsed().as_secs_f64(),
        page_seconds,
        longest_frame_ms,
        megabytes: megabytes.as_f64().expect("the script returns a number"),
        has_shown_progress,
    }
}

/// Returns a script that runs `start`, and watches the frames until the result is drawn. The time of
/// the frame that draws it counts too.
fn watch(start: &str) -> String {
    format!(
        "const result = new RegExp(arguments[0]);
        const began = performance.now();
        let [drawn, longest, hasProgress, isRunning] = [began, 0, false, () => false];
        const frame = async () => {{
          await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
          longest = Math.max(longest, performance.now() - drawn);
          drawn = performance.now();
        }};
        {start};
        do {{
          await frame();
          hasProgress ||= !!document.querySelector('progress') || /Cancel/.test(document.body.textContent);
        }} while (isRunning() || !result.test(document.body.textContent));
        return [(drawn - began) / 1000, longest, hasProgress];"
    )
}

impl Start {
    /// Brings the page to the moment before the work, and returns the script that starts it.
    async fn prepare(&self, page: &Page) -> String {
        const DROP: &str = "
            const dataTransfer = new DataTransfer();
            dataTransfer.items.add(chosen.files[0]);
            const event = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
            document.querySelector('main').dispatchEvent(event)";
        const ENTER: &str = "document.activeElement.dispatchEvent(
            new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))";

        page.state().await;
        let is_ready = "return !/^#(grade|own-raft|change)/.test(location.hash) || !!document.querySelector('#tool h1')";
        page.wait_until("the tool has loaded", async || page.run(is_ready, vec![]).await == true)
            .await;
        match self {
            Self::Drop(file) => {
                choose_file(page, file).await;
                DROP.to_owned()
            }
            Self::Link(fragment) => format!("location.hash = {}", json!(fragment)),
            Self::Press(buttons) => {
                let (last, earlier) = buttons.split_last().expect("there is a button");
                for button in earlier {
                    page.button(button).click().await;
                }
                page.button(last).appears().await;
                let buttons = "[...document.querySelectorAll('button')]";
                format!(
                    "{buttons}.find((button) => button.textContent === {}).click()",
                    json!(last)
                )
            }
            Self::Search(rules_off) => {
                page.start_with(5, rules_off).await;
                page.fix_random_numbers().await;
                page.run("document.activeElement.blur()", vec![]).await;
                page.type_keys("/").await;
                page.dialog().appears().await;
                page.type_keys("find a failure").await;
                ENTER.to_owned()
            }
            Self::Load(minutes) => {
                page.start_with(5, &[]).await;
                page.run("raftbank.act(arguments[0])", vec![inputs::LOAD.into()]).await;
                page.find("combobox", "Speed").choose("100× speed").await;
                // The timeline shows the progress.
                format!(
                    "hasProgress = true;
                    isRunning = () => raftbank.state().now_ms < {minutes} * 60000;
                    document.querySelector('[aria-label=Play]').click()"
                )
            }
        }
    }
}

/// Puts a file from the disk into `window.chosen`, a file input that is not on the page.
async fn choose_file(page: &Page, file: &Path) {
    let expression =
        "window.chosen = Object.assign(document.createElement('input'), { type: 'file' })";
    let input = page.devtools("Runtime.evaluate", json!({ "expression": expression })).await;
    let choice = json!({ "objectId": input["result"]["objectId"], "files": [file] });
    page.devtools("DOM.setFileInputFiles", choice).await;
}

impl Timing {
    fn median(rounds: &[Self]) -> Self {
        let median =
            |figure: fn(&Self) -> f64| percentile(rounds.iter().map(figure).collect(), 0.5);
        Self {
            program_seconds: median(|round| round.program_seconds),
            page_seconds: median(|round| round.page_seconds),
            longest_frame_ms: median(|round| round.longest_frame_ms),
            megabytes: median(|round| round.megabytes),
            has_shown_progress: rounds.iter().any(|round| round.has_shown_progress),
        }
    }
}

impl fmt::Display for Timing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { program_seconds, page_seconds, longest_frame_ms, megabytes, .. } = *self;
        let ratio = page_seconds / program_seconds;
        let mark = |is_over| if is_over { " OVER" } else { "" };
        write!(f, "{program_seconds:.2} s | {page_seconds:.2} s")?;
        if page_seconds > SILENT_SECONDS_MAX && !self.has_shown_progress {
            f.write_str(" WITHOUT PROGRESS")?;
        }
        write!(f, " | {ratio:.1}{}", mark(ratio > RATIO_MAX))?;
        write!(f, " | {longest_frame_ms:.0} ms{}", mark(longest_frame_ms > FRAME_MS_MAX))?;
        write!(f, " | {megabytes:.0} MB |")
    }
}
