//! Adds tips to clap's errors, for what people try before they have read the help.

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};

const PAGE: &str = "to pay or to crash a server by hand, open the page: 'raftbank serve'";
const SCENARIO: &str =
    "payments, faults and settings go into a scenario: see 'raftbank run --help'";
const LIST: &str = "'raftbank run --list' names the lessons that it can play";

/// Gives an error the tips that fit it, if there are any. `command` is the first argument.
pub(super) fn with_tips(mut error: Error, command: &str) -> Error {
    let argument = error.get(ContextKind::InvalidArg).map_or_default(ToString::to_string);
    let is_misspelt = error.get(ContextKind::SuggestedArg).is_some();
    let tips: &[&str] = match (error.kind(), command, argument.as_str()) {
        (ErrorKind::InvalidSubcommand, ..) => &[PAGE, SCENARIO],
        (ErrorKind::MissingRequiredArgument, "run", _) => &[LIST, SCENARIO],
        (ErrorKind::UnknownArgument, "run", "--json" | "--verbose" | "-v" | "--out") => &[
            "'--trace' prints every event as JSON",
            "'--state FOLDER' writes each server's stored state as JSON",
        ],
        (ErrorKind::UnknownArgument, "run", _) if !is_misspelt => &[SCENARIO],
        (ErrorKind::UnknownArgument, "grade", "--json") => &["'--csv' prints the grades as CSV"],
        (ErrorKind::UnknownArgument, "search", "--json") => {
            &["'--out FILE' writes the failing run as JSON"]
        }
        _ => return error,
    };
    let tips = tips.iter().map(|tip| (*tip).into()).collect();
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
    error
}
