//! The table of the steps of `cargo xtask test`.

use super::lints::{MACOS, WINDOWS};
use super::{Context, browsers, lints, native, newcomer};
use crate::browser::Browser;
use crate::error::Result;
use crate::tools::Need::{AnyBrowser, Chromium, Components, Fonts, Languages, Node, Npm, Target};
use crate::tools::{Need, WASM};
use Tier::{All, Default, Explore, Lints, Release};

/// The command that runs a step.
#[derive(Clone, Copy)]
pub(crate) enum Tier {
    /// `--lints`, and `--all`: the checks that run no code. A later Rust may fail them.
    Lints,
    /// The plain command, and `--all`. It needs Rust and one browser, and passes on any later Rust.
    Default,
    /// `--all`: the other checks that every change must pass.
    All,
    /// `--release`: the random tests at full size, other systems, the archive and earlier releases.
    Release,
    /// `--explore`: checks whose result depends on luck or on real time, and long measurements.
    Explore,
}

/// One check of the test command.
pub(crate) struct Step {
    /// The name that `--only` takes.
    pub name: &'static str,
    /// A short description.
    pub about: &'static str,
    pub tier: Tier,
    /// The earlier steps whose results this one uses.
    pub after: &'static [&'static str],
    pub needs: &'static [Need],
    pub run: fn(&mut Context) -> Result<()>,
}

impl Step {
    pub(crate) const fn new(
        tier: Tier,
        name: &'static str,
        about: &'static str,
        run: fn(&mut Context) -> Result<()>,
    ) -> Self {
        Self { name, about, tier, after: &[], needs: &[], run }
    }

    pub(crate) const fn after(self, after: &'static [&'static str]) -> Self {
        Self { after, ..self }
    }

    pub(crate) const fn with(self, needs: &'static [Need]) -> Self {
        Self { needs, ..self }
    }
}

