//! When, as logs write it.

/// Units, in nanoseconds.
const US: u128 = 1_000;
const MS: u128 = 1_000_000;
const SECOND: u128 = 1_000_000_000;

/// How many lines there must be between two seconds of a log in milliseconds. A log with fewer is
/// taken to count microseconds: any Raft says more than that in its heartbeats.
const SPARSE_US: u64 = 2_000_000;

/// The time that a word stands for, in microseconds: `000412` and `412ms`, `412us`, `0.412s`,
/// `15:04:05.412`, or since 1970. A plain number counts milliseconds; see [`counts_microseconds`].
pub(super) fn read(word: &str) -> Option<u64> {
    let word = word.trim_matches(['[', ']', '(', ')', ',', '|']);
    if !word.starts_with(|it: char| it.is_ascii_digit()) {
        return None;
    }
    if word.bytes().all(|byte| byte.is_ascii_digit()) {
        let number: u64 = word.parse().ok()?;
        return Some(match word.trim_start_matches('0').len() {
            18.. => number / 1000,
            15..18 => number,
            _ => number * 1000,
        });
    }
    if word.contains(':') {
        return clock(word);
    }
    let units = [("ms", MS), ("us", US), ("µs", US), ("ns", 1), ("s", SECOND)];
    let (number, unit) = units
        .into_iter()
        .find_map(|(unit, ns)| Some((word.strip_suffix(unit)?, ns)))
        .unwrap_or((word, MS));
    nanoseconds(number, unit).map(microseconds)
}

/// A decimal number of some unit. A float would round times since 1970.
fn nanoseconds(number: &str, unit: u128) -> Option<u128> {
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let mut sum = digits(whole)?.saturating_mul(unit);
    let mut place = unit;
    digits(part)?;
    for digit in part.bytes() {
        place /= 10;
        sum = sum.saturating_add(u128::from(digit - b'0') * place);
    }
    Some(sum)
}

fn digits(text: &str) -> Option<u128> {
    let next = |number: u128, byte: u8| {
        let digit = byte.is_ascii_digit().then(|| u128::from(byte - b'0'))?;
        Some(number.saturating_mul(10).saturating_add(digit))
    };
    text.bytes().try_fold(0, next)
}

/// A number too large for the clock becomes the latest time that there is.
fn microseconds(ns: u128) -> u64 {
    u64::try_from(ns / US).unwrap_or(u64::MAX)
}

/// Reads `15:04:05.412`, with or without a date before it and a zone behind.
fn clock(word: &str) -> Option<u64> {
    let time = word.rsplit('T').next()?;
    let time = time.split(['Z', '+', '-']).next()?;
    let mut parts = time.splitn(3, ':');
    let hours: u64 = parts.next()?.parse().ok()?;
    let minutes: u64 = parts.next()?.parse().ok()?;
    let seconds = nanoseconds(&parts.next()?.replace(',', "."), SECOND)?;
    let is_time = hours < 24 && minutes < 60 && seconds < 61 * SECOND;
    let minutes = u128::from(hours) * 60 + u128::from(minutes);
    is_time.then(|| microseconds(minutes * 60 * SECOND + seconds))
}

/// True if a log whose plain numbers were read as milliseconds must have meant microseconds:
/// `events` took `span_us` then.
pub(super) fn counts_microseconds(events: usize, span_us: u64) -> bool {
    events > 1 && span_us / (events as u64 - 1) > SPARSE_US
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_as_logs_write_them() {
        for (word, expected) in [
            ("000412", Some(412_000)),
            ("[412ms]", Some(412_000)),
            ("412us", Some(412)),
            ("0.412s", Some(412_000)),
            ("412.5", Some(412_500)),
            ("1.000001ms", Some(1_000)),
            ("99999999999999999999999999.9s", Some(u64::MAX)),
            ("1.2.3", None),
            ("1718271672969", Some(1_718_271_672_969_000)),
            ("1718271672969499", Some(1_718_271_672_969_499)),
            ("1718271672969499800", Some(1_718_271_672_969_499)),
            ("00:00:01.5", Some(1_500_000)),
            ("2024-06-13T00:00:01.5Z", Some(1_500_000)),
            ("99999999999999999999999", None),
            ("25:00:00", None),
            ("18446744073709551615:59:58.100", None),
            ("1:18446744073709551615:00", None),
            ("term=4", None),
            ("4x", None),
            ("", None),
        ] {
            assert_eq!(read(word), expected, "{word}");
        }
    }
}
