//! Finds the name that a misspelt one means.

/// The length from which a name is not compared, since comparing takes quadratic time.
const LONG_NAME: usize = 64;

/// Returns the known name that `typed` most likely means, whatever its case and word separators are.
/// A third of that name's letters may be wrong, but no more than `max_edits`.
///
/// ```
/// use raftbank_text::spelling::closest;
///
/// assert_eq!(closest("Split Voet", ["terms", "split_vote"], 2), Some("split_vote"));
/// assert_eq!(closest("tree", ["terms", "split_vote"], 2), None);
/// ```
pub fn closest<'a>(
    typed: &str,
    known: impl IntoIterator<Item = &'a str>,
    max_edits: usize,
) -> Option<&'a str> {
    let typed = normalize(typed);
    let near = known.into_iter().filter_map(|name| {
        let allowed = max_edits.min(name.len() / 3);
        if name.len() >= LONG_NAME || name.len().abs_diff(typed.len()) > allowed {
            return None;
        }
        let edits = strsim::osa_distance(&typed, &normalize(name));
        (edits <= allowed).then_some((name, edits))
    });
    near.min_by_key(|(_, edits)| *edits).map(|(name, _)| name)
}

/// Writes a name in lower case, with underscores between its words.
pub fn normalize(name: &str) -> String {
    name.to_lowercase().replace(['-', ' '], "_")
}
