//! Recognizes fatal lines and disk errors, which any part of a server may print.

use crate::context::Detail;
use crate::event::EventKind;
use crate::read::line::Line;
use crate::read::output::Output;

/// Error messages without their first letter, which Go prints in lower case and others do not.
const DISK_FULL: [&str; 3] =
    ["o space left on device", "isk quota exceeded", "ot enough space on the disk"];
const DISK_BROKEN: [&str; 5] =
    ["nput/output error", "ead-only file system", "ile too large", "rc mismatch", "hecksum error"];

/// Whether the line has a fatal level, or is a runtime's report of a panic.
pub(crate) fn is_fatal(line: &Line) -> bool {
    if let Some(level) = line.json_field("level") {
        return matches!(&*level, "fatal" | "panic" | "FATAL" | "PANIC");
    }
    let levels = [
        "C | ",
        "fatal\t",
        "panic\t",
        "FATAL\t",
        "PANIC\t",
        "[FATAL] ",
        "level=fatal ",
        "level=panic ",
        "ERROR Encountered fatal fault",
    ];
    let runtimes = ["panic: ", "fatal error: "];
    levels.iter().any(|level| line.message.starts_with(level))
        || runtimes.iter().any(|start| line.text.starts_with(start))
}

/// Emits the crash of a fatal line, after its cause if the line gives one.
pub(crate) fn crash(line: &Line, out: &mut Output) {
    // The cluster knows the etcd member, but its data directory is empty.
    let loss = line.text.contains("has already been bootstrapped").then_some(Detail::DataLoss);
    if let Some(cause) = loss.or_else(|| disk_error(line)) {
        out.detail(cause);
    }
    out.event_with(EventKind::Crash, Detail::Panic);
}

/// Returns the detail for an error of the operating system that blames the disk.
pub(super) fn disk_error(line: &Line) -> Option<Detail> {
    let has_any = |errors: &[&str]| errors.iter().any(|error| line.text.contains(error));
    let full = has_any(&DISK_FULL).then_some(Detail::DiskFull);
    full.or_else(|| has_any(&DISK_BROKEN).then_some(Detail::StorageFailure))
}
