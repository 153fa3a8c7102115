//! Parses the flags that take a duration.

use raftbank::base::Span;
use std::ops::RangeInclusive;

#[derive(Debug, thiserror::Error)]
#[error("write a duration from {} to {}, such as 0.5s or 2min", .0.start(), .0.end())]
pub(crate) struct InvalidDuration(RangeInclusive<Span>);

/// Returns the parser of a flag whose value lies in `range`. A number alone counts in `unit`.
pub(crate) fn parser(
    unit: Span,
    range: RangeInclusive<Span>,
) -> impl Fn(&str) -> Result<Span, InvalidDuration> + Clone {
    move |text| {
        let duration = Span::parse_in(text, unit).ok().filter(|duration| range.contains(duration));
        duration.ok_or_else(|| InvalidDuration(range.clone()))
    }
}
