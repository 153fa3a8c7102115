//! The steps of `cargo xtask test`.
//!
//! The steps that wait for browsers and for etcd come early, so that the later ones can compile
//! meanwhile: see [`crate::ahead`].

use crate::build_env::BuildEnv;
use crate::child::{run, run_counting};
use crate::error::{Result, cannot};
use crate::page::{self, Extent};
use crate::test_counts::TestCounts;
use crate::tools::{NPM, Need};
use crate::{ahead, harness};
use std::env;
use std::path::Path;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

/// The number of swarm runs, unless RAFTBANK_SEEDS is set.
const SWARM_RUNS: u64 = 500;

/// One check of the test command.
pub struct Step {
    /// The name that `--only` takes.
    pub name: &'static str,
    /// A short description.
    pub about: &'static str,
    pub needs: &'static [Need],
    /// Runs the step, and adds the tests that it ran to the counts.
    pub run: fn(&BuildEnv, &mut TestCounts) -> Result<()>,
}

pub const FMT: Step = Step {
    name: "fmt",
    about: "the formatting is rustfmt's",
    needs: &[Need::Components],
    run: fmt,
};
pub const CLIPPY: Step = Step {
    name: "clippy",
    about: "no warning natively",
    needs: &[Need::Components],
    run: |build_env, _| run(&mut ahead::clippy(build_env.cargo())),
};

/// All steps, in the order in which they run.
pub const STEPS: &[Step] = &[
    FMT,
    Step {
        name: "scripts",
        about: "the page's JavaScript passes ESLint and TypeScript",
        needs: &[Need::Npm],
        run: |build_env, _| run(build_env.command(NPM).args(["run", "--silent", "check"])),
    },
    Step {
        name: "build",
        about: "the page, optimised",
        needs: &[Need::WasmTarget, Need::WasmBindgen],
        run: |build_env, _| {
            page::build(build_env, page::PUBLISHED, Extent::Whole, &build_env.dist())
        },
    },
    Step {
        name: "weight",
        about: "a first visit's download stays within its limit",
        needs: &[Need::Npm],
        run: check_weight,
    },
    Step {
        name: "harness",
        about: "the programs that drive browsers and etcd build",
        needs: &[],
        run: |build_env, _| harness::build(build_env).map(drop),
    },
    #[cfg(target_os = "linux")]
    Step {
        name: "incidents",
        about: "the log reader is right about incidents on a real etcd cluster",
        needs: &[Need::Etcd],
        run: |build_env, _| crate::incidents::stage(build_env, &[]),
    },
    Step {
        name: "e2e",
        about: "the built page, used as a person would",
        needs: &[Need::Browser, Need::Npm],
        run: |build_env, test_counts| e2e(build_env, &build_env.dist(), "chromium::", test_counts),
    },
    Step {
        name: "firefox",
        about: "the cross-browser tests pass in Firefox",
        needs: &[Need::Browser, Need::Npm, Need::Firefox],
        run: |build_env, test_counts| e2e(build_env, &build_env.dist(), "firefox::", test_counts),
    },
    // WebKitGTK exists for Linux alone.
    #[cfg(target_os = "linux")]
    Step {
        name: "webkit",
        about: "the same tests pass in WebKit",
        needs: &[Need::Browser, Need::Npm, Need::WebKit],
        run: |build_env, test_counts| e2e(build_env, &build_env.dist(), "webkit::", test_counts),
    },
    Step {
        name: "native",
        about: "the tests that need no browser",
        needs: &[Need::Languages],
        run: native,
    },
    CLIPPY,
    Step {
        name: "clippy-wasm",
        about: "no warning in what the browser runs",
        needs: &[Need::Components, Need::WasmTarget],
        run: |build_env, _| run(&mut ahead::clippy_wasm(build_env.cargo())),
    },
    Step {
        name: "clippy-glue",
        about: "no warning in the generator of the JavaScript glue",
        needs: &[Need::Components],
        run: |build_env, _| run(&mut ahead::clippy_glue(build_env.cargo())),
    },
    Step {
        name: "docs",
        about: "the documentation builds, and its links resolve",
        needs: &[],
        run: |build_env, _| run(&mut ahead::docs(build_env.cargo())),
    },
    Step {
        name: "browser",
        about: "the tests that run inside a real browser",
        needs: &[Need::WasmTarget, Need::WasmBindgen, Need::Browser],
        run: browser,
    },
    Step {
        name: "trunk",
        about: "trunk builds a page that opens, too",
        needs: &[Need::WasmTarget, Need::WasmBindgen, Need::Trunk, Need::Browser, Need::Npm],
        run: trunk,
    },
    Step { name: "swarm", about: "random runs with faults", needs: &[], run: swarm },
    #[cfg(unix)]
    Step {
        name: "reference",
        about: "`raftbank test` does not accuse the reference node",
        needs: &[],
        run: reference,
    },
    Step {
        name: "serve",
        about: "`raftbank serve` and `--open` work from an empty folder",
        needs: &[Need::Components, Need::Browser, Need::Npm],
        run: serve,
    },
];

fn fmt(build_env: &BuildEnv, _: &mut TestCounts) -> Result<()> {
    run(build_env.cargo().args(["fmt", "--all", "--check"]))?;
    run(build_env.cargo().args(["fmt", "--check", "--manifest-path", ahead::BINDGEN_MANIFEST]))
}

