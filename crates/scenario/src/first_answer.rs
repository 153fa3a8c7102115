//! The answer that counts for a question, also if a student has answered it on two devices.

/// A student's first answer to a question, or their decision to skip it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FirstAnswer {
    /// The position of the chosen option, or `None` if the question was skipped.
    pub chosen: Option<usize>,
    /// The time on the student's clock, or [`Self::UNDATED`].
    pub unix_seconds: u64,
}

impl FirstAnswer {
    /// The time of an answer from a release that recorded none.
    pub(crate) const UNDATED: u64 = 0;

    pub fn undated(chosen: Option<usize>) -> Self {
        Self { chosen, unix_seconds: Self::UNDATED }
    }

    /// Whether this answer counts instead of the one that is known for the same question.
    pub fn precedes(self, known: Option<Self>) -> bool {
        // An old link does not tell a skipped question from one that was not reached, so any answer
        // goes before that.
        let rank = |answer: Self| (answer == Self::undated(None), answer.unix_seconds);
        known.is_none_or(|known| rank(self) < rank(known))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_earlier_answer_counts_and_an_undated_gap_hides_none() {
        let in_order = [(Some(1), 0), (None, 5), (Some(0), 9), (None, 0)]
            .map(|(chosen, unix_seconds)| FirstAnswer { chosen, unix_seconds });
        for (position, answer) in in_order.into_iter().enumerate() {
            assert!(answer.precedes(None));
            let precedes = in_order.map(|other| answer.precedes(Some(other)));
            assert_eq!(precedes, [0, 1, 2, 3].map(|other| position < other), "{answer:?}");
        }
    }
}
