//! The page's one rule for double presses, by mouse, finger or key.
//!
//! A double click or a double tap is one press. Its second half would pay again, undo the first, or hit
//! whatever has taken the control's place. It counts only on a control that is made for quick presses,
//! such as Step, and only while that still says the same.
//!
//! Browsers also count presses that are half a second apart as a double click, but whoever presses one
//! control at that pace means each press. So a control that still says the same takes those too.
//!
//! Two presses of a key are always meant, so any control that still says the same takes both.

use crate::widgets::geometry::Point;

/// The real time in milliseconds, and the distance in pixels, within which two presses are one.
const INTERVAL_MS: f64 = 500.0;
const REACH: f64 = 24.0;

/// The real time in milliseconds after which a second press on the same control is meant.
const REPEAT_MS: f64 = 300.0;

#[derive(Clone, Debug)]
pub(crate) struct Press {
    pub at_ms: f64,
    /// The place of the pointer, or of the control that a key has pressed.
    pub place: Point,
    pub input: Input,
    /// The pressed control, if a control was pressed.
    pub control: Option<Control>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    /// A click that the browser has counted, with its number in a row of clicks.
    Click(i32),
    /// A tap, which not every browser counts.
    Tap,
    Key,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Control {
    /// Its label and its state.
    pub meaning: String,
    /// Whether it is made for quick presses.
    pub repeats: bool,
}

impl Press {
    /// Whether this press is only the second half of the `first`, and must do nothing.
    pub(crate) fn is_stray_after(&self, first: &Self) -> bool {
        let is_second_half = match self.input {
            // The system counts clicks by the interval that its user has chosen.
            Input::Click(..=1) => false,
            Input::Click(2) => true,
            _ => self.at_ms - first.at_ms < INTERVAL_MS && self.place.distance(first.place) < REACH,
        };
        // A double click beside all controls selects text.
        let may_repeat = self.input == Input::Key
            || self.at_ms - first.at_ms >= REPEAT_MS
            || self.control.as_ref().is_none_or(|control| control.repeats);
        is_second_half && !(may_repeat && self.control == first.control)
    }
}

#[cfg(test)]
mod tests {
    use super::Input::{Click, Key, Tap};
    use super::*;

    fn press(at_ms: f64, x: f64, input: Input, label: &str) -> Press {
        let control = Control { meaning: label.to_owned(), repeats: label.starts_with("Step") };
        let control = (label != "text").then_some(control);
        Press { at_ms, place: Point::new(x, 0.0), input, control }
    }

    #[test]
    fn a_press_is_the_second_half_of_one_just_before_it() {
        for (at_ms, x, input, is_stray) in [
            (200.0, 5.0, Tap, true),
            (600.0, 5.0, Tap, false),
            (200.0, 44.0, Tap, false),
            (200.0, 0.0, Click(1), false),
            (900.0, 0.0, Click(2), true),
            (400.0, 0.0, Click(3), true),
            (600.0, 0.0, Click(3), false),
            (200.0, 0.0, Key, true),
            (600.0, 0.0, Key, false),
        ] {
            let second = press(at_ms, x, input, "Heal");
            let first = press(0.0, 0.0, input, "Partition");
            assert_eq!(second.is_stray_after(&first), is_stray, "{second:?}");
        }
    }

    #[test]
    fn presses_at_a_steady_pace_all_count_on_a_control_that_stays_the_same() {
        for input in [Click(2), Click(3), Tap] {
            let is_stray = |first, second| {
                press(400.0, 0.0, input, second).is_stray_after(&press(0.0, 0.0, input, first))
            };
            assert!(!is_stray("Pay", "Pay"), "{input:?}");
            assert!(is_stray("Partition", "Heal"), "{input:?}");
        }
    }

    #[test]
    fn a_second_half_counts_only_where_it_is_meant() {
        for (first, second, counts_by_pointer, counts_by_key) in [
            ("Pay", "Pay", false, true),
            ("Step", "Step", true, true),
            ("text", "text", true, true),
            ("Partition", "Heal", false, false),
            ("Pause", "Step", false, false),
            ("Step", "Step back", false, false),
            ("Close", "text", false, false),
            ("text", "Pay", false, false),
        ] {
            for input in [Click(2), Tap, Key] {
                let is_stray =
                    press(200.0, 0.0, input, second).is_stray_after(&press(0.0, 0.0, input, first));
                let counts = if input == Key { counts_by_key } else { counts_by_pointer };
                assert_eq!(!is_stray, counts, "{first}, then {second}, by {input:?}");
            }
        }
    }
}
