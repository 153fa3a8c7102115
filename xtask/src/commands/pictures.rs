//! `cargo xtask pictures`: takes the pictures of the documentation again.

use super::prerequisites::provide_all;
use super::programs;
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::page::{self, Extent};
use crate::tools::Need;

/// Builds the page, and replaces `docs/images` and the link preview with screenshots of it.
/// They include the README's animation.
pub(super) fn take(mut build_env: BuildEnv, may_install: bool) -> Result<()> {
    provide_all(&mut build_env, &[Need::Chromium, Need::Fonts], may_install)?;
    let dist = build_env.work("pictures");
    page::build(&mut build_env, page::LOCAL, Extent::WithTools, &dist)?;
    let mut cargo = build_env.cargo();
    cargo.args(["build", "--package", "e2e", "--features", "pictures", "--bin", "pictures"]);
    let mut command = build_env.command(programs::executable(&mut cargo, "pictures")?);
    Browser::Chromium.pass_to(&mut command)?;
    run(command.arg(dist))
}
