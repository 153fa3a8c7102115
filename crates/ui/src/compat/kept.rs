//! Released items that a public field or path of the page's own modules still names.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;

pub(crate) use super::story::Voice;

/// The form for tampering with a block, as release 0.1.1 described it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    pub payments: Vec<EditedPayment>,
    /// The checks that the edited block fails, one sentence each.
    pub broken: Vec<String>,
    /// The cost of hiding the edit by mining again.
    pub hiding: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditedPayment {
    /// `Bob pays Carol`.
    pub words: String,
    pub typed: String,
    pub was: u64,
    pub problem: Option<String>,
}