/// All steps, in the order in which they run: the cheap ones first.
#[rustfmt::skip]
pub(crate) const STEPS: &[Step] = &[
    Step::new(Lints, "fmt", "the formatting is rustfmt's", lints::fmt).with(&[Components]),
    Step::new(Lints, "scripts", "the page's JavaScript passes ESLint and TypeScript", lints::scripts).with(&[Npm]),
    Step::new(Lints, "styles", "the stylesheets pass Prettier and Stylelint", lints::styles).with(&[Npm]),
    Step::new(Lints, "shell", "our part of Bash's completions passes ShellCheck", lints::shell).with(&[Need::ShellCheck]),
    Step::new(Lints, "clippy", "no warning natively", lints::clippy).with(&[Components]),
    Step::new(Lints, "clippy-glue", "no warning in the generator of the JavaScript glue", lints::clippy_glue)
        .with(&[Components]),
    Step::new(Lints, "clippy-wasm", "no warning in what the browser runs", lints::clippy_wasm)
        .with(&[Components, Target(WASM)]),
    Step::new(Lints, "docs", "the documentation builds, and its links resolve", lints::docs),

    Step::new(Default, "swarm", "random runs with faults, from fixed seeds", native::swarm),
    Step::new(Default, "native", "the tests that need no browser", native::tests),
    Step::new(Default, "tester", "the tests of `raftbank test`, which have real time limits", native::tester),
    Step::new(Default, "harness", "the program that drives browsers builds", browsers::harness),
    Step::new(Default, "page", "the page that `cargo xtask serve` builds", browsers::local_page)
        .with(&[Target(WASM), Need::TestRunner]),
    Step::new(Default, "mission", "paying, crashing, partitioning and reloading on that page", browsers::mission)
        .after(&["harness", "page"]).with(&[AnyBrowser]),
    Step::new(Default, "browser", "the wasm-bindgen tests, inside a browser", browsers::wasm_tests)
        .with(&[Target(WASM), AnyBrowser, Need::TestRunner]),

    Step::new(All, "more-seeds", "300 more runs with faults", native::more_seeds),
    Step::new(All, "slow", "the native tests that are slow, or need other programs", native::slow_tests).with(&[Languages, Need::Curl]),
    Step::new(All, "enumerations", "the native tests that enumerate their cases try every one", native::enumerations),
    Step::new(All, "tester-nodes", "`raftbank test` runs nodes in JavaScript, Python and Go", native::tester_with_nodes).with(&[Node, Languages]),
    Step::new(All, "merging", "the page's scripts that merge and adopt written work lose none", native::merging).with(&[Node]),
    Step::new(All, "deep", "a short deep search, from fixed seeds", native::deep),
    Step::new(All, "doctests", "the examples in the documentation", native::doctests),
    #[cfg(unix)]
    Step::new(All, "reference", "`raftbank test` does not accuse the reference node", native::reference),
    #[cfg(target_os = "linux")]
    Step::new(All, "incidents", "the log reader is right about recorded incidents, and a live one", native::incidents)
        .with(&[Need::Etcd]),

    Step::new(All, "xtask-serve", "`cargo xtask serve` works with only Rust and an empty tool cache", newcomer::serve)
        .after(&["harness"]).with(&[AnyBrowser]),
    Step::new(All, "trunk", "`trunk serve` serves the bank, and then the side tools", browsers::trunk)
        .after(&["harness"]).with(&[Target(WASM), Need::Trunk, Chromium, Npm]),
    Step::new(All, "build", "`cargo xtask build` works with only Rust and an empty tool cache", newcomer::build),
    Step::new(All, "weight", "a first visit's download stays within its limit", |context| newcomer::weigh(&context.build_env, &context.published_page()))
        .after(&["build"]).with(&[Node]),
    Step::new(All, "firefox", "the cross-browser tests pass in Firefox", |context| browsers::published(context, Browser::Firefox))
        .after(&["harness", "build"]).with(&[Need::Firefox, Fonts, Npm]),
    // WebKitGTK exists for Linux alone.
    #[cfg(target_os = "linux")]
    Step::new(All, "webkit", "the same tests pass in WebKit", |context| browsers::published(context, Browser::WebKit))
        .after(&["harness", "build"]).with(&[Need::WebKit, Fonts, Npm]),
    Step::new(All, "e2e", "the published page, used as a person would", |context| browsers::published(context, Browser::Chromium))
        .after(&["harness", "build"]).with(&[Chromium, Fonts, Npm]),

    Step::new(Release, "full-size", "the random tests pass with all their seeds and cases", native::full_size),
    Step::new(Release, "windows", "no warning for Windows", lints::windows).with(&[Components, Target(WINDOWS)]),
    Step::new(Release, "macos", "the program and xtask pass type checking for macOS", lints::macos).with(&[Target(MACOS)]),
    Step::new(Release, "dist", "`cargo xtask dist` works with only Rust and an empty tool cache", newcomer::dist),
    Step::new(Release, "serve", "the archive's program serves the page from another folder", browsers::program)
        .after(&["harness", "build", "dist"]).with(&[Chromium, Fonts, Npm]),
    Step::new(Release, "old-release", "the page of release 0.4.0, and the tool cache that it leaves", newcomer::old_release),
    Step::new(Release, "old-cache", "`cargo xtask build` works with that cache", newcomer::build_with_old_cache)
        .after(&["old-release"]),
    Step::new(Release, "updates", "a visitor of that page gets the new one", browsers::updates)
        .after(&["harness", "build", "old-release"]).with(&[Chromium]),

    Step::new(Explore, "new-seeds", "random runs with faults, from new seeds", native::new_seeds),
    Step::new(Explore, "new-deep", "a long deep search, from new seeds", native::new_deep),
    Step::new(Explore, "new-cases", "the property tests, from a new seed", native::new_cases),
    #[cfg(target_os = "linux")]
    Step::new(Explore, "clusters", "the log reader is right about incidents on live etcd clusters", native::clusters)
        .with(&[Need::Etcd]),
    Step::new(Explore, "long", "the tests that take minutes, or 2 GB of memory", native::long_tests).with(&[Node]),
    Step::new(Explore, "install", "the README's `cargo install` works with only Rust and an empty tool cache", newcomer::install),
    Step::new(Explore, "planted", "the searches and the directed tests are tried on planted bugs", native::planted),
];
