//! The parts of the page that stop the clock for a while, each for its own reason.
//!
//! The visitor and a lesson pause the run itself (`OpenRun::playing`). A *hold* stops the clock
//! without touching that pause, so the end of a hold leaves the clock as they chose it. An owner
//! does not release its hold by a call that could be forgotten: the runtime reports every reason
//! after every change, and a hold lasts as long as its reason.

/// A part of the page that can hold the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Owner {
    /// Share, so that the link opens at the moment that the visitor sees.
    Share,
    /// The Tamper panel, until its edit is undone or being repaired.
    Tamper,
    /// The timeline, while it shows the past.
    Past,
    /// *Find a failure*, until it has found one or is closed.
    Search,
    /// The question whose work this is, so that a challenge loses no time to it.
    Workbook,
    /// A tool that covers the bank.
    Tool,
    /// A run or a lesson that is being loaded, which needs the processor.
    Loading,
    /// The preference for reduced motion, once the last action has its result.
    ReducedMotion,
}

impl Owner {
    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// The holds on the clock. Each field is a set of owners.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Holds {
    with_reason: u8,
    /// The owners whose present reason the visitor has overruled by pressing Play.
    overruled: u8,
}

impl Holds {
    /// Records whether an owner has a reason to hold the clock.
    pub(crate) fn set(&mut self, owner: Owner, has_reason: bool) {
        if has_reason {
            self.with_reason |= owner.bit();
        } else {
            self.with_reason &= !owner.bit();
            self.renew(owner);
        }
    }

    /// Lets the clock run despite the present reasons. A later reason holds it again.
    pub(crate) fn overrule(&mut self) {
        self.overruled = self.with_reason;
    }

    /// Counts an owner's reason as a new one, which has not been overruled.
    pub(crate) fn renew(&mut self, owner: Owner) {
        self.overruled &= !owner.bit();
    }

    pub(crate) fn is_held(self) -> bool {
        self.holders() != 0
    }

    pub(crate) fn is_held_by(self, owner: Owner) -> bool {
        self.holders() & owner.bit() != 0
    }

    fn holders(self) -> u8 {
        self.with_reason & !self.overruled
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    /// All owners: a set has no bit for another.
    const OWNERS: [Owner; u8::BITS as usize] = [
        Owner::Share,
        Owner::Tamper,
        Owner::Past,
        Owner::Search,
        Owner::Workbook,
        Owner::Tool,
        Owner::Loading,
        Owner::ReducedMotion,
    ];

    #[test]
    fn an_owner_releases_only_its_own_hold() {
        for first in OWNERS {
            for second in OWNERS.into_iter().filter(|owner| *owner != first) {
                let mut holds = Holds::default();
                holds.set(first, true);
                holds.set(second, true);
                holds.set(first, false);
                assert!(holds.is_held_by(second), "{first:?} has released {second:?}");
                assert!(!holds.is_held_by(first), "{first:?} still holds");
                holds.set(second, false);
                assert!(!holds.is_held(), "{first:?} and {second:?} have left a hold");
            }
        }
    }

    #[test]
    fn play_overrules_only_the_present_reasons() {
        let mut holds = Holds::default();
        holds.set(Owner::Share, true);
        holds.overrule();
        holds.set(Owner::Share, true);
        assert!(!holds.is_held(), "the same reason is only reported again");

        holds.set(Owner::Tamper, true);
        assert!(holds.is_held_by(Owner::Tamper));

        holds.set(Owner::Share, false);
        holds.set(Owner::Share, true);
        assert!(holds.is_held_by(Owner::Share), "Share was opened anew");
    }

    #[test]
    fn a_second_seek_stops_playback_in_the_past() {
        let mut holds = Holds::default();
        holds.set(Owner::Past, true);
        holds.overrule();
        holds.renew(Owner::Past);
        assert!(holds.is_held_by(Owner::Past));
    }
}
