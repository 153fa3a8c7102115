//! Command-line arguments of `cargo xtask`.

use super::test::steps::STEPS;
use super::{build_times, history, planted};
use crate::page::link_preview::SiteUrl;
use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Args, Parser, value_parser};
use std::path::PathBuf;

/// Builds, serves and tests Raftbank.
///
/// The commands install what is missing: Rust's targets with rustup, and tools such as wasm-bindgen
/// and mdBook in the user's cache folder. The tests also offer to download Chrome and its driver
/// into that folder, and on Debian and its relatives to install system packages. As root, or if CI is
/// set, they do so without asking. They never start a system service.
///
/// CHROME, CHROMEDRIVER and FIREFOX choose those programs.
#[derive(Debug, Parser)]
#[command(bin_name = "cargo xtask")]
pub(super) enum Task {
    /// Builds the page, serves it, and builds it again when a source changes.
    Serve(ServeOptions),
    /// Builds the site as it is published: the page, and the manual.
    Build {
        /// The output folder, whose content is replaced. Default: dist.
        folder: Option<PathBuf>,
        /// Builds without optimisation, and without the manual.
        #[arg(long)]
        debug: bool,
        /// Builds sooner, but a page of twice the size and no manual, for use on this machine.
        #[arg(long, conflicts_with = "debug")]
        local: bool,
        /// The address at which the folder will be published. Link previews need it for their image.
        #[arg(long, value_name = "URL")]
        site_url: Option<SiteUrl>,
        /// Only writes --site-url into the page that is in the folder, instead of building it again.
        #[arg(long, requires = "site_url", conflicts_with_all = ["debug", "local"])]
        built: bool,
    },
    /// Builds an archive with the program and the static site, in target/dist.
    Dist(DistOptions),
    /// Tests the bank natively and in one browser. RAFTBANK_SEEDS=A..B chooses the swarm's seeds.
    Test(TestOptions),
    /// Measures the page's weight, loading time, speed, frames and memory.
    Measure(MeasureOptions),
    /// Times the builds and the tests in fresh clones of HEAD and of the last release. Linux only.
    BuildTimes(BuildTimesOptions),
    /// Takes the screenshots in docs/images and the link preview again.
    Pictures {
        /// Installs missing system packages and browsers without asking.
        #[arg(long)]
        yes: bool,
    },
    /// Plants bugs in a copy of the engine, and reports the swarm seed or the test that finds each.
    Planted(PlantedOptions),
    /// Stages incidents on real etcd, Nomad or Vault clusters, and grades the log reader's reports.
    #[command(disable_help_flag = true)]
    Incidents {
        /// The products and options; `--help` lists them.
        #[arg(allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
    /// Writes the licence notices in www/licences.html again, after a change of dependencies.
    Notices,
    /// Puts the lessons beside the page that trunk builds.
    #[command(hide = true)]
    Lessons,
    /// Puts the side tools beside the page that trunk builds.
    #[command(hide = true)]
    SideTools {
        /// Adds them to the page that trunk serves already.
        #[arg(long)]
        after_trunk: bool,
    },
    /// Runs a WebAssembly test or benchmark in a browser. Cargo calls it: see .cargo/config.toml.
    #[command(hide = true, disable_help_flag = true)]
    WasmRunner {
        #[arg(allow_hyphen_values = true)]
        arguments: Vec<String>,
    },
}

#[derive(Debug, Args)]
pub(super) struct TestOptions {
    /// Runs only this step. Can be given several times.
    #[arg(long, value_name = "STEP", value_parser = step_names())]
    pub only: Vec<String>,
    /// Runs the formatter's check, Clippy and the native tests. It needs nothing but Rust. If the
    /// WebAssembly target is installed, Clippy also checks the page's components.
    #[arg(long, conflicts_with_all = ["only", "all", "explore", "release"])]
    pub quick: bool,
    /// Runs only the checks of formatting, the linters and the documentation's build.
    #[arg(long, conflicts_with_all = ["only", "quick", "all", "explore", "release"])]
    pub lints: bool,
    /// Adds the lints, the slow tests, the published page and more browsers.
    #[arg(long, conflicts_with = "explore")]
    pub all: bool,
    /// With --all, leaves out the steps of a plain `cargo xtask test`.
    #[arg(long, requires = "all")]
    pub rest: bool,
    /// Runs the checks of a release instead: all random cases, other systems, the archive and updates.
    #[arg(long, conflicts_with_all = ["all", "explore"])]
    pub release: bool,
    /// Runs the checks whose results vary instead: new seeds, live clusters and long measurements.
    #[arg(long)]
    pub explore: bool,
    /// Installs missing system packages and browsers without asking.
    #[arg(long)]
    pub yes: bool,
}

#[derive(Debug, Args)]
pub(super) struct DistOptions {
    /// Packs this site, which `cargo xtask build` has made, instead of building one.
    #[arg(long, value_name = "FOLDER")]
    pub page: Option<PathBuf>,
    /// Builds the program for this target, such as x86_64-unknown-linux-musl. Default: this machine.
    #[arg(long, value_name = "TRIPLE")]
    pub target: Option<String>,
    /// Fails unless this tag of a release is the version, with a "v" before it.
    #[arg(long)]
    pub tag: Option<String>,
    /// Unpacks the archive in another folder, and checks that its program serves the page.
    #[arg(long)]
    pub check: bool,
}

#[derive(Debug, Args)]
pub(super) struct ServeOptions {
    #[command(flatten)]
    pub server: raftbank_host::Options,
    /// Builds without optimisation.
    #[arg(long)]
    pub debug: bool,
    /// Builds the page as it is published, which takes longer. The default unless on loopback.
    #[arg(long, overrides_with = "debug")]
    pub release: bool,
}

#[derive(Debug, Args)]
pub(super) struct MeasureOptions {
    /// Hours of virtual time for the memory measurement.
    #[arg(long, default_value_t = 24, value_parser = value_parser!(u32).range(1..=240))]
    pub hours: u32,
    /// Measures the last build of the page instead of building it again.
    #[arg(long)]
    pub built: bool,
    /// Another build of the page, to compare the times with. Default: the last release's.
    #[arg(long, value_name = "FOLDER")]
    pub peer: Option<PathBuf>,
    /// Measures only this part, such as "speed". A wrong name lists them. Can be given several times.
    #[arg(long, value_name = "PART")]
    pub only: Vec<String>,
    /// Installs missing system packages and browsers without asking.
    #[arg(long)]
    pub yes: bool,
}

#[derive(Debug, Args)]
pub(super) struct BuildTimesOptions {
    /// The commit to compare with.
    #[arg(long, value_name = "COMMIT", default_value = history::LAST_RELEASE)]
    pub peer: String,
    /// Times only this command. `serve` includes the rebuilds after an edit. Can be given several times.
    #[arg(long, value_enum)]
    pub only: Vec<build_times::Part>,
}

#[derive(Debug, Args)]
pub(super) struct PlantedOptions {
    /// The number of seeds to try for each bug, starting at 0.
    #[arg(long, default_value_t = 2000, value_parser = value_parser!(u64).range(1..))]
    pub seeds: u64,
    /// The number of steps that the deep search may make for each bug.
    #[arg(long, default_value_t = 3_000_000, value_parser = value_parser!(u64).range(1..))]
    pub steps: u64,
    /// Tries only this bug. Can be given several times.
    #[arg(long, value_name = "BUG", value_parser = PossibleValuesParser::new(planted::names()))]
    pub only: Vec<String>,
    /// Runs only the directed tests, and no search.
    #[arg(long, conflicts_with_all = ["seeds", "steps"])]
    pub directed: bool,
    /// Another checkout, whose swarm is measured instead.
    #[arg(long, value_name = "FOLDER")]
    pub sources: Option<PathBuf>,
}

fn step_names() -> PossibleValuesParser {
    STEPS.iter().map(|step| PossibleValue::new(step.name).help(step.about)).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manuals_commands_are_accepted() {
        let root = crate::build_env::BuildEnv::open().unwrap().root;
        let mut pages = crate::files::files_in(&root.join("docs")).unwrap();
        pages.retain(|page| page.extension().is_some_and(|ending| ending == "md"));
        pages.push(root.join("README.md"));
        let text: String =
            pages.iter().map(|page| std::fs::read_to_string(page).unwrap()).collect();
        let commands: Vec<_> = text
            .split("cargo xtask ")
            .skip(1)
            .filter_map(|rest| rest.split(['`', '#', '\n']).next())
            .collect();
        assert!(commands.len() > 10);
        for command in commands {
            let parsed =
                Task::try_parse_from(["xtask"].into_iter().chain(command.split_whitespace()));
            // Clap returns the help as an error with the exit code 0.
            assert!(parsed.err().is_none_or(|error| error.exit_code() == 0), "{command}");
        }
    }

    #[test]
    fn released_command_lines_are_accepted_and_bad_values_are_not() {
        for (line, is_valid) in [
            ("xtask serve --port 9000 --debug --release --no-open", true),
            ("xtask build --debug out", true),
            ("xtask build --site-url https://example.org/raftbank/", true),
            ("xtask build --site-url example.org", false),
            ("xtask build --built", false),
            ("xtask measure --hours 2 --built", true),
            ("xtask test --only fmt --only e2e", true),
            ("xtask planted --seeds 10 --only none --only read-before-apply", true),
            ("xtask planted --directed --only parent-hash-unchecked", true),
            ("xtask planted --only no-such-bug", false),
            ("xtask incidents --only pause nomad --help", true),
            ("xtask serve --port 65536", false),
            ("xtask measure --hours 0", false),
            ("xtask test --only everything", false),
            ("xtask test --quick --yes", true),
            ("xtask test --quick --only e2e", false),
            ("xtask test --all --only native", true),
            ("xtask test --all --explore", false),
            ("xtask test --rest", false),
            ("xtask measure --only change", true),
            ("xtask dist", true),
            ("xtask wasm-runner test.wasm --bench --help", true),
        ] {
            assert_eq!(Task::try_parse_from(line.split(' ')).is_ok(), is_valid, "{line}");
        }
    }
}
