//! Reads this process's use of memory, where the system reports it.

/// Returns a figure of Linux's process status in MB: `VmRSS` is the resident memory, and `VmHWM` its
/// peak.
pub(crate) fn megabytes(field: &str) -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'));
    let kb = line.and_then(|line| line.trim().trim_end_matches(" kB").parse::<u64>().ok());
    kb.map_or("?".to_owned(), |kb| (kb / 1024).to_string())
}