fn native(build_env: &BuildEnv, test_counts: &mut TestCounts) -> Result<()> {
    // The ignored tests need other programs, except for a long measurement and one that needs 2 GB.
    // Many of them wait for timeouts, so they run among the others.
    let skipped = ["--skip", "most_planted_bugs", "--skip", "an_oversized_snapshot_is_refused"];
    let mut command = ahead::native_tests(build_env.cargo());
    run_counting(command.args(["--", "--include-ignored"]).args(skipped), test_counts)
}

fn browser(build_env: &BuildEnv, test_counts: &mut TestCounts) -> Result<()> {
    let mut command = ahead::web_tests(build_env.cargo());
    // A slow test would otherwise be reported as one that was never found.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "300");
    // With the engine's own frames in it, a failure's message would be hard to find.
    command.env("RUST_BACKTRACE", "0");
    chromium(build_env).pass_to(&mut command);
    run_counting(&mut command, test_counts)
}

pub fn check_weight(build_env: &BuildEnv, _: &mut TestCounts) -> Result<()> {
    run(build_env.command("node").arg("xtask/weigh.mjs").arg(build_env.dist()))
}

/// Returns a command for a workspace binary as `cargo test` builds it. `cargo run` would resolve
/// different features and recompile everything.
pub fn test_program(build_env: &BuildEnv, name: &str) -> Result<Command> {
    run(build_env.cargo().args([
        "test",
        "--quiet",
        "--workspace",
        "--no-run",
        "--test",
        "e2e",
        "--test",
        "integration",
    ]))?;
    Ok(build_env.command(build_env.target.join("debug").join(name)))
}

fn trunk(build_env: &BuildEnv, test_counts: &mut TestCounts) -> Result<()> {
    let dist = build_env.dist().with_file_name("trunk");
    let mut command = build_env.command("trunk");
    command.args(["build", "--offline", "--release", "--dist"]).arg(&dist);
    // RUSTFLAGS would silently replace the flags in .cargo/config.toml, simd128 with them.
    command.env_remove("RUSTFLAGS");
    // Trunk reads NO_COLOR as true or false; to everyone else any value at all means true.
    if env::var_os("NO_COLOR").is_some() {
        command.env("NO_COLOR", "true");
    }
    run(&mut command)?;
    e2e(build_env, &dist, "chromium::the_page_opens", test_counts)
}

/// Runs the end-to-end tests that match a filter, with the page in `dist`.
fn e2e(
    build_env: &BuildEnv,
    dist: &Path,
    filter: &str,
    test_counts: &mut TestCounts,
) -> Result<()> {
    run_counting(&mut e2e_command(build_env, dist, filter)?, test_counts)
}

fn e2e_command(build_env: &BuildEnv, dist: &Path, filter: &str) -> Result<Command> {
    let mut command = build_env.command(harness::build(build_env)?);
    command.arg(filter).env("RAFTBANK_PAGE", dist);
    chromium(build_env).pass_to(&mut command);
    Ok(command)
}

fn serve(build_env: &BuildEnv, test_counts: &mut TestCounts) -> Result<()> {
    let with_page = |task| {
        let mut command = build_env.cargo();
        // Naming a test keeps the features of the other steps, so only the top crate is rebuilt.
        command.args([task, "--quiet", "--workspace", "--bin", "raftbank", "--test", "e2e"]);
        command.args(["--features", "raftbank/page"]).env("RAFTBANK_PAGE", build_env.dist());
        command
    };
    run(with_page("clippy").args(["--", "-D", "warnings"]))?;
    run(&mut with_page("build"))?;
    let name = format!("raftbank{}", env::consts::EXE_SUFFIX);
    let program = build_env.target.join("xtask").join(&name);
    std::fs::copy(build_env.target.join("debug").join(name), &program)
        .map_err(cannot("write", &program))?;
    for test in [
        "the_bank_survives_a_reload",
        "logs_are_taken_from_the_command_line",
        "a_tests_failure_is_drawn",
    ] {
        let mut command = e2e_command(build_env, &build_env.dist(), &format!("chromium::{test}"))?;
        run_counting(command.env("RAFTBANK_PROGRAM", &program), test_counts)?;
    }
    Ok(())
}

fn swarm(build_env: &BuildEnv, _: &mut TestCounts) -> Result<()> {
    let seeds = env::var("RAFTBANK_SEEDS").unwrap_or_else(|_| fresh_seeds());
    println!("To repeat these runs: RAFTBANK_SEEDS={seeds} cargo xtask test --only swarm");
    // Swarm runs are not added to the test counts.
    run(test_program(build_env, "raftbank")?.args(["swarm", "--seeds", &seeds]))
}

#[cfg(unix)]
fn reference(build_env: &BuildEnv, _: &mut TestCounts) -> Result<()> {
    run(build_env.cargo().args(["build", "--quiet", "--workspace", "--example", "reference"]))?;
    let node = build_env.target.join("debug/examples/reference");
    for mode in [["--lockstep", "--seeds=0..100"], ["--time-limit=3", "--rate=20"]] {
        let mut command = test_program(build_env, "raftbank")?;
        command.arg("test").args(mode).arg("--out").arg(&build_env.target).arg("--").arg(&node);
        run(&mut command)?;
    }
    Ok(())
}

/// Returns a range of seeds that earlier runs are unlikely to have used.
fn fresh_seeds() -> String {
    let age = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let first = age.as_secs();
    format!("{first}..{}", first + SWARM_RUNS)
}

pub fn chromium(build_env: &BuildEnv) -> &crate::browser::Browser {
    build_env.browser.as_ref().expect("the step says that it needs a browser")
}
