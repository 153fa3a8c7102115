//! Provides what a command needs: first whatever takes the user's consent, and then the tools.

use super::chrome_download;
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::consent::Consent;
use crate::error::Result;
use crate::system_packages;
use crate::tools::{self, Need, WASM};

/// Finds or installs all these prerequisites. `is_approved` is the flag `--yes`.
pub(super) fn provide_all(
    build_env: &mut BuildEnv,
    needs: &[Need],
    is_approved: bool,
) -> Result<()> {
    offer(build_env, needs, is_approved)?;
    provide(build_env, needs)
}

/// Offers to install the missing system packages, and then to download Chrome if it is still missing.
/// Also adds the page's target, so that a missing rustup is reported before the slow steps.
///
/// A refusal or a failed attempt is only printed, because other work may not need these programs.
/// A variable that names no program is an error.
pub(super) fn offer(build_env: &BuildEnv, needs: &[Need], is_approved: bool) -> Result<()> {
    let consent = Consent::of_user(is_approved);
    let missing = system_packages::find_missing(build_env, needs)?;
    if let Err(reason) = system_packages::offer(&missing, consent) {
        eprintln!("cargo xtask: {reason}");
    }
    let needs_chromium = needs.contains(&Need::Chromium)
        || needs.contains(&Need::AnyBrowser) && Browser::preferred()? == Browser::Chromium;
    if needs_chromium
        && !Browser::Chromium.is_installed()?
        && let Err(reason) = chrome_download::offer(consent)
    {
        eprintln!("cargo xtask: {reason}");
    }
    if needs.contains(&Need::Target(WASM))
        && let Err(reason) = tools::provide_target(build_env, WASM)
    {
        eprintln!("cargo xtask: {reason}");
    }
    Ok(())
}

/// Installs the tools for these needs, or says which programs the user must install. It never asks.
pub(super) fn provide(build_env: &mut BuildEnv, needs: &[Need]) -> Result<()> {
    system_packages::require(build_env, needs)?;
    needs.iter().try_for_each(|need| tools::provide(build_env, *need))
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use crate::bare_machine::{install_recorder, install_stand_in, on_bare_machine};
    use std::fs;

    #[test]
    fn the_pages_target_is_looked_for_at_the_start_and_its_absence_stops_nothing() {
        on_bare_machine(&[], || {
            let build_env = BuildEnv::open().unwrap();
            install_stand_in("rustc", "/no/such/folder");
            offer(&build_env, &[Need::Target(WASM)], false).unwrap();

            let calls = install_recorder("rustup");
            offer(&build_env, &[], false).unwrap();
            offer(&build_env, &[Need::Target(WASM)], false).unwrap();
            assert_eq!(fs::read_to_string(calls).unwrap(), format!("[target][add][{WASM}]\n"));
        });
    }
}
