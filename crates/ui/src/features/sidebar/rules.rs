//! Decides which switched-off rules are worth reporting.
//!
//! Pre-vote and check-quorum are extensions of Raft. A bank or a lesson with both off shows Raft as
//! the paper describes it, so they are not reported as missing.

use raftbank_bank::base::{Rule, Rules};

/// Returns the rules that are reported as off. An extension counts only if the other one is on.
pub(crate) fn missing(rules: Rules) -> impl Iterator<Item = Rule> {
    let lacks_extensions = rules == rules.without_extensions();
    rules.off().filter(move |rule| !(lacks_extensions && Rule::EXTENSIONS.contains(rule)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::queries::rules::are_safe;

    #[test]
    fn the_papers_raft_misses_no_rule() {
        let one = Rules::ALL_ON.without(Rule::PreVote);
        let paper = Rules::ALL_ON.without_extensions();
        let broken = paper.without(Rule::PersistentVote);
        let all = [Rules::ALL_ON, one, paper, broken];
        assert_eq!(all.map(|rules| missing(rules).count()), [0, 1, 0, 1]);
        assert_eq!(all.map(are_safe), [true, true, true, false]);
    }
}
