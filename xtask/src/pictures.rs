//! `cargo xtask pictures`: takes the pictures of the documentation again.

use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::page::{self, Extent};
use crate::steps::{chromium, test_program};
use crate::tools::{Need, provide_all};

/// Builds the page, and replaces `docs/images` and the link preview with screenshots of it.
pub fn take(mut build_env: BuildEnv, may_install: bool) -> Result<()> {
    provide_all(&mut build_env, &[Need::Browser], may_install)?;
    let dist = build_env.dist().with_file_name("pictures");
    page::build_first(&mut build_env, page::LOCAL, Extent::Whole, &dist)?;
    let mut command = test_program(&build_env, "pictures")?;
    chromium(&build_env).pass_to(command.arg(dist));
    run(&mut command)
}
