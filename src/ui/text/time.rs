//! Moments and speeds in words. Whoever writes a time writes it like this.

use crate::base::Time;

/// A moment in the unit that suits it: `0.412 s`, `12.050 s`, `3:05.2 min`.
pub fn clock(now: Time) -> String {
    let ms = now.0 / 1000;
    match ms {
        0..60_000 => format!("{}.{:03} s", ms / 1000, ms % 1000),
        60_000..3_600_000 => {
            format!("{}:{:02}.{:01} min", ms / 60_000, ms / 1000 % 60, ms / 100 % 10)
        }
        _ => format!("{}:{:02}:{:02} h", ms / 3_600_000, ms / 60_000 % 60, ms / 1000 % 60),
    }
}

/// The same with its unit apart.
pub fn clock_and_unit(now: Time) -> (String, &'static str) {
    let words = clock(now);
    let unit = ["min", "h"].into_iter().find(|unit| words.ends_with(unit)).unwrap_or("s");
    (words.trim_end_matches(unit).trim_end().to_owned(), unit)
}

/// The same to the millisecond, however late: for events, of which a tenth of a second has many.
pub fn exact(at: Time) -> String {
    let ms = at.0 / 1000;
    if ms < 60_000 {
        return clock(at);
    }
    format!("{}:{:02}.{:03} min", ms / 60_000, ms / 1000 % 60, ms % 1000)
}

/// The same without its unit, where seconds are meant: `2.418`.
pub fn bare(at: Time) -> String {
    exact(at).trim_end_matches(" s").to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Span;

    #[test]
    fn the_clock_keeps_its_digits_in_place() {
        let at = |ms| clock(Time::ZERO + Span::ms(ms));
        assert_eq!(at(7), "0.007 s");
        assert_eq!(at(59_999), "59.999 s");
        assert_eq!(at(185_250), "3:05.2 min");
        assert_eq!(at(3_661_000), "1:01:01 h");
        assert_eq!(exact(Time::ZERO + Span::ms(59_999)), "59.999 s");
        assert_eq!(exact(Time::ZERO + Span::ms(3_661_007)), "61:01.007 min");
    }
}
