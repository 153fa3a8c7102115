//! Formats virtual time. All parts of the page use these functions, so that times look alike.

use raftbank_bank::base::Time;

/// Formats a time in a suitable unit: `0.412 s`, `12.050 s`, `3:05.2 min`.
pub fn format_time(now: Time) -> String {
    let (number, unit) = format_time_and_unit(now);
    format!("{number} {unit}")
}

/// Like [`format_time`], but returns the number and the unit separately.
pub(crate) fn format_time_and_unit(now: Time) -> (String, &'static str) {
    let ms = now.0 / 1000;
    match ms {
        0..60_000 => (format!("{}.{:03}", ms / 1000, ms % 1000), "s"),
        60_000..3_600_000 => {
            (format!("{}:{:02}.{:01}", ms / 60_000, ms / 1000 % 60, ms / 100 % 10), "min")
        }
        _ => (format!("{}:{:02}:{:02}", ms / 3_600_000, ms / 60_000 % 60, ms / 1000 % 60), "h"),
    }
}

/// Formats a time to the millisecond, however large it is. A coarser time would not tell events
/// apart.
pub(crate) fn format_exact(at: Time) -> String {
    let ms = at.0 / 1000;
    if ms < 60_000 {
        return format_time(at);
    }
    format!("{}:{:02}.{:03} min", ms / 60_000, ms / 1000 % 60, ms % 1000)
}

/// Like [`format_exact`], but omits the unit if it is seconds: `2.418`.
pub(crate) fn format_seconds(at: Time) -> String {
    match format_time_and_unit(at) {
        (seconds, "s") => seconds,
        _ => format_exact(at),
    }
}

/// Gives a time from [`format_seconds`] its unit back, where it has lost that.
pub(crate) fn with_unit(time: &str) -> String {
    if time.ends_with(char::is_numeric) { format!("{time} s") } else { time.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::base::Span;

    #[test]
    fn times_have_a_fixed_number_of_digits() {
        let at = |ms| format_time(Time::ZERO + Span::ms(ms));
        assert_eq!(at(7), "0.007 s");
        assert_eq!(at(59_999), "59.999 s");
        assert_eq!(at(185_250), "3:05.2 min");
        assert_eq!(at(3_661_000), "1:01:01 h");
        assert_eq!(format_exact(Time::ZERO + Span::ms(59_999)), "59.999 s");
        assert_eq!(format_exact(Time::ZERO + Span::ms(3_661_007)), "61:01.007 min");
        let spoken = |ms| with_unit(&format_seconds(Time::ZERO + Span::ms(ms)));
        assert_eq!([1_248, 61_248].map(spoken), ["1.248 s", "1:01.248 min"]);
    }
}
