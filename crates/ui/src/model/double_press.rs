//! The page's one rule for double presses, by mouse, finger or key.
//!
//! A press may turn its control into the opposite, or put something else in its place. So the second
//! half of a double press counts only if it meets a control that still says the same.

use crate::widgets::geometry::Point;

/// The real time in milliseconds, and the distance in pixels, within which two presses are one.
const INTERVAL_MS: f64 = 500.0;
const REACH: f64 = 24.0;

#[derive(Clone, Debug)]
pub(crate) struct Press {
    pub at_ms: f64,
    /// The place of the pointer, or of the control that a key has pressed.
    pub place: Point,
    /// Its number in a row of clicks. `None` if time and place must tell, as for a guarded key, or
    /// for a tap, which not every browser counts.
    pub click_count: Option<i32>,
    /// The label and state of the pressed control, if a control was pressed.
    pub meaning: Option<String>,
}

impl Press {
    /// Whether this press was meant for the control that the `first` has changed or covered.
    pub(crate) fn is_stray_after(&self, first: &Self) -> bool {
        let is_repeated = match self.click_count {
            // The system counts clicks by the interval that its user has chosen.
            Some(..=1) => false,
            Some(2) => true,
            _ => self.at_ms - first.at_ms < INTERVAL_MS && self.place.distance(first.place) < REACH,
        };
        is_repeated && first.meaning.is_some() && first.meaning != self.meaning
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_repeated_press_on_something_else_is_stray() {
        let press = |at_ms, x, click_count, meaning: Option<&str>| Press {
            at_ms,
            place: Point::new(x, 0.0),
            click_count,
            meaning: meaning.map(str::to_owned),
        };
        let (partition, heal) = (Some("Partition"), Some("Heal"));
        for (second, is_stray) in [
            (press(200.0, 5.0, None, heal), true),
            (press(200.0, 5.0, None, None), true),
            (press(200.0, 5.0, None, partition), false),
            (press(600.0, 5.0, None, heal), false),
            (press(200.0, 44.0, None, heal), false),
            (press(200.0, 0.0, Some(1), heal), false),
            (press(200.0, 0.0, Some(0), heal), false),
            (press(900.0, 0.0, Some(2), heal), true),
            (press(400.0, 0.0, Some(3), heal), true),
            (press(600.0, 0.0, Some(3), heal), false),
        ] {
            assert_eq!(
                second.is_stray_after(&press(0.0, 0.0, None, partition)),
                is_stray,
                "{second:?}"
            );
            assert!(!second.is_stray_after(&press(0.0, 0.0, None, None)), "text can be selected");
        }
    }
}
