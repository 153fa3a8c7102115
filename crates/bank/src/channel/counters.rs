//! Counters of sent, delivered and dropped messages.

use super::DropReason;

/// Message counts since the start of the run.
///
/// At any time, `sent + duplicated` equals delivered plus dropped plus in flight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// Messages passed to the channel.
    pub sent: u64,
    /// Duplicates, made at random or by the user.
    pub duplicated: u64,
    /// Messages and duplicates that reached their target.
    pub delivered: u64,
    /// Dropped messages and duplicates, in the order of [`DropReason::ALL`].
    dropped: [u64; DropReason::ALL.len()],
}

impl Counters {
    /// Returns the number of messages and duplicates dropped for this reason.
    pub fn dropped_for(&self, reason: DropReason) -> u64 {
        self.dropped[reason as usize]
    }

    /// Returns the total number of dropped messages and duplicates.
    pub fn dropped(&self) -> u64 {
        self.dropped.iter().sum()
    }

    /// Returns the number of messages and duplicates in flight.
    ///
    /// # Panics
    /// If more left the channel than entered it.
    pub fn in_flight(&self) -> u64 {
        let entered = self.sent + self.duplicated;
        let left = self.delivered + self.dropped();
        entered.checked_sub(left).expect("each copy leaves the channel once")
    }

    pub(super) fn count_drop(&mut self, reason: DropReason) {
        self.dropped[reason as usize] += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_drop_reason_is_counted_separately() {
        let mut counters = Counters { sent: 40, delivered: 1, ..Counters::default() };
        for (position, reason) in DropReason::ALL.into_iter().enumerate() {
            (0..=position).for_each(|_| counters.count_drop(reason));
        }
        let counted = DropReason::ALL.map(|reason| counters.dropped_for(reason));
        assert_eq!(counted, [1, 2, 3, 4, 5, 6, 7]);
        assert_eq!((counters.dropped(), counters.in_flight()), (28, 11));
    }
}
