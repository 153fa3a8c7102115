//! Tells the visitor of written work that could not be deleted.

/// Ends a deletion. The page shows an alert if the store has not accepted its writes, or if they
/// later fail to reach the copy in IndexedDB.
#[cfg_attr(not(target_arch = "wasm32"), expect(unused_variables, reason = "there is no page"))]
pub(crate) fn report(is_accepted: bool) {
    #[cfg(target_arch = "wasm32")]
    super::browser::BrowserStore::report_deletion(is_accepted);
}
