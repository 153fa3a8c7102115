//! Says who acts on the bank.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Actor {
    Visitor,
    /// The plan that *Next* has started. Its actions end neither itself nor the guide.
    Plan,
    /// `window.raftbank`. Its caller moves time itself, so its actions end no pause.
    Api,
}
